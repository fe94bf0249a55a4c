//! Names in many scripts: each of their words finds them, as people type it.

use super::fixture::{TestShop, found_numbers, number_of, product_id, request_for, run_search};

const NAMES: [(&str, &[&str]); 24] = [
    ("手作り陶器マグカップ", &["手作り", "陶器", "マグカップ", "ﾏｸﾞｶｯﾌﾟ", "カップ", "陶器 手作り", "陶"]),
    (
        "有田焼の湯呑み茶碗、金継ぎの模様入り、数量限定の新春特別版です",
        &["有田焼", "湯呑み", "茶碗", "新春特別版", "有田焼茶碗"],
    ),
    ("限量版陶瓷茶杯", &["限量版", "陶瓷", "茶杯", "陶瓷杯", "杯"]),
    ("แก้วเซรามิกทำมือ", &["แก้ว", "เซรามิก", "ทำมือ", "แก้วทำมือ"]),
    ("ຈອກເຊລາມິກເຮັດດ້ວຍມື", &["ຈອກ", "ເຊລາມິກ"]),
    ("ពែងសេរ៉ាមិចធ្វើដោយដៃ", &["ពែង", "សេរ៉ាមិច"]),
    ("လက်လုပ်ကြွေခွက်", &["ကြွေ", "ခွက်"]),
    ("도자기 머그컵을", &["도자기", "머그컵", "머그컵 도자기"]),
    ("Château Côtes", &["chateau", "cotes", "côtes", "CÔTES"]),
    ("İznik tabağı", &["iznik", "İZNİK", "tabağı", "tabagi"]),
    ("IŞIK lambası", &["ışık", "isik", "lambasi"]),
    ("Керамическая кружка", &["кружка", "КРУЖКА", "керамическая"]),
    ("Ёлочная игрушка", &["елочная", "ёлочная", "игрушка"]),
    ("Χειροποίητο φλιτζάνι", &["φλιτζανι", "ΧΕΙΡΟΠΟΙΗΤΟ"]),
    ("כוס קרמיקה", &["כוס", "קרמיקה"]),
    ("كوب سيراميك", &["كوب", "سيراميك", "کوب", "كُوب"]),
    ("हस्तनिर्मित चीनी मिट्टी का कप", &["हस्तनिर्मित", "मिट्टी", "कप"]),
    ("கைவினை பீங்கான் கோப்பை", &["பீங்கான்", "கோப்பை"]),
    ("Frühstücksbrett Straße", &["fruhstucksbrett", "frühstücksbrett", "fruehstuecksbrett", "strasse"]),
    ("Öl-Lämpchen", &["oel", "ol", "öl", "laempchen"]),
    ("Cafe\u{301} creme\u{300}", &["café", "cafe", "crème"]),
    ("Ælfric smørrebrød łódź", &["smorrebrod", "smoerrebroed", "lodz", "aelfric"]),
    ("Tách sứ Bát Tràng", &["tach", "sứ", "bat trang"]),
    ("Керамічна м’ята", &["м'ята", "мʼята"]),
];

#[tokio::test]
async fn each_word_of_a_name_finds_it_in_every_script() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    for ((name, _), n) in NAMES.iter().zip(0..) {
        shop.rename(n, name).await;
    }
    let (follower, _kept) = shop.build_index(directory.path());
    let mut lost = Vec::new();
    for ((name, words), n) in NAMES.iter().zip(0..) {
        for word in *words {
            // As the last word, and with more text after it.
            for query in [(*word).to_owned(), format!("{word} ")] {
                if !found_numbers(&follower.search, request_for(&query)).await.contains(&n) {
                    lost.push(format!("{name} by {query:?}"));
                }
            }
        }
    }
    assert!(lost.is_empty(), "{lost:#?}");
    let (suggested, _) = follower.search.suggest("茶碗".into(), 5).await.expect("the index is open");
    assert_eq!(suggested, [product_id(1)]);
}

#[tokio::test]
async fn scripts_without_spaces_do_not_match_unrelated_words() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    for (n, name) in [(0, "陶器マグカップ"), (1, "陶板と磁器"), (2, "マグロの皿")] {
        shop.rename(n, name).await;
    }
    let (follower, _kept) = shop.build_index(directory.path());
    for (query, expected) in
        [("陶器", &[0][..]), ("マグ", &[0, 2]), ("陶器 -マグカップ", &[]), ("\"陶器 マグカップ\"", &[0])]
    {
        let mut found = found_numbers(&follower.search, request_for(query)).await;
        found.sort_unstable();
        assert_eq!(found, expected, "{query}");
    }
    // Exact matches come first.
    let found = run_search(&follower.search, request_for("陶器マグ")).await;
    assert_eq!(found.keys.first().map(number_of), Some(0));
}
