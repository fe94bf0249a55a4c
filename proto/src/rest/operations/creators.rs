//! Creators, with their profiles, sites, followers and invitations.

use crate::rest::list::Page;
use crate::rest::{List, api_keys, follows, look, messaging, models, pictures, seller_details};

operations! {
    /// List the sites on which the caller sells.
    ReadSites {
        GET "/v1/me/sites",
        tag: "creators",
        response: api_keys::Sites,
        200: "Their origins.",
    }

    /// Set the sites on which the caller sells.
    ///
    /// Pages there may show the caller's drops, and place orders with the API key that a visitor has allowed. The list
    /// replaces the previous one.
    SetSites {
        PUT "/v1/me/sites",
        tag: "creators",
        body: api_keys::Sites,
        response: api_keys::Sites,
        200: "The origins, as browsers write them.",
    }

    /// Read a creator.
    ReadCreatorWithLook(id: "`usr_…`") {
        GET "/v1/creators/{id}",
        tag: "creators",
        operation_id: "read_creator",
        response: models::Creator,
        200: "The creator.",
        304: "Not modified since the ETag in `If-None-Match`.",
    }

    /// List the followers of a creator, in no particular order.
    ///
    /// In a shop with private followers, only the creator and operators can; others get 403.
    ListFollowers(id: "`usr_…`") {
        GET "/v1/creators/{id}/followers",
        tag: "creators",
        query: Page,
        response: List<follows::Followed>,
        200: "A page.",
    }

    /// List the creators that the caller follows, by id.
    ListFollowing {
        GET "/v1/me/following",
        tag: "creators",
        operation_id: "following",
        query: Page,
        response: List<follows::Followed>,
        200: "A page.",
    }

    /// Check whether the caller follows a creator.
    CheckFollowing(creator_id: "`usr_…`") {
        GET "/v1/me/following/{creator_id}",
        tag: "creators",
        operation_id: "follows",
        query: follows::ReadFollowing,
        response: (),
        204: "Yes.",
    }

    /// Follow a creator.
    ///
    /// Has no effect if the caller follows the creator already.
    Follow(creator_id: "`usr_…`") {
        PUT "/v1/me/following/{creator_id}",
        tag: "creators",
        response: (),
        204: "The caller follows the creator.",
    }

    /// Unfollow a creator.
    ///
    /// Has no effect if the caller does not follow the creator.
    Unfollow(creator_id: "`usr_…`") {
        DELETE "/v1/me/following/{creator_id}",
        tag: "creators",
        response: (),
        204: "The caller does not follow the creator.",
    }

    /// Count the caller's invitations.
    CountInvitations {
        GET "/v1/me/invitations",
        tag: "creators",
        response: messaging::InvitationCounts,
        200: "How many people were invited, and their responses.",
    }

    /// Invite people to follow the caller.
    ///
    /// The body is a list, or a table of at most 50,000 rows and 1 MiB as `text/csv`, as email tools and shops export it.
    /// Each person is asked once by email, and decides. Those who have unsubscribed there are not asked. The request can be
    /// repeated.
    InvitePeople {
        POST "/v1/me/invitations",
        repeat: Safe,
        tag: "creators",
        body: messaging::InvitePeople,
        response: messaging::PeopleInvited,
        200: "The result of the import.",
    }

    /// Read how many of the caller's invitations were delivered.
    ReadInvitationDelivery {
        GET "/v1/me/invitations/delivery",
        tag: "creators",
        response: crate::rest::bounces::InvitationDelivery,
        200: "How many were sent, bounced and were marked as spam.",
    }

    /// Read an invitation, by the link in its email.
    ReadInvitation(id: "`inv_…`") {
        GET "/v1/invitations/{id}",
        tag: "creators",
        response: messaging::Invitation,
        200: "Who asks whom.",
    }

    /// Accept or decline an invitation, with the link in its email.
    ///
    /// Accepting follows the creator, and creates an account if the email address has none. That account has no password:
    /// its owner signs in with a code, or sets one with `POST /v1/password_resets`. An account with an unconfirmed email
    /// address gets a confirmation email. After declining, the recipient is not invited by any creator again. The request
    /// can be repeated.
    AnswerInvitation(id: "`inv_…`") {
        PUT "/v1/invitations/{id}",
        tag: "creators",
        body: messaging::AnswerInvitation,
        response: (),
        204: "The response was recorded.",
    }

    /// Read the caller's public profile.
    ReadProfile {
        GET "/v1/me/profile",
        tag: "creators",
        response: pictures::Profile,
        200: "The profile; empty before it is set.",
    }

    /// Replace the caller's public profile.
    ///
    /// Omitted fields are cleared. The look is not part of it, and stays.
    SetProfile {
        PUT "/v1/me/profile",
        tag: "creators",
        body: pictures::Profile,
        response: pictures::Profile,
        200: "The new profile.",
    }

    /// Read the caller's look.
    ReadLook {
        GET "/v1/me/look",
        tag: "creators",
        response: look::Look,
        200: "The style, colour and banner.",
    }

    /// Change the caller's look.
    ///
    /// It applies to the creator's pages, checkout and emails, also for drops that are on sale already. Text stays
    /// readable with any colour.
    EditLook {
        PATCH "/v1/me/look",
        tag: "creators",
        body: look::ChangeLook,
        response: look::Look,
        200: "The new look.",
    }

    /// Read the caller's seller details.
    ReadSellerDetails {
        GET "/v1/me/seller_details",
        tag: "creators",
        response: seller_details::SellerDetails,
        200: "The seller details.",
    }

    /// Set the caller's seller details.
    ///
    /// Drops that are not over show them, and buyers' replies go to their email address. Orders keep their seller.
    SetSellerDetails {
        PUT "/v1/me/seller_details",
        tag: "creators",
        body: seller_details::NewSellerDetails,
        response: seller_details::SellerDetails,
        200: "The new seller details.",
    }

    /// Read a creator's own terms and return policy.
    ReadOwnTerms(id: "`usr_…`") {
        GET "/v1/creators/{id}/terms",
        tag: "creators",
        response: seller_details::OwnTerms,
        200: "The present version, which may be empty.",
    }

    /// Set the caller's own terms and return policy.
    ///
    /// They apply to every payment that begins afterwards. The receipt of an order has the version that applied to it.
    SetOwnTerms {
        PUT "/v1/me/terms",
        tag: "creators",
        body: seller_details::NewOwnTerms,
        response: seller_details::OwnTerms,
        200: "The new version.",
    }
}
