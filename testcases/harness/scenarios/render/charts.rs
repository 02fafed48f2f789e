//! Charts as they are in a repository: without their dependencies, and with values in other files.

use std::fs;
use std::path::{Path, PathBuf};

use super::{TEMPLATE, chart, edit, finds};
use crate::harness::support::{Complaints, folders, run};

const OWN_TEMPLATE: &str = "queue/templates/kafka.yaml";

/// A folder with a sound chart in `queue`.
fn repository(name: &str) -> PathBuf {
    let (example, folder) = (chart(&format!("{name}-example")), folders::empty(&format!("render-{name}")));
    for file in [TEMPLATE, "templates/_helpers.tpl", "values.yaml"] {
        run::write(&folder, format!("queue/{file}"), fs::read(example.join(file)).unwrap());
    }
    write_chart(&folder, "queue", "");
    folder
}

fn write_chart(folder: &Path, name: &str, dependencies: &str) {
    let text = format!("apiVersion: v2\nname: {name}\nversion: 1.0.0\ndependencies: [{dependencies}]\n");
    run::write(folder, format!("{name}/Chart.yaml"), text);
}

fn strict(folder: &Path) -> String {
    let said = run::run(folder, &["--render", "--strict", "--hints", "--format", "concise"]);
    said.out + &said.err
}

pub(super) fn missing_dependency(c: &mut Complaints) {
    let folder = repository("missing");
    write_chart(&folder, "queue", "{name: redis, alias: cache, version: ^2, repository: '@stable'}");
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  host: ";
    run::write(&folder, "queue/templates/a.yaml", [map, "{{ include \"redis.host\" . }}\n"].concat());
    run::write(&folder, "queue/templates/b.yaml", [map, "{{ .Values.cache.primary.host }}\n"].concat());
    c.has(&strict(&folder), &["info[KL903] this chart was rendered without redis", "3 nodes"]);
    c.lacks(&strict(&folder), &["error["]);

    edit(&folder, "queue/templates/a.yaml", "data:\n  host", "data:\n  servers: kafka:9092\n  host");
    c.has(&strict(&folder), &["error[KL903] this template was not rendered: missing in charts/", "3 nodes"]);

    edit(&folder, OWN_TEMPLATE, ".Values.maxMessageBytes", ".Values.cache.size");
    run::write(&folder, "queue/values-prod.yaml", "cache: {port: 1}\n");
    c.has(&strict(&folder), &["this Helm chart was not rendered: missing in charts/ directory: redis"]);
    c.lacks(&strict(&folder), &["KL505"]);
}

pub(super) fn missing_bitnami(c: &mut Complaints) {
    let folder = folders::empty("render-bitnami");
    write_chart(&folder, "app", "{name: kafka, version: 32.4.0, repository: '@bitnami'}");
    run::write(&folder, "app/values.yaml", "kafka:\n  image: {repository: bitnamilegacy/kafka}\n");
    for host in ["mail", "app-kafka"] {
        let map = format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata: {{host: {host}}}\n");
        run::write(&folder, "app/templates/a.yaml", map);
        c.has(&strict(&folder), &["3 nodes"]);
        c.lacks(&strict(&folder), &["KL903"]);
    }

    edit(&folder, "app/Chart.yaml", "@bitnami", "@other");
    c.has(&strict(&folder), &["this dependency was not rendered"]);
}

pub(super) fn only_config_map(c: &mut Complaints) {
    let folder = folders::empty("render-config-map");
    write_chart(&folder, "kafka", "");
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka}\ndata:\n  server.properties: |\n    \
        process.roles={{ .Values.roles }}\n    controller.listener.names=CONTROLLER\n    node.id=0\n    \
        controller.quorum.voters=0@kafka-0.kafka:9093\n";
    run::write(&folder, "kafka/templates/settings.yaml", map);

    run::write(&folder, "kafka/values.yaml", "roles: brokers\n");
    c.has(&strict(&folder), &["kafka/values.yaml:1:8", "[KL105]"]);
    run::write(&folder, "kafka/values.yaml", "roles: broker\n");
    run::write(&folder, "kafka/values-prod.yaml", "roles: broker,controller\n");
    c.lacks(&strict(&folder), &["[KL105]", "[KL101]"]);
}

pub(super) fn umbrella(c: &mut Complaints) {
    let folder = repository("umbrella");
    let local = |name: &str| format!("{{name: {name}, version: 1.0.0, repository: 'file://../{name}'}},");
    write_chart(&folder, "queue-ui", "");
    write_chart(&folder, "base", &(local("queue-ui") + &local("queue")));
    write_chart(&folder, "all", &local("base"));
    run::write(&folder, "all/values.yaml", "base:\n  queue:\n    maxMessageBytes: 8m\n");
    finds(c, &folder, "KL505", &["all/values.yaml:3 8m"]);
}

pub(super) fn capabilities(c: &mut Complaints) {
    let folder = repository("capabilities");
    let text = fs::read_to_string(folder.join(OWN_TEMPLATE)).unwrap();
    let behind = |condition: &str| {
        run::write(&folder, OWN_TEMPLATE, format!("{{{{ if {condition} }}}}\n{text}{{{{ end }}}}\n"));
        strict(&folder)
    };
    c.has(&behind(".Capabilities.APIVersions.Has \"kafka.strimzi.io/v1/Kafka\""), &["3 nodes"]);
    c.has(&behind(".Capabilities.APIVersions.Has \"example.org/v1\""), &["queries the Kubernetes cluster"]);
    c.has(&behind("lookup \"v1\" \"Namespace\" \"\" \"streams\""), &["queries the Kubernetes cluster"]);
    c.lacks(&behind("and .Values.enabled .Capabilities.KubeVersion"), &["queries the Kubernetes cluster"]);
}

const FLUX: &str = "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: events}
spec:
  chart:
    spec:
      chart: ./queue
      sourceRef: {kind: GitRepository, name: all}
  values:
    maxMessageBytes: 8m
";

const ARGO: &str = "apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: events}
spec:
  source:
    repoURL: https://git.example.org/all
    path: queue
    helm:
      valueFiles: [../stages/prod.yaml]
      values: |
        maxMessageBytes: 7m
";

const OVERLAY: &str = "resources: [../flux]
patches:
  - target: {kind: HelmRelease}
    patch: |
      - {op: add, path: /spec/values/maxMessageBytes, value: 9m}
";

pub(super) fn resources(c: &mut Complaints) {
    let folder = repository("flux");
    run::write(&folder, "flux/events.yaml", FLUX);
    finds(c, &folder, "KL505", &["flux/events.yaml:10 8m"]);
    run::write(&folder, "flux/kustomization.yaml", "resources: [events.yaml]\n");
    run::write(&folder, "prod/kustomization.yaml", OVERLAY);
    finds(c, &folder, "KL505", &["prod/kustomization.yaml:5 9m"]);
    edit(&folder, "flux/events.yaml", "  values:", "  valuesFrom: [{kind: Secret, name: more}]\n  values:");
    c.has(&strict(&folder), &["some of its values are not known"]);

    let folder = repository("argo");
    run::write(&folder, "argo/events.yaml", ARGO);
    run::write(&folder, "stages/prod.yaml", "replicationFactor: all\nmaxMessageBytes: 6m\n");
    finds(c, &folder, "KL505", &["argo/events.yaml:11 7m", "stages/prod.yaml:1 all"]);
}

pub(super) fn set_values(c: &mut Complaints) {
    let folder = repository("set");
    let check = "{{ with .Values.password }}{{ fail (print \"too short: \" .) }}{{ end }}";
    run::write(&folder, "queue/templates/check.yaml", check);
    let with = |values: &str| {
        run::write(&folder, "up.sh", format!("helm install events ./queue --set {values}\n"));
        strict(&folder)
    };
    c.has(&with("replicas=1,clusterId=$ID"), &["KL310"]);
    c.lacks(&with("maxMessageBytes=8388608,clusterId=$ID"), &["KL505", "KL132", "KL133", "not rendered"]);
    c.has(&with("replicas=$COUNT"), &["some of its values are not known"]);

    let said = with("password=tulipsinmay");
    c.has(&said, &["too short"]);
    c.lacks(&said, &["tulipsinmay"]);
}

pub(super) fn helpers(c: &mut Complaints) {
    let folder = repository("helpers");
    edit(&folder, "queue/templates/_helpers.tpl", ":9093", ":9099");
    c.has(&strict(&folder), &["queue/templates/_helpers.tpl:3:"]);

    edit(&folder, "queue/templates/_helpers.tpl", ":9099", ":{{ $.Values.port }}");
    run::write(&folder, "up.sh", "helm install events ./queue -f prod.yaml\n");
    run::write(&folder, "prod.yaml", "port: 9099\n");
    c.has(&strict(&folder), &["prod.yaml:1:7"]);
}

pub(super) fn slips(c: &mut Complaints) {
    let folder = repository("slips");
    let with = |values: &[u8]| {
        run::write(&folder, "queue/values-prod.yaml", values);
        strict(&folder)
    };
    c.has(&with(b"# f\xfcr alle\nreplicas: 5\n"), &["values-prod.yaml:1:4: error[KL002]"]);
    c.has(&with(b"replicas: 5\n  image: a\n"), &["values-prod.yaml:2:", "error[KL002]"]);
    c.has(&with(b"replicas: 5\nreplicas: 3\n"), &["values-prod.yaml:2:1: warning[KL003]"]);
    c.has(&with(b"replcas: 5\n"), &["the chart has no value `replcas`; did you mean `replicas`?"]);
    c.lacks(&with(b"owner: data\nreplica: a\nreplicas: 5\n"), &["KL670"]);

    let uses = "# {{ .Values.disk.size }} {{ index .Values.log \"root.level\" }}\n";
    run::write(&folder, "queue/templates/more.yaml", uses);
    run::write(
        &folder,
        "queue/values.yaml",
        std::fs::read_to_string(folder.join("queue/values.yaml")).unwrap() + "\ndisk: {size: 1Gi}\nlog: {}\n",
    );
    c.has(&with(b"replicas: 3\ndisk.size: 9Gi\n"), &["the chart ignores `disk.size`"]);
    c.lacks(&with(b"replicas: 3\nlog: {root.level: WARN}\n"), &["KL670"]);
}
