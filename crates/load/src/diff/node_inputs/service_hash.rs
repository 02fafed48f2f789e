//! What Compose hashes of a service. With another hash, `docker compose up` recreates the container.
//!
//! `oracle/platforms` compares this with the real program. Commands and names are left to the plan, which
//! lists each change to them.

use crate::shared::prelude::*;
use kraftlint_reading::container::{MountKind, OtherOption, PortMapping};
use kraftlint_reading::duration;
use kraftlint_reading::size::SizeNotation;

/// The values that are the same as none, with the end of the option's name.
const DEFAULTS: [(&str, &str); 7] = [
    ("].bind.create_host_path", "true"),
    ("].mode", "ingress"),
    ("oom_kill_disable", "false"),
    ("privileged", "false"),
    ("read_only", "false"),
    ("stdin_open", "false"),
    ("tty", "false"),
];

/// The names and values. The order counts for ports and mounts, but not for variables.
pub(super) fn hashed(process: &Process, options: &[&OtherOption]) -> Vec<Text> {
    let word = |word: String| Text::decoded(word, process.name.span());
    let mut words = Vec::from_iter(process.image.clone());

    let mut variables = Vec::from_iter(&process.environment);
    variables.order_by_key(|variable| variable.name.as_str().to_owned());
    for variable in variables {
        words.push(variable.name.clone());
        words.extend(variable.value.clone());
    }

    for PortMapping { published, target, protocol, .. } in &process.instance.ports {
        let published = published.map_or(0, |range| range.start);
        words.push(word(format!("{published}:{}/{protocol}", target.start)));
    }
    for mount in &process.mounts {
        words.push(word(path::normalise(mount.target.as_str())));
        if let (MountKind::Volume(_), MountSource::Bind(source, _)) = (mount.kind, &mount.source) {
            words.push(word(path::normalise(source.as_str())));
        }
    }

    for OtherOption { name, value, .. } in options {
        if !DEFAULTS.iter().any(|(end, default)| name.ends_with(end) && value.as_str() == *default) {
            words.push(word(name.clone()));
            words.push(amount(name, value.as_str()).map_or_else(|| value.clone(), word));
        }
    }
    words
}

/// A size, a time or a number, however it is written.
fn amount(name: &str, text: &str) -> Option<String> {
    match name.split_once('.').unwrap_or((name, "")) {
        ("mem_limit" | "mem_reservation" | "memswap_limit" | "shm_size", _)
        | ("deploy", "resources.limits.memory" | "resources.reservations.memory") => {
            Some(SizeNotation::Docker.bytes(text)?.to_string())
        }
        ("healthcheck" | "stop_grace_period", _) => Some(duration::seconds(text)?.to_string()),
        ("cpus", _) | ("deploy", "resources.limits.cpus") => Some(text.parse::<f64>().ok()?.to_string()),
        _ => None,
    }
}
