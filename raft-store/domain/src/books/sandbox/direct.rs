//! Creators' accounts in the sandbox, and their books.

use minicbor::{Decode, Encode};

use super::{Intent, Reply, SetAccountStatus};
use crate::books::connect::{self, Status};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{Currency, FatalError, View};

/// Makes an intent a charge on a creator's account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Direct {
    #[n(0)]
    pub account_id: String,
    /// The platform's fee, in minor units of the intent's currency.
    #[n(1)]
    pub fee: u64,
}

/// A creator's account. Any id names one, which is incomplete at first.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Account {
    #[n(0)]
    pub status: Status,
    /// In the order of their first charges.
    #[n(1)]
    pub books: Vec<Book>,
}

/// The sums of an account in one currency, in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Book {
    #[n(0)]
    pub currency: Currency,
    #[n(1)]
    pub charged: u64,
    #[n(2)]
    pub refunded: u64,
    /// What the platform has kept: its fees, less those that refunds have returned.
    #[n(3)]
    pub fees: u64,
}

fn account_key(id: &str) -> Vec<u8> {
    key(keys::SANDBOX_ACCOUNT, &[id.as_bytes()])
}

/// The account with this id.
pub fn account(view: &dyn View, id: &str) -> Result<Account, FatalError> {
    let stored = rows::read_row(view, &account_key(id), "an account of the sandbox")?;
    Ok(stored.unwrap_or(Account { status: Status::Incomplete, books: Vec::new() }))
}

/// Stands for the verification of an account, or for a later decision about it.
pub(super) fn set_status(tx: &mut Tx, command: &SetAccountStatus) -> Result<Reply, FatalError> {
    let account = Account { status: command.status, ..account(tx, &command.account_id)? };
    tx.put(account_key(&command.account_id), &account);
    Ok(Reply::Account(account))
}

impl Intent {
    /// The fee that the platform keeps. Each refund returns its share.
    pub fn fee_kept(&self) -> u64 {
        let fee = self.direct.as_ref().filter(|_| self.charged() > 0).map_or(0, |direct| direct.fee);
        fee - connect::fee_share(fee, self.refunded(), self.charged())
    }
}

/// Books the change of an intent on its account, if it has one.
pub(super) fn book(tx: &mut Tx, before: &Intent, after: &Intent) -> Result<(), FatalError> {
    let Some(Direct { account_id, .. }) = after.direct.as_deref() else { return Ok(()) };
    let (mut account, currency) = (account(tx, account_id)?, after.amount.currency);
    let index = account.books.iter().position(|book| book.currency == currency).unwrap_or_else(|| {
        account.books.push(Book { currency, charged: 0, refunded: 0, fees: 0 });
        account.books.len() - 1
    });
    let book = &mut account.books[index];
    book.charged = book.charged.saturating_add(after.charged() - before.charged());
    book.refunded = book.refunded.saturating_add(after.refunded() - before.refunded());
    book.fees = book.fees.saturating_add(after.fee_kept()).saturating_sub(before.fee_kept());
    tx.put(account_key(account_id), &account);
    Ok(())
}
