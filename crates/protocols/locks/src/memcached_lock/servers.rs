//! Client-side server selection and ejection.
//!
//! After several consecutive timeouts a client ejects a server for a while, and its keys move to the next. Clients
//! decide independently, so two may request the same lock from different servers.

use super::settings::Settings;
use faultline_protocol::prelude::*;

/// One client's view of the servers, in failover order.
#[derive(Clone, Debug, Serialize)]
pub struct Servers {
    all: Vec<Server>,
    #[serde(skip)]
    failures_max: u32,
    #[serde(skip)]
    ejected_for: Span,
}

#[derive(Clone, Debug, Serialize)]
struct Server {
    node: NodeId,
    /// Consecutive timeouts.
    failures: u32,
    /// The end of its ejection.
    dead_until: Option<LocalTime>,
}

impl Servers {
    pub fn new(settings: &Settings) -> Servers {
        let all = settings.servers().map(|node| Server { node, failures: 0, dead_until: None }).collect();
        Servers { all, failures_max: settings.failures_max, ejected_for: settings.ejected_for }
    }

    /// The first server that is not ejected, or else the first.
    pub fn chosen(&self) -> NodeId {
        let alive = self.all.iter().find(|server| server.dead_until.is_none());
        alive.unwrap_or(&self.all[0]).node
    }

    /// Like [`Self::chosen`], after readmitting servers whose ejection has ended.
    pub fn choose(&mut self, now: LocalTime) -> NodeId {
        for server in &mut self.all {
            server.dead_until = server.dead_until.filter(|until| now < *until);
        }
        self.chosen()
    }

    pub fn answered(&mut self, node: NodeId) {
        self.all.iter_mut().filter(|server| server.node == node).for_each(|server| server.failures = 0);
    }

    /// Records a timeout. A sole server is never ejected.
    pub fn failed(&mut self, node: NodeId, now: LocalTime) {
        if self.all.len() == 1 {
            return;
        }
        for server in self.all.iter_mut().filter(|server| server.node == node) {
            server.failures += 1;
            if server.failures >= self.failures_max {
                server.failures = 0;
                server.dead_until = Some(now.after(self.ejected_for));
            }
        }
    }
}
