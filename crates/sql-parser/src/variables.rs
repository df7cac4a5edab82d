//! The variables that have a value at some point of the file.

use faultline_sql::Error;
use faultline_text::say;

use crate::refusal::{Result, excerpt};

/// `@x` and `:x` are the same variable. Its number is its position.
#[derive(Clone, Default)]
pub(crate) struct Variables(Vec<String>);

impl Variables {
    pub fn count(&self) -> usize {
        self.0.len()
    }

    pub fn define(&mut self, name: &str) -> usize {
        self.position(name).unwrap_or_else(|| {
            self.0.push(name.to_owned());
            self.count() - 1
        })
    }

    pub fn position(&self, name: &str) -> Option<usize> {
        self.0.iter().position(|own| own == name)
    }

    pub fn get(&self, name: &str) -> Result<usize> {
        self.position(name).ok_or_else(|| {
            let name = excerpt(name);
            Error::new(say!(
                "`{name}` has no value here. Replace it with a value, or set it earlier in this session with `SELECT … INTO @{name}`.",
                "`{name}` 在这里没有值。请换成具体的值，或先在本会话中用 `SELECT … INTO @{name}` 赋值。"
            ))
        })
    }
}
