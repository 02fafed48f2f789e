//! Comments that ignore a finding, in all languages.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use kraftlint_checks::diagnostic::{Code, Diagnostic};
use kraftlint_reading::comments::directive::signs_for_new_comment;
use kraftlint_reading::source::path;
use libtest_mimic::Trial;

use super::{Test, commit, edit, told};
use crate::harness::support::folders::{self, empty};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, run, trial};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("comments are written in the language of their file", written),
    ("comments are not written into a value, or at the broker", not_written),
    ("comments are read in several forms", read),
    ("comments work for a whole file, below a shebang and in JAAS", special_places),
    ("comments at the broker, or for another run, stay as they are", stored),
    ("comments at the broker do not hide a later producer from a comparison", later_producer),
    ("comments at the broker still hide a producer that has changed or moved", same_producer),
];

const BROKER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@bus:9093\n\
                      controller.listener.names=C\nlisteners=PLAINTEXT://bus:9092,C://bus:9093\n\
                      message.max.bytes=3000000\n";

// `@` is the place of the comment.
const PYTHON: &str =
    "import kafka\n@kafka.KafkaProducer(bootstrap_servers='bus:9092', max_request_size=7000000)\n";
const JAVA: &str = "// K\u{f6}ln\nimport org.apache.kafka.clients.producer.*;\n\
                    p.put(\"bootstrap.servers\", \"bus:9092\");\n\
                    @p.put(\"max.request.size\", 7000000);\n";
const SQL: &str = "CREATE TABLE t WITH ('connector' = 'kafka',\n\
                   'properties.bootstrap.servers' = 'bus:9092',\n\
                   @'properties.max.request.size' = '7000000');\n";
const XML: &str = "<producer>\n<entry key=\"bootstrap.servers\" value=\"bus:9092\"/>\n\
                   @<entry key=\"max.request.size\" value=\"7000000\"/>\n</producer>\n";
const TOML: &str = "[kafka.producer]\nbootstrap_servers = \"bus:9092\"\n@max_request_size = 7000000\n";
const JSON: &str = "{\n\"bootstrap.servers\": \"bus:9092\",\n\"max.request.size\": 7000000\n}\n";
const COMMAND: &str = "services:\n  feed:\n    image: acme/feed\n    command:\n    \
                       - sh\n    - -c\n    - |\n      cd /\n\
                       @      kafka-console-producer.sh --bootstrap-server bus:9092 --topic a \
                       --producer-property max.request.size=7000000\n";

const RULES: [&str; 2] = ["--select", "KL401,KL901"];
const ADD: [&str; 3] = ["--select", "KL401,KL901", "--add-ignore=small"];

fn beside_broker(test: &str, name: &str, text: &str) -> PathBuf {
    let folder = empty(&format!("comments-{test}"));
    // The repository around it ignores these files.
    super::git(&folder, &["init", "--quiet"]);
    run::write(&folder, "server.properties", BROKER);
    run::write(&folder, name, text.replace('@', ""));
    folder
}

fn written(c: &mut Complaints) {
    for (name, text, open, close) in [
        ("feed.py", PYTHON, "#", ""),
        ("Feed.java", JAVA, "//", ""),
        ("feed.sql", SQL, "--", ""),
        ("producer.xml", XML, "<!--", " -->"),
        ("feed.toml", TOML, "#", ""),
    ] {
        let folder = beside_broker("written", name, text);
        c.equal(name, &"", &told(&folder, &ADD).as_str());
        let expected = text.replace('@', &format!("{open} kraftlint: ignore[KL401] small{close}\n"));
        c.equal(name, &expected, &fs::read_to_string(folder.join(name)).unwrap());

        run::write(&folder, "producer.properties", "bootstrap.servers=bus:9092\nmax.request.size=8000000\n");
        c.equal("a later client", &"KL401", &told(&folder, &RULES).as_str());
    }
}

fn not_written(c: &mut Complaints) {
    for (name, text) in [
        ("producer.json", JSON.to_owned()),
        ("feed.py", format!("import kafka\nproducer = json.loads(\"\"\"{JSON}\"\"\")\n")),
        ("feed.py", PYTHON.replace('@', "producer = \\\n    ")),
        ("feed.rb", format!("require 'kafka'\nproducer = <<~TEXT\n{JSON}TEXT\n")),
        ("producer.xml", XML.replace("@<entry ", "<entry\n")),
        ("compose.yml", COMMAND.replace('@', "")),
    ] {
        let folder = beside_broker("not-written", name, &text);
        c.equal(&text, &"KL401", &told(&folder, &ADD).as_str());
        for (name, text) in [(name, text.as_str()), ("server.properties", BROKER)] {
            c.equal(name, &text, &fs::read_to_string(folder.join(name)).unwrap().as_str());
        }
    }
}

fn read(c: &mut Complaints) {
    for (name, text, expected) in [
        ("Feed.java", JAVA.replace('@', "// IGNORE\n// since May\n"), ""),
        ("Feed.java", JAVA.replace('@', "/* IGNORE */\n"), ""),
        ("Feed.java", JAVA.replace("0000);", "0000); // IGNORE"), ""),
        ("Feed.java", JAVA.replace("0000);", "0000); log(\"// IGNORE\");"), "KL401"),
        ("Feed.java", JAVA.replace('@', "// IGNORE\nflush();\n"), "KL901 KL401"),
        ("feed.py", PYTHON.replace('@', "# IGNORE\n").replace("7000000", "2000000"), "KL901"),
        ("compose.yml", COMMAND.replace('@', "      # IGNORE\n"), ""),
    ] {
        let folder = beside_broker("read", name, &text.replace("IGNORE", "kraftlint: ignore[KL401]"));
        c.equal(&text, &expected, &told(&folder, &RULES).as_str());
    }
}

fn special_places(c: &mut Complaints) {
    for (case, file, start) in [
        ("KL001/utf16-properties", "server.properties", ""),
        ("KL012/comment-does-not-continue", "server.properties", "process.roles"),
        ("KL134/no-cluster-id", "srv/data/meta.properties", "# kraftlint"),
        ("KL860/misspelt-module", "jaas.conf", "KafkaServer {\n  // kraftlint"),
    ] {
        let (rule, name) = case.split_once('/').unwrap();
        let path = format!("testcases/rules/{rule}-{}/{name}", Code::matching(rule)[0].name());
        let folder = folders::copy("comments-in-case", &path);

        c.equal(case, &"", &told(&folder, &["--select", rule, "--add-ignore=known"]).as_str());
        c.check(fs::read(folder.join(file)).unwrap().starts_with(start.as_bytes()), || case.to_owned());
    }

    let script = "#!/bin/sh\r\nkafka-server-start.sh server.properties\r\n";
    let folder = beside_broker("special", "start.sh", script);
    c.equal("left", &"", &told(&folder, &["--add-ignore=known"]).as_str());
    c.has(&fs::read_to_string(folder.join("start.sh")).unwrap(), &["#!/bin/sh\r\n# kraftlint"]);
}

fn stored(c: &mut Complaints) {
    let folder = beside_broker("stored", "feed.py", PYTHON);
    run::write(
        &folder,
        "server.properties",
        BROKER.replace("message.", "# kraftlint: ignore[KL401]\nmessage."),
    );
    run::write(&folder, "chart/values.yaml", "# kraftlint: ignore[KL401] for --render\nkafka: {size: 9}\n");
    c.equal("found", &"", &told(&folder, &RULES).as_str());
}

/// A commit with one producer, whose finding a comment at the broker ignores.
fn ignored_at_broker(test: &str) -> PathBuf {
    let folder = beside_broker(test, "feed/out.py", PYTHON);
    edit(&folder.join("server.properties"), "message.", "# kraftlint: ignore[KL401] small\nmessage.");
    commit(&folder);
    folder
}

fn later_producer(c: &mut Complaints) {
    let before = ignored_at_broker("later-before");
    let folder = ignored_at_broker("later");
    run::write(&folder, "bills/out.py", PYTHON.replace('@', ""));
    c.equal("plain run", &"", &told(&folder, &RULES).as_str());
    for comparison in [["--since", "HEAD"], ["--before", before.to_str().unwrap()]] {
        let found = run::run(&folder, &[RULES, comparison].concat()).out;
        c.has(&found, &["bills/out.py", "KL401"]);
        c.lacks(&found, &["feed/out.py", "KL901"]);
    }
    c.equal("changes", &1, &run::run(&folder, &["changes"]).code);

    run::write(&folder, "bills/out.py", PYTHON.replace('@', "# kraftlint: ignore[KL401] small too\n"));
    c.equal("accepted", &0, &run::run(&folder, &["--since", "HEAD"]).code);
}

fn same_producer(c: &mut Complaints) {
    let folder = ignored_at_broker("same");
    edit(&folder.join("feed/out.py"), "7000000", "6000000");
    c.equal("changed", &0, &run::run(&folder, &["--since", "HEAD"]).code);
    commit(&folder);
    fs::rename(folder.join("feed"), folder.join("import")).unwrap();
    c.equal("moved", &0, &run::run(&folder, &["--since", "HEAD"]).code);
}

/// For each extension of a file that has findings in any case, a comment above one of them ignores it.
pub(super) fn in_each_kind_of_file(subjects: &[Subject]) -> Trial {
    let subjects = subjects.to_vec();
    trial("adoption::comments work in each kind of file", move |c| {
        let mut failures: BTreeMap<&str, Option<&str>> = BTreeMap::new();
        for subject in &subjects {
            let report = subject.report();
            for finding in report.diagnostics.iter().filter(|d| !matches!(d.code, Code::KL901 | Code::KL902))
            {
                let name = path::file_name(report.sources.name(finding.primary.span.file));
                let kind = name.rsplit('.').next().unwrap();
                if failures.get(kind) != Some(&None)
                    && let Some(works) = is_ignored_by_comment(subject, finding)
                {
                    failures.insert(kind, (!works).then_some(&subject.name));
                }
            }
        }

        c.check(failures.len() > 20, || format!("too few kinds: {failures:?}"));
        failures.retain(|_, case| case.is_some());
        c.check(failures.is_empty(), || format!("no comment works in these: {failures:?}"));
    })
}

/// `None` if its file has no comments, or no text.
fn is_ignored_by_comment(subject: &Subject, finding: &Diagnostic) -> Option<bool> {
    let (report, place) = (subject.report(), finding.primary.span);
    let file = report.sources.file(place.file);
    let comment =
        signs_for_new_comment(file)?.format_comment(&format!("kraftlint: ignore[{}] why", finding.rule()))?;

    let mut text = String::from_utf8(file.bytes().to_vec()).ok().filter(|text| !text.is_empty())?;
    text.insert_str(file.lines()[file.line_of(place.start)] as usize, &format!("{comment}\n"));
    let mut files = (*subject.files).clone();
    files.insert(file.name(), text);
    Some(subject.lint_files(&files).suppressed.by_comments > report.suppressed.by_comments)
}
