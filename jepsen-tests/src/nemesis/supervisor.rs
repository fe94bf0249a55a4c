//! Restarts nodes that exit, as systemd does in production, and records the exits.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::Result;
use livedrop_harness::cluster::Cluster;
use livedrop_harness::history::{ProcessExit, Record};
use livedrop_harness::workload::recorder::Recorder;

/// The delay of a restart.
const RESTART_DELAY: Duration = Duration::from_millis(500);
/// How long after a fault an exit may still be caused by it.
const EXCUSED_AFTER_FAULT: Duration = Duration::from_secs(5);

#[derive(Default)]
pub struct Supervisor {
    /// Nodes that may exit because of a fault, with the end of that time.
    excused: BTreeMap<usize, Instant>,
    /// Exited nodes, with the time of their restart.
    restarts: BTreeMap<usize, Instant>,
}

impl Supervisor {
    /// Marks nodes that a fault may cause to exit.
    pub fn excuse(&mut self, nodes: &[usize], lasts: Duration) {
        let until = Instant::now() + lasts + EXCUSED_AFTER_FAULT;
        self.excused.extend(nodes.iter().map(|id| (*id, until)));
    }

    /// Records nodes that have exited by themselves, and restarts those that are due.
    pub fn poll(&mut self, cluster: &mut Cluster, recorder: &Recorder) -> Result<()> {
        let now = Instant::now();
        for (node, status) in cluster.take_exited()? {
            let expected = self.excused.get(&node).is_some_and(|until| now < *until);
            let (at_ns, how) = (recorder.now_ns(), status.to_string());
            recorder.push(Record::Exit(ProcessExit { node, at_ns, how, expected }));
            self.restarts.insert(node, now + RESTART_DELAY);
        }
        let due: Vec<usize> = self.restarts.iter().filter(|(_, at)| **at <= now).map(|(id, _)| *id).collect();
        for id in due {
            self.restarts.remove(&id);
            // A fault may have restarted it meanwhile.
            if !cluster.is_running(id) {
                cluster.start(id)?;
            }
        }
        Ok(())
    }
}
