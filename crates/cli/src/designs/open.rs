//! Opens and searches a design. Only here do scenarios and programs differ from SQL.
//!
//! If a block and the number of its line together exceed the 16 KB of a program, the line numbers within sentences
//! count from the block's start, and the output says so.

use super::find::Program;
use super::mark::{Expected, Syntax};
use crate::default_search::{Searched, default_request, request};
use crate::explore::Options;
use crate::program::{diagnostic, explained};
use crate::{Conclusion, Failure, open_searchable, sql, steps};
use faultline_lang::limits::SOURCE_BYTES;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{Error, InputError, code_of, link_of_code};
use faultline_search::Verdicts;
use faultline_search::brief::Brief;
use faultline_search::verdicts::Row;
use serde_json::Value;

/// A design without errors.
pub(super) enum Opened {
    Scenario(Box<Compiled>),
    Sql {
        design: Box<sql::Design>,
        /// The names of all its properties.
        properties: Vec<String>,
    },
}

pub(super) struct Compiled {
    /// Of the program after blank lines, so that every message has the line numbers of its file.
    link: Link,
    /// What is still to be added to its line numbers, where the limit on a source leaves no room for those lines.
    shift: usize,
    /// The `code` of the link, and that of the program alone. The digests of both are the same.
    codes: Option<[&'static str; 2]>,
    /// `None` for a link.
    file: Option<String>,
}

/// The result of a search.
pub(super) struct Findings {
    pub title: String,
    pub brief: Brief,
    pub verdicts: Verdicts,
    pub conclusion: Conclusion,
    /// For each row, the line of the file to annotate.
    pub lines: Vec<Option<usize>>,
    /// What is still to be added to the lines of warnings.
    pub shift: usize,
    pub steps: Vec<(Option<u32>, String)>,
    /// For SQL that is not exact: a paragraph, and the SQL of its reading.
    pub proposal: Option<(String, String)>,
    pub text: String,
    pub json: Value,
}

impl Program {
    /// Places an error without a line on the design's first line.
    pub fn located(&self, failure: Failure) -> Failure {
        let line = self.fence.max(1);
        match failure {
            Failure::Lines(_) => failure,
            _ => Failure::Lines(vec![(line, format!("{}:{line}: {failure}", self.file))]),
        }
    }

    pub fn open(&self, catalogue: Catalogue) -> Result<Opened, Failure> {
        let Syntax::Sql(engine) = self.syntax else {
            return Ok(Opened::Scenario(Box::new(self.compile(catalogue)?)));
        };

        let origin = sql::Origin { file: Some(self.file.clone()), fence: self.fence };
        let mut design = sql::Design::new(&self.source, &self.query, origin)?;
        design.link.options.engine = design.link.options.engine.or(engine);
        Opened::of_sql(design)
    }

    fn compile(&self, catalogue: Catalogue) -> Result<Compiled, Failure> {
        let located = |error: Error| {
            let message = diagnostic(&self.file, &self.source, self.fence, self.indentation, &error);
            (self.fence + usize::from(error.at.line), message)
        };
        let code = |source: &str| code_of(source).map_err(|all| Failure::Lines(all.into_iter().map(located).collect()));

        let padding = if self.fence + self.source.len() <= SOURCE_BYTES { self.fence } else { 0 };
        let alone = code(&self.source)?;
        let padded = code(&("\n".repeat(padding) + &self.source))?;
        let link = Link::read(&link_of_code(padded, &self.query), catalogue)
            .map_err(|error| Failure::Input(format!("“{}”: {}. {}", error.part, error.what, error.fix)))?;
        Ok(Compiled { link, shift: self.fence - padding, codes: Some([padded, alone]), file: Some(self.file.clone()) })
    }
}

impl Opened {
    pub fn of_link(link: &str, catalogue: Catalogue) -> Result<Opened, Failure> {
        if sql::is_named(link) {
            return Opened::of_sql(sql::Design::open(link)?);
        }
        Ok(Opened::Scenario(Box::new(Compiled {
            link: open_searchable(catalogue, link)?,
            shift: 0,
            codes: None,
            file: None,
        })))
    }

    fn of_sql(design: sql::Design) -> Result<Opened, Failure> {
        // The overview does not validate the options `order` and `property`.
        design.replay()?;
        let properties = design.overview()?.findings.into_iter().map(|finding| finding.property).collect();
        Ok(Opened::Sql { design: Box::new(design), properties })
    }

    pub fn link(&self) -> String {
        match self {
            Opened::Scenario(compiled) => compiled.unpadded(&compiled.link.to_string()),
            Opened::Sql { design, .. } => design.to_string(),
        }
    }

    /// The property that is expected to fail, as the design spells it.
    fn property<'a>(&'a self, expected: &'a Expected) -> Option<&'a str> {
        let spelled = match self {
            Opened::Scenario(_) => None,
            Opened::Sql { properties, .. } => properties.iter().find(|name| expected.names(name)),
        };
        spelled.map(String::as_str).or(expected.property())
    }

    /// The link of the expected counterexample, if a search with the default options finds it, and that search's conclusion.
    pub fn counterexample(
        &self,
        expected: &Expected,
        catalogue: Catalogue,
    ) -> Result<(Option<String>, Conclusion), Failure> {
        let property = self.property(expected);
        let (verdicts, conclusion) = match self {
            Opened::Scenario(compiled) => {
                let searched = Searched::of(&default_request(&compiled.link, property.as_slice())?, catalogue)?;
                (compiled.verdicts(&searched), searched.conclusion()?)
            }
            Opened::Sql { design, .. } => {
                let design = design.clone().with_properties(property.as_slice());
                let searched = sql::Searched::of(&design, sql::one_level(None))?;
                let conclusion = searched.conclusion();
                (searched.verdicts, conclusion)
            }
        };
        Ok((expected.found(&verdicts).and_then(|row| Some(row.counterexample.clone()?.link)), conclusion))
    }

    pub fn search(&self, expected: &Expected, options: &Options, catalogue: Catalogue) -> Result<Findings, Failure> {
        let properties = self.property(expected).map_or_else(|| options.properties.clone(), |id| vec![id]);
        match self {
            Opened::Scenario(compiled) => compiled.search(&properties, options, catalogue),
            Opened::Sql { design, .. } => search_sql(&design.clone().with_properties(&properties), options),
        }
    }
}

fn search_sql(design: &sql::Design, options: &Options) -> Result<Findings, Failure> {
    let searched = sql::Searched::of(design, sql::budget(options.steps))?;
    let mut text = Vec::new();
    searched.write(options.is_verbose, &mut text)?;

    Ok(Findings {
        title: searched.title(),
        brief: searched.brief(),
        verdicts: searched.verdicts.clone(),
        conclusion: searched.conclusion(),
        lines: searched.lines(),
        shift: 0,
        steps: (1..).zip(searched.steps()).map(|(number, step)| (Some(number), step.to_string())).collect(),
        proposal: searched.proposal(),
        text: String::from_utf8_lossy(&text).into_owned(),
        json: searched.to_json(),
    })
}

impl Compiled {
    fn search(&self, properties: &[&str], options: &Options, catalogue: Catalogue) -> Result<Findings, Failure> {
        let searched = Searched::of(&request(&self.link, properties, options)?, catalogue)?;
        let verdicts = &searched.report.verdicts;
        if let Some(error) = InputError::of_search(&self.link.scenario).filter(|_| !verdicts.has_violation()) {
            return Err(self.refusal(&error, verdicts));
        }

        let mut text = Vec::new();
        searched.write(options.is_verbose, catalogue, &mut text)?;
        if self.shift > 0 {
            text.extend(b"The document is long, so these line numbers count from the start of the block.\n");
        }

        let found = verdicts.rows.iter().find_map(|row| row.counterexample.as_ref());
        let run = found.map(|found| steps::run(&found.link, Some(&found.property), catalogue)).transpose()?;
        Ok(Findings {
            title: self.link.scenario.protocol.name().to_string(),
            brief: searched.report.brief.clone(),
            verdicts: self.verdicts(&searched),
            conclusion: searched.conclusion()?,
            lines: verdicts.rows.iter().map(|row| self.line_of(row)).collect(),
            shift: self.shift,
            steps: run
                .iter()
                .flat_map(|run| run.outline().rows_without_verdict())
                .map(|row| (row.number, row.sentence.to_string()))
                .collect(),
            proposal: None,
            text: self.unpadded(&String::from_utf8_lossy(&text)),
            json: serde_json::from_str(&self.unpadded(&searched.to_json().to_string()))
                .expect("only a code has changed"),
        })
    }

    /// A warning often has the line of a mistake that is about the whole program, such as a misspelled `main`.
    fn refusal(&self, error: &InputError, verdicts: &Verdicts) -> Failure {
        let (line, message) = match (error.line(), verdicts.warnings.first()) {
            (Some(line), _) => (line, error.advice().to_string()),
            (None, Some(warning)) => (warning.line, format!("{}. {}", error.problem(), warning.message)),
            (None, None) => return Failure::Input(explained(error)),
        };
        let line = self.shift + usize::from(line);
        Failure::Lines(vec![(
            line,
            match &self.file {
                Some(file) => format!("{file}:{line}: {message}"),
                None => format!("line {line}: {message}"),
            },
        )])
    }

    fn verdicts(&self, searched: &Searched) -> Verdicts {
        let mut verdicts = searched.report.verdicts.clone();
        links_in(&mut verdicts).for_each(|link| *link = self.unpadded(link));
        verdicts
    }

    /// A text whose links carry the program without the blank lines.
    fn unpadded(&self, text: &str) -> String {
        self.codes.map_or_else(|| text.to_owned(), |[padded, alone]| text.replace(padded, alone))
    }

    /// The line that is false or has raised, or else the property's definition.
    fn line_of(&self, row: &Row) -> Option<usize> {
        let failed = row.counterexample.as_ref().and_then(|found| found.line).map(usize::from);
        let defines = |line: &str| {
            line.strip_prefix("def ")
                .and_then(|rest| rest.split_once('('))
                .is_some_and(|(name, _)| name.replace('_', "-") == row.property)
        };
        let source = self.link.scenario.protocol.source()?.text();
        Some(self.shift + failed.or_else(|| Some(1 + source.lines().position(defines)?))?)
    }
}

/// The links of all counterexamples.
pub(super) fn links_in(verdicts: &mut Verdicts) -> impl Iterator<Item = &mut String> {
    let inside = verdicts.rows.iter_mut().filter_map(|row| row.counterexample.as_mut());
    let beyond = verdicts.beyond.iter_mut().map(|beyond| &mut beyond.counterexample);
    inside.chain(beyond).map(|found| &mut found.link)
}
