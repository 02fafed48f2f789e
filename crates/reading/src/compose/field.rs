//! The fields of a service.

/// Declares the fields that have a variant of their own, each with its name.
macro_rules! fields {
    ($($variant:ident = $name:literal,)*) => {
        /// A field of a service. Those that kraftlint uses have a variant of their own.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub(super) enum Field {
            $($variant,)*
            /// Another field that Compose knows, by its index in [`OTHER_FIELDS`].
            Other(u8),
            /// A key that starts with `x-`: it has no effect, but its values must be mergeable.
            Extension,
        }

        impl Field {
            /// The field of that name; `None` if Compose does not know it.
            pub(super) fn named(name: &str) -> Option<Field> {
                Some(match name {
                    // Its old name; the new one overrides it (`loader/aliases.go`).
                    "x-develop" => return Field::named("develop"),
                    $($name => Field::$variant,)*
                    name if name.starts_with("x-") => Field::Extension,
                    _ => Field::Other(u8::try_from(OTHER_FIELDS.binary_search(&name).ok()?).ok()?),
                })
            }

            /// The message for a key that names no field.
            pub(super) fn not_valid(key: &str) -> String {
                let is_meant = |name: &&str| key.len() > 3 && (name.starts_with(key) || key.strip_suffix('s') == Some(name));
                let meant = [$($name),*].into_iter().find(is_meant).map(|name| format!("; did you mean `{name}`?"));
                format!("`{key}` is not a valid key for a service{}", meant.unwrap_or_default())
            }

            /// The field's name.
            pub(super) fn name(self) -> &'static str {
                match self {
                    $(Field::$variant => $name,)*
                    Field::Other(at) => OTHER_FIELDS.get(usize::from(at)).copied().unwrap_or(""),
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

impl Field {
    /// True if only the last place counts, so earlier ones can be dropped.
    pub(super) fn is_replaced(self) -> bool {
        matches!(
            self,
            Field::ContainerName | Field::Hostname | Field::Image | Field::NetworkMode | Field::Scale
        )
    }
}

/// The other fields of a service that compose-go v2.16.2 knows (`schema/compose-spec.json`), sorted.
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
