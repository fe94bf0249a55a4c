//! Maps events to the cache tags (surrogate keys) that they affect. The API sets the tags on responses.
//!
//! | tag | responses that carry it |
//! |---|---|
//! | `drop-…` | the drop |
//! | `product-…` | the product, and the drops of it |
//! | `creator-…` | the creator, their products, their drops and their pictures |
//! | `pictures-…` | the pictures of a creator, and the creator while they have a banner |
//! | `drops`, `products` | lists of them; `drops` also a drop whose items have their own products |
//!
//! A tag is *purged* when the cached response must not be served again, because it is wrong about whether something can
//! be bought. It is *invalidated* when the old response may still be served while the cache revalidates. A purchase
//! does neither: responses with the counts of a drop are cached for one second only.

use std::collections::BTreeSet;

use livedrop_domain::Event;
use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts;
use livedrop_domain::people::sellers::{self, Subject};
use livedrop_domain::selling::drops;

use livedrop_serializers::event_schema::draw_event_parts;

/// Tags in one request: Cloudflare accepts no more, and a longer header would exceed Varnish's limit (8 KiB).
pub(super) const TAGS_PER_REQUEST: usize = 100;

/// Tags of responses that are outdated.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PurgeSet {
    /// The changes are unknown, so everything must be purged.
    everything: bool,
    purge: BTreeSet<String>,
    invalidate: BTreeSet<String>,
}

/// One request to a provider, with 1 to 100 tags.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PurgeRequest {
    PurgeEverything,
    Purge(Vec<String>),
    Invalidate(Vec<String>),
}

impl PurgeRequest {
    /// The name in metrics and logs.
    pub fn name(&self) -> &'static str {
        match self {
            PurgeRequest::PurgeEverything => "purge_everything",
            PurgeRequest::Purge(_) => "purge",
            PurgeRequest::Invalidate(_) => "invalidate",
        }
    }
}

impl PurgeSet {
    /// A purge of everything.
    pub fn everything() -> Self {
        PurgeSet { everything: true, ..PurgeSet::default() }
    }

    /// Whether everything must be purged.
    pub fn is_everything(&self) -> bool {
        self.everything
    }

    pub fn is_empty(&self) -> bool {
        self.tag_count() == 0 && !self.everything
    }

    /// The number of tags.
    pub fn tag_count(&self) -> usize {
        self.purge.len() + self.invalidate.len()
    }

    /// Adds the tags that an event affects.
    pub fn add_event(&mut self, event: &Event) {
        match event {
            Event::Drops(event) => self.add_drop_event(event),
            // Afterwards something can be bought, or not any more.
            Event::Draws(event) => {
                let (drop_id, _, _) = draw_event_parts(event);
                self.purge.extend([format!("drop-{drop_id}"), "drops".to_owned()]);
            }
            Event::Products(event) => self.add_product_event(event),
            Event::Sellers(sellers::Event::VisibilityChanged { subject, .. }) => {
                let tags = match subject {
                    Subject::Drop(id) => vec![format!("drop-{id}")],
                    Subject::Product(id) => vec![format!("product-{id}"), "products".to_owned()],
                    Subject::Creator(id) => vec![format!("creator-{id}"), "products".to_owned()],
                };
                self.purge.extend(tags.into_iter().chain(["drops".to_owned()]));
            }
            // Pictures do not know their products.
            Event::Sellers(sellers::Event::TakenDown { subject: Subject::Product(_), creator_id }) => {
                self.purge.insert(format!("pictures-{creator_id}"));
            }
            Event::Accounts(accounts::Event::Renamed { account_id }) => {
                self.invalidate.insert(format!("creator-{account_id}"));
            }
            _ => {}
        }
    }

    /// Adds all tags of another set.
    pub fn merge(&mut self, other: &PurgeSet) {
        self.everything |= other.everything;
        self.purge.extend(other.purge.iter().cloned());
        self.invalidate.extend(other.invalidate.iter().cloned());
    }

    /// The requests to send, purges before invalidations.
    pub fn requests(&self) -> Vec<PurgeRequest> {
        if self.everything {
            return vec![PurgeRequest::PurgeEverything];
        }
        // A purged tag need not be invalidated as well.
        let rest: Vec<_> = self.invalidate.difference(&self.purge).cloned().collect();
        let purge: Vec<_> = self.purge.iter().cloned().collect();
        let purges = purge.chunks(TAGS_PER_REQUEST).map(|tags| PurgeRequest::Purge(tags.to_vec()));
        purges.chain(rest.chunks(TAGS_PER_REQUEST).map(|tags| PurgeRequest::Invalidate(tags.to_vec()))).collect()
    }

    fn add_drop_event(&mut self, event: &drops::Event) {
        use drops::Event::*;
        match event {
            Live { drop_id, .. }
            | SoldOut { drop_id, .. }
            | Restocked { drop_id, .. }
            | Paused { drop_id, .. }
            | Ended { drop_id, .. }
            | Cancelled { drop_id, .. } => self.purge.extend([format!("drop-{drop_id}"), "drops".to_owned()]),
            Scheduled { drop_id, .. } | Edited { drop_id, .. } | Delayed { drop_id, .. } => {
                self.invalidate.extend([format!("drop-{drop_id}"), "drops".to_owned()]);
            }
            // Only a count changes, as after any purchase.
            LowStock { .. } => {}
        }
    }

    fn add_product_event(&mut self, event: &products::Event) {
        use products::Event::*;
        match event {
            Created { .. } => self.invalidate.extend(["products".to_owned()]),
            // Lists of drops contain product names.
            Edited { product_id } => {
                self.invalidate.extend([format!("product-{product_id}"), "products".to_owned(), "drops".to_owned()]);
            }
            Retired { product_id } => self.purge.extend([format!("product-{product_id}"), "products".to_owned()]),
        }
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::AccountId;

    use super::*;

    #[test]
    fn a_new_name_of_a_creator_outdates_what_has_the_old_one() {
        let (mut changes, account_id) = (PurgeSet::default(), AccountId::from_u128(1));
        changes.add_event(&accounts::Event::Renamed { account_id }.into());
        assert_eq!(changes.requests(), [PurgeRequest::Invalidate(vec![format!("creator-{account_id}")])]);
    }
}
