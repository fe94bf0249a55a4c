//! The macro that defines operations.

use utoipa::IntoParams;
use utoipa::openapi::path::Parameter;

use super::Definition;

/// Defines the operations of one file. Each becomes a struct that implements [`Operation`](super::Operation).
///
/// ```text
/// /// Pay a reserved order.
/// PayOrder(id) {
///     POST "/v1/orders/{id}/pay",
///     query: orders::HowToPay,
///     body: orders::PayOrder,
///     response: models::Order,
/// }
/// ```
///
/// The names in parentheses are the path parameters. The lines between path and response are optional, in this order:
///
/// | Line | Meaning | Set by |
/// |---|---|---|
/// | `query: T` | query parameters that are all optional | `with_query` |
/// | `extra_query: T` | further ones, since a released `query` type cannot gain fields | `with_extra_query` |
/// | `required_query: T` | instead of `query`, if a parameter is required | `new` |
/// | `body: T` | a JSON body | `new` |
/// | `body: Bytes as "media/type"` | any other body | `new` |
macro_rules! operations {
    ($(
        $(#[$attribute:meta])*
        $name:ident $(($($parameter:ident),+))? {
            $method:ident $path:literal,
            $(query: $query:ty,)?
            $(extra_query: $extra_query:ty,)?
            $(required_query: $required_query:ty,)?
            $(body: $body:ty $(as $media_type:literal)?,)?
            response: $response:ty,
        }
    )+) => {
        $(
            $(#[$attribute])*
            ///
            #[doc = concat!("`", stringify!($method), " ", $path, "`")]
            #[must_use]
            #[non_exhaustive]
            pub struct $name {
                $($(pub $parameter: String,)+)?
                $(pub query: $query,)?
                $(pub extra_query: $extra_query,)?
                $(pub query: $required_query,)?
                $(pub body: $body,)?
            }

            // `#[inline]` leaves code generation to the crates that use an operation.
            impl $name {
                #[allow(clippy::new_without_default, reason = "all operations are constructed alike")]
                #[allow(clippy::redundant_field_names, reason = "a macro cannot be a shorthand field")]
                #[inline]
                pub fn new($($($parameter: &str,)+)? $(query: $required_query,)? $(body: $body)?) -> Self {
                    Self {
                        $($($parameter: $parameter.to_owned(),)+)?
                        $(query: <$query>::default(),)?
                        $(extra_query: <$extra_query>::default(),)?
                        $(query: if_given!($required_query => query),)?
                        $(body: if_given!($body => body),)?
                    }
                }

                $(
                    #[inline]
                    pub fn with_query(mut self, query: $query) -> Self {
                        self.query = query;
                        self
                    }
                )?

                $(
                    #[inline]
                    pub fn with_extra_query(mut self, extra_query: $extra_query) -> Self {
                        self.extra_query = extra_query;
                        self
                    }
                )?
            }

            impl super::Operation for $name {
                const DEFINITION: super::Definition =
                    super::Definition { name: stringify!($name), method: http::Method::$method, path: $path };

                type Response = $response;

                #[inline]
                fn encode(&self) -> super::Request {
                    super::Request::new(Self::DEFINITION, &[$($(self.$parameter.as_str()),+)?])
                        $(.with_query::<$query>(&self.query))?
                        $(.with_query::<$extra_query>(&self.extra_query))?
                        $(.with_query::<$required_query>(&self.query))?
                        $(.with_body(encode_body!(self.body, $body $(, $media_type)?)))?
                }
            }
        )+

        pub(super) const SIGNATURES: &[super::Signature] = &[$(
            super::Signature {
                definition: <$name as super::Operation>::DEFINITION,
                path_parameters: &[$($(stringify!($parameter)),+)?],
                queries: &[
                    $(super::define::parameters::<$query>,)?
                    $(super::define::parameters::<$extra_query>,)?
                    $(super::define::parameters::<$required_query>,)?
                ],
                body: optional!($(stringify!($body))?),
                media_type: optional!($($($media_type)?)?),
                response: stringify!($response),
            },
        )+];
    };
}

/// Just `$value`. An optional part of a macro's output has to name the optional input that it depends on.
macro_rules! if_given {
    ($input:ty => $value:expr) => {
        $value
    };
}

macro_rules! optional {
    () => {
        None
    };
    ($value:expr) => {
        Some($value)
    };
}

macro_rules! encode_body {
    ($body:expr, $type:ty) => {
        super::Body::json(&$body)
    };
    ($body:expr, $type:ty, $media_type:literal) => {
        super::Body::new($media_type, $body.clone())
    };
}

/// An operation as it is written in its definition.
#[derive(Debug)]
#[non_exhaustive]
pub struct Signature {
    pub definition: Definition,
    pub path_parameters: &'static [&'static str],
    /// Returns the parameters of each query type.
    pub queries: &'static [fn() -> Vec<Parameter>],
    /// The name of the body's type.
    pub body: Option<&'static str>,
    /// The media type of a body that is not JSON.
    pub media_type: Option<&'static str>,
    /// The name of the response's type.
    pub response: &'static str,
}

pub(super) fn parameters<T: IntoParams>() -> Vec<Parameter> {
    T::into_params(|| None)
}
