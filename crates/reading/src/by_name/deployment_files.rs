//! Recognises the files that may deploy or configure something, such as Terraform code or Ansible variables.

use super::formats::{extension, is_env_file, is_template};
use crate::source::path;
use crate::words::contains_any;

/// Returns `true` for a Helm values file or a file with Ansible variables.
pub fn is_variables_file(file: &str) -> bool {
    path::file_name(file).contains("values") || has_ansible_variables(file)
}

/// Returns `true` if the file is in a folder in which Ansible looks for variables, or in a direct subfolder of one.
pub fn has_ansible_variables(file: &str) -> bool {
    let mut folders = path::parent(file).rsplit('/').take(2);
    folders.any(|folder| matches!(folder, "defaults" | "group_vars" | "host_vars" | "vars"))
}

/// Returns `true` for the input of a deployment tool that kraftlint does not evaluate, such as Terraform or Nomad.
///
/// That includes files with tasks, such as a `Jenkinsfile`, and scripts without an extension, such as `deploy`.
pub fn is_for_provisioning(file: &str) -> bool {
    let (name, extension) = (path::file_name(file), extension(file));
    let describes_machines =
        matches!(extension, "tf" | "tfvars" | "tftpl" | "bicep" | "nix" | "pp" | "sls" | "bu");
    let describes_workloads = matches!(extension, "hcl" | "nomad" | "jsonnet" | "libsonnet" | "cue");
    let defines_tasks = matches!(name, "Vagrantfile" | "Jenkinsfile" | "Justfile" | "justfile" | "Tiltfile");
    let is_setup_script = matches!(name, "bootstrap" | "deploy" | "install" | "provision" | "setup");
    describes_machines || describes_workloads || defines_tasks || is_setup_script
}

/// Returns `true` for a file that an unsupported tool may deploy: the input of a provisioning tool, a template other than an env file,
/// or a JSON file with a name such as `kafka-task.json`.
pub fn is_for_unsupported_tool(file: &str) -> bool {
    if extension(file) != "json" {
        // `.env.template` is a sample to copy, and not the input of a tool.
        return (is_template(file) && !is_env_file(file)) || is_for_provisioning(file);
    }

    // Most JSON files are data, so the name has to suggest a deployment.
    let name = path::file_name(file).to_ascii_lowercase();
    contains_any(&name, &["kafka", "kraft", "broker", "statefulset", "deployment", "manifest"])
        || contains_any(&name, &["task", "stack", "template", "packer", "cloudformation"])
}

/// Returns `true` for a general-purpose format, such as YAML or shell, in which a file may or may not deploy something.
pub fn has_general_purpose_format(file: &str) -> bool {
    matches!(
        extension(file),
        "" | "sh" | "bash" | "service" | "conf" | "ini" | "json" | "properties" | "yaml" | "yml"
    )
}

/// Returns `true` if a lower-case path has a part that is typical for Ansible, Helm and similar deployment tools.
pub fn has_deployment_path(file: &str) -> bool {
    contains_any(file, &["defaults/", "hosts", "inventor", "roles/", "templates/", "vars"])
        || contains_any(file, &["hiera", "kafka", "kustomization", "overlays/", "pulumi", "values"])
}

/// Returns `true` if the file may have the settings of a client or a topic.
pub fn may_have_settings(file: &str) -> bool {
    const SETTINGS_WORDS: [&str; 10] =
        ["connect", "source", "sink", "topic", "settings", "conf", "produc", "kafka", "client", "app."];
    let has_settings_word =
        || file.rsplit('/').take(2).any(|part| contains_any(&part.to_ascii_lowercase(), &SETTINGS_WORDS));

    match extension(file) {
        "toml" | "conf" | "cfg" | "ini" | "config" => true,
        // Most JSON and XML files are data, so the name of the file or its folder has to suggest settings.
        "json" | "xml" if has_settings_word() => true,
        _ => is_env_file(file) || is_for_unsupported_tool(file),
    }
}
