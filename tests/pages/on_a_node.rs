//! Tests of the pages behind the HTTP service of a node, with its limits and its sessions.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use bytes::Bytes;
use futures_util::stream;
use http_body_util::BodyExt;
use livedrop_api::RequestLimits;
use livedrop_api::testing::ROUTES;
use livedrop_fakes::FakeBackend;
use serde_json::json;

use crate::fixture::{NOW, Node, PASSWORD, TestResponse, items, lanterns, photo};

/// The cookies that a browser would send back.
fn cookies(response: &TestResponse) -> String {
    let set_cookies = response.headers.get_all("set-cookie").iter().map(|cookie| cookie.to_str().expect("it is ASCII"));
    set_cookies.map(|cookie| cookie.split(';').next().unwrap_or_default()).collect::<Vec<_>>().join("; ")
}

/// The value of a hidden field.
pub(super) fn hidden<'a>(page: &'a str, name: &str) -> &'a str {
    let begin = format!("name=\"{name}\" value=\"");
    let after = page.split_once(&begin).unwrap_or_else(|| panic!("no {name} in {page}")).1;
    after.split('"').next().unwrap_or_default()
}

impl Node {
    async fn wait_for_streams(&self, wanted: usize) {
        let reached = async {
            while self.state.event_hub.open_streams() != wanted {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), reached).await.expect("streams begin and end");
    }

    /// Signs in by the sign-in form. The cookies are valid on every node.
    pub(super) async fn sign_in_by_form(&self, name: &str) -> String {
        let page = self.get("/sign-in").header("host", "localhost").send().await.expect(200);
        let (form, token) = (cookies(&page), hidden(&page.text, "form_token").to_owned());
        let fields = format!("form_token={token}&email={name}%40example.com&password={PASSWORD}");
        let call = self.call("POST", "/sign-in").header("host", "localhost").header("cookie", &form).body(fields);
        let signed_in = call.send().await.expect(303);
        assert_eq!(signed_in.header("location"), "/");
        format!("{form}; {}", cookies(&signed_in))
    }
}

#[tokio::test]
async fn page_sessions_are_valid_on_every_node() {
    let first = Node::new();
    let second = Node::with_backend(first.backend.clone());
    let creator = first.account("nora", "creator").await;
    first.account("ada", "buyer").await;
    let drop = first.drop(&creator, json!({"stock": 5, "per_customer_limit": 1})).await;
    let session = first.sign_in_by_form("ada").await;
    for node in [&first, &second] {
        let page = node.get("/").send().await.expect(200);
        assert_eq!(page.header("content-type"), "text/html; charset=utf-8");
        assert!(page.header("content-security-policy").contains("default-src 'self'"));
        assert!(page.text.contains("Poster"), "{}", page.text);
    }
    let as_ada = |path: &str| second.get(path).header("host", "localhost").header("cookie", &session);
    let page = as_ada(&format!("/drops/{drop}")).send().await.expect(200).text;
    let fields = format!("form_token={}&key={}&quantity=1", hidden(&page, "form_token"), hidden(&page, "key"));
    let buy = |fields: String| {
        let call = second.call("POST", &format!("/drops/{drop}/buy"));
        call.header("host", "localhost").header("cookie", &session).body(fields).send()
    };
    let bought = buy(fields.clone()).await.expect(303);
    let again = buy(fields).await.expect(303);
    assert_eq!(bought.header("location"), again.header("location"), "a form places one order");
    let order = as_ada(bought.header("location")).send().await.expect(200).text;
    assert!(order.contains("Reserved for you"), "{order}");
    // The state machine rejects this, and the page translates the error.
    let fields = format!("form_token={}&key=another&quantity=1", hidden(&page, "form_token"));
    assert!(buy(fields).await.expect(409).text.contains("Everybody gets a chance"));
}

#[tokio::test]
async fn an_order_on_a_page_counts_for_the_network_of_its_visitor() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5, "per_customer_limit": 1, "share_per_source": true})).await;
    for name in ["ada", "ben"] {
        node.account(name, "buyer").await;
        let session = node.sign_in_by_form(name).await;
        let visit = |method: &str, path: String| {
            node.call(method, &path).header("host", "localhost").header("cookie", &session).with_peer("192.0.2.1")
        };
        let page = visit("GET", format!("/drops/{drop}")).send().await.expect(200).text;
        let fields = format!("form_token={}&key={}&quantity=1", hidden(&page, "form_token"), hidden(&page, "key"));
        visit("POST", format!("/drops/{drop}/buy")).body(fields).send().await.expect(303);
    }
    let kim = node.account("kim", "buyer").await;
    node.buy(&kim, &drop, 1, "key").with_peer("192.0.2.1").send().await.expect_problem(409, "share_reached");
}

#[tokio::test]
async fn those_in_line_get_a_page_that_goes_on_by_itself() {
    let node = Node::new();
    let other = Node::with_backend(node.backend.clone());
    node.account("ada", "buyer").await;
    let page = node.get("/sign-in").header("host", "localhost").send().await.expect(200);
    let (form, token) = (cookies(&page), hidden(&page.text, "form_token").to_owned());
    let wait_in_line = async |password: &str| {
        let permit = node.take_permit().await;
        let fields = format!("form_token={token}&email=ada%40example.com&password={password}&next=%2Forders");
        let call = node.call("POST", "/sign-in").header("host", "localhost").header("cookie", &form).body(fields);
        let mut body = call.send_streaming().await.into_body();
        let first = body.frame().await.expect("the page begins").expect("it is in memory").into_data();
        let first = String::from_utf8(first.expect("it is data").to_vec()).expect("pages are text");
        assert!(first.contains("in line") && first.contains("A few seconds."), "{first}");
        drop(permit);
        let rest = body.collect().await.expect("it is in memory").to_bytes();
        let rest = String::from_utf8(rest.to_vec()).expect("pages are text");
        let address = rest.split_once("href=\"").and_then(|(_, link)| link.split_once('"')).expect("there is a link").0;
        (address.replace("&#38;", "&"), rest)
    };
    let (address, end) = wait_in_line("another").await;
    assert_eq!(address, "/sign-in?next=%2Forders");
    assert!(end.contains("Incorrect email address or password."), "{end}");
    let (address, end) = wait_in_line(PASSWORD).await;
    assert!(end.contains("http-equiv=\"refresh\"") && end.trim_end().ends_with("</html>"), "{end}");
    let stranger = other.get(&address).header("host", "localhost").send().await.expect(303);
    assert_eq!(stranger.header("location"), "/sign-in?next=%2Forders");
    assert!(!cookies(&stranger).contains("livedrop_session"));
    let done = other.get(&address).header("host", "localhost").header("cookie", &form).send().await.expect(303);
    assert_eq!(done.header("location"), "/orders");
    other.get("/orders").header("host", "localhost").header("cookie", &cookies(&done)).send().await.expect(200);
}

#[tokio::test]
async fn visitors_in_line_make_no_room_for_other_requests() {
    let mut node = Node::new();
    node.account("ada", "buyer").await;
    let page = node.get("/sign-in").header("host", "localhost").send().await.expect(200);
    let fields = format!("form_token={}&email=ada%40example.com&password={PASSWORD}", hidden(&page.text, "form_token"));
    let _permit = node.take_permit().await;
    let sign_in = node.call("POST", "/sign-in").header("host", "localhost").header("cookie", &cookies(&page));
    let _in_line = sign_in.body(fields).send_streaming().await;
    assert_eq!(node.state.auth.passwords.waiting(), 1);
    node.service = Arc::new(node.state.service(RequestLimits { in_flight: 0, ..RequestLimits::default() }));
    node.get("/v1/products").send().await.expect_problem(503, "overloaded");
}

#[tokio::test]
async fn not_found_is_html_for_browsers_and_json_for_clients() {
    let node = Node::new();
    let page = node.get("/nothing").header("accept", "text/html,*/*").send().await.expect(404);
    assert!(page.text.starts_with("<!doctype html>"));
    node.get("/nothing").send().await.expect_problem(404, "not_found");
    node.get("/v1/nothing").header("accept", "text/html").send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn live_pages_count_as_streams() {
    let node = Node::with_backend(Arc::new(FakeBackend::at(NOW)));
    let creator = node.account("nora", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let response = node.get(&format!("/live?drops={drop}")).send_streaming().await;
    let mut body = response.into_body();
    let first = tokio::time::timeout(Duration::from_secs(60), body.frame()).await.expect("it begins at once");
    assert!(first.is_some());
    // The page, and the node's own stream for all pages of the drop.
    node.wait_for_streams(2).await;
    std::mem::drop(body);
    node.wait_for_streams(0).await;
}

#[tokio::test]
async fn pages_read_their_own_writes_on_lagging_nodes() {
    let node = Node::new();
    node.account("nora", "creator").await;
    let session = node.sign_in_by_form("nora").await;
    let as_nora = |method, path: &str| node.call(method, path).header("host", "localhost");
    let page = as_nora("GET", "/studio/products/new").header("cookie", &session).send().await.expect(200).text;
    let before = node.backend.fork();
    let fields = format!("form_token={}&name=Bottle+Lamp&price=24.50&currency=EUR", hidden(&page, "form_token"));
    let saved =
        as_nora("POST", "/studio/products/new").header("cookie", &session).body(fields).send().await.expect(303);
    node.backend.freeze_reads_at(&before);
    let cookies = format!("{}; {session}", cookies(&saved));
    let next = as_nora("GET", saved.header("location")).header("cookie", &cookies).send().await.expect(200).text;
    assert!(next.contains("Bottle Lamp") && next.contains("Publish drop"), "{next}");
}

#[tokio::test]
async fn the_longest_form_reaches_the_api_unchanged() {
    let mut node = Node::new();
    node.service = Arc::new(node.state.service(RequestLimits { body_bytes: 1 << 20, ..RequestLimits::default() }));
    node.account("nora", "creator").await;
    let session = node.sign_in_by_form("nora").await;
    let as_nora =
        |method| node.call(method, "/studio/products/new").header("host", "localhost").header("cookie", &session);
    let page = as_nora("GET").send().await.expect(200).text;
    let fields_text = format!("name=Lamp&price=24.50&currency=EUR&description={}", "x".repeat(300_000));
    let fields = format!("form_token={}&{fields_text}", hidden(&page, "form_token"));
    // The error is displayed next to the form.
    as_nora("POST").body(fields).send().await.expect(422);
}

#[tokio::test]
async fn a_form_that_is_too_large_or_cut_off_gets_a_page_and_a_script_a_problem() {
    let node = Node::new();
    let send = |path: &str, accept: &str, body: Body| {
        node.call("POST", path).header("host", "localhost").header("accept", accept).body(body).send()
    };
    let long = |bytes: usize| Body::from(vec![b'x'; bytes]);
    let browser = "text/html,application/xhtml+xml,*/*;q=0.8";
    for (path, bytes, most) in [
        ("/studio/followers", 16 << 20, "15 MiB"),
        ("/studio/shipping/import", 2 << 20, "1 MiB"),
        ("/studio/products/new", 16 << 20, "15 MiB"),
        ("/settings/name", 70_000, "64 KiB"),
    ] {
        let page = send(path, browser, long(bytes)).await.expect(413);
        assert_eq!(page.header("content-type"), "text/html; charset=utf-8");
        assert!(page.text.contains(&format!("At most {most} can be sent at once.")), "{}", page.text);
        send(path, "*/*", long(bytes)).await.expect_problem(413, "body_too_large");
    }
    send("/v1/accounts", browser, long(70_000)).await.expect_problem(413, "body_too_large");
    let cut_off = || Body::from_stream(stream::iter([Ok(Bytes::from("table=a")), Err(io::Error::other("cut off"))]));
    let page = send("/settings/name", browser, cut_off()).await.expect(400);
    assert!(page.text.starts_with("<!doctype html>") && page.text.contains("The body is incomplete."), "{}", page.text);
    send("/v1/accounts", browser, cut_off()).await.expect_problem(400, "bad_request");
}

#[tokio::test]
async fn a_large_form_is_read_only_from_a_creator_whose_access_token_may_have_expired() {
    let node = Node::new();
    node.account("nora", "creator").await;
    node.account("ada", "buyer").await;
    let (nora, ada) = (node.sign_in_by_form("nora").await, node.sign_in_by_form("ada").await);
    let call = |method, cookie: &str| {
        let call = node.call(method, "/studio/products/import").header("host", "localhost");
        call.header("accept", "text/html").header("cookie", cookie)
    };
    let page = call("GET", &nora).send().await.expect(200).text;
    let rows = "Mug,1%0A".repeat(10_000);
    let form =
        format!("form_token={}&step=preview&currency=EUR&table=name,price%0A{rows}", hidden(&page, "form_token"));
    let stranger = call("POST", "").body(form.clone()).send().await.expect(403).text;
    assert!(stranger.contains("then reload this page"), "{stranger}");
    call("POST", &ada).body(form.clone()).send().await.expect(403);

    let (before, refresh) = (nora.split("livedrop_session=").next().unwrap(), nora.rsplit('~').next().unwrap());
    let expired = format!("{before}livedrop_session=0~expired~{refresh}");
    let preview = call("POST", &expired).body(form.clone()).send().await.expect(200).text;
    assert!(preview.contains("Ready to import: 10,000"));
    let many = call("POST", &nora).body(form + &"&a".repeat(5_000)).send().await.expect(400).text;
    assert!(many.contains("too many fields"), "{many}");
}

#[tokio::test]
async fn a_helper_uploads_a_label_file_until_the_link_is_revoked_on_another_node() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("one").await;
    let link = shop.node.post("/v1/me/api_keys", json!({"name": "Kim", "rights": ["fulfil"], "helper": true}));
    let link = link.token(&shop.creator).send().await.expect(201);

    let other = Node::with_backend(shop.node.backend.clone());
    let entrance = other.get("/staff").header("host", "localhost").send().await.expect(200);
    let post = async |path: &str, cookie: &str, fields: &str| {
        let form = format!("form_token={}&{fields}", hidden(&entrance.text, "form_token"));
        other.call("POST", path).header("host", "localhost").header("cookie", cookie).body(form).send().await
    };
    let opened = post("/staff", &cookies(&entrance), &format!("link={}", link.text_at("key"))).await.expect(303);
    let cookie = format!("{}; {}", cookies(&entrance), cookies(&opened));

    let table = format!("table=order_id%2Ccarrier%0A{order}%2CDHL%0A");
    post("/staff/shipping/import", &cookie, &table).await.expect(200);
    assert!(shop.order(&order).await["shipping"]["shipped_at"].is_string());

    let revoke = shop.node.call("DELETE", &format!("/v1/me/api_keys/{}", link.text_at("id")));
    revoke.token(&shop.creator).send().await.expect(204);
    post("/staff/shipping/import", &cookie, &table).await.expect(403);
}

#[tokio::test]
async fn a_form_brings_its_photos_along() {
    let node = Node::new();
    node.account("nora", "creator").await;
    let session = node.sign_in_by_form("nora").await;
    let as_nora =
        |method| node.call(method, "/studio/products/new").header("host", "localhost").header("cookie", &session);
    let page = as_nora("GET").send().await.expect(200).text;
    // The last field is ignored, and makes the form larger than most bodies may be.
    let (token, long) = (hidden(&page, "form_token"), "x".repeat(100_000));
    let fields = [("form_token", token), ("name", "Lamp"), ("price", "24.50"), ("currency", "EUR"), ("other", &long)];
    let mut form = Vec::new();
    for (name, value) in fields {
        let part = format!("--part\r\ncontent-disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n");
        form.extend_from_slice(part.as_bytes());
    }
    for file in [photo(30, 20), photo(20, 30)] {
        let head = "--part\r\ncontent-disposition: form-data; name=\"picture\"; filename=\"lamp.png\"\r\n\r\n";
        form.extend([head.as_bytes(), &file[..], b"\r\n"].concat());
    }
    form.extend_from_slice(b"--part--\r\n");
    let call = as_nora("POST").header("content-type", "multipart/form-data; boundary=part").body(form);
    call.send().await.expect(303);
    let product = node.get("/v1/products").send().await.expect(200).json()["items"][0].clone();
    let pictures = product["pictures"].as_array().expect("it has pictures");
    assert_eq!(pictures.len(), 2, "{product}");
    let first = pictures[0].as_str().expect("it is text");
    assert_eq!(node.size_of(&format!("/pictures/{first}/160")).await, (30, 20));
}

#[tokio::test]
async fn studio_forms_submitted_twice_are_applied_once() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let product = node.product(&creator).await.text_at("id");
    let session = node.sign_in_by_form("nora").await;
    let as_nora =
        |method: &str, path: &str| node.call(method, path).header("host", "localhost").header("cookie", &session);
    let submit_twice = async |page: &str, action: &str, fields_text: &str| {
        let page = as_nora("GET", page).send().await.expect(200).text;
        let form =
            page.split_once(&format!("action=\"{action}\"")).unwrap_or_else(|| panic!("no {action} in {page}")).1;
        let fields = format!("form_token={}&press={}&{fields_text}", hidden(form, "form_token"), hidden(form, "press"));
        let first = as_nora("POST", action).body(fields.clone()).send().await;
        let again = as_nora("POST", action).body(fields).send().await;
        assert_eq!((first.status, first.headers.get("location")), (again.status, again.headers.get("location")));
        (first, again)
    };
    // The row has shown a product of which nothing was made yet.
    let row = format!("{product}{}0+0+new%7C", "%09".repeat(7));
    let plan = format!("items=on&item0={row}&item_name0=Poster&item_price0=49.99&item_units0=5&ships=no&limit=1");
    let planner = format!("/studio/drops/new?product={product}");
    let (planned, _) = submit_twice(&planner, "/studio/drops/new", &format!("{plan}&start=now")).await;
    let drop = planned.expect(303).header("location").replace("/studio/drops/", "").replace("?created=1", "");
    let page = format!("/studio/drops/{drop}");
    let table = format!("{page}/items");
    submit_twice(&table, &table, "row0=0+5+5+default&row_units0=15").await.0.expect(303);
    let drops = node.get("/v1/drops").send().await.expect(200).json();
    assert_eq!(items(&drops, "id"), [drop]);
    assert_eq!(drops["items"][0]["items"][0]["stock"], json!(15));
    let (first, again) =
        submit_twice("/studio/webhooks", "/studio/webhooks", "url=https%3A%2F%2Fshop.example%2F").await;
    let secret = |page: &TestResponse| page.text.split_once("whsec_").map(|(_, rest)| rest[..32].to_owned());
    assert!(secret(&first).is_some() && secret(&first) == secret(&again), "{}", again.text);
    let endpoints = node.get("/v1/webhook_endpoints").token(&creator).send().await.expect(200).json();
    assert_eq!(items(&endpoints, "id").len(), 1);
}

#[tokio::test]
async fn a_creator_with_many_drops_finds_all_of_them_on_small_pages() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let session = node.sign_in_by_form("nora").await;
    let mut drops = Vec::new();
    for _ in 0..40 {
        drops.push(node.drop(&creator, json!({"stock": 5})).await);
    }
    let read = async |path: &str| {
        node.get(path).header("host", "localhost").header("cookie", &session).send().await.expect(200).text
    };
    for list in ["/studio", "/studio/drops"] {
        let (mut next, mut found) = (Some(list.to_owned()), Vec::new());
        while let Some(path) = next.take() {
            let page = read(&path).await;
            let links = page.split("<a href=\"/studio/drops/").skip(1).filter_map(|rest| rest.split('"').next());
            found.extend(links.filter(|link| link.starts_with("drp_") && !link.contains('/')).map(str::to_owned));
            let mut links = page.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next());
            next = links.find(|link| link.contains("cursor=")).map(str::to_owned);
        }
        found.sort_unstable();
        found.dedup();
        drops.sort_unstable();
        match list {
            "/studio" => assert_eq!(found.len(), 3),
            _ => assert_eq!(found, drops),
        }
    }
}

#[tokio::test]
async fn the_studio_finds_nothing_of_another_creator() {
    let shop = lanterns().await;
    let (node, order) = (&shop.node, shop.paid_parcel("parcel").await);
    let product = node.product(&shop.creator).await.text_at("id");
    node.account("oz", "creator").await;
    let (owner, other) = (node.sign_in_by_form("ada").await, node.sign_in_by_form("oz").await);
    let call = |method: &str, path: &str, session: &str| {
        node.call(method, &format!("/studio/{path}")).header("host", "localhost").header("cookie", session)
    };
    let of_drop = |page: &str| format!("drops/{}{page}", shop.drop);
    let pages = ["", "/buyers.csv", "/site.html"].map(of_drop);
    let export = format!("shipping/export?drop={}", shop.drop);
    let others = [format!("products/{product}"), format!("shipping?drop={}", shop.drop), export.clone()];
    for path in pages.into_iter().chain(others) {
        assert_eq!(call("GET", &path, &owner).send().await.status, 200, "{path}");
        assert_eq!(call("GET", &path, &other).send().await.status, 404, "{path}");
    }
    let page = call("GET", "products/new", &other).send().await.expect(200).text;
    let token = hidden(&page, "form_token");
    for (path, fields) in [
        (format!("products/{product}"), "name=Mine&price=wrong"),
        (format!("products/{product}/retire"), ""),
        (format!("orders/{order}/refund"), ""),
        (format!("orders/{order}/ship"), "carrier=DHL"),
        (of_drop("/items"), "row0=0+5+default&row_units0=1"),
        (of_drop("/plan"), ""),
        (of_drop("/edit"), ""),
        (of_drop("/rules"), "limit=wrong"),
        (of_drop("/delay"), ""),
        (of_drop("/cancel"), ""),
    ] {
        let response = call("POST", &path, &other).body(format!("form_token={token}&{fields}")).send().await;
        assert_eq!(response.status, 404, "{path}");
    }
    // An import can have orders of any drop, so it is refused row by row.
    let table = format!("form_token={token}&table=order_id,carrier%0A{order},DHL");
    let page = call("POST", "shipping/import", &other).body(table).send().await.expect(200).text;
    assert!(page.to_lowercase().contains("line 2"), "{page}");
    let to_ship = call("GET", &export, &owner).send().await.expect(200).text;
    // The file is in UTF-16.
    assert!(to_ship.replace('\0', "").contains(&order), "{to_ship}");
}

#[tokio::test]
async fn a_stranger_gets_a_compressed_page_from_the_cache_without_the_leader() {
    let node = Node::new();
    let drop = node.drop(&node.account("nora", "creator").await, json!({"stock": 3})).await;
    node.backend.fail_with(Some(livedrop_consensus::propose::ProposeError::NoQuorum));
    let page = || node.get(&format!("/drops/{drop}"));
    let plain = page().send().await.expect(200);
    assert!(!plain.has("content-encoding"));
    for _ in 0..3 {
        let (head, body) = page().header("accept-encoding", "gzip").send_streaming().await.into_parts();
        assert_eq!(head.headers["content-encoding"], "gzip");
        assert!(head.headers.get_all("vary").iter().any(|vary| vary == "Accept-Encoding"));
        assert!(head.headers.contains_key("content-security-policy"));
        let compressed = body.collect().await.expect("it is in memory").to_bytes();
        let html = io::read_to_string(flate2::read::GzDecoder::new(&compressed[..])).expect("it is gzip");
        assert_eq!(html.split_once("<head>").map(|page| page.1), plain.text.split_once("<head>").map(|page| page.1));
    }
    let metrics = node.state.exposition().expect("this node has metrics");
    let hits = metrics.lines().find_map(|line| line.strip_prefix("livedrop_page_cache_hits_total "));
    assert!(hits.is_some_and(|hits| hits != "0"), "{metrics}");
}

/// Pages are registered in another crate, so a renamed page would lose its policy unnoticed.
#[tokio::test]
async fn every_page_with_a_policy_exists() {
    let node = Node::new();
    node.get("/studio/no-such-page").send().await.expect(404);
    for template in ROUTES.page_policies.declared().iter().map(|route| route.template) {
        let response = node.get(&template.replace("{id}", "x")).send_streaming().await;
        assert_ne!(response.status(), 404, "{template}");
    }
}

#[tokio::test]
async fn accepted_image_urls_are_displayed_by_the_pages() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    for url in ["https://pictures.example/mug%20one.jpg?v=1&w=800", "HTTPS://pictures.example/Tässe.jpg"] {
        let body = json!({"name": "Mug", "image_url": url, "price": {"amount": 1, "currency": "EUR"}});
        let created = node.post("/v1/products", body).token(&creator).send().await.expect(201);
        let page = node.get(&format!("/products/{}", created.text_at("id"))).send().await.expect(200);
        let image_tag = format!("<img src=\"{}\"", url.replace('&', "&#38;"));
        assert!(page.text.contains(&image_tag), "{image_tag} in {}", page.text);
    }
}

#[tokio::test]
async fn cookies_are_bound_to_a_public_host() {
    let node = Node::new();
    for (host, is_secure) in [("shop.example", true), ("localhost", false)] {
        let page = node.get("/sign-in").header("host", host).send().await.expect(200);
        assert_eq!(page.header("set-cookie").starts_with("__Host-"), is_secure, "{host}");
    }
}
