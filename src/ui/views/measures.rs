//! The table of measures for one or more runs.

pub use faultline_figure::measures::{amount, value};

use faultline_check::{Extent, Measure};
use faultline_text::{Language, Text};
use yew::prelude::*;

/// One column per run.
pub fn measures(all: &[Vec<Measure>], names: &[String], language: Language) -> Html {
    let translate = |text: &Text| text.in_language(language).to_string();
    let Some(first) = all.first() else { return Html::default() };
    let lines = first.iter().map(|measure| {
        // A measure that one of the protocols lacks is shown as a dash.
        let costs = all.iter().map(|costs| costs.iter().find(|cost| cost.id == measure.id));
        html! {
            <tr key={measure.id.clone()}>
                <th scope="row">{ translate(&measure.name) }</th>
                { for costs.map(|cost| html! {
                    <td class={classes!("number", cost.is_some_and(|cost| cost.extent != Extent::Over).then_some("unended"))}>
                        { cost.map_or("–".to_owned(), |cost| translate(&value(cost))) }
                    </td>
                }) }
            </tr>
        }
    });
    html! {
        <table class="measures">
            <caption>{ translate(&Text::new("Metrics measured in the run", "运行中实测的指标")) }</caption>
            <thead>
                <tr>
                    <th scope="col">{ translate(&Text::new("Metric", "指标")) }</th>
                    { for names.iter().map(|name| html! { <th scope="col" class="number">{ name.clone() }</th> }) }
                </tr>
            </thead>
            <tbody>{ for lines }</tbody>
        </table>
    }
}
