//! Every row that a set of statements starts with or inserts, and the order of those rows in each index.

use crate::database::{Counters, Database};
use crate::expression::Expression;
use crate::query::{Action, NewRow, Query};
use crate::schema::{Column, Entry, sorted};
use crate::statement::Statement;
use crate::value::{Datum, Row};

pub(super) struct Layout {
    pub tables: Vec<Vec<Candidate>>,
    /// By table and index: the entries in order, each with the position of its row.
    pub indexes: Vec<Vec<Vec<(Entry, usize)>>>,
}

pub(super) struct Candidate {
    pub row: Row,
    /// The same row with the greatest key, if its key is generated. `row` then has the least.
    pub highest: Option<Row>,
    /// The position of the statement that inserts it.
    pub inserter: Option<usize>,
}

impl Layout {
    pub fn new(database: &Database, statements: &[&Statement]) -> Layout {
        let schema = database.schema();
        let initial =
            |table| database.committed(table).into_iter().map(|row| Candidate { row, highest: None, inserter: None });
        let mut tables: Vec<Vec<Candidate>> = (0..schema.tables.len()).map(|table| initial(table).collect()).collect();
        for (number, statement) in statements.iter().enumerate() {
            if let Statement::Query(query) = statement {
                tables[query.table].extend(inserted(database, query, number).unwrap_or_default());
            }
        }

        let indexes = schema.tables.iter().zip(&tables).map(|(table, candidates)| {
            let entries =
                |index| sorted(candidates.iter().zip(0..).map(|(it, row)| (table.entry(index, &it.row), row)));
            (0..table.indexes().len()).map(entries).collect()
        });
        Layout { indexes: indexes.collect(), tables }
    }
}

/// `None` if it is no insert, or if only a run knows its entries.
fn inserted(database: &Database, query: &Query, inserter: usize) -> Option<Vec<Candidate>> {
    let Action::Insert(rows, _) = &query.action else { return None };
    let schema = database.schema();
    let table = &schema.tables[query.table];
    let counters = Counters::new(schema.engine, table, &database.committed(query.table));

    let candidate = |row: &NewRow| {
        let NewRow::Values(values) = row else { return None };
        if values.iter().any(|(_, value)| value.contains(&|part| matches!(part, Expression::Variable(_)))) {
            return None;
        }

        let mut row = counters.clone().row(schema.engine, table, values).ok()?;
        let generated =
            table.generated().map(|it| it.column()).filter(|it| matches!(it.of(&row), Datum::Null | Datum::Int(0)));
        let mut highest = (generated.is_some() || table.has_hidden_key()).then(|| row.clone());
        if let Some(column) = &generated {
            column.set(&mut row, Datum::Int(database.next_key(query.table)));
        }
        if let Some(highest) = &mut highest {
            let columns = generated.into_iter().chain(table.has_hidden_key().then_some(Column::Key));
            columns.for_each(|column| column.set(highest, Datum::Int(i64::MAX)));
        }
        Some(Candidate { row, highest, inserter: Some(inserter) })
    };
    rows.iter().map(candidate).collect()
}
