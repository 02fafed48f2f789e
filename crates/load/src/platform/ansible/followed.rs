//! The keywords, modules, options and settings of Ansible that kraftlint supports.
//!
//! An unsupported one makes the variables unknown that it could set.
//!
//! Source: `fattributes` of `Play` and `Task`, the modules, and `config/base.yml` of ansible-core 2.19.

use super::containers::{CONTAINER_MODULES, EDIT_MODULES};
use super::inventories::DEFAULT_YAML_EXTENSIONS;
use kraftlint_reading::jinja::JinjaValue;

/// The modules that matter for Kafka, or for the variables of later tasks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum AnsibleModule {
    ImportTasks,
    IncludeTasks,
    ImportRole,
    IncludeRole,
    IncludeVars,
    SetFact,
    /// `add_host` and `group_by`.
    Regroup,
    Meta,
    /// `assert` and `fail`.
    AssertOrFail,
    Template,
    Copy,
    /// `command` and `shell`.
    Command,
    /// `get_url` and `unarchive`.
    Download,
    /// `docker_container` and `podman_container`.
    Container,
    /// A module that edits a file, such as `lineinfile`.
    Edit,
    /// `file`, if it makes a link.
    Link,
    /// The module of a firewall, or a service module that names a firewall or stops any service.
    Firewall,
    /// A module that is not evaluated and may set any variable.
    Opaque,
}

impl AnsibleModule {
    fn sets_variables(self) -> bool {
        matches!(
            self,
            AnsibleModule::IncludeVars
                | AnsibleModule::SetFact
                | AnsibleModule::Regroup
                | AnsibleModule::Opaque
        )
    }

    /// Returns `true` if each of the `options` of this module is supported or harmless.
    pub(super) fn supports_options(self, options: &JinjaValue) -> bool {
        let supported = match self {
            AnsibleModule::ImportTasks | AnsibleModule::IncludeTasks => TASK_FILE_OPTIONS,
            AnsibleModule::ImportRole | AnsibleModule::IncludeRole => ROLE_OPTIONS,
            AnsibleModule::IncludeVars => INCLUDE_VARS_OPTIONS,
            AnsibleModule::Template | AnsibleModule::Copy => TEMPLATE_AND_COPY_OPTIONS,
            _ => return true,
        };
        options.entries().all(|(key, _)| key.raw_text() == FREE_FORM || supported.contains(&key.raw_text()))
    }
}

/// The name under which a free-form argument, such as the file in `include_tasks: setup.yml`, is stored among the options of a task.
pub(super) const FREE_FORM: &str = "";

// The options that are supported or harmless, for the modules whose options are checked.
const TASK_FILE_OPTIONS: &[&str] = &["file", "apply", "static"];
const ROLE_OPTIONS: &[&str] = &[
    "name",
    "role",
    "apply",
    "public",
    "tasks_from",
    "vars_from",
    "defaults_from",
    "rolespec_validate",
    "allow_duplicates",
];
const INCLUDE_VARS_OPTIONS: &[&str] = &["file", "name"];
const TEMPLATE_AND_COPY_OPTIONS: &[&str] = &[
    "src",
    "dest",
    "content",
    "force",
    "remote_src",
    "lstrip_blocks",
    "owner",
    "group",
    "mode",
    "backup",
    "validate",
    "attributes",
    "checksum",
    "decrypt",
    "directory_mode",
    "follow",
    "local_follow",
    "newline_sequence",
    "selevel",
    "serole",
    "setype",
    "seuser",
    "unsafe_writes",
];

/// The keywords that are supported with any value, in addition to the loops `with_…`.
const SUPPORTED_KEYWORDS: &[&str] = &[
    "when",
    "vars",
    "register",
    "tags",
    "notify",
    "loop",
    "args",
    "block",
    "rescue",
    "always",
    "delegate_to",
    "listen",
    "role",
    "hosts",
    "tasks",
    "roles",
    "pre_tasks",
    "post_tasks",
    "handlers",
    "vars_files",
    "vars_prompt",
    "serial",
    "order",
    "strategy",
];

/// The keywords that neither set a variable nor skip a task.
const HARMLESS_KEYWORDS: &[&str] = &[
    "name",
    "become",
    "become_user",
    "become_method",
    "become_flags",
    "become_exe",
    "changed_when",
    "environment",
    "ignore_errors",
    "no_log",
    "any_errors_fatal",
    "async",
    "collections",
    "connection",
    "debugger",
    "delay",
    "diff",
    "fact_path",
    "force_handlers",
    "gather_facts",
    "gather_subset",
    "gather_timeout",
    "ignore_unreachable",
    "max_fail_percentage",
    "poll",
    "port",
    "remote_user",
    "sudo",
    "sudo_user",
    "throttle",
    "timeout",
    "user",
];

/// The keywords that only a play has. In the entry of a role, these names are parameters.
const PLAY_ONLY_KEYWORDS: &[&str] = &["hosts", "order", "roles", "serial", "strategy", "user"];

const SUPPORTED_LOOP_CONTROL_KEYS: &[&str] =
    &["loop_var", "index_var", "label", "pause", "extended", "extended_allitems"];

/// The actions of `meta` that change neither variables nor the remaining tasks.
pub(super) const HARMLESS_META_ACTIONS: &[&str] =
    &["noop", "reset_connection", "clear_host_errors", "refresh_inventory"];

/// The settings in `ansible.cfg` that change the variables of hosts and are not supported, each with its harmless values.
const UNSUPPORTED_SETTINGS: [(&str, &[&str]); 6] = [
    ("force_valid_group_names", &["never", "ignore"]),
    ("playbook_vars_root", &["top"]),
    ("precedence", &[]),
    ("vars_plugins", &["~/.ansible/plugins/vars", "/usr/share/ansible/plugins/vars"]),
    ("vars_plugins_enabled", &["host_group_vars", "ansible.builtin.host_group_vars"]),
    ("yaml_valid_extensions", DEFAULT_YAML_EXTENSIONS),
];

/// Returns the module that the `key` of a task names, such as `ansible.builtin.copy`, or `None` if it is not one that matters.
pub(super) fn parse_module(key: &str, options: &JinjaValue) -> Option<AnsibleModule> {
    // In the short form, such as `file: path=/a state=link`, all options are one string, which is searched as a whole.
    let option_contains =
        |option: &str, word: &str| options.get(option).unwrap_or(options).raw_text().contains(word);
    let may_control_firewall = || {
        option_contains("name", "firewalld")
            || option_contains("name", "ufw")
            || option_contains("state", "stopped")
    };

    Some(match key.rsplit('.').next()? {
        "import_tasks" => AnsibleModule::ImportTasks,
        "include_tasks" | "include" => AnsibleModule::IncludeTasks,
        "import_role" => AnsibleModule::ImportRole,
        "include_role" => AnsibleModule::IncludeRole,
        "include_vars" => AnsibleModule::IncludeVars,
        "set_fact" => AnsibleModule::SetFact,
        "add_host" | "group_by" => AnsibleModule::Regroup,
        "meta" => AnsibleModule::Meta,
        "assert" | "fail" => AnsibleModule::AssertOrFail,
        "template" => AnsibleModule::Template,
        "copy" => AnsibleModule::Copy,
        "command" | "shell" => AnsibleModule::Command,
        "file" if option_contains("state", "link") => AnsibleModule::Link,
        "ufw" | "firewalld" | "iptables" => AnsibleModule::Firewall,
        "service" | "systemd" | "systemd_service" if may_control_firewall() => AnsibleModule::Firewall,
        "get_url" | "unarchive" => AnsibleModule::Download,
        "load_vars" => AnsibleModule::Opaque,
        "action" | "local_action" if action_sets_variables(options) => AnsibleModule::Opaque,
        name if CONTAINER_MODULES.contains(&name) => AnsibleModule::Container,
        name if EDIT_MODULES.contains(&name) => AnsibleModule::Edit,
        _ => return None,
    })
}

/// Returns `true` if the value of `action` or `local_action` names a module that sets variables, as in `action: set_fact id=1`.
fn action_sets_variables(action: &JinjaValue) -> bool {
    let name = action.get("module").unwrap_or(action).raw_text().split(' ').next();
    name.and_then(|name| parse_module(name, &JinjaValue::Null)).is_some_and(AnsibleModule::sets_variables)
}

/// Returns whether the keyword `key` with `value` is supported or harmless, or `None` if `key` is not a keyword.
///
/// The keyword may belong to a play, a role, a block or a task. For a task, `task_module` is its module.
pub(super) fn keyword_support(
    key: &str,
    value: &JinjaValue,
    task_module: Option<AnsibleModule>,
) -> Option<bool> {
    Some(match key {
        // Only a literal boolean is supported, not `run_once: "{{ once }}"`.
        "run_once" | "delegate_facts" | "check_mode" => matches!(value, JinjaValue::Bool(..)),
        // Retries and custom failures are not simulated, which only matters if the task sets variables.
        "until" | "retries" | "failed_when" => !task_module.is_some_and(AnsibleModule::sets_variables),
        "loop_control" => {
            value.entries().all(|(key, _)| SUPPORTED_LOOP_CONTROL_KEYS.contains(&key.raw_text()))
        }
        "module_defaults" => {
            value.entries().all(|(name, options)| are_harmless_defaults(name.raw_text(), options))
        }
        _ if HARMLESS_KEYWORDS.contains(&key)
            || SUPPORTED_KEYWORDS.contains(&key)
            || key.starts_with("with_") =>
        {
            true
        }
        _ => return None,
    })
}

/// Returns `true` if the `options` that `module_defaults` gives the module `name` can be ignored.
fn are_harmless_defaults(name: &str, options: &JinjaValue) -> bool {
    let Some(module) = parse_module(name, options) else { return true };
    // `force: false` would keep `template` and `copy` from replacing a file.
    !module.sets_variables() && module.supports_options(options) && options.get("force").is_none()
}

/// Returns `true` if `key` is a keyword of tasks. Any other key of a task names its module, and any other key of a role is a parameter.
pub(super) fn is_keyword_of_task(key: &str) -> bool {
    keyword_support(key, &JinjaValue::Null, None).is_some() && !PLAY_ONLY_KEYWORDS.contains(&key)
}

/// Returns `true` unless the setting `key` of `ansible.cfg` changes the variables of hosts in an unsupported way.
pub(super) fn is_harmless_setting(key: &str, values: &[&str]) -> bool {
    let unsupported = UNSUPPORTED_SETTINGS.iter().find(|(name, _)| *name == key);
    unsupported.is_none_or(|(_, harmless_values)| values.iter().all(|value| harmless_values.contains(value)))
}
