//! Follows advice about storage as a user would.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use kraftlint::fix;
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_checks::report::Report;
use kraftlint_model::Model;
use kraftlint_reading::source::MemoryFiles;
use serde::Deserialize;

use super::fixes;
use super::paste::Paste;
use crate::harness::support::subject::Subject;

/// An entry of `storage_edits.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Listed {
    cases: Vec<String>,
    help: String,
    file: Option<String>,
    edits: Vec<(String, String)>,
}

pub(super) fn lint(subject: &Subject, files: &MemoryFiles) -> (Report, Model) {
    kraftlint_engine::lint(files, &[".".to_owned()], &subject.settings)
}

pub(super) fn short_name(subject: &Subject) -> &str {
    subject.name.rsplit('/').next().unwrap()
}

/// The files after the help, and after the fix.
pub(super) fn follow(subject: &Subject, finding: &Diagnostic) -> Vec<MemoryFiles> {
    let (mut report, model) = lint(subject, &subject.files);
    let helped = listed(subject, finding)
        .or_else(|| made_writable(subject, finding, &report))
        .or_else(|| pasted(subject, finding, &report, &model));

    let mut results = Vec::from_iter(helped);
    if !finding.fixes.is_empty() {
        report.diagnostics = vec![finding.clone()];
        results.push(fixes::applied(&subject.files, &report, &fix::plan(&report, true)));
    }
    results
}

fn listed(subject: &Subject, finding: &Diagnostic) -> Option<MemoryFiles> {
    let all: BTreeMap<String, Vec<Listed>> = toml::from_str(include_str!("storage_edits.toml")).unwrap();
    let entry = all.get(finding.code.id())?.iter().find(|entry| {
        entry.cases.iter().any(|case| case == short_name(subject)) && finding.help.contains(&entry.help)
    })?;

    let mut files = MemoryFiles::clone(&subject.files);
    for (old, new) in &entry.edits {
        let before = files.clone();
        for (name, bytes) in before.iter() {
            if entry.file.as_deref().is_none_or(|file| file == name) {
                files.insert(name, String::from_utf8_lossy(bytes).replace(old.as_str(), new));
            }
        }
        assert!(files.iter().ne(before.iter()), "{} has no {old:?}", subject.name);
    }
    Some(files)
}

fn made_writable(subject: &Subject, finding: &Diagnostic, report: &Report) -> Option<MemoryFiles> {
    let file = report.sources.file(finding.primary.span.file);
    let text = str::from_utf8(file.bytes()).ok()?;
    let text = with_group(text, &finding.help).or_else(|| with_named_volumes(text, &finding.help))?;

    let mut files = MemoryFiles::clone(&subject.files);
    files.insert(file.name(), text);
    Some(files)
}

fn with_group(manifest: &str, help: &str) -> Option<String> {
    let (_, group) = help.strip_suffix("` to the securityContext of the pod.")?.rsplit_once('`')?;
    let indent = manifest.lines().find_map(|line| line.strip_suffix("containers:"))?;
    Some(manifest.replacen("containers:", &format!("securityContext: {{{group}}}\n{indent}containers:"), 1))
}

/// Of the two ways that the help offers, this one changes the disk.
fn with_named_volumes(compose: &str, help: &str) -> Option<String> {
    let (advice, _) = help.split_once("or use a named volume.")?;
    let (_, command) = advice.split_once("mkdir -p ")?;
    let (folders, _) = command.split_once(" &&")?;

    let mut text = format!("{compose}\nvolumes:\n");
    for (number, folder) in folders.split(' ').enumerate() {
        let source = format!("{folder}:");
        if !text.contains(&source) {
            return None;
        }
        text = text.replace(&source, &format!("advised-{number}:"));
        writeln!(text, "  advised-{number}:").unwrap();
    }
    Some(text)
}

fn pasted(subject: &Subject, finding: &Diagnostic, report: &Report, model: &Model) -> Option<MemoryFiles> {
    let files: &MemoryFiles = &subject.files;
    let paste = Paste::of(finding).or_else(|| Paste::in_steps(finding));
    let pasted = paste.and_then(|paste| paste.apply(files, report, model).ok().flatten());
    mounted(subject, finding, pasted.as_ref().unwrap_or(files)).or(pasted)
}

/// Follows the sentence about a mount of Compose, in an override file.
fn mounted(subject: &Subject, finding: &Diagnostic, files: &MemoryFiles) -> Option<MemoryFiles> {
    let (_, sentence) = finding.help.split_once("Mount ")?;
    let (_, target) = sentence.split_once('/')?;
    let target = target.split([' ', '`']).next()?.trim_end_matches(['.', ',']);

    let (report, model) = lint(subject, files);
    let node = model.nodes.iter().find(|node| finding.nodes.contains(&node.name))?;
    let (project, service) = (model.deployment_of(node.process)?, &model.process_of(node)?.name);
    let [file] = project.files[..] else { return None };
    let (start, extension) = report.sources.name(file).split_once("compose.")?;

    let text = format!("services:\n  {service}:\n    volumes: [advised:/{target}]\nvolumes:\n  advised:\n");
    let mut files = files.clone();
    files.insert(&format!("{start}compose.override.{extension}"), text.into_bytes());
    Some(files)
}
