//! The files that a script creates: by copying, downloading, redirecting output, or generating keys.

use super::wrapper::program;
use super::{Command, Script};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Holes as _};

/// The files that scripts create. The folder in which a script is started is unknown, so the end of a path decides.
#[derive(Debug, Default)]
pub struct CreatedFiles {
    /// Whole paths, for files of which only the name is known.
    files: HashSet<String>,
    /// Ends of paths, from two parts on. Those with holes are in `patterns`.
    ends: HashSet<String>,
    patterns: HashSet<String>,
    /// Names that may be anywhere below a folder. They may have holes.
    below: HashMap<String, HashSet<String>>,
}

/// What one script writes.
#[derive(Default)]
struct Writes {
    /// Paths as written. Unknown parts are holes.
    files: Vec<String>,
    /// The last part of each folder that it enters or creates.
    folders: Vec<String>,
}

impl CreatedFiles {
    /// Adds what a script in `folder` creates.
    pub fn add(&mut self, folder: &str, script: &Script) {
        let mut writes = Writes::default();
        for command in script.commands.iter().filter(|c| !c.delegates && c.hosts.is_empty()) {
            of_command(command, &mut writes);
        }
        // What is outside the repository does not concern us.
        for file in writes.files.iter().filter(|f| !f.starts_with('/')) {
            self.add_file(folder, file, &writes.folders);
        }
    }

    fn add_file(&mut self, folder: &str, file: &str, folders: &[String]) {
        let parts: Vec<&str> = file.split('/').filter(|part| !part.is_empty() && *part != ".").collect();
        let is_unknown = |part: &&str| *part == ".." || part.chars().all(|c| c == HOLE);
        let from = parts.iter().rposition(is_unknown).map_or(0, |i| i + 1);
        let above = path::parent(folder);
        match parts.get(from..).unwrap_or_default() {
            [] => {}
            // It is created where the script is, or in a folder that it enters.
            [name] if from == 0 && !name.has_hole() => {
                self.files.extend([folder, above].map(|home| path::child(home, name)));
                self.ends.extend(folders.iter().map(|home| format!("{home}/{name}")));
            }
            [name] => {
                self.below.entry(above.to_owned()).or_default().insert((*name).to_owned());
            }
            known => {
                let end = known.join("/");
                let ends = if end.has_hole() { &mut self.patterns } else { &mut self.ends };
                ends.insert(end);
            }
        }
    }

    /// Does a script create `file`?
    pub fn has(&self, file: &str) -> bool {
        let name = path::file_name(file);
        let ends = file.match_indices('/').map(|(i, _)| file.get(i + 1..).unwrap_or("")).chain([file]);
        let mut folders = path::upwards(path::parent(file));
        self.files.contains(file)
            || ends.into_iter().any(|end| self.ends.contains(end))
            || self.patterns.iter().any(|pattern| ends_like(file, pattern))
            || folders.any(|f| self.below.get(f).is_some_and(|names| names.iter().any(|n| fits(n, name))))
    }
}

/// Does the path end with what `pattern` becomes when its holes are filled?
fn ends_like(file: &str, pattern: &str) -> bool {
    let mut parts = file.rsplit('/');
    pattern.rsplit('/').all(|part| parts.next().is_some_and(|name| fits(part, name)))
}

/// Is `name` what `written` becomes when its holes are filled?
fn fits(written: &str, name: &str) -> bool {
    let Some((start, rest)) = written.split_once(HOLE) else { return written == name };
    let end = rest.rsplit(HOLE).next().unwrap_or("");
    start.len() + end.len() > 2
        && name.len() > start.len() + end.len()
        && name.starts_with(start)
        && name.ends_with(end)
}

fn of_command(command: &Command, found: &mut Writes) {
    found.files.extend(command.writes.iter().map(|file| file.as_str().to_owned()));
    let Some((first, rest)) = command.words.split_first() else { return };
    let words = || rest.iter().map(|w| w.text.as_str());
    let operands = || words().filter(|w| !w.starts_with('-'));
    match program(&first.text) {
        "cd" | "pushd" | "mkdir" => {
            found.folders.extend(operands().map(|f| path::file_name(f.trim_end_matches('/')).to_owned()));
        }
        "touch" | "tee" => found.files.extend(operands().map(str::to_owned)),
        "cp" | "mv" | "install" | "ln" => copied(&operands().collect::<Vec<_>>(), found),
        "docker" | "podman" if words().next() == Some("cp") => {
            copied(&operands().skip(1).collect::<Vec<_>>(), found);
        }
        "wget" => downloaded(
            &words().collect::<Vec<_>>(),
            &["-O", "--output-document"],
            &["-P", "--directory-prefix"],
            found,
        ),
        "curl" => downloaded(&words().collect::<Vec<_>>(), &["-o", "--output"], &["--output-dir"], found),
        "openssl" | "keytool" | "mkcert" | "step" | "ssh-keygen" => {
            const OPTIONS: [&str; 10] = [
                "-out",
                "-keyout",
                "-keystore",
                "-destkeystore",
                "-file",
                "-outfile",
                "-cert-file",
                "-key-file",
                "-CAserial",
                "-f",
            ];
            let words: Vec<&str> = words().collect();
            let pairs = words.windows(2).filter_map(|pair| match pair {
                [option, value] if OPTIONS.contains(option) => Some((*value).to_owned()),
                _ => None,
            });
            found.files.extend(pairs);
        }
        _ => {}
    }
}

/// The last path is the copy, or the folder that it goes to.
fn copied(paths: &[&str], found: &mut Writes) {
    let Some((to, from)) = paths.split_last() else { return };
    found.files.push((*to).to_owned());
    found.files.extend(from.iter().map(|f| path_in(to, path::file_name(f.trim_end_matches('/')))));
}

/// A download goes to the file that an option names, or to a file with the last part of the address as its name.
fn downloaded(words: &[&str], output: &[&str], folder: &[&str], found: &mut Writes) {
    let value = |options: &[&str]| {
        words.iter().enumerate().find_map(|(i, word)| {
            options.iter().find_map(|option| {
                if let Some(value) = word.strip_prefix(option) {
                    let value = value.strip_prefix('=').unwrap_or(value);
                    return if value.is_empty() { words.get(i + 1).copied() } else { Some(value) };
                }
                // Letters without a value may come before it: -sSLo FILE.
                let letter = option.strip_prefix('-').filter(|o| o.len() == 1)?;
                let is_group = word.starts_with('-') && !word.starts_with("--") && word.ends_with(letter);
                if is_group { words.get(i + 1).copied() } else { None }
            })
        })
    };

    let folder = value(folder).unwrap_or("");
    match value(output) {
        Some(file) => found.files.push(path_in(folder, file)),
        None => {
            let addresses = words.iter().filter(|w| w.contains("://"));
            let names = addresses.map(|a| path::file_name(a.split(['?', '#']).next().unwrap_or("")));
            found.files.extend(names.map(|name| path_in(folder, name)));
        }
    }
}

fn path_in(folder: &str, name: &str) -> String {
    match folder.trim_end_matches('/') {
        "" => name.to_owned(),
        folder => format!("{folder}/{name}"),
    }
}

#[cfg(test)]
mod tests {
    use super::CreatedFiles;
    use crate::script::parse_script;
    use kraftlint_reading::source::FileId;

    #[test]
    fn scripts_create_files() {
        for (script, folder, file, creates) in [
            ("wget -P app/agent https://host/x/rules.yml", "bin", "app/agent/rules.yml", true),
            ("wget -qO conf/a.yml https://host/b.yml", "", "conf/a.yml", true),
            ("wget -qO conf/a.yml https://host/b.yml", "", "conf/b.yml", false),
            ("curl -sSLo conf/a.yml https://host/b.yml?raw=1", "", "conf/a.yml", true),
            ("cd conf && curl -O https://host/b.yml", "bin", "conf/b.yml", true),
            ("curl -O https://host/b.yml", "bin", "other/b.yml", false),
            ("cp templates/a.yml ./conf/", "", "x/conf/a.yml", true),
            ("openssl req -x509 -keyout $D/ca.key -out \"$D/ca.crt\"", "tls", "tls/out/ca.crt", true),
            ("for i in 1 2; do keytool -keystore tls/kafka$i.jks; done", "", "tls/kafka2.jks", true),
            ("envsubst < a.tpl > conf/a.yml", "", "conf/a.yml", true),
            ("ssh host 'touch conf/a.yml'", "", "conf/a.yml", false),
            ("cat conf/a.yml", "", "conf/a.yml", false),
            ("echo x > /conf/a.yml", "", "conf/a.yml", false),
        ] {
            let mut created = CreatedFiles::default();
            created.add(folder, &parse_script(FileId(0), script));
            assert_eq!(created.has(file), creates, "{script} {created:?}");
        }
    }
}
