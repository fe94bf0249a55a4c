//! The three verifiers of a waiting room, on the same files: the script of the page, the one in the documentation, and
//! that of `livedropctl`.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_proto::proof::{self, RoomError};
use serde::Deserialize;

use super::package::successful_output;

const TEST: &str = "three_verifiers_reject_the_same_changed_orders_of_waiting_rooms";
const ROOMS: usize = 120;
/// The number of rules that `tools/draws/shop.mjs` can break.
const CHANGES: usize = 6;

/// What `tools/draws/rooms.mjs` says about a room that it has made up.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Verdict {
    /// The rule that the shop has broken, if any.
    change: Option<String>,
    /// By the script of the page.
    is_accepted: bool,
}

pub fn tests() -> Vec<Trial> {
    let missing = ["node", "python3"].into_iter().find(|program| !is_installed(program));
    vec![external_test(TEST, missing.map(|program| format!("{program} is not installed")), verifiers_agree)]
}

async fn verifiers_agree() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    let scripts = tests.join("../node/pages/static");
    let folder = tempfile::tempdir().unwrap();
    let mut node = Command::new("node");
    node.arg(tests.join("tools/draws/rooms.mjs")).arg(scripts.join("draw.js")).arg(folder.path());
    let verdicts: Vec<Verdict> =
        serde_json::from_str(&successful_output(node.arg(ROOMS.to_string()).output())).unwrap();
    let changes: BTreeSet<&str> = verdicts.iter().filter_map(|verdict| verdict.change.as_deref()).collect();
    assert_eq!(changes.len(), CHANGES, "a rule was never broken: {changes:?}");

    for (number, Verdict { change, is_accepted }) in verdicts.into_iter().enumerate() {
        let is_changed = change.is_some();
        assert_eq!(is_accepted, !is_changed, "the page, room {number}: {change:?}");

        let files = ["room", "ledger"].map(|name| folder.path().join(format!("{name}-{number}.json")));
        let room = serde_json::from_slice(&std::fs::read(&files[0]).unwrap()).unwrap();
        let ledger = serde_json::from_slice(&std::fs::read(&files[1]).unwrap()).unwrap();
        let python = Command::new("python3").arg(scripts.join("draw.py")).args(&files).output();
        match proof::check_offers(&room, &ledger) {
            Ok(_) if !is_changed => {
                assert!(successful_output(python).lines().eq(proof::check_room(&room).unwrap()), "room {number}");
            }
            Err(RoomError::Overtaken { alias, .. }) if is_changed => {
                let python = python.unwrap();
                let said = String::from_utf8_lossy(&python.stderr);
                assert!(!python.status.success() && said.contains(&format!("passes {alias}")), "room {number}: {said}");
            }
            other => panic!("room {number}: {other:?}"),
        }
    }
}
