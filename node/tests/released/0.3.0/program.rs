//! Uses every public item of `livedrop-proto` and `livedrop-client` as this release has it: builds each struct with all
//! its fields, matches each enum without a wildcard, and calls each function. It passes if it compiles. What the
//! program of an earlier release has is left out.
//!
//! Written by `../write-program`. Do not adapt it to a change: programs of users would break in the same way.

#![allow(dead_code, deprecated, unused_imports, unused_must_use, clippy::all)]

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
        Refusal, Sales,
    };
    let _: Result<proto::rest::health::ClusterHealth, Error> = Client::cluster_health(given::<&Client>()).await;
    let _: Result<proto::rest::doctor::DoctorReport, Error> =
        Client::doctor(given::<&Client>(), given::<&proto::rest::doctor::DoctorQuery>()).await;
    let _: Result<proto::rest::connect::SellerPayments, Error> = Client::seller_payments(given::<&Client>()).await;
    let _: Result<proto::rest::connect::SellerPayments, Error> =
        Client::refresh_seller_payments(given::<&Client>()).await;
    let _: Result<proto::rest::connect::OnboardingLink, Error> =
        Client::start_onboarding(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::connect::SellerPayments, Error> =
        Client::creator_payments(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::connect::SellerPayments, Error> =
        Client::set_creator_fee(given::<&Client>(), given::<&str>(), given::<Option<u32>>()).await;
    let _: Result<Option<proto::rest::list::List<proto::rest::connect::ConnectedAccount>>, Error> =
        Client::connected_accounts(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Option<proto::rest::models::ShippingAddress>, Error> =
        Client::shipping_address(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::delivery::OrderNames>, Error> =
        Client::order_names(given::<&Client>(), given::<&[&str]>()).await;
    let _: Result<Vec<u8>, Error> = Client::parcels_csv(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::checks::DrawFile, Error> = Client::draw_file(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::checks::LedgerFile, Error> =
        Client::ledger_file(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::earnings::Earnings, Error> =
        Client::earnings(given::<&Client>(), given::<Option<&str>>()).await;
    let _: Result<Vec<u8>, Error> = Client::earnings_csv(given::<&Client>(), given::<Option<&str>>()).await;
    let _: Result<proto::rest::list::List<proto::rest::earnings::Payout>, Error> =
        Client::payouts(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::earnings::Earnings, Error> =
        Client::creator_earnings(given::<&Client>(), given::<&str>(), given::<Option<&str>>()).await;
    let _: Result<Vec<u8>, Error> =
        Client::creator_earnings_csv(given::<&Client>(), given::<&str>(), given::<Option<&str>>()).await;
    let _: Result<proto::rest::list::List<proto::rest::earnings::Earnings>, Error> =
        Client::all_earnings(given::<&Client>(), given::<Option<&str>>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Vec<u8>, Error> = Client::all_earnings_csv(given::<&Client>(), given::<Option<&str>>()).await;
    let _: Result<proto::rest::list::List<proto::rest::earnings::Payout>, Error> =
        Client::creator_payouts(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::earnings::Payout, Error> = Client::record_payout(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::earnings::NewPayout>(),
        given::<proto::rest::Wide>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::earnings::Payout, Error> =
        Client::void_payout(given::<&Client>(), given::<&str>(), given::<u64>()).await;
    let _: Result<proto::rest::accounts::Session, Error> =
        Client::create_guest(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::accounts::Account, Error> =
        Client::correct_email(given::<&Client>(), given::<&str>()).await;
    let _: Result<Vec<proto::rest::links::Link>, Error> = Client::links(given::<&Client>(), given::<&[&str]>()).await;
    let _: Result<Option<proto::rest::links::Link>, Error> =
        Client::find_creator_link(given::<&Client>(), given::<&str>()).await;
    let _: Result<Option<proto::rest::links::Link>, Error> =
        Client::find_product_link(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<proto::rest::links::Handle, Error> = Client::handle(given::<&Client>()).await;
    let _: Result<proto::rest::links::Handle, Error> = Client::set_handle(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::bounces::InvitationDelivery, Error> =
        Client::invitation_delivery(given::<&Client>()).await;
    let _: Result<proto::rest::bounces::BouncesReported, Error> =
        Client::report_bounces(given::<&Client>(), given::<&proto::rest::bounces::ReportBounces>()).await;
    let _: Result<(), Error> = Client::resume_invitations(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::abuse_reports::AbuseReportReceipt, Error> =
        Client::report_abuse(given::<&Client>(), given::<&proto::rest::abuse_reports::NewAbuseReport>()).await;
    let _: Result<proto::rest::list::List<proto::rest::abuse_reports::AbuseReport>, Error> =
        Client::abuse_reports(given::<&Client>(), given::<&proto::rest::abuse_reports::ListAbuseReports>()).await;
    let _: Result<proto::rest::abuse_reports::AbuseReport, Error> =
        Client::abuse_report(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::abuse_reports::AbuseReport, Error> = Client::decide_abuse_report(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::abuse_reports::ReportDecision>(),
    )
    .await;
    let _: Result<proto::rest::withdrawals::WithdrawalNotice, Error> =
        Client::send_withdrawal_notice(given::<&Client>(), given::<&proto::rest::withdrawals::NewWithdrawalNotice>())
            .await;
    let _: Result<Option<proto::rest::withdrawals::WithdrawalNotice>, Error> =
        Client::withdrawal_notice(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::revoke_withdrawal_notice(given::<&Client>(), given::<&str>()).await;
    let _: Result<Option<proto::rest::list::List<proto::rest::payments::GatewayCharge>>, Error> =
        Client::gateway_charges(given::<&Client>(), given::<&proto::rest::payments::ListCharges>()).await;
    let _: Sales = Client::sales(given::<&Client>());
    let _: Result<Option<proto::rest::seller_details::SellerDetails>, Error> =
        Client::seller_details(given::<&Client>()).await;
    let _: Result<proto::rest::seller_details::SellerDetails, Error> =
        Client::set_seller_details(given::<&Client>(), given::<&proto::rest::seller_details::NewSellerDetails>()).await;
    let _: Result<proto::rest::list::List<proto::rest::sales::Sale>, Error> = Client::list_sales(
        given::<&Client>(),
        given::<&proto::rest::sales::SalesQuery>(),
        given::<&proto::rest::list::Page>(),
    )
    .await;
    let _: Result<Vec<u8>, Error> =
        Client::sales_csv(given::<&Client>(), given::<&proto::rest::sales::SalesQuery>()).await;
    let _: Result<proto::rest::sales::SaleChanges, Error> =
        Client::sale_changes(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::sales::SalesSummary, Error> =
        Client::sales_summary(given::<&Client>(), given::<&proto::rest::sales::SummaryQuery>()).await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::sale(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sales::Sale, Error> =
        Client::correct_address(given::<&Client>(), given::<&str>(), given::<&proto::rest::models::ShippingAddress>())
            .await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::correct_shipment(
        given::<&Client>(),
        given::<&str>(),
        given::<u32>(),
        given::<&proto::rest::delivery::NewShipment>(),
    )
    .await;
    let _: Result<proto::rest::sales::Sale, Error> =
        Client::undo_shipment(given::<&Client>(), given::<&str>(), given::<u32>()).await;
    let _: Result<proto::rest::delivery::ParcelsShipped, Error> =
        Client::ship_orders(given::<&Client>(), given::<&proto::rest::delivery::ShipParcels>()).await;
    let _: Result<Vec<u8>, Error> = Client::orders_to_ship_csv(given::<&Client>()).await;
    let _: Result<proto::rest::refunds::RefundQuote, Error> =
        Client::quote_refund(given::<&Client>(), given::<&str>(), given::<&proto::rest::refunds::QuoteRefund>()).await;
    let _: Result<Answer<proto::rest::models::Order>, Error> = Client::create_refund(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::refunds::NewRefund>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::list::List<proto::rest::models::Order>, Error> =
        Client::orders_by_reference(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sellers::Application, Error> = Client::own_application(given::<&Client>()).await;
    let _: Result<proto::rest::sellers::Application, Error> =
        Client::apply_to_sell(given::<&Client>(), given::<&proto::rest::sellers::NewApplication>()).await;
    let _: Result<proto::rest::list::List<proto::rest::sellers::Takedown>, Error> =
        Client::own_takedowns(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::list::List<proto::rest::sellers::Application>, Error> =
        Client::applications(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::sellers::Application, Error> =
        Client::application(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sellers::Application, Error> = Client::decide_application(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::sellers::ApplicationDecision>(),
    )
    .await;
    let _: Result<proto::rest::sellers::Takedown, Error> =
        Client::take_down(given::<&Client>(), given::<&str>(), given::<&proto::rest::sellers::NewTakedown>()).await;
    let _: Result<(), Error> = Client::restore_takedown(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sellers::Takedown, Error> = Client::takedown(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::sellers::Takedown>, Error> =
        Client::takedowns(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Option<proto::rest::admin::AdminAccount>, Error> =
        Client::account_by_email(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::models::Order>, Error> =
        Client::account_orders(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::list::List<proto::rest::payments::PaymentLine>, Error> =
        Client::open_payments(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::list::List<proto::rest::shared_addresses::SharedAddress>, Error> =
        Client::shared_addresses(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::shared_addresses::BulkRefund, Error> = Client::refund_orders(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::shared_addresses::BulkRefundRequest>(),
    )
    .await;
    let _: Result<proto::rest::list::List<proto::rest::models::Drop>, Error> =
        Client::own_drops(given::<&Client>(), given::<&proto::rest::studio::OwnDrops>()).await;
    let _: Result<proto::rest::list::List<proto::rest::follows::Followed>, Error> =
        Client::own_followers(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::studio::FollowerHistory, Error> =
        Client::follower_history(given::<&Client>(), given::<u32>()).await;
    let _: Result<proto::rest::studio::SellerAlerts, Error> = Client::seller_alerts(given::<&Client>()).await;
    let _: Result<proto::rest::studio::SellerAlerts, Error> =
        Client::set_seller_alerts(given::<&Client>(), given::<&proto::rest::studio::SellerAlerts>()).await;
    let _: Result<proto::rest::models::Order, Error> =
        Sales::set_address(given::<Sales>(), given::<&str>(), given::<&proto::rest::delivery::Address>()).await;
    let _: Result<proto::rest::models::Order, Error> = Sales::set_shipping_address(
        given::<Sales>(),
        given::<&str>(),
        given::<&proto::rest::models::ShippingAddress>(),
    )
    .await;
    let _: Result<proto::rest::list::List<proto::rest::models::Parcel>, Error> =
        Sales::parcels(given::<Sales>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::create_drop(given::<Sales>(), given::<&proto::rest::models::NewDrop>()).await;
    let _: Result<Answer<proto::rest::models::Drop>, Error> =
        Sales::drop(given::<Sales>(), given::<&str>(), given::<Option<proto::rest::Consistency>>()).await;
    let _: Result<proto::rest::list::List<proto::rest::models::Drop>, Error> =
        Sales::drops(given::<Sales>(), given::<&proto::rest::drops::ListDrops>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::edit_drop(given::<Sales>(), given::<&str>(), given::<&proto::rest::models::ChangeDrop>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::restock(given::<Sales>(), given::<&str>(), given::<&proto::rest::drops::Restock>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::withdraw(given::<Sales>(), given::<&str>(), given::<&proto::rest::drops::Withdraw>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::delay_drop(given::<Sales>(), given::<&str>(), given::<&proto::rest::drops::DelayDrop>()).await;
    let _: Result<proto::rest::models::Drop, Error> = Sales::pause_drop(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::models::Drop, Error> = Sales::resume_drop(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::models::Drop, Error> = Sales::end_drop(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::models::Drop, Error> = Sales::cancel_drop(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::models::Order>, Error> =
        Sales::drop_orders(given::<Sales>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Sales::place_order(given::<Sales>(), given::<&proto::rest::orders::PlaceOrder>(), given::<&IdempotencyKey>())
            .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Sales::order(given::<Sales>(), given::<&str>(), given::<Option<proto::rest::Consistency>>()).await;
    let _: Result<Option<Answer<proto::rest::models::Order>>, Error> =
        Sales::find_order(given::<Sales>(), given::<&IdempotencyKey>()).await;
    let _: Result<proto::rest::list::List<proto::rest::models::Order>, Error> =
        Sales::my_orders(given::<Sales>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::models::Order, Error> = Sales::cancel_order(given::<Sales>(), given::<&str>()).await;
    let _: Result<Answer<proto::rest::models::Order>, Error> = Sales::pay_order(
        given::<Sales>(),
        given::<&str>(),
        given::<&proto::rest::orders::PayOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> = Sales::try_to_pay_order(
        given::<Sales>(),
        given::<&str>(),
        given::<&proto::rest::orders::PayOrder>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> = Sales::refund_order(
        given::<Sales>(),
        given::<&str>(),
        given::<&proto::rest::orders::RefundRequest>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Sales::changed_order(given::<Sales>(), given::<&str>(), given::<std::time::Duration>()).await;
    let _: Result<proto::rest::list::List<proto::rest::models::Product>, Error> =
        Sales::own_products(given::<Sales>(), given::<&proto::rest::planning::ListOwnProducts>()).await;
    let _: Result<proto::rest::planning::DropDefaults, Error> = Sales::drop_defaults(given::<Sales>()).await;
    let _: Result<proto::rest::planning::DropDefaults, Error> =
        Sales::set_drop_defaults(given::<Sales>(), given::<&proto::rest::planning::NewDropDefaults>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::duplicate_drop(given::<Sales>(), given::<&str>(), given::<&proto::rest::planning::DuplicateDrop>())
            .await;
    let _: Result<proto::rest::models::Product, Error> =
        Sales::create_product(given::<Sales>(), given::<&proto::rest::models::NewProduct>()).await;
    let _: Result<proto::rest::product_batches::ProductBatchResult, Error> = Sales::apply_product_batch(
        given::<Sales>(),
        given::<&proto::rest::product_batches::ProductBatch>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::models::Product>, Error> =
        Sales::product(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::models::Product, Error> = Sales::edit_product(
        given::<Sales>(),
        given::<&str>(),
        given::<&str>(),
        given::<&proto::rest::models::ChangeProduct>(),
    )
    .await;
    let _: Result<proto::rest::list::List<proto::rest::models::Product>, Error> =
        Sales::products(given::<Sales>(), given::<&proto::rest::products::ListProducts>()).await;
    implements!(Sales: Clone + Copy + Send + Sync);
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
    use proto::backup_file::{
        BackupFileError, Count, Decoder, Encoder, FIRST_KEY_DAY_HEADER, FORMAT, KeyFile, Manifest, NeededKey, Needs,
        Part, read, read_with_needs,
    };
    let _: Result<(Manifest, Option<Needs>), BackupFileError> = Decoder::finish_with_needs(given::<Decoder>());
    let _: Result<(Manifest, Option<Needs>), BackupFileError> =
        read_with_needs(given::<&[u8]>(), given::<Option<&str>>(), given::<fn(Part) -> Result<(), BackupFileError>>());
    let _: (Encoder, bytes::Bytes) = Encoder::begin_with_needs(given::<&Manifest>(), given::<&Needs>());
    let _: &str = FIRST_KEY_DAY_HEADER;
    let _: Option<KeyFile> = KeyFile::parse(given::<&str>());
    let _: KeyFile = KeyFile::updated(given::<&KeyFile>(), given::<&KeyFile>(), given::<u32>());
    let _: bool = KeyFile::has(given::<&KeyFile>(), given::<&str>());
    let _: usize = KeyFile::unknown_keys(given::<&KeyFile>());
    let _: String = KeyFile::to_text(given::<&KeyFile>());
    let _: String = KeyFile::to_node_text(given::<&KeyFile>());
    implements!(KeyFile: Clone + Default + Eq + PartialEq + Send + Sync);
    let _: u64 = given::<Count>().needed;
    let _: u64 = given::<Count>().missing;
    let _: u64 = given::<Count>().unchecked;
    implements!(Count: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display);
    let _: u32 = given::<NeededKey>().day;
    let _: String = given::<NeededKey>().id;
    let _: u64 = given::<NeededKey>().addresses;
    implements!(NeededKey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<NeededKey> = given::<Needs>().address_keys;
    let _: Vec<(String, String)> = given::<Needs>().pictures;
    let _: u64 = given::<Needs>().unlisted_keys;
    let _: u64 = given::<Needs>().unlisted_pictures;
    let _: Needs = Needs::new(given::<Vec<((u32, [u8; 8]), u64)>>(), given::<Vec<(String, [u8; 32])>>());
    let _: Vec<&NeededKey> = Needs::missing_keys(given::<&Needs>(), given::<&KeyFile>());
    let _: Vec<&str> = Needs::missing_pictures(given::<&Needs>(), given::<&std::path::Path>());
    let _: Count = Needs::count_keys(given::<&Needs>(), given::<usize>());
    let _: Count = Needs::count_pictures(given::<&Needs>(), given::<usize>());
    implements!(Needs: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_input() {
    use proto::input::{
        InputError, Size, display_email, email_variants, find_time_zone, format_day, format_percent, format_timestamp,
        is_control, is_direction_override, is_displayable, moment_to_type, moment_with_zone, normalize_char,
        normalize_email, parse_amount, parse_count, parse_day, parse_image_url, parse_link, parse_percent,
        parse_ships_to, parse_sizes, parse_timestamp, single_line, trim_invisible, zone,
    };
    let _: bool = is_control(given::<char>());
    let _: bool = is_direction_override(given::<char>());
    let _: String = single_line(given::<&str>());
    let _: bool = InputError::is_deliberate_skip(given::<&InputError>());
}

async fn proto_input_address() {
    use proto::input::address::{Format, PHONE_MAX, Region, is_latin, lines, parse_phone, place, to_ascii_forms};
    let _: Vec<String> = lines(given::<&proto::rest::delivery::Address>(), given::<&str>());
    let _: String = place(given::<&proto::rest::delivery::Address>());
    let _: usize = PHONE_MAX;
    let _: &'static str = given::<Format>().layout;
    let _: &'static str = given::<Format>().latin_layout;
    let _: &'static str = given::<Format>().required;
    let _: &'static str = given::<Format>().postal_code_pattern;
    let _: &'static str = given::<Format>().postal_code_examples;
    let _: &'static str = given::<Format>().city_kind;
    let _: &'static str = given::<Format>().region_kind;
    let _: &'static str = given::<Format>().postal_code_kind;
    let _: &'static str = given::<Format>().district_kind;
    let _: &'static Format = Format::of(given::<&str>());
    implements!(Format: Send + Sync + std::fmt::Debug);
    let _: &'static str = given::<Region>().country;
    let _: &'static str = given::<Region>().written;
    let _: &'static str = given::<Region>().name;
    let _: &'static str = given::<Region>().latin_name;
    let _: &'static [&'static str] = given::<Region>().aliases;
    let _: Option<&'static Region> = Region::all(given::<&str>()).next();
    let _: Option<&'static Region> = Region::find(given::<&str>(), given::<&str>());
    implements!(Region: Send + Sync + std::fmt::Debug);
    let _: bool = is_latin(given::<&str>());
    let _: String = to_ascii_forms(given::<&str>());
    let _: Option<String> = parse_phone(given::<&str>());
}

async fn proto_input_file() {
    use proto::input::file::{
        ACCOUNT_COLUMNS, Assignment, CatalogProduct, Column, Defaults, EncodingChoice, EncodingHint, Entry,
        EntryLocation, FOLLOWER_COLUMNS, ImportFile, ListKind, ListedProduct, PARCEL_COLUMNS, PEOPLE_COLUMNS,
        PRODUCT_COLUMNS, PreviewRow, ProductPlan, Record, UPLOAD_ROWS_MAX, excel_rows, parcels_csv, quoted_cell,
        shipments_csv, text,
    };
    let _: String = given::<Assignment>().heading;
    let _: Option<String> = given::<Assignment>().field;
    let _: Assignment = Assignment::new(given::<&str>(), given::<&str>());
    implements!(Assignment: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: String = given::<Column>().heading;
    let _: Option<&'static str> = given::<Column>().field;
    let _: String = given::<Column>().example;
    implements!(Column: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    match given::<ListKind>() {
        ListKind::Products { .. }
        | ListKind::Accounts { .. }
        | ListKind::Followers { .. }
        | ListKind::People { .. }
        | ListKind::Shipments { .. }
        | _ => {}
    }
    let _: Option<&'static str> = ListKind::field_names(given::<ListKind>()).next();
    let _: Vec<&'static [&'static str]> = ListKind::known_columns(given::<ListKind>());
    implements!(ListKind: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: String = shipments_csv(given::<&str>(), given::<&[proto::rest::models::Parcel]>(), given::<bool>());
    let _: Option<&str> = given::<Defaults>().currency;
    let _: Option<proto::rest::accounts::Role> = given::<Defaults>().role;
    let _: Defaults = Defaults::currency(given::<Option<&str>>());
    let _: Defaults = Defaults::role(given::<proto::rest::accounts::Role>());
    implements!(Defaults: Clone + Copy + Default + Send + Sync + std::fmt::Debug);
    let _: EntryLocation = given::<PreviewRow>().location;
    let _: Result<Vec<String>, proto::input::InputError> = given::<PreviewRow>().result;
    let _: Vec<proto::input::InputError> = given::<PreviewRow>().notes;
    implements!(PreviewRow: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: Vec<(EntryLocation, proto::rest::product_batches::BatchItem)> = given::<ProductPlan>().items;
    let _: u64 = given::<ProductPlan>().already;
    let _: u64 = given::<ProductPlan>().different;
    let _: Vec<(EntryLocation, proto::input::InputError)> = given::<ProductPlan>().invalid;
    let _: ProductPlan = ProductPlan::new(
        given::<&[Entry<CatalogProduct>]>(),
        given::<&[proto::rest::models::Product]>(),
        given::<bool>(),
        given::<bool>(),
    );
    let _: bool = ProductPlan::creates_products(given::<&ProductPlan>());
    let _: Option<&[(EntryLocation, proto::rest::product_batches::BatchItem)]> =
        ProductPlan::batches(given::<&ProductPlan>()).next();
    implements!(ProductPlan: Default + Send + Sync + std::fmt::Debug);
    let _: Option<String> = given::<CatalogProduct>().id;
    let _: proto::rest::models::NewProduct = given::<CatalogProduct>().product;
    let _: bool = given::<CatalogProduct>().has_status;
    let _: Vec<proto::input::InputError> = given::<CatalogProduct>().notes;
    implements!(CatalogProduct: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    let _: Result<ImportFile, proto::input::InputError> = ImportFile::read_list(
        given::<Vec<u8>>(),
        given::<EncodingHint>(),
        given::<ListKind>(),
        given::<&[Assignment]>(),
        given::<bool>(),
    );
    let _: Vec<Column> = ImportFile::columns(given::<&ImportFile>(), given::<ListKind>());
    let _: Option<Entry<String>> = ImportFile::subscribers(given::<&ImportFile>()).next();
    let _: Box<_> = ImportFile::preview(given::<&ImportFile>(), given::<ListKind>(), given::<Defaults>());
    let _: Vec<Entry<CatalogProduct>> = ImportFile::catalog(given::<&ImportFile>(), given::<Option<&str>>());
    let _: Entry<u8> =
        Entry::<u8>::and_then(given::<Entry<u8>>(), given::<fn(u8) -> Result<u8, proto::input::InputError>>());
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

async fn proto_rest_abuse_reports() {
    use proto::rest::abuse_reports::{
        AbuseReport, AbuseReportBuilder, AbuseReportReceipt, AbuseReportReceiptBuilder, EXPLANATION_MAX,
        ListAbuseReports, ListAbuseReportsBuilder, NAME_MAX, NewAbuseReport, NewAbuseReportBuilder, ReportAction,
        ReportCategory, ReportDecision, ReportDecisionBuilder, ReportDetails, ReportDetailsBuilder, ReportStatus,
        URL_MAX,
    };
    let _: usize = URL_MAX;
    let _: usize = EXPLANATION_MAX;
    let _: usize = NAME_MAX;
    match given::<ReportCategory>() {
        ReportCategory::IntellectualProperty { .. }
        | ReportCategory::Fraud { .. }
        | ReportCategory::UnsafeProduct { .. }
        | ReportCategory::ChildAbuse { .. }
        | ReportCategory::Other { .. }
        | _ => {}
    }
    let _: &[ReportCategory] = ReportCategory::ALL;
    let _: &'static str = ReportCategory::name(given::<ReportCategory>());
    let _: Option<ReportCategory> = ReportCategory::from_name(given::<&str>());
    implements!(ReportCategory: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NewAbuseReport>().url;
    let _: ReportCategory = given::<NewAbuseReport>().category;
    let _: String = given::<NewAbuseReport>().explanation;
    let _: Option<String> = given::<NewAbuseReport>().name;
    let _: Option<String> = given::<NewAbuseReport>().email;
    let _: bool = given::<NewAbuseReport>().good_faith;
    NewAbuseReport::builder().maybe_name(Some(given::<String>()));
    NewAbuseReport::builder().maybe_email(Some(given::<String>()));
    let _: NewAbuseReport = NewAbuseReport::builder()
        .url(given::<String>())
        .category(given::<ReportCategory>())
        .explanation(given::<String>())
        .good_faith(given::<bool>())
        .build();
    implements!(NewAbuseReport: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<AbuseReportReceipt>().id;
    let _: String = given::<AbuseReportReceipt>().received_at;
    let _: AbuseReportReceipt =
        AbuseReportReceipt::builder().id(given::<String>()).received_at(given::<String>()).build();
    implements!(AbuseReportReceipt: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<ReportStatus>() {
        ReportStatus::Open { .. } | ReportStatus::Dismissed { .. } | ReportStatus::TakenDown { .. } | _ => {}
    }
    let _: &'static str = ReportStatus::name(given::<ReportStatus>());
    implements!(ReportStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<AbuseReport>().id;
    let _: ReportStatus = given::<AbuseReport>().status;
    let _: String = given::<AbuseReport>().received_at;
    let _: Option<String> = given::<AbuseReport>().decided_at;
    let _: String = given::<AbuseReport>().kept_until;
    let _: Option<ReportDetails> = given::<AbuseReport>().details;
    AbuseReport::builder().maybe_decided_at(Some(given::<String>()));
    AbuseReport::builder().maybe_details(Some(given::<ReportDetails>()));
    let _: AbuseReport = AbuseReport::builder()
        .id(given::<String>())
        .status(given::<ReportStatus>())
        .received_at(given::<String>())
        .kept_until(given::<String>())
        .build();
    implements!(AbuseReport: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ReportDetails>().url;
    let _: ReportCategory = given::<ReportDetails>().category;
    let _: String = given::<ReportDetails>().explanation;
    let _: Option<String> = given::<ReportDetails>().name;
    let _: Option<String> = given::<ReportDetails>().email;
    let _: String = given::<ReportDetails>().language;
    let _: Option<String> = given::<ReportDetails>().subject_id;
    let _: Option<String> = given::<ReportDetails>().reason;
    ReportDetails::builder().maybe_name(Some(given::<String>()));
    ReportDetails::builder().maybe_email(Some(given::<String>()));
    ReportDetails::builder().maybe_subject_id(Some(given::<String>()));
    ReportDetails::builder().maybe_reason(Some(given::<String>()));
    let _: ReportDetails = ReportDetails::builder()
        .url(given::<String>())
        .category(given::<ReportCategory>())
        .explanation(given::<String>())
        .language(given::<String>())
        .build();
    implements!(ReportDetails: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<bool> = given::<ListAbuseReports>().include_decided;
    let _: Option<u32> = given::<ListAbuseReports>().limit;
    let _: Option<String> = given::<ListAbuseReports>().cursor;
    ListAbuseReports::builder().maybe_include_decided(Some(given::<bool>()));
    ListAbuseReports::builder().maybe_limit(Some(given::<u32>()));
    ListAbuseReports::builder().maybe_cursor(Some(given::<String>()));
    let _: ListAbuseReports = ListAbuseReports::builder().build();
    implements!(ListAbuseReports: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<ReportAction>() {
        ReportAction::TakeDown { .. } | ReportAction::Dismiss { .. } | _ => {}
    }
    implements!(ReportAction: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: ReportAction = given::<ReportDecision>().action;
    let _: String = given::<ReportDecision>().reason;
    let _: Option<proto::rest::sellers::Ground> = given::<ReportDecision>().ground;
    let _: Option<String> = given::<ReportDecision>().subject_id;
    let _: Option<bool> = given::<ReportDecision>().notify_reporter;
    ReportDecision::builder().maybe_ground(Some(given::<proto::rest::sellers::Ground>()));
    ReportDecision::builder().maybe_subject_id(Some(given::<String>()));
    ReportDecision::builder().maybe_notify_reporter(Some(given::<bool>()));
    let _: ReportDecision = ReportDecision::builder().action(given::<ReportAction>()).reason(given::<String>()).build();
    implements!(ReportDecision: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_accounts() {
    use proto::rest::accounts::{
        Account, ChangePassword, CreateAccount, EditAccount, Jwk, Jwks, NewEmail, OpenSession, PublicRole, Refresh,
        Role, Session, SignIn,
    };
    let _: bool = Account::is_guest(given::<&Account>());
}

async fn proto_rest_admin() {
    use proto::rest::admin::{
        AdminAccount, AdminCreateAccount, Changed, FollowerLag, Happened, IMPORT_MAX, ImportAccounts, ImportedAccount,
        ImportedAccounts, ImportedFrom, Member, MemberState, Moment, MomentKind, NodeStatus, Nodes, ReadHash,
        SetPassword, SetRole, SigningKey, SigningKeys, StateHash,
    };
    let _: Option<bool> = given::<ImportedFrom>().verified;
    implements!(ImportedFrom: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_bounces() {
    use proto::rest::bounces::{
        BOUNCES_MAX, BouncesReported, BouncesReportedBuilder, InvitationDelivery, InvitationDeliveryBuilder,
        ReportBounces, ReportBouncesBuilder,
    };
    let _: usize = BOUNCES_MAX;
    let _: Vec<String> = given::<ReportBounces>().bounced;
    let _: Vec<String> = given::<ReportBounces>().complained;
    ReportBounces::builder().maybe_bounced(Some(given::<Vec<String>>()));
    ReportBounces::builder().maybe_complained(Some(given::<Vec<String>>()));
    let _: ReportBounces = ReportBounces::builder().build();
    implements!(ReportBounces: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<BouncesReported>().addresses;
    let _: u64 = given::<BouncesReported>().accounts;
    let _: BouncesReported = BouncesReported::builder().addresses(given::<u64>()).accounts(given::<u64>()).build();
    implements!(BouncesReported: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<InvitationDelivery>().sent;
    let _: u64 = given::<InvitationDelivery>().bounced;
    let _: u64 = given::<InvitationDelivery>().complaints;
    let _: bool = given::<InvitationDelivery>().stopped;
    let _: InvitationDelivery = InvitationDelivery::builder()
        .sent(given::<u64>())
        .bounced(given::<u64>())
        .complaints(given::<u64>())
        .stopped(given::<bool>())
        .build();
    implements!(InvitationDelivery: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_carriers() {
    use proto::rest::carriers::{names, tracking_link};
    let _: Option<&'static str> = names().next();
    let _: Option<String> = tracking_link(given::<&str>(), given::<&str>());
}

async fn proto_rest_checks() {
    use proto::rest::checks::{
        CARD_LIMIT_REACHED, DrawFile, DrawFileBuilder, DropChecks, DropChecksBuilder, LedgerFile, LedgerFileBuilder,
    };
    let _: &str = CARD_LIMIT_REACHED;
    let _: bool = given::<DropChecks>().mailbox;
    let _: bool = given::<DropChecks>().card;
    let _: bool = given::<DropChecks>().partial;
    DropChecks::builder().maybe_partial(Some(given::<bool>()));
    let _: DropChecks = DropChecks::builder().mailbox(given::<bool>()).card(given::<bool>()).build();
    implements!(DropChecks: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<DropChecks> = given::<DrawFile>().checks;
    let _: proto::rest::draws::DrawProof = given::<DrawFile>().proof;
    DrawFile::builder().maybe_checks(Some(given::<DropChecks>()));
    let _: DrawFile = DrawFile::builder().proof(given::<proto::rest::draws::DrawProof>()).build();
    implements!(DrawFile: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<DropChecks> = given::<LedgerFile>().checks;
    let _: proto::rest::draws::StockLedger = given::<LedgerFile>().ledger;
    LedgerFile::builder().maybe_checks(Some(given::<DropChecks>()));
    let _: LedgerFile = LedgerFile::builder().ledger(given::<proto::rest::draws::StockLedger>()).build();
    implements!(LedgerFile: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_connect() {
    use proto::rest::connect::{
        ConnectedAccount, ConnectedAccountBuilder, ConnectedStatus, CreatorFee, FEE_BASIS_POINTS_MAX, OnboardingLink,
        OnboardingLinkBuilder, OpenRefund, OpenRefundBuilder, PaymentRoute, SandboxBook, SandboxBookBuilder,
        SandboxReview, SellerPayments, SellerPaymentsBuilder, StartOnboarding,
    };
    let _: u32 = FEE_BASIS_POINTS_MAX;
    match given::<PaymentRoute>() {
        PaymentRoute::Shop { .. } | PaymentRoute::Connect { .. } | _ => {}
    }
    implements!(PaymentRoute: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    match given::<ConnectedStatus>() {
        ConnectedStatus::Incomplete { .. }
        | ConnectedStatus::Pending { .. }
        | ConnectedStatus::Active { .. }
        | ConnectedStatus::Restricted { .. }
        | ConnectedStatus::Rejected { .. }
        | ConnectedStatus::Disconnected { .. }
        | _ => {}
    }
    let _: &'static str = ConnectedStatus::name(given::<ConnectedStatus>());
    implements!(ConnectedStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: PaymentRoute = given::<SellerPayments>().payment;
    let _: u32 = given::<SellerPayments>().fee_basis_points;
    let _: bool = given::<SellerPayments>().has_own_fee;
    let _: Vec<String> = given::<SellerPayments>().countries;
    let _: bool = given::<SellerPayments>().is_sandbox;
    let _: Option<ConnectedAccount> = given::<SellerPayments>().account;
    let _: Vec<OpenRefund> = given::<SellerPayments>().open_refunds;
    SellerPayments::builder().maybe_account(Some(given::<ConnectedAccount>()));
    let _: SellerPayments = SellerPayments::builder()
        .payment(given::<PaymentRoute>())
        .fee_basis_points(given::<u32>())
        .has_own_fee(given::<bool>())
        .countries(given::<Vec<String>>())
        .is_sandbox(given::<bool>())
        .open_refunds(given::<Vec<OpenRefund>>())
        .build();
    implements!(SellerPayments: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ConnectedAccount>().id;
    let _: String = given::<ConnectedAccount>().creator_id;
    let _: String = given::<ConnectedAccount>().country;
    let _: ConnectedStatus = given::<ConnectedAccount>().status;
    let _: String = given::<ConnectedAccount>().checked_at;
    let _: Option<Vec<SandboxBook>> = given::<ConnectedAccount>().sandbox_books;
    ConnectedAccount::builder().maybe_sandbox_books(Some(given::<Vec<SandboxBook>>()));
    let _: ConnectedAccount = ConnectedAccount::builder()
        .id(given::<String>())
        .creator_id(given::<String>())
        .country(given::<String>())
        .status(given::<ConnectedStatus>())
        .checked_at(given::<String>())
        .build();
    implements!(ConnectedAccount: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::Money = given::<SandboxBook>().charged;
    let _: proto::rest::Money = given::<SandboxBook>().refunded;
    let _: proto::rest::Money = given::<SandboxBook>().fees;
    let _: proto::rest::Money = given::<SandboxBook>().balance;
    let _: SandboxBook = SandboxBook::builder()
        .charged(given::<proto::rest::Money>())
        .refunded(given::<proto::rest::Money>())
        .fees(given::<proto::rest::Money>())
        .balance(given::<proto::rest::Money>())
        .build();
    implements!(SandboxBook: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<OpenRefund>().order_id;
    let _: proto::rest::Money = given::<OpenRefund>().amount;
    let _: String = given::<OpenRefund>().requested_at;
    let _: OpenRefund = OpenRefund::builder()
        .order_id(given::<String>())
        .amount(given::<proto::rest::Money>())
        .requested_at(given::<String>())
        .build();
    implements!(OpenRefund: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<StartOnboarding>().country;
    let _: StartOnboarding = StartOnboarding::new(given::<String>());
    implements!(StartOnboarding: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<OnboardingLink>().url;
    let _: String = given::<OnboardingLink>().account_id;
    let _: OnboardingLink = OnboardingLink::builder().url(given::<String>()).account_id(given::<String>()).build();
    implements!(OnboardingLink: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: ConnectedStatus = given::<SandboxReview>().status;
    let _: SandboxReview = SandboxReview::new(given::<ConnectedStatus>());
    implements!(SandboxReview: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<u32> = given::<CreatorFee>().fee_basis_points;
    let _: CreatorFee = CreatorFee::new(given::<Option<u32>>());
    implements!(CreatorFee: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_delivery() {
    use proto::rest::delivery::{
        Address, Destination, NewParcel, NewShipment, OrderNames, Parcel, ParcelError, ParcelsShipped, ReadAddress,
        ReadOrderNames, Receipt, ShipParcels, Shipment,
    };
    let _: Option<bool> = given::<ReadAddress>().with_phone;
    let _: ReadAddress = ReadAddress::with_phone();
    implements!(ReadAddress: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ReadOrderNames>().ids;
    let _: ReadOrderNames = ReadOrderNames::new(given::<&[&str]>());
    implements!(ReadOrderNames: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<OrderNames>().order_id;
    let _: String = given::<OrderNames>().product;
    let _: String = given::<OrderNames>().seller;
    let _: Option<String> = given::<OrderNames>().seller_email;
    let _: OrderNames = OrderNames::new(given::<String>(), given::<String>(), given::<String>());
    implements!(OrderNames: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_doctor() {
    use proto::rest::doctor::{
        DoctorQuery, DoctorQueryBuilder, DoctorReport, DoctorReportBuilder, Echo, EchoBuilder, Finding, FindingBuilder,
        FindingStatus, Forwarding,
    };
    let _: Option<u32> = given::<DoctorQuery>().max_age_seconds;
    let _: Option<bool> = given::<DoctorQuery>().wait;
    DoctorQuery::builder().maybe_max_age_seconds(Some(given::<u32>()));
    DoctorQuery::builder().maybe_wait(Some(given::<bool>()));
    let _: DoctorQuery = DoctorQuery::builder().build();
    implements!(DoctorQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<DoctorReport>().node_id;
    let _: String = given::<DoctorReport>().checked_at;
    let _: Vec<Finding> = given::<DoctorReport>().findings;
    let _: DoctorReport = DoctorReport::builder()
        .node_id(given::<String>())
        .checked_at(given::<String>())
        .findings(given::<Vec<Finding>>())
        .build();
    implements!(DoctorReport: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Finding>().check;
    let _: String = given::<Finding>().title;
    let _: FindingStatus = given::<Finding>().status;
    let _: String = given::<Finding>().message;
    let _: Option<String> = given::<Finding>().advice;
    Finding::builder().maybe_advice(Some(given::<String>()));
    let _: Finding = Finding::builder()
        .check(given::<String>())
        .title(given::<String>())
        .status(given::<FindingStatus>())
        .message(given::<String>())
        .build();
    implements!(Finding: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<FindingStatus>() {
        FindingStatus::Skipped { .. }
        | FindingStatus::Ok { .. }
        | FindingStatus::Pending { .. }
        | FindingStatus::Unknown { .. }
        | FindingStatus::Warning { .. }
        | FindingStatus::Error { .. }
        | _ => {}
    }
    implements!(FindingStatus: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Echo>().cluster_id;
    let _: String = given::<Echo>().node_id;
    let _: String = given::<Echo>().client_ip;
    let _: Forwarding = given::<Echo>().forwarding;
    let _: bool = given::<Echo>().tls;
    let _: Echo = Echo::builder()
        .cluster_id(given::<String>())
        .node_id(given::<String>())
        .client_ip(given::<String>())
        .forwarding(given::<Forwarding>())
        .tls(given::<bool>())
        .build();
    implements!(Echo: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<Forwarding>() {
        Forwarding::Absent { .. }
        | Forwarding::Accepted { .. }
        | Forwarding::UntrustedProxy { .. }
        | Forwarding::OtherHeader { .. }
        | _ => {}
    }
    implements!(Forwarding: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_drops() {
    use proto::rest::drops::{
        ChangeDrop, CreateDrop, DEFAULT_SKU, DelayDrop, Drop, DropAccess, DropProduct, DropStage, DropStats,
        DropStatus, EditDrop, Item, ListDrops, NewDrop, NewItem, OfProduct, ReadCalendar, ReadDrop, Restock,
        SalesMinute, Withdraw,
    };
    let _: Option<String> = given::<OfProduct>().product_id;
    let _: OfProduct = OfProduct::new(given::<&str>());
    implements!(OfProduct: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<proto::rest::Consistency> = given::<ReadDrop>().consistency;
    let _: ReadDrop = ReadDrop::new(given::<Option<proto::rest::Consistency>>());
    implements!(ReadDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ReadCalendar>().language;
    implements!(ReadCalendar: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_earnings() {
    use proto::rest::earnings::{
        Balance, BalanceBuilder, Earnings, EarningsBuilder, EarningsTotals, EarningsTotalsBuilder, NewPayout, OfMonth,
        OfQuarter, Payout, PayoutBuilder, signed_decimal,
    };
    let _: String = given::<Earnings>().creator_id;
    let _: String = given::<Earnings>().creator_name;
    let _: bool = given::<Earnings>().account_closed;
    let _: String = given::<Earnings>().period;
    let _: Vec<String> = given::<Earnings>().months;
    let _: Vec<EarningsTotals> = given::<Earnings>().totals;
    let _: Vec<Balance> = given::<Earnings>().balances;
    let _: proto::rest::Wide = given::<Earnings>().payouts_version;
    let _: u64 = given::<Earnings>().orders_of_assumed_mode;
    let _: Earnings = Earnings::builder()
        .creator_id(given::<String>())
        .creator_name(given::<String>())
        .account_closed(given::<bool>())
        .period(given::<String>())
        .months(given::<Vec<String>>())
        .totals(given::<Vec<EarningsTotals>>())
        .balances(given::<Vec<Balance>>())
        .payouts_version(given::<proto::rest::Wide>())
        .orders_of_assumed_mode(given::<u64>())
        .build();
    let _: Vec<(Option<&EarningsTotals>, Option<&Balance>)> = Earnings::by_currency(given::<&Earnings>());
    implements!(Earnings: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<EarningsTotals>().currency;
    let _: bool = given::<EarningsTotals>().livemode;
    let _: u64 = given::<EarningsTotals>().orders;
    let _: i64 = given::<EarningsTotals>().sales;
    let _: i64 = given::<EarningsTotals>().shipping;
    let _: i64 = given::<EarningsTotals>().refunds;
    let _: i64 = given::<EarningsTotals>().disputes;
    let _: i64 = given::<EarningsTotals>().fee;
    let _: i64 = given::<EarningsTotals>().net;
    let _: i64 = given::<EarningsTotals>().tax;
    let _: i64 = given::<EarningsTotals>().paid_directly;
    let _: i64 = given::<EarningsTotals>().revenue;
    EarningsTotals::builder().maybe_revenue(Some(given::<i64>()));
    let _: EarningsTotals = EarningsTotals::builder()
        .currency(given::<String>())
        .livemode(given::<bool>())
        .orders(given::<u64>())
        .sales(given::<i64>())
        .shipping(given::<i64>())
        .refunds(given::<i64>())
        .disputes(given::<i64>())
        .fee(given::<i64>())
        .net(given::<i64>())
        .tax(given::<i64>())
        .paid_directly(given::<i64>())
        .build();
    implements!(EarningsTotals: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Balance>().currency;
    let _: bool = given::<Balance>().livemode;
    let _: i64 = given::<Balance>().earned;
    let _: i64 = given::<Balance>().paid_out;
    let _: i64 = given::<Balance>().owed;
    let _: i64 = given::<Balance>().pending_refunds;
    let _: i64 = given::<Balance>().open_disputes;
    let _: i64 = given::<Balance>().available;
    let _: Balance = Balance::builder()
        .currency(given::<String>())
        .livemode(given::<bool>())
        .earned(given::<i64>())
        .paid_out(given::<i64>())
        .owed(given::<i64>())
        .pending_refunds(given::<i64>())
        .open_disputes(given::<i64>())
        .available(given::<i64>())
        .build();
    implements!(Balance: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<OfMonth>().month;
    let _: OfMonth = OfMonth::new(given::<Option<&str>>());
    implements!(OfMonth: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<OfQuarter>().quarter;
    let _: OfQuarter = OfQuarter::new(given::<Option<&str>>());
    implements!(OfQuarter: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::Money = given::<NewPayout>().amount;
    let _: String = given::<NewPayout>().reference;
    let _: Option<bool> = given::<NewPayout>().livemode;
    let _: bool = given::<NewPayout>().allow_overpayment;
    let _: NewPayout = NewPayout::new(given::<proto::rest::Money>(), given::<String>());
    implements!(NewPayout: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<Payout>().number;
    let _: proto::rest::Money = given::<Payout>().amount;
    let _: bool = given::<Payout>().livemode;
    let _: String = given::<Payout>().reference;
    let _: String = given::<Payout>().recorded_at;
    let _: Option<String> = given::<Payout>().voided_at;
    Payout::builder().maybe_voided_at(Some(given::<String>()));
    let _: Payout = Payout::builder()
        .number(given::<u64>())
        .amount(given::<proto::rest::Money>())
        .livemode(given::<bool>())
        .reference(given::<String>())
        .recorded_at(given::<String>())
        .build();
    implements!(Payout: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = signed_decimal(given::<i64>(), given::<&str>());
}

async fn proto_rest_guests() {
    use proto::rest::guests::{GUEST_NAME, NewGuest};
    let _: &str = GUEST_NAME;
    let _: String = given::<NewGuest>().email;
    let _: NewGuest = NewGuest::new(given::<String>());
    implements!(NewGuest: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_health() {
    use proto::rest::health::{CheckLiveness, CheckReadiness, ClusterHealth, NodeHealth};
    let _: String = given::<ClusterHealth>().cluster_id;
    let _: Option<String> = given::<ClusterHealth>().leader;
    let _: bool = given::<ClusterHealth>().writes_blocked;
    let _: Vec<NodeHealth> = given::<ClusterHealth>().nodes;
    let _: Option<&NodeHealth> = ClusterHealth::node(given::<&ClusterHealth>(), given::<&str>());
    implements!(ClusterHealth: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NodeHealth>().id;
    let _: bool = given::<NodeHealth>().healthy;
    let _: bool = given::<NodeHealth>().takes_entries;
    let _: Vec<String> = given::<NodeHealth>().alarms;
    implements!(NodeHealth: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<CheckLiveness>().verbose;
    implements!(CheckLiveness: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<CheckReadiness>().verbose;
    let _: Option<String> = given::<CheckReadiness>().exclude;
    implements!(CheckReadiness: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_links() {
    use proto::rest::links::{
        Handle, HandleBuilder, IDS_MAX, Link, LinkBuilder, Links, ListLinks, NewHandle, split_path,
    };
    let _: usize = IDS_MAX;
    let _: String = given::<Link>().id;
    let _: String = given::<Link>().path;
    let _: String = given::<Link>().creator_id;
    let _: Option<String> = given::<Link>().handle;
    let _: Option<String> = given::<Link>().slug;
    let _: Option<String> = given::<Link>().drop_id;
    let _: bool = given::<Link>().restricted;
    Link::builder().maybe_handle(Some(given::<String>()));
    Link::builder().maybe_slug(Some(given::<String>()));
    Link::builder().maybe_drop_id(Some(given::<String>()));
    Link::builder().maybe_restricted(Some(given::<bool>()));
    let _: Link = Link::builder().id(given::<String>()).path(given::<String>()).creator_id(given::<String>()).build();
    implements!(Link: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ListLinks>().ids;
    let _: ListLinks = ListLinks::new(given::<Vec<&str>>());
    implements!(ListLinks: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<Link> = given::<Links>().items;
    let _: Links = Links::new(given::<Vec<Link>>());
    implements!(Links: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NewHandle>().handle;
    let _: NewHandle = NewHandle::new(given::<String>());
    implements!(NewHandle: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<Handle>().handle;
    let _: Vec<String> = given::<Handle>().former;
    let _: u32 = given::<Handle>().changes_left;
    Handle::builder().maybe_handle(Some(given::<String>()));
    let _: Handle = Handle::builder().former(given::<Vec<String>>()).changes_left(given::<u32>()).build();
    implements!(Handle: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<(String, Option<String>)> = split_path(given::<&str>());
}

async fn proto_rest_list() {
    use proto::rest::list::{LIMIT_DEFAULT, LIMIT_MAX, List, Page};
    let _: Page = Page::first(given::<u32>());
}

async fn proto_rest_messaging() {
    use proto::rest::messaging::{
        AdminMail, AlertCounts, AnswerInvitation, Channels, EmailStatus, Invitation, InvitationCounts, InvitationError,
        InvitePeople, ListMail, MailRequest, MailState, MailTested, NewPassword, OutboxMail, PeopleInvited, PushDevice,
        PushKey, PushKeys, PushSubscription, PushTest, SignInByCode, TestMail,
    };
    let _: bool = given::<EmailStatus>().receipts;
    let _: bool = given::<EmailStatus>().undeliverable;
    let _: EmailStatus = EmailStatus::new(given::<bool>(), given::<bool>());
    implements!(EmailStatus: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_models() {
    use proto::rest::models::{
        ChangeDrop, ChangeDropBuilder, ChangeProduct, ChangeProductBuilder, Drop, DropBuilder, NewDrop, NewDropBuilder,
        NewProduct, NewProductBuilder, Order, OrderBuilder, Parcel, ParcelBuilder, Product, ProductBuilder,
        ShippingAddress, ShippingAddressBuilder,
    };
    let _: Option<String> = given::<ChangeDrop>().starts_at;
    let _: Option<String> = given::<ChangeDrop>().ends_at;
    let _: Option<Vec<proto::rest::drops::NewItem>> = given::<ChangeDrop>().items;
    let _: Option<u32> = given::<ChangeDrop>().per_customer_limit;
    let _: Option<u32> = given::<ChangeDrop>().hold_seconds;
    let _: Option<u64> = given::<ChangeDrop>().low_stock_threshold;
    let _: Option<Vec<proto::rest::delivery::Destination>> = given::<ChangeDrop>().ships_to;
    let _: Option<String> = given::<ChangeDrop>().ships_by;
    let _: Option<String> = given::<ChangeDrop>().tax_percent;
    let _: Option<String> = given::<ChangeDrop>().seller;
    let _: Option<u32> = given::<ChangeDrop>().offer_seconds;
    let _: Option<bool> = given::<ChangeDrop>().verified_email;
    let _: Option<bool> = given::<ChangeDrop>().protected;
    let _: Option<String> = given::<ChangeDrop>().access_code;
    let _: Option<String> = given::<ChangeDrop>().followers_since;
    ChangeDrop::builder().maybe_starts_at(Some(given::<String>()));
    ChangeDrop::builder().maybe_ends_at(Some(given::<String>()));
    ChangeDrop::builder().maybe_items(Some(given::<Vec<proto::rest::drops::NewItem>>()));
    ChangeDrop::builder().maybe_per_customer_limit(Some(given::<u32>()));
    ChangeDrop::builder().maybe_hold_seconds(Some(given::<u32>()));
    ChangeDrop::builder().maybe_low_stock_threshold(Some(given::<u64>()));
    ChangeDrop::builder().maybe_ships_to(Some(given::<Vec<proto::rest::delivery::Destination>>()));
    ChangeDrop::builder().maybe_ships_by(Some(given::<String>()));
    ChangeDrop::builder().maybe_tax_percent(Some(given::<String>()));
    ChangeDrop::builder().maybe_seller(Some(given::<String>()));
    ChangeDrop::builder().maybe_offer_seconds(Some(given::<u32>()));
    ChangeDrop::builder().maybe_verified_email(Some(given::<bool>()));
    ChangeDrop::builder().maybe_protected(Some(given::<bool>()));
    ChangeDrop::builder().maybe_access_code(Some(given::<String>()));
    ChangeDrop::builder().maybe_followers_since(Some(given::<String>()));
    let _: ChangeDrop = ChangeDrop::builder().build();
    implements!(ChangeDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Drop>().id;
    let _: proto::rest::drops::DropProduct = given::<Drop>().product;
    let _: String = given::<Drop>().creator_id;
    let _: proto::rest::drops::DropStatus = given::<Drop>().status;
    let _: String = given::<Drop>().starts_at;
    let _: Option<String> = given::<Drop>().ends_at;
    let _: Vec<proto::rest::drops::Item> = given::<Drop>().items;
    let _: u32 = given::<Drop>().per_customer_limit;
    let _: u32 = given::<Drop>().hold_seconds;
    let _: u64 = given::<Drop>().low_stock_threshold;
    let _: Option<String> = given::<Drop>().time_zone;
    let _: String = given::<Drop>().created_at;
    let _: Vec<proto::rest::delivery::Destination> = given::<Drop>().ships_to;
    let _: Option<String> = given::<Drop>().ships_by;
    let _: Option<String> = given::<Drop>().delay_reason;
    let _: Option<String> = given::<Drop>().tax_percent;
    let _: Option<String> = given::<Drop>().seller;
    let _: Option<proto::rest::seller_details::SellerDetails> = given::<Drop>().seller_details;
    let _: Option<u32> = given::<Drop>().offer_seconds;
    let _: Option<bool> = given::<Drop>().verified_email;
    let _: Option<bool> = given::<Drop>().protected;
    let _: Option<proto::rest::checks::DropChecks> = given::<Drop>().checks;
    let _: Option<proto::rest::draws::DropDraw> = given::<Drop>().draw;
    let _: Option<u64> = given::<Drop>().set_aside;
    let _: Option<proto::rest::drops::DropAccess> = given::<Drop>().access;
    let _: Option<String> = given::<Drop>().main_drop_id;
    let _: Option<String> = given::<Drop>().early_drop_id;
    let _: Option<u64> = given::<Drop>().moved_units;
    let _: Option<String> = given::<Drop>().stripe_account;
    let _: bool = given::<Drop>().taken_down;
    let _: String = given::<Drop>().server_time;
    Drop::builder().maybe_ends_at(Some(given::<String>()));
    Drop::builder().maybe_time_zone(Some(given::<String>()));
    Drop::builder().maybe_ships_to(Some(given::<Vec<proto::rest::delivery::Destination>>()));
    Drop::builder().maybe_ships_by(Some(given::<String>()));
    Drop::builder().maybe_delay_reason(Some(given::<String>()));
    Drop::builder().maybe_tax_percent(Some(given::<String>()));
    Drop::builder().maybe_seller(Some(given::<String>()));
    Drop::builder().maybe_seller_details(Some(given::<proto::rest::seller_details::SellerDetails>()));
    Drop::builder().maybe_offer_seconds(Some(given::<u32>()));
    Drop::builder().maybe_verified_email(Some(given::<bool>()));
    Drop::builder().maybe_protected(Some(given::<bool>()));
    Drop::builder().maybe_checks(Some(given::<proto::rest::checks::DropChecks>()));
    Drop::builder().maybe_draw(Some(given::<proto::rest::draws::DropDraw>()));
    Drop::builder().maybe_set_aside(Some(given::<u64>()));
    Drop::builder().maybe_access(Some(given::<proto::rest::drops::DropAccess>()));
    Drop::builder().maybe_main_drop_id(Some(given::<String>()));
    Drop::builder().maybe_early_drop_id(Some(given::<String>()));
    Drop::builder().maybe_moved_units(Some(given::<u64>()));
    Drop::builder().maybe_stripe_account(Some(given::<String>()));
    Drop::builder().maybe_taken_down(Some(given::<bool>()));
    let _: Drop = Drop::builder()
        .id(given::<String>())
        .product(given::<proto::rest::drops::DropProduct>())
        .creator_id(given::<String>())
        .status(given::<proto::rest::drops::DropStatus>())
        .starts_at(given::<String>())
        .items(given::<Vec<proto::rest::drops::Item>>())
        .per_customer_limit(given::<u32>())
        .hold_seconds(given::<u32>())
        .low_stock_threshold(given::<u64>())
        .created_at(given::<String>())
        .server_time(given::<String>())
        .build();
    implements!(Drop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NewDrop>().product_id;
    let _: Option<String> = given::<NewDrop>().starts_at;
    let _: Option<String> = given::<NewDrop>().ends_at;
    let _: Option<Vec<proto::rest::drops::NewItem>> = given::<NewDrop>().items;
    let _: Option<u64> = given::<NewDrop>().stock;
    let _: u32 = given::<NewDrop>().per_customer_limit;
    let _: Option<u32> = given::<NewDrop>().hold_seconds;
    let _: u64 = given::<NewDrop>().low_stock_threshold;
    let _: Option<Vec<proto::rest::delivery::Destination>> = given::<NewDrop>().ships_to;
    let _: Option<String> = given::<NewDrop>().ships_by;
    let _: Option<String> = given::<NewDrop>().tax_percent;
    let _: Option<String> = given::<NewDrop>().seller;
    let _: Option<u32> = given::<NewDrop>().offer_seconds;
    let _: Option<bool> = given::<NewDrop>().verified_email;
    let _: Option<bool> = given::<NewDrop>().protected;
    let _: Option<proto::rest::draws::DropMode> = given::<NewDrop>().mode;
    let _: Option<String> = given::<NewDrop>().draw_at;
    let _: Option<String> = given::<NewDrop>().access_code;
    let _: Option<String> = given::<NewDrop>().followers_since;
    let _: Option<String> = given::<NewDrop>().main_drop_id;
    let _: Option<bool> = given::<NewDrop>().use_defaults;
    NewDrop::builder().maybe_starts_at(Some(given::<String>()));
    NewDrop::builder().maybe_ends_at(Some(given::<String>()));
    NewDrop::builder().maybe_items(Some(given::<Vec<proto::rest::drops::NewItem>>()));
    NewDrop::builder().maybe_stock(Some(given::<u64>()));
    NewDrop::builder().maybe_per_customer_limit(Some(given::<u32>()));
    NewDrop::builder().maybe_hold_seconds(Some(given::<u32>()));
    NewDrop::builder().maybe_low_stock_threshold(Some(given::<u64>()));
    NewDrop::builder().maybe_ships_to(Some(given::<Vec<proto::rest::delivery::Destination>>()));
    NewDrop::builder().maybe_ships_by(Some(given::<String>()));
    NewDrop::builder().maybe_tax_percent(Some(given::<String>()));
    NewDrop::builder().maybe_seller(Some(given::<String>()));
    NewDrop::builder().maybe_offer_seconds(Some(given::<u32>()));
    NewDrop::builder().maybe_verified_email(Some(given::<bool>()));
    NewDrop::builder().maybe_protected(Some(given::<bool>()));
    NewDrop::builder().maybe_mode(Some(given::<proto::rest::draws::DropMode>()));
    NewDrop::builder().maybe_draw_at(Some(given::<String>()));
    NewDrop::builder().maybe_access_code(Some(given::<String>()));
    NewDrop::builder().maybe_followers_since(Some(given::<String>()));
    NewDrop::builder().maybe_main_drop_id(Some(given::<String>()));
    NewDrop::builder().maybe_use_defaults(Some(given::<bool>()));
    let _: NewDrop = NewDrop::builder().product_id(given::<String>()).build();
    implements!(NewDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Order>().id;
    let _: String = given::<Order>().drop_id;
    let _: String = given::<Order>().product_id;
    let _: String = given::<Order>().buyer_id;
    let _: String = given::<Order>().sku;
    let _: u32 = given::<Order>().quantity;
    let _: proto::rest::Money = given::<Order>().unit_price;
    let _: proto::rest::Money = given::<Order>().amount;
    let _: proto::rest::orders::OrderStatus = given::<Order>().status;
    let _: String = given::<Order>().created_at;
    let _: String = given::<Order>().hold_expires_at;
    let _: proto::rest::Wide = given::<Order>().log_index;
    let _: Option<proto::rest::orders::Payment> = given::<Order>().payment;
    let _: Option<bool> = given::<Order>().card_unchecked;
    let _: Option<u32> = given::<Order>().refunded_units;
    let _: Option<String> = given::<Order>().withdrawn_at;
    let _: Option<proto::rest::orders::OrderShipping> = given::<Order>().shipping;
    let _: Option<String> = given::<Order>().buyer_email;
    Order::builder().maybe_payment(Some(given::<proto::rest::orders::Payment>()));
    Order::builder().maybe_card_unchecked(Some(given::<bool>()));
    Order::builder().maybe_refunded_units(Some(given::<u32>()));
    Order::builder().maybe_withdrawn_at(Some(given::<String>()));
    Order::builder().maybe_shipping(Some(given::<proto::rest::orders::OrderShipping>()));
    Order::builder().maybe_buyer_email(Some(given::<String>()));
    let _: Order = Order::builder()
        .id(given::<String>())
        .drop_id(given::<String>())
        .product_id(given::<String>())
        .buyer_id(given::<String>())
        .sku(given::<String>())
        .quantity(given::<u32>())
        .unit_price(given::<proto::rest::Money>())
        .amount(given::<proto::rest::Money>())
        .status(given::<proto::rest::orders::OrderStatus>())
        .created_at(given::<String>())
        .hold_expires_at(given::<String>())
        .log_index(given::<proto::rest::Wide>())
        .build();
    implements!(Order: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Parcel>().order_id;
    let _: String = given::<Parcel>().sku;
    let _: u32 = given::<Parcel>().quantity;
    let _: String = given::<Parcel>().ordered_at;
    let _: Option<proto::rest::delivery::Address> = given::<Parcel>().address;
    let _: Option<String> = given::<Parcel>().phone;
    let _: Option<String> = given::<Parcel>().withdrawn_at;
    Parcel::builder().maybe_address(Some(given::<proto::rest::delivery::Address>()));
    Parcel::builder().maybe_phone(Some(given::<String>()));
    Parcel::builder().maybe_withdrawn_at(Some(given::<String>()));
    let _: Parcel = Parcel::builder()
        .order_id(given::<String>())
        .sku(given::<String>())
        .quantity(given::<u32>())
        .ordered_at(given::<String>())
        .build();
    implements!(Parcel: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ChangeProduct>().name;
    let _: Option<String> = given::<ChangeProduct>().description;
    let _: Option<String> = given::<ChangeProduct>().image_url;
    let _: Option<proto::rest::Money> = given::<ChangeProduct>().price;
    let _: Option<Vec<String>> = given::<ChangeProduct>().tags;
    let _: Option<Vec<String>> = given::<ChangeProduct>().pictures;
    let _: Option<String> = given::<ChangeProduct>().safety_information;
    let _: Option<bool> = given::<ChangeProduct>().draft;
    ChangeProduct::builder().maybe_name(Some(given::<String>()));
    ChangeProduct::builder().maybe_description(Some(given::<String>()));
    ChangeProduct::builder().maybe_image_url(Some(given::<String>()));
    ChangeProduct::builder().maybe_price(Some(given::<proto::rest::Money>()));
    ChangeProduct::builder().maybe_tags(Some(given::<Vec<String>>()));
    ChangeProduct::builder().maybe_pictures(Some(given::<Vec<String>>()));
    ChangeProduct::builder().maybe_safety_information(Some(given::<String>()));
    ChangeProduct::builder().maybe_draft(Some(given::<bool>()));
    let _: ChangeProduct = ChangeProduct::builder().build();
    implements!(ChangeProduct: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NewProduct>().name;
    let _: String = given::<NewProduct>().description;
    let _: Option<String> = given::<NewProduct>().image_url;
    let _: proto::rest::Money = given::<NewProduct>().price;
    let _: Vec<String> = given::<NewProduct>().tags;
    let _: Vec<String> = given::<NewProduct>().pictures;
    let _: Option<String> = given::<NewProduct>().safety_information;
    let _: bool = given::<NewProduct>().draft;
    NewProduct::builder().maybe_description(Some(given::<String>()));
    NewProduct::builder().maybe_image_url(Some(given::<String>()));
    NewProduct::builder().maybe_tags(Some(given::<Vec<String>>()));
    NewProduct::builder().maybe_pictures(Some(given::<Vec<String>>()));
    NewProduct::builder().maybe_safety_information(Some(given::<String>()));
    NewProduct::builder().maybe_draft(Some(given::<bool>()));
    let _: NewProduct = NewProduct::builder().name(given::<String>()).price(given::<proto::rest::Money>()).build();
    implements!(NewProduct: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Product>().id;
    let _: String = given::<Product>().creator_id;
    let _: String = given::<Product>().name;
    let _: String = given::<Product>().description;
    let _: Option<String> = given::<Product>().image_url;
    let _: proto::rest::Money = given::<Product>().price;
    let _: Vec<String> = given::<Product>().tags;
    let _: bool = given::<Product>().retired;
    let _: String = given::<Product>().created_at;
    let _: Vec<String> = given::<Product>().pictures;
    let _: Option<String> = given::<Product>().safety_information;
    let _: bool = given::<Product>().draft;
    Product::builder().maybe_image_url(Some(given::<String>()));
    Product::builder().maybe_pictures(Some(given::<Vec<String>>()));
    Product::builder().maybe_safety_information(Some(given::<String>()));
    Product::builder().maybe_draft(Some(given::<bool>()));
    let _: Product = Product::builder()
        .id(given::<String>())
        .creator_id(given::<String>())
        .name(given::<String>())
        .description(given::<String>())
        .price(given::<proto::rest::Money>())
        .tags(given::<Vec<String>>())
        .retired(given::<bool>())
        .created_at(given::<String>())
        .build();
    implements!(Product: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ShippingAddress>().name;
    let _: String = given::<ShippingAddress>().line1;
    let _: Option<String> = given::<ShippingAddress>().line2;
    let _: String = given::<ShippingAddress>().postal_code;
    let _: String = given::<ShippingAddress>().city;
    let _: Option<String> = given::<ShippingAddress>().region;
    let _: String = given::<ShippingAddress>().country;
    let _: Option<String> = given::<ShippingAddress>().phone;
    ShippingAddress::builder().maybe_line2(Some(given::<String>()));
    ShippingAddress::builder().maybe_postal_code(Some(given::<String>()));
    ShippingAddress::builder().maybe_region(Some(given::<String>()));
    ShippingAddress::builder().maybe_phone(Some(given::<String>()));
    let _: ShippingAddress = ShippingAddress::builder()
        .name(given::<String>())
        .line1(given::<String>())
        .city(given::<String>())
        .country(given::<String>())
        .build();
    let _: proto::rest::delivery::Address = ShippingAddress::postal(given::<&ShippingAddress>());
    implements!(ShippingAddress: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_operations() {
    use proto::rest::operations::{
        AddPasskey, AddPushSubscription, AnswerInvitation, ApplyProductBatch, ApplyToSell, BeginDrain,
        BeginPictureUpload, Body, CancelDrop, CancelOrder, ChangeEmail, ChangePassword, CheckFollowing, CheckLiveness,
        CheckReadiness, CloseAccount, CloseAnyAccount, CompletePictureUpload, ConfirmApp, ConfirmEmailChange,
        CorrectAddress, CorrectEmail, CorrectShipment, CountInvitations, CreateAbuseReport, CreateAccount,
        CreateAnyAccount, CreateApiKey, CreateAppSecret, CreateDrop, CreateGuest, CreateNewPasskeyChallenge,
        CreatePasskeyChallenge, CreateProduct, CreateRefund, CreateWebhookEndpoint, CreateWithdrawalNotice,
        DecideAbuseReport, DecideApplication, Definition, DelayDrop, DeleteWebhookEndpoint, DisableAccount,
        DisownAccount, DuplicateDrop, EditDrop, EditMe, EditProduct, EditWebhookEndpoint, EnableAccount,
        EndCurrentSession, EndDrain, EndDrop, EndSession, EnterDraw, ExportCreatorEarnings, ExportDropOrders,
        ExportEarnings, ExportOrdersToShip, ExportOwnEarnings, ExportParcels, ExportSales, FindCreatorLink, FindOrder,
        FindOrdersByReference, FindProductLink, Follow, HandInBeacon, ImportAccounts, ImportFollowers, InvitePeople,
        JoinWaitlist, LeaveDraw, LeaveWaitlist, ListAbuseReports, ListAccountOrders, ListAccounts, ListApiKeys,
        ListApplications, ListAuditRecords, ListConnectedAccounts, ListCreatorPayouts, ListDeliveries, ListDropOrders,
        ListDrops, ListEarnings, ListEvents, ListFollowedProducts, ListFollowers, ListFollowing, ListGatewayCharges,
        ListLinks, ListMail, ListNodes, ListNotifications, ListOpenPayments, ListOwnDrops, ListOwnFollowers,
        ListOwnOrders, ListOwnPayouts, ListOwnProducts, ListOwnTakedowns, ListParcels, ListPayments, ListProducts,
        ListPushSubscriptions, ListSaleChanges, ListSales, ListSandboxLedger, ListSessions, ListSharedAddresses,
        ListShipments, ListSigningKeys, ListTakedowns, ListWebhookEndpoints, MarkNotificationsRead, Operation,
        PauseDrop, PayOrder, PlaceOrder, PromoteNode, QuoteRefund, Raw, ReadAbuseReport, ReadAnyAccount,
        ReadApplication, ReadChannels, ReadCluster, ReadClusterHealth, ReadCreator, ReadCreatorEarnings,
        ReadCreatorPayments, ReadDoctorReport, ReadDraw, ReadDrawEntry, ReadDrop, ReadDropAlerts, ReadDropCalendar,
        ReadDropDefaults, ReadDropStats, ReadEcho, ReadEmailStatus, ReadEmailVerification, ReadFollowerHistory,
        ReadHandle, ReadInvitation, ReadInvitationDelivery, ReadJwks, ReadLatePurchase, ReadLatestAddress, ReadLedger,
        ReadMe, ReadMetrics, ReadNodeStatus, ReadNotificationPreferences, ReadOpenApiDocument, ReadOrder,
        ReadOrderAddress, ReadOrderNames, ReadOutbox, ReadOwnApplication, ReadOwnData, ReadOwnEarnings, ReadPicture,
        ReadProblemDocs, ReadProduct, ReadProfile, ReadPushKey, ReadReceipt, ReadSale, ReadSalesSummary,
        ReadSellerAlerts, ReadSellerDetails, ReadSellerPayments, ReadSignInMethods, ReadSites, ReadStateHash,
        ReadStatementKey, ReadTakedown, ReadWaitlistPlace, ReadWebhookEndpoint, ReadWithdrawalNotice,
        ReceiveConnectEvent, ReceiveStripeEvent, RecordPayout, RefreshSellerPayments, RefreshSession, RefundOrder,
        RefundOrders, RemoveAnySecondFactor, RemovePasskey, RemovePassword, RemovePushSubscriptions,
        RemoveSecondFactor, ReportBounces, Request, RequestEmailVerification, RequestPasswordReset,
        RequestSecondFactorReset, RequestSignInCode, RequireSecondFactor, ResendDelivery, ResendMail, ResetPassword,
        ResetSecondFactor, RestockDrop, RestoreTakedown, ResumeDrop, ResumeInvitations, RetireProduct,
        ReviewSandboxAccount, RevokeApiKey, RevokeSigningKey, RevokeWithdrawalNotice, RotateSigningKey,
        RotateWebhookSecret, SearchProducts, SetChannels, SetCreatorFee, SetDropDefaults, SetHandle,
        SetNotificationPreferences, SetOrderAddress, SetPassword, SetProfile, SetRole, SetSellerAlerts,
        SetSellerDetails, SetSites, ShipOrder, ShipOrders, ShipParcels, SignIn, SignInByCode, SignInByPasskey,
        SignInBySecondFactor, SignOutAccount, SignOutEverywhere, SignSoldOut, StartOnboarding, StreamDropEvents,
        StreamOwnEvents, SuggestProducts, TakeDown, TestMail, TestPushSubscriptions, TraceRequest, TransferLeadership,
        UndoEmailChange, UndoShipment, Unfollow, UnlockDrop, Unsubscribe, UploadPicture, VerifyEmail, VoidPayout,
        WithdrawUnits,
    };
    let _: &'static str = given::<Body>().media_type;
    let _: bytes::Bytes = given::<Body>().content;
    let _: Body = Body::new(given::<&'static str>(), given::<bytes::Bytes>());
    let _: Body = Body::json(given::<&u8>());
    implements!(Body: Clone + Send + Sync + std::fmt::Debug);
    let _: http::Method = given::<Request>().method;
    let _: String = given::<Request>().path;
    let _: String = given::<Request>().query;
    let _: Option<Body> = given::<Request>().body;
    let _: Request = Request::new(given::<Definition>(), given::<&[&str]>());
    let _: Request = Request::with_query(given::<Request>(), given::<&u8>());
    let _: Request = Request::with_body(given::<Request>(), given::<Body>());
    let _: String = Request::path_and_query(given::<&Request>());
    implements!(Request: Clone + Send + Sync + std::fmt::Debug);
    fn encode<T: Operation>(operation: &T) -> (Definition, Request) {
        (T::DEFINITION, operation.encode())
    }
    let _: &'static str = given::<Definition>().name;
    let _: http::Method = given::<Definition>().method;
    let _: &'static str = given::<Definition>().path;
    implements!(Definition: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    match given::<Raw>() {
        _ => {}
    }
    implements!(Raw: Send + Sync + std::fmt::Debug);
    let _: proto::rest::accounts::CreateAccount = given::<CreateAccount>().body;
    let _: CreateAccount = CreateAccount::new(given::<proto::rest::accounts::CreateAccount>());
    implements!(CreateAccount: Operation<Response = proto::rest::accounts::Account> + Send + Sync);
    let _: proto::rest::guests::NewGuest = given::<CreateGuest>().body;
    let _: CreateGuest = CreateGuest::new(given::<proto::rest::guests::NewGuest>());
    implements!(CreateGuest: Operation<Response = proto::rest::accounts::Session> + Send + Sync);
    let _: proto::rest::accounts::NewEmail = given::<CorrectEmail>().body;
    let _: CorrectEmail = CorrectEmail::new(given::<proto::rest::accounts::NewEmail>());
    implements!(CorrectEmail: Operation<Response = proto::rest::accounts::Account> + Send + Sync);
    let _: ReadMe = ReadMe::new();
    implements!(ReadMe: Operation<Response = proto::rest::accounts::Account> + Send + Sync);
    let _: proto::rest::accounts::ChangePassword = given::<ChangePassword>().body;
    let _: ChangePassword = ChangePassword::new(given::<proto::rest::accounts::ChangePassword>());
    implements!(ChangePassword: Operation<Response = ()> + Send + Sync);
    let _: RemovePassword = RemovePassword::new();
    implements!(RemovePassword: Operation<Response = ()> + Send + Sync);
    let _: ListApiKeys = ListApiKeys::new();
    implements!(ListApiKeys: Operation<Response = proto::rest::list::List<proto::rest::api_keys::ApiKey>> + Send + Sync);
    let _: proto::rest::api_keys::NewApiKey = given::<CreateApiKey>().body;
    let _: CreateApiKey = CreateApiKey::new(given::<proto::rest::api_keys::NewApiKey>());
    implements!(CreateApiKey: Operation<Response = proto::rest::api_keys::ApiKey> + Send + Sync);
    let _: String = given::<RevokeApiKey>().id;
    let _: RevokeApiKey = RevokeApiKey::new(given::<&str>());
    implements!(RevokeApiKey: Operation<Response = ()> + Send + Sync);
    let _: RequestEmailVerification = RequestEmailVerification::new();
    implements!(RequestEmailVerification: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ReadEmailVerification>().token;
    let _: ReadEmailVerification = ReadEmailVerification::new(given::<&str>());
    implements!(ReadEmailVerification: Operation<Response = proto::rest::accounts::Account> + Send + Sync);
    let _: String = given::<DisownAccount>().token;
    let _: DisownAccount = DisownAccount::new(given::<&str>());
    implements!(DisownAccount: Operation<Response = ()> + Send + Sync);
    let _: String = given::<VerifyEmail>().token;
    let _: VerifyEmail = VerifyEmail::new(given::<&str>());
    implements!(VerifyEmail: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::messaging::MailRequest = given::<RequestPasswordReset>().body;
    let _: RequestPasswordReset = RequestPasswordReset::new(given::<proto::rest::messaging::MailRequest>());
    implements!(RequestPasswordReset: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ResetPassword>().token;
    let _: proto::rest::messaging::NewPassword = given::<ResetPassword>().body;
    let _: ResetPassword = ResetPassword::new(given::<&str>(), given::<proto::rest::messaging::NewPassword>());
    implements!(ResetPassword: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::accounts::EditAccount = given::<EditMe>().body;
    let _: EditMe = EditMe::new(given::<proto::rest::accounts::EditAccount>());
    implements!(EditMe: Operation<Response = proto::rest::accounts::Account> + Send + Sync);
    let _: proto::rest::accounts::NewEmail = given::<ChangeEmail>().body;
    let _: ChangeEmail = ChangeEmail::new(given::<proto::rest::accounts::NewEmail>());
    implements!(ChangeEmail: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ConfirmEmailChange>().token;
    let _: ConfirmEmailChange = ConfirmEmailChange::new(given::<&str>());
    implements!(ConfirmEmailChange: Operation<Response = ()> + Send + Sync);
    let _: String = given::<UndoEmailChange>().token;
    let _: UndoEmailChange = UndoEmailChange::new(given::<&str>());
    implements!(UndoEmailChange: Operation<Response = ()> + Send + Sync);
    let _: CloseAccount = CloseAccount::new();
    implements!(CloseAccount: Operation<Response = ()> + Send + Sync);
    let _: ReadOwnData = ReadOwnData::new();
    implements!(ReadOwnData: Operation<Response = serde_json::Value> + Send + Sync);
    let _: ReadNodeStatus = ReadNodeStatus::new();
    implements!(ReadNodeStatus: Operation<Response = proto::rest::admin::NodeStatus> + Send + Sync);
    let _: proto::rest::admin::ReadHash = given::<ReadStateHash>().query;
    let _: ReadStateHash = ReadStateHash::new();
    let _: ReadStateHash = ReadStateHash::with_query(given::<ReadStateHash>(), given::<proto::rest::admin::ReadHash>());
    implements!(ReadStateHash: Operation<Response = proto::rest::admin::StateHash> + Send + Sync);
    let _: BeginDrain = BeginDrain::new();
    implements!(BeginDrain: Operation<Response = ()> + Send + Sync);
    let _: EndDrain = EndDrain::new();
    implements!(EndDrain: Operation<Response = ()> + Send + Sync);
    let _: String = given::<TraceRequest>().request_id;
    let _: TraceRequest = TraceRequest::new(given::<&str>());
    implements!(TraceRequest: Operation<Response = proto::rest::admin::Happened> + Send + Sync);
    let _: proto::rest::admin::AdminCreateAccount = given::<CreateAnyAccount>().body;
    let _: CreateAnyAccount = CreateAnyAccount::new(given::<proto::rest::admin::AdminCreateAccount>());
    implements!(CreateAnyAccount: Operation<Response = proto::rest::accounts::Account> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListAccounts>().query;
    let _: proto::rest::sellers::WithEmail = given::<ListAccounts>().extra_query;
    let _: ListAccounts = ListAccounts::new();
    let _: ListAccounts = ListAccounts::with_query(given::<ListAccounts>(), given::<proto::rest::list::Page>());
    let _: ListAccounts =
        ListAccounts::with_extra_query(given::<ListAccounts>(), given::<proto::rest::sellers::WithEmail>());
    implements!(ListAccounts: Operation<Response = proto::rest::list::List<proto::rest::admin::AdminAccount>> + Send + Sync);
    let _: String = given::<ReadAnyAccount>().id;
    let _: ReadAnyAccount = ReadAnyAccount::new(given::<&str>());
    implements!(ReadAnyAccount: Operation<Response = proto::rest::admin::AdminAccount> + Send + Sync);
    let _: String = given::<SetRole>().id;
    let _: proto::rest::admin::SetRole = given::<SetRole>().body;
    let _: SetRole = SetRole::new(given::<&str>(), given::<proto::rest::admin::SetRole>());
    implements!(SetRole: Operation<Response = proto::rest::admin::AdminAccount> + Send + Sync);
    let _: String = given::<SetPassword>().id;
    let _: proto::rest::admin::SetPassword = given::<SetPassword>().body;
    let _: SetPassword = SetPassword::new(given::<&str>(), given::<proto::rest::admin::SetPassword>());
    implements!(SetPassword: Operation<Response = ()> + Send + Sync);
    let _: String = given::<RemoveAnySecondFactor>().id;
    let _: RemoveAnySecondFactor = RemoveAnySecondFactor::new(given::<&str>());
    implements!(RemoveAnySecondFactor: Operation<Response = ()> + Send + Sync);
    let _: String = given::<SignOutAccount>().id;
    let _: SignOutAccount = SignOutAccount::new(given::<&str>());
    implements!(SignOutAccount: Operation<Response = ()> + Send + Sync);
    let _: String = given::<DisableAccount>().id;
    let _: DisableAccount = DisableAccount::new(given::<&str>());
    implements!(DisableAccount: Operation<Response = proto::rest::admin::AdminAccount> + Send + Sync);
    let _: String = given::<EnableAccount>().id;
    let _: EnableAccount = EnableAccount::new(given::<&str>());
    implements!(EnableAccount: Operation<Response = proto::rest::admin::AdminAccount> + Send + Sync);
    let _: String = given::<CloseAnyAccount>().id;
    let _: CloseAnyAccount = CloseAnyAccount::new(given::<&str>());
    implements!(CloseAnyAccount: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::audit::ReadAudit = given::<ListAuditRecords>().query;
    let _: ListAuditRecords = ListAuditRecords::new();
    let _: ListAuditRecords =
        ListAuditRecords::with_query(given::<ListAuditRecords>(), given::<proto::rest::audit::ReadAudit>());
    implements!(ListAuditRecords: Operation<Response = proto::rest::list::List<proto::rest::audit::AuditRecord>> + Send + Sync);
    let _: proto::rest::admin::ImportedFrom = given::<ImportAccounts>().query;
    let _: proto::rest::admin::ImportAccounts = given::<ImportAccounts>().body;
    let _: ImportAccounts = ImportAccounts::new(given::<proto::rest::admin::ImportAccounts>());
    let _: ImportAccounts =
        ImportAccounts::with_query(given::<ImportAccounts>(), given::<proto::rest::admin::ImportedFrom>());
    implements!(ImportAccounts: Operation<Response = proto::rest::admin::ImportedAccounts> + Send + Sync);
    let _: proto::rest::follows::ImportFollowers = given::<ImportFollowers>().body;
    let _: ImportFollowers = ImportFollowers::new(given::<proto::rest::follows::ImportFollowers>());
    implements!(ImportFollowers: Operation<Response = proto::rest::follows::ImportedFollowers> + Send + Sync);
    let _: ListSigningKeys = ListSigningKeys::new();
    implements!(ListSigningKeys: Operation<Response = proto::rest::admin::SigningKeys> + Send + Sync);
    let _: RotateSigningKey = RotateSigningKey::new();
    implements!(RotateSigningKey: Operation<Response = proto::rest::admin::SigningKey> + Send + Sync);
    let _: String = given::<RevokeSigningKey>().id;
    let _: RevokeSigningKey = RevokeSigningKey::new(given::<&str>());
    implements!(RevokeSigningKey: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::messaging::ListMail = given::<ListMail>().query;
    let _: ListMail = ListMail::new();
    let _: ListMail = ListMail::with_query(given::<ListMail>(), given::<proto::rest::messaging::ListMail>());
    implements!(ListMail: Operation<Response = proto::rest::list::List<proto::rest::messaging::AdminMail>> + Send + Sync);
    let _: String = given::<ResendMail>().id;
    let _: ResendMail = ResendMail::new(given::<&str>());
    implements!(ResendMail: Operation<Response = proto::rest::messaging::AdminMail> + Send + Sync);
    let _: proto::rest::bounces::ReportBounces = given::<ReportBounces>().body;
    let _: ReportBounces = ReportBounces::new(given::<proto::rest::bounces::ReportBounces>());
    implements!(ReportBounces: Operation<Response = proto::rest::bounces::BouncesReported> + Send + Sync);
    let _: String = given::<ResumeInvitations>().id;
    let _: ResumeInvitations = ResumeInvitations::new(given::<&str>());
    implements!(ResumeInvitations: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::messaging::TestMail = given::<TestMail>().body;
    let _: TestMail = TestMail::new(given::<proto::rest::messaging::TestMail>());
    implements!(TestMail: Operation<Response = proto::rest::messaging::MailTested> + Send + Sync);
    let _: ListNodes = ListNodes::new();
    implements!(ListNodes: Operation<Response = proto::rest::admin::Nodes> + Send + Sync);
    let _: String = given::<TransferLeadership>().id;
    let _: TransferLeadership = TransferLeadership::new(given::<&str>());
    implements!(TransferLeadership: Operation<Response = proto::rest::admin::Changed> + Send + Sync);
    let _: String = given::<PromoteNode>().id;
    let _: PromoteNode = PromoteNode::new(given::<&str>());
    implements!(PromoteNode: Operation<Response = proto::rest::admin::Changed> + Send + Sync);
    let _: proto::rest::events::ListEvents = given::<ListEvents>().query;
    let _: ListEvents = ListEvents::new();
    let _: ListEvents = ListEvents::with_query(given::<ListEvents>(), given::<proto::rest::events::ListEvents>());
    implements!(ListEvents: Operation<Response = proto::rest::events::Events> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListPayments>().query;
    let _: ListPayments = ListPayments::new();
    let _: ListPayments = ListPayments::with_query(given::<ListPayments>(), given::<proto::rest::list::Page>());
    implements!(ListPayments: Operation<Response = proto::rest::list::List<proto::rest::payments::PaymentLine>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListSandboxLedger>().query;
    let _: ListSandboxLedger = ListSandboxLedger::new();
    let _: ListSandboxLedger =
        ListSandboxLedger::with_query(given::<ListSandboxLedger>(), given::<proto::rest::list::Page>());
    implements!(ListSandboxLedger: Operation<Response = proto::rest::list::List<proto::rest::payments::Movement>> + Send + Sync);
    let _: proto::rest::payments::ListCharges = given::<ListGatewayCharges>().query;
    let _: ListGatewayCharges = ListGatewayCharges::new();
    let _: ListGatewayCharges =
        ListGatewayCharges::with_query(given::<ListGatewayCharges>(), given::<proto::rest::payments::ListCharges>());
    implements!(ListGatewayCharges: Operation<Response = proto::rest::list::List<proto::rest::payments::GatewayCharge>> + Send + Sync);
    let _: proto::rest::health::CheckLiveness = given::<CheckLiveness>().query;
    let _: CheckLiveness = CheckLiveness::new();
    let _: CheckLiveness =
        CheckLiveness::with_query(given::<CheckLiveness>(), given::<proto::rest::health::CheckLiveness>());
    implements!(CheckLiveness: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::health::CheckReadiness = given::<CheckReadiness>().query;
    let _: CheckReadiness = CheckReadiness::new();
    let _: CheckReadiness =
        CheckReadiness::with_query(given::<CheckReadiness>(), given::<proto::rest::health::CheckReadiness>());
    implements!(CheckReadiness: Operation<Response = Raw> + Send + Sync);
    let _: ReadMetrics = ReadMetrics::new();
    implements!(ReadMetrics: Operation<Response = Raw> + Send + Sync);
    let _: ReadCluster = ReadCluster::new();
    implements!(ReadCluster: Operation<Response = proto::rest::cluster::Cluster> + Send + Sync);
    let _: ReadClusterHealth = ReadClusterHealth::new();
    implements!(ReadClusterHealth: Operation<Response = proto::rest::health::ClusterHealth> + Send + Sync);
    let _: ReadEcho = ReadEcho::new();
    implements!(ReadEcho: Operation<Response = proto::rest::doctor::Echo> + Send + Sync);
    let _: proto::rest::doctor::DoctorQuery = given::<ReadDoctorReport>().query;
    let _: ReadDoctorReport = ReadDoctorReport::new();
    let _: ReadDoctorReport =
        ReadDoctorReport::with_query(given::<ReadDoctorReport>(), given::<proto::rest::doctor::DoctorQuery>());
    implements!(ReadDoctorReport: Operation<Response = proto::rest::doctor::DoctorReport> + Send + Sync);
    let _: ReadOpenApiDocument = ReadOpenApiDocument::new();
    implements!(ReadOpenApiDocument: Operation<Response = serde_json::Value> + Send + Sync);
    let _: String = given::<ReadProblemDocs>().code;
    let _: ReadProblemDocs = ReadProblemDocs::new(given::<&str>());
    implements!(ReadProblemDocs: Operation<Response = serde_json::Value> + Send + Sync);
    let _: ReadSellerPayments = ReadSellerPayments::new();
    implements!(ReadSellerPayments: Operation<Response = proto::rest::connect::SellerPayments> + Send + Sync);
    let _: RefreshSellerPayments = RefreshSellerPayments::new();
    implements!(RefreshSellerPayments: Operation<Response = proto::rest::connect::SellerPayments> + Send + Sync);
    let _: proto::rest::connect::StartOnboarding = given::<StartOnboarding>().body;
    let _: StartOnboarding = StartOnboarding::new(given::<proto::rest::connect::StartOnboarding>());
    implements!(StartOnboarding: Operation<Response = proto::rest::connect::OnboardingLink> + Send + Sync);
    let _: proto::rest::connect::SandboxReview = given::<ReviewSandboxAccount>().body;
    let _: ReviewSandboxAccount = ReviewSandboxAccount::new(given::<proto::rest::connect::SandboxReview>());
    implements!(ReviewSandboxAccount: Operation<Response = proto::rest::connect::SellerPayments> + Send + Sync);
    let _: String = given::<ReadCreatorPayments>().id;
    let _: ReadCreatorPayments = ReadCreatorPayments::new(given::<&str>());
    implements!(ReadCreatorPayments: Operation<Response = proto::rest::connect::SellerPayments> + Send + Sync);
    let _: String = given::<SetCreatorFee>().id;
    let _: proto::rest::connect::CreatorFee = given::<SetCreatorFee>().body;
    let _: SetCreatorFee = SetCreatorFee::new(given::<&str>(), given::<proto::rest::connect::CreatorFee>());
    implements!(SetCreatorFee: Operation<Response = proto::rest::connect::SellerPayments> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListConnectedAccounts>().query;
    let _: ListConnectedAccounts = ListConnectedAccounts::new();
    let _: ListConnectedAccounts =
        ListConnectedAccounts::with_query(given::<ListConnectedAccounts>(), given::<proto::rest::list::Page>());
    implements!(ListConnectedAccounts: Operation<Response = proto::rest::list::List<proto::rest::connect::ConnectedAccount>> + Send + Sync);
    let _: bytes::Bytes = given::<ReceiveConnectEvent>().body;
    let _: ReceiveConnectEvent = ReceiveConnectEvent::new(given::<bytes::Bytes>());
    implements!(ReceiveConnectEvent: Operation<Response = proto::rest::payments::WebhookTaken> + Send + Sync);
    let _: ReadSites = ReadSites::new();
    implements!(ReadSites: Operation<Response = proto::rest::api_keys::Sites> + Send + Sync);
    let _: proto::rest::api_keys::Sites = given::<SetSites>().body;
    let _: SetSites = SetSites::new(given::<proto::rest::api_keys::Sites>());
    implements!(SetSites: Operation<Response = proto::rest::api_keys::Sites> + Send + Sync);
    let _: String = given::<ReadCreator>().id;
    let _: ReadCreator = ReadCreator::new(given::<&str>());
    implements!(ReadCreator: Operation<Response = proto::rest::creators::Creator> + Send + Sync);
    let _: String = given::<ListFollowers>().id;
    let _: proto::rest::list::Page = given::<ListFollowers>().query;
    let _: ListFollowers = ListFollowers::new(given::<&str>());
    let _: ListFollowers = ListFollowers::with_query(given::<ListFollowers>(), given::<proto::rest::list::Page>());
    implements!(ListFollowers: Operation<Response = proto::rest::list::List<proto::rest::follows::Followed>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListFollowing>().query;
    let _: ListFollowing = ListFollowing::new();
    let _: ListFollowing = ListFollowing::with_query(given::<ListFollowing>(), given::<proto::rest::list::Page>());
    implements!(ListFollowing: Operation<Response = proto::rest::list::List<proto::rest::follows::Followed>> + Send + Sync);
    let _: String = given::<CheckFollowing>().creator_id;
    let _: proto::rest::follows::ReadFollowing = given::<CheckFollowing>().query;
    let _: CheckFollowing = CheckFollowing::new(given::<&str>());
    let _: CheckFollowing =
        CheckFollowing::with_query(given::<CheckFollowing>(), given::<proto::rest::follows::ReadFollowing>());
    implements!(CheckFollowing: Operation<Response = ()> + Send + Sync);
    let _: String = given::<Follow>().creator_id;
    let _: Follow = Follow::new(given::<&str>());
    implements!(Follow: Operation<Response = ()> + Send + Sync);
    let _: String = given::<Unfollow>().creator_id;
    let _: Unfollow = Unfollow::new(given::<&str>());
    implements!(Unfollow: Operation<Response = ()> + Send + Sync);
    let _: CountInvitations = CountInvitations::new();
    implements!(CountInvitations: Operation<Response = proto::rest::messaging::InvitationCounts> + Send + Sync);
    let _: proto::rest::messaging::InvitePeople = given::<InvitePeople>().body;
    let _: InvitePeople = InvitePeople::new(given::<proto::rest::messaging::InvitePeople>());
    implements!(InvitePeople: Operation<Response = proto::rest::messaging::PeopleInvited> + Send + Sync);
    let _: ReadInvitationDelivery = ReadInvitationDelivery::new();
    implements!(ReadInvitationDelivery: Operation<Response = proto::rest::bounces::InvitationDelivery> + Send + Sync);
    let _: String = given::<ReadInvitation>().id;
    let _: ReadInvitation = ReadInvitation::new(given::<&str>());
    implements!(ReadInvitation: Operation<Response = proto::rest::messaging::Invitation> + Send + Sync);
    let _: String = given::<AnswerInvitation>().id;
    let _: proto::rest::messaging::AnswerInvitation = given::<AnswerInvitation>().body;
    let _: AnswerInvitation =
        AnswerInvitation::new(given::<&str>(), given::<proto::rest::messaging::AnswerInvitation>());
    implements!(AnswerInvitation: Operation<Response = ()> + Send + Sync);
    let _: ReadProfile = ReadProfile::new();
    implements!(ReadProfile: Operation<Response = proto::rest::pictures::Profile> + Send + Sync);
    let _: proto::rest::pictures::Profile = given::<SetProfile>().body;
    let _: SetProfile = SetProfile::new(given::<proto::rest::pictures::Profile>());
    implements!(SetProfile: Operation<Response = proto::rest::pictures::Profile> + Send + Sync);
    let _: ReadSellerDetails = ReadSellerDetails::new();
    implements!(ReadSellerDetails: Operation<Response = proto::rest::seller_details::SellerDetails> + Send + Sync);
    let _: proto::rest::seller_details::NewSellerDetails = given::<SetSellerDetails>().body;
    let _: SetSellerDetails = SetSellerDetails::new(given::<proto::rest::seller_details::NewSellerDetails>());
    implements!(SetSellerDetails: Operation<Response = proto::rest::seller_details::SellerDetails> + Send + Sync);
    let _: String = given::<EnterDraw>().id;
    let _: proto::rest::draws::EnterDraw = given::<EnterDraw>().body;
    let _: EnterDraw = EnterDraw::new(given::<&str>(), given::<proto::rest::draws::EnterDraw>());
    implements!(EnterDraw: Operation<Response = proto::rest::draws::DrawEntry> + Send + Sync);
    let _: String = given::<ReadDrawEntry>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadDrawEntry>().query;
    let _: ReadDrawEntry = ReadDrawEntry::new(given::<&str>());
    let _: ReadDrawEntry = ReadDrawEntry::with_query(given::<ReadDrawEntry>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadDrawEntry: Operation<Response = proto::rest::draws::DrawEntry> + Send + Sync);
    let _: String = given::<LeaveDraw>().id;
    let _: LeaveDraw = LeaveDraw::new(given::<&str>());
    implements!(LeaveDraw: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ReadDraw>().id;
    let _: ReadDraw = ReadDraw::new(given::<&str>());
    implements!(ReadDraw: Operation<Response = proto::rest::checks::DrawFile> + Send + Sync);
    let _: String = given::<HandInBeacon>().id;
    let _: proto::rest::draws::HandIn = given::<HandInBeacon>().body;
    let _: HandInBeacon = HandInBeacon::new(given::<&str>(), given::<proto::rest::draws::HandIn>());
    implements!(HandInBeacon: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ReadDrop>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadDrop>().query;
    let _: ReadDrop = ReadDrop::new(given::<&str>());
    let _: ReadDrop = ReadDrop::with_query(given::<ReadDrop>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: proto::rest::drops::ListDrops = given::<ListDrops>().query;
    let _: proto::rest::drops::OfProduct = given::<ListDrops>().extra_query;
    let _: ListDrops = ListDrops::new();
    let _: ListDrops = ListDrops::with_query(given::<ListDrops>(), given::<proto::rest::drops::ListDrops>());
    let _: ListDrops = ListDrops::with_extra_query(given::<ListDrops>(), given::<proto::rest::drops::OfProduct>());
    implements!(ListDrops: Operation<Response = proto::rest::list::List<proto::rest::models::Drop>> + Send + Sync);
    let _: String = given::<ReadDropCalendar>().id;
    let _: proto::rest::drops::ReadCalendar = given::<ReadDropCalendar>().query;
    let _: ReadDropCalendar = ReadDropCalendar::new(given::<&str>());
    let _: ReadDropCalendar =
        ReadDropCalendar::with_query(given::<ReadDropCalendar>(), given::<proto::rest::drops::ReadCalendar>());
    implements!(ReadDropCalendar: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ReadLedger>().id;
    let _: ReadLedger = ReadLedger::new(given::<&str>());
    implements!(ReadLedger: Operation<Response = proto::rest::checks::LedgerFile> + Send + Sync);
    let _: String = given::<ListDropOrders>().id;
    let _: proto::rest::list::Page = given::<ListDropOrders>().query;
    let _: ListDropOrders = ListDropOrders::new(given::<&str>());
    let _: ListDropOrders = ListDropOrders::with_query(given::<ListDropOrders>(), given::<proto::rest::list::Page>());
    implements!(ListDropOrders: Operation<Response = proto::rest::list::List<proto::rest::models::Order>> + Send + Sync);
    let _: String = given::<ExportDropOrders>().id;
    let _: ExportDropOrders = ExportDropOrders::new(given::<&str>());
    implements!(ExportDropOrders: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ListParcels>().id;
    let _: proto::rest::list::Page = given::<ListParcels>().query;
    let _: ListParcels = ListParcels::new(given::<&str>());
    let _: ListParcels = ListParcels::with_query(given::<ListParcels>(), given::<proto::rest::list::Page>());
    implements!(ListParcels: Operation<Response = proto::rest::list::List<proto::rest::models::Parcel>> + Send + Sync);
    let _: String = given::<ExportParcels>().id;
    let _: ExportParcels = ExportParcels::new(given::<&str>());
    implements!(ExportParcels: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ShipParcels>().id;
    let _: proto::rest::delivery::ShipParcels = given::<ShipParcels>().body;
    let _: ShipParcels = ShipParcels::new(given::<&str>(), given::<proto::rest::delivery::ShipParcels>());
    implements!(ShipParcels: Operation<Response = proto::rest::delivery::ParcelsShipped> + Send + Sync);
    let _: proto::rest::models::NewDrop = given::<CreateDrop>().body;
    let _: CreateDrop = CreateDrop::new(given::<proto::rest::models::NewDrop>());
    implements!(CreateDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<EditDrop>().id;
    let _: proto::rest::models::ChangeDrop = given::<EditDrop>().body;
    let _: EditDrop = EditDrop::new(given::<&str>(), given::<proto::rest::models::ChangeDrop>());
    implements!(EditDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<ReadDropStats>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadDropStats>().query;
    let _: ReadDropStats = ReadDropStats::new(given::<&str>());
    let _: ReadDropStats = ReadDropStats::with_query(given::<ReadDropStats>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadDropStats: Operation<Response = proto::rest::drops::DropStats> + Send + Sync);
    let _: String = given::<RestockDrop>().id;
    let _: proto::rest::drops::Restock = given::<RestockDrop>().body;
    let _: RestockDrop = RestockDrop::new(given::<&str>(), given::<proto::rest::drops::Restock>());
    implements!(RestockDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<WithdrawUnits>().id;
    let _: proto::rest::drops::Withdraw = given::<WithdrawUnits>().body;
    let _: WithdrawUnits = WithdrawUnits::new(given::<&str>(), given::<proto::rest::drops::Withdraw>());
    implements!(WithdrawUnits: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<DelayDrop>().id;
    let _: proto::rest::drops::DelayDrop = given::<DelayDrop>().body;
    let _: DelayDrop = DelayDrop::new(given::<&str>(), given::<proto::rest::drops::DelayDrop>());
    implements!(DelayDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<PauseDrop>().id;
    let _: PauseDrop = PauseDrop::new(given::<&str>());
    implements!(PauseDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<ResumeDrop>().id;
    let _: ResumeDrop = ResumeDrop::new(given::<&str>());
    implements!(ResumeDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<EndDrop>().id;
    let _: EndDrop = EndDrop::new(given::<&str>());
    implements!(EndDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<CancelDrop>().id;
    let _: CancelDrop = CancelDrop::new(given::<&str>());
    implements!(CancelDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<UnlockDrop>().id;
    let _: proto::rest::draws::Unlock = given::<UnlockDrop>().body;
    let _: UnlockDrop = UnlockDrop::new(given::<&str>(), given::<proto::rest::draws::Unlock>());
    implements!(UnlockDrop: Operation<Response = ()> + Send + Sync);
    let _: String = given::<JoinWaitlist>().id;
    let _: proto::rest::waitlist::JoinWaitlist = given::<JoinWaitlist>().body;
    let _: JoinWaitlist = JoinWaitlist::new(given::<&str>(), given::<proto::rest::waitlist::JoinWaitlist>());
    implements!(JoinWaitlist: Operation<Response = proto::rest::waitlist::WaitlistPlace> + Send + Sync);
    let _: String = given::<ReadWaitlistPlace>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadWaitlistPlace>().query;
    let _: ReadWaitlistPlace = ReadWaitlistPlace::new(given::<&str>());
    let _: ReadWaitlistPlace =
        ReadWaitlistPlace::with_query(given::<ReadWaitlistPlace>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadWaitlistPlace: Operation<Response = proto::rest::waitlist::WaitlistPlace> + Send + Sync);
    let _: String = given::<LeaveWaitlist>().id;
    let _: LeaveWaitlist = LeaveWaitlist::new(given::<&str>());
    implements!(LeaveWaitlist: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::earnings::OfMonth = given::<ReadOwnEarnings>().query;
    let _: ReadOwnEarnings = ReadOwnEarnings::new();
    let _: ReadOwnEarnings =
        ReadOwnEarnings::with_query(given::<ReadOwnEarnings>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ReadOwnEarnings: Operation<Response = proto::rest::earnings::Earnings> + Send + Sync);
    let _: proto::rest::earnings::OfMonth = given::<ExportOwnEarnings>().query;
    let _: ExportOwnEarnings = ExportOwnEarnings::new();
    let _: ExportOwnEarnings =
        ExportOwnEarnings::with_query(given::<ExportOwnEarnings>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ExportOwnEarnings: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOwnPayouts>().query;
    let _: ListOwnPayouts = ListOwnPayouts::new();
    let _: ListOwnPayouts = ListOwnPayouts::with_query(given::<ListOwnPayouts>(), given::<proto::rest::list::Page>());
    implements!(ListOwnPayouts: Operation<Response = proto::rest::list::List<proto::rest::earnings::Payout>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListEarnings>().query;
    let _: proto::rest::earnings::OfQuarter = given::<ListEarnings>().extra_query;
    let _: ListEarnings = ListEarnings::new();
    let _: ListEarnings = ListEarnings::with_query(given::<ListEarnings>(), given::<proto::rest::list::Page>());
    let _: ListEarnings =
        ListEarnings::with_extra_query(given::<ListEarnings>(), given::<proto::rest::earnings::OfQuarter>());
    implements!(ListEarnings: Operation<Response = proto::rest::list::List<proto::rest::earnings::Earnings>> + Send + Sync);
    let _: proto::rest::earnings::OfQuarter = given::<ExportEarnings>().query;
    let _: ExportEarnings = ExportEarnings::new();
    let _: ExportEarnings =
        ExportEarnings::with_query(given::<ExportEarnings>(), given::<proto::rest::earnings::OfQuarter>());
    implements!(ExportEarnings: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ReadCreatorEarnings>().id;
    let _: proto::rest::earnings::OfMonth = given::<ReadCreatorEarnings>().query;
    let _: ReadCreatorEarnings = ReadCreatorEarnings::new(given::<&str>());
    let _: ReadCreatorEarnings =
        ReadCreatorEarnings::with_query(given::<ReadCreatorEarnings>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ReadCreatorEarnings: Operation<Response = proto::rest::earnings::Earnings> + Send + Sync);
    let _: String = given::<ExportCreatorEarnings>().id;
    let _: proto::rest::earnings::OfMonth = given::<ExportCreatorEarnings>().query;
    let _: ExportCreatorEarnings = ExportCreatorEarnings::new(given::<&str>());
    let _: ExportCreatorEarnings =
        ExportCreatorEarnings::with_query(given::<ExportCreatorEarnings>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ExportCreatorEarnings: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ListCreatorPayouts>().id;
    let _: proto::rest::list::Page = given::<ListCreatorPayouts>().query;
    let _: ListCreatorPayouts = ListCreatorPayouts::new(given::<&str>());
    let _: ListCreatorPayouts =
        ListCreatorPayouts::with_query(given::<ListCreatorPayouts>(), given::<proto::rest::list::Page>());
    implements!(ListCreatorPayouts: Operation<Response = proto::rest::list::List<proto::rest::earnings::Payout>> + Send + Sync);
    let _: String = given::<RecordPayout>().id;
    let _: proto::rest::earnings::NewPayout = given::<RecordPayout>().body;
    let _: RecordPayout = RecordPayout::new(given::<&str>(), given::<proto::rest::earnings::NewPayout>());
    implements!(RecordPayout: Operation<Response = proto::rest::earnings::Payout> + Send + Sync);
    let _: String = given::<VoidPayout>().id;
    let _: String = given::<VoidPayout>().number;
    let _: VoidPayout = VoidPayout::new(given::<&str>(), given::<&str>());
    implements!(VoidPayout: Operation<Response = proto::rest::earnings::Payout> + Send + Sync);
    let _: String = given::<StreamDropEvents>().id;
    let _: proto::rest::events::FollowEvents = given::<StreamDropEvents>().query;
    let _: StreamDropEvents = StreamDropEvents::new(given::<&str>());
    let _: StreamDropEvents =
        StreamDropEvents::with_query(given::<StreamDropEvents>(), given::<proto::rest::events::FollowEvents>());
    implements!(StreamDropEvents: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::events::FollowEvents = given::<StreamOwnEvents>().query;
    let _: StreamOwnEvents = StreamOwnEvents::new();
    let _: StreamOwnEvents =
        StreamOwnEvents::with_query(given::<StreamOwnEvents>(), given::<proto::rest::events::FollowEvents>());
    implements!(StreamOwnEvents: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::links::ListLinks = given::<ListLinks>().query;
    let _: ListLinks = ListLinks::new(given::<proto::rest::links::ListLinks>());
    implements!(ListLinks: Operation<Response = proto::rest::links::Links> + Send + Sync);
    let _: String = given::<FindCreatorLink>().handle;
    let _: FindCreatorLink = FindCreatorLink::new(given::<&str>());
    implements!(FindCreatorLink: Operation<Response = proto::rest::links::Link> + Send + Sync);
    let _: String = given::<FindProductLink>().handle;
    let _: String = given::<FindProductLink>().slug;
    let _: FindProductLink = FindProductLink::new(given::<&str>(), given::<&str>());
    implements!(FindProductLink: Operation<Response = proto::rest::links::Link> + Send + Sync);
    let _: ReadHandle = ReadHandle::new();
    implements!(ReadHandle: Operation<Response = proto::rest::links::Handle> + Send + Sync);
    let _: proto::rest::links::NewHandle = given::<SetHandle>().body;
    let _: SetHandle = SetHandle::new(given::<proto::rest::links::NewHandle>());
    implements!(SetHandle: Operation<Response = proto::rest::links::Handle> + Send + Sync);
    let _: proto::rest::abuse_reports::NewAbuseReport = given::<CreateAbuseReport>().body;
    let _: CreateAbuseReport = CreateAbuseReport::new(given::<proto::rest::abuse_reports::NewAbuseReport>());
    implements!(CreateAbuseReport: Operation<Response = proto::rest::abuse_reports::AbuseReportReceipt> + Send + Sync);
    let _: proto::rest::abuse_reports::ListAbuseReports = given::<ListAbuseReports>().query;
    let _: ListAbuseReports = ListAbuseReports::new();
    let _: ListAbuseReports = ListAbuseReports::with_query(
        given::<ListAbuseReports>(),
        given::<proto::rest::abuse_reports::ListAbuseReports>(),
    );
    implements!(ListAbuseReports: Operation<Response = proto::rest::list::List<proto::rest::abuse_reports::AbuseReport>> + Send + Sync);
    let _: String = given::<ReadAbuseReport>().id;
    let _: ReadAbuseReport = ReadAbuseReport::new(given::<&str>());
    implements!(ReadAbuseReport: Operation<Response = proto::rest::abuse_reports::AbuseReport> + Send + Sync);
    let _: String = given::<DecideAbuseReport>().id;
    let _: proto::rest::abuse_reports::ReportDecision = given::<DecideAbuseReport>().body;
    let _: DecideAbuseReport =
        DecideAbuseReport::new(given::<&str>(), given::<proto::rest::abuse_reports::ReportDecision>());
    implements!(DecideAbuseReport: Operation<Response = proto::rest::abuse_reports::AbuseReport> + Send + Sync);
    let _: proto::rest::withdrawals::NewWithdrawalNotice = given::<CreateWithdrawalNotice>().body;
    let _: CreateWithdrawalNotice =
        CreateWithdrawalNotice::new(given::<proto::rest::withdrawals::NewWithdrawalNotice>());
    implements!(CreateWithdrawalNotice: Operation<Response = proto::rest::withdrawals::WithdrawalNotice> + Send + Sync);
    let _: String = given::<ReadWithdrawalNotice>().id;
    let _: ReadWithdrawalNotice = ReadWithdrawalNotice::new(given::<&str>());
    implements!(ReadWithdrawalNotice: Operation<Response = proto::rest::withdrawals::WithdrawalNotice> + Send + Sync);
    let _: String = given::<RevokeWithdrawalNotice>().id;
    let _: RevokeWithdrawalNotice = RevokeWithdrawalNotice::new(given::<&str>());
    implements!(RevokeWithdrawalNotice: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListNotifications>().query;
    let _: ListNotifications = ListNotifications::new();
    let _: ListNotifications =
        ListNotifications::with_query(given::<ListNotifications>(), given::<proto::rest::list::Page>());
    implements!(ListNotifications: Operation<Response = proto::rest::list::List<proto::rest::notifications::Notification>> + Send + Sync);
    let _: proto::rest::notifications::MarkRead = given::<MarkNotificationsRead>().body;
    let _: MarkNotificationsRead = MarkNotificationsRead::new(given::<proto::rest::notifications::MarkRead>());
    implements!(MarkNotificationsRead: Operation<Response = ()> + Send + Sync);
    let _: ReadNotificationPreferences = ReadNotificationPreferences::new();
    implements!(ReadNotificationPreferences: Operation<Response = proto::rest::notifications::Preferences> + Send + Sync);
    let _: proto::rest::notifications::Preferences = given::<SetNotificationPreferences>().body;
    let _: SetNotificationPreferences =
        SetNotificationPreferences::new(given::<proto::rest::notifications::Preferences>());
    implements!(SetNotificationPreferences: Operation<Response = proto::rest::notifications::Preferences> + Send + Sync);
    let _: ReadEmailStatus = ReadEmailStatus::new();
    implements!(ReadEmailStatus: Operation<Response = proto::rest::messaging::EmailStatus> + Send + Sync);
    let _: ReadChannels = ReadChannels::new();
    implements!(ReadChannels: Operation<Response = proto::rest::messaging::Channels> + Send + Sync);
    let _: proto::rest::messaging::Channels = given::<SetChannels>().body;
    let _: SetChannels = SetChannels::new(given::<proto::rest::messaging::Channels>());
    implements!(SetChannels: Operation<Response = proto::rest::messaging::Channels> + Send + Sync);
    let _: String = given::<Unsubscribe>().token;
    let _: Unsubscribe = Unsubscribe::new(given::<&str>());
    implements!(Unsubscribe: Operation<Response = ()> + Send + Sync);
    let _: ReadPushKey = ReadPushKey::new();
    implements!(ReadPushKey: Operation<Response = proto::rest::messaging::PushKey> + Send + Sync);
    let _: proto::rest::messaging::PushSubscription = given::<AddPushSubscription>().body;
    let _: AddPushSubscription = AddPushSubscription::new(given::<proto::rest::messaging::PushSubscription>());
    implements!(AddPushSubscription: Operation<Response = ()> + Send + Sync);
    let _: ListPushSubscriptions = ListPushSubscriptions::new();
    implements!(ListPushSubscriptions: Operation<Response = proto::rest::list::List<proto::rest::messaging::PushDevice>> + Send + Sync);
    let _: RemovePushSubscriptions = RemovePushSubscriptions::new();
    implements!(RemovePushSubscriptions: Operation<Response = ()> + Send + Sync);
    let _: TestPushSubscriptions = TestPushSubscriptions::new();
    implements!(TestPushSubscriptions: Operation<Response = proto::rest::list::List<proto::rest::messaging::PushTest>> + Send + Sync);
    let _: String = given::<ReadDropAlerts>().id;
    let _: ReadDropAlerts = ReadDropAlerts::new(given::<&str>());
    implements!(ReadDropAlerts: Operation<Response = proto::rest::list::List<proto::rest::messaging::AlertCounts>> + Send + Sync);
    let _: ReadOutbox = ReadOutbox::new();
    implements!(ReadOutbox: Operation<Response = proto::rest::list::List<proto::rest::messaging::OutboxMail>> + Send + Sync);
    let _: String = given::<SetOrderAddress>().id;
    let _: proto::rest::models::ShippingAddress = given::<SetOrderAddress>().body;
    let _: SetOrderAddress = SetOrderAddress::new(given::<&str>(), given::<proto::rest::models::ShippingAddress>());
    implements!(SetOrderAddress: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<ReadOrderAddress>().id;
    let _: proto::rest::delivery::ReadAddress = given::<ReadOrderAddress>().query;
    let _: ReadOrderAddress = ReadOrderAddress::new(given::<&str>());
    let _: ReadOrderAddress =
        ReadOrderAddress::with_query(given::<ReadOrderAddress>(), given::<proto::rest::delivery::ReadAddress>());
    implements!(ReadOrderAddress: Operation<Response = proto::rest::models::ShippingAddress> + Send + Sync);
    let _: proto::rest::delivery::ReadAddress = given::<ReadLatestAddress>().query;
    let _: ReadLatestAddress = ReadLatestAddress::new();
    let _: ReadLatestAddress =
        ReadLatestAddress::with_query(given::<ReadLatestAddress>(), given::<proto::rest::delivery::ReadAddress>());
    implements!(ReadLatestAddress: Operation<Response = proto::rest::models::ShippingAddress> + Send + Sync);
    let _: String = given::<ShipOrder>().id;
    let _: proto::rest::delivery::NewShipment = given::<ShipOrder>().body;
    let _: ShipOrder = ShipOrder::new(given::<&str>(), given::<proto::rest::delivery::NewShipment>());
    implements!(ShipOrder: Operation<Response = proto::rest::list::List<proto::rest::delivery::Shipment>> + Send + Sync);
    let _: String = given::<ListShipments>().id;
    let _: ListShipments = ListShipments::new(given::<&str>());
    implements!(ListShipments: Operation<Response = proto::rest::list::List<proto::rest::delivery::Shipment>> + Send + Sync);
    let _: String = given::<ReadReceipt>().id;
    let _: ReadReceipt = ReadReceipt::new(given::<&str>());
    implements!(ReadReceipt: Operation<Response = proto::rest::delivery::Receipt> + Send + Sync);
    let _: proto::rest::orders::PlaceOrder = given::<PlaceOrder>().body;
    let _: PlaceOrder = PlaceOrder::new(given::<proto::rest::orders::PlaceOrder>());
    implements!(PlaceOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: proto::rest::delivery::ReadOrderNames = given::<ReadOrderNames>().query;
    let _: ReadOrderNames = ReadOrderNames::new(given::<proto::rest::delivery::ReadOrderNames>());
    implements!(ReadOrderNames: Operation<Response = proto::rest::list::List<proto::rest::delivery::OrderNames>> + Send + Sync);
    let _: String = given::<PayOrder>().id;
    let _: proto::rest::orders::HowToPay = given::<PayOrder>().query;
    let _: proto::rest::orders::ExpectedAmount = given::<PayOrder>().extra_query;
    let _: proto::rest::orders::PayOrder = given::<PayOrder>().body;
    let _: PayOrder = PayOrder::new(given::<&str>(), given::<proto::rest::orders::PayOrder>());
    let _: PayOrder = PayOrder::with_query(given::<PayOrder>(), given::<proto::rest::orders::HowToPay>());
    let _: PayOrder = PayOrder::with_extra_query(given::<PayOrder>(), given::<proto::rest::orders::ExpectedAmount>());
    implements!(PayOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<CancelOrder>().id;
    let _: CancelOrder = CancelOrder::new(given::<&str>());
    implements!(CancelOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<RefundOrder>().id;
    let _: proto::rest::orders::RefundRequest = given::<RefundOrder>().body;
    let _: RefundOrder = RefundOrder::new(given::<&str>(), given::<proto::rest::orders::RefundRequest>());
    implements!(RefundOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<ReadOrder>().id;
    let _: proto::rest::orders::ReadOrder = given::<ReadOrder>().query;
    let _: ReadOrder = ReadOrder::new(given::<&str>());
    let _: ReadOrder = ReadOrder::with_query(given::<ReadOrder>(), given::<proto::rest::orders::ReadOrder>());
    implements!(ReadOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: proto::rest::orders::FindOrder = given::<FindOrder>().query;
    let _: FindOrder = FindOrder::new(given::<proto::rest::orders::FindOrder>());
    implements!(FindOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOwnOrders>().query;
    let _: ListOwnOrders = ListOwnOrders::new();
    let _: ListOwnOrders = ListOwnOrders::with_query(given::<ListOwnOrders>(), given::<proto::rest::list::Page>());
    implements!(ListOwnOrders: Operation<Response = proto::rest::list::List<proto::rest::models::Order>> + Send + Sync);
    let _: proto::rest::orders::PlaceOrder = given::<SignSoldOut>().body;
    let _: SignSoldOut = SignSoldOut::new(given::<proto::rest::orders::PlaceOrder>());
    implements!(SignSoldOut: Operation<Response = proto::rest::draws::Signed> + Send + Sync);
    let _: ReadStatementKey = ReadStatementKey::new();
    implements!(ReadStatementKey: Operation<Response = proto::rest::accounts::Jwk> + Send + Sync);
    let _: String = given::<ReadLatePurchase>().id;
    let _: proto::rest::draws::ReadLatePurchase = given::<ReadLatePurchase>().query;
    let _: ReadLatePurchase = ReadLatePurchase::new(given::<&str>(), given::<proto::rest::draws::ReadLatePurchase>());
    implements!(ReadLatePurchase: Operation<Response = proto::rest::draws::LatePurchase> + Send + Sync);
    let _: proto::rest::planning::ListOwnProducts = given::<ListOwnProducts>().query;
    let _: ListOwnProducts = ListOwnProducts::new();
    let _: ListOwnProducts =
        ListOwnProducts::with_query(given::<ListOwnProducts>(), given::<proto::rest::planning::ListOwnProducts>());
    implements!(ListOwnProducts: Operation<Response = proto::rest::list::List<proto::rest::models::Product>> + Send + Sync);
    let _: ReadDropDefaults = ReadDropDefaults::new();
    implements!(ReadDropDefaults: Operation<Response = proto::rest::planning::DropDefaults> + Send + Sync);
    let _: proto::rest::planning::NewDropDefaults = given::<SetDropDefaults>().body;
    let _: SetDropDefaults = SetDropDefaults::new(given::<proto::rest::planning::NewDropDefaults>());
    implements!(SetDropDefaults: Operation<Response = proto::rest::planning::DropDefaults> + Send + Sync);
    let _: String = given::<DuplicateDrop>().id;
    let _: proto::rest::planning::DuplicateDrop = given::<DuplicateDrop>().body;
    let _: DuplicateDrop = DuplicateDrop::new(given::<&str>(), given::<proto::rest::planning::DuplicateDrop>());
    implements!(DuplicateDrop: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: bytes::Bytes = given::<UploadPicture>().body;
    let _: UploadPicture = UploadPicture::new(given::<bytes::Bytes>());
    implements!(UploadPicture: Operation<Response = proto::rest::pictures::Picture> + Send + Sync);
    let _: proto::rest::pictures::NewPictureUpload = given::<BeginPictureUpload>().body;
    let _: BeginPictureUpload = BeginPictureUpload::new(given::<proto::rest::pictures::NewPictureUpload>());
    implements!(BeginPictureUpload: Operation<Response = proto::rest::pictures::PictureUpload> + Send + Sync);
    let _: String = given::<CompletePictureUpload>().id;
    let _: CompletePictureUpload = CompletePictureUpload::new(given::<&str>());
    implements!(CompletePictureUpload: Operation<Response = proto::rest::pictures::Picture> + Send + Sync);
    let _: String = given::<ReadPicture>().id;
    let _: String = given::<ReadPicture>().size;
    let _: ReadPicture = ReadPicture::new(given::<&str>(), given::<&str>());
    implements!(ReadPicture: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::models::NewProduct = given::<CreateProduct>().body;
    let _: CreateProduct = CreateProduct::new(given::<proto::rest::models::NewProduct>());
    implements!(CreateProduct: Operation<Response = proto::rest::models::Product> + Send + Sync);
    let _: proto::rest::product_batches::ProductBatch = given::<ApplyProductBatch>().body;
    let _: ApplyProductBatch = ApplyProductBatch::new(given::<proto::rest::product_batches::ProductBatch>());
    implements!(ApplyProductBatch: Operation<Response = proto::rest::product_batches::ProductBatchResult> + Send + Sync);
    let _: String = given::<ReadProduct>().id;
    let _: ReadProduct = ReadProduct::new(given::<&str>());
    implements!(ReadProduct: Operation<Response = proto::rest::models::Product> + Send + Sync);
    let _: proto::rest::products::ListProducts = given::<ListProducts>().query;
    let _: ListProducts = ListProducts::new();
    let _: ListProducts =
        ListProducts::with_query(given::<ListProducts>(), given::<proto::rest::products::ListProducts>());
    implements!(ListProducts: Operation<Response = proto::rest::list::List<proto::rest::models::Product>> + Send + Sync);
    let _: String = given::<EditProduct>().id;
    let _: proto::rest::models::ChangeProduct = given::<EditProduct>().body;
    let _: EditProduct = EditProduct::new(given::<&str>(), given::<proto::rest::models::ChangeProduct>());
    implements!(EditProduct: Operation<Response = proto::rest::models::Product> + Send + Sync);
    let _: String = given::<RetireProduct>().id;
    let _: RetireProduct = RetireProduct::new(given::<&str>());
    implements!(RetireProduct: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::search::SearchProducts = given::<SearchProducts>().query;
    let _: proto::rest::search::SearchAlso = given::<SearchProducts>().extra_query;
    let _: SearchProducts = SearchProducts::new();
    let _: SearchProducts =
        SearchProducts::with_query(given::<SearchProducts>(), given::<proto::rest::search::SearchProducts>());
    let _: SearchProducts =
        SearchProducts::with_extra_query(given::<SearchProducts>(), given::<proto::rest::search::SearchAlso>());
    implements!(SearchProducts: Operation<Response = proto::rest::search::SearchPage> + Send + Sync);
    let _: ListFollowedProducts = ListFollowedProducts::new();
    implements!(ListFollowedProducts: Operation<Response = proto::rest::search::FollowedProducts> + Send + Sync);
    let _: proto::rest::search::SuggestNames = given::<SuggestProducts>().query;
    let _: SuggestProducts = SuggestProducts::new(given::<proto::rest::search::SuggestNames>());
    implements!(SuggestProducts: Operation<Response = proto::rest::search::Suggestions> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListSales>().query;
    let _: proto::rest::sales::SalesQuery = given::<ListSales>().extra_query;
    let _: ListSales = ListSales::new();
    let _: ListSales = ListSales::with_query(given::<ListSales>(), given::<proto::rest::list::Page>());
    let _: ListSales = ListSales::with_extra_query(given::<ListSales>(), given::<proto::rest::sales::SalesQuery>());
    implements!(ListSales: Operation<Response = proto::rest::list::List<proto::rest::sales::Sale>> + Send + Sync);
    let _: proto::rest::sales::SalesQuery = given::<ExportSales>().query;
    let _: ExportSales = ExportSales::new();
    let _: ExportSales = ExportSales::with_query(given::<ExportSales>(), given::<proto::rest::sales::SalesQuery>());
    implements!(ExportSales: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListSaleChanges>().query;
    let _: ListSaleChanges = ListSaleChanges::new();
    let _: ListSaleChanges =
        ListSaleChanges::with_query(given::<ListSaleChanges>(), given::<proto::rest::list::Page>());
    implements!(ListSaleChanges: Operation<Response = proto::rest::sales::SaleChanges> + Send + Sync);
    let _: proto::rest::sales::SummaryQuery = given::<ReadSalesSummary>().query;
    let _: ReadSalesSummary = ReadSalesSummary::new();
    let _: ReadSalesSummary =
        ReadSalesSummary::with_query(given::<ReadSalesSummary>(), given::<proto::rest::sales::SummaryQuery>());
    implements!(ReadSalesSummary: Operation<Response = proto::rest::sales::SalesSummary> + Send + Sync);
    let _: String = given::<ReadSale>().id;
    let _: ReadSale = ReadSale::new(given::<&str>());
    implements!(ReadSale: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: String = given::<CorrectAddress>().id;
    let _: proto::rest::models::ShippingAddress = given::<CorrectAddress>().body;
    let _: CorrectAddress = CorrectAddress::new(given::<&str>(), given::<proto::rest::models::ShippingAddress>());
    implements!(CorrectAddress: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: String = given::<CorrectShipment>().id;
    let _: String = given::<CorrectShipment>().shipment;
    let _: proto::rest::delivery::NewShipment = given::<CorrectShipment>().body;
    let _: CorrectShipment =
        CorrectShipment::new(given::<&str>(), given::<&str>(), given::<proto::rest::delivery::NewShipment>());
    implements!(CorrectShipment: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: String = given::<UndoShipment>().id;
    let _: String = given::<UndoShipment>().shipment;
    let _: UndoShipment = UndoShipment::new(given::<&str>(), given::<&str>());
    implements!(UndoShipment: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: proto::rest::delivery::ShipParcels = given::<ShipOrders>().body;
    let _: ShipOrders = ShipOrders::new(given::<proto::rest::delivery::ShipParcels>());
    implements!(ShipOrders: Operation<Response = proto::rest::delivery::ParcelsShipped> + Send + Sync);
    let _: ExportOrdersToShip = ExportOrdersToShip::new();
    implements!(ExportOrdersToShip: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<QuoteRefund>().id;
    let _: proto::rest::refunds::QuoteRefund = given::<QuoteRefund>().query;
    let _: QuoteRefund = QuoteRefund::new(given::<&str>());
    let _: QuoteRefund = QuoteRefund::with_query(given::<QuoteRefund>(), given::<proto::rest::refunds::QuoteRefund>());
    implements!(QuoteRefund: Operation<Response = proto::rest::refunds::RefundQuote> + Send + Sync);
    let _: String = given::<CreateRefund>().id;
    let _: proto::rest::refunds::NewRefund = given::<CreateRefund>().body;
    let _: CreateRefund = CreateRefund::new(given::<&str>(), given::<proto::rest::refunds::NewRefund>());
    implements!(CreateRefund: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: proto::rest::sales::ByReference = given::<FindOrdersByReference>().query;
    let _: FindOrdersByReference = FindOrdersByReference::new(given::<proto::rest::sales::ByReference>());
    implements!(FindOrdersByReference: Operation<Response = proto::rest::list::List<proto::rest::models::Order>> + Send + Sync);
    let _: ReadOwnApplication = ReadOwnApplication::new();
    implements!(ReadOwnApplication: Operation<Response = proto::rest::sellers::Application> + Send + Sync);
    let _: proto::rest::sellers::NewApplication = given::<ApplyToSell>().body;
    let _: ApplyToSell = ApplyToSell::new(given::<proto::rest::sellers::NewApplication>());
    implements!(ApplyToSell: Operation<Response = proto::rest::sellers::Application> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListApplications>().query;
    let _: ListApplications = ListApplications::new();
    let _: ListApplications =
        ListApplications::with_query(given::<ListApplications>(), given::<proto::rest::list::Page>());
    implements!(ListApplications: Operation<Response = proto::rest::list::List<proto::rest::sellers::Application>> + Send + Sync);
    let _: String = given::<ReadApplication>().id;
    let _: ReadApplication = ReadApplication::new(given::<&str>());
    implements!(ReadApplication: Operation<Response = proto::rest::sellers::Application> + Send + Sync);
    let _: String = given::<DecideApplication>().id;
    let _: proto::rest::sellers::ApplicationDecision = given::<DecideApplication>().body;
    let _: DecideApplication =
        DecideApplication::new(given::<&str>(), given::<proto::rest::sellers::ApplicationDecision>());
    implements!(DecideApplication: Operation<Response = proto::rest::sellers::Application> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOwnTakedowns>().query;
    let _: ListOwnTakedowns = ListOwnTakedowns::new();
    let _: ListOwnTakedowns =
        ListOwnTakedowns::with_query(given::<ListOwnTakedowns>(), given::<proto::rest::list::Page>());
    implements!(ListOwnTakedowns: Operation<Response = proto::rest::list::List<proto::rest::sellers::Takedown>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListTakedowns>().query;
    let _: ListTakedowns = ListTakedowns::new();
    let _: ListTakedowns = ListTakedowns::with_query(given::<ListTakedowns>(), given::<proto::rest::list::Page>());
    implements!(ListTakedowns: Operation<Response = proto::rest::list::List<proto::rest::sellers::Takedown>> + Send + Sync);
    let _: String = given::<ReadTakedown>().id;
    let _: ReadTakedown = ReadTakedown::new(given::<&str>());
    implements!(ReadTakedown: Operation<Response = proto::rest::sellers::Takedown> + Send + Sync);
    let _: String = given::<TakeDown>().id;
    let _: proto::rest::sellers::NewTakedown = given::<TakeDown>().body;
    let _: TakeDown = TakeDown::new(given::<&str>(), given::<proto::rest::sellers::NewTakedown>());
    implements!(TakeDown: Operation<Response = proto::rest::sellers::Takedown> + Send + Sync);
    let _: String = given::<RestoreTakedown>().id;
    let _: RestoreTakedown = RestoreTakedown::new(given::<&str>());
    implements!(RestoreTakedown: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ListAccountOrders>().id;
    let _: proto::rest::list::Page = given::<ListAccountOrders>().query;
    let _: ListAccountOrders = ListAccountOrders::new(given::<&str>());
    let _: ListAccountOrders =
        ListAccountOrders::with_query(given::<ListAccountOrders>(), given::<proto::rest::list::Page>());
    implements!(ListAccountOrders: Operation<Response = proto::rest::list::List<proto::rest::models::Order>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOpenPayments>().query;
    let _: ListOpenPayments = ListOpenPayments::new();
    let _: ListOpenPayments =
        ListOpenPayments::with_query(given::<ListOpenPayments>(), given::<proto::rest::list::Page>());
    implements!(ListOpenPayments: Operation<Response = proto::rest::list::List<proto::rest::payments::PaymentLine>> + Send + Sync);
    let _: proto::rest::messaging::MailRequest = given::<RequestSignInCode>().body;
    let _: RequestSignInCode = RequestSignInCode::new(given::<proto::rest::messaging::MailRequest>());
    implements!(RequestSignInCode: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::messaging::SignInByCode = given::<SignInByCode>().body;
    let _: SignInByCode = SignInByCode::new(given::<proto::rest::messaging::SignInByCode>());
    implements!(SignInByCode: Operation<Response = proto::rest::accounts::Session> + Send + Sync);
    let _: ListSessions = ListSessions::new();
    implements!(ListSessions: Operation<Response = proto::rest::list::List<proto::rest::accounts::OpenSession>> + Send + Sync);
    let _: String = given::<EndSession>().id;
    let _: EndSession = EndSession::new(given::<&str>());
    implements!(EndSession: Operation<Response = ()> + Send + Sync);
    let _: CreatePasskeyChallenge = CreatePasskeyChallenge::new();
    implements!(CreatePasskeyChallenge: Operation<Response = proto::rest::passkeys::PasskeyChallenge> + Send + Sync);
    let _: proto::rest::passkeys::PasskeyAnswer = given::<SignInByPasskey>().body;
    let _: SignInByPasskey = SignInByPasskey::new(given::<proto::rest::passkeys::PasskeyAnswer>());
    implements!(SignInByPasskey: Operation<Response = proto::rest::accounts::Session> + Send + Sync);
    let _: CreateNewPasskeyChallenge = CreateNewPasskeyChallenge::new();
    implements!(CreateNewPasskeyChallenge: Operation<Response = proto::rest::passkeys::NewPasskeyChallenge> + Send + Sync);
    let _: proto::rest::passkeys::NewPasskey = given::<AddPasskey>().body;
    let _: AddPasskey = AddPasskey::new(given::<proto::rest::passkeys::NewPasskey>());
    implements!(AddPasskey: Operation<Response = proto::rest::passkeys::Passkey> + Send + Sync);
    let _: String = given::<RemovePasskey>().id;
    let _: RemovePasskey = RemovePasskey::new(given::<&str>());
    implements!(RemovePasskey: Operation<Response = ()> + Send + Sync);
    let _: ReadSignInMethods = ReadSignInMethods::new();
    implements!(ReadSignInMethods: Operation<Response = proto::rest::passkeys::SignInMethods> + Send + Sync);
    let _: CreateAppSecret = CreateAppSecret::new();
    implements!(CreateAppSecret: Operation<Response = proto::rest::passkeys::AppSecret> + Send + Sync);
    let _: proto::rest::passkeys::ConfirmApp = given::<ConfirmApp>().body;
    let _: ConfirmApp = ConfirmApp::new(given::<proto::rest::passkeys::ConfirmApp>());
    implements!(ConfirmApp: Operation<Response = ()> + Send + Sync);
    let _: RequireSecondFactor = RequireSecondFactor::new();
    implements!(RequireSecondFactor: Operation<Response = ()> + Send + Sync);
    let _: RemoveSecondFactor = RemoveSecondFactor::new();
    implements!(RemoveSecondFactor: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::passkeys::SecondFactor = given::<SignInBySecondFactor>().body;
    let _: SignInBySecondFactor = SignInBySecondFactor::new(given::<proto::rest::passkeys::SecondFactor>());
    implements!(SignInBySecondFactor: Operation<Response = proto::rest::accounts::Session> + Send + Sync);
    let _: proto::rest::passkeys::Ticket = given::<RequestSecondFactorReset>().body;
    let _: RequestSecondFactorReset = RequestSecondFactorReset::new(given::<proto::rest::passkeys::Ticket>());
    implements!(RequestSecondFactorReset: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ResetSecondFactor>().token;
    let _: ResetSecondFactor = ResetSecondFactor::new(given::<&str>());
    implements!(ResetSecondFactor: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::accounts::SignIn = given::<SignIn>().body;
    let _: SignIn = SignIn::new(given::<proto::rest::accounts::SignIn>());
    implements!(SignIn: Operation<Response = proto::rest::accounts::Session> + Send + Sync);
    let _: EndCurrentSession = EndCurrentSession::new();
    implements!(EndCurrentSession: Operation<Response = ()> + Send + Sync);
    let _: SignOutEverywhere = SignOutEverywhere::new();
    implements!(SignOutEverywhere: Operation<Response = ()> + Send + Sync);
    let _: ReadJwks = ReadJwks::new();
    implements!(ReadJwks: Operation<Response = proto::rest::accounts::Jwks> + Send + Sync);
    let _: proto::rest::accounts::Refresh = given::<RefreshSession>().body;
    let _: RefreshSession = RefreshSession::new(given::<proto::rest::accounts::Refresh>());
    implements!(RefreshSession: Operation<Response = proto::rest::accounts::Session> + Send + Sync);
    let _: String = given::<ListSharedAddresses>().id;
    let _: proto::rest::list::Page = given::<ListSharedAddresses>().query;
    let _: ListSharedAddresses = ListSharedAddresses::new(given::<&str>());
    let _: ListSharedAddresses =
        ListSharedAddresses::with_query(given::<ListSharedAddresses>(), given::<proto::rest::list::Page>());
    implements!(ListSharedAddresses: Operation<Response = proto::rest::list::List<proto::rest::shared_addresses::SharedAddress>> + Send + Sync);
    let _: String = given::<RefundOrders>().id;
    let _: proto::rest::shared_addresses::BulkRefundRequest = given::<RefundOrders>().body;
    let _: RefundOrders =
        RefundOrders::new(given::<&str>(), given::<proto::rest::shared_addresses::BulkRefundRequest>());
    implements!(RefundOrders: Operation<Response = proto::rest::shared_addresses::BulkRefund> + Send + Sync);
    let _: proto::rest::studio::OwnDrops = given::<ListOwnDrops>().query;
    let _: ListOwnDrops = ListOwnDrops::new();
    let _: ListOwnDrops = ListOwnDrops::with_query(given::<ListOwnDrops>(), given::<proto::rest::studio::OwnDrops>());
    implements!(ListOwnDrops: Operation<Response = proto::rest::list::List<proto::rest::models::Drop>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOwnFollowers>().query;
    let _: ListOwnFollowers = ListOwnFollowers::new();
    let _: ListOwnFollowers =
        ListOwnFollowers::with_query(given::<ListOwnFollowers>(), given::<proto::rest::list::Page>());
    implements!(ListOwnFollowers: Operation<Response = proto::rest::list::List<proto::rest::follows::Followed>> + Send + Sync);
    let _: proto::rest::studio::LastDays = given::<ReadFollowerHistory>().query;
    let _: ReadFollowerHistory = ReadFollowerHistory::new();
    let _: ReadFollowerHistory =
        ReadFollowerHistory::with_query(given::<ReadFollowerHistory>(), given::<proto::rest::studio::LastDays>());
    implements!(ReadFollowerHistory: Operation<Response = proto::rest::studio::FollowerHistory> + Send + Sync);
    let _: ReadSellerAlerts = ReadSellerAlerts::new();
    implements!(ReadSellerAlerts: Operation<Response = proto::rest::studio::SellerAlerts> + Send + Sync);
    let _: proto::rest::studio::SellerAlerts = given::<SetSellerAlerts>().body;
    let _: SetSellerAlerts = SetSellerAlerts::new(given::<proto::rest::studio::SellerAlerts>());
    implements!(SetSellerAlerts: Operation<Response = proto::rest::studio::SellerAlerts> + Send + Sync);
    let _: bytes::Bytes = given::<ReceiveStripeEvent>().body;
    let _: ReceiveStripeEvent = ReceiveStripeEvent::new(given::<bytes::Bytes>());
    implements!(ReceiveStripeEvent: Operation<Response = proto::rest::payments::WebhookTaken> + Send + Sync);
    let _: proto::rest::webhooks::NewWebhookEndpoint = given::<CreateWebhookEndpoint>().body;
    let _: CreateWebhookEndpoint = CreateWebhookEndpoint::new(given::<proto::rest::webhooks::NewWebhookEndpoint>());
    implements!(CreateWebhookEndpoint: Operation<Response = proto::rest::webhooks::WebhookEndpoint> + Send + Sync);
    let _: ListWebhookEndpoints = ListWebhookEndpoints::new();
    implements!(ListWebhookEndpoints: Operation<Response = proto::rest::list::List<proto::rest::webhooks::WebhookEndpoint>> + Send + Sync);
    let _: String = given::<ReadWebhookEndpoint>().id;
    let _: ReadWebhookEndpoint = ReadWebhookEndpoint::new(given::<&str>());
    implements!(ReadWebhookEndpoint: Operation<Response = proto::rest::webhooks::WebhookEndpoint> + Send + Sync);
    let _: String = given::<EditWebhookEndpoint>().id;
    let _: proto::rest::webhooks::EditWebhookEndpoint = given::<EditWebhookEndpoint>().body;
    let _: EditWebhookEndpoint =
        EditWebhookEndpoint::new(given::<&str>(), given::<proto::rest::webhooks::EditWebhookEndpoint>());
    implements!(EditWebhookEndpoint: Operation<Response = proto::rest::webhooks::WebhookEndpoint> + Send + Sync);
    let _: String = given::<DeleteWebhookEndpoint>().id;
    let _: DeleteWebhookEndpoint = DeleteWebhookEndpoint::new(given::<&str>());
    implements!(DeleteWebhookEndpoint: Operation<Response = ()> + Send + Sync);
    let _: String = given::<RotateWebhookSecret>().id;
    let _: proto::rest::webhooks::RotateWebhookSecret = given::<RotateWebhookSecret>().body;
    let _: RotateWebhookSecret =
        RotateWebhookSecret::new(given::<&str>(), given::<proto::rest::webhooks::RotateWebhookSecret>());
    implements!(RotateWebhookSecret: Operation<Response = proto::rest::webhooks::WebhookEndpoint> + Send + Sync);
    let _: String = given::<ListDeliveries>().id;
    let _: proto::rest::list::Page = given::<ListDeliveries>().query;
    let _: ListDeliveries = ListDeliveries::new(given::<&str>());
    let _: ListDeliveries = ListDeliveries::with_query(given::<ListDeliveries>(), given::<proto::rest::list::Page>());
    implements!(ListDeliveries: Operation<Response = proto::rest::list::List<proto::rest::webhooks::Delivery>> + Send + Sync);
    let _: String = given::<ResendDelivery>().id;
    let _: String = given::<ResendDelivery>().delivery;
    let _: ResendDelivery = ResendDelivery::new(given::<&str>(), given::<&str>());
    implements!(ResendDelivery: Operation<Response = proto::rest::webhooks::Delivery> + Send + Sync);
}

async fn proto_rest_order_reference() {
    use proto::rest::order_reference::{order_reference, parse_reference};
    let _: String = order_reference(given::<&str>());
    let _: Option<u64> = parse_reference(given::<&str>());
}

async fn proto_rest_orders() {
    use proto::rest::orders::{
        Dispute, ExpectedAmount, FindOrder, HowToPay, Order, OrderShipping, OrderStatus, PayOrder, Payment,
        PaymentStatus, PlaceOrder, ReadOrder, Refund, RefundOrder, RefundRequest,
    };
    let _: Option<u64> = given::<ExpectedAmount>().expected_amount;
    let _: ExpectedAmount = ExpectedAmount::new(given::<u64>());
    implements!(ExpectedAmount: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_payments() {
    use proto::rest::payments::{
        ChargeFinding, GatewayCharge, LedgerSums, ListCharges, Movement, MovementKind, PaymentLine, PaymentStage,
        WebhookTaken,
    };
    let _: Option<String> = given::<ListCharges>().since;
    let _: Option<u32> = given::<ListCharges>().limit;
    let _: Option<String> = given::<ListCharges>().cursor;
    let _: Option<String> = given::<ListCharges>().account;
    implements!(ListCharges: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<ChargeFinding>() {
        ChargeFinding::Recorded { .. }
        | ChargeFinding::NoOrder { .. }
        | ChargeFinding::NotRecorded { .. }
        | ChargeFinding::RefundNotRecorded { .. }
        | ChargeFinding::Foreign { .. }
        | _ => {}
    }
    implements!(ChargeFinding: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: String = given::<GatewayCharge>().intent_id;
    let _: String = given::<GatewayCharge>().created_at;
    let _: Option<String> = given::<GatewayCharge>().order_id;
    let _: proto::rest::Money = given::<GatewayCharge>().charged;
    let _: proto::rest::Money = given::<GatewayCharge>().refunded;
    let _: ChargeFinding = given::<GatewayCharge>().finding;
    let _: GatewayCharge = GatewayCharge::new(
        given::<String>(),
        given::<String>(),
        given::<Option<String>>(),
        given::<proto::rest::Money>(),
        given::<proto::rest::Money>(),
        given::<ChargeFinding>(),
    );
    implements!(GatewayCharge: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_planning() {
    use proto::rest::planning::{
        DropDefaults, DropDefaultsBuilder, DuplicateDrop, DuplicateDropBuilder, ListOwnProducts,
        ListOwnProductsBuilder, NewDropDefaults, NewDropDefaultsBuilder, ProductStatus,
    };
    match given::<ProductStatus>() {
        ProductStatus::Draft { .. } | ProductStatus::Published { .. } | _ => {}
    }
    implements!(ProductStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ListOwnProducts>().q;
    let _: Option<ProductStatus> = given::<ListOwnProducts>().status;
    let _: Option<u32> = given::<ListOwnProducts>().limit;
    let _: Option<String> = given::<ListOwnProducts>().cursor;
    let _: Option<proto::rest::Consistency> = given::<ListOwnProducts>().consistency;
    ListOwnProducts::builder().maybe_q(Some(given::<String>()));
    ListOwnProducts::builder().maybe_status(Some(given::<ProductStatus>()));
    ListOwnProducts::builder().maybe_limit(Some(given::<u32>()));
    ListOwnProducts::builder().maybe_cursor(Some(given::<String>()));
    ListOwnProducts::builder().maybe_consistency(Some(given::<proto::rest::Consistency>()));
    let _: ListOwnProducts = ListOwnProducts::builder().build();
    implements!(ListOwnProducts: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<proto::rest::delivery::Destination> = given::<NewDropDefaults>().ships_to;
    let _: Option<String> = given::<NewDropDefaults>().tax_percent;
    let _: Option<String> = given::<NewDropDefaults>().seller;
    NewDropDefaults::builder().maybe_ships_to(Some(given::<Vec<proto::rest::delivery::Destination>>()));
    NewDropDefaults::builder().maybe_tax_percent(Some(given::<String>()));
    NewDropDefaults::builder().maybe_seller(Some(given::<String>()));
    let _: NewDropDefaults = NewDropDefaults::builder().build();
    implements!(NewDropDefaults: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<proto::rest::delivery::Destination> = given::<DropDefaults>().ships_to;
    let _: Option<String> = given::<DropDefaults>().tax_percent;
    let _: Option<String> = given::<DropDefaults>().seller;
    DropDefaults::builder().maybe_ships_to(Some(given::<Vec<proto::rest::delivery::Destination>>()));
    DropDefaults::builder().maybe_tax_percent(Some(given::<String>()));
    DropDefaults::builder().maybe_seller(Some(given::<String>()));
    let _: DropDefaults = DropDefaults::builder().build();
    implements!(DropDefaults: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<DuplicateDrop>().starts_at;
    let _: Option<String> = given::<DuplicateDrop>().ends_at;
    let _: Option<String> = given::<DuplicateDrop>().draw_at;
    let _: Option<String> = given::<DuplicateDrop>().ships_by;
    let _: Option<Vec<proto::rest::drops::NewItem>> = given::<DuplicateDrop>().items;
    DuplicateDrop::builder().maybe_starts_at(Some(given::<String>()));
    DuplicateDrop::builder().maybe_ends_at(Some(given::<String>()));
    DuplicateDrop::builder().maybe_draw_at(Some(given::<String>()));
    DuplicateDrop::builder().maybe_ships_by(Some(given::<String>()));
    DuplicateDrop::builder().maybe_items(Some(given::<Vec<proto::rest::drops::NewItem>>()));
    let _: DuplicateDrop = DuplicateDrop::builder().build();
    implements!(DuplicateDrop: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_problem_code() {
    use proto::rest::problem::code::{
        ACCESS_NEEDED, ACCOUNT_CHANGED, ACCOUNT_DISABLED, ADDRESS_REQUIRED, ALREADY_WAITING, AMOUNT_CHANGED,
        BAD_CREDENTIALS, BAD_REQUEST, BAD_SIGNATURE, BEHIND, BODY_TOO_LARGE, CHANGED_SINCE, DISK_FULL, DRAW_CLOSED,
        DRAW_ONLY, DROP_ENDED, DROP_NOT_OPEN, DROP_PAUSED, EMAIL_NOT_VERIFIED, EMAIL_TAKEN, FORBIDDEN,
        GATEWAY_UNAVAILABLE, HOLD_ENDED, IDEMPOTENCY_KEY_REQUIRED, IDEMPOTENCY_KEY_REUSED, IF_MATCH_REQUIRED, INTERNAL,
        INVALID_REQUEST, LIMIT_REACHED, LINE_FULL, MAILBOX_LIMIT_REACHED, METHOD_NOT_ALLOWED, MISSING_RIGHT, NO_QUORUM,
        NOT_FOUND, OUTCOME_UNKNOWN, OVERLOADED, PICTURES_FULL, PRODUCT_RETIRED, RATE_LIMITED, SEARCH_REBUILDING,
        SECOND_FACTOR_REQUIRED, SELLER_ACCOUNT_INACTIVE, SELLER_NOT_APPROVED, SIGN_IN_AGAIN, SOLD_OUT, STOPPING,
        TAKEN_DOWN, TOO_MANY_DECLINES, TOO_MANY_ENDPOINTS, TOO_MANY_FOLLOWED, TOO_MANY_KEYS, TOO_MANY_REFUNDS,
        TOO_MANY_REQUESTS, TOO_MANY_UNPAID_HOLDS, UNAUTHENTICATED, UNITS_AVAILABLE, UNSUPPORTED_MEDIA_TYPE,
        WEAK_PASSWORD, WRONG_STATUS,
    };
    let _: &str = MAILBOX_LIMIT_REACHED;
    let _: &str = TOO_MANY_UNPAID_HOLDS;
    let _: &str = TOO_MANY_DECLINES;
    let _: &str = AMOUNT_CHANGED;
    let _: &str = TAKEN_DOWN;
    let _: &str = SELLER_NOT_APPROVED;
    let _: &str = SELLER_ACCOUNT_INACTIVE;
}

async fn proto_rest_product_batches() {
    use proto::rest::product_batches::{
        BATCH_MAX, BatchItem, BatchItemBuilder, FailedItem, FailedItemBuilder, ProductBatch, ProductBatchBuilder,
        ProductBatchResult, ProductBatchResultBuilder,
    };
    let _: usize = BATCH_MAX;
    let _: Vec<BatchItem> = given::<ProductBatch>().items;
    let _: ProductBatch = ProductBatch::builder().items(given::<Vec<BatchItem>>()).build();
    implements!(ProductBatch: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<BatchItem>().id;
    let _: Option<proto::rest::models::NewProduct> = given::<BatchItem>().create;
    let _: Option<proto::rest::models::ChangeProduct> = given::<BatchItem>().change;
    BatchItem::builder().maybe_id(Some(given::<String>()));
    BatchItem::builder().maybe_create(Some(given::<proto::rest::models::NewProduct>()));
    BatchItem::builder().maybe_change(Some(given::<proto::rest::models::ChangeProduct>()));
    let _: BatchItem = BatchItem::builder().build();
    implements!(BatchItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<ProductBatchResult>().created;
    let _: u64 = given::<ProductBatchResult>().changed;
    let _: Vec<FailedItem> = given::<ProductBatchResult>().failed;
    let _: ProductBatchResult = ProductBatchResult::builder()
        .created(given::<u64>())
        .changed(given::<u64>())
        .failed(given::<Vec<FailedItem>>())
        .build();
    implements!(ProductBatchResult: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: usize = given::<FailedItem>().index;
    let _: String = given::<FailedItem>().detail;
    let _: FailedItem = FailedItem::builder().index(given::<usize>()).detail(given::<String>()).build();
    implements!(FailedItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_refunds() {
    use proto::rest::refunds::{
        NewRefund, NewRefundBuilder, QuoteRefund, QuoteRefundBuilder, RefundQuote, RefundQuoteBuilder,
    };
    let _: Option<u32> = given::<QuoteRefund>().units;
    let _: Option<bool> = given::<QuoteRefund>().shipping;
    let _: Option<u64> = given::<QuoteRefund>().amount;
    QuoteRefund::builder().maybe_units(Some(given::<u32>()));
    QuoteRefund::builder().maybe_shipping(Some(given::<bool>()));
    QuoteRefund::builder().maybe_amount(Some(given::<u64>()));
    let _: QuoteRefund = QuoteRefund::builder().build();
    implements!(QuoteRefund: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<u32> = given::<NewRefund>().units;
    let _: Option<bool> = given::<NewRefund>().shipping;
    let _: Option<u64> = given::<NewRefund>().amount;
    let _: Option<bool> = given::<NewRefund>().restock;
    let _: Option<u64> = given::<NewRefund>().expected_refundable;
    NewRefund::builder().maybe_units(Some(given::<u32>()));
    NewRefund::builder().maybe_shipping(Some(given::<bool>()));
    NewRefund::builder().maybe_amount(Some(given::<u64>()));
    NewRefund::builder().maybe_restock(Some(given::<bool>()));
    NewRefund::builder().maybe_expected_refundable(Some(given::<u64>()));
    let _: NewRefund = NewRefund::builder().build();
    implements!(NewRefund: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::Money = given::<RefundQuote>().amount;
    let _: u32 = given::<RefundQuote>().units;
    let _: proto::rest::Money = given::<RefundQuote>().shipping;
    let _: proto::rest::Money = given::<RefundQuote>().refundable;
    let _: bool = given::<RefundQuote>().is_full;
    let _: bool = given::<RefundQuote>().can_restock;
    let _: RefundQuote = RefundQuote::builder()
        .amount(given::<proto::rest::Money>())
        .units(given::<u32>())
        .shipping(given::<proto::rest::Money>())
        .refundable(given::<proto::rest::Money>())
        .is_full(given::<bool>())
        .can_restock(given::<bool>())
        .build();
    implements!(RefundQuote: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_sales() {
    use proto::rest::sales::{
        ByReference, Fulfillment, Sale, SaleBuilder, SaleChanges, SaleChangesBuilder, SaleEvent, SaleEventBuilder,
        SaleEventKind, SaleFilter, SaleShipment, SaleShipmentBuilder, SalesCounts, SalesCountsBuilder, SalesDay,
        SalesDayBuilder, SalesPeriod, SalesPeriodBuilder, SalesQuery, SalesQueryBuilder, SalesSummary,
        SalesSummaryBuilder, SalesTotals, SalesTotalsBuilder, SummaryQuery, SummaryQueryBuilder,
    };
    let _: String = given::<Sale>().id;
    let _: String = given::<Sale>().reference;
    let _: String = given::<Sale>().drop_id;
    let _: String = given::<Sale>().product_id;
    let _: String = given::<Sale>().product;
    let _: String = given::<Sale>().sku;
    let _: u32 = given::<Sale>().quantity;
    let _: u32 = given::<Sale>().refunded_units;
    let _: proto::rest::orders::OrderStatus = given::<Sale>().status;
    let _: Fulfillment = given::<Sale>().fulfillment;
    let _: Option<proto::rest::orders::Dispute> = given::<Sale>().dispute;
    let _: String = given::<Sale>().created_at;
    let _: String = given::<Sale>().paid_at;
    let _: Option<String> = given::<Sale>().withdrawn_at;
    let _: String = given::<Sale>().buyer_id;
    let _: Option<String> = given::<Sale>().buyer_name;
    let _: Option<String> = given::<Sale>().buyer_email;
    let _: Option<proto::rest::models::ShippingAddress> = given::<Sale>().address;
    let _: Option<String> = given::<Sale>().country;
    let _: proto::rest::Money = given::<Sale>().unit_price;
    let _: proto::rest::Money = given::<Sale>().amount;
    let _: bool = given::<Sale>().livemode;
    let _: Option<String> = given::<Sale>().tax_percent;
    let _: SalesTotals = given::<Sale>().totals;
    let _: proto::rest::Money = given::<Sale>().pending_refunds;
    let _: proto::rest::Money = given::<Sale>().refundable;
    let _: proto::rest::Money = given::<Sale>().refundable_shipping;
    let _: Vec<SaleShipment> = given::<Sale>().shipments;
    let _: u32 = given::<Sale>().corrections_left;
    let _: Vec<SaleEvent> = given::<Sale>().timeline;
    Sale::builder().maybe_dispute(Some(given::<proto::rest::orders::Dispute>()));
    Sale::builder().maybe_withdrawn_at(Some(given::<String>()));
    Sale::builder().maybe_buyer_name(Some(given::<String>()));
    Sale::builder().maybe_buyer_email(Some(given::<String>()));
    Sale::builder().maybe_address(Some(given::<proto::rest::models::ShippingAddress>()));
    Sale::builder().maybe_country(Some(given::<String>()));
    Sale::builder().maybe_tax_percent(Some(given::<String>()));
    let _: Sale = Sale::builder()
        .id(given::<String>())
        .reference(given::<String>())
        .drop_id(given::<String>())
        .product_id(given::<String>())
        .product(given::<String>())
        .sku(given::<String>())
        .quantity(given::<u32>())
        .refunded_units(given::<u32>())
        .status(given::<proto::rest::orders::OrderStatus>())
        .fulfillment(given::<Fulfillment>())
        .created_at(given::<String>())
        .paid_at(given::<String>())
        .buyer_id(given::<String>())
        .unit_price(given::<proto::rest::Money>())
        .amount(given::<proto::rest::Money>())
        .livemode(given::<bool>())
        .totals(given::<SalesTotals>())
        .pending_refunds(given::<proto::rest::Money>())
        .refundable(given::<proto::rest::Money>())
        .refundable_shipping(given::<proto::rest::Money>())
        .shipments(given::<Vec<SaleShipment>>())
        .corrections_left(given::<u32>())
        .timeline(given::<Vec<SaleEvent>>())
        .build();
    let _: Option<&str> = Sale::buyer_label(given::<&Sale>());
    implements!(Sale: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<Fulfillment>() {
        Fulfillment::ToShip { .. } | Fulfillment::Shipped { .. } | Fulfillment::NotRequired { .. } | _ => {}
    }
    implements!(Fulfillment: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: u32 = given::<SaleShipment>().id;
    let _: String = given::<SaleShipment>().carrier;
    let _: Option<String> = given::<SaleShipment>().number;
    let _: Option<String> = given::<SaleShipment>().link;
    let _: Option<String> = given::<SaleShipment>().custom_link;
    let _: String = given::<SaleShipment>().sent_at;
    SaleShipment::builder().maybe_number(Some(given::<String>()));
    SaleShipment::builder().maybe_link(Some(given::<String>()));
    SaleShipment::builder().maybe_custom_link(Some(given::<String>()));
    let _: SaleShipment =
        SaleShipment::builder().id(given::<u32>()).carrier(given::<String>()).sent_at(given::<String>()).build();
    implements!(SaleShipment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<SaleEvent>().at;
    let _: SaleEventKind = given::<SaleEvent>().kind;
    let _: Option<proto::rest::Money> = given::<SaleEvent>().amount;
    let _: Option<u32> = given::<SaleEvent>().units;
    let _: Option<String> = given::<SaleEvent>().carrier;
    let _: Option<String> = given::<SaleEvent>().number;
    SaleEvent::builder().maybe_amount(Some(given::<proto::rest::Money>()));
    SaleEvent::builder().maybe_units(Some(given::<u32>()));
    SaleEvent::builder().maybe_carrier(Some(given::<String>()));
    SaleEvent::builder().maybe_number(Some(given::<String>()));
    let _: SaleEvent = SaleEvent::builder().at(given::<String>()).kind(given::<SaleEventKind>()).build();
    implements!(SaleEvent: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<SaleEventKind>() {
        SaleEventKind::Placed { .. }
        | SaleEventKind::Paid { .. }
        | SaleEventKind::Shipped { .. }
        | SaleEventKind::ShipmentCorrected { .. }
        | SaleEventKind::ShipmentUndone { .. }
        | SaleEventKind::AddressCorrected { .. }
        | SaleEventKind::RefundRequested { .. }
        | SaleEventKind::Refunded { .. }
        | SaleEventKind::DisputeLost { .. }
        | SaleEventKind::Withdrawn { .. }
        | _ => {}
    }
    implements!(SaleEventKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    match given::<SaleFilter>() {
        SaleFilter::Confirmed { .. }
        | SaleFilter::ToShip { .. }
        | SaleFilter::Shipped { .. }
        | SaleFilter::Refunded { .. }
        | SaleFilter::Disputed { .. }
        | SaleFilter::Withdrawn { .. }
        | _ => {}
    }
    let _: &'static [SaleFilter] = SaleFilter::ALL;
    let _: &'static str = SaleFilter::name(given::<SaleFilter>());
    let _: Option<SaleFilter> = SaleFilter::from_name(given::<&str>());
    implements!(SaleFilter: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: Option<String> = given::<SalesQuery>().q;
    let _: Option<String> = given::<SalesQuery>().drop_id;
    let _: Option<SaleFilter> = given::<SalesQuery>().status;
    let _: Option<String> = given::<SalesQuery>().from;
    let _: Option<String> = given::<SalesQuery>().to;
    SalesQuery::builder().maybe_q(Some(given::<String>()));
    SalesQuery::builder().maybe_drop_id(Some(given::<String>()));
    SalesQuery::builder().maybe_status(Some(given::<SaleFilter>()));
    SalesQuery::builder().maybe_from(Some(given::<String>()));
    SalesQuery::builder().maybe_to(Some(given::<String>()));
    let _: SalesQuery = SalesQuery::builder().build();
    implements!(SalesQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<Sale> = given::<SaleChanges>().items;
    let _: bool = given::<SaleChanges>().has_more;
    let _: String = given::<SaleChanges>().next_cursor;
    let _: SaleChanges = SaleChanges::builder()
        .items(given::<Vec<Sale>>())
        .has_more(given::<bool>())
        .next_cursor(given::<String>())
        .build();
    implements!(SaleChanges: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<SummaryQuery>().drop_id;
    let _: Option<String> = given::<SummaryQuery>().from;
    let _: Option<String> = given::<SummaryQuery>().to;
    let _: Option<proto::rest::Consistency> = given::<SummaryQuery>().consistency;
    SummaryQuery::builder().maybe_drop_id(Some(given::<String>()));
    SummaryQuery::builder().maybe_from(Some(given::<String>()));
    SummaryQuery::builder().maybe_to(Some(given::<String>()));
    SummaryQuery::builder().maybe_consistency(Some(given::<proto::rest::Consistency>()));
    let _: SummaryQuery = SummaryQuery::builder().build();
    implements!(SummaryQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: SalesCounts = given::<SalesSummary>().counts;
    let _: Vec<SalesPeriod> = given::<SalesSummary>().periods;
    let _: SalesSummary =
        SalesSummary::builder().counts(given::<SalesCounts>()).periods(given::<Vec<SalesPeriod>>()).build();
    implements!(SalesSummary: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<SalesCounts>().all;
    let _: u64 = given::<SalesCounts>().confirmed;
    let _: u64 = given::<SalesCounts>().to_ship;
    let _: u64 = given::<SalesCounts>().shipped;
    let _: u64 = given::<SalesCounts>().refunded;
    let _: u64 = given::<SalesCounts>().disputed;
    let _: u64 = given::<SalesCounts>().withdrawn;
    let _: u64 = given::<SalesCounts>().open_disputes;
    SalesCounts::builder().maybe_open_disputes(Some(given::<u64>()));
    let _: SalesCounts = SalesCounts::builder()
        .all(given::<u64>())
        .confirmed(given::<u64>())
        .to_ship(given::<u64>())
        .shipped(given::<u64>())
        .refunded(given::<u64>())
        .disputed(given::<u64>())
        .withdrawn(given::<u64>())
        .build();
    implements!(SalesCounts: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<SalesPeriod>().currency;
    let _: bool = given::<SalesPeriod>().livemode;
    let _: SalesTotals = given::<SalesPeriod>().totals;
    let _: Vec<SalesDay> = given::<SalesPeriod>().days;
    let _: SalesPeriod = SalesPeriod::builder()
        .currency(given::<String>())
        .livemode(given::<bool>())
        .totals(given::<SalesTotals>())
        .days(given::<Vec<SalesDay>>())
        .build();
    implements!(SalesPeriod: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<SalesDay>().day;
    let _: SalesTotals = given::<SalesDay>().totals;
    let _: SalesDay = SalesDay::builder().day(given::<String>()).totals(given::<SalesTotals>()).build();
    implements!(SalesDay: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<SalesTotals>().orders;
    let _: i64 = given::<SalesTotals>().sales;
    let _: i64 = given::<SalesTotals>().shipping;
    let _: i64 = given::<SalesTotals>().refunds;
    let _: i64 = given::<SalesTotals>().disputes;
    let _: i64 = given::<SalesTotals>().fee;
    let _: i64 = given::<SalesTotals>().net;
    let _: i64 = given::<SalesTotals>().tax;
    let _: i64 = given::<SalesTotals>().revenue;
    let _: SalesTotals = SalesTotals::builder()
        .orders(given::<u64>())
        .sales(given::<i64>())
        .shipping(given::<i64>())
        .refunds(given::<i64>())
        .disputes(given::<i64>())
        .fee(given::<i64>())
        .net(given::<i64>())
        .tax(given::<i64>())
        .revenue(given::<i64>())
        .build();
    implements!(SalesTotals: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ByReference>().reference;
    let _: ByReference = ByReference::new(given::<&str>());
    implements!(ByReference: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_search() {
    use proto::rest::search::{
        CreatorCount, CurrencyCount, Facets, FollowedProducts, FoundDrop, FoundProduct, FoundStatus, Highlights,
        PriceCount, SearchAlso, SearchPage, SearchProducts, SearchSort, StatusCount, SuggestNames, Suggestion,
        Suggestions, TagCount,
    };
    let _: Vec<FoundProduct> = given::<FollowedProducts>().items;
    let _: FollowedProducts = FollowedProducts::new(given::<Vec<FoundProduct>>());
    implements!(FollowedProducts: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_seller_details() {
    use proto::rest::seller_details::{
        NewSellerDetails, NewSellerDetailsBuilder, SellerDetails, SellerDetailsBuilder, SellerKind,
    };
    match given::<SellerKind>() {
        SellerKind::Trader { .. } | SellerKind::Private { .. } | _ => {}
    }
    implements!(SellerKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: SellerKind = given::<NewSellerDetails>().kind;
    let _: String = given::<NewSellerDetails>().legal_name;
    let _: Option<String> = given::<NewSellerDetails>().address;
    let _: String = given::<NewSellerDetails>().email;
    let _: Option<String> = given::<NewSellerDetails>().phone;
    let _: Option<String> = given::<NewSellerDetails>().registration;
    NewSellerDetails::builder().maybe_address(Some(given::<String>()));
    NewSellerDetails::builder().maybe_phone(Some(given::<String>()));
    NewSellerDetails::builder().maybe_registration(Some(given::<String>()));
    let _: NewSellerDetails = NewSellerDetails::builder()
        .kind(given::<SellerKind>())
        .legal_name(given::<String>())
        .email(given::<String>())
        .build();
    implements!(NewSellerDetails: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: SellerKind = given::<SellerDetails>().kind;
    let _: String = given::<SellerDetails>().legal_name;
    let _: Option<String> = given::<SellerDetails>().address;
    let _: String = given::<SellerDetails>().email;
    let _: Option<String> = given::<SellerDetails>().phone;
    let _: Option<String> = given::<SellerDetails>().registration;
    SellerDetails::builder().maybe_address(Some(given::<String>()));
    SellerDetails::builder().maybe_phone(Some(given::<String>()));
    SellerDetails::builder().maybe_registration(Some(given::<String>()));
    let _: SellerDetails = SellerDetails::builder()
        .kind(given::<SellerKind>())
        .legal_name(given::<String>())
        .email(given::<String>())
        .build();
    implements!(SellerDetails: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_sellers() {
    use proto::rest::sellers::{
        Application, ApplicationBuilder, ApplicationDecision, ApplicationStatus, Ground, NewApplication,
        NewApplicationBuilder, NewTakedown, SubjectKind, Takedown, TakedownBuilder, WithEmail,
    };
    match given::<ApplicationStatus>() {
        ApplicationStatus::NotApplied { .. }
        | ApplicationStatus::Pending { .. }
        | ApplicationStatus::Approved { .. }
        | ApplicationStatus::Declined { .. }
        | _ => {}
    }
    implements!(ApplicationStatus: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<NewApplication>().display_name;
    let _: Option<String> = given::<NewApplication>().message;
    NewApplication::builder().maybe_display_name(Some(given::<String>()));
    NewApplication::builder().maybe_message(Some(given::<String>()));
    let _: NewApplication = NewApplication::builder().build();
    implements!(NewApplication: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Application>().account_id;
    let _: String = given::<Application>().display_name;
    let _: String = given::<Application>().email;
    let _: bool = given::<Application>().email_verified;
    let _: ApplicationStatus = given::<Application>().status;
    let _: bool = given::<Application>().approval_required;
    let _: Option<String> = given::<Application>().message;
    let _: Option<String> = given::<Application>().applied_at;
    let _: Option<String> = given::<Application>().decided_at;
    let _: Option<String> = given::<Application>().reason;
    Application::builder().maybe_message(Some(given::<String>()));
    Application::builder().maybe_applied_at(Some(given::<String>()));
    Application::builder().maybe_decided_at(Some(given::<String>()));
    Application::builder().maybe_reason(Some(given::<String>()));
    let _: Application = Application::builder()
        .account_id(given::<String>())
        .display_name(given::<String>())
        .email(given::<String>())
        .email_verified(given::<bool>())
        .status(given::<ApplicationStatus>())
        .approval_required(given::<bool>())
        .build();
    implements!(Application: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: bool = given::<ApplicationDecision>().approved;
    let _: Option<String> = given::<ApplicationDecision>().reason;
    let _: ApplicationDecision = ApplicationDecision::new(given::<bool>(), given::<Option<String>>());
    implements!(ApplicationDecision: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<Ground>() {
        Ground::Illegal { .. } | Ground::Terms { .. } | _ => {}
    }
    implements!(Ground: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<SubjectKind>() {
        SubjectKind::Drop { .. } | SubjectKind::Product { .. } | SubjectKind::Creator { .. } | _ => {}
    }
    let _: &'static str = SubjectKind::as_str(given::<SubjectKind>());
    implements!(SubjectKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Ground = given::<NewTakedown>().ground;
    let _: String = given::<NewTakedown>().reason;
    let _: NewTakedown = NewTakedown::new(given::<Ground>(), given::<String>());
    implements!(NewTakedown: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Takedown>().subject_id;
    let _: SubjectKind = given::<Takedown>().kind;
    let _: String = given::<Takedown>().name;
    let _: String = given::<Takedown>().creator_id;
    let _: Ground = given::<Takedown>().ground;
    let _: String = given::<Takedown>().reason;
    let _: String = given::<Takedown>().created_at;
    let _: Takedown = Takedown::builder()
        .subject_id(given::<String>())
        .kind(given::<SubjectKind>())
        .name(given::<String>())
        .creator_id(given::<String>())
        .ground(given::<Ground>())
        .reason(given::<String>())
        .created_at(given::<String>())
        .build();
    implements!(Takedown: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<WithEmail>().email;
    let _: WithEmail = WithEmail::new(given::<String>());
    implements!(WithEmail: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_shared_addresses() {
    use proto::rest::shared_addresses::{
        BulkRefund, BulkRefundBuilder, BulkRefundRequest, ORDERS_MAX, SharedAddress, SharedAddressBuilder,
        SharedAddressOrder, SharedAddressOrderBuilder, SkippedOrder, SkippedOrderBuilder,
    };
    let _: usize = ORDERS_MAX;
    let _: u64 = given::<SharedAddress>().order_count;
    let _: u64 = given::<SharedAddress>().account_count;
    let _: Vec<SharedAddressOrder> = given::<SharedAddress>().orders;
    let _: SharedAddress = SharedAddress::builder()
        .order_count(given::<u64>())
        .account_count(given::<u64>())
        .orders(given::<Vec<SharedAddressOrder>>())
        .build();
    implements!(SharedAddress: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<SharedAddressOrder>().order_id;
    let _: String = given::<SharedAddressOrder>().buyer_id;
    let _: String = given::<SharedAddressOrder>().sku;
    let _: u32 = given::<SharedAddressOrder>().quantity;
    let _: String = given::<SharedAddressOrder>().ordered_at;
    let _: Option<String> = given::<SharedAddressOrder>().shipped_at;
    let _: proto::rest::delivery::Address = given::<SharedAddressOrder>().address;
    SharedAddressOrder::builder().maybe_shipped_at(Some(given::<String>()));
    let _: SharedAddressOrder = SharedAddressOrder::builder()
        .order_id(given::<String>())
        .buyer_id(given::<String>())
        .sku(given::<String>())
        .quantity(given::<u32>())
        .ordered_at(given::<String>())
        .address(given::<proto::rest::delivery::Address>())
        .build();
    implements!(SharedAddressOrder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<String> = given::<BulkRefundRequest>().order_ids;
    let _: bool = given::<BulkRefundRequest>().dry_run;
    let _: Option<proto::rest::Money> = given::<BulkRefundRequest>().max_amount;
    let _: BulkRefundRequest = BulkRefundRequest::dry_run(given::<Vec<String>>());
    let _: BulkRefundRequest = BulkRefundRequest::new(given::<Vec<String>>(), given::<proto::rest::Money>());
    implements!(BulkRefundRequest: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<String> = given::<BulkRefund>().order_ids;
    let _: proto::rest::Money = given::<BulkRefund>().amount;
    let _: u64 = given::<BulkRefund>().units;
    let _: Vec<SkippedOrder> = given::<BulkRefund>().skipped;
    let _: BulkRefund = BulkRefund::builder()
        .order_ids(given::<Vec<String>>())
        .amount(given::<proto::rest::Money>())
        .units(given::<u64>())
        .skipped(given::<Vec<SkippedOrder>>())
        .build();
    implements!(BulkRefund: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<SkippedOrder>().order_id;
    let _: String = given::<SkippedOrder>().detail;
    let _: SkippedOrder = SkippedOrder::builder().order_id(given::<String>()).detail(given::<String>()).build();
    implements!(SkippedOrder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_studio() {
    use proto::rest::studio::{
        FollowerDay, FollowerDayBuilder, FollowerHistory, FollowerHistoryBuilder, HISTORY_DAYS_MAX, LastDays, OwnDrops,
        OwnDropsBuilder, SellerAlerts,
    };
    let _: u32 = HISTORY_DAYS_MAX;
    let _: Option<proto::rest::drops::DropStage> = given::<OwnDrops>().status;
    let _: Option<String> = given::<OwnDrops>().q;
    let _: Option<u32> = given::<OwnDrops>().limit;
    let _: Option<String> = given::<OwnDrops>().cursor;
    let _: Option<proto::rest::Consistency> = given::<OwnDrops>().consistency;
    OwnDrops::builder().maybe_status(Some(given::<proto::rest::drops::DropStage>()));
    OwnDrops::builder().maybe_q(Some(given::<String>()));
    OwnDrops::builder().maybe_limit(Some(given::<u32>()));
    OwnDrops::builder().maybe_cursor(Some(given::<String>()));
    OwnDrops::builder().maybe_consistency(Some(given::<proto::rest::Consistency>()));
    let _: OwnDrops = OwnDrops::builder().build();
    implements!(OwnDrops: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<u32> = given::<LastDays>().days;
    let _: LastDays = LastDays::new(given::<u32>());
    implements!(LastDays: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<FollowerHistory>().followers;
    let _: bool = given::<FollowerHistory>().names_are_public;
    let _: Vec<FollowerDay> = given::<FollowerHistory>().days;
    let _: FollowerHistory = FollowerHistory::builder()
        .followers(given::<u64>())
        .names_are_public(given::<bool>())
        .days(given::<Vec<FollowerDay>>())
        .build();
    implements!(FollowerHistory: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<FollowerDay>().day;
    let _: u64 = given::<FollowerDay>().followers;
    let _: u64 = given::<FollowerDay>().gained;
    let _: u64 = given::<FollowerDay>().lost;
    let _: FollowerDay = FollowerDay::builder()
        .day(given::<String>())
        .followers(given::<u64>())
        .gained(given::<u64>())
        .lost(given::<u64>())
        .build();
    implements!(FollowerDay: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<String> = given::<SellerAlerts>().mail;
    let _: Vec<String> = given::<SellerAlerts>().push;
    let _: SellerAlerts = SellerAlerts::new(given::<Vec<String>>(), given::<Vec<String>>());
    implements!(SellerAlerts: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_withdrawals() {
    use proto::rest::withdrawals::{
        NAME_MAX, NewWithdrawalNotice, NewWithdrawalNoticeBuilder, WithdrawalNotice, WithdrawalNoticeBuilder,
    };
    let _: usize = NAME_MAX;
    let _: String = given::<NewWithdrawalNotice>().name;
    let _: String = given::<NewWithdrawalNotice>().order_id;
    let _: String = given::<NewWithdrawalNotice>().email;
    let _: NewWithdrawalNotice = NewWithdrawalNotice::builder()
        .name(given::<String>())
        .order_id(given::<String>())
        .email(given::<String>())
        .build();
    implements!(NewWithdrawalNotice: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<WithdrawalNotice>().order_id;
    let _: String = given::<WithdrawalNotice>().received_at;
    let _: Option<String> = given::<WithdrawalNotice>().name;
    let _: Option<String> = given::<WithdrawalNotice>().email;
    WithdrawalNotice::builder().maybe_name(Some(given::<String>()));
    WithdrawalNotice::builder().maybe_email(Some(given::<String>()));
    let _: WithdrawalNotice =
        WithdrawalNotice::builder().order_id(given::<String>()).received_at(given::<String>()).build();
    implements!(WithdrawalNotice: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_results() {
    use proto::results::{BackupRequest, BackupResponse};
    let _: u64 = given::<BackupRequest>().taken_at_ms;
    let _: String = given::<BackupRequest>().failure;
    implements!(BackupRequest: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    implements!(BackupResponse: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
}

async fn proto_settings() {
    use proto::settings::{SharedRequest, SharedResponse};
    implements!(SharedRequest: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    let _: std::collections::BTreeMap<String, u64> = given::<SharedResponse>().digests;
    implements!(SharedResponse: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug);
}
