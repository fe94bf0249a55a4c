//! Draws, early access, and the files that anybody can check.

use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
use axum::routing::get;
use axum::{Json, Router};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::StatusCode;
use livedrop_client::IdempotencyKey;
use livedrop_proto::beacon::{self, DEMO_SECRET, QUICKNET_KEY};
use livedrop_proto::rest::Wide;
use livedrop_proto::rest::draws::{DrawProof, StatementKind, StockLedger};
use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde_json::{Value, json};

use crate::support::ctl::Shell;
use crate::support::{Cluster, serve};

/// Root and order are those of the program in the documentation.
const DRAW_ROOT: &str = "226d9f30a62974d6683fcb90fd179cf7a08f3c6632fccb6f09131a23fc6ecb13";
const DRAWN: [&str; 2] = ["als_6EME3RMCTB4G26KMASZY20PS1M 0 2 in bought", "als_04QX7M2K9TRZB3W5N8VCD1FGHJ 0 1 in mail"];
const LEDGER_ROOT: &str = "ef488100d21d090a1b57efe9f49885b70e2018e361d77fa80cf18313d422272a";

/// A shop whose only drop is drawn.
async fn drawing_shop() -> (Cluster, Shell) {
    let cluster = Cluster::with_product().await;
    let shell = cluster.shell();
    let line = "drop create --product prd_1 --stock 3 --per-customer-limit 0 --token ada --draw-at 2037-03-05T18:00Z";
    let planned = shell.run(&format!("{line} --access-code lantern --followers-since 2037-01-01T00:00Z")).await;
    for words in ["entries close", "2037-03-05T18:00", "with the code", "followers since 2037-01-01T00:00"] {
        assert!(planned.code == 0 && planned.stdout.contains(words), "{words}: {planned:?}");
    }
    (cluster, shell)
}

fn key_of_the_shop() -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[7; 32]).unwrap()
}

fn sign(key: &Ed25519KeyPair, kind: StatementKind, alias: Option<&str>, root: Option<&str>) -> String {
    let claims = json!({"iss": "https://shop.example", "kind": kind, "drop_id": "drp_1", "log_index": "7",
                        "alias": alias, "root": root});
    let parts = [json!({"alg": "EdDSA", "typ": "statement+jwt"}), claims];
    let signed = parts.map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    format!("{signed}.{}", BASE64_URL_SAFE_NO_PAD.encode(key.sign(signed.as_bytes())))
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn proof() -> DrawProof {
    let signature = "95a9f9f5b231b7714de1553105d8ffdf3dcda24cfdb1e689319bccf79a9c8ce430a91b811fbfaf763900bc998b5d686a";
    DrawProof {
        drop_id: "drp_1".to_owned(),
        closed_at: "2023-08-23T15:00:00.000Z".parse().expect("a time"),
        public_key: hex(&QUICKNET_KEY),
        round: 42,
        skus: vec!["default".to_owned()],
        root: DRAW_ROOT.to_owned(),
        signature: Some(signature.to_owned()),
        statement: sign(&key_of_the_shop(), StatementKind::Draw, None, Some(DRAW_ROOT)),
        statement_key: BASE64_URL_SAFE_NO_PAD.encode(key_of_the_shop().public_key()),
        entries: [DRAWN[1], "als_3M8K2Q7W5ZXR1T9YBN4VC6DFGH 0 1 left", DRAWN[0]].map(str::to_owned).into(),
    }
}

fn ledger() -> StockLedger {
    let lines = [
        "101 2027-03-01T09:00:00.000Z stocked 0 3 -",
        "200 2027-03-05T17:00:00.000Z held 0 2 als_04QX7M2K9TRZB3W5N8VCD1FGHJ",
        "260 2027-03-05T17:10:00.000Z given_back 0 1 als_04QX7M2K9TRZB3W5N8VCD1FGHJ",
    ];
    StockLedger {
        drop_id: "drp_1".to_owned(),
        through: Wide(300),
        skus: vec!["default".to_owned()],
        items: vec![Item { sku: "default".to_owned(), stock: 3, available: 2, held: 0, sold: 1 }],
        set_aside: 0,
        lines: lines.map(str::to_owned).into(),
        root: LEDGER_ROOT.to_owned(),
        statement: sign(&key_of_the_shop(), StatementKind::Ledger, None, Some(LEDGER_ROOT)),
        statement_key: BASE64_URL_SAFE_NO_PAD.encode(key_of_the_shop().public_key()),
    }
}

#[tokio::test]
async fn a_draw_is_entered_shown_and_left() {
    let (cluster, shell) = drawing_shop().await;
    for name in ["ada", "ben"] {
        cluster.call(name, "PUT /v1/drops/drp_1/access", json!({"code": "lantern"})).await;
        let entered = shell.run(&format!("draw enter drp_1 --quantity 2 --token {name}")).await;
        let entry = cluster.get(name, "/v1/drops/drp_1/entry").await;
        assert!(entered.code == 0 && entered.stdout.contains(entry["statement"].as_str().unwrap()), "{entered:?}");
        assert_eq!(entry["quantity"], 2);
    }
    assert_eq!(shell.run("draw leave drp_1 --token ben").await.code, 0);
    assert_eq!(cluster.count("DELETE /v1/drops/drp_1/entry"), 1);

    cluster.draw("drp_1").await;
    // Years have passed.
    cluster.sign_in("ada").await;
    cluster.sign_in("operator").await;
    let round = cluster.get("", "/v1/drops/drp_1").await["draw"]["round"].take();
    let shown = async |line: &str| {
        let ended = shell.run(line).await;
        assert_eq!(ended.code, 0, "{ended:?}");
        serde_json::from_str::<Value>(&ended.stdout).unwrap()
    };
    let mine = shown("draw show drp_1 --token ada -o json").await;
    assert_eq!((&mine["draw"]["round"], &mine["entry"]["place"]), (&round, &json!(1)));
    for line in ["draw show drp_1 -o json", "draw show drp_1 --token operator -o json"] {
        assert_eq!(shown(line).await["entry"], Value::Null, "{line}");
    }

    cluster.add_drop("ada", "drp_2", json!({"product_id": "prd_1", "stock": 1})).await;
    let first_come = shell.run("draw show drp_2").await;
    assert!(first_come.code == 4 && first_come.stderr.contains("it has no draw"), "{first_come:?}");
}

#[tokio::test]
async fn a_code_opens_a_drop() {
    let (_cluster, shell) = drawing_shop().await;
    assert_eq!(shell.run("drop unlock drp_1 lantern --token ada").await.code, 0);
    assert_eq!(shell.run("drop unlock drp_1 candle --token ben").await.code, 5);
}

#[tokio::test]
async fn the_beacon_is_handed_in_or_read_from_its_address() {
    let (cluster, shell) = drawing_shop().await;
    let same_round = json!({"product_id": "prd_1", "stock": 1, "mode": "draw", "draw_at": "2037-03-05T18:00:00Z"});
    cluster.add_drop("ada", "drp_2", same_round).await;
    let round = cluster.get("", "/v1/drops/drp_1").await["draw"]["round"].take();
    let path = format!("/public/{round}");
    let signature = cluster.close_draw("drp_1").await;

    let too_early = serve(Router::new().route(&path, get(StatusCode::TOO_EARLY))).await;
    let early = shell.run(&format!("draw beacon drp_1 --from {too_early}")).await;
    assert!(early.code == 1 && early.stderr.contains(&format!("{path}: HTTP status client error (425")), "{early:?}");
    let unknown = shell.run("draw beacon drp_1").await;
    assert!(unknown.code == 2 && unknown.stderr.contains("come from a demo"), "{unknown:?}");
    assert_eq!(cluster.count("POST /v1/drops/drp_1/beacon"), 0);

    let beacon = serve(Router::new().route(&path, get(Json(json!({"round": round, "signature": signature}))))).await;
    for (drop, source) in [("drp_1", signature.clone()), ("drp_2", format!("--from {beacon}"))] {
        let handed_in = shell.run(&format!("draw beacon {drop} {source}")).await;
        assert_eq!(handed_in.code, 0, "{handed_in:?}");
        assert_eq!(cluster.get("", &format!("/v1/drops/{drop}/draw")).await["signature"], signature);
    }
}

#[tokio::test]
async fn a_draw_is_repeated_without_a_node() {
    let (cluster, shell) = drawing_shop().await;
    let file = shell.home.path().join("draw.json");
    let save = format!("draw show drp_1 --file {}", file.display());
    assert_eq!(shell.run(&save).await.code, 5, "the list is not fixed yet");
    cluster.draw("drp_1").await;
    assert_eq!(shell.run(&save).await.code, 0);
    let saved: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    assert_eq!(saved, cluster.get("", "/v1/drops/drp_1/draw").await);
    // The shop has the beacon of a demo. This draw is by a round of quicknet.
    std::fs::write(&file, json!(proof()).to_string()).unwrap();

    let requests = cluster.requests().len();
    let mine = sign(&key_of_the_shop(), StatementKind::Entry, Some("als_04QX7M2K9TRZB3W5N8VCD1FGHJ"), None);
    let line = format!("draw verify {}", file.display());
    let verified = shell.run(&format!("{line} --root {DRAW_ROOT} --statement {mine}")).await;
    assert_eq!((verified.code, verified.stdout), (0, DRAWN.join("\n") + "\n"), "{}", verified.stderr);
    for words in ["entries: 3", "as announced", "your entry: als_04QX7M2K9TRZB3W5N8VCD1FGHJ 0 1 in", "42 of quicknet"] {
        assert!(verified.stderr.contains(words), "{words}: {}", verified.stderr);
    }
    let left_out = sign(&key_of_the_shop(), StatementKind::Entry, Some("als_7ZZZZZZZZZZZZZZZZZZZZZZZZZ"), None);
    let other_key = Ed25519KeyPair::from_seed_unchecked(&[8; 32]).unwrap();
    let forged = sign(&other_key, StatementKind::Entry, Some("als_04QX7M2K9TRZB3W5N8VCD1FGHJ"), None);
    for (more, words) in [
        (format!("--root {LEDGER_ROOT}"), "the root does not match this list"),
        (format!("--statement {left_out}"), "its list does not have it"),
        (format!("--statement {forged}"), "not signed by this shop"),
    ] {
        let ended = shell.run(&format!("{line} {more}")).await;
        assert!(ended.code == 1 && ended.stdout.is_empty() && ended.stderr.contains(words), "{words}: {ended:?}");
    }
    assert_eq!(shell.run(&format!("{line} --root 226d")).await.code, 2);
    // PowerShell saves what a program prints in UTF-16.
    let text = format!("\u{feff}{}", std::fs::read_to_string(&file).unwrap());
    std::fs::write(&file, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>()).unwrap();
    assert_eq!(shell.run(&line).await.code, 0);
    assert_eq!(cluster.requests().len(), requests);
}

#[tokio::test]
async fn the_offers_of_a_draw_are_verified_once_it_is_over() {
    let cluster = Cluster::with_drop(json!({"stock": 1, "mode": "draw", "draw_at": "2037-03-05T18:00:00Z"})).await;
    let shell = cluster.shell();
    for name in ["ada", "ben"] {
        cluster.call(name, "PUT /v1/drops/drp_1/entry", json!({})).await;
    }
    cluster.draw("drp_1").await;
    let too_early = cluster.get("", "/v1/drops/drp_1/draw").await;

    // The loser leaves, and the winner's offer stays.
    for name in ["ada", "ben"] {
        cluster.sign_in(name).await;
        cluster.call(name, "DELETE /v1/drops/drp_1/waitlist", Value::Null).await;
    }
    cluster.call("ada", "POST /v1/drops/drp_1/end", Value::Null).await;
    let [draw, ledger] = ["draw.json", "ledger.json"].map(|name| shell.home.path().join(name).display().to_string());
    for save in [format!("draw show drp_1 --file {draw}"), format!("drop ledger drp_1 --file {ledger}")] {
        assert_eq!(shell.run(&save).await.code, 0);
    }

    let saved: Value = serde_json::from_str(&std::fs::read_to_string(&draw).unwrap()).unwrap();
    let mut shortened = saved.clone();
    shortened["passed_over"] = json!([]);
    let mut with_new_root = shortened.clone();
    with_new_root["passed_over_root"] = json!("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");

    let key = hex(&beacon::public_key(DEMO_SECRET));
    for (file, code, words) in [
        (&saved, 0, "in order; entrants with an offer: 1"),
        (&saved, 0, "passed over: 1"),
        (&too_early, 1, "download it again"),
        (&shortened, 1, "the root does not match"),
        (&with_new_root, 1, "not signed by this shop"),
    ] {
        std::fs::write(&draw, file.to_string()).unwrap();
        let ended = shell.run(&format!("draw verify {draw} --ledger {ledger} --beacon-key {key}")).await;
        assert!(ended.code == code && ended.stderr.contains(words), "{words}: {ended:?}");
    }
}

#[tokio::test]
async fn a_draw_that_proves_nothing_exits_with_1() {
    let shell = Shell::new("http://127.0.0.1:1");
    let verify = async |changed: DrawProof, more: &str| {
        let file = shell.file("draw.json", &serde_json::to_string(&changed).unwrap());
        shell.run(&format!("draw verify {} {more}", file.display())).await
    };
    type Change = fn(&mut DrawProof);
    let changes: [(Change, &str); 5] = [
        (|draw| draw.entries[0].push_str(" bought"), "the root does not match this list"),
        (|draw| draw.round = 43, "not what the beacon has published"),
        (|draw| draw.statement.insert(0, 'a'), "not signed by this shop"),
        (
            |draw| draw.statement = sign(&key_of_the_shop(), StatementKind::Ledger, None, Some(DRAW_ROOT)),
            "about something else",
        ),
        (|draw| draw.closed_at = "2023-08-23T15:11:30.000Z".parse().expect("a time"), "before entries closed"),
    ];
    for (change, words) in changes {
        let mut draw = proof();
        change(&mut draw);
        let ended = verify(draw, "").await;
        assert!(ended.code == 1 && ended.stderr.contains(words), "{words}: {ended:?}");
    }
    for (secret, words) in [(DEMO_SECRET, "the beacon of a demo"), (7, "neither quicknet nor")] {
        let key = hex(&beacon::public_key(secret));
        let signature = Some(hex(&beacon::sign(secret, 42)));
        let draw = DrawProof { public_key: key.clone(), signature, ..proof() };
        let ended = verify(draw.clone(), "").await;
        assert!(ended.code == 1 && ended.stderr.contains(words), "{words}: {ended:?}");
        assert_eq!(ended.stdout.lines().count(), 2, "the order is shown all the same");
        let trusted = verify(draw, &format!("--beacon-key {key}")).await;
        assert!(trusted.code == 0 && trusted.stderr.contains("the announced beacon"), "{trusted:?}");
    }
    let waiting = verify(DrawProof { signature: None, ..proof() }, "").await;
    assert_eq!((waiting.code, waiting.stdout.as_str()), (0, ""), "{waiting:?}");
    assert!(waiting.stderr.contains("has not come yet"), "{}", waiting.stderr);
}

#[tokio::test]
async fn a_ledger_is_saved_and_added_up() {
    let cluster = Cluster::selling(3, 1).await;
    let shell = cluster.shell();
    cluster.buy("ada", "ord_1", "drp_1", 1).await;
    cluster.reserve("ada", "ord_2", "drp_1", 2).await;
    let (ben, key) = (cluster.client("ben"), IdempotencyKey::random());
    ben.sales().place_order(&cluster.order(), &key).await.unwrap_err();
    let refused = ben.call(op::SignSoldOut::new(cluster.order().into())).key(&key).await.unwrap();
    cluster.call("ada", "POST /v1/orders/ord_2/cancel", Value::Null).await;
    cluster.call("ada", "POST /v1/drops/drp_1/end", Value::Null).await;

    let file = shell.home.path().join("ledger.json");
    let shown = shell.run(&format!("drop ledger drp_1 --file {}", file.display())).await;
    assert!(shown.code == 0 && shown.stdout.contains("default: 2 available, 0 held, 1 sold of 3"), "{shown:?}");
    let verified = shell.run(&format!("draw verify {} --statement {}", file.display(), refused.token)).await;
    assert_eq!((verified.code, verified.stdout), (0, shown.stdout), "{}", verified.stderr);
    let genuine = format!("genuine, about log entry {}", refused.statement.log_index);
    assert!(verified.stderr.contains(&genuine), "{}", verified.stderr);

    let shell = Shell::new("http://127.0.0.1:1");
    let mut ledger = ledger();
    let known = shell.file("known.json", &serde_json::to_string(&ledger).unwrap());
    assert_eq!(shell.run(&format!("draw verify {}", known.display())).await.code, 0);
    ledger.items[0].sold = 0;
    let changed = shell.file("changed.json", &serde_json::to_string(&ledger).unwrap());
    let ended = shell.run(&format!("draw verify {}", changed.display())).await;
    assert!(ended.code == 1 && ended.stderr.contains("do not add up in line 3"), "{ended:?}");
}

#[tokio::test]
async fn the_ledger_of_a_timed_edition_shows_no_stock() {
    let cluster = Cluster::selling(3, 1).await;
    let product = cluster.call("ada", "GET /v1/drops/drp_1", Value::Null).await["product"]["id"].clone();
    let new = serde_json::json!({"product_id": product, "timed_edition": true, "ends_at": "2026-11-24T18:00:00Z"});
    let drop = cluster.call("ada", "POST /v1/drops", new).await;
    let id = drop["id"].as_str().unwrap();
    cluster.buy("ben", "ord_1", id, 1).await;
    cluster.call("ada", &format!("POST /v1/drops/{id}/end"), Value::Null).await;
    let shown = cluster.shell().run(&format!("drop ledger {id}")).await;
    assert!(shown.stdout.contains("default: unlimited, 0 held, 1 sold"), "{shown:?}");
}

#[tokio::test]
async fn a_statement_confirms_a_purchase_that_came_too_late() {
    let cluster = Cluster::selling(1, 1).await;
    let client = cluster.client("ada");
    let order = cluster.order();
    let [first, late] = ["first", "late"].map(|key| key.parse::<IdempotencyKey>().unwrap());
    client.sales().place_order(&order, &first).await.unwrap();
    assert_eq!(client.sales().place_order(&order, &late).await.unwrap_err().code(), Some(code::SOLD_OUT));
    let signed = client.call(op::SignSoldOut::new(order.clone().into())).key(&late).await.unwrap();
    assert_eq!(signed.statement.kind, StatementKind::SoldOut);
    assert_eq!(
        client.call(op::SignSoldOut::new(order.clone().into())).key(&first).await.unwrap_err().code(),
        Some(code::NOT_FOUND)
    );
}
