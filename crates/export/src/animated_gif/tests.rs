use super::*;
use crate::carrier;
use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, Picture};

/// The GIF of a link's timeline.
fn gif_of(text: &str) -> Result<GifLayout, Text> {
    let mut link = Link::read(text, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    link.picture = Some(Picture::Timeline);
    let run = ShownRun::of(link.scenario.clone());
    Export::of_shown(&run, &link).and_then(|export| GifLayout::of(&export))
}

fn timeline(gif: &GifLayout) -> &TimelineFrames {
    let Content::Timeline(timeline) = &gif.content else { panic!("the GIF shows Live") };
    timeline
}

/// A stand-in for the rendered sprite sheet, with a colour that varies by row and column.
fn painted(gif: &GifLayout) -> Vec<u8> {
    let pixel = |x: u32, y: u32| [(x % 15 * 17) as u8, (y % 15 * 17) as u8, 9, 255];
    (0..gif.height).flat_map(|y| (0..gif.width).flat_map(move |x| pixel(x, y))).collect()
}

fn file(mut cut: GifEncoder) -> Vec<u8> {
    while !cut.advance().unwrap() {}
    assert_eq!(cut.done(), cut.frames());
    cut.finish().unwrap()
}

fn cut(gif: GifLayout, repeats: bool) -> Vec<u8> {
    let pixels = painted(&gif);
    let (width, height) = (gif.width, gif.height);
    file(gif.cut(width, height, &pixels, "https://example.org/#1/2pc-all-yes", repeats).unwrap())
}

#[test]
fn the_playhead_advances_pauses_at_key_steps_and_ends_on_the_whole_run() {
    let gif = gif_of("1/2pc-coordinator-dies").unwrap();
    let frames = &timeline(&gif).frames;
    assert!(frames.windows(2).all(|pair| pair[0].at_ms < pair[1].at_ms));
    assert!(frames[..frames.len() - 1].windows(2).all(|pair| pair[0].hidden_from <= pair[1].hidden_from));
    let caption: Vec<Option<usize>> = frames.iter().map(|frame| frame.caption).collect();
    assert_eq!(caption.first(), Some(&None));
    assert!(caption.is_sorted());
    let last = frames.last().unwrap();
    assert_eq!((last.hidden_from, last.caption.is_some()), (None, true));
    // Frames at key steps last long enough to read.
    let rests = frames.windows(2).filter(|pair| pair[1].at_ms - pair[0].at_ms > 1_000.0).count();
    assert_eq!(rests, last.caption.unwrap() + 1);
}

#[test]
fn a_gif_opens_on_its_ending_and_lasts_about_twelve_seconds() {
    for link in ["1/kafka-replication-isr-shrinks", "1/redis-lock-pause", "1/2pc?orders=40&until=60s"] {
        let schedule = gif_of(link).unwrap().schedule;
        let hundredths: u16 = schedule.iter().map(|shown| shown.hundredths).sum();
        assert!(
            schedule.len() <= schedule::FRAMES_MAX && (1_000..=1_250).contains(&hundredths),
            "{link}: {hundredths}"
        );
        assert_eq!(schedule[0].frame, schedule[schedule.len() - 1].frame, "{link}");
        assert!(schedule[1..].is_sorted_by_key(|shown| shown.frame), "{link}");
    }
}

#[test]
fn a_gif_has_the_scale_of_its_bitmap() {
    for picture in ["timeline", "steps", "live"] {
        let (run, link) = crate::tests::made(&format!("1/2pc-all-yes?picture={picture}&play=-2ms"));
        let gif = GifLayout::of(&Export::of_shown(&run, &link).unwrap()).unwrap();
        let (width, height) = gif.frame_size();
        let size = (2 * gif.width, 2 * gif.height);
        let file = file(gif.cut(size.0, size.1, &vec![200; 4 * (size.0 * size.1) as usize], "", true).unwrap());

        let reader = gif::DecodeOptions::new().read_info(&file[..]).unwrap();
        assert_eq!((usize::from(reader.width()), usize::from(reader.height())), (2 * width, 2 * height), "{picture}");
    }
}

#[test]
fn a_gif_has_every_frame_and_ends_on_the_rendered_picture() {
    let gif = gif_of("1/2pc-all-yes").unwrap();
    let width = gif.width as usize;
    let lanes = timeline(&gif).lanes;
    let sentence = timeline(&gif).sentence;
    let frames = gif.frames();
    let last_caption = timeline(&gif).frames.last().unwrap().caption.unwrap();
    let pixels = painted(&gif);
    let file = cut(gif, false);
    assert!(file.windows(30).any(|bytes| bytes == b"https://example.org/#1/2pc-all"), "it carries its link");

    let mut reading = gif::DecodeOptions::new();
    reading.set_color_output(gif::ColorOutput::RGBA);
    let mut reader = reading.read_info(&file[..]).unwrap();
    assert_eq!((usize::from(reader.width()), usize::from(reader.height())), (width, lanes + sentence));
    assert_eq!(reader.repeat(), Repeat::Finite(0));
    let mut screen = vec![0; 4 * width * (lanes + sentence)];
    let mut read = 0;
    let mut hundredths = 0;
    while let Some(frame) = reader.read_next_frame().unwrap() {
        let row_bytes = 4 * usize::from(frame.width);
        for (row, pixels) in frame.buffer.chunks_exact(row_bytes).enumerate() {
            let start = 4 * ((usize::from(frame.top) + row) * width + usize::from(frame.left));
            screen[start..start + row_bytes].copy_from_slice(pixels);
        }
        read += 1;
        hundredths += u32::from(frame.delay);
    }
    assert_eq!(read, frames);
    assert!((1_000..5_000).contains(&hundredths), "{hundredths}");
    let lanes_bytes = 4 * width * lanes;
    assert_eq!(screen[..lanes_bytes], pixels[..lanes_bytes]);
    let caption = lanes_bytes + last_caption * 4 * width * sentence;
    assert_eq!(screen[lanes_bytes..], pixels[caption..caption + 4 * width * sentence]);
}

#[test]
fn every_key_step_has_its_own_cards_and_panel() {
    for link in ["1/zookeeper-lock-middle-dies", "1/2pc-all-yes"] {
        let gif = gif_of(link).unwrap();
        assert!(
            timeline(&gif).states.len() > 5 && timeline(&gif).states.iter().all(|patches| patches.len() == 2),
            "{link}"
        );
        assert_eq!(gif.sprite_sheet().matches("data-panel").count(), timeline(&gif).states.len() + 1, "{link}");
    }
}

#[test]
fn a_range_has_fewer_frames_and_too_long_a_range_is_rejected() {
    let frames = |link| gif_of(link).map(|gif| gif.frames());
    assert!(frames("1/2pc-all-yes?play=1ms-3ms").unwrap() < frames("1/2pc-all-yes").unwrap());
    assert!(frames("1/2pc?orders=640&until=10000s").is_ok(), "the cards and panels of many key steps fit");
    assert!(frames("1/2pc?orders=40&until=60s").unwrap() < 1_000, "of a long run the telling part");
    let sentence = frames("1/2pc?orders=800&until=10000s&play=0us-").expect_err("nobody watches that");
    assert!(sentence.en.contains("choose a shorter part"), "{sentence}");
}

#[test]
fn a_gif_can_loop_and_rejects_a_sprite_sheet_of_the_wrong_size() {
    let repeats = |file: &[u8]| file.windows(11).any(|bytes| bytes == b"NETSCAPE2.0");
    let short = || gif_of("1/2pc-all-yes?play=-1ms").unwrap();
    assert!(repeats(&cut(short(), true)));
    // Both embed the link.
    for file in [cut(short(), true), cut(short(), false)] {
        let link = carrier::read(&file, Catalogue(CATALOGUE)).unwrap();
        assert_eq!(link.to_string(), "1/2pc-all-yes");
    }
    assert!(!repeats(&cut(short(), false)));
    let (width, height) = (short().width, short().height);
    assert!(short().cut(width, height, &[0; 16], "", false).is_err());
    assert!(short().cut(1, 4, &[0; 16], "", false).is_err());
}
