//! Where the page of a drop that is sold out or over leads its visitors.

use std::collections::BTreeMap;

use askama::Template;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::{DropStatus, ReadDrop};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::series::RelatedDrop;

use super::{ItemView, Listing};
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Choice;

pub struct NextRun {
    drop: RelatedDrop,
    /// Whether the page begins with it. Until a drop is over, its own waitlist comes first.
    comes_first: bool,
    /// Where items are on sale now, by their skus in the drop that is shown.
    item_urls: BTreeMap<String, String>,
}

/// The top of the page of a drop that is over.
#[derive(Template)]
#[template(path = "drop/next_run.html")]
pub struct NextRunBand<'a> {
    state: HtmlText,
    name: &'a str,
    url: String,
}

impl NextRun {
    /// The page is also shown if this cannot be read.
    pub async fn find(context: &RequestContext, drop: &Drop) -> Option<Self> {
        let is_over = matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);
        if !is_over && drop.status != DropStatus::SoldOut {
            return None;
        }

        let local = op::ReadSeries::new(&drop.id).with_query(ReadDrop::new(Some(Consistency::Local)));
        let series = context.api().get(local).await.ok()?;
        let mut item_urls = BTreeMap::new();
        for item in series.items_elsewhere {
            let choice = Choice { sku: Some(item.sku_there), quantity: None };
            item_urls.insert(item.sku, choice.url(&item.drop_id));
        }
        Some(NextRun { drop: series.next?, comes_first: is_over && drop.main_drop_id.is_none(), item_urls })
    }

    pub fn item_url(&self, sku: &str) -> Option<&str> {
        self.item_urls.get(sku).map(String::as_str)
    }

    /// What the dock says of it. Unlike the top of the page, that also reaches a page which is open when the drop ends.
    pub fn sentence(&self) -> Option<HtmlText> {
        let sentence = match self.drop.status {
            DropStatus::Upcoming => t("drop-rerun-soon").with("time", format::near(&self.drop.starts_at)),
            DropStatus::Live => t("drop-rerun-open"),
            _ => return None,
        };
        Some(sentence.with("drop", self.drop.id.as_str()))
    }
}

impl<'a> NextRunBand<'a> {
    /// The view of one of several pieces leads to that piece, if it is on sale.
    pub fn of(listing: &'a Listing, piece: Option<&'a ItemView>) -> Option<Self> {
        let next = listing.next_run.as_ref().filter(|next| next.comes_first)?;
        if let Some(piece) = piece
            && let Some(url) = next.item_url(&piece.sku)
        {
            return Some(NextRunBand { state: t("series-elsewhere"), name: &piece.product.name, url: url.to_owned() });
        }

        let state = match next.drop.status {
            DropStatus::Upcoming => t("series-opens").with("time", format::near(&next.drop.starts_at)),
            DropStatus::Live => t("series-open"),
            _ => t("series-current"),
        };
        Some(NextRunBand { state, name: &next.drop.name, url: format!("/drops/{}", next.drop.id) })
    }
}
