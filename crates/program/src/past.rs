//! A node's recent states, from which its card tells what last changed in a dict. Searches only extend the list.

use faultline_lang::{Changes, Memory, Snapshot, System};
use std::sync::{Arc, OnceLock};

/// After this many states the list starts again, so that a long run does not keep them all.
const LENGTH_MAX: u8 = 100;

pub struct Past {
    memory: Memory,
    earlier: Option<Arc<Past>>,
    length: u8,
    changes: OnceLock<Vec<Changes>>,
}

impl Past {
    pub fn extended(earlier: Option<Arc<Past>>, memory: Memory) -> Arc<Past> {
        let earlier = earlier.map(|earlier| match earlier.length {
            LENGTH_MAX => Past::extended(None, earlier.memory.clone()),
            _ => earlier,
        });
        let length = earlier.as_ref().map_or(1, |earlier| earlier.length + 1);
        Arc::new(Past { memory, earlier, length, changes: OnceLock::new() })
    }

    /// The latest change of each shown field.
    pub fn changes(&self, system: &System, node: u8) -> &[Changes] {
        self.changes.get_or_init(|| {
            let before = self.earlier.as_ref().map_or(Snapshot::Initial, |earlier| Snapshot::Up(&earlier.memory));
            let mut all = system.changes(node, before, Snapshot::Up(&self.memory));
            let earlier = self.earlier.as_ref().map_or(&[][..], |earlier| earlier.changes(system, node));
            for (own, earlier) in all.iter_mut().zip(earlier).filter(|(own, _)| own.is_empty()) {
                own.clone_from(earlier);
            }
            all
        })
    }
}
