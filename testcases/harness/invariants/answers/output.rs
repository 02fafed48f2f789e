//! Where the answers are shown, and which gaps fail `--strict`.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;

use super::{form, write};
use crate::harness::support::{Complaints, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("answers::the summary names what is not known", summary),
        trial("answers::an ignored fault stays broken", ignored),
        trial("answers::strict asks for what the owner can supply", strict),
        trial("answers::a port without its host", port_without_host),
        trial("answers::controllers without their ids", controllers_without_ids),
        trial("answers::a limit that no known client has", loose_limit),
        trial("answers::policies for the pods of operators", policies),
        trial("answers::a client of an external listener", external_listener),
        trial("answers::observers do not vote", observers),
        trial("answers::a Service of the voters without pods", service_of_voters),
        trial("answers::no doubt is shown about a limit that fits", settled_doubt),
    ]
}

/// All output, on one line.
fn said(folder: &Path, args: &[&str]) -> String {
    let ran = run::run(folder, args);
    Vec::from_iter((ran.out + &ran.err).split_whitespace()).join(" ")
}

fn summary(c: &mut Complaints) {
    let folder = write("summary", &form("compose"), "", &[]);
    c.lacks(&said(&folder, &[]), &["not checked", "does not apply"]);

    let twice = form("compose").replace("NODE_ID: \"2\"", "NODE_ID: \"1\"");
    c.lacks(&said(&write("summary", &twice, "", &[]), &[]), &["not checked"]);

    let folder = write("summary", &form("compose"), "", &["limit"]);
    c.has(&said(&folder, &[]), &["? message sizes not checked"]);
    c.has(&said(&folder, &["--format", "concise"]), &["not known: message sizes"]);
    for args in [&["show"][..], &["--format", "html"], &["show", "--format", "json"]] {
        let texts = ["the nodes have ids 0, 1, 2 and 7", "message.max.bytes of b7 is not known", "--env"];
        c.has(&said(&folder, args), &texts);
    }
}

fn ignored(c: &mut Complaints) {
    let folder = write("ignored", &form("compose"), "cluster", &[]);
    c.has(
        &said(&folder, &["--ignore", "KL130", "--format", "json"]),
        &[r#""status":"broken","reason":"b7 and c0 have different cluster ids"#],
    );
}

fn strict(c: &mut Complaints) {
    let folder = write("strict", &form("properties"), "", &[]);
    for host in ["c0", "c1", "c2", "b7"] {
        fs::remove_file(folder.join(host).join("format.sh")).unwrap();
    }
    c.has(&said(&folder, &["--strict"]), &["? cluster id not checked"]);
    c.lacks(&said(&folder, &["--strict"]), &["[KL903]"]);
    c.has(
        &said(&folder, &["--strict", "c0"]),
        &["error[KL903]", "lists controllers that are not in these files"],
    );

    let folder = write("strict", &form("compose"), "", &["port"]);
    c.has(&said(&folder, &["--strict"]), &["error[KL903]", "listeners of c0 is not known"]);
    c.lacks(&said(&folder, &["--strict", "--env", "port=9093"]), &["KL903", "not checked"]);
}

fn port_without_host(c: &mut Complaints) {
    let facts = form("ansible").replace(".example.net:9093", "{{ ansible_domain }}:9093");
    c.has(
        &said(&write("facts", &facts, "port", &[]), &[]),
        &["[KL117]", "uses port 9093", "is on port 9095"],
    );
    c.lacks(&said(&write("facts", &facts, "", &[]), &["--strict"]), &["KL117", "error[KL903]"]);
}

fn controllers_without_ids(c: &mut Complaints) {
    let three = form("manifests").replace("$(INDEX)", "$(HIDDEN)");
    c.lacks(&said(&write("count", &three, "", &[]), &[]), &["KL114"]);

    let five = three.replace("replicas: 3", "replicas: 5");
    c.has(&said(&write("count", &five, "", &[]), &[]), &["error[KL114]", "5 controllers, but only 3 voters"]);
}

fn loose_limit(c: &mut Complaints) {
    let files = [
        ("templates/client.conf.j2", "max.request.size=BYTES\n"),
        ("connect/values.yaml", "image: connect\nenv:\n  CONNECT_PRODUCER_MAX_REQUEST_SIZE: \"BYTES\"\n"),
        ("mm2.properties", "clusters=a,b\na->b.enabled=true\nb.producer.max.request.size=BYTES\n"),
    ];
    for (file, text) in files {
        let folder = write("loose", &form("compose"), "", &[]);
        run::write(&folder, file, text.replace("BYTES", "9000000"));
        c.has(&said(&folder, &["show"]), &["WARN message sizes"]);

        run::write(&folder, file, text.replace("BYTES", "3000000"));
        c.lacks(&said(&folder, &[]), &["not checked"]);
    }
}

fn policies(c: &mut Complaints) {
    let cases = [
        ("strimzi", "strimzi.io/name: bus-kafka", "Egress", "WARN controller port"),
        ("strimzi", "strimzi.io/name: bus-kafka", "Ingress", "controller port does not apply"),
        ("strimzi", "strimzi.io/name: bus-connect", "Egress", "controller port does not apply"),
        ("strimzi", "team: data", "Egress", "controller port not checked"),
        ("confluent-operator", "app: quorum", "Ingress", "WARN controller port"),
        ("confluent-operator", "app: shop", "Ingress", "controller port does not apply"),
    ];
    for (name, label, direction, answer) in cases {
        let policy = format!(
            "=== policy.yaml\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: closed}}\n\
             spec:\n  podSelector:\n    matchLabels: {{{label}}}\n  policyTypes: [{direction}]\n"
        );
        let folder = write("policies", &(form(name) + &policy), "", &[]);
        let shown = said(&folder, &["show"]);
        c.has(&shown, &[answer]);
        c.equal("names the policy", &!answer.ends_with("apply"), &shown.contains("NetworkPolicy"));
    }
}

fn external_listener(c: &mut Complaints) {
    let connect = "=== connect.yaml
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: pump}
spec:
  bootstrapServers: bus-kafka-plain-bootstrap:9092
  config: {producer.max.request.size: 9000000}
";
    let files = form("strimzi").replace("type: internal", "type: nodeport") + connect;
    c.has(&said(&write("external", &files, "", &[]), &["show"]), &["FAIL message sizes"]);
}

fn observers(c: &mut Complaints) {
    let mut dynamic = form("properties").replace("quorum.voters", "quorum.bootstrap.servers");
    for id in ["0@", "1@", "2@", "«voter»@"] {
        dynamic = dynamic.replace(id, "");
    }
    for host in ["c0", "c1", "c2"] {
        dynamic = dynamic.replacen("QUORUM://:", &format!("QUORUM://{host}.example.net:"), 1);
    }
    let dynamic = dynamic.replace(" -c ", " -N -c ").replacen(" -N ", " --standalone ", 1);
    let dynamic = dynamic.replace("roles=broker\n", "roles=broker\noffsets.topic.replication.factor=1\n");

    let folder = write("observers", &dynamic, "", &[]);
    let texts =
        ["Only 1 of 3 controllers votes", "If the only voter fails, the quorum stops", "broker.id 7 0 1 2"];
    c.has(&said(&folder, &["show", "--all"]), &texts);

    run::write(
        &folder,
        "join.sh",
        "kafka-metadata-quorum.sh --bootstrap-server b7.example.net:9092 add-controller\n",
    );
    c.has(&said(&folder, &["show"]), &["If 1 of 3 controllers fails, the quorum still works"]);
}

fn service_of_voters(c: &mut Complaints) {
    for (name, answer) in [("quorum", "WARN controller port"), ("data", "ok controller port")] {
        let selector = format!("true, selector: {{app: {name}}}");
        let files = form("manifests").replace(&selector, "true, selector: {app: other}");
        let shown = said(&write("service", &files, "", &[]), &["show"]);
        c.has(&shown, &[answer]);
    }
}

fn settled_doubt(c: &mut Complaints) {
    let folder = write("settled", &form("compose"), "", &[]);
    run::write(&folder, "bulk.sh", "./send --option max.request.size=9000000\n");
    c.has(&said(&folder, &["show"]), &["may differ from the files", "WARN message sizes"]);

    run::write(&folder, "bulk.sh", "./send --option max.request.size=3000000\n");
    c.lacks(&said(&folder, &["show"]), &["may differ from the files", "not checked"]);
}
