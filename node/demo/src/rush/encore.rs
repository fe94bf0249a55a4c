//! The drop of a rush: one more run of a shirt by the demo's label.

use std::time::Duration;

use anyhow::Context;
use jiff::SignedDuration;
use livedrop_client::{Client, Endpoint};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::list::LIMIT_MAX;
use livedrop_proto::rest::models::NewDrop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::products::ListProducts;
use tokio::time::Instant;

use super::client_of;
use crate::seed::{LABEL, STAR_PRODUCT, now};

/// Not the name of a sample drop, since a later start of the demo finds those by their names.
pub(super) const TITLE: &str = "Last Tram Encore";
const DESCRIPTION: &str = "The print that sold out, one more time. One for each person.";
/// It ends, so that the drops of repeated rushes do not pile up in the shop.
const SALE_TIME: SignedDuration = SignedDuration::from_mins(10);

/// The label, signed in.
pub(super) struct Star {
    client: Client,
    token: String,
    product_id: String,
}

pub(super) struct Encore {
    pub id: String,
    pub units: usize,
    pub opens_at: Instant,
}

impl Star {
    /// Errors: the label's sign-in or product was changed.
    pub async fn sign_in(nodes: &[Endpoint]) -> anyhow::Result<Self> {
        let client = client_of(nodes);
        let session = client.sign_in(LABEL.email, LABEL.password).await;
        let session = session.with_context(|| format!("the rush cannot sign in as {}", LABEL.email))?;
        let client = client.with_token(session.access_token.as_str());

        let query = ListProducts {
            creator_id: Some(session.account.id),
            limit: Some(LIMIT_MAX),
            consistency: Some(Consistency::Linearizable),
            ..ListProducts::default()
        };
        let products = client
            .call(op::ListProducts::new().with_query(query))
            .await
            .context("the label's products cannot be read")?;
        let product = products.items.into_iter().find(|product| product.name == STAR_PRODUCT).with_context(|| {
            format!("{} has no product {STAR_PRODUCT} any more; start the demo again", LABEL.display_name)
        })?;
        Ok(Star { client, token: session.access_token, product_id: product.id })
    }

    /// The label's client for these nodes.
    pub fn client_at(&self, nodes: &[Endpoint]) -> Client {
        client_of(nodes).with_token(self.token.as_str())
    }

    pub async fn schedule(&self, units: usize, countdown: Duration) -> anyhow::Result<Encore> {
        let starts_at = now()? + countdown;
        let opens_at = Instant::now() + countdown;
        let request = NewDrop::builder()
            .product_id(&self.product_id)
            .title(TITLE)
            .description(DESCRIPTION)
            .stock(units as u64)
            .per_customer_limit(1)
            .starts_at(starts_at.to_string())
            .ends_at((starts_at + SALE_TIME).to_string())
            .build();

        let drop = self.client.call(op::CreateDrop::new(request)).await.context("the drop cannot be created")?;
        Ok(Encore { id: drop.id, units, opens_at })
    }

    pub async fn cancel(&self, encore: &Encore) -> anyhow::Result<()> {
        let cancelled = self.client.call(op::CancelDrop::new(&encore.id)).await;
        cancelled.map(drop).with_context(|| format!("the drop {} cannot be cancelled", encore.id))
    }
}
