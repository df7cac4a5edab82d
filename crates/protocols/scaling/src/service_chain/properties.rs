//! Properties: retry amplification, wasted work, recovery and fault isolation.

use super::guards::Breaker;
use super::message::{Message, Origin, Timer};
use super::service::Service;
use super::settings::{LATENCY, SecondPath, Settings, USERS};
use super::store::Store;
use super::users::Users;
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, BTreeSet};

pub mod property {
    use faultline_protocol::prelude::*;

    pub const FEW_CALLS: PropertySpec = always(
        "few-calls",
        "Database calls stay within the bound set by single-layer retries or a retry budget",
        "数据库调用量不超过单层重试或重试预算允许的上限",
    )
    .so_far("Calls are within bounds so far", "目前调用量没有超限")
    .broken("Retries amplified the database load", "重试放大了数据库的调用量")
    .held("Calls stayed within bounds", "调用量没有超限")
    .source("Brooker, Timeouts: retry at a single point of the stack");
    pub const NO_WASTE: PropertySpec =
        always("no-work-for-nobody", "No work starts after its caller has timed out", "下游不再处理调用方已超时的请求")
            .so_far("No timed-out call processed so far", "目前没有处理已超时的调用")
            .broken("Work started for a timed-out call", "调用方已超时，下游仍开始处理")
            .held("No work was started for timed-out calls", "没有处理已超时的调用")
            .source("Google SRE, Cascading Failures: work done after the deadline is wasted");
    pub const RECOVERS: PropertySpec =
        eventually("recovers", "The system eventually recovers: most requests succeed", "系统最终恢复，多数请求成功")
            .so_far("Most requests are failing", "最近的请求多数失败")
            .broken("The system did not recover under load", "流量持续期间，系统始终没有恢复")
            .held("The system recovered", "系统已恢复")
            .source("Bronson 2021: a metastable failure outlasts its trigger");
    pub const GOODPUT: PropertySpec = always(
        "goodput",
        "Under overload, goodput is at least half of throughput",
        "过载时，有效吞吐不低于总吞吐的一半",
    )
    .so_far("Goodput is holding up so far", "目前有效吞吐正常")
    .broken("Goodput collapsed", "有效吞吐骤降")
    .held("Goodput held up", "有效吞吐保持正常")
    .source("Google SRE, Handling Overload: serve up to capacity, and reject the rest");
    pub const ANSWERED: PropertySpec = always("answered", "Every request succeeds", "所有请求都成功")
        .so_far("No request has failed so far", "目前没有请求失败")
        .broken("Not every request succeeded", "有请求失败")
        .held("No request failed", "没有请求失败")
        .source("the purpose of retries");
    pub const CONTAINED: PropertySpec = always(
        "contained",
        "Fault isolation: no request on the second path fails",
        "故障隔离：第二条调用链路上的请求不会失败",
    )
    .so_far("No failure on the second path so far", "目前第二条路径没有失败")
    .broken("The failure was not contained", "故障未被隔离")
    .held("No failure spread to other requests", "其他请求未受故障波及")
    .source("services are split so that they fail independently");
    pub const ONE_ORDER: PropertySpec =
        always("one-order", "A request creates at most one order", "一个请求最多生成一笔订单")
            .so_far("No duplicate orders so far", "目前没有重复下单")
            .broken("One request created two orders", "一个请求生成了两笔订单")
            .held("No duplicate orders", "没有重复下单")
            .source("Brooker, Timeouts: a call with side effects is safe to retry only if it is idempotent");
    pub const BREAKER_PROBES: PropertySpec =
        always("breaker-probes", "An open circuit breaker goes half-open after 5 s", "熔断器打开 5 秒后进入半开状态")
            .so_far("No breaker is stuck so far", "目前熔断器均按时进入半开状态")
            .broken("A circuit breaker is stuck open", "熔断到期后未进入半开状态")
            .held("No breaker got stuck", "熔断器均按时进入半开状态")
            .source("Resilience4j: an open breaker goes half-open after waitDurationInOpenState");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::FEW_CALLS.watched(|| watching(CallCount::default(), few_calls)),
    property::NO_WASTE.watched(|| watching(BTreeMap::new(), no_waste)),
    property::RECOVERS.watched(|| watching(Outstanding::default(), recovers)),
    property::GOODPUT.watched(|| watching((0, 0), goodput)),
    property::ANSWERED.watched(|| watching((), answered)),
    property::CONTAINED.watched(|| watching((), contained)),
    property::ONE_ORDER.watched(|| watching(BTreeSet::new(), one_order)),
    property::BREAKER_PROBES.watched(|| watching((), breaker_probes)),
];

/// Goodput is evaluated over windows of this many calls.
const GOODPUT_CALLS: u32 = 20;

/// The one of four user-facing properties that applies under these settings.
pub(crate) fn owed_to_users(settings: &Settings) -> PropertySpec {
    if settings.second_path != SecondPath::None {
        property::CONTAINED
    } else if !settings.is_load() || settings.errors > 0 {
        property::ANSWERED
    } else if settings.rate > settings.capacity {
        property::GOODPUT
    } else {
        property::RECOVERS
    }
}

fn users<'a>(view: &View<'a>) -> Option<&'a Users> {
    view.node::<Users>(USERS)?.0
}

fn fired(view: &View) -> Option<Timer> {
    let StepKind::Fire(timer) = view.step.kind else { return None };
    view.trace.local(timer).payload.get().copied()
}

#[derive(Clone, Default, Serialize)]
#[serde(transparent)]
struct CallCount {
    calls: u64,
    /// Only in a sandbox, where requests continue after a restart: their number, and the calls that they allow.
    #[serde(skip)]
    demand: Option<(u32, u64)>,
}

fn few_calls(CallCount { calls, demand }: &mut CallCount, view: &View) -> MonitorOutput {
    if view.step.node == USERS
        && view.sent().is_some()
        && let Some(users) = users(view).filter(|users| users.settings.is_sandbox)
    {
        let requests = demand.map_or(1, |(requests, _)| requests + 1);
        *demand = Some((requests, users.settings.calls_allowed(requests)));
    }

    if view.sent().is_none_or(|message| view.node::<Store>(message.name.to).is_none()) {
        return MonitorOutput::Unchanged;
    }
    *calls += 1;
    // A crash of the users' node loses the request count.
    let scripted =
        users(view).filter(|users| users.requests > 0).map(|users| users.settings.calls_allowed(users.requests));
    let Some(allowed) = demand.map(|(_, allowed)| allowed).or(scripted) else { return MonitorOutput::Unchanged };
    if *calls <= allowed {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "Without amplification, the database would have had at most {allowed} calls so far",
        "若没有重试放大，数据库至此最多只会收到 {allowed} 次调用"
    ))
}

/// Work starts when a service calls the next layer or a database starts executing a call. One network latency is
/// tolerated, since a cancellation couldn't have arrived sooner.
fn no_waste(timed_out: &mut BTreeMap<Origin, Instant>, view: &View) -> MonitorOutput {
    if let Some(Timer::TimeOut(request_id)) = fired(view) {
        timed_out.insert(Origin { caller: view.step.node, request_id }, view.step.at);
    }
    let Some((origin, at)) = started_for(view).and_then(|origin| timed_out.get_key_value(&origin)) else {
        return MonitorOutput::Unchanged;
    };
    let click = origin.request_id.click;
    let since = view.step.at.since(*at);
    if since <= LATENCY {
        return MonitorOutput::Unchanged;
    }
    let since = since.short();
    MonitorOutput::Broken(say!(
        "Work for request {click} starts {since} after its caller timed out",
        "调用方已超时 {since}，下游才开始处理请求 {click}"
    ))
}

fn started_for(view: &View) -> Option<Origin> {
    if let StepKind::Set(timer) = view.step.kind {
        let Timer::Done(origin) = view.trace.local(timer).payload.get()? else { return None };
        return Some(*origin);
    }
    let Message::Call(call) = view.sent()?.payload.get()? else { return None };
    call.parent
}

fn recovers(outage: &mut Outstanding<()>, view: &View) -> MonitorOutput {
    outage.evaluate(users(view).is_some_and(Users::is_in_outage).then_some(()), |()| {
        Text::new("Most of the last five requests failed", "最近的五个请求多数失败")
    })
}

fn goodput((done, answered_before): &mut (u32, u32), view: &View) -> MonitorOutput {
    let Some(Timer::Done(_)) = fired(view) else { return MonitorOutput::Unchanged };
    *done += 1;
    let Some(users) = users(view).filter(|_| done.is_multiple_of(GOODPUT_CALLS)) else {
        return MonitorOutput::Unchanged;
    };
    let useful = users.answered.saturating_sub(std::mem::replace(answered_before, users.answered));
    if 2 * useful >= GOODPUT_CALLS {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "During {GOODPUT_CALLS} consecutive database calls, {useful} of the requests succeeded",
        "数据库连续处理了 {GOODPUT_CALLS} 次调用，同期成功的请求为 {useful} 个"
    ))
}

fn answered(_: &mut (), view: &View) -> MonitorOutput {
    match users(view).and_then(|users| users.failed) {
        Some(click) => MonitorOutput::Broken(say!("Request {click} fails", "请求 {click} 失败")),
        None => MonitorOutput::Unchanged,
    }
}

fn contained(_: &mut (), view: &View) -> MonitorOutput {
    match users(view).and_then(|users| users.failed.filter(|click| users.settings.takes_second_path(*click))) {
        Some(click) => {
            MonitorOutput::Broken(say!("Request {click} fails on the second path", "第二条路径上的请求 {click} 失败"))
        }
        None => MonitorOutput::Unchanged,
    }
}

fn one_order(ordered: &mut BTreeSet<u32>, view: &View) -> MonitorOutput {
    let Some(Timer::Done(origin)) = fired(view) else { return MonitorOutput::Unchanged };
    let click = origin.request_id.click;
    if ordered.insert(click) {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "The database creates a second order for request {click}",
        "数据库为请求 {click} 生成了第二笔订单"
    ))
}

fn breaker_probes(_: &mut (), view: &View) -> MonitorOutput {
    let Some((Some(service), _)) = view.node::<Service>(view.step.node) else { return MonitorOutput::Unchanged };
    match service.breakers.iter().find_map(Breaker::overdue).map(|span| span.short()) {
        Some(span) => MonitorOutput::Broken(say!(
            "The breaker opened {span} ago and still allows no probe",
            "熔断器已打开 {span}，仍未放行探测调用"
        )),
        None => MonitorOutput::Unchanged,
    }
}
