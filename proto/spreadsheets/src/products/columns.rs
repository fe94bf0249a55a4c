//! The columns of product lists. WooCommerce and Etsy name them in the language of the shop.
//!
//! In a name, `#` stands for a number, `$` for the code of a currency, and `*` for any ending.

use super::super::columns::Field;

pub(super) const ID: &[&str] = &["id"];
pub(in super::super) const NAME: &[&str] = &[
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
    "titulo",
    "nombredelproducto",
    "nombredeproducto",
    "nombredelartículo",
    "nomdelarticle",
    "désignation",
    "product",
    "produkt",
    "produit",
    "producto",
    "item",
    "artikel",
    "article",
    "artículo",
    "variety",
    "sorte",
    "variété",
    "variedad",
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
    "unitprice",
    "retailprice",
    "priceeach",
    "einzelpreis",
    "verkaufspreis",
    "prixunitaire",
    "preciounitario",
    "pricein",
    "preisin",
    "prixen",
    "precioen",
    "price$",
    "pricein$",
    "unitprice$",
    "preis$",
    "preisin$",
    "prix$",
    "prixen$",
    "precio$",
    "precioen$",
];
pub(super) const SALE_PRICE: &[&str] =
    &["saleprice", "onlinesaleprice", "angebotspreis", "tarifpromo", "preciorebajado"];
pub(super) const CURRENCY: &[&str] = &[
    "currency",
    "currencycode",
    "pricecurrency",
    "währung",
    "waehrung",
    "devise",
    "monnaie",
    "moneda",
    "divisa",
    "währungscode",
    "codedevise",
    "codededevise",
    "códigodedivisa",
    "códigodivisa",
    "códigodemoneda",
    "códigomoneda",
];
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
    "image#",
    "bild#",
    "imagen#",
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
    "option#",
    "option#value",
    "optionvalue#",
    "productoptiondescription#",
    "productoptionchoices#",
    "attribute#values",
    "attribut#werte",
    "valeursdelattribut#",
    "valoresdelatributo#",
    "size",
    "colour",
    "color",
    "größe",
    "grösse",
    "farbe",
    "taille",
    "couleur",
    "talla",
    "tamaño",
];
/// What WooCommerce calls the option with the same number.
pub(super) const OPTION_NAME: &[&str] = &["attribute#name", "attribut#name", "nomdelattribut#", "nombredelatributo#"];
/// All variants of a product in one cell, as this shop exports them. Etsy has a list for each option.
pub(super) const VARIANTS: &[&str] = &[
    "variants",
    "variation#values",
    "variationswert#",
    "variationswerte#",
    "variation#werte",
    "valeursvariation#",
    "valeursdelavariation#",
    "variation#valeurs",
    "valoresvariación#",
    "valoresdevariación#",
    "valoresdelavariación#",
    "variación#valores",
    "valoresdelavariante#",
    "valoresdevariante#",
];
/// Only Etsy has these.
pub(super) const ETSY: &[&str] = VARIANTS.split_at(1).1;
pub(super) const QUANTITY: &[&str] = &[
    "quantity",
    "qty",
    "stock",
    "inventory",
    "variantinventoryqty",
    "inventoryquantity",
    "currentquantity*",
    "stockquantity",
    "quantityavailable",
    "qtyavailable",
    "quantityinstock",
    "onhand",
    "units",
    "count",
    "stückzahl",
    "menge",
    "anzahl",
    "bestand",
    "lagerbestand",
    "lager",
    "quantité",
    "qté",
    "cantidad",
    "unidades",
    "inventario",
    "instock",
    "available",
    "availability",
    "vorrätig",
    "auflager",
    "verfügbar",
    "enstock",
    "disponible",
    "disponibles",
    "eninventario",
    "existencias",
];
/// The columns of [`QUANTITY`] that may have yes and no instead.
pub(super) const AVAILABLE: &[&str] = &[
    "instock",
    "available",
    "availability",
    "vorrätig",
    "auflager",
    "verfügbar",
    "enstock",
    "disponible",
    "disponibles",
    "eninventario",
    "existencias",
];
pub(super) const SOLD: &[&str] = &[
    "sold",
    "soldout",
    "outofstock",
    "unavailable",
    "verkauft",
    "ausverkauft",
    "vendu",
    "épuisé",
    "vendido",
    "agotado",
];
/// Of the row's variant, or else of its product. In WooCommerce, variants also refer to their product by it.
pub(super) const SKU: &[&str] = &[
    "sku",
    "variantsku",
    "productsku",
    "articlenumber",
    "artikelnummer",
    "artikelnr",
    "ugs",
    "référence",
    "referencia",
];
/// A line such as `M: TEE-M` for each variant, as this shop exports them.
pub(super) const VARIANT_SKUS: &[&str] = &["variantskus"];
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
pub(super) const TAX_CLASS: &[&str] =
    &["taxclass", "steuerklasse", "classedetva", "classedetaxe", "clasedeimpuesto", "clasedeimpuestos"];
/// A no makes a product untaxed, whatever its class.
pub(super) const TAXABLE: &[&str] = &["taxable", "varianttaxable", "chargetax", "taxstatus", "steuerstatus"];
pub(super) const DRAFT: &[&str] = &["draft"];
/// Only WooCommerce has these, and it escapes texts in its own way.
pub(super) const WOOCOMMERCE: &[&str] = &["regularprice", "regulärerpreis", "tarifrégulier", "precionormal"];

pub(in super::super) const AMOUNT_COLUMNS: &[&[&str]] = &[PRICE, SALE_PRICE, SURCHARGE, DISCOUNT];
pub(in super::super) const COUNT_COLUMNS: &[&[&str]] = &[QUANTITY, SOLD];
/// The columns that say which product the row of a variant belongs to.
pub(in super::super) const PARENT_COLUMNS: &[&[&str]] = &[HANDLE, PARENT];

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
    VARIANT_SKUS,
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
    QUANTITY,
    SOLD,
    TAX_CLASS,
    TAXABLE,
];
pub(in super::super) const FIELDS: &[Field] = &[
    ("id", ID),
    ("name", NAME),
    ("description", DESCRIPTION),
    ("price", PRICE),
    ("sale_price", SALE_PRICE),
    ("currency", CURRENCY),
    ("quantity", QUANTITY),
    ("tags", TAGS),
    ("image_url", IMAGE),
    ("handle", HANDLE),
    ("sku", SKU),
    ("variant_skus", VARIANT_SKUS),
    ("parent", PARENT),
    ("status", STATUS),
    ("published", PUBLISHED),
    ("visibility", VISIBILITY),
    ("archived", ARCHIVED),
    ("sold", SOLD),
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
    ("tax_class", TAX_CLASS),
    ("taxable", TAXABLE),
];
