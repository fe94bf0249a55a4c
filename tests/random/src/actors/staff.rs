//! Sellers give out helpers' links and revoke them.

use livedrop_proto::rest::api_keys::ApiKey;
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::people::Person;
use crate::site::HELPER_NAME;

impl Actor<'_> {
    pub(super) fn toggle_helper(&mut self, seller: Person) -> Act {
        if let Some(link) = self.site.helper_of(seller) {
            self.site.call(seller, &format!("DELETE /v1/me/api_keys/{}", link.id), Value::Null).expect_success();
            let refusal = self.site.call_as_packer(seller, "GET /v1/me/pickups", Value::Null).refusal();
            assert_eq!(refusal.as_deref(), Some("unauthenticated"), "a revoked link stops at once");
            self.site.set_helper(seller, None);
            return Act::done(format!("{seller} revokes her helper's link"));
        }

        // A new key needs a recent sign-in.
        self.site.sign_in(seller);
        let new = json!({"name": HELPER_NAME, "rights": ["fulfil"], "helper": true});
        let link: ApiKey = self.site.call(seller, "POST /v1/me/api_keys", new).json();
        self.site.set_helper(seller, Some(link));
        Act::done(format!("{seller} gives out a helper's link"))
    }
}
