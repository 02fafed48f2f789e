//! Advice is written for the program. Where it names an option or a command, the page says what to do instead.

use crate::output::html::prose;

const INSTALL: &str = "install the kraftlint program for that";
const SETTINGS: &str = "add a kraftlint.toml, which has a setting of that name";
const VARIABLES: &str = "add a .env beside the compose file, or write the value in place of the variable";
const FIX: &str = "use \"Show the fix\" below a finding";

/// `--config` is left out, because in advice it is an option of Kafka's tools.
const OPTIONS: &[(&str, &[&str])] = &[
    (INSTALL, &["--render", "--state", "--since", "--before", "--format", "--show-files", "--add-ignore"]),
    (SETTINGS, &["--deployment", "--one-cluster", "--strict", "--select", "--ignore", "--require-reason"]),
    (VARIABLES, &["--env", "--env-file"]),
    (FIX, &["--fix", "--unsafe-fixes", "--diff"]),
    ("remove the file, or set `exclude` in a kraftlint.toml", &["--exclude"]),
    ("pick the release in the menu at the top", &["--kafka-version"]),
];

const PHRASES: &[(&str, &str)] = &[
    ("as PATH", "drop that folder alone"),
    ("to the command line", "rename the file and its folders to look like those of the other nodes"),
];

/// What to do instead, and for which options.
#[derive(Default)]
pub(super) struct Lacking(Vec<(&'static str, Vec<String>)>);

impl Lacking {
    pub(super) fn find_options(&mut self, sentences: &str) {
        let words = sentences.split(|sign: char| !sign.is_alphanumeric() && sign != '-');
        for word in words.filter(|word| word.starts_with("--")) {
            if let Some((instead, _)) = OPTIONS.iter().find(|(_, options)| options.contains(&word)) {
                self.add(format!("`{word}`"), instead);
            }
        }
        for (_, instead) in PHRASES.iter().filter(|(phrase, _)| sentences.contains(phrase)) {
            self.add("command line".to_owned(), instead);
        }
    }

    /// The options of other programs do not count.
    pub(super) fn find_in_code(&mut self, code: &str) {
        match code.split_whitespace().take(3).collect::<Vec<_>>().as_slice() {
            ["kraftlint", "explain", rule] if rule.starts_with("KL") => {}
            ["kraftlint", command, ..] if command.bytes().all(|byte| byte.is_ascii_lowercase()) => {
                self.add(format!("`kraftlint {command}`"), INSTALL);
            }
            [first, ..] if *first == "kraftlint" || first.starts_with("--") => self.find_options(code),
            _ => {}
        }
    }

    fn add(&mut self, name: String, instead: &'static str) {
        match self.0.iter_mut().find(|(known, _)| *known == instead) {
            Some((_, names)) if names.contains(&name) => {}
            Some((_, names)) => names.push(name),
            None => self.0.push((instead, vec![name])),
        }
    }

    /// As HTML; empty if nothing is lacking.
    pub(super) fn note(&self) -> String {
        let mut html = String::new();
        for (instead, names) in &self.0 {
            let sentence = format!("This page has no {}: {instead}.", names.join(" or "));
            html += &format!("<p class=\"note\">{}</p>", prose(&sentence));
        }
        html
    }
}
