//! Parses one entry of a service's `ports`, and computes the key by which entries are merged.
//!
//! The short form is parsed as in docker/go-connections (`nat.ParsePortSpec`), and the long form as in compose-go
//! (`transform/ports.go`, `types/types.go`).

use std::net::{IpAddr, Ipv4Addr};

use super::scalar;
use super::values::InterpolatedFile;
use crate::container::{LongPort, PortMapping, PortRange};
use crate::text::{HOLE, Slice, Text};
use crate::yaml::{NodeId, ScalarType};

/// A range with more ports than this stays one mapping, although Compose makes one for each port.
const MAX_EXPANDED_PORTS: usize = 65;

/// The result of parsing one entry of `ports`.
pub(super) enum ParsedPort {
    /// The entry is valid.
    Ports {
        mappings: Vec<PortMapping>,
        /// Whether the entry is a long form with a number for `published`. For Compose, `published: 9092` and
        /// `published: "9092"` are different ports.
        published_is_number: bool,
    },
    /// The container port or the protocol is unknown.
    Unknown,
    /// Compose rejects the entry with this message.
    Refused(String),
}

/// Parses an entry of `ports`, in the short or the long form.
pub(super) fn parse_port_entry(values: &InterpolatedFile, item: NodeId) -> ParsedPort {
    if values.tree().is_mapping(item) {
        if values.is_template(item) {
            return ParsedPort::Unknown;
        }
        return parse_long_form(values, item);
    }

    let Some(text) = values.text(item) else {
        return ParsedPort::Refused("a port cannot be a list".to_owned());
    };
    match values.scalar_type(item) {
        Some(ScalarType::String | ScalarType::Integer) => parse_short_form(&text),
        Some(ScalarType::Null) => ParsedPort::Refused("a port cannot be empty".to_owned()),
        _ => ParsedPort::Refused(format!("`{text}` is not a port")),
    }
}

/// Parses ports in the short form, which `docker run -p` also takes. Returns `None` if they are invalid or unknown.
pub fn parse_short_ports(text: &Text) -> Option<Vec<PortMapping>> {
    match parse_short_form(text) {
        ParsedPort::Ports { mappings, .. } => Some(mappings),
        ParsedPort::Unknown | ParsedPort::Refused(_) => None,
    }
}

/// Parses `[[host_ip:][published]:]target[/protocol]`.
fn parse_short_form(text: &Text) -> ParsedPort {
    if text.slice().is_all_hole() {
        return ParsedPort::Unknown;
    }
    let parts = ShortForm::split(text.slice());
    if parts.target.has_hole() || parts.protocol.has_hole() {
        return ParsedPort::Unknown;
    }
    match parts.to_mapping(text) {
        Ok(mapping) => ParsedPort::Ports { mappings: expand_range(mapping), published_is_number: false },
        Err(message) => ParsedPort::Refused(message),
    }
}

/// The parts of a short form. A missing part is empty.
struct ShortForm<'t> {
    host_ip: Slice<'t>,
    published: Slice<'t>,
    target: Slice<'t>,
    protocol: Slice<'t>,
}

impl<'t> ShortForm<'t> {
    fn split(spec: Slice<'t>) -> ShortForm<'t> {
        let empty = spec.range(0..0);
        let (host_side, container_side) = spec.rsplit_once(b':').unwrap_or((empty, spec));
        let (host_ip, published) = host_side.rsplit_once(b':').unwrap_or((empty, host_side));
        let (target, protocols) = container_side.split_once(b'/').unwrap_or((container_side, empty));
        // Docker reads `9092/tcp/udp` as `9092/tcp`.
        let protocol = protocols.split(b'/').next().unwrap_or(protocols);
        ShortForm { host_ip, published, target, protocol }
    }

    /// Validates the parts. `text` is the whole entry.
    fn to_mapping(&self, text: &Text) -> Result<PortMapping, String> {
        if self.target.is_empty() {
            return Err(format!("`{}` has no container port", text.as_str()));
        }
        let protocol = self.parse_protocol()?;
        let Some(target) = parse_range(self.target.as_str()).filter(|range| range.start != 0) else {
            return Err(format!("`{}` is not a valid container port", self.target.as_str()));
        };
        let host_ip = self.parse_host_ip()?;
        let published = self.parse_published()?;

        // `9092-9094:9092` is allowed, and publishes the container port on any one of the host ports.
        if target.count() > 1 && published.is_some_and(|published| published.count() != target.count()) {
            return Err(format!(
                "the port ranges `{}` and `{}` differ in length",
                self.published, self.target
            ));
        }
        Ok(PortMapping {
            text: text.clone(),
            host_ip,
            host_ip_unknown: self.host_ip.has_hole(),
            published,
            published_unknown: self.published.has_hole(),
            target,
            protocol,
            long_form: None,
        })
    }

    fn parse_protocol(&self) -> Result<String, String> {
        let protocol = match self.protocol.as_str() {
            "" => "tcp".to_owned(),
            name => name.to_ascii_lowercase(),
        };
        if !matches!(protocol.as_str(), "tcp" | "udp" | "sctp") {
            return Err(format!("`{protocol}` is not a valid protocol"));
        }
        Ok(protocol)
    }

    /// Returns the host's address, or `None` if it is missing or unknown.
    fn parse_host_ip(&self) -> Result<Option<String>, String> {
        if self.host_ip.has_hole() || self.host_ip.is_empty() {
            return Ok(None);
        }
        match parse_ip_address(self.host_ip.as_str()) {
            Some(address) => Ok(Some(address.to_owned())),
            None => Err(format!("`{}` is not an IP address", self.host_ip.as_str())),
        }
    }

    /// Returns the host's ports, or `None` if they are missing or unknown.
    fn parse_published(&self) -> Result<Option<PortRange>, String> {
        if self.published.has_hole() || self.published.is_empty() {
            return Ok(None);
        }
        match parse_range(self.published.as_str()) {
            Some(range) => Ok(Some(range)),
            None => Err(format!("`{}` is not a valid host port", self.published.as_str())),
        }
    }
}

/// Returns one mapping for each container port of `mapping`, unless there are more than [`MAX_EXPANDED_PORTS`].
fn expand_range(mapping: PortMapping) -> Vec<PortMapping> {
    let count = mapping.target.count();
    if count == 1 || count > MAX_EXPANDED_PORTS {
        return vec![mapping];
    }

    let last_offset = mapping.target.end.saturating_sub(mapping.target.start);
    (0..=last_offset)
        .map(|offset| PortMapping {
            target: single_port(mapping.target.start.saturating_add(offset)),
            published: mapping.published.map(|range| single_port(range.start.saturating_add(offset))),
            ..mapping.clone()
        })
        .collect()
}

fn single_port(port: u16) -> PortRange {
    PortRange { start: port, end: port }
}

/// Formats `range` as Compose does: `9092` or `9092-9094`.
pub(super) fn format_range(range: PortRange) -> String {
    if range.start == range.end { range.start.to_string() } else { format!("{}-{}", range.start, range.end) }
}

/// Parses `9092` or `9092-9094`, and ignores anything after a second `-` (`nat.ParsePortRange`).
fn parse_range(text: &str) -> Option<PortRange> {
    let mut parts = text.split('-');
    let start = parse_port_number(parts.next()?)?;
    let end = parts.next().map_or(Some(start), parse_port_number)?;
    if start <= end { Some(PortRange { start, end }) } else { None }
}

/// Parses decimal digits. Leading zeros are allowed, but a `+` is not.
fn parse_port_number(text: &str) -> Option<u16> {
    if text.bytes().all(|byte| byte.is_ascii_digit()) { text.parse().ok() } else { None }
}

/// Returns the IP address in `text`, without brackets. An IPv6 address must be in brackets (`net.SplitHostPort`).
fn parse_ip_address(text: &str) -> Option<&str> {
    match text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        Some(address) if address.parse::<IpAddr>().is_ok() => Some(address),
        None if text.parse::<Ipv4Addr>().is_ok() => Some(text),
        _ => None,
    }
}

/// Parses a mapping with `target`, `published`, `host_ip`, `protocol` and `mode`. Compose only checks `target` at this point.
fn parse_long_form(values: &InterpolatedFile, item: NodeId) -> ParsedPort {
    let node_of = |key: &str| values.tree().get(item, key).map(|entry| entry.value);
    let text_of =
        |key: &str| node_of(key).filter(|node| !values.is_null(*node)).and_then(|node| values.text(node));
    let is_integer =
        |key: &str| node_of(key).and_then(|node| values.scalar_type(node)) == Some(ScalarType::Integer);

    let Some(target_text) = text_of("target") else {
        return ParsedPort::Refused("a port without `target`".to_owned());
    };
    if target_text.slice().has_hole() {
        return ParsedPort::Unknown;
    }
    let target = if is_integer("target") {
        target_text.as_str().parse().ok()
    } else {
        scalar::parse_decimal(target_text.as_str())
    };
    let Some(target) = target else {
        return ParsedPort::Refused(format!("`{target_text}` is not a valid container port"));
    };

    let protocol = text_of("protocol");
    if protocol.as_ref().is_some_and(|protocol| protocol.slice().has_hole()) {
        return ParsedPort::Unknown;
    }

    let host_ip = text_of("host_ip");
    let host_ip_unknown = host_ip.as_ref().is_some_and(|address| address.as_str().contains(HOLE));
    let published_text = text_of("published");
    let written_range = published_text.as_ref().map(Text::as_str).filter(|range| !range.is_empty());
    let published = written_range.and_then(parse_range);

    let mapping = PortMapping {
        text: values.source_text(item),
        host_ip: if host_ip_unknown { None } else { host_ip.map(|address| address.as_str().to_owned()) },
        host_ip_unknown,
        published,
        published_unknown: written_range.is_some() && published.is_none(),
        // Compose accepts `target: 70000`, which only the engine rejects. `LongPort` keeps the number as written.
        target: single_port(u16::try_from(target).unwrap_or(0)),
        long_form: Some(Box::new(LongPort { target, published: published_text, mode: text_of("mode") })),
        protocol: protocol.map_or_else(|| "tcp".to_owned(), |protocol| protocol.as_str().to_owned()),
    };
    ParsedPort::Ports { mappings: vec![mapping], published_is_number: is_integer("published") }
}

/// Returns the key by which a port replaces an earlier one when files are merged (compose-go `override/uncity.go`, `portIndexer`).
pub(super) fn port_merge_key(port: &PortMapping, published_is_number: bool) -> String {
    let host_ip = port.host_ip.as_deref().unwrap_or("0.0.0.0");
    let published = match &port.long_form {
        Some(long) => long.published.as_ref().map(|text| text.as_str().to_owned()),
        None => port.published.map(format_range),
    };
    let published = published.as_deref().unwrap_or("-");

    // The `target` of a long form may be too large for a port.
    let first_target = port.long_form.as_ref().map_or(i64::from(port.target.start), |long| long.target);
    let last_target = port.target.end;

    // Ports with an unknown part only have the same key if their texts are equal.
    let has_unknown_part = port.host_ip_unknown || port.published_unknown;
    let text = if has_unknown_part { port.text.as_str() } else { "" };
    format!(
        "{host_ip}:{published}:{first_target}-{last_target}/{} {published_is_number} {text}",
        port.protocol
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileId, Span};
    use crate::text::ValueEncoding;

    fn describe(input: &str) -> String {
        let text = Text::literal(input, Span::new(FileId(0), 0..input.len()), ValueEncoding::default());
        match parse_short_form(&text) {
            ParsedPort::Unknown => "unknown".to_owned(),
            ParsedPort::Refused(_) => "refused".to_owned(),
            ParsedPort::Ports { mappings, .. } => {
                mappings.iter().map(describe_mapping).collect::<Vec<_>>().join(", ")
            }
        }
    }

    /// Shows an unknown part as `?`, and a missing one as `*`.
    fn describe_mapping(port: &PortMapping) -> String {
        let host = if port.host_ip_unknown { "?" } else { port.host_ip.as_deref().unwrap_or("*") };
        let published =
            if port.published_unknown { "?".into() } else { port.published.map_or("*".into(), format_range) };
        format!("{host} {published} {} {}", format_range(port.target), port.protocol)
    }

    #[test]
    fn reads_the_short_form() {
        for (input, expected) in [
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
            assert_eq!(describe(input), expected, "{input}");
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
            assert_eq!(describe(input), "refused", "{input:?}");
        }
    }
}
