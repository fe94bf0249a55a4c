//! The content security policy: scripts and stylesheets of this site, connections to this node, and images from any
//! https address.
//!
//! A page adds only the inline styles that it has, by their hashes, and the other sites that it uses. The hashes of all
//! stylesheets would not fit into the buffer that a proxy has for headers.

use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::HeaderValue;

/// The policy of a response without inline styles that uses no other site.
pub static USUAL: LazyLock<HeaderValue> = LazyLock::new(|| build("", OtherSites::default()));

/// The sources that a page needs besides this site, each after a space.
#[derive(Clone, Copy, Default)]
pub struct OtherSites<'a> {
    pub scripts: &'a str,
    pub frames: &'a str,
    pub connections: &'a str,
}

/// The sources of the inline styles that a page has so far, each after a space.
#[derive(Default)]
pub struct InlineStyles(Mutex<String>);

impl InlineStyles {
    pub fn allow(&self, sources: &str) {
        let mut allowed = self.sources();
        if !allowed.contains(sources) {
            allowed.push_str(sources);
        }
    }

    pub fn sources(&self) -> MutexGuard<'_, String> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The source that allows a `<style>` with this content, after a space.
pub fn source_of(css: &[u8]) -> String {
    format!(" 'sha256-{}'", STANDARD.encode(digest(&SHA256, css)))
}

/// `styles` are the sources of inline styles.
pub fn build(styles: &str, OtherSites { scripts, frames, connections }: OtherSites<'_>) -> HeaderValue {
    let policy = format!(
        "default-src 'self'; img-src 'self' data: https:; style-src 'self'{styles}; script-src 'self'{scripts}; \
         frame-src 'self'{frames}; connect-src 'self'{connections}; object-src 'none'; base-uri 'none'; \
         form-action 'self'; frame-ancestors 'none'"
    );
    HeaderValue::try_from(policy).expect("hashes and checked addresses are valid in a header")
}
