//! KL008: a variable in a compose file that has no value.
//!
//! The shell, script or CI job that starts Compose may set it. So it is only a hint, unless the files suggest a mistake.

use std::collections::BTreeMap;

use super::missing_cluster_id_variable::MissingClusterId;
use crate::base::prelude::*;
use kraftlint_model::compose::launch::StackDeploy;
use kraftlint_reading::{comments, dotenv};

/// A finding for each unset variable of a project, with all its places.
pub(super) fn findings(cx: &WholeRun<'_>, at: DeploymentRef, unset: BTreeMap<&str, Vec<Span>>) -> Sink {
    let mut out = Sink::new();
    let Some(deployment) = cx.model.deployments.get(at) else { return out };
    let in_env = || deployment.env_entries.iter().map(|entry| entry.name.as_str());
    for (name, mut spans) in unset {
        // A name without a value in .env takes its value from the shell.
        if in_env().any(|known| known == name) {
            continue;
        }
        let (slips, plain): (Vec<Span>, Vec<Span>) = spans.drain(..).partition(|span| {
            is_meant_as_text(cx, *span, name) && of_container(deployment, &[*span], name).is_none()
        });
        out.extend(dollar(&slips, name));
        let Some(mut finding) = unset_variable(&plain, name) else { continue };
        let missing_id = MissingClusterId::find(cx, at, &plain, name);
        if let Some(own) = of_container(deployment, &plain, name) {
            // The variable is not Compose's, so a value does not help.
            finding.variable_use = None;
            finding = finding.severity(Severity::Warning).related(own, "set only inside the container").help(format!(
                "Compose replaces ${name} before the container starts, from the shell or .env. Write $${name}, so that the shell in the \
                 container does it."
            ));
        } else if plain.iter().any(|span| has_default_behind(cx, *span)) {
            finding = finding.severity(Severity::Warning).help(format!(
                "The brace closes before the default, which then stays in the text. Write ${{{name}:-value}}."
            ));
        } else if let Some(command) = cx.model.stack_deploy(at).filter(|_| deployment.env_files.is_empty()) {
            finding = for_stack(finding, command, name);
        } else if let Some(file) = beside_script(cx, deployment, name) {
            finding = finding.help(format!(
                "{file} sets {name}, but Compose only reads that file if you start it in the same folder. \
                 Move it next to the compose file, or start Compose with --env-file."
            ));
        } else if let Some(near) = in_env().find(|other| is_slip(name, other)) {
            finding = finding.severity(Severity::Warning).help(format!(
                ".env sets {near}: is one of the two a typo? Use the same name in both places."
            ));
        } else if !deployment.env_entries.is_empty()
            && let Some(key) = needed_by(cx, &plain)
        {
            finding = finding.severity(Severity::Warning).help(format!(
                "Kafka does not start if {key} is empty, and .env, which sets other variables, does not set {name}. Add it there."
            ));
        } else if let Some(file) = env_file_with(deployment, name) {
            finding = finding.severity(Severity::Warning).help(format!(
                "{} sets {name} only inside the container, not in the compose file. Set it in .env too.",
                cx.sources.name(file)
            ));
        } else if !deployment.env_files.is_empty()
            && let Some(file) = image_of_other_host(cx, at, &plain, name)
        {
            finding = finding.severity(Severity::Warning).help(format!(
                "Without {name}, the name of the image is not valid, so the node does not start. Set it for this \
                 host too, as {} does.",
                cx.sources.name(file)
            ));
        } else if let Some(missing) = &missing_id {
            finding = missing.explain(cx, finding);
        }
        if let Some(missing) = missing_id.filter(|_| finding.is_serious()) {
            finding = missing.break_check(cx, finding);
        }
        out.push(finding);
    }
    out
}

/// `docker stack deploy` does not read `.env`, so the usual advice would not work.
fn for_stack(finding: Finding, command: &StackDeploy, name: &str) -> Finding {
    let is_in_dotenv = command.unloaded_dotenv_variables.iter().any(|(skipped, _)| skipped == name);
    if command.is_also_for_compose || command.needs_script && !is_in_dotenv {
        return finding;
    }
    if !is_in_dotenv {
        return finding.help(format!(
            "Export {name} before `docker stack deploy`, or write a default: ${{{name}:-value}}. Until then, checks that \
             depend on it are skipped."
        ));
    }
    finding.severity(Severity::Warning).related(command.span, "does not read .env").help(format!(
        ".env sets {name}, but only Compose reads that file by itself. Load it before `docker stack deploy`, on the same \
         line, with `set -a; . ./.env; set +a;`."
    ))
}

/// If the variable is the image of a node or its tag: the env file that sets it for another node of the cluster.
fn image_of_other_host(cx: &WholeRun<'_>, at: DeploymentRef, spans: &[Span], name: &str) -> Option<FileId> {
    let needs_it = |node: &&Node| {
        let Some(image) = cx.process_of(node).and_then(|process| process.image.as_ref()) else {
            return false;
        };
        let tag = image.slice().rsplit_once(b':').map_or(image.slice(), |(_, tag)| tag);
        tag.is_all_hole() && spans.contains(&tag.span())
    };
    Some(set_for_peer(cx, cx.model.nodes_of(at).find(needs_it)?, name)?.file)
}

/// The place in an env file that sets the variable for a node in the cluster of `node`.
fn set_for_peer(cx: &WholeRun<'_>, node: &Node, name: &str) -> Option<Span> {
    let peers = cx.cluster_around(node);
    let projects = peers.iter().filter_map(|peer| cx.model.deployment_of(peer.process));
    let entry =
        projects.flat_map(|project| &project.env_entries).find(|entry| entry.name.as_str() == name)?;
    Some(entry.name.span())
}

/// The `env_file` of a service that sets the variable. The compose file may override that value.
fn env_file_with(deployment: &Deployment, name: &str) -> Option<FileId> {
    let variables =
        deployment.processes.iter().flat_map(|s| &s.environment).filter(|v| v.name.as_str() == name);
    for variable in variables {
        let own = if variable.is_from_env_file && variable.value.is_some() {
            Some(variable.name.span())
        } else {
            None
        };
        for place in variable.overrides.iter().copied().chain(own) {
            if !deployment.files.contains(&place.file) {
                return Some(place.file);
            }
        }
    }
    None
}

/// `${FOLDER}:-./plugins}`
fn has_default_behind(cx: &WholeRun<'_>, used: Span) -> bool {
    let behind = cx.sources.file(used.file).bytes().get(used.range().end..).unwrap_or_default();
    let mut rest = behind.iter().take_while(|byte| !matches!(byte, b'\n' | b'{'));
    behind.starts_with(b":-") && rest.any(|byte| *byte == b'}')
}

/// `${KAFKA-HOST}` is the variable KAFKA with the default HOST, but .env has KAFKA-HOST.
pub(crate) fn hyphens(cx: &WholeRun<'_>, out: &mut Sink) {
    for (p, deployment) in cx.model.deployments.entries() {
        if cx.model.nodes_of(p).next().is_some() {
            hyphens_of(cx, deployment, out);
        }
    }
}

fn hyphens_of(cx: &WholeRun<'_>, deployment: &Deployment, out: &mut Sink) {
    for entry in deployment.env_entries.iter().filter(|entry| entry.name.as_str().contains('-')) {
        let name = entry.name.as_str();
        let written = format!("${{{name}}}");
        let place = deployment.files.iter().find_map(|file| {
            let source = cx.sources.file(*file);
            let at = comments::blank_comments(source.name(), source.as_str()).find(&written)?;
            Some(Span::new(*file, at..at + written.len()))
        });
        let Some(place) = place else { continue };
        let (variable, default) = name.split_once('-').unwrap_or((name, ""));
        let finding = Finding::new(Code::KL008, place, format!("{written} does not use {name} from .env"))
            .label(format!("the variable {variable}, or else the text {default}"))
            .related(entry.name.span(), "never used")
            .help(format!(
                "Variable names cannot contain hyphens. Write {} in both places.",
                name.replace('-', "_")
            ))
            .severity(Severity::Warning)
            .key(name);
        out.push(finding);
    }
}

/// The `.env` in the folder above, if it sets the variable. Newer releases of Compose also read the one in the current folder (docker/compose
/// `cmd/compose/compose.go`).
fn beside_script(cx: &WholeRun<'_>, deployment: &Deployment, name: &str) -> Option<String> {
    let folder = kraftlint_reading::source::path::parent(&deployment.folder);
    if deployment.folder.is_empty() || !deployment.env_files.is_empty() {
        return None;
    }
    let path = kraftlint_reading::source::path::join(folder, ".env");
    let file = cx.sources.find(&path)?;
    let found = dotenv::parse(file, cx.sources.file(file).content());
    found.entries.iter().any(|e| e.key.as_str() == name && e.value.is_some()).then_some(path)
}

/// Where the service whose command or health check uses the variable sets it: in its environment, or in that command.
fn of_container(deployment: &Deployment, spans: &[Span], name: &str) -> Option<Span> {
    let is_inside = |whole: &Span| {
        spans.iter().any(|s| s.file == whole.file && whole.start <= s.start && s.end <= whole.end)
    };
    deployment.processes.iter().find_map(|process| {
        let words = [&process.command, &process.entrypoint, &process.health_test];
        let using = words.into_iter().flatten().find(|words| is_inside(&words.span))?;
        let Some(own) = process.variable(name) else {
            return using.words.iter().find_map(|script| assignment(script, name));
        };
        // `NAME: ${NAME}` passes the same variable on.
        own.value.as_ref().filter(|value| !value.slice().has_hole()).map(|_| own.name.span())
    })
}

/// `NAME=…` or `for NAME in` in a script, unless it takes its value from the variable itself: `NAME=${NAME}`.
fn assignment(script: &Text, name: &str) -> Option<Span> {
    let text = script.as_str();
    // The script expects that Compose has no value: `if [[ -z "${NAME}" ]]`.
    if text.contains(&format!("-z \"{HOLE}\"")) && text.contains(&format!("export {name}=")) {
        return None;
    }
    text.match_indices(name).find_map(|(start, _)| {
        let (before, after) = (text.get(..start)?, text.get(start + name.len()..)?);
        let is_word = !before.ends_with(|c: char| c.is_ascii_alphanumeric() || "_$-{.".contains(c));
        let is_set =
            after.strip_prefix('=').is_some_and(|value| !value.trim_start_matches('"').starts_with(HOLE))
                || before.ends_with("for ") && after.starts_with(" in ");
        (is_word && is_set).then(|| script.slice().range(start..start + name.len()).span())
    })
}

/// The setting that a node must have, and that is nothing but this variable.
fn needed_by(cx: &WholeRun<'_>, spans: &[Span]) -> Option<&'static str> {
    const NEEDED: [&str; 5] =
        ["advertised.listeners", "controller.quorum.voters", "listeners", "node.id", "process.roles"];
    let is_it = |key: &str| {
        let mut settings = cx.model.nodes.iter().filter_map(|n| n.settings.get(key));
        settings.any(|s| s.value.slice().is_all_hole() && spans.contains(&s.value.span()))
    };
    NEEDED.into_iter().find(|key| is_it(key))
}

fn unset_variable(spans: &[Span], name: &str) -> Option<Finding> {
    let (first, rest) = spans.split_first()?;
    let help = match name {
        "UID" | "GID" | "EUID" | "HOSTNAME" => format!(
            "bash sets {name} but does not pass it to Compose. Run `export {name}` before you start Compose, or set it in .env."
        ),
        _ => format!(
            "Set {name} in .env, or write a default: ${{{name}:-value}}. Until then, checks that depend on it are skipped."
        ),
    };
    let message = format!("{name} has no value and no default, so it becomes empty");
    let finding = Finding::new(Code::KL008, *first, message)
        .label("empty, unless the shell that starts Compose sets it")
        .help(help)
        .severity(Severity::Info)
        .key(name);
    let mut finding = with_places(finding, *first, rest);
    finding.variable_use = Some(UnsetVariableUse::Setting);
    Some(finding)
}

/// A `$` that was probably meant literally. The message does not quote the text, which may be part of a password.
fn dollar(spans: &[Span], name: &str) -> Option<Finding> {
    let (first, rest) = spans.split_first()?;
    let doubled = |span: &Span| Edit {
        span: Span::new(span.file, span.range().start..span.range().start),
        replacement: "$".to_owned(),
    };
    let message = "the `$` in this value starts a variable that has no value, so this part is lost";
    let finding = Finding::new(Code::KL008, *first, message)
        .label("becomes empty")
        .help("Write `$$` for a dollar sign that is part of the value.")
        .key(name)
        .fix(Fix {
            safety: Safety::Unsafe,
            message: "write `$$`".to_owned(),
            edits: spans.iter().map(doubled).collect(),
        });
    Some(with_places(finding, *first, rest))
}

/// Adds the other places: a few in the same file, and all in other files.
fn with_places(mut finding: Finding, first: Span, rest: &[Span]) -> Finding {
    let (same, others): (Vec<Span>, Vec<Span>) = rest.iter().partition(|s| s.file == first.file);
    for span in same.into_iter().take(3).chain(others) {
        finding = finding.related(span, "and here");
    }
    finding
}

/// True for a `$` without braces that is probably not a variable: before lower-case letters, or in the middle of a secret.
fn is_meant_as_text(cx: &WholeRun<'_>, span: Span, name: &str) -> bool {
    let file = cx.sources.file(span.file);
    if file.bytes().get(span.start as usize + 1) == Some(&b'{') {
        return false;
    }
    let line = file.lines().get(file.line_of(span.start)).copied().unwrap_or(0);
    let before = file.text(line as usize..span.start as usize).to_ascii_lowercase();
    let is_secret = contains_any(&before, &["pass", "secret", "token", "jaas", "credential", "pwd"]);
    let is_inside = before.ends_with(|c: char| c.is_ascii_alphanumeric() || "!#%&*+^~".contains(c));
    name.contains(|c: char| c.is_ascii_lowercase()) || is_secret && is_inside
}

/// True when one of two names looks like a typo of the other: one letter is missing, added, wrong or misplaced. Numbered names (`HOST1`,
/// `HOST2`) are not typos.
fn is_slip(name: &str, other: &str) -> bool {
    let without_number = |name: &str| name.trim_end_matches(|c: char| c.is_ascii_digit()).len();
    let is_number = without_number(name) < name.len() && without_number(other) < other.len();
    !is_number
        && name.len() > 3
        && name.len().abs_diff(other.len()) < 2
        && strsim::damerau_levenshtein(name, other) == 1
}
