//! Tests of one's own account: name, address, sessions, data, and closing it.

use livedrop_workers::links::Purpose;
use serde_json::{Value, json};

use crate::fixture::{
    Node, OPERATOR_TOKEN, PASSWORD, Shop, TestResponse, caller_limits, euros, items, lanterns, with_mail,
};
use crate::messaging::subscription;

const NEW_PASSWORD: &str = "marble-heron-4-compass";

impl Node {
    pub async fn change_email(&self, token: &str, email: &str) -> TestResponse {
        self.call("PUT", "/v1/me/email").json(json!({"email": email})).token(token).send().await
    }

    /// The path of the link in the newest mail to a new or a former address.
    pub fn email_link(&self, purpose: Purpose, name: &str) -> String {
        format!("/v1/email_changes/{}", self.link(purpose, name))
    }
}

#[tokio::test]
async fn everybody_sees_the_new_name_of_a_creator() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let edit = |body: Value| node.call("PATCH", "/v1/me").json(body).token(&ada).send();
    let changed = edit(json!({"display_name": "Ada & Co"})).await.expect(200).json();
    assert_eq!(changed["display_name"], json!("Ada & Co"));
    assert_eq!(edit(json!({})).await.expect(200).json(), changed, "what is absent stays");
    let page = format!("/v1/creators/{}", changed["id"].as_str().expect("it is text"));
    assert_eq!(node.get(&page).send().await.expect(200).text_at("display_name"), "Ada & Co");
    for wrong in ["", "Ada\n& Co", &"x".repeat(201)] {
        edit(json!({"display_name": wrong})).await.expect_invalid_fields(&["/display_name"]);
    }
    edit(json!({"email": "ada@example.org"})).await.expect_invalid_fields(&["/email"]);
}

#[tokio::test]
async fn an_account_speaks_the_language_it_was_opened_in_until_another_is_chosen() {
    let node = Node::new();
    let open = |name: &str| {
        let email = format!("{name}@example.com");
        node.post("/v1/accounts", json!({"email": email, "password": PASSWORD, "display_name": name, "role": "buyer"}))
    };
    assert_eq!(open("ben").send().await.expect(201).json().get("language"), None, "a program did not say");
    assert_eq!(
        open("ada").header("accept-language", "de-AT, en;q=0.5").send().await.expect(201).text_at("language"),
        "de"
    );
    let session = node.sign_in("ada").await;
    let token = session["access_token"].as_str().expect("it is text");
    let choose = |code: &str| node.call("PATCH", "/v1/me").json(json!({"language": code})).token(token).send();
    let changed = choose("fr").await.expect(200).json();
    assert_eq!((&changed["language"], &changed["display_name"]), (&json!("fr"), &json!("ada")));
    for unknown in ["nl", "de-AT", ""] {
        choose(unknown).await.expect_invalid_fields(&["/language"]);
    }
}

#[tokio::test]
async fn a_problem_is_explained_in_the_language_of_the_request() {
    let node = Node::new();
    for (accepted, language, title) in [
        ("en-GB", None, "Not found"),
        ("nl", None, "Not found"),
        ("de-AT, en;q=0.5", Some("de"), "Nicht gefunden"),
        ("es", Some("es"), "No se ha encontrado"),
    ] {
        let answer = node.get("/v1/creators/usr_1").header("accept-language", accepted).send().await;
        assert_eq!(answer.headers.get("content-language").and_then(|code| code.to_str().ok()), language, "{accepted}");
        assert_eq!(answer.expect_problem(404, "not_found")["title"], json!(title), "{accepted}");
    }
}

#[tokio::test]
async fn a_new_address_counts_once_its_link_is_opened() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    let account = async || node.get("/v1/me").token(&ada).send().await.expect(200).json();
    node.change_email(&ada, "lovelace").await.expect_invalid_fields(&["/email"]);
    node.change_email(&ada, "lovelace@example.com").await.expect(202);
    assert_eq!(account().await["email"], json!("ada@example.com"));
    let link = node.email_link(Purpose::NewEmail, "ada");
    for _ in 0..2 {
        node.call("PUT", &link).send().await.expect(204);
    }
    let changed = account().await;
    assert!(changed["email"] == "lovelace@example.com" && changed["email_verified_at"].is_string(), "{changed}");
    for name in ["ada", "lovelace"] {
        assert_eq!(node.sign_in(name).await["account"]["id"], changed["id"], "both work for a week");
    }
    node.change_email(&ada, "countess@example.com").await.expect(202);
    node.call("PUT", &link).send().await.expect_problem(404, "not_found");
    let second = node.call("PUT", &node.email_link(Purpose::NewEmail, "ada")).send().await;
    let detail = "The email address was changed less than a week ago. It can be changed again from 25 November on.";
    assert_eq!(second.expect_problem(409, "wrong_status")["detail"], json!(detail));
    assert_eq!(account().await, changed);
}

#[tokio::test]
async fn only_who_reads_its_mail_learns_that_an_address_is_taken() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    node.account("eve", "buyer").await;
    node.change_email(&ada, "eve@example.com").await.expect(202);
    let link = node.email_link(Purpose::NewEmail, "ada");
    node.call("PUT", &link).send().await.expect_problem(409, "email_taken");
}

#[tokio::test]
async fn a_shop_without_mail_changes_an_address_at_once() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    node.account("eve", "buyer").await;
    node.change_email(&ada, "Eve@example.com").await.expect_problem(409, "email_taken");
    node.change_email(&ada, "jürgen@example.com").await.expect(204);
    let account = node.get("/v1/me").token(&ada).send().await.expect(200).json();
    assert_eq!((&account["email"], account.get("email_verified_at")), (&json!("jürgen@example.com"), None));
    node.change_email(&ada, "ada@example.org").await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn the_former_address_wins_the_account_back() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    node.change_email(&ada, "thief@example.com").await.expect(202);
    node.call("PUT", &node.email_link(Purpose::NewEmail, "ada")).send().await.expect(204);
    let undo = node.email_link(Purpose::FormerEmail, "ada");
    node.call("DELETE", &undo).send().await.expect(204);
    node.call("DELETE", &undo).send().await.expect_problem(404, "not_found");
    node.get("/v1/me").token(&ada).send().await.expect_problem(401, "unauthenticated");
    let sign_in =
        |email: &str, password: &str| node.post("/v1/sessions", json!({"email": email, "password": password})).send();
    for email in ["ada@example.com", "thief@example.com"] {
        sign_in(email, PASSWORD).await.expect_problem(401, "bad_credentials");
    }
    node.post("/v1/password_resets", json!({"email": "ada@example.com"})).send().await.expect(202);
    let reset = format!("/v1/password_resets/{}", node.link(Purpose::ResetPassword, "ada"));
    node.call("PUT", &reset).json(json!({"new_password": NEW_PASSWORD})).send().await.expect(204);
    let session = sign_in("ada@example.com", NEW_PASSWORD).await.expect(201).json();
    assert_eq!(session["account"]["email"], json!("ada@example.com"));
    let free = json!({"email": "thief@example.com", "password": PASSWORD, "display_name": "Theo", "role": "buyer"});
    node.post("/v1/accounts", free).send().await.expect(201);
}

#[tokio::test]
async fn open_sessions_are_listed_and_ended() {
    let node = Node::new();
    let (ada, eve) = (node.account("ada", "buyer").await, node.account("eve", "buyer").await);
    node.backend.advance(1);
    let firefox = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
    let sign_in = node.post("/v1/sessions", json!({"email": "ada@example.com", "password": PASSWORD}));
    let other = sign_in.header("user-agent", firefox).send().await.expect(201).json();
    let list = async || node.get("/v1/sessions").token(&ada).send().await.expect(200).json();
    let open = list().await;
    assert_eq!(items(&open, "device"), ["Firefox on Linux", ""]);
    assert_eq!([0_usize, 1].map(|place| open["items"][place]["current"] == true), [false, true]);

    node.backend.advance(60_000);
    let refresh = node.post("/v1/sessions/refresh", json!({"refresh_token": other["refresh_token"]}));
    let token = refresh.send().await.expect(200).text_at("access_token");
    let used = list().await;
    assert_eq!(items(&used, "opened_at"), items(&open, "opened_at"));
    assert_eq!(items(&open, "last_used_at"), items(&open, "opened_at"));
    assert_eq!(items(&used, "last_used_at")[1], items(&open, "last_used_at")[1]);
    assert!(items(&used, "last_used_at")[0] > items(&open, "last_used_at")[0], "{used}");

    let path = format!("/v1/sessions/{}", items(&open, "id")[0]);
    let end = |who: &str| node.call("DELETE", &path).token(who).send();
    end(&eve).await.expect_problem(404, "not_found");
    end(&ada).await.expect(204);
    end(&ada).await.expect_problem(404, "not_found");
    node.get("/v1/me").token(&token).send().await.expect_problem(401, "unauthenticated");
    assert_eq!(items(&list().await, "id"), items(&open, "id")[1..]);
}

#[tokio::test]
async fn a_session_of_more_than_an_hour_cannot_take_an_account_over() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let session = node.sign_in("ada").await;
    node.backend.advance(3_600_000);
    let refresh = node.post("/v1/sessions/refresh", json!({"refresh_token": session["refresh_token"]}));
    let old = refresh.send().await.expect(200).text_at("access_token");
    let new = node.sign_in("ada").await["access_token"].as_str().expect("it is text").to_owned();
    for (method, path, body) in [
        ("PUT", "/v1/me/email", json!({"email": "ada@example.org"})),
        ("POST", "/v1/me/api_keys", json!({"name": "Till", "rights": ["read"]})),
        ("GET", "/v1/me/data", Value::Null),
        ("DELETE", "/v1/me", Value::Null),
    ] {
        let ask = |token: &str| node.call(method, path).json(body.clone()).token(token).send();
        ask(&old).await.expect_problem(403, "sign_in_again");
        let answer = ask(&new).await;
        assert!(answer.status < 300, "{method} {path}: {}", answer.text);
    }
}

#[tokio::test]
async fn a_creator_leaves_once_all_buyers_have_their_parcels() {
    let shop = lanterns().await;
    let (node, creator, buyer) = (&shop.node, &shop.creator, &shop.buyer);
    let order = shop.paid_parcel("a").await;
    let held = shop.buy("b", None).await.expect(201).text_at("id");
    let id = node.get("/v1/me").token(creator).send().await.expect(200).text_at("id");
    let following = format!("/v1/me/following/{id}");
    node.call("PUT", &following).token(buyer).send().await.expect(204);
    let close = || node.call("DELETE", "/v1/me").token(creator).send();
    let refused = async || close().await.expect_problem(409, "wrong_status")["detail"].clone();
    assert_eq!(refused().await, json!("End or cancel your drops first."));
    node.call("POST", &format!("/v1/drops/{}/end", shop.drop)).token(creator).send().await.expect(200);
    assert_eq!(refused().await, json!("Ship the orders of Poster first."));
    shop.ship(&order, json!({"carrier": "DHL"})).await.expect(200);
    assert_eq!(refused().await, json!("Ship the orders of Poster first."), "a buyer may still pay");
    node.call("POST", &format!("/v1/orders/{held}/cancel")).token(buyer).send().await.expect(200);
    close().await.expect(204);

    node.get("/v1/me").token(creator).send().await.expect_problem(401, "unauthenticated");
    let sign_in = json!({"email": "ada@example.com", "password": PASSWORD});
    node.post("/v1/sessions", sign_in).send().await.expect_problem(401, "bad_credentials");
    for path in [format!("/v1/creators/{id}"), format!("/v1/creators/{id}/followers")] {
        node.get(&path).send().await.expect_problem(404, "not_found");
    }
    node.get(&following).token(buyer).send().await.expect_problem(404, "not_found");
    let followed = node.get("/v1/me/following").token(buyer).send().await.expect(200).json();
    assert_eq!(followed, json!({"items": [], "has_more": false, "next_cursor": null}));
    assert_eq!(shop.order(&order).await["status"], json!("confirmed"));
    let receipt = node.get(&format!("/v1/orders/{order}/receipt")).token(buyer).send().await.expect(200);
    assert_eq!(receipt.text_at("seller"), "Ada Ltd");

    let account = format!("/v1/admin/accounts/{id}");
    let shown = node.get(&account).token(OPERATOR_TOKEN).send().await.expect(200).json();
    assert!(shown["email"] == "" && shown["closed_at"].is_string() && shown["disabled_at"].is_string(), "{shown}");
    let enable = node.call("POST", &format!("{account}/enable")).token(OPERATOR_TOKEN);
    enable.send().await.expect_problem(404, "not_found");
    // The address is free.
    node.account("ada", "creator").await;
}

#[tokio::test]
async fn an_operator_closes_an_account_for_its_owner() {
    let node = Node::new();
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let id = async |token: &str| node.get("/v1/me").token(token).send().await.expect(200).text_at("id");
    let (creator, buyer) = (id(&ada).await, id(&bo).await);
    node.call("PUT", &format!("/v1/me/following/{creator}")).token(&bo).send().await.expect(204);
    let followers = async || {
        let list = node.get(&format!("/v1/creators/{creator}/followers")).send().await.expect(200).json();
        items(&list, "id")
    };
    assert_eq!(followers().await, [&buyer[..]]);
    for _ in 0..2 {
        let close = node.call("DELETE", &format!("/v1/admin/accounts/{buyer}")).token(OPERATOR_TOKEN);
        close.send().await.expect(204);
    }
    node.get("/v1/me").token(&bo).send().await.expect_problem(401, "unauthenticated");
    assert!(followers().await.is_empty());
}

#[tokio::test]
async fn the_data_of_an_account_is_one_document_without_that_of_others() {
    let shop = lanterns().await;
    let (node, creator, buyer) = (&shop.node, &shop.creator, &shop.buyer);
    let parcel = shop.paid_parcel("parcel").await;
    shop.ship(&parcel, json!({"carrier": "DHL", "number": "JD-1"})).await.expect(200);
    // More than a page.
    let posters = node.drop(creator, json!({"stock": 200})).await;
    for number in 0..150 {
        node.buy(buyer, &posters, 1, &format!("poster-{number}")).send().await.expect(201);
    }
    let creator_id = node.get("/v1/me").token(creator).send().await.expect(200).text_at("id");
    node.call("PUT", &format!("/v1/me/following/{creator_id}")).token(buyer).send().await.expect(204);
    let browser = subscription("https://push.example/1");
    node.call("PUT", "/v1/me/push_subscriptions").json(browser).token(buyer).send().await.expect(204);
    let download = async |token: &str| node.get("/v1/me/data").token(token).send().await.expect(200);
    let names = |data: &Value| data.as_object().expect("it is an object").keys().cloned().collect::<Vec<_>>();

    let answer = download(buyer).await;
    assert_eq!(answer.header("content-disposition"), "attachment; filename=\"livedrop-data.json\"");
    assert!(!answer.text.contains("ada@example.com"), "{}", answer.text);
    let data = answer.json();
    let mut of_all = [
        "account",
        "sessions",
        "api_keys",
        "sign_in_methods",
        "channels",
        "push_subscriptions",
        "notification_preferences",
        "following",
        "email_shares",
        "notifications",
        "orders",
        "places",
    ];
    of_all.sort();
    assert_eq!(names(&data), of_all);
    assert_eq!(data["account"], node.get("/v1/me").token(buyer).send().await.expect(200).json());
    assert_eq!((&data["following"][0]["id"], &data["sessions"][0]["current"]), (&json!(creator_id), &json!(true)));
    assert_eq!(data["push_subscriptions"][0]["endpoint"], json!("https://push.example/1"));
    assert!(data["notifications"].as_array().is_some_and(|all| !all.is_empty()), "the order was confirmed");
    let orders = data["orders"].as_array().expect("it is a list");
    assert_eq!(orders.len(), 151);
    let sent = orders.iter().find(|own| own["order"]["id"] == json!(parcel)).expect("all are there");
    assert_eq!((&sent["address"]["city"], &sent["shipments"][0]["number"]), (&json!("Dresden"), &json!("JD-1")));

    let retired = node.product(creator).await.text_at("id");
    node.call("DELETE", &format!("/v1/products/{retired}")).token(creator).send().await.expect(204);
    let answer = download(creator).await;
    assert!(!answer.text.contains("eve@example.com") && !answer.text.contains("Dresden"), "{}", answer.text);
    let data = answer.json();
    let mut of_creators = [
        &of_all[..],
        &[
            "sites",
            "profile",
            "look",
            "handle",
            "seller_details",
            "drop_defaults",
            "products",
            "drops",
            "webhook_endpoints",
            "payments",
            "payouts",
            "messages",
            "seller_application",
            "takedowns",
        ],
    ]
    .concat();
    of_creators.sort();
    assert_eq!(names(&data), of_creators);
    assert_eq!(["orders", "products", "drops"].map(|list| data[list].as_array().map(Vec::len)), [0, 3, 2].map(Some));
    let is_retired = |product: &&Value| product["id"] == json!(retired) && product["retired"] == json!(true);
    assert_eq!(data["products"].as_array().map(|all| all.iter().filter(is_retired).count()), Some(1));
}

#[tokio::test]
async fn a_creator_stays_until_the_last_pickup() {
    let slot = json!({"starts_at": "2040-01-07T08:00:00Z", "ends_at": "2040-01-07T11:00:00Z"});
    let terms = json!({"stock": 5, "price": euros(0), "pickup": {"place": "Market", "slots": [slot]}});
    let shop = Shop::new().await.with_drop(terms).await;
    let order = shop.buy("bread", None).await.expect(201).text_at("id");
    let choice = json!({"name": "Eve Adams", "starts_at": slot["starts_at"]});
    let pickup = format!("/v1/orders/{order}/pickup");
    shop.node.call("PUT", &pickup).json(choice).token(&shop.buyer).send().await.expect(200);
    let pay = format!("/v1/orders/{order}/pay");
    shop.post_with_key(&pay, &shop.buyer, "pay", json!({"payment_method": "free"})).await.expect(202);
    shop.node.call("POST", &format!("/v1/drops/{}/end", shop.drop)).token(&shop.creator).send().await.expect(200);

    let refusal = shop.node.call("DELETE", "/v1/me").token(&shop.creator).send().await.expect(409);
    assert!(refusal.text.contains("still to be picked up"), "{}", refusal.text);

    shop.node.call("PUT", &format!("/v1/me/sales/{order}/collected")).token(&shop.creator).send().await.expect(200);
    shop.node.call("DELETE", "/v1/me").token(&shop.creator).send().await.expect(204);
}
