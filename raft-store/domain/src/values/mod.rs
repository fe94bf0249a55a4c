//! The small types that every rule uses: ids, money, time and places.

pub(crate) mod id;
pub(crate) mod iso_code;
pub(crate) mod length;
pub(crate) mod location;
pub mod merkle;
pub(crate) mod money;
pub(crate) mod payment_method;
pub(crate) mod tax_class;
pub(crate) mod time;
pub(crate) mod unshipped;
