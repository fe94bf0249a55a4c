//! Names of regions that people and wallets use, and the address data lacks. All are folded.

/// Words around a name, as in `Washington State`, `Provincia di Roma` or `Osaka-fu`.
const BEFORE: [&str; 5] = ["stateof", "provinceof", "provinciadi", "estadode", "estadodo"];
const AFTER: [&str; 6] = ["state", "province", "prefecture", "ken", "fu", "to"];

/// By country: a spelling, and what an address has for it.
#[rustfmt::skip]
const SPELLINGS: [(&str, &[(&str, &str)]); 4] = [
    ("AU", &[("canberra", "ACT"), ("tassie", "TAS")]),
    ("CA", &[
        ("pei", "PE"), ("newfoundland", "NL"), ("labrador", "NL"), ("nfld", "NL"), ("nf", "NL"), ("nwt", "NT"),
        ("ont", "ON"), ("que", "QC"), ("pq", "QC"), ("alta", "AB"), ("sask", "SK"), ("man", "MB"), ("yukonterritory", "YT"),
    ]),
    ("IT", &[
        ("rome", "RM"), ("rom", "RM"), ("milan", "MI"), ("mailand", "MI"), ("naples", "NA"), ("neapel", "NA"),
        ("turin", "TO"), ("florence", "FI"), ("florenz", "FI"), ("venice", "VE"), ("venedig", "VE"), ("venise", "VE"),
        ("genoa", "GE"), ("genua", "GE"), ("padua", "PD"), ("mantua", "MN"), ("syracuse", "SR"), ("bozen", "BZ"),
        ("sudtirol", "BZ"), ("southtyrol", "BZ"), ("altoadige", "BZ"), ("trentino", "TN"), ("valledaosta", "AO"),
        ("monza", "MB"), ("monzaedellabrianza", "MB"), ("forli", "FC"), ("pesaro", "PU"), ("reggionellemilia", "RE"),
        ("reggiodicalabria", "RC"),
    ]),
    ("US", &[
        ("washingtondc", "DC"), ("ala", "AL"), ("ariz", "AZ"), ("ark", "AR"), ("cal", "CA"), ("calif", "CA"),
        ("colo", "CO"), ("conn", "CT"), ("del", "DE"), ("fla", "FL"), ("ill", "IL"), ("ind", "IN"), ("kan", "KS"),
        ("mass", "MA"), ("mich", "MI"), ("minn", "MN"), ("miss", "MS"), ("mont", "MT"), ("neb", "NE"), ("nev", "NV"),
        ("okla", "OK"), ("ore", "OR"), ("penn", "PA"), ("tenn", "TN"), ("tex", "TX"), ("wash", "WA"), ("wva", "WV"),
        ("wis", "WI"), ("wyo", "WY"),
    ]),
];

/// What else a name may stand for in a country.
pub(super) fn readings<'a>(country: &str, name: &'a str) -> Vec<&'a str> {
    let mut readings: Vec<&str> = BEFORE.iter().filter_map(|word| name.strip_prefix(word)).collect();
    readings.extend(AFTER.iter().filter_map(|word| name.strip_suffix(word)));
    let spellings = SPELLINGS.iter().filter(|(code, _)| *code == country).flat_map(|(_, spellings)| *spellings);
    readings.extend(spellings.filter(|(spelling, _)| *spelling == name).map(|(_, written)| *written));
    // `Toto` is not Turin.
    readings.retain(|reading| reading.len() > 2 || !name.contains(reading));
    readings
}

#[cfg(test)]
mod tests {
    use super::super::Region;
    use super::*;

    #[test]
    fn every_spelling_leads_to_its_region() {
        for (country, spellings) in SPELLINGS {
            for (spelling, written) in spellings {
                assert_eq!(Region::find(country, spelling).map(|region| region.written), Some(*written), "{spelling}");
            }
        }
    }
}
