//! What single tasks do: they write files and run commands.

use super::config;
use super::repository::{CLIENT_SIGNS, TOOL_SIGNS, may_configure_server};
use super::run::{PlaybookRun, TaskContext, TaskHosts, TaskRound};
use super::setup::{HostSetup, ShellTask, ToolTask, WrittenFile};
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use super::variables::{BYTES_OF_VARIABLE, VariableLayer};
use crate::platform::copies;
use crate::shared::files::reader::has_any;
use crate::shared::firewall::changes::{self, FirewallChange};
use crate::shared::firewall::tasks as firewall;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText};
use kraftlint_reading::source::TemplateOptions;
use kraftlint_reading::text::HOLE;

/// About the memory of a task, a command or a file that is kept for a host, without its text.
const BYTES_OF_ENTRY: usize = 1024;

impl PlaybookRun<'_, '_, '_> {
    /// Follows a task that includes no others. `task` has its parts if its module matters.
    pub(super) fn step(
        &mut self,
        written: &JinjaValue,
        task: Option<&AnsibleTask<'_>>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let result = written.get("register").and_then(JinjaValue::as_str);
        let acting = if context.runs_once { hosts.get(..1).unwrap_or_default() } else { hosts };
        if task.is_some() && !self.may_begin(written, acting, context) {
            return;
        }

        if let Some(task) = task.filter(|task| task.module == AnsibleModule::Regroup) {
            self.regroup(written, task, acting, context);
        }
        for (host, chance) in acting.iter().copied() {
            let Some(task) = task else { break };
            self.each_round(written, (host, chance), context, |run, context, chance| {
                let step = TaskRound { task, written, host, context, chance };
                run.failures.take();
                match task.module {
                    AnsibleModule::SetFact => run.set_facts(step, hosts),
                    AnsibleModule::IncludeVars => run.include_variables(step, hosts),
                    AnsibleModule::Guard => run.guard(step),
                    AnsibleModule::Opaque => {
                        let (owners, _) = run.owners(step, hosts);
                        owners.iter().for_each(|owner| run.forget(*owner, &HOLE.to_string()));
                    }
                    AnsibleModule::Regroup => {}
                    _ if context.is_dry => {}
                    // A handler often reloads the firewall.
                    AnsibleModule::Firewall if context.is_handler => run.firewall(step),
                    AnsibleModule::Command if context.is_handler => run.command_of_handler(step),
                    AnsibleModule::Command | AnsibleModule::Firewall | AnsibleModule::Download
                        if chance == TaskCertainty::Unfollowed => {}
                    AnsibleModule::Command => _ = run.command(step),
                    AnsibleModule::Firewall => run.firewall(step),
                    // It happens on another machine.
                    _ if context.delegate.is_some() => {}
                    AnsibleModule::Template | AnsibleModule::Copy => _ = run.write(step),
                    AnsibleModule::Link => {
                        _ = run
                            .option(step, &["path", "dest", "name"])
                            .map(|path| run.may_write(step, path.as_str()))
                    }
                    AnsibleModule::Download => run.download(step),
                    _ => run.keep(step),
                }
                run.keep_failures(step, written);
            });
        }

        self.answer_signals(written, hosts, context);
        let acting =
            &Vec::from_iter(acting.iter().copied().filter(|(_, chance)| *chance > TaskCertainty::Unfollowed));
        let mut results = HashMap::default();
        if self.world.rehearsal.is_some() {
            results = self.rehearse(written, acting, context);
        } else if self.repository.reader.options.is_compared {
            self.record_removals(written, acting, context);
            self.record(written, task, acting, context);
        }

        let Some(name) = result else { return };
        for (host, _) in hosts {
            let own = match (context.runs_once, self.play.is_exact_batch) {
                (false, _) => results.get(host),
                (true, true) => results.values().next(),
                (true, false) => None,
            };
            self.set(*host, name, own.cloned().unwrap_or(JinjaValue::Unknown));
        }
    }

    /// Notes what would have stopped this round of a task.
    fn keep_failures(&mut self, step: TaskRound<'_>, written: &JinjaValue) {
        let failures = self.failures.take();
        let has_own_marks = step.task.options.entries().any(|(key, _)| key.source().ends_with("_string"));
        if has_own_marks || written.get("ignore_errors").is_some() {
            return;
        }

        let Some(setup) = self.setups.get_mut(step.host) else { return };
        setup.syntax_errors.extend(failures.syntax);
        if step.chance == TaskCertainty::Always
            && self.budget.keep(failures.missing.len() * BYTES_OF_VARIABLE)
        {
            setup.missing.extend(failures.missing);
        }
    }

    pub(super) fn option(&self, step: TaskRound<'_>, names: &[&str]) -> Option<TracedText> {
        self.text(step.host, step.context, step.task.option(names)?)
    }

    /// The setup of the step's host, if the budget allows adding `bytes` to it.
    fn setup(&mut self, step: TaskRound<'_>, bytes: usize) -> Option<&mut HostSetup> {
        let files = self.setups.get(step.host)?.files.len();
        if !self.spend(files) || !self.budget.keep(BYTES_OF_ENTRY + bytes) {
            return None;
        }
        self.setups.get_mut(step.host)
    }

    /// Whether an option is on, if that is known.
    fn switch(&self, step: TaskRound<'_>, name: &str, default: bool) -> Option<bool> {
        self.option(step, &[name]).map_or(Some(default), |word| word.known().map(config::is_yes))
    }

    /// Runs a `template` or `copy` task.
    fn write(&mut self, mut step: TaskRound<'_>) -> Option<()> {
        let mut path = self.option(step, &["dest"])?.as_str().to_owned();
        // Property files cost the most, and have no cluster id.
        if self.world.rehearsal.is_some() && path.ends_with(".properties") {
            return None;
        }
        let place = step.task.option(&["dest"])?.place()?;
        self.touch(step, &path);

        let is_new = self.setups.get(step.host)?.has(&path).opposite();
        step.chance = step.chance.min(match self.switch(step, "force", true) {
            Some(true) => TaskCertainty::Always,
            Some(false) => is_new,
            None => is_new.max(TaskCertainty::Perhaps),
        });
        if step.chance == TaskCertainty::Never {
            return None;
        }
        if step.chance == TaskCertainty::Unfollowed || self.switch(step, "remote_src", false) != Some(false) {
            self.may_write(step, &path);
            return None;
        }

        let (template, contents) = match step.task.option(&["content"]) {
            Some(content) => {
                let written = content.source().as_bytes();
                if !is_wanted(&path, &path, written) && !is_for_client(written) {
                    return None;
                }

                let value = self.evaluate(step.host, step.context, |evaluator| evaluator.value(content));
                let mut text = TracedText::new("", content.place()?);
                text.push(&value.text(content.place()?), None);
                (text.place().file, Some(RenderedTemplate::certain(text)))
            }
            None => {
                let is_template = step.task.module == AnsibleModule::Template;
                let source = self.option(step, &["src"])?;
                let found =
                    self.find(step.context, if is_template { "templates" } else { "files" }, source.as_str());
                let [name] = found.as_slice() else {
                    self.may_write(step, &path);
                    return None;
                };
                if path.ends_with('/') {
                    path.push_str(path::file_name(name));
                }

                let file = self.repository.reader.open(name).ok()?;
                if is_template {
                    self.mark_template(step, file);
                }
                let source = self.repository.reader.sources.file(file);
                if !self.spend(source.bytes().len() / 64) {
                    return None;
                }
                let counts =
                    is_wanted(name, &path, source.bytes()) || (is_template && is_for_client(source.bytes()));
                if !counts {
                    return None;
                }

                let text = script::text_with_mark(file, source.as_str());
                // A property file that is only copied is read where it is, together with the tasks that edit it.
                if !is_template && name.ends_with(".properties") {
                    self.may_write(step, &path);
                    return None;
                }

                let strips = self.switch(step, "lstrip_blocks", false) != Some(false)
                    && text
                        .as_str()
                        .lines()
                        .any(|line| line.starts_with([' ', '\t']) && line.trim_start().starts_with("{% "));
                let is_usual = !strips && step.task.module.follows(&step.task.options);
                let contents = match is_template {
                    true => self.evaluate(step.host, step.context, |evaluator| evaluator.file(text.slice())),
                    false => Some(RenderedTemplate::verbatim(text.slice())),
                };
                (file, if is_usual { contents } else { None })
            }
        };

        let release = self.evaluate(step.host, step.context, |evaluator| evaluator.variable("kafka_version"));
        let bytes = path.len() + release.bytes() + contents.as_ref().map_or(0, RenderedTemplate::bytes);
        let setup = self.setup(step, bytes)?;
        setup.releases.extend(release.place().map(|place| release.text(place).into_owned()));
        let is_template = step.task.module == AnsibleModule::Template;
        let is_copy = !is_template && step.task.option(&["content"]).is_none();
        setup.write(WrittenFile {
            path,
            contents,
            template,
            place,
            is_template,
            is_copy,
            chance: step.chance,
        });
        Some(())
    }

    fn mark_template(&mut self, step: TaskRound<'_>, file: FileId) {
        let options = TemplateOptions {
            keeps_line_ends: self.switch(step, "trim_blocks", true) != Some(true),
            strips_indents: self.switch(step, "lstrip_blocks", false) != Some(false),
            has_other_signs: step.task.option(&["comment_start_string", "comment_end_string"]).is_some(),
        };
        self.repository.reader.sources.mark_template(file, options);
    }

    /// Something of unknown contents is at `path` from now on.
    fn may_write(&mut self, step: TaskRound<'_>, path: &str) {
        if let Some(setup) = self.setup(step, path.len()) {
            setup.other_paths.push(path.to_owned());
            // Under a condition, this mostly restores a backup.
            if step.chance != TaskCertainty::Perhaps {
                setup.forget(path);
            }
        }
    }

    /// A task changes the file at `path`, which may have the rules of a firewall.
    fn touch(&mut self, step: TaskRound<'_>, path: &str) {
        if has_any(path.as_bytes(), &firewall::SIGNS) {
            self.change_firewall(step, step.task.name.place().map(changes::unknown).unwrap_or_default());
        }
    }

    fn firewall(&mut self, step: TaskRound<'_>) {
        let Some(place) = step.task.name.place() else { return };
        // `default(omit)` leaves an option out.
        let mut context = step.context.clone();
        context.variables.parameters.push(VariableLayer::Known(JinjaValue::map([(
            JinjaValue::string("omit", place),
            JinjaValue::string("", place),
        )])));

        let options = self.evaluate(step.host, &context, |evaluator| evaluator.value(&step.task.options));
        self.change_firewall(step, firewall::of_task(step.task.name, &options));
    }

    fn change_firewall(&mut self, step: TaskRound<'_>, mut changes: Vec<changes::FirewallStep>) {
        for one in &mut changes {
            one.is_conditional |= step.chance != TaskCertainty::Always;
            if step.chance <= TaskCertainty::OnSomeHosts
                && matches!(one.change, FirewallChange::Start | FirewallChange::Use)
            {
                one.change = FirewallChange::MayStart;
            }
        }

        let delegate =
            step.context.delegate.as_ref().and_then(|name| self.text(step.host, step.context, name));
        let host = delegate.and_then(|name| self.host(name.as_str())).unwrap_or(step.host);

        if let Some(setup) = self.setups.get_mut(host)
            && self.budget.keep(size_of_val(changes.as_slice()))
        {
            setup.firewall.append(&mut changes);
        }
    }

    /// A role that is not in the files may open ports, if its name says so.
    pub(super) fn miss_role(&mut self, entry: &JinjaValue, hosts: &TaskHosts) {
        let name = entry.get("role").or(entry.get("name")).unwrap_or(entry);
        let Some(place) = name.place() else { return };
        if !has_any(name.source().as_bytes(), &firewall::SIGNS) || !self.spend(hosts.len()) {
            return;
        }
        for (host, _) in hosts {
            if let Some(setup) = self.setups.get_mut(*host) {
                setup.firewall.extend(changes::unknown(place));
            }
        }
    }

    fn command_of_handler(&mut self, step: TaskRound<'_>) {
        if let Some(line) = self.command_line(step.task, step.host, step.context)
            && has_any(line.as_str().as_bytes(), &firewall::SIGNS)
        {
            self.change_machine(step, &line);
        }
    }

    /// What a command does to the firewall, and which links and copies it makes.
    fn change_machine(&mut self, step: TaskRound<'_>, line: &TracedText) {
        let script = script::parse_words(Text::decoded(line.as_str(), line.place()).slice());
        self.change_firewall(step, firewall::of_script(&script, line.place()));

        for command in
            script.commands.iter().filter(|command| matches!(command.program(), "cp" | "ln" | "mv" | "rsync"))
        {
            self.may_write(step, command.texts().last().unwrap_or_default());
        }
    }

    /// `command` is as it is written, and `line` is filled in.
    fn run_tool(&mut self, step: TaskRound<'_>, command: &JinjaValue, line: &TracedText) {
        let mut line = line.clone();
        // Without a shell, a line break does not end the command.
        if step.task.name.source().ends_with("command") {
            for line_break in ["\\\n", "\n"] {
                let found = line.as_str().match_indices(line_break).map(|(at, _)| at..at + line_break.len());
                line = line.replace(&Vec::from_iter(found), " ");
            }
        }

        let expects_failure =
            ["failed_when", "ignore_errors"].iter().any(|key| step.written.get(key).is_some());
        let task = ToolTask {
            place: command.listed().iter().filter_map(JinjaValue::place).fold(line.place(), Span::cover),
            may_fail: expects_failure || step.chance < TaskCertainty::Always,
            is_delegated: step.context.delegate.is_some(),
            line,
        };
        if let Some(setup) = self.setups.get_mut(step.host)
            && self.budget.keep(task.line.bytes())
        {
            setup.tools.push(task);
        }
    }

    fn download(&mut self, step: TaskRound<'_>) {
        let archive =
            self.option(step, &["url", "src"]).filter(|name| !mention::releases(name.as_str()).is_empty());
        if let Some(archive) = archive
            && let Some(setup) = self.setup(step, archive.bytes())
        {
            // It counts more than a variable.
            setup.releases.insert(0, archive);
        }
    }

    /// A task that starts a container or edits a file.
    fn keep(&mut self, step: TaskRound<'_>) {
        let options = self.evaluate(step.host, step.context, |evaluator| evaluator.value(&step.task.options));
        self.touch(step, options.get("path").or(options.get("dest")).map_or("", JinjaValue::source));
        if (step.task.module == AnsibleModule::Edit || step.chance > TaskCertainty::OnSomeHosts)
            && let Some(setup) = self.setup(step, options.bytes())
        {
            setup.tasks.push((step.task.name.clone(), options));
        }
    }

    fn command(&mut self, step: TaskRound<'_>) -> Option<()> {
        let line = self.command_line(step.task, step.host, step.context)?;
        let says = |words: &[&str]| has_any(line.as_str().as_bytes(), words);
        if says(&TOOL_SIGNS) {
            self.run_tool(step, step.task.option(&["", "cmd", "argv"])?, &line);
        }
        if says(&firewall::SIGNS) || says(&["cp ", "ln ", "mv ", "rsync "]) {
            self.change_machine(step, &line);
        }
        if says(&["kafka-storage", ".properties", " run "]) && step.context.delegate.is_none() {
            self.setup(step, copies::bytes_of_script(line.as_str()))?
                .commands
                .push(ShellTask { line, chance: step.chance });
        }
        Some(())
    }
}

/// May the file that a template makes at `path` be a part of a node?
fn is_wanted(template: &str, path: &str, text: &[u8]) -> bool {
    may_configure_server(template, text)
        || by_name::is_env_file(path)
        || path.ends_with(".properties")
        || has_any(text, &["kafka-server-start", "docker run", "podman run", "[Container]", "KafkaServer"])
        || script::unit_of_drop_in(path).is_some()
}

fn is_for_client(text: &[u8]) -> bool {
    has_any(text, &CLIENT_SIGNS) || has_any(text, &TOOL_SIGNS)
}
