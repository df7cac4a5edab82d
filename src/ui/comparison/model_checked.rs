//! The model-checked table. Its cells are checked one by one in a dedicated worker, and link to their counterexamples.

use crate::ui::context::AppContext;
use crate::ui::jobs::runner::{JobEvent, JobRunner};
use faultline_protocol::comparison::{Comparison, Situation};
use faultline_search::searched_table::{Cell, cells, request};
use faultline_state::ComparisonHandle;
use faultline_state::address::CATALOGUE;
use faultline_text::Text;
use faultline_worker::work::{Task, TaskResult};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ModelCheckedTableProps {
    pub app: AppContext,
    pub comparison: ComparisonHandle,
}

/// The finished cells; `None` where the worker died during the search.
#[derive(Default, PartialEq)]
struct Done(Vec<Option<Cell>>);

impl Reducible for Done {
    type Action = Option<Cell>;

    fn reduce(self: Rc<Self>, cell: Option<Cell>) -> Rc<Self> {
        Rc::new(Done(self.0.iter().cloned().chain([cell]).collect()))
    }
}

#[hook]
fn use_cells(comparison: &'static Comparison) -> UseReducerHandle<Done> {
    let done = use_reducer(Done::default);
    let updates = done.dispatcher();
    let runner = use_memo((), move |()| {
        JobRunner::new(Callback::from(move |event| match (event, comparison.searched) {
            (JobEvent::TaskProgress { answer, done: true, .. }, Some(searched)) => {
                if let TaskResult::Checked(report) = *answer {
                    updates.dispatch(Some(Cell::of(searched, &report, CATALOGUE)));
                }
            }
            (JobEvent::TaskLost { .. }, _) => updates.dispatch(None),
            _ => {}
        }))
    });
    let active_runner = runner.clone();
    use_effect_with(done.0.len(), move |next| match comparison.searched.zip(cells(comparison).nth(*next)) {
        Some((searched, (strategy, situation))) => {
            active_runner.work(0, Task::SearchOrders(request(searched, strategy, situation)))
        }
        None => active_runner.shut_down(),
    });
    use_effect_with((), move |()| move || runner.shut_down());
    done
}

#[component]
pub fn ModelCheckedTable(ModelCheckedTableProps { app, comparison }: &ModelCheckedTableProps) -> Html {
    let done = use_cells(comparison.0);
    let Some(searched) = comparison.0.searched else { return Html::default() };
    let translate = |text: &Text| app.text(text);
    let columns = searched.situations.len();
    let cell = |row: usize, (column, situation): (usize, &Situation)| {
        let content = match done.0.get(row * columns + column) {
            None => html! { <span class="muted">{ "…" }</span> },
            Some(None) => html! { { "–" } },
            Some(Some(cell)) => match &cell.link {
                Some(link) => html! { <a class="found" href={format!("#{link}")}>{ translate(&cell.words()) }</a> },
                None => html! { <span title={translate(&cell.sentence)}>{ translate(&cell.words()) }</span> },
            },
        };
        html! { <td data-name={translate(&situation.load.name)}><div>{ content }</div></td> }
    };
    let is_searching = done.0.len() < cells(comparison.0).count();
    html! {
        <section class="tried searched" aria-busy={is_searching.to_string()}>
            <h2>{ translate(&searched.title) }</h2>
            <p class="prose muted">{ translate(&searched.note) }</p>
            <div class="scroll" tabindex="0" role="region" aria-label={translate(&searched.title)}>
                <table class="compared">
                    <thead><tr>
                        <th scope="col">{ translate(&Text::new("Strategy", "方案")) }</th>
                        { for searched.situations.iter().map(|situation| html! { <th scope="col">{ translate(&situation.load.name) }</th> }) }
                    </tr></thead>
                    <tbody>{ for comparison.0.strategies.iter().enumerate().map(|(row, strategy)| html! {
                        <tr><th scope="row">{ translate(&strategy.name) }</th>{ for searched.situations.iter().enumerate().map(|column| cell(row, column)) }</tr>
                    }) }</tbody>
                </table>
            </div>
        </section>
    }
}
