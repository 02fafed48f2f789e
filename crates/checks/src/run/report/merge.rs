//! The pods of a workload, and the hosts of a template, have one text in the files, so a fault that they share is
//! reported once.

use std::cmp::Reverse;

use crate::base::prelude::*;

/// The findings that one mistake causes.
pub(crate) struct MergedFindings {
    /// The most severe one, with the nodes of all.
    pub(crate) first: Finding,
    /// Those of the other pods or hosts.
    pub(crate) copies: Vec<Finding>,
}

/// What the findings of a fault have in common.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Cause<'m> {
    workload: &'m str,
    code: Code,
    policy: Option<String>,
    line: (FileId, usize),
    key: Option<String>,
    changed_cluster: Option<ClusterRef>,
}

/// The faults, in the order of their first findings.
pub(crate) fn faults(cx: &Context<'_>, found: Sink) -> Vec<MergedFindings> {
    let mut faults: Vec<MergedFindings> = Vec::with_capacity(found.len());
    let mut positions = HashMap::default();
    let mut times: HashMap<(NodeRef, Cause<'_>), usize> = HashMap::default();

    for finding in found {
        let mut position = faults.len();
        if let Some(node) = numbered_node(cx.model, &finding) {
            // If one pod has it twice, these are two faults.
            let cause = cause(cx, &finding, node);
            let time = times.entry((node.node_ref, cause.clone())).or_default();
            *time += 1;
            position = *positions.entry((cause, *time)).or_insert(position);
        }
        match faults.get_mut(position) {
            Some(fault) => fault.copies.push(finding),
            None => faults.push(MergedFindings { first: finding, copies: Vec::new() }),
        }
    }
    faults.into_iter().map(|fault| fault.united(cx)).collect()
}

/// The first node of a finding, if it is one of several that are made of one text.
pub(crate) fn numbered_node<'m>(model: &'m Model, finding: &Finding) -> Option<&'m Node> {
    model.node(*finding.nodes.first()?).filter(|node| model.is_numbered(node))
}

fn cause<'m>(cx: &Context<'m>, finding: &Finding, node: &'m Node) -> Cause<'m> {
    // Each pod has its own entry in a list of voters, and each host its own rendered file.
    let place = finding.primary.span;
    let place = if node.host.is_some() { cx.sources.origin(place) } else { place };
    Cause {
        workload: cx.model.workload_name(node),
        code: finding.code,
        policy: finding.policy.clone(),
        line: cx.sources.line(place),
        key: finding.keys.first().cloned(),
        changed_cluster: finding.changed_cluster(),
    }
}

impl MergedFindings {
    fn united(self, cx: &Context<'_>) -> MergedFindings {
        if self.copies.is_empty() {
            return self;
        }
        let mut copies = self.copies;
        copies.insert(0, self.first);
        copies.order_by_key(|finding| Reverse(finding.current_severity()));
        let mut first = copies.remove(0);

        for copy in &copies {
            first.assessment.is_worsened |= copy.assessment.is_worsened;
            if let Some(blame) = &mut first.assessment.blame {
                let others = copy.culprits().into_iter().filter(|node| blame.nodes.first() != Some(node));
                blame.nodes.extend(Vec::from_iter(others));
            }
            copy.nodes.iter().for_each(|node| first.add_node(*node));
            first.compared.retain(|(node, _)| copy.at_fault().all(|other| other != *node));
        }
        let mut fault = MergedFindings { first, copies };
        fault.keep_common_fixes(cx);
        fault
    }

    /// Drops the fixes that only fit one pod, and would break the others.
    fn keep_common_fixes(&mut self, cx: &Context<'_>) {
        let edits = |fix: &Fix| {
            Vec::from_iter(
                fix.edits.iter().map(|edit| (cx.sources.origin(edit.span), edit.replacement.clone())),
            )
        };
        for copy in &self.copies {
            self.first.fixes.retain(|fix| copy.fixes.iter().any(|other| edits(other) == edits(fix)));
        }
    }
}
