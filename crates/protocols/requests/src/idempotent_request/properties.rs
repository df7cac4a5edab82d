//! Properties. Charges are counted per order, across keys, in both the database and the provider's ledger.

use super::client::{Belief, Client};
use super::message::{Message, Receipt, Reply, Request};
use super::provider::Provider;
use super::tables::{self, Store};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::cell::LazyCell;

pub mod property {
    use faultline_protocol::prelude::*;

    pub const ONCE: PropertySpec = always("charged-once", "An order is charged at most once", "一笔订单最多扣款一次")
        .so_far("No double charge so far", "目前没有重复扣款")
        .broken("The customer was charged twice", "用户被重复扣款")
        .held("No order was charged twice", "没有重复扣款")
        .source("RFC 9110, §9.2.2: several identical requests have the effect of one");
    pub const PAID_IS_TRUE: PropertySpec =
        eventually("paid-means-charged", "Every confirmed payment is charged", "返回成功就一定已扣款")
            .so_far("Confirmed, not charged yet", "已返回成功，但尚未扣款")
            .broken("A confirmed payment was not charged", "返回了成功，却没扣款")
            .held("Every confirmed payment was charged", "返回成功的都已扣款")
            .source("goods ship once a payment is confirmed");
    pub const NOT_LOCKED_OUT: PropertySpec =
        eventually("not-locked-out", "No unpaid order is locked out", "未支付的订单不会被永久拦截")
            .so_far("Rejected, not charged yet", "重试被拒绝，且尚未扣款")
            .broken("An unpaid order was locked out", "未支付的订单被误判为重复提交")
            .held("No order was locked out", "没有订单被误判为重复提交")
            .source("a retry must be able to complete a failed attempt");
    pub const SAME_ANSWER: PropertySpec =
        always("same-answer", "A retry gets the original receipt", "重试返回首次请求的回执")
            .so_far("One result per key so far", "目前同一个键的结果一致")
            .broken("One key got two different results", "同一个键得到两种结果")
            .held("No key got two different results", "同一个键的结果始终一致")
            .source("IETF Idempotency-Key draft: a retry gets the result of the completed operation");
    pub const RIGHT_AMOUNT: PropertySpec =
        always("right-amount", "The confirmed amount matches the request", "确认的金额与请求一致")
            .so_far("No amount mismatch so far", "目前未出现金额不一致")
            .broken("The wrong amount was confirmed", "返回成功，金额却不符")
            .held("No wrong amount was confirmed", "没有出现金额不符")
            .source("IETF Idempotency-Key draft: a key with another payload gets 422");
    pub const OWN_RECEIPT: PropertySpec =
        always("own-receipt", "Customers receive only their own receipts", "用户只会收到自己的回执")
            .so_far("No misdirected receipt so far", "目前没有发错回执")
            .broken("A receipt went to the wrong customer", "用户收到了他人的回执")
            .held("No receipt went to the wrong customer", "回执均未错发给他人")
            .source("IETF Idempotency-Key draft, Security Considerations: no client may get another's entries");
    pub const UNPAID_IS_TRUE: PropertySpec =
        always("unpaid-means-uncharged", "An order shown as unpaid is never charged", "显示未支付的订单不会被扣款")
            .so_far("No false “not paid” so far", "目前没有误报未支付")
            .broken("An order shown as unpaid was charged", "显示未支付，却扣了款")
            .held("No false “not paid” was shown", "没有误报未支付")
            .source("a customer who sees “not paid” pays again or leaves");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::ONCE.watched(|| watching((), charged_once)),
    property::PAID_IS_TRUE.watched(|| watching(Default::default(), confirmed_is_charged)),
    property::NOT_LOCKED_OUT.watched(|| watching(Outstanding::default(), not_locked_out)),
    property::SAME_ANSWER.watched(|| watching(SortedMap::new(), same_response)),
    property::RIGHT_AMOUNT.watched(|| watching((), right_amount)),
    property::OWN_RECEIPT.watched(|| watching((), own_receipt)),
    property::UNPAID_IS_TRUE.watched(|| watching((), unpaid_is_uncharged)),
];

/// The durable charges on a node.
pub(crate) fn charges_at<'a>(view: &View<'a>, node: NodeId) -> impl Iterator<Item = Receipt> + use<'a> {
    let in_database = view.node::<Store>(node).into_iter().flat_map(|(_, log)| tables::charges(log));
    let at_provider = view.node::<Provider>(node).into_iter().flat_map(|(_, ledger)| &ledger.0);
    in_database.chain(at_provider.map(|booking| booking.receipt))
}

pub(crate) fn times_charged(view: &View, customer: u8) -> usize {
    view.nodes().flat_map(|node| charges_at(view, node)).filter(|charge| charge.customer == customer).count()
}

/// Whether each customer has been charged. Monitors compute it lazily, because most steps need no lookup.
fn charged_customers(view: &View) -> [bool; 256] {
    let mut is_charged = [false; 256];
    for charge in view.nodes().flat_map(|node| charges_at(view, node)) {
        is_charged[usize::from(charge.customer)] = true;
    }
    is_charged
}

/// The customers whose client shows this status.
fn shown(view: &View, belief: Belief) -> impl Iterator<Item = u8> {
    let clients = view.all::<Client>().filter_map(|(_, client)| client);
    let statuses =
        clients.flat_map(|client| client.earlier.iter().copied().chain([(client.customer(), client.belief())]));
    statuses.filter(move |(_, shown)| *shown == belief).map(|(customer, _)| customer)
}

/// Customers are numbered only if there are several.
fn customer_name(view: &View, customer: u8) -> Text {
    match view.all::<Client>().count() {
        1 => Text::new("the customer", "用户"),
        _ => say!("customer {customer}", "用户 {customer}"),
    }
}

/// The response sent in this step.
fn sent_response(view: &View) -> Option<(Request, Reply)> {
    let Message::Reply { request, reply } = view.sent()?.payload.get()? else { return None };
    Some((*request, *reply))
}

fn charged_once(_: &mut (), view: &View) -> MonitorOutput {
    let mut charged = SortedSet::new();
    match charges_at(view, view.step.node).find(|charge| !charged.insert(charge.customer)) {
        Some(Receipt { amount, .. }) => MonitorOutput::Broken(say!(
            "an order that has already been paid is charged another {amount}",
            "订单已支付，又被扣款 {amount}"
        )),
        None => MonitorOutput::Unchanged,
    }
}

fn confirmed_is_charged((confirmed, outstanding): &mut (SortedSet<u8>, Outstanding<u8>), view: &View) -> MonitorOutput {
    for customer in shown(view, Belief::Paid) {
        confirmed.insert(customer);
    }
    let is_charged = LazyCell::new(|| charged_customers(view));
    confirmed.retain(|customer| !is_charged[usize::from(*customer)]);
    outstanding.evaluate(confirmed.first().copied(), |customer| {
        let customer = customer_name(view, customer);
        say!("{customer} received “paid” but was not charged", "{customer:#}收到“支付成功”，实际却没有扣款")
    })
}

fn not_locked_out(outstanding: &mut Outstanding<u8>, view: &View) -> MonitorOutput {
    let is_charged = LazyCell::new(|| charged_customers(view));
    let unpaid = shown(view, Belief::TurnedAway).find(|customer| !is_charged[usize::from(*customer)]);
    outstanding.evaluate(unpaid, |customer| {
        let customer = customer_name(view, customer);
        say!(
            "{customer}'s retry is rejected as a duplicate, but the original request never resulted in a charge",
            "{customer:#}的重试被判为重复请求，但原请求并未扣款"
        )
    })
}

fn same_response(first: &mut SortedMap<(u8, Option<u32>), Reply>, view: &View) -> MonitorOutput {
    let Some((Request { customer, key, .. }, reply @ (Reply::Paid(_) | Reply::Duplicate))) = sent_response(view) else {
        return MonitorOutput::Unchanged;
    };
    if *first.entry((customer, key)).or_insert(reply) == reply {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(Text::new(
        "a request gets a different result from an earlier one with the same key",
        "同一个幂等键，这次的结果与之前的不同",
    ))
}

fn right_amount(_: &mut (), view: &View) -> MonitorOutput {
    match sent_response(view) {
        Some((Request { amount: requested, .. }, Reply::Paid(Receipt { amount, .. }))) if requested != amount => {
            MonitorOutput::Broken(say!(
                "a request for {requested} reports success with a receipt for {amount}",
                "请求支付 {requested}，返回成功，但回执金额为 {amount}"
            ))
        }
        _ => MonitorOutput::Unchanged,
    }
}

fn own_receipt(_: &mut (), view: &View) -> MonitorOutput {
    match sent_response(view) {
        Some((Request { customer: requester, .. }, Reply::Paid(Receipt { customer, .. }))) if requester != customer => {
            MonitorOutput::Broken(say!(
                "customer {requester} receives customer {customer}'s receipt",
                "用户 {customer} 的回执发给了用户 {requester}"
            ))
        }
        _ => MonitorOutput::Unchanged,
    }
}

fn unpaid_is_uncharged(_: &mut (), view: &View) -> MonitorOutput {
    let is_charged = LazyCell::new(|| charged_customers(view));
    let charged = shown(view, Belief::Unpaid).find(|customer| is_charged[usize::from(*customer)]);
    match charged.map(|customer| customer_name(view, customer)) {
        Some(customer) => MonitorOutput::Broken(say!(
            "{customer} is shown “not paid” but is charged",
            "{customer:#}看到“未支付”，实际却已扣款"
        )),
        None => MonitorOutput::Unchanged,
    }
}
