//! Narration: one sentence per event.

use super::log::{Command, Proposal, Record};
use super::message::{Message, Timer};
use super::name;
use super::server::{Server, ServerState};
use super::settings::Mistake;
use faultline_components::consensus::cards::server_numbers;
use faultline_components::consensus::{Tally, client};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

pub fn narrate(context: &EventContext) -> Option<Text> {
    client::narrate::<Message>(context, name).or_else(|| server(context))
}

fn server(context: &EventContext) -> Option<Text> {
    let (before, _) = context.ran::<Server>()?;
    let (after, _) = context.runs::<Server>()?;
    let me = context.display_name(context.step().node);
    if let (None, Some(leadership)) = (before.leadership(), after.leadership()) {
        return Some(becomes_leader(&me, before, after, leadership.number.to_string()));
    }
    if after.leadership().is_some() && (after.applied > before.applied || after.ahead.len() > before.ahead.len()) {
        return chosen(context, before, after);
    }
    if let Some(sentence) = unchecked_apply(context, before, after) {
        return Some(sentence);
    }
    if let (Some(leadership), None) = (before.leadership(), after.leadership()) {
        let old = leadership.number;
        let (Message::Refuse { promised: new }
        | Message::Prepare { number: new, .. }
        | Message::Accept { number: new, .. }
        | Message::Heartbeat { number: new, .. }) = context.delivered::<Message>()?
        else {
            return None;
        };
        return Some(say!(
            "{me} sees proposal number {new}, higher than its own {old}, and steps down",
            "{me:#}发现提案编号 {new} 大于自己的 {old}，转为 Follower"
        ));
    }
    match context.step().kind {
        StepKind::Fire(_) => match (context.fired::<Timer>()?, &after.state) {
            (Timer::Election, ServerState::Candidate(candidacy)) => {
                let number = candidacy.number;
                Some(say!(
                    "{me} times out waiting for a leader and starts phase 1 with proposal number {number}",
                    "{me:#}选举超时，以编号 {number} 发起 Prepare"
                ))
            }
            (Timer::Heartbeat, ServerState::Leader(_)) => {
                Some(say!("{me} sends a heartbeat to maintain its leadership", "{me:#}发送心跳，维持 Leader 身份"))
            }
            (Timer::Election, _) if !after.has_vote(context.step().node) => {
                Some(say!("{me} is not a voter, so it doesn't start an election", "{me:#}没有投票权，不发起选举"))
            }
            (Timer::Election, _) => Some(say!(
                "{me} times out, but can't start an election until the lease it granted expires",
                "{me:#}选举超时，但它授予的租约还没到期，只能继续等待"
            )),
            _ => None,
        },
        StepKind::Inject(_) if after.settings.is_sandbox && after.number() > before.number() => {
            let number = after.number()?;
            Some(say!(
                "{me} times out early and starts phase 1 with proposal number {number}",
                "{me:#}提前超时，以编号 {number} 发起 Prepare"
            ))
        }
        StepKind::Durable(_) => durable(context, after),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            delivered(context, &context.display_name(message.name.from), message.payload.get()?, before, after)
        }
        _ => None,
    }
}

/// Narrates a follower applying a slot that it accepted under another leader's proposal number.
fn unchecked_apply(context: &EventContext, before: &Server, after: &Server) -> Option<Text> {
    if after.settings.mistake != Mistake::NoticeWithoutNumber {
        return None;
    }
    let (Message::Accept { number, .. } | Message::Heartbeat { number, .. }) = context.delivered::<Message>()? else {
        return None;
    };
    let (slot, proposal) = (before.applied + 1..=after.applied)
        .filter_map(|slot| Some((slot, *after.written.accepted.get(&slot)?)))
        .find(|(_, proposal)| proposal.number != *number)?;
    let me = context.display_name(context.step().node);
    let command = describe(after, proposal.command);
    let old = proposal.number;
    Some(say!(
        "{me} applies {command} in slot {slot}, although it accepted it under {old}, not the leader's {number}",
        "{me:#}执行了槽位 {slot} 中的{command:#}，但其提案编号是 {old}，而不是 Leader 的 {number}"
    ))
}

/// Narrates the end of phase 1, and the slots that the new leader recovers.
fn becomes_leader(me: &Text, before: &Server, after: &Server, number: String) -> Text {
    let recovered = after.written.accepted.iter().filter(|(slot, _)| **slot > before.applied);
    let mut reproposed = 0;
    let mut no_ops = 0;
    for (_, Proposal { command, .. }) in recovered {
        *(if *command == Command::Nothing { &mut no_ops } else { &mut reproposed }) += 1;
    }
    let promised = after.leadership().map_or(0, |leadership| leadership.promised);
    match (reproposed, no_ops) {
        _ if after.voters().tally(promised, 0) != Tally::Won => say!(
            "{me} becomes leader with proposal number {number}, skipping phase 1",
            "{me:#}跳过 Prepare，以编号 {number} 成为 Leader"
        ),
        _ if after.settings.mistake == Mistake::ReportsIgnored => say!(
            "A majority has promised {number}: {me} becomes leader but ignores the reported proposals",
            "多数派已承诺 {number}：{me:#}成为 Leader，却忽略了 Promise 返回的提案"
        ),
        _ if after.settings.mistake == Mistake::OwnReportOnly => say!(
            "A majority has promised {number}: {me} becomes leader but recovers only from its own log",
            "多数派已承诺 {number}：{me:#}成为 Leader，却只根据自己的日志恢复"
        ),
        _ if after.settings.mistake == Mistake::NewCommandsFirst => say!(
            "A majority has promised {number}: {me} becomes leader but gives new commands priority over reported ones",
            "多数派已承诺 {number}：{me:#}成为 Leader，却让新命令优先于 Promise 返回的命令"
        ),
        (0, 0) => say!(
            "A majority has promised {number}: {me} becomes leader, and new commands need only phase 2",
            "多数派已承诺 {number}：{me:#}成为 Leader，之后的命令不再需要 Prepare"
        ),
        (_, 0) => say!(
            "A majority has promised {number}: {me} becomes leader and first re-proposes the reported commands",
            "多数派已承诺 {number}：{me:#}成为 Leader，首先重新提议 Promise 中携带的命令"
        ),
        _ => say!(
            "A majority has promised {number}: {me} becomes leader, re-proposes the reported commands and fills gaps with no-ops",
            "多数派已承诺 {number}：{me:#}成为 Leader，重新提议 Promise 返回的命令，并用 no-op 填补空洞"
        ),
    }
}

/// "Servers 3–5", or each one's name if any is renamed.
fn servers(context: &EventContext, members: NodeSet) -> Text {
    let nodes: Vec<NodeId> = context.view().nodes().filter(|node| members >> node.0 & 1 == 1).collect();
    if context.topology.renamed.iter().any(|(node, _)| nodes.contains(node)) {
        return context.names(&nodes);
    }

    let numbers = server_numbers(members);
    say!("Servers {numbers}", "服务器 {numbers}")
}

/// Narrates the leader learning that a slot is chosen.
fn chosen(context: &EventContext, before: &Server, after: &Server) -> Option<Text> {
    let last = after.applied;
    if last == before.applied {
        let slot = after.ahead.last()?;
        let gap = last + 1;
        return Some(say!(
            "Slot {slot} is chosen but can't be applied before slot {gap}",
            "槽位 {slot} 已选定，但还不能执行：前面的槽位 {gap} 尚未选定"
        ));
    }
    // A snapshot may have just compacted the slot.
    let proposal = after.written.accepted.get(&last).or_else(|| before.written.accepted.get(&last));
    let command = proposal?.command;
    if let (Command::Members(members), Some(from)) = (command, after.groups.next_change(before.applied)) {
        let members = servers(context, members);
        return Some(say!(
            "The membership change is chosen in slot {last}: from slot {from}, the voters are {members}",
            "成员变更已在槽位 {last} 选定：从槽位 {from} 起由{members:#}投票"
        ));
    }
    let command = describe(after, command);
    Some(match last - before.applied {
        2.. if after.settings.mistake == Mistake::OutOfOrder => say!(
            "Slot {last} is chosen and applied immediately, ignoring earlier gaps",
            "槽位 {last} 选定后立即执行，未检查之前的槽位是否有空洞"
        ),
        1 => say!(
            "A majority has accepted {command} in slot {last}: it is chosen",
            "多数派已接受槽位 {last} 上的{command:#}，该槽位的值已选定"
        ),
        count => say!(
            "Every slot up to {last} is now chosen, so {count} commands are applied in order",
            "槽位 {last} 及之前的槽位均已选定，按序执行 {count} 条命令"
        ),
    })
}

fn delivered(context: &EventContext, from: &Text, message: &Message, before: &Server, after: &Server) -> Option<Text> {
    let me = context.display_name(context.step().node);
    let response = context.sent::<Message>().map(|(_, response)| response).next();
    match (message, response) {
        (Message::Prepare { number, .. }, None) if after.number() < Some(*number) => Some(say!(
            "{me} ignores Prepare {number}: the lease it granted has not expired",
            "{me:#}授予的租约还没到期，忽略 Prepare {number}"
        )),
        (
            Message::Prepare { .. } | Message::Accept { .. } | Message::Heartbeat { .. },
            Some(Message::Refuse { promised }),
        ) => Some(say!(
            "{me} rejects the request from {from}: it has already promised a higher proposal number, {promised}",
            "{me:#}已承诺更大的提案编号 {promised}，拒绝{from:#}的请求"
        )),
        (Message::Accept { slot, command, .. }, _) => {
            let other = before.written.accepted.get(slot).map(|other| other.command);
            let other = other.filter(|other| other != command).map(|other| describe(after, other));
            let command = describe(after, *command);
            match other {
                Some(other) => Some(say!(
                    "{me} overwrites {other} in slot {slot} with {command}, which has a higher proposal number",
                    "{command:#}的提案编号更大，{me:#}用它覆盖了槽位 {slot} 中的{other:#}"
                )),
                None => Some(say!("{me} accepts {command} in slot {slot}", "{me:#}在槽位 {slot} 接受{command:#}")),
            }
        }
        (Message::Snapshot { snapshot, .. }, _) if after.applied > before.applied => {
            let slots = snapshot.slots;
            Some(say!(
                "{me} installs a snapshot of the log up to slot {slots}",
                "{me:#}安装快照，其中包含前 {slots} 个槽位"
            ))
        }
        (Message::Heartbeat { .. }, _) if after.applied > before.applied => {
            let slot = after.applied;
            Some(say!(
                "{me} learns which slots are chosen and applies the log up to slot {slot}",
                "{me:#}获知已选定的槽位，将日志应用到槽位 {slot}"
            ))
        }
        (Message::Refuse { promised }, _) => Some(say!(
            "{from} rejects the request from {me}: it has already promised proposal number {promised}",
            "{me:#}被{from:#}拒绝：对方已承诺编号 {promised}"
        )),
        (Message::Add { .. } | Message::Read { .. }, Some(Message::NotLeader { leader: Some(leader), .. })) => {
            let leader = context.display_name(*leader);
            Some(say!(
                "{me} is not the leader and redirects {from} to {leader}",
                "{me:#}不是 Leader，把{from:#}重定向到{leader:#}"
            ))
        }
        (Message::Add { .. } | Message::Read { .. }, Some(Message::NotLeader { .. })) => Some(say!(
            "{me} is not the leader and doesn't know which server is",
            "{me:#}不是 Leader，也不知道谁是 Leader"
        )),
        (Message::Read { .. }, Some(Message::Value { .. })) => Some(say!(
            "{me} serves the read locally, without contacting a majority",
            "{me:#}不经多数派确认，直接返回本地的值"
        )),
        (Message::Read { .. }, Some(Message::Heartbeat { .. })) => Some(say!(
            "{me} confirms its leadership with a majority before it responds to {from}",
            "{me:#}先向多数派确认自己仍是 Leader，再响应{from:#}"
        )),
        (Message::Add { .. } | Message::Read { .. }, _) if after.next() > before.next() => {
            let slot = before.next();
            let command = describe(after, after.written.accepted.get(&slot)?.command);
            Some(say!(
                "{me} assigns {command} to slot {slot} and sends Accept",
                "{me:#}把{command:#}放入槽位 {slot}，发出 Accept"
            ))
        }
        (Message::Add { .. } | Message::Read { .. }, _) if after.waits_for_slots() > before.waits_for_slots() => {
            let window = after.settings.window;
            Some(say!(
                "{me} queues the command: it has reached the limit on in-flight slots ({window})",
                "未选定的槽位已达上限 {window} 个，{me:#}将命令加入队列"
            ))
        }
        (Message::Prepare { number, .. }, _) => Some(say!(
            "{me} promises to reject proposals numbered below {number}",
            "{me:#}承诺不再接受编号小于 {number} 的提案"
        )),
        (Message::Promise { .. }, _) => {
            Some(say!("{me} receives a Promise from {from}", "{me:#}收到{from:#}的 Promise"))
        }
        (Message::Accepted { slot, .. }, _) => {
            Some(say!("{from} has also accepted the proposal for slot {slot}", "{from:#}也接受了槽位 {slot} 的提案"))
        }
        (Message::Heartbeat { .. }, _) => Some(say!(
            "{me} receives a heartbeat from {from} and resets its election timeout",
            "{me:#}收到{from:#}的心跳，重置选举计时器"
        )),
        (Message::Following { lacks, .. }, _) if lacks.is_empty() => {
            Some(say!("{from} acknowledges the heartbeat from {me}", "{from:#}确认了{me:#}的心跳"))
        }
        (Message::Following { lacks, .. }, _) => {
            let count = lacks.len();
            Some(say!(
                "{from} is missing {count} of the slots: {me} resends them, or a snapshot if they are compacted",
                "{from:#}缺少 {count} 个槽位，由{me:#}补发；若已被压缩，则改发快照"
            ))
        }
        _ => None,
    }
}

/// Narrates a completed fsync, which releases the messages that waited for it.
fn durable(context: &EventContext, after: &Server) -> Option<Text> {
    let me = context.display_name(context.step().node);
    let sent = context.sent::<Message>().map(|(_, message)| message).next();
    Some(match (context.durable::<Record>()?, sent) {
        (_, Some(Message::Prepare { number, .. })) => say!(
            "{me} has persisted its own promise and now sends Prepare {number}",
            "{me:#}自己的承诺已落盘，随后发出 Prepare {number}"
        ),
        (_, Some(Message::Promise { .. })) => {
            say!("{me} has persisted its promise and now responds", "{me:#}的承诺已落盘，随后返回 Promise")
        }
        (_, Some(Message::Accepted { slot, .. })) => {
            say!("{me} has persisted slot {slot} and now responds", "{me:#}已将槽位 {slot} 落盘，随后返回 Accepted")
        }
        (Record::Promised { .. }, Some(Message::Heartbeat { .. })) => say!(
            "{me} has persisted its own promise and now sends its first heartbeat",
            "{me:#}已将自己的承诺落盘，开始以 Leader 身份发送心跳"
        ),
        (Record::Proposal { slot, .. }, None) if after.leadership().is_some() => say!(
            "The leader has persisted slot {slot}, so its own vote now counts",
            "Leader 已将槽位 {slot} 落盘，它自己的一票也计入多数派"
        ),
        (Record::Proposal { slot, .. }, _) => {
            say!("{me} has persisted slot {slot}", "{me:#}已将槽位 {slot} 落盘")
        }
        (Record::State(snapshot), _) => {
            let slots = snapshot.slots;
            say!(
                "{me} has persisted a snapshot and can compact the log up to slot {slots}",
                "{me:#}的快照已落盘，可以压缩前 {slots} 个槽位的日志"
            )
        }
        _ => return None,
    })
}

/// A command in a sentence, with the label that it has in the logs.
fn describe(server: &Server, command: Command) -> Text {
    match command {
        Command::Nothing => Text::new("a no-op", "no-op"),
        Command::Members(_) => Text::new("a membership change", "成员变更"),
        Command::Add(_) | Command::Read(_) => {
            let label = server.settings.called(command);
            say!("command {label}", "命令 {label}")
        }
    }
}
