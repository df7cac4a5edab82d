//! Reads `parts.txt`, the list of features that are loaded on demand.

use crate::names;

/// A feature, which becomes one chunk.
pub struct Part {
    pub name: String,
    /// The earlier parts that are always loaded before it.
    pub bases: Vec<usize>,
    /// The crates and modules that only run once it is loaded.
    pub modules: Vec<String>,
}

/// The parts in a program's section of the list.
pub fn parse(list: &str, program: &str) -> Result<Vec<Part>, String> {
    let heading = format!("[{program}]");
    let mut lines = list.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.find(|line| *line == heading).ok_or(format!("parts.txt has no section {heading}."))?;

    let mut parts: Vec<Part> = Vec::new();
    for line in lines.take_while(|line| !line.starts_with('[')) {
        let (head, modules) =
            line.split_once(": ").ok_or(format!("parts.txt: `{line}` has no colon after its name."))?;
        let mut names = head.split('+').map(str::trim);
        let name = names.next().unwrap_or_default().to_owned();
        let base = |base| position(&parts, base).ok_or(format!("parts.txt: `{base}` must come before `{name}`."));
        let bases = names.map(base).collect::<Result<_, _>>()?;
        parts.push(Part { name, bases, modules: modules.split_whitespace().map(str::to_owned).collect() });
    }
    Ok(parts)
}

/// Adds a part without modules, and returns its number.
pub fn add(parts: &mut Vec<Part>, name: String, bases: impl IntoIterator<Item = usize>) -> usize {
    parts.push(Part { name, bases: Vec::from_iter(bases), modules: Vec::new() });
    parts.len() - 1
}

pub fn position(parts: &[Part], name: &str) -> Option<usize> {
    parts.iter().position(|part| part.name == name)
}

/// The part whose modules contain a function. If there are several, the longest path decides.
pub fn of_function(parts: &[Part], name: &str) -> Option<usize> {
    let path = names::own_path(name);
    let modules = parts.iter().enumerate().flat_map(|(number, part)| part.modules.iter().map(move |it| (number, it)));
    let matches = modules.filter(|(_, module)| names::is_in(&path, module));
    matches.max_by_key(|(_, module)| module.len()).map(|(number, _)| number)
}

/// The listed modules that contain none of these functions.
pub fn unmatched<'a>(parts: &[Part], functions: impl Iterator<Item = &'a str>) -> Vec<&str> {
    let paths: Vec<String> = functions.map(names::own_path).collect();
    let modules = parts.iter().flat_map(|part| &part.modules).map(String::as_str);
    modules.filter(|module| !paths.iter().any(|path| names::is_in(path, module))).collect()
}

#[cfg(test)]
mod tests {
    use super::{of_function, parse, unmatched};

    const LIST: &str = "# Why.\n[page]\none: a::b a::c::d\ntwo + one: a::c e\n[worker]\nthree: f\n";

    #[test]
    fn the_longest_path_decides_a_functions_part() {
        let parts = parse(LIST, "page").expect("a valid list");
        assert_eq!(parts[1].bases, [0]);
        for (name, part) in [
            ("a::b::make", Some(0)),
            ("<a::b::B as core::clone::Clone>::clone", Some(0)),
            ("<&mut a::c::C>::go::{closure}", Some(1)),
            ("a::c::d::go", Some(0)),
            ("a::by::make", None),
            ("f::go", None),
            ("core::ptr::drop_in_place::<a::c::C>", None),
        ] {
            assert_eq!(of_function(&parts, name), part, "{name}");
        }
    }

    #[test]
    fn a_malformed_list_is_rejected_with_the_line_at_fault() {
        for (text, message) in [
            ("[worker]\none: a\n", "parts.txt has no section [page]."),
            ("[page]\na::b\n", "parts.txt: `a::b` has no colon after its name."),
            ("[page]\none + two: a\ntwo: b\n", "parts.txt: `two` must come before `one`."),
        ] {
            assert_eq!(parse(text, "page").err().as_deref(), Some(message));
        }
    }

    #[test]
    fn modules_without_a_function_are_reported() {
        let parts = parse(LIST, "page").expect("a valid list");
        assert_eq!(unmatched(&parts, ["a::b::go", "a::c::go"].into_iter()), ["a::c::d", "e"]);
    }
}
