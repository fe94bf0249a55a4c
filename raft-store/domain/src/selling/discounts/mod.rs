//! A seller's discount codes, and how often and by whom they were used.
//!
//! | Count | Taken | Released |
//! |---|---|---|
//! | a use | when the code begins to apply to a cart | when it stops applying, or the order ends unpaid |
//! | a holder: the cart's customer and network | with the use, if the uses are limited | likewise, and when the order is paid |
//! | an account and a mailbox | when a payment begins | when that payment fails |
//! | a card | when the payment is created, before it can be charged | likewise |
//!
//! A full refund before the delivery returns the use and its customers. Customers are counted only for a code that is once per
//! customer. They are not `claims`, because those belong to one drop, and are deleted soon after it.

mod customers;
mod holders;
mod manage;
mod messages;
mod pause;
mod table;
mod types;
mod uses;

pub use customers::card_digest;
pub(crate) use customers::{Customer, claim_card, release_customers};
pub(crate) use holders::all_holders;
pub use holders::networks;
pub use manage::refusal_of_terms;
pub(crate) use manage::{apply, forget};
pub use messages::{Command, CreateCode, EndCode, Rejection, Reply, ResumeCode};
pub(crate) use pause::pause_for_restore;
pub(crate) use table::all;
pub use table::{get, listed_codes, of_creator, with_word};
pub use types::{AppliedCode, Benefit, CODE_CHARACTERS, CODES_MAX, Code, CodeStatus, CodeTerms, Obstacle, Standing};
pub use uses::has_code_for;
pub(crate) use uses::{
    count_again, count_payment, hold_use, obstacle_for_buyer, obstacle_in_drop, release_use, return_use, wanted,
};

#[cfg(test)]
mod tests;
