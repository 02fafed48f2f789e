//! `kraftlint baseline` and `--baseline`.

use std::fs;

use super::{Test, commit, edit, git, second_slip, suppressed, told};
use crate::harness::scenarios::cli::cluster;
use crate::harness::support::Complaints;
use crate::harness::support::folders::{copy, empty};
use crate::harness::support::run::{self, json, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("baseline", baseline),
    ("baseline prune", pruning),
    ("baseline with a mistake", broken_baseline),
    ("a baseline that holds a part of a secret", secret_baseline),
    ("a known warning that is now a hint in one of its two projects", split_finding),
    ("a baseline lists one or all of the hosts that lack a folder", first_host_only),
    ("a further host with an unwritable volume is new", further_host_with_volume),
    ("a further host with two services is new", further_host_with_two_services),
    ("many findings of one rule in a file", many),
];

fn baseline(c: &mut Complaints) {
    let folder = cluster("baseline", "KL101");
    // The top of a work tree, beyond which kraftlint does not look for settings.
    fs::create_dir(folder.join(".git")).unwrap();
    let ran = run::run(&folder, &["baseline", "create"]);
    c.equal("exit code of create", &0, &ran.code);
    c.has(&ran.err, &["1 known finding (1 added, 0 removed)"]);
    refused(&run::run(&folder, &["baseline", "create"]), "exists", c);
    let args = ["--baseline", "kraftlint-baseline.json"];
    let ran = run::run(&folder, &[&args[..], &["--format", "json"]].concat());
    c.equal("exit code with a baseline", &0, &ran.code);
    c.equal("suppressed", &1, &suppressed(&ran));
    let ran = run::run(&folder, &args);
    c.has(&ran.err, &["Findings not shown: 1 in the baseline."]);
    c.equal("exit code without it", &1, &run::run(&folder, &[""; 0]).code);
    // The findings are the same wherever kraftlint starts: paths are relative to the settings file.
    fs::write(folder.join("kraftlint.toml"), "baseline = 'kraftlint-baseline.json'\n").unwrap();
    run::run(&folder, &["baseline", "update"]);
    for (from, paths) in
        [(".", &["."][..]), ("host1", &[".."]), ("..", &["./baseline"]), (".", &["host1", "host2", "host3"])]
    {
        let ran = run::run(&folder.join(from), paths);
        c.equal(&format!("exit code from {from} of {paths:?}"), &0, &ran.code);
    }
    second_slip(&folder);
    let found = told(&folder, &[]);
    c.has(&found, &["KL115"]);
    c.lacks(&found, &["KL101"]);
    run::run(&folder, &["baseline", "update"]);
    c.equal("after the update", &String::new(), &told(&folder, &[]));
    let text = fs::read_to_string(folder.join("kraftlint-baseline.json")).unwrap();
    c.has(&text, &["\"key\":\"node.id\""]);
    // A wrong folder does not empty the baseline.
    fs::create_dir(folder.join("empty")).unwrap();
    c.equal(
        "exit code of update where nothing is",
        &3,
        &run::run(&folder.join("empty"), &["baseline", "update"]).code,
    );
    c.check(fs::read_to_string(folder.join("kraftlint-baseline.json")).unwrap() == text, || {
        "it was changed".to_owned()
    });
}

fn pruning(c: &mut Complaints) {
    let folder = cluster("pruning", "KL101");
    second_slip(&folder);
    run::run(&folder, &["baseline", "create"]);
    let known = || -> Vec<String> {
        let text = fs::read_to_string(folder.join("kraftlint-baseline.json")).unwrap();
        let lines = text.lines().filter(|l| l.contains("fingerprint"));
        lines.map(|l| l.split('"').nth(3).unwrap_or("").to_owned()).collect()
    };
    let all = known();
    c.check(all.iter().any(|k| k == "KL115") && all.iter().any(|k| k == "KL101"), || format!("{all:?}"));
    edit(
        &folder.join("host3/docker-compose.yml"),
        "KAFKA_PROCESS_ROLES: broker",
        "KAFKA_PROCESS_ROLES: broker,controller",
    );
    fs::write(
        folder.join("new.properties"),
        "process.roles=broker,controller\nnode.id=9\nlog.retention.huors=1\n",
    )
    .unwrap();
    // Findings in folders that were not checked remain.
    run::run(&folder, &["baseline", "prune", "host1"]);
    c.equal("after pruning another folder", &all, &known());
    let ran = run::run(&folder, &["baseline", "prune"]);
    c.has(&ran.err, &["(0 added, "]);
    c.equal("after pruning", &vec!["KL101".to_owned()], &known());
}

fn broken_baseline(c: &mut Complaints) {
    let folder = cluster("broken-baseline", "KL101");
    for (text, why) in [
        (r#"{"version":2,"findings":[]}"#, "version 2"),
        (r#"{"version":1}"#, "not a kraftlint baseline"),
        ("[]", "not a kraftlint baseline"),
        ("", "not a kraftlint baseline"),
    ] {
        fs::write(folder.join("b.json"), text).unwrap();
        refused(&run::run(&folder, &["--baseline", "b.json"]), why, c);
        refused(&run::run(&folder, &["baseline", "update", "--baseline", "b.json"]), why, c);
        c.equal("the file", &text, &fs::read_to_string(folder.join("b.json")).unwrap().as_str());
    }
    refused(&run::run(&folder, &["--baseline", "missing.json"]), "missing.json: it does not exist", c);
    refused(&run::run(&folder, &["baseline", "prune", "--baseline", "missing.json"]), "baseline create", c);
}

/// A baseline of version 0.1: the finding remains known, and the secret disappears when the file is rewritten.
fn secret_baseline(c: &mut Complaints) {
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_NODE_ID: 1\n      \
        KAFKA_SSL_KEYSTORE_PASSWORD: pa$S3cret9\n";
    stays_known(c, ("compose.yml", compose), ["KL008", "S3cret9", "93bb63625cac9777"]);

    // The other way round: this key was hidden, although it only follows a password.
    let script = r"docker run --name ui \
        -e KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=kafka.example.com:9093 \
        -e KAFKA_CLUSTERS_0_PROPERTIES_SSL_TRUSTSTORE_PASSWORD=tulip42 \
        -e KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL=SSL \
        -e KAFKA_CLUSTERS_0_PROPERTIES_SSL_TRUSTSTORE_LOCATION=/certs/trust.jks \
        provectuslabs/kafka-ui:v0.7.2
        docker run apache/kafka:3.9.0";
    stays_known(c, ("run.sh", script), ["KL617", "********", "d13f5d9015bac68e"]);
}

/// An entry that an earlier build wrote for this file still counts, and loses its former key when it is written again.
fn stays_known(c: &mut Complaints, (file, text): (&str, &str), [code, key, fingerprint]: [&str; 3]) {
    let folder = empty("secret-baseline");
    fs::create_dir(folder.join(".git")).unwrap();
    fs::write(folder.join(file), text).unwrap();
    let entry = serde_json::json!({"code": code, "file": file, "key": key, "fingerprint": fingerprint});
    let old = &serde_json::json!({"version": 1, "findings": [entry]}).to_string();
    let path = folder.join("kraftlint-baseline.json");
    for command in ["prune", "update"] {
        fs::write(&path, old).unwrap();
        let args = ["--select", code, "--baseline", "kraftlint-baseline.json"];
        let known = || run::run(&folder, &[&["--format", "json"], &args[..]].concat());
        c.equal("known", &1, &suppressed(&known()));
        run::run(&folder, &["baseline", command, "--select", code]);
        let new = fs::read_to_string(&path).unwrap();
        c.check(new.contains(code) && !new.contains(key), || format!("{command}: {new}"));
        c.equal(&format!("known after {command}"), &1, &suppressed(&known()));
    }
}

fn split_finding(c: &mut Complaints) {
    const KAFKA: &str = "\
services:
  kafka:
    image: apache/kafka:4.0.0
    ports: ['9092:9092']
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9090,CONTROLLER://:9093,OUT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9090,OUT://:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,OUT:PLAINTEXT,PLAINTEXT:PLAINTEXT
";
    const PROJECT: &str = "services:\n  kafka:\n    extends: {file: kafka.yml, service: kafka}\n";
    const SHOP: &str = "  shop: {image: shop, environment: {SPRING_KAFKA_BOOTSTRAP_SERVERS: 'kafka:9092'}}\n";
    const RELEASED: &str = r#"{"version": 1, "findings": [{"code": "KL228", "file": "kafka.yml", "node": "b.yml:kafka",
        "key": "advertised.listeners", "severity": "warning", "fingerprint": "4f606a81994a8282"}]}"#;

    for with_client in ["a.yml", "b.yml"] {
        let folder = empty("split-finding");
        fs::create_dir(folder.join(".git")).unwrap();
        for (name, text) in [("kafka.yml", KAFKA), ("a.yml", PROJECT), ("b.yml", PROJECT)] {
            run::write(&folder, name, text);
        }
        run::write(&folder, with_client, format!("{PROJECT}{SHOP}"));
        run::write(&folder, "kraftlint-baseline.json", RELEASED);
        c.equal("all", &"KL228 KL228", &told(&folder, &["--select", "KL228"]).as_str());

        let new = || told(&folder, &["--select", "KL228", "--baseline", "kraftlint-baseline.json"]);
        c.equal("new", &"", &new().as_str());
        for command in ["prune", "update", "prune"] {
            run::run(&folder, &["baseline", command, "--select", "KL228"]);
            c.equal(&format!("new after {command}"), &"", &new().as_str());
        }
    }
}

fn first_host_only(c: &mut Complaints) {
    let folder = copy("first-host-only", "testcases/rules/KL306-unwritable-data-directory/only-on-the-hosts");
    run::run(&folder, &["baseline", "create"]);
    let path = folder.join("kraftlint-baseline.json");
    let mut stored: serde_json::Value = serde_json::from_str(&fs::read_to_string(&path).unwrap()).unwrap();
    let entry = stored["findings"][0].as_object_mut().unwrap();
    c.equal("hosts", &3, &entry["nodes"].as_array().unwrap().len());
    let exit_code = || run::run(&folder, &["--baseline", "kraftlint-baseline.json"]).code;
    c.equal("all hosts listed", &0, &exit_code());

    // Older baselines have no effect, and only list the first host.
    entry.remove("effect");
    entry["nodes"].as_array_mut().unwrap().truncate(1);
    fs::write(&path, stored.to_string()).unwrap();
    c.equal("one host listed", &0, &exit_code());
}

fn further_host_with_volume(c: &mut Complaints) {
    let folder = copy("further-host", "testcases/rules/KL306-unwritable-data-directory/only-on-the-hosts");
    let mount_volume = |host: &str| {
        let path = folder.join(host).join("compose.yml");
        let text = fs::read_to_string(&path).unwrap().replace("./data:", "data:");
        fs::write(path, text.replace("/var/lib/kafka/data", "/srv/kafka") + "volumes:\n  data:\n").unwrap();
    };
    let third = folder.join("host3/compose.yml");
    mount_volume("host1");
    mount_volume("host2");
    let with_folder = fs::read_to_string(&third).unwrap();
    fs::write(&third, with_folder.replace("./data:", "data:") + "volumes:\n  data:\n").unwrap();
    run::run(&folder, &["baseline", "create"]);
    let exit_code = || run::run(&folder, &["--baseline", "kraftlint-baseline.json"]).code;
    c.equal("two known hosts", &0, &exit_code());

    fs::write(&third, with_folder).unwrap();
    mount_volume("host3");
    c.equal("a third host", &1, &exit_code());
}

fn further_host_with_two_services(c: &mut Complaints) {
    let folder = empty("two-services");
    let service = |id: usize| {
        format!(
            "  kafka{id}:
    image: apache/kafka:4.1.0
    volumes: [./data{id}:/var/lib/kafka/data]
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 9@192.168.7.9:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data
"
        )
    };
    let add_host = |host: usize| {
        let text = format!("services:\n{}{}", service(2 * host - 1), service(2 * host));
        run::write(&folder, format!("host{host}/compose.yml"), text);
    };
    let args = ["--select", "KL306", "--one-cluster"];
    add_host(1);
    add_host(2);
    run::run(&folder, &[&["baseline", "create"][..], &args].concat());
    let exit_code =
        || run::run(&folder, &[&["--baseline", "kraftlint-baseline.json"][..], &args].concat()).code;
    c.equal("two known hosts", &0, &exit_code());

    add_host(3);
    c.equal("a third host", &1, &exit_code());
}

/// More findings than a person reads: output for programs and baselines must have all of them.
fn many(c: &mut Complaints) {
    let folder = empty("many");
    let lines = |n: usize| (0..n).map(|i| format!("stray{i}\n")).collect::<String>();
    let text = format!("process.roles=broker\nnode.id=1\n{}", lines(250));
    let path = folder.join("server.properties");
    fs::write(&path, &text).unwrap();
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    let args = ["--select", "KL012"];
    let count = |more: &[&str]| {
        json(&run::run(&folder, &[&args[..], &["--format", "json", "--allow-empty"], more].concat()))
            .diagnostics()
            .len()
    };
    c.equal("all of them", &250, &count(&[]));
    let full = run::run(&folder, &args).out;
    c.equal("shown", &1, &full.lines().filter(|l| l.starts_with("warning[KL012]")).count());
    c.has(&full, &["server.properties:53:1", "(stray50)", "199 more"]);
    run::run(&folder, &[&["baseline", "create"], &args[..]].concat());
    fs::write(&path, format!("{text}another\n")).unwrap();
    for known in [["--baseline", "kraftlint-baseline.json"], ["--since", "HEAD"]] {
        c.equal(&format!("new, {}", known[0]), &1, &count(&known));
    }
    let ran = run::run(&folder, &[&args[..], &["--add-ignore=x"]].concat());
    c.has(&ran.err, &["Added ignore comments for 251 findings"]);
    c.equal("after --add-ignore", &0, &count(&[]));
}
