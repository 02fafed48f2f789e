//! No plan waits for something that the verdict on the files applied so far rules out.
//!
//! A case is the mistake that was deployed, and its fixes are the repair. A harmless edit makes the healthy nodes restart,
//! too. Each node that the plan has updated gets the later files, and the others keep the earlier ones.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_checks::report::{ClusterVerdict, Formation, Report};
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use serde_json::Value;
use serde_yaml::Value as Yaml;

use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, run, sample, scratch};

const REVISIONS: [&str; 4] = ["--isolated", "--before", "before", "after"];
const WAIT: &str = "Only go on when";
const NAMES_UNREACHABLE: &str = "may be down or unreachable";

/// With an error of one of these, some replicas are never in sync.
const STOP_REPLICATION: [Code; 3] = [Code::KL225, Code::KL232, Code::KL241];

type Files = BTreeMap<String, Vec<u8>>;

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    // Few cases have a repair with waits, so a sample would lint most others in vain.
    let is_drawn = |subject: &&Subject| !sample::is_on() || subject.name.starts_with("KL11");
    invariant("waits", check, subjects.iter().filter(is_drawn))
}

fn check(subject: &Subject, c: &mut Complaints) {
    let has_fixes = subject.report().diagnostics.iter().any(|finding| !finding.fixes.is_empty());
    if !has_fixes || obstacle(subject.report()).is_none() {
        return;
    }
    let before =
        Files::from_iter(subject.files.iter().map(|(name, bytes)| (name.to_owned(), bytes.to_vec())));
    let folder = scratch::new_folder();
    let after = repaired(folder.path(), &before);
    let later = lint(&after);
    // No order helps if the repair leaves such a fault.
    if obstacle(&later).is_some() {
        return;
    }

    let Some(plan) = plan_that_waits(folder.path()) else { return };
    // The first check finds the nodes that are down, but not those that only fail to replicate.
    let has_down_nodes = formations(subject.report()).any(leaves_nodes_down);
    if has_down_nodes && !plan["instructions"].to_string().contains(NAMES_UNREACHABLE) {
        return;
    }
    let restarts = names(&plan["restarts"]);
    for updated in updated_at_each_wait(&plan) {
        let waiting = BTreeSet::from_iter(restarts.difference(&updated).copied());
        let Some(files) = applied_so_far((&before, &after), &later, &updated, &waiting) else { continue };
        let found = obstacle(&lint(&files));
        c.check(found.is_none(), || format!("the plan waits after {updated:?}, but {}", found.unwrap()));
    }
}

fn lint(files: &Files) -> Report {
    let mut memory = MemoryFiles::default();
    files.iter().for_each(|(name, bytes)| memory.insert(name, bytes.clone()));
    kraftlint_engine::lint(&memory, &[".".to_owned()], &Settings::new()).0
}

/// The verdict that rules out a quorum, a node or a replica.
fn obstacle(report: &Report) -> Option<String> {
    formations(report).find(|formation| ends_no_wait(formation)).map(|formation| formation.summary.clone())
}

fn formations(report: &Report) -> impl Iterator<Item = &Formation> {
    report.clusters.iter().filter_map(|cluster| cluster.formation.as_ref())
}

fn leaves_nodes_down(formation: &Formation) -> bool {
    matches!(formation.verdict, ClusterVerdict::Fails | ClusterVerdict::Partly)
}

fn ends_no_wait(formation: &Formation) -> bool {
    let mut errors = formation.obstacles.iter().filter(|one| one.severity == Severity::Error);
    match formation.verdict {
        _ if leaves_nodes_down(formation) => true,
        ClusterVerdict::Unusable if formation.summary.contains("cannot replicate from") => true,
        _ => errors.any(|one| STOP_REPLICATION.contains(&one.code)),
    }
}

/// Writes both revisions, accepts all findings about the change, and returns the later files without those comments.
fn repaired(folder: &Path, before: &Files) -> Files {
    for (name, bytes) in before {
        run::write(&folder.join("before"), name, bytes);
        run::write(&folder.join("after"), name, bytes);
    }
    run::run(&folder.join("after"), &["--isolated", "--fix", "--unsafe-fixes"]);
    let read = |name: &String| (name.clone(), fs::read(folder.join("after").join(name)).unwrap());
    let mut after: Files = before.keys().map(read).collect();

    let fixed = lint(&after);
    for node in fixed.clusters.iter().flat_map(|cluster| &cluster.nodes) {
        let Some((name, bytes)) = after.iter_mut().find(|(name, _)| node.files.first() == Some(name)) else {
            continue;
        };
        edit_harmlessly(name, bytes, service_of(&node.name));
        run::write(&folder.join("after"), name, bytes);
    }
    run::run(folder, &[&["--add-ignore=done", "--select=KL95,KL96,KL97"], REVISIONS.as_slice()].concat());
    after
}

/// Makes a node restart, if it has a property file or a service of Compose.
fn edit_harmlessly(file: &str, bytes: &mut Vec<u8>, service: &str) {
    if file.ends_with(".properties") {
        return bytes.extend(b"\nqueued.max.requests=499\n");
    }
    let Ok(mut project) = serde_yaml::from_slice::<Yaml>(bytes) else { return };
    if let Some(Yaml::Mapping(keys)) = project.get_mut("services").and_then(|all| all.get_mut(service)) {
        keys.insert("stop_grace_period".into(), "61s".into());
        *bytes = serde_yaml::to_string(&project).unwrap().into_bytes();
    }
}

fn service_of(node: &str) -> &str {
    node.rsplit(['/', ':']).next().unwrap_or(node)
}

/// The plan for the only cluster, if the user waits between its restarts.
fn plan_that_waits(folder: &Path) -> Option<Value> {
    let printed = run::run(folder, &[&["changes", "--format=json"], REVISIONS.as_slice()].concat()).out;
    let plan: Value = serde_json::from_str(&printed).ok()?;
    let [cluster] = plan["clusters"].as_array()?.as_slice() else { return None };
    (cluster["verdict"] == "rolling-restart" && cluster["instructions"].to_string().contains(WAIT))
        .then(|| cluster.clone())
}

fn names(list: &Value) -> BTreeSet<&str> {
    list.as_array().unwrap().iter().map(text).collect()
}

/// The nodes that have the later files at each wait that must end. Those that may be down or unreachable come before the first.
fn updated_at_each_wait(plan: &Value) -> Vec<BTreeSet<&str>> {
    let mut lines =
        plan["instructions"].as_array().unwrap().iter().map(text).take_while(|line| !line.contains(WAIT));
    let together = lines.find(|line| line.contains(NAMES_UNREACHABLE)).unwrap_or_default();
    let is_named = |name: &&str| [" ", ","].iter().any(|end| together.contains(&format!(" {name}{end}")));

    let mut updated = BTreeSet::from_iter(names(&plan["restarts"]).into_iter().filter(is_named));
    let mut all = Vec::from_iter((!updated.is_empty()).then(|| updated.clone()));
    for step in plan["steps"].as_array().unwrap().iter().filter(|step| step["action"] == "restart") {
        updated.extend(names(&step["nodes"]));
        all.push(updated.clone());
    }
    all.dedup();
    all
}

/// `None` if an updated and a waiting node share a changed file that cannot be taken apart.
fn applied_so_far(
    (before, after): (&Files, &Files),
    later: &Report,
    updated: &BTreeSet<&str>,
    waiting: &BTreeSet<&str>,
) -> Option<Files> {
    let nodes = Vec::from_iter(later.clusters.iter().flat_map(|cluster| &cluster.nodes));
    let is_used_by = |names: &BTreeSet<&str>, file: &String| {
        nodes.iter().any(|node| names.contains(node.name.as_str()) && node.files.contains(file))
    };

    let mut files = after.clone();
    for (name, old) in before.iter().filter(|(name, old)| after[*name] != **old && !waiting.is_empty()) {
        let mixed = match (is_used_by(updated, name), is_used_by(waiting, name)) {
            (true, false) => continue,
            (false, true) => old.clone(),
            (true, true) => with_old_services(old, &after[name], waiting)?,
            (false, false) => return None,
        };
        files.insert(name.clone(), mixed);
    }
    Some(files)
}

/// The `new` compose file, in which the `waiting` nodes are as in the `old` one.
fn with_old_services(old: &[u8], new: &[u8], waiting: &BTreeSet<&str>) -> Option<Vec<u8>> {
    let [old, new] = [old, new].map(|bytes| serde_yaml::from_slice::<Yaml>(bytes).ok());
    let (old, mut new) = (old?, new?);
    for service in waiting.iter().map(|name| service_of(name)) {
        *new.get_mut("services")?.get_mut(service)? = old.get("services")?.get(service)?.clone();
    }
    Some(serde_yaml::to_string(&new).ok()?.into_bytes())
}
