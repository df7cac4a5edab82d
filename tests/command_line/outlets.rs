//! One link, one picture: every kind of link, in every outlet that supports it.

use crate::command::streams;
use faultline_cli::FINE;
use faultline_export::animated_gif::GifLayout;
use faultline_export::{Export, Form, card, carrier};
use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_figure::edits::encoding::encode;
use faultline_figure::edits::{FigureEdit, changed, written};
use faultline_figure::outline::{Column, Row, RowKind};
use faultline_figure::talk::{Scene, Talk};
use faultline_picture::layout::{EDITED, Frame, Layout, Role, Slide};
use faultline_protocol::annotation::Annotation;
use faultline_protocol::card::literal;
use faultline_scenario::link::{Link, Picture};
use faultline_sim::trace::NodeId;
use faultline_state::address::{self, CATALOGUE};
use faultline_state::live::{Playback, Tools};
use faultline_state::{Browser, State, Theme, resolved};
use faultline_text::Language;

const ENGLISH: Language = Language::English;
const WIDTHS_PX: [f64; 2] = [390.0, 680.0];

const PAUSE: &str = "1/redis-lock-pause";
const CHARGED_TWICE: &str = "1/idempotent-request-answer-lost?mistake=key-per-attempt";
const RETRY: &str = "class Shop(Node):
    def main(self):
        try:
            bank.charge(key=unique())
        except Timeout:
            bank.charge(key=unique())

class Bank(Node):
    charges = durable(set())
    def charge(self, key):
        self.charges.add(key)

shop, bank = Shop(), Bank()

@always
def charged_once():
    return len(bank.charges) <= 1
";

/// A link, with what its author expects of it.
struct Case {
    kind: &'static str,
    link: String,
    picture: Picture,
    names: &'static [&'static str],
    /// The author's own title, labels and notes.
    wording: &'static [&'static str],
    /// The sign of each run's verdict.
    outcome: &'static str,
}

fn cases() -> Vec<Case> {
    let edits = [
        Annotation::Title(literal("Why we charged twice")),
        Annotation::Rename("c".into(), literal("checkout-service")),
        Annotation::Rename("db".into(), literal("账单库")),
        Annotation::Note("c sends pay to s2".into(), literal("Our retry <b>& its key")),
        Annotation::Omit(vec!["c sends pay to s1".into()].into()),
    ];
    let sandbox_edits = [
        Annotation::Title(literal("Try our lock")),
        Annotation::Caption(literal("Pause the holder.")),
        Annotation::Rename("c1".into(), literal("invoice-worker-1")),
    ];
    let program = format!("{}&drop=bank:charge-reply:shop", program_link());
    let case = |kind, link: &str, picture, names, wording, outcome| Case {
        kind,
        link: link.to_owned(),
        picture,
        names,
        wording,
        outcome,
    };

    let payment = &["Client", "Database"];
    let renamed = &["checkout-service", "账单库"];
    let wording = &["Why we charged twice", "Our retry <b>& its key"];
    let as_pair = |link: &str| format!("{link}&picture=pair");
    vec![
        case("built in", PAUSE, Picture::Steps, &["Client 1", "Redis", "Client 2"], &[], "✗"),
        case("changed", CHARGED_TWICE, Picture::Steps, payment, &[], "✗"),
        case("edited", &edited(CHARGED_TWICE, &edits), Picture::Steps, renamed, wording, "✗"),
        case("pair", &as_pair(CHARGED_TWICE), Picture::Pair, payment, &[], "✓✗"),
        case("edited pair", &as_pair(&edited(CHARGED_TWICE, &edits)), Picture::Pair, renamed, wording, "✓✗"),
        case("program", &program, Picture::Steps, &["Shop", "Bank"], &[], "✗"),
        case("program's pair", &as_pair(&program), Picture::Pair, &["Shop", "Bank"], &[], "✗✓"),
        case("sandbox", "1/redis-lock-sandbox", Picture::Live, &["Client 1", "Redis"], &[], ""),
        case(
            "edited sandbox",
            &edited("1/redis-lock-sandbox", &sandbox_edits),
            Picture::Live,
            &["invoice-worker-1", "Redis"],
            &["Try our lock"],
            "",
        ),
        case("composed", &format!("{program}&figure.controls=scrubber"), Picture::Live, &["Shop", "Bank"], &[], ""),
        case("composed pair", &composed_pair(), Picture::Live, &["Client 1", "Redis"], &["Fence it"], ""),
    ]
}

fn read(link: &str) -> Link {
    Link::read(link, CATALOGUE).unwrap_or_else(|error| panic!("{link}: {}", error.sentence()))
}

fn edited(link: &str, edits: &[Annotation]) -> String {
    let changes: Vec<FigureEdit> = edits.iter().cloned().map(FigureEdit::Set).collect();
    let mut link = read(link);
    link.scenario.figure_edits = encode(&changed(None, &changes)).unwrap();
    link.to_string()
}

/// From TOML, with a zone, a try and a second run.
fn composed_pair() -> String {
    composed(
        "run = '1/redis-lock-sandbox'\ntitle = 'Fence it'\nbeside = 'fencing=on'\ncontrols = ['reset']\n\
        zone = [{ name = 'Workers', nodes = ['c1', 'c2'] }]\n[[try]]\nkind = 'work'\nends = '1s'\nstep = [{ do = 'c1:acquire' }]",
    )
}

fn composed(text: &str) -> String {
    let path = format!("{}/outlets-{:?}.md", env!("CARGO_TARGET_TMPDIR"), std::thread::current().id());
    std::fs::write(&path, format!("```toml faultline\n{text}\n```\n")).unwrap();
    command_line(&["link", &path]).trim().to_owned()
}

fn program_link() -> String {
    let path = format!("{}/outlets-{:?}.py", env!("CARGO_TARGET_TMPDIR"), std::thread::current().id());
    std::fs::write(&path, RETRY).unwrap();
    command_line(&["link", &path]).trim().to_owned()
}

fn command_line(arguments: &[&str]) -> String {
    let (code, out, err) = streams(arguments);
    assert_eq!(code, FINE, "{arguments:?}: {err}");
    out
}

fn page(link: &str) -> State {
    address::first(link, Browser { language: ENGLISH, theme: Theme::Light, still: true, framed: true })
}

/// What a reader takes from a figure.
#[derive(Debug, PartialEq)]
struct Shown {
    picture: Picture,
    title: String,
    caption: String,
    sides: Vec<Side>,
}

#[derive(Debug, Default, PartialEq)]
struct Side {
    names: Vec<String>,
    labels: Vec<String>,
    notes: Vec<String>,
    verdict: String,
}

impl Side {
    fn of(columns: &[Column], rows: &[Row]) -> Side {
        let mut side = Side { names: columns.iter().map(|it| it.name.to_string()).collect(), ..Side::default() };
        for row in rows {
            side.notes.extend(row.note.iter().map(ToString::to_string));
            match row.kind {
                RowKind::Verdict(ending) => side.verdict = ending.signed(&row.label).to_string(),
                _ => side.labels.push(row.label.to_string()),
            }
        }
        side
    }
}

impl Shown {
    fn of(figure: &Resolved) -> Shown {
        let run = figure.run();
        let sides = match figure.pair() {
            Some(pair) => pair.sides.iter().map(|side| Side::of(&side.columns, &side.rows)).collect(),
            None if figure.picture() == Picture::Live => {
                let names = (0..run.topology.nodes.len())
                    .map(|node| run.topology.display_name(NodeId(node as _)).to_string())
                    .collect();
                vec![Side { names, ..Side::default() }]
            }
            None => vec![Side::of(&run.outline().columns, &run.outline().rows)],
        };
        Shown {
            picture: figure.picture(),
            title: figure.title().to_string(),
            caption: figure.caption().to_string(),
            sides,
        }
    }

    /// `text` has every name, note and verdict, and each side's rows in their order.
    fn assert_written(&self, text: &str, outlet: &str) {
        let text = unbroken(text);
        for side in &self.sides {
            for words in side.names.iter().chain(&side.notes).chain([&side.verdict]) {
                let words = unbroken(words.trim_start_matches(['✓', '✗']));
                assert!(text.contains(&words), "{outlet} lacks {words}: {text}");
            }

            let mut rest = text.as_str();
            for label in &side.labels {
                let found = rest.split_once(&unbroken(label));
                rest = found.unwrap_or_else(|| panic!("{outlet} lacks the row {label}: {text}")).1;
            }
        }
    }
}

/// Each outlet wraps its lines elsewhere.
fn unbroken(text: &str) -> String {
    text.split_whitespace().collect()
}

/// What an SVG draws as text, without its title, description and link.
fn visible(svg: &str) -> String {
    let document = roxmltree::Document::parse(svg).unwrap();
    let texts = document.descendants().filter(|node| node.is_text());
    texts.filter(|node| node.ancestors().any(|it| it.has_tag_name("text"))).filter_map(|node| node.text()).collect()
}

fn visible_marks(marks: &str) -> String {
    visible(&format!("<svg>{marks}</svg>"))
}

fn mermaid_text(diagram: &str) -> String {
    let escapes = [("<br/>", " "), ("#lt;", "<"), ("#gt;", ">"), ("#38;", "&"), ("#58;", ":"), ("#59;", ";")];
    escapes.iter().fold(diagram.to_owned(), |text, (escape, letter)| text.replace(escape, letter))
}

/// The page's figure, and the link that Share gives for it.
fn on_the_page(case: &Case) -> (Shown, Link) {
    let state = page(&case.link);
    (Shown::of(&resolved::of(&state)), address::to_share(&state, false))
}

#[test]
fn every_kind_of_link_shows_the_same_figure_in_every_outlet() {
    for case in cases() {
        let (shown, link) = on_the_page(&case);
        assert_expected(&case, &shown);
        assert_pages(&case, &shown, &link);
        assert_files(&case, &shown, &link);
    }
    assert_card(PAUSE);
    assert_sql();
}

#[test]
fn a_composed_figure_opens_with_the_same_controls_tries_and_inputs_in_every_outlet() {
    let queue = composed(
        "run = '1/zookeeper-lock-sandbox?do=c1@100ms:acquire&do=c2@3s:acquire'\ncontrols = ['reset']\n[[try]]\nname = 'Hand over'\n\
         set = 'watch=first'\nbeside = 'watch=predecessor'\nends = '2s'\nresult = 'Next, please.'\n\
         step = [{ say = 'Let go.', do = 'c1:release' }]",
    );
    let scenario = composed(
        "run = '1/2pc-all-yes'\ncontrols = []\n[[try]]\nname = 'Stop it'\nends = '1s'\nstep = [{ wait = '1ms', crash = 'c' }]",
    );
    let ring = "1/load-balancer-ring-sandbox?figure.controls=virtual-nodes,join";
    for (link, tools, tries, inputs, is_pair) in [
        (queue.as_str(), 0, &["Hand over"][..], 2, true),
        (&scenario, 0, &["Stop it"], 0, false),
        (ring, 2, &[], 0, false),
    ] {
        let talk = Talk { scenes: vec![Scene::of(&read(link))], ..Talk::default() }.to_string();
        let embed = page(&format!("{link}&embed=1"));
        for state in [&page(link), &page(&talk), &embed] {
            let playback = Playback::with(Tools::Listed, &state.player);
            let names: Vec<&str> = state.tries().iter().map(|it| &*it.name.en).collect();
            let scenario = &state.player.run.scenario;
            assert!(state.is_composed() && scenario.values == embed.player.run.scenario.values, "{link}");
            assert_eq!((playback.toolbar().tools.len(), &names[..], scenario.faults.len()), (tools, tries, inputs));
            assert_eq!([playback.current_try().is_some(), playback.beside().is_some()], [!tries.is_empty(), is_pair]);
            assert_eq!(state.player.cursor, state.player.plays_from(), "{link}");
        }
    }

    let file = |link: &str, form: Form| unbroken(&visible(&command_line(&["export", link, "--as", form.word()])));
    let animation = file(&queue, Form::Animation);
    assert!(["Letgo.", "Next,please."].iter().all(|words| animation.contains(words)), "{animation}");
    assert_eq!(file(&queue, Form::Picture).matches("Client3").count(), 2, "both runs");

    let unlisted = page("1/load-balancer-ring-sandbox");
    assert!(!file(ring, Form::Animation).contains(&unbroken(&unlisted.tries()[0].steps[0].instruction.en)));
}

#[test]
fn a_file_of_a_changed_run_never_has_the_old_title() {
    let title = |link: &str| resolved::of(&page(link)).file_title().to_string();
    let herd = title("1/zookeeper-lock-herd");
    assert!(!title("1/zookeeper-lock-herd?watch=predecessor").contains(&herd));
    for (old, change) in [
        ("1/2pc-all-yes", "seed=7"),
        ("1/2pc-all-yes", "crash=c@3ms"),
        ("1/load-balancer-ring-sandbox", "algorithm=modulo"),
        ("1/load-balancer-ring-sandbox", "algorithm=modulo&standby=1&service=6ms&latency=9ms"),
    ] {
        assert_ne!(title(&format!("{old}?{change}")), title(old));
    }
}

#[test]
fn every_outlet_says_that_a_fault_was_left_out_of_one_side() {
    let address = "1/2pc-all-yes?drop=c:prepare.1:p1&view=compare&compare=tcc";
    let note = unbroken("Fault not injected: Drop “prepare” from Coordinator to Stock.");

    let mut outlets = vec![("mermaid", mermaid_text(&command_line(&["export", address, "--as", "mermaid"])))];
    for (outlet, address) in [("page", address.to_owned()), ("embed", format!("{address}&embed=1"))] {
        let state = page(&address);
        let figure = resolved::of(&state);
        assert_eq!(figure.pair().unwrap().sides.map(|side| side.omitted.len()), [0, 1], "{outlet}");
        for width in WIDTHS_PX {
            outlets
                .push((outlet, visible_marks(&Layout::of(&figure, &Frame::bare(width, ENGLISH)).elements(usize::MAX))));
        }
    }

    // A PNG is the first of these, rendered.
    let link = read(address);
    let run = ShownRun::of(link.scenario.clone());
    let export = Export::of_shown(&run, &link).unwrap();
    for form in [Form::Picture, Form::Small, Form::Animation] {
        outlets.push((form.word(), visible(&export.write(form).unwrap())));
    }
    outlets.push(("gif", visible(GifLayout::of(&export).unwrap().sprite_sheet())));

    for (outlet, text) in outlets {
        assert!(unbroken(&text).contains(&note), "{outlet}: {text}");
    }
}

fn assert_expected(case: &Case, shown: &Shown) {
    let kind = case.kind;
    assert_eq!(shown.picture, case.picture, "{kind}");

    let signs: String = shown.sides.iter().filter_map(|side| side.verdict.chars().next()).collect();
    assert_eq!(signs, case.outcome, "{kind}");
    for side in &shown.sides {
        assert!(case.names.iter().all(|name| side.names.iter().any(|it| it == name)), "{kind}: {side:?}");
        assert_eq!(side.labels.is_empty(), case.picture == Picture::Live, "{kind}");
    }
    for words in case.wording {
        let is_note = shown.sides.iter().any(|side| side.notes.iter().any(|note| note == words));
        assert!(is_note || shown.title == *words, "{kind} lacks {words}: {shown:?}");
    }
}

/// The outlets that are pages: each opens the same figure, and lays all of it out.
fn assert_pages(case: &Case, shown: &Shown, link: &Link) {
    let kind = case.kind;
    let talk = Talk { scenes: vec![Scene::of(link)], ..Talk::default() };
    let mut links = vec![("link", link.to_string()), ("embed", format!("{link}&embed=1")), ("talk", talk.to_string())];
    if case.picture != Picture::Live {
        links.push(("revealed embed", format!("{link}&embed=1&reveal=1")));
    }
    for (outlet, link) in links {
        assert_eq!(Shown::of(&resolved::of(&page(&link))), *shown, "{kind}: {outlet}");
    }
    assert_eq!(talk.scenes[0].name(CATALOGUE).to_string(), shown.title, "{kind}: the name of its slide");

    let state = page(&link.to_string());
    let figure = resolved::of(&state);
    if !Layout::suits(figure.picture()) {
        return;
    }
    for width in WIDTHS_PX {
        let editor = Layout::of(&figure, &Frame::image(width, ENGLISH));
        shown.assert_written(&visible_marks(&editor.elements(usize::MAX)), &format!("{kind}: editor at {width}"));

        let reveal = Layout::of(&figure, &Frame::bare(width, ENGLISH));
        let revealed = visible_marks(&reveal.elements(reveal.steps.len()));
        shown.assert_written(&revealed, &format!("{kind}: revealed embed at {width}"));

        let first = unbroken(&visible_marks(&reveal.elements(1)));
        assert!(case.names.iter().all(|name| first.contains(&unbroken(name))), "{kind}: {first}");
        assert!(!first.contains(['✓', '✗']), "{kind}: the first step gives the ending away");
    }

    let slide = Slide::of(&figure, (1_280.0, 600.0), ENGLISH);
    let marks = slide.elements(figure.run(), slide.layout.steps.len());
    shown.assert_written(&visible_marks(&marks), &format!("{kind}: slide"));

    let headlines: String = slide.layout.steps.iter().map(|step| step.headline.to_string()).collect();
    for note in shown.sides.iter().flat_map(|side| &side.notes) {
        assert!(headlines.contains(note), "{kind}: no headline has {note}: {headlines}");
    }
}

/// The outlets that are files. The page's worker and the command line both write them with `Export`.
fn assert_files(case: &Case, shown: &Shown, link: &Link) {
    let kind = case.kind;
    let run = ShownRun::of(link.scenario.clone());
    assert_eq!(Shown::of(&Resolved::of(link, &run)), *shown, "{kind}: export");

    let export = Export::of_shown(&run, link).unwrap();
    let mut images = vec![("gif", GifLayout::of(&export).unwrap().sprite_sheet().to_owned())];
    for form in [Form::Picture, Form::Small, Form::Animation] {
        let image = export.write(form).unwrap();
        assert_eq!(command_line(&["export", &link.to_string(), "--as", form.word()]), image, "{kind}: command line");
        images.push((form.word(), image));
    }
    for (format, image) in images {
        let text = visible(&image);
        shown.assert_written(&text, &format!("{kind}: {format}"));
        let notice = run.figure_edits().map(|_| EDITED.to_string());
        let caption = run.edited_caption().map(ToString::to_string);
        for words in [export.figure().file_title().to_string()].into_iter().chain(notice).chain(caption) {
            assert!(unbroken(&text).contains(&unbroken(&words)), "{kind}: {format} lacks {words}");
        }
    }

    if case.picture != Picture::Live {
        let diagram = command_line(&["export", &link.to_string(), "--as", "mermaid"]);
        shown.assert_written(&mermaid_text(&diagram), &format!("{kind}: mermaid"));
    }

    let mut png = Vec::new();
    let arguments = ["export", &link.to_string(), "--as", "png", "--include-code"].map(str::to_owned);
    assert_eq!(faultline_cli::main(CATALOGUE, &arguments, &mut png, &mut Vec::new()), FINE);
    let carried = carrier::read(&png, CATALOGUE).unwrap();
    assert_eq!(Shown::of(&resolved::of(&page(&carried.to_string()))), *shown, "{kind}: the link in a PNG");
}

/// Only a built-in scenario has a preview card, which has room for its last rows.
fn assert_card(link: &str) {
    let state = page(link);
    let mut shown = Shown::of(&resolved::of(&state));
    let labels = &mut shown.sides[0].labels;
    labels.drain(..labels.len() - 3);
    let listed = CATALOGUE.find(read(link).scenario_spec.unwrap().id).unwrap();

    let text = visible(&card::write(listed, &state.player.run, ENGLISH));
    shown.assert_written(&text, "preview card");
    assert!(unbroken(&text).contains(&unbroken(&shown.title)));
}

/// SQL has a page, an embed and images. Each draws the answer to its link.
fn assert_sql() {
    let link = "1/sql?example=gap-lock";
    let run = command_line(&["export", link, "--as", "json"]);
    let image = unbroken(&visible(&command_line(&["export", link, "--as", "svg"])));

    let mut statements = 0;
    let mut answers = 0;
    for line in run.lines() {
        let step: serde_json::Value = serde_json::from_str(line).unwrap();
        // The image of a deadlock has neither end of its transactions.
        if ["BEGIN", "COMMIT", "ROLLBACK"].iter().any(|end| step["sql"] == *end) {
            continue;
        }
        for words in [&step["node"], &step["sql"]].into_iter().filter_map(serde_json::Value::as_str) {
            assert!(image.contains(&unbroken(words)), "the image lacks {words}: {image}");
        }
        statements += usize::from(step["sql"].is_string());
        if let Some((question, answer)) = step["why"]["en"].as_str().and_then(|why| why.split_once("? ")) {
            assert!([question, answer].iter().all(|words| image.contains(&unbroken(words))), "{step}\n{image}");
            answers += 1;
        }
    }
    assert!(statements >= 4 && answers == 1, "{run}\n{image}");
    assert!(
        page(&format!("{link}&embed=1")).route == faultline_state::Route::Sql("1/sql?example=gap-lock&embed=1".into())
    );
}

#[test]
fn long_names_share_one_line_of_headings_at_any_width() {
    let names = [("c1", "invoice-worker-1"), ("c2", "invoice-worker-2")];
    let edits = names.map(|(id, name)| Annotation::Rename(id.into(), literal(name)));
    for picture in ["steps", "pair"] {
        let state = page(&format!("{}&picture={picture}", edited(&format!("{PAUSE}?lease=60s"), &edits)));
        for width in [320.0, 390.0, 680.0, 1_040.0] {
            let layout = Layout::of(&resolved::of(&state), &Frame::image(width, ENGLISH));
            let headings = layout.parts.iter().filter(|part| part.role == Role::Heading);
            for heading in headings {
                for neighbours in heading.targets.windows(2) {
                    let [left, right] = [neighbours[0].area, neighbours[1].area];
                    assert_eq!(left.y, right.y, "{picture} at {width}");
                    assert!(left.x + left.width <= right.x + 0.5, "{picture} at {width}");
                }
            }
        }
    }
}

#[test]
fn a_hidden_row_takes_its_bar_with_it() {
    let bars = |link: &str| -> Vec<_> {
        let run = ShownRun::of(read(link).scenario);
        run.outline().rows.iter().filter_map(|row| row.lifelines[0].band).collect()
    };
    let mut expected = bars(PAUSE);
    let holding = expected[0];
    // A later row names the other bar: the client still thinks that it holds the lock.
    expected.retain(|bar| *bar != holding);

    let hidden = edited(PAUSE, &[Annotation::Omit(vec!["c1 sends set to m".into()].into())]);
    assert!(!expected.is_empty());
    assert_eq!(bars(&hidden), expected);
}

#[test]
fn a_caption_is_listed_for_review_once_the_verdict_has_changed() {
    let caption = Annotation::Caption(literal("We lost a write."));
    let edits = encode(&changed(None, &written(caption, &ShownRun::of(read(PAUSE).scenario)))).unwrap();
    for (link, is_listed) in
        [(PAUSE.to_owned(), false), (format!("{PAUSE}?seed=2"), false), (format!("{PAUSE}?fencing=on"), true)]
    {
        let mut link = read(&link);
        link.scenario.figure_edits = edits.clone();
        let (_, _, warnings) = streams(&["export", &link.to_string(), "--as", "svg"]);
        assert_eq!(warnings.contains("the verdict has changed"), is_listed, "{link}: {warnings}");
    }
}

#[test]
fn a_slide_is_never_too_small_to_read() {
    let state = page(&format!("{PAUSE}?fencing=on&picture=pair"));
    for (width, height) in [(1_320.0, 560.0), (1_880.0, 900.0), (370.0, 520.0)] {
        let slide = Slide::of(&resolved::of(&state), (width, height), ENGLISH);
        let scale = (width / slide.size.0).min(height / slide.size.1);
        assert!(scale >= 0.8, "{scale} at {width} × {height}");
    }
}

#[test]
fn the_command_line_frames_an_image_on_request() {
    let link = format!("{PAUSE}?picture=steps");
    let export = |options: &[&str]| streams(&[&["export", &link, "--as", "svg"], options].concat());
    assert!(!export(&[]).1.contains("Made with Faultline"));

    let (code, svg, err) = export(&["--width", "500", "--qr-code", "--base", "https://example.org/f"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    assert!(svg.contains("width=\"500\"") && svg.contains("data-qr"), "{svg}");
    assert!(visible(&svg).contains("example.org/f/#1/redis-lock-pause"));

    let long = format!("https://example.org/{}", "x".repeat(900));
    let (code, svg, err) = export(&["--qr-code", "--base", &long]);
    assert!(code == FINE && !svg.contains("data-qr") && err.contains("no QR code"), "{err}");
    assert_ne!(export(&["--qr-code"]).0, FINE);
}
