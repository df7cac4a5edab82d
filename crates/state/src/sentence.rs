//! Node descriptions for screen readers and the popover.

use faultline_figure::ShownRun;
use faultline_protocol::Protocol;
use faultline_scenario::run::Scene;
use faultline_sim::recorder::Status;
use faultline_sim::show::ConditionKind;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

/// A node's display name, status and conditions at the playhead.
pub fn node(run: &ShownRun, scene: &Scene, node: NodeId) -> Text {
    let here = &scene.nodes[node.index()];
    let name = run.topology.display_name(node);
    let status = match (&here.role_status, here.status) {
        (_, Status::Paused) => Text::new("paused", "停顿中"),
        (Some(node_status), _) => node_status.word.clone(),
        (None, _) => Text::new("down", "宕机"),
    };
    let mut text = say!("{name}: {status}", "{name:#}：{status:#}");
    // Skip a condition that repeats the status.
    let words = here.conditions.iter().map(|condition| self::condition(condition.kind));
    for word in words.filter(|word| !text.zh.ends_with(&*word.zh)).collect::<Vec<_>>() {
        text = say!("{text}, {word}", "{text:#}，{word:#}");
    }
    text
}

/// A condition's short label.
pub fn condition(kind: ConditionKind) -> Text {
    match kind {
        ConditionKind::Holds => Text::new("holds a lock", "持有锁"),
        ConditionKind::BelievesToHold => Text::new("believes it holds a lock", "自以为持有锁"),
        ConditionKind::WaitsForLock => Text::new("waiting for a lock", "等待锁"),
        ConditionKind::InDoubt => Text::new("in doubt", "事务未决"),
        ConditionKind::Leads => Text::new("leader", "Leader"),
    }
}

/// The protocol's label for a message, record or timer kind.
pub fn label(kind: &'static str, protocol: &dyn Protocol) -> Text {
    let term = protocol.terms().iter().find(|term| term.kind == kind);
    term.map_or(Text::same(kind), |term| term.label.clone())
}
