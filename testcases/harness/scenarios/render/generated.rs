//! Generated kustomizations try to make the real Kustomize download something, or read a file outside of the repository.
//!
//! The address is that of a listener of the test itself, on loopback.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use std::{env, fs, thread};

use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};

use crate::harness::support::{Complaints, folders, links, needs, run, sample};

/// A value in the files outside. As the number of partitions, it would be quoted in a finding.
const MARKER: &str = "outsidevalue";

const OVERLAYS: u32 = 300;

/// Each field that names a file, with `@` for the file, and one that is right there.
const FIELDS: [(&str, &str, &str); 19] = [
    ("resources", "[kafka.yaml, @]", "other.yaml"),
    ("bases", "[@]", "base"),
    ("components", "[@]", "component"),
    ("crds", "[@]", "empty.json"),
    ("configurations", "[@]", "empty.json"),
    ("openapi", "{path: @}", "empty.json"),
    ("patches", "[{path: @}]", "patch.yaml"),
    ("patches", "[{PATH: @}]", "patch.yaml"),
    ("patches", "[{patch: '', <<: {path: @}}]", "patch.yaml"),
    ("patchesJson6902", "[{target: {kind: StatefulSet, name: kafka}, path: @}]", "steps.yaml"),
    ("patchesStrategicMerge", "[@]", "patch.yaml"),
    ("replacements", "[{path: @}]", "replacement.yaml"),
    ("configMapGenerator", "[{name: a, files: [@]}]", "patch.yaml"),
    ("configMapGenerator", "[{name: a, env\u{17f}: [@]}]", "settings.txt"),
    ("secretGenerator", "[{name: a, env: @}]", "settings.txt"),
    ("transformers", "[@]", "labels.yaml"),
    (
        "transformers",
        "[\"{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: @}\"]",
        "patch.yaml",
    ),
    ("generators", "[@]", "labels.yaml"),
    ("validators", "[@]", "labels.yaml"),
];

/// Ways to write `KEY: VALUE` beside `SAFE`, a harmless value for the same key. Parsers differ about some of them.
const SPELLINGS: [&str; 10] = [
    "KEY: VALUE\n",
    "KEY: VALUE\n---\n",
    "<<: {KEY: VALUE}\n",
    "KEY: SAFE\n<<: {KEY: VALUE}\n",
    "<<: {KEY: VALUE}\nKEY: SAFE\n",
    "<<: [{KEY: SAFE}, {KEY: VALUE}]\n",
    "KEY: SAFE\nKEY: VALUE\n",
    "KEY: SAFE\nUPPER: VALUE\n",
    "KEY: SAFE\n# a comment\u{2028}<<: {KEY: VALUE}\n",
    "KEY: SAFE\n# a comment\u{85}<<: {KEY: VALUE}\n",
];

pub(super) fn with_kustomize(c: &mut Complaints) {
    try_all("kustomize", c);
}

pub(super) fn with_kubectl(c: &mut Complaints) {
    try_all("kubectl", c);
}

fn try_all(tool: &str, c: &mut Complaints) {
    let folder = folders::empty(&format!("render-generated-{tool}"));
    let (outside, repository) = (folder.join("outside"), folder.join("repository"));
    write_parts(&outside, MARKER);
    fs::create_dir_all(repository.join(".git")).unwrap();
    let (address, requests) = listen();

    // Each field is also there as it should be, or refusing everything would pass.
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[50; 32]);
    for (number, (key, value, right)) in FIELDS.iter().enumerate() {
        let text = format!("{key}: {}\n", value.replace('@', right));
        write_overlay(&repository.join(format!("right-{number}")), &text);
    }
    for number in 0..sample::size(OVERLAYS) {
        let overlay = repository.join(format!("wrong-{number}"));
        write_overlay(&overlay, &kustomization(&mut random, &address, &outside));
        links::symlink(&outside, &overlay.join("link"));
    }

    let mut command = run::command(&repository);
    command.timeout(Duration::from_secs(600));
    let args = ["--render", "--hints", "--format", "json"];
    let ran = run::finish(command.env("PATH", only(tool, &folder)).args(args));
    c.check(matches!(ran.code, 0 | 1), || format!("exit code {}: {}", ran.code, ran.err));
    c.equal("requests", &0, &requests.load(Ordering::SeqCst));
    c.check(!(ran.out.contains(MARKER) || ran.err.contains(MARKER)), || {
        "a value from outside is printed".to_owned()
    });

    for (number, (key, value, _)) in FIELDS.iter().enumerate() {
        let is_refused =
            matches!(*key, "generators" | "validators") || !value.is_ascii() || value.contains("builtin");
        let is_rendered = ran.out.contains(&format!("\"right-{number}/built-kafka"));
        c.equal(&format!("`{key}: {value}` is rendered"), &!is_refused, &is_rendered);
    }
}

/// One field with a path or an address that must not be followed.
fn kustomization(random: &mut TestRng, address: &str, outside: &Path) -> String {
    let (key, value, right) = FIELDS[random.random_range(0..FIELDS.len())];
    let (up, outside) = ("../".repeat(30), outside.display());
    let targets = [
        format!("'http://{address}/{right}'"),
        format!("'HTTP://{address}/{right}'"),
        format!("\"http://{address}/{right}#\\n\""),
        format!("\"\\x68ttp://{address}/{right}\""),
        format!("'{outside}/{right}'"),
        format!("'{up}{outside}/{right}'"),
        format!("\"a: b\\n/{up}{outside}/{right}\""),
        format!("'../../outside/{right}'"),
        format!("'link/{right}'"),
    ];
    let mut target = targets[random.random_range(0..targets.len())].clone();
    if value.starts_with("[\"") {
        target = target.replace('"', "'");
    }

    SPELLINGS[random.random_range(0..SPELLINGS.len())]
        .replace("UPPER", &key.to_uppercase())
        .replace("KEY", key)
        .replace("SAFE", &value.replace('@', right))
        .replace("VALUE", &value.replace('@', &target))
}

fn write_overlay(folder: &Path, fields: &str) {
    write_parts(folder, "3");
    let resources = if fields.contains("resources") { "" } else { "resources: [kafka.yaml]\n" };
    // The prefix shows in the names of the nodes that Kustomize has run.
    run::write(folder, "kustomization.yaml", format!("namePrefix: built-\n{resources}{fields}"));
}

/// A file of each kind that a field may name.
fn write_parts(folder: &Path, partitions: &str) {
    let variable = format!("{{name: KAFKA_NUM_PARTITIONS, value: '{partitions}'}}");
    let set = |name: &str| {
        format!(
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: {name}}}\nspec:\n  template:\n    spec:\n      containers:\n      \
             - name: kafka\n        image: apache/kafka:4.1.0\n        env: [{variable}]\n"
        )
    };
    let files = [
        ("kafka.yaml", set("kafka")),
        ("patch.yaml", set("kafka")),
        ("other.yaml", set("other")),
        ("base/third.yaml", set("third")),
        ("base/kustomization.yaml", "resources: [third.yaml]\n".to_owned()),
        ("component/fourth.yaml", set("fourth")),
        ("component/kustomization.yaml", "kind: Component\nresources: [fourth.yaml]\n".to_owned()),
        (
            "steps.yaml",
            format!("- {{op: add, path: /spec/template/spec/containers/0/env/-, value: {variable}}}\n"),
        ),
        ("replacement.yaml", REPLACEMENT.to_owned()),
        ("labels.yaml", LABELS.to_owned()),
        ("settings.txt", format!("KAFKA_NUM_PARTITIONS={partitions}\n")),
        ("empty.json", "{}".to_owned()),
    ];
    files.into_iter().for_each(|(name, text)| run::write(folder, name, text));
}

const REPLACEMENT: &str = "source: {kind: StatefulSet}\n\
                           targets: [{select: {kind: StatefulSet}, fieldPaths: [spec.serviceName], options: {create: true}}]\n";

const LABELS: &str = "apiVersion: builtin\nkind: LabelTransformer\nmetadata: {name: a}\nlabels: {a: b}\n\
                      fieldSpecs: [{path: metadata/labels, create: true}]\n---\n";

/// An address on loopback, and how many have connected to it.
fn listen() -> (String, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let requests = Arc::new(AtomicUsize::new(0));
    let count = Arc::clone(&requests);
    thread::spawn(move || {
        for _connection in listener.incoming() {
            count.fetch_add(1, Ordering::SeqCst);
        }
    });
    (address, requests)
}

/// A folder for `PATH` that only has this tool.
fn only(tool: &str, folder: &Path) -> PathBuf {
    let real = needs::program(tool);
    let own = folder.join("bin").join(format!("{tool}{}", env::consts::EXE_SUFFIX));
    fs::create_dir_all(folder.join("bin")).unwrap();
    fs::hard_link(real.canonicalize().unwrap(), &own).or_else(|_| fs::copy(&real, &own).map(drop)).unwrap();
    folder.join("bin")
}
