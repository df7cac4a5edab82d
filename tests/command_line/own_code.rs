//! An exported file has its author's program or SQL only if they ask for that.

use faultline_catalogue::CATALOGUE;
use faultline_cli as command;
use faultline_export::carrier;
use faultline_scenario::catalogue::Catalogue;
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
