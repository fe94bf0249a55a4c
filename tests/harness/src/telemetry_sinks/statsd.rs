//! A StatsD agent that receives and parses DogStatsD datagrams.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context, Result, bail, ensure};
use tokio::net::UdpSocket;
use tokio::task::JoinHandle;

/// A metric with its name, type and tags.
#[derive(Debug, Clone, PartialEq)]
pub struct StatsdMetric {
    pub name: String,
    pub value: f64,
    /// `c`, `g` or `d`.
    pub kind: char,
    pub tags: BTreeMap<String, String>,
}

#[derive(Debug, Default)]
struct Received {
    lines: Vec<StatsdMetric>,
    /// The first parse error.
    error: Option<String>,
}

/// Receives until it is dropped.
pub struct StatsdAgent {
    received: Arc<Mutex<Received>>,
    address: String,
    task: JoinHandle<()>,
}

impl StatsdAgent {
    pub async fn start() -> Result<Self> {
        let socket = UdpSocket::bind("127.0.0.1:0").await.context("listening for metrics")?;
        let (heard, address) = (Arc::<Mutex<Received>>::default(), socket.local_addr()?.to_string());
        let kept = heard.clone();
        let listening = tokio::spawn(async move {
            let mut datagram = vec![0; 65_536];
            while let Ok(bytes) = socket.recv(&mut datagram).await {
                let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
                for line in String::from_utf8_lossy(&datagram[..bytes]).split('\n') {
                    match parse_metric(line) {
                        Ok(line) => kept.lines.push(line),
                        Err(why) => kept.error = kept.error.take().or(Some(format!("{line}: {why}"))),
                    }
                }
            }
        });
        Ok(StatsdAgent { received: heard, address, task: listening })
    }

    /// The value for `[telemetry] dogstatsd`.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// All received metrics. Fails if one was malformed.
    pub fn metrics(&self) -> Result<Vec<StatsdMetric>> {
        let heard = self.received.lock().unwrap_or_else(PoisonError::into_inner);
        match &heard.error {
            Some(wrong) => bail!("a metric is malformed: {wrong}"),
            None => Ok(heard.lines.clone()),
        }
    }
}

impl Drop for StatsdAgent {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// `name:value|type|@rate|#tag:value,…`; the rate is usually omitted.
fn parse_metric(line: &str) -> Result<StatsdMetric> {
    let (name, rest) = line.split_once(':').context("no colon after the name")?;
    ensure!(
        name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.".contains(&byte)),
        "the name has invalid characters"
    );
    ensure!(name.starts_with(|letter: char| letter.is_ascii_alphabetic()), "the name does not begin with a letter");
    let mut parts: Vec<&str> = rest.split('|').collect();
    if let Some(rate) = parts.get(2).and_then(|part| part.strip_prefix('@')) {
        let rate: f64 = rate.parse().with_context(|| format!("{rate} is not a valid rate"))?;
        ensure!(rate > 0.0 && rate <= 1.0, "the rate {rate}");
        parts.remove(2);
    }
    let [value, kind, tags] = parts[..] else { bail!("{} parts instead of three", parts.len()) };
    let value: f64 = value.parse().with_context(|| format!("{value} is not a number"))?;
    ensure!(value.is_finite(), "{value} is not a number");
    let kind = match kind {
        "c" => 'c',
        "g" => 'g',
        "d" => 'd',
        other => bail!("the type {other}"),
    };
    let tags = tags.strip_prefix('#').context("no tags")?;
    let tag = |tag: &str| {
        let (name, value) = tag.split_once(':').with_context(|| format!("the tag {tag} has no value"))?;
        ensure!(!name.is_empty() && !value.contains(char::is_whitespace), "the tag {tag}");
        Ok((name.to_owned(), value.to_owned()))
    };
    let tags = tags.split(',').map(tag).collect::<Result<_>>()?;
    Ok(StatsdMetric { name: name.to_owned(), value, kind, tags })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_lines_are_parsed_and_others_are_rejected() {
        let line = parse_metric("livedrop_http_requests_total:3|c|#node:1,role:leader,route:/v1/orders/{id}").unwrap();
        assert_eq!((line.value, line.kind, line.tags["route"].as_str()), (3.0, 'c', "/v1/orders/{id}"));
        assert_eq!(parse_metric("a:0.35|d|@0.25|#b:1").unwrap().kind, 'd');
        for wrong in [
            "",
            "a:1|c",
            "a:x|c|#b:1",
            "a:1|x|#b:1",
            "a b:1|c|#b:1",
            "a:1|c|#b",
            "a:1|c|#b:1|@0.5",
            "a:1|d|@2|#b:1",
            "a:NaN|g|#b:1",
        ] {
            assert!(parse_metric(wrong).is_err(), "{wrong}");
        }
    }
}
