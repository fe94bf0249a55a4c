//! Golden files with the encoding of everything that is stored or sent: logs and rows must stay readable by all later
//! versions.
//!
//! `UPDATE_GOLDEN=1 cargo nextest run golden::` updates the files. A changed line is an incompatible
//! change for running clusters; a new line is a new message or row. See `codec.rs` for the rules.

mod accounts;
mod backups;
mod bounces;
mod busy_sales;
mod carts;
mod cdn;
mod claims;
mod clock;
mod conduct;
mod connect;
mod creator_messages;
mod discounts;
mod draws;
mod early;
mod earnings;
mod emergencies;
mod file;
mod follows;
mod guests;
mod handles;
mod https;
mod item_changes;
mod journal;
mod looks;
mod members;
mod messaging;
mod metadata;
mod money;
mod notices;
mod one_client;
mod outside_payments;
mod picks;
mod pictures;
mod planning;
mod redirects;
mod rooms;
mod sales;
mod sandbox;
mod seller_details;
mod sellers;
mod series;
mod shelf;
mod shipping;
mod skus;
mod staff;
mod state;
mod studio;
mod tax;
mod updates;
mod values;
mod variants;
mod versions;
mod vouching;
mod waitlist;
mod webhooks;

use file::check;
use livedrop_domain::notifying::messaging::Kind;
use livedrop_domain::operating::audit::{Action, Actor};

#[test]
fn commands_keep_their_bytes() {
    let modules = [
        sandbox::commands(),
        webhooks::commands(),
        follows::commands(),
        waitlist::commands(),
        cdn::commands(),
        members::commands(),
        shipping::commands(),
        messaging::commands(),
        pictures::commands(),
        seller_details::commands(),
        handles::commands(),
        draws::commands(),
        earnings::commands(),
        connect::commands(),
        sellers::commands(),
        notices::commands(),
        studio::commands(),
        bounces::commands(),
        planning::commands(),
        sales::commands(),
        redirects::commands(),
        outside_payments::commands(),
        backups::commands(),
        clock::commands(),
        carts::commands(),
        series::commands(),
        https::commands(),
        creator_messages::commands(),
        emergencies::commands(),
        looks::commands(),
        shelf::commands(),
        journal::commands(),
        discounts::commands(),
        one_client::commands(),
        messaging::retries(),
    ];
    let all = [values::commands(), modules.concat()].concat();
    check("commands.txt", variants::commands(all));
}

#[test]
fn replies_keep_their_bytes() {
    let modules = [
        sandbox::replies(),
        webhooks::replies(),
        follows::replies(),
        waitlist::replies(),
        cdn::replies(),
        members::replies(),
        shipping::replies(),
        messaging::replies(),
        pictures::replies(),
        seller_details::replies(),
        handles::replies(),
        draws::replies(),
        earnings::replies(),
        connect::replies(),
        sellers::replies(),
        notices::replies(),
        planning::replies(),
        shelf::replies(),
        journal::replies(),
        sales::replies(),
        backups::replies(),
        clock::replies(),
        carts::replies(),
        discounts::replies(),
        https::replies(),
        creator_messages::replies(),
        emergencies::replies(),
    ];
    let all = [values::replies(), modules.concat()].concat();
    check("replies.txt", variants::replies(all));
}

#[test]
fn rejections_keep_their_bytes() {
    let modules = [
        sandbox::rejections(),
        webhooks::rejections(),
        follows::rejections(),
        waitlist::rejections(),
        cdn::rejections(),
        members::rejections(),
        shipping::rejections(),
        messaging::rejections(),
        pictures::rejections(),
        seller_details::rejections(),
        handles::rejections(),
        draws::rejections(),
        earnings::rejections(),
        connect::rejections(),
        sellers::rejections(),
        notices::rejections(),
        early::rejections(),
        bounces::rejections(),
        planning::rejections(),
        sales::rejections(),
        backups::rejections(),
        carts::rejections(),
        series::rejections(),
        rooms::rejections(),
        https::rejections(),
        picks::rejections(),
        metadata::rejections(),
        item_changes::rejections(),
        creator_messages::rejections(),
        discounts::rejections(),
        looks::rejections(),
        shelf::rejections(),
    ];
    let all = [values::rejections(), modules.concat()].concat();
    check("rejections.txt", variants::rejections(all));
}

#[test]
fn events_keep_their_bytes() {
    let modules = [
        webhooks::events(),
        follows::events(),
        waitlist::events(),
        draws::events(),
        connect::events(),
        sellers::events(),
        notices::events(),
        studio::events(),
        sales::events(),
        carts::events(),
        updates::events(),
        creator_messages::events(),
    ];
    let all = [values::events(), modules.concat()].concat();
    check("events.txt", variants::events(all));
}

#[test]
fn requests_and_outcomes_keep_their_bytes() {
    check("requests.txt", values::requests());
    check("outcomes.txt", values::outcomes());
}

#[test]
fn states_and_roles_keep_their_numbers() {
    check("roles.txt", variants::roles(values::roles()));
    check("drop-phases.txt", variants::drop_phases(values::drop_phases()));
    check("drop-statuses.txt", variants::drop_statuses(values::drop_statuses()));
    check("order-statuses.txt", variants::order_statuses(values::order_statuses()));
    check("sandbox-statuses.txt", variants::sandbox_statuses(sandbox::statuses()));
    check("sandbox-kinds.txt", variants::sandbox_kinds(sandbox::kinds()));
    check("delivery-states.txt", variants::delivery_states(webhooks::states()));
    check("notice-kinds.txt", variants::notice_kinds(follows::kinds()));
    check("payment-gateways.txt", variants::payment_gateways(money::gateways()));
    check("payment-stages.txt", variants::payment_stages(money::stages()));
    check("payment-ends.txt", variants::payment_ends(money::cancel_reasons()));
    check("disputes.txt", variants::disputes(money::disputes()));
    check("ship-results.txt", variants::ship_results(shipping::ship_results()));
    check("message-kinds.txt", Kind::ALL.iter().map(|kind| (kind.name(), *kind)).collect());
    check("mail-states.txt", variants::mail_states(messaging::mail_states()));
    check("message-channels.txt", variants::channels(messaging::both_channels()));
    check("invitation-statuses.txt", variants::invitation_statuses(messaging::invitation_statuses()));
    check("picture-states.txt", variants::picture_states(pictures::states()));
    check("draw-stages.txt", variants::draw_stages(draws::stages()));
    check("draw-standings.txt", variants::entrant_statuses(draws::statuses()));
    check("stock-change-kinds.txt", variants::change_kinds(draws::change_kinds()));
}

/// They are part of hashes, so the names must not change either.
#[test]
fn audit_actions_keep_their_numbers_and_names() {
    let all = Action::ALL.iter().map(|action| (action.name(), *action)).collect();
    check("audit-actions.txt", all);
    check(
        "audit-actors.txt",
        vec![
            ("account", Actor::Account(values::CREATOR)),
            ("operator", Actor::Operator),
            ("system", Actor::System),
            ("certificate", Actor::Certificate("anna".into())),
        ],
    );
}

#[test]
fn payment_outcomes_keep_their_bytes() {
    check("payment-outcomes.txt", variants::payment_outcomes(money::outcomes()));
    check("shop-gateways.txt", vec![("with a node that lacks the settings", money::shop_gateway())]);
    check("refund-outcomes.txt", variants::refund_outcomes(money::refund_outcomes()));
}

#[test]
fn rows_keep_their_bytes() {
    check(
        "accounts.txt",
        vec![
            ("account", values::account()),
            ("account that was disabled", values::disabled_account()),
            ("account with a refused address", values::account_with_refused_address()),
            ("closed account with all fields", accounts::account()),
            ("account with a second factor", accounts::account_with_second_factor()),
            ("account with a language", accounts::account_with_language()),
        ],
    );
    check(
        "sessions.txt",
        vec![
            ("session", values::session()),
            ("session of a later era", values::later_session()),
            ("session of a known device", accounts::session()),
        ],
    );
    check("registrations.txt", vec![("with a language", accounts::register())]);
    check("edits-of-accounts.txt", vec![("with a language", accounts::edit())]);
    check("sign-ins.txt", vec![("of a known device", accounts::sign_in())]);
    check("api-keys.txt", vec![("API keys", vec![accounts::api_key()])]);
    check("sign-in-methods.txt", vec![("passkey and app", accounts::sign_in_methods())]);
    check("proofs.txt", variants::proofs(accounts::proofs()));
    check("password-changes.txt", vec![("by a mailed link", accounts::change_password_by_mail())]);
    check(
        "signing-keys.txt",
        vec![("signing key", values::signing_key()), ("key that retires", values::retiring_key())],
    );
    check("records.txt", vec![("record", values::record())]);
    check("audit-heads.txt", vec![("newest record", values::head())]);
    check(
        "products.txt",
        vec![
            ("product", values::product()),
            ("product without a picture", values::minimal_product()),
            ("product with uploaded pictures", values::product_with_pictures()),
        ],
    );
    check("new-products.txt", vec![("with uploaded pictures", values::create_with_pictures())]);
    check("edits-of-products.txt", vec![("with uploaded pictures", values::edit_with_pictures())]);
    check(
        "drops.txt",
        vec![
            ("drop", values::drop()),
            ("drop without an end", values::drop_without_end()),
            ("drop that is waited for", waitlist::waitlisted_drop()),
            ("drop that was planned in a time zone", values::drop_in_a_time_zone()),
            ("drop with sale terms", values::drop_with_terms()),
            ("drop with offers of a day", values::drop_with_offers()),
            ("drop with a draw", values::drop_with_draw()),
        ],
    );
    check(
        "schedules.txt",
        vec![
            ("in a time zone", values::schedule_in_a_time_zone()),
            ("with sale terms", values::schedule_with_terms()),
            ("with offers of a day", values::schedule_with_offers()),
            ("with a draw", values::schedule_with_draw()),
        ],
    );
    check(
        "edits-of-drops.txt",
        vec![
            ("in a time zone", values::edit_in_a_time_zone()),
            ("with sale terms", values::edit_with_terms()),
            ("with offers of a day", values::edit_with_offers()),
            ("for early access", values::edit_for_early_access()),
        ],
    );
    check("waiters.txt", vec![("waiter", waitlist::waiter())]);
    check("places.txt", vec![("place", waitlist::waitlist_entry()), ("offered place", waitlist::offered_entry())]);
    check("lines.txt", vec![("line", waitlist::waitlist())]);
    check("stocks.txt", vec![("stock", values::stock())]);
    check(
        "orders.txt",
        vec![
            ("order", values::order()),
            ("order that is being paid", money::paying()),
            ("order that was sent and refunded in part", shipping::sent_order()),
        ],
    );
    check("addresses.txt", vec![("address", shipping::stored_address())]);
    check("shipments.txt", vec![("shipments", shipping::shipments())]);
    check(
        "payments.txt",
        vec![
            ("payment", money::payment()),
            ("payment that is called off", money::cancelled_payment()),
            ("payment that the buyer must act for", money::payment_requiring_action()),
            ("payment that goes back", money::refunded_payment()),
            ("payment that was disputed", money::disputed_payment()),
            ("payment of which a unit was refunded", money::payment_with_refunded_unit()),
        ],
    );
    check("terms.txt", vec![("of one that waits for another method", money::payment_terms_with_hold_on_decline())]);
    check("refund-requests.txt", vec![("by units", money::refund_by_units())]);
    check("tallies.txt", vec![("tally", money::drop_stats())]);
    check("minutes.txt", vec![("minute", money::minute_bucket())]);
    check(
        "events-that-say-more.txt",
        vec![
            ("drop that was moved", values::edited_drop(Some(values::NOW))),
            ("drop with other rules", values::drop_with_other_rules()),
        ],
    );
    check("members.txt", vec![("member", values::member()), ("member that was removed", members::removed())]);
    check("invitations.txt", vec![("invitation", members::invitation())]);
    check("meta.txt", vec![("clock and hash", values::meta())]);
    check("intents.txt", vec![("intent", sandbox::intent()), ("declined intent", sandbox::declined_intent())]);
    check("movements.txt", vec![("movement", sandbox::ledger_entry())]);
    check("edges.txt", vec![("edge", follows::edge())]);
    check("follow-counts.txt", vec![("counts", follows::counts())]);
    check("notices.txt", vec![("notice", follows::notification())]);
    check("inboxes.txt", vec![("inbox", follows::inbox())]);
    check(
        "endpoints.txt",
        vec![("endpoint", webhooks::endpoint()), ("endpoint of Discord", webhooks::discord_endpoint())],
    );
    check("new-endpoints.txt", vec![("for Discord", webhooks::create_for_discord())]);
    check("imports.txt", vec![("of verified accounts", follows::import_verified_accounts())]);
    check("cdn-cursors.txt", vec![("cursor of the caches", cdn::cursor())]);
    check("deliveries.txt", vec![("delivery", webhooks::delivery()), ("failed delivery", webhooks::failed_delivery())]);
}

#[test]
fn rows_of_messages_keep_their_bytes() {
    check("mails.txt", vec![("mail", messaging::mail())]);
    check("message-keys.txt", vec![("keys", messaging::keys())]);
    check("mail-requests.txt", vec![("requests", messaging::requests())]);
    check("requests-for-mails.txt", vec![("to another address", messaging::request_mail_to_another_address())]);
    check("channels.txt", vec![("channels", messaging::channels())]);
    check("fair_news.txt", vec![("all", messaging::fair_news())]);
    check("broadcasts.txt", vec![("broadcast", messaging::broadcast())]);
    check("follower-invitations.txt", vec![("invitation", messaging::invitation())]);
    check("invitation-counts.txt", vec![("counts", messaging::invitation_counts())]);
}

#[test]
fn rows_of_pictures_keep_their_bytes() {
    check(
        "pictures.txt",
        vec![
            ("picture that is being removed", pictures::picture()),
            ("picture that is being uploaded", pictures::pending_picture()),
            ("picture that is shown", pictures::shown_picture()),
        ],
    );
    check("profiles.txt", vec![("profile", pictures::profile()), ("profile with a look", looks::profile())]);
}

#[test]
fn rows_of_draws_keep_their_bytes() {
    check(
        "draws.txt",
        vec![
            ("draw", draws::draw()),
            ("draw with results", draws::draw_with_results()),
            ("draw with exceptions", draws::draw_with_exceptions()),
        ],
    );
    check("entrants.txt", vec![("entrant", draws::entrant())]);
    check("stock-changes.txt", vec![("change", draws::stock_change())]);
}
