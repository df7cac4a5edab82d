//! Exports and history checks, one at a time, in a worker of their own so that they do not wait for a search.

use crate::ui::worker::Worker;
use faultline_export::wire::{ExportResponse, ExportStatus, Order, Work};
use faultline_text::Text;
use faultline_worker::message::{Request, Response};
use js_sys::{Function, Promise, Uint8Array};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

thread_local! {
    static EXPORTER: RefCell<Exporter> = const { RefCell::new(Exporter { worker: None, number: 0, pending: None }) };
}

/// The export worker's reply.
pub enum Reply {
    /// The exported text or file.
    Made(Uint8Array),
    /// The link embedded in a file.
    Carried(String),
    /// The file is a history.
    History,
    /// The request is invalid.
    Refused(Text),
    /// The request failed and can be retried.
    Failed(Text),
}

/// The work done, and its upper bound.
pub type Progress = (u32, u32);

struct Exporter {
    worker: Option<Worker>,
    /// The number of the latest request. Responses to earlier ones are dropped.
    number: u32,
    pending: Option<PendingRequest>,
}

/// A request that awaits its reply.
struct PendingRequest {
    reply: Rc<RefCell<Option<Reply>>>,
    on_progress: Callback<Progress>,
    wake: Function,
    /// Whether the worker cannot be interrupted during this request.
    blocks: bool,
}

impl PendingRequest {
    fn resolve(self, reply: Reply) {
        *self.reply.borrow_mut() = Some(reply);
        // A promise's resolve function does not throw.
        drop(self.wake.call0(&JsValue::NULL));
    }
}

/// Sends a request, with pixels or a file as its attachment. It supersedes the previous request, which resolves to
/// `None`.
pub async fn submit(work: Work, attachment: Option<&Uint8Array>, on_progress: Callback<Progress>) -> Option<Reply> {
    let reply = Rc::new(RefCell::new(None));
    let mut work = Some(work);
    let promise = Promise::new(&mut |wake, _| {
        if let Some(work) = work.take() {
            let pending = PendingRequest {
                reply: reply.clone(),
                on_progress: on_progress.clone(),
                wake,
                blocks: matches!(work, Work::Check { .. }),
            };
            EXPORTER.with(|exporter| exporter.borrow_mut().send(work, attachment, pending));
        }
    });
    // It is never rejected.
    drop(JsFuture::from(promise).await);
    reply.take()
}

/// Cancels the pending request, which resolves to `None`.
pub fn stop() {
    EXPORTER.with(|exporter| {
        let mut exporter = exporter.borrow_mut();
        if let Some(pending) = exporter.pending.take() {
            exporter.number += 1;
            exporter.abandon(pending);
            let number = exporter.number;
            exporter.post(Order { number, work: Work::Stop }, None);
        }
    });
}

impl Exporter {
    fn send(&mut self, work: Work, attachment: Option<&Uint8Array>, pending: PendingRequest) {
        if let Some(before) = self.pending.take() {
            self.abandon(before);
        }
        self.number += 1;
        if self.worker.is_none() {
            self.worker = Worker::start(Box::new(receive), Box::new(fail));
        }
        if self.worker.is_none() {
            return pending.resolve(Reply::Failed(NO_WORKER));
        }
        self.pending = Some(pending);
        let number = self.number;
        self.post(Order { number, work }, attachment);
    }

    fn abandon(&mut self, pending: PendingRequest) {
        if pending.blocks {
            self.terminate();
        }
        drop(pending.wake.call0(&JsValue::NULL));
    }

    /// The next request starts a new worker.
    fn terminate(&mut self) {
        if let Some(worker) = self.worker.take() {
            worker.terminate();
        }
    }

    /// Handles a report. Returns the progress callback and its argument, for the caller to invoke.
    fn on_report(
        &mut self,
        ExportResponse { number, status }: ExportResponse,
        output: Uint8Array,
    ) -> Option<(Callback<Progress>, Progress)> {
        if number != self.number {
            return None;
        }
        let reply = match status {
            ExportStatus::Progress { done, of } => {
                return self.pending.as_ref().map(|pending| (pending.on_progress.clone(), (done, of)));
            }
            ExportStatus::Made => Reply::Made(output),
            ExportStatus::Carried(link) => Reply::Carried(link),
            ExportStatus::History => Reply::History,
            ExportStatus::Refused(message) => Reply::Refused(message),
        };
        self.pending.take()?.resolve(reply);
        None
    }

    fn post(&self, send: Order, attachment: Option<&Uint8Array>) {
        if let Some(worker) = &self.worker {
            // Each request supersedes the previous one.
            worker.clear_queue();
            worker.send(&Request::Export(send), attachment);
        }
    }
}

fn receive(response: Response, attachment: Uint8Array) {
    let Response::Export(report) = response else { return };
    let progress = EXPORTER.with(|exporter| exporter.borrow_mut().on_report(report, attachment));
    // Called outside the borrow, because the callback may send another request.
    if let Some((on_progress, progress)) = progress {
        on_progress.emit(progress);
    }
}

/// The worker failed to load or died.
fn fail() {
    EXPORTER.with(|exporter| {
        let mut exporter = exporter.borrow_mut();
        exporter.terminate();
        if let Some(pending) = exporter.pending.take() {
            pending.resolve(Reply::Failed(NO_WORKER));
        }
    });
}

const NO_WORKER: Text = Text::new(
    "Exporting needs the hosted site, a network connection and a browser that allows web workers",
    "导出需要在网站上打开本页、保持联网，并且浏览器允许 Web Worker",
);
