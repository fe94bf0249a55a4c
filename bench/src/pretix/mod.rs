//! Compares Live Drops with [pretix](https://pretix.eu), a whole shop that people host themselves. Strangers go through the
//! pages of both, in turn, and every visit checks its result.

mod server;
mod visits;

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};

use crate::account::open_account;
use crate::cluster::Cluster;
use crate::pages::sale::open_drop;
use crate::processor::{self, Part};
use crate::results::Results;
use crate::shop::LONGEST_HOLD;
use crate::{RunArgs, interrupt};
use server::Pretix;
use visits::{Goal, Sale};

const OURS: &str = "Live Drops, through 3 nodes";
const PRETIX: &str = "pretix";
const GOALS: [Goal; 3] = [Goal::View, Goal::Hold, Goal::Order];
/// Twice the web workers of pretix, which keeps them busy. More visitors would make it slower, since those that wait for
/// its task queue keep asking.
const VISITORS_PER_CPU: usize = 4;
/// Long enough for every worker of pretix to have compiled its templates.
const WARM_UP: Duration = Duration::from_secs(10);
const IDLE_SAMPLE: Duration = Duration::from_millis(500);
/// A shop is idle once it uses less CPU time than this in a sample.
const IDLE_CPU_US: f64 = 100_000.0;
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);

pub fn run(run: &RunArgs) -> anyhow::Result<()> {
    let mut results = run.results("pretix");
    ensure!(
        !results.machine.has_data_in_memory(),
        "{} is in memory: choose a folder on a disk with --data DIR",
        run.data.display()
    );
    let cpus = results.machine.processors;
    let load = Load { visitors: VISITORS_PER_CPU * cpus, duration: run.duration() };
    let folder = run.data_folder()?;
    // It stays for all rounds, because it takes long to start. It does nothing while it waits.
    let mut pretix = Pretix::start(folder.path(), cpus, run.rounds as usize * (GOALS.len() + 1))?;
    for round in 1..=run.rounds {
        eprintln!("round {round} of {}", run.rounds);
        measure_ours(run, load, &mut results).context(OURS)?;
        let parts = pretix.parts();
        let measured = measure(PRETIX, &parts, || Ok(pretix.next_sale()), load, &mut results);
        measured.with_context(|| format!("pretix has failed, and printed:\n{}", pretix.logs()))?;
    }
    results.compare_with(&[OURS]);
    results.publish(&run.to)
}

#[derive(Clone, Copy)]
struct Load {
    visitors: usize,
    duration: Duration,
}

fn measure_ours(run: &RunArgs, load: Load, results: &mut Results) -> anyhow::Result<()> {
    let folder = run.data_folder()?;
    let cluster = Cluster::start(&run.bin, folder.path())?;
    let port = cluster.leader()?;
    let (_, creator) = open_account(port, "creator", "creator")?;
    let next_sale = || {
        let drop_id = open_drop(port, &creator, "Lantern", 1_000_000_000, LONGEST_HOLD)?;
        // A follower may not have the drop yet.
        for port in cluster.ports() {
            crate::http::Request::get(&format!("/v1/drops/{drop_id}?consistency=linearizable")).send(*port, 200)?;
        }
        Ok(Sale::LiveDrops { ports: cluster.ports().to_vec(), drop_id })
    };
    measure(OURS, &cluster.parts()?, next_sale, load, results)
}

/// Measures each goal on a sale of its own, since pretix counts the carts and orders of a sale for each new one.
fn measure(
    name: &str,
    parts: &[Part],
    mut next_sale: impl FnMut() -> anyhow::Result<Sale>,
    load: Load,
    results: &mut Results,
) -> anyhow::Result<()> {
    visit(&next_sale()?, Goal::Order, Load { duration: WARM_UP, ..load })?;
    for goal in GOALS {
        let sale = next_sale()?;
        wait_until_idle(parts)?;
        let began = Instant::now();
        let (mut times, spent) = processor::measure(parts, || visit(&sale, goal, load))?;
        let visits = times.len() as u64;
        let rate = visits as f64 / began.elapsed().as_secs_f64();
        times.sort_unstable();
        let median = times[times.len() / 2];
        let what = goal.name();
        eprintln!("  {name}: {rate:.1} {what} a second; µs for each: {}", spent.summary(visits));
        results.record(&format!("{what} a second"), name, rate);
        results.record(&format!("{what}, median in ms"), name, median.as_secs_f64() * 1e3);
        results.record(&format!("{what}, µs of all processes for each"), name, spent.each_us(visits).sum());
    }
    wait_until_idle(parts)
}

/// Sends one new visitor after another on each thread, at least one. Returns how long each visit took.
fn visit(sale: &Sale, goal: Goal, load: Load) -> anyhow::Result<Vec<Duration>> {
    let ends_at = Instant::now() + load.duration;
    let has_failed = AtomicBool::new(false);
    let visit_in_turn = |thread: usize| {
        let mut times = Vec::new();
        loop {
            interrupt::check()?;
            let began = Instant::now();
            sale.visit(goal, thread, times.len()).inspect_err(|_| has_failed.store(true, Ordering::Relaxed))?;
            times.push(began.elapsed());
            if Instant::now() >= ends_at || has_failed.load(Ordering::Relaxed) {
                return anyhow::Ok(times);
            }
        }
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..load.visitors).map(|thread| scope.spawn(move || visit_in_turn(thread))).collect();
        let mut times = Vec::new();
        for thread in threads {
            times.extend(thread.join().expect("a visitor does not panic")?);
        }
        Ok(times)
    })
}

/// Waits for work that a shop has put off, which would slow the next measurement.
fn wait_until_idle(parts: &[Part]) -> anyhow::Result<()> {
    let began = Instant::now();
    while began.elapsed() < IDLE_TIMEOUT {
        interrupt::check()?;
        let ((), spent) = processor::measure(parts, || {
            std::thread::sleep(IDLE_SAMPLE);
            Ok(())
        })?;
        if spent.each_us(1).sum::<f64>() < IDLE_CPU_US {
            return Ok(());
        }
    }
    eprintln!("  the shop is still busy after {IDLE_TIMEOUT:?}");
    Ok(())
}
