//! Tries seeds, and reports each fault once, with its shortest story.

use std::collections::BTreeMap;

use crate::run::{Fault, Run, play_seed};
use crate::shrink::shrink;

pub struct Search {
    /// The known faults that count as failures: `all`, or words that their behaviour contains.
    known_faults: Option<String>,
    seeds: usize,
    steps: usize,
    /// The seeds that have shown each fault.
    sightings: BTreeMap<&'static str, Vec<u64>>,
    failures: Vec<&'static str>,
}

impl Search {
    pub fn new(known_faults: Option<String>) -> Self {
        Search { known_faults, seeds: 0, steps: 0, sightings: BTreeMap::new(), failures: Vec::new() }
    }

    pub fn try_seed(&mut self, seed: u64) -> Run {
        let run = play_seed(seed);
        self.seeds += 1;
        self.steps += run.steps.len();
        for fault in &run.faults {
            let seeds = self.sightings.entry(fault.name()).or_default();
            if seeds.last() != Some(&seed) {
                seeds.push(seed);
            }
            if self.is_failure(fault) && !self.failures.contains(&fault.name()) {
                self.failures.push(fault.name());
                self.report(seed, &run, fault);
            }
        }
        run
    }

    fn is_failure(&self, fault: &Fault) -> bool {
        let Some(behaviour) = fault.known_as else { return true };
        self.known_faults.as_ref().is_some_and(|words| words == "all" || behaviour.contains(words))
    }

    fn report(&self, seed: u64, run: &Run, fault: &Fault) {
        // Shrinking can take minutes.
        println!("\nSeed {seed}: {}. Looking for the shortest story.", fault.finding.text);
        let shrunk = shrink(seed, run, fault);
        let finding = &shrunk.fault.finding;
        println!("\nSeed {seed} breaks the rule: {}.", finding.expectation.0);
        println!("{}\n  {}.", numbered(&shrunk.sentences), finding.text);
        match fault.known_as {
            Some(behaviour) => println!("Repeat with: make random-test SEED={seed} KNOWN_FAULTS=\"{behaviour}\""),
            None => println!("Repeat with: make random-test SEED={seed}"),
        }
    }

    /// Prints a summary, and fails the test if a seed has failed.
    pub fn finish(self) {
        println!("\n{} stories had {} steps. So many of them showed each fault:", self.seeds, self.steps);
        for (name, seeds) in &self.sightings {
            println!("{:6}  {name} (first seed {})", seeds.len(), seeds[0]);
        }
        assert!(self.failures.is_empty(), "The stories above show {:#?}", self.failures);
    }
}

pub fn numbered(sentences: &[String]) -> String {
    let lines: Vec<String> =
        sentences.iter().zip(1..).map(|(sentence, number)| format!("{number:4}. {sentence}")).collect();
    lines.join("\n")
}
