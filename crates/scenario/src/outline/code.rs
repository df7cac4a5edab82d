//! Reads single lines of a program's source. Whatever is not plain yields nothing.

/// Splits at a separator outside of brackets and strings.
pub(super) fn split<'a>(code: &'a str, separator: &str) -> Vec<&'a str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    let mut quote = None;

    for (index, char) in code.char_indices() {
        match char {
            _ if quote.is_some() => quote = quote.filter(|quote| *quote != char),
            '"' | '\'' => quote = Some(char),
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            _ if depth == 0 && index >= start && code[index..].starts_with(separator) => {
                pieces.push(&code[start..index]);
                start = index + separator.len();
            }
            _ => {}
        }
    }

    pieces.push(&code[start..]);
    pieces
}

/// The variables and fields, such as `key` and `self.seen`, without their attributes.
pub(super) fn names(code: &str) -> impl Iterator<Item = &str> {
    code.split(|char: char| !char.is_alphanumeric() && !"_.\"'".contains(char)).map(|path| {
        let dot = path.match_indices('.').nth(usize::from(path.starts_with("self.")));
        dot.map_or(path, |(index, _)| &path[..index])
    })
}

/// The condition of an `if` or an `elif`.
pub(super) fn condition(code: &str) -> Option<&str> {
    code.strip_prefix("if ").or(code.strip_prefix("elif "))?.strip_suffix(':')
}

/// Whether a line may assign or mutate a name, or hand it to code that does.
pub(super) fn may_change(code: &str, name: &str) -> bool {
    let only_reads = condition(code).is_some() && !code.contains('(');
    !only_reads && names(code).any(|own| own == name)
}

/// The function and the arguments of `refund(key, 10)`.
pub(super) fn call(code: &str) -> Option<(&str, Vec<&str>)> {
    let (name, arguments) = code.strip_suffix(')')?.split_once('(')?;
    Some((name, split(arguments, ", ")))
}

/// The method that a line is in.
pub(super) struct Method<'a> {
    pub name: &'a str,
    /// Without `self`.
    pub parameters: Vec<&'a str>,
    /// Its body, down to just before that line.
    pub above: &'a [&'a str],
}

impl<'a> Method<'a> {
    pub fn around(lines: &'a [&'a str], line: u16) -> Option<Method<'a>> {
        let earlier = lines.get(..usize::from(line).checked_sub(1)?)?;
        let start = earlier.iter().rposition(|code| code.starts_with("def "))?;
        let (header, above) = earlier.get(start..)?.split_first()?;

        let (name, parameters) = call(header.strip_prefix("def ")?.strip_suffix(':')?)?;
        let parameters = parameters.into_iter().skip(1).filter_map(|it| names(it).next()).collect();
        Some(Method { name, parameters, above })
    }

    /// Only a docstring of one line.
    pub fn docstring(&self) -> Option<&'a str> {
        self.above.first()?.strip_prefix("\"\"\"")?.strip_suffix("\"\"\"")
    }
}
