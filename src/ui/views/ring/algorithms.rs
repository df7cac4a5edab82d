//! The comparison of hashing algorithms on the same keys: keys per node, balance, and keys moved by the last change. It
//! is computed when expanded, one algorithm per frame.

use super::super::ViewContext;
use super::balance::multiple;
use super::lookup_table::lookup;
use super::{Algorithms, HashRing};
use crate::ui::scheduler::{self, Cost, Priority};
use faultline_picture::panel::ring::colour;
use faultline_protocol::placement::Placement;
use faultline_protocol::{ParameterKind, Value, Values};
use faultline_text::Text;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct AlgorithmComparisonProps {
    pub ctx: ViewContext,
    pub algorithms: Algorithms,
    pub ring: HashRing,
    pub names: Vec<String>,
    pub values: Values,
}

/// An algorithm's key and its placement.
type Column = (&'static str, Rc<Placement>);

#[component]
pub fn AlgorithmComparison(
    AlgorithmComparisonProps { ctx, algorithms, ring, names, values }: &AlgorithmComparisonProps,
) -> Html {
    let open = use_state_eq(|| false);
    let columns = use_columns(*algorithms, values, ring, *open);
    let ontoggle = Callback::from(move |event: Event| {
        let details = event.target_dyn_into::<Element>();
        open.set(details.is_some_and(|details| details.has_attribute("open")));
    });
    let of_them = columns.iter().find_map(|(key, placement)| Some((*key, placement.table.as_ref()?)));
    // If the run's own algorithm has a lookup table, it is already shown.
    let own = values.choice(algorithms.0.algorithm);
    html! {
        <details class="beside-others" {ontoggle}>
            <summary>{ ctx.text(&Text::new("The same keys with other algorithms", "同一批 key 在其他算法下的分布")) }</summary>
            if columns.is_empty() {
                <p class="muted">{ ctx.text(&Text::new("Assigning keys…", "正在分配……")) }</p>
            } else {
                <div class="scroll" tabindex="0" role="region"
                    aria-label={ctx.text(&Text::new("The same keys with other algorithms", "同一批 key 在其他算法下的分布"))}>
                    { table(ctx, *algorithms, ring, names, &columns) }
                </div>
                if let Some((_, table)) = of_them.filter(|(key, _)| *key != own) {
                    { lookup(ctx, names, table) }
                }
            }
        </details>
    }
}

/// The run's algorithm, then a ring-based one if it has no ring, then the others.
fn algorithm_keys(algorithms: Algorithms, own: &'static str) -> Vec<&'static str> {
    let others = algorithms.0.beside;
    let ring = others.contains(&own).then_some(algorithms.0.with_a_ring);
    let rest = others.iter().copied().filter(|word| *word != own);
    std::iter::once(own).chain(ring).chain(rest).collect()
}

#[hook]
fn use_columns(algorithms: Algorithms, values: &Values, ring: &HashRing, open: bool) -> Vec<Column> {
    let known = use_state(Vec::new);
    let slot = *use_memo((), |()| scheduler::slot());
    let known_so_far: Vec<Column> = (*known).clone();
    use_effect_with((open, algorithms, values.clone(), ring.clone()), move |(open, algorithms, values, ring)| {
        if *open {
            let algorithms = *algorithms;
            let values = values.clone();
            let ring = ring.clone();
            let mut left = algorithm_keys(algorithms, values.choice(algorithms.0.algorithm)).into_iter();
            let mut found: Vec<Column> = Vec::new();
            scheduler::schedule(Priority::Idle, Cost::FillsFrame, slot, move || {
                let Some(word) = left.next() else {
                    known.set(found.clone());
                    return false;
                };
                let mut values = values.clone();
                values.set(algorithms.0.algorithm, Value::Choice(word));
                let keys = (algorithms.0.keys)(&values);
                found.push((word, Rc::new((algorithms.0.place)(&values, &ring, &keys))));
                true
            });
        }
        move || scheduler::cancel(slot)
    });
    known_so_far
}

/// The length of the longest bar, in pixels.
const BAR_PX: u32 = 48;

fn table(ctx: &ViewContext, algorithms: Algorithms, ring: &HashRing, names: &[String], columns: &[Column]) -> Html {
    let translate = |en, zh| ctx.text(&Text::new(en, zh));
    let head = |(key, _): &Column| html! { <th scope="col" class="number">{ name_of(ctx, algorithms, key) }</th> };
    let most = columns.iter().flat_map(|(_, placement)| &placement.shares).map(|share| share.keys).max().unwrap_or(0);
    let row = |(index, name): (usize, &String)| {
        let gone = ring.owners.get(index).is_none_or(|owner| !owner.available);
        let cell = |(_, placement): &Column| {
            let keys = placement.shares.get(index).map_or(0, |share| share.keys);
            let width = (keys * BAR_PX).checked_div(most).unwrap_or(0).to_string();
            html! {
                <td class="number">
                    { keys }
                    <svg class={classes!("length", colour(index))} aria-hidden="true"><rect {width} height="3" /></svg>
                </td>
            }
        };
        html! {
            <tr class={classes!(gone.then_some("gone"))}>
                <th scope="row"><i class={classes!("owner", colour(index))} />{ name.as_str() }</th>
                { for columns.iter().map(cell) }
            </tr>
        }
    };
    let foot = |name: String, of: fn(&Placement, &HashRing) -> Option<String>| {
        let cell = |(_, placement): &Column| {
            html! { <td class="number">{ of(placement, ring).unwrap_or_else(|| "–".to_owned()) }</td> }
        };
        html! { <tr><th scope="row">{ name }</th>{ for columns.iter().map(cell) }</tr> }
    };
    html! {
        <table>
            <thead><tr><th scope="col">{ translate("node", "节点") }</th>{ for columns.iter().map(head) }</tr></thead>
            <tbody>{ for names.iter().enumerate().map(row) }</tbody>
            <tfoot>
                { foot(translate("busiest", "最多"), |placement, ring| placement.evenness_of_keys(ring).map(|even| format!("×{}", multiple(even.most)))) }
                { foot(translate("moved", "迁移量"), |placement, ring| placement.moved(ring).map(|moved| moved.keys.to_string())) }
                { foot(translate("ideal", "理想迁移量"), |placement, ring| placement.moved(ring).map(|moved| moved.ideal.to_string())) }
            </tfoot>
        </table>
    }
}

/// An algorithm's localised name.
fn name_of(ctx: &ViewContext, algorithms: Algorithms, key: &str) -> String {
    let parameter =
        ctx.run.scenario.protocol.parameters().iter().find(|parameter| parameter.key == algorithms.0.algorithm);
    let choices = parameter.map_or(&[][..], |parameter| match &parameter.kind {
        ParameterKind::Choice(choices) => *choices,
        _ => &[],
    });
    choices.iter().find(|choice| choice.key == key).map_or(key.to_owned(), |choice| ctx.text(&choice.name))
}
