//! What a Spring application gets from outside its files, and which profiles are on then.

use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::programs::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::bare;
use kraftlint_reading::compose::{ComposeStart, ComposeStarts, ServiceBuild};

const ACTIVE: &str = "spring.profiles.active";

/// The settings from the start of an application. They win over its files.
pub(super) struct SpringLaunchSettings {
    /// Those that win come last.
    pub(super) entries: Vec<ProgramEntry>,
    /// A script or an env file that was not read may choose the profiles.
    may_choose_profiles: bool,
    /// Each start turns on the same profiles, and none of them is only a default.
    pub(super) has_fixed_profiles: bool,
    /// Other files may replace those in the image.
    pub(super) has_other_files: bool,
}

impl SpringLaunchSettings {
    pub(super) fn of(
        reader: &mut Reader<'_>,
        process: &Process,
        build: &ServiceBuild,
        starts: Option<&ComposeStarts>,
    ) -> SpringLaunchSettings {
        let built = dockerfiles::read(reader, build).map(|(built, _)| built);
        let of_image = built.as_ref();
        let entrypoint = process.entrypoint.as_ref().or(of_image.and_then(|own| own.entrypoint.as_ref()));
        let command = process.command.as_ref().or(of_image.and_then(|own| own.command.as_ref()));
        let words = Vec::from_iter(entrypoint.into_iter().chain(command).flat_map(|own| &own.words));

        let image_variables = of_image.into_iter().flat_map(|own| &own.variables);
        let mut entries = Vec::from_iter(image_variables.map(|(name, value)| of_variable(name, value)));
        entries.extend(variables(process));
        let options =
            Vec::from_iter(entries.iter().map(|one| &one.value).chain(words.clone()).flat_map(options));
        entries.extend(options);

        let has_script = words.iter().any(|word| word.as_str().contains(".sh"));
        let chosen = last_entry(&entries, ACTIVE);
        SpringLaunchSettings {
            has_fixed_profiles: chosen.is_some_and(|list| is_fixed(&reader.sources, list, starts)),
            may_choose_profiles: built.is_none() || has_script || process.environment_incomplete.is_some(),
            has_other_files: entries.iter().any(brings_files) || process.mounts.iter().any(may_have_settings),
            entries,
        }
    }

    /// The profiles that are on, those that win last. `None` if neither the start nor the `common` files say that.
    pub(super) fn profiles(&self, common: &[ProgramEntry]) -> Option<Vec<String>> {
        let is_chosen = last_value(&self.entries, ACTIVE).is_some();
        if self.has_other_files || (self.may_choose_profiles && !is_chosen) {
            return None;
        }

        let active = self.value(common, ACTIVE).or_else(|| self.value(common, "spring.profiles.default"))?;
        let included = [common, &self.entries].map(|entries| last_value(entries, "spring.profiles.include"));
        let mut profiles = Vec::new();
        for list in included.into_iter().flatten().chain([active]) {
            self.add_with_groups(&mut profiles, list, common)?;
        }
        (!profiles.is_empty()).then_some(profiles)
    }

    /// Adds each profile of a list, and after it those of its group. `None` if one of them is unknown.
    fn add_with_groups(
        &self,
        profiles: &mut Vec<String>,
        list: &Text,
        common: &[ProgramEntry],
    ) -> Option<()> {
        const MOST_PROFILES: usize = 64;
        for name in self.resolve(list)?.as_str().split(',').map(str::trim).filter(|name| !name.is_empty()) {
            // Maven fills in `@profile@`.
            if name.contains(['$', '@']) || profiles.len() >= MOST_PROFILES {
                return None;
            }
            if profiles.iter().any(|known| known == name) {
                continue;
            }
            profiles.push(name.to_owned());
            if let Some(group) = self.value(common, &format!("spring.profiles.group.{name}")) {
                self.add_with_groups(profiles, group, common)?;
            }
        }
        Some(())
    }

    fn value<'e>(&'e self, common: &'e [ProgramEntry], key: &str) -> Option<&'e Text> {
        last_value(&self.entries, key).or_else(|| last_value(common, key))
    }

    /// The text of a value, which may be `${NAME:default}`. `None` if it is unknown.
    pub(super) fn resolve<'e>(&'e self, value: &'e Text) -> Option<Slice<'e>> {
        let whole = value.slice().trim();
        let text = whole.known()?;
        if !text.starts_with("${") || !text.ends_with('}') {
            return Some(whole);
        }

        let reference = whole.range("${".len()..text.len() - 1);
        let (name, default) =
            reference.split_once(b':').map_or((reference, None), |(name, rest)| (name, Some(rest)));
        let found = last_value(&self.entries, name.as_str()).map(|value| value.slice().trim()).or(default)?;
        found.known().map(|_| found)
    }
}

/// The profiles that the variables of a container turn on.
pub(crate) fn profiles_of_container(process: &Process) -> Vec<&str> {
    let list = process.variable("SPRING_PROFILES_ACTIVE").and_then(|variable| variable.value.as_ref());
    list.into_iter().flat_map(|list| list.as_str().split(',')).map(str::trim).collect()
}

/// Whether a value is written out, or is in an env file that all `starts` of its project use as it is.
fn is_fixed(
    sources: &Sources,
    ProgramEntry { key, value }: &ProgramEntry,
    starts: Option<&ComposeStarts>,
) -> bool {
    // In `NAME=${VARIABLE}`, the value is only a part of a text, and does not know the place of the reference.
    let is_from_other_file = value.span().file != key.span().file;
    let is_default = !is_from_other_file
        && sources.line(key.span()) == sources.line(value.span())
        && sources.text(key.span().cover(value.span())).contains('$');
    if !is_from_other_file && !is_default && !sources.text(value.place()).contains('$') {
        return true;
    }
    let all = starts.map_or(&[][..], |starts| &starts.all);
    let is_like_first = |start: &ComposeStart| {
        let is_same =
            |first: &ComposeStart| first.env_files == start.env_files && values(first).eq(values(start));
        !start.has_open_variables && all.first().is_some_and(is_same)
    };
    is_from_other_file && all.iter().all(is_like_first)
}

fn values(start: &ComposeStart) -> impl Iterator<Item = (&str, &str)> {
    start.variables.iter().map(|(name, value)| (name.as_str(), value.as_str()))
}

/// The value that wins for a key in any of its spellings.
pub(super) fn last_value<'e>(entries: &'e [ProgramEntry], key: &str) -> Option<&'e Text> {
    last_entry(entries, key).map(|entry| &entry.value)
}

fn last_entry<'e>(entries: &'e [ProgramEntry], key: &str) -> Option<&'e ProgramEntry> {
    let key = bare(key);
    entries.iter().rfind(|entry| bare(entry.key.as_str()) == key)
}

/// A variable without a value takes it from the shell, so it is unknown.
fn variables(process: &Process) -> impl Iterator<Item = ProgramEntry> {
    process.environment.iter().map(|Variable { name, value, .. }| match value {
        Some(value) => of_variable(name, value),
        None => of_variable(name, &Text::hole(name.span())),
    })
}

fn of_variable(name: &Text, value: &Text) -> ProgramEntry {
    ProgramEntry {
        key: Text::decoded(name.as_str().to_lowercase().replace('_', "."), name.span()),
        value: value.clone(),
    }
}

/// Each `--spring.key=value` and `-Dspring.key=value` in a text.
fn options(text: &Text) -> impl Iterator<Item = ProgramEntry> {
    let words =
        text.slice().split(b' ').filter(|word| starts_with_any(word.as_str(), &["--spring.", "-Dspring."]));
    words.filter_map(|word| {
        let (key, value) = word.range("--".len()..word.as_str().len()).split_once(b'=')?;
        Some(ProgramEntry { key: key.to_text(), value: value.trim().to_text() })
    })
}

fn brings_files(entry: &ProgramEntry) -> bool {
    starts_with_any(entry.key.as_str(), &["spring.config.", "spring.application.json"])
}

fn may_have_settings(mount: &Mount) -> bool {
    let name = path::file_name(mount.target.as_str().trim_end_matches('/'));
    name == "config" || name.starts_with("application")
}
