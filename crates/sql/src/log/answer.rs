//! The answer for a log: by itself, with the steps that reproduce it, or beside the answer for sessions that do not.

use super::{Log, Logged, Outcome, RecordLock, Reproduction, Sessions, words};
use crate::answer::{Answer, Finding, Index, Record, Run, Status, Step, Wait};
use crate::explain::words::verbatim;
use crate::explain::{advice, finding, locks};
use crate::schedule::Schedule;
use faultline_database::{Isolation, Schema};
use faultline_text::{Text, say};
use std::collections::BTreeMap;

impl Log {
    /// From the log alone. `text` says why the model has not reproduced it.
    pub fn answer(
        &self,
        isolation: Option<Isolation>,
        schema: Option<&Schema>,
        text: Text,
        draft: Option<Text>,
    ) -> Answer {
        let run = self.run();
        let mut finding = finding::deadlock(self.sentence(), run.clone());
        finding.cycle = self.cycle();
        self.explain(&mut finding, schema);

        Answer {
            date: None,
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
            reproduction: Some(Reproduction { outcome: Outcome::OnlyLogged, text, draft }),
            origin: words::origin(self),
            excerpt: None,
            reading: Vec::new(),
            proposal: None,
            other_engine: None,
        }
    }

    /// The model's answer, under the log's own sentence and cycle.
    pub fn reproduced_by(&self, mut answer: Answer, text: Text, draft: Option<Text>) -> Answer {
        for Finding { sentence, cycle, .. } in &mut answer.findings {
            *sentence = self.sentence();
            *cycle = self.cycle();
        }
        answer.notes.extend(words::notes(self));

        let limits = words::limits(self);
        let scope = say!(
            "The steps are the model's, which can roll back another transaction than the server did. {limits}",
            "这些步骤来自模型，模型回滚的事务可能与数据库实际回滚的不同。{limits:#}"
        );
        let reproduction = Reproduction { outcome: Outcome::Reproduced, text, draft };
        Answer { scope, reproduction: Some(reproduction), origin: words::origin(self), ..answer }
    }

    /// The answer for sessions that do not reproduce the log, with what the log itself shows.
    pub fn beside(&self, mut answer: Answer, schema: &Schema, sessions: Sessions, text: Text) -> Answer {
        let diagnosis = self.diagnosis(Some(schema));
        let needs_advice = matches!(sessions, Sessions::OtherDeadlock | Sessions::Undecided);
        let event = self.event();
        let logged = Logged {
            sentence: say!("In the log, {event}.", "在日志中，{event:#}。"),
            cycle: self.cycle(),
            advice: if needs_advice { diagnosis.remedies() } else { Vec::new() },
            cause: diagnosis.text(),
        };

        answer.notes.extend(words::notes(self));
        let reproduction = Reproduction { outcome: Outcome::Separate(logged, sessions), text, draft: None };
        Answer { reproduction: Some(reproduction), origin: words::origin(self), ..answer }
    }

    fn sentence(&self) -> Text {
        let event = self.event();
        say!("Yes: in this log, {event}.", "会：在这份日志中，{event:#}。")
    }

    fn event(&self) -> Text {
        let names = Text::list(self.parties.iter().map(|party| verbatim(&party.name)));
        match self.victim.map(|victim| verbatim(&self.parties[victim].name)) {
            Some(victim) => {
                say!("{names} wait for each other, and {victim} is rolled back", "{names:#}互相等待，{victim:#}被回滚")
            }
            None => say!("{names} wait for each other", "{names:#}互相等待"),
        }
    }

    fn cycle(&self) -> Vec<Wait> {
        let mut waits = Vec::new();
        for (position, party) in self.parties.iter().enumerate() {
            waits.push(Wait {
                waiter: verbatim(&party.name),
                text: words::wait(self, position),
                is_victim: self.victim == Some(position),
            });
        }
        waits
    }

    /// Gives a finding the cause that the log itself shows, and the usual remedy for it.
    pub fn explain(&self, finding: &mut Finding, schema: Option<&Schema>) {
        let diagnosis = self.diagnosis(schema);
        finding.advice = diagnosis.remedies();
        finding.advice.push(advice::retry(self.engine));
        finding.cause = diagnosis.text();
    }

    fn run(&self) -> Run {
        let indexes = self.indexes();
        let cycle = self.cycle();
        let mut steps = Vec::new();
        for (session, party) in self.parties.iter().enumerate() {
            let blocker = verbatim(&self.blocker(session).name);
            let wait = Wait { text: say!("waits for {blocker}", "等待{blocker:#}"), ..cycle[session].clone() };
            let sql = party.statement.as_ref().map(|it| Vec::from_iter(it.sql.split_whitespace()).join(" "));
            steps.push(Step {
                session,
                line: party.statement.as_ref().map(|it| it.line),
                last_line: None,
                sql: sql.unwrap_or_else(|| "…".to_owned()),
                is_continued: false,
                is_minor: false,
                is_stand_in: false,
                status: if wait.is_victim { Status::Failed } else { Status::Waiting },
                result: wait.outcome(),
                lock_summary: words::held(self, &party.holds),
                locks: indexes.iter().flat_map(|it| &it.locks).filter(|it| it.session == session).cloned().collect(),
                indexes: indexes.clone(),
            });
        }

        Run {
            variant: None,
            order: Schedule::default(),
            steps,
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
            all.extend(party.record_request().map(|request| (session, request)));
        }

        let mut indexes: Vec<Index> = Vec::new();
        for (_, first) in all.iter().filter(|(_, lock)| !lock.records.is_empty()) {
            let table = self.table_name(first);
            if indexes.iter().all(|index| index.table != table || index.name != first.index) {
                indexes.push(index(
                    table,
                    first,
                    &Vec::from_iter(all.iter().copied().filter(|(_, it)| it.is_in_index_of(first))),
                ));
            }
        }
        indexes
    }
}

fn index(table: String, first: &RecordLock, locks: &[(usize, &RecordLock)]) -> Index {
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

    let mut index = Index { table, name: first.index.clone(), records, locks: Vec::new() };
    for (session, lock) in locks {
        for record in &lock.records {
            let position = index.records.iter().position(|own| Some(&own.label) == record.key.as_ref());
            let drawn = locks::logged(*session, lock, &index, position.unwrap_or(index.records.len()));
            index.locks.push(drawn);
        }
    }
    index
}
