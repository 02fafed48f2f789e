//! The files that a script creates: by copying, downloading, redirecting output, or generating keys.

use super::{Command, Script};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Holes as _};

/// The options with which `openssl`, `keytool` and similar tools name a file that they may create.
const KEY_FILE_OPTIONS: [&str; 10] = [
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

/// The number of known bytes that a name with holes needs, so that it does not match nearly every file.
const MIN_KNOWN_BYTES: usize = 3;

/// The files that scripts create. The working directory of a script is unknown, so most files are matched by the end of their path.
#[derive(Debug, Default)]
pub struct CreatedFiles {
    /// The likely paths of files that a script names without a folder: next to the script, and in the parent folder.
    paths: HashSet<String>,
    /// The ends of paths, with at least two components: `conf/a.yml`.
    suffixes: HashSet<String>,
    /// The ends of paths that have holes: `tls/kafka$i.jks`.
    suffix_patterns: HashSet<String>,
    /// For each folder, the names of files that may be anywhere below it: `ca.crt` for `$D/ca.crt`. A name may have holes.
    names_below: HashMap<String, HashSet<String>>,
}

impl CreatedFiles {
    /// Adds the files that a script in `folder` creates.
    pub fn add(&mut self, folder: &str, script: &Script) {
        let mut writes = ScriptWrites::default();
        for command in
            script.commands.iter().filter(|command| !command.only_starts_commands && command.hosts.is_empty())
        {
            writes.add_command(command);
        }
        // An absolute path is assumed to be outside the repository.
        for file in writes.files.iter().filter(|file| !file.starts_with('/')) {
            self.add_file(folder, file, &writes.folders);
        }
    }

    /// Records a relative path by the components after its last `..` or unknown folder.
    fn add_file(&mut self, script_folder: &str, file: &str, entered_folders: &[String]) {
        let components: Vec<&str> = file.split('/').filter(|part| !part.is_empty() && *part != ".").collect();
        let is_unknown = |part: &&str| *part == ".." || part.chars().all(|c| c == HOLE);
        let first_known = components.iter().rposition(is_unknown).map_or(0, |i| i + 1);
        let parent = path::parent(script_folder);
        match components.get(first_known..).unwrap_or_default() {
            [] => {}
            // A bare name is created next to the script, in the parent folder, or in a folder that the script enters.
            [name] if first_known == 0 && !name.has_hole() => {
                self.paths.extend([script_folder, parent].map(|folder| path::child(folder, name)));
                self.suffixes.extend(entered_folders.iter().map(|folder| format!("{folder}/{name}")));
            }
            // `$D/ca.crt`, `../ca.crt` or `kafka$i.jks` may be anywhere below the parent folder.
            [name] => {
                self.names_below.entry(parent.to_owned()).or_default().insert((*name).to_owned());
            }
            known_components => {
                let suffix = known_components.join("/");
                let set = if suffix.has_hole() { &mut self.suffix_patterns } else { &mut self.suffixes };
                set.insert(suffix);
            }
        }
    }

    /// Returns `true` if a script may create `file`.
    pub fn may_create(&self, file: &str) -> bool {
        let mut suffixes =
            file.match_indices('/').map(|(i, _)| file.get(i + 1..).unwrap_or("")).chain([file]);
        self.paths.contains(file)
            || suffixes.any(|suffix| self.suffixes.contains(suffix))
            || self.suffix_patterns.iter().any(|pattern| matches_suffix(pattern, file))
            || self.has_name_in_ancestor(file)
    }

    /// Returns `true` if `names_below` has the name of `file` for one of the folders that contain the file.
    fn has_name_in_ancestor(&self, file: &str) -> bool {
        let name = path::file_name(file);
        let patterns = path::upwards(path::parent(file)).filter_map(|folder| self.names_below.get(folder));
        patterns.flatten().any(|pattern| matches_name(pattern, name))
    }
}

/// Returns `true` if the last components of `file` match those of `pattern`, which may have holes.
fn matches_suffix(pattern: &str, file: &str) -> bool {
    let mut components = file.rsplit('/');
    pattern.rsplit('/').all(|part| components.next().is_some_and(|name| matches_name(part, name)))
}

/// Returns `true` if `name` matches `pattern`. Only the text before the first hole and after the last hole is compared, and with
/// fewer than [`MIN_KNOWN_BYTES`] of it, the pattern matches nothing.
fn matches_name(pattern: &str, name: &str) -> bool {
    let Some((start, rest)) = pattern.split_once(HOLE) else { return pattern == name };
    let end = rest.rsplit(HOLE).next().unwrap_or("");
    let known_length = start.len() + end.len();
    known_length >= MIN_KNOWN_BYTES
        && name.len() > known_length
        && name.starts_with(start)
        && name.ends_with(end)
}

/// The files and folders that one script writes.
#[derive(Default)]
struct ScriptWrites {
    /// The paths as they are written. Unknown parts are holes.
    files: Vec<String>,
    /// The last component of each folder that the script enters or creates.
    folders: Vec<String>,
}

impl ScriptWrites {
    fn add_command(&mut self, command: &Command) {
        self.files.extend(command.writes.iter().map(|file| file.as_str().to_owned()));
        let arguments = || command.texts().skip(1);
        let operands = || arguments().filter(|word| !word.starts_with('-'));
        match command.program() {
            "cd" | "pushd" | "mkdir" => {
                self.folders.extend(operands().map(|folder| last_component(folder).to_owned()))
            }
            "touch" | "tee" => self.files.extend(operands().map(str::to_owned)),
            "cp" | "mv" | "install" | "ln" => self.add_copy(&Vec::from_iter(operands())),
            "docker" | "podman" if arguments().next() == Some("cp") => {
                self.add_copy(&Vec::from_iter(operands().skip(1)));
            }
            "wget" => self.add_download(
                &Vec::from_iter(arguments()),
                &["-O", "--output-document"],
                &["-P", "--directory-prefix"],
            ),
            "curl" => self.add_download(&Vec::from_iter(arguments()), &["-o", "--output"], &["--output-dir"]),
            "openssl" | "keytool" | "mkcert" | "step" | "ssh-keygen" => {
                for (option, value) in arguments().zip(arguments().skip(1)) {
                    if KEY_FILE_OPTIONS.contains(&option) {
                        self.files.push(value.to_owned());
                    }
                }
            }
            _ => {}
        }
    }

    /// Adds the result of copying. The last of the `paths` may be a file or a folder, so both readings are recorded.
    fn add_copy(&mut self, paths: &[&str]) {
        let Some((target, sources)) = paths.split_last() else { return };
        self.files.push((*target).to_owned());
        self.files.extend(sources.iter().map(|source| path_in(target, last_component(source))));
    }

    /// Adds a downloaded file. Its name is the value of one of the `file_options`, or else the last component of the URL.
    fn add_download(&mut self, arguments: &[&str], file_options: &[&str], folder_options: &[&str]) {
        let folder = option_value(arguments, folder_options).unwrap_or("");
        if let Some(file) = option_value(arguments, file_options) {
            self.files.push(path_in(folder, file));
            return;
        }
        for url in arguments.iter().filter(|word| word.contains("://")) {
            let without_query = url.split(['?', '#']).next().unwrap_or("");
            self.files.push(path_in(folder, path::file_name(without_query)));
        }
    }
}

/// Returns the first value of one of the `options`, which may be in the same word or in the next.
fn option_value<'w>(arguments: &[&'w str], options: &[&str]) -> Option<&'w str> {
    for (i, word) in arguments.iter().enumerate() {
        let next = arguments.get(i + 1).copied();
        for option in options {
            let value = match word.strip_prefix(option) {
                Some(rest) => {
                    let attached = rest.strip_prefix('=').unwrap_or(rest);
                    if attached.is_empty() { next } else { Some(attached) }
                }
                None if is_group_ending_with(word, option) => next,
                None => None,
            };
            if value.is_some() {
                return value;
            }
        }
    }
    None
}

/// Returns `true` if `word` is a group of short options that ends with `option`, such as `-sSLo` for `-o`.
fn is_group_ending_with(word: &str, option: &str) -> bool {
    let Some(letter) = option.strip_prefix('-').filter(|letter| letter.len() == 1) else { return false };
    word.starts_with('-') && !word.starts_with("--") && word.ends_with(letter)
}

/// Returns `conf` for `app/conf` and for `app/conf/`.
fn last_component(path: &str) -> &str {
    path::file_name(path.trim_end_matches('/'))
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
            assert_eq!(created.may_create(file), creates, "{script} {created:?}");
        }
    }
}
