//! Which findings count: `--select`, `--ignore`, comments and `kraftlint.toml`.

use std::fs;

use super::{Test, cluster};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("--select and --ignore", selecting),
    ("a comment ignores a finding", ignored_by_comments),
    ("kraftlint.toml", settings_file),
    ("kraftlint.toml with a mistake", broken_settings_file),
    ("rules of one's own", own_rules),
];

fn selecting(c: &mut Complaints) {
    let folder = cluster("selecting", "KL101");
    let mut codes = |args: &[&str], expected: &[&str], code: i32| {
        let ran = run::run(&folder, &[&["--format", "json"], args].concat());
        let found: Vec<String> = json(&ran).codes("error").into_iter().collect();
        c.equal(
            &format!("codes with {args:?}"),
            &expected.to_vec(),
            &found.iter().map(String::as_str).collect(),
        );
        c.equal(&format!("exit code with {args:?}"), &code, &ran.code);
    };
    codes(&[], &["KL101"], 1);
    codes(&["--select", "KL101"], &["KL101"], 1);
    codes(&["--select", "duplicate-node-id"], &["KL101"], 1);
    codes(&["--select", "kl1"], &["KL101"], 1);
    codes(&["--select", "KL401,KL402"], &[], 0);
    codes(&["--ignore", "KL101"], &[], 0);
    codes(&["--ignore", "duplicate-node-id,KL401"], &[], 0);
    codes(&["--select", "KL1", "--ignore", "KL10"], &[], 0);
    // Ignoring a finding does not make a node start.
    let ignored = json(&run::run(&folder, &["--format", "json", "--ignore", "KL101"]));
    let told = json(&run::run(&folder, &["--format", "json"]));
    c.equal("clusters", &told.0["clusters"], &ignored.0["clusters"]);
}

/// `# kraftlint: ignore[…]` in every kind of file, and where it must not have any effect.
fn ignored_by_comments(c: &mut Complaints) {
    const COMPOSE: &str = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    environment:\n";
    const SERVER: &str = "process.roles=broker,controller\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
        controller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@a:9093\nadvertised.listeners=PLAINTEXT://a:9092\n";
    let two = |first: &str, second: &str| {
        let file = |id: &str| format!("{SERVER}{id}\n");
        vec![
            ("a/server.properties".to_owned(), file(first)),
            ("b/server.properties".to_owned(), file(second)),
        ]
    };
    let compose = |lines: &str| vec![("compose.yml".to_owned(), format!("{COMPOSE}{lines}"))];
    let env = |line: &str| {
        let lines = format!("{COMPOSE}      KAFKA_NODE_ID: ${{ID}}\n      KAFKA_PROCESS_ROLES: broker\n");
        let lines = format!("{lines}      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c:9093,2@d:9093\n");
        vec![("compose.yml".to_owned(), lines), (".env".to_owned(), format!("{line}\n"))]
    };
    let content = |note: &str| {
        let start = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    configs:\n      - source: k\n        target: /mnt/shared/config/server.properties\n";
        let server = format!("{SERVER}node.id=1\n{note}\nlog.retention.huors=1\n").replace('\n', "\n      ");
        vec![(
            "compose.yml".to_owned(),
            format!("{start}configs:\n  k:\n    content: |\n      {}\n", server.trim_end()),
        )]
    };
    let slip = "      KAFKA_NODE_ID: 1\n";
    let cases = [
        (
            "the line above, in properties",
            two("# kraftlint: ignore[KL101] a test\nnode.id=1", "node.id=1"),
            "KL101",
            1,
        ),
        (
            "at a related label",
            two("node.id=1", "# kraftlint: ignore[duplicate-node-id]\nnode.id=1"),
            "KL101",
            1,
        ),
        ("another rule", two("# kraftlint: ignore[KL116]\nnode.id=1", "node.id=1"), "KL101", 0),
        (
            "behind a value it is part of it",
            two("node.id=1", "node.id=1 # kraftlint: ignore[KL101]"),
            "KL006",
            0,
        ),
        (
            "the end of a line",
            compose(&format!("{slip}      KAFKA_LOG_RETENTION_HUORS: 1 # kraftlint: ignore[KL501]\n")),
            "KL501",
            1,
        ),
        (
            "the line above",
            compose(&format!(
                "{slip}      # kraftlint: ignore[KL5]\n      # why\n      KAFKA_LOG_RETENTION_HUORS: 1\n"
            )),
            "KL501",
            1,
        ),
        (
            "two lines above",
            compose(&format!("      # kraftlint: ignore[KL501]\n{slip}      KAFKA_LOG_RETENTION_HUORS: 1\n")),
            "KL501",
            0,
        ),
        (
            "no comment",
            compose(&format!("{slip}      KAFKA_LOG_RETENTION_HUORS: '# kraftlint: ignore[KL501]'\n")),
            "KL501",
            0,
        ),
        (".env", env("ID=1 # kraftlint: ignore[KL115]"), "KL115", 1),
        ("inline content", content("# kraftlint: ignore[KL501]"), "KL501", 1),
        (
            "in a script",
            vec![
                (
                    "format.sh".to_owned(),
                    "# kraftlint: ignore[KL132]\nkafka-storage.sh format -t short -c server.properties\n"
                        .to_owned(),
                ),
                ("server.properties".to_owned(), format!("{SERVER}node.id=1\n")),
            ],
            "KL132",
            1,
        ),
        ("inline content, another rule", content("# kraftlint: ignore[KL101]"), "KL501", 0),
    ];
    for (name, files, code, suppressed) in cases {
        let folder = empty(&format!("ignored-{}", name.replace([' ', ',', '.'], "-")));
        for (path, text) in files {
            run::write(&folder, path, text);
        }
        let told = json(&run::run(&folder, &["--format", "json", "--one-cluster"]));
        c.equal(
            &format!("suppressed: {name}"),
            &suppressed,
            &told.0["summary"]["suppressed"].as_u64().unwrap(),
        );
        c.check(told.has(code) == (suppressed == 0), || format!("{name}: {}", told.list()));
    }
}

fn settings_file(c: &mut Complaints) {
    let folder = cluster("settings-file", "KL101");
    fs::write(folder.join("kraftlint.toml"), "ignore = ['KL101']\n").unwrap();
    c.equal("exit code", &0, &run::run(&folder, &[""; 0]).code);
    c.equal("exit code from a folder below", &0, &run::run(&folder.join("host1"), &[".."]).code);
    c.equal("exit code with --isolated", &1, &run::run(&folder, &["--isolated"]).code);
    c.equal("exit code with --select", &1, &run::run(&folder, &["--select", "KL101"]).code);
    fs::rename(folder.join("kraftlint.toml"), folder.join("other.toml")).unwrap();
    c.equal("exit code without", &1, &run::run(&folder, &[""; 0]).code);
    c.equal("exit code with --config", &0, &run::run(&folder, &["--config", "other.toml"]).code);
    fs::write(folder.join("other.toml"), "fail-on = 'never'\n").unwrap();
    c.equal("exit code, fail-on never", &0, &run::run(&folder, &["--config", "other.toml"]).code);
    let args = ["--config", "other.toml", "--fail-on", "error"];
    c.equal("exit code, the command line goes first", &1, &run::run(&folder, &args).code);
}

fn broken_settings_file(c: &mut Complaints) {
    let folder = cluster("broken-settings-file", "KL101");
    for (text, why) in [
        ("ignore = ['KL101'\n", "kraftlint.toml:"),
        ("\nignor = ['KL101']\n", "kraftlint.toml:2: "),
        ("kafka-version = '2.8'\n", "is not a Kafka release"),
    ] {
        fs::write(folder.join("kraftlint.toml"), text).unwrap();
        refused(&run::run(&folder, &[""; 0]), why, c);
    }
}

/// Options, baselines and comments know a `[[policy]]` by its name.
fn own_rules(c: &mut Complaints) {
    let folder = cluster("own-rules", "correct");
    let settings = "[[policy]]\nname = 'even-ids'\nkey = 'node.id'\nis = '2'\nseverity = 'error'\n";
    fs::write(folder.join("kraftlint.toml"), settings).unwrap();
    let found = |args: &[&str]| {
        let json = json(&run::run(&folder, &[&["--format", "json"], args].concat()));
        json.diagnostics().iter().filter(|d| d["name"] == "even-ids").count()
    };
    c.equal("all", &2, &found(&[]));
    c.equal("--ignore", &0, &found(&["--ignore", "even-ids"]));
    c.equal("--select", &2, &found(&["--select", "even-ids"]));
    c.equal("--select of another rule", &0, &found(&["--select", "KL101"]));
    refused(&run::run(&folder, &["--ignore", "odd-ids"]), "there is no rule `odd-ids`", c);
    let page = run::run(&folder, &["explain", "even-ids"]).out;
    c.check(page.starts_with("KL904 "), || page.clone());
    run::run(&folder, &["baseline", "create"]);
    let baseline = fs::read_to_string(folder.join("kraftlint-baseline.json")).unwrap();
    c.has(&baseline, &["\"code\":\"even-ids\""]);
    c.equal("--baseline", &0, &found(&["--baseline", "kraftlint-baseline.json"]));
    run::run(&folder, &["--add-ignore=agreed"]);
    c.equal("after --add-ignore", &0, &found(&[]));
}
