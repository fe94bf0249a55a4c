//! Runs with several creators: two are paid on their own accounts at the gateway, and one through the shop's. One drop is
//! protected, and buyers share mailboxes and a card. Two have a [cart](crate::carts).

use std::collections::BTreeMap;

use livedrop_domain::books::connect::{self, BeginOnboarding, Mode, RecordAccount, ReportStatus, SellerTerms, SetFee};
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::{Capabilities, Methods, ReportCapabilities};
use livedrop_domain::people::accounts::{self, Register, Role, VerifyEmail};
use livedrop_domain::selling::drops::{self, NewTerms, Schedule};
use livedrop_domain::selling::orders::{self, Status};
use livedrop_domain::selling::sales::monthly_books;
use livedrop_domain::{AccountId, Command, DropId, FatalError, ProductId, View};
use livedrop_payments::gateway::IntentState;

use crate::carts;
use crate::clients::{self, CREATOR, PRODUCT, drop_id};
use crate::faulty_gateway::GatewayLedger;
use crate::invariants::{Violation, violation};
use crate::rng::SeededRng;

/// The payment method of a card that all buyers have.
pub const SHARED_CARD: &str = "pm_card_shared";
/// With the draw.
pub const DROPS: u64 = 1 + SELLERS.len() as u64;
const PROTECTED: DropId = drop_id(1);
const PROTECTED_LIMIT: u32 = 6;
const MAILBOXES: u8 = 3;
const FEE_BASIS_POINTS: u32 = 500;

/// Who sells in a drop, and on which terms.
#[derive(Clone, Copy)]
pub struct Seller {
    pub id: AccountId,
    product: ProductId,
    /// The shop's own account if absent.
    account: Option<&'static str>,
    fee_basis_points: u32,
}

/// The sellers of the drops after the draw.
const SELLERS: [Seller; 4] = {
    let first = Seller {
        id: AccountId::from_u128(3),
        product: ProductId::from_u128(4),
        account: Some("acct_first"),
        fee_basis_points: FEE_BASIS_POINTS,
    };
    let second = Seller {
        id: AccountId::from_u128(5),
        product: ProductId::from_u128(6),
        account: Some("acct_second"),
        fee_basis_points: 0,
    };
    [first, second, Seller { fee_basis_points: FEE_BASIS_POINTS, ..PLAIN }, first]
};
/// The seller of the draw.
const PLAIN: Seller = Seller { id: CREATOR, product: PRODUCT, account: None, fee_basis_points: 0 };

/// Three seeds in eight.
pub fn is_chosen(seed: u64) -> bool {
    matches!(seed % 8, 0 | 3 | 6)
}

pub fn seller_of(drop: DropId) -> Seller {
    (1..).zip(SELLERS).find(|(number, _)| drop_id(*number) == drop).map_or(PLAIN, |(_, seller)| seller)
}

/// Connects the creators, schedules their drops, and gives these buyers verified email addresses.
pub fn setup_commands(buyers: impl Iterator<Item = AccountId>, random: &mut SeededRng) -> Vec<Command> {
    let mut commands = Vec::new();
    for seller in &SELLERS[..2] {
        commands.extend(onboarding(seller));
    }
    for seller in &SELLERS[..3] {
        let capabilities = Capabilities { methods: Methods::ALL, country: None, cards_only: None };
        commands.push(ReportCapabilities { account_id: seller.account.map(str::to_owned), capabilities }.into());
    }
    commands.push(clients::product(carts::SECOND_PRODUCT, seller_of(carts::DROPS[0]).id));
    for (number, Seller { id, product, account, .. }) in (1..).zip(SELLERS) {
        let direct = account.map(|_| Mode::Live);
        let seller_terms = SellerTerms { direct, fee_basis_points: FEE_BASIS_POINTS, no_fee_countries: Vec::new() };
        let mut sale = Schedule {
            creator_id: id,
            product_id: product,
            seller_terms: Some(Box::new(seller_terms)),
            ..clients::sale(number, random)
        };
        if carts::DROPS.contains(&sale.drop_id) {
            carts::add_to(&mut sale, random);
        }
        if sale.drop_id == PROTECTED {
            let terms = NewTerms { verified_email: Some(true), per_card: Some(true), ..NewTerms::default() };
            (sale.terms, sale.per_customer_limit) = (Some(terms), PROTECTED_LIMIT);
        }
        sale.options.payment_methods = Some(Methods::ALL);
        commands.push(drops::Command::Schedule(sale).into());
    }
    for account_id in buyers {
        let email = format!("kim{}+{}@example.com", mailbox(account_id), account_id.bytes()[15]);
        commands.push(register(account_id, email, Role::Buyer));
        commands.push(accounts::Command::VerifyEmail(VerifyEmail { account_id }).into());
    }
    commands
}

fn onboarding(seller: &Seller) -> Vec<Command> {
    let (creator_id, account_id) = (seller.id, seller.account.unwrap_or_default().to_owned());
    let (country, status) = ("DE".parse().expect("it is a country"), connect::Status::Active);
    let fee_basis_points = Some(seller.fee_basis_points).filter(|own| *own != FEE_BASIS_POINTS);
    let steps = [
        connect::Command::BeginOnboarding(BeginOnboarding { creator_id, mode: Mode::Live, country, parameters: 0 }),
        connect::Command::RecordAccount(RecordAccount { creator_id, attempt: 1, account_id: account_id.clone() }),
        connect::Command::ReportStatus(ReportStatus {
            account_id: account_id.clone(),
            checks: 0,
            status,
            wallet_domain: None,
        }),
        connect::Command::SetFee(SetFee { creator_id, fee_basis_points }),
    ];
    let account = register(creator_id, format!("{account_id}@example.com"), Role::Creator);
    [account, clients::product(seller.product, creator_id)].into_iter().chain(steps.map(Command::from)).collect()
}

fn register(account_id: AccountId, email: String, role: Role) -> Command {
    let (display_name, password_hash) = (email.replace('@', " "), "$argon2id$".into());
    accounts::Command::Register(Register { account_id, email, display_name, role, password_hash, language: None })
        .into()
}

fn mailbox(buyer: AccountId) -> u8 {
    buyer.bytes()[15] % MAILBOXES
}

/// Checks accounts, fees and earnings against the gateway's ledger, and the limits of the protected drop.
pub fn check(view: &dyn View, ledger: &GatewayLedger) -> Result<(), Violation> {
    check_books(view, ledger)?;
    check_shares(view)
}

fn unreadable(error: FatalError) -> Violation {
    Violation { invariant: "the state can be read", details: error.to_string() }
}

fn check_books(view: &dyn View, ledger: &GatewayLedger) -> Result<(), Violation> {
    // Net amount, fee, and what was paid directly. A late charge and its refund add nothing.
    let mut expected: BTreeMap<AccountId, [i64; 3]> = SELLERS.iter().map(|seller| (seller.id, [0; 3])).collect();
    for charge in ledger.entries().filter(|entry| entry.state == IntentState::Succeeded) {
        let Some(order) = orders::get(view, charge.order_id).map_err(unreadable)? else { continue };
        let (seller, charged) = (seller_of(order.drop_id), charge.amount.amount);
        if charge.account.as_deref() != seller.account {
            let details = format_args!("{} was charged on {:?}, not on {:?}", order.id, charge.account, seller.account);
            return violation("charges are on the seller's account", details);
        }
        let refunded: u64 = charge.refunds.iter().map(|refund| refund.amount).sum();
        let fee = charged * u64::from(seller.fee_basis_points) / 10_000;
        let fee_kept = fee - fee * refunded / charged;
        let at_gateway = (charge.fee, charge.fee - charge.fee * charge.refunded_with_fee / charged);
        if at_gateway != if seller.account.is_some() { (fee, fee_kept) } else { (0, 0) } {
            let details = format_args!("{}: {fee_kept} of {fee} should be kept: {charge:?}", order.id);
            return violation("the operator gets the fee", details);
        }
        let net = (charged - refunded) as i64 - fee_kept as i64;
        let sums = expected.entry(seller.id).or_default();
        *sums = [sums[0] + net, sums[1] + fee_kept as i64, sums[2] + seller.account.map_or(0, |_| net)];
    }
    for (creator, expected) in expected {
        let totals = monthly_books(view, creator).map_err(unreadable)?.totals(0..u32::MAX);
        let shown = totals
            .values()
            .fold([0; 3], |[net, fee, direct], it| [net + it.net(), fee + it.fee, direct + it.paid_directly]);
        if shown != expected {
            let details = format_args!("net, fee and direct payments of {creator} are {shown:?}, not {expected:?}");
            return violation("earnings agree with the gateway", details);
        }
    }
    Ok(())
}

/// Counts what was sold by mailbox and by card, without the rows in which the state machine counts it.
fn check_shares(view: &dyn View) -> Result<(), Violation> {
    let mut units: BTreeMap<String, u32> = BTreeMap::new();
    for (payment, order) in payments::list(view, None, usize::MAX).map_err(unreadable)? {
        if order.drop_id != PROTECTED || order.status != Status::Confirmed {
            continue;
        }
        let account = accounts::get(view, order.buyer_id).map_err(unreadable)?;
        if account.is_some_and(|account| account.email.starts_with("kim")) {
            *units.entry(format!("mailbox {}", mailbox(order.buyer_id))).or_default() += order.units_left();
        }
        if payment.method == SHARED_CARD {
            *units.entry("the shared card".to_owned()).or_default() += order.units_left();
        }
    }
    match units.iter().find(|(_, units)| **units > PROTECTED_LIMIT) {
        Some((who, units)) => violation("one share per mailbox and card", format_args!("{who} has {units} units")),
        None => Ok(()),
    }
}
