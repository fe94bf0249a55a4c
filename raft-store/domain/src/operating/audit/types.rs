//! Stored rows.

use std::fmt;

use minicbor::{Decode, Encode};

use crate::{AccountId, Timestamp};

/// The maximum length of a detail, in bytes; longer ones are truncated.
pub const DETAIL_MAX: usize = 256;

/// Who performed an action.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Actor {
    #[n(0)]
    Account(#[n(0)] AccountId),
    /// An operator with the operator token of a node.
    #[n(1)]
    Operator,
    /// The node itself.
    #[n(2)]
    System,
    /// An operator, by the name in their certificate.
    #[n(3)]
    Certificate(#[n(0)] String),
}

impl fmt::Display for Actor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Actor::Account(id) => id.fmt(f),
            Actor::Operator => f.write_str("operator"),
            Actor::System => f.write_str("system"),
            Actor::Certificate(name) => write!(f, "operator/{name}"),
        }
    }
}

macro_rules! actions {
    ($($number:literal $action:ident $name:literal),+ $(,)?) => {
        /// Audited actions. Numbers and names are never reused.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
        #[cbor(index_only)]
        pub enum Action {
            $(#[n($number)] $action),+
        }

        impl Action {
            pub const ALL: &[Action] = &[$(Action::$action),+];

            /// The name in records and their hashes.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Action::$action => $name),+
                }
            }
        }
    };
}

actions! {
    0 AccountRegistered "account.registered",
    1 AccountsImported "accounts.imported",
    2 PasswordChanged "account.password_changed",
    3 RoleSet "account.role_set",
    4 AccountDisabled "account.disabled",
    5 AccountEnabled "account.enabled",
    6 SignedIn "session.opened",
    7 SignedOut "session.closed",
    8 SignedOutEverywhere "sessions.closed",
    9 SigningKeyAdded "signing_key.added",
    10 SigningKeyRotated "signing_key.rotated",
    11 SigningKeyRevoked "signing_key.revoked",
    12 ProductCreated "product.created",
    13 ProductEdited "product.edited",
    14 ProductRetired "product.retired",
    15 DropScheduled "drop.scheduled",
    16 DropEdited "drop.edited",
    17 DropRestocked "drop.restocked",
    18 DropPaused "drop.paused",
    19 DropResumed "drop.resumed",
    20 DropEnded "drop.ended",
    21 DropCancelled "drop.cancelled",
    22 OrderCancelled "order.cancelled",
    23 OrderRefunded "order.refund_asked",
    24 EndpointCreated "webhook_endpoint.created",
    25 EndpointEdited "webhook_endpoint.edited",
    26 EndpointDeleted "webhook_endpoint.deleted",
    27 EndpointRotated "webhook_endpoint.rotated",
    28 MemberRegistered "member.registered",
    29 Followed "creator.followed",
    30 Unfollowed "creator.unfollowed",
    31 FollowersImported "followers.imported",
    32 SessionReused "session.reused",
    33 MemberInvited "member.invited",
    34 MemberPromoted "member.promoted",
    35 MemberRemoved "member.removed",
    36 TrailTrimmed "audit.trimmed",
    37 OrderShipped "order.shipped",
    38 DropDelayed "drop.delayed",
    39 DropWithdrawn "drop.withdrawn",
    40 EmailVerified "account.email_verified",
    41 FollowersInvited "followers.invited",
    42 MailResent "mail.resent",
    48 MembersLeftBehind "members.left_behind",
    49 AccountEdited "account.edited",
    50 EmailChanged "account.email_changed",
    51 EmailRestored "account.email_restored",
    52 AccountClosed "account.closed",
    53 AccountForgotten "account.forgotten",
    54 ApiKeyAdded "api_key.added",
    55 ApiKeyRevoked "api_key.revoked",
    56 SitesSet "creator.sites_set",
    57 PasskeyAdded "passkey.added",
    58 PasskeyRemoved "passkey.removed",
    59 SecondFactorSet "second_factor.set",
    60 Vouched "session.vouched",
    61 VouchRefused "session.vouch_refused",
    70 SellerApplied "seller.applied",
    71 SellerApproved "seller.approved",
    72 SellerDeclined "seller.declined",
    73 TakenDown "takedown.imposed",
    74 TakedownLifted "takedown.lifted",
    77 GatewayAccountConnected "creator.gateway_account_connected",
    78 FeeSet "creator.fee_set",
    80 PayoutRecorded "payout.recorded",
    81 PayoutVoided "payout.voided",
    85 ReportDismissed "abuse_report.dismissed",
    86 ReportUpheld "abuse_report.taken_down",
    87 OrderWithdrawn "order.withdrawn",
    88 WithdrawalRevoked "order.withdrawal_revoked",
    94 EmailSharingSet "creator.email_sharing_set",
    100 ShipmentCorrected "order.shipment_corrected",
    101 ShipmentUndone "order.shipment_undone",
    102 AddressCorrected "order.address_corrected",
    108 OrderSwapped "order.swapped",
    109 RatesCorrected "order.rates_corrected",
    110 BouncesReported "mail.bounces_reported",
    111 InvitationsResumed "creator.invitations_resumed",
    115 MessageSent "message.sent",
    116 MessageStopped "message.stopped",
    120 TimeConfirmed "clock.confirmed",
    121 RestoreDismissed "restore.notice_dismissed",
    125 RenewalRequested "certificate.renewal_requested",
    126 RevocationRequested "certificate.revocation_requested",
    140 PaymentSettled "order.payment_settled",
    183 OrderPaidOutside "order.paid_outside",
}

/// An audit record to be written if the command takes effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuditEvent {
    pub actor: Actor,
    pub action: Action,
    /// The id of the object of the action.
    pub subject: String,
    /// Further details, without secrets and personal data.
    pub detail: String,
}

/// One record of the chain.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Record {
    /// From 1, without gaps.
    #[n(0)]
    pub number: u64,
    #[n(1)]
    pub at: Timestamp,
    /// The log index of the action.
    #[n(2)]
    pub index: u64,
    #[n(3)]
    pub request_id: String,
    #[n(4)]
    pub actor: Actor,
    #[n(5)]
    pub action: Action,
    #[n(6)]
    pub subject: String,
    #[n(7)]
    pub detail: String,
    /// The hash of the previous record; zeros for the first.
    #[cbor(n(8), with = "minicbor::bytes")]
    pub previous: [u8; 32],
    #[cbor(n(9), with = "minicbor::bytes")]
    pub hash: [u8; 32],
}

/// The newest record.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Head {
    /// 0 before the first one.
    #[n(0)]
    pub number: u64,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub hash: [u8; 32],
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn action_names_are_unique() {
        let names: BTreeSet<_> = Action::ALL.iter().map(|action| action.name()).collect();
        assert_eq!(names.len(), Action::ALL.len());
    }
}
