//! The tax class of an item or a product, in requests and responses.

use livedrop_domain::TaxClass;
use livedrop_proto::rest::items as api;

pub fn from_api(class: api::TaxClass) -> TaxClass {
    match class {
        api::TaxClass::Reduced => TaxClass::Reduced,
        api::TaxClass::Untaxed => TaxClass::Untaxed,
        _ => TaxClass::Standard,
    }
}

pub fn shape(class: TaxClass) -> api::TaxClass {
    match class {
        TaxClass::Standard => api::TaxClass::Standard,
        TaxClass::Reduced => api::TaxClass::Reduced,
        TaxClass::Untaxed => api::TaxClass::Untaxed,
    }
}
