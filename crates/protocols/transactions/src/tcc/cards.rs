//! State cards and message labels.

use super::branch::Branch;
use super::coordinator::{Coordinator, Rank};
use super::initiator::Initiator;
use super::log::{Log, Record};
use super::message::Message;
use super::settings::{Guard, Mistake, Settings};
use super::table::Table;
use crate::components::atomic_commitment::{CLIENT, participant_number, participants};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::Operation;
use crate::components::eventual::cards::ServiceData;
use crate::components::messaging::show::NodeAccess;
use crate::components::order_cards::{Progress, acks, applied, decision, flagged, qualified, without_effect};
use faultline_protocol::prelude::*;

pub(super) fn cards(world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let business = settings.business();
    let (initiator, _) = world.node::<Initiator>(CLIENT)?;
    let (coordinator, log) = world.node::<Coordinator>(settings.coordinator())?;
    let mut cards = vec![
        business.client_card(initiator.and_then(Initiator::tally)),
        business.coordinator_card(progress(&business, coordinator, log)),
    ];
    let branches: Vec<_> = participants(settings.branches()).filter_map(|node| world.node::<Branch>(node)).collect();
    let is_confirmed = |transaction| {
        let mut postings = branches.iter().filter_map(|(_, table)| table.rows.last());
        postings.any(|posting| (posting.transaction, posting.operation) == (transaction, Operation::Confirm))
    };
    let is_retried = |transaction| {
        let second_phase = coordinator.and_then(|coordinator| coordinator.second_phase(transaction));
        second_phase.is_some_and(|second_phase| second_phase.outcome == Outcome::Commit && second_phase.repeated > 0)
    };
    for ((branch, table), number) in branches.iter().zip(1..) {
        let card = branch_card(settings, number, table);
        let cancelled = table.rows.last().filter(|posting| posting.operation == Operation::Cancel);
        let fails = |transaction| branch.is_some_and(|branch| branch.is_failing(transaction));
        cards.push(if card.alert.is_some() {
            card
        } else if cancelled.is_some_and(|posting| is_confirmed(posting.transaction)) {
            let detail = Text::new("cancelled, but confirmed elsewhere", "已取消，其他分支已确认");
            flagged(card, Text::new("Inconsistent", "不一致"), detail)
        } else if table.reserved().any(|transaction| fails(transaction) && is_retried(transaction)) {
            let detail = Text::new("Confirm fails: still reserved", "Confirm 失败，资源仍被预留");
            flagged(card, Text::new("Stuck", "无法确认"), detail)
        } else if table.reserved().next().is_none() && table.rows.touched().any(|(_, levels)| !levels.is_at_rest()) {
            let detail = Text::new("reserved, but never released", "预留的资源不会再释放");
            flagged(card, Text::new("Leaked", "预留泄漏"), detail)
        } else {
            card
        });
    }
    if let Some((stand_by, log)) = settings.stand_by().and_then(|node| world.node::<Coordinator>(node)) {
        cards.push(business.coordinator_card(progress(&business, stand_by, log)));
    }
    Some(cards)
}

fn second_phase(outcome: Outcome) -> Text {
    Text::same(if outcome == Outcome::Commit { "Confirm" } else { "Cancel" })
}

fn progress(business: &Business, coordinator: Option<&Coordinator>, disk: &Log) -> Progress {
    let log = coordinator.map_or(disk, Coordinator::log);
    let Some((transaction, entry)) = log.all_open().next() else {
        let fallback = business.fallback_order().and_then(|order| log.outcome(order));
        let outcome = coordinator.and_then(Coordinator::last_decision).or(fallback);
        return Progress { decision: outcome.map(second_phase), ..Progress::default() };
    };
    let announcing = coordinator.and_then(|coordinator| coordinator.second_phase(transaction));
    let is_tentative = announcing.is_none() && coordinator.is_some_and(|first| first.awaits_stand_by(transaction));
    let phase = match entry.decided {
        Some(_) => Text::new("logging the decision", "正在记录决定"),
        None if coordinator.map(Coordinator::rank) == Some(Rank::StandBy) => {
            Text::new("replica of the log", "保存日志副本")
        }
        None => Text::new("Try phase", "Try 阶段"),
    };
    Progress {
        transaction: Some(transaction),
        decision: disk.outcome(transaction).filter(|_| !is_tentative).map(second_phase),
        phase: Some(phase),
        awaited: announcing.map(|announcing| acks(announcing.left.len())),
    }
}

fn branch_card(settings: &Settings, number: u8, table: &Table) -> Card {
    let service = ServiceData { business: settings.business(), number, rows: &table.rows };
    let last = table.rows.last();
    let reserved = service.reserved();
    let amount = Business::amount(number, reserved);
    let band = match last {
        _ if reserved > 0 => {
            let label = say!("{amount} reserved", "已预留 {amount}");
            service.business.band(BandKind::Held, None, label, Text::new("reserved", "已预留"))
        }
        Some(posting) if posting.operation == Operation::Confirm => {
            service.band(BandKind::Value, Text::new("confirmed", "已确认"))
        }
        Some(posting) if posting.written.is_none() => {
            service.band(BandKind::Value, Text::new("empty rollback", "空回滚"))
        }
        _ => service.band(BandKind::Value, Text::new("cancelled", "已取消")),
    };
    let value = if reserved < 0 { FieldValue::Wrong } else { FieldValue::Text };
    let card = service.card(band).with(Text::new("reserved", "预留"), value(literal(amount)));
    match settings.guard {
        Guard::Seata => {
            let status = table.fence(last.map_or(Transaction(1), |posting| posting.transaction));
            card.optional(Text::new("fence", "事务控制表"), status.map(|status| Text::same(status.word())))
        }
        Guard::Dtm => card.optional(Text::new("barrier", "屏障表"), service.barrier_rows(&table.barrier)),
        Guard::Reservations | Guard::None => card,
    }
}

pub(super) fn label(message: &Message, to: NodeId, context: &EventContext, settings: &Settings) -> MessageLabel {
    let transaction = Transaction::of(message);
    let (name, content) = match *message {
        Message::Begin { .. } => (Text::new("begin", "开启事务"), None),
        Message::Register { branch, .. } => (Text::new("register", "注册分支"), Some(context.display_name(branch))),
        Message::Begun { .. } | Message::Registered { .. } | Message::Replicated { decided: None, .. } => {
            (Text::same("OK"), None)
        }
        Message::Try { order, .. } => {
            (Text::same("Try"), participant_number(to).map(|number| Business::request(number, order)))
        }
        Message::Tried { .. } => (Text::new("Try OK", "Try 成功"), None),
        Message::Refused { .. } => (Text::new("Try failed", "Try 失败"), None),
        Message::Submit { .. } => (decision(Outcome::Commit), None),
        Message::GiveUp { .. } => (decision(Outcome::Abort), None),
        Message::Confirm { .. } => (second_phase(Outcome::Commit), None),
        Message::Cancel { .. } => (second_phase(Outcome::Abort), None),
        Message::Confirmed { .. } => (Text::new("confirmed", "已确认"), None),
        Message::Cancelled { .. } => (Text::new("cancelled", "已取消"), None),
        Message::Failed { .. } => (Text::new("exception", "异常"), None),
        Message::Result { outcome, .. } => (applied(outcome), None),
        Message::Replicate { record: Record::Decided { outcome, .. } } => {
            (Text::new("replicate", "复制"), Some(second_phase(outcome)))
        }
        Message::Replicate { .. } => (Text::new("replicate", "复制"), None),
        Message::Replicated { decided: Some(outcome), .. } => {
            (Text::new("decided", "已决定"), Some(second_phase(outcome)))
        }
    };
    let reason = match message {
        // That response leaves before the write.
        Message::Tried { .. } if settings.mistake == Mistake::ReplyBeforeFsync => None,
        Message::Tried { .. } | Message::Confirmed { .. } | Message::Cancelled { .. } => without_effect(context),
        Message::Refused { .. } => {
            let row = context.ran::<Branch>().and_then(|(branch, _)| branch.table().fence(transaction));
            row.map(|_| Text::new("fenced", "已被拦截"))
        }
        _ => None,
    };
    qualified(settings.business().label(transaction, name, content), reason)
}
