//! Which methods a drop offers: what its seller has chosen, of what its account and its currency allow.

use minicbor::{Decode, Encode};

use super::{Gateway, Method, Methods, Rejection, Reply, ReportCapabilities};
use crate::books::connect;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{ApplyError, Country, Currency, FatalError, Feature, MINUTE_MS, Timestamp, View};

/// What Stripe lets an account charge.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Capabilities {
    #[n(0)]
    pub methods: Methods,
    #[n(1)]
    pub country: Option<Country>,
    /// Present while the other methods are not offered, because they would stop cards.
    #[n(2)]
    pub cards_only: Option<CardsOnly>,
}

/// Why an account that has other methods takes only cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum CardsOnly {
    /// Stripe does not tell the shop which method a buyer has chosen.
    #[n(0)]
    UnreadableTokens,
    /// Stripe has refused a payment that listed them.
    #[n(1)]
    RefusedList {
        #[n(0)]
        at: Timestamp,
    },
}

impl CardsOnly {
    /// How long a refusal counts, in milliseconds. Then the next buyer may have to try twice.
    const REFUSAL_MS: u64 = 60 * MINUTE_MS;

    /// Whether it is too early to offer the methods again, although Stripe reports nothing against them.
    pub fn lasts_at(self, now: Timestamp) -> bool {
        match self {
            CardsOnly::UnreadableTokens => false,
            CardsOnly::RefusedList { at } => now.0.abs_diff(at.0) < Self::REFUSAL_MS,
        }
    }
}

impl Capabilities {
    /// These, as they were just read, with a recent refusal of the same methods.
    pub fn after(mut self, known: Capabilities, now: Timestamp) -> Capabilities {
        if self.methods == known.methods && self.cards_only.is_none() {
            self.cards_only = known.cards_only.filter(|cause| cause.lasts_at(now));
        }
        self
    }

    /// The methods with which the account can charge this currency.
    pub fn methods_for(self, currency: Currency) -> Methods {
        if self.cards_only.is_some() {
            return Methods::CARDS;
        }

        let is_served = |method: &Method| self.country.is_none_or(|country| method.serves(country, currency));
        self.methods.iter().filter(|method| method.amounts(currency).is_some()).filter(is_served).collect()
    }
}

fn key(account: Option<&str>) -> Vec<u8> {
    keys::key(keys::CAPABILITIES, &[account.unwrap_or_default().as_bytes()])
}

/// The capabilities of a creator's account at Stripe, or of the shop's own; `None` until they were read.
pub fn capabilities(view: &dyn View, account: Option<&str>) -> Result<Option<Capabilities>, FatalError> {
    rows::read_row(view, &key(account), "the capabilities of an account")
}

/// The creators' accounts that take only cards although they have other methods. It reads a row for every account.
pub fn accounts_with_cards_only(view: &dyn View) -> Result<Vec<(String, CardsOnly)>, FatalError> {
    let mut found = Vec::new();
    for (key, value) in
        view.scan(&[keys::CAPABILITIES, 0], &[keys::CAPABILITIES + 1], ScanOrder::Forward, usize::MAX)?
    {
        let capabilities: Capabilities = codec::decode(&value, "the capabilities of an account")?;
        if let Some(cause) = capabilities.cards_only {
            found.push((String::from_utf8_lossy(&key[1..]).into_owned(), cause));
        }
    }
    Ok(found)
}

/// Records the capabilities of an account. Rejects: `NotFound`.
pub(super) fn report_capabilities(tx: &mut Tx, mut command: ReportCapabilities) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::PaymentMethods), Rejection::NotFound)?;
    if let Some(account_id) = &command.account_id {
        ensure(connect::account(tx, account_id)?.is_some(), Rejection::NotFound)?;
    }

    if !tx.has(Feature::CardsFirst) {
        command.capabilities.cards_only = None;
    }
    tx.put(key(command.account_id.as_deref()), &command.capabilities);
    Ok(Reply::Capabilities(command.capabilities))
}

/// The methods with which a creator's account, or the shop's own, can charge a currency.
pub fn available_methods(
    view: &dyn View,
    gateway: Gateway,
    account: Option<&str>,
    currency: Currency,
) -> Result<Methods, FatalError> {
    if !Feature::PaymentMethods.is_active(view)? {
        return Ok(Methods::CARDS);
    }

    let capabilities = match gateway {
        Gateway::Stripe => capabilities(view, account)?.unwrap_or_default(),
        Gateway::Sandbox => {
            let methods = Methods::ALL.iter().filter(|method| method.has_redirect()).collect();
            Capabilities { methods, ..Capabilities::default() }
        }
    };
    let methods = capabilities.methods_for(currency);
    Ok(methods.iter().filter(|method| account.is_none() || method.has_direct_charges()).collect())
}

/// The methods that a drop offers. An order can use those of them that [take its amount](Methods::for_amount).
pub fn offered_methods(view: &dyn View, gateway: Gateway, drop: &Drop) -> Result<Methods, FatalError> {
    // Early access shares the limit of its main drop, so it must not accept what that one keeps out.
    let main = match drop.main_drop_id {
        Some(id) => drops::get(view, id)?,
        None => None,
    };
    let options = &main.as_ref().unwrap_or(drop).options;

    let Some(chosen) = options.payment_methods else { return Ok(Methods::CARDS) };
    if drop.limits_cards() && options.methods_despite_card_limit.is_none() {
        return Ok(Methods::CARDS);
    }

    let available = available_methods(view, gateway, drop.stripe_account(), drop.unit_price.currency)?;
    Ok(chosen.iter().filter(|method| available.contains(*method)).collect())
}
