//! Exports and the history checker. An export simulates its link again here, so that a long run does not block the page.
//! The page rasterises SVG, because a worker has no DOM.

use crate::port::{self, now_millis};
use crate::{Job, SLICE_MILLIS};
use faultline_catalogue::CATALOGUE;
use faultline_export::ImageFrame;
use faultline_export::animated_gif::{GifEncoder, GifLayout};
use faultline_export::carrier;
use faultline_export::history::{self, Source};
use faultline_export::wire::{ExportResponse, ExportStatus, Order, Work};
use faultline_export::{Export, Form};
use faultline_figure::ShownRun;
use faultline_history::Reading;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_text::Text;
use faultline_text::say;
use faultline_worker::message::Response;
use js_sys::Uint8Array;

#[derive(Default)]
pub struct Exporter {
    /// The latest link with its run, kept for an export in another format.
    last_run: Option<(String, ShownRun)>,
    /// The GIF being encoded, with its request number.
    cut: Option<(u32, GifEncoder)>,
}

fn report(number: u32, status: ExportStatus, output: &[u8]) {
    port::post(&Response::Export(ExportResponse { number, status }), output);
}

pub fn job(order: Order, attachment: Uint8Array) -> Job {
    Box::new(move |exporter| exporter.handle(order, &attachment))
}

impl Exporter {
    fn handle(&mut self, Order { number, work }: Order, attachment: &Uint8Array) {
        self.cut = None;
        let output = match work {
            Work::Write { link, form, address, frame } => {
                self.write(&link, &form, address, frame).map(String::into_bytes)
            }
            Work::SpriteSheet { link, address, frame } => {
                self.gif_layout(&link, address, frame).map(|gif| gif.sprite_sheet().as_bytes().to_vec())
            }
            Work::Picture { width, height, address } => {
                carrier::write(width, height, &attachment.to_vec(), &address).ok_or_else(render_error)
            }
            Work::Gif { link, width, height, address, repeats, frame } => {
                let gif = self.gif_layout(&link, address.clone(), frame);
                match gif.and_then(|gif| gif.cut(width, height, &attachment.to_vec(), &address, repeats)) {
                    Ok(cut) => {
                        self.cut = Some((number, cut));
                        return;
                    }
                    Err(error) => Err(error),
                }
            }
            Work::Read => match carrier::read_any(&attachment.to_vec(), Catalogue(CATALOGUE)) {
                Ok(link) => return report(number, ExportStatus::Carried(link), &[]),
                Err(_) if history::is_likely(&attachment.to_vec()) => {
                    return report(number, ExportStatus::History, &[]);
                }
                Err(error) => Err(error),
            },
            Work::Check { link, reading, mapping } => {
                check(number, link.map_or_else(|| Source::File(attachment.to_vec()), Source::Link), reading, &mapping)
            }
            Work::Stop => return,
        };
        match output {
            Ok(output) => report(number, ExportStatus::Made, &output),
            Err(error) => report(number, ExportStatus::Refused(error), &[]),
        }
    }

    /// The run is reused only for the very same link: equal scenarios may still differ in their edits or their headline
    /// property.
    fn run_of(&mut self, text: &str) -> Result<(Link, &ShownRun), Text> {
        let link = Link::read(text, Catalogue(CATALOGUE)).map_err(|bad| bad.sentence())?;
        let known = self.last_run.take().filter(|(last, _)| last == text);
        let (_, run) =
            self.last_run.insert(known.unwrap_or_else(|| (text.to_owned(), ShownRun::of(link.scenario.clone()))));
        Ok((link, run))
    }

    fn write(&mut self, link: &str, form: &str, address: String, frame: ImageFrame) -> Result<String, Text> {
        let form = Form::of(form).ok_or_else(|| say!("Unsupported format", "不支持的导出格式"))?;
        self.export(link, address, frame, |export| export.write(form))
    }

    fn gif_layout(&mut self, link: &str, address: String, frame: ImageFrame) -> Result<GifLayout, Text> {
        self.export(link, address, frame, GifLayout::of)
    }

    fn export<T>(
        &mut self,
        link: &str,
        address: String,
        frame: ImageFrame,
        write: impl Fn(&Export) -> Result<T, Text>,
    ) -> Result<T, Text> {
        let (link, run) = self.run_of(link)?;
        let mut export = Export::of_shown(run, &link)?;
        export.address = address;
        export.frame = frame;
        write(&export)
    }

    /// The next slice of an unfinished export.
    pub fn continuation(&self) -> Option<Job> {
        self.cut.is_some().then(|| Box::new(|exporter: &mut Exporter| exporter.run_slice()) as Job)
    }

    fn run_slice(&mut self) {
        let Some((number, mut cut)) = self.cut.take() else { return };
        let started = now_millis();
        let mut done = Ok(false);
        while done == Ok(false) && now_millis() - started < SLICE_MILLIS {
            done = cut.advance();
        }
        match done {
            Ok(false) => {
                report(number, ExportStatus::Progress { done: cut.done(), of: cut.frames() }, &[]);
                self.cut = Some((number, cut));
            }
            Ok(true) => match cut.finish() {
                Ok(file) => report(number, ExportStatus::Made, &file),
                Err(error) => report(number, ExportStatus::Refused(error), &[]),
            },
            Err(error) => report(number, ExportStatus::Refused(error), &[]),
        }
    }
}

fn render_error() -> Text {
    say!("The browser could not render the image", "浏览器未能绘制图片")
}

fn check(number: u32, source: Source, reading: Option<Reading>, mapping: &str) -> Result<Vec<u8>, Text> {
    let of = history::CONFIGURATIONS_MAX;
    let progress = |done| report(number, ExportStatus::Progress { done: done as u32, of }, &[]);
    // Numbers and text always encode.
    history::open_with(source, reading, mapping, &progress)
        .map(|opened| postcard::to_allocvec(&opened).unwrap_or_default())
}
