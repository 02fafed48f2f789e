//! KL610: voters that wait until a node is healthy, although that node needs a majority of the voters to become healthy.

use crate::base::lookups::health_command::{TOOLS, is_one_command};
use crate::base::prelude::*;
use reading::compose::Dependency;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    out.extend(judge(cx));
}

fn judge(cx: &OneCluster<'_>) -> Option<Finding> {
    let list = cx.listed().first()?;
    let ids: Vec<i32> = list.voters().filter_map(|v| v.id).collect();
    let mut starts = Starts { cx, known: HashMap::default() };
    // The voters that wait, each with what it waits for.
    let mut waiting: Vec<(ProcessRef, Wait<'_>)> = Vec::new();
    for node in cx.members().filter(|n| n.is_controller() && n.id().is_some_and(|id| ids.contains(&id))) {
        let Some(at) = node.process else { continue };
        if let Some(wait) = starts.waits(at, 0) {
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
            finding = finding.related_text(&other.asked.service, "this waits too");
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
    asked: &'m Dependency,
    /// The node that must be healthy first.
    on: &'m Process,
    test: &'m Words,
}

struct Starts<'c, 'm> {
    cx: &'c OneCluster<'m>,
    known: HashMap<ProcessRef, Option<Wait<'m>>>,
}

impl<'m> Starts<'_, 'm> {
    /// The node that `at` waits for, directly or through other services.
    fn waits(&mut self, at: ProcessRef, depth: usize) -> Option<Wait<'m>> {
        const DEEP: usize = 64;
        if let Some(known) = self.known.get(&at) {
            return *known;
        }
        if depth > DEEP {
            return None;
        }
        // Compose rejects services that depend on each other in a circle. This ends the search there.
        self.known.insert(at, None);
        let process = self.cx.model.process(at)?;
        let found = process.depends_on.iter().filter(|d| d.required).find_map(|d| self.behind(at, d, depth));
        self.known.insert(at, found);
        found
    }

    fn behind(&mut self, at: ProcessRef, asked: &'m Dependency, depth: usize) -> Option<Wait<'m>> {
        let to = self.cx.model.process_named(at.deployment, asked.service.as_str())?;
        let on = self.cx.model.process(to)?;
        let healthy = asked.condition.as_ref().is_some_and(|c| c.known() == Some("service_healthy"));
        if healthy
            && let Some(test) = on.health_words().filter(|t| needs_quorum(t))
            && self.cx.model.node_of(to).and_then(|n| self.cx.cluster_of(n)) == Some(self.cx.at)
        {
            return Some(Wait { asked, on, test });
        }
        self.waits(to, depth + 1).map(|wait| Wait { asked, ..wait })
    }
}

/// Does the result of the check depend on an answer from Kafka? An open port does not need a quorum.
fn needs_quorum(test: &Words) -> bool {
    let text: Vec<&str> = test.words.iter().map(|w| w.as_str()).collect();
    let text = text.join(" ");
    let asks = text.contains("--bootstrap") || text.contains("kafka-ready");
    let tool = TOOLS.iter().chain(&["kafka-ready"]).any(|tool| text.contains(tool));
    is_one_command(test) && asks && tool
}
