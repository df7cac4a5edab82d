//! Narration, derived from the replica's state before and after each event.

use super::history::DottedUpdate;
use super::message::{Cause, Message, Record, Snapshot, Timer};
use super::panels::{dots, stamp};
use super::replica::Replica;
use super::state::State;
use super::value::{Item, Update, Value};
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let here = &context.display_name(step.node);
    // After a crash between two effects there is no state to read, so the generic narration applies.
    let (replica, disk) = context.runs::<Replica>()?;
    let after = replica.snapshot();
    if step.kind == StepKind::Start {
        let Text { en, zh } = after.state.value().text();
        return Some(match disk.snapshot() {
            None => say!("{here} starts with its local state: {en}", "{here:#}启动，本地状态：{zh}"),
            Some(_) => say!("{here} restarts and recovers its state: {en}", "{here:#}重启，从磁盘恢复状态：{zh}"),
        });
    }
    if let Some(record) = context.durable::<Record>() {
        return Some(durable(here, record.cause));
    }
    let before = context.ran::<Replica>()?.0.snapshot();
    if let StepKind::Deliver(message) = step.kind {
        let from = &context.display_name(context.trace.message(message).name.from);
        return Some(match context.delivered()? {
            Message::State(theirs) | Message::StateBack(theirs) => merged(here, from, before, theirs, after),
            Message::Operation(made) => applied(here, from, *made, before, after),
            Message::Ack(seen) if seen.includes(after.history.seen()) => {
                say!(
                    "{here} learns that {from} has received all of its updates",
                    "{here:#}得知{from:#}已收到自己的全部更新"
                )
            }
            Message::Ack(_) => say!(
                "{from} acknowledges an outdated state: {here} has had further updates since",
                "{from:#}确认的是旧状态：{here:#}发出该状态后又有了更新"
            ),
        });
    }
    match (step.kind, context.fired(), cause(context, after).filter(|_| before != after)) {
        (_, Some(Timer::Round), _) => round(context, here, disk.snapshot()?),
        (StepKind::Fire(_) | StepKind::Inject(_), _, Some(Cause::Update(update))) => {
            Some(updated(here, update, &before.state, &after.state))
        }
        (_, Some(Timer::User(update)), None) if before == after => Some(refused(here, *update, &after.state.value())),
        (StepKind::Inject(_), _, Some(Cause::Blank)) => Some(reinstalled(here, replica.author(step.node), step.node)),
        _ => None,
    }
}

/// The cause of this snapshot's write, if it happens in this event.
fn cause(context: &EventContext, snapshot: &Snapshot) -> Option<Cause> {
    context.effects().iter().find_map(|effect| match effect.kind {
        StepKind::Write(record) => {
            let record: &Record = context.trace.local(record).payload.get()?;
            (record.snapshot == *snapshot).then_some(record.cause)
        }
        _ => None,
    })
}

fn durable(here: &Text, cause: Cause) -> Text {
    match cause {
        Cause::Update(update) => {
            let Text { en, zh } = update.text();
            say!("{here} persists {en} and reports “saved”", "{zh}已在{here:#}落盘，用户看到“已保存”")
        }
        Cause::Merge => say!("{here} persists the merged state", "{here:#}的合并结果落盘"),
        Cause::Blank => say!("{here}'s disk is also wiped", "{here:#}磁盘上的数据也已清空"),
    }
}

fn round(context: &EventContext, here: &Text, saved: &Snapshot) -> Option<Text> {
    let peers: Vec<NodeId> = context.sent::<Message>().map(|(to, _)| to).collect();
    let to = context.names(&peers);
    let Text { en, zh } = saved.state.value().text();
    (!peers.is_empty()).then(|| {
        say!(
            "{here} has no ACK from {to} and sends its full state: {en}",
            "{here:#}尚未收到{to:#}的确认，发送完整状态：{zh}"
        )
    })
}

fn updated(here: &Text, update: Update, before: &State, after: &State) -> Text {
    let dots_of = |state: &State, item: Item| match state {
        State::AddWins(set) => dots(set, &item),
        _ => String::new(),
    };
    let Text { en: shown, zh: shown_zh } = after.value().text();
    let Text { en: how, zh: how_zh } = match (after, update) {
        (State::AddWins(_), Update::Add(item)) => {
            let dot = dots_of(after, item);
            say!("this add gets the tag {dot}", "这次添加的标签是 {dot}")
        }
        (State::AddWins(_), Update::Remove(item)) => {
            let dots = dots_of(before, item);
            say!("only the observed tags are removed: {dots}", "只删除已观察到的标签 {dots}")
        }
        (State::TwoPhase { .. }, Update::Remove(_)) => Text::new("it leaves a permanent tombstone", "留下永久的墓碑"),
        (State::TwoPhase { removed, .. }, Update::Add(item)) if removed.contains(&item) => {
            Text::new("its tombstone blocks the add", "已有墓碑，添加无效")
        }
        (State::Union(_), Update::Remove(_)) => Text::new("it leaves no tombstone", "不留墓碑"),
        (State::Likes(_) | State::Stock { .. }, _) => {
            say!("{here} increments its own entry and shows {shown}", "{here:#}递增自己的分量，现在显示：{shown_zh}")
        }
        (State::LastWrite(held), _) if before == after => {
            let time = stamp(held);
            say!(
                "the local clock is not ahead of the stored timestamp {time}, so the value remains {shown}",
                "本机时间不晚于已保存的时间戳 {time}，因此值仍为：{shown_zh}"
            )
        }
        (State::LastWrite(held), _) => {
            let time = stamp(held);
            say!(
                "the whole value is replaced by “{shown}”, timestamped {time}",
                "{here:#}以时间戳 {time} 覆盖整个值：{shown_zh}"
            )
        }
        _ => say!("{here} now shows {shown}", "{here:#}现在显示：{shown_zh}"),
    };
    let Text { en, zh } = update.text();
    say!("The user on {here} performs {en}: {how}", "{here:#}的用户执行{zh}，{how_zh}")
}

fn refused(here: &Text, update: Update, value: &Value) -> Text {
    match update {
        Update::Remove(item) => {
            let Text { en, zh } = item.text();
            say!("The user on {here} finds no {en} to remove", "{here:#}的清单上没有{zh}，无法删除")
        }
        _ if value.allows(update) => {
            say!(
                "{here} rejects the sale: it still shows stock, but has no quota of its own",
                "{here:#}显示仍有库存，但本地没有配额，拒绝出售"
            )
        }
        _ => say!("{here} rejects the sale: the item is out of stock", "{here:#}显示库存不足，拒绝出售"),
    }
}

fn reinstalled(here: &Text, author: NodeId, node: NodeId) -> Text {
    if author == node {
        return say!(
            "{here} loses all its data and reuses its replica ID",
            "{here:#}丢失了全部数据，仍沿用原来的副本 ID"
        );
    }
    say!("{here} loses all its data and takes a new replica ID", "{here:#}丢失了全部数据，改用新的副本 ID")
}

fn applied(here: &Text, from: &Text, made: DottedUpdate, before: &Snapshot, after: &Snapshot) -> Text {
    let Text { en, zh } = made.update.text();
    let Text { en: shown, zh: shown_zh } = after.state.value().text();
    if before.history.contains(made.dot) {
        say!("{here} applies {en} from {from} a second time: {shown}", "{here:#}重复执行{from:#}的{zh}：{shown_zh}")
    } else {
        say!("{here} applies {en} from {from}: {shown}", "{here:#}执行来自{from:#}的{zh}：{shown_zh}")
    }
}

fn merged(here: &Text, from: &Text, before: &Snapshot, theirs: &Snapshot, after: &Snapshot) -> Text {
    let Text { en: shown, zh: shown_zh } = after.state.value().text();
    let Text { en, zh } = remark(before, theirs, after).map_or(Text::NONE, |Text { en, zh }| say!(". {en}", "。{zh}"));
    if before.state.value() == after.state.value() {
        say!(
            "{here} merges {from}'s state and still shows {shown}{en}",
            "{here:#}合并{from:#}的状态，仍然显示：{shown_zh}{zh}"
        )
    } else {
        say!(
            "{here} merges {from}'s state and shows {shown}{en}",
            "{here:#}合并{from:#}的状态，现在显示：{shown_zh}{zh}"
        )
    }
}

/// A remark on a merge: an anomaly if there is one, otherwise the conflict that it resolved.
fn remark(before: &Snapshot, theirs: &Snapshot, after: &Snapshot) -> Option<Text> {
    let was = before.state.value();
    let value = after.state.value();
    let history = &after.history;
    let is_tie = match (&before.state, &theirs.state) {
        (State::LastWrite(one), State::LastWrite(other)) => one.time == other.time && one != other,
        _ => false,
    };
    let was_lost = |made: &DottedUpdate| before.history.lost(&was).any(|earlier| earlier.dot == made.dot);
    if let Some(made) = history.lost(&value).find(|made| !was_lost(made)) {
        let Text { en, zh } = made.update.text();
        return Some(match after.state {
            State::LastWrite(_) if is_tie => {
                say!(
                    "The timestamps tie, so the greater value wins and {en} is lost",
                    "时间戳相同，值大的胜出，{zh}被丢弃"
                )
            }
            State::LastWrite(_) => {
                say!("The later timestamp wins, and {en} is discarded", "时间戳大的胜出，{zh}被丢弃")
            }
            State::TwoPhase { .. } => say!("The tombstone is permanent, so {en} is lost", "墓碑永久有效，{zh}被丢弃"),
            // With dots, an update is lost only if its dot is reused.
            _ => say!(
                "The tag for {en} duplicates an earlier tag, so the update is lost",
                "{zh}的标签与旧标签重复，更新被丢弃"
            ),
        });
    }
    if let Some(item) = history.revived(&value) {
        let Text { en, zh } = item.text();
        return Some(say!("The removal of {en} is lost", "对{zh}的删除丢失了"));
    }
    if before.history == *history {
        let stale = Item::ALL.into_iter().find(|item| theirs.state.value().has(*item) && !value.has(*item));
        return Some(match (&after.state, stale.map(Item::text)) {
            (state, _) if *state != before.state => {
                Text::new("The state changed without any new update", "没有新的更新，状态却变了")
            }
            (State::AddWins(_), Some(Text { en, zh })) => {
                say!(
                    "The incoming tag for {en} has already been removed here",
                    "收到的{zh}带有旧标签，该标签已在本地删除"
                )
            }
            _ => Text::new("The message contains no new updates", "这条消息不含新的更新"),
        });
    }
    let is_new = |item: &Item| !before.history.contested().any(|earlier| earlier == *item);
    match (&after.state, &value) {
        (State::AddWins(_), _) => history.contested().find(is_new).map(Item::text).map(|Text { en, zh }| {
            say!(
                "The remove operation did not observe this add of {en}, so the add wins",
                "删除{zh}时未观察到这次添加，因此添加优先"
            )
        }),
        (State::Names(_), Value::Names(names)) if names.len() > 1 => {
            Some(Text::new("The writes are concurrent, so all names are kept", "这些备注名是并发写入的，所以全部保留"))
        }
        (State::LastWrite(_), _) if !is_tie && !before.history.updates().is_empty() => {
            Some(Text::new("Only the value with the later timestamp is kept", "只保留时间戳较大的值"))
        }
        _ => None,
    }
}
