//! Reads every response field as a client of the first release does. This test passes if it compiles.

use std::collections::BTreeMap;

use livedrop_proto::rest::accounts::{Account, Jwk, Jwks, Role, Session};
use livedrop_proto::rest::admin::{
    AdminAccount, Changed, FollowerLag, Happened, ImportedAccounts, Member, MemberState, Moment, MomentKind,
    NodeStatus, Nodes, SigningKey, SigningKeys, StateHash,
};
use livedrop_proto::rest::audit::AuditRecord;
use livedrop_proto::rest::cluster::{Cluster, ClusterNode, NodeRole};
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::drops::{Drop, DropProduct, DropStats, DropStatus, Item, SalesMinute};
use livedrop_proto::rest::events::Events;
use livedrop_proto::rest::follows::{Followed, ImportedFollowers};
use livedrop_proto::rest::list::List;
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::orders::{Order, OrderStatus, Payment, PaymentStatus, Refund};
use livedrop_proto::rest::payments::{LedgerSums, Movement, MovementKind, PaymentLine, PaymentStage, WebhookTaken};
use livedrop_proto::rest::problem::{FieldError, Problem};
use livedrop_proto::rest::products::Product;
use livedrop_proto::rest::search::{
    CreatorCount, Facets, FoundDrop, FoundProduct, FoundStatus, Highlights, PriceCount, SearchPage, StatusCount,
    Suggestion, Suggestions, TagCount,
};
use livedrop_proto::rest::waitlist::{WaitlistPlace, WaitlistStatus};
use livedrop_proto::rest::webhooks::{Delivery, DeliveryState, DeliveryTry, WebhookEndpoint};
use livedrop_proto::rest::{Money, Wide};
use serde_json::Value;

/// Reads the fields of each type.
macro_rules! reads {
    ($($shape:ty { $($field:ident: $type:ty),* })*) => {
        $(const _: fn(&$shape) = |given| {
            $(let _: &$type = &given.$field;)*
        };)*
    };
}

reads! {
    Account { id: String, email: String, display_name: String, role: Role, created_at: String }
    Session { access_token: String, refresh_token: String, token_type: String, expires_in: u64, account: Account }
    Jwks { keys: Vec<Jwk> }
    Jwk { kty: String, crv: String, kid: String, alg: String, usage: String, x: String }
    NodeStatus {
        id: String, cluster_id: String, role: NodeRole, term: Wide, leader: Option<String>, voters: Vec<String>,
        learners: Vec<String>, http: String, peer: String, committed_index: Wide, applied_index: Wide,
        last_log_index: Wide, purged_index: Option<Wide>, snapshot_index: Option<Wide>, followers: Vec<FollowerLag>,
        version: String, uptime_seconds: u64, alarms: Vec<String>, disk_free_bytes: Option<u64>,
        disk_bytes: Option<u64>, snapshot_age_seconds: Option<u64>, certificate_expires_at: Option<String>
    }
    Nodes { nodes: Vec<Member> }
    Member { id: String, role: NodeRole, http: String, said: Option<MemberState> }
    MemberState {
        term: Wide, committed_index: Wide, applied_index: Wide, lag: Wide, snapshot_index: Option<Wide>,
        version: String, disk_free_bytes: Option<u64>, disk_full: bool, disk_slow: bool
    }
    Changed { said: String }
    FollowerLag { id: String, matched_index: Option<Wide>, lag: Wide }
    StateHash { index: Wide, hash: String }
    AdminAccount {
        id: String, email: String, display_name: String, role: Role, created_at: String, disabled_at: Option<String>
    }
    SigningKey { id: String, signs: bool, added_at: Option<String>, retires_at: Option<String> }
    SigningKeys { keys: Vec<SigningKey> }
    ImportedAccounts { added: u32, taken: u32 }
    Happened { moments: Vec<Moment>, silent: Vec<String> }
    Moment {
        at: String, node: String, kind: MomentKind, name: String, level: Option<String>, took_micros: Option<u64>,
        failed: bool, trace_id: Option<String>, span_id: Option<String>, parent_id: Option<String>,
        details: BTreeMap<String, String>
    }
    AuditRecord {
        number: Wide, at: String, at_ms: u64, log_index: Wide, request_id: String, actor: String, action: String,
        subject: String, detail: String, previous: String, hash: String
    }
    Cluster { cluster_id: String, term: Wide, leader: Option<String>, rules: u32, nodes: Vec<ClusterNode> }
    ClusterNode {
        id: String, role: NodeRole, http: String, peer: String, applied_index: Option<Wide>, reachable: bool,
        version: Option<String>
    }
    Creator { id: String, display_name: String, follower_count: u64, created_at: String }
    Drop {
        id: String, product: DropProduct, creator_id: String, status: DropStatus, starts_at: String,
        ends_at: Option<String>, items: Vec<Item>, per_customer_limit: u32, hold_seconds: u32,
        low_stock_threshold: u64, created_at: String, server_time: String
    }
    DropProduct { id: String, name: String, image_url: Option<String>, price: Money }
    Item { sku: String, stock: u64, available: u64, held: u64, sold: u64 }
    DropStats {
        drop_id: String, items: Vec<Item>, waiting: u64, confirmed_orders: u64, failed_orders: u64,
        expired_orders: u64, cancelled_orders: u64, refunded_orders: u64, confirmed_units: u64, refunded_units: u64,
        revenue: Vec<Money>, refunded: Vec<Money>, hold_conversion: Option<f64>, per_minute: Vec<SalesMinute>
    }
    SalesMinute { minute: String, orders: u64, units: u64, revenue: Money }
    Events { items: Vec<Value>, has_more: bool, next_after: String, oldest_index: Wide }
    Followed { id: String, display_name: Option<String>, followed_at: String }
    ImportedFollowers { added: u32, already: u32, unknown: u32, refused: u32 }
    List<Order> { items: Vec<Order>, has_more: bool, next_cursor: Option<String> }
    Notification {
        id: String, kind: String, drop_id: String, order_id: Option<String>, creator_id: Option<String>,
        created_at: String, read: bool
    }
    Payment {
        status: PaymentStatus, method: String, declined: Option<String>, redirect_url: Option<String>,
        refunded: Money, refunds: Vec<Refund>
    }
    Refund { number: u32, amount: Money, requested_at: String, done_at: Option<String> }
    Order {
        id: String, drop_id: String, product_id: String, buyer_id: String, sku: String, quantity: u32,
        unit_price: Money, amount: Money, status: OrderStatus, created_at: String, hold_expires_at: String,
        log_index: Wide, payment: Option<Payment>
    }
    PaymentLine {
        order_id: String, order_status: OrderStatus, amount: Money, gateway: String, stage: PaymentStage,
        intent_id: Option<String>, charged: Money, refunded: Money, ledger: Option<LedgerSums>, open: bool
    }
    LedgerSums { charged: Money, refunded: Money }
    Movement { at: String, kind: MovementKind, intent_id: String, order_id: String, amount: Money }
    WebhookTaken { looked: bool }
    Problem {
        kind: String, title: String, status: u16, detail: String, code: String, request_id: String,
        errors: Vec<FieldError>, opens_at: Option<String>, violated_policies: Vec<String>
    }
    FieldError { pointer: String, detail: String }
    Product {
        id: String, creator_id: String, name: String, description: String, image_url: Option<String>, price: Money,
        tags: Vec<String>, retired: bool, created_at: String
    }
    SearchPage {
        items: Vec<FoundProduct>, has_more: bool, next_cursor: Option<String>, indexed_index: Wide, total: u64,
        facets: Option<Facets>, server_time: String
    }
    FoundProduct {
        id: String, creator_id: String, creator_name: String, name: String, description: String,
        image_url: Option<String>, price: Money, tags: Vec<String>, created_at: String, drop: Option<FoundDrop>,
        highlights: Highlights
    }
    FoundDrop {
        id: String, status: FoundStatus, purchasable: bool, price: Money, starts_at: String, ends_at: Option<String>,
        items: Vec<Item>
    }
    Highlights { name: Option<String>, description: Option<String>, creator_name: Option<String>, tags: Vec<String> }
    Facets { creator: Vec<CreatorCount>, tag: Vec<TagCount>, status: Vec<StatusCount>, price: Vec<PriceCount> }
    CreatorCount { id: String, name: String, count: u64 }
    TagCount { tag: String, count: u64 }
    StatusCount { status: FoundStatus, count: u64 }
    PriceCount { min: u64, max: Option<u64>, count: u64 }
    Suggestions { items: Vec<Suggestion>, indexed_index: Wide }
    Suggestion { name: String, product_id: String }
    WaitlistPlace {
        drop_id: String, sku: String, quantity: u32, status: WaitlistStatus, position: Option<u32>,
        position_at_least: Option<u32>, order_id: Option<String>, offer_expires_at: Option<String>
    }
    WebhookEndpoint {
        id: String, url: String, events: Vec<String>, enabled: bool, disabled_because: Option<String>,
        failing_since: Option<String>, created_at: String, secret: Option<String>
    }
    Delivery {
        id: String, kind: String, state: DeliveryState, created_at: String, next_try_at: Option<String>,
        tries: Vec<DeliveryTry>
    }
    DeliveryTry { at: String, status: Option<u16>, error: Option<String>, duration_ms: u64 }
}
