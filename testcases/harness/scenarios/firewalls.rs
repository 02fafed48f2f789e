//! What commands and tasks do to the controller port. `firewalls.txt` has the cases.
//!
//! Each line is `ANSWER STEP ; STEP …`. A step is a command, or a task in braces. A line with only commands is tried both as a script
//! and as a playbook. The voters are 10.6.0.1 to 10.6.0.3, and a broker is 10.6.0.4.

use kraftlint_checks::report::{FoundingCheck, Status};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, case, trial};

pub(super) fn trials() -> Vec<Trial> {
    let lines = include_str!("firewalls.txt").lines().filter(|line| !line.starts_with('#'));
    let cases = lines.filter_map(|line| line.split_once(' '));
    cases
        .map(|(answer, steps)| {
            trial(format!("firewalls::{}", steps.trim()), move |c| try_both(answer, steps, c))
        })
        .collect()
}

fn try_both(expected: &str, steps: &str, c: &mut Complaints) {
    let steps = Vec::from_iter(steps.trim().split(" ; "));
    c.equal("in a playbook", &expected, &answer(&playbook(&steps)));
    if !steps.iter().any(|step| step.starts_with('{')) {
        c.equal("in a script", &expected, &answer(&script(&steps)));
    }
}

fn server(id: usize) -> String {
    let (role, listener) =
        if id < 4 { ("controller", "QUORUM://:9093") } else { ("broker", "DATA://10.6.0.4:9092") };
    format!(
        "node.id={id}\nprocess.roles={role}\nlisteners={listener}\ncontroller.listener.names=QUORUM\n\
         controller.quorum.voters=1@10.6.0.1:9093,2@10.6.0.2:9093,3@10.6.0.3:9093\n\
         inter.broker.listener.name=DATA\nlistener.security.protocol.map=QUORUM:PLAINTEXT,DATA:PLAINTEXT\n"
    )
}

fn script(steps: &[&str]) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    for id in 1..=4 {
        files.insert(&format!("vm{id}/server.properties"), server(id));
    }
    files.insert("setup.sh", format!("#!/bin/bash\n{}\nsystemctl start kafka\n", steps.join("\n")));
    files
}

fn playbook(steps: &[&str]) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    for id in 1..=4 {
        files.insert(&format!("templates/vm{id}.properties.j2"), server(id));
    }
    files.insert("hosts.ini", "[kafka]\nvm[1:4]\n");

    let mut play = "- hosts: kafka
  handlers:
    - {name: reload, command: firewall-cmd --reload}
    - {name: enable, ufw: {state: enabled}}
  tasks:
    - template: {src: '{{ inventory_hostname }}.properties.j2', dest: /etc/kafka/server.properties}
"
    .to_owned();
    for step in steps {
        let module = if step.starts_with('{') { "" } else { "shell: " };
        play += &format!("    - {module}{step}\n");
    }
    files.insert("site.yml", play);
    files
}

fn answer(files: &MemoryFiles) -> &'static str {
    let (settings, roots) = case::settings(&[]);
    let (report, _) = kraftlint_engine::lint(files, &roots, &settings);
    let mut answers = report.clusters.iter().flat_map(|cluster| &cluster.answers);
    match answers.find(|answer| answer.check == FoundingCheck::ControllerPort).map(|answer| answer.status) {
        Some(Status::Holds) => "holds",
        Some(Status::Broken) => "broken",
        Some(Status::Unknown) => "unknown",
        _ => "none",
    }
}
