//! Which usual causes of a log line the files rule out, and what remains outside the files.
//!
//! The absence of a finding proves nothing. A cause is only ruled out if the founding check that it would break has passed.

use super::KnownLine;
use super::entries::{split_name, without_colours};
use super::likelihood::{self, LoggedConnection};
use crate::base::diagnostic::Code;
use crate::base::report::{Cluster, FoundingCheck, Report, Status};
use kraftlint_reading::source::path;

const STALE_REGISTRATION: &str = "Your files do not give this node id to a second node. The node was probably killed, and came back \
    before its old registration expired. It retries by itself, so wait a few seconds. If the error keeps coming, find out why \
    the node crashes, or look for a node with the same id outside these files.";

const OTHER_SETTINGS: &str = "Your files rule out the usual causes of this error. Check that the nodes really use these files, and \
    that they were restarted after the last change.";

/// The causes of a log line for which the files have no finding, but which may still apply.
pub struct OpenCauses {
    /// The rules that describe them, the likeliest first.
    pub rules: Vec<Code>,
    /// What probably happened outside the files, if the files rule out the usual cause.
    pub outside_files: Option<String>,
}

/// Leaves out the rules of `line` that have a finding, and those that the files rule out.
pub fn open_causes(log: &str, line: &KnownLine, report: &Report) -> OpenCauses {
    let text = log.lines().nth(line.number).unwrap_or_default();
    let has_proof = report.unread.is_empty() && is_about_these_nodes(text, report);
    let mut unconfirmed = likelihood::rank(line.rules.clone(), text);
    unconfirmed.retain(|rule| !line.confirmed.contains(rule));
    if let Some(advice) =
        unreachable_controller(text, report).filter(|_| has_proof && line.confirmed.is_empty())
    {
        return OpenCauses { rules: Vec::new(), outside_files: Some(advice) };
    }
    let (ruled_out, mut rules): (Vec<Code>, Vec<_>) =
        unconfirmed.into_iter().partition(|rule| has_proof && is_ruled_out(*rule, report));

    let outside_files = if ruled_out.is_empty() || !line.confirmed.is_empty() {
        None
    } else if ruled_out.contains(&Code::KL101) && is_about_registration(text) {
        Some(STALE_REGISTRATION.to_owned())
    } else if ruled_out.contains(&Code::KL133) && text.to_ascii_lowercase().contains("cluster") {
        // The page of KL134 says how to repair the directory.
        rules.retain(|rule| *rule != Code::KL134);
        rules.insert(0, Code::KL134);
        Some(stale_disk(text, report))
    } else {
        rules.is_empty().then(|| OTHER_SETTINGS.to_owned())
    };
    OpenCauses { rules, outside_files }
}

/// What to check if a node cannot connect to a controller, although the files have that controller at that address and its port is open.
fn unreachable_controller(text: &str, report: &Report) -> Option<String> {
    let (id, rest) = text.split_once("Connection to node ")?.1.split_once(" (")?;
    let (host, port) = rest.split_once(") could not be established")?.0.rsplit_once(':')?;
    let cluster =
        only_cluster(report).filter(|_| LoggedConnection::of(text) == Some(LoggedConnection::Quorum))?;
    let node = cluster.nodes.iter().find(|node| node.id.is_some() && node.id == id.parse().ok())?;

    // Java prints an address as `name/ip`. If the files do not have it, the node runs with other settings.
    let voters = node.voters.as_ref()?;
    let is_in_files = host.split('/').any(|host| voters.contains(&format!("{id}@{host}:{port}")));
    let holds =
        |check| cluster.answers.iter().any(|answer| answer.check == check && answer.status == Status::Holds);
    (is_in_files && holds(FoundingCheck::Voters) && holds(FoundingCheck::ControllerPort)).then(|| {
        format!(
            "Your files have the right address for node {id}, which is {}, and nothing in them closes its port. Check that this \
             node is running, and that no firewall blocks port {port}.",
            node.name
        )
    })
}

/// Nodes that kraftlint takes for separate clusters may still reach each other, and nothing has compared those.
fn only_cluster(report: &Report) -> Option<&Cluster> {
    let mut clusters = report.clusters.iter().filter(|cluster| !cluster.nodes.is_empty());
    clusters.next().filter(|_| clusters.next().is_none())
}

fn stale_disk(text: &str, report: &Report) -> String {
    // Only an error about meta.properties comes from the node whose directory is wrong.
    let node = logged_by(text, report).filter(|_| text.contains("meta.properties"));
    format!(
        "With your files, every node gets the same fixed cluster id, so the data directory of {} was probably formatted earlier \
         with another id. Compare cluster.id in its meta.properties with your files. The directory may hold data, so read \
         the page of KL134 before you delete anything.",
        node.unwrap_or("a node")
    )
}

/// The node whose container Compose names before the line, as in `kafka-1  | `.
fn logged_by<'r>(text: &str, report: &'r Report) -> Option<&'r str> {
    let text = without_colours(text);
    let (container, _) = split_name(&text)?;
    let names = || report.nodes().map(|node| path::file_name(&node.name));
    names()
        .find(|name| *name == container)
        .or(names().find(|name| container.strip_suffix("-1") == Some(name)))
}

fn is_about_registration(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    text.contains("duplicate") || text.contains("is registered with")
}

/// False if the files have no nodes, or the line names a node id or expects a cluster id that no node has.
fn is_about_these_nodes(text: &str, report: &Report) -> bool {
    let is_in_word = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, '-' | '_');
    let mut before = "";
    for word in text.split(|sign| !is_in_word(sign)).filter(|word| !word.is_empty()) {
        let is_known = match (before, word.parse::<i64>()) {
            ("broker" | "node" | "Node" | "id" | "nodeId", Ok(id @ 0..)) => {
                report.nodes().any(|node| node.id == Some(id))
            }
            ("Expected", _) if text.contains("cluster.id") => {
                report.nodes().any(|node| node.cluster_id.as_deref() == Some(word))
            }
            _ => true,
        };
        if !is_known {
            return false;
        }
        before = word;
    }
    report.node_count() > 0
}

fn is_ruled_out(rule: Code, report: &Report) -> bool {
    // A hint does not break a check.
    if rule.meta().breaks.is_empty() || report.diagnostics.iter().any(|finding| finding.code == rule) {
        return false;
    }
    let Some(cluster) = only_cluster(report) else { return false };
    rule.meta().breaks.iter().all(|check| is_proven(*check, cluster))
}

fn is_proven(check: FoundingCheck, cluster: &Cluster) -> bool {
    let Some(answer) = cluster.answers.iter().find(|answer| answer.check == check) else { return false };
    let holds = answer.status == Status::Holds;
    let is_alone = answer.status == Status::NotApplicable
        && matches!(cluster.nodes.as_slice(), [node] if node.id.is_some() && node.voters.is_some());
    match check {
        FoundingCheck::NodeIds => holds || is_alone,
        // An id that a script generates is the same on all nodes, but changes each time the script runs.
        FoundingCheck::ClusterId => {
            (holds || is_alone) && cluster.nodes.iter().all(|node| node.cluster_id.is_some())
        }
        FoundingCheck::Voters | FoundingCheck::ControllerListener => holds,
        // A firewall or a producer need not be in the files.
        FoundingCheck::ControllerPort | FoundingCheck::MessageSizes => false,
    }
}
