//! The way from a request to its page and back: routing, sessions, the context, caches, errors and static files.

pub mod assets;
pub mod content_policy;
pub mod cookies;
mod csrf;
pub mod dispatch;
pub mod error_page;
pub mod page_cache;
pub mod public_page;
pub mod request_context;
pub mod routing;
pub mod sealed;
pub mod session;
pub mod styles;
