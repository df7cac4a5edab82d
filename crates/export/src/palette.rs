//! Colour quantization for GIFs. The few flat colours are kept exactly; rare anti-aliasing shades map to their nearest
//! neighbour.

use std::collections::BTreeMap;

/// Red, green, blue.
pub type Colour = [u8; 3];

/// The most colours that a GIF's palette holds.
const COLOURS_MAX: usize = 256;

/// An indexed colour table.
pub struct Palette(Vec<Colour>);

impl Palette {
    /// The `always` colours, then the picture's most frequent ones. Ties go to the darker colour.
    pub fn of(pixels: &[u8], always: &[Colour]) -> Palette {
        let mut counts: BTreeMap<Colour, u32> = BTreeMap::new();
        for run in colours(pixels).collect::<Vec<_>>().chunk_by(|a, b| a == b) {
            *counts.entry(run[0]).or_default() += run.len() as u32;
        }
        let mut palette = always.to_vec();
        let mut others: Vec<(Colour, u32)> = counts.into_iter().filter(|(own, _)| !always.contains(own)).collect();
        others.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        palette.extend(others.into_iter().map(|(colour, _)| colour).take(COLOURS_MAX - always.len()));
        Palette(palette)
    }

    /// The palette as RGB triples.
    pub fn bytes(&self) -> Vec<u8> {
        self.0.iter().flatten().copied().collect()
    }

    /// Maps each pixel to the index of the nearest colour.
    pub fn indices(&self, pixels: &[u8]) -> Vec<u8> {
        let mut known: BTreeMap<Colour, u8> = self.0.iter().copied().zip(0..=u8::MAX).collect();
        let mut last = (self.0[0], 0);
        let index = |colour| {
            if colour != last.0 {
                last = (colour, *known.entry(colour).or_insert_with(|| self.nearest(colour)));
            }
            last.1
        };
        colours(pixels).map(index).collect()
    }

    fn nearest(&self, colour: Colour) -> u8 {
        let distance =
            |other: &Colour| -> u32 { colour.iter().zip(other).map(|(a, b)| u32::from(a.abs_diff(*b)).pow(2)).sum() };
        // A palette has at most 256 entries.
        self.0.iter().zip(0..=u8::MAX).min_by_key(|(other, _)| distance(other)).map_or(0, |(_, index)| index)
    }
}

/// The colours of RGBA pixels, ignoring alpha.
fn colours(pixels: &[u8]) -> impl Iterator<Item = Colour> {
    pixels.as_chunks::<4>().0.iter().map(|pixel| [pixel[0], pixel[1], pixel[2]])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frequent_colours_are_kept_and_rare_ones_map_to_the_nearest() {
        let mut pixels = [1, 1, 1, 255].repeat(9);
        for grey in 0..=255u8 {
            pixels.extend([grey, grey, 200, 255].repeat(if grey == 7 { 1 } else { 2 }));
        }
        let palette = Palette::of(&pixels, &[[250, 0, 0]]);
        assert_eq!(palette.bytes().len(), 3 * COLOURS_MAX);
        assert_eq!(palette.0[..2], [[250, 0, 0], [1, 1, 1]]);
        let indices = palette.indices(&pixels);
        let seen = |pixel: usize| palette.0[usize::from(indices[pixel])];
        assert_eq!(seen(0), [1, 1, 1]);
        // The rare colour is not in the palette, and maps to a neighbour.
        assert!(!palette.0.contains(&[7, 7, 200]));
        assert_eq!(seen(9 + 14), [6, 6, 200]);
        assert_eq!(seen(9 + 15), [8, 8, 200]);
    }
}
