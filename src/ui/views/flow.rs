//! The message flow: the run's space-time diagram, a canvas that scrolls under the playhead.
//!
//! The component renders only an empty container. A [`renderer::Renderer`] mounts the canvas's tiles as they approach
//! the viewport, unmounts them when they leave it, and translates the rest. A frame sets a few attributes, whatever the
//! length of the run.

mod incremental;
mod interaction;
mod labels;
mod layout;
mod outline;
mod pointer;
mod renderer;
mod skeleton;
mod tiles;
mod window;

use super::ViewContext;
use crate::ui::resize::ResizeListener;
use crate::ui::scheduler;
use faultline_picture::flow::hit::{REACH_PX, REACH_TOUCH_PX};
use gloo::events::{EventListener, EventListenerOptions};
use pointer::{Pointer, PointerSample};
use renderer::Renderer;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent, WheelEvent};
use yew::prelude::*;

/// The zoom factor of one pixel of wheel movement: 240 pixels double the size.
const ZOOM_PER_PX: f64 = 1.0029;

/// Schedules the pending work over the next frames: visible marks, then their labels, then nearby tiles.
fn schedule_pending(renderer: &Rc<RefCell<Renderer>>) {
    let (slot, missing) = {
        let renderer = renderer.borrow();
        (renderer.slot, renderer.next_pending())
    };
    let Some(missing) = missing else { return };
    let weak = Rc::downgrade(renderer);
    let (priority, cost) = missing.work();
    scheduler::schedule(priority, cost, slot, move || {
        let Some(renderer) = weak.upgrade() else { return false };
        let more = renderer.borrow_mut().render_step(missing);
        if !more {
            schedule_pending(&renderer);
        }
        more
    });
}

#[derive(Clone, PartialEq, Properties)]
pub struct FlowProps {
    pub ctx: ViewContext,
    /// Whether touch drags draw faults.
    #[prop_or_default]
    pub touch_draws: bool,
}

/// Fills its parent.
#[component]
pub fn Flow(FlowProps { ctx, touch_draws }: &FlowProps) -> Html {
    let container = use_node_ref();
    let renderer: Rc<RefCell<Renderer>> = use_mut_ref(Renderer::default);
    let pointer: Rc<RefCell<Pointer>> = use_mut_ref(Pointer::default);
    {
        let renderer = renderer.clone();
        let container = container.clone();
        use_effect_with(ctx.clone(), move |ctx| {
            if let Some(container) = container.cast::<Element>() {
                renderer.borrow_mut().show(&container, ctx);
                schedule_pending(&renderer);
            }
        });
    }
    {
        let renderer = renderer.clone();
        use_effect_with(ctx.playhead.clone(), move |playhead| {
            let subscription = playhead.subscribe(move |position| {
                renderer.borrow_mut().set_playhead(position);
                schedule_pending(&renderer);
            });
            move || drop(subscription)
        });
    }
    {
        let renderer = renderer.clone();
        let container = container.clone();
        use_effect_with((), move |()| {
            let listener = ResizeListener::new(container.cast::<Element>(), move || {
                renderer.borrow_mut().resize();
                schedule_pending(&renderer);
            });
            move || drop(listener)
        });
    }
    pointer.borrow_mut().touch_draws = *touch_draws;
    {
        let renderer = renderer.clone();
        let pointer = pointer.clone();
        let container = container.clone();
        use_effect_with((), move |()| {
            let container = container.cast::<Element>();
            let listeners = container.map(|container| {
                (
                    listen_to_pointer(&container, &renderer, &pointer),
                    listen_to_click(&container, &renderer, &pointer),
                    listen_to_wheel(&container, renderer),
                )
            });
            move || drop(listeners)
        });
    }
    html! { <div ref={container} class="renderer" /> }
}

/// Listens for pointer events directly on the container. Yew's delegated listeners would handle every pointer move on
/// the page, at a millisecond or two each on a slow device.
fn listen_to_pointer(
    container: &Element,
    renderer: &Rc<RefCell<Renderer>>,
    pointer: &Rc<RefCell<Pointer>>,
) -> [EventListener; 4] {
    type Handler = fn(&mut Pointer, &mut Renderer, &ViewContext, PointerSample);
    let handlers: [(&'static str, Handler); 4] = [
        ("pointerdown", Pointer::press),
        ("pointermove", Pointer::on_move),
        ("pointerup", Pointer::release),
        ("pointercancel", Pointer::drop),
    ];
    handlers.map(|(name, listen_to_pointer)| {
        let renderer = renderer.clone();
        let pointer = pointer.clone();
        EventListener::new(container, name, move |event| {
            let renderer = &mut renderer.borrow_mut();
            let pointer = &mut pointer.borrow_mut();
            let Some((event, ctx)) = event.dyn_ref::<PointerEvent>().zip(renderer.ctx.clone()) else { return };
            let is_touch = event.pointer_type() == "touch";
            let touch = PointerSample {
                x: f64::from(event.client_x()),
                y: f64::from(event.client_y()),
                reach: if is_touch { REACH_TOUCH_PX } else { REACH_PX },
                draws: !ctx.read_only && (!is_touch || pointer.touch_draws),
                pressed: event.buttons() & 1 == 1,
                pointer: event.pointer_id(),
                is_touch,
            };
            listen_to_pointer(pointer, renderer, &ctx, touch);
        })
    })
}

fn listen_to_click(
    container: &Element,
    renderer: &Rc<RefCell<Renderer>>,
    pointer: &Rc<RefCell<Pointer>>,
) -> EventListener {
    let renderer = renderer.clone();
    let pointer = pointer.clone();
    EventListener::new(container, "click", move |_| pointer.borrow_mut().click(&renderer.borrow()))
}

/// Ctrl + wheel zooms, which is also how trackpads report a pinch. The listener is not passive, because it must prevent
/// the browser's own zoom.
fn listen_to_wheel(container: &Element, renderer: Rc<RefCell<Renderer>>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(container, "wheel", options, move |event| {
        let Some(event) = event.dyn_ref::<WheelEvent>().filter(|event| event.ctrl_key()) else { return };
        event.prevent_default();
        renderer.borrow_mut().zoom(ZOOM_PER_PX.powi(-event.delta_y().round() as i32));
        schedule_pending(&renderer);
    })
}
