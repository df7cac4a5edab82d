//! Seeded random histories in Jepsen's text format, recorded from a simulated object.

use faultline_sim::fingerprint::mix;
use std::collections::VecDeque;
use std::fmt::Write;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Register,
    Versioned,
    List,
    Counter,
    Set,
    Mutex,
    Queue,
}

#[derive(Clone, Copy, Debug)]
pub struct Workload {
    pub kind: Kind,
    /// Each operation takes one of these at random.
    pub functions: &'static [&'static str],
    pub operations: u64,
    pub clients: u64,
    /// The number of distinct values; none if each is unique.
    pub values: Option<u64>,
    /// One in this many operations times out, and half of those take effect. 0 means none.
    pub timeouts: u64,
    /// One in this many operations is lost or sees an old state. 0 means none.
    pub bugs: u64,
}

/// The state of any kind of object. A register has at most one element.
#[derive(Clone, Default)]
struct State {
    elements: VecDeque<String>,
    /// A version, a count or a fencing token.
    number: u64,
}

struct Pending {
    function: &'static str,
    argument: String,
    /// The type and the value of its completion, once it has taken effect.
    completion: Option<(&'static str, String)>,
}

impl Workload {
    pub fn history(&self, seed: u64) -> String {
        let mut draws = (0..).map(|index| mix(mix(seed) ^ index));
        let mut draw = |bound: u64| draws.next().unwrap_or(0).checked_rem(bound).unwrap_or(1);
        let mut clients: Vec<(u64, Option<Pending>)> = (0..self.clients).map(|process| (process, None)).collect();
        let mut text = String::new();
        let mut state = State::default();
        let mut old = State::default();
        let mut invoked = 0;
        while invoked < self.operations || clients.iter().any(|(_, pending)| pending.is_some()) {
            let (process, slot) = &mut clients[draw(self.clients) as usize];
            match slot.take() {
                None if invoked == self.operations => {}
                None => {
                    invoked += 1;
                    let function = self.functions[draw(self.functions.len() as u64) as usize];
                    let new = self.values.map_or(invoked, &mut draw);
                    let old = self.values.map_or(invoked.saturating_sub(1 + draw(3)), &mut draw);
                    let argument = match function {
                        "cas" => format!("[{old} {new}]"),
                        "contains" | "remove" => old.to_string(),
                        "write" | "append" | "add" | "enqueue" => new.to_string(),
                        _ => "nil".to_owned(),
                    };
                    let _ = writeln!(text, "{process} :invoke :{function} {}", self.versioned("nil", &argument));
                    *slot = Some(Pending { function, argument, completion: None });
                }
                Some(Pending { function, argument, completion: None }) => {
                    let is_timeout = draw(self.timeouts) == 0;
                    let is_lost = draw(self.bugs) == 0 || is_timeout && draw(2) == 0;
                    if self.bugs > 0 && draw(3) == 0 {
                        old = state.clone();
                    }
                    let mut copy = is_lost.then(|| old.clone());
                    let result = self.apply(copy.as_mut().unwrap_or(&mut state), *process, function, &argument);
                    let completion = match result {
                        _ if is_timeout => ("info", ":timeout".to_owned()),
                        Some(value) => ("ok", value),
                        None => ("fail", self.versioned("nil", &argument)),
                    };
                    *slot = Some(Pending { function, argument, completion: Some(completion) });
                }
                Some(Pending { function, completion: Some((kind, value)), .. }) => {
                    let _ = writeln!(text, "{process} :{kind} :{function} {value}");
                    *process += if kind == "info" { self.clients } else { 0 };
                }
            }
        }
        text
    }

    fn versioned(&self, version: &str, value: &str) -> String {
        if self.kind == Kind::Versioned { format!("[{version} {value}]") } else { value.to_owned() }
    }

    /// The value of the response; none if the operation fails.
    fn apply(
        &self,
        State { elements, number }: &mut State,
        process: u64,
        function: &str,
        argument: &str,
    ) -> Option<String> {
        let nil = || "nil".to_owned();
        let client = (process % self.clients).to_string();
        let mut result = argument.to_owned();
        match (function, self.kind) {
            ("read", Kind::Counter) => result = number.to_string(),
            ("read", Kind::List | Kind::Set) => result = format!("[{}]", elements.make_contiguous().join(" ")),
            ("read", _) => result = elements.front().cloned().unwrap_or_else(nil),
            ("write", _) => *elements = [result.clone()].into(),
            ("delete", _) => elements.clear(),
            ("cas", _) => {
                let (old, new) = argument.trim_matches(['[', ']']).split_once(' ')?;
                *elements.front_mut().filter(|value| *value == old)? = new.to_owned();
            }
            ("append", Kind::Register | Kind::Versioned) => {
                *elements = [elements.pop_front().unwrap_or_default() + argument].into()
            }
            ("add", Kind::Counter) => *number += argument.parse::<u64>().ok()?,
            ("add", _) if self.values.is_some() && elements.contains(&result) => {}
            ("append" | "add" | "enqueue", _) => elements.push_back(result.clone()),
            ("remove", _) => elements.retain(|element| element != argument),
            ("contains", _) => result = elements.contains(&result).to_string(),
            ("dequeue", _) => result = elements.pop_front().unwrap_or_else(nil),
            ("release", _) => {
                drop(elements.front().filter(|holder| **holder == client).cloned().and_then(|_| elements.pop_front())?)
            }
            ("acquire", _) if !elements.is_empty() => return None,
            _ => {
                elements.extend((function == "acquire").then_some(client));
                *number += 1;
                result = number.to_string();
            }
        }
        *number += u64::from(self.kind == Kind::Versioned && function != "read");
        Some(self.versioned(&number.to_string(), &result))
    }
}
