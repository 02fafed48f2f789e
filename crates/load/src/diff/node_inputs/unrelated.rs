//! The parts of an unread overlay, chart or manifest that are for other programs. They may change freely.

use crate::platform::kubernetes::charts::deploy_kafka;
use crate::platform::kubernetes::kustomize::{PATCHES, PatchTarget, bodies};
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{OPERATOR_KINDS, names_server};
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::UnreadKind;
use kraftlint_model::diff::node_inputs::InputFile;

/// The kinds that only matter to a node if they have its name, or if it names them.
const FOUND_BY_NAME: [&str; 6] =
    ["ConfigMap", "DaemonSet", "Deployment", "HelmRelease", "Secret", "StatefulSet"];

pub(super) struct UnrelatedParts<'u> {
    reader: &'u Reader<'u>,
    objects: &'u KubernetesObjects,
    /// The names of the objects that are or may be nodes.
    servers: HashSet<&'u str>,
    /// Every word in these objects and in their patches.
    words: HashSet<String>,
}

impl<'u> UnrelatedParts<'u> {
    pub(super) fn new(
        reader: &'u Reader<'u>,
        model: &Model,
        objects: &'u KubernetesObjects,
    ) -> UnrelatedParts<'u> {
        let unread = model.unread.iter().filter(|one| one.form != UnreadKind::Overlay).map(|one| one.span);
        let releases = model.bitnami_releases.iter().map(|release| release.place);
        let places: HashSet<Span> =
            model.nodes.iter().map(|node| node.anchor).chain(unread).chain(releases).collect();

        let mut servers =
            Vec::from_iter(objects.all.iter().filter(|one| OPERATOR_KINDS.contains(&one.kind.as_str())));
        for place in places {
            servers.extend(objects.of(place.file).iter().filter(|object| has(object, place)));
        }

        let mut found =
            UnrelatedParts { reader, objects, servers: HashSet::default(), words: HashSet::default() };
        for object in servers.into_iter().filter(|object| !object.name().is_empty()) {
            found.servers.insert(object.name());
            found.add_words(&object.root);
        }
        for object in objects.all.iter().filter(|object| object.is("Kustomization")) {
            found.add_patches(object);
        }
        found
    }

    fn add_words(&mut self, root: &YamlValue) {
        for (_, value) in root.walk() {
            let words = value.as_str().split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
            self.words.extend(words.map(str::to_owned));
        }
    }

    fn add_patches(&mut self, kustomization: &KubernetesObject) {
        let folder = path::parent(self.reader.sources.name(kustomization.file()));
        for patch in PATCHES.iter().flat_map(|key| kustomization.root.items(key)) {
            for body in bodies(self.reader, self.objects, folder, patch) {
                if !self.is_for_others(&PatchTarget::of_patch(patch, &body)) {
                    self.add_words(&body);
                }
            }
        }
    }

    fn is_for_others(&self, target: &PatchTarget) -> bool {
        target.spares_nodes
            || (FOUND_BY_NAME.contains(&target.kind.as_str()) && self.is_other_name(&target.name))
    }

    /// Does a node name it?
    pub(super) fn is_named(&self, name: &str) -> bool {
        self.words.contains(name)
    }

    /// Is this the name of an object or an image that no node has to do with?
    fn is_other_name(&self, name: &str) -> bool {
        let own = path::file_name(name).split([':', '@']).next().unwrap_or_default();
        if own.is_empty() || self.words.contains(own) || names_server(own) {
            return false;
        }

        // Another overlay may have added a prefix or a suffix.
        let may_be_renamed = self.servers.iter().any(|server| own.contains(server));
        let is_operator = name.contains("operator") || name.contains("strimzi");
        kraftlint_knowledge::neighbour::of_image(name).is_some() || !(may_be_renamed || is_operator)
    }

    /// A kustomization without its entries for other programs. Any other file stays as it is.
    pub(super) fn kustomization(&self, file: InputFile) -> InputFile {
        if !is_kustomization(&file.name) {
            return file;
        }
        let object = file.id.and_then(|id| self.objects.of(id).first());
        let Some(KubernetesObject { root, .. }) = object else { return file };

        // The names in a chart or a remote base are not known.
        let is_remote =
            |entry: &YamlValue| entry.as_str().contains("://") || entry.as_str().starts_with("github.com/");
        if root.has("helmCharts")
            || ["resources", "bases"].iter().flat_map(|key| root.items(key)).any(is_remote)
        {
            return file;
        }

        let mut places = Vec::new();
        for (key, list) in root.entries() {
            let is_other =
                |entry: &&YamlValue| self.is_other_entry(path::parent(&file.name), key.as_str(), entry);
            let others = Vec::from_iter(list.list().iter().filter(is_other).filter_map(YamlValue::place));
            if !others.is_empty() && others.len() == list.list().len() {
                places.extend(list.place().map(|all| key.place().cover(all)));
            }
            places.extend(others);
        }
        without(file, &places)
    }

    pub(super) fn is_other_entry(&self, folder: &str, key: &str, entry: &YamlValue) -> bool {
        match key {
            // Manifests are compared without the overlay.
            "resources" => self.reader.sources.find(&path::join(folder, entry.as_str())).is_some(),
            "images" | "replicas" | "configMapGenerator" | "secretGenerator" => {
                self.is_other_name(entry.str("name")) && !names_server(entry.str("newName"))
            }
            _ if PATCHES.contains(&key) => {
                let bodies = bodies(self.reader, self.objects, folder, entry);
                bodies.iter().all(|body| self.is_for_others(&PatchTarget::of_patch(entry, body)))
            }
            _ => false,
        }
    }
}

/// A manifest without the workloads that have other images than the unread one at `sign`.
pub(super) fn manifest(file: InputFile, objects: &KubernetesObjects, sign: Span) -> InputFile {
    let all = objects.of(sign.file);
    let Some(unread) = all.iter().find(|object| has(object, sign)).map(images) else { return file };

    let is_other = |object: &&KubernetesObject| {
        let own = images(object);
        let may_be_server = own.iter().any(|image| unread.contains(image) || names_server(image));
        !own.is_empty() && !may_be_server && !names_server(object.name())
    };
    without(file, &Vec::from_iter(all.iter().filter(is_other).filter_map(|object| object.root.place())))
}

fn images(object: &KubernetesObject) -> Vec<&str> {
    let containers = object.pod().into_iter().flat_map(|pod| pod.items("spec.containers"));
    containers.map(|container| container.str("image")).collect()
}

/// The files of a chart, without the images in those sections of its values that no server uses.
pub(super) fn chart(reader: &Reader<'_>, files: Vec<InputFile>) -> Vec<InputFile> {
    let is_values = |file: &InputFile| path::file_name(&file.name).contains("values");
    let is_server =
        |file: &InputFile| !is_values(file) && file.id.is_some_and(|id| deploy_kafka(reader, &[id]));
    if !files.iter().any(is_server) {
        return files;
    }

    let mut words = HashSet::default();
    for file in files
        .iter()
        .filter(|file| is_server(file) || file.name.ends_with(".tpl") || file.name.ends_with("Chart.yaml"))
    {
        let text = file.content.as_str();
        words.extend(text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).map(str::to_owned));
    }

    let narrow = |file: InputFile| {
        let Some(id) = file.id else { return file };
        if !is_values(&file) {
            return file;
        }

        let mut places = Vec::new();
        for (key, section) in YamlValue::documents(&reader.yaml(id)).iter().flat_map(YamlValue::entries) {
            if !words.contains(key.as_str())
                && !names_server(key.as_str())
                && !section.get("image").says_kafka()
            {
                places.extend(["image", "tag", "imageTag"].iter().filter_map(|key| section.span(key)));
            }
        }
        without(file, &places)
    };
    files.into_iter().map(narrow).collect()
}

fn has(object: &KubernetesObject, place: Span) -> bool {
    object.root.place().is_some_and(|all| all.contains(place))
}

/// With spaces at these places, so that all others stay where they are.
fn without(file: InputFile, places: &[Span]) -> InputFile {
    let mut bytes = file.content.bytes().to_vec();
    for place in places {
        let before = bytes.get(..place.range().start).unwrap_or_default();
        let start = before
            .trim_ascii_end()
            .strip_suffix(b"-")
            .filter(|rest| !rest.ends_with(b"-"))
            .unwrap_or(before)
            .len();
        let part = bytes.get_mut(start..place.range().end).unwrap_or_default();

        // What has an anchor may be used elsewhere.
        if !part.windows(3).any(|three| matches!(three, [b':' | b'-', b' ', b'&'])) {
            part.iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b' ');
        }
    }
    InputFile { content: file.content.with_text(&String::from_utf8_lossy(&bytes)), ..file }
}
