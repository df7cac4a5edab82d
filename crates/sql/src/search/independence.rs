//! Partial-order reduction: the commands that commute with everything that the other sessions can do.
//!
//! A session whose next step belongs to one takes it at once, and no other order is tried. That keeps every deadlock and
//! every final state, which are all that the properties depend on.
//!
//! A query is independent if its [`Footprint`] conflicts with no other session's. These cases need more:
//!
//! - A value that only a run knows makes the footprint the whole table.
//! - A statement that takes a transaction's snapshot is independent only if the later reads are too.
//! - In PostgreSQL, a write is not independent if a later scan could tell from the heap's order when it ran.
//! - At PostgreSQL's serializable level, only transactions on different tables are independent, because a commit can
//!   fail another at any statement.
//! - A footprint has no advisory locks. A statement on one is never independent, and neither is a `COMMIT` or a
//!   `ROLLBACK` of its session. If faults are allowed, that session is not reduced at all.
//! - With `ROLLBACK TO SAVEPOINT` in any session, no session is reduced.
//!
//! `tests/sql/reduction.rs` compares the verdicts with those of the full search, on random
//! sessions.

use crate::run::{Design, State};
use crate::schedule::Move;
use crate::workload::Command;
use faultline_database::{Action, Engine, Footprint, Isolation, Statement};
use std::ops::Range;

pub(crate) struct Independence {
    /// For each session and command, whether it is independent.
    commands: Vec<Vec<bool>>,
    /// Likewise, whether it may read uncommitted rows.
    dirty_reads: Vec<Vec<bool>>,
    is_reduced: bool,
}

/// One session's commands, with their footprints.
struct Analysis<'a> {
    design: &'a Design<'a>,
    session: usize,
    commands: &'a [Command],
    footprints: &'a [Footprint],
    /// Of all other sessions.
    others: Footprint,
    levels: &'a [Isolation],
}

impl Independence {
    /// Only the commands that touch no data, such as `BEGIN`.
    pub fn trivial(design: &Design) -> Independence {
        Independence {
            commands: each_command(design, Command::is_independent),
            dirty_reads: Vec::new(),
            is_reduced: false,
        }
    }

    pub fn of(design: &Design) -> Independence {
        // After a rollback to a savepoint, InnoDB's undone inserts leave gap locks, and a session may skip commands.
        if design.sessions.len() == 1 || design.commands().any(|it| matches!(it.statement, Statement::Restore(_))) {
            return Independence::trivial(design);
        }

        let levels =
            Vec::from_iter(design.commands().filter_map(Command::chosen_level).chain([design.schema().isolation]));
        let statements = Vec::from_iter(design.commands().map(|command| &command.statement));
        let all = Footprint::of_all(&design.database, &statements, levels.contains(&Isolation::Serializable));

        let mut start = 0;
        let mut sessions = Vec::new();
        for (session, own) in design.sessions.iter().enumerate() {
            let range = start..start + own.commands.len();
            let mut others = Footprint::default();
            for footprint in all[..range.start].iter().chain(&all[range.end..]) {
                others.add(footprint);
            }

            start = range.end;
            let analysis =
                Analysis { design, session, commands: &own.commands, footprints: &all[range], others, levels: &levels };
            sessions.push(analysis.independent());
        }

        let allows_dirty_reads =
            design.schema().engine == Engine::InnoDb && levels.contains(&Isolation::ReadUncommitted);
        let dirty_reads = each_command(design, |command| {
            allows_dirty_reads && command.statement.queries().iter().any(|query| query.action == Action::Select(None))
        });
        Independence { commands: sessions, dirty_reads, is_reduced: true }
    }

    pub fn has(&self, session: usize, command: usize) -> bool {
        self.commands[session].get(command) == Some(&true)
    }

    /// Whether the search may leave out more than the orders of trivial commands.
    pub fn is_reduced(&self) -> bool {
        self.is_reduced
    }

    pub fn may_read_dirty(&self, session: usize, command: usize) -> bool {
        self.dirty_reads.get(session).is_none_or(|commands| commands[command])
    }

    /// Whether the search must try a move. Purge changes only locks, and the last session's locks block nobody.
    pub fn needs(&self, state: &State, next: Move) -> bool {
        !(self.is_reduced && matches!(next, Move::Purge | Move::PurgeRow(_)) && state.is_serial())
    }
}

fn each_command(design: &Design, test: impl Fn(&Command) -> bool) -> Vec<Vec<bool>> {
    design.sessions.iter().map(|session| session.commands.iter().map(&test).collect()).collect()
}

impl Analysis<'_> {
    fn independent(&self) -> Vec<bool> {
        let has_advisory = self.commands.iter().any(|command| matches!(command.statement, Statement::Advisory(_)));
        // A broken connection releases an advisory lock, so it matters between which two statements it breaks.
        if has_advisory && self.design.faults > 0 {
            return self.commands.iter().map(Command::is_independent).collect();
        }

        let is_postgres = self.design.schema().engine == Engine::Postgres;
        let is_disjoint = Vec::from_iter((0..self.commands.len()).map(|position| self.is_disjoint(position)));
        let mut independent = Vec::new();
        for (position, command) in self.commands.iter().enumerate() {
            let is_alone = !has_advisory && self.transaction(position).all(|other| is_disjoint[other]);
            independent.push(match command.statement {
                _ if command.is_independent() => true,
                // Another transaction's commit can doom this one at any of its statements.
                _ if is_postgres && self.levels.contains(&Isolation::Serializable) => is_alone,
                Statement::Commit | Statement::Rollback => is_alone,
                Statement::Query(_) | Statement::Compound(_) => {
                    is_disjoint[position] && !(is_postgres && self.reorders_heap(position))
                }
                _ => false,
            });
        }
        independent
    }

    /// The positions of the commands in the same transaction.
    fn transaction(&self, position: usize) -> Range<usize> {
        let is_last = |position: &usize| !self.design.is_in_transaction(self.session, *position);
        let start = (0..position).rfind(is_last).map_or(0, |last| last + 1);
        start..(position..self.commands.len()).find(is_last).map_or(self.commands.len(), |last| last + 1)
    }

    fn is_disjoint(&self, position: usize) -> bool {
        let footprint = &self.footprints[position];
        let transaction = self.transaction(position);
        let is_innodb = self.design.schema().engine == Engine::InnoDb;
        let earlier = &self.footprints[..transaction.start];
        if footprint.conflicts_with(&self.others)
            || (is_innodb && earlier.iter().any(|it| footprint.meets_removals(it)))
        {
            return false;
        }

        // A snapshot decides what the later reads see, and holds off InnoDB's purge.
        let surely_has_snapshot = (transaction.start..position).any(|it| {
            self.uses_snapshot(it)
                && self.footprints[it].has_scans()
                && matches!(self.commands[it].statement, Statement::Query(_))
        });
        let keeps_snapshot =
            self.levels.iter().any(|level| *level >= Isolation::RepeatableRead) && transaction.len() > 1;
        if !self.uses_snapshot(position) || surely_has_snapshot || !keeps_snapshot {
            return true;
        }
        let mut later = (position..transaction.end).filter(|it| self.uses_snapshot(*it));
        let may_purge = is_innodb && self.design.has_server_choices();
        !may_purge && !later.any(|it| self.footprints[it].conflicts_with(&self.others))
    }

    fn uses_snapshot(&self, position: usize) -> bool {
        let statement = &self.commands[position].statement;
        match (self.design.schema().engine, statement) {
            (_, Statement::Begin(begin)) => begin.takes_snapshot,
            (Engine::InnoDb, _) => statement.queries().iter().any(|query| query.action == Action::Select(None)),
            (Engine::Postgres, _) => !statement.queries().is_empty(),
        }
    }

    /// A write moves its row to the end of the heap. A later scan of it and of another session's row can tell which came first.
    fn reorders_heap(&self, position: usize) -> bool {
        let write = &self.footprints[position];
        let later = &self.footprints[position + 1..];
        later
            .iter()
            .any(|scan| scan.has_several_rows() && scan.conflicts_with(&self.others) && scan.conflicts_with(write))
    }
}
