//! Variants, their prices and images, as each shop exports them.

use super::super::{Defaults, ListKind};
use super::*;
use livedrop_proto::input::format_variants;
use livedrop_proto::rest::models::NewVariant;

fn entries(text: &str) -> Vec<Result<CatalogProduct, InputError>> {
    let file = ImportFile::read(text.into(), PRODUCT_COLUMNS).expect("there is something in it");
    file.catalog(Some("EUR")).into_iter().map(|entry| entry.result).collect()
}

fn read(text: &str) -> Vec<CatalogProduct> {
    entries(text).into_iter().map(|entry| entry.expect("it is complete")).collect()
}

/// The price and the variants of each product.
fn prices(text: &str) -> Vec<String> {
    let describe = |CatalogProduct { product, .. }: CatalogProduct| {
        let without_image = |variant: &NewVariant| {
            let mut variant = variant.clone();
            variant.image_url = None;
            variant
        };
        let variants: Vec<NewVariant> = product.variants.iter().map(without_image).collect();
        let variants = format_variants(&variants).replace('\n', "|");
        format!("{}{}: {variants}", if product.draft { "draft " } else { "" }, product.price.decimal())
    };
    read(text).into_iter().map(describe).collect()
}

fn images(text: &str) -> Vec<String> {
    let product = read(text).remove(0).product;
    product.image_url.into_iter().chain(product.more_image_urls).collect()
}

fn notes(text: &str) -> Vec<String> {
    read(text).iter().flat_map(|listed| &listed.notes).map(ToString::to_string).collect()
}

#[test]
fn shopify_has_rows_for_variants_and_images() {
    let text = "Handle,Title,Option1 Value,Option2 Value,Variant SKU,Variant Price,Image Src,Variant Image\n\
                tee,Tee,Black,XL,T1,32.00,https://a.b/1.jpg,https://a.b/3.jpg\n\
                tee,,Black,M,T2,30.00,https://a.b/2.jpg,https://a.b/1.jpg\n\
                tee,,,,,,https://a.b/3.jpg,\n\
                cap,Cap,Default Title,,C1,15.00,,\n\
                sock,Sock,S,,S1,9.00,,\nsock,,M,,S2,9.00,,\n";
    assert_eq!(prices(text), ["30.00: Black / XL = 32.00|Black / M = 30.00", "15.00: ", "9.00: S|M"]);
    assert_eq!(images(text), ["https://a.b/1.jpg", "https://a.b/2.jpg", "https://a.b/3.jpg"]);
    let file = ImportFile::read(text.into(), PRODUCT_COLUMNS).expect("there is something in it");
    let previewed = file.preview(ListKind::Products, Defaults::currency(Some("EUR"))).last().map(|row| row.result);
    assert_eq!(previewed, Some(Ok(["Sock", "9.00 EUR", "", "S, M"].map(str::to_owned).to_vec())));
}

#[test]
fn a_variant_keeps_its_own_image() {
    let json = |red: &str, blue: &str| {
        format!(
            r#"[{{"title":"Yarn","images":[{{"id":1,"src":"https://a.b/r"}},{{"id":2,"src":"https://a.b/b"}}],
                "variants":[{{"title":"Red","price":"5",{red}}},{{"title":"Blue","price":"5",{blue}}}]}}]"#
        )
    };
    for text in [
        "Handle,Title,Option1 Value,Price,Image Src,Variant Image\n\
         y,Yarn,Red,5,https://a.b/b,https://a.b/r\ny,,Blue,5,https://a.b/r,https://a.b/b\n",
        "ID,Type,Name,Regular price,Parent,Attribute 1 value(s),Images\n1,variable,Yarn,,,\"Red, Blue\",https://a.b/r\n\
         2,variation,Yarn - Red,5,id:1,Red,https://a.b/r\n3,variation,Yarn - Blue,5,id:1,Blue,https://a.b/b\n",
        "handle,fieldType,name,media,price,productOptionChoices1\ny,PRODUCT,Yarn,,,red:Red;blue:Blue\n\
         y,VARIANT,,https://a.b/r,5,red:Red\ny,VARIANT,,https://a.b/b,5,blue:Blue\n",
        "Name,Variant,Price,Image\nYarn,Red,5,https://a.b/r\nYarn,Blue,5,https://a.b/b\n",
        json(r#""featured_image":{"src":"https://a.b/r"}"#, r#""featured_image":{"src":"https://a.b/b"}"#).as_str(),
        json(r#""image_id":1"#, r#""image_id":2"#).as_str(),
    ] {
        assert_eq!(format_variants(&read(text)[0].product.variants), "Red https://a.b/r\nBlue https://a.b/b", "{text}");
    }
    let shared = read("Name,Variant,Price,Image\nTee,S,5,https://a.b/tee\nTee,M,5,\n");
    assert_eq!(format_variants(&shared[0].product.variants), "S\nM");
}

#[test]
fn square_repeats_the_name_for_each_variation() {
    let text = "Token,Item Name,Variation Name,Description,Square Online Item Visibility,Price,Archived,\
                Option Value 1,Option Value 2,Modifier Set - Gift wrap\n\
                A,Tee,\"L, Red\",,visible,22.00,N,L,Red,\n\
                B,Mug,Regular,,visible,9.00,N,,,Y\n\
                C,Tee,\"S, Red\",Cotton,visible,20.00,N,S,Red,\n\
                D,Mug,Regular,,visible,12.00,N,,,\n\
                E,Jug,Regular,,hidden,30.00,N,,,\n\
                F,Jug,Large,,visible,40.00,Y,,,\n\
                G,Bowl,Small,,visible,5.00,N,,,\n\
                H,Bowl,Custom,,visible,variable,N,,,\n";
    let tee = "20.00: L / Red = 22.00|S / Red = 20.00";
    let expected = ["9.00: ", tee, "12.00: ", "draft 30.00: ", "draft 40.00: Large", "draft 5.00: Small|Custom"];
    assert_eq!(prices(text), expected);
    assert_eq!(read(text)[1].product.description, "Cotton");
    let notes = notes(text).join("; ");
    assert!(notes.contains("modifiers") && notes.contains("`Custom` has no price"), "{notes}");
}

#[test]
fn a_row_that_would_be_half_understood_is_refused() {
    for (text, why) in [
        ("Name,Price,Web state\nMug,5,Hidden\n", "`webstate` may say that it is not for sale"),
        ("Name,Price,Sell online\nMug,5,N\n", "`sellonline` may say"),
        ("Name,Price,Cup size\nTee,5,S\nTee,6,M\n", "`M` may be one of its variants"),
        ("Name,Price\nTotal,5\n", "the sum of other rows"),
    ] {
        let read = entries(text);
        assert!(read.iter().all(|row| row.as_ref().is_err_and(|error| error.to_string().contains(why))), "{read:?}");
    }
    assert_eq!(prices("Name,Price,Size,Sell online\nTee,5,S,Y\nCap,6,M,Y\n"), ["5.00: S", "6.00: M"]);
}

#[test]
fn woocommerce_lists_attributes_that_are_no_variants() {
    let text = "ID,Type,Name,Published,Regular price,Parent,Attribute 1 value(s)\n\
                1,simple,Mug,1,9,,Clay\n2,variable,Tee,1,,,\"S, M, L\"\n\
                3,variation,Tee - S,1,20,id:2,S\n4,variation,Tee - M,1,22,id:2,M\n5,variation,Tee - L,0,5,id:2,L\n";
    assert_eq!(prices(text), ["9.00: ", "20.00: S = 20.00|M = 22.00"]);
}

#[test]
fn wix_adds_surcharges_and_names_its_images() {
    let text = "handleId,fieldType,name,productImageUrl,price,surcharge,visible,discountValue,\
                productOptionDescription1,productOptionDescription2\n\
                a,Product,Cards,7ee6d5_1~mv2.jpg;7ee6d5_2~mv2.png,0.0,,true,0.0,25;50;75,\n\
                a,Variant,,,,48.0,true,,25,\na,Variant,,,,85.0,true,,50,\na,Variant,,,,,false,,75,\n\
                b,Product,Tee,,20.0,,true,10.0,#000000:Black,S;M\n\
                b,Variant,,,,-2.5,true,,#000000:Black,S\nb,Variant,,,,,true,,#000000:Black,M\n\
                c,Product,Bag,,15.0,,true,,\"rgb(0,0,0):Black;#fff:White\",S;L\n";
    let bag = "15.00: Black / S|Black / L|White / S|White / L";
    assert_eq!(prices(text), ["48.00: 25 = 48.00|50 = 85.00", "17.50: Black / S = 17.50|Black / M = 20.00", bag]);
    let url = |name| format!("https://static.wixstatic.com/media/{name}");
    assert_eq!(images(text), ["7ee6d5_1~mv2.jpg", "7ee6d5_2~mv2.png"].map(url));
    assert_eq!(notes(text), ["hidden variants are left out: 1", "its regular price is imported, without its discount"]);

    let newer = "handle,fieldType,name,media,price,productOptionChoices1\n\
                 a,PRODUCT,Tee,,,S;M\na,VARIANT,,,20,S\na,VARIANT,,,22,M\na,MEDIA,,7ee6d5_1~mv2.jpg,,\n";
    assert_eq!(prices(newer), ["20.00: S = 20.00|M = 22.00"]);
    assert_eq!(images(newer), [url("7ee6d5_1~mv2.jpg")]);
}

#[test]
fn squarespace_has_variants_below_their_product() {
    let header = "Product ID [Non Editable],Title,Option Value 1,Price,Sale Price,On Sale,Hosted Image URLs\n";
    let text = format!(
        "{header}1,Print,A4,30.00,0.00,No,https://a.b/1.jpg https://a.b/2.jpg\n,,A1,145.00,99.00,No,\n2,Jug,,52.00,0.00,No,\n"
    );
    assert_eq!(prices(&text), ["30.00: A4 = 30.00|A1 = 145.00", "52.00: "]);
    assert_eq!(images(&text), ["https://a.b/1.jpg", "https://a.b/2.jpg"]);
    assert_eq!(notes(&text), [""; 0]);

    let broken = entries(&format!("{header}1,Jug,,52,,,\n2,Print,A4,30,,,,beyond\n,,A1,145,,,\n"));
    assert!(broken[0].as_ref().is_ok_and(|jug| jug.product.variants.is_empty()), "{broken:?}");
    assert!(broken[1].is_err() && broken[2].is_err(), "{broken:?}");
}

#[test]
fn an_empty_fraction_is_read_in_a_currency_that_has_none() {
    assert_eq!(prices("Name,Price,Currency\nCup,1500.0,JPY\nBowl,900.00,JPY\n"), ["1500: ", "900: "]);
}

#[test]
fn big_cartel_has_options_and_images_in_json() {
    let text = r#"[{"id":1,"name":"LP","price":25.0,"status":"active",
        "options":[{"name":"Black","price":25.0},{"name":"Clear","price":30.5}],
        "images":[{"url":"https://a.b/1.jpg?w=1000"},{"url":"http://a.b/2.jpg","secure_url":"https://a.b/2.jpg"}]},
        {"id":2,"name":"Pin","price":4.0,"status":"active","options":[{"name":"Pin","price":4.0}],"images":[]}]"#;
    assert_eq!(prices(text), ["25.00: Black = 25.00|Clear = 30.50", "4.00: "]);
    assert_eq!(images(text), ["https://a.b/1.jpg?w=1000", "https://a.b/2.jpg"]);
}

#[test]
fn etsy_lists_choices_without_prices() {
    let text = "TITLE,PRICE,IMAGE1,IMAGE2,VARIATION 1 VALUES,VARIATION 2 VALUES\n\
                Tee,20,https://a.b/1.jpg,https://a.b/2.jpg,\"Red,Blue\",M\n";
    assert_eq!(prices(text), ["20.00: Red / M|Blue / M"]);
    assert_eq!(images(text).len(), 2);
    assert!(notes(text)[0].contains("no prices for its variants"));
}

#[test]
fn a_single_exported_product_is_no_list_of_variants() {
    let text = r#"{"name":"Print","price":{"amount":3000,"currency":"EUR"},"more_image_urls":["https://a.b/2.jpg"],
        "variants":[{"name":"A4"},{"name":"A1","price":{"amount":14500,"currency":"EUR"}}]}"#;
    assert_eq!(prices(text), ["30.00: A4|A1 = 145.00"]);
    assert_eq!(images(text), ["https://a.b/2.jpg"]);
}

#[test]
fn a_price_that_is_zero_or_in_doubt_makes_a_draft() {
    for (rows, expected) in [
        ("a,Mug,,0,", "draft 0.00: "),
        ("a,Mug,S,0,\na,,M,5,", "draft 5.00: S = 0.00|M = 5.00"),
        ("a,Mug,,5,\na,,,6,", "draft 5.00: "),
        ("a,Mug,S,5,\na,,S,6,", "draft 5.00: S = 5.00"),
        ("a,Mug,S,5,\na,,M,6,\na,,L,,", "draft 5.00: S = 5.00|M = 6.00|L"),
        ("a,Mug,S,5,\na,,M,,", "draft 5.00: S|M"),
        ("a,Gift,,0,false", "0.00: "),
    ] {
        let text = format!("Handle,Title,Option1 Value,Price,Draft\n{rows}\n");
        assert_eq!(prices(&text), [expected], "{rows}");
        assert_eq!(notes(&text).len(), usize::from(expected.starts_with("draft")), "{rows}");
    }
}

#[test]
fn variants_and_images_beyond_the_limits_are_left_out_with_a_note() {
    let long = "ö".repeat(70);
    let rows: Vec<String> = (0..300).map(|at| format!("a,Mug,{long}{at},5,https://a.b/{at}.jpg")).collect();
    let text = format!("Handle,Title,Option1 Value,Price,Image Src\n{}\n", rows.join("\n"));
    let product = read(&text).remove(0).product;
    assert_eq!((product.variants.len(), product.more_image_urls.len()), (250, 24));
    assert!(product.variants.iter().all(|variant| variant.name.chars().count() == 64));
    let notes = notes(&text).join("; ");
    for note in ["first 250 variants", "are shortened", "first 25 images"] {
        assert!(notes.contains(note), "{notes}");
    }
}

#[test]
fn combinations_of_choices_cannot_fill_the_memory_of_a_node() {
    let choices = "\"a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p\"";
    let text = "Title,Price,Variation 1 Values,Variation 2 Values\n".to_owned()
        + &format!("Tee,5,{choices},{choices}\n").repeat(401);
    let file =
        ImportFile::read_with(text.into(), super::super::ReadOptions::UPLOAD, PRODUCT_COLUMNS).expect("it is small");
    let read = file.catalog(Some("EUR"));
    assert!(read[399].result.is_ok() && read[400].result.is_err());
}

#[test]
fn any_size_in_woocommerce_becomes_each_size() {
    let text = "ID,Type,Name,Regular price,Parent,Attribute 1 name,Attribute 1 value(s),Attribute 2 name,\
                Attribute 2 value(s),Attribute 12 name,Attribute 12 value(s)\n\
                1,variable,Tee,,,Material,Cotton,Colour,\"Red, Blue, Green\",Size,\"S, L\"\n\
                2,variation,Tee,20,id:1,Colour,Red,Size,,,\n\
                3,variation,Tee,22,id:1,Colour,Blue,Size,,,\n\
                4,variation,Tee,25,id:1,Colour,Blue,Size,L,,\n";
    assert_eq!(prices(text), ["20.00: Red / S = 20.00|Red / L = 20.00|Blue / S = 22.00|Blue / L = 25.00"]);
    assert_eq!(notes(text), ["these choices are in none of its variants: Green"]);
}

#[test]
fn the_option_columns_of_a_spreadsheet_are_joined() {
    for header in
        ["Item,Colour,Size,Price", "Nombre del producto,Variante,Variante,Precio", "Nom,Option 7,Variant,Prix"]
    {
        for rows in ["Tee,Red,S,5\ntee,Red,L,5\nTee,Blue,S,5\nTee,Blue,L,5", "Tee,Red,S,5\n,,L,5\n,Blue,S,5\n,,L,5"] {
            let text = format!("{header}\n{rows}\n");
            assert_eq!(prices(&text), ["5.00: Red / S|Red / L|Blue / S|Blue / L"], "{text}");
            assert_eq!(notes(&text), [""; 0], "{text}");
        }
    }
}

#[test]
fn choices_that_make_no_variant_get_a_note() {
    for (text, note) in [
        ("Name,Price,Size\nTee,5,\"S, M\"\n", "`S, M` may be several variants"),
        ("Name,Price,Valori variante 1\nTee,5,\"S,M\"\n", "`S,M` may be several variants"),
        ("Name,Price,Variant,Variants\nTee,5,Red,\"S, M\"\n", "none of its variants: S, M"),
        ("Name,Price,Size,Cut\nTee,5,S,Slim\nTee,5,M,Slim\nTee,5,S,Wide\n", "make several products"),
    ] {
        assert!(notes(text).concat().contains(note), "{text}: {:?}", notes(text));
    }
}

#[test]
fn etsy_is_read_in_four_languages_without_its_entities() {
    for header in [
        "TITLE,PRICE,CURRENCY_CODE,QUANTITY,IMAGE1,VARIATION 1 VALUES",
        "TITEL,PREIS,WÄHRUNGSCODE,STÜCKZAHL,BILD1,VARIATIONSWERT 1",
        "TITRE,PRIX,CODE_DEVISE,QUANTITÉ,IMAGE 1,VALEURS VARIATION 1",
        "TÍTULO,PRECIO,CÓDIGO DE DIVISA,CANTIDAD,IMAGEN1,VALORES DE LA VARIACIÓN 1",
    ] {
        let text = format!("{header}\nAda&#39;s cut&copy,20,CAD,9,https://a.b/1.jpg,\"8&quot;,11&quot;\"\n");
        let CatalogProduct { product, quantities, .. } = read(&text).remove(0);
        assert_eq!((product.name.as_str(), product.price.currency.as_str()), ("Ada's cut&copy", "CAD"), "{header}");
        assert_eq!(prices(&text), ["20.00: 8\"|11\""], "{header}");
        assert_eq!(images(&text).len(), 1, "{header}");
        assert_eq!(quantities, [0, 0], "nine prints must not become eighteen");
        assert!(notes(&text)[1].contains("quantity of 9 is left out"), "{header}");
    }
}

#[test]
fn a_heading_names_the_currency() {
    for (heading, currency) in [("Price (CAD)", "CAD"), ("Preis in CHF", "CHF"), ("Price £", "GBP"), ("Price", "EUR")]
    {
        assert_eq!(read(&format!("Item,{heading}\nMug,5\n"))[0].product.price.currency, currency);
    }
    assert!(entries("Item,Price (CAD),Price (USD)\nMug,,5\n")[0].is_err());
}

#[test]
fn only_clear_quantities_are_counted() {
    for (text, expected) in [
        ("Name;Price;Qty\nA;5;12\nB;5;\nC;5;-2\nD;5;3.0\nE;5;1,200\nF;5;lots\n", vec![12, 0, 0, 3, 1_200, 0]),
        (
            "Handle,Title,Option1 Value,Price,Variant Inventory Qty\na,A,S,5,2\na,,M,5,\nb,B,Default Title,5,4\n",
            vec![2, 0, 4],
        ),
        ("ID,Type,Name,Regular price,In stock?,Stock\n1,simple,A,5,1,\n2,simple,B,5,1,7\n", vec![0, 7]),
        ("Item Name,Variation Name,Price,Current Quantity Farm\nA,Regular,5,6\n", vec![6]),
        ("Name,Price,Stock,Sold\nA,5,8,1\nB,5,1,yes\n", vec![8]),
        (r#"[{"title":"A","variants":[{"title":"Default Title","price":"5","inventory_quantity":3}]}]"#, vec![3]),
    ] {
        let counted: Vec<u64> = read(text).into_iter().flat_map(|listed| listed.quantities).collect();
        assert_eq!(counted, expected, "{text}");
    }
}

#[test]
fn what_is_sold_or_unavailable_is_not_published() {
    for (heading, gone, left) in
        [("Sold?", "4 Jan", "no"), ("Available", "no", "yes"), ("Status", "Sold", "Available"), ("Notes", "vendu", "")]
    {
        let text = format!("Name,Price,{heading}\nVase,5,{gone}\nBowl,6,{left}\n");
        assert_eq!(prices(&text), ["draft 5.00: ", "6.00: "], "{heading}");
        assert_eq!(notes(&text).len(), 1, "{heading}");
    }
    assert_eq!(prices("Name,Colour,Price,Sold\nVase,Red,5,x\nVase,Blue,6,\n"), ["6.00: Blue"]);
}
