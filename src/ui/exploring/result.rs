//! The progress and the result of a search: a counterexample with its faults and cause, or the coverage.

use super::counterexample::CAUSE_ID;
use super::load_test::load;
use super::mutation::safeguards;
use super::parameter_sweep::grid;
use super::seed_sweep::results;
use super::verdicts;
use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_scenario::words::instant;
use faultline_search::default_search::Coverage;
use faultline_search::fault_injection::{Counterexample, in_words};
use faultline_search::seed_sweep::advice;
use faultline_state::Action;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::design::own_run;
use faultline_state::exploring::inquiry::{Inquiry, SearchPhase, SubmittedTask};
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;
use faultline_worker::work::{Task, TaskResult};
use yew::prelude::*;

pub fn answer(app: &AppContext, inquiry: &Inquiry) -> Html {
    let result = match (&inquiry.asked.task, &inquiry.answer) {
        (Task::Sweep(request), Some(TaskResult::Swept(swept))) => grid(app, inquiry, request, swept),
        (_, Some(TaskResult::Mutated(mutated))) => safeguards(app, inquiry, mutated),
        _ => advanced(app, inquiry),
    };
    html! { <>{ stale(app, inquiry) }{ result }</> }
}

/// The result of a search that was chosen in the form, or of any search before its first report.
fn advanced(app: &AppContext, inquiry: &Inquiry) -> Html {
    let found = inquiry.found().filter(|_| !inquiry.is_in_progress());
    let broken = inquiry.broken().filter(|_| inquiry.phase == SearchPhase::Answered);
    let verdicts = inquiry.answer.as_ref().and_then(TaskResult::verdicts).filter(|_| !inquiry.is_in_progress());
    html! {
        <>
            { question(app, inquiry) }
            if let Some(summary) = inquiry.said() {
                <p class={classes!("outcome", broken.map(|_| "broken"))}>{ app.text(&summary) }</p>
            }
            if let Some(verdicts) = verdicts { { verdicts::table(app, verdicts, &|_| true, false) } { verdicts::warnings(app, verdicts) } }
            if let Some(found) = found { { draw_counterexample(app, inquiry, found) } }
            if let Some(verdicts) = verdicts { { verdicts::caveats(app, verdicts) } { verdicts::assumptions(app, verdicts) } { verdicts::beyond(app, verdicts) } }
            if let Some(more) = inquiry.one_more() {
                { search_again(app, more, "explore-more", &Text::new("Allow one more fault", "再多允许一个故障")) }
            }
            { unreached(app, inquiry.answer.as_ref().map_or(&[], TaskResult::unreached_lines)) }
            if inquiry.is_in_progress() { { progress(app, inquiry) } }
            { match &inquiry.answer {
                Some(TaskResult::Explored(search_report)) => figures(app, &search_report.figures(inquiry.took_micros)),
                Some(TaskResult::Checked(search_report)) => html! {
                    <>
                        { figures(app, &search_report.figures(inquiry.took_micros)) }
                        if let Some(identity) = &search_report.identity { <p class="muted small">{ app.text(identity) }</p> }
                    </>
                },
                Some(TaskResult::Sampled(sampled)) => html! {
                    <>
                        if let Some(advice) = advice(&inquiry.asked.scenario) { <p class="warning">{ app.text(&advice) }</p> }
                        { results(app, inquiry, sampled) }
                    </>
                },
                Some(TaskResult::LoadTested(report)) => load(app, inquiry, report),
                _ => Html::default(),
            } }
        </>
    }
}

/// A summary of the request, since the form may have changed after it was sent.
fn question(app: &AppContext, inquiry: &Inquiry) -> Html {
    let asked = &inquiry.asked;
    let (properties, how) = match &asked.task {
        Task::SearchFaults(request) | Task::Reach(request, _) => {
            let from = match asked.from {
                None => Text::new("anywhere in the run", "整个运行过程"),
                Some(from) => {
                    let from = instant(from);
                    say!("after {from}", "{from} 之后")
                }
            };
            (&request.properties[..], from)
        }
        Task::SearchOrders(request) => {
            (&request.properties[..], Text::new("all interleavings (model checking)", "所有交错执行（模型检查）"))
        }
        Task::RunSeeds(_, seeds) | Task::FillTable(_, seeds) => {
            let first = asked.scenario.seed;
            let seeds = grouped((*seeds).into());
            (&[][..], say!("{seeds} seeds, starting at {first}", "从 {first} 起的 {seeds} 个种子"))
        }
        Task::StudyShop(_) | Task::DefaultSearch(_) | Task::Sweep(_) | Task::Mutate(_) => return Html::default(),
        Task::LoadTest(_, requests) => {
            let requests = grouped((*requests).into());
            let same = say!(
                "{requests} requests, with this run’s parameters, seed and faults; only statistics are kept",
                "{requests} 个请求，参数、种子、故障均与当前运行相同；只保留统计结果"
            );
            (&[][..], same)
        }
    };
    let property = properties.first().and_then(|id| inquiry.property(id));
    let property = match (property, &asked.task) {
        (Some(property), _) => property.title.clone(),
        (None, Task::RunSeeds(..)) => Text::new("All properties and metrics", "所有性质与指标"),
        (None, Task::LoadTest(..)) => Text::new("Load test", "压测"),
        (None, _) => Text::new("Any safety property", "所有安全性质"),
    };
    html! {
        <p class="muted small">
            { app.text(&property) }{ " · " }{ app.text(&how) }
            if matches!(asked.task, Task::SearchOrders(_)) && !asked.scenario.faults.is_empty() {
                { " · " }{ app.text(&Text::new("ignores this run’s faults: the search injects its own", "不沿用本次运行的故障，搜索时会自动注入故障")) }
            }
        </p>
    }
}

/// A warning while one of the search's own runs has replaced the run that it searched.
fn stale(app: &AppContext, inquiry: &Inquiry) -> Html {
    let (own, _) = own_run(&app.state.player);
    let warning =
        Text::new("This result is for a different run than the one shown.", "该结果来自另一次运行，而非当前运行。");
    html! {
        if inquiry.asked.mistake.is_none() && inquiry.asked.scenario != own.scenario {
            <p class="small">{ app.text(&warning) }</p>
        }
    }
}

/// A running search: its progress, the faults being tried, and the shortest counterexample so far.
fn progress(app: &AppContext, inquiry: &Inquiry) -> Html {
    let summary = match &inquiry.answer {
        Some(TaskResult::Explored(search_report)) => search_report.sentence.clone(),
        Some(TaskResult::Checked(search_report)) => search_report.sentence.clone(),
        Some(TaskResult::Sampled(results)) => results.sentence(),
        Some(TaskResult::LoadTested(report)) => report.sentence(),
        _ => Text::new("Starting the search", "正在启动搜索"),
    };
    let trying = match &inquiry.answer {
        Some(TaskResult::Explored(search_report)) => in_words(&search_report.trying, &inquiry.asked.scenario),
        _ => Vec::new(),
    };
    let trying: Vec<String> = trying.iter().map(|fault| app.text(fault)).collect();
    let shortest = inquiry.little();
    // Existing violations are known after the first run; finding new ones may take long.
    let already = match &inquiry.answer {
        Some(TaskResult::Explored(search_report)) => inquiry.broken_already(search_report),
        _ => Text::same(""),
    };
    html! {
        <>
            if !already.en.is_empty() { <p class="outcome broken">{ app.text(&already) }</p> }
            <p class="outcome">{ app.text(&summary) }</p>
            if let Some(shortest) = shortest {
                <p>{ app.text(&say!("Shortest counterexample so far: {shortest}", "目前最短的反例：{shortest:#}")) }</p>
            }
            if !trying.is_empty() { <p class="trying muted small">{ trying.join(" + ") }</p> }
        </>
    }
}

/// The lines of a program that the search says nothing about.
pub fn unreached(app: &AppContext, lines: &[(u16, String)]) -> Html {
    let line =
        |(number, text): &(u16, String)| html! { <li><code><b>{ *number }</b>{ " " }{ text.trim() }</code></li> };
    html! {
        if !lines.is_empty() {
            <div class="warning unreached-lines">
                <p>{ app.text(&Coverage::UNREACHED) }</p>
                <ul>{ for lines.iter().map(line) }</ul>
            </div>
        }
    }
}

fn figures(app: &AppContext, figures: &[(Text, String)]) -> Html {
    html! {
        <dl class="figures">
            { for figures.iter().map(|(name, figure)| html! {
                <div><dt>{ app.text(name) }</dt><dd>{ figure }</dd></div>
            }) }
        </dl>
    }
}

/// A counterexample: its faults, its cause, and the link that opens it.
fn draw_counterexample(app: &AppContext, inquiry: &Inquiry, found: &Counterexample) -> Html {
    let faults = in_words(&found.added, &inquiry.asked.scenario);
    let verdicts = inquiry.answer.as_ref().and_then(TaskResult::verdicts);
    let threshold = verdicts.and_then(|verdicts| verdicts.row(&found.property)?.threshold.as_ref());
    let open = Text::new("Show the counterexample", "查看反例");
    html! {
        <>
            if !faults.is_empty() {
                <ol class="added">
                    { for faults.iter().map(|fault| html! { <li>{ app.text(fault) }</li> }) }
                </ol>
            }
            if let Some(threshold) = threshold { <p class="threshold">{ app.text(threshold) }</p> }
            <p class="why">{ app.text(&found.why) }</p>
            <p>{ counterexample_link(app, found, "button first", app.text(&open).into()) }</p>
        </>
    }
}

/// A link that shows a counterexample in place of the user's run.
pub fn counterexample_link(app: &AppContext, found: &Counterexample, class: &'static str, label: Html) -> Html {
    let href = format!("#{}&about={}", found.link, found.property);
    let dispatcher = app.dispatcher.clone();
    let found = found.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // With a modifier key, let the browser open the link in a new tab or window.
        if !(event.ctrl_key() || event.meta_key() || event.shift_key())
            && let Some(opening) = dispatcher.state().inquiry.as_ref().and_then(|inquiry| inquiry.opening_of(&found))
        {
            event.prevent_default();
            dispatcher.emit(Action::Explore(Command::Open(Box::new(opening))));
            environment::focus_when_rendered(CAUSE_ID);
        }
    });
    html! { <a {class} {href} {onclick}>{ label }</a> }
}

/// A button that repeats a search with a larger budget.
fn search_again(app: &AppContext, asked: SubmittedTask, id: &'static str, label: &Text) -> Html {
    let onclick = app.dispatcher.on(move |_: MouseEvent| Action::Explore(Command::Ask(Box::new(asked.clone()))));
    html! { <p><button type="button" class="button" {id} {onclick}>{ app.text(label) }</button></p> }
}
