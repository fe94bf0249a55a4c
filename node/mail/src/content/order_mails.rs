//! What offers, receipts, and the mails about shipments and refunds have in common.

use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_serializers::order_json::order_name;
use livedrop_serializers::seller_contact::seller_email;
use livedrop_translations::{t, text};

use super::{MailContent, Photo, items, name};

pub(super) struct OrderMail<'a> {
    order: &'a Order,
    pub drop: Drop,
    /// What the order is called.
    pub product: String,
    reply_to: Option<String>,
}

impl<'a> OrderMail<'a> {
    pub fn read(view: &dyn View, order: &'a Order) -> Result<Option<Self>, FatalError> {
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
        let product = name(&order_name(view, order, &drop)?);
        let reply_to = seller_email(view, &drop)?;
        Ok(Some(OrderMail { order, drop, product, reply_to }))
    }

    pub fn thumbnails(&self, view: &dyn View) -> Result<Vec<Photo>, FatalError> {
        let kept = self.order.lines().filter(|line| line.refunded_units < line.quantity);
        let skus: Vec<&str> = kept.map(|line| line.sku).collect();
        items::thumbnails(view, &self.drop, &skus)
    }

    /// A mail with a button to the order. `subject` is the id of a text. Rows get the order's reference before them.
    pub fn content(
        &self,
        subject: &'static str,
        paragraphs: Vec<String>,
        mut rows: Vec<(String, String)>,
    ) -> MailContent {
        let reference = order_reference(&self.order.id.to_string());
        if !rows.is_empty() {
            rows.insert(0, row(t("mail-receipt-order"), reference.clone()));
        }
        MailContent {
            subject: text(subject).with("product", &self.product).with("reference", reference).to_string(),
            paragraphs,
            rows,
            button: Some((t("mail-order-button"), format!("/orders/{}", self.order.id))),
            reason: t("mail-order-reason").to_owned(),
            is_optional: true,
            reply_to: self.reply_to.clone(),
            ..MailContent::default()
        }
    }
}

pub(super) fn row(label: &str, value: String) -> (String, String) {
    (label.to_owned(), value)
}
