//! `faultline pages`: writes the static pages of a built site.

use super::options::{self, Parsed};
use super::{FINE, Failure, help};
use clap::{Arg, ArgMatches, Command, ValueHint};
use faultline_scenario::catalogue::Catalogue;
use std::io::Write;
use std::path::Path;

pub(super) fn command() -> Command {
    let folder = Arg::new("folder").value_name("DIRECTORY").required(true).value_hint(ValueHint::DirPath);
    Command::new("pages")
        .about("Generate the static pages of scenarios, chapters and the course in a built site")
        .arg(folder.help("The directory of the built site"))
        .arg(options::option("base", "URL", "The site's public URL; adds a sitemap and oEmbed").value_parser(base))
        .arg(options::option("only", "PAGE", "Write one page: index, course, interview, learn/<chapter> or s/<scenario>").conflicts_with("base"))
        .after_help(help::notes(
            "The pages serve link previews and readers without JavaScript. `cargo xtask build` runs this command for you.",
            &[("Prepare a built site for its URL", "pages dist --base https://example.org/faultline")],
        ))
}

/// The site's URL, ending in one slash.
fn base(url: &str) -> Result<String, &'static str> {
    if !url.starts_with("https://") && !url.starts_with("http://") {
        return Err("expected a URL that starts with https:// or http://");
    }
    Ok(format!("{}/", url.trim_end_matches('/')))
}

pub(super) fn pages(catalogue: Catalogue, arguments: &ArgMatches, out: &mut dyn Write) -> Result<i32, Failure> {
    let folder = Path::new(arguments.value::<String>("folder"));
    let base = arguments.get_one::<String>("base").cloned();
    let written = match arguments.get_one::<String>("only") {
        Some(page) => faultline_site::write_page(catalogue, folder, page),
        None => faultline_site::write(catalogue, folder, base.as_deref()),
    };
    writeln!(out, "{}", written.map_err(|error| Failure::Input(error.to_string()))?)?;
    Ok(FINE)
}
