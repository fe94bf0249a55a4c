//! `[node]`: the identity of this process, and its data directory.

use std::path::PathBuf;

use serde::Serialize;

use crate::error::{ConfigError, Origin};
use crate::parser::{Finding, Parser};
use crate::sections::cluster::{Cluster, Member, is_host_port, token_node_id, without_scheme};
use crate::value::{Text, ValueKind, count};

/// The identity of this process, and its data directory.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Node {
    /// The id of this node in `cluster.members`. Optional if the cluster has one member. 0 until a joining node has
    /// read its data directory.
    #[serde(skip_serializing_if = "is_unknown")]
    pub id: u64,
    /// The directory with all persistent data of this node, with `{id}` substituted.
    pub data_dir: PathBuf,
    /// The address of a joining node for other nodes, `host:port`. If it is empty, the address of the invitation or the
    /// listen address is used.
    pub peer_address: String,
    /// The address of a joining node for clients, `http://host:port`. If it is empty, the address of the invitation or
    /// the listen address is used.
    pub http_address: String,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "the signature is serde's")]
fn is_unknown(id: &u64) -> bool {
    *id == 0
}

impl Node {
    /// A placeholder for a section with errors, which are reported already.
    pub(crate) fn placeholder() -> Self {
        let (peer_address, http_address) = (String::new(), String::new());
        Self { id: 1, data_dir: "livedrop-data/1".into(), peer_address, http_address }
    }

    /// Reads the section and selects this node's entry among the members. Returns none after errors, which are reported
    /// already.
    pub(crate) fn read(reader: &mut Parser, cluster: Option<&Cluster>) -> Option<(Self, Member)> {
        reader.section("node", &[" The identity of this process, and its data directory."]);
        let id = read_id(reader, cluster);
        let data_dir = read_data_dir(reader);
        let (peer_address, http_address) = read_addresses(reader);
        let (id, origin) = id?;
        if let Some(cluster) = cluster.filter(|cluster| cluster.is_joining()) {
            let data_dir = data_dir?;
            let known = token_node_id(&cluster.join_token).unwrap_or(id);
            if id != 0 && id != known {
                reader.push_error(ConfigError {
                    path: "node.id".to_owned(),
                    origin,
                    problem: format!("the token invites node {known}, not node {id}"),
                    advice: "Leave node.id out: it comes with the token.".to_owned(),
                });
                return None;
            }
            if known == 0 && data_dir.contains("{id}") {
                let error = ConfigError {
                    path: "node.data_dir".to_owned(),
                    origin: Origin::Unspecified,
                    problem: "without a join token, {id} has no value".to_owned(),
                    advice: "Write the directory of this node, or pass its token with --join.".to_owned(),
                };
                reader.push_finding(Finding::concluded(error, &["cluster.join_token", "node.id"]));
                return None;
            }
            let data_dir = PathBuf::from(data_dir.replace("{id}", &known.to_string()));
            return Some((
                Self { id: known, data_dir, peer_address, http_address },
                Member { id: known, ..Member::placeholder() },
            ));
        }
        let own = cluster?.members.iter().find(|member| member.id == id);
        let Some(own) = own else {
            let error = ConfigError {
                path: "node.id".to_owned(),
                origin,
                problem: format!("{id} is not in cluster.members, which lists only the cluster's first nodes"),
                advice:
                    "If this node joined later, do not add it there: start it with the same --peers, --data-dir and \
                         other flags as the first time; it needs no token. Otherwise choose an id of that list."
                        .to_owned(),
            };
            reader.push_finding(Finding::concluded(error, &["cluster.members", "cluster.join"]));
            return None;
        };
        let data_dir = PathBuf::from(data_dir?.replace("{id}", &id.to_string()));
        Some((Self { id, data_dir, peer_address, http_address }, own.clone()))
    }
}

fn read_id(reader: &mut Parser, cluster: Option<&Cluster>) -> Option<(u64, Origin)> {
    let kind = count("the ids of cluster.members", 1..=u64::MAX / 2);
    let effect = [
        " The id of this node in cluster.members. Nodes that share a file set it by --node-id or by the variable.",
        " Optional if the cluster has one member.",
    ];
    let given = reader.take("id", "1".to_owned(), true, "one of the ids of cluster.members".to_owned(), &effect);
    match (given, cluster.map(|cluster| cluster.members.as_slice())) {
        (Some(given), _) => match kind.parse(&given.value) {
            Ok(id) => Some((id, given.origin)),
            Err(problem) => {
                let advice = "Write the id of this node in cluster.members.".to_owned();
                reader.push_error(ConfigError { path: "node.id".to_owned(), origin: given.origin, problem, advice });
                None
            }
        },
        (None, Some([only])) => Some((only.id, Origin::Unspecified)),
        (None, Some([])) => Some((0, Origin::Unspecified)),
        // Whether an id is required depends on the members, whose error is reported already.
        (None, None) => None,
        (None, Some(_)) => {
            reader.missing("id", "Say which of cluster.members this is: --node-id N, LIVEDROP_NODE__ID=N or id = N.");
            None
        }
    }
}

fn read_addresses(reader: &mut Parser) -> (String, String) {
    let peer = Text { allowed: "host:port, or nothing", rule: |text| text.is_empty() || is_host_port(text) };
    let http = Text {
        allowed: "http://host:port, or nothing",
        rule: |text| text.is_empty() || without_scheme(text).is_some_and(is_host_port),
    };
    let effect = [
        " The peer address of a node that joins (cluster.join): by default the one in the invitation, or the",
        " listen address. Initial members have it in cluster.members.",
    ];
    let peer = reader.option("peer_address", String::new(), &peer, &effect);
    (
        peer,
        reader.option(
            "http_address",
            String::new(),
            &http,
            &[" The HTTP URL of a node that joins, with the same defaults."],
        ),
    )
}

fn read_data_dir(reader: &mut Parser) -> Option<String> {
    let path = Text {
        allowed: "a path, in which {id} stands for the id of the node",
        rule: |text| !text.is_empty() && !text.replace("{id}", "").contains(['{', '}', '\0']),
    };
    let default = "livedrop-data/{id}".to_owned();
    let effect = [
        " The directory with all persistent data of this node. {id} is replaced by the id, so that nodes on one",
        " machine can share a file. Relative to the working directory of the server.",
    ];
    Some(reader.option("data_dir", default, &path, &effect))
}
