//! The keywords, modules and options of Ansible that are followed. Any other makes unknown what it can set.
//!
//! Source: `fattributes` of `Play` and `Task`, the modules, and `config/base.yml` of ansible-core 2.19.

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
    Guard,
    Template,
    Copy,
    Command,
    Download,
    Container,
    Edit,
    /// `file`, if it makes a link.
    Link,
    /// The module of a firewall, or that for its service.
    Firewall,
    /// One that is not followed, and may set any variable.
    Opaque,
}

/// The keywords that are followed, with `with_…`.
const KEYWORDS: &str = "\
    when vars register tags notify loop args block rescue always delegate_to listen role \
    hosts tasks roles pre_tasks post_tasks handlers vars_files vars_prompt serial order strategy";

/// These neither set a variable nor skip a task.
const HARMLESS: &str = "\
    name become become_user become_method become_flags become_exe changed_when environment ignore_errors \
    no_log any_errors_fatal async collections connection debugger delay diff fact_path force_handlers \
    gather_facts gather_subset gather_timeout ignore_unreachable max_fail_percentage poll port remote_user \
    sudo sudo_user throttle timeout user";

/// Keywords of plays, which are parameters in the entry of a role.
const ONLY_OF_PLAYS: &str = "hosts order roles serial strategy user";

const OF_LOOP_CONTROL: &str = "loop_var index_var label pause extended extended_allitems";

/// The actions of `meta` that change neither variables nor the tasks to come.
pub(super) const IDLE_META: &str = "noop reset_connection clear_host_errors refresh_inventory";

/// The settings in `ansible.cfg` that change the variables of hosts and are not followed, each with its
/// harmless values.
const OTHER_SETTINGS: [(&str, &str); 6] = [
    ("force_valid_group_names", "never ignore"),
    ("playbook_vars_root", "top"),
    ("precedence", ""),
    ("vars_plugins", "~/.ansible/plugins/vars /usr/share/ansible/plugins/vars"),
    ("vars_plugins_enabled", "host_group_vars ansible.builtin.host_group_vars"),
    ("yaml_valid_extensions", ".yml .yaml .json"),
];

pub(super) fn module(key: &str, options: &JinjaValue) -> Option<AnsibleModule> {
    let says = |option: &str, word: &str| options.get(option).unwrap_or(options).source().contains(word);
    Some(match key.rsplit('.').next()? {
        "import_tasks" => AnsibleModule::ImportTasks,
        "include_tasks" | "include" => AnsibleModule::IncludeTasks,
        "import_role" => AnsibleModule::ImportRole,
        "include_role" => AnsibleModule::IncludeRole,
        "include_vars" => AnsibleModule::IncludeVars,
        "set_fact" => AnsibleModule::SetFact,
        "add_host" | "group_by" => AnsibleModule::Regroup,
        "meta" => AnsibleModule::Meta,
        "assert" | "fail" => AnsibleModule::Guard,
        "template" => AnsibleModule::Template,
        "copy" => AnsibleModule::Copy,
        "command" | "shell" => AnsibleModule::Command,
        "file" if says("state", "link") => AnsibleModule::Link,
        "ufw" | "firewalld" | "iptables" => AnsibleModule::Firewall,
        "service" | "systemd" | "systemd_service"
            if says("name", "firewalld") || says("name", "ufw") || says("state", "stopped") =>
        {
            AnsibleModule::Firewall
        }
        "get_url" | "unarchive" => AnsibleModule::Download,
        "load_vars" => AnsibleModule::Opaque,
        "action" | "local_action" => {
            let name = options.get("module").unwrap_or(options).source().split(' ').next()?;
            module(name, &JinjaValue::Null)?.sets_variables().then_some(AnsibleModule::Opaque)?
        }
        name if super::containers::STARTING.contains(&name) => AnsibleModule::Container,
        name if super::containers::EDITING.contains(&name) => AnsibleModule::Edit,
        _ => return None,
    })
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

    /// Are all of these options followed, or harmless?
    pub(super) fn follows(self, options: &JinjaValue) -> bool {
        let known = match self {
            AnsibleModule::ImportTasks | AnsibleModule::IncludeTasks => "file apply static",
            AnsibleModule::ImportRole | AnsibleModule::IncludeRole => {
                "name role apply public tasks_from vars_from defaults_from rolespec_validate allow_duplicates"
            }
            AnsibleModule::IncludeVars => "file name",
            AnsibleModule::Template | AnsibleModule::Copy => {
                "src dest content force remote_src lstrip_blocks owner group mode backup validate attributes \
                 checksum decrypt directory_mode follow local_follow newline_sequence selevel serole setype \
                 seuser unsafe_writes"
            }
            _ => return true,
        };
        options.entries().all(|(key, _)| key.source().is_empty() || has(known, key.source()))
    }
}

/// Is this keyword of a play, a role, a block or a task with `own` module followed, or harmless?
/// `None` if it is not a keyword.
pub(super) fn keyword(key: &str, value: &JinjaValue, own: Option<AnsibleModule>) -> Option<bool> {
    Some(match key {
        "run_once" | "delegate_facts" | "check_mode" => matches!(value, JinjaValue::Bool(..)),
        "until" | "retries" | "failed_when" => !own.is_some_and(AnsibleModule::sets_variables),
        "loop_control" => value.entries().all(|(key, _)| has(OF_LOOP_CONTROL, key.source())),
        "module_defaults" => value.entries().all(|(name, options)| {
            module(name.source(), options).is_none_or(|module| {
                !module.sets_variables() && module.follows(options) && options.get("force").is_none()
            })
        }),
        _ if has(HARMLESS, key) || has(KEYWORDS, key) || key.starts_with("with_") => true,
        _ => return None,
    })
}

/// Any other key of a task names its module, and any other key of a role's entry is a parameter.
pub(super) fn is_keyword_of_task(key: &str) -> bool {
    keyword(key, &JinjaValue::Null, None).is_some() && !has(ONLY_OF_PLAYS, key)
}

/// Is this setting of `ansible.cfg` followed, or harmless?
pub(super) fn setting(key: &str, values: &[&str]) -> bool {
    let other = OTHER_SETTINGS.iter().find(|(other, _)| *other == key);
    other.is_none_or(|(_, harmless)| values.iter().all(|value| has(harmless, value)))
}

pub(super) fn has(list: &str, word: &str) -> bool {
    list.contains(word) && list.split(' ').any(|one| one == word)
}
