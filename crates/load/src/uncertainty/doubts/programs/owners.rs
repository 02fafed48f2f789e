//! Commands that change the owner or the mode of files.

use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use kraftlint_model::uncertainty::doubts::DoubtedClaim;
use kraftlint_reading::text::HOLE;

pub(super) fn change(notes: &mut DoubtCollector<'_>, command: &Command) {
    for doubt in doubts(command) {
        let folder = path::parent(notes.reader.sources.name(command.span.file));
        if let Some(beside) = doubt.subject.as_deref().and_then(|subject| sibling(folder, subject)) {
            notes.add(DoubtReach::Mounting(beside), doubt.clone());
        }
        notes.add(DoubtReach::All, doubt);
    }
}

pub(super) fn in_guides_and_images(notes: &mut DoubtCollector<'_>) {
    let (sources, model) = (&notes.reader.sources, notes.model);
    let readmes = sources.ids().filter(|file| sources.name(*file).ends_with("README.md"));
    for guide in readmes.flat_map(|file| code_blocks(sources, file)) {
        guide.commands.iter().for_each(|command| change(notes, command));
    }

    // The owners in an image say nothing about mounted folders.
    let of_nodes = model.nodes.iter().filter_map(|node| Some((node.process?, node.built.as_deref()?)));
    for (at, built) in
        of_nodes.chain(model.processes().filter_map(|(at, process)| Some((at, process.built.as_deref()?))))
    {
        let modes = built.runs.iter().flat_map(|run| &run.actions().commands).flat_map(doubts);
        let workload = model.process(at).map(|process| process.name.as_str());
        for doubt in modes.filter(|doubt| doubt.about == DoubtedClaim::Aspect(DoubtAspect::Modes)) {
            notes.add(DoubtReach::Deployment(at.deployment), doubt.workload(workload));
        }
    }
}

fn doubts(command: &Command) -> Vec<Doubt> {
    let mut words = command.texts();
    // These find the files for another program.
    let is_indirect = matches!(command.program(), "find" | "xargs");
    let is_known =
        |word: &&str| matches!(*word, "chown" | "chgrp" | "setfacl" | "chmod" | "install" | "mkdir");
    let program =
        if is_indirect { words.find(is_known) } else { words.next().map(path::file_name).filter(is_known) };
    let Some(program) = program else { return Vec::new() };
    let (options, operands): (Vec<&str>, Vec<&str>) = words.partition(|word| word.starts_with('-'));
    let has = |letters: &[char]| options.iter().any(|option| option.contains(letters));
    let first = operands.first().copied().unwrap_or_default();
    let lets_write =
        first.contains(['w', HOLE]) || first.chars().rev().take(2).any(|digit| "2367".contains(digit));
    let aspects: &[DoubtAspect] = match program {
        "chmod" if lets_write || has(&['R']) => &[DoubtAspect::Owners, DoubtAspect::Modes],
        "chmod" => &[DoubtAspect::Modes],
        "install" | "mkdir" if !has(&['o', 'g', 'm']) => &[],
        _ => &[DoubtAspect::Owners],
    };
    // The first operand is the owner or the mode.
    let paths: Vec<_> =
        if is_indirect { vec![None] } else { operands.into_iter().skip(1).map(subject).collect() };
    let about = |aspect: &DoubtAspect| {
        Vec::from_iter(
            paths
                .iter()
                .map(|path| DoubtCause::Command.may_change(*aspect, command.span).subject(path.as_deref())),
        )
    };
    aspects.iter().flat_map(about).collect()
}

/// The part of a path that ends with a name, with `*` for what is unknown. `None` if it has no name.
fn subject(written: &str) -> Option<String> {
    let mut path = written.replace(HOLE, "*");
    while path::file_name(&path).trim_matches(['.', '*', '~']).is_empty() {
        path.truncate(path.rfind('/')?);
    }
    Some(path)
}

/// The folder beside that of the script to which `../kafka/bin/*.sh` leads. It may belong to another setup.
fn sibling(folder: &str, written: &str) -> Option<String> {
    let below = Some(written.trim_start_matches("../")).filter(|below| below.len() < written.len())?;
    let name = below.split('/').next()?;
    Some(path::join(folder, &[written.strip_suffix(below)?, name].concat()))
}

/// The commands in the fenced or indented lines of a Markdown file.
fn code_blocks(sources: &Sources, file: FileId) -> Vec<Script> {
    let all = script::text_of(file, sources.file(file).as_str());
    let mut is_fenced = false;
    let lines = all.slice().split(b'\n').filter_map(|line| {
        let text = line.as_str();
        let without_prompt = text.trim_start_matches([' ', '\t', '$']);
        is_fenced ^= without_prompt.starts_with("```");
        let is_code = is_fenced || text.starts_with("    ") || text.starts_with('\t');
        is_code.then(|| script::parse_words(line.range(text.len() - without_prompt.len()..text.len()).trim()))
    });
    lines.collect()
}
