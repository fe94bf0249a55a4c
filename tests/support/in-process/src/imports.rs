//! Generated lists of products in every format, and the rule that importing one again changes nothing.

use serde_json::{Value, json};

use crate::{Shop, text_at};

/// A list, and how it is to be imported. Its prices are in euros.
#[derive(Debug, Clone)]
pub struct Import {
    pub text: String,
    pub update: bool,
    pub as_drafts: bool,
}

#[derive(Debug, Clone, Copy)]
enum Format {
    Shopify,
    WooCommerce,
    Wix,
    Squarespace,
    Square,
    Etsy,
    BigCartel,
    Spreadsheet,
    OwnTable,
    OwnJson,
}

const FORMATS: [Format; 10] = [
    Format::Shopify,
    Format::WooCommerce,
    Format::Wix,
    Format::Squarespace,
    Format::Square,
    Format::Etsy,
    Format::BigCartel,
    Format::Spreadsheet,
    Format::OwnTable,
    Format::OwnJson,
];

/// A product of a list. Its values are few, so that products often differ in only one.
#[derive(Clone)]
struct Listed {
    /// Identifies it within its list.
    number: usize,
    /// That of a product of this shop, which may be retired, or empty.
    id: String,
    name: &'static str,
    description: &'static str,
    image: &'static str,
    is_hidden: bool,
    /// At least one. The first has the product's price.
    variants: Vec<ListedVariant>,
}

#[derive(Clone)]
struct ListedVariant {
    name: &'static str,
    /// In whole euros. It may be missing.
    price: &'static str,
    image: &'static str,
}

/// Pseudo-random choices, by a linear congruential generator.
struct Choices(u64);

impl Choices {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    fn one_of<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }

    fn product(&mut self, number: usize, ids: &[String]) -> Listed {
        let images = ["", "", "https://a.example/red", "https://a.example/blue"];
        let count = self.one_of(&[1, 1, 2, 3]);
        let prices = ["5", "5", "5", "18", "18", "140", "140", "0", ""];
        let variant = |name| ListedVariant { name, price: self.one_of(&prices), image: self.one_of(&images) };
        let variants = ["S", "M", "L"].into_iter().take(count).map(variant).collect();
        Listed {
            number,
            id: if ids.is_empty() || self.below(3) == 0 { String::new() } else { self.one_of(ids) },
            name: self.one_of(&["Mug", "Mug", "Print"]),
            description: self.one_of(&["", "", "Glazed", "Signed"]),
            image: self.one_of(&images),
            is_hidden: self.below(3) == 0,
            variants,
        }
    }
}

impl Listed {
    /// Its rows in a format that is a table.
    fn rows(&self, format: Format) -> Vec<String> {
        let Listed { number, id, name, description, image, is_hidden, variants } = self;
        let is_shown = !is_hidden;
        let price = variants[0].price;
        let mut rows = match format {
            Format::WooCommerce => vec![format!("{number},variable,{name},{description},{image},{is_shown},,,")],
            Format::Wix => vec![format!("h{number},Product,{name},{description},{image},{is_shown},0.0,,")],
            Format::Etsy => {
                let names: Vec<&str> = variants.iter().map(|variant| variant.name).collect();
                return vec![format!("{name},{description},{image},{price},\"{}\"", names.join(","))];
            }
            Format::Spreadsheet => return vec![format!("{name};{description};{image};{price}")],
            Format::OwnTable => {
                let line = |it: &ListedVariant| format!("{} = {} {}", it.name, it.price, it.image);
                let lines: Vec<String> = variants.iter().skip(1).map(line).collect();
                return vec![format!("{id},{name},{description},{image},{is_hidden},{price},\"{}\"", lines.join("\n"))];
            }
            _ => Vec::new(),
        };
        let status = if *is_hidden { "hidden" } else { "visible" };
        for (at, ListedVariant { name: option, price, image: own_image }) in variants.iter().enumerate() {
            let product = if at == 0 { format!("{name},{description},{image},{status}") } else { ",,,".to_owned() };
            rows.push(match format {
                Format::Shopify => format!("h{number},{product},{option},{price},{own_image}"),
                Format::Squarespace if at == 0 => format!("{number},{product},{option},{price}"),
                Format::Squarespace => format!(",{product},{option},{price}"),
                Format::WooCommerce => format!("{number}0{at},variation,,,{own_image},1,{price},id:{number},{option}"),
                Format::Wix => format!("h{number},Variant,,,{own_image},true,,{price},{option}"),
                _ => format!("{name},{option},{},{status},{price}", if at == 0 { *description } else { "" }),
            });
        }
        rows
    }

    fn big_cartel(&self) -> Value {
        let option =
            |variant: &ListedVariant| json!({"name": variant.name, "price": variant.price.parse::<u32>().ok()});
        json!({
            "name": self.name,
            "description": self.description,
            "status": if self.is_hidden { "hidden" } else { "active" },
            "options": Vec::from_iter(self.variants.iter().map(option)),
            "images": [{"url": self.image}],
        })
    }

    fn own_json(&self) -> Value {
        let price = |euros: &str| euros.parse::<u64>().ok().map(|euros| crate::euros(euros * 100));
        let variant = |it: &ListedVariant| json!({"name": format!("{} ", it.name), "price": price(it.price)});
        json!({
            "id": Some(&self.id).filter(|id| !id.is_empty()),
            "name": self.name,
            "description": self.description,
            "safety_information": format!(" {}", self.description),
            "image_url": Some(self.image).filter(|url| !url.is_empty()),
            "draft": self.is_hidden,
            "price": price(self.variants[0].price),
            "variants": Vec::from_iter(self.variants.iter().skip(1).map(variant)),
        })
    }
}

fn write(products: &[Listed], format: Format) -> String {
    let header = match format {
        Format::BigCartel => return Value::from_iter(products.iter().map(Listed::big_cartel)).to_string(),
        Format::OwnJson => return Value::from_iter(products.iter().map(Listed::own_json)).to_string(),
        Format::Shopify => "Handle,Title,Body (HTML),Image Src,Status,Option1 Value,Variant Price,Variant Image",
        Format::WooCommerce => "ID,Type,Name,Description,Images,Published,Regular price,Parent,Attribute 1 value(s)",
        Format::Wix => {
            "handleId,fieldType,name,description,productImageUrl,visible,price,surcharge,productOptionDescription1"
        }
        Format::Squarespace => {
            "Product ID [Non Editable],Title,Description,Hosted Image URLs,Visible,Option Value 1,Price"
        }
        Format::Square => "Item Name,Variation Name,Description,Square Online Item Visibility,Price",
        Format::Etsy => "TITLE,DESCRIPTION,IMAGE1,PRICE,VARIATION 1 VALUES",
        Format::Spreadsheet => "Name;Beschreibung;Bild;Preis",
        Format::OwnTable => "id,name,description,image_url,draft,price,variants",
    };
    let rows: Vec<String> = products.iter().flat_map(|product| product.rows(format)).collect();
    format!("{header}\n{}\n", rows.join("\n"))
}

impl Shop {
    /// Imports a list for each seed, twice, and once more in another order. Only the first import may change anything.
    /// `import` returns how many products it says it has added or changed. What the lists before have left is there too,
    /// partly retired, hidden or published since.
    pub async fn check_repeated_imports(
        &self,
        creator: &str,
        seeds: std::ops::Range<usize>,
        mut import: impl AsyncFnMut(Import) -> u64,
    ) {
        let mut ids = Vec::new();
        let mut effective_lists = 0;
        for seed in seeds.clone() {
            let mut choices = Choices(seed as u64);
            let count = 2 + choices.below(6);
            let mut products: Vec<Listed> = (1..=count).map(|number| choices.product(number, &ids)).collect();
            let format = FORMATS[seed % FORMATS.len()];
            let update = (seed / FORMATS.len()).is_multiple_of(2);
            let first = Import { text: write(&products, format), update, as_drafts: choices.below(4) == 0 };
            effective_lists += usize::from(import(first.clone()).await > 0);
            let imported = self.own_products(creator).await;

            for at in 1..products.len() {
                products.swap(at, choices.below(at + 1));
            }
            let reordered = Import { text: write(&products, format), ..first.clone() };
            // Without an update, it depends on the order which of several rows with one id is taken for that product.
            let has_ids = matches!(format, Format::OwnTable | Format::OwnJson);
            for again in std::iter::once(first.clone()).chain((update || !has_ids).then_some(reordered)) {
                let context = format!("seed {seed}, {first:?}, then:\n{}", again.text);
                assert_eq!(import(again).await, 0, "{context}");
                assert_eq!(self.own_products(creator).await, imported, "{context}");
            }

            ids = imported.iter().map(|product| text_at(product, "id")).collect();
            for (id, product) in ids.iter().zip(&imported) {
                match choices.below(6) {
                    0..=2 => self.call(creator, &format!("DELETE /v1/products/{id}"), Value::Null).await,
                    3 => {
                        let change = json!({"draft": product["draft"] != true});
                        self.call(creator, &format!("PATCH /v1/products/{id}"), change).await
                    }
                    _ => continue,
                };
            }
        }
        assert!(effective_lists * 2 > seeds.len(), "only {effective_lists} lists were imported at all");
    }

    async fn own_products(&self, creator: &str) -> Vec<Value> {
        let mut list = self.get(creator, "/v1/me/products?limit=100").await;
        serde_json::from_value(list["items"].take()).expect("it is a list")
    }
}
