//! From a program or a diagram to a figure: Live without declarations, the steps that explain, and a counterexample's tries.

use super::folder::Folder;
use super::*;
use crate::command::{cli, streams};
use faultline_figure::composition::{TryKind, lesson};
use faultline_figure::edits::{Runs, encoding, stored_after};
use faultline_figure::live::{Grade, Observer};
use faultline_picture::live::Stage;
use faultline_protocol::Value;
use faultline_testkit::Player;
use faultline_text::Language;

const PAUSE: &str = "pause=worker1@before:postgres:get-reply+15s&until=20s";
const DIAGRAM: &str = "sequenceDiagram
    actor U as 用户
    participant A as Orders API
    U->>A: 下单
    A->>Bank: charge $30
    Bank-->>A: paid
    link A: Dashboard @ https://example.org
    A-->>U: 201
";

/// Each node's place and markup.
fn live(run: &ShownRun, event: u32) -> Vec<(String, String)> {
    let mut stage = Stage::of(run, (666.0, 460.0), Language::English);
    let shot = stage.shot(run, &run.scene(event), &Observer::default().moment(run, event));
    let sprites = shot.frame(run.trace.event(event).at.as_micros() as f64);
    sprites.iter().map(|sprite| (format!("{:?}", sprite.bounds), sprite.svg.to_string())).collect()
}

fn event_saying(run: &ShownRun, sentence: &str) -> u32 {
    let all: Vec<String> = run.scenes().map(|scene| scene.narration.en.to_string()).collect();
    all.iter().position(|own| own == sentence).unwrap_or_else(|| panic!("{sentence}: {all:#?}")) as u32
}

#[test]
fn a_programs_lock_is_a_padlock_and_what_its_property_reads_turns_red() {
    let run = run_of(&design("refund.py"), PAUSE);
    let markup = |event| live(&run, event).into_iter().map(|(_, svg)| svg).collect::<String>();

    let locked =
        markup(event_saying(&run, "Redis runs SET lock worker1 NX, TTL 10 s for Worker 1 and returns OK to Worker 1"));
    assert!(locked.contains("shackle") && locked.contains(">TTL 10 s<") && !locked.contains("wrong"), "{locked}");
    let expired = markup(event_saying(&run, "“lock” expires in Redis, so Worker 1 no longer holds it"));
    assert!(!expired.contains("shackle"), "{expired}");
    event_saying(&run, "Queue gets no ack in time and delivers r-42 to Worker 2");

    let violation = event_saying(&run, "Card provider sets paid to 160 and returns paid to Worker 1");
    let red: Vec<_> = live(&run, violation).into_iter().filter(|(_, svg)| svg.contains("wrong")).collect();
    assert!(matches!(&red[..], [(_, svg)] if svg.contains(">Card provider<") && svg.contains(">160<")), "{red:?}");
    assert!(run.scenes().all(|scene| !scene.narration.en.contains("disk")));
}

#[test]
fn a_fault_moves_no_node_of_a_program() {
    let places = |query| {
        let nodes =
            live(&run_of(&design("refund.py"), query), 7).into_iter().filter(|(_, svg)| svg.contains("class=\"name"));
        nodes.map(|(bounds, _)| bounds).collect::<Vec<_>>()
    };
    assert_eq!(places("").len(), 7);
    assert_eq!(places(""), places(PAUSE));
}

#[test]
fn only_a_key_with_nx_and_a_ttl_is_a_lock() {
    for (options, is_lock) in [("nx=True, ex=9", true), ("nx=True", false), ("ex=9", false)] {
        let source = format!(
            "class App(Node):\n    def main(self):\n        redis.set('k', 1, {options})\napp, redis = App(), Redis()"
        );
        let has_padlock = live(&run_of(&source, ""), 3).iter().any(|(_, svg)| svg.contains("shackle"));
        assert_eq!(has_padlock, is_lock, "{options}");
    }
}

#[test]
fn a_counterexample_keeps_the_reads_that_it_rests_on_and_the_order_of_right_to_left_values() {
    let source = "
class Web(Node):
    def main(self):
        if redis.get('done') is None:
            db.insert('posts', db.next_id(), 'אבי')
            redis.set('done', 1)
webs, redis, db = many(Web, 2), Redis(), Database(posts={})
@always
def once():
    return len(db.posts) <= 1
";
    let run = run_of(source, "");
    let steps: Vec<String> = run.outline().rows.iter().map(|row| row.sentence.en.to_string()).collect();
    let has = |words: &str| steps.iter().any(|step| step.contains(words));
    assert!(has("GET done → nil") && has("'\u{2068}אבי\u{2069}'") && !has("nextval"), "{steps:#?}");
    let note = run.outline().rows[0].note.as_ref().expect("a note");
    assert!(note.en.starts_with("Web 1 and Web 2 both find nothing"), "{note}");
}

/// The kind and the grade of each try that a run's lesson has.
fn tries(run: &ShownRun, fix: &'static str) -> Vec<(TryKind, Grade)> {
    let edit = lesson(run, Some((fix, Value::Choice("on")))).expect("a lesson");
    let mut scenario = run.scenario.clone();
    scenario.figure_edits = encoding::encode(stored_after(&[edit], Runs::alone(run))).unwrap();

    let mut player = Player::open(KNOWN, &Link::of(scenario).to_string());
    let mut all = Vec::new();
    for (index, script) in player.run.composition().clone().tries.iter().enumerate() {
        player.follow(index, &mut |_, stop| {
            assert!(!stop.text.en.is_empty() && !stop.text.zh.is_empty());
            all.extend(stop.outcome.as_ref().map(|outcome| (script.kind, outcome.grade)));
        });
    }
    all
}

#[test]
fn a_counterexample_becomes_three_tries_whatever_its_faults_are() {
    let three = [(TryKind::Work, Grade::Good), (TryKind::Break, Grade::Bad), (TryKind::Fix, Grade::Good)];
    for faults in [
        PAUSE,
        "until=30s&drop=provider:refund-reply:worker1",
        "until=30s&crash=worker1@before:provider:refund-reply&restart=worker1@1s",
        "until=30s&partition=worker1/postgres@8.5ms+20s",
    ] {
        assert_eq!(tries(&run_of(&design("refund.py"), faults), "send-key"), three, "{faults}");
    }

    let useless = design("refund.py").replace("refund if SEND_KEY else None", "unique() if SEND_KEY else None");
    assert_eq!(tries(&run_of(&useless, PAUSE), "send-key"), three[..2]);
}

#[test]
fn a_diagram_reaches_a_counterexample_and_its_fix_without_any_python() {
    let folder = Folder::new("diagram");
    let file = folder.write("flow.mmd", DIAGRAM.replace('\n', "\r\n"));

    let (code, source, err) = streams(&["source", &file]);
    assert!(code == 0 && source.contains("# label: 下单"), "{source}");
    assert!(
        err.starts_with(&format!("{file}:7: not converted: link A")) && err.contains("models only the diagram"),
        "{err}"
    );

    for (query, verdict) in [
        ("twice=2", "Violated: charge $30 happens at most once"),
        ("twice=2&retry=off", "Verified"),
        ("twice=2&idempotent=on", "Verified"),
        ("lost=2", "Not met: charge $30 is not lost"),
        ("lost=2&retry=on", "Verified"),
    ] {
        let (_, out) = cli(&["explore", &format!("{file}?{query}")]);
        assert!(out.lines().next().unwrap().contains(verdict), "{query}: {out}");
    }

    let post = format!(
        "```mermaid\n{DIAGRAM}```\n\n```mermaid faultline?twice=2 fails\n{DIAGRAM}%%| title = \"Twice\"\n```\n"
    );
    let (code, links, err) = streams(&["link", &folder.write("post.md", post)]);
    assert!(code == 0 && links.lines().count() == 1 && err.contains("post.md:19: not converted"), "{links}{err}");
    let run = ShownRun::of(Link::read(links.trim(), KNOWN).unwrap().scenario);
    assert_eq!((violated(&run), &*run.edited_title().unwrap().en), (vec!["at-most-once"], "Twice"));
}

#[test]
fn users_text_keeps_its_joiners_and_cannot_reorder_its_neighbours() {
    const WORDS: [&str; 3] = ["👩\u{200d}💻 Dev", "می\u{200c}خواهم", "❤\u{fe0f}"];
    let [name, request, response] = WORDS;
    let diagram = format!(
        "sequenceDiagram\ntitle {name}\nactor D as {name}\nD->>Api: {request}\nApi-->>D: {response}\nD->>Api: a\u{202e}b\n"
    );
    let folder = Folder::new("joiners");
    let file = folder.write("flow.mmd", diagram);

    for (format, picture) in [("svg", "steps"), ("svg", "timeline"), ("mermaid", "steps")] {
        let (code, out, err) = streams(&["export", &format!("{file}?picture={picture}"), "--as", format]);
        assert_eq!(code, 0, "{err}");
        assert!(WORDS.iter().all(|words| out.contains(words)), "{format}, {picture}: {out}");
        assert!(!out.contains('\u{202e}'), "{format}, {picture}");
        // The plugins take their `alt` text from the title.
        assert!(format != "svg" || out.contains(&format!("<title>{name}")), "{out}");
    }

    let sessions = format!(
        "CREATE TABLE t (id INT PRIMARY KEY, {request} TEXT);\nINSERT INTO t VALUES (1, '');\n\
         -- session {request}\nUPDATE t SET {request} = '{name}' WHERE id = 1;\n-- session B\nSELECT id FROM t;\n"
    );
    let (_, svg, err) = streams(&["export", &folder.write("sessions.sql", sessions), "--as", "svg"]);
    assert!(svg.contains(name) && svg.matches(request).count() >= 2, "{svg}{err}");
}
