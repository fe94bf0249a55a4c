//! Finds the handler of a page. A drop's page and its buttons skip the router, since a crowd requests little else.

use axum::extract::{FromRequest, Path, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use livedrop_pages_interface::Shortcut;

use crate::Pages;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::{ClickForm, buy, change_cart};
use crate::shop::drop::show;

pub enum Handler {
    Router(Next),
    Shortcut(Shortcut),
}

impl Pages {
    /// Responds as the router would.
    pub async fn serve_shortcut(&self, shortcut: Shortcut, request: Request) -> Response {
        self.serve(request, Handler::Shortcut(shortcut)).await
    }
}

/// The middleware of all routes that depend on the visitor.
pub async fn serve_route(State(pages): State<Pages>, request: Request, next: Next) -> Response {
    pages.serve(request, Handler::Router(next)).await
}

impl Handler {
    pub async fn run(self, context: RequestContext, mut request: Request) -> Response {
        request.extensions_mut().insert(context.clone());
        match self {
            Handler::Router(next) => next.run(request).await,
            Handler::Shortcut(Shortcut::View(id)) => Box::pin(show(context, Path(id))).await.into_response(),
            Handler::Shortcut(Shortcut::Buy(id)) => match ClickForm::from_request(request, &()).await {
                Ok(form) => Box::pin(buy(context, Path(id), form)).await.into_response(),
                Err(error) => error.into_response(),
            },
            Handler::Shortcut(Shortcut::Cart(id)) => match ClickForm::from_request(request, &()).await {
                Ok(form) => Box::pin(change_cart(context, Path(id), form)).await.into_response(),
                Err(error) => error.into_response(),
            },
        }
    }
}
