//! The columns of product lists. WooCommerce names them in the language of the shop.

use super::super::columns::Field;

pub(super) const ID: &[&str] = &["id"];
pub(super) const NAME: &[&str] = &[
    "name",
    "title",
    "productname",
    "producttitle",
    "itemname",
    "titel",
    "produktname",
    "artikelname",
    "bezeichnung",
    "nom",
    "titre",
    "nomduproduit",
    "nombre",
    "título",
];
pub(super) const DESCRIPTION: &[&str] = &[
    "description",
    "bodyhtml",
    "body",
    "beschreibung",
    "descripción",
    "shortdescription",
    "kurzbeschreibung",
    "descriptioncourte",
    "descripcióncorta",
];
pub(super) const PRICE: &[&str] = &[
    "price",
    "variantprice",
    "regularprice",
    "preis",
    "regulärerpreis",
    "prix",
    "tarifrégulier",
    "precio",
    "precionormal",
];
pub(super) const SALE_PRICE: &[&str] = &["saleprice", "angebotspreis", "tarifpromo", "preciorebajado"];
pub(super) const CURRENCY: &[&str] =
    &["currency", "currencycode", "pricecurrency", "währung", "waehrung", "devise", "monnaie", "moneda", "divisa"];
pub(super) const TAGS: &[&str] = &["tags", "schlagwörter", "schlagworte", "étiquettes", "etiquetas"];
pub(super) const IMAGE: &[&str] = &[
    "imageurl",
    "imagesrc",
    "productimageurl",
    "images",
    "image",
    "image1",
    "picture",
    "bilder",
    "bild",
    "imágenes",
    "imagen",
];
/// Identifies a product in Shopify, where each variant has a row.
pub(super) const HANDLE: &[&str] = &["handle", "urlhandle"];
/// Identifies a product in WooCommerce, whose variants refer to their product.
pub(super) const SKU: &[&str] = &["sku", "artikelnummer", "ugs"];
pub(super) const PARENT: &[&str] = &["parent", "übergeordnet", "übergeordnetesprodukt", "produitparent", "superior"];
pub(super) const STATUS: &[&str] = &["status", "statut", "estado"];
pub(super) const PUBLISHED: &[&str] = &["published", "publishedononlinestore", "veröffentlicht", "publié", "publicado"];
pub(super) const VISIBILITY: &[&str] = &[
    "visibility",
    "visibilityincatalog",
    "visibilityincatalogue",
    "visible",
    "sichtbarkeit",
    "sichtbarkeitimkatalog",
    "visibilitédanslecatalogue",
    "visibilidadenelcatálogo",
];
pub(super) const SAFETY_INFORMATION: &[&str] = &["safetyinformation"];
pub(super) const DRAFT: &[&str] = &["draft"];
/// Only WooCommerce has these, and it escapes texts in its own way.
pub(super) const WOOCOMMERCE: &[&str] = &["regularprice", "regulärerpreis", "tarifrégulier", "precionormal"];

/// The columns of product lists, each with the names that programs use.
pub const PRODUCT_COLUMNS: &[&[&str]] = &[
    ID,
    NAME,
    DESCRIPTION,
    PRICE,
    SALE_PRICE,
    CURRENCY,
    TAGS,
    IMAGE,
    HANDLE,
    SKU,
    PARENT,
    STATUS,
    PUBLISHED,
    VISIBILITY,
    SAFETY_INFORMATION,
    DRAFT,
];
pub(in super::super) const FIELDS: &[Field] = &[
    ("id", ID),
    ("name", NAME),
    ("description", DESCRIPTION),
    ("price", PRICE),
    ("sale_price", SALE_PRICE),
    ("currency", CURRENCY),
    ("tags", TAGS),
    ("image_url", IMAGE),
    ("handle", HANDLE),
    ("sku", SKU),
    ("parent", PARENT),
    ("status", STATUS),
    ("published", PUBLISHED),
    ("visibility", VISIBILITY),
    ("safety_information", SAFETY_INFORMATION),
    ("draft", DRAFT),
];
