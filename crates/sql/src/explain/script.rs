//! A run as a script for a real server, in the user's own SQL.

use crate::run::{Design, Trace, index_name, position};
use crate::workload::{Command, Piece};
use faultline_database::script::{Entry, Script, Source};
use faultline_database::{Access, Database, Datum, Engine, Event, Plan, Query, Schema, Statement};
use faultline_text::{Language, Text};

pub(super) fn of(design: &Design, trace: &Trace) -> Text {
    let schema = design.schema();
    let mut entries = Vec::new();
    let mut statements = Vec::new();
    for (before, transition) in &trace.frames {
        for event in &transition.effects.events {
            if let Event::Started(connection, statement) = event {
                let session = position(*connection);
                let command = transition.reports.iter().find(|it| it.session == session).and_then(|it| it.command);
                let sql =
                    command.map(|it| sql(schema, design.command(session, it), statement, before.variables(session)));
                statements.push(sql.unwrap_or_else(|| "ROLLBACK".to_owned()));
            }
            entries.push(Entry::Event(event.clone()));
        }
    }

    let rows =
        |database: &Database| (0..schema.tables.len()).map(|table| database.committed(table)).collect::<Vec<_>>();
    let script = Script {
        schema,
        before: &rows(&design.database),
        after: &rows(&trace.last.database),
        entries: &entries,
        client: &|connection| design.name(position(connection)).to_owned(),
        source: Some(Source { setup: &design.setup_sql, settings: &design.settings_sql, statements: &statements }),
    };
    Text { en: script.write(Language::English).into(), zh: script.write(Language::SimplifiedChinese).into() }
}

fn sql(schema: &Schema, command: &Command, statement: &Statement, variables: &[Datum]) -> String {
    let mut sql = String::new();
    for piece in &command.replay {
        match piece {
            Piece::Text(text) => sql += text,
            Piece::Variable(variable) => sql += &literal(schema.engine, &variables[*variable]),
            Piece::IndexHint(alias) => sql += &hint(schema, statement, alias).unwrap_or_default(),
        }
    }
    sql
}

fn literal(engine: Engine, value: &Datum) -> String {
    let literal = value.literal();
    match engine {
        // After a minus sign, it would start a comment.
        _ if literal.starts_with('-') => format!("({literal})"),
        Engine::InnoDb => literal.replace('\\', "\\\\"),
        Engine::Postgres => literal,
    }
}

/// Makes MySQL use the indexes and the join order that the model has assumed, except in subqueries.
fn hint(schema: &Schema, statement: &Statement, alias: &str) -> Option<String> {
    let hints = match statement {
        Statement::Query(query) => vec![index_hint(schema, query, alias)],
        Statement::Compound(compound) => {
            let mut scans = compound.block().scans(schema);
            scans.retain(|(source, _)| !source.is_semi);
            let names = Vec::from_iter(scans.iter().map(|(source, _)| &*source.name));
            let order = (names.len() > 1).then(|| format!("JOIN_ORDER({})", names.join(", ")));
            scans.iter().map(|(source, query)| index_hint(schema, query, &source.name)).chain(order).collect()
        }
        _ => Vec::new(),
    };

    let hints = hints.join(" ");
    (schema.engine == Engine::InnoDb && !hints.is_empty() && !hints.contains("*/")).then(|| format!(" /*+ {hints} */"))
}

fn index_hint(schema: &Schema, query: &Query, alias: &str) -> String {
    match Plan::of(schema, query).access() {
        Access::Index(index) => {
            format!("INDEX({alias} `{}`)", index_name(&schema.tables[query.table], index).replace('`', "``"))
        }
        Access::TableScan => format!("NO_INDEX({alias})"),
    }
}
