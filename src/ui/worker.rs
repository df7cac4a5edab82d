//! A connection to one instance of the worker.

use super::{chunks, environment};
use faultline_worker::message::{Request, Response};
use js_sys::{Array, Reflect, Uint8Array};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Event, MessageEvent, WorkerOptions, WorkerType};

/// Dropping it terminates the worker. It must not be dropped from one of its own callbacks.
pub struct Worker {
    worker: web_sys::Worker,
    /// The messages that wait until the worker is ready; `None` from then on.
    queue: Rc<RefCell<Option<Vec<Array>>>>,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut(Event)>,
}

impl Worker {
    /// Starts a worker, unless a sandbox or a policy forbids it. `fail` is called if it cannot be loaded, or dies.
    pub fn start(receive: Box<dyn Fn(Response, Uint8Array)>, fail: Box<dyn Fn()>) -> Option<Worker> {
        let meta = gloo::utils::document().query_selector("meta[name=faultline-worker]").ok()??;
        let file = meta.get_attribute("content")?;
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = web_sys::Worker::new_with_options(&environment::file(&file), &options).ok()?;
        let queue = Rc::new(RefCell::new(Some(Vec::new())));
        let on_message = Closure::<dyn FnMut(MessageEvent)>::new({
            let worker = worker.clone();
            let queue = queue.clone();
            move |event: MessageEvent| {
                let message: Array = event.data().unchecked_into();
                let [header, attachment] = [0, 1].map(|index| Uint8Array::new(&message.get(index)));
                match postcard::from_bytes(&header.to_vec()) {
                    Ok(Response::Ready) => queue.take().iter().flatten().for_each(|message| post(&worker, message)),
                    Ok(response) => receive(response, attachment),
                    Err(_) => {}
                }
            }
        });
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        let on_error = Closure::<dyn FnMut(Event)>::new({
            let queue = queue.clone();
            move |event: Event| {
                // Such a worker has failed to load. Restarting it, as after a crash, would fail in the same way forever.
                if is_missing_chunk(&event) {
                    queue.replace(Some(Vec::new()));
                }
                chunks::report_failure(&file);
                fail();
            }
        });
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Some(Worker { worker, queue, _on_message: on_message, _on_error: on_error })
    }

    pub fn is_ready(&self) -> bool {
        self.queue.borrow().is_none()
    }

    pub fn send(&self, request: &Request, attachment: Option<&Uint8Array>) {
        // Requests are numbers and text, which always encode.
        let Ok(header) = postcard::to_allocvec(request) else { return };
        let message = Array::of1(&Uint8Array::from(header.as_slice()));
        if let Some(attachment) = attachment {
            message.push(attachment);
        }
        match &mut *self.queue.borrow_mut() {
            Some(queue) => queue.push(message),
            None => post(&self.worker, &message),
        }
    }

    /// Drops the messages that the worker has not received yet.
    pub fn clear_queue(&self) {
        self.queue.borrow_mut().iter_mut().for_each(Vec::clear);
    }

    /// Terminates the worker now and frees its callbacks later, so that one of them may call this.
    pub fn terminate(self) {
        self.disconnect();
        gloo::timers::callback::Timeout::new(0, move || drop(self)).forget();
    }

    fn disconnect(&self) {
        // A worker that is terminated while it loads still reports an error.
        self.worker.set_onerror(None);
        self.worker.set_onmessage(None);
        self.worker.terminate();
    }
}

/// Whether this is the error that `src/bin/worker/chunks.js` throws.
fn is_missing_chunk(error: &Event) -> bool {
    let message = Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string());
    message.is_some_and(|message| message.contains("Missing chunk"))
}

fn post(worker: &web_sys::Worker, message: &Array) {
    // Posting fails only for values that cannot be cloned; bytes can.
    let _ = worker.post_message(message);
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.disconnect();
    }
}
