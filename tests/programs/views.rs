//! `show_bucket(…)` and the other declared views.

use super::pictures::{DESKTOP, PHONE, svg, texts};
use super::*;
use faultline_sim::show::{Figure, Panel, View};

/// The view is on line 22.
const SOURCE: &str = "
class Server(Node):
    tokens = 2
    backlog = []
    state = 'closed'
    spare = None
    def take(self, job):
        self.tokens -= 1
        self.backlog.append(job)
        self.state = 'open'
class Client(Node):
    def main(self):
        for job in ['a', 'b']:
            sleep(ms(600))
            server.take(job)
client = Client()
server = Server()
@always
def enough():
    return server.tokens >= 0 and server.state != 'broken'

";

fn declaring(view: &str) -> String {
    format!("{SOURCE}{view}\n")
}

fn last_views(run: &ShownRun) -> Vec<View> {
    let views = |panel| if let Panel::Views(views) = panel { Some(views) } else { None };
    run.scene(run.len()).panels.into_iter().find_map(views).unwrap_or_default()
}

#[test]
fn each_view_shows_the_state_at_the_playhead_on_a_phone_and_on_a_desktop() {
    for (view, first, last) in [
        ("show_bucket(server.tokens, 2)", "2 tokens", "0 tokens"),
        ("show_queue(server.backlog, limit=2)", "0 / 2", "2 / 2 full"),
        ("show_queue(server.backlog, title='<Jobs>')", "&lt;Jobs&gt;", "b"),
        ("show_window([ms(600), ms(1200)], seconds(1), limit=1)", "0 / 1", "2 / 1"),
        ("show_window([ms(600), ms(1200)], seconds(1), limit=1, start=ms(0))", "0 / 1", "1 / 1 full"),
        ("show_window(len(server.backlog), seconds(1), 3)", "0 / 3", "2 / 3"),
        ("show_states(server.state, ['closed'], notes={'open': now()})", "closed", "1.202s"),
    ] {
        let run = run_of(&declaring(view), "");
        let answered = run.trace.event_of(run.trace.messages[2].ends[0]) + 1;
        for place in [PHONE, DESKTOP] {
            for (event, wanted) in [(1, first), (answered, last)] {
                let picture = svg(&run, place, event);
                let shown = texts(picture.split_once("data-panel=\"views\"").expect("a panel").1);
                let is_shown = |text: &&str| *text == wanted || (wanted.ends_with("2s") && text.starts_with("1.2"));
                assert!(shown.iter().any(is_shown), "{view}: no “{wanted}” in {shown:?}");
            }
        }
    }
}

#[test]
fn a_view_changes_no_run_no_verdict_and_no_warning() {
    let views = "show_states(server.state, ['closed', 'open', 'broken'])\nshow_window([now()], minutes(7))";
    let outcome = |source: &str| {
        let run = run_of(source, "");
        let verdicts = verdicts_of(source, "", 20_000);
        let protocol = run.scenario.protocol;
        let values = &run.scenario.values;
        let program = protocol.source().unwrap();
        let rows: Vec<_> = verdicts.rows.iter().map(|row| (row.verdict, row.detail.clone())).collect();
        let warnings = program.warnings(&run.topology, run.scenario.until).len();
        (run.digest, rows, warnings, protocol.depends_on_clocks(values), program.durations(values))
    };
    for source in [SOURCE.to_owned(), SOURCE.replace(">= 0", "<= 2").replace(" and server.state != 'broken'", "")] {
        assert_eq!(outcome(&format!("{source}{views}\n")), outcome(&source));
    }
}

#[test]
fn a_wrong_view_is_an_error_on_its_line() {
    for (view, message) in [
        ("show_bucket(sever.tokens, 2)", "Did you mean “server”?"),
        ("show_bucket(server.token, 2)", "Did you mean “tokens”?"),
        ("show_bucket([server][0].token, 2)", "Did you mean “tokens”?"),
        ("show_bucket(server.state, 2)", "“tokens” of show_bucket(): Expected int here, but got str"),
        ("show_bucket(server.tokens)", "Missing argument “capacity”"),
        ("show_queue(server.backlog, size=2)", "The signature is show_queue(items, limit, title)"),
        ("show_queue(server)", "Expected list, int"),
        ("show_queue(server.take('c'))", "A view can only read"),
        ("show_window(server.backlog, 1)", "“length” of show_window()"),
        ("show_states(server.state, 'closed')", "Expected list, dict"),
        ("view = show_queue(server.backlog)", "on a line of its own"),
        ("for node in [server]: show_queue(node.backlog)", "outside loops"),
        ("show_queue(1); show_queue(2); show_queue(3); show_queue(4); show_queue(5)", "At most 4 views"),
    ] {
        let error = program::compile(&declaring(view)).err().unwrap_or_else(|| panic!("{view} compiles"));
        assert!(error.message.en.contains(message) && error.at.line == 22, "{view}: {error:?}");
    }
}

#[test]
fn any_value_can_be_drawn() {
    let values = ["None", "0", "-1", "2 ** 62", "-2 ** 62 * 2", "server.spare + 1", "{}['key']", "server.spare"];
    let mut views = vec![
        "show_window([days(-9999999), days(9999999)], days(99999999), start=days(-99999999))".to_owned(),
        "show_window([now()] * 999, ms(-1))\nshow_window([now()] * 999, ms(1), rejected=[None])".to_owned(),
        "show_states(70, range(99))\nshow_states(None, [])\nshow_queue(range(999), 2)".to_owned(),
        "show_queue(range(10 ** 18) if server.backlog else [])".to_owned(),
    ];
    views.extend(values.map(|it| {
        format!("show_bucket({it}, {it}, {it})\nshow_bucket(3, {it})\nshow_queue({it}, {it})\nshow_window({it}, ms(1), {it})")
    }));
    for view in views {
        let run = run_of(&declaring(&view), "");
        for place in [PHONE, DESKTOP] {
            let picture = svg(&run, place, run.len() - 1);
            assert!(
                picture.contains("data-panel") && !picture.contains("NaN") && !picture.contains("=\"inf"),
                "{view}"
            );
            assert!(!picture.contains("width=\"-") && !picture.contains("height=\"-"), "{view}");
        }
    }
}

#[test]
fn a_view_uses_the_clock_of_its_node_and_says_when_it_is_down() {
    let source = declaring("show_window(len(server.backlog), seconds(1))");
    let now = |query| match &last_views(&run_of(&source, query))[0].figure {
        Figure::Window(window) => window.now,
        other => panic!("{other:?}"),
    };
    assert_eq!(now("jump=server@100ms+5s") - now(""), 5_000_000);
    let run = run_of(&source, "crash=server@700ms");
    assert!(texts(&svg(&run, PHONE, run.len() - 1)).contains(&"Server: Crashed"));
}

#[test]
fn a_program_that_defines_the_name_keeps_its_meaning() {
    let run = run_of(&declaring("def show_queue(node):\n    node.tokens = 0\nshow_queue(server)"), "");
    assert_eq!((last_views(&run), violated(&run)), (Vec::new(), vec!["enough"]));
}

#[test]
fn a_copy_keeps_the_views_with_their_translations() {
    let run = ShownRun::of(KNOWN.find("circuit-breaker-outage").unwrap().scenario());
    let copy = ShownRun::of(program::copy(&run.scenario).unwrap());
    assert_eq!(last_views(&copy), last_views(&run));
    assert_eq!(last_views(&copy)[0].title.zh, "熔断器");
}
