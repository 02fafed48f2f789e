//! `kraftlint changes` accounts for all that reaches a node on a machine.

use std::fs;
use std::path::Path;

use super::{Test, git};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("changes on hosts: files on disk", on_disk),
    ("changes on hosts: Ansible", ansible),
    ("changes on hosts: cp-ansible", cp_ansible),
];

const NOTHING: &str = "Verdict: nothing to do\n";
const NO_RESTART: &str = "Verdict: no restart\n";
const ROLL: &str = "Verdict: rolling restart\n";
const NOT_UNDERSTOOD: &str = "Verdict: rolling restart, but needs review\n";

fn on_disk(c: &mut Complaints) {
    let mut plan = plans_for("hosts-with-logins", c);
    plan("kafka.service", "-Xmx2g", "-Xmx4g", &[ROLL, "KAFKA_HEAP_OPTS", "-Xmx4g"]);
    plan("limits.conf", "8G", "9G", &[ROLL, "Must restart: kafka1 (id 1)\n", "limits.conf:2"]);
    plan("default/kafka", "/var/log", "/srv/log", &[ROLL, "Must restart: kafka2 (id 2)\n"]);
    plan("start.sh", "200000", "300000", &[ROLL, "start.sh:3"]);
    plan("log4j2.yaml", "WARN", "INFO", &[ROLL, "log4j2.yaml:2"]);
    plan("node.pem", "first", "second", &[ROLL, "certs/node.pem"]);
    plan("kafka2/jaas.conf", "user_app", "user_new=\"hush-new\" user_app", &["kafka2/jaas.conf:5"]);
    plan("jaas.conf", "hush-peer", "hush-next", &["KL961"]);
    plan("kafka.service", "on-failure", "always", &[NO_RESTART]);
    plan("kafka.service", "ExecStart=", "ExecStartPre=/bin/rm -rf /var/lib/kafka\nExecStart=", &["KL974"]);
    plan("start.sh", "ulimit", "rm -rf /var/lib/kafka/*\nulimit", &["KL974"]);
    plan("start.sh", "ulimit", "rm -rf /var/log/kafka\nulimit", &[NOT_UNDERSTOOD]);

    plan("kafka.service", "Description=Kafka", "# ours\nDescription=Orders", &[NOTHING]);
    plan("default/kafka", "LOG_DIR", "# ours\nLOG_DIR", &[NOTHING]);
    plan("start.sh", "starting", "here we go", &[NOTHING]);
    plan("website.pem", "first", "second", &[NOTHING]);
}

fn ansible(c: &mut Complaints) {
    let mut plan = plans_for("ansible-with-logins", c);
    plan("main.yml", "heap: 2g", "heap: 4g", &[ROLL, "KAFKA_HEAP_OPTS", "-Xmx4g"]);
    plan("main.yml", "release: 17", "release: 21", &[ROLL, "task apt"]);
    plan("main.yml", "--fast", "--token hush", &[NOT_UNDERSTOOD, "task shell", "tasks/main.yml:13"]);
    plan("main.yml", "0640", "0600", &[ROLL, "tasks/main.yml:5"]);
    plan("main.yml", "'RACK'", "'ZONE'", &["rolling restart", "all/main.yml:6"]);
    plan("node.pem", "first", "second", &[ROLL, "/etc/pki/node.pem"]);
    plan("vault.yml", "3132", "3536", &["needs review", "encrypted variables"]);
    plan("main.yml", "hush-peer", "hush-next", &["KL961"]);
    plan("main.yml", "9092:9093", "9092:9094", &[NO_RESTART, "task ufw"]);
    plan("main.yml", "- ufw:", "- command: java -version\n- ufw:", &[NO_RESTART]);
    plan("main.yml", "- ufw:", "- file: path=/var/lib/kafka state=absent\n- ufw:", &["KL974"]);
    plan("main.yml", "- ufw:", "- file: {path: /tmp/kafka.tgz, state: absent}\n- ufw:", &[NOT_UNDERSTOOD]);
    plan("main.yml", "tune-disk --fast", "rm -rf /var/lib/kafka/*\n  changed_when: false", &["KL974"]);
    plan("unit.j2", "ExecStart=", "ExecStartPre=/bin/rm -rf /var/lib/kafka\nExecStart=", &["KL974"]);

    plan("main.yml", "time1", "time2", &[NOTHING]);
    plan("main.yml", "Write the settings", "Configure # ours", &[NOTHING]);
    plan("main.yml", "- shell:", "- debug: {msg: done}\n- ansible.builtin.shell:", &[NOTHING]);
    plan("unit.j2", "[Unit]", "# {{ ansible_managed }}\n[Unit]", &[NOTHING]);
    plan("jaas.conf.j2", "// {{ ansible_managed }}", "// ours", &[NOTHING]);
}

fn cp_ansible(c: &mut Complaints) {
    let mut plan = plans_for("cp-ansible-with-logins", c);
    plan("hosts.yml", "8.1.0", "8.1.1", &[ROLL, "8.1.0 -> 8.1.1"]);
    plan("hosts.yml", "-Xmx2g", "-Xmx4g", &[ROLL, "Must restart: kafka1", "hosts.yml:10"]);
    plan("node.key", "first", "second", &[ROLL, "certs/node.key"]);
    plan("hosts.yml", "hush-peer", "hush-next", &["KL961"]);

    plan("hosts.yml", "time1", "time2", &[NOTHING]);
    plan("hosts.yml", "workers", "others", &[NOTHING]);
}

/// Replaces a text in those files of a system whose paths have an ending, and looks for words in the plan.
fn plans_for(system: &str, c: &mut Complaints) -> impl FnMut(&str, &str, &str, &[&str]) {
    let original = case::root().join("testcases/systems").join(system);
    let folder = empty(&format!("changes-{system}"));
    // The repository around it ignores these files, and an inventory that git ignores is not read.
    git(&folder, &["init", "--quiet"]);
    copy(&original, &folder.join("before"), &|_, text| text);

    move |ending, old, new, words| {
        let edit =
            |file: &Path, text: String| if file.ends_with(ending) { text.replace(old, new) } else { text };
        copy(&original, &folder.join("after"), &edit);

        let plan = run::run(&folder, &["changes", "--before", "before", "after"]).out;
        c.equal("a password is printed", &false, &plan.contains("hush"));
        c.has(&format!("after an edit of {ending}:\n{plan}"), words);
    }
}

fn copy(from: &Path, to: &Path, edit: &dyn Fn(&Path, String) -> String) {
    if from.is_file() {
        return fs::write(to, edit(from, fs::read_to_string(from).unwrap())).unwrap();
    }
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().flatten() {
        copy(&entry.path(), &to.join(entry.file_name()), edit);
    }
}
