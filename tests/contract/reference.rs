//! Writes `docs/reference`, but for the pages about the API, which `node/api` writes.

use std::collections::{BTreeMap, BTreeSet};

use clap::{Arg, Command};
use livedrop_config::NodeConfig;
use livedrop_domain::Timestamp;
use livedrop_fakes::reference::{Page, config_sections, doc_comment, domain_file};
use livedrop_serializers::event_schema::{self, Audience};
use serde_json::json;

use crate::{events, metrics};

#[test]
fn page_of_configuration_is_up_to_date() {
    let introduction = "The options of `livedropd`, by section of the configuration file. Environment variables take \
                        precedence over the file, and flags over both.";
    let mut page = Page::new("configuration.md", "Configuration", introduction);
    for section in config_sections(&NodeConfig::reference()) {
        page.section(2, &format!("`[{}]`", section.name), &section.description);
        let rows = section.options.into_iter().map(|option| {
            let default = option.default.map_or("required".to_owned(), code);
            [code(option.key), default, option.constraint.to_owned(), option.description, code(option.variable)]
        });
        page.table(["Option", "Default", "Unit and range", "Effect", "Environment variable"], rows);
    }
    page.check();
}

#[test]
fn page_of_events_is_up_to_date() {
    let introduction =
        "What event streams and webhooks report. Webhooks go to the creator of the drop and to operators.";
    let mut page = Page::new("events.md", "Events", introduction);
    let examples = events::examples();
    let (mut row_of, mut fields_of) = (BTreeMap::new(), BTreeMap::<_, BTreeSet<String>>::new());
    for (name, event) in &examples {
        let Some(kind) = event_schema::kind(event) else { continue };
        // Some fields are optional.
        fields_of.entry(kind).or_default().extend(event_schema::fields(event).keys().cloned());
        let Some((module, variant)) = name.split_once("::") else { continue };
        let file = domain_file(module, "messages");
        let audience = match event_schema::audience(event) {
            _ if kind == "drop.delayed" => "readers of the drop, buyers of unshipped orders",
            _ if kind == event_schema::MESSAGE_KIND => "its recipients; no webhook has it",
            Some(Audience::Drop { .. }) => "readers of the drop, followers of the creator",
            Some(Audience::Account(_)) => "the buyer",
            Some(Audience::Followers(_)) => "followers of the creator",
            None => "",
        };
        row_of.insert(kind, (doc_comment(&file, "pub enum Event {", variant), audience));
    }
    let rows = event_schema::KINDS.iter().chain([&event_schema::MESSAGE_KIND]).map(|kind| {
        let fields: Vec<String> = fields_of[kind].iter().map(|field| code(field)).collect();
        let (meaning, audience) = &row_of[kind];
        assert!(!meaning.is_empty(), "{kind} has no description: add a doc comment to its variant in the domain");
        [code(kind), meaning.clone(), fields.join(", "), (*audience).to_owned()]
    });
    page.table(["Event", "Meaning", "Fields", "Streamed to"], rows);
    let (_, example) = examples.iter().find(|(name, _)| name == "drops::LowStock").unwrap();
    let at = Timestamp(1_795_000_000_000);
    let stream = "`data` also has the id, the type and the time of the event, and its creator or buyer. How a stream begins, \
                  goes on and ends is in [the API](api.md#events). `items` has at most the first 20 items; the drop and \
                  its `stock` frames have all of them, and so do webhooks.";
    page.section(2, "In a stream", stream);
    page.code("json", &format!("{:#}", event_schema::data((4711, 0), at, example)));
    let webhook = "`data` has the seller's `creator_id`. Order events have the whole `order` there, instead of the fields, and \
                   `shipping_hold` while it must not be shipped; partial refunds also have `amount` and `units`. An endpoint whose events are no longer stored gets `deliveries.missed`, with the range of log \
                   entries.";
    page.section(2, "In a webhook", webhook);
    let (kind, time) = (event_schema::kind(example), livedrop_serializers::format::time(at));
    let mut body = json!({ "type": kind, "timestamp": time, "data": event_schema::fields(example) });
    body["data"]["creator_id"] = event_schema::data((4711, 0), at, example)["creator_id"].take();
    page.code("json", &format!("{body:#}"));
    page.check();
}

#[test]
fn page_of_metrics_is_up_to_date() {
    let introduction = "What `GET /metrics` of every node reports, in Prometheus' text format. Metrics of the process \
                        itself (`process_*`) are there, too.";
    let mut page = Page::new("metrics.md", "Metrics", introduction);
    let mut described = BTreeMap::new();
    metrics::every_file(&mut |code| described.extend(descriptions(code)));
    let mut rows: Vec<[String; 4]> = Vec::new();
    for line in metrics::names_and_labels() {
        if let Some((_, label)) = line.split_once(" by ") {
            let [.., labels, _] = rows.last_mut().expect("a metric comes before its labels");
            *labels += if labels.is_empty() { "" } else { ", " };
            *labels += &code(label);
            continue;
        }
        let (kind, help) = described.get(&line).unwrap_or_else(|| panic!("{line} has no description"));
        rows.push([code(&line), (*kind).to_owned(), String::new(), help.clone()]);
    }
    page.table(["Metric", "Type", "Labels", "Meaning"], rows);
    page.check();
}

/// The calls that describe a metric, each with the type that it gives it.
const DESCRIBING: [(&str, &str); 10] = [
    ("describe_counter!(", "counter"),
    ("describe_gauge!(", "gauge"),
    ("describe_histogram!(", "histogram"),
    (".counter(", "counter"),
    (".counters(", "counter"),
    (".histograms(", "histogram"),
    (".gauge(", "gauge"),
    (".gauges(", "gauge"),
    (".labelled(", "gauge"),
    (".histogram(", "histogram"),
];

/// The type and the description of each metric that this code describes, by name.
fn descriptions(code: &str) -> Vec<(String, (&'static str, String))> {
    let mut found = Vec::new();
    for (call, kind) in DESCRIBING {
        for (at, _) in code.match_indices(call) {
            let (before, rest) = (&code[..at], &code[at + call.len()..]);
            // A unit may stand between the two.
            let mut texts = arguments(rest).into_iter().filter_map(|argument| text(argument, before));
            if let (Some(name), Some(help)) = (texts.next(), texts.next())
                && name.starts_with("livedrop_")
            {
                found.push((name, (kind, help)));
            }
        }
    }
    found
}

/// The arguments of a call whose parenthesis has just been opened.
fn arguments(call: &str) -> Vec<&str> {
    let (mut found, mut begin, mut depth, mut is_text) = (Vec::new(), 0, 0, false);
    for (at, letter) in call.char_indices() {
        match letter {
            // No description has a quotation mark in it.
            '"' => is_text = !is_text,
            _ if is_text => {}
            '(' | '[' | '{' => depth += 1,
            ')' | ',' if depth == 0 => {
                found.push(call[begin..at].trim());
                begin = at + 1;
                if letter == ')' {
                    break;
                }
            }
            ')' | ']' | '}' => depth -= 1,
            _ => {}
        }
    }
    found
}

/// The text of an argument: a literal, or a constant or variable that was set to one before.
fn text(argument: &str, before: &str) -> Option<String> {
    let value = |definition: String| {
        let (_, value) = before.rsplit_once(&definition)?;
        value.trim_start().strip_prefix('"')
    };
    let literal = argument.strip_prefix('"');
    let literal =
        literal.or_else(|| value(format!(" {argument} ="))).or_else(|| value(format!(" {argument}: &str =")))?;
    // A text of several lines has a backslash at the end of each.
    literal.split('"').next().map(|text| text.split("\\\n").map(str::trim_start).collect())
}

#[test]
fn descriptions_are_found_however_they_are_given() {
    let code = r#"
        const DEPTH: &str = "livedrop_depth";
        metrics::describe_histogram!(DEPTH, Unit::Seconds, "How deep (or not), \
            in a word.");
        let help = "Not this one.";
        let help =
            "What there is.";
        to.gauges("livedrop_lag", help, "peer", lag);
        self.gauge(name, help, 1.0);
    "#;
    let expected = [
        ("livedrop_depth".to_owned(), ("histogram", "How deep (or not), in a word.".to_owned())),
        ("livedrop_lag".to_owned(), ("gauge", "What there is.".to_owned())),
    ];
    assert_eq!(descriptions(code), expected);
}

#[test]
fn page_of_commands_is_up_to_date() {
    let introduction = "`livedropd` is the server, `livedropctl` the client for everything else. Both explain each \
                        command with `--help`.";
    let mut page = Page::new("commands.md", "Commands", introduction);
    for program in [livedrop_daemon::command_line::command(), livedrop_client::ctl::tree()] {
        add_command(&mut page, &program, program.get_name(), 2, &[]);
    }
    page.check();
}

/// Adds a command and those below it. `inherited` are the arguments of the command above.
fn add_command(page: &mut Page, command: &Command, name: &str, level: usize, inherited: &[[String; 2]]) {
    let about = command.get_long_about().or(command.get_about()).map(ToString::to_string).unwrap_or_default();
    page.section(level, &code(name), &sentence(&about));
    let arguments: Vec<_> = command.get_arguments().filter(|one| !one.is_hide_set()).map(describe_argument).collect();
    let (shared, own): (Vec<_>, Vec<_>) = arguments.iter().cloned().partition(|one| inherited.contains(one));
    page.table(["Argument", "Meaning"], own);
    if let Some((parent, _)) = name.rsplit_once(' ').filter(|_| !shared.is_empty()) {
        page.paragraph(&format!("It also takes the options of `{parent}`."));
    }
    if command.get_arguments().any(Arg::is_global_set) {
        page.paragraph("Every command below takes these options, too.");
    }
    let after = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let exit_codes = after.lines().filter_map(|line| line.trim().split_once(' '));
    let exit_codes = exit_codes.filter(|(status, _)| status.parse::<u8>().is_ok());
    page.table(["Exit code", "Meaning"], exit_codes.map(|(status, meaning)| [status.to_owned(), meaning.to_owned()]));
    for below in command.get_subcommands().filter(|below| !below.is_hide_set()) {
        add_command(page, below, &format!("{name} {}", below.get_name()), (level + 1).min(4), &arguments);
    }
}

/// How an argument is written, and what it means.
fn describe_argument(argument: &Arg) -> [String; 2] {
    let short = argument.get_short().map(|short| format!("-{short}"));
    let long = argument.get_long().map(|long| format!("--{long}"));
    let mut spelled = short.into_iter().chain(long).collect::<Vec<_>>().join(", ");
    let has_value = argument.get_action().takes_values();
    for value in argument.get_value_names().unwrap_or_default().iter().filter(|_| has_value) {
        spelled += &format!(" <{value}>");
    }
    let help = argument.get_long_help().or(argument.get_help()).map(ToString::to_string).unwrap_or_default();
    let list = |values: Vec<String>| values.iter().map(|value| code(value)).collect::<Vec<_>>().join(", ");
    // Flags without a value have `true` and `false` here, too.
    let values = if has_value { argument.get_possible_values() } else { Vec::new() };
    let values = values.iter().map(|value| value.get_name().to_owned()).collect();
    let defaults = argument.get_default_values().iter().filter(|value| !value.is_empty());
    let defaults = defaults.map(|value| value.display().to_string()).collect();
    let variable = argument.get_env().map(|variable| variable.display().to_string()).into_iter().collect();
    let mut meaning = sentence(&help);
    for (label, listed) in [("One of", list(values)), ("Default:", list(defaults)), ("Variable:", list(variable))] {
        if !listed.is_empty() {
            meaning += &format!(" {label} {listed}.");
        }
    }
    if argument.is_required_set() {
        meaning += " Required.";
    }
    [code(spelled.trim()), meaning]
}

/// Clap takes the full stop from a text of one sentence.
fn sentence(text: &str) -> String {
    let ends = text.is_empty() || text.ends_with(['.', '…', '!', '?']);
    format!("{text}{}", if ends { "" } else { "." })
}

fn code(text: &str) -> String {
    format!("`{text}`")
}
