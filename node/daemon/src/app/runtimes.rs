//! The threads of a node's two async runtimes.

use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;

use anyhow::Context;
use rustix::thread::{CpuSet, sched_getaffinity, sched_setaffinity};
use tokio::runtime::{Builder, Runtime};

/// A busy thread looks for ready sockets after every 61 tasks, and takes only so many. The rest of a crowd then waits in
/// the kernel, in order. In the run queue it would be ahead of each further step of the requests that have begun.
const IO_EVENTS_PER_TICK: usize = 16;

/// Consensus, the write path and the traffic between nodes.
pub fn start_consensus(threads: usize) -> anyhow::Result<Runtime> {
    builder("consensus", threads).build().context("starting the consensus threads")
}

/// Serves clients. With one thread per CPU, each of them stays on its own.
///
/// Threads that wake each other up tend to share a CPU, because Linux expects the caller to sleep soon. On a small
/// machine under load it does not look for an idle one then, and a seventh fewer purchases are sold.
pub fn start_http(threads: usize) -> anyhow::Result<Runtime> {
    // Some sandboxes do not say it.
    let allowed = sched_getaffinity(None).unwrap_or_else(|_| CpuSet::new());
    let cpus: Vec<usize> = (0..CpuSet::MAX_CPU).filter(|cpu| allowed.is_set(*cpu)).collect();
    let mut builder = builder("http", threads);
    builder.max_io_events_per_tick(IO_EVENTS_PER_TICK);
    if cpus.len() != threads {
        return builder.build().context("starting the http threads");
    }
    let (placed, workers) = mpsc::sync_channel(threads);
    let started = AtomicUsize::new(0);
    let place = move || {
        // The first threads are the workers. Those for blocking work come later, and go wherever there is room. They
        // would inherit the CPU of the worker that starts them.
        let cpu = cpus.get(started.fetch_add(1, Ordering::Relaxed));
        if let Err(error) = set_cpus(cpu.copied(), &allowed) {
            tracing::debug!(%error, ?cpu, "a thread may run on any CPU");
        }
        if cpu.is_some() {
            let _ = placed.send(());
        }
    };
    let runtime = builder.on_thread_start(place).build().context("starting the http threads")?;
    workers.iter().take(threads).for_each(drop);
    Ok(runtime)
}

fn builder(name: &str, threads: usize) -> Builder {
    let mut builder = Builder::new_multi_thread();
    builder.worker_threads(threads).thread_name(name).enable_all();
    builder
}

fn set_cpus(own: Option<usize>, allowed: &CpuSet) -> io::Result<()> {
    let mut cpus = *allowed;
    if let Some(own) = own {
        cpus.clear();
        cpus.set(own);
    }
    Ok(sched_setaffinity(None, &cpus)?)
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeSet, HashMap};
    use std::sync::{Arc, Mutex};
    use std::thread::ThreadId;

    use super::*;

    type Workers = Arc<Mutex<HashMap<ThreadId, Vec<usize>>>>;

    /// The CPUs of the calling thread.
    fn own_cpus() -> Vec<usize> {
        let set = sched_getaffinity(None).expect("Linux says so");
        (0..CpuSet::MAX_CPU).filter(|cpu| set.is_set(*cpu)).collect()
    }

    /// The CPUs of all workers, and those of a thread for blocking work.
    fn cpus_of(runtime: &Runtime, threads: usize) -> (BTreeSet<Vec<usize>>, Vec<usize>) {
        let workers = Workers::default();
        // Each task goes on until every worker has run one. It gives way instead of blocking its thread, because Tokio wakes
        // no other worker for the tasks behind a blocked one.
        let run_on_all = |workers: Workers| async move {
            loop {
                let seen = {
                    let mut workers = workers.lock().expect("no panic");
                    workers.insert(std::thread::current().id(), own_cpus());
                    workers.len()
                };
                match seen < threads {
                    true => tokio::task::yield_now().await,
                    false => break tokio::task::spawn_blocking(own_cpus).await.expect("no panic"),
                }
            }
        };
        let blocking = runtime.block_on(async {
            let tasks: Vec<_> = (0..threads).map(|_| tokio::spawn(run_on_all(workers.clone()))).collect();
            let mut blocking = Vec::new();
            for task in tasks {
                blocking = task.await.expect("no panic");
            }
            blocking
        });
        let workers = workers.lock().expect("no panic").values().cloned().collect();
        (workers, blocking)
    }

    #[test]
    fn each_worker_stays_on_its_own_cpu_and_blocking_work_goes_anywhere() {
        let all = own_cpus();
        let runtime = start_http(all.len()).expect("there are resources");
        let (workers, blocking) = cpus_of(&runtime, all.len());
        assert_eq!(workers, all.iter().map(|cpu| vec![*cpu]).collect());
        assert_eq!(blocking, all);
    }

    #[test]
    fn another_number_of_threads_is_left_to_linux() {
        let all = own_cpus();
        let runtime = start_http(all.len() + 1).expect("there are resources");
        assert_eq!(cpus_of(&runtime, all.len() + 1), (BTreeSet::from([all.clone()]), all));
    }
}
