//! Three property files with a slip or two, as a user meets them: fixes, selection, comments and baselines.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::run::{self, Ran};
use crate::harness::support::{Complaints, Test, scratch, trial};

const FIX: [&str; 2] = ["--fix", "--unsafe-fixes"];
const WRONG_NAME: (usize, &str, &str) = (3, "names=QUORUM", "names=INNER");

pub(super) fn trials() -> Vec<Trial> {
    let tests: [(&str, Test); 9] = [
        ("a copied file is repaired at once", copied_file),
        ("a second slip is a second finding", second_slip),
        ("notes follow the selection", selection),
        ("comments accept the whole slip", comments),
        ("baselines of release 2a02147", baselines),
        ("peers never decide", peers_never_decide),
        ("a disk outvotes the files", disk),
        ("a tie has no fix", tie),
        ("the summary only promises what works", promise),
    ];
    tests.into_iter().map(|(name, test)| trial(format!("slips::{name}"), test)).collect()
}

fn sound(number: usize) -> String {
    format!(
        "process.roles=broker,controller\nnode.id={number}\n\
         controller.quorum.voters=1@mq1:7093,2@mq2:7093,3@mq3:7093\nlisteners=INNER://:7092,QUORUM://:7093\n\
         advertised.listeners=INNER://mq{number}:7092\ninter.broker.listener.name=INNER\n\
         controller.listener.names=QUORUM\nlistener.security.protocol.map=INNER:PLAINTEXT,QUORUM:PLAINTEXT\n\
         log.dirs=/srv/kafka\nlog.retention.hours=24\nlog.cleanup.policy=delete\ndefault.replication.factor=3\n\
         min.insync.replicas=2\nmessage.max.bytes=900000\nssl.key.password=first-secret\n"
    )
}

struct Hosts(tempfile::TempDir);

impl Hosts {
    /// Each slip has the number of its host, the right text and the wrong one.
    fn with(slips: &[(usize, &str, &str)]) -> Hosts {
        let hosts = Hosts(scratch::new_folder());
        for number in 1..=3 {
            let own = slips.iter().filter(|(host, ..)| *host == number);
            let text = own.fold(sound(number), |text, (_, right, wrong)| text.replacen(right, wrong, 1));
            hosts.write(&format!("mq{number}/server.properties"), &text);
        }
        hosts.write("kraftlint.toml", "");
        hosts
    }

    fn write(&self, name: &str, text: &str) {
        run::write(self.0.path(), name, text);
    }

    fn run(&self, args: &[&str]) -> Ran {
        run::run(self.0.path(), args)
    }

    fn texts(&self) -> [String; 3] {
        [1, 2, 3].map(|at| {
            std::fs::read_to_string(self.0.path().join(format!("mq{at}/server.properties"))).unwrap()
        })
    }

    /// `KL216 mq3:7 +KL117` for each error and warning.
    fn findings(&self, args: &[&str]) -> String {
        let report: Value =
            serde_json::from_str(&self.run(&[&["--format", "json"], args].concat()).out).unwrap();
        let mut lines = Vec::new();
        for one in report["diagnostics"].as_array().unwrap().iter().filter(|one| one["severity"] != "info") {
            let (label, notes) = (&one["labels"][0], one["folded"].as_array().unwrap());
            let notes = Vec::from_iter(notes.iter().map(|code| format!(" +{code}"))).concat();
            lines.push(format!("{} {}:{}{notes}", one["code"], label["file"], label["line"]));
        }
        lines.join(", ").replace('"', "").replace("/server.properties", "")
    }

    fn finds(&self, args: &[&str], expected: &str, complaints: &mut Complaints) {
        complaints.equal(&format!("with {args:?}"), &expected, &self.findings(args).as_str());
    }

    fn is_restored(&self, args: &[&str], complaints: &mut Complaints) {
        self.run(&[&FIX, args].concat());
        complaints.equal("the fixed files", &[1, 2, 3].map(sound), &self.texts());
    }

    fn has_no_fix(&self, complaints: &mut Complaints) {
        let before = self.texts();
        complaints.lacks(&self.run(&[]).err, &["--fix"]);
        self.run(&FIX);
        complaints.equal("the files", &before, &self.texts());
    }
}

fn copied_file(complaints: &mut Complaints) {
    let hosts = Hosts::with(&[(2, &sound(2), &sound(1)), (3, &sound(3), &sound(1))]);
    let ran = hosts.run(&[]);
    complaints.has(&ran.out, &["node.id=2", "INNER://mq2:7092", "node.id=3", "INNER://mq3:7092"]);
    complaints.has(&ran.err, &["1 unsafe fix is available"]);
    hosts.is_restored(&[], complaints);
}

fn second_slip(complaints: &mut Complaints) {
    for (id, rule) in [("id=30", "KL114"), ("id=1", "KL101")] {
        let hosts = Hosts::with(&[(1, "://:7093", "://:7039"), (3, "id=3", id)]);
        hosts.finds(&[], &format!("KL117 mq1:4, {rule} mq3:2"), complaints);
        hosts.is_restored(&[], complaints);
    }
}

fn selection(complaints: &mut Complaints) {
    let hosts = Hosts::with(&[WRONG_NAME]);
    hosts.finds(&[], "KL216 mq3:7 +KL117 +KL235", complaints);
    hosts.finds(&["--select", "KL117,KL235"], "KL117 mq3:7 +KL235", complaints);
    hosts.is_restored(&["--select", "KL235"], complaints);

    let hosts = Hosts::with(&[(2, "id=2", "id=8"), (3, "id=3", "id=8")]);
    hosts.finds(&[], "KL101 mq2:2", complaints);
    hosts.finds(&["--select", "KL114"], "KL114 mq2:2, KL114 mq3:2", complaints);

    // The same holds without an outlier.
    let hosts = Hosts::with(&[(2, "broker,controller", "broker,controller # both")]);
    complaints.lacks(&hosts.findings(&[]), &["KL105"]);
    complaints.has(&hosts.findings(&["--ignore", "KL006"]), &["KL105"]);
}

fn comments(complaints: &mut Complaints) {
    // These are the lines that the rules mark by themselves.
    for (rule, line) in
        [("KL216", "inter.broker"), ("KL117", "controller.quorum"), ("KL235", "controller.list")]
    {
        let hosts = Hosts::with(&[WRONG_NAME, (3, line, &format!("# kraftlint: ignore[{rule}]\n{line}"))]);
        let ran = hosts.run(&["--hints"]);
        complaints.equal(rule, &0, &ran.code);
        complaints.lacks(&ran.out, &["KL901"]);
    }

    // To accept a warning accepts no error.
    let hosts = Hosts::with(&[
        (3, "2@mq2", "2@mq1"),
        (3, "controller.quorum", "# kraftlint: ignore[KL116]\ncontroller.quorum"),
    ]);
    hosts.finds(&[], "", complaints);
    let hosts = Hosts::with(&[
        (3, "2@mq2", "2@0.0.0.0"),
        (3, "controller.quorum", "# kraftlint: ignore[KL116]\ncontroller.quorum"),
    ]);
    hosts.finds(&["--kafka-version", "4.1"], "KL113 mq3:4", complaints);

    let hosts = Hosts::with(&[WRONG_NAME]);
    hosts.write("kraftlint.toml", "[per-path-ignores]\n\"mq1/*\" = [\"KL\"]\n");
    complaints.has(&hosts.findings(&[]), &["KL216 mq3:7"]);
    hosts.write("kraftlint.toml", "[per-path-ignores]\n\"mq3/*\" = [\"KL216\"]\n");
    hosts.finds(&[], "", complaints);
}

fn baselines(complaints: &mut Complaints) {
    let entries = include_str!("baseline-2a02147.json");
    for slip in [WRONG_NAME, (2, "id=2", "id=20"), (1, "://:7093", "://:7039")] {
        let hosts = Hosts::with(&[slip]);
        hosts.write("known.json", entries);
        complaints.equal("without the baseline", &1, &hosts.run(&[]).code);
        hosts.finds(&["--baseline", "known.json"], "", complaints);

        hosts.run(&["baseline", "prune", "--baseline", "known.json"]);
        hosts.finds(&["--baseline", "known.json"], "", complaints);
    }
}

/// The node has a slip too, so that the outliers are worked out.
fn peers_never_decide(complaints: &mut Complaints) {
    for (usual, own) in [
        ("/srv/kafka", "/mnt/kafka"),
        ("hours=24", "hours=720"),
        ("policy=delete", "policy=compact"),
        ("factor=3", "factor=2"),
        ("bytes=900000", "bytes=1000000"),
        ("QUORUM:PLAINTEXT", "QUORUM:SSL"),
        ("INNER://:", "SSL://:"),
        ("first-secret", "other-secret"),
    ] {
        let hosts = Hosts::with(&[(3, usual, own), (3, "id=3", "id=2")]);
        hosts.run(&FIX);
        complaints.has(&hosts.texts()[2], &[own, "node.id=3"]);
    }
}

fn disk(complaints: &mut Complaints) {
    let meta = |id| format!("version=1\nnode.id={id}\ncluster.id=Zk3vR8nQTe2yLw5uHb7JcA\n");
    let hosts = Hosts::with(&[(3, "id=3", "id=9")]);
    hosts.write("mq3/meta.properties", &meta(9));
    complaints.lacks(&hosts.run(&[]).out, &["node.id=3"]);
    hosts.has_no_fix(complaints);

    hosts.write("mq3/meta.properties", &meta(3));
    hosts.finds(&[], "KL114 mq3:2 +KL134", complaints);
    hosts.is_restored(&[], complaints);
}

fn tie(complaints: &mut Complaints) {
    let in_all_lists = |right, wrong| Vec::from([1, 2, 3].map(|host| (host, right, wrong)));
    let swapped_ids = vec![(2, "id=2", "id=3"), (3, "id=3", "id=2")];
    for slips in [swapped_ids, in_all_lists("mq3:7093", "mq3:7039"), in_all_lists("3@", "4@")] {
        let hosts = Hosts::with(&slips);
        complaints.equal("exit code", &1, &hosts.run(&[]).code);
        hosts.has_no_fix(complaints);
    }
}

/// With its own id, the node would be a second broker at an address that no file tells apart.
fn promise(complaints: &mut Complaints) {
    let hosts = Hosts::with(&[
        (2, "//mq2", "//10.0.0.2"),
        (3, "//mq3", "//10.0.0.2"),
        (3, "id=3", "id=2"),
        (1, "//mq1", "//10.0.0.1"),
    ]);
    let help = Vec::from_iter(hosts.run(&[]).out.split_whitespace()).join(" ");
    complaints.has(&help, &["This change alone is not enough. Before you deploy it, also correct KL"]);
    complaints.has(&hosts.run(&FIX).err, &["Skipped the fix for KL101"]);
    hosts.has_no_fix(complaints);
}
