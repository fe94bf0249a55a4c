//! Sellers give their products and variants SKUs.

use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::product_batches::ProductBatchResult;
use serde_json::json;

use super::{Act, Actor};
use crate::memory::OwnSku;
use crate::site::fail;
use crate::steps::Sku;
use crate::view::{DropView, Good, RESPELLING};

impl Actor<'_> {
    pub(super) fn set_product_sku(&mut self, drop: &DropView, sku: Sku, to: Option<Sku>) -> Option<Act> {
        drop.item(sku)?;
        let Good { product_id, variant } = self.view.good(drop.label, sku);
        let product: Product = self.site.find(drop.seller, &format!("/v1/products/{product_id}"))?;

        // The other variants are sent without their SKUs, and must keep them.
        let mut variants = product.new_variants();
        let mut named = Good { product_id, variant: None };
        for listed in &mut variants {
            listed.sku = None;
            if named.variant.is_none() && listed.name.split(RESPELLING).next() == variant.as_deref() {
                listed.sku = Some(to.unwrap_or_default().to_owned());
                named.variant.clone_from(&variant);
            }
        }
        let change = if named.variant.is_some() {
            json!({"variants": variants})
        } else {
            json!({"sku": to.unwrap_or_default()})
        };

        let batch = json!({"items": [{"id": product.id, "change": change}]});
        let response = self.site.call(drop.seller, "POST /v1/me/product_batches", batch);
        let sentence = format!("{} gives the {sku} of {} the SKU {}", drop.seller, drop.label, to.unwrap_or("none"));
        if response.refusal().is_some() {
            return Some(Act::answered(sentence, &response));
        }

        let new = to.map(|sku| OwnSku { seller: drop.seller, sku });
        let is_taken = self.memory.skus.iter().any(|(good, own)| Some(own) == new.as_ref() && *good != named);
        let failed = response.json::<ProductBatchResult>().failed;
        if failed.is_empty() == is_taken {
            fail(format!("{sentence}, with {failed:?} although these are in use: {:?}", self.memory.skus));
        }
        if is_taken {
            return Some(Act { sentence, refusal: Some("sku_taken".to_owned()), order_id: None });
        }

        self.memory.skus.remove(&named);
        self.memory.skus.extend(new.map(|own| (named, own)));
        Some(Act::done(sentence))
    }
}
