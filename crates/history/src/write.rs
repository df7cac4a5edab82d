//! A history as text that [`History::read`] restores. It has no times, hosts or error messages.

use crate::{Action, History, Layout, Operation, Specification, Value};

impl History {
    /// The operations and the faults, with some of the failed operations.
    pub fn written(&self, failed: &[Operation]) -> String {
        let kind = |operation: &Operation| if operation.is_completed() { "ok" } else { "info" };
        let operations = self.operations.iter().map(|operation| (operation, kind(operation)));
        // Each line with its step; a fault follows the event of its step.
        let mut lines: Vec<((u32, bool), String)> = Vec::new();
        for (operation, kind) in operations.chain(failed.iter().map(|failed| (failed, "fail"))) {
            let called = operation.called;
            let end = if operation.is_completed() { operation.returned } else { operation.called };
            let process = self.text(operation.process).unwrap_or_default();
            let [(function, argument), (_, result)] =
                [false, kind == "ok"].map(|is_ok| self.function_and_value(operation, is_ok));
            match self.format.layout {
                Layout::Operations => {
                    let process = quoted(Some(process));
                    let key = quoted(self.text(operation.key));
                    let fields = format!(":type :{kind} :f :{function} :key {key} :value {argument} :result {result}");
                    lines.push((
                        (called, false),
                        format!("{{:process {process} {fields} :start {called} :end {end}}}\n"),
                    ));
                }
                Layout::Events => {
                    let line = |kind: &str, value: &str| {
                        let value = self
                            .text(operation.key)
                            .map_or(value.to_owned(), |key| format!("[{} {value}]", quoted(Some(key))));
                        match process.parse::<u64>() {
                            Ok(number) => format!("{number} :{kind} :{function} {value}\n"),
                            Err(_) => format!(
                                "{{:process {} :type :{kind} :f :{function} :value {value}}}\n",
                                quoted(Some(process))
                            ),
                        }
                    };
                    lines.extend((called > 0).then(|| ((called, false), line("invoke", &argument))));
                    lines.push(((end, false), line(kind, &result)));
                }
            }
        }
        for fault in &self.faults {
            let name = fault.name.replace(|letter: char| !letter.is_alphanumeric(), "-");
            let from = fault.from;
            match self.format.layout {
                Layout::Operations => {
                    let end = fault.to.map(|to| format!(" :end {to}.5")).unwrap_or_default();
                    lines.push(((from, true), format!("{{:process :nemesis :f :{name} :start {from}.5{end}}}\n")));
                }
                Layout::Events => {
                    lines.push(((from, true), format!(":nemesis :info :start-{name}\n")));
                    lines.extend(fault.to.map(|to| ((to, true), format!(":nemesis :info :stop-{name}\n"))));
                }
            }
        }
        lines.sort_by_key(|(step, _)| *step);
        lines.into_iter().map(|(_, line)| line).collect()
    }

    /// The function, and the value of a successful response or else of the invocation.
    fn function_and_value(&self, operation: &Operation, is_ok: bool) -> (&'static str, String) {
        let text = |value: Value| quoted(self.text(value));
        let contents = |value: Value| match self.text(value).and_then(|text| text.strip_prefix('[')?.strip_suffix(']'))
        {
            // Only the text of a list is compared, so its elements need not be told apart.
            Some(elements) if self.appends_to_lists => {
                format!("[{}]", elements.split(' ').map(|word| quoted(Some(word))).collect::<Vec<_>>().join(" "))
            }
            _ => text(value),
        };
        let result = |result: String| if is_ok { result } else { text(Value::NIL) };
        let flag = match operation.action {
            Action::FailedCompareAndSet { .. } | Action::FailedAcquire | Action::FailedRelease => Some(false),
            Action::AddNew(_) | Action::RemovePresent(_) => Some(true),
            _ => None,
        };
        let (function, value) = match operation.action {
            Action::Read(value) => ("read", result(contents(value))),
            Action::Write(value) => ("write", text(value)),
            Action::Delete => ("delete", text(Value::NIL)),
            Action::CompareAndSet { expected, new } | Action::FailedCompareAndSet { expected, new } => {
                ("cas", format!("[{} {}]", text(expected), text(new)))
            }
            Action::Append(value) => ("append", text(value)),
            Action::Increment { result, .. } if is_ok => ("incr", text(result)),
            // A result equal to the argument would be taken for its echo.
            Action::Increment { by, .. } => ("incr", quoted(self.text(by).filter(|by| *by != "1"))),
            Action::Acquire { token } => ("acquire", result(text(token))),
            Action::FailedAcquire => ("acquire", text(Value::NIL)),
            Action::Release | Action::FailedRelease => ("release", text(Value::NIL)),
            Action::Add(element) | Action::AddNew(element) => ("add", text(element)),
            Action::Remove(element) | Action::RemovePresent(element) => ("remove", text(element)),
            Action::Contains(_, is_in) if is_ok => ("contains", is_in.to_string()),
            Action::Contains(element, _) => ("contains", text(element)),
            Action::Members(set) => (
                "read",
                result(format!("#{{{}}}", self.members(set).iter().copied().map(text).collect::<Vec<_>>().join(" "))),
            ),
            Action::Enqueue(element) => ("enqueue", text(element)),
            Action::Dequeue(element) => ("dequeue", result(text(element))),
        };
        match (flag.filter(|_| is_ok), self.reading.specification) {
            (Some(flag), _) => (function, flag.to_string()),
            (_, Specification::Versioned) => (function, format!("[{} {value}]", result(text(operation.version)))),
            _ => (function, value),
        }
    }
}

/// Formats a value on one line, as [`value`](crate::value) parses it.
pub fn quoted(value: Option<&str>) -> String {
    match value {
        None => "nil".to_owned(),
        Some(number) if number.parse::<i64>().is_ok() => number.to_owned(),
        Some(text) => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")),
    }
}
