//! The seller's own terms on a drop's page, where a buyer can read them before any timer runs.

use livedrop_proto::rest::operations as op;

use crate::serving::request_context::RequestContext;
use crate::shop::seller_terms;

/// Terms can be many times as long as the rest of the page, which has a size budget.
const SHOWN_CHARS_MAX: usize = 1_000;

pub struct TermsExcerpt {
    pub text: Option<String>,
    /// The sentence that a buyer has to tick in the checkout.
    pub statement: Option<String>,
    /// The page with the whole text, if this is only its beginning.
    pub full_url: Option<String>,
}

impl TermsExcerpt {
    /// `None` if the seller has no terms. The page is also shown if they cannot be read.
    pub async fn load(context: &RequestContext, creator_id: &str) -> Option<Self> {
        let terms = context.api().get(op::ReadOwnTerms::new(creator_id)).await.ok()?;
        if terms.text.is_none() && terms.statement.is_none() {
            return None;
        }

        let beginning = terms.text.as_deref().and_then(shorten);
        let full_url = beginning.is_some().then(|| seller_terms::url(creator_id));
        Some(TermsExcerpt { text: beginning.or(terms.text), statement: terms.statement, full_url })
    }
}

/// The beginning of a text that is too long. It ends with a whole word, if the text has spaces.
fn shorten(text: &str) -> Option<String> {
    let (limit, _) = text.char_indices().nth(SHOWN_CHARS_MAX)?;
    let last_space = text[..limit].rfind(char::is_whitespace);
    let end = last_space.filter(|space| *space > limit / 2).unwrap_or(limit);
    Some(format!("{} …", text[..end].trim_end()))
}
