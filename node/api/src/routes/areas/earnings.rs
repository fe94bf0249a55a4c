//! Routes for earnings, the journal and payouts.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::earnings;
use crate::openapi::Header;
use crate::routes::Registry;

const INCOMPLETE: &str = "after an upgrade, the journal does not have all orders yet.";

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Payments);
    routes.add::<op::ReadOwnEarnings, _>(earnings::read_own).scope(Right::Read);
    routes.add::<op::ExportOwnEarnings, _>(earnings::export_own).scope(Right::Read);
    routes
        .add::<op::ListOwnJournal, _>(earnings::journal::list_own)
        .scope(Right::Read)
        .rejects_if(&WRONG_STATUS, INCOMPLETE);
    routes
        .add::<op::ListCreatorJournal, _>(earnings::journal::list)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, INCOMPLETE);
    routes
        .add::<op::ExportOwnJournal, _>(earnings::journal::export_own)
        .scope(Right::Read)
        .rejects_if(&WRONG_STATUS, INCOMPLETE);
    routes
        .add::<op::ExportCreatorJournal, _>(earnings::journal::export)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, INCOMPLETE);
    routes
        .add::<op::ExportOwnTaxes, _>(earnings::taxes::export_own)
        .scope(Right::Read)
        .rejects_if(&WRONG_STATUS, INCOMPLETE);
    routes
        .add::<op::ExportCreatorTaxes, _>(earnings::taxes::export)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, INCOMPLETE);
    routes.add::<op::ListOwnPayouts, _>(earnings::payouts::list_own).scope(Right::Read);
    routes.add::<op::ListEarnings, _>(earnings::list);
    routes.add::<op::ExportEarnings, _>(earnings::export_all);
    routes.add::<op::ReadCreatorEarnings, _>(earnings::read).rejects(&[&NOT_FOUND]);
    routes.add::<op::ExportCreatorEarnings, _>(earnings::export).rejects(&[&NOT_FOUND]);
    routes.add::<op::ListCreatorPayouts, _>(earnings::payouts::list).rejects(&[&NOT_FOUND]);
    routes
        .add::<op::RecordPayout, _>(earnings::payouts::record)
        .header(Header::new("If-Match").about("The `payouts_version` of the creator's earnings, in double quotes."))
        .rejects(&[&NOT_FOUND, &IF_MATCH_REQUIRED])
        .rejects_if(&WRONG_STATUS, "the creator has never had a drop.")
        .rejects_if(&CHANGED_SINCE, "a payout was recorded or voided meanwhile.")
        .rejects_with(
            422,
            "`invalid_request`, also if the amount is more than is owed, or if one of the last 100 payouts has the \
             same amount and reference.",
        );
    routes.add::<op::VoidPayout, _>(earnings::payouts::void).rejects(&[&NOT_FOUND]);
}
