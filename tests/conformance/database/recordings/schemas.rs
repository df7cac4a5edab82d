//! The schemas of random schedules. Their values are few, so that statements often meet.

use crate::conformance::sequence::Choices;
use crate::recording::Engine;

pub struct Schema {
    pub name: &'static str,
    pub setup: Vec<String>,
    pub tables: &'static [Table],
}

pub struct Table {
    pub name: &'static str,
    /// The last one is a number in no index.
    pub columns: &'static [Column],
    /// Columns that tell its rows apart.
    pub key: &'static [&'static str],
    /// The targets for `ON CONFLICT`.
    pub unique: &'static [&'static str],
}

#[derive(Clone, Copy)]
pub struct Column {
    pub name: &'static str,
    /// In ascending order.
    pub values: &'static [&'static str],
    /// `NULL` or `DEFAULT`, if inserts use it.
    pub absent: Option<&'static str>,
    /// The index that starts with it.
    pub index: Option<&'static str>,
}

impl Column {
    const fn new(name: &'static str, values: &'static [&'static str]) -> Column {
        Column { name, values, absent: None, index: None }
    }

    const fn indexed(self, index: &'static str) -> Column {
        Column { index: Some(index), ..self }
    }

    const fn or(self, absent: &'static str) -> Column {
        Column { absent: Some(absent), ..self }
    }
}

/// Those of the initial rows are twice as likely.
const IDS: &[&str] = &["1", "2", "2", "3", "4", "4", "5", "6", "6", "7"];
const ID: Column = Column::new("id", IDS).indexed("PRIMARY");
const K: Column = Column::new("k", &["10", "20", "20", "30", "40", "40", "50"]).indexed("by_k").or("NULL");
const V: Column = Column::new("v", &["0", "1", "2", "3"]);

pub fn random(choices: &mut Choices, engine: Engine) -> Schema {
    match choices.below(12) {
        0..3 => indexes(),
        3..7 => foreign_keys(choices),
        7..9 => composite_key(),
        9..11 => generated_key(choices, engine),
        _ => no_key(),
    }
}

fn schema(name: &'static str, tables: &'static [Table], setup: &[&str]) -> Schema {
    Schema { name, tables, setup: setup.iter().map(|sql| sql.to_string()).collect() }
}

fn indexes() -> Schema {
    const U: Column = Column::new("u", IDS).indexed("by_u").or("NULL");
    const PRICE: Column = Column::new("v", &["0.5", "1.25", "2", "2.005"]).or("DEFAULT");
    let setup = [
        "CREATE TABLE t (id int PRIMARY KEY, k int, u int, v decimal(8,2) NOT NULL DEFAULT 1 CHECK (v >= 0), \
         CONSTRAINT by_u UNIQUE (u))",
        "CREATE INDEX by_k ON t (k)",
        "INSERT INTO t VALUES (2, 40, 4, 0.5), (4, 20, 6, 1.25), (6, 20, 2, 2), (8, NULL, NULL, 2)",
    ];
    schema("indexes", &[Table { name: "t", columns: &[ID, K, U, PRICE], key: &["id"], unique: &["id", "u"] }], &setup)
}

fn foreign_keys(choices: &mut Choices) -> Schema {
    const P: Table = Table { name: "p", columns: &[ID, V], key: &["id"], unique: &["id"] };
    const C: Table = Table { name: "c", columns: &[ID, Column::new("p_id", IDS).indexed("by_p").or("NULL"), V], ..P };
    const G: Table = Table { name: "g", columns: &[ID, Column::new("c_id", IDS).indexed("by_c").or("NULL"), V], ..P };

    let mut child = |name: &str, parent: &str| {
        let mut action = || choices.one_of(&["CASCADE", "CASCADE", "SET NULL", "RESTRICT", "NO ACTION"]);
        format!(
            "CREATE TABLE {name} (id int PRIMARY KEY, {parent}_id int, v int, \
             FOREIGN KEY ({parent}_id) REFERENCES {parent} (id) ON DELETE {} ON UPDATE {})",
            action(),
            action()
        )
    };
    let setup = [
        "CREATE TABLE p (id int PRIMARY KEY, v int)",
        &child("c", "p"),
        &child("g", "c"),
        "CREATE INDEX by_p ON c (p_id)",
        "CREATE INDEX by_c ON g (c_id)",
        "INSERT INTO p VALUES (2, 1), (4, 2), (5, 0), (6, 3)",
        "INSERT INTO c VALUES (2, 4, 1), (4, 2, 2), (6, 2, 3)",
        "INSERT INTO g VALUES (2, 4, 1)",
    ];
    schema("foreign-keys", &[P, C, G], &setup)
}

/// Parents, their children, and a log.
pub const ORDERS: &[Table] = &[
    Table { name: "p", columns: &[ID, V], key: &["id"], unique: &["id"] },
    Table {
        name: "c",
        columns: &[ID, Column::new("p_id", IDS).indexed("by_p").or("NULL"), K, V],
        key: &["id"],
        unique: &["id"],
    },
    Table {
        name: "l",
        columns: &[ID.or("DEFAULT"), Column::new("a", IDS).indexed("by_a"), V],
        key: &["id"],
        unique: &["a"],
    },
];

pub fn orders(choices: &mut Choices, engine: Engine) -> Schema {
    let key = choices.one_of(&["", "", ", FOREIGN KEY (p_id) REFERENCES p (id) ON DELETE CASCADE"]);
    let id = if engine == Engine::MySql { "int AUTO_INCREMENT" } else { "serial" };
    let setup = [
        "CREATE TABLE p (id int PRIMARY KEY, v int)",
        &format!("CREATE TABLE c (id int PRIMARY KEY, p_id int, k int, v int{key})"),
        &format!("CREATE TABLE l (id {id} PRIMARY KEY, a int, v int, CONSTRAINT by_a UNIQUE (a))"),
        "CREATE INDEX by_p ON c (p_id)",
        "CREATE INDEX by_k ON c (k)",
        "INSERT INTO p VALUES (2, 1), (4, 2), (5, 0), (6, 3)",
        "INSERT INTO c VALUES (2, 4, 40, 1), (4, 2, 20, 2), (6, 2, 20, 3), (8, 6, NULL, 0)",
        "INSERT INTO l (a, v) VALUES (5, 1)",
    ];
    schema("joins", ORDERS, &setup)
}

fn composite_key() -> Schema {
    const A: Column = Column::new("a", &["1", "2", "2", "3", "4", "4"]).indexed("PRIMARY");
    const B: Column = Column::new("b", &["1", "2", "3", "4"]);
    let setup = [
        "CREATE TABLE t (a int, b int, k int, v int, PRIMARY KEY (a, b))",
        "CREATE INDEX by_k ON t (k)",
        "INSERT INTO t VALUES (2, 1, 40, 1), (2, 3, 20, 2), (4, 1, 20, NULL), (4, 3, NULL, 3)",
    ];
    schema("composite-key", &[Table { name: "t", columns: &[A, B, K, V], key: &["a", "b"], unique: &["a, b"] }], &setup)
}

fn generated_key(choices: &mut Choices, engine: Engine) -> Schema {
    const NAMES: &[&str] = &["'al'", "'bo'", "'Bo'", "'bo '", "'Cy'", "'eve'", "'Eve'", "'ève'", "'jo'", "'Zed'"];
    const COLUMNS: &[Column] = &[
        ID.or("DEFAULT"),
        Column::new("name", NAMES).indexed("by_name"),
        Column::new("due", &["'2024-01-31'", "'2024-02-29'", "'2024-10-01'"]).or("NULL"),
        V,
    ];

    let (id, collation) = match engine {
        Engine::Postgres => (choices.one_of(&["serial", "int GENERATED BY DEFAULT AS IDENTITY"]), ""),
        Engine::MySql => {
            ("int AUTO_INCREMENT", choices.one_of(&["", "", " COLLATE utf8mb4_bin", " COLLATE utf8mb4_general_ci"]))
        }
    };
    let setup = [
        &format!(
            "CREATE TABLE t (id {id} PRIMARY KEY, name varchar(9){collation} NOT NULL, due date, v int, \
             CONSTRAINT by_name UNIQUE (name))"
        ),
        "INSERT INTO t (name, due, v) VALUES ('jo', '2024-02-29', 1), ('bo', NULL, 2), ('Eve', '2024-10-01', 3)",
    ];
    schema("generated-key", &[Table { name: "t", columns: COLUMNS, key: &["id"], unique: &["name"] }], &setup)
}

fn no_key() -> Schema {
    let setup = [
        "CREATE TABLE t (k int, v int)",
        "CREATE INDEX by_k ON t (k)",
        "INSERT INTO t VALUES (40, 1), (20, 2), (20, 3)",
    ];
    schema("no-key", &[Table { name: "t", columns: &[K, V], key: &["k", "v"], unique: &[] }], &setup)
}
