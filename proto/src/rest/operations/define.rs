//! The macro that defines operations.

/// Defines the operations of one file. Each becomes a struct that implements [`Operation`](super::Operation).
///
/// ```text
/// /// Pay a reserved order.
/// StartPayment(id: "`ord_…`") {
///     POST "/v1/orders/{id}/pay",
///     tag: "orders",
///     query: orders::HowToPay,
///     body: payment_methods::NewPayment,
///     response: models::Order,
///     202: "The payment was started.",
/// }
/// ```
///
/// A `POST` takes an idempotency key, a `PATCH` is not safe to repeat, and other methods are. An exception says so before
/// its tag, with `repeat: Safe` or `repeat: Unsafe`. Clients retry accordingly; see [`Repeat`](super::Repeat).
///
/// The doc comment and the descriptions go into the OpenAPI document. The path parameters are in parentheses, and
/// `like "2"` adds an example to one. A response that is not JSON is `Raw as "media/type"`. The last lines are the
/// statuses that are not problems. The lines between tag and response are optional, in this order:
///
/// | Line | Meaning | Set by |
/// |---|---|---|
/// | `operation_id: "pay"` | an `operationId` that is not the name in snake case | |
/// | `query: T` | query parameters that are all optional | `with_query` |
/// | `required_query: T` | instead of `query`, if a parameter is required | `new` |
/// | `body: T` | a JSON body | `new` |
/// | `body: Bytes as "media/type"` | any other body | `new` |
macro_rules! operations {
    ($(
        $(#[doc = $doc:literal])+
        $name:ident $(($($parameter:ident: $about:literal $(like $example:literal)?),+))? {
            $method:ident $path:literal,
            $(repeat: $repeat:ident,)?
            tag: $tag:literal,
            $(operation_id: $operation_id:literal,)?
            $(query: $query:ty,)?
            $(required_query: $required_query:ty,)?
            $(body: $body:ty $(as $media_type:literal)?,)?
            response: $response:ty $(as $response_media_type:literal)?,
            $($status:literal: $meaning:literal,)+
        }
    )+) => {
        $(
            $(#[doc = $doc])+
            ///
            #[doc = concat!("`", stringify!($method), " ", $path, "`")]
            #[must_use]
            #[non_exhaustive]
            pub struct $name {
                $($(pub $parameter: String,)+)?
                $(pub query: $query,)?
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
            }

            impl super::Operation for $name {
                const DEFINITION: super::Definition = super::Definition {
                    name: stringify!($name),
                    method: http::Method::$method,
                    path: $path,
                    repeat: repeat!($method $(, $repeat)?),
                };

                type Response = $response;

                #[inline]
                fn encode(&self) -> super::Request {
                    super::Request::new(Self::DEFINITION, &[$($(self.$parameter.as_str()),+)?])
                        $(.with_query::<$query>(&self.query))?
                        $(.with_query::<$required_query>(&self.query))?
                        $(.with_body(encode_body!(self.body, $body $(, $media_type)?)))?
                }
            }

            impl super::signature::Described for $name {
                const SIGNATURE: &'static super::Signature = &super::Signature {
                    definition: <Self as super::Operation>::DEFINITION,
                    doc_comment: concat!($($doc, "\n"),+),
                    tag: $tag,
                    operation_id: optional!($($operation_id)?),
                    path_parameters: &[$($(stringify!($parameter)),+)?],
                    path_docs: &[$($(
                        super::signature::ParameterDocs { description: $about, example: optional!($($example)?) }
                    ),+)?],
                    query: optional!($(super::signature::parameters::<$query>)? $(super::signature::parameters::<$required_query>)?),
                    body: optional!($(stringify!($body))?),
                    media_type: optional!($($($media_type)?)?),
                    body_content: content!($($body $(, $media_type)?)?),
                    response: stringify!($response),
                    response_content: content!($response $(, $response_media_type)?),
                    statuses: &[$(($status, $meaning)),+],
                };
            }

            $(impl super::signature::HasQuery<$query> for $name {})?
            $(impl super::signature::HasQuery<$required_query> for $name {})?
            $(impl super::signature::HasBody<$body> for $name {})?
        )+

        pub(super) const SIGNATURES: &[&super::Signature] = &[$(<$name as super::signature::Described>::SIGNATURE),+];
    };
}

/// Just `$value`. An optional part of a macro's output has to name the optional input that it depends on.
macro_rules! if_given {
    ($input:ty => $value:expr) => {
        $value
    };
}

macro_rules! repeat {
    (POST) => {
        super::Repeat::WithKey
    };
    (PATCH) => {
        super::Repeat::Unsafe
    };
    ($method:ident) => {
        super::Repeat::Safe
    };
    ($method:ident, $repeat:ident) => {
        super::Repeat::$repeat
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

macro_rules! content {
    () => {
        super::signature::Content::Empty
    };
    ($type:ty) => {{
        #[allow(unused_imports, reason = "some types have an inherent constant")]
        use super::signature::NamedSchema;
        super::signature::ContentOf::<$type>::CONTENT
    }};
    ($type:ty, $media_type:literal) => {
        super::signature::Content::Raw($media_type)
    };
}
