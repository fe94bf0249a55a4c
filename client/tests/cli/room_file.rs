//! Verifying a waiting room from its files.

use serde_json::{Value, json};

use crate::support::Cluster;

const OPENING: &str = "2037-03-05T18:00:00Z";

/// Ada and Ben have entered the room of `drp_1`, which has one unit. Returns Ben's entry.
async fn opened_room() -> (Cluster, Value) {
    let cluster = Cluster::with_drop(json!({"stock": 1, "waiting_room": true, "starts_at": OPENING})).await;
    cluster.advance_to("2037-03-05T17:59:00Z");
    let mut entry = Value::Null;
    for name in ["ada", "ben"] {
        cluster.sign_in(name).await;
        entry = cluster.call(name, "PUT /v1/drops/drp_1/entry", json!({})).await;
    }
    cluster.advance_to(OPENING);
    cluster.advance(1);
    (cluster, entry)
}

#[tokio::test]
async fn a_waiting_room_is_verified_without_a_node() {
    let (cluster, entry) = opened_room().await;
    let shell = cluster.shell();
    let key_hash = cluster.get("", "/v1/drops/drp_1").await["waiting_room"]["key_hash"].take();
    cluster.call("ada", "POST /v1/drops/drp_1/end", Value::Null).await;
    let [room, ledger] = ["room.json", "ledger.json"].map(|name| shell.home.path().join(name).display().to_string());
    for save in [format!("draw show drp_1 --file {room}"), format!("drop ledger drp_1 --file {ledger}")] {
        let saved = shell.run(&save).await;
        assert_eq!(saved.code, 0, "{saved:?}");
    }

    let requests = cluster.requests().len();
    let alone = shell.run(&format!("draw verify {room}")).await;
    assert!(alone.code == 0 && alone.stderr.contains("offers: not checked"), "{alone:?}");
    assert_eq!(alone.stdout.lines().count(), 2);
    let [key_hash, statement, alias] = [&key_hash, &entry["statement"], &entry["alias"]].map(|it| it.as_str().unwrap());
    let all = format!("draw verify {room} --ledger {ledger} --key-hash {key_hash} --statement {statement}");
    let all = shell.run(&all).await;
    let own = format!("your entry: {alias} 0 1 in");
    let offers = "in order; entrants with an offer: 1";
    for words in ["entries: 2", "as announced", "passed over: 0", &own, offers, "in every round"] {
        assert!(all.code == 0 && all.stderr.contains(words), "{words}: {all:?}");
    }

    let changed = |name: &str, file: &str, field: &str, value: Value| {
        let mut content: Value = serde_json::from_str(&std::fs::read_to_string(file).unwrap()).unwrap();
        content[field] = value;
        shell.file(name, &content.to_string()).display().to_string()
    };
    let other_key = changed("key.json", &room, "key", json!("0".repeat(64)));
    let other_index = changed("index.json", &room, "through", json!("1"));
    let unsigned = changed("unsigned.json", &ledger, "statement", json!(""));
    for (arguments, code, words) in [
        (format!("{room} --key-hash {}", "0".repeat(64)), 1, "not the one whose hash was published"),
        (other_key, 1, "not the one whose hash was published"),
        (other_index, 1, "not signed by this shop"),
        (format!("{room} --ledger {unsigned}"), 1, "not the one that this shop has published"),
        (format!("{room} --ledger {room}"), 1, "is not a stock ledger"),
        (format!("{ledger} --ledger {ledger}"), 2, "not the file of a waiting room"),
    ] {
        let ended = shell.run(&format!("draw verify {arguments}")).await;
        assert!(ended.code == code && ended.stdout.is_empty() && ended.stderr.contains(words), "{words}: {ended:?}");
    }
    assert_eq!(cluster.requests().len(), requests);
}

/// In this room, a partial offer has ended a wait, an entrant has left, and another has joined the waitlist again.
#[tokio::test]
async fn the_files_of_version_0_4_0_are_still_verified() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let room = shell.file("room.json", include_str!("../../../tests/tools/draws/0.4.0/room.json"));
    let ledger = shell.file("ledger.json", include_str!("../../../tests/tools/draws/0.4.0/ledger.json"));
    let ended = shell.run(&format!("draw verify {} --ledger {}", room.display(), ledger.display())).await;
    assert!(ended.code == 0 && ended.stderr.contains("in order; entrants with an offer: 5"), "{ended:?}");
}
