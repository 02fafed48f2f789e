//! KL814: several nodes of MirrorMaker for the same flows, which have no address at which to reach each other.
//!
//! Source: `MirrorMakerConfig.ENABLE_INTERNAL_REST_CONFIG` (KIP-710).

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::mirror_maker;

const KEY: &str = "dedicated.mode.enable.internal.rest";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mirrors = cx.model.neighbours.iter().filter(|n| n.program.name == mirror_maker::PROGRAM.name);
    let by_file: HashMap<FileId, &Neighbour> = mirrors
        .filter(|n| n.is_complete && n.non_blank_setting(KEY).is_none())
        .map(|n| (n.anchor.file, n))
        .collect();
    if by_file.is_empty() {
        return;
    }
    let mut groups = Groups::default();
    for client in &cx.model.clients {
        let mirror = client.bootstrap.first().and_then(|(_, servers)| by_file.get(&servers.file()));
        let Some((mirror, at)) = mirror.zip(client.process) else { continue };
        if let Some((process, flows)) = always_running(cx, at).zip(flows(mirror)) {
            groups.add((at.deployment, flows), (*mirror, process));
        }
    }
    out.extend(groups.into_values().filter_map(|nodes| judge(&nodes)));
}

/// The service, if it always runs MirrorMaker. With `--clusters`, each node may serve a cluster of its own.
fn always_running<'m>(cx: &WholeRun<'m>, at: ProcessRef) -> Option<&'m Process> {
    let process = cx.model.process(at).filter(|process| process.workload().profiles.is_empty())?;
    let script = process.actions();
    (script.mentions("connect-mirror-maker") && !script.mentions("--clusters")).then_some(process)
}

/// The settings that make nodes one group: their flows, and the brokers of those.
fn flows(mirror: &Neighbour) -> Option<Vec<(&str, &str)>> {
    let decides = |key: &str| {
        key.ends_with(".bootstrap.servers")
            || key.ends_with("group.id")
            || key.contains("->") && key.matches('.').count() == 1 && key.ends_with(".enabled")
    };
    let settings = mirror.settings.iter().filter(|setting| decides(setting.key()));
    let mut all: Vec<_> =
        settings.map(|s| Some((s.key(), s.value.known_str()?.trim()))).collect::<Option<_>>()?;
    all.order();
    Some(all)
}

fn judge(nodes: &[(&Neighbour, &Process)]) -> Option<Finding> {
    let copies = |process: &Process| {
        process.workload().count.as_ref().and_then(|n| n.known_str()?.trim().parse().ok()).unwrap_or(1)
    };
    let count = nodes.iter().map(|(_, process)| copies(process)).fold(0, u32::saturating_add);
    if count < 2 {
        return None;
    }

    let (first, _) = nodes.first()?;
    let message = format!(
        "{count} nodes of MirrorMaker have the same flows, but cannot reach each other without {KEY}"
    );
    let finding = Finding::new(Code::KL814, first.anchor, message).label(format!("{KEY} is not set")).help(format!(
        "Several nodes only work correctly together if each has a REST server for the others. Set {KEY}=true on every node, which needs Kafka 3.5 or later."
    ));
    Some(nodes.iter().fold(finding.key(KEY), |finding, (_, process)| {
        finding.related_text(&process.name, "runs MirrorMaker")
    }))
}
