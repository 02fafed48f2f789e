//! Line ends that git converts are no change.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("line ends that git converts are no change", converted),
    ("line ends that git keeps are a change", kept),
];

const SERVER: &str = "process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
controller.listener.names=CONTROLLER
log.dirs=/var/lib/kafka
";

const SCRIPT: &str = "#!/bin/sh
kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
kafka-server-start.sh server.properties
";

/// A node and its script, with LF in the commit and CRLF on the disk.
fn with_crlf(name: &str, autocrlf: &str, attributes: &str) -> PathBuf {
    let folder = empty(name);
    let files = [("server.properties", SERVER), ("start.sh", SCRIPT)];
    git(&folder, &["init", "--quiet"]);
    git(&folder, &["config", "core.autocrlf", autocrlf]);
    fs::write(folder.join(".gitattributes"), attributes).unwrap();
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text).unwrap());
    commit(&folder);
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text.replace('\n', "\r\n")).unwrap());
    folder
}

fn new_findings(folder: &Path) -> String {
    told(folder, &["--since", "HEAD"])
}

fn converted(c: &mut Complaints) {
    for (autocrlf, attributes) in
        [("true", ""), ("input", ""), ("false", "* text=auto"), ("false", "* eol=crlf")]
    {
        let folder = with_crlf("line-ends-converted", autocrlf, attributes);
        let case = format!("{autocrlf} {attributes}");
        c.has(&told(&folder, &[]), &["KL016"]);
        c.equal(&case, &String::new(), &new_findings(&folder));
        let ran = run::run(&folder, &["changes"]);
        c.equal(&case, &0, &ran.code);
        c.has(&ran.out, &["nothing to do"]);

        edit(&folder.join("start.sh"), "\r\n", "\r\n# A comment.\r\n");
        c.equal("after an edit", &String::new(), &new_findings(&folder));
    }
}

fn kept(c: &mut Complaints) {
    for (autocrlf, attributes) in [("false", ""), ("true", "*.sh -text"), ("false", "* text\n*.sh binary")] {
        c.has(&new_findings(&with_crlf("line-ends-kept", autocrlf, attributes)), &["KL016"]);
    }
}
