//! The terms of new payments.

use livedrop_domain::Money;
use livedrop_domain::books::payments::{Gateway, PaymentTerms};

use super::stripe::amounts::{self, AmountError};

/// The gateway and its time limits.
#[derive(Debug, Clone, Copy)]
pub struct PaymentConfig {
    pub gateway: Gateway,
    /// Whether the configuration names the gateway; otherwise it is the default.
    pub is_gateway_named: bool,
    pub hold_ms: u64,
    pub give_up_ms: u64,
}

impl PaymentConfig {
    /// The payment terms for a command with this payment method.
    pub fn terms(&self, method: String) -> PaymentTerms {
        let PaymentConfig { gateway, hold_ms, give_up_ms, .. } = *self;
        PaymentTerms {
            gateway,
            method,
            hold_ms,
            give_up_ms,
            hold_on_decline: None,
            return_url: None,
            listed: None,
            filters_list: None,
            accepted_terms: None,
        }
    }

    /// The price as rounded for the gateway.
    pub fn rounded(&self, price: Money) -> Money {
        match self.gateway {
            Gateway::Sandbox => price,
            Gateway::Stripe => amounts::rounded(price),
        }
    }

    /// Whether the gateway can charge this price.
    pub fn ensure_chargeable(&self, price: Money) -> Result<(), AmountError> {
        match self.gateway {
            Gateway::Sandbox => Ok(()),
            Gateway::Stripe => amounts::ensure_chargeable(price),
        }
    }

    /// Whether the gateway can charge a price with this part.
    pub fn ensure_divisible(&self, part: Money) -> Result<(), AmountError> {
        match self.gateway {
            Gateway::Sandbox => Ok(()),
            Gateway::Stripe => amounts::ensure_divisible(part),
        }
    }
}
