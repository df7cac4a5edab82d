//! The design's trade-offs, the thirty-second answer, and the link to the design.

use super::Shop;
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::page::catalogue::scenario_list::ScenarioThumbnail;
use crate::ui::sharing::clipboard::copy;
use faultline_shop::{Design, Load, Technique};
use faultline_state::{address, words};
use faultline_text::Text;
use yew::prelude::*;

/// The standard answer to the question, which names every technique.
pub fn short_answer(shop: Shop) -> Html {
    let complete = Design { techniques: Technique::ALL.to_vec(), ..Design::default() };
    html! {
        <details class="short-answer">
            <summary>{ shop.translate("Thirty-second answer", "三十秒讲清楚") }</summary>
            <p class="prose">{ shop.text(&complete.answer()) }</p>
        </details>
    }
}

pub fn answer(shop: Shop) -> Html {
    let heads =
        [("Benefit", "收益"), ("Cost", "代价"), ("Failure mode", "故障场景")].map(|(en, zh)| shop.translate(en, zh));
    let link = format!("{}#{}", environment::site_url(), **shop.design);
    let is_last = shop.design.load == Load::Sale && shop.needs_scaling() == Some(false);
    html! {
        <section class="bought">
            <table>
                <caption>{ shop.translate("Click a cost or failure mode to see it happen", "点击代价或故障场景，查看对应的运行") }</caption>
                <thead><tr><td></td>{ for heads.iter().map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>
                    { for shop.design.techniques.iter().enumerate().map(|(index, technique)| row(shop, index, *technique, &heads)) }
                </tbody>
            </table>
            <CopyLink app={shop.app.clone()} {link} {is_last} />
        </section>
    }
}

fn row(shop: Shop, index: usize, technique: Technique, [buys, costs, breaks]: &[String; 3]) -> Html {
    let about = technique.about();
    let gain = shop.findings.and_then(|findings| findings.gain(index));
    let broken = shop.findings.map_or_else(|| about.breaks.words.clone(), |findings| findings.breaks(technique));
    let price = |head: &String, text: &Text, id: &'static str| {
        html! {
            <td data-name={head.clone()}>
                <a href={address::of_scenario(id)}><span>{ shop.text(text) }</span><ScenarioThumbnail {id} /></a>
            </td>
        }
    };
    html! {
        <tr key={technique.key()}>
            <th scope="row">{ shop.text(&about.name) }{ " " }<span class="muted">{ shop.text(&about.known_as) }</span></th>
            <td data-name={buys.clone()}>
                <span>
                    if let Some(gain) = gain { <b>{ shop.text(&gain) }</b>{ shop.text(&words::COLON) } }
                    { shop.text(&about.buys) }
                </span>
            </td>
            { price(costs, &about.costs.words, about.costs.scenario) }
            { price(breaks, &broken, about.breaks.scenario) }
        </tr>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyLinkProps {
    app: AppContext,
    link: String,
    /// Whether the design is complete.
    is_last: bool,
}

#[component]
fn CopyLink(CopyLinkProps { app, link, is_last }: &CopyLinkProps) -> Html {
    // The last link copied, and whether that succeeded.
    let last_copy = use_state_eq(|| None::<(String, bool)>);
    let onclick = {
        let setter = last_copy.setter();
        let link = link.clone();
        move |_: MouseEvent| {
            let setter = setter.clone();
            let copied = link.clone();
            copy(link.clone(), Callback::from(move |worked| setter.set(Some((copied.clone(), worked)))));
        }
    };
    let status = match last_copy.as_ref().filter(|(last_copy, _)| last_copy == link) {
        Some((_, true)) => app.text(&Text::new("Link copied", "链接已复制")),
        Some((_, false)) => link.clone(),
        None => String::new(),
    };
    html! {
        <p class="send small">
            <button class={classes!("button", is_last.then_some("first"))} {onclick}>
                { app.text(&Text::new("Copy a link to this design", "复制这个设计的链接")) }
            </button>
            <span role="status">{ status }</span>
        </p>
    }
}
