//! Request headers that handlers read themselves.

use std::ops::RangeInclusive;

use utoipa::openapi::Required;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::{ObjectBuilder, SchemaType, Type};

use crate::middleware::idempotency::KEY_BYTES_MAX;

/// The documentation of a request header.
pub struct Header {
    name: &'static str,
    is_required: bool,
    length: Option<RangeInclusive<usize>>,
    description: Option<&'static str>,
}

impl Header {
    /// A required header.
    pub fn new(name: &'static str) -> Self {
        Header { name, is_required: true, length: None, description: None }
    }

    pub fn idempotency_key() -> Self {
        Header::new("Idempotency-Key").length(1..=KEY_BYTES_MAX)
    }

    pub fn optional(self) -> Self {
        Header { is_required: false, ..self }
    }

    pub fn length(self, length: RangeInclusive<usize>) -> Self {
        Header { length: Some(length), ..self }
    }

    pub fn about(self, description: &'static str) -> Self {
        Header { description: Some(description), ..self }
    }

    pub(super) fn parameter(&self) -> Parameter {
        let schema_type =
            if self.is_required { Type::String.into() } else { SchemaType::from_iter([Type::String, Type::Null]) };
        let schema = ObjectBuilder::new()
            .schema_type(schema_type)
            .min_length(self.length.as_ref().map(|length| *length.start()))
            .max_length(self.length.as_ref().map(|length| *length.end()));
        ParameterBuilder::new()
            .name(self.name)
            .parameter_in(ParameterIn::Header)
            .required(if self.is_required { Required::True } else { Required::False })
            .description(self.description)
            .schema(Some(schema))
            .build()
    }
}
