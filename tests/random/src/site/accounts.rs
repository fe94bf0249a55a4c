//! Signing up and signing in.

use std::collections::BTreeMap;

use livedrop_in_process_shop::{PASSWORD, text_at};
use serde_json::{Value, json};

use super::{Site, fail};
use crate::people::{BUYERS, Person, SELLERS};

const SESSION_COOKIE: &str = "__Host-livedrop_session";

pub struct Account {
    pub id: String,
    pub token: String,
    /// Whether the server of the operator's own site has the token, and sends the API requests.
    pub is_on_server: bool,
    /// The cookies of the person's browser.
    pub cookies: BTreeMap<String, String>,
}

impl Site {
    pub(super) fn sign_everybody_up(&self) {
        self.sign_up(Person::Operator, "operator");
        for seller in SELLERS {
            self.sign_up(seller, "creator");
        }
        for buyer in BUYERS {
            self.sign_up(buyer, "buyer");
        }
        self.confirm_addresses();
        for seller in SELLERS.into_iter().filter(|_| self.has_connect) {
            self.call(seller, "POST /v1/me/seller/onboarding", json!({"country": "DE"})).expect_success();
            self.call(seller, "PUT /v1/me/seller/sandbox_account", json!({"status": "active"})).expect_success();
        }
    }

    fn sign_up(&self, who: Person, role: &str) {
        // Ids begin with their time, so accounts are sorted by their sign-up for every seed.
        self.advance(1);
        if who.is_guest() {
            let session = self.call(who, "POST /v1/guests", json!({"email": who.email()}));
            return self.keep_session(who, &session.json());
        }
        let account =
            json!({"email": who.email(), "password": PASSWORD, "display_name": who.to_string(), "role": role});
        self.runtime.block_on(self.shop.call(self.shop.operator_token(0), "POST /v1/admin/accounts", account));
        self.sign_in(who);
    }

    fn confirm_addresses(&self) {
        let mails = self.receive_mails();
        for who in BUYERS.into_iter().chain(SELLERS).filter(|who| who.is_confirmed()) {
            let link = mails.iter().find(|mail| mail.to == who.email()).and_then(|mail| mail.link.as_deref());
            let Some(token) = link.and_then(|link| link.strip_prefix("/confirm/")) else {
                fail(format!("{who} gets no link to confirm the address"));
            };
            self.call(Person::Stranger, &format!("PUT /v1/email_verifications/{token}"), Value::Null).expect_success();
        }
    }

    /// Opens a new session for the API, and clears the browser's cookies.
    pub fn sign_in(&self, who: Person) {
        self.accounts.borrow_mut().remove(&who);
        let session = self.call(who, "POST /v1/sessions", json!({"email": who.email(), "password": PASSWORD}));
        self.keep_session(who, &session.json());
    }

    fn keep_session(&self, who: Person, session: &Value) {
        let id = text_at(&session["account"], "id");
        let token = text_at(session, "access_token");

        // A guest cannot sign in again, so his browser has the same session. It never renews the tokens, which would end them
        // for the API.
        let mut cookies = BTreeMap::new();
        if who.is_guest() {
            let tokens = format!("{}~{token}~{}", i32::MAX, text_at(session, "refresh_token"));
            cookies.insert(SESSION_COOKIE.to_owned(), tokens);
        }
        self.accounts.borrow_mut().insert(who, Account { id, token, is_on_server: false, cookies });
    }

    pub fn account_id(&self, who: Person) -> String {
        self.accounts.borrow()[&who].id.clone()
    }

    pub fn owner_of(&self, account_id: &str) -> Person {
        let owner = self.accounts.borrow().iter().find(|(_, account)| account.id == account_id).map(|(who, _)| *who);
        owner.unwrap_or_else(|| fail(format!("Nobody has the account {account_id}")))
    }
}
