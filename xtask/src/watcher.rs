//! Waits for a change to the sources.

use crate::process::Outcome;
use notify::{Event, RecommendedWatcher, RecursiveMode, Watcher as _};
use std::path::Path;
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

/// An editor or Git changes several files at once, and they should cause one build.
const QUIET_TIME: Duration = Duration::from_millis(100);

pub struct Watcher {
    changes: Receiver<()>,
    _subscription: RecommendedWatcher,
}

impl Watcher {
    /// Watches these files and folders of `root`.
    pub fn start(root: &Path, names: &[&str]) -> Outcome<Watcher> {
        let cannot_watch = |error: notify::Error| format!("The sources cannot be watched: {error}.");
        // Some systems report paths without their symbolic links.
        let root = root.canonicalize().map_err(|error| cannot_watch(error.into()))?;
        let sources: Vec<_> = names.iter().map(|name| root.join(name)).collect();
        let folders: Vec<_> = sources.iter().filter(|source| source.is_dir()).cloned().collect();

        let (sender, changes) = mpsc::channel();
        let on_event = move |event: notify::Result<Event>| {
            let is_source = |path: &Path| sources.iter().any(|source| path.starts_with(source));
            if event.is_ok_and(|event| !event.kind.is_access() && event.paths.iter().any(|path| is_source(path))) {
                // The receiver is gone only when the program ends.
                let _ = sender.send(());
            }
        };
        let mut subscription = notify::recommended_watcher(on_event).map_err(cannot_watch)?;

        // A file is watched through its folder, because many editors save by replacing it.
        subscription.watch(&root, RecursiveMode::NonRecursive).map_err(cannot_watch)?;
        for folder in folders {
            subscription.watch(&folder, RecursiveMode::Recursive).map_err(cannot_watch)?;
        }
        Ok(Watcher { changes, _subscription: subscription })
    }

    /// Returns at once if a source has changed since the last call.
    pub fn wait(&self) -> Outcome {
        self.changes.recv().map_err(|_| "The sources are no longer watched.")?;
        while self.changes.recv_timeout(QUIET_TIME).is_ok() {}
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files;

    #[test]
    fn a_source_is_still_watched_after_an_editor_has_replaced_it() {
        let root = std::env::temp_dir().join(format!("faultline-watcher-{}", std::process::id()));
        files::empty_folder(&root).unwrap();
        files::write(&root.join("index.html"), "").unwrap();
        let watcher = Watcher::start(&root, &["index.html"]).unwrap();

        for content in ["first", "second"] {
            files::write(&root.join("index.html.swap"), content).unwrap();
            files::rename(&root.join("index.html.swap"), &root.join("index.html")).unwrap();

            watcher.changes.recv_timeout(Duration::from_secs(60)).expect(content);
            while watcher.changes.recv_timeout(QUIET_TIME).is_ok() {}
        }
        files::remove_folder(&root).unwrap();
    }
}
