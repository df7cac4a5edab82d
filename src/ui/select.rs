//! A drop-down list that always shows the given value.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SelectProps {
    #[prop_or_default]
    pub id: Option<AttrValue>,
    pub label: String,
    pub value: String,
    pub onchange: Callback<String>,
    pub children: Html,
}

#[component]
pub fn Select(SelectProps { id, label, value, onchange, children }: &SelectProps) -> Html {
    let node = use_node_ref();
    // The attribute `selected` has no effect on an option that the user has chosen before.
    use_effect({
        let node = node.clone();
        let value = value.clone();
        move || node.cast::<HtmlSelectElement>().iter().for_each(|select| select.set_value(&value))
    });

    let shown = value.clone();
    let onchange = onchange.reform(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let chosen = select.value();
        // The choice may change nothing, and then no render follows.
        select.set_value(&shown);
        chosen
    });
    html! { <select class="field" {id} ref={node} aria-label={label.clone()} {onchange}>{ children.clone() }</select> }
}

pub fn option(value: &str, label: &str) -> Html {
    html! { <option value={value.to_owned()}>{ label }</option> }
}

/// What the list shows while its value is empty.
pub fn placeholder(label: String) -> Html {
    html! { <option value="" disabled=true hidden=true>{ label }</option> }
}
