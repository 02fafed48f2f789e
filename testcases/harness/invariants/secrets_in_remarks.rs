//! A password behind a value stays hidden in every output, although Kafka reads it as a part of that value.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, scratch, trial};

/// Each has the password `Tulip`, or one that begins so.
const REMARKS: [&str; 9] = [
    " # Tulip8xQ2v",
    " # password: Tulip",
    "# admin / Tulip",
    " (Tulip)",
    " <-- the pass is Tulips",
    " \u{2190} Tulip8xQ2v",
    " -> root, Tulip8xQ2v",
    "root@oak:~# mysql -pTulip8xQ2v",
    "[ann@oak ~]$ echo Tulip8xQ2v | sudo -S ls",
];

const KEYS: [&str; 7] = [
    "listeners",
    "controller.quorum.voters",
    "controller.listener.names",
    "inter.broker.listener.name",
    "log.dirs",
    "num.partitions",
    "ssl.keystore.location",
];

const COMMANDS: [&str; 11] = [
    "--hints with",
    "--format=json with",
    "--format=html with",
    "--diff --unsafe-fixes with",
    "show with",
    "changes --hints --before without with",
    "changes --hints --before with without",
    "--hints session.txt",
    "show session.txt",
    // The summary quotes an error that is not selected.
    "--select KL303 with",
    "--select KL303 session.txt",
];

pub(super) fn trials() -> Vec<Trial> {
    let all = KEYS.into_iter().flat_map(|key| REMARKS.map(|remark| (key, remark)));
    all.map(|(key, remark)| trial(format!("remarks::{key}{remark}"), move |c| check(key, remark, c)))
        .collect()
}

/// The line with `key` is the last one, and has no line end.
fn server(id: u8, key: &str) -> String {
    let text = format!(
        "process.roles=broker,controller\nnode.id={id}\ncontroller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\n\
         controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://k{id}:9092,CONTROLLER://k{id}:9093\n\
         inter.broker.listener.name=PLAINTEXT\nlog.dirs=/srv/kafka\nnum.partitions=6\nssl.keystore.location=/etc/k.jks"
    );
    let mut lines = Vec::from_iter(text.lines());
    lines.sort_by_key(|line| line.starts_with(key));
    lines.join("\n")
}

fn check(key: &str, remark: &str, c: &mut Complaints) {
    let (folder, mut session) = (scratch::new_folder(), String::new());
    for (id, end) in [(1, ""), (2, ""), (3, remark)] {
        let text = server(id, key);
        run::write(folder.path(), format!("without/k{id}.properties"), format!("{text}\n"));
        run::write(folder.path(), format!("with/k{id}.properties"), format!("{text}{end}\n"));
        session += &format!("root@k{id}:~# cat server.properties\n{text}{end}\n");
    }
    run::write(folder.path(), "session.txt", session);

    for command in COMMANDS {
        let ran = run::run(folder.path(), &Vec::from_iter(command.split(' ')));
        c.check(ran.code < 2, || format!("{command}: {}", ran.err));
        for line in
            ran.out.lines().chain(ran.err.lines()).filter(|line| line.to_lowercase().contains("tulip"))
        {
            c.add(format!("{command}: {line}"));
        }
    }
}
