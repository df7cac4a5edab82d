//! What a text's own sessions do beside a log: whether they reproduce it, and otherwise whether they can deadlock.

use faultline_database::{Isolation, Statement};
use faultline_sql::log::{Likeness, STAND_IN, Sessions};
use faultline_sql::workload::Command;
use faultline_sql::{Answer, NO_DEADLOCK, Options, SESSIONS_MAX, Verdict, Watch, Workload, check_against, level_title};
use faultline_text::{Text, say};

use super::reproduce::{Attempt, Miss, WITH_GUESSES, WITH_STAND_INS, not_reproduced};
use crate::script::begins_any;
use crate::{engines, reading};

/// The most earlier versions of the sessions to search.
const VERSIONS_MAX: usize = 40;
/// The most statements that a fix is assumed to have added at the start of a transaction: one for each wait of a cycle.
const ADDED_LOCKS_MAX: usize = SESSIONS_MAX;
/// The levels that applications run at.
const USUAL_LEVELS: [Isolation; 2] = [Isolation::RepeatableRead, Isolation::ReadCommitted];

impl Attempt {
    pub(super) fn with_own_sessions(&mut self, watch: &mut Watch) -> Result<Answer, Miss> {
        if let Some(reason) = self.beyond_model() {
            return Err(reason.into());
        }
        let workload = self.read("").map_err(|reason| {
            say!(
                "{reason} With only the tables beside the log, the sessions are drafted from it.",
                "{reason:#}如果只保留表结构和日志，会根据日志生成会话草稿。"
            )
        })?;
        self.use_schema(&workload.schema);

        if let Some(answer) = self.check(&workload, &self.options, self.budget, watch)? {
            return Ok(self.reproduced(answer, &workload, Text::NONE));
        }
        // A log does not name its level. Unless the user has, sessions that reach it at another one are not fixed.
        if self.options.isolation.is_none() && workload.schema.isolation == Isolation::RepeatableRead {
            let options = self.at(Isolation::ReadCommitted);
            if let Ok(Some(answer)) = self.check(&workload, &options, self.budget, watch) {
                let level = Text::new(
                    " They do so at read committed, which the server probably uses.",
                    "这需要读已提交级别，数据库使用的很可能就是它。",
                );
                return Ok(self.reproduced(answer, &workload, level));
            }
        }

        if let Some(reason) = self.unmodelled(&workload) {
            return Err(reason.into());
        }
        if !self.uses_logged_tables(&workload) {
            return Err(self.missing(&workload).into());
        }
        self.separately(&workload, watch)
    }

    fn at(&self, level: Isolation) -> Options {
        let mut options = self.options.clone();
        options.isolation = Some(level);
        options
    }

    fn reproduced(&self, mut answer: Answer, workload: &Workload, level: Text) -> Answer {
        // A draft that the user has appended is still a guess.
        let how = if self.mark_stand_ins(&mut answer, &workload.schema, &self.rest) {
            WITH_STAND_INS
        } else if self.log.has_keys() {
            Text::new(
                "in the model, your sessions reach the same cycle, on the records that the log shows.",
                "在模型中，你的会话会形成同一个环，涉及的记录与日志相同。",
            )
        } else {
            Text::new(
                "in the model, your sessions reach the same cycle. No key was read from the log, so none was compared.",
                "在模型中，你的会话会形成同一个环。没有从日志中读到键，因此没有比较键。",
            )
        };
        let keys = self.partial_keys();
        let text = say!("Reproduced: {how}{level}{keys}", "已复现：{how:#}{level:#}{keys:#}");
        let mut answer = self.log.reproduced_by(answer, text, None);
        reading::add(&mut answer, &self.rest);
        answer
    }

    fn uses_logged_tables(&self, workload: &Workload) -> bool {
        let mut used = Vec::new();
        for command in workload.sessions.iter().flat_map(|session| &session.commands) {
            used.extend(command.statement.queries().iter().map(|query| &workload.schema.tables[query.table].name));
        }
        let mut requests = self.log.parties.iter().filter_map(|party| party.record_request()).peekable();
        requests.peek().is_none() || requests.any(|lock| used.iter().any(|it| it.eq_ignore_ascii_case(&lock.table)))
    }

    /// Whether each session is no more than a logged statement, without the earlier ones that took the locks.
    fn has_only_logged_statements(&self, workload: &Workload) -> bool {
        let statements = self.log.parties.iter().filter_map(|party| party.statement.as_ref());
        let logged = Vec::from_iter(statements.flat_map(|statement| words(&statement.sql)));
        workload.sessions.iter().all(|session| match queries(&session.commands)[..] {
            [] => true,
            [only] => words(&session.commands[only].sql).all(|word| logged.contains(&word)),
            _ => false,
        })
    }

    /// Whether the sessions have every statement that the log has, apart from its values.
    fn runs_logged_statements(&self, workload: &Workload) -> bool {
        let commands = Vec::from_iter(workload.sessions.iter().flat_map(|session| &session.commands));
        let mut logged = self.log.parties.iter().filter_map(|party| party.whole_sql());
        logged.all(|sql| commands.iter().any(|command| words(&command.sql).eq(words(sql))))
    }

    /// The answer for the sessions alone, with the log beside it.
    fn separately(&self, workload: &Workload, watch: &mut Watch) -> Result<Answer, Miss> {
        let mut options = self.options.clone();
        if !options.properties.is_empty() && !options.properties.iter().any(|it| it == NO_DEADLOCK) {
            options.properties.push(NO_DEADLOCK.to_owned());
        }
        let mut answer =
            engines::answer(&self.rest, &options, self.budget, watch).map_err(|errors| self.refusal(&errors[0]))?;
        reading::add(&mut answer, &self.rest);
        // The deadlock has happened, and a guess must not take that answer away.
        if reading::is_inconclusive(&answer, &self.rest) {
            return Err(WITH_GUESSES.into());
        }
        if self.rest.iter().any(|line| line.text.contains(STAND_IN)) {
            answer.leave_unchecked(&Text::new(
                "The lines marked -- stand-in are guesses, so these sessions prove nothing. Replace each with your own statement.",
                "标有 -- stand-in 的语句是推测的，因此这些会话不能证明任何结论。请把它们换成你实际执行的语句。",
            ));
        }

        let (sessions, text) = match answer.findings.iter().find(|it| it.property == NO_DEADLOCK) {
            Some(finding) if finding.verdict == Verdict::Violated => {
                (Sessions::OtherDeadlock, self.other_deadlock(workload, watch))
            }
            Some(finding) if finding.verdict == Verdict::Verified && !finding.has_warning() => {
                self.without_deadlock(workload, answer.isolation, watch)
            }
            _ => (
                Sessions::Undecided,
                Text::new(
                    "The search did not find the logged deadlock in these sessions, but has not ruled it out.",
                    "搜索没有在这些会话中找到日志里的死锁，但也没有排除它。",
                ),
            ),
        };
        let is_like_log = self.runs_logged_statements(workload) || self.has_only_logged_statements(workload);
        if sessions == Sessions::NoDeadlock && is_like_log {
            // The server has shown that such sessions can deadlock, so a row or a statement may be missing.
            answer.leave_unchecked(&Text::new(
                "As written, these sessions cannot deadlock, but they still run the statements that did on the server. If you have fixed that, remove the log to check the sessions alone.",
                "按现在的写法，这些会话不会死锁，但它们仍在执行那些在数据库上发生过死锁的语句。如果你已经修复，请删除日志，单独检查这些会话。",
            ));
            let text = not_reproduced(&self.missing(workload));
            return Ok(self.log.beside(answer, &workload.schema, Sessions::Undecided, text));
        }
        Ok(self.log.beside(answer, &workload.schema, sessions, text))
    }

    fn other_deadlock(&self, workload: &Workload, watch: &mut Watch) -> Text {
        // Sample rows often have other keys than the server's.
        let mut requests = self.log.parties.iter().filter_map(|party| party.record_request());
        let key = requests.find_map(|request| request.records.first()?.key.as_ref());
        let alike = check_against(&self.log, Likeness::Indexes, workload, &self.options, self.small_budget(), watch);
        match (key, alike) {
            (Some(key), Ok(Some(_))) => say!(
                "Your sessions deadlock with the same waits on the same indexes as the log, but on other records. To reproduce it, use its keys, such as {key}.",
                "你的会话会发生死锁，等待的锁和索引都与日志相同，但涉及的记录不同。要复现日志，请改用其中的键，例如 {key}。"
            ),
            _ => Text::new(
                "Your sessions can deadlock, though the search did not find the log's cycle in them.",
                "你的会话会发生死锁，但搜索没有在其中找到日志里的那个环。",
            ),
        }
    }

    /// A check does not know the text's history, so it looks for a version of the sessions that has the logged deadlock.
    fn without_deadlock(&self, workload: &Workload, current: Isolation, watch: &mut Watch) -> (Sessions, Text) {
        let mut reproduces = |workload: &Workload, options: &Options| {
            matches!(self.check(workload, options, self.small_budget(), watch), Ok(Some(_)))
        };
        let fixed = |how: Text| {
            let text = say!(
                "Fixed: these sessions cannot deadlock. Your change prevents the logged deadlock, which would occur {how}.",
                "已修复：这些会话不会死锁。你的修改避免了日志中的死锁，{how:#}则会出现该死锁。"
            );
            (Sessions::Fixed, text)
        };

        let unleveled = without_levels(workload);
        for level in USUAL_LEVELS.into_iter().filter(|level| *level != current || unleveled != *workload) {
            if reproduces(&unleveled, &self.at(level)) {
                let title = level_title(level);
                let name = title.en.to_lowercase();
                return fixed(say!("at {name}", "在{title:#}级别下"));
            }
        }
        let mut unlocked = Vec::from_iter((0..=ADDED_LOCKS_MAX).map(|count| without_first(workload, count)));
        unlocked.dedup();
        if unlocked[1..].iter().any(|version| reproduces(version, &self.options)) {
            return fixed(Text::new("without the locks that they take first", "去掉开头的加锁语句后"));
        }
        if reordered(workload).take(VERSIONS_MAX).any(|version| reproduces(&version, &self.options)) {
            return fixed(Text::new("with their statements in another order", "调换语句的顺序后"));
        }

        let text = Text::new(
            "These sessions cannot deadlock. If they reproduced the log before you changed them, the change fixes it. If they never did, they differ from the logged transactions, and prove nothing about them.",
            "这些会话不会死锁。如果修改之前它们能复现日志，说明修改有效；如果从未复现过，说明它们与日志中的事务不同，不能证明那次死锁已经解决。",
        );
        (Sessions::NoDeadlock, text)
    }
}

fn words(sql: &str) -> impl Iterator<Item = String> {
    let outside_strings = sql.split('\'').step_by(2);
    let words = outside_strings.flat_map(|part| part.split(|letter: char| !letter.is_alphabetic()));
    words.filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// The positions of the commands that use a table.
fn queries(commands: &[Command]) -> Vec<usize> {
    (0..commands.len()).filter(|position| commands[*position].query().is_some()).collect()
}

/// Without the levels that the sessions set for themselves.
fn without_levels(workload: &Workload) -> Workload {
    let mut version = workload.clone();
    for command in version.sessions.iter_mut().flat_map(|session| &mut session.commands) {
        command.isolation = None;
        if let Statement::Begin(begin) = &mut command.statement {
            begin.isolation = None;
        }
    }
    version
}

/// Without up to this many `SELECT`s at the start of each transaction.
fn without_first(workload: &Workload, count: usize) -> Workload {
    let mut version = workload.clone();
    for session in &mut version.sessions {
        let mut left = count;
        session.commands.retain(|command| {
            let is_removed = left > 0 && begins_any(&command.sql, "SELECT");
            left = match command.statement {
                Statement::Begin(_) => count,
                _ if is_removed => left - 1,
                _ => 0,
            };
            !is_removed
        });
    }
    version
}

/// Each version in which two queries of one session have changed places.
fn reordered(workload: &Workload) -> impl Iterator<Item = Workload> {
    let mut swaps = Vec::new();
    for (session, own) in workload.sessions.iter().enumerate() {
        let positions = queries(&own.commands);
        for (index, first) in positions.iter().enumerate() {
            swaps.extend(positions[index + 1..].iter().map(|second| (session, *first, *second)));
        }
    }
    swaps.sort_by_key(|(_, first, second)| second - first);

    swaps.into_iter().map(|(session, first, second)| {
        let mut version = workload.clone();
        version.sessions[session].commands.swap(first, second);
        version
    })
}
