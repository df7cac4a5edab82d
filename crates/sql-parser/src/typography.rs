//! The characters that a Chinese input method, a word processor or a web page substitutes for ASCII.

pub(crate) fn ascii(letter: char) -> char {
    match letter {
        '\u{FF01}'..='\u{FF5E}' => char::from_u32(u32::from(letter) - 0xFEE0).unwrap_or(letter),
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '−' => '-',
        '\u{200B}' | '\u{FEFF}' => ' ',
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}

/// A line with [`ascii`] outside its strings, and with as many characters.
pub(crate) fn cleaned(line: &str) -> String {
    let mut text = String::new();
    // The mark that has opened a string. Only a typographic one lets another close it.
    let mut opener: Option<char> = None;
    for typed in line.chars() {
        let letter = if typed.is_ascii() { typed } else { ascii(typed) };
        let is_content = match opener {
            Some(mark) if typed == mark || (!mark.is_ascii() && letter == ascii(mark)) => {
                opener = None;
                false
            }
            // A web page replaces spaces wherever they are, and CSV and JSON have a whole report in a string.
            Some(_) => typed != '\u{A0}',
            None => {
                opener = matches!(letter, '\'' | '"').then_some(typed);
                false
            }
        };
        text.push(if is_content { typed } else { letter });
    }
    text
}
