//! Searches files of any format for lines that run Compose for a node, set its variables, name its data, or call a task that removes it.
//!
//! Nothing here knows what such a line does. If it differs between two revisions, the plan is uncertain.

mod assignments;
mod compose;
mod data;
mod followed;
mod reviews;
mod statements;
mod tasks;
mod variables;
mod wrappers;

use super::harmless_options::{self, GAP};
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::search::source_code;
use assignments::VariableAssignments;
use compose::{CallableProjects, CalledNodes, ComposeCaller};
use data::DataNames;
use followed::FollowedLines;
use kraftlint_model::diff::unfollowed_lines::{LineRelevance, SearchedFile, UnfollowedFiles, UnfollowedLine};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::comments;
use kraftlint_reading::words::is_listed;
use statements::Statement;
use tasks::{EnclosingTasks, ErasingTasks};
use variables::{LEFT_OUT, PlainVariables};

/// The extensions of prose, data, media, archives, web pages and Kafka's own files.
const WITHOUT_COMMANDS: &str = "\
    adoc avro class css csv dockerignore drawio gif gitattributes gitignore gz html ico index ipynb jar jks \
    jpeg jpg jsonl jsx lock log map md mdx mp4 out p12 parquet pdf png properties rst scss snap snapshot so \
    sum svg tar tgz timeindex tsv tsx ttf vue webp woff woff2 zip";

/// What the search for tasks pays from its budget for each line, in each round.
const STEPS_PER_LINE: usize = 40;

struct Search<'s> {
    reader: &'s Reader<'s>,
    projects: CallableProjects<'s>,
    assignments: VariableAssignments<'s>,
    data: DataNames,
    followed: FollowedLines<'s>,
    /// The variables of env files and inventories that lead to data. Any file may use them.
    shared: PlainVariables,
    all_nodes: CalledNodes,
    budget: Budget,
}

/// Also returns a doubt if the search has stopped at a limit.
pub(super) fn find(
    reader: &Reader<'_>,
    model: &Model,
    objects: &KubernetesObjects,
) -> (UnfollowedFiles, Option<String>) {
    let mut found = UnfollowedFiles::new();
    if model.nodes.is_empty() {
        return (found, None);
    }

    let data = DataNames::new(model);
    let shared = shared_variables(reader, &data);
    let (projects, followed) =
        (CallableProjects::new(reader, model), FollowedLines::new(reader, model, objects));
    let all_nodes = CalledNodes::new(model.nodes.iter().map(|node| node.at).collect());
    let assignments = VariableAssignments::new(reader, model);
    let search = Search {
        reader,
        projects,
        assignments,
        data,
        followed,
        shared,
        all_nodes,
        budget: Budget::default(),
    };

    // A file that the user has named is in no list of a folder.
    let written = reader.sources.ids().filter(|file| reader.sources.template_of(*file) == *file);
    let mut names = reader.files.listed(&|_| true);
    names.extend(written.map(|file| reader.sources.name(file).to_owned()));

    let mut names = distinct(names);
    names.retain(|name| may_have_commands(name));

    // Most files of a large repository are code that has nothing to do with Kafka. Only a changed line in them can matter.
    let is_other_code =
        |name: &String| by_name::is_source(name) && source_code::with_sign(reader, name).is_none();
    let (mut other_code, names): (Vec<_>, Vec<_>) = names.into_iter().partition(is_other_code);
    other_code.retain(|name| !reader.options.unchanged.has(name));

    let mut tasks = ErasingTasks::default();
    let limit = search.budget.part(|| search.find_tasks(&names, &mut tasks)).err();
    for name in names.into_iter().chain(other_code) {
        // The disk and git keep a record of what cannot be read, and the comparison is then refused.
        let Ok(content) = reader.content(&name) else { continue };
        let lines = search.lines_in(&name, content.as_str(), &tasks);
        let reviews = reviews::find(content.as_str());
        let (digest, content) = (digest(&content), (!lines.is_empty()).then_some(content));
        found.insert(name, SearchedFile { digest, lines, content, reviews });
    }
    (found, limit.map(|limit| format!("the search for tasks that delete data was not finished: {limit}")))
}

fn may_have_commands(file: &str) -> bool {
    let (name, extension) = (path::file_name(file), by_name::extension(file));
    let is_for_people = starts_with_any(name, &["CHANGELOG", "LICENSE", "NOTES", "README"])
        || (by_name::is_sample(name) && !by_name::is_template(name) && !by_name::has_commands(name));
    let is_ours = name.trim_start_matches('.').starts_with("kraftlint")
        || file
            .split('/')
            .any(|folder| matches!(folder, kraftlint_model::snapshots::nodes::FOLDER | "kafka-state"));

    !is_for_people && !is_ours && !is_listed(extension, WITHOUT_COMMANDS)
}

fn may_define_tasks(file: &str) -> bool {
    by_name::has_commands(file)
        || by_name::is_source(file)
        || matches!(by_name::extension(file), "" | "just" | "toml")
        || by_name::JSON_WITH_TASKS.contains(&path::file_name(file))
}

fn shared_variables(reader: &Reader<'_>, data: &DataNames) -> PlainVariables {
    let mut shared = PlainVariables::default();
    for file in reader.sources.ids() {
        let name = reader.sources.name(file);
        if !by_name::is_env_file(name) && !by_name::has_variables(name) {
            continue;
        }
        for line in statements::lines(reader.code(file).as_str(), &shared) {
            if line.indent == 0 && data.named_in(&line.text).is_some() {
                shared.learn(&line.text);
            }
        }
    }
    shared
}

impl Search<'_> {
    /// Adds the tasks that remove the data of a node, then those that call one of these, and so on.
    fn find_tasks(&self, files: &[String], tasks: &mut ErasingTasks) {
        let files = Vec::from_iter(files.iter().filter(|name| may_define_tasks(name)));
        let mut has_new = true;
        while has_new {
            has_new = false;
            for name in &files {
                has_new |= self.add_tasks(name, tasks);
            }
        }
    }

    /// Returns whether one of them is new.
    fn add_tasks(&self, name: &str, tasks: &mut ErasingTasks) -> bool {
        let Ok(content) = self.reader.content(name) else { return false };
        let lines = self.code_lines(name, content.as_str(), tasks);
        if !self.budget.spend(lines.len() * STEPS_PER_LINE + content.bytes().len() / 16) {
            return false;
        }
        let caller = self.projects.caller(name, &lines);

        let (mut has_new, mut outline, mut rest) = (false, EnclosingTasks::default(), lines.as_slice());
        while let Some(statement) = Statement::first_in(rest) {
            outline.enter(statement.first);
            let nodes =
                self.emptied_by(&statement, &caller).or_else(|| tasks.called_by(name, &statement.text));
            if let Some(nodes) = nodes.cloned() {
                has_new |= tasks.add(name, &outline.names(), &nodes);
            }
            rest = rest.get(statement.length..).unwrap_or_default();
        }
        has_new
    }

    /// The nodes whose data a statement removes.
    fn emptied_by<'c>(
        &'c self,
        statement: &Statement<'_>,
        caller: &ComposeCaller<'c>,
    ) -> Option<&'c CalledNodes> {
        let text = statement.text.as_str();
        if let Some(nodes) = caller.nodes_for(statement).filter(|_| compose::removes_volumes(text)) {
            return Some(nodes);
        }
        let named = self.data.named_in(text).or(self.behind_long_value(text));
        named.filter(|_| data::removes(text)).or(self.projects.pruned_by(text))
    }

    /// A value that was not filled in may name any node.
    fn behind_long_value(&self, text: &str) -> Option<&CalledNodes> {
        text.contains(LEFT_OUT).then_some(&self.all_nodes)
    }

    /// All lines of a file that do something; none if a quick look rules it out.
    fn code_lines(&self, name: &str, text: &str, tasks: &ErasingTasks) -> Vec<statements::CodeLine> {
        let is_worth_it = || {
            self.projects.may_be_in(text)
                || self.data.may_be_in(text)
                || self.assignments.may_be_in(text)
                || self.shared.are_used_in(text)
                || tasks.may_be_in(text)
        };
        if text.contains('\0') || !is_worth_it() {
            return Vec::new();
        }

        let code = match self.reader.sources.find(name) {
            Some(file) => self.reader.code(file).as_str().to_owned(),
            None => comments::blank(name, text).into_owned(),
        };
        statements::lines(&code, &self.shared)
    }

    fn lines_in(&self, name: &str, text: &str, tasks: &ErasingTasks) -> Vec<UnfollowedLine> {
        let lines = self.code_lines(name, text, tasks);
        if lines.is_empty() {
            return Vec::new();
        }
        let (followed, caller) = (self.followed.in_file(name), self.projects.caller(name, &lines));
        let may_reach_compose = self.assignments.may_reach_compose(name, text.as_bytes(), &lines);

        let (mut found, mut rest) = (Vec::new(), lines.as_slice());
        while let Some(statement) = Statement::first_in(rest) {
            let reasons = [
                (LineRelevance::RunsCompose, caller.nodes_for(&statement)),
                (
                    LineRelevance::NamesData,
                    self.data.named_in(&statement.text).or(self.projects.pruned_by(&statement.text)),
                ),
                (LineRelevance::CallsRemoval, tasks.called_by(name, &statement.text)),
                (LineRelevance::LongValue, self.behind_long_value(&statement.text)),
                (
                    LineRelevance::SetsVariable,
                    self.assignments.nodes_for(name, &statement).filter(|_| may_reach_compose),
                ),
            ];
            let mut taken = statement.length;
            for (reason, nodes) in reasons {
                let Some(nodes) = nodes.filter(|_| !followed.has(&statement, reason)) else { continue };

                if !matches!(reason, LineRelevance::CallsRemoval | LineRelevance::SetsVariable) {
                    taken = statement.length_with_block();
                }
                found.extend(compared(name, rest.get(..taken).unwrap_or(rest), reason, nodes));
                break;
            }
            rest = rest.get(taken..).unwrap_or_default();
        }
        found
    }
}

/// The `lines` of a statement, as two revisions compare them.
fn compared(
    file: &str,
    lines: &[statements::CodeLine],
    reason: LineRelevance,
    nodes: &CalledNodes,
) -> Vec<UnfollowedLine> {
    let text = Vec::from_iter(lines.iter().map(|line| line.text.as_str())).join("\n");
    let places = harmless_options::find(file, &text);
    let options = places.iter().filter_map(|place| text.get(place.clone()));
    let mut options = Vec::from_iter(options.map(|option| digest(Vec::from_iter(statements::words(option)))));

    let mut found = Vec::new();
    for (line, text) in lines.iter().zip(harmless_options::without(&text, &places).replace(GAP, "").lines()) {
        let words = Vec::from_iter(text.split_whitespace().filter(|word| *word != "\\"));
        if !words.is_empty() {
            let (digest, harmless_options) = (digest(words), std::mem::take(&mut options));
            found.push(UnfollowedLine {
                number: line.number,
                digest,
                harmless_options,
                reason,
                nodes: nodes.clone(),
            });
        }
    }
    found
}
