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
    let _: Result<(), Error> = Client::revoke_certificates(given::<&Client>()).await;
    let _: Result<proto::rest::list::List<proto::rest::audience::Customer>, Error> =
        Client::customers(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Vec<u8>, Error> = Client::customers_csv(given::<&Client>()).await;
    let _: Result<proto::rest::list::List<proto::rest::audience::Follower>, Error> =
        Client::follower_details(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Vec<u8>, Error> = Client::followers_csv(given::<&Client>()).await;
    let _: Result<proto::rest::audience::Follower, Error> = Client::follower(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::audience::EmailShare>, Error> =
        Client::email_shares(given::<&Client>()).await;
    let _: Result<(), Error> = Client::share_email(given::<&Client>(), given::<&str>()).await;
    let _: Result<(), Error> = Client::stop_sharing_email(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::creator_messages::CreatorMessage, Error> = Client::send_message(
        given::<&Client>(),
        given::<&proto::rest::creator_messages::NewMessage>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::creator_messages::CreatorMessage, Error> =
        Client::stop_message(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::creator_messages::CreatorMessage, Error> =
        Client::message(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::list::List<proto::rest::creator_messages::CreatorMessage>, Error> =
        Client::messages(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::creator_messages::MessageReach, Error> =
        Client::message_reach(given::<&Client>(), given::<&proto::rest::creator_messages::MessageAudience>()).await;
    let _: Result<proto::rest::list::List<proto::rest::notifications::InboxEntry>, Error> =
        Client::inbox(given::<&Client>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<proto::rest::list::List<proto::rest::models::Shipment>, Error> =
        Client::record_shipment(given::<&Client>(), given::<&str>(), given::<&proto::rest::models::NewOrderShipment>())
            .await;
    let _: Result<proto::rest::list::List<proto::rest::models::Shipment>, Error> =
        Client::order_shipments(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::entries::WaitlistEntry, Error> =
        Client::wait_for_picks(given::<&Client>(), given::<&str>(), given::<&proto::rest::entries::NewEntry>()).await;
    let _: Result<proto::rest::pickup::Pickup, Error> = Client::pickup_slots(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::mark_no_show(given::<&Client>(), given::<&str>()).await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::undo_no_show(given::<&Client>(), given::<&str>()).await;
    let _: Result<Answer<proto::rest::search::CatalogPage>, Error> = Client::search_catalog(
        given::<&Client>(),
        given::<&proto::rest::search::SearchProducts>(),
        given::<&proto::rest::search::SearchAlso>(),
    )
    .await;
    let _: Result<proto::rest::sales::Sale, Error> = Client::swap_item(
        given::<&Client>(),
        given::<&str>(),
        given::<&proto::rest::swaps::NewSwap>(),
        given::<&IdempotencyKey>(),
    )
    .await;
    let _: Result<proto::rest::storefront::Storefront, Error> =
        Client::storefront(given::<&Client>(), given::<&proto::rest::storefront::StorefrontQuery>()).await;
    let _: Result<proto::rest::storefront::Storefront, Error> = Client::followed_storefront(given::<&Client>()).await;
    let _: Result<proto::rest::list::List<proto::rest::storefront::ListedDrop>, Error> =
        Client::archive(given::<&Client>(), given::<&str>(), given::<&proto::rest::list::Page>()).await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Sales::create_order(given::<Sales>(), given::<&proto::rest::models::NewOrder>(), given::<&IdempotencyKey>())
            .await;
    let _: Result<Answer<proto::rest::models::Order>, Error> =
        Sales::set_metadata(given::<Sales>(), given::<&str>(), given::<std::collections::BTreeMap<String, String>>())
            .await;
    let _: Result<Option<Answer<proto::rest::models::Order>>, Error> =
        Sales::cart(given::<Sales>(), given::<&str>()).await;
    let _: Result<proto::rest::models::Drop, Error> =
        Sales::change_drop_items(given::<Sales>(), given::<&str>(), given::<Vec<proto::rest::items::ItemChange>>())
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

async fn proto_input_file() {
    use proto::input::file::{
        ACCOUNT_COLUMNS, Assignment, CatalogProduct, Column, Defaults, EncodingChoice, EncodingHint, Entry,
        EntryLocation, FOLLOWER_COLUMNS, ImportFile, ListKind, ListedProduct, PARCEL_COLUMNS, PEOPLE_COLUMNS,
        PRODUCT_COLUMNS, PreviewRow, ProductPlan, Record, UPLOAD_ROWS_MAX, exceeds_json_values, excel_rows,
        parcels_csv, phone_cell, quoted_cell, shipment_row, shipments_csv, text,
    };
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

async fn proto_rest_audience() {
    use proto::rest::audience::{
        Customer, CustomerBuilder, CustomerTotal, CustomerTotalBuilder, EmailShare, EmailShareBuilder, Follower,
        FollowerBuilder,
    };
    let _: String = given::<Customer>().id;
    let _: Option<String> = given::<Customer>().name;
    let _: Option<String> = given::<Customer>().email;
    let _: bool = given::<Customer>().closed;
    let _: u64 = given::<Customer>().orders;
    let _: u64 = given::<Customer>().refunded_orders;
    let _: Vec<CustomerTotal> = given::<Customer>().totals;
    let _: String = given::<Customer>().first_order_at;
    let _: String = given::<Customer>().last_order_at;
    let _: String = given::<Customer>().last_order_id;
    let _: bool = given::<Customer>().accepts_email;
    Customer::builder().maybe_name(Some(given::<String>()));
    Customer::builder().maybe_email(Some(given::<String>()));
    let _: Customer = Customer::builder()
        .id(given::<String>())
        .closed(given::<bool>())
        .orders(given::<u64>())
        .refunded_orders(given::<u64>())
        .totals(given::<Vec<CustomerTotal>>())
        .first_order_at(given::<String>())
        .last_order_at(given::<String>())
        .last_order_id(given::<String>())
        .accepts_email(given::<bool>())
        .build();
    implements!(Customer: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: proto::rest::Money = given::<CustomerTotal>().amount;
    let _: bool = given::<CustomerTotal>().livemode;
    let _: CustomerTotal =
        CustomerTotal::builder().amount(given::<proto::rest::Money>()).livemode(given::<bool>()).build();
    implements!(CustomerTotal: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Follower>().id;
    let _: Option<String> = given::<Follower>().name;
    let _: String = given::<Follower>().followed_at;
    let _: Option<String> = given::<Follower>().email;
    let _: Option<String> = given::<Follower>().email_shared_at;
    Follower::builder().maybe_name(Some(given::<String>()));
    Follower::builder().maybe_email(Some(given::<String>()));
    Follower::builder().maybe_email_shared_at(Some(given::<String>()));
    let _: Follower = Follower::builder().id(given::<String>()).followed_at(given::<String>()).build();
    implements!(Follower: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<EmailShare>().creator_id;
    let _: String = given::<EmailShare>().shared_at;
    let _: EmailShare = EmailShare::builder().creator_id(given::<String>()).shared_at(given::<String>()).build();
    implements!(EmailShare: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_creator_messages() {
    use proto::rest::creator_messages::{
        CreatorMessage, CreatorMessageBuilder, DeliveryCounts, DeliveryCountsBuilder, MessageAudience,
        MessageAudienceBuilder, MessageReach, MessageReachBuilder, NewMessage, NewMessageBuilder, ReceivedMessage,
        ReceivedMessageBuilder,
    };
    let _: Option<String> = given::<MessageAudience>().drop_id;
    let _: Option<String> = given::<MessageAudience>().pickup_at;
    let _: Option<String> = given::<MessageAudience>().place;
    MessageAudience::builder().maybe_drop_id(Some(given::<String>()));
    MessageAudience::builder().maybe_pickup_at(Some(given::<String>()));
    MessageAudience::builder().maybe_place(Some(given::<String>()));
    let _: MessageAudience = MessageAudience::builder().build();
    let _: bool = MessageAudience::is_followers(given::<&MessageAudience>());
    implements!(MessageAudience: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: MessageAudience = given::<NewMessage>().to;
    let _: String = given::<NewMessage>().subject;
    let _: String = given::<NewMessage>().text;
    let _: Option<bool> = given::<NewMessage>().test;
    let _: Option<u32> = given::<NewMessage>().delay_seconds;
    NewMessage::builder().maybe_test(Some(given::<bool>()));
    NewMessage::builder().maybe_delay_seconds(Some(given::<u32>()));
    let _: NewMessage =
        NewMessage::builder().to(given::<MessageAudience>()).subject(given::<String>()).text(given::<String>()).build();
    let _: usize = NewMessage::SUBJECT_MAX;
    let _: usize = NewMessage::TEXT_MAX;
    let _: u32 = NewMessage::DELAY_SECONDS;
    implements!(NewMessage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<CreatorMessage>().id;
    let _: MessageAudience = given::<CreatorMessage>().to;
    let _: String = given::<CreatorMessage>().subject;
    let _: String = given::<CreatorMessage>().text;
    let _: bool = given::<CreatorMessage>().test;
    let _: String = given::<CreatorMessage>().status;
    let _: String = given::<CreatorMessage>().created_at;
    let _: String = given::<CreatorMessage>().starts_at;
    let _: Option<u64> = given::<CreatorMessage>().recipients;
    let _: DeliveryCounts = given::<CreatorMessage>().emails;
    let _: DeliveryCounts = given::<CreatorMessage>().pushes;
    CreatorMessage::builder().maybe_recipients(Some(given::<u64>()));
    let _: CreatorMessage = CreatorMessage::builder()
        .id(given::<String>())
        .to(given::<MessageAudience>())
        .subject(given::<String>())
        .text(given::<String>())
        .test(given::<bool>())
        .status(given::<String>())
        .created_at(given::<String>())
        .starts_at(given::<String>())
        .emails(given::<DeliveryCounts>())
        .pushes(given::<DeliveryCounts>())
        .build();
    implements!(CreatorMessage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<DeliveryCounts>().sent;
    let _: u64 = given::<DeliveryCounts>().failed;
    let _: u64 = given::<DeliveryCounts>().unknown;
    let _: DeliveryCounts =
        DeliveryCounts::builder().sent(given::<u64>()).failed(given::<u64>()).unknown(given::<u64>()).build();
    implements!(DeliveryCounts: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<MessageReach>().recipients;
    let _: bool = given::<MessageReach>().has_more;
    let _: u32 = given::<MessageReach>().messages_left;
    let _: Option<String> = given::<MessageReach>().next_at;
    let _: Option<String> = given::<MessageReach>().reply_to;
    let _: bool = given::<MessageReach>().by_email;
    MessageReach::builder().maybe_next_at(Some(given::<String>()));
    MessageReach::builder().maybe_reply_to(Some(given::<String>()));
    let _: MessageReach = MessageReach::builder()
        .recipients(given::<u64>())
        .has_more(given::<bool>())
        .messages_left(given::<u32>())
        .by_email(given::<bool>())
        .build();
    implements!(MessageReach: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ReceivedMessage>().id;
    let _: String = given::<ReceivedMessage>().creator;
    let _: String = given::<ReceivedMessage>().subject;
    let _: String = given::<ReceivedMessage>().text;
    let _: ReceivedMessage = ReceivedMessage::builder()
        .id(given::<String>())
        .creator(given::<String>())
        .subject(given::<String>())
        .text(given::<String>())
        .build();
    implements!(ReceivedMessage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_delivery() {
    use proto::rest::delivery::{
        Address, Destination, NewParcel, NewShipment, OrderNames, Parcel, ParcelError, ParcelsShipped, ReadAddress,
        ReadOrderNames, Receipt, ShipParcels, Shipment,
    };
    let _: Option<bool> = given::<ReadAddress>().with_note;
    let _: ReadAddress = ReadAddress::with_phone_and_note();
}

async fn proto_rest_destinations() {
    use proto::rest::destinations::{
        AddedTax, AddedTaxBuilder, DESTINATIONS_MAX, DestinationRate, DestinationRateBuilder,
    };
    let _: usize = DESTINATIONS_MAX;
    let _: String = given::<DestinationRate>().country;
    let _: Option<String> = given::<DestinationRate>().region;
    let _: bool = given::<DestinationRate>().not_shipped;
    let _: proto::rest::Money = given::<DestinationRate>().postage;
    let _: Option<proto::rest::Money> = given::<DestinationRate>().additional_postage;
    let _: Option<String> = given::<DestinationRate>().tax_percent;
    DestinationRate::builder().maybe_region(Some(given::<String>()));
    DestinationRate::builder().maybe_not_shipped(Some(given::<bool>()));
    DestinationRate::builder().maybe_additional_postage(Some(given::<proto::rest::Money>()));
    DestinationRate::builder().maybe_tax_percent(Some(given::<String>()));
    let _: DestinationRate =
        DestinationRate::builder().country(given::<String>()).postage(given::<proto::rest::Money>()).build();
    implements!(DestinationRate: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<AddedTax>().percent;
    let _: proto::rest::Money = given::<AddedTax>().amount;
    let _: AddedTax = AddedTax::builder().percent(given::<String>()).amount(given::<proto::rest::Money>()).build();
    implements!(AddedTax: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_entries() {
    use proto::rest::entries::{
        CHOICES_MAX, DetailedStats, DetailedStatsBuilder, DropEntry, DropEntryBuilder, NewEntry, NewEntryBuilder,
        NewPick, NewPickBuilder, PICKS_MAX, Pick, PickBuilder, WaitingRoom, WaitingRoomBuilder, WaitlistEntry,
        WaitlistEntryBuilder,
    };
    let _: usize = PICKS_MAX;
    let _: Option<String> = given::<NewPick>().sku;
    let _: Option<u32> = given::<NewPick>().quantity;
    NewPick::builder().maybe_sku(Some(given::<String>()));
    NewPick::builder().maybe_quantity(Some(given::<u32>()));
    let _: NewPick = NewPick::builder().build();
    implements!(NewPick: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Pick>().sku;
    let _: u32 = given::<Pick>().quantity;
    let _: Option<u32> = given::<Pick>().offered;
    let _: Option<u32> = given::<Pick>().position;
    let _: bool = given::<Pick>().withdrawn;
    let _: bool = given::<Pick>().price_has_risen;
    Pick::builder().maybe_offered(Some(given::<u32>()));
    Pick::builder().maybe_position(Some(given::<u32>()));
    Pick::builder().maybe_withdrawn(Some(given::<bool>()));
    Pick::builder().maybe_price_has_risen(Some(given::<bool>()));
    let _: Pick = Pick::builder().sku(given::<String>()).quantity(given::<u32>()).build();
    implements!(Pick: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<Vec<NewPick>> = given::<NewEntry>().picks;
    let _: Option<u32> = given::<NewEntry>().up_to;
    let _: Option<String> = given::<NewEntry>().picks_version;
    NewEntry::builder().maybe_picks(Some(given::<Vec<NewPick>>()));
    NewEntry::builder().maybe_up_to(Some(given::<u32>()));
    NewEntry::builder().maybe_picks_version(Some(given::<String>()));
    let _: Vec<Pick> = given::<DropEntry>().picks;
    let _: u32 = given::<DropEntry>().up_to;
    let _: String = given::<DropEntry>().picks_version;
    DropEntry::builder().maybe_picks(Some(given::<Vec<Pick>>()));
    DropEntry::builder().maybe_up_to(Some(given::<u32>()));
    DropEntry::builder().maybe_picks_version(Some(given::<String>()));
    let _: Vec<Pick> = given::<WaitlistEntry>().picks;
    let _: u32 = given::<WaitlistEntry>().up_to;
    let _: String = given::<WaitlistEntry>().picks_version;
    WaitlistEntry::builder().maybe_picks(Some(given::<Vec<Pick>>()));
    WaitlistEntry::builder().maybe_up_to(Some(given::<u32>()));
    WaitlistEntry::builder().maybe_picks_version(Some(given::<String>()));
}

async fn proto_rest_items() {
    use proto::rest::items::{
        AdditionalPostage, AdditionalPostageBuilder, ITEMS_MAX, ItemChange, ItemChangeBuilder, ItemDetails,
        ItemDetailsBuilder, ItemSummary, ItemSummaryBuilder, NewDropItem, NewDropItemBuilder, NewDropItems,
        ShippingRate, ShippingRateBuilder, TITLE_MAX,
    };
    let _: Option<proto::rest::Money> = given::<NewDropItem>().postage;
    let _: bool = given::<NewDropItem>().no_shipping;
    NewDropItem::builder().maybe_postage(Some(given::<proto::rest::Money>()));
    NewDropItem::builder().maybe_no_shipping(Some(given::<bool>()));
    let _: Vec<ItemChange> = given::<NewDropItems>().changes;
    let _: NewDropItems = NewDropItems::with_changes(given::<NewDropItems>(), given::<Vec<ItemChange>>());
    let _: String = given::<ItemChange>().sku;
    let _: Option<proto::rest::Money> = given::<ItemChange>().price;
    let _: Option<proto::rest::Money> = given::<ItemChange>().expected_price;
    let _: Option<u64> = given::<ItemChange>().stock;
    let _: Option<u64> = given::<ItemChange>().expected_stock;
    let _: Option<bool> = given::<ItemChange>().on_sale;
    ItemChange::builder().maybe_price(Some(given::<proto::rest::Money>()));
    ItemChange::builder().maybe_expected_price(Some(given::<proto::rest::Money>()));
    ItemChange::builder().maybe_stock(Some(given::<u64>()));
    ItemChange::builder().maybe_expected_stock(Some(given::<u64>()));
    ItemChange::builder().maybe_on_sale(Some(given::<bool>()));
    let _: ItemChange = ItemChange::builder().sku(given::<String>()).build();
    implements!(ItemChange: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<proto::rest::Money> = given::<ItemDetails>().postage;
    let _: bool = given::<ItemDetails>().no_shipping;
    ItemDetails::builder().maybe_postage(Some(given::<proto::rest::Money>()));
    ItemDetails::builder().maybe_no_shipping(Some(given::<bool>()));
    let _: Option<String> = given::<ShippingRate>().region;
    let _: bool = given::<ShippingRate>().not_shipped;
    ShippingRate::builder().maybe_region(Some(given::<String>()));
    ShippingRate::builder().maybe_not_shipped(Some(given::<bool>()));
}

async fn proto_rest_lines() {
    use proto::rest::lines::{LINES_MAX, LineQuantity, LineUnits, OrderLine, OrderLineBuilder};
    let _: Option<u32> = given::<OrderLine>().owed_units;
    let _: Option<u32> = given::<OrderLine>().delivered_units;
    let _: bool = given::<OrderLine>().no_shipping;
    let _: Option<proto::rest::Money> = given::<OrderLine>().refunded_amount;
    OrderLine::builder().maybe_owed_units(Some(given::<u32>()));
    OrderLine::builder().maybe_delivered_units(Some(given::<u32>()));
    OrderLine::builder().maybe_no_shipping(Some(given::<bool>()));
    OrderLine::builder().maybe_refunded_amount(Some(given::<proto::rest::Money>()));
    let _: u32 = OrderLine::units_to_deliver(given::<&OrderLine>());
}

async fn proto_rest_models() {
    use proto::rest::models::{
        ChangeDrop, ChangeDropBuilder, ChangeOrder, ChangeProduct, ChangeProductBuilder, Drop, DropBuilder, NewDrop,
        NewDropBuilder, NewOrder, NewOrderBuilder, NewOrderShipment, NewOrderShipmentBuilder, NewProduct,
        NewProductBuilder, NewVariant, NewVariantBuilder, Order, OrderBuilder, Parcel, ParcelBuilder, Product,
        ProductBuilder, Receipt, ReceiptBuilder, Shipment, ShipmentBuilder, ShippingAddress, ShippingAddressBuilder,
        Variant, VariantBuilder,
    };
    let _: Option<String> = given::<ChangeDrop>().description;
    let _: Option<String> = given::<ChangeDrop>().cover_sku;
    let _: Option<bool> = given::<ChangeDrop>().announce;
    let _: Option<bool> = given::<ChangeDrop>().tax_added;
    ChangeDrop::builder().maybe_description(Some(given::<String>()));
    ChangeDrop::builder().maybe_cover_sku(Some(given::<String>()));
    ChangeDrop::builder().maybe_announce(Some(given::<bool>()));
    ChangeDrop::builder().maybe_tax_added(Some(given::<bool>()));
    let _: Option<String> = given::<Drop>().description;
    let _: Option<String> = given::<Drop>().cover_sku;
    let _: Option<String> = given::<Drop>().cover_url;
    let _: Option<String> = given::<Drop>().cover_picture_id;
    let _: Option<bool> = given::<Drop>().announce;
    let _: Vec<proto::rest::destinations::DestinationRate> = given::<Drop>().destinations;
    let _: Option<bool> = given::<Drop>().tax_added;
    let _: Option<String> = given::<Drop>().added_tax_percent;
    let _: Option<String> = given::<Drop>().entrants_first_until;
    let _: Vec<proto::rest::moves::UnitsElsewhere> = given::<Drop>().early_units;
    let _: Vec<proto::rest::moves::UnitsElsewhere> = given::<Drop>().moved_items;
    Drop::builder().maybe_description(Some(given::<String>()));
    Drop::builder().maybe_cover_sku(Some(given::<String>()));
    Drop::builder().maybe_cover_url(Some(given::<String>()));
    Drop::builder().maybe_cover_picture_id(Some(given::<String>()));
    Drop::builder().maybe_announce(Some(given::<bool>()));
    Drop::builder().maybe_destinations(Some(given::<Vec<proto::rest::destinations::DestinationRate>>()));
    Drop::builder().maybe_tax_added(Some(given::<bool>()));
    Drop::builder().maybe_added_tax_percent(Some(given::<String>()));
    Drop::builder().maybe_entrants_first_until(Some(given::<String>()));
    Drop::builder().maybe_early_units(Some(given::<Vec<proto::rest::moves::UnitsElsewhere>>()));
    Drop::builder().maybe_moved_items(Some(given::<Vec<proto::rest::moves::UnitsElsewhere>>()));
    let _: bool = Drop::adds_tax(given::<&Drop>());
    let _: Option<&str> = Drop::general_tax_percent(given::<&Drop>());
    let _: Option<String> = given::<NewDrop>().description;
    let _: Option<String> = given::<NewDrop>().cover_sku;
    let _: Option<bool> = given::<NewDrop>().announce;
    let _: Option<bool> = given::<NewDrop>().tax_added;
    let _: Option<proto::rest::moves::UnitsFrom> = given::<NewDrop>().units_from;
    NewDrop::builder().maybe_description(Some(given::<String>()));
    NewDrop::builder().maybe_cover_sku(Some(given::<String>()));
    NewDrop::builder().maybe_announce(Some(given::<bool>()));
    NewDrop::builder().maybe_tax_added(Some(given::<bool>()));
    NewDrop::builder().maybe_units_from(Some(given::<proto::rest::moves::UnitsFrom>()));
    let _: std::collections::BTreeMap<String, String> = given::<ChangeOrder>().metadata;
    let _: ChangeOrder = ChangeOrder::new(given::<std::collections::BTreeMap<String, String>>());
    implements!(ChangeOrder: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<NewOrder>().drop_id;
    let _: Option<String> = given::<NewOrder>().sku;
    let _: u32 = given::<NewOrder>().quantity;
    let _: Option<String> = given::<NewOrder>().payment_method;
    let _: Option<std::collections::BTreeMap<String, String>> = given::<NewOrder>().metadata;
    NewOrder::builder().maybe_sku(Some(given::<String>()));
    NewOrder::builder().maybe_payment_method(Some(given::<String>()));
    NewOrder::builder().maybe_metadata(Some(given::<std::collections::BTreeMap<String, String>>()));
    let _: NewOrder = NewOrder::builder().drop_id(given::<String>()).quantity(given::<u32>()).build();
    implements!(NewOrder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<proto::rest::destinations::AddedTax> = given::<Order>().added_tax;
    let _: Option<String> = given::<Order>().shipping_region;
    let _: std::collections::BTreeMap<String, String> = given::<Order>().metadata;
    Order::builder().maybe_added_tax(Some(given::<proto::rest::destinations::AddedTax>()));
    Order::builder().maybe_shipping_region(Some(given::<String>()));
    Order::builder().maybe_metadata(Some(given::<std::collections::BTreeMap<String, String>>()));
    let _: Option<String> = given::<Parcel>().note;
    Parcel::builder().maybe_note(Some(given::<String>()));
    let _: Option<String> = given::<NewVariant>().image_url;
    NewVariant::builder().maybe_image_url(Some(given::<String>()));
    let _: Option<proto::rest::moves::ProductUnits> = given::<Product>().units;
    Product::builder().maybe_units(Some(given::<proto::rest::moves::ProductUnits>()));
    let _: Option<String> = given::<Variant>().image_url;
    Variant::builder().maybe_image_url(Some(given::<String>()));
    let _: Option<proto::rest::destinations::AddedTax> = given::<Receipt>().added_tax;
    Receipt::builder().maybe_added_tax(Some(given::<proto::rest::destinations::AddedTax>()));
    let _: String = given::<NewOrderShipment>().carrier;
    let _: Option<String> = given::<NewOrderShipment>().number;
    let _: Option<String> = given::<NewOrderShipment>().link;
    let _: Option<Vec<proto::rest::lines::LineUnits>> = given::<NewOrderShipment>().lines;
    let _: Option<u32> = given::<NewOrderShipment>().after;
    NewOrderShipment::builder().maybe_number(Some(given::<String>()));
    NewOrderShipment::builder().maybe_link(Some(given::<String>()));
    NewOrderShipment::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
    NewOrderShipment::builder().maybe_after(Some(given::<u32>()));
    let _: NewOrderShipment = NewOrderShipment::builder().carrier(given::<String>()).build();
    implements!(NewOrderShipment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Shipment>().carrier;
    let _: Option<String> = given::<Shipment>().number;
    let _: Option<String> = given::<Shipment>().link;
    let _: String = given::<Shipment>().sent_at;
    let _: Vec<proto::rest::lines::LineUnits> = given::<Shipment>().lines;
    Shipment::builder().maybe_number(Some(given::<String>()));
    Shipment::builder().maybe_link(Some(given::<String>()));
    Shipment::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
    let _: Shipment = Shipment::builder().carrier(given::<String>()).sent_at(given::<String>()).build();
    implements!(Shipment: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<String> = given::<ShippingAddress>().note;
    ShippingAddress::builder().maybe_note(Some(given::<String>()));
    let _: usize = ShippingAddress::NOTE_MAX;
}

async fn proto_rest_moves() {
    use proto::rest::moves::{
        ProductUnits, ProductUnitsBuilder, UnitsElsewhere, UnitsElsewhereBuilder, UnitsFrom, UnitsFromBuilder,
        UnitsInDrop, UnitsInDropBuilder,
    };
    let _: String = given::<UnitsFrom>().drop_id;
    let _: Option<Vec<proto::rest::drops::NewItem>> = given::<UnitsFrom>().items;
    UnitsFrom::builder().maybe_items(Some(given::<Vec<proto::rest::drops::NewItem>>()));
    let _: UnitsFrom = UnitsFrom::builder().drop_id(given::<String>()).build();
    implements!(UnitsFrom: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<UnitsElsewhere>().sku;
    let _: u64 = given::<UnitsElsewhere>().units;
    let _: String = given::<UnitsElsewhere>().drop_id;
    let _: UnitsElsewhere =
        UnitsElsewhere::builder().sku(given::<String>()).units(given::<u64>()).drop_id(given::<String>()).build();
    implements!(UnitsElsewhere: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<ProductUnits>().sold;
    let _: Vec<UnitsInDrop> = given::<ProductUnits>().drops;
    let _: bool = given::<ProductUnits>().partial;
    ProductUnits::builder().maybe_sold(Some(given::<u64>()));
    ProductUnits::builder().maybe_drops(Some(given::<Vec<UnitsInDrop>>()));
    ProductUnits::builder().maybe_partial(Some(given::<bool>()));
    let _: ProductUnits = ProductUnits::builder().build();
    implements!(ProductUnits: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<UnitsInDrop>().drop_id;
    let _: String = given::<UnitsInDrop>().name;
    let _: proto::rest::drops::DropStatus = given::<UnitsInDrop>().status;
    let _: Option<u64> = given::<UnitsInDrop>().units;
    UnitsInDrop::builder().maybe_units(Some(given::<u64>()));
    let _: UnitsInDrop = UnitsInDrop::builder()
        .drop_id(given::<String>())
        .name(given::<String>())
        .status(given::<proto::rest::drops::DropStatus>())
        .build();
    implements!(UnitsInDrop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_notifications() {
    use proto::rest::notifications::{InboxEntry, MarkRead, Notification, Preferences};
    let _: Notification = given::<InboxEntry>().notification;
    let _: Option<proto::rest::creator_messages::ReceivedMessage> = given::<InboxEntry>().message;
    let _: InboxEntry =
        InboxEntry::new(given::<Notification>(), given::<Option<proto::rest::creator_messages::ReceivedMessage>>());
    implements!(InboxEntry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_operations() {
    use proto::rest::operations::{
        AddDropItems, AddPasskey, AddPushSubscription, AnswerInvitation, ApplyProductBatch, ApplyToSell, BeginDrain,
        BeginPictureUpload, Body, CancelDrop, CancelOrder, ChangeEmail, ChangePassword, CheckFollowing, CheckLiveness,
        CheckReadiness, CloseAccount, CloseAnyAccount, CompletePictureUpload, ConfirmApp, ConfirmEmailChange,
        ConfirmTime, CorrectAddress, CorrectAnyEmail, CorrectEmail, CorrectShipment, CountInvitations,
        CreateAbuseReport, CreateAccount, CreateAnyAccount, CreateApiKey, CreateAppSecret, CreateDrop, CreateGuest,
        CreateNewPasskeyChallenge, CreateOrder, CreatePasskeyChallenge, CreateProduct, CreateRefund,
        CreateWebhookEndpoint, CreateWithdrawalNotice, DecideAbuseReport, DecideApplication, Definition, DelayDrop,
        DeleteWebhookEndpoint, DisableAccount, DisownAccount, DuplicateDrop, EditDrop, EditMe, EditOrder, EditProduct,
        EditWebhookEndpoint, EnableAccount, EndCurrentSession, EndDrain, EndDrop, EndSession, EnterDraw, EnterDrop,
        EnterWaitlist, ExportCreatorEarnings, ExportCustomers, ExportDropOrders, ExportEarnings, ExportFollowers,
        ExportOrdersToShip, ExportOwnEarnings, ExportParcels, ExportSales, FindCreatorLink, FindOrder,
        FindOrdersByReference, FindProductLink, Follow, HandInBeacon, ImportAccounts, ImportFollowers, InvitePeople,
        JoinWaitlist, LeaveDraw, LeaveWaitlist, ListAbuseReports, ListAccountOrders, ListAccounts, ListApiKeys,
        ListApplications, ListArchive, ListAuditRecords, ListConnectedAccounts, ListCreatorPayouts, ListCustomers,
        ListDeliveries, ListDropOrders, ListDrops, ListEarnings, ListEmailShares, ListEvents, ListFollowedProducts,
        ListFollowerDetails, ListFollowers, ListFollowing, ListGatewayCharges, ListInbox, ListLinks, ListMail,
        ListMessages, ListNodes, ListNotifications, ListOpenPayments, ListOrderPickupSlots, ListOrderShipments,
        ListOwnDrops, ListOwnFollowers, ListOwnOrders, ListOwnPayouts, ListOwnProducts, ListOwnSharedAddresses,
        ListOwnTakedowns, ListParcels, ListPayments, ListPickups, ListProducts, ListPushSubscriptions,
        ListRehearsedPayments, ListSaleChanges, ListSales, ListSandboxLedger, ListSessions, ListSharedAddresses,
        ListShipments, ListSigningKeys, ListTakedowns, ListWebhookEndpoints, MarkCollected, MarkNoShow,
        MarkNotificationsRead, Operation, PauseDrop, PayOrder, PlaceOrder, PromoteNode, QuoteRefund, Raw,
        ReadAbuseReport, ReadAnyAccount, ReadApplication, ReadCart, ReadChannels, ReadCluster, ReadClusterHealth,
        ReadCreator, ReadCreatorEarnings, ReadCreatorPayments, ReadDetailedStats, ReadDoctorReport, ReadDraw,
        ReadDrawEntry, ReadDrop, ReadDropAlerts, ReadDropCalendar, ReadDropDefaults, ReadDropStats, ReadEcho,
        ReadEmailStatus, ReadEmailVerification, ReadEntry, ReadFollowedStorefront, ReadFollower, ReadFollowerHistory,
        ReadHandle, ReadInvitation, ReadInvitationDelivery, ReadJwks, ReadLatePurchase, ReadLatestAddress, ReadLedger,
        ReadMe, ReadMessage, ReadMessageReach, ReadMetrics, ReadNodeStatus, ReadNotificationPreferences,
        ReadOpenApiDocument, ReadOrder, ReadOrderAddress, ReadOrderNames, ReadOrderPickup, ReadOrderReceipt,
        ReadOutbox, ReadOwnApplication, ReadOwnData, ReadOwnEarnings, ReadPicture, ReadProblemDocs, ReadProduct,
        ReadProfile, ReadPushKey, ReadReceipt, ReadSale, ReadSalesSummary, ReadSellerAlerts, ReadSellerDetails,
        ReadSellerPayments, ReadSignInMethods, ReadSites, ReadStateHash, ReadStatementKey, ReadStorefront,
        ReadTakedown, ReadWaitingRoom, ReadWaitlistEntry, ReadWaitlistPlace, ReadWebhookEndpoint, ReadWithdrawalNotice,
        ReceiveConnectEvent, ReceiveMailEvents, ReceiveStripeEvent, RecordOutsideRefund, RecordPayout, RecordShipment,
        RefreshSellerPayments, RefreshSession, RefundOrder, RefundOrders, RefundSales, RemoveAnySecondFactor,
        RemovePasskey, RemovePassword, RemovePushSubscriptions, RemoveSecondFactor, RenewCertificate, ReportBounces,
        Request, RequestEmailVerification, RequestPasswordReset, RequestSecondFactorReset, RequestSignInCode,
        RequireSecondFactor, ResendDelivery, ResendMail, ResetPassword, ResetSecondFactor, RestockDrop,
        RestoreTakedown, ResumeDrop, ResumeInvitations, RetireProduct, ReviewSandboxAccount, RevokeApiKey,
        RevokeCertificates, RevokeSigningKey, RevokeWithdrawalNotice, RotateSigningKey, RotateWebhookSecret,
        RunPaymentsSelfTest, SearchCatalog, SearchProducts, SendMessage, SetChannels, SetCreatorFee, SetDropDefaults,
        SetHandle, SetNotificationPreferences, SetOrderAddress, SetOrderLine, SetOrderPickup, SetPassword, SetProfile,
        SetRole, SetSellerAlerts, SetSellerDetails, SetSites, ShareEmail, ShipOrder, ShipOrders, ShipParcels, SignIn,
        SignInByCode, SignInByPasskey, SignInBySecondFactor, SignOutAccount, SignOutEverywhere, SignSoldOut,
        StartOnboarding, StopMessage, StopSharingEmail, StreamDropEvents, StreamOwnEvents, SuggestProducts, SwapItem,
        TakeDown, TestMail, TestPushSubscriptions, TraceRequest, TransferLeadership, UndoCollected, UndoEmailChange,
        UndoNoShow, UndoShipment, Unfollow, UnlockDrop, Unsubscribe, UploadPicture, VerifyEmail, VoidPayout,
        WaitForPicks, WithdrawUnits,
    };
    let _: RevokeCertificates = RevokeCertificates::new();
    implements!(RevokeCertificates: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListCustomers>().query;
    let _: ListCustomers = ListCustomers::new();
    let _: ListCustomers = ListCustomers::with_query(given::<ListCustomers>(), given::<proto::rest::list::Page>());
    implements!(ListCustomers: Operation<Response = proto::rest::list::List<proto::rest::audience::Customer>> + Send + Sync);
    let _: ExportCustomers = ExportCustomers::new();
    implements!(ExportCustomers: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListFollowerDetails>().query;
    let _: ListFollowerDetails = ListFollowerDetails::new();
    let _: ListFollowerDetails =
        ListFollowerDetails::with_query(given::<ListFollowerDetails>(), given::<proto::rest::list::Page>());
    implements!(ListFollowerDetails: Operation<Response = proto::rest::list::List<proto::rest::audience::Follower>> + Send + Sync);
    let _: ExportFollowers = ExportFollowers::new();
    implements!(ExportFollowers: Operation<Response = Raw> + Send + Sync);
    let _: String = given::<ReadFollower>().id;
    let _: ReadFollower = ReadFollower::new(given::<&str>());
    implements!(ReadFollower: Operation<Response = proto::rest::audience::Follower> + Send + Sync);
    let _: ListEmailShares = ListEmailShares::new();
    implements!(ListEmailShares: Operation<Response = proto::rest::list::List<proto::rest::audience::EmailShare>> + Send + Sync);
    let _: String = given::<ShareEmail>().creator_id;
    let _: ShareEmail = ShareEmail::new(given::<&str>());
    implements!(ShareEmail: Operation<Response = ()> + Send + Sync);
    let _: String = given::<StopSharingEmail>().creator_id;
    let _: StopSharingEmail = StopSharingEmail::new(given::<&str>());
    implements!(StopSharingEmail: Operation<Response = ()> + Send + Sync);
    let _: proto::rest::creator_messages::NewMessage = given::<SendMessage>().body;
    let _: SendMessage = SendMessage::new(given::<proto::rest::creator_messages::NewMessage>());
    implements!(SendMessage: Operation<Response = proto::rest::creator_messages::CreatorMessage> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListMessages>().query;
    let _: ListMessages = ListMessages::new();
    let _: ListMessages = ListMessages::with_query(given::<ListMessages>(), given::<proto::rest::list::Page>());
    implements!(ListMessages: Operation<Response = proto::rest::list::List<proto::rest::creator_messages::CreatorMessage>> + Send + Sync);
    let _: String = given::<ReadMessage>().id;
    let _: ReadMessage = ReadMessage::new(given::<&str>());
    implements!(ReadMessage: Operation<Response = proto::rest::creator_messages::CreatorMessage> + Send + Sync);
    let _: String = given::<StopMessage>().id;
    let _: StopMessage = StopMessage::new(given::<&str>());
    implements!(StopMessage: Operation<Response = proto::rest::creator_messages::CreatorMessage> + Send + Sync);
    let _: proto::rest::creator_messages::MessageAudience = given::<ReadMessageReach>().query;
    let _: ReadMessageReach = ReadMessageReach::new();
    let _: ReadMessageReach = ReadMessageReach::with_query(
        given::<ReadMessageReach>(),
        given::<proto::rest::creator_messages::MessageAudience>(),
    );
    implements!(ReadMessageReach: Operation<Response = proto::rest::creator_messages::MessageReach> + Send + Sync);
    let _: String = given::<WaitForPicks>().id;
    let _: proto::rest::entries::NewEntry = given::<WaitForPicks>().body;
    let _: WaitForPicks = WaitForPicks::new(given::<&str>(), given::<proto::rest::entries::NewEntry>());
    implements!(WaitForPicks: Operation<Response = proto::rest::entries::WaitlistEntry> + Send + Sync);
    let _: proto::rest::list::Page = given::<ListInbox>().query;
    let _: ListInbox = ListInbox::new();
    let _: ListInbox = ListInbox::with_query(given::<ListInbox>(), given::<proto::rest::list::Page>());
    implements!(ListInbox: Operation<Response = proto::rest::list::List<proto::rest::notifications::InboxEntry>> + Send + Sync);
    let _: String = given::<RecordShipment>().id;
    let _: proto::rest::models::NewOrderShipment = given::<RecordShipment>().body;
    let _: RecordShipment = RecordShipment::new(given::<&str>(), given::<proto::rest::models::NewOrderShipment>());
    implements!(RecordShipment: Operation<Response = proto::rest::list::List<proto::rest::models::Shipment>> + Send + Sync);
    let _: String = given::<ListOrderShipments>().id;
    let _: ListOrderShipments = ListOrderShipments::new(given::<&str>());
    implements!(ListOrderShipments: Operation<Response = proto::rest::list::List<proto::rest::models::Shipment>> + Send + Sync);
    let _: proto::rest::orders::ExpectedAmount = given::<CreateOrder>().query;
    let _: proto::rest::models::NewOrder = given::<CreateOrder>().body;
    let _: CreateOrder = CreateOrder::new(given::<proto::rest::models::NewOrder>());
    let _: CreateOrder =
        CreateOrder::with_query(given::<CreateOrder>(), given::<proto::rest::orders::ExpectedAmount>());
    implements!(CreateOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<ReadCart>().id;
    let _: proto::rest::drops::ReadDrop = given::<ReadCart>().query;
    let _: ReadCart = ReadCart::new(given::<&str>());
    let _: ReadCart = ReadCart::with_query(given::<ReadCart>(), given::<proto::rest::drops::ReadDrop>());
    implements!(ReadCart: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<EditOrder>().id;
    let _: proto::rest::models::ChangeOrder = given::<EditOrder>().body;
    let _: EditOrder = EditOrder::new(given::<&str>(), given::<proto::rest::models::ChangeOrder>());
    implements!(EditOrder: Operation<Response = proto::rest::models::Order> + Send + Sync);
    let _: String = given::<ListOrderPickupSlots>().id;
    let _: ListOrderPickupSlots = ListOrderPickupSlots::new(given::<&str>());
    implements!(ListOrderPickupSlots: Operation<Response = proto::rest::pickup::Pickup> + Send + Sync);
    let _: String = given::<MarkNoShow>().id;
    let _: MarkNoShow = MarkNoShow::new(given::<&str>());
    implements!(MarkNoShow: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: String = given::<UndoNoShow>().id;
    let _: UndoNoShow = UndoNoShow::new(given::<&str>());
    implements!(UndoNoShow: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: proto::rest::search::SearchProducts = given::<SearchCatalog>().query;
    let _: proto::rest::search::SearchAlso = given::<SearchCatalog>().extra_query;
    let _: SearchCatalog = SearchCatalog::new();
    let _: SearchCatalog =
        SearchCatalog::with_query(given::<SearchCatalog>(), given::<proto::rest::search::SearchProducts>());
    let _: SearchCatalog =
        SearchCatalog::with_extra_query(given::<SearchCatalog>(), given::<proto::rest::search::SearchAlso>());
    implements!(SearchCatalog: Operation<Response = proto::rest::search::CatalogPage> + Send + Sync);
    let _: String = given::<SwapItem>().id;
    let _: proto::rest::swaps::NewSwap = given::<SwapItem>().body;
    let _: SwapItem = SwapItem::new(given::<&str>(), given::<proto::rest::swaps::NewSwap>());
    implements!(SwapItem: Operation<Response = proto::rest::sales::Sale> + Send + Sync);
    let _: proto::rest::storefront::StorefrontQuery = given::<ReadStorefront>().query;
    let _: ReadStorefront = ReadStorefront::new();
    let _: ReadStorefront =
        ReadStorefront::with_query(given::<ReadStorefront>(), given::<proto::rest::storefront::StorefrontQuery>());
    implements!(ReadStorefront: Operation<Response = proto::rest::storefront::Storefront> + Send + Sync);
    let _: ReadFollowedStorefront = ReadFollowedStorefront::new();
    implements!(ReadFollowedStorefront: Operation<Response = proto::rest::storefront::Storefront> + Send + Sync);
    let _: String = given::<ListArchive>().id;
    let _: proto::rest::list::Page = given::<ListArchive>().query;
    let _: ListArchive = ListArchive::new(given::<&str>());
    let _: ListArchive = ListArchive::with_query(given::<ListArchive>(), given::<proto::rest::list::Page>());
    implements!(ListArchive: Operation<Response = proto::rest::list::List<proto::rest::storefront::ListedDrop>> + Send + Sync);
}

async fn proto_rest_pickup() {
    use proto::rest::pickup::{
        ItemTotals, ItemTotalsBuilder, OrderPickup, OrderPickupBuilder, Pickup, PickupBuilder, PickupChoice,
        PickupChoiceBuilder, PickupSlot, PickupSlotBuilder, Pickups, PickupsBuilder, PickupsQuery, PickupsQueryBuilder,
        SalePickup, SalePickupBuilder, SlotTotals, SlotTotalsBuilder,
    };
    let _: u32 = Pickup::CAPACITY_MAX;
    let _: Option<u32> = given::<PickupSlot>().capacity;
    let _: Option<bool> = given::<PickupSlot>().full;
    PickupSlot::builder().maybe_capacity(Some(given::<u32>()));
    PickupSlot::builder().maybe_full(Some(given::<bool>()));
    let _: Option<String> = given::<PickupChoice>().note;
    PickupChoice::builder().maybe_note(Some(given::<String>()));
    let _: Option<String> = given::<OrderPickup>().no_show_at;
    OrderPickup::builder().maybe_no_show_at(Some(given::<String>()));
    let _: Option<String> = given::<SalePickup>().no_show_at;
    let _: Vec<proto::rest::lines::LineUnits> = given::<SalePickup>().lines;
    SalePickup::builder().maybe_no_show_at(Some(given::<String>()));
    SalePickup::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
    let _: Option<String> = given::<PickupsQuery>().before;
    let _: Option<String> = given::<PickupsQuery>().ends_after;
    PickupsQuery::builder().maybe_before(Some(given::<String>()));
    PickupsQuery::builder().maybe_ends_after(Some(given::<String>()));
    let _: String = given::<SlotTotals>().place;
    let _: u64 = given::<SlotTotals>().no_show_orders;
    SlotTotals::builder().maybe_place(Some(given::<String>()));
    SlotTotals::builder().maybe_no_show_orders(Some(given::<u64>()));
}

async fn proto_rest_planning() {
    use proto::rest::planning::{
        DropDefaults, DropDefaultsBuilder, DuplicateDrop, DuplicateDropBuilder, ListOwnProducts,
        ListOwnProductsBuilder, NewDropDefaults, NewDropDefaultsBuilder, ProductStatus,
    };
    let _: Option<bool> = given::<ListOwnProducts>().units;
    ListOwnProducts::builder().maybe_units(Some(given::<bool>()));
    let _: Option<bool> = given::<NewDropDefaults>().tax_added;
    NewDropDefaults::builder().maybe_tax_added(Some(given::<bool>()));
    let _: Vec<proto::rest::destinations::DestinationRate> = given::<DropDefaults>().destinations;
    let _: Option<bool> = given::<DropDefaults>().tax_added;
    DropDefaults::builder().maybe_destinations(Some(given::<Vec<proto::rest::destinations::DestinationRate>>()));
    DropDefaults::builder().maybe_tax_added(Some(given::<bool>()));
    let _: Option<bool> = given::<DuplicateDrop>().shift_dates;
    DuplicateDrop::builder().maybe_shift_dates(Some(given::<bool>()));
}

async fn proto_rest_problem_code() {
    use proto::rest::problem::code::{
        ACCESS_NEEDED, ACCOUNT_CHANGED, ACCOUNT_DISABLED, ADDRESS_REQUIRED, ALREADY_WAITING, AMOUNT_CHANGED,
        BAD_CREDENTIALS, BAD_REQUEST, BAD_SIGNATURE, BEHIND, BODY_TOO_LARGE, CART_FULL, CHANGED_SINCE, DISK_FULL,
        DRAW_CLOSED, DRAW_ONLY, DROP_ENDED, DROP_NOT_OPEN, DROP_PAUSED, EMAIL_NOT_VERIFIED, EMAIL_TAKEN,
        ENTRANTS_FIRST, FORBIDDEN, GATEWAY_UNAVAILABLE, HAS_ENTRANTS, HOLD_ENDED, IDEMPOTENCY_KEY_REQUIRED,
        IDEMPOTENCY_KEY_REUSED, IF_MATCH_REQUIRED, INTERNAL, INVALID_REQUEST, ITEM_CHANGED, ITEM_UNAVAILABLE,
        LIMIT_REACHED, LINE_FULL, MAILBOX_LIMIT_REACHED, METHOD_NOT_ALLOWED, MISSING_RIGHT, NO_CART, NO_QUORUM,
        NOT_FOUND, OUTCOME_UNKNOWN, OVERLOADED, PICKS_CHANGED, PICTURES_FULL, PRODUCT_LIMIT_REACHED, PRODUCT_RETIRED,
        RATE_LIMITED, SEARCH_REBUILDING, SECOND_FACTOR_REQUIRED, SELLER_ACCOUNT_INACTIVE, SELLER_NOT_APPROVED,
        SHARE_REACHED, SHARED_PARCEL, SIGN_IN_AGAIN, SLOT_FULL, SOLD_OUT, STOPPING, TAKEN_DOWN, TOO_MANY_DECLINES,
        TOO_MANY_ENDPOINTS, TOO_MANY_FOLLOWED, TOO_MANY_KEYS, TOO_MANY_MESSAGES, TOO_MANY_REFUNDS, TOO_MANY_REQUESTS,
        TOO_MANY_UNPAID, TOO_MANY_UNPAID_HOLDS, UNAUTHENTICATED, UNITS_AVAILABLE, UNSUPPORTED_MEDIA_TYPE,
        WEAK_PASSWORD, WRONG_STATUS,
    };
    let _: &str = ENTRANTS_FIRST;
    let _: &str = PICKS_CHANGED;
    let _: &str = ITEM_CHANGED;
    let _: &str = SLOT_FULL;
    let _: &str = TOO_MANY_MESSAGES;
}

async fn proto_rest_refunds() {
    use proto::rest::refunds::{
        NewRefund, NewRefundBuilder, OutsideRefund, OutsideRefundBuilder, QuoteRefund, QuoteRefundBuilder, RefundQuote,
        RefundQuoteBuilder,
    };
    let _: Option<bool> = given::<QuoteRefund>().shipping_share;
    QuoteRefund::builder().maybe_shipping_share(Some(given::<bool>()));
    let _: Option<bool> = given::<NewRefund>().shipping_share;
    let _: Option<u64> = given::<NewRefund>().expected_amount;
    NewRefund::builder().maybe_shipping_share(Some(given::<bool>()));
    NewRefund::builder().maybe_expected_amount(Some(given::<u64>()));
    let _: Option<proto::rest::Money> = given::<RefundQuote>().already_refunded;
    let _: Option<proto::rest::Money> = given::<RefundQuote>().kept_shipping;
    RefundQuote::builder().maybe_already_refunded(Some(given::<proto::rest::Money>()));
    RefundQuote::builder().maybe_kept_shipping(Some(given::<proto::rest::Money>()));
}

async fn proto_rest_sales() {
    use proto::rest::sales::{
        ByReference, Fulfillment, ItemSales, ItemSalesBuilder, Sale, SaleBuilder, SaleChanges, SaleChangesBuilder,
        SaleEvent, SaleEventBuilder, SaleEventKind, SaleFilter, SaleShipment, SaleShipmentBuilder, SalesCounts,
        SalesCountsBuilder, SalesDay, SalesDayBuilder, SalesPeriod, SalesPeriodBuilder, SalesQuery, SalesQueryBuilder,
        SalesSummary, SalesSummaryBuilder, SalesTotals, SalesTotalsBuilder, ShippingHold, SummaryQuery,
        SummaryQueryBuilder,
    };
    let _: Option<String> = given::<Sale>().note;
    let _: Option<String> = given::<Sale>().region;
    let _: Option<proto::rest::destinations::AddedTax> = given::<Sale>().added_tax;
    let _: Vec<proto::rest::swaps::Swap> = given::<Sale>().swaps;
    let _: std::collections::BTreeMap<String, String> = given::<Sale>().metadata;
    Sale::builder().maybe_note(Some(given::<String>()));
    Sale::builder().maybe_region(Some(given::<String>()));
    Sale::builder().maybe_added_tax(Some(given::<proto::rest::destinations::AddedTax>()));
    Sale::builder().maybe_swaps(Some(given::<Vec<proto::rest::swaps::Swap>>()));
    Sale::builder().maybe_metadata(Some(given::<std::collections::BTreeMap<String, String>>()));
    let _: Vec<proto::rest::lines::LineUnits> = given::<SaleShipment>().lines;
    SaleShipment::builder().maybe_lines(Some(given::<Vec<proto::rest::lines::LineUnits>>()));
    let _: Option<Vec<ItemSales>> = given::<SalesSummary>().items;
    SalesSummary::builder().maybe_items(Some(given::<Vec<ItemSales>>()));
    let _: String = given::<ItemSales>().sku;
    let _: u64 = given::<ItemSales>().units;
    let _: proto::rest::Money = given::<ItemSales>().amount;
    let _: ItemSales =
        ItemSales::builder().sku(given::<String>()).units(given::<u64>()).amount(given::<proto::rest::Money>()).build();
    implements!(ItemSales: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_search() {
    use proto::rest::search::{
        CatalogPage, CatalogPageBuilder, CreatorCount, CurrencyCount, Facets, FollowedProducts, FoundDrop,
        FoundProduct, FoundStatus, Highlights, PriceCount, SearchAlso, SearchPage, SearchProducts, SearchSort,
        StatusCount, SuggestNames, Suggestion, Suggestions, TagCount, TitleMatch, TitleMatchBuilder,
    };
    let _: SearchPage = given::<CatalogPage>().page;
    let _: Vec<String> = given::<CatalogPage>().ignored_words;
    let _: Vec<TitleMatch> = given::<CatalogPage>().drops;
    CatalogPage::builder().maybe_ignored_words(Some(given::<Vec<String>>()));
    CatalogPage::builder().maybe_drops(Some(given::<Vec<TitleMatch>>()));
    let _: CatalogPage = CatalogPage::builder().page(given::<SearchPage>()).build();
    implements!(CatalogPage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<TitleMatch>().id;
    let _: String = given::<TitleMatch>().title;
    let _: String = given::<TitleMatch>().creator_name;
    let _: FoundStatus = given::<TitleMatch>().status;
    let _: TitleMatch = TitleMatch::builder()
        .id(given::<String>())
        .title(given::<String>())
        .creator_name(given::<String>())
        .status(given::<FoundStatus>())
        .build();
    implements!(TitleMatch: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_storefront() {
    use proto::rest::storefront::{
        ListedDrop, ListedDropBuilder, Storefront, StorefrontBuilder, StorefrontQuery, StorefrontQueryBuilder,
    };
    let _: Option<String> = given::<StorefrontQuery>().creator_id;
    let _: Option<u32> = given::<StorefrontQuery>().limit;
    StorefrontQuery::builder().maybe_creator_id(Some(given::<String>()));
    StorefrontQuery::builder().maybe_limit(Some(given::<u32>()));
    let _: StorefrontQuery = StorefrontQuery::builder().build();
    implements!(StorefrontQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Vec<ListedDrop> = given::<Storefront>().on_sale;
    let _: Vec<ListedDrop> = given::<Storefront>().upcoming;
    let _: String = given::<Storefront>().server_time;
    let _: Storefront = Storefront::builder()
        .on_sale(given::<Vec<ListedDrop>>())
        .upcoming(given::<Vec<ListedDrop>>())
        .server_time(given::<String>())
        .build();
    implements!(Storefront: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<ListedDrop>().id;
    let _: String = given::<ListedDrop>().name;
    let _: String = given::<ListedDrop>().path;
    let _: String = given::<ListedDrop>().creator_id;
    let _: String = given::<ListedDrop>().creator_name;
    let _: proto::rest::drops::DropProduct = given::<ListedDrop>().product;
    let _: Option<String> = given::<ListedDrop>().cover_url;
    let _: Option<String> = given::<ListedDrop>().cover_picture_id;
    let _: proto::rest::drops::DropStatus = given::<ListedDrop>().status;
    let _: String = given::<ListedDrop>().starts_at;
    let _: Option<String> = given::<ListedDrop>().ends_at;
    let _: Option<String> = given::<ListedDrop>().time_zone;
    let _: Option<String> = given::<ListedDrop>().draw_at;
    let _: bool = given::<ListedDrop>().restricted;
    let _: u32 = given::<ListedDrop>().products;
    let _: proto::rest::Money = given::<ListedDrop>().lowest_price;
    let _: proto::rest::Money = given::<ListedDrop>().highest_price;
    let _: Option<u64> = given::<ListedDrop>().available;
    let _: u64 = given::<ListedDrop>().sold;
    ListedDrop::builder().maybe_cover_url(Some(given::<String>()));
    ListedDrop::builder().maybe_cover_picture_id(Some(given::<String>()));
    ListedDrop::builder().maybe_ends_at(Some(given::<String>()));
    ListedDrop::builder().maybe_time_zone(Some(given::<String>()));
    ListedDrop::builder().maybe_draw_at(Some(given::<String>()));
    ListedDrop::builder().maybe_available(Some(given::<u64>()));
    let _: ListedDrop = ListedDrop::builder()
        .id(given::<String>())
        .name(given::<String>())
        .path(given::<String>())
        .creator_id(given::<String>())
        .creator_name(given::<String>())
        .product(given::<proto::rest::drops::DropProduct>())
        .status(given::<proto::rest::drops::DropStatus>())
        .starts_at(given::<String>())
        .restricted(given::<bool>())
        .products(given::<u32>())
        .lowest_price(given::<proto::rest::Money>())
        .highest_price(given::<proto::rest::Money>())
        .sold(given::<u64>())
        .build();
    implements!(ListedDrop: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_swaps() {
    use proto::rest::swaps::{NewSwap, NewSwapBuilder, Swap, SwapBuilder};
    let _: String = given::<NewSwap>().sku;
    let _: String = given::<NewSwap>().new_sku;
    let _: u32 = given::<NewSwap>().units;
    let _: bool = given::<NewSwap>().restock;
    NewSwap::builder().maybe_restock(Some(given::<bool>()));
    let _: NewSwap = NewSwap::builder().sku(given::<String>()).new_sku(given::<String>()).units(given::<u32>()).build();
    implements!(NewSwap: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: String = given::<Swap>().at;
    let _: String = given::<Swap>().sku;
    let _: String = given::<Swap>().new_sku;
    let _: u32 = given::<Swap>().units;
    let _: String = given::<Swap>().name;
    let _: String = given::<Swap>().new_name;
    let _: Swap = Swap::builder()
        .at(given::<String>())
        .sku(given::<String>())
        .new_sku(given::<String>())
        .units(given::<u32>())
        .name(given::<String>())
        .new_name(given::<String>())
        .build();
    implements!(Swap: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}
