//! What a route can declare besides its operation and its handler.

use livedrop_domain::people::accounts::Right;

use super::arguments::Requirement;
use super::{BodyLimit, Policy, Wait};
use crate::error_codes::ErrorCode;
use crate::openapi::{Header, RouteDocs};

pub struct Declaration {
    pub(super) policy: Policy,
    pub(super) docs: RouteDocs,
}

/// How requests are handled.
impl Declaration {
    pub(super) fn new(requirements: &[Requirement]) -> Self {
        let mut docs = RouteDocs::default();
        for requirement in requirements {
            match requirement {
                Requirement::None => {}
                Requirement::Token => docs.needs_token = true,
                Requirement::Header(header) => docs.extracted_headers.push(*header),
            }
        }
        Declaration { policy: Policy { needs_token: docs.needs_token, ..Policy::default() }, docs }
    }

    /// Opens the route to API keys with this scope.
    pub fn scope(&mut self, scope: Right) -> &mut Self {
        self.policy.scope = Some(scope);
        self
    }

    /// Also opens the route to API keys with this scope, for a route that buyers and sellers share.
    pub fn or_scope(&mut self, scope: Right) -> &mut Self {
        self.policy.other_scope = Some(scope);
        self
    }

    /// Opens a route under `/v1/drops/{id}` or `/v1/orders/{id}` to the key of a creator's site, for that creator's drops
    /// and the visitor's orders in them. A route that checks the token itself also checks the drop itself.
    pub fn site_keys(&mut self) -> &mut Self {
        self.policy.allows_site_keys = true;
        self
    }

    /// Opens the route to helpers' links. Its handler must show them no money.
    pub fn helpers(&mut self) -> &mut Self {
        self.policy.allows_helpers = true;
        self
    }

    /// Accepts larger bodies than the configured limit.
    pub fn body_limit(&mut self, limit: BodyLimit) -> &mut Self {
        self.policy.body_limit = limit;
        self
    }

    /// Lets pages of every origin read the responses to `GET` requests without a token, including a 401, and the
    /// responses that shared caches may store.
    pub fn cors_any_origin(&mut self) -> &mut Self {
        self.policy.allows_any_origin = true;
        self
    }

    /// Declares what requests may wait for, so that they are not logged as slow.
    pub fn wait(&mut self, wait: Wait) -> &mut Self {
        self.policy.wait = wait;
        self
    }

    /// Declares server-sent events. A browser that is refused temporarily gets a stream that tells it when to retry.
    pub fn event_stream(&mut self) -> &mut Self {
        self.policy.is_event_stream = true;
        self
    }

    /// Declares that requests try to hold units.
    pub fn purchase(&mut self) -> &mut Self {
        self.policy.is_purchase = true;
        self
    }

    /// Counts requests towards no rate limit.
    pub fn no_rate_limit(&mut self) -> &mut Self {
        self.policy.skips_rate_limit = true;
        self
    }

    /// Declares that load balancers and monitoring poll the route. It is served under any load, has no rate limit,
    /// and needs no `Host` header, which the health checks of some load balancers omit.
    pub fn probe(&mut self) -> &mut Self {
        self.policy.is_probe = true;
        self.no_rate_limit()
    }
}

/// What the OpenAPI document says of the handler. None of this changes a response.
impl Declaration {
    /// Lists error codes under their statuses.
    pub fn rejects(&mut self, codes: &[&ErrorCode]) -> &mut Self {
        for code in codes {
            self.rejects_with(code.status, &format!("`{}`", code.name));
        }
        self
    }

    /// Lists an error code with its cause, which ends with a full stop.
    pub fn rejects_if(&mut self, code: &ErrorCode, cause: &str) -> &mut Self {
        self.rejects_with(code.status, &format!("`{}`: {cause}", code.name))
    }

    /// Adds any text to the description of an error status.
    pub fn rejects_with(&mut self, status: u16, text: &str) -> &mut Self {
        let description = self.docs.problems.entry(status).or_default();
        if !description.is_empty() {
            description.push_str(if description.ends_with('.') { " " } else { ", " });
        }
        description.push_str(text);
        self
    }

    /// A header that the handler reads without an extractor.
    pub fn header(&mut self, header: Header) -> &mut Self {
        self.docs.headers.push(header);
        self
    }

    /// The handler checks the token without an extractor.
    pub fn checks_token_itself(&mut self) -> &mut Self {
        self.docs.needs_token = true;
        self
    }

    /// The handler also takes the body as a table.
    pub fn accepts_csv(&mut self) -> &mut Self {
        self.docs.accepts_csv = true;
        self
    }

    /// For a body without a type, whose doc comment would describe it.
    pub fn body_description(&mut self, description: &'static str) -> &mut Self {
        self.docs.body_description = Some(description);
        self
    }
}
