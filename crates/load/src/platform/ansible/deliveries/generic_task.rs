//! A view of an Ansible task that also works for modules that kraftlint does not support.

use crate::platform::ansible::followed;
use crate::platform::ansible::marks::scalars_with_paths;
use crate::platform::ansible::task::{self, AnsibleModule, AnsibleTask, FREE_FORM};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::subject::{InputSubject, TaskEffect};
use kraftlint_reading::jinja::JinjaValue;

/// A task with any module. None of its values are evaluated.
pub(super) struct GenericModuleTask<'t> {
    /// The whole task, including keywords such as `when`.
    pub(super) written: &'t JinjaValue,
    /// The name of the module without its collection, such as `copy` for `ansible.builtin.copy`.
    pub(super) module: &'t str,
    /// The location of the key that names the module.
    pub(super) place: Span,
    pub(super) supported_module: Option<AnsibleModule>,
    pub(super) options: &'t JinjaValue,
}

impl<'t> GenericModuleTask<'t> {
    /// Returns the view of `written`, or `None` if it names no module. `supported` is the parsed task if kraftlint supports its module.
    pub(super) fn new(written: &'t JinjaValue, supported: Option<&'t AnsibleTask<'t>>) -> Option<Self> {
        let (key, options) = match supported {
            Some(task) => (task.module_key, &task.options),
            None => {
                let (key, options) =
                    written.entries().find(|(key, _)| !followed::is_keyword_of_task(key.raw_text()))?;
                (key, options)
            }
        };
        Some(GenericModuleTask {
            written,
            module: key.raw_text().rsplit('.').next()?,
            place: key.place()?,
            supported_module: supported.map(|task| task.module),
            options,
        })
    }

    /// Returns the loop items and the option values in lower case, joined by spaces.
    pub(super) fn lowercase_text(&self) -> String {
        let items = task::loop_of(self.written).map(|(_, items)| items);
        let scalars = items.into_iter().chain([self.options]).flat_map(|value| scalars_with_paths("", value));
        Vec::from_iter(scalars.map(|(_, scalar)| scalar.raw_text())).join(" ").to_lowercase()
    }

    /// Returns the option that names a file on the control machine, such as `src`.
    pub(super) fn local_source(&self) -> Option<&'t JinjaValue> {
        if self.module == "script" {
            return Some(self.options.get("cmd").unwrap_or(self.options));
        }
        if self.options.get("remote_src").and_then(JinjaValue::truthiness) == Some(true) {
            return None;
        }
        self.options.get("src")
    }

    /// Returns `true` for a `command` or `shell` task that does not change the host.
    pub(super) fn is_read_only_command(&self) -> bool {
        let line = self.options.get(FREE_FORM).or(self.options.get("cmd")).unwrap_or(self.options);
        if !matches!(self.module, "command" | "shell") || line.raw_text().is_empty() {
            return false;
        }
        let script = script::parse_words(Text::decoded(line.raw_text(), self.place).slice());
        script.commands.iter().all(harm::only_reads)
    }

    /// Returns how a plan describes the task: by its module and its kind of effect.
    pub(super) fn subject(&self) -> InputSubject {
        let text = self.lowercase_text();
        let effect = if self.is_read_only_command() {
            TaskEffect::Reads
        } else if contains_any(&text, &["absent", "stopped", "unmounted"]) {
            TaskEffect::Removes
        } else if self.supported_module == Some(AnsibleModule::Edit) && text.contains("server.properties") {
            TaskEffect::EditsSettings
        } else {
            TaskEffect::Usual
        };
        InputSubject::Task(self.module.to_owned(), effect)
    }
}
