//! Runs a load on several threads, each with some of its connections.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread::JoinHandle;
use std::time::Duration;

use tokio::task::LocalSet;

use super::connection::Connection;
use super::counters::{Counters, LoadState};
use super::load::Load;
use super::progress::Progress;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;

/// The result of a load.
#[derive(Debug)]
pub struct LoadRun<T> {
    pub counters: Counters,
    /// The result of each connection, by its number.
    pub outcomes: Vec<T>,
    /// From the end of the warm-up to the last acknowledgement.
    pub measured: Duration,
    pub longest_gap: Duration,
    /// The CPU time of the generator; `None` where the system does not report it.
    pub cpu: Option<Duration>,
}

struct ThreadResult<T> {
    counters: Counters,
    /// The number of each connection and its result.
    outcomes: Vec<(usize, T)>,
    cpu: Option<Duration>,
}

/// Runs the load to its end, or until Ctrl-C. Each connection runs `work`.
pub async fn run<T, W>(load: &Arc<Load>, work: W) -> Result<LoadRun<T>, CommandError>
where
    T: Default + Clone + Send + 'static,
    W: AsyncFn(Connection) -> T + Clone + Send + 'static,
{
    let state = Arc::new(LoadState::new(load.warm_up, load.measured));
    let begin = |shard: usize| {
        let (load, state, work) = (load.clone(), state.clone(), work.clone());
        std::thread::Builder::new().name(format!("load-{shard}")).spawn(move || run_thread(shard, &load, &state, work))
    };
    let threads: Vec<JoinHandle<ThreadResult<T>>> =
        (0..load.threads).map(begin).collect::<Result<_, _>>().map_err(|error| {
            CommandError::new(Exit::Failed, "a thread cannot be started", error.to_string(), "use fewer --threads")
        })?;
    let progress = Progress::new(load);
    while !threads.iter().all(JoinHandle::is_finished) {
        tokio::select! {
            () = tokio::time::sleep(Duration::from_millis(100)) => progress.show(&state),
            _ = tokio::signal::ctrl_c() => state.stop.store(true, Ordering::Relaxed),
        }
    }
    progress.finish();
    let mut result = LoadRun {
        counters: Counters::new(),
        outcomes: vec![T::default(); load.connections],
        measured: state.measured(),
        longest_gap: state.longest_gap(),
        cpu: Some(Duration::ZERO),
    };
    for thread in threads {
        let thread_result = thread.join().expect("a thread of the load does not panic");
        result.counters.add(thread_result.counters);
        result.cpu = result.cpu.zip(thread_result.cpu).map(|(sum, more)| sum + more);
        for (connection, outcome) in thread_result.outcomes {
            result.outcomes[connection] = outcome;
        }
    }
    let limited = result.counters.rate_limited();
    if limited > 0 {
        print_note(&format!(
            "{limited} responses were 429: this measures the rate limits. Switch them off (limits.enabled = false), \
             on a cluster without customers"
        ));
    }
    Ok(result)
}

fn run_thread<T, W>(shard: usize, load: &Arc<Load>, state: &Arc<LoadState>, work: W) -> ThreadResult<T>
where
    T: 'static,
    W: AsyncFn(Connection) -> T + 'static,
{
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("the runtime can be started");
    let (counters, work) = (Rc::new(RefCell::new(Counters::new())), Rc::new(work));
    let connections = (shard..load.connections).step_by(load.threads);
    let outcomes = LocalSet::new().block_on(&runtime, async {
        let spawn = |number: usize| {
            let (connection, work) = (Connection::new(load, &counters, state, number), work.clone());
            (number, tokio::task::spawn_local(async move { work(connection).await }))
        };
        let running: Vec<_> = connections.map(spawn).collect();
        let mut outcomes = Vec::with_capacity(running.len());
        for (number, task) in running {
            outcomes.push((number, task.await.expect("a connection of the load does not panic")));
        }
        outcomes
    });
    let counters = counters.borrow().clone();
    ThreadResult { counters, outcomes, cpu: cpu_of_this_thread() }
}

/// The CPU time of this thread, on Linux.
fn cpu_of_this_thread() -> Option<Duration> {
    let text = std::fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    text.split_whitespace().next()?.parse().ok().map(Duration::from_nanos)
}
