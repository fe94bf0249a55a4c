//! What the server needs to know of an operation, for its router and the OpenAPI document. Not a stable interface.

use std::marker::PhantomData;

use utoipa::openapi::path::Parameter;
use utoipa::openapi::{RefOr, Schema};
use utoipa::{IntoParams, ToSchema};

use super::{Definition, Operation};
use crate::rest::List;

/// An operation with its signature, which callers do not need.
pub trait Described: Operation {
    const SIGNATURE: &'static Signature;
}

/// An operation with the query parameters `T`.
pub trait HasQuery<T> {}

/// An operation with the request body `T`.
pub trait HasBody<T> {}

/// An operation as it is written in its definition.
#[derive(Debug)]
#[non_exhaustive]
pub struct Signature {
    pub definition: Definition,
    /// With the space that follows each `///`.
    pub doc_comment: &'static str,
    pub tag: &'static str,
    pub operation_id: Option<&'static str>,
    pub path_parameters: &'static [&'static str],
    /// One for each path parameter.
    pub path_docs: &'static [ParameterDocs],
    /// Returns the parameters of the query.
    pub query: Option<fn() -> Vec<Parameter>>,
    /// The name of the body's type.
    pub body: Option<&'static str>,
    /// The media type of a body that is not JSON.
    pub media_type: Option<&'static str>,
    pub body_content: Content,
    /// The name of the response's type.
    pub response: &'static str,
    pub response_content: Content,
    /// The statuses that are not problems, with their descriptions.
    pub statuses: &'static [(u16, &'static str)],
}

#[derive(Debug)]
pub struct ParameterDocs {
    pub description: &'static str,
    pub example: Option<&'static str>,
}

/// What the body of a request or a response contains.
#[derive(Debug, Clone, Copy)]
pub enum Content {
    Empty,
    /// Bytes of this media type.
    Raw(&'static str),
    /// JSON without a schema.
    AnyJson,
    /// JSON of a type, given by its [`add_schema`].
    Json(fn(&mut Schemas) -> String),
    /// A [`List`] of such a type.
    List(fn(&mut Schemas) -> String),
}

/// Schemas with their names.
pub type Schemas = Vec<(String, RefOr<Schema>)>;

/// Adds the schema of `T` and those that it refers to, and returns its name.
pub fn add_schema<T: ToSchema>(schemas: &mut Schemas) -> String {
    let name = T::name().into_owned();
    schemas.push((name.clone(), T::schema()));
    T::schemas(schemas);
    name
}

pub(super) fn parameters<T: IntoParams>() -> Vec<Parameter> {
    T::into_params(|| None)
}

/// Finds the [`Content`] of a type. The special cases implement `ToSchema` too, so one trait could not tell them apart.
/// They are inherent constants, which take precedence over that of [`NamedSchema`].
pub(super) struct ContentOf<T>(PhantomData<T>);

impl ContentOf<()> {
    pub const CONTENT: Content = Content::Empty;
}

impl ContentOf<serde_json::Value> {
    pub const CONTENT: Content = Content::AnyJson;
}

impl<T: ToSchema> ContentOf<List<T>> {
    pub const CONTENT: Content = Content::List(add_schema::<T>);
}

pub(super) trait NamedSchema {
    const CONTENT: Content;
}

impl<T: ToSchema> NamedSchema for ContentOf<T> {
    const CONTENT: Content = Content::Json(add_schema::<T>);
}
