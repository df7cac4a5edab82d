//! `faultline export`: a run in another format, for posts, documents and other tools.

use super::figure::Edits;
use super::options::{self, Parsed};
use super::{Conclusion, Failure, counterexample, help};
use clap::{ArgMatches, Command};
use faultline_export::{Export, Form, carrier};
use faultline_export::{ImageFrame, WIDTHS_PX};
use faultline_figure::ShownRun;
use faultline_figure::live::horizon;
use faultline_picture::source::qr_refusal;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, mismatch};
use faultline_sim::time::Instant;
use faultline_text::{Language, Text};
use std::io::Write;

#[derive(Clone, Copy)]
pub(super) enum Format {
    Text(Form),
    Png,
    Gif,
}

pub(super) fn command() -> Command {
    let texts = Form::ALL.iter().map(|form| (form.word(), Format::Text(*form)));
    let formats = options::one_of(texts.chain([("png", Format::Png), ("gif", Format::Gif)]));
    Command::new("export")
        .about("Export a run as a picture, an animation, a sequence diagram, a log, a table or SQL")
        .arg(options::scenario_or_sql())
        .arg(options::option("as", "FORMAT", "The output format").required(true).value_parser(formats))
        .arg(options::option("figure", "FILE", "A TOML file of edits: names, labels, notes and hidden rows"))
        .arg(options::number_option("width", (*WIDTHS_PX.start()).into(), (*WIDTHS_PX.end()).into(), "The width in pixels of the steps, a pair or Live"))
        .arg(options::flag("source-line", "Add a line with the image's source"))
        .arg(options::flag("qr-code", "Add that line, and a QR code of the link, which contains your program or SQL").requires("base"))
        .arg(options::flag("include-code", "Include your program or SQL, with its comments, so that the page can reopen the file"))
        .arg(options::base("The URL of a Faultline site, on which the link in the export then opens"))
        .args(counterexample::arguments())
        .after_help(help::notes(
            "Writes to standard output; redirect PNG and GIF to a file. Pictures span from the cause to the decisive \
             event, unless the link's `play=` selects a time range. With `picture=pair`, an image shows the run \
             before and after its edit, or beside the run that `beside=` names. A sandbox, or a link with `picture=live`, \
             shows Live. The page's Edit figure writes the edits for `--figure` with Copy as text. The link's `lang=` selects the language. `sql` gives \
             the statements of a program's `Database`, with their results, to replay on PostgreSQL or MySQL.\n\n\
             With `--search`, it runs the default search of `explore`, and exports the counterexample: its steps, unless the \
             link has another `picture=`. If there is none, it prints only the verdict, on standard error. It exits as `explore` does.\n\n\
             A SQL file exports as `svg`, `png`, `sql` or `json`: the run of its `order=`, or else its first counterexample, or else an example run.",
            &[
                ("Print a Mermaid sequence diagram", "export 2pc-coordinator-dies --as mermaid"),
                ("Search a program, and draw its counterexample (exits with 1)", "export 1/own --search --as svg"),
                ("Print the statements of a deadlock", "export database-gap-locks-deadlock --as sql"),
            ],
        ))
}

/// `export --search`.
pub(super) fn search(
    link: Link,
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    // Before the search, which may take a while.
    let edits = Edits::of_option(arguments)?;

    let searched = counterexample::search(&link, arguments, catalogue)?;
    if let Some(found) = counterexample::of_report(&searched.report) {
        export(counterexample::figure(found, link, catalogue)?, edits, arguments, out, err)?;
    } else {
        counterexample::report_none(&searched.report.brief, err)?;
    }
    searched.conclusion()
}

pub(super) fn export(
    link: Link,
    edits: Option<Edits>,
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let link = &match edits {
        Some(edits) => edits.applied_to(link)?,
        None => link,
    };
    let run = simulate(link);
    let mut export = Export::of_shown(&run, link).map_err(failure)?;
    let (address, frame) = address_and_frame(&link.to_string(), link.has_code(), arguments, err)?;
    export.address = address;
    export.frame = frame;
    if let Some(warning) = link.warning().or_else(|| mismatch(link.digest?, run.digest)) {
        writeln!(err, "warning: {warning}.")?;
    }
    for warning in super::figure::warnings(&export.figure(), export.language) {
        writeln!(err, "warning: {warning}")?;
    }

    let file = match *arguments.value::<Format>("as") {
        Format::Text(form) => export.write(form).map_err(failure)?.into_bytes(),
        Format::Png => png(&export.write(Form::Picture).map_err(failure)?, export.language, &export.address, err)?,
        Format::Gif => gif(&export, err)?,
    };
    out.write_all(&file)?;
    Ok(Conclusion::Done)
}

/// What a file says of its link, which `has_code` if it contains the user's program or SQL.
pub(super) fn address_and_frame(
    link: &str,
    has_code: bool,
    arguments: &ArgMatches,
    err: &mut dyn Write,
) -> Result<(String, ImageFrame), Failure> {
    let site = arguments.text("base").unwrap_or_default();
    let mut frame = ImageFrame::default();
    frame.width_px = arguments.number("width").and_then(|width| width.try_into().ok());
    frame.has_source = arguments.get_flag("source-line");
    frame.has_qr_code = arguments.get_flag("qr-code");
    if let Some(why) = qr_refusal(&format!("{site}#{link}")).filter(|_| frame.has_qr_code) {
        writeln!(err, "warning: the image has no QR code. {why}")?;
    }

    let is_private = has_code && !arguments.get_flag("include-code");
    Ok((carrier::address(site, link, is_private, frame), frame))
}

/// A sandbox keeps running, so its range can begin after its horizon.
fn simulate(link: &Link) -> ShownRun {
    let scenario = link.scenario.clone();
    match link.play.and_then(|range| range.from.max(range.to)) {
        Some(at) if scenario.values.is_sandbox() && at > Instant::START + scenario.until => {
            horizon::run_beyond(scenario, at)
        }
        _ => ShownRun::of(scenario),
    }
}

fn failure(message: Text) -> Failure {
    Failure::Input(message.en.into_owned())
}

/// The SVG picture at twice its size, with its link inside.
pub(super) fn png(svg: &str, language: Language, address: &str, err: &mut dyn Write) -> Result<Vec<u8>, Failure> {
    let (width, height, pixels) = render(language, svg, 2.0, err)?;
    let file = carrier::write(width, height, &pixels, address);
    file.ok_or_else(|| {
        Failure::Input("The picture is too large for a PNG: export SVG, or choose a shorter range with `play=`".into())
    })
}

fn gif(export: &Export, err: &mut dyn Write) -> Result<Vec<u8>, Failure> {
    let gif = faultline_export::animated_gif::GifLayout::of(export).map_err(failure)?;
    let (width, height, mut pixels) = render(export.language, gif.sprite_sheet(), 2.0, err)?;
    demultiply(&mut pixels);

    let mut cut = gif.cut(width, height, &pixels, &export.address, true).map_err(failure)?;
    while !cut.advance().map_err(failure)? {}
    cut.finish().map_err(failure)
}

/// The rasteriser premultiplies colours by their alpha, whereas the encoder takes them as a browser's canvas gives them.
fn demultiply(pixels: &mut [u8]) {
    for pixel in pixels.as_chunks_mut::<4>().0.iter_mut().filter(|pixel| pixel[3] > 0) {
        let alpha = u32::from(pixel[3]);
        for channel in &mut pixel[..3] {
            *channel = (u32::from(*channel) * 255 / alpha) as u8;
        }
    }
}

/// The width, the height and the RGBA pixels of a picture.
#[cfg(feature = "raster")]
pub(super) fn render(
    language: Language,
    svg: &str,
    scale: f32,
    err: &mut dyn Write,
) -> Result<(u32, u32, Vec<u8>), Failure> {
    let fonts = faultline_raster::Fonts::of_this_machine();
    let missing = || Failure::Input("No Chinese font is installed: install Noto Sans CJK SC, or export SVG".into());
    let rendered = fonts.of(language).ok_or_else(missing)?.render_checked(svg, scale).map_err(Failure::Input)?;
    if let Some(warning) = rendered.warning {
        writeln!(err, "warning: {warning}")?;
    }

    let pixmap = rendered.pixmap;
    Ok((pixmap.width(), pixmap.height(), pixmap.take()))
}

#[cfg(not(feature = "raster"))]
pub(super) fn render(_: Language, _: &str, _: f32, _: &mut dyn Write) -> Result<(u32, u32, Vec<u8>), Failure> {
    Err(Failure::Input(
        "This build cannot write PNG or GIF: export SVG, or use the native command line with its default features"
            .into(),
    ))
}
