//! KL610: voters that wait until a node is healthy, although that node needs a majority of the voters to become healthy.

use crate::base::lookups::health_command::{TOOLS, is_one_command};
use crate::base::prelude::*;
use kraftlint_reading::compose::ServiceDependency;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    out.extend(judge(cx));
}

fn judge(cx: &OneCluster<'_>) -> Option<Finding> {
    let list = cx.listed().first()?;
    let ids: Vec<i32> = list.voters().filter_map(|v| v.id).collect();
    // The voters that wait, each with what it waits for.
    let mut waiting: Vec<(ProcessRef, Wait<'_>)> = Vec::new();
    for node in cx.members().filter(|n| n.is_controller() && n.id().is_some_and(|id| ids.contains(&id))) {
        let Some(at) = node.process else { continue };
        if let Some(wait) = waits(cx, at) {
            waiting.push((at, wait));
        }
    }
    // The voters that start at once, and those outside these files, may be a majority.
    if waiting.is_empty() || waiting.len() * 2 < ids.len() {
        return None;
    }
    let (first, wait) = waiting.first()?;
    let names: Vec<&str> =
        waiting.iter().filter_map(|(at, _)| Some(cx.model.process(*at)?.name.as_str())).collect();
    let healthy = wait.on.name.as_str();
    let message = format!(
        "{} {} until {healthy} is healthy, but {healthy} first needs {}",
        join_names(&names),
        if names.len() == 1 { "waits" } else { "wait" },
        if ids.len() == 1 {
            "the cluster's only voter".to_owned()
        } else {
            format!("a majority of the {} voters", ids.len())
        },
    );
    let mut finding = Finding::at(Code::KL610, wait.asked.service.slice(), message)
        .label("waits until this is healthy")
        .related(wait.test.span, "this check succeeds only if the quorum has a leader")
        .help(
            "They wait for each other until Compose gives up: `dependency failed to start: container … is unhealthy`. Remove \
             depends_on between the voters, or use condition: service_started.",
        )
        .key("depends_on");
    for (at, other) in &waiting {
        if at != first {
            finding = finding.related_text(&other.asked.service, "also waits");
        }
        if let Some(node) = cx.model.node_of(*at) {
            finding = finding.node(node);
        }
    }
    Some(finding)
}

/// The reason why a service does not start yet.
#[derive(Debug, Clone, Copy)]
struct Wait<'m> {
    asked: &'m ServiceDependency,
    /// The node that must be healthy first.
    on: &'m Process,
    test: &'m CommandWords,
}

/// The node that `at` waits for, directly or through other services.
fn waits<'m>(cx: &OneCluster<'m>, at: ProcessRef) -> Option<Wait<'m>> {
    let required = |process: &'m Process| process.depends_on.iter().filter(|one| one.required);
    let mut seen = HashSet::from_iter([at]);

    for asked in required(cx.model.process(at)?) {
        let mut open = vec![asked];
        while let Some(next) = open.pop() {
            let Some(to) = cx.model.process_named(at.deployment, next.service.as_str()) else { continue };
            let on = cx.model.process(to)?;
            if next.condition.as_ref().is_some_and(|c| c.known_str() == Some("service_healthy"))
                && let Some(test) = on.health_words().filter(|t| needs_quorum(t))
                && cx.model.node_of(to).and_then(|n| cx.cluster_of(n)) == Some(cx.at)
            {
                return Some(Wait { asked, on, test });
            }
            if seen.insert(to) {
                open.extend(required(on).rev());
            }
        }
    }
    None
}

/// Does the result of the check depend on an answer from Kafka? An open port does not need a quorum.
fn needs_quorum(test: &CommandWords) -> bool {
    let text: Vec<&str> = test.words.iter().map(|w| w.as_str()).collect();
    let text = text.join(" ");
    let asks = text.contains("--bootstrap") || text.contains("kafka-ready");
    let tool = TOOLS.iter().chain(&["kafka-ready"]).any(|tool| text.contains(tool));
    is_one_command(test) && asks && tool
}
