//! Remembers the carrier that a creator has used last.

use std::convert::Infallible;

use axum::extract::FromRequestParts;
use http::HeaderValue;
use http::request::Parts;
use livedrop_proto::input::is_control;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::{ListSales, SaleFilter, SalesQuery};

use crate::render::format;
use crate::serving::cookies::{CARRIER_COOKIE, CARRIER_TTL_S, COOKIE_BYTES_MAX, CookieJar};
use crate::serving::request_context::RequestContext;

/// The most characters of a carrier, a tracking number and a link.
const TRACKING_MAX: usize = 200;

pub struct LastCarrier {
    jar: CookieJar,
    in_cookie: Option<String>,
}

impl<S: Sync> FromRequestParts<S> for LastCarrier {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let jar = CookieJar::for_request(&parts.headers);
        let decode = |value| serde_urlencoded::from_str::<Vec<(String, String)>>(value).ok()?.pop();
        let in_cookie = jar.read(&parts.headers, CARRIER_COOKIE).and_then(decode).map(|(name, _)| name);
        Ok(LastCarrier { jar, in_cookie: in_cookie.filter(|name| is_one_line(name)) })
    }
}

impl LastCarrier {
    /// The last one on this browser, or else the carrier of the newest shipped order. Empty if neither is known.
    pub async fn name(&self, context: &RequestContext) -> String {
        if let Some(name) = &self.in_cookie {
            return name.clone();
        }
        let shipped = SalesQuery::builder().status(SaleFilter::Shipped).build();
        let newest = context.api().get(op::ListSales::new().with_query(ListSales::new(Page::first(1), shipped))).await;
        let shipment = newest.ok().and_then(|mut list| list.items.pop()?.shipments.pop());
        shipment.map(|shipment| shipment.carrier).unwrap_or_default()
    }

    /// The cookie that remembers this carrier. One that is too long for it is found in the newest shipped order.
    pub fn remember(&self, name: &str) -> HeaderValue {
        let value = format::percent_encode(name.trim());
        if value.len() > COOKIE_BYTES_MAX {
            return self.jar.remove(CARRIER_COOKIE);
        }
        self.jar.set(CARRIER_COOKIE, &value, Some(CARRIER_TTL_S))
    }
}

/// Whether the API accepts this as a carrier or a tracking number, if it is not empty.
pub fn is_one_line(text: &str) -> bool {
    text.chars().count() <= TRACKING_MAX && !text.contains(is_control)
}
