//! The statements that a run's databases have executed, as scripts for real servers.

use crate::node::ProgramNode;
use faultline_database::script::{Entry, Script};
use faultline_database::{Event, Row, Session};
use faultline_lang::{Snapshot, client};
use faultline_sim::node::Node;
use faultline_text::{Language, Text};
use std::sync::Arc;

/// Follows a run's events.
pub struct Replay {
    databases: Vec<History>,
}

/// Of one `Database`.
struct History {
    /// As of the latest event that found it up.
    node: ProgramNode,
    entries: Vec<Entry>,
    /// Whether a crash has lost a commit, after which a real server would have other rows.
    has_diverged: bool,
    is_down: bool,
}

impl Replay {
    /// `None` unless these are the nodes of a program with a `Database`.
    pub fn of(nodes: &[Arc<dyn Node>]) -> Option<Replay> {
        let nodes = nodes.iter().filter_map(|node| ProgramNode::of(&**node));
        let databases = nodes.filter(|node| node.system().nodes[usize::from(node.me)].schema.is_some());
        let history = |node: &ProgramNode| History {
            node: node.clone(),
            entries: Vec::new(),
            has_diverged: false,
            is_down: true,
        };
        Some(Replay { databases: databases.map(history).collect() }).filter(|replay| !replay.databases.is_empty())
    }

    /// Takes the nodes after the next event.
    pub fn observe(&mut self, nodes: &[Arc<dyn Node>]) {
        for history in self.databases.iter_mut().filter(|history| !history.has_diverged) {
            if let Some(node) = ProgramNode::of(&*nodes[usize::from(history.node.me)]) {
                history.observe(node);
            }
        }
    }

    /// Each database's name and script.
    pub fn scripts(&self, language: Language) -> Vec<(&str, String)> {
        self.databases.iter().filter_map(|history| history.script(language)).collect()
    }
}

fn rows(node: &ProgramNode) -> Vec<Vec<Row>> {
    node.system().committed_rows(node.me, node.latest())
}

impl History {
    fn observe(&mut self, node: &ProgramNode) {
        let was_down = std::mem::replace(&mut self.is_down, node.process.memory().is_none());
        match (was_down, self.is_down) {
            (true, true) => return,
            (false, true) => return self.crash(node),
            (_, false) => {}
        }
        if node.reports != self.node.reports {
            self.entries
                .extend(node.report.iter().flat_map(|it| it.statements.events.iter().cloned().map(Entry::Event)));
        }
        self.node = node.clone();
    }

    fn crash(&mut self, down: &ProgramNode) {
        let open: Vec<Session> = self
            .node
            .process
            .database()
            .iter()
            .flat_map(|it| it.overview().transactions)
            .map(|it| it.session)
            .collect();
        let has_waiters = !self.node.process.tasks().is_empty();
        self.has_diverged = has_waiters || rows(down) != rows(&self.node);
        if self.has_diverged {
            return self.entries.push(Entry::Remark(Text::new(
                "the server crashes here, and loses a commit or a waiting statement. The rest of the run is left out.",
                "服务器在此处宕机，丢失了一次提交或一条阻塞中的语句。之后的运行不再列出。",
            )));
        }
        self.entries.push(Entry::Remark(Text::new(
            "the server crashes here. Rolling back its open transactions has the same effect.",
            "服务器在此处宕机。回滚所有未结束的事务，效果相同。",
        )));
        self.entries.extend(open.into_iter().map(|session| Entry::Event(Event::Closed(session))));
    }

    fn script(&self, language: Language) -> Option<(&str, String)> {
        let system = self.node.system();
        let me = self.node.me;
        let schema = system.nodes[usize::from(me)].schema.as_ref()?;
        let before = system.committed_rows(me, Snapshot::Initial);
        let name = |session| system.names[usize::from(client(session))].clone();
        let script = Script {
            schema,
            before: &before,
            after: &rows(&self.node),
            entries: &self.entries,
            client: &name,
            source: None,
        };
        Some((&system.names[usize::from(me)], script.write(language)))
    }
}
