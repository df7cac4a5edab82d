//! A program's unfinished work that a crash ends. No arrow shows a task that is only waiting.

use super::code::{self, Method};
use super::{Source, branches};
use faultline_sim::trace::{EventIndex, StretchKind};
use faultline_text::{Text, say};

/// "The crash ends invalidate() before it has finished."
pub(super) fn ended(source: Source, crash: EventIndex) -> Option<Text> {
    let method = interrupted(source, crash)?;
    Some(say!("The crash ends {method}() before it has finished.", "宕机使尚未完成的 {method}() 中断。"))
}

/// Of the event that starts a background task which a crash will end.
pub(super) fn started(source: Source, event: EventIndex) -> Option<Text> {
    let node = source.node_of(event)?;
    let mut stretches = source.run.trace.stretches.iter();
    let outage = stretches.find(|it| it.node == node && it.what == StretchKind::Down && it.from > event)?;
    let method = interrupted(source, outage.from)?;

    let lines = branches::lines(source.run);
    let scene = source.run.scene(event);
    let mut ran = branches::marks(&scene)?.ran.iter().filter_map(|line| code::line(&lines, *line));
    let name = source.name(node);
    ran.any(|code| starts(code, &method))
        .then(|| say!("{name} starts {method}() in the background.", "{name:#}在后台启动 {method}()。"))
}

/// The background task that a node is waiting in just before its crash, unless `main` starts that again.
fn interrupted(source: Source, crash: EventIndex) -> Option<String> {
    let node = source.node_of(crash).filter(|_| source.is_crash(crash))?;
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
