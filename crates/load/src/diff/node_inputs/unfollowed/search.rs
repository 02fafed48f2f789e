//! Runs the individual searches over the statements of a file, and decides why each statement concerns a node.

use super::assignments::VariableAssignments;
use super::compose::{self, ComposeCaller};
use super::concerned_nodes::ConcernedNodes;
use super::data::{self, DataNames};
use super::digests::digest_lines;
use super::followed::FollowedLines;
use super::projects::CallableProjects;
use super::statements::{self, CodeLine, Statement};
use super::task_names::EnclosingTasks;
use super::tasks::TaskIndex;
use super::variables::{LONG_VALUE_MARKER, VariableValues};
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use kraftlint_model::diff::unfollowed_lines::{LineRelevance, UnfollowedLine};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::comments;

/// The budget that the search for tasks spends on each line of code, in each round.
const STEPS_PER_LINE: usize = 40;

/// The number of bytes of a file that the search for tasks scans for one step of its budget.
const BYTES_PER_STEP: usize = 16;

/// Everything that is needed to recognise a line that concerns a node.
pub(super) struct UnfollowedSearch<'s> {
    reader: &'s Reader<'s>,
    projects: CallableProjects<'s>,
    assignments: VariableAssignments<'s>,
    data_names: DataNames,
    followed: FollowedLines<'s>,
    /// The variables in env files and inventories whose values name a node's data. Any file may use them.
    global_variables: VariableValues,
    all_nodes: ConcernedNodes,
    /// The scripts, targets and functions that change the cluster with one of Kafka's tools.
    admin_tasks: TaskIndex,
    /// The nodes that `docker run` gives a data directory by a relative path, by the file with that command.
    relative_mounts: HashMap<&'s str, ConcernedNodes>,
}

impl<'s> UnfollowedSearch<'s> {
    pub(super) fn new(
        reader: &'s Reader<'s>,
        model: &'s Model,
        objects: &KubernetesObjects,
        files: &[String],
    ) -> UnfollowedSearch<'s> {
        let data_names = DataNames::new(model);
        let all_nodes = ConcernedNodes::new(model.nodes.iter().map(|node| node.node_ref).collect());
        UnfollowedSearch {
            reader,
            global_variables: variables_naming_data(reader, &data_names),
            data_names,
            projects: CallableProjects::new(reader, model),
            followed: FollowedLines::new(reader, model, objects),
            admin_tasks: admin_tasks(reader, files, &all_nodes),
            all_nodes,
            assignments: VariableAssignments::new(reader, model),
            relative_mounts: data::nodes_with_relative_mounts(&reader.sources, model),
        }
    }

    /// Adds the tasks in `files` that remove the data of a node, then the tasks that call one of these, and so on.
    pub(super) fn find_erasing_tasks(&self, files: &[String], budget: &Budget, tasks: &mut TaskIndex) {
        let files = Vec::from_iter(files.iter().filter(|file| may_define_tasks(file)));
        let mut has_new_task = true;
        while has_new_task {
            has_new_task = false;
            for file in &files {
                has_new_task |= self.add_erasing_tasks(file, budget, tasks);
            }
        }
    }

    /// Returns the lines in the `text` of `file` that concern a node, and that the plan does not already compare by their effect.
    pub(super) fn relevant_lines(&self, file: &str, text: &str, tasks: &TaskIndex) -> Vec<UnfollowedLine> {
        let lines = self.code_lines(file, text, tasks);
        if lines.is_empty() {
            return Vec::new();
        }
        let followed = self.followed.in_file(file);
        let caller = ComposeCaller::new(&self.projects, file, &lines);
        let variables_may_reach_compose = self.assignments.may_reach_compose(file, text.as_bytes(), &lines);

        let mut relevant = Vec::new();
        let mut rest = lines.as_slice();
        while let Some(statement) = Statement::first_in(rest) {
            let text = statement.text.as_str();
            let variable_users = if variables_may_reach_compose {
                self.assignments.affected_nodes(file, &statement)
            } else {
                None
            };
            // The first reason that applies is recorded.
            let all_nodes_if = |condition: bool| condition.then_some(&self.all_nodes);
            let changes_folder = statements::changes_directory(statement.first_line);
            let reasons = [
                (LineRelevance::RunsAdminTool, all_nodes_if(self.runs_admin_tool(file, &statement))),
                (LineRelevance::SetsRetention, all_nodes_if(sets_retention_in_terraform(file, text))),
                (LineRelevance::ChangesFolder, self.relative_mounts.get(file).filter(|_| changes_folder)),
                (LineRelevance::RunsCompose, caller.affected_nodes(&statement)),
                (
                    LineRelevance::NamesData,
                    self.data_names
                        .owners_named_in(text)
                        .or(self.projects.nodes_pruned_by(text))
                        .or(all_nodes_if(data::edits_meta_properties(text))),
                ),
                (LineRelevance::CallsRemoval, tasks.nodes_affected_by_call(file, text)),
                (LineRelevance::LongValue, self.nodes_hidden_in_long_value(text)),
                (LineRelevance::SetsVariable, variable_users),
            ];

            let mut line_count = statement.line_count;
            for (reason, nodes) in reasons {
                if let Some(nodes) = nodes
                    && !followed.covers(&statement, reason)
                {
                    line_count = compared_line_count(&statement, reason);
                    relevant.extend(digest_lines(
                        file,
                        rest.get(..line_count).unwrap_or(rest),
                        reason,
                        nodes,
                    ));
                    break;
                }
            }
            rest = rest.get(line_count..).unwrap_or_default();
        }
        relevant
    }

    /// Returns `true` if `statement` changes the cluster with an admin tool: by itself, through a task, or as the head of a loop.
    fn runs_admin_tool(&self, file: &str, statement: &Statement<'_>) -> bool {
        let runs_tool = |text: &str| {
            script::changes_cluster(text) || self.admin_tasks.nodes_affected_by_call(file, text).is_some()
        };
        runs_tool(&statement.text) || statement.loop_body().any(|inner| runs_tool(&inner.text))
    }

    /// Adds the tasks in `file` that remove data, or call one of the known `tasks`. Returns `true` if one of them is new.
    fn add_erasing_tasks(&self, file: &str, budget: &Budget, tasks: &mut TaskIndex) -> bool {
        let Ok(content) = self.reader.content(file) else { return false };
        let lines = self.code_lines(file, content.as_str(), tasks);
        if !budget.spend_steps(lines.len() * STEPS_PER_LINE + content.bytes().len() / BYTES_PER_STEP) {
            return false;
        }
        let caller = ComposeCaller::new(&self.projects, file, &lines);

        let mut has_new_task = false;
        let mut enclosing = EnclosingTasks::default();
        for statement in Statement::all_in(&lines) {
            enclosing.advance_to(statement.first_line);
            let nodes = self
                .nodes_erased_by(&statement, &caller)
                .or_else(|| tasks.nodes_affected_by_call(file, &statement.text));
            if let Some(nodes) = nodes.cloned() {
                has_new_task |= tasks.add(file, &enclosing.names(), &nodes);
            }
        }
        has_new_task
    }

    /// Returns the nodes whose data `statement` removes directly.
    fn nodes_erased_by<'c>(
        &'c self,
        statement: &Statement<'_>,
        caller: &ComposeCaller<'c>,
    ) -> Option<&'c ConcernedNodes> {
        let text = statement.text.as_str();
        if let Some(nodes) = caller.affected_nodes(statement)
            && compose::removes_volumes(text)
        {
            return Some(nodes);
        }
        if let Some(nodes) = self.data_names.owners_named_in(text).or(self.nodes_hidden_in_long_value(text))
            && data::deletes_or_moves(text)
        {
            return Some(nodes);
        }
        self.projects.nodes_pruned_by(text)
    }

    /// Returns all nodes if `text` uses a variable that was too long to substitute, since its value may name any of them.
    fn nodes_hidden_in_long_value(&self, text: &str) -> Option<&ConcernedNodes> {
        text.contains(LONG_VALUE_MARKER).then_some(&self.all_nodes)
    }

    /// Returns the lines of code in `file`, or none if its `text` is binary or a quick scan finds nothing that concerns a node.
    fn code_lines(&self, file: &str, text: &str, tasks: &TaskIndex) -> Vec<CodeLine> {
        if text.contains('\0') || !self.may_concern_nodes(file, text, tasks) {
            return Vec::new();
        }
        let code = match self.reader.sources.find(file) {
            Some(id) => self.reader.code(id).as_str().to_owned(),
            None => comments::blank_comments(file, text).into_owned(),
        };
        statements::code_lines(&code, &self.global_variables)
    }

    fn may_concern_nodes(&self, file: &str, text: &str, tasks: &TaskIndex) -> bool {
        self.relative_mounts.contains_key(file)
            || text.contains("meta.properties")
            || sets_retention_in_terraform(file, text)
            || script::may_change_cluster(text)
            || self.projects.may_be_called_in(text)
            || self.data_names.may_be_named_in(text)
            || self.assignments.may_be_set_in(text)
            || self.global_variables.are_mentioned_in(text)
            || self.admin_tasks.may_be_called_in(text)
            || tasks.may_be_called_in(text)
    }
}

/// Returns the tasks in `files` with a statement that changes the cluster of `nodes` with one of Kafka's tools.
fn admin_tasks(reader: &Reader<'_>, files: &[String], nodes: &ConcernedNodes) -> TaskIndex {
    let mut tasks = TaskIndex::default();
    for file in files.iter().filter(|file| by_name::has_commands(file)) {
        let Ok(content) = reader.content(file) else { continue };
        if !script::may_change_cluster(content.as_str()) {
            continue;
        }
        let code = comments::blank_comments(file, content.as_str());
        let lines = statements::code_lines(&code, &VariableValues::default());
        let mut enclosing = EnclosingTasks::default();
        for statement in Statement::all_in(&lines) {
            enclosing.advance_to(statement.first_line);
            if script::changes_cluster(&statement.text) {
                tasks.add(file, &enclosing.names(), nodes);
            }
        }
    }
    tasks
}

/// Returns how many lines are compared for a `statement` that is relevant for this `reason`.
fn compared_line_count(statement: &Statement<'_>, reason: LineRelevance) -> usize {
    match reason {
        LineRelevance::CallsRemoval
        | LineRelevance::SetsVariable
        | LineRelevance::RunsAdminTool
        | LineRelevance::ChangesFolder => statement.line_count,
        // The block may say what happens, as `state: absent` does below an Ansible module.
        LineRelevance::RunsCompose
        | LineRelevance::NamesData
        | LineRelevance::LongValue
        | LineRelevance::SetsRetention => statement.line_count_with_block(),
    }
}

/// Returns `true` if `text`, from a file of Terraform, has a key such as `"retention.ms"` or `retention_ms`.
fn sets_retention_in_terraform(file: &str, text: &str) -> bool {
    let is_key = |word: &str| script::RETENTION_KEYS.iter().any(|key| word.replace('_', ".").ends_with(key));
    matches!(by_name::extension(file), "tf" | "tfvars") && statements::split_words(text).any(is_key)
}

fn may_define_tasks(file: &str) -> bool {
    by_name::has_commands(file)
        || by_name::is_source_code(file)
        || matches!(by_name::extension(file), "" | "just" | "toml")
        || by_name::JSON_WITH_TASKS.contains(&path::file_name(file))
}

/// Returns the top-level variables in env files, Helm values and Ansible variables whose lines name the data of a node.
fn variables_naming_data(reader: &Reader<'_>, data_names: &DataNames) -> VariableValues {
    let mut variables = VariableValues::default();
    for file in reader.sources.ids() {
        let name = reader.sources.name(file);
        if !by_name::is_env_file(name) && !by_name::is_variables_file(name) {
            continue;
        }
        for line in statements::code_lines(reader.code(file).as_str(), &variables) {
            if line.indent == 0 && data_names.owners_named_in(&line.text).is_some() {
                variables.record_assignment(&line.text);
            }
        }
    }
    variables
}
