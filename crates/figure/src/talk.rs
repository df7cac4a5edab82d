//! Talks: a sequence of runs to present, encoded as one link.
//!
//! In `1/talk?scene=2pc-coordinator-dies&scene=redis-lock;lease=60s;t=41s`, each scene is a nested link with `;` for
//! `?` and `&`. An invalid scene keeps its position and shows its error.

use crate::Resolved;
use crate::ShownRun;
use faultline_link::parsing::{InputSlice, Read};
use faultline_link::{Address, Route};
use faultline_link::{Theme, VERSION};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{BYTES_MAX, Link, Picture};
use faultline_text::{Language, Text, say};
use std::fmt;

/// The path of a talk's link. No scenario or protocol may have this ID.
pub const NAME: &str = "talk";

/// The maximum number of scenes in a talk.
pub const SCENES_MAX: usize = 40;

/// The key of the scene at which a link opens, from 1.
pub const SLIDE: &str = "slide";

/// Replaces `?` and `&` in a scene.
const SEPARATOR: char = ';';

/// The other run of a pair is a nested link itself, so it comes last and takes the rest of the scene.
const BESIDE: &str = ";beside=";

/// A sequence of runs to present.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Talk {
    pub scenes: Vec<Scene>,
    pub language: Option<Language>,
    pub theme: Option<Theme>,
}

/// One run of a talk.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The scene's text in the talk's link.
    text: String,
    /// The error is a sentence.
    pub link: Result<Box<Link>, Text>,
}

impl Scene {
    /// A run as a scene, without its display options.
    pub fn of(link: &Link) -> Scene {
        let link = without_display_options(link.clone());
        let text = link.to_string();
        let nested = text.split_once('/').map_or(text.as_str(), |(_, nested)| nested);

        let mut parts: Vec<&str> = nested.split(['?', '&']).collect();
        if let Some(position) = parts.iter().position(|part| part.starts_with(&BESIDE[1..])) {
            parts[position..].rotate_left(1);
        }
        Scene { text: parts.join(&SEPARATOR.to_string()), link: Ok(Box::new(link)) }
    }

    fn read(text: &str, catalogue: Catalogue) -> Scene {
        let (own, beside) = text.split_at(text.find(BESIDE).unwrap_or(text.len()));
        let (id, parts) = own.split_once(SEPARATOR).unwrap_or((own, ""));
        let query = parts.replace(SEPARATOR, "&") + &beside.replacen(SEPARATOR, "&", 1);
        match Link::read(&format!("{VERSION}/{id}?{}", query.trim_start_matches('&')), catalogue) {
            Ok(link) => Scene::of(&link),
            Err(bad) => {
                let part = &bad.part;
                let what = &bad.what.en;
                let what_zh = &bad.what.zh;
                Scene { text: text.to_owned(), link: Err(say!("“{part}”: {what}", "“{part}”：{what_zh}")) }
            }
        }
    }

    /// The title of its figure. It simulates the run.
    pub fn name(&self, _: Catalogue) -> Text {
        match &self.link {
            Ok(link) => Resolved::of(link, &ShownRun::of(link.scenario.clone())).title(),
            Err(_) => {
                let text = &self.text;
                say!("{text}", "{text}")
            }
        }
    }
}

/// It keeps its picture, and the other run if that is a pair.
fn without_display_options(mut link: Link) -> Link {
    if link.diagram() == Some(Picture::Pair) {
        link.picture = Some(Picture::Pair);
    } else {
        link.compare.clear();
        link.beside = None;
    }
    Link { view: Vec::new(), language: None, theme: None, note: None, ..link.unframed() }
}

impl Talk {
    /// Parses a talk's link.
    pub fn read(text: &str, catalogue: Catalogue) -> Read<Talk> {
        if text.len() > BYTES_MAX {
            let limit = BYTES_MAX / 1024;
            let fix = Text::new("Remove some scenes", "请减少场景数量");
            return Err(InputSlice::of(text).bad(say!("longer than {limit} KB", "长度超过 {limit} KB"), fix));
        }
        Talk::read_draft(text, catalogue)
    }

    /// Parses the user's own talk, which may have grown too long for a link.
    pub fn read_draft(text: &str, catalogue: Catalogue) -> Read<Talk> {
        let address = Address::of(text);
        Talk::of_address(&address, catalogue).map_err(|error| address.locate(error))
    }

    fn of_address(address: &Address, catalogue: Catalogue) -> Read<Talk> {
        let mut talk = Talk { language: address.language(), theme: address.theme(), ..Talk::default() };
        for pair in address.pairs() {
            let part = pair.whole;
            match pair.key.text() {
                "scene" if talk.scenes.len() == SCENES_MAX => {
                    let fix = Text::new("Remove the rest", "请删除多余的部分");
                    return Err(part.bad(say!("more than {SCENES_MAX} scenes", "场景超过 {SCENES_MAX} 个"), fix));
                }
                "scene" => talk.scenes.push(Scene::read(pair.value.text(), catalogue)),
                SLIDE => drop(pair.value.number(1, SCENES_MAX as u64)?),
                _ if pair.language().is_some() || pair.theme().is_some() => {}
                _ => {
                    let fix = Text::new(
                        "A talk accepts only scene=, slide=, lang= and theme=",
                        "讲解链接只支持 scene=、slide=、lang= 和 theme=",
                    );
                    return Err(part.bad(Text::new("invalid option", "选项无效"), fix));
                }
            }
        }
        if talk.scenes.is_empty() {
            let fix = Text::new("Add scene= and a scenario ID", "请添加 scene= 和场景 ID");
            return Err(InputSlice::of(address.text()).bad(Text::new("the talk has no scenes", "讲解中没有场景"), fix));
        }
        Ok(talk)
    }

    /// The scenes of a pasted link to a talk or to one run. The error is a sentence.
    pub fn scenes_of(text: &str, catalogue: Catalogue) -> Result<Vec<Scene>, Text> {
        if let Ok(Route::Talk) = Address::of(text).route() {
            return Talk::read(text, catalogue).map(|talk| talk.scenes).map_err(|bad| bad.sentence());
        }
        Link::read(text, catalogue).map(|link| vec![Scene::of(&link)]).map_err(|bad| bad.sentence())
    }
}

impl fmt::Display for Talk {
    /// Without the `#`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts: Vec<String> = self.scenes.iter().map(|scene| format!("scene={}", scene.text)).collect();
        match self.language {
            Some(Language::English) => parts.push("lang=en".to_owned()),
            Some(Language::SimplifiedChinese) => parts.push("lang=zh".to_owned()),
            None => {}
        }
        match self.theme {
            Some(Theme::Light) => parts.push("theme=light".to_owned()),
            Some(Theme::Dark) => parts.push("theme=dark".to_owned()),
            None => {}
        }
        write!(formatter, "{VERSION}/{NAME}?{}", parts.join("&"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::CATALOGUE;

    fn read(text: &str) -> Talk {
        Talk::read(text, CATALOGUE).unwrap_or_else(|bad| panic!("{}", bad.sentence()))
    }

    #[test]
    fn a_talk_round_trips() {
        let text = "1/talk?scene=errand&scene=errand;workers=3;crash=a@3ms;t=2ms&lang=zh";
        let talk = read(text);
        assert_eq!(talk.to_string(), text);
        let link = talk.scenes[1].link.as_ref().expect("a run");
        assert_eq!(link.to_string(), "1/errand?workers=3&crash=a@3ms&t=2ms");
    }

    #[test]
    fn a_scene_omits_display_options() {
        let link = Link::read("1/errand?beside=errand;workers=3&picture=steps&lang=en&embed=1&t=2ms", CATALOGUE)
            .expect("a link");
        let talk = Talk { scenes: vec![Scene::of(&link)], ..Talk::default() };
        assert_eq!(talk.to_string(), "1/talk?scene=errand;t=2ms;picture=steps");
    }

    #[test]
    fn a_scene_keeps_both_runs_of_a_pair() {
        let link = Link::read("1/errand?seed=3&beside=errand;workers=3;seed=4&t=2ms", CATALOGUE).expect("a link");
        let text = Talk { scenes: vec![Scene::of(&link)], ..Talk::default() }.to_string();
        assert_eq!(text, "1/talk?scene=errand;seed=3;t=2ms;picture=pair;beside=errand;seed=4;workers=3");

        let scene = read(&text).scenes.remove(0).link.expect("a run");
        assert_eq!((&scene.scenario, &scene.beside), (&link.scenario, &link.beside));
    }

    #[test]
    fn an_invalid_scene_keeps_its_position_and_reports_its_error() {
        let text = "1/talk?scene=errand&scene=errant;t=2ms&scene=errand";
        let talk = read(text);
        let why = talk.scenes[1].link.as_ref().expect_err("no such scenario");
        assert!(why.en.contains("errant"), "{why}");
        assert!(talk.scenes[0].link.is_ok() && talk.scenes[2].link.is_ok());
        assert_eq!(talk.to_string(), text, "an invalid scene is written back unchanged");
    }

    #[test]
    fn too_many_scenes_no_scenes_and_unknown_keys_are_rejected() {
        let many = |scenes: usize| format!("1/talk?{}", vec!["scene=errand"; scenes].join("&"));
        assert_eq!(read(&many(SCENES_MAX)).scenes.len(), SCENES_MAX);
        for invalid in [many(SCENES_MAX + 1), "1/talk".to_owned(), "1/talk?scene=errand&seed=7".to_owned()] {
            assert!(Talk::read(&invalid, CATALOGUE).is_err(), "{invalid}");
        }
    }

    #[test]
    fn pasted_links_become_scenes() {
        let count = |text: &str| Talk::scenes_of(text, CATALOGUE).map(|scenes| scenes.len());
        assert_eq!(count("https://example.org/faultline/#1/errand?t=2ms"), Ok(1));
        assert_eq!(count("https://example.org/#1/talk?scene=errand%3Bt=2ms&scene=errand&utm_source=mail"), Ok(2));
        assert!(count("nothing of the kind").is_err());
    }
}
