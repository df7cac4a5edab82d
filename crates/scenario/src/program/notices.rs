//! Notices on the lines of a stored program whose meaning has changed since it was written.
//!
//! They are found once, when the text is opened. Each then stays with its line's text, so it follows the line, ends when
//! the line is edited, and never appears on other new code. Until the last one ends or the user dismisses them, the text
//! is stored with its old version. `static/study/notices.js` does the same for the course's answers.

use super::{CODE, marks};
use faultline_link::Address;
use faultline_program::{LANGUAGE_VERSION, changed_lines};
use faultline_text::{Language, Text};
use serde::Serialize;

/// The version of whatever was stored without one.
pub const FIRST_VERSION: u16 = 1;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Notices(Vec<Notice>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Notice {
    /// Without its indentation.
    line: String,
    message: Text,
    /// The version that the line was written for.
    version: u16,
}

/// The version of the language that the program in a link was written for. The page and the command line always write
/// `model` beside `code`, so a link without it is taken to be old.
pub fn version_of(link: &str) -> u16 {
    let address = Address::of(link);
    let stated = address.value("model").and_then(|model| model.text().parse().ok());
    address.value(CODE).map_or(LANGUAGE_VERSION, |_| stated.unwrap_or(FIRST_VERSION))
}

impl Notices {
    /// For a text that was written for this version.
    pub fn of(text: &str, version: u16) -> Notices {
        let mut notices = Vec::new();
        if version < LANGUAGE_VERSION {
            for (number, message) in changed_lines(text, version) {
                let line = text.lines().nth(usize::from(number).wrapping_sub(1));
                notices.extend(line.map(|line| Notice { line: line.trim().to_owned(), message, version }));
            }
        }
        Notices(notices)
    }

    /// Those that an edited text still has, each with its line's number.
    fn within(&self, text: &str) -> Vec<(u16, &Notice)> {
        let mut found = Vec::new();
        for (number, line) in (1..=u16::MAX).zip(text.lines()) {
            found.extend(self.0.iter().filter(|notice| notice.line == line.trim()).map(|notice| (number, notice)));
        }
        found
    }

    /// The numbers of the lines of this text that have one.
    pub fn lines(&self, text: &str) -> Vec<u16> {
        let mut lines: Vec<u16> = self.within(text).iter().map(|(number, _)| *number).collect();
        lines.dedup();
        lines
    }

    pub fn marks(&self, text: &str, language: Language) -> String {
        let mark =
            |(number, notice): (u16, &Notice)| marks::line("notice", number, notice.message.in_language(language));
        self.within(text).into_iter().map(mark).collect()
    }

    /// The version to store this text with.
    pub fn version(&self, text: &str) -> u16 {
        self.within(text).first().map_or(LANGUAGE_VERSION, |(_, notice)| notice.version)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scenario;
    use crate::link::Link;
    use crate::program::compile;

    const SOURCE: &str = "db = Database(t={})\nclass A(Node):\n    def main(self):\n        db.scan('t')\na = A()\n";

    #[test]
    fn a_notice_follows_its_line_and_ends_with_it() {
        let notices = Notices::of(SOURCE, FIRST_VERSION);
        assert!(notices.marks(SOURCE, Language::English).starts_with("notice 4 0 0 Without order_by"));

        let moved = SOURCE.replace("        db", "        db.scan('t', limit=1)\n        if (\n            db");
        assert_eq!((notices.lines(&moved), notices.version(&moved)), (vec![6], FIRST_VERSION));

        let edited = SOURCE.replace("'t')", "'t', order_by='id')");
        assert_eq!((notices.lines(&edited), notices.version(&edited)), (vec![], LANGUAGE_VERSION));
    }

    #[test]
    fn a_link_that_is_written_now_has_none() {
        let link = Link::of(Scenario::of(compile(SOURCE).unwrap())).to_string();
        assert_eq!(Notices::of(SOURCE, version_of(&link)), Notices::default());
        assert_eq!(["1/own", "1/own?model=1&code=x", "1/own?code=x"].map(version_of), [LANGUAGE_VERSION, 1, 1]);
    }
}
