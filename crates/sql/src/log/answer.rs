//! The answer for a log. The deadlock has happened, so its verdict is the same whether or not the model reproduces it.

use super::{Log, Party, RecordLock, Request, words};
use crate::answer::{Answer, Finding, Index, Record, Reproduction, Run, Span, Status, Step, Wait};
use crate::explain::cause::Cause;
use crate::explain::words::verbatim;
use crate::explain::{advice, finding, locks};
use crate::schedule::Schedule;
use faultline_database::{Isolation, Schema};
use faultline_text::{Text, say};
use std::collections::BTreeMap;

impl Log {
    /// From the log alone. `reproduction` says why the model has not reproduced it.
    pub fn answer(&self, isolation: Option<Isolation>, reproduction: Reproduction) -> Answer {
        let run = self.run();
        let mut finding = finding::deadlock(self.sentence(), run.clone());
        finding.cause = self.cause(None);
        finding.cycle = self.cycle();
        finding.advice = vec![advice::retry(self.engine)];

        Answer {
            engine: self.engine,
            isolation: isolation.unwrap_or(self.engine.default_isolation()),
            sessions: self.parties.iter().map(|party| party.name.clone()).collect(),
            findings: vec![finding],
            example: run,
            lock_summary: None,
            plans: Vec::new(),
            notes: words::notes(self),
            scope: words::limits(self),
            states: 0,
            transitions: 0,
            depth: 0,
            is_out_of_memory: false,
            reproduction: Some(reproduction),
            reading: Vec::new(),
            other_engine: None,
        }
    }

    /// The model's answer, under the log's own sentence and cycle.
    pub fn reproduced_by(&self, mut answer: Answer, reproduction: Reproduction) -> Answer {
        for Finding { sentence, cycle, .. } in &mut answer.findings {
            *sentence = self.sentence();
            *cycle = self.cycle();
        }
        answer.notes.extend(words::notes(self));
        Answer { scope: words::limits(self), reproduction: Some(reproduction), ..answer }
    }

    fn sentence(&self) -> Text {
        let names = Text::list(self.parties.iter().map(|party| verbatim(&party.name)));
        match self.victim.map(|victim| verbatim(&self.parties[victim].name)) {
            Some(victim) => say!(
                "Yes: in this log, {names} wait for each other, and {victim} is rolled back.",
                "会：在这份日志中，{names:#}互相等待，{victim:#}被回滚。"
            ),
            None => say!("Yes: in this log, {names} wait for each other.", "会：在这份日志中，{names:#}互相等待。"),
        }
    }

    fn cycle(&self) -> Vec<Wait> {
        let wait = |(position, party): (usize, &Party)| Wait {
            waiter: verbatim(&party.name),
            text: words::wait(self, position),
            is_victim: self.victim == Some(position),
        };
        self.parties.iter().enumerate().map(wait).collect()
    }

    /// Only what the locks themselves show, and a foreign key that could have taken a shared one.
    pub fn cause(&self, schema: Option<&Schema>) -> Option<Text> {
        let is_shared_row = |lock: &&RecordLock| !lock.is_exclusive && !lock.is_waiting && lock.span == Span::Record;
        let mut shared = self.parties.iter().flat_map(|party| &party.holds).filter(is_shared_row);
        let foreign_key = shared.find_map(|lock| {
            let tables = &schema?.tables;
            let key = schema?.foreign_keys.iter().find(|it| tables[it.parent.table].name.eq_ignore_ascii_case(&lock.table))?;
            let [name, child, parent] = [&key.name, &tables[key.child.table].name, &lock.table];
            Some(say!(
                "The shared lock may come from the foreign key {name}: writing a row of {child} takes one on its parent row in {parent}.",
                "共享锁可能来自外键 {name}：写入 {child} 的一行，会对它在 {parent} 中的父行加共享锁。"
            ))
        });

        let sentences = self.shown_cause().map(|cause| cause.text()).into_iter().chain(foreign_key);
        sentences.reduce(|first, second| say!("{first} {second}", "{first:#}{second:#}"))
    }

    fn shown_cause(&self) -> Option<Cause> {
        let requests = Vec::from_iter(self.parties.iter().map(|party| &party.request));
        if requests.iter().any(|it| matches!(it, Request::Record(lock) if lock.span == Span::InsertIntention)) {
            return Some(Cause::Gap);
        }
        if requests.iter().any(|it| matches!(it, Request::Row(Some(place)) if place.is_index)) {
            return Some(Cause::DuplicateKey(self.engine));
        }

        let granted = |waiter| self.obstacle(waiter).filter(|lock| !lock.is_waiting);
        let held: Vec<&RecordLock> = (0..self.parties.len()).map(granted).collect::<Option<_>>()?;
        let (first, others) = held.split_first()?;
        let other_index = others.iter().find(|it| it.table == first.table && it.index != first.index);
        let is_one_place = others.iter().all(|it| it.is_in_index_of(first) && it.records == first.records);
        match other_index {
            Some(other) => Some(Cause::TwoIndexes(first.index.clone(), other.index.clone())),
            None if is_one_place => held.iter().all(|lock| !lock.is_exclusive).then_some(Cause::Upgrade),
            None => Some(Cause::Order),
        }
    }

    fn run(&self) -> Run {
        let indexes = self.indexes();
        let cycle = self.cycle();
        let step = |(session, party): (usize, &Party)| {
            let blocker = verbatim(&self.blocker(session).name);
            let wait = Wait { text: say!("waits for {blocker}", "等待{blocker:#}"), ..cycle[session].clone() };
            let sql = party.statement.as_ref().map(|(_, sql)| Vec::from_iter(sql.split_whitespace()).join(" "));
            Step {
                session,
                line: party.statement.as_ref().map(|(line, _)| *line),
                last_line: None,
                sql: sql.unwrap_or_else(|| "…".to_owned()),
                is_continued: false,
                is_minor: false,
                status: if wait.is_victim { Status::Failed } else { Status::Waiting },
                result: wait.outcome(),
                lock_summary: words::held(&party.holds),
                locks: indexes.iter().flat_map(|it| &it.locks).filter(|it| it.session == session).cloned().collect(),
                indexes: indexes.clone(),
            }
        };

        Run {
            order: Schedule::default(),
            steps: self.parties.iter().enumerate().map(step).collect(),
            key_step: self.victim.unwrap_or(self.parties.len() - 1),
            needs_race: false,
            tables: Vec::new(),
            script: Text::NONE,
        }
    }

    /// Only the logged records are known, so `…` stands for the others before each.
    fn indexes(&self) -> Vec<Index> {
        let mut all: Vec<(usize, &RecordLock)> = Vec::new();
        for (session, party) in self.parties.iter().enumerate() {
            all.extend(party.holds.iter().filter(|lock| !lock.is_waiting).map(|lock| (session, lock)));
            if let Request::Record(request) = &party.request {
                all.push((session, request));
            }
        }

        let mut indexes: Vec<Index> = Vec::new();
        for (_, first) in all.iter().filter(|(_, lock)| !lock.records.is_empty()) {
            if indexes.iter().all(|index| index.table != first.table || index.name != first.index) {
                indexes.push(index(
                    first,
                    &Vec::from_iter(all.iter().copied().filter(|(_, it)| it.is_in_index_of(first))),
                ));
            }
        }
        indexes
    }
}

fn index(first: &RecordLock, locks: &[(usize, &RecordLock)]) -> Index {
    let logged = locks.iter().flat_map(|(_, lock)| &lock.records);
    let keys = BTreeMap::from_iter(logged.filter_map(|it| Some((&it.fields, (it.key.clone()?, it.is_deleted)))));
    let unknown = || Record { label: "…".to_owned(), is_deleted: false };
    let mut records: Vec<Record> = Vec::new();
    for (label, is_deleted) in keys.into_values() {
        if records.iter().all(|record| record.label != label) {
            records.extend([unknown(), Record { label, is_deleted }]);
        }
    }
    records.push(unknown());

    let mut index = Index { table: first.table.clone(), name: first.index.clone(), records, locks: Vec::new() };
    for (session, lock) in locks {
        for record in &lock.records {
            let position = index.records.iter().position(|own| Some(&own.label) == record.key.as_ref());
            let drawn = locks::logged(*session, lock, &index, position.unwrap_or(index.records.len()));
            index.locks.push(drawn);
        }
    }
    index
}
