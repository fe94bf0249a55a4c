//! The routes of the fake cluster.

mod draws;
mod own_account;
mod passkeys;
mod search;

use std::sync::{Arc, Mutex};

use axum::Json;
use axum::Router;
use axum::body::Bytes;
use axum::extract::{Path, Query, RawQuery, Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{delete, get, post, put};
use livedrop_proto::rest::admin::{ImportAccounts, ImportedAccounts};
use livedrop_proto::rest::delivery::{
    Address, NewShipment, Parcel, ParcelError, ParcelsShipped, Receipt, ShipParcels, Shipment,
};
use livedrop_proto::rest::drops::{DelayDrop, Withdraw};
use livedrop_proto::rest::follows::{ImportFollowers, ImportedFollowers};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::messaging::{
    AdminMail, InvitationCounts, InvitationError, InvitePeople, ListMail, MailRequest, MailState, MailTested,
    PeopleInvited, PushTest, SignInByCode, TestMail,
};
use livedrop_proto::rest::orders::{
    FindOrder, HowToPay, Order, OrderShipping, OrderStatus, PayOrder, Payment, PaymentStatus, PlaceOrder, RefundRequest,
};
use livedrop_proto::rest::pictures::Picture;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::{INDEX_HEADER, List, Money, NODE_HEADER, Problem, Wide};
use serde_json::{Map, Value, json};

use super::{FakeShop, Fault};

const NOW: &str = "2026-11-23T13:18:00.000Z";

#[derive(Clone)]
struct Node {
    shop: Arc<Mutex<FakeShop>>,
    place: usize,
    addresses: Vec<String>,
}

pub fn router(shop: Arc<Mutex<FakeShop>>, place: usize, addresses: Vec<String>) -> Router {
    let node = Node { shop, place, addresses };
    Router::new()
        .route("/v1/accounts", post(account))
        .route("/v1/sessions", post(session))
        .route(
            "/v1/me",
            get(async |headers: HeaderMap| match token(&headers).as_str() {
                "" | "stale" => problem(401, code::UNAUTHENTICATED),
                _ => Json(account_json("ada@example.com", "buyer")).into_response(),
            }),
        )
        .route("/v1/sign_in_codes", post(async |Json(_): Json<MailRequest>| StatusCode::ACCEPTED))
        .route("/v1/sessions/by_code", post(session_by_code))
        .route("/v1/me/push_subscriptions/test", post(test_push))
        .route("/v1/me/invitations", get(invitation_counts).post(invite))
        .route("/v1/admin/mail", get(mails))
        .route("/v1/admin/mail/test", post(test_mail))
        .route(
            "/v1/admin/mail/{id}/resend",
            post(async |Path(id): Path<String>| (StatusCode::ACCEPTED, Json(mail(id, MailState::Pending)))),
        )
        .route("/v1/sessions/refresh", post(refresh))
        .route(
            "/v1/sessions/current",
            delete(async |headers: HeaderMap| match token(&headers).as_str() {
                "" | "stale" => problem(401, code::UNAUTHENTICATED),
                _ => StatusCode::NO_CONTENT.into_response(),
            }),
        )
        .route("/v1/products", post(create_product).get(products))
        .route("/v1/products/{id}", get(product).patch(edit_product))
        .route("/v1/pictures", post(upload_picture))
        .route("/v1/drops", post(create_drop).get(list))
        .route("/v1/drops/{id}", get(drop).patch(edit_drop))
        .route(
            "/v1/drops/{id}/waitlist",
            get(waitlist_position).put(waitlist_position).delete(async || StatusCode::NO_CONTENT),
        )
        .route("/v1/drops/{id}/withdraw", post(withdraw))
        .route("/v1/drops/{id}/delay", post(delay))
        .route("/v1/drops/{id}/shipments", get(parcels).post(ship_parcels))
        .route("/v1/me/following", get(list))
        .route("/v1/me/following/{id}", put(follow).delete(unfollow))
        .route("/v1/creators/{id}", get(creator))
        .route("/v1/orders", post(place_order).get(find))
        .route("/v1/orders/{id}", get(read_order))
        .route("/v1/orders/{id}/pay", post(pay_order))
        .route("/v1/orders/{id}/address", get(address).put(set_address))
        .route("/v1/orders/{id}/shipments", get(shipments).post(ship))
        .route("/v1/orders/{id}/receipt", get(receipt))
        .route("/v1/orders/{id}/refund", post(refund))
        .route("/v1/cluster", get(cluster))
        .route("/readyz", get(ready))
        .route("/v1/admin/hash", get(hash))
        .route("/v1/admin/status", get(status))
        .route("/v1/admin/followers", post(import_followers))
        .route("/v1/admin/accounts/import", post(import_accounts))
        .merge(draws::routes())
        .merge(own_account::routes())
        .merge(passkeys::routes())
        .merge(search::routes())
        .fallback(async || problem(404, code::NOT_FOUND))
        .layer(middleware::from_fn_with_state(node.clone(), record_request))
        .with_state(node)
}

async fn record_request(State(node): State<Node>, request: Request, next: Next) -> Response {
    let line = format!("{} {}", request.method(), request.uri().path());
    let waits_for_room = {
        let mut shop = node.shop.lock().unwrap();
        shop.requests.push(line);
        shop.waits_for_room
    };
    if waits_for_room {
        let body = "[-]disk failed: fewer than 9 bytes are free\nnot ready\n";
        return (StatusCode::SERVICE_UNAVAILABLE, body).into_response();
    }
    let mut response = next.run(request).await;
    response.headers_mut().insert(NODE_HEADER, (node.place + 1).into());
    response
}

async fn ready(State(node): State<Node>) -> Response {
    let shop = node.shop.lock().unwrap();
    let failing = match shop.full_disks.contains(&node.place) {
        true => "disk failed: 7 bytes are free; the reserve is 9",
        false if shop.is_split => "quorum failed: the leader has no quorum or does not respond",
        false => return "ok".into_response(),
    };
    (StatusCode::SERVICE_UNAVAILABLE, format!("[+]leader ok\n[-]{failing}\nnot ready\n")).into_response()
}

fn problem(status: u16, code: &str) -> Response {
    let problem = Problem {
        kind: format!("/problems/{code}"),
        title: format!("title of {code}"),
        status,
        detail: format!("detail of {code}"),
        code: code.to_owned(),
        request_id: "req_of_the_node".to_owned(),
        errors: Vec::new(),
        opens_at: None,
        violated_policies: Vec::new(),
        ticket: (code == code::SECOND_FACTOR_REQUIRED).then(|| "ticket".to_owned()),
    };
    let kind = [(header::CONTENT_TYPE, "application/problem+json"), (header::RETRY_AFTER, "0")];
    (StatusCode::from_u16(status).unwrap(), kind, serde_json::to_string(&problem).unwrap()).into_response()
}

fn token(headers: &HeaderMap) -> String {
    let value = headers.get(header::AUTHORIZATION).map(|value| value.to_str().unwrap());
    value.and_then(|value| value.strip_prefix("Bearer ")).unwrap_or_default().to_owned()
}

fn account_json(email: &str, role: &str) -> Value {
    json!({"id": format!("usr_{email}"), "email": email, "display_name": "A", "role": role, "created_at": NOW})
}

fn session_json(token: &str, email: &str) -> Value {
    json!({"access_token": token, "refresh_token": "again", "token_type": "Bearer", "expires_in": 900,
           "account": account_json(email, "buyer")})
}

async fn create_product(State(node): State<Node>, Json(mut product): Json<Value>) -> Response {
    let mut shop = node.shop.lock().unwrap();
    let own = [
        ("id", json!(format!("prd_{}", shop.products.len() + 1))),
        ("creator_id", json!("usr_1")),
        ("retired", json!(false)),
        ("created_at", json!(NOW)),
    ];
    own.into_iter().for_each(|(field, value)| product[field] = value);
    shop.products.insert(0, product.clone());
    (StatusCode::CREATED, [(INDEX_HEADER, shop.products.len())], Json(product)).into_response()
}

async fn products(State(node): State<Node>) -> Response {
    let mut shop = node.shop.lock().unwrap();
    if shop.refused_lists > 0 {
        shop.refused_lists -= 1;
        return problem(503, code::OVERLOADED);
    }
    Json(json!({"items": shop.products, "has_more": false, "next_cursor": null})).into_response()
}

async fn product(State(node): State<Node>, Path(id): Path<String>) -> Response {
    match node.shop.lock().unwrap().products.iter().find(|product| product["id"] == id) {
        Some(product) => Json(product.clone()).into_response(),
        None => problem(404, code::NOT_FOUND),
    }
}

async fn edit_product(
    State(node): State<Node>,
    Path(id): Path<String>,
    Json(change): Json<Map<String, Value>>,
) -> Response {
    let mut shop = node.shop.lock().unwrap();
    let Some(product) = shop.products.iter_mut().find(|product| product["id"] == id) else {
        return problem(404, code::NOT_FOUND);
    };
    *product = with_fields(product.take(), change);
    Json(product.clone()).into_response()
}

async fn upload_picture(State(node): State<Node>, content: Bytes) -> Response {
    let mut shop = node.shop.lock().unwrap();
    shop.pictures.push(content.to_vec());
    let id = format!("pic_{}", shop.pictures.len());
    let url = format!("{}/pictures/{id}/1600", node.addresses[node.place]);
    (StatusCode::CREATED, Json(Picture { id, width: 40, height: 30, url })).into_response()
}

fn drop_json(shop: &FakeShop) -> Value {
    let available = shop.stock.saturating_sub(shop.held);
    let drop = json!({"id": "drp_1", "creator_id": "usr_1", "status": "live", "starts_at": NOW, "ends_at": null,
           "product": {"id": "prd_1", "name": "Poster", "image_url": null, "price": {"amount": 4999, "currency": "EUR"}},
           "items": [{"sku": "default", "stock": shop.stock, "available": available, "held": shop.held, "sold": 0}],
           "per_customer_limit": 0, "hold_seconds": 600, "low_stock_threshold": 0, "time_zone": "Europe/Berlin",
           "created_at": NOW, "server_time": NOW});
    with_fields(drop, shop.terms.clone())
}

fn with_fields(mut object: Value, fields: Map<String, Value>) -> Value {
    fields.into_iter().for_each(|(field, value)| object[field] = value);
    object
}

async fn account(Json(body): Json<Value>) -> Response {
    if body["email"] == "taken@example.com" {
        return problem(409, code::EMAIL_TAKEN);
    }
    let account = account_json(body["email"].as_str().unwrap(), body["role"].as_str().unwrap());
    (StatusCode::CREATED, Json(account)).into_response()
}

/// The password `half` is right, and not enough.
async fn session(Json(body): Json<Value>) -> Response {
    match body["password"].as_str() {
        Some("wrong") => return problem(401, code::BAD_CREDENTIALS),
        Some("half") => return problem(401, code::SECOND_FACTOR_REQUIRED),
        _ => {}
    }
    let email = body["email"].as_str().unwrap();
    (StatusCode::CREATED, Json(session_json(&format!("token-of-{email}"), email))).into_response()
}

async fn session_by_code(Json(body): Json<SignInByCode>) -> Response {
    match body.code.as_str() {
        "204 815" => (StatusCode::CREATED, Json(session_json("by-code", &body.email))).into_response(),
        _ => problem(401, code::BAD_CREDENTIALS),
    }
}

/// The account has one device; the token `late` has none, and `stale` one that is gone.
async fn test_push(headers: HeaderMap) -> Response {
    let (service, delivered) = ("push.example".to_owned(), token(&headers) != "stale");
    let mut items = vec![PushTest { service, delivered, detail: "as the service said".to_owned() }];
    items.retain(|_| token(&headers) != "late");
    Json(List { items, has_more: false, next_cursor: None }).into_response()
}

async fn invitation_counts(State(node): State<Node>) -> Response {
    let asked = node.shop.lock().unwrap().invited.len() as u64;
    Json(InvitationCounts { asked, accepted: 0, declined: 0 }).into_response()
}

/// Refuses addresses at `invalid.example`.
async fn invite(State(node): State<Node>, Json(body): Json<InvitePeople>) -> Response {
    let (mut shop, mut done) = (node.shop.lock().unwrap(), PeopleInvited::default());
    for (at, person) in body.people.into_iter().enumerate() {
        if person.ends_with("@invalid.example") {
            let (place, detail) = (format!("entry {}", at + 1), "gets no mail".to_owned());
            done.failed.push(InvitationError { place, detail });
        } else if shop.invited.insert(person) {
            done.invited += 1;
        } else {
            done.known += 1;
        }
    }
    Json(done).into_response()
}

fn mail(id: String, state: MailState) -> AdminMail {
    AdminMail {
        id,
        kind: "receipt".to_owned(),
        state,
        account_id: "usr_1".to_owned(),
        order_id: Some("ord_1".to_owned()),
        tries: 1,
        created_at: NOW.to_owned(),
        next_try_at: None,
        answer: None,
    }
}

/// Three mails, one on each page.
async fn mails(Query(query): Query<ListMail>) -> Response {
    let place: usize = query.cursor.map_or(0, |cursor| cursor.parse().unwrap());
    let items = vec![mail(format!("msg_{place}"), query.state.unwrap_or(MailState::Sent))];
    let has_more = place < 2;
    Json(List { items, has_more, next_cursor: has_more.then(|| (place + 1).to_string()) }).into_response()
}

async fn test_mail(Json(body): Json<TestMail>) -> Response {
    let accepted = body.to == "ada@example.com";
    let answer = if accepted { "250 taken" } else { "550 unknown" }.to_owned();
    Json(MailTested { accepted, answer }).into_response()
}

/// A refresh token is valid once. Full disks refuse it.
async fn refresh(State(node): State<Node>, headers: HeaderMap) -> Response {
    let mut shop = node.shop.lock().unwrap();
    if shop.full_disks.len() > node.addresses.len() / 2 {
        return problem(503, code::DISK_FULL);
    }
    shop.refresh_keys.push(headers["idempotency-key"].to_str().unwrap().to_owned());
    match std::mem::replace(&mut shop.refreshed, true) {
        false => Json(session_json("operator", "ada@example.com")).into_response(),
        true => problem(401, code::UNAUTHENTICATED),
    }
}

async fn create_drop(State(node): State<Node>, Json(mut body): Json<Map<String, Value>>) -> Response {
    let mut shop = node.shop.lock().unwrap();
    shop.stock = body["stock"].as_u64().unwrap();
    shop.per_customer_limit = body["per_customer_limit"].as_u64().unwrap() as u32;
    let more = draws::terms(&body);
    let terms = ["ships_to", "ships_by", "tax_percent", "seller", "offer_seconds", "verified_email"];
    body.retain(|field, _| terms.contains(&field.as_str()));
    body.extend(more);
    shop.terms = body;
    (StatusCode::CREATED, Json(drop_json(&shop))).into_response()
}

/// Position 2; the token `lucky` has an offer, and `late` has no position.
async fn waitlist_position(headers: HeaderMap, Path(id): Path<String>) -> Response {
    let offer = match token(&headers).as_str() {
        "late" => return problem(404, code::NOT_FOUND),
        "lucky" => Some("ord_1"),
        _ => None,
    };
    let (status, position) = if offer.is_some() { ("offered", None) } else { ("waiting", Some(2)) };
    let place = json!({"drop_id": id, "sku": "default", "quantity": 1, "status": status, "position": position,
                       "order_id": offer, "offer_expires_at": offer.map(|_| NOW)});
    Json(place).into_response()
}

async fn drop(State(node): State<Node>, Path(id): Path<String>) -> Response {
    match id.as_str() {
        "drp_1" => Json(drop_json(&node.shop.lock().unwrap())).into_response(),
        _ => problem(404, code::NOT_FOUND),
    }
}

/// Was planned in Berlin.
async fn edit_drop(State(node): State<Node>, Json(body): Json<Map<String, Value>>) -> Response {
    Json(with_fields(drop_json(&node.shop.lock().unwrap()), body)).into_response()
}

/// The token `stale` has ended.
async fn withdraw(State(node): State<Node>, headers: HeaderMap, Json(body): Json<Withdraw>) -> Response {
    if token(&headers) == "stale" {
        return problem(401, code::UNAUTHENTICATED);
    }
    let mut shop = node.shop.lock().unwrap();
    if shop.stock - shop.held < body.quantity {
        return problem(409, code::SOLD_OUT);
    }
    shop.stock -= body.quantity;
    Json(drop_json(&shop)).into_response()
}

async fn delay(State(node): State<Node>, Json(body): Json<DelayDrop>) -> Response {
    let mut shop = node.shop.lock().unwrap();
    shop.terms.insert("ships_by".to_owned(), body.ships_by.into());
    shop.terms.insert("delay_reason".to_owned(), body.reason.into());
    Json(drop_json(&shop)).into_response()
}

/// All orders with an address that were not sent, in pages of two or as CSV.
async fn parcels(State(node): State<Node>, Query(page): Query<Page>, headers: HeaderMap) -> Response {
    let shop = node.shop.lock().unwrap();
    let begin: usize = page.cursor.map_or(0, |cursor| cursor.parse().unwrap());
    let open = shop.addresses.iter().filter(|(order, _)| !shop.shipments.contains_key(*order));
    let parcel = |(order, address): (&String, &Address)| Parcel {
        order_id: order.clone(),
        sku: "default".to_owned(),
        quantity: 1,
        ordered_at: NOW.to_owned(),
        address: Some(address.clone()),
    };
    let mut items: Vec<Parcel> = open.skip(begin).map(parcel).collect();
    if headers.get(header::ACCEPT).is_some_and(|accepted| accepted == "text/csv") {
        return livedrop_proto::input::file::parcels_csv("Lamp", &items, true).into_response();
    }
    let has_more = items.len() > 2;
    items.truncate(2);
    Json(List { items, has_more, next_cursor: has_more.then(|| (begin + 2).to_string()) }).into_response()
}

/// Orders without an address do not exist.
async fn ship_parcels(State(node): State<Node>, Json(body): Json<ShipParcels>) -> Response {
    let (mut shop, mut done) = (node.shop.lock().unwrap(), ParcelsShipped::default());
    for (at, parcel) in body.parcels.into_iter().enumerate() {
        if !shop.addresses.contains_key(&parcel.order_id) {
            let (place, detail) = (format!("entry {}", at + 1), "There is no such order.".to_owned());
            done.failed.push(ParcelError { place, order_id: Some(parcel.order_id), detail });
            continue;
        }
        let shipment = NewShipment { carrier: parcel.carrier, number: parcel.number, link: parcel.link };
        match record_shipment(&mut shop, parcel.order_id, shipment) {
            true => done.shipped += 1,
            false => done.known += 1,
        }
    }
    Json(done).into_response()
}

/// Returns whether it is new.
fn record_shipment(shop: &mut FakeShop, order: String, NewShipment { carrier, number, link }: NewShipment) -> bool {
    let sent = shop.shipments.entry(order).or_default();
    let is_new = sent.iter().all(|known| known.carrier != carrier || known.number != number);
    sent.extend(is_new.then(|| Shipment { carrier, number, link, sent_at: NOW.to_owned() }));
    is_new
}

async fn ship(State(node): State<Node>, Path(id): Path<String>, Json(body): Json<NewShipment>) -> Response {
    record_shipment(&mut node.shop.lock().unwrap(), id.clone(), body);
    shipments(State(node), Path(id)).await
}

async fn shipments(State(node): State<Node>, Path(id): Path<String>) -> Response {
    let items = node.shop.lock().unwrap().shipments.get(&id).cloned().unwrap_or_default();
    Json(List { items, has_more: false, next_cursor: None }).into_response()
}

async fn address(State(node): State<Node>, Path(id): Path<String>) -> Response {
    match node.shop.lock().unwrap().addresses.get(&id) {
        Some(address) => Json(address.clone()).into_response(),
        None => problem(404, code::NOT_FOUND),
    }
}

/// Postage is the same to all countries.
async fn set_address(State(node): State<Node>, Path(id): Path<String>, Json(body): Json<Address>) -> Response {
    node.shop.lock().unwrap().addresses.insert(id.clone(), body.clone());
    change_order(&node, &id, |order| {
        let postage = Money { amount: 490, currency: "EUR".to_owned() };
        order.amount.amount += postage.amount;
        order.shipping = Some(OrderShipping { country: Some(body.country), postage, shipped_at: None });
    })
}

async fn receipt(Path(id): Path<String>) -> Response {
    let money = |amount| Money { amount, currency: "EUR".to_owned() };
    let receipt = Receipt {
        order_id: id,
        seller: "Noor Atelier\nVAT DE123456789".to_owned(),
        product: "Poster".to_owned(),
        sku: "default".to_owned(),
        quantity: 1,
        unit_price: money(4_999),
        postage: Some(money(490)),
        amount: money(5_489),
        refunded: money(0),
        paid_at: "2026-12-31T23:30:00.000Z".to_owned(),
        time_zone: "Europe/Berlin".to_owned(),
        tax_percent: Some("19".to_owned()),
        tax: Some(money(876)),
    };
    Json(receipt).into_response()
}

async fn refund(State(node): State<Node>, Path(id): Path<String>, Json(body): Json<RefundRequest>) -> Response {
    change_order(&node, &id, |order| order.refunded_units = body.units)
}

async fn list(State(node): State<Node>) -> Response {
    let mut shop = node.shop.lock().unwrap();
    if shop.refused_lists > 0 {
        shop.refused_lists -= 1;
        return problem(503, code::OVERLOADED);
    }
    Json(json!({"items": [], "has_more": false, "next_cursor": null})).into_response()
}

async fn follow(State(node): State<Node>, headers: HeaderMap, Path(id): Path<String>) -> StatusCode {
    let mut shop = node.shop.lock().unwrap();
    match shop.forgotten_followers {
        0 => {
            shop.following.insert((token(&headers), id));
        }
        _ => shop.forgotten_followers -= 1,
    }
    StatusCode::NO_CONTENT
}

async fn unfollow(State(node): State<Node>, headers: HeaderMap, Path(id): Path<String>) -> StatusCode {
    node.shop.lock().unwrap().following.remove(&(token(&headers), id));
    StatusCode::NO_CONTENT
}

async fn creator(State(node): State<Node>, Path(id): Path<String>) -> Response {
    let count = node.shop.lock().unwrap().following.iter().filter(|(_, creator)| *creator == id).count();
    Json(json!({"id": id, "display_name": "A", "follower_count": count, "created_at": NOW})).into_response()
}

async fn place_order(State(node): State<Node>, headers: HeaderMap, Json(body): Json<PlaceOrder>) -> Response {
    let Some(key) = headers.get("idempotency-key") else { return problem(400, code::IDEMPOTENCY_KEY_REQUIRED) };
    let key = (token(&headers), key.to_str().unwrap().to_owned());
    let mut shop = node.shop.lock().unwrap();
    let request_id = headers.get("x-request-id").map(|id| id.to_str().unwrap().to_owned());
    shop.request_ids.extend(request_id);
    let fault = shop.faults.pop_front().or(shop.constant_fault);
    if let Some(Fault::Refuse(code)) = fault {
        return problem(if code == code::TOO_MANY_REQUESTS { 429 } else { 503 }, code);
    }
    if body.drop_id != "drp_1" {
        return problem(404, code::NOT_FOUND);
    }
    let replayed = shop.orders.contains_key(&key);
    let decided = match shop.orders.get(&key) {
        Some(decided) => decided.clone(),
        None => decide(&mut shop, &key, &body, fault),
    };
    if let Some(Fault::ApplyThenRefuse(code)) = fault {
        return problem(503, code);
    }
    match decided {
        Ok(order) => {
            let headers = [
                (header::LOCATION.as_str(), format!("/v1/orders/{}", order.id)),
                ("idempotent-replayed", replayed.to_string()),
            ];
            (StatusCode::CREATED, headers, Json(order)).into_response()
        }
        Err(code) => problem(409, code),
    }
}

fn decide(
    shop: &mut FakeShop,
    key: &(String, String),
    request: &PlaceOrder,
    fault: Option<Fault>,
) -> Result<Order, &'static str> {
    let has = shop.orders.iter().filter(|(other, order)| other.0 == key.0 && order.is_ok()).count() as u32;
    let left = shop.stock.saturating_sub(shop.held) >= u64::from(request.quantity);
    let ships = shop.terms.contains_key("ships_to");
    let decided = if shop.per_customer_limit > 0 && has >= shop.per_customer_limit {
        Err(code::LIMIT_REACHED)
    } else if ships && request.payment_method.is_some() {
        Err(code::ADDRESS_REQUIRED)
    } else if !left && fault != Some(Fault::Oversell) {
        Err(code::SOLD_OUT)
    } else {
        shop.orders_placed += 1;
        let postage = Money { amount: 0, currency: "EUR".to_owned() };
        let shipping = ships.then_some(OrderShipping { country: None, postage, shipped_at: None });
        Ok(Order { shipping, ..order(shop.orders_placed, request) })
    };
    if fault != Some(Fault::Forget) {
        shop.held += if decided.is_ok() { u64::from(request.quantity) } else { 0 };
        shop.orders.insert(key.clone(), decided.clone());
    }
    decided
}

fn order(number: u64, request: &PlaceOrder) -> Order {
    let money = Money { amount: 4_999, currency: "EUR".to_owned() };
    let mut order = Order {
        id: format!("ord_{number}"),
        drop_id: request.drop_id.clone(),
        product_id: "prd_1".to_owned(),
        buyer_id: "usr_1".to_owned(),
        sku: "default".to_owned(),
        quantity: request.quantity,
        unit_price: money.clone(),
        amount: money,
        status: OrderStatus::Reserved,
        created_at: NOW.to_owned(),
        hold_expires_at: NOW.to_owned(),
        log_index: Wide(number),
        payment: None,
        refunded_units: None,
        shipping: None,
    };
    if let Some(method) = &request.payment_method {
        begin_payment(&mut order, method);
    }
    order
}

fn begin_payment(order: &mut Order, method: &str) {
    order.status = OrderStatus::Paying;
    order.payment = Some(Payment {
        status: PaymentStatus::Processing,
        method: method.to_owned(),
        declined: None,
        redirect_url: None,
        refunded: Money { amount: 0, currency: "EUR".to_owned() },
        refunds: Vec::new(),
        dispute: None,
        client_secret: None,
    });
}

/// The gateway has answered: it declines `pm_card_declined`, and sends the buyer of `pm_card_bank` to the bank.
fn finish_payment(order: &mut Order) {
    let Some(payment) = order.payment.as_mut().filter(|payment| payment.status == PaymentStatus::Processing) else {
        return;
    };
    match payment.method.as_str() {
        "pm_card_declined" => {
            (order.status, payment.status) = (OrderStatus::Failed, PaymentStatus::NotCharged);
            payment.declined = Some("card_declined".to_owned());
        }
        "pm_card_bank" => {
            payment.status = PaymentStatus::RequiresAction;
            payment.redirect_url = Some("https://bank.example/7".to_owned());
        }
        _ => (order.status, payment.status) = (OrderStatus::Confirmed, PaymentStatus::Charged),
    }
}

/// A payment is finished when its order is read next.
async fn read_order(State(node): State<Node>, Path(id): Path<String>) -> Response {
    change_order(&node, &id, finish_payment)
}

async fn pay_order(
    State(node): State<Node>,
    Path(id): Path<String>,
    Query(how): Query<HowToPay>,
    Json(body): Json<PayOrder>,
) -> Response {
    change_order(&node, &id, |order| {
        begin_payment(order, &body.payment_method);
        if how.hold_on_decline == Some(true) {
            finish_payment(order);
            if order.status == OrderStatus::Failed {
                order.status = OrderStatus::Reserved;
            }
        }
    })
}

fn change_order(node: &Node, id: &str, change: impl FnOnce(&mut Order)) -> Response {
    let mut shop = node.shop.lock().unwrap();
    let Some(order) = shop.orders.values_mut().flatten().find(|order| order.id == id) else {
        return problem(404, code::NOT_FOUND);
    };
    change(order);
    Json(order.clone()).into_response()
}

async fn find(State(node): State<Node>, headers: HeaderMap, Query(query): Query<FindOrder>) -> Response {
    let shop = node.shop.lock().unwrap();
    match shop.orders.get(&(token(&headers), query.idempotency_key)) {
        Some(Ok(order)) => Json(order).into_response(),
        Some(Err(code)) => problem(409, code),
        None => problem(404, code::NOT_FOUND),
    }
}

async fn cluster(State(node): State<Node>) -> Response {
    let shop = node.shop.lock().unwrap();
    let row = |(place, own): (usize, &String)| {
        let role = if place == 0 { "leader" } else { "follower" };
        let http = shop.advertised.get(place).unwrap_or(own);
        json!({"id": (place + 1).to_string(), "role": role, "http": http, "reachable": !shop.silent.contains(&place),
               "applied_index": (100 - place).to_string()})
    };
    let nodes: Vec<Value> = node.addresses.iter().enumerate().map(row).collect();
    Json(json!({"cluster_id": "c1", "term": "4", "leader": "1", "rules": shop.rules, "nodes": nodes})).into_response()
}

async fn status(State(node): State<Node>, headers: HeaderMap) -> Response {
    if token(&headers) != "operator" {
        return problem(401, code::UNAUTHENTICATED);
    }
    let id = (node.place + 1).to_string();
    let status = json!({"id": id, "cluster_id": "c1", "role": "follower", "term": "4", "leader": "1", "voters": [],
                        "learners": [], "http": "", "peer": "", "committed_index": "98", "applied_index": "98",
                        "last_log_index": "98", "purged_index": null, "snapshot_index": null, "followers": [],
                        "version": "0.1.0", "uptime_seconds": 7});
    Json(status).into_response()
}

async fn hash(State(node): State<Node>, headers: HeaderMap) -> Response {
    match token(&headers).as_str() {
        "operator" => {
            let hash = node.shop.lock().unwrap().hashes[node.place];
            Json(json!({"index": "7", "hash": hash})).into_response()
        }
        _ => problem(401, code::UNAUTHENTICATED),
    }
}

/// Accounts that were imported before are counted as such. `operator-of-N` is valid at node N only.
async fn import_followers(State(node): State<Node>, headers: HeaderMap, Json(body): Json<ImportFollowers>) -> Response {
    let own = format!("operator-of-{}", node.place);
    if token(&headers) != "operator" && token(&headers) != own {
        return problem(401, code::UNAUTHENTICATED);
    }
    let mut shop = node.shop.lock().unwrap();
    if shop.busy.remove(&node.place) {
        return problem(503, code::OVERLOADED);
    }
    let sent = body.followers.len() as u32;
    let added = body.followers.into_iter().filter(|follower| shop.followers.insert(follower.clone())).count() as u32;
    Json(ImportedFollowers { added, already: sent - added, unknown: 0, refused: 0 }).into_response()
}

/// Addresses are unique. The name `Reserved` is invalid, and rejects its whole batch.
async fn import_accounts(
    State(node): State<Node>,
    RawQuery(query): RawQuery,
    Json(body): Json<ImportAccounts>,
) -> Response {
    let mut shop = node.shop.lock().unwrap();
    shop.verified_imports += usize::from(query.as_deref() == Some("verified=true"));
    if let Some(at) = body.accounts.iter().position(|account| account.display_name == "Reserved") {
        let error = json!({"pointer": format!("/accounts/{at}/display_name"), "detail": "is reserved"});
        let problem = json!({"type": "/problems/invalid_request", "title": "", "status": 422, "detail": "",
                             "code": code::INVALID_REQUEST, "request_id": "req_of_the_node", "errors": [error]});
        let kind = [(header::CONTENT_TYPE, "application/problem+json")];
        return (StatusCode::UNPROCESSABLE_ENTITY, kind, problem.to_string()).into_response();
    }
    let sent = body.accounts.len() as u32;
    let new = body.accounts.into_iter().map(|account| shop.accounts.insert(account.email, account.display_name));
    let added = new.filter(Option::is_none).count() as u32;
    Json(ImportedAccounts { added, taken: sent - added }).into_response()
}
