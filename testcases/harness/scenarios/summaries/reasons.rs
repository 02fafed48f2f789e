//! A verdict has one reason, a gap has the step for its cause, and a help only has steps for a cluster that runs.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, Test, run, scratch, trial};

pub(super) fn trials() -> Vec<Trial> {
    let tests: &[(&str, Test)] = &[
        ("a warning is not marked as a failure", too_few_brokers),
        ("a private image is a condition", private_image),
        ("a missing file is not copied from a node", missing_script),
        ("an unknown cluster id names its node", id_of_one_node),
        ("the last line names the rule behind the verdict", rule_to_explain),
        ("only a node that may have run is to be stopped", twins),
        ("a fault in the baseline is fixed on all nodes", copied_fault),
    ];
    tests.iter().map(|(name, test)| trial(format!("summaries::{name}"), *test)).collect()
}

/// A service with a volume. Those with an id above 3 are only brokers.
fn service(name: &str, id: u8) -> String {
    let (roles, controller) =
        if id > 3 { ("broker", "") } else { ("broker,controller", ",CONTROLLER://:9093") };
    format!(
        "  {name}:
    image: apache/kafka:3.9.1
    volumes: ['{name}:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: qYt2K7hPRk6sXw9uVb3LNg
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: {roles}
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093,2@elm:9093,3@ash:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092{controller}
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
"
    )
}

/// Three voters, and these `brokers`.
fn compose(brokers: &[(&str, u8)]) -> String {
    let all = [&[("oak", 1), ("elm", 2), ("ash", 3)], brokers].concat();
    let services = String::from_iter(all.iter().map(|(name, id)| service(name, *id)));
    let volumes = String::from_iter(all.iter().map(|(name, _)| format!("  {name}: {{}}\n")));
    format!("services:\n{services}volumes:\n{volumes}")
}

/// All that a run prints, in one line.
fn said(files: &[(&str, &str)], args: &[&str]) -> String {
    let folder = scratch::new_folder();
    for (name, text) in files {
        run::write(folder.path(), name, text);
    }
    in_one_line(&run::run(folder.path(), args))
}

fn in_one_line(ran: &run::Ran) -> String {
    Vec::from_iter(ran.out.split_whitespace().chain(ran.err.split_whitespace())).join(" ")
}

fn too_few_brokers(c: &mut Complaints) {
    let node = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@oak.example.net:9093\n\
                controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\nlog.dirs=/srv/kafka\n";
    let text = said(&[("server.properties", node)], &[]);
    c.has(
        &text,
        &[
            "WARN server.properties",
            "should start, but consumer groups hang because there are too few brokers (KL310).",
        ],
    );
    c.lacks(&text, &["FAIL"]);
}

fn private_image(c: &mut Complaints) {
    let private =
        compose(&[]).replace("apache/kafka", "hub.example.com/kafka").replace("KAFKA_", "KAFKA_CFG_");
    let private = private.replace("CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID");
    c.has(
        &said(&[("compose.yml", &private)], &[]),
        &["should form a cluster if the image works like Bitnami's"],
    );

    let without_voters = private.replace("CONTROLLER_QUORUM_VOTERS", "BROKER_RACK");
    c.has(&said(&[("compose.yml", &without_voters)], &[]), &["cannot tell whether"]);
}

fn missing_script(c: &mut Complaints) {
    let start = "    command: sh -c '/tmp/edit.sh && /etc/kafka/docker/run'\n    volumes: ['./edit.sh:/tmp/edit.sh', ";
    let text = said(&[("compose.yml", &compose(&[]).replace("    volumes: [", start))], &[]);
    c.has(&text, &["(missing file)", "Add edit.sh, or correct the path."]);
    c.lacks(&text, &["kraftlint-nodes"]);
}

fn id_of_one_node(c: &mut Complaints) {
    let broker = "process.roles=broker\nnode.id=4\ncontroller.quorum.voters=1@oak:9093,2@elm:9093,3@ash:9093\n\
                  controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://fir4:9092\nlog.dirs=/srv/kafka\n";
    let text = said(&[("compose.yml", &compose(&[])), ("fir4.properties", broker)], &[]);
    c.has(&text, &["No format command (fir4.properties:1)", "-c fir4.properties"]);
}

fn rule_to_explain(c: &mut Complaints) {
    let files = compose(&[("fir", 4), ("yew", 4)]).replacen("kafka:3.9.1", "kafka:3.6.1", 1);
    c.has(
        &said(&[("compose.yml", &files)], &[]),
        &["[KL606]", "For details, run `kraftlint explain KL101`."],
    );
}

fn twins(c: &mut Complaints) {
    const STOP: &str = "Stop the newer node";
    let (healthy, broken) = (compose(&[("fir", 4)]), compose(&[("fir", 4), ("yew", 4)]));

    let plain = said(&[("compose.yml", &broken)], &[]);
    c.has(&plain, &["restarting a node can lose data: first read `kraftlint explain KL101`."]);
    c.lacks(&plain, &[STOP]);

    let plan =
        said(&[("old/compose.yml", &healthy), ("new/compose.yml", &broken)], &["--before", "old", "new"]);
    c.has(&plan, &["KAFKA_NODE_ID: 5", "Correct this before you apply the change"]);
    c.lacks(&plan, &[STOP]);

    let more = compose(&[("fir", 4), ("yew", 4), ("box", 4)]);
    c.has(
        &said(&[("old/compose.yml", &broken), ("new/compose.yml", &more)], &["--before", "old", "new"]),
        &[STOP],
    );
}

fn copied_fault(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let write = |brokers: &[(&str, u8)]| {
        let misspelt = "    environment:\n      KAFKA_LOG_RETENTON_HOURS: 24\n";
        run::write(folder.path(), "compose.yml", compose(brokers).replace("    environment:\n", misspelt));
    };
    write(&[]);
    run::run(folder.path(), &["baseline", "create"]);
    run::write(folder.path(), "kraftlint.toml", "baseline = \"kraftlint-baseline.json\"\n");
    write(&[("fir", 4)]);

    let options = "--no-baseline --select KL501 --fix --unsafe-fixes";
    c.has(
        &in_one_line(&run::run(folder.path(), &["."])),
        &["The baseline hides the same problem on", options],
    );
    run::run(folder.path(), &Vec::from_iter(options.split(' ')));
    c.lacks(&in_one_line(&run::run(folder.path(), &["--no-baseline"])), &["KL501", "KL314"]);
}
