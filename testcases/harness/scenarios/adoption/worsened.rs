//! A known finding is new if a change makes its problem worse, but not if the change repairs a part of it.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("worsened: a worse effect", |c| is_new(c, "effect", WRONG_PORT, ONLY_ITSELF)),
    ("worsened: a warning becomes an error", |c| is_new(c, "error", ALIAS, WRONG_PORT)),
    ("worsened: another voter", |c| is_new(c, "voter", WRONG_PORT, TWO_WRONG_PORTS)),
    ("worsened: one of two voters is repaired", |c| stays_known(c, "one", TWO_WRONG_PORTS, WRONG_PORT)),
    ("worsened: a lone voter is partly repaired", |c| stays_known(c, "lone", ONLY_ITSELF, WRONG_PORT)),
    ("worsened: the other nodes are repaired first", others_repaired),
    ("worsened: one of two nodes is repaired", one_node_repaired),
    ("worsened: an old comment does not hide a worse verdict", worse_verdict),
    ("worsened: a new comment accepts it", new_comment),
    ("worsened: a baseline alone sees a worse effect", baseline_alone),
];

const RIGHT: &str = "1@ash:9093,2@elm:9093,3@oak:9093";
const ALIAS: &str = "1@ash:9093,2@elm.example.org:9093,3@oak:9093";
const WRONG_PORT: &str = "1@ash:9093,2@elm:9095,3@oak:9093";
const TWO_WRONG_PORTS: &str = "1@ash:9095,2@elm:9095,3@oak:9093";
const ONLY_ITSELF: &str = "3@oak:9093";

const OAK: &str = "oak.properties";
const COMMENT: &str = "# kraftlint: ignore[KL116] the network team knows\n";

/// What has the finding before the change.
#[derive(Clone, Copy, Debug)]
enum KnownBy {
    Revision,
    Baseline,
    Comment,
}

const ALL: [KnownBy; 3] = [KnownBy::Revision, KnownBy::Baseline, KnownBy::Comment];

/// A repository with three nodes, of which the last has these `voters`.
fn repository(name: &str, voters: &str, known_by: KnownBy) -> PathBuf {
    let folder = empty(&format!("worsened-{name}-{known_by:?}"));
    git(&folder, &["init", "--quiet"]);
    for (id, host, voters) in [(1, "ash", RIGHT), (2, "elm", RIGHT), (3, "oak", voters)] {
        let settings = format!(
            "process.roles=broker,controller\nnode.id={id}\ncontroller.quorum.voters={voters}\n\
             controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093\n\
             log.dirs=/srv/kafka\n"
        );
        run::write(&folder, format!("{host}.properties"), settings);
    }
    match known_by {
        KnownBy::Revision => {}
        KnownBy::Baseline => {
            run::run(&folder, &["baseline", "create"]);
            run::write(&folder, "kraftlint.toml", "baseline = 'kraftlint-baseline.json'\n");
        }
        KnownBy::Comment => {
            edit(
                &folder.join(OAK),
                "controller.quorum.voters",
                &format!("{COMMENT}controller.quorum.voters"),
            );
        }
    }
    commit(&folder);
    folder
}

/// The exit codes of `--since` and of `changes`.
fn exit_codes(folder: &Path) -> [i32; 2] {
    [run::run(folder, &["--since", "HEAD"]).code, run::run(folder, &["changes"]).code]
}

fn is_new(c: &mut Complaints, name: &str, old: &str, new: &str) {
    for known_by in ALL {
        let folder = repository(name, old, known_by);
        c.equal(&format!("{known_by:?}, unchanged"), &[0, 0], &exit_codes(&folder));
        edit(&folder.join(OAK), old, new);
        c.equal(&format!("{known_by:?}"), &[1, 1], &exit_codes(&folder));
        c.has(&told(&folder, &["--since", "HEAD"]), &["KL116"]);
    }
}

fn stays_known(c: &mut Complaints, name: &str, old: &str, new: &str) {
    for known_by in ALL {
        let folder = repository(name, old, known_by);
        edit(&folder.join(OAK), old, new);
        c.lacks(&told(&folder, &["--since", "HEAD"]), &["KL116"]);
    }
}

fn others_repaired(c: &mut Complaints) {
    let folder = repository("others", WRONG_PORT, KnownBy::Revision);
    for file in ["ash.properties", "elm.properties", OAK] {
        edit(&folder.join(file), "1@ash:9093", "1@ash:9099");
    }
    commit(&folder);
    for file in ["ash.properties", "elm.properties"] {
        edit(&folder.join(file), "1@ash:9099", "1@ash:9093");
    }
    c.lacks(&told(&folder, &["--since", "HEAD"]), &["makes the problem worse"]);
}

fn one_node_repaired(c: &mut Complaints) {
    let folder = repository("two", RIGHT, KnownBy::Revision);
    for file in ["elm.properties", OAK] {
        edit(&folder.join(file), "1@ash", "1@localhost");
    }
    commit(&folder);
    edit(&folder.join("elm.properties"), "1@localhost", "1@ash");
    c.equal("exit codes", &[0, 0], &exit_codes(&folder));
}

fn worse_verdict(c: &mut Complaints) {
    let folder = repository("verdict", RIGHT, KnownBy::Comment);
    edit(&folder.join(OAK), RIGHT, WRONG_PORT);
    c.equal("exit codes", &[1, 1], &exit_codes(&folder));
    c.has(&run::run(&folder, &["--since", "HEAD"]).out, &["makes the problem worse"]);
}

fn new_comment(c: &mut Complaints) {
    let folder = repository("accepted", ALIAS, KnownBy::Comment);
    edit(&folder.join(OAK), ALIAS, WRONG_PORT);
    edit(&folder.join(OAK), "the network team knows", "a proxy forwards the port");
    c.lacks(&told(&folder, &["--since", "HEAD"]), &["KL116"]);
}

fn baseline_alone(c: &mut Complaints) {
    let folder = repository("baseline", WRONG_PORT, KnownBy::Baseline);
    edit(&folder.join(OAK), WRONG_PORT, ONLY_ITSELF);
    c.has(&told(&folder, &[]), &["KL116"]);

    // An entry of an earlier release has no effect, so only a comparison shows that it has become worse.
    let file = folder.join("kraftlint-baseline.json");
    let older = fs::read_to_string(&file).unwrap().replace(r#""effect":"cannot-join","#, "");
    fs::write(&file, older).unwrap();
    c.lacks(&told(&folder, &[]), &["KL116"]);
    c.equal("exit codes", &[1, 1], &exit_codes(&folder));
}
