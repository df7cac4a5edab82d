//! What is judged: what clicks cost the stores, whether anybody waits for the work, and what users get.

use super::guards::Breaker;
use super::message::{Message, Origin, Timer};
use super::service::Service;
use super::settings::{LATENCY, SecondPath, Settings, USERS};
use super::store::Store;
use super::users::Users;
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, BTreeSet};

pub mod claim {
    use faultline_protocol::prelude::*;

    pub const FEW_CALLS: Claim = always(
        "few-calls",
        "The store gets at most one layer's tries, or the budgets",
        "数据库调用量不超过单层重试或预算的上限",
    )
    .so_far("Calls are within bounds so far", "目前调用量没有超限")
    .broken("Calls at the store have multiplied", "数据库的调用量被放大了")
    .held("Calls stayed within bounds", "调用量没有超限")
    .source("Brooker, Timeouts: retry at a single point of the stack");
    pub const NO_WASTE: Claim = always(
        "no-work-for-nobody",
        "No work begins after its caller has given up",
        "调用方放弃后，不再为它开始新的工作",
    )
    .so_far("No work begun for nobody so far", "目前没有处理已放弃的调用")
    .broken("Work began for a caller who had left", "调用方已放弃，下游仍开始处理")
    .held("No work was begun for nobody", "没有处理已放弃的调用")
    .source("Google SRE, Cascading Failures: work after a deadline earns nothing");
    pub const RECOVERS: Claim = eventually("recovers", "Most clicks are answered again", "多数点击最终恢复正常")
        .so_far("Most of the latest clicks failed", "最近的点击多数失败")
        .broken("The outage lasted to the last click", "直到最后一次点击也没恢复")
        .held("Most of the latest clicks were answered", "最近的点击多数得到了答复")
        .source("Bronson 2021: a metastable failure outlasts its trigger");
    pub const GOODPUT: Claim =
        always("goodput", "Under overload, half of the store's work is useful", "过载时，数据库至少一半的工作有用")
            .so_far("Useful answers keep up so far", "目前有效吞吐没有崩")
            .broken("The store is busy, mostly in vain", "数据库很忙，多半是白忙")
            .held("Useful answers kept up", "有效吞吐没有崩")
            .source("Google SRE, Handling Overload: serve what can be served, and refuse the rest");
    pub const ANSWERED: Claim = always("answered", "No click fails", "没有点击失败")
        .so_far("No click has failed so far", "目前没有点击失败")
        .broken("A click has failed", "有点击失败了")
        .held("No click failed", "没有点击失败")
        .source("it is what retries are for");
    pub const CONTAINED: Claim = always("contained", "No click on the second path fails", "第二条路径上的点击不会失败")
        .so_far("The second path is spared so far", "目前第二条路径没受影响")
        .broken("A click on the second path failed", "第二条路径的点击失败了")
        .held("The second path was spared", "第二条路径没受影响")
        .source("a system is split so that its parts fail apart");
    pub const ONE_ORDER: Claim = always("one-order", "A click creates at most one order", "一次点击最多生成一笔订单")
        .so_far("No second order so far", "目前没有重复下单")
        .broken("One click made two orders", "点了一次，下了两单")
        .held("No click made two orders", "没有重复下单")
        .source("Brooker, Timeouts: a call with side effects is safe to retry only if it is idempotent");
    pub const BREAKER_PROBES: Claim =
        always("breaker-probes", "An open breaker lets a call try after 5 s", "熔断 5 秒后会放行一次试探")
            .so_far("No breaker is stuck so far", "目前熔断器没有卡死")
            .broken("A breaker stays open without trying", "熔断器到期也不试探")
            .held("No breaker got stuck", "熔断器没有卡死")
            .source("Resilience4j: after its wait an open breaker becomes half open");
}

pub static PROPERTIES: &[Property] = &[
    claim::FEW_CALLS.watched(|| watching(0, few_calls)),
    claim::NO_WASTE.watched(|| watching(BTreeMap::new(), no_waste)),
    claim::RECOVERS.watched(|| watching(Outstanding::default(), recovers)),
    claim::GOODPUT.watched(|| watching((0, 0), goodput)),
    claim::ANSWERED.watched(|| watching((), answered)),
    claim::CONTAINED.watched(|| watching((), contained)),
    claim::ONE_ORDER.watched(|| watching(BTreeSet::new(), one_order)),
    claim::BREAKER_PROBES.watched(|| watching((), breaker_probes)),
];

/// Useful work is judged by so many calls at a time.
const GOODPUT_CALLS: u32 = 20;

/// What users can expect under these settings: of four claims, the one that is judged.
pub fn owed_to_users(settings: &Settings) -> Claim {
    if settings.second_path != SecondPath::None {
        claim::CONTAINED
    } else if !settings.is_load() || settings.errors > 0 {
        claim::ANSWERED
    } else if settings.rate > settings.capacity {
        claim::GOODPUT
    } else {
        claim::RECOVERS
    }
}

fn users<'a>(view: &View<'a>) -> Option<&'a Users> {
    view.node::<Users>(USERS)?.0
}

fn fired(view: &View) -> Option<Timer> {
    let StepKind::Fire(timer) = view.step.kind else { return None };
    view.trace.local(timer).payload.get().copied()
}

fn few_calls(calls: &mut u64, view: &View) -> Judgement {
    if view.sent().is_none_or(|message| view.node::<Store>(message.name.to).is_none()) {
        return Judgement::Unchanged;
    }
    *calls += 1;
    // Users who have crashed no longer know how often they clicked.
    let Some(users) = users(view).filter(|users| users.clicks > 0) else { return Judgement::Unchanged };
    let allowed = users.settings.calls_allowed(users.clicks);
    if *calls <= allowed {
        return Judgement::Unchanged;
    }
    Judgement::Broken(say!(
        "The store has been sent {calls} calls; the clicks so far allow {allowed}",
        "发往数据库的调用已有 {calls} 次，按目前的点击数最多只该有 {allowed} 次"
    ))
}

/// Work begins when a service calls the next layer, and when a store takes a call up. News of a time-out could not
/// have come sooner than a message, so that long is forgiven.
fn no_waste(given_up: &mut BTreeMap<Origin, Instant>, view: &View) -> Judgement {
    if let Some(Timer::TimeOut(ticket)) = fired(view) {
        given_up.insert(Origin { caller: view.step.node, ticket }, view.step.at);
    }
    let Some((origin, at)) = begun_for(view).and_then(|origin| given_up.get_key_value(&origin)) else {
        return Judgement::Unchanged;
    };
    let (click, since) = (origin.ticket.click, view.step.at.since(*at));
    if since <= LATENCY {
        return Judgement::Unchanged;
    }
    let since = since.short();
    Judgement::Broken(say!(
        "Work for click {click} begins {since} after its caller gave that call up",
        "调用方放弃 {since} 之后，下游仍开始处理点击 {click} 的这次调用"
    ))
}

fn begun_for(view: &View) -> Option<Origin> {
    if let StepKind::Set(timer) = view.step.kind {
        let Timer::Done(origin) = view.trace.local(timer).payload.get()? else { return None };
        return Some(*origin);
    }
    let Message::Call(call) = view.sent()?.payload.get()? else { return None };
    call.parent
}

fn recovers(outage: &mut Outstanding<()>, view: &View) -> Judgement {
    outage.judge(users(view).is_some_and(Users::is_in_outage).then_some(()), |()| {
        Text::new("Of the last five clicks that ended, most have failed", "最近结束的五次点击，多数失败了")
    })
}

fn goodput((done, answered_before): &mut (u32, u32), view: &View) -> Judgement {
    let Some(Timer::Done(_)) = fired(view) else { return Judgement::Unchanged };
    *done += 1;
    let Some(users) = users(view).filter(|_| done.is_multiple_of(GOODPUT_CALLS)) else { return Judgement::Unchanged };
    let useful = users.answered.saturating_sub(std::mem::replace(answered_before, users.answered));
    if 2 * useful >= GOODPUT_CALLS {
        return Judgement::Unchanged;
    }
    Judgement::Broken(say!(
        "While the store carried out {GOODPUT_CALLS} calls, users got {useful} answers in time",
        "数据库处理了 {GOODPUT_CALLS} 次调用，同期用户及时得到的答复只有 {useful} 个"
    ))
}

fn answered(_: &mut (), view: &View) -> Judgement {
    match users(view).and_then(|users| users.failed) {
        Some(click) => Judgement::Broken(say!("Click {click} has failed", "点击 {click} 失败了")),
        None => Judgement::Unchanged,
    }
}

fn contained(_: &mut (), view: &View) -> Judgement {
    match users(view).and_then(|users| users.failed.filter(|click| users.settings.takes_second_path(*click))) {
        Some(click) => {
            Judgement::Broken(say!("Click {click} has failed, on the second path", "走第二条路径的点击 {click} 失败了"))
        }
        None => Judgement::Unchanged,
    }
}

fn one_order(ordered: &mut BTreeSet<u32>, view: &View) -> Judgement {
    let Some(Timer::Done(origin)) = fired(view) else { return Judgement::Unchanged };
    let click = origin.ticket.click;
    if ordered.insert(click) {
        return Judgement::Unchanged;
    }
    Judgement::Broken(say!(
        "The store creates a second order for click {click}",
        "数据库为点击 {click} 生成了第二笔订单"
    ))
}

fn breaker_probes(_: &mut (), view: &View) -> Judgement {
    let Some((Some(service), _)) = view.node::<Service>(view.step.node) else { return Judgement::Unchanged };
    match service.breakers.iter().find_map(Breaker::overdue) {
        Some(span) => Judgement::Broken(say!(
            "The breaker opened {span} ago and still lets no call try",
            "熔断已过去 {span}，仍然不放行任何试探"
        )),
        None => Judgement::Unchanged,
    }
}
