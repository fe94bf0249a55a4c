//! Fuzzes all decoders of external input with mutated valid inputs: they may return errors, but must not panic.
//! Those of large bodies also get inputs of the largest size, and must stay under a memory cap.
//!
//! `make decoders` runs more cases, and adds the result to the ledger.

mod allocations;
mod cases;
mod uploads;

use std::panic::catch_unwind;

use livedrop_harness::rng::SeededRng;
use livedrop_jepsen::ledger::LedgerEntry;
use serde_json::json;

use cases::DecoderCase;
use uploads::{BODY_BYTES, UploadCase};

/// What a decoder may hold for one body. A node sets more aside for the largest (`server/large_bodies.rs`).
const MEMORY_CAP: usize = 200 << 20;
/// A large input takes as long as this many small ones.
const CASES_PER_LARGE_INPUT: u64 = 2_500;

fn case_count() -> u64 {
    std::env::var("DECODER_CASES").map_or(10_000, |cases| cases.parse().expect("CASES is a whole number"))
}

#[test]
fn no_input_makes_a_decoder_panic() {
    let cases = case_count();
    let mut random = SeededRng::for_run(&format!("make decoders CASES={cases}"));
    let mut decoders = cases::decoders();
    decoders.extend(uploads::decoders().into_iter().map(|upload| upload.decoder));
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

#[test]
fn no_large_input_takes_a_decoder_above_the_memory_cap() {
    let cases = case_count();
    let mut random = SeededRng::for_run(&format!("make decoders CASES={cases}"));
    for UploadCase { decoder, shapes } in uploads::decoders() {
        let known = shapes.iter().map(|shape| (shape.map(<[u8]>::to_vec), BODY_BYTES));
        let fuzzed = (0..cases / CASES_PER_LARGE_INPUT).map(|_| {
            // Smaller inputs pass limits that stop the largest.
            (random_shape(&decoder, &mut random), BODY_BYTES >> random.below(8))
        });
        let mut most = 0;
        for ([begin, piece, end], bytes) in known.chain(fuzzed) {
            let times = (bytes - begin.len() - end.len()) / piece.len();
            let input = [&begin[..], &piece.repeat(times), &end].concat();
            let peak = allocations::peak_of(|| (decoder.decode)(&input));
            let [begin, piece, end] = [begin, piece, end].map(|part| part.escape_ascii().to_string());
            assert!(peak <= MEMORY_CAP, "{}: {} MiB for {begin} + {times} × {piece} + {end}", decoder.name, peak >> 20);
            most = most.max(peak);
        }
        println!("{}: at most {} MiB", decoder.name, most >> 20);
    }
}

/// A valid or mutated input, cut into a beginning, a piece to repeat, and an end.
fn random_shape(decoder: &DecoderCase, random: &mut SeededRng) -> [Vec<u8>; 3] {
    let mut bytes = choose(&decoder.valid_inputs, random).clone();
    if random.below(2) == 0 {
        let other: &Vec<u8> = choose(&decoder.valid_inputs, random);
        mutate(&mut bytes, other, random);
        bytes.push(b'\n');
    }
    let start = random.below(bytes.len() as u64) as usize;
    let end = start + 1 + random.below((bytes.len() - start) as u64) as usize;
    [&bytes[..start], &bytes[start..end], &bytes[end..]].map(<[u8]>::to_vec)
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
