//! Finds commands that change the owner or the mode of files.

use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use kraftlint_model::uncertainty::doubts::DoubtedClaim;
use kraftlint_reading::text::HOLE;

/// Adds the doubts for a command such as `chown` or `chmod`, also to the deployments that mount a sibling folder which it names.
pub(super) fn find_in_command(collector: &mut DoubtCollector<'_>, command: &Command) {
    for doubt in permission_doubts(command) {
        let folder = path::parent(collector.reader.sources.name(command.span.file));
        if let Some(sibling) = doubt.subject.as_deref().and_then(|subject| sibling_folder(folder, subject)) {
            collector.add(DoubtReach::Mounting(sibling), doubt.clone());
        }
        collector.add(DoubtReach::All, doubt);
    }
}

/// Finds the changes in the code blocks of READMEs, which users run by hand.
pub(super) fn find_in_guides(collector: &mut DoubtCollector<'_>) {
    let sources = &collector.reader.sources;
    let readmes = sources.ids().filter(|file| sources.name(*file).ends_with("README.md"));
    for line in readmes.flat_map(|file| code_lines(sources, file)) {
        for command in &line.commands {
            find_in_command(collector, command);
        }
    }
}

/// Finds the changes of modes in Dockerfiles. Changes of owners are skipped, because they do not apply to mounted folders.
pub(super) fn find_in_images(collector: &mut DoubtCollector<'_>) {
    let model = collector.model;
    let node_images =
        model.nodes.iter().filter_map(|node| Some((node.process?, node.built_image.as_deref()?)));
    let other_images =
        model.processes().filter_map(|(process_ref, process)| Some((process_ref, process.built.as_deref()?)));
    for (process_ref, built) in node_images.chain(other_images) {
        let workload = model.process(process_ref).map(|process| process.name.as_str());
        for doubt in built.runs.iter().flat_map(|run| &run.actions().commands).flat_map(permission_doubts) {
            if doubt.about == DoubtedClaim::Aspect(DoubtAspect::Modes) {
                collector.add(DoubtReach::Deployment(process_ref.deployment), doubt.with_workload(workload));
            }
        }
    }
}

/// Returns a doubt for each aspect of each path that the command changes.
fn permission_doubts(command: &Command) -> Vec<Doubt> {
    let mut words = command.texts();
    // `find` and `xargs` pass unknown paths to another program.
    let is_indirect = matches!(command.program(), "find" | "xargs");
    let changes_permissions =
        |word: &&str| matches!(*word, "chown" | "chgrp" | "setfacl" | "chmod" | "install" | "mkdir");
    let program = if is_indirect {
        words.find(changes_permissions)
    } else {
        words.next().map(path::file_name).filter(changes_permissions)
    };
    let Some(program) = program else { return Vec::new() };
    let (options, operands): (Vec<&str>, Vec<&str>) = words.partition(|word| word.starts_with('-'));
    let owner_or_mode = operands.first().copied().unwrap_or_default();
    // A path of `None` is unknown, so its doubt applies to any path.
    let paths: Vec<_> =
        if is_indirect { vec![None] } else { operands.into_iter().skip(1).map(path_pattern).collect() };

    let mut doubts = Vec::new();
    for aspect in changed_aspects(program, &options, owner_or_mode) {
        for path in &paths {
            doubts.push(DoubtCause::Command.may_change(*aspect, command.span).with_subject(path.as_deref()));
        }
    }
    doubts
}

/// Returns what `program` may change. A `chmod` that may grant write access, or is recursive, also counts as a change of owners.
fn changed_aspects(program: &str, options: &[&str], owner_or_mode: &str) -> &'static [DoubtAspect] {
    let has_option = |letters: &[char]| options.iter().any(|option| option.contains(letters));
    match program {
        "chmod" if may_grant_write(owner_or_mode) || has_option(&['R']) => {
            &[DoubtAspect::Owners, DoubtAspect::Modes]
        }
        "chmod" => &[DoubtAspect::Modes],
        // These two only matter with `-o` (owner), `-g` (group) or `-m` (mode).
        "install" | "mkdir" if !has_option(&['o', 'g', 'm']) => &[],
        _ => &[DoubtAspect::Owners],
    }
}

/// Returns `true` if a mode of `chmod` is unknown, contains `w`, or has the write bit for the group or for others, as `775` does.
fn may_grant_write(mode: &str) -> bool {
    mode.contains(['w', HOLE]) || mode.chars().rev().take(2).any(|digit| "2367".contains(digit))
}

/// Returns the path up to its last component with a name, with `*` for unknown parts: `data/*` gives `data`. Returns `None` if no
/// component has a name.
fn path_pattern(written: &str) -> Option<String> {
    let mut path = written.replace(HOLE, "*");
    while path::file_name(&path).trim_matches(['.', '*', '~']).is_empty() {
        path.truncate(path.rfind('/')?);
    }
    Some(path)
}

/// Returns the folder that a path enters after its leading `../`, such as `kafka` next to `folder` for `../kafka/bin/*.sh`. That folder
/// may belong to another setup.
fn sibling_folder(folder: &str, written: &str) -> Option<String> {
    let below = written.strip_prefix("../")?.trim_start_matches("../");
    let name = below.split('/').next()?;
    Some(path::join(folder, &[written.strip_suffix(below)?, name].concat()))
}

/// Parses each fenced or indented line of a Markdown file as a script.
fn code_lines(sources: &Sources, file: FileId) -> Vec<Script> {
    let readme = script::text_of(file, sources.file(file).as_str());
    let mut is_fenced = false;
    let lines = readme.slice().split(b'\n').filter_map(|line| {
        let text = line.as_str();
        let without_prompt = text.trim_start_matches([' ', '\t', '$']);
        is_fenced ^= without_prompt.starts_with("```");
        let is_code = is_fenced || text.starts_with("    ") || text.starts_with('\t');
        is_code.then(|| script::parse_words(line.range(text.len() - without_prompt.len()..text.len()).trim()))
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_modes_that_let_others_write() {
        assert!(may_grant_write("775"));
        assert!(may_grant_write("a+w"));
        assert!(!may_grant_write("755"));
        assert!(!may_grant_write("+x"));
    }
}
