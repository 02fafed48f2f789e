//! Reads the settings of the Spring profile or .NET environment that a container's variables select.

use super::application_files::{find_spring_files, read_entries};
use super::variables::ImageVariable;
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use crate::shared::programs::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;

pub(super) const SPRING_PROFILE_VARIABLE: &str = "SPRING_PROFILES_ACTIVE";

const DOTNET_ENVIRONMENT_VARIABLES: [&str; 2] = ["ASPNETCORE_ENVIRONMENT", "DOTNET_ENVIRONMENT"];

/// Returns the entries that the active profile adds to `main_file`, or `None` if they are unknown.
pub(super) fn read_profile_entries(
    reader: &mut Reader<'_>,
    main_file: &str,
    variables: &[ImageVariable],
) -> Option<Vec<ProgramEntry>> {
    if let Some(without_extension) = main_file.strip_suffix(".json") {
        let environment = first_value(variables, &DOTNET_ENVIRONMENT_VARIABLES).unwrap_or("Production");
        return read_dotnet_environment(reader, &format!("{without_extension}.{environment}.json"));
    }

    match first_value(variables, &[SPRING_PROFILE_VARIABLE]) {
        Some(profile) => read_spring_profile(reader, main_file, profile),
        // Without an active profile, Spring uses the profile `default`.
        None if find_spring_files(reader, main_file, "application-default").is_empty() => Some(Vec::new()),
        None => read_spring_profile(reader, main_file, "default"),
    }
}

/// Returns the value of the first variable that has one of the `names`.
fn first_value<'v>(variables: &'v [ImageVariable], names: &[&str]) -> Option<&'v str> {
    let variable = variables.iter().find(|variable| names.contains(&variable.name.as_str()))?;
    Some(variable.value.trim())
}

/// Returns the entries of a file such as `appsettings.Production.json`, or `None` if the file exists but has no key for the brokers.
fn read_dotnet_environment(reader: &mut Reader<'_>, file: &str) -> Option<Vec<ProgramEntry>> {
    if reader.files.kind(file) != Kind::File {
        return Some(Vec::new());
    }

    let entries = read_entries(reader, file);
    entries.iter().any(|entry| may_hold_servers(entry.key.as_str())).then_some(entries)
}

/// Returns the entries of a Spring profile, from its own file or from a YAML document for it. Returns `None` if they are unknown.
fn read_spring_profile(reader: &mut Reader<'_>, main_file: &str, profile: &str) -> Option<Vec<ProgramEntry>> {
    if !framework::is_one_profile(profile) {
        return None;
    }

    let profile_files = find_spring_files(reader, main_file, &format!("application-{profile}"));
    let mut sources: Vec<Vec<ProgramEntry>> =
        profile_files.iter().map(|file| read_entries(reader, file)).collect();
    let all_files = profile_files.iter().map(String::as_str).chain([main_file]);
    for yaml_file in all_files.filter(|file| !file.ends_with(".properties")) {
        let file = reader.open(yaml_file).ok()?;
        sources.push(framework::entries_for_profile(&reader.yaml(file), profile)?);
    }
    sources.retain(|entries| !entries.is_empty());

    match sources.len() {
        0 if profile_files.is_empty() && may_have_file_elsewhere(reader, main_file, profile) => None,
        0 => Some(Vec::new()),
        1 => sources.pop(),
        // It is unknown which of several sources takes precedence.
        _ => None,
    }
}

/// Returns `true` if the file of a profile is ignored by git, or is in another folder, such as that of another module.
fn may_have_file_elsewhere(reader: &Reader<'_>, main_file: &str, profile: &str) -> bool {
    let prefix = format!("application-{profile}.");
    let is_ignored = |extension: &str| {
        reader.files.is_ignored(&path::child(path::parent(main_file), &format!("{prefix}{extension}")))
    };
    by_name::APPLICATION_FORMATS.into_iter().any(is_ignored)
        || !reader.files.listed(&|name| name.starts_with(&prefix)).is_empty()
}
