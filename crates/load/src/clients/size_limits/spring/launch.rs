//! Reads the settings that a Spring application gets from its container and image, and works out which profiles are active.

use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::programs::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_reading::compose::{ComposeStart, ComposeStarts, ServiceBuild};

const ACTIVE_PROFILES: &str = "spring.profiles.active";

/// A longer list of profiles is treated as unknown. This also bounds the recursion through profile groups.
const MAX_PROFILES: usize = 64;

/// The variables and command-line options with which an application is started. They override its files.
pub(super) struct SpringLaunchSettings {
    /// The settings, in increasing precedence.
    pub(super) entries: Vec<ProgramEntry>,
    /// Whether a Dockerfile, script or env file that was not read may choose the profiles.
    has_unread_input: bool,
    /// Whether every `docker compose` command activates the same profiles, and they are not just a variable's default.
    pub(super) has_fixed_profiles: bool,
    /// Whether configuration from outside the image, such as a mounted file, may override the files in the image.
    pub(super) has_external_config: bool,
}

impl SpringLaunchSettings {
    /// Reads the settings of a container and of its Dockerfile. `starts` has the commands that start the container's Compose project.
    pub(super) fn read(
        reader: &mut Reader<'_>,
        process: &Process,
        build: &ServiceBuild,
        starts: Option<&ComposeStarts>,
    ) -> SpringLaunchSettings {
        let built = dockerfiles::read(reader, build).map(|(built, _)| built);
        let image = built.as_ref();
        let entrypoint = process.entrypoint.as_ref().or(image.and_then(|image| image.entrypoint.as_ref()));
        let command = process.command.as_ref().or(image.and_then(|image| image.command.as_ref()));
        let command_line = Vec::from_iter(entrypoint.into_iter().chain(command).flat_map(|part| &part.words));

        let image_variables = image.into_iter().flat_map(|image| &image.variables);
        let mut entries =
            Vec::from_iter(image_variables.map(|(name, value)| entry_for_variable(name, value)));
        entries.extend(container_variables(process));

        // Options may also be in a variable such as `JAVA_OPTS`.
        let texts = entries.iter().map(|entry| &entry.value).chain(command_line.iter().copied());
        let options = Vec::from_iter(texts.flat_map(spring_options));
        entries.extend(options);

        let runs_script = command_line.iter().any(|word| word.as_str().contains(".sh"));
        let profiles = last_entry(&entries, ACTIVE_PROFILES);
        SpringLaunchSettings {
            has_fixed_profiles: profiles.is_some_and(|entry| has_fixed_value(&reader.sources, entry, starts)),
            has_unread_input: image.is_none() || runs_script || process.environment_gap.is_some(),
            has_external_config: entries.iter().any(loads_external_config)
                || process.mounts.iter().any(may_mount_config),
            entries,
        }
    }

    /// Returns the active profiles in increasing precedence, or `None` if they are unknown or nothing names any.
    ///
    /// `base_entries` are the settings in the application's files that apply with every profile.
    pub(super) fn active_profiles(&self, base_entries: &[ProgramEntry]) -> Option<Vec<String>> {
        let sets_profiles = last_value(&self.entries, ACTIVE_PROFILES).is_some();
        if self.has_external_config || (self.has_unread_input && !sets_profiles) {
            return None;
        }

        let active = self
            .effective_value(base_entries, ACTIVE_PROFILES)
            .or_else(|| self.effective_value(base_entries, "spring.profiles.default"))?;
        let included =
            [base_entries, &self.entries].map(|entries| last_value(entries, "spring.profiles.include"));

        let mut profiles = Vec::new();
        for list in included.into_iter().flatten().chain([active]) {
            self.add_with_groups(&mut profiles, list, base_entries)?;
        }
        (!profiles.is_empty()).then_some(profiles)
    }

    /// Adds each profile in the comma-separated `list`, followed by the members of its group. Returns `None` if a profile is unknown.
    fn add_with_groups(
        &self,
        profiles: &mut Vec<String>,
        list: &Text,
        base_entries: &[ProgramEntry],
    ) -> Option<()> {
        for name in self.resolve(list)?.as_str().split(',').map(str::trim).filter(|name| !name.is_empty()) {
            // Maven fills in `@profile@` during the build.
            if name.contains(['$', '@']) || profiles.len() >= MAX_PROFILES {
                return None;
            }
            if profiles.iter().any(|profile| profile == name) {
                continue;
            }
            profiles.push(name.to_owned());
            if let Some(group) = self.effective_value(base_entries, &format!("spring.profiles.group.{name}"))
            {
                self.add_with_groups(profiles, group, base_entries)?;
            }
        }
        Some(())
    }

    /// Returns the value of `key` in the launch settings, or else in the `base_entries`.
    fn effective_value<'e>(&'e self, base_entries: &'e [ProgramEntry], key: &str) -> Option<&'e Text> {
        last_value(&self.entries, key).or_else(|| last_value(base_entries, key))
    }

    /// Returns the trimmed `value`, resolving it from the launch settings if it is `${NAME:default}`. Returns `None` if it is unknown.
    pub(super) fn resolve<'e>(&'e self, value: &'e Text) -> Option<Slice<'e>> {
        let trimmed = value.slice().trim();
        let text = trimmed.known_str()?;
        if !text.starts_with("${") || !text.ends_with('}') {
            return Some(trimmed);
        }

        let placeholder = trimmed.range("${".len()..text.len() - 1);
        let (name, default) = match placeholder.split_once(b':') {
            Some((name, default)) => (name, Some(default)),
            None => (placeholder, None),
        };
        let resolved =
            last_value(&self.entries, name.as_str()).map(|value| value.slice().trim()).or(default)?;
        resolved.known_str().map(|_| resolved)
    }
}

/// Returns the profiles in the container's `SPRING_PROFILES_ACTIVE`.
pub(crate) fn profiles_of_container(process: &Process) -> Vec<&str> {
    let list = process.variable("SPRING_PROFILES_ACTIVE").and_then(|variable| variable.value.as_ref());
    list.into_iter().flat_map(|list| list.as_str().split(',')).map(str::trim).collect()
}

/// Returns `true` if the entry's value is a literal, or comes from an env file that all `starts` of its project use in the same way.
fn has_fixed_value(sources: &Sources, entry: &ProgramEntry, starts: Option<&ComposeStarts>) -> bool {
    let (key_span, value_span) = (entry.key.span(), entry.value.span());
    if value_span.file != key_span.file {
        return starts.is_none_or(|starts| have_same_variables(&starts.all));
    }

    // In `NAME=${VARIABLE:-default}`, the value's span only covers the default, so the text from the key on is searched for a `$`.
    let is_default = sources.line(key_span) == sources.line(value_span)
        && sources.text(key_span.cover(value_span)).contains('$');
    !is_default && !sources.text(entry.value.place()).contains('$')
}

/// Returns `true` if all `starts` have the same env files and variables, and no unknown variables.
fn have_same_variables(starts: &[ComposeStart]) -> bool {
    let Some(first) = starts.first() else { return true };
    starts.iter().all(|start| {
        !start.may_have_unread_variables
            && first.env_files == start.env_files
            && start_variables(first).eq(start_variables(start))
    })
}

fn start_variables(start: &ComposeStart) -> impl Iterator<Item = (&str, &str)> {
    start.variables.iter().map(|(name, value)| (name.as_str(), value.as_str()))
}

/// Returns the value of the last entry for `key`, in any spelling that Spring's relaxed binding accepts.
pub(super) fn last_value<'e>(entries: &'e [ProgramEntry], key: &str) -> Option<&'e Text> {
    last_entry(entries, key).map(|entry| &entry.value)
}

fn last_entry<'e>(entries: &'e [ProgramEntry], key: &str) -> Option<&'e ProgramEntry> {
    let key = relaxed_name(key);
    entries.iter().rfind(|entry| relaxed_name(entry.key.as_str()) == key)
}

/// Returns an entry for each variable of the container. A variable without a value takes it from the shell, so its value is a hole.
fn container_variables(process: &Process) -> impl Iterator<Item = ProgramEntry> {
    process.environment.iter().map(|Variable { name, value, .. }| match value {
        Some(value) => entry_for_variable(name, value),
        None => entry_for_variable(name, &Text::hole(name.span())),
    })
}

/// Converts a variable such as `SPRING_PROFILES_ACTIVE` to an entry with the key `spring.profiles.active`.
fn entry_for_variable(name: &Text, value: &Text) -> ProgramEntry {
    ProgramEntry {
        key: Text::decoded(name.as_str().to_lowercase().replace('_', "."), name.span()),
        value: value.clone(),
    }
}

/// Returns an entry for each `--spring.key=value` and `-Dspring.key=value` in `text`.
fn spring_options(text: &Text) -> impl Iterator<Item = ProgramEntry> {
    let words =
        text.slice().split(b' ').filter(|word| starts_with_any(word.as_str(), &["--spring.", "-Dspring."]));
    words.filter_map(|word| {
        // `--` and `-D` have the same length.
        let (key, value) = word.range("--".len()..word.as_str().len()).split_once(b'=')?;
        Some(ProgramEntry { key: key.to_text(), value: value.trim().to_text() })
    })
}

fn loads_external_config(entry: &ProgramEntry) -> bool {
    starts_with_any(entry.key.as_str(), &["spring.config.", "spring.application.json"])
}

/// Returns `true` if the mount's target is a `config` folder or an `application*` file, where Spring looks for settings.
fn may_mount_config(mount: &Mount) -> bool {
    let name = path::file_name(mount.target.as_str().trim_end_matches('/'));
    name == "config" || name.starts_with("application")
}
