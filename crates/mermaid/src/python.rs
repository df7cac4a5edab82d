//! Writes a diagram's tasks as a program.

use crate::names::{self, Names};
use crate::plan::{Deed, Guard, Line, Role, Task};
use crate::syntax::Diagram;
use crate::{Answers, MODELS_ONLY};
use faultline_program::{LABEL, proper};
use faultline_text::{Language, Text, say};

const INDENT: &str = "    ";
/// A wait of up to half the default timeout needs no other.
const TIMEOUT_MS: u64 = 1_000;
/// The most characters of a step in a property's title.
const STEP_MAX: usize = 48;
const SKIPPED_MAX: usize = 20;

struct Writer<'a> {
    diagram: &'a Diagram,
    tasks: &'a [Task],
    language: Language,
    /// For each participant, task and condition.
    variables: Vec<String>,
    methods: Vec<String>,
    parameters: Vec<Parameter>,
    /// The handlers of the steps that the answers name.
    twice: Option<usize>,
    lost: Option<usize>,
    /// For each branch of a `par` that is waited for, the field that records its end.
    joins: Vec<(usize, String)>,
    text: String,
}

pub(crate) struct Parameter {
    pub name: String,
    /// Empty for a switch.
    words: Vec<String>,
}

/// The program, and the variable of each participant.
pub(crate) fn write(diagram: &Diagram, tasks: &[Task], answers: Answers, language: Language) -> (String, Vec<String>) {
    let handler = |number: Option<usize>| tasks.iter().position(|task| number.is_some_and(|it| task.handles(it - 1)));
    let mut writer = Writer {
        diagram,
        tasks,
        language,
        variables: Vec::new(),
        methods: Vec::new(),
        parameters: parameters(diagram),
        twice: handler(answers.twice),
        lost: handler(answers.lost),
        joins: Vec::new(),
        text: String::new(),
    };
    writer.name_all();
    writer.header();
    writer.classes();
    writer.properties();
    (writer.text, writer.variables)
}

/// One for each condition. Their names begin alike, so that none is a key of links.
pub(crate) fn parameters(diagram: &Diagram) -> Vec<Parameter> {
    let mut names = Names::default();
    let mut all = Vec::new();
    for (condition, number) in diagram.conditions.iter().zip(1..) {
        let mut choices = Names::default();
        let word =
            |(label, number): (&String, usize)| choices.fresh(&[label, &format!("case{number}")]).replace('_', "-");
        let (name, words) = match &condition.labels[..] {
            [only] if only.starts_with(|letter: char| letter.is_ascii_alphanumeric()) => {
                (format!("if {only}"), Vec::new())
            }
            [_] => (format!("if {number}"), Vec::new()),
            labels => ("alt".to_owned(), labels.iter().zip(1..).map(word).collect()),
        };
        all.push(Parameter { name: names.fresh(&[&name]).to_ascii_uppercase(), words });
    }
    all
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// `timeout=…`, if a wait needs more than the default.
fn timeout(waited_ms: u64) -> String {
    format!("timeout=seconds({})", (2 * waited_ms).div_ceil(TIMEOUT_MS).max(1))
}

impl Writer<'_> {
    fn line(&mut self, depth: usize, line: &str) {
        self.text += &format!("{}{line}\n", INDENT.repeat(depth));
    }

    fn said(&self, text: &Text) -> String {
        text.in_language(self.language).to_owned()
    }

    fn is_asked(&self) -> bool {
        self.twice.or(self.lost).is_some()
    }

    fn name_all(&mut self) {
        let mut names = Names::default();
        for (participant, number) in self.diagram.participants.iter().zip(1..) {
            let label = if participant.label.is_ascii() { &*participant.label } else { "" };
            self.variables.push(names.fresh(&[label, &participant.id, &format!("node{number}")]));
        }

        for (index, task) in self.tasks.iter().enumerate() {
            let name = match task.role {
                _ if !self.is_written(index) => String::new(),
                Role::Main => "main".to_owned(),
                Role::Handler { message, .. } => {
                    names.fresh(&[&self.diagram.messages[message].text, &format!("step{}", message + 1)])
                }
                Role::FollowUp(handler) => names.fresh(&[&format!("after {}", self.methods[handler])]),
                Role::Branch(_) => names.fresh(&["branch"]),
            };
            self.methods.push(name);
        }

        for line in self.tasks.iter().flat_map(|task| &task.lines) {
            if let Deed::Join(branches) = &line.deed {
                let field = format!("_{}", names.fresh(&["finished"]));
                self.joins.extend(
                    branches
                        .iter()
                        .filter(|it| self.is_written(**it))
                        .map(|it| (*it, field.clone()))
                        .collect::<Vec<_>>(),
                );
            }
        }
    }

    /// Whether a task is a handler, or does anything.
    fn is_written(&self, task: usize) -> bool {
        let task = &self.tasks[task];
        matches!(task.role, Role::Handler { .. }) || task.lines.iter().any(|line| self.is_needed(line))
    }

    fn is_needed(&self, line: &Line) -> bool {
        match &line.deed {
            Deed::Spawn(task) => self.is_written(*task),
            Deed::Join(branches) => branches.iter().any(|branch| self.is_written(*branch)),
            _ => true,
        }
    }

    /// Whether no caller waits for a task, so that it has to retry by itself.
    fn is_outermost(&self, task: usize) -> bool {
        match self.tasks[task].role {
            Role::Handler { is_awaited, .. } => !is_awaited,
            Role::Branch(owner) => self.is_outermost(owner),
            Role::Main | Role::FollowUp(_) => true,
        }
    }

    fn header(&mut self) {
        let title = self.diagram.title.clone().filter(|title| !title.is_empty());
        let title = title.unwrap_or_else(|| self.said(&Text::new("Sequence diagram", "时序图")));
        self.line(0, &format!("\"\"{}\"\"", quoted(&title)));
        self.line(0, &format!("# {}", self.said(&MODELS_ONLY)));
        for (number, line) in self.diagram.skipped.iter().take(SKIPPED_MAX) {
            self.line(
                0,
                &self.said(&say!("# Line {number} is not converted: {line}", "# 第 {number} 行没有转换：{line}")),
            );
        }

        let before = self.text.len();
        self.line(0, "");
        for index in 0..self.parameters.len() {
            self.parameter(index);
        }
        if self.twice.is_some() {
            self.line(
                0,
                &self.said(&Text::new(
                    "RETRY = param(True)  # Callers retry until they get a response",
                    "RETRY = param(True)  # 调用方不断重试，直到收到响应",
                )),
            );
        } else if self.lost.is_some() {
            self.line(
                0,
                &self.said(&Text::new(
                    "RETRY = param(False)  # Fix: callers retry until they get a response",
                    "RETRY = param(False)  # 修复：调用方不断重试，直到收到响应",
                )),
            );
        }
        if let Some(handler) = self.twice {
            let node = &self.diagram.participants[self.tasks[handler].node].label;
            self.line(
                0,
                &self.said(&say!(
                    "IDEMPOTENT = param(False)  # Fix: {node} applies a repeated request only once",
                    "IDEMPOTENT = param(False)  # 修复：{node} 对重复的请求只执行一次"
                )),
            );
        }
        if self.text.len() == before + 1 {
            self.text.pop();
        }

        if self.is_asked() {
            self.text +=
                "\n\ndef retry():\n    if not RETRY:\n        raise Failed(\"no response\")\n    sleep(seconds(1))\n";
        }
    }

    /// By default, a run reaches the steps that the answers name.
    fn parameter(&mut self, index: usize) {
        let own = |guard: &Guard| {
            if let Guard::Branch(own, branch) = *guard { (own == index).then_some(branch) } else { None }
        };
        let mut lines = self.tasks.iter().flat_map(|task| &task.lines).filter(|line| self.is_needed(line));
        if !lines.any(|line| line.guards.iter().any(|guard| own(guard).is_some())) {
            return;
        }

        let condition = &self.diagram.conditions[index];
        let asked = self.twice.into_iter().chain(self.lost).flat_map(|task| &self.tasks[task].guards).find_map(own);
        let default = asked.unwrap_or(condition.default);
        let Parameter { name, words } = &self.parameters[index];
        let mut values: Vec<String> = words.iter().map(|word| quoted(word)).collect();
        if values.is_empty() {
            values.push(if default == 0 { "True" } else { "False" }.to_owned());
        } else {
            values[..=default].rotate_right(1);
        }

        let labels = condition.labels.iter().filter(|label| !label.is_empty()).cloned().collect::<Vec<_>>().join(" / ");
        let comment = if labels.is_empty() { labels } else { format!("  # {labels}") };
        self.line(0, &format!("{name} = param({}){comment}", values.join(", ")));
    }

    fn condition(&self, condition: usize, branch: usize) -> String {
        let Parameter { name, words } = &self.parameters[condition];
        match words.get(branch) {
            Some(word) => format!("{name} == {}", quoted(word)),
            None if branch == 0 => name.clone(),
            None => format!("not {name}"),
        }
    }

    fn classes(&mut self) {
        let mut nodes = String::new();
        let mut classes: Vec<String> = Vec::new();
        for (node, participant) in self.diagram.participants.iter().enumerate() {
            let variable = self.variables[node].clone();
            let mut class = names::class(participant, &variable);
            if classes.contains(&class) {
                class = format!("Node{node}{class}");
            }
            self.class(node, &class);

            let label = &participant.label;
            let comment = if proper(&variable) == *label { String::new() } else { format!("  {LABEL}{label}") };
            nodes += &format!("{variable} = {class}(){comment}\n");
            classes.push(class);
        }
        self.text += &format!("\n\n{nodes}");
    }

    fn class(&mut self, node: usize, name: &str) {
        self.text += &format!("\n\nclass {name}(Node):\n");
        let empty = self.text.len();
        let is_own = |task: &usize| self.tasks[*task].node == node;

        let mut fields = Vec::new();
        fields.extend(self.twice.filter(is_own).map(|_| "handled = durable(0)".to_owned()));
        fields.extend(self.lost.filter(is_own).map(|_| "received = durable(False)".to_owned()));
        fields.extend(self.joins.iter().filter(|(task, _)| is_own(task)).map(|(_, field)| format!("{field} = set()")));
        fields.dedup();
        let methods: Vec<usize> = (0..self.tasks.len()).filter(|task| is_own(task) && self.is_written(*task)).collect();

        for field in fields {
            self.line(1, &field);
        }
        for task in methods {
            if self.text.len() > empty {
                self.line(0, "");
            }
            self.method(task);
        }
        if self.text.len() == empty {
            self.line(1, "pass");
        }
    }

    fn method(&mut self, index: usize) {
        let task = &self.tasks[index];
        let comment = match task.role {
            Role::Handler { message, .. } if !self.diagram.messages[message].text.is_empty() => {
                format!("  {LABEL}{}", self.diagram.messages[message].text)
            }
            _ => String::new(),
        };
        self.line(1, &format!("def {}(self):{comment}", self.methods[index]));

        let empty = self.text.len();
        if self.twice == Some(index) {
            self.line(2, "if not (IDEMPOTENT and self.handled):");
            self.line(3, "self.handled += 1");
        }
        if self.lost == Some(index) {
            self.line(2, "self.received = True");
        }

        let mut open: &[Guard] = &[];
        for line in task.lines.iter().filter(|line| self.is_needed(line)).collect::<Vec<_>>() {
            let guards = &line.guards[task.guards.len()..];
            let shared = open.iter().zip(guards).take_while(|(one, other)| one == other).count();
            for (depth, guard) in guards.iter().enumerate().skip(shared) {
                let previous = open.get(depth).filter(|_| depth == shared);
                self.line(2 + depth, &self.opening(*guard, previous.copied()));
            }
            open = guards;
            self.deed(index, &line.deed, 2 + guards.len());
        }

        if let Some((_, field)) = self.joins.iter().find(|(branch, _)| *branch == index) {
            self.line(2, &format!("self.{field}.add({})", quoted(&self.methods[index])));
        }
        if self.text.len() == empty {
            self.line(2, "pass");
        }
    }

    /// The line that begins a block, after the `previous` one at the same depth.
    fn opening(&self, guard: Guard, previous: Option<Guard>) -> String {
        match (guard, previous) {
            (Guard::Loop { times, .. }, _) => format!("for _ in range({times}):"),
            (Guard::Branch(condition, branch), Some(Guard::Branch(own, earlier)))
                if own == condition && earlier < branch =>
            {
                let is_rest = self.diagram.conditions[condition].labels.len() <= 2;
                if is_rest { "else:".to_owned() } else { format!("elif {}:", self.condition(condition, branch)) }
            }
            (Guard::Branch(condition, branch), _) => format!("if {}:", self.condition(condition, branch)),
        }
    }

    fn deed(&mut self, task: usize, deed: &Deed, depth: usize) {
        match deed {
            Deed::Request(handler) => self.request(task, *handler, depth),
            Deed::Return(message) => match &*self.diagram.messages[*message].text {
                "" => self.line(depth, "return"),
                text => self.line(depth, &format!("return {}", quoted(text))),
            },
            Deed::Spawn(other) => {
                let field = self.joins.iter().find(|(branch, _)| branch == other).map(|(_, field)| field);
                let first = self.joins.iter().find(|(_, own)| Some(own) == field);
                if let Some((_, field)) = first.filter(|(branch, _)| branch == other) {
                    self.line(depth, &format!("self.{field} = set()"));
                }
                self.line(depth, &format!("self.{}(wait=False)", self.methods[*other]));
            }
            Deed::Join(branches) => self.join(task, branches, depth),
            Deed::Sleep(ms) => {
                let why = self.said(&Text::new("until its turn in the diagram", "等到时序图中轮到它"));
                self.line(depth, &format!("sleep(ms({ms}))  # {why}"));
            }
            Deed::Print(text) => {
                // In a picture, what begins in lower case is quoted as a log line.
                let mut letters = text.chars();
                let sentence: String = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();
                self.line(depth, &format!("print({})", quoted(&sentence)));
            }
        }
    }

    fn request(&mut self, task: usize, handler: usize, depth: usize) {
        let Task { node, waited_ms, .. } = self.tasks[handler];
        let method = format!("{}.{}", self.variables[node], self.methods[handler]);
        if self.is_outermost(handler) {
            return self.line(depth, &format!("{method}(wait=False)"));
        }

        let call = format!("{method}({})", if 2 * waited_ms > TIMEOUT_MS { timeout(waited_ms) } else { String::new() });
        if !self.is_asked() || !self.is_outermost(task) {
            return self.line(depth, &call);
        }
        for (deeper, line) in [
            (0, "while True:"),
            (1, "try:"),
            (2, &call),
            (2, "break"),
            (1, "except (Timeout, Failed):"),
            (2, "retry()"),
        ] {
            self.line(depth + deeper, line);
        }
    }

    fn join(&mut self, task: usize, branches: &[usize], depth: usize) {
        let joined: Vec<&(usize, String)> = self.joins.iter().filter(|(branch, _)| branches.contains(branch)).collect();
        let Some((_, field)) = joined.first() else { return };
        let condition = format!("lambda: len(self.{field}) == {}", joined.len());
        if self.is_outermost(task) {
            return self.line(depth, &format!("wait_until({condition})"));
        }

        let longest = branches.iter().map(|branch| self.tasks[*branch].waited_ms).max().unwrap_or(0);
        self.line(depth, &format!("if not wait_until({condition}, {}):", timeout(longest)));
        self.line(depth + 1, "raise Failed(\"no response\")");
    }

    fn properties(&mut self) {
        if self.is_asked() {
            let starters = (0..self.variables.len()).filter(|main| self.is_written(*main));
            let starters = starters.map(|node| &*self.variables[node]).collect::<Vec<_>>().join(", ");
            self.line(0, &format!("assume(faults=1, duplicates=False, reliable=[{starters}])"));
        }

        if let Some(handler) = self.twice {
            let (node, step) = self.step(handler);
            let title = self.said(&say!("{step} happens at most once", "{step}最多执行一次"));
            self.text += &format!(
                "\n\n@always\ndef at_most_once():\n    \"\"{}\"\"\n    return {node}.handled <= 1\n",
                quoted(&title)
            );
        }
        if let Some(handler) = self.lost {
            let (node, step) = self.step(handler);
            let title = self.said(&say!("{step} is not lost", "{step}不会丢失"));
            self.text += &format!("\n\n@eventually\ndef not_lost():\n    \"\"{}\"\"\n", quoted(&title));

            let guards = self.tasks[handler].guards.iter();
            let conditions = guards.filter_map(|it| {
                if let Guard::Branch(own, branch) = *it { Some(self.condition(own, branch)) } else { None }
            });
            match &*conditions.collect::<Vec<_>>().join(" and ") {
                "" => self.line(1, &format!("return {node}.received")),
                taken => self.line(1, &format!("return {node}.received or not ({taken})")),
            }
        }
    }

    /// The variable of a handler's node, and the words of its request.
    fn step(&self, handler: usize) -> (String, String) {
        let task = &self.tasks[handler];
        let text = match task.role {
            Role::Handler { message, .. } if !self.diagram.messages[message].text.is_empty() => {
                &self.diagram.messages[message].text
            }
            _ => &self.methods[handler],
        };
        (self.variables[task.node].clone(), text.chars().take(STEP_MAX).collect())
    }
}
