//! The comparison page: alternative strategies for one problem, measured on demand. Each number in its tables links to
//! a run.

mod chart;
mod figure;
mod model_checked;
mod table;
mod timeline;

use super::chunks::use_chunks;
use super::context::AppContext;
use super::environment;
use super::jobs::runner::{JobEvent, JobRunner};
use super::sharing::snippet;
use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_search::comparison_table::{self, ComparisonTable};
use faultline_search::seed_sweep::SweepResults;
use faultline_state::{ComparisonHandle, address};
use faultline_text::grouped;
use faultline_text::say;
use faultline_text::{Language, Text};
use faultline_worker::work::{Task, TaskResult};
use std::rc::Rc;
use yew::prelude::*;

/// Enough for a stable median, and few enough to finish quickly.
const SEEDS: u32 = 40;

/// The height of the iframe in the embed snippet.
const FRAME_HEIGHT_PX: u32 = 640;

#[derive(Clone, PartialEq, Properties)]
pub struct ComparisonPageProps {
    pub app: AppContext,
    pub comparison: ComparisonHandle,
}

#[derive(Clone, PartialEq)]
enum TableState {
    Nothing,
    Some(Rc<ComparisonTable>),
    /// The worker ran out of memory, or its version differs from the page's.
    Lost,
}

#[component]
pub fn ComparisonPage(ComparisonPageProps { app, comparison }: &ComparisonPageProps) -> Html {
    let known = use_state_eq(|| TableState::Nothing);
    {
        let known = known.clone();
        use_effect_with(*comparison, move |comparison| {
            known.set(TableState::Nothing);
            let runner = JobRunner::new(Callback::from(move |event| match event {
                JobEvent::TaskProgress { answer, .. } => {
                    if let TaskResult::Table(compared) = *answer {
                        known.set(TableState::Some(Rc::new(compared)));
                    }
                }
                JobEvent::TaskLost { .. } => known.set(TableState::Lost),
                JobEvent::RunFinished { .. } | JobEvent::Scene(_) => {}
            }));
            runner.work(0, Task::FillTable(comparison.0.id.to_owned(), SEEDS));
            move || runner.shut_down()
        });
    }
    let protocols = || comparison.0.strategies.iter().map(|strategy| strategy.protocol).collect::<Vec<_>>().join(" ");
    let searched = use_chunks(comparison.0.searched.map(|_| protocols())).then(|| {
        html! { <model_checked::ModelCheckedTable key={comparison.0.id} app={app.clone()} comparison={*comparison} /> }
    });
    let comparison = comparison.0;
    let compared = match &*known {
        TableState::Some(compared) => Some(&**compared),
        _ => None,
    };
    html! {
        <main class="page comparison">
            <h1 class="question">{ app.text(&comparison.question) }</h1>
            <p class="prose advice">{ app.text(&comparison.advice) }</p>
            <>{ searched }</>
            <p class="prose muted">{ app.text(&comparison.about) }</p>
            { progress(app, &known) }
            { for (0..comparison.trials.len()).map(|index| section(TrialResults { app, comparison, index, compared })) }
            if !app.state.frame.embedded { { snippets(app, comparison) } }
        </main>
    }
}

fn progress(app: &AppContext, known: &TableState) -> Html {
    let (done, of) = match known {
        TableState::Lost => {
            let lost = Text::new(
                "The measurement stopped early, probably because the browser ran out of memory. Reload the page.",
                "测量意外中断，可能是浏览器内存不足。请刷新页面。",
            );
            return html! { <p role="alert">{ app.text(&lost) }</p> };
        }
        TableState::Nothing => (0, None),
        TableState::Some(compared) => (compared.cells.len() as u32, Some(compared.of)),
    };
    let seeds = grouped(SEEDS.into());
    let content = match of {
        Some(of) if done >= of => say!(
            "Measured in your browser, with {seeds} seeds per row.",
            "数据在你的浏览器中实测，每行运行 {seeds} 个种子。"
        ),
        _ => say!("Measuring with {seeds} seeds per row…", "正在测量：每行运行 {seeds} 个种子……"),
    };
    html! {
        <p class="measuring muted small" role="status">
            <span>{ app.text(&content) }</span>
            if of.is_none_or(|of| done < of) {
                <progress max={of.unwrap_or(1).to_string()} value={done.to_string()}
                    aria-label={app.text(&Text::new("Measurement progress", "测量进度"))}></progress>
            }
        </p>
    }
}

/// One trial with its results so far.
#[derive(Clone, Copy)]
struct TrialResults<'a> {
    app: &'a AppContext,
    comparison: &'static Comparison,
    index: usize,
    compared: Option<&'a ComparisonTable>,
}

/// One strategy under one condition.
#[derive(Clone, Copy)]
struct Row<'a> {
    strategy: &'static ComparedStrategy,
    load: &'static Load,
    /// Whether this is its strategy's first row.
    is_first: bool,
    results: Option<&'a SweepResults>,
}

impl<'a> TrialResults<'a> {
    fn trial(self) -> &'static Trial {
        &self.comparison.trials[self.index]
    }

    fn rows(self) -> impl Iterator<Item = Row<'a>> {
        self.comparison.strategies.iter().enumerate().flat_map(move |(strategy_index, strategy)| {
            self.trial().loads.iter().enumerate().map(move |(index, load)| {
                let cell =
                    |compared: &'a ComparisonTable| compared.cell(self.comparison, self.index, strategy_index, index);
                Row { strategy, load, is_first: index == 0, results: self.compared.and_then(cell) }
            })
        })
    }

    /// A column's heading, once one of its values is known.
    fn name(self, column: Column) -> Text {
        let example = self.rows().find_map(|row| comparison_table::figure(row.results?, column));
        figure::name(column, example)
    }

    fn text(self, text: &Text) -> String {
        self.app.text(text)
    }
}

fn section(results: TrialResults) -> Html {
    let trial = results.trial();
    html! {
        <section class="tried" key={results.index}>
            <h2>{ results.text(&trial.title) }</h2>
            <p class="prose muted">{ results.text(&trial.note) }</p>
            { table::table(results) }
            if trial.has_timelines() {
                <p class="prose muted small legend">{ results.text(&timeline::LEGEND) }</p>
            } else {
                { chart::charts(results) }
            }
        </section>
    }
}

/// A link and an iframe snippet for sharing the comparison.
fn snippets(app: &AppContext, comparison: &Comparison) -> Html {
    let language = app.language();
    let tag = if language == Language::English { "en" } else { "zh" };
    let link = format!("{}{}", environment::site_url(), address::of_comparison(comparison.id));
    let title = comparison.question.in_language(language);
    let frame = snippet::plain_frame(&format!("{link}?embed=1&lang={tag}"), title, FRAME_HEIGHT_PX);
    let lines = [(Text::new("Link", "链接"), link), (Text::new("Embed", "嵌入"), frame)];
    html! {
        <section class="tried">
            <h2>{ app.text(&Text::new("Share", "分享")) }</h2>
            <dl class="passed">{ for lines.into_iter().map(|(name, text)| html! {
                <>
                    <dt>{ app.text(&name) }</dt>
                    <dd><pre class="notation" tabindex="0">{ text }</pre></dd>
                </>
            }) }</dl>
        </section>
    }
}
