//! The frames of Live. Its sprites overlap, so they are blended in RGBA before they are mapped to the palette.

use crate::palette::{Colour, Palette};
use faultline_picture::flow::Point;
use faultline_picture::live::figure::{Cell, Placement, Sheet};
use gif::Frame;

/// The palette's transparent entry: its index, and a colour that is far from any in a picture.
const UNCHANGED: (u8, Colour) = (1, [255, 0, 255]);

/// The colours of a sheet's pixels on the background.
pub(super) fn palette(pixels: &[u8], background: Colour) -> Palette {
    let painted = pixels.as_chunks::<4>().0.iter().filter(|pixel| pixel[3] > 0);
    let blended: Vec<u8> = painted.flat_map(|pixel| blend(pixel, &background)).collect();
    Palette::of(&blended, &[background, UNCHANGED.1])
}

/// The sheet's pixels, and how many of them it has for each of its own in one direction.
type Bitmap<'a> = (&'a [u8], usize);

/// A frame as RGBA pixels.
pub(super) fn compose(sheet: &Sheet, bitmap: Bitmap, frame: usize, [red, green, blue]: Colour) -> Vec<u8> {
    let mut canvas = [red, green, blue, u8::MAX].repeat(sheet.frame_size.0 * sheet.frame_size.1 * bitmap.1 * bitmap.1);
    for placement in &sheet.frames[frame] {
        if let Some(cell) = sheet.cells[placement.drawing] {
            draw(&mut canvas, sheet, bitmap, placement, cell);
        }
    }
    canvas
}

fn draw(canvas: &mut [u8], sheet: &Sheet, (pixels, scale): Bitmap, placement: &Placement, cell: Cell) {
    let [(width, height), source, size] =
        [sheet.frame_size, cell.corner, cell.size].map(|(x, y)| (x * scale, y * scale));
    let corner = (placement.at + cell.offset) * scale as f64;
    let left = corner.x.round() as isize;
    let top = corner.y.round() as isize;

    for (row, line) in pixels.chunks_exact(4 * sheet.size.0 * scale).skip(source.1).take(size.1).enumerate() {
        let Some(y) = row.checked_add_signed(top).filter(|y| *y < height) else { continue };
        let line = line.as_chunks::<4>().0.iter().skip(source.0).take(size.0);
        for (column, pixel) in line.enumerate().filter(|(_, pixel)| pixel[3] > 0) {
            let Some(x) = column.checked_add_signed(left).filter(|x| *x < width) else { continue };
            if placement.reveals(cell.offset + Point { x: column as f64, y: row as f64 } * (scale as f64).recip()) {
                let target = &mut canvas[4 * (y * width + x)..][..4];
                target.copy_from_slice(&blend(pixel, target));
            }
        }
    }
}

fn blend(over: &[u8], under: &[u8]) -> [u8; 4] {
    let alpha = u32::from(over[3]);
    let mix =
        |channel: usize| ((u32::from(over[channel]) * alpha + u32::from(under[channel]) * (255 - alpha)) / 255) as u8;
    [mix(0), mix(1), mix(2), u8::MAX]
}

/// Messages move all over the picture. The pixels between them compress best if they are transparent.
pub(super) fn clear_unchanged(frame: &mut Frame, previous: &[u8], width: usize) {
    frame.transparent = Some(UNCHANGED.0);
    let rows = frame.buffer.to_mut().chunks_exact_mut(frame.width.into());
    for (row, before) in rows.zip(previous.chunks_exact(width).skip(frame.top.into())) {
        for (pixel, before) in row.iter_mut().zip(before.iter().skip(frame.left.into())) {
            if pixel == before {
                *pixel = UNCHANGED.0;
            }
        }
    }
}
