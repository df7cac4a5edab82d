//! The fragment of a link to an exercise's page: `1?exercise=…&model=…&answer=…`. The texts are packed like a program's source.

use crate::exercise::BYTES_MAX;
use faultline_link::packing::{pack, unpack};
use faultline_link::{Address, VERSION};
use faultline_text::{Text, say};
use serde::Deserialize;
use std::fmt;

/// The page of the course that takes its exercise from the link.
pub const OWN: &str = "own";

const EXERCISE: &str = "exercise";
const ANSWER: &str = "answer";
const MODEL: &str = "model";

/// What a link carries.
#[derive(Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Shared {
    /// An exercise's file, unless the page has its own.
    pub file: Option<String>,
    pub answer: Option<String>,
    /// The version of the language that the answer was written for. The first release wrote none.
    pub model: Option<u16>,
}

impl Shared {
    /// Reads a fragment, with or without the URL before it. Other keys, such as tracking parameters, are ignored.
    pub fn read(link: &str) -> Result<Shared, Text> {
        let address = Address::of(link);
        let version = address.path().text();
        match version.parse::<u32>() {
            _ if version == VERSION => {}
            Ok(version) => {
                return Err(say!(
                    "The link has version {version}, and this Faultline reads version {VERSION}. Open it on a newer site.",
                    "链接的版本是 {version}，而当前的 Faultline 只能读取版本 {VERSION}。请在更新的站点上打开。"
                ));
            }
            Err(_) => return Ok(Shared::default()),
        }
        let value = |key: &str, what: Text| {
            let Some(packed) = address.value(key) else { return Ok(None) };
            unpack(packed.text(), BYTES_MAX).map(Some).ok_or_else(|| {
                say!(
                    "The {what} in this link is truncated or corrupted. Ask for the full link, or for the file.",
                    "链接中的{what:#}不完整或已损坏。请向分享者索取完整的链接或文件。"
                )
            })
        };
        Ok(Shared {
            file: value(EXERCISE, Text::new("exercise", "题目"))?,
            answer: value(ANSWER, Text::new("answer", "答案"))?,
            model: address.value(MODEL).and_then(|model| model.text().parse().ok()),
        })
    }
}

/// The fragment, without its `#`.
impl fmt::Display for Shared {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let pair = |(key, text): (&str, &Option<String>)| Some(format!("{key}={}", pack(text.as_ref()?)));
        let model = self.model.map(|model| format!("{MODEL}={model}"));
        let pairs = [pair((EXERCISE, &self.file)), model, pair((ANSWER, &self.answer))];
        let pairs: Vec<String> = pairs.into_iter().flatten().collect();
        write!(formatter, "{VERSION}?{}", pairs.join("&"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_of_version_1_opens() {
        let answer = Shared::read("https://example.org/course/charge-once/#1?answer=eNorSCwu5gIABgIBwgz");
        assert_eq!(answer, Ok(Shared { file: None, answer: Some("pass\n".to_owned()), model: None }));
    }

    #[test]
    fn a_link_survives_what_chats_add() {
        let shared = Shared { file: Some("# 题目\n".repeat(5_000)), answer: Some("pass".to_owned()), model: Some(2) };
        let link = shared.to_string();
        for changed in [format!("{link}。你看看"), format!("{link}&utm_source=chat"), link.replace('&', "&amp;")] {
            assert_eq!(Shared::read(&changed).as_ref(), Ok(&shared));
        }
    }

    #[test]
    fn a_damaged_or_newer_link_is_named_as_such() {
        let link = Shared { file: None, answer: Some("pass".to_owned()), model: None }.to_string();
        let error = |link: &str| Shared::read(link).unwrap_err().en;
        assert!(error(&link[..link.len() - 3]).contains("The answer in this link is truncated"));
        assert!(error(&link.replacen('1', "2", 1)).contains("has version 2"));
        assert_eq!(Shared::read("#hints"), Ok(Shared::default()));
    }
}
