//! The answer for a property that may hold only because of an omission in the file, or an assumption of the model.
//!
//! Only a note has a line, which its reader can shift to that of a Markdown document. A sentence names the statement instead.

use super::{doubts, split, words};
use crate::answer::Note;
use crate::run::{Design, Outcome, StatementReport, Trace};
use crate::search::Property;
use faultline_text::{Text, say};

const IGNORED_REFERENCE: Text = Text::new(
    "Not as written, but MySQL 8.4 ignores REFERENCES in a column's definition, and a foreign key takes more locks. Write FOREIGN KEY (…) REFERENCES …, or choose PostgreSQL.",
    "按目前的写法不会，但 MySQL 8.4 会忽略列定义中的 REFERENCES，而真正的外键会加更多的锁。请写 FOREIGN KEY (…) REFERENCES …，或切换到 PostgreSQL。",
);

pub(super) struct Caveats<'d> {
    design: &'d Design<'d>,
    ineffective: Vec<Ineffective>,
    plans: Vec<Note>,
    /// Those about values, which can change any verdict.
    values: Vec<Note>,
    split: Option<Note>,
}

/// A statement that fails or matches no row when its session runs alone.
struct Ineffective {
    session: usize,
    command: usize,
    error: Option<Text>,
}

impl<'d> Caveats<'d> {
    /// `alone` has a run of each session by itself.
    pub fn of(design: &'d Design, alone: &[Trace]) -> Caveats<'d> {
        let reports = alone.iter().flat_map(Trace::reports);
        let mut values = doubts::results(design);
        values.extend(doubts::collation(design, alone));
        values.extend(design.workload.doubts.clone());
        Caveats {
            design,
            ineffective: reports.filter_map(|(_, report)| Ineffective::of(design, report)).collect(),
            plans: doubts::plans(design, alone),
            values,
            split: split::warning(design),
        }
    }

    pub fn notes(&self) -> impl Iterator<Item = Note> {
        let ineffective = self.ineffective.iter().filter_map(|it| it.note(self.design));
        ineffective.chain(self.plans.iter().chain(&self.values).chain(&self.split).cloned())
    }

    pub fn doubt(&self, property: Property) -> Option<Text> {
        let is_concurrent = self.design.sessions.len() > 1;
        let (answer, doubt) = match property {
            Property::NoDeadlock | Property::Serializable if !is_concurrent => return None,
            Property::NoDeadlock => (
                Text::new("Not in the model, but possibly on a server", "模型中未发现死锁，但真实数据库上仍有可能"),
                self.plans.first().or(self.values.first()),
            ),
            Property::Assertion(_) | Property::Serializable => {
                (Text::new("In the model, yes", "模型中是"), self.values.first())
            }
        };
        let text = &doubt?.text;
        Some(say!("{answer}. {text}", "{answer:#}。{text:#}"))
    }

    pub fn omission(&self, property: Property) -> Option<Text> {
        let design = self.design;
        match property {
            Property::Serializable => {
                let text = &self.split.as_ref()?.text;
                Some(say!("Only as separate transactions: {text}", "仅就各个独立的事务而言是：{text:#}"))
            }
            Property::NoDeadlock if design.sessions.len() > 1 => autocommit(design)
                .or_else(|| self.ineffective.iter().find_map(|it| it.failure(design)))
                .or_else(|| self.ineffective.iter().find_map(|it| it.missing_row(design)))
                .or(design.workload.has_ignored_reference.then_some(IGNORED_REFERENCE)),
            _ => None,
        }
    }
}

impl Ineffective {
    fn of(design: &Design, report: &StatementReport) -> Option<Ineffective> {
        let StatementReport { session, command: Some(command), outcome: Outcome::Finished(ref result) } = *report
        else {
            return None;
        };
        if let Ok(reply) = result {
            let rest = &design.sessions[session].commands[command..];
            let table = rest[0].query()?.table;
            // Finding nothing is the point of a check before an insert.
            if reply.count > 0 || rest.iter().any(|it| it.inserted_table() == Some(table)) {
                return None;
            }
        }

        let error = report.error().map(|error| words::error(design.schema().engine, error));
        Some(Ineffective { session, command, error })
    }

    fn note(&self, design: &Design) -> Option<Note> {
        let command = design.command(self.session, self.command);
        let text = match &self.error {
            Some(error) => say!(
                "This statement gets {error} even when its session runs alone.",
                "即使单独执行这个会话，这条语句也会遇到{error:#}。"
            ),
            // An empty table has its own note.
            None if design.database.committed(command.query()?.table).is_empty() => return None,
            None => Text::new(
                "This statement matches no row when its session runs alone. If it should, add that row to the setup.",
                "单独执行这个会话时，这条语句匹配不到任何行。如果本应匹配，请在初始数据中加上这一行。",
            ),
        };
        Some(Note::new((!command.is_added()).then_some(command.line), text))
    }

    /// An error that needs no concurrency can keep the rest of its transaction from ever running.
    fn failure(&self, design: &Design) -> Option<Text> {
        let error = self.error.as_ref()?;
        let statement = words::statement(design, self.session, self.command);
        Some(say!(
            "Not as written, but {statement} gets {error} even when its session runs alone. If it should succeed, correct it or the rows.",
            "按目前的写法不会，但即使单独执行会话，{statement:#}也会遇到{error:#}。如果它本应成功，请修改语句或数据。"
        ))
    }

    /// Deadlock reports often come without their rows.
    fn missing_row(&self, design: &Design) -> Option<Text> {
        let query = design.command(self.session, self.command).query()?;
        if query.locking().is_none() || design.commands().any(|it| it.inserted_table() == Some(query.table)) {
            return None;
        }

        let statement = words::statement(design, self.session, self.command);
        Some(say!(
            "Not with these rows, but {statement} matches none of them when its session runs alone. If it should, add that row to the setup.",
            "按目前的数据不会，但单独执行会话时，{statement:#}匹配不到任何记录。如果本应匹配，请补上初始数据。"
        ))
    }
}

fn autocommit(design: &Design) -> Option<Text> {
    let mut sessions = design.sessions.iter().filter(|session| {
        !session.has_begin() && session.commands.iter().filter(|command| command.locks()).count() > 1
    });
    let name = words::session_name(&sessions.next()?.name);
    let lack = if sessions.next().is_some() {
        say!("{name} has no BEGIN, nor has another session", "{name:#}等会话没有 BEGIN")
    } else {
        say!("{name} has no BEGIN", "{name:#}没有 BEGIN")
    };
    Some(say!(
        "Not as written, but {lack}, so each statement releases its locks at once. Add BEGIN if they are one transaction.",
        "按目前的写法不会，但{lack:#}，每条语句执行完就释放锁。如果它们属于同一个事务，请加上 BEGIN。"
    ))
}
