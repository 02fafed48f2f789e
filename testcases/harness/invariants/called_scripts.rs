//! A fault in a script is found however that script is called.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, child, needs, run, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");

/// `@` is the script.
const CALLS: [&str; 17] = [
    "@",
    ". @",
    "source @",
    "sh @",
    "dash @",
    "/bin/bash @ --all",
    "bash -e @",
    "bash -x -- @",
    "bash -euo pipefail @",
    "bash -O extglob +x @",
    "bash --noprofile --rcfile /dev/null @",
    "bash -c @",
    "bash < @",
    "bash -s all < @",
    "sudo @",
    "sudo -u root bash @",
    "timeout 60 env A=1 bash -e @",
];

const NO_CALLS: [&str; 3] = ["bash -n @", "cat @", "bash -c true @"];

pub(super) fn trials() -> Vec<Trial> {
    let all = CALLS.map(|call| (call, true)).into_iter().chain(NO_CALLS.map(|call| (call, false)));
    all.map(|(call, runs)| trial(format!("called_scripts::{call}"), move |c| check(call, runs, c))).collect()
}

fn check(call: &str, runs: bool, c: &mut Complaints) {
    if call.starts_with("bash") {
        c.equal("bash runs it", &runs, &runs_in_bash(call));
    }
    c.equal("KL974", &runs, &with_new_removal(call).contains("[KL974]"));
    c.equal("KL133", &runs, &with_drawn_ids(call).contains("error[KL133]"));
}

fn runs_in_bash(call: &str) -> bool {
    needs::bash();
    needs::programs_in_scratch();
    let folder = scratch::new_folder();
    let script = format!("echo 'echo ran' > a.sh; chmod +x a.sh; {}", call.replace('@', "./a.sh"));
    child::command("bash").current_dir(&folder).args(["-c", &script]).output().unwrap().stdout == b"ran\n"
}

fn with_new_removal(call: &str) -> String {
    let folder = scratch::new_folder();
    for (side, option) in [("before", ""), ("after", "-v")] {
        let side = folder.path().join(side);
        run::write(&side, "compose.yml", COMPOSE);
        run::write(&side, "stop.sh", format!("docker compose down {option}\n"));
        run::write(&side, "deploy.sh", format!("{}\ndocker compose up -d\n", call.replace('@', "./stop.sh")));
    }
    run::run(folder.path(), &["changes", "--before", "before", "after"]).out
}

fn with_drawn_ids(call: &str) -> String {
    let folder = scratch::new_folder();
    let (mut compose, call) = ("services:\n".to_owned(), call.replace('@', "/start.sh"));
    for id in 1..=3 {
        compose += &format!(
            "  k{id}:\n    image: apache/kafka:4.1.0\n    command: [bash, -c, '{call}']\n    \
             volumes: ['./start.sh:/start.sh', './k{id}.properties:/k.properties']\n"
        );
        let server = format!(
            "process.roles=broker,controller\nnode.id={id}\ncontroller.listener.names=C\n\
             controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\nlisteners=PLAINTEXT://k{id}:9092,C://:9093\n"
        );
        run::write(folder.path(), format!("k{id}.properties"), server);
    }
    let start = "#!/bin/bash\n/opt/kafka/bin/kafka-storage.sh format -c /k.properties \
                 -t $(/opt/kafka/bin/kafka-storage.sh random-uuid)\n/opt/kafka/bin/kafka-server-start.sh /k.properties\n";
    run::write(folder.path(), "compose.yml", compose);
    run::write(folder.path(), "start.sh", start);
    run::run(folder.path(), &["--format=concise", "--select=KL133"]).out
}
