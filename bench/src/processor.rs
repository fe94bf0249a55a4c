//! The processor time that a purchase takes, by process, from the system's own accounting.
//!
//! All processes share this machine. With one for each node, the rate depends on what the busiest of them spends.

use std::time::Duration;

use anyhow::ensure;
use rustix::param::clock_ticks_per_second;

/// A process of a shop, together with those that it has started.
#[derive(Debug, Clone)]
pub struct Part {
    pub name: String,
    pub pid: u32,
    pub role: Role,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// It would have a machine of its own.
    Node,
    /// The web layer of a store, on the machine of its busiest node: a node of Live Drops serves HTTP itself.
    Web,
}

/// The processor time of each part during a load.
#[derive(Debug)]
pub struct Spent(Vec<(Part, Duration)>);

/// Runs a load, and returns its result and what it took.
pub fn measure<T>(parts: &[Part], load: impl FnOnce() -> anyhow::Result<T>) -> anyhow::Result<(T, Spent)> {
    let before = used(parts)?;
    let result = load()?;
    let after = used(parts)?;
    let spent = before.iter().zip(after).map(|(before, after)| after.saturating_sub(*before));
    Ok((result, Spent(parts.iter().cloned().zip(spent).collect())))
}

impl Spent {
    /// Microseconds of the busiest machine for each purchase, if each node had its own.
    pub fn busiest_us(&self, purchases: u64) -> f64 {
        let times = |role: Role| self.0.iter().filter(move |(part, _)| part.role == role).map(|(_, time)| *time);
        let busiest = times(Role::Web).sum::<Duration>() + times(Role::Node).max().unwrap_or_default();
        each_us(busiest, purchases)
    }

    /// The time of all parts together.
    pub fn total(&self) -> Duration {
        self.0.iter().map(|(_, time)| *time).sum()
    }

    /// The microseconds of each part for a request.
    pub fn each_us(&self, requests: u64) -> impl Iterator<Item = f64> {
        self.0.iter().map(move |(_, time)| each_us(*time, requests))
    }

    /// The microseconds of each part for a purchase, as text.
    pub fn summary(&self, purchases: u64) -> String {
        let parts = self.0.iter().map(|(part, time)| format!("{} {:.1}", part.name, each_us(*time, purchases)));
        parts.collect::<Vec<_>>().join(", ")
    }
}

fn each_us(time: Duration, purchases: u64) -> f64 {
    time.as_secs_f64() * 1e6 / purchases.max(1) as f64
}

/// A process in the system's accounts.
#[derive(Debug, PartialEq, Eq)]
struct Account {
    pid: u32,
    parent: u32,
    /// In clock ticks, including children that have ended.
    time: u64,
}

/// The processor time that each part has used since it was started.
fn used(parts: &[Part]) -> anyhow::Result<Vec<Duration>> {
    let accounts = std::fs::read_dir("/proc")?.flatten().filter_map(|entry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        // A process may end at any moment.
        Account::parse(pid, &std::fs::read_to_string(entry.path().join("stat")).ok()?)
    });
    let accounts: Vec<Account> = accounts.collect();
    let mut times = Vec::with_capacity(parts.len());
    for Part { name, pid, .. } in parts {
        ensure!(accounts.iter().any(|account| account.pid == *pid), "{name} has ended");
        times.push(Duration::from_secs_f64(total(&accounts, *pid) as f64 / clock_ticks_per_second() as f64));
    }
    Ok(times)
}

/// The time of a process and of all that it has started, such as the server processes of Postgres.
fn total(accounts: &[Account], pid: u32) -> u64 {
    let own = accounts.iter().filter(|account| account.pid == pid).map(|account| account.time);
    let started = accounts.iter().filter(|account| account.parent == pid).map(|account| total(accounts, account.pid));
    own.chain(started).sum()
}

impl Account {
    /// Reads `/proc/<pid>/stat`.
    fn parse(pid: u32, stat: &str) -> Option<Self> {
        // The second field is the name, which may contain spaces and brackets; the parent is the fourth.
        let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(1);
        let parent = fields.next()?.parse().ok()?;
        // Fields 14 to 17: in programs and in the kernel, of its own and of children that have ended.
        let time = fields.skip(9).take(4).map(|field| field.parse::<u64>().ok()).sum::<Option<u64>>()?;
        Some(Account { pid, parent, time })
    }
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::process::{Process, StopSignal};

    #[test]
    fn an_account_has_the_time_of_ended_children() {
        let stat = "7 (a (b) c) S 3 7 7 0 -1 4194560 11 12 13 14 1000 200 30 4 20 0 1 0 99 0 0";
        assert_eq!(Account::parse(7, stat), Some(Account { pid: 7, parent: 3, time: 1_234 }));
    }

    #[test]
    fn the_time_of_a_process_includes_what_it_has_started() {
        let account = |pid, parent, time| Account { pid, parent, time };
        let accounts = [account(2, 1, 10), account(3, 2, 20), account(4, 3, 40), account(5, 1, 80)];
        assert_eq!(total(&accounts, 2), 70);
    }

    #[test]
    fn the_web_layer_is_on_the_machine_of_the_busiest_node() {
        let part = |name: &str, role, ms| (Part { name: name.to_owned(), pid: 1, role }, Duration::from_millis(ms));
        let nodes = vec![part("primary", Role::Node, 30), part("copy", Role::Node, 10)];
        assert_eq!(Spent(nodes.clone()).busiest_us(1_000), 30.0);
        let spent = Spent([nodes, vec![part("shop", Role::Web, 50)]].concat());
        assert_eq!(spent.busiest_us(1_000), 80.0);
        assert_eq!(spent.summary(1_000), "primary 30.0, copy 10.0, shop 50.0");
    }

    #[test]
    fn a_busy_child_is_accounted_for() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("sh");
        command.args(["-c", "while :; do :; done"]);
        let busy = Process::start("busy", folder.path(), StopSignal::Terminate, &command).unwrap();
        let parts = [busy.part(Role::Node)];
        let wait = || {
            let before = used(&parts)?[0];
            while used(&parts)?[0] < before + Duration::from_millis(50) {
                std::thread::yield_now();
            }
            anyhow::Ok(())
        };
        let ((), spent) = measure(&parts, wait).unwrap();
        assert!(spent.busiest_us(1) >= 49_999.0, "{spent:?}");
    }
}
