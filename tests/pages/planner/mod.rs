//! Products, the drop planner, its editor and the creator's defaults.

mod counts;
mod create;
mod defaults;
mod earlier_forms;
mod edit;
mod items;
mod methods;
mod offers;
mod on_request;
mod pickup;
mod products;
mod rates;
mod reruns;
mod rooms;
mod series;
mod shelf;
mod skus;
mod tax;
mod three_ways;

use http::StatusCode;
use livedrop_in_process_shop::Shop;
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};

const PLANNER: &str = "/studio/drops/new";
const NEW_DROP: &str = "/studio/drops/new?product=prd_live";
/// The least that a new drop needs.
const SIMPLE: [(&str, &str); 2] = [("item_units0", "5"), ("ships", "no")];

/// What a browser sends for the form with this action, if nothing is changed.
fn fields_of(page: &PageResponse, action: &str) -> Vec<(String, String)> {
    let (_, form) = page.text.split_once(&format!("action=\"{action}\"")).unwrap_or_else(|| panic!("{}", page.text));
    let form = form.split("</form>").next().unwrap_or_default();
    let unescape = |text: &str| {
        let entities = [("&#34;", "\""), ("&#39;", "'"), ("&#60;", "<"), ("&#62;", ">"), ("&#38;", "&")];
        entities.into_iter().fold(text.to_owned(), |text, (entity, sign)| text.replace(entity, sign))
    };
    let (mut fields, mut select) = (Vec::new(), String::new());
    for (tag, text) in form.split('<').filter_map(|part| part.split_once('>')) {
        let attribute = |name: &str| Some(unescape(tag.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0));
        let name = attribute("name").unwrap_or_default();
        let is_choice = tag.contains("type=\"radio\"") || tag.contains("type=\"checkbox\"");
        match tag.split_whitespace().next() {
            Some("input") if !is_choice || tag.ends_with(" checked") => {
                fields.extend(attribute("value").map(|value| (name, value)));
            }
            Some("textarea") if !tag.ends_with(" disabled") => fields.push((name, unescape(text))),
            Some("select") => select = name,
            Some("option") if tag.contains("selected") => {
                fields.push((select.clone(), attribute("value").unwrap_or_else(|| text.to_owned())))
            }
            _ => {}
        }
    }
    fields
}

/// Like [`send`], for a seller who has made all the units that she types, and lets them move at once if they must.
async fn fill(browser: &mut Browser, page: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let mut response = send(browser, page, action, typed).await;
    if let Some(yes) = made_more(&response) {
        response = send(browser, &response, action, &[typed, &[("made_more", &yes)]].concat()).await;
    }
    if response.text.contains("name=\"move_now\" value=\"on\" autofocus") {
        response = send(browser, &response, action, &[typed, &[("move_now", "on")]].concat()).await;
    }
    response
}

/// The value of the checkbox on a page that asks whether the seller has made more.
fn made_more(page: &PageResponse) -> Option<String> {
    let (_, rest) = page.text.split_once("name=\"made_more\" value=\"")?;
    Some(rest.split('"').next()?.to_owned())
}

/// Changes some fields of the form on a page, and submits it.
async fn send(browser: &mut Browser, page: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let shown = fields_of(page, action);
    let kept = shown.iter().filter(|(name, _)| typed.iter().all(|(other, _)| other != name));
    let kept = kept.map(|(name, value)| (name.as_str(), value.as_str()));
    browser.post(action, &kept.chain(typed.iter().copied()).collect::<Vec<_>>()).await
}

/// Loads a page and submits its form, whose action is the page's path.
async fn submit(browser: &mut Browser, url: &str, typed: &[(&str, &str)]) -> PageResponse {
    let page = browser.get(url).await;
    fill(browser, &page, url.split('?').next().unwrap_or(url), typed).await
}

#[track_caller]
fn value_of(page: &PageResponse, action: &str, field: &str) -> String {
    let found = fields_of(page, action).into_iter().find(|(name, _)| name == field);
    found.unwrap_or_else(|| panic!("no {field} in\n{}", page.text)).1
}

/// Asserts that a form was refused, with the reason right after the field.
#[track_caller]
fn assert_error(page: &PageResponse, field: &str, reason: &str) {
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{field}: {}", page.text);
    let after = page.text.split_once(&format!(" name=\"{field}\"")).map_or("", |(_, after)| after);
    let group = after.split("</div>").next().unwrap_or_default().split("</fieldset>").next().unwrap_or_default();
    assert!(group.contains("class=\"error\"") && group.contains(reason), "{reason} at {field} in\n{}", page.text);
}

/// The sku and the stock of each item.
fn stock_of(drop: &Value) -> Value {
    drop["items"].as_array().expect("it has items").iter().map(|item| json!([item["sku"], item["stock"]])).collect()
}

/// The drop that a form has created.
async fn created_drop(shop: &Shop, response: &PageResponse) -> Value {
    let id = response.location().strip_prefix("/studio/drops/").and_then(|rest| rest.strip_suffix("?created=1"));
    shop.get("mira", &format!("/v1/drops/{}", id.unwrap_or_else(|| panic!("no drop: {}", response.text)))).await
}
