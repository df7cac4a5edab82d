//! The web worker: long runs, searches, exports and the history checker. It is optimised for speed and loaded on first use.
//! [`faultline_worker::message`] describes its messages.
//!
//! Exports, chapters and reference models run as queued closures, which keeps them out of the main module (`xtask/wasm/parts.txt`).

mod chapter;
mod chunks;
mod course;
mod export;
mod model;
mod port;
mod simulation;
mod sql;

use export::Exporter;
use faultline_worker::message::{Request, Response, SQL_PREFIX};
use js_sys::{Array, Uint8Array};
use simulation::Simulator;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::MessageEvent;

/// The length of a time slice in wall-clock milliseconds. A request waits no longer than this.
const SLICE_MILLIS: f64 = 40.0;

#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

thread_local! {
    static WORKER: RefCell<Worker> = RefCell::default();
}

/// Work other than runs and searches, which waits for the next slice. Its code is in chunks that only running it loads.
type Job = Box<dyn FnOnce(&mut Exporter)>;

#[derive(Default)]
struct Worker {
    simulator: Simulator,
    exporter: Exporter,
    jobs: Vec<Job>,
    is_slice_scheduled: bool,
}

fn main() {
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(|event: MessageEvent| {
        let message: Array = event.data().unchecked_into();
        let [header, attachment] = [0, 1].map(|index| Uint8Array::new(&message.get(index)));
        if let Ok(request) = postcard::from_bytes(&header.to_vec()) {
            WORKER.with_borrow_mut(|worker| worker.handle(request, &attachment));
        }
    });
    port::scope().set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
    port::post(&Response::Ready, &[]);
}

impl Worker {
    fn handle(&mut self, request: Request, attachment: &Uint8Array) {
        let text = || String::from_utf8_lossy(&attachment.to_vec()).into_owned();
        match request {
            Request::Chapter => self.jobs.push(chapter::job(text())),
            Request::Course => self.jobs.push(course::job(text())),
            Request::Model => self.jobs.push(match text().strip_prefix(SQL_PREFIX) {
                Some(request) => sql::job(request.to_owned()),
                None => model::job(text()),
            }),
            Request::Simulation(order) => self.simulator.handle(order),
            Request::Export(order) => self.jobs.push(export::job(order, attachment.clone())),
        }
        self.schedule_slice();
    }

    /// Continues unfinished work from a timer, so that requests to stop it are received in between.
    fn schedule_slice(&mut self) {
        if self.is_slice_scheduled || (!self.simulator.is_busy() && self.jobs.is_empty()) {
            return;
        }
        let slice = Closure::once_into_js(|| WORKER.with_borrow_mut(Worker::run_slice));
        self.is_slice_scheduled = port::scope().set_timeout_with_callback(slice.unchecked_ref()).is_ok();
    }

    fn run_slice(&mut self) {
        self.is_slice_scheduled = false;
        self.simulator.run_slice();
        self.jobs.drain(..).for_each(|job| job(&mut self.exporter));
        self.jobs.extend(self.exporter.continuation());
        self.schedule_slice();
    }
}
