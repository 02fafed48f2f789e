//! Settings in `kraftlint.toml`, and `kraftlint init`, which writes it.

use std::fs;

use super::{Test, codes, edit, second_slip, told};
use crate::harness::scenarios::cli::cluster;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, json, refused};
use crate::harness::support::{Complaints, view};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("--strict", strict),
    ("--extend-select", extend_select),
    ("[severity]", severity),
    ("[per-path-ignores] and [per-node-ignores]", ignores),
    ("[images]", images),
    ("a rule that the settings invent", unknown_rule),
    ("two settings files", two_settings),
    ("init", init),
    ("a setting below a table", below_table),
    ("a comment in the style of another linter", malformed_comment),
];

fn strict(c: &mut Complaints) {
    let folder = cluster("strict", "correct");
    edit(&folder.join("host1/docker-compose.yml"), "apache/kafka", "corp/own");
    c.equal("exit code without", &0, &run::run(&folder, &[""; 0]).code);
    let ran = run::run(&folder, &["--strict", "--format", "json"]);
    c.equal("exit code with", &1, &ran.code);
    c.check(json(&ran).codes("error").contains("KL903"), || json(&ran).list());
    fs::write(folder.join("kraftlint.toml"), "strict = true\n").unwrap();
    c.equal("exit code with the key", &1, &run::run(&folder, &[""; 0]).code);
}

fn extend_select(c: &mut Complaints) {
    let folder = cluster("extend-select", "KL101");
    second_slip(&folder);
    let found = |settings: &str, args: &[&str]| {
        fs::write(folder.join("kraftlint.toml"), settings).unwrap();
        told(&folder, args).split(' ').map(str::to_owned).collect::<std::collections::BTreeSet<_>>()
    };
    let has = |set: &std::collections::BTreeSet<String>| ["KL101", "KL115"].map(|code| set.contains(code));
    c.equal(
        "more specific goes first",
        &[true, false],
        &has(&found("ignore = ['KL1']\nextend-select = ['KL101']", &[])),
    );
    c.equal(
        "on top of the settings",
        &[true, true],
        &has(&found("select = ['KL115']", &["--extend-select", "KL101"])),
    );
    c.equal("select starts anew", &[true, false], &has(&found("select = ['KL115']", &["--select", "KL101"])));
    refused(&run::run(&folder, &["--extend-select", "KLX"]), "there is no rule `KLX`", c);
}

fn severity(c: &mut Complaints) {
    let folder = cluster("severity", "KL101");
    fs::write(folder.join("kraftlint.toml"), "[severity]\nKL1 = 'warning'\nduplicate-node-id = 'info'\n")
        .unwrap();
    let ran = run::run(&folder, &["--format", "json"]);
    c.equal("exit code", &0, &ran.code);
    c.check(json(&ran).codes("info").contains("KL101"), || json(&ran).list());
    let before = run::run(&folder, &["--isolated", "--format", "json"]);
    let starts = |ran: &Ran| json(ran).0["clusters"].to_string().matches("\"starts\":true").count();
    c.equal("what starts is as before", &starts(&before), &starts(&ran));
}

fn ignores(c: &mut Complaints) {
    let folder = cluster("ignores", "KL101");
    for (settings, told_still) in [
        ("[per-path-ignores]\n'host2/' = ['KL101']\n", false),
        ("[per-path-ignores]\n'host2/' = ['KL130']\n", true),
        ("[per-path-ignores]\n'/docker-compose.yml' = ['KL1']\n", true),
        ("[per-path-ignores]\n'docker-compose.yml' = ['KL1']\n", false),
        ("[per-node-ignores]\n'host2' = ['duplicate-node-id']\n", false),
        ("[per-node-ignores]\n'**/host9/*' = ['duplicate-node-id']\n", true),
    ] {
        fs::write(folder.join("kraftlint.toml"), settings).unwrap();
        let found = told(&folder, &[]);
        c.check(found.contains("KL101") == told_still, || format!("{settings}: {found}"));
        // Paths are relative to the settings file.
        let below = told(&folder.join("host1"), &["..", "--select", "KL101"]);
        c.check(below.contains("KL101") == told_still, || format!("{settings}, from below: {below}"));
    }
    fs::write(folder.join("kraftlint.toml"), "[per-path-ignores]\n'!x' = ['KL1']\n").unwrap();
    refused(&run::run(&folder, &[""; 0]), "kraftlint.toml:2: `!x`", c);
}

fn images(c: &mut Complaints) {
    let folder = empty("images");
    let text = "services:\n  kafka:\n    image: hub.corp:5000/data/broker:3.9.1\n    environment:\n      KAFKA_CFG_NODE_ID: 1\n      KAFKA_CFG_PROCESS_ROLES: broker\n      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@c:9093\n";
    fs::write(folder.join("compose.yml"), text).unwrap();
    c.check(told(&folder, &[]).contains("KL903"), || told(&folder, &[]));
    fs::write(folder.join("kraftlint.toml"), "[images]\n'data/broker' = 'bitnami'\n").unwrap();
    let ran = run::run(&folder, &["--format", "json"]);
    let node = &json(&ran).0["clusters"][0]["nodes"][0];
    c.equal("image", &Some("bitnami"), &node["image"].as_str());
    c.equal("version", &Some("3.9.1"), &node["versions"][0].as_str());
    c.check(!codes(&ran).contains("KL903"), || json(&ran).list());
    fs::write(folder.join("kraftlint.toml"), "[images]\n'data/broker' = 'bitnamy'\n").unwrap();
    refused(&run::run(&folder, &[""; 0]), "kraftlint.toml:2: `bitnamy` must be one of apache", c);
}

fn unknown_rule(c: &mut Complaints) {
    let folder = cluster("unknown-rule", "correct");
    let settings = "ignore = ['KL101', 'duplicate-nod-id']\n[severity]\nKL9999 = 'error'\n";
    fs::write(folder.join("kraftlint.toml"), settings).unwrap();
    let ran = run::run(&folder, &["--format", "json"]);
    c.equal("exit code", &1, &ran.code);
    let view = json(&ran);
    let labels: Vec<&str> = view
        .diagnostics()
        .iter()
        .filter(|d| d["code"] == "KL902" && d["labels"][0]["file"] == "kraftlint.toml")
        .filter_map(|d| {
            let label = &d["labels"][0];
            settings.get(view::offset(&label["start"])..view::offset(&label["end"]))
        })
        .collect();
    c.equal("places", &vec!["duplicate-nod-id", "KL9999"], &labels);
    let full = run::run(&folder, &[""; 0]);
    c.has(&full.out, &["Did you mean duplicate-node-id?"]);
    // A pattern that matches no rule selects nothing, and is reported.
    fs::write(folder.join("kraftlint.toml"), "select = ['KL1o1']\n").unwrap();
    c.equal("a misspelt selection", &"KL902".to_owned(), &told(&folder, &[]));
}

fn two_settings(c: &mut Complaints) {
    let folder = cluster("two-settings", "KL101");
    fs::write(folder.join("host1/kraftlint.toml"), "").unwrap();
    fs::write(folder.join("host2/kraftlint.toml"), "fail-on = 'never'").unwrap();
    let all = ["host1", "host2", "host3"];
    c.equal("the first place is in host2", &0, &run::run(&folder, &all).code);
    fs::rename(folder.join("host2/kraftlint.toml"), folder.join("host3/kraftlint.toml")).unwrap();
    c.equal("the file of another place", &1, &run::run(&folder, &all).code);
    fs::rename(folder.join("host3/kraftlint.toml"), folder.join("host2/kraftlint.toml")).unwrap();
    c.equal("one of them", &0, &run::run(&folder, &["host2"]).code);
    c.equal(
        "named",
        &0,
        &run::run(&folder, &["host1", "host2", "host3", "--config", "host2/kraftlint.toml"]).code,
    );
    fs::remove_file(folder.join("host1/kraftlint.toml")).unwrap();
    fs::remove_file(folder.join("host2/kraftlint.toml")).unwrap();
    fs::write(folder.join("kraftlint.toml"), "fail-on = 'never'").unwrap();
    c.equal("one above all", &0, &run::run(&folder, &["host1", "host2", "host3"]).code);
}

fn init(c: &mut Complaints) {
    let folder = cluster("init", "KL101");
    edit(&folder.join("host1/docker-compose.yml"), "apache/kafka", "hub.corp:5000/data/broker");
    let before = run::run(&folder, &["--isolated", "--format", "json"]).out;
    let ran = run::run(&folder, &["init"]);
    c.equal("exit code", &0, &ran.code);
    let path = folder.join("kraftlint.toml");
    let text = fs::read_to_string(&path).unwrap();
    c.has(
        &text,
        &[
            "KL101",
            "\"hub.corp:5000/data/broker\"",
            "paths = [\"host1\", \"host2\", \"host3\"]",
            "kafka-version = \"3.9",
        ],
    );
    let after = run::run(&folder, &["--format", "json"]).out;
    let codes = |out: &str| out.matches("\"code\":").count();
    c.equal("nothing is set", &codes(&before), &codes(&after));
    // Every line can be enabled.
    let on: String = text
        .lines()
        .map(|l| match l.strip_prefix('#').filter(|rest| !rest.starts_with([' ', ':'])) {
            Some(setting) => format!("{setting}\n"),
            None => format!("{l}\n"),
        })
        .filter(|l| !l.starts_with("baseline"))
        .collect();
    fs::write(&path, &on).unwrap();
    let ran = run::run(&folder, &["--format", "json"]);
    c.check(ran.code == 0 || ran.code == 1, || format!("{}\n{on}", ran.err));
    let image = &json(&ran).0["clusters"][0]["nodes"][0]["image"];
    c.equal("the image is known now", &Some("apache"), &image.as_str());
    refused(&run::run(&folder, &["init"]), "already exists", c);
    c.equal("the file", &on, &fs::read_to_string(&path).unwrap());
    let nothing = empty("init-nothing");
    c.equal("exit code where nothing is", &0, &run::run(&nothing, &["init"]).code);
    c.equal("its settings hold", &3, &run::run(&nothing, &[""; 0]).code);
}

fn below_table(c: &mut Complaints) {
    let folder = cluster("below-table", "correct");
    let with = |settings: &str| {
        run::write(&folder, "kraftlint.toml", settings);
        run::run(&folder, &[""; 0])
    };
    for table in ["[severity]\nKL5 = 'info'", "[images]", "[per-path-ignores]", "[[cluster]]\npaths = ['.']"]
    {
        refused(
            &with(&format!("{table}\nbaseline = 'known.json'\n")),
            "Move `baseline` above the first table",
            c,
        );
        refused(&with(&format!("{table}\nstrict = true\n")), "Move `strict` above the first table", c);
    }
    c.has(
        &with("[per-path-ignores]\nignore = ['KL5']").err,
        &["note: ", "Move `ignore` above the first table"],
    );

    refused(&with("[severity]\nKL5 = 'low'"), "must be one of error", c);
    refused(
        &with("[[policy]]\nname = 'x'\nkey = 'acks'\nis = 1\ndeployment = 'live'"),
        "must be one of dev",
        c,
    );
}

fn malformed_comment(c: &mut Complaints) {
    let with = |slip: &str, comment: &str| {
        let folder = cluster("malformed-comment", slip);
        let file = folder.join("host2/docker-compose.yml");
        let text = fs::read_to_string(&file).unwrap();
        let line = text.lines().find(|line| line.contains("KAFKA_NODE_ID")).unwrap();
        edit(&file, line, &format!("{line} # {comment}"));
        run::run(&folder, &["--hints"])
    };
    for comment in [
        "kraftlint: ignore KL101 for now",
        "kraftlint: ignore [KL101]",
        "kraftlint: disable=KL101",
        "kraftlint disable=KL101",
        "kraftlint-disable-line KL101",
    ] {
        c.has(
            &with("KL101", comment).out,
            &["error[KL101]", "no effect; write", "[KL901]", "Write `ignore[KL101]`"],
        );
    }
    for comment in ["kraftlint ignores nothing", "kraftlint --ignore KL101", "kraftlint: ignore[KL101]"] {
        c.lacks(&with("KL101", comment).out, &["KL901"]);
    }

    let idle = with("correct", "kraftlint: noqa");
    c.has(&idle.out, &["Write `ignore[<rule>]`"]);
    c.equal("it fails nothing by itself", &0, &idle.code);
}
