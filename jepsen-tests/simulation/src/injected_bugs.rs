//! Mutation testing: runs the simulation with each injected bug, and reports which seed detects it.

use std::time::Instant;

use anyhow::Context;
use livedrop_domain::checking::fault_injection::Bug;

use crate::campaign;

#[derive(clap::Args)]
pub struct InjectedBugsArgs {
    /// Number of seeds after which a bug counts as not detected.
    #[arg(long, default_value_t = 500)]
    budget: u64,
    /// Only these bugs.
    #[arg(long)]
    only: Vec<String>,
}

impl InjectedBugsArgs {
    /// Tries to detect every bug. Fails when one is not detected.
    pub fn run(&self) -> anyhow::Result<()> {
        let all: Vec<String> = Bug::ALL.iter().map(|bug| format!("{bug:?}")).collect();
        if let Some(unknown) = self.only.iter().find(|name| !all.contains(name)) {
            anyhow::bail!("no injected bug is called {unknown}");
        }
        println!("{HEADER}");
        let mut missed = 0;
        for bug in all {
            if !self.only.is_empty() && !self.only.contains(&bug) {
                continue;
            }
            let began = Instant::now();
            let by = self.detect(&bug)?;
            let took = began.elapsed().as_secs_f64();
            let line = match by {
                Some((seed, invariant)) => format!("| `{bug}` | {invariant} | {seed} | {took:.1} s |"),
                None => {
                    missed += 1;
                    format!("| `{bug}` | not in {} seeds | | {took:.0} s |", self.budget)
                }
            };
            println!("{line}");
        }
        anyhow::ensure!(missed == 0, "{missed} were not detected");
        Ok(())
    }

    /// The first seed that fails with the bug, and how. A seed that hangs, or also fails without it, is an error.
    fn detect(&self, bug: &str) -> anyhow::Result<Option<(u64, String)>> {
        for seed in 1..=self.budget {
            let result = campaign::run_process(seed, &["--bug", bug]).with_context(|| format!("{bug}, seed {seed}"))?;
            if result.failure.is_none() {
                continue;
            }
            if let Some(why) = campaign::run_process(seed, &[])?.failure {
                anyhow::bail!("seed {seed} also fails without a bug: {why}");
            }
            let invariant = result.report.as_ref().and_then(|report| report["broken"]["invariant"].as_str());
            return Ok(Some((seed, invariant.unwrap_or("the process panicked").to_owned())));
        }
        Ok(None)
    }
}

const HEADER: &str = "\
| bug | violated invariant | seed | after |
|---|---|---|---|";
