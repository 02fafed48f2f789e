//! The fields that a Compose service can have, such as `image` and `ports`.

/// Declares [`Field`] with a variant for each `Variant = "key"`, and the conversions between fields and keys.
macro_rules! fields {
    ($($variant:ident = $name:literal,)*) => {
        /// The keys of the fields that have a variant of their own.
        const FIELDS_WITH_VARIANT: &[&str] = &[$($name),*];

        /// A field of a service. The fields that kraftlint uses most have a variant of their own.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub(super) enum Field {
            $($variant,)*
            /// Another field that Compose knows, by its index in [`OTHER_FIELDS`].
            Other(u8),
            /// A key that starts with `x-`. It has no effect, but its values in different files must be mergeable.
            Extension,
        }

        impl Field {
            /// Returns the field whose key is `name`, or `None` if Compose does not know the key.
            pub(super) fn named(name: &str) -> Option<Field> {
                Some(match name {
                    // This is the old name of `develop` (compose-go `loader/aliases.go`).
                    "x-develop" => return Field::named("develop"),
                    $($name => Field::$variant,)*
                    name if name.starts_with("x-") => Field::Extension,
                    _ => {
                        let index = OTHER_FIELDS.binary_search(&name).ok()?;
                        Field::Other(u8::try_from(index).ok()?)
                    }
                })
            }

            /// Returns the key of the field, or `x-` for any extension.
            pub(super) fn name(self) -> &'static str {
                match self {
                    $(Field::$variant => $name,)*
                    Field::Other(index) => OTHER_FIELDS.get(usize::from(index)).copied().unwrap_or(""),
                    Field::Extension => "x-",
                }
            }
        }
    };
}

fields! {
    Build = "build",
    Command = "command",
    Configs = "configs",
    ContainerName = "container_name",
    DependsOn = "depends_on",
    Deploy = "deploy",
    Entrypoint = "entrypoint",
    EnvFile = "env_file",
    Environment = "environment",
    Extends = "extends",
    ExtraHosts = "extra_hosts",
    Healthcheck = "healthcheck",
    Hostname = "hostname",
    Image = "image",
    Links = "links",
    NetworkMode = "network_mode",
    Networks = "networks",
    Ports = "ports",
    Profiles = "profiles",
    Provider = "provider",
    Scale = "scale",
    Secrets = "secrets",
    Tmpfs = "tmpfs",
    Volumes = "volumes",
}

/// A shorter key is too ambiguous to be taken for the start of a field.
const MIN_KEY_LENGTH_FOR_SUGGESTION: usize = 4;

impl Field {
    /// Returns the message for a `key` that is not a field. It suggests a field for an abbreviation or a plural, such as `images`.
    pub(super) fn unknown_key_message(key: &str) -> String {
        let message = format!("`{key}` is not a valid key for a service");
        if key.len() < MIN_KEY_LENGTH_FOR_SUGGESTION {
            return message;
        }

        let singular = key.strip_suffix('s');
        match FIELDS_WITH_VARIANT.iter().find(|name| name.starts_with(key) || singular == Some(**name)) {
            Some(name) => format!("{message}; did you mean `{name}`?"),
            None => message,
        }
    }

    /// Returns `true` if a later value of the field replaces an earlier one, so that the earlier layer can be dropped.
    pub(super) fn is_replaced_on_merge(self) -> bool {
        matches!(
            self,
            Field::ContainerName | Field::Hostname | Field::Image | Field::NetworkMode | Field::Scale
        )
    }
}

/// The other fields of a service that compose-go v2.16.2 knows (`schema/compose-spec.json`), sorted for binary search.
pub(super) const OTHER_FIELDS: [&str; 70] = [
    "annotations",
    "attach",
    "blkio_config",
    "cap_add",
    "cap_drop",
    "cgroup",
    "cgroup_parent",
    "cpu_count",
    "cpu_percent",
    "cpu_period",
    "cpu_quota",
    "cpu_rt_period",
    "cpu_rt_runtime",
    "cpu_shares",
    "cpus",
    "cpuset",
    "credential_spec",
    "develop",
    "device_cgroup_rules",
    "devices",
    "dns",
    "dns_opt",
    "dns_search",
    "domainname",
    "expose",
    "external_links",
    "gpus",
    "group_add",
    "init",
    "ipc",
    "isolation",
    "label_file",
    "labels",
    "logging",
    "mac_address",
    "mem_limit",
    "mem_reservation",
    "mem_swappiness",
    "memswap_limit",
    "models",
    "oom_kill_disable",
    "oom_score_adj",
    "pid",
    "pids_limit",
    "platform",
    "post_start",
    "pre_start",
    "pre_stop",
    "privileged",
    "pull_policy",
    "pull_refresh_after",
    "read_only",
    "restart",
    "runtime",
    "security_opt",
    "shm_size",
    "stdin_open",
    "stop_grace_period",
    "stop_signal",
    "storage_opt",
    "sysctls",
    "tty",
    "ulimits",
    "umask",
    "use_api_socket",
    "user",
    "userns_mode",
    "uts",
    "volumes_from",
    "working_dir",
];
