//! Parses `host:port` as Kafka does, and classifies hosts: loopback, Docker, Kubernetes Services and so on.
//!
//! `Utils.HOST_PORT_PATTERN` decides which voters and bootstrap servers are valid. It has two forms: a lax one
//! that skips any prefix (`a b:9093` is the host `b`), and a strict one. KAFKA-18171 switched between them
//! twice.

use std::borrow::Cow;
use std::net::Ipv4Addr;

use crate::kafka::version::VersionSet;
use kraftlint_reading::text::{HOLE, Slice};

/// Returns the releases whose host pattern skips an invalid prefix: those up to 3.7, and 3.9.x from 3.9.1.
pub fn lax_releases() -> VersionSet {
    let patches_of_3_9 = VersionSet::between((3, 9, 1), (4, 0, 0));
    VersionSet::before((3, 8, 0)).or(patches_of_3_9)
}

/// `host:port` as Kafka parses it.
#[derive(Debug, Clone, Copy)]
pub struct HostPort<'t> {
    /// The host, without brackets. May be empty.
    pub host: Slice<'t>,
    /// The port's digits, or a hole.
    pub port: Slice<'t>,
    /// The prefix before the host that [`lax_releases`] silently skip, and others reject.
    pub skipped_prefix: Option<Slice<'t>>,
}

impl HostPort<'_> {
    /// The port as a number; `None` when it is unknown or above 65535.
    pub fn port(&self) -> Option<u16> {
        self.port.known_str()?.parse().ok()
    }
}

/// Returns `true` if Kafka allows `c` in a host. A hole is allowed, because it may be any character.
#[inline]
pub fn is_host_char(c: char) -> bool {
    c.is_ascii_lowercase() || matches!(c, '0'..='9' | 'A'..='Z' | '-' | '%' | '.' | '_' | ':' | HOLE)
}

/// Returns the length of the longest suffix of `text` that consists of host characters.
fn host_suffix_length(text: &str) -> usize {
    // A fold without an early exit is faster here than `all`.
    let is_host = text
        .bytes()
        .fold(true, |all, b| all & (b.is_ascii_lowercase() | b.is_ascii_digit() | (b == b'.') | (b == b'-')));
    if is_host {
        return text.len();
    }
    text.len() - text.trim_end_matches(is_host_char).len()
}

/// Parses `host:port`. Returns `None` if no release accepts it.
pub fn parse_host_port(text: Slice<'_>) -> Option<HostPort<'_>> {
    let (before_port, port) = text.rsplit_once(b':')?;
    let digits = port.as_str();
    if digits.is_empty() || !digits.chars().all(|c| c.is_ascii_digit() || c == HOLE) {
        return None;
    }
    let through_host = before_port.as_str().strip_suffix(']').unwrap_or(before_port.as_str());
    let host_start = through_host.len() - host_suffix_length(through_host);
    let host = before_port.range(host_start..through_host.len());
    let prefix = before_port.range(0..host_start);
    let skipped_prefix = (!is_valid_prefix(prefix.as_str())).then_some(prefix);
    Some(HostPort { host, port, skipped_prefix })
}

/// Returns `true` if every release accepts `prefix` before a host: an optional scheme, then the optional `[` of `[::1]`.
fn is_valid_prefix(prefix: &str) -> bool {
    let prefix = prefix.strip_suffix('[').unwrap_or(prefix);
    prefix.is_empty()
        || prefix
            .strip_suffix("://")
            .is_some_and(|scheme| scheme.chars().all(|c| is_host_char(c) && c != ':'))
}

/// Splits a URL or a listener at its first `://`, into the scheme or name and the rest.
pub fn split_scheme(address: &str) -> Option<(&str, &str)> {
    address.split_once("://")
}

/// Returns what follows the first `://`, or all of `address` if it has no scheme.
pub fn without_scheme(address: &str) -> &str {
    split_scheme(address).map_or(address, |(_, rest)| rest)
}

/// Returns the host in `host`, `host:port` or `scheme://[host]:port`, without validating it.
pub fn host_of(address: &str) -> &str {
    let address = without_scheme(address);
    address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']'])
}

/// Returns `true` for the usual loopback addresses: `localhost`, 127.0.0.1, `::1`, and 127.0.1.1, which Debian assigns to a
/// machine's own name.
///
/// The rest of 127.0.0.0/8 is excluded, because it is used to simulate several hosts on one machine.
pub fn is_loopback(host: &str) -> bool {
    host.eq_ignore_ascii_case("localhost") || matches!(host, "127.0.0.1" | "127.0.1.1" | "::1")
}

/// Returns `true` for every address that never leaves its machine: [`is_loopback`], and all of 127.0.0.0/8.
pub fn stays_on_machine(host: &str) -> bool {
    is_loopback(host) || host.starts_with("127.")
}

/// Returns `true` for the names by which a container reaches the machine that it runs on.
pub fn is_docker_host(host: &str) -> bool {
    matches!(host, "host.docker.internal" | "gateway.docker.internal" | "host.containers.internal")
}

/// Returns `true` if `ip` is one of the first addresses that Docker assigns to containers on a network without an explicit subnet.
///
/// An address that ends in `.1`, such as 172.17.0.1, belongs to the Docker host.
pub fn is_given_by_docker(ip: Ipv4Addr) -> bool {
    matches!(ip.octets(), [172, 17..32, 0, 2..=255])
}

/// Returns whether `ip` is in a subnet such as `10.5.0.0/16`, or `None` if the subnet is invalid.
pub fn is_in_subnet(ip: Ipv4Addr, subnet: &str) -> Option<bool> {
    let (network, prefix_length) = subnet.trim().split_once('/')?;
    let is_ipv6 = network.contains(':');
    if is_ipv6 {
        return Some(false);
    }
    let network: Ipv4Addr = network.parse().ok()?;
    let prefix_length: u32 = prefix_length.parse().ok().filter(|bits| *bits <= Ipv4Addr::BITS)?;
    let common_bits = (network.to_bits() ^ ip.to_bits()).leading_zeros();
    Some(common_bits >= prefix_length)
}

/// Returns `true` for a host name without dots or colons, such as the name of a container or of a machine on the local network.
pub fn is_single_label_host(host: &str) -> bool {
    !host.contains(['.', ':'])
}

/// Returns `host` in lower case. Most hosts already are, and need no allocation.
pub fn to_lower_case(host: &str) -> Cow<'_, str> {
    // A fold without an early exit is faster here than `all`.
    let is_lower = host.bytes().fold(true, |all, b| all & b.is_ascii() & !b.is_ascii_uppercase());
    if is_lower { host.into() } else { host.to_lowercase().into() }
}

/// Returns `true` for an IPv4 or IPv6 literal.
pub fn is_ip(host: &str) -> bool {
    host.parse::<std::net::IpAddr>().is_ok()
}

/// Returns `true` for an address that binds to all interfaces.
pub fn is_wildcard(host: &str) -> bool {
    host.is_empty() || host == "0.0.0.0" || host == "::" || host == "0"
}

/// Returns `true` if `host` is a DNS name of the Kubernetes Service `service`: `kafka`, `kafka.NAMESPACE` or
/// `kafka.NAMESPACE.svc…`, but not `kafka.example.com`.
pub fn is_name_of_service(host: &str, service: &str) -> bool {
    let mut parts = host.split('.');
    parts.next() == Some(service) && parts.nth(1).is_none_or(|third| third == "svc")
}
