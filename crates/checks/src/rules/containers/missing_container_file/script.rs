//! KL617: a container that runs a script which its mounted folder only has under a similar name.

use std::cell::LazyCell;

use crate::base::prelude::*;
use kraftlint_knowledge::spelling::is_near;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let by_folder = LazyCell::new(|| {
        let mut all: HashMap<&str, Vec<&str>> = HashMap::default();
        for name in cx.model.scripts.files().map(|file| cx.sources.name(file)) {
            all.entry(path::parent(name)).or_default().push(path::file_name(name));
        }
        all
    });
    let of_nodes = cx.model.nodes.iter().filter_map(|node| cx.process_of(node));
    let processes = of_nodes.chain(cx.model.kafka_programs_with_mounts().map(|(_, process)| process));
    for process in processes.filter(|s| !s.mounts.is_empty() && s.has_command()) {
        out.extend(judge(cx, process, &by_folder));
    }
}

fn judge(cx: &WholeRun<'_>, process: &Process, by_folder: &HashMap<&str, Vec<&str>>) -> Option<Finding> {
    let script = process.actions();
    let mut words = script
        .commands
        .iter()
        .filter(|c| !c.is_conditional)
        .flat_map(|c| c.words.iter().take(2))
        .map(|word| &word.text);
    words.find_map(|word| {
        // KL009 reports a single file that is mounted, but missing.
        let is_mounted = process.mounts.iter().any(|mount| mount.target.as_str() == word.as_str());
        let file = process.host_path_of(word.known_str()?).filter(|file| {
            by_name::has_sh_extension(file) && !is_mounted && cx.sources.find(file).is_none()
        })?;
        // Another command may create it.
        if script.commands.iter().filter(|command| command.mentions(word.as_str())).nth(1).is_some() {
            return None;
        }
        let (folder, name) = (path::parent(&file), path::file_name(&file));
        let similar = by_folder.get(folder)?.iter().find(|other| is_near(name, other))?;
        let message = format!("{process} runs {word}, but the mounted folder has no such script");
        let finding = Finding::at(Code::KL617, word.slice(), message).label("no such file").help(format!(
            "The command fails with `No such file or directory`. The folder has {similar}; use that name."
        ));
        Some(finding.key("command"))
    })
}
