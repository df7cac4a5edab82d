//! A program's unfinished work that a crash ends. No arrow shows a task that is only waiting.

use super::code::{self, Method};
use super::{Source, branches};
use crate::run::Scene;
use faultline_sim::trace::{EventIndex, StretchKind};
use faultline_text::{Text, say};

/// For each crash that ends a background task: a note for the crash, and one for the event that started the task.
pub(super) fn notes(source: Source) -> Vec<(EventIndex, Text)> {
    let mut notes = Vec::new();
    for outage in source.run.trace.stretches.iter().filter(|it| it.what == StretchKind::Down) {
        let Some(method) = interrupted(source, outage.from) else { continue };
        notes.push((
            outage.from,
            say!("The crash ends {method}() before it has finished.", "宕机使尚未完成的 {method}() 中断。"),
        ));

        let name = source.name(outage.node);
        let words = say!("{name} starts {method}() in the background.", "{name:#}在后台启动 {method}()。");
        notes.extend(only_start(source, outage.from, &method).map(|start| (start, words)));
    }
    notes
}

/// Of several starts, the trace does not say which is unfinished.
fn only_start(source: Source, crash: EventIndex, method: &str) -> Option<EventIndex> {
    let lines = branches::lines(source.run);
    let is_start = |scene: &Scene| {
        let mut ran = branches::marks(scene).into_iter().flat_map(|marks| &marks.ran);
        source.node_of(scene.event) == source.node_of(crash)
            && source.trigger_at_node(scene.event) == scene.event
            && ran.any(|line| code::line(&lines, *line).is_some_and(|code| starts(code, method)))
    };

    let scenes = (crash <= branches::EVENTS_MAX).then(|| source.run.scenes().take(crash as usize))?;
    let mut starts = scenes.filter(is_start).map(|scene| scene.event);
    starts.next().filter(|_| starts.next().is_none())
}

/// The background task that a node is waiting in just before its crash, unless `main` starts that again.
fn interrupted(source: Source, crash: EventIndex) -> Option<String> {
    let node = source.node_of(crash)?;
    let lines = branches::lines(source.run);
    let method_at = |line| Some(Method::around(&lines, line)?.name);
    let is_one_off = |method: &&str| {
        let mut starters = (1..).zip(&lines).filter(|(_, code)| starts(code, method)).peekable();
        starters.peek().is_some() && starters.all(|(line, _)| method_at(line) != Some("main"))
    };

    let scene = source.run.scene(crash.checked_sub(1)?);
    let waiting = branches::marks(&scene)?.waiting.iter().filter(|(own, _)| *own == node);
    waiting.filter_map(|(_, line)| method_at(*line)).find(is_one_off).map(str::to_owned)
}

fn starts(code: &str, method: &str) -> bool {
    code::call(code).is_some_and(|(callee, arguments)| {
        callee.strip_prefix("self.") == Some(method) && arguments.contains(&"wait=False")
    })
}
