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
    let _: Result<(), Error> = Client::dismiss_restore_notice(given::<&Client>()).await;
    let _: Result<proto::rest::bills::Bill, Error> =
        Client::order_bill(given::<&Client>(), given::<&str>(), given::<&proto::rest::bills::ReadBill>()).await;
    let _: Result<proto::rest::delivery::ParcelsShipped, Error> = Client::record_shipments(
        given::<&Client>(),
        given::<Option<&str>>(),
        given::<&proto::rest::models::ShipParcels>(),
    )
    .await;
    let _: Result<Vec<u8>, Error> =
        Client::csv(given::<&Client>(), given::<proto::rest::operations::ExportDropOrders>()).await;
    let _: Result<Option<Vec<u8>>, Error> =
        Client::workbook(given::<&Client>(), given::<proto::rest::operations::ExportDropOrders>()).await;
    let _: Result<proto::rest::earnings::Earnings, Error> =
        Client::earnings_in(given::<&Client>(), given::<&proto::rest::earnings::OfMonth>()).await;
    let _: Result<proto::rest::list::List<proto::rest::journal::JournalEntry>, Error> = Client::journal(
        given::<&Client>(),
        given::<&proto::rest::earnings::OfMonth>(),
        given::<&proto::rest::list::Page>(),
    )
    .await;
    let _: Result<proto::rest::earnings::Earnings, Error> =
        Client::creator_earnings_in(given::<&Client>(), given::<&str>(), given::<&proto::rest::earnings::OfMonth>())
            .await;
    let _: Result<proto::rest::list::List<proto::rest::journal::JournalEntry>, Error> = Client::creator_journal(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::earnings::OfMonth>(),
        given::<&proto::rest::list::Page>(),
    )
    .await;
    let _: Result<proto::rest::look::Look, Error> = Client::look(given::<&Client>()).await;
    let _: Result<proto::rest::look::Look, Error> =
        Client::edit_look(given::<&Client>(), given::<&proto::rest::look::ChangeLook>()).await;
    let _: Result<proto::rest::address_changes::AddressQuote, Error> =
        Client::quote_address(given::<&Client>(), given::<&str>(), given::<&proto::rest::models::ShippingAddress>())
            .await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::change_address(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::models::ShippingAddress>(),
        given::<&proto::rest::address_changes::AcceptDifference>(),
    )
    .await;
    let _: Result<proto::rest::address_changes::AddressQuote, Error> =
        Client::quote_rates(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::correct_rates(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::address_changes::AcceptDifference>(),
    )
    .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Client::retry_refunds(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::models::Order, Error> =
        Client::settle_payment(given::<&Client>(), given::<&str>(), given::<proto::rest::payments::PaymentOutcome>())
            .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> = Sales::start_payment(
        given::<Sales>(),
        given::<&str>(),
        given::<&proto::rest::payment_methods::NewPayment>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::models::Order, Error> = Sales::cancel_payment(given::<Sales>(), given::<&str>()).await;
    let _: Result<Vec<proto::rest::payment_methods::PaymentMethod>, Error> =
        Sales::payment_methods(given::<Sales>(), given::<&str>(), given::<Option<u64>>()).await;
    let _: Result<proto::rest::series::Series, Error> = Sales::series(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::series::Series, Error> =
        Sales::change_series(given::<Sales>(), given::<&str>(), given::<&proto::rest::series::SeriesChange>()).await;
    let _: Result<proto::rest::shelf::Shelves, Error> =
        Sales::shelves(given::<Sales>(), given::<&proto::rest::shelf::ShelfQuery>()).await;
    let _: Result<proto::rest::shelf::Shelf, Error> = Sales::change_shelf(
        given::<Sales>(),
        given::<&str>(),
        given::<&proto::rest::shelf::ShelfChange>(),
        given::<&IdempotencyKey>(),
    )
    .await;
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

async fn proto_input() {
    use proto::input::{
        InputError, Size, display_email, email_variants, find_time_zone, format_day, format_percent, format_timestamp,
        format_variants, is_control, is_direction_override, is_displayable, moment_to_type, moment_with_zone,
        normalize_char, normalize_email, parse_amount, parse_colour, parse_count, parse_day, parse_image_url,
        parse_link, parse_percent, parse_ships_to, parse_sizes, parse_timestamp, parse_variants, single_line,
        trim_invisible, zone,
    };
    let _: Result<proto::palette::Colour, InputError> = parse_colour(given::<&str>());
}

async fn proto_input_file() {
    use proto::input::file::{
        ACCOUNT_COLUMNS, Assignment, CatalogProduct, Column, Defaults, EncodingChoice, EncodingHint, Entry,
        EntryLocation, FOLLOWER_COLUMNS, ImportFile, ListKind, ListedProduct, PARCEL_COLUMNS, PEOPLE_COLUMNS,
        PRODUCT_COLUMNS, PreviewRow, ProductPlan, Record, UPLOAD_ROWS_MAX, exceeds_json_values, excel_rows,
        parcels_csv, phone_cell, quoted_cell, shipment_row, shipments_csv, text,
    };
    let _: Vec<u64> = given::<CatalogProduct>().quantities;
    let _: Option<Entry<Option<proto::rest::models::NewParcel>>> = ImportFile::shipments(given::<&ImportFile>()).next();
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

async fn proto_palette() {
    use proto::palette::{Colour, DEFAULT_ACCENT, Palette, Scheme};
    let _: Colour = Colour::WHITE;
    let _: Colour = Colour::BLACK;
    let _: Colour = Colour::new(given::<u32>());
    let _: Option<Colour> = Colour::from_hex(given::<&str>());
    let _: u32 = Colour::number(given::<Colour>());
    let _: [u8; 3] = Colour::channels(given::<Colour>());
    let _: Colour = Colour::mix(given::<Colour>(), given::<Colour>(), given::<u8>());
    let _: f64 = Colour::contrast(given::<Colour>(), given::<Colour>());
    implements!(Colour: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::fmt::Display + std::hash::Hash);
    let _: Colour = DEFAULT_ACCENT;
    match given::<Scheme>() {
        Scheme::Light { .. } | Scheme::Dark { .. } => {}
    }
    implements!(Scheme: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    let _: Scheme = given::<Palette>().scheme;
    let _: Colour = given::<Palette>().paper;
    let _: Colour = given::<Palette>().card;
    let _: Colour = given::<Palette>().ink;
    let _: Colour = given::<Palette>().soft;
    let _: Colour = given::<Palette>().line;
    let _: Colour = given::<Palette>().dot;
    let _: Colour = given::<Palette>().good;
    let _: Colour = given::<Palette>().wrong;
    let _: Colour = given::<Palette>().accent;
    let _: Colour = given::<Palette>().on_accent;
    let _: Colour = given::<Palette>().accent_ink;
    let _: Colour = given::<Palette>().tint;
    let _: Palette = Palette::new(given::<proto::rest::look::Style>(), given::<Scheme>(), given::<Colour>());
    let _: Palette = Palette::neutral(given::<Scheme>(), given::<Option<Colour>>());
    let _: [(&'static str, Colour); 8] = Palette::style_tokens(given::<&Palette>());
    let _: [(&'static str, Colour); 4] = Palette::accent_tokens(given::<&Palette>());
    implements!(Palette: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
}

async fn proto_proof() {
    use proto::proof::{
        CheckedOffers, ProofError, RoomError, check_draw, check_draw_exceptions, check_draw_offers, check_ledger,
        check_offers, check_room, find_entry, find_room_entry,
    };
    match given::<RoomError>() {
        RoomError::File { .. }
        | RoomError::Key { .. }
        | RoomError::Choices { .. }
        | RoomError::OtherDrop { .. }
        | RoomError::Outdated { .. }
        | RoomError::Overtaken { .. }
        | RoomError::NoExceptions { .. }
        | RoomError::NotDrawn { .. }
        | _ => {}
    }
    let _: Result<&[String], RoomError> = check_draw_exceptions(given::<&proto::rest::checks::DrawFile>());
    let _: Result<CheckedOffers, RoomError> =
        check_draw_offers(given::<&proto::rest::checks::DrawFile>(), given::<&proto::rest::draws::StockLedger>());
}

async fn proto_rest() {
    use proto::rest::{
        Consistency, IDEMPOTENCY_KEY_HEADER, INDEX_HEADER, LEADER_HEADER, List, MIN_INDEX_HEADER, Money, NODE_HEADER,
        Problem, REPLAYED_HEADER, REQUEST_ID_HEADER, WORKBOOK_MEDIA_TYPE, Wide,
    };
    let _: &str = WORKBOOK_MEDIA_TYPE;
}

async fn proto_rest_address_changes() {
    use proto::rest::address_changes::{AcceptDifference, AddressQuote, AddressQuoteBuilder};
    let _: bool = given::<AddressQuote>().changes_bill;
    let _: i64 = given::<AddressQuote>().difference;
    let _: proto::rest::Money = given::<AddressQuote>().refundable;
    let _: proto::rest::Money = given::<AddressQuote>().borne;
    let _: i64 = given::<AddressQuote>().tax_difference;
    let _: i64 = given::<AddressQuote>().tax_difference_without_refund;
    let _: bool = given::<AddressQuote>().is_served;
    let _: AddressQuote = AddressQuote::builder()
        .changes_bill(given::<bool>())
        .difference(given::<i64>())
        .refundable(given::<proto::rest::Money>())
        .borne(given::<proto::rest::Money>())
        .tax_difference(given::<i64>())
        .tax_difference_without_refund(given::<i64>())
        .is_served(given::<bool>())
        .build();
    implements!(AddressQuote: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<i64> = given::<AcceptDifference>().difference;
    let _: Option<bool> = given::<AcceptDifference>().refund;
    let _: AcceptDifference = AcceptDifference::new(given::<i64>(), given::<bool>());
    implements!(AcceptDifference: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_bills() {
    use proto::rest::bills::{
        Bill, BillBuilder, BillCharge, BillChargeBuilder, CreditNote, CreditNoteBuilder, FormerPlace,
        FormerPlaceBuilder, ReadBill, ReadBillBuilder, ReceiptCorrection, ReceiptCorrectionBuilder, TaxAtRate,
        TaxAtRateBuilder, TaxChange, TaxChangeBuilder,
    };
    let _: Vec<BillCharge> = given::<Bill>().lines;
    let _: proto::rest::Money = given::<Bill>().subtotal;
    let _: Option<proto::rest::Money> = given::<Bill>().shipping;
    let _: Vec<BillCharge> = given::<Bill>().shipping_parts;
    let _: Option<proto::rest::Money> = given::<Bill>().reduction;
    let _: Option<proto::rest::Money> = given::<Bill>().overpaid;
    let _: bool = given::<Bill>().tax_added;
    let _: Vec<TaxAtRate> = given::<Bill>().taxes;
    let _: proto::rest::Money = given::<Bill>().net;
    let _: proto::rest::Money = given::<Bill>().tax;
    let _: proto::rest::Money = given::<Bill>().total;
    let _: Option<String> = given::<Bill>().ships_with;
    let _: Option<proto::rest::Money> = given::<Bill>().missing_for_free_shipping;
    let _: Option<proto::rest::Money> = given::<Bill>().free_shipping_refund;
    Bill::builder().maybe_shipping(Some(given::<proto::rest::Money>()));
    Bill::builder().maybe_shipping_parts(Some(given::<Vec<BillCharge>>()));
    Bill::builder().maybe_reduction(Some(given::<proto::rest::Money>()));
    Bill::builder().maybe_overpaid(Some(given::<proto::rest::Money>()));
    Bill::builder().maybe_ships_with(Some(given::<String>()));
    Bill::builder().maybe_missing_for_free_shipping(Some(given::<proto::rest::Money>()));
    Bill::builder().maybe_free_shipping_refund(Some(given::<proto::rest::Money>()));
    let _: Bill = Bill::builder()
        .lines(given::<Vec<BillCharge>>())
        .subtotal(given::<proto::rest::Money>())
        .tax_added(given::<bool>())
        .taxes(given::<Vec<TaxAtRate>>())
        .net(given::<proto::rest::Money>())
        .tax(given::<proto::rest::Money>())
        .total(given::<proto::rest::Money>())
        .build();
    implements!(Bill: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::Money = given::<BillCharge>().amount;
    let _: Option<String> = given::<BillCharge>().tax_percent;
    let _: proto::rest::Money = given::<BillCharge>().tax;
    BillCharge::builder().maybe_tax_percent(Some(given::<String>()));
    let _: BillCharge =
        BillCharge::builder().amount(given::<proto::rest::Money>()).tax(given::<proto::rest::Money>()).build();
    implements!(BillCharge: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<TaxAtRate>().percent;
    let _: proto::rest::Money = given::<TaxAtRate>().net;
    let _: proto::rest::Money = given::<TaxAtRate>().tax;
    let _: TaxAtRate = TaxAtRate::builder()
        .percent(given::<String>())
        .net(given::<proto::rest::Money>())
        .tax(given::<proto::rest::Money>())
        .build();
    let _: bool = TaxAtRate::is_taxed(given::<&TaxAtRate>());
    implements!(TaxAtRate: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ReadBill>().country;
    let _: Option<String> = given::<ReadBill>().region;
    let _: Option<bool> = given::<ReadBill>().known_address;
    let _: Option<bool> = given::<ReadBill>().pickup;
    let _: Option<proto::rest::Consistency> = given::<ReadBill>().consistency;
    ReadBill::builder().maybe_country(Some(given::<String>()));
    ReadBill::builder().maybe_region(Some(given::<String>()));
    ReadBill::builder().maybe_known_address(Some(given::<bool>()));
    ReadBill::builder().maybe_pickup(Some(given::<bool>()));
    ReadBill::builder().maybe_consistency(Some(given::<proto::rest::Consistency>()));
    let _: ReadBill = ReadBill::builder().build();
    implements!(ReadBill: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<CreditNote>().number;
    let _: String = given::<CreditNote>().date;
    let _: u32 = given::<CreditNote>().refund;
    let _: proto::rest::Money = given::<CreditNote>().amount;
    let _: Vec<proto::rest::lines::LineUnits> = given::<CreditNote>().lines;
    let _: Option<proto::rest::Money> = given::<CreditNote>().shipping;
    let _: Option<proto::rest::Money> = given::<CreditNote>().overpaid;
    let _: Vec<TaxAtRate> = given::<CreditNote>().taxes;
    let _: Option<String> = given::<CreditNote>().void_since;
    let _: Option<FormerPlace> = given::<CreditNote>().former_place;
    CreditNote::builder().maybe_shipping(Some(given::<proto::rest::Money>()));
    CreditNote::builder().maybe_overpaid(Some(given::<proto::rest::Money>()));
    CreditNote::builder().maybe_void_since(Some(given::<String>()));
    CreditNote::builder().maybe_former_place(Some(given::<FormerPlace>()));
    let _: CreditNote = CreditNote::builder()
        .number(given::<String>())
        .date(given::<String>())
        .refund(given::<u32>())
        .amount(given::<proto::rest::Money>())
        .lines(given::<Vec<proto::rest::lines::LineUnits>>())
        .taxes(given::<Vec<TaxAtRate>>())
        .build();
    implements!(CreditNote: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<FormerPlace>().country;
    let _: Option<String> = given::<FormerPlace>().region;
    FormerPlace::builder().maybe_region(Some(given::<String>()));
    let _: FormerPlace = FormerPlace::builder().country(given::<String>()).build();
    implements!(FormerPlace: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ReceiptCorrection>().date;
    let _: Vec<TaxChange> = given::<ReceiptCorrection>().changes;
    let _: ReceiptCorrection =
        ReceiptCorrection::builder().date(given::<String>()).changes(given::<Vec<TaxChange>>()).build();
    implements!(ReceiptCorrection: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<TaxChange>().country;
    let _: Option<String> = given::<TaxChange>().region;
    let _: String = given::<TaxChange>().percent;
    let _: i64 = given::<TaxChange>().net;
    let _: i64 = given::<TaxChange>().tax;
    TaxChange::builder().maybe_country(Some(given::<String>()));
    TaxChange::builder().maybe_region(Some(given::<String>()));
    let _: TaxChange = TaxChange::builder().percent(given::<String>()).net(given::<i64>()).tax(given::<i64>()).build();
    implements!(TaxChange: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_checks() {
    use proto::rest::checks::{
        CARD_LIMIT_REACHED, DrawFile, DrawFileBuilder, DropChecks, DropChecksBuilder, LedgerFile, LedgerFileBuilder,
        PassedOverStatement,
    };
    let _: Option<Vec<String>> = given::<DrawFile>().passed_over;
    let _: Option<String> = given::<DrawFile>().passed_over_root;
    let _: Option<String> = given::<DrawFile>().passed_over_statement;
    DrawFile::builder().maybe_passed_over(Some(given::<Vec<String>>()));
    DrawFile::builder().maybe_passed_over_root(Some(given::<String>()));
    DrawFile::builder().maybe_passed_over_statement(Some(given::<String>()));
    let _: String = given::<PassedOverStatement>().iss;
    let _: String = given::<PassedOverStatement>().kind;
    let _: String = given::<PassedOverStatement>().drop_id;
    let _: String = given::<PassedOverStatement>().passed_over_root;
    let _: PassedOverStatement = PassedOverStatement::new(given::<String>(), given::<&DrawFile>());
    implements!(PassedOverStatement: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_creator_messages() {
    use proto::rest::creator_messages::{
        CreatorMessage, CreatorMessageBuilder, DeliveryCounts, DeliveryCountsBuilder, MessageAudience,
        MessageAudienceBuilder, MessageReach, MessageReachBuilder, NewMessage, NewMessageBuilder, ReceivedMessage,
        ReceivedMessageBuilder,
    };
    let _: Option<String> = given::<MessageAudience>().sku;
    let _: Option<String> = given::<MessageAudience>().product_id;
    MessageAudience::builder().maybe_sku(Some(given::<String>()));
    MessageAudience::builder().maybe_product_id(Some(given::<String>()));
    let _: Option<u64> = given::<CreatorMessage>().left_out;
    let _: Option<bool> = given::<CreatorMessage>().stopped_by_complaints;
    CreatorMessage::builder().maybe_left_out(Some(given::<u64>()));
    CreatorMessage::builder().maybe_stopped_by_complaints(Some(given::<bool>()));
    let _: Option<u64> = given::<DeliveryCounts>().pending;
    DeliveryCounts::builder().maybe_pending(Some(given::<u64>()));
    let _: Option<u64> = given::<MessageReach>().left_out;
    let _: Option<bool> = given::<MessageReach>().stopped_by_complaints;
    MessageReach::builder().maybe_left_out(Some(given::<u64>()));
    MessageReach::builder().maybe_stopped_by_complaints(Some(given::<bool>()));
}

async fn proto_rest_destinations() {
    use proto::rest::destinations::{
        AddedTax, AddedTaxBuilder, DESTINATIONS_MAX, DestinationRate, DestinationRateBuilder,
    };
    let _: Option<String> = given::<DestinationRate>().reduced_tax_percent;
    let _: bool = given::<DestinationRate>().shipping_untaxed;
    let _: Option<proto::rest::Money> = given::<DestinationRate>().free_from;
    DestinationRate::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    DestinationRate::builder().maybe_shipping_untaxed(Some(given::<bool>()));
    DestinationRate::builder().maybe_free_from(Some(given::<proto::rest::Money>()));
}

async fn proto_rest_drop_warnings() {
    use proto::rest::drop_warnings::{
        NO_TIME_FOR_RUNNERS_UP, PICKUP_SLOT_OVER, SHIPS_BY_PAST, is_day_past, is_slot_over, lacks_time_for_runners_up,
        seconds_to_pay,
    };
    let _: &str = NO_TIME_FOR_RUNNERS_UP;
    let _: &str = SHIPS_BY_PAST;
    let _: &str = PICKUP_SLOT_OVER;
    let _: u32 = seconds_to_pay(given::<Option<u32>>(), given::<u32>());
    let _: bool = lacks_time_for_runners_up(given::<i64>(), given::<i64>(), given::<u32>());
    let _: bool = is_day_past(given::<u32>(), given::<i64>());
    let _: bool = is_slot_over(given::<i64>(), given::<i64>());
}

async fn proto_rest_earnings() {
    use proto::rest::earnings::{
        Balance, BalanceBuilder, Earnings, EarningsBuilder, EarningsTotals, EarningsTotalsBuilder, NewPayout, OfMonth,
        OfQuarter, Payout, PayoutBuilder, signed_decimal,
    };
    let _: Option<Vec<proto::rest::journal::TaxReport>> = given::<Earnings>().taxes;
    let _: bool = given::<Earnings>().period_closed;
    let _: Option<String> = given::<Earnings>().time_zone;
    let _: Option<String> = given::<Earnings>().today;
    Earnings::builder().maybe_taxes(Some(given::<Vec<proto::rest::journal::TaxReport>>()));
    Earnings::builder().maybe_period_closed(Some(given::<bool>()));
    Earnings::builder().maybe_time_zone(Some(given::<String>()));
    Earnings::builder().maybe_today(Some(given::<String>()));
    let _: Option<String> = given::<OfMonth>().quarter;
    let _: OfMonth = OfMonth::whole_quarter(given::<&str>());
}

async fn proto_rest_items() {
    use proto::rest::items::{
        AdditionalPostage, AdditionalPostageBuilder, BlockedItem, BlockedItemBuilder, ITEMS_MAX, ItemChange,
        ItemChangeBuilder, ItemDetails, ItemDetailsBuilder, ItemSummary, ItemSummaryBuilder, NewDropItem,
        NewDropItemBuilder, NewDropItems, ShippingRate, ShippingRateBuilder, TITLE_MAX, TaxClass,
    };
    match given::<TaxClass>() {
        TaxClass::Standard { .. }
        | TaxClass::Reduced { .. }
        | TaxClass::Untaxed { .. }
        | TaxClass::Unknown { .. }
        | _ => {}
    }
    let _: bool = TaxClass::is_standard(given::<&TaxClass>());
    let _: &'static str = TaxClass::as_str(given::<TaxClass>());
    let _: Option<TaxClass> = TaxClass::named(given::<&str>());
    implements!(TaxClass: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<u64> = given::<NewDropItem>().from_shelf;
    let _: bool = given::<NewDropItem>().corrects_price;
    let _: Option<TaxClass> = given::<NewDropItem>().tax_class;
    NewDropItem::builder().maybe_from_shelf(Some(given::<u64>()));
    NewDropItem::builder().maybe_corrects_price(Some(given::<bool>()));
    NewDropItem::builder().maybe_tax_class(Some(given::<TaxClass>()));
    let _: bool = given::<NewDropItems>().to_shelf;
    let _: bool = given::<ItemChange>().this_drop_only;
    let _: Option<u64> = given::<ItemChange>().from_shelf;
    let _: Option<bool> = given::<ItemChange>().waitlist_open;
    let _: Option<TaxClass> = given::<ItemChange>().tax_class;
    let _: Option<proto::rest::Money> = given::<ItemChange>().postage;
    let _: bool = given::<ItemChange>().usual_postage;
    ItemChange::builder().maybe_this_drop_only(Some(given::<bool>()));
    ItemChange::builder().maybe_from_shelf(Some(given::<u64>()));
    ItemChange::builder().maybe_waitlist_open(Some(given::<bool>()));
    ItemChange::builder().maybe_tax_class(Some(given::<TaxClass>()));
    ItemChange::builder().maybe_postage(Some(given::<proto::rest::Money>()));
    ItemChange::builder().maybe_usual_postage(Some(given::<bool>()));
    let _: String = given::<BlockedItem>().sku;
    let _: bool = given::<BlockedItem>().unpaid_offers;
    let _: bool = given::<BlockedItem>().on_sale;
    let _: bool = given::<BlockedItem>().waitlist_open;
    let _: BlockedItem = BlockedItem::builder()
        .sku(given::<String>())
        .unpaid_offers(given::<bool>())
        .on_sale(given::<bool>())
        .waitlist_open(given::<bool>())
        .build();
    implements!(BlockedItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: TaxClass = given::<ItemDetails>().tax_class;
    ItemDetails::builder().maybe_tax_class(Some(given::<TaxClass>()));
    let _: Option<String> = given::<ShippingRate>().reduced_tax_percent;
    let _: bool = given::<ShippingRate>().shipping_untaxed;
    let _: Option<proto::rest::Money> = given::<ShippingRate>().free_from;
    ShippingRate::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    ShippingRate::builder().maybe_shipping_untaxed(Some(given::<bool>()));
    ShippingRate::builder().maybe_free_from(Some(given::<proto::rest::Money>()));
}

async fn proto_rest_journal() {
    use proto::rest::journal::{
        JournalEntry, JournalEntryBuilder, JournalTax, JournalTaxBuilder, TaxReport, TaxReportBuilder,
    };
    let _: String = given::<JournalEntry>().number;
    let _: String = given::<JournalEntry>().date;
    let _: String = given::<JournalEntry>().recorded_at;
    let _: String = given::<JournalEntry>().kind;
    let _: Option<String> = given::<JournalEntry>().receipt;
    let _: Option<String> = given::<JournalEntry>().credit_note;
    let _: String = given::<JournalEntry>().order_id;
    let _: String = given::<JournalEntry>().reference;
    let _: String = given::<JournalEntry>().currency;
    let _: bool = given::<JournalEntry>().livemode;
    let _: i64 = given::<JournalEntry>().gross;
    let _: Vec<JournalTax> = given::<JournalEntry>().taxes;
    let _: i64 = given::<JournalEntry>().fee;
    let _: i64 = given::<JournalEntry>().earnings;
    let _: i64 = given::<JournalEntry>().paid_directly;
    JournalEntry::builder().maybe_receipt(Some(given::<String>()));
    JournalEntry::builder().maybe_credit_note(Some(given::<String>()));
    let _: JournalEntry = JournalEntry::builder()
        .number(given::<String>())
        .date(given::<String>())
        .recorded_at(given::<String>())
        .kind(given::<String>())
        .order_id(given::<String>())
        .reference(given::<String>())
        .currency(given::<String>())
        .livemode(given::<bool>())
        .gross(given::<i64>())
        .taxes(given::<Vec<JournalTax>>())
        .fee(given::<i64>())
        .earnings(given::<i64>())
        .paid_directly(given::<i64>())
        .build();
    implements!(JournalEntry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<JournalTax>().country;
    let _: Option<String> = given::<JournalTax>().region;
    let _: String = given::<JournalTax>().percent;
    let _: i64 = given::<JournalTax>().net;
    let _: i64 = given::<JournalTax>().tax;
    JournalTax::builder().maybe_country(Some(given::<String>()));
    JournalTax::builder().maybe_region(Some(given::<String>()));
    let _: JournalTax =
        JournalTax::builder().percent(given::<String>()).net(given::<i64>()).tax(given::<i64>()).build();
    implements!(JournalTax: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<TaxReport>().currency;
    let _: bool = given::<TaxReport>().livemode;
    let _: Vec<JournalTax> = given::<TaxReport>().rates;
    let _: i64 = given::<TaxReport>().net;
    let _: i64 = given::<TaxReport>().tax;
    let _: TaxReport = TaxReport::builder()
        .currency(given::<String>())
        .livemode(given::<bool>())
        .rates(given::<Vec<JournalTax>>())
        .net(given::<i64>())
        .tax(given::<i64>())
        .build();
    implements!(TaxReport: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_look() {
    use proto::rest::look::{Banner, ChangeLook, ChangeLookBuilder, Look, Style};
    match given::<Style>() {
        Style::Gallery { .. } | Style::Market { .. } | Style::Bold { .. } => {}
    }
    let _: [Style; 3] = Style::ALL;
    let _: &'static str = Style::as_str(given::<Style>());
    let _: Option<Style> = Style::named(given::<&str>());
    implements!(Style: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: Style = given::<Look>().style;
    let _: Option<proto::palette::Colour> = given::<Look>().colour;
    let _: Option<Banner> = given::<Look>().banner;
    let _: Look = Look::new(given::<Style>(), given::<Option<proto::palette::Colour>>(), given::<Option<Banner>>());
    let _: proto::palette::Palette =
        Look::palette(given::<&Look>(), given::<proto::palette::Scheme>(), given::<proto::palette::Colour>());
    implements!(Look: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: String = given::<Banner>().picture_id;
    let _: u32 = given::<Banner>().width;
    let _: u32 = given::<Banner>().height;
    let _: Banner = Banner::new(given::<String>(), given::<u32>(), given::<u32>());
    let _: String = Banner::path(given::<&Banner>(), given::<u32>());
    let _: bool = Banner::can_be_cropped(given::<&Banner>());
    implements!(Banner: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: Option<Style> = given::<ChangeLook>().style;
    let _: Option<String> = given::<ChangeLook>().colour;
    let _: Option<String> = given::<ChangeLook>().banner;
    ChangeLook::builder().maybe_style(Some(given::<Style>()));
    ChangeLook::builder().maybe_colour(Some(given::<String>()));
    ChangeLook::builder().maybe_banner(Some(given::<String>()));
    let _: ChangeLook = ChangeLook::builder().build();
    implements!(ChangeLook: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_messaging() {
    use proto::rest::messaging::{
        AdminMail, AlertCounts, AnswerInvitation, Channels, EmailStatus, Invitation, InvitationCounts, InvitationError,
        InvitePeople, ListMail, MailRequest, MailState, MailTested, MailingList, NewPassword, OutboxMail,
        PeopleInvited, PushDevice, PushKey, PushKeys, PushSubscription, PushTest, SignInByCode, TestMail,
    };
    let _: Vec<String> = given::<EmailStatus>().unsubscribed_from;
    let _: bool = given::<EmailStatus>().news_suppressed;
    match given::<MailingList>() {
        MailingList::All { .. } | MailingList::Creator { .. } | MailingList::Draws { .. } | _ => {}
    }
    MailingList::Creator { 0: given::<&str>() };
    let _: String = MailingList::token(given::<MailingList>(), given::<&str>());
    let _: (&str, MailingList) = MailingList::split(given::<&str>());
    implements!(MailingList: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
}

async fn proto_rest_models() {
    use proto::rest::models::{
        ChangeDrop, ChangeDropBuilder, ChangeOrder, ChangeProduct, ChangeProductBuilder, Creator, CreatorBuilder, Drop,
        DropBuilder, NewDrop, NewDropBuilder, NewOrder, NewOrderBuilder, NewOrderShipment, NewOrderShipmentBuilder,
        NewParcel, NewParcelBuilder, NewProduct, NewProductBuilder, NewVariant, NewVariantBuilder, Order, OrderBuilder,
        Parcel, ParcelBuilder, Product, ProductBuilder, Receipt, ReceiptBuilder, ShipParcels, Shipment,
        ShipmentBuilder, ShippingAddress, ShippingAddressBuilder, Variant, VariantBuilder,
    };
    let _: String = given::<Creator>().id;
    let _: String = given::<Creator>().display_name;
    let _: u64 = given::<Creator>().follower_count;
    let _: String = given::<Creator>().created_at;
    let _: Option<String> = given::<Creator>().text;
    let _: Vec<String> = given::<Creator>().links;
    let _: Option<String> = given::<Creator>().picture;
    let _: Vec<String> = given::<Creator>().sites;
    let _: proto::rest::look::Look = given::<Creator>().look;
    Creator::builder().maybe_text(Some(given::<String>()));
    Creator::builder().maybe_links(Some(given::<Vec<String>>()));
    Creator::builder().maybe_picture(Some(given::<String>()));
    Creator::builder().maybe_sites(Some(given::<Vec<String>>()));
    Creator::builder().maybe_look(Some(given::<proto::rest::look::Look>()));
    let _: Creator = Creator::builder()
        .id(given::<String>())
        .display_name(given::<String>())
        .follower_count(given::<u64>())
        .created_at(given::<String>())
        .build();
    implements!(Creator: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ChangeDrop>().draw_at;
    let _: Option<bool> = given::<ChangeDrop>().this_drop_only;
    let _: Option<String> = given::<ChangeDrop>().message_product_id;
    let _: Option<String> = given::<ChangeDrop>().reduced_tax_percent;
    let _: Option<Vec<String>> = given::<ChangeDrop>().payment_methods;
    let _: Option<bool> = given::<ChangeDrop>().methods_despite_card_limit;
    ChangeDrop::builder().maybe_draw_at(Some(given::<String>()));
    ChangeDrop::builder().maybe_this_drop_only(Some(given::<bool>()));
    ChangeDrop::builder().maybe_message_product_id(Some(given::<String>()));
    ChangeDrop::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    ChangeDrop::builder().maybe_payment_methods(Some(given::<Vec<String>>()));
    ChangeDrop::builder().maybe_methods_despite_card_limit(Some(given::<bool>()));
    let _: Option<String> = given::<Drop>().message_product_id;
    let _: Option<String> = given::<Drop>().reduced_tax_percent;
    let _: Option<proto::rest::Money> = given::<Drop>().base_postage;
    let _: Option<String> = given::<Drop>().series_id;
    let _: Vec<proto::rest::items::BlockedItem> = given::<Drop>().blocked_items;
    let _: Option<Vec<String>> = given::<Drop>().payment_methods;
    let _: Option<bool> = given::<Drop>().methods_despite_card_limit;
    let _: Vec<String> = given::<Drop>().warnings;
    Drop::builder().maybe_message_product_id(Some(given::<String>()));
    Drop::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    Drop::builder().maybe_base_postage(Some(given::<proto::rest::Money>()));
    Drop::builder().maybe_series_id(Some(given::<String>()));
    Drop::builder().maybe_blocked_items(Some(given::<Vec<proto::rest::items::BlockedItem>>()));
    Drop::builder().maybe_payment_methods(Some(given::<Vec<String>>()));
    Drop::builder().maybe_methods_despite_card_limit(Some(given::<bool>()));
    Drop::builder().maybe_warnings(Some(given::<Vec<String>>()));
    let _: Option<u64> = given::<NewDrop>().from_shelf;
    let _: Option<String> = given::<NewDrop>().message_product_id;
    let _: Option<String> = given::<NewDrop>().reduced_tax_percent;
    let _: Option<Vec<String>> = given::<NewDrop>().payment_methods;
    let _: Option<bool> = given::<NewDrop>().methods_despite_card_limit;
    let _: Option<String> = given::<NewDrop>().repeats;
    let _: Option<bool> = given::<NewDrop>().fresh;
    let _: Option<Vec<String>> = given::<NewDrop>().fresh_products;
    NewDrop::builder().maybe_from_shelf(Some(given::<u64>()));
    NewDrop::builder().maybe_message_product_id(Some(given::<String>()));
    NewDrop::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    NewDrop::builder().maybe_payment_methods(Some(given::<Vec<String>>()));
    NewDrop::builder().maybe_methods_despite_card_limit(Some(given::<bool>()));
    NewDrop::builder().maybe_repeats(Some(given::<String>()));
    NewDrop::builder().maybe_fresh(Some(given::<bool>()));
    NewDrop::builder().maybe_fresh_products(Some(given::<Vec<String>>()));
    let _: Option<Box<proto::rest::bills::Bill>> = given::<Order>().bill;
    let _: Option<proto::rest::payment_methods::PaymentMethod> = given::<Order>().payment_method;
    let _: Option<bool> = given::<Order>().paid_late;
    let _: Vec<proto::rest::payment_methods::LateCharge> = given::<Order>().late_charges;
    Order::builder().maybe_bill(Some(given::<Box<proto::rest::bills::Bill>>()));
    Order::builder().maybe_payment_method(Some(given::<proto::rest::payment_methods::PaymentMethod>()));
    Order::builder().maybe_paid_late(Some(given::<bool>()));
    Order::builder().maybe_late_charges(Some(given::<Vec<proto::rest::payment_methods::LateCharge>>()));
    let _: Option<u32> = given::<Parcel>().revision;
    Parcel::builder().maybe_revision(Some(given::<u32>()));
    let _: Option<u64> = given::<NewProduct>().on_shelf;
    NewProduct::builder().maybe_on_shelf(Some(given::<u64>()));
    let _: Option<u64> = given::<NewVariant>().on_shelf;
    NewVariant::builder().maybe_on_shelf(Some(given::<u64>()));
    let _: proto::rest::items::TaxClass = given::<Product>().tax_class;
    let _: Option<proto::rest::shelf::Shelf> = given::<Product>().shelf;
    Product::builder().maybe_tax_class(Some(given::<proto::rest::items::TaxClass>()));
    Product::builder().maybe_shelf(Some(given::<proto::rest::shelf::Shelf>()));
    let _: Option<String> = given::<Receipt>().number;
    let _: Option<String> = given::<Receipt>().date;
    let _: Option<proto::rest::payment_methods::PaymentMethod> = given::<Receipt>().payment_method;
    let _: Option<proto::rest::bills::Bill> = given::<Receipt>().bill;
    let _: Option<Vec<proto::rest::lines::OrderLine>> = given::<Receipt>().paid_lines;
    let _: Vec<proto::rest::bills::CreditNote> = given::<Receipt>().credit_notes;
    let _: Vec<proto::rest::bills::ReceiptCorrection> = given::<Receipt>().corrections;
    let _: Vec<proto::rest::swaps::Swap> = given::<Receipt>().swaps;
    let _: Option<proto::rest::bills::FormerPlace> = given::<Receipt>().former_place;
    Receipt::builder().maybe_number(Some(given::<String>()));
    Receipt::builder().maybe_date(Some(given::<String>()));
    Receipt::builder().maybe_payment_method(Some(given::<proto::rest::payment_methods::PaymentMethod>()));
    Receipt::builder().maybe_bill(Some(given::<proto::rest::bills::Bill>()));
    Receipt::builder().maybe_paid_lines(Some(given::<Vec<proto::rest::lines::OrderLine>>()));
    Receipt::builder().maybe_credit_notes(Some(given::<Vec<proto::rest::bills::CreditNote>>()));
    Receipt::builder().maybe_corrections(Some(given::<Vec<proto::rest::bills::ReceiptCorrection>>()));
    Receipt::builder().maybe_swaps(Some(given::<Vec<proto::rest::swaps::Swap>>()));
    Receipt::builder().maybe_former_place(Some(given::<proto::rest::bills::FormerPlace>()));
    let _: &[proto::rest::lines::OrderLine] = Receipt::lines_as_paid(given::<&Receipt>());
    let _: String = given::<NewParcel>().order_id;
    let _: String = given::<NewParcel>().carrier;
    let _: Option<String> = given::<NewParcel>().number;
    let _: Option<String> = given::<NewParcel>().link;
    let _: Option<u32> = given::<NewParcel>().revision;
    NewParcel::builder().maybe_number(Some(given::<String>()));
    NewParcel::builder().maybe_link(Some(given::<String>()));
    NewParcel::builder().maybe_revision(Some(given::<u32>()));
    let _: NewParcel = NewParcel::builder().order_id(given::<String>()).carrier(given::<String>()).build();
    implements!(NewParcel: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<NewParcel> = given::<ShipParcels>().parcels;
    let _: bool = given::<ShipParcels>().dry_run;
    let _: ShipParcels = ShipParcels::new(given::<Vec<NewParcel>>());
    implements!(ShipParcels: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_operations() {
    use proto::rest::operations::{
        AddDropItems, AddPasskey, AddPushSubscription, AnswerInvitation, ApplyProductBatch, ApplyToSell, BeginDrain,
        BeginPictureUpload, Body, CancelDrop, CancelOrder, CancelPayment, ChangeEmail, ChangePassword, ChangeSeries,
        ChangeShelf, CheckFollowing, CheckLiveness, CheckReadiness, CloseAccount, CloseAnyAccount,
        CompletePictureUpload, ConfirmApp, ConfirmEmailChange, ConfirmTime, CorrectAddress, CorrectAnyEmail,
        CorrectEmail, CorrectRates, CorrectShipment, CountInvitations, CreateAbuseReport, CreateAccount,
        CreateAnyAccount, CreateApiKey, CreateAppSecret, CreateDrop, CreateGuest, CreateNewPasskeyChallenge,
        CreateOrder, CreatePasskeyChallenge, CreateProduct, CreateRefund, CreateWebhookEndpoint,
        CreateWithdrawalNotice, DecideAbuseReport, DecideApplication, DecideSandboxBankPayment, Definition, DelayDrop,
        DeleteWebhookEndpoint, DisableAccount, DismissRestoreNotice, DisownAccount, DuplicateDrop, EditDrop, EditLook,
        EditMe, EditOrder, EditProduct, EditWebhookEndpoint, EnableAccount, EndCurrentSession, EndDrain, EndDrop,
        EndSession, EnterDraw, EnterDrop, EnterWaitlist, ExportCreatorEarnings, ExportCreatorJournal,
        ExportCreatorTaxes, ExportCustomers, ExportDropOrders, ExportEarnings, ExportFollowers, ExportOrdersToShip,
        ExportOwnEarnings, ExportOwnJournal, ExportOwnTaxes, ExportParcels, ExportSales, FindCreatorLink, FindOrder,
        FindOrdersByReference, FindProductLink, Follow, HandInBeacon, ImportAccounts, ImportFollowers, InvitePeople,
        JoinWaitlist, LeaveDraw, LeaveWaitlist, ListAbuseReports, ListAccountOrders, ListAccounts, ListApiKeys,
        ListApplications, ListArchive, ListAuditRecords, ListConnectedAccounts, ListCreatorJournal, ListCreatorPayouts,
        ListCustomers, ListDeliveries, ListDropOrders, ListDropPaymentMethods, ListDrops, ListEarnings,
        ListEmailShares, ListEvents, ListFollowedProducts, ListFollowerDetails, ListFollowers, ListFollowing,
        ListGatewayCharges, ListInbox, ListLinks, ListMail, ListMessages, ListNodes, ListNotifications,
        ListOpenPayments, ListOrderPickupSlots, ListOrderShipments, ListOwnDrops, ListOwnFollowers, ListOwnJournal,
        ListOwnOrders, ListOwnPaymentMethods, ListOwnPayouts, ListOwnProducts, ListOwnSharedAddresses,
        ListOwnTakedowns, ListParcels, ListPayments, ListPickups, ListProducts, ListPushSubscriptions,
        ListRehearsedPayments, ListSaleChanges, ListSales, ListSandboxLedger, ListSessions, ListSharedAddresses,
        ListShelves, ListShipments, ListSigningKeys, ListTakedowns, ListWebhookEndpoints, MarkCollected, MarkNoShow,
        MarkNotificationsRead, Operation, PauseDrop, PayOrder, PlaceOrder, PromoteNode, QuoteAddress, QuoteRates,
        QuoteRefund, Raw, ReadAbuseReport, ReadAnyAccount, ReadApplication, ReadCart, ReadChannels, ReadCluster,
        ReadClusterHealth, ReadCreator, ReadCreatorEarnings, ReadCreatorPayments, ReadCreatorWithLook,
        ReadDetailedStats, ReadDoctorReport, ReadDraw, ReadDrawEntry, ReadDrop, ReadDropAlerts, ReadDropCalendar,
        ReadDropDefaults, ReadDropStats, ReadEcho, ReadEmailStatus, ReadEmailVerification, ReadEntry,
        ReadFollowedStorefront, ReadFollower, ReadFollowerHistory, ReadHandle, ReadInvitation, ReadInvitationDelivery,
        ReadJwks, ReadLatePurchase, ReadLatestAddress, ReadLedger, ReadLook, ReadMe, ReadMessage, ReadMessageReach,
        ReadMetrics, ReadNodeStatus, ReadNotificationPreferences, ReadOpenApiDocument, ReadOrder, ReadOrderAddress,
        ReadOrderBill, ReadOrderNames, ReadOrderPickup, ReadOrderReceipt, ReadOutbox, ReadOwnApplication, ReadOwnData,
        ReadOwnEarnings, ReadPaymentReturn, ReadPicture, ReadProblemDocs, ReadProduct, ReadProfile, ReadPushKey,
        ReadReceipt, ReadSale, ReadSalesSummary, ReadSandboxBankPayment, ReadSellerAlerts, ReadSellerDetails,
        ReadSellerPayments, ReadSeries, ReadSignInMethods, ReadSites, ReadStateHash, ReadStatementKey, ReadStorefront,
        ReadTakedown, ReadWaitingRoom, ReadWaitlistEntry, ReadWaitlistPlace, ReadWebhookEndpoint, ReadWithdrawalNotice,
        ReceiveConnectEvent, ReceiveMailEvents, ReceiveStripeEvent, RecordDropShipments, RecordOutsideRefund,
        RecordPayout, RecordShipment, RecordShipments, RefreshSellerPayments, RefreshSession, RefundOrder,
        RefundOrders, RefundSales, RemoveAnySecondFactor, RemovePasskey, RemovePassword, RemovePushSubscriptions,
        RemoveSecondFactor, RenewCertificate, ReportBounces, Request, RequestEmailVerification, RequestPasswordReset,
        RequestSecondFactorReset, RequestSignInCode, RequireSecondFactor, ResendDelivery, ResendMail, ResetPassword,
        ResetSecondFactor, RestockDrop, RestoreTakedown, ResumeDrop, ResumeInvitations, RetireProduct, RetryRefunds,
        ReviewSandboxAccount, RevokeApiKey, RevokeCertificates, RevokeSigningKey, RevokeWithdrawalNotice,
        RotateSigningKey, RotateWebhookSecret, RunPaymentsSelfTest, SearchCatalog, SearchProducts, SendMessage,
        SetChannels, SetCreatorFee, SetDropDefaults, SetHandle, SetNotificationPreferences, SetOrderAddress,
        SetOrderLine, SetOrderPickup, SetPassword, SetProfile, SetRole, SetSellerAlerts, SetSellerDetails, SetSites,
        SettlePayment, ShareEmail, ShipOrder, ShipOrders, ShipParcels, SignIn, SignInByCode, SignInByPasskey,
        SignInBySecondFactor, SignOutAccount, SignOutEverywhere, SignSoldOut, StartOnboarding, StartPayment,
        StopMessage, StopSharingEmail, StreamDropEvents, StreamOwnEvents, SuggestProducts, SwapItem, TakeDown,
        TestMail, TestPushSubscriptions, TraceRequest, TransferLeadership, UndoCollected, UndoEmailChange, UndoNoShow,
        UndoShipment, Unfollow, UnlockDrop, Unsubscribe, UploadPicture, VerifyEmail, VoidPayout, WaitForPicks,
        WithdrawUnits,
    };
    let _: DismissRestoreNotice = DismissRestoreNotice::new();
    implements!(DismissRestoreNotice: Operation<Response = ()> + Send + Sync);
    let _: String = given::<ReadCreatorWithLook>().id;
    let _: ReadCreatorWithLook = ReadCreatorWithLook::new(given::<&str>());
    implements!(ReadCreatorWithLook: Operation<Response = proto::rest::models::Creator> + Send + Sync);
    let _: ReadLook = ReadLook::new();
    implements!(ReadLook: Operation<Response = proto::rest::look::Look> + Send + Sync);
    let _: proto::rest::look::ChangeLook = given::<EditLook>().body;
    let _: EditLook = EditLook::new(given::<proto::rest::look::ChangeLook>());
    implements!(EditLook: Operation<Response = proto::rest::look::Look> + Send + Sync);
    let _: String = given::<RecordDropShipments>().id;
    let _: proto::rest::models::ShipParcels = given::<RecordDropShipments>().body;
    let _: RecordDropShipments = RecordDropShipments::new(given::<&str>(), given::<proto::rest::models::ShipParcels>());
    implements!(RecordDropShipments: Operation<Response = proto::rest::delivery::ParcelsShipped> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOwnJournal>().query;
    let _: proto::rest::earnings::OfMonth = given::<ListOwnJournal>().extra_query;
    let _: ListOwnJournal = ListOwnJournal::new();
    let _: ListOwnJournal = ListOwnJournal::with_query(given::<ListOwnJournal>(), given::<proto::rest::list::Page>());
    let _: ListOwnJournal =
        ListOwnJournal::with_extra_query(given::<ListOwnJournal>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ListOwnJournal: Operation<Response = proto::rest::list::List<proto::rest::journal::JournalEntry>> + Send + Sync);
    let _: proto::rest::earnings::OfMonth = given::<ExportOwnJournal>().query;
    let _: ExportOwnJournal = ExportOwnJournal::new();
    let _: ExportOwnJournal =
        ExportOwnJournal::with_query(given::<ExportOwnJournal>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ExportOwnJournal: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::earnings::OfMonth = given::<ExportOwnTaxes>().query;
    let _: ExportOwnTaxes = ExportOwnTaxes::new();
    let _: ExportOwnTaxes =
        ExportOwnTaxes::with_query(given::<ExportOwnTaxes>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ExportOwnTaxes: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ListCreatorJournal>().id;
    let _: proto::rest::list::Page = given::<ListCreatorJournal>().query;
    let _: proto::rest::earnings::OfMonth = given::<ListCreatorJournal>().extra_query;
    let _: ListCreatorJournal = ListCreatorJournal::new(given::<&str>());
    let _: ListCreatorJournal =
        ListCreatorJournal::with_query(given::<ListCreatorJournal>(), given::<proto::rest::list::Page>());
    let _: ListCreatorJournal =
        ListCreatorJournal::with_extra_query(given::<ListCreatorJournal>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ListCreatorJournal: Operation<Response = proto::rest::list::List<proto::rest::journal::JournalEntry>> + Send + Sync);
    let _: String = given::<ExportCreatorJournal>().id;
    let _: proto::rest::earnings::OfMonth = given::<ExportCreatorJournal>().query;
    let _: ExportCreatorJournal = ExportCreatorJournal::new(given::<&str>());
    let _: ExportCreatorJournal =
        ExportCreatorJournal::with_query(given::<ExportCreatorJournal>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ExportCreatorJournal: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ExportCreatorTaxes>().id;
    let _: proto::rest::earnings::OfMonth = given::<ExportCreatorTaxes>().query;
    let _: ExportCreatorTaxes = ExportCreatorTaxes::new(given::<&str>());
    let _: ExportCreatorTaxes =
        ExportCreatorTaxes::with_query(given::<ExportCreatorTaxes>(), given::<proto::rest::earnings::OfMonth>());
    implements!(ExportCreatorTaxes: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<StartPayment>().id;
    let _: proto::rest::orders::HowToPay = given::<StartPayment>().query;
    let _: proto::rest::orders::ExpectedAmount = given::<StartPayment>().extra_query;
    let _: proto::rest::payment_methods::NewPayment = given::<StartPayment>().body;
    let _: StartPayment = StartPayment::new(given::<&str>(), given::<proto::rest::payment_methods::NewPayment>());
    let _: StartPayment = StartPayment::with_query(given::<StartPayment>(), given::<proto::rest::orders::HowToPay>());
    let _: StartPayment =
        StartPayment::with_extra_query(given::<StartPayment>(), given::<proto::rest::orders::ExpectedAmount>());
    implements!(StartPayment: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<CancelPayment>().id;
    let _: CancelPayment = CancelPayment::new(given::<&str>());
    implements!(CancelPayment: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<ReadPaymentReturn>().id;
    let _: String = given::<ReadPaymentReturn>().token;
    let _: ReadPaymentReturn = ReadPaymentReturn::new(given::<&str>(), given::<&str>());
    implements!(ReadPaymentReturn: Operation<Response = proto::rest::payment_methods::PaymentReturn> + Send + Sync);
    let _: String = given::<ListDropPaymentMethods>().id;
    let _: proto::rest::payment_methods::MethodsForAmount = given::<ListDropPaymentMethods>().query;
    let _: ListDropPaymentMethods = ListDropPaymentMethods::new(given::<&str>());
    let _: ListDropPaymentMethods = ListDropPaymentMethods::with_query(
        given::<ListDropPaymentMethods>(),
        given::<proto::rest::payment_methods::MethodsForAmount>(),
    );
    implements!(ListDropPaymentMethods: Operation<Response = proto::rest::list::List<proto::rest::payment_methods::PaymentMethod>> + Send + Sync);
    let _: proto::rest::payment_methods::MethodsForCurrency = given::<ListOwnPaymentMethods>().query;
    let _: ListOwnPaymentMethods =
        ListOwnPaymentMethods::new(given::<proto::rest::payment_methods::MethodsForCurrency>());
    implements!(ListOwnPaymentMethods: Operation<Response = proto::rest::list::List<proto::rest::payment_methods::PaymentMethod>> + Send + Sync);
    let _: String = given::<ReadSandboxBankPayment>().id;
    let _: ReadSandboxBankPayment = ReadSandboxBankPayment::new(given::<&str>());
    implements!(ReadSandboxBankPayment: Operation<Response = proto::rest::payment_methods::SandboxBankPayment> + Send + Sync);
    let _: String = given::<DecideSandboxBankPayment>().id;
    let _: proto::rest::payment_methods::SandboxBankDecision = given::<DecideSandboxBankPayment>().body;
    let _: DecideSandboxBankPayment =
        DecideSandboxBankPayment::new(given::<&str>(), given::<proto::rest::payment_methods::SandboxBankDecision>());
    implements!(DecideSandboxBankPayment: Operation<Response = proto::rest::payment_methods::SandboxBankPayment> + Send + Sync);
    let _: proto::rest::shelf::ShelfQuery = given::<ListShelves>().query;
    let _: ListShelves = ListShelves::new();
    let _: ListShelves = ListShelves::with_query(given::<ListShelves>(), given::<proto::rest::shelf::ShelfQuery>());
    implements!(ListShelves: Operation<Response = proto::rest::shelf::Shelves> + Send + Sync);
    let _: String = given::<ChangeShelf>().id;
    let _: proto::rest::shelf::ShelfChange = given::<ChangeShelf>().body;
    let _: ChangeShelf = ChangeShelf::new(given::<&str>(), given::<proto::rest::shelf::ShelfChange>());
    implements!(ChangeShelf: Operation<Response = proto::rest::shelf::Shelf> + Send + Sync);
    let _: String = given::<ReadSeries>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadSeries>().query;
    let _: ReadSeries = ReadSeries::new(given::<&str>());
    let _: ReadSeries = ReadSeries::with_query(given::<ReadSeries>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadSeries: Operation<Response = proto::rest::series::Series> + Send + Sync);
    let _: String = given::<ChangeSeries>().id;
    let _: proto::rest::series::SeriesChange = given::<ChangeSeries>().body;
    let _: ChangeSeries = ChangeSeries::new(given::<&str>(), given::<proto::rest::series::SeriesChange>());
    implements!(ChangeSeries: Operation<Response = proto::rest::series::Series> + Send + Sync);
    let _: String = given::<ReadOrderBill>().id;
    let _: proto::rest::bills::ReadBill = given::<ReadOrderBill>().query;
    let _: ReadOrderBill = ReadOrderBill::new(given::<&str>());
    let _: ReadOrderBill = ReadOrderBill::with_query(given::<ReadOrderBill>(), given::<proto::rest::bills::ReadBill>());
    implements!(ReadOrderBill: Operation<Response = proto::rest::bills::Bill> + Send + Sync);
    let _: String = given::<QuoteAddress>().id;
    let _: proto::rest::models::ShippingAddress = given::<QuoteAddress>().body;
    let _: QuoteAddress = QuoteAddress::new(given::<&str>(), given::<proto::rest::models::ShippingAddress>());
    implements!(QuoteAddress: Operation<Response = proto::rest::address_changes::AddressQuote> + Send + Sync);
    let _: proto::rest::address_changes::AcceptDifference = given::<CorrectAddress>().query;
    let _: CorrectAddress = CorrectAddress::with_query(
        given::<CorrectAddress>(),
        given::<proto::rest::address_changes::AcceptDifference>(),
    );
    let _: String = given::<QuoteRates>().id;
    let _: QuoteRates = QuoteRates::new(given::<&str>());
    implements!(QuoteRates: Operation<Response = proto::rest::address_changes::AddressQuote> + Send + Sync);
    let _: String = given::<CorrectRates>().id;
    let _: proto::rest::address_changes::AcceptDifference = given::<CorrectRates>().query;
    let _: CorrectRates = CorrectRates::new(given::<&str>());
    let _: CorrectRates =
        CorrectRates::with_query(given::<CorrectRates>(), given::<proto::rest::address_changes::AcceptDifference>());
    implements!(CorrectRates: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: proto::rest::models::ShipParcels = given::<RecordShipments>().body;
    let _: RecordShipments = RecordShipments::new(given::<proto::rest::models::ShipParcels>());
    implements!(RecordShipments: Operation<Response = proto::rest::delivery::ParcelsShipped> + Send + Sync);
    let _: String = given::<RetryRefunds>().id;
    let _: RetryRefunds = RetryRefunds::new(given::<&str>());
    implements!(RetryRefunds: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<SettlePayment>().id;
    let _: proto::rest::payments::PaymentSettlement = given::<SettlePayment>().body;
    let _: SettlePayment = SettlePayment::new(given::<&str>(), given::<proto::rest::payments::PaymentSettlement>());
    implements!(SettlePayment: Operation<Response = proto::rest::models::Order> + Send + Sync);
}

async fn proto_rest_payment_methods() {
    use proto::rest::payment_methods::{
        ALL, AMOUNT_OUT_OF_RANGE, CARD, LateCharge, LateChargeBuilder, METHOD_CHANGED, METHOD_NOT_OFFERED,
        MethodsForAmount, MethodsForAmountBuilder, MethodsForCurrency, MethodsForCurrencyBuilder, NOT_APPROVED,
        NewPayment, NewPaymentBuilder, PaymentMethod, PaymentMethodBuilder, PaymentReturn, PaymentReturnBuilder,
        ReturnResult, SandboxBankDecision, SandboxBankDecisionBuilder, SandboxBankPayment, SandboxBankPaymentBuilder,
    };
    let _: &str = CARD;
    let _: &str = ALL;
    let _: &str = NOT_APPROVED;
    let _: &str = METHOD_CHANGED;
    let _: &str = METHOD_NOT_OFFERED;
    let _: &str = AMOUNT_OUT_OF_RANGE;
    let _: String = given::<PaymentMethod>().kind;
    let _: String = given::<PaymentMethod>().name;
    let _: bool = given::<PaymentMethod>().redirects;
    let _: Option<u32> = given::<PaymentMethod>().refund_days;
    PaymentMethod::builder().maybe_refund_days(Some(given::<u32>()));
    let _: PaymentMethod =
        PaymentMethod::builder().kind(given::<String>()).name(given::<String>()).redirects(given::<bool>()).build();
    let _: Option<&str> = PaymentMethod::brand(given::<&PaymentMethod>());
    implements!(PaymentMethod: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<u64> = given::<MethodsForAmount>().amount;
    MethodsForAmount::builder().maybe_amount(Some(given::<u64>()));
    let _: MethodsForAmount = MethodsForAmount::builder().build();
    implements!(MethodsForAmount: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<MethodsForCurrency>().currency;
    let _: MethodsForCurrency = MethodsForCurrency::builder().currency(given::<String>()).build();
    implements!(MethodsForCurrency: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NewPayment>().payment_method;
    let _: Option<String> = given::<NewPayment>().return_url;
    let _: Option<Vec<String>> = given::<NewPayment>().payment_methods;
    NewPayment::builder().maybe_return_url(Some(given::<String>()));
    NewPayment::builder().maybe_payment_methods(Some(given::<Vec<String>>()));
    let _: NewPayment = NewPayment::builder().payment_method(given::<String>()).build();
    implements!(NewPayment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: PaymentMethod = given::<LateCharge>().method;
    let _: proto::rest::Money = given::<LateCharge>().amount;
    let _: bool = given::<LateCharge>().refunded;
    let _: LateCharge = LateCharge::builder()
        .method(given::<PaymentMethod>())
        .amount(given::<proto::rest::Money>())
        .refunded(given::<bool>())
        .build();
    implements!(LateCharge: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<ReturnResult>() {
        ReturnResult::Pending { .. }
        | ReturnResult::Paid { .. }
        | ReturnResult::NotPaid { .. }
        | ReturnResult::Replaced { .. }
        | ReturnResult::Refunding { .. }
        | ReturnResult::Refunded { .. }
        | ReturnResult::Unknown { .. }
        | _ => {}
    }
    implements!(ReturnResult: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: ReturnResult = given::<PaymentReturn>().result;
    let _: PaymentMethod = given::<PaymentReturn>().method;
    let _: Option<String> = given::<PaymentReturn>().creator_id;
    PaymentReturn::builder().maybe_creator_id(Some(given::<String>()));
    let _: PaymentReturn =
        PaymentReturn::builder().result(given::<ReturnResult>()).method(given::<PaymentMethod>()).build();
    implements!(PaymentReturn: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: PaymentMethod = given::<SandboxBankPayment>().method;
    let _: proto::rest::Money = given::<SandboxBankPayment>().amount;
    let _: bool = given::<SandboxBankPayment>().open;
    let _: String = given::<SandboxBankPayment>().return_url;
    let _: SandboxBankPayment = SandboxBankPayment::builder()
        .method(given::<PaymentMethod>())
        .amount(given::<proto::rest::Money>())
        .open(given::<bool>())
        .return_url(given::<String>())
        .build();
    implements!(SandboxBankPayment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: bool = given::<SandboxBankDecision>().approve;
    let _: SandboxBankDecision = SandboxBankDecision::builder().approve(given::<bool>()).build();
    implements!(SandboxBankDecision: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_payments() {
    use proto::rest::payments::{
        ChargeFinding, GatewayCharge, LedgerSums, ListCharges, Movement, MovementKind, PaymentLine, PaymentOutcome,
        PaymentSettlement, PaymentSettlementBuilder, PaymentStage, WebhookTaken,
    };
    let _: PaymentOutcome = given::<PaymentSettlement>().outcome;
    let _: PaymentSettlement = PaymentSettlement::builder().outcome(given::<PaymentOutcome>()).build();
    implements!(PaymentSettlement: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<PaymentOutcome>() {
        PaymentOutcome::Charged { .. }
        | PaymentOutcome::NotCharged { .. }
        | PaymentOutcome::DisputeWon { .. }
        | PaymentOutcome::DisputeLost { .. } => {}
    }
    implements!(PaymentOutcome: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_pickup() {
    use proto::rest::pickup::{
        ItemTotals, ItemTotalsBuilder, OrderPickup, OrderPickupBuilder, Pickup, PickupBuilder, PickupChoice,
        PickupChoiceBuilder, PickupSlot, PickupSlotBuilder, Pickups, PickupsBuilder, PickupsQuery, PickupsQueryBuilder,
        SalePickup, SalePickupBuilder, SlotTotals, SlotTotalsBuilder,
    };
    let _: Option<String> = given::<PickupSlot>().id;
    PickupSlot::builder().maybe_id(Some(given::<String>()));
    let _: bool = PickupSlot::is_too_early_for(given::<&PickupSlot>(), given::<&str>(), given::<&str>());
    let _: Option<bool> = given::<PickupsQuery>().uncollected;
    PickupsQuery::builder().maybe_uncollected(Some(given::<bool>()));
}

async fn proto_rest_planning() {
    use proto::rest::planning::{
        DropDefaults, DropDefaultsBuilder, DuplicateDrop, DuplicateDropBuilder, ListOwnProducts,
        ListOwnProductsBuilder, NewDropDefaults, NewDropDefaultsBuilder, ProductStatus,
    };
    let _: Option<proto::rest::shelf::ShelfPlace> = given::<ListOwnProducts>().place;
    ListOwnProducts::builder().maybe_place(Some(given::<proto::rest::shelf::ShelfPlace>()));
    let _: Option<String> = given::<NewDropDefaults>().reduced_tax_percent;
    let _: Option<Vec<String>> = given::<NewDropDefaults>().payment_methods;
    NewDropDefaults::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    NewDropDefaults::builder().maybe_payment_methods(Some(given::<Vec<String>>()));
    let _: Option<String> = given::<DropDefaults>().reduced_tax_percent;
    let _: Option<Vec<String>> = given::<DropDefaults>().payment_methods;
    DropDefaults::builder().maybe_reduced_tax_percent(Some(given::<String>()));
    DropDefaults::builder().maybe_payment_methods(Some(given::<Vec<String>>()));
    let _: Option<bool> = given::<DuplicateDrop>().once;
    let _: Option<bool> = given::<DuplicateDrop>().fresh;
    DuplicateDrop::builder().maybe_once(Some(given::<bool>()));
    DuplicateDrop::builder().maybe_fresh(Some(given::<bool>()));
}

async fn proto_rest_problem_code() {
    use proto::rest::problem::code::{
        ACCESS_NEEDED, ACCOUNT_CHANGED, ACCOUNT_DISABLED, ADDRESS_REQUIRED, ALREADY_WAITING, AMOUNT_CHANGED,
        BAD_CREDENTIALS, BAD_REQUEST, BAD_SIGNATURE, BEHIND, BODY_TOO_LARGE, CART_FULL, CHANGED_SINCE, DISK_FULL,
        DRAW_CLOSED, DRAW_ONLY, DROP_ENDED, DROP_NOT_OPEN, DROP_PAUSED, EMAIL_NOT_VERIFIED, EMAIL_TAKEN,
        ENTRANTS_FIRST, FORBIDDEN, GATEWAY_UNAVAILABLE, HAS_ENTRANTS, HOLD_ENDED, IDEMPOTENCY_KEY_REQUIRED,
        IDEMPOTENCY_KEY_REUSED, IF_MATCH_REQUIRED, INTERNAL, INVALID_REQUEST, ITEM_CHANGED, ITEM_UNAVAILABLE,
        LIMIT_REACHED, LINE_FULL, LOST_SALES, MAILBOX_LIMIT_REACHED, METHOD_NOT_ALLOWED, MISSING_RIGHT, NO_CART,
        NO_QUORUM, NOT_FOUND, OUTCOME_UNKNOWN, OVERLOADED, PICKS_CHANGED, PICTURES_FULL, PRODUCT_LIMIT_REACHED,
        PRODUCT_RETIRED, RATE_LIMITED, RUN_EXISTS, SEARCH_REBUILDING, SECOND_FACTOR_REQUIRED, SELLER_ACCOUNT_INACTIVE,
        SELLER_NOT_APPROVED, SHARE_REACHED, SHARED_PARCEL, SIGN_IN_AGAIN, SLOT_FULL, SOLD_OUT, STOPPING, TAKEN_DOWN,
        TOO_MANY_DECLINES, TOO_MANY_ENDPOINTS, TOO_MANY_FOLLOWED, TOO_MANY_KEYS, TOO_MANY_MESSAGES, TOO_MANY_REFUNDS,
        TOO_MANY_REQUESTS, TOO_MANY_UNPAID, TOO_MANY_UNPAID_HOLDS, UNAUTHENTICATED, UNIT_BEING_PAID, UNIT_HELD,
        UNITS_AVAILABLE, UNSUPPORTED_MEDIA_TYPE, WAITLIST_CLOSED, WEAK_PASSWORD, WRONG_STATUS,
    };
    let _: &str = RUN_EXISTS;
    let _: &str = UNIT_HELD;
    let _: &str = UNIT_BEING_PAID;
    let _: &str = WAITLIST_CLOSED;
    let _: &str = LOST_SALES;
}

async fn proto_rest_refunds() {
    use proto::rest::refunds::{
        NewRefund, NewRefundBuilder, OutsideRefund, OutsideRefundBuilder, QuoteRefund, QuoteRefundBuilder, RefundQuote,
        RefundQuoteBuilder,
    };
    let _: Option<u64> = given::<QuoteRefund>().shipping_amount;
    let _: Option<bool> = given::<QuoteRefund>().keep_units;
    QuoteRefund::builder().maybe_shipping_amount(Some(given::<u64>()));
    QuoteRefund::builder().maybe_keep_units(Some(given::<bool>()));
    let _: Option<u64> = given::<NewRefund>().shipping_amount;
    let _: Option<bool> = given::<NewRefund>().keep_units;
    NewRefund::builder().maybe_shipping_amount(Some(given::<u64>()));
    NewRefund::builder().maybe_keep_units(Some(given::<bool>()));
    let _: Vec<proto::rest::bills::TaxAtRate> = given::<RefundQuote>().taxes;
    RefundQuote::builder().maybe_taxes(Some(given::<Vec<proto::rest::bills::TaxAtRate>>()));
}

async fn proto_rest_sales() {
    use proto::rest::sales::{
        ByReference, Fulfillment, ItemSales, ItemSalesBuilder, Sale, SaleBuilder, SaleChanges, SaleChangesBuilder,
        SaleEvent, SaleEventBuilder, SaleEventKind, SaleFilter, SaleShipment, SaleShipmentBuilder, SalesCounts,
        SalesCountsBuilder, SalesDay, SalesDayBuilder, SalesPeriod, SalesPeriodBuilder, SalesQuery, SalesQueryBuilder,
        SalesSummary, SalesSummaryBuilder, SalesTotals, SalesTotalsBuilder, ShippingHold, SummaryQuery,
        SummaryQueryBuilder,
    };
    let _: Vec<proto::rest::bills::TaxAtRate> = given::<Sale>().taxes;
    let _: Option<String> = given::<Sale>().receipt_number;
    let _: Option<proto::rest::payment_methods::PaymentMethod> = given::<Sale>().payment_method;
    let _: Option<bool> = given::<Sale>().refund_in_doubt;
    let _: u32 = given::<Sale>().revision;
    let _: Option<String> = given::<Sale>().changed_by_buyer_at;
    Sale::builder().maybe_taxes(Some(given::<Vec<proto::rest::bills::TaxAtRate>>()));
    Sale::builder().maybe_receipt_number(Some(given::<String>()));
    Sale::builder().maybe_payment_method(Some(given::<proto::rest::payment_methods::PaymentMethod>()));
    Sale::builder().maybe_refund_in_doubt(Some(given::<bool>()));
    Sale::builder().maybe_revision(Some(given::<u32>()));
    Sale::builder().maybe_changed_by_buyer_at(Some(given::<String>()));
    let _: Option<String> = given::<SalesQuery>().sku;
    let _: Option<String> = given::<SalesQuery>().product_id;
    SalesQuery::builder().maybe_sku(Some(given::<String>()));
    SalesQuery::builder().maybe_product_id(Some(given::<String>()));
    let _: bool = SalesQuery::asks_for(given::<&SalesQuery>(), given::<&proto::rest::lines::OrderLine>());
    let _: Option<String> = given::<SalesSummary>().today;
    SalesSummary::builder().maybe_today(Some(given::<String>()));
}

async fn proto_rest_series() {
    use proto::rest::series::{
        ItemElsewhere, ItemElsewhereBuilder, RelatedDrop, RelatedDropBuilder, Series, SeriesBuilder, SeriesChange,
        SeriesChangeBuilder,
    };
    let _: String = given::<Series>().id;
    let _: String = given::<Series>().path;
    let _: Option<bool> = given::<Series>().fresh;
    let _: Option<Vec<String>> = given::<Series>().fresh_products;
    let _: bool = given::<Series>().can_continue;
    let _: bool = given::<Series>().own_prices;
    let _: String = given::<Series>().current_drop_id;
    let _: String = given::<Series>().latest_drop_id;
    let _: Option<String> = given::<Series>().usual_starts_at;
    let _: Vec<RelatedDrop> = given::<Series>().later_runs;
    let _: Option<RelatedDrop> = given::<Series>().next;
    let _: Vec<ItemElsewhere> = given::<Series>().items_elsewhere;
    Series::builder().maybe_fresh(Some(given::<bool>()));
    Series::builder().maybe_fresh_products(Some(given::<Vec<String>>()));
    Series::builder().maybe_usual_starts_at(Some(given::<String>()));
    Series::builder().maybe_next(Some(given::<RelatedDrop>()));
    let _: Series = Series::builder()
        .id(given::<String>())
        .path(given::<String>())
        .can_continue(given::<bool>())
        .own_prices(given::<bool>())
        .current_drop_id(given::<String>())
        .latest_drop_id(given::<String>())
        .later_runs(given::<Vec<RelatedDrop>>())
        .items_elsewhere(given::<Vec<ItemElsewhere>>())
        .build();
    implements!(Series: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<RelatedDrop>().id;
    let _: String = given::<RelatedDrop>().name;
    let _: proto::rest::drops::DropStatus = given::<RelatedDrop>().status;
    let _: String = given::<RelatedDrop>().starts_at;
    let _: RelatedDrop = RelatedDrop::builder()
        .id(given::<String>())
        .name(given::<String>())
        .status(given::<proto::rest::drops::DropStatus>())
        .starts_at(given::<String>())
        .build();
    implements!(RelatedDrop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ItemElsewhere>().sku;
    let _: String = given::<ItemElsewhere>().drop_id;
    let _: String = given::<ItemElsewhere>().sku_there;
    let _: ItemElsewhere =
        ItemElsewhere::builder().sku(given::<String>()).drop_id(given::<String>()).sku_there(given::<String>()).build();
    implements!(ItemElsewhere: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: bool = given::<SeriesChange>().fresh;
    let _: Option<Vec<String>> = given::<SeriesChange>().fresh_products;
    SeriesChange::builder().maybe_fresh_products(Some(given::<Vec<String>>()));
    let _: SeriesChange = SeriesChange::builder().fresh(given::<bool>()).build();
    implements!(SeriesChange: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_shared_addresses() {
    use proto::rest::shared_addresses::{
        BulkRefund, BulkRefundBuilder, BulkRefundRequest, ORDERS_MAX, SharedAddress, SharedAddressBuilder,
        SharedAddressOrder, SharedAddressOrderBuilder, SkippedOrder, SkippedOrderBuilder,
    };
    let _: Option<String> = given::<BulkRefundRequest>().sku;
    let _: Option<String> = given::<BulkRefundRequest>().product_id;
    let _: Option<bool> = given::<BulkRefundRequest>().restock;
    let _: BulkRefundRequest =
        BulkRefundRequest::of_item(given::<BulkRefundRequest>(), given::<Option<String>>(), given::<Option<String>>());
    let _: BulkRefundRequest = BulkRefundRequest::with_restock(given::<BulkRefundRequest>(), given::<bool>());
}

async fn proto_rest_shelf() {
    use proto::rest::shelf::{
        ItemOnShelf, ItemOnShelfBuilder, PRODUCTS_MAX, Shelf, ShelfBuilder, ShelfChange, ShelfChangeBuilder,
        ShelfChangeKind, ShelfCount, ShelfCountBuilder, ShelfPlace, ShelfQuery, Shelves, ShelvesBuilder,
    };
    let _: usize = PRODUCTS_MAX;
    let _: String = given::<Shelf>().product_id;
    let _: bool = given::<Shelf>().one_off;
    let _: Vec<ShelfCount> = given::<Shelf>().counts;
    let _: Shelf = Shelf::builder()
        .product_id(given::<String>())
        .one_off(given::<bool>())
        .counts(given::<Vec<ShelfCount>>())
        .build();
    let _: Option<&ShelfCount> = Shelf::count(given::<&Shelf>(), given::<Option<&str>>());
    let _: u64 = Shelf::total(given::<&Shelf>(), given::<fn(&ShelfCount) -> u64>());
    implements!(Shelf: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ShelfCount>().variant;
    let _: u64 = given::<ShelfCount>().made;
    let _: u64 = given::<ShelfCount>().on_shelf;
    let _: u64 = given::<ShelfCount>().available;
    let _: u64 = given::<ShelfCount>().held;
    let _: u64 = given::<ShelfCount>().sold;
    let _: u64 = given::<ShelfCount>().gone;
    let _: bool = given::<ShelfCount>().needs_check;
    let _: Option<String> = given::<ShelfCount>().last_sold_at;
    let _: Vec<proto::rest::moves::UnitsInDrop> = given::<ShelfCount>().drops;
    ShelfCount::builder().maybe_variant(Some(given::<String>()));
    ShelfCount::builder().maybe_last_sold_at(Some(given::<String>()));
    let _: ShelfCount = ShelfCount::builder()
        .made(given::<u64>())
        .on_shelf(given::<u64>())
        .available(given::<u64>())
        .held(given::<u64>())
        .sold(given::<u64>())
        .gone(given::<u64>())
        .needs_check(given::<bool>())
        .drops(given::<Vec<proto::rest::moves::UnitsInDrop>>())
        .build();
    let _: u64 = ShelfCount::in_drops(given::<&ShelfCount>());
    implements!(ShelfCount: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<ShelfPlace>() {
        ShelfPlace::OnShelf { .. }
        | ShelfPlace::InDrop { .. }
        | ShelfPlace::Sold { .. }
        | ShelfPlace::ToCheck { .. }
        | _ => {}
    }
    implements!(ShelfPlace: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ShelfQuery>().product_ids;
    let _: Option<String> = given::<ShelfQuery>().drop_id;
    let _: ShelfQuery = ShelfQuery::of_products(given::<Vec<String>>());
    let _: ShelfQuery = ShelfQuery::of_drop(given::<String>());
    implements!(ShelfQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: bool = given::<Shelves>().counted;
    let _: Vec<Shelf> = given::<Shelves>().items;
    let _: Vec<ItemOnShelf> = given::<Shelves>().drop_items;
    let _: Shelves = Shelves::builder()
        .counted(given::<bool>())
        .items(given::<Vec<Shelf>>())
        .drop_items(given::<Vec<ItemOnShelf>>())
        .build();
    let _: Option<&Shelf> = Shelves::of_product(given::<&Shelves>(), given::<&str>());
    let _: Option<&ShelfCount> = Shelves::of_item(given::<&Shelves>(), given::<&str>());
    implements!(Shelves: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ItemOnShelf>().sku;
    let _: String = given::<ItemOnShelf>().product_id;
    let _: Option<String> = given::<ItemOnShelf>().variant;
    let _: bool = given::<ItemOnShelf>().one_off;
    let _: u64 = given::<ItemOnShelf>().quantity;
    let _: u64 = given::<ItemOnShelf>().left;
    let _: u64 = given::<ItemOnShelf>().on_shelf;
    let _: u64 = given::<ItemOnShelf>().free_elsewhere;
    ItemOnShelf::builder().maybe_variant(Some(given::<String>()));
    let _: ItemOnShelf = ItemOnShelf::builder()
        .sku(given::<String>())
        .product_id(given::<String>())
        .one_off(given::<bool>())
        .quantity(given::<u64>())
        .left(given::<u64>())
        .on_shelf(given::<u64>())
        .free_elsewhere(given::<u64>())
        .build();
    implements!(ItemOnShelf: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<ShelfChangeKind>() {
        ShelfChangeKind::SoldElsewhere { .. }
        | ShelfChangeKind::CameBack { .. }
        | ShelfChangeKind::MadeMore { .. }
        | ShelfChangeKind::Counted { .. }
        | _ => {}
    }
    implements!(ShelfChangeKind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: ShelfChangeKind = given::<ShelfChange>().kind;
    let _: Option<String> = given::<ShelfChange>().variant;
    let _: Option<u64> = given::<ShelfChange>().units;
    let _: bool = given::<ShelfChange>().cancel_hold;
    let _: Option<u64> = given::<ShelfChange>().expected;
    ShelfChange::builder().maybe_variant(Some(given::<String>()));
    ShelfChange::builder().maybe_units(Some(given::<u64>()));
    ShelfChange::builder().maybe_cancel_hold(Some(given::<bool>()));
    ShelfChange::builder().maybe_expected(Some(given::<u64>()));
    let _: ShelfChange = ShelfChange::builder().kind(given::<ShelfChangeKind>()).build();
    implements!(ShelfChange: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_storefront() {
    use proto::rest::storefront::{
        ListedDrop, ListedDropBuilder, Storefront, StorefrontBuilder, StorefrontQuery, StorefrontQueryBuilder,
    };
    let _: Vec<String> = given::<ListedDrop>().photo_urls;
    ListedDrop::builder().maybe_photo_urls(Some(given::<Vec<String>>()));
}
