//! The context in which a [`Stencil`] is rendered. It knows the class of a signed-in visitor, and nothing else of them.

use std::hash::{Hash, Hasher};
use std::mem::discriminant;
use std::sync::Arc;

use livedrop_proto::rest::Time;
use livedrop_proto::rest::accounts::Account;
use livedrop_translations::Language;

use super::{Inner, RequestContext};
use crate::render::stencil::{Marks, Slot, Stencil};
use crate::serving::page_cache::Subject;

/// Most keys fit, so their buffer need not grow.
const TYPICAL_KEY_BYTES: usize = 256;

impl RequestContext {
    /// Whether the visitor is signed in, and the node has a cache for stencils.
    pub fn uses_stencils(&self) -> bool {
        self.account().is_some() && self.0.pages.0.cache.is_enabled()
    }

    /// The stencil for visitors like this one, from the cache or from `render`, which gets their stand-in.
    ///
    /// `render` may use the shared value with the number `source` (see `PageCache::get_derived`) and what is in `inputs`.
    /// Everybody with equal inputs gets its result, so it must use nothing else.
    pub fn stencil(
        &self,
        source: u64,
        inputs: &impl Hash,
        render: impl FnOnce(&RequestContext) -> String,
    ) -> Arc<Stencil> {
        let mut key = KeyBytes(Vec::with_capacity(TYPICAL_KEY_BYTES));
        self.write_class(&mut key);
        inputs.hash(&mut key);
        let key = (Language::current(), Subject::Stencil(key.0));
        let cache = &self.0.pages.0.cache;
        let stencil: Arc<Stencil> = cache.get_derived(&key, source).unwrap_or_else(|| {
            let marks = Marks::random();
            let stand_in = self.stand_in(&marks);
            let mut stencil = Stencil::cut(&render(&stand_in), &marks);
            stencil.style_sources.clone_from(&stand_in.0.inline_styles.sources());
            cache.insert_derived(key, source, stencil)
        });

        self.allow_style(&stencil.style_sources);
        stencil
    }

    /// A personal value. A stand-in has the mark of its slot instead.
    pub fn personal(&self, slot: Slot, value: impl FnOnce() -> String) -> String {
        self.0.marks.as_ref().map_or_else(value, |marks| marks.of(slot))
    }

    /// The mark of a slot; empty unless this is a stand-in.
    pub fn mark(&self, slot: Slot) -> String {
        self.personal(slot, String::new)
    }

    /// Writes all that the stand-in takes over from the request and that a page can show.
    fn write_class(&self, key: &mut KeyBytes) {
        let inner = &*self.0;
        [inner.is_form, inner.wants_fragment, inner.has_cached_assets, inner.has_unread, inner.offers_guests].hash(key);
        self.account().map(|account| discriminant(&account.role)).hash(key);
        if let Some(account) = self.account() {
            [account.is_guest(), account.email.is_empty(), account.email_verified_at.is_some()].hash(key);
            account.language.hash(key);
        }
    }

    fn stand_in(&self, marks: &Marks) -> RequestContext {
        let account = self.account().map(|account| Account {
            id: marks.of(Slot::AccountId),
            email: if account.email.is_empty() { String::new() } else { marks.of(Slot::Email) },
            // All guests have the same name, by which pages recognize them.
            display_name: if account.is_guest() { account.display_name.clone() } else { marks.of(Slot::Name) },
            role: account.role,
            external_id: None,
            created_at: Time::default(),
            email_verified_at: account.email_verified_at.map(|_| Time::default()),
            language: account.language.clone(),
        });
        RequestContext(Arc::new(Inner {
            account,
            address: marks.of(Slot::Address),
            csrf_cookie: Some(marks.of(Slot::CsrfToken)),
            has_unread: self.0.has_unread,
            min_index_before: None,
            marks: Some(marks.clone()),
            ..self.without_visitor()
        }))
    }
}

/// Keeps what a value feeds to a hasher. `Hash` writes different bytes for different values, so keys cannot collide.
struct KeyBytes(Vec<u8>);

impl Hasher for KeyBytes {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    /// Nothing calls this, since the bytes themselves are the key.
    fn finish(&self) -> u64 {
        0
    }
}
