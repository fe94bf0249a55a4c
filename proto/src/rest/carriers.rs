//! Carriers whose tracking pages are known.

/// The name of each carrier, other names for it, and its tracking page without the tracking number.
const CARRIERS: &[(&str, &[&str], &str)] = &[
    ("Australia Post", &["auspost"], "https://auspost.com.au/mypost/track/details/"),
    ("Canada Post", &["postescanada"], "https://www.canadapost-postescanada.ca/track-reperage/en#/search?searchFor="),
    ("Chronopost", &[], "https://www.chronopost.fr/tracking-no-cms/suivi-page?listeNumerosLT="),
    ("Colissimo", &[], "https://www.laposte.fr/outils/suivre-vos-envois?code="),
    ("Correos", &[], "https://www.correos.es/es/es/herramientas/localizador/envios/detalle?tracking-number="),
    ("Deutsche Post", &[], "https://www.deutschepost.de/de/s/sendungsverfolgung.html?piececode="),
    ("DHL", &["dhlpaket"], "https://www.dhl.com/global-en/home/tracking.html?submit=1&tracking-id="),
    ("DHL Express", &[], "https://www.dhl.com/global-en/home/tracking.html?submit=1&tracking-id="),
    ("DPD", &[], "https://tracking.dpd.de/status/en_US/parcel/"),
    ("Evri", &[], "https://www.evri.com/track/parcel/"),
    ("FedEx", &["federalexpress"], "https://www.fedex.com/fedextrack/?trknbr="),
    ("GLS", &[], "https://gls-group.eu/EU/en/parcel-tracking?match="),
    ("Hermes", &[], "https://www.myhermes.de/empfangen/sendungsverfolgung/sendungsinformation#"),
    ("La Poste", &[], "https://www.laposte.fr/outils/suivre-vos-envois?code="),
    ("Royal Mail", &[], "https://www.royalmail.com/track-your-item#/tracking-results/"),
    ("Swiss Post", &["schweizerischepost"], "https://service.post.ch/ekp-web/ui/entry/search/"),
    ("UPS", &["unitedparcelservice"], "https://www.ups.com/track?tracknum="),
    ("USPS", &["unitedstatespostalservice"], "https://tools.usps.com/go/TrackConfirmAction?tLabels="),
];

/// The tracking pages of carriers that have a separate company in a country, by carrier and country.
const NATIONAL_PAGES: &[(&str, &str, &str)] = &[
    ("DPD", "BE", "https://www.dpdgroup.com/be/mydpd/my-parcels/track?parcelNumber="),
    ("DPD", "FR", "https://trace.dpd.fr/fr/trace/"),
    ("DPD", "GB", "https://track.dpd.co.uk/search?reference="),
    ("DPD", "NL", "https://www.dpdgroup.com/nl/mydpd/my-parcels/search?parcelNumber="),
    ("Hermes", "GB", "https://www.evri.com/track/parcel/"),
];

/// The names of the known carriers, in alphabetical order.
pub fn names() -> impl Iterator<Item = &'static str> {
    CARRIERS.iter().map(|(name, ..)| *name)
}

/// The page on which a known carrier shows a shipment. Case, spaces and punctuation in the carrier's name are ignored.
/// `None` for other carriers, and for text that cannot be a tracking number.
pub fn tracking_link(carrier: &str, number: &str) -> Option<String> {
    tracking_link_in(carrier, number, "")
}

/// As [`tracking_link`], for a shipment to a country such as `GB`: its page there, if the carrier has one.
pub fn tracking_link_in(carrier: &str, number: &str, country: &str) -> Option<String> {
    let carrier = simplified(carrier);
    let (name, _, page) =
        CARRIERS.iter().find(|(name, others, _)| simplified(name) == carrier || others.contains(&carrier.as_str()))?;
    let national = NATIONAL_PAGES.iter().find(|(other, place, _)| other == name && *place == country);
    let page = national.map_or(page, |(.., page)| page);
    let number: String = number.chars().filter(|letter| !letter.is_whitespace() && *letter != '.').collect();
    let is_number = number.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        && number.bytes().any(|byte| byte.is_ascii_digit());
    is_number.then(|| format!("{page}{number}"))
}

fn simplified(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_carrier_with_national_companies_links_to_that_of_the_destination() {
        for (carrier, country, host) in [
            ("dpd", "GB", "track.dpd.co.uk"),
            ("DPD", "FR", "trace.dpd.fr"),
            ("DPD", "DE", "tracking.dpd.de"),
            ("Hermes", "GB", "www.evri.com"),
            ("Hermes", "DE", "www.myhermes.de"),
            ("UPS", "GB", "www.ups.com"),
        ] {
            let link = tracking_link_in(carrier, "15501234", country).expect("the carrier is known");
            assert_eq!(link.split('/').nth(2), Some(host), "{carrier} in {country}");
        }
    }

    #[test]
    fn only_a_number_of_a_known_carrier_has_a_link() {
        assert_eq!(
            tracking_link("u.p.s.", "1Z 999 AA1").as_deref(),
            Some("https://www.ups.com/track?tracknum=1Z999AA1")
        );
        assert_eq!(tracking_link("DHL Paket", "1"), tracking_link("DHL", "1"));
        for (carrier, number) in [("My bike", "1"), ("UPS", "1&next=x"), ("UPS", "none"), ("UPS", "")] {
            assert_eq!(tracking_link(carrier, number), None, "{carrier} {number}");
        }
    }
}
