//! The form that plans a drop, duplicates one, or edits one.
//!
//! It is one page, and all its state is in its fields: the server stores no unfinished plans. Input is never guessed. A
//! value that is missing, in the past or invalid is requested again, with the reason at its field.

mod check;
pub mod create;
pub mod defaults;
pub mod edit;
mod edition;
mod field;
mod form;
mod legacy;
mod message;
mod page;
mod pickup;
mod rates;
mod rows;
mod stock;
mod summary;
mod times;
mod variants;
