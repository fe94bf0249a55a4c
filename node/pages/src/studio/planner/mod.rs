//! The form that plans a drop, runs one again, or edits one.
//!
//! It is one page with a table of items, and all its state is in its fields: the browser keeps
//! unfinished plans (`drafts.js`), and the server only the products of their photos. Input is never guessed. A value that
//! is missing, in the past or invalid is requested again, with the reason at its field.
//!
//! What few drops need is not in the form until it has a value or a button asks for it: pickup, early access, another
//! currency, and the table's columns for shipping, limit and cover.

pub mod add;
mod check;
mod cover;
pub mod create;
pub mod defaults;
mod demand;
mod descriptions;
pub mod drafts;
pub mod edit;
mod effects;
mod field;
mod finder;
mod form;
mod fresh;
mod item_rates;
mod items;
mod kept;
mod listing;
mod message;
mod methods;
mod opened;
mod page;
mod pickup;
pub mod places;
mod preview;
mod rates;
mod repeat;
mod rerun;
mod rerun_dates;
mod rows;
mod shelf;
mod sources;
mod stock;
mod summary;
mod tax;
mod times;
mod turns;
mod variants;
