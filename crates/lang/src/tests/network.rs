//! A small FIFO network over processes. Messages take no time, and the clock jumps to the next timer.

use crate::{Error, Event, Failure, Message, Packed, Process, Snapshot, System, Timer, TurnReport, limits};
use std::collections::VecDeque;

pub struct Network {
    pub system: System,
    pub processes: Vec<Process>,
    /// Each with its sender and its receiver.
    pub messages: VecDeque<(u8, u8, Message)>,
    /// In microseconds.
    pub now: u64,
    /// How many events no task was waiting for.
    pub ignored: usize,
    pub has_met_unmodelled: bool,
    disks: Vec<Packed>,
    timers: Vec<(u64, u8, Timer)>,
}

impl Network {
    /// Starts every node.
    pub fn new(system: System) -> Network {
        let nodes = 0..system.nodes.len() as u8;
        let processes = nodes.clone().map(|node| Process::new(&system, node)).collect();
        let disks = system.nodes.iter().map(|node| node.initial_disk.clone()).collect();
        let mut network = Network {
            system,
            processes,
            disks,
            messages: VecDeque::new(),
            timers: Vec::new(),
            now: 0,
            ignored: 0,
            has_met_unmodelled: false,
        };
        nodes.for_each(|node| network.start(node));
        network
    }

    pub fn of(source: &str) -> Network {
        Network::new(super::build(source).unwrap())
    }

    pub fn node(&self, name: &str) -> u8 {
        self.system.names.iter().position(|own| own == name).unwrap() as u8
    }

    pub fn start(&mut self, node: u8) {
        self.handle(node, Event::Start { disk: &self.disks[usize::from(node)].clone() });
    }

    pub fn crash(&mut self, node: u8) {
        self.processes[usize::from(node)].crash();
        self.timers.retain(|(_, owner, _)| *owner != node);
    }

    pub fn restart(&mut self, name: &str) {
        self.crash(self.node(name));
        self.start(self.node(name));
    }

    pub fn act(&mut self, name: &str, action: &str) {
        self.handle(self.node(name), Event::Action(self.system.module.symbol(action).unwrap()));
    }

    pub fn handle(&mut self, node: u8, event: Event) {
        let process = &mut self.processes[usize::from(node)];
        let copies = [process.clone(), process.clone()];
        let report = process.handle(&self.system, event, self.now as i64);

        // The first copy may reuse an earlier event, and the second reuses the first.
        for mut copy in copies {
            let reused = copy.handle_memoised(&self.system, event, self.now as i64);
            assert_eq!(format!("{reused:?} {copy:?}"), format!("{report:?} {process:?}"));
        }

        self.has_met_unmodelled |= report.is_unmodelled;
        let TurnReport { sends, timers, disk, is_ignored, .. } = report;
        self.messages.extend(sends.into_iter().map(|(to, message)| (node, to, message)));
        for (timer, duration) in timers {
            self.timers.retain(|(_, owner, other)| (*owner, *other) != (node, timer));
            self.timers.extend(duration.map(|duration| (self.now + duration, node, timer)));
        }
        if let Some(disk) = disk {
            self.disks[usize::from(node)] = disk;
        }
        self.ignored += usize::from(is_ignored);
    }

    /// Delivers a message, or else fires a timer that is due by `until`. Returns whether there was one.
    pub fn step(&mut self, until: u64) -> bool {
        if let Some((from, to, message)) = self.messages.pop_front() {
            self.handle(to, Event::Message { from, message: &message });
            return true;
        }
        let due = (0..self.timers.len()).filter(|index| self.timers[*index].0 <= until);
        let Some(index) = due.min_by_key(|index| self.timers[*index].0) else { return false };
        let (at, node, timer) = self.timers.remove(index);
        self.now = at;
        self.handle(node, Event::Timer(timer));
        true
    }

    /// Runs up to this time, and checks the invariants after every event.
    pub(crate) fn run_until(&mut self, seconds: u64) {
        while self.step(seconds * 1_000_000) {
            assert_eq!(self.error(), None);
            for (index, property) in self.system.module.properties.iter().enumerate() {
                assert!(property.kind != crate::PropertyKind::Always || self.evaluate(index).is_ok(), "{property:?}");
            }
        }
        assert_eq!(self.error(), None);
        self.now = seconds * 1_000_000;
    }

    /// Runs for a minute, after which nothing may be left to do.
    pub fn finished(mut self) -> Network {
        self.run_until(60);
        assert_eq!(self.timers, []);
        self
    }

    pub fn error(&self) -> Option<&Error> {
        self.processes.iter().find_map(Process::error)
    }

    pub fn snapshot(&self, node: u8) -> Snapshot<'_> {
        let disk = &self.disks[usize::from(node)];
        let process = &self.processes[usize::from(node)];
        process.memory().map_or(process.snapshot_down(disk), Snapshot::Up)
    }

    pub fn evaluate(&self, property: usize) -> Result<(), Failure> {
        self.system.evaluate(property, &|node| self.snapshot(node), &mut { limits::RUN_STEPS })
    }

    /// The `str` of `node.field`.
    pub fn field(&self, path: &str) -> String {
        let (name, field) = path.split_once('.').unwrap();
        let node = self.node(name);
        let mut heap = self.system.heap(limits::STEPS);
        let index = self.system.field_index(node, self.system.module.symbol(field).unwrap()).unwrap();
        let value = self.system.unpack_fields(&mut heap, node, self.snapshot(node))[index];
        let text = heap.formatted(value, false).unwrap();
        faultline_text::id::without_ranks(&heap.owned(text).unwrap())
    }
}
