//! A creator with a drop that never sells out and one that has, and signed-in buyers who follow the creator.

use std::time::Duration;

use serde_json::json;

use crate::account::{self, Session, open_account};
use crate::http::Request;
use crate::interrupt;
use crate::shop::LONGEST_HOLD;
use crate::wrk::{FRESH_KEY, unique_run};

const BUYERS: usize = 100;
/// A drop's page shows four other products of its creator.
const OTHER_DROPS: usize = 4;

pub struct Sale {
    pub selling: String,
    pub sold_out: String,
    buyers: Vec<Session>,
}

impl Sale {
    pub fn set_up(port: u16) -> anyhow::Result<Self> {
        let run = unique_run();
        let (creator_id, creator) = open_account(port, &format!("creator-{run}"), "creator")?;
        let open_drop = |name: &str, stock: u64| open_drop(port, &creator, name, stock, LONGEST_HOLD);
        for number in 0..OTHER_DROPS {
            open_drop(&format!("Earlier lantern {number}"), 100)?;
        }
        let (selling, sold_out) = (open_drop("Lantern", 1_000_000_000)?, open_drop("Last lantern", 1)?);
        let buyers = (0..BUYERS).map(|number| sign_up_follower(port, &format!("buyer-{run}-{number}"), &creator_id));
        let sale = Sale { selling, sold_out, buyers: buyers.collect::<anyhow::Result<_>>()? };

        // The holder of the last unit is none of the buyers, because her button leads to her checkout.
        let (_, holder) = open_account(port, &format!("holder-{run}"), "buyer")?;
        order(&sale.sold_out).bearer(&holder).send(port, 201)?;
        Ok(sale)
    }

    /// Each buyer's request for the page of a drop.
    pub fn views(&self, drop_id: &str) -> Vec<Request> {
        let view = |buyer: &Session| Request::get(&format!("/drops/{drop_id}")).header("Cookie", &buyer.cookies);
        self.buyers.iter().map(view).collect()
    }

    /// Each buyer's press of its button.
    pub fn presses(&self, drop_id: &str) -> Vec<Request> {
        let press = |Session { cookies, form_token, .. }: &Session| {
            let fields = format!("form_token={form_token}&key={FRESH_KEY}&quantity=1");
            Request::form(&format!("/drops/{drop_id}/buy"), fields).header("Cookie", cookies)
        };
        self.buyers.iter().map(press).collect()
    }

    /// Each buyer's order through the API.
    pub fn orders(&self, drop_id: &str) -> Vec<Request> {
        self.buyers.iter().map(|buyer| order(drop_id).bearer(&buyer.token)).collect()
    }
}

fn order(drop_id: &str) -> Request {
    let order = Request::json("POST", "/v1/orders", &json!({ "drop_id": drop_id, "quantity": 1 }));
    order.header("Idempotency-Key", FRESH_KEY)
}

fn sign_up_follower(port: u16, name: &str, creator_id: &str) -> anyhow::Result<Session> {
    interrupt::check()?;
    account::creation("/v1/accounts", name, "buyer").send(port, 201)?;
    let session = Session::sign_in(port, name)?;
    let follow = Request::json("PUT", &format!("/v1/me/following/{creator_id}"), &json!({}));
    follow.bearer(&session.token).send(port, 204)?;
    Ok(session)
}

/// Opens a drop of a new product, and returns its id. `creator` is a bearer token.
pub fn open_drop(port: u16, creator: &str, name: &str, stock: u64, hold: Duration) -> anyhow::Result<String> {
    let product = json!({ "name": name, "price": { "amount": 4_999, "currency": "EUR" } });
    let product = Request::json("POST", "/v1/products", &product).bearer(creator).send(port, 201)?;
    let drop = json!({
        "product_id": product.field("/id")?, "stock": stock, "per_customer_limit": 0, "hold_seconds": hold.as_secs(),
    });
    Request::json("POST", "/v1/drops", &drop).bearer(creator).send(port, 201)?.field("/id")
}
