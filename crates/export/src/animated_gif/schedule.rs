//! Which frames a GIF has, and for how long. Chats refuse a longer one, and show only its first frame as a preview.

/// WeChat's limit.
pub(super) const FRAMES_MAX: usize = 300;
/// The first frame, all that moves, and the last frame.
const POSTER_MS: f64 = 1_000.0;
const MOVING_MS_MAX: f64 = 9_000.0;
const END_MS: f64 = 2_500.0;
/// Browsers slow shorter frames down.
const FRAME_MS_MIN: f64 = 40.0;

/// One frame of the file.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Shown {
    /// Among the animation's own frames.
    pub frame: usize,
    pub hundredths: u16,
}

/// For an animation whose frames begin at these times. `poster` is the one that makes sense alone.
pub(super) fn of(starts_ms: &[f64], poster: usize) -> Vec<Shown> {
    let Some((length_ms, moving)) = starts_ms.split_last() else { return Vec::new() };
    let scale = (MOVING_MS_MAX / length_ms).min(1.0);
    let hundredths = |ms: f64| (ms / 10.0).round() as u16;

    let mut shown = vec![Shown { frame: poster, hundredths: hundredths(POSTER_MS) }];
    let mut from_ms = 0.0;
    for (frame, until_ms) in starts_ms[1..].iter().map(|start_ms| start_ms * scale).enumerate() {
        // Of frames that follow each other too fast, the last is kept, because that may be a pause.
        if until_ms - from_ms >= FRAME_MS_MIN {
            shown.push(Shown { frame, hundredths: hundredths(until_ms) - hundredths(from_ms) });
            from_ms = until_ms;
        }
    }
    shown.push(Shown { frame: moving.len(), hundredths: hundredths(END_MS) });
    shown
}

const _: () = assert!((MOVING_MS_MAX / FRAME_MS_MIN) as usize + 2 <= FRAMES_MAX);
