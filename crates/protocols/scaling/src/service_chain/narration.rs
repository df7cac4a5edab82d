//! Narration, derived from each event's effects.

use super::guards::Breaker;
use super::message::{Call, CallId, Message, Origin, Response, Timer};
use super::service::Service;
use super::store::{Store, StoreFault};
use super::users::Users;
use super::worker_limit;
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    if let Some((before, _)) = context.ran::<Users>() {
        return at_users(context, before);
    }
    if let Some(((before, _), (after, _))) = context.ran::<Service>().zip(context.runs::<Service>()) {
        return at_service(context, before, after, here);
    }
    at_database(context, context.runs::<Store>()?.0, here)
}

/// The call that completes in this event, with its response, or `None` for a timeout.
fn completed(context: &EventContext) -> Option<(CallId, Option<Response>)> {
    match context.fired() {
        Some(&Timer::TimeOut(request_id)) => Some((request_id, None)),
        _ => context.delivered::<Message>()?.response().map(|(request_id, response)| (request_id, Some(response))),
    }
}

fn both(first: &Text, second: &Text) -> Text {
    say!("{first}. {second}", "{first:#}。{second:#}")
}

fn at_users(context: &EventContext, before: &Users) -> Option<Text> {
    if let StepKind::Inject(_) = context.step().kind {
        return requests_sent(context);
    }
    if let Some(&Timer::Request(request)) = context.fired() {
        return Some(if before.settings.takes_second_path(request) {
            say!("A user sends request {request}, which takes the second path", "用户发起请求 {request}，走第二条路径")
        } else {
            say!("A user sends request {request}", "用户发起请求 {request}")
        });
    }
    let (request_id, response) = completed(context)?;
    let request = request_id.click;
    let Some(since) = before.waiting_since(request_id) else {
        return Some(say!(
            "The user is no longer waiting for request {request}",
            "用户已不再等待请求 {request} 的响应"
        ));
    };
    let took = context.view().now(context.step().node).since(since).short();
    Some(match response {
        Some(Response::Reply) => {
            let outcome = say!("Request {request} succeeds after {took}", "请求 {request} 成功，耗时 {took}");
            let is_last = request == before.settings.requests;
            match is_last.then(|| worker_limit::explanation(context, &before.settings)).flatten() {
                Some(explanation) => both(&outcome, &explanation),
                None => outcome,
            }
        }
        Some(_) => say!("Request {request} fails after {took}", "请求 {request} 在 {took} 后失败"),
        None => say!("Request {request} times out after {took}", "请求 {request} 在 {took} 后超时"),
    })
}

fn requests_sent(context: &EventContext) -> Option<Text> {
    let Subject(request) = Named::subject(context.sent::<Message>().next()?.1);
    Some(match context.sent::<Message>().count() {
        1 => say!("A user sends request {request}", "用户发起请求 {request}"),
        count => say!("Users send {count} requests at once", "用户同时发起 {count} 个请求"),
    })
}

fn at_service(context: &EventContext, before: &Service, after: &Service, here: &Text) -> Option<Text> {
    if let Some(Message::Call(Call { request_id, .. })) = context.delivered() {
        let request = request_id.click;
        let waiting = after.waiting();
        if waiting > before.waiting() {
            return Some(say!(
                "{here} has no free worker for request {request}; the queue length is {waiting}",
                "{here:#}没有空闲线程处理请求 {request}，已有 {waiting} 个调用在排队"
            ));
        }
        return match context.sent().next()?.1 {
            Message::Error(_) => Some(say!(
                "{here} fails request {request} with an internal error",
                "{here:#}内部出错，请求 {request} 的调用失败"
            )),
            Message::Overloaded(_) => Some(queue_is_full(here, request)),
            _ => next_attempt(context, after, here),
        };
    }
    if let Some(Timer::BackOff(_)) = context.fired() {
        return next_attempt(context, after, here);
    }
    let (request_id, response) = completed(context)?;
    let request = request_id.click;
    let me = context.step().node;
    let Some(job) = before.awaiting(request_id) else {
        return Some(say!(
            "{here} discards a late response for request {request}",
            "{here:#}丢弃请求 {request} 迟到的响应"
        ));
    };
    let attempt = job.tries;
    let mut outcome = match response {
        Some(Response::Reply) => {
            say!("{here} returns the result of request {request}", "{here:#}把请求 {request} 的结果返回上游")
        }
        Some(_) => say!(
            "{here}'s attempt {attempt} for request {request} fails",
            "{here:#}为请求 {request} 发起的第 {attempt} 次调用失败"
        ),
        None => say!(
            "{here} times out on attempt {attempt} of request {request}",
            "{here:#}为请求 {request} 发起的第 {attempt} 次调用超时"
        ),
    };
    match (before.breaker(request).is_closed(), after.breaker(request).is_closed()) {
        (true, false) => outcome = both(&outcome, &Text::new("The circuit breaker opens", "熔断器打开")),
        (false, true) => outcome = both(&outcome, &Text::new("The circuit breaker closes", "熔断器关闭，调用恢复")),
        _ => {}
    }
    let response = response.unwrap_or(Response::Error);
    let settings = &before.settings;
    let reaction = match context.sent().next().map(|(_, message)| message) {
        _ if response == Response::Reply => return Some(outcome),
        _ if after.backs_off(request_id) => say!("{here} backs off", "{here:#}开始退避"),
        _ if !settings.is_retried(response) => Text::new(
            "The rejection is propagated upstream without a retry",
            "调用被拒绝后不重试，直接把错误返回给上游",
        ),
        _ if settings.tries_at(me) == 1 => {
            say!("{here} returns the error without retrying", "{here:#}不重试，直接返回错误")
        }
        _ if attempt >= settings.tries_at(me) => {
            say!("{here} exhausts its attempts and returns the error", "{here:#}的重试次数已用完，向上游返回错误")
        }
        Some(Message::Call(_)) => say!("{here} retries", "{here:#}发起重试"),
        Some(Message::BreakerOpen(_)) => Text::new("The circuit breaker blocks the retry", "重试被熔断器拦截"),
        Some(Message::Late(_)) if response != Response::Late => {
            Text::new("The deadline leaves no time for a retry", "剩余时间不足，不再重试")
        }
        Some(Message::Error(_) | Message::Overloaded(_)) => {
            Text::new("The retry budget is exhausted", "重试预算不足，不再重试")
        }
        _ => return Some(outcome),
    };
    Some(both(&outcome, &reaction))
}

fn next_attempt(context: &EventContext, after: &Service, here: &Text) -> Option<Text> {
    let (to, message) = context.sent::<Message>().next()?;
    let to = context.display_name(to);
    let Subject(request) = Named::subject(message);
    Some(match *message {
        Message::Call(_) if matches!(after.breaker(request), Breaker::HalfOpen { .. }) => say!(
            "{here}'s circuit breaker goes half-open and probes {to}",
            "{here:#}的熔断器进入半开状态，探测{to:#}是否恢复"
        ),
        Message::Call(Call { attempt: 1, .. }) => {
            say!("{here} calls {to} for request {request}", "{here:#}为请求 {request} 调用{to:#}")
        }
        Message::Call(Call { attempt, .. }) => say!(
            "After the backoff, {here} makes attempt {attempt} for request {request}",
            "{here:#}退避结束，为请求 {request} 发起第 {attempt} 次调用"
        ),
        Message::BreakerOpen(_) => say!(
            "{here}'s circuit breaker is open, so request {request} fails fast",
            "{here:#}已熔断，请求 {request} 快速失败"
        ),
        Message::Late(_) => deadline_exceeded(here, request),
        _ => return None,
    })
}

fn queue_is_full(here: &Text, request: u32) -> Text {
    say!("{here}'s queue is full, so it rejects request {request}", "{here:#}的队列已满，拒绝请求 {request}")
}

fn deadline_exceeded(here: &Text, request: u32) -> Text {
    say!(
        "{here} rejects request {request} because its deadline can't be met",
        "{here:#}判断请求 {request} 的剩余时间不足，拒绝处理"
    )
}

fn at_database(context: &EventContext, after: &Store, here: &Text) -> Option<Text> {
    if let StepKind::Inject(_) = context.step().kind {
        return fault_begins(context, after, here).or_else(|| stall_toggled(context, after, here));
    }
    let number = after.received;
    let waiting = after.waiting();
    if let Some(Message::Call(Call { request_id, .. })) = context.delivered() {
        let request = request_id.click;
        return Some(match context.sent().next().map(|(_, message)| message) {
            Some(Message::Error(_)) => {
                say!("{here} receives call {number} and returns an error", "{here:#}收到第 {number} 次调用，返回错误")
            }
            Some(Message::Overloaded(_)) => queue_is_full(here, request),
            Some(_) => deadline_exceeded(here, request),
            None if after.fault == Some(StoreFault::Stalled) => say!(
                "{here} receives call {number} while stalled: {waiting} queued",
                "{here:#}在卡顿期间收到第 {number} 次调用，当前有 {waiting} 个调用排队"
            ),
            None if waiting > 0 => say!(
                "{here} receives call {number}: {waiting} queued",
                "{here:#}收到第 {number} 次调用，有 {waiting} 个调用在排队"
            ),
            None => {
                say!(
                    "{here} receives call {number} and executes it immediately",
                    "{here:#}收到第 {number} 次调用，立即执行"
                )
            }
        });
    }
    let outcome = match *context.fired()? {
        Timer::Done(Origin { caller, request_id }) => {
            let request = request_id.click;
            let name = context.display_name(caller);
            let service = context.view().node::<Service>(caller).and_then(|(service, _)| service);
            match service.and_then(|service| service.awaiting(request_id)) {
                Some(_) => {
                    say!("{here} finishes a call for request {request}", "{here:#}执行完请求 {request} 的一次调用")
                }
                None => say!(
                    "{here} finishes a call for request {request}, but {name} is no longer waiting for the result",
                    "{here:#}执行完请求 {request} 的一次调用，但{name:#}已不再等待"
                ),
            }
        }
        Timer::WellAgain => recovers(here, waiting),
        _ => return None,
    };
    Some(match context.sent().filter(|(_, message)| matches!(message, Message::Late(_))).count() {
        0 => outcome,
        late => both(
            &outcome,
            &say!(
                "It skips queued calls that can't meet their deadline ({late} in total)",
                "跳过 {late} 个剩余时间不足的调用"
            ),
        ),
    })
}

fn recovers(here: &Text, waiting: u32) -> Text {
    match waiting {
        0 => say!("{here} recovers", "{here:#}恢复正常"),
        _ => say!("{here} recovers with a backlog of {waiting}", "{here:#}恢复正常，还积压着 {waiting} 个调用"),
    }
}

fn stall_toggled(context: &EventContext, after: &Store, here: &Text) -> Option<Text> {
    let (before, _) = context.ran::<Store>()?;
    match (before.fault, after.fault) {
        (None, Some(StoreFault::Stalled)) => {
            Some(say!("{here} stalls, so calls queue up", "{here:#}开始卡顿，调用只排队、不执行"))
        }
        (Some(StoreFault::Stalled), None) => Some(recovers(here, before.waiting())),
        _ => None,
    }
}

/// Only a custom fault sets a timer, and that timer ends the fault.
fn fault_begins(context: &EventContext, after: &Store, here: &Text) -> Option<Text> {
    let StepKind::Set(timer) = context.effects().first()?.kind else { return None };
    let duration = context.trace.local(timer).due.since(context.step().at).short();
    Some(match after.fault? {
        StoreFault::Stalled => {
            say!("{here} stalls for {duration}, so calls queue up", "{here:#}卡顿 {duration}，调用只排队、不执行")
        }
        StoreFault::Failing => {
            say!(
                "{here} fails every call for the next {duration}",
                "接下来的 {duration} 内，{here:#}对所有调用都返回错误"
            )
        }
    })
}
