//! The sales record of a drop, and why a purchase came too late.

use std::borrow::Borrow;

use askama::Template;
use axum::extract::{Path, Query, Request};
use livedrop_proto::rest::Time;
use livedrop_proto::rest::draws::{LatePurchase, ReadLatePurchase};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::PlaceOrder;
use serde::Deserialize;

use super::record::{self, BackToDrop};
use crate::drop_page::{item_label, load_drop};
use crate::forms::form::UploadForm;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;
use crate::{t, text};

#[derive(Template)]
#[template(path = "shop/ledger.html")]
struct LedgerPage {
    frame: Frame,
    back: BackToDrop,
    name: String,
    drop: DropView,
    /// The names of the items; empty if their skus say enough.
    labels: Vec<String>,
    /// The units for sale. Those that were set aside may be among them again.
    stock: u64,
    set_aside: u64,
    /// The main drop of an early access, and how many units have moved there.
    moved: Option<(String, u64)>,
    early_id: Option<String>,
    /// The units that later drops have taken.
    run_again: u64,
    /// Whether the shop has kept the ledger of this drop.
    has_file: bool,
    checks: Option<String>,
}

impl LedgerPage {
    fn label(&self, index: impl Borrow<usize>) -> Option<&String> {
        self.labels.get(*index.borrow())
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let drop = load_drop(&context, &id).await?;
    // The file is written while it is read, and only its beginning is asked for.
    let file = context.api().request(op::ReadLedger::new(&id));
    let has_file = !matches!(file.stream().await, Err(PageError::Refused(problem)) if problem.status == 404);
    let (view, set_aside) = (DropView::new(&drop, context.now()), drop.set_aside.unwrap_or_default());
    Page::render(&LedgerPage {
        frame: record::frame(&context, &drop).await?,
        back: BackToDrop::new(&drop),
        checks: crate::views::checks::describe_for_ledger(&drop),
        name: drop.name().to_owned(),
        labels: drop.item_details.iter().map(item_label).collect(),
        stock: view.stock(),
        set_aside,
        run_again: drop.moved_items.iter().map(|moved| moved.units).sum(),
        moved: drop.main_drop_id.zip(drop.moved_units),
        early_id: drop.early_drop_id,
        drop: view,
        has_file,
    })
}

/// The purchase as it was sent: the API recognizes it by its key and its body. A click that was refused without
/// a command has its ticket in place of the key.
#[derive(Deserialize)]
pub struct LatePurchaseForm {
    key: String,
    sku: Option<String>,
    quantity: Option<u32>,
}

/// Asks for a statement that a purchase came too late, and shows why. That changes nothing, so it needs no CSRF token.
pub async fn explain(context: RequestContext, Path(id): Path<String>, request: Request) -> Result<Page, PageError> {
    let LatePurchaseForm { key, sku, quantity } = UploadForm::read(request, &()).await?.parse()?;
    let order = PlaceOrder { drop_id: id.clone(), sku, quantity: quantity.unwrap_or(1), payment_method: None };

    let token = match context.api().sign_late_click(&key, &order).await? {
        Some(token) => token,
        None => {
            context.require_account()?;
            context.api().request(op::SignSoldOut::new(order.into())).idempotency_key(&key).send().await?.token
        }
    };
    Ok(Page::redirect(&format!("/drops/{id}/line?statement={}", format::percent_encode(&token))))
}

#[derive(Template)]
#[template(path = "shop/late_purchase.html")]
struct LatePurchasePage {
    frame: Frame,
    drop_id: String,
    name: String,
    is_over: bool,
    text: String,
    log_entries: Option<String>,
    statement: String,
}

#[derive(Deserialize)]
pub struct LatePurchaseParams {
    statement: String,
}

pub async fn show_late_purchase(
    context: RequestContext,
    Path(id): Path<String>,
    Query(LatePurchaseParams { statement }): Query<LatePurchaseParams>,
) -> Result<Page, PageError> {
    let late = op::ReadLatePurchase::new(&id, ReadLatePurchase { statement: statement.clone() });
    let (drop, late) = tokio::join!(load_drop(&context, &id), context.api().get_optional(late));
    let (drop, late) = (drop?, late?);
    // A drop from before the shop kept a ledger.
    let text = late.as_ref().map_or_else(|| t("ledger-none").to_owned(), describe);
    Page::render(&LatePurchasePage {
        frame: record::frame(&context, &drop).await?,
        is_over: !DropView::new(&drop, context.now()).is_open(),
        name: drop.name().to_owned(),
        drop_id: drop.id,
        text,
        log_entries: late.as_ref().map(log_entries),
        statement,
    })
}

/// The positions of the request and of the last sale in the log, to compare with the sales record.
fn log_entries(late: &LatePurchase) -> String {
    let asked = text("ledger-asked").with("entry", late.asked.log_index.0);
    match &late.last {
        Some(last) => format!("{asked} {}", text("ledger-last-entry").with("entry", last.log_index.0)),
        None => asked.to_string(),
    }
}

/// When the last unit was reserved, and what came back afterwards.
fn describe(late: &LatePurchase) -> String {
    let last = match &late.last {
        Some(last) => {
            let at = |time: Option<Time>| time.map(|at| at.timestamp().as_millisecond());
            match at(late.asked.at).zip(at(last.at)) {
                Some((asked, last)) => text("ledger-last-before").with("time", duration(asked - last)),
                None => text("ledger-last"),
            }
        }
        None => text("ledger-none-before"),
    };
    let counted = |count: u64| match late.has_more {
        true => text("ledger-at-least").with("count", count).to_string(),
        false => format::number(count),
    };
    let later = match (late.given_back, late.offered) {
        (0, 0) => text("ledger-none-back"),
        (0, offered) => text("ledger-offered").with("count", counted(offered)),
        (back, 0) => text("ledger-back-on-sale").with("count", counted(back)),
        (back, offered) if offered >= back => text("ledger-back-offered").with("count", counted(back)),
        (back, offered) => text("ledger-back-part").with("count", counted(back)).with("offered", offered),
    };
    format!("{last} {later}")
}

/// `0.4 s`, `12 min`, `3 h`
fn duration(ms: i64) -> String {
    match ms {
        ..100 => t("ledger-at-once").to_owned(),
        100..60_000 => format::decimal(&format!("{}.{} s", ms / 1_000, ms / 100 % 10)),
        60_000..3_600_000 => format!("{} min", ms / 60_000),
        _ => format!("{} h", ms / 3_600_000),
    }
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::Wide;
    use livedrop_proto::rest::draws::Moment;

    use super::*;

    #[test]
    fn late_buyers_read_when_the_last_unit_went_and_what_came_back() {
        let moment =
            |index, at: &str| Moment { log_index: Wide(index), at: format!("2027-03-05T17:{at}Z").parse().ok() };
        let late = LatePurchase {
            asked: moment(48_213, "00:00.812"),
            last: Some(moment(48_190, "00:00.412")),
            given_back: 2,
            offered: 2,
            has_more: false,
        };
        let expected = "The last one was reserved 0.4 s before your request arrived. 2 became available again and went \
                        to the waitlist.";
        assert_eq!(describe(&late), expected);
        assert_eq!(
            log_entries(&late),
            "Your request was decided at log entry 48,213. The last reservation is log entry 48,190."
        );
        let forgotten = Moment { log_index: Wide(48_190), at: None };
        for (other, part) in [
            (LatePurchase { last: Some(forgotten), ..late.clone() }, "was reserved before your request arrived. 2"),
            (LatePurchase { last: Some(moment(48_213, "00:00.812")), ..late.clone() }, "less than 0.1 s before"),
            (LatePurchase { last: None, ..late.clone() }, "None were available when your request arrived."),
            (LatePurchase { given_back: 0, offered: 0, ..late.clone() }, "None have become available since."),
            (LatePurchase { offered: 0, has_more: true, ..late.clone() }, "At least 2 went back on sale."),
            (LatePurchase { given_back: 3, ..late.clone() }, "3 became available again, and 2 went to the waitlist."),
            (LatePurchase { given_back: 0, ..late }, "2 more went to the waitlist."),
        ] {
            assert!(describe(&other).contains(part), "{part} in {}", describe(&other));
        }
    }

    #[test]
    fn short_times_are_exact() {
        for (ms, text) in [(40, "less than 0.1 s"), (1_270, "1.2 s"), (750_000, "12 min"), (11_000_000, "3 h")] {
            assert_eq!(duration(ms), text);
        }
    }
}
