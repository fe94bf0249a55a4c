use super::types::{NODE_ID_MAX, SECRET_BYTES};
use super::{Member, Register, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Binds a node id to the first data directory that registers it. Idempotent. Once a node was invited, an id that is
/// not a founding member's requires the secret of its invitation, which is consumed.
///
/// Rejects, in this order: `BadField`, `Removed`, `InvitationUsed` or `OtherIncarnation`, `NotInvited`,
/// `InvitationExpired`.
pub(super) fn register(tx: &mut Tx, entry: &Entry, command: Register) -> Result<Reply, ApplyError> {
    let Register { node_id, incarnation, secret } = command;
    ensure(node_id <= NODE_ID_MAX, Rejection::BadField)?;
    if let Some(existing) = table::get(tx, node_id)? {
        ensure(existing.removed_index.is_none(), Rejection::Removed)?;
        let rejection = if secret.is_some() { Rejection::InvitationUsed } else { Rejection::OtherIncarnation };
        ensure(existing.incarnation == incarnation, rejection)?;
        return Ok(Reply::Registered(existing));
    }
    let is_founder = table::allocator(tx)?.is_none_or(|allocator| node_id < allocator.founders_below);
    let to_vote = if is_founder { None } else { Some(redeem_invitation(tx, entry, node_id, secret.as_deref())?) };
    let registered_index = entry.index;
    let member = Member { node_id, incarnation, registered_index, to_vote, promoted_index: None, removed_index: None };
    table::put(tx, &member);
    Ok(Reply::Registered(member))
}

/// Consumes the invitation and returns whether the node is to become a voter.
fn redeem_invitation(tx: &mut Tx, entry: &Entry, node_id: u64, secret: Option<&[u8]>) -> Result<bool, ApplyError> {
    let secret = secret.filter(|secret| secret.len() == SECRET_BYTES).ok_or(Rejection::NotInvited)?;
    let invitation = table::invitation(tx, node_id)?.ok_or(Rejection::NotInvited)?;
    ensure(*blake3::hash(secret).as_bytes() == invitation.secret_hash, Rejection::NotInvited)?;
    let expired_at = invitation.expires_at;
    ensure(entry.now < expired_at, Rejection::InvitationExpired { expired_at })?;
    table::delete_invitation(tx, node_id);
    Ok(invitation.to_vote)
}

#[cfg(test)]
mod tests {
    use super::super::invite::testing::{SECRET, invite};
    use super::super::{Command, INVITATION_TTL_MAX_MS, Remove};
    use super::*;
    use crate::machine::state_machine::testing::Machine;

    fn register(machine: &mut Machine, node_id: u64, byte: u8, secret: Option<&[u8]>) -> Result<Member, Rejection> {
        let command = Register { node_id, incarnation: [byte; 16], secret: secret.map(<[u8]>::to_vec) };
        match machine.run(Command::Register(command)) {
            Ok(crate::Reply::Members(Reply::Registered(member))) => Ok(member),
            Err(crate::Rejection::Members(rejection)) => Err(rejection),
            other => panic!("not a reply of this module: {other:?}"),
        }
    }

    /// Two founding members, and an invitation for node 3.
    fn invited() -> Machine {
        let mut machine = Machine::default();
        for node_id in [1, 2] {
            register(&mut machine, node_id, node_id as u8, None).expect("it is a founding member");
        }
        assert_eq!(invite(&mut machine, None, 3).expect("the limit is not reached").node_id, 3);
        machine
    }

    #[test]
    fn node_id_is_bound_to_the_first_data_directory() {
        let mut machine = Machine::default();
        let first = register(&mut machine, 2, 1, None).expect("the id is free");
        assert_eq!(register(&mut machine, 2, 1, None), Ok(first));
        assert_eq!(register(&mut machine, 2, 2, None), Err(Rejection::OtherIncarnation));
    }

    #[test]
    fn invitation_token_is_single_use_and_registration_idempotent() {
        let mut machine = invited();
        let joined = register(&mut machine, 3, 3, Some(&SECRET)).expect("it is invited");
        assert_eq!(joined.to_vote, Some(true));
        assert_eq!(register(&mut machine, 3, 3, Some(&SECRET)), Ok(joined.clone()));
        assert_eq!(register(&mut machine, 3, 3, None), Ok(joined), "restarted");
        assert_eq!(register(&mut machine, 3, 4, Some(&SECRET)), Err(Rejection::InvitationUsed));
        assert_eq!(register(&mut machine, 3, 4, None), Err(Rejection::OtherIncarnation), "wiped");
    }

    #[test]
    fn registration_without_a_valid_token_is_rejected() {
        let mut machine = invited();
        for (node_id, secret) in
            [(3, None), (3, Some(&[9; 32][..])), (3, Some(&SECRET[..31])), (4, Some(&SECRET)), (900, None)]
        {
            assert_eq!(register(&mut machine, node_id, 3, secret), Err(Rejection::NotInvited), "node {node_id}");
        }
        assert_eq!(register(&mut machine, NODE_ID_MAX + 1, 3, None), Err(Rejection::BadField));
    }

    #[test]
    fn founding_member_may_register_late() {
        let mut machine = Machine::default();
        register(&mut machine, 1, 1, None).expect("it is a founding member");
        // Raft knows node 3, which was down so far.
        assert_eq!(invite(&mut machine, None, 4).expect("the limit is not reached").node_id, 4);
        assert_eq!(register(&mut machine, 3, 3, None).map(|member| member.to_vote), Ok(None));
    }

    #[test]
    fn invitation_token_expires() {
        let mut machine = invited();
        let expired_at = machine.now.after_ms(INVITATION_TTL_MAX_MS);
        machine.now = expired_at;
        assert_eq!(register(&mut machine, 3, 3, Some(&SECRET)), Err(Rejection::InvitationExpired { expired_at }));
    }

    #[test]
    fn removed_node_cannot_register_again() {
        let mut machine = invited();
        register(&mut machine, 3, 3, Some(&SECRET)).expect("it is invited");
        machine.run(Command::Remove(Remove { node_id: 3 })).expect("it is a member");
        for byte in [3, 4] {
            assert_eq!(register(&mut machine, 3, byte, Some(&SECRET)), Err(Rejection::Removed));
        }
    }
}
