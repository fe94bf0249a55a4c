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
    let _: Result<proto::rest::admin::AdminAccount, Error> =
        Client::correct_email_of(given::<&Client>(), given::<&str>(), given::<&str>()).await;
    let _: Result<proto::rest::admin::TimeConfirmed, Error> =
        Client::confirm_time(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::renew_certificate(given::<&Client>()).await;
    let _: Result<proto::rest::doctor::SelfTestReport, Error> =
        Client::payments_self_test(given::<&Client>(), given::<&proto::rest::doctor::SelfTestKeys>()).await;
    let _: Result<proto::rest::models::Receipt, Error> =
        Client::order_receipt(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::entries::DropEntry, Error> =
        Client::enter_drop(given::<&Client>(), given::<&str>(), given::<&proto::rest::entries::NewEntry>()).await;
    let _: Result<Option<proto::rest::entries::DropEntry>, Error> =
        Client::drop_entry(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::entries::WaitlistEntry, Error> =
        Client::enter_waitlist(given::<&Client>(), given::<&str>(), given::<&proto::rest::waitlist::JoinWaitlist>())
            .await;
    let _: Result<Option<proto::rest::entries::WaitlistEntry>, Error> =
        Client::waitlist_entry(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::entries::DetailedStats, Error> =
        Client::detailed_stats(given::<&Client>(), given::<&str>()).await;
    let _: Result<Option<proto::rest::list::List<proto::rest::payments::PaymentLine>>, Error> =
        Client::rehearsed_payments(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::models::Order, Error> =
        Client::set_pickup(given::<&Client>(), given::<&str>(), given::<&proto::rest::pickup::PickupChoice>()).await;
    let _: Result<proto::rest::pickup::PickupChoice, Error> = Client::pickup(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::pickup::Pickups, Error> =
        Client::pickups(given::<&Client>(), given::<&proto::rest::pickup::PickupsQuery>()).await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::mark_collected(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::undo_collected(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::room_file::RoomFile, Error> =
        Client::room_file(given::<&Client>(), given::<&str>()).await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Client::record_outside_refund(given::<&Client>(), given::<&str>(), given::<u64>()).await;
    let _: Result<proto::rest::list::List<proto::rest::shared_addresses::SharedAddress>, Error> =
        Client::own_shared_addresses(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::shared_addresses::BulkRefund, Error> =
        Client::refund_sales(given::<&Client>(), given::<&proto::rest::shared_addresses::BulkRefundRequest>()).await;
    let _: Result<Answer<proto::rest::models::Order>, Error> = Sales::place_order_at(
        given::<Sales>(),
        given::<&proto::rest::orders::PlaceOrder>(),
        given::<u64>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Sales::set_line(given::<Sales>(), given::<&str>(), given::<&str>(), given::<u32>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::add_drop_items(given::<Sales>(), given::<&str>(), given::<Vec<proto::rest::items::NewDropItem>>()).await;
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
        normalize_char, normalize_email, parse_amount, parse_count, parse_day, parse_image_url, parse_link,
        parse_percent, parse_ships_to, parse_sizes, parse_timestamp, parse_variants, single_line, trim_invisible, zone,
    };
    let _: String = format_variants(given::<&[proto::rest::models::NewVariant]>());
    let _: Result<Vec<proto::rest::models::NewVariant>, InputError> = parse_variants(given::<&str>(), given::<&str>());
}

async fn proto_input_address() {
    use proto::input::address::{
        Format, PHONE_MAX, Region, is_latin, lines, parse_phone, place, shares_postal_codes, territory, to_ascii_forms,
    };
    let _: bool = shares_postal_codes(given::<&str>());
    let _: Option<&'static str> = territory(given::<&str>(), given::<&str>());
}

async fn proto_input_file() {
    use proto::input::file::{
        ACCOUNT_COLUMNS, Assignment, CatalogProduct, Column, Defaults, EncodingChoice, EncodingHint, Entry,
        EntryLocation, FOLLOWER_COLUMNS, ImportFile, ListKind, ListedProduct, PARCEL_COLUMNS, PEOPLE_COLUMNS,
        PRODUCT_COLUMNS, PreviewRow, ProductPlan, Record, UPLOAD_ROWS_MAX, exceeds_json_values, excel_rows,
        parcels_csv, phone_cell, quoted_cell, shipment_row, shipments_csv, text,
    };
    let _: bool = exceeds_json_values(given::<&[u8]>(), given::<usize>());
    let _: String = phone_cell(given::<&str>());
    let _: String = shipment_row(given::<&[proto::rest::models::Parcel]>());
    let _: bool = given::<CatalogProduct>().is_price_in_doubt;
    let _: Result<(), proto::input::InputError> =
        ImportFile::ensure_clear_consent(given::<&ImportFile>(), given::<ListKind>());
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

async fn proto_proof() {
    use proto::proof::{
        CheckedOffers, ProofError, RoomError, check_draw, check_ledger, check_offers, check_room, find_entry,
        find_room_entry,
    };
    let _: usize = given::<CheckedOffers>().served;
    let _: usize = given::<CheckedOffers>().passed_over;
    implements!(CheckedOffers: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    match given::<RoomError>() {
        RoomError::File { .. }
        | RoomError::Key { .. }
        | RoomError::Choices { .. }
        | RoomError::OtherDrop { .. }
        | RoomError::Outdated { .. }
        | RoomError::Overtaken { .. }
        | _ => {}
    }
    RoomError::File { 0: given::<ProofError>() };
    RoomError::Overtaken { line: given::<usize>(), alias: given::<String>() };
    implements!(RoomError: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    let _: Result<CheckedOffers, RoomError> =
        check_offers(given::<&proto::rest::room_file::RoomFile>(), given::<&proto::rest::draws::StockLedger>());
    let _: Result<Vec<&str>, RoomError> = check_room(given::<&proto::rest::room_file::RoomFile>());
    let _: Result<&str, ProofError> =
        find_room_entry(given::<&proto::rest::room_file::RoomFile>(), given::<&proto::rest::draws::Statement>());
}

async fn proto_rest_abuse_reports() {
    use proto::rest::abuse_reports::{
        AbuseReport, AbuseReportBuilder, AbuseReportReceipt, AbuseReportReceiptBuilder, EXPLANATION_MAX,
        ListAbuseReports, ListAbuseReportsBuilder, NAME_MAX, NewAbuseReport, NewAbuseReportBuilder, ReportAction,
        ReportCategory, ReportDecision, ReportDecisionBuilder, ReportDetails, ReportDetailsBuilder, ReportStatus,
        URL_MAX,
    };
    match given::<ReportCategory>() {
        ReportCategory::IntellectualProperty { .. }
        | ReportCategory::Fraud { .. }
        | ReportCategory::UnsafeProduct { .. }
        | ReportCategory::ChildAbuse { .. }
        | ReportCategory::Other { .. }
        | ReportCategory::Unknown { .. }
        | _ => {}
    }
    match given::<ReportStatus>() {
        ReportStatus::Open { .. }
        | ReportStatus::Dismissed { .. }
        | ReportStatus::TakenDown { .. }
        | ReportStatus::Unknown { .. }
        | _ => {}
    }
}

async fn proto_rest_admin() {
    use proto::rest::admin::{
        AdminAccount, AdminCreateAccount, Changed, ConfirmTime, FollowerLag, Happened, IMPORT_MAX, ImportAccounts,
        ImportedAccount, ImportedAccounts, ImportedFrom, Member, MemberState, Moment, MomentKind, NodeStatus, Nodes,
        ReadHash, SetPassword, SetRole, SigningKey, SigningKeys, StateHash, TimeConfirmed,
    };
    let _: String = given::<ConfirmTime>().time;
    let _: ConfirmTime = ConfirmTime::new(given::<String>());
    implements!(ConfirmTime: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<TimeConfirmed>().set_back_seconds;
    let _: TimeConfirmed = TimeConfirmed::new(given::<u64>());
    implements!(TimeConfirmed: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_bounces() {
    use proto::rest::bounces::{
        BOUNCES_MAX, BouncesReported, BouncesReportedBuilder, InvitationDelivery, InvitationDeliveryBuilder,
        ReportBounces, ReportBouncesBuilder,
    };
    let _: Vec<String> = given::<BouncesReported>().skipped;
    BouncesReported::builder().maybe_skipped(Some(given::<Vec<String>>()));
}

async fn proto_rest_carriers() {
    use proto::rest::carriers::{names, tracking_link, tracking_link_in};
    let _: Option<String> = tracking_link_in(given::<&str>(), given::<&str>(), given::<&str>());
}

async fn proto_rest_checks() {
    use proto::rest::checks::{
        CARD_LIMIT_REACHED, DrawFile, DrawFileBuilder, DropChecks, DropChecksBuilder, LedgerFile, LedgerFileBuilder,
    };
    let _: Option<bool> = given::<LedgerFile>().timed_edition;
    LedgerFile::builder().maybe_timed_edition(Some(given::<bool>()));
}

async fn proto_rest_connect() {
    use proto::rest::connect::{
        ConnectedAccount, ConnectedAccountBuilder, ConnectedStatus, CreatorFee, FEE_BASIS_POINTS_MAX, OnboardingLink,
        OnboardingLinkBuilder, OpenRefund, OpenRefundBuilder, PaymentRoute, SandboxBook, SandboxBookBuilder,
        SandboxReview, SellerPayments, SellerPaymentsBuilder, StartOnboarding,
    };
    match given::<PaymentRoute>() {
        PaymentRoute::Shop { .. } | PaymentRoute::Connect { .. } | PaymentRoute::Unknown { .. } | _ => {}
    }
    match given::<ConnectedStatus>() {
        ConnectedStatus::Incomplete { .. }
        | ConnectedStatus::Pending { .. }
        | ConnectedStatus::Active { .. }
        | ConnectedStatus::Restricted { .. }
        | ConnectedStatus::Rejected { .. }
        | ConnectedStatus::Disconnected { .. }
        | ConnectedStatus::Unknown { .. }
        | _ => {}
    }
}

async fn proto_rest_delivery() {
    use proto::rest::delivery::{
        Address, Destination, NewParcel, NewShipment, OrderNames, Parcel, ParcelError, ParcelsShipped, ReadAddress,
        ReadOrderNames, Receipt, ShipParcels, Shipment,
    };
    let _: Vec<proto::rest::lines::OrderLine> = given::<OrderNames>().lines;
    let _: Option<String> = given::<OrderNames>().drop_title;
    let _: Option<String> = given::<OrderNames>().buyer_name;
}

async fn proto_rest_doctor() {
    use proto::rest::doctor::{
        DoctorQuery, DoctorQueryBuilder, DoctorReport, DoctorReportBuilder, Echo, EchoBuilder, Finding, FindingBuilder,
        FindingStatus, Forwarding, SelfTestKeys, SelfTestKeysBuilder, SelfTestReport, SelfTestReportBuilder,
        WaitingWork, WaitingWorkBuilder,
    };
    let _: Option<bool> = given::<DoctorQuery>().cached;
    DoctorQuery::builder().maybe_cached(Some(given::<bool>()));
    let _: Option<WaitingWork> = given::<DoctorReport>().waiting;
    DoctorReport::builder().maybe_waiting(Some(given::<WaitingWork>()));
    let _: u32 = given::<WaitingWork>().abuse_reports;
    let _: u32 = given::<WaitingWork>().applications;
    let _: WaitingWork = WaitingWork::builder().abuse_reports(given::<u32>()).applications(given::<u32>()).build();
    implements!(WaitingWork: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<SelfTestKeys>().secret_key;
    let _: Option<String> = given::<SelfTestKeys>().publishable_key;
    SelfTestKeys::builder().maybe_secret_key(Some(given::<String>()));
    SelfTestKeys::builder().maybe_publishable_key(Some(given::<String>()));
    let _: SelfTestKeys = SelfTestKeys::builder().build();
    implements!(SelfTestKeys: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: FindingStatus = given::<SelfTestReport>().status;
    let _: Vec<Finding> = given::<SelfTestReport>().steps;
    let _: SelfTestReport =
        SelfTestReport::builder().status(given::<FindingStatus>()).steps(given::<Vec<Finding>>()).build();
    implements!(SelfTestReport: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<Finding>().request_id;
    Finding::builder().maybe_request_id(Some(given::<String>()));
    match given::<Forwarding>() {
        Forwarding::Absent { .. }
        | Forwarding::Accepted { .. }
        | Forwarding::UntrustedProxy { .. }
        | Forwarding::OtherHeader { .. }
        | Forwarding::Unknown { .. }
        | _ => {}
    }
}

async fn proto_rest_drops() {
    use proto::rest::drops::{
        ChangeDrop, CreateDrop, DEFAULT_SKU, DelayDrop, Drop, DropAccess, DropProduct, DropStage, DropStats,
        DropStatus, EditDrop, Item, ListDrops, NewDrop, NewItem, OfProduct, ReadCalendar, ReadDrop, Restock,
        SalesMinute, Withdraw,
    };
    let _: u64 = Item::UNLIMITED;
}

async fn proto_rest_earnings() {
    use proto::rest::earnings::{
        Balance, BalanceBuilder, Earnings, EarningsBuilder, EarningsTotals, EarningsTotalsBuilder, NewPayout, OfMonth,
        OfQuarter, Payout, PayoutBuilder, signed_decimal,
    };
    let _: Option<String> = given::<OfMonth>().year;
    let _: OfMonth = OfMonth::whole_year(given::<&str>());
}

async fn proto_rest_entries() {
    use proto::rest::entries::{
        CHOICES_MAX, DetailedStats, DetailedStatsBuilder, DropEntry, DropEntryBuilder, NewEntry, NewEntryBuilder,
        WaitingRoom, WaitingRoomBuilder, WaitlistEntry, WaitlistEntryBuilder,
    };
    let _: usize = CHOICES_MAX;
    let _: String = given::<WaitingRoom>().opens_at;
    let _: Option<String> = given::<WaitingRoom>().closed_at;
    let _: u64 = given::<WaitingRoom>().entrants;
    let _: String = given::<WaitingRoom>().key_hash;
    WaitingRoom::builder().maybe_closed_at(Some(given::<String>()));
    let _: WaitingRoom =
        WaitingRoom::builder().opens_at(given::<String>()).entrants(given::<u64>()).key_hash(given::<String>()).build();
    implements!(WaitingRoom: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<NewEntry>().sku;
    let _: Option<Vec<String>> = given::<NewEntry>().choices;
    let _: Option<u32> = given::<NewEntry>().quantity;
    NewEntry::builder().maybe_sku(Some(given::<String>()));
    NewEntry::builder().maybe_choices(Some(given::<Vec<String>>()));
    NewEntry::builder().maybe_quantity(Some(given::<u32>()));
    let _: NewEntry = NewEntry::builder().build();
    implements!(NewEntry: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::draws::DrawEntry = given::<DropEntry>().entry;
    let _: Vec<String> = given::<DropEntry>().choices;
    let _: bool = given::<DropEntry>().price_has_risen;
    DropEntry::builder().maybe_price_has_risen(Some(given::<bool>()));
    let _: DropEntry =
        DropEntry::builder().entry(given::<proto::rest::draws::DrawEntry>()).choices(given::<Vec<String>>()).build();
    implements!(DropEntry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::waitlist::WaitlistPlace = given::<WaitlistEntry>().place;
    let _: bool = given::<WaitlistEntry>().passed_over;
    WaitlistEntry::builder().maybe_passed_over(Some(given::<bool>()));
    let _: WaitlistEntry = WaitlistEntry::builder().place(given::<proto::rest::waitlist::WaitlistPlace>()).build();
    implements!(WaitlistEntry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::drops::DropStats = given::<DetailedStats>().stats;
    let _: Vec<u64> = given::<DetailedStats>().waiting_per_item;
    let _: DetailedStats = DetailedStats::builder()
        .stats(given::<proto::rest::drops::DropStats>())
        .waiting_per_item(given::<Vec<u64>>())
        .build();
    implements!(DetailedStats: Clone + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_items() {
    use proto::rest::items::{
        AdditionalPostage, AdditionalPostageBuilder, ITEMS_MAX, ItemDetails, ItemDetailsBuilder, ItemSummary,
        ItemSummaryBuilder, NewDropItem, NewDropItemBuilder, NewDropItems, ShippingRate, ShippingRateBuilder,
        TITLE_MAX,
    };
    let _: usize = ITEMS_MAX;
    let _: usize = TITLE_MAX;
    let _: String = given::<NewDropItem>().sku;
    let _: Option<u64> = given::<NewDropItem>().stock;
    let _: Option<String> = given::<NewDropItem>().product_id;
    let _: Option<proto::rest::Money> = given::<NewDropItem>().price;
    let _: Option<String> = given::<NewDropItem>().variant;
    let _: Option<String> = given::<NewDropItem>().picture_id;
    let _: Option<u32> = given::<NewDropItem>().product_limit;
    NewDropItem::builder().maybe_stock(Some(given::<u64>()));
    NewDropItem::builder().maybe_product_id(Some(given::<String>()));
    NewDropItem::builder().maybe_price(Some(given::<proto::rest::Money>()));
    NewDropItem::builder().maybe_variant(Some(given::<String>()));
    NewDropItem::builder().maybe_picture_id(Some(given::<String>()));
    NewDropItem::builder().maybe_product_limit(Some(given::<u32>()));
    let _: NewDropItem = NewDropItem::builder().sku(given::<String>()).build();
    let _: bool = NewDropItem::has_terms(given::<&NewDropItem>());
    implements!(NewDropItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<NewDropItem> = given::<NewDropItems>().items;
    let _: NewDropItems = NewDropItems::new(given::<Vec<NewDropItem>>());
    implements!(NewDropItems: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ItemDetails>().sku;
    let _: String = given::<ItemDetails>().product_id;
    let _: String = given::<ItemDetails>().name;
    let _: Option<String> = given::<ItemDetails>().variant;
    let _: proto::rest::Money = given::<ItemDetails>().price;
    let _: Option<String> = given::<ItemDetails>().picture_id;
    let _: Option<String> = given::<ItemDetails>().image_url;
    let _: Option<u32> = given::<ItemDetails>().product_limit;
    let _: bool = given::<ItemDetails>().waitlisted;
    let _: bool = given::<ItemDetails>().taken_down;
    ItemDetails::builder().maybe_variant(Some(given::<String>()));
    ItemDetails::builder().maybe_picture_id(Some(given::<String>()));
    ItemDetails::builder().maybe_image_url(Some(given::<String>()));
    ItemDetails::builder().maybe_product_limit(Some(given::<u32>()));
    ItemDetails::builder().maybe_waitlisted(Some(given::<bool>()));
    ItemDetails::builder().maybe_taken_down(Some(given::<bool>()));
    let _: ItemDetails = ItemDetails::builder()
        .sku(given::<String>())
        .product_id(given::<String>())
        .name(given::<String>())
        .price(given::<proto::rest::Money>())
        .build();
    implements!(ItemDetails: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u32 = given::<ItemSummary>().products;
    let _: proto::rest::Money = given::<ItemSummary>().lowest_price;
    let _: proto::rest::Money = given::<ItemSummary>().highest_price;
    let _: u64 = given::<ItemSummary>().available;
    let _: ItemSummary = ItemSummary::builder()
        .products(given::<u32>())
        .lowest_price(given::<proto::rest::Money>())
        .highest_price(given::<proto::rest::Money>())
        .available(given::<u64>())
        .build();
    implements!(ItemSummary: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ShippingRate>().country;
    let _: proto::rest::Money = given::<ShippingRate>().postage;
    let _: Option<proto::rest::Money> = given::<ShippingRate>().additional_postage;
    let _: Option<String> = given::<ShippingRate>().tax_percent;
    ShippingRate::builder().maybe_additional_postage(Some(given::<proto::rest::Money>()));
    ShippingRate::builder().maybe_tax_percent(Some(given::<String>()));
    let _: ShippingRate =
        ShippingRate::builder().country(given::<String>()).postage(given::<proto::rest::Money>()).build();
    implements!(ShippingRate: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<AdditionalPostage>().country;
    let _: proto::rest::Money = given::<AdditionalPostage>().postage;
    let _: AdditionalPostage =
        AdditionalPostage::builder().country(given::<String>()).postage(given::<proto::rest::Money>()).build();
    implements!(AdditionalPostage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_lines() {
    use proto::rest::lines::{LINES_MAX, LineQuantity, LineUnits, OrderLine, OrderLineBuilder};
    let _: usize = LINES_MAX;
    let _: String = given::<OrderLine>().sku;
    let _: String = given::<OrderLine>().product_id;
    let _: u32 = given::<OrderLine>().quantity;
    let _: proto::rest::Money = given::<OrderLine>().unit_price;
    let _: Option<u32> = given::<OrderLine>().refunded_units;
    let _: Option<u32> = given::<OrderLine>().withdrawn_units;
    let _: Option<String> = given::<OrderLine>().product;
    let _: Option<String> = given::<OrderLine>().variant;
    OrderLine::builder().maybe_refunded_units(Some(given::<u32>()));
    OrderLine::builder().maybe_withdrawn_units(Some(given::<u32>()));
    OrderLine::builder().maybe_product(Some(given::<String>()));
    OrderLine::builder().maybe_variant(Some(given::<String>()));
    let _: OrderLine = OrderLine::builder()
        .sku(given::<String>())
        .product_id(given::<String>())
        .quantity(given::<u32>())
        .unit_price(given::<proto::rest::Money>())
        .build();
    let _: proto::rest::Money = OrderLine::amount(given::<&OrderLine>());
    let _: u32 = OrderLine::units_left(given::<&OrderLine>());
    let _: String = OrderLine::name(given::<&OrderLine>());
    implements!(OrderLine: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u32 = given::<LineQuantity>().quantity;
    let _: LineQuantity = LineQuantity::new(given::<u32>());
    implements!(LineQuantity: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<LineUnits>().sku;
    let _: u32 = given::<LineUnits>().units;
    let _: LineUnits = LineUnits::new(given::<String>(), given::<u32>());
    implements!(LineUnits: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_links() {
    use proto::rest::links::{
        Handle, HandleBuilder, IDS_MAX, Link, LinkBuilder, Links, ListLinks, NewHandle, split_path,
    };
    let _: Option<String> = given::<Link>().drop_title;
    let _: Option<String> = given::<Link>().sku;
    let _: bool = given::<Link>().prices_differ;
    Link::builder().maybe_drop_title(Some(given::<String>()));
    Link::builder().maybe_sku(Some(given::<String>()));
    Link::builder().maybe_prices_differ(Some(given::<bool>()));
}

async fn proto_rest_models() {
    use proto::rest::models::{
        ChangeDrop, ChangeDropBuilder, ChangeProduct, ChangeProductBuilder, Drop, DropBuilder, NewDrop, NewDropBuilder,
        NewProduct, NewProductBuilder, NewVariant, NewVariantBuilder, Order, OrderBuilder, Parcel, ParcelBuilder,
        Product, ProductBuilder, Receipt, ReceiptBuilder, ShippingAddress, ShippingAddressBuilder, Variant,
        VariantBuilder,
    };
    let _: Option<String> = given::<ChangeDrop>().title;
    let _: Option<bool> = given::<ChangeDrop>().cart;
    let _: Option<Vec<proto::rest::items::NewDropItem>> = given::<ChangeDrop>().drop_items;
    let _: Option<bool> = given::<ChangeDrop>().timed_edition;
    let _: Option<Vec<String>> = given::<ChangeDrop>().skus;
    let _: Option<proto::rest::Money> = given::<ChangeDrop>().price;
    let _: Option<String> = given::<ChangeDrop>().message_after_payment;
    let _: Option<Vec<proto::rest::items::ShippingRate>> = given::<ChangeDrop>().shipping_rates;
    let _: Option<proto::rest::pickup::Pickup> = given::<ChangeDrop>().pickup;
    let _: Option<bool> = given::<ChangeDrop>().limit_per_card;
    let _: Option<bool> = given::<ChangeDrop>().waiting_room;
    let _: Option<bool> = given::<ChangeDrop>().share_per_source;
    let _: Result<_, _> = ChangeDrop::serialize(given::<&ChangeDrop>(), given::<serde_json::value::Serializer>());
    let _: Result<ChangeDrop, _> = ChangeDrop::deserialize(given::<serde_json::Value>());
    ChangeDrop::builder().maybe_title(Some(given::<String>()));
    ChangeDrop::builder().maybe_cart(Some(given::<bool>()));
    ChangeDrop::builder().maybe_drop_items(Some(given::<Vec<proto::rest::items::NewDropItem>>()));
    ChangeDrop::builder().maybe_timed_edition(Some(given::<bool>()));
    ChangeDrop::builder().maybe_skus(Some(given::<Vec<String>>()));
    ChangeDrop::builder().maybe_price(Some(given::<proto::rest::Money>()));
    ChangeDrop::builder().maybe_message_after_payment(Some(given::<String>()));
    ChangeDrop::builder().maybe_shipping_rates(Some(given::<Vec<proto::rest::items::ShippingRate>>()));
    ChangeDrop::builder().maybe_pickup(Some(given::<proto::rest::pickup::Pickup>()));
    ChangeDrop::builder().maybe_limit_per_card(Some(given::<bool>()));
    ChangeDrop::builder().maybe_waiting_room(Some(given::<bool>()));
    ChangeDrop::builder().maybe_share_per_source(Some(given::<bool>()));
    let _: Option<String> = given::<Drop>().title;
    let _: Option<bool> = given::<Drop>().cart;
    let _: Vec<proto::rest::items::ItemDetails> = given::<Drop>().item_details;
    let _: Option<proto::rest::items::ItemSummary> = given::<Drop>().item_summary;
    let _: Option<bool> = given::<Drop>().timed_edition;
    let _: Option<bool> = given::<Drop>().own_price;
    let _: Option<String> = given::<Drop>().message_after_payment;
    let _: Vec<proto::rest::items::AdditionalPostage> = given::<Drop>().additional_postage;
    let _: Option<proto::rest::pickup::Pickup> = given::<Drop>().pickup;
    let _: Option<proto::rest::entries::WaitingRoom> = given::<Drop>().waiting_room;
    let _: Option<bool> = given::<Drop>().share_per_source;
    let _: bool = given::<Drop>().paused_by_restore;
    Drop::builder().maybe_title(Some(given::<String>()));
    Drop::builder().maybe_cart(Some(given::<bool>()));
    Drop::builder().maybe_item_details(Some(given::<Vec<proto::rest::items::ItemDetails>>()));
    Drop::builder().maybe_item_summary(Some(given::<proto::rest::items::ItemSummary>()));
    Drop::builder().maybe_timed_edition(Some(given::<bool>()));
    Drop::builder().maybe_own_price(Some(given::<bool>()));
    Drop::builder().maybe_message_after_payment(Some(given::<String>()));
    Drop::builder().maybe_additional_postage(Some(given::<Vec<proto::rest::items::AdditionalPostage>>()));
    Drop::builder().maybe_pickup(Some(given::<proto::rest::pickup::Pickup>()));
    Drop::builder().maybe_waiting_room(Some(given::<proto::rest::entries::WaitingRoom>()));
    Drop::builder().maybe_share_per_source(Some(given::<bool>()));
    Drop::builder().maybe_paused_by_restore(Some(given::<bool>()));
    let _: bool = Drop::is_timed_edition(given::<&Drop>());
    let _: bool = Drop::has_cart(given::<&Drop>());
    let _: &str = Drop::name(given::<&Drop>());
    let _: Vec<proto::rest::items::ShippingRate> = Drop::shipping_rates(given::<&Drop>());
    let _: Option<String> = given::<NewDrop>().title;
    let _: Option<bool> = given::<NewDrop>().cart;
    let _: Option<Vec<proto::rest::items::NewDropItem>> = given::<NewDrop>().drop_items;
    let _: Option<bool> = given::<NewDrop>().timed_edition;
    let _: Option<Vec<String>> = given::<NewDrop>().skus;
    let _: Option<proto::rest::Money> = given::<NewDrop>().price;
    let _: Option<String> = given::<NewDrop>().message_after_payment;
    let _: Option<Vec<proto::rest::items::ShippingRate>> = given::<NewDrop>().shipping_rates;
    let _: Option<proto::rest::pickup::Pickup> = given::<NewDrop>().pickup;
    let _: Option<bool> = given::<NewDrop>().limit_per_card;
    let _: Option<bool> = given::<NewDrop>().waiting_room;
    let _: Option<bool> = given::<NewDrop>().share_per_source;
    let _: Result<_, _> = NewDrop::serialize(given::<&NewDrop>(), given::<serde_json::value::Serializer>());
    let _: Result<NewDrop, _> = NewDrop::deserialize(given::<serde_json::Value>());
    NewDrop::builder().maybe_title(Some(given::<String>()));
    NewDrop::builder().maybe_cart(Some(given::<bool>()));
    NewDrop::builder().maybe_drop_items(Some(given::<Vec<proto::rest::items::NewDropItem>>()));
    NewDrop::builder().maybe_timed_edition(Some(given::<bool>()));
    NewDrop::builder().maybe_skus(Some(given::<Vec<String>>()));
    NewDrop::builder().maybe_price(Some(given::<proto::rest::Money>()));
    NewDrop::builder().maybe_message_after_payment(Some(given::<String>()));
    NewDrop::builder().maybe_shipping_rates(Some(given::<Vec<proto::rest::items::ShippingRate>>()));
    NewDrop::builder().maybe_pickup(Some(given::<proto::rest::pickup::Pickup>()));
    NewDrop::builder().maybe_limit_per_card(Some(given::<bool>()));
    NewDrop::builder().maybe_waiting_room(Some(given::<bool>()));
    NewDrop::builder().maybe_share_per_source(Some(given::<bool>()));
    let _: Vec<proto::rest::lines::OrderLine> = given::<Order>().lines;
    let _: Option<proto::rest::Money> = given::<Order>().undeliverable_refund;
    let _: Option<bool> = given::<Order>().refunded_outside;
    let _: Option<String> = given::<Order>().ships_with;
    let _: Option<proto::rest::pickup::OrderPickup> = given::<Order>().pickup;
    let _: Option<String> = given::<Order>().message_after_payment;
    Order::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::OrderLine>>()));
    Order::builder().maybe_undeliverable_refund(Some(given::<proto::rest::Money>()));
    Order::builder().maybe_refunded_outside(Some(given::<bool>()));
    Order::builder().maybe_ships_with(Some(given::<String>()));
    Order::builder().maybe_pickup(Some(given::<proto::rest::pickup::OrderPickup>()));
    Order::builder().maybe_message_after_payment(Some(given::<String>()));
    let _: Vec<proto::rest::lines::OrderLine> = given::<Parcel>().lines;
    let _: Option<String> = given::<Parcel>().ships_with;
    Parcel::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::OrderLine>>()));
    Parcel::builder().maybe_ships_with(Some(given::<String>()));
    let _: Option<Vec<NewVariant>> = given::<ChangeProduct>().variants;
    let _: Option<Vec<String>> = given::<ChangeProduct>().more_image_urls;
    ChangeProduct::builder().maybe_variants(Some(given::<Vec<NewVariant>>()));
    ChangeProduct::builder().maybe_more_image_urls(Some(given::<Vec<String>>()));
    let _: Vec<NewVariant> = given::<NewProduct>().variants;
    let _: Vec<String> = given::<NewProduct>().more_image_urls;
    NewProduct::builder().maybe_variants(Some(given::<Vec<NewVariant>>()));
    NewProduct::builder().maybe_more_image_urls(Some(given::<Vec<String>>()));
    let _: String = given::<NewVariant>().name;
    let _: Option<proto::rest::Money> = given::<NewVariant>().price;
    NewVariant::builder().maybe_price(Some(given::<proto::rest::Money>()));
    let _: NewVariant = NewVariant::builder().name(given::<String>()).build();
    implements!(NewVariant: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<Variant> = given::<Product>().variants;
    let _: Vec<String> = given::<Product>().more_image_urls;
    Product::builder().maybe_variants(Some(given::<Vec<Variant>>()));
    Product::builder().maybe_more_image_urls(Some(given::<Vec<String>>()));
    let _: Vec<NewVariant> = Product::new_variants(given::<&Product>());
    let _: String = given::<Variant>().name;
    let _: Option<proto::rest::Money> = given::<Variant>().price;
    Variant::builder().maybe_price(Some(given::<proto::rest::Money>()));
    let _: Variant = Variant::builder().name(given::<String>()).build();
    implements!(Variant: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Receipt>().order_id;
    let _: String = given::<Receipt>().seller;
    let _: String = given::<Receipt>().product;
    let _: String = given::<Receipt>().sku;
    let _: u32 = given::<Receipt>().quantity;
    let _: proto::rest::Money = given::<Receipt>().unit_price;
    let _: Option<proto::rest::Money> = given::<Receipt>().postage;
    let _: proto::rest::Money = given::<Receipt>().amount;
    let _: proto::rest::Money = given::<Receipt>().refunded;
    let _: String = given::<Receipt>().paid_at;
    let _: String = given::<Receipt>().time_zone;
    let _: Option<String> = given::<Receipt>().tax_percent;
    let _: Option<proto::rest::Money> = given::<Receipt>().tax;
    let _: Vec<proto::rest::lines::OrderLine> = given::<Receipt>().lines;
    let _: Option<String> = given::<Receipt>().drop_title;
    Receipt::builder().maybe_postage(Some(given::<proto::rest::Money>()));
    Receipt::builder().maybe_tax_percent(Some(given::<String>()));
    Receipt::builder().maybe_tax(Some(given::<proto::rest::Money>()));
    Receipt::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::OrderLine>>()));
    Receipt::builder().maybe_drop_title(Some(given::<String>()));
    let _: Receipt = Receipt::builder()
        .order_id(given::<String>())
        .seller(given::<String>())
        .product(given::<String>())
        .sku(given::<String>())
        .quantity(given::<u32>())
        .unit_price(given::<proto::rest::Money>())
        .amount(given::<proto::rest::Money>())
        .refunded(given::<proto::rest::Money>())
        .paid_at(given::<String>())
        .time_zone(given::<String>())
        .build();
    implements!(Receipt: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_operations() {
    use proto::rest::operations::{
        AddDropItems, AddPasskey, AddPushSubscription, AnswerInvitation, ApplyProductBatch, ApplyToSell, BeginDrain,
        BeginPictureUpload, Body, CancelDrop, CancelOrder, ChangeEmail, ChangePassword, CheckFollowing, CheckLiveness,
        CheckReadiness, CloseAccount, CloseAnyAccount, CompletePictureUpload, ConfirmApp, ConfirmEmailChange,
        ConfirmTime, CorrectAddress, CorrectAnyEmail, CorrectEmail, CorrectShipment, CountInvitations,
        CreateAbuseReport, CreateAccount, CreateAnyAccount, CreateApiKey, CreateAppSecret, CreateDrop, CreateGuest,
        CreateNewPasskeyChallenge, CreatePasskeyChallenge, CreateProduct, CreateRefund, CreateWebhookEndpoint,
        CreateWithdrawalNotice, DecideAbuseReport, DecideApplication, Definition, DelayDrop, DeleteWebhookEndpoint,
        DisableAccount, DisownAccount, DuplicateDrop, EditDrop, EditMe, EditProduct, EditWebhookEndpoint,
        EnableAccount, EndCurrentSession, EndDrain, EndDrop, EndSession, EnterDraw, EnterDrop, EnterWaitlist,
        ExportCreatorEarnings, ExportDropOrders, ExportEarnings, ExportOrdersToShip, ExportOwnEarnings, ExportParcels,
        ExportSales, FindCreatorLink, FindOrder, FindOrdersByReference, FindProductLink, Follow, HandInBeacon,
        ImportAccounts, ImportFollowers, InvitePeople, JoinWaitlist, LeaveDraw, LeaveWaitlist, ListAbuseReports,
        ListAccountOrders, ListAccounts, ListApiKeys, ListApplications, ListAuditRecords, ListConnectedAccounts,
        ListCreatorPayouts, ListDeliveries, ListDropOrders, ListDrops, ListEarnings, ListEvents, ListFollowedProducts,
        ListFollowers, ListFollowing, ListGatewayCharges, ListLinks, ListMail, ListNodes, ListNotifications,
        ListOpenPayments, ListOwnDrops, ListOwnFollowers, ListOwnOrders, ListOwnPayouts, ListOwnProducts,
        ListOwnSharedAddresses, ListOwnTakedowns, ListParcels, ListPayments, ListPickups, ListProducts,
        ListPushSubscriptions, ListRehearsedPayments, ListSaleChanges, ListSales, ListSandboxLedger, ListSessions,
        ListSharedAddresses, ListShipments, ListSigningKeys, ListTakedowns, ListWebhookEndpoints, MarkCollected,
        MarkNotificationsRead, Operation, PauseDrop, PayOrder, PlaceOrder, PromoteNode, QuoteRefund, Raw,
        ReadAbuseReport, ReadAnyAccount, ReadApplication, ReadChannels, ReadCluster, ReadClusterHealth, ReadCreator,
        ReadCreatorEarnings, ReadCreatorPayments, ReadDetailedStats, ReadDoctorReport, ReadDraw, ReadDrawEntry,
        ReadDrop, ReadDropAlerts, ReadDropCalendar, ReadDropDefaults, ReadDropStats, ReadEcho, ReadEmailStatus,
        ReadEmailVerification, ReadEntry, ReadFollowerHistory, ReadHandle, ReadInvitation, ReadInvitationDelivery,
        ReadJwks, ReadLatePurchase, ReadLatestAddress, ReadLedger, ReadMe, ReadMetrics, ReadNodeStatus,
        ReadNotificationPreferences, ReadOpenApiDocument, ReadOrder, ReadOrderAddress, ReadOrderNames, ReadOrderPickup,
        ReadOrderReceipt, ReadOutbox, ReadOwnApplication, ReadOwnData, ReadOwnEarnings, ReadPicture, ReadProblemDocs,
        ReadProduct, ReadProfile, ReadPushKey, ReadReceipt, ReadSale, ReadSalesSummary, ReadSellerAlerts,
        ReadSellerDetails, ReadSellerPayments, ReadSignInMethods, ReadSites, ReadStateHash, ReadStatementKey,
        ReadTakedown, ReadWaitingRoom, ReadWaitlistEntry, ReadWaitlistPlace, ReadWebhookEndpoint, ReadWithdrawalNotice,
        ReceiveConnectEvent, ReceiveMailEvents, ReceiveStripeEvent, RecordOutsideRefund, RecordPayout,
        RefreshSellerPayments, RefreshSession, RefundOrder, RefundOrders, RefundSales, RemoveAnySecondFactor,
        RemovePasskey, RemovePassword, RemovePushSubscriptions, RemoveSecondFactor, RenewCertificate, ReportBounces,
        Request, RequestEmailVerification, RequestPasswordReset, RequestSecondFactorReset, RequestSignInCode,
        RequireSecondFactor, ResendDelivery, ResendMail, ResetPassword, ResetSecondFactor, RestockDrop,
        RestoreTakedown, ResumeDrop, ResumeInvitations, RetireProduct, ReviewSandboxAccount, RevokeApiKey,
        RevokeSigningKey, RevokeWithdrawalNotice, RotateSigningKey, RotateWebhookSecret, RunPaymentsSelfTest,
        SearchProducts, SetChannels, SetCreatorFee, SetDropDefaults, SetHandle, SetNotificationPreferences,
        SetOrderAddress, SetOrderLine, SetOrderPickup, SetPassword, SetProfile, SetRole, SetSellerAlerts,
        SetSellerDetails, SetSites, ShipOrder, ShipOrders, ShipParcels, SignIn, SignInByCode, SignInByPasskey,
        SignInBySecondFactor, SignOutAccount, SignOutEverywhere, SignSoldOut, StartOnboarding, StreamDropEvents,
        StreamOwnEvents, SuggestProducts, TakeDown, TestMail, TestPushSubscriptions, TraceRequest, TransferLeadership,
        UndoCollected, UndoEmailChange, UndoShipment, Unfollow, UnlockDrop, Unsubscribe, UploadPicture, VerifyEmail,
        VoidPayout, WithdrawUnits,
    };
    let _: String = given::<CorrectAnyEmail>().id;
    let _: proto::rest::accounts::NewEmail = given::<CorrectAnyEmail>().body;
    let _: CorrectAnyEmail = CorrectAnyEmail::new(given::<&str>(), given::<proto::rest::accounts::NewEmail>());
    implements!(CorrectAnyEmail: Operation<Response = proto::rest::admin::AdminAccount> + Send + Sync);
    let _: proto::rest::admin::ConfirmTime = given::<ConfirmTime>().body;
    let _: ConfirmTime = ConfirmTime::new(given::<proto::rest::admin::ConfirmTime>());
    implements!(ConfirmTime: Operation<Response = proto::rest::admin::TimeConfirmed> + Send + Sync);
    let _: RenewCertificate = RenewCertificate::new();
    implements!(RenewCertificate: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::doctor::SelfTestKeys = given::<RunPaymentsSelfTest>().body;
    let _: RunPaymentsSelfTest = RunPaymentsSelfTest::new(given::<proto::rest::doctor::SelfTestKeys>());
    implements!(RunPaymentsSelfTest: Operation<Response = proto::rest::doctor::SelfTestReport> + Send + Sync);
    let _: String = given::<EnterDrop>().id;
    let _: proto::rest::entries::NewEntry = given::<EnterDrop>().body;
    let _: EnterDrop = EnterDrop::new(given::<&str>(), given::<proto::rest::entries::NewEntry>());
    implements!(EnterDrop: Operation<Response = proto::rest::entries::DropEntry> + Send + Sync);
    let _: String = given::<ReadEntry>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadEntry>().query;
    let _: ReadEntry = ReadEntry::new(given::<&str>());
    let _: ReadEntry = ReadEntry::with_query(given::<ReadEntry>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadEntry: Operation<Response = proto::rest::entries::DropEntry> + Send + Sync);
    let _: String = given::<ReadWaitingRoom>().id;
    let _: ReadWaitingRoom = ReadWaitingRoom::new(given::<&str>());
    implements!(ReadWaitingRoom: Operation<Response = proto::rest::room_file::RoomFile> + Send + Sync);
    let _: String = given::<ReadDetailedStats>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadDetailedStats>().query;
    let _: ReadDetailedStats = ReadDetailedStats::new(given::<&str>());
    let _: ReadDetailedStats =
        ReadDetailedStats::with_query(given::<ReadDetailedStats>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadDetailedStats: Operation<Response = proto::rest::entries::DetailedStats> + Send + Sync);
    let _: String = given::<EnterWaitlist>().id;
    let _: proto::rest::waitlist::JoinWaitlist = given::<EnterWaitlist>().body;
    let _: EnterWaitlist = EnterWaitlist::new(given::<&str>(), given::<proto::rest::waitlist::JoinWaitlist>());
    implements!(EnterWaitlist: Operation<Response = proto::rest::entries::WaitlistEntry> + Send + Sync);
    let _: String = given::<ReadWaitlistEntry>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadWaitlistEntry>().query;
    let _: ReadWaitlistEntry = ReadWaitlistEntry::new(given::<&str>());
    let _: ReadWaitlistEntry =
        ReadWaitlistEntry::with_query(given::<ReadWaitlistEntry>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadWaitlistEntry: Operation<Response = proto::rest::entries::WaitlistEntry> + Send + Sync);
    let _: proto::rest::orders::ExpectedAmount = given::<PlaceOrder>().query;
    let _: PlaceOrder = PlaceOrder::with_query(given::<PlaceOrder>(), given::<proto::rest::orders::ExpectedAmount>());
    let _: String = given::<SetOrderLine>().id;
    let _: String = given::<SetOrderLine>().sku;
    let _: proto::rest::lines::LineQuantity = given::<SetOrderLine>().body;
    let _: SetOrderLine =
        SetOrderLine::new(given::<&str>(), given::<&str>(), given::<proto::rest::lines::LineQuantity>());
    implements!(SetOrderLine: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<SetOrderPickup>().id;
    let _: proto::rest::pickup::PickupChoice = given::<SetOrderPickup>().body;
    let _: SetOrderPickup = SetOrderPickup::new(given::<&str>(), given::<proto::rest::pickup::PickupChoice>());
    implements!(SetOrderPickup: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<ReadOrderPickup>().id;
    let _: ReadOrderPickup = ReadOrderPickup::new(given::<&str>());
    implements!(ReadOrderPickup: Operation<Response = proto::rest::pickup::PickupChoice> + Send + Sync);
    let _: proto::rest::pickup::PickupsQuery = given::<ListPickups>().query;
    let _: ListPickups = ListPickups::new();
    let _: ListPickups = ListPickups::with_query(given::<ListPickups>(), given::<proto::rest::pickup::PickupsQuery>());
    implements!(ListPickups: Operation<Response = proto::rest::pickup::Pickups> + Send + Sync);
    let _: String = given::<MarkCollected>().id;
    let _: MarkCollected = MarkCollected::new(given::<&str>());
    implements!(MarkCollected: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: String = given::<UndoCollected>().id;
    let _: UndoCollected = UndoCollected::new(given::<&str>());
    implements!(UndoCollected: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: String = given::<AddDropItems>().id;
    let _: proto::rest::items::NewDropItems = given::<AddDropItems>().body;
    let _: AddDropItems = AddDropItems::new(given::<&str>(), given::<proto::rest::items::NewDropItems>());
    implements!(AddDropItems: Operation<Response = proto::rest::models::Drop> + Send + Sync);
    let _: String = given::<ReadOrderReceipt>().id;
    let _: ReadOrderReceipt = ReadOrderReceipt::new(given::<&str>());
    implements!(ReadOrderReceipt: Operation<Response = proto::rest::models::Receipt> + Send + Sync);
    let _: String = given::<RecordOutsideRefund>().id;
    let _: proto::rest::refunds::OutsideRefund = given::<RecordOutsideRefund>().body;
    let _: RecordOutsideRefund =
        RecordOutsideRefund::new(given::<&str>(), given::<proto::rest::refunds::OutsideRefund>());
    implements!(RecordOutsideRefund: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListRehearsedPayments>().query;
    let _: ListRehearsedPayments = ListRehearsedPayments::new();
    let _: ListRehearsedPayments =
        ListRehearsedPayments::with_query(given::<ListRehearsedPayments>(), given::<proto::rest::list::Page>());
    implements!(ListRehearsedPayments: Operation<Response = proto::rest::list::List<proto::rest::payments::PaymentLine>> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListOwnSharedAddresses>().query;
    let _: ListOwnSharedAddresses = ListOwnSharedAddresses::new();
    let _: ListOwnSharedAddresses =
        ListOwnSharedAddresses::with_query(given::<ListOwnSharedAddresses>(), given::<proto::rest::list::Page>());
    implements!(ListOwnSharedAddresses: Operation<Response = proto::rest::list::List<proto::rest::shared_addresses::SharedAddress>> + Send + Sync);
    let _: proto::rest::shared_addresses::BulkRefundRequest = given::<RefundSales>().body;
    let _: RefundSales = RefundSales::new(given::<proto::rest::shared_addresses::BulkRefundRequest>());
    implements!(RefundSales: Operation<Response = proto::rest::shared_addresses::BulkRefund> + Send + Sync);
    let _: bytes::Bytes = given::<ReceiveMailEvents>().body;
    let _: ReceiveMailEvents = ReceiveMailEvents::new(given::<bytes::Bytes>());
    implements!(ReceiveMailEvents: Operation<Response = proto::rest::bounces::BouncesReported> + Send + Sync);
}

async fn proto_rest_order_reference() {
    use proto::rest::order_reference::{find_references, order_reference, parse_reference};
    let _: Vec<u64> = find_references(given::<&str>());
}

async fn proto_rest_payments() {
    use proto::rest::payments::{
        ChargeFinding, GatewayCharge, LedgerSums, ListCharges, Movement, MovementKind, PaymentLine, PaymentStage,
        WebhookTaken,
    };
    match given::<ChargeFinding>() {
        ChargeFinding::Recorded { .. }
        | ChargeFinding::NoOrder { .. }
        | ChargeFinding::NotRecorded { .. }
        | ChargeFinding::RefundNotRecorded { .. }
        | ChargeFinding::Foreign { .. }
        | ChargeFinding::Unknown { .. }
        | _ => {}
    }
    let _: Option<String> = given::<GatewayCharge>().drop_id;
    let _: Option<String> = given::<GatewayCharge>().items;
}

async fn proto_rest_pickup() {
    use proto::rest::pickup::{
        ItemTotals, ItemTotalsBuilder, OrderPickup, OrderPickupBuilder, Pickup, PickupBuilder, PickupChoice,
        PickupChoiceBuilder, PickupSlot, PickupSlotBuilder, Pickups, PickupsBuilder, PickupsQuery, PickupsQueryBuilder,
        SalePickup, SalePickupBuilder, SlotTotals, SlotTotalsBuilder,
    };
    let _: String = given::<Pickup>().place;
    let _: Vec<PickupSlot> = given::<Pickup>().slots;
    let _: Pickup = Pickup::builder().place(given::<String>()).slots(given::<Vec<PickupSlot>>()).build();
    let _: usize = Pickup::SLOTS_MAX;
    let _: usize = Pickup::PLACE_MAX;
    implements!(Pickup: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<PickupSlot>().starts_at;
    let _: String = given::<PickupSlot>().ends_at;
    let _: PickupSlot = PickupSlot::builder().starts_at(given::<String>()).ends_at(given::<String>()).build();
    implements!(PickupSlot: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<PickupChoice>().name;
    let _: String = given::<PickupChoice>().starts_at;
    let _: PickupChoice = PickupChoice::builder().name(given::<String>()).starts_at(given::<String>()).build();
    implements!(PickupChoice: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<PickupSlot> = given::<OrderPickup>().slot;
    let _: Option<String> = given::<OrderPickup>().collected_at;
    OrderPickup::builder().maybe_slot(Some(given::<PickupSlot>()));
    OrderPickup::builder().maybe_collected_at(Some(given::<String>()));
    let _: OrderPickup = OrderPickup::builder().build();
    implements!(OrderPickup: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<SalePickup>().place;
    let _: PickupSlot = given::<SalePickup>().slot;
    let _: String = given::<SalePickup>().time_zone;
    let _: Option<String> = given::<SalePickup>().name;
    let _: Option<String> = given::<SalePickup>().collected_at;
    SalePickup::builder().maybe_name(Some(given::<String>()));
    SalePickup::builder().maybe_collected_at(Some(given::<String>()));
    let _: SalePickup =
        SalePickup::builder().place(given::<String>()).slot(given::<PickupSlot>()).time_zone(given::<String>()).build();
    implements!(SalePickup: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<PickupsQuery>().drop_id;
    let _: Option<String> = given::<PickupsQuery>().from;
    PickupsQuery::builder().maybe_drop_id(Some(given::<String>()));
    PickupsQuery::builder().maybe_from(Some(given::<String>()));
    let _: PickupsQuery = PickupsQuery::builder().build();
    implements!(PickupsQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<SlotTotals> = given::<Pickups>().slots;
    let _: Option<String> = given::<Pickups>().next_from;
    Pickups::builder().maybe_next_from(Some(given::<String>()));
    let _: Pickups = Pickups::builder().slots(given::<Vec<SlotTotals>>()).build();
    implements!(Pickups: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: PickupSlot = given::<SlotTotals>().slot;
    let _: String = given::<SlotTotals>().time_zone;
    let _: u64 = given::<SlotTotals>().orders;
    let _: u64 = given::<SlotTotals>().collected_orders;
    let _: Vec<ItemTotals> = given::<SlotTotals>().items;
    let _: SlotTotals = SlotTotals::builder()
        .slot(given::<PickupSlot>())
        .time_zone(given::<String>())
        .orders(given::<u64>())
        .collected_orders(given::<u64>())
        .items(given::<Vec<ItemTotals>>())
        .build();
    implements!(SlotTotals: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ItemTotals>().product_id;
    let _: String = given::<ItemTotals>().product;
    let _: String = given::<ItemTotals>().sku;
    let _: Option<String> = given::<ItemTotals>().variant;
    let _: u64 = given::<ItemTotals>().units;
    let _: u64 = given::<ItemTotals>().collected_units;
    ItemTotals::builder().maybe_variant(Some(given::<String>()));
    let _: ItemTotals = ItemTotals::builder()
        .product_id(given::<String>())
        .product(given::<String>())
        .sku(given::<String>())
        .units(given::<u64>())
        .collected_units(given::<u64>())
        .build();
    implements!(ItemTotals: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_planning() {
    use proto::rest::planning::{
        DropDefaults, DropDefaultsBuilder, DuplicateDrop, DuplicateDropBuilder, ListOwnProducts,
        ListOwnProductsBuilder, NewDropDefaults, NewDropDefaultsBuilder, ProductStatus,
    };
    let _: Option<Vec<proto::rest::items::ShippingRate>> = given::<NewDropDefaults>().shipping_rates;
    let _: Result<_, _> =
        NewDropDefaults::serialize(given::<&NewDropDefaults>(), given::<serde_json::value::Serializer>());
    let _: Result<NewDropDefaults, _> = NewDropDefaults::deserialize(given::<serde_json::Value>());
    NewDropDefaults::builder().maybe_shipping_rates(Some(given::<Vec<proto::rest::items::ShippingRate>>()));
    let _: Vec<proto::rest::items::AdditionalPostage> = given::<DropDefaults>().additional_postage;
    DropDefaults::builder().maybe_additional_postage(Some(given::<Vec<proto::rest::items::AdditionalPostage>>()));
    let _: Vec<proto::rest::items::ShippingRate> = DropDefaults::shipping_rates(given::<&DropDefaults>());
    let _: Option<proto::rest::pickup::Pickup> = given::<DuplicateDrop>().pickup;
    let _: Option<Vec<proto::rest::items::NewDropItem>> = given::<DuplicateDrop>().drop_items;
    let _: Option<bool> = given::<DuplicateDrop>().unsold_only;
    let _: Result<_, _> = DuplicateDrop::serialize(given::<&DuplicateDrop>(), given::<serde_json::value::Serializer>());
    let _: Result<DuplicateDrop, _> = DuplicateDrop::deserialize(given::<serde_json::Value>());
    DuplicateDrop::builder().maybe_pickup(Some(given::<proto::rest::pickup::Pickup>()));
    DuplicateDrop::builder().maybe_drop_items(Some(given::<Vec<proto::rest::items::NewDropItem>>()));
    DuplicateDrop::builder().maybe_unsold_only(Some(given::<bool>()));
}

async fn proto_rest_problem_code() {
    use proto::rest::problem::code::{
        ACCESS_NEEDED, ACCOUNT_CHANGED, ACCOUNT_DISABLED, ADDRESS_REQUIRED, ALREADY_WAITING, AMOUNT_CHANGED,
        BAD_CREDENTIALS, BAD_REQUEST, BAD_SIGNATURE, BEHIND, BODY_TOO_LARGE, CART_FULL, CHANGED_SINCE, DISK_FULL,
        DRAW_CLOSED, DRAW_ONLY, DROP_ENDED, DROP_NOT_OPEN, DROP_PAUSED, EMAIL_NOT_VERIFIED, EMAIL_TAKEN, FORBIDDEN,
        GATEWAY_UNAVAILABLE, HAS_ENTRANTS, HOLD_ENDED, IDEMPOTENCY_KEY_REQUIRED, IDEMPOTENCY_KEY_REUSED,
        IF_MATCH_REQUIRED, INTERNAL, INVALID_REQUEST, ITEM_UNAVAILABLE, LIMIT_REACHED, LINE_FULL,
        MAILBOX_LIMIT_REACHED, METHOD_NOT_ALLOWED, MISSING_RIGHT, NO_CART, NO_QUORUM, NOT_FOUND, OUTCOME_UNKNOWN,
        OVERLOADED, PICTURES_FULL, PRODUCT_LIMIT_REACHED, PRODUCT_RETIRED, RATE_LIMITED, SEARCH_REBUILDING,
        SECOND_FACTOR_REQUIRED, SELLER_ACCOUNT_INACTIVE, SELLER_NOT_APPROVED, SHARE_REACHED, SHARED_PARCEL,
        SIGN_IN_AGAIN, SOLD_OUT, STOPPING, TAKEN_DOWN, TOO_MANY_DECLINES, TOO_MANY_ENDPOINTS, TOO_MANY_FOLLOWED,
        TOO_MANY_KEYS, TOO_MANY_REFUNDS, TOO_MANY_REQUESTS, TOO_MANY_UNPAID, TOO_MANY_UNPAID_HOLDS, UNAUTHENTICATED,
        UNITS_AVAILABLE, UNSUPPORTED_MEDIA_TYPE, WEAK_PASSWORD, WRONG_STATUS,
    };
    let _: &str = SHARE_REACHED;
    let _: &str = TOO_MANY_UNPAID;
    let _: &str = HAS_ENTRANTS;
    let _: &str = NO_CART;
    let _: &str = CART_FULL;
    let _: &str = PRODUCT_LIMIT_REACHED;
    let _: &str = ITEM_UNAVAILABLE;
    let _: &str = SHARED_PARCEL;
}

async fn proto_rest_refunds() {
    use proto::rest::refunds::{
        NewRefund, NewRefundBuilder, OutsideRefund, OutsideRefundBuilder, QuoteRefund, QuoteRefundBuilder, RefundQuote,
        RefundQuoteBuilder,
    };
    let _: Option<String> = given::<QuoteRefund>().line_units;
    QuoteRefund::builder().maybe_line_units(Some(given::<String>()));
    let _: Option<Vec<proto::rest::lines::LineUnits>> = given::<NewRefund>().lines;
    NewRefund::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
    let _: u64 = given::<OutsideRefund>().amount;
    let _: OutsideRefund = OutsideRefund::builder().amount(given::<u64>()).build();
    implements!(OutsideRefund: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_room_file() {
    use proto::rest::room_file::{RoomFile, RoomFileBuilder, RoomStatement, STATEMENT_KIND};
    let _: &str = STATEMENT_KIND;
    let _: Option<proto::rest::checks::DropChecks> = given::<RoomFile>().checks;
    let _: String = given::<RoomFile>().drop_id;
    let _: String = given::<RoomFile>().closed_at;
    let _: proto::rest::Wide = given::<RoomFile>().through;
    let _: String = given::<RoomFile>().key;
    let _: String = given::<RoomFile>().key_hash;
    let _: Vec<String> = given::<RoomFile>().skus;
    let _: Vec<String> = given::<RoomFile>().entries;
    let _: Vec<String> = given::<RoomFile>().passed_over;
    let _: String = given::<RoomFile>().root;
    let _: String = given::<RoomFile>().passed_over_root;
    let _: String = given::<RoomFile>().statement;
    let _: String = given::<RoomFile>().statement_key;
    RoomFile::builder().maybe_checks(Some(given::<proto::rest::checks::DropChecks>()));
    let _: RoomFile = RoomFile::builder()
        .drop_id(given::<String>())
        .closed_at(given::<String>())
        .through(given::<proto::rest::Wide>())
        .key(given::<String>())
        .key_hash(given::<String>())
        .skus(given::<Vec<String>>())
        .entries(given::<Vec<String>>())
        .passed_over(given::<Vec<String>>())
        .root(given::<String>())
        .passed_over_root(given::<String>())
        .statement(given::<String>())
        .statement_key(given::<String>())
        .build();
    implements!(RoomFile: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<RoomStatement>().iss;
    let _: String = given::<RoomStatement>().kind;
    let _: String = given::<RoomStatement>().drop_id;
    let _: proto::rest::Wide = given::<RoomStatement>().log_index;
    let _: String = given::<RoomStatement>().key;
    let _: String = given::<RoomStatement>().root;
    let _: String = given::<RoomStatement>().passed_over_root;
    let _: RoomStatement = RoomStatement::new(given::<String>(), given::<&RoomFile>());
    implements!(RoomStatement: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_sales() {
    use proto::rest::sales::{
        ByReference, Fulfillment, Sale, SaleBuilder, SaleChanges, SaleChangesBuilder, SaleEvent, SaleEventBuilder,
        SaleEventKind, SaleFilter, SaleShipment, SaleShipmentBuilder, SalesCounts, SalesCountsBuilder, SalesDay,
        SalesDayBuilder, SalesPeriod, SalesPeriodBuilder, SalesQuery, SalesQueryBuilder, SalesSummary,
        SalesSummaryBuilder, SalesTotals, SalesTotalsBuilder, ShippingHold, SummaryQuery, SummaryQueryBuilder,
    };
    let _: Vec<proto::rest::lines::OrderLine> = given::<Sale>().lines;
    let _: Option<String> = given::<Sale>().drop_title;
    let _: Vec<String> = given::<Sale>().same_parcel;
    let _: Option<ShippingHold> = given::<Sale>().shipping_hold;
    let _: Option<String> = given::<Sale>().receipt_date;
    let _: Option<Vec<proto::rest::lines::LineUnits>> = given::<Sale>().withdrawn_lines;
    let _: Option<proto::rest::pickup::SalePickup> = given::<Sale>().pickup;
    let _: bool = given::<Sale>().rehearsal;
    let _: Option<proto::rest::Money> = given::<Sale>().undeliverable_refund;
    Sale::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::OrderLine>>()));
    Sale::builder().maybe_drop_title(Some(given::<String>()));
    Sale::builder().maybe_same_parcel(Some(given::<Vec<String>>()));
    Sale::builder().maybe_shipping_hold(Some(given::<ShippingHold>()));
    Sale::builder().maybe_receipt_date(Some(given::<String>()));
    Sale::builder().maybe_withdrawn_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
    Sale::builder().maybe_pickup(Some(given::<proto::rest::pickup::SalePickup>()));
    Sale::builder().maybe_rehearsal(Some(given::<bool>()));
    Sale::builder().maybe_undeliverable_refund(Some(given::<proto::rest::Money>()));
    let _: bool = Sale::is_withdrawal_open(given::<&Sale>());
    match given::<Fulfillment>() {
        Fulfillment::ToShip { .. }
        | Fulfillment::Shipped { .. }
        | Fulfillment::NotRequired { .. }
        | Fulfillment::Unknown { .. }
        | _ => {}
    }
    match given::<ShippingHold>() {
        ShippingHold::Dispute { .. }
        | ShippingHold::Withdrawal { .. }
        | ShippingHold::TestPayment { .. }
        | ShippingHold::Unknown { .. }
        | _ => {}
    }
    implements!(ShippingHold: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug + std::hash::Hash);
    let _: Option<Vec<proto::rest::lines::LineUnits>> = given::<SaleEvent>().lines;
    SaleEvent::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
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
        | SaleEventKind::Unknown { .. }
        | _ => {}
    }
    match given::<SaleFilter>() {
        SaleFilter::Confirmed { .. }
        | SaleFilter::ToShip { .. }
        | SaleFilter::Shipped { .. }
        | SaleFilter::Refunded { .. }
        | SaleFilter::Disputed { .. }
        | SaleFilter::Withdrawn { .. }
        | SaleFilter::OnHold { .. }
        | _ => {}
    }
    let _: Option<String> = given::<SalesQuery>().receipt_from;
    let _: Option<String> = given::<SalesQuery>().receipt_to;
    let _: Option<String> = given::<SalesQuery>().pickup_at;
    SalesQuery::builder().maybe_receipt_from(Some(given::<String>()));
    SalesQuery::builder().maybe_receipt_to(Some(given::<String>()));
    SalesQuery::builder().maybe_pickup_at(Some(given::<String>()));
    let _: u64 = given::<SalesCounts>().on_hold;
    let _: u64 = given::<SalesCounts>().open_withdrawals;
    SalesCounts::builder().maybe_on_hold(Some(given::<u64>()));
    SalesCounts::builder().maybe_open_withdrawals(Some(given::<u64>()));
}

async fn proto_rest_search() {
    use proto::rest::search::{
        CreatorCount, CurrencyCount, Facets, FollowedProducts, FoundDrop, FoundProduct, FoundStatus, Highlights,
        PriceCount, SearchAlso, SearchPage, SearchProducts, SearchSort, StatusCount, SuggestNames, Suggestion,
        Suggestions, TagCount,
    };
    let _: Option<bool> = given::<SearchAlso>().mix_creators;
    let _: SearchAlso = SearchAlso::mixing_creators();
}

async fn proto_rest_seller_details() {
    use proto::rest::seller_details::{
        NewSellerDetails, NewSellerDetailsBuilder, SellerDetails, SellerDetailsBuilder, SellerKind,
    };
    match given::<SellerKind>() {
        SellerKind::Trader { .. } | SellerKind::Private { .. } | SellerKind::Unknown { .. } | _ => {}
    }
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
        | ApplicationStatus::Unknown { .. }
        | _ => {}
    }
    match given::<Ground>() {
        Ground::Illegal { .. } | Ground::Terms { .. } | Ground::Unknown { .. } | _ => {}
    }
    match given::<SubjectKind>() {
        SubjectKind::Drop { .. }
        | SubjectKind::Product { .. }
        | SubjectKind::Creator { .. }
        | SubjectKind::Unknown { .. }
        | _ => {}
    }
}

async fn proto_rest_shared_addresses() {
    use proto::rest::shared_addresses::{
        BulkRefund, BulkRefundBuilder, BulkRefundRequest, ORDERS_MAX, SharedAddress, SharedAddressBuilder,
        SharedAddressOrder, SharedAddressOrderBuilder, SkippedOrder, SkippedOrderBuilder,
    };
    let _: Vec<proto::rest::lines::OrderLine> = given::<SharedAddressOrder>().lines;
    let _: Option<String> = given::<SharedAddressOrder>().drop_id;
    let _: Option<String> = given::<SharedAddressOrder>().product_name;
    SharedAddressOrder::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::OrderLine>>()));
    SharedAddressOrder::builder().maybe_drop_id(Some(given::<String>()));
    SharedAddressOrder::builder().maybe_product_name(Some(given::<String>()));
}

async fn proto_rest_withdrawals() {
    use proto::rest::withdrawals::{
        NAME_MAX, NewWithdrawalNotice, NewWithdrawalNoticeBuilder, WithdrawalNotice, WithdrawalNoticeBuilder,
    };
    let _: Option<Vec<proto::rest::lines::LineUnits>> = given::<NewWithdrawalNotice>().lines;
    NewWithdrawalNotice::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
}
