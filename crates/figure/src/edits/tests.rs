use super::encoding::{BYTES_MAX, EDITS_MAX, TEXT_MAX, decode, encode};
use super::*;
use crate::fixture::CATALOGUE;
use faultline_protocol::annotation::{Extra, Name};
use faultline_protocol::card::literal;
use faultline_scenario::link::Link;
use proptest::prelude::*;

fn one(name: &'static str) -> faultline_protocol::annotation::Names {
    vec![Name::from(name)].into()
}

fn every_kind() -> Figure {
    Figure::from_iter([
        Annotation::Title(Text::same("Why")),
        Annotation::Caption(Text::new("Because", "因为")),
        Annotation::Rename("a".into(), Text::same("Shop")),
        Annotation::Label("a sends go to w1".into(), Text::same("POST /go")),
        Annotation::Note("a sends go to w1".into(), Text::NONE),
        Annotation::RowDigest("a sends go to w1".into(), 0xab),
        Annotation::Fold("a fires timeout #2".into(), Text::same("Set-up")),
        Annotation::Culprit("a fires timeout".into()),
        Annotation::Keep(one("w1 starts")),
        Annotation::Omit(one("expiry at a")),
        Annotation::Columns(one("w1")),
        Annotation::HideTags(one("busy")),
        Annotation::Without(Extra::Times),
    ])
}

fn packed(text: &str) -> String {
    format!("1.{}", faultline_link::packing::pack(text))
}

#[test]
fn version_1_stays_readable() {
    let stored = "t\tWhy\nu\tBecause\t因为\nr\ta\tShop\nl\ta sends go to w1\tPOST /go\nn\ta sends go to w1\t\n\
                  d\ta sends go to w1\tab\nf\ta fires timeout #2\tSet-up\nx\ta fires timeout\nk\tw1 starts\no\texpiry at a\n\
                  c\tw1\nh\tbusy\nw\ttimes";
    assert_eq!(decode(&packed(stored)), Ok(StoredEdits::from(&every_kind())));
    assert_eq!(encode(&every_kind()), Ok(Some(packed(stored).into())));
    assert_eq!(encode(&Figure::default()), Ok(None));
}

fn errand(query: &str) -> ShownRun {
    ShownRun::of(crate::fixture::scenario(&format!("1/errand?{query}")))
}

#[test]
fn version_2_stays_readable() {
    let run = errand("workers=3&crash=a@3ms");
    let stored = packed("r\ta\tShop\n@\t5c50baff\t0\nt\tWhy\n@\t0\t0\nx\ta fires timeout").replacen('1', "2", 1);
    let edits = decode(&stored).unwrap();
    assert_eq!(title_in(&edits.shown(Runs::alone(&run))), Some(&Text::same("Why")));
    assert_eq!(edits.withheld(Runs::alone(&run)), [Annotation::Culprit("a fires timeout".into())]);
    assert_eq!(encode(edits), Ok(Some(stored.into())));
}

#[test]
fn a_claim_is_shown_only_with_its_run_however_long_that_is() {
    let edits = StoredEdits::from(&every_kind()).bound(Runs::alone(&errand("workers=3")));
    let withheld = |query| edits.withheld(Runs::alone(&errand(query))).len();
    assert_eq!(["workers=3", "workers=3&until=1h"].map(withheld), [0, 0]);
    assert_eq!(["workers=2", "workers=3&crash=a@1ms"].map(withheld), [6, 6]);
}

#[test]
fn a_figure_at_its_limit_can_still_be_bound() {
    let notes = (0..EDITS_MAX).map(|row| Annotation::Note(row.to_string().into(), Text::same("Ours")));
    let edits = StoredEdits::from(&notes.collect::<Figure>()).bound(Runs::alone(&errand("")));
    assert_eq!(decode(&encode(edits.clone()).unwrap().unwrap()), Ok(edits));
}

#[test]
fn edits_that_cannot_be_read_leave_the_run_and_say_why() {
    let whole = encode(&every_kind()).unwrap().unwrap();
    for (encoded, cause) in [
        (whole[..whole.len() - 9].to_owned(), "damaged"),
        (String::new(), "damaged"),
        (packed("z\tunknown"), "damaged"),
        (whole.replacen('1', "4", 1), "newer release"),
        (packed(&"w\ttimes\n".repeat(EDITS_MAX + 1)), "at most 200 edits"),
        (packed(&format!("t\t{}", "a".repeat(5 * BYTES_MAX))), "at most 200 edits"),
        (packed(&format!("t\t{}", "a".repeat(TEXT_MAX + 1))), "at most 300 characters"),
        (format!("1.{}", "A".repeat(200_000)), "at most 200 edits"),
    ] {
        let link = Link::read(&format!("1/errand?figure.edits={encoded}&seed=3"), CATALOGUE).expect("the run opens");
        let run = ShownRun::of(link.scenario);
        assert!(run.figure_error().is_some_and(|error| error.en.contains(cause)), "{cause}: {:?}", run.figure_error());
        assert_eq!((run.scenario.seed, run.outline().rows.len()), (3, run.unedited().outline().rows.len()));
    }
}

#[test]
fn a_link_keeps_its_edits_through_what_chat_apps_add() {
    let encoded = encode(&every_kind()).unwrap().unwrap();
    let text = format!("1/errand?figure.edits={encoded}");
    let wrapped = format!("{}\n{}", &text[..40], &text[40..]);
    for sent in
        [format!("{text}."), format!("({text})"), format!("{text}，请看"), format!("{text}&utm_source=a"), wrapped]
    {
        assert_eq!(Link::read(&sent, CATALOGUE).map(|link| link.to_string()).ok(), Some(text.clone()), "{sent}");
    }
}

#[test]
fn a_proposal_replaces_only_whole_names_and_only_once() {
    let mut run = ShownRun::of(Link::read("1/errand", CATALOGUE).unwrap().scenario);
    let topology = &mut run.run.topology;
    let titles = [("API", "接口"), ("Client 1", "客户端 1"), ("Client 12", "客户端 12")];
    topology.nodes.iter_mut().zip(titles).for_each(|(node, (en, zh))| node.title = Text::new(en, zh));

    let renamed = |names: &[&'static str], text: Text| {
        let rename = |(node, name): (&faultline_sim::topology::NodeSpec, &&'static str)| {
            Annotation::Rename(node.name.into(), Text::same(name))
        };
        let edits: Figure = run.topology.nodes.iter().zip(names).map(rename).collect();
        run.with_figure_edits(encode(&edits).unwrap()).renamed(&text)
    };
    let text = Text::new("Client 1 and Client 12 call the api: API-1, API.get, APIs, API.", "客户端 1 调用接口");
    let expected =
        Text::new("Web and Client 12 call Billing API: API-1, API.get, APIs, Billing API.", "Web 调用 Billing API");
    assert_eq!(renamed(&["Billing API", "Web"], text), expected);
    assert_eq!(renamed(&["Billing API", "Web"], expected.clone()), expected);
    assert_eq!(renamed(&["Client 1", "API"], Text::same("API to Client 1")).en, "Client 1 to API");
}

proptest! {
    #[test]
    fn any_text_survives_the_link_on_one_line(words in "\\PC{1,60}|[\\s\"\\\\\u{0}\u{202e}a]{1,20}") {
        let figure = Figure::from_iter([Annotation::Caption(literal(&words))]);
        let read = decode(&encode(&figure).unwrap().unwrap()).unwrap();
        prop_assert_eq!(read.unbound.annotations(), [Annotation::Caption(literal(encoding::cleaned(&words)))]);
    }
}
