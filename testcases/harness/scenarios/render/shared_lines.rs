//! Advice for one overlay, values file or inventory, followed to the letter: its finding goes, and production stays
//! as it is.

use std::fs;
use std::path::{Path, PathBuf};

use super::{TEMPLATE, chart, edit, kustomized, output};
use crate::harness::support::view::{View, text};
use crate::harness::support::{Complaints, folders, run};

const ROLE_TEMPLATE: &str = "roles/kafka/templates/server.properties.j2";
const STAGING: &str = "inventories/staging/group_vars/kafka.yml";

const STRIMZI: &str = "\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    version: 4.1.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: shop}}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 1Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: shop}}
spec: {partitions: 3, replicas: 3}
";

const ONE_NODE: &str = "\
patches:
- target: {kind: KafkaNodePool}
  patch: |
    - {op: replace, path: /spec/replicas, value: 1}

resources: [../base]
";

/// The helps of all errors and warnings.
fn helps(folder: &Path) -> Vec<String> {
    let view = View::parse(&output(folder, &["--format", "json"])).unwrap();
    let serious = view.diagnostics().iter().filter(|d| d["severity"] != "info");
    serious.map(|d| text(&d["help"]).to_owned()).collect()
}

/// Each effective setting of each node in production.
fn production(folder: &Path) -> Vec<String> {
    let shown: serde_json::Value =
        serde_json::from_str(&output(folder, &["show", "--format", "json"])).unwrap();
    let nodes = shown["clusters"].as_array().unwrap().iter().flat_map(|one| one["nodes"].as_array().unwrap());

    let mut all = Vec::new();
    for node in nodes.filter(|node| text(&node["name"]).contains("prod")) {
        let settings = node["settings"].as_array().unwrap();
        all.extend(settings.iter().map(|one| format!("{} {} {}", node["name"], one["key"], one["value"])));
    }
    assert!(!all.is_empty(), "production has no settings");
    all
}

/// `follow` gets the helps, which have the `words`.
fn cures(c: &mut Complaints, folder: &Path, words: &[&str], follow: impl Fn(&[String])) {
    let (before, advice) = (production(folder), helps(folder));
    c.has(&advice.join("\n"), words);

    follow(&advice);
    c.equal("what is left", &Vec::new(), &helps(folder));
    c.equal("production", &before, &production(folder));
}

fn fix_cures(c: &mut Complaints, folder: &Path, words: &[&str]) {
    cures(c, folder, words, |_| drop(output(folder, &["--fix", "--unsafe-fixes"])));
}

/// The lines that `helps` have for `file`.
fn lines_for(helps: &[String], file: &str, indent: usize) -> String {
    let mut all = String::new();
    for (_, rest) in helps.iter().filter_map(|help| help.split_once(&format!(" in {file}: `"))) {
        let (lines, _) = rest.split_once("`.").unwrap();
        all.extend(lines.split("`, `").map(|line| " ".repeat(indent) + line + "\n"));
    }
    all
}

fn append(folder: &Path, file: &str, lines: &str) {
    run::write(folder, file, fs::read_to_string(folder.join(file)).unwrap() + lines);
}

/// With each of the `ways` to leave production out of the run, a fix leaves it as it is, and the help has the `words`.
fn spares_unchecked(c: &mut Complaints, folder: impl Fn() -> PathBuf, ways: &[&str], words: &str) {
    for way in ways {
        let (folder, way) = (folder(), Vec::from_iter(way.split(' ')));
        fs::create_dir_all(folder.join(".git")).unwrap();
        let before = production(&folder);
        c.has(&output(&folder, &[&["--format", "json"], way.as_slice()].concat()), &[words]);

        output(&folder, &[&["--fix", "--unsafe-fixes"], way.as_slice()].concat());
        c.equal(&format!("production with {way:?}"), &before, &production(&folder));
        c.equal("what is left", &Vec::new(), &helps(&folder));
    }
}

fn strimzi(name: &str) -> PathBuf {
    let folder = kustomized(name);
    run::write(&folder, "base/kafka.yaml", STRIMZI);
    run::write(&folder, "dev/kustomization.yaml", ONE_NODE);
    folder
}

pub(super) fn operator_in_base(c: &mut Complaints) {
    let words = ["base/kafka.yaml is also used for prod", "`patches` in dev/kustomization.yaml"];
    fix_cures(c, &strimzi("shared-operator"), &words);
}

pub(super) fn unchecked_overlay(c: &mut Complaints) {
    spares_unchecked(c, || strimzi("unchecked-overlay"), &["dev", "--exclude prod"], "is also used for prod");
}

pub(super) fn base_as_path(c: &mut Complaints) {
    let folder = strimzi("base-as-path");
    fs::create_dir(folder.join(".git")).unwrap();
    edit(&folder, "base/kafka.yaml", "name: plain", "name: plain-text");
    let printed = output(&folder, &["--format", "json", "base"]);
    c.has(&printed, &["plain-text"]);
    c.lacks(&printed, &["also used for"]);
}

pub(super) fn both_overlays(c: &mut Complaints) {
    let folder = strimzi("shared-fault");
    run::write(&folder, "dev/kustomization.yaml", "resources: [../base]\n");
    edit(&folder, "base/kafka.yaml", "name: plain", "name: plain-text");

    let printed = output(&folder, &[]);
    c.equal("findings", &1, &printed.matches("error[").count());
    c.has(&output(&folder, &["--format", "concise"]), &["(in the deployments dev and prod)"]);
    c.lacks(&printed, &["also used for"]);
    c.equal(
        "verdicts",
        &2,
        &output(&folder, &["show"]).matches(": Kubernetes or the operator rejects it").count(),
    );
}

pub(super) fn pod_in_base(c: &mut Complaints) {
    let folder = kustomized("shared-pod");
    let one_pod =
        "resources: [../base]\nreplicas: [{name: kafka, count: 1}]\npatchesStrategicMerge: [one.yaml]";
    let one_voter = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka}\nspec: {template: {spec: \
        {containers: [{name: kafka, env: [{name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: \"0@localhost:9093\"}]}]}}}";
    run::write(&folder, "dev/kustomization.yaml", one_pod);
    run::write(&folder, "dev/one.yaml", one_voter);
    fix_cures(c, &folder, &["op: replace, path: /spec/template/spec/containers/0/env/"]);
}

/// The example, where dev has one pod, but the replication factor of production.
fn small_dev(name: &str) -> PathBuf {
    let folder = chart(name);
    run::write(&folder, "values-dev.yaml", "replicas: 1\n");
    run::write(&folder, "values-prod.yaml", "replicas: 3\n");
    folder
}

fn without_factor(folder: &Path) {
    edit(folder, TEMPLATE, "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "KAFKA_NUM_PARTITIONS");
}

fn paste_into_chart(folder: &Path, helps: &[String]) {
    edit(folder, TEMPLATE, "env:\n", &format!("env:\n{}", lines_for(helps, TEMPLATE, 12)));
    for file in ["values.yaml", "values-dev.yaml", "values-prod.yaml"] {
        append(folder, file, &lines_for(helps, file, 0));
    }
}

pub(super) fn value_of_chart(c: &mut Complaints) {
    fix_cures(c, &small_dev("shared-value"), &["in values-dev.yaml", "`replicationFactor: 1`"]);
}

pub(super) fn unchecked_values(c: &mut Complaints) {
    spares_unchecked(c, || small_dev("unchecked-values"), &["--exclude values-prod.yaml"], "values-prod");
}

pub(super) fn template_of_chart(c: &mut Complaints) {
    let folder = small_dev("shared-chart");
    without_factor(&folder);
    cures(c, &folder, &["values-prod", "in values-dev.yaml"], |helps| paste_into_chart(&folder, helps));
}

pub(super) fn defaults_of_chart(c: &mut Complaints) {
    let folder = small_dev("shared-defaults");
    without_factor(&folder);
    edit(&folder, "values.yaml", "replicas: 3", "replicas: 1");
    edit(&folder, "values-dev.yaml", "replicas: 1", "replicas: 3");
    cures(c, &folder, &["in values.yaml", "in values-prod.yaml"], |helps| paste_into_chart(&folder, helps));
}

pub(super) fn common_values(c: &mut Complaints) {
    let folder = folders::empty("shared-values");
    let common = "clusterId: Zk3vQ8wYTe6nB1xHc5RaLg\ncontroller: {heapOpts: -Xmx256m}\n\
        overrideConfiguration:\n  default.replication.factor: 3\n  min.insync.replicas: 2\n";
    run::write(&folder, "common.yaml", common);
    for (stage, pods) in [("dev", 1), ("prod", 3)] {
        run::write(&folder, format!("{stage}.yaml"), format!("controller: {{replicaCount: {pods}}}\n"));
        let install =
            format!("helm install bus bitnami/kafka --version 32.4.3 -f common.yaml -f {stage}.yaml");
        run::write(&folder, format!("{stage}.sh"), install);
    }

    c.has(&helps(&folder).concat(), &["`image:`, `  repository: bitnamilegacy/kafka`."]);
    append(&folder, "common.yaml", "image:\n  repository: bitnamilegacy/kafka\n");
    fix_cures(c, &folder, &["common.yaml is also used for prod", "in dev.yaml"]);
}

/// The example without its mistake, and with one host in staging.
fn small_staging(name: &str) -> PathBuf {
    let folder = folders::copy(name, "examples/ansible");
    edit(&folder, "inventories/production/hosts.ini", "13 kafka_node_id=2", "13 kafka_node_id=3");
    let hosts = "[kafka]\nsingle ansible_host=10.0.2.11 kafka_node_id=1\n";
    run::write(&folder, "inventories/staging/hosts.ini", hosts);
    edit(&folder, ROLE_TEMPLATE, "min.insync.replicas=2\n", "");
    folder
}

/// The replication factors come from a default of the role.
fn copies_in_role(name: &str) -> PathBuf {
    let folder = small_staging(name);
    edit(
        &folder,
        ROLE_TEMPLATE,
        "factor=3",
        "factor={{ copies }}\noffsets.topic.replication.factor={{ copies }}",
    );
    append(&folder, "roles/kafka/defaults/main.yml", "copies: 3\n");
    folder
}

pub(super) fn default_of_role(c: &mut Complaints) {
    fix_cures(c, &copies_in_role("shared-default"), &["also used for production", STAGING, "`copies: 1`"]);
}

pub(super) fn unchecked_inventory(c: &mut Complaints) {
    let ways = ["--exclude inventories/production", "site.yml roles inventories/staging"];
    spares_unchecked(c, || copies_in_role("unchecked-inventory"), &ways, "also used for production");
}

pub(super) fn override_of_other_group(c: &mut Complaints) {
    let folder = copies_in_role("other-group");
    append(&folder, "inventories/production/hosts.ini", "\n[web]\nwww\n");
    run::write(&folder, "inventories/production/group_vars/web.yml", "copies: 2\n");
    fix_cures(c, &folder, &["also used for production"]);
}

pub(super) fn template_of_role(c: &mut Complaints) {
    let folder = small_staging("shared-template");
    cures(c, &folder, &["also used for production"], |helps| {
        edit(&folder, ROLE_TEMPLATE, "default.replication.factor=3\n", &lines_for(helps, ROLE_TEMPLATE, 0));
        append(&folder, STAGING, &lines_for(helps, STAGING, 0));
    });
}

pub(super) fn both_inventories(c: &mut Complaints) {
    let folder = small_staging("shared-inventories");
    append(&folder, ROLE_TEMPLATE, "inter.broker.listener.name=CONTROLLER\n");

    let printed = output(&folder, &["--format", "concise", "--select", "KL216"]);
    c.equal("findings", &1, &printed.matches("error[").count());
    c.has(&printed, &["(in the deployments production and staging)"]);
}
