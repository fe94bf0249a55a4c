//! Addresses as people type them, and their labels.

use askama::Template;

use super::*;

const NAMES: [&str; 7] = ["country", "name", "line1", "line2", "postal_code", "city", "region"];

/// The typed values of [`NAMES`], the label, and the parts without which the address is refused.
const ADDRESSES: [(&str, &str, &str); 38] = [
    ("DE|Ada Weiß|Hauptstr. 5||D-01067|Dresden|", "Ada Weiß|Hauptstr. 5|01067 Dresden|GERMANY", "ZC"),
    ("AT|Leo Huber|Graben 1/4||A-1010|Wien|", "Leo Huber|Graben 1/4|1010 Wien|AUSTRIA", "ZC"),
    ("CH|Urs Frei|Marktgasse 3||ch-3011|Bern|", "Urs Frei|Marktgasse 3|CH-3011 Bern|SWITZERLAND", "ZC"),
    ("FR|Zoé Roy|8 rue Cler||75 007|PARIS|", "Zoé Roy|8 rue Cler|75007 PARIS|FRANCE", "ZC"),
    ("NL|Jan Bos|Dam 1||1012js|Amsterdam|", "Jan Bos|Dam 1|1012 JS Amsterdam|NETHERLANDS", "ZC"),
    ("BE|An Maes|Meir 2||B-2000|Antwerpen|", "An Maes|Meir 2|2000 Antwerpen|BELGIUM", "ZC"),
    ("GB|Tom Hall|9 Mill Rd||sw1a1aa|London|", "Tom Hall|9 Mill Rd|London|SW1A 1AA|UNITED KINGDOM", "ZC"),
    ("JE|Sue Vint|2 King St||je2 4we|St Helier|", "Sue Vint|2 King St|St Helier|JERSEY|JE2 4WE", "ZC"),
    ("IE|Seán Daly|4 Quay St||h91e2k3|Galway|", "Seán Daly|4 Quay St|Galway|H91 E2K3|IRELAND", "C"),
    ("ES|Ana Gil|C/ Sol, 3|2º B|17600|Figueres|girona", "Ana Gil|C/ Sol, 3|2º B|17600 Figueres Girona|SPAIN", "ZCS"),
    ("PT|Rui Sá|R. Nova 7||1100 053|Lisboa|", "Rui Sá|R. Nova 7|1100-053 Lisboa|PORTUGAL", "ZC"),
    ("IT|Pia Neri|Via Po 2||00198|Roma|(rm)", "Pia Neri|Via Po 2|00198 Roma RM|ITALY", "ZCS"),
    ("SE|Åsa Ek|Storgatan 1||114 55|Stockholm|", "Åsa Ek|Storgatan 1|SE-114 55 Stockholm|SWEDEN", "ZC"),
    ("PL|Ola Bąk|ul. Długa 5||00238|Warszawa|", "Ola Bąk|ul. Długa 5|00-238 Warszawa|POLAND", "ZC"),
    ("CZ|Jiří Král|Dlouhá 9||11000|Praha 1|", "Jiří Král|Dlouhá 9|110 00 Praha 1|CZECHIA", "ZC"),
    ("LV|Ilze Ozola|Tērbatas 2||1050|Rīga|", "Ilze Ozola|Tērbatas 2|Rīga, LV-1050|LATVIA", "ZC"),
    ("GR|Νίκος Λάμπρου|Ερμού 10||10563|Αθήνα|", "Νίκος Λάμπρου|Ερμού 10|105 63 Αθήνα|GREECE", "ZC"),
    ("XK|Arta Gashi|Rr. UÇK 5||10 000|Prishtinë|", "Arta Gashi|Rr. UÇK 5|10000 Prishtinë|KOSOVO", "C"),
    ("TR|Ece Ak|Moda Cd. 4||34710|Kadıköy|İstanbul", "Ece Ak|Moda Cd. 4|34710 Kadıköy/İstanbul|TÜRKIYE", "ZC"),
    ("UA|Іван Бойко|вул. Січова 1||01001|Київ|", "Іван Бойко|вул. Січова 1|Київ|01001|UKRAINE", "ZC"),
    ("US|Kim Lee|1 Elm St||100011234|New York|n.y.", "Kim Lee|1 Elm St|New York, NY 10001-1234|UNITED STATES", "ZCS"),
    ("PR|Luz Ríos|5 Calle Sol||PR 00901|San Juan|", "Luz Ríos|5 Calle Sol|San Juan PR 00901|PUERTO RICO", "ZC"),
    ("CA|Luc Roy|7 rue Peel||h3z2y7|Montréal|Québec", "Luc Roy|7 rue Peel|Montréal QC H3Z 2Y7|CANADA", "ZCS"),
    (
        "MX|Eva Paz|Durango 8|Col. Roma|C.P. 06700|Cuauhtémoc|CDMX",
        "Eva Paz|Durango 8|Col. Roma|06700 Cuauhtémoc, Ciudad de México|MEXICO",
        "ZCS",
    ),
    (
        "BR|João Luz|Av. Paulista, 9|Bela Vista|01.310-100|São Paulo|sao paulo",
        "João Luz|Av. Paulista, 9|Bela Vista|São Paulo-SP|01310-100|BRAZIL",
        "ZCS",
    ),
    ("AR|Sol Paz|Colón 12||x5000epq|Córdoba|", "Sol Paz|Colón 12|X5000EPQ Córdoba|ARGENTINA", "C"),
    ("AU|Mia Fox|3/8 Bay St||3121|Richmond|Victoria", "Mia Fox|3/8 Bay St|Richmond VIC 3121|AUSTRALIA", "ZCS"),
    ("NZ|Ari Kau|6 Cuba St|Te Aro|6011|Wellington|", "Ari Kau|6 Cuba St|Te Aro|Wellington 6011|NEW ZEALAND", "ZC"),
    (
        "JP|山田　花子|丸の内１－１||〒１００ー０００５|千代田区|東京",
        "〒100-0005|東京都千代田区丸の内１－１|山田　花子|JAPAN",
        "ZCS",
    ),
    ("JP|Ken Ito|1-1 Umeda||5300001|Kita-ku|ōsaka", "Ken Ito|1-1 Umeda|Kita-ku, Osaka|530-0001|JAPAN", "ZCS"),
    ("CN|王芳|南山区科苑路15号||５１８０５７|深圳市|广东省", "518057|广东省深圳市|南山区科苑路15号|王芳|CHINA", "ZCS"),
    ("KR|김민준|세종대로 110||04524|중구|서울특별시", "서울특별시 중구|세종대로 110|김민준|04524|SOUTH KOREA", "ZCS"),
    ("HK|Amy Ho|8 Nathan Rd|||Mong Kok|Kowloon", "Amy Ho|8 Nathan Rd|Mong Kok|Kowloon|HONG KONG", "CS"),
    ("SG|Wei Tan|1 Bay Rd|#05-01|018956||", "Wei Tan|1 Bay Rd|#05-01|SINGAPORE 018956|SINGAPORE", "Z"),
    ("IN|Raj Rao|4 MG Road||४११ ००१|Pune|MH", "Raj Rao|4 MG Road|Pune 411001|Maharashtra|INDIA", "ZCS"),
    ("AE|سارة علي|شارع الوصل ١٢||||دبي", "سارة علي|شارع الوصل ١٢|دبي|UNITED ARAB EMIRATES", "S"),
    ("EG|منى حسن|٥ شارع النيل||١٢٤١١|الدقي|الجيزة", "منى حسن|٥ شارع النيل|الدقي|الجيزة|12411|EGYPT", "C"),
    ("ZA|Zola Dube|2 Long St||8001|Cape Town|", "Zola Dube|2 Long St|Cape Town|8001|SOUTH AFRICA", "ZC"),
];

fn typed(values: &str) -> TypedAddress {
    NAMES.into_iter().zip(values.split('|')).map(|(name, value)| (name.to_owned(), format!(" {value} "))).collect()
}

fn refused_form(typed: TypedAddress) -> String {
    let wrong = parse(&typed).expect_err("the address is not valid");
    let mut form = AddressForm::new(None, countries::all());
    form.refuse(typed, wrong);
    form.render().expect("it can be rendered")
}

#[test]
fn addresses_as_people_type_them_are_printed_in_the_local_order() {
    let label = |values| parse(&typed(values)).map(|address| lines(&address.postal()).join("|"));
    let labels = ADDRESSES.map(|(values, expected, _)| (label(values), expected));
    let wrong: Vec<_> = labels.iter().filter(|(label, expected)| label.as_deref() != Ok(*expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_form_asks_for_exactly_the_required_part_that_is_missing() {
    let parts = [("name", 'N'), ("line1", 'A'), ("postal_code", 'Z'), ("city", 'C'), ("region", 'S')];
    for (values, _, required) in ADDRESSES {
        for (name, letter) in parts {
            let mut typed = typed(values);
            typed.remove(name);
            if !format!("NA{required}").contains(letter) {
                assert!(parse(&typed).is_ok(), "{values} without {name}");
                continue;
            }
            assert_eq!(parse(&typed), Err(vec![name.to_owned()]), "{values}");
            let html = refused_form(typed);
            assert_eq!(html.matches("class=\"error\"").count(), 1, "{values} without {name}");
            assert!(html.contains(&format!("id=\"field-{name}-error\"")), "{values} without {name}");
        }
    }
}

#[test]
fn errors_and_labels_are_those_of_the_country() {
    let html = refused_form(typed("US|Kim|1 Elm St||1043|Austin|"));
    assert!(html.contains("State is required.") && html.contains(">ZIP code<") && html.contains("95014"), "{html}");
    assert!(refused_form(typed("US|Kim|1 Elm St||78701|Austin|Bavaria")).contains("field-region-error"));
    let html = refused_form(typed("JP||||||"));
    let positions = ["postal_code", "region", "city", "line1"].map(|name| html.find(&format!("name=\"{name}\"")));
    assert!(positions[0].is_some() && positions.is_sorted() && html.contains(">Prefecture<"), "{html}");
    assert!(!refused_form(typed("DE||||||")).contains("name=\"region\""));
}

#[test]
fn a_known_address_fills_the_form_and_is_sent_again_unchanged() {
    for (values, ..) in ADDRESSES {
        let mut typed = typed(values);
        typed.insert("phone".to_owned(), "+1 555 0100".to_owned());
        let address = parse(&typed).expect("it is complete");
        assert_eq!(AddressForm::fixed(address.clone()).complete(), Some(address));
    }
}

#[test]
fn the_country_is_in_the_language_of_the_page() {
    let address = parse(&typed(ADDRESSES[0].0)).expect("it is complete").postal();
    assert_eq!(livedrop_translations::Language::Spanish.within(|| lines(&address))[3], "ALEMANIA");
}

#[test]
fn a_street_without_a_number_is_asked_about_once() {
    for street in ["Lindenweg", "5th Avenue", "Straße des 17. Juni"] {
        let mut typed = typed(&format!("DE|Kim|{street}||04109|Leipzig|"));
        let html = refused_form(typed.clone());
        assert!(html.contains("Is the house number missing?"), "{html}");
        assert!(html.contains(&format!("name=\"asked_street\" value=\"{street}\"")), "{html}");
        typed.insert(check::ASKED_STREET.to_owned(), "Another street".to_owned());
        assert_eq!(parse(&typed), Err(vec!["line1".to_owned()]));
        typed.insert(check::ASKED_STREET.to_owned(), street.to_owned());
        let address = parse(&typed).expect("it was asked about");
        assert_eq!(AddressForm::fixed(address.clone()).complete(), Some(address));
    }
    for lines in ["Lindenweg|4", "Lindenweg 4.|", "12 5th Avenue|", "Calle Mayor, s/n|", "丸の内一丁目|"] {
        assert!(parse(&typed(&format!("DE|Kim|{lines}|04109|Leipzig|"))).is_ok(), "{lines}");
    }
}

#[test]
fn a_state_is_chosen_from_a_list_and_found_by_its_usual_spellings() {
    let html = refused_form(typed("US||1 Elm St||20001|Washington|Washington DC"));
    assert!(html.contains("<option value=\"DC\" selected>District of Columbia"), "{html}");
    assert!(refused_form(typed("ES||||||")).contains("<datalist"));
}

#[test]
fn the_form_follows_a_postal_code_to_its_territory_or_says_that_it_is_not_served() {
    let mut form = AddressForm::new(None, countries::all());
    for (postal_code, country) in [("97400", "RE"), ("97705", "RE"), ("98714", "PF")] {
        form.refuse(typed(&format!("FR|Zoé|4 rue Cler||{postal_code}|Ville|")), Vec::new());
        assert_eq!(form.complete().map(|address| address.country).as_deref(), Some(country));
    }
    let mut form = AddressForm::new(None, vec![("GB", "United Kingdom")]);
    form.refuse(typed("GB|Sue|2 King St||JE2 4WE|St Helier|"), Vec::new());
    let html = form.render().expect("it can be rendered");
    assert!(html.contains("This postal code is in Jersey. This order cannot be shipped there."), "{html}");
}
