//! The shell sessions that a routine consists of, and their steps.

use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

use crate::shared::search::variable_references::replace_template_tags_with_holes;
use kraftlint_knowledge::script::{self, Command, Script};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// Commands that share a working directory and variables.
#[derive(Clone, Default)]
pub(crate) struct ShellSession {
    pub(crate) origin: CommandOrigin,
    /// The initial working directory as it is written, or an empty string if none is set.
    pub(crate) folder: String,
    /// The pipeline conditions under which the session runs, as they are written, with the innermost last.
    pub(crate) conditions: Vec<Rc<str>>,
    /// An action such as `appleboy/ssh-action` runs the session on another host.
    pub(crate) is_remote: bool,
    /// The session is in a test stage, although its routine as a whole is not a test.
    pub(crate) is_test: bool,
    pub(crate) steps: Vec<Rc<RoutineStep>>,
}

impl ShellSession {
    /// Returns `true` if the session only runs under a condition of its pipeline.
    pub(crate) fn is_optional(&self) -> bool {
        !self.conditions.is_empty()
    }

    pub(crate) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.steps.iter().flat_map(|step| &step.script().commands)
    }

    /// Returns `true` if a step defines a shell function called `name`.
    pub(crate) fn defines_function(&self, name: &str) -> bool {
        self.steps.iter().any(|step| step.script().functions.contains(name))
    }
}

/// A part of a session, such as the value of one `run` key. It is parsed on first use.
pub(crate) struct RoutineStep {
    /// The source text. It is empty for a step that was created from a parsed script.
    items: Vec<Text>,
    form: StepForm,
    parsed: OnceCell<Arc<Script>>,
}

/// What the items of a step are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StepForm {
    /// The lines of one script, as in `script: [cd kafka, ./start.sh]`.
    Lines,
    /// The words of one command, as in `command: [kafka-topics, --list]`.
    Words,
}

impl RoutineStep {
    pub(super) fn new(items: Vec<Text>, form: StepForm) -> Rc<RoutineStep> {
        Rc::new(RoutineStep { items, form, parsed: OnceCell::new() })
    }

    /// Creates a step from the source text of a script.
    pub(crate) fn from_text(text: Text) -> Rc<RoutineStep> {
        RoutineStep::new(vec![text], StepForm::Lines)
    }

    /// Creates a step from a script that is already parsed.
    pub(crate) fn from_script(script: impl Into<Arc<Script>>) -> Rc<RoutineStep> {
        Rc::new(RoutineStep {
            items: Vec::new(),
            form: StepForm::Lines,
            parsed: OnceCell::from(script.into()),
        })
    }

    /// Returns `true` if the source text contains one of `words`. This does not parse the step.
    pub(crate) fn mentions(&self, words: &[&str]) -> bool {
        self.items.iter().any(|item| contains_any(item.as_str(), words))
    }

    pub(crate) fn script(&self) -> &Arc<Script> {
        self.parsed.get_or_init(|| Arc::new(self.parse().without_messages()))
    }

    /// Returns the source text with holes in place of template tags, or `None` if the step has none or is a list of words.
    pub(crate) fn script_text(&self) -> Option<Text> {
        match self.form {
            StepForm::Lines => join_lines(self.items.iter().map(replace_template_tags_with_holes)),
            StepForm::Words => None,
        }
    }

    fn parse(&self) -> Script {
        let mut items = Vec::from_iter(self.items.iter().map(replace_template_tags_with_holes));
        if self.form == StepForm::Words {
            // For `args: [-c, …]`, the shell is named under another key, so any word with whitespace is treated as a script.
            let is_script = |item: &Text| item.as_str().contains(char::is_whitespace);
            // The arguments in `[echo, "kafka is up"]` are only a message.
            let prints = items.first().is_some_and(|program| matches!(program.as_str(), "echo" | "printf"));
            if prints || !items.iter().any(is_script) {
                return script::parse_argv(&items);
            }
            items.retain(is_script);
        }
        join_lines(items).map(|text| script::parse_words(text.slice())).unwrap_or_default()
    }
}

/// Joins `lines` with line breaks. Returns `None` if there are none.
fn join_lines(lines: impl IntoIterator<Item = Text>) -> Option<Text> {
    lines.into_iter().reduce(|mut text, line| {
        text.push_decoded("\n", line.place());
        text.push(line.slice());
        text
    })
}
