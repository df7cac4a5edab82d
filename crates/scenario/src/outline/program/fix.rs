//! The switch that a program's author offers as its fix, if a further run confirms that it prevents the failure.

use super::mistake::{self, Mistake};
use crate::neighbours::fix_description;
use crate::outline::Source;
use faultline_text::{Text, say};

#[derive(Debug)]
pub(super) struct Fix {
    description: &'static str,
    pub mistake: Option<Mistake>,
}

impl Fix {
    pub fn sentence(&self) -> Text {
        let description = self.description;
        say!("Fix: {description}", "修复：{description}")
    }
}

pub(super) fn confirmed(source: Source) -> Option<Fix> {
    let (switch, fixed) = source.run.with_fix()?;
    Some(Fix { description: fix_description(switch)?, mistake: mistake::of(source, fixed, &switch.name.en) })
}
