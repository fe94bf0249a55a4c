//! The typed calls of pages, recorded and refused like the requests that they stand for.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use futures_util::future::BoxFuture;
use livedrop_api::PageEngine;
use livedrop_pages_interface::engine::{
    Belongings, Call, ClickCheck, Engine, GuestHold, GuestTap, Helper, LinkedOrder, MailedPicks, Participation,
    Pending, Picks, Reply, SignedIn, Timestamp,
};
use livedrop_proto::rest::models::{NewOrder, Order};
use livedrop_proto::rest::orders::PlaceOrder;

use crate::Shop;
use crate::faults::{self, Fault};

struct FaultyEngine {
    shop: Shop,
    engine: PageEngine,
}

impl Shop {
    /// The engine of the first node. Of the faults, only refusals apply to it.
    pub fn engine(&self) -> Arc<dyn Engine> {
        Arc::new(FaultyEngine { shop: self.clone(), engine: PageEngine::new(self.0.nodes[0].state.clone()) })
    }

    /// Tells pages what the doctor would, which does not run here.
    pub fn report_late_mail(&self) {
        self.0.has_late_mail.store(true, Ordering::Relaxed);
    }
}

impl FaultyEngine {
    /// `line` is the method and path of the request, and `body` its JSON.
    fn call<'a, T: Send + 'a>(&'a self, line: String, body: String, call: Pending<'a, T>) -> Pending<'a, T> {
        Box::pin(async move {
            let refusal = |status, code| {
                let problem = serde_json::from_value(faults::problem_json(status, code)).expect("it is a problem");
                Reply { result: Err(problem), index: self.applied() }
            };
            let fault = faults::record_call(&self.shop, line, body);
            if let Some(Fault::Refuse(status, code)) = fault {
                return refusal(status, code);
            }
            self.shop.catch_up("").await;
            let reply = call.await;
            match fault {
                Some(Fault::ApplyThenRefuse(status, code)) => refusal(status, code),
                _ => reply,
            }
        })
    }
}

impl Engine for FaultyEngine {
    fn node_id(&self) -> u64 {
        self.engine.node_id()
    }

    fn now(&self) -> Timestamp {
        self.engine.now()
    }

    fn applied(&self) -> u64 {
        self.engine.applied()
    }

    fn has_late_mail(&self) -> bool {
        self.shop.0.has_late_mail.load(Ordering::Relaxed)
    }

    fn read_account<'a>(&'a self, call: Call<'a>, checks_inbox: bool) -> Pending<'a, SignedIn> {
        self.call("GET /v1/me".into(), String::new(), self.engine.read_account(call, checks_inbox))
    }

    fn read_helper<'a>(&'a self, call: Call<'a>) -> Pending<'a, Helper> {
        self.call("GET /v1/me".into(), String::new(), self.engine.read_helper(call))
    }

    fn read_participation<'a>(&'a self, call: Call<'a>, drop_id: &'a str) -> Pending<'a, Participation> {
        self.call("GET /v1/me/orders".into(), String::new(), self.engine.read_participation(call, drop_id))
    }

    fn picture_size(&self, picture_id: &str) -> Option<(u32, u32)> {
        self.engine.picture_size(picture_id)
    }

    fn is_room_settled(&self, drop_id: &str) -> bool {
        self.engine.is_room_settled(drop_id)
    }

    fn newest_buyers(&self, drop_id: &str, limit: usize) -> Vec<String> {
        self.engine.newest_buyers(drop_id, limit)
    }

    fn let_winners_go_first(&self) -> BoxFuture<'_, ()> {
        self.engine.let_winners_go_first()
    }

    fn read_room_picks<'a>(
        &'a self,
        drop_id: &'a str,
        account_id: &'a str,
        has_opened: bool,
    ) -> Pending<'a, Option<Picks>> {
        self.engine.read_room_picks(drop_id, account_id, has_opened)
    }

    fn read_mailed_order<'a>(&'a self, token: &'a str) -> Pending<'a, Option<Order>> {
        self.engine.read_mailed_order(token)
    }

    fn read_mailed_picks<'a>(&'a self, token: &'a str) -> Pending<'a, Option<MailedPicks>> {
        self.engine.read_mailed_picks(token)
    }

    fn check_click<'a>(&'a self, call: Call<'a>, key: &'a str, order: &'a PlaceOrder) -> Pending<'a, ClickCheck> {
        self.engine.check_click(call, key, order)
    }

    fn sign_late_click<'a>(
        &'a self,
        call: Call<'a>,
        ticket: &'a str,
        order: &'a PlaceOrder,
    ) -> Pending<'a, Option<String>> {
        self.engine.sign_late_click(call, ticket, order)
    }

    fn hold_as_guest<'a>(&'a self, call: Call<'a>, tap: GuestTap<'a>) -> Pending<'a, GuestHold> {
        self.call("POST /v1/guests".into(), String::new(), self.engine.hold_as_guest(call, tap))
    }

    fn take_over<'a>(&'a self, call: Call<'a>, token: &'a str, what: Belongings<'a>) -> Pending<'a, Vec<String>> {
        self.call("POST /take-over".into(), String::new(), self.engine.take_over(call, token, what))
    }

    fn find_order<'a>(&'a self, order_id: &'a str) -> Pending<'a, LinkedOrder> {
        self.engine.find_order(order_id)
    }

    fn find_holder<'a>(&'a self, drop_id: &'a str, units: u64) -> Pending<'a, Option<String>> {
        self.engine.find_holder(drop_id, units)
    }

    fn place_order<'a>(&'a self, call: Call<'a>, idempotency_key: &'a str, order: PlaceOrder) -> Pending<'a, String> {
        let body = serde_json::to_string(&NewOrder::from(order.clone())).expect("API types serialize to JSON");
        self.call("POST /v1/orders".into(), body, self.engine.place_order(call, idempotency_key, order))
    }
}
