//! An exported file has its author's program or SQL only if they ask for that.

use faultline_catalogue::CATALOGUE;
use faultline_cli as command;
use faultline_export::carrier;
use faultline_scenario::catalogue::Catalogue;
use std::collections::BTreeSet;
use std::fs;

const COMMENT: &str = "Dana knows the password";
const SITE: &str = "https://example.org/faultline";

/// Its comments are on the lines that a picture quotes.
const PROGRAM: &str = "class Shop(Node):
    def main(self):
        db.put('orders', 1, 'paid')  # Dana knows the password

shop, db = Shop(), Database(orders={})

@always
def unpaid():
    return len(db.orders) == 0  # Dana knows the password
";

const SQL: &str = "-- Dana knows the password
CREATE TABLE t (id INT PRIMARY KEY, v INT); -- Dana knows the password
INSERT INTO t VALUES (1, 0), (2, 0);
-- session A
BEGIN; UPDATE t /* Dana knows the password */ SET v = 1 WHERE id = 1; UPDATE t SET v = 1 WHERE id = 2; COMMIT;
-- session B
BEGIN; UPDATE t SET v = 2 WHERE id = 2; -- Dana knows the password
UPDATE t SET v = 2 WHERE id = 1; COMMIT;
";

const RUN_FORMATS: [&str; 8] = ["svg", "small-svg", "animated-svg", "mermaid", "shiviz", "json", "table", "sql"];

fn file(name: &str, contents: &str) -> String {
    let path = format!("{}/own-code-{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, contents).unwrap();
    path
}

fn output(arguments: &[&str]) -> Vec<u8> {
    let arguments: Vec<String> = arguments.iter().map(|word| (*word).to_owned()).collect();
    let mut out = Vec::new();
    let mut err = Vec::new();
    let code = command::main(Catalogue(CATALOGUE), &arguments, &mut out, &mut err);
    let expected = if arguments.iter().any(|word| word == "--search") { command::VIOLATED } else { command::FINE };
    assert_eq!(code, expected, "{arguments:?}: {}", String::from_utf8_lossy(&err));
    out
}

/// The text that a reader gets by dropping the file on the page.
fn recovered(file: &[u8]) -> Option<String> {
    let link = carrier::read_any(file, Catalogue(CATALOGUE)).ok()?;
    String::from_utf8(output(&["source", &link])).ok()
}

fn assert_private(arguments: &[&str]) {
    let file = output(arguments);
    let text = String::from_utf8_lossy(&file);
    assert!(!text.contains("code=") && !text.contains(COMMENT), "{arguments:?}: {text}");
    assert_eq!(recovered(&file), None, "{arguments:?}");
}

fn assert_private_unless_included(design: &str, source: &str, format: &str) {
    assert_private(&["export", design, "--as", format]);
    assert_private(&["export", design, "--as", format, "--base", SITE, "--source-line"]);

    let included = output(&["export", design, "--as", format, "--include-code"]);
    assert_eq!(recovered(&included).as_deref(), Some(source), "{design} as {format}");
}

#[test]
fn no_format_has_a_program_unless_it_is_included() {
    let path = file("formats.py", PROGRAM);
    for picture in ["timeline", "steps", "live"] {
        for format in RUN_FORMATS {
            assert_private_unless_included(&format!("{path}?picture={picture}"), PROGRAM, format);
        }
    }
    assert_private(&["export", &path, "--search", "--as", "svg"]);
}

#[cfg(feature = "raster")]
#[test]
fn nor_does_a_png_or_a_gif() {
    let design = file("pixels.py", PROGRAM) + "?picture=steps";
    for format in ["png", "gif"] {
        assert_private_unless_included(&design, PROGRAM, format);
    }
}

#[test]
fn no_format_has_sql_unless_it_is_included() {
    let path = file("formats.sql", SQL);
    for format in ["svg", "json"] {
        assert_private_unless_included(&path, SQL, format);
    }
    assert_private(&["export", &path, "--as", "sql"]);
}

#[test]
fn a_program_beside_a_built_in_run_is_private_too() {
    let link = String::from_utf8(output(&["link", &file("beside.py", PROGRAM)])).unwrap();
    let nested = link.trim().trim_start_matches("1/").replace(['?', '&'], ";");
    assert_private(&["export", &format!("1/2pc?beside={nested}"), "--as", "svg"]);
}

#[test]
fn a_qr_code_has_the_program_and_one_that_does_not_fit_leaves_it_out() {
    let with_qr_code = |path: &str| output(&["export", path, "--as", "svg", "--base", SITE, "--qr-code"]);
    let has_qr_code = |svg: &[u8]| String::from_utf8_lossy(svg).contains("data-qr");

    let short = with_qr_code(&file("short.py", PROGRAM));
    assert!(has_qr_code(&short));
    assert_eq!(recovered(&short).as_deref(), Some(PROGRAM));

    let numbers: Vec<String> = (1..200_u64).map(|number| format!("# {}\n", number.pow(5))).collect();
    let long = with_qr_code(&file("long.py", &(numbers.concat() + PROGRAM)));
    assert!(!has_qr_code(&long));
    assert_eq!(recovered(&long), None);
}

#[test]
fn a_built_in_run_always_has_its_link() {
    for id in ["2pc-all-yes", "database-gap-locks-deadlock"] {
        let svg = output(&["export", id, "--as", "svg"]);
        assert!(carrier::read_any(&svg, Catalogue(CATALOGUE)).unwrap().starts_with(&format!("1/{id}")));
    }
}

/// Every name and text of these has a marker, `zq` and a word. `zqhidden` marks what no picture shows.
const MARKED_PROGRAM: &str = r#""""Is zqtitle paid?

zqhidden body."""
# zqhidden comment
UNUSED = "zqhidden constant"
ZQHIDDEN_MODE = param("zqhidden-one", "zqhidden-two")

class ZqhiddenShop(Node):
    """zqhidden class"""
    zqfield = "zqvalue"
    def main(self):
        """zqhidden method"""
        zqhidden_local = "zqhidden local"
        zqbank.zqcharge("zqargument")  # zqhidden trailing
        print("zqprinted")
        if zqhidden_local == "zqhidden branch":
            zqbank.zqhidden_refund()
        zqdb.put("zqorders", 1, "zqpaid")

class ZqhiddenBank(Node):
    a = 0
    b = 0
    c = 0
    zqhidden_fourth = "zqhidden field"
    def zqcharge(self, zqhidden_parameter):
        self.a += 1
        return "zqreply"
    def zqhidden_refund(self):
        pass

zqshop, zqbank, zqdb = ZqhiddenShop(), ZqhiddenBank(), Database(zqorders={})

@always
def zqhidden_unpaid():
    """No zqproperty is paid.

    zqhidden body."""
    return len(zqdb.zqorders) == 0 or zqshop.zqfield == "zqhidden literal"

@always
def zqhidden_holds():
    """zqhidden property"""
    return zqbank.zqhidden_fourth != "zqhidden operand"

@eventually
def zqhidden_second():
    return zqbank.zqhidden_fourth == "zqhidden goal"
"#;

const MARKED_DIAGRAM: &str = "---
title: zqtitle
---
sequenceDiagram
    %% zqhidden comment
    accTitle: zqhidden title
    accDescr: zqhidden description
    box zqbox
    participant zqhidden1 as zqshop
    participant zqhidden2 as zqbank
    end
    link zqhidden1: zqhidden @ https://example.org/zqhidden
    zqhidden1->>zqhidden2: zqcharge
    Note over zqhidden2: zqnote
    alt zqhidden condition
    zqhidden2-->>zqhidden1: zqreply
    else zqhidden branch
    zqhidden2-->>zqhidden1: zqhidden reply
    end
";

const MARKED_SQL: &str = "-- zqhidden comment
CREATE TABLE zqtable (id INT PRIMARY KEY, v INT, zqcolumn VARCHAR(20) DEFAULT 'zqhidden' COMMENT 'zqhidden') COMMENT='zqhidden';
CREATE TABLE zqhidden (id INT PRIMARY KEY, s VARCHAR(20));
INSERT INTO zqtable VALUES (1, 0, 'zqhidden row'), (2, 0, 'b'), (3, 0, 'zqhidden other');
INSERT INTO zqhidden VALUES (1, 'zqhidden');
-- session zqfirst
BEGIN; UPDATE zqtable /* zqhidden */ SET v = 1 WHERE id = 1; UPDATE zqtable SET v = 1 WHERE id = 2;
UPDATE zqtable SET zqcolumn = 'zqhidden later' WHERE id = 1; COMMIT;
-- session zqsecond
BEGIN; UPDATE zqtable SET v = 2 WHERE id = 2; -- zqhidden trailing
UPDATE zqtable SET v = 2 WHERE id = 1; COMMIT;
-- assert zqhidden
SELECT count(*) = 0 FROM zqtable WHERE zqcolumn = 'zqhidden operand';
";

fn exported(arguments: &[&str], format: &str) -> String {
    String::from_utf8_lossy(&output(&[&["export"], arguments, &["--as", format]].concat())).to_lowercase()
}

fn markers(text: &str) -> BTreeSet<String> {
    let words = text.split(|letter: char| !letter.is_ascii_alphabetic());
    words.filter_map(|word| word.find("zq").map(|at| word[at..].to_owned())).collect()
}

/// The markers in the text that an SVG draws, and so in no attribute, title or metadata.
fn drawn(svg: &str) -> BTreeSet<String> {
    let texts = svg.split("<text").skip(1).filter_map(|rest| rest.split_once("</text>"));
    let contents = texts.flat_map(|(text, _)| text.split('<').filter_map(|part| part.split_once('>')));
    contents.flat_map(|(_, content)| markers(content)).collect()
}

fn assert_only_shown(file: &str, shown: &BTreeSet<String>, what: &str) {
    let held = markers(file);
    assert!(!held.is_empty() && !held.contains("zqhidden"), "{what}: {file}");
    assert_eq!(held.difference(shown).collect::<Vec<_>>(), [""; 0], "{what}");
}

#[test]
fn an_export_of_a_program_or_a_diagram_has_only_what_its_pictures_show() {
    let names = file("names.toml", "names.zqshop = \"Shop\"\nnames.zqbank = \"Bank\"\n");
    for path in [file("zqhidden.py", MARKED_PROGRAM), file("zqhidden.mmd", MARKED_DIAGRAM)] {
        let mut shown = BTreeSet::new();
        for picture in ["timeline", "steps", "live"] {
            let design = format!("{path}?picture={picture}");
            let renamed = [&design, "--figure", &names];
            for format in ["svg", "small-svg", "animated-svg"] {
                let svg = exported(&renamed, format);
                assert_eq!(markers(&svg), drawn(&svg), "{design} as {format}");
                shown.extend(drawn(&svg));
            }
            assert_only_shown(&exported(&renamed, "mermaid"), &shown, &design);
        }

        let steps = [&format!("{path}?picture=steps"), "--figure", &names];
        assert_only_shown(&exported(&steps, "mermaid"), &drawn(&exported(&steps, "svg")), &path);
        for format in ["shiviz", "json", "table"] {
            assert_only_shown(&exported(&[&path], format), &shown, format);
        }
    }
}

#[test]
fn an_export_of_sql_has_only_what_its_picture_shows() {
    let design = file("zqhidden.sql", MARKED_SQL) + "?engine=mysql";
    let shown = drawn(&exported(&[&design], "svg"));
    for format in ["svg", "json"] {
        assert_only_shown(&exported(&[&design], format), &shown, format);
    }
    assert!(exported(&[&design, "--include-code"], "json").contains("zqhidden later"));
}

#[test]
fn json_without_code_keeps_every_verdict() {
    let path = file("verdicts.py", MARKED_PROGRAM);
    let verdicts = |arguments: &[&str], key: &str| {
        let json = exported(arguments, "json");
        let lines = json.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).unwrap());
        lines.filter(|line| line["verdict"].is_string()).map(|line| line[key].clone()).collect::<Vec<_>>()
    };
    assert_eq!(verdicts(&[&path], "verdict"), ["violated", "holds", "violated", "holds"]);
    assert_eq!(verdicts(&[&path], "why")[0]["en"], "violated: no zqproperty is paid");
    assert_eq!(verdicts(&[&path, "--include-code"], "property")[0], "zqhidden-unpaid");
}
