//! The preview cards that other sites show for a link to a scenario: `s/<id>/card.png`, and `s/<id>/zh/card.png` if this
//! machine has a Chinese font. Cards are cached by content, so a build renders only those that changed.

use crate::palette::{self, Palette};
use crate::{Outcome, unwritable};
use faultline_export::card;
use faultline_figure::ShownRun;
use faultline_raster::{Font, Fonts};
use faultline_scenario::catalogue::Listed;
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

    pub fn write(&self, listed: Listed, run: &ShownRun) -> Outcome {
        let is_first = listed.protocol.scenarios().first().is_some_and(|first| first.id == listed.scenario_spec.id);
        for (language, under) in [(Language::English, ""), (Language::SimplifiedChinese, "zh/")] {
            let Some(font) = self.fonts.of(language) else { continue };
            let svg = card::write(listed, run, language);
            if self.coverage == Coverage::Sample && !is_first {
                continue;
            }

            let folder = self.site.join(format!("s/{}/{under}", listed.scenario_spec.id));
            fs::create_dir_all(&folder).map_err(|error| unwritable(&folder, &error))?;
            self.save(&svg, font, &folder.join("card.png"))?;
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

    /// Copies a card from the cache, or renders it.
    fn save(&self, svg: &str, font: &Font, file: &Path) -> Outcome {
        let cached = self.cache.join(format!("{:016x}.png", self.key(svg)));
        let is_new = !cached.is_file();
        if is_new {
            let rendered = font.render_checked(svg, 1.0)?;
            let png = self.palette.encode(&rendered.pixmap);
            let png = png.map_err(|error| format!("A card cannot be encoded as PNG: {error}."))?;
            fs::write(file, &png).map_err(|error| unwritable(file, &error))?;

            match rendered.warning {
                // It is not cached, so that every build repeats the warning.
                Some(warning) => eprintln!("warning: {}: {warning}", file.display()),
                None => fs::write(&cached, &png).map_err(|error| unwritable(&cached, &error))?,
            }
        } else {
            fs::copy(&cached, file).map_err(|error| unwritable(file, &error))?;
        }

        self.used.lock().unwrap_or_else(PoisonError::into_inner).insert(cached, is_new);
        Ok(())
    }

    /// The cache key of an SVG. A card in either language can have text in the font of the other.
    fn key(&self, svg: &str) -> u64 {
        let family = |language| self.fonts.of(language).map(|font| &font.family);
        let families = [Language::English, Language::SimplifiedChinese].map(family);
        let mut hasher = DefaultHasher::new();
        (env!("CARGO_PKG_VERSION"), palette::RAMPS, families, svg).hash(&mut hasher);
        hasher.finish()
    }
}
