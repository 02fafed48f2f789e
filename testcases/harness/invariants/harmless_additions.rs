//! A doubt only covers what it can change. So the examples of the rules keep their findings if their nodes
//! get something harmless, such as `ulimit` before the start. `SUPPLIES` has the exceptions.

use std::collections::BTreeSet;
use std::sync::Arc;

use kraftlint_checks::diagnostic::{Code, Diagnostic, RefusedBy, Severity};
use kraftlint_checks::report::Report;
use kraftlint_reading::source::path;
use libtest_mimic::Trial;
use serde::Deserialize as _;
use serde_yaml::Value;

use crate::harness::support::invariant::{changed, invariant, same};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, sample, trial};

const CLUSTER_ID: &str = "Vw3c9LmQRZ2hXo5Tn8yKbA";
const DRAFT: &str = "k8s/draft.yaml";

#[derive(Debug, Clone, Copy, PartialEq)]
enum Addition {
    PortVariable,
    MissingEnvFile,
    Ulimit,
    FormatStep,
    CopiedJar,
    Keystore,
    ServicesApart,
    FormattingInitContainer,
    OtherPlatform,
    OtherWorkload,
}

use Addition::*;

const ADDITIONS: [Addition; 10] = [
    PortVariable,
    MissingEnvFile,
    Ulimit,
    FormatStep,
    CopiedJar,
    Keystore,
    ServicesApart,
    FormattingInitContainer,
    OtherPlatform,
    OtherWorkload,
];

/// A job of Kubernetes that gives every folder to the user of Kafka.
const JOB: &str = "{apiVersion: batch/v1, kind: Job, metadata: {name: owners}, spec: {template: {spec: {containers: \
    [{name: owners, image: busybox, command: [find, /, -exec, chown, '1000', '{}', +]}]}}}}";

/// What an addition may supply, and the rules that miss it.
const SUPPLIES: &[(Addition, &str, &[Code])] = {
    use Code::*;
    &[
        (CopiedJar, "a class", &[KL619]),
        (FormatStep, "the cluster id", &[KL131]),
        (MissingEnvFile, "the cluster id", &[KL131]),
        (MissingEnvFile, "a required setting", &[KL126, KL230, KL603, KL604, KL702, KL721, KL861]),
        (MissingEnvFile, "the setting that was meant", &[KL018, KL020, KL506, KL601]),
        (MissingEnvFile, "another directory", &[KL304, KL611]),
        (MissingEnvFile, "a number of replicas", &[KL310, KL311, KL316, KL317, KL318]),
        (MissingEnvFile, "a size", &[KL401, KL402, KL403, KL613, KL625]),
        (MissingEnvFile, "logins and rights", &[KL708, KL719]),
        (MissingEnvFile, "a use for ZooKeeper", &[KL507, KL605]),
        (MissingEnvFile, "options for Java", &[KL243, KL615, KL714]),
        (MissingEnvFile, "another PATH", &[KL609]),
    ]
};

/// The paths in the image of a node.
struct Image {
    start: &'static str,
    storage_tool: &'static str,
    libs: &'static str,
}

/// A YAML file with its documents, and the files that an addition needs.
struct Edited {
    name: String,
    documents: Vec<Value>,
    beside: Vec<(String, String)>,
}

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let examples: Arc<[Subject]> = subjects.iter().filter(|one| one.name.contains('#')).cloned().collect();
    let mut exceptions = Vec::new();
    for &(addition, what, codes) in SUPPLIES {
        for &code in codes {
            let all = Arc::clone(&examples);
            let name = format!("additions::{addition:?} may supply {what} for {}", code.id());
            exceptions.push(trial(name, move |complaints| is_supplied(addition, code, &all, complaints)));
        }
    }

    let mut trials = invariant("additions", keeps_findings, examples.iter());
    trials.extend(sample::of(exceptions));
    trials
}

fn keeps_findings(subject: &Subject, complaints: &mut Complaints) {
    keeps_refusals(subject, complaints);
    for addition in ADDITIONS {
        let Some((before, after)) = reports(subject, addition) else { continue };
        if matches!(addition, OtherPlatform | OtherWorkload) {
            same(&format!("{addition:?}"), &answers(&before), &answers(&after), complaints);
        }
        let (mut before, mut after) = (findings(&before), findings(&after));

        // An exception may take a finding away, but brings none.
        before.retain(|finding| after.contains(finding) || !may_supply(addition, finding.0));
        after.retain(|finding| before.contains(finding) || !is_expected(addition, *finding));

        let listed = |all: BTreeSet<_>| Vec::from_iter(all.iter().map(|finding| format!("{finding:?}")));
        same(&format!("{addition:?}"), &listed(before), &listed(after), complaints);
    }
}

/// What Compose rejects stays as severe if the settings of the nodes are in an env file that is missing.
fn keeps_refusals(subject: &Subject, complaints: &mut Complaints) {
    let Some((before, after)) = reports_with(subject, Edited::move_settings_out_of_sight) else { return };
    let refusals = |report: &Report| {
        let of_compose =
            report.diagnostics.iter().filter(|found| found.refused_by == Some(RefusedBy::Compose));
        let about_file = of_compose.filter(|found| found.code != Code::KL009);
        Vec::from_iter(BTreeSet::from_iter(
            about_file.map(|found| format!("{:?}", (found.code, found.severity))),
        ))
    };
    if !refusals(&before).is_empty() {
        same("without the settings", &refusals(&before), &refusals(&after), complaints);
    }
}

fn answers(report: &Report) -> Vec<String> {
    let all = report.clusters.iter().flat_map(|cluster| &cluster.answers);
    all.map(|answer| format!("{:?} {:?}", answer.check, answer.status)).collect()
}

/// Some example loses the finding of this rule, or keeps a milder one.
fn is_supplied(addition: Addition, code: Code, examples: &[Subject], complaints: &mut Complaints) {
    let worst = |report: &Report| findings(report).into_iter().filter(|(own, _)| *own == code).max();
    let own = examples.iter().filter(|example| example.name.starts_with(code.id()));
    let others = examples.iter().filter(|example| worst(example.report()).is_some());
    let mut pairs = own.chain(others).filter_map(|example| reports(example, addition));

    complaints.check(pairs.any(|(before, after)| worst(&after) < worst(&before)), || {
        "each example keeps its finding".to_owned()
    });
}

fn may_supply(addition: Addition, code: Code) -> bool {
    SUPPLIES.iter().any(|(own, _, codes)| *own == addition && codes.contains(&code))
}

/// Is this new finding a hint, what is left of an exception, or about the addition itself?
fn is_expected(addition: Addition, (code, severity): (Code, Severity)) -> bool {
    severity == Severity::Info
        || severity == Severity::Warning && may_supply(addition, code)
        || matches!((addition, code), (PortVariable, Code::KL008) | (MissingEnvFile, Code::KL009))
}

/// The ConfigMap repeats the settings of a node, and with them their faults.
fn findings(report: &Report) -> BTreeSet<(Code, Severity)> {
    let is_in_draft = |found: &&Diagnostic| report.sources.name(found.primary.span.file).ends_with(DRAFT);
    report
        .diagnostics
        .iter()
        .filter(|found| !is_in_draft(found))
        .map(|found| (found.code, found.severity))
        .collect()
}

/// The results without and with the addition, if it fits somewhere. Both have their YAML written again.
fn reports(subject: &Subject, addition: Addition) -> Option<(Report, Report)> {
    reports_with(subject, |file| file.add(addition))
}

fn reports_with(subject: &Subject, edit: impl Fn(&mut Edited)) -> Option<(Report, Report)> {
    let mut fits = false;
    let mut written = |is_edited: bool| {
        changed(subject, |name, bytes| {
            let Some(mut file) = Edited::parse(name, bytes) else {
                return vec![(name.to_owned(), bytes.to_vec())];
            };
            let before = file.documents.clone();
            if is_edited {
                edit(&mut file);
            }
            fits |= file.documents != before || !file.beside.is_empty();
            file.into_files()
        })
    };

    let (before, after) = (written(false), written(true));
    fits.then(|| (subject.lint_files(&before), subject.lint_files(&after)))
}

impl Edited {
    /// Templates, tags and comments would not survive being written again.
    fn parse(name: &str, bytes: &[u8]) -> Option<Edited> {
        let text = std::str::from_utf8(bytes).ok()?;
        let is_yaml = name.ends_with(".yml") || name.ends_with(".yaml");
        if !is_yaml || ["{{", "!override", "!reset", "kraftlint:"].iter().any(|sign| text.contains(sign)) {
            return None;
        }

        let mut documents = Vec::new();
        for document in serde_yaml::Deserializer::from_str(text) {
            let mut root = Value::deserialize(document).ok()?;
            root.apply_merge().ok()?;
            documents.push(root);
        }
        Some(Edited { name: name.to_owned(), documents, beside: Vec::new() })
    }

    fn add(&mut self, addition: Addition) {
        match addition {
            ServicesApart => return self.move_services(),
            OtherPlatform => return self.add_manifests(),
            OtherWorkload => return self.add_commands_for_deployments(),
            _ => {}
        }

        for root in &mut self.documents {
            if let Some(services) = root.get_mut("services").and_then(Value::as_mapping_mut) {
                for (name, service) in services {
                    add_to_service(addition, name.as_str().unwrap(), service, &mut self.beside);
                }
            } else if root["spec"]["template"]["spec"]["containers"].is_sequence() {
                add_to_pod(addition, &mut root["spec"]["template"]["spec"]);
            }
        }
    }

    fn move_services(&mut self) {
        let services = Vec::from_iter(self.documents.extract_if(.., |root| root["kind"] == "Service"));
        if !services.is_empty() {
            self.beside.push((format!("services/{}", path::file_name(&self.name)), joined(&services)));
        }
    }

    /// The services of Kafka in a compose file.
    fn nodes(&mut self) -> impl Iterator<Item = &mut Value> {
        let services =
            self.documents.iter_mut().filter_map(|root| root.get_mut("services")?.as_mapping_mut());
        services.flat_map(|all| all.values_mut()).filter(|service| image_of_node(service).is_some())
    }

    /// Beside a compose file: a ConfigMap with the variables of a node, as if someone had begun to move to Kubernetes.
    fn add_manifests(&mut self) {
        let Some(variables) = self.nodes().map(|node| node["environment"].clone()).find(Value::is_mapping)
        else {
            return;
        };
        // Pods can reach controllers that are listed under the addresses of machines.
        if variables["KAFKA_CONTROLLER_QUORUM_VOTERS"].as_str().is_none_or(|voters| voters.contains('.')) {
            return;
        }
        let mut map: Value =
            serde_yaml::from_str("{apiVersion: v1, kind: ConfigMap, metadata: {name: kafka}}").unwrap();
        map["data"] = variables;
        self.beside.push((DRAFT.to_owned(), joined(&[map, serde_yaml::from_str(JOB).unwrap()])));
    }

    /// Beside a StatefulSet: a script that changes Deployments of any name.
    fn add_commands_for_deployments(&mut self) {
        let has = |kind: &str| self.documents.iter().any(|root| root["kind"] == kind);
        if has("StatefulSet") && !has("Deployment") {
            let script = "#!/bin/sh\nkubectl scale deployment \"$1\" --replicas=4\nkubectl set env \"deploy/$1\" KAFKA_NODE_ID=9\n";
            self.beside.push(("workers.sh".to_owned(), script.to_owned()));
        }
    }

    fn move_settings_out_of_sight(&mut self) {
        for node in self.nodes().filter(|node| node.get("env_file").is_none()) {
            let Some(variables) = node["environment"].as_mapping_mut() else { continue };
            variables.retain(|name, _| {
                !name
                    .as_str()
                    .is_some_and(|name| name.ends_with("_PROCESS_ROLES") || name.ends_with("_VOTERS"))
            });
            node["env_file"] = "cluster.env".into();
        }
    }

    fn into_files(self) -> Vec<(String, Vec<u8>)> {
        let mut files = vec![(self.name.clone(), joined(&self.documents).into_bytes())];
        for (name, text) in self.beside {
            files.push((path::join(path::parent(&self.name), &name), text.into_bytes()));
        }
        files
    }
}

fn add_to_service(addition: Addition, name: &str, service: &mut Value, beside: &mut Vec<(String, String)>) {
    let Some(image) = image_of_node(service) else { return };
    let lacks = |keys: &[&str]| keys.iter().all(|key| service.get(key).is_none());

    match addition {
        PortVariable if lacks(&["network_mode"]) => {
            push(service, "ports", &format!("'${{METRICS_PORT_{}}}:7071'", name.replace(['-', '.'], "_")));
        }
        MissingEnvFile if lacks(&["env_file"]) => push(service, "env_file", "secrets.env"),
        FormatStep if service["environment"].get("KAFKA_ZOOKEEPER_CONNECT").is_some() => {}
        Ulimit | FormatStep if lacks(&["command", "entrypoint"]) => {
            service["entrypoint"] = start_after(addition, &image, &service["environment"], "$$");
        }
        CopiedJar if lacks(&["build"]) => {
            let base = service.as_mapping_mut().unwrap().remove("image").unwrap();
            let steps = format!("FROM {}\nCOPY audit.jar {}/\n", base.as_str().unwrap(), image.libs);
            service["build"] = format!("images/{name}").into();
            beside.push((format!("images/{name}/Dockerfile"), steps));
            beside.push((format!("images/{name}/audit.jar"), "PK".to_owned()));
        }
        Keystore => {
            push(service, "volumes", "./audit.jks:/etc/kafka/secrets/audit.jks:ro");
            beside.push(("audit.jks".to_owned(), "keys".to_owned()));
        }
        _ => {}
    }
}

fn add_to_pod(addition: Addition, pod: &mut Value) {
    let container = &mut pod["containers"][0];
    let Some(image) = image_of_node(container) else { return };

    match addition {
        MissingEnvFile => push(container, "envFrom", "secretRef: {name: site}"),
        Ulimit | FormatStep if container.get("command").or(container.get("args")).is_none() => {
            container["command"] = start_after(addition, &image, &container["env"], "$");
        }
        FormattingInitContainer => {
            let mut init = container.clone();
            init["name"] = "format".into();
            init["command"] = Value::from(vec!["bash", "-c", &format_command(&image, &init["env"], "$")]);
            init.as_mapping_mut().unwrap().retain(|key, _| {
                matches!(key.as_str(), Some("name" | "image" | "command" | "env" | "volumeMounts"))
            });
            if pod.get("initContainers").is_none() {
                pod["initContainers"] = Value::Sequence(vec![init]);
            }
        }
        Keystore => {
            push(container, "volumeMounts", "{name: audit, mountPath: /etc/kafka/secrets}");
            push(pod, "volumes", "{name: audit, secret: {secretName: audit}}");
        }
        _ => {}
    }
}

/// The command that takes a step, and then starts the image as usual.
fn start_after(step: Addition, image: &Image, variables: &Value, dollar: &str) -> Value {
    let step = match step {
        FormatStep => format_command(image, variables, dollar),
        _ => "ulimit -n 65536".to_owned(),
    };
    Value::from(vec!["bash", "-c", &format!("{step} && exec {}", image.start)])
}

fn format_command(image: &Image, variables: &Value, dollar: &str) -> String {
    let variables = serde_yaml::to_string(variables).unwrap();
    let words = Vec::from_iter(variables.split([' ', ':', '=', '\n']));
    let id = match ["CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"].iter().find(|name| words.contains(name)) {
        Some(name) => format!("{dollar}{name}"),
        None => CLUSTER_ID.to_owned(),
    };
    format!("{} format -g -t {id} -c /tmp/format.properties", image.storage_tool)
}

fn image_of_node(container: &Value) -> Option<Image> {
    let reference = container["image"].as_str().filter(|reference| !reference.contains('$'))?;
    container.get("environment").or(container.get("env"))?;

    Some(match reference.split(':').next()? {
        "apache/kafka" => Image {
            start: "/etc/kafka/docker/run",
            storage_tool: "/opt/kafka/bin/kafka-storage.sh",
            libs: "/opt/kafka/libs",
        },
        "confluentinc/cp-kafka" | "confluentinc/cp-server" => Image {
            start: "/etc/confluent/docker/run",
            storage_tool: "kafka-storage",
            libs: "/usr/share/java/kafka",
        },
        "bitnami/kafka" | "bitnamilegacy/kafka" => Image {
            start: "/opt/bitnami/scripts/kafka/entrypoint.sh /opt/bitnami/scripts/kafka/run.sh",
            storage_tool: "kafka-storage.sh",
            libs: "/opt/bitnami/kafka/libs",
        },
        _ => return None,
    })
}

/// Adds an item to a list, unless the example is about a field that is not a list.
fn push(owner: &mut Value, key: &str, item: &str) {
    let item = serde_yaml::from_str(item).unwrap();
    match &mut owner[key] {
        Value::Sequence(list) => list.push(item),
        missing @ Value::Null => *missing = Value::Sequence(vec![item]),
        _ => {}
    }
}

fn joined(documents: &[Value]) -> String {
    Vec::from_iter(documents.iter().map(|root| serde_yaml::to_string(root).unwrap())).join("---\n")
}
