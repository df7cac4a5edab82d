//! SQL with its options, from a file, a Markdown block or a link.

use super::search::one_level;
use crate::program::underlined;
use crate::{Failure, input};
use faultline_check::search::Watch;
use faultline_link::parsing::InputSlice;
use faultline_link::{Address, Pair, Route, pairs};
use faultline_picture::svg::ColourScheme;
use faultline_scenario::program::Location;
use faultline_sql::answer::{Advice, Run};
use faultline_sql::{Answer, Budget, Date, Error, Link, Options, SOURCE_BYTES_MAX, Schedule};
use faultline_text::Language;
use std::fmt;
use web_time::UNIX_EPOCH;

/// The parts of a query that affect only exports and the page.
const VIEWS: [&str; 4] = ["lang=en", "lang=zh", "theme=light", "theme=dark"];

#[derive(Clone)]
pub(crate) struct Design {
    pub link: Link,
    pub origin: Origin,
    views: Vec<&'static str>,
}

#[derive(Clone, Default)]
pub(crate) struct Origin {
    /// `None` for a link.
    pub file: Option<String>,
    /// The line of its opening fence, or 0 if it is the whole file.
    pub fence: usize,
}

impl Origin {
    /// The line in the file of a line of the SQL.
    pub fn line(&self, line: u32) -> usize {
        self.fence.saturating_add(line as usize)
    }

    fn located(&self, source: &str, errors: impl IntoIterator<Item = Error>) -> Failure {
        let located = |error: Error| {
            let line = self.line(error.line.unwrap_or(0));
            let message = match &self.file {
                Some(file) if line > 0 => format!("{file}:{line}: {}", error.message),
                Some(file) => format!("{file}: {}", error.message),
                None => error.to_string(),
            };
            let excerpt = error.line.and_then(|line| u16::try_from(line).ok());
            let excerpt =
                excerpt.map(|line| format!("\n{}", underlined(source, Location { line, column: 0, length: 0 })));
            (line.max(1), message.replace(char::is_control, " ") + excerpt.unwrap_or_default().trim_end())
        };
        Failure::Lines(errors.into_iter().map(located).collect())
    }
}

fn is_view(pair: &Pair) -> bool {
    ["lang", "theme"].contains(&pair.key.text())
}

fn views_in(query: InputSlice) -> Result<Vec<&'static str>, Failure> {
    let known = |part: &str| {
        let view = VIEWS.into_iter().find(|view| *view == part);
        view.ok_or_else(|| Failure::Input(format!("“{part}” is not valid; expected one of: {}", VIEWS.join(", "))))
    };
    pairs(query).filter(is_view).map(|pair| known(pair.whole.text())).collect()
}

fn language_of(views: &[&str]) -> Language {
    if views.contains(&"lang=zh") { Language::SimplifiedChinese } else { Language::English }
}

impl Design {
    pub fn new(source: &str, query: &str, origin: Origin) -> Result<Design, Failure> {
        let query = InputSlice::of(query);
        let options: Vec<&str> = pairs(query).filter(|pair| !is_view(pair)).map(|pair| pair.whole.text()).collect();
        let options = Options::parse(&options.join("&")).map_err(|error| origin.located(source, [error]))?;
        Ok(Design { link: Link::new(source, options), origin, views: views_in(query)? })
    }

    /// Reads a link or `file.sql?query`.
    pub fn open(argument: &str) -> Result<Design, Failure> {
        let address = Address::of(argument);
        if let Ok(Route::Sql) = address.route() {
            let views = views_in(address.query())?;
            let link = Link::parse(argument, language_of(&views)).map_err(|error| Failure::Input(error.to_string()))?;
            return Ok(Design { link, origin: Origin::default(), views });
        }

        let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
        let source = input::read(file).map_err(Failure::Input)?;
        Design::new(&source, query, Origin { file: Some(file.to_owned()), fence: 0 })
    }

    pub(crate) fn with_option(mut self, key: &str, value: &str) -> Result<Design, Failure> {
        self.link.options.set(key, value).map_err(|error| Failure::Input(error.to_string()))?;
        Ok(self)
    }

    /// Replaces the link's choice of properties, unless there are none.
    pub(crate) fn with_properties(mut self, properties: &[&str]) -> Design {
        if !properties.is_empty() {
            self.link.options.properties = properties.iter().map(|id| (*id).to_owned()).collect();
        }
        self
    }

    pub fn language(&self) -> Language {
        language_of(&self.views)
    }

    pub fn colour_scheme(&self) -> ColourScheme {
        match self.views.iter().find_map(|view| view.strip_prefix("theme=")) {
            Some("dark") => ColourScheme::Dark,
            Some(_) => ColourScheme::Light,
            None => ColourScheme::Both,
        }
    }

    pub fn answer(&self, options: &Options, budget: Budget, watch: &mut Watch) -> Result<Answer, Failure> {
        let source = &self.link.source;
        let today = Date::of_unix_time(UNIX_EPOCH.elapsed().map_or(0, |time| time.as_secs()));
        faultline_sql_parser::answer(source, &options.dated(today), budget, watch)
            .map_err(|errors| self.origin.located(source, errors))
    }

    /// Checks one run: that of the link's `order`, or else the default one.
    pub fn replay(&self) -> Result<Answer, Failure> {
        let mut options = self.link.options.clone();
        options.order.get_or_insert_default();
        self.answer(&options, one_level(None), &mut |_| None)
    }

    /// The engine, the plans and all properties, without a search.
    pub fn overview(&self) -> Result<Answer, Failure> {
        let mut options = self.link.options.clone();
        options.order = Some(Schedule::default());
        options.properties.clear();
        self.answer(&options, one_level(None), &mut |_| None)
    }

    /// The link of one run, which is about these properties if there are any.
    pub fn link_of(&self, answer: &Answer, run: &Run, properties: &[&str]) -> String {
        let mut design = self.clone().with_properties(properties);
        if let Some(excerpt) = &answer.excerpt {
            design.link.source.clone_from(excerpt);
        }
        design.link.options = design.link.options.of_run(answer, run);
        design.link.options.order = Some(run.order.clone()).filter(|_| answer.reproduction.is_none());
        design.to_string()
    }

    /// The link of the text with the statements that an advice suggests.
    pub fn link_of_fix(&self, answer: &Answer, advice: &Advice) -> Option<String> {
        let source = advice.fixed.as_ref().filter(|it| it.len() <= SOURCE_BYTES_MAX)?;
        let link = Link::new(source, self.link.options.of_fix(answer));
        Some(Design { link, ..self.clone() }.to_string())
    }
}

impl fmt::Display for Design {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let views: String = self.views.iter().flat_map(|view| [*view, "&"]).collect();
        out.write_str(&self.link.to_string().replacen('?', &format!("?{views}"), 1))
    }
}
