//! The sandbox's operations, and their narration.

use super::cache::Cache;
use super::message::Timer;
use super::narration::{at_reader, at_writer};
use super::reader::Reader;
use super::writer::Writer;
use faultline_protocol::prelude::*;

pub const READ: &str = "read";
pub const WRITE: &str = "write";

pub static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: READ,
        name: Text::new("Read the price", "读取价格"),
        help: Text::new("On a miss, queries the database and fills the cache.", "未命中时回源，并回填缓存。"),
        applies: |node, topology| matches!(topology.name(node), "r1" | "r2" | "r3"),
        arguments: &[],
    },
    CustomFault {
        key: WRITE,
        name: Text::new("Write a new price", "写入新价格"),
        help: Text::new("Updates the price with the selected strategy.", "按所选方案修改价格。"),
        applies: |node, topology| topology.name(node).starts_with('w'),
        arguments: &[],
    },
];

/// A read or a write is narrated like a scheduled one.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    if let (Some(_), Some(Timer::AskAgain)) = (context.runs::<Writer>(), context.fired()) {
        return Some(say!("{here} is ready for the next write", "{here:#}已就绪，可以继续写入"));
    }

    let StepKind::Inject(_) = context.step().kind else { return None };
    if context.ran::<Reader>().is_some_and(|(reader, _)| reader.settings.is_sandbox) {
        return at_reader(context, here);
    }
    if context.ran::<Writer>().is_some_and(|(writer, _)| writer.settings.is_sandbox) {
        return at_writer(context, here);
    }
    eviction(context, here)
}

fn eviction(context: &EventContext, here: &Text) -> Option<Text> {
    let has_key = |cache: &Cache| cache.memory.kept(cache.settings.read_key().name()).is_some();
    let (before, _) = context.ran::<Cache>()?;
    let (cache, _) = context.runs::<Cache>()?;

    let evicts = cache.settings.is_sandbox && has_key(before) && !has_key(cache) && !context.sends("switch");
    evicts.then(|| say!("{here} evicts the key before its TTL expires", "{here:#}在过期之前淘汰了这个键"))
}
