//! Live updates of pages, over one event stream per page.
//!
//! ```text
//!  API's event stream of a drop ──► rendered once ──► latest fragments ──► every page that shows the drop
//! ```
//!
//! An update contains the current state and not the change. So a page that reconnects or reads slowly gets the latest
//! state, and no backlog is kept for it. Only the items of a grid are sent as changes, to a page that has missed none.

mod audience;
mod connection;
mod drops;
mod items;
mod order;
mod room;
mod session;

pub use connection::{follow, stream_url};
pub use drops::{DropFeeds, sse_message};
pub use order::order_version;
pub use room::RoomFeeds;
