//! Which methods a drop offers: what its seller has chosen, of what its account and its currency allow. Since state
//! version 7.

use minicbor::{Decode, Encode};

use super::{Gateway, Method, Methods, Rejection, Reply, ReportCapabilities};
use crate::drops::{self, Drop};
use crate::error::ensure;
use crate::transaction::{self, Tx};
use crate::{ApplyError, Country, Currency, FatalError, Feature, View, connect, keys};

/// What Stripe lets an account charge.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Capabilities {
    #[n(0)]
    pub methods: Methods,
    #[n(1)]
    pub country: Option<Country>,
}

impl Capabilities {
    /// The methods with which the account can charge this currency.
    pub fn methods_for(self, currency: Currency) -> Methods {
        let is_served = |method: &Method| self.country.is_none_or(|country| method.serves(country, currency));
        self.methods.iter().filter(|method| method.amounts(currency).is_some()).filter(is_served).collect()
    }
}

fn key(account: Option<&str>) -> Vec<u8> {
    keys::key(keys::CAPABILITIES, &[account.unwrap_or_default().as_bytes()])
}

/// The capabilities of a creator's account at Stripe, or of the shop's own; `None` until they were read.
pub fn capabilities(view: &dyn View, account: Option<&str>) -> Result<Option<Capabilities>, FatalError> {
    transaction::read_row(view, &key(account), "the capabilities of an account")
}

/// Records the capabilities of an account. Rejects: `NotFound`.
pub(super) fn report_capabilities(tx: &mut Tx, command: ReportCapabilities) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::PaymentMethods), Rejection::NotFound)?;
    if let Some(account_id) = &command.account_id {
        ensure(connect::account(tx, account_id)?.is_some(), Rejection::NotFound)?;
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
            Capabilities { methods, country: None }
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
