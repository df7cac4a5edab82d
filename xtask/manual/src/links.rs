//! Where the repository's files are in the manual, and where their links lead from there.

pub const README: &str = "README.md";
pub const README_CHINESE: &str = "README.zh-CN.md";
const SECTIONS: [&str; 3] = ["guide/", "reference/", "internals/"];

/// A Markdown file, and its place in the manual.
pub struct Page<'a> {
    /// Its path in the repository.
    pub file: &'a str,
    /// What it has in common with its translation: `tour`, `decisions/0004-code-splitting`. Empty for the README.
    name: String,
    pub is_chinese: bool,
}

impl<'a> Page<'a> {
    pub fn of(file: &'a str) -> Option<Page<'a>> {
        let stem = asset(file).strip_suffix(".md")?;
        let translated = stem.strip_suffix(".zh").or_else(|| stem.strip_suffix(".zh-CN"));
        let name = translated.unwrap_or(stem).to_lowercase();
        Some(Page { file, name: if name == "readme" { String::new() } else { name }, is_chinese: translated.is_some() })
    }

    /// Its folder in the manual, ending in a slash unless it is the manual's own. As for chapters, Chinese is in `zh/`.
    pub fn folder(&self) -> String {
        let names = [&*self.name, if self.is_chinese { "zh" } else { "" }];
        names.into_iter().filter(|name| !name.is_empty()).flat_map(|name| [name, "/"]).collect()
    }

    pub fn language(&self) -> &'static str {
        if self.is_chinese { "zh" } else { "en" }
    }

    pub fn is_essay(&self) -> bool {
        self.file.starts_with(crate::figures::EXAMPLES)
    }

    /// The README in its language.
    pub fn readme(&self) -> &'static str {
        if self.is_chinese { README_CHINESE } else { README }
    }
}

/// A file's path in the manual. It omits the section, so that a page keeps its URL when it moves to another.
pub fn asset(file: &str) -> &str {
    let Some(inner) = file.strip_prefix("docs/") else { return file };
    SECTIONS.iter().find_map(|section| inner.strip_prefix(section)).unwrap_or(inner)
}

/// The links of one page.
pub struct Links<'a> {
    pub page: &'a Page<'a>,
    /// The files of the manual, by their paths in the repository.
    pub files: &'a [String],
    /// The URL of the repository's root folder.
    pub source: Option<&'a str>,
}

impl Links<'_> {
    /// The URL of a path in the site.
    pub fn in_site(&self, path: &str) -> String {
        "../".repeat(1 + self.page.folder().matches('/').count()) + path
    }

    /// Where a link in the page's Markdown leads. A source file has no URL unless the source has one.
    pub fn resolve(&self, target: &str) -> Option<String> {
        let (path, anchor) = target.split_at(target.find('#').unwrap_or(target.len()));
        if path.is_empty() || path.contains(':') {
            return Some(target.to_owned());
        }
        let mut names: Vec<&str> = self.page.file.split('/').collect();
        names.pop();
        for name in path.split('/') {
            match name {
                "." | "" => {}
                ".." => drop(names.pop()),
                _ => names.push(name),
            }
        }
        Some(self.to_file(&names.join("/"))? + anchor)
    }

    /// The URL of a file of the repository.
    pub fn to_file(&self, file: &str) -> Option<String> {
        if !self.files.iter().any(|own| own == file) {
            return Some(format!("{}/{file}", self.source?));
        }
        let place = Page::of(file).map_or_else(|| asset(file).to_owned(), |page| page.folder());
        Some(self.in_site(&format!("{}/{place}", crate::FOLDER)))
    }

    /// This page in the other language, if it is translated.
    pub fn translation(&self) -> Option<Page<'_>> {
        let mut pages = self.files.iter().filter_map(|file| Page::of(file));
        pages.find(|other| other.name == self.page.name && other.is_chinese != self.page.is_chinese)
    }

    /// The URL that opens a piece of code in the app, if it is a whole link such as `1/2pc?seed=7`.
    pub fn to_scenario(&self, code: &str) -> Option<String> {
        let link = code.strip_prefix('#').unwrap_or(code);
        let is_whole = link.strip_prefix("1/").is_some_and(|rest| !rest.is_empty() && !rest.contains(['<', '…', ' ']));
        is_whole.then(|| self.in_site(&format!("#{link}")))
    }
}
