//! Checks in a worker of their own. A check cannot be interrupted, so stopping it terminates the worker.

use crate::ui::worker::Worker;
use faultline::text::Text;
use faultline::worker::message::{Request, SQL_PREFIX};
use faultline_sql::{Answer, Error, Link};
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
    /// Receives the worker's response, or `None` if it has failed, and passes it to [`Checker::finish`].
    on_response: Callback<Option<Uint8Array>>,
}

impl Checker {
    pub fn new(on_response: Callback<Option<Uint8Array>>) -> Checker {
        Checker { worker: None, is_running: false, on_response }
    }

    pub fn is_running(&self) -> bool {
        self.is_running
    }

    /// Supersedes the running check.
    pub fn start(&mut self, link: &Link) {
        self.stop();
        self.is_running = true;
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

    pub fn finish(&mut self, response: Option<Uint8Array>) -> Outcome {
        let Some(outcome) = response.and_then(|bytes| postcard::from_bytes(&bytes.to_vec()).ok()) else {
            self.stop();
            return Err(vec![Error::new(FAILED)]);
        };
        self.is_running = false;
        outcome
    }
}
