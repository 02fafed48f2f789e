//! Builds a container's environment from `env_file` and `environment`.
//!
//! The precedence follows compose-go (`types/project.go`, `WithServicesEnvironmentResolved`; `types/mapping.go`). A later env file
//! overrides an earlier one, and `environment` overrides all files. An entry without a value removes the variable, unless the
//! project's variables supply a value.

mod entry;
mod inline;
mod list;
mod mapping;

use super::merged_files::RawService;
use super::problem::ComposeProblem;
use super::project_loader::ProjectLoader;
use super::service_env_files::{self, ServiceEnvFile};
use super::variable_table::VariableTable;
use crate::container::{OtherOption, Variable};
use crate::gap::InputGap;

/// The environment of one service.
pub(super) struct MergedEnvironment {
    pub(super) variables: Vec<Variable>,
    /// Why `variables` may be incomplete.
    pub(super) gap: Option<InputGap>,
    /// The entries of `env_file`.
    pub(super) env_files: Vec<OtherOption>,
}

/// Merges the variables in a service's `environment` with those in its env files.
///
/// Unless `loads_env_files` is set, the `env_file` entries are only validated, and none are returned.
pub(super) fn read(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
    loads_env_files: bool,
) -> MergedEnvironment {
    let (inline_variables, mut gap) = inline::read_inline_environment(loader, service_name, service);
    let env_files = service_env_files::merged_env_files(loader, service_name, service);
    if !loads_env_files || env_files.is_empty() {
        return MergedEnvironment { variables: inline_variables.into_list(), gap, env_files: Vec::new() };
    }

    let env_file_options = env_files.iter().map(ServiceEnvFile::as_option).collect();
    let mut merged = VariableTable::default();
    for env_file in env_files {
        service_env_files::apply_env_file(loader, env_file, &inline_variables, &mut merged, &mut gap);
    }
    for variable in inline_variables.into_list() {
        merged.set(variable);
    }

    let variables = merged.into_list();
    if loader.has_raw_env_files {
        // These bypass the removal of duplicates, so that each service that shares the env file gets the problem.
        let problems =
            variables.iter().filter_map(|variable| check_quotes_from_raw_env_file(variable, service_name));
        loader.problems.list.extend(problems);
    }
    MergedEnvironment { variables, gap, env_files: env_file_options }
}

/// Returns a problem if a value from an env file is still in quotes. `docker stack deploy` passes `A="1"` on with its quotes.
fn check_quotes_from_raw_env_file(variable: &Variable, service_name: &str) -> Option<ComposeProblem> {
    let value = variable.value.as_ref()?;
    if !variable.is_from_env_file || !entry::is_quoted(value.as_str()) {
        return None;
    }
    Some(ComposeProblem::QuotedValue {
        value: value.clone(),
        name: variable.name.to_string(),
        service: service_name.to_owned(),
    })
}
