//! The table of tiers: machine counts, offered and admitted load, capacity and utilisation.

use super::{Shop, fields};
use faultline_shop::{Findings, LOAD_LEGEND, Layout, Load, Saturation, TierKind};
use faultline_text::grouped;
use faultline_text::say;
use yew::prelude::*;

pub fn table(shop: Shop) -> Html {
    let heads =
        [("Machines", "机器数"), ("Offered load", "请求负载"), ("Admitted load", "实际负载"), ("Capacity", "容量")]
            .map(|(en, zh)| shop.translate(en, zh));
    let caption = match shop.design.load {
        Load::Steady(_) => shop.translate("Load per tier", "各层负载"),
        Load::Sale => shop.translate("Load per tier, during the one-second flash sale", "秒杀期间（1 秒）的各层负载"),
    };
    html! {
        <section class="tiers">
            <table>
                <caption>{ caption }</caption>
                <thead><tr>
                    <th scope="col">{ shop.translate("Tier", "层") }</th>
                    { for heads.iter().map(|head| html! { <th scope="col" class="number">{ head }</th> }) }
                    <th scope="col" class="number">{ shop.translate("Utilisation", "利用率") }</th>
                </tr></thead>
                <tbody>{ for Layout(shop.design).tiers().into_iter().map(|tier| row(shop, tier, &heads)) }</tbody>
            </table>
            <p class="prose muted small">{ shop.text(&LOAD_LEGEND) }</p>
        </section>
    }
}

fn row(shop: Shop, tier: TierKind, heads: &[String; 4]) -> Html {
    let demand = Layout(shop.design).demand(tier);
    let measured = shop.findings.and_then(Findings::ended).and_then(|outcome| outcome.usage(tier));
    let admitted = measured.map_or_else(|| "…".to_owned(), |usage| grouped(usage.total()));
    let [offered, capacity] = [demand.offered_total(), demand.capacity].map(grouped);
    let cells = [machines(shop, tier), html! { { offered } }, html! { { admitted } }, html! { { capacity } }];
    let severity = match demand.saturation() {
        Saturation::Headroom => None,
        Saturation::Near | Saturation::Saturated => Some("near"),
        Saturation::Overloaded => Some("bad"),
    };
    html! {
        <tr key={tier.name().en.to_string()}>
            <th scope="row"><b>{ shop.text(&tier.name()) }</b>{ " " }<span class="muted">{ shop.text(&tier.unit()) }</span></th>
            { for heads.iter().zip(cells).map(|(head, cell)| html! { <td class="number" data-name={head.clone()}>{ cell }</td> }) }
            <td class={classes!("number", "utilisation", severity)}>
                { format!("{} {}%", shop.text(&demand.saturation().warning()), grouped(demand.percent())) }
            </td>
        </tr>
    }
}

/// The machine count, as a field if the tier can scale out.
fn machines(shop: Shop, tier: TierKind) -> Html {
    let layout = Layout(shop.design);
    let Some(field) = layout.count_field(tier) else { return html! { { layout.machines(tier) } } };
    let shards = if let TierKind::Copies(data) = tier { layout.machines(TierKind::Database(data)) } else { 1 };
    html! {
        <div class="count">
            if shards > 1 { <span class="muted">{ shop.text(&say!("{shards} shards ×", "{shards} 个分库 ×")) }</span> }
            { fields::field(shop, field) }
        </div>
    }
}
