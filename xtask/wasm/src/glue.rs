//! Minifies the wasm-bindgen glue. Import and export names end in incompressible hashes, so they are shortened in both
//! the script and the module.

use crate::source::Source;
use std::collections::BTreeMap;

/// How the glue script's import module name ends. It begins with the output's name, which has a hash.
const SCRIPT: &str = "_bg.js";
/// Names up to this length are not shortened.
const LONG: usize = 12;

/// A short name for each long one that the module shares with the script.
pub fn short_names(source: &Source) -> BTreeMap<String, String> {
    let imports = source.imports.iter().filter(|import| import.module.ends_with(SCRIPT)).map(|import| import.name);
    let names = imports.chain(source.exports.iter().map(|export| export.name)).filter(|name| name.len() > LONG);
    names.enumerate().map(|(number, name)| (name.to_owned(), format!("${number:x}"))).collect()
}

/// Applies the short names to the module.
pub fn shorten<'a>(source: &mut Source<'a>, short: &'a BTreeMap<String, String>) {
    let imports = source.imports.iter_mut().map(|import| &mut import.name);
    for name in imports.chain(source.exports.iter_mut().map(|export| &mut export.name)) {
        *name = short.get(*name).map_or(*name, String::as_str);
    }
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
    use super::{rewrite, short_names, shorten};
    use crate::source::Source;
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
        let bytes = module.emit_wasm();
        let mut source = Source::read(&bytes).expect("a valid module");
        let short = short_names(&source);
        shorten(&mut source, &short);
        assert_eq!(Vec::from_iter(source.imports.iter().map(|import| import.name)), ["$0", "__wbg_other_0123"]);
        assert_eq!(Vec::from_iter(source.exports.iter().map(|export| export.name)), ["$1", crate::graph::LOADER]);
        assert_eq!([&short["__wbg_fetch_0123"], &short["__wbindgen_malloc"]], ["$0", "$1"]);
    }
}
