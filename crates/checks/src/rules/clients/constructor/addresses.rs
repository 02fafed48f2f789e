//! `bootstrap.servers` and `bootstrap.controllers`.

use super::{ALL, Answer, At, Check, Fault, fault_if};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::address::HostPort;

pub(super) const CHECKS: &[Check] = &[
    Check {
        code: Code::KL804,
        keys: &["bootstrap.servers", "bootstrap.controllers"],
        clients: ALL,
        ask: servers,
        help: "List one or more brokers as host:port, separated by commas.",
    },
    Check {
        code: Code::KL804,
        keys: &["bootstrap.controllers"],
        clients: &[ConfigScope::Admin],
        ask: |at| match at.setting("bootstrap.controllers") {
            Some(_) if !at.elements("bootstrap.controllers")?.is_empty() => {
                entries(at, "bootstrap.controllers")
            }
            _ => Ok(None),
        },
        help: "List one or more controllers as host:port, separated by commas.",
    },
];

fn servers<'c>(at: &At<'c>) -> Answer<'c> {
    let key = "bootstrap.servers";
    let written = !at.elements(key)?.is_empty();
    if at.scope == ConfigScope::Admin && at.setting("bootstrap.controllers").is_some() {
        let controllers = !at.elements("bootstrap.controllers")?.is_empty();
        if controllers && written {
            return fault_if(true, "bootstrap.servers and bootstrap.controllers cannot both be set");
        }
        if controllers {
            return Ok(None);
        }
    }
    if !at.is_written(key) {
        // A file that is named like Kafka's own counts as a complete configuration. But a program may add the servers, as Kafka's tools do
        // with --bootstrap-server.
        if at.inside || path::file_name(&at.client.name) != at.client.kind.name() {
            return Err(super::Unknown);
        }
        let message = "this file alone cannot configure a client, because it does not set bootstrap.servers";
        return Ok(Some(Fault { quiet: true, ..Fault::new(message) }));
    }
    if !written {
        return fault_if(true, "bootstrap.servers lists no server");
    }
    entries(at, key)
}

/// `ClientUtils.parseAndValidateAddresses`
fn entries<'c>(at: &At<'c>, key: &str) -> Answer<'c> {
    // An admin client reads one of the two.
    let lax = at.is_in(address::lax_releases());
    let canonical = at.is("client.dns.lookup", "resolve_canonical_bootstrap_servers_only")?;
    let mut nowhere = None;
    let mut somewhere = false;
    for entry in at.elements(key)? {
        if entry.is_empty() {
            continue;
        }
        let found = address::parse_host_port(entry).filter(|a| lax || a.skipped_prefix.is_none());
        let Some(found) = found else {
            return Ok(Some(Fault::at(entry, format!("`{entry}` is not host:port"))));
        };
        if found.port().is_none() {
            return Ok(Some(Fault::at(found.port, format!("{} is not a valid port", found.port))));
        }
        if resolves_never(found) {
            nowhere = Some(found.host);
            if canonical {
                break;
            }
        } else {
            somewhere = true;
        }
    }
    // The client waits, so the name may still become known.
    let waits =
        at.text("bootstrap.resolve.timeout.ms")?.is_some() && at.number("bootstrap.resolve.timeout.ms")? > 0;
    match nowhere {
        Some(host) if (canonical || !somewhere) && !waits => Ok(Some(nobody(host))),
        _ => fault_if(nowhere.is_none() && !somewhere, "bootstrap.servers lists no server"),
    }
}

fn nobody(host: Slice<'_>) -> Fault<'_> {
    Fault::at(host, format!("`{host}` is not a valid host name"))
}

/// Hosts that never resolve: names under `.invalid` (RFC 2606), and text that is neither a name nor an address. Other names may or may
/// not resolve where the client runs.
fn resolves_never(found: HostPort<'_>) -> bool {
    let host = found.host.as_str();
    let last = host.rsplit('.').next().unwrap_or(host);
    if host.contains(':') {
        // The zone of an address depends on the host.
        let plain = host.split('%').next().unwrap_or(host);
        return plain.parse::<std::net::Ipv6Addr>().is_err();
    }
    let numeric = !host.is_empty() && host.bytes().all(|b| b.is_ascii_digit() || b == b'.');
    last.eq_ignore_ascii_case("invalid") || numeric && !is_ipv4(host)
}

/// `a`, `a.b`, `a.b.c` and `a.b.c.d`, as `InetAddress` reads them: the last number fills the remaining bytes.
fn is_ipv4(host: &str) -> bool {
    let parts: Vec<Option<u64>> = host.split('.').map(|part| part.parse().ok()).collect();
    let Some((last, first)) = parts.split_last() else { return false };
    let room = match first.len() {
        0 => u64::from(u32::MAX),
        1 => 0xff_ffff,
        2 => 0xffff,
        3 => 0xff,
        _ => return false,
    };
    first.iter().all(|n| n.is_some_and(|n| n <= 0xff)) && last.is_some_and(|n| n <= room)
}
