//! The faces that text is drawn in. Of the fonts that a picture names, only `monospace` and the weight count.

use resvg::usvg::fontdb::{Database, FaceInfo, Family, ID, Query, Source, Weight};
use resvg::usvg::{Font, FontFamily, FontResolver};
use std::fs;
use std::sync::Arc;

pub(crate) const SANS: &str = "DejaVu Sans";
const MONOSPACE: &str = "DejaVu Sans Mono";
/// In order of preference.
const CHINESE: [&str; 7] = [
    "PingFang SC",
    "Microsoft YaHei",
    "Noto Sans CJK SC",
    "Noto Sans SC",
    "Source Han Sans SC",
    "WenQuanYi Micro Hei",
    "WenQuanYi Zen Hei",
];

pub(crate) struct Faces {
    /// It has no other face, so no installed font can stand in for one of these.
    pub database: Arc<Database>,
    pub chinese_family: Option<&'static str>,
}

impl Faces {
    pub fn with(system: &Database) -> Faces {
        let mut database = Database::new();
        for bytes in [dejavu::sans::regular(), dejavu::sans::bold(), dejavu::sans_mono::regular()] {
            database.load_font_source(Source::Binary(Arc::new(bytes)));
        }

        let chinese_family = CHINESE.into_iter().find(|family| copy_family(system, family, &mut database));
        Faces { database: Arc::new(database), chinese_family }
    }

    pub fn resolver(&self) -> FontResolver<'_> {
        FontResolver {
            select_font: Box::new(|font, _| self.select(font)),
            select_fallback: Box::new(|_, tried, _| self.fallback(tried)),
        }
    }

    fn select(&self, font: &Font) -> Option<ID> {
        let family = if font.families().contains(&FontFamily::Monospace) { MONOSPACE } else { SANS };
        find(&self.database, family, Weight(font.weight()))
    }

    /// The next face to try, in the weight of the first.
    fn fallback(&self, tried: &[ID]) -> Option<ID> {
        let weight = self.database.face(*tried.first()?)?.weight;
        let families = [SANS].into_iter().chain(self.chinese_family);
        families.filter_map(|family| find(&self.database, family, weight)).find(|face| !tried.contains(face))
    }
}

fn find(database: &Database, family: &str, weight: Weight) -> Option<ID> {
    database.query(&Query { families: &[Family::Name(family)], weight, ..Query::default() })
}

/// Copies a family's regular and bold face, and returns whether there is any.
fn copy_family(system: &Database, family: &str, database: &mut Database) -> bool {
    let mut ids: Vec<ID> =
        [Weight::NORMAL, Weight::BOLD].into_iter().filter_map(|weight| find(system, family, weight)).collect();
    ids.dedup();

    let mut has_any = false;
    for id in ids {
        if let Some(face) = system.face(id).and_then(in_memory) {
            database.push_face_info(face);
            has_any = true;
        }
    }
    has_any
}

/// Reads a face's file once. Otherwise it is mapped and unmapped for every glyph.
fn in_memory(face: &FaceInfo) -> Option<FaceInfo> {
    let mut face = face.clone();
    if let Source::File(path) = &face.source {
        face.source = Source::Binary(Arc::new(fs::read(path).ok()?));
    }
    Some(face)
}
