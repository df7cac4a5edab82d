//! Encodes a card as a PNG with four bits per pixel. A card has only the theme's flat colours and
//! their antialiased edges on the background.

use crate::compress;
use faultline_picture::svg::TOKENS;
use faultline_raster::Pixmap;
use png::{BitDepth, ColorType, Encoder, EncodingError, chunk};

/// The palette: theme colours, each with its opacities over the background in percent. The greys come first;
/// each further one would add about 8% to every card.
pub const RAMPS: [(&str, &[u32]); 16] = [
    ("surface", &[100]),
    ("ground", &[100]),
    ("rule", &[50]),
    ("muted", &[100]),
    ("ink", &[100]),
    ("request", &[100]),
    ("request-tint", &[100]),
    ("decision", &[100]),
    ("hold", &[100]),
    ("wait", &[100]),
    ("wait-tint", &[100]),
    ("violation", &[100]),
    ("violation-tint", &[100]),
    ("flash", &[100]),
    ("orange", &[100]),
    ("teal", &[100]),
];

/// The lookup table ignores this many low bits of each channel.
const IGNORED_BITS: usize = 3;
const LEVELS: usize = 256 >> IGNORED_BITS;

pub struct Palette {
    colours: Vec<[u8; 3]>,
    /// The index of the nearest colour, by red, green and blue level.
    nearest: Vec<u8>,
}

impl Palette {
    pub fn new() -> Palette {
        let ramp = |(name, opacities): (&'static str, &'static [u32])| {
            opacities.iter().map(move |&opacity| blend(token(name), opacity))
        };
        let colours: Vec<[u8; 3]> = RAMPS.into_iter().flat_map(ramp).collect();
        let nearest = (0..LEVELS.pow(3)).map(|cell| {
            let levels = [cell / LEVELS / LEVELS, cell / LEVELS % LEVELS, cell % LEVELS];
            let centre = levels.map(|level| (level << IGNORED_BITS) + (1 << IGNORED_BITS) / 2).map(|value| value as u8);
            (0..).zip(&colours).min_by_key(|(_, colour)| distance(**colour, centre)).map_or(0, |(index, _)| index)
        });
        Palette { nearest: nearest.collect(), colours }
    }

    fn index(&self, pixel: &[u8]) -> u8 {
        let level = |channel: usize| usize::from(pixel[channel]) >> IGNORED_BITS;
        self.nearest[(level(0) * LEVELS + level(1)) * LEVELS + level(2)]
    }

    /// The picture must be opaque and have an even width.
    pub fn encode(&self, pixmap: &Pixmap) -> Result<Vec<u8>, EncodingError> {
        let mut rows = Vec::new();
        for row in pixmap.data().chunks_exact(4 * pixmap.width() as usize) {
            // Filter type 0, none: differences between palette indices mean nothing.
            rows.push(0);
            rows.extend(row.as_chunks::<8>().0.iter().map(|pair| self.index(pair) << 4 | self.index(&pair[4..])));
        }
        let mut png = Vec::new();
        let mut encoder = Encoder::new(&mut png, pixmap.width(), pixmap.height());
        encoder.set_color(ColorType::Indexed);
        encoder.set_depth(BitDepth::Four);
        encoder.set_palette(self.colours.as_flattened());
        let mut writer = encoder.write_header()?;
        writer.write_chunk(chunk::IDAT, &compress::zlib(&rows))?;
        writer.finish()?;
        Ok(png)
    }
}

/// A colour over the background, at an opacity in percent.
fn blend(ink: [u8; 3], opacity: u32) -> [u8; 3] {
    let ground = token("surface");
    [0, 1, 2].map(|at| ((u32::from(ink[at]) * opacity + u32::from(ground[at]) * (100 - opacity)) / 100) as u8)
}

/// Weighs hue far above brightness: a grey line may get lighter or darker, but must not turn green.
fn distance(one: [u8; 3], other: [u8; 3]) -> i32 {
    let [red, green, blue] = [0, 1, 2].map(|channel| i32::from(one[channel]) - i32::from(other[channel]));
    (red + green + blue).pow(2) + 12 * ((red - green).pow(2) + (green - blue).pow(2) + (blue - red).pow(2))
}

/// A colour of the light theme.
fn token(name: &str) -> [u8; 3] {
    let (_, light, _) = TOKENS.iter().find(|(own, ..)| *own == name).expect("the theme has this colour");
    let [_, rgb @ ..] = u32::from_str_radix(&light[1..], 16).expect("theme colours are #RRGGBB").to_be_bytes();
    rgb
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_raster::IntSize;
    use png::{Decoder, Transformations};
    use std::io::Cursor;

    #[test]
    fn the_edges_of_grey_marks_stay_grey() {
        let palette = Palette::new();
        let greys = 5;
        for ink in ["rule", "loss", "muted", "ink"].map(token) {
            for opacity in 0..=100 {
                let index = palette.index(&blend(ink, opacity));
                assert!(index < greys, "{ink:?} at {opacity}% becomes {:?}", palette.colours[usize::from(index)]);
            }
        }
    }

    #[test]
    fn flat_colours_survive_exactly() {
        let palette = Palette::new();
        assert_eq!(palette.colours.len(), 16);
        let mut opaque = RAMPS.iter().filter(|(_, opacities)| opacities.contains(&100));
        assert!(opaque.all(|(name, _)| palette.colours.contains(&token(name))));
        let pixels = palette.colours.iter().flat_map(|&[red, green, blue]| [red, green, blue, 255]).collect();
        let png = palette.encode(&Pixmap::from_vec(pixels, IntSize::from_wh(2, 8).unwrap()).unwrap()).unwrap();
        let mut decoder = Decoder::new(Cursor::new(png));
        decoder.set_transformations(Transformations::EXPAND);
        let mut decoded = [0; 48];
        decoder.read_info().unwrap().next_frame(&mut decoded).unwrap();
        assert_eq!(decoded, palette.colours.as_flattened());
    }
}
