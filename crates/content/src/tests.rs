use crate::document::{Document, Result};
use crate::tree::Tree;
use crate::{annotations, chapters, index, programs, scenarios};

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

fn compiled(text: &str) -> Result<String> {
    scenarios::compile(&document("scenarios.toml", text)?, None)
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
    let code = compiled(SCENARIOS).unwrap();
    let fields = r#"parameters: &[("nodes", "3")], seed: 7, faults: &["crash=c@12ms"], until: Span::micros(1500000)"#;
    assert!(code.contains(fields), "{code}");
}

#[test]
fn names_declared_in_rust_become_assertions_with_their_line() {
    let code = compiled(SCENARIOS).unwrap();
    assert!(code.contains(r#"has_parameter::<Owner>("nodes", "3"), "{}", "scenarios.toml:11: "#), "{code}");
    assert!(code.contains(r#"has_property::<Owner>("agreement"), "{}", "scenarios.toml:12: "#), "{code}");
}

#[test]
fn a_wrong_annotation_is_an_error_on_its_line() {
    let compiled =
        |text| annotations::compile(Some(&document("a.toml", text)?), &document("scenarios.toml", SCENARIOS)?);
    assert!(
        compiled("[demo-crash]\ncharts = [1]")
            .unwrap()
            .contains("Annotation::Charts(std::borrow::Cow::Borrowed(&[0]))")
    );
    assert_error(compiled("[demo-crash]\ndigest = '12'"), "a.toml:2: expected the first eight");
    assert_error(compiled("[demo-crush]"), "a.toml:1: this protocol has no scenario `demo-crush`");
    assert_error(compiled("[demo-crash]\nshow = 'all'"), "a.toml:2: unknown picture `all`");
    assert_error(compiled("[demo-crash.row.'c starts']\nnote.en = 'Why'"), "a.toml:2: missing key `zh`");
}

#[test]
fn annotations_apply_in_the_order_of_their_keys_and_a_user_has_other_keys() {
    let compiled =
        |text| annotations::compile(Some(&document("a.toml", text)?), &document("scenarios.toml", SCENARIOS)?);
    let code = compiled("[demo-crash]\nomit = ['a']\nkeep = ['b']").unwrap();
    assert!(code.find("Keep(").unwrap() < code.find("Omit(").unwrap(), "{code}");
    assert_error(compiled("[demo-crash]\ntitle = 'Ours'"), "a.toml:2: unknown key `title`; expected one of digest, ");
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
fn a_file_saved_on_windows_compiles_to_the_same_code() {
    let saved = format!("\u{feff}{}", SCENARIOS.replace('\n', "\r\n"));
    assert_eq!(compiled(&saved).unwrap(), compiled(SCENARIOS).unwrap());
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
        assert_error(compiled(&SCENARIOS.replace(right, wrong)), &format!("scenarios.toml:{error}"));
    }
}

#[test]
fn references_between_files_are_checked() {
    let search = tree(&[("search.toml", "[[topic]]\nwords = [\"crash\"]\nscenarios = [\"demo-crush\"]")]).unwrap();
    assert_error(index::topics(&search), "search.toml:3: unknown scenario `demo-crush`");
    assert_error(index::subjects(&tree(&[("subjects.toml", "\n[demo]")]).unwrap()), "subjects.toml:2: no group");
    assert_error(chapters::compile(&tree(&[("demo.chapter.toml", "")]).unwrap()), "demo.chapter.toml:1: no group");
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

fn described(text: &str) -> Result<String> {
    programs::compile(&document("program.toml", text)?, "count = 0\ncount += 1\n")
}

#[test]
fn both_languages_of_a_template_share_its_expressions() {
    let code = described(PROGRAM).unwrap();
    assert!(code.contains(r#"Text::new("{0} counts {1}", "{1}：{0}")), short: None, detail: 2"#), "{code}");
    assert!(code.contains(r#"code: "len({1, 2})", scope: Scope::Node"#), "{code}");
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
    let scenarios = document("scenarios.toml", SCENARIOS).unwrap();
    let program = document("program.toml", PROGRAM).unwrap();
    let code = scenarios::compile(&scenarios, Some(&program)).unwrap();
    assert!(code.contains(r#"assert!(false, "{}", "scenarios.toml:12: this protocol has no property"#), "{code}");
}

#[test]
fn a_family_is_rebuilt_for_its_scenarios_and_programs_but_not_for_its_chapters() {
    let families = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols");
    let is_watched = |family: &str, file: &str| {
        let folder = families.join(family).join("src");
        let file = folder.join(file);
        assert!(file.is_file(), "{} is missing", file.display());
        crate::tree::family_inputs(&folder).is_ok_and(|inputs| inputs.iter().any(|input| file.starts_with(input)))
    };

    assert!(is_watched("locks", "redis_lock/scenarios.toml"));
    assert!(is_watched("systems", "github_2018/program.py"));
    assert!(is_watched("systems", "github_2018/program.toml"));
    assert!(!is_watched("locks", "redis_lock/redis-lock.chapter.toml"));
    assert!(!is_watched("locks", "redis_lock/references.toml"));
}
