//! Reads the enum values of a newer server.
//!
//! Each `#[non_exhaustive]` enum in a response has a variant `Unknown`. `#[serde(skip_deserializing)]` keeps it out of
//! requests and the OpenAPI document, and the response's field falls back to it with [`or_unknown`]. With
//! `#[serde(other)]` instead, the server would accept any value in a request that has the same enum.

use serde::de::DeserializeOwned;
use serde::de::value::StrDeserializer;
use serde::{Deserialize, Deserializer};

use super::{abuse_reports, connect, doctor, items, payment_methods, payments, reach, sales, seller_details, sellers};

/// An enum with a variant for the values that this version does not know.
pub(super) trait Fallback: DeserializeOwned {
    const UNKNOWN: Self;
}

macro_rules! fall_back_to_unknown {
    ($($name:ty),* $(,)?) => {
        $(impl Fallback for $name {
            const UNKNOWN: Self = Self::Unknown;
        })*
    };
}

fall_back_to_unknown![
    abuse_reports::ReportCategory,
    abuse_reports::ReportStatus,
    connect::ConnectedStatus,
    connect::PaymentRoute,
    doctor::FindingStatus,
    doctor::Forwarding,
    items::TaxClass,
    payment_methods::ReturnResult,
    payments::ChargeFinding,
    reach::MissedBecause,
    sales::Fulfillment,
    sales::SaleEventKind,
    sales::ShippingHold,
    seller_details::SellerKind,
    sellers::ApplicationStatus,
    sellers::Ground,
    sellers::SubjectKind,
];

/// For `deserialize_with`. Anything but a string is still an error.
pub(super) fn or_unknown<'de, D: Deserializer<'de>, T: Fallback>(deserializer: D) -> Result<T, D::Error> {
    let name = String::deserialize(deserializer)?;
    Ok(T::deserialize(StrDeserializer::<D::Error>::new(&name)).unwrap_or(T::UNKNOWN))
}

/// As [`or_unknown`], for an optional field.
pub(super) fn or_unknown_if_present<'de, D: Deserializer<'de>, T: Fallback>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    let name = Option::<String>::deserialize(deserializer)?;
    name.map(|name| or_unknown(StrDeserializer::<D::Error>::new(&name))).transpose()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use utoipa::PartialSchema;

    use super::*;

    /// Why an object with only this field is not a `T`. Serde reports an invalid field before the missing ones.
    fn error<T: DeserializeOwned>(field: &str, value: impl Into<Value>) -> String {
        let object = json!({field: value.into()});
        serde_json::from_value::<T>(object).map(drop).expect_err("it is incomplete").to_string()
    }

    #[track_caller]
    fn assert_falls_back<T: DeserializeOwned>(field: &str) {
        let of_new_value = error::<T>(field, "newer");
        assert!(of_new_value.starts_with("missing field"), "{of_new_value}");
        let of_number = error::<T>(field, 7);
        assert!(of_number.starts_with("invalid type"), "{of_number}");
    }

    #[test]
    fn responses_accept_unknown_values() {
        assert_falls_back::<abuse_reports::AbuseReport>("status");
        assert_falls_back::<abuse_reports::ReportDetails>("category");
        assert_falls_back::<connect::ConnectedAccount>("status");
        assert_falls_back::<connect::SellerPayments>("payment");
        assert_falls_back::<doctor::Echo>("forwarding");
        assert_falls_back::<doctor::Finding>("status");
        assert_falls_back::<payments::GatewayCharge>("finding");
        assert_falls_back::<sales::Sale>("fulfillment");
        assert_falls_back::<sales::Sale>("shipping_hold");
        assert_falls_back::<sales::SaleEvent>("kind");
        assert_falls_back::<seller_details::SellerDetails>("kind");
        assert_falls_back::<sellers::Application>("status");
        assert_falls_back::<sellers::Takedown>("ground");
        assert_falls_back::<sellers::Takedown>("kind");
    }

    #[test]
    fn requests_refuse_unknown_values_and_the_fallback() {
        for value in ["newer", "unknown"] {
            let expected = format!("unknown variant `{value}`, expected `illegal` or `terms`");
            assert_eq!(error::<sellers::NewTakedown>("ground", value), expected);
            assert_eq!(error::<abuse_reports::ReportDecision>("ground", value), expected);
            for why in [
                error::<abuse_reports::NewAbuseReport>("category", value),
                error::<connect::SandboxReview>("status", value),
                error::<seller_details::NewSellerDetails>("kind", value),
            ] {
                assert!(why.starts_with("unknown variant") && !why.ends_with("`unknown`"), "{why}");
            }
        }
    }

    #[test]
    fn the_schema_omits_the_fallback() {
        assert_eq!(json!(sellers::Ground::schema())["enum"], json!(["illegal", "terms"]));
    }
}
