//! An object that has pods, and its containers.

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::image::{self, ImageFacts};
use kraftlint_knowledge::neighbour;
use kraftlint_knowledge::script::{self, Script};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::Text;

/// A StatefulSet, a Deployment, a Job, a Pod or the like.
pub(super) struct WorkloadObject<'m> {
    pub(super) group: &'m ObjectGroup<'m>,
    pub(super) object: &'m KubernetesObject,
    pub(super) name: Text,
    /// That of its pods.
    pub(super) spec: &'m YamlValue,
    /// Its containers, and the init containers that keep running beside them.
    pub(super) containers: Vec<&'m YamlValue>,
    /// The one that runs Kafka, or else the first.
    pub(super) main: &'m YamlValue,
}

impl<'m> WorkloadObject<'m> {
    pub(super) fn of(group: &'m ObjectGroup<'m>, object: &'m KubernetesObject) -> Option<WorkloadObject<'m>> {
        let spec = object.pod()?.at("spec");
        let sidecars = spec.items("initContainers").iter().filter(|container| container.has("restartPolicy"));
        let containers: Vec<&YamlValue> = spec.items("containers").iter().chain(sidecars).collect();
        let main = *containers.iter().find(|container| is_kafka(group, container)).or(containers.first())?;
        let name = object.root.text("metadata.name").or_else(|| main.text("name"))?;
        Some(WorkloadObject { group, object, name, spec, containers, main })
    }
}

/// Does the container have Kafka, in a known image or in one of the user's own?
pub(super) fn is_kafka(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    match image_of(group, container) {
        Some(image) if image.is_unknown() => {
            build(group, container).is_some() || looks_like_server(group, container)
        }
        known => known.is_some_and(ImageFacts::is_kafka),
    }
}

pub(super) fn has_kafka_image(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    image_of(group, container).is_some_and(ImageFacts::is_kafka)
}

/// Does an image of the user's own start Kafka? Its script may rework the variables first.
pub(super) fn has_own_entrypoint(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    !container.has("command") && !has_kafka_image(group, container) && is_kafka(group, container)
}

fn image_of(group: &ObjectGroup<'_>, container: &YamlValue) -> Option<&'static ImageFacts> {
    Some(image::identify(
        container.get("image").scalar()?,
        group.all.reader.options.at([group.folder]).images,
    ))
}

/// How its image is built, if that has Kafka and its Dockerfile is here.
pub(super) fn build<'m>(group: &ObjectGroup<'m>, container: &YamlValue) -> Option<&'m ServiceBuild> {
    group.all.builds.of_pod(container.str("image"), group.folder, group.all.reader.options.at([group.folder]))
}

fn looks_like_server(group: &ObjectGroup<'_>, container: &YamlValue) -> bool {
    let is_roles = |name: &str| matches!(name, "KAFKA_PROCESS_ROLES" | "KAFKA_CFG_PROCESS_ROLES");
    let image = container.str("image");
    if container.items("env").iter().any(|variable| is_roles(variable.str("name"))) {
        return neighbour::of_image(image).is_none();
    }
    if kafka_signs::names_server(image) || starts_server(container) {
        return true;
    }

    // Applications often get the brokers' ConfigMap, too.
    let name = container.str("name");
    let maps = container.items("envFrom").iter().map(|entry| entry.str("configMapRef.name"));
    let mut variables = maps.filter_map(|map| group.data("ConfigMap", map)).flatten();
    (kafka_signs::names_server(name) || matches!(name, "broker" | "controller"))
        && variables.any(|(key, _)| is_roles(key.as_str()))
}

/// Does its command start Kafka without the entrypoint of an image?
fn starts_server(container: &YamlValue) -> bool {
    let mut words = container.items("command").iter().chain(container.items("args"));
    words.any(|word| word.as_str().contains("kafka-server-start"))
        && script(container).commands.iter().any(script::starts_server)
}

/// `command` and `args`.
pub(super) fn words(container: &YamlValue) -> Vec<Text> {
    [container.texts("command"), container.texts("args")].concat()
}

/// The commands in these words.
pub(super) fn script(container: &YamlValue) -> Script {
    script::parse_argv(&words(container)).without_messages()
}
