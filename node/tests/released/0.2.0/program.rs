//! Uses every public item of `livedrop-proto` and `livedrop-client` as this release has it: builds each struct with all
//! its fields, matches each enum without a wildcard, and calls each function. It passes if it compiles.
//!
//! Written by `../write-program`. Do not adapt it to a change: programs of users would break in the same way.

#![allow(dead_code, deprecated, unused_must_use, clippy::all)]

use livedrop_client as client;
use livedrop_proto as proto;

/// A value of any type. Nothing here is run.
fn given<T>() -> T {
    unreachable!("it is only compiled")
}

macro_rules! implements {
    ($type:ty: $($bounds:tt)*) => {{
        fn check<T: $($bounds)*>() {}
        check::<$type>();
    }};
}

async fn client() {
    use client::{
        Answer, Attempt, Client, Endpoint, Endpoints, Error, Event, Events, IdempotencyKey, NotAnEndpoint, Policy,
        Refusal,
    };
    Answer::<u8> {
        body: given::<u8>(),
        index: given::<Option<u64>>(),
        node: given::<Option<String>>(),
        replayed: given::<bool>(),
        etag: given::<Option<String>>(),
    };
    implements!(Answer::<u8>: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: Result<proto::rest::accounts::Account, Error> =
        Client::create_account(given::<&Client>(), given::<&proto::rest::accounts::CreateAccount>()).await;
    let _: Result<proto::rest::accounts::Session, Error> =
        Client::sign_in(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<proto::rest::accounts::Session, Error> = Client::refresh(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::sign_out(given::<&Client>()).await;
    let _: Result<(), Error> = Client::sign_out_everywhere(given::<&Client>()).await;
    let _: Result<(), Error> = Client::change_password(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<proto::rest::accounts::Account, Error> = Client::me(given::<&Client>()).await;
    let _: Result<proto::rest::accounts::Jwks, Error> = Client::signing_keys(given::<&Client>()).await;
    let _: Result<(), Error> = Client::follow(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::unfollow(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::creators::Creator, Error> = Client::creator(given::<&Client>(), given::<&str>()).await;
    let _: Result<bool, Error> = Client::follows(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::follows::Followed>, Error> =
        Client::following(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::list::List<proto::rest::follows::Followed>, Error> =
        Client::followers(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::follows::ImportedFollowers, Error> =
        Client::import_followers(given::<&Client>(), given::<&proto::rest::follows::ImportFollowers>()).await;
    let _: Result<proto::rest::admin::ImportedAccounts, Error> =
        Client::import_accounts(given::<&Client>(), given::<&proto::rest::admin::ImportAccounts>()).await;
    let _: Result<proto::rest::admin::ImportedAccounts, Error> = Client::import_verified_accounts(
        given::<&Client>(),
        given::<&proto::rest::admin::ImportAccounts>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::list::List<proto::rest::notifications::Notification>, Error> =
        Client::notifications(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<(), Error> = Client::read_notifications(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::notifications::Preferences, Error> =
        Client::notification_preferences(given::<&Client>()).await;
    let _: Result<proto::rest::notifications::Preferences, Error> =
        Client::set_notification_preferences(given::<&Client>(), given::<&proto::rest::notifications::Preferences>())
            .await;
    let _: Result<proto::rest::list::List<proto::rest::admin::AdminAccount>, Error> =
        Client::accounts(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::admin::AdminAccount, Error> = Client::account(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::admin::AdminAccount, Error> =
        Client::set_role(given::<&Client>(), given::<&str>(), given::<proto::rest::accounts::Role>()).await;
    let _: Result<(), Error> = Client::set_password(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::sign_out_account(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::admin::AdminAccount, Error> =
        Client::set_disabled(given::<&Client>(), given::<&str>(), given::<bool>()).await;
    let _: Result<(), Error> = Client::close_any_account(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::remove_second_factor_of(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::admin::SigningKeys, Error> = Client::keys(given::<&Client>()).await;
    let _: Result<proto::rest::admin::SigningKey, Error> = Client::rotate_key(given::<&Client>()).await;
    let _: Result<(), Error> = Client::revoke_key(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::drain(given::<&Client>(), given::<bool>()).await;
    let _: Result<proto::rest::admin::Happened, Error> = Client::happened(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::audit::AuditRecord>, Error> =
        Client::audit(given::<&Client>(), given::<&proto::rest::audit::ReadAudit>()).await;
    let _: Result<proto::rest::cluster::Cluster, Error> = Client::cluster(given::<&Client>()).await;
    let _: Result<proto::rest::admin::NodeStatus, Error> = Client::node_status(given::<&Client>()).await;
    let _: Result<proto::rest::admin::StateHash, Error> =
        Client::state_hash(given::<&Client>(), given::<Option<u64>>()).await;
    let _: Result<proto::rest::accounts::Account, Error> =
        Client::create_any_account(given::<&Client>(), given::<&proto::rest::admin::AdminCreateAccount>()).await;
    let _: Client = Client::new(given::<Endpoints>());
    let _: Client = Client::with_timeout(given::<Endpoints>(), given::<std::time::Duration>());
    let _: Client = Client::with_token(given::<&Client>(), given::<String>());
    let _: Result<Client, _> = Client::believing(given::<&Client>(), given::<&str>());
    let _: Client = Client::with_policy(given::<&Client>(), given::<client::retry::Policy>());
    let _: Client = Client::at(given::<&Client>(), given::<&Endpoint>());
    let _: &[Endpoint] = Client::endpoints(given::<&Client>());
    let _: Result<proto::rest::orders::Order, Error> =
        Client::set_address(given::<&Client>(), given::<&str>(), given::<&proto::rest::delivery::Address>()).await;
    let _: Result<Option<proto::rest::delivery::Address>, Error> =
        Client::address(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::delivery::Shipment>, Error> =
        Client::ship_order(given::<&Client>(), given::<&str>(), given::<&proto::rest::delivery::NewShipment>()).await;
    let _: Result<proto::rest::list::List<proto::rest::delivery::Shipment>, Error> =
        Client::shipments(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::delivery::Receipt, Error> = Client::receipt(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::delivery::Parcel>, Error> =
        Client::parcels(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::delivery::ParcelsShipped, Error> =
        Client::ship_parcels(given::<&Client>(), given::<&str>(), given::<&proto::rest::delivery::ShipParcels>()).await;
    let _: Result<proto::rest::draws::DrawEntry, Error> =
        Client::enter_draw(given::<&Client>(), given::<&str>(), given::<&proto::rest::draws::EnterDraw>()).await;
    let _: Result<Option<proto::rest::draws::DrawEntry>, Error> =
        Client::draw_entry(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::leave_draw(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::draws::DrawProof, Error> = Client::draw_proof(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::hand_in_beacon(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::unlock_drop(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<proto::rest::draws::StockLedger, Error> =
        Client::stock_ledger(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::draws::Signed, Error> = Client::sold_out_statement(
        given::<&Client>(),
        given::<&proto::rest::orders::PlaceOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::create_drop(given::<&Client>(), given::<&proto::rest::drops::CreateDrop>()).await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::schedule_drop(given::<&Client>(), given::<&proto::rest::drops::NewDrop>()).await;
    let _: Result<Answer<proto::rest::drops::Drop>, Error> =
        Client::drop(given::<&Client>(), given::<&str>(), given::<Option<proto::rest::Consistency>>()).await;
    let _: Result<proto::rest::list::List<proto::rest::drops::Drop>, Error> =
        Client::drops(given::<&Client>(), given::<&proto::rest::drops::ListDrops>()).await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::edit_drop(given::<&Client>(), given::<&str>(), given::<&proto::rest::drops::EditDrop>()).await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::change_drop(given::<&Client>(), given::<&str>(), given::<&proto::rest::drops::ChangeDrop>()).await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::restock(given::<&Client>(), given::<&str>(), given::<&proto::rest::drops::Restock>()).await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::withdraw(given::<&Client>(), given::<&str>(), given::<&proto::rest::drops::Withdraw>()).await;
    let _: Result<proto::rest::drops::Drop, Error> =
        Client::delay_drop(given::<&Client>(), given::<&str>(), given::<&proto::rest::drops::DelayDrop>()).await;
    let _: Result<proto::rest::drops::Drop, Error> = Client::pause_drop(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::drops::Drop, Error> = Client::resume_drop(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::drops::Drop, Error> = Client::end_drop(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::drops::Drop, Error> = Client::cancel_drop(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::orders::Order>, Error> =
        Client::drop_orders(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::drops::DropStats, Error> = Client::drop_stats(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::waitlist::WaitlistPlace, Error> =
        Client::join_waitlist(given::<&Client>(), given::<&str>(), given::<&proto::rest::waitlist::JoinWaitlist>())
            .await;
    let _: Result<Option<proto::rest::waitlist::WaitlistPlace>, Error> =
        Client::waitlist_place(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::leave_waitlist(given::<&Client>(), given::<&str>()).await;
    let _: Events = Client::drop_events(given::<&Client>(), given::<&str>(), given::<Option<String>>());
    let _: Events = Client::events(given::<&Client>(), given::<Option<String>>());
    let _: Result<proto::rest::events::Events, Error> =
        Client::feed(given::<&Client>(), given::<&proto::rest::events::ListEvents>()).await;
    let _: Result<(), Error> = Client::verify_email(given::<&Client>()).await;
    let _: Result<(), Error> = Client::reset_password(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::set_new_password(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::request_sign_in_code(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::accounts::Session, Error> =
        Client::sign_in_by_code(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<proto::rest::messaging::Channels, Error> = Client::channels(given::<&Client>()).await;
    let _: Result<proto::rest::messaging::Channels, Error> =
        Client::set_channels(given::<&Client>(), given::<&proto::rest::messaging::Channels>()).await;
    let _: Result<proto::rest::list::List<proto::rest::messaging::PushDevice>, Error> =
        Client::push_devices(given::<&Client>()).await;
    let _: Result<proto::rest::list::List<proto::rest::messaging::PushTest>, Error> =
        Client::test_push(given::<&Client>()).await;
    let _: Result<proto::rest::messaging::PeopleInvited, Error> =
        Client::invite(given::<&Client>(), given::<&proto::rest::messaging::InvitePeople>()).await;
    let _: Result<proto::rest::messaging::InvitationCounts, Error> =
        Client::invitation_counts(given::<&Client>()).await;
    let _: Result<proto::rest::list::List<proto::rest::messaging::AlertCounts>, Error> =
        Client::alerts(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::messaging::AdminMail>, Error> =
        Client::mails(given::<&Client>(), given::<&proto::rest::messaging::ListMail>()).await;
    let _: Result<proto::rest::messaging::AdminMail, Error> =
        Client::resend_mail(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::messaging::MailTested, Error> =
        Client::test_mail(given::<&Client>(), given::<&str>()).await;
    let _: Result<Answer<proto::rest::webhooks::WebhookEndpoint>, Error> = Client::create_endpoint_with(
        given::<&Client>(),
        given::<&proto::rest::webhooks::NewWebhookEndpoint>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> = Client::place_order(
        given::<&Client>(),
        given::<&proto::rest::orders::PlaceOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> =
        Client::order(given::<&Client>(), given::<&str>(), given::<Option<proto::rest::Consistency>>()).await;
    let _: Result<Option<Answer<proto::rest::orders::Order>>, Error> =
        Client::find_order(given::<&Client>(), given::<&IdempotencyKey>()).await;
    let _: Result<proto::rest::list::List<proto::rest::orders::Order>, Error> =
        Client::my_orders(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::orders::Order, Error> = Client::cancel_order(given::<&Client>(), given::<&str>()).await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> = Client::pay_order(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::orders::PayOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> = Client::try_to_pay_order(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::orders::PayOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> = Client::refund_order(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::orders::RefundOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> = Client::request_refund(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::orders::RefundRequest>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::orders::Order>, Error> =
        Client::changed_order(given::<&Client>(), given::<&str>(), given::<std::time::Duration>()).await;
    let _: Result<proto::rest::list::List<proto::rest::payments::PaymentLine>, Error> =
        Client::payments(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::list::List<proto::rest::payments::Movement>, Error> =
        Client::payment_ledger(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::accounts::Account, Error> =
        Client::edit_me(given::<&Client>(), given::<&proto::rest::accounts::EditAccount>()).await;
    let _: Result<bool, Error> = Client::change_email(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::accounts::OpenSession>, Error> =
        Client::sessions(given::<&Client>()).await;
    let _: Result<(), Error> = Client::end_session(given::<&Client>(), given::<&str>()).await;
    let _: Result<Vec<u8>, Error> = Client::own_data(given::<&Client>()).await;
    let _: Result<(), Error> = Client::close_account(given::<&Client>()).await;
    let _: Result<proto::rest::list::List<proto::rest::api_keys::ApiKey>, Error> =
        Client::api_keys(given::<&Client>()).await;
    let _: Result<proto::rest::api_keys::ApiKey, Error> =
        Client::create_api_key(given::<&Client>(), given::<&proto::rest::api_keys::NewApiKey>()).await;
    let _: Result<(), Error> = Client::revoke_api_key(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::api_keys::Sites, Error> = Client::sites(given::<&Client>()).await;
    let _: Result<proto::rest::api_keys::Sites, Error> =
        Client::set_sites(given::<&Client>(), given::<&proto::rest::api_keys::Sites>()).await;
    let _: Result<proto::rest::passkeys::PasskeyChallenge, Error> = Client::passkey_challenge(given::<&Client>()).await;
    let _: Result<proto::rest::accounts::Session, Error> =
        Client::sign_in_by_passkey(given::<&Client>(), given::<&proto::rest::passkeys::PasskeyAnswer>()).await;
    let _: Result<proto::rest::accounts::Session, Error> =
        Client::second_factor(given::<&Client>(), given::<&proto::rest::passkeys::SecondFactor>()).await;
    let _: Result<proto::rest::passkeys::SignInMethods, Error> = Client::sign_in_methods(given::<&Client>()).await;
    let _: Result<proto::rest::passkeys::AppSecret, Error> = Client::new_app_secret(given::<&Client>()).await;
    let _: Result<(), Error> =
        Client::confirm_app(given::<&Client>(), given::<&proto::rest::passkeys::ConfirmApp>()).await;
    let _: Result<(), Error> = Client::require_second_factor(given::<&Client>(), given::<bool>()).await;
    let _: Result<(), Error> = Client::remove_passkey(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::pictures::Picture, Error> =
        Client::upload_picture(given::<&Client>(), given::<Vec<u8>>()).await;
    let _: Result<proto::rest::pictures::Profile, Error> = Client::profile(given::<&Client>()).await;
    let _: Result<proto::rest::pictures::Profile, Error> =
        Client::set_profile(given::<&Client>(), given::<&proto::rest::pictures::Profile>()).await;
    let _: Result<proto::rest::products::Product, Error> =
        Client::create_product(given::<&Client>(), given::<&proto::rest::products::CreateProduct>()).await;
    let _: Result<proto::rest::products::Product, Error> =
        Client::add_product(given::<&Client>(), given::<&proto::rest::products::NewProduct>()).await;
    let _: Result<Answer<proto::rest::products::Product>, Error> =
        Client::product(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::products::Product, Error> = Client::edit_product(
        given::<&Client>(),
        given::<&str>(),
        given::<&str>(),
        given::<&proto::rest::products::EditProduct>(),
    )
    .await;
    let _: Result<proto::rest::products::Product, Error> = Client::change_product(
        given::<&Client>(),
        given::<&str>(),
        given::<&str>(),
        given::<&proto::rest::products::ChangeProduct>(),
    )
    .await;
    let _: Result<(), Error> = Client::retire_product(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::products::Product>, Error> =
        Client::products(given::<&Client>(), given::<&proto::rest::products::ListProducts>()).await;
    let _: Result<Answer<proto::rest::search::SearchPage>, Error> =
        Client::search(given::<&Client>(), given::<&proto::rest::search::SearchProducts>()).await;
    let _: Result<Answer<proto::rest::search::SearchPage>, Error> = Client::search_also(
        given::<&Client>(),
        given::<&proto::rest::search::SearchProducts>(),
        given::<&proto::rest::search::SearchAlso>(),
    )
    .await;
    let _: Result<proto::rest::search::Suggestions, Error> = Client::suggest(given::<&Client>(), given::<&str>()).await;
    implements!(Client: Clone + Send + Sync + std::fmt::Debug);
    let _: String = Endpoint::authority(given::<&Endpoint>());
    let _: bool = Endpoint::is_plain(given::<&Endpoint>());
    implements!(Endpoint: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr);
    let _: Endpoints = Endpoints::new(given::<Vec<Endpoint>>());
    let _: &[Endpoint] = Endpoints::all(given::<&Endpoints>());
    implements!(Endpoints: Clone + Send + Sync + std::fmt::Debug + std::str::FromStr);
    NotAnEndpoint { text: given::<String>(), why: given::<String>() };
    implements!(NotAnEndpoint: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    Attempt { endpoint: given::<Endpoint>(), why: given::<String>() };
    implements!(Attempt: Clone + Send + Sync + std::fmt::Debug);
    match given::<Error>() {
        Error::Unreachable { .. } | Error::Refused { .. } | Error::Unanswered { .. } | Error::Unreadable { .. } => {}
    }
    Error::Unreachable { tried: given::<Vec<Attempt>>(), request_id: given::<String>() };
    Error::Refused { 0: given::<Box<Refusal>>() };
    Error::Unanswered { endpoint: given::<Endpoint>(), why: given::<String>(), request_id: given::<String>() };
    Error::Unreadable { endpoint: given::<Endpoint>(), why: given::<String>(), request_id: given::<String>() };
    let _: Option<&str> = Error::code(given::<&Error>());
    let _: Option<&str> = Error::ticket(given::<&Error>());
    let _: Option<u16> = Error::status(given::<&Error>());
    let _: Option<std::time::Duration> = Error::retry_after(given::<&Error>());
    let _: &str = Error::request_id(given::<&Error>());
    implements!(Error: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    Refusal {
        status: given::<u16>(),
        problem: given::<proto::rest::problem::Problem>(),
        retry_after: given::<Option<std::time::Duration>>(),
        endpoint: given::<Endpoint>(),
    };
    implements!(Refusal: Clone + Send + Sync + std::fmt::Debug);
    Event { id: given::<Option<String>>(), kind: given::<String>(), data: given::<serde_json::Value>() };
    implements!(Event: Clone + PartialEq + Send + Sync + std::fmt::Debug);
    let _: Result<(), Error> = Events::connect(given::<&mut Events>()).await;
    let _: Result<Event, Error> = Events::next(given::<&mut Events>()).await;
    let _: Option<&str> = Events::after(given::<&Events>());
    implements!(Events: Send);
    let _: IdempotencyKey = IdempotencyKey::random();
    let _: &str = IdempotencyKey::as_str(given::<&IdempotencyKey>());
    implements!(IdempotencyKey: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr);
    Policy {
        attempts: given::<u32>(),
        first_pause: given::<std::time::Duration>(),
        longest_pause: given::<std::time::Duration>(),
        patience: given::<std::time::Duration>(),
    };
    let _: Policy = Policy::never();
    let _: std::time::Duration = Policy::pause(given::<&Policy>(), given::<u32>());
    implements!(Policy: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
}

async fn client_peer_client() {
    use client::peer_client::{Bearer, Certificates, OperateError, Peers, Wire};
    given::<Wire>();
    match given::<OperateError>() {
        OperateError::Address { .. }
        | OperateError::Token { .. }
        | OperateError::Certificates { .. }
        | OperateError::Refused { .. } => {}
    }
    OperateError::Address { address: given::<String>() };
    OperateError::Certificates { 0: given::<String>() };
    OperateError::Refused { address: given::<String>(), status: given::<Box<tonic::Status>>() };
    let _: tonic::Code = OperateError::code(given::<&OperateError>());
    implements!(OperateError: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    implements!(Bearer: Clone + Send + Sync);
    Certificates { authority: given::<String>(), certificate: given::<String>(), key: given::<_>() };
    implements!(Certificates: Clone + Send + Sync);
    let _: Result<Peers, OperateError> = Peers::new(given::<&[String]>(), given::<&[_]>());
    let _: Result<Peers, OperateError> = Peers::secured(given::<&[String]>(), given::<&Certificates>());
    let _: Result<u8, OperateError> = Peers::ask(
        given::<&Peers>(),
        given::<fn(client::peer_client::Wire) -> std::future::Ready<Result<u8, tonic::Status>>>(),
    )
    .await;
    implements!(Peers: Send + Sync);
}

async fn client_retry() {
    use client::retry::{Failure, Policy, Repeat, again, leaves_open};
    Policy {
        attempts: given::<u32>(),
        first_pause: given::<std::time::Duration>(),
        longest_pause: given::<std::time::Duration>(),
        patience: given::<std::time::Duration>(),
    };
    let _: Policy = Policy::never();
    let _: std::time::Duration = Policy::pause(given::<&Policy>(), given::<u32>());
    implements!(Policy: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    match given::<Repeat>() {
        Repeat::Safe { .. } | Repeat::Unsafe { .. } => {}
    }
    implements!(Repeat: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    match given::<Failure>() {
        Failure::NotSent { .. } | Failure::Lost { .. } | Failure::Answered { .. } => {}
    }
    Failure::Answered { status: given::<u16>(), code: given::<&str>() };
    let _: Failure = Failure::of(given::<&client::Error>());
    implements!(Failure: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: bool = again(given::<Repeat>(), given::<Failure>());
    let _: bool = leaves_open(given::<Failure>());
}

async fn proto() {
    use proto::PEER_PROTOCOL;
    let _: u32 = PEER_PROTOCOL;
}

async fn proto_admin() {
    use proto::admin::{
        AddressKeyList, Detail, FollowerStatus, HelloRequest, HelloResponse, MemberStatus, Moment, Picture,
        PictureRequest, PictureStored, RecallRequest, RecallResponse, StateHashRequest, StateHashResponse,
        StatusRequest, StatusResponse,
    };
    HelloRequest { cluster_id: given::<String>(), node_id: given::<u64>(), incarnation: given::<bytes::Bytes>() };
    implements!(HelloRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    HelloResponse {
        cluster_id: given::<String>(),
        node_id: given::<u64>(),
        incarnation: given::<bytes::Bytes>(),
        registered: given::<bytes::Bytes>(),
        removed: given::<bool>(),
    };
    implements!(HelloResponse: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    StateHashRequest { index: given::<u64>() };
    implements!(StateHashRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    StateHashResponse { hash: given::<bytes::Bytes>(), applied_index: given::<u64>() };
    implements!(StateHashResponse: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    StatusRequest {};
    implements!(StatusRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    MemberStatus { peer: given::<String>(), http: given::<String>(), voter: given::<bool>() };
    implements!(MemberStatus: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    FollowerStatus {
        matched_index: given::<Option<u64>>(),
        lag: given::<u64>(),
        heartbeat_age_ms: given::<Option<u64>>(),
    };
    let _: u64 = FollowerStatus::matched_index(given::<&FollowerStatus>());
    let _: u64 = FollowerStatus::heartbeat_age_ms(given::<&FollowerStatus>());
    implements!(FollowerStatus: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    StatusResponse {
        node_id: given::<u64>(),
        version: given::<String>(),
        term: given::<u64>(),
        leader: given::<u64>(),
        role: given::<String>(),
        last_log_index: given::<Option<u64>>(),
        committed_index: given::<Option<u64>>(),
        applied_index: given::<Option<u64>>(),
        snapshot_index: given::<Option<u64>>(),
        purged_index: given::<Option<u64>>(),
        members: given::<std::collections::BTreeMap<u64, MemberStatus>>(),
        followers: given::<std::collections::BTreeMap<u64, FollowerStatus>>(),
        quorum_age_ms: given::<Option<u64>>(),
        incarnation: given::<bytes::Bytes>(),
        voted_for: given::<u64>(),
        disk_full: given::<bool>(),
        disk_slow: given::<bool>(),
        rules: given::<u32>(),
        disk_free_bytes: given::<u64>(),
    };
    let _: u64 = StatusResponse::last_log_index(given::<&StatusResponse>());
    let _: u64 = StatusResponse::committed_index(given::<&StatusResponse>());
    let _: u64 = StatusResponse::applied_index(given::<&StatusResponse>());
    let _: u64 = StatusResponse::snapshot_index(given::<&StatusResponse>());
    let _: u64 = StatusResponse::purged_index(given::<&StatusResponse>());
    let _: u64 = StatusResponse::quorum_age_ms(given::<&StatusResponse>());
    implements!(StatusResponse: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    RecallRequest { request_id: given::<String>() };
    implements!(RecallRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Moment {
        at_micros: given::<u64>(),
        name: given::<String>(),
        level: given::<String>(),
        took_micros: given::<Option<u64>>(),
        failed: given::<bool>(),
        trace_id: given::<bytes::Bytes>(),
        span_id: given::<u64>(),
        parent_id: given::<u64>(),
        details: given::<Vec<Detail>>(),
    };
    let _: u64 = Moment::took_micros(given::<&Moment>());
    implements!(Moment: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    Detail { name: given::<String>(), value: given::<String>() };
    implements!(Detail: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    RecallResponse { moments: given::<Vec<Moment>>() };
    implements!(RecallResponse: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    AddressKeyList { text: given::<String>() };
    implements!(AddressKeyList: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Picture { id: given::<bytes::Bytes>(), content: given::<bytes::Bytes>() };
    implements!(Picture: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    PictureStored {};
    implements!(PictureStored: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    PictureRequest { id: given::<bytes::Bytes>() };
    implements!(PictureRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_backup() {
    use proto::backup::{
        AddressKeysRequest, AddressKeysResponse, FilePart, PictureFile, PicturesRequest, SnapshotRequest,
        SnapshotResponse, TakeRequest,
    };
    TakeRequest {};
    implements!(TakeRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    FilePart { bytes: given::<bytes::Bytes>() };
    implements!(FilePart: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    SnapshotRequest {};
    implements!(SnapshotRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    SnapshotResponse { index: given::<u64>(), bytes: given::<u64>(), hash: given::<bytes::Bytes>() };
    implements!(SnapshotResponse: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    AddressKeysRequest {};
    implements!(AddressKeysRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    AddressKeysResponse { text: given::<String>() };
    implements!(AddressKeysResponse: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    PicturesRequest { known: given::<bytes::Bytes>() };
    implements!(PicturesRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    PictureFile { id: given::<bytes::Bytes>(), content: given::<bytes::Bytes>(), in_bucket: given::<u64>() };
    implements!(PictureFile: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_backup_backup_client() {
    use proto::backup::backup_client::BackupClient;
    let _: Result<tonic::Response<tonic::Streaming<proto::backup::FilePart>>, tonic::Status> =
        BackupClient::<client::peer_client::Wire>::take(
            given::<&mut BackupClient<client::peer_client::Wire>>(),
            given::<proto::backup::TakeRequest>(),
        )
        .await;
    let _: Result<tonic::Response<proto::backup::SnapshotResponse>, tonic::Status> =
        BackupClient::<client::peer_client::Wire>::snapshot(
            given::<&mut BackupClient<client::peer_client::Wire>>(),
            given::<proto::backup::SnapshotRequest>(),
        )
        .await;
    let _: Result<tonic::Response<proto::backup::AddressKeysResponse>, tonic::Status> =
        BackupClient::<client::peer_client::Wire>::address_keys(
            given::<&mut BackupClient<client::peer_client::Wire>>(),
            given::<proto::backup::AddressKeysRequest>(),
        )
        .await;
    let _: Result<tonic::Response<tonic::Streaming<proto::backup::PictureFile>>, tonic::Status> =
        BackupClient::<client::peer_client::Wire>::pictures(
            given::<&mut BackupClient<client::peer_client::Wire>>(),
            given::<proto::backup::PicturesRequest>(),
        )
        .await;
}

async fn proto_backup_file() {
    use proto::backup_file::{BackupFileError, Decoder, Encoder, FORMAT, Manifest, Part, read};
    let _: Decoder = Decoder::new();
    let _: Result<(), BackupFileError> = Decoder::push(given::<&mut Decoder>(), given::<&[u8]>(), given::<&mut _>());
    let _: Result<Manifest, BackupFileError> = Decoder::finish(given::<Decoder>());
    implements!(Decoder: Default + Send + Sync + std::fmt::Debug);
    match given::<Part>() {
        Part::Manifest { .. } | Part::Content { .. } => {}
    }
    Part::Manifest { 0: given::<&Manifest>() };
    Part::Content { 0: given::<&[u8]>() };
    implements!(Part: Send + Sync + std::fmt::Debug);
    let _: Result<Manifest, BackupFileError> =
        read(given::<&[u8]>(), given::<Option<&str>>(), given::<fn(Part) -> Result<(), BackupFileError>>());
    let _: (Encoder, bytes::Bytes) = Encoder::begin(given::<&Manifest>());
    let _: bytes::Bytes = Encoder::part(given::<&mut Encoder>(), given::<&[u8]>());
    let _: bytes::Bytes = Encoder::finish(given::<Encoder>());
    implements!(Encoder: Send + Sync + std::fmt::Debug);
    Manifest {
        format: given::<u32>(),
        cluster_id: given::<String>(),
        node_id: given::<u64>(),
        index: given::<u64>(),
        term: given::<u64>(),
        leader_id: given::<u64>(),
        taken_at: given::<String>(),
        state_hash: given::<String>(),
        state_bytes: given::<u64>(),
        files: given::<u64>(),
        version: given::<String>(),
    };
    implements!(Manifest: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u32 = FORMAT;
    match given::<BackupFileError>() {
        BackupFileError::NotABackup { .. }
        | BackupFileError::UnsupportedFormat { .. }
        | BackupFileError::Damaged { .. }
        | BackupFileError::Truncated { .. }
        | BackupFileError::ClusterMismatch { .. }
        | BackupFileError::Read { .. }
        | BackupFileError::Rejected { .. } => {}
    }
    BackupFileError::UnsupportedFormat { found: given::<u32>() };
    BackupFileError::Damaged { 0: given::<String>() };
    BackupFileError::Truncated { 0: given::<u64>() };
    BackupFileError::ClusterMismatch { found: given::<String>(), expected: given::<String>() };
    BackupFileError::Read { 0: given::<std::io::Error>() };
    BackupFileError::Rejected { 0: given::<String>() };
    implements!(BackupFileError: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

async fn proto_beacon() {
    use proto::beacon::{
        DEMO_KEY, DEMO_SECRET, QUICKNET_KEY, QUICKNET_URL, from_hex, public_key, quicknet_time, sign, verify,
    };
    let _: [u8; 96] = QUICKNET_KEY;
    let _: &str = QUICKNET_URL;
    let _: u64 = DEMO_SECRET;
    let _: [u8; 96] = DEMO_KEY;
    let _: u64 = quicknet_time(given::<u64>());
    let _: bool = verify(given::<&[u8; 96]>(), given::<u64>(), given::<&[u8; 48]>());
    let _: [u8; 48] = sign(given::<u64>(), given::<u64>());
    let _: [u8; 96] = public_key(given::<u64>());
    let _: Option<[u8; 32]> = from_hex(given::<&str>());
}

async fn proto_forward() {
    use proto::forward::{Answer, Answered, Batch, Refused, Traced, Unknown};
    Batch {
        sequence: given::<u64>(),
        remaining_ms: given::<u64>(),
        requests: given::<Vec<bytes::Bytes>>(),
        traced: given::<Vec<Traced>>(),
    };
    implements!(Batch: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    Traced { request: given::<u32>(), trace_id: given::<bytes::Bytes>(), span_id: given::<u64>() };
    implements!(Traced: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Answered { outcomes: given::<Vec<bytes::Bytes>>() };
    implements!(Answered: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Refused { reason: given::<i32>(), leader: given::<u64>() };
    let _: proto::forward::refused::Reason = Refused::reason(given::<&Refused>());
    let _: () = Refused::set_reason(given::<&mut Refused>(), given::<proto::forward::refused::Reason>());
    implements!(Refused: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Unknown {};
    implements!(Unknown: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Answer { sequence: given::<u64>(), result: given::<Option<proto::forward::answer::Result>>() };
    implements!(Answer: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_forward_answer() {
    use proto::forward::answer::Result;
    match given::<Result>() {
        Result::Answered { .. } | Result::Refused { .. } | Result::Unknown { .. } => {}
    }
    Result::Answered { 0: given::<proto::forward::Answered>() };
    Result::Refused { 0: given::<proto::forward::Refused>() };
    Result::Unknown { 0: given::<proto::forward::Unknown>() };
    implements!(Result: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_forward_refused() {
    use proto::forward::refused::Reason;
    match given::<Reason>() {
        Reason::Unspecified { .. }
        | Reason::NotLeader { .. }
        | Reason::NoQuorum { .. }
        | Reason::Overloaded { .. }
        | Reason::Expired { .. }
        | Reason::Stopping { .. }
        | Reason::TooLarge { .. } => {}
    }
    let _: bool = Reason::is_valid(given::<i32>());
    let _: Option<Reason> = Reason::from_i32(given::<i32>());
    let _: &'static str = Reason::as_str_name(given::<&Reason>());
    let _: Option<Reason> = Reason::from_str_name(given::<&str>());
    implements!(Reason: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_input() {
    use proto::input::{
        InputError, Size, display_email, email_variants, find_time_zone, format_day, format_percent, format_timestamp,
        is_displayable, moment_to_type, moment_with_zone, normalize_char, normalize_email, parse_amount, parse_count,
        parse_day, parse_image_url, parse_link, parse_percent, parse_ships_to, parse_sizes, parse_timestamp,
        trim_invisible, zone,
    };
    let _: String = display_email(given::<&str>());
    let _: Vec<String> = email_variants(given::<&str>());
    let _: Result<String, InputError> = normalize_email(given::<&str>());
    let _: bool = is_displayable(given::<&str>());
    let _: Result<String, InputError> = parse_image_url(given::<&str>());
    let _: Result<String, InputError> = parse_link(given::<&str>());
    let _: String = format_percent(given::<u32>());
    let _: Result<proto::rest::Money, InputError> = parse_amount(given::<&str>(), given::<&str>());
    let _: Result<u64, InputError> = parse_count(given::<&str>());
    let _: Result<u32, InputError> = parse_percent(given::<&str>());
    Size { name: given::<String>(), stock: given::<u64>() };
    implements!(Size: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: Result<Vec<Size>, InputError> = parse_sizes(given::<&str>());
    let _: String = format_day(given::<u32>());
    let _: Result<u32, InputError> = parse_day(given::<&str>());
    let _: Result<Vec<proto::rest::delivery::Destination>, InputError> =
        parse_ships_to(given::<&str>(), given::<&str>());
    let _: Option<jiff::tz::TimeZone> = find_time_zone(given::<&str>());
    let _: String = format_timestamp(given::<jiff::Timestamp>(), given::<&str>());
    let _: String = moment_to_type(given::<jiff::Timestamp>(), given::<&str>());
    let _: String = moment_with_zone(given::<jiff::Timestamp>(), given::<&str>());
    let _: Result<jiff::Timestamp, InputError> = parse_timestamp(given::<&str>(), given::<Option<&str>>());
    let _: Option<String> = zone(given::<&str>());
    let _: InputError = InputError::new(given::<String>());
    let _: u8 = InputError::translated(
        given::<&InputError>(),
        given::<fn(&'static str) -> u8>(),
        given::<fn(u8, &'static str, String) -> u8>(),
    );
    implements!(InputError: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    let _: &str = trim_invisible(given::<&str>());
    let _: char = normalize_char(given::<char>());
}

async fn proto_input_country() {
    use proto::input::country::{EU, OTHER, all, name};
    let _: &str = OTHER;
    let _: [&str; 27] = EU;
    let _: Option<&'static str> = name(given::<&str>());
    let _: Option<(&'static str, &'static str)> = all().next();
}

async fn proto_input_file() {
    use proto::input::file::{
        ACCOUNT_COLUMNS, EncodingChoice, EncodingHint, Entry, EntryLocation, FOLLOWER_COLUMNS, ImportFile,
        ListedProduct, PARCEL_COLUMNS, PEOPLE_COLUMNS, PRODUCT_COLUMNS, Record, UPLOAD_ROWS_MAX, excel_rows,
        parcels_csv, quoted_cell, text,
    };
    let _: &[&[&str]] = ACCOUNT_COLUMNS;
    let _: &[&[&str]] = FOLLOWER_COLUMNS;
    EncodingChoice { is_certain: given::<bool>(), encodings: given::<Vec<(&'static str, String)>>() };
    implements!(EncodingChoice: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    EncodingHint { name: given::<Option<&str>>(), languages: given::<Option<&str>>() };
    implements!(EncodingHint: Clone + Copy + Default + Send + Sync + std::fmt::Debug);
    let _: &[&[&str]] = PARCEL_COLUMNS;
    let _: Vec<u8> = excel_rows(given::<&[u8]>(), given::<bool>());
    let _: String = parcels_csv(given::<&str>(), given::<&[proto::rest::delivery::Parcel]>(), given::<bool>());
    let _: String = quoted_cell(given::<&str>());
    let _: &[&[&str]] = PEOPLE_COLUMNS;
    ListedProduct { id: given::<Option<String>>(), product: given::<proto::rest::products::CreateProduct>() };
    implements!(ListedProduct: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: &[&[&str]] = PRODUCT_COLUMNS;
    let _: usize = UPLOAD_ROWS_MAX;
    let _: Result<String, proto::input::InputError> = text(given::<Vec<u8>>());
    let _: Option<Entry<proto::rest::admin::ImportedAccount>> =
        ImportFile::accounts(given::<&ImportFile>(), given::<proto::rest::accounts::Role>()).next();
    let _: Option<Entry<String>> = ImportFile::followers(given::<&ImportFile>()).next();
    let _: Result<EncodingChoice, proto::input::InputError> =
        ImportFile::encodings(given::<Vec<u8>>(), given::<EncodingHint>(), given::<&[&[&str]]>());
    let _: Option<Entry<Option<proto::rest::delivery::NewParcel>>> = ImportFile::parcels(given::<&ImportFile>()).next();
    let _: Option<Entry<Option<String>>> = ImportFile::people(given::<&ImportFile>()).next();
    let _: Vec<Entry<ListedProduct>> = ImportFile::products(given::<&ImportFile>(), given::<Option<&str>>());
    let _: bool = ImportFile::names_currencies(given::<&ImportFile>());
    let _: Result<ImportFile, proto::input::InputError> = ImportFile::read(given::<Vec<u8>>(), given::<&[&[&str]]>());
    let _: Result<ImportFile, proto::input::InputError> =
        ImportFile::read_in(given::<Vec<u8>>(), given::<EncodingHint>(), given::<&[&[&str]]>());
    let _: Result<ImportFile, proto::input::InputError> =
        ImportFile::read_upload(given::<Vec<u8>>(), given::<EncodingHint>(), given::<&[&[&str]]>());
    let _: Option<&'static str> = ImportFile::guessed_encoding(given::<&ImportFile>());
    let _: usize = ImportFile::total_length(given::<&ImportFile>());
    let _: bool = ImportFile::has_column(given::<&ImportFile>(), given::<&[&str]>());
    let _: Box<_> = ImportFile::records(given::<&ImportFile>());
    implements!(ImportFile: Send + Sync);
    match given::<EntryLocation>() {
        EntryLocation::Line { .. } | EntryLocation::Entry { .. } => {}
    }
    EntryLocation::Line { 0: given::<u64>() };
    EntryLocation::Entry { 0: given::<u64>() };
    implements!(EntryLocation: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display);
    Entry::<u8> {
        location: given::<EntryLocation>(),
        position: given::<usize>(),
        result: given::<Result<u8, proto::input::InputError>>(),
    };
    let _: Entry<u8> =
        Entry::<u8>::and_then(given::<Entry<u8>>(), given::<fn(u8) -> Result<u8, proto::input::InputError>>());
    implements!(Entry::<u8>: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    implements!(Record: Clone + Send + Sync + std::fmt::Debug);
}

async fn proto_join() {
    use proto::join::{EnterRequest, EnterResponse, LookRequest, LookResponse};
    LookRequest { node_id: given::<u64>(), secret: given::<bytes::Bytes>() };
    implements!(LookRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    LookResponse {
        cluster_id: given::<String>(),
        peer: given::<String>(),
        http: given::<String>(),
        peers: given::<Vec<String>>(),
    };
    implements!(LookResponse: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    EnterRequest {
        cluster_id: given::<String>(),
        node_id: given::<u64>(),
        secret: given::<bytes::Bytes>(),
        incarnation: given::<bytes::Bytes>(),
        peer: given::<String>(),
        http: given::<String>(),
    };
    implements!(EnterRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    EnterResponse { leader: given::<u64>() };
    implements!(EnterResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_limits() {
    use proto::limits::{Grant, GuessRequest, GuessResponse, LeaseRequest, LeaseResponse, Subject, Want};
    Subject { policy: given::<u32>(), name: given::<bytes::Bytes>() };
    implements!(Subject: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Want {
        subject: given::<Option<Subject>>(),
        wanted: given::<u32>(),
        owed: given::<u32>(),
        returned: given::<u32>(),
    };
    implements!(Want: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    LeaseRequest { wants: given::<Vec<Want>>() };
    implements!(LeaseRequest: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    Grant { granted: given::<u32>(), left: given::<u32>(), empty_ms: given::<u32>() };
    implements!(Grant: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    LeaseResponse { grants: given::<Vec<Grant>>() };
    implements!(LeaseResponse: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    GuessRequest { step: given::<i32>(), subject: given::<Option<Subject>>() };
    let _: proto::limits::guess_request::Step = GuessRequest::step(given::<&GuessRequest>());
    let _: () = GuessRequest::set_step(given::<&mut GuessRequest>(), given::<proto::limits::guess_request::Step>());
    implements!(GuessRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    GuessResponse { wait_ms: given::<u64>() };
    implements!(GuessResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_limits_guess_request() {
    use proto::limits::guess_request::Step;
    match given::<Step>() {
        Step::Unspecified { .. }
        | Step::Begin { .. }
        | Step::Right { .. }
        | Step::Dropped { .. }
        | Step::Look { .. }
        | Step::Wrong { .. } => {}
    }
    let _: bool = Step::is_valid(given::<i32>());
    let _: Option<Step> = Step::from_i32(given::<i32>());
    let _: &'static str = Step::as_str_name(given::<&Step>());
    let _: Option<Step> = Step::from_str_name(given::<&str>());
    implements!(Step: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_operate() {
    use proto::operate::{
        AddRequest, Invitation, InviteRequest, Member, MembersRequest, MembersResponse, Progress, PromoteRequest,
        RemoveRequest, ReplaceRequest, TransferLeaderRequest,
    };
    MembersRequest {};
    implements!(MembersRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    MembersResponse {
        cluster_id: given::<String>(),
        leader: given::<u64>(),
        term: given::<u64>(),
        members: given::<Vec<Member>>(),
        under_way: given::<String>(),
    };
    implements!(MembersResponse: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    Member {
        id: given::<u64>(),
        role: given::<String>(),
        peer: given::<String>(),
        http: given::<String>(),
        lag: given::<Option<u64>>(),
        silent_ms: given::<Option<u64>>(),
        to_vote: given::<bool>(),
    };
    let _: u64 = Member::lag(given::<&Member>());
    let _: u64 = Member::silent_ms(given::<&Member>());
    implements!(Member: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    InviteRequest {
        peer: given::<String>(),
        http: given::<String>(),
        to_vote: given::<bool>(),
        lives_ms: given::<u64>(),
        node_id: given::<u64>(),
    };
    implements!(InviteRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Invitation {
        node_id: given::<u64>(),
        token: given::<String>(),
        expires_ms: given::<u64>(),
        peers: given::<Vec<String>>(),
        cluster_id: given::<String>(),
    };
    implements!(Invitation: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    AddRequest { peer: given::<String>(), http: given::<String>(), learner: given::<bool>(), node_id: given::<u64>() };
    implements!(AddRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    PromoteRequest { node_id: given::<u64>() };
    implements!(PromoteRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    RemoveRequest { node_id: given::<u64>(), force: given::<bool>() };
    implements!(RemoveRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    ReplaceRequest { old: given::<u64>(), peer: given::<String>(), http: given::<String>(), node_id: given::<u64>() };
    implements!(ReplaceRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    TransferLeaderRequest { to: given::<u64>() };
    implements!(TransferLeaderRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Progress {
        text: given::<String>(),
        node_id: given::<u64>(),
        invitation: given::<Option<Invitation>>(),
        elapsed_ms: given::<u64>(),
        done: given::<bool>(),
    };
    implements!(Progress: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_operate_operate_client() {
    use proto::operate::operate_client::OperateClient;
    let _: Result<tonic::Response<proto::operate::MembersResponse>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::members(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::MembersRequest>(),
        )
        .await;
    let _: Result<tonic::Response<proto::operate::Invitation>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::invite(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::InviteRequest>(),
        )
        .await;
    let _: Result<tonic::Response<tonic::Streaming<proto::operate::Progress>>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::add(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::AddRequest>(),
        )
        .await;
    let _: Result<tonic::Response<tonic::Streaming<proto::operate::Progress>>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::promote(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::PromoteRequest>(),
        )
        .await;
    let _: Result<tonic::Response<tonic::Streaming<proto::operate::Progress>>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::remove(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::RemoveRequest>(),
        )
        .await;
    let _: Result<tonic::Response<tonic::Streaming<proto::operate::Progress>>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::replace(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::ReplaceRequest>(),
        )
        .await;
    let _: Result<tonic::Response<tonic::Streaming<proto::operate::Progress>>, tonic::Status> =
        OperateClient::<client::peer_client::Wire>::transfer_leader(
            given::<&mut OperateClient<client::peer_client::Wire>>(),
            given::<proto::operate::TransferLeaderRequest>(),
        )
        .await;
}

async fn proto_proof() {
    use proto::proof::{ProofError, check_draw, check_ledger, find_entry};
    match given::<ProofError>() {
        ProofError::Root { .. }
        | ProofError::Beacon { .. }
        | ProofError::Order { .. }
        | ProofError::Sums { .. }
        | ProofError::Statement { .. }
        | ProofError::LeftOut { .. } => {}
    }
    ProofError::Sums { line: given::<usize>() };
    implements!(ProofError: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    let _: Result<Vec<&str>, ProofError> = check_draw(given::<&proto::rest::draws::DrawProof>());
    let _: Result<&str, ProofError> =
        find_entry(given::<&proto::rest::draws::DrawProof>(), given::<&proto::rest::draws::Statement>());
    let _: Result<(), ProofError> = check_ledger(given::<&proto::rest::draws::StockLedger>());
}

async fn proto_raft() {
    use proto::raft::{
        AppendRequest, AppendResponse, Blank, Entry, LogId, Matched, Member, Membership, ReadIndexRequest,
        ReadIndexResponse, SnapshotHeader, SnapshotPart, SnapshotResponse, StoredMembership, TransferLeaderRequest,
        TransferLeaderResponse, Vote, VoteRequest, VoteResponse, Voters,
    };
    Vote { term: given::<u64>(), node_id: given::<u64>(), committed: given::<bool>() };
    implements!(Vote: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    LogId { term: given::<u64>(), node_id: given::<u64>(), index: given::<u64>() };
    implements!(LogId: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Member { peer: given::<String>(), http: given::<String>() };
    implements!(Member: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Voters { node_ids: given::<Vec<u64>>() };
    implements!(Voters: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Membership { configs: given::<Vec<Voters>>(), nodes: given::<std::collections::BTreeMap<u64, Member>>() };
    implements!(Membership: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    StoredMembership { log_id: given::<Option<LogId>>(), membership: given::<Option<Membership>>() };
    implements!(StoredMembership: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    Blank {};
    implements!(Blank: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    Entry { log_id: given::<Option<LogId>>(), payload: given::<Option<proto::raft::entry::Payload>>() };
    implements!(Entry: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    AppendRequest {
        vote: given::<Option<Vote>>(),
        prev_log_id: given::<Option<LogId>>(),
        leader_commit: given::<Option<LogId>>(),
        entries: given::<Vec<Entry>>(),
    };
    implements!(AppendRequest: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    Matched { log_id: given::<Option<LogId>>() };
    implements!(Matched: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    AppendResponse { result: given::<Option<proto::raft::append_response::Result>>() };
    implements!(AppendResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    VoteRequest {
        vote: given::<Option<Vote>>(),
        last_log_id: given::<Option<LogId>>(),
        leadership_transfer: given::<bool>(),
    };
    implements!(VoteRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    VoteResponse { vote: given::<Option<Vote>>(), granted: given::<bool>(), last_log_id: given::<Option<LogId>>() };
    implements!(VoteResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    TransferLeaderRequest {
        from_leader: given::<Option<Vote>>(),
        to_node_id: given::<u64>(),
        last_log_id: given::<Option<LogId>>(),
    };
    implements!(TransferLeaderRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    TransferLeaderResponse { result: given::<Option<proto::raft::transfer_leader_response::Result>>() };
    implements!(TransferLeaderResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    SnapshotHeader {
        vote: given::<Option<Vote>>(),
        last_log_id: given::<Option<LogId>>(),
        last_membership: given::<Option<StoredMembership>>(),
    };
    implements!(SnapshotHeader: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    SnapshotPart { part: given::<Option<proto::raft::snapshot_part::Part>>() };
    implements!(SnapshotPart: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
    SnapshotResponse { vote: given::<Option<Vote>>() };
    implements!(SnapshotResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    ReadIndexRequest { remaining_ms: given::<u64>() };
    implements!(ReadIndexRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    ReadIndexResponse { result: given::<Option<proto::raft::read_index_response::Result>>() };
    implements!(ReadIndexResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_raft_append_response() {
    use proto::raft::append_response::Result;
    match given::<Result>() {
        Result::Matched { .. } | Result::Conflict { .. } | Result::HigherVote { .. } => {}
    }
    Result::Matched { 0: given::<proto::raft::Matched>() };
    Result::Conflict { 0: given::<proto::raft::LogId>() };
    Result::HigherVote { 0: given::<proto::raft::Vote>() };
    implements!(Result: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_raft_entry() {
    use proto::raft::entry::Payload;
    match given::<Payload>() {
        Payload::Blank { .. } | Payload::Command { .. } | Payload::Membership { .. } => {}
    }
    Payload::Blank { 0: given::<proto::raft::Blank>() };
    Payload::Command { 0: given::<bytes::Bytes>() };
    Payload::Membership { 0: given::<proto::raft::Membership>() };
    implements!(Payload: Clone + PartialEq + Send + Sync + std::fmt::Debug);
}

async fn proto_raft_read_index_response() {
    use proto::raft::read_index_response::{NoQuorum, NotLeader, Result};
    NotLeader { leader: given::<u64>() };
    implements!(NotLeader: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    NoQuorum {};
    implements!(NoQuorum: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    match given::<Result>() {
        Result::Index { .. } | Result::NotLeader { .. } | Result::NoQuorum { .. } => {}
    }
    Result::Index { 0: given::<u64>() };
    Result::NotLeader { 0: given::<NotLeader>() };
    Result::NoQuorum { 0: given::<NoQuorum>() };
    implements!(Result: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_raft_snapshot_part() {
    use proto::raft::snapshot_part::Part;
    match given::<Part>() {
        Part::Header { .. } | Part::Chunk { .. } => {}
    }
    Part::Header { 0: given::<proto::raft::SnapshotHeader>() };
    Part::Chunk { 0: given::<bytes::Bytes>() };
    implements!(Part: Clone + PartialEq + Send + Sync + std::fmt::Debug);
}

async fn proto_raft_transfer_leader_response() {
    use proto::raft::transfer_leader_response::{Accepted, LogNotFlushed, Result, VoteChanged};
    Accepted {};
    implements!(Accepted: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    VoteChanged { expected: given::<Option<proto::raft::Vote>>(), actual: given::<Option<proto::raft::Vote>>() };
    implements!(VoteChanged: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    LogNotFlushed { expected: given::<Option<proto::raft::LogId>>(), actual: given::<Option<proto::raft::LogId>>() };
    implements!(LogNotFlushed: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    match given::<Result>() {
        Result::Accepted { .. } | Result::VoteChanged { .. } | Result::LogNotFlushed { .. } => {}
    }
    Result::Accepted { 0: given::<Accepted>() };
    Result::VoteChanged { 0: given::<VoteChanged>() };
    Result::LogNotFlushed { 0: given::<LogNotFlushed>() };
    implements!(Result: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_rest() {
    use proto::rest::{
        Consistency, IDEMPOTENCY_KEY_HEADER, INDEX_HEADER, LEADER_HEADER, List, MIN_INDEX_HEADER, Money, NODE_HEADER,
        Problem, REPLAYED_HEADER, REQUEST_ID_HEADER, Wide,
    };
    List::<u8> { items: given::<Vec<u8>>(), has_more: given::<bool>(), next_cursor: given::<Option<String>>() };
    implements!(List::<u8>: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Problem {
        kind: given::<String>(),
        title: given::<String>(),
        status: given::<u16>(),
        detail: given::<String>(),
        code: given::<String>(),
        request_id: given::<String>(),
        errors: given::<Vec<proto::rest::problem::FieldError>>(),
        opens_at: given::<Option<String>>(),
        violated_policies: given::<Vec<String>>(),
        ticket: given::<Option<String>>(),
    };
    implements!(Problem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Wide { 0: given::<u64>() };
    implements!(Wide: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::fmt::Display + std::hash::Hash);
    let _: &str = INDEX_HEADER;
    let _: &str = MIN_INDEX_HEADER;
    let _: &str = NODE_HEADER;
    let _: &str = LEADER_HEADER;
    let _: &str = REQUEST_ID_HEADER;
    let _: &str = IDEMPOTENCY_KEY_HEADER;
    let _: &str = REPLAYED_HEADER;
    Money { amount: given::<u64>(), currency: given::<String>() };
    let _: String = Money::decimal(given::<&Money>());
    implements!(Money: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<Consistency>() {
        Consistency::Linearizable { .. } | Consistency::Local { .. } => {}
    }
    implements!(Consistency: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_accounts() {
    use proto::rest::accounts::{
        Account, ChangePassword, CreateAccount, EditAccount, Jwk, Jwks, NewEmail, OpenSession, PublicRole, Refresh,
        Role, Session, SignIn,
    };
    match given::<Role>() {
        Role::Buyer { .. } | Role::Creator { .. } | Role::Operator { .. } => {}
    }
    implements!(Role: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<PublicRole>() {
        PublicRole::Buyer { .. } | PublicRole::Creator { .. } => {}
    }
    implements!(PublicRole: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    CreateAccount {
        email: given::<String>(),
        password: given::<String>(),
        display_name: given::<String>(),
        role: given::<PublicRole>(),
    };
    implements!(CreateAccount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Account {
        id: given::<String>(),
        email: given::<String>(),
        display_name: given::<String>(),
        role: given::<Role>(),
        created_at: given::<String>(),
        email_verified_at: given::<Option<String>>(),
        language: given::<Option<String>>(),
    };
    implements!(Account: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    EditAccount { display_name: given::<Option<String>>(), language: given::<Option<String>>() };
    implements!(EditAccount: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewEmail { email: given::<String>() };
    implements!(NewEmail: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SignIn { email: given::<String>(), password: given::<String>() };
    implements!(SignIn: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Refresh { refresh_token: given::<String>() };
    implements!(Refresh: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ChangePassword { current_password: given::<String>(), new_password: given::<String>() };
    implements!(ChangePassword: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Session {
        access_token: given::<String>(),
        refresh_token: given::<String>(),
        token_type: given::<String>(),
        expires_in: given::<u64>(),
        account: given::<Account>(),
    };
    implements!(Session: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    OpenSession {
        id: given::<String>(),
        device: given::<String>(),
        opened_at: given::<String>(),
        last_used_at: given::<String>(),
        current: given::<bool>(),
    };
    implements!(OpenSession: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Jwks { keys: given::<Vec<Jwk>>() };
    implements!(Jwks: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Jwk {
        kty: given::<String>(),
        crv: given::<String>(),
        kid: given::<String>(),
        alg: given::<String>(),
        usage: given::<String>(),
        x: given::<String>(),
    };
    implements!(Jwk: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_admin() {
    use proto::rest::admin::{
        AdminAccount, AdminCreateAccount, Changed, FollowerLag, Happened, IMPORT_MAX, ImportAccounts, ImportedAccount,
        ImportedAccounts, Member, MemberState, Moment, MomentKind, NodeStatus, Nodes, ReadHash, SetPassword, SetRole,
        SigningKey, SigningKeys, StateHash,
    };
    let _: usize = IMPORT_MAX;
    NodeStatus {
        id: given::<String>(),
        cluster_id: given::<String>(),
        role: given::<proto::rest::cluster::NodeRole>(),
        term: given::<proto::rest::Wide>(),
        leader: given::<Option<String>>(),
        voters: given::<Vec<String>>(),
        learners: given::<Vec<String>>(),
        http: given::<String>(),
        peer: given::<String>(),
        committed_index: given::<proto::rest::Wide>(),
        applied_index: given::<proto::rest::Wide>(),
        last_log_index: given::<proto::rest::Wide>(),
        purged_index: given::<Option<proto::rest::Wide>>(),
        snapshot_index: given::<Option<proto::rest::Wide>>(),
        followers: given::<Vec<FollowerLag>>(),
        version: given::<String>(),
        uptime_seconds: given::<u64>(),
        alarms: given::<Vec<String>>(),
        disk_free_bytes: given::<Option<u64>>(),
        disk_bytes: given::<Option<u64>>(),
        snapshot_age_seconds: given::<Option<u64>>(),
        certificate_expires_at: given::<Option<String>>(),
    };
    implements!(NodeStatus: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Nodes { nodes: given::<Vec<Member>>() };
    implements!(Nodes: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Member {
        id: given::<String>(),
        role: given::<proto::rest::cluster::NodeRole>(),
        http: given::<String>(),
        said: given::<Option<MemberState>>(),
    };
    implements!(Member: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    MemberState {
        term: given::<proto::rest::Wide>(),
        committed_index: given::<proto::rest::Wide>(),
        applied_index: given::<proto::rest::Wide>(),
        lag: given::<proto::rest::Wide>(),
        snapshot_index: given::<Option<proto::rest::Wide>>(),
        version: given::<String>(),
        disk_free_bytes: given::<Option<u64>>(),
        disk_full: given::<bool>(),
        disk_slow: given::<bool>(),
    };
    implements!(MemberState: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Changed { said: given::<String>() };
    implements!(Changed: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    FollowerLag {
        id: given::<String>(),
        matched_index: given::<Option<proto::rest::Wide>>(),
        lag: given::<proto::rest::Wide>(),
    };
    implements!(FollowerLag: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ReadHash { index: given::<Option<u64>>() };
    implements!(ReadHash: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    StateHash { index: given::<proto::rest::Wide>(), hash: given::<String>() };
    implements!(StateHash: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AdminCreateAccount {
        email: given::<String>(),
        password: given::<String>(),
        display_name: given::<String>(),
        role: given::<proto::rest::accounts::Role>(),
    };
    implements!(AdminCreateAccount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AdminAccount {
        id: given::<String>(),
        email: given::<String>(),
        display_name: given::<String>(),
        role: given::<proto::rest::accounts::Role>(),
        created_at: given::<String>(),
        disabled_at: given::<Option<String>>(),
        closed_at: given::<Option<String>>(),
    };
    implements!(AdminAccount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SetRole { role: given::<proto::rest::accounts::Role>() };
    implements!(SetRole: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SetPassword { password: given::<String>() };
    implements!(SetPassword: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SigningKey {
        id: given::<String>(),
        signs: given::<bool>(),
        added_at: given::<Option<String>>(),
        retires_at: given::<Option<String>>(),
    };
    implements!(SigningKey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SigningKeys { keys: given::<Vec<SigningKey>>() };
    implements!(SigningKeys: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ImportAccounts { accounts: given::<Vec<ImportedAccount>>() };
    implements!(ImportAccounts: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ImportedAccount {
        id: given::<Option<String>>(),
        email: given::<String>(),
        display_name: given::<String>(),
        role: given::<proto::rest::accounts::Role>(),
        password_hash: given::<Option<String>>(),
    };
    implements!(ImportedAccount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ImportedAccounts { added: given::<u32>(), taken: given::<u32>() };
    implements!(ImportedAccounts: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Happened { moments: given::<Vec<Moment>>(), silent: given::<Vec<String>>() };
    implements!(Happened: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Moment {
        at: given::<String>(),
        node: given::<String>(),
        kind: given::<MomentKind>(),
        name: given::<String>(),
        level: given::<Option<String>>(),
        took_micros: given::<Option<u64>>(),
        failed: given::<bool>(),
        trace_id: given::<Option<String>>(),
        span_id: given::<Option<String>>(),
        parent_id: given::<Option<String>>(),
        details: given::<std::collections::BTreeMap<String, String>>(),
    };
    implements!(Moment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<MomentKind>() {
        MomentKind::Line { .. } | MomentKind::Span { .. } => {}
    }
    implements!(MomentKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_api_keys() {
    use proto::rest::api_keys::{ApiKey, KeySite, NewApiKey, Right, Sites};
    match given::<Right>() {
        Right::Read { .. } | Right::Buy { .. } | Right::Sell { .. } | Right::Fulfil { .. } => {}
    }
    implements!(Right: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewApiKey {
        name: given::<Option<String>>(),
        rights: given::<Vec<Right>>(),
        expires_in_days: given::<Option<u32>>(),
        per_minute: given::<Option<u32>>(),
        site: given::<Option<KeySite>>(),
    };
    implements!(NewApiKey: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    KeySite { creator_id: given::<String>(), origin: given::<String>() };
    implements!(KeySite: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ApiKey {
        id: given::<String>(),
        name: given::<String>(),
        rights: given::<Vec<Right>>(),
        per_minute: given::<u32>(),
        created_at: given::<String>(),
        expires_at: given::<Option<String>>(),
        last_used_at: given::<Option<String>>(),
        creator_id: given::<Option<String>>(),
        key: given::<Option<String>>(),
    };
    implements!(ApiKey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Sites { origins: given::<Vec<String>>() };
    implements!(Sites: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_audit() {
    use proto::rest::audit::{AuditRecord, ReadAudit};
    ReadAudit {
        limit: given::<Option<u32>>(),
        cursor: given::<Option<String>>(),
        after: given::<Option<u64>>(),
        actor: given::<Option<String>>(),
        subject: given::<Option<String>>(),
        consistency: given::<Option<proto::rest::Consistency>>(),
    };
    implements!(ReadAudit: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AuditRecord {
        number: given::<proto::rest::Wide>(),
        at: given::<String>(),
        at_ms: given::<u64>(),
        log_index: given::<proto::rest::Wide>(),
        request_id: given::<String>(),
        actor: given::<String>(),
        action: given::<String>(),
        subject: given::<String>(),
        detail: given::<String>(),
        previous: given::<String>(),
        hash: given::<String>(),
    };
    let _: Vec<u8> = AuditRecord::hashed(given::<&AuditRecord>());
    implements!(AuditRecord: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_cluster() {
    use proto::rest::cluster::{Cluster, ClusterNode, NodeRole};
    match given::<NodeRole>() {
        NodeRole::Leader { .. } | NodeRole::Follower { .. } | NodeRole::Learner { .. } => {}
    }
    implements!(NodeRole: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    Cluster {
        cluster_id: given::<String>(),
        term: given::<proto::rest::Wide>(),
        leader: given::<Option<String>>(),
        rules: given::<u32>(),
        nodes: given::<Vec<ClusterNode>>(),
    };
    implements!(Cluster: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ClusterNode {
        id: given::<String>(),
        role: given::<NodeRole>(),
        http: given::<String>(),
        peer: given::<String>(),
        applied_index: given::<Option<proto::rest::Wide>>(),
        reachable: given::<bool>(),
        version: given::<Option<String>>(),
    };
    implements!(ClusterNode: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_creators() {
    use proto::rest::creators::Creator;
    Creator {
        id: given::<String>(),
        display_name: given::<String>(),
        follower_count: given::<u64>(),
        created_at: given::<String>(),
        text: given::<Option<String>>(),
        links: given::<Vec<String>>(),
        picture: given::<Option<String>>(),
        sites: given::<Vec<String>>(),
    };
    implements!(Creator: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_delivery() {
    use proto::rest::delivery::{
        Address, Destination, NewParcel, NewShipment, Parcel, ParcelError, ParcelsShipped, Receipt, ShipParcels,
        Shipment,
    };
    Address {
        name: given::<String>(),
        line1: given::<String>(),
        line2: given::<Option<String>>(),
        postal_code: given::<String>(),
        city: given::<String>(),
        region: given::<Option<String>>(),
        country: given::<String>(),
    };
    implements!(Address: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Destination {
        country: given::<String>(),
        postage: given::<proto::rest::Money>(),
        tax_percent: given::<Option<String>>(),
    };
    implements!(Destination: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewShipment { carrier: given::<String>(), number: given::<Option<String>>(), link: given::<Option<String>>() };
    implements!(NewShipment: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Shipment {
        carrier: given::<String>(),
        number: given::<Option<String>>(),
        link: given::<Option<String>>(),
        sent_at: given::<String>(),
    };
    implements!(Shipment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ShipParcels { parcels: given::<Vec<NewParcel>>() };
    implements!(ShipParcels: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewParcel {
        order_id: given::<String>(),
        carrier: given::<String>(),
        number: given::<Option<String>>(),
        link: given::<Option<String>>(),
    };
    implements!(NewParcel: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ParcelsShipped {
        shipped: given::<u32>(),
        known: given::<u32>(),
        skipped: given::<u32>(),
        failed: given::<Vec<ParcelError>>(),
        encoding: given::<Option<String>>(),
    };
    implements!(ParcelsShipped: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ParcelError { place: given::<String>(), order_id: given::<Option<String>>(), detail: given::<String>() };
    implements!(ParcelError: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Parcel {
        order_id: given::<String>(),
        sku: given::<String>(),
        quantity: given::<u32>(),
        ordered_at: given::<String>(),
        address: given::<Option<Address>>(),
    };
    implements!(Parcel: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Receipt {
        order_id: given::<String>(),
        seller: given::<String>(),
        product: given::<String>(),
        sku: given::<String>(),
        quantity: given::<u32>(),
        unit_price: given::<proto::rest::Money>(),
        postage: given::<Option<proto::rest::Money>>(),
        amount: given::<proto::rest::Money>(),
        refunded: given::<proto::rest::Money>(),
        paid_at: given::<String>(),
        time_zone: given::<String>(),
        tax_percent: given::<Option<String>>(),
        tax: given::<Option<proto::rest::Money>>(),
    };
    implements!(Receipt: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_draws() {
    use proto::rest::draws::{
        BeaconName, DrawEntry, DrawProof, DrawStatus, DropDraw, DropMode, EnterDraw, HandIn, LatePurchase, Moment,
        ReadLatePurchase, Signed, Statement, StatementKind, StockLedger, Unlock,
    };
    match given::<DropMode>() {
        DropMode::FirstCome { .. } | DropMode::Draw { .. } => {}
    }
    implements!(DropMode: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<DrawStatus>() {
        DrawStatus::Open { .. } | DrawStatus::Closed { .. } | DrawStatus::Drawn { .. } | DrawStatus::Failed { .. } => {}
    }
    implements!(DrawStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<BeaconName>() {
        BeaconName::Quicknet { .. } | BeaconName::Demo { .. } | BeaconName::Other { .. } => {}
    }
    implements!(BeaconName: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DropDraw {
        status: given::<DrawStatus>(),
        draw_at: given::<String>(),
        round: given::<u64>(),
        round_at: given::<String>(),
        beacon: given::<BeaconName>(),
        entrants: given::<u64>(),
        left_out: given::<u64>(),
        verified: given::<u64>(),
        returning: given::<u64>(),
        root: given::<Option<String>>(),
        failed_because: given::<Option<String>>(),
    };
    implements!(DropDraw: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    EnterDraw { sku: given::<Option<String>>(), quantity: given::<Option<u32>>() };
    implements!(EnterDraw: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DrawEntry {
        drop_id: given::<String>(),
        alias: given::<String>(),
        sku: given::<String>(),
        quantity: given::<u32>(),
        standing: given::<String>(),
        place: given::<Option<u64>>(),
        statement: given::<Option<String>>(),
    };
    implements!(DrawEntry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DrawProof {
        drop_id: given::<String>(),
        closed_at: given::<String>(),
        public_key: given::<String>(),
        round: given::<u64>(),
        skus: given::<Vec<String>>(),
        root: given::<String>(),
        signature: given::<Option<String>>(),
        statement: given::<String>(),
        statement_key: given::<String>(),
        entries: given::<Vec<String>>(),
    };
    implements!(DrawProof: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    HandIn { signature: given::<String>() };
    implements!(HandIn: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    StockLedger {
        drop_id: given::<String>(),
        through: given::<proto::rest::Wide>(),
        skus: given::<Vec<String>>(),
        items: given::<Vec<proto::rest::drops::Item>>(),
        set_aside: given::<u64>(),
        lines: given::<Vec<String>>(),
        root: given::<String>(),
        statement: given::<String>(),
        statement_key: given::<String>(),
    };
    implements!(StockLedger: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Unlock { code: given::<String>() };
    implements!(Unlock: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<StatementKind>() {
        StatementKind::Entry { .. }
        | StatementKind::SoldOut { .. }
        | StatementKind::Draw { .. }
        | StatementKind::Ledger { .. } => {}
    }
    implements!(StatementKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Statement {
        iss: given::<String>(),
        kind: given::<StatementKind>(),
        drop_id: given::<String>(),
        log_index: given::<proto::rest::Wide>(),
        at: given::<Option<String>>(),
        sku: given::<Option<String>>(),
        quantity: given::<Option<u32>>(),
        alias: given::<Option<String>>(),
        root: given::<Option<String>>(),
    };
    implements!(Statement: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Signed { token: given::<String>(), statement: given::<Statement>() };
    implements!(Signed: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ReadLatePurchase { statement: given::<String>() };
    implements!(ReadLatePurchase: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    LatePurchase {
        asked: given::<Moment>(),
        last: given::<Option<Moment>>(),
        given_back: given::<u64>(),
        offered: given::<u64>(),
        has_more: given::<bool>(),
    };
    implements!(LatePurchase: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Moment { log_index: given::<proto::rest::Wide>(), at: given::<Option<String>>() };
    implements!(Moment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_drops() {
    use proto::rest::drops::{
        ChangeDrop, CreateDrop, DEFAULT_SKU, DelayDrop, Drop, DropAccess, DropProduct, DropStage, DropStats,
        DropStatus, EditDrop, Item, ListDrops, NewDrop, NewItem, Restock, SalesMinute, Withdraw,
    };
    let _: &str = DEFAULT_SKU;
    match given::<DropStatus>() {
        DropStatus::Upcoming { .. }
        | DropStatus::Live { .. }
        | DropStatus::Paused { .. }
        | DropStatus::SoldOut { .. }
        | DropStatus::Ended { .. }
        | DropStatus::Cancelled { .. } => {}
    }
    implements!(DropStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    match given::<DropStage>() {
        DropStage::Upcoming { .. } | DropStage::Live { .. } | DropStage::Ended { .. } => {}
    }
    implements!(DropStage: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    CreateDrop {
        product_id: given::<String>(),
        starts_at: given::<Option<String>>(),
        ends_at: given::<Option<String>>(),
        items: given::<Option<Vec<NewItem>>>(),
        stock: given::<Option<u64>>(),
        per_customer_limit: given::<u32>(),
        hold_seconds: given::<Option<u32>>(),
        low_stock_threshold: given::<u64>(),
    };
    implements!(CreateDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewDrop {
        product_id: given::<String>(),
        starts_at: given::<Option<String>>(),
        ends_at: given::<Option<String>>(),
        items: given::<Option<Vec<NewItem>>>(),
        stock: given::<Option<u64>>(),
        per_customer_limit: given::<u32>(),
        hold_seconds: given::<Option<u32>>(),
        low_stock_threshold: given::<u64>(),
        ships_to: given::<Option<Vec<proto::rest::delivery::Destination>>>(),
        ships_by: given::<Option<String>>(),
        tax_percent: given::<Option<String>>(),
        seller: given::<Option<String>>(),
        offer_seconds: given::<Option<u32>>(),
        verified_email: given::<Option<bool>>(),
        mode: given::<Option<proto::rest::draws::DropMode>>(),
        draw_at: given::<Option<String>>(),
        access_code: given::<Option<String>>(),
        followers_since: given::<Option<String>>(),
    };
    implements!(NewDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewItem { sku: given::<String>(), stock: given::<u64>() };
    implements!(NewItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    EditDrop {
        starts_at: given::<Option<String>>(),
        ends_at: given::<Option<String>>(),
        items: given::<Option<Vec<NewItem>>>(),
        per_customer_limit: given::<Option<u32>>(),
        hold_seconds: given::<Option<u32>>(),
        low_stock_threshold: given::<Option<u64>>(),
    };
    implements!(EditDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ChangeDrop {
        starts_at: given::<Option<String>>(),
        ends_at: given::<Option<String>>(),
        items: given::<Option<Vec<NewItem>>>(),
        per_customer_limit: given::<Option<u32>>(),
        hold_seconds: given::<Option<u32>>(),
        low_stock_threshold: given::<Option<u64>>(),
        ships_to: given::<Option<Vec<proto::rest::delivery::Destination>>>(),
        ships_by: given::<Option<String>>(),
        tax_percent: given::<Option<String>>(),
        seller: given::<Option<String>>(),
        offer_seconds: given::<Option<u32>>(),
        verified_email: given::<Option<bool>>(),
        access_code: given::<Option<String>>(),
        followers_since: given::<Option<String>>(),
    };
    implements!(ChangeDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Restock { sku: given::<Option<String>>(), quantity: given::<u64>() };
    implements!(Restock: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Withdraw { sku: given::<Option<String>>(), quantity: given::<u64>() };
    implements!(Withdraw: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DelayDrop { ships_by: given::<String>(), reason: given::<String>() };
    implements!(DelayDrop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Drop {
        id: given::<String>(),
        product: given::<DropProduct>(),
        creator_id: given::<String>(),
        status: given::<DropStatus>(),
        starts_at: given::<String>(),
        ends_at: given::<Option<String>>(),
        items: given::<Vec<Item>>(),
        per_customer_limit: given::<u32>(),
        hold_seconds: given::<u32>(),
        low_stock_threshold: given::<u64>(),
        time_zone: given::<Option<String>>(),
        created_at: given::<String>(),
        ships_to: given::<Vec<proto::rest::delivery::Destination>>(),
        ships_by: given::<Option<String>>(),
        delay_reason: given::<Option<String>>(),
        tax_percent: given::<Option<String>>(),
        seller: given::<Option<String>>(),
        offer_seconds: given::<Option<u32>>(),
        verified_email: given::<Option<bool>>(),
        draw: given::<Option<proto::rest::draws::DropDraw>>(),
        set_aside: given::<Option<u64>>(),
        access: given::<Option<DropAccess>>(),
        server_time: given::<String>(),
    };
    implements!(Drop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DropAccess { code: given::<bool>(), followers_since: given::<Option<String>>() };
    implements!(DropAccess: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DropProduct {
        id: given::<String>(),
        name: given::<String>(),
        image_url: given::<Option<String>>(),
        price: given::<proto::rest::Money>(),
        pictures: given::<Vec<String>>(),
    };
    implements!(DropProduct: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Item {
        sku: given::<String>(),
        stock: given::<u64>(),
        available: given::<u64>(),
        held: given::<u64>(),
        sold: given::<u64>(),
    };
    implements!(Item: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DropStats {
        drop_id: given::<String>(),
        items: given::<Vec<Item>>(),
        waiting: given::<u64>(),
        confirmed_orders: given::<u64>(),
        failed_orders: given::<u64>(),
        expired_orders: given::<u64>(),
        cancelled_orders: given::<u64>(),
        refunded_orders: given::<u64>(),
        confirmed_units: given::<u64>(),
        refunded_units: given::<u64>(),
        revenue: given::<Vec<proto::rest::Money>>(),
        refunded: given::<Vec<proto::rest::Money>>(),
        hold_conversion: given::<Option<f64>>(),
        per_minute: given::<Vec<SalesMinute>>(),
    };
    implements!(DropStats: Clone + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SalesMinute {
        minute: given::<String>(),
        orders: given::<u64>(),
        units: given::<u64>(),
        revenue: given::<proto::rest::Money>(),
    };
    implements!(SalesMinute: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ListDrops {
        status: given::<Option<DropStage>>(),
        creator_id: given::<Option<String>>(),
        limit: given::<Option<u32>>(),
        cursor: given::<Option<String>>(),
        consistency: given::<Option<proto::rest::Consistency>>(),
    };
    implements!(ListDrops: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_events() {
    use proto::rest::events::{Events, FollowEvents, LAST_EVENT_ID_HEADER, ListEvents, MEDIA_TYPE, PAGE_MAX};
    let _: &str = MEDIA_TYPE;
    let _: &str = LAST_EVENT_ID_HEADER;
    let _: u32 = PAGE_MAX;
    FollowEvents { last_event_id: given::<Option<String>>() };
    implements!(FollowEvents: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ListEvents { after: given::<Option<String>>(), limit: given::<Option<u32>>() };
    implements!(ListEvents: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Events {
        items: given::<Vec<serde_json::Value>>(),
        has_more: given::<bool>(),
        next_after: given::<String>(),
        oldest_index: given::<proto::rest::Wide>(),
    };
    implements!(Events: Clone + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_follows() {
    use proto::rest::follows::{Followed, IMPORT_MAX, ImportFollowers, ImportedFollowers, ReadFollowing};
    let _: usize = IMPORT_MAX;
    Followed { id: given::<String>(), display_name: given::<Option<String>>(), followed_at: given::<String>() };
    implements!(Followed: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ReadFollowing { consistency: given::<Option<proto::rest::Consistency>>() };
    implements!(ReadFollowing: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ImportFollowers { creator_id: given::<String>(), followers: given::<Vec<String>>() };
    implements!(ImportFollowers: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ImportedFollowers {
        added: given::<u32>(),
        already: given::<u32>(),
        unknown: given::<u32>(),
        refused: given::<u32>(),
    };
    implements!(ImportedFollowers: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_list() {
    use proto::rest::list::{LIMIT_DEFAULT, LIMIT_MAX, List, Page};
    let _: u32 = LIMIT_DEFAULT;
    let _: u32 = LIMIT_MAX;
    List::<u8> { items: given::<Vec<u8>>(), has_more: given::<bool>(), next_cursor: given::<Option<String>>() };
    implements!(List::<u8>: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Page {
        limit: given::<Option<u32>>(),
        cursor: given::<Option<String>>(),
        consistency: given::<Option<proto::rest::Consistency>>(),
    };
    implements!(Page: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_messaging() {
    use proto::rest::messaging::{
        AdminMail, AlertCounts, AnswerInvitation, Channels, Invitation, InvitationCounts, InvitationError,
        InvitePeople, ListMail, MailRequest, MailState, MailTested, NewPassword, OutboxMail, PeopleInvited, PushDevice,
        PushKey, PushKeys, PushSubscription, PushTest, SignInByCode, TestMail,
    };
    MailRequest { email: given::<String>() };
    implements!(MailRequest: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewPassword { new_password: given::<String>() };
    implements!(NewPassword: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SignInByCode { email: given::<String>(), code: given::<String>() };
    implements!(SignInByCode: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Channels { mail: given::<Vec<String>>(), push: given::<Vec<String>>() };
    implements!(Channels: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PushSubscription {
        endpoint: given::<String>(),
        expiration_time: given::<Option<f64>>(),
        keys: given::<PushKeys>(),
    };
    implements!(PushSubscription: Clone + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PushDevice { endpoint: given::<String>(), added_at: given::<String>() };
    implements!(PushDevice: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PushKeys { p256dh: given::<String>(), auth: given::<String>() };
    implements!(PushKeys: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PushKey { key: given::<String>() };
    implements!(PushKey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PushTest { service: given::<String>(), delivered: given::<bool>(), detail: given::<String>() };
    implements!(PushTest: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    InvitePeople { people: given::<Vec<String>>() };
    implements!(InvitePeople: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PeopleInvited {
        invited: given::<u32>(),
        known: given::<u32>(),
        skipped: given::<u32>(),
        failed: given::<Vec<InvitationError>>(),
        encoding: given::<Option<String>>(),
    };
    implements!(PeopleInvited: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    InvitationError { place: given::<String>(), detail: given::<String>() };
    implements!(InvitationError: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    InvitationCounts { asked: given::<u64>(), accepted: given::<u64>(), declined: given::<u64>() };
    implements!(InvitationCounts: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Invitation {
        creator_id: given::<String>(),
        creator: given::<String>(),
        email: given::<String>(),
        needs_name: given::<bool>(),
    };
    implements!(Invitation: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AnswerInvitation { accept: given::<bool>(), display_name: given::<Option<String>>() };
    implements!(AnswerInvitation: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AlertCounts {
        kind: given::<String>(),
        channel: given::<String>(),
        sent: given::<u64>(),
        failed: given::<u64>(),
        unknown: given::<u64>(),
        done: given::<bool>(),
    };
    implements!(AlertCounts: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AdminMail {
        id: given::<String>(),
        kind: given::<String>(),
        state: given::<MailState>(),
        account_id: given::<String>(),
        order_id: given::<Option<String>>(),
        tries: given::<u32>(),
        created_at: given::<String>(),
        next_try_at: given::<Option<String>>(),
        answer: given::<Option<String>>(),
    };
    implements!(AdminMail: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<MailState>() {
        MailState::Pending { .. }
        | MailState::Sending { .. }
        | MailState::Sent { .. }
        | MailState::Failed { .. }
        | MailState::Unknown { .. }
        | MailState::Dropped { .. } => {}
    }
    implements!(MailState: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ListMail { state: given::<Option<MailState>>(), limit: given::<Option<u32>>(), cursor: given::<Option<String>>() };
    implements!(ListMail: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    TestMail { to: given::<String>() };
    implements!(TestMail: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    MailTested { accepted: given::<bool>(), answer: given::<String>() };
    implements!(MailTested: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    OutboxMail {
        id: given::<String>(),
        to: given::<String>(),
        subject: given::<String>(),
        text: given::<String>(),
        link: given::<Option<String>>(),
        sent_at: given::<String>(),
    };
    implements!(OutboxMail: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_money() {
    use proto::rest::money::minor_digits;
    let _: u32 = minor_digits(given::<&str>());
}

async fn proto_rest_notifications() {
    use proto::rest::notifications::{MarkRead, Notification, Preferences};
    Notification {
        id: given::<String>(),
        kind: given::<String>(),
        drop_id: given::<String>(),
        order_id: given::<Option<String>>(),
        creator_id: given::<Option<String>>(),
        created_at: given::<String>(),
        read: given::<bool>(),
        reason: given::<Option<String>>(),
    };
    implements!(Notification: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    MarkRead { through: given::<String>() };
    implements!(MarkRead: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Preferences { muted_creators: given::<Vec<String>>(), types_off: given::<Vec<String>>() };
    implements!(Preferences: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_orders() {
    use proto::rest::orders::{
        Dispute, FindOrder, HowToPay, Order, OrderShipping, OrderStatus, PayOrder, Payment, PaymentStatus, PlaceOrder,
        ReadOrder, Refund, RefundOrder, RefundRequest,
    };
    PlaceOrder {
        drop_id: given::<String>(),
        sku: given::<Option<String>>(),
        quantity: given::<u32>(),
        payment_method: given::<Option<String>>(),
    };
    implements!(PlaceOrder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PayOrder { payment_method: given::<String>() };
    implements!(PayOrder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    HowToPay { hold_on_decline: given::<Option<bool>>() };
    implements!(HowToPay: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    RefundOrder { amount: given::<Option<u64>>(), restock: given::<bool>() };
    implements!(RefundOrder: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    RefundRequest { amount: given::<Option<u64>>(), restock: given::<bool>(), units: given::<Option<u32>>() };
    implements!(RefundRequest: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<OrderStatus>() {
        OrderStatus::Reserved { .. }
        | OrderStatus::Confirmed { .. }
        | OrderStatus::Cancelled { .. }
        | OrderStatus::Expired { .. }
        | OrderStatus::Paying { .. }
        | OrderStatus::Failed { .. }
        | OrderStatus::Refunding { .. }
        | OrderStatus::Refunded { .. } => {}
    }
    implements!(OrderStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    match given::<PaymentStatus>() {
        PaymentStatus::Processing { .. }
        | PaymentStatus::RequiresAction { .. }
        | PaymentStatus::Cancelling { .. }
        | PaymentStatus::Charged { .. }
        | PaymentStatus::NotCharged { .. } => {}
    }
    implements!(PaymentStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    match given::<Dispute>() {
        Dispute::Open { .. } | Dispute::Won { .. } | Dispute::Lost { .. } => {}
    }
    implements!(Dispute: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    Payment {
        status: given::<PaymentStatus>(),
        method: given::<String>(),
        declined: given::<Option<String>>(),
        redirect_url: given::<Option<String>>(),
        refunded: given::<proto::rest::Money>(),
        refunds: given::<Vec<Refund>>(),
        dispute: given::<Option<Dispute>>(),
        client_secret: given::<Option<String>>(),
    };
    implements!(Payment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Refund {
        number: given::<u32>(),
        amount: given::<proto::rest::Money>(),
        requested_at: given::<String>(),
        done_at: given::<Option<String>>(),
    };
    implements!(Refund: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    OrderShipping {
        country: given::<Option<String>>(),
        postage: given::<proto::rest::Money>(),
        shipped_at: given::<Option<String>>(),
    };
    implements!(OrderShipping: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Order {
        id: given::<String>(),
        drop_id: given::<String>(),
        product_id: given::<String>(),
        buyer_id: given::<String>(),
        sku: given::<String>(),
        quantity: given::<u32>(),
        unit_price: given::<proto::rest::Money>(),
        amount: given::<proto::rest::Money>(),
        status: given::<OrderStatus>(),
        created_at: given::<String>(),
        hold_expires_at: given::<String>(),
        log_index: given::<proto::rest::Wide>(),
        payment: given::<Option<Payment>>(),
        refunded_units: given::<Option<u32>>(),
        shipping: given::<Option<OrderShipping>>(),
    };
    implements!(Order: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    FindOrder { idempotency_key: given::<String>(), consistency: given::<Option<proto::rest::Consistency>>() };
    implements!(FindOrder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ReadOrder { wait: given::<Option<String>>(), consistency: given::<Option<proto::rest::Consistency>>() };
    implements!(ReadOrder: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_passkeys() {
    use proto::rest::passkeys::{
        AppSecret, Assertion, Attestation, ConfirmApp, NewPasskey, NewPasskeyAnswer, NewPasskeyChallenge, Passkey,
        PasskeyAnswer, PasskeyChallenge, SecondFactor, SignInMethods, Ticket,
    };
    PasskeyChallenge { challenge: given::<String>(), rp_id: given::<String>() };
    implements!(PasskeyChallenge: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewPasskeyChallenge {
        challenge: given::<String>(),
        rp_id: given::<String>(),
        user_id: given::<String>(),
        user_name: given::<String>(),
        display_name: given::<String>(),
        known: given::<Vec<String>>(),
    };
    implements!(NewPasskeyChallenge: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PasskeyAnswer { id: given::<String>(), response: given::<Assertion>() };
    implements!(PasskeyAnswer: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Assertion {
        client_data_json: given::<String>(),
        authenticator_data: given::<String>(),
        signature: given::<String>(),
        user_handle: given::<Option<String>>(),
    };
    implements!(Assertion: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewPasskeyAnswer { id: given::<String>(), response: given::<Attestation>() };
    implements!(NewPasskeyAnswer: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Attestation { client_data_json: given::<String>(), attestation_object: given::<String>() };
    implements!(Attestation: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewPasskey { name: given::<String>(), credential: given::<NewPasskeyAnswer>() };
    implements!(NewPasskey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Passkey {
        id: given::<String>(),
        name: given::<String>(),
        added_at: given::<String>(),
        last_used_at: given::<Option<String>>(),
    };
    implements!(Passkey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SignInMethods {
        password: given::<bool>(),
        passkeys: given::<Vec<Passkey>>(),
        app: given::<bool>(),
        second_factor: given::<bool>(),
    };
    implements!(SignInMethods: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    AppSecret { secret: given::<String>(), uri: given::<String>() };
    implements!(AppSecret: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ConfirmApp { secret: given::<String>(), code: given::<String>() };
    implements!(ConfirmApp: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SecondFactor {
        ticket: given::<String>(),
        code: given::<Option<String>>(),
        passkey: given::<Option<PasskeyAnswer>>(),
    };
    implements!(SecondFactor: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Ticket { ticket: given::<String>() };
    implements!(Ticket: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_payments() {
    use proto::rest::payments::{LedgerSums, Movement, MovementKind, PaymentLine, PaymentStage, WebhookTaken};
    match given::<PaymentStage>() {
        PaymentStage::Creating { .. }
        | PaymentStage::Confirming { .. }
        | PaymentStage::Acting { .. }
        | PaymentStage::Unknown { .. }
        | PaymentStage::Cancelling { .. }
        | PaymentStage::Charged { .. }
        | PaymentStage::Closed { .. }
        | PaymentStage::Abandoned { .. } => {}
    }
    implements!(PaymentStage: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    PaymentLine {
        order_id: given::<String>(),
        order_status: given::<proto::rest::orders::OrderStatus>(),
        amount: given::<proto::rest::Money>(),
        gateway: given::<String>(),
        stage: given::<PaymentStage>(),
        intent_id: given::<Option<String>>(),
        charged: given::<proto::rest::Money>(),
        refunded: given::<proto::rest::Money>(),
        ledger: given::<Option<LedgerSums>>(),
        open: given::<bool>(),
        waits_since: given::<Option<String>>(),
    };
    implements!(PaymentLine: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    LedgerSums { charged: given::<proto::rest::Money>(), refunded: given::<proto::rest::Money>() };
    implements!(LedgerSums: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<MovementKind>() {
        MovementKind::Charge { .. } | MovementKind::Refund { .. } => {}
    }
    implements!(MovementKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    Movement {
        at: given::<String>(),
        kind: given::<MovementKind>(),
        intent_id: given::<String>(),
        order_id: given::<String>(),
        amount: given::<proto::rest::Money>(),
    };
    implements!(Movement: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    WebhookTaken { looked: given::<bool>() };
    implements!(WebhookTaken: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_pictures() {
    use proto::rest::pictures::{NewPictureUpload, Picture, PictureUpload, Profile, UPLOAD_MAX, WIDTHS};
    let _: [u32; 4] = WIDTHS;
    let _: usize = UPLOAD_MAX;
    Picture { id: given::<String>(), width: given::<u32>(), height: given::<u32>(), url: given::<String>() };
    implements!(Picture: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewPictureUpload { bytes: given::<u64>() };
    implements!(NewPictureUpload: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PictureUpload { id: given::<String>(), url: given::<String>(), expires_at: given::<String>() };
    implements!(PictureUpload: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Profile { text: given::<String>(), links: given::<Vec<String>>(), picture: given::<Option<String>>() };
    implements!(Profile: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_problem() {
    use proto::rest::problem::{FieldError, MEDIA_TYPE, Problem};
    let _: &str = MEDIA_TYPE;
    Problem {
        kind: given::<String>(),
        title: given::<String>(),
        status: given::<u16>(),
        detail: given::<String>(),
        code: given::<String>(),
        request_id: given::<String>(),
        errors: given::<Vec<FieldError>>(),
        opens_at: given::<Option<String>>(),
        violated_policies: given::<Vec<String>>(),
        ticket: given::<Option<String>>(),
    };
    implements!(Problem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    FieldError { pointer: given::<String>(), detail: given::<String>() };
    implements!(FieldError: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_problem_code() {
    use proto::rest::problem::code::{
        ACCESS_NEEDED, ACCOUNT_CHANGED, ACCOUNT_DISABLED, ADDRESS_REQUIRED, ALREADY_WAITING, BAD_CREDENTIALS,
        BAD_REQUEST, BAD_SIGNATURE, BEHIND, BODY_TOO_LARGE, CHANGED_SINCE, DISK_FULL, DRAW_CLOSED, DRAW_ONLY,
        DROP_ENDED, DROP_NOT_OPEN, DROP_PAUSED, EMAIL_NOT_VERIFIED, EMAIL_TAKEN, FORBIDDEN, GATEWAY_UNAVAILABLE,
        HOLD_ENDED, IDEMPOTENCY_KEY_REQUIRED, IDEMPOTENCY_KEY_REUSED, IF_MATCH_REQUIRED, INTERNAL, INVALID_REQUEST,
        LIMIT_REACHED, LINE_FULL, METHOD_NOT_ALLOWED, MISSING_RIGHT, NO_QUORUM, NOT_FOUND, OUTCOME_UNKNOWN, OVERLOADED,
        PICTURES_FULL, PRODUCT_RETIRED, RATE_LIMITED, SEARCH_REBUILDING, SECOND_FACTOR_REQUIRED, SIGN_IN_AGAIN,
        SOLD_OUT, STOPPING, TOO_MANY_ENDPOINTS, TOO_MANY_FOLLOWED, TOO_MANY_KEYS, TOO_MANY_REFUNDS, TOO_MANY_REQUESTS,
        UNAUTHENTICATED, UNITS_AVAILABLE, UNSUPPORTED_MEDIA_TYPE, WEAK_PASSWORD, WRONG_STATUS,
    };
    let _: &str = BAD_REQUEST;
    let _: &str = IDEMPOTENCY_KEY_REQUIRED;
    let _: &str = BAD_SIGNATURE;
    let _: &str = UNAUTHENTICATED;
    let _: &str = BAD_CREDENTIALS;
    let _: &str = SECOND_FACTOR_REQUIRED;
    let _: &str = FORBIDDEN;
    let _: &str = ACCOUNT_DISABLED;
    let _: &str = SIGN_IN_AGAIN;
    let _: &str = MISSING_RIGHT;
    let _: &str = NOT_FOUND;
    let _: &str = METHOD_NOT_ALLOWED;
    let _: &str = EMAIL_TAKEN;
    let _: &str = ACCOUNT_CHANGED;
    let _: &str = TOO_MANY_KEYS;
    let _: &str = SOLD_OUT;
    let _: &str = LIMIT_REACHED;
    let _: &str = UNITS_AVAILABLE;
    let _: &str = ALREADY_WAITING;
    let _: &str = LINE_FULL;
    let _: &str = DROP_PAUSED;
    let _: &str = DROP_ENDED;
    let _: &str = WRONG_STATUS;
    let _: &str = ADDRESS_REQUIRED;
    let _: &str = EMAIL_NOT_VERIFIED;
    let _: &str = DRAW_ONLY;
    let _: &str = DRAW_CLOSED;
    let _: &str = ACCESS_NEEDED;
    let _: &str = HOLD_ENDED;
    let _: &str = TOO_MANY_ENDPOINTS;
    let _: &str = TOO_MANY_FOLLOWED;
    let _: &str = TOO_MANY_REFUNDS;
    let _: &str = PICTURES_FULL;
    let _: &str = PRODUCT_RETIRED;
    let _: &str = CHANGED_SINCE;
    let _: &str = BODY_TOO_LARGE;
    let _: &str = UNSUPPORTED_MEDIA_TYPE;
    let _: &str = INVALID_REQUEST;
    let _: &str = WEAK_PASSWORD;
    let _: &str = IDEMPOTENCY_KEY_REUSED;
    let _: &str = DROP_NOT_OPEN;
    let _: &str = IF_MATCH_REQUIRED;
    let _: &str = TOO_MANY_REQUESTS;
    let _: &str = RATE_LIMITED;
    let _: &str = INTERNAL;
    let _: &str = NO_QUORUM;
    let _: &str = OUTCOME_UNKNOWN;
    let _: &str = OVERLOADED;
    let _: &str = DISK_FULL;
    let _: &str = GATEWAY_UNAVAILABLE;
    let _: &str = SEARCH_REBUILDING;
    let _: &str = STOPPING;
    let _: &str = BEHIND;
}

async fn proto_rest_products() {
    use proto::rest::products::{ChangeProduct, CreateProduct, EditProduct, ListProducts, NewProduct, Product};
    CreateProduct {
        name: given::<String>(),
        description: given::<String>(),
        image_url: given::<Option<String>>(),
        price: given::<proto::rest::Money>(),
        tags: given::<Vec<String>>(),
    };
    implements!(CreateProduct: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewProduct {
        name: given::<String>(),
        description: given::<String>(),
        image_url: given::<Option<String>>(),
        price: given::<proto::rest::Money>(),
        tags: given::<Vec<String>>(),
        pictures: given::<Vec<String>>(),
    };
    implements!(NewProduct: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    EditProduct {
        name: given::<Option<String>>(),
        description: given::<Option<String>>(),
        image_url: given::<Option<String>>(),
        price: given::<Option<proto::rest::Money>>(),
        tags: given::<Option<Vec<String>>>(),
    };
    implements!(EditProduct: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ChangeProduct {
        name: given::<Option<String>>(),
        description: given::<Option<String>>(),
        image_url: given::<Option<String>>(),
        price: given::<Option<proto::rest::Money>>(),
        tags: given::<Option<Vec<String>>>(),
        pictures: given::<Option<Vec<String>>>(),
    };
    implements!(ChangeProduct: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Product {
        id: given::<String>(),
        creator_id: given::<String>(),
        name: given::<String>(),
        description: given::<String>(),
        image_url: given::<Option<String>>(),
        price: given::<proto::rest::Money>(),
        tags: given::<Vec<String>>(),
        retired: given::<bool>(),
        created_at: given::<String>(),
        pictures: given::<Vec<String>>(),
    };
    implements!(Product: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    ListProducts {
        creator_id: given::<Option<String>>(),
        tag: given::<Option<String>>(),
        limit: given::<Option<u32>>(),
        cursor: given::<Option<String>>(),
        consistency: given::<Option<proto::rest::Consistency>>(),
    };
    implements!(ListProducts: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_search() {
    use proto::rest::search::{
        CreatorCount, CurrencyCount, Facets, FoundDrop, FoundProduct, FoundStatus, Highlights, PriceCount, SearchAlso,
        SearchPage, SearchProducts, SearchSort, StatusCount, SuggestNames, Suggestion, Suggestions, TagCount,
    };
    match given::<FoundStatus>() {
        FoundStatus::None { .. }
        | FoundStatus::Upcoming { .. }
        | FoundStatus::Live { .. }
        | FoundStatus::Paused { .. }
        | FoundStatus::SoldOut { .. }
        | FoundStatus::Ended { .. } => {}
    }
    implements!(FoundStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    match given::<SearchSort>() {
        SearchSort::Relevance { .. }
        | SearchSort::Newest { .. }
        | SearchSort::Price { .. }
        | SearchSort::PriceDescending { .. }
        | SearchSort::StartsAt { .. } => {}
    }
    implements!(SearchSort: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SearchProducts {
        q: given::<Option<String>>(),
        creator_id: given::<Option<String>>(),
        tag: given::<Option<String>>(),
        status: given::<Option<FoundStatus>>(),
        price_min: given::<Option<u64>>(),
        price_max: given::<Option<u64>>(),
        in_stock: given::<Option<bool>>(),
        sort: given::<Option<SearchSort>>(),
        limit: given::<Option<u32>>(),
        cursor: given::<Option<String>>(),
        consistency: given::<Option<proto::rest::Consistency>>(),
    };
    implements!(SearchProducts: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<SearchAlso>().currency;
    let _: SearchAlso = SearchAlso::in_currency(given::<String>());
    implements!(SearchAlso: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SearchPage {
        items: given::<Vec<FoundProduct>>(),
        has_more: given::<bool>(),
        next_cursor: given::<Option<String>>(),
        indexed_index: given::<proto::rest::Wide>(),
        total: given::<u64>(),
        facets: given::<Option<Facets>>(),
        server_time: given::<String>(),
    };
    implements!(SearchPage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    FoundProduct {
        id: given::<String>(),
        creator_id: given::<String>(),
        creator_name: given::<String>(),
        name: given::<String>(),
        description: given::<String>(),
        image_url: given::<Option<String>>(),
        price: given::<proto::rest::Money>(),
        tags: given::<Vec<String>>(),
        created_at: given::<String>(),
        drop: given::<Option<FoundDrop>>(),
        highlights: given::<Highlights>(),
        pictures: given::<Vec<String>>(),
    };
    implements!(FoundProduct: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    FoundDrop {
        id: given::<String>(),
        status: given::<FoundStatus>(),
        purchasable: given::<bool>(),
        price: given::<proto::rest::Money>(),
        starts_at: given::<String>(),
        ends_at: given::<Option<String>>(),
        items: given::<Vec<proto::rest::drops::Item>>(),
        draw_at: given::<Option<String>>(),
    };
    implements!(FoundDrop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Highlights {
        name: given::<Option<String>>(),
        description: given::<Option<String>>(),
        creator_name: given::<Option<String>>(),
        tags: given::<Vec<String>>(),
    };
    implements!(Highlights: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Facets {
        creator: given::<Vec<CreatorCount>>(),
        tag: given::<Vec<TagCount>>(),
        status: given::<Vec<StatusCount>>(),
        price: given::<Vec<PriceCount>>(),
        currency: given::<Vec<CurrencyCount>>(),
    };
    implements!(Facets: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    CreatorCount { id: given::<String>(), name: given::<String>(), count: given::<u64>() };
    implements!(CreatorCount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    TagCount { tag: given::<String>(), count: given::<u64>() };
    implements!(TagCount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    StatusCount { status: given::<FoundStatus>(), count: given::<u64>() };
    implements!(StatusCount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    PriceCount { min: given::<u64>(), max: given::<Option<u64>>(), count: given::<u64>() };
    implements!(PriceCount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    CurrencyCount { currency: given::<String>(), count: given::<u64>(), price: given::<Vec<PriceCount>>() };
    implements!(CurrencyCount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    SuggestNames { q: given::<String>() };
    implements!(SuggestNames: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Suggestions { items: given::<Vec<Suggestion>>(), indexed_index: given::<proto::rest::Wide>() };
    implements!(Suggestions: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    Suggestion { name: given::<String>(), product_id: given::<String>() };
    implements!(Suggestion: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_waitlist() {
    use proto::rest::waitlist::{JoinWaitlist, WaitlistPlace, WaitlistStatus};
    JoinWaitlist { sku: given::<Option<String>>(), quantity: given::<Option<u32>>() };
    implements!(JoinWaitlist: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<WaitlistStatus>() {
        WaitlistStatus::Waiting { .. } | WaitlistStatus::Offered { .. } => {}
    }
    implements!(WaitlistStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    WaitlistPlace {
        drop_id: given::<String>(),
        sku: given::<String>(),
        quantity: given::<u32>(),
        status: given::<WaitlistStatus>(),
        position: given::<Option<u32>>(),
        position_at_least: given::<Option<u32>>(),
        order_id: given::<Option<String>>(),
        offer_expires_at: given::<Option<String>>(),
    };
    implements!(WaitlistPlace: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_webhooks() {
    use proto::rest::webhooks::{
        CreateWebhookEndpoint, Delivery, DeliveryState, DeliveryTry, EditWebhookEndpoint, NewWebhookEndpoint,
        RotateWebhookSecret, WebhookEndpoint, WebhookFormat,
    };
    CreateWebhookEndpoint { url: given::<String>(), events: given::<Vec<String>>() };
    implements!(CreateWebhookEndpoint: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    NewWebhookEndpoint {
        url: given::<String>(),
        events: given::<Vec<String>>(),
        format: given::<Option<WebhookFormat>>(),
    };
    implements!(NewWebhookEndpoint: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<WebhookFormat>() {
        WebhookFormat::Discord { .. } => {}
    }
    implements!(WebhookFormat: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    EditWebhookEndpoint {
        url: given::<Option<String>>(),
        events: given::<Option<Vec<String>>>(),
        enabled: given::<Option<bool>>(),
    };
    implements!(EditWebhookEndpoint: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    RotateWebhookSecret { keep_old_seconds: given::<Option<u64>>() };
    implements!(RotateWebhookSecret: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    WebhookEndpoint {
        id: given::<String>(),
        url: given::<String>(),
        events: given::<Vec<String>>(),
        enabled: given::<bool>(),
        disabled_because: given::<Option<String>>(),
        failing_since: given::<Option<String>>(),
        created_at: given::<String>(),
        secret: given::<Option<String>>(),
        format: given::<Option<WebhookFormat>>(),
    };
    implements!(WebhookEndpoint: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<DeliveryState>() {
        DeliveryState::Pending { .. } | DeliveryState::Delivered { .. } | DeliveryState::Failed { .. } => {}
    }
    implements!(DeliveryState: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    Delivery {
        id: given::<String>(),
        kind: given::<String>(),
        state: given::<DeliveryState>(),
        created_at: given::<String>(),
        next_try_at: given::<Option<String>>(),
        tries: given::<Vec<DeliveryTry>>(),
    };
    implements!(Delivery: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    DeliveryTry {
        at: given::<String>(),
        status: given::<Option<u16>>(),
        error: given::<Option<String>>(),
        duration_ms: given::<u64>(),
    };
    implements!(DeliveryTry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}
