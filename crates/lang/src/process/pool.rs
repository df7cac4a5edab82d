//! Connection pools. A client that times out gives up on its connection and uses another, so the request can still land.
//!
//! Most messages need nothing for that: the network lets later ones overtake them. A transaction, however, has a number that
//! its retry uses again. A `Database` therefore binds a late statement to its session, and gives the retry another one.

use super::{Body, Identity, Message, Process};
use crate::bytecode::Symbol;
use crate::database::{self, Request};
use crate::library::Component;
use crate::limits;
use crate::runtime::opaque::reused_ids_in;
use crate::runtime::pack::Destination;
use crate::runtime::value::Value;
use crate::system::System;
use faultline_database::{
    Action, Assignment, Database, Datum, Expression, Function, Isolation, Operator, Session, Statement,
};

/// A transaction's number leaves these bits free, above its task's slot. They tell apart the connections of its attempts.
const CONNECTION_SHIFT: u32 = limits::TASKS.ilog2();
const CONNECTIONS: u32 = 1 << (u8::BITS - CONNECTION_SHIFT);
/// Marks the transaction number of a statement that is bound to its session.
const BOUND: u32 = 1 << 22;
const REDIS_READS: &str =
    "get exists ttl pttl hget hgetall lrange llen sismember smembers scard zscore zrangebyscore zcard";
const REDIS_IDEMPOTENT_WRITES: &str =
    "set setnx setex delete delete_if pexpire expire expire_if hset hdel sadd srem zadd zrem";
const CLOCK_READS: [&str; 2] = ["ttl", "pttl"];
const DATABASE_READS: &str = "get scan count sum min max";

/// A session whose statement is still on its way.
#[derive(Clone, Copy, Debug)]
struct Stalled {
    session: Session,
    is_commit: bool,
    /// Whether its client has given up on it.
    is_abandoned: bool,
}

/// The stalled sessions of a `Database`, in ascending order.
#[derive(Clone, Debug, Default)]
pub(super) struct Pool(Vec<Stalled>);

/// The session that a statement of a transaction runs in.
pub(super) struct Route {
    pub session: Session,
    /// Whether its client has closed the connection, so that the transaction cannot commit.
    pub is_closed: bool,
}

impl System {
    /// Whether a request is a statement of a transaction, and not yet bound to its session.
    pub fn is_in_transaction(&self, message: &Message, to: u8) -> bool {
        self.transaction_of(message, to).is_some_and(|number| number & BOUND == 0)
    }

    /// Whether a request has been [detached](Process::detach) from a transaction.
    pub fn is_bound(&self, message: &Message, to: u8) -> bool {
        self.transaction_of(message, to).is_some_and(|number| number & BOUND != 0)
    }

    /// Whether a request only asks a Redis or a database for data. It may still take locks.
    pub fn is_read(&self, message: &Message, to: u8) -> bool {
        self.only_reads(message.method, to)
    }

    pub(super) fn only_reads(&self, method: Symbol, to: u8) -> bool {
        let reads = match self.component(to) {
            Some(Component::Redis) => REDIS_READS,
            Some(Component::Database) => DATABASE_READS,
            _ => return false,
        };
        reads.split(' ').any(|read| read == self.module.name(method))
    }

    /// Whether a request has no effect once its client has stopped waiting.
    pub fn is_plain_read(&self, message: &Message, to: u8) -> bool {
        let Body::Request { arguments, .. } = &message.body else { return false };
        let Some(schema) = &self.nodes[usize::from(to)].schema else {
            return self.is_read(message, to) && !CLOCK_READS.contains(&self.module.name(message.method));
        };

        let mut heap = self.heap(limits::STEPS);
        let arguments = heap.unpack(arguments);
        let statement = Request::new(self, to, message.method, &arguments).statement(&heap, schema, None);
        // At serializable, even a read can fail another transaction.
        schema.isolation != Isolation::Serializable
            && self.transaction_of(message, to).is_none()
            && matches!(statement, Ok(Statement::Query(query)) if query.action == Action::Select(None))
    }

    /// Whether executing a request twice in a row leaves the same data as executing it once.
    pub fn is_idempotent(&self, message: &Message, to: u8) -> bool {
        if self.component(to) == Some(Component::Redis) {
            return match (self.module.name(message.method), &message.body) {
                // With a count, it removes further elements each time.
                ("lrem", Body::Request { arguments, .. }) => {
                    self.heap(0).unpack(arguments).get(1) == Some(&Value::Int(0))
                }
                (method, _) => REDIS_IDEMPOTENT_WRITES.split(' ').any(|write| write == method),
            };
        }

        let Some(Statement::Query(query)) = self.statement(message, to) else { return false };
        !query.assignments().iter().any(|assignment| matches!(assignment, Assignment::Add(..)))
    }

    /// The [reused IDs](crate::take_reused_ids) that a write must find in the stored data to have any effect, as bits.
    pub fn required_ids(&self, message: &Message, to: u8) -> u128 {
        let Body::Request { arguments, .. } = &message.body else { return 0 };
        if self.component(to) == Some(Component::Redis) {
            let is_conditional = matches!(self.module.name(message.method), "delete_if" | "expire_if");
            return if is_conditional { reused_ids_in(&arguments.bytes) } else { 0 };
        }

        let Some(Statement::Query(query)) = self.statement(message, to) else { return 0 };
        let mut ids = 0;
        for condition in query.conjuncts() {
            if let Expression::Call(Function::Compare(Operator::Equal), operands) = condition
                && let [Expression::Column(_), Expression::Constant(Datum::Text(text))] = &operands[..]
            {
                ids |= reused_ids_in(text.as_bytes());
            }
        }
        ids
    }

    pub fn is_commit(&self, message: &Message) -> bool {
        self.module.name(message.method) == "commit"
    }

    pub fn is_begin(&self, message: &Message, to: u8) -> bool {
        self.component(to) == Some(Component::Database) && self.module.name(message.method) == "begin"
    }

    pub fn is_rollback(&self, message: &Message) -> bool {
        self.module.name(message.method) == "rollback"
    }

    /// The `ROLLBACK` of the transaction that this `COMMIT` would end.
    pub fn rollback_of(&self, commit: &Message) -> Option<Message> {
        Some(Message { method: self.module.symbol("rollback")?, body: commit.body.clone() })
    }

    /// The number of the transaction that a request to a `Database` belongs to.
    pub fn transaction_of(&self, message: &Message, to: u8) -> Option<u32> {
        let Body::Request { arguments, .. } = &message.body else { return None };
        self.component(to).filter(|component| *component == Component::Database)?;

        let mut heap = self.heap(limits::STEPS);
        let arguments = heap.unpack(arguments);
        Request::new(self, to, message.method, &arguments).transaction(&heap).ok()?
    }
}

impl Process {
    /// How many transactions stay open for a late statement other than `COMMIT`.
    pub fn stalled_transactions(&self) -> usize {
        self.pool.0.iter().filter(|it| !it.is_commit).count()
    }

    /// How many transactions of a `Database` end if this client disconnects.
    pub fn sessions(&self, client: u8) -> usize {
        self.database().map_or(0, |database| self.pool.sessions_of(database, client).count())
    }

    /// Keeps a transaction open for a statement that will arrive late. Returns that statement, bound to its session, or `None`
    /// for any other message.
    pub fn detach(&mut self, system: &System, from: u8, message: &Message) -> Option<Message> {
        let number = system.transaction_of(message, self.me).filter(|number| number & BOUND == 0)?;
        let Body::Request { call, arguments, line } = &message.body else { return None };
        let server = self.server.clone()?;
        let session = self.pool.route(&server.database, from, number).session;

        let mut heap = system.heap(limits::STEPS);
        let mut values = heap.unpack(arguments);
        let position =
            system.parameters_of(message, self.me).position(|(name, _)| system.module.name(*name) == "_tx")?;
        *values.get_mut(position)? = Value::Int((BOUND | (session.0 % BOUND)).into());
        let arguments = heap.pack(&values, Destination::Message).ok()?;

        let stalled = Stalled { session, is_commit: system.is_commit(message), is_abandoned: false };
        self.pool.0.insert(self.pool.0.partition_point(|other| other.session.0 < session.0), stalled);
        Some(Message { method: message.method, body: Body::Request { call: *call, arguments, line: *line } })
    }
}

impl Pool {
    /// The session of a statement that has arrived with this transaction number.
    pub fn route(&mut self, database: &Database, client: u8, number: u32) -> Route {
        let first = database::session(client, Some(number % BOUND), 0);
        if number & BOUND != 0 {
            let stalled = self.0.iter().position(|it| it.session == first).map(|index| self.0.remove(index));
            return Route { session: first, is_closed: stalled.is_some_and(|it| it.is_abandoned && !it.is_commit) };
        }

        // A client sends nothing while it waits, so it has given up on a statement that is still on its way.
        let is_attempt = |session: Session| session.0 & !((CONNECTIONS - 1) << CONNECTION_SHIFT) == first.0;
        self.0.iter_mut().filter(|it| is_attempt(it.session)).for_each(|it| it.is_abandoned = true);

        let open = database.transactions().filter(|session| is_attempt(*session));
        let all = (0..CONNECTIONS).map(|connection| Session(first.0 | connection << CONNECTION_SHIFT));
        let session = open.chain(all).find(|session| self.0.iter().all(|it| it.session != *session));
        Route { session: session.unwrap_or(first), is_closed: false }
    }

    /// The transactions that end if this client disconnects.
    pub(crate) fn sessions_of(&self, database: &Database, client: u8) -> impl Iterator<Item = Session> {
        database.transactions().filter(move |it| database::client(*it) == client && !self.awaits_commit(*it))
    }

    /// Whether a session outlasts its client, because its `COMMIT` was sent before the connection closed.
    fn awaits_commit(&self, session: Session) -> bool {
        self.0.iter().any(|it| it.session == session && it.is_commit)
    }

    pub fn identify(&self, identity: &mut dyn Identity) {
        for Stalled { session, is_commit, is_abandoned } in &self.0 {
            // Only a statement other than `COMMIT` depends on what its client has done since.
            let fate = if *is_commit { 2 } else { u64::from(*is_abandoned) };
            identity.number(u64::from(session.0) << 8 | 0x80 | fate);
        }
    }
}
