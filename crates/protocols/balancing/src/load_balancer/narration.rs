//! Narration: one sentence per event.

use super::balancer::Balancer;
use super::client::Client;
use super::message::{Arrival, Finished, Message, Timer};
use super::provider::Provider;
use super::ring_sandbox::Move;
use super::seen::Seen;
use super::settings::{Mistake, PassiveChecks, Settings};
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_components::balancing::{Algorithm, Index};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let event = Event { context, node: step.node, here: context.display_name(step.node) };
    if let Some(remapped) = event.remapped() {
        return Some(remapped);
    }

    match step.kind {
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            event.delivered(message.name.from, message.payload.get()?)
        }
        StepKind::Start => Some(event.started()),
        StepKind::Fire(timer) => {
            let timer = &context.trace.local(timer).payload;
            let arrived = timer.get().map(|Arrival(number)| say!("Request {number} arrives", "请求 {number} 到达"));
            let finished = || timer.get().map(|Finished(_)| event.finished());
            arrived.or_else(finished).or_else(|| event.fired(*timer.get()?))
        }
        StepKind::Disconnected(peer) => event.disconnected(peer),
        StepKind::Inject(_) => event.operation().or_else(|| event.fault()),
        _ => None,
    }
}

fn balancer(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<&Balancer> {
    look::<Balancer>(&**nodes.get(node.index())?)?.0
}

fn provider(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<&Provider> {
    look::<Provider>(&**nodes.get(node.index())?)?.0
}

struct Event<'a> {
    context: &'a EventContext<'a>,
    node: NodeId,
    here: Text,
}

impl Event<'_> {
    fn provider_name(&self, settings: &Settings, index: Index) -> Text {
        self.context.display_name(settings.provider(index))
    }

    /// The first matching message that the event's handler sent.
    fn sent(&self, is: impl Fn(&Message) -> bool) -> Option<&Message> {
        self.context.sent().map(|(_, message)| message).find(|message| is(message))
    }

    /// Whether this event's balancer considers the provider healthy, before and after the event.
    fn health(&self, index: Index) -> Option<(bool, bool)> {
        let before = balancer(self.context.before, self.node)?;
        let after = balancer(self.context.after, self.node)?;
        Some((before.believes_well(index), after.believes_well(index)))
    }

    fn started(&self) -> Text {
        let here = &self.here;
        if provider(self.context.after, self.node).is_some() {
            return say!(
                "{here} starts with idle workers and an empty queue",
                "{here:#} 启动：工作线程都空闲，队列为空"
            );
        }
        if let Some(balancer) = balancer(self.context.after, self.node) {
            let noun = balancer.settings().provider_noun();
            return say!(
                "{here} loads its {noun}s and weights, and assumes that all are healthy",
                "{here:#} 读取各{noun:#}及其权重，先假定它们都正常"
            );
        }
        if self.context.runs::<Client>().is_some_and(|(client, _)| client.rate == 0) {
            return say!("The clients are ready to look up keys", "客户端已就绪，可以查找键");
        }
        say!("The clients start sending requests", "客户端开始发送请求")
    }

    fn finished(&self) -> Text {
        let here = &self.here;
        match provider(self.context.before, self.node).map(|provider| provider.load().1) {
            Some(waiting) if waiting > 0 => say!(
                "{here} finishes a request and dequeues the next",
                "{here:#} 的工作线程处理完一个请求，接着处理队首的请求"
            ),
            _ => say!("{here} finishes a request", "{here:#} 的工作线程处理完一个请求"),
        }
    }

    fn delivered(&self, from: NodeId, message: &Message) -> Option<Text> {
        let here = &self.here;
        let sender = self.context.display_name(from);
        Some(match message {
            Message::Request { number, key } => return self.picked(*number, *key),
            Message::Call { number, .. } => {
                let (serving, waiting) = provider(self.context.before, self.node)?.load();
                if self.sent(|message| matches!(message, Message::Refusal { .. })).is_some() {
                    say!(
                        "{here} rejects request {number} because its queue is full",
                        "{here:#} 的队列已满，拒绝请求 {number}"
                    )
                } else if provider(self.context.after, self.node)?.load().1 > waiting {
                    let position = waiting + 1;
                    say!(
                        "{here} has no idle worker: request {number} queues at position {position}",
                        "{here:#} 的 {serving} 个工作线程都在忙：请求 {number} 排在队列第 {position} 位"
                    )
                } else {
                    say!(
                        "{here} starts request {number} on an idle worker",
                        "{here:#} 有空闲的工作线程，立刻处理请求 {number}"
                    )
                }
            }
            Message::Reply { number, .. } => match self.sent(|message| matches!(message, Message::Response { .. })) {
                Some(_) => {
                    let left = balancer(self.context.after, self.node)?.awaited().count();
                    say!(
                        "{sender} responds to request {number}; {here} now has {left} in flight",
                        "{sender:#} 处理完请求 {number}；{here:#} 的在途请求剩 {left} 个"
                    )
                }
                None => say!(
                    "{sender} responds to request {number}, but {here} has already abandoned that attempt",
                    "{sender:#} 返回请求 {number} 的响应，但 {here:#} 已放弃这次尝试"
                ),
            },
            Message::Refusal { number, .. } => {
                let failure = say!("{sender} rejects request {number}", "{sender:#} 拒绝了请求 {number}");
                return self.failed(*number, from, failure);
            }
            Message::Response { number } => {
                say!("The client receives the response to request {number}", "客户端收到请求 {number} 的响应")
            }
            Message::Failure { number } => {
                say!("The client receives an error for request {number}", "客户端收到请求 {number} 的失败响应")
            }
            Message::Check if balancer(self.context.after, self.node).is_some() => say!(
                "{sender} has restarted and asks {here} whether it is registered",
                "{sender:#} 重启后向 {here:#} 查询自己是否已注册"
            ),
            Message::Join if provider(self.context.after, self.node).is_some() => {
                say!("{here} learns that it was registered before its restart", "{here:#} 得知自己重启前已注册")
            }
            Message::Healthy { .. } => {
                let index = balancer(self.context.after, self.node)?.settings().provider_index(from)?;
                match self.health(index)? {
                    (false, true) => say!(
                        "{sender} passes its health checks: {here} marks it up again",
                        "{sender:#} 通过了健康检查：{here:#} 重新向它发送请求"
                    ),
                    (_, true) => say!("{here} confirms that {sender} is healthy", "{here:#} 确认 {sender:#} 正常"),
                    (_, false) => say!(
                        "{sender} passes a health check, but {here} does not route to it yet",
                        "{sender:#} 通过一次健康检查，但 {here:#} 暂不向它转发请求"
                    ),
                }
            }
            Message::Join => say!(
                "{sender} registers: {here} adds it to the pool",
                "{sender:#} 加入：从下一个请求起，{here:#} 会把它列入候选"
            ),
            Message::Leave => say!(
                "{sender} deregisters: it gets no new requests and drains those in flight",
                "{sender:#} 优雅下线：不再接收新请求，继续处理在途请求"
            ),
            Message::Check => {
                say!("{here} responds to a health check from {sender}", "{here:#} 响应 {sender:#} 的健康检查")
            }
        })
    }

    /// The provider picked for a request, and why.
    fn picked(&self, number: u32, key: u32) -> Option<Text> {
        let here = &self.here;
        let settings = balancer(self.context.after, self.node)?.settings();
        let Some(Message::Call { seen, .. }) = self.sent(|message| matches!(message, Message::Call { .. })) else {
            let noun = settings.provider_noun();
            return Some(say!(
                "{here} has no available {noun}: request {number} fails with 502",
                "{here:#} 没有可用的{noun:#}：请求 {number} 立即失败，相当于 nginx 返回 502"
            ));
        };
        let reason = reason(settings, seen, key);
        let name = self.provider_name(settings, seen.picked);
        Some(say!(
            "{here} sends request {number} to {name}: {reason}",
            "{here:#} 把请求 {number} 发给 {name:#}：{reason:#}"
        ))
    }

    /// The outcome of a failed call; `failure` describes the failure.
    fn failed(&self, number: u32, provider: NodeId, failure: Text) -> Option<Text> {
        let here = &self.here;
        let name = self.context.display_name(provider);
        let Text { en, zh } = failure;
        let before = balancer(self.context.before, self.node)?;
        let after = balancer(self.context.after, self.node)?;
        let Some(awaited) = before.awaited().find(|(awaited, _)| *awaited == number) else {
            return Some(say!("{en}, which {here} has already abandoned", "{zh}，而 {here:#} 已放弃这次尝试"));
        };
        let is_marked_down = self.health(after.settings().provider_index(provider)?) == Some((true, false));
        Some(match self.sent(|message| matches!(message, Message::Call { .. })) {
            Some(Message::Call { seen, .. }) => {
                let next = self.provider_name(after.settings(), seen.picked);
                if is_marked_down {
                    say!(
                        "{en}: {here} marks {name} down and retries on {next}",
                        "{zh}：{here:#} 改向 {next:#} 重试，并暂时摘除 {name:#}"
                    )
                } else {
                    say!("{en}: {here} retries on {next}", "{zh}：{here:#} 改向 {next:#} 重试")
                }
            }
            _ if awaited.1.is_last_of(after.settings().tries) => {
                say!("{en}, and that was the last attempt", "{zh}，且尝试次数已用完")
            }
            _ => {
                let noun = after.settings().provider_noun();
                say!("{en}, and no other {noun} is left to try", "{zh}，且没有其他{noun:#}可供重试")
            }
        })
    }

    fn fired(&self, timer: Timer) -> Option<Text> {
        let here = &self.here;
        let before = balancer(self.context.before, self.node)?;
        match timer {
            Timer::Unanswered(number) => {
                let (_, awaited) = before.awaited().find(|(awaited, _)| *awaited == number)?;
                let settings = before.settings();
                let index = awaited.provider;
                let name = self.provider_name(settings, index);
                let timeout = settings.timeout.short();
                let failure = say!(
                    "Request {number} to {name} times out after {timeout}",
                    "发给 {name:#} 的请求 {number} 等待 {timeout} 后超时"
                );
                self.failed(number, settings.provider(index), failure)
            }
            Timer::NextCheck => {
                let mut indices = before.settings().provider_indices();
                let Some(lost) = indices.find(|index| self.health(*index) == Some((true, false))) else {
                    return Some(self.checks());
                };
                let lost = self.provider_name(before.settings(), lost);
                Some(say!(
                    "{lost} has failed too many health checks: {here} marks it down",
                    "{lost:#}健康检查失败次数达到阈值：{here:#} 将它摘除"
                ))
            }
            Timer::TryAgain(index) => {
                let index = index as Index - 1;
                let name = self.provider_name(before.settings(), index);
                Some(match self.health(index)? {
                    (true, _) => return None,
                    (_, true) => say!(
                        "The fail timeout of {name} expires: {here} routes to it again",
                        "{name:#} 摘除到期：{here:#} 重新向它发送请求"
                    ),
                    _ if before.settings().is_sandbox => return None,
                    _ => say!(
                        "The fail timeout of {name} expires, but it still fails its health checks",
                        "{name:#} 摘除到期，但健康检查仍未通过"
                    ),
                })
            }
            Timer::NewWindow => Some(say!(
                "{here} resets its average response times, so all providers look equally fast",
                "平均响应时间重新开始统计：此时在 {here:#} 看来，各提供者的响应速度相同"
            )),
        }
    }

    fn checks(&self) -> Text {
        let here = &self.here;
        let checked: Vec<NodeId> = self.context.sent::<Message>().map(|(provider, _)| provider).collect();
        let providers = self.context.names(&checked);
        say!("{here} sends health checks to {providers}", "{here:#} 对{providers:#}发起健康检查")
    }

    fn disconnected(&self, peer: NodeId) -> Option<Text> {
        let here = &self.here;
        let name = self.context.display_name(peer);
        if self.context.runs::<Client>().is_some_and(|(client, _)| client.fails_fast()) {
            return Some(say!(
                "The clients lose their connections to {name}, so any requests in flight fail",
                "客户端与{name:#}的连接断开，在途请求全部失败"
            ));
        }
        if self.context.runs::<Client>().is_some() {
            return Some(say!(
                "The clients lose their connections to {name} and retry any requests in flight there",
                "客户端与 {name:#} 的连接断开，如有在途请求则重试"
            ));
        }
        let before = balancer(self.context.before, self.node)?;
        let index = before.settings().provider_index(peer)?;
        let lost = before.awaited().filter(|(_, awaited)| awaited.provider == index).count();
        let failed = self.sent(|message| matches!(message, Message::Failure { .. })).is_some();
        Some(match lost {
            0 => say!(
                "{here} loses its connection to {name}, with no request in flight",
                "{here:#} 与 {name:#} 的连接断开，当时没有在途请求"
            ),
            _ if failed => say!(
                "{here} loses its connection to {name} (requests in flight: {lost}) and cannot retry every request",
                "{here:#} 与 {name:#} 的连接断开，{lost} 个在途请求中有部分无法重试"
            ),
            _ => say!(
                "{here} loses its connection to {name} and retries the in-flight requests ({lost}) elsewhere",
                "{here:#} 与 {name:#} 的连接断开，{lost} 个在途请求改发给其他节点"
            ),
        })
    }

    /// What the user makes the clients do in a sandbox.
    fn operation(&self) -> Option<Text> {
        let (before, _) = self.context.ran::<Client>()?;
        let (after, _) = self.context.runs::<Client>()?;
        Some(match (self.sent(|_| true), after.rate) {
            (Some(Message::Request { key, .. }), _) if after.settings().is_ring_sandbox() => {
                let key = after.settings().key_name(*key);
                say!("A client looks up {key}", "客户端查找{key:#}")
            }
            (Some(Message::Request { number, .. }), _) => {
                say!("A client sends request {number}", "客户端发出请求 {number}")
            }
            (_, rate) if rate == before.rate => return None,
            (_, 0) => say!("The background traffic stops", "背景流量停止"),
            (_, rate) => {
                let gap = Span::micros(after.settings().every.as_micros() / u64::from(rate)).short();
                say!("The clients now send a request every {gap}", "客户端改为每 {gap} 发送一个请求")
            }
        })
    }

    /// A change of the pool in a ring sandbox, and the keys that it moves.
    fn remapped(&self) -> Option<Text> {
        let after = balancer(self.context.after, self.node)?;
        let moves = after.moves()?;
        let before = balancer(self.context.before, self.node)?;
        let settings = after.settings();
        let is_changed = |index: &Index| before.fleet().is_available(*index) != after.fleet().is_available(*index);
        let index = settings.provider_indices().find(is_changed)?;
        // In an empty pool, keys have no owner.
        before.fleet().available().next().and(after.fleet().available().next())?;

        let name = self.provider_name(settings, index);
        let moved = self.moved(settings, moves);
        Some(match (after.believes_well(index), before.has_marked_down(index) || after.has_marked_down(index)) {
            (true, false) => say!("{name} joins: {moved}", "{name:#} 加入：{moved:#}"),
            (true, true) => say!("{name} is back: {moved}", "{name:#} 恢复：{moved:#}"),
            (false, false) => say!("{name} leaves: {moved}", "{name:#} 下线：{moved:#}"),
            (false, true) => {
                say!("{name} fails a request and is marked down: {moved}", "{name:#} 因请求失败被摘除：{moved:#}")
            }
        })
    }

    fn moved(&self, settings: &Settings, moves: &[Move]) -> Text {
        let keys = settings.keys;
        let count = moves.len();
        if count == 0 {
            return say!("none of the {keys} keys moves", "{keys} 个键都没有迁移");
        }

        let verb = if count == 1 { "moves" } else { "move" };
        let share = say!("{count} of {keys} keys {verb}", "{keys} 个键中有 {count} 个迁移");
        let needless = moves.iter().filter(|moved| moved.is_needless).count();
        if needless > 0 {
            return say!(
                "{share}, {needless} of them between the other servers",
                "{share:#}，其中 {needless} 个发生在其他服务器之间"
            );
        }

        let names = |end: fn(&Move) -> Index| {
            let indices = settings.provider_indices().filter(|index| moves.iter().any(|moved| end(moved) == *index));
            self.context.names(&Vec::from_iter(indices.map(|index| settings.provider(index))))
        };
        let from = names(|moved| moved.from);
        let to = names(|moved| moved.to);
        say!("{share}, from {from} to {to}", "{share:#}，从{from:#}迁往{to:#}")
    }

    /// Whether this provider is on the ring of a sandbox, which has no periodic health checks.
    fn is_found_by_a_request(&self) -> bool {
        let mut balancers = self.context.after.iter().filter_map(|node| look::<Balancer>(&**node)?.0);
        balancers.any(|balancer| {
            let settings = balancer.settings();
            let is_on_ring = settings.provider_index(self.node).is_some_and(|index| balancer.believes_well(index));
            settings.is_ring_sandbox() && settings.passive == PassiveChecks::FirstFailure && is_on_ring
        })
    }

    /// A provider's crash, registration or deregistration.
    fn fault(&self) -> Option<Text> {
        let here = &self.here;
        let before = provider(self.context.before, self.node)?;
        if provider(self.context.after, self.node).is_some() {
            return match self.sent(|_| true)? {
                Message::Join => Some(say!("{here} joins", "{here:#} 加入")),
                Message::Leave => Some(say!("{here} leaves", "{here:#} 下线")),
                _ => None,
            };
        }
        let (serving, waiting) = before.load();
        Some(match serving + waiting {
            0 if self.is_found_by_a_request() => say!(
                "{here} crashes. The balancer finds out only when a request for one of its keys fails",
                "{here:#} 宕机。要等发给它的请求失败，负载均衡器才会发现"
            ),
            0 => say!(
                "{here} crashes while idle; no balancer has detected it yet",
                "{here:#} 空闲时宕机；负载均衡器尚未发现"
            ),
            lost => say!(
                "{here} crashes (requests in flight: {lost}); no balancer has detected the failure yet",
                "{here:#} 宕机，还有 {lost} 个在途请求；负载均衡器尚未发现"
            ),
        })
    }
}

/// The reason for an algorithm's pick.
fn reason(settings: &Settings, seen: &Seen, key: u32) -> Text {
    let (in_flight, weight) = seen.chosen().map_or((0, 0), |chosen| (chosen.in_flight, chosen.weight));
    let algorithm = settings.algorithm;
    let counts = algorithm.input() == AlgorithmInput::AtLoad || algorithm == Algorithm::BoundedLoad;
    if counts && settings.mistake == Mistake::StaleCounts {
        return say!(
            "it is chosen based on stale in-flight counts from the last health check",
            "选择依据是上次健康检查时的在途请求数，该数据已过时"
        );
    }

    let key = settings.key_name(key);
    let noun = settings.provider_noun();
    match algorithm {
        Algorithm::Random => say!("it is picked at random", "随机抽中"),
        Algorithm::WeightedRandom => {
            say!("it is picked at random, with weight {weight}", "按权重随机选中（权重 {weight}）")
        }
        Algorithm::RoundRobin => say!("it is next in the rotation", "按轮询顺序选中"),
        Algorithm::NaiveWeighted => {
            say!(
                "it is next in the rotation, and its weight gives it a run of {weight} consecutive requests",
                "轮询到该提供者，按权重连续分配 {weight} 个请求"
            )
        }
        Algorithm::NginxSmooth | Algorithm::DubboSmooth => {
            say!("it has the highest current weight", "它的当前权重（current weight）最大")
        }
        Algorithm::LeastActive if settings.balancers > 1 => say!(
            "it has the fewest requests in flight from this balancer ({in_flight})",
            "本负载均衡器发往该节点的在途请求最少（{in_flight} 个）"
        ),
        Algorithm::LeastConnections if settings.balancers > 1 => say!(
            "it has the fewest requests in flight from this balancer ({in_flight}) relative to its weight",
            "按权重折算后，本负载均衡器发往该提供者的在途请求最少（{in_flight} 个）"
        ),
        Algorithm::LeastActive => {
            say!("it has the fewest requests in flight ({in_flight})", "该节点的在途请求最少（{in_flight} 个）")
        }
        Algorithm::LeastConnections => {
            say!(
                "it has the fewest requests in flight ({in_flight}) relative to its weight",
                "按权重折算后，该提供者的在途请求最少（{in_flight} 个）"
            )
        }
        Algorithm::ShortestResponse => {
            say!(
                "it has the lowest estimated response time, with {in_flight} in flight",
                "按平均响应时间和在途请求数（{in_flight} 个）估算，该节点的响应时间最短"
            )
        }
        Algorithm::TwoChoices => {
            say!(
                "it is the less loaded of two random candidates ({in_flight} in flight)",
                "在随机选出的两个候选中，该提供者的在途请求较少（{in_flight} 个）"
            )
        }
        Algorithm::DubboRing | Algorithm::NginxRing | Algorithm::Ketama | Algorithm::EnvoyRing => {
            say!("it owns the next virtual node after {key}", "在哈希环上，{key:#} 之后的第一个虚拟节点属于该{noun:#}")
        }
        Algorithm::BoundedLoad => {
            say!(
                "it is the first {noun} with spare capacity clockwise from {key} on the ring",
                "从{key:#} 的位置沿哈希环查找，该{noun:#}是第一个未达负载上限的"
            )
        }
        Algorithm::Maglev => {
            say!("{key} maps to its slot in the lookup table", "{key:#} 在查找表中命中了该{noun:#}的槽位")
        }
        Algorithm::Jump => say!("{key} hashes to its bucket", "{key:#} 被哈希到它对应的桶"),
        Algorithm::Rendezvous => {
            say!("it has the highest hash for {key}", "对{key:#} 计算哈希时，该{noun:#}的哈希值最大")
        }
        Algorithm::Modulo => {
            say!(
                "it is selected by hashing {key} modulo the number of {noun}s",
                "{key:#} 的哈希值对{noun:#}数量取模，命中该节点"
            )
        }
        Algorithm::IpHash => {
            say!("the subnet of {key} hashes to this {noun}", "按{key:#} 所在网段的哈希值选中")
        }
    }
}
