//! Moving one service of a cluster into a property file beside the compose file hides no founding fault.

use std::collections::BTreeSet;

use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_model::{Model, Node, Platform};
use kraftlint_reading::source::path;
use libtest_mimic::Trial;
use serde_yaml::Value;

use crate::harness::support::Complaints;
use crate::harness::support::exceptions::{Exception, invariant_except};
use crate::harness::support::invariant::changed;
use crate::harness::support::subject::Subject;

/// The rules for each founding fault. That of the port is missing, since a file does not say how it reaches the containers.
const FAULTS: [&[&str]; 5] = [&["KL101", "KL114", "KL115"], &["KL116"], &["KL130"], &["KL216"], &["KL401"]];

/// The cases in which the move takes the fault away, and why.
const EXCEPTIONS: &[Exception] = &[
    (
        "KL101-duplicate-node-id/one-unknown-variable",
        "no single command then starts all nodes, so each may get its own value",
    ),
    ("KL101-duplicate-node-id/content-profile-of-the-voter", "only the voter's profile starts both twins"),
    (
        "KL101-duplicate-node-id/services-named-despite-profiles",
        "Compose refuses a command that names the moved service",
    ),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let is_founding = |subject: &&Subject| FAULTS.concat().iter().any(|code| subject.name.starts_with(code));
    invariant_except("moved_service", keeps_faults, subjects.iter().filter(is_founding), EXCEPTIONS)
}

fn keeps_faults(subject: &Subject, complaints: &mut Complaints) {
    let (report, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    let Some(compose_file) = only_compose_file(subject, &report, &model) else { return };
    let before = faults(&report);
    if before.is_empty() {
        return;
    }

    for node in
        model.nodes.iter().filter(|node| node.meta_properties.is_empty() && has_own_address(node, &model))
    {
        let Some((service, properties)) = model.process_of(node).zip(as_properties(node)) else { continue };
        let service = service.name.as_str();
        let mut files = changed(subject, |name, bytes| {
            let text = if name == compose_file { without_service(bytes, service) } else { bytes.to_vec() };
            vec![(name.to_owned(), text)]
        });
        files.insert(&path::child(path::parent(compose_file), &format!("{service}.properties")), properties);

        let after = faults(&subject.lint_files(&files));
        complaints.check(before.is_subset(&after), || format!("without {service}: {after:?} of {before:?}"));
    }
}

/// The file with all nodes, if they are several services of one cluster, and their settings are all in variables.
fn only_compose_file<'r>(subject: &Subject, report: &'r Report, model: &Model) -> Option<&'r str> {
    let [deployment] = &*model.deployments else { return None };
    let [file] = *deployment.files else { return None };
    let is_plain =
        |node: &Node| node.process.is_some() && node.mounted_files.is_empty() && node.host.is_none();
    let is_one_cluster =
        report.clusters.len() == 1 && model.nodes.len() > 1 && model.nodes.iter().all(is_plain);

    let name = report.sources.name(file);
    let has_extends = report.sources.file(file).bytes().windows(8).any(|word| word == b"extends:");
    let is_compose = matches!(deployment.platform, Platform::Compose) && subject.roots == ["."];
    (is_compose && is_one_cluster && !has_extends).then_some(name)
}

/// The first rule of each fault that is reported.
fn faults(report: &Report) -> BTreeSet<&'static str> {
    let all = report.diagnostics.iter().flat_map(Diagnostic::with_notes);
    let codes = BTreeSet::from_iter(all.filter(|one| one.severity > Severity::Info).map(|one| one.code.id()));
    FAULTS
        .iter()
        .filter(|rules| rules.iter().any(|rule| codes.contains(rule)))
        .map(|rules| rules[0])
        .collect()
}

/// At the address of another node, a file is a copy of that one's settings.
fn has_own_address(node: &Node, model: &Model) -> bool {
    let own = advertised_hosts(node);
    let mut others = model.nodes.iter().filter(|other| *other != node);
    !own.is_empty() && others.all(|other| advertised_hosts(other).is_disjoint(&own))
}

fn advertised_hosts(node: &Node) -> BTreeSet<&str> {
    let listeners = node.advertised().into_iter().flat_map(|(_, all)| all.iter());
    listeners.filter_map(|listener| listener.host()).filter(|host| *host != "localhost").collect()
}

/// `None` if a value is unknown.
fn as_properties(node: &Node) -> Option<String> {
    let mut text = String::new();
    for setting in node.settings.iter() {
        text += &format!("{}={}\n", setting.key(), setting.value.known_str()?);
    }
    for id in &node.cluster_ids {
        let kraftlint_knowledge::kafka::cluster_id::IdValue::Known(id) = &id.value else { return None };
        text += &format!("cluster.id={}\n", id.known_str()?);
    }
    node.is_complete().then_some(text)
}

fn without_service(compose_file: &[u8], service: &str) -> Vec<u8> {
    let mut document: Value = serde_yaml::from_slice(compose_file).unwrap();
    let services = document["services"].as_mapping_mut().unwrap();
    services.shift_remove(service);
    for other in services.values_mut().filter_map(Value::as_mapping_mut) {
        other.shift_remove("depends_on");
    }
    serde_yaml::to_string(&document).unwrap().into_bytes()
}
