//! The switch that a program's author offers as its fix, if a further run confirms that it prevents the failure.

use super::mistake::{self, Mistake};
use crate::naming::Names;
use crate::neighbours::fix_description;
use crate::outline::Source;
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};
use std::sync::{Mutex, PoisonError};

#[derive(Debug)]
pub(super) struct Fix {
    description: &'static str,
    pub mistake: Option<Mistake>,
    /// The last event that was compared with the fixed run.
    last: EventIndex,
    /// The mistake's sentence under the latest names. It takes a replay of the fixed run.
    named: Mutex<Option<(Names, Option<Text>)>>,
}

impl Fix {
    /// Only a search can tell whether it is a fix, so this claims no more than the one run shows.
    pub fn sentence(&self) -> Text {
        let description = self.description;
        say!("Prevents this counterexample: {description}", "可消除这个反例：{description}")
    }

    /// The mistake's sentence, with the source's names.
    pub fn bug(&self, source: Source) -> Option<Text> {
        let plain = self.mistake.as_ref()?.sentence.as_ref()?;
        if !source.is_named() {
            return Some(plain.clone());
        }

        let names = &source.worded_run().topology.renamed;
        let mut latest = self.named.lock().unwrap_or_else(PoisonError::into_inner);
        if latest.as_ref().is_none_or(|(known, _)| known != names) {
            let (switch, fixed) = source.run.with_fix()?;
            let source = Source { last: self.last, ..source };
            let sentence = mistake::of(source, fixed, &switch.name.en).and_then(|mistake| mistake.sentence);
            *latest = Some((names.clone(), sentence));
        }
        latest.as_ref()?.1.clone()
    }
}

pub(super) fn confirmed(source: Source) -> Option<Fix> {
    let (switch, fixed) = source.run.with_fix()?;
    let description = fix_description(switch)?;
    let mistake = mistake::of(source, fixed, &switch.name.en);
    Some(Fix { description, mistake, last: source.last, named: Mutex::default() })
}
