use super::types::{
    ADDRESS_MAX, EXPIRED_INVITATION_RETENTION_MS, INVITATION_TTL_MAX_MS, INVITATIONS_MAX, NODE_ID_MAX, NodeIdAllocator,
};
use super::{Invitation, Invite, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Reserves a node id for a holder of the secret: the next unused id, or an invited one that has not joined yet, whose
/// previous token becomes invalid.
///
/// Rejects, in this order: `BadField`; `Removed` or `InvitationUsed` for an id that has joined, `NotAMember` for one
/// that was never invited; `TooManyInvited`.
pub(super) fn invite(tx: &mut Tx, entry: &Entry, command: Invite) -> Result<Reply, ApplyError> {
    let Invite { secret_hash, ttl_ms, min_node_id, node_id, peer, http, to_vote } = command;
    ensure((1..=INVITATION_TTL_MAX_MS).contains(&ttl_ms) && min_node_id < NODE_ID_MAX, Rejection::BadField)?;
    ensure(peer.len() <= ADDRESS_MAX && http.len() <= ADDRESS_MAX, Rejection::BadField)?;
    let node_id = match node_id {
        Some(node_id) => reissue(tx, node_id)?,
        None => allocate_id(tx, entry, min_node_id)?,
    };
    let invitation = Invitation { node_id, secret_hash, expires_at: entry.now.after_ms(ttl_ms), peer, http, to_vote };
    table::put_invitation(tx, &invitation);
    Ok(Reply::Invited(invitation))
}

fn reissue(tx: &Tx, node_id: u64) -> Result<u64, ApplyError> {
    if let Some(member) = table::get(tx, node_id)? {
        let joined = if member.removed_index.is_some() { Rejection::Removed } else { Rejection::InvitationUsed };
        return Err(joined.into());
    }
    ensure(table::invitation(tx, node_id)?.is_some(), Rejection::NotAMember)?;
    Ok(node_id)
}

/// Allocates the next id, greater than every registered one and every one known to Raft.
fn allocate_id(tx: &mut Tx, entry: &Entry, min_node_id: u64) -> Result<u64, ApplyError> {
    let open = delete_expired(tx, entry)?;
    ensure(open < INVITATIONS_MAX, Rejection::TooManyInvited)?;
    let first_free = table::greatest_registered(tx)? + 1;
    let allocator = table::allocator(tx)?;
    let node_id = allocator.map_or(1, |allocator| allocator.next_id).max(first_free).max(min_node_id);
    ensure(node_id <= NODE_ID_MAX, Rejection::BadField)?;
    let founders_below = allocator.map_or(node_id, |allocator| allocator.founders_below);
    table::put_allocator(tx, &NodeIdAllocator { next_id: node_id + 1, founders_below });
    Ok(node_id)
}

/// Deletes long expired invitations. Returns the number of remaining ones, which is bounded.
fn delete_expired(tx: &mut Tx, entry: &Entry) -> Result<usize, ApplyError> {
    let (old, open): (Vec<_>, Vec<_>) = table::invitations(tx)?
        .into_iter()
        .partition(|it| it.expires_at.after_ms(EXPIRED_INVITATION_RETENTION_MS) <= entry.now);
    for invitation in old {
        table::delete_invitation(tx, invitation.node_id);
    }
    Ok(open.len())
}

#[cfg(test)]
pub(super) mod testing {
    use super::super::{Command, SECRET_BYTES};
    use super::*;
    use crate::machine::state_machine::testing::Machine;

    pub const SECRET: [u8; SECRET_BYTES] = [7; SECRET_BYTES];

    pub fn command(node_id: Option<u64>, min_node_id: u64) -> Invite {
        Invite {
            secret_hash: blake3::hash(&SECRET).into(),
            ttl_ms: INVITATION_TTL_MAX_MS,
            min_node_id,
            node_id,
            peer: "10.0.0.4:9090".into(),
            http: "http://10.0.0.4:8080".into(),
            to_vote: true,
        }
    }

    pub fn invite(machine: &mut Machine, node_id: Option<u64>, min_node_id: u64) -> Result<Invitation, Rejection> {
        run(machine, command(node_id, min_node_id))
    }

    pub fn run(machine: &mut Machine, command: Invite) -> Result<Invitation, Rejection> {
        match machine.run(Command::Invite(command)) {
            Ok(crate::Reply::Members(Reply::Invited(invitation))) => Ok(invitation),
            Err(crate::Rejection::Members(rejection)) => Err(rejection),
            other => panic!("not a reply of this module: {other:?}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Command, Register, Remove, invitations};
    use super::testing::{SECRET, command, invite, run};
    use super::*;
    use crate::machine::state_machine::testing::Machine;

    #[test]
    fn node_ids_are_never_reused() {
        let mut machine = Machine::default();
        assert_eq!(invite(&mut machine, None, 4).map(|it| it.node_id), Ok(4));
        machine.run(Command::Remove(Remove { node_id: 4 })).expect("it is invited");
        assert_eq!(invite(&mut machine, None, 4).map(|it| it.node_id), Ok(5), "node 4 did not join");
        let founder = Register { node_id: 2, incarnation: [2; 16], secret: None };
        machine.run(Command::Register(founder)).expect("it is a founding member");
        assert_eq!(invite(&mut machine, None, 9).map(|it| it.node_id), Ok(9), "consensus knows node 8");
        assert_eq!(invite(&mut machine, None, 1).map(|it| it.node_id), Ok(10));
    }

    #[test]
    fn reissued_invitation_invalidates_the_old_token() {
        let mut machine = Machine::default();
        invite(&mut machine, None, 4).expect("the limit is not reached");
        let other = Invite { secret_hash: blake3::hash(&[8; 32]).into(), ..command(Some(4), 0) };
        assert_eq!(run(&mut machine, other).map(|it| it.node_id), Ok(4));
        let join = |secret: [u8; 32]| {
            Command::Register(Register { node_id: 4, incarnation: [4; 16], secret: Some(secret.to_vec()) })
        };
        assert_eq!(machine.run(join(SECRET)), Err(Rejection::NotInvited.into()));
        machine.run(join([8; 32])).expect("the new token is valid");
        assert_eq!(invite(&mut machine, Some(4), 0), Err(Rejection::InvitationUsed), "it has joined");
        assert_eq!(invite(&mut machine, Some(5), 0), Err(Rejection::NotAMember));
        machine.run(Command::Remove(Remove { node_id: 4 })).expect("it is a member");
        assert_eq!(invite(&mut machine, Some(4), 0), Err(Rejection::Removed));
    }

    #[test]
    fn number_of_open_invitations_is_limited() {
        let mut machine = Machine::default();
        for _ in 0..INVITATIONS_MAX {
            invite(&mut machine, None, 4).expect("the limit is not reached");
        }
        assert_eq!(invite(&mut machine, None, 4), Err(Rejection::TooManyInvited));
        machine.now = machine.now.after_ms(INVITATION_TTL_MAX_MS + EXPIRED_INVITATION_RETENTION_MS);
        assert_eq!(invite(&mut machine, None, 4).map(|it| it.node_id), Ok(4 + INVITATIONS_MAX as u64));
        assert_eq!(invitations(&machine.view).map(|left| left.len()).ok(), Some(1));
    }

    #[test]
    fn invalid_invitations_are_rejected() {
        let mut machine = Machine::default();
        for invalid in [
            Invite { ttl_ms: 0, ..command(None, 4) },
            Invite { ttl_ms: INVITATION_TTL_MAX_MS + 1, ..command(None, 4) },
            Invite { peer: "p".repeat(ADDRESS_MAX + 1), ..command(None, 4) },
            command(None, NODE_ID_MAX),
        ] {
            assert_eq!(run(&mut machine, invalid), Err(Rejection::BadField));
        }
    }
}
