//! Join tokens of new nodes: `ID.SECRET`. The cluster stores a digest of the secret.

use std::fmt;
use std::str::FromStr;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::OperatorIdentity;
use livedrop_domain::operating::members::{INVITATION_TTL_MAX_MS, Invite, SECRET_BYTES};
use livedrop_proto::operate as pb;
use tonic::Status;

use super::Members;
use super::commands::propose;

/// Reserves the next node id, or the requested one, for the holder of the token.
pub async fn invite(
    members: &Members,
    by: OperatorIdentity,
    request: pb::InviteRequest,
) -> Result<pb::Invitation, Status> {
    let pb::InviteRequest { peer, http, to_vote, lives_ms, node_id } = request;
    check_addresses(&peer, &http)?;
    let (secret, secret_hash) = JoinToken::generate_secret().map_err(|error| Status::internal(error.to_string()))?;
    let nodes = members.consensus.membership().nodes;
    let command = Invite {
        secret_hash,
        ttl_ms: if lives_ms == 0 { INVITATION_TTL_MAX_MS } else { lives_ms },
        min_node_id: nodes.keys().max().map_or(1, |greatest| greatest + 1),
        node_id: Some(node_id).filter(|id| *id != 0),
        peer,
        http,
        to_vote,
    };
    let invitation = propose(members, Some(&by), "invite", command).await?;
    Ok(pb::Invitation {
        node_id: invitation.node_id,
        token: JoinToken { node_id: invitation.node_id, secret }.to_string(),
        expires_ms: invitation.expires_at.0,
        peers: nodes.into_values().map(|member| member.peer).collect(),
        cluster_id: members.cluster_id.clone(),
    })
}

/// Both addresses or none; each must have a host and a port.
pub fn check_addresses(peer: &str, http: &str) -> Result<(), Status> {
    let host_port = |text: &str| {
        text.rsplit_once(':').is_some_and(|(host, port)| {
            let port = port.parse::<u16>().is_ok_and(|port| port != 0);
            port && !host.is_empty() && !host.contains(|it: char| it == '/' || it.is_whitespace() || it.is_control())
        })
    };
    let url = |text: &str| {
        let rest = text.strip_prefix("http://").or_else(|| text.strip_prefix("https://"));
        rest.is_some_and(host_port)
    };
    if peer.is_empty() && http.is_empty() {
        return Ok(());
    }
    if !host_port(peer) {
        return Err(Status::invalid_argument(format!(
            "{peer:?} is not a valid peer address; use host:port, for example 10.0.0.4:9090"
        )));
    }
    if !url(http) {
        return Err(Status::invalid_argument(format!("{http:?} is not a valid client address; use http://host:port")));
    }
    Ok(())
}

/// A node id and the secret that proves its assignment.
#[derive(Clone, PartialEq, Eq)]
pub struct JoinToken {
    pub node_id: u64,
    pub secret: [u8; SECRET_BYTES],
}

/// The secret must not be logged.
impl fmt::Debug for JoinToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Token").field("node_id", &self.node_id).finish_non_exhaustive()
    }
}

/// Text that is not a token.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("invalid join token; copy all of it from `livedropctl member add` or `member token`")]
pub struct InvalidToken;

impl JoinToken {
    /// A random secret with its digest; the cluster assigns the id.
    pub fn generate_secret() -> Result<([u8; SECRET_BYTES], [u8; 32]), getrandom::Error> {
        let mut secret = [0; SECRET_BYTES];
        getrandom::fill(&mut secret)?;
        Ok((secret, blake3::hash(&secret).into()))
    }
}

impl fmt::Display for JoinToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.node_id, BASE64_URL_SAFE_NO_PAD.encode(self.secret))
    }
}

impl FromStr for JoinToken {
    type Err = InvalidToken;

    fn from_str(text: &str) -> Result<Self, InvalidToken> {
        let (node_id, secret) = text.trim().split_once('.').ok_or(InvalidToken)?;
        let node_id = node_id.parse().ok().filter(|id| *id > 0).ok_or(InvalidToken)?;
        let secret = BASE64_URL_SAFE_NO_PAD.decode(secret).map_err(|_| InvalidToken)?;
        Ok(JoinToken { node_id, secret: secret.try_into().map_err(|_| InvalidToken)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_addresses_or_none_must_be_valid() {
        assert!(check_addresses("", "").is_ok());
        assert!(check_addresses("10.0.0.4:9090", "http://shop-4.internal:8080").is_ok());
        for (peer, http) in [
            ("10.0.0.4:9090", ""),
            ("", "http://10.0.0.4:8080"),
            ("10.0.0.4", "http://10.0.0.4:8080"),
            ("10.0.0.4:0", "http://10.0.0.4:8080"),
            ("http://10.0.0.4:9090", "http://10.0.0.4:8080"),
            ("10.0.0.4:9090", "10.0.0.4:8080"),
            ("10.0.0.4:9090", "http://10.0.0.4:8080/v1"),
        ] {
            assert!(check_addresses(peer, http).is_err(), "{peer} {http}");
        }
    }

    #[test]
    fn a_token_parses_to_what_was_formatted() {
        let (secret, digest) = JoinToken::generate_secret().expect("the system provides random bytes");
        let token = JoinToken { node_id: 4, secret };
        assert!(token.to_string().parse::<JoinToken>() == Ok(token));
        assert_eq!(digest, *blake3::hash(&secret).as_bytes());
    }

    #[test]
    fn incomplete_tokens_are_invalid() {
        let token = JoinToken { node_id: 4, secret: [7; SECRET_BYTES] }.to_string();
        for text in ["", "4.", "4", &token[..token.len() - 4], &token[1..], &token.replacen('4', "0", 1)] {
            assert!(text.parse::<JoinToken>().is_err(), "{text}");
        }
    }
}
