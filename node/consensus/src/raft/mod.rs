//! Consensus between nodes: openraft over gRPC, behind one type.
//!
//! The rest of the node uses [`Consensus`] (propose, read index, leadership, status), [`Forwarder`] (a follower's
//! batches to the leader) and the peer listener ([`serve`], [`PeerServices`]). openraft is not visible outside of this
//! module, and the module does not interpret commands.
//!
//! In the order of a start: [`peer_services`](self::peer_services), [`accept`](self::accept) and
//! [`server`](self::server) (the peer listener), [`identity_check`](self::identity_check),
//! [`lone_node`](self::lone_node), [`older_release`](self::older_release), [`start`](self::start) and
//! [`consensus`](self::consensus); then the client side (`network`) and the server side (`service`) of the Raft
//! protocol, with the conversions in `convert`.

mod accept;
mod address_key_service;
mod backup;
mod commit_piggyback;
mod consensus;
mod convert;
mod copies_service;
mod election;
mod failure_detector;
mod forward;
mod identity;
mod identity_check;
mod inquiry;
mod join_service;
mod leadership;
mod limits;
mod log_filter;
mod lone_node;
mod lost_entries;
mod membership;
mod network;
mod new_member;
mod older_release;
mod operator_auth;
mod operator_service;
mod peer_client;
mod peer_services;
mod peers;
mod picture_service;
mod read_index;
mod release_0_8;
mod results_service;
mod round_trip;
mod server;
mod service;
mod settings;
mod settings_service;
mod snapshot;
mod start;
mod status;
mod ticket_service;
mod trace_service;
mod transfer;
mod vote_request;
mod watch_service;

pub use self::consensus::{Consensus, WriteError};
pub(crate) use self::copies_service::{CHECKED_MAX, NeededPicture};
pub use self::forward::{BATCH_BYTES_MAX, ForwardOutcome, ForwardedBatch, Forwarder, ProposeForwarded, Refusal};
pub use self::identity::{Identity, Incarnation, Registration, RegistrationLookup};
pub use self::identity_check::JoinError;
pub use self::inquiry::{Answer, LogEnd, ask_members, find_last_copies};
pub use self::join_service::{JoinHandler, JoinRequestError, fetch_invitation, request_join};
pub use self::leadership::{Leadership, OnFatal, abort_process, run_leader_term};
pub use self::limits::{LeaseProvider, OwnerClient};
pub use self::log_filter::RepeatFilter;
pub use self::membership::{ChangeError, MemberChange, Membership};
pub use self::older_release::OlderMember;
pub use self::operator_auth::{OperatorAuth, OperatorCaller, OperatorRole, bearer_token};
pub use self::operator_service::{
    LastCopies, OperatorCommand, OperatorHandler, ProgressChannel, is_outcome_unknown, mark_unknown, outcome_unknown,
};
pub(crate) use self::peer_client::PeerReport;
pub use self::peer_client::{PeerCallError, StateHash};
pub use self::peer_services::PeerServices;
pub use self::peers::PeerError;
pub use self::peers::{Connector, Transport};
pub use self::read_index::ReadError;
pub use self::server::{serve, serve_transports};
pub use self::settings::ConsensusSettings;
pub use self::start::{StartError, StartParams};
pub use self::status::{FollowerStatus, MemberStatus, NodeStatus, Role};
pub use self::ticket_service::share_ticket_keys;
pub use self::trace_service::{merge_moments, own_trace, to_pb as record_to_pb, to_rest};
pub use self::transfer::TransferError;
