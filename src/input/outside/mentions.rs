//! Finds the files that may refer to others, by the paths in their text. That is much quicker than loading them.

use kraftlint_reading::by_name;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileContent, Files, Role, path, role_of};

/// Those of the `candidates` that may be used together with one of the `targets`. `here` is the working directory.
pub(super) fn files_tied_to<'c>(
    here: &str,
    targets: &[String],
    candidates: &'c [ReferringFile],
) -> Vec<&'c str> {
    let mut ways = Ways::default();
    targets.iter().for_each(|target| ways.add(&path::join(here, target)));
    let mut open = Vec::from_iter(candidates);

    let mut found = Vec::new();
    loop {
        let is_tied = |one: &mut &ReferringFile| ways.are_named(&path::join(here, &one.name), &one.parts);
        let new = Vec::from_iter(open.extract_if(.., is_tied));
        if new.is_empty() {
            break;
        }
        // Another project may include or extend one of these.
        for one in new.iter().filter(|one| role_of(&one.name) == Some(Role::Yaml)) {
            ways.add(&path::join(here, &one.name));
        }
        found.extend(new);
    }

    // A command may put an overlay on top of a target, although neither names the other.
    let named = HashSet::from_iter(found.iter().flat_map(|one| &one.parts).map(String::as_str));
    let overlays = open.iter().filter(|one| {
        [&one.name, path::parent(&one.name)].iter().all(|part| named.contains(last_word(part)))
    });
    found.iter().chain(overlays).map(|one| one.name.as_str()).collect()
}

/// A file that may refer to others.
#[derive(Debug)]
pub(super) struct ReferringFile {
    pub(super) name: String,
    /// The folders and files in all words of its text that look like paths.
    parts: HashSet<String>,
}

impl ReferringFile {
    pub(super) fn read(files: &dyn Files, name: String) -> ReferringFile {
        // Only `.env` can start Compose files by itself. Any other may hold secrets, and counts if something names it.
        let is_env_file = by_name::is_env_file(&name) || role_of(&name) == Some(Role::Dotenv);
        let is_opened = !is_env_file || path::file_name(&name) == ".env";
        let bytes = if is_opened { files.read(&name).unwrap_or_default() } else { Vec::new() };

        let text = FileContent::decode(&bytes).body().replace('\\', "/");
        let words = text.split(|sign| sign != '/' && !is_in_word(sign));
        let paths =
            words.filter(|word| word.contains(['/', '.'])).chain(text.lines().filter_map(deployed_folder));
        let parts = paths.flat_map(|word| word.split('/'));
        ReferringFile { name, parts: parts.filter(|part| !part.is_empty()).map(str::to_owned).collect() }
    }
}

/// `kafka` in `path: kafka`. Argo CD and Flux name a chart or an overlay like that, even without a slash.
fn deployed_folder(line: &str) -> Option<&str> {
    let (key, value) = line.split_once(':')?;
    matches!(key.trim_start_matches([' ', '-']), "path" | "chart")
        .then(|| value.trim().trim_matches(['"', '\'']))
}

/// For each folder, the entries that lead to a target.
#[derive(Default)]
struct Ways(HashMap<String, HashSet<String>>);

impl Ways {
    fn add(&mut self, target: &str) {
        for entry in path::upwards(target) {
            self.0.entry(path::parent(entry).to_owned()).or_default().insert(last_word(entry).to_owned());
        }
    }

    /// A path from `file` to a target must name the entry at which their ways part.
    fn are_named(&self, file: &str, parts: &HashSet<String>) -> bool {
        path::upwards(file).any(|own| {
            let entries = self.0.get(path::parent(own));
            entries.is_some_and(|entries| entries.intersection(parts).any(|part| part != last_word(own)))
        })
    }
}

/// A name with a space is only recognised by its end.
fn last_word(entry: &str) -> &str {
    entry.rsplit(|sign| !is_in_word(sign)).next().unwrap_or(entry)
}

fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || matches!(sign, '.' | '_' | '-')
}
