//! Buyers follow sellers, and decide whether those see their email address.

use serde_json::Value;

use super::{Act, Actor};
use crate::people::Person;
use crate::steps::{Following, Subject};

impl Actor<'_> {
    pub(super) fn follow(&mut self, buyer: Person, seller: Person, action: Following) -> Option<Act> {
        if self.memory.disabled.contains(&buyer) || self.memory.taken_down.contains(&Subject::Seller(seller)) {
            return None;
        }
        let (request, does) = match action {
            Following::Follow => ("PUT /v1/me/following", "follows"),
            Following::ShareEmail => ("PUT /v1/me/email_shares", "shares their email address with"),
            Following::StopSharingEmail => ("DELETE /v1/me/email_shares", "hides their email address from"),
            Following::Unfollow => ("DELETE /v1/me/following", "unfollows"),
        };
        self.site.call(buyer, &format!("{request}/{}", self.site.account_id(seller)), Value::Null).expect_success();
        let followers = self.memory.followers.entry(seller).or_default();
        match action {
            Following::Follow => _ = followers.entry(buyer).or_default(),
            Following::ShareEmail => _ = followers.insert(buyer, true),
            Following::StopSharingEmail => _ = followers.entry(buyer).and_modify(|shares| *shares = false),
            Following::Unfollow => _ = followers.remove(&buyer),
        }
        Some(Act::done(format!("{buyer} {does} {seller}")))
    }
}
