//! Regression tests: seeds that have found bugs, each with a description.

use crate::campaign;

const SEEDS: [(u64, &str); 7] = [
    (1, "a leader that crashed was restored in its old term, and used log ids twice"),
    (7, "the same leader answered reads from before what it had acknowledged"),
    (13, "the same leader answered reads from before what it had acknowledged"),
    (17, "the same leader answered reads from before what it had acknowledged"),
    (146, "a response of too early counted as a decision, although an earlier attempt took effect after it"),
    (874, "a leader ended: a stream that it had given up asked for entries that were purged"),
    (398_757_156, "a former leader ended: it received a snapshot while a stream still read its log"),
];

/// Runs them. Fails when one violates an invariant again.
pub fn run() -> anyhow::Result<()> {
    for (seed, found) in SEEDS {
        if let Some(why) = campaign::run_process(seed, &[])?.failure {
            anyhow::bail!("seed {seed}, which once found that {found}: {why}");
        }
    }
    println!("{} regression seeds pass", SEEDS.len());
    Ok(())
}
