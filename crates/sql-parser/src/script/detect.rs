//! Recognises the engine for which a text was written.

use faultline_database::{Engine, Isolation};
use faultline_sql::level_title;

use super::{Kind, Remark, Source, begins, begins_any, is_in_word, transcript};

const MYSQL: &str = "`|AUTO_INCREMENT|INNODB|UNSIGNED|TINYINT|MEDIUMINT|LONGTEXT|INT(|BIGINT(|UNIQUE KEY|\
    LOCK IN SHARE MODE|ON DUPLICATE KEY|INSERT IGNORE|REPLACE INTO|FORCE INDEX|GET_LOCK|LAST_INSERT_ID|\
    CONSISTENT SNAPSHOT|SET AUTOCOMMIT|SELECT @@|SHOW VARIABLES|\
    SET SESSION TRANSACTION|DATETIME NOT|DATETIME DEFAULT";

const POSTGRES: &str = "::|PUBLIC.|PG_CATALOG|BIGSERIAL|AS IDENTITY|TIMESTAMPTZ|\
    TIME ZONE|JSONB|BYTEA|TEXT PRIMARY KEY|UUID PRIMARY KEY|ON CONFLICT|RETURNING|FOR KEY SHARE|\
    FOR NO KEY UPDATE|FROM STDIN|GENERATE_SERIES|BEGIN ISOLATION|BEGIN TRANSACTION|SET LOCAL|CREATE INDEX ON|\
    TABLE \"|FROM \"|UPDATE \"|INTO \"";

/// MySQL accepts these too, but its users rarely write them.
const MOSTLY_POSTGRES: &str = "SERIAL PRIMARY|SERIAL NOT|SERIAL,|CHARACTER VARYING";

const LEVELS: [(Isolation, &str); 4] = [
    (Isolation::ReadUncommitted, "RU"),
    (Isolation::ReadCommitted, "RC"),
    (Isolation::RepeatableRead, "RR"),
    (Isolation::Serializable, "SSI"),
];

/// For a text that suits both engines.
pub(super) fn likelier(statements: &[Source]) -> Engine {
    let suggests = |source: &Source| MOSTLY_POSTGRES.split('|').any(|phrase| contains(&source.outline, phrase));
    if statements.iter().any(suggests) { Engine::Postgres } else { Engine::InnoDb }
}

/// The engine that the prose names, unless it names both.
pub(super) fn named(remarks: &[Remark]) -> Option<Engine> {
    let prose = Vec::from_iter(remarks.iter().filter(|it| it.kind == Kind::Prose).map(|it| it.text.to_lowercase()));
    let [mysql, postgres] = ["mysql", "postgres"].map(|name| prose.iter().any(|text| text.contains(name)));
    (mysql != postgres).then_some(if mysql { Engine::InnoDb } else { Engine::Postgres })
}

/// The level that the prose names, unless it names several.
pub(super) fn named_level(remarks: &[Remark]) -> Option<(u32, Isolation)> {
    let mut found = Vec::new();
    for remark in remarks.iter().filter(|it| it.kind == Kind::Prose) {
        let text = remark.text.to_uppercase().replace(['-', '_'], " ");
        let words = Vec::from_iter(remark.text.split(|letter: char| !letter.is_ascii_alphanumeric()));
        // "Is this serializable?" asks about the schedule. The strictest level would hide the anomaly that it is about.
        let is_about_level = ["ISOLATION", "LEVEL", "级别"].iter().any(|word| text.contains(word));
        for (level, initials) in LEVELS {
            let is_named =
                text.contains(level.name()) || text.contains(&*level_title(level).zh) || words.contains(&initials);
            if is_named && (level != Isolation::Serializable || is_about_level) {
                found.push((remark.line, level));
            }
        }
    }
    let first = *found.first()?;
    found.iter().all(|(_, level)| *level == first.1).then_some(first)
}

/// The number of places, outside comments and strings, where the text has syntax that only this engine accepts.
pub(super) fn evidence(engine: Engine, statements: &[Source], lines: &[&str]) -> usize {
    let prompts = lines.iter().filter_map(|line| transcript::prompt(line));
    let mut count = prompts.filter(|prompt| prompt.client == engine).count();

    let phrases = if engine == Engine::InnoDb { MYSQL } else { POSTGRES };
    for source in statements {
        count += phrases.split('|').filter(|phrase| contains(&source.outline, phrase)).count();
        count += usize::from(match engine {
            Engine::InnoDb => has_inline_index(&source.outline),
            Engine::Postgres => source.gset.is_some() || source.outline.contains("_ADVISORY_"),
        });
    }
    count
}

fn has_inline_index(outline: &str) -> bool {
    begins(outline, "CREATE TABLE") && outline.split(',').any(is_index)
}

/// `KEY name (column)`, as opposed to a column such as `key varchar(20)`.
fn is_index(element: &str) -> bool {
    let Some((head, columns)) = element.trim_start().split_once('(') else { return false };
    begins_any(head, "KEY|INDEX")
        && head.split_whitespace().count() <= 2
        && columns.trim_start().starts_with(char::is_alphabetic)
}

fn contains(outline: &str, phrase: &str) -> bool {
    outline.match_indices(phrase).any(|(start, _)| {
        let is_inside_word = phrase.starts_with(is_in_word) && outline[..start].ends_with(is_in_word);
        !is_inside_word && begins(&outline[start..], phrase)
    })
}
