//! Tests of the file of a waiting room, judged by the verifier.

use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::claims::Sources;
use livedrop_domain::selling::draws;
use livedrop_domain::{DropId, MINUTE_MS, OrderId};
use livedrop_proto::proof::{self, RoomError};
use livedrop_proto::rest::draws::StockLedger;
use livedrop_proto::rest::room_file::RoomFile;
use livedrop_serializers::format;
use serde_json::{Value, json};

use crate::fixture::{NOW, Shop};

/// From now until the drop opens.
const START_MS: u64 = 10 * MINUTE_MS;

impl Shop {
    /// A drop with this many units of each of three items.
    async fn with_room(stock: u64, share_per_source: bool) -> Shop {
        let items = ["S", "M", "L"].map(|sku| json!({"sku": sku, "stock": stock}));
        let starts_at = format::time(NOW.after_ms(START_MS));
        let terms = json!({"items": items, "waiting_room": true, "starts_at": starts_at, "hold_seconds": 60,
                           "share_per_source": share_per_source});
        Shop::with_mail().await.with_drop(terms).await
    }

    fn path(&self, rest: &str) -> String {
        format!("/v1/drops/{}{rest}", self.drop)
    }

    /// Returns the token and the entry.
    async fn enter_room(&self, name: &str, choices: &[&str]) -> (String, Value) {
        let token = self.node.account(name, "buyer").await;
        let request = self.node.call("PUT", &self.path("/entry")).token(&token).json(json!({"choices": choices}));
        let entry = request.send().await.expect(200).json();
        (token, entry)
    }

    /// Enters people with one to three choices. Every second one is on the same network.
    fn add_crowd(&self, people: u128) {
        let drop_id: DropId = self.drop.parse().expect("it is an id");
        let key = self.node.state.statement_key().expect("the cluster has its keys");
        let campus = read_state(&*self.node.backend, |view| Sources::of(view, drop_id, Some(&[192, 0, 2, 1]), None));
        let campus = campus.expect("the state can be read").value;
        for n in 1_000..1_000 + people {
            let person = livedrop_fakes::account(n, Role::Buyer);
            let account_id = person.account_id;
            self.node.backend.execute(accounts::Command::Register(person));
            let mut choices = ["S", "M", "L"].into_iter().cycle().skip((n % 3) as usize).map(str::to_owned);
            self.node.backend.execute(draws::Command::Enter(draws::Enter {
                drop_id,
                alias: key.alias(drop_id, account_id),
                account_id,
                sku: choices.next(),
                quantity: 1,
                order_id: OrderId::from_u128(n),
                is_verified: false,
                is_returning: false,
                choices: Some(choices.take((n / 3 % 3) as usize).collect()),
                sources: n.is_multiple_of(2).then(|| Box::new(campus)),
                picks: None,
            }));
        }
    }

    /// Lets the time pass, and all steps that are due then happen.
    fn pass(&self, ms: u64) {
        self.node.backend.advance(ms);
        (0..20).for_each(|_| self.node.backend.advance(1));
    }

    async fn file(&self) -> RoomFile {
        let file = self.node.get(&self.path("/waiting_room")).send().await.expect(200);
        assert!(!file.text.contains("usr_"), "no account is named in public");
        assert_eq!(
            file.header("content-disposition"),
            format!("attachment; filename=\"{}-waiting-room.json\"", self.drop)
        );
        serde_json::from_str(&file.text).expect("the file has its type")
    }

    async fn end(&self) -> StockLedger {
        self.node.post(&self.path("/end"), json!({})).token(&self.creator).send().await.expect(200);
        self.pass(0);
        let file = self.node.get(&self.path("/ledger")).send().await.expect(200);
        serde_json::from_str(&file.text).expect("the file has its type")
    }
}

#[tokio::test]
async fn the_key_is_published_at_the_opening_and_gives_the_places() {
    let room = Shop::with_room(1, false).await;
    let announced = room.node.get(&room.path("")).send().await.expect(200).json()["waiting_room"]["key_hash"].take();
    let mut people = Vec::new();
    for name in ["bo", "cleo", "dana", "finn"] {
        people.push(room.enter_room(name, &["L", "S"]).await);
    }
    let (leaver, _) = people.pop().expect("there are four");
    room.node.call("DELETE", &room.path("/entry")).token(&leaver).send().await.expect(204);
    room.node.get(&room.path("/waiting_room")).send().await.expect_problem(409, "wrong_status");

    room.pass(START_MS);
    let file = room.file().await;
    assert_eq!((json!(file.key_hash), file.entries.len(), file.passed_over.len()), (announced, 4, 0));
    let order = proof::check_room(&file).expect("key and roots fit");
    assert_eq!(order.len(), 3);
    for (token, entry) in &people {
        let line = format!("{} 2 1 in choices=0", entry["alias"].as_str().expect("it is text"));
        let place = order.iter().position(|other| *other == line).expect("everybody is in the list") + 1;
        assert_eq!(room.node.get(&room.path("/entry")).token(token).send().await.expect(200).json()["place"], place);
    }
    let ledger = room.end().await;
    assert_eq!(proof::check_offers(&file, &ledger).map(|checked| checked.served), Ok(2));
    assert_eq!(room.file().await.root, file.root);
}

#[tokio::test]
async fn a_drop_that_never_opened_a_room_has_no_file() {
    let room = Shop::with_room(1, false).await;
    room.node.post(&room.path("/cancel"), json!({})).token(&room.creator).send().await.expect(200);
    let first_come = room.node.drop(&room.creator, json!({"stock": 1})).await;
    room.pass(START_MS);
    room.node.get(&room.path("/waiting_room")).send().await.expect_problem(409, "wrong_status");
    room.node.get(&format!("/v1/drops/{first_come}/waiting_room")).send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn a_large_room_with_a_full_source_and_lapsing_holds_is_verified() {
    let room = Shop::with_room(100, true).await;
    room.add_crowd(2_100);
    room.pass(START_MS);
    let after_opening = room.file().await;
    room.pass(MINUTE_MS);
    room.node.set_stock(&room.creator, &room.drop, "M", 107).send().await.expect(200);
    room.pass(MINUTE_MS);
    let ledger = room.end().await;
    let file = room.file().await;
    assert_eq!(file.entries.len(), 2_100);
    let checked = proof::check_offers(&file, &ledger).expect("the order was kept");
    assert!(checked.served > 600 && checked.passed_over > 100, "{checked:?}");
    assert_eq!(proof::check_offers(&after_opening, &ledger), Err(RoomError::Outdated));

    // The same offers are overtakings if the shop does not say whom it has passed over.
    let mut silent = file;
    silent.passed_over.clear();
    silent.passed_over_root = format::hex(&livedrop_domain::values::merkle::Tree::default().root());
    assert!(matches!(proof::check_offers(&silent, &ledger), Err(RoomError::Overtaken { .. })));
}

#[tokio::test]
async fn entrants_who_leave_the_waitlist_or_reach_the_limit_are_listed_as_passed_over() {
    let room = Shop::with_room(1, false).await;
    let limit = room.node.call("PATCH", &room.path("")).json(json!({"per_customer_limit": 1}));
    limit.token(&room.creator).send().await.expect(200);
    let mut people = Vec::new();
    for name in ["bo", "cleo", "dana", "finn"] {
        people.push(room.enter_room(name, &["S"]).await);
    }
    room.pass(START_MS);
    let file = room.file().await;
    let order = proof::check_room(&file).expect("key and roots fit");
    let alias = |entry: &Value| entry["alias"].as_str().expect("it is text").to_owned();
    let rank = |entry: &Value| order.iter().position(|line| line.starts_with(&alias(entry)));
    people.sort_by_key(|(_, entry)| rank(entry));

    room.node.call("DELETE", &room.path("/waitlist")).token(&people[1].0).send().await.expect(204);
    room.pass(MINUTE_MS / 2);
    let other_item = room.node.post("/v1/orders", json!({"drop_id": room.drop, "sku": "M", "quantity": 1}));
    other_item.token(&people[2].0).header("idempotency-key", "key").send().await.expect(201);
    // The first offer lapses.
    room.pass(MINUTE_MS / 2);
    let ledger = room.end().await;
    let checked = proof::check_offers(&room.file().await, &ledger);
    assert_eq!(checked.map(|checked| (checked.served, checked.passed_over)), Ok((2, 2)));
}
