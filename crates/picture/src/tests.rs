//! The picture of one small program's run. `tests/catalogue/` draws the catalogue's scenarios.

use crate::flow::{FlowLayout, Layout};
use crate::svg::{self, ColourScheme, Extras, View};
use crate::{Axis, Flow, Orientation, Scale, Target, pace};
use faultline_figure::ShownRun;
use faultline_scenario::{Scenario, program};
use faultline_text::Language;
use std::iter;

const DOUBLE_CHARGE: &str = r#"
class Client(Node):
    def main(self):
        bank.charge()
        sleep(seconds(1))
        bank.charge()

class Bank(Node):
    charges = durable(0)

    def charge(self):
        self.charges += 1

client, bank = Client(), Bank()

@always
def charged_once():
    """The card is charged at most once"""
    return bank.charges <= 1
"#;

fn run() -> ShownRun {
    ShownRun::of(Scenario::of(program::compile(DOUBLE_CHARGE).unwrap()))
}

/// Visits the resting frame and its range of the axis, on a phone and on a desktop, in both languages.
fn for_each_frame(visit: impl Fn(&FlowLayout, (f64, f64))) {
    let run = run();
    let axis = Axis::of(&run, Scale::Folded);
    let flow = Flow::of(&run, &axis);
    let playhead = axis.px(run.trace.event(run.story().decisive).at);

    for (orientation, size) in [(Orientation::Down, (366.0, 430.0)), (Orientation::Right, (1_390.0, 620.0))] {
        let Layout { geometry, camera, .. } = Layout::fit(&run, &axis, &flow, orientation, size, 1.0);
        let start = camera.start(playhead);
        for language in [Language::English, Language::SimplifiedChinese] {
            visit(
                &FlowLayout { run: &run, axis: &axis, flow: &flow, geometry, language },
                (start, start + camera.view),
            );
        }
    }
}

#[test]
fn the_svg_names_the_nodes_and_escapes_its_title() {
    for_each_frame(|flow, window| {
        let at = Some(flow.run.story().decisive);
        let view = View {
            colour_scheme: ColourScheme::Light,
            at,
            window,
            title: "1 < 2",
            address: "",
            extras: Extras::default(),
        };
        let svg = svg::write(flow, &view);
        for expected in [">Client<", ">Bank<", "1 &lt; 2"] {
            assert!(svg.contains(expected), "{expected}: {svg}");
        }
        assert!(!svg.contains("NaN"), "{svg}");
    });
}

#[test]
fn the_request_and_the_violation_are_labelled_without_overlap() {
    for_each_frame(|flow, window| {
        let labels = flow.still_labels(flow.run.story().decisive, window);
        assert!(labels.iter().any(|label| label.points_at.is_none() && label.text.starts_with("charge")));
        assert!(labels.iter().any(|label| label.points_at.is_some()));
        for (index, label) in labels.iter().enumerate() {
            for other in &labels[index + 1..] {
                assert!(!label.area.meets(&other.area), "“{}” overlaps “{}”", label.text, other.text);
            }
        }
    });
}

#[test]
fn messages_follow_each_other_along_the_axis() {
    for_each_frame(|flow, _| {
        let starts = [0, 1, 2, 3].map(|message| {
            let area = flow.area(Target::Message(message)).expect("an arrow");
            if flow.geometry.orientation == Orientation::Right { area.x } else { area.y }
        });
        assert!(starts.is_sorted_by(|earlier, later| earlier < later), "{starts:?}");
    });
}

#[test]
fn playback_pauses_at_the_violation() {
    let run = run();
    let mut pauses = iter::successors(pace::next_rest(&run, 0), |event| pace::next_rest(&run, *event));
    assert!(pauses.any(|event| event == run.story().decisive));
}
