//! More files never hide a fault: saving the nodes of a healthy cluster removes no founding finding of its broken twin.
//!
//! The twins of a case each have one wrong value.

use std::collections::BTreeSet;

use kraftlint_checks::report::{Report, Status};
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::Node;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::Complaints;
use crate::harness::support::invariant::{changed, invariant};
use crate::harness::support::subject::Subject;

/// A key, and a wrong value for it that comes from the first node.
type Slip = (&'static str, fn(&Node) -> Option<String>);

const SLIPS: [Slip; 5] = [
    ("node.id", |first| Some(first.id()?.to_string())),
    ("controller.quorum.voters", |first| Some(format!("9{}", value(first, "controller.quorum.voters")?))),
    ("inter.broker.listener.name", |first| value(first, "controller.listener.names")),
    ("listeners", |first| Some(value(first, "listeners")?.replace("93", "83"))),
    ("message.max.bytes", |_| Some("2000".to_owned())),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    invariant("saved_twins", hides_nothing, subjects)
}

fn hides_nothing(subject: &Subject, complaints: &mut Complaints) {
    let (healthy, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    let nodes = Vec::from_iter(&model.nodes);
    let (Some(first), Some(last)) = (nodes.first(), nodes.last()) else { return };
    if !faults(&healthy).is_empty() {
        return;
    }

    for (key, wrong) in SLIPS {
        let setting = last.settings.get(key).filter(|setting| setting.origin != SettingOrigin::Image);
        let (Some(setting), Some(wrong)) = (setting, wrong(first)) else { continue };
        let place = healthy.sources.origin(setting.value.span());
        let mut twin = changed(subject, |name, bytes| {
            let mut bytes = bytes.to_vec();
            if name == healthy.sources.name(place.file) && bytes.get(place.range()).is_some() {
                bytes.splice(place.range(), wrong.bytes());
            }
            vec![(name.to_owned(), bytes)]
        });

        let expected = faults(&subject.lint_files(&twin));
        if expected.is_empty() {
            continue;
        }
        // With names that fit, the saved nodes complete the others. Without, they may replace them.
        let mut with_other_names = twin.clone();
        save(&mut twin, &nodes, |_, node| node.name.clone());
        save(&mut with_other_names, &nodes, |number, _| format!("copy{number}"));
        for files in [twin, with_other_names] {
            let found = faults(&subject.lint_files(&files));
            let lost = Vec::from_iter(expected.difference(&found));
            complaints
                .check(lost.is_empty(), || format!("{key}={wrong} on {last}: the saved files hide {lost:?}"));
        }
    }
}

fn value(node: &Node, key: &str) -> Option<String> {
    Some(node.settings.get(key)?.value.known_str()?.to_owned())
}

fn save(files: &mut MemoryFiles, nodes: &[&Node], folder: fn(usize, &Node) -> String) {
    for (number, node) in nodes.iter().enumerate() {
        let lines = node
            .settings
            .iter()
            .filter_map(|one| Some(format!("{}={}\n", one.key(), one.value.known_str()?)));
        files.insert(
            &format!("kraftlint-nodes/{}/server.properties", folder(number, node)),
            String::from_iter(lines),
        );
    }
}

/// The rules that break one of the six checks.
fn faults(report: &Report) -> BTreeSet<&'static str> {
    let answers = report.clusters.iter().flat_map(|cluster| &cluster.answers);
    answers
        .filter(|answer| answer.status == Status::Broken)
        .flat_map(|answer| &answer.rules)
        .map(|code| code.id())
        .collect()
}
