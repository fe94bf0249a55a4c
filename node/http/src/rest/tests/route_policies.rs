//! Tests of the policies that routes declare.

use super::Node;
use crate::rest::routes::ROUTES;

/// Pages are registered in another crate, so a renamed page would lose its policy unnoticed.
#[tokio::test]
async fn every_page_with_a_policy_exists() {
    let node = Node::new();
    node.get("/studio/no-such-page").send().await.expect(404);
    for template in ROUTES.table.pages() {
        let response = node.get(&template.replace("{id}", "x")).send_streaming().await;
        assert_ne!(response.status(), 404, "{template}");
    }
}
