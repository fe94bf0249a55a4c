//! Fuzzes all decoders of external input with mutated valid inputs: they may return errors, but must not panic.
//!
//! `make decoders` runs more cases, and adds the result to the ledger.

mod cases;

use std::panic::catch_unwind;

use livedrop_harness::rng::SeededRng;
use livedrop_jepsen::ledger::LedgerEntry;
use serde_json::json;

use cases::DecoderCase;

#[test]
fn no_input_makes_a_decoder_panic() {
    let cases = std::env::var("DECODER_CASES").map_or(10_000, |cases| cases.parse().expect("CASES is a whole number"));
    let mut random = SeededRng::for_run(&format!("make decoders CASES={cases}"));
    let decoders = cases::decoders();
    let failed: Vec<String> = decoders.iter().filter_map(|decoder| find_panic(decoder, cases, &mut random)).collect();
    if let Some(ledger) = std::env::var_os("DECODER_LEDGER") {
        let verdict = if failed.is_empty() { "holds" } else { "broken" };
        let mut entry = LedgerEntry::new("decoders", random.seed().to_string(), verdict);
        entry.operations = cases * decoders.len() as u64;
        entry.details = json!({ "decoders": decoders.len(), "failed": failed });
        entry.append(ledger.as_ref()).unwrap();
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

/// The decoder's name and the first input that makes it panic.
fn find_panic(decoder: &DecoderCase, cases: u64, random: &mut SeededRng) -> Option<String> {
    for _ in 0..cases {
        let mut bytes = choose(&decoder.valid_inputs, random).clone();
        let other: &Vec<u8> = choose(&decoder.valid_inputs, random);
        mutate(&mut bytes, other, random);
        if catch_unwind(|| (decoder.decode)(&bytes)).is_err() {
            return Some(format!("{}: {}", decoder.name, bytes.escape_ascii()));
        }
    }
    println!("{}: {cases} cases", decoder.name);
    None
}

fn choose<'a, T>(values: &'a [T], random: &mut SeededRng) -> &'a T {
    &values[random.below(values.len() as u64) as usize]
}

/// Mutates one to four places.
fn mutate(bytes: &mut Vec<u8>, other: &[u8], random: &mut SeededRng) {
    for _ in 0..=random.below(4) {
        let at = random.below(bytes.len() as u64 + 1) as usize;
        match random.below(7) {
            0 => bytes.truncate(at),
            1 => bytes.insert(at, random.next_u64() as u8),
            2 => bytes.truncate(at.saturating_sub(random.below(4) as usize)),
            3 => bytes.extend_from_slice(&other[random.below(other.len() as u64 + 1) as usize..]),
            4 if at < bytes.len() => bytes[at] = *choose(&[0, 1, 0x1b, 0x3b, 0x5f, 0x7f, 0x80, 0x9f, 0xff], random),
            5 if at + 8 <= bytes.len() => bytes[at..at + 8].fill(random.next_u64() as u8),
            _ if at < bytes.len() => bytes[at] ^= 1 << random.below(8),
            _ => {}
        }
    }
}
