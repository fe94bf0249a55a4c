//! What all HTTP clients of a node share: the TLS configuration, and reading responses within limits.

pub mod http_client;
pub mod http_response;
