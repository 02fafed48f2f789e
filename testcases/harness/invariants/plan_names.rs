//! No name that the user has chosen decides a plan, even if it is a word that kraftlint knows from fields.

use std::collections::BTreeSet;
use std::fs;

use libtest_mimic::Trial;
use regex::{Captures, Regex};
use serde::Deserialize as _;
use serde_yaml::Value;

use crate::harness::oracles::applied_changes::Plan;
use crate::harness::support::case::{self, Case};
use crate::harness::support::{Complaints, run, sample, scratch, trial};

const NEUTRAL: &str = "orchard";
const KNOWN_WORDS: [&str; 4] = ["logging", "storage", "resources", "script"];

/// Stands for each of these words in turn.
const WORD: &str = "%WORD%";

const COMPOSE: &str = "name: farm
services:
  mq:
    image: apache/kafka:4.1.0
    depends_on: {%WORD%-init: {condition: service_completed_successfully}}
    volumes: ['data:/var/lib/kafka/data', './%WORD%:/etc/%WORD%']
    networks: [%WORD%]
    secrets: [%WORD%]
    labels: {%WORD%: red}
    extra_hosts: {%WORD%: 10.0.0.7}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq:9093
      KAFKA_LISTENERS: PLAINTEXT://mq:9092,CONTROLLER://mq:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_SSL_KEYSTORE_LOCATION: /etc/%WORD%/%WORD%.p12
      KAFKA_SSL_TRUSTSTORE_LOCATION: /etc/%WORD%/%WORD%.jks
      KAFKA_LOG4J_OPTS: -Dlog4j2.configurationFile=/etc/%WORD%/%WORD%.xml
  %WORD%-init:
    image: acme/prepare:3
    environment: {ERASE: never, %WORD%_mode: gentle}
    volumes: ['data:/disk']
  %WORD%-janitor:
    image: acme/janitor:1
    environment: {KEEP: everything}
    volumes: ['data:/disk']
volumes: {data: {}}
networks: {%WORD%: {driver: bridge}}
secrets: {%WORD%: {file: token.txt}}
";

const IN_COMPOSE: [(&str, &str); 8] = [
    ("compose.yml", COMPOSE),
    ("token.txt", "first token"),
    ("%WORD%/ca.pem", "first authority"),
    ("%WORD%/%WORD%.txt", "first list"),
    ("%WORD%/%WORD%.p12", "first key"),
    ("%WORD%/%WORD%.jks", "first trust"),
    ("%WORD%/%WORD%.xml", "first level"),
    ("%WORD%/log4j2.yaml", "first appender"),
];

const MANIFEST: &str = "apiVersion: v1
kind: ConfigMap
metadata: {name: mq-%WORD%}
data:
  ca.crt: first authority
  log4j2.yaml: first appender
  %WORD%.yml: 'rules: [{pattern: first bean}]'
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  selector: {matchLabels: {app: mq}}
  template:
    metadata: {labels: {app: mq}}
    spec:
      volumes: [{name: %WORD%, configMap: {name: mq-%WORD%}}]
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          volumeMounts: [{name: %WORD%, mountPath: /etc/%WORD%}]
          env:
            - {name: KAFKA_NODE_ID, value: '1'}
            - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@localhost:9093'}
            - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - name: %WORD%
          image: acme/janitor:1
          env: [{name: %WORD%_mode, value: gentle}]
";

/// A text, what replaces it, and whether the plan is certain.
type Edit = (&'static str, &'static str, bool);

const COMPOSE_EDITS: [Edit; 13] = [
    ("ERASE: never", "ERASE: always", false),
    ("gentle", "thorough", false),
    ("KEEP: everything", "KEEP: nothing", false),
    ("first authority", "second", false),
    ("first list", "second", false),
    ("first trust", "second", false),
    ("first token", "second", false),
    ("10.0.0.7", "10.0.0.8", false),
    ("bridge", "macvlan", false),
    ("red", "blue", true),
    ("first key", "second", true),
    ("first level", "second", true),
    ("first appender", "second", true),
];

const POD_EDITS: [Edit; 4] = [
    ("first authority", "second", false),
    ("gentle", "thorough", false),
    ("first appender", "second", true),
    ("first bean", "second", true),
];

pub(super) fn trials(cases: &[Case]) -> Vec<Trial> {
    let changes = cases.iter().filter(|case| case.args == ["--before", "before", "after"]).cloned();
    let mut trials = sample::of(
        changes.map(|case| trial(format!("plan_names::{}", case.name), move |c| of_case(&case, c))),
    );
    trials.push(trial("plan_names::in Compose", |c| of_edits(&IN_COMPOSE, &COMPOSE_EDITS, c)));
    trials.push(trial("plan_names::in a pod", |c| of_edits(&[("mq.yaml", MANIFEST)], &POD_EDITS, c)));
    trials
}

fn of_edits(files: &[(&str, &str)], edits: &[Edit], c: &mut Complaints) {
    for (old, new, is_certain) in sample::rows(edits) {
        let mut revisions = Vec::new();
        for (name, text) in files {
            revisions.push((format!("before/{name}"), text.to_string()));
            revisions.push((format!("after/{name}"), text.replace(old, new)));
        }
        for word in KNOWN_WORDS.into_iter().chain([NEUTRAL]) {
            let found = plan(&revisions, word).map(|(_, is_certain)| is_certain);
            c.equal(&format!("{old}, with {word}"), &Some(*is_certain), &found);
        }
    }
}

/// Renaming may change what a case is about, so it is compared with a twin that has a neutral word.
fn of_case(case: &Case, c: &mut Complaints) {
    let mut files = Vec::new();
    for file in case::files_below(&case.folder) {
        let name = file.strip_prefix(&case.folder).unwrap().to_string_lossy().into_owned();
        files.extend(fs::read_to_string(&file).ok().map(|text| (name, text)));
    }

    let names = BTreeSet::from_iter(files.iter().flat_map(|(_, text)| chosen_names(text)));
    for (file, text) in &mut files {
        *file = file.replacen('/', &format!("/{WORD}/"), 1);
        *text = with_word(text, &names);
    }

    let expected = plan(&files, NEUTRAL);
    for word in KNOWN_WORDS {
        c.equal(word, &expected, &plan(&files, word));
    }
}

/// Those of objects, services, volumes and the like.
fn chosen_names(text: &str) -> Vec<String> {
    let mut names = Vec::new();
    for document in serde_yaml::Deserializer::from_str(text).map_while(|one| Value::deserialize(one).ok()) {
        names.extend(document["metadata"]["name"].as_str().map(str::to_owned));
        for section in ["services", "volumes", "networks", "secrets", "configs"] {
            let keys = document[section].as_mapping().into_iter().flat_map(|all| all.keys());
            names.extend(keys.filter_map(Value::as_str).map(str::to_owned));
        }
    }
    names.retain(|name| !["broker", "controller", "default"].contains(&name.as_str()));
    names
}

/// Leaves paths and images alone, and the keys of a manifest. `kafka-0` is a pod of `kafka`.
fn with_word(text: &str, names: &BTreeSet<String>) -> String {
    let words = Regex::new(r"(//|/?)([\w-]+?)(-\d+)?(/|:\s|[^\w-]|$)").unwrap();
    let is_manifest = text.contains("apiVersion:");
    let rename = |found: &Captures<'_>| {
        let [start, name, number, end] =
            [1, 2, 3, 4].map(|at| found.get(at).map_or("", |part| part.as_str()));
        let place = found.get(0).unwrap();
        let is_path =
            start == "/" || end == "/" || (start.is_empty() && text[..place.start()].ends_with(['/', '.']));
        let is_fixed = is_manifest && (end.len() == 2 || text[place.end()..].starts_with("strimzi.io"));
        let is_chosen = names.contains(name) || names.contains(&format!("{name}{number}"));
        if is_chosen && !is_path && !is_fixed {
            format!("{start}{name}-{WORD}{number}{end}")
        } else {
            found[0].to_owned()
        }
    };
    words.replace_all(text, rename).into_owned()
}

/// The verdict, and whether it is certain.
fn plan(files: &[(String, String)], word: &str) -> Option<(String, bool)> {
    let folder = scratch::new_folder();
    for (name, text) in files {
        run::write(folder.path(), name.replace(WORD, word), text.replace(WORD, word));
    }
    let ran = run::run(folder.path(), &["changes", "--format=json", "--before", "before", "after"]);
    let plan: Plan = serde_json::from_str(&ran.out).ok()?;
    Some((plan.verdict, plan.certain))
}
