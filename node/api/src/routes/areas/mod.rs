//! The list of routes, one file per area.

mod accounts;
mod creators;
mod drops;
mod earnings;
mod messaging;
mod notices;
mod operators;
mod orders;
mod pages;
mod products;
mod sellers;
mod service;
mod sessions;
mod webhooks;

use super::Registry;

pub fn register(routes: &mut Registry) {
    accounts::register(routes);
    sessions::register(routes);
    messaging::register(routes);
    creators::register(routes);
    sellers::register(routes);
    products::register(routes);
    drops::register(routes);
    orders::register(routes);
    notices::register(routes);
    earnings::register(routes);
    webhooks::register(routes);
    operators::register(routes);
    service::register(routes);
    pages::register(routes);
}
