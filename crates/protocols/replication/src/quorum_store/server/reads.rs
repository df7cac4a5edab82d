//! The read coordinator: queries all N and merges the first R responses. Anti-entropy is a read without a client, which
//! repairs every replica.

use super::super::message::{ClientMessage, Message, RequestId, Timer};
use super::super::settings::{Mistake, ReadRepair};
use super::super::versions::Versions;
use super::{PendingRequest, Server};
use faultline_protocol::prelude::*;

/// A read or repair in progress.
#[derive(Clone, Debug, Serialize)]
pub struct Read {
    pub stage: Stage,
    replicas: Vec<NodeId>,
    stand_ins: Vec<NodeId>,
    /// Each node's response, or the repair sent to it since.
    pub copies: Vec<(NodeId, Versions)>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Stage {
    /// It has fewer than R responses.
    Collecting(PendingRequest),
    /// Blocking read repair: the response waits for these replicas' acknowledgements.
    WritingBack(PendingRequest, Vec<NodeId>),
    /// No client is waiting. Each late response is compared with the others.
    Comparing,
}

impl Read {
    fn merged(&self) -> Versions {
        Versions::merged(self.copies.iter().map(|(_, versions)| versions))
    }

    fn has_all_responses(&self) -> bool {
        self.copies.len() == self.replicas.len() + self.stand_ins.len()
    }
}

impl Server {
    /// The open read or repair with this ID.
    pub fn read(&self, request_id: RequestId) -> Option<&Read> {
        self.reads.get(&request_id)
    }

    pub(super) fn begin_read(&mut self, pending: Option<PendingRequest>, turn: &mut Turn<Self>) {
        let request_id = self.next_request_id(turn);
        let replicas = self.settings.replicas(turn.now());
        for &replica in &replicas {
            self.send(replica, Message::Fetch { request_id, of_stand_in: false }, turn);
        }
        let stage = pending.map_or(Stage::Comparing, Stage::Collecting);
        self.reads.insert(request_id, Read { stage, replicas, stand_ins: Vec::new(), copies: Vec::new() });
    }

    pub(super) fn on_read_response(
        &mut self,
        request_id: RequestId,
        from: NodeId,
        versions: &Versions,
        turn: &mut Turn<Self>,
    ) {
        let Some(mut read) = self.reads.remove(&request_id) else { return };
        let is_new = read.copies.iter().all(|(server, _)| *server != from);
        if is_new && !matches!(read.stage, Stage::WritingBack(..)) {
            read.copies.push((from, versions.clone()));
        }
        if let Stage::Collecting(pending) = read.stage
            && self.has_quorum(&read)
        {
            let repair = self.settings.read_repair;
            let stale =
                if repair == ReadRepair::Before { self.repair(request_id, &mut read, turn) } else { Vec::new() };
            if stale.is_empty() {
                self.respond(pending, &read, turn);
                if repair != ReadRepair::After {
                    return turn.cancel(Timer::Silence { request_id });
                }
            }
            read.stage = if stale.is_empty() { Stage::Comparing } else { Stage::WritingBack(pending, stale) };
        }
        if matches!(read.stage, Stage::Comparing) {
            self.repair(request_id, &mut read, turn);
            if read.has_all_responses() {
                return turn.cancel(Timer::Silence { request_id });
            }
        }
        self.reads.insert(request_id, read);
    }

    pub(super) fn on_repair_ack(&mut self, request_id: RequestId, from: NodeId, turn: &mut Turn<Self>) {
        let Some(Read { stage: Stage::WritingBack(pending, stale), .. }) = self.reads.get_mut(&request_id) else {
            return;
        };
        stale.retain(|replica| *replica != from);
        let pending = *pending;
        if stale.is_empty()
            && let Some(read) = self.reads.remove(&request_id)
        {
            self.respond(pending, &read, turn);
            turn.cancel(Timer::Silence { request_id });
        }
    }

    pub(super) fn on_read_timeout(&mut self, request_id: RequestId, turn: &mut Turn<Self>) {
        let Some(mut read) = self.reads.remove(&request_id) else { return };
        let fallbacks = self.fallbacks(turn);
        match read.stage {
            Stage::Collecting(_) if read.stand_ins.is_empty() && !fallbacks.is_empty() => {
                read.stand_ins = fallbacks.into_iter().take(read.replicas.len() - read.copies.len()).collect();
                for &fallback in &read.stand_ins {
                    self.send(fallback, Message::Fetch { request_id, of_stand_in: true }, turn);
                }
                self.reads.insert(request_id, read);
                turn.set(Timer::Silence { request_id }, self.settings.replica_timeout());
            }
            Stage::Collecting(PendingRequest { client, number })
            | Stage::WritingBack(PendingRequest { client, number }, _) => {
                turn.send(client, Message::Client(ClientMessage::Error { number }));
            }
            Stage::Comparing => {}
        }
    }

    fn has_quorum(&self, read: &Read) -> bool {
        let empty_counts = self.settings.not_found_counts || read.has_all_responses();
        read.copies.iter().filter(|(_, versions)| empty_counts || *versions != Versions::Nothing).count()
            >= self.settings.r.into()
    }

    /// Sends the merged versions to each stale replica, and returns those replicas.
    fn repair(&mut self, request_id: RequestId, read: &mut Read, turn: &mut Turn<Self>) -> Vec<NodeId> {
        let merged = read.merged();
        let mut stale = Vec::new();
        for (server, versions) in &mut read.copies {
            let differs = match self.settings.mistake {
                Mistake::TimestampDigest => versions.stamp() != merged.stamp(),
                _ => *versions != merged,
            };
            if differs && read.replicas.contains(server) {
                versions.clone_from(&merged);
                stale.push(*server);
                self.send(*server, Message::Repair { request_id, versions: merged.clone() }, turn);
            }
        }
        stale
    }

    fn respond(&self, PendingRequest { client, number }: PendingRequest, read: &Read, turn: &mut Turn<Self>) {
        let merged = read.merged();
        let mut values = merged.values();
        if self.settings.mistake == Mistake::FirstSibling {
            values.truncate(1);
        }
        turn.send(client, Message::Client(ClientMessage::Value { number, values, session: merged.context() }));
    }
}
