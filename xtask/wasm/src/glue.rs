//! Minifies the wasm-bindgen glue. Import and export names end in incompressible hashes, so they are shortened in both
//! the script and the module.

use std::collections::BTreeMap;
use walrus::Module;

/// How the glue script's import module name ends. It begins with the output's name, which has a hash.
const SCRIPT: &str = "_bg.js";
/// Names up to this length are not shortened.
const LONG: usize = 12;

/// Shortens the module's import and export names, and returns the map from old to new.
pub fn shorten(module: &mut Module) -> BTreeMap<String, String> {
    let mut short = BTreeMap::new();
    let imports =
        module.imports.iter_mut().filter(|import| import.module.ends_with(SCRIPT)).map(|import| &mut import.name);
    let exports = module.exports.iter_mut().map(|export| &mut export.name);
    for name in imports.chain(exports).filter(|name| name.len() > LONG) {
        let count = short.len();
        *name = short.entry(std::mem::take(name)).or_insert_with(|| format!("${count:x}")).clone();
    }
    short
}

/// Applies the short names to a script, and strips comments and indentation.
pub fn rewrite(script: &str, short: &BTreeMap<String, String>) -> String {
    let mut minified = String::with_capacity(script.len());
    let mut in_comment = false;
    for line in script.lines().map(str::trim) {
        in_comment |= line.starts_with("/*");
        if !in_comment && !line.is_empty() && !line.starts_with("//") {
            for token in line.split_inclusive(|character: char| !is_in_word(character)) {
                let word = token.trim_end_matches(|character: char| !is_in_word(character));
                minified.push_str(short.get(word).map_or(word, String::as_str));
                minified.push_str(&token[word.len()..]);
            }
            minified.push('\n');
        }
        in_comment &= !line.ends_with("*/");
    }
    minified
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_' || character == '$'
}

#[cfg(test)]
mod tests {
    use super::{rewrite, shorten};
    use walrus::Module;

    #[test]
    fn scripts_are_minified_with_short_names() {
        let script = "/**\n * What it is.\n */\nexport function load(a) {\n    // Why.\n\n    wasm.__wbg_load_0123(a, __wbg_load_01);\n}\n";
        let short = [("__wbg_load_0123".to_owned(), "$0".to_owned())].into();
        assert_eq!(rewrite(script, &short), "export function load(a) {\nwasm.$0(a, __wbg_load_01);\n}\n");
    }

    #[test]
    fn only_long_names_shared_with_the_script_are_shortened() {
        let mut module = Module::default();
        let ty = module.types.add(&[], &[]);
        let (function, _) = module.add_import_func("./page_bg.js", "__wbg_fetch_0123", ty);
        module.add_import_func("./snippet.js", "__wbg_other_0123", ty);
        module.exports.add("__wbindgen_malloc", function);
        module.exports.add(crate::graph::LOADER, function);
        let short = shorten(&mut module);
        assert_eq!(Vec::from_iter(module.imports.iter().map(|import| &import.name)), ["$0", "__wbg_other_0123"]);
        assert_eq!(Vec::from_iter(module.exports.iter().map(|export| &export.name)), ["$1", crate::graph::LOADER]);
        assert_eq!([&short["__wbg_fetch_0123"], &short["__wbindgen_malloc"]], ["$0", "$1"]);
    }
}
