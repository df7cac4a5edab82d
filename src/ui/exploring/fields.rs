//! The fields of the advanced search form.

use super::form::{FormHandle, FormState, Mode};
use crate::ui::context::AppContext;
use faultline_check::PropertyKind;
use faultline_check::state_space::TimerRule;
use faultline_protocol::Protocol;
use faultline_scenario::words::instant;
use faultline_search::Limits;
use faultline_search::fault_injection::{FAULTS_IN_ALL_MAX, kinds_of};
use faultline_search::load_test::{LoadTest, REQUESTS_MAX};
use faultline_sim::fault_kind::FaultKind;
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// A callback that updates the form's state.
fn choose<Event: 'static>(
    form_state: &FormHandle,
    change: impl Fn(&mut FormState, Event) + 'static,
) -> Callback<Event> {
    let form_state = form_state.clone();
    Callback::from(move |event| {
        let mut state = (*form_state).clone();
        change(&mut state, event);
        form_state.set(state);
    })
}

/// The value of the select element that an event comes from.
fn chosen(event: &Event) -> String {
    event.target_dyn_into::<HtmlSelectElement>().map_or_else(String::new, |select| select.value())
}

fn protocol(app: &AppContext) -> &'static dyn Protocol {
    app.state.player.run.scenario.protocol
}

fn radios<Value: Copy + PartialEq + 'static>(
    app: &AppContext,
    form_state: &FormHandle,
    (name, legend): (&'static str, Text),
    now: Value,
    values: &[(Value, &'static str, Text)],
    set: fn(&mut FormState, Value),
) -> Html {
    let radio = |(value, key, label): &(Value, &'static str, Text)| {
        let value = *value;
        let onchange = choose(form_state, move |state, _: Event| set(state, value));
        html! {
            <label key={*key}>
                <input type="radio" {name} value={*key} checked={now == value} {onchange} />
                <span>{ app.text(label) }</span>
            </label>
        }
    };
    html! {
        <fieldset class={classes!("ask", name)}>
            <legend>{ app.text(&legend) }</legend>
            <div class="choices">{ for values.iter().map(radio) }</div>
        </fieldset>
    }
}

fn select<Value: Copy + PartialEq + 'static>(
    app: &AppContext,
    form_state: &FormHandle,
    (id, label): (&'static str, Text),
    now: Value,
    values: Vec<(Value, Text)>,
    set: fn(&mut FormState, Value),
) -> Html {
    let all: Vec<Value> = values.iter().map(|(value, _)| *value).collect();
    let onchange = choose(form_state, move |state, event: Event| {
        let index = chosen(&event).parse::<usize>();
        if let Some(value) = index.ok().and_then(|index| all.get(index)) {
            set(state, *value);
        }
    });
    html! {
        <div class="ask">
            <label for={id}>{ app.text(&label) }</label>
            <select class="field" {id} {onchange}>
                { for values.iter().enumerate().map(|(index, (value, name))| html! {
                    <option value={index.to_string()} selected={*value == now}>{ app.text(name) }</option>
                }) }
            </select>
        </div>
    }
}

pub fn modes(app: &AppContext, form_state: &FormHandle) -> Html {
    let modes = [
        (Mode::Faults, "faults", Text::new("Timed fault injection", "按时间注入故障")),
        (Mode::Orders, "orders", Text::new("All interleavings (model checking)", "所有交错执行（模型检查）")),
        (Mode::Seeds, "seeds", Text::new("Seed sweep", "多种子采样")),
    ];
    let has_load = LoadTest::is_possible(&app.state.player.run.scenario);
    let load = (Mode::Load, "load", Text::new("Load test", "压测"));
    let modes: Vec<_> = modes.into_iter().chain(has_load.then_some(load)).collect();
    let legend = ("way", Text::new("Search mode", "搜索方式"));
    radios(app, form_state, legend, form_state.mode, &modes, |state, mode| {
        // Only model checking accepts reachability properties, so the selection may no longer apply.
        state.property = None;
        state.mode = mode;
    })
}

pub fn properties(app: &AppContext, form_state: &FormHandle) -> Html {
    let scenario = &app.state.player.run.scenario;
    let asked = |kind| kind != PropertyKind::Sometimes || form_state.mode == Mode::Orders;
    let properties = scenario.properties().filter(|property| asked(property.kind));
    let any = (None, Text::new("Any safety property", "所有安全性质"));
    let all = [any].into_iter().chain(properties.map(|property| (Some(property.id), property.title.clone())));
    let label = ("explore-property", Text::new("Property", "检查的性质"));
    let now = form_state.property(scenario);
    select(app, form_state, label, now, all.collect(), |state, property| state.property = property)
}

pub fn kinds(app: &AppContext, form_state: &FormHandle) -> Html {
    let check = |kind: FaultKind| {
        let onchange = choose(form_state, move |state, _: Event| {
            if state.kinds.contains(&kind) {
                state.kinds.retain(|other| *other != kind)
            } else {
                state.kinds.push(kind)
            }
        });
        html! {
            <label key={kind.key()}>
                <input type="checkbox" name="kind" value={kind.key()} checked={form_state.kinds.contains(&kind)} {onchange} />
                <span>{ app.text(&kind.name(2)) }</span>
            </label>
        }
    };
    html! {
        <fieldset class="ask kinds">
            <legend>{ app.text(&Text::new("Fault types", "故障类型")) }</legend>
            <div class="choices">{ for kinds_of(protocol(app)).filter(|kind| form_state.places(*kind)).map(check) }</div>
        </fieldset>
    }
}

pub fn fault_budget(app: &AppContext, form_state: &FormHandle) -> Html {
    let numbers = (1..=FAULTS_IN_ALL_MAX).map(|number| match number {
        1 => (1, Text::new("1 fault", "1 个故障")),
        _ => (number, say!("{number} faults in total", "共 {number} 个故障")),
    });
    let label = ("explore-number", Text::new("At most", "最多"));
    select(app, form_state, label, form_state.at_most, numbers.collect(), |state, number| state.at_most = number)
}

pub fn start_time(app: &AppContext, form_state: &FormHandle) -> Html {
    let at = instant(app.state.player.at());
    let places = [
        (false, "start", Text::new("Anywhere in the run", "整个运行过程")),
        (true, "here", say!("After the playhead ({at})", "当前时刻（{at}）之后")),
    ];
    let legend = ("from", Text::new("Inject faults", "注入时机"));
    radios(app, form_state, legend, form_state.from_here, &places, |state, from_here| state.from_here = from_here)
}

pub fn timers(app: &AppContext, form_state: &FormHandle) -> Html {
    let rules = [
        (
            TimerRule::WhenIdle,
            "patient",
            Text::new("Only when nothing else can happen (patient)", "没有其他事件可发生时（patient）"),
        ),
        (TimerRule::Any, "any", Text::new("At any time (any)", "任意时刻（any）")),
    ];
    let legend = ("timers", Text::new("Timer firing rule", "定时器触发时机"));
    radios(app, form_state, legend, form_state.timers, &rules, |state, rule| state.timers = rule)
}

const STATES: [u32; 5] = [10_000, 100_000, 1_000_000, 10_000_000, 100_000_000];
const DEPTHS: [u32; 5] = [10, 20, 50, 100, u32::MAX];
const MEMORY_MEGABYTES: [u64; 4] = [16, 64, 512, 2_048];

/// The model checker's limits.
pub fn limits(app: &AppContext, form_state: &FormHandle) -> Html {
    let Limits { states_max, depth_max, memory_bytes_max, .. } = form_state.limits;
    let states = STATES.map(|states| {
        let formatted = grouped(states.into());
        (states, say!("{formatted} states", "{formatted} 个状态"))
    });
    let depths = DEPTHS.map(|depth| match depth {
        u32::MAX => (depth, Text::new("Unlimited", "不限深度")),
        _ => (depth, say!("{depth} steps", "{depth} 步")),
    });
    let memory = MEMORY_MEGABYTES.map(|megabytes| {
        let formatted = grouped(megabytes);
        (megabytes * 1024 * 1024, say!("{formatted} MB", "{formatted} MB"))
    });
    html! {
        <>
            { select(app, form_state, ("explore-states", Text::new("State limit", "状态数上限")), states_max, states.to_vec(),
                |state, states| state.limits.states_max = states) }
            { select(app, form_state, ("explore-depth", Text::new("Depth limit", "深度上限")), depth_max, depths.to_vec(),
                |state, depth| state.limits.depth_max = depth) }
            { select(app, form_state, ("explore-memory", Text::new("Memory limit", "内存上限")), memory_bytes_max, memory.to_vec(),
                |state, memory| state.limits.memory_bytes_max = memory) }
        </>
    }
}

const REQUESTS: [u32; 3] = [10_000, 100_000, REQUESTS_MAX];

pub fn requests(app: &AppContext, form_state: &FormHandle) -> Html {
    let requests = REQUESTS.map(|requests| {
        let formatted = grouped(requests.into());
        (requests, say!("{formatted} requests", "{formatted} 个请求"))
    });
    let label = ("explore-requests", Text::new("Requests", "请求数"));
    select(app, form_state, label, form_state.requests, requests.to_vec(), |state, requests| {
        state.requests = requests;
    })
}

const SEEDS: [u32; 4] = [100, 1_000, 10_000, 100_000];

pub fn seeds(app: &AppContext, form_state: &FormHandle) -> Html {
    let seeds = SEEDS.map(|seeds| {
        let formatted = grouped(seeds.into());
        (seeds, say!("{formatted} seeds", "{formatted} 个种子"))
    });
    let label = ("explore-seeds", Text::new("Seeds", "种子数"));
    select(app, form_state, label, form_state.seeds, seeds.to_vec(), |state, seeds| state.seeds = seeds)
}
