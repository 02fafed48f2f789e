//! Simulates the chart's init container, which completes `server.properties` for one pod.
//!
//! This applies both to rendered manifests and to the objects that are generated from values.
//! Source: `scripts-configmap.yaml` of chart versions 24 to 31, and `_init_containers.tpl` of version 32.

use super::super::workload::WorkloadObject;
use super::layered_properties::LayeredProperties;
use super::listeners::ADDRESS_PLACEHOLDER;
use super::texts::generated_text;
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_reading::container::MountKind;
use kraftlint_reading::text::HOLE;

/// The path at which Kafka's container mounts the completed file.
pub(super) const CONFIG_FILE: &str = "/opt/bitnami/kafka/config/server.properties";

/// The name of the volume with the `server.properties` that the init container starts from.
pub(super) const CONFIG_MAP_VOLUME: &str = "kafka-configmaps";

/// The name of the volume with the secret settings that the init container appends.
pub(super) const SECRET_CONFIG_VOLUME: &str = "kafka-secret-config";

/// Mounts the completed `server.properties` into `process`, if the workload has the chart's init container.
///
/// That container is recognised by its variable `KAFKA_MIN_ID`.
pub(super) fn mount_server_properties<'m>(
    workload: &'m WorkloadObject<'m>,
    ordinal: Option<usize>,
    process: &mut Process,
) {
    let init_containers = workload.spec.items("initContainers");
    let has_min_id = |container: &&YamlValue| env_value(container, "KAFKA_MIN_ID").is_some();
    let Some(container) = init_containers.iter().find(has_min_id) else { return };
    let Some(mount) = process.mounts.iter_mut().find(|mount| mount.target.as_str() == CONFIG_FILE) else {
        return;
    };
    let Some(file) = (InitContainer { workload, container, ordinal }).server_properties() else { return };

    mount.source = MountSource::Content(file);
    mount.kind = MountKind::Config;
}

/// The chart's init container in one pod.
struct InitContainer<'m> {
    workload: &'m WorkloadObject<'m>,
    container: &'m YamlValue,
    /// The pod's index in its StatefulSet, if it is known.
    ordinal: Option<usize>,
}

impl<'m> InitContainer<'m> {
    /// Returns the completed file, or `None` if its ConfigMap is not among the manifests.
    fn server_properties(&self) -> Option<Text> {
        let config_map = self.volume(CONFIG_MAP_VOLUME).lookup("configMap.name");
        let template = self.file_in("ConfigMap", config_map, "server.properties")?;
        let mut properties = LayeredProperties::default();
        properties.add_file(&self.replace_placeholders(&template));

        set_id(&mut properties, &self.add_ordinal(env_value(self.container, "KAFKA_MIN_ID")?));

        // Without the placeholder, the user has written `advertised.listeners`, and it stays as it is.
        if template.as_str().contains(ADDRESS_PLACEHOLDER)
            && let Some(advertised) = self.advertised_listeners_with_external(&properties)
        {
            properties.set("advertised.listeners", &advertised);
        }
        // The init container takes the passwords of the key stores from a Secret.
        if let Some(span) = properties.get("ssl.keystore.location").map(Slice::span) {
            properties.set("ssl.keystore.password", &Text::hole(span));
            properties.set("ssl.truststore.password", &Text::hole(span));
        }
        self.append_secret_config(&mut properties);

        // Only generated objects have `extraInit`, which lists further commands that may change any setting.
        for span in self.container.items("extraInit").iter().filter_map(YamlValue::place) {
            properties.add_unknown(span);
        }
        Some(properties.to_text())
    }

    /// Appends the settings from the pod's Secret, or a hole if the pod names a Secret that is not among the manifests.
    fn append_secret_config(&self, properties: &mut LayeredProperties) {
        let secret_name = self.volume(SECRET_CONFIG_VOLUME).lookup("secret.secretName");
        if let Some(file) = self.file_in("Secret", secret_name, "server-secret.properties") {
            properties.add_file(&file);
        } else if let Some(span) = secret_name.place() {
            properties.add_unknown(span);
        }
    }

    fn volume(&self, name: &str) -> &'m YamlValue {
        let volumes = self.workload.spec.items("volumes");
        volumes.iter().find(|volume| volume.str("name") == name).unwrap_or(&MISSING)
    }

    /// Returns the content of a file in the ConfigMap or Secret called `object_name`.
    fn file_in(&self, kind: &'m str, object_name: &'m YamlValue, file_name: &str) -> Option<Text> {
        let data = self.workload.group.plain_text_data(kind, object_name.scalar()?.as_str())?;
        data.into_iter().find(|(key, _)| key.as_str() == file_name).map(|(_, content)| content)
    }

    /// Replaces [`ADDRESS_PLACEHOLDER`] with the pod's host name, and words such as `password-placeholder-0` with holes.
    fn replace_placeholders(&self, template: &Text) -> Text {
        let is_word_char = |c: char| c.is_ascii_alphanumeric() || c == '-';
        let mut replaced = Text::empty_at(template.place());
        let mut rest = template.slice();
        while let Some(offset) = rest.as_str().find("-placeholder") {
            let (before, after) = rest.as_str().split_at(offset);
            let start = before.trim_end_matches(is_word_char).len();
            let end = rest.as_str().len() - after.trim_start_matches(is_word_char).len();
            let placeholder = rest.range(start..end);

            replaced.push(rest.range(0..start));
            match placeholder.as_str() {
                ADDRESS_PLACEHOLDER => {
                    replaced.push(generated_text(&self.pod_host(), placeholder.span()).slice())
                }
                word if word.contains("password") || word.contains("secret") => {
                    replaced.push_hole(placeholder.span())
                }
                _ => replaced.push(placeholder),
            }
            rest = rest.range(end..rest.as_str().len());
        }
        replaced.push(rest);
        replaced
    }

    /// Returns the pod's host name, such as `kafka-broker-0.kafka-broker-headless.default.svc.cluster.local`.
    fn pod_host(&self) -> String {
        let object = &self.workload.object;
        let ordinal = self.ordinal.map_or(HOLE.to_string(), |ordinal| ordinal.to_string());
        let service = object.root.str("spec.serviceName");
        let domain = self.domain_in_script().unwrap_or_else(|| self.domain_from_variables());
        format!("{}-{ordinal}.{service}.{domain}", object.name())
    }

    /// Returns what follows the Service's name in the init script, which is where versions before 32 have the domain.
    fn domain_in_script(&self) -> Option<String> {
        let script =
            self.file_in("ConfigMap", self.volume("scripts").lookup("configMap.name"), "kafka-init.sh")?;
        let (_, after_service) = script.as_str().split_once("-headless.")?;
        after_service.split('"').next().map(str::to_owned)
    }

    /// Returns `NAMESPACE.svc.CLUSTER_DOMAIN` according to the container's environment.
    fn domain_from_variables(&self) -> String {
        let WorkloadObject { group, object, .. } = self.workload;
        let workload_namespace = match group.namespace_of(object) {
            "" => "default",
            namespace => namespace,
        };
        let namespace =
            env_value(self.container, "MY_POD_NAMESPACE").map_or(workload_namespace, Text::as_str);
        let cluster_domain =
            env_value(self.container, "CLUSTER_DOMAIN").map_or("cluster.local", Text::as_str);
        format!("{namespace}.svc.{cluster_domain}")
    }

    /// Returns the sum of the number `base` and the pod's ordinal, or a hole if either is unknown.
    fn add_ordinal(&self, base: &Text) -> Text {
        if let Some(number) = base.number::<i64>()
            && let Some(ordinal) = self.ordinal.and_then(|ordinal| i64::try_from(ordinal).ok())
            && let Some(sum) = number.checked_add(ordinal)
        {
            return Text::decoded(sum.to_string(), base.span());
        }
        Text::hole(base.span())
    }

    /// Returns `advertised.listeners` with the external listener appended, if the pod has external access.
    fn advertised_listeners_with_external(&self, properties: &LayeredProperties) -> Option<Text> {
        let switch = self.external_access("ENABLED").or_else(|| self.external_access("LISTENER_NAME"))?;
        let host = self.external_host().unwrap_or_else(|| Text::hole(switch.span()));
        let port = self.external_port().unwrap_or_else(|| Text::hole(switch.span()));
        let name = external_listener_name(properties)?;

        let mut advertised = properties.get("advertised.listeners")?.to_text();
        advertised.push_decoded(&format!(",{name}://"), host.span());
        advertised.push(host.slice());
        advertised.push_decoded(":", host.span());
        advertised.push(port.slice());
        Some(advertised)
    }

    /// Returns the host that all pods share, or else this pod's entry in the list of hosts.
    fn external_host(&self) -> Option<Text> {
        match self.external_access("HOST") {
            // A reference such as `$(HOST_IP)` only gets its value in the running pod.
            Some(host) if !host.as_str().contains("$(") => Some(host.clone()),
            _ => self.entry_for_pod(self.external_access("HOSTS_LIST")?),
        }
    }

    /// Returns the port that all pods share, plus the ordinal if it auto-increments, or else this pod's entry in the list of ports.
    fn external_port(&self) -> Option<Text> {
        match self.external_access("PORT") {
            Some(port) if self.external_access("PORT_AUTOINCREMENT").is_some() => {
                Some(self.add_ordinal(port))
            }
            Some(port) => Some(port.clone()),
            None => self.entry_for_pod(self.external_access("PORTS_LIST")?),
        }
    }

    /// Returns the value of the variable `EXTERNAL_ACCESS_{suffix}`, unless it is empty.
    fn external_access(&self, suffix: &str) -> Option<&'m Text> {
        env_value(self.container, &format!("EXTERNAL_ACCESS_{suffix}"))
            .filter(|value| !value.as_str().is_empty())
    }

    /// Returns the entry at the pod's ordinal in a comma-separated list.
    fn entry_for_pod(&self, list: &Text) -> Option<Text> {
        Some(list.slice().split(b',').nth(self.ordinal?)?.to_text())
    }
}

/// Sets `node.id` for a KRaft node, `broker.id` for a broker that uses ZooKeeper, and both for a node that is migrating.
fn set_id(properties: &mut LayeredProperties, id: &Text) {
    let has_zookeeper = properties.get("zookeeper.connect").is_some();
    let uses_kraft = !has_zookeeper || properties.get("controller.listener.names").is_some();
    if uses_kraft {
        properties.set("node.id", id);
    }
    if has_zookeeper {
        properties.set("broker.id", id);
    }
}

/// Returns the name of the external listener: the first listener that is neither advertised yet nor a controller listener.
fn external_listener_name(properties: &LayeredProperties) -> Option<String> {
    let name_of = |entry: &str| entry.split(':').next().unwrap_or(entry).trim().to_uppercase();
    let advertised = properties.get("advertised.listeners")?;
    let lists = [advertised].into_iter().chain(properties.get("controller.listener.names"));
    let internal_names: Vec<String> = lists.flat_map(|list| list.as_str().split(',')).map(name_of).collect();
    properties.get("listeners")?.as_str().split(',').map(name_of).find(|name| !internal_names.contains(name))
}

/// Returns the literal `value` of a variable in the container's `env`.
fn env_value<'v>(container: &'v YamlValue, name: &str) -> Option<&'v Text> {
    container.items("env").iter().find(|entry| entry.str("name") == name)?.lookup("value").scalar()
}
