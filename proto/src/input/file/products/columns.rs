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
    "plaindescription",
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
pub(super) const SALE_PRICE: &[&str] =
    &["saleprice", "onlinesaleprice", "angebotspreis", "tarifpromo", "preciorebajado"];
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
    "hostedimageurls",
    "media",
    "image2",
    "image3",
    "image4",
    "image5",
    "image6",
    "image7",
    "image8",
    "image9",
    "image10",
    "moreimageurls",
];
pub(super) const VARIANT_IMAGE: &[&str] = &["variantimage", "variantimageurl"];
/// The whole name of a row's variant, in Square and in spreadsheets. Rows with the same name are then one product.
pub(super) const VARIATION: &[&str] = &["variationname", "variation", "variantname", "variant", "variante"];
/// Only Square has it.
pub(super) const SQUARE: &[&str] = &["variationname"];
pub(super) const ARCHIVED: &[&str] = &["archived", "hidden", "archiviert", "archivé", "archivado"];
/// Identifies a product in Shopify, Wix and Squarespace, where each variant has a row.
pub(super) const HANDLE: &[&str] = &["handle", "urlhandle", "handleid", "productidnoneditable"];
/// Only Squarespace has it. Its variants follow their product without naming it.
pub(super) const SQUARESPACE: &[&str] = &["productidnoneditable"];
/// Only Wix has it: `Product`, `Variant` or `Media`.
pub(super) const ROW_TYPE: &[&str] = &["fieldtype"];
/// What a variant costs more than its product, in Wix. It may be negative.
pub(super) const SURCHARGE: &[&str] = &["surcharge"];
/// An amount or a percentage, in Wix.
pub(super) const DISCOUNT: &[&str] = &["discountvalue"];
/// Whether the sale price applies, in Squarespace.
pub(super) const ON_SALE: &[&str] = &["onsale"];
/// The parts of the name of a row's variant. In the row of a product, Wix and WooCommerce list all choices instead.
pub(super) const OPTION: &[&str] = &[
    "option",
    "option1value",
    "option2value",
    "option3value",
    "optionvalue1",
    "optionvalue2",
    "optionvalue3",
    "optionvalue4",
    "optionvalue5",
    "optionvalue6",
    "productoptiondescription1",
    "productoptiondescription2",
    "productoptiondescription3",
    "productoptiondescription4",
    "productoptiondescription5",
    "productoptiondescription6",
    "productoptionchoices1",
    "productoptionchoices2",
    "productoptionchoices3",
    "productoptionchoices4",
    "productoptionchoices5",
    "productoptionchoices6",
    "attribute1values",
    "attribute2values",
    "attribute3values",
    "attribute4values",
    "attribut1werte",
    "attribut2werte",
    "attribut3werte",
    "attribut4werte",
    "valeursdelattribut1",
    "valeursdelattribut2",
    "valeursdelattribut3",
    "valeursdelattribut4",
    "valoresdelatributo1",
    "valoresdelatributo2",
    "valoresdelatributo3",
    "valoresdelatributo4",
];
/// All variants of a product in one cell, as this shop exports them. Etsy has a list for each of two options.
pub(super) const VARIANTS: &[&str] = &["variants", "variation1values", "variation2values"];
/// Only Etsy has it.
pub(super) const ETSY: &[&str] = &["variation1values"];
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
    "squareonlineitemvisibility",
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
    VARIANTS,
    OPTION,
    SURCHARGE,
    ROW_TYPE,
    ON_SALE,
    DISCOUNT,
    VARIANT_IMAGE,
    VARIATION,
    ARCHIVED,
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
    ("archived", ARCHIVED),
    ("safety_information", SAFETY_INFORMATION),
    ("draft", DRAFT),
    ("variants", VARIANTS),
    ("variant", VARIATION),
    ("variant_image", VARIANT_IMAGE),
    ("option", OPTION),
    ("surcharge", SURCHARGE),
    ("row_type", ROW_TYPE),
    ("on_sale", ON_SALE),
    ("discount", DISCOUNT),
];
