//! Narration: one sentence per event.

use super::acceptor::{Acceptor, Record};
use super::message::{Message, Timer};
use super::panels::acceptances;
use super::proposer::{Proposer, Record as Round, Stage};
use super::rules::{Number, Proposal, Value};
use super::settings::{Mistake, Retry};
use faultline_protocol::prelude::*;

/// Returns `None` where the generic narration is enough.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let event = Event { context, here: context.display_name(context.step().node) };
    match context.step().kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            event.deliver(&context.display_name(message.name.from), message.payload.get()?)
        }
        StepKind::Durable(record) => {
            let payload = &context.trace.local(record).payload;
            payload
                .get::<Record>()
                .map_or_else(|| event.round_persisted(payload.get()?), |record| event.durable(*record))
        }
        StepKind::Lose(message, _) => match context.trace.message(message).payload.get()? {
            Message::Chosen { value, .. } => Some(event.missed_notification(*value)),
            _ => None,
        },
        StepKind::Inject(_) if context.writes("round") => event.fire(Timer::NewRound),
        StepKind::Fire(timer) => event.fire(*context.trace.local(timer).payload.get()?),
        _ => None,
    }
}

/// An event, with the display name of its node.
struct Event<'a> {
    context: &'a EventContext<'a>,
    here: Text,
}

impl Event<'_> {
    fn start(&self) -> Option<Text> {
        let here = &self.here;
        if let Some((proposer, last)) = self.context.runs::<Proposer>() {
            let own = proposer.own();
            let round = last.0;
            return Some(match (round, proposer.settings().mistake) {
                _ if proposer.settings().is_sandbox => say!(
                    "{here} starts and waits for a request to propose {own}",
                    "{here:#}启动，等待提议 {own} 的请求"
                ),
                (0, _) if proposer.settings().proposers == 1 => {
                    say!("{here} receives a client request to propose {own}", "{here:#}收到客户端请求，准备提议 {own}")
                }
                (0, _) => say!(
                    "{here} will propose {own}. Other proposers have other values, and only one can be chosen",
                    "{here:#}准备提议 {own}。其他提议者的值各不相同，而最终只能选定一个"
                ),
                (_, Mistake::ReuseNumber) => say!(
                    "{here} restarts from round 1, reusing a proposal number",
                    "{here:#}重启后又从第 1 轮开始，重复使用提案编号"
                ),
                _ => say!(
                    "{here} restarts, reads its last round ({round}) from disk and picks a higher one",
                    "{here:#}重启，从磁盘读出上次的轮次 {round}，并选取更大的轮次"
                ),
            });
        }
        let (acceptor, disk) = self.context.runs::<Acceptor>()?;
        let promised = disk.promised?;
        Some(match (acceptor.settings().mistake, disk.accepted) {
            (Mistake::Forget, _) => say!(
                "{here} restarts with no state, losing its promise for {promised}",
                "{here:#}重启后丢失全部状态，包括对提案 {promised} 的承诺"
            ),
            (_, Some(Proposal { number, value })) => say!(
                "{here} restarts and recovers its accepted proposal: {value} ({number})",
                "{here:#}重启，从磁盘恢复已接受的提案 {value}（{number}）"
            ),
            (_, None) => say!(
                "{here} restarts and recovers its promise for {promised}",
                "{here:#}重启，从磁盘恢复对 {promised} 的承诺"
            ),
        })
    }

    fn deliver(&self, from: &Text, message: &Message) -> Option<Text> {
        match *message {
            Message::Prepare { number, .. } => self.prepare(from, number),
            Message::Accept { number, value } => self.accept(from, Proposal { number, value }),
            Message::Promise { number, accepted } => self.promise(from, number, accepted),
            Message::Accepted { number, value } => self.accepted(from, Proposal { number, value }),
            Message::Refuse { number, promised } => self.rejection(from, number, promised),
            Message::Chosen { value, .. } => Some(self.chosen(value)),
        }
    }

    // -- At an acceptor ----------------------------------------------------------------------------------------------

    fn prepare(&self, from: &Text, number: Number) -> Option<Text> {
        let here = &self.here;
        let kept = self.context.ran::<Acceptor>()?.0.state();
        Some(match (kept.promised, kept.accepted) {
            (Some(promised), _) if promised > number => say!(
                "{here} rejects Prepare {number}: it has already promised {promised}",
                "{here:#}已承诺更大的编号 {promised}，拒绝 Prepare {number}"
            ),
            (Some(promised), _) if promised == number => say!(
                "{here} has already promised {number}, and resends its Promise to {from}",
                "{here:#}已承诺过 {number}，向{from:#}重发 Promise"
            ),
            (_, Some(accepted)) => {
                let Proposal { number: accepted_in, value } = accepted;
                say!(
                    "{here} will promise {number} and report its accepted proposal, {value} ({accepted_in})",
                    "{here:#}将对编号 {number} 做出承诺，并返回已接受的提案 {value}（{accepted_in}）"
                )
            }
            _ => say!(
                "{here} has accepted nothing yet. It will promise to reject proposals numbered below {number}",
                "{here:#}还没有接受过提案。它将承诺不再接受编号小于 {number} 的提案"
            ),
        })
    }

    fn accept(&self, from: &Text, proposal: Proposal) -> Option<Text> {
        let here = &self.here;
        let Proposal { number, value } = proposal;
        let kept = self.context.ran::<Acceptor>()?.0.state();
        let accepts = self.context.runs::<Acceptor>()?.0.state().accepted == Some(proposal);
        let promises = self.context.runs::<Acceptor>()?.0.state().promised == Some(number);
        Some(match kept.promised {
            Some(promised) if promised > number && accepts && kept.accepted != Some(proposal) => say!(
                "{here} accepts {value} ({number}), breaking its promise for {promised}",
                "{here:#}接受 {value}（{number}），违背了对 {promised} 的承诺"
            ),
            Some(promised) if promised > number => say!(
                "{here} rejects {value} ({number}): it has since promised {promised}",
                "{here:#}已承诺更大的编号 {promised}，拒绝 {value}（{number}）"
            ),
            _ if kept.accepted == Some(proposal) => say!(
                "{here} has already accepted proposal {number}, and responds again",
                "{here:#}已接受过提案 {number}，再次响应{from:#}"
            ),
            Some(promised) if promised == number => say!(
                "{here} has made no promise higher than {number}, so it accepts {value}",
                "{here:#}没有承诺过更大的编号，于是接受 {value}"
            ),
            _ if !promises => say!(
                "{here} accepts {value} ({number}) without raising its promised number",
                "{here:#}接受 {value}（{number}），却没有提高自己承诺的编号"
            ),
            _ => say!(
                "{here} holds no promise for {number} but may still accept {value}; accepting also counts as a promise",
                "{here:#}当前没有对 {number} 的承诺记录，但仍可接受 {value}；接受该提案即视为做出承诺"
            ),
        })
    }

    /// Narrates a completed fsync, which is when a value can become chosen.
    fn durable(&self, record: Record) -> Option<Text> {
        let here = &self.here;
        let Proposal { number, value } = match record {
            Record::Promised { number, .. } => {
                return Some(say!(
                    "{here} has persisted its promise for {number}",
                    "{here:#}已将对 {number} 的承诺落盘"
                ));
            }
            Record::Proposal { state, .. } => state.accepted?,
        };
        let (acceptor, _) = self.context.runs::<Acceptor>()?;
        let needed = acceptor.settings().acceptances();
        let all = acceptor.settings().acceptors;
        let acceptances = acceptances(self.context);
        let have = acceptances.accepted().find(|(proposal, _)| *proposal == Proposal { number, value });
        let count = have.map_or(0, |(_, acceptors)| acceptors.len());
        let other = acceptances.chosen(needed).find(|proposal| proposal.value != value).map(|proposal| proposal.value);
        let before = acceptances.chosen(needed).any(|proposal| proposal.value == value && proposal.number != number);
        Some(match (count.cmp(&needed), other) {
            (std::cmp::Ordering::Equal, Some(other)) => say!(
                "{value} is chosen although {other} already was: safety is violated",
                "已选定 {other} 之后又选定了 {value}，违反安全性"
            ),
            (std::cmp::Ordering::Equal, None) if !before => say!(
                "{value} is now chosen: {count} of {all} acceptors have accepted proposal {number}. No node knows this yet",
                "{value} 已被选定：{all} 个接受者中已有 {count} 个接受提案 {number}，但还没有节点知道这个结果"
            ),
            (std::cmp::Ordering::Less, None) if !before => say!(
                "{value} ({number}) has been accepted by {count} of {all} acceptors; {needed} must accept it before it is chosen",
                "{all} 个接受者中有 {count} 个以编号 {number} 接受了 {value}。达到 {needed} 个才算选定"
            ),
            (_, Some(other)) => say!(
                "{here} persists {value}, but {other} has already been chosen",
                "{here:#}将 {value} 落盘，但此前已选定 {other}"
            ),
            _ => say!(
                "{here} also persists {value}, which is already chosen",
                "{here:#}也将 {value} 落盘，该值此前已选定"
            ),
        })
    }

    /// Decided by the acceptors' disks, not by what any node has learned.
    fn is_chosen(&self, value: Value) -> bool {
        let view = self.context.view();
        let acceptors = view.all::<Acceptor>().find_map(|(_, acceptor)| Some(acceptor?.settings()));
        let settings =
            acceptors.or_else(|| view.all::<Proposer>().find_map(|(_, proposer)| Some(proposer?.settings())));
        settings.is_some_and(|settings| {
            acceptances(self.context).chosen(settings.acceptances()).any(|chosen| chosen.value == value)
        })
    }

    fn chosen(&self, value: Value) -> Text {
        let here = &self.here;
        if !self.is_chosen(value) {
            return say!(
                "{here} believes that {value} is chosen, but no quorum has persisted it under one proposal number",
                "{here:#}误以为 {value} 已选定，但还没有多数派在同一提案编号下持久化该值"
            );
        }
        say!("{here} learns that {value} is chosen", "{here:#}得知 {value} 已选定")
    }

    fn missed_notification(&self, value: Value) -> Text {
        let here = &self.here;
        say!("{here} misses the Chosen notification for {value}", "{here:#}没有收到 {value} 的 Chosen 通知")
    }

    // -- At a proposer -----------------------------------------------------------------------------------------------

    fn fire(&self, timer: Timer) -> Option<Text> {
        let here = &self.here;
        let (after, _) = self.context.runs::<Proposer>()?;
        let number = after.number()?;
        Some(match timer {
            Timer::NewRound if number.round == 1 => say!(
                "{here} picks proposal number {number}, made unique by appending its own ID to the round number",
                "{here:#}选取提案编号 {number}：轮次加上自己的 ID，保证唯一"
            ),
            Timer::NewRound => say!(
                "{here} starts a new round with proposal number {number}, higher than any it has seen",
                "{here:#}发起新一轮提案，编号 {number} 大于所有已知编号"
            ),
            Timer::AskAgain => say!(
                "{here} has no quorum of responses yet, and resends its request for proposal {number}",
                "{here:#}收到的响应数量不足，重发提案 {number} 的请求"
            ),
        })
    }

    fn round_persisted(&self, Round::Round { number }: &Round) -> Option<Text> {
        let here = &self.here;
        Some(match self.context.runs::<Proposer>()?.0.settings().mistake {
            Mistake::PrepareWithValue => say!(
                "{here} sends Prepare with its value, which acceptors will treat as accepted",
                "{here:#}在 Prepare 中携带了提议值，接受者会将其视为已接受"
            ),
            Mistake::ReuseNumber => {
                say!("{here} sends Prepare {number}, with no value", "{here:#}发出 Prepare {number}，不带值")
            }
            _ => say!(
                "{here} has persisted proposal number {number} to avoid reusing it, and sends Prepare, which carries no value",
                "{here:#}已将编号 {number} 落盘以避免重复使用，随后发送 Prepare（不携带提案值）"
            ),
        })
    }

    fn promise(&self, from: &Text, number: Number, accepted: Option<Proposal>) -> Option<Text> {
        let here = &self.here;
        let before = self.context.ran::<Proposer>()?.0;
        let after = self.context.runs::<Proposer>()?.0;
        let current = match before.stage() {
            Stage::Prepares { number, .. } => number,
            Stage::Proposes { proposal, .. } if proposal.number == number => {
                return Some(say!(
                    "{here} already has a quorum of promises",
                    "{here:#}收到的承诺已达到 Quorum，忽略{from:#}的承诺"
                ));
            }
            _ => {
                return Some(say!(
                    "{here} ignores a Promise for {number}: that round is over",
                    "{here:#}忽略针对提案 {number} 的承诺：那一轮已结束"
                ));
            }
        };
        let counted = match after.stage() {
            Stage::Proposes { proposal, .. } => return Some(self.proposes(before, proposal.value, accepted)),
            Stage::Prepares { promises, .. } => promises.len(),
            _ => return None,
        };
        let needed = after.settings().promises();
        Some(match number == *current {
            true => say!(
                "{here} has {counted} of the {needed} promises it needs",
                "{here:#}需要 {needed} 个承诺，已收到 {counted} 个"
            ),
            false if after.settings().mistake == Mistake::AnyAnswer => say!(
                "{here} counts a stale Promise for {number} towards proposal {current}",
                "{here:#}把针对提案 {number} 的过期承诺计入了提案 {current}"
            ),
            false => say!(
                "{here} ignores a stale Promise for {number}: it is now preparing {current}",
                "{here:#}忽略针对提案 {number} 的过期承诺：当前编号是 {current}"
            ),
        })
    }

    /// Explains the choice of value at the end of phase 1.
    fn proposes(&self, before: &Proposer, value: Value, last: Option<Proposal>) -> Text {
        let here = &self.here;
        let own = before.own();
        let Stage::Prepares { promises, .. } = before.stage() else { return self.chosen(value) };
        let count = promises.len() + 1;
        let all = before.settings().acceptors;
        let reported = promises.values().copied().chain([last]).flatten().max_by_key(|proposal| proposal.number);
        match reported {
            None if count == 1 => say!(
                "1 acceptor of {all} has promised and reports no accepted value, so {here} proposes its own value, {own}",
                "{all} 个接受者中有 1 个做出承诺，且没有接受过提案，于是{here:#}提议自己的值 {own}"
            ),
            None => say!(
                "{count} of {all} acceptors have promised and none reports an accepted value, so {here} proposes its own value, {own}",
                "{all} 个接受者中已有 {count} 个做出承诺，而且都没有接受过提案：{here:#}可以提议自己的值 {own}"
            ),
            Some(highest) if highest.value != value => {
                let Proposal { number, value: required } = highest;
                say!(
                    "{here} proposes {value}, although the highest-numbered reported proposal is {required} ({number})",
                    "{here:#}提议 {value}，但已接受的提案中，编号最大者的值是 {required}（编号 {number}）"
                )
            }
            Some(highest) if value == own => {
                let Proposal { number, .. } = highest;
                say!(
                    "{value} was accepted under proposal {number}, so {here} re-proposes it with a new proposal number",
                    "提案 {number} 的值 {value} 曾被接受，因此{here:#}用新编号再次提议该值"
                )
            }
            Some(highest) => {
                let Proposal { number, .. } = highest;
                say!(
                    "{value} was accepted in proposal {number} and may be chosen, so {here} must propose {value}, not {own}",
                    "{value} 曾以编号 {number} 被接受，可能已经选定。所以{here:#}必须提议 {value}，而不是自己的 {own}"
                )
            }
        }
    }

    fn accepted(&self, from: &Text, acknowledged: Proposal) -> Option<Text> {
        let here = &self.here;
        let value = acknowledged.value;
        let after = self.context.runs::<Proposer>()?.0;
        let was = self.context.ran::<Proposer>()?.0.stage();
        Some(match (was, after.stage()) {
            (Stage::Proposes { .. }, Stage::Knows { value }) if !self.is_chosen(*value) => self.chosen(*value),
            (Stage::Proposes { .. }, Stage::Knows { value }) if *value == after.own() => say!(
                "A quorum has accepted {value}: {here} learns that it is chosen and notifies the learners",
                "足够多的接受者已接受 {value}：{here:#}得知它已选定，通知各学习者"
            ),
            (Stage::Proposes { .. }, Stage::Knows { value }) => {
                let own = after.own();
                say!(
                    "{here} learns that {value} is chosen and returns {value} to its client, which proposed {own}",
                    "{here:#}得知选定的是 {value}。客户端请求提议 {own}，得到的结果是 {value}"
                )
            }
            (Stage::Proposes { .. }, Stage::Proposes { accepted, .. }) => {
                let count = accepted.len();
                let needed = after.settings().acceptances();
                say!(
                    "{here} has received {count} of the {needed} required Accepted responses",
                    "{here:#}需要 {needed} 个 Accepted 响应，已收到 {count} 个"
                )
            }
            (_, Stage::Knows { .. }) => say!(
                "{from} has also accepted {value}, but {here} already knows the outcome",
                "{from:#}也接受了 {value}，而{here:#}已经知道结果"
            ),
            _ => say!(
                "{from} has accepted {value} in a round that {here} has abandoned",
                "{from:#}接受了 {value}，但{here:#}已放弃那一轮"
            ),
        })
    }

    fn rejection(&self, from: &Text, number: Number, promised: Number) -> Option<Text> {
        let here = &self.here;
        let before = self.context.ran::<Proposer>()?.0;
        let after = self.context.runs::<Proposer>()?.0;
        if before.number() != Some(number) {
            return Some(say!(
                "{here} ignores a rejection of {number}: that round is over",
                "{here:#}忽略针对提案 {number} 的拒绝响应：那一轮已结束"
            ));
        }
        Some(match after.settings().retry {
            Retry::RandomWait => say!(
                "{from} has promised {promised}, so {here} abandons {number} and backs off for a random time",
                "{from:#}已承诺编号 {promised}。{here:#}放弃提案 {number}，随机退避"
            ),
            Retry::AtOnce => say!(
                "{from} has promised {promised}, so {here} abandons {number} and retries immediately",
                "{from:#}已承诺编号 {promised}。{here:#}放弃提案 {number}，立即重试"
            ),
            Retry::OneLeader => say!(
                "{from} has promised {promised}, so {here} abandons proposal {number}. Only the first proposer may retry",
                "{from:#}已承诺编号 {promised}，{here:#}放弃提案 {number}，因为只允许第一个提议者重试"
            ),
        })
    }
}
