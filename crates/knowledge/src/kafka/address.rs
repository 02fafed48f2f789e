//! Hosts and `host:port`.
//!
//! `Utils.HOST_PORT_PATTERN` decides which voters and bootstrap servers are valid. It has two forms: a lax one
//! that skips any prefix (`a b:9093` is the host `b`), and a strict one. KAFKA-18171 switched between them
//! twice.

use std::borrow::Cow;
use std::net::Ipv4Addr;

use crate::kafka::version::VersionSet;
use kraftlint_reading::text::{HOLE, Slice};

/// Releases whose host pattern skips a prefix that it does not understand: up to 3.7, and 3.9.1 and later
/// patches of 3.9.
pub fn lax_releases() -> VersionSet {
    let late = VersionSet::between((3, 9, 1), (4, 0, 0));
    VersionSet::before((3, 8, 0)).or(late)
}

/// `host:port` as Kafka parses it.
#[derive(Debug, Clone, Copy)]
pub struct HostPort<'t> {
    /// The host, without brackets. May be empty.
    pub host: Slice<'t>,
    /// The port's digits, or a hole.
    pub port: Slice<'t>,
    /// The prefix before the host that [`lax_releases`] silently skip, and others reject.
    pub skipped: Option<Slice<'t>>,
}

impl HostPort<'_> {
    /// The port as a number; `None` when it is unknown or above 65535.
    pub fn port(&self) -> Option<u16> {
        self.port.known()?.parse().ok()
    }
}

/// True for characters that a host may have; a hole may be anything.
#[inline]
pub fn is_host_char(c: char) -> bool {
    c.is_ascii_lowercase() || matches!(c, '0'..='9' | 'A'..='Z' | '-' | '%' | '.' | '_' | ':' | HOLE)
}

/// How many bytes at the end of `text` may be part of a host.
fn host_length(text: &str) -> usize {
    // Looks at all bytes, because the processor does that faster than stopping at the first odd one.
    let is_host = text
        .bytes()
        .fold(true, |all, b| all & (b.is_ascii_lowercase() | b.is_ascii_digit() | (b == b'.') | (b == b'-')));
    text.len() - if is_host { 0 } else { text.trim_end_matches(is_host_char).len() }
}

/// Parses `host:port`. `None` if no release accepts it.
pub fn host_port(text: Slice<'_>) -> Option<HostPort<'_>> {
    let (before, port) = text.rsplit_once(b':')?;
    let digits = port.as_str();
    if digits.is_empty() || !digits.chars().all(|c| c.is_ascii_digit() || c == HOLE) {
        return None;
    }
    let s = before.as_str();
    let inner = s.strip_suffix(']').unwrap_or(s);
    let start = inner.len() - host_length(inner);
    let host = before.range(start..inner.len());
    let prefix = before.range(0..start);
    // `[` belongs to the address; both forms allow a scheme.
    let rest = prefix.as_str().strip_suffix('[').unwrap_or(prefix.as_str());
    let scheme = rest.strip_suffix("://").is_some_and(|s| s.chars().all(|c| is_host_char(c) && c != ':'));
    let skipped = (!rest.is_empty() && !scheme).then_some(prefix);
    Some(HostPort { host, port, skipped })
}

/// Splits a URL or a listener at its first `://`, into the scheme or name and the rest.
pub fn split_scheme(address: &str) -> Option<(&str, &str)> {
    address.split_once("://")
}

/// What follows the first `://`, or all of `address` if it has no scheme.
pub fn without_scheme(address: &str) -> &str {
    split_scheme(address).map_or(address, |(_, rest)| rest)
}

/// The host in `host`, `host:port` or `scheme://[host]:port`, whether it is valid or not.
pub fn host_of(address: &str) -> &str {
    let address = without_scheme(address);
    address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']'])
}

/// True for addresses that mean the machine itself everywhere: `localhost`, 127.0.0.1, `::1`, and 127.0.1.1,
/// which Debian assigns to a machine's own name. Other addresses in 127.0.0.0/8 are used to simulate several
/// hosts on one.
pub fn is_loopback(host: &str) -> bool {
    host.eq_ignore_ascii_case("localhost") || matches!(host, "127.0.0.1" | "127.0.1.1" | "::1")
}

/// True for every address that never leaves its machine: [`is_loopback`], and all of 127.0.0.0/8.
pub fn stays_on_machine(host: &str) -> bool {
    is_loopback(host) || host.starts_with("127.")
}

/// Is this a name by which containers call the machine that they run on?
pub fn is_docker_host(host: &str) -> bool {
    matches!(host, "host.docker.internal" | "gateway.docker.internal" | "host.containers.internal")
}

/// Is it one of the first addresses that Docker gives to containers on a network without a subnet? The very
/// first one is the machine's.
pub fn is_given_by_docker(ip: Ipv4Addr) -> bool {
    matches!(ip.octets(), [172, 17..32, 0, 2..=255])
}

/// Is the address in a subnet such as `10.5.0.0/16`? `None` if that is not a valid one.
pub fn is_in_subnet(ip: Ipv4Addr, subnet: &str) -> Option<bool> {
    let (start, bits) = subnet.trim().split_once('/')?;
    if start.contains(':') {
        return Some(false);
    }
    let common = (start.parse::<Ipv4Addr>().ok()?.to_bits() ^ ip.to_bits()).leading_zeros();
    Some(common >= bits.parse().ok().filter(|bits| *bits <= Ipv4Addr::BITS)?)
}

/// A name without dots: a container's, or one on the machine's own network.
pub fn is_plain(host: &str) -> bool {
    !host.contains(['.', ':'])
}

/// `host` in lower case, which is how most are written.
pub fn lower(host: &str) -> Cow<'_, str> {
    // Looks at all bytes, because the processor does that faster than stopping at the first odd one.
    let is_lower = host.bytes().fold(true, |all, b| all & b.is_ascii() & !b.is_ascii_uppercase());
    if is_lower { host.into() } else { host.to_lowercase().into() }
}

/// True for an IPv4 or IPv6 literal.
pub fn is_ip(host: &str) -> bool {
    host.parse::<std::net::IpAddr>().is_ok()
}

/// True for an address that means every interface.
pub fn is_wildcard(host: &str) -> bool {
    host.is_empty() || host == "0.0.0.0" || host == "::" || host == "0"
}

/// Is `host` a name of this Service of Kubernetes: `kafka`, `kafka.NAMESPACE` or `kafka.NAMESPACE.svc…`, but not `kafka.example.com`?
pub fn is_name_of_service(host: &str, service: &str) -> bool {
    let mut parts = host.split('.');
    parts.next() == Some(service) && parts.nth(1).is_none_or(|third| third == "svc")
}
