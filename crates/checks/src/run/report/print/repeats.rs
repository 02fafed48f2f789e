//! What several variants or projects would print in the same words at the same place is printed once.

use std::mem;

use super::{names, to_change};
use crate::base::diagnostic::Diagnostic;
use crate::base::prelude::*;
use crate::run::report::variants::other_clusters::dependents::short_names;
use crate::run::report::variants::other_clusters::needs::new_values;
use crate::run::report::variants::stages::stage_of;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_model::mention::{Mention, names_in, renamed, unmarked};
use kraftlint_model::{DeploymentRef, Variant};
use kraftlint_reading::compose::StartEvidence;

/// A diagnostic, with what it takes to find its repeats.
pub(crate) struct PrintedDiagnostic<'m> {
    pub(crate) diagnostic: Diagnostic,
    pub(super) gist: FindingGist,
    pub(super) variants: Vec<&'m Variant>,
    pub(super) stage: Option<&'m Stage>,
    pub(super) to_change: Option<Span>,
}

/// What a finding says and where, whichever deployment it is about.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct FindingGist {
    code: Code,
    place: Span,
    message: String,
}

impl FindingGist {
    pub(super) fn of(cx: &Context<'_>, finding: &Finding, is_in_variant: bool) -> FindingGist {
        let mut message = names::message(finding);
        if stage_of(cx, finding).is_some()
            || names_in(&message).any(|name| cx.model.compose.stages.is_staged_name(name))
        {
            message = renamed(&message, |one| Mention {
                name: one.name.rsplit(['/', ':']).next().unwrap_or(one.name),
                ..one
            });
        } else if let Some(node) = finding.nodes.first().and_then(|at| cx.model.node(*at)) {
            if cx.model.is_numbered(node) {
                message = names::for_workload(cx.model, &message, node);
            }
            let workload = cx.model.workload_name(node);
            let project = workload.trim_end_matches(|c| c != '/' && c != ':');
            message =
                renamed(
                    &message,
                    |one| if one.name.starts_with(workload) { without(project, one) } else { one },
                );
            if is_in_variant {
                message = without_folder(&message, path::parent(&node.name));
            }
        }
        let message = unmarked(&message).into_owned();
        FindingGist { code: finding.code, place: cx.sources.origin(finding.primary.span), message }
    }
}

fn without<'t>(prefix: &str, one: Mention<'t>) -> Mention<'t> {
    Mention { name: one.name.strip_prefix(prefix).unwrap_or(one.name), ..one }
}

fn without_folder(message: &str, folder: &str) -> String {
    renamed(message, |one| without(&path::child(folder, ""), one))
}

/// The variants in which a rule finds something at a place.
#[derive(Default)]
pub(super) struct SameFaults<'m>(HashMap<(Code, Span), Vec<Occurrence<'m>>>);

struct Occurrence<'m> {
    variant: &'m Variant,
    message: String,
    new_values: Vec<String>,
}

impl<'m> SameFaults<'m> {
    pub(super) fn add(&mut self, finding: &Finding, gist: &FindingGist, variant: &'m Variant) {
        let one = Occurrence { variant, message: gist.message.clone(), new_values: new_values(finding) };
        self.0.entry((gist.code, gist.place)).or_default().push(one);
    }

    /// Those that get the same message, or need the same values.
    pub(super) fn variants(&self, finding: &Finding, gist: &FindingGist) -> Vec<&'m Variant> {
        let values = new_values(finding);
        let here = self.0.get(&(gist.code, gist.place)).into_iter().flatten();
        let same = here.filter(|other| other.message == gist.message || other.new_values == values);
        each_once(same.map(|other| other.variant).collect())
    }
}

fn each_once(mut variants: Vec<&Variant>) -> Vec<&Variant> {
    variants.order_by_key(|variant| &variant.name);
    variants.dedup_by_key(|variant| variant.name.as_str());
    variants
}

/// Findings that would be repeats, but one is a warning and the other a hint. A baseline may have one entry for both.
pub(crate) struct SeverityTwins(HashMap<Twin, Twin>);

/// The rule, the place, the severity and the first node.
type Twin = (Code, Span, Severity, Option<String>);

fn as_twin(finding: &Diagnostic) -> Twin {
    (finding.code, finding.found_at(), finding.severity, finding.nodes.first().cloned())
}

impl SeverityTwins {
    /// Lets baselines also know each by the fingerprint of the other.
    pub(crate) fn share_fingerprints(&self, findings: &mut [Diagnostic]) {
        if self.0.is_empty() {
            return;
        }

        let fingerprints = HashMap::from_iter(findings.iter().map(|one| (as_twin(one), one.fingerprint)));
        for finding in findings {
            let of_twin = self.0.get(&as_twin(finding)).and_then(|twin| fingerprints.get(twin));
            finding.identity.former_fingerprint = finding.identity.former_fingerprint.or(of_twin.copied());
        }
    }
}

/// The first of each, which names the nodes and the variants of its repeats.
pub(crate) fn once(all: Vec<PrintedDiagnostic<'_>>, model: &Model) -> (Vec<Diagnostic>, SeverityTwins) {
    let mut positions: HashMap<_, HashMap<Severity, usize>> = HashMap::default();
    let mut kept: Vec<(Diagnostic, Vec<&Variant>)> = Vec::with_capacity(all.len());

    let mut stages: HashMap<usize, Vec<&Stage>> = HashMap::default();
    for PrintedDiagnostic { mut diagnostic, gist, variants, stage, to_change } in all {
        to_change::mark(&mut diagnostic, to_change);
        let identity = (gist, diagnostic.policy.clone(), diagnostic.changed_cluster());
        let position =
            *positions.entry(identity).or_default().entry(diagnostic.severity).or_insert(kept.len());
        let is_other_stage = stage.is_some_and(|stage| {
            let known = stages.entry(position).or_default();
            known.push(stage);
            known.first().is_some_and(|first| first.name != stage.name)
        });
        let Some((first, known)) = kept.get_mut(position) else {
            kept.push((diagnostic, variants));
            continue;
        };

        // Baselines know that of the first project in the alphabet.
        if is_other_stage {
            let new = diagnostic.nodes.iter().filter(|node| !first.nodes.contains(node));
            first.in_other_stages.extend(new.cloned());
            first.compared.append(&mut diagnostic.compared);
        } else if variants.is_empty() && unmarked(&diagnostic.message) < unmarked(&first.message) {
            mem::swap(first, &mut diagnostic);
        }
        first.absorb(&mut diagnostic);
        diagnostic.nodes.iter().for_each(|node| first.add_node(node));
        // Only the label of a values file or an overlay leads to a value from a whole file.
        let names_variant = |span: Span| span.end == 0 && first.trail.contains(&span);
        first.related.retain(|label| !names_variant(label.span) || diagnostic.related.contains(label));
        known.extend(variants);
    }

    let mut twins = HashMap::default();
    for by_severity in positions.values().filter(|by_severity| by_severity.len() > 1) {
        let find = |severity| Some(as_twin(&kept.get(*by_severity.get(&severity)?)?.0));
        if let (Some(warning), Some(hint)) = (find(Severity::Warning), find(Severity::Info)) {
            twins.extend([(warning.clone(), hint.clone()), (hint, warning)]);
        }
    }
    let families = Families::new(model);
    for (position, stages) in stages {
        if let Some((diagnostic, _)) = kept.get_mut(position) {
            name_stages(diagnostic, &stages, &families);
        }
    }
    let named = kept.into_iter().map(|(diagnostic, variants)| naming(diagnostic, &each_once(variants)));
    (named.collect(), SeverityTwins(twins))
}

/// The names of the stages that share their nodes, by the first of them.
struct Families<'m>(HashMap<DeploymentRef, Vec<&'m str>>);

impl<'m> Families<'m> {
    fn new(model: &'m Model) -> Families<'m> {
        let mut names: HashMap<_, Vec<_>> = HashMap::default();
        // It only has the findings that no other stage has.
        for stage in
            model.compose.stages.by_project.values().filter(|stage| stage.evidence != StartEvidence::Plain)
        {
            names.entry(stage.first_project).or_default().push(stage.name.as_str());
        }
        Families(names)
    }

    /// Are their nodes started in no other way than in these `stages`?
    fn have_only(&self, stages: &[&Stage]) -> bool {
        let given = HashSet::from_iter(stages.iter().map(|stage| stage.name.as_str()));
        let firsts = distinct(stages.iter().map(|stage| stage.first_project));
        firsts.iter().filter_map(|first| self.0.get(first)).flatten().all(|name| given.contains(name))
    }
}

/// Says in which `stages` the finding holds, unless that is all of them, or the one whose own file has the line.
fn name_stages(diagnostic: &mut Diagnostic, stages: &[&Stage], families: &Families<'_>) {
    let is_evident = stages.iter().all(|stage| {
        stage
            .distinguishing_file
            .is_some_and(|own| stage.name.is_empty() || own == diagnostic.primary.span.file)
    });
    match distinct(stages.iter().map(|stage| stage.label())).as_slice() {
        [_] if is_evident => {}
        [_] if stages.iter().all(|stage| stage.name.is_empty()) && families.have_only(stages) => {}
        [only] => {
            let label = format!("{} (in the deployment {only})", diagnostic.primary.message);
            diagnostic.primary.message = label.trim_start().to_owned().into();
        }
        names => {
            // The nodes of a base have no stage in their names, and may need their folders to tell the hosts apart.
            let is_of_base = stages.first().is_some_and(|first| first.name.is_empty())
                && stages.iter().any(|stage| stage.kind == StageKind::Trial);
            if !is_of_base {
                diagnostic.message =
                    renamed(&diagnostic.message, |one| Mention { name: path::file_name(one.name), ..one });
            }
            if !families.have_only(stages) {
                diagnostic.message += &format!(" (in the deployments {})", join_names(names));
            }
        }
    }
}

fn naming(mut diagnostic: Diagnostic, variants: &[&Variant]) -> Diagnostic {
    if variants.len() < 2 {
        return diagnostic;
    }
    // The pods of all of them have the same names, apart from their folder.
    for variant in variants.iter().filter(|variant| !variant.outputs.is_empty()) {
        diagnostic.message = without_folder(&diagnostic.message, &variant.name);
    }
    diagnostic.message =
        format!("{} (in the deployments {})", diagnostic.message, join_names(&short_names(variants)));
    diagnostic
}
