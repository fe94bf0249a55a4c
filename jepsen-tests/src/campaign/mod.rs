//! Runs rounds: each has a new cluster, constant load and one kind of fault, and ends with all checkers.

mod background_load;
mod files;
mod mail;
mod probes;
mod round;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use livedrop_harness::history::{FaultEffect, History};
use serde_json::json;

use crate::checker::Verdict;
use crate::edn;
use crate::ledger::{self, LedgerEntry};
use crate::nemesis::Nemesis;
use crate::network::Network;
use crate::page;

/// The parameters of a round.
#[derive(Debug, Clone)]
pub struct Round {
    pub nemesis: Nemesis,
    pub nodes: usize,
    pub duration: Duration,
    /// Purchases per second of the hot drop, without those of the small drops.
    pub rate: usize,
    pub seed: u64,
}

/// The result of a round.
pub struct RoundResult {
    pub round: Round,
    pub commit: String,
    pub verdicts: Vec<(&'static str, Verdict)>,
    pub history: History,
}

impl Round {
    /// Its name in the ledger.
    pub fn name(&self) -> String {
        format!("jepsen {} on {} nodes", self.nemesis.name(), self.nodes)
    }

    /// Whether an entry of the ledger says that such a round has passed, and did not last shorter.
    fn is_covered_by(&self, entry: &LedgerEntry) -> bool {
        let seconds = entry.details["seconds"].as_u64();
        entry.campaign == self.name() && entry.holds() && seconds >= Some(self.duration.as_secs())
    }

    /// The command that repeats it.
    pub fn command(&self) -> String {
        let Round { nodes, duration: lasts, rate, seed, .. } = self;
        let (nemesis, seconds) = (self.nemesis.name(), lasts.as_secs());
        format!(
            "make jepsen JEPSEN=\"--nemesis {nemesis} --nodes {nodes} --seconds {seconds} --rate {rate} --seed {seed}\""
        )
    }
}

impl RoundResult {
    pub fn holds(&self) -> bool {
        self.verdicts.iter().all(|(_, verdict)| verdict.holds())
    }

    /// Its ledger entry.
    pub fn ledger_entry(&self) -> LedgerEntry {
        let is_broken = self.verdicts.iter().any(|(_, verdict)| matches!(verdict, Verdict::Broken { .. }));
        let verdict = match self.holds() {
            true => "holds",
            false if is_broken => "broken",
            false => "unproven",
        };
        let acknowledged = self.history.attempts().filter(|attempt| attempt.outcome.is_ok()).count();
        let lasted = self.history.attempts().map(|attempt| attempt.returned_ns).max().unwrap_or_default();
        let failed: Vec<String> = self
            .verdicts
            .iter()
            .filter(|(_, verdict)| !verdict.holds())
            .map(|(name, verdict)| format!("{name}: {verdict}"))
            .collect();
        LedgerEntry {
            operations: (self.history.attempts().count() + self.history.live_stock_reads().count()) as u64,
            faults: self.history.fault_periods().filter(|fault| fault.effect == FaultEffect::Installed).count() as u64,
            details: json!({
                "seconds": self.round.duration.as_secs(), "acknowledged": acknowledged,
                "acknowledged_per_second": (acknowledged as f64 / (lasted as f64 / 1e9).max(1.0)).round(),
                "failed": failed,
            }),
            ..LedgerEntry::new(&self.round.name(), self.round.seed.to_string(), verdict)
        }
    }
}

/// What the machine offers to clusters.
pub struct Environment {
    pub network: Arc<Network>,
    /// Whether nodes can have disks of their own.
    pub has_disks: bool,
}

/// Runs rounds and stores their results.
pub struct RoundRunner {
    /// The folder with a subfolder for each round, with its report and its history.
    pub folder: PathBuf,
    pub ledger: Option<PathBuf>,
    /// Whether histories are also written in Jepsen's EDN format.
    pub edn: bool,
}

impl RoundRunner {
    /// Whether this round has passed on this commit, by the ledger.
    pub fn has_passed(&self, round: &Round) -> Result<bool> {
        let Some(ledger) = &self.ledger else { return Ok(false) };
        let commit = ledger::commit();
        let is_known = commit != "unknown" && !commit.ends_with('+');
        let passed = |line: &LedgerEntry| line.commit == commit && round.is_covered_by(line);
        Ok(is_known && ledger::read(ledger)?.iter().any(passed))
    }

    /// Runs a round and writes its report, its history and its ledger entry. Fails if the round could not be completed.
    pub async fn run(&self, round: &Round, environment: &Environment) -> Result<(RoundResult, PathBuf)> {
        let folder = self.folder.join(format!("{}-{}", round.nemesis.name(), round.nodes));
        std::fs::create_dir_all(&folder)?;
        let judged = round::run(round, environment, &folder).await;
        if let (Some(ledger), Err(why)) = (&self.ledger, &judged) {
            let details = json!({ "failed": [format!("{why:#}")] });
            LedgerEntry { details, ..LedgerEntry::new(&round.name(), round.seed.to_string(), "failed") }
                .append(ledger)?;
        }
        let judged = judged?;
        let report = folder.join("report.html");
        std::fs::write(&report, page::render(&judged))?;
        let line = judged.ledger_entry();
        std::fs::write(folder.join(page::overview::LEDGER_ENTRY_FILE), serde_json::to_vec(&line)?)?;
        page::overview::write(&self.folder)?;
        if let Some(ledger) = &self.ledger {
            line.append(ledger)?;
        }
        if self.edn {
            edn::save(&judged.history, &folder.join("history.edn"))?;
        }
        Ok((judged, report))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_round_that_passed_and_lasted_as_long_counts() {
        let (nemesis, duration) = (Nemesis::KillOne, Duration::from_secs(60));
        let round = Round { nemesis, nodes: 3, duration, rate: 500, seed: 1 };
        let entry = |name: &str, seconds: u64, verdict: &str| LedgerEntry {
            details: json!({ "seconds": seconds }),
            ..LedgerEntry::new(name, "2".to_owned(), verdict)
        };
        assert!(round.is_covered_by(&entry(&round.name(), 60, "holds")));
        assert!(!round.is_covered_by(&entry(&round.name(), 12, "holds")));
        assert!(!round.is_covered_by(&entry(&round.name(), 60, "unproven")));
        assert!(!round.is_covered_by(&entry("jepsen kill-one on 5 nodes", 60, "holds")));
    }
}
