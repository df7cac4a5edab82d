//! The hook that runs one export at a time.

use super::export::{ExportStatus, run_export};
use super::settings::ExportRequest;
use super::{RequestOrError, exporter};
use faultline_text::{Language, Text};
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The debounce delay between a change of settings and the export.
const DEBOUNCE_MS: u32 = 120;

/// The requested export, and the latest result.
#[derive(Clone)]
pub struct ExportJob {
    asked: Option<RequestOrError>,
    latest: UseStateHandle<Option<(ExportRequest, ExportStatus)>>,
    attempt: UseStateHandle<u32>,
}

/// Starts the export once the settings are stable. `None` requests nothing.
#[hook]
pub fn use_export(asked: Option<RequestOrError>, language: Language) -> ExportJob {
    let latest = use_state(|| None);
    let attempt = use_state_eq(|| 0_u32);
    let request = asked.as_ref().and_then(|asked| asked.as_ref().ok()).cloned();
    {
        let latest = latest.clone();
        use_effect_with((request, *attempt, language), move |(request, _, language)| {
            let alive = Rc::new(Cell::new(true));
            let is_wanted = request.is_some();
            let waiting = request.clone().map(|request| begin(request, *language, latest, alive.clone()));
            move || {
                drop(waiting);
                alive.set(false);
                if is_wanted {
                    exporter::stop();
                }
            }
        });
    }
    ExportJob { asked, latest, attempt }
}

fn begin(
    request: ExportRequest,
    language: Language,
    latest: UseStateHandle<Option<(ExportRequest, ExportStatus)>>,
    alive: Rc<Cell<bool>>,
) -> Timeout {
    let delay_ms = if request.format().worker_format().is_some() { DEBOUNCE_MS } else { 0 };
    Timeout::new(delay_ms, move || {
        let on_progress = {
            let request = request.clone();
            let latest = latest.clone();
            let alive = alive.clone();
            Callback::from(move |progress| {
                if alive.get() {
                    latest.set(Some((request.clone(), ExportStatus::Running(Some(progress)))));
                }
            })
        };
        spawn_local(async move {
            let status = run_export(&request, language, on_progress).await;
            if let Some(status) = status.filter(|_| alive.get()) {
                latest.set(Some((request, status)));
            }
        });
    })
}

impl ExportJob {
    /// The status of the current request; `None` if it has not started.
    pub fn now(&self) -> Option<ExportStatus> {
        match self.asked.as_ref()? {
            Err(message) => Some(ExportStatus::Refused(message.clone())),
            Ok(request) => self.latest.as_ref().filter(|(of, _)| of == request).map(|(_, status)| status.clone()),
        }
    }

    /// The latest status, even if its request has been superseded.
    pub fn last(&self) -> Option<&ExportStatus> {
        self.latest.as_ref().map(|(_, status)| status)
    }

    pub fn is_idle(&self) -> bool {
        !matches!(self.now(), None | Some(ExportStatus::Running(_)))
    }

    pub fn cancel(&self) {
        exporter::stop();
        if let Some(Ok(request)) = &self.asked {
            self.latest.set(Some((request.clone(), ExportStatus::Failed(CANCELLED))));
        }
    }

    pub fn retry(&self) {
        self.latest.set(None);
        self.attempt.set(*self.attempt + 1);
    }
}

const CANCELLED: Text = Text::new("Cancelled", "已取消");
