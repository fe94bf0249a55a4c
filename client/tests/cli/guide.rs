//! The examples of the integrator's guide must compile.

#![expect(dead_code, reason = "the examples need the demo")]

mod current {
    use livedrop_client::rest::models::NewOrder;
    use livedrop_client::{Client, Endpoints, Error, op};

    async fn buy(drop_id: String) -> Result<String, Error> {
        let nodes: Endpoints = "http://127.0.0.1:8081,http://127.0.0.1:8082".parse().expect("valid URLs");
        let client = Client::new(nodes);
        let session = client.sign_in("ada@demo.example", "demo-willow-teapot-7").await?;
        let client = client.with_token(session.access_token);
        let order = NewOrder::builder().drop_id(drop_id).quantity(1).payment_method("pm_card_ok").build();
        Ok(client.call(op::CreateOrder::new(order)).await?.id)
    }
}

mod of_0_8_0 {
    use livedrop_client::{Client, Endpoints, Error, IdempotencyKey};
    use livedrop_proto::rest::orders::PlaceOrder;

    async fn buy(drop_id: String) -> Result<String, Error> {
        let nodes: Endpoints = "http://127.0.0.1:8081,http://127.0.0.1:8082".parse().expect("valid URLs");
        let client = Client::new(nodes);
        let session = client.sign_in("ada@demo.example", "demo-willow-teapot-7").await?;
        let client = client.with_token(session.access_token);
        let order = PlaceOrder { drop_id, sku: None, quantity: 1, payment_method: Some("pm_card_ok".into()) };
        Ok(client.sales().place_order(&order, &IdempotencyKey::random()).await?.body.id)
    }
}
