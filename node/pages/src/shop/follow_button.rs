//! The personal part of a creator's or a product's page: the state of its Follow button (`fragments/follow.html`).

use livedrop_proto::rest::operations as op;

use crate::serving::request_context::RequestContext;

pub struct FollowButton {
    /// Whether the visitor is the creator.
    pub is_own: bool,
    pub follows: bool,
}

impl FollowButton {
    pub async fn load(context: &RequestContext, creator_id: &str) -> Self {
        let is_own = context.account().is_some_and(|account| account.id == creator_id);
        let check = context.api().request(op::CheckFollowing::new(creator_id));
        let follows = context.account().is_some() && !is_own && check.execute().await.is_ok();
        FollowButton { is_own, follows }
    }
}
