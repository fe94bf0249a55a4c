//! How long a request waits for its password to be hashed: `Prefer: wait=SECONDS` (RFC 7240, section 4.3).

use std::convert::Infallible;
use std::time::Duration;

use axum::extract::FromRequestParts;
use http::request::Parts;
use http::{HeaderMap, HeaderName};
use utoipa::openapi::Required;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::{ObjectBuilder, Type};

use super::client_address::subnet;
use crate::auth::WaitLimit;
use crate::context::Context;

pub const PREFER: HeaderName = HeaderName::from_static("prefer");
/// The longest wait that is granted.
const WAIT_MAX_S: u64 = 600;

impl Context {
    /// For requests that cannot choose it.
    pub fn wait_limit(&self) -> WaitLimit {
        WaitLimit::default_for(subnet(self.client))
    }
}

impl<S: Sync> FromRequestParts<S> for WaitLimit {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let usual = parts.extensions.get::<Context>().expect("HttpService adds the context").wait_limit();
        let limit = preferred_wait(&parts.headers).map_or(usual.limit, Duration::from_secs);
        Ok(WaitLimit { limit, ..usual })
    }
}

/// A preference that cannot be read is ignored, as the standard says. The first one counts.
fn preferred_wait(headers: &HeaderMap) -> Option<u64> {
    let lines = headers.get_all(PREFER).iter().filter_map(|line| line.to_str().ok());
    let mut preferences = lines.flat_map(|line| line.split(',')).filter_map(|preference| {
        let (name, value) = preference.split(';').next()?.split_once('=')?;
        name.trim().eq_ignore_ascii_case("wait").then(|| value.trim().trim_matches('"'))
    });
    let seconds: u64 = preferences.next()?.parse().ok()?;
    Some(seconds.min(WAIT_MAX_S))
}

/// The header of [`WaitLimit`] in the OpenAPI document.
pub fn parameter() -> Parameter {
    let about = "`wait=60` waits up to a minute while many others sign in, instead of a few seconds. Beyond that, \
                 or if too many are waiting, the response is 503 `overloaded`, and `Retry-After` estimates the \
                 wait.";
    let schema = ObjectBuilder::new().schema_type(Type::String);
    let prefer = ParameterBuilder::new().name("Prefer").parameter_in(ParameterIn::Header);
    prefer.required(Required::False).description(Some(about)).schema(Some(schema)).build()
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    #[test]
    fn the_preferred_wait_is_read_as_the_standard_writes_it() {
        for (lines, expected) in [
            (vec!["wait=10"], Some(10)),
            (vec!["respond-async, WAIT = \"20\"; foo"], Some(20)),
            (vec!["return=minimal", "wait=0, wait=5"], Some(0)),
            (vec!["wait=99999"], Some(WAIT_MAX_S)),
            (vec!["wait"], None),
            (vec!["wait=soon"], None),
            (vec!["waiter=3"], None),
            (vec![], None),
        ] {
            let mut headers = HeaderMap::new();
            for &line in &lines {
                headers.append(PREFER, HeaderValue::from_static(line));
            }
            assert_eq!(preferred_wait(&headers), expected, "{lines:?}");
        }
    }
}
