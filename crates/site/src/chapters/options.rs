//! The order in which a guess shows its options. Authors tend to write the right one last.

use faultline_chapters::{CHAPTERS, Chapter};
use faultline_index::interview::all_stops;
use faultline_text::Text;

/// The options as shown, each with its index in the chapter's file, under which a reader's guess is stored.
pub(crate) fn shown_options(chapter: &Chapter) -> Vec<(usize, &Text)> {
    // The positions are dealt out in turn, first along the interview path. Alphabetically, so that reading shows no cycle.
    let order = |chapter: &Chapter| (!is_on_path(chapter), chapter.id);
    let rank = CHAPTERS.iter().filter(|other| order(other) < order(chapter)).count();

    let guess = &chapter.guess;
    let mut options: Vec<_> = guess.options.iter().enumerate().collect();
    options.swap(guess.right, rank % guess.options.len());
    options
}

fn is_on_path(chapter: &Chapter) -> bool {
    all_stops().iter().any(|stop| stop.chapter == chapter.id)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// How often the right option is in each position.
    fn tally<'a>(chapters: impl Iterator<Item = &'a Chapter>) -> [usize; 3] {
        let mut counts = [0; 3];
        for chapter in chapters {
            let position = shown_options(chapter).iter().position(|(index, _)| *index == chapter.guess.right);
            counts[position.unwrap()] += 1;
        }
        counts
    }

    #[test]
    fn the_right_option_is_evenly_placed() {
        for counts in [tally(CHAPTERS.iter()), tally(CHAPTERS.iter().filter(|chapter| is_on_path(chapter)))] {
            assert!(counts.iter().max().unwrap() - counts.iter().min().unwrap() <= 1, "{counts:?}");
        }
    }
}
