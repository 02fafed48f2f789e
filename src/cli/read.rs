//! Turns the arguments and the settings files into an [`RunInput`].

use std::path::Path;
use std::sync::Arc;

use super::args::{DeploymentArg, FailOn, ReadingArgs, RuleArgs};
use super::tools::{self, InstalledTools};
use super::{CommandError, hook, invocation, nearest_rule, stdin};
use crate::input::{CliOverrides, RunInput, nested, open, pasted};
use crate::invocation::OptionPurpose;
use crate::paths;
use kraftlint_checks::path_base::PathBase;
use kraftlint_checks::settings::{Choice, Pattern, Settings};
use kraftlint_reading::compose;
use kraftlint_reading::source::{native, role_of_text};

/// The [`PathBase`] for paths relative to the top of the repository, whatever the settings file says.
pub(super) fn repository(input: &RunInput) -> Option<PathBase> {
    let top = input.roots.first().and_then(|root| paths::work_tree(root))?;
    let working_directory = input.settings.path_base.working_directory.clone();
    Some(PathBase { folder: native::from_system(&top), working_directory })
}

/// The input for `args` and the settings files, without known findings.
pub(super) fn input(args: &ReadingArgs, rules: &RuleArgs) -> Result<RunInput, CommandError> {
    let mut input = top(args, rules, GitRequest::default())?;
    complete(&mut input, args, rules, None)?;
    Ok(input)
}

/// What a run asks of git.
#[derive(Clone, Copy, Default)]
pub(super) struct GitRequest {
    /// It compares with a revision, so a PATH may have been deleted since.
    pub(super) compares: bool,
    /// `--tracked`
    pub(super) only_tracked: bool,
}

/// The part of the input that needs no search through the folders; [`complete`] adds the rest.
pub(super) fn top(args: &ReadingArgs, rules: &RuleArgs, git: GitRequest) -> Result<RunInput, CommandError> {
    let mut roots = if args.paths.is_empty() { vec![".".to_owned()] } else { expanded(&args.paths)? };
    let stdin = stdin::read(args, &mut roots)?;
    let untracked = if git.only_tracked { Some(hook::untracked(&roots)?) } else { None };
    let mut left_out = Vec::new();
    for root in roots.iter().filter(|root| stdin.as_ref().is_none_or(|stdin| stdin.name != **root)) {
        if untracked.as_ref().is_some_and(|untracked| untracked.is_outside_sparse_checkout(root)) {
            left_out.push(root.clone());
        } else if !git.compares || Path::new(root).try_exists().unwrap_or(true) {
            open::openable(root)?;
        }
    }

    let mut input = open::top(roots, &overrides(args, rules), stdin, untracked)?;
    input.known.deleted_roots = left_out;
    input.invocation = invocation::with_rules(args, rules, git.only_tracked);
    split_texts(&mut input, args)?;
    Ok(input)
}

fn expanded(paths: &[String]) -> Result<Vec<String>, CommandError> {
    let mut all = Vec::new();
    for path in paths {
        let found = native::expand_wildcards(path);
        if found.is_empty() {
            return Err(CommandError(format!("{path}: no file matches this pattern")));
        }
        all.extend(found);
    }
    Ok(all)
}

/// Splits the documents among the PATHs, and standard input if it has no name.
fn split_texts(input: &mut RunInput, args: &ReadingArgs) -> Result<(), CommandError> {
    let is_text = |root: &&String| match &input.stdin {
        Some(stdin) if stdin.name == **root => args.stdin_filename.is_none(),
        _ => pasted::is_document(root) && Path::new(root).is_file(),
    };
    input.split(&Vec::from_iter(input.roots.iter().filter(is_text).cloned()))?;

    match input.stdin.as_ref().filter(|_| args.stdin_filename.is_none()) {
        Some(stdin) if !input.texts.has(&stdin.name) && role_of_text(&stdin.text).is_none() => Err(CommandError(
            "standard input contains no Kafka settings; if it is one file, add --stdin-filename NAME, such as compose.yml".to_owned(),
        )),
        _ => Ok(()),
    }
}

pub(super) fn overrides(args: &ReadingArgs, rules: &RuleArgs) -> CliOverrides {
    CliOverrides {
        config: args.config.clone(),
        isolated: args.isolated,
        exclude: args.exclude.clone(),
        compose: compose::Options {
            files: args.file.clone(),
            profiles: args.compose_profile.clone(),
            env_files: args.env_file.clone(),
            env: args.env.clone(),
            ..compose::Options::default()
        },
        renderer: (args.render || tools::is_switched_on()).then(|| Arc::new(InstalledTools::default()) as _),
        kafka_version: args.kafka_version.clone(),
        one_cluster: args.one_cluster,
        production: args.deployment.map(|purpose| purpose == DeploymentArg::Prod),
        fail_on: rules.fail_on.map(FailOn::severity),
        strict: rules.strict,
        require_reason: rules.require_reason,
    }
}

/// Adds the settings files further down, and the rules that the command line chooses, which may be theirs. `copy` is that of `--before`.
pub(super) fn complete(
    input: &mut RunInput,
    args: &ReadingArgs,
    rules: &RuleArgs,
    copy: Option<&str>,
) -> Result<(), CommandError> {
    nested::add(input, &overrides(args, rules), copy)?;
    let choice = choice(rules, &input.settings)?;
    input.settings.choose(&choice);
    if rules.no_ignore_comments {
        input.settings.disregards_comments = true;
    }
    Ok(())
}

/// Reads the files that the run compares with, if there are any.
pub(super) fn earlier(
    input: &mut RunInput,
    since: Option<&str>,
    before: Option<&str>,
) -> Result<(), CommandError> {
    match (since, before) {
        (_, Some(folder)) => {
            input.invocation.add(OptionPurpose::Comparison, "--before", before);
            input.before(folder).map_err(|why| CommandError(format!("--before: {why}")))
        }
        (Some(revision), None) => since_revision(input, revision),
        (None, None) => Ok(()),
    }
}

/// In a hook, `HEAD` stands for the state before the commits that are being checked.
fn since_revision(input: &mut RunInput, revision: &str) -> Result<(), CommandError> {
    let mut base = None;
    if revision == "HEAD" {
        match hook::base_of_range() {
            Ok(commit) => base = commit,
            Err(remark) => input.known.skipped_range = Some(remark),
        }
    }

    let revision = base.as_deref().unwrap_or(revision);
    input.invocation.add(OptionPurpose::Comparison, "--since", [revision]);
    input.since(revision).map_err(CommandError)?;
    if revision == "HEAD" && input.untracked.is_some() {
        input.merging(&hook::merged_revisions());
    }
    Ok(())
}

/// The rules that the command line selects.
fn choice(rules: &RuleArgs, settings: &Settings) -> Result<Choice, CommandError> {
    Ok(Choice {
        select: patterns("--select", &rules.select, settings)?,
        extend_select: patterns("--extend-select", &rules.extend_select, settings)?,
        ignore: patterns("--ignore", &rules.ignore, settings)?,
    })
}

/// The rules that `texts` name. On the command line, a text that names none is an error.
fn patterns(option: &str, texts: &[String], settings: &Settings) -> Result<Vec<Pattern>, CommandError> {
    texts
        .iter()
        .map(|text| {
            let pattern = Pattern::new(text.trim());
            if pattern.codes().is_empty() && !settings.with_nested().any(|one| one.has_policy(text.trim())) {
                return Err(CommandError(format!(
                    "{option}: there is no rule `{text}`{}",
                    nearest_rule(text)
                )));
            }
            Ok(pattern)
        })
        .collect()
}
