//! The write coordinator: sends to all N and acknowledges after W. A failed write is not rolled back.

use super::super::disk::DiskChange;
use super::super::message::{ClientMessage, Message, RequestId, Timer};
use super::super::settings::Mistake;
use super::super::versions::{Cell, Versions};
use super::{PendingRequest, Server};
use crate::components::causality::VersionVector;
use faultline_protocol::prelude::*;

/// A write that some replica has not acknowledged.
#[derive(Clone, Debug, Serialize)]
pub struct Write {
    /// `None` once the client has a response.
    pending: Option<PendingRequest>,
    pub versions: Versions,
    pub needed: u8,
    pub confirmed: u8,
    /// The replicas that have not acknowledged, each with its fallback node, if any. The pair counts once.
    pub missing: Vec<(NodeId, Option<NodeId>)>,
    has_timed_out: bool,
}

impl Server {
    /// The open write with this ID.
    pub fn write(&self, request_id: RequestId) -> Option<&Write> {
        self.writes.get(&request_id)
    }

    pub(super) fn begin_write(
        &mut self,
        pending_request: PendingRequest,
        value: Option<u32>,
        context: &VersionVector,
        turn: &mut Turn<Self>,
    ) {
        let request_id = self.next_request_id(turn);
        let settings = self.settings;
        let mut replicas = settings.replicas(turn.now());
        let pending = settings.pending(turn.now());
        if settings.mistake == Mistake::OnlyW {
            replicas.truncate(settings.w.into());
        }
        replicas.extend(pending);
        // W + 1 of N + 1 includes W replicas of both the old and the new membership.
        let needed = settings.w + u8::from(pending.is_some() && settings.mistake != Mistake::PendingIgnored);
        let versions = if settings.keeps_siblings {
            self.state.versions.add_sibling(turn.me(), context, value);
            self.deferred.change = Some(DiskChange::Stored);
            self.state.versions.clone()
        } else {
            Versions::Last(Cell { stamp: turn.wall(), value })
        };
        for &replica in &replicas {
            let store = Message::Store { request_id, versions: versions.clone() };
            // A dot is sent only once its counter is durable.
            match (settings.keeps_siblings, replica == turn.me()) {
                (true, true) => self.deferred.when_durable.push((replica, Message::Ack { request_id })),
                (true, false) => self.deferred.when_durable.push((replica, store)),
                (false, _) => self.send(replica, store, turn),
            }
        }
        let missing = replicas.into_iter().map(|replica| (replica, None)).collect();
        self.writes.insert(
            request_id,
            Write { pending: Some(pending_request), versions, needed, confirmed: 0, missing, has_timed_out: false },
        );
    }

    pub(super) fn on_write_ack(&mut self, request_id: RequestId, from: NodeId, turn: &mut Turn<Self>) {
        let Some(write) = self.writes.get_mut(&request_id) else { return };
        let is_sender = |(replica, fallback): &(NodeId, Option<NodeId>)| *replica == from || *fallback == Some(from);
        let Some(index) = write.missing.iter().position(is_sender) else { return };
        write.missing.remove(index);
        write.confirmed += 1;
        if let Some(PendingRequest { client, number }) = write.pending.take_if(|_| write.confirmed >= write.needed) {
            // No context: it would cover siblings that the client has not read.
            turn.send(client, Message::Client(ClientMessage::Done { number, session: VersionVector::default() }));
        }
        if write.missing.is_empty() {
            self.writes.remove(&request_id);
            turn.cancel(Timer::Silence { request_id });
        }
    }

    pub(super) fn on_write_timeout(&mut self, request_id: RequestId, turn: &mut Turn<Self>) {
        let Some(mut write) = self.writes.remove(&request_id) else { return };
        let fallbacks = self.fallbacks(turn);
        if !write.has_timed_out && !fallbacks.is_empty() {
            for ((replica, assigned), fallback) in write.missing.iter_mut().zip(fallbacks) {
                *assigned = Some(fallback);
                self.send(
                    fallback,
                    Message::StandIn { request_id, replica: *replica, versions: write.versions.clone() },
                    turn,
                );
            }
            self.writes.insert(request_id, Write { has_timed_out: true, ..write });
            return turn.set(Timer::Silence { request_id }, self.settings.replica_timeout());
        }
        if let Some(PendingRequest { client, number }) = write.pending {
            turn.send(client, Message::Client(ClientMessage::Error { number }));
        }
        for (replica, _) in write.missing {
            self.on_missed_write(replica, &write.versions, turn);
        }
    }
}
