//! Compares host names and IP addresses without resolving them.

use std::net::Ipv4Addr;

use kraftlint_knowledge::kafka::address;

/// Whether two specific hosts are different, and are both names or both IP addresses. A name may resolve to any IP address.
// RENAME hosts_differ
pub(super) fn differ(one: &str, other: &str) -> bool {
    let is_specific = |host| !address::is_wildcard(host) && !address::stays_on_machine(host);
    is_specific(one)
        && is_specific(other)
        && !are_same(one, other)
        && address::is_ip(one) == address::is_ip(other)
}

/// Whether two different IPv4 addresses are both private or both public. A cloud may map a public address to a private one.
pub(super) fn exclude_each_other(one: &str, other: &str) -> bool {
    let (Ok(one), Ok(other)) = (one.parse::<Ipv4Addr>(), other.parse::<Ipv4Addr>()) else { return false };
    one != other && one.is_private() == other.is_private()
}

/// Whether two different hosts are in one /16 network or in one domain. A machine seldom has two such addresses.
pub(super) fn are_neighbours(one: &str, other: &str) -> bool {
    if !differ(one, other) {
        return false;
    }
    match address::is_ip(one) {
        true => one.split('.').take(2).eq(other.split('.').take(2)),
        false => one.split('.').skip(1).eq(other.split('.').skip(1)),
    }
}

/// Whether two hosts are the same. Only the first label of a name is compared, because the domain may be omitted.
// RENAME are_same_host
pub(super) fn are_same(one: &str, other: &str) -> bool {
    one == other || !address::is_ip(one) && first_label(one).eq_ignore_ascii_case(first_label(other))
}

pub(super) fn first_label(host: &str) -> &str {
    host.split('.').next().unwrap_or(host)
}
