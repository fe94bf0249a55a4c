//! Products as this shop's API returns them.

use livedrop_proto::invalid;
use serde::Deserialize;

use super::super::{InputError, whole};
use super::CatalogProduct;
use livedrop_proto::input::{is_control, single_line, trim_invisible};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::TaxClass;
use livedrop_proto::rest::models::{NewProduct, NewVariant};

pub(super) fn product(json: serde_json::Value) -> Result<CatalogProduct, InputError> {
    #[derive(Deserialize)]
    struct ApiProduct {
        id: Option<String>,
        sku: Option<String>,
        name: String,
        #[serde(default)]
        description: String,
        image_url: Option<String>,
        #[serde(deserialize_with = "minor_units")]
        price: Money,
        #[serde(default)]
        tags: Vec<String>,
        #[serde(default)]
        retired: bool,
        safety_information: Option<String>,
        draft: Option<bool>,
        #[serde(default)]
        unlisted: bool,
        #[serde(default)]
        variants: Vec<ApiVariant>,
        #[serde(default)]
        more_image_urls: Vec<String>,
        tax_class: Option<TaxClass>,
    }
    #[derive(Deserialize)]
    struct ApiVariant {
        name: String,
        sku: Option<String>,
        price: Option<ApiPrice>,
        image_url: Option<String>,
    }
    #[derive(Deserialize)]
    struct ApiPrice(#[serde(deserialize_with = "minor_units")] Money);

    let own: ApiProduct = serde_json::from_value(json).map_err(|error| InputError::new(error.to_string()))?;
    if own.retired {
        return Err(invalid!("input-product-retired", "it was removed from the shop"));
    }
    let ApiProduct {
        id,
        sku,
        name,
        description,
        image_url,
        price,
        tags,
        safety_information,
        draft,
        unlisted,
        variants,
        more_image_urls,
        tax_class,
        ..
    } = own;
    let variants: Vec<NewVariant> = variants
        .into_iter()
        .map(|it| {
            NewVariant::builder()
                .name(it.name)
                .maybe_sku(it.sku)
                .maybe_price(it.price.map(|price| price.0))
                .maybe_image_url(it.image_url)
                .build()
        })
        .collect();
    for text in [&name, &description]
        .into_iter()
        .chain(&tags)
        .chain(&safety_information)
        .chain(variants.iter().map(|it| &it.name))
    {
        whole(text)?;
    }
    // A stored name, and so an exported one, may have line breaks.
    let name = if name.contains(is_control) { single_line(&name) } else { name };
    // Only a sale by link makes a product unlisted, and until then a draft is as private.
    let (has_status, draft, pictures) = (draft.is_some(), draft.unwrap_or_default() || unlisted, Vec::new());
    let product = NewProduct::builder()
        .maybe_tax_class(tax_class)
        .name(name)
        .maybe_sku(sku)
        .description(description)
        .maybe_image_url(image_url)
        .price(price)
        .tags(tags)
        .pictures(pictures)
        .maybe_safety_information(safety_information)
        .draft(draft)
        .variants(variants)
        .more_image_urls(more_image_urls)
        .build();
    Ok(CatalogProduct {
        id,
        product,
        has_status,
        is_price_in_doubt: false,
        quantities: Vec::new(),
        stated_quantities: Vec::new(),
        notes: Vec::new(),
    })
}

/// A price in the smallest unit of its currency, also as other programs write it again: `"2450"`, `2450.0`, `"eur"`.
fn minor_units<'de, D: serde::Deserializer<'de>>(json: D) -> Result<Money, D::Error> {
    let mut json = serde_json::Value::deserialize(json)?;
    if !json.is_object() {
        return Err(serde::de::Error::custom("a price needs an `amount` and a `currency`"));
    }
    let amount = match &json["amount"] {
        serde_json::Value::String(text) => trim_invisible(text).parse().ok(),
        // Every whole number up to 2^53 has one exact form.
        serde_json::Value::Number(number) if !number.is_u64() => {
            number.as_f64().filter(|it| it.fract() == 0.0 && (0.0..=9e15).contains(it)).map(|it| it as u64)
        }
        _ => None,
    };
    if let Some(amount) = amount {
        json["amount"] = amount.into();
    }
    if let Some(currency) = json["currency"].as_str().map(|it| trim_invisible(it).to_uppercase()) {
        json["currency"] = currency.into();
    }
    serde_json::from_value(json).map_err(serde::de::Error::custom)
}
