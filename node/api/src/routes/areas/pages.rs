//! The pages that need more than the default policy. Their handlers are registered by
//! [`SitePages::router`](crate::site::SitePages::router).

use http::Method;

use crate::routes::{BodyLimit, Registry, Wait};

pub fn register(routes: &mut Registry) {
    routes.page(Method::POST, "/studio/pictures").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/profile").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/look").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/new").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/{id}").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/{id}/retire").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/drops/new").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/drops/{id}/edit").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/drops/{id}/items").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/sell").body_limit(BodyLimit::Lines);
    routes.page(Method::POST, "/studio/terms").body_limit(BodyLimit::Terms);
    routes.page(Method::POST, "/studio/products/import").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/tables/products").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/followers").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/tables/followers").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/shipping/import").body_limit(BodyLimit::Table);
    routes.page(Method::POST, "/studio/tables/parcels").body_limit(BodyLimit::Table);
    routes.page(Method::POST, "/staff/shipping/import").body_limit(BodyLimit::Table);
    routes.page(Method::POST, "/staff/tables/parcels").body_limit(BodyLimit::Table);
    routes.page(Method::POST, "/drops/{id}/buy").purchase();
    routes.page(Method::POST, "/drops/{id}/cart").purchase();
    routes.page(Method::POST, "/sign-in").wait(Wait::PasswordQueue);
    routes.page(Method::POST, "/sign-up").wait(Wait::PasswordQueue);
    routes.page(Method::GET, "/live").event_stream();
}
