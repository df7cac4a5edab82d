//! Expressions, conversions and collations.

use faultline_database::Engine::{InnoDb, Postgres};
use faultline_database::{Arithmetic, Collation, Datum, Engine, Error, Expression, Function, Operator, Scope, Type};

/// `NULL`, a number, or a string in quotes.
fn literal(engine: Engine, text: &str) -> Datum {
    match text {
        "NULL" => Datum::Null,
        _ => Datum::number(text).unwrap_or_else(|| engine.text(text.trim_matches('\''))),
    }
}

fn shown(engine: Engine, result: Result<Datum, Error>) -> String {
    result.map_or_else(|error| error.code(engine).unwrap_or("refused").to_owned(), |value| value.to_string())
}

#[test]
fn functions_follow_each_engine() {
    let equal = Function::Compare(Operator::Equal);
    let [add, divide, remainder] =
        [Arithmetic::Add, Arithmetic::Divide, Arithmetic::Remainder].map(Function::Arithmetic);
    for (function, arguments, expected) in [
        (equal, "NULL NULL", ["NULL", "NULL"]),
        (equal, "'José' 'jose'", ["FALSE", "1"]),
        (equal, "'12' 12.0", ["TRUE", "1"]),
        (equal, "'12a' 12", ["refused", "1"]),
        (Function::NotDistinct, "NULL NULL", ["TRUE", "1"]),
        (Function::And, "NULL '0'", ["FALSE", "0"]),
        (Function::Or, "NULL '0'", ["NULL", "NULL"]),
        (Function::In, "1 2 NULL", ["NULL", "NULL"]),
        (Function::In, "1 NULL 1", ["TRUE", "1"]),
        (Function::Like, "'Abcbd' 'a%b_'", ["FALSE", "1"]),
        (Function::Like, r"'ab' 'a\_'", ["FALSE", "0"]),
        (Function::Greatest, "1 NULL 2", ["2", "NULL"]),
        (Function::Case, "NULL 1 2", ["2", "2"]),
        (Function::Round, "-2.5", ["-3", "-3"]),
        (Function::Round, "1250 -2", ["1300", "1300"]),
        (Function::Floor, "-0.5", ["-1", "-1"]),
        (add, "0.10 -0.2", ["-0.10", "-0.10"]),
        (divide, "-7 2", ["-3", "-3.5000"]),
        (divide, "20.0 3", ["6.6666666666666667", "6.66667"]),
        (divide, "1 0", ["22012", "NULL"]),
        (remainder, "-7 2", ["-1", "-1"]),
    ] {
        let value = |engine| {
            let constants = arguments.split(' ').map(|it| Expression::Constant(literal(engine, it)));
            shown(engine, Expression::Call(function, constants.collect()).evaluate(&Scope::new(engine)))
        };
        assert_eq!([Postgres, InnoDb].map(value), expected, "{function:?} {arguments}");
    }
}

#[test]
fn a_column_converts_what_it_stores() {
    let unsigned = |bytes| Type::Integer { bytes, is_unsigned: true };
    let text = |is_fixed| Type::Text { length: Some(2), is_fixed, collation: Collation::Insensitive };
    for (kind, value, expected) in [
        (unsigned(1), "254.5", "255"),
        (unsigned(1), "-1", "1264"),
        (unsigned(8), "'18446744073709551615'", "18446744073709551615"),
        (Type::Decimal(Some((4, 2))), "1.005", "1.01"),
        (Type::Decimal(Some((4, 2))), "99.995", "1264"),
        (text(false), "'张三  '", "张三"),
        (text(false), "123", "1406"),
        (text(true), "'a '", "a"),
        (Type::Date, "'2024-2-29 10:00:00'", "2024-02-29"),
        (Type::Date, "'1900-02-29'", "refused"),
        (Type::Timestamp { precision: 0 }, "'1999-12-31 23:59:59.5'", "2000-01-01 00:00:00"),
        (Type::Timestamp { precision: 6 }, "'1970-01-01T00:00:00.25+08:00'", "1969-12-31 16:00:00.25"),
        (Type::Enum(["new".into()].into()), "'NEW'", "new"),
    ] {
        assert_eq!(shown(InnoDb, kind.stored(InnoDb, literal(InnoDb, value))), expected, "{kind:?} {value}");
    }
}

#[test]
fn collations_order_strings() {
    for (name, ascending) in [
        ("utf8mb4_0900_ai_ci", "_<-<1<a=A=á<a <b<ss=ß<中"),
        ("utf8mb4_general_ci", "-<1<a=Á=a <b<s=ß<_"),
        ("utf8mb4_0900_as_ci", "a=A<á<b"),
        ("utf8mb4_bin", "B<a=a "),
        ("en_US", "1<a<A<á<b"),
    ] {
        let text = |text: &str| Datum::Collated(text.into(), Collation::named(name).unwrap());
        let groups: Vec<Vec<Datum>> = ascending.split('<').map(|group| group.split('=').map(text).collect()).collect();
        assert!(groups.iter().all(|group| group.iter().all(|it| *it == group[0])), "{name}");
        assert!(groups.is_sorted_by(|one, other| one[0] < other[0]), "{name}");
    }
}
