//! Register properties, checked against the client history. A nil read could come from any delete, so the three
//! consistency properties apply only to workloads without deletes.

use super::calls::{Event, Open, Reply, listed};
use super::{CarriesRegister, Verb};
use faultline_check::guarantees::{Guarantee, GuaranteeViolation, Watch};
use faultline_protocol::prelude::*;

pub const LINEARIZABLE: PropertySpec = always(
    "linearizable",
    "Linearizability: the replicas behave as a single copy",
    "线性一致性：多个副本表现得像一份数据",
)
.so_far("Linearizable so far", "目前满足线性一致性")
.broken("The history is not linearizable", "不满足线性一致性")
.held("The history is linearizable", "满足线性一致性")
.source("Herlihy, Wing 1990: Linearizability, §2");
pub const READ_YOUR_WRITES: PropertySpec =
    always("read-your-writes", "Read-your-writes: a client sees its own writes", "读己之写：客户端总能读到自己的写入")
        .so_far("Clients see their own writes so far", "目前都能读到自己的写入")
        .broken("A client did not see its own write", "客户端没读到自己的写入")
        .held("Clients saw their own writes", "都能读到自己的写入")
        .source("Terry and others, Session Guarantees, 1994, §3.1");
pub const MONOTONIC_READS: PropertySpec =
    always("monotonic-reads", "Monotonic reads: reads never go back in time", "单调读：读到的值不会回退")
        .so_far("Reads are monotonic so far", "目前满足单调读")
        .broken("A client's reads were not monotonic", "客户端先读到新值，又读到旧值")
        .held("Reads were monotonic", "满足单调读")
        .source("Terry and others, Session Guarantees, 1994, §3.2");
pub const AVAILABLE: PropertySpec =
    always("available", "Availability: every request succeeds in time", "可用性：每个请求都及时得到正常响应")
        .so_far("No request has failed so far", "目前没有请求失败")
        .broken("A request was not served in time", "有请求未能及时完成")
        .held("No request failed", "没有请求失败")
        .source("Gilbert, Lynch 2002, §2.2; bounded by the client timeout");

pub(crate) const fn linearizable<M: CarriesRegister>() -> Property {
    LINEARIZABLE.watched(|| monitor::<M>(Guarantee::Linearizable))
}

pub(crate) const fn read_your_writes<M: CarriesRegister>() -> Property {
    READ_YOUR_WRITES.watched(|| monitor::<M>(Guarantee::ReadYourWrites))
}

pub(crate) const fn monotonic_reads<M: CarriesRegister>() -> Property {
    MONOTONIC_READS.watched(|| monitor::<M>(Guarantee::MonotonicReads))
}

pub(crate) const fn available<M: CarriesRegister>() -> Property {
    AVAILABLE.watched(|| {
        watching(Open::default(), |open, view| match open.see::<M>(view.step, view.trace) {
            Some(Event::Ended(verb, reply)) => check_available(verb, &reply),
            _ => MonitorOutput::Unchanged,
        })
    })
}

fn monitor<M: CarriesRegister>(guarantee: Guarantee) -> Box<dyn Monitor> {
    watching((Open::default(), Watch::of(guarantee)), |(open, watch), view| {
        match open.see::<M>(view.step, view.trace) {
            Some(event) => check(watch, view.step.node, event),
            None => MonitorOutput::Unchanged,
        }
    })
}

fn check(watch: &mut Watch, client: NodeId, event: Event) -> MonitorOutput {
    match event {
        Event::Started => watch.session_ends(client),
        Event::Called(Verb::Read) => watch.read_called(client),
        Event::Called(Verb::Write(value)) => watch.write_called(value),
        Event::Ended(Verb::Write(value), Reply::Done) => watch.write_answered(client, value),
        Event::Ended(Verb::Write(value), Reply::Refused) => watch.write_refused(value),
        Event::Ended(_, Reply::Found(values)) => {
            if let Err(breach) = watch.read_answered(client, &values) {
                return MonitorOutput::Broken(violation(watch.guarantee(), breach, &listed(&values)));
            }
        }
        Event::Called(Verb::Delete) | Event::Ended(..) => {}
    }
    MonitorOutput::Unchanged
}

fn violation(guarantee: Guarantee, breach: GuaranteeViolation, found: &Text) -> Text {
    match (breach, guarantee) {
        (GuaranteeViolation::Unwritten, _) => {
            say!("A client read {found}, which was never written", "客户端读到 {found:#}，但这个值从未被写入")
        }
        (GuaranteeViolation::Several, _) => {
            say!("A read returned several values: {found}", "一次读返回了多个值：{found:#}")
        }
        (GuaranteeViolation::OlderThan(newer), Guarantee::Linearizable) => {
            say!(
                "A client read x = {found}, but earlier responses imply that x was already {newer}",
                "按此前的响应，x 应已变为 {newer}，客户端却读到 {found:#}"
            )
        }
        (GuaranteeViolation::OlderThan(newer), Guarantee::ReadYourWrites) => {
            say!(
                "A client wrote {newer}, then read the stale value {found}",
                "客户端写入 {newer} 之后，却读到旧值 {found:#}"
            )
        }
        (GuaranteeViolation::OlderThan(newer), Guarantee::MonotonicReads) => {
            say!(
                "A client read {newer}, then the older value {found}",
                "客户端先读到 {newer}，之后却读到旧值 {found:#}"
            )
        }
    }
}

fn check_available(verb: Verb, reply: &Reply) -> MonitorOutput {
    let request = if verb == Verb::Read { Text::new("read", "读请求") } else { Text::new("write", "写请求") };
    MonitorOutput::Broken(match reply {
        Reply::Found(_) | Reply::Done => return MonitorOutput::Unchanged,
        Reply::Refused => say!("A client's {request} was rejected", "客户端的{request:#}被拒绝"),
        Reply::Error => say!("A client's {request} failed with an error", "客户端的{request:#}报错"),
        Reply::TimedOut => say!("A client's {request} timed out", "客户端的{request:#}超时"),
    })
}
