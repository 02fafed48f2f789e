//! How many nodes may fail, as `show` says it.

use kraftlint_checks::report::MayFail;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("tolerance::combined nodes need their quorum", combined),
        trial("tolerance::the controllers decide from 4.1 on", controllers_decide),
    ]
}

fn brokers_may_fail(files: &MemoryFiles, release: Option<&str>) -> MayFail {
    let settings = Settings {
        kafka_version: release.map(VersionSet::parse),
        detail: Detail::Settings,
        ..Settings::new()
    };
    let report = kraftlint::lint(files, &[".".to_owned()], &settings);
    report.clusters[0].tolerance.as_ref().unwrap().brokers_may_fail[0].clone()
}

fn combined(c: &mut Complaints) {
    for (nodes, may_fail) in [(2, 0), (3, 1), (5, 2)] {
        let voters: Vec<String> = (1..=nodes).map(|id| format!("{id}@k{id}.example.org:9093")).collect();
        let mut files = MemoryFiles::default();
        for id in 1..=nodes {
            let own = format!("process.roles=broker,controller\nnode.id={id}");
            files.insert(
                &format!("k{id}.properties"),
                format!("{own}\ncontroller.quorum.voters={}", voters.join(",")),
            );
        }
        c.equal(&format!("of {nodes} nodes"), &may_fail, &brokers_may_fail(&files, None).number);
    }
}

fn controllers_decide(c: &mut Complaints) {
    let mut files = MemoryFiles::default();
    let quorum = "controller.quorum.voters=9@c.example.org:9093";
    files.insert(
        "c.properties",
        format!("{quorum}\nprocess.roles=controller\nnode.id=9\nmin.insync.replicas=2"),
    );
    for id in 1..=3 {
        files.insert(&format!("b{id}.properties"), format!("{quorum}\nprocess.roles=broker\nnode.id={id}"));
    }
    for (release, number) in [("3.9", 2), ("4.1", 1)] {
        let expected = MayFail { what: "consumer groups".to_owned(), number };
        c.equal(release, &expected, &brokers_may_fail(&files, Some(release)));
    }
}
