//! Routes for seller applications and takedowns.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{sellers, takedowns};
use crate::routes::Registry;

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Accounts);
    routes.add::<op::ReadOwnApplication, _>(sellers::own).scope(Right::Read);
    routes
        .add::<op::ApplyToSell, _>(sellers::apply)
        .rejects_with(422, "`invalid_request`, also for the name of another creator or of the shop");
    routes.add::<op::ListApplications, _>(sellers::list);
    routes.add::<op::ReadApplication, _>(sellers::read).rejects(&[&NOT_FOUND]);
    routes
        .add::<op::DecideApplication, _>(sellers::decide)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "the creator is approved already, or another one has its name.");
    routes.add::<op::ListOwnTakedowns, _>(takedowns::own).scope(Right::Read);
    routes.add::<op::ListTakedowns, _>(takedowns::list);
    routes.add::<op::ReadTakedown, _>(takedowns::read).rejects(&[&NOT_FOUND]);
    routes.add::<op::TakeDown, _>(takedowns::take_down).rejects(&[&NOT_FOUND]);
    routes.add::<op::RestoreTakedown, _>(takedowns::restore).rejects(&[&NOT_FOUND]);
}
