//! Finds applications whose code reads the brokers' address from another variable than the one that their container sets, such as
//! `KAFKA_BROKER` instead of `KAFKA_BROKERS`.

use std::ops::Range;

use super::code_files::{list_user_code, read_code};
use super::mounted_settings::is_settings_file;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_model::MisnamedVariable;

/// The code that precedes the name of an environment variable in common languages.
const VARIABLE_LOOKUPS: [&str; 14] = [
    "process.env.",
    "process.env['",
    "process.env[\"",
    "os.environ[\"",
    "os.environ['",
    "os.environ.get(\"",
    "os.environ.get('",
    "getenv(\"",
    "getenv('",
    "os.Getenv(\"",
    "os.LookupEnv(\"",
    "ENV[\"",
    "ENV.fetch(\"",
    "::var(\"",
];

/// Lower-case names from configuration libraries. With such a library, the code may read a variable without containing its name.
const CONFIGURATION_LIBRARY_MARKERS: [&str; 6] =
    ["envconfig", "viper", "basesettings", "environ.env", "automaticenv", "configparser"];

/// Returns, for each of the model's clients, the variable that its code reads instead of the one that it gets.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Option<Box<MisnamedVariable>>> {
    let source_files = list_user_code(reader, model);
    model
        .clients
        .iter()
        .map(|client| find_for_client(reader, model, client, &source_files).map(Box::new))
        .collect()
}

/// Returns the mismatch if the client gets its address from one variable that its code never reads, while the code reads an unset one.
fn find_for_client(
    reader: &mut Reader<'_>,
    model: &Model,
    client: &Client,
    source_files: &[String],
) -> Option<MisnamedVariable> {
    let process_ref = client.process?;
    let (process, deployment) = (model.process(process_ref)?, model.deployment_of(process_ref)?);
    if process.environment_gap.is_some() || model.neighbour_of(process_ref).is_some() {
        return None;
    }

    let build = process.build.as_ref()?;
    let context = build.folder.as_deref()?;
    // The folder of the deployment itself may contain the code of the other services, too.
    let has_other_builds = || deployment.processes.iter().filter(|other| other.build.is_some()).count() > 1;
    if context == deployment.folder && has_other_builds() {
        return None;
    }

    // The client must get its address from exactly one variable.
    let [(set_variable, _)] = client.bootstrap.as_slice() else { return None };
    // The name must be that of a variable, and not of an option or a mounted file.
    process.variable(set_variable.as_str())?;

    let (image, _) = dockerfiles::read(reader, build)?;
    let is_set = |name: &str| {
        process.variable(name).is_some()
            || image.variables.iter().any(|(in_image, _)| in_image.as_str() == name)
    };
    let mut read_variable = None;
    for file in path::all_below(source_files, context) {
        let code = read_code(reader, file)?;
        if may_read_variable(code.as_str(), set_variable.as_str()) {
            return None;
        }
        read_variable = read_variable.or_else(|| first_unset_broker_variable(&code, is_set));
    }

    let misnamed = MisnamedVariable { name_in_code: read_variable?, name_in_container: set_variable.clone() };
    if settings_files_mention_either(reader, model, context, &misnamed) { None } else { Some(misnamed) }
}

fn may_read_variable(code: &str, variable: &str) -> bool {
    let code = code.to_ascii_lowercase();
    contains_any(&code, &CONFIGURATION_LIBRARY_MARKERS) || code.contains(&variable.to_ascii_lowercase())
}

/// Returns the name of a variable for the brokers' address that `code` reads, but that is not set.
fn first_unset_broker_variable(code: &Text, is_set: impl Fn(&str) -> bool) -> Option<Text> {
    let range = variable_name_ranges(code.as_str()).find(|range| {
        let name = code.as_str().get(range.clone()).unwrap_or_default();
        is_broker_variable(name) && !is_set(name)
    })?;
    Some(code.slice().range(range).to_text())
}

/// Returns `true` if an env file or settings file in the build `context` mentions one of the two variables. Such a file may set the
/// variable that the code reads, or refer to the one that the container sets.
fn settings_files_mention_either(
    reader: &mut Reader<'_>,
    model: &Model,
    context: &str,
    variables: &MisnamedVariable,
) -> bool {
    let deployment_files = model.non_kubernetes_files();
    let settings_files = reader.files.listed(&|name| name.starts_with(".env") || is_settings_file(name));

    for file in settings_files.iter().filter(|file| path::is_below(file, context)) {
        if let Some(content) = read_code(reader, file)
            && !deployment_files.contains(&content.file())
            && [&variables.name_in_code, &variables.name_in_container]
                .iter()
                .any(|name| content.as_str().contains(name.as_str()))
        {
            return true;
        }
    }
    false
}

/// Returns `true` for a name such as `KAFKA_URL`, but not for the address of Schema Registry or Kafka Connect.
fn is_broker_variable(name: &str) -> bool {
    const ADDRESS_SUFFIXES: [&str; 10] =
        ["SERVERS", "SERVER", "BROKERS", "BROKER", "URL", "URI", "HOST", "HOSTS", "ADDR", "ADDRESS"];
    contains_any(name, &["KAFKA", "BROKER", "BOOTSTRAP"])
        && ends_with_any(name, &ADDRESS_SUFFIXES)
        && !contains_any(name, &["REGISTRY", "CONNECT"])
}

/// Returns the byte ranges of the names of the environment variables that `code` reads.
fn variable_name_ranges(code: &str) -> impl Iterator<Item = Range<usize>> {
    let lookups = VARIABLE_LOOKUPS.into_iter().flat_map(|lookup| code.match_indices(lookup));
    lookups.map(|(lookup_start, lookup)| {
        let start = lookup_start + lookup.len();
        let rest = code.get(start..).unwrap_or_default();
        let length = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        start..start + length
    })
}
