use super::*;

#[test]
fn jobs_wait_in_order_for_a_worker() {
    let mut pool = Pool::new(2);
    assert_eq!(["a", "b", "c", "d"].map(|job| pool.offer(job)), [Some(0), Some(1), None, None]);
    assert_eq!(pool.start_next(), None);
    assert_eq!(pool.finish(1), Some("b"));
    assert_eq!(pool.start_next(), Some((1, "c")));
    assert_eq!(pool.waiting, ["d"]);
}

#[test]
fn merging_periods_preserves_a_steady_rate() {
    let mut rate = Rate::new(Span::millis(10));
    (0..60_000).for_each(|millis| rate.count(Instant::START + Span::millis(millis)));
    let points = rate.series(Text::NONE).points;
    assert!((100..200).contains(&points.len()));
    assert!(points.iter().all(|point| point.value == Some(1_000)));
    assert_eq!((rate.total(), rate.peak()), (60_000, 1_000));
}
