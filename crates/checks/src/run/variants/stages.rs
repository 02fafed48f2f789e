//! No fix for one way to start compose files may change a value that is right for another.

use std::collections::BTreeSet;

use crate::base::prelude::*;
use model::DeploymentRef;
use model::stage::{Stage, Stages};

/// Which stages use each file, and which of them need each change.
#[derive(Default)]
pub(crate) struct StageNeeds<'m> {
    users: HashMap<FileId, Vec<(DeploymentRef, &'m Stage)>>,
    edits: HashMap<(Span, String), BTreeSet<&'m str>>,
    faults: HashMap<(Code, Span), BTreeSet<&'m str>>,
}

/// The stage that a finding is about.
pub(crate) fn stage_of<'m>(cx: &Context<'m>, finding: &Finding) -> Option<&'m Stage> {
    let stages = Stages::of(cx.model);
    if stages.all.is_empty() {
        return None;
    }
    let node = finding.culprits().first().or(finding.nodes.first()).and_then(|at| cx.model.node(*at));
    let process =
        node.and_then(|node| node.process).or_else(|| cx.model.clients.get(finding.client?)?.process);
    Stage::of_process(cx.model, process)
        .or_else(|| stages.all.get(stages.of_clusters.get(&finding.cluster?)?))
}

impl<'m> StageNeeds<'m> {
    pub(crate) fn new(model: &'m Model) -> StageNeeds<'m> {
        let mut needs = StageNeeds::default();
        for (at, project) in model.deployments.entries() {
            let Some(stage) = Stages::of(model).all.get(&at) else { continue };
            let variables =
                project.processes.iter().flat_map(|process| &process.environment).map(|one| one.name.file());
            let of_nodes = model.nodes_of(at).flat_map(|node| node.files.iter().chain(&node.mounted_files));
            for file in distinct(
                project.files.iter().chain(&project.env_files).chain(of_nodes).copied().chain(variables),
            ) {
                needs.users.entry(file).or_default().push((at, stage));
            }
        }
        needs
    }

    pub(crate) fn add(&mut self, cx: &Context<'m>, finding: &Finding) {
        let Some(stage) = stage_of(cx, finding) else { return };
        self.faults.entry((finding.code, finding.primary.span)).or_default().insert(stage.label());
        for edit in finding.fixes.iter().flat_map(|fix| &fix.edits) {
            self.edits.entry((edit.span, edit.replacement.clone())).or_default().insert(stage.label());
        }
    }

    /// Drops the fixes that would reach another stage, and says where the change belongs.
    pub(crate) fn redirect(&self, cx: &Context<'m>, finding: &mut Finding) {
        if finding.code.is_about_change() || finding.code == Code::KL903 {
            return;
        }
        let own = stage_of(cx, finding);
        if let Some(advice) = own
            .and_then(|own| self.keep_off_shared_lines(cx, own, finding))
            .or_else(|| keep_off_base(cx, finding))
        {
            finding.advice.push(advice.into());
        }
    }

    fn keep_off_shared_lines(&self, cx: &Context<'m>, own: &Stage, finding: &mut Finding) -> Option<String> {
        let mut reached = None;
        finding.fixes.retain(|fix| {
            let mut edits = fix.edits.iter();
            let shared = edits.find_map(|edit| {
                self.spared(cx, edit.span, self.edits.get(&(edit.span, edit.replacement.clone()))?)
            });
            let is_own = shared.is_none();
            reached = reached.take().or(shared);
            is_own
        });
        if !finding.fixes.is_empty() {
            return None;
        }

        let place = finding.primary.span;
        let (file, others) =
            reached.or_else(|| self.spared(cx, place, self.faults.get(&(finding.code, place))?))?;
        let how = match own.own_file.filter(|own| *own != file) {
            Some(own) => format!("Leave it as it is, and make the change in {}.", cx.sources.name(own)),
            None => {
                "If the change does not suit them, first copy today's value into their own files.".to_owned()
            }
        };
        let name = cx.sources.name(file);
        Some(match others.as_slice() {
            [only] if *only == name => {
                format!("{name} also works alone, where this change is not needed. {how}")
            }
            _ => format!(
                "{name} is also used for {}, where this change is not needed. {how}",
                join_names(&others)
            ),
        })
    }

    /// The file of `place`, with the stages that a change there would reach although they are not `needy`.
    fn spared(
        &self,
        cx: &Context<'m>,
        place: Span,
        needy: &BTreeSet<&str>,
    ) -> Option<(FileId, Vec<&'m str>)> {
        let others = self.users.get(&place.file)?.iter().filter(|(_, stage)| !needy.contains(stage.label()));
        let reached = distinct(
            others.filter(|(at, _)| !replaces(cx.model, *at, place)).map(|(_, stage)| stage.label()),
        );
        (!reached.is_empty()).then_some((place.file, reached))
    }
}

/// Does the project have another value wherever the one at `place` would count?
fn replaces(model: &Model, project: DeploymentRef, place: Span) -> bool {
    let Some(project) = model.deployments.get(project) else { return false };
    let variables = || project.processes.iter().flat_map(|process| &process.environment);
    let uses = |value: &Text| value.slice().spans().iter().any(|own| own.contains(place));
    let is_default = |value: &Text| value.slice().uses().any(|usage| usage.span.contains(place));

    !variables().filter_map(|one| one.value.as_ref()).any(uses)
        && variables().any(|one| {
            one.overrides.iter().any(|old| old.contains(place)) || one.value.as_ref().is_some_and(is_default)
        })
}

/// If an overlay replaces a variable of the other nodes, it is the overlay that lacks a line. The base may be right by itself.
fn keep_off_base(cx: &Context<'_>, finding: &mut Finding) -> Option<String> {
    let node = cx.model.node(*finding.culprits().first()?)?;
    let project = cx
        .model
        .deployment_of(node.process)
        .filter(|one| one.files.len() > 1 && cx.model.variant_of(node).is_none())?;
    let is_edited = |value: &Text| {
        finding.fixes.iter().flat_map(|fix| &fix.edits).any(|edit| value.place().contains(edit.span))
    };
    let own = cx
        .model
        .process_of(node)?
        .environment
        .iter()
        .find(|one| one.value.as_ref().is_some_and(is_edited))?;

    let base = own.name.file();
    let mut of_peers = project.processes.iter().filter_map(|process| process.variable(own.name.as_str()));
    let replaced =
        of_peers.find(|one| one.name.file() != base && one.overrides.iter().any(|old| old.file == base))?;
    if !finding.is_founding() && finding.blame.is_none() {
        return None;
    }
    finding.fixes.clear();
    Some(format!(
        "Make the change in {}, which sets {} for the other nodes.",
        cx.sources.name(replaced.name.file()),
        own.name
    ))
}
