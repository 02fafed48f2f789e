//! Tries the steps of each help in the model before they are printed.
//!
//! A step that stops nodes gets what must come first. If one loses data all the same, or applies files with
//! which a node does not start, none of its procedure is printed: an earlier step may be final.

use crate::base::changes::view::NodePair;
use crate::base::platform::rolling::compose_name;
use crate::base::prelude::*;
use crate::base::wording::old_disks::{lift_partition, retain_claims};
use crate::rules::changes::erases_data::restart::erased_by_restart;
use crate::rules::changes::save_data::save_data;
use kraftlint_model::storage::disks::DataDir;

const LEAVES_DISK: &str = "This change also leaves a data directory behind, so first keep or move that.";

/// What the user must do before a procedure is safe.
struct Blocker(String);

struct Safeguard<'s, 'm> {
    cx: &'s OneChange<'m>,
    /// The nodes that a restart leaves empty.
    erased: Vec<NodePair<'m>>,
    /// A node no longer finds a directory that it had.
    leaves_disk: bool,
    /// The nodes that run, but do not start with the later files.
    broken: Vec<&'m Node>,
    pairs: HashMap<NodeRef, NodePair<'m>>,
}

pub(crate) fn try_steps(cx: &OneChange<'_>, found: &mut Sink) {
    if found.is_empty() {
        return;
    }
    let breaks =
        |pair: &NodePair<'_>| cx.health.fails(&pair.new.name) && !cx.before.health.fails(&pair.old.name);
    let mut safeguard = Safeguard {
        cx,
        erased: erased_by_restart(cx),
        leaves_disk: cx.pairs().any(|pair| cx.changed_dirs(pair).lost.iter().any(DataDir::is_persistent)),
        broken: cx.pairs().filter(breaks).map(|pair| pair.new).collect(),
        pairs: cx.pairs().map(|pair| (pair.new.node_ref, pair)).collect(),
    };

    let (repairs, others): (Vec<_>, Vec<_>) =
        found.iter_mut().partition(|finding| finding.code == Code::KL975);
    for finding in others {
        finding.advice = safeguard.help(&finding.advice);
    }
    // A disk with the old id is just what these steps cure.
    safeguard.broken.retain(|new| !cx.health.has_error(new.node_ref, &[Code::KL134]));
    for finding in repairs {
        finding.advice = safeguard.help(&finding.advice);
    }
}

impl Safeguard<'_, '_> {
    /// The help ends at the first procedure that is not safe.
    fn help(&self, parts: &[Advice]) -> Vec<Advice> {
        let mut help = Vec::new();
        for part in parts {
            match self.tried(part) {
                Ok(safe) => help.extend(safe),
                Err(Blocker(first)) => {
                    let steps = vec![first.into(), "Then run kraftlint again for the other steps.".into()];
                    help.extend(if matches!(part, Advice::Steps(_)) {
                        vec![Advice::Steps(steps)]
                    } else {
                        steps
                    });
                    break;
                }
            }
        }
        help
    }

    /// The same advice, after all that it needs.
    fn tried(&self, advice: &Advice) -> Result<Vec<Advice>, Blocker> {
        match advice {
            Advice::Steps(steps) => Ok(vec![Advice::Steps(self.each_tried(steps)?)]),
            Advice::All(parts) => Ok(vec![Advice::All(self.each_tried(parts)?)]),
            Advice::Apply(node, step) => {
                let mut first = self.preconditions(*node, *step)?;
                if self.leaves_disk && *step == ApplyStep::AllAtOnce {
                    first.insert(0, LEAVES_DISK.to_owned());
                }
                Ok(first.into_iter().map(Advice::from).chain([advice.clone()]).collect())
            }
            _ => Ok(vec![advice.clone()]),
        }
    }

    fn each_tried(&self, parts: &[Advice]) -> Result<Vec<Advice>, Blocker> {
        let mut all = Vec::new();
        for part in parts {
            all.extend(self.tried(part)?);
        }
        Ok(all)
    }

    fn preconditions(&self, node: NodeRef, step: ApplyStep) -> Result<Vec<String>, Blocker> {
        if !self.broken.is_empty() {
            let names = join_nodes(&self.broken);
            return Err(Blocker(format!("First fix the errors in the new files, which break {names}.")));
        }

        if matches!(step, ApplyStep::WithoutRestart | ApplyStep::StartNode) {
            return Ok(Vec::new());
        }
        if let Some(first) = save_data(&self.erased) {
            return Err(Blocker(first));
        }

        let before = &self.cx.before.model;
        let is_renamed = |pair: NodePair<'_>| {
            compose_name(before, pair.old)
                .is_some_and(|old| Some(old) != compose_name(self.cx.model, pair.new))
        };
        let stop = match step {
            ApplyStep::AllAtOnce if self.cx.pairs().any(is_renamed) => Some(
                "The containers are renamed, so first remove the old ones. For the CONTAINER of each node in \
                 `docker ps -a`, run `docker stop CONTAINER && docker rm CONTAINER`."
                    .to_owned(),
            ),
            ApplyStep::StopNode if self.pairs.get(&node).is_some_and(|pair| is_renamed(*pair)) => {
                Some("Its container is renamed, so first stop the old one with the old files.".to_owned())
            }
            ApplyStep::AllAtOnce => retain_claims(before, self.cx.earlier()),
            ApplyStep::StopNode => retain_claims(before, self.pairs.get(&node).map(|pair| pair.old)),
            _ => return Ok(Vec::new()),
        };
        Ok(stop.into_iter().chain(lift_partition(self.cx.model, self.cx.later())).collect())
    }
}
