//! The filter of a large grid, for a browser without JavaScript. `grid.js` applies the same rule while the visitor types.

/// As the field's `data-most`.
const LENGTH_MAX: usize = 100;

pub struct GridFilter {
    /// As it was typed.
    pub text: String,
}

impl GridFilter {
    /// `None` if the query of a URL has no filter, or an empty one.
    pub fn from_query(query: &str) -> Option<Self> {
        if !query.contains("filter=") {
            return None;
        }
        let pairs: Vec<(String, String)> = serde_urlencoded::from_str(query).ok()?;
        let (_, text) = pairs.iter().find(|(name, text)| name == "filter" && !text.trim().is_empty())?;
        Some(GridFilter { text: text.trim().chars().take(LENGTH_MAX).collect() })
    }

    /// Whether each of its words is part of one of the names, in any case.
    pub fn matches(&self, names: &[&str]) -> bool {
        let names = names.join(" ").to_lowercase();
        self.text.to_lowercase().split_whitespace().all(|word| names.contains(word))
    }
}
