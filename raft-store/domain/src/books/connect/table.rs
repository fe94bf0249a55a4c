//! Row keys and typed reads.

use super::{Account, Seller};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, FatalError, View};

fn seller_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::CONNECT_SELLER, creator.bytes())
}

fn account_key(id: &str) -> Vec<u8> {
    key(keys::CONNECT_ACCOUNT, &[id.as_bytes()])
}

pub(super) fn put_seller(tx: &mut Tx, creator: AccountId, seller: &Seller) {
    match *seller == Seller::default() {
        true => tx.delete(seller_key(creator)),
        false => tx.put(seller_key(creator), seller),
    }
}

pub(super) fn put_account(tx: &mut Tx, account: &Account) {
    tx.put(account_key(&account.id), account);
}

/// How a creator is paid.
pub fn seller(view: &dyn View, creator: AccountId) -> Result<Seller, FatalError> {
    Ok(rows::read_row(view, &seller_key(creator), "a seller's payment settings")?.unwrap_or_default())
}

/// The account with this id at the gateway.
pub fn account(view: &dyn View, id: &str) -> Result<Option<Account>, FatalError> {
    rows::read_row(view, &account_key(id), "a connected account")
}

/// The current account of a seller.
pub fn account_of(view: &dyn View, seller: &Seller) -> Result<Option<Account>, FatalError> {
    seller.account_id.as_deref().map_or(Ok(None), |id| account(view, id))
}

/// At most `limit` accounts, including replaced ones, ordered by id, after `after`.
pub fn accounts(view: &dyn View, after: Option<&str>, limit: usize) -> Result<Vec<Account>, FatalError> {
    let from = after.map_or(vec![keys::CONNECT_ACCOUNT], |id| [account_key(id), vec![0]].concat());
    let rows = view.scan(&from, &[keys::CONNECT_ACCOUNT + 1], ScanOrder::Forward, limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a connected account")).collect()
}

/// Every seller, for invariant checks.
pub(crate) fn all_sellers(view: &dyn View) -> Result<Vec<(AccountId, Seller)>, FatalError> {
    view.scan(&[keys::CONNECT_SELLER], &[keys::CONNECT_SELLER + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, bytes)| {
            let id = keys::id_at(row, 1).ok_or_else(|| FatalError::new("listing sellers", "a key without an id"))?;
            Ok((AccountId::from_bytes(id), codec::decode(bytes, "a seller's payment settings")?))
        })
        .collect()
}
