//! KL318: a command that creates topics with a single replica, in a cluster that has brokers for more.

use crate::rules::prelude::*;
use model::Topic;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = cx.members().filter(|node| node.is_broker()).count();
    if brokers < 3 {
        return;
    }
    let topics = cx.topics();
    let single: Vec<(&Topic, &Text)> = topics
        .filter_map(|t| Some((t, t.replication.as_ref().filter(|factor| factor.as_str().trim() == "1")?)))
        .collect();
    let Some(((_, first), more)) = single.split_first() else { return };
    let names: Vec<&str> = single.iter().map(|(topic, _)| topic.name.as_str()).collect();
    let (what, get) = if more.is_empty() { ("topic", "gets") } else { ("topics", "get") };
    let message = format!(
        "{what} {} {get} a single replica, although the cluster has {brokers} brokers",
        join_names(&names)
    );
    let finding = Diagnostic::at(Code::KL318, first.slice(), message)
        .label("only one copy")
        .severity(if cx.settings.production { Severity::Warning } else { Severity::Info })
        .help("A partition is offline while its broker is down, and lost with that broker's disk. Write --replication-factor 3.")
        .key("replication.factor");
    out.push(more.iter().fold(finding, |finding, (_, factor)| finding.related_text(factor, "here too")));
}
