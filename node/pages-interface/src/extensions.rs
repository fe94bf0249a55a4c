//! The extensions of the requests between the node and its pages.

use std::sync::Arc;

use http::{Extensions, StatusCode};
use livedrop_translations::Text;

use crate::DemoAccount;

/// An extension of the request: the shop sends mail, which guest accounts need.
#[derive(Debug, Clone, Copy)]
pub struct OffersGuests;

/// A request extension with the demo accounts that exist. An empty demo has none.
#[derive(Debug, Clone, Default)]
pub struct ExistingDemoAccounts(pub Vec<DemoAccount>);

/// Why the node has not read the body of a form: an extension of the request.
#[derive(Debug, Clone)]
pub struct UnreadForm {
    pub status: StatusCode,
    /// A sentence.
    pub why: Text,
}

/// The extensions that the node attached to the page's request, wrapped in one type: the page router stores its path
/// parameters among a request's extensions, and the API's own router would read them as its own.
#[derive(Clone)]
pub struct ForwardedExtensions(pub Arc<Extensions>);
