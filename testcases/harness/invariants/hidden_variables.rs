//! A variable that kraftlint cannot see is unknown, not absent. So moving one out of sight brings no error to a quiet case, except about
//! the missing file.
//!
//! Each case has its own seed, from its name. `KRAFTLINT_SEED=N` hides other variables.

use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_checks::report::Report;
use libtest_mimic::Trial;
use serde_yaml::{Mapping, Value};

use crate::harness::support::Complaints;
use crate::harness::support::invariant::{changed, invariant, numbers};
use crate::harness::support::subject::Subject;

/// Gives a service a place that kraftlint cannot see. Returns false if that does not fit the service.
type Hide = fn(&mut Mapping) -> bool;

const PLACES: [(&str, Hide); 4] = [
    ("an env file", env_file),
    ("a private image", private_image),
    ("a sourced script", sourced_script),
    ("an unread extends", extends),
];

/// A variable of a service, by its position.
struct Variable<'s> {
    file: &'s str,
    service: Value,
    position: usize,
}

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let has_services = |subject: &&Subject| texts(subject).any(|(_, text)| text.contains("environment:"));
    invariant("hidden", brings_no_error, subjects.iter().filter(has_services))
}

fn brings_no_error(subject: &Subject, complaints: &mut Complaints) {
    let variables = variables(subject);
    let is_quiet = subject.report().diagnostics.iter().all(|d| d.severity == Severity::Info);
    if variables.is_empty() || !is_quiet || subject.settings.strict {
        return;
    }

    let mut below = numbers(subject);
    for (place, hide) in PLACES {
        let variable = &variables[below(variables.len())];
        let Some((name, report)) = without(subject, variable, hide) else { continue };
        let errors =
            report.diagnostics.iter().filter(|d| d.severity == Severity::Error && d.code != Code::KL009);
        let errors = Vec::from_iter(errors.map(|d| format!("{} {}", d.code.id(), d.message)));
        complaints.check(errors.is_empty(), || format!("{name} behind {place}: {errors:?}"));
    }
}

fn texts(subject: &Subject) -> impl Iterator<Item = (&str, &str)> {
    let yaml = subject.files.iter().filter(|(name, _)| name.ends_with(".yml") || name.ends_with(".yaml"));
    yaml.filter_map(|(name, bytes)| Some((name, std::str::from_utf8(bytes).ok()?)))
}

/// The file with its anchors and merge keys resolved. Templates, tags and the anchor of a service would not survive being written again.
fn parse(text: &str) -> Option<Value> {
    if ["{{", "!override", "!reset", "kraftlint:", "\n  x-"].iter().any(|sign| text.contains(sign)) {
        return None;
    }
    let mut root: Value = serde_yaml::from_str(text).ok()?;
    root.apply_merge().ok()?;
    Some(root)
}

fn variables(subject: &Subject) -> Vec<Variable<'_>> {
    let mut all = Vec::new();
    for (file, text) in texts(subject) {
        let Some(root) = parse(text) else { continue };
        for (service, fields) in root["services"].as_mapping().into_iter().flatten() {
            let count = match &fields["environment"] {
                Value::Mapping(map) => map.len(),
                Value::Sequence(list) => list.len(),
                _ => 0,
            };
            all.extend((0..count).map(|position| Variable { file, service: service.clone(), position }));
        }
    }
    all
}

/// The name of the variable, and the result with it out of sight.
fn without(subject: &Subject, variable: &Variable<'_>, hide: Hide) -> Option<(String, Report)> {
    let (_, text) = texts(subject).find(|(file, _)| *file == variable.file)?;
    let mut root = parse(text)?;
    let service = root["services"][&variable.service].as_mapping_mut()?;
    let is_override = !service.contains_key("image") && !service.contains_key("build");
    if !hide(service) {
        return None;
    }

    let removed = match service.get_mut("environment")? {
        Value::Sequence(list) => list.remove(variable.position),
        Value::Mapping(map) => {
            let name = map.keys().nth(variable.position)?.clone();
            map.shift_remove(&name);
            name
        }
        _ => return None,
    };
    let removed = removed.as_str()?.split('=').next()?;
    // Without this value, that of the base file takes effect.
    if is_override && texts(subject).any(|(file, text)| file != variable.file && text.contains(removed)) {
        return None;
    }
    let name = format!("{removed} of {}", variable.service.as_str()?);

    let text = serde_yaml::to_string(&root).unwrap();
    let files = changed(subject, |file, bytes| {
        vec![(file.to_owned(), if file == variable.file { text.as_bytes() } else { bytes }.to_vec())]
    });
    Some((name, subject.lint_files(&files)))
}

fn add(service: &mut Mapping, key: &str, value: &str) -> bool {
    service.insert(key.into(), serde_yaml::from_str(value).unwrap()).is_none()
}

fn env_file(service: &mut Mapping) -> bool {
    add(service, "env_file", "/srv/site/service.env")
}

fn extends(service: &mut Mapping) -> bool {
    add(service, "extends", "{file: /srv/site/common.yaml, service: common}")
}

fn private_image(service: &mut Mapping) -> bool {
    !service.contains_key("build") && !add(service, "image", "registry.example.org/platform/bus:7")
}

fn sourced_script(service: &mut Mapping) -> bool {
    let start = match service.get("image").and_then(Value::as_str).and_then(|image| image.split_once('/')) {
        Some(("apache", _)) => "/etc/kafka/docker/run",
        Some(("confluentinc", _)) => "/etc/confluent/docker/run",
        Some(("bitnami" | "bitnamilegacy", _)) => {
            "/opt/bitnami/scripts/kafka/entrypoint.sh /opt/bitnami/scripts/kafka/run.sh"
        }
        _ => return false,
    };
    let command = format!("[bash, -c, '. /run/site/exports.sh && exec {start}']");
    !service.contains_key("command") && add(service, "entrypoint", &command)
}
