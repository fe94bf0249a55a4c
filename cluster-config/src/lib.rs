//! The typed and validated configuration of a node.
//!
//! There are four sources, in increasing precedence: defaults, a TOML file, the environment (`LIVEDROP_SECTION__KEY`),
//! flags. All errors are reported at once, each with its path, its source and what to do. `config.defaults.toml` in
//! this crate's directory lists every option; it is generated from the code.
//!
//! All nodes of a cluster can share one file: each finds its own entry in `cluster.members` by its id, listens on the
//! addresses of that entry, and substitutes its id in `data_dir`.

mod cross_checks;
mod email_domains;
mod error;
pub mod exit_codes;
mod ip_network;
mod layers;
mod parser;
mod reference;
mod sections;
mod seller_values;
mod value;
mod warnings;

use std::io::ErrorKind;
use std::path::Path;

use serde::Serialize;

pub use error::{ConfigError, ConfigErrors, Origin};
pub use ip_network::IpNetwork;
pub use layers::Flags;
pub use sections::clock::Clock;
pub use sections::cluster::{Cluster, Member};
pub use sections::https::{Https, LETS_ENCRYPT};
pub use sections::node::Node;
pub use sections::scaling::Scaling;
pub use sections::sellers::{SellerApproval, SellerPayment, Sellers};
pub use sections::tls::{HttpTls, PeerTls};
pub use sections::{
    Audit, Auth, Batch, Cdn, CdnProvider, ClientAddress, Delivery, Draws, Events, Http, Limits, Log, LogFormat, Mail,
    PaymentGateway, Payments, Peer, PictureStore, Pictures, Raft, Search, Shop, Storage, Telemetry, Webhooks,
};
pub use seller_values::Percent;

use layers::Layers;
use parser::Parser;

/// The whole configuration of a node.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NodeConfig {
    pub node: Node,
    pub cluster: Cluster,
    pub http: Http,
    pub https: Https,
    pub peer: Peer,
    pub raft: Raft,
    pub clock: Clock,
    pub storage: Storage,
    pub batch: Batch,
    pub limits: Limits,
    pub auth: Auth,
    pub audit: Audit,
    pub payments: Payments,
    pub delivery: Delivery,
    pub mail: Mail,
    pub draws: Draws,
    pub shop: Shop,
    pub sellers: Sellers,
    pub pictures: Pictures,
    pub webhooks: Webhooks,
    pub events: Events,
    pub scaling: Scaling,
    pub search: Search,
    pub cdn: Cdn,
    pub log: Log,
    pub telemetry: Telemetry,
    /// Not an option.
    #[serde(skip)]
    pub sources: Sources,
}

/// Where options come from, as far as that changes what a node does.
#[derive(Clone, Copy, Debug)]
pub struct Sources {
    pub gateway: GatewaySource,
}

/// Configurations with the same values are equal, wherever the values come from.
impl PartialEq for Sources {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Where `payments.gateway` comes from. A shop that uses Stripe does not return to the sandbox by a forgotten setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GatewaySource {
    /// Nothing names it.
    Default,
    /// The file, the environment or a flag names it.
    Named,
}

impl NodeConfig {
    /// Loads and validates the configuration from `file`, the environment and flags.
    ///
    /// Errors: all errors of all sources.
    pub fn load(
        file: Option<&Path>,
        environment: impl Iterator<Item = (String, String)>,
        flags: Flags,
    ) -> Result<Self, ConfigErrors> {
        let Some(path) = file else {
            return Self::parse(None, environment, flags);
        };
        let name = path.display().to_string();
        match std::fs::read_to_string(path) {
            Ok(text) => Self::parse(Some((&name, &text)), environment, flags),
            Err(error) if error.kind() == ErrorKind::InvalidData => Err(ConfigErrors(vec![ConfigError {
                path: name,
                origin: Origin::Flag("--config".to_owned()),
                problem: "the file is not in UTF-8, as TOML requires".to_owned(),
                advice: "Save it as UTF-8.".to_owned(),
            }])),
            Err(error) => Err(ConfigErrors(vec![ConfigError {
                path: name,
                origin: Origin::Flag("--config".to_owned()),
                problem: format!("the file cannot be read: {error}"),
                advice: "Name an existing file that this user can read.".to_owned(),
            }])),
        }
    }

    /// Loads and validates the configuration of every member, from a shared file.
    ///
    /// Errors: as `load`; an error that all members have is reported once.
    pub fn load_all(
        file: &Path,
        environment: impl Iterator<Item = (String, String)>,
        flags: &Flags,
    ) -> Result<Vec<Self>, ConfigErrors> {
        let environment: Vec<(String, String)> = environment.collect();
        let load = |flags: Flags| Self::load(Some(file), environment.iter().cloned(), flags);
        let mut layers = Layers::default();
        layers.add_file("", &std::fs::read_to_string(file).unwrap_or_default());
        layers.add_environment(environment.iter().cloned());
        layers.add_flags(flags.clone());
        let Some(cluster) = Cluster::read(&mut Parser::new(layers)) else {
            return load(flags.clone()).map(|config| vec![config]);
        };
        let mut configs = Vec::new();
        let mut mistakes = Vec::new();
        for member in cluster.members {
            match load(flags.clone().set("--node-id", "node.id", member.id.to_string())) {
                Ok(config) => configs.push(config),
                Err(errors) => mistakes.extend(errors.0),
            }
        }
        let mut errors = Vec::new();
        for mistake in mistakes {
            if !errors.contains(&mistake) {
                errors.push(mistake);
            }
        }
        if errors.is_empty() { Ok(configs) } else { Err(ConfigErrors(errors)) }
    }

    /// Parses and validates the configuration from the text of a file (with its name), the environment and flags.
    pub fn parse(
        file: Option<(&str, &str)>,
        environment: impl Iterator<Item = (String, String)>,
        flags: Flags,
    ) -> Result<Self, ConfigErrors> {
        let environment: Vec<(String, String)> = environment.collect();
        let layers = || {
            let mut layers = Layers::default();
            if let Some((name, text)) = file {
                layers.add_file(name, text);
            }
            layers.add_environment(environment.iter().cloned());
            layers.add_flags(flags.clone());
            layers
        };
        let gateway = match layers().take("payments.gateway") {
            Some(_) => GatewaySource::Named,
            None => GatewaySource::Default,
        };

        let mut reader = Parser::new(layers());
        let (mut config, complete) = Self::read(&mut reader, Sources { gateway });
        if config.payments.gateway == PaymentGateway::Stripe && config.payments.stripe_return_url.is_empty() {
            config.payments.stripe_return_url = config.orders_url().unwrap_or_default();
        }
        let mut conflicts = cross_checks::check(&config);
        if complete {
            conflicts.extend(cross_checks::listeners(&config));
        }
        let mistakes = reader.finish(conflicts);
        if mistakes.is_empty() { Ok(config) } else { Err(ConfigErrors(mistakes)) }
    }

    /// The name for which the cluster orders a certificate; `None` if `[https]` is off.
    pub fn https_domain(&self) -> Option<String> {
        self.https.listen.and_then(|_| sections::https::domain_of(&self.http.public_url))
    }

    /// The other names for which it orders one, each once and in lower case.
    pub fn https_redirect_domains(&self) -> Vec<String> {
        let Some(own) = self.https_domain() else { return Vec::new() };
        let mut names: Vec<String> =
            self.https.redirect_domains.split_whitespace().map(str::to_ascii_lowercase).collect();
        names.retain(|name| *name != own);
        names.sort_unstable();
        names.dedup();
        names
    }

    /// The buyer's list of orders, if `http.public_url` is set.
    fn orders_url(&self) -> Option<String> {
        (!self.http.public_url.is_empty()).then(|| format!("{}/orders", self.http.public_url))
    }

    /// Reads every section. Returns whether the cluster and this node's entry in it are valid. If they are not, which
    /// is reported already, placeholders make it possible to validate the other sections.
    fn read(reader: &mut Parser, sources: Sources) -> (Self, bool) {
        let cluster = Cluster::read(reader);
        let own = Node::read(reader, cluster.as_ref());
        let complete = cluster.is_some() && own.is_some();
        let (node, own) = own.unwrap_or_else(|| (Node::placeholder(), Member::placeholder()));
        let cluster = cluster.unwrap_or_else(|| Cluster::placeholder(own.clone()));
        let mut config = Self {
            node,
            cluster,
            http: Http::read(reader, &own),
            https: Https::read(reader, &own),
            peer: Peer::read(reader, &own),
            raft: Raft::read(reader, &own),
            clock: Clock::read(reader, &own),
            storage: Storage::read(reader, &own),
            batch: Batch::read(reader, &own),
            limits: Limits::read(reader, &own),
            auth: Auth::read(reader, &own),
            audit: Audit::read(reader, &own),
            payments: Payments::read(reader, &own),
            delivery: Delivery::read(reader, &own),
            mail: Mail::read(reader, &own),
            draws: Draws::read(reader, &own),
            shop: Shop::read(reader, &own),
            sellers: Sellers::read(reader, &own),
            pictures: Pictures::read(reader, &own),
            webhooks: Webhooks::read(reader, &own),
            events: Events::read(reader, &own),
            scaling: Scaling::read(reader, &own),
            search: Search::read(reader, &own),
            cdn: Cdn::read(reader, &own),
            log: Log::read(reader, &own),
            telemetry: Telemetry::read(reader, &own),
            sources,
        };
        config.peer.tls = config.peer.tls.resolve_for(&own);
        config.http.tls = config.http.tls.resolve_for(&own);
        let processors = std::thread::available_parallelism().map_or(1, usize::from);
        if config.http.threads == 0 {
            config.http.threads = processors;
        }
        if config.raft.threads == 0 {
            config.raft.threads = if processors > 2 { 2 } else { 1 };
        }
        (config, complete)
    }

    /// Sets the identity of a joining node, once it is known.
    pub fn set_identity(&mut self, cluster_id: String, node_id: u64) {
        (self.cluster.id, self.node.id) = (cluster_id, node_id);
        let own = Member { id: node_id, ..Member::placeholder() };
        self.peer.tls = self.peer.tls.clone().resolve_for(&own);
        self.http.tls = self.http.tls.clone().resolve_for(&own);
    }

    /// This node's entry among the initial members.
    pub fn own_member(&self) -> &Member {
        let own = self.cluster.members.iter().find(|member| member.id == self.node.id);
        own.expect("a checked configuration has its own node among the members")
    }

    /// Warnings about valid options that are probably unintended, such as Stripe's keys with the sandbox gateway.
    pub fn warnings(&self) -> Vec<ConfigError> {
        warnings::warnings(self)
    }

    /// The effective configuration as a file, which loads to the same configuration.
    pub fn to_toml(&self) -> String {
        toml::to_string(self).expect("every section is a plain table of numbers and texts")
    }

    /// A loadable file with every option: description, unit, range, variable and default.
    pub fn reference() -> String {
        let mut reader = Parser::default();
        // Without members, defaults are shown for the placeholder's entry, which the examples use.
        let _ = Self::read(&mut reader, Sources { gateway: GatewaySource::Default });
        reference::write(&reader)
    }
}
