//! Sends the metrics to a DogStatsD agent by UDP, every few seconds.
//!
//! The data is derived from the text of `/metrics`, so both always agree, and recording costs nothing extra. Counters
//! and histogram buckets are sent as their increase since the last time; lost datagrams are not resent. A histogram is
//! also sent as a distribution, from which Datadog computes percentiles over all nodes. Every line has the tags `node`
//! and `role`.
//!
//! `metrics-exporter-dogstatsd` cannot replace this. It sends no buckets, which the Datadog monitors query. Its tags and the
//! agent's address are fixed at the start, while the role and the address change. And it is a recorder, so it would miss
//! what `/metrics` collects only when it is read.

use std::collections::HashMap;
use std::fmt::Write as _;
use std::io;
use std::time::Duration;

use tokio::net::UdpSocket;
use tokio_util::sync::CancellationToken;

/// Largest datagram that is not fragmented on an ordinary network.
const DATAGRAM_BYTES: usize = 1_432;

/// Where and how often metrics are sent.
#[derive(Debug, Clone)]
pub struct Settings {
    /// host:port
    pub to: String,
    pub every: Duration,
    pub node_id: u64,
}

/// Runs until `stop`. `text` returns the metrics in Prometheus' format, `role` the current role of this node.
pub async fn run(
    settings: Settings,
    text: impl Fn() -> String,
    role: impl Fn() -> &'static str,
    stop: CancellationToken,
) {
    metrics::describe_counter!("livedrop_statsd_datagrams_total", "Datagrams with metrics, by whether they were sent.");
    let sent = metrics::counter!("livedrop_statsd_datagrams_total", "result" => "sent");
    let failed = metrics::counter!("livedrop_statsd_datagrams_total", "result" => "failed");
    let mut interval = crate::clock::interval(settings.every);
    let (mut previous, mut healthy) = (HashMap::new(), true);
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        let tags = format!("node:{},role:{}", settings.node_id, role());
        let datagrams = pack_datagrams(&format_lines(&text(), &tags, &mut previous));
        let count = datagrams.len() as u64;
        match send(&settings.to, datagrams).await {
            Ok(()) => {
                healthy = true;
                sent.increment(count);
            }
            Err(error) => {
                failed.increment(count);
                if std::mem::take(&mut healthy) {
                    tracing::warn!(%error, to = settings.to, "metrics cannot be sent to the DogStatsD agent");
                }
            }
        }
    }
}

/// Resolved each time, because the agent's address may change.
async fn send(to: &str, datagrams: Vec<String>) -> io::Result<()> {
    let no_address = || io::Error::other("the host name has no address");
    let address = tokio::net::lookup_host(to).await?.next().ok_or_else(no_address)?;
    let from = if address.is_ipv4() { "0.0.0.0:0" } else { "[::]:0" };
    let socket = UdpSocket::bind(from).await?;
    for datagram in datagrams {
        socket.send_to(datagram.as_bytes(), address).await?;
    }
    Ok(())
}

/// One line per value to send; `previous` holds the previous values of the counters.
fn format_lines(text: &str, tags: &str, previous: &mut HashMap<String, f64>) -> Vec<String> {
    let (mut kind, mut lines) = ("", Vec::new());
    // The upper bound of the previous bucket, and its cumulative increase.
    let mut below = (0.0, 0.0);
    // These are sent only if a higher bucket has grown. A monitor of the share of slow values needs their zeros, or it
    // would have no data just when all values are slow.
    let mut empty_buckets = Vec::new();
    for line in text.lines() {
        if let Some(type_line) = line.strip_prefix("# TYPE ") {
            kind = type_line.rsplit(' ').next().unwrap_or_default();
        }
        let Some((series, value)) = line.rsplit_once(' ').filter(|_| !line.starts_with('#')) else { continue };
        let Some(value) = value.parse::<f64>().ok().filter(|value| value.is_finite()) else { continue };
        let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
        let (value, code) = match kind {
            "gauge" => (value, 'g'),
            _ => (value - previous.insert(series.to_owned(), value).unwrap_or(0.0), 'c'),
        };
        let histogram = name.strip_suffix("_bucket").filter(|_| kind == "histogram");
        if code == 'c' && value <= 0.0 && histogram.is_none() {
            continue;
        }
        let labels = parse_labels(labels.trim_end_matches('}'));
        if let Some(histogram) = histogram {
            let bound =
                labels.iter().find(|(label, _)| *label == "le").and_then(|(_, bound)| bound.parse::<f64>().ok());
            let Some(bound) = bound else { continue };
            if bound <= below.0 {
                below = (0.0, 0.0);
                empty_buckets.clear();
            }
            if value > 0.0 {
                lines.append(&mut empty_buckets);
            } else {
                empty_buckets.push(format!("{name}:0|c|#{}", format_tags(tags, &labels)));
            }
            if let Some(class) = distribution_sample((below.0, bound), value - below.1) {
                let own = labels.iter().filter(|(label, _)| *label != "le");
                lines.push(format!("{histogram}:{class}|#{}", format_tags(tags, own)));
            }
            below = (bound, value);
            // The bucket without a bound equals the count, which is sent as well.
            if value <= 0.0 || bound.is_infinite() {
                continue;
            }
        }
        lines.push(format!("{name}:{value}|{code}|#{}", format_tags(tags, &labels)));
    }
    lines
}

/// The new values of a histogram bucket as a distribution; `None` without any. They are placed in the middle of the
/// bucket, or at its lower bound if it is unbounded, so percentiles fall into the right bucket.
fn distribution_sample((low, high): (f64, f64), grown: f64) -> Option<String> {
    let (count, value) = (grown.round(), if high.is_finite() { (low + high) / 2.0 } else { low });
    // A sample rate lets one line represent all values. The agent truncates 1 / rate to a whole number, hence the small
    // addition.
    let rate = if count > 1.0 { format!("|@{}", 1.0 / (count + 0.001)) } else { String::new() };
    (count > 0.0).then(|| format!("{value}|d{rate}"))
}

fn format_tags<'a>(tags: &str, labels: impl IntoIterator<Item = &'a (&'a str, String)>) -> String {
    let mut tagged = tags.to_owned();
    for (label, of) in labels {
        let _infallible = write!(tagged, ",{label}:{of}");
    }
    tagged
}

/// Parses `name="value",…` and replaces characters that would end a tag or a line.
fn parse_labels(mut text: &str) -> Vec<(&str, String)> {
    let mut labels = Vec::new();
    while let Some((name, rest)) = text.split_once("=\"") {
        let (mut value, mut escaped, mut end) = (String::new(), false, rest.len());
        for (at, letter) in rest.char_indices() {
            match letter {
                '"' if !escaped => {
                    end = at + 1;
                    break;
                }
                '\\' if !escaped => escaped = true,
                ',' | '|' | '#' => value.push('_'),
                _ => {
                    escaped = false;
                    value.push(if letter.is_whitespace() { '_' } else { letter });
                }
            }
        }
        labels.push((name.trim_start_matches(','), value));
        text = &rest[end..];
    }
    labels
}

/// Packs as many lines into each datagram as fit.
fn pack_datagrams(lines: &[String]) -> Vec<String> {
    let mut datagrams: Vec<String> = Vec::new();
    for line in lines {
        match datagrams.last_mut().filter(|last| last.len() + 1 + line.len() <= DATAGRAM_BYTES) {
            Some(last) => {
                last.push('\n');
                last.push_str(line);
            }
            None => datagrams.push(line.clone()),
        }
    }
    datagrams
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# HELP livedrop_a_total Counts.\n# TYPE livedrop_a_total counter\n\
        livedrop_a_total{route=\"/v1/orders/{id}\",status=\"2xx\"} 5\nlivedrop_a_total{route=\"x\\\"y, z\"} 0\n\
        # TYPE livedrop_b gauge\nlivedrop_b 0.25\n# TYPE livedrop_c_seconds histogram\n\
        livedrop_c_seconds_bucket{le=\"0.1\"} 2\nlivedrop_c_seconds_bucket{le=\"+Inf\"} 3\n\
        livedrop_c_seconds_sum 1.5\nlivedrop_c_seconds_count 3\n";

    #[test]
    fn counters_are_sent_as_increments_and_gauges_as_values() {
        let mut previous = HashMap::new();
        let first = format_lines(TEXT, "node:1,role:leader", &mut previous);
        let tags = "#node:1,role:leader";
        assert_eq!(
            first,
            [
                format!("livedrop_a_total:5|c|{tags},route:/v1/orders/{{id}},status:2xx"),
                format!("livedrop_b:0.25|g|{tags}"),
                format!("livedrop_c_seconds:0.05|d|@{}|{tags}", 1.0 / 2.001),
                format!("livedrop_c_seconds_bucket:2|c|{tags},le:0.1"),
                format!("livedrop_c_seconds:0.1|d|{tags}"),
                format!("livedrop_c_seconds_sum:1.5|c|{tags}"),
                format!("livedrop_c_seconds_count:3|c|{tags}"),
            ]
        );
        let second = format_lines(&TEXT.replace("} 5", "} 7"), "node:1,role:follower", &mut previous);
        assert_eq!(
            second,
            [
                "livedrop_a_total:2|c|#node:1,role:follower,route:/v1/orders/{id},status:2xx",
                "livedrop_b:0.25|g|#node:1,role:follower"
            ]
        );
    }

    #[test]
    fn a_histogram_is_sent_as_a_distribution_of_its_new_values() {
        let text = |route: &str, counts: [u32; 4]| {
            let [one, two, three, all] = counts;
            format!(
                "d_seconds_bucket{{route=\"{route}\",le=\"0.2\"}} {one}\nd_seconds_bucket{{route=\"{route}\",le=\"0.5\"}} {two}\n\
                 d_seconds_bucket{{route=\"{route}\",le=\"1\"}} {three}\nd_seconds_bucket{{route=\"{route}\",le=\"+Inf\"}} {all}\n"
            )
        };
        let both = |a, b| format!("# TYPE d_seconds histogram\n{}{}", text("/a", a), text("/b", b));
        let mut previous = HashMap::new();
        format_lines(&both([10, 20, 20, 20], [5, 5, 5, 5]), "node:1", &mut previous);
        let then = format_lines(&both([10, 117, 117, 118], [5, 5, 6, 6]), "node:1", &mut previous);
        let values: Vec<_> = then.iter().filter(|line| line.contains("|d")).map(|line| parse_sample(line)).collect();
        assert_eq!(values, [("/a", 0.35, 97), ("/a", 1.0, 1), ("/b", 0.75, 1)]);
    }

    #[test]
    fn an_empty_bucket_is_sent_only_with_slower_values() {
        let text = "# TYPE d_seconds histogram\n\
            d_seconds_bucket{route=\"/idle\",le=\"0.5\"} 0\nd_seconds_bucket{route=\"/idle\",le=\"+Inf\"} 0\n\
            d_seconds_bucket{route=\"/slow\",le=\"0.5\"} 0\nd_seconds_bucket{route=\"/slow\",le=\"+Inf\"} 4\n";
        let mut lines = format_lines(text, "node:1", &mut HashMap::new());
        lines.retain(|line| line.contains("|c|"));
        assert_eq!(lines, ["d_seconds_bucket:0|c|#node:1,route:/slow,le:0.5"]);
    }

    /// The route, the value, and how often an agent counts it.
    fn parse_sample(line: &str) -> (&str, f64, u64) {
        let (value, rest) =
            line.strip_prefix("d_seconds:").and_then(|rest| rest.split_once("|d|")).expect("a distribution sample");
        let rate: f64 = rest.strip_prefix('@').map_or(1.0, |rest| rest.split('|').next().unwrap().parse().unwrap());
        (rest.rsplit("route:").next().unwrap(), value.parse().unwrap(), (1.0 / rate) as u64)
    }

    #[test]
    fn the_sample_rate_yields_the_exact_count() {
        for count in 2..100_000_u32 {
            let sent = distribution_sample((0.0, 1.0), f64::from(count)).expect("there are samples");
            let rate: f64 = sent.rsplit('@').next().unwrap().parse().unwrap();
            assert_eq!((1.0 / rate) as u32, count, "{sent}");
        }
    }

    #[test]
    fn special_characters_in_tags_are_replaced() {
        assert_eq!(parse_labels("a=\"x\\\"y, z\",b=\"1|2\""), [("a", "x\"y__z".to_owned()), ("b", "1_2".to_owned())]);
    }

    #[test]
    fn datagrams_stay_below_the_size_limit() {
        let lines: Vec<String> = (0..200).map(|n| format!("livedrop_some_metric_total:{n}|c|#node:1")).collect();
        let datagrams = pack_datagrams(&lines);
        assert!(datagrams.len() > 1 && datagrams.iter().all(|datagram| datagram.len() <= DATAGRAM_BYTES));
        assert_eq!(datagrams.join("\n"), lines.join("\n"));
    }

    #[tokio::test]
    async fn an_agent_receives_the_metrics() {
        let agent = UdpSocket::bind("127.0.0.1:0").await.expect("a port is free");
        let to = agent.local_addr().expect("the socket is bound").to_string();
        let settings = Settings { to, every: Duration::from_millis(5), node_id: 3 };
        let stop = CancellationToken::new();
        let sending = tokio::spawn(run(settings, || TEXT.to_owned(), || "follower", stop.clone()));
        let mut datagram = [0; DATAGRAM_BYTES];
        let (bytes, _) = agent.recv_from(&mut datagram).await.expect("a datagram arrives");
        let text = std::str::from_utf8(&datagram[..bytes]).expect("the datagram is UTF-8");
        assert!(text.lines().any(|line| line == "livedrop_b:0.25|g|#node:3,role:follower"), "{text}");
        stop.cancel();
        sending.await.expect("the task ends after it was stopped");
    }
}
