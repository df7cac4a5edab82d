//! The patterns of `LIKE`.

use crate::value::Collation;

#[derive(Clone, Copy, PartialEq)]
enum Token {
    Letter(char),
    AnyLetter,
    AnyText,
}

fn tokens(pattern: &str) -> impl Iterator<Item = Token> {
    let mut letters = pattern.chars();
    std::iter::from_fn(move || {
        Some(match letters.next()? {
            '%' => Token::AnyText,
            '_' => Token::AnyLetter,
            '\\' => Token::Letter(letters.next().unwrap_or('\\')),
            letter => Token::Letter(letter),
        })
    })
}

/// The text before the first wildcard, and whether that is all of it.
pub(crate) fn prefix(pattern: &str) -> (String, bool) {
    let letter = |token| if let Token::Letter(letter) = token { Some(letter) } else { None };
    (tokens(pattern).map_while(letter).collect(), tokens(pattern).all(|token| letter(token).is_some()))
}

pub(super) fn matches(text: &str, pattern: &str, collation: Collation) -> bool {
    let letters: Vec<char> = text.chars().collect();
    let fits = |token, letter: char| match token {
        Token::Letter(own) => collation.compare(own.encode_utf8(&mut [0; 4]), letter.encode_utf8(&mut [0; 4])).is_eq(),
        _ => true,
    };

    // The lengths of the prefixes that the tokens so far match, in order.
    let mut ends = vec![0];
    for token in tokens(pattern) {
        ends = match ends.first() {
            None => return false,
            Some(shortest) if token == Token::AnyText => (*shortest..=letters.len()).collect(),
            _ => ends
                .iter()
                .filter(|end| letters.get(**end).is_some_and(|it| fits(token, *it)))
                .map(|end| end + 1)
                .collect(),
        };
    }
    ends.last() == Some(&letters.len())
}
