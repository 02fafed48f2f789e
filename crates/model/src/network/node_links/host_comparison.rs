//! Compares host names and IP addresses without resolving them.

use std::net::Ipv4Addr;

use kraftlint_knowledge::kafka::address;

/// Whether two specific hosts are different, and are both names or both IP addresses. A name may resolve to any IP address.
pub(super) fn hosts_differ(left: &str, right: &str) -> bool {
    let is_specific = |host| !address::is_wildcard(host) && !address::stays_on_machine(host);
    is_specific(left)
        && is_specific(right)
        && !are_same_host(left, right)
        && address::is_ip(left) == address::is_ip(right)
}

/// Whether two different IPv4 addresses are both private or both public. A cloud may map a public address to a private one.
pub(super) fn are_distinct_interfaces(left: &str, right: &str) -> bool {
    let (Ok(left), Ok(right)) = (left.parse::<Ipv4Addr>(), right.parse::<Ipv4Addr>()) else { return false };
    left != right && left.is_private() == right.is_private()
}

/// Whether two different hosts are in one /16 network or in one domain. A machine seldom has two such addresses.
pub(super) fn differ_within_one_network(left: &str, right: &str) -> bool {
    if !hosts_differ(left, right) {
        return false;
    }
    if address::is_ip(left) {
        left.split('.').take(2).eq(right.split('.').take(2))
    } else {
        left.split('.').skip(1).eq(right.split('.').skip(1))
    }
}

/// Whether two hosts are equal, or one is the other plus a domain.
pub(super) fn are_same_host(left: &str, right: &str) -> bool {
    left.eq_ignore_ascii_case(right) || adds_domain(left, right) || adds_domain(right, left)
}

/// Whether `full` is the name `short` plus a domain, as `kafka1.example.com` is for `kafka1`.
pub(super) fn adds_domain(full: &str, short: &str) -> bool {
    let Some((start, domain)) = full.split_at_checked(short.len()) else { return false };
    domain.starts_with('.') && start.eq_ignore_ascii_case(short) && !address::is_ip(full)
}

/// Returns the part of `host` before the first dot, such as `kafka1` for `kafka1.example.com`.
pub(super) fn first_label(host: &str) -> &str {
    host.split('.').next().unwrap_or(host)
}
