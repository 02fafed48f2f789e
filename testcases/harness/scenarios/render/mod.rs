//! `--render` with the real Helm and Kustomize. Without them in `PATH`, the tests that need them are skipped.

mod charts;
mod generated;
mod shared_lines;
mod signals;

use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};

use crate::harness::support::view::{self, View, text};
use crate::harness::support::{Complaints, Test, child, folders, needs, run, trial};
use libtest_mimic::Trial;

const WITHOUT_TOOLS: &[(&str, Test)] = &[
    ("only the user switches it on", switch),
    ("advice overrides a default of a role", shared_lines::default_of_role),
    ("advice spares an inventory that the run leaves out", shared_lines::unchecked_inventory),
    ("advice is not misled by the variables of another group", shared_lines::override_of_other_group),
    ("advice gives a shared template a variable", shared_lines::template_of_role),
    ("a fault of two inventories names both", shared_lines::both_inventories),
    ("advice leaves the common values of Bitnami's chart", shared_lines::common_values),
    ("dependencies have an end", endless_dependencies),
    ("SIGINT leaves nothing behind", signals::interrupt),
    ("SIGTERM leaves nothing behind", signals::terminate),
    ("SIGHUP leaves nothing behind", signals::hang_up),
    ("SIGHUP stays ignored under nohup", signals::ignored_hang_up),
];

const WITH_TOOLS: &[(&str, Test)] = &[
    ("each values file is a deployment", values_files),
    ("settings and scripts name releases", releases),
    ("places in loops and included values", places),
    ("comments ignore, and nothing is fixed", comments),
    ("random values are unknown", random),
    ("a failure is unread input without secrets", failures),
    ("a chart does without other dependencies", charts::missing_dependency),
    ("Bitnami's chart need not be here", charts::missing_bitnami),
    ("an umbrella chart has local dependencies", charts::umbrella),
    ("an unknown image gets its settings from a ConfigMap", charts::only_config_map),
    ("a chart asks the cluster", charts::capabilities),
    ("Flux and Argo CD give a chart its values", charts::resources),
    ("a command gives a chart its values", charts::set_values),
    ("places in the helpers of a chart", charts::helpers),
    ("slips in the values of a chart", charts::slips),
    ("each overlay is a deployment", overlays),
    ("advice patches the resources of an operator", shared_lines::operator_in_base),
    ("advice patches the variables of a pod", shared_lines::pod_in_base),
    ("advice overrides a value of a chart", shared_lines::value_of_chart),
    ("advice gives a shared chart a value", shared_lines::template_of_chart),
    ("advice for default values keeps the others", shared_lines::defaults_of_chart),
    ("advice spares an overlay that the run leaves out", shared_lines::unchecked_overlay),
    ("advice spares a values file that the run leaves out", shared_lines::unchecked_values),
    ("advice corrects a base that is wrong for all its overlays", shared_lines::base_as_path),
    ("a fault of two overlays names both", shared_lines::both_overlays),
    ("nothing is downloaded", downloads),
    ("generated overlays stay in the repository with kustomize", generated::with_kustomize),
    ("generated overlays stay in the repository with kubectl", generated::with_kubectl),
    ("unusual kustomizations are built or refused", odd_kustomizations),
    ("an earlier copy is rendered, too", before),
    ("a change counts for each deployment", changes),
];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials =
        Vec::from_iter(WITHOUT_TOOLS.iter().map(|(name, test)| trial(format!("render::{name}"), *test)));
    for (name, test) in WITH_TOOLS {
        trials.push(trial(format!("render::{name}"), |c| {
            needs::renderers();
            test(c);
        }));
    }
    trials
}

const TEMPLATE: &str = "templates/kafka.yaml";

fn chart(name: &str) -> PathBuf {
    folders::copy(&format!("render-{name}"), "examples/helm-chart")
}

fn edit(folder: &Path, file: &str, old: &str, new: &str) {
    let text = fs::read_to_string(folder.join(file)).unwrap();
    assert!(text.contains(old), "{file} has no {old}");
    run::write(folder, file, text.replacen(old, new, 1));
}

fn output(folder: &Path, args: &[&str]) -> String {
    run::run(folder, &[args, &["--render"]].concat()).out
}

/// Each finding with this code: its file, the text that it points to, and its label.
fn found(folder: &Path, code: &str) -> Vec<String> {
    let view = View::parse(&output(folder, &["--format", "json"])).unwrap();
    let labels = view.diagnostics().iter().filter(|d| d["code"] == code).map(|d| &d["labels"][0]);
    let place = |label: &serde_json::Value| {
        let (file, range) =
            (text(&label["file"]), view::offset(&label["start"])..view::offset(&label["end"]));
        format!("{file}:{} {}", label["line"], &fs::read_to_string(folder.join(file)).unwrap()[range])
    };
    labels.map(place).collect()
}

fn finds(c: &mut Complaints, folder: &Path, code: &str, places: &[&str]) {
    c.equal(code, &places.join("; "), &found(folder, code).join("; "));
}

fn switch(c: &mut Complaints) {
    let folder = chart("switch");
    let without_tools = |variable: &str| {
        run::finish(
            run::command(&folder).env("PATH", ".").env("KRAFTLINT_RENDER", variable).args(["--strict"]),
        )
        .out
    };
    run::write(&folder, "helm", "");
    run::write(&folder, ".env", "KRAFTLINT_RENDER=1\n");
    c.has(&without_tools("0"), &["this Helm chart was not rendered, so", "`--render`"]);
    c.has(&without_tools("1"), &["error[KL903]", "not rendered: helm is not in PATH"]);
    run::write(&folder, "kraftlint.toml", "render = true\n");
    run::refused(&run::run(&folder, &["."]), "unknown key `render`", c);
}

fn values_files(c: &mut Complaints) {
    let folder = chart("values");
    finds(c, &folder, "KL505", &["values-prod.yaml:2 8388608"]);
    c.has(&output(&folder, &[]), &["rendered as `8.388608e+06`", "used here", "Helm prints a number"]);
    c.has(
        &output(&folder, &["show"]),
        &["values/kafka", "values-dev/kafka", "values-prod/kafka", "values-dev.yaml:2"],
    );
    c.has(&output(&folder, &["graph"]), &["cluster values-dev - "]);
    edit(&folder, "values-prod.yaml", "8388608", "'8388608'");
    c.equal("exit code", &0, &run::run(&folder, &["--render"]).code);
    // All three have this fault.
    edit(&folder, TEMPLATE, "\"16777216\"", "16m");
    finds(c, &folder, "KL505", &["templates/kafka.yaml:64 16m"]);
}

fn releases(c: &mut Complaints) {
    let folder = chart("releases");
    run::write(
        &folder,
        "up.sh",
        "helm upgrade --install bus . -n streams -f values-prod.yaml -f values-dev.yaml\n",
    );
    c.has(&output(&folder, &["show"]), &["values-dev/bus", "8.388608e+06"]);
    c.lacks(&output(&folder, &["--hints"]), &["was not rendered"]);
    run::write(
        &folder,
        "kraftlint.toml",
        "[[release]]\nchart = '.'\nname = 'small'\nvalues = ['values-dev.yaml']\n",
    );
    let shown = output(&folder, &["show"]);
    c.has(&shown, &["values-dev/small"]);
    c.lacks(&shown, &["values-prod", "values-dev/bus"]);
}

fn places(c: &mut Complaints) {
    let folder = chart("places");
    let more = "            {{- range $key, $value := .Values.settings }}
            - name: KAFKA_{{ $key | upper | replace \".\" \"_\" }}
              value: {{ $value | quote }}
            {{- end }}
            {{- toYaml .Values.env | nindent 12 }}
            {{- if .Values.off }}
            - name: KAFKA_NUM_IO_THREADS
              value: x
            {{- end }}
          volumeMounts:";
    edit(&folder, TEMPLATE, "          volumeMounts:", more);
    let values = "settings:\n  num.partitions: x\n  num.network.threads: x\n  log.retention.hourz: 1\nenv:\n  - name: KAFKA_NUM_IO_THREADS\n    value: x\n";
    run::write(&folder, "values-prod.yaml", values);
    edit(&folder, "values.yaml", "replicas: 3", "replicas: 3\nenv: [{name: A, value: x}]");
    finds(c, &folder, "KL505", &["values-prod.yaml:2 x", "values-prod.yaml:3 x", "values-prod.yaml:7 x"]);
    finds(c, &folder, "KL501", &["values-prod.yaml:4 log.retention.hourz"]);
}

fn comments(c: &mut Complaints) {
    let folder = chart("comments");
    edit(&folder, TEMPLATE, "KAFKA_LOG_DIRS", "KAFKA_LOG_DIRSS");
    c.equal("the diff", &"", &output(&folder, &["--diff", "--unsafe-fixes"]).as_str());
    output(&folder, &["--add-ignore=known"]);
    c.has(
        &fs::read_to_string(folder.join("values-prod.yaml")).unwrap(),
        &["# kraftlint: ignore[KL505] known\nmaxMessageBytes"],
    );
    for code in ["KL501", "KL505", "KL902"] {
        finds(c, &folder, code, &[]);
    }
}

fn random(c: &mut Complaints) {
    let folder = chart("random");
    edit(&folder, TEMPLATE, ".Values.clusterId", "randAlphaNum 5");
    c.equal("two runs", &output(&folder, &["show"]), &output(&folder, &["show"]));
    finds(c, &folder, "KL132", &[]);
    finds(c, &folder, "KL133", &["templates/kafka.yaml:46 {{ randAlphaNum 5 }}"]);
    edit(
        &folder,
        TEMPLATE,
        "randAlphaNum 5",
        "(lookup \"v1\" \"ConfigMap\" \"\" \"id\").id | default (randAlphaNum 22)",
    );
    finds(c, &folder, "KL133", &[]);
}

fn failures(c: &mut Complaints) {
    let folder = chart("failures");
    run::write(
        &folder,
        "templates/check.yaml",
        "{{ with .Values.password }}{{ fail (print \"too short: \" .) }}{{ end }}",
    );
    run::write(&folder, "values-dev.yaml", "password: Tr0ub4dor\n");
    let said = output(&folder, &["--strict", "--format", "concise"]);
    c.has(&said, &["values-dev.yaml:1:1", "this values file was not rendered: helm:", "too short", "KL505"]);
    c.lacks(&said, &["Tr0ub4dor"]);
    edit(&folder, "Chart.yaml", "0.1.0", "0.1.0\ndependencies: [{name: common, version: 1.0.0}]");
    edit(&folder, TEMPLATE, ".Values.image", "include \"common.image\" .");
    finds(c, &folder, "KL505", &[]);
    c.has(
        &output(&folder, &["--strict", "--format", "concise"]),
        &["this Helm chart was not rendered: missing in charts/ directory: common", "helm:"],
    );
}

/// The manifests of the chart as a base, and two overlays.
fn kustomized(name: &str) -> PathBuf {
    let helm = child::command("helm").args(["template", "kafka", "."]).current_dir(chart(name)).output();
    let folder = folders::empty(&format!("render-{name}"));
    run::write(&folder, "base/kafka.yaml", helm.unwrap().stdout);
    run::write(&folder, "base/kustomization.yaml", "resources: [kafka.yaml]\n");
    run::write(&folder, "dev/kustomization.yaml", "resources: [../base]\nnamespace: dev\n");
    run::write(&folder, "prod/kustomization.yaml", "resources: [../base]\nnamespace: prod\n");
    folder
}

fn overlays(c: &mut Complaints) {
    let folder = kustomized("overlays");
    let patch = "patches:\n- path: size.yaml\n- target: {kind: StatefulSet}\n  patch: |\n    - op: add\n      \
                 path: /spec/template/spec/containers/0/env/-\n      value: {name: KAFKA_NUM_PARTITIONS, value: many}\n";
    edit(&folder, "prod/kustomization.yaml", "namespace: prod\n", patch);
    let size = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka}\nspec:\n  template:\n    spec:\n      containers:\n      \
                - name: kafka\n        env: [{name: KAFKA_MESSAGE_MAX_BYTES, value: 8m}]\n";
    run::write(&folder, "prod/size.yaml", size);
    edit(&folder, "base/kafka.yaml", "\"16777216\"", "16m");
    let line = fs::read_to_string(folder.join("base/kafka.yaml"))
        .unwrap()
        .lines()
        .position(|line| line.contains("16m"))
        .unwrap()
        + 1;
    finds(
        c,
        &folder,
        "KL505",
        &[&format!("base/kafka.yaml:{line} 16m"), "prod/kustomization.yaml:8 many", "prod/size.yaml:9 8m"],
    );
    let shown = output(&folder, &["show"]);
    c.has(&shown, &["dev/kafka", "prod/kafka"]);
    c.lacks(&shown, &["base/kafka-0", "base/kafka "]);
}

fn downloads(c: &mut Complaints) {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    server.set_nonblocking(true).unwrap();
    let address = format!("http://{}/a.yaml", server.local_addr().unwrap());
    let folder = kustomized("downloads");
    let keys = [
        "components: [URL]",
        "patches: [{path: URL}]",
        "patches: [{Path: URL}]",
        "crds: [URL]",
        "openapi: {path: URL}",
        "configMapGenerator: [{name: a, files: [a=URL]}]",
        "generators: [URL]",
    ];
    for key in keys {
        run::write(
            &folder,
            "dev/kustomization.yaml",
            format!(
                "resources: [../base]\n{}\n",
                key.replace("URL", &format!("'{address}'")).replace("a='", "'a=")
            ),
        );
        c.has(
            &output(&folder, &["--strict", "--format", "concise"]),
            &["this overlay was not rendered: dev/kustomization.yaml", "download"],
        );
    }
    let folder = chart("schema");
    for key in ["$ref", "$schema"] {
        run::write(&folder, "values.schema.json", format!("{{\"{key}\": \"{address}\"}}"));
        c.has(
            &output(&folder, &["--strict", "--format", "concise"]),
            &["values.schema.json may refer to another schema"],
        );
    }
    c.check(server.accept().is_err(), || "a tool has connected to the server".to_owned());
}

fn before(c: &mut Complaints) {
    let (old, new) = (chart("old"), chart("new"));
    edit(&new, "values-dev.yaml", "replicas: 1", "replicas: 1\nmaxMessageBytes: '1000000'");
    let old = old.to_string_lossy();
    let news = output(&new, &["--before", &old, "--format", "concise"]);
    c.has(&news, &["values-dev.yaml:2:19: warning[KL963]"]);
    c.lacks(&news, &["KL505"]);
    c.has(
        &output(&new, &["changes", "--before", &old]),
        &["Cluster values-dev: ", "message.max.bytes", "2097152", "1000000"],
    );
}

fn changes(c: &mut Complaints) {
    let (old, new) = (chart("changes-old"), chart("changes-new"));
    [&old, &new].into_iter().for_each(|folder| edit(folder, "values-prod.yaml", "8388608", "\"8388608\""));
    edit(&new, "values.yaml", "replicas: 3", "replicas: 7");
    let plan = output(&new, &["changes", "--before", old.to_str().unwrap()]);
    c.equal("verdicts", &2, &plan.matches("Verdict: manual steps first").count());
    c.lacks(&plan, &["Scale"]);
}

fn odd_kustomizations(c: &mut Complaints) {
    let folder = kustomized("odd");
    let said = |fields: &str| {
        run::write(&folder, "dev/kustomization.yaml", format!("resources: [../base]\n{fields}"));
        output(&folder, &["--hints", "--format", "concise"])
    };

    c.lacks(&said("namespace: dev\n---\n"), &["not rendered"]);
    c.lacks(&said("<<: {namespace: dev, namePrefix: a-}\nnameSuffix: ''\n"), &["not rendered"]);
    c.has(
        &said("replicas: [{name: kafka, count: 1}]\ncommonAnnotations: {a: \"\u{e9}\u{1f600}\\N\"}\n"),
        &["KL118"],
    );
    let prefix = "transformers:\n- |\n  apiVersion: builtin\n  kind: PrefixTransformer\n  metadata: {name: a}\n  \
                  prefix: blue-\n  fieldSpecs: [{path: metadata/name}]\n";
    c.lacks(&said(prefix), &["not rendered"]);
    c.has(&output(&folder, &["show"]), &["dev/blue-kafka"]);
    let patch = "patchesStrategicMerge:\n- '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka}, spec: {replicas: 1}}'\n";
    c.has(&said(patch), &["KL118"]);

    c.has(&said("<<: {resources: []}\n"), &["has a `<<` that overrides a key before it"]);
    c.has(&said("patches: [{file: a.yaml}]\n"), &["has `file`, which may need"]);
    c.has(&said("components: [.]\n"), &["dev includes itself"]);
    let misplaced = said("secretGenerator: [{name: a, files: [password=tulipsinmay]}]\n");
    c.has(&misplaced, &["names a file for a Secret, which does not exist"]);
    c.lacks(&misplaced, &["tulipsinmay"]);
}

/// Neither needs Helm, since they are refused first.
fn endless_dependencies(c: &mut Complaints) {
    let folder = chart("endless");
    let depend = |file: &str, name: &str, on: &str| {
        let dependency =
            |number| format!("- {{name: d{number}, version: 1.0.0, repository: 'file://{on}'}}\n");
        let dependencies = String::from_iter((0..20).map(dependency));
        run::write(
            &folder,
            file,
            format!("apiVersion: v2\nname: {name}\nversion: 1.0.0\ndependencies:\n{dependencies}"),
        );
        output(&folder, &["--strict", "--format", "concise"])
    };
    c.has(&depend("Chart.yaml", "kafka", "."), &["are circular"]);

    // Each of these includes the next one twenty times.
    run::write(&folder, "c/README.md", " ".repeat(1 << 20));
    run::write(&folder, "c/Chart.yaml", "apiVersion: v2\nname: c\nversion: 1.0.0\n");
    depend("b/Chart.yaml", "b", "../c");
    c.has(&depend("Chart.yaml", "kafka", "b"), &["with all that it includes, it is larger than 100 MiB"]);
}
