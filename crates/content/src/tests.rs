use crate::document::{Document, Result};
use crate::tree::Tree;
use crate::{annotations, chapters, index, programs, scenarios};
use faultline_specs::annotation::{Annotation, Figure};
use faultline_specs::program::{Description, Scope};
use faultline_specs::scenario::{Expected, ScenarioSpec};
use faultline_text::Text;

const SCENARIOS: &str = r#"[suggestion.restart]
name.en = "Restart"
name.zh = "重启"
fault = "restart=c@now"

[scenario.demo-crash]
question.en = "Who decides?"
question.zh = "谁来决定？"
answer.en = "Nobody."
answer.zh = "没有人。"
run = "nodes=3&seed=7&crash=c@12ms&until=1.5s"
about = "agreement"
suggest = ["restart"]
expect.agreement.holds = "nobody decides"
"#;

fn document(name: &str, text: &str) -> Result<Document> {
    Document::parse(name.into(), text)
}

fn read(text: &str) -> Result<Vec<ScenarioSpec>> {
    scenarios::read(&document("scenarios.toml", text)?)
}

fn annotated(text: &str) -> Result<Figure> {
    let mut figures = annotations::read(Some(&document("a.toml", text)?), &document("scenarios.toml", SCENARIOS)?)?;
    Ok(figures.remove(0).1)
}

fn tree(files: &[(&str, &str)]) -> Result<Tree> {
    let files = files.iter().chain(&[("scenarios.toml", SCENARIOS)]);
    Tree::of(files.map(|(name, text)| document(name, text)).collect::<Result<_>>()?)
}

#[track_caller]
fn assert_error<T>(result: Result<T>, start: &str) {
    let error = result.err().expect("an error").to_string();
    assert!(error.starts_with(start), "{error}");
}

#[test]
fn a_run_is_split_into_the_fields_of_its_entry() {
    let ScenarioSpec { parameters, seed, faults, until_micros, .. } = read(SCENARIOS).unwrap().remove(0);
    assert_eq!((parameters, seed, faults, until_micros), (&[("nodes", "3")][..], 7, &["crash=c@12ms"][..], 1_500_000));
}

#[test]
fn a_scenario_overrides_its_baseline() {
    let text = format!("{SCENARIOS}[baseline.usual]\nagreement.violated = 'a'\nvalidity.not-yet = 'b'");
    let verdicts: Vec<_> = read(&text).unwrap()[0].expected.iter().map(|it| (it.property, it.verdict)).collect();
    assert_eq!(verdicts, [("agreement", Expected::Holds), ("validity", Expected::NotYet)]);
}

#[test]
fn a_wrong_annotation_is_an_error_on_its_line() {
    assert_eq!(annotated("[demo-crash]\ncharts = [1]").unwrap().annotations(), [Annotation::Charts(vec![0].into())]);
    assert_error(annotated("[demo-crash]\ndigest = '12'"), "a.toml:2: expected the first eight");
    assert_error(annotated("[demo-crush]"), "a.toml:1: this protocol has no scenario `demo-crush`");
    assert_error(annotated("[demo-crash]\nshow = 'all'"), "a.toml:2: unknown picture `all`");
    assert_error(annotated("[demo-crash.row.'c starts']\nnote.en = 'Why'"), "a.toml:2: missing key `zh`");
}

#[test]
fn annotations_apply_in_the_order_of_their_keys_and_a_user_has_other_keys() {
    let figure = annotated("[demo-crash]\nomit = ['a']\nkeep = ['b']").unwrap();
    assert!(matches!(figure.annotations(), [Annotation::Keep(_), Annotation::Omit(_)]), "{figure:?}");
    assert_error(annotated("[demo-crash]\ntitle = 'Ours'"), "a.toml:2: unknown key `title`; expected one of digest, ");
}

#[test]
fn an_answer_must_use_its_required_terms() {
    let check = |term: &str| {
        let text = format!(
            "answer.en = 'Add a Timeout.'\nanswer.zh = '加超时。'\nterms.en = ['timeout']\nterms.zh = ['{term}']"
        );
        let chapter = document("demo.chapter.toml", &text)?;
        chapters::check_terms(chapter.root().get("answer")?, chapter.root().get("terms")?)
    };
    assert!(check("超时").is_ok());
    assert_error(check("重试"), "demo.chapter.toml:2: the answer lacks the required term `重试`");
}

#[test]
fn a_file_saved_on_windows_has_the_same_content() {
    let saved = format!("\u{feff}{}", SCENARIOS.replace('\n', "\r\n"));
    let packed = |text| postcard::to_allocvec(&read(text).unwrap()).unwrap();
    assert_eq!(packed(&saved), packed(SCENARIOS));
}

#[test]
fn mistakes_in_scenarios_are_reported_with_their_line() {
    for (right, wrong, error) in [
        ("answer.zh = \"没有人。\"\n", "", "9: missing key `zh`"),
        ("\"Nobody.\"", "\"\"", "9: expected a non-empty string"),
        ("\"Nobody.\"", "\"Nobody.", "9: "),
        ("about =", "abuot =", "12: unknown key `abuot`"),
        ("seed=7", "seed", "11: `seed` is not of the form key=value"),
        ("seed=7", "nodes=4", "11: `nodes` is given twice"),
        ("1.5s", "soon", "11: `until` takes a time"),
        ("1.5s", "1.5us", "11: `until` takes a time"),
        ("[\"restart\"]", "[\"reboot\"]", "13: there is no [suggestion.reboot]"),
        ("[\"restart\"]", "[]", "1: no scenario uses [suggestion.restart]"),
        (".holds", ".hold", "14: unknown verdict `hold`"),
        (".holds", "", "14: write `agreement.<verdict>"),
        ("fault = \"restart=c@now\"", "instead = \"nodes=2\"", "4: `nodes` is not a fault"),
    ] {
        assert_error(read(&SCENARIOS.replace(right, wrong)), &format!("scenarios.toml:{error}"));
    }
}

#[test]
fn references_between_files_are_checked() {
    let search = tree(&[("search.toml", "[[topic]]\nwords = [\"crash\"]\nscenarios = [\"demo-crush\"]")]).unwrap();
    assert_error(index::topics(&search), "search.toml:3: unknown scenario `demo-crush`");
    assert_error(index::groups(&tree(&[("subjects.toml", "\n[demo]")]).unwrap()), "subjects.toml:2: no group");
    assert_error(chapters::read(&tree(&[("demo.chapter.toml", "")]).unwrap()), "demo.chapter.toml:1: no group");
    assert_error(tree(&[("scenarios.toml", SCENARIOS)]), "scenarios.toml:6: another protocol already has");
    assert_error(tree(&[("scenario.toml", "")]), "scenario.toml:1: unknown file");
}

const PROGRAM: &str = r#"name = { en = "Demo", zh = "示例" }
summary = { en = "A counter.", zh = "一个计数器。" }
modelled = []
not-modelled = []

[[narration]]
line = "count += 1"
text = { en = "{self} counts {len({1, 2})}", zh = "{len({1, 2})}：{self}" }
"#;

fn described(text: &str) -> Result<Description> {
    programs::read(&document("program.toml", text)?, "count = 0\ncount += 1\n")
}

#[test]
fn both_languages_of_a_template_share_its_expressions() {
    let Description { narration, expressions, .. } = described(PROGRAM).unwrap();
    assert_eq!((&narration[0].text.0, narration[0].detail), (&Text::new("{0} counts {1}", "{1}：{0}"), 2));
    assert!(expressions[1].code == "len({1, 2})" && expressions[1].scope == Scope::Node);
}

#[test]
fn mistakes_in_a_program_description_are_reported_with_their_line() {
    for (right, wrong, error) in [
        ("count += 1", "count", "7: 2 lines of program.py contain `count`"),
        ("count += 1", "total", "7: 0 lines"),
        ("{self} counts", "{self counts", "8: a `{` has no `}`"),
        ("{self} counts", "self} counts", "8: a `}` has no `{`"),
        ("line =", "lines =", "7: unknown key `lines`"),
    ] {
        assert_error(described(&PROGRAM.replace(right, wrong)), &format!("program.toml:{error}"));
    }
}
