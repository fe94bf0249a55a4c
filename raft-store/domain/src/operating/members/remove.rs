//! Removing members: on request, or after a recovery without them.

use super::{EVICTED, EvictMembers, Member, Rejection, Remove, Reply, table};
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Marks a member as removed, permanently. Idempotent. For a node that has not joined, its invitation is deleted.
///
/// Rejects: `NotAMember`.
pub(super) fn remove(tx: &mut Tx, entry: &Entry, command: &Remove) -> Result<Reply, ApplyError> {
    let Some(member) = table::get(tx, command.node_id)? else {
        table::invitation(tx, command.node_id)?.ok_or(Rejection::NotAMember)?;
        table::delete_invitation(tx, command.node_id);
        return Ok(Reply::Uninvited);
    };
    if member.removed_index.is_some() {
        return Ok(Reply::Changed(member));
    }
    let member = Member { removed_index: Some(entry.index), ..member };
    table::put(tx, &member);
    Ok(Reply::Changed(member))
}

/// Evicts node ids permanently: a node that returns with one is rejected, with any data directory.
pub(super) fn evict(tx: &mut Tx, entry: &Entry, command: EvictMembers) -> Result<Reply, ApplyError> {
    for node_id in &command.node_ids {
        let index = entry.index;
        let existing = table::get(tx, *node_id)?;
        let member = Member {
            node_id: *node_id,
            incarnation: EVICTED,
            registered_index: existing.as_ref().map_or(index, |existing| existing.registered_index),
            to_vote: existing.as_ref().and_then(|existing| existing.to_vote),
            promoted_index: existing.and_then(|existing| existing.promoted_index),
            removed_index: Some(index),
        };
        table::put(tx, &member);
    }
    Ok(Reply::Evicted(command.node_ids.len() as u32))
}

#[cfg(test)]
mod tests {
    use super::super::invite::testing::invite;
    use super::super::{Command, Register, get, invitation};
    use super::*;
    use crate::machine::state_machine::testing::Machine;

    fn remove(machine: &mut Machine, node_id: u64) -> Result<crate::Reply, crate::Rejection> {
        machine.run(Command::Remove(Remove { node_id }))
    }

    #[test]
    fn removing_a_member_is_idempotent_and_keeps_its_row() {
        let mut machine = Machine::default();
        machine.run(Command::Register(Register { node_id: 3, incarnation: [3; 16], secret: None })).expect("new");
        let first = remove(&mut machine, 3).expect("it is a member");
        assert_eq!(remove(&mut machine, 3), Ok(first));
        let member = get(&machine.view, 3).expect("in-memory reads do not fail").expect("removed members are kept");
        assert_eq!((member.incarnation, member.removed_index), ([3; 16], Some(3)));
    }

    #[test]
    fn removing_an_invited_node_deletes_its_invitation() {
        let mut machine = Machine::default();
        invite(&mut machine, None, 4).expect("the limit is not reached");
        assert_eq!(remove(&mut machine, 4), Ok(Reply::Uninvited.into()));
        assert_eq!(invitation(&machine.view, 4).expect("in-memory reads do not fail"), None);
        assert_eq!(remove(&mut machine, 4), Err(Rejection::NotAMember.into()));
    }

    #[test]
    fn evicted_node_id_is_rejected_for_good() {
        let mut machine = Machine::default();
        let register = |node_id, byte| Command::Register(Register { node_id, incarnation: [byte; 16], secret: None });
        machine.run(register(1, 1)).expect("the id is free");
        machine.run(register(2, 2)).expect("the id is free");
        let evict = EvictMembers { node_ids: vec![2, 3], last_kept_index: None };
        machine.run(Command::EvictMembers(evict)).expect("it is never rejected");
        for node_id in [2, 3] {
            assert_eq!(machine.run(register(node_id, 2)), Err(Rejection::Removed.into()), "node {node_id}");
            let member = get(&machine.view, node_id).expect("in-memory reads do not fail").expect("it exists");
            assert_eq!(member.incarnation, EVICTED);
        }
        machine.run(register(1, 1)).expect("the survivor is unaffected");
    }
}
