//! Containers in Kubernetes manifests. The manifests of a folder are read like a Compose project, whose services are the containers of
//! their pods: Services give them their names, ConfigMaps their files and variables.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::config_maps::{self, ConfigMaps};
use super::kustomize::{self, Overlays};
use super::pods;
use super::selectors::Selectors;
use crate::shared::reader::Reader;
use crate::shared::references::{self, without_references};
use crate::shared::yaml_fields::{at, items, objects, syntax_error, texts, words};
use knowledge::image::reference::Reference;
use knowledge::image::scripts::only_leads_to_entrypoint;
use knowledge::neighbour::variables::names_servers;
use knowledge::{certificate, image, neighbour, script};
use model::{
    Deployment, EmptyService, Endpoint, EndpointKind, Instance, Model, Networking, Phase, Platform, Pod,
    Process, ProcessRef, Workload, gap,
};
use reading::compose::Network;
use reading::container::{Gap, Mount, MountKind, MountSource, Variable, Words};
use reading::hash::{HashMap, HashSet};
use reading::jinja;
use reading::source::{Candidate, FileId, Role, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// The network of all pods.
const NETWORK: &str = "kubernetes";

/// How the names of the variables end in which `$(NAME)` is filled in.
const FILLED_IN: [&str; 9] =
    ["LISTENERS", "VOTERS", "SERVERS", "BROKERS", "HOST", "PORT", "NODE_ID", "FACTOR", "DIRS"];

/// Pods with more copies are only known by their Service.
const MOST: usize = 32;

/// Adds a project for the manifests of each folder that speak of Kafka. Returns what only pods have, for each container.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
) -> Vec<(ProcessRef, Pod)> {
    let used = model.files_of_deployments();
    let (overlays, none) = (kustomize::overlays(reader, candidates), Overlays::default());
    let mut folders: BTreeMap<&str, Vec<FileId>> = BTreeMap::new();
    for (candidate, file) in candidates.iter().filter(|(c, f)| c.role == Role::Yaml && !used.contains(f)) {
        if reader.mentions(*file, &["apiVersion"]) {
            folders.entry(path::parent(&candidate.path)).or_default().push(*file);
            reader.log.note(&candidate.path, false, "Kubernetes manifests without a node");
        }
    }
    let elsewhere = ConfigMaps::new(reader, candidates, folders.values().flatten().copied());
    let mut pods = Vec::new();
    for (folder, files) in folders {
        let overlays = overlays.get(folder).unwrap_or(&none);
        if !files.iter().any(|file| reader.mentions(*file, &["kafka", "KAFKA", "Kafka"])) {
            continue;
        }
        let trees: Vec<_> = files.iter().map(|file| reader.yaml(*file)).collect();
        let all: Vec<Manifest<'_>> = trees.iter().flat_map(|tree| manifests(tree)).collect();
        // Files with the same pods are alternatives.
        let groups: Vec<Vec<Manifest<'_>>> = match has_doubles(&all) {
            true => trees.iter().map(|tree| manifests(tree).collect()).collect(),
            false => vec![all],
        };
        for manifests in groups.into_iter().flat_map(by_namespace) {
            let Some((deployment, found)) = Folder::new(reader, manifests, overlays, &elsewhere).deployment()
            else {
                continue;
            };
            let deployment = model.deployments.push(deployment);
            pods.extend(
                found.into_iter().map(|(service, pod)| (ProcessRef { deployment, process: service }, pod)),
            );
        }
        for tree in &trees {
            reader.log.comments.extend(tree.comments());
        }
    }
    pods
}

/// One document of a file, or an item of a `List`.
#[derive(Clone, Copy)]
struct Manifest<'t> {
    tree: &'t Tree,
    root: NodeId,
}

fn manifests(tree: &Tree) -> impl Iterator<Item = Manifest<'_>> {
    objects(tree).map(move |root| Manifest { tree, root })
}

/// Manifests without a namespace belong to the only one that the others name.
fn by_namespace(manifests: Vec<Manifest<'_>>) -> Vec<Vec<Manifest<'_>>> {
    let mut spaces: BTreeMap<&str, Vec<Manifest<'_>>> = BTreeMap::new();
    for manifest in &manifests {
        spaces.entry(manifest.str(&["metadata", "namespace"])).or_default().push(*manifest);
    }
    if spaces.keys().filter(|space| !space.is_empty()).count() < 2 {
        return vec![manifests];
    }
    spaces.into_values().collect()
}

/// Do two manifests define a pod of the same name?
fn has_doubles(manifests: &[Manifest<'_>]) -> bool {
    let mut names: Vec<_> = manifests
        .iter()
        .filter(|m| m.pod().is_some())
        .map(|m| (m.str(&["metadata", "namespace"]), m.str(&["metadata", "name"])))
        .collect();
    names.sort_unstable();
    names.windows(2).any(|pair| matches!(pair, [a, b] if a == b))
}

impl<'t> Manifest<'t> {
    fn at(&self, keys: &[&str]) -> Option<NodeId> {
        at(self.tree, self.root, keys)
    }

    fn str(&self, keys: &[&str]) -> &'t str {
        self.at(keys).and_then(|node| self.tree.str(node)).unwrap_or("")
    }

    fn text(&self, from: NodeId, keys: &[&str]) -> Option<Text> {
        self.tree.text(at(self.tree, from, keys)?)
    }

    fn items(&self, from: NodeId, keys: &[&str]) -> Vec<NodeId> {
        items(self.tree, at(self.tree, from, keys))
    }

    /// What its pods consist of.
    fn pod(&self) -> Option<NodeId> {
        const PLACES: [&[&str]; 3] =
            [&["spec", "template", "spec"], &["spec", "jobTemplate", "spec", "template", "spec"], &["spec"]];
        let mut places = PLACES.iter().filter_map(|keys| self.at(keys));
        places.find(|pod| at(self.tree, *pod, &["containers"]).is_some())
    }

    fn labels(&self) -> Vec<(String, String)> {
        let of_template = self.at(&["spec", "template", "metadata", "labels"]);
        texts(self.tree, of_template.or_else(|| self.at(&["metadata", "labels"])))
    }

    fn words(&self, from: NodeId, key: &str) -> Option<Words> {
        let written = words(self.tree, from, &[key])?;
        Some(Words { words: written.words.iter().map(jinja::with_holes).collect(), ..written })
    }
}

/// The manifests that are applied together.
struct Folder<'f, 'r, 't> {
    reader: &'f Reader<'r>,
    manifests: Vec<Manifest<'t>>,
    /// The first of each kind and name.
    named: HashMap<(&'t str, &'t str), Manifest<'t>>,
    services: Vec<Manifest<'t>>,
    selectors: Selectors,
    /// The places of the Services that lead to a pod here.
    with_pods: HashSet<usize>,
    /// The numbers of the containers' ports by name; `None` if they differ.
    ports: HashMap<String, Option<String>>,
    overlays: &'f Overlays,
    /// The namespaces that its pods name.
    spaces: HashSet<&'t str>,
    /// The files with a syntax error, behind which anything may follow.
    broken: HashSet<FileId>,
    /// The names of the workloads that an autoscaler changes.
    scaled: HashSet<&'t str>,
    elsewhere: &'t ConfigMaps,
}

impl<'f, 'r, 't> Folder<'f, 'r, 't> {
    fn new(
        reader: &'f Reader<'r>,
        manifests: Vec<Manifest<'t>>,
        overlays: &'f Overlays,
        elsewhere: &'t ConfigMaps,
    ) -> Folder<'f, 'r, 't> {
        let mut ports: HashMap<String, Option<String>> = HashMap::default();
        for (manifest, pod) in manifests.iter().filter_map(|m| Some((m, m.pod()?))) {
            let containers = manifest.items(pod, &["containers"]).into_iter();
            for port in containers.flat_map(|container| manifest.items(container, &["ports"])) {
                let text = |key: &str| manifest.text(port, &[key]).map(|text| text.as_str().to_owned());
                let (Some(name), Some(number)) = (text("name"), text("containerPort")) else { continue };
                let known = ports.entry(name).or_insert_with(|| Some(number.clone()));
                if known.as_ref() != Some(&number) {
                    *known = None;
                }
            }
        }
        let pods = manifests.iter().filter(|m| m.pod().is_some());
        let spaces =
            pods.map(|m| m.str(&["metadata", "namespace"])).filter(|space| !space.is_empty()).collect();
        let named =
            manifests.iter().rev().map(|m| ((m.str(&["kind"]), m.str(&["metadata", "name"])), *m)).collect();
        let services: Vec<_> = manifests.iter().filter(|m| m.str(&["kind"]) == "Service").copied().collect();
        let selectors =
            Selectors::new(services.iter().map(|s| texts(s.tree, s.at(&["spec", "selector"]))).collect());
        let pods = manifests.iter().filter(|m| m.pod().is_some());
        let with_pods = pods.flat_map(|pod| selectors.of(&pod.labels())).collect();
        let trees: HashMap<FileId, &Tree> = manifests.iter().map(|m| (m.tree.file(), m.tree)).collect();
        Folder {
            broken: trees.into_iter().filter_map(|(file, tree)| syntax_error(tree).map(|_| file)).collect(),
            scaled: manifests.iter().map(|m| m.str(&["spec", "scaleTargetRef", "name"])).collect(),
            reader,
            manifests,
            named,
            services,
            selectors,
            with_pods,
            ports,
            overlays,
            spaces,
            elsewhere,
        }
    }

    fn deployment(&self) -> Option<(Deployment, Vec<(usize, Pod)>)> {
        let mut services = Vec::new();
        let hiding: Arc<[_]> = self.services.iter().filter_map(|s| pods::hiding(s.tree, s.root)).collect();
        let empty_services = self.empty_services();
        let (mut pods, mut files) = (Vec::new(), Vec::new());
        for manifest in &self.manifests {
            let Some(pod) = manifest.pod() else { continue };
            files.push(manifest.tree.file());
            // An init container that is always restarted runs beside the others.
            let mut sidecars = manifest.items(pod, &["initContainers"]);
            sidecars.retain(|one| at(manifest.tree, *one, &["restartPolicy"]).is_some());
            let containers = [manifest.items(pod, &["containers"]), sidecars].concat();
            let main = containers.iter().position(|c| self.is_kafka(manifest, *c)).unwrap_or(0);
            let Some(instance) = containers.get(main).and_then(|main| self.instance(manifest, pod, *main))
            else {
                continue;
            };
            for (i, container) in containers.iter().enumerate() {
                let phase = if i == main { Phase::Main } else { Phase::Sidecar };
                let Some(service) = self.service(manifest, pod, *container, &instance, phase) else {
                    continue;
                };
                if i == main {
                    let pod = pods::pod(manifest.tree, manifest.root, pod, *container);
                    let pod = self.with_others(
                        Pod { hiding: Arc::clone(&hiding), empty_services: empty_services.clone(), ..pod },
                        manifest,
                        *container,
                    );
                    pods.push((services.len(), pod));
                }
                services.push(service);
            }
            let is_job = manifest.str(&["kind"]).ends_with("Job");
            if is_job || !containers.iter().any(|container| self.is_kafka(manifest, *container)) {
                services.extend(self.tools_at_start(manifest, pod, &instance));
            }
        }
        let first = services.first()?.name.span();
        files.dedup();
        let name = Text::decoded(NETWORK, first);
        let network = Network {
            name: name.clone(),
            // The pods of other folders are on it, too.
            shared: true,
            fixed_name: Some(name),
            maps_ports: None,
            is_overlay: false,
            subnets: Vec::new(),
        };
        let deployment = Deployment {
            folder: path::parent(self.reader.sources.name(*files.first()?)).to_owned(),
            files,
            processes: services,
            other_endpoints: self.detours(),
            networks: vec![network],
            fragment: true,
            platform: Platform::Kubernetes,
            namespace: self.namespace(),
            ..Deployment::default()
        };
        Some((deployment, pods))
    }

    /// The init containers that ask Kafka. They end before the others start, so they share no `localhost` with them.
    fn tools_at_start(&self, manifest: &Manifest<'t>, pod: NodeId, instance: &Arc<Instance>) -> Vec<Process> {
        let first = manifest.items(pod, &["initContainers"]);
        // A sidecar may answer on `localhost`, and a patch may change the address.
        let has_sidecar = first.iter().any(|one| at(manifest.tree, *one, &["restartPolicy"]).is_some());
        if has_sidecar || !self.overlays.patches.is_empty() {
            return Vec::new();
        }
        let asks = |service: &Process| {
            service.words().any(|word| word.as_str().contains("--bootstrap-server"))
                && !service.words().any(|word| word.as_str() == "exec")
        };
        let alone = |mut tool: Process| {
            // Many pods have one with the same name.
            let name = format!("{}/{}", manifest.str(&["metadata", "name"]), tool.name.as_str());
            tool.name = Text::decoded(name, tool.name.span());
            tool
        };
        first
            .into_iter()
            .filter_map(|one| self.service(manifest, pod, one, instance, Phase::Init))
            .filter(asks)
            .map(alone)
            .collect()
    }

    /// Adds what the other manifests say about a pod, unless a patch or a template may change them.
    fn with_others(&self, mut pod: Pod, manifest: &Manifest<'t>, container: NodeId) -> Pod {
        let is_final = |tree: &Tree| self.overlays.patches.is_empty() && !tree.has_braces();
        if !is_final(manifest.tree) {
            return pod;
        }
        // Only one has this name anywhere, and no script makes another.
        let find = |kind: &str, name: &str| {
            self.named.get(&(kind, name))?;
            self.elsewhere.get(kind, name).filter(|(tree, _)| is_final(tree))
        };
        pod.missing_keys = config_maps::missing_keys(manifest.tree, container, find);
        let image = manifest.text(container, &["image"]);
        if image.is_some_and(|image| neighbour::of_image(image.as_str()).is_some()) {
            let own = self.services_of(manifest);
            pod.services = own.filter_map(|service| pods::pod_service(service.tree, service.root)).collect();
        }
        pod
    }

    fn namespace(&self) -> Option<String> {
        let mut spaces = self.manifests.iter().filter(|m| m.pod().is_some()).map(|manifest| {
            let has = |key: &str| manifest.pod().and_then(|pod| at(manifest.tree, pod, &[key])).is_some();
            let is_special = manifest.tree.has_braces() || has("dnsConfig") || has("hostAliases");
            let space = self.namespace_of(manifest);
            let is_only = self.overlays.namespaces.iter().all(|other| other == space);
            Some(space).filter(|space| is_only && !is_special && !space.is_empty() && !space.contains('$'))
        });
        let first = spaces.next()??;
        (self.overlays.patches.is_empty() && spaces.all(|space| space == Some(first)))
            .then(|| first.to_owned())
    }

    /// Empty if neither the manifest nor the kustomization beside it names one.
    fn namespace_of(&self, manifest: &Manifest<'t>) -> &str {
        let is_listed = self.overlays.in_namespace.contains(self.reader.sources.name(manifest.tree.file()));
        match (manifest.str(&["metadata", "namespace"]), self.overlays.namespaces.first()) {
            ("", Some(space)) if is_listed => space,
            (own, _) => own,
        }
    }

    fn is_kafka(&self, manifest: &Manifest<'_>, container: NodeId) -> bool {
        let image = manifest.text(container, &["image"]);
        image.is_some_and(|image| image::recognise(&image, self.reader.options.images).family.is_kafka())
    }

    /// Does each port of a Service lead to the same port of the pods?
    fn keeps_ports(&self, service: &Manifest<'_>) -> bool {
        let ports = service.items(service.root, &["spec", "ports"]);
        let keeps = |port: NodeId| {
            let own = service.text(port, &["port"]);
            let target = service.text(port, &["targetPort"]).or_else(|| own.clone());
            let (Some(own), Some(target)) = (own, target) else { return false };
            let number = self.ports.get(target.as_str()).and_then(Option::as_deref);
            own.as_str() == target.as_str() || number == Some(own.as_str())
        };
        service.str(&["spec", "clusterIP"]) == "None" || ports.into_iter().all(keeps)
    }

    /// The Services that lead to a pod.
    fn services_of(&self, pod: &Manifest<'_>) -> impl Iterator<Item = &Manifest<'t>> {
        self.selectors.of(&pod.labels()).into_iter().filter_map(|i| self.services.get(i))
    }

    /// The first Services that lead to no pod here, unless a kustomization may change labels.
    fn empty_services(&self) -> Vec<EmptyService> {
        let all = self.services.iter().enumerate();
        let empty = all.filter(|(i, _)| self.overlays.patches.is_empty() && !self.with_pods.contains(i));
        empty.filter_map(|(_, service)| pods::empty_service(service.tree, service.root)).take(MOST).collect()
    }

    /// Services that lead to other ports, or to pods that are not here. Nobody knows what answers there.
    fn detours(&self) -> Vec<Endpoint> {
        let all = self.services.iter().enumerate();
        let leading_on = all.filter(|(i, service)| !self.keeps_ports(service) || !self.with_pods.contains(i));
        let found = leading_on.filter_map(|(_, service)| {
            let name = service.text(service.root, &["metadata", "name"])?;
            let names = self.known_as(service, name.as_str()).into_iter();
            Some(names.map(move |alias| endpoint(EndpointKind::Alias, Text::decoded(alias, name.span()))))
        });
        found.flatten().collect()
    }

    /// The names of a Service, or of a pod behind it, in its own namespace and from others.
    fn known_as(&self, manifest: &Manifest<'t>, name: &str) -> Vec<String> {
        let own = Some(self.namespace_of(manifest)).filter(|space| !space.is_empty()).unwrap_or("default");
        let spaces = [own]
            .into_iter()
            .chain(self.overlays.namespaces.iter().map(String::as_str).filter(|space| *space != own));
        let longer = spaces
            .flat_map(|space| ["", ".svc", ".svc.cluster.local"].map(|end| format!("{name}.{space}{end}")));
        [name.to_owned()].into_iter().chain(longer).collect()
    }

    /// The names under which others find a pod.
    fn names(&self, manifest: &Manifest<'t>) -> Vec<String> {
        let services = self.services_of(manifest).filter(|service| self.keeps_ports(service));
        let mut names: Vec<String> =
            services.flat_map(|s| self.known_as(s, s.str(&["metadata", "name"]))).collect();
        let governing = manifest.str(&["spec", "serviceName"]);
        if !governing.is_empty() {
            let count = manifest.str(&["spec", "replicas"]).parse().unwrap_or(1).min(MOST);
            let own = manifest.str(&["metadata", "name"]);
            names.extend((0..count).flat_map(|i| self.known_as(manifest, &format!("{own}-{i}.{governing}"))));
        }
        names
    }

    fn instance(&self, manifest: &Manifest<'t>, pod: NodeId, main: NodeId) -> Option<Arc<Instance>> {
        let name =
            manifest.text(manifest.root, &["metadata", "name"]).or_else(|| manifest.text(main, &["name"]))?;
        let may_scale = self.overlays.patches.iter().any(|patch| patch.may_scale(name.as_str()))
            || self.is_kafka(manifest, main) && self.scaled.contains(name.as_str());
        let count = if may_scale {
            Some(Text::hole(name.span()))
        } else {
            manifest.text(manifest.root, &["spec", "replicas"])
        };
        // A Service decides which ports others see.
        let mut instance =
            Instance { ports_incomplete: true, ..Instance::of(Workload::new(name.clone(), count)) };
        if manifest.text(pod, &["hostNetwork"]).is_some_and(|n| n.as_str() == "true") {
            instance.networking = Networking::Host(Text::decoded("host", name.span()));
        } else {
            instance.networks.push(NETWORK.to_owned());
            let aliases = self.names(manifest).into_iter().map(|alias| Text::decoded(alias, name.span()));
            instance.endpoints.extend(aliases.map(|alias| endpoint(EndpointKind::Alias, alias)));
        }
        instance.endpoints.push(endpoint(EndpointKind::Workload, name));
        Some(Arc::new(instance))
    }

    fn service(
        &self,
        manifest: &Manifest<'t>,
        pod: NodeId,
        container: NodeId,
        instance: &Arc<Instance>,
        phase: Phase,
    ) -> Option<Process> {
        let name = match phase {
            Phase::Main => instance.name.clone(),
            _ => manifest.text(container, &["name"]).filter(|own| own.as_str() != instance.name.as_str())?,
        };
        let mut service = Process::named(name, manifest.tree.file(), Arc::clone(instance), phase);
        service.image = manifest.text(container, &["image"]);
        let is_kafka = self.is_kafka(manifest, container);
        let (environment, is_all) = self.environment(manifest, container, is_kafka);
        service.environment = environment;
        service.mounts = self.mounts(manifest, pod, container);
        service.entrypoint = manifest.words(container, "command");
        service.command = manifest.words(container, "args");
        // The script may give each pod another value.
        let parts = [&service.entrypoint, &service.command].into_iter().flatten();
        let script: String = parts.flat_map(|w| &w.words).map(Text::as_str).collect::<Vec<_>>().join(" ");
        for variable in &mut service.environment {
            let set = format!("{}=", variable.name.as_str());
            if script.contains(&set) {
                variable.value = Some(Text::hole(variable.name.span()));
            }
        }
        service.memory = manifest.text(container, &["resources", "limits", "memory"]);
        service.user = pods::user(manifest.tree, pod, container);
        service.read_only = manifest.text(container, &["securityContext", "readOnlyRootFilesystem"]);
        service.is_prepared = at(manifest.tree, pod, &["initContainers"]).is_some();
        service.environment_incomplete = self.unseen(manifest, container, &service, is_kafka, is_all);
        Some(service)
    }

    /// Why a container may have more settings than its manifest shows.
    fn unseen(
        &self,
        manifest: &Manifest<'_>,
        container: NodeId,
        service: &Process,
        is_kafka: bool,
        is_all: bool,
    ) -> Option<Gap> {
        let is_readable = !manifest.tree.has_braces() && !self.broken.contains(&manifest.tree.file());
        let is_official = service.image.as_ref().is_some_and(|i| Reference::parse(i.as_str()).is_official());
        let words: Vec<Text> = service.words().cloned().collect();
        let starts_as_usual =
            words.is_empty() || is_kafka && only_leads_to_entrypoint(&script::parse_argv(&words));
        // A patch reaches another program through its ConfigMaps, too.
        let is_patched = self
            .overlays
            .patches
            .iter()
            .any(|patch| !is_kafka || patch.may_change_node(service.name.as_str()));
        let is_plain = is_official && starts_as_usual && !mounts_files(service);
        let is_whole = is_all && is_readable && !is_patched && (is_plain || !is_kafka);
        let place = at(manifest.tree, container, &["image"])?;
        (!is_whole).then(|| {
            let why = match !is_readable && !manifest.tree.has_braces() {
                true => "its file is not valid YAML",
                false => "in Kubernetes, a start script or an operator may add settings",
            };
            gap(manifest.tree.span(place), why)
        })
    }

    /// The data of a ConfigMap, or of a Secret that is written in plain text.
    fn data(&self, kind: &str, name: &str) -> Option<Vec<(Text, Text)>> {
        let key = if kind == "Secret" { "stringData" } else { "data" };
        // A kustomization may generate another one with this name.
        let elsewhere = || {
            let (tree, root) = self.elsewhere.get(kind, name)?;
            let found = Manifest { tree, root };
            let space = found.str(&["metadata", "namespace"]);
            let fits = space.is_empty() || self.spaces.iter().all(|own| *own == space);
            (fits && self.overlays.patches.iter().all(|patch| !patch.may_change(name))).then_some(found)
        };
        let Some(manifest) = self.named.get(&(kind, name)).copied().or_else(elsewhere) else {
            return self.overlays.generated(name).filter(|_| kind == "ConfigMap").cloned();
        };
        let entries = manifest.tree.entries(manifest.at(&[key])?);
        let pair = |(key, value)| Some((manifest.tree.text(key)?, manifest.tree.text(value)?));
        Some(entries.iter().filter_map(|e| pair((e.key, e.value))).collect())
    }

    /// The variables of a container, and whether these are all.
    fn environment(
        &self,
        manifest: &Manifest<'_>,
        container: NodeId,
        is_kafka: bool,
    ) -> (Vec<Variable>, bool) {
        // A variable that is set again moves to the end, and leaves `None` behind.
        let mut out: Vec<Option<Variable>> = Vec::new();
        let mut places: HashMap<String, usize> = HashMap::default();
        let mut is_all = true;
        let mut set = |name: Text, value: Text| {
            // A finding shows where a value comes from, so nothing is filled in that may be a secret.
            let is_open = FILLED_IN.iter().any(|end| name.as_str().ends_with(end));
            let earlier =
                |name: &str| out.get(*places.get(name).filter(|_| is_open)?)?.as_ref()?.value.as_ref();
            let value = Some(plain(&references::expanded(&value, earlier), is_kafka));
            if let Some(former) =
                places.insert(name.as_str().to_owned(), out.len()).and_then(|at| out.get_mut(at))
            {
                *former = None;
            }
            out.push(Some(Variable { name, value, from_file: false, listed: false, overrides: Vec::new() }));
        };
        for source in manifest.items(container, &["envFrom"]) {
            let named = |key: &str| manifest.text(source, &[key, "name"]);
            let found = match (named("configMapRef"), named("secretRef")) {
                (Some(name), _) => self.data("ConfigMap", name.as_str()),
                (None, Some(name)) => self.data("Secret", name.as_str()),
                (None, None) => None,
            };
            match found.filter(|_| at(manifest.tree, source, &["prefix"]).is_none()) {
                Some(data) => data.into_iter().for_each(|(name, value)| set(name, value)),
                None => is_all = false,
            }
        }
        for entry in manifest.items(container, &["env"]) {
            let Some(name) = manifest.text(entry, &["name"]) else { continue };
            let elsewhere = || {
                let from = |key: &str| at(manifest.tree, entry, &["valueFrom", key]);
                // `show` prints the values, so only addresses are taken from a Secret.
                let of_secret =
                    || Some(("Secret", from("secretKeyRef").filter(|_| names_servers(name.as_str()))?));
                let (kind, reference) =
                    from("configMapKeyRef").map(|reference| ("ConfigMap", reference)).or_else(of_secret)?;
                let key = manifest
                    .text(reference, &["key"])
                    .filter(|key| kind != "Secret" || names_servers(key.as_str()))?;
                let data = self.data(kind, manifest.text(reference, &["name"])?.as_str())?;
                data.into_iter().find(|(name, _)| name.as_str() == key.as_str()).map(|(_, value)| value)
            };
            let value = manifest.text(entry, &["value"]).or_else(elsewhere);
            set(name, value.unwrap_or_else(|| Text::hole(manifest.tree.span(entry))));
        }
        (out.into_iter().flatten().collect(), is_all)
    }

    fn mounts(&self, manifest: &Manifest<'_>, pod: NodeId, container: NodeId) -> Vec<Mount> {
        let volumes = manifest.items(pod, &["volumes"]);
        let claims = manifest.items(manifest.root, &["spec", "volumeClaimTemplates"]);
        let mut out = Vec::new();
        for mount in manifest.items(container, &["volumeMounts"]) {
            let (Some(name), Some(target)) =
                (manifest.text(mount, &["name"]), manifest.text(mount, &["mountPath"]))
            else {
                continue;
            };
            let is_it = |node: &&NodeId, keys: &[&str]| {
                manifest.text(**node, keys).is_some_and(|n| n.as_str() == name.as_str())
            };
            let volume = volumes.iter().find(|v| is_it(v, &["name"])).copied();
            let is_of = |key: &str| volume.is_some_and(|v| at(manifest.tree, v, &[key]).is_some());
            let is_claim = claims.iter().any(|c| is_it(&c, &["metadata", "name"]));
            let read_only = manifest.text(mount, &["readOnly"]).is_some_and(|r| r.as_str() == "true");
            let part = manifest.text(mount, &["subPath"]);
            if let Some(files) = volume.and_then(|volume| self.files(manifest, volume)) {
                for (file, content) in files {
                    let target = match &part {
                        Some(part) if part.as_str() == file => target.clone(),
                        Some(_) => continue,
                        None => Text::decoded(
                            format!("{}/{file}", target.as_str().trim_end_matches('/')),
                            target.span(),
                        ),
                    };
                    let source = MountSource::Content(if file.ends_with(".sh") {
                        jinja::with_holes(&content)
                    } else {
                        content
                    });
                    out.push(Mount { target, source, kind: MountKind::Config, read_only: true });
                }
                continue;
            }
            let (source, kind) = match () {
                () if is_claim || is_of("persistentVolumeClaim") => (MountSource::Volume(name), "volume"),
                () if is_of("hostPath") => (MountSource::Named(name), "bind"),
                () if is_of("emptyDir") => (MountSource::Other, "emptyDir"),
                () => (MountSource::Other, FILES),
            };
            out.push(Mount { target, source, kind: MountKind::Volume(Some(kind)), read_only });
        }
        out
    }

    /// The files in a volume that is a ConfigMap: their paths and contents.
    fn files(&self, manifest: &Manifest<'_>, volume: NodeId) -> Option<Vec<(String, Text)>> {
        let map = at(manifest.tree, volume, &["configMap"])?;
        let data = self.data("ConfigMap", manifest.text(map, &["name"])?.as_str())?;
        let items = manifest.items(map, &["items"]);
        if items.is_empty() {
            return Some(data.into_iter().map(|(key, text)| (key.as_str().to_owned(), text)).collect());
        }
        let file = |item: NodeId| {
            let (key, path) = (manifest.text(item, &["key"])?, manifest.text(item, &["path"])?);
            let (_, text) = data.iter().find(|(name, _)| name.as_str() == key.as_str())?;
            Some((path.as_str().to_owned(), text.clone()))
        };
        Some(items.into_iter().filter_map(file).collect())
    }
}

fn endpoint(kind: EndpointKind, host: Text) -> Endpoint {
    Endpoint { host, kind, network: None }
}

/// Volumes with files from elsewhere, such as a Secret.
const FILES: &str = "files";

/// Whether the image may find its configuration in a mounted file that is not here.
fn mounts_files(service: &Process) -> bool {
    const PARTS: [&str; 7] = ["config", "conf", "/etc", "/mnt", "script", "/opt/kafka", "secret"];
    service.mounts.iter().any(|mount| {
        !matches!(mount.source, MountSource::Content(_))
            && PARTS.iter().any(|part| mount.target.as_str().contains(part))
            && !certificate::is_store(mount.target.as_str())
    })
}

/// A value without what a template or the program itself replaces.
fn plain(value: &Text, is_kafka: bool) -> Text {
    let value = jinja::with_holes(value);
    if is_kafka { value } else { without_references(&value, "${", "}") }
}
