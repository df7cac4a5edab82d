//! The text alternative of the log picture: the leader, the quorums and each server's log.

use super::Shown;
use super::columns::last;
use faultline_sim::show::{EntryState, LogEntry, Quorum, QuorumOn, ServerLog, ServerRole};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;

/// Describes the logs, calling servers by [`Shown::name`].
pub fn told(shown: &Shown) -> Text {
    describe(shown, &|node| Text::same((shown.name)(node)))
}

/// Describes the logs, calling servers by their display names.
pub fn describe(shown: &Shown, name: &dyn Fn(NodeId) -> Text) -> Text {
    let logs = shown.logs;
    let lost = logs.broken.map(|lost| say!("Committed entry {lost} is lost.", "已提交的日志 {lost} 丢失。"));
    let quorums = logs.quorums.iter().map(|quorum| quorum_summary(quorum, name));
    let servers = logs.servers.iter().map(|server| server_summary(shown, server, &name(server.node)));
    let all = lost.into_iter().chain([leader(shown, name)]).chain(quorums).chain(servers);
    joined(all, " ", "")
}

fn joined(all: impl Iterator<Item = Text>, en: &str, zh: &str) -> Text {
    let (english, chinese): (Vec<_>, Vec<_>) = all.map(|text| (text.en, text.zh)).unzip();
    Text { en: english.join(en).into(), zh: chinese.join(zh).into() }
}

fn leader(shown: &Shown, name: &dyn Fn(NodeId) -> Text) -> Text {
    let Some(leader) = shown.logs.servers.iter().find(|server| server.role == ServerRole::Leads) else {
        return Text::new("There is no leader.", "当前没有 Leader。");
    };
    let name = name(leader.node);
    let number = &leader.epoch.name;
    let epochs = &shown.logs.epochs;
    say!("{name} is the leader in {epochs} {number}.", "{name:#}是{epochs:#} {number} 的 Leader。")
}

fn quorum_summary(quorum: &Quorum, name: &dyn Fn(NodeId) -> Text) -> Text {
    let Text { en, zh } = joined(quorum.servers.iter().copied().map(name), ", ", "、");
    let says = &quorum.text;
    match quorum.on {
        QuorumOn::Epoch => say!("Votes: {says} ({en}).", "投票：{}（{zh}）。", says.zh),
        QuorumOn::Entry(entry) => {
            say!("Up to entry {entry}: {says} ({en}).", "截至日志 {entry}：{}（{zh}）。", says.zh)
        }
    }
}

fn is_conflicting(slot: &Option<LogEntry>) -> bool {
    slot.as_ref().is_some_and(|entry| entry.state == EntryState::Conflicting)
}

fn server_summary(shown: &Shown, server: &ServerLog, name: &Text) -> Text {
    let count = grouped(last(server).into());
    let mut facts = vec![say!("last index {count}", "最新索引 {count}")];

    if let Some(newest) = server.entries.iter().flatten().next_back() {
        let epochs = &shown.logs.epochs;
        let epoch = &newest.epoch.name;
        facts.push(say!("last entry in {epochs} {epoch}", "最后一条属于{} {epoch}", epochs.zh));
    }
    if server.snapshot > 0 {
        let first = grouped(server.snapshot.into());
        facts.push(say!("snapshot up to index {first}", "快照至 {first}"));
    }

    let number = |index: usize| grouped(u64::from(server.snapshot) + index as u64 + 1);
    if let Some(index) = server.entries.iter().position(Option::is_none) {
        let hole = number(index);
        facts.push(say!("gap at index {hole}", "索引 {hole} 处有空洞"));
    }
    if let Some(index) = server.entries.iter().position(is_conflicting) {
        let from = number(index);
        facts.push(say!("conflicting entries from index {from}", "从索引 {from} 起冲突"));
    }
    if server.applied > 0 {
        let applied = grouped(server.applied.into());
        facts.push(say!("{applied} applied", "已应用 {applied} 条"));
    }

    match server.role {
        ServerRole::Follows | ServerRole::Leads => {}
        ServerRole::Asks => facts.push(Text::new("candidate", "Candidate")),
        ServerRole::Learns => facts.push(Text::new("non-voting", "暂无投票权")),
        ServerRole::Left => facts.push(Text::new("removed from the cluster", "已移出集群")),
        ServerRole::Down => facts.push(Text::new("down", "已宕机")),
    }

    let said = joined(facts.into_iter(), ", ", "，");
    say!("{name}: {said}.", "{name:#}：{said:#}。")
}
