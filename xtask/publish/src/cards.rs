//! The preview cards that other sites show for a link to a scenario: `s/<id>/card.png`, and `s/<id>/zh/card.png` if this
//! machine has a Chinese font. Cards are cached by content, so a build renders only those that changed.

use crate::palette::{self, Palette};
use crate::{Outcome, unwritable};
use faultline_export::card;
use faultline_raster::{Font, Fonts};
use faultline_scenario::catalogue::Listed;
use faultline_scenario::run::Run;
use faultline_text::Language;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::{fs, io};

/// Which scenarios get a card.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Coverage {
    All,
    /// The first scenario of each protocol, for tests. The other cards are drawn as SVG, but not rendered.
    Sample,
}

/// Writes cards into a site, from any number of threads.
pub struct Cards<'a> {
    site: &'a Path,
    cache: &'a Path,
    coverage: Coverage,
    fonts: Fonts,
    palette: Palette,
    /// The cache files in use, and whether this build rendered them.
    used: Mutex<BTreeMap<PathBuf, bool>>,
}

impl<'a> Cards<'a> {
    pub fn new(site: &'a Path, cache: &'a Path, coverage: Coverage) -> Outcome<Cards<'a>> {
        fs::create_dir_all(cache).map_err(|error| unwritable(cache, &error))?;
        Ok(Cards {
            site,
            cache,
            coverage,
            fonts: Fonts::of_this_machine(),
            palette: Palette::new(),
            used: Mutex::default(),
        })
    }

    pub fn write(&self, listed: Listed, run: &Run) -> Outcome {
        let is_first = listed.protocol.first_entry().is_some_and(|first| first.id == listed.entry.id);
        for (language, under) in [(Language::English, ""), (Language::SimplifiedChinese, "zh/")] {
            let Some(font) = self.fonts.of(language) else { continue };
            let svg = card::write(listed, run, language);
            if self.coverage == Coverage::Sample && !is_first {
                continue;
            }
            let cached = self.cache.join(format!("{:016x}.png", key(&svg, font)));
            let is_new = !cached.is_file();
            if is_new {
                fs::write(&cached, self.render(&svg, font)?).map_err(|error| unwritable(&cached, &error))?;
            }
            let folder = self.site.join(format!("s/{}/{under}", listed.entry.id));
            let copied = fs::create_dir_all(&folder).and_then(|()| fs::copy(&cached, folder.join("card.png")));
            copied.map_err(|error| unwritable(&folder, &error))?;
            self.used.lock().unwrap_or_else(PoisonError::into_inner).insert(cached, is_new);
        }
        Ok(())
    }

    /// Removes unused cards from the cache, and returns a summary.
    pub fn finish(self) -> Outcome<String> {
        let used = self.used.into_inner().unwrap_or_else(PoisonError::into_inner);
        let prune = || -> io::Result<()> {
            for file in fs::read_dir(self.cache)?.collect::<io::Result<Vec<_>>>()? {
                if !used.contains_key(&file.path()) {
                    fs::remove_file(file.path())?;
                }
            }
            Ok(())
        };
        if self.coverage == Coverage::Sample {
            return Ok(format!("A sample of {} preview cards; `cargo xtask build` writes all", used.len()));
        }
        prune().map_err(|error| unwritable(self.cache, &error))?;
        let chinese = match self.fonts.of(Language::SimplifiedChinese) {
            Some(_) => "",
            None => "; no Chinese font is installed, so Chinese pages use the English cards",
        };
        let rendered = used.values().filter(|is_new| **is_new).count();
        Ok(format!("{} preview cards, {rendered} of them new{chinese}", used.len()))
    }

    fn render(&self, svg: &str, font: &Font) -> Outcome<Vec<u8>> {
        self.palette
            .encode(&font.render(svg, 1.0)?)
            .map_err(|error| format!("A card cannot be encoded as PNG: {error}."))
    }
}

/// The cache key of an SVG rendered in a font.
fn key(svg: &str, font: &Font) -> u64 {
    let mut hasher = DefaultHasher::new();
    (env!("CARGO_PKG_VERSION"), palette::RAMPS, &font.family, svg).hash(&mut hasher);
    hasher.finish()
}
