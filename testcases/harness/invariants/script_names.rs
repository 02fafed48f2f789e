//! A fault in a script is found whatever the script and its folder are called, and however many nodes run it.

use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, trial};

const FAULTS: [(&str, &str); 2] = [
    ("KL133", "kafka-storage.sh format -t $(kafka-storage.sh random-uuid) -c /etc/kafka/server.properties"),
    ("KL240", "ufw default deny incoming\nufw allow 9092/tcp\nufw enable"),
];
const FOLDERS: [&str; 7] = ["", "scripts/", "hack/", "werkzeug/linux/", "ubuntu22/", "dev/", "old/"];
const NAMES: [&str; 7] =
    ["setup.sh", "bootstrap.sh", "join.bash", "prepare", "01-ec2.sh", "step2.sh", "kafka-3.9.1.sh"];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("script_names::any name", |complaints| {
            for folder in FOLDERS {
                NAMES.iter().for_each(|name| finds_faults(&[folder, name].concat(), 3, complaints));
            }
        }),
        trial("script_names::many nodes", |complaints| finds_faults("setup.sh", 130, complaints)),
    ]
}

fn finds_faults(script: &str, nodes: usize, complaints: &mut Complaints) {
    let mut files = MemoryFiles::default();
    (1..=nodes).for_each(|id| files.insert(&format!("elm{id}/server.properties"), node(id)));

    for (code, commands) in FAULTS {
        files.insert(script, format!("#!/usr/bin/env bash\n{commands}\n"));
        let (report, _) = kraftlint_engine::lint(&files, &[".".to_owned()], &Settings::default());
        let faults = report.diagnostics.iter().filter(|found| found.severity > Severity::Info);
        complaints.equal(script, &vec![code], &faults.map(|found| found.code.id()).collect());
    }
}

fn node(id: usize) -> String {
    let (role, listener) = if id <= 3 { (",controller", ",CONTROLLER://:9093") } else { ("", "") };
    format!(
        "node.id={id}\nprocess.roles=broker{role}\nlisteners=PLAINTEXT://10.4.0.{id}:9092{listener}\n\
         controller.quorum.voters=1@10.4.0.1:9093,2@10.4.0.2:9093,3@10.4.0.3:9093\n\
         controller.listener.names=CONTROLLER\nlog.dirs=/srv/kafka\n"
    )
}
