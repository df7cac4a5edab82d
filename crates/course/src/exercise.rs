//! The file format of an exercise.

use crate::texts::{ChineseTitles, text, texts};
use faultline_program::TITLE;
use faultline_text::{Language, Text, say};
use serde::Deserialize;

const VERSION: u32 = 1;
pub(crate) const BYTES_MAX: usize = 64 * 1024;
const DEADLINE_MS_DEFAULT: u32 = 15_000;

/// `docs/guide/course.md` describes each key.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Exercise {
    #[serde(rename = "version")]
    _version: u32,
    #[serde(deserialize_with = "text")]
    pub title: Text,
    #[serde(deserialize_with = "text")]
    pub brief: Text,
    #[serde(default, deserialize_with = "texts")]
    pub hints: Vec<Text>,
    #[serde(deserialize_with = "text")]
    pub explanation: Text,
    /// The ID of the chapter that teaches it.
    pub chapter: Option<String>,
    pub class: String,
    #[serde(default)]
    pub allowed: Vec<String>,
    #[serde(default)]
    pub(crate) clock: bool,
    #[serde(default = "default_deadline")]
    pub deadline_ms: u32,
    /// The fewest faults with which the model checker must verify the first workload.
    pub(crate) proof: Option<u8>,
    /// Each is code that defines the constants of the given code.
    pub workloads: Vec<String>,
    pub given: String,
    pub starter: String,
    pub solution: String,
    #[serde(default)]
    pub(crate) chinese: ChineseTitles,
}

fn default_deadline() -> u32 {
    DEADLINE_MS_DEFAULT
}

/// Read first, because a later version may have other keys.
#[derive(Deserialize)]
struct Versioned {
    version: u32,
}

impl Exercise {
    /// The error says what is wrong, and where.
    pub fn read(file: &str) -> Result<Exercise, Text> {
        if file.len() > BYTES_MAX {
            return Err(say!("an exercise can have at most 64 KB", "题目文件最多 64 KB"));
        }
        let located = |error: toml::de::Error| {
            let before = &file.as_bytes()[..error.span().map_or(0, |span| span.start.min(file.len()))];
            let line = 1 + before.iter().filter(|byte| **byte == b'\n').count();
            let message = error.message();
            say!("line {line}: {message}", "第 {line} 行：{message}")
        };
        let Versioned { version } = toml::from_str(file).map_err(located)?;
        if version != VERSION {
            return Err(say!(
                "it has version {version}, and this Faultline reads version {VERSION}; update Faultline",
                "题目的版本是 {version}，而当前的 Faultline 只能读取版本 {VERSION}；请升级 Faultline"
            ));
        }
        toml::from_str(file).map_err(located)
    }

    /// What follows the answer in the program of this workload.
    pub(crate) fn given_with(&self, workload: &str, language: Language) -> String {
        let title = self.title.in_language(language).replace(char::is_control, " ");
        format!("{TITLE}{title}\n{}\n\n{}", workload.trim(), self.chinese.translate(&self.given, language))
    }
}
