//! A variable is not renamed while something else uses its old name.

use std::cell::OnceCell;

use kraftlint_checks::report::Report;
use kraftlint_model::Model;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, path};

/// Withdraws each fix that replaces a name which is used in the files of its nodes, or in a script beside them.
pub(super) fn withdraw(report: &mut Report, model: &Model) {
    let Report { sources, diagnostics, .. } = report;
    let sources = &*sources;
    let nodes: HashMap<&str, &[FileId]> =
        model.nodes.iter().map(|node| (node.name.as_str(), node.files.as_slice())).collect();
    let mut in_files: HashMap<FileId, HashSet<&[u8]>> = HashMap::default();
    let in_scripts = OnceCell::new();
    for d in diagnostics {
        let others = d.nodes.iter().filter_map(|name| nodes.get(name.as_str()).copied()).flatten();
        d.fixes.retain(|fix| {
            !fix.edits.iter().any(|edit| {
                let old = sources.file(edit.span.file).bytes().get(edit.span.range()).unwrap_or_default();
                let is_variable =
                    old.to_ascii_uppercase().starts_with(b"KAFKA") && old.iter().all(|b| is_in_name(*b));
                is_variable
                    && others.clone().copied().chain([edit.span.file]).any(|file| {
                        let folder = path::parent(sources.name(file));
                        in_files.entry(file).or_insert_with(|| used(sources.file(file).bytes())).contains(old)
                            || in_scripts
                                .get_or_init(|| used_by_scripts(model, sources))
                                .contains(&(folder, old))
                    })
            })
        });
    }
}

/// The names that scripts use, each with every folder that has such a script in it or below it.
fn used_by_scripts<'s>(model: &Model, sources: &'s Sources) -> HashSet<(&'s str, &'s [u8])> {
    let mut all = HashSet::default();
    for script in model.scripts.files().map(|file| sources.file(file)) {
        for name in used(script.bytes()) {
            all.extend(path::folders_above(script.name()).map(|folder| (folder, name)));
        }
    }
    all
}

/// The names in `$NAME`, `${NAME}` and `$(NAME)`. In `NAME: ${NAME}`, the second one is a variable of the host, and does not count.
fn used(text: &[u8]) -> HashSet<&[u8]> {
    if !text.contains(&b'$') {
        return HashSet::default();
    }
    let parts = || text.split(|b| *b == b'$');
    let names = parts().zip(parts().skip(1)).filter_map(|(before, rest)| {
        let rest = rest.strip_prefix(b"{").or_else(|| rest.strip_prefix(b"(")).unwrap_or(rest);
        let name = rest.split(|b| !is_in_name(*b)).next()?;
        let assigned = before.rsplit(|b| !is_in_name(*b)).find(|word| !word.is_empty());
        (assigned != Some(name)).then_some(name)
    });
    names.collect()
}

fn is_in_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_'
}
