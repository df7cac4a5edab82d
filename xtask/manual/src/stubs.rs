//! `faultline.pyi`: Python type stubs for the language, from the file that the reference and the editor's help come from.

use crate::Outcome;
use serde::Deserialize;

pub const SOURCE: &str = "static/editor/reference.json";

const PRELUDE: &str = r#""""The names that Faultline's programs can use. Generated from the language's reference."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass as dataclass, field as field, replace as replace
from enum import Enum as Enum, IntEnum as IntEnum, StrEnum as StrEnum, auto as auto
from typing import Any, Self, TypeVar

_T = TypeVar("_T")

class _Group(list[_T]):
    def __getattr__(self, name: str) -> Any: ...
"#;

/// The declarations that an entry's code does not give, because it is an example or says nothing of types.
const DECLARED: [(&str, &str); 13] = [
    ("many", "def many(kind: type[_T], count: int, **fields: Any) -> _Group[_T]"),
    ("durable", "def durable(value: _T) -> _T"),
    ("volatile", "def volatile(value: _T) -> _T"),
    ("wait_until", "def wait_until(condition: Callable[[], object], timeout: Any = ...) -> bool"),
    ("param", "def param(default: _T, *choices: Any) -> _T"),
    ("Timeout", "class Timeout(Exception)"),
    ("Failed", "class Failed(Exception)"),
    (
        "Database",
        "def __init__(self, engine: Any = ..., isolation: Any = ..., indexes: Any = ..., unique: Any = ..., primary_keys: Any = ..., foreign_keys: Any = ..., **tables: Any) -> None",
    ),
    (
        "transaction",
        "def transaction(self, isolation: Any = ..., autonomous: bool = ..., timeout: Any = ...) -> AbstractContextManager[Self, None]",
    ),
    ("savepoint", "def savepoint(self) -> AbstractContextManager[None, None]"),
    ("name", "@property\n    def name(self) -> str"),
    ("number", "@property\n    def number(self) -> int"),
    ("peers", "@property\n    def peers(self) -> _Group[Self]"),
];
/// Python has them, the prelude imports them, or a program defines them.
const UNDECLARED: [&str; 6] = ["print", "logging", "Enum", "dataclass", "main", "consume"];

#[derive(Deserialize)]
struct Section {
    entries: Vec<Entry>,
}

/// `static/editor/reference.js` describes the fields.
#[derive(Deserialize)]
struct Entry {
    name: Option<String>,
    code: String,
    of: Option<String>,
    option: Option<String>,
    en: String,
}

pub fn of(reference: &str) -> Outcome<String> {
    let sections: Vec<Section> = serde_json::from_str(reference).map_err(|error| format!("{SOURCE}: {error}."))?;
    let entries = sections.iter().flat_map(|section| &section.entries).filter(|entry| entry.option.is_none());
    let named: Vec<(&str, &Entry)> = entries.filter_map(|entry| Some((entry.name.as_deref()?, entry))).collect();
    let mut stubs = PRELUDE.to_owned();
    for (name, entry) in named.iter().filter(|(name, entry)| entry.of.is_none() && !UNDECLARED.contains(name)) {
        let members = named.iter().filter(|(_, member)| member.of.as_deref() == Some(name));
        let members = members.map(|(name, member)| Ok(documented(&declaration(name, member, true)?, member, "    ")));
        let members = members.collect::<Outcome<String>>()?;
        stubs += "\n";
        stubs += &match *name {
            _ if members.is_empty() => documented(&declaration(name, entry, false)?, entry, ""),
            "Node" => {
                documented("class Node", entry, "") + "    def __init__(self, **fields: Any) -> None: ...\n" + &members
            }
            // A property reads a component's tables and other state as attributes.
            _ => {
                let constructor = declaration(name, entry, true)?.replacen(&format!("def {name}("), "def __init__(", 1);
                documented(&format!("class {name}"), entry, "")
                    + &format!("    {}: ...\n", constructor.replace(CALL_OPTIONS, "").replace("-> Any", "-> None"))
                    + "    def __getattr__(self, name: str) -> Any: ...\n"
                    + &members
            }
        };
    }
    Ok(stubs)
}

/// What every call to a node takes.
const CALL_OPTIONS: &str = ", *, timeout: Any = ..., wait: bool = ...";

fn declaration(name: &str, entry: &Entry, is_method: bool) -> Outcome<String> {
    if let Some((_, declared)) = DECLARED.iter().find(|(declared, _)| *declared == name) {
        return Ok((*declared).to_owned());
    }
    if entry.code == format!("@{name}") {
        return Ok(format!("def {name}(function: _T) -> _T"));
    } else if entry.code == name {
        return Ok(format!("class {name}(Failed)"));
    }
    let written = entry.code.strip_prefix(name).and_then(|rest| rest.strip_prefix('(')?.strip_suffix(')'));
    let parameters = written
        .and_then(|written| written.split(", ").filter(|it| !it.is_empty()).map(parameter).collect::<Option<Vec<_>>>());
    let parameters = parameters.ok_or_else(|| {
        format!("{SOURCE}: `{}` is no signature. Declare it in xtask/manual/src/stubs.rs.", entry.code)
    })?;
    Ok(if is_method {
        // What follows `*values` is a keyword already.
        let is_variadic = parameters.last().is_some_and(|last| last.starts_with('*'));
        let options = if is_variadic { CALL_OPTIONS.replace(" *,", "") } else { CALL_OPTIONS.to_owned() };
        let autonomous = if entry.of.as_deref() == Some("Database") { ", autonomous: bool = ..." } else { "" };
        let parameters = [vec!["self".to_owned()], parameters].concat().join(", ");
        format!("def {name}({parameters}{options}{autonomous}) -> Any")
    } else {
        format!("def {name}({}) -> Any", parameters.join(", "))
    })
}

/// `key`, `key=default` or `*keys`.
fn parameter(written: &str) -> Option<String> {
    let (name, default) = written.split_once('=').map_or((written, ""), |(name, _)| (name, " = ..."));
    name.trim_start_matches('*')
        .chars()
        .all(|letter| letter.is_ascii_lowercase() || letter == '_')
        .then(|| format!("{name}: Any{default}"))
}

fn documented(declaration: &str, entry: &Entry, indentation: &str) -> String {
    let text = format!("`{}`: {}.", entry.code, entry.en).replace('\\', "\\\\");
    format!("{indentation}{declaration}:\n{indentation}    \"\"\"{text}\"\"\"\n")
}
