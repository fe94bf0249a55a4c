//! A buyer's orders: the list, the checkout, the confirmation, receipts and withdrawals.

pub mod actions;
mod buyer;
pub mod card_payments;
pub mod cart;
pub mod checkout;
mod confirmation;
pub mod countries;
pub mod discount;
mod draft;
pub mod elsewhere;
pub mod frame;
pub mod input;
pub mod lines;
pub mod list;
pub mod mailed;
pub mod names;
mod offered_methods;
pub mod paying;
mod payment_method;
pub mod payment_return;
mod pickup;
mod quote;
pub mod receipt;
pub mod reserve_again;
pub mod sandbox_bank;
mod saving;
pub mod show;
mod still_to_pay;
mod sums;
mod tax_table;
#[cfg(test)]
pub mod testing;
pub mod timeline;
pub mod withdrawal;

use livedrop_proto::rest::lines::OrderLine;

/// The units of all lines, including refunded ones.
pub fn units(lines: &[OrderLine]) -> u32 {
    lines.iter().map(|line| line.quantity).sum()
}
