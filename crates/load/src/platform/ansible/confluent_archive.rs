//! Where cp-ansible unpacks the platform, if it does not install packages.
//!
//! Source: `binary_base_path` in `roles/variables` of confluentinc/cp-ansible.

use kraftlint_reading::jinja::JinjaEvaluator;

/// The folder with Kafka's tools. `release` is that of the collection.
pub(super) fn tools(evaluator: &mut JinjaEvaluator<'_>, release: Option<&str>) -> Option<String> {
    if first_defined(evaluator, &["installation_method"], None)? != "archive" {
        return None;
    }

    let bases = ["config_base_path", "archive_config_base_path", "archive_destination_path"];
    let base = first_defined(evaluator, &bases, Some("/opt/confluent"))?;
    let version = first_defined(evaluator, &["archive_version", "confluent_package_version"], release)?;
    let folder = format!("{}/confluent-{version}/bin/", base.trim_end_matches('/'));

    // It becomes a part of commands.
    let is_plain = folder.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c));
    (is_plain && folder.starts_with('/')).then_some(folder)
}

fn first_defined(
    evaluator: &mut JinjaEvaluator<'_>,
    names: &[&str],
    default: Option<&str>,
) -> Option<String> {
    for name in names {
        let value = evaluator.variable(name);
        if value.is_defined()? {
            return Some(value.text(value.place()?).as_str().to_owned());
        }
    }
    default.map(str::to_owned)
}
