//! A request for a vote on the wire, with the leader who has authorised it.
//!
//! A voter normally refuses candidates while its leader is alive. It makes an exception if that same leader has handed
//! over to the candidate. The message only has a flag for that, and as a released type of `livedrop-proto` it cannot
//! gain a field, so a header names the leader. Nodes up to 0.4.0 send and read the flag alone.

use livedrop_proto::raft as pb;
use livedrop_store::types::{TypeConfig, Vote};
use openraft::raft::VoteRequest;
use tonic::Request;
use tonic::metadata::{Ascii, MetadataValue};

use super::convert::{self, Malformed};

/// The term and the id of the leader who has handed over, as `TERM/ID`.
const TRANSFER_HEADER: &str = "livedrop-transfer-from";

pub(super) fn to_grpc(request: &VoteRequest<TypeConfig>) -> Request<pb::VoteRequest> {
    let mut call = Request::new(pb::VoteRequest {
        vote: Some(convert::vote_to_pb(&request.vote)),
        last_log_id: request.last_log_id.as_ref().map(convert::log_id_to_pb),
        leadership_transfer: request.leadership_transfer_from.is_some(),
    });
    if let Some(from) = request.leadership_transfer_from {
        let leader = format!("{}/{}", from.leader_id.term, from.leader_id.node_id);
        call.metadata_mut().insert(TRANSFER_HEADER, leader.parse().expect("a header may have digits and slashes"));
    }
    call
}

/// `own_vote` is the receiver's. If an older sender does not name the leader, it is taken to be the receiver's leader,
/// or a rolling upgrade would refuse transfers. A wrong guess costs one election and no more, since no read relies on
/// a lease.
pub(super) fn from_grpc(call: Request<pb::VoteRequest>, own_vote: Vote) -> Result<VoteRequest<TypeConfig>, Malformed> {
    let leadership_transfer_from = match call.metadata().get(TRANSFER_HEADER) {
        Some(header) => Some(parse_leader(header).ok_or(Malformed::Header(TRANSFER_HEADER))?),
        None if call.get_ref().leadership_transfer && own_vote.committed => Some(own_vote),
        None => None,
    };
    let message = call.into_inner();
    Ok(VoteRequest {
        vote: convert::vote_from_pb(convert::required(message.vote, "VoteRequest.vote")?),
        last_log_id: message.last_log_id.map(convert::log_id_from_pb),
        leadership_transfer_from,
    })
}

fn parse_leader(header: &MetadataValue<Ascii>) -> Option<Vote> {
    let (term, node_id) = header.to_str().ok()?.split_once('/')?;
    Some(Vote::new_committed(term.parse().ok()?, node_id.parse().ok()?))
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
            assert_eq!(from_grpc(to_grpc(&sent), Vote::new_committed(7, 3)).unwrap(), sent);
        }
    }

    #[test]
    fn an_older_receiver_sees_the_flag_of_a_transfer() {
        assert!(to_grpc(&request(Some(Vote::new_committed(7, 1)))).get_ref().leadership_transfer);
        assert!(!to_grpc(&request(None)).get_ref().leadership_transfer);
    }

    #[test]
    fn the_flag_of_an_older_sender_stands_for_the_leader_of_the_receiver() {
        let leader = Vote::new_committed(7, 1);
        let without_header = || Request::new(to_grpc(&request(Some(leader))).into_inner());
        assert_eq!(from_grpc(without_header(), leader).unwrap(), request(Some(leader)));
        assert_eq!(from_grpc(without_header(), Vote::new(7, 1)).unwrap(), request(None), "it follows no leader");
    }

    #[test]
    fn a_malformed_header_is_rejected() {
        let mut call = to_grpc(&request(None));
        call.metadata_mut().insert(TRANSFER_HEADER, MetadataValue::from_static("7"));
        let error = from_grpc(call, Vote::new_committed(7, 1)).unwrap_err();
        assert_eq!(error.to_string(), "the header livedrop-transfer-from is invalid");
    }
}
