//! An object that runs pods, the commands of its containers, and the checks that decide which of them has Kafka.

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::image::{self, ImageFacts};
use kraftlint_knowledge::neighbour;
use kraftlint_knowledge::script::{self, Script};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::Text;

/// A StatefulSet, a Deployment, a Job, a Pod or any other object with containers.
pub(super) struct WorkloadObject<'m> {
    pub(super) group: &'m ObjectGroup<'m>,
    pub(super) object: &'m KubernetesObject,
    /// The name of the object, or else that of its main container.
    pub(super) name: Text,
    /// The `spec` of the workload's pods.
    pub(super) spec: &'m YamlValue,
    /// The containers, followed by the init containers that keep running as sidecars.
    pub(super) containers: Vec<&'m YamlValue>,
    /// The first container that has Kafka, or else the first container.
    pub(super) main: &'m YamlValue,
}

impl<'m> WorkloadObject<'m> {
    /// Returns `None` if `object` has no containers or no name.
    pub(super) fn new(
        group: &'m ObjectGroup<'m>,
        object: &'m KubernetesObject,
    ) -> Option<WorkloadObject<'m>> {
        let spec = object.pod_template()?.lookup("spec");
        let sidecars = spec.items("initContainers").iter().filter(|container| is_sidecar(container));
        let containers: Vec<&YamlValue> = spec.items("containers").iter().chain(sidecars).collect();
        let main = *containers.iter().find(|container| is_kafka(group, container)).or(containers.first())?;
        let name = object.root.text("metadata.name").or_else(|| main.text("name"))?;
        Some(WorkloadObject { group, object, name, spec, containers, main })
    }

    /// Returns all init containers, followed by the main container.
    pub(super) fn init_and_main_containers(&self) -> impl Iterator<Item = &'m YamlValue> {
        self.spec.items("initContainers").iter().chain([self.main])
    }
}

/// Returns `true` if an init container keeps running next to the other containers. Its only valid `restartPolicy` is `Always`.
pub(super) fn is_sidecar(init_container: &YamlValue) -> bool {
    init_container.has("restartPolicy")
}

/// Returns `true` if `container` has Kafka, either in a known image or in a custom one.
pub(super) fn is_kafka(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    let Some(image) = image_facts(group, container) else { return false };
    if image.is_unknown() {
        return image_build(group, container).is_some() || looks_like_server(group, container);
    }
    image.is_kafka()
}

pub(super) fn has_known_kafka_image(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    image_facts(group, container).is_some_and(ImageFacts::is_kafka)
}

/// Returns `true` if the entrypoint of a custom image starts Kafka. Such an entrypoint may rewrite the variables first.
pub(super) fn has_custom_entrypoint(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    !container.has("command") && !has_known_kafka_image(group, container) && is_kafka(group, container)
}

fn image_facts(group: &ObjectGroup<'_>, container: &YamlValue) -> Option<&'static ImageFacts> {
    let name = container.get("image").scalar()?;
    Some(image::identify(name, group.context.reader.options.for_homes([group.folder]).images))
}

/// Returns how the image of `container` is built, if it has Kafka and its Dockerfile is among the input files.
pub(super) fn image_build<'m>(group: &ObjectGroup<'m>, container: &YamlValue) -> Option<&'m ServiceBuild> {
    group.context.builds.for_pod(
        container.str("image"),
        group.folder,
        group.context.reader.options.for_homes([group.folder]),
    )
}

/// Returns `true` if the variables, image name or command of a container with an unknown image suggest a Kafka server.
fn looks_like_server(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    let image = container.str("image");
    if container.items("env").iter().any(|variable| is_roles_variable(variable.str("name"))) {
        // A known program such as a UI is not a server, whichever variables it gets.
        return neighbour::of_image(image).is_none();
    }
    if kafka_signs::is_server_chart_or_image(image) || command_starts_server(container) {
        return true;
    }

    // Applications often import the brokers' ConfigMap too, so the container must also be named like a server.
    let name = container.str("name");
    let is_named_like_server =
        kafka_signs::is_server_chart_or_image(name) || matches!(name, "broker" | "controller");
    let config_maps = container.items("envFrom").iter().map(|entry| entry.str("configMapRef.name"));
    let mut imported_variables =
        config_maps.filter_map(|config_map| group.plain_text_data("ConfigMap", config_map)).flatten();
    is_named_like_server && imported_variables.any(|(key, _)| is_roles_variable(key.as_str()))
}

fn is_roles_variable(name: &str) -> bool {
    matches!(name, "KAFKA_PROCESS_ROLES" | "KAFKA_CFG_PROCESS_ROLES")
}

/// Returns `true` if the command of `container` runs `kafka-server-start` itself, rather than through the image's entrypoint.
fn command_starts_server(container: &YamlValue) -> bool {
    let mut words = container.items("command").iter().chain(container.items("args"));
    words.any(|word| word.as_str().contains("kafka-server-start"))
        && start_script(container).commands.iter().any(script::starts_server)
}

/// Returns the words of `command`, followed by those of `args`.
pub(super) fn command_words(container: &YamlValue) -> Vec<Text> {
    [container.texts("command"), container.texts("args")].concat()
}

/// Parses `command` and `args` as a script, without the commands that only print a message.
pub(super) fn start_script(container: &YamlValue) -> Script {
    script::parse_argv(&command_words(container)).without_messages()
}
