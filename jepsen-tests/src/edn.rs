//! Writes histories in Jepsen's EDN format, for analysis with Knossos or Elle: one operation per line, with its
//! invocation and its completion. `:info` means that the outcome is unknown.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use livedrop_harness::history::{
    Attempt, CompareAndSwap, FaultEffect, FaultPeriod, History, LiveStockRead, SwapOutcome,
};
use livedrop_harness::outcome::Outcome;

/// An operation, with its values in EDN.
struct Operation {
    invoked_ns: u64,
    returned_ns: u64,
    f: &'static str,
    input: String,
    kind: &'static str,
    output: String,
}

/// Writes the history to a file.
pub fn save(history: &History, path: &Path) -> Result<()> {
    let file = std::fs::File::create(path).with_context(|| format!("writing {}", path.display()))?;
    let mut writer = std::io::BufWriter::new(file);
    for (index, line) in lines(history).iter().enumerate() {
        writeln!(writer, "{{:index {index}, {line}}}")?;
    }
    writer.flush().with_context(|| format!("writing {}", path.display()))
}

fn lines(history: &History) -> Vec<String> {
    let mut operations: Vec<Operation> = history.attempts().map(buy).collect();
    operations.extend(history.live_stock_reads().map(read));
    operations.extend(history.swaps().map(swap));
    operations.sort_by_key(|operation| operation.invoked_ns);
    let mut lines: Vec<(u64, String)> = Vec::with_capacity(2 * operations.len());
    // Idle processes, and when the others become idle.
    let (mut free, mut busy, mut processes) = (Vec::new(), BTreeSet::new(), 0);
    for Operation { invoked_ns, returned_ns, f, input, kind, output: result } in operations {
        while let Some(&(until, process)) = busy.first()
            && until < invoked_ns
        {
            busy.remove(&(until, process));
            free.push(process);
        }
        let process = free.pop().unwrap_or_else(|| {
            processes += 1;
            processes - 1
        });
        // The outcome is unknown, so this process does nothing more.
        if kind != ":info" {
            busy.insert((returned_ns, process));
        }
        let line = |at: u64, kind: &str, value: &str| {
            (at, format!(":time {at}, :type {kind}, :process {process}, :f {f}, :value {value}"))
        };
        lines.extend([line(invoked_ns, ":invoke", &input), line(returned_ns, kind, &result)]);
    }
    for FaultPeriod { nemesis, nodes, began_ns, ended_ns, .. } in
        history.fault_periods().filter(|it| it.effect == FaultEffect::Installed)
    {
        for (at, value) in [(*began_ns, format!("{nodes:?}")), (*ended_ns, ":healed".to_owned())] {
            lines.push((at, format!(":time {at}, :type :info, :process :nemesis, :f :{nemesis}, :value {value}")));
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    lines.into_iter().map(|(_, line)| line).collect()
}

fn buy(attempt: &Attempt) -> Operation {
    let Attempt { drop_id, account, key, quantity, invoked_ns, returned_ns, outcome, .. } = attempt;
    let input = format!("{{:drop {drop_id:?}, :account {account:?}, :key {key:?}, :quantity {quantity}}}");
    let mut result = input.trim_end_matches('}').to_owned();
    // Writing to a String cannot fail.
    let (kind, _) = match outcome {
        Outcome::Ok { order_id, index, .. } => (":ok", write!(result, ", :order {order_id:?}, :log {index}}}")),
        Outcome::Rejected { code, index, .. } => (":fail", write!(result, ", :error {code:?}, :log {index}}}")),
        Outcome::Refused { reason } => (":fail", write!(result, ", :error {reason:?}}}")),
        Outcome::Unknown { reason } => (":info", write!(result, ", :error {reason:?}}}")),
    };
    Operation { invoked_ns: *invoked_ns, returned_ns: *returned_ns, f: ":buy", input, kind, output: result }
}

fn read(read: &LiveStockRead) -> Operation {
    let LiveStockRead { drop_id, invoked_ns, returned_ns, linearizable, index, available, taken, .. } = read;
    let input = format!("{{:drop {drop_id:?}, :linearizable {linearizable}}}");
    let result = format!("{{:drop {drop_id:?}, :available {available}, :taken {taken}, :log {index}}}");
    Operation { invoked_ns: *invoked_ns, returned_ns: *returned_ns, f: ":read", input, kind: ":ok", output: result }
}

fn swap(swap: &CompareAndSwap) -> Operation {
    let CompareAndSwap { register, expected, value, outcome, invoked_ns, returned_ns, .. } = swap;
    let input = format!("[{register:?} [{expected:?} {value:?}]]");
    let kind = match outcome {
        SwapOutcome::Done => ":ok",
        SwapOutcome::Changed | SwapOutcome::Refused => ":fail",
        SwapOutcome::Unknown => ":info",
    };
    let result = input.clone();
    Operation { invoked_ns: *invoked_ns, returned_ns: *returned_ns, f: ":cas", input, kind, output: result }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{attempt, ok};

    #[test]
    fn a_process_does_one_thing_at_a_time_and_none_after_an_unknown_fate() {
        let mut history = History::default();
        history.push(attempt("usr_1", "k1", 1, Outcome::Unknown { reason: "gone".into() }));
        history.push(attempt("usr_1", "k2", 1, ok("ord_2", false)));
        let lines = lines(&history);
        assert_eq!(lines.len(), 4);
        assert!(lines[0].contains(":time 0, :type :invoke, :process 0, :f :buy, :value {:drop \"drp_1\""), "{lines:?}");
        assert!(lines[2].contains(":type :info, :process 0") && lines[2].ends_with(":error \"gone\"}"), "{lines:?}");
        assert!(
            lines[3].contains(":type :ok, :process 1") && lines[3].contains(":order \"ord_2\", :log 10"),
            "{lines:?}"
        );
    }
}
