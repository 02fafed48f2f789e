//! What the Services in Kubernetes manifests do to pods. Their ports lead to those of containers, and their names become variables in
//! every pod: `KAFKA_PORT` exists if a Service is called `kafka`, and some images refuse it.

use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, items, objects, texts, words};
use knowledge::image::reference::Reference;
use knowledge::image::scripts::only_leads_to_entrypoint;
use knowledge::{image, neighbour, script};
use model::{Model, ServiceLink, ServicePort};
use reading::hash::HashMap;
use reading::source::{Candidate, FileId, Role, Span, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// A Service with an address of its own.
struct Service {
    folder: String,
    namespace: String,
    name: Text,
    selector: Vec<(String, String)>,
    is_public: bool,
    /// Its ports, each with that of the container and that on the machines.
    ports: Vec<(u16, Text, Option<Text>)>,
}

/// A container whose image refuses variables.
struct Container {
    folder: String,
    namespace: String,
    image: Text,
    /// The variables, and whether the program expects its own port in them.
    refused: Vec<(String, bool)>,
}

/// Finds them in the manifests of each folder.
pub(crate) fn find(reader: &Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let used = model.files_of_deployments();
    let (mut services, mut containers) = (Vec::new(), Vec::new());
    // By the place of each object's name, which is the anchor of its node.
    let mut namespaces: HashMap<Span, String> = HashMap::default();
    for (candidate, file) in candidates.iter().filter(|(c, f)| c.role == Role::Yaml && !used.contains(f)) {
        if !reader.mentions(*file, &["apiVersion"])
            || !reader.mentions(*file, &["Service", "template:", "/cp-", "karapace"])
        {
            continue;
        }
        let folder = path::parent(&candidate.path);
        let tree = reader.yaml(*file);
        for root in objects(&tree) {
            let text = |keys: &[&str]| at(&tree, root, keys).and_then(|node| tree.str(node)).unwrap_or("");
            let namespace = text(&["metadata", "namespace"]).to_owned();
            let name = at(&tree, root, &["metadata", "name"]).and_then(|node| tree.text(node));
            namespaces.extend(name.as_ref().map(|name| (name.span(), namespace.clone())));
            if text(&["kind"]) == "Service" {
                model.service_names.insert(text(&["metadata", "name"]).to_owned());
            }
            let labels = at(&tree, root, &["spec", "template", "metadata", "labels"]);
            model.pod_labels.extend(texts(&tree, labels));
            // Headless Services have no variables.
            if text(&["kind"]) == "Service" && text(&["spec", "clusterIP"]) != "None" {
                let ports =
                    items(&tree, at(&tree, root, &["spec", "ports"])).into_iter().filter_map(|port| {
                        let text = |key: &str| tree.text(at(&tree, port, &[key])?);
                        let own = text("port")?;
                        Some((
                            own.as_str().parse().ok()?,
                            text("targetPort").unwrap_or(own),
                            text("nodePort"),
                        ))
                    });
                services.extend(name.map(|name| Service {
                    folder: folder.to_owned(),
                    namespace: namespace.clone(),
                    name,
                    selector: texts(&tree, at(&tree, root, &["spec", "selector"])),
                    is_public: matches!(text(&["spec", "type"]), "LoadBalancer" | "NodePort"),
                    ports: ports.collect(),
                }));
            }
            for (image, refused) in refusing(reader, &tree, root) {
                let (folder, namespace) = (folder.to_owned(), namespace.clone());
                containers.push(Container { folder, namespace, image, refused });
            }
        }
    }
    let mut by_place: HashMap<(&str, Option<&str>), Vec<&Service>> = HashMap::default();
    for service in &services {
        for namespace in [None, Some(service.namespace.as_str())] {
            by_place.entry((&service.folder, namespace)).or_default().push(service);
        }
    }
    let beside = |folder, namespace| by_place.get(&(folder, namespace)).into_iter().flatten().copied();
    for container in &containers {
        let link = beside(&container.folder, Some(&container.namespace)).find_map(|service| {
            let variable = format!("{}_PORT", service.name.known()?.to_ascii_uppercase().replace('-', "_"));
            let (_, is_port) = container.refused.iter().find(|(name, _)| *name == variable)?;
            Some((variable, service.name.clone(), *is_port))
        });
        if let Some((variable, service, is_port)) = link {
            model.service_links.push(ServiceLink {
                variable,
                service,
                image: container.image.clone(),
                is_port,
            });
        }
    }
    for pod in &model.pods {
        let Some(node) = model.nodes.get(pod.node) else { continue };
        let selects = |service: &&Service| {
            !service.selector.is_empty() && service.selector.iter().all(|label| pod.has_label(label))
        };
        // An object without a namespace may be applied to any.
        let own = namespaces.get(&node.anchor).map(String::as_str).filter(|own| !own.is_empty());
        let open = own.into_iter().flat_map(|_| beside(&node.folder, Some("")));
        for service in beside(&node.folder, own).chain(open).filter(selects) {
            let ports = service.ports.iter().cloned();
            let (service, is_public) = (&service.name, service.is_public);
            let port = |(port, target, node_port)| ServicePort {
                node: pod.node,
                service: service.clone(),
                port,
                target,
                node_port,
                is_public,
            };
            model.service_ports.extend(ports.map(port));
        }
    }
}

/// The images of a manifest's containers that refuse variables, unless it switches the variables for Services off or sets them itself.
fn refusing(reader: &Reader<'_>, tree: &Tree, root: NodeId) -> Vec<(Text, Vec<(String, bool)>)> {
    let pod = at(tree, root, &["spec", "template", "spec"]).or_else(|| at(tree, root, &["spec"]));
    let Some(pod) = pod else { return Vec::new() };
    let switch = at(tree, pod, &["enableServiceLinks"]).and_then(|node| tree.str(node));
    if switch == Some("false") {
        return Vec::new();
    }
    let containers = items(tree, at(tree, pod, &["containers"]));
    let found = containers.into_iter().filter_map(|container| {
        let image = tree.text(at(tree, container, &["image"])?)?;
        let own = items(tree, at(tree, container, &["env"]));
        let is_set = |name: &str| {
            own.iter().any(|v| at(tree, *v, &["name"]).and_then(|node| tree.str(node)) == Some(name))
        };
        let of_kafka = image::recognise(&image, reader.options.images).family.refused_variables().iter();
        let of_others = neighbour::of_image(image.as_str()).into_iter().flat_map(|program| {
            let always = program.refusals.iter().filter(|refusal| refusal.values.is_empty());
            always.map(|refusal| program.variable(refusal.key))
        });
        let has_command = ["command", "args"].iter().any(|key| at(tree, container, &[*key]).is_some());
        let words = ["command", "args"].into_iter().filter_map(|key| words(tree, container, &[key]));
        let words: Vec<Text> = words.flat_map(|words| words.words).collect();
        let reaches_script = |name: &String| {
            !has_command
                || only_leads_to_entrypoint(&script::parse_argv(&words))
                    && !words.iter().any(|w| w.as_str().contains(name))
        };
        let by_script = of_kafka.map(|(name, _)| (*name).to_owned()).chain(of_others);
        let release = Reference::parse(image.as_str()).numbers();
        let ports = neighbour::of_image(image.as_str()).into_iter().flat_map(|p| p.port_variables);
        // Karapace's start script takes the port from the variable for its part.
        let has_own = has_command && ["KARAPACE_REGISTRY_PORT", "KARAPACE_REST_PORT"].into_iter().any(is_set);
        let ports = ports
            .filter(|(_, of)| !has_own && of.has(&release) == Some(true))
            .map(|(name, _)| (*name).to_owned());
        let refused = by_script.filter(reaches_script).map(|name| (name, false));
        let refused = refused.chain(ports.map(|name| (name, true)));
        let refused: Vec<_> = refused.filter(|(name, _)| !is_set(name)).collect();
        (!refused.is_empty()).then_some((image, refused))
    });
    found.collect()
}
