//! A compose file above the checked folder that includes a file in it. It is not loaded, but it may declare what that file lacks.

use super::consistency::Need;
use super::load::Loaded;
use super::recognise::MAIN;
use crate::comments;
use crate::source::{Files, ReadError, Sources, path};

/// The text of such a file, without its comments. `None` if it lies outside of what may be read.
pub(super) struct Includer(Option<String>);

impl Includer {
    /// The nearest one for a project that lacks something.
    pub(super) fn find(files: &dyn Files, sources: &Sources, project: &Loaded) -> Option<Includer> {
        let own = sources.name(*project.project.files.first().filter(|_| !project.lacks.is_empty())?);
        for folder in path::folders_above(own).skip(1) {
            let Some(below) = own.strip_prefix(&path::child(folder, "")) else { continue };
            for name in MAIN.map(|name| path::child(folder, name)) {
                let code = match files.read(&name) {
                    Ok(bytes) => comments::blank(&name, &String::from_utf8_lossy(&bytes)).into_owned(),
                    Err(ReadError::Outside) => return Some(Includer(None)),
                    Err(_) => continue,
                };
                if included_files(&code).any(|file| path::normalise(file) == below) {
                    return Some(Includer(Some(code)));
                }
            }
        }
        None
    }

    /// Whether it has a key of that name, or includes a further file that may have one.
    pub(super) fn may_provide(&self, need: &Need) -> bool {
        let name = match need {
            Need::Image(_) => return false,
            Need::Network(name) | Need::Service(name) | Need::Volume(name) => name,
            Need::Config(name) | Need::Secret(name) | Need::Model(name) => name,
        };
        let Some(code) = &self.0 else { return true };
        let is_key =
            |word: &str| word.strip_suffix(':').is_some_and(|key| key.trim_matches(['"', '\'']) == name);
        code.split([' ', '\n', '\r', '{', ',']).any(is_key) || included_files(code).count() > 1
    }
}

/// The YAML files that the `include` of a compose file names.
fn included_files(code: &str) -> impl Iterator<Item = &str> {
    let mut lines = code.lines().skip_while(|line| !line.starts_with("include:"));
    let first = lines.next();
    let section = first.into_iter().chain(lines.take_while(|line| !line.starts_with(char::is_alphabetic)));
    let words = section.flat_map(|line| line.split([' ', '"', '\'', '[', ']', '{', '}', ',']));
    words.filter(|word| word.ends_with(".yml") || word.ends_with(".yaml"))
}
