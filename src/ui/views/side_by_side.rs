//! Compare: runs side by side under the same seed and faults, on one shared axis under one pen. The first difference is
//! marked, what did not carry over is listed, what each cost is measured.

use super::flow::Flow;
use super::verdicts::standings;
use super::{Stage, StageProps, measures, use_scene};
use crate::ui::pen::Pen;
use faultline::picture::axis::Axis;
use faultline::protocols::{CATALOGUE, Protocol};
use faultline::say;
use faultline::scenario::run::{Run, Scene};
use faultline::scenario::side_by_side::{Difference, LeftBehind, are_comparable, carry, first_difference, told_apart};
use faultline::scenario::window::{longer, outlook};
use faultline::scenario::words::{Words, instant, span};
use faultline::sim::trace::EventIndex;
use faultline::state::selection::Selection;
use faultline::state::shared::Shared;
use faultline::state::{Action, Change, words};
use faultline::text::Text;
use yew::prelude::*;

#[component]
pub fn SideBySide(props: &StageProps) -> Html {
    let stage = &props.stage;
    let difference = use_memo((stage.run.clone(), stage.compared.clone()), |(run, other)| {
        other.as_ref().and_then(|other| first_difference(run, other))
    });
    let left = use_memo((stage.run.clone(), stage.compared.clone()), |(run, other)| {
        other.as_ref().map(|other| left_behind(run, other)).unwrap_or_default()
    });
    let outlooks = use_memo((stage.run.clone(), stage.compared.clone()), |(run, other)| {
        [run].into_iter().chain(other).map(|run| outlook(run)).collect::<Vec<_>>()
    });
    let costs = use_memo((stage.run.clone(), stage.compared.clone()), |(run, other)| {
        [run].into_iter().chain(other).map(|run| run.measures()).collect::<Vec<_>>()
    });
    html! {
        <div class="compare">
            { choose(stage) }
            if let Some(other) = &stage.compared {
                { draw_difference(stage, other, *difference) }
                { draw_window(stage, other, &outlooks) }
                { draw_left(stage, other, &left) }
                <Sides stage={stage.clone()} other={other.clone()} difference={*difference} />
                <div class="scroll" tabindex="0" role="region" aria-label={stage.words(&Text::new("Measured costs", "测得的代价"))}>
                    { measures::measures(&costs, &names(stage, &[&stage.run, other]), stage.language) }
                </div>
            } else {
                { measures::measures(&costs, &names(stage, &[&stage.run]), stage.language) }
            }
        </div>
    }
}

/// The names of the runs' protocols; two of one protocol are named by what differs.
fn names(stage: &Stage, runs: &[&Shared<Run>]) -> Vec<String> {
    match runs {
        [one, other] if one.scenario.protocol.id() == other.scenario.protocol.id() => {
            told_apart(one, other).iter().map(|name| stage.words(name)).collect()
        }
        _ => runs.iter().map(|run| stage.words(&run.scenario.protocol.name())).collect(),
    }
}

/// Which protocol to compare with: every other one that does the same.
fn choose(stage: &Stage) -> Html {
    let compared = stage.compared.as_ref().map(|run| run.scenario.protocol.id());
    let mine = stage.run.scenario.protocol;
    let is_other = |other: &&&dyn Protocol| {
        are_comparable(mine, **other) || (compared == Some(other.id()) && other.id() != mine.id())
    };
    if !CATALOGUE.iter().any(|other| is_other(&other)) {
        let hint = Text::new(
            "No other protocol here solves the same problem. Edit this run to compare it with an earlier one.",
            "没有其他协议解决同一个问题。修改本次运行后，可以和之前的运行对比。",
        );
        return html! { <p class="muted">{ stage.words(&hint) }</p> };
    }
    let others = CATALOGUE.iter().filter(is_other).map(|protocol| {
        let protocol: &'static dyn Protocol = *protocol;
        let pressed = compared == Some(protocol.id());
        let press = stage.act.on(move |_: MouseEvent| Action::Compare((!pressed).then_some(protocol)));
        html! {
            <button type="button" class="button" onclick={press} aria-pressed={pressed.to_string()}>
                { stage.words(&protocol.name()) }
            </button>
        }
    });
    let seed = stage.run.scenario.seed;
    let faults = stage.run.scenario.faults.len();
    let same = match faults {
        0 => say!("The same seed ({seed}) and no faults under:", "相同种子（{seed}）、无故障，换用："),
        1 => say!("The same seed ({seed}) and the same fault under:", "相同种子（{seed}）、相同故障，换用："),
        count => say!(
            "The same seed ({seed}) and the same {count} faults under:",
            "相同种子（{seed}）、相同的 {count} 个故障，换用："
        ),
    };
    html! { <p class="choose"><span>{ stage.words(&same) }</span>{ for others }</p> }
}

fn draw_difference(stage: &Stage, other: &Run, difference: Option<Difference>) -> Html {
    let Some(difference) = difference else {
        return html! { <p class="first">{ stage.words(&Text::new("The two runs do the same to the end.", "两次运行从头到尾完全相同。")) }</p> };
    };
    let at = instant(difference.at);
    let (ours, _) = difference.events(&stage.run, other);
    let event = ours.unwrap_or_else(|| stage.run.trace.event_at(difference.at));
    let press = stage.act.on(move |_: MouseEvent| Action::Go(event));
    let said = match difference.only_in_time {
        false => say!("They first differ at {at}.", "两者从 {at} 开始不同。"),
        true => say!("They take the same steps, from {at} on at other times.", "步骤相同，从 {at} 起时间不同。"),
    };
    html! {
        <p class="first">
            <span>{ stage.words(&said) }</span>
            <button type="button" class="button" onclick={press}>{ stage.words(&Text::new("Go there", "跳到该处")) }</button>
        </p>
    }
}

/// For how long each of the two was watched, where something was still to come; offers to watch both for longer.
fn draw_window(stage: &Stage, other: &Shared<Run>, outlooks: &[Option<Text>]) -> Html {
    let names = names(stage, &[&stage.run, other]);
    let said = names.iter().zip(outlooks).filter_map(|(name, outlook)| Some((name, outlook.as_ref()?)));
    let said: Vec<_> = said.collect();
    if said.is_empty() {
        return Html::default();
    }
    let longer = longer(stage.run.scenario.until.max(other.scenario.until)).filter(|_| !stage.read_only);
    let button = longer.map(|longer| {
        let press = stage.act.on(move |_: MouseEvent| Action::Change(Change::Until(longer)));
        let longer = span(longer);
        html! {
            <button type="button" class="button" onclick={press}>
                { stage.words(&say!("Watch until {longer}", "运行到 {longer}")) }
            </button>
        }
    });
    html! {
        <>
            { for said.into_iter().map(|(name, outlook)| html! {
                <p class="muted small">{ name.clone() }{ stage.words(&words::COLON) }{ stage.words(outlook) }</p>
            }) }
            if let Some(button) = button { <p class="first">{ button }</p> }
        </>
    }
}

/// The faults of this run that do not stand in the other one, if that was carried over from this one.
fn left_behind(run: &Run, other: &Run) -> Vec<LeftBehind> {
    if run.scenario.protocol.id() == other.scenario.protocol.id() {
        return Vec::new();
    }
    let carried = carry(run, other.scenario.protocol);
    if carried.scenario.faults == other.scenario.faults { carried.left_behind_by(other) } else { Vec::new() }
}

fn draw_left(stage: &Stage, other: &Run, left: &[LeftBehind]) -> Html {
    if left.is_empty() {
        return Html::default();
    }
    let scenario = &stage.run.scenario;
    let name = other.scenario.protocol.name();
    let (en, zh) = (name.en, name.zh);
    let head = say!("Not carried over to {en}", "没有带到{zh}的故障");
    html! {
        <section class="left">
            <h2>{ stage.words(&head) }</h2>
            <ul>
                { for left.iter().filter_map(|left| {
                    let fault = scenario.faults.get(usize::from(left.fault))?;
                    let fault = Words::new(scenario.protocol, &stage.run.topology).fault(fault);
                    Some(html! { <li><span>{ stage.words(&fault) }</span>{ " " }<span class="muted">{ stage.words(&left.why) }</span></li> })
                }) }
            </ul>
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SidesProps {
    stage: Stage,
    other: Shared<Run>,
    difference: Option<Difference>,
}

/// The runs under one another, on one axis and under one pen: where the page's pen stands in time, both of them stand.
#[component]
fn Sides(props: &SidesProps) -> Html {
    let (stage, other) = (&props.stage, &props.other);
    let axis = use_memo((stage.run.clone(), other.clone(), stage.axis.scale()), |(run, other, scale)| {
        Shared::new(Axis::shared(&[run, other], *scale))
    });
    let pen = use_memo((), |()| Pen::default());
    {
        let (pen, shared, theirs) = (pen.clone(), axis.clone(), stage.axis.clone());
        let now = theirs.instant(stage.pen.position()).max(stage.at());
        let listen_to = stage.pen.clone();
        use_effect_with((stage.axis.clone(), (*axis).clone(), stage.cursor), move |_| {
            pen.set(shared.px(now));
            let listening = listen_to.listen(move |px| pen.set(shared.px(theirs.instant(px))));
            move || drop(listening)
        });
    }
    // Whoever has seen all of the one has seen all of the other, however long that went on.
    let ended = stage.cursor + 1 >= stage.run.len();
    let cursor = if ended { other.len().saturating_sub(1) } else { other.trace.event_at(stage.at()) };
    let scene = use_scene(other, cursor);
    let events = props.difference.map(|difference| difference.events(&stage.run, other)).unwrap_or_default();
    let side = |run: &Shared<Run>, scene: &Shared<Scene>, cursor: EventIndex, marked: Option<EventIndex>| Stage {
        run: run.clone(),
        axis: (*axis).clone(),
        scene: scene.clone(),
        cursor,
        ghost: None,
        preview: None,
        compared: None,
        // The first difference is outlined in both.
        selection: marked.map_or(Selection::None, Selection::Event),
        choosing: false,
        read_only: true,
        pen: (*pen).clone(),
        ..stage.clone()
    };
    let sides = [side(&stage.run, &stage.scene, stage.cursor, events.0), side(other, &scene, cursor, events.1)];
    let names = names(stage, &[&stage.run, other]);
    html! {
        <>
            <div class="sides">
                { for sides.iter().zip(&names).map(|(side, name)| html! {
                    <section class="side">
                        <h2>{ name.clone() }</h2>
                        <div class="flow"><Flow stage={side.clone()} /></div>
                    </section>
                }) }
            </div>
            <div class="halves">
                { for sides.iter().zip(&names).map(|(side, name)| html! {
                    <section>
                        <h2>{ name.clone() }</h2>
                        { standings(&side.run, side.cursor, stage.language, None) }
                    </section>
                }) }
            </div>
        </>
    }
}
