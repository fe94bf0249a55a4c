//! The costs in both shops, sorted by their growth, and the targets that were missed.

use std::path::Path;

use anyhow::Context;
use serde::Serialize;

use super::features::{Action, Feature, RECEIPTS, SALES_CSV};
use super::seed::Size;
use super::timing::Cost;
use crate::RunArgs;
use crate::machine::Machine;
use crate::results::short;

/// The most CPU time that a page should take in the large shop.
const PAGE_TARGET_MS: f64 = 30.0;
/// The most that the file of receipts should cost, as a multiple of the CSV export.
const RECEIPTS_TARGET: f64 = 3.0;

#[derive(Debug, Serialize)]
pub struct Report {
    machine: Machine,
    commit: String,
    when: String,
    /// Each cost is the median of so many samples.
    rounds: u32,
    small: Size,
    large: Size,
    rows: Vec<Row>,
}

#[derive(Debug, Serialize)]
pub struct Row {
    name: String,
    #[serde(skip)]
    feature: Feature,
    small: Cost,
    large: Cost,
    /// The node's CPU time in the large shop, as a multiple of that in the small one.
    growth: f64,
}

impl Row {
    pub fn new(feature: &Feature, small: Cost, large: Cost) -> Self {
        Row { name: feature.name(), feature: *feature, small, large, growth: large.node_cpu_ms / small.node_cpu_ms }
    }

    fn cells(&self) -> Vec<String> {
        let Row { small, large, .. } = self;
        let mut cells = vec![small.node_cpu_ms, large.node_cpu_ms, self.growth, small.wall_ms, large.wall_ms];
        if matches!(self.feature.action, Action::Command(_)) {
            cells.extend([small.command_cpu_ms, large.command_cpu_ms]);
        }
        cells.into_iter().map(short).collect()
    }
}

impl Report {
    pub fn new(run: &RunArgs, small: Size, large: Size, mut rows: Vec<Row>) -> Self {
        rows.sort_by(|one, other| other.growth.total_cmp(&one.growth));
        let machine = Machine::read(&run.data);
        Report { machine, commit: run.commit.clone(), when: run.when.clone(), rounds: run.rounds, small, large, rows }
    }

    /// Prints the table and the targets, and writes `growth.json`.
    pub fn publish(&self, folder: &Path) -> anyhow::Result<()> {
        println!("\n{}\n{}", self.table(), self.targets());
        std::fs::create_dir_all(folder).with_context(|| format!("{} cannot be created", folder.display()))?;
        let file = folder.join("growth.json");
        std::fs::write(&file, serde_json::to_string_pretty(self)? + "\n")?;
        println!("{}", file.display());
        Ok(())
    }

    fn table(&self) -> String {
        let Report { machine, commit, when, rounds, .. } = self;
        let mut text = format!("{}\ncommit {commit}, {when}, medians of {rounds} samples, in ms\n", machine.summary());
        for (name, Size { products, orders, drops, codes }) in [("small", self.small), ("large", self.large)] {
            text +=
                &format!("{name}: {products} products, {orders} orders and followers, {drops} drops, {codes} codes\n");
        }

        let width = self.rows.iter().map(|row| row.name.len()).max().unwrap_or_default();
        let line = |name: &str, cells: &[String]| {
            cells.iter().fold(format!("{name:width$}"), |line, cell| format!("{line} {cell:>8}")) + "\n"
        };
        text += "\n";
        text += &line("", &["node CPU", "node CPU", "", "wall", "wall", "ctl CPU", "ctl CPU"].map(String::from));
        text += &line("", &["small", "large", "growth", "small", "large", "small", "large"].map(String::from));
        text.extend(self.rows.iter().map(|row| line(&row.name, &row.cells())));
        text
    }

    fn targets(&self) -> String {
        let mut text = String::new();
        if let (Some(receipts), Some(csv)) = (self.us_per_order(RECEIPTS), self.us_per_order(SALES_CSV)) {
            let ratio = receipts / csv;
            text += &format!("an order of the large shop takes {} µs in the file of receipts, ", short(receipts));
            text += &format!("and {} µs in the CSV export: {} ×\n", short(csv), short(ratio));
            if ratio > RECEIPTS_TARGET {
                text += &format!("MISSED: receipts cost over {RECEIPTS_TARGET} times as much as the CSV export\n");
            }
        }

        for row in &self.rows {
            if row.feature.is_page() && row.large.node_cpu_ms > PAGE_TARGET_MS {
                text +=
                    &format!("MISSED: {} takes {} ms, over {PAGE_TARGET_MS}\n", row.name, short(row.large.node_cpu_ms));
            }
        }
        text
    }

    /// The CPU time of a download for each order of the large shop, if it was measured.
    fn us_per_order(&self, download: &str) -> Option<f64> {
        let row = self.rows.iter().find(|row| matches!(row.feature.action, Action::Get(path) if path == download))?;
        Some(row.large.node_cpu_ms * 1e3 / f64::from(self.large.orders))
    }
}
