//! How a message travels, and what that allows: whether it can be dropped, duplicated or overtaken, and whether it can still
//! arrive once its connection has closed.

/// One end of a program's call.
#[derive(Clone, Copy)]
pub struct Party {
    /// Whether it is a database, a Redis or a queue, as opposed to one of the program's own nodes.
    pub is_component: bool,
    /// Whether `assume(ordered=…)` names it.
    pub is_ordered: bool,
}

/// What a message is to the call that it belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Content {
    Request,
    /// A request inside a transaction, whose client waits for it.
    Statement,
    /// The same, once it has left its connection, which stays open for it.
    BoundStatement,
    Response,
    /// A `BEGIN`, a `ROLLBACK` or a server's announcement. Nobody waits for it, so it relies on the order of its connection.
    Control,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transport {
    /// It can be dropped, duplicated and overtaken. All the others are on a connection, and arrive at most once.
    Datagram,
    /// It keeps its place, and is lost with its connection.
    Stream,
    /// The same, except that the oldest one can [outlive](Transport::survives_close) its connection.
    OrderedRequest,
    /// It has one of a pool's connections to itself, so a delay holds up no other message.
    PooledRequest,
    /// The same, but the rest of its transaction waits for it until it has left its connection.
    PooledStatement,
    /// Such a statement after it has left. Its transaction, and so the statement, ends with the server's crash.
    BoundStatement,
    PooledResponse,
}

/// Which later messages between the same nodes can overtake one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Overtaking {
    Never,
    ByOtherTasks,
    ByAny,
}

/// The oldest message in one direction of a connection that is closing. The others are lost.
#[derive(Clone, Copy)]
pub struct Oldest {
    pub is_delayed: bool,
    /// Whether it has reached a paused node's inbox.
    pub has_arrived: bool,
    pub is_receiver_down: bool,
}

/// Whether a client's calls to a server, and their responses, are on a connection. A component's calls to the program's nodes,
/// such as a queue's deliveries, are not.
#[inline]
pub fn has_connection(client: Party, server: Party) -> bool {
    server.is_component || (client.is_ordered && !client.is_component)
}

/// Whether each of those calls, or each transaction, has a connection to itself.
pub fn has_pool(client: Party, server: Party) -> bool {
    server.is_component && !client.is_component && !client.is_ordered && !server.is_ordered
}

impl Transport {
    /// That of a program's message. A protocol in Rust chooses between a datagram and a stream when it sends.
    pub fn of(client: Party, server: Party, content: Content) -> Transport {
        if !has_connection(client, server) {
            return Transport::Datagram;
        }
        // Replication has one connection.
        if client.is_component {
            return Transport::Stream;
        }

        match (content, has_pool(client, server)) {
            (Content::Control, _) | (Content::Response, false) => Transport::Stream,
            (Content::Request | Content::Statement | Content::BoundStatement, false) => Transport::OrderedRequest,
            (Content::Request, true) => Transport::PooledRequest,
            (Content::Statement, true) => Transport::PooledStatement,
            (Content::BoundStatement, true) => Transport::BoundStatement,
            (Content::Response, true) => Transport::PooledResponse,
        }
    }

    pub fn is_connected(self) -> bool {
        self != Transport::Datagram
    }

    pub fn overtaking(self) -> Overtaking {
        match self {
            Transport::Stream | Transport::OrderedRequest => Overtaking::Never,
            Transport::PooledStatement => Overtaking::ByOtherTasks,
            Transport::Datagram | Transport::PooledRequest | Transport::BoundStatement | Transport::PooledResponse => {
                Overtaking::ByAny
            }
        }
    }

    /// Whether it leaves its connection if it is delayed. Only a crash of its receiver can lose it after that.
    pub(crate) fn detaches_when_delayed(self) -> bool {
        self.detaches_at_paused_server() || self == Transport::PooledResponse
    }

    /// Whether it also does so at a paused server, which resumes with its connections in any order.
    pub fn detaches_at_paused_server(self) -> bool {
        matches!(self, Transport::PooledRequest | Transport::PooledStatement | Transport::BoundStatement)
    }

    /// Whether it can reach a restarted server if it is delayed throughout the crash. The delay may be in opening its
    /// connection, which a statement of a transaction has already.
    pub fn outlasts_crash_when_delayed(self) -> bool {
        self == Transport::PooledRequest
    }

    /// Whether it stays on its connection while that is open, and [may leave it](Transport::survives_close) when it closes.
    pub fn may_survive_close(self) -> bool {
        self == Transport::OrderedRequest
    }

    /// Whether it leaves a connection that is closing, so that it can land after the requests of the client's next one.
    pub fn survives_close(self, oldest: Oldest) -> bool {
        self.may_survive_close() && (oldest.is_delayed || oldest.has_arrived) && !oldest.is_receiver_down
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: Party = Party { is_component: false, is_ordered: false };
    const ORDERED_NODE: Party = Party { is_ordered: true, ..NODE };
    const COMPONENT: Party = Party { is_component: true, ..NODE };
    const ORDERED_COMPONENT: Party = Party { is_ordered: true, ..COMPONENT };

    #[test]
    fn the_ends_of_a_call_decide_its_transport() {
        use Transport::*;
        for (client, server, request, response) in [
            (NODE, NODE, Datagram, Datagram),
            (NODE, ORDERED_NODE, Datagram, Datagram),
            (ORDERED_NODE, NODE, OrderedRequest, Stream),
            (NODE, COMPONENT, PooledRequest, PooledResponse),
            (ORDERED_NODE, COMPONENT, OrderedRequest, Stream),
            (NODE, ORDERED_COMPONENT, OrderedRequest, Stream),
            (ORDERED_COMPONENT, NODE, Datagram, Datagram),
            (COMPONENT, COMPONENT, Stream, Stream),
        ] {
            assert_eq!(Transport::of(client, server, Content::Request), request);
            assert_eq!(Transport::of(client, server, Content::Response), response);
        }
    }
}
