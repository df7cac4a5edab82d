//! An error in a SQL file, a link or an option.

use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Error {
    /// Counted from 1. `None` if no single line is at fault.
    pub line: Option<u32>,
    /// What is wrong and how to fix it.
    pub message: Text,
}

impl Error {
    pub fn new(message: Text) -> Error {
        Error { line: None, message }
    }

    pub fn at(line: u32, message: Text) -> Error {
        Error { line: Some(line), message }
    }

    /// For a statement that must succeed, or that the model cannot run.
    pub(crate) fn failed(line: u32, error: &faultline_database::Error) -> Error {
        let why = error.summary();
        match error {
            faultline_database::Error::Invalid(_) => Error::at(line, why),
            _ => Error::at(
                line,
                say!(
                    "This statement fails ({why}). Correct it or the rows.",
                    "这条语句执行失败（{why:#}）。请修改语句或数据。"
                ),
            ),
        }
    }

    /// The message with its line.
    pub fn text(&self) -> Text {
        let message = &self.message;
        self.line.map_or_else(|| message.clone(), |line| say!("Line {line}: {message}", "第 {line} 行：{message:#}"))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text().en)
    }
}

impl std::error::Error for Error {}
