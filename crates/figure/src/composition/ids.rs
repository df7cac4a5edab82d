//! What an author lists a control by.

use super::{Command, Control, ControlKind, Target};
use faultline_sim::show::ConditionKind;

/// The key of its parameter or of its first operation. A second button for one operation also has the node and the arguments.
pub(super) fn id_of(kind: &ControlKind, earlier: &[Control]) -> String {
    let command = match kind {
        ControlKind::Setting(key, _) => return (*key).to_owned(),
        ControlKind::Button(buttons) | ControlKind::Menu(buttons) => buttons.first().map(|first| &first.command),
        ControlKind::Key(_) => return "key".to_owned(),
        _ => None,
    };
    match command {
        Some(Command::Do(operations)) => {
            let whole = operations.first().map_or("", String::as_str);
            let key = key_of(whole);
            if earlier.iter().any(|control| control.id == key) { whole } else { key }.to_owned()
        }
        Some(Command::Crash(target)) => format!("crash:{}", target.word()),
        Some(Command::Pause(target)) => format!("pause:{}", target.word()),
        Some(Command::Isolate(target)) => format!("isolate:{}", target.word()),
        None => String::new(),
    }
}

impl Target {
    fn word(&self) -> &str {
        match self {
            Target::Node(id) => id,
            Target::Having(ConditionKind::Leads) => "leader",
            Target::Having(_) => "holder",
        }
    }
}

/// The key in an operation such as `c1:write.2`.
pub(super) fn key_of(operation: &str) -> &str {
    operation.split([':', '.']).nth(1).unwrap_or(operation)
}
