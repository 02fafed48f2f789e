//! KL811: a program that looks for Kafka through ZooKeeper, beside a cluster in KRaft mode.

use crate::base::lookups::cluster_programs::beside;
use crate::base::lookups::links::hosts;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::{PropertiesParser, ZooKeeperRequirement, login};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let is_kraft = |node: &kraftlint_model::Node| {
        node.roles().is_some_and(|r| r.broker || r.controller)
            && node.settings.get("zookeeper.connect").is_none()
    };
    if !cx.members().all(is_kraft) {
        return;
    }
    for neighbour in beside(cx) {
        // The first release that fits counts, so an unknown one leads to one finding.
        let mut needs = neighbour.program.needs_zookeeper.iter();
        out.extend(needs.find_map(|need| judge(cx, neighbour, need)));
    }
}

fn judge(cx: &Context<'_>, neighbour: &Neighbour, need: &ZooKeeperRequirement) -> Option<Finding> {
    let counts = need.releases.contains(&neighbour.release);
    if counts == Some(false) {
        return None;
    }
    let setting = match need.key {
        Some(key) => Some(
            neighbour
                .settings_matching(key)
                .find(|s| !s.value.as_str().trim().is_empty())
                .filter(|s| s.value.known_str() != Some("false"))?,
        ),
        None => None,
    };
    let protocol = need.exempting_protocol_key.and_then(|key| neighbour.non_blank_setting(key));
    if protocol.is_some_and(|s| s.value.known_str().map(str::trim) != Some("PLAINTEXT")) {
        return None;
    }
    let has_servers = neighbour.connections().next().is_some();
    if need.accepts_any_zookeeper && has_servers && may_have_zookeeper(cx, neighbour, setting) {
        return None;
    }
    let image = neighbour.process.and_then(|at| cx.model.process(at)?.image.as_ref());
    let message = format!("{} needs ZooKeeper, but this cluster runs without it", neighbour.title());
    let finding = match (setting, image) {
        (Some(setting), _) => Finding::at(
            Code::KL811,
            setting.place(),
            format!(
                "{} looks for ZooKeeper because of {}, but this cluster runs without it",
                neighbour.title(),
                setting.name
            ),
        )
        .label("there is no ZooKeeper")
        .key(setting.name.as_str()),
        (None, Some(image)) => Finding::at(Code::KL811, image.slice(), message).label("needs ZooKeeper"),
        (None, None) => Finding::new(Code::KL811, neighbour.anchor, message).label("needs ZooKeeper"),
    };

    // The table's advice is about containers and variables, so it does not fit a file.
    let is_file = neighbour.process.is_none() && neighbour.program.parser == PropertiesParser::Java;
    let help = match neighbour.program.connections.first() {
        Some(connection) if is_file => format!(
            "A KRaft cluster has no ZooKeeper. Remove it, and set {} to the brokers' address.",
            connection.servers_key
        ),
        _ => format!("{} {}", need.effect, need.remedy),
    };
    let is_certain = counts == Some(true)
        && (need.key.is_none() || neighbour.is_started_by_image || neighbour.program.takes_options);
    Some(finding.severity(if is_certain { Severity::Error } else { Severity::Warning }).help(help))
}

/// May there be a ZooKeeper where the program looks for it?
fn may_have_zookeeper(cx: &Context<'_>, neighbour: &Neighbour, setting: Option<&Setting>) -> bool {
    if let Some(setting) = setting {
        return hosts(&setting.value).any(|host| {
            match host.as_deref().map(|h| cx.model.resolve_from(neighbour.process, h)) {
                Some(ResolvedHost::Outside(host)) => host.contains(['.', ':']),
                Some(ResolvedHost::Node(_) | ResolvedHost::OwnStack) => false,
                _ => true,
            }
        });
    }
    let Some(deployment) = cx.model.deployment_of(neighbour.process) else {
        return true;
    };
    let is_zookeeper = |image: &str| image.to_ascii_lowercase().contains("zookeeper");
    deployment.processes.iter().any(|s| s.image.as_ref().is_some_and(|image| is_zookeeper(image.as_str())))
        || login::non_blank_setting(&neighbour.settings, "zookeeper.servers")
            .is_some_and(|s| s.value.as_str().contains('.'))
}
