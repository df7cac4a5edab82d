//! The places at a lock, in the order in which they will be served, and what there is to say about them.

use super::super::Kind;
use super::super::canvas::Headline;
use crate::card::Posture;
use faultline_figure::ShownRun;
use faultline_figure::ownership::Colour;
use faultline_protocol::card::{Icon, literal};
use faultline_scenario::run::Scene;
use faultline_sim::payload::Subject;
use faultline_sim::recorder::Status;
use faultline_sim::show::{EndedHold, HoldEnd, Holder, Lease, LockState, Queue, Row, Waiter, WaitsOn};
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

const HOLDS: Text = Text::new("holds the lock", "持有锁");
const DELETED: Text = Text::new("deleted", "已删除");
const WAITING: Text = Text::new("waiting", "等待中");

pub(crate) struct Line {
    pub places: Vec<Place>,
    pub headline: Headline,
    /// For a screen reader: the headline, unless that counts refusals and so changes with every poll.
    pub result: Text,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Role {
    /// It has just released the lock, or lost it.
    Former,
    Holder,
    Waiter,
    /// It neither holds the lock nor wants it.
    Bystander,
}

pub(crate) struct Place {
    /// The client that stands there. One with two entries stands at the first.
    pub node: Option<NodeId>,
    pub(super) name: Text,
    pub colour: Option<Colour>,
    pub(super) role: Role,
    /// Its entry in the service. A waiter without one has no place in any order.
    pub(super) entry: Option<Text>,
    /// The place that it watches.
    pub(super) watches: Option<usize>,
    pub(super) is_woken: bool,
    /// In a long and a short wording, and their colour.
    pub state: Option<([Text; 2], &'static str)>,
    pub lease: Option<Lease>,
}

fn state(text: Text, class: &'static str) -> Option<([Text; 2], &'static str)> {
    Some(([text.clone(), text], class))
}

/// A sequential znode without its session's prefix and its padding: `lock-3`.
fn short_entry(entry: &str) -> Text {
    let mut parts = entry.rsplit('-');
    match (parts.next().and_then(|number| number.parse::<u64>().ok()), parts.next()) {
        (Some(number), Some(name)) => literal(format_args!("{name}-{number}")),
        _ => literal(entry),
    }
}

impl Place {
    fn of(name: Text, colour: Option<Colour>, role: Role) -> Place {
        Place { node: None, name, colour, role, entry: None, watches: None, is_woken: false, state: None, lease: None }
    }

    pub fn posture(&self) -> Posture {
        match self.role {
            Role::Waiter if self.entry.is_some() && !self.is_woken => Posture::Asleep,
            Role::Former | Role::Bystander if self.state.is_none() => Posture::Away,
            _ => Posture::Awake,
        }
    }

    /// What its tile says in a strip, which has no clients.
    pub(super) fn brief(&self) -> [Text; 2] {
        let usual = match self.role {
            Role::Holder => [HOLDS, Text::new("holder", "持有锁")],
            Role::Former => [self.entry.clone().unwrap_or(DELETED), self.entry.clone().unwrap_or(DELETED)],
            _ => [WAITING, WAITING],
        };
        self.state.as_ref().map_or(usual, |(words, _)| words.clone())
    }
}

struct Reader<'a> {
    run: &'a ShownRun,
    queue: &'a Queue,
    scene: &'a Scene,
    clients: Vec<NodeId>,
    is_ordered: bool,
}

impl Line {
    pub fn of_lock(run: &ShownRun, queue: &Queue, kind: Kind, scene: &Scene) -> Line {
        let nodes = scene.cards.iter().zip((0..=u8::MAX).map(NodeId));
        let clients = nodes.filter(|(card, _)| card.icon == Icon::Client).map(|(_, node)| node).collect();
        let reader = Reader { run, queue, scene, clients, is_ordered: kind == Kind::Queue };
        let places = reader.places();
        let news = reader.news();
        let standing = reader.standing(&places);
        let result = news.as_ref().unwrap_or(&standing).sentence();
        Line { headline: news.or_else(|| reader.refusals()).unwrap_or(standing), result, places }
    }

    pub(super) fn of_row(row: &Row) -> Line {
        let place = |Subject(order): Subject, role| {
            let name = say!("order {order}", "订单 {order}");
            Place {
                entry: Some(name.clone()),
                ..Place::of(name, Some(Colour::nth(order.saturating_sub(1) as usize)), role)
            }
        };
        let holder = row.locked_by.map(|order| place(order, Role::Holder));
        let places = holder.into_iter().chain(row.waiting.iter().map(|order| place(*order, Role::Waiter))).collect();
        let headline = Headline::of(Text::NONE, "", Text::new("The lock is free", "锁空闲"));
        Line { places, headline, result: Text::NONE }
    }

    /// A hidden client that is in the queue keeps its entry.
    pub fn hide(&mut self, hidden: &[NodeId]) {
        for place in &mut self.places {
            place.node.take_if(|node| hidden.contains(node));
        }
        self.places.retain(|place| place.role != Role::Bystander || place.node.is_some());
    }

    #[must_use]
    pub fn without_bystanders(mut self) -> Line {
        self.places.retain(|place| place.role != Role::Bystander);
        self
    }
}

impl Reader<'_> {
    fn place(&self, node: NodeId, role: Role) -> Place {
        let colour = self.clients.iter().position(|client| *client == node).filter(|_| self.clients.len() > 1);
        let is_woken = self.ended().is_some_and(|ended| ended.woken.contains(&node));
        Place {
            node: Some(node),
            is_woken,
            ..Place::of(self.run.topology.display_name(node), colour.map(Colour::nth), role)
        }
    }

    /// A client that has lost the lock without knowing, or has crashed with it, matters more than who was woken.
    fn ended(&self) -> Option<&EndedHold> {
        self.queue.ended.as_ref().filter(|_| self.queue.stale_holders.is_empty() && self.crashed_holder().is_none())
    }

    fn crashed_holder(&self) -> Option<NodeId> {
        self.holder().map(|holder| holder.node).filter(|node| self.is_down(*node))
    }

    fn is_down(&self, node: NodeId) -> bool {
        self.scene.nodes.get(node.index()).is_some_and(|node| node.status == Status::Down)
    }

    fn holder(&self) -> Option<&Holder> {
        if let LockState::Held(holder) = &self.queue.lock { Some(holder) } else { None }
    }

    fn places(&self) -> Vec<Place> {
        let mut places = Vec::new();
        if let Some(ended) = self.queue.ended.as_ref().filter(|_| self.is_ordered) {
            let entry = if ended.how == HoldEnd::SessionExpired { Text::new("expired", "已过期") } else { DELETED };
            places.push(Place { entry: Some(entry), ..self.place(ended.node, Role::Former) });
        }
        for stale in &self.queue.stale_holders {
            if places.iter().all(|place| place.node != Some(stale.node)) {
                places.push(self.place(stale.node, Role::Former));
            }
            for place in places.iter_mut().filter(|place| place.node == Some(stale.node)) {
                place.state =
                    Some(([Text::new("stale holder", "误以为持有锁"), Text::new("stale", "已失效")], "wrong"));
            }
        }
        places.extend(self.holder().map(|holder| self.of_holder(holder)));

        // A client that has not heard of its grant yet is shown once, as the holder.
        let holder = self.holder().map(|holder| holder.node);
        let waiters: Vec<&Waiter> =
            self.queue.waiters.iter().filter(|it| Some(it.node) != holder || it.entry.is_some()).collect();
        let first = places.len();
        places.extend(waiters.iter().map(|waiter| self.place(waiter.node, Role::Waiter)));
        for (index, waiter) in (first..).zip(waiters) {
            let watched = if let WaitsOn::Watch { of, .. } = waiter.waits_on { of } else { None };
            let watches = places[..index].iter().rposition(|place| watched.is_some() && place.node == watched);
            let has_news = watches.is_none_or(|watched| places[watched].role == Role::Former);

            let place = &mut places[index];
            place.entry = waiter.entry.as_deref().map(short_entry);
            place.watches = watches;
            place.state = self.state_of(waiter, place.is_woken, has_news);
        }

        for index in 0..places.len() {
            if places[..index].iter().any(|earlier| earlier.node == places[index].node) {
                places[index].node = None;
            }
        }
        for &client in &self.clients {
            if places.iter().all(|place| place.node != Some(client)) {
                places.push(self.place(client, Role::Bystander));
            }
        }
        places
    }

    fn of_holder(&self, holder: &Holder) -> Place {
        let place = self.place(holder.node, Role::Holder);
        let state = if self.is_down(holder.node) {
            Some(([Text::new("crashed, holds the lock", "已宕机，仍持有锁"), Text::new("crashed", "已宕机")], "wrong"))
        } else if holder.overtaken > 0 && !self.is_ordered {
            state(Text::new("overtook", "插队"), "waiting")
        } else if place.is_woken {
            Some(([Text::new("gets the lock", "拿到锁"), Text::new("gets it", "拿到锁")], "good"))
        } else if !holder.believes {
            // Its grant or its release is in flight, or it has restarted.
            Some(([Text::new("owner on the server", "服务端记为持有者"), Text::new("owner", "持有者")], "key"))
        } else {
            None
        };
        let token = holder.fencing_token.map(|token| literal(format_args!("token {token}")));
        let entry = holder.entry.as_deref().map(short_entry).or(token).or(Some(Text::same("lock")));
        Place { entry, state, lease: holder.lease, ..place }
    }

    /// `has_news` says that a woken waiter has yet to find out whether it is its turn.
    fn state_of(&self, waiter: &Waiter, is_woken: bool, has_news: bool) -> Option<([Text; 2], &'static str)> {
        let refusals = waiter.refusals;
        match waiter.waits_on {
            _ if self.is_down(waiter.node) => state(Text::new("crashed", "已宕机"), "key"),
            WaitsOn::Nothing => {
                Some(([Text::new("no longer waiting", "已不再等待"), Text::new("gone", "已离开")], "key"))
            }
            _ if !self.is_ordered && refusals > 0 => {
                state(say!("refused {refusals}×", "被拒 {refusals} 次"), "waiting")
            }
            _ if is_woken && has_news => state(Text::new("woken", "被唤醒"), "waiting"),
            _ if is_woken => Some(([Text::new("waits again", "继续等待"), Text::new("in vain", "继续等待")], "wrong")),
            _ => None,
        }
    }

    /// What has just happened to the lock.
    fn news(&self) -> Option<Headline> {
        if let Some(stale) = self.queue.stale_holders.first() {
            let rest = Text::new("has lost the lock without knowing", "已失去锁却不知情");
            return Some(Headline::of(self.run.topology.display_name(stale.node), "wrong", rest));
        }
        if let Some(holder) = self.crashed_holder() {
            let rest = [
                Text::new("has crashed, and still holds the lock", "已宕机，仍持有锁"),
                Text::new("crashed with the lock", "已宕机，仍持有锁"),
            ];
            return Some(Headline { strong: self.run.topology.display_name(holder), class: "", rest });
        }
        if let Some(holder) = self.holder().filter(|holder| holder.overtaken > 0 && !self.is_ordered) {
            let count = holder.overtaken;
            let waiters = if count == 1 { "waiter" } else { "waiters" };
            let rest = [
                say!("overtook {count} {waiters} who came earlier", "比 {count} 个先来的客户端更早拿到锁"),
                say!("overtook {count} {waiters}", "插到 {count} 个等待者前面"),
            ];
            return Some(Headline { strong: self.run.topology.display_name(holder.node), class: "", rest });
        }

        let ended = self.ended()?;
        let count = ended.woken.len();
        let class = if count == 1 {
            "good"
        } else if self.is_ordered {
            "wrong"
        } else {
            ""
        };
        Some(Headline { strong: say!("{count} woken", "唤醒 {count} 个"), class, rest: self.cause(ended) })
    }

    /// In a long and a short wording.
    fn cause(&self, ended: &EndedHold) -> [Text; 2] {
        const RELEASE: Text = Text::new("by one release", "（一次释放）");
        let name = self.run.topology.display_name(ended.node);
        match ended.how {
            HoldEnd::Released => [RELEASE, RELEASE],
            HoldEnd::SessionExpired => [
                say!("when {name}'s session expired", "（{name:#}的会话过期）"),
                Text::new("by a session expiry", "（会话过期）"),
            ],
            HoldEnd::Deleted => [
                say!("when {name}'s lock was deleted", "（{name:#}的锁被删除）"),
                Text::new("by a deletion", "（锁被删除）"),
            ],
        }
    }

    fn refusals(&self) -> Option<Headline> {
        let refusals: u32 = self.queue.waiters.iter().map(|waiter| waiter.refusals).sum();
        if self.is_ordered || refusals == 0 {
            return None;
        }

        let strong = if refusals == 1 {
            Text::new("1 refusal", "被拒 1 次")
        } else {
            say!("{refusals} refusals", "被拒 {refusals} 次")
        };
        let rest = [
            Text::new("among the waiters, who have no queue", "（等待者合计），它们没有队列"),
            Text::new("among the waiters", "（等待者合计）"),
        ];
        Some(Headline { strong, class: "", rest })
    }

    /// Who has the lock, or how the others wait.
    fn standing(&self, places: &[Place]) -> Headline {
        let plain = |text| Headline::of(Text::NONE, "", text);
        let watches: Vec<(usize, usize)> =
            places.iter().enumerate().filter_map(|(index, it)| Some((index, it.watches?))).collect();
        match &self.queue.lock {
            LockState::Unknown => plain(Text::new("The lock service is down", "锁服务已宕机")),
            LockState::Free => plain(Text::new("The lock is free", "锁空闲")),
            _ if watches.len() > 1 && watches.iter().all(|(index, watched)| watched + 1 == *index) => {
                plain(Text::new("Each waiter watches the one before it", "每个等待者只监听前一个节点"))
            }
            _ if watches.len() > 1 && watches.iter().all(|(_, watched)| places[*watched].role == Role::Holder) => {
                plain(Text::new("Every waiter watches the holder", "所有等待者都监听持有者的节点"))
            }
            LockState::Held(holder) => {
                let name = self.run.topology.display_name(holder.node);
                plain(say!("{name} holds the lock", "{name:#}持有锁"))
            }
        }
    }
}
