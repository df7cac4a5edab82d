//! A stop's figure: the pictures of runs, or designs of the shop.

use super::architecture;
use crate::document::Document;
use crate::failure::Failure;
use crate::svg;
use faultline_export::Form;
use faultline_figure::ShownRun;
use faultline_figure::subject::suited_to;
use faultline_index::interview::Figure;
use faultline_link::parsing::Read;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_shop::Design;
use faultline_text::Text;
use maud::{Markup, html};

pub(super) enum Drawing {
    Runs(Vec<(Link, ShownRun)>),
    Designs(Vec<Design>),
}

impl Drawing {
    pub fn of(figure: &Figure, catalogue: Catalogue) -> Read<Drawing> {
        match figure {
            Figure::Designs(links) => {
                Ok(Drawing::Designs(links.iter().map(|it| Design::read(it)).collect::<Read<_>>()?))
            }
            Figure::Runs(links) => {
                let mut runs = Vec::new();
                for written in *links {
                    let mut link = Link::read(written, catalogue)?.unframed();
                    let run = ShownRun::of(link.scenario.clone());
                    link.picture.get_or_insert_with(|| suited_to(&run));
                    runs.push((link, run));
                }
                Ok(Drawing::Runs(runs))
            }
        }
    }

    /// For a wide screen and for a phone: each one's path in the site, and its text.
    pub fn images(&self, document: &Document) -> Result<Vec<(String, String)>, Failure> {
        let Drawing::Runs(runs) = self else { return Ok(Vec::new()) };
        let unusable = |why| Failure::Input(format!("{}: {why}", document.folder));

        let mut images = Vec::new();
        for (index, (link, run)) in runs.iter().enumerate() {
            let link = Link { language: Some(document.edition.language), ..link.clone() };
            for (form, name) in [Form::Picture, Form::Small].into_iter().zip(file_names(index)) {
                images.push((document.file(&name), svg::export(run, &link, form).map_err(unusable)?));
            }
        }
        Ok(images)
    }

    pub fn html(&self, question: &Text, document: &Document) -> Markup {
        html! {
            @match self {
                Drawing::Designs(designs) => div.designs { @for design in designs { (architecture::html(design, document)) } },
                Drawing::Runs(runs) => @for (index, (link, _)) in runs.iter().enumerate() {
                    @let [wide, small] = file_names(index);
                    a.figure href=(document.address(&link.to_string())) {
                        picture {
                            source media="(max-width: 44.99em)" srcset=(small);
                            img src=(wide) loading="lazy" alt=(document.edition.words(question));
                        }
                    }
                },
            }
        }
    }
}

/// Of a run's images for a wide screen and for a phone.
fn file_names(index: usize) -> [String; 2] {
    let stem = if index == 0 { "figure".to_owned() } else { format!("figure-{}", index + 1) };
    [format!("{stem}.svg"), format!("{stem}.small.svg")]
}
