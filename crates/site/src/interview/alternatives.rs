//! A table of alternatives, with the measured result of each one's run.

use crate::document::Document;
use faultline_figure::ShownRun;
use faultline_figure::measures::named;
use faultline_index::interview::{Table, all_stops};
use faultline_link::parsing::Read;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_text::Text;
use maud::{Markup, html};

pub(crate) struct Alternatives {
    pub(super) table: &'static Table,
    /// For each row, the results that its run has.
    pub(super) results: Vec<Vec<Text>>,
}

impl Alternatives {
    /// None unless a stop has this ID.
    pub fn of_stop(id: &str, catalogue: Catalogue) -> Read<Vec<Alternatives>> {
        let measure = |table: &'static Table| {
            let runs =
                table.rows.iter().map(|row| Link::read(row.run, catalogue).map(|link| ShownRun::of(link.scenario)));
            let results = runs.map(|run| Ok(results(&run?, table.results))).collect::<Read<_>>()?;
            Ok(Alternatives { table, results })
        };
        all_stops().iter().filter(|stop| stop.id == id).flat_map(|stop| stop.tables).map(measure).collect()
    }

    pub fn html(&self, document: &Document) -> Markup {
        let edition = document.edition;
        let Table { title, words, columns, rows, .. } = self.table;
        let measured = edition.say("Measured", "实测结果");
        html! {
            div.alternatives {
                h3 { (edition.words(title)) }
                p { (edition.words(words)) }
                table {
                    thead { tr { td {} @for column in *columns { th { (edition.words(column)) } } th { (measured) } } }
                    tbody {
                        @for (row, results) in rows.iter().zip(&self.results) {
                            tr {
                                th scope="row" { (edition.words(&row.name)) }
                                @for (column, cell) in columns.iter().zip(row.cells) {
                                    td data-name=(edition.words(column)) { (edition.words(cell)) }
                                }
                                td data-name=(measured) {
                                    a href=(document.address(row.run)) { @for result in results { span { (edition.words(result)) " " } } }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// The verdicts and the measures that have these IDs.
fn results(run: &ShownRun, ids: &[&str]) -> Vec<Text> {
    let measures = run.measures();
    let result = |id: &&str| match run.verdicts.iter().find(|result| result.property.id == *id) {
        Some(result) => Some(run.verdict_text(result, run.len().saturating_sub(1)).clone()),
        None => measures.iter().find(|measure| measure.id == *id).map(named),
    };
    ids.iter().filter_map(result).collect()
}
