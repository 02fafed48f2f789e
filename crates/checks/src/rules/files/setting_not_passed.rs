//! KL018: a variable for Kafka in a project's `.env` that no container gets.
//!
//! Compose only replaces `${NAME}` in the compose file by it: https://docs.docker.com/compose/how-tos/environment-variables/

use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_model::EnvEntry;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for (at, deployment) in cx.model.deployments.entries() {
        let Some(node) = cx.model.nodes_of(at).find(|node| node.entrypoint.is_some()) else { continue };
        let files = deployment.env_entries.chunk_by(|a, b| a.name.file() == b.name.file());
        out.extend(files.filter_map(|entries| of_file(cx, deployment, node, entries)));
    }
}

fn of_file(cx: &WholeRun<'_>, deployment: &Deployment, node: &Node, entries: &[EnvEntry]) -> Option<Finding> {
    let sets_kafka = |name: &str| {
        let key = node.image.facts.key_for_variable(name, node.versions)?;
        // Applications read these from .env, too.
        let is_of_client = [ConfigScope::Producer, ConfigScope::Consumer, ConfigScope::Admin]
            .iter()
            .any(|s| !catalog::defs(*s, &key).is_empty());
        if is_of_client {
            return None;
        }
        (!catalog::defs(ConfigScope::Server, &key).is_empty() && node.settings.get(&key).is_none())
            .then_some(key)
    };
    let is_passed = |name: &str| {
        deployment.processes.iter().flat_map(|s| &s.environment).any(|v| v.name.as_str() == name)
    };

    let unused = entries.iter().filter(|entry| entry.is_unused).map(|entry| &entry.name);
    let mut lost = unused.filter_map(|name| {
        let key = sets_kafka(name.as_str())?;
        if is_passed(name.as_str()) { None } else { Some((name, key)) }
    });
    let (name, key) = lost.next()?;
    let is_costly = ignored_setting_cost::matters(&key)
        || lost.clone().any(|(_, key)| ignored_setting_cost::matters(&key));

    let (place, own) = (name.span(), name.as_str());
    let message = format!("{own} in {} does not reach {node}", cx.sources.name(place.file));
    let mut finding = Finding::new(Code::KL018, place, message)
        .severity(ignored_setting_cost::severity(is_costly))
        .label("not passed to any container")
        .help(format!(
            "Compose only uses .env to fill in ${{{own}}} in the compose file. Add `{own}: ${{{own}}}` to the environment of the service, or \
             name the file under env_file."
        ))
        .related(node.anchor, format!("runs without {key}"))
        .key(key);
    for (name, key) in lost {
        finding = finding.related(name.span(), "not passed either").key(key);
    }
    Some(cx.about(node, finding))
}
