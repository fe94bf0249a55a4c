//! Deterministic random numbers: every run prints its seed and the command that repeats it.

/// A pseudo-random number generator with its seed.
#[derive(Debug, Clone)]
pub struct SeededRng {
    value: u64,
    state: u64,
}

impl SeededRng {
    /// Uses `LIVEDROP_SEED` from the environment or a random seed, and prints how to repeat the run. `repeat` is the
    /// command without the seed.
    pub fn for_run(repeat: &str) -> Self {
        let value = match std::env::var("LIVEDROP_SEED") {
            Ok(text) => text.trim().parse().expect("LIVEDROP_SEED is a whole number"),
            Err(_) => u64::from(getrandom::u32().expect("the system has random numbers")),
        };
        eprintln!("seed {value}; repeat with LIVEDROP_SEED={value} {repeat}");
        Self::new(value)
    }

    pub fn new(value: u64) -> Self {
        Self { value, state: value }
    }

    pub fn seed(&self) -> u64 {
        self.value
    }

    /// The next number, by splitmix64.
    pub fn next_u64(&mut self) -> u64 {
        self.state = self.state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.state;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// A number in `0..bound`. Panics when `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        assert!(bound > 0, "a choice needs something to choose from");
        self.next_u64() % bound
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_seed_gives_the_same_sequence() {
        let mut one = SeededRng::new(7);
        let mut two = SeededRng::new(7);
        let choices: Vec<u64> = (0..50).map(|_| one.below(3)).collect();
        assert_eq!(choices, (0..50).map(|_| two.below(3)).collect::<Vec<_>>());
        assert!((0..3).all(|choice| choices.contains(&choice)));
    }
}
