//! Proposes membership commands and maps their rejections to gRPC statuses.

use livedrop_domain::operating::backups;
use livedrop_domain::operating::members::Rejection;
use livedrop_domain::{OperatorIdentity, Rejection as AnyRejection, Request, TypedCommand};
use tonic::Status;

use super::Members;
use crate::propose::ProposeError;
use crate::raft::outcome_unknown;

/// Proposes a command and returns its reply.
///
/// Errors: the status of its rejection; `UNAVAILABLE` when it was not committed or its outcome is unknown.
pub async fn propose<C: TypedCommand>(
    members: &Members,
    by: Option<&OperatorIdentity>,
    what: &str,
    command: C,
) -> Result<C::Reply, Status> {
    let request = Request { operator: by.cloned(), ..Request::new(format!("member-{what}"), command) };
    let outcome = members.proposer.propose(request).await.map_err(propose_error_status)?;
    let outcome = outcome.typed::<C>().map_err(|error| Status::internal(error.to_string()))?;
    outcome.result.map_err(|rejection| match rejection {
        AnyRejection::Members(rejection) => rejection_status(&rejection),
        AnyRejection::Backups(backups::Rejection::BadField) => {
            Status::invalid_argument(format!("the reason must be one line of 1 to {} characters", backups::REASON_MAX))
        }
        other => Status::internal(format!("the state machine returned an unexpected rejection: {other:?}")),
    })
}

fn propose_error_status(error: ProposeError) -> Status {
    let message = format!("{error}; try again, completed steps are skipped");
    match error {
        ProposeError::NoQuorum | ProposeError::Overloaded | ProposeError::DiskFull | ProposeError::DiskHangs => {
            Status::unavailable(message)
        }
        ProposeError::Unknown => outcome_unknown(message),
    }
}

/// The gRPC status of a rejection, with advice.
pub fn rejection_status(rejection: &Rejection) -> Status {
    match rejection {
        Rejection::OtherIncarnation => Status::permission_denied(
            "this id belongs to another data directory: a node that lost its disk must come back under a new id \
             (`livedropctl member invite --replace` or `member replace`)",
        ),
        Rejection::NotInvited => Status::permission_denied(
            "the token is unknown: it belongs to another cluster, or was replaced by a newer one; create a new one \
            with `livedropctl member add`",
        ),
        Rejection::InvitationExpired { .. } => Status::permission_denied(
            "the token has expired after at most ten minutes; create a new one with `livedropctl member add`",
        ),
        Rejection::InvitationUsed => Status::permission_denied(
            "the token was used already, by another data directory; ask for one with `livedropctl member add`, or \
             `member replace` when that directory is lost",
        ),
        Rejection::Removed => Status::permission_denied(
            "the node was removed from this cluster, and its id is never used again; to come back, empty its data \
             directory and join as a new node (`livedropctl member invite` or `add`)",
        ),
        Rejection::NotAMember => Status::not_found("the node is neither a member nor invited"),
        Rejection::TooManyInvited => Status::resource_exhausted(
            "there are too many open invitations; remove some (`livedropctl member remove`) or wait a day",
        ),
        Rejection::BadField => Status::invalid_argument("an address or the token's lifetime is too long"),
    }
}
