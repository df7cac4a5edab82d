//! What keeps a property that holds from being a proof: an omission in the file, or an assumption of the model.
//!
//! Only a note has a line, which its reader can shift to that of a Markdown document. A sentence names the statement instead.

use super::missing_rows::{Search, is_concurrent, is_insert};
use super::{doubts, older_servers, split, words};
use crate::answer::{Note, Verdict};
use crate::run::{Design, StatementReport, Trace};
use crate::search::{Conclusion, Property};
use crate::workload::Session;
use faultline_text::{Text, say};

const IGNORED_REFERENCE: Text = Text::new(
    "MySQL 8.4 ignores REFERENCES in a column's definition, and a foreign key takes more locks. Write FOREIGN KEY (…) REFERENCES …, or choose PostgreSQL.",
    "MySQL 8.4 会忽略列定义中的 REFERENCES，而真正的外键会加更多的锁。请写 FOREIGN KEY (…) REFERENCES …，或切换到 PostgreSQL。",
);

pub(super) struct Caveats<'d> {
    design: &'d Design<'d>,
    all: Vec<Caveat>,
}

pub(super) struct Caveat {
    pub note: Note,
    /// What it does to `no-deadlock`, and to the other properties.
    for_deadlock: Option<Kind>,
    for_results: Option<Kind>,
}

/// The gravest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// A pass would mean nothing.
    Unchecked,
    /// The file may not say what its author means.
    Omission,
    /// A server may differ from the model.
    Doubt,
}

impl<'d> Caveats<'d> {
    /// `alone` has a run of each session by itself.
    pub fn of(design: &'d Design, alone: &[Trace]) -> Caveats<'d> {
        let unmatched = Search::unmatched(design, alone);
        let mut all = Vec::from_iter(design.sessions.iter().filter_map(|session| autocommit(design, session)));
        all.extend(alone.iter().flat_map(Trace::reports).filter_map(|(_, report)| failure(design, report)));
        all.extend(unmatched.iter().map(|search| missing_row(design, *search)));
        all.extend((0..design.schema().tables.len()).filter_map(|table| empty_table(design, table)));
        if design.workload.has_ignored_reference {
            all.push(Caveat::on_locks(Note::new(None, IGNORED_REFERENCE), Some(Kind::Omission)));
        }

        all.extend(doubts::plans(design, alone).into_iter().map(|note| Caveat::on_locks(note, Some(Kind::Doubt))));
        let values = doubts::results(design).into_iter().chain(doubts::collation(design, alone));
        all.extend(values.chain(design.workload.doubts.clone()).map(|note| Caveat::on_all(note, Kind::Doubt)));
        Caveats { design, all }
    }

    pub fn notes(&self) -> impl Iterator<Item = Note> {
        self.all.iter().map(|it| it.note.clone())
    }

    /// Those of a finished search without a violation, the gravest first.
    pub fn of_pass(&self, property: Property, conclusion: &Conclusion) -> Vec<(Kind, Note)> {
        let mut found = match conclusion {
            Conclusion::Holds => Vec::new(),
            Conclusion::Unclear(unclear) => vec![(Kind::Unchecked, split::unclear(unclear))],
            _ => return Vec::new(),
        };
        if !is_concurrent(self.design) && !matches!(property, Property::Assertion(_)) {
            return found;
        }

        for caveat in &self.all {
            let kind = if matches!(property, Property::NoDeadlock) { caveat.for_deadlock } else { caveat.for_results };
            found.extend(kind.map(|kind| (kind, caveat.note.clone())));
        }
        found.sort_by_key(|(kind, _)| *kind);
        found
    }

    pub fn verdict(&self, property: Property, conclusion: &Conclusion) -> Verdict {
        match self.of_pass(property, conclusion).first() {
            Some((Kind::Unchecked, _)) => Verdict::NotChecked,
            _ => conclusion.verdict(),
        }
    }

    /// What a proof does not cover.
    pub fn remark(&self, property: Property) -> Option<Note> {
        match property {
            Property::NoDeadlock => older_servers::deadlock(self.design).map(|text| Note::new(None, text)),
            _ => None,
        }
    }
}

impl Caveat {
    fn on_all(note: Note, kind: Kind) -> Caveat {
        Caveat { note, for_deadlock: Some(kind), for_results: Some(kind) }
    }

    fn on_locks(note: Note, kind: Option<Kind>) -> Caveat {
        Caveat { note, for_deadlock: kind, for_results: None }
    }
}

impl Kind {
    /// The answer to a property's question.
    pub fn sentence(self, property: Property, why: &Text) -> Text {
        let answer = match (self, property) {
            (Kind::Unchecked, _) => Text::new("Not checked", "未检查"),
            (Kind::Omission, Property::NoDeadlock) => Text::new("Not as written", "按目前的写法不会"),
            (Kind::Omission, _) => Text::new("As written, yes", "按目前的写法，是"),
            (Kind::Doubt, Property::NoDeadlock) => {
                Text::new("Not in the model, but possibly on a server", "模型中未发现死锁，但真实数据库上仍有可能")
            }
            (Kind::Doubt, _) => Text::new("In the model, yes", "模型中是"),
        };
        say!("{answer}. {why}", "{answer:#}。{why:#}")
    }
}

/// An error that needs no concurrency can keep the rest of its transaction from ever running.
fn failure(design: &Design, report: &StatementReport) -> Option<Caveat> {
    let position = report.command?;
    let error = words::error(design.schema().engine, report.error()?);
    let statement = words::statement(design, report.session, position);
    let text = say!(
        "{statement} gets {error} even when its session runs alone. If it should succeed, correct it or the rows.",
        "即使单独执行会话，{statement:#}也会遇到{error:#}。如果它本应成功，请修改语句或数据。"
    );
    let command = design.command(report.session, position);
    Some(Caveat::on_locks(Note::new((!command.is_added()).then_some(command.line), text), Some(Kind::Omission)))
}

fn missing_row(design: &Design, search: Search) -> Caveat {
    let statement = words::statement(design, search.session, search.position);
    let table = words::verbatim(&design.schema().tables[search.query.table].name);
    let may_deadlock = search.may_deadlock();
    let risk =
        if may_deadlock { Text::new(", which can hide a deadlock", "，这可能掩盖死锁") } else { Text::NONE };
    let text = say!(
        "{statement} matches no row of {table}{risk}. If it should match one, add that row to the setup.",
        "{statement:#}在{table:#}中匹配不到任何行{risk:#}。如果本应匹配，请在初始数据中加上这一行。"
    );
    Caveat {
        note: Note::new(Some(search.command().line), text),
        for_deadlock: may_deadlock.then_some(Kind::Unchecked),
        for_results: search.may_conflict().then_some(Kind::Omission),
    }
}

fn empty_table(design: &Design, table: usize) -> Option<Caveat> {
    let searches = Vec::from_iter(Search::all(design).filter(|it| it.query.table == table && !is_insert(it.query)));
    let first = searches.first().filter(|_| design.database.committed(table).is_empty())?;
    let name = words::verbatim(&design.schema().tables[table].name);
    let text = say!(
        "{name} starts without rows, and locks depend on the rows. If yours has some, insert a few before the first session.",
        "{name:#}一开始没有数据，而加哪些锁取决于数据。如果实际的表不是空的，请在第一个会话之前插入几行。"
    );
    let kind = searches.iter().any(|it| it.may_deadlock()).then_some(Kind::Omission);
    Some(Caveat::on_locks(Note::new(Some(first.command().line), text), kind))
}

fn autocommit(design: &Design, session: &Session) -> Option<Caveat> {
    if !is_concurrent(design) || session.has_begin() {
        return None;
    }

    let second = session.commands.iter().filter(|it| it.query().is_some()).nth(1)?;
    let name = words::session_name(&session.name);
    let text = say!(
        "{name} has no BEGIN, so each statement is a transaction of its own and releases its row locks at once. Add BEGIN if they belong together.",
        "{name:#}没有 BEGIN，所以每条语句都是独立的事务，执行完立即释放行锁。如果它们属于同一个事务，请加上 BEGIN。"
    );
    let would_hold_locks = session.commands.iter().filter(|command| command.locks()).count() > 1;
    Some(Caveat::on_locks(Note::new(Some(second.line), text), would_hold_locks.then_some(Kind::Omission)))
}
