//! Release 0.8.0 sends and reads some fields of responses only as gRPC headers.
//!
//! This module translates those that a cluster needs in the middle of an upgrade: to agree on the time, to choose a healthy
//! leader, to let a node join, to scale, and to recover from the right log. It goes when 0.8.0 is no longer the previous
//! release.

use std::str::FromStr;

use livedrop_proto::admin::{HelloResponse, Load, LogEnd, StatusResponse};
use livedrop_proto::join::LookResponse;
use tonic::Response;
use tonic::metadata::MetadataMap;

const CLOCK: &str = "livedrop-clock";
const KEPT: &str = "livedrop-kept";
const LOAD: &str = "livedrop-load";
const LOG_END: &str = "livedrop-log-end";
const STALLS: &str = "livedrop-stalls";
const STATE_VERSION: &str = "livedrop-state-version";
const SYMPTOM: &str = "livedrop-symptom";
const SYNCED: &str = "livedrop-synced";
const UNREACHED: &str = "livedrop-unreached";

pub(super) trait FieldsInHeaders {
    fn write_headers(&self, headers: &mut MetadataMap);

    /// Fills in the fields, unless the sender has.
    fn read_headers(&mut self, headers: &MetadataMap);
}

/// A response that nodes of both releases can read.
pub(super) fn response<M: FieldsInHeaders>(message: M) -> Response<M> {
    let mut headers = MetadataMap::new();
    message.write_headers(&mut headers);
    Response::from_parts(headers, message, tonic::Extensions::default())
}

/// The message of a response from a node of either release.
pub(super) fn message<M: FieldsInHeaders>(response: Response<M>) -> M {
    let (headers, mut message, _) = response.into_parts();
    message.read_headers(&headers);
    message
}

impl FieldsInHeaders for StatusResponse {
    fn write_headers(&self, headers: &mut MetadataMap) {
        write(headers, CLOCK, self.clock_ms);
        write(headers, SYNCED, self.synced_index);
        write(headers, STATE_VERSION, self.active_state_version);
        write(headers, UNREACHED, &self.unreached);
        write(headers, STALLS, Some(&self.stalls).filter(|stalls| !stalls.is_empty()));
        write(headers, SYMPTOM, &self.symptoms);
        write(headers, LOAD, self.load.map(format_load));
    }

    fn read_headers(&mut self, headers: &MetadataMap) {
        if self.clock_ms.is_some() {
            return;
        }
        self.clock_ms = read(headers, CLOCK).next();
        self.synced_index = read(headers, SYNCED).next();
        self.active_state_version = read(headers, STATE_VERSION).next();
        self.unreached = read(headers, UNREACHED).collect();
        self.stalls = read(headers, STALLS).next().unwrap_or_default();
        self.symptoms = read(headers, SYMPTOM).collect();
        self.load = read(headers, LOAD).find_map(|text: String| parse_load(&text));
    }
}

impl FieldsInHeaders for HelloResponse {
    fn write_headers(&self, headers: &mut MetadataMap) {
        let format = |end: LogEnd| format!("{}/{}", end.term, end.index);
        write(headers, LOG_END, self.log_end.map(format));
        write(headers, KEPT, self.kept.map(format));
    }

    fn read_headers(&mut self, headers: &MetadataMap) {
        let log_end = |name| read(headers, name).find_map(|text: String| parse_log_end(&text));
        self.log_end = self.log_end.or_else(|| log_end(LOG_END));
        self.kept = self.kept.or_else(|| log_end(KEPT));
    }
}

impl FieldsInHeaders for LookResponse {
    fn write_headers(&self, headers: &mut MetadataMap) {
        write(headers, STATE_VERSION, self.active_state_version);
    }

    fn read_headers(&mut self, headers: &MetadataMap) {
        self.active_state_version = self.active_state_version.or_else(|| read(headers, STATE_VERSION).next());
    }
}

fn write(headers: &mut MetadataMap, name: &'static str, values: impl IntoIterator<Item: ToString>) {
    for value in values {
        headers.append(name, value.to_string().parse().expect("numbers and names are visible ASCII"));
    }
}

fn read<T: FromStr>(headers: &MetadataMap, name: &'static str) -> impl Iterator<Item = T> {
    headers.get_all(name).into_iter().filter_map(|value| value.to_str().ok()?.parse().ok())
}

fn format_load(load: Load) -> String {
    format!("{},{},{},{}", load.streams, load.capacity, load.visitors, u8::from(load.is_ready))
}

fn parse_load(text: &str) -> Option<Load> {
    let mut numbers = text.split(',');
    let mut next = || numbers.next()?.parse::<u64>().ok();
    Some(Load { streams: next()?, capacity: next()?, visitors: next()?, is_ready: next()? == 1 })
}

fn parse_log_end(text: &str) -> Option<LogEnd> {
    let (term, index) = text.split_once('/')?;
    Some(LogEnd { term: term.parse().ok()?, index: index.parse().ok()? })
}

#[cfg(test)]
mod tests {
    use std::fmt::Debug;

    use super::*;

    /// `headers` are those that 0.8.0 has in place of the fields.
    #[track_caller]
    fn assert_translated<M>(fields: M, headers: &[(&'static str, &str)])
    where
        M: FieldsInHeaders + Clone + Debug + Default + PartialEq,
    {
        let mut older = Response::new(M::default());
        for (name, value) in headers {
            older.metadata_mut().append(*name, value.parse().unwrap());
        }

        let sent = response(fields.clone());
        assert_eq!(sent.metadata().clone().into_headers(), older.metadata().clone().into_headers());
        assert_eq!(message(sent), fields);
        assert_eq!(message(older), fields);
    }

    #[test]
    fn a_status_is_translated_in_both_directions() {
        let status = StatusResponse {
            clock_ms: Some(1_700),
            synced_index: Some(90),
            active_state_version: Some(9),
            unreached: vec![2, 3],
            stalls: "most".to_owned(),
            symptoms: vec!["one".to_owned(), "another".to_owned()],
            load: Some(Load { streams: 1, capacity: 20, visitors: 300, is_ready: true }),
            ..StatusResponse::default()
        };
        let headers = [
            ("livedrop-clock", "1700"),
            ("livedrop-synced", "90"),
            ("livedrop-state-version", "9"),
            ("livedrop-unreached", "2"),
            ("livedrop-unreached", "3"),
            ("livedrop-stalls", "most"),
            ("livedrop-symptom", "one"),
            ("livedrop-symptom", "another"),
            ("livedrop-load", "1,20,300,1"),
        ];
        assert_translated(status, &headers);
        assert_translated(StatusResponse::default(), &[]);
    }

    #[test]
    fn a_hello_and_an_invitation_are_translated_in_both_directions() {
        let hello = HelloResponse {
            log_end: Some(LogEnd { term: 4, index: 70 }),
            kept: Some(LogEnd { term: 3, index: 50 }),
            ..HelloResponse::default()
        };
        assert_translated(hello, &[("livedrop-log-end", "4/70"), ("livedrop-kept", "3/50")]);

        let invitation = LookResponse { active_state_version: Some(9), ..LookResponse::default() };
        assert_translated(invitation, &[("livedrop-state-version", "9")]);
    }
}
