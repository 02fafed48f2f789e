//! The result of building a Dockerfile: the base image, the variables, what its containers start, and where it
//! copies our files.
//!
//! This covers only as much of BuildKit's grammar as needed (`frontend/dockerfile/parser`, `shell/lex.go`).

mod grammar;
mod steps;
mod variables;

use std::sync::OnceLock;

use super::scripts::is_jar_or_store;
use crate::script::{self, Script, ScriptEdit, ShellOptions};
use grammar::{DockerfileInstructions, Instruction, escape_sign, instructions, list};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::{CommandWords, Mount, MountKind, MountSource};
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Span, path};
use kraftlint_reading::text::{Slice, Text};
use kraftlint_reading::words::ends_with_any;
use variables::DockerfileVariables;

pub use steps::{effective_steps, named_images};

/// An image as described by its Dockerfile.
#[derive(Debug, Clone)]
pub struct BuiltImage {
    /// The base image.
    pub base: Text,
    /// Variables set by `ENV`, without duplicates.
    pub variables: Vec<(Text, Text)>,
    /// `ENTRYPOINT`; `None` for that of the base.
    pub entrypoint: Option<CommandWords>,
    /// `CMD`; `None` for that of the base.
    pub command: Option<CommandWords>,
    /// Files from `COPY` and `ADD`, the last one first, in the form of mounts.
    pub files: Vec<Mount>,
    /// The paths to which `COPY --chmod` copies files.
    pub with_mode: Vec<Text>,
    /// `HEALTHCHECK`: whether there is one; `None` if the base decides.
    pub health_check: Option<bool>,
    /// The command of that `HEALTHCHECK`, in the form of Compose.
    pub health_test: Option<CommandWords>,
    health_script: OnceLock<Script>,
    /// There is a `RUN`, which may change anything.
    pub is_changed: bool,
    /// Each `RUN`.
    pub runs: Vec<RunInstruction>,
    /// `USER`.
    user: Option<Text>,
    /// Strings that may name the installed release: `NAME=value` of `ARG` and `ENV`, commands of `RUN`,
    /// addresses of `ADD`.
    pub releases: Vec<Text>,
    /// `WORKDIR`, if it is known.
    pub folder: String,
    /// The first use of a variable that would have added too much text.
    too_long: Option<Span>,
    /// The paths of `VOLUME`.
    volumes: Vec<Text>,
    /// `SHELL`.
    shell: Option<Vec<Text>>,
}

/// A `RUN`.
#[derive(Debug, Clone)]
pub struct RunInstruction {
    /// Its commands.
    pub text: Text,
    /// The `USER` before it, if there is one.
    pub user: Option<Text>,
    /// The values of `ARG` and `ENV` before it.
    pub variables: Vec<(Text, Text)>,
    /// The `WORKDIR` before it.
    pub folder: String,
    script: OnceLock<Script>,
    actions: OnceLock<Script>,
}

impl RunInstruction {
    /// Its commands, with those of a loop for each item.
    pub fn script(&self) -> &Script {
        self.script.get_or_init(|| self.parse())
    }

    /// The same without those that only show a message.
    pub fn actions(&self) -> &Script {
        self.actions.get_or_init(|| self.parse().without_messages())
    }

    fn parse(&self) -> Script {
        let shell = ShellOptions { variables: &self.variables, has_no_others: false, repeats: true };
        let text = self.text.slice();
        list(text).map_or_else(|| shell.unrolled(text), |words| shell.argv(&words))
    }
}

/// The folders for which Docker makes an unnamed volume, unless something is mounted at that very path.
pub fn volumes(built: &BuiltImage) -> &[Text] {
    &built.volumes
}

/// The program and the arguments of a `RUN`.
pub fn run_words(run: &RunInstruction) -> Vec<Text> {
    started(run.text.slice(), None).words
}

/// The entrypoint and the command with which a container starts. An entrypoint of its own also drops the command of the image.
pub fn start<'s>(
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

impl BuiltImage {
    /// All that its commands may do to files.
    pub fn edits(&self) -> impl Iterator<Item = ScriptEdit> {
        self.runs.iter().flat_map(|run| run.actions().possible_edits())
    }

    /// The commands of its health check.
    pub fn health_script(&self) -> Option<&Script> {
        let test = self.health_test.as_ref()?;
        Some(self.health_script.get_or_init(|| script::parse_health_test(&test.words)))
    }

    /// Is `/bin/sh` its shell, which also runs health checks?
    pub fn has_default_shell(&self) -> bool {
        self.shell.iter().flatten().next().is_none_or(|program| path::file_name(program.as_str()) == "sh")
    }

    /// What was not read because of a limit.
    pub fn gap(&self) -> Option<InputGap> {
        self.too_long.map(|span| InputGap::new(span, GapCause::OverLimit, variables::TOO_LONG))
    }

    /// Does it leave the users, folders and programs of its base as they are? It may set variables, and copy
    /// jars, key stores and configuration files.
    pub fn only_has_settings(&self) -> bool {
        let is_data = |file: &Mount| {
            ends_with_any(file.path(), &[".properties", ".conf", ".yml", ".yaml"])
                || is_jar_or_store(file.path())
        };
        !self.is_changed && self.user.is_none() && self.folder == "/" && self.files.iter().all(is_data)
    }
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

/// The commands of each `RUN`, in all stages.
pub fn scripts(file: FileId, source: &str) -> Vec<Script> {
    let text = script::text_of(file, source);
    let all = instructions(text.slice(), escape_sign(text.as_str()));
    let runs = all.iter().filter(|instruction| instruction.name == "RUN");
    runs.map(|run| script::parse_words(run.script().slice())).collect()
}

/// The paths and patterns that any stage of a Dockerfile copies from its context, as they are written.
pub fn copied_patterns(text: Slice<'_>) -> Vec<Text> {
    let all = instructions(text, escape_sign(text.as_str()));
    let mut found = Vec::new();
    for instruction in all.iter().filter(|instruction| matches!(instruction.name.as_str(), "COPY" | "ADD")) {
        let rest = instruction.rest.slice();
        let mut words =
            list(rest).unwrap_or_else(|| rest.split(b' ').map(|word| word.trim().to_text()).collect());
        if words.iter().any(|word| word.as_str().starts_with("--from")) {
            continue;
        }

        words.retain(|word| !word.as_str().is_empty() && !word.as_str().starts_with("--"));
        words.pop();
        found.append(&mut words);
    }
    found
}

/// Reads a Dockerfile that is inside another file.
pub fn read(text: Slice<'_>, build: &ServiceBuild, is_folder: &dyn Fn(&str) -> bool) -> Option<BuiltImage> {
    let escape = escape_sign(text.as_str());
    let all = instructions(text, escape);
    let (head, body) = all.split_at(all.iter().position(|instruction| instruction.name == "FROM")?);
    let (mut global, none) = (DockerfileVariables::new(escape), DockerfileVariables::new(escape));
    for instruction in head.iter().filter(|instruction| instruction.name == "ARG") {
        global.declare(instruction.rest.slice(), build, &none);
    }
    let (base, stages) = stages(body, build, &global)?;
    let built = BuiltImage {
        base,
        variables: Vec::new(),
        entrypoint: None,
        command: None,
        files: Vec::new(),
        with_mode: Vec::new(),
        health_check: None,
        health_test: None,
        health_script: OnceLock::new(),
        is_changed: false,
        runs: Vec::new(),
        user: None,
        releases: Vec::new(),
        folder: "/".to_owned(),
        too_long: None,
        volumes: Vec::new(),
        shell: None,
    };
    let mut reader =
        InstructionReader { build, is_folder, global, variables: none, built, has_own_command: false };
    stages.into_iter().rev().flatten().for_each(|instruction| reader.take(instruction));
    Some(reader.finish())
}

/// The base image, and the stages that lead from it to the one that is built, the last one first.
fn stages<'i>(
    body: &'i [Instruction],
    build: &ServiceBuild,
    global: &DockerfileVariables,
) -> Option<(Text, Vec<&'i [Instruction]>)> {
    let target = build.target.as_ref().map_or(Some(""), Text::known)?.to_ascii_lowercase();
    let (mut stages, mut names) = (Vec::new(), HashMap::default());
    let mut is_found = target.is_empty();
    for (i, stage) in body.chunk_by(|_, next| next.name != "FROM").enumerate() {
        let words = global.words(stage.first()?.rest.slice(), true);
        let mut words = words.into_iter().skip_while(|word| word.as_str().starts_with("--"));
        let (from, name) = (words.next()?, words.nth(1).map(|name| name.as_str().to_ascii_lowercase()));
        stages.push((names.get(&from.as_str().to_ascii_lowercase()).copied(), from, stage));
        if name.as_ref() == Some(&target) || target == i.to_string() {
            is_found = true;
            break;
        }
        names.extend(name.map(|name| (name, i)));
    }
    if !is_found {
        return None;
    }

    let last = stages.last();
    let chain: Vec<_> =
        std::iter::successors(last, |(parent, ..): &&(Option<usize>, _, _)| stages.get((*parent)?)).collect();
    Some((chain.last()?.1.clone(), chain.iter().map(|(.., stage)| *stage).collect()))
}

struct InstructionReader<'b> {
    build: &'b ServiceBuild,
    is_folder: &'b dyn Fn(&str) -> bool,
    /// `ARG`s before the first `FROM`.
    global: DockerfileVariables,
    variables: DockerfileVariables,
    built: BuiltImage,
    /// This stage has a `CMD`.
    has_own_command: bool,
}

impl InstructionReader<'_> {
    fn take(&mut self, instruction: &Instruction) {
        let (rest, built, variables) = (instruction.rest.slice(), &mut self.built, &mut self.variables);
        let said = |(name, value): (Text, Text)| said(&name, &value);
        match instruction.name.as_str() {
            "FROM" => self.has_own_command = false,
            "ARG" => {
                built.releases.extend(variables.declare(rest, self.build, &self.global).into_iter().map(said))
            }
            "ENV" => built.releases.extend(variables.set(rest).into_iter().map(said)),
            "SHELL" => built.shell = list(rest),
            "ENTRYPOINT" => {
                built.entrypoint = Some(started(rest, built.shell.as_deref()));
                // Setting it discards the command of the base.
                built.command.take_if(|_| !self.has_own_command);
            }
            "CMD" => {
                (built.command, self.has_own_command) = (Some(started(rest, built.shell.as_deref())), true)
            }
            "HEALTHCHECK" => {
                built.health_check = Some(!rest.as_str().eq_ignore_ascii_case("none"));
                built.health_test = health_test(rest).map(script::without_preamble);
            }
            "WORKDIR" => {
                built.folder =
                    place(&built.folder, variables.words(rest, false).first().map_or("", |w| w.as_str()))
            }
            "VOLUME" => built.volumes.extend(paths(rest, variables)),
            "USER" => built.user = Some(rest.trim().to_text()),
            "RUN" => {
                built.is_changed = true;
                let text = instruction.script();
                let variables = variables.used_in(&text);
                built.runs.push(RunInstruction {
                    text,
                    user: built.user.clone(),
                    variables,
                    folder: built.folder.clone(),
                    script: OnceLock::new(),
                    actions: OnceLock::new(),
                });
                let documents = instruction.documents.iter().map(|document| &document.text);
                built
                    .releases
                    .extend([&instruction.rest].into_iter().chain(documents).map(script::without_prose));
            }
            "COPY" | "ADD" => {
                let all = paths(rest, variables);
                let content = |DockerfileInstructions { text, is_quoted, .. }: &DockerfileInstructions| {
                    if *is_quoted { text.clone() } else { variables.document(text) }
                };
                let documents: Vec<Text> = instruction.documents.iter().map(content).collect();
                let files = copied(&all, &documents, self.build, self.is_folder, &built.folder);
                if all.iter().any(|word| word.as_str().starts_with("--chmod")) {
                    built.with_mode.extend(files.iter().map(|file| file.target.clone()));
                }
                built.files.extend(files);
                if instruction.name == "ADD" {
                    built.files.extend(unpacked_settings(&all, &built.folder));
                }
                built.releases.extend(all.into_iter().filter(|w| w.as_str().contains("://")));
            }
            _ => {}
        }
    }

    fn finish(self) -> BuiltImage {
        let too_long = self.global.too_long().or(self.variables.too_long());
        let mut built = BuiltImage { too_long, variables: self.variables.environment(), ..self.built };
        built.files.reverse();
        built
    }
}

/// The arguments of `COPY` or `VOLUME`, as a list or as words.
fn paths(rest: Slice<'_>, variables: &DockerfileVariables) -> Vec<Text> {
    match list(rest) {
        Some(words) => words.iter().map(|word| variables.document(word)).collect(),
        None => variables.words(rest, true),
    }
}

/// `NAME=value`.
fn said(name: &Text, value: &Text) -> Text {
    let mut text = Text::at(name.span());
    text.push(name.slice());
    text.push_decoded("=", Span { start: name.span().end, ..name.span() });
    text.push(value.slice());
    text
}

/// The command in `ENTRYPOINT` or `CMD`: a list, or a line for the shell.
fn started(rest: Slice<'_>, shell: Option<&[Text]>) -> CommandWords {
    let words = list(rest).unwrap_or_else(|| {
        let default = ["/bin/sh", "-c"].map(|word| Text::decoded(word, rest.span()));
        [shell.unwrap_or(&default), &[rest.to_text()]].concat()
    });
    CommandWords { words, span: rest.span() }
}

/// The command after `HEALTHCHECK [--interval=… …] CMD`.
fn health_test(rest: Slice<'_>) -> Option<CommandWords> {
    let at = rest.as_str().find("CMD").filter(|at| {
        let options = rest.as_str().get(..*at).unwrap_or("");
        options.split_whitespace().all(|option| option.starts_with("--"))
    })?;
    let command = rest.range(at + 3..rest.as_str().len()).trim();
    let (form, words) = match list(command) {
        Some(words) => ("CMD", words),
        None => ("CMD-SHELL", vec![command.to_text()]),
    };
    let words = std::iter::once(Text::decoded(form, rest.span())).chain(words).collect();
    Some(CommandWords { words, span: rest.span() })
}

/// `name` in an image, relative to `folder`. It ends with a slash if it is written as a folder.
fn place(folder: &str, name: &str) -> String {
    let whole = path::join(folder, name);
    if is_written_as_folder(name) { path::child(&whole, "") } else { whole }
}

fn is_written_as_folder(name: &str) -> bool {
    matches!(path::file_name(name), "" | "." | "..")
}

/// May `COPY --from` copy a folder here? A name without an extension in `bin`, or for the root, is that of a program.
fn may_be_folder(source: &str, target: &str) -> bool {
    let name = path::file_name(source);
    let is_program =
        target == "/" || source.contains("bin/") || target.trim_end_matches('/').ends_with("bin");
    is_written_as_folder(source) || !(is_program || name.contains('*') || script::has_extension(name))
}

/// `ADD` unpacks a local archive, which may replace the property files in its target.
fn unpacked_settings(words: &[Text], folder: &str) -> Option<Mount> {
    let (to, sources) = words.split_last()?;
    let is_unpacked =
        |name: &str| script::may_hold_settings(name) && !name.contains("://") && !name.ends_with(".zip");
    sources.iter().map(Text::as_str).any(is_unpacked).then(|| Mount {
        target: Text::decoded(path::child(&place(folder, to.as_str()), "*.properties"), to.span()),
        source: MountSource::Other,
        kind: MountKind::Volume(Some("bind")),
        read_only: false,
    })
}

/// The files that `COPY` copies, and where to.
fn copied(
    words: &[Text],
    documents: &[Text],
    build: &ServiceBuild,
    is_folder: &dyn Fn(&str) -> bool,
    folder: &str,
) -> Vec<Mount> {
    let (options, words): (Vec<_>, Vec<_>) = words.iter().partition(|w| w.as_str().starts_with("--"));
    let elsewhere = options.iter().any(|o| o.as_str().starts_with("--from"));
    let Some((to, sources)) = words.split_last() else { return Vec::new() };
    let several = sources.len() > 1;
    let mut documents = documents.iter();
    let one = |from: &&Text| {
        let target = place(folder, to.as_str());
        let name = path::file_name(from.as_str().trim_end_matches('/'));
        // The name is the only clue to whether the base has such a folder.
        let is_folder_there = target.ends_with('/')
            || target == folder.trim_end_matches('/')
            || name.contains('*') && !path::file_name(&target).contains('.')
            || matches!(path::file_name(&target), "bin" | "sbin")
            || matches!(target.as_str(), "/etc" | "/opt" | "/root" | "/tmp")
            || ends_with_any(name, &[".properties", ".jar"]) && !path::file_name(&target).contains('.');
        let into = |is_file: bool| match is_file && (several || is_folder_there) {
            true => format!("{}/{name}", target.trim_end_matches('/')),
            false => target.clone(),
        };
        let (target, source) = if from.as_str().starts_with("<<") {
            (into(true), documents.next().map_or(MountSource::Other, |d| MountSource::Content(d.clone())))
        } else {
            let known = from.known().filter(|f| !elsewhere && !f.contains("://"));
            match known.zip(build.folder.as_deref()) {
                Some((known, _)) if known.contains(['*', '?', '[']) => {
                    (into(true), MountSource::Bind((*from).clone(), None))
                }
                Some((known, context)) => {
                    let source = path::join(context, known.trim_start_matches('/'));
                    let target = into(!is_folder(&source));
                    (target, MountSource::Bind((*from).clone(), Some(source)))
                }
                None if elsewhere && may_be_folder(from.as_str(), &target) => {
                    (into(false), MountSource::Other)
                }
                None => (into(true), MountSource::Other),
            }
        };
        Mount {
            target: Text::decoded(target, to.span()),
            source,
            kind: MountKind::Volume(Some("bind")),
            read_only: false,
        }
    };
    sources.iter().map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn built(source: &str, target: Option<&str>) -> Option<BuiltImage> {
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
        let last = built(source, None).unwrap();
        assert_eq!(last.base.as_str(), "apache/kafka:4.1.0");
        let variables: Vec<_> = last.variables.iter().map(|(n, v)| format!("{n}={v}")).collect();
        assert_eq!(variables, ["A=1", "B=two words", "E=\u{fdd0}", "C=1-two words", "D=all of it"]);
        let words = |words: Option<&CommandWords>| {
            words.map(|w| w.words.iter().map(|w| w.as_str().to_owned()).collect::<Vec<_>>())
        };
        assert_eq!(words(last.entrypoint.as_ref()).unwrap(), ["/bin/sh", "-c", "exec /start.sh"]);
        assert!(last.command.is_none());
        assert_eq!(
            words(built(source, Some("a")).unwrap().command.as_ref()).unwrap(),
            ["/etc/kafka/docker/run"]
        );
        assert!(!last.is_changed);
        assert!(built(source, Some("other")).unwrap().is_changed);
        assert!(built(source, Some("none")).is_none());
    }

    #[test]
    fn a_value_knows_its_bytes() {
        let source = "FROM x\nENV A='1@h:9093'\n";
        let built = built(source, None).unwrap();
        let span = built.variables.first().unwrap().1.span();
        assert_eq!(source.get(span.range()).unwrap(), "1@h:9093");
    }

    #[test]
    fn knows_what_lies_where() {
        let source = "FROM x\nWORKDIR /opt\nCOPY server.properties /opt/kafka/config\nCOPY start.sh run.sh ./bin/\nCOPY conf /etc/kafka\n\
                      COPY --from=y /a /b\nCOPY <<EOF /c.properties\nnode.id=1\nEOF\n";
        let files: Vec<String> = built(source, None)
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
        fn never_leaves_the_file(
            parts in proptest::collection::vec(
                proptest::sample::select(vec![
                    "FROM ", "a", " AS b", "\n", "ENV ", "ARG ", "A=", "$A", "${A", "${A:-b}", "\"", "'", "\\", "\\\n", "#", " ", "é", "COPY ",
                    "<<E", "E\n", "[\"", "\", \"", "\"]", "CMD ", "--from=b ", "RUN ", "/",
                ]),
                0..30,
            )
        ) {
            let source = parts.concat();
            let Some(built) = built(&source, None) else { return Ok(()) };
            let words = built.entrypoint.iter().chain(&built.command).flat_map(|w| &w.words);
            for text in words.chain(built.variables.iter().map(|(_, value)| value)) {
                for span in text.slice().spans().into_iter().filter(|s| s.file == FileId(0)) {
                    proptest::prop_assert!(source.get(span.range()).is_some());
                }
            }
        }
    }
}
