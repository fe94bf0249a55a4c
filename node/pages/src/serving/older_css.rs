//! Rewrites two notations that Safari on iOS 16 would drop, so that stylesheets can use them: ranges in media queries, and
//! the alternative text of generated content. The formatter keeps each on a line of its own.

/// Makes a bound exclusive, in rem. It is less than a pixel.
const STEP: f64 = 0.001;

pub fn rewrite(css: &str) -> String {
    css.lines().map(|line| rewrite_line(line.trim()) + "\n").collect()
}

fn rewrite_line(line: &str) -> String {
    if line.starts_with("@media") {
        let parts = line.split_inclusive(['(', ')']);
        return parts.map(|part| without_range(part).unwrap_or_else(|| part.to_owned())).collect();
    }

    match line.strip_suffix(" / \"\";") {
        Some(plain) if line.starts_with("content:") => format!("{plain}; {line}"),
        _ => line.to_owned(),
    }
}

/// `condition` ends with its closing parenthesis.
fn without_range(condition: &str) -> Option<String> {
    let words: Vec<&str> = condition.strip_suffix(')')?.split(' ').collect();
    match words[..] {
        [feature, sign, length] => Some(format!("{})", bound(feature, sign, length)?)),
        [least, "<=", feature, sign, most] => {
            Some(format!("{}) and ({})", bound(feature, ">=", least)?, bound(feature, sign, most)?))
        }
        _ => None,
    }
}

fn bound(feature: &str, sign: &str, length: &str) -> Option<String> {
    let rem: f64 = length.strip_suffix("rem")?.parse().ok()?;
    match sign {
        ">=" => Some(format!("min-{feature}: {length}")),
        "<=" => Some(format!("max-{feature}: {length}")),
        ">" => Some(format!("min-{feature}: {:.3}rem", rem + STEP)),
        "<" => Some(format!("max-{feature}: {:.3}rem", rem - STEP)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn newer_notations_are_rewritten() {
        for (written, served) in [
            ("@media (width >= 48rem) and (pointer: fine) {", "@media (min-width: 48rem) and (pointer: fine) {"),
            ("@media (24rem <= width < 40rem) {", "@media (min-width: 24rem) and (max-width: 39.999rem) {"),
            ("@media screen and (height > 18rem) {", "@media screen and (min-height: 18.001rem) {"),
            (r#"content: "+" / "";"#, r#"content: "+"; content: "+" / "";"#),
        ] {
            assert_eq!(rewrite_line(written), served);
        }
    }

    #[test]
    fn no_stylesheet_keeps_a_range() {
        for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/static")).expect("the folder exists") {
            let path = file.expect("the folder can be listed").path();
            if path.extension().is_some_and(|extension| extension == "css") {
                let css = rewrite(&std::fs::read_to_string(&path).expect("it is text"));
                let range = css.lines().find(|line| line.starts_with("@media") && line.contains(['<', '>']));
                assert_eq!(range, None, "{}", path.display());
            }
        }
    }
}
