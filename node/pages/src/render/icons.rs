//! Line icons. They are decoration, so what they mean is always written beside them, at least for screen readers.

use askama::filters::Safe;

/// Names, and paths in a square of 24.
const ICONS: &[(&str, &str)] = &[
    ("alert", "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M12 7.5V13M12 16.2v.3"),
    ("back", "M15 5l-7 7 7 7"),
    ("bell", "M6 16V11a6 6 0 0 1 12 0v5l1.5 2h-15zM10 21h4"),
    ("brush", "M9 13l9-9 2.5 2.5-9 9zM9 13c-5 0-2 5-5.5 7 5 1 8-1 8-4.5"),
    ("calendar", "M4 6h16v14H4zM4 11h16M8 3v5M16 3v5"),
    ("card", "M3 5.5h18v13H3zM3 10h18M7 15h3"),
    ("check", "M6 12.5l4 4 8-9"),
    ("clock", "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M12 7v5l3 2"),
    ("close", "M6 6l12 12M18 6L6 18"),
    ("drop", "M12 3c4 4.5 6.5 7.5 6.5 11.3a6.5 6.5 0 0 1-13 0C5.5 10.5 8 7.5 12 3z"),
    ("globe", "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18"),
    ("help", "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M9.5 9.5A2.5 2.5 0 1 1 12 12v1.5M12 16.5v.3"),
    ("home", "M4 11l8-7 8 7v9h-5.5v-6h-5v6H4z"),
    ("key", "M3 12a4 4 0 1 0 8 0 4 4 0 1 0-8 0M11 12h10v4M17 12v3"),
    ("link", "M9 15l6-6M11 7l2-2a4.2 4.2 0 0 1 6 6l-2 2M13 17l-2 2a4.2 4.2 0 0 1-6-6l2-2"),
    ("lock", "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3"),
    ("mail", "M3 5.5h18v13H3zM3 7l9 6.5L21 7"),
    ("message", "M4 5h16v11H10l-4 4v-4H4z"),
    ("minus", "M5 12h14"),
    ("money", "M3 6h18v12H3zM9.5 12a2.5 2.5 0 1 0 5 0 2.5 2.5 0 1 0-5 0M6 12h.3M17.7 12h.3"),
    ("more", "M5 11.5h1v1H5zM11.5 11.5h1v1h-1zM18 11.5h1v1h-1z"),
    ("next", "M9 5l7 7-7 7"),
    ("parcel", "M4 8l8-4 8 4v9l-8 4-8-4zM4 8l8 4 8-4M12 12v9"),
    ("percent", "M19 5L5 19M5 7a2 2 0 1 0 4 0 2 2 0 1 0-4 0M15 17a2 2 0 1 0 4 0 2 2 0 1 0-4 0"),
    ("people", "M6 8a3 3 0 1 0 6 0 3 3 0 1 0-6 0M3 20a6 6 0 0 1 12 0M15.5 5a3 3 0 0 1 0 6M17 14.3a6 6 0 0 1 4 5.7"),
    ("person", "M8 8a4 4 0 1 0 8 0 4 4 0 1 0-8 0M5 21a7 6 0 0 1 14 0"),
    ("pin", "M12 21c4-4.5 6.5-7.5 6.5-11a6.5 6.5 0 0 0-13 0c0 3.5 2.5 6.5 6.5 11zM10 10a2 2 0 1 0 4 0 2 2 0 1 0-4 0"),
    ("plus", "M12 5v14M5 12h14"),
    ("search", "M4 11a7 7 0 1 0 14 0 7 7 0 1 0-14 0M16 16l4 4"),
    ("shelf", "M3 20h18M3 11h18M6 11V5h4v6M14 11V7h4v4M8 20v-5h8v5"),
    ("shop", "M4 9l1.5-5h13L20 9a2.7 2.7 0 0 1-5.3 0 2.7 2.7 0 0 1-5.4 0A2.7 2.7 0 0 1 4 9zM5.5 12v8h13v-8"),
];

/// The icon as an `<svg>`. An unknown name fails the tests, and is blank in a release.
pub fn icon(name: &str) -> Safe<String> {
    let found = ICONS.iter().find(|(known, _)| *known == name);
    debug_assert!(found.is_some(), "there is no icon {name}");
    let path = found.map_or("", |(_, path)| *path);
    Safe(format!(r#"<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="{path}"/></svg>"#))
}
