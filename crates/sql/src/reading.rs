//! The sessions that are proposed for a text that is not exact. Such a text can be violated, but never verified.

use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The line above drafted tables.
pub const GUESSED: &str = "-- guessed";

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    /// What was guessed. Each is a sentence.
    pub guesses: Vec<Text>,
    /// Drafted from the statements, if the text has no tables.
    pub guessed_schema: Option<String>,
    /// In the order of the text.
    pub statements: Vec<Proposed>,
    /// The deadlock log beside them.
    pub log: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposed {
    pub line: u32,
    pub section: Section,
    /// With its `;`, and with any rows that follow it.
    pub sql: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Section {
    Setup,
    Session(String),
    Assertion(String),
}

impl Proposal {
    /// Each name once, in the order of the text.
    pub fn sessions(&self) -> Vec<&str> {
        let mut names = Vec::new();
        for statement in &self.statements {
            if let Section::Session(name) = &statement.section
                && !names.contains(&name.as_str())
            {
                names.push(name.as_str());
            }
        }
        names
    }

    /// The exact text with this reading.
    pub fn sql(&self) -> String {
        let mut sections = vec![&Section::Setup];
        for statement in &self.statements {
            if !sections.contains(&&statement.section) {
                sections.push(&statement.section);
            }
        }

        let mut text = self.guessed_schema.as_ref().map(|sql| format!("{GUESSED}\n{sql}")).unwrap_or_default();
        for section in sections {
            match section {
                Section::Setup => {}
                Section::Session(name) => text += &format!("\n-- session {name}\n"),
                Section::Assertion(name) => text += &format!("\n-- assert {name}\n"),
            }
            for statement in self.statements.iter().filter(|it| it.section == *section) {
                text += &format!("{}\n", statement.sql);
            }
        }
        if let Some(log) = &self.log {
            text += &format!("\n{log}");
        }
        text
    }
}
