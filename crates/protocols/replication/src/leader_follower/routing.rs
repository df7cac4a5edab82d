//! Request routing: serve locally, wait for a log position, forward or reject.

use super::message::{ClientMessage, Message, Request, Session, Timer};
use super::server::{Server, ServerState};
use super::settings::Reads;
use crate::components::register::Verb;
use faultline_protocol::prelude::*;

/// How long a client reads from the primary after a write, with `reads=leader-after-write`.
const AFTER_WRITE: Span = Span::seconds(1);

enum Route {
    Local,
    /// Serve locally once the session's position is applied.
    Wait,
    Forward(NodeId),
    Reject,
}

impl Server {
    pub(super) fn on_request(&mut self, request: Request, turn: &mut Turn<Self>) {
        // Clients never retry, so a repeated number is a duplicated message.
        let newest = self.newest_requests.entry(request.client).or_default();
        if request.number > *newest {
            *newest = request.number;
            self.dispatch(request, turn);
        }
    }

    fn route(&self, request: Request, turn: &Turn<Self>) -> Route {
        let Session { position, first_read_at, last_write } = request.session;
        let is_behind = self.log.position(self.applied) < position;
        if let ServerState::Leads(primary) = &self.state
            && (self.applied < primary.inherited || self.is_fenced(turn.now()))
        {
            return Route::Reject;
        }
        let has_just_written = last_write.is_some_and(|written| turn.wall() < written.after(AFTER_WRITE));
        match (request.verb, self.settings.reads) {
            (Verb::Write(_) | Verb::Delete, _) | (Verb::Read, Reads::Leader) => self.route_to_primary(),
            (Verb::Read, Reads::LeaderAfterWrite) if has_just_written => self.route_to_primary(),
            (Verb::Read, Reads::Sticky) => {
                first_read_at.filter(|server| *server != turn.me()).map_or(Route::Local, Route::Forward)
            }
            // A position that the primary's log lacks was lost in a failover, so waiting for it is pointless.
            (Verb::Read, Reads::Wait) if is_behind && (!self.leads() || self.log.reaches(position)) => Route::Wait,
            (Verb::Read, _) => Route::Local,
        }
    }

    fn route_to_primary(&self) -> Route {
        match &self.state {
            ServerState::Leads(_) => Route::Local,
            ServerState::Follows(replica) => replica.leader.map_or(Route::Reject, Route::Forward),
        }
    }

    fn dispatch(&mut self, request: Request, turn: &mut Turn<Self>) {
        match self.route(request, turn) {
            Route::Local if self.settings.service == Span::ZERO => self.serve(request, turn),
            Route::Local => {
                let done = self.enqueue_work(turn.now());
                turn.set(Timer::Served { request_id: self.next_request_id(), request }, done.since(turn.now()));
            }
            Route::Wait => {
                let request_id = self.next_request_id();
                self.waiting_reads.push((request_id, request));
                turn.set(Timer::ReadWait { request_id }, self.settings.read_wait);
            }
            elsewhere => forward_or_reject(request, elsewhere, turn),
        }
    }

    /// The server's role may have changed while the request was queued, so it is routed again.
    pub(super) fn on_served(&mut self, request: Request, turn: &mut Turn<Self>) {
        match self.route(request, turn) {
            Route::Local => self.serve(request, turn),
            _ => self.dispatch(request, turn),
        }
    }

    fn serve(&mut self, request: Request, turn: &mut Turn<Self>) {
        let number = request.number;
        match request.verb {
            Verb::Write(value) => self.accept(value, request, turn),
            Verb::Read => {
                let position = self.log.position(self.applied);
                let session = Session { position, first_read_at: Some(turn.me()), last_write: None };
                respond(
                    request,
                    ClientMessage::Value { number, values: self.value.into_iter().collect(), session },
                    turn,
                );
            }
            Verb::Delete => respond(request, ClientMessage::Refused { number }, turn),
        }
    }

    /// Resumes the reads whose positions are now applied.
    pub(super) fn wake_reads(&mut self, turn: &mut Turn<Self>) {
        let applied = self.log.position(self.applied);
        let due: Vec<_> = self.waiting_reads.extract_if(.., |(_, read)| read.session.position <= applied).collect();
        for (request_id, read) in due {
            turn.cancel(Timer::ReadWait { request_id });
            self.dispatch(read, turn);
        }
    }

    pub(super) fn on_read_timeout(&mut self, request_id: u32, turn: &mut Turn<Self>) {
        let read = self.waiting_reads.extract_if(.., |(waiting, _)| *waiting == request_id).next();
        if let Some((_, read)) = read {
            forward_or_reject(read, self.route_to_primary(), turn);
        }
    }

    /// Queues one unit of work and returns its completion time.
    pub(super) fn enqueue_work(&mut self, now: LocalTime) -> LocalTime {
        self.busy_until = self.busy_until.max(now).after(self.settings.service);
        self.busy_until
    }

    fn next_request_id(&mut self) -> u32 {
        self.request_ids += 1;
        self.request_ids
    }
}

/// A request is forwarded at most once, to prevent loops.
fn forward_or_reject(request: Request, route: Route, turn: &mut Turn<Server>) {
    match (route, request.via) {
        (Route::Forward(server), None) => turn.send(server, Message::PassOn(request)),
        _ => respond(request, ClientMessage::Refused { number: request.number }, turn),
    }
}

/// Sends a response back along its request's path.
pub(super) fn respond(request: Request, response: ClientMessage, turn: &mut Turn<Server>) {
    match request.via {
        Some(server) => {
            turn.send(server, Message::PassBack { number: request.number, client: request.client, response })
        }
        None => turn.send(request.client, Message::Client(response)),
    }
}
