//! The operator's own site, which vouches for its members.

use std::net::{IpAddr, Ipv4Addr};

use axum::body::Body;
use http::{Request, header};
use livedrop_in_process_shop::text_at;
use serde_json::{Value, json};

use super::{Response, Site};
use crate::people::Person::{self, Operator, Stranger};

/// Where its requests come from, also those for its members.
pub(super) const SERVER: IpAddr = IpAddr::V4(Ipv4Addr::new(198, 51, 100, 1));

impl Site {
    pub fn vouch(&self, who: Person) -> Response {
        let key = self.customers_key.get_or_init(|| {
            // A new key needs a recent sign-in.
            self.sign_in(Operator);
            let key = json!({"name": "Our site", "rights": ["customers"]});
            text_at(&self.call(Operator, "POST /v1/me/api_keys", key).json::<Value>(), "key")
        });
        let member = json!({
            "external_id": who.external_id(),
            "email": who.email(),
            "display_name": who.to_string(),
            "ip_address": who.network(),
        });
        let request = Request::post("/v1/admin/customer_sessions")
            .header(header::CONTENT_TYPE, "application/json")
            .header(header::AUTHORIZATION, format!("Bearer {key}"));
        self.send_from(SERVER, request.body(Body::from(member.to_string())).expect("the request is valid"))
    }

    /// Lets the site's server send the API requests of a member, with the tokens that it got for them.
    pub fn act_for(&self, who: Person, vouched: &Value) {
        self.use_token(who, text_at(vouched, "access_token"), true);
    }

    /// Lets a member exchange their link, and send their API requests themselves.
    pub fn exchange_link(&self, who: Person, vouched: &Value) {
        let token = link_path(vouched).split(['/', '?']).find(|part| part.starts_with("sl_")).unwrap_or_default();
        let session = self.call(Stranger, &format!("POST /v1/sign_in_links/{token}/session"), Value::Null);
        self.use_token(who, text_at(&session.json::<Value>(), "access_token"), false);
    }

    fn use_token(&self, who: Person, token: String, is_on_server: bool) {
        let mut accounts = self.accounts.borrow_mut();
        let account = accounts.get_mut(&who).expect("everybody has signed up");
        account.token = token;
        account.is_on_server = is_on_server;
    }
}

pub(super) fn link_path(vouched: &Value) -> &str {
    let url = vouched["url"].as_str().expect("there is a link");
    &url[url.find("/sign-in/").expect("it leads to a page of the shop")..]
}
