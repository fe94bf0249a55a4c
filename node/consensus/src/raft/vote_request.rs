//! A request for a vote on the wire, with the leader who has authorised it.
//!
//! A voter normally refuses candidates while its leader is alive. It makes an exception if that same leader has handed
//! over to the candidate.

use livedrop_proto::raft as pb;
use livedrop_store::types::{TypeConfig, Vote};
use openraft::raft::VoteRequest;

use super::convert::{self, Malformed};

pub(super) fn to_pb(request: &VoteRequest<TypeConfig>) -> pb::VoteRequest {
    pb::VoteRequest {
        vote: Some(convert::vote_to_pb(&request.vote)),
        last_log_id: request.last_log_id.as_ref().map(convert::log_id_to_pb),
        leadership_transfer: request.leadership_transfer_from.is_some(),
        leadership_transfer_from: request.leadership_transfer_from.as_ref().map(convert::vote_to_pb),
    }
}

/// `own_vote` is the receiver's. Between this release and 0.8.0 only the flag of a transfer arrives, and both take it for a
/// transfer from the receiver's leader. A wrong guess costs one election and no more, since no read relies on a lease.
pub(super) fn from_pb(message: pb::VoteRequest, own_vote: Vote) -> Result<VoteRequest<TypeConfig>, Malformed> {
    let leadership_transfer_from = match message.leadership_transfer_from {
        Some(leader) => Some(convert::vote_from_pb(leader)),
        None if message.leadership_transfer && own_vote.committed => Some(own_vote),
        None => None,
    };
    Ok(VoteRequest {
        vote: convert::vote_from_pb(convert::required(message.vote, "VoteRequest.vote")?),
        last_log_id: message.last_log_id.map(convert::log_id_from_pb),
        leadership_transfer_from,
    })
}

#[cfg(test)]
mod tests {
    use livedrop_store::types::{LeaderId, LogId};

    use super::*;

    fn request(leadership_transfer_from: Option<Vote>) -> VoteRequest<TypeConfig> {
        let last_log_id = Some(LogId::new(LeaderId { term: 7, node_id: 1 }, 90));
        VoteRequest { vote: Vote::new(8, 2), last_log_id, leadership_transfer_from }
    }

    #[test]
    fn a_request_arrives_as_it_was_sent_whomever_the_receiver_follows() {
        for sent in [request(None), request(Some(Vote::new_committed(7, 1)))] {
            assert_eq!(from_pb(to_pb(&sent), Vote::new_committed(7, 3)).unwrap(), sent);
        }
    }

    #[test]
    fn an_older_receiver_sees_the_flag_of_a_transfer() {
        assert!(to_pb(&request(Some(Vote::new_committed(7, 1)))).leadership_transfer);
        assert!(!to_pb(&request(None)).leadership_transfer);
    }

    #[test]
    fn the_flag_of_an_older_sender_stands_for_the_leader_of_the_receiver() {
        let leader = Vote::new_committed(7, 1);
        let only_flag = pb::VoteRequest { leadership_transfer_from: None, ..to_pb(&request(Some(leader))) };
        assert_eq!(from_pb(only_flag, leader).unwrap(), request(Some(leader)));
        assert_eq!(from_pb(only_flag, Vote::new(7, 1)).unwrap(), request(None), "it follows no leader");
    }
}
