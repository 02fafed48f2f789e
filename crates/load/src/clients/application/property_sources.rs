//! Decides whether an application may get authentication settings from other sources than its framework's configuration file.
//!
//! Frameworks such as Spring merge that file with further files, with the variables and arguments of the container, and with settings
//! in the code. If one of those mentions authentication, the file alone does not show how the application connects.

use std::cell::LazyCell;

use super::code_files::{build_context, read_code};
use crate::shared::prelude::*;
use crate::shared::programs::program::is_authentication_setting;
use crate::shared::search::source_code;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_reading::comments;

/// Returns, for each of the model's neighbours, whether it is a framework's file whose application may get authentication settings
/// from elsewhere.
pub(super) fn find_other_logins(reader: &mut Reader<'_>, model: &Model) -> Vec<bool> {
    let mut files_by_folder: HashMap<&str, Vec<&Neighbour>> = HashMap::default();
    for file in model.neighbours.iter().filter(|neighbour| is_framework_file(neighbour)) {
        files_by_folder.entry(&file.folder).or_default().push(file);
    }
    let container_logins = LazyCell::new(|| ContainerLogins::find(model));
    let files = reader.files;
    let source_files = LazyCell::new(|| files.listed(&by_name::is_supported_source_code));

    let mut may_have_other_login = |file: &Neighbour| {
        if sets_jvm_wide_login(file) {
            return true;
        }
        if bootstrap_address(file).is_none() {
            return false;
        }

        let mut siblings = files_by_folder.get(file.folder.as_str()).into_iter().flatten();
        if siblings.any(|sibling| may_add_login(sibling, file)) || container_logins.may_apply_to(&file.folder)
        {
            return true;
        }
        let Some((module, _)) = file.folder.split_once("src/main/resources") else { return false };
        let main_folder = format!("{module}src/main");
        path::all_below(&source_files, &main_folder)
            .any(|source_file| sets_security_protocol(reader, source_file))
    };
    model
        .neighbours
        .iter()
        .map(|neighbour| is_framework_file(neighbour) && may_have_other_login(neighbour))
        .collect()
}

/// Returns `true` if `neighbour` stands for a file such as `application.yml`, rather than for a container.
fn is_framework_file(neighbour: &Neighbour) -> bool {
    neighbour.process.is_none() && neighbour.program.parser == PropertiesParser::Framework
}

/// Returns `true` if the file has a key such as `spring.kafka.jaas.enabled`, which configures JAAS for the whole JVM.
fn sets_jvm_wide_login(file: &Neighbour) -> bool {
    file.settings
        .iter()
        .map(Setting::key)
        .any(|key| key.contains(".jaas.") && !key.ends_with("sasl.jaas.config"))
}

/// Returns `true` if `sibling`, a file in the same folder, may add its authentication settings to those of `file`.
fn may_add_login(sibling: &Neighbour, file: &Neighbour) -> bool {
    if sibling.anchor == file.anchor || !has_login_settings(sibling) {
        return false;
    }

    // A profile has a name such as `application-dev.yml`. The main file, and a profile without an address, may apply together with `file`.
    let is_profile = path::file_name(&sibling.name).contains(['-', ':']);
    if !is_profile || bootstrap_address(sibling).is_none() {
        return true;
    }
    // A profile with a different address is for another cluster. With the same address, it may be the profile that is in use.
    bootstrap_address(sibling) == bootstrap_address(file) && !has_login_settings(file)
}

fn has_login_settings(file: &Neighbour) -> bool {
    file.settings.iter().any(|setting| is_authentication_setting(setting.key()))
}

fn bootstrap_address(file: &Neighbour) -> Option<&str> {
    file.connections().next().map(|link| link.servers.value.as_str())
}

fn sets_security_protocol(reader: &mut Reader<'_>, source_file: &str) -> bool {
    // This cached keyword search rules out most files without opening them.
    if source_code::content_if_relevant(reader, source_file).is_none() {
        return false;
    }
    read_code(reader, source_file)
        .is_some_and(|code| contains_any(code.as_str(), &["security.protocol", "SECURITY_PROTOCOL_CONFIG"]))
}

/// The folders whose applications may run in a container that passes them authentication settings.
pub(super) struct ContainerLogins<'m> {
    folders: HashSet<&'m str>,
}

impl<'m> ContainerLogins<'m> {
    pub(super) fn find(model: &'m Model) -> Self {
        let mut folders = HashSet::default();
        for (process_ref, process) in model.processes() {
            if may_run_application(model, process_ref)
                && passes_login(process)
                && let Some(deployment) = model.deployment_of(process_ref)
            {
                folders.extend(possible_code_folder(deployment, process));
            }
        }
        Self { folders }
    }

    /// Returns `true` if the application in `folder` may get authentication settings from a container.
    pub(super) fn may_apply_to(&self, folder: &str) -> bool {
        path::upwards(folder).any(|above| self.folders.contains(above) && path::is_below(folder, above))
    }
}

/// Returns `true` unless the container runs a node, or a known program that is not a framework.
fn may_run_application(model: &Model, process_ref: ProcessRef) -> bool {
    let is_framework = |neighbour: &Neighbour| neighbour.program.parser == PropertiesParser::Framework;
    model.node_of(process_ref).is_none() && model.neighbour_of(process_ref).is_none_or(is_framework)
}

/// Returns `true` if the container has a variable for authentication, or passes such a setting as a `-D` option or a Spring property.
fn passes_login(process: &Process) -> bool {
    if process.variable_names().any(is_authentication_setting) {
        return true;
    }

    // `JAVA_OPTS` and `SPRING_APPLICATION_JSON` contain several settings.
    let option_variables =
        process.environment.iter().filter(|variable| contains_any(variable.name.as_str(), &["OPT", "JSON"]));
    let option_values = option_variables.filter_map(|variable| variable.value.as_ref());
    option_values.chain(process.actions().operands()).any(|text| {
        let text = comments::blank_comments(comments::ANY_FORMAT, text.as_str());
        contains_any(&text, &["-D", "spring"]) && is_authentication_setting(&text)
    })
}

/// Returns the folder whose code the process may run: the parent of the deployment's folder, narrowed to the build context if there is
/// one. Returns `None` if the two do not overlap.
fn possible_code_folder<'m>(deployment: &'m Deployment, process: &'m Process) -> Option<&'m str> {
    let folder = deployment.folder.as_str();
    // `path::parent` would lead down from `..`, not further up.
    let surroundings = if path::file_name(folder) == ".." { folder } else { path::parent(folder) };

    match build_context(process) {
        Some(context) if path::is_below(context, surroundings) => Some(context),
        Some(context) if !path::is_below(surroundings, context) => None,
        _ => Some(surroundings),
    }
}
