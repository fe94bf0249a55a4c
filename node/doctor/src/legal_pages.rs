//! Whether the usual legal pages exist. Only their names are looked at.

use livedrop_proto::rest::doctor::Finding;

use super::finding::Check;

/// A page, a file name for it, and parts of its usual names in the shop's languages.
const PAGES: [(&str, &str, &[&str]); 3] = [
    ("terms", "10-terms.md", &["terms", "agb", "geschäftsbedingungen", "cgv", "conditions", "condiciones", "términos"]),
    ("privacy policy", "20-privacy.md", &["privacy", "datenschutz", "confidentialit", "données", "privacidad"]),
    ("legal notice", "30-legal-notice.md", &["legal", "légales", "imprint", "impressum"]),
];

/// `pages` has the path and the title of each page.
pub(super) fn check(pages: &[(String, String)]) -> Finding {
    let names: Vec<String> = pages.iter().map(|(path, title)| format!("{path} {title}").to_lowercase()).collect();
    let exists = |words: &[&str]| names.iter().any(|name| words.iter().any(|word| name.contains(word)));
    let (missing, files): (Vec<&str>, Vec<&str>) =
        PAGES.iter().filter(|(_, _, words)| !exists(words)).map(|(page, file, _)| (*page, *file)).unzip();
    if missing.is_empty() {
        return Check::LegalPages
            .ok("There are terms, a privacy policy and a legal notice. Their content is not checked.");
    }
    Check::LegalPages.warning(
        format!("These pages were not found: {}.", missing.join(", ")),
        format!("Add {} to the folder of shop.pages, and restart the node.", files.join(", ")),
    )
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::doctor::FindingStatus;

    use super::*;

    fn check_pages(pages: &[(&str, &str)]) -> Finding {
        check(&Vec::from_iter(pages.iter().map(|(name, title)| (format!("/pages/{name}"), (*title).to_owned()))))
    }

    #[test]
    fn pages_are_recognized_by_name_or_title_in_any_language() {
        let mixed = [("agb", "AGB"), ("a", "Politique de confidentialité"), ("b", "Aviso legal")];
        assert_eq!(check_pages(&mixed).status, FindingStatus::Ok);
        assert_eq!(check_pages(&mixed[..1]).message, "These pages were not found: privacy policy, legal notice.");
    }
}
