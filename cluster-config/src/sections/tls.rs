//! `[peer.tls]` and `[http.tls]`: the certificates of this node.

use crate::parser::section;
use crate::sections::cluster::Member;
use crate::value::Text;

const FILE: Text = Text {
    allowed: "the path of a file, in which {id} stands for the id of the node, or nothing",
    rule: |text| !text.replace("{id}", "").contains(['{', '}', '\0']),
};

section! {
    /// TLS 1.3 between the nodes, with certificates on both sides. All three files or none; changes in them apply to
    /// new connections within seconds. `livedropctl cert` creates them.
    PeerTls = "peer.tls", own {
        /// The certificate of the cluster's CA, which signs the certificates of all nodes and operators. During a
        /// rotation: the old and the new one, one after the other.
        authority: String = String::new(), FILE;
        /// This node's certificate, which names its id and its cluster.
        certificate: String = String::new(), FILE;
        /// The private key of that certificate. A file that others can read is rejected.
        key: String = String::new(), FILE;
    }
}

section! {
    /// TLS 1.2 and 1.3 for clients. Both files or none; changes in them apply to new connections within seconds. The
    /// node's certificate of [peer.tls] can be used if clients trust its CA.
    HttpTls = "http.tls", own {
        /// The certificate for the names that clients use, followed by its intermediate certificates.
        certificate: String = String::new(), FILE;
        /// The private key of that certificate. A file that others can read is rejected.
        key: String = String::new(), FILE;
    }
}

impl PeerTls {
    /// Whether TLS is enabled between nodes.
    pub fn is_on(&self) -> bool {
        !self.certificate.is_empty()
    }

    /// Substitutes the node's id.
    pub(crate) fn resolve_for(mut self, own: &Member) -> Self {
        for path in [&mut self.authority, &mut self.certificate, &mut self.key] {
            *path = fill_node_id(path, own);
        }
        self
    }

    /// For each option whether it is set.
    pub(crate) fn configured_files(&self) -> [(&'static str, bool); 3] {
        [("authority", &self.authority), ("certificate", &self.certificate), ("key", &self.key)]
            .map(|(key, path)| (key, !path.is_empty()))
    }
}

impl HttpTls {
    /// Whether TLS is enabled for clients.
    pub fn is_on(&self) -> bool {
        !self.certificate.is_empty()
    }

    /// Substitutes the node's id.
    pub(crate) fn resolve_for(mut self, own: &Member) -> Self {
        for path in [&mut self.certificate, &mut self.key] {
            *path = fill_node_id(path, own);
        }
        self
    }

    pub(crate) fn configured_files(&self) -> [(&'static str, bool); 2] {
        [("certificate", &self.certificate), ("key", &self.key)].map(|(key, path)| (key, !path.is_empty()))
    }
}

/// The id of a joining node may not be known yet; then it is substituted later.
fn fill_node_id(path: &str, own: &Member) -> String {
    if own.id == 0 { path.to_owned() } else { path.replace("{id}", &own.id.to_string()) }
}
