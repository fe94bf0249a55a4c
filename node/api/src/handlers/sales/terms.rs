//! The seller's own terms that applied to her orders.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use livedrop_consensus::backend::read_state;
use livedrop_domain::people::seller_details::{self, OwnTerms};
use livedrop_domain::{AccountId, FatalError, View};

use crate::AppState;
use crate::problem::Problem;

/// What a list says about the terms of an order. Their text can be a hundred times as long as the rest of it.
#[derive(Clone)]
pub struct AppliedTerms {
    pub version: u64,
    pub statement: Option<String>,
}

/// The versions of one seller's terms, each decoded once. One that only removed her terms is `None`.
#[derive(Default)]
pub struct TermsCache(HashMap<u64, Option<AppliedTerms>>);

impl TermsCache {
    pub fn of(
        &mut self,
        view: &dyn View,
        creator_id: AccountId,
        version: Option<u64>,
    ) -> Result<Option<AppliedTerms>, FatalError> {
        let Some(version) = version else { return Ok(None) };
        let applied = match self.0.entry(version) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let terms = seller_details::own_terms(view, creator_id, version)?;
                let has_any = terms != OwnTerms::default();
                new.insert(has_any.then_some(AppliedTerms { version, statement: terms.statement }))
            }
        };
        Ok(applied.clone())
    }
}

pub fn text(state: &AppState, creator_id: AccountId, version: u64) -> Result<Option<String>, Problem> {
    Ok(read_state(&*state.backend, |view| seller_details::own_terms(view, creator_id, version))?.value.text)
}
