//! Tests of what creators write to their followers. The tests of the pages cover buyers and emails.

use serde_json::{Value, json};

use crate::fixture::Node;

fn message(subject: &str) -> Value {
    json!({"to": {}, "subject": subject, "text": "The kiln opens on Friday.", "delay_seconds": 0})
}

#[tokio::test]
async fn a_message_is_in_the_stream_and_the_inbox_of_followers_only() {
    let node = Node::new();
    let creator = node.account("cleo", "creator").await;
    let bob = node.account("bob", "buyer").await;
    let eve = node.account("eve", "buyer").await;
    node.follow(&bob, &creator).await;
    let mut stream = node.get("/v1/events").token(&bob).stream().await;
    let id = node.post("/v1/me/messages", message("Friday")).token(&creator).send().await.expect(202).text_at("id");
    node.backend.advance(1);

    let event = stream.event().await;
    assert_eq!((&event.kind[..], &event.data["message_id"]), ("message.received", &json!(id)));
    let mut resumed = node.get("/v1/events").token(&bob).header("last-event-id", "1-0").stream().await;
    assert_eq!(resumed.kinds(1).await, ["message.received"]);
    let inbox = async |token: &str| node.get("/v1/me/notifications").token(token).send().await.expect(200).json();
    let entry = inbox(&bob).await["items"][0].take();
    assert_eq!((&entry["id"], &entry["message"]["subject"]), (&event.data["id"], &json!("Friday")));
    assert_eq!(inbox(&eve).await["items"], json!([]));
}

#[tokio::test]
async fn invalid_fields_are_named_and_a_third_message_in_a_week_is_refused() {
    let node = Node::new();
    let creator = node.account("cleo", "creator").await;
    let send = async |body: Value| node.post("/v1/me/messages", body).token(&creator).send().await;
    let invalid =
        json!({"to": {"place": "Market"}, "subject": "A\r\nBcc: b", "text": "\u{1b}[2J", "delay_seconds": 3_601});
    send(invalid).await.expect_invalid_fields(&["/to/place", "/subject", "/text", "/delay_seconds"]);

    let other = node.account("otto", "creator").await;
    let mut foreign = message("Hello");
    foreign["to"]["drop_id"] = json!(node.drop(&other, json!({"stock": 1})).await);
    send(foreign).await.expect_invalid_fields(&["/to/drop_id"]);

    for subject in ["One", "One", "Two"] {
        send(message(subject)).await.expect(202);
    }
    send(message("Three")).await.expect_problem(409, "too_many_messages");
    let reach = node.get("/v1/me/message_reach").token(&creator).send().await.expect(200).json();
    assert!(reach["messages_left"] == 0 && reach["next_at"].is_string(), "{reach}");
}
