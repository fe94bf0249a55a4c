//! `[cluster]`: the name and the members of the cluster.

use std::net::SocketAddr;

use serde::Serialize;

use crate::cross_checks;
use crate::error::{ConfigError, Origin};
use crate::layers::RawValue;
use crate::parser::{Finding, Parser};
use crate::value::{Boolean, Text, ValueKind, seconds};

/// The name and the members of the cluster. This section is the same on every node, so all of them can share a file.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Cluster {
    /// The name of the cluster, 1 to 64 of `a-z 0-9 -`. Written into the data directory at the first start; a directory
    /// of another cluster is rejected. Empty until a joining node has asked the cluster for it.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// The initial voters, ordered by id. Later membership changes are in the log and take precedence. Empty for a
    /// joining node.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub members: Vec<Member>,
    /// `host:port` of members of the cluster that this node joins; empty for an initial member.
    pub join: Vec<String>,
    /// The join token; empty after the first start.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub join_token: String,
    /// Whether new voters are promoted automatically.
    pub auto_promote: bool,
    /// After how many seconds without contact a member is removed; 0 is never.
    pub reap_dead_after_seconds: u64,
}

/// One node of the cluster.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Member {
    /// 1 or more, never reused for another node.
    pub id: u64,
    /// `host:port` for other nodes.
    pub peer: String,
    /// `http://host:port` for clients.
    pub http: String,
}

const MEMBERS_ADVICE: &str =
    "Write { id = 1, peer = \"10.0.0.1:9090\", http = \"http://10.0.0.1:8080\" } for each node.";
const MEMBERS_SHOWN: &str = "[{ id = 1, peer = \"127.0.0.1:9090\", http = \"http://127.0.0.1:8080\" }]";

impl Cluster {
    /// Returns none if errors, which are reported already, leave the members unknown.
    pub(crate) fn read(reader: &mut Parser) -> Option<Self> {
        reader.section("cluster", &[" The name and the members of the cluster. The same on every node."]);
        let name = Text {
            allowed: "1 to 64 of a-z, 0-9 and -",
            rule: |text| {
                let allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
                (1..=64).contains(&text.len()) && text.bytes().all(allowed)
            },
        };
        let effect = [
            " The name of the cluster. Written into the data directory at the first start; a directory of another",
            " cluster is rejected.",
        ];
        let id = reader.optional("id", &name, "\"my-shop\"".to_owned(), true, &effect);
        let members = read_members(reader);
        let Join { peers: join, token: join_token, auto_promote, reap_dead_after_seconds } = Join::read(reader);
        let joins = !join.is_empty();
        if !joins && !join_token.is_empty() {
            let error = ConfigError {
                path: "cluster.join_token".to_owned(),
                origin: Origin::Unspecified,
                problem: "there is a join token, but no member to contact".to_owned(),
                advice: "Name the peer addresses of members with --peers or cluster.join; `livedropctl member add` \
                         shows both."
                    .to_owned(),
            };
            reader.push_finding(Finding::concluded(error, &["cluster.join"]));
            return None;
        }
        if id.is_none() && !joins {
            reader.missing("id", &name.advice());
        }
        let members = match members {
            // The initial members in a shared file do not matter to a node that joins later.
            Members::Missing | Members::Given(_) if joins => Some(Vec::new()),
            Members::Missing => {
                reader.missing("members", MEMBERS_ADVICE);
                None
            }
            Members::Given(members) => members,
        };
        Some(Self {
            id: id.unwrap_or_default(),
            members: members?,
            join,
            join_token,
            auto_promote,
            reap_dead_after_seconds,
        })
    }
}

impl Cluster {
    /// Whether this node joins an existing cluster.
    pub fn is_joining(&self) -> bool {
        !self.join.is_empty()
    }

    /// A placeholder for a section with errors, which are reported already.
    pub(crate) fn placeholder(own: Member) -> Self {
        Self {
            id: "unnamed".to_owned(),
            members: vec![own],
            join: Vec::new(),
            join_token: String::new(),
            auto_promote: false,
            reap_dead_after_seconds: 0,
        }
    }
}

impl Member {
    /// The listen address for other nodes, unless `peer.listen` is set.
    pub(crate) fn peer_listen(&self) -> SocketAddr {
        listen_on(&self.peer)
    }

    /// The listen address for clients, unless `http.listen` is set.
    pub(crate) fn http_listen(&self) -> SocketAddr {
        listen_on(without_scheme(&self.http).unwrap_or(&self.http))
    }

    /// A placeholder for an invalid entry of this node, which is reported already.
    pub(crate) fn placeholder() -> Self {
        Self { id: 1, peer: "127.0.0.1:9090".to_owned(), http: "http://127.0.0.1:8080".to_owned() }
    }
}

/// Strips `http://` or `https://`.
pub(crate) fn without_scheme(url: &str) -> Option<&str> {
    url.strip_prefix("http://").or_else(|| url.strip_prefix("https://"))
}

/// IP addresses are used as they are, `localhost` is 127.0.0.1, and any other name means all interfaces: a name would
/// have to be resolved first.
fn listen_on(host_port: &str) -> SocketAddr {
    let fallback = SocketAddr::from(([0, 0, 0, 0], 0));
    host_port.parse().unwrap_or_else(|_| {
        let (host, port) = host_port.rsplit_once(':').unwrap_or((host_port, "0"));
        let port = port.parse().unwrap_or(0);
        match host {
            "localhost" => SocketAddr::from(([127, 0, 0, 1], port)),
            _ => SocketAddr::new(fallback.ip(), port),
        }
    })
}

/// The configured members.
enum Members {
    Missing,
    /// None after errors, which are reported already.
    Given(Option<Vec<Member>>),
}

fn read_members(reader: &mut Parser) -> Members {
    let given = reader.take(
        "members",
        MEMBERS_SHOWN.to_owned(),
        true,
        "a list of { id, peer = \"host:port\", http = \"http://host:port\" }".to_owned(),
        &[
            " The initial voters. Later membership changes are in the log and take precedence. peer is the address",
            " for other nodes, http the one for clients. An id is never reused for another node. In an environment",
            " variable: the same list, in TOML.",
        ],
    );
    let Some(given) = given else { return Members::Missing };
    let mut list = MemberList { reader, origin: given.origin, complete: true };
    let members = list.read(&given.value);
    let complete = list.complete;
    Members::Given(members.filter(|_| complete))
}

/// Parses the list of members and reports each error with its index.
struct MemberList<'a> {
    reader: &'a mut Parser,
    origin: Origin,
    complete: bool,
}

impl MemberList<'_> {
    fn read(&mut self, written: &RawValue) -> Option<Vec<Member>> {
        let value = match written {
            RawValue::Toml(value) => Some(value.clone()),
            RawValue::Text(text) => {
                format!("members = {text}").parse::<toml::Table>().ok().and_then(|mut table| table.remove("members"))
            }
        };
        let Some(toml::Value::Array(entries)) = value else {
            self.report("", "this is not a list of members".to_owned(), MEMBERS_ADVICE);
            return None;
        };
        if entries.is_empty() {
            self.report("", "the list is empty".to_owned(), MEMBERS_ADVICE);
        }
        let mut members = Vec::new();
        for (place, entry) in entries.into_iter().enumerate() {
            members.extend(self.member(place, entry));
        }
        for mistake in cross_checks::members(&members, &self.origin) {
            self.reader.push_error(mistake);
        }
        members.sort_by_key(|member| member.id);
        Some(members)
    }

    fn member(&mut self, place: usize, entry: toml::Value) -> Option<Member> {
        let toml::Value::Table(mut entry) = entry else {
            self.report(&format!("[{place}]"), "this is not an entry of a member".to_owned(), MEMBERS_ADVICE);
            return None;
        };
        let known = ["id", "peer", "http"];
        let unknown: Vec<String> = entry.keys().filter(|key| !known.contains(&key.as_str())).cloned().collect();
        // An unknown key is probably the missing one, misspelled.
        let is_misspelled = !unknown.is_empty() && !known.iter().all(|key| entry.contains_key(*key));
        let member = if is_misspelled { None } else { self.fields(place, &mut entry) };
        for key in unknown {
            self.report(&format!("[{place}].{key}"), "there is no such option".to_owned(), MEMBERS_ADVICE);
        }
        member
    }

    fn fields(&mut self, place: usize, entry: &mut toml::Table) -> Option<Member> {
        let id = match entry.remove("id") {
            Some(toml::Value::Integer(id)) if id >= 1 => Some(id.cast_unsigned()),
            _ => {
                self.report(
                    &format!("[{place}].id"),
                    "this is not a whole number of 1 or more".to_owned(),
                    "Give each node its own id.",
                );
                None
            }
        };
        let peer = self.address(
            place,
            "peer",
            entry.remove("peer"),
            |text| Some(text),
            "Write host:port, for example 10.0.0.1:9090.",
        );
        let http = self.address(
            place,
            "http",
            entry.remove("http"),
            without_scheme,
            "Write http://host:port without a path, for example http://10.0.0.1:8080.",
        );
        Some(Member { id: id?, peer: peer?, http: http? })
    }

    fn address(
        &mut self,
        place: usize,
        key: &str,
        value: Option<toml::Value>,
        host_port: fn(&str) -> Option<&str>,
        advice: &str,
    ) -> Option<String> {
        let problem = match value {
            None => "this is required".to_owned(),
            Some(toml::Value::String(text)) if host_port(&text).is_some_and(is_host_port) => return Some(text),
            Some(other) => format!("{other} is not an address"),
        };
        self.report(&format!("[{place}].{key}"), problem, advice);
        None
    }

    fn report(&mut self, suffix: &str, problem: String, advice: &str) {
        self.complete = false;
        let path = format!("cluster.members{suffix}");
        self.reader.push_error(ConfigError { path, origin: self.origin.clone(), problem, advice: advice.to_owned() });
    }
}

/// A host name, IPv4 address or bracketed IPv6 address, a colon and a port that is not 0.
pub(crate) fn is_host_port(text: &str) -> bool {
    let Some((host, port)) = text.rsplit_once(':') else {
        return false;
    };
    let bracketed = host.strip_prefix('[').and_then(|host| host.strip_suffix(']'));
    let host_is_good = match bracketed {
        Some(inner) => inner.parse::<std::net::Ipv6Addr>().is_ok(),
        None => !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte)),
    };
    host_is_good && port.parse::<u16>().is_ok_and(|port| port != 0)
}

/// How this node joins a cluster, and what it does automatically as leader.
#[derive(Clone, Debug, PartialEq, Default)]
pub(crate) struct Join {
    pub peers: Vec<String>,
    pub token: String,
    pub auto_promote: bool,
    pub reap_dead_after_seconds: u64,
}

impl Join {
    pub(crate) fn read(reader: &mut Parser) -> Self {
        let token = Text {
            allowed: "a token of `livedropctl member add`: the node's id, a dot and the secret; or nothing",
            rule: |text| text.is_empty() || token_node_id(text).is_some(),
        };
        Self {
            peers: reader.option(
                "join",
                Vec::new(),
                &PeerAddresses,
                &[
                    " The peer addresses of members of the cluster that this node joins. Then id may be omitted,",
                    " because it is part of the join token, and members is ignored. Once the node has joined, the",
                    " addresses in its data directory are used instead.",
                ],
            ),
            token: reader.option(
                "join_token",
                String::new(),
                &token,
                &[
                    " The join token, as shown by `livedropctl member add`; valid once, for ten minutes. Only the",
                    " first start needs it, so it is best passed by the flag --join.",
                ],
            ),
            auto_promote: reader.option(
                "auto_promote",
                false,
                &Boolean,
                &[
                    " Whether new voters are promoted automatically once they have caught up. Otherwise it takes",
                    " `livedropctl member promote`. The leader's value applies.",
                ],
            ),
            reap_dead_after_seconds: reader.option(
                "reap_dead_after_seconds",
                0,
                &seconds(0..=2_592_000),
                &[
                    " The leader permanently removes a member after this time without contact; 0 is never. Voters",
                    " are removed only while three others remain and all of them respond. A removed node can",
                    " rejoin only as a new one, so this is for machines that are replaced and not repaired.",
                ],
            ),
        }
    }
}

/// The node id in a join token, `ID.SECRET`.
pub(crate) fn token_node_id(token: &str) -> Option<u64> {
    let (id, secret) = token.split_once('.')?;
    let id = id.parse().ok().filter(|id| *id > 0)?;
    secret.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)).then_some(id)
}

/// A list of `host:port`; in an environment variable or a flag separated by commas.
struct PeerAddresses;

impl ValueKind for PeerAddresses {
    type Value = Vec<String>;

    fn parse(&self, written: &RawValue) -> Result<Vec<String>, String> {
        let entries: Vec<String> = match written {
            RawValue::Toml(toml::Value::Array(entries)) => {
                let text = |entry: &toml::Value| entry.as_str().map(str::to_owned);
                let texts: Option<Vec<String>> = entries.iter().map(text).collect();
                texts.ok_or("an entry is not a string in quotation marks")?
            }
            RawValue::Toml(other) => return Err(format!("{other} is not a list")),
            RawValue::Text(text) => {
                text.split(',').map(str::trim).filter(|part| !part.is_empty()).map(str::to_owned).collect()
            }
        };
        match entries.iter().find(|entry| !is_host_port(entry)) {
            Some(wrong) => Err(format!("\"{wrong}\" is not an address")),
            None => Ok(entries),
        }
    }

    fn advice(&self) -> String {
        "Write a list such as [\"10.0.0.1:9090\", \"10.0.0.2:9090\"]; in a variable 10.0.0.1:9090,10.0.0.2:9090."
            .to_owned()
    }

    fn format(&self, value: &Vec<String>) -> String {
        let entries: Vec<String> = value.iter().map(|address| format!("\"{address}\"")).collect();
        format!("[{}]", entries.join(", "))
    }

    fn describe(&self) -> String {
        "a list of host:port".to_owned()
    }
}
