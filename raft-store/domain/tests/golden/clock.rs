//! A tick with the leader's clock, and the row of its jumps.

use livedrop_domain::scheduler::{LeaderClock, Tick};
use livedrop_domain::state_machine::testing::Machine;
use livedrop_domain::{DAY_MS, Timestamp, codec, keys, members};

use super::file::{check_bytes, hex};

#[test]
fn jumps_of_the_clock_keep_their_bytes() {
    let tick =
        |day: u64| Tick::new(1).with_clock(LeaderClock { now: Timestamp(day * DAY_MS), deletion_delay_ms: 3 * DAY_MS });
    let mut machine = Machine::default();
    machine.run(members::ActivateVersion { version: 5 }).expect("the version is supported");
    for day in [1, 401] {
        machine.run(tick(day)).expect("ticks succeed");
    }
    let row = machine.view.0.into_iter().filter(|(key, _)| key[..] == [keys::META, 4]);
    let lines = row.map(|(key, value)| (hex(&key), value)).chain([("tick".to_owned(), codec::encode(&tick(1)))]);
    check_bytes("clock-jumps.txt", lines.collect());
}
