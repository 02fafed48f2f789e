//! Upgrades and downgrades of Kafka, in the hooks and beside `kafka-version`.

use std::fs;
use std::path::Path;

use super::hooks::{CHANGES, CHECK, exit_codes, run_hook, three_hosts};
use super::{Test, commit, edit, git, sound_repository, told};
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("releases: an upgrade goes host by host", host_by_host),
    ("releases: a mix is a fault without formatted disks", new_mix),
    ("releases: kafka-version hides no downgrade", downgrade),
    ("releases: kafka-version hides no upgrade", upgrade),
    ("releases: kafka-version still counts for other clusters", other_cluster),
    ("releases: own tags, or a new kafka-version alone, are uncertain", uncertain),
    ("releases: init offers no release if there are several", init),
];

fn edit_hosts(folder: &Path, hosts: &[usize], old: &str, new: &str) {
    hosts.iter().for_each(|host| edit(&folder.join(format!("vm{host}/compose.yml")), old, new));
}

fn set_release(folder: &Path, release: &str) {
    run::write(folder, "kraftlint.toml", format!("kafka-version = '{release}'\n"));
}

fn host_by_host(c: &mut Complaints) {
    let folder = three_hosts("releases-hosts");
    for host in 1..=3 {
        edit_hosts(&folder, &[host], "3.9.0", "4.0.0");
        c.equal("the next host", &[0, 0], &exit_codes(&folder));
        c.has(&run_hook(&folder, CHANGES).out, &["Verdict: rolling restart\n"]);
        let plan = run::run(&folder, &["changes"]).out;
        c.equal("it is time to finalize", &(host == 3), &plan.contains("finalize"));
        commit(&folder);
        c.equal("another commit meanwhile", &[0, 0], &exit_codes(&folder));
    }
}

fn new_mix(c: &mut Complaints) {
    let folder = three_hosts("releases-mix");
    edit_hosts(&folder, &[1], "3.9.0", "3.8.0");
    c.has(&run_hook(&folder, CHECK).out, &["warning[KL508]"]);

    edit_hosts(&folder, &[1], "3.8.0", "3.9.0");
    edit_hosts(&folder, &[1, 2, 3], "LOG_DIRS: /var/lib/kafka/data", "LOG_DIRS: /tmp/data");
    commit(&folder);
    edit_hosts(&folder, &[1], "3.9.0", "4.0.0");
    c.has(&run_hook(&folder, CHECK).out, &["warning[KL508]"]);

    edit_hosts(&folder, &[1, 2, 3], "LOG_DIRS: /tmp/data", "LOG_DIRS: /var/lib/kafka/data");
    git(&folder, &["checkout", "--quiet", "--orphan", "new"]);
    c.has(&run_hook(&folder, CHECK).out, &["warning[KL508]"]);
}

fn downgrade(c: &mut Complaints) {
    let folder = three_hosts("releases-downgrade");
    set_release(&folder, "3.9.0");
    commit(&folder);
    edit_hosts(&folder, &[1, 2, 3], "3.9.0", "3.7.0");
    for release in ["3.9.0", "3.7.0", "3.7..3.9", "4.1"] {
        set_release(&folder, release);
        c.has(&run_hook(&folder, CHANGES).out, &["[KL960]", "Verdict: manual steps first\n"]);
        c.has(&told(&folder, &["--since", "HEAD", "--kafka-version", release]), &["KL960"]);
    }
}

fn upgrade(c: &mut Complaints) {
    let folder = three_hosts("releases-upgrade");
    edit_hosts(&folder, &[1, 2, 3], "3.9.0", "4.0.0");
    let without = run::run(&folder, &["changes"]).out;
    c.has(&without, &["New defaults", "finalize"]);
    set_release(&folder, "3.9");
    c.has(&run::run(&folder, &["changes"]).out, &[&without, "kafka-version"]);
}

fn other_cluster(c: &mut Complaints) {
    let folder = three_hosts("releases-other");
    set_release(&folder, "4.0");
    edit_hosts(&folder, &[1, 2, 3], "3.9.0", "4.0.0");
    run::write(
        &folder,
        "other/server.properties",
        format!("{}log.message.format.version=3.0\n", super::SOUND_NODE),
    );
    c.has(&told(&folder, &["--since", "HEAD"]), &["KL502"]);
}

fn uncertain(c: &mut Complaints) {
    let strict = |folder: &Path| run::run(folder, &["changes", "--strict", "--ignore", "KL903"]);
    let folder = sound_repository("releases-setting", &["bus"]);
    set_release(&folder, "3.9");
    c.equal("a new setting", &0, &strict(&folder).code);
    commit(&folder);
    set_release(&folder, "3.9.1");
    c.equal("a narrower one", &0, &strict(&folder).code);
    set_release(&folder, "3.7");
    c.equal("a lower one", &1, &strict(&folder).code);
    c.has(&strict(&folder).out, &["kafka-version changes", "Verdict: needs review"]);

    let folder = three_hosts("releases-own-tags");
    run::write(&folder, "kraftlint.toml", "kafka-version = '4.1'\n[images]\n'acme/kafka' = 'apache'\n");
    edit_hosts(&folder, &[1, 2, 3], "apache/kafka", "acme/kafka");
    commit(&folder);
    edit_hosts(&folder, &[1, 2, 3], "3.9.0", "3.8.0");
    c.has(&strict(&folder).out, &["an image tag changes", "needs review"]);
}

fn init(c: &mut Complaints) {
    for (release, is_offered) in [("3.9.0", true), ("3.8.0", false)] {
        let folder = three_hosts("releases-init");
        edit_hosts(&folder, &[1], "3.9.0", release);
        run::run(&folder, &["init"]);
        let written = fs::read_to_string(folder.join("kraftlint.toml")).unwrap();
        c.equal(release, &is_offered, &written.contains("#kafka-version"));
    }
}
