//! A fake API: a small shop in memory, with a drop in every status. It records all requests.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use axum::body::{Body, Bytes};
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use axum::{Json, Router};
use futures_util::StreamExt;
use http::{Method, StatusCode, Uri, header};
use livedrop_proto::rest::accounts::{Account, OpenSession, Role, Session};
use livedrop_proto::rest::api_keys::{ApiKey, NewApiKey, Right, Sites};
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::delivery::{Address, NewShipment, Parcel, ParcelError, ParcelsShipped, Receipt, Shipment};
use livedrop_proto::rest::draws::{BeaconName, DrawEntry, DrawStatus, DropDraw};
use livedrop_proto::rest::drops::{Drop, DropProduct, DropStats, DropStatus, Item, SalesMinute};
use livedrop_proto::rest::messaging::{
    AlertCounts, Channels, Invitation, InvitationCounts, InvitePeople, OutboxMail, PeopleInvited, PushDevice,
};
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::orders::{Order, OrderShipping, OrderStatus};
use livedrop_proto::rest::passkeys::{AppSecret, NewPasskeyChallenge, Passkey, SignInMethods};
use livedrop_proto::rest::pictures::{Picture, PictureUpload, Profile};
use livedrop_proto::rest::products::Product;
use livedrop_proto::rest::search::{Facets, FoundDrop, FoundProduct, FoundStatus, Highlights, SearchPage, TagCount};
use livedrop_proto::rest::{List, Money, Wide};
use serde::Serialize;
use serde_json::json;
use tokio::sync::{broadcast, watch};

pub const NOW: &str = "2026-11-23T13:18:00.000Z";

/// The shop and the recorded requests.
#[derive(Clone)]
pub struct FakeApi(Arc<FakeShop>);

pub struct FakeShop {
    pub drops: Mutex<Vec<Drop>>,
    pub order: Mutex<Option<Order>>,
    /// The address and the parcels of the order.
    pub address: Mutex<Option<Address>>,
    pub shipments: Mutex<Vec<Shipment>>,
    /// The visitor's entry in a draw, and whether they are on a waiting list.
    pub entry: Mutex<Option<DrawEntry>>,
    pub waits: Mutex<bool>,
    /// Whether the visitor signed in more than an hour ago.
    pub is_long_ago: Mutex<bool>,
    /// How the visitor signs in.
    pub methods: Mutex<SignInMethods>,
    /// Whether those who sign in wait in line.
    pub has_line: watch::Sender<bool>,
    /// Where Mira sells.
    pub sites: Mutex<Sites>,
    /// Why purchases are refused from now on.
    pub refusal: Mutex<Option<&'static str>>,
    /// Whether the visitor follows Mira, and what they hear of.
    follows: Mutex<bool>,
    pub channels: Mutex<Channels>,
    /// What the page of Mira says.
    pub profile: Mutex<Profile>,
    /// Method, URI and body of each request, in order.
    pub requests: Mutex<Vec<String>>,
    /// Text replacements in all responses from now on.
    pub replacements: Mutex<Vec<(&'static str, &'static str)>>,
    /// The error that every request gets from now on.
    pub failure: Mutex<Option<(u16, &'static str)>>,
    /// Whether too many nodes are away to write or to read what is newest.
    pub lacks_majority: Mutex<bool>,
    used_refresh_tokens: Mutex<BTreeSet<String>>,
    /// Events of drops.
    pub events: broadcast::Sender<&'static str>,
}

impl std::ops::Deref for FakeApi {
    type Target = FakeShop;

    fn deref(&self) -> &FakeShop {
        &self.0
    }
}

pub fn euros(amount: u64) -> Money {
    Money { amount, currency: "EUR".into() }
}

/// A drop with a single variant, of which `left` of 100 units are available.
pub fn drop(id: &str, name: &str, status: DropStatus, left: u64) -> Drop {
    let item = Item { sku: "default".into(), stock: 100, available: left, held: 0, sold: 100 - left };
    Drop {
        id: format!("drp_{id}"),
        product: DropProduct {
            id: format!("prd_{id}"),
            name: name.into(),
            image_url: None,
            price: euros(4_900),
            pictures: Vec::new(),
        },
        creator_id: "usr_mira".into(),
        status,
        starts_at: if status == DropStatus::Upcoming { "2026-11-23T13:22:12.000Z" } else { "2026-11-23T13:00:00.000Z" }
            .into(),
        ends_at: Some("2026-11-23T14:00:00.000Z".into()),
        items: vec![item],
        per_customer_limit: 1,
        hold_seconds: 600,
        low_stock_threshold: 10,
        time_zone: None,
        created_at: NOW.into(),
        ships_to: Vec::new(),
        ships_by: None,
        delay_reason: None,
        tax_percent: None,
        seller: None,
        offer_seconds: None,
        verified_email: None,
        draw: None,
        set_aside: None,
        access: None,
        server_time: NOW.into(),
    }
}

/// A draw whose list is fixed, unless it is open.
pub fn draw(status: DrawStatus) -> DropDraw {
    DropDraw {
        status,
        draw_at: "2026-11-27T17:00:00.000Z".into(),
        round: 37_154_412,
        round_at: "2026-11-27T17:10:00.000Z".into(),
        beacon: BeaconName::Quicknet,
        entrants: 212,
        left_out: 3,
        verified: 180,
        returning: 41,
        root: (status != DrawStatus::Open).then(|| "5e1f".repeat(16)),
        failed_because: (status == DrawStatus::Failed).then(|| "no_beacon".into()),
    }
}

pub fn entry(place: Option<u64>) -> DrawEntry {
    DrawEntry {
        drop_id: "drp_live".into(),
        alias: "als_6EME3RMCTB4G26KMASZY20PS1M".into(),
        sku: "default".into(),
        quantity: 1,
        standing: "in".into(),
        place,
        statement: Some("entry.signed.token".into()),
    }
}

pub fn address() -> Address {
    Address {
        name: "Ada Lovelace".into(),
        line1: "Hauptstraße 5".into(),
        line2: None,
        postal_code: "01067".into(),
        city: "Dresden".into(),
        region: None,
        country: "DE".into(),
    }
}

impl FakeApi {
    pub fn new() -> Self {
        use DropStatus::*;
        let drops = vec![
            drop("live", "Ceramic Moon Lamp", Live, 37),
            drop("low", "Night Ferry, signed print", Live, 3),
            drop("soon", "Tide Clock", Upcoming, 100),
            Drop { draw: Some(draw(DrawStatus::Drawn)), ..drop("gone", "Harbor Lantern", SoldOut, 0) },
            drop("paused", "Salt Glaze Mug", Paused, 40),
            drop("over", "Last Summer's Map", Ended, 0),
            drop("off", "Dock Worker Jacket", Cancelled, 100),
        ];
        FakeApi(Arc::new(FakeShop {
            drops: Mutex::new(drops),
            order: Mutex::default(),
            address: Mutex::default(),
            shipments: Mutex::default(),
            entry: Mutex::default(),
            waits: Mutex::default(),
            is_long_ago: Mutex::default(),
            methods: Mutex::new(SignInMethods {
                password: true,
                passkeys: vec![Passkey {
                    id: "cGhvbmU".into(),
                    name: "Phone".into(),
                    added_at: "2026-11-17T12:00:00.000Z".into(),
                    last_used_at: Some("2026-11-23T13:06:00.000Z".into()),
                }],
                app: false,
                second_factor: false,
            }),
            has_line: watch::Sender::new(false),
            sites: Mutex::new(Sites { origins: vec!["https://mira.example".into()] }),
            refusal: Mutex::default(),
            follows: Mutex::default(),
            profile: Mutex::default(),
            channels: Mutex::new(Channels { mail: vec!["opening".into()], push: vec!["opening".into()] }),
            requests: Mutex::default(),
            replacements: Mutex::default(),
            failure: Mutex::default(),
            lacks_majority: Mutex::default(),
            used_refresh_tokens: Mutex::default(),
            events: broadcast::channel(16).0,
        }))
    }

    pub fn router(&self) -> Router {
        // One route with a path parameter, as the real API has: it must not see the parameters of the page's route.
        Router::new().route("/v1/drops/{id}", any(with_path_parameter)).fallback(answer).with_state(self.clone())
    }

    pub fn count_requests(&self, what: &str) -> usize {
        self.requests.lock().unwrap().iter().filter(|request| request.starts_with(what)).count()
    }
}

pub fn problem(status: u16, code: &str) -> Response {
    let body = json!({"type": "/problems/x", "title": code, "status": status, "detail": "As the test has it.", "code": code, "request_id": "req_test"});
    (StatusCode::from_u16(status).unwrap(), Json(body)).into_response()
}

/// The password or the code was right.
fn second_factor_required() -> Response {
    let body = json!({"type": "/problems/x", "title": "Second step", "status": 401, "detail": "", "code": "second_factor_required", "request_id": "req_test", "ticket": "dGlja2V0"});
    (StatusCode::UNAUTHORIZED, Json(body)).into_response()
}

/// The problem of a field that is wrong.
fn invalid(pointer: &str, detail: &str) -> Response {
    let errors = json!([{"pointer": pointer, "detail": detail}]);
    let body = json!({"type": "/problems/x", "title": "Invalid", "status": 422, "detail": "See `errors`.", "code": "invalid_request", "request_id": "req_test", "errors": errors});
    (StatusCode::UNPROCESSABLE_ENTITY, Json(body)).into_response()
}

fn ok(body: impl Serialize) -> Response {
    Json(body).into_response()
}

fn list<T: Serialize>(items: Vec<T>) -> Response {
    ok(List { items, has_more: false, next_cursor: None })
}

fn account(name: &str) -> Account {
    let role = match name {
        "mira" => Role::Creator,
        "ops" => Role::Operator,
        _ => Role::Buyer,
    };
    let display_name = name[..1].to_uppercase() + &name[1..];
    Account {
        id: format!("usr_{name}"),
        email: format!("{name}@demo.example"),
        display_name,
        role,
        created_at: NOW.into(),
        // Nell has not confirmed her address.
        email_verified_at: (name != "nell").then(|| NOW.into()),
        language: (name == "greta").then(|| "de".into()),
    }
}

fn session(name: &str, turn: u32) -> Session {
    Session {
        access_token: format!("access.{name}.{turn}"),
        refresh_token: format!("refresh.{name}.{turn}"),
        token_type: "Bearer".into(),
        expires_in: 900,
        account: account(name),
    }
}

fn open_session(id: &str, device: &str) -> OpenSession {
    let (opened_at, last_used_at) = ("2026-11-17T12:00:00.000Z".into(), "2026-11-23T13:06:00.000Z".into());
    OpenSession { id: id.into(), device: device.into(), opened_at, last_used_at, current: id == "ses_own" }
}

fn api_key(new: NewApiKey) -> ApiKey {
    ApiKey {
        id: "key_1".into(),
        name: new.name.or_else(|| Some(new.site.as_ref()?.origin.clone())).unwrap(),
        rights: new.rights,
        per_minute: new.per_minute.unwrap_or(600),
        created_at: NOW.into(),
        expires_at: new.expires_in_days.map(|_| "2027-03-05T12:00:00.000Z".into()),
        last_used_at: None,
        creator_id: new.site.map(|site| site.creator_id),
        key: None,
    }
}

fn product(drop: &Drop) -> Product {
    Product {
        id: drop.product.id.clone(),
        creator_id: drop.creator_id.clone(),
        name: drop.product.name.clone(),
        description: "Hand-thrown, glazed twice.\n\n<script>alert(1)</script>".into(),
        image_url: None,
        price: drop.product.price.clone(),
        tags: vec!["home".into(), "tea & \"cake\"".into()],
        retired: false,
        created_at: NOW.into(),
        pictures: drop.product.pictures.clone(),
    }
}

fn picture(id: &str) -> Picture {
    let url = format!("https://shop.example/pictures/{id}/1600");
    Picture { id: id.to_owned(), width: 4_032, height: 3_024, url }
}

fn found(drop: &Drop) -> FoundProduct {
    let status = match drop.status {
        DropStatus::Upcoming => FoundStatus::Upcoming,
        DropStatus::Live => FoundStatus::Live,
        DropStatus::Paused => FoundStatus::Paused,
        DropStatus::SoldOut => FoundStatus::SoldOut,
        DropStatus::Ended => FoundStatus::Ended,
        DropStatus::Cancelled => FoundStatus::None,
    };
    let Product { id, creator_id, name, description, image_url, price, tags, created_at, pictures, .. } = product(drop);
    let sold_in = FoundDrop {
        id: drop.id.clone(),
        status,
        purchasable: status == FoundStatus::Live,
        price: price.clone(),
        starts_at: drop.starts_at.clone(),
        ends_at: drop.ends_at.clone(),
        items: drop.items.clone(),
        draw_at: drop.draw.as_ref().filter(|_| drop.status == DropStatus::Live).map(|draw| draw.draw_at.clone()),
    };
    FoundProduct {
        id,
        creator_id,
        creator_name: "Mira".into(),
        name,
        description,
        image_url,
        price,
        tags,
        created_at,
        drop: Some(sold_in),
        pictures,
        highlights: Highlights::default(),
    }
}

async fn with_path_parameter(Path(id): Path<String>, api: State<FakeApi>, request: Request) -> Response {
    let path = request.uri().path();
    assert!(path.ends_with(&id) || path.contains('%'), "{path} does not end with {id}");
    answer(api, request).await
}

async fn answer(State(api): State<FakeApi>, request: Request) -> Response {
    let replacements = api.replacements.lock().unwrap().clone();
    let response = respond(api, request).await;
    let is_json = response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind == "application/json");
    if replacements.is_empty() || !is_json {
        return response;
    }
    let (head, body) = response.into_parts();
    let body = axum::body::to_bytes(body, 1 << 20).await.unwrap();
    let text = String::from_utf8(body.to_vec()).unwrap();
    let text = replacements.into_iter().fold(text, |text, (written, other)| text.replace(written, other));
    let mut response = Response::from_parts(head, Body::from(text));
    response.headers_mut().remove(header::CONTENT_LENGTH);
    response
}

/// Whether the real API asks a majority for this.
fn needs_majority(method: &Method, uri: &Uri) -> bool {
    let path: Vec<&str> = uri.path().trim_start_matches("/v1/").split('/').collect();
    let newest =
        matches!(path[..], ["drops", _] | ["drops", _, "waitlist" | "entry"] | ["me", "orders"] | ["orders", ..]);
    method != Method::GET || newest && !uri.query().unwrap_or_default().contains("consistency=local")
}

async fn respond(api: FakeApi, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let body = axum::body::to_bytes(body, 1 << 20).await.unwrap();
    let text = String::from_utf8_lossy(&body).into_owned();
    api.requests.lock().unwrap().push(format!("{} {} {text}", head.method, head.uri));
    if let Some((status, code)) = *api.failure.lock().unwrap() {
        return problem(status, code);
    }
    if *api.lacks_majority.lock().unwrap() && needs_majority(&head.method, &head.uri) {
        return problem(503, "no_quorum");
    }
    let bearer = head.headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok());
    let user = bearer.and_then(|bearer| bearer.split('.').nth(1)).map(str::to_owned);
    let path: Vec<&str> = head.uri.path().trim_start_matches("/v1/").split('/').collect();
    let drops = api.drops.lock().unwrap().clone();
    let find = |id: &str| drops.iter().find(|drop| drop.id == id || drop.product.id == id);
    match (&head.method, &path[..]) {
        (&Method::POST, ["sessions"]) => {
            if *api.has_line.borrow() {
                if head.headers["prefer"] == "wait=0" {
                    return problem(503, "overloaded");
                }
                api.has_line.subscribe().wait_for(|has_line| !has_line).await.unwrap();
            }
            *api.is_long_ago.lock().unwrap() = false;
            let body_json: serde_json::Value = serde_json::from_slice(&body).unwrap();
            let name = body_json["email"].as_str().unwrap().split('@').next().unwrap().to_owned();
            match body_json["password"] == "right" {
                // Otto has an app and a passkey.
                true if name == "otto" => second_factor_required(),
                true => ok(session(&name, 1)),
                false => problem(401, "bad_credentials"),
            }
        }
        (&Method::POST, ["sessions", "refresh"]) => refresh(&api, &body),
        (&Method::POST, ["sessions", "by_code"]) if text.contains("otto@") => second_factor_required(),
        (&Method::POST, ["sessions", "by_second_factor"]) if text.contains("\"ended\"") => {
            problem(401, "unauthenticated")
        }
        (&Method::POST, ["sessions", "by_passkey" | "by_second_factor"]) => {
            match text.contains("204 815") || text.contains("\"signature\":\"good\"") {
                true => ok(session("otto", 1)),
                false => problem(401, "bad_credentials"),
            }
        }
        (&Method::POST, ["sessions", "by_code"]) => {
            if text.contains("204 815") {
                ok(session("ada", 1))
            } else {
                problem(401, "bad_credentials")
            }
        }
        (&Method::POST, ["password_resets" | "sign_in_codes"]) => StatusCode::ACCEPTED.into_response(),
        (&Method::POST, ["second_factor_resets"]) if text.contains("\"by_mail\"") => problem(409, "wrong_status"),
        (&Method::POST, ["second_factor_resets"]) => StatusCode::ACCEPTED.into_response(),
        (
            _,
            [
                "password_resets" | "email_verifications" | "email_changes" | "second_factor_resets" | "unsubscribe",
                "old",
            ],
        ) => problem(404, "not_found"),
        (&Method::GET, ["email_verifications", link]) => ok(account(if *link == "used" { "ada" } else { "nell" })),
        (&Method::DELETE, ["email_verifications", "used"]) => problem(404, "not_found"),
        (_, ["password_resets", _]) if text.contains("password1") => problem(422, "weak_password"),
        (
            _,
            ["password_resets" | "email_verifications" | "email_changes" | "second_factor_resets" | "unsubscribe", _],
        ) => StatusCode::NO_CONTENT.into_response(),
        (&Method::GET, ["invitations", _]) => ok(Invitation {
            creator_id: "usr_mira".into(),
            creator: "Mira".into(),
            email: "ben@demo.example".into(),
            needs_name: true,
        }),
        (&Method::PUT, ["invitations", _]) if text == r#"{"accept":true}"# => invalid("/display_name", "is needed"),
        (&Method::PUT, ["invitations", _]) => StatusCode::NO_CONTENT.into_response(),
        (_, ["outbox"]) => list(vec![OutboxMail {
            id: "msg_1".into(),
            to: "ada@demo.example".into(),
            subject: "Ceramic Moon Lamp is live".into(),
            text: "Hello Ada,\n\n37 are left.\nhttp://127.0.0.1:8081/drops/drp_live".into(),
            link: Some("/drops/drp_live".into()),
            sent_at: NOW.into(),
        }]),
        (&Method::GET, ["me", "push_subscriptions"]) => {
            list(vec![PushDevice { endpoint: "https://push.example/1".into(), added_at: NOW.into() }])
        }
        (&Method::POST, ["accounts"]) => ok(account("new")),
        (_, ["sessions", "current"]) => StatusCode::NO_CONTENT.into_response(),
        (&Method::POST, ["drops"]) if text.contains("T17:05:00Z") => invalid("/ends_at", "must be after the draw"),
        (&Method::POST, ["drops"]) => {
            let mut drops = api.drops.lock().unwrap();
            let new = drop(&format!("new{}", drops.len()), "Tide Clock", DropStatus::Upcoming, 100);
            drops.push(new.clone());
            ok(new)
        }
        (_, ["drops"]) => {
            let pairs = || head.uri.query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
            let value = |name: &str| pairs().find_map(|(given, value)| (given == name).then_some(value));
            let is_of_all = value("creator_id").is_none() && value("product_id").is_none();
            let status = value("status").or(is_of_all.then_some("live"));
            let is_listed = |drop: &Drop| {
                let stage = match drop.status {
                    DropStatus::Upcoming => "upcoming",
                    DropStatus::Live | DropStatus::Paused | DropStatus::SoldOut => "live",
                    DropStatus::Ended | DropStatus::Cancelled => "ended",
                };
                status.is_none_or(|status| status == stage)
                    && value("product_id").is_none_or(|product| product == drop.product.id)
            };
            let mut items: Vec<Drop> = drops.into_iter().filter(is_listed).collect();
            let has_more = items.len() > 100;
            items.truncate(100);
            ok(List { items, has_more, next_cursor: None })
        }
        (_, ["drops", _, "events"]) => {
            let events = tokio_stream::wrappers::BroadcastStream::new(api.events.subscribe());
            Body::from_stream(events.map(|event| event.map(|text| Bytes::from_static(text.as_bytes())))).into_response()
        }
        (_, ["drops", id, "stats"]) => match find(id) {
            Some(drop) => ok(stats(drop)),
            None => problem(404, "not_found"),
        },
        (_, ["drops", id, "orders"]) if head.headers.get("accept").is_some_and(|accept| accept == "text/csv") => {
            format!("id,drop\r\nord_1,{id}\r\n").into_response()
        }
        (_, ["drops", _, "orders"]) => list(api.order.lock().unwrap().iter().cloned().collect()),
        (method, ["drops", id, "waitlist"]) if method == Method::PUT || *api.waits.lock().unwrap() => ok(
            json!({"drop_id": id, "sku": "default", "quantity": 1, "status": "waiting", "position": 4, "position_at_least": null, "order_id": null, "offer_expires_at": null}),
        ),
        (_, ["drops", _, "waitlist"]) => problem(404, "not_found"),
        // Cancelled before ledgers were kept.
        (_, ["drops", "drp_off", "ledger"]) => problem(404, "not_found"),
        (_, ["drops", "drp_over", "ledger"]) => ok(json!({"drop_id": "drp_over"})),
        (_, ["drops", _, "ledger"]) => problem(409, "wrong_status"),
        (_, ["drops", _, "line"]) => ok(json!({"asked": {"log_index": "48213", "at": "2026-11-23T13:00:00.812Z"},
            "last": {"log_index": "48190", "at": "2026-11-23T13:00:00.412Z"}, "given_back": 2, "offered": 2, "has_more": false})),
        (&Method::GET, ["drops", _, "shipments"])
            if head.headers.get("accept").is_some_and(|kind| kind == "text/csv") =>
        {
            "order_id,carrier\r\nord_1,\r\n".into_response()
        }
        (&Method::GET, ["drops", _, "shipments"]) => list(parcels(&api)),
        (&Method::POST, ["drops", _, "shipments"]) => {
            let detail = "there is no such order to send".to_owned();
            let failed = vec![ParcelError { place: "line 3".into(), order_id: Some("ord_9".into()), detail }];
            ok(ParcelsShipped { shipped: 12, skipped: 3, failed, ..ParcelsShipped::default() })
        }
        (&Method::POST, ["drops", _, "withdraw"]) => problem(409, "sold_out"),
        (&Method::POST, ["drops", id, "delay"]) => find(id).map_or_else(|| problem(404, "not_found"), ok),
        (&Method::PATCH, ["drops", _]) if text.contains("\"per_customer_limit\":1") => {
            invalid("/per_customer_limit", "can only be raised")
        }
        (_, ["drops", id]) => find(id).map_or_else(|| problem(404, "not_found"), ok),
        (_, ["products"]) => list(drops.iter().take(100).map(product).collect()),
        (_, ["products", id]) => match find(id) {
            Some(drop) => ([(header::ETAG, "\"7\"")], Json(product(drop))).into_response(),
            None => problem(404, "not_found"),
        },
        (_, ["creators", "usr_closed"]) => problem(404, "not_found"),
        (_, ["creators", id]) => {
            let Profile { text, links, picture } = api.profile.lock().unwrap().clone();
            ok(Creator {
                id: id.to_string(),
                display_name: "Mira".into(),
                follower_count: 1_284,
                created_at: NOW.into(),
                text: Some(text).filter(|text| !text.is_empty()),
                links,
                picture,
                sites: api.sites.lock().unwrap().origins.clone(),
            })
        }
        (_, ["search"]) => {
            let (mut shown, query) = (drops.clone(), head.uri.query().unwrap_or_default());
            if query.contains("status=upcoming&sort=starts_at") {
                shown.retain(|drop| drop.status == DropStatus::Upcoming);
                shown.sort_by(|one, other| one.starts_at.cmp(&other.starts_at));
            }
            if query.contains("status=live") {
                shown.retain(|drop| drop.status == DropStatus::Live);
            }
            ok(SearchPage {
                items: shown.iter().map(found).collect(),
                has_more: true,
                next_cursor: Some("next".into()),
                indexed_index: Wide(9),
                total: 40,
                facets: Some(Facets { tag: vec![TagCount { tag: "home".into(), count: 7 }], ..Facets::default() }),
                server_time: NOW.into(),
            })
        }
        (_, ["cluster"]) => ok(json!({"cluster_id": "c", "term": "3", "leader": "1", "nodes": [
            {"id": "1", "role": "leader", "http": "http://127.0.0.1:8081", "applied_index": "9", "reachable": true}]})),
        (_, ["cluster", "health"]) => ok(json!({"cluster_id": "c", "leader": "1", "writes_blocked": false, "nodes": [
            {"id": "2", "healthy": true, "takes_entries": true, "alarms": ["settings: differs from node 1 in mail.from"]}]})),
        (_, ["", "metrics"]) => "livedrop_event_streams 7\n".into_response(),
        _ if user.is_none() => problem(401, "unauthenticated"),
        (_, ["admin", ..]) if user.as_deref() != Some("ops") => problem(403, "forbidden"),
        (_, ["admin", "nodes"]) => ok(nodes()),
        (&Method::POST, ["admin", "nodes", id, "lead"]) => ok(json!({"said": format!("node {id} leads")})),
        (_, ["admin", "errors", _]) => problem(404, "not_found"),
        (&Method::GET, ["sessions"]) => {
            let program = head.headers.get(header::USER_AGENT).map_or("", |program| program.to_str().unwrap());
            let others = [("ses_phone", "Safari on iPhone"), ("ses_old", "")];
            list(
                [("ses_own", program)].into_iter().chain(others).map(|(id, device)| open_session(id, device)).collect(),
            )
        }
        // It has ended meanwhile.
        (&Method::DELETE, ["sessions", "ses_old"]) => problem(404, "not_found"),
        (&Method::PUT, ["me", "email"])
        | (&Method::DELETE, ["me"])
        | (_, ["me", "data" | "authenticator_app"])
        | (_, ["me", "passkeys", "challenge"])
            if *api.is_long_ago.lock().unwrap() =>
        {
            problem(403, "sign_in_again")
        }
        (&Method::POST, ["me", "api_keys"]) if *api.is_long_ago.lock().unwrap() && !text.contains("site") => {
            problem(403, "sign_in_again")
        }
        (&Method::PATCH, ["me"]) if text.contains("\"\"") => invalid("/display_name", "must be 1 to 200 characters"),
        (&Method::DELETE, ["me"]) if user.as_deref() == Some("mira") => problem(409, "wrong_status"),
        (&Method::DELETE, ["me"]) => StatusCode::NO_CONTENT.into_response(),
        (_, ["me"]) => ok(account(&user.unwrap())),
        (_, ["me", "email"]) if text.contains("taken@") => problem(409, "email_taken"),
        (_, ["me", "email"]) if text.contains("now@") => StatusCode::NO_CONTENT.into_response(),
        (&Method::PUT, ["me", "email"]) => StatusCode::ACCEPTED.into_response(),
        (_, ["me", "data"]) => {
            ([(header::CONTENT_DISPOSITION, "attachment; filename=\"livedrop-data.json\"")], "{}").into_response()
        }
        (_, ["me", "sign_in_methods"]) => ok(api.methods.lock().unwrap().clone()),
        (_, ["me", "passkeys", "challenge"]) => ok(NewPasskeyChallenge {
            challenge: "Y2hhbGxlbmdl".into(),
            rp_id: "shop.example".into(),
            user_id: "AQ".into(),
            user_name: "ada@demo.example".into(),
            display_name: "Ada".into(),
            known: vec!["cGhvbmU".into()],
        }),
        (&Method::POST, ["me", "passkeys"]) if text.contains("foreign") => {
            invalid("/credential", "belongs to another site")
        }
        (&Method::POST, ["me", "authenticator_app"]) => ok(AppSecret {
            secret: "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP".into(),
            uri: "otpauth://totp/Livedrop:ada%40demo.example?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=Livedrop"
                .into(),
        }),
        (_, ["me", "authenticator_app"]) if !text.contains("204 815") => invalid("/code", "is not right"),
        (method, ["me", "second_factor"]) => {
            api.methods.lock().unwrap().second_factor = method == Method::PUT;
            StatusCode::NO_CONTENT.into_response()
        }
        (&Method::GET, ["me", "api_keys"]) => list(vec![api_key(NewApiKey {
            name: Some("Till".into()),
            rights: vec![Right::Read],
            ..NewApiKey::default()
        })]),
        (&Method::POST, ["me", "api_keys"]) => {
            let key = api_key(serde_json::from_slice(&body).unwrap());
            (StatusCode::CREATED, Json(ApiKey { key: Some("ldk_secret".into()), ..key })).into_response()
        }
        (&Method::PUT, ["me", "sites"]) if text.contains("http://mira") => {
            invalid("/origins/0", "must begin with https")
        }
        (method, ["me", "sites"]) => {
            let mut sites = api.sites.lock().unwrap();
            if method == Method::PUT {
                *sites = serde_json::from_slice(&body).unwrap();
            }
            ok(sites.clone())
        }
        (&Method::POST, ["pictures"]) if text.starts_with("GIF") => problem(422, "invalid_request"),
        (&Method::POST, ["pictures"]) => (StatusCode::CREATED, Json(picture(&format!("pic_{text}")))).into_response(),
        (&Method::POST, ["picture_uploads"]) => ok(PictureUpload {
            id: "pic_far".into(),
            url: "https://bucket.example/uploads/pic_far".into(),
            expires_at: "2026-11-23T13:33:00.000Z".into(),
        }),
        (&Method::PUT, ["picture_uploads", id]) => ok(picture(id)),
        (method, ["me", "profile"]) => {
            let mut profile = api.profile.lock().unwrap();
            if method == Method::PUT {
                *profile = serde_json::from_slice(&body).unwrap();
            }
            ok(profile.clone())
        }
        (&Method::GET, ["me", "channels"]) => ok(api.channels.lock().unwrap().clone()),
        (&Method::PUT, ["me", "channels"]) => {
            *api.channels.lock().unwrap() = serde_json::from_slice(&body).unwrap();
            ok(api.channels.lock().unwrap().clone())
        }
        (&Method::GET, ["me", "invitations"]) => ok(InvitationCounts { asked: 1_203, accepted: 804, declined: 7 }),
        (&Method::POST, ["me", "invitations"]) => {
            let InvitePeople { people } = serde_json::from_slice(&body).unwrap();
            ok(PeopleInvited { invited: people.len() as u32, ..PeopleInvited::default() })
        }
        (_, ["drops", _, "alerts"]) => list(vec![AlertCounts {
            kind: "opening".into(),
            channel: "push".into(),
            sent: 1_203,
            failed: 0,
            unknown: 0,
            done: true,
        }]),
        (_, ["me", "following"]) => list(vec![json!({"id": "usr_mira", "display_name": "Mira", "followed_at": NOW})]),
        (&Method::GET, ["me", "following", _]) if !*api.follows.lock().unwrap() => problem(404, "not_found"),
        (method, ["me", "following", _]) => {
            *api.follows.lock().unwrap() = method != Method::DELETE;
            StatusCode::NO_CONTENT.into_response()
        }
        (_, ["me", "notifications"]) => list(vec![Notification {
            id: "7-0".into(),
            kind: "drop.live".into(),
            drop_id: "drp_live".into(),
            order_id: None,
            creator_id: Some("usr_mira".into()),
            created_at: NOW.into(),
            read: false,
            reason: None,
        }]),
        (&Method::GET, ["drops", _, "entry"]) => {
            api.entry.lock().unwrap().clone().map_or_else(|| problem(404, "not_found"), ok)
        }
        (&Method::PUT, ["drops", _, "entry"]) => {
            *api.entry.lock().unwrap() = Some(entry(None));
            ok(entry(None))
        }
        (&Method::DELETE, ["drops", _, "entry"]) => {
            *api.entry.lock().unwrap() = None;
            StatusCode::NO_CONTENT.into_response()
        }
        (&Method::PUT, ["drops", _, "access"]) if text.contains("AGAIN") => problem(429, "too_many_requests"),
        (&Method::PUT, ["drops", _, "access"]) if !text.contains("LANTERN") => invalid("/code", "is wrong"),
        (&Method::POST, ["statements"]) => ok(json!({"token": "sold.out.token", "statement": {
            "iss": "https://shop.example", "kind": "sold_out", "drop_id": "drp_live", "log_index": "48213"}})),
        (&Method::POST, ["orders"]) if user.as_deref() == Some("nell") => problem(409, "email_not_verified"),
        (&Method::POST, ["orders"]) if api.refusal.lock().unwrap().is_some() => {
            problem(409, api.refusal.lock().unwrap().unwrap_or_default())
        }
        (&Method::POST, ["orders"]) => {
            let order = order(OrderStatus::Reserved);
            *api.order.lock().unwrap() = Some(order.clone());
            ok(order)
        }
        (&Method::POST, ["orders", _, "pay"]) => {
            let order = order(OrderStatus::Confirmed);
            *api.order.lock().unwrap() = Some(order.clone());
            ok(order)
        }
        (&Method::POST, ["orders", _, "refund"]) => ok(api.order.lock().unwrap().clone()),
        (&Method::PUT, ["orders", _, "address"]) => match serde_json::from_slice::<Address>(&body).unwrap() {
            address if address.city.is_empty() => invalid("/city", "must not be empty"),
            address => {
                let order = parcel_order(OrderStatus::Reserved, Some(&address.country));
                *api.address.lock().unwrap() = Some(address);
                *api.order.lock().unwrap() = Some(order.clone());
                ok(order)
            }
        },
        (_, ["orders", _, "address"] | ["me", "address"]) => {
            api.address.lock().unwrap().clone().map_or_else(|| problem(404, "not_found"), ok)
        }
        (&Method::POST, ["orders", _, "shipments"]) => {
            let NewShipment { carrier, number, link } = serde_json::from_slice(&body).unwrap();
            if link.as_ref().is_some_and(|link| !link.starts_with("https")) {
                return invalid("/link", "must be an address");
            }
            api.shipments.lock().unwrap().push(Shipment { carrier, number, link, sent_at: NOW.into() });
            list(api.shipments.lock().unwrap().clone())
        }
        (_, ["orders", _, "shipments"]) => list(api.shipments.lock().unwrap().clone()),
        (_, ["orders", _, "receipt"]) => ok(receipt()),
        (_, ["order_names"]) => {
            list(vec![json!({"order_id": "ord_1", "product": "Ceramic Moon Lamp", "seller": "Mira"})])
        }
        (_, ["me", "orders"]) => list(api.order.lock().unwrap().iter().cloned().collect()),
        (_, ["orders", _]) => api.order.lock().unwrap().clone().map_or_else(|| problem(404, "not_found"), ok),
        (&Method::GET, ["webhook_endpoints"]) => list(Vec::<()>::new()),
        (&Method::POST, ["webhook_endpoints"]) if text.contains("discord.example") => ok(json!({
            "id": "whk_1", "url": "https://discord.example/1", "events": [], "enabled": true, "disabled_because": null,
            "failing_since": null, "created_at": NOW, "secret": "whsec_1", "format": "discord"})),
        (&Method::POST, ["webhook_endpoints"]) => invalid("/url", "must be a public address"),
        _ => StatusCode::NO_CONTENT.into_response(),
    }
}

/// Three nodes, the last of which does not respond.
fn nodes() -> serde_json::Value {
    let said = json!({"term": "3", "committed_index": "1284", "applied_index": "1284", "lag": "0", "snapshot_index": null,
        "version": "0.1.0", "disk_free_bytes": 41_000_000_000_u64, "disk_full": false, "disk_slow": false});
    let node = |id: u64, role: &str, said| json!({"id": id.to_string(), "role": role, "http": format!("http://127.0.0.1:808{id}"), "said": said});
    json!({"nodes": [node(1, "leader", said.clone()), node(2, "follower", said), node(3, "follower", serde_json::Value::Null)]})
}

/// A refresh token is valid once.
fn refresh(api: &FakeApi, body: &[u8]) -> Response {
    let body_json: serde_json::Value = serde_json::from_slice(body).unwrap();
    let token = body_json["refresh_token"].as_str().unwrap().to_owned();
    let mut parts = token.split('.').skip(1);
    let (name, turn) = (parts.next().unwrap().to_owned(), parts.next().unwrap().parse::<u32>().unwrap());
    match api.used_refresh_tokens.lock().unwrap().insert(token) {
        true => ok(session(&name, turn + 1)),
        false => problem(401, "unauthenticated"),
    }
}

pub fn order(status: OrderStatus) -> Order {
    Order {
        id: "ord_1".into(),
        drop_id: "drp_live".into(),
        product_id: "prd_live".into(),
        buyer_id: "usr_ada".into(),
        sku: "default".into(),
        quantity: 1,
        unit_price: euros(4_900),
        amount: euros(4_900),
        status,
        created_at: NOW.into(),
        hold_expires_at: "2026-11-23T13:28:00.000Z".into(),
        log_index: Wide(1_284),
        payment: None,
        refunded_units: None,
        shipping: None,
    }
}

/// An order that needs a parcel, which costs €4.90.
pub fn parcel_order(status: OrderStatus, country: Option<&str>) -> Order {
    let postage = euros(if country.is_some() { 490 } else { 0 });
    Order {
        amount: euros(4_900 + postage.amount),
        shipping: Some(OrderShipping { country: country.map(str::to_owned), postage, shipped_at: None }),
        ..order(status)
    }
}

/// The parcels to send: the order, unless it was sent.
fn parcels(api: &FakeApi) -> Vec<Parcel> {
    if !api.shipments.lock().unwrap().is_empty() {
        return Vec::new();
    }
    let order = api.order.lock().unwrap().clone();
    let parcel = |order: Order| Parcel {
        order_id: order.id,
        sku: order.sku,
        quantity: order.quantity,
        ordered_at: order.created_at,
        address: Some(address()),
    };
    order.map(parcel).into_iter().collect()
}

fn receipt() -> Receipt {
    Receipt {
        order_id: "ord_1".into(),
        seller: "Mira's Atelier\nHafenstraße 1".into(),
        product: "Ceramic Moon Lamp".into(),
        sku: "default".into(),
        quantity: 2,
        unit_price: euros(4_900),
        postage: Some(euros(490)),
        amount: euros(10_290),
        refunded: euros(4_900),
        // A day later than in UTC.
        paid_at: "2026-12-31T23:30:00.000Z".into(),
        time_zone: "Europe/Berlin".into(),
        tax_percent: Some("19".into()),
        tax: Some(euros(861)),
    }
}

fn stats(drop: &Drop) -> DropStats {
    let sold = drop.items.iter().map(|item| item.sold).sum();
    let minute = |at: u64| SalesMinute {
        minute: format!("2026-11-23T12:{at:02}:00.000Z"),
        orders: at % 7,
        units: at * 5 % 11,
        revenue: euros(0),
    };
    DropStats {
        drop_id: drop.id.clone(),
        items: drop.items.clone(),
        waiting: 4,
        confirmed_orders: sold,
        failed_orders: 1,
        expired_orders: 2,
        cancelled_orders: 0,
        refunded_orders: 0,
        confirmed_units: sold,
        refunded_units: 0,
        revenue: vec![euros(4_900 * sold)],
        refunded: vec![],
        hold_conversion: Some(0.93),
        per_minute: (20..59).map(minute).collect(),
    }
}
