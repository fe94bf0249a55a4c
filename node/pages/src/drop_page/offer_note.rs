//! The statement of where a buyer stands, as the checkout of an offer shows it.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_pages_interface::statement::Stage;
use livedrop_proto::rest::models::Drop;

use super::sale::statement_of;
use crate::render::html::HtmlText;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(ext = "html", source = "{% for sentence in sentences %}<p>{{ sentence }}</p>{% endfor %}")]
pub struct OfferNote {
    pub headline: HtmlText,
    sentences: Vec<HtmlText>,
}

impl HtmlSafe for OfferNote {}

impl OfferNote {
    /// `None` unless the order is the visitor's unpaid offer. A failed read must not keep anybody from paying.
    pub async fn load(context: &RequestContext, drop: &Drop, order_id: &str) -> Option<Self> {
        let picks = context.api().read_participation(&drop.id).await.ok()?.picks?;
        // The checkout shows the order as it is, even if a further round may add to it.
        let statement = statement_of(drop, true, &picks, context.now())?;
        if !matches!(statement.stage, Stage::Won { .. }) || statement.order_id() != Some(order_id) {
            return None;
        }

        let sentences = statement.details().chain(&statement.leftovers).cloned().map(HtmlText::WithValues).collect();
        Some(OfferNote { headline: HtmlText::WithValues(statement.headline), sentences })
    }
}
