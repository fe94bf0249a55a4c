//! Line icons. They are decoration, so what they mean is always written beside them, at least for screen readers.

use askama::filters::Safe;

/// Names, and paths in a square of 24.
const ICONS: &[(&str, &str)] = &[
    ("alert", "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M12 7.5V13M12 16.2v.3"),
    ("back", "M15 5l-7 7 7 7"),
    ("bell", "M6 16V11a6 6 0 0 1 12 0v5l1.5 2h-15zM10 21h4"),
    ("calendar", "M4 6h16v14H4zM4 11h16M8 3v5M16 3v5"),
    ("check", "M6 12.5l4 4 8-9"),
    ("clock", "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M12 7v5l3 2"),
    ("close", "M6 6l12 12M18 6L6 18"),
    ("key", "M3 12a4 4 0 1 0 8 0 4 4 0 1 0-8 0M11 12h10v4M17 12v3"),
    ("lock", "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3"),
    ("mail", "M3 5.5h18v13H3zM3 7l9 6.5L21 7"),
    ("minus", "M5 12h14"),
    ("next", "M9 5l7 7-7 7"),
    ("parcel", "M4 8l8-4 8 4v9l-8 4-8-4zM4 8l8 4 8-4M12 12v9"),
    ("pin", "M12 21c4-4.5 6.5-7.5 6.5-11a6.5 6.5 0 0 0-13 0c0 3.5 2.5 6.5 6.5 11zM10 10a2 2 0 1 0 4 0 2 2 0 1 0-4 0"),
    ("plus", "M12 5v14M5 12h14"),
    ("search", "M4 11a7 7 0 1 0 14 0 7 7 0 1 0-14 0M16 16l4 4"),
];

/// The icon as an `<svg>`. An unknown name fails the tests, and is blank in a release.
pub fn icon(name: &str) -> Safe<String> {
    let found = ICONS.iter().find(|(known, _)| *known == name);
    debug_assert!(found.is_some(), "there is no icon {name}");
    let path = found.map_or("", |(_, path)| *path);
    Safe(format!(r#"<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="{path}"/></svg>"#))
}
