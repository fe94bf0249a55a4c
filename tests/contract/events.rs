//! Names and fields of events in streams and webhooks.

use livedrop_domain::storage::codec;
use livedrop_domain::{Event, Timestamp};
use livedrop_serializers::event_schema;

use livedrop_fakes::released::{Lines, keeps};

/// Encoded events, each with a name, its bytes, and its decoded form: one of each kind, and others with more fields.
const FILES: [&str; 2] = ["events.txt", "events-that-say-more.txt"];

#[test]
fn every_event_has_its_name_and_its_fields() {
    let mut lines: Lines = event_schema::KINDS.iter().map(|&kind| kind.to_owned()).collect();
    for (_, event) in examples() {
        let Some(kind) = event_schema::kind(&event) else { continue };
        let data = event_schema::data((7, 1), Timestamp(1_795_000_000_000), &event);
        lines.extend(data.as_object().unwrap().keys().map(|field| format!("{kind} says {field}")));
    }
    keeps("events.txt", &lines);
}

/// An event of every kind, with the name of its type: `drops::Live`. Others are described in words.
pub fn examples() -> Vec<(String, Event)> {
    let read = |file| std::fs::read_to_string(format!("../../raft-store/domain/tests/golden/{file}")).unwrap();
    let kept = FILES.map(read).concat();
    let of_names = kept.lines().zip(kept.lines().skip(1)).filter(|(name, _)| !name.starts_with(' '));
    of_names.map(|(name, hex)| (name.to_owned(), codec::decode(&bytes(hex.trim()), name).unwrap())).collect()
}

fn bytes(hex: &str) -> Vec<u8> {
    let digits: Vec<u8> = hex.chars().filter_map(|digit| digit.to_digit(16)).map(|digit| digit as u8).collect();
    digits.chunks(2).map(|pair| pair[0] << 4 | pair[1]).collect()
}
