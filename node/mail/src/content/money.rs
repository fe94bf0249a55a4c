//! The mails to a creator about a dispute and about a payout.

use livedrop_domain::books::earnings;
use livedrop_domain::books::payments::{self, Dispute, Rehearsals};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::selling::sales::{Dispatch, Hold};
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_serializers::format;
use livedrop_translations::{t, text};

use super::{MailContent, Occasion, Written};
use livedrop_workers::wording::money;

/// How many of a creator's newest payouts are searched for that of a mail.
const PAYOUTS_SEARCHED: usize = 100;

/// Describes the dispute of an order as it is now, and what follows for its shipment.
pub(super) fn dispute(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let Some(payment) = payments::get(view, order.id)? else { return Ok(None) };
    let mut reversals = payment.refunds.iter().filter_map(|refund| refund.reversal.as_deref());
    let is_reversed =
        reversals.any(|reversal| reversal.former.is_by_bank() && reversal.at == occasion.mail.id.event_time());
    let (subject, about) = match payment.dispute {
        _ if is_reversed => ("sales-dispute-mail-won", &["sales-dispute-reversed"][..]),
        Some(Dispute::Open) => ("sales-dispute-mail-open", &["sales-dispute-open", "sales-dispute-respond"][..]),
        Some(Dispute::Won) => ("sales-dispute-mail-won", &["sales-dispute-won"][..]),
        Some(Dispute::Lost) => ("sales-dispute-mail-lost", &["sales-dispute-lost"][..]),
        None => return Ok(None),
    };
    let shipment = match Dispatch::of(order, Some(&payment), &Rehearsals::read(view)?) {
        Dispatch::Held(Hold::Dispute) => Some("sales-dispute-held"),
        Dispatch::Due => Some("sales-dispute-released"),
        Dispatch::Held(_) | Dispatch::Nothing => None,
    };
    Ok(Some(MailContent {
        subject: text(subject).with("reference", order_reference(&order.id.to_string())).to_string(),
        paragraphs: about.iter().copied().chain(shipment).map(|id| t(id).to_owned()).collect(),
        rows: vec![(t("sales-sum-total").to_owned(), money(&format::money(payment.amount)))],
        button: Some((t("sales-refund-mail-open"), format!("/studio/orders/{}", order.id))),
        reason: t("connect-mail-reason").to_owned(),
        ..MailContent::default()
    }))
}

/// Describes the payout that was recorded with the mail's event; `None` if it was voided since.
pub(super) fn payout(occasion: &Occasion) -> Written {
    let Occasion { view, mail, .. } = *occasion;
    let mut rows = Vec::new();
    for payout in earnings::payouts(view, mail.account_id, None, PAYOUTS_SEARCHED)? {
        if payout.recorded_at == mail.id.event_time() && payout.voided_at.is_none() {
            let label = if payout.livemode { "earnings-mail-amount" } else { "earnings-mail-amount-test" };
            rows.push((t(label).to_owned(), money(&format::money(payout.amount))));
            rows.push((t("earnings-mail-reference").to_owned(), payout.reference));
        }
    }
    Ok((!rows.is_empty()).then(|| MailContent {
        subject: t("earnings-mail-subject").to_owned(),
        paragraphs: vec![t("earnings-mail-text").to_owned()],
        rows,
        button: Some((t("earnings-mail-open"), "/studio/earnings".to_owned())),
        reason: t("connect-mail-reason").to_owned(),
        ..MailContent::default()
    }))
}
