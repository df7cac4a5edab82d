//! Checks in a worker of their own. A check cannot be interrupted, so stopping it terminates the worker.

use crate::ui::worker::Worker;
use faultline_sql::answer::Update;
use faultline_sql::{Answer, Error, Link};
use faultline_text::Text;
use faultline_worker::message::{Request, SQL_PREFIX};
use js_sys::Uint8Array;
use yew::Callback;

const FAILED: Text = Text::new(
    "The check could not run. It needs the hosted site, a network connection and enough memory.",
    "检查未能完成。请在网站上打开本页、保持联网，并确认内存充足。",
);

pub type Outcome = Result<Answer, Vec<Error>>;

pub struct Checker {
    worker: Option<Worker>,
    is_running: bool,
    /// What the running check has searched so far.
    states: u64,
    /// Receives the worker's response, or `None` if it has failed, and passes it to [`Checker::receive`].
    on_response: Callback<Option<Uint8Array>>,
}

impl Checker {
    pub fn new(on_response: Callback<Option<Uint8Array>>) -> Checker {
        Checker { worker: None, is_running: false, states: 0, on_response }
    }

    pub fn is_running(&self) -> bool {
        self.is_running
    }

    pub fn states(&self) -> u64 {
        self.states
    }

    /// Supersedes the running check.
    pub fn start(&mut self, link: &Link) {
        self.stop();
        self.is_running = true;
        self.states = 0;
        if self.worker.is_none() {
            let respond = self.on_response.clone();
            let fail = self.on_response.clone();
            self.worker =
                Worker::start(Box::new(move |_, bytes| respond.emit(Some(bytes))), Box::new(move || fail.emit(None)));
        }

        let request = format!("{SQL_PREFIX}{}\n{}", link.options, link.source);
        match &self.worker {
            Some(worker) => worker.send(&Request::Model, Some(&request.as_bytes().into())),
            None => self.on_response.emit(None),
        }
    }

    pub fn stop(&mut self) {
        if std::mem::take(&mut self.is_running)
            && let Some(worker) = self.worker.take()
        {
            worker.terminate();
        }
    }

    /// The outcome, once the check has finished.
    pub fn receive(&mut self, response: Option<Uint8Array>) -> Option<Outcome> {
        match response.and_then(|bytes| postcard::from_bytes(&bytes.to_vec()).ok()) {
            Some(Update::Searched { states }) => {
                self.states = states;
                None
            }
            Some(Update::Finished(outcome)) => {
                self.is_running = false;
                Some(*outcome)
            }
            None => {
                self.stop();
                Some(Err(vec![Error::new(FAILED)]))
            }
        }
    }
}
