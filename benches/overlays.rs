//! One base with three nodes, and many overlays on it.

use std::io;

use crate::growth::{Folder, Write};

/// What the overlays are, and the function that writes them.
pub(crate) const ALL: [(&str, Write); 3] = [
    ("sites without a command", sites),
    ("sites in a makefile", with_commands),
    ("further services", services),
];

fn base(folder: &mut Folder) -> io::Result<()> {
    let node = "  kafka#:\n    image: apache/kafka:4.1.0\n    environment:\n      KAFKA_NODE_ID: #\n      \
        KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n      \
        KAFKA_LISTENERS: PLAINTEXT://kafka#:9092,CONTROLLER://kafka#:9093\n      \
        KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093\n";
    folder.write("compose.yml", &three_times(node))
}

fn three_times(service: &str) -> String {
    format!("services:\n{}", ["1", "2", "3"].map(|id| service.replace('#', id)).concat())
}

fn sites(folder: &mut Folder, count: usize) -> io::Result<()> {
    for site in 0..count {
        let node = format!("  kafka#:\n    environment:\n      CLUSTER_ID: qYt2K7hPRk6sXw9uV{site:04}g\n");
        folder.write(&format!("compose.site{site}.yml"), &three_times(&node))?;
    }
    base(folder)
}

fn with_commands(folder: &mut Folder, count: usize) -> io::Result<()> {
    let target =
        |site| format!("site{site}:\n\tdocker compose -f compose.yml -f compose.site{site}.yml up -d\n");
    folder.write("Makefile", &String::from_iter((0..count).map(target)))?;
    sites(folder, count)
}

fn services(folder: &mut Folder, count: usize) -> io::Result<()> {
    for number in 0..count {
        let text = format!("services:\n  web{number}:\n    image: nginx\n    depends_on: [kafka1]\n");
        folder.write(&format!("compose.web{number}.yml"), &text)?;
    }
    base(folder)
}
