//! Row keys and typed reads.

use minicbor::Decode;

use super::{Invitation, Member, types::NodeIdAllocator};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{FatalError, View};

fn member_key(node_id: u64) -> Vec<u8> {
    key(keys::MEMBER, &[&node_id.to_be_bytes()])
}

fn invitation_key(node_id: u64) -> Vec<u8> {
    key(keys::INVITATION, &[&node_id.to_be_bytes()])
}

fn allocator_key() -> Vec<u8> {
    key(keys::NODE_ID_ALLOCATOR, &[])
}

pub(super) fn put(tx: &mut Tx, member: &Member) {
    tx.put(member_key(member.node_id), member);
}

pub(super) fn put_invitation(tx: &mut Tx, invitation: &Invitation) {
    tx.put(invitation_key(invitation.node_id), invitation);
}

pub(super) fn delete_invitation(tx: &mut Tx, node_id: u64) {
    tx.delete(invitation_key(node_id));
}

pub(super) fn put_allocator(tx: &mut Tx, allocator: &NodeIdAllocator) {
    tx.put(allocator_key(), allocator);
}

/// Absent until the first invitation.
pub(super) fn allocator(view: &dyn View) -> Result<Option<NodeIdAllocator>, FatalError> {
    rows::read_row(view, &allocator_key(), "the allocator of node ids")
}

/// The greatest id that ever registered, or 0.
pub(super) fn greatest_registered(view: &dyn View) -> Result<u64, FatalError> {
    let newest = rows::rows_before(view, &[keys::MEMBER], None, 1)?;
    Ok(newest.first().and_then(|(key, _)| keys::u64_at(key, 1)).unwrap_or(0))
}

/// The registration of a node id.
pub fn get(view: &dyn View, node_id: u64) -> Result<Option<Member>, FatalError> {
    rows::read_row(view, &member_key(node_id), "a member")
}

/// All members that ever registered, including removed ones, ordered by id.
pub fn all(view: &dyn View) -> Result<Vec<Member>, FatalError> {
    rows(view, keys::MEMBER, "a member")
}

/// The invitation of a node id that has not registered yet.
pub fn invitation(view: &dyn View, node_id: u64) -> Result<Option<Invitation>, FatalError> {
    rows::read_row(view, &invitation_key(node_id), "an invitation")
}

/// All invitations that were not used yet, including recently expired ones, ordered by id.
pub fn invitations(view: &dyn View) -> Result<Vec<Invitation>, FatalError> {
    rows(view, keys::INVITATION, "an invitation")
}

fn rows<T: for<'b> Decode<'b, ()>>(view: &dyn View, prefix: u8, what: &str) -> Result<Vec<T>, FatalError> {
    let rows = view.scan(&[prefix], &keys::prefix_end(&[prefix]), ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, what)).collect()
}
