//! Faults that never triggered, and why. A run with one is no evidence that the protocol tolerates it.

use super::run::Run;
use super::words::{Words, exactly};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::Instant;
use faultline_sim::trace::Ending;
use faultline_text::{Text, say};

/// The scenario's faults that never triggered.
pub fn untriggered(run: &Run) -> impl Iterator<Item = &Fault> {
    let numbered = run.scenario.faults.iter().zip(0..);
    numbered.filter(|(_, index)| !run.trace.applied(*index)).map(|(fault, _)| fault)
}

/// A warning that names an untriggered fault and the reason.
pub fn warning(run: &Run, fault: &Fault) -> Text {
    let why = reason(run, fault);
    let fault = Words::new(run.scenario.protocol, &run.topology).fault(fault);
    say!("A fault ({fault}) never triggered: {why}.", "故障未触发（{fault:#}）：{why:#}。")
}

/// Why a fault never triggered, as a clause.
pub fn reason(run: &Run, fault: &Fault) -> Text {
    let trace = &run.trace;
    if let Some(name) = fault.message() {
        return match trace.messages.iter().find(|message| message.name == name) {
            None => Text::new("that message is never sent in this run", "本次运行没有发出这条消息"),
            Some(message) if message.connected => Text::new(
                "that message travels over a connection, which never drops or duplicates a single message; \
                 delay it, reset the connection, or partition the two nodes",
                "这条消息通过连接传输，不会被单独丢弃或重复投递；可以改为注入延迟、重置连接，或在两个节点之间制造网络分区",
            ),
            Some(_) => Text::new("another fault already has the same effect", "另一个故障已产生相同的效果"),
        };
    }
    let end = match run.ending {
        Ending::TooManyEvents | Ending::TooManyAtOneInstant | Ending::NodeLimit => trace.end(),
        Ending::Quiescent | Ending::Horizon | Ending::Order => Instant::START + run.scenario.until,
    };
    match (fault, fault.injection_point()) {
        (_, Some(InjectionPoint::At(at))) if at > end => {
            let end = exactly(end);
            say!("the run ends earlier, at {end}", "运行在 {end} 就已结束")
        }
        (_, Some(InjectionPoint::Before(anchor) | InjectionPoint::After(anchor)))
            if trace.steps.iter().all(|step| trace.anchor(step.kind) != Some(anchor)) =>
        {
            EVENT_MISSING
        }
        (Fault::Reset { session: Some(_), .. }, _) => Text::new(
            "no such transaction is open on a pooled connection at that point",
            "此时连接池中没有这个未结束的事务",
        ),
        (Fault::Reset { .. }, _) => {
            Text::new("the two nodes have no open connection at that point", "这两个节点之间此时没有连接")
        }
        (Fault::Choose { .. }, _) => {
            Text::new("the node has no such choice or option in this run", "本次运行中，该节点没有遇到这个选择或选项")
        }
        (Fault::Restart { .. }, _) => Text::new("the node is not down at that point", "该节点此时没有宕机"),
        (Fault::Crash { .. } | Fault::PowerLoss { .. } | Fault::Pause { .. }, _) => {
            Text::new("the node is already down at that point", "该节点此时已经宕机")
        }
        (Fault::CustomFault { key, .. }, _) if needs_sandbox(run, key) => {
            Text::new("this operation works only in a sandbox", "该操作仅在沙盒中有效")
        }
        (Fault::CustomFault { .. }, _) => Text::new(
            "at that point the node is down or paused, or the fault has no target",
            "该节点此时已宕机或正在停顿，或者该故障没有作用对象",
        ),
        _ => EVENT_MISSING,
    }
}

fn needs_sandbox(run: &Run, key: &str) -> bool {
    let protocol = run.scenario.protocol;
    let is_operation = protocol.source().is_none() && protocol.operations().iter().any(|it| it.key == key);
    is_operation && !run.scenario.values.is_sandbox()
}

const EVENT_MISSING: Text =
    Text::new("the event it waits for never happens in this run", "其触发事件在本次运行中没有发生");

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::scenario;

    #[test]
    fn each_untriggered_fault_has_its_reason() {
        for (link, expected) in [
            ("1/errand?drop=a:ask.7:w1", "never sent"),
            ("1/errand?drop=a:ask.1:w1&drop=a:ask.1:w1", "another fault"),
            ("1/errand?until=1s&crash=a@2s", "ends earlier, at 1 s"),
            ("1/errand?crash=a@after:ask.7:w1", "never happens"),
            ("1/errand?restart=a@after:ask.1:w1", "not down"),
            ("1/errand?crash=a@1ms&pause=a@2ms+1s", "already down"),
        ] {
            let run = Run::of(scenario(link));
            let reasons: Vec<Text> = untriggered(&run).map(|fault| reason(&run, fault)).collect();
            assert!(matches!(&reasons[..], [reason] if reason.en.contains(expected)), "{link}: {reasons:?}");
        }
    }
}
