//! Routes for creators and their followers.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{
    audience, connect, creators, follows, inbox, links, look, own_followers, own_terms, profiles, search,
    seller_details,
};
use crate::routes::{BodyLimit, Registry};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Products);
    routes.add::<op::ReadCreatorWithLook, _>(creators::read).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.add::<op::ListLinks, _>(links::list).cors_any_origin();
    routes.add::<op::FindCreatorLink, _>(links::find_creator).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.add::<op::FindProductLink, _>(links::find_product).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadHandle, _>(links::read_handle);
    routes
        .add::<op::SetHandle, _>(links::set_handle)
        .rejects_with(422, "`invalid_request`, also if the handle is taken or no changes are left");
    routes.add::<op::ReadProfile, _>(profiles::read);
    routes.add::<op::SetProfile, _>(profiles::set).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ReadLook, _>(look::read);
    routes
        .add::<op::EditLook, _>(look::edit)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&WRONG_STATUS, "not all nodes are upgraded.");

    let mut routes = registry.of(Component::Payments);
    routes.add::<op::ReadSellerPayments, _>(connect::read);
    routes.add::<op::RefreshSellerPayments, _>(connect::refresh).rejects(&[&NO_QUORUM, &GATEWAY_UNAVAILABLE]);
    routes
        .add::<op::StartOnboarding, _>(connect::onboard)
        .rejects(&[&SIGN_IN_AGAIN, &FORBIDDEN, &INVALID_REQUEST, &NO_QUORUM])
        .rejects_if(&WRONG_STATUS, "the shop does not use Stripe Connect, or Stripe has rejected the request.")
        .rejects_if(&GATEWAY_UNAVAILABLE, "repeat the request; it creates no second account.");
    routes
        .add::<op::ReviewSandboxAccount, _>(connect::review_sandbox_account)
        .rejects_if(&NOT_FOUND, "the caller has no sandbox account.");

    let mut routes = registry.of(Component::Accounts);
    routes.add::<op::ReadSellerDetails, _>(seller_details::read).rejects_if(&NOT_FOUND, "none were set.");
    routes.add::<op::SetSellerDetails, _>(seller_details::set).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ReadOwnTerms, _>(own_terms::read).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes
        .add::<op::SetOwnTerms, _>(own_terms::set)
        .body_limit(BodyLimit::Terms)
        .rejects(&[&INVALID_REQUEST, &QUOTA_REACHED]);

    let mut routes = registry.of(Component::Follows);
    routes.add::<op::ListFollowers, _>(follows::followers).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.add::<op::ListOwnFollowers, _>(audience::followers::list_names).scope(Right::Read);
    routes.add::<op::ListFollowerDetails, _>(audience::followers::list).scope(Right::Read);
    routes.add::<op::ExportFollowers, _>(audience::followers::export).scope(Right::Read);
    routes.add::<op::ReadFollower, _>(audience::followers::read).scope(Right::Read).rejects_if(&NOT_FOUND, "no.");
    routes.add::<op::ListCustomers, _>(audience::customers::list).scope(Right::Read);
    routes.add::<op::ExportCustomers, _>(audience::customers::export).scope(Right::Read);
    routes.add::<op::ReadReach, _>(own_followers::reach).scope(Right::Read).rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadFollowerHistory, _>(own_followers::history).scope(Right::Read);
    routes.add::<op::ListFollowing, _>(follows::following).scope(Right::Read);
    routes.add::<op::CheckFollowing, _>(follows::follows).scope(Right::Read).rejects_if(&NOT_FOUND, "no.");
    routes.add::<op::ListFollowedProducts, _>(search::followed::followed).scope(Right::Read);
    routes
        .add::<op::Follow, _>(follows::follow)
        .rejects(&[&NOT_FOUND, &TOO_MANY_FOLLOWED])
        .rejects_if(&INVALID_REQUEST, "an account cannot follow itself.");
    routes.add::<op::Unfollow, _>(follows::unfollow).rejects_if(&NOT_FOUND, "the id is invalid.");
    routes.add::<op::ListEmailShares, _>(audience::email_shares::list);
    routes
        .add::<op::ShareEmail, _>(audience::email_shares::share)
        .rejects(&[&NOT_FOUND, &TOO_MANY_FOLLOWED])
        .rejects_if(&INVALID_REQUEST, "an account cannot follow itself.");
    routes.add::<op::StopSharingEmail, _>(audience::email_shares::stop).rejects_if(&NOT_FOUND, "the id is invalid.");

    let mut routes = registry.of(Component::Notifications);
    routes.add::<op::ListInbox, _>(inbox::list).scope(Right::Read);
    routes.add::<op::MarkNotificationsRead, _>(inbox::mark_read).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ReadNotificationPreferences, _>(inbox::preferences);
    routes
        .add::<op::SetNotificationPreferences, _>(inbox::set_preferences)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&WRONG_STATUS, "not every node knows one of the types yet.");
}
