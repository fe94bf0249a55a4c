//! Generates the pages of `docs/reference` about the API. `tests/contract/reference.rs` generates the others.

use std::collections::BTreeMap;

use livedrop_api::limits::AUDITED_ACTIONS;
use livedrop_api::testing::{BodyLimit, ERROR_CODES, ROUTES, STOREFRONT};
use livedrop_config::NodeConfig;
use livedrop_domain::books::payments;
use livedrop_domain::catalogue::pictures;
use livedrop_domain::notifying::{creator_messages, messaging, notifications, webhooks};
use livedrop_domain::people::{accounts, follows, sellers};
use livedrop_domain::selling::{draws, orders, shipping, waitlist};
use livedrop_fakes::reference::{Page, config_sections, doc_comment, domain_file};
use livedrop_spreadsheets::UPLOAD_ROWS_MAX;
use livedrop_translations::{number as grouped, t};
use serde_json::Value;

use crate::fixture::Node;
use crate::roles::table::TABLE;

async fn document() -> Value {
    Node::new().get("/openapi.json").send().await.expect(200).json()
}

/// Every operation of the document, with its method and path.
fn operations(document: &Value) -> impl Iterator<Item = (String, &Value)> {
    let paths = document["paths"].as_object().expect("there are paths");
    paths.iter().flat_map(|(path, item)| {
        let methods = item.as_object().expect("a path has methods").iter();
        methods.map(move |(method, operation)| (format!("{} {path}", method.to_uppercase()), operation))
    })
}

#[tokio::test]
async fn page_of_the_api_is_up_to_date() {
    let introduction = "Every route of every node. `GET /openapi.json` serves the OpenAPI document, with all \
                        parameters, fields, responses, events and webhooks; `/docs` shows it in a browser.";
    let mut page = Page::new("api.md", "API", introduction);
    let document = document().await;
    for tag in document["tags"].as_array().expect("there are tags") {
        page.section(2, text(&tag["name"]), text(&tag["description"]));
        let mut tagged: Vec<_> =
            operations(&document).filter(|(_, operation)| last_tag(operation) == &tag["name"]).collect();
        tagged.sort_by_key(|(route, _)| storefront_step(route));
        let rows = tagged.into_iter().map(|(route, operation)| {
            let about = format!("{} {}", text(&operation["summary"]), text(&operation["description"]));
            let callers = callers(&route, operation).to_owned();
            [code(&route), about, callers]
        });
        page.table(["Route", "What it does", "Who may call it"], rows);
    }
    page.check();
}

/// An operation of the storefront is listed only there.
fn last_tag(operation: &Value) -> &Value {
    operation["tags"].as_array().and_then(|tags| tags.last()).expect("every operation has a tag")
}

fn storefront_step(route: &str) -> Option<usize> {
    STOREFRONT.iter().position(|step| route == format!("{} {}", step.definition.method, step.definition.path))
}

/// The roles that may call a route, derived from the expected statuses of each role.
fn callers(route: &str, operation: &Value) -> &'static str {
    if !operation["security"][0].is_object() {
        return "anyone";
    }
    let Some(row) = TABLE.iter().find(|row| row.route == route) else { return "any account" };
    let roles: Vec<&str> = row.there.split_whitespace().skip(1).collect();
    // Resources of other accounts are not found, so 404 means no access, unless every role gets it.
    let is_found = roles.iter().any(|status| !matches!(*status, "403" | "404"));
    let may = |status: &&str| *status != "403" && !(is_found && *status == "404");
    match roles.iter().map(may).collect::<Vec<_>>()[..] {
        [true, true, true, true] => "any account",
        [true, true, true, false] => "buyers, creators",
        [true, false, false, false] if route.starts_with("DELETE ") => "the account that has it",
        [true, false, false, false] => "the buyer",
        [true, false, false, true] => "the buyer, operators",
        [true, true, false, false] => "the buyer, the creator",
        [true, true, false, true] => "the buyer, the creator, operators",
        [false, true, true, false] => "creators",
        [false, true, true, true] => "creators, operators",
        [false, true, false, false] => "the creator",
        [false, true, false, true] => "the creator, operators",
        [false, false, false, true] => "operators",
        _ => panic!("{route} is allowed for an unknown combination of roles"),
    }
}

#[test]
fn page_of_problems_is_up_to_date() {
    let introduction = "Every `code` of an error response, which is a problem of RFC 9457. `GET /problems/{code}` explains \
                        the same.";
    let mut page = Page::new("problems.md", "Problems", introduction);
    let rows = ERROR_CODES.iter().map(|problem| {
        [problem.status.to_string(), code(problem.name), t(problem.title).to_owned(), problem.description.to_owned()]
    });
    page.table(["Status", "Code", "Title", "Meaning, and what to do"], rows);
    page.check();
}

/// Limits of the domain, each with its module and its name there, by which its doc comment is found.
macro_rules! limits {
    ($($module:ident::$name:ident),* $(,)?) => {
        [$((stringify!($module), stringify!($name), Value::from($module::$name))),*]
    };
}

#[tokio::test]
async fn page_of_limits_is_up_to_date() {
    let introduction = "What one request, one account and one address may ask for. Operators can change the first table in \
                        the configuration; the others are fixed.";
    let mut page = Page::new("limits.md", "Limits", introduction);

    let reference = NodeConfig::reference();
    let sections = config_sections(&reference);
    let section = sections.iter().find(|section| section.name == "limits").expect("limits are a section");
    page.section(2, "Sizes and rates", "Options of the section `[limits]`.");
    let rows = section.options.iter().map(|option| {
        let unit = option.constraint.split(',').next().unwrap_or_default();
        let value = option.default.unwrap_or_default().replace('_', "");
        let value = value.parse::<u64>().map_or(value, |number| format!("{} {unit}", grouped(number)));
        [code(option.key), value, option.description.clone()]
    });
    page.table(["Option", "Default", "What it limits"], rows);

    let document = document().await;
    let about = "These routes accept more than the default of `body_bytes`. If the option is set higher than their limit, \
                 it applies to them too.";
    page.section(2, "Larger bodies", about);
    let rows = operations(&document).filter_map(|(route, _)| {
        let bytes = own_body_limit(&route)?;
        Some([code(&route), format!("{} bytes", grouped(bytes as u64))])
    });
    page.table(["Request", "Maximum size of the body"], rows);

    page.section(2, "Counts and times", "");
    let fixed = limits![
        accounts::SIGNING_KEYS_MAX,
        accounts::API_KEYS_MAX,
        accounts::SITES_MAX,
        accounts::PASSKEYS_MAX,
        accounts::FORMER_EMAIL_MS,
        accounts::MAIL_RESET_PAUSE_MS,
        draws::ENTRANTS_MAX,
        draws::PATIENCE_MS,
        follows::FOLLOWING_MAX,
        messaging::CODE_GUESSES,
        messaging::DEVICES_MAX,
        messaging::INVITATIONS_MAX,
        messaging::RETENTION_MS,
        notifications::RETENTION_MS,
        orders::QUANTITY_MAX,
        orders::LINES_MAX,
        orders::JOINED_MAX,
        payments::REFUNDS_MAX,
        pictures::PENDING_MS,
        pictures::UNUSED_MS,
        shipping::SHIPMENTS_MAX,
        waitlist::WAITLIST_MAX,
        waitlist::OFFER_MIN_MS,
        webhooks::ENDPOINTS_MAX,
        webhooks::SECRETS_MAX,
        webhooks::BODY_MAX,
        webhooks::ATTEMPTS_MAX,
        webhooks::FAILING_MAX_MS,
        webhooks::RETENTION_MS,
    ];
    let rows = fixed.map(|(module, name, value)| {
        let file = match name {
            "LINES_MAX" => domain_file(module, "lines"),
            "JOINED_MAX" => domain_file(module, "parcel"),
            "OFFER_MIN_MS" => domain_file("drops", "room"),
            _ => domain_file(module, "types"),
        };
        let meaning = doc_comment(&file, "", &format!("pub const {name}"));
        assert!(!meaning.contains("milliseconds"), "{module}::{name}: the page shows durations in larger units");
        let value = value.as_u64().expect("a limit is a whole number");
        let value = if name.ends_with("_MS") { duration(value) } else { grouped(value) };
        [module.to_owned(), meaning, value]
    });
    page.table(["Of", "What it limits", "Limit"], rows);

    let about = "A seller has the full quota once an operator has approved them. If they needed no approval, a confirmed email \
                 address is enough. Sizes include indexes: a typical product or drop takes 1 to 3 kB.";
    page.section(2, "Storage of an account", about);
    let mib = |bytes: u64| format!("{} MiB", grouped(bytes >> 20));
    let catalogue = "Products, counts, drops, discount codes and terms";
    let pictures_quota =
        format!("{} (`pictures.quota_bytes`)", mib(crate::fixture::config().pictures.quota_bytes as u64));
    let rows = [
        [
            catalogue.to_owned(),
            mib(sellers::QUOTA_BYTES),
            mib(sellers::SMALL_QUOTA_BYTES),
            "`quota_reached`".to_owned(),
        ],
        ["Pictures".to_owned(), pictures_quota, mib(pictures::SMALL_QUOTA_BYTES), "`pictures_full`".to_owned()],
    ];
    page.table(["What", "Full quota", "Until then", "Error"], rows);
    page.paragraph(
        "Deleting a product that was in no drop frees all but its name. Drops and their products stay, because orders refer \
         to them. A response that is kept for an idempotency key counts for a day. At the quota, open drops keep selling and \
         can be changed, up to twice the quota.",
    );

    let about = format!(
        "An account can sign in {} times at once, and then {} times a minute. The same limit holds for its changes that \
         leave an audit record, such as following a creator or taking another name. Purchases, signing out and \
         revoking do not count. Operators and sellers with the full quota are exempt.",
        grouped(u64::from(AUDITED_ACTIONS.burst)),
        AUDITED_ACTIONS.per_minute
    );
    page.section(2, "Sign-ins and changes of an account", &about);

    let about = "Every message uses the shop's sender, whose reputation all creators share.";
    page.section(2, "Messages of creators", about);
    let rows = [
        ("Messages to followers in seven days", creator_messages::TO_FOLLOWERS_PER_WEEK.to_string()),
        (
            "Messages to the buyers of one drop or one pickup time in 24 hours",
            creator_messages::PER_AUDIENCE_AND_DAY.to_string(),
        ),
        ("All messages in 24 hours, including tests and stopped ones", creator_messages::PER_DAY.to_string()),
        ("Characters of a subject", grouped(creator_messages::SUBJECT_MAX as u64)),
        ("Characters of a text", grouped(creator_messages::TEXT_MAX as u64)),
        ("The wait before a message starts", duration(creator_messages::DELAY_MAX_MS)),
        ("The time within which its emails leave, or else are not sent", duration(creator_messages::SENDING_MS)),
    ];
    page.table(["What it limits", "Limit"], rows.map(|(what, limit)| [what.to_owned(), limit]));

    page.section(2, "Fields of requests", "");
    let mut rows = Vec::new();
    for (route, operation) in operations(&document) {
        for (kind, content) in operation["requestBody"]["content"].as_object().into_iter().flatten() {
            if kind == "text/csv" {
                let most = format!("at most {} rows", grouped(UPLOAD_ROWS_MAX as u64));
                rows.push([code(&route), code(kind), most]);
            }
            field_limits(&document, "", &content["schema"], &mut |field, limit| {
                rows.push([code(&route), code(field), limit])
            });
        }
    }
    page.table(["Request", "Field", "Limit"], rows);

    page.section(2, "Parameters", "");
    let mut found: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for (route, operation) in operations(&document) {
        for parameter in operation["parameters"].as_array().into_iter().flatten() {
            if let Some(limit) = limit(&parameter["schema"]) {
                found.entry((text(&parameter["name"]), limit)).or_default().push(code(&route));
            }
        }
    }
    let rows = found.into_iter().map(|((name, limit), routes)| {
        let routes = if routes.len() > 3 { format!("{} routes", routes.len()) } else { routes.join(", ") };
        [code(name), limit, routes]
    });
    page.table(["Parameter", "Limit", "Of"], rows);
    page.check();
}

/// The body limit in bytes that a route such as `POST /v1/products` declares, if any.
fn own_body_limit(route: &str) -> Option<usize> {
    let (method, template) = route.split_once(' ').expect("a route has a method and a path");
    let limit = ROUTES.table.policy(&method.parse().expect("the method is valid"), template).body_limit;
    (limit != BodyLimit::Configured).then(|| limit.bytes(0))
}

/// Reports the limit of every field of a schema, with its path.
fn field_limits(document: &Value, path: &str, schema: &Value, report: &mut dyn FnMut(&str, String)) {
    if let Some(reference) = schema["$ref"].as_str() {
        let named = document.pointer(reference.trim_start_matches('#')).expect("every reference leads to a schema");
        return field_limits(document, path, named, report);
    }
    if let Some(limit) = limit(schema) {
        report(path, limit);
    }
    for way in ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|ways| schema[ways].as_array()).flatten() {
        field_limits(document, path, way, report);
    }
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
        field_limits(document, &path, field, report);
    }
    if schema["items"].is_object() {
        field_limits(document, &format!("{path}[]"), &schema["items"], report);
    }
}

/// The limit of a schema, if it has one.
fn limit(schema: &Value) -> Option<String> {
    let units =
        [("minLength", "maxLength", " characters"), ("minItems", "maxItems", " entries"), ("minimum", "maximum", "")];
    units.into_iter().find_map(|(least, most, unit)| {
        // The maximum of the integer type is not a real limit.
        let most = schema[most].as_u64().filter(|most| *most != u64::from(u32::MAX))?;
        let most = grouped(most);
        Some(match schema[least].as_u64() {
            Some(least) if least > 0 => format!("{} to {most}{unit}", grouped(least)),
            _ => format!("at most {most}{unit}"),
        })
    })
}

/// Formats milliseconds in the largest unit that divides them.
fn duration(ms: u64) -> String {
    let units = [("days", 86_400_000), ("hours", 3_600_000), ("minutes", 60_000), ("seconds", 1_000)];
    let unit = units.into_iter().find(|(_, length)| ms.is_multiple_of(*length) && ms > *length);
    unit.map_or(format!("{ms} ms"), |(unit, length)| format!("{} {unit}", ms / length))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn code(text: &str) -> String {
    format!("`{text}`")
}
