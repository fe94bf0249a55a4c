use std::io::{BufRead, BufReader, PipeReader};

use serde_json::{Value, json};
use tracing::subscriber::DefaultGuard;
use tracing_subscriber::layer::Identity;
use tracing_subscriber::util::SubscriberInitExt;

use super::*;
use crate::{Component, Meter, RequestNotes, test_telemetry};

/// The JSON log of the current thread.
struct TestLog {
    telemetry: Telemetry,
    reader: BufReader<PipeReader>,
    _guard: DefaultGuard,
}

impl TestLog {
    fn start(filter: &str) -> Self {
        let telemetry = test_telemetry();
        let (reader, writer) = std::io::pipe().unwrap();
        telemetry.0.output.start(writer);
        let log = Log { filter: filter.to_owned(), format: LogFormat::Json };
        let _guard = subscriber(&log, Identity::new(), &telemetry).unwrap().set_default();
        TestLog { telemetry, reader: BufReader::new(reader), _guard }
    }

    fn lines(&mut self) -> Vec<Value> {
        tracing::error!(target: "test", "the end");
        let lines = (&mut self.reader).lines().map(|line| serde_json::from_str::<Value>(&line.unwrap()).unwrap());
        lines.take_while(|line| line["message"] != "the end").collect()
    }
}

#[test]
fn no_field_has_a_name_that_datadog_reserves() {
    let mut log = TestLog::start("info");
    tracing::error!(status = "401 Unauthorized", "Stripe refuses the key");
    tracing::warn!(status = 503, method = "POST", ms = 1.5, "answered");
    tracing::warn!(status = "exit status: 1", host = "relay.example", "a picture could not be converted");

    let lines = log.lines();
    assert!(lines.iter().all(|line| line.get("status").is_none() && line.get("host").is_none()), "{lines:?}");
    assert_eq!((&lines[0]["level"], &lines[0]["http.status_code"]), (&json!("ERROR"), &json!(401)));
    assert_eq!((&lines[1]["http.method"], &lines[1]["duration"]), (&json!("POST"), &json!(1_500_000)));
    assert_eq!(lines[2]["livedrop.status"], "exit status: 1");
}

#[tokio::test]
async fn a_warning_belongs_to_the_request_and_the_component_that_it_is_logged_in() {
    let mut log = TestLog::start("info");
    let notes = RequestNotes::new("req_12345678", std::time::Instant::now());
    let upload = async { tracing::warn!(reason = "status 403", path = "/kim", "the bucket has refused") };
    notes.clone().scope(upload).metered(Component::Products).await;

    let line = &log.lines()[0];
    assert_eq!((&line["request_id"], &line["component"]), (&json!("req_12345678"), &json!("products")));
    assert_eq!(log.telemetry.records_of("req_12345678")[0].detail("reason"), Some("status 403"));
    assert!(notes.take().is_listed);

    let [cause] = &log.telemetry.causes()[..] else { panic!("there is one cause") };
    assert_eq!((cause.component, cause.message.as_str()), (Component::Products, "the bucket has refused"));
    assert_eq!((&*cause.newest[0].correlation_id, &*cause.newest[0].reason), ("req_12345678", "status 403"));
}

#[test]
fn background_work_without_an_id_gets_one_that_the_log_has_too() {
    let mut log = TestLog::start("info");
    tracing::warn!(cache = "varnish", error = "connection refused", "a cache could not be purged");
    tracing::info!("something else");

    let lines = log.lines();
    let id = log.telemetry.causes()[0].newest[0].correlation_id.clone();
    assert!(id.starts_with("err_") && lines[0]["request_id"] == id && lines[1].get("request_id").is_none());
    assert_eq!(log.telemetry.listed_records_of(&id)[0].detail("reason"), Some("cache varnish, connection refused"));
}

#[test]
fn errors_are_counted_even_if_the_log_leaves_them_out() {
    let deliver = |status: u16| tracing::info!(name: FREQUENT, event_id = "evt_1-0", status, "not delivered");

    let mut log = TestLog::start("info");
    (0..100).for_each(|_| deliver(500));
    deliver(404);
    tracing::warn!(name: UNLISTED, "a slow request");
    let lines = log.lines();
    assert!(lines.len() < 50 && lines.iter().any(|line| line["http.status_code"] == 404), "{lines:?}");
    assert_eq!(log.telemetry.causes().iter().map(|cause| cause.count).sum::<u64>(), 101);

    let mut quiet = TestLog::start("error");
    deliver(500);
    assert!(quiet.lines().is_empty());
    assert_eq!(quiet.telemetry.causes().len(), 1);
}
