//! The fault parser. Each error points to the exact part that is invalid.

use super::{FAULTS, Notation, RESET};
use faultline_link::migration;
use faultline_link::parsing::{InputSlice, ParseError, Read, is_near, listed, nearest};
use faultline_sim::choice::{ChoiceKind, Pick};
use faultline_sim::clock::RATE_ERROR_MAX_PPM;
use faultline_sim::fault::{Fault, GROUPS_MAX, InjectionPoint};
use faultline_sim::name::{Anchor, LocalName, MessageName};
use faultline_sim::payload::Subject;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

/// More transactions than one client can have open.
const SESSIONS_MAX: u64 = 200;

impl Notation<'_> {
    pub(crate) fn read_fault(&self, key: InputSlice, value: InputSlice) -> Read<Fault> {
        let keys = FAULTS.iter().map(|(key, _)| *key);
        match migration::key(key.text(), keys.clone()).unwrap_or(key.text()) {
            "crash" => self.target(value).map(|(node, point)| Fault::Crash { node, injection_point: point }),
            "restart" => self.target(value).map(|(node, point)| Fault::Restart { node, injection_point: point }),
            "power" => {
                let (value, kept) = match value.split_last('~') {
                    Some((value, kept)) => (value, kept.number(0, u64::from(u32::MAX))? as u32),
                    None => (value, 0),
                };
                self.target(value).map(|(node, point)| Fault::PowerLoss { node, injection_point: point, kept })
            }
            "pause" => {
                let (value, lasting) = value.split_last('+').ok_or_else(|| incomplete("pause", value))?;
                let lasting = lasting.time()?;
                self.target(value).map(|(node, point)| Fault::Pause { node, injection_point: point, lasting })
            }
            "partition" => self.partition(value, false),
            "oneway" => self.partition(value, true),
            RESET => self.reset(value),
            "drop" => self.message(value).map(|message| Fault::Drop { message }),
            "twice" => {
                let (message, after) = value.split_last('+').ok_or_else(|| incomplete("twice", value))?;
                Ok(Fault::Duplicate { message: self.message(message)?, after: after.time()? })
            }
            "delay" => {
                let (message, by) = value.split_last('+').ok_or_else(|| incomplete("delay", value))?;
                Ok(Fault::Delay { message: self.message(message)?, by: by.time()? })
            }
            "slow" => self.slow_link(value),
            "jump" => {
                let (value, plus, by) = signed("jump", value)?;
                let by = by.time::<Span>()?.as_micros() as i64;
                let (node, point) = self.target(value)?;
                Ok(Fault::ClockJump { node, injection_point: point, by_micros: if plus { by } else { -by } })
            }
            "rate" => {
                let (value, fast, error) = signed("rate", value)?;
                let error = error.number(0, RATE_ERROR_MAX_PPM as u64)? as i32;
                let (node, point) = self.target(value)?;
                Ok(Fault::ClockRate { node, injection_point: point, error_ppm: if fast { error } else { -error } })
            }
            "do" => self.custom_fault(value),
            "first" => self.first(value),
            "unspecified" => self.choice(value),
            other => {
                let suggestion = nearest(other, keys).unwrap_or("crash");
                let example = example(suggestion);
                Err(key.bad(
                    Text::new("unknown fault", "故障类型不存在"),
                    say!(
                        "Did you mean “{suggestion}”? Example: {example}",
                        "是否想输入“{suggestion}”？示例：{example}"
                    ),
                ))
            }
        }
    }

    /// `c:set-order*2~1`, or `c:task-start+3ms`
    fn choice(&self, value: InputSlice) -> Read<Fault> {
        let (node, choice) = value.split(':').ok_or_else(|| incomplete("unspecified", value))?;
        let option = choice.split_last('~').or_else(|| choice.split_last('+'));
        let (name, option) = option.ok_or_else(|| incomplete("unspecified", value))?;
        let (kind, ordinal) = ordinal(name)?;

        let kind = ChoiceKind::ALL.into_iter().find(|known| known.key() == kind.text()).ok_or_else(|| {
            let keys = listed(ChoiceKind::ALL.into_iter().map(ChoiceKind::key));
            kind.bad(Text::new("unknown choice", "选择类型不存在"), say!("Expected one of: {keys}", "可选值：{keys:#}"))
        })?;
        let option = match kind {
            ChoiceKind::TaskStart => option.time::<Span>()?.as_micros(),
            _ => option.number(0, u64::MAX)?,
        };
        Ok(Fault::Choose { node: self.node(node)?, pick: Pick { kind, ordinal, option } })
    }

    /// `node@place`
    fn target(&self, value: InputSlice) -> Read<(NodeId, InjectionPoint)> {
        let (node, point) = value.split('@').ok_or_else(|| {
            value.bad(
                Text::new("missing time", "缺少故障时间"),
                Text::new(
                    "Use node@time or node@event, as in c@12ms or c@after:commit.1:p1",
                    "格式为“节点@时刻”或“节点@事件”，例如 c@12ms 或 c@after:commit.1:p1",
                ),
            )
        })?;
        let node = self.node(node)?;
        Ok((node, self.injection_point(point, node)?))
    }

    /// A node ID, such as `p1`.
    pub fn node(&self, slice: InputSlice) -> Read<NodeId> {
        self.topology.named(slice.text()).ok_or_else(|| self.unknown_node(slice))
    }

    fn unknown_node(&self, slice: InputSlice) -> Box<ParseError> {
        let names = listed(self.topology.nodes.iter().map(|node| node.name));
        slice.bad(Text::new("unknown node", "节点不存在"), say!("Expected one of: {names}", "可选值：{names:#}"))
    }

    /// `12ms`, `before:…`, `after:…`
    fn injection_point(&self, slice: InputSlice, node: NodeId) -> Read<InjectionPoint> {
        match slice.split(':') {
            Some((when, anchor)) if when.text() == "before" => Ok(InjectionPoint::Before(self.anchor(anchor, node)?)),
            Some((when, anchor)) if when.text() == "after" => Ok(InjectionPoint::After(self.anchor(anchor, node)?)),
            Some((when, _)) => Err(when.bad(
                Text::new("invalid injection point", "注入点无效"),
                Text::new(
                    "Use a time such as 12ms, or “before:” or “after:” followed by an event",
                    "请填写时刻（如 12ms），或在 before:、after: 后加上该节点的事件",
                ),
            )),
            None => self.instant(slice).map(InjectionPoint::At),
        }
    }

    /// `12ms`, or `now` after [`Notation::with_now`]
    pub fn instant(&self, slice: InputSlice) -> Read<Instant> {
        match self.now {
            Some(now) if slice.text() == "now" => Ok(now),
            _ => slice.time(),
        }
    }

    /// `5ms+10ms`, or `5ms` for a permanent fault
    fn interval(&self, when: InputSlice) -> Read<(Instant, Option<Span>)> {
        match when.split('+') {
            Some((at, lasting)) => Ok((self.instant(at)?, Some(lasting.time()?))),
            None => Ok((self.instant(when)?, None)),
        }
    }

    /// An event of `node`: `commit.1:p1`, `c:prepare.1`, `write:…`, `durable:…` or `timer:…`, optionally with `*2`.
    fn anchor(&self, slice: InputSlice, node: NodeId) -> Read<Anchor> {
        let (slice, ordinal) = ordinal(slice)?;
        let (left, right) = slice.split(':').ok_or_else(|| {
            slice.bad(
                Text::new("invalid event", "事件无效"),
                Text::new(
                    "Use commit.1:p1 for a send, c:prepare.1 for a receive, or “write:”, “durable:” or “timer:” followed by a name",
                    "发送事件形如 commit.1:p1，接收事件形如 c:prepare.1；其他事件写成 write:、durable: 或 timer: 后跟名称",
                ),
            )
        })?;
        // Node IDs and kinds never collide, so the side that names a node distinguishes a send from a receive.
        if let Some(to) = self.topology.named(right.text()) {
            let (kind, subject) = self.kind_and_subject(left)?;
            return Ok(Anchor::Sends(MessageName { from: node, to, kind, subject, ordinal }));
        }
        if let Some(from) = self.topology.named(left.text()) {
            let (kind, subject) = self.kind_and_subject(right)?;
            return Ok(Anchor::Receives(MessageName { from, to: node, kind, subject, ordinal }));
        }
        let local = |of: fn(LocalName) -> Anchor| {
            let (kind, subject) = self.kind_and_subject(right)?;
            Ok(of(LocalName { node, kind, subject, ordinal }))
        };
        match left.text() {
            "write" => local(Anchor::Writes),
            "durable" => local(Anchor::Durable),
            "timer" => local(Anchor::Fires),
            _ if self.kind_and_subject(left).is_ok() => Err(self.unknown_node(right)),
            _ => Err(self.unknown_node(left)),
        }
    }

    /// `commit.1`, or `commit` without a subject
    pub(crate) fn kind_and_subject(&self, slice: InputSlice) -> Read<(&'static str, Subject)> {
        let (kind, subject) = match slice.split('.') {
            Some((kind, subject)) => (kind, Subject(subject.number(0, u64::from(u32::MAX))? as u32)),
            None => (slice, Subject::NONE),
        };
        let terms = self.protocol.terms();
        match terms.iter().find(|term| term.kind == kind.text()) {
            Some(term) => Ok((term.kind, subject)),
            None => Err(self.unknown(kind, terms.iter().map(|term| term.kind))),
        }
    }

    fn unknown<'c>(&self, slice: InputSlice, known: impl Iterator<Item = &'c str> + Clone) -> Box<ParseError> {
        let suggestion = nearest(slice.text(), known.clone());
        let name = crate::words::referred_to(self.protocol);
        let what = say!("not defined in {name}", "{name:#}中没有这个名称");
        let known = listed(known);
        let fix = match suggestion {
            Some(suggestion) => say!(
                "Did you mean “{suggestion}”? Expected one of: {known}",
                "是否想输入“{suggestion}”？可选值：{known:#}"
            ),
            None => Text::new("Remove it", "请删除"),
        };
        let error = slice.bad(what, fix);
        match suggestion.filter(|suggestion| is_near(slice.text(), suggestion)) {
            Some(suggestion) => error.meaning(suggestion),
            None => error,
        }
    }

    /// `c:commit.1:p1*2`
    pub fn message(&self, slice: InputSlice) -> Read<MessageName> {
        let (named, ordinal) = ordinal(slice)?;
        let parts: Vec<InputSlice> = named.split_all(':').take(4).collect();
        let [from, what, to] = parts[..] else {
            return Err(slice.bad(
                Text::new("invalid message", "消息格式无效"),
                Text::new(
                    "Use sender:message:receiver, as in c:commit.1:p1; add *2 for the second occurrence",
                    "格式为“发送方:消息:接收方”，例如 c:commit.1:p1；第二条同名消息加 *2",
                ),
            ));
        };
        let from = self.node(from)?;
        let to = self.node(to)?;
        let (kind, subject) = self.kind_and_subject(what)?;
        Ok(MessageName { to, kind, subject, from, ordinal })
    }

    /// `c/p1,p2@5ms+10ms`
    fn partition(&self, value: InputSlice, one_way: bool) -> Read<Fault> {
        let key = if one_way { "oneway" } else { "partition" };
        let (sides, when) = value.split('@').ok_or_else(|| incomplete(key, value))?;
        let (at, lasting) = self.interval(when)?;
        let mut groups: Vec<Vec<NodeId>> = Vec::new();
        for side in sides.split_all('/') {
            let mut group = Vec::new();
            for name in side.split_all(',') {
                let node = self.node(name)?;
                if group.contains(&node) || groups.iter().flatten().any(|other| *other == node) {
                    return Err(name.bad(
                        Text::new("duplicate node", "节点重复"),
                        Text::new("List each node once", "每个节点只能出现一次"),
                    ));
                }
                group.push(node);
            }
            groups.push(group);
            if groups.len() > GROUPS_MAX {
                return Err(side.bad(
                    Text::new("too many groups", "分组太多"),
                    say!("Use at most {GROUPS_MAX}", "最多 {GROUPS_MAX} 组"),
                ));
            }
        }
        if groups.len() < 2 {
            return Err(sides.bad(
                Text::new("a partition needs two sides", "网络分区至少需要两组节点"),
                Text::new("Separate them with /, as in c/p1,p2", "请用 / 分隔，例如 c/p1,p2"),
            ));
        }
        Ok(Fault::Partition { groups, one_way, at, lasting })
    }

    /// `c/p1@5ms`, `c/db@5ms~2`
    fn reset(&self, value: InputSlice) -> Read<Fault> {
        let (value, session) = match value.split_last('~') {
            Some((value, number)) => (value, Some(number.number(1, SESSIONS_MAX)? as u8 - 1)),
            None => (value, None),
        };
        let (ends, at) = value.split('@').ok_or_else(|| incomplete(RESET, value))?;
        let (first, second) = ends.split('/').ok_or_else(|| incomplete(RESET, value))?;
        let one = self.node(first)?;
        let other = self.node(second)?;
        if one == other {
            return Err(second.bad(
                Text::new("duplicate node", "节点重复"),
                Text::new("Name both ends of the connection", "请写出连接两端的节点"),
            ));
        }
        Ok(Fault::Reset { one, other, at: self.instant(at)?, session })
    }

    /// `c:p1@5ms+10ms~3ms`
    fn slow_link(&self, value: InputSlice) -> Read<Fault> {
        let (rest, by) = value.split_last('~').ok_or_else(|| incomplete("slow", value))?;
        let (nodes, when) = rest.split('@').ok_or_else(|| incomplete("slow", value))?;
        let (from, to) = nodes.split(':').ok_or_else(|| incomplete("slow", value))?;
        let (at, lasting) = self.interval(when)?;
        Ok(Fault::SlowLink { from: self.node(from)?, to: self.node(to)?, at, lasting, by: by.time()? })
    }

    /// `p1@12ms:abort.1.2`
    fn custom_fault(&self, value: InputSlice) -> Read<Fault> {
        let (target, what) = value.split_last(':').ok_or_else(|| incomplete("do", value))?;
        let (node, point) = self.target(target)?;
        let mut parts = what.split_all('.');
        let key = parts.next().unwrap_or(what);
        let declared = self.protocol.custom_faults().iter().chain(self.protocol.operations());
        let keys = declared.map(|custom_fault| custom_fault.key);
        let custom_fault = self
            .protocol
            .custom_fault(migration::key(key.text(), keys.clone()).unwrap_or(key.text()))
            .ok_or_else(|| self.unknown(key, keys))?;
        if !(custom_fault.applies)(node, self.topology) {
            let name = self.topology.display_name(node);
            return Err(target.bad(
                say!("this fault does not apply to {name}", "该故障不适用于{name:#}"),
                Text::new("Choose another node", "请换一个节点"),
            ));
        }
        let mut arguments = Vec::new();
        for argument in custom_fault.arguments {
            let Some(slice) = parts.next() else {
                let name = argument.key;
                return Err(what.bad(
                    say!("missing argument “{name}”", "缺少参数“{name}”"),
                    Text::new("Append the argument after a dot", "请在点号后加上该参数"),
                ));
            };
            arguments.push(slice.number(u64::from(argument.minimum), u64::from(argument.maximum))? as u32);
        }
        if let Some(slice) = parts.next() {
            return Err(slice
                .bad(Text::new("too many arguments", "参数过多"), Text::new("Remove the extra argument", "请删除")));
        }
        Ok(Fault::CustomFault { node, injection_point: point, key: custom_fault.key, arguments })
    }
}

/// Splits off an ordinal such as `*2`. The default is 1.
pub fn ordinal(slice: InputSlice) -> Read<(InputSlice, u32)> {
    match slice.split_last('*') {
        Some((rest, ordinal)) => Ok((rest, ordinal.number(1, u64::from(u32::MAX))? as u32)),
        None => Ok((slice, 1)),
    }
}

/// Splits at the last sign: the prefix, whether the sign is `+`, and the amount.
fn signed<'a>(key: &str, value: InputSlice<'a>) -> Read<(InputSlice<'a>, bool, InputSlice<'a>)> {
    let plus = value.split_last('+');
    let minus = value.split_last('-');
    match (plus, minus) {
        // A name may contain hyphens, but the amount cannot.
        (Some((rest, amount)), None) => Ok((rest, true, amount)),
        (None, Some((rest, amount))) => Ok((rest, false, amount)),
        (Some((rest, amount)), Some((_, after))) if amount.range().start > after.range().start => {
            Ok((rest, true, amount))
        }
        (Some(_), Some((rest, amount))) => Ok((rest, false, amount)),
        (None, None) => Err(incomplete(key, value)),
    }
}

fn example(key: &str) -> &'static str {
    FAULTS.iter().find(|(known, _)| *known == key).map_or("", |(_, example)| example)
}

pub fn incomplete(key: &str, value: InputSlice) -> Box<ParseError> {
    let example = example(key);
    value.bad(Text::new("incomplete fault", "故障描述不完整"), say!("Example: {example}", "示例：{example}"))
}
