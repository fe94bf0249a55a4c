//! The operator's own site, where buyers sign in.

use http::Uri;

use crate::render::format::percent_encode;

#[derive(Debug)]
pub(crate) struct OwnSite {
    sign_in_url: String,
    home: String,
    host: String,
}

impl OwnSite {
    pub(super) fn parse(sign_in_url: String) -> Result<Self, String> {
        let invalid = || format!("`{sign_in_url}` is not a URL. Write it as https://example.com/sign-in, in ASCII.");
        let uri: Uri = sign_in_url.parse().map_err(|_| invalid())?;
        let (scheme, authority) = uri.scheme().zip(uri.authority()).ok_or_else(invalid)?;
        let home = format!("{scheme}://{authority}/").to_ascii_lowercase();
        Ok(OwnSite { home, host: authority.host().to_owned(), sign_in_url })
    }

    /// The URL of its home page, with a final slash.
    pub(crate) fn home(&self) -> &str {
        &self.home
    }

    pub(crate) fn host(&self) -> &str {
        &self.host
    }

    /// Where a buyer signs in who is to come back to `next`.
    pub(crate) fn sign_in_url(&self, next: &str) -> String {
        let separator = if self.sign_in_url.contains('?') { '&' } else { '?' };
        format!("{}{separator}next={}", self.sign_in_url, percent_encode(next))
    }
}
