//! The ledger of test runs: an append-only file, one JSON object per line, the same for real clusters
//! and simulations.

use std::fs::OpenOptions;
use std::io::Write;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use livedrop_harness::gateway::now_s;
use serde::{Deserialize, Serialize};

/// One run, or several of one kind.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct LedgerEntry {
    /// The tested commit, with `+` if there were uncommitted changes.
    pub commit: String,
    /// The time of its end, RFC 3339.
    pub when: String,
    /// The name of the run, by which it can be repeated.
    pub campaign: String,
    /// The seeds: one number, or `from-to`.
    pub seeds: String,
    pub operations: u64,
    pub faults: u64,
    /// `holds`, `broken`, `unproven` or `failed`.
    pub verdict: String,
    /// Figures and findings.
    pub details: serde_json::Value,
}

impl LedgerEntry {
    /// An entry with the current commit and time.
    pub fn new(campaign: &str, seeds: String, verdict: &str) -> Self {
        let when = jiff::Timestamp::from_second(now_s() as i64).map(|at| at.to_string()).unwrap_or_default();
        LedgerEntry {
            commit: commit(),
            when,
            campaign: campaign.to_owned(),
            seeds,
            operations: 0,
            faults: 0,
            verdict: verdict.to_owned(),
            details: serde_json::Value::Null,
        }
    }

    pub fn holds(&self) -> bool {
        self.verdict == "holds"
    }

    /// The number of its seeds.
    pub fn runs(&self) -> u64 {
        let ends = self.seeds.split_once('-').and_then(|(from, to)| Some((from.parse().ok()?, to.parse().ok()?)));
        ends.map_or(1, |(from, to): (u64, u64)| to + 1 - from)
    }

    /// Appends it to the file.
    pub fn append(&self, ledger: &Path) -> Result<()> {
        let mut line = serde_json::to_vec(self)?;
        line.push(b'\n');
        let file = OpenOptions::new().create(true).append(true).open(ledger);
        file.and_then(|mut file| file.write_all(&line)).with_context(|| format!("writing to {}", ledger.display()))
    }
}

/// All entries of the file; none if it does not exist.
pub fn read(ledger: &Path) -> Result<Vec<LedgerEntry>> {
    if !ledger.exists() {
        return Ok(Vec::new());
    }
    let text = std::fs::read_to_string(ledger).with_context(|| format!("reading {}", ledger.display()))?;
    let lines = text.lines().map(serde_json::from_str).collect::<Result<_, _>>();
    lines.with_context(|| format!("{} is not a ledger", ledger.display()))
}

/// The current commit, with `+` if there are uncommitted changes.
pub fn commit() -> String {
    let git = |arguments: &[&str]| {
        let output = Command::new("git").args(arguments).output().ok().filter(|output| output.status.success());
        output.map(|output| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    };
    let Some(commit) = git(&["rev-parse", "--short=10", "HEAD"]) else { return "unknown".to_owned() };
    let changes = git(&["status", "--porcelain", "--untracked-files=no", "--", ":/"]);
    let is_changed = changes.is_none_or(|changes| !changes.is_empty());
    format!("{commit}{}", if is_changed { "+" } else { "" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_round_trip() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("LEDGER.jsonl");
        assert_eq!(read(&path).unwrap(), []);
        let lines =
            [LedgerEntry::new("kill-one", "7".into(), "holds"), LedgerEntry::new("chaos", "1-20".into(), "broken")];
        lines.iter().for_each(|line| line.append(&path).unwrap());
        assert_eq!(read(&path).unwrap(), lines);
        assert!(lines[0].when.starts_with("20"), "{}", lines[0].when);
    }
}
