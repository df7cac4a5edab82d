//! An unreplicated register on each server: linearizable only with one server.

use super::{INITIAL, Message, NoTimer, Registers, Servers, constants, status};
use crate::{ReferenceModel, searched};
use faultline_sim::payload::{Named, Subject};
use faultline_sim::role::{Diskless, Role, Turn};
use faultline_sim::show::NodeStatus;
use faultline_sim::trace::NodeId;
use serde::Serialize;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "stateright-single-copy",
    names: &["single-copy-register"],
    title: "an unreplicated register on each server",
    source: "Stateright 0.31, examples/single-copy-register.rs",
    constants: &constants(1, 5),
    by_symmetry: None,
    search: |values, options, watch| {
        Ok(searched(&Registers::new::<SingleCopy, Internal>(values[0], values[1]), options, watch))
    },
};

/// Servers do not talk to each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum Internal {}

impl Named for Internal {
    fn kind(&self) -> &'static str {
        match *self {}
    }

    fn subject(&self) -> Subject {
        match *self {}
    }
}

#[derive(Clone, Serialize)]
struct SingleCopy {
    value: char,
}

impl Role for SingleCopy {
    type Message = Message<Internal>;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Servers;

    fn start(_setup: &Servers, _turn: &mut Turn<Self>) -> Self {
        SingleCopy { value: INITIAL }
    }

    fn receive(&mut self, from: NodeId, message: &Message<Internal>, turn: &mut Turn<Self>) {
        match message {
            Message::Put(request, value) => {
                self.value = *value;
                turn.send(from, Message::PutOk(*request));
            }
            Message::Get(request) => turn.send(from, Message::GetOk(*request, self.value)),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &NoTimer, _turn: &mut Turn<Self>) {
        match *timer {}
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        status()
    }
}
