//! `--fix` and `--diff`.

use std::fs;

use super::{Test, cluster, mendable};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("--fix", fixing),
    ("--fix keeps what is not its business", fixing_little),
    ("--diff changes nothing", diff),
    ("fixes are only safe if values stay", safety),
    ("fixes follow disks and controllers", identities),
    ("fixes leave cluster.id lines alone", lines_with_cluster_ids),
    ("fixes say what they change", changed_values),
    ("fixes that endanger data are left out", left_out),
    ("fixes are reviewed as a change", reviewed),
    ("a preview warns, and leaves the steps to another command", short_preview),
    ("no setting hides the review of fixes", always_reviewed),
    ("the review of fixes has the data that a restart erases", erased_data),
    ("fixes that cure nothing are not written", no_cure),
    ("fixes keep a comment with its line", kept_comment),
    ("fixes keep the ids of the earlier revision", earlier_ids),
];

fn fixing(c: &mut Complaints) {
    let (folder, old) = mendable("fix");
    let before = json(&run::run(&folder, &["--format", "json"]));
    c.check(before.has("KL501"), || before.list());
    let args = ["--fix", "--unsafe-fixes"];
    let first = run::run(&folder, &args);
    c.has(
        &first.err,
        &["Fixed 1 finding", "\n  server.properties: KL501 rename it to advertised.listeners\n"],
    );
    let new = fs::read_to_string(folder.join("server.properties")).unwrap();
    c.equal("the file", &old.replace("Advertised.Listeners", "advertised.listeners"), &new);
    let after = json(&run::run(&folder, &["--format", "json"]));
    c.check(!after.has("KL501"), || after.list());
    let again = run::run(&folder, &args);
    c.has(&again.err, &["Fixed 0 findings"]);
    c.equal(
        "the file after the second time",
        &new,
        &fs::read_to_string(folder.join("server.properties")).unwrap(),
    );
    c.equal("files in the folder", &1, &fs::read_dir(&folder).unwrap().count());
}

fn fixing_little(c: &mut Complaints) {
    let folder = cluster("fix-nothing", "KL101");
    let read = || case::files_below(&folder).iter().map(|p| fs::read(p).unwrap()).collect::<Vec<_>>();
    let before = read();
    let ran = run::run(&folder, &["--fix"]);
    c.equal("exit code", &1, &ran.code);
    c.check(before == read(), || "files were changed, though nothing can be mended".to_owned());
}

fn diff(c: &mut Complaints) {
    let (folder, old) = mendable("diff");
    let ran = run::run(&folder, &["--diff", "--unsafe-fixes"]);
    let shown = ran.out.lines().map(str::trim_end);
    let changes: Vec<&str> = shown.filter(|l| l.starts_with(['+', '-'])).collect();
    let expected = vec![
        "--- a/server.properties",
        "+++ b/server.properties",
        "-Advertised.Listeners=PLAINTEXT://a:9092",
        "+advertised.listeners=PLAINTEXT://a:9092",
    ];
    c.equal("changes", &expected, &changes);
    c.check(!ran.out.contains("Pa55w0rdOfNobody"), || "a secret is in the diff".to_owned());
    c.equal("the file", &old, &fs::read_to_string(folder.join("server.properties")).unwrap());
    refused(&run::run(&folder, &["--diff", "--fix"]), "cannot be used with", c);
}

const SERVER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093\ncontroller.listener.names=C\n\
    listeners=PLAINTEXT://a:9092,C://a:9093\noffsets.topic.replication.factor=1\n";

/// A service with `more` variables. Those up to id 3 are controllers, too.
fn service(id: u8, voters: &[u8], more: &str) -> String {
    let voters: Vec<String> = voters.iter().map(|id| format!("{id}@k{id}:9093")).collect();
    let (role, listener) = if id <= 3 { (",controller", ",C://:9093") } else { ("", "") };
    let variables = format!(
        "KAFKA_NODE_ID={id} KAFKA_PROCESS_ROLES=broker{role} KAFKA_CONTROLLER_QUORUM_VOTERS={} KAFKA_CONTROLLER_LISTENER_NAMES=C \
         KAFKA_LISTENERS=PLAINTEXT://:9092{listener} KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k{id}:9092 {more}",
        voters.join(",")
    );
    let variables = variables.split_whitespace().collect::<Vec<_>>().join("\n      - ");
    format!(
        "  k{id}:\n    image: confluentinc/cp-kafka:7.8.0\n    volumes: ['./d{id}:/var/lib/kafka/data']\n    environment:\n      - {variables}\n"
    )
}

/// The fixes for these files, as `safety: message`. Most have too few brokers for the default factors, which is beside the point.
fn offered(files: &[(&str, &str)]) -> Vec<String> {
    let mut memory = kraftlint_reading::source::MemoryFiles::default();
    for (name, text) in files {
        memory.insert(name, *text);
    }
    let (report, _) =
        kraftlint_engine::lint(&memory, &[".".to_owned()], &kraftlint_checks::settings::Settings::new());
    report
        .diagnostics
        .iter()
        .filter(|d| d.code != kraftlint_checks::diagnostic::Code::KL310)
        .flat_map(|d| &d.fixes)
        .map(|fix| format!("{:?}: {}", fix.safety, fix.message))
        .collect()
}

fn safety(c: &mut Complaints) {
    let server = |lines: &str| ("b/server.properties", format!("{SERVER}{lines}\n"));
    let listener = |name: &str, lines: &str| {
        (
            "b/server.properties",
            SERVER.replace(",C:", &format!(",{name}://a:9094,C:"))
                + "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,C:PLAINTEXT\n"
                + lines,
        )
    };
    let compose = |more: &str| ("b/compose.yml", format!("services:\n{}", service(1, &[1], more)));
    let client = |lines: &str| ("b/consumer.properties", format!("bootstrap.servers=a:9092\n{lines}\n"));
    for ((name, text), expected) in [
        (server("Num.Partitions=1"), "Safe"),
        (server("Log.Retention.Hours=5\nNum.Partitions=1\nLog.Dirs=/srv/k"), "Unsafe Safe Unsafe"),
        (server("log.dirs=/srv/k\u{200b}"), "Unsafe"),
        (server("\u{200b}log.retention.hours=5"), "Unsafe"),
        (server("\u{200b}log.retention.hours=168"), "Safe"),
        (server("log.retention.hours=900\n\u{200b}log.retention.hours=168"), "Unsafe"),
        (
            server("advertised.listeners=\"PLAINTEXT://a:9092\"\nAuto.Create.Topics.Enable=false"),
            "Safe Unsafe",
        ),
        (server("log.retention.hours=5\u{200b}"), "Unsafe"),
        (server("broker.rack=\"north\""), "Unsafe"),
        (server("inter.broker.listener.name=PLAINTEXT\nSecurity.Inter.Broker.Protocol=PLAINTEXT"), "Unsafe"),
        (("b/server.properties", format!("\u{feff}{SERVER}")), "Safe"),
        (
            server(
                "log.retention.secs=90\nlog.retention.mbytes=9\nlog.retention.m=5\nreplica.lag.time.max=30",
            ),
            "",
        ),
        (server("ssl.enabled.mechanisms=PLAIN"), ""),
        (listener("PUBLIC", ""), ""),
        (listener("SSL_PUBLIC", ""), "Unsafe"),
        (listener("SSL_PUBLIC", "listener.name.ssl_public.sasl.enabled.mechanisms=PLAIN"), ""),
        (compose("KAFKA_LOG_RETENTION_HOURS\u{200b}=5"), "Unsafe"),
        (compose("KAFKA_LOG_RETENTION_HOURS\u{200b}=168"), "Safe"),
        (compose("CLUSTER_ID=billing\u{200b}"), "Unsafe"),
        (compose("CLUSTER\u{200b}_ID=billing"), "Unsafe"),
        (compose("KAFKA_CFG_NUM_PARTITIONS=${KAFKA_CFG_NUM_PARTITIONS:-4}"), "Unsafe"),
        (compose("KAFKA_CFG_NUM_PARTITIONS=4 COPY=$$KAFKA_CFG_NUM_PARTITIONS"), ""),
        (client("Group.Id=billing"), "Unsafe"),
        (client("group.id=billing\nMax.Poll.Records=500"), "Safe"),
    ] {
        // The other cluster is not read again for the trial.
        let fixes = offered(&[("a/server.properties", &SERVER.replace("a:", "other:")), (name, &text)]);
        let safeties: Vec<&str> = fixes.iter().filter_map(|fix| fix.split(':').next()).collect();
        c.equal(&text, &expected, &safeties.join(" ").as_str());
    }
}

fn identities(c: &mut Complaints) {
    let (old, new, all) = ("CLUSTER_ID=old", "CLUSTER_ID=new", &[1, 2, 3][..]);
    let one = &[1][..];
    for (nodes, has_disk, expected) in [
        ([(1, one, old), (2, all, old), (3, all, old)], false, ""),
        ([(1, one, old), (2, all, new), (3, all, new)], false, ""),
        (
            [(1, &[1, 2], old), (2, &[1, 2], old), (4, one, old)],
            false,
            "Unsafe: use 1@k1:9093,2@k2:9093 in controller.quorum.voters of k4",
        ),
        ([(1, one, old), (4, one, new), (5, one, new)], false, ""),
        ([(1, one, old), (4, one, new), (5, one, new)], true, "Unsafe: use the cluster id old everywhere"),
        ([(1, one, old), (4, one, old), (5, one, new)], false, "Unsafe: use the cluster id old everywhere"),
        ([(1, all, old), (2, all, new), (3, all, new)], true, "Unsafe: use the cluster id old everywhere"),
        ([(1, one, ""), (4, one, new), (5, one, new)], false, ""),
        ([(1, one, old), (4, one, old), (5, one, "")], false, "Unsafe: set the cluster id old"),
    ] {
        let text =
            format!("services:\n{}", nodes.map(|(id, voters, more)| service(id, voters, more)).concat());
        let mut files = vec![("compose.yml", text.as_str())];
        files.extend(has_disk.then_some(("d1/meta.properties", "version=1\nnode.id=1\ncluster.id=old\n")));
        c.equal(&format!("{nodes:?}"), &expected, &offered(&files).join("; ").as_str());
    }
}

/// Two new brokers must not outvote the controller that has the data.
fn lines_with_cluster_ids(c: &mut Complaints) {
    let folder =
        case::copy_of("testcases/rules/KL130-cluster-id-mismatch/lines-of-brokers-against-controller");
    c.lacks(&run::run(&folder, &["--diff", "--unsafe-fixes"]).out, &["+cluster.id"]);
    c.has(&run::run(&folder, &[""; 0]).out, &["warning[KL130]"]);
}

fn changed_values(c: &mut Complaints) {
    let folder = empty("fix-changed-values");
    let more = "log.dirs=/srv/k\nlog.retention.mins=4320\nNum.Partitions=2\nSsl.Key.Password=Pa55w0rdOfNobody\nlog.rol.ms=5\n";
    fs::write(folder.join("server.properties"), format!("{SERVER}{more}")).unwrap();
    for mode in ["--diff", "--fix"] {
        let ran = run::run(&folder, &[mode, "--unsafe-fixes", "--select", "KL501"]);
        for line in [
            "  server: log.retention.minutes: not set -> 4320\n",
            "  server: num.partitions: 1 (default) -> 2\n",
            "  server: ssl.key.password: changed\n",
            "because it would bring a new finding, KL321",
        ] {
            c.check(ran.err.contains(line) && !ran.out.contains(line), || {
                format!("{mode}: {line:?} is not in\n{}", ran.err)
            });
        }
    }
}

fn left_out(c: &mut Complaints) {
    let folder = empty("fix-left-out");
    let with_zookeeper = service(1, &[1], "KAFKA_ZOOKEEPER_CONNECT=zk.example.org:2181 KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,C:PLAINTEXT")
        .replace("KAFKA_PROCESS", "KAFKA_CFG_PROCESS");
    for (service, why) in [
        (service(1, &[1], "CLUSTER_ID='billing'"), "change the cluster id of k1"),
        (
            service(1, &[1], "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@k1:9093,2@k2:9093"),
            "change the voters of k1",
        ),
        (with_zookeeper, "switch k1 from ZooKeeper to KRaft"),
    ] {
        fs::write(folder.join("compose.yml"), format!("services:\n{service}")).unwrap();
        let ran = run::run(&folder, &["--diff", "--unsafe-fixes", "--ignore", "KL310"]);
        c.check(ran.out.is_empty() && ran.err.contains(why), || format!("{why}: {}{}", ran.out, ran.err));
    }
}

fn reviewed(c: &mut Complaints) {
    let folder = empty("fix-reviewed");
    for (hours, is_lower) in [(12, true), (900, false)] {
        run::write(
            &folder,
            "server.properties",
            format!("{SERVER}log.dirs=/srv/k\nLog.Retention.Hours={hours}\n"),
        );
        for mode in ["--diff", "--fix"] {
            let ran = run::run(&folder, &[mode, "--unsafe-fixes", "--select", "KL501", "--format", "json"]);
            c.equal(mode, &is_lower, &ran.err.contains("warning[KL962]"));
            c.equal("the files still have the finding", &(mode == "--diff"), &(ran.code == 1));
            c.lacks(&ran.out, &["KL962"]);
        }
    }
}

fn short_preview(c: &mut Complaints) {
    let folder = empty("fix-short-preview");
    run::run(&folder, &["example"]);

    let preview = run::run(&folder, &["--diff", "--unsafe-fixes", "three-hosts"]).err;
    let review = preview.split_once("If the cluster is already deployed").map_or("", |(_, review)| review);
    c.equal("lines of the warning", &3, &review.lines().count());
    c.has(review, &["warning[KL975]", "run `kraftlint explain KL975`"]);
    c.has(&run::run(&folder, &["explain", "KL975"]).out, &["One node starts empty", "DIR.backup"]);

    let fixed = run::run(&folder, &["--fix", "--unsafe-fixes", "three-hosts"]).err;
    c.has(&fixed, &["warning[KL975]", "meta.properties", "kafka-backup"]);
}

fn always_reviewed(c: &mut Complaints) {
    let server = format!("{SERVER}log.dirs=/srv/k\nLog.Retention.Hours=12\n");
    for setting in [
        "select = ['KL501']",
        "ignore = ['KL9']",
        "severity = { KL962 = 'info' }",
        "per-path-ignores = { '**' = ['KL962'] }",
        "per-node-ignores = { '**' = ['KL962'] }",
        "extend = 'base.toml'",
    ] {
        for home in ["now", "now/team"] {
            let folder = empty("fix-always-reviewed");
            run::write(&folder, "now/kraftlint.toml", "");
            run::write(&folder, format!("{home}/kraftlint.toml"), setting);
            run::write(&folder, format!("{home}/base.toml"), "per-path-ignores = { '**' = ['KL962'] }");
            run::write(&folder, "old/team/server.properties", format!("{SERVER}log.dirs=/srv/k\n"));

            for more in [&[][..], &["--ignore", "KL962"], &["--before", "old"]] {
                run::write(&folder, "now/team/server.properties", &server);
                let args = ["--fix", "--unsafe-fixes", "--format", "concise", "now"];
                let err = run::run(&folder, &[&args, more].concat()).err;
                c.check(err.contains("warning[KL962]"), || format!("{home}, {setting}, {more:?}: {err}"));
            }
        }
    }
}

/// Properties as the lines of an `environment`.
fn variables(properties: &str) -> String {
    let mut lines = String::new();
    for (key, value) in properties.lines().filter_map(|line| line.split_once('=')) {
        lines += &format!("      KAFKA_{}: {value}\n", key.to_uppercase().replace('.', "_"));
    }
    lines
}

fn erased_data(c: &mut Complaints) {
    let folder = empty("fix-erased-data");
    for (dirs, is_erased) in [("/tmp/logs", true), ("/var/lib/kafka/data", false)] {
        let text = format!(
            "volumes: {{data: }}\nservices:\n  a:\n    image: apache/kafka:4.1.0\n    \
             volumes: ['data:/var/lib/kafka/data']\n    environment:\n{}",
            variables(&format!("{SERVER}log.dirs={dirs}\nnum.io.thraeds=4"))
        );
        run::write(&folder, "compose.yml", text);

        let ran = run::run(&folder, &["--fix", "--unsafe-fixes", "--select", "KL501"]);
        c.has(&ran.err, &["Fixed 1 finding"]);
        c.equal(dirs, &is_erased, &ran.err.contains("KL974"));
    }
}

fn no_cure(c: &mut Complaints) {
    let own_command = "services:\n  bus:\n    image: apache/kafka:4.1.0\n    \
                       environment:\n      LANG: C\n    \
                       command: /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties\n  \
                       shop:\n    image: acme/shop\n    environment: [KAFKA_BOOTSTRAP_SERVERS=bus:9092]\n";
    let bare_name = format!("services:\n{}", service(1, &[1], "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR"));

    let reset = format!(
        "services:\n  a:\n    image: apache/kafka:4.1.0\n    environment:\n{}---\nservices:\n  a:\n    \
         environment:\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: !reset null\n",
        variables(&SERVER.replace("offsets.topic.replication.factor=1\n", ""))
    );

    let folder = empty("fix-no-cure");
    for (rule, text) in [("KL221", own_command), ("KL310", &bare_name), ("KL310", &reset)] {
        run::write(&folder, "compose.yml", text);
        let ran = run::run(&folder, &["--fix", "--unsafe-fixes", "--select", rule]);
        c.has(&ran.out, &[rule]);
        c.equal("offered, and left out", &(text == reset), &ran.err.contains("would not remove the finding"));
        c.has(&ran.err, &["Fixed 0 findings"]);
        c.equal(rule, &text, &fs::read_to_string(folder.join("compose.yml")).unwrap().as_str());
    }
}

fn kept_comment(c: &mut Complaints) {
    let folder = empty("fix-kept-comment");
    let ignored = "# kraftlint: ignore[KL101] being replaced\nnode.id=1";
    let text = SERVER.replace("node.id=1", ignored).replace("offsets.topic.replication.factor=1\n", "");
    run::write(&folder, "server.properties", text);

    c.has(&run::run(&folder, &["--fix", "--unsafe-fixes", "--select", "KL310"]).err, &["Fixed 1 finding"]);
    c.has(&fs::read_to_string(folder.join("server.properties")).unwrap(), &[ignored]);
}

fn earlier_ids(c: &mut Complaints) {
    let folder = empty("fix-earlier-ids");
    let write = |side: &str, ids: [&str; 3]| {
        let nodes = (1..).zip(ids).map(|(n, id)| service(n, &[1, 2, 3], &format!("CLUSTER_ID={id}")));
        run::write(
            &folder,
            format!("{side}/compose.yml"),
            format!("services:\n{}", String::from_iter(nodes)),
        );
    };
    let since = |args: &[&str]| run::run(&folder, &[&["--before", "before", "after"], args].concat());
    let diff = || since(&["--diff", "--unsafe-fixes", "--select", "KL130,KL501"]);
    write("before", ["old"; 3]);

    write("after", ["new", "new", "old"]);
    c.equal("a mistake of the majority", &"", &diff().out.as_str());
    c.lacks(
        &since(&["--format", "json"]).out,
        &["use the cluster id new", "the cluster id new on every node"],
    );

    write("after", ["old", "old", "new"]);
    let fixed = since(&["--fix", "--unsafe-fixes"]);
    c.has(&fixed.err, &["cluster.id: new -> old"]);
    c.lacks(&(fixed.out + &fixed.err), &["KL951"]);

    // This fix is not about an id, but brings one into effect.
    let text =
        format!("services:\n{}{}", service(1, &[1], "CLUSTER_ID=old"), service(4, &[1], "CLUSTER_ID=old"));
    run::write(&folder, "before/compose.yml", &text);
    run::write(&folder, "after/compose.yml", text.replace("NODE_ID=4", "NODE_IDD=5"));
    c.has(&diff().err, &["give k4 another id than its disk has"]);
}
