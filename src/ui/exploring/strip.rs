//! The fault strip under the scrubber: the minimum number of faults that violates a property from each key step on.
//!
//! The number only grows over time, so adjacent steps with the same number merge into a few segments.

use super::form::asked;
use crate::ui::context::AppContext;
use faultline_scenario::words::instant;
use faultline_search::fault_injection::{IN_ALL_DEFAULT, Reached};
use faultline_sim::time::Instant;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::{SearchPhase, SubmittedTask};
use faultline_state::{Action, PlayerState};
use faultline_text::Text;
use faultline_text::say;
use faultline_worker::work::{Task, TaskResult};
use web_sys::HtmlElement;
use yew::prelude::*;

/// With more key steps than this, an evenly spaced sample is searched.
const INSTANTS_MAX: usize = 120;

/// The search from the start and from each key step: any safety property, with crashes and dropped messages.
pub fn strip_request(player: &PlayerState) -> Option<SubmittedTask> {
    let asked = asked(player, false);
    let Task::SearchFaults(request) = asked.task else { return None };
    let steps = player.run.story().steps.iter().map(|step| player.run.trace.event(*step).at);
    let mut instants: Vec<Instant> = [Instant::START].into_iter().chain(steps).collect();
    instants.dedup();
    let every = instants.len().div_ceil(INSTANTS_MAX).max(1);
    let instants = instants.into_iter().step_by(every).collect();
    Some(SubmittedTask { task: Task::Reach(request, instants), ..asked })
}

/// Adjacent key steps with the same result.
struct Segment {
    reached: Reached,
    from: Instant,
    /// The time of its last key step.
    last: Instant,
    /// The start of the next segment.
    to: Option<Instant>,
}

fn segments(reached: &[(Instant, Reached)]) -> Vec<Segment> {
    let mut segments: Vec<Segment> = Vec::new();
    for (at, reached) in reached.iter().copied() {
        match segments.last_mut() {
            Some(segment) if segment.reached == reached => segment.last = at,
            before => {
                if let Some(segment) = before {
                    segment.to = Some(at);
                }
                segments.push(Segment { reached, from: at, last: at, to: None });
            }
        }
    }
    segments
}

/// Empty unless the strip is open.
pub fn strip(app: &AppContext) -> Html {
    let Some(inquiry) = &app.state.strip else { return Html::default() };
    let translate = |en, zh| app.text(&Text::new(en, zh));
    let player = &app.state.player;
    let close = app.dispatcher.on(|_: MouseEvent| Action::Explore(Command::CloseStrip));
    // An edit invalidates the result.
    let again = inquiry.asked.scenario != player.run.scenario
        || matches!(inquiry.phase, SearchPhase::Stopped | SearchPhase::Lost);
    let parameters = strip_request(player)
        .filter(|_| again)
        .map(|asked| app.dispatcher.on(move |_: MouseEvent| Action::Explore(Command::Ask(Box::new(asked.clone())))));
    let reached = match &inquiry.answer {
        Some(TaskResult::Reached(reached)) if inquiry.asked.scenario == player.run.scenario => &reached[..],
        _ => &[],
    };
    html! {
        <div class="reach" role="group" aria-label={translate("Minimum number of faults that cause a violation, starting from each key step", "从各关键步骤起，触发反例所需的最少故障数")}
            aria-busy={inquiry.is_in_progress().to_string()}>
            <div class="rail">
                { for segments(reached).iter().map(|segment| draw(app, segment)) }
            </div>
            <p class="muted small">
                { translate("Fewest crashes or dropped messages needed to cause a violation", "从该处起，至少需要几次宕机或消息丢失才会出现反例") }
                if inquiry.is_in_progress() { { translate(" · searching", " · 搜索中") } }
                <span class="spring"></span>
                if let Some(parameters) = parameters {
                    <button type="button" class="quiet" onclick={parameters}>{ translate("Search again", "重新搜索") }</button>
                }
                <button type="button" class="quiet" id="close-strip" onclick={close}>{ translate("Close", "关闭") }</button>
            </p>
        </div>
    }
}

/// A segment, with one cross per fault. A click seeks to its last key step, the last point at which that many suffice.
fn draw(app: &AppContext, segment: &Segment) -> Html {
    let player = &app.state.player;
    let percent = |at: Instant| 100.0 * player.axis.px(at) / player.axis.length().max(1.0);
    let left = percent(segment.from);
    let right = segment.to.map_or(100.0, percent);
    let (sign, kind, result) = match segment.reached {
        Reached::NotYet => ("…".to_owned(), "waits", Text::new("not searched yet", "尚未搜索")),
        Reached::Breaks(0) => {
            ("!".to_owned(), "breaks", Text::new("this run already violates a property", "本次运行已违反性质"))
        }
        Reached::Breaks(1) => ("×".to_owned(), "breaks", Text::new("one fault suffices", "1 个故障即可触发")),
        Reached::Breaks(count) => {
            ("×".repeat(count.into()), "breaks", say!("{count} faults suffice", "{count} 个故障即可触发"))
        }
        Reached::Stands => {
            let most = IN_ALL_DEFAULT;
            ("–".to_owned(), "stands", say!("no violation with up to {most} faults", "{most} 个故障以内未发现反例"))
        }
        Reached::Undecided => {
            ("?".to_owned(), "waits", Text::new("inconclusive: search limit reached", "无结论：已达搜索上限"))
        }
    };
    let from = instant(segment.from);
    let last = instant(segment.last);
    let label = if segment.from == segment.last {
        say!("From {from}: {result}", "从 {from} 起：{result:#}")
    } else {
        say!("From {from} to {last}: {result}", "从 {from} 到 {last}：{result:#}")
    };
    let label = app.text(&label);
    let event = player.run.trace.event_at(segment.last);
    let on_press = app.dispatcher.on(move |_: MouseEvent| Action::Go(event));
    html! { <SegmentButton key={segment.from.as_micros()} {left} width={right - left} {kind} {sign} {label} {on_press} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct SegmentButtonProps {
    /// In percent of the strip's width.
    left: f64,
    width: f64,
    kind: &'static str,
    sign: String,
    label: String,
    on_press: Callback<MouseEvent>,
}

#[component]
fn SegmentButton(props: &SegmentButtonProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        // The CSP forbids style attributes.
        use_effect_with((props.left, props.width), move |(left, width)| {
            if let Some(segment) = node.cast::<HtmlElement>() {
                for (property, percent) in [("left", left), ("width", width)] {
                    drop(segment.style().set_property(property, &format!("{percent:.2}%")));
                }
            }
        });
    }
    html! {
        <button ref={node} type="button" class={classes!("piece", props.kind)} aria-label={props.label.clone()}
            title={props.label.clone()} onclick={props.on_press.clone()}>
            <span aria-hidden="true">{ props.sign.clone() }</span>
        </button>
    }
}
