//! The model's scope: what is and is not modelled, its terms, and the sources of its defaults and properties.

use super::sources;
use crate::ui::views::ViewContext;
use faultline_text::Text;
use yew::prelude::*;

pub fn modelled(ctx: ViewContext) -> Html {
    let ctx = &ctx;
    let protocol = ctx.run.scenario.protocol;
    let head = |en, zh| ctx.text(&Text::new(en, zh));
    let defaults = protocol.parameters().iter().map(|parameter| {
        html! {
            <tr key={parameter.key}>
                <th scope="row">{ ctx.text(&parameter.name) }</th>
                <td>{ super::parameters::value_name(ctx, parameter, parameter.default()) }</td>
                <td>{ sources::source(&ctx.text(&parameter.source)) }</td>
            </tr>
        }
    });
    let properties = ctx.run.verdicts.iter().map(|result| {
        let property = result.property;
        html! {
            <tr key={property.id}>
                <th scope="row">{ ctx.text(&property.title) }</th>
                <td>{ sources::source(property.source) }</td>
            </tr>
        }
    });
    html! {
        <div class="modelled">
            <p class="prose">{ ctx.text(&protocol.summary()) }</p>
            <div class="halves">
                <section>
                    <h2>{ head("Modelled", "已建模") }</h2>
                    { list(ctx, protocol.modelled(), "yes") }
                </section>
                <section>
                    <h2>{ head("Not modelled", "未建模") }</h2>
                    { list(ctx, protocol.not_modelled(), "no") }
                </section>
            </div>
            <section>
                <h2>{ head("Protocol terms", "协议术语") }</h2>
                <dl class="terms">
                    { for protocol.terms().iter().map(|term| html! {
                        <div key={term.kind}>
                            <dt>{ ctx.text(&term.label) }</dt>
                            <dd>{ ctx.text(&term.gloss) }</dd>
                        </div>
                    }) }
                </dl>
            </section>
            <div class="scroll" tabindex="0" role="region" aria-label={head("Parameters and their sources", "参数及其出处")}>
                <table>
                    <caption>{ head("Parameters and their sources", "参数及其出处") }</caption>
                    <thead>
                        <tr>
                            <th scope="col">{ head("Parameter", "参数") }</th>
                            <th scope="col">{ head("Default", "默认值") }</th>
                            <th scope="col">{ head("Source of the default", "默认值出处") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for defaults }</tbody>
                </table>
            </div>
            <div class="scroll" tabindex="0" role="region" aria-label={head("Properties and their sources", "性质及其出处")}>
                <table>
                    <caption>{ head("Properties and their sources", "性质及其出处") }</caption>
                    <thead>
                        <tr>
                            <th scope="col">{ head("Property", "性质") }</th>
                            <th scope="col">{ head("Source", "出处") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for properties }</tbody>
                </table>
            </div>
            <section>
                <h2>{ head("References", "参考文献") }</h2>
                { sources::references(protocol) }
            </section>
        </div>
    }
}

fn list(ctx: &ViewContext, sentences: &[Text], class: &'static str) -> Html {
    html! { <ul class={classes!("said", class)}>{ for sentences.iter().map(|content| html! { <li>{ ctx.text(content) }</li> }) }</ul> }
}
