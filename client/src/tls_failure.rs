//! Explains why a TLS connection to a node failed. Repeating the request does not help in any of these cases.
//!
//! They are recognized by the messages of rustls and hyper, because HTTP/2 passes its errors on as text only.

/// A cause of failed TLS connections.
#[derive(Debug, PartialEq, Eq)]
pub struct TlsFailure {
    /// Parts of error messages, each of which means this cause.
    messages: &'static [&'static str],
    pub cause: &'static str,
    pub advice: &'static str,
}

pub const NEW_CERTIFICATE: &str =
    "create a certificate with the cluster's current CA (`livedropctl cert client`), and pass it with --certificate";

/// The message for a response that is not HTTP.
pub const NOT_HTTP: &str = "invalid HTTP version parsed";

/// More specific messages come first.
static FAILURES: [TlsFailure; 11] = [
    // A former CA has the name of the current one, so its signature is what fails.
    TlsFailure {
        messages: &["fatal alert: DecryptError", "fatal alert: UnknownCA"],
        cause: "the node does not trust the CA that signed your certificate",
        advice: NEW_CERTIFICATE,
    },
    TlsFailure {
        messages: &["fatal alert: CertificateExpired"],
        cause: "by the node's clock, your certificate has expired or is not valid yet",
        advice: "check its dates with `livedropctl cert show`; create a new one with `livedropctl cert client`, or \
                 correct the clock",
    },
    TlsFailure {
        messages: &["fatal alert: CertificateRequired", "fatal alert: NoApplicationProtocol"],
        cause: "the port is for another protocol, or requires a client certificate",
        advice: "--endpoints takes the nodes' HTTP addresses, --peer their peer addresses, which need --certificate",
    },
    // The next two are a TLS alert, read as HTTP/2 and as HTTP/1.
    TlsFailure {
        messages: &["frame with invalid size"],
        cause: "the port does not respond with plain HTTP/2, so it probably uses TLS",
        advice: "pass --authority and --certificate, and check that --peer names peer ports",
    },
    TlsFailure {
        messages: &[NOT_HTTP],
        cause: "the port does not respond with plain HTTP, so it probably uses TLS or is a peer port",
        advice: "check the port in --endpoints, and write https:// if it uses TLS",
    },
    TlsFailure {
        messages: &[
            "fatal alert: CertificateUnknown",
            "fatal alert: BadCertificate",
            "fatal alert: UnsupportedCertificate",
        ],
        cause: "the node refuses your certificate, and its log says why",
        advice: "check with `livedropctl cert show` that it is an operator's or viewer's certificate of this cluster",
    },
    TlsFailure {
        messages: &["peer certificate: UnknownIssuer", "peer certificate: BadSignature"],
        cause: "the node's certificate is not signed by a CA that livedropctl trusts",
        advice: "pass the certificate of the cluster's current CA with --authority",
    },
    TlsFailure {
        messages: &["peer certificate: certificate expired", "peer certificate: certificate not valid yet"],
        cause: "by this machine's clock, the node's certificate has expired or is not valid yet",
        advice: "renew the node's certificate (`livedropctl cert node`), or correct the clock",
    },
    TlsFailure {
        messages: &["peer certificate: certificate not valid for name"],
        cause: "the node's certificate is for another host",
        advice: "connect by a host that it names, or create it again with `livedropctl cert node --host`",
    },
    TlsFailure {
        messages: &["invalid peer certificate"],
        cause: "the node's certificate is not valid for a server",
        advice: "check the node's certificate with `livedropctl cert show`",
    },
    TlsFailure {
        messages: &["received corrupt message of type InvalidContentType"],
        cause: "the port does not use TLS",
        advice: "check the port; without TLS, write http:// in --endpoints, and omit --certificate for peer ports",
    },
];

impl TlsFailure {
    /// The cause behind the message of a connection error, if it is one of TLS.
    pub fn of(message: &str) -> Option<&'static TlsFailure> {
        FAILURES.iter().find(|failure| failure.messages.iter().any(|part| message.contains(part)))
    }
}
