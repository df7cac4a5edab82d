//! Whether the model has a logged deadlock: with the file's own sessions, or else with the simplest draft that does.

use faultline_database::{Engine, Isolation, Schema, Type};
use faultline_sql::answer::{Answer, Step};
use faultline_sql::log::{Likeness, Log, Party, Request, STAND_IN};
use faultline_sql::{Budget, Error, Options, Watch, Workload, check_against};
use faultline_text::{Text, say};

use super::draft::{Draft, type_of, with_parameters};
use super::{Found, field, rows};
use crate::script::{Line, lines};
use crate::{paste, reading};

/// The most drafts to try at one level, and the most states for each.
const DRAFTS_MAX: usize = 40;
const DRAFT_STATES_MAX: u32 = 2_000;

pub(super) const WITH_STAND_INS: Text = Text::new(
    "the model reaches this cycle with guesses for the earlier statements, which the log lacks. Replace each line marked -- stand-in with your own statement.",
    "日志中没有更早的语句，模型用推测的语句得到了这个环。请把标有 -- stand-in 的每一行换成你实际执行的语句。",
);

pub(super) const WITH_GUESSES: Text = Text::new(
    "a part of this text had to be guessed, and the search found no deadlock in that reading. Correct it, and check it as exact SQL.",
    "这段文本有一部分只能推测，而按这种解析没有搜索到死锁。请核对并修正，再作为确切的 SQL 检查。",
);

/// Why a log is not reproduced, and the draft that was tried.
pub(super) struct Miss {
    reason: Text,
    draft: Option<Text>,
}

pub(super) struct Attempt {
    pub log: Log,
    /// The text without the log.
    pub rest: Vec<Line>,
    /// The number of the text's last line. The draft's come after it.
    own_lines: u32,
    /// Once it has been read.
    schema: Option<Schema>,
    pub options: Options,
    pub budget: Budget,
}

impl From<Text> for Miss {
    fn from(reason: Text) -> Miss {
        Miss { reason, draft: None }
    }
}

pub(crate) fn answer(found: &Found, options: &Options, budget: Budget, watch: &mut Watch) -> Answer {
    let mut options = options.clone();
    options.engine = Some(found.log.engine);
    options.order.take_if(|order| order.0.is_empty());

    let has_sessions = paste::has_sessions(&found.rest);
    let (rest, prose) = if has_sessions { (found.rest.clone(), Vec::new()) } else { paste::without_prose(&found.rest) };
    let own_lines = found.numbers.last().max(found.rest.last().map(|line| &line.number)).copied().unwrap_or(0);
    let mut attempt = Attempt { log: found.log.clone(), rest, own_lines, schema: None, options, budget };

    let outcome = if has_sessions { attempt.with_own_sessions(watch) } else { attempt.with_draft(watch) };
    let mut answer = outcome.unwrap_or_else(|miss| {
        let mut answer = attempt.unreproduced(miss);
        if has_sessions {
            reading::add(&mut answer, &found.rest);
        }
        answer
    });
    reading::add_log(&mut answer, &found.numbers, &prose);
    answer
}

/// The answer for the sessions of a transcript, unless only its deadlock error tells anything.
pub(crate) fn beside_transcript(
    found: &Found,
    lines: &[Line],
    sessions: Result<Answer, Vec<Error>>,
    options: &Options,
) -> Answer {
    let reason = match sessions {
        Ok(answer) if !reading::is_inconclusive(&answer, lines) => return answer,
        Ok(_) => WITH_GUESSES,
        Err(errors) => cannot_run(&errors[0].text()),
    };
    let mut answer = found.log.answer(options.isolation, None, not_reproduced(&reason), None);
    reading::add(&mut answer, lines);
    answer
}

pub(super) fn not_reproduced(reason: &Text) -> Text {
    say!("Not reproduced: {reason}", "未能复现：{reason:#}")
}

fn cannot_run(cause: &Text) -> Text {
    say!("the model cannot run this SQL. {cause}", "模型无法执行这段 SQL。{cause:#}")
}

impl Attempt {
    fn unreproduced(&self, Miss { reason, draft }: Miss) -> Answer {
        self.log.answer(self.options.isolation, self.schema.as_ref(), not_reproduced(&reason), draft)
    }

    pub(super) fn use_schema(&mut self, schema: &Schema) {
        field::name_records(&mut self.log, Some(schema));
        self.schema = Some(schema.clone());
    }

    /// Marks the steps that are stand-ins among these lines, and returns whether there are any.
    pub(super) fn mark_stand_ins(&self, answer: &mut Answer, schema: &Schema, lines: &[Line]) -> bool {
        let marked = Vec::from_iter(lines.iter().filter(|line| line.text.contains(STAND_IN)).map(|line| line.number));
        if marked.is_empty() {
            return false;
        }

        for step in steps(answer) {
            if step.line.is_some_and(|line| marked.contains(&line)) {
                step.sql = format!("{} {STAND_IN}", step.sql);
                step.is_stand_in = true;
            }
        }
        // The real statements may have another cause, and need another fix.
        for finding in &mut answer.findings {
            self.log.explain(finding, Some(schema));
            finding.other_levels.clear();
        }
        true
    }

    /// For each of many guesses.
    pub(super) fn small_budget(&self) -> Budget {
        let mut small = self.budget;
        small.states = small.states.min(DRAFT_STATES_MAX);
        small.other_levels = false;
        small
    }

    fn with_draft(&mut self, watch: &mut Watch) -> Result<Answer, Miss> {
        // The keys need only the schema, even if the model cannot run a statement.
        if let Ok(workload) = self.read(&sessions(&vec!["BEGIN".to_owned(); self.log.parties.len()])) {
            self.use_schema(&workload.schema);
        }
        if let Some(reason) = self.beyond_model() {
            return Err(reason.into());
        }

        let (statements, has_invented_values) = self.statements()?;
        let workload = self.read(&sessions(&statements))?;
        if let Some(reason) = self.unmodelled(&workload) {
            return Err(reason.into());
        }
        let log = field::with_usable_keys(&self.log).map_err(|key| {
            say!(
                "the log cuts the key {key} after 30 bytes, and its end matters here. Add the rows and the sessions, each after a line `-- session NAME`.",
                "日志只记录了键 {key} 的前 30 个字节，而这里需要完整的值。请自行补上数据和各个会话，每个会话以 `-- session 名称` 开头。"
            )
        })?;
        let draft =
            Draft::of(&log, &workload, statements, has_invented_values).map_err(|error| self.refusal(&error))?;

        // There are many drafts, so each gets a small search first, and only one that has the cycle gets the caller's
        // budget.
        let small = self.small_budget();
        let mut search = self.options.clone();
        search.order = None;

        // InnoDB's report does not name the isolation level, and its locks depend on it.
        let may_vary = self.log.engine == Engine::InnoDb && self.options.isolation.is_none();
        let levels: &[_] = if may_vary { &[None, Some(Isolation::ReadCommitted)] } else { &[None] };
        for &level in levels {
            let with_rows = choices(&draft).into_iter().map(|it| (true, it));
            let without_rows = (false, vec![None; draft.statements.len()]);
            for (has_rows, choices) in with_rows.chain([without_rows]) {
                let text = draft.text(&self.log, has_rows, &choices, level);
                let Ok(workload) = self.read(&text.en) else { continue };
                if let Ok(Some(_)) = self.check(&workload, &search, small, watch)
                    && let Some(answer) = self.check(&workload, &self.options, self.budget, watch)?
                {
                    return Ok(self.drafted(answer, &workload.schema, text, has_invented_values));
                }
            }
        }

        let text = draft.text(&self.log, true, &vec![Some(0); draft.statements.len()], None);
        Err(Miss { reason: self.missing(&workload), draft: Some(text) })
    }

    /// The parties' statements, and whether they needed values for their parameters.
    fn statements(&self) -> Result<(Vec<String>, bool), Text> {
        // First, because a schema would not help without them.
        if let Some(damage) = self.log.damage() {
            return Err(say!(
                "{damage} Add the tables and the sessions with their whole statements, each after a line `-- session NAME`.",
                "{damage:#}请补上表结构和各个会话的完整语句，每个会话以 `-- session 名称` 开头。"
            ));
        }
        let logged: Option<Vec<&str>> = self.log.parties.iter().map(Party::whole_sql).collect();
        let logged = logged.ok_or(Text::new(
            "a statement was not read from the log. Paste the server's log with the CREATE TABLE statements, or add the tables and the sessions, each after a line `-- session NAME`.",
            "没有从日志中读到全部语句。请粘贴服务器日志和 CREATE TABLE 语句，或自行补上表结构和各个会话，每个会话以 `-- session 名称` 开头。",
        ))?;
        if !self.rest.iter().any(|line| line.text.to_ascii_uppercase().contains("CREATE TABLE")) {
            return Err(Text::new(
                "there is no schema. Paste the CREATE TABLE statements above or below the log.",
                "缺少表结构。请在日志的上方或下方粘贴 CREATE TABLE 语句。",
            ));
        }

        // As variables, the parameters show which columns they belong to.
        let mut parameters: Vec<(usize, usize)> = Vec::new();
        let mut as_variables = Vec::new();
        for (party, sql) in logged.iter().enumerate() {
            as_variables.push(with_parameters(sql, &mut |number| {
                if !parameters.contains(&(party, number)) {
                    parameters.push((party, number));
                }
                format!("@p{party}_{number}")
            }));
        }
        if parameters.is_empty() {
            return Ok((as_variables, false));
        }

        let definitions =
            String::from_iter(parameters.iter().map(|(party, number)| format!("\nSET @p{party}_{number} = NULL;")));
        let workload = self.read(&(definitions + &sessions(&as_variables)))?;
        let first = workload.variables.saturating_sub(parameters.len());
        let mut statements = Vec::new();
        for (party, sql) in logged.iter().enumerate() {
            statements.push(with_parameters(sql, &mut |number| {
                let variable = first + parameters.iter().take_while(|it| **it != (party, number)).count();
                let mut queries = workload.sessions[party].commands.iter().flat_map(|it| it.statement.queries());
                let kind = queries.find_map(|query| type_of(&workload.schema, query, variable));
                let kind = kind.unwrap_or(&Type::Decimal(None));
                rows::literal(&kind.sample(party + 1), kind, self.log.engine)
            }));
        }
        Ok((statements, true))
    }

    /// The lines of a text that follows the user's own.
    fn appended(&self, text: &str) -> Vec<Line> {
        lines(text).into_iter().map(|line| Line { number: self.own_lines + line.number, ..line }).collect()
    }

    pub(super) fn read(&self, appended: &str) -> Result<Workload, Text> {
        let all = [self.rest.clone(), self.appended(appended)].concat();
        let workload = crate::read(&all, self.options.engine, self.options.date)
            .map_err(|errors| self.refusal(&errors[0]))?
            .workload;
        if appended.is_empty() || workload.sessions.len() == self.log.parties.len() {
            return Ok(workload);
        }
        Err(Text::new(
            "a logged statement has a comment that reads as a session's name.",
            "日志的语句中有一条注释会被当作会话名称。",
        ))
    }

    pub(super) fn check(
        &self,
        workload: &Workload,
        options: &Options,
        budget: Budget,
        watch: &mut Watch,
    ) -> Result<Option<Answer>, Text> {
        check_against(&self.log, Likeness::Records, workload, options, budget, watch)
            .map_err(|error| self.refusal(&error))
    }

    pub(super) fn refusal(&self, error: &Error) -> Text {
        let cause =
            if error.line.is_some_and(|line| line <= self.own_lines) { error.text() } else { error.message.clone() };
        cannot_run(&cause)
    }

    /// What the model lacks for this log, whatever the schema and the sessions are.
    pub(super) fn beyond_model(&self) -> Option<Text> {
        if self.log.needs_index_merge() {
            return Some(Text::new("the model has no index merge.", "模型没有实现索引合并。"));
        }

        let mut locks = self.log.parties.iter().flat_map(Party::locks);
        let table = &locks.find(|lock| self.log.table_name(lock) != lock.table)?.table;
        Some(say!(
            "the locks on {table} are in different databases or partitions, and the model has only one table of a name.",
            "{table} 上的锁分属不同的库或分区，而模型中同名的表只能有一张。"
        ))
    }

    /// Qualifies a reproduction.
    pub(super) fn partial_keys(&self) -> Text {
        if !self.log.has_partial_key() {
            return Text::NONE;
        }
        Text::new(
            " The log has only a part of a key, so only that part was compared.",
            "日志中有的键不完整，因此只比较了已知的部分。",
        )
    }

    /// A logged lock that no sessions could take in the model.
    pub(super) fn unmodelled(&self, workload: &Workload) -> Option<Text> {
        self.log.parties.iter().find_map(|party| match &party.request {
            Request::Table(lock) | Request::Other(lock) => {
                Some(say!("the lock {lock} is not modelled.", "没有为 {lock} 这种锁建模。"))
            }
            Request::Record(lock) if rows::place(&workload.schema, lock).is_none() => {
                let index = format!("{}.{}", lock.table, lock.index);
                if let Some((_, why)) = workload.omitted_indexes.iter().find(|(it, _)| it.eq_ignore_ascii_case(&index))
                {
                    return Some(say!("the index {index} is not modelled. {why}", "没有为索引 {index} 建模。{why:#}"));
                }
                Some(say!(
                    "the schema has no index {index}. Paste that table's SHOW CREATE TABLE.",
                    "表结构中没有索引 {index}。请粘贴该表 SHOW CREATE TABLE 的结果。"
                ))
            }
            _ => None,
        })
    }

    /// What may be missing.
    pub(super) fn missing(&self, workload: &Workload) -> Text {
        if let Some(reason) = self.unmodelled(workload) {
            return reason;
        }

        let version = if self.log.is_abridged {
            Text::new(
                " This log has the format of an older server, and the model follows MySQL 8.4.",
                "这份日志是旧版本的格式，而模型依据的是 MySQL 8.4。",
            )
        } else {
            Text::NONE
        };
        say!(
            "the search did not find this cycle. An earlier statement, a row, a third transaction or a trigger may be missing, or the server may use another isolation level or index.{version}",
            "搜索没有找到这个环。可能缺少更早的语句、某一行数据、第三个事务或触发器，也可能数据库使用了其他隔离级别或索引。{version:#}"
        )
    }

    /// The draft is not in the file, so nothing can refer to its lines.
    fn drafted(&self, mut answer: Answer, schema: &Schema, draft: Text, has_invented_values: bool) -> Answer {
        let how = if self.mark_stand_ins(&mut answer, schema, &self.appended(&draft.en)) {
            WITH_STAND_INS
        } else {
            Text::new(
                "the logged statements alone reach this cycle in the model.",
                "仅凭日志中的语句，模型就能得到这个环。",
            )
        };

        for step in steps(&mut answer) {
            step.line = None;
            step.last_line = None;
        }
        answer.plans.clear();
        answer.notes.retain(|note| note.line.is_none_or(|line| line <= self.own_lines));

        let values = if has_invented_values {
            Text::new(" The parameters' values are examples.", "参数的值只是示例。")
        } else {
            Text::NONE
        };
        let keys = self.partial_keys();
        let text = say!("Reproduced: {how}{values}{keys}", "已复现：{how:#}{values:#}{keys:#}");
        self.log.reproduced_by(answer, text, Some(draft))
    }
}

/// The steps of all of an answer's runs.
fn steps(answer: &mut Answer) -> impl Iterator<Item = &mut Step> {
    let counterexamples = answer.findings.iter_mut().flat_map(|finding| &mut finding.counterexample);
    counterexamples.chain([&mut answer.example]).flat_map(|run| &mut run.steps)
}

fn sessions(statements: &[String]) -> String {
    statements.iter().zip(1..).map(|(sql, number)| format!("\n-- session {number}\n{sql}\n;")).collect()
}

/// Each party's choice of a stand-in, those with the fewest and the likeliest first.
fn choices(draft: &Draft) -> Vec<Vec<Option<usize>>> {
    let mut all: Vec<Vec<Option<usize>>> = vec![Vec::new()];
    for stand_ins in &draft.stand_ins {
        let mut longer = Vec::new();
        for earlier in &all {
            for choice in [None].into_iter().chain((0..stand_ins.len()).map(Some)) {
                longer.push([&earlier[..], &[choice]].concat());
            }
        }

        all = longer;
        all.sort_by_key(|choice| (choice.iter().flatten().sum::<usize>(), choice.iter().flatten().count()));
        // One place is kept for the likeliest choice, which is added below.
        all.truncate(DRAFTS_MAX - 1);
    }

    let likeliest = vec![Some(0); draft.stand_ins.len()];
    if !all.contains(&likeliest) {
        all.push(likeliest);
    }
    all
}
