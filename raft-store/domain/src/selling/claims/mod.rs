//! Limits per mailbox and per card, and the shares of [`Sources`].
//!
//! A claim is a row `(drop, kind, digest) → units`. The entry that changes an order also changes its claims, so the
//! limits are as strict as the stock. The order keeps its digests, so that it releases the claims that it took even if
//! the account has changed its email address since.
//!
//! | Claim | Taken | Released |
//! |---|---|---|
//! | mailbox | when units are held, by a purchase, an offer or a new line | whenever the account's own count falls |
//! | mailbox, in an open drop | when a payment begins | likewise, and when the payment is declined |
//! | an address that is not confirmed, apart from its mailbox | when it has paid | whenever the account's own count falls |
//! | card | when the payment is created, before it can be charged | likewise, and when the payment is declined |
//!
//! A mailbox also has one [`MailboxPlace`] in the draw or the waitlists of a drop. Otherwise its accounts could fill them, and
//! pass unpaid offers from one to the next.
//!
//! Digests are keyed per drop, so they cannot be compared between drops. Ticks delete them [`RETENTION_MS`] after the
//! drop is over. In a drop that was open when state version 4 was activated, earlier orders and entries have no claims.

mod blocking;
mod checks;
mod count;
mod mailbox;
mod paid_shares;
mod retention;
mod sources;
mod table;
mod types;

pub use blocking::BlockedItem;
pub(crate) use blocking::{allowance_ms, count_blocking, has_blocked_item, limits_blocking, spare_ms};
pub use checks::{Checks, checks};
pub use count::card_digest;
pub(crate) use count::{
    Mailbox, claim_card, counts_payers, derive_key, is_active, prepare_cards, release, release_card, without_mailbox,
};
pub(crate) use mailbox::canonical_user;
pub use mailbox::{canonical as canonical_mailbox, user_subdomain};
pub use paid_shares::{PaidShare, PayingCard, RecentlyPaid};
pub(crate) use paid_shares::{PaidWith, count_payment, free_paid_share, is_paid_share_due, paid_shares, rewind};
pub(crate) use retention::{advance, begin_step, delete_places};
pub(crate) use sources::{
    HoldChange, PARTS_PER_HOLD, SITE_SHARES, count_hold, delete_sources, exceeded_share, has_lapsed_often, has_sources,
    remaining_share,
};
pub use sources::{SHARE_DIVISOR, SourceUsage, Sources, all_sources};
pub(crate) use table::{all_claims, all_drops, all_due, all_places, first_due};
pub use types::{Claims, Digest, DropClaims, Key, Kind, MailboxPlace, RETENTION_MS};

#[cfg(test)]
mod tests;
