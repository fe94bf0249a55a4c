//! A follower's consent that a creator sees their email address. It ends with the follow.

use super::{Edge, FOLLOWING_MAX, Follow, Rejection, Reply, ShareEmail, follow, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature};

/// Gives or withdraws the consent. Giving it follows the creator, and giving it again keeps its time.
///
/// Rejects, in this order: `BadField`, those of [`follow::follow`]. Emits `Followed` for a new follower.
pub(super) fn share_email(tx: &mut Tx, entry: &Entry, command: &ShareEmail) -> Result<Reply, ApplyError> {
    let &ShareEmail { follower_id, creator_id, is_shared } = command;
    ensure(Feature::SharedEmails.is_active(tx)?, Rejection::BadField)?;
    if is_shared {
        follow::follow(tx, entry, &Follow { follower_id, creator_id })?;
    }
    let Some(before) = table::edge(tx, follower_id, creator_id)? else { return Ok(Reply::Unfollowed) };
    let edge = Edge { email_shared_at: is_shared.then(|| before.email_shared_at.unwrap_or(entry.now)), ..before };
    if edge != before {
        table::put(tx, follower_id, creator_id, edge)?;
    }
    Ok(Reply::Followed(edge))
}

/// Withdraws all consents of an account.
pub(crate) fn stop_sharing_email(tx: &mut Tx, account: AccountId) -> Result<(), FatalError> {
    for (creator, edge) in table::following(tx, account, None, FOLLOWING_MAX as usize)? {
        if edge.email_shared_at.is_some() {
            table::put(tx, account, creator, Edge { email_shared_at: None, ..edge })?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Timestamp;
    use crate::machine::state_machine::testing::Machine;
    use crate::people::follows::Unfollow;

    const CREATOR: AccountId = AccountId::from_u128(1);
    const FOLLOWER: AccountId = AccountId::from_u128(7);

    fn share(is_shared: bool) -> ShareEmail {
        ShareEmail { follower_id: FOLLOWER, creator_id: CREATOR, is_shared }
    }

    fn shared_at(machine: &Machine) -> Option<Timestamp> {
        let edge = table::edge(&machine.view, FOLLOWER, CREATOR).expect("in-memory reads do not fail");
        edge.expect("the account follows").email_shared_at
    }

    #[test]
    fn consent_lasts_until_it_is_withdrawn_or_the_follow_ends() {
        let mut machine = Machine::at_version(1).and_creator();
        assert_eq!(machine.run(share(true)), Err(Rejection::BadField.into()));
        machine.activate_latest_version();
        assert_eq!(machine.run(share(false)), Ok(Reply::Unfollowed.into()));
        machine.run(share(true)).expect("the creator exists");
        let agreed_at = machine.now;
        machine.now.0 += 5;
        let follow = Follow { follower_id: FOLLOWER, creator_id: CREATOR };
        machine.run(follow.clone()).expect("the creator exists");
        machine.run(share(true)).expect("the creator exists");
        assert_eq!(shared_at(&machine), Some(agreed_at));
        assert_eq!(machine.event_count("Followed"), 1);

        machine.run(share(false)).expect("it is never rejected");
        assert_eq!(shared_at(&machine), None);
        machine.run(share(true)).expect("the creator exists");
        machine.run(Unfollow { follower_id: FOLLOWER, creator_id: CREATOR }).expect("it is never rejected");
        machine.run(follow).expect("the creator exists");
        assert_eq!(shared_at(&machine), None);
    }
}
