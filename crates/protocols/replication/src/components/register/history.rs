//! The history view: the client operations up to the playhead, and a linearization if one exists.

use super::calls::{Event, Reply, events, listed};
use super::{CarriesRegister, Client, Verb};
use faultline_check::linearizable::{self, Effort, KeyValueCall, Keys, NamedClients, RegisterAnswer, VersionedAnswer};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Step;

/// The linearizability checker's budget for each frame.
const CONFIGURATIONS_MAX: u64 = 100_000;

pub fn history<M: CarriesRegister>(context: &EventContext) -> History {
    let end = context.trace.events[context.event as usize] as usize + context.trace.steps_of(context.event).len();
    let clients = context.view().all::<Client<M>>().map(|(node, _)| node).collect();
    checked(events::<M>(&context.trace.steps[..end], context.trace), clients, context)
}

fn checked(events: Vec<(Step, Event)>, clients: Vec<NodeId>, context: &EventContext) -> History {
    let mut history = linearizable::History::<Keys>::default();
    let unversioned = |response| VersionedAnswer { version: None, response };
    for (step, event) in events {
        let process = step.node.0.into();
        // The only possible error is harmless: a node that starts may have no pending operation to abandon.
        let _ = match event {
            Event::Called(Verb::Read) => history.call(process, KeyValueCall::Get(String::new())),
            Event::Called(Verb::Write(value)) => {
                history.call(process, KeyValueCall::Put(String::new(), register_value(&[value])))
            }
            Event::Called(Verb::Delete) => history.call(process, KeyValueCall::Put(String::new(), None)),
            Event::Ended(_, Reply::Found(values)) => {
                history.respond(process, unversioned(RegisterAnswer::Holds(register_value(&values))))
            }
            Event::Ended(_, Reply::Done) => history.respond(process, unversioned(RegisterAnswer::Done)),
            Event::Ended(_, Reply::Refused) => history.fail(process),
            Event::Ended(_, Reply::Error | Reply::TimedOut) | Event::Started => history.give_up(process),
        };
    }
    let keys = Keys::default();
    let effort = &mut Effort::up_to(CONFIGURATIONS_MAX);
    let verdict = linearizable::verdict(&keys, &history, effort);
    let clients = NamedClients {
        all: clients,
        of_process: &|process| NodeId(process as u8),
        display_name: &|node| context.display_name(node),
    };
    linearizable::history_view(&keys, &history, &verdict, clients, effort)
}

fn register_value(values: &[u32]) -> Option<String> {
    match values {
        [] => None,
        [value] => Some(value.to_string()),
        _ => Some(format!("{{{}}}", listed(values))),
    }
}
