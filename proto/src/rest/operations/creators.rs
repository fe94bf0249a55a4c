//! Creators, with their profiles, sites, followers and invitations.

use crate::rest::list::Page;
use crate::rest::{List, api_keys, creators, follows, messaging, pictures, seller_details};

operations! {
    /// List the sites on which the caller sells.
    ReadSites {
        GET "/v1/me/sites",
        response: api_keys::Sites,
    }

    /// Set the sites on which the caller sells.
    SetSites {
        PUT "/v1/me/sites",
        body: api_keys::Sites,
        response: api_keys::Sites,
    }

    /// Read a creator.
    ReadCreator(id) {
        GET "/v1/creators/{id}",
        response: creators::Creator,
    }

    /// List the followers of a creator, in no particular order.
    ListFollowers(id) {
        GET "/v1/creators/{id}/followers",
        query: Page,
        response: List<follows::Followed>,
    }

    /// List the creators that the caller follows, by id.
    ListFollowing {
        GET "/v1/me/following",
        query: Page,
        response: List<follows::Followed>,
    }

    /// Check whether the caller follows a creator.
    CheckFollowing(creator_id) {
        GET "/v1/me/following/{creator_id}",
        query: follows::ReadFollowing,
        response: (),
    }

    /// Follow a creator.
    Follow(creator_id) {
        PUT "/v1/me/following/{creator_id}",
        response: (),
    }

    /// Unfollow a creator.
    Unfollow(creator_id) {
        DELETE "/v1/me/following/{creator_id}",
        response: (),
    }

    /// Count the caller's invitations.
    CountInvitations {
        GET "/v1/me/invitations",
        response: messaging::InvitationCounts,
    }

    /// Invite people to follow the caller.
    InvitePeople {
        POST "/v1/me/invitations",
        body: messaging::InvitePeople,
        response: messaging::PeopleInvited,
    }

    /// Read how many of the caller's invitations were delivered.
    ReadInvitationDelivery {
        GET "/v1/me/invitations/delivery",
        response: crate::rest::bounces::InvitationDelivery,
    }

    /// Read an invitation, by the link in its mail.
    ReadInvitation(id) {
        GET "/v1/invitations/{id}",
        response: messaging::Invitation,
    }

    /// Answer an invitation, by the link in its mail.
    AnswerInvitation(id) {
        PUT "/v1/invitations/{id}",
        body: messaging::AnswerInvitation,
        response: (),
    }

    /// Read what the page of the caller says.
    ReadProfile {
        GET "/v1/me/profile",
        response: pictures::Profile,
    }

    /// Set what the page of the caller says.
    SetProfile {
        PUT "/v1/me/profile",
        body: pictures::Profile,
        response: pictures::Profile,
    }

    /// Read the caller's seller details.
    ReadSellerDetails {
        GET "/v1/me/seller_details",
        response: seller_details::SellerDetails,
    }

    /// Set the caller's seller details.
    SetSellerDetails {
        PUT "/v1/me/seller_details",
        body: seller_details::NewSellerDetails,
        response: seller_details::SellerDetails,
    }
}
