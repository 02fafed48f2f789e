//! Programs that can be members of the same group, because they are of one kind and run together.

use crate::base::lookups::cluster_programs::{beside, of_absent_brokers, servers};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::{WorkerGroup, karapace};

/// Two programs that can be members of one kind of group, if both run at the same time.
pub(super) fn pairs<'m>(cx: &OneCluster<'m>) -> Vec<[(&'m Neighbour, &'static WorkerGroup); 2]> {
    let mut together = Groups::default();
    for neighbour in beside(cx).chain(of_absent_brokers(cx)).filter(|n| !is_proxy(cx, n)) {
        let Some(group) = &neighbour.program.group else { continue };
        // Without nodes, only the same address in one project shows that two programs have the same brokers.
        let brokers = match cx.cluster.nodes.is_empty() {
            true => match neighbour.process.zip(servers(neighbour)) {
                Some((at, servers)) => Some((at.deployment, servers)),
                None => continue,
            },
            false => None,
        };
        together.add(brokers, (neighbour, group));
    }
    let mut pairs = Vec::new();
    for all in together.into_values() {
        for (i, a) in all.iter().enumerate() {
            for b in all.iter().skip(i + 1) {
                if a.1.description.eq_ignore_ascii_case(b.1.description) && run_together(cx, a.0, b.0) {
                    pairs.push([*a, *b]);
                }
            }
        }
    }
    pairs
}

/// Karapace has two programs in one image.
fn is_proxy(cx: &Context<'_>, neighbour: &Neighbour) -> bool {
    let process = neighbour.process.and_then(|at| cx.model.process(at));
    let command =
        process.into_iter().flat_map(|process| process.actions().own_words()).map(|word| word.as_str());
    let is_on = |key: &str| {
        neighbour.non_blank_setting(key).is_some_and(|s| s.value.as_str().eq_ignore_ascii_case("true"))
    };
    neighbour.program.name == karapace::PROGRAM.name && karapace::is_only_proxy(command, is_on)
}

/// Services with different profiles are alternatives, and so are those of one name in one folder.
pub(super) fn run_together(cx: &Context<'_>, a: &Neighbour, b: &Neighbour) -> bool {
    let (Some(x), Some(y)) = (a.process, b.process) else { return true };
    let (Some(one), Some(other)) = (cx.model.process(x), cx.model.process(y)) else { return true };
    if x.deployment != y.deployment {
        return a.folder != b.folder || one.name.as_str() != other.name.as_str();
    }
    one.workload().runs_with(other.workload())
}
