//! One sound cluster on many machines, with the scripts that set them up.

use std::io;

use crate::growth::{Folder, Write};

/// What the cluster has, and the function that writes it.
pub(crate) const ALL: [(&str, Write); 3] = [
    ("only property files", property_files),
    ("a set-up script for each node", scripts),
    ("a firewall rule for each node", firewall),
];

fn address(id: usize) -> String {
    format!("172.16.{}.{}", id / 200, id % 200 + 10)
}

fn property_files(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let voters = [1, 2, 3].map(|id| format!("{id}@{}:9093", address(id))).join(",");
    for id in 1..=nodes {
        let host = address(id);
        let (roles, controller) = match id {
            1..=3 => ("broker,controller", format!(",CONTROLLER://{host}:9093")),
            _ => ("broker", String::new()),
        };
        let text = format!(
            "process.roles={roles}\nnode.id={id}\ncontroller.quorum.voters={voters}\nlog.dirs=/srv/kafka\n\
             controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://{host}:9092{controller}\n"
        );
        folder.write(&format!("node-{id}.properties"), &text)?;
    }
    Ok(())
}

fn scripts(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    for id in 1..=nodes {
        let text = format!(
            "#!/bin/bash\nufw allow 9092:9093/tcp\nufw --force enable\n\
             cp node-{id}.properties /opt/kafka/kraft.properties\n\
             kafka-storage.sh format -g -t qYt2K7hPRk6sXw9uVb3LNg -c /opt/kafka/kraft.properties\n\
             systemctl start kafka\n"
        );
        folder.write(&format!("install-node-{id}.sh"), &text)?;
    }
    property_files(folder, nodes)
}

fn firewall(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let rule = |id| format!("ufw allow proto tcp from {} to any port 9092,9093\n", address(id));
    let rules = String::from_iter((1..=nodes).map(rule));
    folder.write("ufw.sh", &format!("#!/bin/bash\n{rules}ufw --force enable\n"))?;
    property_files(folder, nodes)
}
