//! The statements that match no row, and what they could do with one. Deadlock reports often come without their rows.

use crate::run::{Design, Outcome, Reply, Trace, execute_alone};
use crate::schedule::Schedule;
use crate::variants::is_run_twice;
use crate::workload::Command;
use faultline_database::{
    Access, Action, Column, Datum, Engine, Expression, Function, Initial, Isolation, OnConflict, Operator, PRIMARY,
    Plan, Projection, Query, Statement,
};

/// A session's command that searches a table.
#[derive(Clone, Copy)]
pub(super) struct Search<'d> {
    design: &'d Design<'d>,
    pub session: usize,
    pub position: usize,
    /// One of the command's queries.
    pub query: &'d Query,
}

impl<'d> Search<'d> {
    /// Every query of every command, including inserts.
    pub fn all(design: &'d Design) -> impl Iterator<Item = Search<'d>> {
        design.sessions.iter().enumerate().flat_map(move |(session, own)| {
            own.commands.iter().enumerate().flat_map(move |(position, command)| {
                command.statement.queries().iter().map(move |query| Search { design, session, position, query })
            })
        })
    }

    /// Those that match no row of the setup, and none that a session writes. `alone` has a run of each session by itself.
    pub fn unmatched(design: &'d Design, alone: &[Trace]) -> Vec<Search<'d>> {
        let mut serial = None;
        let mut unmatched = Vec::new();
        for (before, report) in alone.iter().flat_map(Trace::reports) {
            let (Some(position), Outcome::Finished(Ok(reply))) = (report.command, &report.outcome) else { continue };
            let session = report.session;
            let statement = &design.command(session, position).statement;
            let Some(query) = statement.queries().iter().find(|it| !is_insert(it)) else { continue };
            let is_summary = query.projection.as_ref().is_some_and(Projection::is_summary);
            if reply.count > 0 && !is_summary {
                continue;
            }

            let serial = serial.get_or_insert_with(|| Trace::shown(design, &Schedule::default()).ok());
            let runs = Vec::from_iter(alone.iter().chain(&*serial));
            let search = Search { design, session, position, query };
            if !search.may_match(&statement.bound(before.variables(session)), &runs) {
                unmatched.push(search);
            }
        }
        unmatched
    }

    pub fn command(self) -> &'d Command {
        self.design.command(self.session, self.position)
    }

    /// Whether a row that it matched could be part of a cycle of waits.
    pub(crate) fn may_deadlock(self) -> bool {
        let is_rival = |other: Search| {
            let is_near = other.query.table == self.query.table || self.is_related(other);
            (self.may_share_row(other) || (is_near && self.reaches_other_rows()))
                && self.locks(other.command())
                && other.takes_several_locks()
        };
        self.locks(self.command()) && self.takes_several_locks() && self.others().any(is_rival)
    }

    /// Whether another session could write a row that it matched, or see its write.
    pub fn may_conflict(self) -> bool {
        self.others().any(|other| !(self.query.is_select() && other.query.is_select()) && self.may_share_row(other))
    }

    fn others(self) -> impl Iterator<Item = Search<'d>> {
        let meets_itself = self.design.sessions.len() == 1 && is_concurrent(self.design);
        Search::all(self.design).filter(move |other| other.session != self.session || meets_itself)
    }

    fn may_match(self, statement: &Statement, runs: &[&Trace]) -> bool {
        let Statement::Query(query) = statement else {
            // An `INSERT … SELECT` finds nothing on purpose if it has `NOT EXISTS`, or ignores a duplicate.
            if statement.queries().first().is_some_and(is_insert) {
                return !self.design.database.committed(self.query.table).is_empty()
                    || statement.queries().iter().filter(|it| it.table == self.query.table).any(is_insert);
            }
            let ends = [&self.design.database].into_iter().chain(runs.iter().map(|run| &run.last.database));
            return ends.cloned().any(|mut it| execute_alone(&mut it, statement.clone()).is_ok_and(|it| it.count > 0));
        };

        // A condition without a column, such as `@n > 1`, is a branch of the application.
        let conditions = query.conjuncts().into_iter().filter(|it| !it.reads_only(&|_| false)).cloned().collect();
        let query = Query { conditions, ..Query::new(query.table, Action::Select(None)) };
        let rows = self.design.database.committed(query.table);
        rows.iter().any(|row| query.matches(self.design.schema(), row) != Ok(false))
            || runs.iter().any(|run| self.matches_write(&query, run))
    }

    /// Finding nothing is the point of a check before an insert. But no session looks for a key that it has yet to generate.
    fn matches_write(self, query: &Query, run: &Trace) -> bool {
        let schema = self.design.schema();
        let columns = &schema.tables[query.table].columns;
        let key = columns.iter().find(|it| it.initial == Initial::Generated).map(|it| it.column());
        let key = key.filter(|it| query.searches(it));

        let mut own_keys = Vec::new();
        for (frame, (_, transition)) in run.frames.iter().enumerate() {
            for report in &transition.reports {
                let Outcome::Finished(Ok(Reply { generated, .. })) = &report.outcome else { continue };
                let written = report.command.and_then(|it| self.design.command(report.session, it).query());
                if written.is_none_or(|it| it.is_select() || it.table != query.table) {
                    continue;
                }
                if report.session == self.session && report.command > Some(self.position) {
                    own_keys.extend(generated.iter().copied().map(Datum::Int));
                }

                let mut rows = run.after(frame).database.versions(query.table);
                rows.retain(|row| key.as_ref().is_none_or(|key| !own_keys.contains(key.of(row))));
                if rows.iter().any(|row| query.matches(schema, row) != Ok(false)) {
                    return true;
                }
            }
        }
        false
    }

    fn is_innodb(self) -> bool {
        self.design.schema().engine == Engine::InnoDb
    }

    fn strongest_level(self) -> Isolation {
        self.design.commands().filter_map(Command::chosen_level).fold(self.design.schema().isolation, Isolation::max)
    }

    fn locks(self, command: &Command) -> bool {
        command.locks()
            || (command.query().is_some() && self.is_innodb() && self.strongest_level() == Isolation::Serializable)
    }

    /// Whether its session can wait for one lock while it holds another.
    fn takes_several_locks(self) -> bool {
        let Search { design, session, position, query } = self;
        let commands = &design.sessions[session].commands;
        let is_last = |position: &usize| !design.is_in_transaction(session, *position);
        let start = (0..position).rfind(is_last).map_or(0, |last| last + 1);
        let end = (position..commands.len()).find(is_last).map_or(commands.len(), |last| last + 1);

        let plan = Plan::of(design.schema(), query);
        let is_one_record = plan.finds_one_row() && (!self.is_innodb() || plan.access() == Access::Index(PRIMARY));
        let has_other_entries = self.is_innodb() && !query.is_select() && self.has_secondary_index();
        commands[start..end].iter().filter(|it| self.locks(it)).count() > 1
            || commands.iter().any(|it| matches!(it.statement, Statement::Advisory(_)))
            || matches!(self.command().statement, Statement::Compound(_))
            || !is_one_record
            || (has_other_entries && query.may_leave_deleted_records(design.schema()))
            || self.reaches_other_rows()
    }

    fn has_secondary_index(self) -> bool {
        self.design.schema().tables[self.query.table].indexes().len() > 1
    }

    /// Whether writing a row can make it wait elsewhere: for a foreign key, a unique key or a gap.
    fn reaches_other_rows(self) -> bool {
        let schema = self.design.schema();
        let table = self.query.table;
        let is_changed = |column: &Column| self.query.may_change(schema, column);
        let has_gap_locks = self.is_innodb() && self.strongest_level() >= Isolation::RepeatableRead;
        if self.query.action == Action::Delete {
            return schema.foreign_keys.iter().any(|key| key.parent.table == table)
                || (has_gap_locks && self.has_secondary_index());
        }

        let indexes = schema.tables[table].indexes().iter().filter(|index| index.is_unique || has_gap_locks);
        let references = schema.foreign_keys.iter().map(|key| &key.child).filter(|child| child.table == table);
        indexes.flat_map(|it| &it.columns).chain(references.flat_map(|it| &it.columns)).any(is_changed)
    }

    fn is_related(self, other: Search) -> bool {
        let [ours, theirs] = [self.query.table, other.query.table];
        let mut keys = self.design.schema().foreign_keys.iter().map(|key| [key.parent.table, key.child.table]);
        keys.any(|ends| ends == [ours, theirs] || ends == [theirs, ours])
    }

    fn may_share_row(self, other: Search) -> bool {
        if other.query.table != self.query.table || matches!(other.query.action, Action::Insert(_, OnConflict::Fail)) {
            return false;
        }
        let columns = &self.design.schema().tables[self.query.table].columns;
        !columns.iter().map(|it| it.column()).any(|column| match (self.values(&column), other.values(&column)) {
            (Some(ours), Some(theirs)) => ours.iter().all(|it| !theirs.contains(it)),
            _ => false,
        })
    }

    /// The only values of a column in the rows that it can lock. InnoDB locks all that its index finds.
    fn values(self, column: &Column) -> Option<Vec<Datum>> {
        let schema = self.design.schema();
        let table = &schema.tables[self.query.table];
        let plan = Plan::of(schema, self.query);
        let narrows = |index: usize| {
            let columns = &table.indexes()[index].columns;
            columns.first() == Some(column) || (plan.finds_one_row() && columns.contains(column))
        };
        let is_narrowed = !self.is_innodb()
            || (matches!(plan.access(), Access::Index(index) if narrows(index)) && !plan.is_full_scan());
        if !is_narrowed || !matches!(self.command().statement, Statement::Query(_)) {
            return None;
        }

        let stored = |value: &Expression| match value {
            Expression::Constant(value) => table.definition(column)?.kind.stored(schema.engine, value.clone()).ok(),
            _ => None,
        };
        self.query.conjuncts().into_iter().find_map(|condition| match (condition, condition.arguments()) {
            (
                Expression::Call(Function::Compare(Operator::Equal) | Function::In, _),
                [Expression::Column(own), values @ ..],
            ) if own == column => values.iter().map(stored).collect(),
            _ => None,
        })
    }
}

/// A single statement asks which locks it takes, and its copy would take them in the same order.
pub(super) fn is_concurrent(design: &Design) -> bool {
    design.sessions.len() > 1
        || (is_run_twice(design) && design.commands().filter(|it| it.query().is_some()).count() > 1)
}

pub(super) fn is_insert(query: &Query) -> bool {
    matches!(query.action, Action::Insert(..))
}
