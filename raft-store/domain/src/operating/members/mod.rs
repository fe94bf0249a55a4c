//! The members of the cluster: node ids, each bound to one data directory.
//!
//! ```text
//!  invite ──► invited ──register, with the token──► member ──promote──► voter ──remove──► removed, permanently
//!               └─ the token expires: invite again, with the same id
//! ```
//!
//! A node that lost its disk has forgotten its votes and the entries that it acknowledged. If it rejoined with its old
//! id it could help to elect a leader without acknowledged entries. So the first registration of an id is final, and
//! ids are never reused. The voters are decided by Raft itself; this module records which nodes may become one, and the
//! state version that all members support.

mod confirm_time;
mod invite;
mod last_restore;
mod messages;
mod promote;
mod register;
mod remove;
mod table;
mod types;

pub use confirm_time::confirmed_time;
pub(crate) use confirm_time::delete_confirmed_time;
pub use last_restore::{LastRestore, RestoreSource, last_restore};
pub use messages::{
    ActivateVersion, Command, ConfirmTime, DismissRestore, EvictMembers, Invite, Promote, Register, Rejection, Remove,
    Removed, Reply,
};
pub use table::{all, get, invitation, invitations};
pub use types::{EVICTED, INVITATION_TTL_MAX_MS, INVITATIONS_MAX, Invitation, Member, NODE_ID_MAX, SECRET_BYTES};

use crate::foundation::activation;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Register(command) => register::register(tx, entry, command),
        Command::EvictMembers(command) => remove::evict(tx, entry, command),
        Command::Invite(command) => invite::invite(tx, entry, command),
        Command::Promote(command) => promote::promote(tx, entry, &command),
        Command::Remove(command) => remove::remove(tx, entry, &command),
        Command::ConfirmTime(command) => Ok(confirm_time::confirm(tx, entry, &command)),
        Command::DismissRestore(_) => Ok(last_restore::dismiss(tx)?),
        Command::ActivateVersion(ActivateVersion { version }) => {
            Ok(Reply::VersionActivated(activation::activate(tx, version)?))
        }
    }
}
