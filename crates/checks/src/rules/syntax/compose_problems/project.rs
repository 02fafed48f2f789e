//! Decides which problems of one Compose project are reported, and groups the problems that have one cause.

use std::collections::BTreeMap;

use super::members::KafkaMembers;
use super::undeclared_names::UndeclaredNames;
use super::{quoted_variable, unfilled_names, wording};
use crate::base::prelude::*;
use crate::rules::syntax::unset_variable;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_reading::comments;
use kraftlint_reading::compose::{ComposeProblem, ComposeStarts};
use kraftlint_reading::source::FileEncoding;

/// Reports the problems of `deployment`, unless the project has nothing to do with Kafka.
pub(super) fn check(
    cx: &WholeRun<'_>,
    project_ref: DeploymentRef,
    deployment: &Deployment,
    members: &KafkaMembers,
    out: &mut Sink,
) {
    let has_syntax_error = deployment
        .problems
        .iter()
        .any(|problem| matches!(problem, ComposeProblem::Syntax { .. } | ComposeProblem::NotUtf8 { .. }));
    // If the services could not be read, the text of the files decides whether the project is about Kafka.
    let may_hide_services = has_syntax_error || deployment.processes.is_empty();
    let is_about_kafka = !members.processes.is_empty()
        || (may_hide_services && deployment.files.iter().any(|file| may_define_kafka_service(cx, *file)));
    if !is_about_kafka {
        return;
    }

    let kafka_services = service_names(deployment, &members.processes).collect();
    let project = Project { project_ref, deployment, members, kafka_services, has_syntax_error };
    let first_new = out.len();
    project.report(cx, out);

    let cluster = if let [only] = members.clusters.as_slice() { Some(*only) } else { None };
    for finding in out.iter_mut().skip(first_new) {
        finding.cluster = cluster;
        // If Compose rejects the project, none of its nodes start.
        if finding.impact.effect == Effect::RefusesStart {
            finding.nodes.clone_from(&members.nodes);
        }
    }
}

/// A Compose project whose problems are reported.
struct Project<'a> {
    project_ref: DeploymentRef,
    deployment: &'a Deployment,
    members: &'a KafkaMembers,
    /// The names of the services that are nodes or clients.
    kafka_services: HashSet<&'a str>,
    /// Whether one of the files is not valid YAML or not UTF-8.
    has_syntax_error: bool,
}

/// The problems that get one finding for each name, however often the name is used.
#[derive(Default)]
struct GroupedProblems<'a> {
    undeclared_names: UndeclaredNames<'a>,
    /// The uses of each variable that has no value.
    unset_variables: BTreeMap<&'a str, Vec<Span>>,
    /// The uses of each variable that has no value, although `${NAME:?}` requires one.
    required_variables: BTreeMap<&'a str, Vec<Span>>,
}

impl<'a> Project<'a> {
    /// Adds all findings of the project to `out`.
    fn report(&self, cx: &WholeRun<'_>, out: &mut Sink) {
        let unfilled_names =
            if self.has_syntax_error { None } else { unfilled_names::check(cx, &self.deployment.problems) };
        let reported_names =
            HashSet::from_iter(unfilled_names.iter().flat_map(Finding::labels).map(|(label, _)| label.span));
        out.extend(unfilled_names);

        let mut grouped = self.report_or_group(cx, &reported_names, out);
        if !grouped.undeclared_names.is_empty() {
            let needed_services = self.deployment.with_dependencies(self.kafka_services.iter().copied());
            grouped.undeclared_names.report(
                &needed_services,
                |name| self.is_loaded_with_nodes(cx, name),
                out,
            );
        }

        for (name, uses) in grouped.required_variables {
            if let Some(finding) = unset_variable::check_required(cx, self.project_ref, name, &uses) {
                // Compose stops at the required use, so the other uses do not become empty.
                grouped.unset_variables.remove(name);
                out.push(finding);
            }
        }
        let mut unset = unset_variable::check(cx, self.project_ref, self.deployment, grouped.unset_variables);
        // The credentials for a cluster that runs elsewhere usually come from the shell, so hints would be noise.
        if self.members.nodes.is_empty() {
            unset.retain(|finding| finding.current_severity() != Severity::Info);
        }
        out.append(&mut unset);
    }

    /// Reports the problems that get a finding each, and returns the problems that are reported in groups.
    /// Invalid and undeclared names at `reported_names` are skipped.
    fn report_or_group(
        &self,
        cx: &WholeRun<'_>,
        reported_names: &HashSet<Span>,
        out: &mut Sink,
    ) -> GroupedProblems<'a> {
        let undeclared_spans = self.undeclared_spans();
        let mut quoted_values = HashSet::default();
        let mut grouped = GroupedProblems::default();
        for problem in &self.deployment.problems {
            match problem {
                ComposeProblem::Invalid { span, .. } | ComposeProblem::Undeclared { span, .. }
                    if reported_names.contains(span) => {}
                // An undeclared name may also have a form that Compose rejects. It only gets one finding.
                ComposeProblem::Invalid { span, .. } if undeclared_spans.contains(span) => {
                    grouped.undeclared_names.mark_malformed(*span);
                }
                // These problems may be mere consequences of the syntax error.
                ComposeProblem::Invalid { .. }
                | ComposeProblem::Undeclared { .. }
                | ComposeProblem::DuplicateContainerName { .. }
                    if self.has_syntax_error => {}
                ComposeProblem::Undeclared { span, message, service } => {
                    grouped.undeclared_names.add(message, *span, service);
                }
                ComposeProblem::Unset { span, name, service, .. } => {
                    if self.are_variables_checked(cx, service.as_deref()) {
                        grouped.unset_variables.entry(name).or_default().push(*span);
                    }
                }
                ComposeProblem::Required { span, name } => {
                    grouped.required_variables.entry(name).or_default().push(*span);
                }
                ComposeProblem::QuotedValue { value, name, service } => {
                    // Several services may share the env file that has the quotes.
                    if self.kafka_services.contains(service.as_str()) && quoted_values.insert(value.span()) {
                        out.extend(quoted_variable::check(cx, self.deployment, service, name, value));
                    }
                }
                ComposeProblem::DuplicateVariable { service, .. }
                    if !self.kafka_services.contains(service.as_str()) => {}
                ComposeProblem::Dotenv { span, message } if self.is_read_by_stack_deploy(cx, span.file) => {
                    out.push(wording::invalid_stack_env_file(*span, message));
                }
                _ => out.extend(wording::finding_for(cx, problem)),
            }
        }
        grouped
    }

    /// Returns the locations of all references to undeclared names.
    fn undeclared_spans(&self) -> HashSet<Span> {
        let mut spans = HashSet::default();
        for problem in &self.deployment.problems {
            if let ComposeProblem::Undeclared { span, .. } = problem {
                spans.insert(*span);
            }
        }
        spans
    }

    /// Returns `true` if unset variables in `service` are reported. `None` means outside of any service.
    fn are_variables_checked(&self, cx: &WholeRun<'_>, service: Option<&str>) -> bool {
        let has_nodes = !self.members.nodes.is_empty();
        let Some(service) = service else { return has_nodes };
        let uses_kafka = self.kafka_services.contains(service)
            || service_names(self.deployment, &self.members.tools).any(|name| name == service);
        // Without a node in the project, most variables of an application have nothing to do with Kafka.
        (has_nodes && uses_kafka) || self.is_known_program(cx, service)
    }

    /// Returns `true` if `service` is a known Kafka program such as Connect, as opposed to an application that uses a
    /// framework such as Spring.
    fn is_known_program(&self, cx: &WholeRun<'_>, service: &str) -> bool {
        let process = cx.model.process_named(self.project_ref, service);
        let neighbour = process.and_then(|process| cx.model.neighbour_of(process));
        self.kafka_services.contains(service)
            && neighbour.is_some_and(|neighbour| neighbour.program.parser != PropertiesParser::Framework)
    }

    /// Returns `true` if the project has nodes, and `service` has no `profiles`, so that Compose always loads it.
    fn is_loaded_with_nodes(&self, cx: &WholeRun<'_>, service: &str) -> bool {
        let process = cx.model.process_named(self.project_ref, service);
        let process = process.and_then(|process| cx.model.process(process));
        !self.members.nodes.is_empty()
            && process.is_some_and(|process| process.workload().profiles.is_empty())
    }

    /// Returns `true` if `docker stack deploy` reads `env_file`, with a syntax that is stricter than that of Compose.
    /// This does not apply to the files that are used for interpolation, such as `.env`.
    fn is_read_by_stack_deploy(&self, cx: &WholeRun<'_>, env_file: FileId) -> bool {
        let starts = cx.model.compose.stages.starts.get(&self.project_ref);
        starts.is_some_and(ComposeStarts::has_raw_env_files) && !self.deployment.env_files.contains(&env_file)
    }
}

/// Returns the names of the services at `indices` in `deployment`.
fn service_names<'a>(deployment: &'a Deployment, indices: &'a [usize]) -> impl Iterator<Item = &'a str> {
    indices.iter().filter_map(|index| deployment.processes.get(*index)).map(|process| process.name.as_str())
}

/// Returns `true` if `file` mentions Kafka outside of comments, or is a compose file that is not legible as text.
fn may_define_kafka_service(cx: &WholeRun<'_>, file: FileId) -> bool {
    let file = cx.sources.file(file);
    // Without its NUL bytes, ASCII text that was saved as UTF-16 can be searched.
    let code = comments::blank_comments(file.name(), &file.as_str().replace('\0', "")).to_ascii_lowercase();
    let is_undecodable = file.encoding() == FileEncoding::InvalidUtf8 && file.name().contains("compose");
    // If `image` is legible, the word `kafka` would be legible too.
    code.contains("kafka") || (is_undecodable && !code.contains("image"))
}
