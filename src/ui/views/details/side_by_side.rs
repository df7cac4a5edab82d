//! What goes with a pair: the choice of another protocol, the faults that did not carry over, and the measures of both runs.

use crate::ui::chunks::use_chunks;
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::views::{ViewContext, ViewProps, measures};
use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_figure::omitted::{Omitted, omitted};
use faultline_protocol::Protocol;
use faultline_scenario::side_by_side::{are_comparable, told_apart};
use faultline_scenario::window::{longer, outlook};
use faultline_scenario::words::span;
use faultline_state::shared::Shared;
use faultline_state::{Action, ScenarioEdit, words};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

#[component]
pub fn SideBySide(props: &ViewProps) -> Html {
    let ctx = &props.ctx;
    let omissions = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        let notes =
            |run: &ShownRun, other: &ShownRun| omitted(run, other).iter().map(Omitted::sentences).collect::<Vec<_>>();
        other.as_ref().map(|other| [notes(run, other), notes(other, run)]).unwrap_or_default()
    });
    let outlooks = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        [run].into_iter().chain(other).map(|run| outlook(run)).collect::<Vec<_>>()
    });
    let costs = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        [run].into_iter().chain(other).map(|run| run.measures()).collect::<Vec<_>>()
    });
    let family = CATALOGUE.iter().filter(|other| other.family() == ctx.run.scenario.protocol.family());
    let has_family = use_chunks(Some(family.map(|other| other.id()).collect::<Vec<_>>().join(" ")));
    html! {
        <div class="compare">
            if has_family { { choose(ctx) } }
            if let Some(other) = &ctx.compared {
                { draw_window(ctx, other, &outlooks) }
                { draw_omitted(ctx, other, &*omissions) }
                <div class="scroll" tabindex="0" role="region" aria-label={ctx.text(&Text::new("Metrics", "指标"))}>
                    { measures::measures(&costs, &names(ctx, &[&ctx.run, other]), ctx.language) }
                </div>
            } else {
                { measures::measures(&costs, &names(ctx, &[&ctx.run]), ctx.language) }
            }
        </div>
    }
}

/// The runs' protocol names. Two runs of one protocol are named by their differences.
fn names(ctx: &ViewContext, runs: &[&Shared<ShownRun>]) -> Vec<String> {
    match runs {
        [one, other] if one.scenario.protocol.id() == other.scenario.protocol.id() => {
            told_apart(one, other).iter().map(|name| ctx.text(name)).collect()
        }
        _ => runs.iter().map(|run| ctx.text(&run.scenario.protocol.name())).collect(),
    }
}

/// A button for each other protocol that solves the same problem.
fn choose(ctx: &ViewContext) -> Html {
    let compared = ctx.compared.as_ref().map(|run| run.scenario.protocol.id());
    let mine = ctx.run.scenario.protocol;
    let is_other = |other: &&&dyn Protocol| {
        are_comparable(mine, **other) || (compared == Some(other.id()) && other.id() != mine.id())
    };
    if !CATALOGUE.iter().any(|other| is_other(&other)) {
        return Html::default();
    }
    let others = CATALOGUE.iter().filter(is_other).map(|protocol| {
        let protocol: &'static dyn Protocol = *protocol;
        let pressed = compared == Some(protocol.id());
        let press = ctx.dispatcher.on(move |_: MouseEvent| {
            environment::go_to(FLOW_ID);
            Action::Compare((!pressed).then_some(protocol))
        });
        html! {
            <button type="button" class="button" onclick={press} aria-pressed={pressed.to_string()}>
                { ctx.text(&protocol.name()) }
            </button>
        }
    });
    let seed = ctx.run.scenario.seed;
    let faults = ctx.run.scenario.faults.len();
    let same = match faults {
        0 => say!(
            "Rerun with the same seed ({seed}) and no faults, using:",
            "保持种子（{seed}）不变、不注入故障，改用以下协议运行："
        ),
        1 => say!(
            "Rerun with the same seed ({seed}) and the same fault, using:",
            "保持种子（{seed}）和故障不变，改用以下协议运行："
        ),
        count => {
            say!(
                "Rerun with the same seed ({seed}) and {count} faults, using:",
                "保持种子（{seed}）和 {count} 个故障不变，改用以下协议运行："
            )
        }
    };
    html! { <p class="choose"><span>{ ctx.text(&same) }</span>{ for others }</p> }
}

/// The run length of each run that had not settled, with a button to extend both.
fn draw_window(ctx: &ViewContext, other: &Shared<ShownRun>, outlooks: &[Option<Text>]) -> Html {
    let names = names(ctx, &[&ctx.run, other]);
    let content = names.iter().zip(outlooks).filter_map(|(name, outlook)| Some((name, outlook.as_ref()?)));
    let content: Vec<_> = content.collect();
    if content.is_empty() {
        return Html::default();
    }
    let longer = longer(ctx.run.scenario.until.max(other.scenario.until)).filter(|_| !ctx.read_only);
    let button = longer.map(|longer| {
        let press = ctx.dispatcher.on(move |_: MouseEvent| Action::Change(ScenarioEdit::Until(longer)));
        let longer = span(longer);
        html! {
            <button type="button" class="button" onclick={press}>
                { ctx.text(&say!("Run until {longer}", "运行到 {longer}")) }
            </button>
        }
    });
    html! {
        <>
            { for content.into_iter().map(|(name, outlook)| html! {
                <p class="muted small">{ name.clone() }{ ctx.text(&words::COLON) }{ ctx.text(outlook) }</p>
            }) }
            if let Some(button) = button { <p class="first">{ button }</p> }
        </>
    }
}

/// The faults that each run went without.
fn draw_omitted(ctx: &ViewContext, other: &Shared<ShownRun>, omissions: &[Vec<Text>]) -> Html {
    let names = names(ctx, &[&ctx.run, other]);
    let section = |(name, notes): (&String, &Vec<Text>)| {
        html! {
            <section class="left">
                <h2>{ name.clone() }</h2>
                <ul>{ for notes.iter().map(|note| html! { <li>{ ctx.text(note) }</li> }) }</ul>
            </section>
        }
    };
    names.iter().zip(omissions).filter(|(_, notes)| !notes.is_empty()).map(section).collect()
}
