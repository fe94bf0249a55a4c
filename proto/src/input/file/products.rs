//! Lists of products, exported by this shop or others.

#![allow(deprecated, reason = "the released `ListedProduct` contains a `CreateProduct`")]

use serde::Deserialize;

use super::{Entry, ImportFile, InputError, Record, html, is_no, whole};
use crate::input::{is_control, parse_amount, parse_image_url, single_line, trim_invisible};
use crate::rest::Money;
use crate::rest::products::CreateProduct;

const ID: &[&str] = &["id"];
const NAME: &[&str] = &["name", "title", "productname", "producttitle", "titel", "nom", "nombre"];
const DESCRIPTION: &[&str] = &["description", "bodyhtml", "body", "shortdescription", "beschreibung", "descripción"];
const PRICE: &[&str] = &["price", "variantprice", "regularprice", "preis", "regulärerpreis", "prix", "precio"];
const CURRENCY: &[&str] = &["currency", "currencycode", "pricecurrency", "währung"];
const TAGS: &[&str] = &["tags", "schlagwörter", "etiquetas"];
const IMAGE: &[&str] = &["imageurl", "imagesrc", "productimageurl", "images", "image", "picture", "bilder"];
/// Identifies a product in Shopify, where each variant has a row.
const HANDLE: &[&str] = &["handle", "urlhandle"];
/// Identifies a product in WooCommerce, whose variants refer to their product.
const SKU: &[&str] = &["sku", "artikelnummer"];
const PARENT: &[&str] = &["parent", "übergeordnet"];
const STATUS: &[&str] = &["status"];
const PUBLISHED: &[&str] = &["published", "publishedononlinestore", "veröffentlicht"];

/// The columns of product lists, each with the names that programs use.
pub const PRODUCT_COLUMNS: &[&[&str]] =
    &[ID, NAME, DESCRIPTION, PRICE, CURRENCY, TAGS, IMAGE, HANDLE, SKU, PARENT, STATUS, PUBLISHED];

/// A product in a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedProduct {
    /// Its id, `prd_…`, if it was exported here.
    pub id: Option<String>,
    pub product: CreateProduct,
}

/// The rows of a product: its own, and what its variants add.
struct ProductRows {
    first: Record,
    /// Of the variants that have one.
    prices: Vec<String>,
    image: Option<String>,
}

impl ImportFile {
    /// The products of a list, with all variants merged. `currency` applies to prices without one.
    pub fn products(&self, currency: Option<&str>) -> Vec<Entry<ListedProduct>> {
        let mut all: Vec<Entry<ProductRows>> = Vec::new();
        for Entry { location: place, position: read, result: what } in self.records() {
            let begun = what.and_then(|record| group_variant(&mut all, record)).transpose();
            all.extend(begun.map(|what| Entry { location: place, position: read, result: what }));
        }
        all.into_iter().map(|entry| entry.and_then(|rows| product(&rows, currency))).collect()
    }

    /// Whether prices may have a currency of their own.
    pub fn names_currencies(&self) -> bool {
        self.has_column(CURRENCY)
    }
}

/// Starts a product with a row, or merges the row of a variant into its product.
fn group_variant(all: &mut [Entry<ProductRows>], record: Record) -> Result<Option<ProductRows>, InputError> {
    let (price, picture) = (record.get(PRICE).map(str::to_owned), record.get(IMAGE).map(str::to_owned));
    let known = match record.get(PARENT).map(|parent| parent.trim_start_matches("id:")) {
        Some(parent) => {
            let is_parent =
                |rows: &&mut ProductRows| [ID, SKU].iter().any(|names| rows.first.get(names) == Some(parent));
            let found = all.iter_mut().filter_map(|entry| entry.result.as_mut().ok()).find(is_parent);
            let missing = || InputError::new(format!("it is a variant of `{parent}`, which is not in the file"));
            Some(found.ok_or_else(missing)?)
        }
        None => {
            let last = all.last_mut().and_then(|entry| entry.result.as_mut().ok());
            last.filter(|rows| record.get(HANDLE).is_some_and(|handle| rows.first.get(HANDLE) == Some(handle)))
        }
    };
    match known {
        Some(rows) => {
            rows.prices.extend(price);
            rows.image = rows.image.take().or(picture);
            Ok(None)
        }
        None if record.get(NAME).is_none() => Err(InputError::new("there is no name")),
        None => Ok(Some(ProductRows { first: record, prices: price.into_iter().collect(), image: picture })),
    }
}

fn product(rows: &ProductRows, currency: Option<&str>) -> Result<ListedProduct, InputError> {
    let record = &rows.first;
    if let Some(own) = record.json.as_ref().filter(|json| json["price"].is_object()) {
        return from_api_product(own.clone());
    }
    let is_hidden = |status: &str| ["draft", "archived"].iter().any(|hidden| status.eq_ignore_ascii_case(hidden));
    if record.get(STATUS).is_some_and(is_hidden) || record.get(PUBLISHED).is_some_and(is_no) {
        return Err(InputError::new("it is not published in the other shop"));
    }
    let currency = record.get(CURRENCY).or(currency).ok_or_else(|| InputError::new("there is no currency"))?;
    let mut prices = Vec::new();
    for text in &rows.prices {
        let price = parse_amount(text, &currency.to_uppercase())?;
        if !prices.iter().any(|(known, _)| *known == price) {
            prices.push((price, text));
        }
    }
    let price = match &prices[..] {
        [] => return Err(InputError::new("there is no price")),
        [(price, _)] => price.clone(),
        [(_, one), (_, other), ..] => {
            return Err(InputError::new(format!(
                "its variants cost {one} and {other}, but products have a single price here"
            )));
        }
    };
    let image_url = rows.image.as_deref().map(|all| {
        // WooCommerce lists all images.
        let first = all.split(", ").next().unwrap_or(all);
        parse_image_url(first).map_err(|why| InputError::new(format!("its image URL, `{first}`, {why}")))
    });
    let tags = whole(record.get(TAGS).unwrap_or_default())?;
    let tags = tags.split(',').map(trim_invisible).filter(|tag| !tag.is_empty());
    Ok(ListedProduct {
        id: record.get(ID).filter(|id| id.starts_with("prd_")).map(str::to_owned),
        product: CreateProduct {
            name: single_line(whole(strip_formula_guard(record.get(NAME).unwrap_or_default()))?),
            description: html::to_text(whole(strip_formula_guard(record.get(DESCRIPTION).unwrap_or_default()))?),
            image_url: image_url.transpose()?,
            price,
            tags: tags.map(|tag| single_line(strip_formula_guard(tag))).collect(),
        },
    })
}

/// Exports put a `'` before a text that a spreadsheet would take for a formula.
fn strip_formula_guard(text: &str) -> &str {
    text.strip_prefix('\'').filter(|text| text.starts_with(['=', '+', '-', '@'])).unwrap_or(text)
}

/// A product as returned by our own API.
fn from_api_product(json: serde_json::Value) -> Result<ListedProduct, InputError> {
    #[derive(Deserialize)]
    struct ApiProduct {
        id: Option<String>,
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
    }
    let own: ApiProduct = serde_json::from_value(json).map_err(|error| InputError::new(error.to_string()))?;
    if own.retired {
        return Err(InputError::new("it was removed from the shop"));
    }
    let ApiProduct { id, name, description, image_url, price, tags, .. } = own;
    for text in [&name, &description].into_iter().chain(&tags) {
        whole(text)?;
    }
    // Earlier versions stored, and export, names with line breaks.
    let name = if name.contains(is_control) { single_line(&name) } else { name };
    Ok(ListedProduct { id, product: CreateProduct { name, description, image_url, price, tags } })
}

/// A price in the smallest unit of its currency, also as other programs write it again: `"2450"`, `2450.0`, `"eur"`.
fn minor_units<'de, D: serde::Deserializer<'de>>(json: D) -> Result<Money, D::Error> {
    let mut json = serde_json::Value::deserialize(json)?;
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

#[cfg(test)]
mod tests {
    use super::*;

    fn products(text: &str, currency: Option<&str>) -> Vec<(String, Result<ListedProduct, String>)> {
        let file = ImportFile::read(text.as_bytes().to_vec(), PRODUCT_COLUMNS).expect("there is something in it");
        let all = file.products(currency).into_iter();
        all.map(|entry| (entry.location.to_string(), entry.result.map_err(|why| why.to_string()))).collect()
    }

    /// Name, price, tags and picture of each product.
    fn good(text: &str) -> Vec<(String, u64, String, Option<String>)> {
        let all = products(text, Some("EUR")).into_iter();
        let all = all.map(|(place, what)| what.unwrap_or_else(|why| panic!("{place}: {why}")).product);
        all.map(|one| (one.name, one.price.amount, one.tags.join("/"), one.image_url)).collect()
    }

    #[test]
    fn exports_of_other_shops_are_read() {
        let mug = ("Mug, glazed".to_owned(), 2_000, "home/tea".to_owned(), Some("https://a.b/mug.jpg".to_owned()));
        let map = ("Map".to_owned(), 4_950, String::new(), None);
        for (of, text) in [
            (
                "Shopify",
                "Handle,Title,Body (HTML),Vendor,Tags,Published,Option1 Value,Variant Price,Image Src,Status\n\
                 mug,\"Mug, glazed\",<p>Hand-thrown.</p>,Mira,\"home, tea\",true,Red,20.00,https://a.b/mug.jpg,active\n\
                 mug,,,,,,Blue,20.00,https://a.b/blue.jpg,\n\
                 map,Map,,Mira,,true,,49.50,,active\n",
            ),
            (
                "WooCommerce",
                "\u{feff}ID,Type,SKU,Name,Published,Description,\"Regular price\",Tags,Images,Parent\n\
                 7,variable,MUG,\"Mug, glazed\",1,\"<p>Hand-thrown.</p>\",,\"home, tea\",\"https://a.b/mug.jpg, https://a.b/2.jpg\",\n\
                 8,variation,MUG-R,\"Mug, glazed - Red\",1,,20,,,id:7\n\
                 9,variation,MUG-B,\"Mug, glazed - Blue\",1,,20,,,MUG\n\
                 10,simple,MAP,Map,1,,49.5,,,\n",
            ),
            (
                "Excel in German",
                "Name;Preis;Tags;Image URL\r\nMug, glazed;20,00;home, tea;https://a.b/mug.jpg\r\nMap;49,50;;\r\n",
            ),
            (
                "this shop",
                r#"{"items":[{"id":"prd_1","creator_id":"usr_1","name":"Mug, glazed","description":"","image_url":"https://a.b/mug.jpg",
                    "price":{"amount":2000,"currency":"EUR"},"tags":["home","tea"],"retired":false},
                   {"name":"Map","price":{"amount":4950,"currency":"EUR"}}],"has_more":false}"#,
            ),
        ] {
            assert_eq!(good(text), [mug.clone(), map.clone()], "{of}");
        }
    }

    #[test]
    fn a_name_with_a_broken_letter_is_left_out_alone() {
        let bytes = ["Name;Price\nKöln;5\nM".as_bytes(), &[0xfc], b"nchen;5\n"].concat();
        let file = ImportFile::read(bytes, PRODUCT_COLUMNS).expect("there is something in it");
        let read: Vec<_> = file.products(Some("EUR")).into_iter().map(|entry| entry.result).collect();
        assert_eq!(read[0].as_ref().map(|listed| listed.product.name.as_str()), Ok("Köln"));
        assert!(read[1].as_ref().is_err_and(|why| why.to_string().contains("an unreadable character")), "{read:?}");
        let own = "[{\"name\":\"M\u{fffd}nchen\",\"price\":{\"amount\":500,\"currency\":\"EUR\"}}]";
        for text in [own, "Name,Price,Tags\nMug,5,\"tea, K\u{fffd}ln\"\n"] {
            let read = products(text, Some("EUR"));
            assert!(read[0].1.as_ref().is_err_and(|why| why.contains("an unreadable character")), "{read:?}");
        }
    }

    #[test]
    fn prices_that_another_program_wrote_again_are_the_same() {
        let price = |amount: &str, currency: &str| {
            let text = format!(r#"[{{"name":"Mug","price":{{"amount":{amount},"currency":"{currency}"}}}}]"#);
            products(&text, None).remove(0).1.map(|listed| (listed.product.price.amount, listed.product.price.currency))
        };
        for (amount, currency) in [("2450", "EUR"), ("2450.0", "EUR"), ("\" 2450\"", "EUR"), ("2450", " eur ")] {
            assert_eq!(price(amount, currency), Ok((2_450, "EUR".to_owned())), "{amount} {currency}");
        }
        for amount in ["24.5", "-2450", "\"24.50\"", "1e300", "null"] {
            assert!(price(amount, "EUR").is_err(), "{amount}");
        }
    }

    #[test]
    fn a_hidden_product_is_not_put_on_sale() {
        for hidden in ["false", "FALSCH", "0", "0.0", "-1"] {
            let read = products(&format!("Name;Published;Regular price\nMug;{hidden};5\n"), Some("EUR"));
            assert!(read[0].1.as_ref().is_err_and(|why| why.contains("not published")), "{hidden}: {read:?}");
        }
    }

    #[test]
    fn a_price_with_an_unquoted_comma_is_an_error() {
        for price in ["20,50", "1,250.00"] {
            let read = products(&format!("name,price\nMug,{price}\nMap,5\n"), Some("EUR"));
            assert!(read[0].1.as_ref().is_err_and(|why| why.contains("beyond the last column")), "{price}: {read:?}");
            assert!(read[1].1.is_ok(), "{read:?}");
        }
    }

    #[test]
    fn a_workbook_is_named_as_one() {
        let why = ImportFile::read(b"PK\x03\x04\x14".to_vec(), PRODUCT_COLUMNS).map(|_| ()).expect_err("it is no text");
        assert!(why.to_string().contains("save the list as CSV"), "{why}");
    }

    #[test]
    fn ambiguous_values_are_reported() {
        let text = "Handle,Title,Variant Price,Image Src,Status,Currency\n\
                    mug,Mug,20.00,,active,eur\nmug,,25.00,,,\nold,Old,5,,draft,EUR\nfree,Free,,,active,EUR\n\
                    lamp,Lamp,10,http://a.b/lamp.jpg,active,EUR\n,,5,,,\nmap,Map,\"1,234\",,active,EUR\nink,Ink,5,,active,\n";
        let read = products(text, None);
        let errors: Vec<(String, String)> =
            read.into_iter().map(|(place, what)| (place, what.expect_err("it is a guess"))).collect();
        for (at, line, why) in [
            (0, "line 2", "its variants cost 20.00 and 25.00"),
            (1, "line 4", "it is not published"),
            (2, "line 5", "there is no price"),
            (3, "line 6", "`http://a.b/lamp.jpg`, must begin with https://"),
            (4, "line 7", "there is no name"),
            (5, "line 8", "`1,234` may be 1234 or 1.234"),
            (6, "line 9", "there is no currency"),
        ] {
            assert!(errors[at].0 == line && errors[at].1.contains(why), "{:?}", errors[at]);
        }
    }

    #[test]
    fn a_name_in_several_lines_becomes_one_line() {
        let own = r#"[{"name":"Blue\n\u001bmug","price":{"amount":500,"currency":"EUR"}}]"#;
        for text in [own, "Name,Price\n\"Blue\r\nmug\",5\n", "Name,Price\nBlue\u{2028}mug,5\n"] {
            assert_eq!(good(text)[0].0, "Blue mug", "{text:?}");
        }
    }
}
