//! An in-memory replica.

use livedrop_domain::{Applied, MemView, WriteBuffer, apply};

use crate::replay::log::LogEntry;

/// A row written by an apply batch: its key, and its value, or `None` if it was deleted.
pub type Written = (Vec<u8>, Option<Vec<u8>>);

#[derive(Debug, Default)]
pub struct Replica {
    pub view: MemView,
    /// The result of each entry.
    pub applied: Vec<Applied>,
}

impl Replica {
    /// Applies a whole log in apply batches of these sizes, cyclically.
    pub fn of(log: &[LogEntry], sizes: &[usize]) -> Replica {
        let (mut replica, mut rest) = (Replica::default(), log);
        let mut sizes = sizes.iter().cycle();
        while !rest.is_empty() {
            let size = *sizes.next().expect("a cycle does not end");
            let (batch, tail) = rest.split_at(size.min(rest.len()));
            replica.apply(batch);
            rest = tail;
        }
        replica
    }

    /// Applies entries as one apply batch, stores the writes and returns them.
    ///
    /// # Panics
    ///
    /// On a fatal error: no history of well-formed requests may stop a node.
    pub fn apply(&mut self, batch: &[LogEntry]) -> Vec<Written> {
        let mut writes = WriteBuffer::default();
        for entry in batch {
            let applied = apply(&self.view, &mut writes, entry.index, &entry.payload()).expect("no fault");
            assert_eq!(applied.outcomes.len(), entry.requests.len(), "one outcome for each request");
            self.applied.push(applied);
        }
        let written: Vec<Written> = writes.drain().collect();
        for (key, value) in &written {
            match value {
                Some(value) => self.view.0.insert(key.clone(), value.clone()),
                None => self.view.0.remove(key),
            };
        }
        written
    }
}
