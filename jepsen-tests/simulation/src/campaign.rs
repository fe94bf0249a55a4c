//! Runs one seed in this process, or many in a process each, so that runs cannot influence each other.

use std::io::Write;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use anyhow::Context;
use serde_json::{Value, json};

use crate::ledger::{LedgerArgs, RunSummary};
use crate::{libc_overrides, simulation};

/// Seeds after which a campaign writes a ledger entry.
const SEEDS_PER_REPORT: u64 = 1_000;
/// One seed in so many is run twice, to check that the simulation is deterministic.
const REPEAT_EVERY: u64 = 50;

/// Real seconds after which a seed counts as hung. One usually takes a few seconds.
const SECONDS_MAX: u32 = 300;

/// Runs one seed. Fails when an invariant is violated.
pub fn run_here(seed: u64, verbose: bool) -> anyhow::Result<()> {
    let memory = Path::new("/dev/shm");
    let base = if memory.is_dir() { memory.to_owned() } else { std::env::temp_dir() };
    let root = base.join(format!("livedrop-simulation-{}", std::process::id()));
    // Left by an earlier process with the same id, which was killed.
    std::fs::remove_dir_all(&root).ok();
    std::fs::create_dir(&root).context("creating a directory for the simulated disks")?;
    if verbose {
        let filter = tracing_subscriber::EnvFilter::from_default_env();
        tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).init();
    }
    exit_on_panic(root.clone());
    // A trace may wait for its reader.
    if !verbose {
        libc_overrides::end_process_after(SECONDS_MAX);
    }
    libc_overrides::enable(seed);
    // A new thread has no random state yet.
    let run = std::thread::spawn({
        let root = root.clone();
        move || simulation::run(seed, &root, verbose)
    });
    let output = run.join();
    std::fs::remove_dir_all(&root).ok();
    let report = output.map_err(|_| anyhow::anyhow!("the simulation itself panicked"))??;
    let broken =
        report.broken.as_ref().map(|broken| json!({ "invariant": broken.invariant, "details": broken.details }));
    let line = json!({
        "seed": seed,
        "broken": broken,
        "operations": report.operations,
        "faults": report.faults,
        "entries": report.entries,
        "lasted_ms": report.simulated_ms,
        "trace": format!("{:016x}", report.trace),
    });
    writeln!(std::io::stdout(), "{line}")?;
    anyhow::ensure!(report.broken.is_none(), "seed {seed} violated an invariant");
    Ok(())
}

/// Ends the process at the first panic, as the server does. Otherwise Tokio would catch a panic in a node's task, and the
/// run would continue in a state that no real node can reach.
fn exit_on_panic(root: PathBuf) {
    let print = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        print(panic);
        std::fs::remove_dir_all(&root).ok();
        std::process::exit(101);
    }));
}

/// The result of a seed's process.
#[derive(Debug)]
pub struct SeedResult {
    /// None if the process ended without a report.
    pub report: Option<Value>,
    /// Why it failed, if it did.
    pub failure: Option<String>,
}

/// Runs one seed in a process of its own, with additional arguments.
///
/// Errors: the process could not be started, or hung.
pub fn run_process(seed: u64, more: &[&str]) -> anyhow::Result<SeedResult> {
    let program = std::env::current_exe()?;
    let output = Command::new(program).arg("one").arg(seed.to_string()).args(more).stderr(Stdio::piped()).output()?;
    anyhow::ensure!(output.status.signal() != Some(libc::SIGALRM), "it did not end within {SECONDS_MAX} s");
    let report: Option<Value> = serde_json::from_slice(&output.stdout).ok();
    let failed = (!output.status.success()).then(|| match &report {
        Some(report) => report["broken"].to_string(),
        None => String::from_utf8_lossy(&output.stderr).into_owned(),
    });
    Ok(SeedResult { report, failure: failed })
}

#[derive(clap::Args)]
pub struct CampaignArgs {
    /// The first seed. By default a campaign with a ledger continues after the last seed run on this commit.
    #[arg(long)]
    from: Option<u64>,
    #[arg(long, default_value_t = 100)]
    seeds: u64,
    /// Number of parallel processes.
    #[arg(long, default_value_t = 1)]
    jobs: usize,
    #[command(flatten)]
    ledger: LedgerArgs,
}

#[derive(Default)]
struct Totals {
    operations: u64,
    faults: u64,
    simulated_ms: u64,
    repeated: u64,
    failed: Vec<String>,
}

impl CampaignArgs {
    /// Runs the seeds. Fails when an invariant was violated or a seed was not deterministic.
    pub fn run(&self) -> anyhow::Result<()> {
        let first = self.from.unwrap_or_else(|| self.ledger.last_seed("simulation").map_or(1, |last| last + 1));
        let (mut next, end, mut failed) = (first, first + self.seeds, Vec::new());
        while next < end {
            let until = end.min(next + SEEDS_PER_REPORT);
            let began = Instant::now();
            let sums = self.run_seeds(next, until);
            let took = began.elapsed().as_secs_f64();
            let Totals { operations, faults, simulated_ms: lasted_ms, repeated: twice, .. } = sums;
            println!(
                "seeds {next} to {}: {:.0} per minute, {operations} operations, {faults} faults, {} s simulated, {twice} \
                 run twice, {} failed",
                until - 1,
                (until - next) as f64 * 60.0 / took,
                lasted_ms / 1000,
                sums.failed.len()
            );
            self.ledger.record(&RunSummary {
                campaign: "simulation",
                seeds: format!("{next}-{}", until - 1),
                operations,
                faults,
                failed: &sums.failed,
                details: json!({ "simulated_s": lasted_ms / 1000, "run_twice": twice }),
            })?;
            failed.extend(sums.failed);
            next = until;
        }
        anyhow::ensure!(
            failed.is_empty(),
            "{} seeds failed (`livedrop-simulation one SEED --trace` shows how):\n{}",
            failed.len(),
            failed.join("\n")
        );
        Ok(())
    }

    fn run_seeds(&self, from: u64, until: u64) -> Totals {
        let (next, sums) = (AtomicU64::new(from), Mutex::new(Totals::default()));
        let work = || {
            loop {
                let seed = next.fetch_add(1, Ordering::Relaxed);
                if seed >= until {
                    return;
                }
                let output = run_process(seed, &[]);
                let second = (seed % REPEAT_EVERY == 0).then(|| run_process(seed, &[]));
                let mut sums = sums.lock().unwrap_or_else(PoisonError::into_inner);
                sums.add(seed, output, second);
            }
        };
        std::thread::scope(|scope| (0..self.jobs).for_each(|_| drop(scope.spawn(work))));
        sums.into_inner().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Totals {
    fn add(&mut self, seed: u64, first: anyhow::Result<SeedResult>, repeated: Option<anyhow::Result<SeedResult>>) {
        let result = match first {
            Ok(result) => result,
            Err(error) => return self.failed.push(format!("seed {seed}: {error}")),
        };
        let number = |name: &str| result.report.as_ref().and_then(|report| report[name].as_u64()).unwrap_or_default();
        self.operations += number("operations");
        self.faults += number("faults");
        self.simulated_ms += number("lasted_ms");
        if let Some(why) = &result.failure {
            eprintln!("seed {seed}: {why}");
            self.failed.push(format!("seed {seed}: {why}"));
        }
        if let Some(second) = repeated {
            self.repeated += 1;
            if second.map_or(None, |second| second.report) != result.report {
                self.failed.push(format!("seed {seed} is not deterministic"));
            }
        }
    }
}
