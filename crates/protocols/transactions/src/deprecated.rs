//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use crate::components::database::Stored;
use faultline_protocol::prelude::Outcome;

pub mod saga_log {
    #[deprecated = "renamed to `SagaState`"]
    pub use crate::saga::log::SagaState as Course;
}

pub mod tcc_coordinator {
    use crate::components::database::Transaction;
    use crate::tcc::coordinator::{Coordinator, SecondPhase};

    #[deprecated = "renamed to `SecondPhase`"]
    pub type Announcing = crate::tcc::coordinator::SecondPhase;

    impl Coordinator {
        #[deprecated = "renamed to `second_phase`"]
        #[doc(hidden)]
        pub fn announcing(&self, transaction: Transaction) -> Option<&SecondPhase> {
            self.second_phase(transaction)
        }
    }
}

pub mod database {
    use crate::components::database::{Database, Transaction, TransactionState};

    #[deprecated = "renamed to `TransactionState`"]
    pub use crate::components::database::TransactionState as Standing;

    impl Database {
        #[deprecated = "renamed to `state_of`"]
        #[doc(hidden)]
        pub fn standing(&self, transaction: Transaction) -> Option<TransactionState> {
            self.state_of(transaction)
        }
    }
}

pub mod eventual_barrier {
    #[deprecated = "renamed to `BarrierDecision`"]
    pub type Passage = crate::components::eventual::barrier::BarrierDecision;
}

pub mod eventual_service_rows {
    #[deprecated = "renamed to `ServiceRows`"]
    pub type Books = crate::components::eventual::service_rows::ServiceRows;
}

pub mod eventual_fence {
    #[deprecated = "renamed to `Response`"]
    pub use crate::components::eventual::fence::Response as Answer;
}

pub mod messaging_tables {
    #[deprecated = "renamed to `VolatileState`"]
    pub type Desk<T> = crate::components::messaging::tables::VolatileState<T>;
}

impl crate::components::database::Database {
    /// The outcome of the highest-numbered transaction that is not forgotten.
    #[deprecated(note = "use `last_decided`")]
    #[doc(hidden)]
    pub fn last_outcome(&self, stored: &Stored) -> Option<Outcome> {
        self.last_decided(stored).map(|(_, outcome)| outcome)
    }
}

mod best_effort_notification_receiver {
    use crate::best_effort_notification::receiver::Receiver;
    use crate::components::messaging::consumer::Inbox;
    use crate::components::messaging::tables::VolatileState;

    impl Receiver {
        #[deprecated = "renamed to `volatile_state`"]
        #[doc(hidden)]
        pub fn desk(&self) -> &VolatileState<Inbox> {
            self.volatile_state()
        }
    }
}

mod best_effort_notification_sender {
    use crate::best_effort_notification::sender::{Orders, Sender};
    use crate::components::messaging::tables::VolatileState;

    impl Sender {
        #[deprecated = "renamed to `volatile_state`"]
        #[doc(hidden)]
        pub fn desk(&self) -> &VolatileState<Orders> {
            self.volatile_state()
        }
    }
}

pub mod atomic_commitment {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::components::atomic_commitment::property::*;
    }
}

pub mod eventual {
    use crate::components::eventual::service_rows::Posting;
    use crate::components::eventual::{Probe, Reader};
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `InTransit`"]
    pub type Elsewhere = crate::components::eventual::InTransit;

    impl Reader {
        #[deprecated = "renamed to `changes`"]
        #[doc(hidden)]
        pub fn news<P: Probe>(&mut self, view: &View) -> Vec<Posting> {
            self.changes::<P>(view)
        }
    }

    #[deprecated = "renamed to `service_rows`"]
    pub mod books {
        pub use crate::components::eventual::service_rows::*;
    }

    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::components::eventual::property::*;
    }
}

pub mod eventual_cards {
    #[deprecated = "renamed to `ServiceData`"]
    pub type ServiceBooks<'a> = crate::components::eventual::cards::ServiceData<'a>;
}

pub mod messaging {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::components::messaging::property::*;
    }
}

mod messaging_consumer {
    use crate::components::messaging::Event;
    use crate::components::messaging::consumer::{Inbox, Message, Receiver};
    use crate::components::messaging::tables::VolatileState;
    use faultline_components::{Carries, broker};

    impl<M: Carries<Message> + Carries<broker::message::Message<Event>>> Receiver<M> {
        #[deprecated = "renamed to `volatile_state`"]
        #[doc(hidden)]
        pub fn desk(&self) -> &VolatileState<Inbox> {
            self.volatile_state()
        }
    }
}

pub mod messaging_narration {
    use crate::components::messaging::Event;
    use crate::components::messaging::consumer::Message as Direct;
    use faultline_components::Carries;
    use faultline_components::broker::message::Message as Brokered;
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `fault_at_receiver`"]
    pub fn strike_at_receiver<M: Carries<Direct> + Carries<Brokered<Event>>>(context: &EventContext) -> Option<Text> {
        crate::components::messaging::narration::fault_at_receiver::<M>(context)
    }
}

pub mod messaging_show {
    #[deprecated = "renamed to `NodeAccess`"]
    pub use crate::components::messaging::show::NodeAccess as Look;
    #[deprecated = "renamed to `ServiceNode`"]
    pub type Place<'a, T> = crate::components::messaging::show::ServiceNode<'a, T>;
}

mod orders {
    use crate::components::database::Transaction;
    use crate::components::orders::Orders;
    use faultline_protocol::prelude::*;

    impl<T> Orders<T> {
        #[deprecated = "renamed to `record_outcome`"]
        #[doc(hidden)]
        pub fn answer(&mut self, transaction: Transaction, outcome: Outcome) -> bool {
            self.record_outcome(transaction, outcome)
        }

        #[deprecated = "renamed to `status`"]
        #[doc(hidden)]
        pub fn face(&self) -> NodeStatus {
            self.status()
        }
    }
}

mod local_message_table_sender {
    use crate::components::messaging::tables::VolatileState;
    use crate::local_message_table::outbox::Outbox;
    use crate::local_message_table::sender::Sender;

    impl Sender {
        #[deprecated = "renamed to `volatile_state`"]
        #[doc(hidden)]
        pub fn desk(&self) -> &VolatileState<Outbox> {
            self.volatile_state()
        }
    }
}

mod saga_orchestrator {
    use crate::components::database::Transaction;
    use crate::saga::log::SagaState;
    use crate::saga::orchestrator::Orchestrator;

    impl Orchestrator {
        #[deprecated = "renamed to `state`"]
        #[doc(hidden)]
        pub fn course(&self, transaction: Transaction) -> Option<SagaState> {
            self.state(transaction)
        }
    }
}

mod saga_settings {
    use crate::saga::settings::Settings;
    use faultline_protocol::prelude::*;

    impl Settings {
        #[deprecated = "renamed to `first_recipient`"]
        #[doc(hidden)]
        pub fn first_to_ask(&self) -> NodeId {
            self.first_recipient()
        }
    }
}

mod transactional_message_store {
    use crate::components::messaging::tables::VolatileState;
    use crate::transactional_message::store::{Store, Verdicts};

    impl Store {
        #[deprecated = "renamed to `volatile_state`"]
        #[doc(hidden)]
        pub fn desk(&self) -> &VolatileState<Verdicts> {
            self.volatile_state()
        }
    }
}
