//! The drops that a search finds by their titles. They are those of the page's products, so no other drops are examined.

use std::collections::BTreeSet;

use livedrop_domain::{DropId, FatalError, View};
use livedrop_proto::rest::search::TitleMatch;
use livedrop_search::{Highlighter, ProductDrops, Status};

use super::params::status_shape;
use crate::handlers::drops::cover;

const MATCHES_MAX: usize = 3;

#[derive(Default)]
pub struct TitleMatches {
    examined: BTreeSet<DropId>,
    matches: Vec<(DropId, TitleMatch)>,
}

impl TitleMatches {
    /// Examines the drops of one result, of which `in_carts` are all in carts.
    pub fn add(&mut self, drops: &ProductDrops, in_carts: &[DropId], creator_name: &str, terms: &Highlighter) {
        for (drop, title) in drops.titled() {
            if self.matches.len() < MATCHES_MAX && self.examined.insert(drop.id) && terms.has_all_terms(title) {
                let found = TitleMatch::builder().id(drop.id.to_string()).title(title.to_owned());
                let found = found.maybe_all_in_carts(in_carts.contains(&drop.id).then_some(true));
                let status = status_shape(Status::of(drop));
                self.matches.push((drop.id, found.creator_name(creator_name.to_owned()).status(status).build()));
            }
        }
    }

    /// The matches, with their pictures.
    pub fn into_matches(self, view: &dyn View) -> Result<Vec<TitleMatch>, FatalError> {
        let mut matches = Vec::with_capacity(self.matches.len());
        for (drop_id, mut found) in self.matches {
            found.picture_url = cover::picture_url(view, drop_id)?;
            matches.push(found);
        }
        Ok(matches)
    }
}
