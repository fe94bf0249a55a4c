use std::future::{pending, ready};

use futures_util::FutureExt;
use tokio::sync::oneshot;

use super::*;

/// The log index that it was rendered at.
struct Rendered(u64);

impl Cacheable for Rendered {
    fn bytes(&self) -> usize {
        4_000
    }
}

const HOME: Key = (Language::English, Subject::Home);

fn at(ms: i64, applied: u64) -> Lookup {
    Lookup { now: Timestamp::from_millisecond(ms).expect("a time"), applied, min_index: None }
}

fn view(cache: &PageCache, key: Key, lookup: Lookup) -> u64 {
    let render = ready(Ok::<_, ()>(Rendered(lookup.applied)));
    cache.get_or_render(key, lookup, render).now_or_never().expect("it waits for nothing").expect("it is rendered").0
}

#[test]
fn a_page_that_few_look_at_is_never_behind() {
    let cache = PageCache::new(1 << 20);
    assert_eq!([1, 1, 2, 2, 3].map(|applied| view(&cache, HOME, at(0, applied))), [1, 1, 2, 2, 3]);
    assert_eq!(cache.stats().renders, 3);
    for ms in [AGE_MAX_MS, -AGE_MAX_MS] {
        assert!(cache.get::<Rendered>(&HOME, at(ms, 3)).is_none(), "the time in it is wrong by now");
    }
}

#[test]
fn a_page_in_demand_is_rendered_once_per_interval_and_is_never_further_behind() {
    let cache = PageCache::new(1 << 20);
    // One log entry and one view in each millisecond.
    for ms in 0..10_000 {
        let shown = view(&cache, HOME, at(ms, ms as u64));
        assert!(ms - (shown as i64) < INTERVAL_MS, "{shown} at {ms}");
    }
    assert!(cache.stats().renders <= (10_000 / INTERVAL_MS + BURST) as u64);
}

#[test]
fn visitors_see_their_own_writes_in_a_page_in_demand() {
    let cache = PageCache::new(1 << 20);
    (1..=20).for_each(|applied| _ = view(&cache, HOME, at(0, applied)));
    assert_eq!(view(&cache, HOME, at(0, 20)), BURST as u64);
    assert_eq!(view(&cache, HOME, Lookup { min_index: Some(19), ..at(0, 20) }), 20);
    assert_eq!(view(&cache, HOME, at(INTERVAL_MS, 21)), 21, "that render does not delay the next one");
}

#[tokio::test]
async fn one_task_renders_while_the_others_wait() {
    let cache = PageCache::new(1 << 20);
    let (finish, finished) = oneshot::channel();
    let first = cache.get_or_render(HOME, at(0, 1), finished);
    let second = cache.get_or_render(HOME, at(0, 1), ready(Ok::<_, ()>(Rendered(2))));
    let (first, second, _) = tokio::join!(biased; first, second, async { finish.send(Rendered(1)) });
    assert_eq!((first.ok().map(|it| it.0), second.ok().map(|it| it.0), cache.stats().renders), (Some(1), Some(1), 1));
}

#[tokio::test]
async fn those_who_wait_for_a_cancelled_render_render_for_themselves() {
    let cache = PageCache::new(1 << 20);
    let mut first = Box::pin(cache.get_or_render(HOME, at(0, 1), pending::<Result<Rendered, ()>>()));
    let mut second = Box::pin(cache.get_or_render(HOME, at(0, 1), ready(Ok::<_, ()>(Rendered(2)))));
    assert!((&mut first).now_or_never().is_none() && (&mut second).now_or_never().is_none());
    drop(first);
    assert_eq!(second.await.map(|it| it.0), Ok(2));
    assert!(cache.rendering().is_empty());
}

#[test]
fn the_cache_stays_within_its_limit() {
    const LIMIT: u64 = 1 << 20;
    let cache = PageCache::new(LIMIT as usize);
    for (number, language) in (0..10_000).zip(Language::ALL.into_iter().cycle()) {
        view(&cache, (language, Subject::Drop(format!("drp_{number}"))), at(0, 1));
        assert!(cache.stats().bytes <= LIMIT);
    }
    assert!(cache.stats().bytes > LIMIT / 2, "most of the limit is used");
}

#[test]
fn without_a_size_nothing_is_cached() {
    let cache = PageCache::new(0);
    assert_eq!([1, 1].map(|applied| view(&cache, HOME, at(0, applied))), [1, 1]);
    assert_eq!((cache.stats().renders, cache.stats().bytes), (2, 0));
}
