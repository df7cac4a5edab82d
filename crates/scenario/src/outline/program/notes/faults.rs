//! What a crash, a restart or a wrong clock does to a node.

use super::{Note, Rank, Step, followed};
use crate::outline::order::Item;
use crate::outline::program::execution::{compare, state_before};
use faultline_explanation::{Change, Component};
use faultline_program::ProgramNode;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

impl Step<'_> {
    pub(super) fn of_fault(self) -> Option<Note> {
        let notes = self.part.items.iter().filter_map(|item| {
            let Item::Local(event) = *item else { return None };
            let cause = self.source.loss_note(event).or_else(|| self.of_crash(event));
            let context = || self.restored_keys(event).or_else(|| self.started_over(event));
            cause.map(|words| (Rank::Cause, words)).or_else(|| Some((Rank::Context, context()?)))
        });
        notes.take(2).reduce(|(rank, one), (_, other)| (rank, followed(&one, &other)))
    }

    /// A reader expects a cache to restart empty.
    fn restored_keys(self, restart: EventIndex) -> Option<Text> {
        let source = self.source;
        source.restarted(restart)?;
        let node = source.node_of(restart).filter(|node| source.is(*node, Component::Redis))?;
        source.diagnosis.verdict_places().find(|place| place.node == node.0 && source.is_durable(place))?;

        let name = source.name(node);
        Some(say!("{name} reloads its keys from disk.", "{name:#}从磁盘重新加载数据。"))
    }

    fn of_crash(self, crash: EventIndex) -> Option<Text> {
        let is_own = self.source.is_crash(crash) && self.source.component(self.source.node_of(crash)?).is_none();
        is_own.then(|| self.survived(crash).or_else(|| self.unstored(crash)).or_else(|| self.interrupted(crash)))?
    }

    /// A write that survives a crash before its fsync. No tag has it, because a card waits for the fsync.
    fn survived(self, crash: EventIndex) -> Option<Text> {
        let source = self.source;
        let node = source.node_of(crash)?;
        let mut written = compare(source.run, node, (crash, crash), Change::visible);
        written.retain(|change| source.is_durable(&change.place));
        let written = source.tag(written, crash)?;

        let handler = (0..crash).rfind(|event| source.node_of(*event) == Some(node) && source.writes(*event))?;
        let unsent = source.activity(handler)?.report.as_ref()?.sends.first();
        let before = match unsent {
            Some((_, message)) if message.responds_to().is_some() => {
                Text::new(", but before it responds", "，但还没有响应")
            }
            Some((_, message)) => {
                let method = source.system()?.module.name(message.method);
                say!(", but before it sends {method}()", "，但还没有发出 {method}()")
            }
            None => return None,
        };

        let name = source.name(node);
        Some(say!(
            "{name} goes down after it writes to disk ({written}){before}.",
            "{name:#}宕机时已写入磁盘（{written:#}）{before:#}。"
        ))
    }

    /// A request whose write the crash undoes.
    fn unstored(self, crash: EventIndex) -> Option<Text> {
        let source = self.source;
        let node = source.node_of(crash)?;
        let request = source.handled((0..crash).rfind(|event| source.node_of(*event) == Some(node))?)?;
        let is_undone =
            source.is_request(request) && source.changes(crash).iter().any(|it| source.is_durable(&it.place));

        let step = self.step_of(request).filter(|_| is_undone)?;
        let name = source.name(node);
        Some(say!(
            "{name} goes down before it has stored the write of step {step}.",
            "{name:#}宕机时，第 {step} 步的写入还没有落盘。"
        ))
    }

    /// A background task that the crash ends, and that the node does not start again. No arrow shows one that only waits.
    fn interrupted(self, crash: EventIndex) -> Option<Text> {
        let source = self.source;
        let node = source.node_of(crash)?;
        let state = source.is_fully_traced().then(|| state_before(source.run, node, crash))??;
        let before = ProgramNode::of(&*state)?;

        let last_start = |method: &str| {
            let own = (0..).zip(&source.diagnosis.activities).filter(|(event, _)| source.node_of(*event) == Some(node));
            own.filter(|(_, activity)| activity.started.iter().any(|it| it == method)).map(|(event, _)| event).last()
        };
        let mut methods = before.process.tasks().iter().map(|task| before.system().module.name(task.method));
        let method = methods.find(|method| last_start(method).is_some_and(|start| start < crash))?;
        Some(say!(
            "The crash ends the background task {method}(), and nothing starts it again.",
            "宕机使后台任务 {method}() 中断，此后它没有再启动。"
        ))
    }

    /// A restart after which a node at once repeats a request that it has made before.
    fn started_over(self, restart: EventIndex) -> Option<Text> {
        let source = self.source;
        let start = source.restarted(restart)?;
        let sending = source.synced(start).unwrap_or(start);
        let again = source.sent_in(sending..sending + 1).next()?;

        let request = |index: MessageIndex| (source.message(index).name.from, source.full_label(index));
        let step = self.step_of(self.earlier_messages().find(|it| request(*it) == request(again))?)?;
        let name = source.name(source.node_of(restart)?);
        Some(say!("{name} starts over from step {step}.", "{name:#}从第 {step} 步重新开始。"))
    }

    /// At the violation: the waits that a slow clock has prolonged beyond it.
    pub(super) fn prolonged(self) -> Vec<Note> {
        let violation = self.source.invariant_violation().filter(|event| self.part.is_at(self.source, *event));
        let waits = violation.into_iter().flat_map(|event| self.source.slow_timers(event));
        waits.map(|words| (Rank::Cause, say!("{words}.", "{words:#}。"))).collect()
    }

    /// Where a clock that has jumped decides something, or else where it is read.
    pub(super) fn skewed(self) -> Option<Note> {
        let source = self.source;
        let reading = |event: EventIndex| {
            let node = source.node_of(event)?;
            let jumps = |fault: &Fault| matches!(fault, Fault::ClockJump { .. }) && fault.node() == Some(node);
            let error = source.activity(event)?.clock? - source.at(source.trigger_at_node(event)).as_micros() as i64;
            (error != 0 && source.run.scenario.faults.iter().any(jumps)).then_some((node, error))
        };
        let (node, error) = self.part.moments.iter().find_map(|(_, moment)| reading(moment.event))?;
        let check = source.diagnosis.time_checks().find(|event| reading(*event).is_some_and(|(own, _)| own == node));

        let name = source.name(node);
        let by = Span::micros(error.unsigned_abs()).short();
        let way = if error < 0 { Text::new("behind", "慢") } else { Text::new("ahead", "快") };
        match check {
            Some(event) => self
                .introduces(event)
                .then(|| (Rank::Cause, say!("{name}'s clock is {by} {way}.", "{name:#}的时钟{way:#}了 {by}。"))),
            None => Some((
                Rank::Context,
                say!(
                    "{name} uses its own clock here, which is {by} {way}.",
                    "{name:#}在这里用的是自己的时钟，它{way:#}了 {by}。"
                ),
            )),
        }
    }
}
