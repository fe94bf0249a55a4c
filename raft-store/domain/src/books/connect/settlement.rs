//! Who gets the money of a drop, and the platform's fee.

use minicbor::{Decode, Encode};

use super::onboarding::ensure_creator;
use super::{FEE_BASIS_POINTS_MAX, Mode, Rejection, Reply, Seller, SetFee, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::money::amount_step;
use crate::{AccountId, ApplyError, Country, Entry, FatalError, Feature, Money, View};

/// 100 %.
const WHOLE: u64 = 10_000;

/// The shop's settings when a drop is scheduled.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct SellerTerms {
    /// Set if buyers pay creators directly, on their accounts of this mode.
    #[n(0)]
    pub direct: Option<Mode>,
    /// In hundredths of a percent.
    #[n(1)]
    pub fee_basis_points: u32,
    /// The gateway refuses the platform's fee for accounts in these countries.
    #[n(2)]
    pub no_fee_countries: Vec<Country>,
}

/// The account and fee rate of a drop and its payments. They never change. Absent if there is neither.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Settlement {
    /// The creator's account that is charged directly; the shop's own if absent.
    #[n(0)]
    pub stripe_account: Option<String>,
    /// In hundredths of a percent.
    #[n(1)]
    pub fee_basis_points: u32,
}

impl Settlement {
    /// The fee for a charge, in minor units. It is rounded down, for a direct charge to what the gateway can transfer.
    pub fn fee(&self, charge: Money) -> u64 {
        let fee = fee_share(charge.amount, self.fee_basis_points.into(), WHOLE);
        let step = if self.stripe_account.is_some() { amount_step(charge.currency) } else { 1 };
        fee - fee % step
    }
}

/// `amount * part / whole`, rounded down, where `part` is at most `whole`.
pub fn fee_share(amount: u64, part: u64, whole: u64) -> u64 {
    let share = (u128::from(amount) * u128::from(part.min(whole))).checked_div(whole.into());
    share.unwrap_or(0) as u64
}

/// The fee rate of a seller's next drop. `country` is that of the account that would be charged directly.
pub fn fee_basis_points(terms: &SellerTerms, seller: &Seller, country: Option<Country>) -> u32 {
    match country.is_some_and(|country| terms.no_fee_countries.contains(&country)) {
        true => 0,
        false => seller.fee_basis_points.unwrap_or(terms.fee_basis_points).min(FEE_BASIS_POINTS_MAX),
    }
}

/// The settlement of a new paid drop: `None` before state version 4.
///
/// Rejects: `Inactive`.
pub(crate) fn settlement(
    view: &dyn View,
    creator: AccountId,
    terms: Option<Box<SellerTerms>>,
) -> Result<Option<Box<Settlement>>, ApplyError> {
    if !Feature::Connect.is_active(view)? {
        return Ok(None);
    }
    let (terms, seller) = (terms.unwrap_or_default(), table::seller(view, creator)?);
    let account = match terms.direct {
        None => None,
        Some(mode) => match table::account_of(view, &seller)?.filter(|account| account.mode == mode) {
            Some(account) if account.is_active() => Some(account),
            other => return Err(Rejection::Inactive { status: other.map(|account| account.status) }.into()),
        },
    };
    let settlement = Settlement {
        fee_basis_points: fee_basis_points(&terms, &seller, account.as_ref().map(|account| account.country)),
        stripe_account: account.map(|account| account.id),
    };
    Ok((settlement != Settlement::default()).then(|| Box::new(settlement)))
}

/// Whether money can be charged on this account, or on the shop's own if there is none. If not, says why.
pub(crate) fn can_charge(view: &dyn View, account_id: Option<&str>) -> Result<Result<(), Rejection>, FatalError> {
    let Some(id) = account_id else { return Ok(Ok(())) };
    Ok(match table::account(view, id)? {
        Some(account) if account.is_active() => Ok(()),
        other => Err(Rejection::Inactive { status: other.map(|account| account.status) }),
    })
}

/// Records that a payment begins on an account, so that its refunds and disputes are looked for. Writes once a day.
///
/// Rejects: `SellerUnavailable`.
pub(crate) fn note_payment(tx: &mut Tx, entry: &Entry, account_id: &str) -> Result<(), ApplyError> {
    let mut account =
        table::account(tx, account_id)?.filter(|it| it.is_active()).ok_or(Rejection::SellerUnavailable)?;
    if account.last_payment_day != Some(entry.now.day()) {
        account.last_payment_day = Some(entry.now.day());
        table::put_account(tx, &account);
    }
    Ok(())
}

/// Sets or removes a creator's individual fee rate. Rejects, in this order: `BadField`, `NotFound`.
pub(super) fn set_fee(tx: &mut Tx, command: SetFee) -> Result<Reply, ApplyError> {
    let SetFee { creator_id, fee_basis_points } = command;
    ensure(fee_basis_points.is_none_or(|rate| rate <= FEE_BASIS_POINTS_MAX), Rejection::BadField)?;
    ensure_creator(tx, creator_id)?;
    // No rejections from here on.
    let mut seller = table::seller(tx, creator_id)?;
    if seller.fee_basis_points != fee_basis_points {
        seller.fee_basis_points = fee_basis_points;
        table::put_seller(tx, creator_id, &seller);
    }
    Ok(Reply::Seller(seller))
}
