//! The state cards and message labels of merging replicas. Cards show what is durable, as the properties check it.

use super::history::History;
use super::message::{Cause, Message, Snapshot};
use super::panels::stamp;
use super::plans::Plan;
use super::replica::{Disk, Replica};
use super::settings::{Merge, Settings, identity_name};
use super::state::{Counter, State};
use super::value::{Object, Update, Value, listed};
use crate::components::causality::Dot;
use crate::components::register::cards::named;
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let replicas = || view.nodes().filter_map(|node| Some((node, view.node::<Replica>(node)?)));
    // A sale counts before any other replica receives it.
    let mut all = History::default();
    if settings.object() == Object::Stock {
        replicas().filter_map(|(_, (_, disk))| disk.snapshot()).for_each(|saved| all.merge(&saved.history));
    }
    let is_oversold = matches!(all.counted(Object::Stock), Value::Stock(..0));
    let mut saved = replicas().map(|(_, (_, disk))| disk.snapshot());
    let first = saved.next().flatten();
    let group = Group { is_oversold, has_converged: saved.all(|other| other == first) };
    replicas().map(|(node, (replica, disk))| card(node, replica, disk, group, settings)).collect()
}

/// Facts about all replicas together.
#[derive(Clone, Copy)]
struct Group {
    is_oversold: bool,
    has_converged: bool,
}

fn card(node: NodeId, replica: Option<&Replica>, disk: &Disk, group: Group, settings: &Settings) -> Card {
    let initial = Snapshot::initial(settings);
    let Snapshot { state, history } = disk.snapshot().unwrap_or(&initial);
    let value = state.value();
    let object = settings.object();
    let expected = Some(history.counted(object)).filter(|_| matches!(object, Object::Likes | Object::Stock));
    let expected = expected.filter(|expected| *expected != value);
    let has_sold = history.updates().iter().any(|made| made.update == Update::Sell && made.dot.replica == node);
    let alert = if history.lost(&value).next().is_some() {
        Some(Text::new("Lost update", "更新丢失"))
    } else if history.revived(&value).is_some() {
        Some(Text::new("Resurrected", "数据复活"))
    } else if expected.is_some() {
        Some(Text::new("Wrong count", "计数错误"))
    } else {
        (group.is_oversold && has_sold).then(|| Text::new("Oversold", "超卖"))
    };
    let shown = match expected {
        Some(expected) => FieldValue::Wrong(literal(format_args!("{} ≠ {}", bare(&value), bare(&expected)))),
        None => FieldValue::Text(bare(&value)),
    };
    let (icon, label) = match object {
        Object::List => (Icon::Client, Text::new("list", "清单")),
        Object::Likes => (Icon::Server, Text::new("likes", "点赞数")),
        Object::Stock => (Icon::Server, Text::new("stock", "库存")),
        Object::Name => (Icon::Client, Text::new("contact", "联系人")),
    };
    let mut card = Card::new(icon).with(label, shown);
    if settings.merge == Merge::Shares {
        let author = replica.map_or(node, |replica| replica.author(node));
        card = card.field(Text::new("own quota", "本地配额"), literal(state.share(author)));
    }
    let band = match replica {
        Some(Replica { has_refused: true, .. }) => Some(Band::new(
            BandKind::Waiting,
            Text::new("sale refused: no quota", "没有配额，拒绝出售"),
            Text::new("refused", "拒绝"),
        )),
        // A year of updates is too many for a band each.
        _ if settings.plan == Plan::Year => None,
        _ => disk.cause().map(|cause| band(cause, &value, group.has_converged, alert.is_some())),
    };
    let size = literal(state.entries());
    with_metadata(card, state).field(Text::new("state size", "状态条目"), size).band(band).alert(alert)
}

/// A value without its unit, which the field's label has.
fn bare(value: &Value) -> Text {
    match value {
        Value::Likes(count) | Value::Stock(count) => literal(count.to_string().replace('-', "−")),
        Value::List(_) | Value::Names(_) => value.text(),
    }
}

/// Local updates have no arrow, so the band says what led to the value.
fn band(cause: Cause, value: &Value, has_converged: bool, is_wrong: bool) -> Band {
    // The list alone does not show which item was removed.
    let short = match cause {
        Cause::Update(Update::Remove(item)) if !has_converged => {
            let item = item.text();
            say!("−{item}", "−{}", item.zh)
        }
        _ => value.text(),
    };
    let cause = match cause {
        _ if has_converged => Text::new("converged", "已收敛"),
        Cause::Update(update) => update.phrase(),
        Cause::Merge => Text::new("merged", "合并"),
        Cause::Blank => Text::new("data wiped", "数据清空"),
    };
    let kind = if is_wrong { BandKind::Wrong } else { BandKind::Value };
    let value = value.text();
    Band::new(kind, say!("{cause} → {value}", "{} → {}", cause.zh, value.zh), short)
}

/// Adds the merge metadata.
fn with_metadata(card: Card, state: &State) -> Card {
    let joined = |parts: Vec<String>, separator| (!parts.is_empty()).then(|| literal(parts.join(separator)));
    let tag = |dot: &Dot| format!("{}:{}", identity_name(dot.replica), dot.counter);
    let counts = |counter: &Counter| joined(counter.0.entries().map(|dot| dot.counter.to_string()).collect(), "+");
    let tags = Text::new("tags", "标签");
    match state {
        State::AddWins(set) => {
            card.optional(tags, joined(set.versions().iter().map(|(dot, _)| tag(dot)).collect(), " "))
        }
        State::Names(set) => card.optional(tags, joined(set.versions().iter().map(|(dot, _)| tag(dot)).collect(), " ")),
        State::TwoPhase { removed, .. } => {
            let items = (!removed.is_empty()).then(|| listed(removed.iter().map(|item| item.text())));
            card.optional(Text::new("tombstones", "墓碑"), items)
        }
        State::Union(_) => card,
        State::Likes(likes) => card.optional(Text::new("per replica", "各副本计数"), counts(likes)),
        State::Stock { sold, .. } => card.optional(Text::new("sold", "已售"), counts(sold)),
        State::LastWrite(held) => {
            card.optional(Text::new("timestamp", "时间戳"), held.time.map(|_| literal(stamp(held))))
        }
    }
}

pub(super) fn label(message: &Message) -> MessageLabel {
    match message {
        Message::State(snapshot) => {
            let value = snapshot.state.value().text();
            named(Text::new("sync", "同步"), &say!("[{value}]", "[{}]", value.zh))
        }
        Message::StateBack(snapshot) => {
            let value = snapshot.state.value().text();
            MessageLabel::new(say!("merged [{value}]", "合并为 [{}]", value.zh), Text::new("sync", "同步"))
        }
        Message::Ack(_) => MessageLabel::routine(Text::same("ACK")),
        Message::Operation(made) => MessageLabel::of(made.update.phrase()),
    }
}
