//! Finds and opens the files below the checked paths that may configure Kafka or its clients.
//!
//! Backup copies that an editor has made are skipped here, so that no later phase sees them.

pub(crate) mod deletions;
pub(crate) mod reports;
pub(crate) mod unusual_names;

use crate::shared::files::reader::has_any;
use crate::shared::image::dockerfiles::is_dockerfile;
use crate::shared::prelude::*;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::{
    FileContent, ReadError, is_cloud_config, is_user_data, may_be_tracked, role_of_named,
};

/// The files below the roots.
pub(crate) struct FoundFiles {
    /// All but Dockerfiles, sorted by path.
    pub(crate) files: Vec<(Candidate, FileId)>,
    /// The Dockerfiles that the user has named.
    pub(crate) dockerfiles: Vec<String>,
    /// The files that the user has named, even if they are also below another root.
    pub(crate) named: HashSet<FileId>,
    /// The files that were skipped because git could not say whether it tracks them.
    pub(crate) gitignored: Vec<String>,
}

/// Opens the files below the normalised `roots`, and those that the options name. Unlike the reader, `all` has foreign files.
pub(crate) fn files(reader: &mut Reader<'_>, all: &dyn Files, roots: &[String]) -> FoundFiles {
    let mut candidates: Vec<(Candidate, FileId)> = Vec::new();
    let (mut seen, mut named): (HashSet<FileId>, HashSet<FileId>) = Default::default();
    let mut gitignored = Vec::new();
    for root in roots {
        let (found, failed) = all.discover(root);
        for mut candidate in found {
            if let Some(why) = why_foreign(&candidate.path, roots) {
                reader.log.note(&candidate.path, false, why);
                continue;
            }
            let opened = reader.open(&candidate.path);
            if let Ok(text) = opened.as_ref().map(|file| reader.sources.file(*file).bytes())
                && (candidate.named || is_user_data(&candidate.path) || is_cloud_config(text))
            {
                candidate.role = role_of_named(&candidate.path, text);
            }
            match opened {
                // Roots may overlap; a file that is also named explicitly is read, whatever its name.
                Ok(file) if !seen.insert(file) => {
                    if candidate.named {
                        named.insert(file);
                        let mut known = candidates.iter_mut().filter(|(c, _)| c.role == Role::Lookalike);
                        known.find(|(_, f)| *f == file).into_iter().for_each(|k| k.0 = candidate.clone());
                    }
                }
                Ok(file) => candidates.push((candidate, file)),
                Err(reason) => unreadable(reader, candidate.path, reason),
            }
        }
        for (name, reason) in failed.into_iter().filter(|(name, _)| why_foreign(name, roots).is_none()) {
            if reason == may_be_tracked() {
                gitignored.push(name);
            } else {
                unreadable(reader, name, reason);
            }
        }
    }
    for file in &reader.options.compose.files {
        let name = path::normalise(file);
        if let Ok(file) = reader.open(&name)
            && seen.insert(file)
        {
            candidates.push((Candidate { path: name, role: Role::Yaml, named: true }, file));
        }
    }
    candidates.extend(by_content(reader, roots).into_iter().filter(|(_, file)| seen.insert(*file)));
    candidates.order_by(|a, b| a.0.path.cmp(&b.0.path));
    let is_for_image =
        |(candidate, _): &mut (Candidate, FileId)| is_dockerfile(path::file_name(&candidate.path));
    let dockerfiles: Vec<String> =
        candidates.extract_if(.., is_for_image).map(|(candidate, _)| candidate.path).collect();
    named.extend(candidates.iter().filter(|(candidate, _)| candidate.named).map(|(_, file)| *file));
    unusual_names::give_roles(reader, &mut candidates);
    open_drop_ins(reader, &candidates);
    FoundFiles { files: candidates, dockerfiles, named, gitignored }
}

/// Why a file is not the user's. Only its path below the nearest of the normalised `roots` counts, so whoever names it gets it checked.
pub(crate) fn why_foreign(file: &str, roots: &[String]) -> Option<&'static str> {
    // Nearly every file is ruled out without a look at the roots.
    by_name::why_foreign(file)?;
    let root = roots.iter().filter(|root| path::is_below(file, root)).max_by_key(|root| root.len())?;
    by_name::why_foreign(file.strip_prefix(root.as_str())?)
}

/// The files whose names do not show that they matter. Most of them do not, and are neither parsed nor kept.
fn by_content(reader: &mut Reader<'_>, roots: &[String]) -> Vec<(Candidate, FileId)> {
    let roots: HashSet<&str> = roots.iter().map(String::as_str).collect();
    let files = reader.files;

    let mut found = Vec::new();
    for path in files.listed(&|name| name.ends_with(".json") || unusual_names::is_worth_a_look(name)) {
        if !path::upwards(&path).any(|folder| roots.contains(folder)) {
            continue;
        }
        let Some(role) = reader.content(&path).ok().and_then(|content| role_by_content(&path, &content))
        else {
            continue;
        };
        if !files.is_ignored(&path)
            && let Ok(file) = reader.open(&path)
        {
            found.push((Candidate { path, role, named: false }, file));
        }
    }
    found
}

fn role_by_content(path: &str, content: &FileContent) -> Option<Role> {
    // A manifest of Kubernetes may be written in JSON, which is YAML, too.
    if path.ends_with(".json") {
        return has_any(content.bytes(), &["\"apiVersion\""]).then_some(Role::Yaml);
    }
    if by_name::has_shebang(content.bytes()) && by_name::may_be_shell(path) {
        return Some(Role::Script);
    }
    unusual_names::role(path, content)
}

/// Opens the files in `NAME.service.d` beside each unit.
fn open_drop_ins(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) {
    if !candidates.iter().any(|(candidate, _)| candidate.path.ends_with(".service")) {
        return;
    }
    for name in reader.files.listed(&|name| name.ends_with(".conf")) {
        if let Some(unit) = script::unit_of_drop_in(&name).and_then(|unit| reader.sources.find(unit))
            && let Ok(file) = reader.open(&name)
        {
            reader.drop_ins.entry(unit).or_default().push(file);
            reader.log.note(&name, true, "a part of a systemd unit");
        }
    }
}

fn unreadable(reader: &mut Reader<'_>, name: String, reason: ReadError) {
    reader.log.note(&name, false, format!("not read: {reason}"));
    // A folder may have any name; if a file is expected there, whatever refers to it reports that.
    if reason == ReadError::Directory {
        return;
    }
    // A finding needs a file to point at, even if only the name is known.
    reader.sources.add(&name, Vec::new());
    reader.log.problems.push(ComposeProblem::Unreadable { asked: None, path: name, reason });
}
