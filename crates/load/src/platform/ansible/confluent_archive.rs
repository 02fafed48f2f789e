//! Works out where cp-ansible unpacks Confluent Platform with `installation_method: archive`.
//!
//! Source: `binary_base_path` in `roles/variables` of confluentinc/cp-ansible.

use kraftlint_reading::jinja::JinjaEvaluator;

/// Returns the folder with Kafka's tools, such as `/opt/confluent/confluent-8.1.0/bin/`.
///
/// Returns `None` if packages are installed, or if the folder is unknown. `default_version` applies if no variable names a version.
pub(super) fn tool_folder(
    evaluator: &mut JinjaEvaluator<'_>,
    default_version: Option<&str>,
) -> Option<String> {
    if first_defined(evaluator, &["installation_method"], None)? != "archive" {
        return None;
    }

    let base_variables = ["config_base_path", "archive_config_base_path", "archive_destination_path"];
    let base = first_defined(evaluator, &base_variables, Some("/opt/confluent"))?;
    let version =
        first_defined(evaluator, &["archive_version", "confluent_package_version"], default_version)?;
    let folder = format!("{}/confluent-{version}/bin/", base.trim_end_matches('/'));

    // The folder is printed in commands that the user may paste into a shell.
    let is_shell_safe = folder.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c));
    (is_shell_safe && folder.starts_with('/')).then_some(folder)
}

/// Returns the value of the first defined variable among `names`, or else `default`. Returns `None` if it meets an unknown variable first.
fn first_defined(
    evaluator: &mut JinjaEvaluator<'_>,
    names: &[&str],
    default: Option<&str>,
) -> Option<String> {
    for name in names {
        let value = evaluator.evaluate_variable(name);
        if value.is_defined()? {
            return Some(value.to_traced_text(value.place()?).as_str().to_owned());
        }
    }
    default.map(str::to_owned)
}
