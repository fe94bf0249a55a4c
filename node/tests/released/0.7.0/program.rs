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
        BackupFileError, Count, Decoder, Encoder, FIRST_KEY_DAY_HEADER, FORMAT, KeyFile, MAY_DECLINE_HEADER, Manifest,
        NeededKey, Needs, Part, read, read_with_needs,
    };
    let _: &str = MAY_DECLINE_HEADER;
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

async fn proto_rest_connect() {
    use proto::rest::connect::{
        ConnectedAccount, ConnectedAccountBuilder, ConnectedStatus, CreatorFee, FEE_BASIS_POINTS_MAX, OnboardingLink,
        OnboardingLinkBuilder, OpenRefund, OpenRefundBuilder, PaymentRoute, SandboxBook, SandboxBookBuilder,
        SandboxReview, SellerPayments, SellerPaymentsBuilder, StartOnboarding,
    };
    let _: bool = given::<SellerPayments>().cards_only;
    SellerPayments::builder().maybe_cards_only(Some(given::<bool>()));
}

async fn proto_rest_doctor() {
    use proto::rest::doctor::{
        CreatorQueue, CreatorQueueBuilder, DoctorQuery, DoctorQueryBuilder, DoctorReport, DoctorReportBuilder, Echo,
        EchoBuilder, Finding, FindingBuilder, FindingStatus, Forwarding, SelfTestKeys, SelfTestKeysBuilder,
        SelfTestReport, SelfTestReportBuilder, WaitingWork, WaitingWorkBuilder,
    };
    let _: Vec<CreatorQueue> = given::<DoctorReport>().queues;
    DoctorReport::builder().maybe_queues(Some(given::<Vec<CreatorQueue>>()));
    let _: String = given::<CreatorQueue>().queue;
    let _: String = given::<CreatorQueue>().creator_id;
    let _: String = given::<CreatorQueue>().creator_name;
    let _: u64 = given::<CreatorQueue>().count;
    let _: String = given::<CreatorQueue>().since;
    let _: CreatorQueue = CreatorQueue::builder()
        .queue(given::<String>())
        .creator_id(given::<String>())
        .creator_name(given::<String>())
        .count(given::<u64>())
        .since(given::<String>())
        .build();
    implements!(CreatorQueue: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_items() {
    use proto::rest::items::{
        AdditionalPostage, AdditionalPostageBuilder, BlockedItem, BlockedItemBuilder, ITEMS_MAX, ItemChange,
        ItemChangeBuilder, ItemDetails, ItemDetailsBuilder, ItemSummary, ItemSummaryBuilder, NewDropItem,
        NewDropItemBuilder, NewDropItems, ShippingRate, ShippingRateBuilder, TITLE_MAX, TaxClass,
    };
    let _: bool = given::<NewDropItem>().take_over;
    let _: bool = given::<NewDropItem>().fresh;
    let _: Option<String> = given::<NewDropItem>().renamed_from;
    let _: bool = given::<NewDropItem>().download;
    NewDropItem::builder().maybe_take_over(Some(given::<bool>()));
    NewDropItem::builder().maybe_fresh(Some(given::<bool>()));
    NewDropItem::builder().maybe_renamed_from(Some(given::<String>()));
    NewDropItem::builder().maybe_download(Some(given::<bool>()));
    let _: Vec<ItemChange> = given::<NewDropItems>().early_changes;
    let _: bool = given::<NewDropItems>().cart;
    let _: bool = given::<ItemChange>().take_over;
    let _: bool = given::<ItemChange>().in_all_drops;
    ItemChange::builder().maybe_take_over(Some(given::<bool>()));
    ItemChange::builder().maybe_in_all_drops(Some(given::<bool>()));
    let _: bool = given::<ItemDetails>().download;
    ItemDetails::builder().maybe_download(Some(given::<bool>()));
    let _: bool = ItemDetails::must_be_picked_up(given::<&ItemDetails>(), given::<bool>());
}

async fn proto_rest_models() {
    use proto::rest::models::{
        ChangeDrop, ChangeDropBuilder, ChangeOrder, ChangeProduct, ChangeProductBuilder, Creator, CreatorBuilder, Drop,
        DropBuilder, NewDrop, NewDropBuilder, NewEarlyAccess, NewEarlyAccessBuilder, NewOrder, NewOrderBuilder,
        NewOrderShipment, NewOrderShipmentBuilder, NewParcel, NewParcelBuilder, NewProduct, NewProductBuilder,
        NewVariant, NewVariantBuilder, Order, OrderBuilder, Parcel, ParcelBuilder, Product, ProductBuilder, Receipt,
        ReceiptBuilder, ShipParcels, Shipment, ShipmentBuilder, ShippingAddress, ShippingAddressBuilder, Variant,
        VariantBuilder,
    };
    let _: Option<Vec<proto::rest::items::ItemChange>> = given::<ChangeDrop>().changes;
    let _: Option<Vec<proto::rest::items::ItemChange>> = given::<ChangeDrop>().early_changes;
    ChangeDrop::builder().maybe_changes(Some(given::<Vec<proto::rest::items::ItemChange>>()));
    ChangeDrop::builder().maybe_early_changes(Some(given::<Vec<proto::rest::items::ItemChange>>()));
    let _: Option<NewEarlyAccess> = given::<NewDrop>().early_access;
    NewDrop::builder().maybe_early_access(Some(given::<NewEarlyAccess>()));
    let _: Option<String> = given::<NewEarlyAccess>().starts_at;
    let _: Option<String> = given::<NewEarlyAccess>().access_code;
    let _: Option<String> = given::<NewEarlyAccess>().followers_since;
    NewEarlyAccess::builder().maybe_starts_at(Some(given::<String>()));
    NewEarlyAccess::builder().maybe_access_code(Some(given::<String>()));
    NewEarlyAccess::builder().maybe_followers_since(Some(given::<String>()));
    let _: NewEarlyAccess = NewEarlyAccess::builder().build();
    implements!(NewEarlyAccess: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: Option<bool> = given::<ChangeProduct>().fresh;
    let _: Option<String> = given::<ChangeProduct>().message_after_payment;
    let _: Option<proto::rest::items::TaxClass> = given::<ChangeProduct>().tax_class;
    ChangeProduct::builder().maybe_fresh(Some(given::<bool>()));
    ChangeProduct::builder().maybe_message_after_payment(Some(given::<String>()));
    ChangeProduct::builder().maybe_tax_class(Some(given::<proto::rest::items::TaxClass>()));
    let _: Option<bool> = given::<NewProduct>().fresh;
    let _: Option<String> = given::<NewProduct>().message_after_payment;
    let _: Option<proto::rest::items::TaxClass> = given::<NewProduct>().tax_class;
    NewProduct::builder().maybe_fresh(Some(given::<bool>()));
    NewProduct::builder().maybe_message_after_payment(Some(given::<String>()));
    NewProduct::builder().maybe_tax_class(Some(given::<proto::rest::items::TaxClass>()));
    let _: bool = given::<Product>().no_shipping;
    let _: bool = given::<Product>().download;
    let _: Option<proto::rest::Money> = given::<Product>().postage;
    let _: Option<String> = given::<Product>().drops_path;
    Product::builder().maybe_no_shipping(Some(given::<bool>()));
    Product::builder().maybe_download(Some(given::<bool>()));
    Product::builder().maybe_postage(Some(given::<proto::rest::Money>()));
    Product::builder().maybe_drops_path(Some(given::<String>()));
    let _: Option<String> = given::<Receipt>().delivery_changed_at;
    let _: Option<proto::rest::seller_details::OwnTerms> = given::<Receipt>().own_terms;
    Receipt::builder().maybe_delivery_changed_at(Some(given::<String>()));
    Receipt::builder().maybe_own_terms(Some(given::<proto::rest::seller_details::OwnTerms>()));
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
        ReadOrderBill, ReadOrderNames, ReadOrderPickup, ReadOrderReceipt, ReadOutbox, ReadOutboxHtml,
        ReadOwnApplication, ReadOwnData, ReadOwnEarnings, ReadOwnTerms, ReadPaymentReturn, ReadPicture,
        ReadProblemDocs, ReadProduct, ReadProfile, ReadPushKey, ReadReach, ReadReceipt, ReadSale, ReadSalesSummary,
        ReadSandboxBankPayment, ReadSellerAlerts, ReadSellerDetails, ReadSellerPayments, ReadSeries, ReadSignInMethods,
        ReadSites, ReadStateHash, ReadStatementKey, ReadStorefront, ReadTakedown, ReadWaitingRoom, ReadWaitlistEntry,
        ReadWaitlistPlace, ReadWebhookEndpoint, ReadWithdrawalNotice, ReceiveConnectEvent, ReceiveMailEvents,
        ReceiveStripeEvent, RecordDropShipments, RecordOutsideRefund, RecordPayout, RecordShipment, RecordShipments,
        RefreshSellerPayments, RefreshSession, RefundOrder, RefundOrders, RefundSales, RemoveAnySecondFactor,
        RemovePasskey, RemovePassword, RemovePushSubscriptions, RemoveSecondFactor, RenewCertificate, ReportBounces,
        Request, RequestEmailVerification, RequestPasswordReset, RequestSecondFactorReset, RequestSignInCode,
        RequireSecondFactor, ResendDelivery, ResendMail, ResetPassword, ResetSecondFactor, RestockDrop,
        RestoreTakedown, ResumeDrop, ResumeInvitations, RetireProduct, RetryRefunds, ReviewSandboxAccount,
        RevokeApiKey, RevokeCertificates, RevokeSigningKey, RevokeWithdrawalNotice, RotateSigningKey,
        RotateWebhookSecret, RunPaymentsSelfTest, SearchCatalog, SearchProducts, SendMessage, SetChannels,
        SetCreatorFee, SetDropDefaults, SetHandle, SetNotificationPreferences, SetOrderAddress, SetOrderLine,
        SetOrderPickup, SetOwnTerms, SetPassword, SetProfile, SetRole, SetSellerAlerts, SetSellerDetails, SetSites,
        SettlePayment, ShareEmail, ShipOrder, ShipOrders, ShipParcels, SignIn, SignInByCode, SignInByPasskey,
        SignInBySecondFactor, SignOutAccount, SignOutEverywhere, SignSoldOut, StartOnboarding, StartPayment,
        StopMessage, StopSharingEmail, StreamDropEvents, StreamOwnEvents, SuggestProducts, SwapItem, TakeDown,
        TestMail, TestPushSubscriptions, TraceRequest, TransferLeadership, UndoCollected, UndoEmailChange, UndoNoShow,
        UndoShipment, Unfollow, UnlockDrop, Unsubscribe, UploadPicture, VerifyEmail, VoidPayout, WaitForPicks,
        WithdrawUnits,
    };
    let _: String = given::<ReadOwnTerms>().id;
    let _: ReadOwnTerms = ReadOwnTerms::new(given::<&str>());
    implements!(ReadOwnTerms: Operation<Response = proto::rest::seller_details::OwnTerms> + Send + Sync);
    let _: proto::rest::seller_details::NewOwnTerms = given::<SetOwnTerms>().body;
    let _: SetOwnTerms = SetOwnTerms::new(given::<proto::rest::seller_details::NewOwnTerms>());
    implements!(SetOwnTerms: Operation<Response = proto::rest::seller_details::OwnTerms> + Send + Sync);
    let _: String = given::<ReadOutboxHtml>().id;
    let _: ReadOutboxHtml = ReadOutboxHtml::new(given::<&str>());
    implements!(ReadOutboxHtml: Operation<Response = Raw> + Send + Sync);
    let _: proto::rest::reach::ReachQuery = given::<ReadReach>().query;
    let _: ReadReach = ReadReach::new();
    let _: ReadReach = ReadReach::with_query(given::<ReadReach>(), given::<proto::rest::reach::ReachQuery>());
    implements!(ReadReach: Operation<Response = proto::rest::reach::Reach> + Send + Sync);
}

async fn proto_rest_payment_methods() {
    use proto::rest::payment_methods::{
        ALL, AMOUNT_OUT_OF_RANGE, CARD, LateCharge, LateChargeBuilder, METHOD_CHANGED, METHOD_NOT_OFFERED,
        MethodsForAmount, MethodsForAmountBuilder, MethodsForCurrency, MethodsForCurrencyBuilder, NOT_APPROVED,
        NewPayment, NewPaymentBuilder, PaymentMethod, PaymentMethodBuilder, PaymentReturn, PaymentReturnBuilder,
        ReturnResult, SandboxBankDecision, SandboxBankDecisionBuilder, SandboxBankPayment, SandboxBankPaymentBuilder,
    };
    let _: Option<Vec<String>> = given::<NewPayment>().allowed_payment_methods;
    let _: Option<u64> = given::<NewPayment>().accepted_terms;
    NewPayment::builder().maybe_allowed_payment_methods(Some(given::<Vec<String>>()));
    NewPayment::builder().maybe_accepted_terms(Some(given::<u64>()));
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
        TERMS_NOT_ACCEPTED, TOO_MANY_DECLINES, TOO_MANY_ENDPOINTS, TOO_MANY_FOLLOWED, TOO_MANY_KEYS, TOO_MANY_MESSAGES,
        TOO_MANY_REFUNDS, TOO_MANY_REQUESTS, TOO_MANY_UNPAID, TOO_MANY_UNPAID_HOLDS, UNAUTHENTICATED, UNIT_BEING_PAID,
        UNIT_HELD, UNITS_AVAILABLE, UNSUPPORTED_MEDIA_TYPE, WAITLIST_CLOSED, WEAK_PASSWORD, WRONG_STATUS,
    };
    let _: &str = TERMS_NOT_ACCEPTED;
}

async fn proto_rest_reach() {
    use proto::rest::reach::{
        Missed, MissedBecause, MissedBuilder, Reach, ReachBuilder, ReachQuery, ReachQueryBuilder,
    };
    let _: Option<String> = given::<ReachQuery>().drop_id;
    let _: Option<String> = given::<ReachQuery>().starts_at;
    let _: Option<bool> = given::<ReachQuery>().waiting_room;
    ReachQuery::builder().maybe_drop_id(Some(given::<String>()));
    ReachQuery::builder().maybe_starts_at(Some(given::<String>()));
    ReachQuery::builder().maybe_waiting_room(Some(given::<bool>()));
    let _: ReachQuery = ReachQuery::builder().build();
    implements!(ReachQuery: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<Reach>().followers;
    let _: u64 = given::<Reach>().seconds;
    let _: Option<u64> = given::<Reach>().before_opening;
    let _: Option<u64> = given::<Reach>().during_room;
    let _: Option<Missed> = given::<Reach>().missed;
    Reach::builder().maybe_before_opening(Some(given::<u64>()));
    Reach::builder().maybe_during_room(Some(given::<u64>()));
    Reach::builder().maybe_missed(Some(given::<Missed>()));
    let _: Reach = Reach::builder().followers(given::<u64>()).seconds(given::<u64>()).build();
    implements!(Reach: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<Missed>().sent;
    let _: u64 = given::<Missed>().count;
    let _: MissedBecause = given::<Missed>().because;
    let _: bool = given::<Missed>().done;
    let _: Missed = Missed::builder()
        .sent(given::<u64>())
        .count(given::<u64>())
        .because(given::<MissedBecause>())
        .done(given::<bool>())
        .build();
    implements!(Missed: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    match given::<MissedBecause>() {
        MissedBecause::Sending { .. }
        | MissedBecause::Quota { .. }
        | MissedBecause::NotOnSale { .. }
        | MissedBecause::Outdated { .. }
        | MissedBecause::Undelivered { .. }
        | MissedBecause::Unknown { .. }
        | _ => {}
    }
    implements!(MissedBecause: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_refunds() {
    use proto::rest::refunds::{
        NewRefund, NewRefundBuilder, OutsideRefund, OutsideRefundBuilder, QuoteRefund, QuoteRefundBuilder, RefundQuote,
        RefundQuoteBuilder,
    };
    let _: Option<proto::rest::Money> = given::<RefundQuote>().ended_free_shipping;
    RefundQuote::builder().maybe_ended_free_shipping(Some(given::<proto::rest::Money>()));
}

async fn proto_rest_seller_details() {
    use proto::rest::seller_details::{
        NewOwnTerms, NewOwnTermsBuilder, NewSellerDetails, NewSellerDetailsBuilder, OwnTerms, OwnTermsBuilder,
        SellerDetails, SellerDetailsBuilder, SellerKind,
    };
    let _: Option<String> = given::<NewOwnTerms>().text;
    let _: Option<String> = given::<NewOwnTerms>().statement;
    NewOwnTerms::builder().maybe_text(Some(given::<String>()));
    NewOwnTerms::builder().maybe_statement(Some(given::<String>()));
    let _: NewOwnTerms = NewOwnTerms::builder().build();
    implements!(NewOwnTerms: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
    let _: u64 = given::<OwnTerms>().version;
    let _: Option<String> = given::<OwnTerms>().text;
    let _: Option<String> = given::<OwnTerms>().statement;
    OwnTerms::builder().maybe_text(Some(given::<String>()));
    OwnTerms::builder().maybe_statement(Some(given::<String>()));
    let _: OwnTerms = OwnTerms::builder().version(given::<u64>()).build();
    implements!(OwnTerms: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::DeserializeOwned + std::fmt::Debug);
}

async fn proto_rest_shared_addresses() {
    use proto::rest::shared_addresses::{
        BulkRefund, BulkRefundBuilder, BulkRefundRequest, ORDERS_MAX, SharedAddress, SharedAddressBuilder,
        SharedAddressOrder, SharedAddressOrderBuilder, SkippedOrder, SkippedOrderBuilder,
    };
    let _: bool = given::<SharedAddress>().over_limit;
    SharedAddress::builder().maybe_over_limit(Some(given::<bool>()));
}

async fn proto_rest_shelf() {
    use proto::rest::shelf::{
        ItemOnShelf, ItemOnShelfBuilder, PRODUCTS_MAX, Shelf, ShelfBuilder, ShelfChange, ShelfChangeBuilder,
        ShelfChangeKind, ShelfCount, ShelfCountBuilder, ShelfPlace, ShelfQuery, Shelves, ShelvesBuilder,
    };
    let _: bool = given::<Shelf>().fresh;
    let _: Option<String> = given::<Shelf>().message_after_payment;
    Shelf::builder().maybe_fresh(Some(given::<bool>()));
    Shelf::builder().maybe_message_after_payment(Some(given::<String>()));
    let _: Vec<proto::rest::moves::UnitsInDrop> = given::<ShelfCount>().free_in_drops;
    let _: Option<u64> = given::<ShelfCount>().last_batch;
    let _: Vec<String> = given::<ShelfCount>().former_names;
    ShelfCount::builder().maybe_free_in_drops(Some(given::<Vec<proto::rest::moves::UnitsInDrop>>()));
    ShelfCount::builder().maybe_last_batch(Some(given::<u64>()));
    ShelfCount::builder().maybe_former_names(Some(given::<Vec<String>>()));
    let _: Option<String> = given::<ShelfChange>().drop_id;
    ShelfChange::builder().maybe_drop_id(Some(given::<String>()));
    let _: &str = ShelfChange::LAST_DROP;
}
