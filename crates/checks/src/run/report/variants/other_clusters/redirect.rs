//! Takes from a finding the fixes that would reach another cluster, and sends its advice to the cluster's own file.

use super::dependents::{DependentCluster, is_only_suspected, who_else_uses};
use super::needs::{addressed_nodes, client_process, need_of_edit, need_of_mark, needs_of_values};
use super::own_file::{OwnFiles, OwnLines, ServiceVariables};
use super::reach::{ChangeOwners, SharingClusters};
use crate::base::advice::new_lines::{SampleEntry, written};
use crate::base::diagnostic::Secrets;
use crate::base::english::{sentence, these_lines};
use crate::base::finding::advice::NewValues;
use crate::base::prelude::*;
use crate::base::survey::NeededChange;
use crate::base::wording::set_key::{KeySpelling, with_moved_port};
use crate::run::passes::severity_by_doubt::plain_starts::is_plain_start;

/// Changes the fixes and the advice of `finding` so that they spare other clusters. False if they do that anyway.
pub(crate) fn spare_other_clusters<'m>(
    cx: &'m Context<'m>,
    reach: &SharingClusters<'m>,
    owners: &ChangeOwners<'m>,
    finding: &mut Finding,
) -> bool {
    if owners.clusters.is_empty() {
        return false;
    }
    let redirect = Redirect { cx, reach, owners };

    let mut withheld = None;
    for mut fix in std::mem::take(&mut finding.fixes) {
        match redirect.first_shared(fix.edits.iter().map(|edit| need_of_edit(cx, edit))) {
            Some(shared) => _ = withheld.get_or_insert((fix, shared)),
            None => {
                reach.name_unchecked(owners, &mut fix);
                finding.fixes.push(fix);
            }
        }
    }
    if !finding.fixes.is_empty() {
        return false;
    }
    if owners.clusters.iter().all(|cluster| is_plain_start(cx.model, *cluster)) {
        return send_to_variable(finding);
    }
    if redirect.move_new_values(finding) {
        return true;
    }

    let (fix, shared) = withheld.unzip();
    let Some(shared) = shared.or_else(|| redirect.first_shared([need_of_mark(finding)])) else {
        return false;
    };
    let advice = redirect.instead_of_prose(finding, fix.as_ref(), &shared);
    advice.add_to(&mut finding.advice);
    true
}

/// The known starts need the lines of the compose file, so an assumed plain start can only get another value for its variable.
fn send_to_variable(finding: &mut Finding) -> bool {
    let mut is_reworded = false;
    for part in &mut finding.advice {
        let Advice::Set(new) = part else { continue };
        let values = Vec::from_iter(new.values.iter().map(|(key, value)| format!("{key} becomes {value}")));
        *part = sentence(
            &new.lead,
            &format!("change the value of the variable, so that {}.", join_names(&values)),
        )
        .into();
        is_reworded = true;
    }
    is_reworded
}

/// One finding's view of the other clusters.
struct Redirect<'r, 'm> {
    cx: &'m Context<'m>,
    reach: &'r SharingClusters<'m>,
    owners: &'r ChangeOwners<'m>,
}

/// A place that other clusters need as it is.
struct Shared<'m> {
    file: FileId,
    spared: Vec<DependentCluster<'m>>,
}

impl Shared<'_> {
    /// The start of the sentence that follows the one about the other clusters.
    fn leave_it(&self) -> &'static str {
        if is_only_suspected(&self.spared) { "If one does, leave it unchanged" } else { "Leave it unchanged" }
    }
}

impl<'m> Redirect<'_, 'm> {
    fn first_shared(&self, needs: impl IntoIterator<Item = NeededChange>) -> Option<Shared<'m>> {
        for need in needs {
            let spared = self.reach.spared(self.owners, &need);
            if !spared.is_empty() {
                return Some(Shared { file: need.place.file, spared });
            }
        }
        None
    }

    fn own_files<'s>(&'s self, shared: &'s Shared<'m>) -> OwnFiles<'s, 'm> {
        OwnFiles { cx: self.cx, reach: self.reach, owners: self.owners, spared: &shared.spared }
    }

    /// Rewords each piece of advice whose lines would replace a shared one. False if there is none.
    fn move_new_values(&self, finding: &mut Finding) -> bool {
        let mut warnings = Vec::new();
        let mut parts = Vec::new();
        let mark = need_of_mark(finding);
        for part in std::mem::take(&mut finding.advice) {
            let Advice::Set(new) = &part else {
                parts.push(part);
                continue;
            };
            // The line to replace may be the cluster's own, while the marked one is the shared variable behind it.
            let behind = self.is_old_value(new, mark.place).then(|| mark.clone());
            let Some(shared) = self.first_shared(needs_of_values(self.cx, new).into_iter().chain(behind))
            else {
                parts.push(part);
                continue;
            };
            let OwnLines { what, lines } = self.own_lines(new, &shared);
            parts.push(sentence(&new.lead, &with_moved_port(self.cx, new, what)).into());
            parts.push(Advice::Lines(lines));
            // It comes after the lines, because a lead may go on from the sentence before it.
            let warning =
                format!("{} {}.", self.who_else(&shared, self.service_of(new.node)), shared.leave_it());
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
        let is_moved = !warnings.is_empty();
        parts.extend(warnings.into_iter().map(Advice::from));
        finding.advice = parts;
        is_moved
    }

    fn is_old_value(&self, new: &NewValues, place: Span) -> bool {
        let mut old = new.values.iter().filter_map(|(key, _)| written(self.cx.model.node(new.node)?, key));
        old.any(|setting| is_in(place, &setting.value))
    }

    fn own_lines(&self, new: &NewValues, shared: &Shared<'m>) -> OwnLines {
        let variables = self.variables_for_values(new);
        if let Some(lines) = variables.and_then(|variables| self.own_files(shared).lines_for(&variables)) {
            return lines;
        }

        let node = self.cx.model.node(new.node);
        let line = |(key, value): &(String, String)| Some(KeySpelling::of(self.cx, node?, key).line(value));
        let lines = Vec::from_iter(new.values.iter().filter_map(line));
        let file = self.cx.sources.name(shared.file);
        let what = format!(
            "use a copy of {file} for this cluster, and change or add {} there:",
            these_lines(&lines)
        );
        OwnLines { what, lines }
    }

    /// `None` if one of the keys is not set by a variable, which a variable would then not override.
    fn variables_for_values(&self, new: &NewValues) -> Option<ServiceVariables> {
        let node = self.cx.model.node(new.node)?;
        let process = self.cx.process_of(node)?;
        let mut values = Vec::new();
        for (key, value) in &new.values {
            let name = KeySpelling::of(self.cx, node, key).name;
            let is_variable = match written(node, key) {
                Some(_) => process.variable(&name).is_some(),
                None => SampleEntry::of_node(self.cx, node).is_some_and(|sample| sample.is_variable),
            };
            values.push(is_variable.then(|| (name, value.clone()))?);
        }
        let services = addressed_nodes(self.cx, new).iter().filter_map(|node| node.process).collect();
        Some(ServiceVariables { services, is_addressed: new.is_for_several(), values })
    }

    /// What to add to advice that only says in words what to change.
    fn instead_of_prose(&self, finding: &Finding, fix: Option<&Fix>, shared: &Shared<'m>) -> Advice {
        let services = self.services_to_change(finding);
        let who_else = self.who_else(shared, services.first().copied());
        let (own_files, leave_it) = (self.own_files(shared), shared.leave_it());

        let has_lines = finding.new_values().next().is_some();
        let variables = fix.filter(|_| !has_lines).and_then(|fix| self.variables_for_fix(&services, fix));
        if let Some(OwnLines { what, lines }) =
            variables.and_then(|variables| own_files.lines_for(&variables))
        {
            return Advice::from(format!("{who_else} {leave_it}, and {what}")).then(Advice::Lines(lines));
        }

        let own_file = services.first().filter(|service| self.can_override(**service, shared.file));
        let how = match own_file.and_then(|service| own_files.place_for(*service, shared.file)) {
            Some(place) => format!("make the change in {place}"),
            None => "make the change in a copy that only this cluster uses".to_owned(),
        };
        format!("{who_else} {leave_it}, and {how}.").into()
    }

    fn services_to_change(&self, finding: &Finding) -> Vec<ProcessRef> {
        let mut nodes = finding.culprits();
        if nodes.is_empty() {
            nodes.extend(self.owners.clusters.first().and_then(|at| self.cx.cluster_at(*at)?.nodes.first()));
        }
        let of_nodes = nodes.into_iter().filter_map(|node| self.service_of(node));
        client_process(self.cx, finding).into_iter().chain(of_nodes).collect()
    }

    fn service_of(&self, node: NodeRef) -> Option<ProcessRef> {
        self.cx.model.node(node)?.process
    }

    /// A compose file can override other compose files and env files, but no script and no property file.
    fn can_override(&self, service: ProcessRef, file: FileId) -> bool {
        let Some(project) = self.cx.model.deployment_of(service) else { return false };
        let mut variables = project.processes.iter().flat_map(|process| &process.environment);
        project.files.contains(&file)
            || project.env_files.contains(&file)
            || variables.any(|variable| variable.name.file() == file)
    }

    /// The variables as `fix` would leave them. `None` if it changes anything else, or the services in different ways.
    fn variables_for_fix(&self, services: &[ProcessRef], fix: &Fix) -> Option<ServiceVariables> {
        let mut changed = ServiceVariables { services: Vec::new(), is_addressed: false, values: Vec::new() };
        let mut left: HashSet<Span> = fix.edits.iter().map(|edit| edit.span).collect();
        for service in services {
            let mut values = Vec::new();
            for variable in &self.cx.model.process(*service)?.environment {
                let Some(old) = &variable.value else { continue };
                let edits = Vec::from_iter(fix.edits.iter().filter(|edit| is_in(edit.span, old)));
                if !edits.is_empty() {
                    values.push((variable.name.to_string(), self.edited(old, &edits)?));
                    left.retain(|place| edits.iter().all(|edit| edit.span != *place));
                }
            }
            if values.is_empty() {
                continue;
            }
            if !changed.values.is_empty() && changed.values != values {
                return None;
            }
            changed.values = values;
            changed.services.push(*service);
        }
        left.is_empty().then_some(changed)
    }

    /// `value` after `edits`. `None` if it is a secret, or would need quotes or escapes.
    fn edited(&self, value: &Text, edits: &[&Edit]) -> Option<String> {
        let (sources, parts) = (self.cx.sources, value.slice().spans());
        let secrets = Secrets::new(sources);
        let is_literal =
            String::from_iter(parts.iter().map(|part| sources.text(*part))) == value.known_str()?;
        if !is_literal || parts.iter().any(|part| !secrets.touching(part.file, part.range()).is_empty()) {
            return None;
        }

        let mut new = String::new();
        for part in parts {
            let mut inside = Vec::from_iter(edits.iter().filter(|edit| part.contains(edit.span)));
            inside.order_by_key(|edit| edit.span);
            let mut start = part.start;
            for edit in inside {
                new += &sources.text(Span { start, end: edit.span.start, ..part });
                new += &edit.replacement;
                start = edit.span.end;
            }
            new += &sources.text(Span { start, ..part });
        }
        let is_plain =
            !new.is_empty() && !new.contains(['$', '"', '\'', '\\', '#', '\n']) && !new.contains(": ");
        is_plain.then_some(new)
    }

    /// The sentence that names the other clusters. `service` is one of this cluster.
    fn who_else(&self, shared: &Shared<'m>, service: Option<ProcessRef>) -> String {
        let last_file = self.cx.model.deployment_of(service).and_then(|project| project.files.last());
        let part = if last_file == Some(&shared.file) { "The marked part of " } else { "" };
        who_else_uses((part, self.cx.sources.name(shared.file)), &shared.spared, None)
    }
}

fn is_in(place: Span, value: &Text) -> bool {
    value.slice().spans().iter().any(|part| part.contains(place))
}
