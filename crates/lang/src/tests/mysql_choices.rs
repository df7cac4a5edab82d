//! What depends on MySQL's client and collation is a choice, unless an option of the `Database` decides it.

use super::network::Network;
use super::with_main;

const TABLES: &str = "coupons={'SAVE10': 10}, users={1: {'email': 'Ann', 'n': 0}, 2: {'email': 'bob', 'n': 1}}, \
                      seats={('Gala', 1): 0, ('gala', 2): 0}, unique=['users(email)'], primary_keys=['seats(show, seat)']";

fn result(options: &str, calls: &str) -> String {
    let body = format!("try:\n    self.out = [{calls}]\nexcept DuplicateKey:\n    self.out = 'duplicate'");
    Network::of(&with_main(&body, &format!("db = Database(engine='mysql', {options}{TABLES})")))
        .finished()
        .field("a.out")
}

#[test]
fn without_found_rows_an_update_counts_the_rows_that_it_changed() {
    let calls =
        "db.update('users', 1, {'n': 0}), db.add('coupons', 'SAVE10', 0), db.update_where('users', {}, {'n': 1})";
    assert_eq!(result("", calls), "[True, True, 2]");
    assert_eq!(result("found_rows=True, ", calls), "[True, True, 2]");
    assert_eq!(result("found_rows=False, ", calls), "[False, False, 1]");
}

#[test]
fn an_insensitive_collation_finds_a_row_in_any_case() {
    for (calls, binary, insensitive) in [
        ("db.get('coupons', 'save10')", "[None]", "[10]"),
        ("db.insert('coupons', 'save10', 5)", "[True]", "duplicate"),
        ("db.put('coupons', 'save10', 5), db.count('coupons')", "[None, 2]", "[None, 1]"),
        ("db.delete('coupons', 'Save10')", "[False]", "[True]"),
        ("db.count('users', {'email in': ['ANN', 'bob']})", "[1]", "[2]"),
        ("db.insert('users', 3, {'email': 'ann'})", "[True]", "duplicate"),
        ("db.update('users', 2, {'email': 'ann'})", "[True]", "duplicate"),
        ("db.update('users', 1, {'email': 'ANN'}), db.get('users', 1)['email']", "[True, 'ANN']", "[True, 'ANN']"),
        ("db.get('seats', ('gala', 1))", "[None]", "[0]"),
        ("db.insert('seats', ('GALA', 3), 0), ('GALA', 3) in db.scan('seats')", "[True, True]", "[True, True]"),
    ] {
        assert_eq!([result("", calls), result("collation='binary', ", calls)], [binary; 2], "{calls}");
        assert_eq!(result("collation='insensitive', ", calls), insensitive, "{calls}");
    }
}

#[test]
fn the_options_are_only_for_mysql_and_have_fixed_values() {
    for (options, expected) in [
        ("found_rows=False", "only to MySQL"),
        ("collation='insensitive'", "only to MySQL"),
        ("engine='mysql', found_rows='no'", "True or False"),
        ("engine='mysql', collation='latin1'", "\"binary\" or \"insensitive\""),
    ] {
        let error = super::build(&format!("db = Database({options})")).expect_err(options);
        assert!(error.message.en.contains(expected), "{options}: {}", error.message.en);
    }
    assert!(super::build("db = Database(found_rows=True, collation='binary')").is_ok());
}
