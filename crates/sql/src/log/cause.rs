//! The causes that a log shows by itself.

use super::outline::{Outline, Verb};
use super::{Log, Party, Place, Purpose, RecordLock, Request};
use crate::answer::{Advice, Span};
use crate::explain::advice;
use crate::explain::cause::Cause;
use faultline_database::{Engine, Schema};
use faultline_text::{Text, say};

/// The table, and a handler for each of two indexes.
const MERGE_TABLES_MIN: u32 = 3;

pub(super) enum Diagnosis {
    /// The log shows that it accounts for every wait.
    Settled(Cause),
    /// The likeliest first. There may be none.
    Likely(Vec<Cause>),
}

impl Diagnosis {
    fn new(cause: Cause, is_settled: bool) -> Diagnosis {
        if is_settled { Diagnosis::Settled(cause) } else { Diagnosis::Likely(vec![cause]) }
    }

    fn causes(&self) -> &[Cause] {
        match self {
            Diagnosis::Settled(cause) => std::slice::from_ref(cause),
            Diagnosis::Likely(causes) => causes,
        }
    }

    pub fn text(&self) -> Option<Text> {
        let (first, others) = self.causes().split_first()?;
        if let Diagnosis::Settled(cause) = self {
            return Some(cause.text());
        }

        let first = first.description();
        let mut text = say!("The likely cause is {first}", "原因很可能是{first:#}");
        for other in others.iter().map(Cause::description) {
            text = say!("{text} Another likely cause is {other}", "{text:#}另一个可能的原因是{other:#}");
        }
        Some(text)
    }

    pub fn remedies(&self) -> Vec<Advice> {
        let mut remedies = Vec::from_iter(self.causes().iter().map(advice::usual));
        remedies.dedup();
        remedies
    }
}

impl Log {
    /// Whether the cycle seems to need a statement that uses several indexes at once, which the model never does.
    pub fn needs_index_merge(&self) -> bool {
        matches!(self.diagnosis(None).causes(), [Cause::IndexMerge { .. }, ..])
    }

    /// A schema adds the foreign key that may have taken a shared lock.
    pub(super) fn diagnosis(&self, schema: Option<&Schema>) -> Diagnosis {
        match self.engine {
            Engine::InnoDb => self.innodb_diagnosis(schema),
            Engine::Postgres => self.postgres_diagnosis(),
        }
    }

    fn innodb_diagnosis(&self, schema: Option<&Schema>) -> Diagnosis {
        let requests: Option<Vec<&RecordLock>> = self.parties.iter().map(Party::record_request).collect();
        let Some(requests) = requests else { return self.table_lock() };

        let mut checks = Vec::from_iter(self.parties.iter().filter_map(hidden_check));
        let are_all_checks = checks.len() == self.parties.len();
        checks.sort();
        checks.dedup();
        let is_one_check = are_all_checks && checks.len() == 1;

        let visible = self.visible_cause(&requests, schema);
        let is_in_one_index = requests.iter().all(|request| request.is_in_index_of(requests[0]));
        // Neither a merge nor a check explains why the records of one index are locked in different orders.
        let is_order = is_in_one_index && visible.causes() == [Cause::Order];

        let mut causes = checks;
        if is_order {
            causes.push(Cause::Order);
        }
        causes.extend(self.index_merge());
        match &causes[..] {
            [] | [Cause::Order] => return visible,
            [_] if is_one_check => return Diagnosis::Settled(causes.remove(0)),
            _ => {}
        }
        if self.queues_behind_own_waiter() {
            causes.push(Cause::Queue);
        }
        Diagnosis::Likely(causes)
    }

    /// From the locks alone, whichever statements have asked for them.
    fn visible_cause(&self, requests: &[&RecordLock], schema: Option<&Schema>) -> Diagnosis {
        let granted = self.granted_obstacles();
        let are_all_granted = granted.len() == self.parties.len();
        let are_shared = !granted.is_empty() && granted.iter().all(|lock| !lock.is_exclusive);
        let are_all_exclusive = are_all_granted && granted.iter().all(|lock| lock.is_exclusive);
        let is_queued = self.queues_behind_own_waiter();

        match requests.iter().filter(|request| request.span == Span::InsertIntention).count() {
            0 if is_queued => return Diagnosis::new(Cause::Queue, !self.is_abridged),
            0 => {}
            inserts if inserts == requests.len() => {
                return Diagnosis::Settled(if are_shared { Cause::SharedGap } else { Cause::Gap });
            }
            _ if is_queued => return Diagnosis::Likely(vec![Cause::Gap, Cause::Queue]),
            _ => return Diagnosis::Likely(vec![Cause::Gap]),
        }

        let first = requests[0];
        if let Some(other) = requests.iter().find(|it| it.is_in_table_of(first) && it.index != first.index) {
            // A transaction that holds the row's shared lock is on the way to its exclusive one, through the other index.
            if granted.iter().any(|lock| lock.index == "PRIMARY" && !lock.is_exclusive) {
                return Diagnosis::Likely(vec![upgrade_of(&first.table, schema)]);
            }
            let cause = Cause::TwoIndexes(first.index.clone(), other.index.clone());
            return Diagnosis::new(cause, are_all_granted && requests.len() == 2);
        }

        // Even without their dumps, exclusive locks that are granted together must be on different records.
        if are_all_exclusive || requests.iter().any(|request| request.shares_record_with(first) == Some(false)) {
            return Diagnosis::new(Cause::Order, are_all_exclusive);
        }
        let is_one_record = requests.iter().all(|request| request.shares_record_with(first) == Some(true));
        if are_shared || is_one_record {
            let are_on_record = granted.iter().all(|lock| lock.span == Span::Record);
            let cause = upgrade_of(&first.table, schema.filter(|_| are_on_record));
            return Diagnosis::new(cause, are_shared && is_one_record && !self.is_abridged);
        }
        Diagnosis::Likely(vec![Cause::Order])
    }

    /// Whether a party holds a record exclusively, and yet waits there, behind the request of the party that it blocks.
    fn queues_behind_own_waiter(&self) -> bool {
        let [one, other] = &self.parties[..] else { return false };
        let (Some(one), Some(other)) = (one.record_request(), other.record_request()) else { return false };
        let [granted] = self.granted_obstacles()[..] else { return false };
        let has_queue = (0..2).filter_map(|waiter| self.obstacle(waiter)).any(|lock| lock.is_waiting);
        let are_inserts = [one, other].iter().all(|request| request.span == Span::InsertIntention);
        granted.is_exclusive
            && granted.span != Span::Gap
            && !are_inserts
            && one.shares_record_with(other).unwrap_or(has_queue)
    }

    fn granted_obstacles(&self) -> Vec<&RecordLock> {
        let obstacles = (0..self.parties.len()).filter_map(|waiter| self.obstacle(waiter));
        obstacles.filter(|lock| !lock.is_waiting).collect()
    }

    fn table_lock(&self) -> Diagnosis {
        let mut requests = self.parties.iter().map(|party| &party.request);
        if requests.clone().any(|request| matches!(request, Request::Table(lock) if lock.starts_with("AUTO-INC"))) {
            return Diagnosis::Settled(Cause::AutoIncrement);
        }
        Diagnosis::new(Cause::TableLock, requests.all(|request| matches!(request, Request::Table(_))))
    }

    /// A trigger can put further tables in use too, but it does not make a cycle through one table's secondary index.
    fn index_merge(&self) -> Option<Cause> {
        for party in self.parties.iter().filter(|party| party.tables_in_use >= Some(MERGE_TABLES_MIN)) {
            let Some(Outline { verb, table: Some(table), equalities }) = outline(party) else { continue };
            let requests = Vec::from_iter(self.parties.iter().filter_map(Party::record_request));
            let is_within_table = requests.iter().all(|it| it.table.eq_ignore_ascii_case(&table));
            let is_on_secondary = requests.iter().any(|it| it.index != "PRIMARY" && it.span != Span::InsertIntention);
            if verb != Verb::Insert && is_within_table && is_on_secondary {
                // A statement that is cut may have more conditions.
                let columns = if party.whole_sql().is_some() { equalities } else { Vec::new() };
                return Some(Cause::IndexMerge { table, columns });
            }
        }
        None
    }

    /// The log has the purpose of the victim's wait alone, so it settles no cause on rows.
    fn postgres_diagnosis(&self) -> Diagnosis {
        if let Request::Row(Some(Place { relation, purpose, .. })) = &self.parties[0].request {
            let relation = relation.clone();
            let check = match purpose {
                Purpose::UniqueKey => Some(Cause::DuplicateKey(Engine::Postgres, relation)),
                Purpose::ExclusionConstraint => Some(Cause::ExclusionConstraint(relation)),
                Purpose::ParentCheck => Some(Cause::ParentCheck(relation)),
                Purpose::ChildCheck => Some(Cause::ChildCheck(relation)),
                Purpose::Statement => None,
            };
            if let Some(check) = check {
                return Diagnosis::Likely(vec![check]);
            }
        }

        let requests = Vec::from_iter(self.parties.iter().map(|party| &party.request));
        if requests.iter().any(|request| matches!(request, Request::Table(_))) {
            self.table_lock()
        } else if requests.iter().all(|request| matches!(request, Request::Row(_) | Request::Queue(_))) {
            Diagnosis::Likely(vec![Cause::LockedRows])
        } else if requests.iter().any(|request| matches!(request, Request::Advisory(_))) {
            Diagnosis::Likely(vec![Cause::AdvisoryLock])
        } else {
            Diagnosis::Likely(Vec::new())
        }
    }
}

fn upgrade_of(table: &str, schema: Option<&Schema>) -> Cause {
    let Some(schema) = schema else { return Cause::Upgrade };
    for key in &schema.foreign_keys {
        let parent = &schema.tables[key.parent.table].name;
        if parent.eq_ignore_ascii_case(table) {
            let child = schema.tables[key.child.table].name.clone();
            return Cause::UpgradeOfParent { name: key.name.clone(), child, parent: parent.clone() };
        }
    }
    Cause::Upgrade
}

fn outline(party: &Party) -> Option<Outline> {
    party.statement.as_ref().map(|statement| Outline::of(&statement.sql))
}

/// A write to one table asks for a shared lock only to check a key.
fn hidden_check(party: &Party) -> Option<Cause> {
    let request = party.record_request().filter(|request| !request.is_exclusive)?;
    if party.tables_in_use != Some(1) {
        return None;
    }

    let Outline { verb, table, .. } = outline(party)?;
    let is_own_table = table?.eq_ignore_ascii_case(&request.table);
    match verb {
        Verb::Insert | Verb::Update if is_own_table => Some(Cause::DuplicateKey(Engine::InnoDb, request.index.clone())),
        Verb::Insert => Some(Cause::ParentCheck(request.table.clone())),
        Verb::Delete if !is_own_table => Some(Cause::ChildCheck(request.table.clone())),
        // An update of either table of a foreign key locks a row of the other.
        Verb::Update | Verb::Delete | Verb::Other => None,
    }
}
