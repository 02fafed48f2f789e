//! Which files are searched for limits, and what their paths suggest.

use super::names::has_limit;
use crate::shared::code_files::{is_code, is_own};
use crate::shared::prelude::*;
use crate::shared::{file_names, signs};
use crate::unread::other_tools::{is_for_other_tool, is_for_provisioning};
use crate::unread::{extension, open_where};
use knowledge::image::dockerfile;
use model::folders::{is_for_tests, is_test};
use reading::source::role_of;
use reading::words::contains_any;

/// Languages that no other stage reads.
const OTHER_CODE: [&str; 8] = ["scala", "groovy", "c", "cc", "cpp", "ex", "exs", "sql"];

const SETTINGS: [&str; 5] = ["toml", "conf", "cfg", "ini", "config"];

/// Opens the files with a limit that no other stage has needed.
pub(super) fn open(reader: &mut Reader<'_>, model: &Model) {
    open_where(reader, may_have_settings, |_, text| has_limit(text));

    let files = reader.files;
    for name in files.listed(&is_source) {
        if reader.sources.find(&name).is_some() || !is_of_program(reader, model, &name) {
            continue;
        }
        if files.read(&name).is_ok_and(|text| has_limit(&text)) && !files.is_ignored(&name) {
            // A file that cannot be opened has nothing to point at.
            let _ = reader.open(&name);
        }
    }
}

/// JSON and XML are mostly data, so their path has to suggest settings.
fn may_have_settings(file: &str) -> bool {
    const WORDS: [&str; 10] =
        ["connect", "source", "sink", "topic", "settings", "conf", "produc", "kafka", "client", "app."];
    let is_named = || file.rsplit('/').take(2).any(|part| contains_any(&part.to_ascii_lowercase(), &WORDS));

    SETTINGS.contains(&extension(file))
        || signs::is_template(file)
        || signs::is_env_file(file)
        || is_for_other_tool(file)
        || dockerfile::variant(path::file_name(file)).is_some()
        || (matches!(extension(file), "json" | "xml") && is_named())
}

pub(super) fn is_source(file: &str) -> bool {
    is_code(file) || OTHER_CODE.contains(&extension(file))
}

/// Other files, such as kraftlint's own, may only name a key.
pub(super) fn may_compute_values(file: &str) -> bool {
    role_of(file).is_some()
        || signs::is_template(file)
        || is_source(file)
        || is_for_provisioning(file)
        || extension(file) == "conf"
}

/// False for tests, examples and the libraries of others.
pub(super) fn is_of_program(reader: &Reader<'_>, model: &Model, file: &str) -> bool {
    const OTHERS: [&str; 8] =
        ["third_party", "third-party", "thirdparty", "_vendor", "vendored", "deps", ".venv", "docs"];
    let top = reader.names.top(model, file);
    let below = file.strip_prefix(top).unwrap_or(file);

    is_own(file, top)
        && !is_test(path::file_name(file))
        && !is_for_tests(below)
        && !below.split('/').any(|folder| OTHERS.contains(&folder))
}

/// Is it a sample, a backup or a note?
pub(super) fn is_spare(file: &str) -> bool {
    if is_source(file) || signs::is_template(file) {
        return false;
    }
    signs::is_sample(file)
        || file_names::is_of_backup(path::file_name(file))
        || matches!(extension(file), "txt" | "rst" | "adoc")
}

/// Is it a file with values for Helm, or with variables for Ansible?
pub(super) fn has_variables(file: &str) -> bool {
    let mut folders = path::parent(file).rsplit('/').take(2);
    path::file_name(file).contains("values")
        || folders.any(|folder| matches!(folder, "defaults" | "group_vars" | "host_vars" | "vars"))
}

/// The profile in a name such as `application-cloud.yml`.
pub(super) fn profile(file: &str) -> Option<&str> {
    path::file_name(file).strip_prefix("application-")?.split('.').next()
}

/// The stage in a path such as `prod/app.toml` or `appsettings.Production.json`.
pub(super) fn stage(file: &str) -> Option<String> {
    // The folders of a Java package have any names, such as `dev/acme`.
    let folder = path::parent(file).split("src/main/").next().unwrap_or_default();
    let mut words = path::file_name(file).split(['.', '-', '_']).chain(folder.rsplit('/'));
    words.find(|word| signs::is_stage(word)).map(str::to_ascii_lowercase)
}
