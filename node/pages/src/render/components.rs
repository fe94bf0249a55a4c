//! What the macros in `templates/components.html` need from Rust.

use std::fmt::Display;
use std::slice;

use askama::Template;
use askama::filters::{Html, Safe, escape};

/// The default of an optional text. A template cannot infer the type of a plain `None`.
pub const NONE: Option<&str> = None;

/// The default of a list of attributes.
pub const NO_ATTRIBUTES: &[(&str, &str)] = &[];

/// A list of attributes. As a macro, its loop would be compiled again for every form and button.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"{% for (name, value) in list %} {{ name }}
        {%- if !value.is_empty() %}="{{ value }}"{% endif %}
    {%- endfor %}"#
)]
pub struct Attributes<'a> {
    list: &'a [(&'a str, &'a str)],
}

/// Takes an iterator, since templates hold arrays and slices behind any number of references.
pub fn attributes<'a>(list: slice::Iter<'a, (&'a str, &'a str)>) -> Safe<Attributes<'a>> {
    Safe(Attributes { list: list.as_slice() })
}

/// The attributes that name a field's control, and connect it to its label, hint and error for screen readers.
pub fn control_attributes(name: impl Display, id: impl Display, has_hint: bool, has_error: bool) -> Safe<String> {
    let Ok(name) = escape(name, Html);
    let Ok(id) = escape(id, Html);
    let id = format!("field-{id}");
    let mut attributes = format!("id=\"{id}\" name=\"{name}\"");
    let mut descriptions = Vec::new();
    if has_hint {
        descriptions.push(format!("{id}-hint"));
    }
    if has_error {
        descriptions.push(format!("{id}-error"));
        attributes += " aria-invalid=\"true\"";
    }
    if !descriptions.is_empty() {
        attributes += &format!(" aria-describedby=\"{}\"", descriptions.join(" "));
    }
    Safe(attributes)
}

#[cfg(test)]
mod tests {
    use askama::Template;

    /// What a form needs of the real frame.
    struct Frame;

    impl Frame {
        fn csrf_token(&self) -> &str {
            "the-token"
        }

        fn idempotency_key(&self) -> &str {
            "the-key"
        }
    }

    #[derive(Template)]
    #[template(path = "components_example.html")]
    struct Example {
        frame: Frame,
        drop_id: &'static str,
        name: &'static str,
        name_error: Option<&'static str>,
        buyers: Vec<(&'static str, &'static str)>,
    }

    fn example() -> Example {
        Example { frame: Frame, drop_id: "drp_1", name: "Ada", name_error: None, buyers: vec![("Ben", "€40.00")] }
    }

    /// Asserts that the page has these parts. Line breaks between tags do not count.
    #[track_caller]
    fn assert_renders(page: &Example, parts: &[&str]) {
        let html = page.render().expect("it can be rendered");
        let html = html.split_whitespace().collect::<Vec<_>>().join(" ").replace("> <", "><");
        for part in parts {
            assert!(html.contains(part), "{part} in\n{html}");
        }
    }

    #[test]
    fn a_form_has_the_csrf_token_and_an_idempotency_key() {
        let form = concat!(
            r#"<form method="post" action="/studio/drops/drp_1/cancel">"#,
            r#"<input type="hidden" name="form_token" value="the-token">"#,
            r#"<input type="hidden" name="press" value="the-key">"#,
            r#"<button class="danger">Cancel drop and refund all customers</button></form>"#,
        );
        assert_renders(&example(), &[form, r#"action="/settings" class="fields" data-drop="drp_1">"#]);
    }

    #[test]
    fn a_control_is_connected_to_its_label_hint_and_error() {
        assert_renders(
            &example(),
            &[
                r#"<label for="field-name">Name</label><small id="field-name-hint">"#,
                r#"<input id="field-name" name="name" aria-describedby="field-name-hint" value="Ada""#,
                r#"<label for="field-account-language">Language</label>"#,
                r#"<select id="field-account-language" name="language">"#,
            ],
        );
        assert_renders(
            &Example { name_error: Some("Too long."), ..example() },
            &[
                r#"name="name" aria-invalid="true" aria-describedby="field-name-hint field-name-error""#,
                r#"<p class="error" id="field-name-error">Too long.</p>"#,
            ],
        );
    }

    #[test]
    fn notices_are_announced() {
        assert_renders(
            &Example { name_error: Some("Too long."), ..example() },
            &[r#"<p class="notice" role="status">Copied.</p>"#, r#"<p class="error" role="alert">Too long.</p>"#],
        );
    }

    #[test]
    fn tabs_are_links_and_the_current_one_is_marked() {
        let tabs = concat!(
            r#"<nav class="tabs" aria-label="Studio"><a href="/studio/drops">Your drops</a>"#,
            r#"<a href="/studio/buyers" aria-current="page">Buyers</a></nav>"#,
        );
        assert_renders(&example(), &[tabs]);
    }

    #[test]
    fn menus_and_dialogs_open_without_a_script() {
        assert_renders(
            &example(),
            &[
                r#"<details class="menu"><summary class="button secondary">Settings</summary>"#,
                r#"commandfor="cancel" command="show-modal" popovertarget="cancel""#,
                r#"<dialog id="cancel" aria-labelledby="cancel-title" popover><h2 id="cancel-title">Cancel drop</h2>"#,
                r#"command="close" popovertarget="cancel" popovertargetaction="hide" autofocus>Close</button>"#,
            ],
        );
    }

    #[test]
    fn a_table_has_a_name_and_can_be_scrolled_by_keyboard() {
        let region = r#"<div class="table" role="region" aria-label="Table of buyers" tabindex="0"><table"#;
        assert_renders(&example(), &[region, r#"<td class="number">€40.00</td></tr></tbody></table></div>"#]);
    }

    #[test]
    fn an_empty_state_has_a_title_and_an_action() {
        let empty = r#"<div class="empty"><h2>No buyers yet.</h2><p><a class="button" href="/studio/drops">"#;
        assert_renders(&Example { buyers: Vec::new(), ..example() }, &[empty, "<button disabled>Save</button>"]);
    }

    #[test]
    fn arguments_are_escaped() {
        let typed = "\"><script>";
        let page = Example { drop_id: typed, name: typed, name_error: Some(typed), ..example() };
        let html = page.render().expect("it can be rendered");
        assert!(!html.contains("<script"), "{html}");
        // The action and an attribute of a form, the value of a control, a notice, and the error of a field.
        assert_eq!(html.matches("&#34;&#62;&#60;script&#62;").count(), 5, "{html}");
        let attributes = super::control_attributes(typed, typed, true, true);
        assert!(!attributes.0.contains('<'), "{attributes}");
    }

    #[test]
    fn the_build_strips_the_indentation_of_templates_and_not_of_values() {
        let html = example().render().expect("it can be rendered");
        assert!(html.contains("<thead>\n<tr>\n<th ") && !html.contains("\n "), "{html}");
        let html = Example { name: "Ada\n  Lovelace", ..example() }.render().expect("it can be rendered");
        assert!(html.contains("Ada\n  Lovelace"), "{html}");
    }
}
