//! The report of a purchase benchmark.

use serde::Serialize;

use super::super::runner::LoadRun;
use super::super::stats::{self, LoadStats};
use super::audit::Audit;
use super::keys::Outcome;
use super::{BenchPurchaseArgs, Purchases};
use crate::ctl::context::Context;
use crate::ctl::error::CommandError;

/// What `-o json` shows.
#[derive(Debug, Serialize)]
pub struct Report {
    pub drop_id: String,
    pub profile: Profile,
    /// Acknowledged after the warm-up.
    pub purchases: u64,
    pub purchases_per_second: f64,
    #[serde(flatten)]
    pub figures: LoadStats,
    pub audit: Audit,
}

#[derive(Debug, Serialize)]
pub struct Profile {
    #[serde(flatten)]
    pub load: stats::Profile,
    pub buyers: usize,
    pub quantity: u32,
    pub units: Option<u64>,
    pub items: Option<u16>,
}

impl Report {
    pub fn new(args: &BenchPurchaseArgs, purchases: &Purchases, run: &LoadRun<Vec<Outcome>>, audit: Audit) -> Self {
        let figures = LoadStats::new(&purchases.load, run);
        Report {
            drop_id: purchases.drop_id.clone(),
            profile: Profile {
                load: stats::Profile::new(&purchases.load),
                buyers: purchases.tokens.len(),
                quantity: purchases.quantity,
                units: args.units,
                items: args.items,
            },
            purchases: run.counters.acknowledged,
            purchases_per_second: figures.per_second(run.counters.acknowledged),
            figures,
            audit,
        }
    }

    pub fn show(&self, context: &Context) -> Result<(), CommandError> {
        let buyers = format!("{} buyers", self.profile.buyers);
        let mut fields = vec![("drop", self.drop_id.clone()), ("load", self.profile.load.summary(&buyers))];
        fields.extend(self.figures.table_rows("purchases", self.purchases));
        fields.extend(self.audit_lines());
        Ok(context.output.record(self, fields)?)
    }

    fn audit_lines(&self) -> Vec<(&'static str, String)> {
        let audit = &self.audit;
        let Audit { keys, acknowledged, refused, unknown, .. } = audit;
        let mut lines =
            vec![("keys", format!("{keys}: {acknowledged} acknowledged, {refused} refused, {unknown} unknown"))];
        for node in &audit.nodes {
            let counts = format!("{} available, {} held, {} sold", node.available, node.held, node.sold);
            lines.push(("books", format!("{}: {counts} of {}", node.endpoint, node.stock)));
        }
        lines.extend(audit.not_asked.iter().map(|why| ("not asked", why.clone())));
        lines.extend(audit.findings.iter().map(|finding| ("wrong", finding.clone())));
        let nodes = audit.nodes.len();
        let verdict = match audit.passed {
            true => {
                format!("passed: {} keys checked at {nodes} nodes, the stock counts are correct", audit.keys_checked)
            }
            false => "FAILED".to_owned(),
        };
        lines.push(("audit", verdict));
        lines
    }
}
