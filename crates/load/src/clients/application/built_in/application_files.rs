//! Locates and parses the settings files of frameworks, such as `application.yml` and `appsettings.json`.

use crate::shared::prelude::*;
use crate::shared::programs::program::{self, ProgramEntry};
use crate::shared::programs::{framework, spring_binding};

/// Returns the entries of a settings file that apply to all profiles.
///
/// The list is empty if the file is unreadable, or if it is an application's main YAML or JSON file and does not mention Kafka.
pub(super) fn read_entries(reader: &mut Reader<'_>, file_path: &str) -> Vec<ProgramEntry> {
    let Ok(file) = reader.open(file_path) else { return Vec::new() };
    if file_path.ends_with(".properties") {
        return spring_binding::normalise_keys(program::property_entries(&reader.parse_properties(file)));
    }

    let is_main_file = by_name::APPLICATION_SETTINGS.contains(&path::file_name(file_path));
    if is_main_file && !reader.code(file).as_str().to_ascii_lowercase().contains("kafka") {
        return Vec::new();
    }
    framework::entries_for_all_profiles(&reader.yaml(file))
}

/// Returns the files with the name `stem`, such as `application-dev`, that Spring finds next to `main_file` or in `config/` below it.
pub(super) fn find_spring_files(reader: &Reader<'_>, main_file: &str, stem: &str) -> Vec<String> {
    let mut files = Vec::new();
    for subfolder in ["", "config/"] {
        for extension in by_name::APPLICATION_FORMATS {
            let file = path::join(path::parent(main_file), &format!("{subfolder}{stem}.{extension}"));
            if reader.files.kind(&file) == Kind::File {
                files.push(file);
            }
        }
    }
    files
}
