//! The error for an unknown key in a link, with suggestions of similar parameters.

use faultline_link::parsing::ParseError;
use faultline_protocol::Parameter;
use faultline_scenario::catalogue::Catalogue;

const SUGGESTIONS_MAX: usize = 4;

/// `None` for any other error, and for a misspelt key, for which the parser already has a suggestion.
pub(super) fn message(catalogue: Catalogue, error: &ParseError) -> Option<String> {
    // The parser proposes to remove a part only if it knows no key like it.
    let (key, _) = error.part.split_once('=').filter(|_| error.instead.as_deref() == Some(""))?;
    let protocol = catalogue.find(error.nearest?)?.protocol;
    let typed = letters(key);
    let is_similar = |parameter: &&Parameter| {
        let key = letters(parameter.key);
        let name = letters(&parameter.name.en);
        let is_part = [&key, &name, &letters(&parameter.source.en)].iter().any(|text| text.contains(&typed));
        typed.len() > 2 && (is_part || key.len() > 3 && typed.contains(&key))
    };
    let mut similar: Vec<&Parameter> = protocol.parameters().iter().filter(is_similar).collect();
    // A source names a product's setting, but may also mention another parameter in passing.
    let is_named = |parameter: &&Parameter| letters(&format!("{} {}", parameter.key, parameter.name)).contains(&typed);
    if similar.iter().any(is_named) {
        similar.retain(is_named);
    }
    let names: Vec<String> =
        similar.iter().take(SUGGESTIONS_MAX).map(|it| format!("`{}` ({})", it.key, it.name)).collect();
    let suggestion = if names.is_empty() { String::new() } else { format!(" Did you mean {}?", names.join(" or ")) };
    let id = protocol.id();
    let at = error.range.start + 1;
    Some(format!(
        "“{}” at character {at}: {id} has no parameter “{key}”.{suggestion} `faultline describe {id}` lists its parameters.",
        error.part
    ))
}

fn letters(text: &str) -> String {
    text.chars().filter(|character| character.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
