//! The earnings of all creators in a quarter, and the page of one creator on which payouts are recorded.

use askama::Template;
use axum::extract::{Path, Query};
use axum::response::Response;
use http::StatusCode;
use jiff::tz::TimeZone;
use livedrop_pages_interface::periods::{Length, Period};
use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::earnings::{Balance, Earnings, EarningsTotals, ListEarnings, NewPayout, OfQuarter};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_translations::{Text, t, text};
use serde::Deserialize;

use crate::forms::form::{EmptyForm, Form, refusal};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::spreadsheet::Download;
use crate::views::earnings::{PAYOUTS, PeriodParams, Report, Table, money};

const SECTION: &str = "/ops/earnings";
/// Creators on one page.
const CREATORS: usize = 50;
/// How many quarters can be chosen.
const QUARTERS: usize = 12;
/// What the form calls the API's fields.
const LABELS: [(&str, &str); 2] = [("amount", "payout-the-amount"), ("reference", "payout-the-reference")];

#[derive(Template)]
#[template(path = "ops/earnings.html")]
struct QuarterPage {
    frame: Frame,
    section: &'static str,
    quarter: String,
    quarters: Vec<String>,
    creators: ListPage<Earnings>,
}

#[derive(Template)]
#[template(path = "ops/creator_earnings.html")]
struct CreatorPage {
    frame: Frame,
    section: &'static str,
    report: Report,
    typed: PayoutForm,
    error: Option<String>,
}

#[derive(Deserialize)]
pub struct QuarterParams {
    quarter: Option<String>,
    #[serde(default)]
    cursor: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PayoutForm {
    /// The value of [`CreatorPage::choice`].
    balance: String,
    amount: String,
    reference: String,
    allow_overpayment: Option<String>,
    /// The version of the payouts that the page showed.
    version: u64,
}

/// One currency of a creator.
struct Row {
    is_test: bool,
    owed: String,
    totals: [String; 7],
}

impl QuarterPage {
    /// A creator without sales and with a settled balance has one empty row.
    fn rows(&self, creator: &Earnings) -> Vec<Row> {
        let mut pairs = creator.by_currency();
        if pairs.is_empty() {
            pairs.push((None, None));
        }
        let cells = |totals: &EarningsTotals| {
            let amount = |amount| money(&amount, &totals.currency);
            let cost = |cost: i64| amount(cost.saturating_neg());
            [
                format::number(totals.orders),
                amount(totals.sales.saturating_add(totals.shipping)),
                cost(totals.refunds),
                cost(totals.disputes),
                cost(totals.fee),
                amount(totals.net),
                amount(totals.shipping_revenue),
            ]
        };
        let row = |(totals, balance): (Option<&EarningsTotals>, Option<&Balance>)| Row {
            is_test: totals.is_some_and(|totals| !totals.livemode) || balance.is_some_and(|balance| !balance.livemode),
            owed: balance.map_or("–".to_owned(), |balance| money(&balance.owed, &balance.currency)),
            totals: totals.map_or_else(|| ["–"; 7].map(str::to_owned), cells),
        };
        pairs.into_iter().map(row).collect()
    }

    fn orders_of_assumed_mode(&self) -> u64 {
        self.creators.items.iter().map(|creator| creator.orders_of_assumed_mode).sum()
    }
}

impl CreatorPage {
    /// A balance as the value of an option: `EUR`, or `EUR-test`.
    fn choice(&self, balance: &Balance) -> String {
        format!("{}{}", balance.currency, if balance.livemode { "" } else { "-test" })
    }
}

pub async fn show_all(context: RequestContext, Query(params): Query<QuarterParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let current = Period::containing(context.now().to_zoned_datetime(TimeZone::UTC).date(), Length::Quarter);
    let recent = std::iter::successors(Some(current), |quarter| Some(quarter.preceding())).take(QUARTERS);
    let mut quarters: Vec<String> = recent.map(|quarter| quarter.to_string()).collect();
    let quarter = params.quarter.unwrap_or_else(|| current.to_string());
    if !quarters.contains(&quarter) {
        quarters.push(quarter.clone());
    }
    let list = |page| op::ListEarnings::new().with_query(ListEarnings::new(page, Some(&quarter)));
    let url = format!("{SECTION}?quarter={}", format::percent_encode(&quarter));
    let creators = PageParams { cursor: params.cursor }.fetch(&context, list, CREATORS, &url).await?;
    Page::render(&QuarterPage { frame: context.frame(), section: SECTION, quarter, quarters, creators })
}

pub async fn export_all(
    context: RequestContext,
    Query(params): Query<QuarterParams>,
    Query(download): Query<Download>,
) -> Result<Response, PageError> {
    context.require_account()?;
    let operation = op::ExportEarnings::new().with_query(OfQuarter::new(params.quarter.as_deref()));
    download.send(context.api().request(operation)).await
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<PeriodParams>,
) -> Result<Page, PageError> {
    context.require_account()?;
    Page::render(&creator_page(&context, &id, params).await?)
}

pub async fn export(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<PeriodParams>,
    Query(download): Query<Download>,
) -> Result<Response, PageError> {
    context.require_account()?;
    let period = params.period();
    let request = match params.table {
        Table::Totals => context.api().request(op::ExportCreatorEarnings::new(&id).with_query(period)),
        Table::Journal => context.api().request(op::ExportCreatorJournal::new(&id).with_query(period)),
        Table::Taxes => context.api().request(op::ExportCreatorTaxes::new(&id).with_query(period)),
    };
    download.send(request).await
}

async fn creator_page(context: &RequestContext, id: &str, params: PeriodParams) -> Result<CreatorPage, PageError> {
    let earnings = context.api().get(op::ReadCreatorEarnings::new(id).with_query(params.period())).await?;
    let (path, list) = (creator_path(id), |page| op::ListCreatorPayouts::new(id).with_query(page));
    let payouts = params.page().fetch(context, list, PAYOUTS, &params.url(&path)).await?;
    let typed = PayoutForm { version: earnings.payouts_version.0, ..PayoutForm::default() };
    let report = Report::new(path, earnings, payouts)?;
    Ok(CreatorPage { frame: context.frame(), section: SECTION, report, typed, error: None })
}

fn creator_path(id: &str) -> String {
    format!("{SECTION}/{}", format::percent_encode(id))
}

/// Records a payout. The form's idempotency key covers a double submit, and its version a second operator.
pub async fn record_payout(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<PayoutForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let test_currency = form.balance.strip_suffix("-test");
    let (status, error, typed) = match parse_amount(&form.amount, test_currency.unwrap_or(&form.balance)) {
        Err(error) => {
            let error = format!("{}: {}.", t("payout-amount"), error.translated(text, Text::with, Text::with));
            (StatusCode::UNPROCESSABLE_ENTITY, error, Some(form))
        }
        Ok(amount) => {
            let mut payout = NewPayout::new(amount, &form.reference);
            payout.livemode = Some(test_currency.is_none());
            payout.allow_overpayment = form.allow_overpayment.is_some();
            let request = context.api().request(op::RecordPayout::new(&id, payout)).idempotent();
            match request.header("if-match", &format!("\"{}\"", form.version)).execute().await {
                Ok(()) => return Ok(Page::redirect(&format!("{}#payouts", creator_path(&id)))),
                // The form is emptied, so that one more click does not record the same transfer.
                Err(error) if matches!(error.code(), Some(code::CHANGED_SINCE | code::IDEMPOTENCY_KEY_REUSED)) => {
                    (StatusCode::CONFLICT, t("detail-payouts-changed").to_owned(), None)
                }
                Err(error) => (StatusCode::UNPROCESSABLE_ENTITY, refusal(error, &LABELS)?, Some(form)),
            }
        }
    };
    let page = creator_page(&context, &id, PeriodParams::default()).await?;
    // A corrected form keeps its version: its transfer was based on the balance of then.
    let typed = typed.unwrap_or(page.typed);
    Page::render_with_status(status, &CreatorPage { typed, error: Some(error), ..page })
}

pub async fn void_payout(
    context: RequestContext,
    Path((id, number)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(op::VoidPayout::new(&id, &number)).execute().await?;
    Ok(Page::redirect(&format!("{}#payouts", creator_path(&id))))
}

/// For a `GET` of the URL that voids a payout.
pub async fn back(Path((id, _)): Path<(String, String)>) -> Page {
    Page::redirect(&creator_path(&id))
}
