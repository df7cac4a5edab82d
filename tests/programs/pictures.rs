//! What the picture of a program shows: concurrent calls, changes in dicts, log cells and the sides of a partition.

use super::*;
use faultline_picture::flow::{Flow, FlowLayout, Layout, Orientation, Shape};
use faultline_picture::{Axis, Scale};
use faultline_text::Language;

type Screen = (Orientation, (f64, f64));
pub const DESKTOP: Screen = (Orientation::Right, (1_100.0, 600.0));
pub const PHONE: Screen = (Orientation::Down, (356.0, 420.0));
const NARROW: Screen = (Orientation::Right, (600.0, 500.0));

const COUPON: &str = "
class Client(Node):
    def main(self):
        api.redeem('SAVE10', wait=False)
        api.redeem('SAVE10', wait=False)
class Api(Node):
    def redeem(self, code):
        if not db.get('coupons', code)['used']:
            db.update('coupons', code, {'used': True})
            db.put('orders', 'o1', {'customer': 'somebody', 'amount': 30, 'state': 'new'})
            db.update('orders', 'o1', {'state': 'paid'})
client, api = Client(), Api()
db = Database(coupons={code: {'discount': 10, 'used': False} for code in ['SAVE5', 'SAVE10']}, orders={})
";

/// The picture with the playhead at an event.
pub fn svg(run: &ShownRun, (orientation, size): Screen, event: u32) -> String {
    let axis = Axis::of(run, Scale::Folded);
    let flow = Flow::of(run, &axis);
    let layout = Layout::fit(run, &axis, &flow, orientation, size, 1.0);
    let flow_layout =
        FlowLayout { run, axis: &axis, flow: &flow, geometry: layout.geometry, language: Language::English };
    let scene = run.scene(event);
    layout.compose(&layout.still(&flow_layout, layout.camera.start(axis.px(scene.at)), &scene))
}

pub fn texts(svg: &str) -> Vec<&str> {
    svg.split("</text>").filter_map(|piece| piece.rsplit_once("<text")?.1.split_once('>')).map(|it| it.1).collect()
}

fn listed(id: &str) -> ShownRun {
    ShownRun::of(KNOWN.find(id).unwrap().scenario())
}

#[test]
fn concurrent_calls_are_counted_and_have_a_bar_each() {
    let run = run_of(COUPON, "");
    for screen in [DESKTOP, PHONE] {
        let picture = svg(&run, screen, 5);
        assert!(texts(&picture).iter().any(|text| text.starts_with("redeem") && text.ends_with(" ×2")), "{picture}");
    }
    assert!(run.story().bands.iter().any(|span| span.band.label.en == "db.get ×2"));
    let axis = Axis::of(&run, Scale::Folded);
    let marks = Flow::of(&run, &axis).marks(&run, &axis, 0.0, axis.length());
    assert!(marks.iter().any(|mark| matches!(mark.shape, Shape::Band { tasks: 2, .. })));
}

#[test]
fn a_dict_that_does_not_fit_shows_what_changed_last() {
    let run = run_of(COUPON, "");
    for screen in [DESKTOP, PHONE] {
        let picture = svg(&run, screen, run.len() - 1);
        let cards = texts(picture.split_once("class=\"heads\"").unwrap().1);
        for change in ["used=True", "state=paid"] {
            assert!(cards.iter().any(|text| text.ends_with(change)), "{change}: {cards:?}");
        }
    }
    assert_eq!(run.story().bands.iter().rfind(|it| it.node.0 == 2).unwrap().band.label.en, "coupons: SAVE10.used=True");
}

#[test]
fn a_log_cell_shows_its_entry_in_every_layout() {
    for (id, entry) in [("kafka-replication-isr-shrinks", "m2"), ("zab-calm", "1.2"), ("raft-write", "+1")] {
        let run = listed(id);
        for screen in [DESKTOP, NARROW, PHONE] {
            let picture = svg(&run, screen, run.len() - 1);
            let cells = picture.split("<text class=\"cell").skip(1).filter_map(|it| it.split(['>', '<']).nth(1));
            let cells: Vec<&str> = cells.collect();
            let is_entry = |cell: &&str| !cell.bytes().all(|it| it.is_ascii_digit()) && !cell.contains('…');
            assert!(cells.contains(&entry) && cells.iter().all(is_entry), "{id}, {screen:?}: {cells:?}");
        }
    }
}

#[test]
fn the_partition_tag_is_on_the_side_without_a_quorum() {
    let run = listed("service-registry-cp-partition");
    let picture = svg(&run, PHONE, run.len() - 1);
    let cards = picture.split("<g class=\"head\"").skip(1).zip(&run.topology.nodes);
    let tagged = cards.filter(|(card, _)| card.contains(">Partitioned<"));
    assert_eq!(tagged.map(|(_, node)| node.name).collect::<Vec<_>>(), ["server2", "pb", "c"]);
}

#[test]
fn a_folded_message_is_drawn_while_the_playhead_is_at_its_arrival() {
    let run = listed("redis-sentinel-calm");
    let is_pong =
        |(_, arrow): &(_, &faultline_figure::story::ArrowStory)| arrow.is_folded && arrow.label.short.en == "PONG";
    let (message, _) = run.trace.messages.iter().zip(&run.story().arrows).find(is_pong).unwrap();
    let picture = svg(&run, PHONE, run.trace.event_of(message.ends[0]));
    assert_eq!(texts(picture.split_once("class=\"unfolded\"").unwrap().1)[0], "PONG");
}

#[test]
fn a_glossary_lists_only_messages() {
    let kinds = |run: ShownRun| run.scenario.protocol.terms().iter().map(|term| term.kind).collect::<Vec<_>>();
    let kafka = kinds(listed("kafka-replication-calm"));
    assert!(kafka.contains(&"produce") && !kafka.contains(&"main") && !kafka.contains(&"leads"));
    assert!(!kinds(run_of(COUPON, "")).contains(&"main"));
}
