//! Gives each message of a diagram to a task of its sender, so that a run without faults has them in order.
//!
//! A request starts a handler, and its response ends that. A sender goes on in its latest task. Where nothing tells it that
//! the previous message has been sent, it sleeps until that must be so, at the default latency.

use crate::syntax::{Diagram, Message, Statement};
use faultline_text::{Text, say};

/// The least and the most milliseconds that a message takes, with an fsync.
const HOP_MS: [u64; 2] = [1, 2];
const SLEEP_UNIT_MS: u64 = 10;
const SLEEP_MAX_MS: u64 = 3_600_000;
/// How many statements are planned, which a loop may be several times.
const STATEMENTS_MAX: usize = 2_000;

#[derive(Clone)]
pub(crate) struct Task {
    pub node: usize,
    pub role: Role,
    /// The blocks that it begins in.
    pub guards: Vec<Guard>,
    pub lines: Vec<Line>,
    /// The longest that another task waits for it.
    pub waited_ms: u64,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Role {
    Main,
    Handler {
        message: usize,
        is_awaited: bool,
    },
    /// What this handler does after its response.
    FollowUp(usize),
    /// A branch of this task's `par`.
    Branch(usize),
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Guard {
    /// The indices of a condition and of its branch.
    Branch(usize, usize),
    Loop {
        id: usize,
        times: u64,
    },
}

#[derive(Clone)]
pub(crate) struct Line {
    pub guards: Vec<Guard>,
    pub deed: Deed,
}

#[derive(Clone)]
pub(crate) enum Deed {
    /// Of this handler.
    Request(usize),
    /// Sends this message as the response.
    Return(usize),
    /// Starts a background task.
    Spawn(usize),
    /// Waits for these branches.
    Join(Vec<usize>),
    Sleep(u64),
    Print(String),
}

/// A task that can go on.
#[derive(Clone)]
struct Frame {
    task: usize,
    /// The earliest and the latest time at which it gets here, in milliseconds.
    time: [u64; 2],
    /// Whether that is after the previous message, whatever the times.
    is_current: bool,
    call: Option<Call>,
}

#[derive(Clone, Copy)]
struct Call {
    caller: usize,
    follow_up: usize,
    /// At the earliest.
    sent: u64,
}

#[derive(Clone)]
struct State {
    /// The one that has acted last comes last.
    frames: Vec<Frame>,
    /// The latest time of the previous message.
    last: u64,
}

struct Planner<'a> {
    diagram: &'a Diagram,
    tasks: Vec<Task>,
    state: State,
    guards: Vec<Guard>,
    planned: usize,
}

/// The first are the participants' `main`. The error is the limit that the diagram is over.
pub(crate) fn tasks(diagram: &Diagram) -> Result<Vec<Task>, Text> {
    let state = State { frames: Vec::new(), last: 0 };
    let mut planner = Planner { diagram, tasks: Vec::new(), state, guards: Vec::new(), planned: 0 };
    if planner.whole().is_some() {
        return Ok(planner.tasks);
    }

    if planner.planned > STATEMENTS_MAX {
        return Err(say!(
            "it can have at most {STATEMENTS_MAX} statements, and those in a loop count several times",
            "最多 {STATEMENTS_MAX} 条语句，循环中的语句按多次计算"
        ));
    }
    let minutes = SLEEP_MAX_MS / 60_000;
    Err(say!("a participant can wait at most {minutes} min for its turn", "参与者最多等待 {minutes} 分钟"))
}

/// The requests that are sent at most once, each with its number and its words.
pub(crate) fn steps(diagram: &Diagram, tasks: &[Task]) -> Vec<(usize, String)> {
    let mut steps = Vec::new();
    for (index, Message { from, to, text, .. }) in diagram.messages.iter().enumerate() {
        let handlers: Vec<&Task> = tasks.iter().filter(|task| task.handles(index)).collect();
        if matches!(handlers[..], [only] if only.guards.iter().all(|guard| matches!(guard, Guard::Branch(..)))) {
            let [from, to] = [from, to].map(|node| &diagram.participants[*node].label);
            steps.push((index + 1, format!("{text} ({from} → {to})")));
        }
    }
    steps
}

impl Task {
    pub fn handles(&self, index: usize) -> bool {
        matches!(self.role, Role::Handler { message, .. } if message == index)
    }
}

impl Planner<'_> {
    fn whole(&mut self) -> Option<()> {
        let diagram = self.diagram;
        for node in 0..diagram.participants.len() {
            let task = self.add_task(node, Role::Main);
            self.state.frames.push(Frame { task, time: [0, 0], is_current: true, call: None });
        }

        self.ready(self.first_sender(&diagram.statements)?)?;
        self.block(&diagram.statements)?;
        while let Some(frame) = self.state.frames.iter().find(|frame| frame.call.is_some()) {
            self.close(frame.task)?;
        }
        Some(())
    }

    fn block(&mut self, statements: &[Statement]) -> Option<()> {
        for statement in statements {
            self.planned += 1;
            match statement {
                _ if self.planned > STATEMENTS_MAX => return None,
                Statement::Message(index) => self.message(*index)?,
                Statement::Note(text) => self.print(text.clone())?,
                Statement::Choice(condition, branches) => self.choice(*condition, branches)?,
                Statement::Loop(times, body) => self.repeat(*times, body)?,
                Statement::Parallel(branches) => self.parallel(branches)?,
            }
        }
        Some(())
    }

    fn message(&mut self, index: usize) -> Option<()> {
        let message = &self.diagram.messages[index];
        if message.from == message.to {
            return self.print(format!("{}: {}", self.diagram.participants[message.from].label, message.text));
        }

        let is_awaited_by_receiver = |frame: &&Frame| {
            self.tasks[frame.task].node == message.from
                && frame.call.is_some_and(|it| self.tasks[it.caller].node == message.to)
        };
        match self.state.frames.iter().rfind(is_awaited_by_receiver).filter(|_| self.may_respond(index)) {
            Some(&Frame { task, .. }) => self.respond(task, index),
            None => self.request(index),
        }
    }

    /// A solid arrow back to a caller is its response too, unless it has a dashed response of its own.
    fn may_respond(&self, index: usize) -> bool {
        let Message { from, to, is_dashed, is_async, .. } = self.diagram.messages[index];
        let mut later = self.diagram.messages[index + 1..].iter();
        let next = later.find(|it| [it.from, it.to] == [from, to] || [it.from, it.to] == [to, from]);
        is_dashed || !(is_async || next.is_some_and(|next| next.from == to && next.is_dashed))
    }

    /// Whether a sender goes on with other nodes before its response comes, as in a broadcast.
    fn is_answered_later(&self, index: usize) -> bool {
        let Message { from, to, .. } = self.diagram.messages[index];
        let mut later = self.diagram.messages[index + 1..].iter().filter(|it| it.from != it.to).peekable();
        let goes_on =
            later.peek().is_some_and(|next| next.from != to && next.to != to && [next.from, next.to].contains(&from));
        goes_on && later.find(|it| it.from == to || it.to == to).is_some_and(|next| next.to == from)
    }

    fn request(&mut self, index: usize) -> Option<()> {
        let Message { from, to, is_dashed, is_async, .. } = self.diagram.messages[index];
        let is_awaited = !is_dashed && !is_async && !self.is_answered_later(index);
        let caller = self.latest(from)?;
        let time = self.send(caller)?;

        let task = self.add_task(to, Role::Handler { message: index, is_awaited });
        self.add_line(caller, Deed::Request(task));
        let call =
            is_awaited.then(|| Call { caller, follow_up: self.add_task(to, Role::FollowUp(task)), sent: time[0] });
        self.state.frames.push(Frame { task, time: arrival(time), is_current: true, call });
        Some(())
    }

    fn respond(&mut self, task: usize, index: usize) -> Option<()> {
        self.send(task)?;
        self.close(task)?;
        self.add_line(task, Deed::Return(index));
        Some(())
    }

    fn print(&mut self, text: String) -> Option<()> {
        self.add_line(self.state.frames.last()?.task, Deed::Print(text));
        Some(())
    }

    /// Afterwards, a task can go on only if it can after every branch.
    fn choice(&mut self, condition: usize, branches: &[Vec<Statement>]) -> Option<()> {
        let before = self.state.clone();
        let mut ends = Vec::new();
        for (index, branch) in branches.iter().enumerate() {
            self.guards.push(Guard::Branch(condition, index));
            self.block(branch)?;
            self.guards.pop();
            ends.push(std::mem::replace(&mut self.state, before.clone()));
        }

        let is_common = |task: &usize| ends.iter().all(|end| end.frames.iter().any(|frame| frame.task == *task));
        let common: Vec<usize> = before.frames.iter().map(|frame| frame.task).filter(is_common).collect();
        let mut joined: Option<State> = None;
        for (index, end) in ends.into_iter().enumerate() {
            self.state = end;
            self.guards.push(Guard::Branch(condition, index));
            while let Some(frame) = self.state.frames.iter().find(|it| it.call.is_some() && !common.contains(&it.task))
            {
                self.close(frame.task)?;
            }
            self.guards.pop();
            joined = Some(joined.map_or_else(|| self.state.clone(), |joined| joined.or(&self.state)));
        }
        self.state = joined?;
        Some(())
    }

    /// It is one task's `for` if that task drives all of it, and is written out otherwise.
    fn repeat(&mut self, times: u64, body: &[Statement]) -> Option<()> {
        let owner = self.first_sender(body).or(self.state.frames.last().map(|frame| frame.task))?;
        let start = self.ready(owner)?.time;
        let (tasks, state) = (self.tasks.clone(), self.state.clone());

        self.guards.push(Guard::Loop { id: self.planned, times });
        self.block(body)?;
        let end = if self.frame(owner).is_some() { Some(self.ready(owner)?.time) } else { None };
        self.guards.pop();

        let has_others =
            (0..tasks.len()).any(|task| task != owner && self.tasks[task].lines.len() > tasks[task].lines.len());
        let Some(end) = end.filter(|_| !has_others) else {
            (self.tasks, self.state) = (tasks, state);
            return (0..times).try_for_each(|_| self.block(body));
        };

        let [least, most] = [0, 1].map(|bound| (times - 1) * end[bound].saturating_sub(start[bound]));
        self.state.frames.retain(|frame| frame.task < tasks.len());
        self.frame(owner)?.time = [end[0] + least, end[1] + most];
        self.state.last += most;
        Some(())
    }

    /// The branches that begin at the first sender are its background tasks, which it waits for.
    fn parallel(&mut self, branches: &[Vec<Statement>]) -> Option<()> {
        let Some(owner) = branches.iter().find_map(|branch| self.first_sender(branch)) else {
            return branches.iter().try_for_each(|branch| self.block(branch));
        };
        let start = Frame { call: None, ..self.ready(owner)?.clone() };
        let before = self.state.clone();

        let mut parts = Vec::new();
        for branch in branches {
            let is_own = self.first_sender(branch) == Some(owner);
            let part = is_own.then(|| self.add_task(self.tasks[owner].node, Role::Branch(owner)));
            if let Some(part) = part {
                self.add_line(owner, Deed::Spawn(part));
            }
            parts.push(part);
        }

        let mut last = before.last;
        let mut end = Frame { is_current: parts.iter().all(Option::is_some), ..start.clone() };
        for (branch, part) in branches.iter().zip(&parts) {
            self.state.last = before.last;
            for frame in &mut self.state.frames {
                frame.is_current |= before.frames.iter().any(|old| old.task == frame.task && old.is_current);
            }
            self.state.frames.extend(part.map(|task| Frame { task, ..start.clone() }));
            self.block(branch)?;

            if let Some(part) = *part {
                self.close_callees(part)?;
                let frame = self.take(part)?;
                self.tasks[part].waited_ms = frame.time[1].saturating_sub(start.time[0]);
                end.time = [0, 1].map(|bound| end.time[bound].max(frame.time[bound]));
                end.is_current &= frame.is_current;
            }
            last = last.max(self.state.last);
        }

        self.state.last = last;
        for frame in &mut self.state.frames {
            frame.is_current = false;
        }
        if self.frame(owner).is_some() {
            self.close_callees(owner)?;
            let frame = self.take(owner)?;
            let time = [0, 1].map(|bound| end.time[bound].max(frame.time[bound]));
            self.state.frames.push(Frame { time, is_current: end.is_current, ..frame });
            self.add_line(owner, Deed::Join(parts.into_iter().flatten().collect()));
        }
        Some(())
    }

    /// The latest task of the first node that sends one of these messages to another.
    fn first_sender(&self, statements: &[Statement]) -> Option<usize> {
        statements.iter().find_map(|statement| match statement {
            Statement::Message(index) => {
                let Message { from, to, .. } = self.diagram.messages[*index];
                self.latest(from).filter(|_| from != to)
            }
            Statement::Note(_) => None,
            Statement::Loop(_, body) => self.first_sender(body),
            Statement::Choice(_, branches) | Statement::Parallel(branches) => {
                branches.iter().find_map(|branch| self.first_sender(branch))
            }
        })
    }

    fn latest(&self, node: usize) -> Option<usize> {
        self.state.frames.iter().map(|frame| frame.task).rfind(|task| self.tasks[*task].node == node)
    }

    /// Makes a task's next line the diagram's latest message, and returns its time.
    fn send(&mut self, task: usize) -> Option<[u64; 2]> {
        let time = self.ready(task)?.time;
        self.state.last = self.state.last.max(time[1]);
        for frame in &mut self.state.frames {
            frame.is_current = frame.task == task;
        }
        Some(time)
    }

    /// Brings a task to where it waits for nothing, and the previous message has been sent.
    fn ready(&mut self, task: usize) -> Option<&Frame> {
        self.close_callees(task)?;
        let mut frame = self.take(task)?;
        if !frame.is_current && frame.time[0] <= self.state.last {
            let ms = Some((self.state.last - frame.time[0] + 1).next_multiple_of(SLEEP_UNIT_MS))
                .filter(|ms| *ms < SLEEP_MAX_MS)?;
            self.add_line(task, Deed::Sleep(ms));
            frame.time = frame.time.map(|time| time + ms);
        }
        self.state.frames.push(Frame { is_current: true, ..frame });
        self.state.frames.last()
    }

    /// They respond without an arrow in the diagram.
    fn close_callees(&mut self, task: usize) -> Option<()> {
        match self.state.frames.iter().find(|frame| frame.call.is_some_and(|call| call.caller == task)) {
            Some(callee) => self.close(callee.task),
            None => Some(()),
        }
    }

    /// Ends a handler. Its node can go on in the background, and its caller goes on with the response.
    fn close(&mut self, task: usize) -> Option<()> {
        self.close_callees(task)?;
        let Frame { time, is_current, call, .. } = self.take(task)?;
        let Call { caller, follow_up, sent } = call?;
        self.add_line(task, Deed::Spawn(follow_up));
        self.state.frames.push(Frame { task: follow_up, time, is_current, call: None });

        let time = arrival(time);
        self.tasks[task].waited_ms = self.tasks[task].waited_ms.max(time[1].saturating_sub(sent));
        let caller = Frame { time, is_current, ..self.take(caller)? };
        self.state.frames.push(caller);
        Some(())
    }

    fn frame(&mut self, task: usize) -> Option<&mut Frame> {
        self.state.frames.iter_mut().find(|frame| frame.task == task)
    }

    fn take(&mut self, task: usize) -> Option<Frame> {
        let index = self.state.frames.iter().position(|frame| frame.task == task)?;
        Some(self.state.frames.remove(index))
    }

    fn add_task(&mut self, node: usize, role: Role) -> usize {
        self.tasks.push(Task { node, role, guards: self.guards.clone(), lines: Vec::new(), waited_ms: 0 });
        self.tasks.len() - 1
    }

    fn add_line(&mut self, task: usize, deed: Deed) {
        self.tasks[task].lines.push(Line { guards: self.guards.clone(), deed });
    }
}

impl State {
    /// What holds after either of two branches.
    fn or(mut self, other: &State) -> State {
        self.last = self.last.max(other.last);
        self.frames.retain_mut(|frame| {
            let Some(own) = other.frames.iter().find(|own| own.task == frame.task) else { return false };
            frame.time = [frame.time[0].min(own.time[0]), frame.time[1].max(own.time[1])];
            frame.is_current &= own.is_current;
            true
        });
        self
    }
}

fn arrival(sent: [u64; 2]) -> [u64; 2] {
    [sent[0] + HOP_MS[0], sent[1] + HOP_MS[1]]
}
