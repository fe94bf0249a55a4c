//! Checks a handler against its operation, and erases its type.
//!
//! Axum would compile its services for each handler. Here it sees only [`Endpoint`], and handlers with the same
//! arguments share the code that extracts them.

use std::sync::Arc;

use axum::extract::{FromRequestParts, Request};
use axum::response::{IntoResponse, Response};
use futures_util::future::BoxFuture;
use http::request::Parts;

use super::arguments::{Argument, Requirement};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, downloads};

/// An async function with the arguments `A`, which is a tuple.
pub trait Handler<A>: Copy + Send + Sync + 'static {
    type Output: IntoResponse;

    fn call(self, arguments: A) -> impl Future<Output = Self::Output> + Send;
}

/// What a handler may return for an operation with the response `T`.
#[diagnostic::on_unimplemented(message = "the operation responds with `{T}`, but its handler returns `{Self}`")]
pub trait Responds<T> {}

impl<T> Responds<T> for ApiResponse<T> {}
impl<T> Responds<T> for Result<ApiResponse<T>, Problem> {}

/// A tuple of extractors.
pub trait Extractors: Sized + Send + 'static {
    /// Runs them in order.
    fn extract(call: Call) -> impl Future<Output = Result<Self, Response>> + Send;
}

/// Extractors that all fit the operation `O`.
pub trait Arguments<O>: Extractors {
    const REQUIREMENTS: &'static [Requirement];
}

/// A request on its way to a handler. Its body is in the [`Context`](crate::context::Context).
pub struct Call {
    parts: Parts,
    state: AppState,
}

macro_rules! impl_handler {
    ($($argument:ident),*) => {
        impl<H, R, $($argument),*> Handler<($($argument,)*)> for H
        where
            H: Fn($($argument),*) -> R + Copy + Send + Sync + 'static,
            R: Future<Output: IntoResponse> + Send,
        {
            type Output = R::Output;

            #[allow(non_snake_case, reason = "the values are named after their types")]
            fn call(self, ($($argument,)*): ($($argument,)*)) -> impl Future<Output = R::Output> + Send {
                self($($argument),*)
            }
        }

        impl<$($argument: FromRequestParts<AppState> + Send + 'static),*> Extractors for ($($argument,)*) {
            #[allow(non_snake_case, reason = "the values are named after their types")]
            #[allow(unused_mut, unused_variables, reason = "a handler may have no arguments")]
            async fn extract(mut call: Call) -> Result<Self, Response> {
                $(
                    let $argument = match $argument::from_request_parts(&mut call.parts, &call.state).await {
                        Ok(value) => value,
                        Err(rejection) => return Err(rejection.into_response()),
                    };
                )*
                Ok(($($argument,)*))
            }
        }

        impl<O, $($argument: Argument<O>),*> Arguments<O> for ($($argument,)*)
        where
            Self: Extractors,
        {
            const REQUIREMENTS: &'static [Requirement] = &[$($argument::REQUIREMENT),*];
        }
    };
}

impl_handler!();
impl_handler!(A);
impl_handler!(A, B);
impl_handler!(A, B, C);
impl_handler!(A, B, C, D);
impl_handler!(A, B, C, D, E);
impl_handler!(A, B, C, D, E, F);
impl_handler!(A, B, C, D, E, F, G);

pub type ErasedHandler = Box<dyn Fn(Call) -> BoxFuture<'static, Response> + Send + Sync>;

pub fn erase<A: Extractors>(handler: impl Handler<A>) -> ErasedHandler {
    Box::new(move |call| {
        Box::pin(async move {
            let arguments = match A::extract(call).await {
                Ok(arguments) => arguments,
                Err(rejection) => return rejection,
            };
            handler.call(arguments).await.into_response()
        })
    })
}

/// Passes the CSV of a handler through [`downloads`].
pub fn as_download(handler: ErasedHandler) -> ErasedHandler {
    Box::new(move |call: Call| {
        let state = call.state.clone();
        let headers = call.parts.headers.clone();
        let connection = call.parts.extensions.get().cloned();
        let response = handler(call);
        Box::pin(async move { downloads::send(&state, &headers, connection, response.await).await.into_response() })
    })
}

/// A handler as the router calls it.
#[derive(Clone)]
pub struct Endpoint {
    pub handler: Arc<ErasedHandler>,
}

impl axum::handler::Handler<(), AppState> for Endpoint {
    type Future = BoxFuture<'static, Response>;

    fn call(self, request: Request, state: AppState) -> Self::Future {
        let (parts, _) = request.into_parts();
        (self.handler)(Call { parts, state })
    }
}
