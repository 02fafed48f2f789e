//! A `kraftlint.toml` further down counts for its folder.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git, told};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused, write};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("nested settings: each key counts as for the folder by itself", each_key),
    ("nested settings: the nearest file wins", nearest),
    ("nested settings: the command line overrides all", command_line),
    ("nested settings: the exit code", exit_code),
    ("nested settings: one cluster in several folders", one_cluster),
    ("nested settings: a file that folders share", shared_file),
    ("nested settings: a project leaves the hosts of other folders", project),
    ("nested settings: baselines", baselines),
    ("nested settings: a mistake", mistake),
    ("nested settings: --tracked, --since and changes", with_git),
    ("nested settings: --fix and upgrade", other_commands),
    ("nested settings: a baseline above counts for any PATH", baseline_above),
    ("nested settings: clusters and projects above count for any PATH", declared_above),
    ("nested settings: a pattern for nodes means the same for any PATH", node_patterns),
    ("nested settings: extend keeps the settings above", extend_keeps),
    ("nested settings: extend lets a file change them", extend_changes),
    ("nested settings: init extends the file above", init_extends),
];

/// Node `number` of three, with the id `id`.
fn host(team: &str, number: u8, id: u8) -> String {
    format!(
        "services:
  kafka:
    image: apache/kafka:3.9.0
    network_mode: host
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{team}{number}.corp:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@{team}1.corp:9093,2@{team}2.corp:9093,3@{team}3.corp:9093
"
    )
}

/// A repository with the teams `a` and `b`. In both, the third host has the id `third`.
fn teams(name: &str, third: u8) -> PathBuf {
    let folder = empty(&format!("nested-{name}"));
    git(&folder, &["init", "--quiet"]);
    for team in ["a", "b"] {
        for (number, id) in [(1, 1), (2, 2), (3, third)] {
            write(&folder, format!("{team}/host{number}/compose.yml"), host(team, number, id));
        }
    }
    folder
}

/// The findings in the files whose path begins with `start`.
fn findings(folder: &Path, args: &[&str], start: &str) -> Vec<String> {
    let view = json(&run::run(folder, &[&["--format", "json"], args].concat()));
    let mut found = Vec::new();
    for one in view.diagnostics() {
        let place = &one["labels"][0];
        if place["file"].as_str().is_some_and(|file| file.starts_with(start)) {
            found.push(format!("{} {} {} {}", one["code"], one["severity"], place["file"], place["start"]));
        }
    }
    found
}

fn has_duplicate(folder: &Path, args: &[&str], team: &str) -> bool {
    findings(folder, args, team).iter().any(|line| line.contains("KL101"))
}

fn each_key(c: &mut Complaints) {
    let folder = teams("each-key", 2);
    for team in ["a", "b"] {
        let first = folder.join(team).join("host1/compose.yml");
        edit(&first, "apache/kafka", "corp/broker");
        edit(
            &first,
            "    environment:\n",
            "    environment:\n      KAFKA_NO_SUCH: 1 # kraftlint: ignore[KL501]\n",
        );
        edit(&folder.join(team).join("host2/compose.yml"), "    environment:\n", OLD_KEY);
        write(
            &folder,
            format!("{team}/host1/more.yml"),
            "services:\n  kafka:\n    environment:\n      KAFKA_NODE_ID: ${ID}\n",
        );
        write(&folder, format!("{team}/host1/ids.txt"), "ID=x\n");
    }
    let (plain, other) = (findings(&folder, &["a"], "a/"), findings(&folder, &["b"], "b/"));

    for settings in [
        "select = ['KL2']",
        "ignore = ['KL101']",
        "ignore = ['KL9999']",
        "deployment = 'prod'",
        "kafka-version = '4.0'",
        "strict = true",
        "require-reason = true",
        "exclude = ['/host2/']",
        "[severity]\nKL101 = 'info'",
        "[per-path-ignores]\n'/host2/' = ['KL101']",
        "[per-node-ignores]\n'/host2' = ['KL101']",
        "[images]\n'corp/broker' = 'apache'",
        "[[cluster]]\npaths = ['host1', 'host3']",
        "[[project]]\nfiles = ['host1/compose.yml', 'host1/more.yml']\nenv_files = ['host1/ids.txt']",
        "[[policy]]\nname = 'many'\nkey = 'num.partitions'\nis = '> 5'",
    ] {
        write(&folder, "a/kraftlint.toml", settings);
        let alone = findings(&folder, &["a"], "a/");
        c.check(alone != plain, || format!("{settings} changes nothing: {alone:?}"));
        for args in [&[][..], &["a", "b"]] {
            c.equal(&format!("{settings} with {args:?}"), &alone, &findings(&folder, args, "a/"));
            c.equal(&format!("{settings} in the other folder"), &other, &findings(&folder, args, "b/"));
        }
    }
}

/// Kafka 4.0 has removed it.
const OLD_KEY: &str = "    environment:\n      KAFKA_LOG_MESSAGE_FORMAT_VERSION: '3.0'\n";

fn nearest(c: &mut Complaints) {
    let folder = teams("nearest", 2);
    write(&folder, "a/kraftlint.toml", "");
    for settings in ["ignore = ['KL101']", "exclude = ['host3/']"] {
        write(&folder, "kraftlint.toml", settings);
        for args in [&[][..], &["a", "b"]] {
            c.equal(settings, &[true, false], &["a/", "b/"].map(|team| has_duplicate(&folder, args, team)));
        }
    }

    let whole = folder.to_str().unwrap();
    c.equal("an absolute PATH", &true, &has_duplicate(&folder, &[whole], &format!("{whole}/a/")));
    let inside = folder.join("a/host1");
    c.equal("from inside", &false, &has_duplicate(&inside, &["..", "../../b"], "../../b/"));
    c.equal("from inside, its own", &true, &has_duplicate(&inside, &["..", "../../b"], "../host"));

    write(&folder, "kraftlint.toml", "[per-path-ignores]\n'/a/host3/' = ['KL101']");
    c.has(
        &run::run(&folder, &[""; 0]).err,
        &["note: kraftlint.toml: `/a/host3/` has no effect", "a/kraftlint.toml"],
    );
}

fn command_line(c: &mut Complaints) {
    let folder = teams("command-line", 2);
    let policy = "[[policy]]\nname = 'many'\nkey = 'num.partitions'\nis = '> 5'";
    write(&folder, "a/kraftlint.toml", format!("ignore = ['KL101']\nkafka-version = '4.0'\n{policy}"));
    write(&folder, "other.toml", "");
    for args in [&["--select", "KL101"][..], &["--isolated"], &["--config", "other.toml"]] {
        c.equal(&format!("{args:?}"), &true, &has_duplicate(&folder, args, "a/"));
    }
    c.equal("a policy of one folder", &"KL904 KL904 KL904".to_owned(), &told(&folder, &["--select", "many"]));
    c.equal("--exclude", &0, &findings(&folder, &["--exclude", "host2/"], "a/host2").len());

    c.has(&run::run(&folder, &["show"]).out, &["Kafka 4.0", "Kafka 3.9"]);
    let told = run::run(&folder, &["show", "--kafka-version", "3.8"]).out;
    c.check(!told.contains("Kafka 4.0"), || told.clone());
}

fn exit_code(c: &mut Complaints) {
    let folder = teams("exit-code", 2);
    write(&folder, "a/kraftlint.toml", "fail-on = 'never'");
    c.equal("the other folder fails", &1, &run::run(&folder, &[""; 0]).code);
    write(&folder, "b/kraftlint.toml", "fail-on = 'never'");
    c.equal("none fails", &0, &run::run(&folder, &[""; 0]).code);
    c.equal("--fail-on", &1, &run::run(&folder, &["--fail-on", "error"]).code);
    write(&folder, "kraftlint.toml", "fail-on = 'never'");
    write(&folder, "b/kraftlint.toml", "");
    c.equal("the top does not decide", &1, &run::run(&folder, &[""; 0]).code);
}

fn one_cluster(c: &mut Complaints) {
    let folder = teams("one-cluster", 2);
    let clusters = |args: &[&str]| {
        let view = json(&run::run(&folder, &[&["--format", "json"], args].concat()));
        view.0["clusters"].as_array().unwrap().len()
    };
    for settings in ["", "[[cluster]]\npaths = ['../host1', '../host2', '../host3']"] {
        for host in ["host1", "host2", "host3"] {
            write(&folder, format!("a/{host}/kraftlint.toml"), settings);
        }
        for args in [&["a"][..], &["a/host1", "a/host2", "a/host3"]] {
            c.equal(settings, &(1, true), &(clusters(args), has_duplicate(&folder, args, "a/")));
        }
    }

    edit(
        &folder.join("b/host1/compose.yml"),
        "1@b1.corp:9093,2@b2.corp:9093,3@b3.corp:9093",
        "1@b1.corp:9093",
    );
    write(&folder, "b/kraftlint.toml", "one-cluster = true");
    c.equal("one-cluster stays in its folder", &2, &clusters(&[]));
    c.equal("its findings", &findings(&folder, &["b"], "b/"), &findings(&folder, &[], "b/"));
    write(&folder, "kraftlint.toml", "one-cluster = true");
    c.equal("the nearer one wins", &2, &clusters(&[]));
    c.equal("--one-cluster", &1, &clusters(&["--one-cluster"]));
}

fn shared_file(c: &mut Complaints) {
    let folder = teams("shared-file", 3);
    write(&folder, "common.env", "KAFKA_NUM_PARTITIONS=many\n");
    edit(
        &folder.join("a/host1/compose.yml"),
        "    environment:",
        "    env_file: ../../common.env\n    environment:",
    );
    c.equal("without settings", &false, &findings(&folder, &[], "common.env").is_empty());
    for settings in ["select = ['KL1']", "[severity]\nKL = 'info'"] {
        write(&folder, "a/kraftlint.toml", settings);
        c.equal(settings, &findings(&folder, &["a"], "common.env"), &findings(&folder, &[], "common.env"));
    }
}

fn project(c: &mut Complaints) {
    let folder = teams("project", 3);
    write(&folder, "a/kraftlint.toml", "[[project]]\nfiles = ['host1/compose.yml']");
    let template = host("c", 1, 1).replace("ID: 1", "ID: ${ID}").replace("//c1.corp", "//${HOST}");
    write(&folder, "c/compose.yml", template);
    for (number, id) in [(1, 1), (2, 2), (3, 2)] {
        write(&folder, format!("c/host{number}.env"), format!("ID={id}\nHOST=c{number}.corp\n"));
    }
    c.equal("found", &[true, true], &[&["c"][..], &[]].map(|args| has_duplicate(&folder, args, "c/")));
}

fn baselines(c: &mut Complaints) {
    let folder = teams("baselines", 2);
    run::run(&folder, &["baseline", "create", "--baseline", "before.json"]);
    write(&folder, "a/kraftlint.toml", "baseline = 'known.json'");
    refused(&run::run(&folder, &[""; 0]), "a/known.json: it does not exist", c);

    run::run(&folder, &["baseline", "create", "a"]);
    let duplicates = |args: &[&str]| ["a/", "b/"].map(|team| has_duplicate(&folder, args, team));
    c.equal("its own", &[false, true], &duplicates(&[]));
    c.equal("both named", &[false, true], &duplicates(&["a", "b"]));
    c.equal("an older one of the top", &[false, false], &duplicates(&["--baseline", "before.json"]));

    write(&folder, "none.json", "{\"version\": 1, \"findings\": []}");
    c.equal("--baseline replaces all", &[true, true], &duplicates(&["--baseline", "none.json"]));

    write(&folder, "kraftlint.toml", "baseline = 'all.json'");
    write(&folder, "b/kraftlint.toml", "deployment = 'prod'");
    c.has(&run::run(&folder, &["baseline", "create"]).err, &["note: a/known.json: not changed"]);
    c.equal("nothing is left", &String::new(), &told(&folder, &[]));
}

fn mistake(c: &mut Complaints) {
    let folder = teams("mistake", 3);
    write(&folder, "a/old/kraftlint.toml", "\nignor = []");
    refused(&run::run(&folder, &[""; 0]), "a/old/kraftlint.toml:2: unknown key", c);
    c.equal("explain", &0, &run::run(&folder, &["explain", "KL101"]).code);

    let is_checked = |args: &[&str]| run::run(&folder, args).code != 2;
    c.equal("--exclude", &true, &is_checked(&["--exclude", "old/"]));
    for (name, text) in [
        (".gitignore", "old/"),
        ("kraftlint.toml", "exclude = ['old/']"),
        ("a/kraftlint.toml", "exclude = ['/old']"),
    ] {
        write(&folder, name, text);
        c.equal(name, &true, &is_checked(&[]));
        fs::remove_file(folder.join(name)).unwrap();
    }

    fs::rename(folder.join("a/old"), folder.join("a/testdata")).unwrap();
    write(&folder, "vendor/example.com/x/kraftlint.toml", "?");
    c.equal("test data", &true, &is_checked(&[]));
    c.has(&run::run(&folder, &[""; 0]).err, &["note: a/testdata/kraftlint.toml: not used"]);
    c.equal("test data as PATH", &false, &is_checked(&["a/testdata", "b"]));
}

fn with_git(c: &mut Complaints) {
    let folder = teams("git", 3);
    commit(&folder);
    edit(&folder.join("a/host3/compose.yml"), "ID: 3", "ID: 2");
    write(&folder, "a/kraftlint.toml", "ignore = ['KL101']\nfail-on = 'never'");
    c.equal("untracked", &true, &has_duplicate(&folder, &["--tracked"], "a/"));
    git(&folder, &["add", "--all"]);
    for args in [&["--tracked"][..], &["--since", "HEAD"]] {
        c.equal(&format!("{args:?}"), &false, &has_duplicate(&folder, args, "a/"));
    }

    c.equal("changes", &0, &run::run(&folder, &["changes", "--tracked"]).code);
    write(&folder, "a/kraftlint.toml", "select = ['KL2']");
    let alone = run::run(&folder, &["changes", "a"]).code;
    write(&folder, "kraftlint.toml", "fail-on = 'never'");
    c.equal("changes as by itself", &alone, &run::run(&folder, &["changes"]).code);
}

fn other_commands(c: &mut Complaints) {
    let folder = teams("commands", 2);
    write(&folder, "a/kraftlint.toml", "ignore = ['KL1']\nkafka-version = '3.8'");
    run::run(&folder, &["--fix", "--unsafe-fixes"]);
    let is_fixed = |team| !has_duplicate(&folder, &["--isolated"], team);
    c.equal("fixed", &[false, true], &["a/", "b/"].map(is_fixed));

    edit(&folder.join("a/host2/compose.yml"), "    environment:\n", OLD_KEY);
    c.has(&run::run(&folder, &["upgrade", "--to", "4.0"]).out, &["3.8", "log.message.format.version"]);

    write(&folder, "a/kraftlint.toml", "require-reason = true");
    refused(&run::run(&folder, &["--add-ignore"]), "the settings require a reason", c);
}

fn baseline_above(c: &mut Complaints) {
    let folder = teams("baseline-above", 2);
    write(&folder, "kraftlint.toml", "baseline = 'kraftlint-baseline.json'");
    write(&folder, "a/kraftlint.toml", "");
    c.has(&run::run(&folder, &["a"]).err, &["note: kraftlint-baseline.json: it does not exist"]);

    run::run(&folder, &["baseline", "create"]);
    for args in [&[][..], &["a"], &["a", "b"], &["a", "--baseline", "kraftlint-baseline.json"]] {
        c.equal(&format!("{args:?}"), &String::new(), &told(&folder, args));
    }
    c.equal("from inside", &String::new(), &told(&folder.join("a"), &[]));
    c.has(&told(&folder, &["a", "--config", "a/kraftlint.toml"]), &["KL101"]);

    c.has(&run::run(&folder, &["baseline", "update", "a"]).err, &["(0 added, 0 removed)"]);
    edit(&folder.join("a/host1/compose.yml"), "ID: 1", "ID: x");
    c.equal("a new finding", &1, &run::run(&folder, &["a"]).code);
}

fn declared_above(c: &mut Complaints) {
    let folder = teams("declared-above", 3);
    write(&folder, "a/kraftlint.toml", "");
    edit(&folder.join("a/host1/compose.yml"), "ID: 1", "ID: ${ID:-1}");
    write(&folder, "a/host1/ids.txt", "ID=x\n");
    let plain = findings(&folder, &["a"], "a/");

    for settings in [
        "[[cluster]]\npaths = ['a/host1', 'a/host3']",
        "[[project]]\nfiles = ['a/host1/compose.yml']\nenv_files = ['a/host1/ids.txt']",
    ] {
        write(&folder, "kraftlint.toml", settings);
        let from_top = findings(&folder, &[], "a/");
        c.check(from_top != plain, || format!("{settings} changes nothing"));
        c.equal(settings, &from_top, &findings(&folder, &["a"], "a/"));
    }
}

fn node_patterns(c: &mut Complaints) {
    let folder = teams("node-patterns", 2);
    for (pattern, is_reported) in [
        ("a/host3/kafka", [false, true]),
        ("/a/host3", [false, true]),
        ("host3/kafka", [false, false]),
        ("a/host1/kafka", [true, true]),
    ] {
        write(&folder, "kraftlint.toml", format!("[per-node-ignores]\n'{pattern}' = ['KL101']"));
        c.equal(pattern, &is_reported, &["a", "b"].map(|team| has_duplicate(&folder, &[], team)));
        c.equal(pattern, &is_reported, &["a", "b"].map(|team| has_duplicate(&folder, &[team], team)));
        c.equal(pattern, &is_reported, &["a", "b"].map(|team| has_duplicate(&folder.join(team), &[], "")));
    }

    write(&folder, "kraftlint.toml", "[per-node-ignores]\n'/host3' = ['KL101']");
    c.equal("the name in this run", &false, &has_duplicate(&folder, &["a"], "a"));
}

const POLICY: &str = "[[policy]]\nname = 'many'\nkey = 'num.partitions'\nis = '> 5'";
const EXTEND: &str = "extend = '../kraftlint.toml'";

fn extend_keeps(c: &mut Complaints) {
    let folder = teams("extend-keeps", 2);
    edit(&folder.join("a/host1/compose.yml"), "apache/kafka", "corp/broker");
    edit(&folder.join("a/host2/compose.yml"), "    environment:\n", OLD_KEY);
    write(&folder, "a/kraftlint.toml", EXTEND);
    let plain = findings(&folder, &["--isolated"], "a/");

    for settings in [
        "select = ['KL2']",
        "deployment = 'prod'",
        "kafka-version = '4.0'",
        "strict = true",
        "exclude = ['/a/host2/']",
        "[severity]\nKL101 = 'info'",
        "[per-path-ignores]\n'/a/host2/' = ['KL101']",
        "[per-node-ignores]\n'/a/host2' = ['KL101']",
        "[images]\n'corp/broker' = 'apache'",
        POLICY,
    ] {
        write(&folder, "kraftlint.toml", settings);
        let wanted = findings(&folder, &["--config", "kraftlint.toml"], "a/");
        c.check(wanted != plain, || format!("{settings} changes nothing"));
        for args in [&[][..], &["a"]] {
            c.equal(&format!("{settings} with {args:?}"), &wanted, &findings(&folder, args, "a/"));
        }
    }

    write(&folder, "kraftlint.toml", "ignore = ['KL9999']\nexclude = ['/a/old/']");
    for args in [&[][..], &["a"]] {
        c.equal("an unknown rule", &1, &told(&folder, args).matches("KL902").count());
        c.lacks(&run::run(&folder, args).err, &["has no effect"]);
    }
}

fn extend_changes(c: &mut Complaints) {
    let folder = teams("extend-changes", 2);
    write(&folder, "kraftlint.toml", format!("ignore = ['KL101']\ndeployment = 'prod'\n{POLICY}"));
    let own = "extend-select = ['KL101']\nignore = ['many']\ndeployment = 'dev'";
    write(&folder, "a/kraftlint.toml", format!("{EXTEND}\n{own}"));
    c.equal("all is undone", &told(&folder, &["a", "--isolated"]), &told(&folder, &["a"]));

    for (file, why) in [
        ("gone.toml", "kraftlint.toml:1: cannot extend gone.toml: it does not exist"),
        ("b/host1/compose.yml", "it is not a .toml file"),
        ("a/kraftlint.toml", "it extends this file in turn"),
    ] {
        write(&folder, "kraftlint.toml", format!("extend = '{file}'"));
        refused(&run::run(&folder, &["a"]), why, c);
    }
}

fn init_extends(c: &mut Complaints) {
    let folder = teams("init-extends", 3);
    write(&folder, "kraftlint.toml", format!("deployment = 'prod'\n{POLICY}"));
    let before = told(&folder, &["a"]);
    c.has(&run::run(&folder.join("a"), &["init"]).err, &["It extends ../kraftlint.toml"]);
    c.equal("the findings", &before, &told(&folder, &["a"]));

    write(&folder, "b/kraftlint.toml", "");
    let replaces = "b/kraftlint.toml: settings, replacing those in kraftlint.toml";
    let shown = run::run(&folder, &["--show-files"]).err;
    c.has(
        &shown,
        &["kraftlint.toml: settings\n", "a/kraftlint.toml: settings, extending kraftlint.toml", replaces],
    );
    c.has(&run::run(&folder, &["--show-files", "b"]).err, &[replaces]);
}
