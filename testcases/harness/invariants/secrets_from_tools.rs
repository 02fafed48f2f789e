//! What other programs write has no marker in it when kraftlint repeats it, and can still be read.
//!
//! In all texts, `§` stands for the marker, and `¤` for the marker as a string of JSON.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use proptest::prelude::Strategy;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use super::secrets::WAYS;
use crate::harness::support::{Complaints, folders, needs, run, trial};

/// A token, a word, several words, and punctuation. Each part has `zq`, so that it is also found when it is cut off.
const MARKERS: [&str; 4] = [
    "Zq[2-9][g-z][G-Z][2-9][a-zA-Z0-9]{4,12}",
    "zq[xjvk]{6}",
    "zq[xjvk]{3} zq[xjvk]{4} zq[xjvk]{3}",
    "zq[xjvk]{3}[!#$%&(),;<=>?@|'\"]zq[xjvk]{3}[!#%&)+]",
];

/// `zq` as it is, and at the start of Base64.
const TRACES: [&str; 5] = ["zq", "Zq", "ZQ", "enF", "WnE"];

/// A line of a log, and what must remain of it.
const LOGS: &[(&str, &str)] = &[
    (
        "java.lang.IllegalArgumentException: Value not specified for key '§' in JAAS config",
        "' in JAAS config",
    ),
    (
        "java.io.IOException: Configuration Error: Line 4: expected [option key], found [§]",
        "Line 4: expected [option key]",
    ),
    (
        "ConfigException: Invalid value § for configuration ssl.key.password: Expected value",
        "for configuration ssl.key.password",
    ),
    (
        "sasl.jaas.config = org.example.ShopLoginModule required username=\"ann\" password=¤;",
        "org.example.ShopLoginModule required",
    ),
    ("KAFKA_NODE_ID=4 SALT=§ KAFKA_LISTENERS=INSIDE://bus:9092", "KAFKA_LISTENERS=INSIDE://bus:9092"),
    ("+ keytool -storepass § -keystore /etc/shop/bus.jks", "-keystore /etc/shop/bus.jks"),
    (
        "+ kafka-storage.sh format -t q1Sh-9_ISia_zwGINzRvyQ --add-scram SCRAM-SHA-512=[name=ann,password=§]",
        "-t q1Sh-9_ISia_zwGINzRvyQ",
    ),
    (
        "Failed to send HTTP request to endpoint: https://ann:§@registry.shop:8081/subjects",
        "registry.shop:8081/subjects",
    ),
    ("Request to jdbc:postgresql://store:5432/shop?salt=§ failed", "jdbc:postgresql://store:5432"),
    ("Request failed with status 401, Authorization: Bearer §", "failed with status 401"),
    ("{\"message\":\"login failed\",\"value\":¤,\"port\":9092}", "login failed"),
    ("/etc/shop/start.sh: line 7: §: command not found", "/etc/shop/start.sh: line 7:"),
    (
        "Could not log in with § at bus-2/10.0.0.2:9093 (kafka.server.BrokerServer)",
        "bus-2/10.0.0.2:9093 (kafka.server.BrokerServer)",
    ),
];

/// A template that fails, and what must remain of Helm's message.
const TEMPLATES: &[(&str, &str)] = &[
    ("{{ range .Values.sasl.passwords }}{{ end }}", "<.Values.sasl.passwords>: range can't iterate over"),
    ("{{ fail (printf \"%q is too weak for the quokka\" .Values.salt) }}", "is too weak for the quokka"),
    ("{{ fail (b64enc .Values.salt) }}", "execution error at (bus/templates/check.yaml:1:3)"),
    ("{{ fail (print \"starts with \" (trunc 5 .Values.salt | upper)) }}", "starts with"),
    ("{{ fail (toYaml .Values) }}", "sasl: passwords:"),
    ("{{ include .Values.salt . }}", "error calling include"),
    ("{{ ¤ 1 }}", "can't give argument to non-function"),
    ("a: !!int {{ quote .Values.salt }}", "YAML parse error on bus/templates/check.yaml"),
];

/// The rest of a kustomization that fails, and what must remain of the message.
const KUSTOMIZATIONS: &[(&str, &str)] = &[
    (
        "patches:\n- target: {kind: Pod}\n  patch: |\n    - op: add\n      value: {name: A_PASSWORD, value: ¤}\n     x: y",
        "unable to parse SM or JSON patch",
    ),
    ("patches:\n- patch: |\n    - {op: add, path: /a, value: ¤}", "must specify a target for JSON patch"),
    ("secretGenerator:\n- name: login\n  literals: [¤, ¤]", "kustomize: "),
    ("secretGenerator:\n- name: login\n  envs: [login.env]", "illegally repeats the key"),
    ("secretGenerator:\n- name: login\n  files: [¤]", "kustomization.yaml"),
    ("patches: [{path: patch.yaml}]", "of object Pod.v1.[noGrp]/bus"),
];

/// Only files with a StatefulSet are rendered.
const BUS: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: bus}\nspec:\n  containers:\n  - name: bus\n    image: apache/kafka:4.1.0\n\
                   ---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: bus}\n";

const CHART: &[(&str, &str)] = &[
    ("Chart.yaml", "apiVersion: v2\nname: bus\nversion: 1.0.0\n"),
    ("values.yaml", "replicas: 1\nsasl:\n  passwords: ¤\nsalt: ¤\n"),
    ("templates/bus.yaml", BUS),
];

const OVERLAY: &[(&str, &str)] = &[
    ("bus.yaml", BUS),
    ("login.env", "§\n§\n"),
    (
        "patch.yaml",
        "apiVersion: v1\nkind: Pod\nmetadata: {name: bus}\nspec: {containers: [{name: bus, env: ¤}]}\n",
    ),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("secrets::marker in logs", logs),
        trial("secrets::marker in messages of Helm", helm),
        trial("secrets::marker in messages of Kustomize", kustomize),
    ]
}

/// One marker of each kind.
fn markers(seed: u8) -> [String; 4] {
    let random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let mut runner = TestRunner::new_with_rng(Config::default(), random);
    MARKERS.map(|kind| kind.new_tree(&mut runner).unwrap().current())
}

fn filled(text: &str, marker: &str) -> String {
    text.replace('¤', &serde_json::to_string(marker).unwrap()).replace('§', marker)
}

/// What kraftlint prints, without the breaks in long lines.
fn output(folder: &Path, args: &[&str]) -> String {
    let ran = run::run(folder, args);
    Vec::from_iter((ran.out + &ran.err).split_whitespace()).join(" ")
}

fn logs(c: &mut Complaints) {
    let folder = folders::empty("marker-logs");
    for (seed, (line, rest)) in (0..).zip(LOGS) {
        for marker in markers(seed) {
            let log = format!("[03:04:05] INFO Starting\n[03:04:06] ERROR {}\n", filled(line, &marker));
            run::write(&folder, "bus.log", log);

            let said = output(&folder, &["explain", "bus.log"]);
            c.lacks(&said, &TRACES);
            c.has(&said, &[rest]);
        }
    }
}

fn helm(c: &mut Complaints) {
    needs::program("helm");
    for (seed, (template, rest)) in (0..).zip(TEMPLATES) {
        not_rendered(&[CHART, &[("templates/check.yaml", template)]].concat(), seed, rest, c);
    }
}

fn kustomize(c: &mut Complaints) {
    needs::program("kustomize");
    for (seed, (more, rest)) in (100..).zip(KUSTOMIZATIONS) {
        let kustomization = format!("resources: [bus.yaml]\n{more}\n");
        not_rendered(&[OVERLAY, &[("kustomization.yaml", &kustomization)]].concat(), seed, rest, c);
    }
}

fn not_rendered(files: &[(&str, &str)], seed: u8, rest: &str, c: &mut Complaints) {
    let folder = folders::empty(&format!("marker-tool-{seed}"));
    // In a repository of its own, the ignore files above it do not count.
    fs::create_dir(folder.join(".git")).unwrap();
    for marker in markers(seed) {
        for (name, text) in files {
            run::write(&folder, name, filled(text, &marker));
        }
        let said = output(&folder, &["--render", "--strict", "--format", "concise"]);
        c.lacks(&said, &TRACES);
        c.has(&said, &["was not rendered", rest]);
    }

    // All outputs have the same message, so one case is enough for them.
    if seed.is_multiple_of(100) {
        let formats = WAYS.iter().filter(|way| way[0] == "--format").copied();
        for way in formats.chain([&["show"][..], &["changes", "--before", "."]]) {
            c.lacks(&output(&folder, &[way, &["--render"]].concat()), &["zq"]);
        }
    }
}
