//! The figures of an essay. The command line turns its marked blocks into links and pictures, as a blog plugin does.

use crate::links::Links;
use crate::{Outcome, failed};
use maud::{Markup, html};
use std::path::Path;
use std::process::Command;

/// The folder of the essays.
pub const EXAMPLES: &str = "examples";
/// A blog's generator would make a page of a `.md` file.
pub const SOURCE: &str = "source.txt";

pub struct Figure {
    link: String,
    pub file: String,
    pub svg: String,
}

pub fn of(faultline: &Path, essay: &Path, language: &str) -> Outcome<Vec<Figure>> {
    let links = output(faultline, &["link", &essay.to_string_lossy()])?;
    let mut figures = Vec::new();
    for (link, number) in links.lines().zip(1..) {
        let svg = output(faultline, &["export", &format!("{link}&lang={language}"), "--as", "svg"])?;
        figures.push(Figure { link: link.to_owned(), file: format!("figure-{number}.svg"), svg });
    }
    Ok(figures)
}

fn output(faultline: &Path, arguments: &[&str]) -> Outcome<String> {
    let output = Command::new(faultline).args(arguments).output().map_err(|error| failed(faultline, &error))?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into_owned());
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

impl Figure {
    pub fn html(&self, links: &Links, description: &str) -> Markup {
        html! {
            fault-line lang=(links.page.language()) {
                a href=(links.in_site(&format!("#{}", self.link))) { img src=(self.file) alt=(description); }
            }
        }
    }
}
