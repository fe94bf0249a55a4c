use super::*;

fn products(text: &str, currency: Option<&str>) -> Vec<(String, Result<CatalogProduct, String>)> {
    let file = ImportFile::read(text.as_bytes().to_vec(), PRODUCT_COLUMNS).expect("there is something in it");
    let all = file.catalog(currency).into_iter();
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
    let text = "Name;Price\nKöln;5\nM\u{fffd}nchen;5\n";
    let file = ImportFile::read(text.into(), PRODUCT_COLUMNS).expect("there is something in it");
    let read: Vec<_> = file.catalog(Some("EUR")).into_iter().map(|entry| entry.result).collect();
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
        assert!(read[0].1.as_ref().is_ok_and(|listed| listed.product.draft), "{hidden}: {read:?}");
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
fn a_damaged_workbook_is_named_as_one() {
    let why = ImportFile::read(b"PK\x03\x04\x14".to_vec(), PRODUCT_COLUMNS).map(|_| ()).expect_err("it is no text");
    assert!(why.to_string().contains("or a damaged one"), "{why}");
}

#[test]
fn ambiguous_values_are_reported() {
    let text = "Handle,Title,Variant Price,Image Src,Status,Currency\n\
                    mug,Mug,20.00,,active,eur\nmug,,25.00,,,\nold,Old,5,,draft,EUR\nfree,Free,,,active,EUR\n\
                    lamp,Lamp,ten,,active,EUR\n,,5,,,\nmap,Map,\"1,234\",,active,EUR\nink,Ink,5,,active,\n";
    let read = products(text, None);
    assert!(read[0].1.as_ref().is_ok_and(|mug| mug.is_price_in_doubt && mug.product.draft), "{:?}", read[0]);
    assert!(read[1].1.as_ref().is_ok_and(|old| old.product.draft), "{:?}", read[1]);
    for (at, line, why) in [
        (2, "line 5", "there is no price"),
        (3, "line 6", "`ten`"),
        (4, "line 7", "there is no name"),
        (5, "line 8", "`1,234` may be 1234 or 1.234"),
        (6, "line 9", "there is no currency"),
    ] {
        let (place, result) = &read[at];
        assert!(place == line && result.as_ref().is_err_and(|error| error.contains(why)), "{place}: {result:?}");
    }
}

#[test]
fn a_name_in_several_lines_becomes_one_line() {
    let own = r#"[{"name":"Blue\n\u001bmug","price":{"amount":500,"currency":"EUR"}}]"#;
    for text in [own, "Name,Price\n\"Blue\r\nmug\",5\n", "Name,Price\nBlue\u{2028}mug,5\n"] {
        assert_eq!(good(text)[0].0, "Blue mug", "{text:?}");
    }
}

/// The products of a table, each with its notes.
fn catalog(text: &str) -> Vec<(NewProduct, String)> {
    let file = ImportFile::read(text.into(), PRODUCT_COLUMNS).expect("there is something in it");
    let listed = file.catalog(Some("EUR")).into_iter().map(|entry| entry.result.expect("it is complete"));
    let notes = |listed: &CatalogProduct| listed.notes.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
    listed.map(|listed| (listed.product.clone(), notes(&listed))).collect()
}

#[test]
fn what_is_not_clearly_public_becomes_a_draft() {
    let table = "Name,Published,Visibility in catalog,Status,Regular price\n\
                 A,1,visible,active,5\nB,'-1,visible,,5\nC,2,visible,,5\nD,1,hidden,,5\nE,1,,unlisted,5\n";
    let read = catalog(table);
    assert_eq!(read.iter().map(|(product, _)| product.draft).collect::<Vec<_>>(), [false, true, true, true, true]);
    assert_eq!(read[3].1, "it is imported as a draft, because its status is `hidden`");
}

#[test]
fn woocommerce_is_read_in_four_languages_and_in_any_order() {
    for header in [
        "ID,SKU,Name,Published,Description,Sale price,Regular price,Tags,Parent",
        "ID,Artikelnummer,Name,Veröffentlicht,Beschreibung,Angebotspreis,Regulärer Preis,Schlagwörter,Übergeordnetes Produkt",
        "ID,UGS,Nom,Publié,Description,Tarif promo,Tarif régulier,Étiquettes,Parent",
        "ID,SKU,Nombre,Publicado,Descripción,Precio rebajado,Precio normal,Etiquetas,Superior",
    ] {
        let rows = r#"8,,Set - S,1,,16,22,,SET
7,SET,Salt &amp; pepper,1,By hand.\n\nSee C:\\notes &amp; more,,,"home\, sweet, tea",
9,,Set - M,1,,,22,,id:7"#;
        let [(product, notes)] = &catalog(&format!("{header}\n{rows}\n"))[..] else { panic!("{header}") };
        assert_eq!((product.name.as_str(), product.price.amount), ("Salt & pepper", 2_200));
        assert_eq!(product.description, "By hand.\n\nSee C:\\notes & more");
        assert_eq!(product.tags, ["home, sweet", "tea"]);
        assert!(notes.contains("sale price of 16"), "{notes}");
        assert_eq!(product.variants.len(), 2);
    }
}

#[test]
fn woocommerce_is_recognized_without_its_headings() {
    let text = "Kimlik,Tür,Name,Description,Price\n7,\"simple, virtual\",Salt &amp; pepper,By hand.\\nGlazed.,22\n";
    let [(product, _)] = &catalog(text)[..] else { panic!("there is one product") };
    assert_eq!((product.name.as_str(), product.description.as_str()), ("Salt & pepper", "By hand.\nGlazed."));
}

#[test]
fn what_does_not_fit_is_left_out_with_a_note() {
    let tags: Vec<String> = (0..18).map(|number| format!("t{number}")).collect();
    let table = format!(
        "Title;Tags;Price;Image Src;Body\nPin;{};9;http://a.b/pin.jpg;{}\n",
        tags.join(","),
        "ö".repeat(20_001)
    );
    let (product, notes) = catalog(&table).remove(0);
    assert_eq!(
        (&product.tags[..], product.image_url, product.description.chars().count()),
        (&tags[..16], None, 20_000)
    );
    for note in ["left out: t16, t17", "`http://a.b/pin.jpg` is not a usable https URL", "cut after 20000"] {
        assert!(notes.contains(note), "{notes}");
    }
}

#[test]
fn a_currency_in_the_file_is_never_replaced() {
    for column in ["Devise", "Moneda"] {
        assert_eq!(catalog(&format!("Nom;Prix;{column}\nBol;24;CHF\n"))[0].0.price.currency, "CHF");
    }
    let read = products("Name;Price;Valuta\nBowl;24;CHF\nCup;9;EUR\n", Some("EUR"));
    assert!(read[0].1.as_ref().is_err_and(|why| why.contains("`CHF` may be its currency")) && read[1].1.is_ok());
}

#[test]
fn a_single_size_a_tax_class_and_thousands_are_read() {
    let table = "name,price,size,quantity,tax class\nCoat,80.50,XXL,\"1,200\",reduced-rate\n";
    let file = ImportFile::read(table.into(), PRODUCT_COLUMNS).unwrap();
    let listed = file.catalog(Some("EUR")).remove(0).result.unwrap();
    assert_eq!((listed.product.variants[0].name.as_str(), listed.quantities), ("XXL", vec![1_200]));
    assert_eq!(listed.product.tax_class, Some(livedrop_proto::rest::items::TaxClass::Reduced));
}

#[test]
fn columns_that_disagree_about_the_quantity_are_named_until_one_is_chosen() {
    use super::super::Assignment;

    let read = |assignments: &[Assignment]| {
        let table = "Item,Price,Quantity,Sold,In stock\nZine,8,10,7,3\n".into();
        let file = ImportFile::read_list(table, Default::default(), ListKind::Products, assignments);
        file.unwrap().catalog(Some("EUR")).remove(0).result
    };
    assert!(read(&[]).unwrap_err().to_string().contains("`Quantity`, `In stock`"));
    assert_eq!(read(&[Assignment::new("In stock", "quantity")]).unwrap().quantities, [3]);
    assert_eq!(read(&[Assignment::new("Quantity", "ignore")]).unwrap().quantities, [3]);
}

#[test]
fn one_in_stock_beside_one_sold_is_one_piece_and_a_quantity_gets_a_question() {
    let read = |heading: &str| {
        let table = format!("Name,Price,{heading},Sold\nBowl,32,1,1\n");
        ImportFile::read(table.into(), PRODUCT_COLUMNS).unwrap().catalog(Some("EUR")).remove(0).result
    };
    let bowl = read("In stock").unwrap();
    assert_eq!((bowl.product.draft, bowl.quantities), (false, vec![1]));
    assert_eq!(read("Quantity").unwrap_err().id(), "input-product-sold-piece");
}

#[test]
fn a_sku_belongs_to_the_variant_or_the_product_of_its_row() {
    let shopify = "Handle,Title,Option1 Value,Variant SKU,Variant Price\n";
    let json =
        r#"[{"title":"Tee","variants":[{"title":"S","sku":"T-S","price":"9"},{"title":"M","sku":"","price":"9"}]}]"#;
    for (list, expected) in [
        ("SKU,Name,Price\n'007,Mug,9\n".to_owned(), "007"),
        ("sku,name,price,variants\nT,Tee,9,S;M\n".to_owned(), "T||"),
        ("sku,name,price,size\nT-S,Tee,9,S\nT-M,Tee,9,M\n".to_owned(), "|T-S|T-M"),
        (format!("{shopify}mug,Mug,Default Title,M-1,9\n"), "M-1"),
        (format!("{shopify}tee,Tee,S,T-S,9\ntee,,M,,9\n"), "|T-S|"),
        (format!("{shopify}tee,Tee,S,T,9\ntee,,M,T,9\n"), "T||"),
        ("SKU,Name,Regular price,Parent\nT,Tee,,\nT-S,Tee - S,9,T\nT-M,Tee - M,9,T\n".to_owned(), "T|T-S|T-M"),
        ("TITLE,PRICE,VARIATION 1 VALUES,SKU\nTee,9,\"S,M\",\"A,B\"\n".to_owned(), "||"),
        (json.to_owned(), "|T-S|"),
    ] {
        let file = ImportFile::read(list.clone().into(), PRODUCT_COLUMNS).unwrap();
        let product = file.catalog(Some("EUR")).remove(0).result.unwrap().product;

        let skus = [product.sku].into_iter().chain(product.variants.into_iter().map(|variant| variant.sku));
        assert_eq!(skus.map(Option::unwrap_or_default).collect::<Vec<_>>().join("|"), expected, "{list}");
    }
}
