//! Reads the shop's pages. It relies on their templates, which quote every attribute and escape every text.

/// A form, as a browser would send it.
pub struct Form {
    pub action: String,
    /// Names and values.
    pub fields: Vec<(String, String)>,
}

impl Form {
    /// The form that is posted to this path.
    pub fn with_action(page: &str, action: &str) -> Option<Form> {
        Form::find(page, "action", action)
    }

    /// What pressing a button sends. The button names its form, as those on a drop's page do.
    pub fn of_button(page: &str, button: &str) -> Option<Form> {
        let mut form = Form::find(page, "id", &attribute(button, "form")?)?;
        form.action = attribute(button, "formaction").unwrap_or(form.action);
        form.fields.extend(field(button));
        Some(form)
    }

    /// The first form with this value of an attribute.
    pub fn find(page: &str, name: &str, value: &str) -> Option<Form> {
        let is_wanted = |form: &&str| attribute(form, name).is_some_and(|own| own == value);
        let form = elements(page, "<form", "</form>").find(is_wanted)?;
        let inputs = elements(form, "<input", ">").filter_map(field);
        let lists = elements(form, "<select", "</select>").filter_map(selection);
        let texts = elements(form, "<textarea", "</textarea>");
        let texts = texts.filter_map(|text| Some((attribute(text, "name")?, words(text))));
        Some(Form { action: attribute(form, "action")?, fields: inputs.chain(lists).chain(texts).collect() })
    }

    pub fn set(&mut self, name: &str, value: &str) {
        self.fields.retain(|(other, _)| other != name);
        self.fields.push((name.to_owned(), value.to_owned()));
    }
}

/// The name and value that a list sends.
fn selection(list: &str) -> Option<(String, String)> {
    let options = || elements(list, "<option", "</option>");
    let option = options().find(|option| option.contains(" selected")).or_else(|| options().next())?;
    Some((attribute(list, "name")?, attribute(option, "value").unwrap_or_else(|| words(option))))
}

/// The name and value that an input or a button sends.
fn field(input: &str) -> Option<(String, String)> {
    let kind = attribute(input, "type").unwrap_or_default();
    let is_choice = kind == "checkbox" || kind == "radio";
    if is_choice && !input.contains(" checked") || kind == "file" || input.contains(" disabled") {
        return None;
    }
    let default = if is_choice { "on" } else { "" };
    Some((attribute(input, "name")?, attribute(input, "value").unwrap_or_else(|| default.to_owned())))
}

/// The parts of a page from each `start` up to the next `end`, without these two.
pub fn elements<'a>(page: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    page.split(start).skip(1).filter_map(move |rest| rest.split(end).next())
}

/// An attribute of the tag with which `element` begins.
pub fn attribute(element: &str, name: &str) -> Option<String> {
    let tag = element.split('>').next()?.replace('\n', " ");
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    Some(unescape(rest.split('"').next()?))
}

/// The words of a part of a page that begins inside a tag, as those of [`elements`] do.
pub fn words(element: &str) -> String {
    let texts = element.split('<').filter_map(|part| Some(part.split_once('>')?.1));
    unescape(&texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" "))
}

/// The words of a page without its header and footer.
pub fn main_words(page: &str) -> String {
    elements(page, "<main", "</main>").map(words).collect()
}

fn unescape(text: &str) -> String {
    text.replace("&#39;", "'").replace("&#34;", "\"").replace("&#38;", "&").replace("&amp;", "&")
}
