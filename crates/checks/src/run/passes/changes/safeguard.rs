//! Makes the steps in the help texts about a change safe to follow.
//!
//! A step that stops nodes is preceded by what must be done first, such as retaining their volume claims. If a step
//! would still lose data, or apply a value that another finding calls wrong, its whole procedure is replaced with that
//! obstacle. Printing only the earlier steps would not be safe, because they may be irreversible.

use crate::base::changes::view::NodePair;
use crate::base::platform::rolling::compose_project_and_service;
use crate::base::prelude::*;
use crate::base::wording::old_disks::{reset_rolling_partition_step, retain_claims_step};
use crate::base::wording::quorum_kind::check_before_full_stop;
use crate::rules::changes::erases_data::restart::erased_by_restart;
use crate::rules::changes::save_data::save_data;
use kraftlint_model::storage::disks::DataDir;

const KEEP_DATA_DIRECTORY: &str =
    "This change also leaves a data directory behind, so first keep or move that.";

/// The sentence that tells the user what to do before a procedure can be safe.
struct Blocker(String);

/// The findings about the files of the later revision.
pub(crate) struct FileFindings<'f> {
    pub(crate) all: &'f [Finding],
    /// Returns `true` if no setting or comment hides the finding. This is slow.
    pub(crate) is_shown: &'f (dyn Fn(&Finding) -> bool + Sync),
}

/// The risks of applying the change to one cluster.
struct Safeguard<'s, 'm> {
    cx: &'s OneChange<'m>,
    /// The nodes that lose their data when they are restarted.
    erased: Vec<NodePair<'m>>,
    /// Whether a node no longer uses a persistent data directory that it had.
    leaves_disk: bool,
    /// The nodes that start with the earlier files, but not with the later ones.
    broken: Vec<&'m Node>,
    files: &'s FileFindings<'s>,
    /// The old and new node, by the new node.
    pairs: HashMap<NodeRef, NodePair<'m>>,
}

/// Rewrites the help text of each finding, so that its steps are safe to follow.
pub(crate) fn make_steps_safe(cx: &OneChange<'_>, files: &FileFindings<'_>, findings: &mut Sink) {
    if findings.is_empty() {
        return;
    }
    let is_newly_broken = |pair: &NodePair<'_>| {
        cx.health.fails_to_start(&pair.new.name) && !cx.before.problem_counts.fails_to_start(&pair.old.name)
    };
    let mut safeguard = Safeguard {
        cx,
        files,
        erased: erased_by_restart(cx),
        leaves_disk: cx.pairs().any(|pair| cx.changed_dirs(pair).lost.iter().any(DataDir::is_persistent)),
        broken: cx.pairs().filter(is_newly_broken).map(|pair| pair.new).collect(),
        pairs: cx.pairs().map(|pair| (pair.new.node_ref, pair)).collect(),
    };

    let (repairs, others): (Vec<_>, Vec<_>) =
        findings.iter_mut().partition(|finding| finding.code == Code::KL975);
    for finding in others {
        finding.advice = safeguard.safe_help(finding);
    }
    // The steps of KL975 format the disks again, so a stale `meta.properties` (KL134) does not block them.
    safeguard.broken.retain(|new| !cx.health.has_error(new.node_ref, &[Code::KL134]));
    for finding in repairs {
        finding.advice = safeguard.safe_help(finding);
    }
}

impl Safeguard<'_, '_> {
    /// Returns the parts of the finding's help text with their preconditions. The first part that cannot be made safe is replaced
    /// with its [`Blocker`], and ends the help text.
    fn safe_help(&self, finding: &Finding) -> Vec<Advice> {
        let mut help = Vec::new();
        for part in &finding.advice {
            let safe = self.with_preconditions(part);
            match safe.and_then(|safe| self.wrong_value(finding, part).map_or(Ok(safe), Err)) {
                Ok(safe) => help.extend(safe),
                Err(Blocker(blocker)) => {
                    let steps = vec![blocker.into(), "Then run kraftlint again for the other steps.".into()];
                    if matches!(part, Advice::Steps(_)) {
                        help.push(Advice::Steps(steps));
                    } else {
                        help.extend(steps);
                    }
                    break;
                }
            }
        }
        help
    }

    /// Returns a [`Blocker`] if `part` of the finding's help text would roll out a value that another finding calls wrong.
    ///
    /// Applying the files rolls out all of their values. A command only has the value that `finding` is about.
    fn wrong_value(&self, finding: &Finding, part: &Advice) -> Option<Blocker> {
        let applies_files = has_step(part, |step| matches!(step, Advice::Apply(..)));
        if !applies_files && !has_step(part, |step| matches!(step, Advice::Run(_))) {
            return None;
        }

        let is_rolled_out = |fault: &&Finding| {
            let (place, value) = (fault.primary.span, finding.primary.span);
            if place.contains(value) || value.contains(place) {
                return fault.nodes.is_empty() || self.comes_with_change(fault);
            }
            let is_same_key = !fault.keys.is_empty() && fault.keys.first() == finding.keys.first();
            (applies_files || is_same_key) && breaks_nodes(fault) && self.comes_with_change(fault)
        };
        let faults = self.files.all.iter().filter(|fault| calls_value_wrong(fault)).filter(is_rolled_out);
        let codes =
            distinct(faults.filter(|fault| (self.files.is_shown)(fault)).map(|fault| fault.code.id()));
        (!codes.is_empty()).then(|| Blocker(format!("First fix {} in the new files.", join_names(&codes))))
    }

    /// Returns `true` if `fault` is new on one of the cluster's nodes, or is about a value that changes there.
    fn comes_with_change(&self, fault: &Finding) -> bool {
        let mut nodes = self.cx.nodes.iter().filter_map(|node| Some((node.before, node.after?)));
        nodes.any(|(old, new)| {
            let is_as_before = |old: &Node| {
                self.cx.before.problem_counts.has_error_or_warning(old.node_ref, &[fault.code])
                    && fault.keys.first().is_none_or(|key| old.lookup(key).known() == new.lookup(key).known())
            };
            fault.nodes.contains(&new.node_ref) && !old.is_some_and(is_as_before)
        })
    }

    /// Returns `advice` with the preconditions of each step inserted before that step.
    fn with_preconditions(&self, advice: &Advice) -> Result<Vec<Advice>, Blocker> {
        match advice {
            Advice::Steps(steps) => Ok(vec![Advice::Steps(self.each_with_preconditions(steps)?)]),
            Advice::All(parts) => Ok(vec![Advice::All(self.each_with_preconditions(parts)?)]),
            Advice::Apply(node, step) => {
                let mut preconditions = self.preconditions(*node, *step)?;
                if *step == ApplyStep::AllAtOnce {
                    preconditions.splice(..0, check_before_full_stop(self.cx.transition()));
                }
                if self.leaves_disk && *step == ApplyStep::AllAtOnce {
                    preconditions.insert(0, KEEP_DATA_DIRECTORY.to_owned());
                }
                Ok(preconditions.into_iter().map(Advice::from).chain([advice.clone()]).collect())
            }
            _ => Ok(vec![advice.clone()]),
        }
    }

    fn each_with_preconditions(&self, parts: &[Advice]) -> Result<Vec<Advice>, Blocker> {
        let mut safe_parts = Vec::new();
        for part in parts {
            safe_parts.extend(self.with_preconditions(part)?);
        }
        Ok(safe_parts)
    }

    /// Returns what must be done before `step` is applied to `node`, or the [`Blocker`] if the step is not safe at all.
    fn preconditions(&self, node: NodeRef, step: ApplyStep) -> Result<Vec<String>, Blocker> {
        if !self.broken.is_empty() {
            let names = join_nodes(&self.broken);
            return Err(Blocker(format!("First fix the errors in the new files, which break {names}.")));
        }

        // These steps stop no node, so they cannot lose data.
        if matches!(step, ApplyStep::WithoutRestart | ApplyStep::StartNode) {
            return Ok(Vec::new());
        }
        if let Some(blocker) = save_data(&self.erased) {
            return Err(Blocker(blocker));
        }

        let before = &self.cx.before.model;
        let before_stopping = match step {
            ApplyStep::AllAtOnce if self.cx.pairs().any(|pair| self.is_renamed(pair)) => Some(
                "The containers are renamed, so first remove the old ones. For the CONTAINER of each node in \
                 `docker ps -a`, run `docker stop CONTAINER && docker rm CONTAINER`."
                    .to_owned(),
            ),
            ApplyStep::StopNode if self.pairs.get(&node).is_some_and(|pair| self.is_renamed(*pair)) => {
                Some("Its container is renamed, so first stop the old one with the old files.".to_owned())
            }
            ApplyStep::AllAtOnce => retain_claims_step(before, self.cx.old_nodes()),
            ApplyStep::StopNode => retain_claims_step(before, self.pairs.get(&node).map(|pair| pair.old)),
            _ => return Ok(Vec::new()),
        };
        Ok(before_stopping
            .into_iter()
            .chain(reset_rolling_partition_step(self.cx.model, self.cx.new_nodes()))
            .collect())
    }

    /// Returns `true` if Compose gives the node's container another name. It then leaves the old container running.
    fn is_renamed(&self, pair: NodePair<'_>) -> bool {
        compose_project_and_service(&self.cx.before.model, pair.old)
            .is_some_and(|old_name| Some(old_name) != compose_project_and_service(self.cx.model, pair.new))
    }
}

/// Returns `true` if `advice` or one of its nested steps meets the condition.
fn has_step(advice: &Advice, condition: fn(&Advice) -> bool) -> bool {
    match advice {
        Advice::Steps(parts) | Advice::All(parts) => parts.iter().any(|part| has_step(part, condition)),
        step => condition(step),
    }
}

/// Returns `true` for an error, and for a warning that a value does not work. A value that is only risky, such as one
/// replica, may be intended. KL134 is about a `meta.properties`, which applying the files does not roll out.
fn calls_value_wrong(fault: &Finding) -> bool {
    let does_not_work = breaks_nodes(fault) || fault.impact.effect == Effect::Misbehaves;
    fault.is_error_or_warning() && does_not_work && fault.code != Code::KL134
}

/// Returns `true` for an error, and for a finding that a node does not start or join.
fn breaks_nodes(fault: &Finding) -> bool {
    fault.is_error() || matches!(fault.impact.effect, Effect::RefusesStart | Effect::CannotJoin)
}
