//! The page that a link's path names.

use crate::parsing::{InputSlice, Read};
use faultline_text::{Text, say};
use std::fmt;

/// The version of the format; every link begins with it.
pub const VERSION: &str = "1";

/// Its `Display` is the path.
#[derive(Clone, Copy, Debug)]
pub enum Route<'a> {
    /// The front page, or in the course an exercise.
    Front,
    /// A scenario, a sandbox, a protocol or the playground, by its ID.
    Run(InputSlice<'a>),
    Comparison(InputSlice<'a>),
    /// With its packed history, which may be empty.
    History(&'a str),
    Shop,
    Sql,
    Talk,
}

impl<'a> Route<'a> {
    pub(crate) fn of(path: InputSlice<'a>) -> Read<Route<'a>> {
        if matches!(path.text(), "" | VERSION) {
            return Ok(Route::Front);
        }

        let page = after_version(path)?;
        Ok(match (page.text(), page.split('/')) {
            ("", _) => Route::Front,
            ("history", _) => Route::History(""),
            ("shop", _) => Route::Shop,
            ("sql", _) => Route::Sql,
            ("talk", _) => Route::Talk,
            (_, Some((folder, id))) if folder.text() == "compare" => Route::Comparison(id),
            (_, Some((folder, packed))) if folder.text() == "history" => Route::History(packed.text()),
            _ => Route::Run(page),
        })
    }
}

impl fmt::Display for Route<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (folder, name) = match self {
            Route::Front => ("", ""),
            Route::Run(id) => ("", id.text()),
            Route::Comparison(id) => ("compare/", id.text()),
            Route::History(packed) => ("history/", *packed),
            Route::Shop => ("", "shop"),
            Route::Sql => ("", "sql"),
            Route::Talk => ("", "talk"),
        };
        write!(out, "{VERSION}/{folder}{name}")
    }
}

fn after_version(path: InputSlice) -> Read<InputSlice> {
    let usual_start = Text::new("Start the link with 1/ and a scenario ID", "链接应以 1/ 加场景 ID 开头");
    match path.split('/') {
        Some((version, page)) if version.text() == VERSION => Ok(page),
        Some((version, _)) if is_version(version.text()) => Err(version.bad(
            say!("unsupported format version (expected {VERSION})", "不支持该格式版本（应为 {VERSION}）"),
            Text::new(
                "Open it on the site that created it, or in a newer release",
                "请在生成它的站点或更新的版本中打开",
            ),
        )),
        Some((version, _)) => Err(version.bad(Text::new("invalid format version", "格式版本号无效"), usual_start)),
        None => Err(path.bad(Text::new("missing format version", "缺少格式版本号"), usual_start)),
    }
}

pub(crate) fn is_version(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}
