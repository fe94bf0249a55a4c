//! The history of a run in the order of recording: one JSON object per line.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};

use crate::outcome::Outcome;

/// A record. Nodes are numbered from 1, as in the cluster's configuration; times are nanoseconds since the start of the
/// run, on one clock.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(tag = "record", rename_all = "snake_case")]
pub enum Record {
    Offer(Offer),
    Attempt(Attempt),
    Stock(StockRead),
    Key(KeyRead),
    Hash(HashRead),
    Fault(Fault),
    LiveStock(LiveStockRead),
    Swap(CompareAndSwap),
    FaultPeriod(FaultPeriod),
    Exit(ProcessExit),
    Recovery(Recovery),
    Probe(NodeProbe),
}

/// A drop was opened. A limit of 0 is none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Offer {
    pub drop_id: String,
    pub stock: u64,
    pub per_customer_limit: u64,
}

/// A request to buy. Several attempts with the same key are one purchase.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Attempt {
    pub drop_id: String,
    pub account: String,
    pub key: String,
    pub quantity: u64,
    pub node: usize,
    pub invoked_ns: u64,
    pub returned_ns: u64,
    pub outcome: Outcome,
}

/// One node's stock counts of a drop. `last` marks the final reads, with no request in flight.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct StockRead {
    pub drop_id: String,
    pub node: usize,
    pub stock: u64,
    pub available: u64,
    pub held: u64,
    pub sold: u64,
    pub last: bool,
}

/// One node's final result for a key: an order with its quantity, or none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct KeyRead {
    pub drop_id: String,
    pub account: String,
    pub key: String,
    pub node: usize,
    pub order: Option<FoundOrder>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundOrder {
    pub order_id: String,
    pub quantity: u64,
    /// The log index that decided it.
    pub index: u64,
}

/// One node's hash of the state at an index.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct HashRead {
    pub node: usize,
    pub index: u64,
    pub hash: String,
}

/// A node was stopped, killed or otherwise disturbed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Fault {
    pub what: String,
    pub node: usize,
    pub at_ns: u64,
}

/// A stock read during the run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct LiveStockRead {
    pub drop_id: String,
    pub node: usize,
    pub invoked_ns: u64,
    pub returned_ns: u64,
    /// Whether a linearizable read was requested.
    pub linearizable: bool,
    /// The log index that it reflects, as reported by the node.
    pub index: u64,
    pub available: u64,
    /// Held and sold.
    pub taken: u64,
}

/// A compare-and-swap of a value.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CompareAndSwap {
    pub register: String,
    pub node: usize,
    pub invoked_ns: u64,
    pub returned_ns: u64,
    pub expected: String,
    pub value: String,
    pub outcome: SwapOutcome,
}

/// The outcome of a compare-and-swap.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SwapOutcome {
    Done,
    /// The value was a different one, so nothing changed.
    Changed,
    /// Refused before it was proposed.
    Refused,
    Unknown,
}

/// A fault that lasted for some time.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FaultPeriod {
    pub nemesis: String,
    /// A description: which links, which file.
    pub what: String,
    pub nodes: Vec<usize>,
    pub began_ns: u64,
    pub ended_ns: u64,
    pub effect: FaultEffect,
}

/// Whether a fault took effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum FaultEffect {
    Installed,
    /// It is not possible here, or not now.
    Skipped {
        why: String,
    },
    /// It was injected, but without an observable effect.
    Indeterminate {
        why: String,
    },
}

/// A node's process exited by itself.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ProcessExit {
    pub node: usize,
    pub at_ns: u64,
    pub how: String,
    /// Whether an injected fault explains it: a node whose disk fails must stop.
    pub expected: bool,
}

/// The time from the last fault until a node sold again.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Recovery {
    pub node: usize,
    pub healed_ns: u64,
    /// None if it did not before the deadline.
    pub sold_ns: Option<u64>,
}

/// A node was asked whether it is ready, and was sent a new purchase at the same time.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct NodeProbe {
    pub node: usize,
    pub sent_ns: u64,
    pub is_ready: bool,
    /// When the purchase was acknowledged, if it was. It is not retried.
    pub sold_ns: Option<u64>,
    /// The same for a shipping address that was sent with it, and for a read of that order.
    pub addressed_ns: Option<u64>,
    pub shown_ns: Option<u64>,
}

/// The records of one run.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct History {
    pub records: Vec<Record>,
}

impl History {
    pub fn push(&mut self, record: Record) {
        self.records.push(record);
    }

    pub fn offers(&self) -> impl Iterator<Item = &Offer> {
        self.records.iter().filter_map(|record| if let Record::Offer(offer) = record { Some(offer) } else { None })
    }

    pub fn attempts(&self) -> impl Iterator<Item = &Attempt> {
        self.records.iter().filter_map(|record| if let Record::Attempt(it) = record { Some(it) } else { None })
    }

    pub fn stock_reads(&self) -> impl Iterator<Item = &StockRead> {
        self.records.iter().filter_map(|record| if let Record::Stock(read) = record { Some(read) } else { None })
    }

    pub fn key_reads(&self) -> impl Iterator<Item = &KeyRead> {
        self.records.iter().filter_map(|record| if let Record::Key(read) = record { Some(read) } else { None })
    }

    pub fn hash_reads(&self) -> impl Iterator<Item = &HashRead> {
        self.records.iter().filter_map(|record| if let Record::Hash(read) = record { Some(read) } else { None })
    }

    pub fn faults(&self) -> impl Iterator<Item = &Fault> {
        self.records.iter().filter_map(|record| if let Record::Fault(fault) = record { Some(fault) } else { None })
    }

    pub fn live_stock_reads(&self) -> impl Iterator<Item = &LiveStockRead> {
        self.records.iter().filter_map(|record| if let Record::LiveStock(read) = record { Some(read) } else { None })
    }

    pub fn swaps(&self) -> impl Iterator<Item = &CompareAndSwap> {
        self.records.iter().filter_map(|record| if let Record::Swap(swap) = record { Some(swap) } else { None })
    }

    pub fn fault_periods(&self) -> impl Iterator<Item = &FaultPeriod> {
        self.records.iter().filter_map(|record| if let Record::FaultPeriod(it) = record { Some(it) } else { None })
    }

    pub fn process_exits(&self) -> impl Iterator<Item = &ProcessExit> {
        self.records.iter().filter_map(|record| if let Record::Exit(exit) = record { Some(exit) } else { None })
    }

    pub fn recoveries(&self) -> impl Iterator<Item = &Recovery> {
        self.records.iter().filter_map(|record| if let Record::Recovery(it) = record { Some(it) } else { None })
    }

    pub fn probes(&self) -> impl Iterator<Item = &NodeProbe> {
        self.records.iter().filter_map(|record| if let Record::Probe(probe) = record { Some(probe) } else { None })
    }

    /// Writes the history to a file, one record a line.
    pub fn save(&self, path: &Path) -> Result<()> {
        let file = std::fs::File::create(path).with_context(|| format!("writing the history to {}", path.display()))?;
        let mut writer = std::io::BufWriter::new(file);
        for record in &self.records {
            serde_json::to_writer(&mut writer, record)?;
            writer.write_all(b"\n")?;
        }
        writer.flush().with_context(|| format!("writing the history to {}", path.display()))
    }

    /// Reads a history back from a file that [`History::save`] wrote.
    pub fn load(path: &Path) -> Result<Self> {
        let text = std::fs::read_to_string(path).with_context(|| format!("reading {}", path.display()))?;
        let records = text.lines().map(serde_json::from_str).collect::<Result<_, _>>();
        Ok(Self { records: records.with_context(|| format!("reading {}", path.display()))? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_saved_history_round_trips() {
        let mut history = History::default();
        history.push(Record::Offer(Offer { drop_id: "drp_1".into(), stock: 3, per_customer_limit: 0 }));
        history.push(Record::Attempt(Attempt {
            drop_id: "drp_1".into(),
            account: "usr_1".into(),
            key: "k1".into(),
            quantity: 1,
            node: 2,
            invoked_ns: 5,
            returned_ns: 9,
            outcome: Outcome::Ok { order_id: "ord_1".into(), index: 12, replayed: false },
        }));
        history.push(Record::Fault(Fault { what: "kill".into(), node: 1, at_ns: 7 }));
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("history.jsonl");
        history.save(&path).unwrap();
        assert_eq!(History::load(&path).unwrap(), history);
    }
}
