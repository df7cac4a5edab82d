//! A stop's figure: the picture of a run, or designs of the shop.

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

const WIDE: &str = "figure.svg";
const SMALL: &str = "figure.small.svg";

pub(super) enum Drawing {
    Run(Box<(Link, ShownRun)>),
    Designs(Vec<Design>),
}

impl Drawing {
    pub fn of(figure: &Figure, catalogue: Catalogue) -> Read<Drawing> {
        match figure {
            Figure::Designs(links) => {
                Ok(Drawing::Designs(links.iter().map(|it| Design::read(it)).collect::<Read<_>>()?))
            }
            Figure::Run(written) => {
                let mut link = Link::read(written, catalogue)?.unframed();
                let run = ShownRun::of(link.scenario.clone());
                link.picture.get_or_insert_with(|| suited_to(&run));
                Ok(Drawing::Run(Box::new((link, run))))
            }
        }
    }

    /// For a wide screen and for a phone: each one's path in the site, and its text.
    pub fn images(&self, document: &Document) -> Result<Vec<(String, String)>, Failure> {
        let Drawing::Run(drawn) = self else { return Ok(Vec::new()) };
        let (link, run) = &**drawn;
        let link = Link { language: Some(document.edition.language), ..link.clone() };

        let mut images = Vec::new();
        for (form, name) in [(Form::Picture, WIDE), (Form::Small, SMALL)] {
            let image =
                svg::export(run, &link, form).map_err(|why| Failure::Input(format!("{}: {why}", document.folder)))?;
            images.push((document.file(name), image));
        }
        Ok(images)
    }

    pub fn html(&self, question: &Text, document: &Document) -> Markup {
        html! {
            @match self {
                Drawing::Designs(designs) => div.designs { @for design in designs { (architecture::html(design, document)) } },
                Drawing::Run(drawn) => a.figure href=(document.address(&drawn.0.to_string())) {
                    picture {
                        source media="(max-width: 44.99em)" srcset=(SMALL);
                        img src=(WIDE) loading="lazy" alt=(document.edition.words(question));
                    }
                },
            }
        }
    }
}
