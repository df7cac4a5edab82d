//! What clients of one value may expect, judged by what they are told. A read of nothing may stem from any delete, so the
//! first three are for plans that delete nothing.

use super::calls::{Event, Open, Reply, listed};
use super::{Keeps, Verb};
use faultline_check::guarantees::{Breach, Guarantee, Watch};
use faultline_protocol::prelude::*;

pub const LINEARIZABLE: Claim =
    always("linearizable", "Clients see one copy (linearizable)", "客户端看到的就像只有一份数据（线性一致）")
        .so_far("So far it looks like one copy", "目前看起来就像只有一份")
        .broken("One copy could not answer like this", "单份数据给不出这样的答复")
        .held("It looked like one copy", "始终就像只有一份数据")
        .source("Herlihy, Wing 1990: Linearizability, §2");
pub const READ_YOUR_WRITES: Claim =
    always("read-your-writes", "A client reads what it has written", "客户端能读到自己写入的值（读己之写）")
        .so_far("So far clients see their own writes", "目前都能读到自己写的值")
        .broken("A client missed its own write", "有客户端没读到自己写的值")
        .held("No client missed its own write", "都能读到自己写的值")
        .source("Terry and others, Session Guarantees, 1994, §3.1");
pub const MONOTONIC_READS: Claim =
    always("monotonic-reads", "A client's reads never go back", "客户端读到的值不会倒退（单调读）")
        .so_far("So far no client's reads went back", "目前读到的值没有倒退")
        .broken("A client read new, then old", "有客户端先读到新值，再读到旧值")
        .held("No client's reads went back", "读到的值从未倒退")
        .source("Terry and others, Session Guarantees, 1994, §3.2");
pub const AVAILABLE: Claim =
    always("available", "Every request is served in time", "每个请求都及时得到正常答复（可用）")
        .so_far("So far no request has failed", "目前没有请求失败")
        .broken("A request was not served", "有请求没得到正常答复")
        .held("No request failed", "没有请求失败")
        .source("Gilbert, Lynch 2002, §2.2; with the client's time-out as a limit");

pub const fn linearizable<M: Keeps>() -> Property {
    LINEARIZABLE.watched(|| monitor::<M>(Guarantee::Linearizable))
}

pub const fn read_your_writes<M: Keeps>() -> Property {
    READ_YOUR_WRITES.watched(|| monitor::<M>(Guarantee::ReadYourWrites))
}

pub const fn monotonic_reads<M: Keeps>() -> Property {
    MONOTONIC_READS.watched(|| monitor::<M>(Guarantee::MonotonicReads))
}

pub const fn available<M: Keeps>() -> Property {
    AVAILABLE.watched(|| {
        watching(Open::default(), |open, view| match open.see::<M>(view.step, view.trace) {
            Some(Event::Ended(verb, reply)) => unserved(verb, &reply),
            _ => Judgement::Unchanged,
        })
    })
}

fn monitor<M: Keeps>(guarantee: Guarantee) -> Box<dyn Monitor> {
    watching((Open::default(), Watch::of(guarantee)), |(open, watch), view| {
        match open.see::<M>(view.step, view.trace) {
            Some(event) => judge(watch, view.step.node, event),
            None => Judgement::Unchanged,
        }
    })
}

fn judge(watch: &mut Watch, client: NodeId, event: Event) -> Judgement {
    match event {
        Event::Started => watch.session_ends(client),
        Event::Called(Verb::Read) => watch.read_called(client),
        Event::Called(Verb::Write(value)) => watch.write_called(value),
        Event::Ended(Verb::Write(value), Reply::Done) => watch.write_answered(client, value),
        Event::Ended(Verb::Write(value), Reply::Refused) => watch.write_refused(value),
        Event::Ended(_, Reply::Found(values)) => {
            if let Err(breach) = watch.read_answered(client, &values) {
                return Judgement::Broken(why(watch.guarantee(), breach, &listed(&values)));
            }
        }
        Event::Called(Verb::Delete) | Event::Ended(..) => {}
    }
    Judgement::Unchanged
}

fn why(guarantee: Guarantee, breach: Breach, found: &Text) -> Text {
    let zh = &found.zh;
    match (breach, guarantee) {
        (Breach::Unwritten, _) => {
            say!("A client read {found}, which nobody had written", "客户端读到 {zh}，但没有人写过这个值")
        }
        (Breach::Several, _) => say!("A client read several values at once: {found}", "客户端一次读到了多个值：{zh}"),
        (Breach::OlderThan(newer), Guarantee::Linearizable) => {
            say!("A client read {found} after {newer} had replaced it", "客户端读到 {zh}，而它早已被 {newer} 取代")
        }
        (Breach::OlderThan(newer), Guarantee::ReadYourWrites) => {
            say!(
                "The client wrote {newer}, and then read the older {found}",
                "客户端写入 {newer} 之后，却读到更旧的 {zh}"
            )
        }
        (Breach::OlderThan(newer), Guarantee::MonotonicReads) => {
            say!("The client read {newer}, and then the older {found}", "客户端先读到 {newer}，之后却读到更旧的 {zh}")
        }
    }
}

fn unserved(verb: Verb, reply: &Reply) -> Judgement {
    let request = if verb == Verb::Read { Text::new("read", "读请求") } else { Text::new("write", "写请求") };
    Judgement::Broken(match reply {
        Reply::Found(_) | Reply::Done => return Judgement::Unchanged,
        Reply::Refused => say!("A client's {request} was refused", "客户端的{}被拒绝", request.zh),
        Reply::Error => say!("A client's {request} ended in an error", "客户端的{}报错", request.zh),
        Reply::TimedOut => say!("A client's {request} timed out", "客户端的{}超时", request.zh),
    })
}
