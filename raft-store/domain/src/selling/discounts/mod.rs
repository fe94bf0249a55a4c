//! A seller's discount codes, and how often and by whom they were used. Since state version 9.
//!
//! | Count | Taken | Released |
//! |---|---|---|
//! | a use | when a cart gets the code | when the cart loses the code, or ends unpaid |
//! | an account and a mailbox | when a payment begins | when that payment fails |
//! | a card | when the payment is created, before it can be charged | likewise |
//!
//! A refund releases nothing. Customers are counted only for a code that is once per customer. They are not `claims`, because
//! those belong to one drop, and are deleted soon after it.

mod customers;
mod manage;
mod messages;
mod table;
mod types;
mod uses;

pub use customers::card_digest;
pub(crate) use customers::{Customer, claim_card, release_customers};
pub(crate) use manage::{apply, forget};
pub use messages::{Command, CreateCode, EndCode, Rejection, Reply};
pub(crate) use table::all;
pub use table::{get, of_creator};
pub use types::{AppliedCode, Benefit, CODE_CHARACTERS, CODES_MAX, Code, CodeStatus, CodeTerms};
pub use uses::has_code_for;
pub(crate) use uses::{count_payment, find_for, hold_use, release_use};

#[cfg(test)]
mod tests;
