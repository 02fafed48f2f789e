//! An entry of `ports`.
//!
//! The short form is parsed as in docker/go-connections (`nat.ParsePortSpec`), the long one as in compose-go
//! (`transform/ports.go`, `types/types.go`).

use std::net::{IpAddr, Ipv4Addr};

use super::scalar;
use super::values::InterpolatedFile;
use crate::container::{LongPort, PortMapping, PortRange};
use crate::text::{HOLE, Text};
use crate::yaml::{NodeId, ScalarType};

/// A range longer than this stays one entry, although Compose makes one entry for each port.
const EXPANDED: u16 = 64;

/// The result of parsing one entry of `ports`.
pub(super) enum ParsedPort {
    /// These ports. The second part is true if the long form has the host port as a number: such an entry never
    /// equals one that has it as a string.
    Ports(Vec<PortMapping>, bool),
    /// Unclear, because part of it is unknown.
    Unknown,
    /// Compose rejects it, for this reason.
    Refused(String),
}

/// The entry at `item`, in either form.
pub(super) fn entry(values: &InterpolatedFile, item: NodeId) -> ParsedPort {
    if values.tree().is_mapping(item) {
        if values.is_template(item) {
            return ParsedPort::Unknown;
        }
        return long(values, item);
    }
    let Some(text) = values.text(item) else {
        return ParsedPort::Refused("a port cannot be a list".to_owned());
    };
    match values.plain(item) {
        Some(ScalarType::String | ScalarType::Integer) => short(&text),
        Some(ScalarType::Null) => ParsedPort::Refused("a port cannot be empty".to_owned()),
        _ => ParsedPort::Refused(format!("`{text}` is not a port")),
    }
}

/// The ports of an entry in short form, which `docker run -p` also takes. `None` if it is not valid or not known.
pub fn ports(text: &Text) -> Option<Vec<PortMapping>> {
    match short(text) {
        ParsedPort::Ports(ports, _) => Some(ports),
        ParsedPort::Unknown | ParsedPort::Refused(_) => None,
    }
}

/// `[[host_ip:][published]:]target[/protocol]`
fn short(text: &Text) -> ParsedPort {
    let whole = text.slice();
    let refused = |what: &str, part: &str| ParsedPort::Refused(format!("`{part}` {what}"));
    if whole.is_all_hole() {
        return ParsedPort::Unknown;
    }
    let (front, target) = whole.rsplit_once(b':').unwrap_or((whole.range(0..0), whole));
    let (host, published) = match front.rsplit_once(b':') {
        Some((host, published)) => (Some(host), published),
        None => (None, front),
    };
    let (target, protocol) = match target.split_once(b'/') {
        Some((target, rest)) => (target, rest.split(b'/').next().unwrap_or(rest)),
        None => (target, target.range(0..0)),
    };
    if target.has_hole() || protocol.has_hole() {
        return ParsedPort::Unknown;
    }
    let protocol = match protocol.as_str() {
        "" => "tcp".to_owned(),
        name => name.to_ascii_lowercase(),
    };
    if target.is_empty() {
        return refused("has no container port", whole.as_str());
    }
    if !matches!(protocol.as_str(), "tcp" | "udp" | "sctp") {
        return refused("is not a valid protocol", &protocol);
    }
    let Some(target_range) = range(target.as_str()) else {
        return refused("is not a valid container port", target.as_str());
    };
    if target_range.start == 0 {
        return refused("is not a valid container port", target.as_str());
    }
    let (host_ip, host_ip_unknown) = match host {
        None => (None, false),
        Some(host) if host.has_hole() => (None, true),
        Some(host) if host.is_empty() => (None, false),
        Some(host) => match address(host.as_str()) {
            Some(ip) => (Some(ip.to_owned()), false),
            None => return refused("is not an IP address", host.as_str()),
        },
    };
    let (published_range, published_unknown) = match published {
        p if p.has_hole() => (None, true),
        p if p.is_empty() => (None, false),
        p => match range(p.as_str()) {
            Some(range) => (Some(range), false),
            None => return refused("is not a valid host port", p.as_str()),
        },
    };
    let (targets, hosts) = (width(target_range), published_range.map(width));
    if targets > 0 && hosts.is_some_and(|h| h != targets) {
        let message = format!("the port ranges `{published}` and `{target}` differ in length");
        return ParsedPort::Refused(message);
    }
    let port = PortMapping {
        text: text.clone(),
        host_ip,
        host_ip_unknown,
        published: published_range,
        published_unknown,
        target: target_range,
        protocol,
        long: None,
    };
    ParsedPort::Ports(expand(port), false)
}

/// One port for each port of a container's range.
fn expand(port: PortMapping) -> Vec<PortMapping> {
    let width = width(port.target);
    if width == 0 || width > EXPANDED {
        return vec![port];
    }
    let one = |n: u16| PortRange { start: n, end: n };
    (0..=width)
        .map(|i| PortMapping {
            target: one(port.target.start.saturating_add(i)),
            published: port.published.map(|p| one(p.start.saturating_add(i))),
            ..port.clone()
        })
        .collect()
}

/// How many more ports a range has after the first.
fn width(range: PortRange) -> u16 {
    range.end.saturating_sub(range.start)
}

/// `range` as Compose writes it.
pub(super) fn range_text(range: PortRange) -> String {
    if range.start == range.end { range.start.to_string() } else { format!("{}-{}", range.start, range.end) }
}

/// A port or `first-last`: decimal digits only, leading zeros allowed (`nat.ParsePortRange`).
fn range(s: &str) -> Option<PortRange> {
    let port = |s: &str| s.bytes().all(|b| b.is_ascii_digit()).then(|| s.parse::<u16>().ok()).flatten();
    let mut parts = s.split('-');
    let start = port(parts.next()?)?;
    let end = parts.next().map_or(Some(start), port)?;
    (start <= end).then_some(PortRange { start, end })
}

/// An IP address; IPv6 addresses are in brackets (`net.SplitHostPort`).
fn address(s: &str) -> Option<&str> {
    match s.strip_prefix('[').and_then(|s| s.strip_suffix(']')) {
        Some(bare) => bare.parse::<IpAddr>().is_ok().then_some(bare),
        None => s.parse::<Ipv4Addr>().is_ok().then_some(s),
    }
}

/// `{target, published, host_ip, protocol, mode}`. Compose checks little of it.
fn long(values: &InterpolatedFile, item: NodeId) -> ParsedPort {
    let tree = values.tree();
    let text = |key: &str| {
        tree.get(item, key).filter(|e| !values.is_null(e.value)).and_then(|e| values.text(e.value))
    };
    let Some(target) = text("target") else {
        return ParsedPort::Refused("a port without `target`".to_owned());
    };

    let number = |text: &Text, plain: Option<ScalarType>| match plain {
        Some(ScalarType::Integer) => text.as_str().parse::<i64>().ok(),
        _ => scalar::atoi(text.as_str()),
    };
    let plain = tree.get(item, "target").and_then(|e| values.plain(e.value));
    let whole = values.whole(item);
    if target.slice().has_hole() {
        return ParsedPort::Unknown;
    }
    let Some(target) = number(&target, plain) else {
        return ParsedPort::Refused(format!("`{target}` is not a valid container port"));
    };
    // A number outside the range of ports is accepted here, and fails later in the engine.
    let port = u16::try_from(target).unwrap_or(0);

    let host = text("host_ip");
    let is_number =
        tree.get(item, "published").and_then(|e| values.plain(e.value)) == Some(ScalarType::Integer);
    let (mut published, mut published_unknown) = (None, false);
    if let Some(p) = text("published").filter(|p| !p.as_str().is_empty()) {
        published = range(p.as_str());
        published_unknown = published.is_none();
    }
    let protocol = text("protocol");
    if protocol.as_ref().is_some_and(|p| p.slice().has_hole()) {
        return ParsedPort::Unknown;
    }

    let host_ip_unknown = host.as_ref().is_some_and(|h| h.as_str().contains(HOLE));
    let host_ip = if host_ip_unknown { None } else { host.map(|h| h.as_str().to_owned()) };
    let port = PortMapping {
        text: whole,
        host_ip,
        host_ip_unknown,
        published,
        published_unknown,
        target: PortRange { start: port, end: port },
        long: Some(Box::new(LongPort { target, published: text("published"), mode: text("mode") })),
        protocol: protocol.map_or_else(|| "tcp".to_owned(), |p| p.as_str().to_owned()),
    };
    ParsedPort::Ports(vec![port], is_number)
}

/// The key that makes two entries the same when files are merged (compose-go `override/uncity.go`,
/// `portIndexer`). A missing host address counts as 0.0.0.0.
pub(super) fn key(port: &PortMapping, is_number: bool) -> String {
    let unknown = port.host_ip_unknown || port.published_unknown;
    let text = if unknown { port.text.as_str() } else { "" };
    let host = port.host_ip.as_deref().unwrap_or("0.0.0.0");
    let published = match &port.long {
        Some(long) => long.published.as_ref().map(|p| p.as_str().to_owned()),
        None => port.published.map(range_text),
    };
    // The long form is not checked, so the number may be too large for a port.
    let target = port.long.as_ref().map_or(i64::from(port.target.start), |long| long.target);
    let (published, last) = (published.as_deref().unwrap_or("-"), port.target.end);
    format!("{host}:{published}:{target}-{last}/{} {is_number} {text}", port.protocol)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileId, Span};
    use crate::text::ValueEncoding;

    fn shown(text: &Text) -> String {
        match short(text) {
            ParsedPort::Unknown => "unknown".to_owned(),
            ParsedPort::Refused(_) => "refused".to_owned(),
            ParsedPort::Ports(ports, _) => {
                let one = |p: &PortMapping| {
                    let range = |r: PortRange| {
                        if r.start == r.end { r.start.to_string() } else { format!("{}-{}", r.start, r.end) }
                    };
                    let host = if p.host_ip_unknown { "?" } else { p.host_ip.as_deref().unwrap_or("*") };
                    let published =
                        if p.published_unknown { "?".into() } else { p.published.map_or("*".into(), range) };
                    format!("{host} {published} {} {}", range(p.target), p.protocol)
                };
                ports.iter().map(one).collect::<Vec<_>>().join(", ")
            }
        }
    }

    fn text(s: &str) -> Text {
        Text::literal(s, Span::new(FileId(0), 0..s.len()), ValueEncoding::default())
    }

    #[test]
    fn reads_the_short_form() {
        for (input, want) in [
            ("9092", "* * 9092 tcp"),
            ("19092:9092/UDP", "* 19092 9092 udp"),
            ("127.0.0.1::9092", "127.0.0.1 * 9092 tcp"),
            ("[::1]:9092:9092", "::1 9092 9092 tcp"),
            ("9092-9093:9192-9193", "* 9092 9192 tcp, * 9093 9193 tcp"),
            ("9092-9094:9092", "* 9092-9094 9092 tcp"),
            ("1000-3000:1000-3000", "* 1000-3000 1000-3000 tcp"),
            (":9092", "* * 9092 tcp"),
            ("0:9092", "* 0 9092 tcp"),
            ("09:09", "* 9 9 tcp"),
            ("1/", "* * 1 tcp"),
            ("1:1/tcp/udp", "* 1 1 tcp"),
            ("\u{fdd0}:9092", "* ? 9092 tcp"),
            ("\u{fdd0}:19092:9092", "? 19092 9092 tcp"),
            ("19092:\u{fdd0}", "unknown"),
            ("\u{fdd0}", "unknown"),
        ] {
            assert_eq!(shown(&text(input)), want, "{input}");
        }
    }

    #[test]
    fn refuses_what_compose_refuses() {
        for input in [
            "::1:9092:9092",
            "9092-9094:9092-9093",
            "9092-:9092",
            "host:9092:9092",
            "99999:9092",
            "9092:0",
            "9092:abc",
            "9092:9092/foo",
            "",
            "9094-9092:9094-9092",
            "65536",
            " 9092:9092",
            "9092:9092 ",
            "9092:",
            "1.2.3.4:9092",
            "+1:1",
        ] {
            assert_eq!(shown(&text(input)), "refused", "{input:?}");
        }
    }
}
