//! The message flow: the space-time diagram of the run, a paper that moves under a pen.
//!
//! The component itself draws nothing but an empty holder. What is on it is kept by an [`renderer::Renderer`], which puts
//! pieces of the paper into the document when they come near the view, takes them out when they are gone, and moves
//! the rest: a frame costs a few attributes, whatever the length of the run.

mod frame;
mod layout;
mod mending;
mod outline;
mod pointer;
mod reach;
mod renderer;
mod side;
mod window;
mod words;

use super::Stage;
use crate::ui::frames;
use faultline::picture::flow::hit::{REACH_PX, REACH_TOUCH_PX};
use gloo::events::{EventListener, EventListenerOptions};
use pointer::{Pointer, Touch};
use renderer::Renderer;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, PointerEvent, ResizeObserver, WheelEvent};
use yew::prelude::*;

/// The zoom factor of one pixel of wheel movement: 240 pixels double the size.
const ZOOM_PER_PX: f64 = 1.0029;

/// Draws what is missing in the frames that follow, piece by piece: first the marks in view, then their words, then what
/// may come into view.
fn finish(renderer: &Rc<RefCell<Renderer>>) {
    let (slot, missing) = {
        let renderer = renderer.borrow();
        (renderer.slot, renderer.next_missing())
    };
    let Some(missing) = missing else { return };
    let weak = Rc::downgrade(renderer);
    let (priority, cost) = missing.work();
    frames::ask(priority, cost, slot, move || {
        let Some(renderer) = weak.upgrade() else { return false };
        let more = renderer.borrow_mut().mend(missing);
        if !more {
            finish(&renderer);
        }
        more
    });
}

#[derive(Clone, PartialEq, Properties)]
pub struct FlowProps {
    pub stage: Stage,
    /// By touch, dragging draws only while this is on.
    #[prop_or_default]
    pub breaking: bool,
}

/// The flow of the stage's run, as large as its parent.
#[component]
pub fn Flow(FlowProps { stage, breaking }: &FlowProps) -> Html {
    let holder = use_node_ref();
    let renderer: Rc<RefCell<Renderer>> = use_mut_ref(Renderer::default);
    let pointer: Rc<RefCell<Pointer>> = use_mut_ref(Pointer::default);
    {
        let (renderer, holder) = (renderer.clone(), holder.clone());
        use_effect_with(stage.clone(), move |stage| {
            if let Some(holder) = holder.cast::<Element>() {
                renderer.borrow_mut().show(&holder, stage);
                finish(&renderer);
            }
        });
    }
    {
        let renderer = renderer.clone();
        use_effect_with(stage.pen.clone(), move |pen| {
            let listening = pen.listen(move |position| {
                renderer.borrow_mut().pen_at(position);
                finish(&renderer);
            });
            move || drop(listening)
        });
    }
    {
        let (renderer, holder) = (renderer.clone(), holder.clone());
        use_effect_with((), move |()| {
            let resized = Closure::<dyn Fn()>::new(move || {
                renderer.borrow_mut().resize();
                finish(&renderer);
            });
            let observer = ResizeObserver::new(resized.as_ref().unchecked_ref()).ok();
            if let (Some(observer), Some(holder)) = (&observer, holder.cast::<Element>()) {
                observer.observe(&holder);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                drop(resized);
            }
        });
    }
    pointer.borrow_mut().breaking = *breaking;
    {
        let (renderer, pointer, holder) = (renderer.clone(), pointer.clone(), holder.clone());
        use_effect_with((), move |()| {
            let holder = holder.cast::<Element>();
            let listeners = holder.map(|holder| {
                (feel(&holder, &renderer, &pointer), tap(&holder, &renderer, &pointer), look_closer(&holder, renderer))
            });
            move || drop(listeners)
        });
    }
    html! { <div ref={holder} class="renderer" /> }
}

/// Follows the pointers on the holder. Yew would hear of every pointer anywhere on the page and go through all that is under
/// it, which takes a slow machine a millisecond or two for each move of a hand that has nothing to do with the flow.
fn feel(holder: &Element, renderer: &Rc<RefCell<Renderer>>, pointer: &Rc<RefCell<Pointer>>) -> [EventListener; 4] {
    type Feel = fn(&mut Pointer, &mut Renderer, &Stage, Touch);
    let ways: [(&'static str, Feel); 4] = [
        ("pointerdown", Pointer::press),
        ("pointermove", Pointer::roam),
        ("pointerup", Pointer::release),
        ("pointercancel", Pointer::drop),
    ];
    ways.map(|(name, feel)| {
        let (renderer, pointer) = (renderer.clone(), pointer.clone());
        EventListener::new(holder, name, move |event| {
            let (renderer, pointer) = (&mut renderer.borrow_mut(), &mut pointer.borrow_mut());
            let Some((event, stage)) = event.dyn_ref::<PointerEvent>().zip(renderer.stage.clone()) else { return };
            let by_finger = event.pointer_type() == "touch";
            let touch = Touch {
                x: f64::from(event.client_x()),
                y: f64::from(event.client_y()),
                reach: if by_finger { REACH_TOUCH_PX } else { REACH_PX },
                draws: !stage.read_only && (!by_finger || pointer.breaking),
                pressed: event.buttons() & 1 == 1,
                pointer: event.pointer_id(),
                by_finger,
            };
            feel(pointer, renderer, &stage, touch);
        })
    })
}

fn tap(holder: &Element, renderer: &Rc<RefCell<Renderer>>, pointer: &Rc<RefCell<Pointer>>) -> EventListener {
    let (renderer, pointer) = (renderer.clone(), pointer.clone());
    EventListener::new(holder, "click", move |_| pointer.borrow_mut().click(&renderer.borrow()))
}

/// Wheeling alone scrolls the page. With Ctrl, as pinching reports itself, it looks closer; the browser must not do so too,
/// so that this listener may not be passive.
fn look_closer(holder: &Element, renderer: Rc<RefCell<Renderer>>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(holder, "wheel", options, move |event| {
        let Some(event) = event.dyn_ref::<WheelEvent>().filter(|event| event.ctrl_key()) else { return };
        event.prevent_default();
        renderer.borrow_mut().zoom(ZOOM_PER_PX.powi(-event.delta_y().round() as i32));
        finish(&renderer);
    })
}
