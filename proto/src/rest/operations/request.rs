//! Operations as HTTP requests. Path parameters and queries are escaped here and nowhere else.

use std::fmt::{self, Write};

use bytes::Bytes;
use http::Method;
use serde::Serialize;

use super::Definition;

/// An encoded operation.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Request {
    pub method: Method,
    /// With its parameters percent-encoded.
    pub path: String,
    /// Percent-encoded, without the `?`. Empty if there are no parameters.
    pub query: String,
    pub body: Option<Body>,
}

/// The body of a request.
#[derive(Clone)]
#[non_exhaustive]
pub struct Body {
    pub media_type: &'static str,
    pub content: Bytes,
}

impl Request {
    /// A request without query and body. [`Operation::encode`](super::Operation::encode) calls this; call it directly
    /// only to pass on input that the server has to parse, such as a CSV file.
    ///
    /// # Panics
    ///
    /// If the path has another number of parameters.
    pub fn new(definition: Definition, path_parameters: &[&str]) -> Self {
        let mut path = String::new();
        let mut template = definition.path;
        for value in path_parameters {
            let (before, placeholder) = template.split_once('{').expect("the path has a parameter for each value");
            path.push_str(before);
            push_segment(&mut path, value);
            (_, template) = placeholder.split_once('}').expect("a parameter ends with a brace");
        }
        assert!(!template.contains('{'), "{} needs a value for each path parameter", definition.name);
        path.push_str(template);
        Request { method: definition.method, path, query: String::new(), body: None }
    }

    /// Appends the fields of a struct, or a list of pairs, to the query. Fields that are `None` are left out.
    ///
    /// # Panics
    ///
    /// If a value is a list or a struct.
    #[must_use]
    pub fn with_query<T: Serialize>(mut self, query: &T) -> Self {
        let pairs = serde_urlencoded::to_string(query).expect("query parameters are plain values");
        if !self.query.is_empty() && !pairs.is_empty() {
            self.query.push('&');
        }
        self.query.push_str(&pairs);
        self
    }

    #[must_use]
    pub fn with_body(self, body: Body) -> Self {
        Request { body: Some(body), ..self }
    }

    /// The target of the request, such as `/v1/drops?status=live`.
    pub fn path_and_query(&self) -> String {
        if self.query.is_empty() { self.path.clone() } else { format!("{}?{}", self.path, self.query) }
    }
}

impl Body {
    pub fn new(media_type: &'static str, content: impl Into<Bytes>) -> Self {
        Body { media_type, content: content.into() }
    }

    /// # Panics
    ///
    /// If the value cannot be written as JSON. All types of the API can.
    pub fn json(value: &impl Serialize) -> Self {
        Body::new("application/json", serde_json::to_vec(value).expect("request bodies can be serialized"))
    }
}

/// Leaves the content out, since it may have a password.
impl fmt::Debug for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes of {}", self.content.len(), self.media_type)
    }
}

/// Percent-encodes a value as one path segment.
fn push_segment(path: &mut String, value: &str) {
    for byte in value.bytes() {
        if byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-') {
            path.push(char::from(byte));
        } else {
            write!(path, "%{byte:02X}").expect("writing to a string cannot fail");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rest::Consistency;
    use crate::rest::list::Page;
    use crate::rest::messaging::MailRequest;
    use crate::rest::operations::{self as op, Operation};
    use crate::rest::sales::{ListSales, SaleFilter, SalesQuery};
    use crate::rest::search::{SearchProducts, SearchSort};

    fn target(operation: impl Operation) -> String {
        operation.encode().path_and_query()
    }

    #[test]
    fn a_path_parameter_is_encoded_as_one_segment() {
        assert_eq!(target(op::ReadOrder::new("ord_01KAS0FJX0")), "/v1/orders/ord_01KAS0FJX0");
        assert_eq!(target(op::ReadOrder::new("../me?a=b#c")), "/v1/orders/%2E%2E%2Fme%3Fa%3Db%23c");
        assert_eq!(target(op::ReadDropCalendar::new("ä%")), "/v1/drops/%C3%A4%25.ics");
        assert_eq!(
            target(op::ResendDelivery::new("{delivery}", "7-0")),
            "/v1/webhook_endpoints/%7Bdelivery%7D/deliveries/7-0/resend"
        );
    }

    #[test]
    #[should_panic(expected = "ReadOrder needs a value for each path parameter")]
    fn a_missing_path_parameter_is_a_bug() {
        Request::new(op::ReadOrder::DEFINITION, &[]);
    }

    #[test]
    fn a_query_has_the_parameters_that_are_set_and_escapes_them() {
        assert_eq!(target(op::SearchCatalog::new()), "/v1/search");
        let query = SearchProducts {
            q: Some("a b&limit=1+#".to_owned()),
            sort: Some(SearchSort::PriceDescending),
            consistency: Some(Consistency::Local),
            ..SearchProducts::default()
        };
        assert_eq!(
            target(op::SearchCatalog::new().with_query(query)),
            "/v1/search?q=a+b%26limit%3D1%2B%23&sort=-price&consistency=local"
        );
    }

    #[test]
    fn a_page_of_sales_has_its_filter_in_the_same_query() {
        let query = ListSales::new(Page::first(5), SalesQuery::builder().sku("12").status(SaleFilter::ToShip).build());
        let encoded = op::ListSales::new().with_query(query.clone()).encode().query;
        assert_eq!(encoded, "limit=5&sku=12&status=to_ship");
        assert_eq!(serde_urlencoded::from_str::<ListSales>(&encoded), Ok(query));
        assert!(serde_urlencoded::from_str::<ListSales>("limit=5&colour=red").is_err());
    }

    #[test]
    fn a_body_has_its_media_type_and_is_not_logged() {
        let request = op::RequestSignInCode::new(MailRequest { email: "ada@example.com".to_owned() }).encode();
        assert!(!format!("{request:?}").contains("ada"));
        let body = request.body.expect("the operation has a body");
        assert_eq!((body.media_type, &body.content[..]), ("application/json", &br#"{"email":"ada@example.com"}"#[..]));

        let body = op::UploadPicture::new(Bytes::from_static(b"JPEG")).encode().body.expect("the operation has a body");
        assert_eq!((body.media_type, &body.content[..]), ("application/octet-stream", &b"JPEG"[..]));
        assert!(op::PauseDrop::new("drp_1").encode().body.is_none());
    }
}
