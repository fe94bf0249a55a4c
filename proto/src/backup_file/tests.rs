use std::collections::hash_map::RandomState;
use std::hash::BuildHasher;

use super::*;

fn manifest() -> Manifest {
    Manifest {
        format: FORMAT,
        cluster_id: "shop".into(),
        node_id: 2,
        index: 4_711,
        term: 3,
        leader_id: 1,
        taken_at: "2026-11-24T12:00:00Z".into(),
        state_hash: "ab".repeat(32),
        state_bytes: 600_000,
        files: 3,
        version: "0.1.0".into(),
    }
}

/// A file with three parts.
fn file() -> Vec<u8> {
    let (mut maker, bytes) = Encoder::begin(&manifest());
    let mut file = bytes.to_vec();
    for part in [&[1; 300][..], &[], &[7; 2_000]] {
        file.extend_from_slice(&maker.part(part));
    }
    file.extend_from_slice(&maker.finish());
    file
}

fn decode(file: &[u8], expected: Option<&str>) -> Result<Vec<usize>, BackupFileError> {
    let mut parts = Vec::new();
    let read = read(file, expected, |part| {
        if let Part::Content(content) = part {
            parts.push(content.len());
        }
        Ok(())
    })?;
    assert_eq!(read, manifest());
    Ok(parts)
}

#[test]
fn a_file_round_trips_in_chunks_of_any_size() {
    let file = file();
    assert_eq!(decode(&file, Some("shop")).expect("it is whole"), [300, 0, 2_000]);
    for piece in [1, 7, 13, 1_000] {
        let mut checker = Decoder::new();
        let mut content = 0;
        for bytes in file.chunks(piece) {
            let mut with = |part: Part<'_>| {
                if let Part::Content(bytes) = part {
                    content += bytes.len();
                }
                Ok(())
            };
            checker.push(bytes, &mut with).expect("it is whole");
        }
        assert_eq!((checker.finish().expect("it is whole"), content), (manifest(), 2_300), "pieces of {piece}");
    }
}

#[test]
fn the_manifest_is_readable_text() {
    let file = file();
    let head = String::from_utf8_lossy(&file[..600]);
    assert!(head.contains("\"cluster_id\": \"shop\"") && head.contains("\"index\": 4711"), "{head}");
}

#[test]
fn every_flipped_bit_and_every_truncation_is_rejected() {
    let good = file();
    for at in 0..good.len() {
        for bit in 0..8 {
            let mut bad = good.clone();
            bad[at] ^= 1 << bit;
            assert!(decode(&bad, None).is_err(), "bit {bit} of byte {at}");
        }
        assert!(decode(&good[..at], None).is_err(), "cut at {at}");
    }
    let mut longer = good.clone();
    longer.push(0);
    let refused = decode(&longer, None).expect_err("a byte too many").to_string();
    assert!(refused.contains("there is data after its end"), "{refused}");
}

#[test]
fn missing_swapped_or_repeated_records_are_rejected() {
    let good = file();
    let mut records = vec![];
    let mut at = HEADER_BYTES;
    while at < good.len() {
        let length = u32::from_be_bytes(good[at..at + 4].try_into().expect("four bytes")) as usize;
        records.push(good[at..at + RECORD_HEADER_BYTES + length].to_vec());
        at += RECORD_HEADER_BYTES + length;
    }
    let made_of = |records: &[Vec<u8>]| [good[..HEADER_BYTES].to_vec(), records.concat()].concat();
    assert_eq!(made_of(&records), good);
    for at in 0..records.len() {
        let mut without = records.clone();
        without.remove(at);
        assert!(decode(&made_of(&without), None).is_err(), "without record {at}");
        let mut twice = records.clone();
        twice.insert(at, records[at].clone());
        assert!(decode(&made_of(&twice), None).is_err(), "record {at} twice");
    }
    for at in 1..records.len() {
        let mut swapped = records.clone();
        swapped.swap(at - 1, at);
        assert!(decode(&made_of(&swapped), None).is_err(), "records {} and {at} swapped", at - 1);
    }
}

#[test]
fn a_backup_of_another_cluster_is_rejected_even_with_a_changed_manifest() {
    let refused = decode(&file(), Some("other")).expect_err("it is not theirs").to_string();
    assert_eq!(refused, "the backup is of cluster \"shop\", not of cluster \"other\"");
    // Valid checksums for a manifest that names the other cluster, with everything else unchanged.
    let (_, begin) = Encoder::begin(&Manifest { cluster_id: "shed".into(), ..manifest() });
    let (_, own) = Encoder::begin(&manifest());
    let forged = [&begin[..], &file()[own.len()..]].concat();
    let refused = read(&forged[..], Some("shed"), |_| Ok(())).expect_err("it is forged").to_string();
    assert!(refused.contains("do not match its final hash"), "{refused}");
}

#[test]
fn unknown_files_and_newer_formats_have_their_own_errors() {
    let error_text = |bytes: &[u8]| decode(bytes, None).expect_err("it is none").to_string();
    assert!(error_text(b"PK\x03\x04 a zip file").contains("not a backup file of Live Drops"));
    assert!(error_text(b"").contains("not a backup file"));
    let mut newer = file();
    newer[11] = 9;
    assert!(error_text(&newer).contains("format 9") && error_text(&newer).contains("use a newer binary"));
    assert!(error_text(&file()[..500]).contains("truncated after 500 bytes"));
}

/// Random corruption: several bytes, runs of zeros, swapped ranges.
#[test]
fn random_corruption_is_rejected() {
    let (mut maker, begin) = Encoder::begin(&manifest());
    let mut good = begin.to_vec();
    for part in 0..40_u8 {
        good.extend_from_slice(&maker.part(&vec![part; 5_000]));
    }
    good.extend_from_slice(&maker.finish());
    let seed = RandomState::new().hash_one("seed");
    println!("seed {seed}");
    let mut state = seed;
    let mut random = |below: usize| {
        // splitmix64.
        state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = state;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ (z >> 31)) % below as u64) as usize
    };
    for round in 0..300 {
        let mut bad = good.clone();
        let (at, length) = (random(good.len() - 700), 1 + random(600));
        match round % 3 {
            0 => bad[at] ^= 1 + random(255) as u8,
            1 => bad[at..at + length].fill(0xff),
            _ => bad.drain(at..at + length).for_each(drop),
        }
        assert!(bad == good || decode(&bad, None).is_err(), "seed {seed}, round {round}, at {at}, {length} bytes");
    }
}

#[test]
fn a_manifest_lists_as_many_keys_and_pictures_as_fit() {
    let keys = (0..5_000).map(|day| ((99_999 - day, [7; 8]), 999_999_999));
    let needs = Needs::new(keys, (0..20_000).map(|number| (format!("pic_{number:026}"), [9; 32])));
    let (maker, begin) = Encoder::begin_with_needs(&manifest(), &needs);
    let listing = [begin, maker.finish()].concat();
    let (read, listed) = read_with_needs(&listing[..], None, |_| Ok(())).expect("it is whole");
    let listed = listed.expect("it lists them");
    assert_eq!(read, manifest());
    assert_eq!(listed.count_keys(0).to_string(), "5000 needed, 0 missing, 1000 not checked");
    assert_eq!(listed.count_pictures(3).to_string(), "20000 needed, 3 missing, 5000 not checked");
    assert_eq!(read_with_needs(&file()[..], None, |_| Ok(())).expect("it is whole").1, None, "an older backup");
}
