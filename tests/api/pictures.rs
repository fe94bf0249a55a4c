//! Tests of pictures: uploading, serving, and showing them on products.

use std::convert::Infallible;

use axum::body::Body;
use bytes::Bytes;
use futures_util::FutureExt;
use futures_util::stream::{self, StreamExt};
use livedrop_domain::catalogue::pictures::{Add, Command, PictureFile};
use livedrop_domain::{AccountId, PictureId};
use livedrop_proto::rest::pictures::{UPLOAD_MAX, WIDTHS};
use serde_json::{Value, json};

use crate::fixture::{Node, TestResponse, photo};

impl Node {
    pub async fn upload(&self, creator: &str, file: impl Into<Body>) -> TestResponse {
        self.call("POST", "/v1/pictures").token(creator).body(file).send().await
    }

    pub async fn picture(&self, creator: &str) -> String {
        self.upload(creator, photo(20, 10)).await.expect(201).text_at("id")
    }
}

#[tokio::test]
async fn every_node_serves_a_picture_in_each_size() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let picture = node.upload(&creator, photo(2_000, 1_000)).await.expect(201).json();
    let id = picture["id"].as_str().expect("it is text");
    let url = format!("https://shop.example/pictures/{id}/1600");
    assert_eq!(picture, json!({"id": id, "width": 2_000, "height": 1_000, "url": url}));
    let other = Node::with_backend(node.backend.clone());
    for width in WIDTHS {
        assert_eq!(other.size_of(&format!("/pictures/{id}/{width}")).await, (width, width / 2));
    }
    assert_eq!(other.size_of(&format!("/pictures/{id}/preview")).await, (1_200, 630));
    let never = PictureId::from_u128(1 << 80);
    for missing in [format!("{id}/161"), format!("{id}/original"), format!("{never}/160"), "pic_1/160".to_owned()] {
        let response = node.get(&format!("/pictures/{missing}")).send().await;
        assert_eq!(response.header("cache-control"), "no-store");
        response.expect_problem(404, "not_found");
    }
}

#[tokio::test]
async fn products_show_pictures_of_their_creator() {
    let node = Node::new();
    let (ada, bob) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let create = |pictures: Value| {
        let body = json!({"name": "Lamp", "price": {"amount": 1, "currency": "EUR"}, "pictures": pictures});
        node.post("/v1/products", body).token(&ada).send()
    };
    let never = PictureId::from_u128(1 << 80).to_string();
    let plain = create(json!([])).await.expect(201).json();
    assert!(plain.get("pictures").is_none(), "as in the first release: {plain}");

    let (first, second, foreign) = (node.picture(&ada).await, node.picture(&ada).await, node.picture(&bob).await);
    let many: Vec<String> = (0..9).map(|n| PictureId::from_u128(n).to_string()).collect();
    for wrong in [json!([foreign]), json!([first, never]), json!([first, first]), json!(["lamp.jpg"]), json!(many)] {
        create(wrong).await.expect_invalid_fields(&["/pictures"]);
    }
    let created = create(json!([first, second])).await.expect(201);
    let path = format!("/v1/products/{}", created.text_at("id"));
    let seen = node.get(&path).send().await.expect(200);
    assert_eq!(seen.json()["pictures"], json!([first, second]));
    let drop = node.post("/v1/drops", json!({"product_id": created.text_at("id"), "stock": 1})).token(&ada);
    let drop = drop.send().await.expect(201).json();
    assert_eq!(drop["product"]["pictures"], json!([first, second]));

    let edit = |body: Value| node.call("PATCH", &path).json(body).token(&ada).header("if-match", "*").send();
    edit(json!({"pictures": [foreign]})).await.expect_invalid_fields(&["/pictures"]);
    assert_eq!(edit(json!({"name": "Light"})).await.expect(200).json()["pictures"], json!([first, second]));
    assert_eq!(edit(json!({"pictures": [second]})).await.expect(200).json()["pictures"], json!([second]));
    let drop = node.get(&format!("/v1/drops/{}", drop["id"].as_str().expect("it is text"))).send().await;
    assert_eq!(drop.expect(200).json()["product"]["pictures"], json!([second]));
    assert!(edit(json!({"pictures": []})).await.expect(200).json().get("pictures").is_none());
}

#[tokio::test]
async fn a_product_and_its_drop_have_the_url_of_an_uploaded_or_linked_picture() {
    const LINK: &str = "https://images.example/lamp.jpg";
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let photo = node.picture(&ada).await;
    let uploaded = json!(format!("/pictures/{photo}/960"));
    node.get(&format!("/pictures/{photo}/960")).send().await.expect(200);

    for (pictures, link, expected) in [
        (json!([]), Value::Null, Value::Null),
        (json!([]), json!(LINK), json!(LINK)),
        (json!([photo]), Value::Null, uploaded.clone()),
        (json!([photo]), json!(LINK), uploaded.clone()),
    ] {
        let price = json!({"amount": 1, "currency": "EUR"});
        let body = json!({"name": "Lamp", "price": price, "pictures": pictures, "image_url": link});
        let id = node.post("/v1/products", body).token(&ada).send().await.expect(201).text_at("id");
        let product = node.get(&format!("/v1/products/{id}")).send().await.expect(200).json();
        assert_eq!(product["picture_url"], expected);
        assert_eq!(product["image_url"], link, "clients send it back with their edits");

        let drop = node.post("/v1/drops", json!({"product_id": id, "stock": 1})).token(&ada);
        assert_eq!(drop.send().await.expect(201).json()["picture_url"], expected);
    }
}

#[tokio::test]
async fn unusable_files_are_refused_with_a_reason() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let refused = node.upload(&creator, "no picture").await.expect_problem(422, "invalid_request");
    assert_eq!(refused["detail"], json!("This is not a JPEG, PNG or WebP picture."));
    // Beyond the limit of a picture, and beyond that of the body.
    for bytes in [UPLOAD_MAX + 1, UPLOAD_MAX + (1 << 20)] {
        let refused = node.upload(&creator, vec![0_u8; bytes]).await.expect_problem(413, "body_too_large");
        assert_eq!(refused["detail"], json!("A picture may have at most 15 MiB."));
    }
}

#[tokio::test]
async fn pictures_of_a_creator_take_a_limited_amount_of_room() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let creator_id: AccountId = node.get("/v1/me").token(&creator).send().await.text_at("id").parse().expect("an id");
    let quota_bytes = node.state.pictures.quota_bytes();
    let file = PictureFile { hash: [7; 32], bytes: quota_bytes - 1, width: 1, height: 1, in_bucket: false };
    let id = PictureId::from_u128(1);
    node.backend.execute(Command::Add(Add { id, creator_id, file: Some(file), quota_bytes }));
    let refused = node.upload(&creator, photo(20, 10)).await.expect_problem(409, "pictures_full");
    let detail = refused["detail"].as_str().expect("it is text");
    assert!(detail.starts_with("Your pictures take 1,023 of 100 MiB.") && detail.contains("confirm"), "{detail}");

    node.backend.execute(livedrop_domain::people::accounts::VerifyEmail { account_id: creator_id });
    let refused = node.upload(&creator, photo(20, 10)).await.expect_problem(409, "pictures_full");
    let detail = refused["detail"].as_str().expect("it is text");
    assert!(detail.starts_with("Your pictures take 1,023 of 1,024 MiB.") && !detail.contains("confirm"), "{detail}");
}

#[tokio::test]
async fn uploads_into_a_bucket_need_one() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let begin = |bytes: usize| node.post("/v1/picture_uploads", json!({"bytes": bytes})).token(&creator).send();
    for wrong in [0, UPLOAD_MAX + 1] {
        begin(wrong).await.expect_invalid_fields(&["/bytes"]);
    }
    let refused = begin(UPLOAD_MAX).await.expect_problem(409, "wrong_status");
    assert_eq!(refused["detail"], json!("Send the file to `POST /v1/pictures`."));
    let complete = |id: &str| node.call("PUT", &format!("/v1/picture_uploads/{id}")).token(&creator).send();
    // The configuration may have changed since the upload began.
    let creator_id: AccountId = node.get("/v1/me").token(&creator).send().await.text_at("id").parse().expect("an id");
    let id = PictureId::from_u128(1);
    node.backend.execute(Command::Add(Add { id, creator_id, file: None, quota_bytes: 1 }));
    complete(&id.to_string()).await.expect_problem(409, "wrong_status");
    let ready = node.upload(&creator, photo(20, 10)).await.expect(201);
    assert_eq!(complete(&ready.text_at("id")).await.expect(200).json(), ready.json(), "it may be repeated");
}

#[tokio::test]
async fn only_some_pictures_arrive_at_once() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let begin = Bytes::from(vec![b'x'; 70_000]);
    let stalled = || Body::from_stream(stream::iter([Ok::<_, Infallible>(begin.clone())]).chain(stream::pending()));
    // Without a length each counts as the largest, of which an account may send two.
    let mut arriving: Vec<_> = (0..2).map(|_| Box::pin(node.upload(&creator, stalled()))).collect();
    for upload in &mut arriving {
        assert!(upload.as_mut().now_or_never().is_none());
    }
    let large = Bytes::from(vec![b'x'; 4 << 20]);
    node.upload(&creator, large.clone()).await.expect_problem(503, "overloaded");
    let other = node.account("ben", "creator").await;
    node.upload(&other, large.clone()).await.expect_problem(422, "invalid_request");
    node.upload(&creator, photo(20, 10)).await.expect(201);
    drop(arriving);
    node.upload(&creator, large).await.expect_problem(422, "invalid_request");
}
