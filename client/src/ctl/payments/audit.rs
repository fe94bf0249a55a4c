//! `payments audit`: compares each payment with its order, and the charges at Stripe with the payments.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use clap::Args;
use livedrop_proto::input::parse_timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::list::{LIMIT_MAX, Page};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::payments::{ChargeFinding, GatewayCharge, ListCharges, PaymentLine};
use livedrop_proto::rest::problem::code;
use serde::Serialize;

use super::stage_word;
use crate::ctl::cert::clock;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::money;
use crate::ctl::order::status_word;
use crate::ctl::output::print_note;

/// How long a node may take to respond when it calls the payment gateway first.
const GATEWAY_TIMEOUT: Duration = Duration::from_secs(25);
/// How long a payment has waited for its gateway before the audit names it, in seconds: as long as for the alert.
const OVERDUE_S: i64 = 900;
/// How far back the charges at Stripe are read by default.
const LOOKBACK: Duration = Duration::from_secs(90 * 86_400);
/// The most pages of charges that are read, in case the list never ends: a million payments.
const CHARGE_PAGES_MAX: usize = 20_000;
/// How many sandbox orders and foreign charges are named in a note. The JSON output has all.
const NAMED_MAX: usize = 10;
const OUTSIDE: &str = "outside";
const SANDBOX: &str = "sandbox";
/// In place of the gateway, for payments in Stripe's test mode once the shop takes real money.
const STRIPE_TEST: &str = "stripe_test";
const INCOMPLETE: &str = "the audit is incomplete: not all charges at Stripe were compared";

#[derive(Debug, Args)]
pub struct AuditArgs {
    /// Compare the payments that were created at Stripe since then, such as 2027-06-15T18:00Z [default: 90 days ago]
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
}

/// The totals of one currency, in minor units.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
struct Sums {
    charged: u64,
    confirmed: u64,
    refunded: u64,
    /// Charged, and being refunded.
    refunding: u64,
    /// Payments that are still in progress.
    open: u64,
}

/// The result of the audit.
#[derive(Debug, Default, Serialize)]
struct Audit {
    orders: u64,
    /// Of real money if there is any, and otherwise of all gateways together.
    by_currency: BTreeMap<String, Sums>,
    /// By gateway, and then by currency. `sandbox` and `stripe_test` move no money.
    by_gateway: BTreeMap<String, BTreeMap<String, Sums>>,
    /// Orders whose payment does not match their status or the gateway's ledger.
    disagreements: Vec<String>,
    /// Orders whose payment or refund has waited for the gateway for long.
    overdue: Vec<String>,
    /// Confirmed orders that were paid in the sandbox, and are newer than an order with a real gateway.
    sandbox_orders: Vec<String>,
    /// Orders that were paid in Stripe's test mode, if the shop takes real money now.
    test_orders: BTreeSet<String>,
    /// Since when all charges at Stripe were compared; null if they were not.
    charges_since: Option<String>,
    /// The number of charges that were compared.
    charges: u64,
    /// The number of creators' accounts whose charges were compared.
    accounts: u64,
    /// Creators' accounts that the shop's key cannot read.
    unread_accounts: Vec<String>,
    /// Charges at Stripe whose money is not where the shop's records say.
    unmatched_charges: Vec<GatewayCharge>,
    /// Charges at Stripe that name no order, so the shop has not made them.
    foreign_charges: Vec<GatewayCharge>,
}

pub async fn run(context: &Context, args: &AuditArgs) -> Result<Exit, CommandError> {
    let since = parse_since(args.since.as_deref())?;
    let mut audit = Audit { test_orders: read_test_orders(context).await?, ..Audit::default() };
    let mut cursor = None;
    loop {
        let page = Page { limit: Some(LIMIT_MAX), cursor, consistency: None };
        let list = context
            .signed_in("the payments cannot be audited", async |client| {
                client.call(op::ListPayments::new().with_query(page.clone())).await
            })
            .await?;
        list.items.iter().for_each(|line| audit.add(line));
        audit.overdue.extend(list.items.iter().filter_map(|line| overdue(line, clock::now() as i64)));
        cursor = list.next_cursor;
        if cursor.is_none() {
            break;
        }
    }
    // The rest is shown also when Stripe does not respond: the audit tells what waits for it.
    let compared = compare_charges(context, since, &mut audit).await;
    let header = ["CHARGED", "CONFIRMED", "REFUNDED", "REFUNDING", "OPEN", "GATEWAY"];
    context.output.list(&audit, &header, audit.rows())?;
    audit.notes().iter().for_each(|note| print_note(note));
    compared?;
    if audit.charges_since.is_none() && audit.has_real_payments() {
        print_note("the charges at Stripe were not compared: the node has no key for Stripe");
    }
    print_note(&audit.summary());
    Ok(if audit.disagreements.is_empty() { Exit::Ok } else { Exit::Failed })
}

async fn read_test_orders(context: &Context) -> Result<BTreeSet<String>, CommandError> {
    let mut orders = BTreeSet::new();
    let mut page = Page { limit: Some(LIMIT_MAX), cursor: None, consistency: None };
    let what = "the payments cannot be audited";
    loop {
        let list = context
            .signed_in(what, async |client| {
                client.call(op::ListRehearsedPayments::new().with_query(page.clone())).await
            })
            .await?;
        orders.extend(list.items.into_iter().filter(|line| line.gateway != SANDBOX).map(|line| line.order_id));
        page.cursor = list.next_cursor;
        if page.cursor.is_none() {
            break;
        }
    }
    Ok(orders)
}

/// The time of `--since` or its default, in RFC 3339.
fn parse_since(flag: Option<&str>) -> Result<String, CommandError> {
    let default = || {
        let epoch = parse_timestamp("1970-01-01T00:00:00Z", None).expect("it is a time");
        Ok(epoch + Duration::from_secs(clock::now()).saturating_sub(LOOKBACK))
    };
    let invalid =
        |why: String| CommandError::new(Exit::Usage, "--since is invalid", why, "write it as 2027-06-15T18:00Z");
    let since =
        flag.map_or_else(default, |text| parse_timestamp(text, None)).map_err(|why| invalid(why.to_string()))?;
    // Nothing would be compared, and the audit would pass.
    if since.as_second() > clock::now() as i64 {
        return Err(invalid(format!("{since} is in the future")));
    }
    Ok(since.to_string())
}

/// Reads Stripe's charges through a node, unless the node has no access to Stripe: those of the shop's account, and then
/// those of each creator's.
async fn compare_charges(context: &Context, since: String, audit: &mut Audit) -> Result<(), CommandError> {
    if !compare_account(context, &since, None, audit).await? {
        return Ok(());
    }
    let mut page = Page { limit: Some(LIMIT_MAX), cursor: None, consistency: None };
    loop {
        let list = context
            .signed_in(INCOMPLETE, async |client| {
                client.call(op::ListConnectedAccounts::new().with_query(page.clone())).await
            })
            .await?;
        for account in list.items.into_iter().filter(|account| account.sandbox_books.is_none()) {
            match compare_account(context, &since, Some(&account.id), audit).await? {
                true => audit.accounts += 1,
                false => audit.unread_accounts.push(account.id),
            }
        }
        page.cursor = list.next_cursor;
        if page.cursor.is_none() {
            break;
        }
    }
    audit.charges_since = Some(since);
    Ok(())
}

/// Compares the charges of one account. Returns `false` if the node has no access to it.
async fn compare_account(
    context: &Context,
    since: &str,
    account: Option<&str>,
    audit: &mut Audit,
) -> Result<bool, CommandError> {
    let mut query = ListCharges::default();
    (query.since, query.limit, query.account) = (Some(since.to_owned()), Some(LIMIT_MAX), account.map(str::to_owned));
    for _ in 0..CHARGE_PAGES_MAX {
        let read = context.signed_in(INCOMPLETE, async |client| {
            match client
                .call(op::ListGatewayCharges::new().with_query(query.clone()))
                .timeout(GATEWAY_TIMEOUT)
                .optional()
                .await
            {
                Err(error) if error.code() == Some(code::SELLER_ACCOUNT_INACTIVE) => Ok(None),
                result => result,
            }
        });
        let list = match read.await? {
            Some(list) => list,
            None if query.cursor.is_none() || account.is_some() => return Ok(false),
            None => {
                let why = "another node responded, which has no key for Stripe";
                return Err(CommandError::new(Exit::Failed, INCOMPLETE, why, "name one node with --endpoints"));
            }
        };
        list.items.into_iter().for_each(|charge| audit.add_charge(charge));
        query.cursor = list.next_cursor;
        if query.cursor.is_none() {
            return Ok(true);
        }
    }
    let why = "Stripe lists too many payments";
    Err(CommandError::new(Exit::Failed, INCOMPLETE, why, "choose a later time with --since"))
}

impl Sums {
    fn add(&mut self, line: &PaymentLine) {
        let (charged, refunded) = (line.charged.amount, line.refunded.amount);
        self.charged += charged;
        self.refunded += refunded;
        self.open += u64::from(line.open);
        match line.order_status {
            OrderStatus::Confirmed => self.confirmed += charged.saturating_sub(refunded),
            _ => self.refunding += charged.saturating_sub(refunded),
        }
    }
}

impl Audit {
    /// Adds the next payment, oldest order first.
    fn add(&mut self, line: &PaymentLine) {
        self.orders += 1;
        let currency = &line.amount.currency;
        let gateway = if self.test_orders.contains(&line.order_id) { STRIPE_TEST } else { &line.gateway };
        let had_real_money = self.by_gateway.keys().any(|gateway| moves_money(gateway));
        if moves_money(gateway) && !had_real_money {
            self.by_currency.clear();
        }
        // The shop has never had the money that sellers took themselves.
        if moves_money(gateway) || !had_real_money && gateway != OUTSIDE {
            self.by_currency.entry(currency.clone()).or_default().add(line);
        }
        self.by_gateway.entry(gateway.to_owned()).or_default().entry(currency.clone()).or_default().add(line);
        let is_sold = line.order_status == OrderStatus::Confirmed && line.charged.amount > 0;
        if line.gateway == SANDBOX && is_sold && self.has_real_payments() {
            self.sandbox_orders.push(line.order_id.clone());
        }
        if let Some(why) = disagreement(line) {
            self.disagreements.push(format!("{}: {why}", line.order_id));
        }
    }

    fn add_charge(&mut self, charge: GatewayCharge) {
        self.charges += 1;
        let is_returned = charge.refunded.amount >= charge.charged.amount;
        let why = match charge.finding {
            ChargeFinding::Recorded => return,
            ChargeFinding::Foreign => return self.foreign_charges.push(charge),
            // The buyer has neither goods nor a loss.
            ChargeFinding::NoOrder | ChargeFinding::NotRecorded if is_returned => return,
            ChargeFinding::NoOrder => "the shop has no such order",
            ChargeFinding::NotRecorded => "the order was not paid with it",
            ChargeFinding::RefundNotRecorded => "the shop has recorded less as refunded",
            _ => "it does not match the shop's records",
        };
        let (charged, refunded) = (money::show(&charge.charged), money::show(&charge.refunded));
        let goods = charge.items.as_ref().zip(charge.drop_id.as_ref());
        let goods = goods.map(|(items, drop)| format!("; it was for {items} of {drop}")).unwrap_or_default();
        self.disagreements.push(format!(
            "{}: Stripe has charged {charged} and refunded {refunded} ({}, {}), but {why}{goods}",
            charge.order_id.as_deref().unwrap_or("-"),
            charge.intent_id,
            charge.created_at
        ));
        self.unmatched_charges.push(charge);
    }

    fn has_real_payments(&self) -> bool {
        self.by_gateway.keys().any(|gateway| gateway != SANDBOX)
    }

    /// A row for each gateway and currency.
    fn rows(&self) -> Vec<Vec<String>> {
        let mut rows = Vec::new();
        for (gateway, by_currency) in &self.by_gateway {
            for (currency, sums) in by_currency {
                let show = |amount| money::show(&Money { amount, currency: currency.clone() });
                let amounts = [sums.charged, sums.confirmed, sums.refunded, sums.refunding].map(show);
                rows.push(amounts.into_iter().chain([sums.open.to_string(), gateway.clone()]).collect());
            }
        }
        rows
    }

    /// The sandbox keeps its ledger in the shop's own data, so only Stripe can know of a payment that the shop has lost.
    fn summary(&self) -> String {
        let counts = format!("{} payments, {} mismatches", self.orders, self.disagreements.len());
        if self.charges_since.is_some() {
            return counts;
        }
        format!(
            "{counts} within the shop's own records. Nothing was compared with Stripe, so payments and refunds that \
             a restore or recovery has lost would not be found"
        )
    }

    fn notes(&self) -> Vec<String> {
        let mut notes = [&self.disagreements[..], &self.overdue[..]].concat();
        if !self.sandbox_orders.is_empty() {
            let named = name_some(self.sandbox_orders.iter());
            notes.push(format!(
                "confirmed for sandbox money, which is not real, after the shop began to use Stripe: {named}"
            ));
        }
        if !self.foreign_charges.is_empty() {
            let named = name_some(self.foreign_charges.iter().map(|charge| &charge.intent_id));
            notes.push(format!("charges at Stripe that name no order, so the shop has not made them: {named}"));
        }
        if !self.unread_accounts.is_empty() {
            let named = name_some(self.unread_accounts.iter());
            notes.push(format!("not compared, because the shop's key has no access to these accounts: {named}"));
        }
        if self.accounts > 0 {
            notes.push(format!("the Stripe accounts of {} creators are included", self.accounts));
        }
        if let Some(since) = &self.charges_since {
            notes.push(format!("{} charges at Stripe since {since} were compared", self.charges));
        }
        notes
    }
}

fn moves_money(gateway: &str) -> bool {
    gateway != SANDBOX && gateway != STRIPE_TEST && gateway != OUTSIDE
}

fn name_some<'a>(ids: impl ExactSizeIterator<Item = &'a String>) -> String {
    let more = ids.len().saturating_sub(NAMED_MAX);
    let named = ids.take(NAMED_MAX).cloned().collect::<Vec<_>>().join(", ");
    if more == 0 { named } else { format!("{named} and {more} more (-o json lists all)") }
}

/// Why a payment does not match, if it does not.
fn disagreement(line: &PaymentLine) -> Option<String> {
    let (charged, refunded, amount) = (line.charged.amount, line.refunded.amount, line.amount.amount);
    let owed = match line.order_status {
        OrderStatus::Confirmed | OrderStatus::Refunding => charged == amount && refunded <= charged,
        OrderStatus::Refunded => charged == amount && refunded == charged,
        // Reserved: the payment was declined, and the buyer may try another method.
        OrderStatus::Reserved
        | OrderStatus::Paying
        | OrderStatus::Failed
        | OrderStatus::Cancelled
        | OrderStatus::Expired => charged == 0,
    };
    if !owed {
        let status = status_word(line.order_status);
        return Some(format!("status {status}, but {charged} of {amount} charged and {refunded} refunded"));
    }
    let ledger = line.ledger.as_ref().filter(|_| !line.open)?;
    let agreed = ledger.charged.amount == charged && ledger.refunded.amount == refunded;
    (!agreed).then(|| {
        let (theirs, back) = (ledger.charged.amount, ledger.refunded.amount);
        format!("{charged} charged and {refunded} refunded, but {theirs} and {back} according to the gateway")
    })
}

/// What an open payment waits for, if it has for long.
fn overdue(line: &PaymentLine, now: i64) -> Option<String> {
    let since = line.waits_since.filter(|since| now - since.timestamp().as_second() > OVERDUE_S)?;
    let (gateway, stage) = (&line.gateway, stage_word(line.stage));
    let intent = line.intent_id.as_deref().unwrap_or("not created");
    Some(format!("{}: waits for {gateway} since {since} ({stage}, {intent})", line.order_id))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::payments::{LedgerSums, PaymentStage};

    use super::*;

    fn money(amount: u64) -> Money {
        Money { amount, currency: "EUR".into() }
    }

    fn line(status: OrderStatus, charged: u64, refunded: u64) -> PaymentLine {
        PaymentLine {
            order_id: "ord_1".into(),
            order_status: status,
            amount: money(500),
            gateway: "sandbox".into(),
            stage: PaymentStage::Charged,
            intent_id: None,
            charged: money(charged),
            refunded: money(refunded),
            ledger: Some(LedgerSums { charged: money(charged), refunded: money(refunded) }),
            open: false,
            waits_since: None,
        }
    }

    #[test]
    fn payments_match_the_order_status_and_the_gateways_ledger() {
        assert_eq!(disagreement(&line(OrderStatus::Confirmed, 500, 100)), None);
        assert_eq!(disagreement(&line(OrderStatus::Refunded, 500, 500)), None);
        assert_eq!(disagreement(&line(OrderStatus::Expired, 0, 0)), None);
        assert_eq!(disagreement(&line(OrderStatus::Reserved, 0, 0)), None, "declined, and held for another card");
        assert!(disagreement(&line(OrderStatus::Reserved, 500, 0)).is_some(), "charged, and not theirs");
        assert!(disagreement(&line(OrderStatus::Confirmed, 0, 0)).is_some(), "sold for nothing");
        assert!(disagreement(&line(OrderStatus::Expired, 500, 0)).is_some(), "charged for nothing");
        let twice = LedgerSums { charged: money(1_000), refunded: money(0) };
        let twice = PaymentLine { ledger: Some(twice), ..line(OrderStatus::Confirmed, 500, 0) };
        assert!(disagreement(&twice).is_some(), "charged twice");
        assert_eq!(disagreement(&PaymentLine { open: true, ..twice }), None, "it is not known yet");
    }

    #[test]
    fn a_payment_is_named_that_has_waited_for_long() {
        let (intent_id, waits_since) = (Some("pi_1".into()), Some("2027-01-01T00:00:00.000Z".parse().expect("a time")));
        let waits =
            PaymentLine { intent_id, waits_since, gateway: "stripe".into(), ..line(OrderStatus::Refunding, 500, 0) };
        let midnight = 1_798_761_600;
        assert_eq!(overdue(&waits, midnight + OVERDUE_S), None);
        let named = "ord_1: waits for stripe since 2027-01-01T00:00:00.000Z (charged, pi_1)";
        assert_eq!(overdue(&waits, midnight + OVERDUE_S + 1).as_deref(), Some(named));
        assert_eq!(overdue(&line(OrderStatus::Confirmed, 500, 0), i64::MAX), None);
    }

    #[test]
    fn sandbox_money_is_listed_apart() {
        let sandbox = |id: &str| PaymentLine { order_id: id.into(), ..line(OrderStatus::Confirmed, 500, 0) };
        let real = PaymentLine { gateway: "stripe".into(), ledger: None, ..sandbox("ord_2") };
        let mut audit = Audit::default();
        [sandbox("ord_1"), real, sandbox("ord_3")].iter().for_each(|line| audit.add(line));
        let charged = |gateway: &str| audit.by_gateway[gateway]["EUR"].charged;
        assert_eq!((charged("sandbox"), charged("stripe"), audit.rows().len()), (1_000, 500, 2));
        assert_eq!(audit.by_currency["EUR"].charged, 500, "only real money");
        assert_eq!(audit.sandbox_orders, ["ord_3"], "the first one was a trial before the shop took money");
    }

    #[test]
    fn a_charge_without_an_order_is_a_mismatch_until_it_is_refunded() {
        let mismatches = |finding, refunded| {
            let (at, order) = ("2027-01-01T00:00:00.000Z".parse().unwrap(), Some("ord_1".to_owned()));
            let mut audit = Audit::default();
            audit.add_charge(GatewayCharge::new("pi_1".into(), at, order, money(500), money(refunded), finding));
            audit.disagreements.len()
        };
        for finding in [ChargeFinding::NoOrder, ChargeFinding::NotRecorded] {
            assert_eq!([0, 499, 500].map(|refunded| mismatches(finding, refunded)), [1, 1, 0]);
        }
        assert_eq!(mismatches(ChargeFinding::RefundNotRecorded, 500), 1);
        assert_eq!((mismatches(ChargeFinding::Recorded, 0), mismatches(ChargeFinding::Foreign, 0)), (0, 0));
    }

    #[test]
    fn the_start_of_the_comparison_is_in_the_past() {
        assert_eq!(parse_since(Some("2020-06-15T18:00+02:00")).unwrap(), "2020-06-15T16:00:00Z");
        assert!(parse_since(None).is_ok() && parse_since(Some("monday")).is_err());
        assert!(parse_since(Some("2999-01-01T00:00Z")).is_err());
    }

    #[test]
    fn charged_equals_confirmed_plus_refunded() {
        let mut audit = Audit::default();
        for line in [line(OrderStatus::Confirmed, 500, 100), line(OrderStatus::Refunded, 500, 500)] {
            audit.add(&line);
        }
        let sums = Sums { charged: 1_000, confirmed: 400, refunded: 600, refunding: 0, open: 0 };
        assert_eq!(audit.by_currency, BTreeMap::from([("EUR".to_owned(), sums)]));
    }

    #[test]
    fn a_charge_without_an_order_says_what_it_was_for() {
        let (at, order) = ("2027-01-01T00:00:00.000Z".parse().unwrap(), Some("ord_1".to_owned()));
        let mut charge = GatewayCharge::new("pi_1".into(), at, order, money(500), money(0), ChargeFinding::NoOrder);
        charge.drop_id = Some("drp_1".into());
        charge.items = Some("1 × Vase".into());
        let mut audit = Audit::default();
        audit.add_charge(charge);
        assert!(audit.disagreements[0].ends_with("no such order; it was for 1 × Vase of drp_1"), "{audit:?}");
    }

    #[test]
    fn test_money_of_stripe_is_listed_apart() {
        let paid = |id: &str| PaymentLine {
            order_id: id.into(),
            gateway: "stripe".into(),
            ..line(OrderStatus::Confirmed, 500, 0)
        };
        let mut audit = Audit { test_orders: ["ord_1".to_owned()].into(), ..Audit::default() };
        ["ord_1", "ord_2", "ord_3"].iter().for_each(|id| audit.add(&paid(id)));
        assert_eq!([STRIPE_TEST, "stripe"].map(|gateway| audit.by_gateway[gateway]["EUR"].charged), [500, 1_000]);
        assert_eq!(audit.by_currency["EUR"].charged, 1_000);
    }

    #[test]
    fn an_audit_without_stripe_does_not_claim_that_nothing_was_lost() {
        assert!(Audit::default().summary().contains("within the shop's own records"));

        let compared = Audit { charges_since: Some("2027-01-01T00:00:00Z".into()), ..Audit::default() };
        assert_eq!(compared.summary(), "0 payments, 0 mismatches");
    }
}
