//! The fields in which a design's numbers are edited, and the explanation of the model.

use super::Shop;
use crate::ui::context::AppContext;
use crate::ui::draft::{self, Draft};
use faultline_shop::{Assumptions, Design, EXPLANATION, FIELDS, Field};
use faultline_state::Action;
use faultline_state::shared::Shared;
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct NumberFieldProps {
    pub app: AppContext,
    pub design: Shared<Design>,
    pub link_key: &'static str,
    pub name: Text,
    pub value: u32,
}

#[component]
pub fn NumberField(NumberFieldProps { app, design, link_key, name, value }: &NumberFieldProps) -> Html {
    let draft_state = use_state_eq(Draft::default);
    {
        // A rejected text must not hide a value that a button has set since.
        let draft_state = draft_state.setter();
        use_effect_with(*value, move |_| draft_state.set(Draft::default()));
    }
    let key = *link_key;
    let dispatcher = app.dispatcher.clone();
    let design = design.clone();
    let apply = Callback::from(move |typed: String| match design.with_typed(key, &typed) {
        Ok(changed) => {
            dispatcher.emit(Action::Design(Shared::new(changed)));
            None
        }
        Err(bad) => Some(bad.fix),
    });
    let draft::Field { text, error, oninput, onchange } =
        draft::field(&draft_state, key, grouped((*value).into()), apply);
    let id = format!("shop-{key}");
    let error_id = format!("shop-{key}-wrong");
    html! {
        <div class="number-field">
            <label for={id.clone()}>{ app.text(name) }</label>
            <input class="field" {id} type="text" inputmode="numeric" autocomplete="off" value={text} {oninput} {onchange}
                aria-invalid={error.is_some().to_string()} aria-describedby={error.is_some().then(|| error_id.clone())} />
            if let Some(error) = error { <p class="wrong" id={error_id} role="alert">{ app.text(&error) }</p> }
        </div>
    }
}

pub fn field(shop: Shop, field: &Field) -> Html {
    shop.number_field(field.key, field.name.clone(), field.get(shop.design.assumptions))
}

/// The request mix and the capacities. Machine counts are edited in the table of tiers.
pub fn assumptions(shop: Shop) -> Html {
    let defaults = Design { assumptions: Assumptions::default(), ..Design::clone(shop.design) };
    let is_changed = defaults != **shop.design;
    let pages = shop.design.assumptions.pages().unwrap_or(0);
    let rest = say!("The other {pages}% of requests are product page views.", "其余 {pages}% 的请求是浏览商品页。");
    let summary = if is_changed {
        shop.translate(
            "Where do the numbers come from? Some differ from the defaults.",
            "这些数值从何而来？部分参数已修改。",
        )
    } else {
        shop.translate("Where do the numbers come from? Enter your own.", "这些数值从何而来？可填入你自己的数据。")
    };
    html! {
        <details class="assumptions small">
            <summary>{ summary }</summary>
            <div class="fields">{ for FIELDS.iter().filter(|each| !each.counts_machines()).map(|each| field(shop, each)) }</div>
            <p>{ shop.text(&rest) }</p>
            <p>
                <button class="button" disabled={!is_changed} onclick={shop.switch_to(defaults)}>
                    { shop.translate("Reset to defaults", "恢复默认值") }
                </button>
            </p>
            { for EXPLANATION.iter().map(|paragraph| html! { <p class="prose">{ shop.text(paragraph) }</p> }) }
        </details>
    }
}
