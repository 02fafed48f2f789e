//! Models what Compose hashes of a service. If the hash changes, `docker compose up` recreates the container.
//!
//! `oracle/platforms` compares this with the real program. Commands and names are omitted, because the plan lists every change
//! to them anyway.

use crate::shared::prelude::*;
use kraftlint_reading::container::{MountKind, OtherOption, PortMapping};
use kraftlint_reading::duration;
use kraftlint_reading::size::SizeNotation;

/// The defaults of Compose, as (suffix of the option's name, value). Writing a default does not change the hash.
const DEFAULTS: [(&str, &str); 7] = [
    ("].bind.create_host_path", "true"),
    ("].mode", "ingress"),
    ("oom_kill_disable", "false"),
    ("privileged", "false"),
    ("read_only", "false"),
    ("stdin_open", "false"),
    ("tty", "false"),
];

/// Returns the image, variables, ports, mounts and other `options` of a service as a flat list of normalised words.
///
/// The order of ports and mounts affects the hash, but the order of variables does not.
pub(super) fn hashed_words(process: &Process, options: &[&OtherOption]) -> Vec<Text> {
    let to_text = |word: String| Text::decoded(word, process.name.span());
    let mut words = Vec::from_iter(process.image.clone());

    let mut variables = Vec::from_iter(&process.environment);
    variables.order_by_key(|variable| variable.name.as_str().to_owned());
    for variable in variables {
        words.push(variable.name.clone());
        words.extend(variable.value.clone());
    }

    for PortMapping { published, target, protocol, .. } in &process.instance.ports {
        // As in Docker, host port 0 means that any free port is used.
        let host_port = published.map_or(0, |range| range.start);
        words.push(to_text(format!("{host_port}:{}/{protocol}", target.start)));
    }

    for mount in &process.mounts {
        words.push(to_text(path::normalise(mount.target.as_str())));
        // The source is only included for a bind mount under `volumes`, such as `./data:/var/lib/kafka`.
        if let (MountKind::Volume(_), MountSource::Bind(source, _)) = (mount.kind, &mount.source) {
            words.push(to_text(path::normalise(source.as_str())));
        }
    }

    for OtherOption { name, value, .. } in options {
        if !is_default(name, value.as_str()) {
            words.push(to_text(name.clone()));
            words.push(normalise_amount(name, value.as_str()).map_or_else(|| value.clone(), to_text));
        }
    }
    words
}

fn is_default(option: &str, value: &str) -> bool {
    DEFAULTS.iter().any(|(suffix, default)| option.ends_with(suffix) && value == *default)
}

/// Returns the value of a size, duration or CPU option as a plain number, so that `1g` equals `1024m`.
///
/// Returns `None` for other options, and for values that do not parse.
fn normalise_amount(option: &str, value: &str) -> Option<String> {
    match option.split_once('.').unwrap_or((option, "")) {
        ("mem_limit" | "mem_reservation" | "memswap_limit" | "shm_size", _)
        | ("deploy", "resources.limits.memory" | "resources.reservations.memory") => {
            Some(SizeNotation::Docker.parse_bytes(value)?.to_string())
        }
        ("healthcheck" | "stop_grace_period", _) => Some(duration::seconds(value)?.to_string()),
        ("cpus", _) | ("deploy", "resources.limits.cpus") => Some(value.parse::<f64>().ok()?.to_string()),
        _ => None,
    }
}
