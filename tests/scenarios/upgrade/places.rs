//! Open carts, a waiting room and a waitlist that gain buyers in each phase of an upgrade. Nobody may lose a line, an
//! entry or a place, and afterwards units go to them in their order.
//!
//! It sends only requests that state version 5 has, and assumes nothing about the version of any node.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use crate::opening::{ROOM_OPEN_FOR, now};

const BUYERS_PER_PHASE: usize = 2;
/// No hold expires during a run.
const HOLD_SECONDS: u64 = 3_600;
/// A cart begins with all but the last, which is added after the upgrade.
const CART_PIECES: usize = 3;
/// Every entrant chooses both one-off pieces, in the same order.
const ROOM_PIECES: usize = 2;
/// The buyer who holds the only unit that the others wait for.
const HOLDER: usize = 0;
const COUNTDOWN: Duration = Duration::from_secs(1);

pub struct Places {
    /// It has a creator and buyers of its own, so that no other unpaid order counts against them.
    shop: Shop,
    cart_drop_id: String,
    cart_pieces: Vec<Piece>,
    room_drop_id: String,
    room_skus: Vec<String>,
    /// The hash of the key that decides the order of the room.
    key_hash: Value,
    waitlist_drop_id: String,
    held_order_id: String,
    /// In the order in which they came.
    people: Vec<Person>,
}

/// A buyer with a cart, an entry and a place on the waitlist.
struct Person {
    buyer: usize,
    /// The order as it was after its last line was added.
    cart: Value,
    /// The entry as it was made.
    entry: Value,
}

impl Places {
    /// Opens the three drops, for as many calls of [`Places::add_buyers`] as there are `phases`.
    pub async fn open(cluster: &Cluster, mark: u64, phases: usize) -> Result<Self> {
        let buyers = phases * BUYERS_PER_PHASE;
        let shop = Shop::open(cluster, mark, HOLDER + 1 + buyers).await?;
        let cart_pieces = shop.create_pieces(CART_PIECES, "EUR").await?;
        let cart_drop_id = shop.open_drop_with(carts::cart_drop(&cart_pieces, buyers as u64, HOLD_SECONDS)).await?;

        let room_pieces = shop.create_pieces(ROOM_PIECES, "EUR").await?;
        let mut room = carts::cart_drop(&room_pieces, 1, HOLD_SECONDS);
        room["waiting_room"] = json!(true);
        room["starts_at"] = json!((now() + ROOM_OPEN_FOR).to_string());
        // All buyers have the same network and email domain.
        room["share_per_source"] = json!(false);
        let room_drop_id = shop.open_drop_with(room).await?;
        let room = read(&shop, &shop.urls[0], &format!("/v1/drops/{room_drop_id}"), HOLDER).await?;
        let key_hash = room["waiting_room"]["key_hash"].clone();
        ensure!(key_hash.is_string(), "the drop has no waiting room: {room}");

        let waitlist_drop_id = shop.open_short_drop(1, HOLD_SECONDS).await?;
        let held_order_id = shop.order(&waitlist_drop_id, HOLDER, "holder", None).await?.context("a unit is free")?;
        Ok(Places {
            shop,
            cart_drop_id,
            cart_pieces,
            room_drop_id,
            room_skus: room_pieces.into_iter().map(|piece| piece.sku).collect(),
            key_hash,
            waitlist_drop_id,
            held_order_id,
            people: Vec::new(),
        })
    }

    /// Lets further buyers come, and checks on every node that everybody has what they had.
    pub async fn add_buyers(&mut self) -> Result<()> {
        self.shop.sign_in_again().await?;
        for _ in 0..BUYERS_PER_PHASE {
            let buyer = HOLDER + 1 + self.people.len();
            let person = Person { buyer, cart: self.fill_cart(buyer).await?, entry: self.enter(buyer).await? };
            self.shop.join_waitlist(&self.waitlist_drop_id, buyer).await?;
            self.people.push(person);
        }
        for node in self.shop.urls.iter() {
            self.require_all_kept(node).await.with_context(|| format!("reading from {node}"))?;
        }
        Ok(())
    }

    /// Adds to each cart, opens the room, and passes a unit along both queues. Returns the number of buyers.
    pub async fn serve(self) -> Result<usize> {
        let last_sku = &self.cart_pieces[CART_PIECES - 1].sku;
        for Person { buyer, cart, .. } in &self.people {
            let changed = self.shop.set_line(id_of(cart)?, *buyer, last_sku, 1).await?.0;
            let changed = changed.expect_status(200, "adding to a cart from before the upgrade")?.body;
            ensure!(carts::lines_of(&changed)?.len() == CART_PIECES, "a line is missing in {changed}");
        }

        ensure!(self.shop.cancel(&self.held_order_id, HOLDER).await?, "the held unit cannot be given back");
        let waiters: Vec<usize> = self.people.iter().map(|person| person.buyer).collect();
        self.pass_along(&self.waitlist_drop_id, &waiters).await.context("the waitlist")?;

        let mut entrants = self.open_room().await?;
        let second = entrants.remove(1);
        let offer = self.wait_for_offer(&self.room_drop_id, second).await.context("the second entrant")?;
        ensure!(offer["sku"] == self.room_skus[1].as_str(), "the second entrant should get the second choice: {offer}");
        self.pass_along(&self.room_drop_id, &entrants).await.context("the waiting room")?;
        Ok(self.people.len())
    }

    async fn fill_cart(&self, buyer: usize) -> Result<Value> {
        let skus: Vec<String> = self.cart_pieces[..CART_PIECES - 1].iter().map(|piece| piece.sku.clone()).collect();
        let order_id = super::carts::fill_cart(&self.shop, &self.cart_drop_id, buyer, &skus).await?;
        read(&self.shop, &self.shop.urls[0], &format!("/v1/orders/{order_id}"), buyer).await
    }

    async fn enter(&self, buyer: usize) -> Result<Value> {
        let shop = &self.shop;
        let choices = json!({ "choices": self.room_skus });
        let put = async |url: String| shop.api.put_once(&url, &shop.buyers[buyer], choices.clone()).await;
        let response = shop.until_decided(&self.entry_path(), put).await?;
        Ok(response.expect_status(200, "joining the room")?.body)
    }

    fn entry_path(&self) -> String {
        format!("/v1/drops/{}/entry", self.room_drop_id)
    }

    async fn require_all_kept(&self, node: &str) -> Result<()> {
        let shop = &self.shop;
        let drop = read(shop, node, &format!("/v1/drops/{}", self.room_drop_id), HOLDER).await?;
        let room = &drop["waiting_room"];
        ensure!(room["key_hash"] == self.key_hash, "the key of the room has changed: {room}");
        ensure!(room["entrants"] == self.people.len(), "{} have entered: {room}", self.people.len());
        for (ahead, person) in self.people.iter().enumerate() {
            let cart = read(shop, node, &format!("/v1/orders/{}", id_of(&person.cart)?), person.buyer).await?;
            require_same(&person.cart, &cart, &["status", "amount", "hold_expires_at"])?;
            ensure!(carts::lines_of(&cart)? == carts::lines_of(&person.cart)?, "{} is now {cart}", person.cart);

            let entry = read(shop, node, &self.entry_path(), person.buyer).await?;
            require_same(&person.entry, &entry, &["alias", "standing", "choices", "quantity"])?;

            let place =
                read(shop, node, &format!("/v1/drops/{}/waitlist", self.waitlist_drop_id), person.buyer).await?;
            ensure!(place["position"] == ahead + 1, "{ahead} came earlier, but the place is {place}");
        }
        Ok(())
    }

    /// Returns the entrants in the order of the shuffle.
    async fn open_room(&self) -> Result<Vec<usize>> {
        let shop = &self.shop;
        let start = json!({ "starts_at": (now() + COUNTDOWN).to_string() });
        shop.change_drop(&self.room_drop_id, &start).await?.expect_status(200, "moving the start")?;
        let mut ranked = vec![None; self.people.len()];
        for person in &self.people {
            let place = wait::until("a place in the room", STATE_TIMEOUT, async || {
                let entry = read(shop, &shop.urls[0], &self.entry_path(), person.buyer).await?;
                entry["place"].as_u64().with_context(|| format!("the entry is {entry}"))
            })
            .await?;
            let slot = (place as usize).checked_sub(1).and_then(|index| ranked.get_mut(index));
            *slot.with_context(|| format!("the room has no place {place}"))? = Some(person.buyer);
        }
        ranked.into_iter().collect::<Option<Vec<usize>>>().context("two entrants have the same place")
    }

    /// Each buyer gets the one unit and gives it back. Anybody who got it out of turn would keep it, and the wait would fail.
    async fn pass_along(&self, drop_id: &str, buyers: &[usize]) -> Result<()> {
        for &buyer in buyers {
            let offer = self.wait_for_offer(drop_id, buyer).await?;
            let order_id = offer["order_id"].as_str().context("an offer is an order")?;
            ensure!(self.shop.cancel(order_id, buyer).await?, "{order_id} cannot be cancelled");
        }
        Ok(())
    }

    async fn wait_for_offer(&self, drop_id: &str, buyer: usize) -> Result<Value> {
        wait::until(&format!("the turn of buyer {buyer}"), STATE_TIMEOUT, async || {
            let place = self.shop.waitlist_position(drop_id, buyer).await?;
            ensure!(place["status"] == "offered", "the place is {place}");
            Ok(place)
        })
        .await
    }
}

async fn read(shop: &Shop, node: &str, path: &str, buyer: usize) -> Result<Value> {
    let url = format!("{node}{path}");
    wait::until(&url, STATE_TIMEOUT, async || {
        Ok(shop.api.get(&url, Some(&shop.buyers[buyer])).await?.expect_status(200, "reading")?.body)
    })
    .await
}

fn id_of(order: &Value) -> Result<&str> {
    order["id"].as_str().context("an order has an id")
}

/// Compares only these fields, since a newer release may add others.
fn require_same(before: &Value, after: &Value, fields: &[&str]) -> Result<()> {
    for &field in fields {
        ensure!(!before[field].is_null() && before[field] == after[field], "{field} differs: {before} is now {after}");
    }
    Ok(())
}
