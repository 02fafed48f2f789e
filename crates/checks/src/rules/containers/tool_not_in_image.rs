//! KL626: a container that runs a Kafka tool under a name that its image does not know.

use crate::base::prelude::*;
use kraftlint_knowledge::image;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    let processes = cx.deployment.processes.iter().filter(|s| s.build.is_none() && !s.workload().is_template);
    out.extend(processes.filter_map(|process| judge(cx, process).or_else(|| waits_without_nc(cx, process))));
}

pub(crate) fn in_dockerfile(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(install(cx.node));
}

/// A `RUN` with the package manager of another distribution, or without the rights for it.
fn install(node: &Node) -> Option<Finding> {
    const MANAGERS: [&str; 7] = ["apk", "apt", "apt-get", "dnf", "install_packages", "microdnf", "yum"];
    let built = node.built_image.as_deref()?;
    let facts = node.image.facts;
    let (own, user) = (facts.package_managers, facts.user_name?);
    let first = own.first()?;
    if !ImageReference::parse(built.base.as_str()).is_official() {
        return None;
    }
    // From 8.3 on, Confluent's images have no package manager at all (confluentinc/common-docker `base-java-micro`).
    let is_bare = matches!(node.image.family(), Family::Confluent | Family::ConfluentServer)
        && node.versions.is_subset_of(VersionSet::since((4, 3, 0)));
    built.runs.iter().find_map(|run| {
        let (script, as_user) = (run.actions(), &run.user);
        let mut words = script.commands.iter().flat_map(|c| &c.words);
        let word = words.find(|w| MANAGERS.contains(&w.text.as_str()))?;
        let name = word.text.as_str();
        // It first looks for the program, or has a second choice.
        let installing = || script.commands.iter().filter(|command| MANAGERS.contains(&command.program()));
        let is_choice = |command: &Command| {
            command.is_conditional && (command.program() != name || command.span.contains(word.span))
        };
        if is_looked_up(script, name) || installing().any(is_choice) {
            return None;
        }
        if is_bare {
            let message =
                format!("the image of {node} cannot be built: {name} is not found in {}", built.base);
            let finding = Finding::new(Code::KL626, word.span, message)
                .label("images from 8.3 on have no package manager")
                .help("Copy the tool from another build stage with COPY --from, or build on an earlier release.")
                .key(name);
            return Some(finding);
        }
        if !own.contains(&name) {
            let message =
                format!("the image of {node} cannot be built: {name} is not found in {}", built.base);
            let finding = Finding::new(Code::KL626, word.span, message)
                .label("belongs to another Linux distribution")
                .help(format!("Use {first}, this image's package manager. Add `USER root` before this line, and `USER \
                 {user}` after it."))
                .key(name);
            return Some(finding);
        }
        let message = format!("the image of {node} cannot be built: {name} needs root, but runs as {user}");
        as_user.is_none().then(|| {
            Finding::new(Code::KL626, word.span, message)
                .label("only root can install packages")
                .related_text(&built.base, "this image does not run as root")
                .help(format!("Add `USER root` before this line, and `USER {user}` after it."))
                .key(name)
        })
    })
}

fn judge(cx: &Context<'_>, process: &Process) -> Option<Finding> {
    let image = process.image.as_ref()?;
    if !process.has_command() {
        return None;
    }

    let facts = image::identify(image, &cx.settings_of_process(process).images);
    if !facts.is_kafka() || process.variable("PATH").is_some() {
        return None;
    }
    let (command, word, name) = wrong_call(process, &process.started().script, facts)?;
    let MisnamedTool { label: what, help, right } = misnamed(facts, &name, word.as_str())?;
    let file = path::file_name(word.as_str());
    let message = format!("{process} runs {file}, which is not found in its image");
    // A copy of the image may have more, and a branch may be there for another image.
    let is_certain = ImageReference::parse(image.as_str()).is_official() && !command.is_conditional;
    let finding = Finding::at(Code::KL626, word.slice(), message)
        .severity(if is_certain { Severity::Error } else { Severity::Warning })
        .label(what)
        .related_text(image, "runs in this image")
        .help(help)
        .key(name)
        .fix_if(right.and_then(|right| Fix::replace(word.slice(), right)));
    Some(finding)
}

/// `until nc -z kafka 9092; do …` in an image without `nc`.
fn waits_without_nc(cx: &Context<'_>, process: &Process) -> Option<Finding> {
    let script = process.actions();
    let waits = |command: &&Command| command.is_awaited() && command.hosts.is_empty();
    let mut programs = script.commands.iter().filter(waits).filter_map(|command| command.own_words().next());
    let word = programs.find(|word| word.as_str() == "nc")?;
    let image = process.image.as_ref()?;
    let known = image::recognise(image, &cx.settings_of_process(process).images);
    let installs =
        script.mentions_any(&["install", "PATH"]) || script.may_run(&["apk"]) || is_looked_up(script, "nc");
    known
        .facts
        .contents(image.as_str(), known.versions)
        .filter(|has| has.lacks_tool("nc", known.versions) && !installs)?;
    let message = format!("{process} uses nc to wait for a port, but its image does not include nc");
    let finding = Finding::at(Code::KL626, word.slice(), message)
        .severity(Severity::Warning)
        .label("always fails, so the loop never ends")
        .related_text(image, "runs in this image")
        .help("Connect to the port with bash instead: `bash -c '</dev/tcp/HOST/PORT'`.")
        .key("nc");
    Some(finding)
}

/// The first call of a tool under a wrong name: the command, its first word, and the name of the tool.
fn wrong_call(process: &Process, script: &Script, facts: &ImageFacts) -> Option<(Command, Text, String)> {
    let sets_path = |name: &Text| name.as_str() == "PATH";
    if script.commands.iter().flat_map(|c| &c.assignments).any(|(name, _)| sets_path(name)) {
        return None;
    }
    // An image whose tools have no suffix has no such script in any folder, unless one is mounted or unpacked.
    let unpacks = |c: &Command| c.words.first().is_some_and(|w| w.text.as_str() == "tar");
    let is_nowhere =
        facts.tools.suffix.is_empty() && process.mounts.is_empty() && !script.commands.iter().any(unpacks);
    let mut calls = script.commands.iter().filter(|c| !c.only_starts_commands && c.hosts.is_empty());
    calls.find_map(|command| {
        let word = command.words.first()?;
        let program = word.text.known_str()?;
        let file = path::file_name(program);
        let name = by_name::without_sh_extension(file);
        let is_optional = command.is_conditional && is_looked_up(script, program);
        let is_tool = name.strip_prefix("kafka-").is_some_and(|rest| !rest.is_empty())
            && !script.functions.contains(file)
            && !is_optional
            // The user's own script.
            && process.mount_at(program).is_none()
            // A relative path depends on the working directory.
            && (!program.contains('/') || program.starts_with('/') || is_nowhere);
        (is_tool && misnamed(facts, name, program).is_some())
            .then(|| (command.clone(), word.text.clone(), name.to_owned()))
    })
}

/// `command -v kafka-topics`: the script knows that the image may not have it.
fn is_looked_up(script: &Script, program: &str) -> bool {
    script.commands.iter().any(|command| match command.words.as_slice() {
        [first, .., last] => {
            matches!(first.text.as_str(), "command" | "which" | "type") && last.text.as_str() == program
        }
        _ => false,
    })
}

/// Why an image does not find a tool, and what to do.
pub(super) struct MisnamedTool {
    pub(super) label: String,
    pub(super) help: String,
    /// What to write instead, if the image has the tool.
    pub(super) right: Option<String>,
}

/// `None` if the image finds the tool `name` as `program`.
pub(super) fn misnamed(facts: &ImageFacts, name: &str, program: &str) -> Option<MisnamedTool> {
    let tools = facts.tools;
    let title = tools.shared_title.unwrap_or(facts.title);
    if facts.is_native {
        let help = "Run the tool in apache/kafka instead. The current image only contains the Kafka server."
            .to_owned();
        return Some(MisnamedTool { label: format!("{title} has no command-line tools"), help, right: None });
    }
    if !(tools.is_wrong_call)(program) {
        return None;
    }

    let label = match tools.folder {
        Some(_) => format!("not found in {title} under this name"),
        None => format!("has a different name in {title}"),
    };
    let advice = match (tools.folder, tools.suffix) {
        (Some(_), _) => "Use the full path:",
        (None, "") => "In this image, tool names do not end in .sh, so use",
        (None, _) => "In this image, tool names end in .sh, so use",
    };
    let right = format!("{}{name}{}", tools.folder.unwrap_or_default(), tools.suffix);
    Some(MisnamedTool { label, help: format!("{advice} {right}."), right: Some(right) })
}
