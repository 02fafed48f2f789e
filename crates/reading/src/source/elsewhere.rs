//! [`Files`] of one folder that seem to be in another one, to compare two states of the same files.

use super::{Candidate, Files, Kind, ReadError, path};

/// The files of `real`, as if they were at `shown`. Their names then agree with those of the files that are there.
pub struct Elsewhere<'a> {
    under: &'a dyn Files,
    real: String,
    shown: String,
}

impl<'a> Elsewhere<'a> {
    /// Both are folders, or both are files.
    pub fn new(under: &'a dyn Files, real: &str, shown: &str) -> Elsewhere<'a> {
        Elsewhere { under, real: path::normalise(real), shown: path::normalise(shown) }
    }

    fn real(&self, name: &str) -> String {
        moved(&path::normalise(name), &self.shown, &self.real)
    }

    fn shown(&self, name: &str) -> String {
        moved(name, &self.real, &self.shown)
    }
}

/// What `name` is called if `from` becomes `to`.
fn moved(name: &str, from: &str, to: &str) -> String {
    let root = if from == "." { "" } else { from };
    match name.strip_prefix(root) {
        Some(rest) if name == from || path::is_below(name, root) => {
            path::join(to, rest.trim_start_matches('/'))
        }
        _ => name.to_owned(),
    }
}

impl Files for Elsewhere<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.under.read(&self.real(name))
    }

    fn kind(&self, name: &str) -> Kind {
        self.under.kind(&self.real(name))
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (found, failed) = self.under.discover(&self.real(root));
        let found = found.into_iter().map(|one| Candidate { path: self.shown(&one.path), ..one });
        (found.collect(), failed.into_iter().map(|(name, why)| (self.shown(&name), why)).collect())
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.under.listed(wanted).iter().map(|name| self.shown(name)).collect()
    }

    fn is_executable(&self, name: &str) -> bool {
        self.under.is_executable(&self.real(name))
    }

    fn is_ignored(&self, name: &str) -> bool {
        self.under.is_ignored(&self.real(name))
    }
}
