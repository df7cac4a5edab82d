//! The memory budget of a long run: at most 64 MB for 100,000 events, including snapshots. This is a separate test
//! binary because it counts every allocation.

use faultline_catalogue::CATALOGUE;
use faultline_protocol::{Protocol, Value};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_sim::driver::Limits;
use faultline_sim::time::Span;
use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

/// A counting wrapper around the system allocator.
struct CountingAllocator;

/// How many bytes are allocated now.
static ALLOCATED: AtomicUsize = AtomicUsize::new(0);

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.fetch_add(layout.size(), Ordering::Relaxed);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        ALLOCATED.fetch_sub(layout.size(), Ordering::Relaxed);
        unsafe { System.dealloc(pointer, layout) }
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATED.fetch_add(size, Ordering::Relaxed);
        ALLOCATED.fetch_sub(layout.size(), Ordering::Relaxed);
        unsafe { System.realloc(pointer, layout, size) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

/// The tests share the counter, so they take turns.
static ALONE: Mutex<()> = Mutex::new(());

const EVENTS: u32 = 100_000;
const BYTES_MAX: usize = 64_000_000;

/// A heavy load on the first protocol that supports concurrent transactions.
fn load() -> Scenario {
    let load = [("orders", 6_000), ("at-once", 32), ("rows", 64)];
    let has = |protocol: &&&dyn Protocol| {
        load.iter().all(|(key, _)| protocol.parameters().iter().any(|parameter| parameter.key == *key))
    };
    let protocol = CATALOGUE.iter().find(has).expect("a protocol with concurrent transactions");
    let mut scenario = Scenario { until: Span::seconds(100_000), ..Scenario::of(*protocol) };
    for (key, value) in load {
        let parameter = protocol.parameters().iter().find(|parameter| parameter.key == key).expect("found above");
        scenario.values.set(parameter.key, Value::Number(value));
    }
    scenario
}

#[test]
fn a_run_of_100_000_events_holds_at_most_64_megabytes() {
    let _alone = ALONE.lock();
    let before = ALLOCATED.load(Ordering::Relaxed);
    let start = Instant::now();
    let run = Run::within(load(), Limits { events_max: EVENTS, ..Limits::default() });
    let took = start.elapsed();
    let allocated = ALLOCATED.load(Ordering::Relaxed) - before;
    assert_eq!(run.len(), EVENTS, "the load is too small");
    let seeks = (0..40u32).map(|index| {
        let start = Instant::now();
        let scene = run.scene((index * 37 % 40) * (EVENTS / 40) + index * 131 % 2_500);
        (start.elapsed(), scene.event)
    });
    let worst: Duration = seeks.map(|(took, _)| took).max().unwrap_or_default();
    println!(
        "{:.1} MB for {EVENTS} events of {} with {} messages and {} records and timers; run in {took:?}, worst seek {worst:?}",
        allocated as f64 / 1e6,
        run.scenario.protocol.id(),
        run.trace.messages.len(),
        run.trace.locals.len(),
    );
    assert!(allocated <= BYTES_MAX, "{allocated} bytes");
}

#[test]
fn messages_in_flight_are_not_copied_into_every_snapshot() {
    const EVENTS: u32 = 20_000;
    /// An event here sends two messages, which never arrive.
    const BYTES_PER_EVENT_MAX: usize = 3_000;

    let _alone = ALONE.lock();
    let link = Link::read("1/raft?latency=240h&until=2h", Catalogue(CATALOGUE))
        .unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let before = ALLOCATED.load(Ordering::Relaxed);
    let run = Run::within(link.scenario, Limits { events_max: EVENTS, ..Limits::default() });
    let allocated = ALLOCATED.load(Ordering::Relaxed) - before;

    assert_eq!(run.len(), EVENTS, "the load is too small");
    assert!(allocated <= EVENTS as usize * BYTES_PER_EVENT_MAX, "{allocated} bytes");
}
