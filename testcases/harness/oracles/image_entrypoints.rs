//! The results of the images' own entrypoints for an environment (`oracle/images`) match those of `ImageFacts::start`,
//! and each image gets its own facts.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fs;

use kraftlint_knowledge::image::{
    ConfigFile, ContainerEnvironment, EntrypointInput, EntrypointResult, Family, IMAGES, LogDirs, of_family,
    recognise,
};
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::container::Variable;
use kraftlint_reading::properties::{self, Property};
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::{HOLE, Text};
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::view::text;
use crate::harness::support::{Complaints, case, trial};

pub(super) fn trials() -> Vec<Trial> {
    let tables = case::files_below(&case::root().join("testcases/oracle/images"));
    let name = |path: &std::path::Path| format!("images::{}", path.file_stem().unwrap().to_string_lossy());

    let mut trials = vec![
        trial("images::the facts agree", facts_agree),
        trial("images::no code asks the family for facts", no_facts_by_family),
    ];
    for path in tables {
        trials.push(trial(name(&path), move |complaints| replay(&path, complaints)));
    }
    trials
}

fn facts_agree(complaints: &mut Complaints) {
    for family in Family::NAMED {
        complaints.equal("family", &family, &of_family(family).family);
    }

    let all = VersionSet::all();
    for image in IMAGES {
        let title = image.title;
        let namesakes = IMAGES.iter().filter(|other| other.name() == image.name()).count();
        complaints.check(image.is_kafka() && namesakes == 1, || format!("{title} needs its own name"));

        let by_prefix = image.prefix.map(|prefix| format!("{prefix}LOG_DIRS"));
        complaints.equal(
            &format!("log.dirs in {title}"),
            &by_prefix,
            &image.variable_for_key("log.dirs", all),
        );

        if image.prefix.is_some() && image.log_dirs != LogDirs::Overwritten {
            let key = image.key_for_variable(image.log_dirs_variable, all);
            complaints.equal(&format!("log_dirs_variable of {title}"), &Some("log.dirs"), &key.as_deref());
        }
    }
}

/// Such code works for the images that have their own family, so no case notices that it fails for others.
fn no_facts_by_family(complaints: &mut Complaints) {
    const WRONG: [&str; 3] = [".family.", "= Family::Unknown", "image::start("];

    for package in ["model", "load", "checks"] {
        for file in case::files_below(&case::root().join("crates").join(package).join("src")) {
            let code = fs::read_to_string(&file).unwrap();
            for wrong in WRONG.iter().filter(|wrong| code.contains(*wrong)) {
                complaints.add(format!(
                    "{}: `{wrong}` loses the image's own facts; see `Image::facts`",
                    file.display()
                ));
            }
        }
    }
}

fn replay(path: &std::path::Path, complaints: &mut Complaints) {
    let table = fs::read_to_string(path).unwrap();
    for line in table.lines() {
        let case: Value = serde_json::from_str(line).unwrap();
        // A container that stops has no properties.
        if case.get("refused").is_some() {
            continue;
        }
        let Some(real) = case["properties"].as_object() else { continue };

        let started = start(&case);
        complaints.check(started.is_server, || format!("{line}\n  is not a server"));

        // A further line of a value may have placeholders, and then its key is unknown.
        let is_line = |key: &str, value: &str| value.is_empty() && !key.contains('.');
        let found = started.settings.iter().map(|s| (s.key(), s.value.as_str()));
        let found: BTreeMap<&str, &str> = found.filter(|(key, value)| !is_line(key, value)).collect();
        if real.contains_key("default") && real.len() == 1 {
            let is_default = started.settings.iter().all(|s| s.origin == SettingOrigin::Image);
            complaints.check(is_default, || format!("{line}\n  is not the default file: {found:?}"));
            continue;
        }

        for (key, value) in real.iter().filter(|(key, value)| !is_line(key, text(value))) {
            let fits = found.get(key.as_str()).is_some_and(|found| fits(found, text(value)));
            complaints.check(fits, || format!("{line}\n  {key}: {:?}, not {value}", found.get(key.as_str())));
        }
        for key in found.keys().filter(|key| !real.contains_key(**key)) {
            complaints.add(format!("{line}\n  {key} is too much"));
        }
    }
}

/// What [`image::start`] makes of the container.
fn start(case: &Value) -> EntrypointResult {
    let anchor = Span { file: FileId(0), start: 0, end: 1 };
    let at_anchor = |string: &str| Text::decoded(string, anchor);
    let variable = |(name, value): (&String, &Value)| {
        let (name, value) = (at_anchor(name), Some(at_anchor(text(value))));
        Cow::Owned(Variable {
            name,
            value,
            is_from_env_file: false,
            is_list_entry: false,
            overrides: Vec::new(),
        })
    };
    let mut environment = ContainerEnvironment::new(case["env"].as_object().unwrap().iter().map(variable));
    for argument in case["args"].as_array().into_iter().flatten() {
        let (name, value) = text(argument).split_once('=').unwrap();
        environment.set(at_anchor(name), Some(at_anchor(value)), SettingOrigin::Override);
    }
    let image = recognise(&at_anchor(text(&case["image"])), &[]);
    let facts = image.facts;
    facts.start(EntrypointInput {
        versions: image.versions,
        anchor,
        environment: &environment,
        variables_gap: None,
        file: case.get("mounted").map(|file| config_file(&at_anchor(text(&file["server.properties"])))),
        overrides: &[],
    })
}

fn config_file(text: &Text) -> ConfigFile {
    let parsed = properties::parse_text(text.slice());
    let is_blank = parsed.properties.is_empty() && parsed.comments.is_empty();
    let mut settings = KafkaSettings::default();
    for Property { key: name, value, .. } in parsed.properties {
        settings.set(Setting {
            name,
            mapped_key: None,
            value,
            origin: SettingOrigin::File,
            overridden: Vec::new(),
        });
    }
    ConfigFile { settings, is_blank, gap: None }
}

/// True if `found` is consistent with `real`; its holes stand for any text.
fn fits(found: &str, real: &str) -> bool {
    let mut parts = found.split(HOLE);
    let first = parts.next().unwrap_or_default();
    let Some(mut rest) = real.strip_prefix(first) else { return false };
    let mut open = false;
    for part in parts {
        open = true;
        let Some(at) = rest.find(part) else { return false };
        rest = &rest[at + part.len()..];
    }
    rest.is_empty() || open
}
