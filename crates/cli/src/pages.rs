//! `faultline pages`: writes the static pages of a built site.

use super::{Conclusion, Failure, help, options};
use clap::{Arg, ArgMatches, Command, ValueHint};
use faultline_scenario::catalogue::Catalogue;
use std::io::Write;

pub(super) fn command() -> Command {
    let folder = Arg::new("folder").value_name("DIRECTORY").required(true).value_hint(ValueHint::DirPath);
    Command::new("pages")
        .about("Generate the static pages of scenarios, chapters and the course in a built site")
        .arg(folder.help("The directory of the built site"))
        .arg(options::base("The site's public URL; adds a sitemap and oEmbed"))
        .arg(options::option("only", "PAGE", "Write one page: index, course, interview, learn/<chapter> or s/<scenario>").conflicts_with("base"))
        .after_help(help::notes(
            "The pages serve link previews and readers without JavaScript. `cargo xtask build` runs this command for you.",
            &[("Prepare a built site for its URL", "pages dist --base https://example.org/faultline")],
        ))
}

#[cfg(not(target_family = "wasm"))]
pub(super) fn pages(catalogue: Catalogue, arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let folder = std::path::Path::new(options::Parsed::value::<String>(arguments, "folder"));
    let base = arguments.get_one::<String>("base").cloned();
    let written = match arguments.get_one::<String>("only") {
        Some(page) => faultline_site::write_page(catalogue, folder, page),
        None => faultline_site::write(catalogue, folder, base.as_deref()),
    };
    writeln!(out, "{}", written.map_err(|error| Failure::Input(error.to_string()))?)?;
    Ok(Conclusion::Done)
}

#[cfg(target_family = "wasm")]
pub(super) fn pages(_: Catalogue, _: &ArgMatches, _: &mut dyn Write) -> Result<Conclusion, Failure> {
    Err(Failure::Input("the npm package cannot write a site's pages; use the native command line".to_owned()))
}
