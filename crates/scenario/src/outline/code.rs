//! Reads single lines of a program's source, and the values that it prints. Whatever is not plain yields nothing.

use faultline_sim::time::Span;
use faultline_text::Text;

/// What binds less tightly than a comparison.
const BOUNDARIES: [&str; 14] = [
    " if ", " elif ", " else ", " while ", " for ", " return ", " assert ", " and ", " or ", " not ", " = ", ",", ":",
    "#",
];

/// Lines count from 1.
pub(super) fn line<'a>(lines: &[&'a str], number: u16) -> Option<&'a str> {
    lines.get(usize::from(number).checked_sub(1)?).copied()
}

/// A line with its indentation, unless it continues another or is continued.
pub(super) fn statement(program: &str, number: u16) -> Option<&str> {
    let mut depth = 0;
    let mut is_continued = false;
    for (line, own) in program.lines().zip(1..=number) {
        let continues = is_continued;
        depth += line.matches(['(', '[', '{']).count() as isize - line.matches([')', ']', '}']).count() as isize;
        is_continued = depth != 0 || line.ends_with('\\');
        if own == number && !continues && !is_continued {
            return Some(line);
        }
    }
    None
}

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

/// The operands of a comparison, given the text before and after its operator. `None` for a chain such as `a < b < c`.
pub(super) fn operands<'a>(before: &'a str, after: &'a str) -> Option<[&'a str; 2]> {
    let mut depth = 0;
    let opens = |char: char| {
        depth += i32::from(")]}".contains(char)) - i32::from("([{".contains(char));
        depth < 0
    };
    let mut left = before.rsplit(opens).next()?;
    let mut right = enclosed(after);

    for boundary in BOUNDARIES {
        // The space after a keyword may also be the one before the next.
        let kept = split(left, boundary).pop()?.len() + usize::from(boundary.ends_with(' '));
        left = &left[left.len().saturating_sub(kept)..];
        right = split(right, boundary).first()?;
    }
    let is_plain = |side: &&str| !side.is_empty() && !side.contains(['<', '>', '=']);
    Some([left, right].map(str::trim)).filter(|sides| sides.iter().all(is_plain))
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

/// Up to the first bracket that it closes without having opened it.
pub(super) fn enclosed(code: &str) -> &str {
    let mut depth = 0;
    let closes = |char: char| {
        depth += i32::from("([{".contains(char)) - i32::from(")]}".contains(char));
        depth < 0
    };
    code.split(closes).next().unwrap_or(code)
}

/// The keys and values of `{ann: 1, bob: 2}`.
pub(super) fn entries(dict: &str) -> Option<Vec<(&str, &str)>> {
    let entry = |entry| if let [key, value] = split(entry, ": ")[..] { Some((key, value)) } else { None };
    split(dict.strip_prefix('{')?.strip_suffix('}')?, ", ").into_iter().map(entry).collect()
}

/// A time such as `13.001s`.
pub(super) fn time(value: &str) -> Option<Span> {
    let number = value.strip_suffix('s')?;
    let (seconds, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_plain = !seconds.is_empty() && fraction.len() <= 6;
    format!("{seconds}{fraction:0<6}").parse().ok().filter(|_| is_plain).map(Span::micros)
}

/// Drops `self.` from a text that quotes code. If a variable has the name of a field, the node's name tells them apart.
pub(super) fn without_self(text: &Text, node: &Text) -> Text {
    let mut fields = names(&text.en).filter_map(|name| name.strip_prefix("self."));
    let is_ambiguous = fields.any(|field| names(&text.en).any(|name| name == field));
    let owner = if is_ambiguous { format!("{node}.") } else { String::new() };
    Text { en: text.en.replace("self.", &owner).into(), zh: text.zh.replace("self.", &owner).into() }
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
