//! The entry points: write the whole site, or one page of it.

use crate::failure::Failure;
use crate::files::{CHAPTERS_FOLDER, FIRST_SHEET, SCENARIOS, save};
use crate::shell::{Shell, first_sheet};
use crate::site_map::site_map;
use crate::{chapters, course, front, interview, parallel, scenario};
use faultline_chapters::CHAPTERS;
use faultline_figure::ShownRun;
use faultline_index::front::{COURSE_FOLDER, INTERVIEW_FOLDER};
use faultline_index::lookup;
use faultline_index::published::{corpus_file, pack, summary_file};
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_state::run_summary::RunSummary;
use faultline_text::Language;
use std::collections::BTreeMap;
use std::path::Path;

/// Writes every static page into the folder of a built page. `base` is the site's URL, ending in a slash. Returns a summary.
pub fn write(catalogue: Catalogue, folder: &Path, base: Option<&str>) -> Result<String, Failure> {
    write_with(catalogue, folder, base, &|_, _| Ok(()))
}

/// Like [`write()`], but first passes each scenario's run to `prepare`, on any thread. A `card.png` that it saves in the
/// page's folder becomes the page's link preview, without a second simulation.
pub fn write_with(
    catalogue: Catalogue,
    folder: &Path,
    base: Option<&str>,
    prepare: &(dyn Fn(Listed, &ShownRun) -> Result<(), String> + Sync),
) -> Result<String, Failure> {
    let site = Site::open(catalogue, folder, base)?;
    let write_scenario = |listed: Listed| {
        let run = ShownRun::of(listed.scenario());
        prepare(listed, &run).map_err(Failure::Input)?;
        if catalogue.opening().is_some_and(|opening| opening.scenario_spec.id == listed.scenario_spec.id) {
            site.front()?;
        }
        site.summary(listed, &run)?;
        site.scenario(listed, &run).map(|files| (files, run))
    };

    // Chapters show thumbnails of some scenarios, so these come first.
    let is_cited = |listed: &Listed| CHAPTERS.iter().any(|chapter| chapters::cites(chapter, *listed));
    let (cited, others): (Vec<Listed>, Vec<Listed>) = catalogue.scenarios().partition(is_cited);
    let cited = parallel::map(&cited, |&listed| {
        write_scenario(listed).map(|(files, run)| (files, (listed.scenario_spec.id, Thumbnail::of(&run))))
    })?;
    let (cited_files, thumbnails): (Vec<usize>, BTreeMap<_, _>) = cited.into_iter().unzip();

    // A chapter's searches take longest: start them early, and let the scenarios fill the other cores.
    let jobs: Vec<Job> = (0..CHAPTERS.len()).map(Job::Chapter).chain(others.into_iter().map(Job::Scenario)).collect();
    let counts = parallel::map(&jobs, |job| match *job {
        Job::Chapter(index) => site.chapter(index, &thumbnails).map(|files| (0, files)),
        Job::Scenario(listed) => write_scenario(listed).map(|(files, _)| (files, 0)),
    })?;
    site.course()?;
    site.interview()?;
    site.search()?;
    if let Some(base) = base {
        save(&folder.join("sitemap.xml"), site_map(catalogue, base))?;
    }
    let scenario_files: usize = counts.iter().map(|count| count.0).chain(cited_files).sum();
    let chapter_files: usize = counts.iter().map(|count| count.1).sum();
    let scenarios = catalogue.scenarios().count();
    Ok(format!("{scenario_files} files for {scenarios} scenarios, {chapter_files} for {} chapters", CHAPTERS.len()))
}

/// Writes one page in both languages, with its pictures and `first.css`. `page` is `index`, `interview`, `learn/<chapter id>`,
/// `s/<scenario id>`, or `course` for all of the course. Calls may be repeated and may overlap. Returns a summary.
pub fn write_page(catalogue: Catalogue, folder: &Path, page: &str) -> Result<String, Failure> {
    let open = || Site::open(catalogue, folder, None);
    let unknown = |reason: &str| Failure::Input(format!("pages: unknown page “{page}”: {reason}"));
    let files = match page.split_once('/') {
        None if page == "index" => open()?.front()?,
        None if page == COURSE_FOLDER => open()?.course()?,
        None if page == INTERVIEW_FOLDER => open()?.interview()?,
        Some((SCENARIOS, id)) => {
            let listed = catalogue.find(id).ok_or_else(|| unknown("no scenario has this ID"))?;
            open()?.scenario(listed, &ShownRun::of(listed.scenario()))?
        }
        Some((CHAPTERS_FOLDER, id)) => {
            let found = CHAPTERS.iter().enumerate().find(|(_, chapter)| chapter.id == id);
            let (index, chapter) = found.ok_or_else(|| unknown("no chapter has this ID"))?;
            let cited = catalogue.scenarios().filter(|listed| chapters::cites(chapter, *listed));
            let thumbnail = |listed: Listed| (listed.scenario_spec.id, Thumbnail::of(&ShownRun::of(listed.scenario())));
            open()?.chapter(index, &cited.map(thumbnail).collect())?
        }
        _ => return Err(unknown("expected index, course, interview, learn/<chapter id> or s/<scenario id>")),
    };
    Ok(format!("{} files for {page}", files + 1))
}

enum Job {
    /// By its place in `CHAPTERS`.
    Chapter(usize),
    Scenario(Listed),
}

/// The folder of a built page. Each method writes one page and returns the number of files.
struct Site<'a> {
    catalogue: Catalogue,
    folder: &'a Path,
    base: Option<&'a str>,
    shell: Shell,
}

impl<'a> Site<'a> {
    /// Reads the shell and writes the style sheet that the pages share.
    fn open(catalogue: Catalogue, folder: &'a Path, base: Option<&'a str>) -> Result<Site<'a>, Failure> {
        let shell = Shell::read(catalogue, folder)?;
        save(&folder.join(FIRST_SHEET), first_sheet(folder)?)?;
        Ok(Site { catalogue, folder, base, shell })
    }

    fn front(&self) -> Result<usize, Failure> {
        self.save(&[("index.html".to_owned(), self.shell.front_page(&front::frames(self.shell.source()), self.base)?)])
    }

    fn scenario(&self, listed: Listed, run: &ShownRun) -> Result<usize, Failure> {
        self.save(&scenario::files(listed, run, &self.shell, self.folder, self.base)?)
    }

    fn chapter(&self, index: usize, thumbnails: &BTreeMap<&str, Thumbnail>) -> Result<usize, Failure> {
        let chapter = CHAPTERS.get(index).expect("a place in the list");
        let next = CHAPTERS.get(index + 1);
        self.save(&chapters::files(chapter, next, self.catalogue, thumbnails, &self.shell, self.base)?)
    }

    fn course(&self) -> Result<usize, Failure> {
        self.save(&course::files(&self.shell, self.base)?)
    }

    fn interview(&self) -> Result<usize, Failure> {
        self.save(&interview::files(self.catalogue, &self.shell, self.base)?)
    }

    /// Only a release has the search's files. Any other page has all protocols, and computes the same.
    fn search(&self) -> Result<(), Failure> {
        let Some(version) = self.shell.version() else { return Ok(()) };
        let corpus = lookup::corpus(self.catalogue);
        for language in [Language::English, Language::SimplifiedChinese] {
            save(&self.folder.join(corpus_file(language, version)), pack(&corpus.edition(language)))?;
        }
        for listed in self.catalogue.sandboxes() {
            self.summary(listed, &ShownRun::of(listed.scenario()))?;
        }
        Ok(())
    }

    fn summary(&self, listed: Listed, run: &ShownRun) -> Result<(), Failure> {
        let Some(version) = self.shell.version() else { return Ok(()) };
        Ok(save(&self.folder.join(summary_file(listed.scenario_spec.id, version)), pack(&RunSummary::of(run)))?)
    }

    fn save(&self, files: &[(String, String)]) -> Result<usize, Failure> {
        for (path, text) in files {
            save(&self.folder.join(path), text)?;
        }
        Ok(files.len())
    }
}
