//! Simulates the modules `template` and `copy`, and records the files that they write.

use super::config;
use super::playbook_goal::{CLIENT_SIGNS, TOOL_SIGNS, may_configure_server};
use super::run::{PlaybookRun, TaskRound};
use super::setup::{WrittenFile, WrittenFileKind};
use super::task::{AnsibleModule, TaskCertainty};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText};
use kraftlint_reading::source::TemplateOptions;

/// How many bytes of a source file cost one step of the budget.
const TEMPLATE_BYTES_PER_STEP: usize = 64;

/// What a task writes.
struct Payload {
    /// The file that has the text: the `src` of the task, or the task's own file for `content`.
    source: FileId,
    /// The rendered text, or `None` if it is unknown.
    contents: Option<RenderedTemplate>,
}

impl PlaybookRun<'_, '_, '_> {
    /// Records the file that a `template` or `copy` task writes if it concerns Kafka, and any change to the files of a firewall.
    pub(super) fn run_template_or_copy(&mut self, mut round: TaskRound<'_>) {
        let Some(destination) = self.render_option(round, &["dest"]) else { return };
        let mut path = destination.as_str().to_owned();
        // A rehearsal only looks for cluster ids. Property files have none, and cost the most to render.
        if self.state.rehearsal.is_some() && path.ends_with(".properties") {
            return;
        }
        let Some(place) = round.task.option(&["dest"]).and_then(JinjaValue::place) else { return };
        self.record_firewall_file_change(round, &path);

        round.certainty = round.certainty.min(self.certainty_of_writing(round, &path));
        if round.certainty == TaskCertainty::Never {
            return;
        }
        // A handler, or a play for unknown hosts, may or may not write the file.
        let is_unfollowed = round.certainty == TaskCertainty::Unfollowed;
        // With `remote_src`, the source is on the host.
        if is_unfollowed || self.may_be_enabled(round, "remote_src") {
            return self.record_unknown_file(round, &path);
        }

        let payload = match round.task.option(&["content"]) {
            Some(content) => self.render_content(round, content, &path),
            None => self.render_src(round, &mut path),
        };
        if let Some(payload) = payload {
            self.record_written_file(round, path, place, payload);
        }
    }

    /// Returns whether `force` lets the task write to `path`. With `force: false`, an existing file is left as it is.
    fn certainty_of_writing(&self, round: TaskRound<'_>, path: &str) -> TaskCertainty {
        let Some(setup) = self.setups.get(round.host) else { return TaskCertainty::Never };
        let is_new = setup.certainty_of_file(path).opposite();
        match self.bool_option(round, "force", true) {
            Some(true) => TaskCertainty::Always,
            Some(false) => is_new,
            None => is_new.max(TaskCertainty::Perhaps),
        }
    }

    /// Returns the value of a boolean option, or `None` if it is unknown.
    fn bool_option(&self, round: TaskRound<'_>, name: &str, default: bool) -> Option<bool> {
        self.render_option(round, &[name]).map_or(Some(default), |word| word.known().map(config::is_truthy))
    }

    /// Returns `true` if the option `name`, which is off by default, is on or has an unknown value.
    fn may_be_enabled(&self, round: TaskRound<'_>, name: &str) -> bool {
        self.bool_option(round, name, false) != Some(false)
    }

    /// Evaluates the option `content`, unless the text has nothing to do with Kafka.
    fn render_content(&self, round: TaskRound<'_>, content: &JinjaValue, path: &str) -> Option<Payload> {
        let source_text = content.raw_text().as_bytes();
        // Inline content has no source file, so its destination is the only name to judge by.
        if !may_be_for_node(path, path, source_text) && !is_for_client_or_tool(source_text) {
            return None;
        }

        let value = self.evaluate(round.host, round.context, |evaluator| evaluator.render_value(content));
        let place = content.place()?;
        let mut text = TracedText::new("", place);
        text.push(&value.to_traced_text(place), None);
        Some(Payload { source: text.place().file, contents: Some(RenderedTemplate::unconditional(text)) })
    }

    /// Reads the file in the option `src`, unless it has nothing to do with Kafka. If `path` ends with `/`, appends the file's name.
    fn render_src(&mut self, round: TaskRound<'_>, path: &mut String) -> Option<Payload> {
        let is_template = round.task.module == AnsibleModule::Template;
        let src = self.render_option(round, &["src"])?;
        let candidates =
            self.find_files(round.context, if is_template { "templates" } else { "files" }, src.as_str());
        let [name] = candidates.as_slice() else {
            self.record_unknown_file(round, path);
            return None;
        };
        if path.ends_with('/') {
            path.push_str(path::file_name(name));
        }

        let file = self.repository.reader.open(name).ok()?;
        if is_template {
            self.mark_as_template(round, file);
        }
        let source = self.repository.reader.sources.file(file);
        if !self.spend(source.bytes().len() / TEMPLATE_BYTES_PER_STEP) {
            return None;
        }
        let is_relevant = may_be_for_node(name, path, source.bytes())
            || (is_template && is_for_client_or_tool(source.bytes()));
        if !is_relevant {
            return None;
        }

        // A property file that is only copied is read where it is, together with the tasks that edit it.
        if !is_template && name.ends_with(".properties") {
            self.record_unknown_file(round, path);
            return None;
        }
        let text = script::text_with_mark(file, source.as_str());
        Some(Payload { source: file, contents: self.render_source_text(round, &text) })
    }

    /// Returns what the task makes of the `text` of its source file, or `None` if that is unknown.
    fn render_source_text(&self, round: TaskRound<'_>, text: &Text) -> Option<RenderedTemplate> {
        let depends_on_lstrip_blocks =
            self.may_be_enabled(round, "lstrip_blocks") && has_indented_statement(text.as_str());
        let is_supported =
            !depends_on_lstrip_blocks && round.task.module.supports_options(&round.task.options);

        // Even an unsupported template is evaluated, which finds its syntax errors and undefined variables.
        let contents = if round.task.module == AnsibleModule::Template {
            self.evaluate(round.host, round.context, |evaluator| evaluator.render_file(text.slice()))
        } else {
            Some(RenderedTemplate::verbatim(text.slice()))
        };
        if is_supported { contents } else { None }
    }

    /// Records in the sources that `file` is a template, with the options of the task that affect its whitespace and comments.
    fn mark_as_template(&mut self, round: TaskRound<'_>, file: FileId) {
        let options = TemplateOptions {
            keeps_line_ends: self.bool_option(round, "trim_blocks", true) != Some(true),
            strips_indents: self.may_be_enabled(round, "lstrip_blocks"),
            has_custom_comment_delimiters: round
                .task
                .option(&["comment_start_string", "comment_end_string"])
                .is_some(),
        };
        self.repository.reader.sources.mark_template(file, options);
    }

    /// Records the file, and the value of `kafka_version` that its task sees. `place` is that of the option `dest`.
    fn record_written_file(&mut self, round: TaskRound<'_>, path: String, place: Span, payload: Payload) {
        let Payload { source, contents } = payload;
        let release = self
            .evaluate(round.host, round.context, |evaluator| evaluator.evaluate_variable("kafka_version"));
        let bytes = path.len()
            + release.estimated_bytes()
            + contents.as_ref().map_or(0, RenderedTemplate::estimated_bytes);
        let Some(setup) = self.setup_for_new_entry(round, bytes) else { return };
        setup.release_hints.extend(release.place().map(|place| release.to_traced_text(place).into_owned()));

        let kind = if round.task.module == AnsibleModule::Template {
            WrittenFileKind::Template
        } else if round.task.option(&["content"]).is_some() {
            WrittenFileKind::InlineContent
        } else {
            WrittenFileKind::Copy
        };
        setup.write(WrittenFile {
            path,
            contents,
            source_file: source,
            place,
            kind,
            certainty: round.certainty,
        });
    }

    /// Records that a task puts something with unknown contents at `path`, such as a link.
    pub(super) fn record_unknown_file(&mut self, round: TaskRound<'_>, path: &str) {
        let Some(setup) = self.setup_for_new_entry(round, path.len()) else { return };
        setup.unknown_paths.push(path.to_owned());
        // A task with an unknown condition usually restores a backup, so the contents that were written still apply.
        if round.certainty != TaskCertainty::Perhaps {
            setup.forget_contents(path);
        }
    }
}

/// Returns `true` if the file that `source` becomes at `path` may configure or start a node.
fn may_be_for_node(source: &str, path: &str, text: &[u8]) -> bool {
    may_configure_server(source, text)
        || by_name::is_env_file(path)
        || path.ends_with(".properties")
        || contains_any_word(
            text,
            &["kafka-server-start", "docker run", "podman run", "[Container]", "KafkaServer"],
        )
        || script::unit_of_drop_in(path).is_some()
}

fn is_for_client_or_tool(text: &[u8]) -> bool {
    contains_any_word(text, &CLIENT_SIGNS) || contains_any_word(text, &TOOL_SIGNS)
}

/// Returns `true` if a line has whitespace before `{% `, which `lstrip_blocks` would remove.
fn has_indented_statement(template: &str) -> bool {
    template.lines().any(|line| line.starts_with([' ', '\t']) && line.trim_start().starts_with("{% "))
}
