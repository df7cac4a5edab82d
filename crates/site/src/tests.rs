//! Tests of the entry points on a minimal built folder.

use crate::site_map::site_map;
use crate::{write_page, write_with};
use faultline_catalogue::CATALOGUE;
use faultline_chapters::CHAPTERS;
use faultline_scenario::catalogue::Catalogue;
use std::path::PathBuf;
use std::{env, fs, process};

const ALL: Catalogue = Catalogue(CATALOGUE);

const INDEX: &str = r#"<!DOCTYPE html>
<html lang="en">
  <head>
    <title>Faultline</title>
    <meta name="description" content="The app." />
    <meta name="faultline-source" id="faultline-source" content="" />
    <meta name="faultline-parts" content="locks/redis_lock.sandbox=9 locks/redis_lock=5+0" />
    <link rel="stylesheet" href="./faultline-0.css"/>
    <link rel="modulepreload" href="./page-0.js" />
    <link rel="icon" href="./icon-0.svg"/>
    <meta name="faultline-worker" content="worker-0/worker_loader.js" />
  </head>
  <body>
  </body>
</html>
"#;

const SHEETS: &str = "faultline;picture;run;views;charts;comparison;catalogue;live;front;topics;";

pub(crate) struct Built(pub PathBuf);

impl Built {
    pub fn new(test: &str) -> Built {
        let folder = env::temp_dir().join(format!("faultline-site-{}-{test}", process::id()));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("index.html"), INDEX).unwrap();
        for sheet in SHEETS.split_terminator(';') {
            fs::write(folder.join(format!("{sheet}-0.css")), format!("{sheet};")).unwrap();
        }
        Built(folder)
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
    }

    fn count(&self, folder: &str) -> usize {
        fs::read_dir(self.0.join(folder)).map_or(0, Iterator::count)
    }
}

impl Drop for Built {
    fn drop(&mut self) {
        drop(fs::remove_dir_all(&self.0));
    }
}

#[test]
fn the_index_is_idempotent() {
    let built = Built::new("index");
    write_page(ALL, &built.0, "index").unwrap();
    let index = built.read("index.html");
    assert_eq!(index.matches("class=\"app first-frame\"").count(), 2);
    let count = ALL.protocol("redis-lock").unwrap().scenarios().len();
    assert!(index.contains(&format!("content=\"redis-lock.sandbox=9 redis-lock:{count}=5+0\"")), "{index}");
    assert_eq!(built.read("first.css"), SHEETS);
    write_page(ALL, &built.0, "index").unwrap();
    assert_eq!(built.read("index.html"), index);
    assert_eq!(built.count("s") + built.count("learn"), 0);
}

#[test]
fn the_front_page_links_to_the_source_only_if_its_url_is_known() {
    let built = Built::new("source");
    write_page(ALL, &built.0, "index").unwrap();
    assert!(!built.read("index.html").contains("Source code"));
    fs::write(built.0.join("index.html"), INDEX.replace("content=\"\"", "content=\"https://example.org/code\""))
        .unwrap();
    write_page(ALL, &built.0, "index").unwrap();
    assert!(built.read("index.html").contains("<a href=\"https://example.org/code\">Source code</a>"));
}

#[test]
fn a_scenario_is_written_alone_and_without_the_front_page() {
    let built = Built::new("scenario");
    write_page(ALL, &built.0, "index").unwrap();
    assert_eq!(write_page(ALL, &built.0, "s/2pc-all-yes").unwrap(), "7 files for s/2pc-all-yes");
    assert_eq!((built.count("s"), built.count("learn")), (1, 0));
    for (under, tag, up) in [("", "en", "../../"), ("zh/", "zh-Hans", "../../../")] {
        let page = built.read(&format!("s/2pc-all-yes/{under}index.html"));
        assert!(page.contains(&format!("<html lang=\"{tag}\">")), "{page}");
        assert!(page.contains(&format!("href=\"{up}page-0.js\"")) && !page.contains("=\"./"), "{page}");
        assert!(page.contains(&format!("href=\"{up}first.css\"")) && !page.contains("faultline-0.css"), "{page}");
        assert_eq!(page.matches("first-frame").count(), 1);
        assert_eq!(page.matches("<meta name=\"description\"").count(), 1);
        assert!(built.read(&format!("s/2pc-all-yes/{under}run.svg")).contains("<metadata>1/2pc-all-yes?lang="));
    }
}

#[test]
fn a_chapter_is_written_alone_with_all_its_pictures() {
    let built = Built::new("chapter");
    let chapter = CHAPTERS.iter().find(|chapter| chapter.id == "2pc").unwrap();
    write_page(ALL, &built.0, "learn/2pc").unwrap();
    assert_eq!((built.count("s"), built.count("learn")), (0, 1));
    for folder in ["learn/2pc/", "learn/2pc/zh/"] {
        let page = built.read(&format!("{folder}index.html"));
        let pictures: Vec<_> = page.split("<img src=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert_eq!(pictures.len(), 4, "one for each stage with a run");
        assert!(pictures.iter().all(|picture| built.read(&format!("{folder}{picture}")).starts_with("<svg ")));
        assert_eq!(page.matches("class=\"proof\"").count(), chapter.follow_ups.len());
        assert!(page.contains("class=\"chapter-name small muted\">2PC"), "a phone's bar has no room for the name");
        assert!(page.contains("data-order=\"{&quot;"), "JSON in an attribute is escaped");
    }
}

#[test]
fn the_high_concurrency_chapter_links_to_the_shop_and_the_next_chapter() {
    let built = Built::new("following");
    write_page(ALL, &built.0, "index").unwrap();
    write_page(ALL, &built.0, "learn/one-shop").unwrap();
    let page = built.read("learn/one-shop/zh/index.html");
    let (_, footer) = page.split_once("<footer>").unwrap();
    let links: Vec<_> = footer.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    let [back, next_stop] = ["../../../interview/one-shop/zh/", "../../../interview/cache-consistency/zh/"];
    assert_eq!(links, [back, "../../../#1/shop?lang=zh", next_stop, "../../../learn/cache-consistency/zh/", "./"]);
}

#[test]
fn every_exercise_links_to_its_chapter_which_links_back() {
    let built = Built::new("course");
    write_page(ALL, &built.0, "course").unwrap();
    for (_, listed) in faultline_course::numbered() {
        let id = listed.id;
        let chapter = listed.exercise().chapter.unwrap();
        let page = built.read(&format!("course/{id}/zh/index.html"));
        assert!(page.contains(&format!("href=\"../../../learn/{chapter}/zh/\"")), "{id}");
        assert!(built.read("course/index.html").contains(&format!("href=\"../course/{id}/\"")), "{id}");
    }
    write_page(ALL, &built.0, "learn/tcc").unwrap();
    let chapter = built.read("learn/tcc/index.html");
    assert!(chapter.contains("\"../../course/cancel-reservation/\"") && chapter.contains("\"../../interview/tcc/\""));
}

#[test]
fn an_unknown_page_is_an_error() {
    let built = Built::new("unknown");
    for (page, reason) in [("s/../x", "no scenario"), ("learn/x", "no chapter"), ("x", "expected"), ("x/y", "expected")]
    {
        let error = write_page(ALL, &built.0, page).unwrap_err().to_string();
        assert!(error.contains(&format!("unknown page “{page}”: {reason}")), "{error}");
    }
    assert!(!built.0.join("first.css").exists());
}

#[test]
fn a_failed_preparation_stops_the_site() {
    let built = Built::new("failure");
    let error = write_with(ALL, &built.0, None, &|_, _| Err("no card".to_owned())).unwrap_err();
    assert_eq!(error.to_string(), "no card");
    assert_eq!(built.count("s") + built.count("learn"), 0);
}

#[test]
fn the_site_map_lists_every_page_and_escapes_the_base() {
    let map = site_map(ALL, "https://example.org/a&b/");
    assert_eq!(map.matches("<loc>").count(), 1 + 2 * (ALL.scenarios().count() + CHAPTERS.len() + 1 + 6 + 30 + 1 + 35));
    assert!(map.contains("<loc>https://example.org/a&amp;b/s/2pc-all-yes/zh/</loc>") && !map.contains("a&b"));
}
