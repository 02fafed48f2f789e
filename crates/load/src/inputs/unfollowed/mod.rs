//! Searches files of any format for lines that run Compose for a node, or name its data.
//!
//! Nothing here knows what such a line does. If it differs between two revisions, the plan is uncertain.

mod compose;
mod data;
mod followed;
mod statements;
mod variables;

use std::hash::{DefaultHasher, Hash, Hasher as _};

use crate::platform::kubernetes::objects::Objects;
use crate::shared::prelude::*;
use compose::Projects;
use data::DataNames;
use followed::Followed;
use model::unfollowed::{Line, Reason, SearchedFile, Unfollowed};
use reading::comments;
use statements::Statement;
use variables::Variables;

/// The extensions of prose, data, media, archives, web pages and Kafka's own files.
const WITHOUT_COMMANDS: &str = "\
    adoc avro class css csv dockerignore drawio gif gitattributes gitignore gz html ico index ipynb jar jks \
    jpeg jpg jsonl jsx lock log map md mdx mp4 out p12 parquet pdf png properties rst scss snap snapshot so \
    sum svg tar tgz timeindex tsv tsx ttf vue webp woff woff2 zip";

struct Search<'s> {
    reader: &'s Reader<'s>,
    projects: Projects<'s>,
    data: DataNames,
    followed: Followed<'s>,
    /// The variables of env files and inventories that lead to data. Any file may use them.
    shared: Variables,
}

pub(super) fn find(reader: &Reader<'_>, model: &Model, objects: &Objects) -> Unfollowed {
    let mut found = Unfollowed::new();
    if model.nodes.is_empty() {
        return found;
    }

    let data = DataNames::new(model);
    let shared = shared_variables(reader, &data);
    let (projects, followed) = (Projects::new(reader, model), Followed::new(reader, model, objects));
    let search = Search { reader, projects, data, followed, shared };

    // A file that the user has named is in no list of a folder.
    let written = reader.sources.ids().filter(|file| reader.sources.template_of(*file) == *file);
    let mut names = reader.files.listed(&|_| true);
    names.extend(written.map(|file| reader.sources.name(file).to_owned()));

    for name in distinct(names).into_iter().filter(|name| may_have_commands(name)) {
        let Ok(content) = reader.content(&name) else { continue };
        let lines = search.lines_in(&name, content.bytes());
        found.insert(name, SearchedFile { digest: digest(content.bytes()), lines });
    }
    found
}

fn may_have_commands(file: &str) -> bool {
    let (name, extension) = (path::file_name(file), by_name::extension(file));
    let is_for_people = ["CHANGELOG", "LICENSE", "NOTES", "README"].iter().any(|one| name.starts_with(one))
        || (by_name::is_sample(name) && !by_name::is_template(name) && !by_name::has_commands(name));
    let is_ours = name.trim_start_matches('.').starts_with("kraftlint")
        || file.split('/').any(|folder| matches!(folder, model::finished::FOLDER | "kafka-state"));

    !is_for_people && !is_ours && !WITHOUT_COMMANDS.split(' ').any(|known| known == extension)
}

fn shared_variables(reader: &Reader<'_>, data: &DataNames) -> Variables {
    let mut shared = Variables::default();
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
    fn lines_in(&self, name: &str, bytes: &[u8]) -> Vec<Line> {
        let text = String::from_utf8_lossy(bytes);
        let is_worth_it =
            || self.projects.may_be_in(&text) || self.data.may_be_in(&text) || self.shared.are_used_in(&text);
        if bytes.contains(&0) || !is_worth_it() {
            return Vec::new();
        }

        let code = match self.reader.sources.find(name) {
            Some(file) => self.reader.code(file).as_str().to_owned(),
            None => comments::blank(name, &text).into_owned(),
        };
        let lines = statements::lines(&code, &self.shared);
        let (followed, caller) = (self.followed.in_file(name), self.projects.caller(name, &lines));

        let (mut found, mut rest) = (Vec::new(), lines.as_slice());
        while let Some(statement) = Statement::first_in(rest) {
            let reasons = [
                (Reason::RunsCompose, caller.nodes_for(&statement)),
                (Reason::NamesData, self.data.named_in(&statement.text)),
            ];
            let mut taken = statement.length;
            for (reason, nodes) in reasons {
                let Some(nodes) = nodes.filter(|_| !followed.has(&statement, reason)) else { continue };

                taken = statement.length_with_block();
                for line in rest.iter().take(taken) {
                    let digest = digest(Vec::from_iter(line.text.split_whitespace()));
                    found.push(Line { number: line.number, digest, reason, nodes: nodes.clone() });
                }
                break;
            }
            rest = rest.get(taken..).unwrap_or_default();
        }
        found
    }
}

fn digest(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
