//! What a draft holds, and its record in storage.

use super::Kind;
use faultline_link::Address;
use faultline_link::packing::{escaped, unescaped};
use faultline_mermaid::Answers;
use faultline_scenario::notation::is_fault_key;
use faultline_scenario::program::{CODE, PATH};

/// Begins the keys of a link that hold its figure.
const FIGURE: &str = "figure.";

#[derive(Clone, Debug, PartialEq)]
pub struct Content {
    /// Its page, settings, faults and figure. A program's link is that of its last version that compiled, if one has.
    pub link: String,
    pub text: String,
    /// What the text was converted from, as long as the user has not edited it.
    pub diagram: Option<Diagram>,
}

/// A Mermaid diagram, and the answers to the questions about it.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    pub text: String,
    pub answers: Answers,
}

impl Content {
    pub fn new(link: &str, text: &str) -> Content {
        Content { link: link.to_owned(), text: text.to_owned(), diagram: None }
    }

    /// A record is the link, a newline and the text. In place of its link, a program may have only the link's `code`. A
    /// diagram follows the link, as its two answers and its percent-encoded text, each after a space.
    pub(super) fn read(record: &str) -> Option<Content> {
        let (head, text) = record.split_once('\n')?;
        let (link, diagram) = match head.split(' ').collect::<Vec<_>>()[..] {
            [link, twice, lost, diagram] => {
                let answers = Answers { twice: twice.parse().ok(), lost: lost.parse().ok() };
                (link, Some(Diagram { text: unescaped(diagram), answers }))
            }
            _ => (head, None),
        };

        let link = if link.contains('/') { link.to_owned() } else { format!("{PATH}?{CODE}={link}") };
        Some(Content { link, text: text.to_owned(), diagram })
    }

    pub(super) fn record(&self) -> String {
        let Content { link, text, diagram } = self;
        let Some(diagram) = diagram else { return format!("{link}\n{text}") };

        let answers = [diagram.answers.twice, diagram.answers.lost];
        let [twice, lost] = answers.map(|step| step.map_or("-".to_owned(), |number| number.to_string()));
        format!("{link} {twice} {lost} {}\n{text}", escaped(&diagram.text))
    }

    pub(super) fn kind(&self) -> Kind {
        Kind::of(&self.link)
    }

    /// Whether it has the other's text, and each of its faults and its figure. Other settings are quickly chosen again.
    pub fn continues(&self, other: &Content) -> bool {
        let is_work = |key: &str| key.starts_with(FIGURE) || is_fault_key(key);
        self.text == other.text && self.kind() == other.kind() && {
            let own = pairs(&self.link, is_work);
            pairs(&other.link, is_work).iter().all(|pair| own.contains(pair))
        }
    }

    /// Whether nothing is lost if it takes the other's place.
    pub(super) fn covers(&self, other: &Content) -> bool {
        self.continues(other) && (other.diagram.is_none() || other.diagram == self.diagram)
    }

    pub(super) fn has_figure_of(&self, other: &Content) -> bool {
        let figure = |link| pairs(link, |key| key.starts_with(FIGURE));
        figure(&self.link) == figure(&other.link)
    }
}

fn pairs(link: &str, is_wanted: fn(&str) -> bool) -> Vec<String> {
    let address = Address::of(link);
    address.pairs().filter(|pair| is_wanted(pair.key.text())).map(|pair| pair.whole.text().to_owned()).collect()
}
