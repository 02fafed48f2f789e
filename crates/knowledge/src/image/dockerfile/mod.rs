//! The result of building a Dockerfile: the base image, the variables, what its containers start, and where it
//! copies the user's files. Also lists the scripts and copied paths of all stages, without building them.
//!
//! This covers only as much of BuildKit's grammar as needed (`frontend/dockerfile/parser`, `shell/lex.go`).

mod copy;
mod grammar;
mod reader;
mod stages;
mod steps;
mod variables;

use std::sync::OnceLock;

use super::startup_files::is_jar_or_store;
use crate::script::{self, Script, ScriptEdit, ShellOptions};
use grammar::{command_words, escape_character, instructions, json_list};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::{CommandWords, Mount};
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::source::{FileId, Span, path};
use kraftlint_reading::text::{Slice, Text};
use kraftlint_reading::words::ends_with_any;
use reader::InstructionReader;
use stages::stage_chain;
use variables::DockerfileVariables;

pub use steps::{effective_steps, named_images};

/// An image as described by its Dockerfile.
#[derive(Debug, Clone)]
pub struct BuiltImage {
    /// The base image.
    pub base: Text,
    /// Variables set by `ENV`, without duplicates.
    pub variables: Vec<(Text, Text)>,
    /// The `ENTRYPOINT`. `None` if it is inherited from the base image.
    pub entrypoint: Option<CommandWords>,
    /// The `CMD`. `None` if the Dockerfile sets none, or if the `ENTRYPOINT` of a later stage discards it.
    pub command: Option<CommandWords>,
    /// Files from `COPY` and `ADD`, the last one first, in the form of mounts.
    pub files: Vec<Mount>,
    /// The paths to which `COPY --chmod` copies files.
    pub chmod_targets: Vec<Text>,
    /// Whether the image has a health check: false after `HEALTHCHECK NONE`, and `None` if the base image decides.
    pub health_check: Option<bool>,
    /// The command of the `HEALTHCHECK`, in the form of Compose's `healthcheck.test`.
    pub health_test: Option<CommandWords>,
    health_script: OnceLock<Script>,
    /// There is a `RUN`, which may change anything.
    pub has_run_instruction: bool,
    pub runs: Vec<RunInstruction>,
    /// The last `USER`.
    user: Option<Text>,
    /// Strings that may name the installed release: `NAME=value` of `ARG` and `ENV`, commands of `RUN`,
    /// addresses of `ADD`.
    pub release_mentions: Vec<Text>,
    /// The last `WORKDIR`, or `/` if there is none.
    pub workdir: String,
    /// The first use of a variable whose value was over the size limits of expansion.
    too_long: Option<Span>,
    /// The paths of `VOLUME`.
    volumes: Vec<Text>,
    /// The words of the last `SHELL`.
    shell: Option<Vec<Text>>,
}

impl BuiltImage {
    /// An image that adds nothing to `base`.
    fn new(base: Text) -> BuiltImage {
        BuiltImage {
            base,
            variables: Vec::new(),
            entrypoint: None,
            command: None,
            files: Vec::new(),
            chmod_targets: Vec::new(),
            health_check: None,
            health_test: None,
            health_script: OnceLock::new(),
            has_run_instruction: false,
            runs: Vec::new(),
            user: None,
            release_mentions: Vec::new(),
            workdir: "/".to_owned(),
            too_long: None,
            volumes: Vec::new(),
            shell: None,
        }
    }

    /// Every edit that the `RUN` instructions may make to files.
    pub fn edits(&self) -> impl Iterator<Item = ScriptEdit> {
        self.runs.iter().flat_map(|run| run.actions().possible_edits())
    }

    /// The parsed commands of the health check.
    pub fn health_script(&self) -> Option<&Script> {
        let test = self.health_test.as_ref()?;
        Some(self.health_script.get_or_init(|| script::parse_health_test(&test.words)))
    }

    /// Returns `true` if the image's shell, which also runs health checks, is `sh`.
    pub fn has_default_shell(&self) -> bool {
        self.shell.iter().flatten().next().is_none_or(|program| path::file_name(program.as_str()) == "sh")
    }

    /// The first variable that was not expanded because of a size limit.
    pub fn gap(&self) -> Option<InputGap> {
        self.too_long.map(|span| InputGap::new(span, GapCause::OverLimit, variables::TOO_LONG))
    }

    /// Returns `true` if the image keeps the users, folders and programs of its base. It may set variables, and copy
    /// jars, key stores and configuration files.
    pub fn only_adds_configuration(&self) -> bool {
        let is_data = |file: &Mount| {
            ends_with_any(file.path(), &[".properties", ".conf", ".yml", ".yaml"])
                || is_jar_or_store(file.path())
        };
        !self.has_run_instruction
            && self.user.is_none()
            && self.workdir == "/"
            && self.files.iter().all(is_data)
    }
}

/// A `RUN` instruction, with the state in which it runs.
#[derive(Debug, Clone)]
pub struct RunInstruction {
    /// The source of the commands, including here-documents.
    pub text: Text,
    /// The `USER` in effect, if there is one.
    pub user: Option<Text>,
    /// The `ARG` and `ENV` variables in effect whose names occur in `text`.
    pub variables: Vec<(Text, Text)>,
    /// The `WORKDIR` in effect.
    pub workdir: String,
    script: OnceLock<Script>,
    actions: OnceLock<Script>,
}

impl RunInstruction {
    /// The parsed commands, with loops unrolled.
    pub fn script(&self) -> &Script {
        self.script.get_or_init(|| self.parse())
    }

    /// Like [`Self::script`], but without the commands that only print a message.
    pub fn actions(&self) -> &Script {
        self.actions.get_or_init(|| self.parse().without_messages())
    }

    fn parse(&self) -> Script {
        let shell = ShellOptions { variables: &self.variables, has_no_other_variables: false, unrolls: true };
        let text = self.text.slice();
        json_list(text).map_or_else(|| shell.unrolled(text), |words| shell.argv(&words))
    }
}

/// The folders for which Docker creates an anonymous volume, unless something is mounted at exactly that path.
pub fn volumes(built: &BuiltImage) -> &[Text] {
    &built.volumes
}

/// The program and the arguments of a `RUN`.
pub fn run_words(run: &RunInstruction) -> Vec<Text> {
    command_words(run.text.slice(), None).words
}

/// The entrypoint and the command with which a container starts. Overriding the entrypoint also discards the image's command.
pub fn start_command<'s>(
    entrypoint: Option<&'s CommandWords>,
    command: Option<&'s CommandWords>,
    built: Option<&'s BuiltImage>,
) -> impl Iterator<Item = &'s CommandWords> {
    let (entrypoint, command) = match (entrypoint, built) {
        (None, Some(built)) => (built.entrypoint.as_ref(), command.or(built.command.as_ref())),
        _ => (entrypoint, command),
    };
    entrypoint.into_iter().chain(command)
}

/// Reads the Dockerfile in `file` for the settings in `build`. `is_folder` says whether a copied path is a
/// folder. `None` if it does not define an image.
pub fn read_file(
    file: FileId,
    source: &str,
    build: &ServiceBuild,
    is_folder: &dyn Fn(&str) -> bool,
) -> Option<BuiltImage> {
    read(script::text_of(file, source).slice(), build, is_folder)
}

/// Like [`read_file`], but for text that may be a part of another file.
pub fn read(text: Slice<'_>, build: &ServiceBuild, is_folder: &dyn Fn(&str) -> bool) -> Option<BuiltImage> {
    let escape = escape_character(text.as_str());
    let parsed = instructions(text, escape);
    let (head, body) = parsed.split_at(parsed.iter().position(|instruction| instruction.name == "FROM")?);
    let mut global = DockerfileVariables::new(escape);
    let empty = DockerfileVariables::new(escape);
    for instruction in head.iter().filter(|instruction| instruction.name == "ARG") {
        global.apply_arg(instruction.arguments.slice(), build, &empty);
    }

    let chain = stage_chain(body, build, &global)?;
    let mut reader = InstructionReader::new(chain.base, build, is_folder, global, empty);
    for instruction in chain.stages.into_iter().flatten() {
        reader.apply(instruction);
    }
    Some(reader.finish())
}

/// The commands of each `RUN`, in all stages.
pub fn scripts(file: FileId, source: &str) -> Vec<Script> {
    let text = script::text_of(file, source);
    let parsed = instructions(text.slice(), escape_character(text.as_str()));
    let runs = parsed.iter().filter(|instruction| instruction.name == "RUN");
    runs.map(|run| script::parse_words(run.script().slice())).collect()
}

/// The paths and patterns that any stage of a Dockerfile copies from its context, as they are written.
pub fn copied_patterns(text: Slice<'_>) -> Vec<Text> {
    let parsed = instructions(text, escape_character(text.as_str()));
    let mut patterns = Vec::new();
    for instruction in parsed.iter().filter(|instruction| matches!(instruction.name.as_str(), "COPY" | "ADD"))
    {
        let rest = instruction.arguments.slice();
        let mut words =
            json_list(rest).unwrap_or_else(|| rest.split(b' ').map(|word| word.trim().to_text()).collect());
        if words.iter().any(|word| word.as_str().starts_with("--from")) {
            continue;
        }

        words.retain(|word| !word.as_str().is_empty() && !word.as_str().starts_with("--"));
        // The last word is the destination.
        words.pop();
        patterns.append(&mut words);
    }
    patterns
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::container::MountSource;

    fn build_image(source: &str, target: Option<&str>) -> Option<BuiltImage> {
        let text = |s: &str| Text::decoded(s, Span::new(FileId(1), 0..1));
        let args = vec![(text("GIVEN"), Some(text("4.1.0")))];
        let target = target.map(text);
        let build = ServiceBuild { folder: Some("app".to_owned()), args, target, ..ServiceBuild::default() };
        read_file(FileId(0), source, &build, &|path| path == "app/conf")
    }

    #[test]
    fn goes_through_stages() {
        let source = "# syntax=docker/dockerfile:1\nARG GIVEN=3.9.1\nFROM --platform=linux/amd64 apache/kafka:$GIVEN AS a\n\
                      ENV A=1 B='two words' \\\n  # why\n  E=$A\nENV C=\"$A-${B}\"\nCMD [\"/etc/kafka/docker/run\"]\n\
                      FROM debian AS other\nRUN <<EOF\nFROM nowhere\nEOF\nFROM a\nENV D all of it\nENTRYPOINT exec /start.sh\n";
        let last = build_image(source, None).unwrap();
        assert_eq!(last.base.as_str(), "apache/kafka:4.1.0");
        let variables: Vec<_> = last.variables.iter().map(|(n, v)| format!("{n}={v}")).collect();
        assert_eq!(variables, ["A=1", "B=two words", "E=\u{fdd0}", "C=1-two words", "D=all of it"]);
        let words = |words: Option<&CommandWords>| {
            words.map(|w| w.words.iter().map(|w| w.as_str().to_owned()).collect::<Vec<_>>())
        };
        assert_eq!(words(last.entrypoint.as_ref()).unwrap(), ["/bin/sh", "-c", "exec /start.sh"]);
        assert!(last.command.is_none());
        assert_eq!(
            words(build_image(source, Some("a")).unwrap().command.as_ref()).unwrap(),
            ["/etc/kafka/docker/run"]
        );
        assert!(!last.has_run_instruction);
        assert!(build_image(source, Some("other")).unwrap().has_run_instruction);
        assert!(build_image(source, Some("none")).is_none());
    }

    #[test]
    fn value_keeps_its_span() {
        let source = "FROM x\nENV A='1@h:9093'\n";
        let built = build_image(source, None).unwrap();
        let span = built.variables.first().unwrap().1.span();
        assert_eq!(source.get(span.range()).unwrap(), "1@h:9093");
    }

    #[test]
    fn resolves_copy_targets() {
        let source = "FROM x\nWORKDIR /opt\nCOPY server.properties /opt/kafka/config\nCOPY start.sh run.sh ./bin/\nCOPY conf /etc/kafka\n\
                      COPY --from=y /a /b\nCOPY <<EOF /c.properties\nnode.id=1\nEOF\n";
        let files: Vec<String> = build_image(source, None)
            .unwrap()
            .files
            .iter()
            .rev()
            .map(|f| match &f.source {
                MountSource::Bind(_, Some(source)) => format!("{} {source}", f.target),
                MountSource::Content(text) => format!("{} {:?}", f.target.as_str(), text.as_str()),
                _ => f.target.as_str().to_owned(),
            })
            .collect();
        assert_eq!(
            files,
            [
                "/opt/kafka/config/server.properties app/server.properties",
                "/opt/bin/start.sh app/start.sh",
                "/opt/bin/run.sh app/run.sh",
                "/etc/kafka app/conf",
                "/b",
                "/c.properties \"node.id=1\\n\"",
            ]
        );
    }

    proptest::proptest! {
        #![proptest_config(proptest::prelude::ProptestConfig { failure_persistence: None, ..Default::default() })]

        #[test]
        fn spans_stay_inside_the_file(
            parts in proptest::collection::vec(
                proptest::sample::select(vec![
                    "FROM ", "a", " AS b", "\n", "ENV ", "ARG ", "A=", "$A", "${A", "${A:-b}", "\"", "'", "\\", "\\\n", "#", " ", "é", "COPY ",
                    "<<E", "E\n", "[\"", "\", \"", "\"]", "CMD ", "--from=b ", "RUN ", "/",
                ]),
                0..30,
            )
        ) {
            let source = parts.concat();
            let Some(built) = build_image(&source, None) else { return Ok(()) };
            let words = built.entrypoint.iter().chain(&built.command).flat_map(|w| &w.words);
            for text in words.chain(built.variables.iter().map(|(_, value)| value)) {
                for span in text.slice().spans().into_iter().filter(|s| s.file == FileId(0)) {
                    proptest::prop_assert!(source.get(span.range()).is_some());
                }
            }
        }
    }
}
