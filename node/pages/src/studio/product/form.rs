//! The input of the product form, and the requests that it stands for.

use livedrop_proto::input;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, NewVariant, Product, Variant};
use livedrop_proto::rest::shelf::Shelf;
use livedrop_translations::t;
use serde::Deserialize;

use crate::forms::form::UploadForm;
use crate::render::format;
use crate::studio::field_errors::FieldErrors;

/// The fields as they were typed. Their names are the API's.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct ProductForm {
    pub name: String,
    pub description: String,
    pub price: String,
    pub currency: String,
    pub tags: String,
    pub image_url: String,
    /// One per line.
    pub more_image_urls: String,
    /// One per line.
    pub variants: String,
    /// Absent if the form had no such field.
    pub sku: Option<String>,
    /// Those of the variants that the product had when the form was shown.
    #[serde(skip)]
    pub variant_skus: Vec<VariantSku>,
    pub safety_information: String,
    /// Not empty if it is ticked.
    pub fresh: String,
    pub message_after_payment: String,
    /// `draft` or `published`. Empty if the form offers no choice.
    pub status: String,
    /// The ids, which are several fields of one name.
    #[serde(skip)]
    pub pictures: Vec<String>,
    /// The ETag of the version that was edited.
    pub version: String,
    /// `stay` for the button that saves a new product without planning a drop.
    pub then: String,
}

/// The fields `sku0` and `sku_of0`, and so on. A browser would change a variant such as `12"` in the name of a field.
#[derive(Clone, PartialEq, Eq)]
pub struct VariantSku {
    pub variant: String,
    pub sku: String,
}

impl VariantSku {
    pub fn all_in(form: &UploadForm) -> Vec<Self> {
        let read = |index: usize| {
            let variant = form.field(&format!("sku_of{index}"))?.to_owned();
            Some(VariantSku { variant, sku: form.field(&format!("sku{index}"))?.trim().to_owned() })
        };
        (0..).map_while(read).collect()
    }
}

impl ProductForm {
    pub fn of(product: &Product, shelf: Option<&Shelf>, version: String) -> Self {
        let sku_of = |variant: &Variant| VariantSku {
            variant: variant.name.clone(),
            sku: variant.sku.clone().unwrap_or_default(),
        };
        ProductForm {
            sku: product.sku.clone(),
            variant_skus: product.variants.iter().map(sku_of).collect(),
            name: product.name.clone(),
            description: product.description.clone(),
            price: format::plain_amount(&product.price),
            currency: product.price.currency.clone(),
            tags: product.tags.join(", "),
            image_url: product.image_url.clone().unwrap_or_default(),
            more_image_urls: product.more_image_urls.join("\n"),
            variants: input::format_variants(&product.new_variants()),
            safety_information: product.safety_information.clone().unwrap_or_default(),
            fresh: if shelf.is_some_and(|shelf| shelf.fresh) { "on" } else { "" }.to_owned(),
            message_after_payment: shelf.and_then(|shelf| shelf.message_after_payment.clone()).unwrap_or_default(),
            status: if product.draft { "draft" } else { "published" }.to_owned(),
            pictures: product.pictures.clone(),
            version,
            then: String::new(),
        }
    }

    pub fn is_draft(&self) -> bool {
        self.status == "draft"
    }

    pub fn sku(&self) -> &str {
        self.sku.as_deref().unwrap_or_default().trim()
    }

    /// The new product, unless the price is invalid.
    pub fn request(&self, errors: &mut FieldErrors) -> Option<NewProduct> {
        let product = NewProduct::builder()
            .name(self.name(errors))
            .maybe_sku(Some(self.sku()).filter(|sku| !sku.is_empty()))
            .variants(self.parsed_variants(errors))
            .price(self.price(errors)?)
            .more_image_urls(self.image_urls())
            .description(self.description.replace("\r\n", "\n"))
            .maybe_image_url(Some(self.image_url.trim()).filter(|url| !url.is_empty()))
            .tags(self.tags())
            .pictures(self.pictures.clone())
            .safety_information(self.safety_information.replace("\r\n", "\n"))
            .maybe_fresh((!self.fresh.is_empty()).then_some(true))
            .maybe_message_after_payment(Some(self.message()).filter(|text| !text.is_empty()))
            .draft(self.is_draft());
        Some(product.build())
    }

    /// Only the fields that differ: the form cannot represent every value that a product may have.
    pub fn changes(&self, before: &ProductForm, errors: &mut FieldErrors) -> ChangeProduct {
        // Browsers strip line breaks from single-line fields and send CRLF in multi-line ones.
        let line = |text: &str| text.replace(['\r', '\n'], "");
        let lines = |text: &str| text.replace("\r\n", "\n").trim_matches('\n').to_owned();
        let is_new = |field: fn(&ProductForm) -> &str| line(field(before)) != line(field(self));
        let has_new_description = lines(&before.description) != lines(&self.description);
        let has_new_safety = lines(&before.safety_information) != lines(&self.safety_information);
        let has_new_price = is_new(|form| &form.price) || is_new(|form| &form.currency);
        let price = if has_new_price { self.price(errors) } else { None };
        // Their prices are in the product's currency.
        let has_new_variants = lines(&before.variants) != lines(&self.variants)
            || is_new(|form| &form.currency) && !self.variants.is_empty()
            || self.variant_skus.iter().any(|typed| !before.variant_skus.contains(typed));
        ChangeProduct::builder()
            .maybe_variants(has_new_variants.then(|| self.changed_variants(before, errors)))
            .maybe_sku((self.sku.is_some() && self.sku() != before.sku()).then(|| self.sku()))
            .maybe_more_image_urls(Some(self.image_urls()).filter(|urls| *urls != before.image_urls()))
            .maybe_name(is_new(|form| &form.name).then(|| self.name(errors)))
            .maybe_description(has_new_description.then(|| self.description.replace("\r\n", "\n")))
            .maybe_image_url(is_new(|form| &form.image_url).then(|| self.image_url.trim()))
            .maybe_price(price)
            .maybe_tags(is_new(|form| &form.tags).then(|| self.tags()))
            .maybe_safety_information(has_new_safety.then(|| lines(&self.safety_information)))
            .maybe_fresh((self.fresh.is_empty() != before.fresh.is_empty()).then_some(!self.fresh.is_empty()))
            .maybe_message_after_payment(Some(self.message()).filter(|text| *text != before.message()))
            .maybe_pictures((before.pictures != self.pictures).then(|| self.pictures.clone()))
            .maybe_draft((!self.status.is_empty() && self.status != before.status).then(|| self.is_draft()))
            .build()
    }

    fn name(&self, errors: &mut FieldErrors) -> String {
        if self.name.trim().is_empty() {
            errors.add("name", t("catalog-error-name"));
        }
        self.name.trim().to_owned()
    }

    fn price(&self, errors: &mut FieldErrors) -> Option<Money> {
        if self.currency.is_empty() {
            errors.add("price", t("catalog-error-currency"));
            return None;
        }
        errors.parsed("price", input::parse_amount(&self.price, &self.currency))
    }

    fn parsed_variants(&self, errors: &mut FieldErrors) -> Vec<NewVariant> {
        errors.parsed("variants", input::parse_variants(&self.variants, &self.currency)).unwrap_or_default()
    }

    /// The variants with the SKUs that were changed. The shop keeps the others, and knows which variants are renamed.
    fn changed_variants(&self, before: &ProductForm, errors: &mut FieldErrors) -> Vec<NewVariant> {
        let mut variants = self.parsed_variants(errors);
        for (index, typed) in self.variant_skus.iter().enumerate() {
            if before.variant_skus.contains(typed) {
                continue;
            }
            if let Some(variant) = variants.iter_mut().find(|variant| variant.name == typed.variant) {
                variant.sku = Some(typed.sku.clone());
            } else if !typed.sku.is_empty() && errors.of("variants").is_none() {
                errors.add(&format!("sku{index}"), t("catalog-error-sku-of-former-variant"));
            }
        }
        variants
    }

    fn message(&self) -> String {
        self.message_after_payment.replace("\r\n", "\n").trim().to_owned()
    }

    fn image_urls(&self) -> Vec<String> {
        self.more_image_urls.lines().map(str::trim).filter(|url| !url.is_empty()).map(str::to_owned).collect()
    }

    fn tags(&self) -> Vec<String> {
        self.tags.split(',').map(str::trim).filter(|tag| !tag.is_empty()).map(str::to_owned).collect()
    }
}

/// The field for a JSON pointer of the API.
pub fn field_of(pointer: &[&str]) -> Option<String> {
    let fields = [
        "name",
        "sku",
        "description",
        "price",
        "tags",
        "image_url",
        "more_image_urls",
        "variants",
        "pictures",
        "safety_information",
        "message_after_payment",
    ];
    pointer.first().filter(|name| fields.contains(name)).map(|name| (*name).to_owned())
}
