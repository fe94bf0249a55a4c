//! The seller of a drop, as buyers see it before they pay.

use askama::Template;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::seller_details::SellerKind;

use crate::render::format;
use crate::t;

#[derive(Template)]
#[template(path = "fragments/seller.html")]
pub struct SellerView {
    lines: Vec<String>,
    /// Whether the seller is a trader, in words.
    kind: Option<&'static str>,
}

impl askama::filters::HtmlSafe for SellerView {}

impl SellerView {
    /// The seller details of a drop, followed by its seller text. `None` without both.
    pub fn of(drop: &Drop) -> Option<Self> {
        let (mut lines, mut kind) = (Vec::new(), None);
        if let Some(details) = &drop.seller_details {
            lines.push(details.legal_name.clone());
            lines.extend(details.address.as_deref().map(one_line));
            lines.push(details.email.clone());
            lines.extend(details.phone.iter().chain(&details.registration).cloned());
            kind = Some(t(if details.kind == SellerKind::Private { "seller-is-private" } else { "seller-is-trader" }));
        }
        lines.extend(drop.seller.as_deref().map(one_line));
        (!lines.is_empty()).then_some(SellerView { lines, kind })
    }

    pub fn name(&self) -> &str {
        self.lines.first().map_or("", String::as_str)
    }

    /// A seller of whom only the name is known.
    pub fn named(name: &str) -> Self {
        SellerView { lines: vec![name.to_owned()], kind: None }
    }
}

fn one_line(text: &str) -> String {
    text.lines().collect::<Vec<_>>().join(", ")
}

/// A `mailto:` URL. The address is encoded, because `?` and `&` in it would add recipients or headers.
pub fn mailto(email: &str) -> String {
    let (local, domain) = email.rsplit_once('@').unwrap_or((email, ""));
    format!("mailto:{}@{}", format::percent_encode(local), format::percent_encode(domain))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_email_address_cannot_add_headers_to_its_link() {
        assert_eq!(mailto("ada@shop.example"), "mailto:ada@shop.example");
        assert_eq!(mailto("a?bcc=b&c@shop.example"), "mailto:a%3Fbcc%3Db%26c@shop.example");
    }
}
