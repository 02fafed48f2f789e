//! The script that `kraftlint state` prints.
//!
//! Each cluster has a here-document for `sh`. So the user's shell reads all of it before anything runs, does
//! not expand it, and stays open if it fails. An interactive zsh would not even accept the comments.

use std::collections::HashSet;
use std::io;

use super::text::{OutputAudience, plain, tamed};
use crate::invocation::{Invocation, SuggestedCommand};
use crate::names::ClusterNames;
use kraftlint_checks::report::Report;
use kraftlint_checks::save_state::{StateCommands, StateOutput, UserSuppliedValue};

const FOLDER: &str = "kafka-state";

/// The first line of the folder's `.gitignore`. A folder without it belongs to the user.
const MARK: &str = "# Saved for kraftlint. It may hold secrets.";

/// File systems limit the length of a name.
const LONGEST_NAME: usize = 80;

pub(crate) fn write(
    clusters: &[StateCommands],
    report: &Report,
    run: &Invocation,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let names = ClusterNames::new(report).for_options();
    let mut taken = HashSet::new();
    let mut blocks = Vec::new();
    for commands in clusters {
        let name = names.get(commands.cluster.as_str()).unwrap_or(&commands.cluster);
        let is_alone = clusters.len() == 1;
        let folder = if is_alone { FOLDER.to_owned() } else { folder_for(&commands.cluster, &mut taken) };
        let state = if is_alone { folder.clone() } else { format!("{name}={folder}") };

        let lines =
            [preamble(commands, name, &folder), make_folder(&folder), save(commands), closing(&state, run)];
        // Without a line break, no text can end a comment or the document.
        let lines = Vec::from_iter(lines.iter().flatten().map(|line| plain(line)));
        blocks.push(format!("sh <<'END'\n{}\nEND\n", lines.join("\n")));
    }
    tamed(OutputAudience::People, out, |out| out.write_all(blocks.join("\n").as_bytes()))
}

/// `kafka-state-prod-kafka` for the cluster `prod/kafka`.
fn folder_for(cluster: &str, taken: &mut HashSet<String>) -> String {
    let words = cluster.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut folder = Vec::from_iter([FOLDER].into_iter().chain(words)).join("-").to_ascii_lowercase();
    folder.truncate(LONGEST_NAME);

    if taken.contains(&folder) {
        folder = format!("{folder}_{}", taken.len() + 1);
    }
    taken.insert(folder.clone());
    folder
}

fn preamble(commands: &StateCommands, cluster: &str, folder: &str) -> Vec<String> {
    let preamble = &commands.preamble;
    let mut lines = vec![format!(
        "# Saves the state of the cluster \"{cluster}\" in {folder}. These commands change nothing in the cluster."
    )];
    lines.extend(preamble.notes.iter().map(|note| format!("# {note}")));

    if !preamble.blanks.is_empty() {
        lines.push("# First, set the values that are not in the files, with `export NAME=value`:".to_owned());
    }
    for UserSuppliedValue { variable, meaning } in &preamble.blanks {
        lines.push(format!(": \"${{{variable}:?export it with {meaning}}}\""));
    }
    lines
}

fn make_folder(folder: &str) -> Vec<String> {
    vec![
        format!("dir={folder} mark='{MARK}'"),
        r#"grep -qsx "$mark" $dir/.gitignore || mkdir -m 700 $dir ||"#.to_owned(),
        r#"  { echo "Nothing was saved. If $dir has other files, rename it." >&2; exit 1; }"#.to_owned(),
        r#"printf '%s\n*\n' "$mark" >$dir/.gitignore"#.to_owned(),
    ]
}

fn save(commands: &StateCommands) -> Vec<String> {
    // A command that reads standard input would swallow the rest of the script.
    let words = commands.entrance.iter().map(String::as_str).chain([r#""$@" </dev/null 2>&1"#]);
    let mut lines = vec![
        "run() {".to_owned(),
        format!("  {} ||", Vec::from_iter(words).join(" ")),
        r#"    echo "$1 failed; its error is saved in $dir." >&2"#.to_owned(),
        "}".to_owned(),
    ];

    let mut started = HashSet::new();
    for StateOutput { file, command } in &commands.outputs {
        let redirect = if started.insert(file) { ">" } else { ">>" };
        lines.push(format!("run {command} {redirect}$dir/{file}"));
    }
    lines
}

fn closing(state: &str, run: &Invocation) -> Vec<String> {
    let SuggestedCommand { line, lacks } = run.command(&["--state", state]);
    let lead = lacks.map_or("Next, run:".to_owned(), |what| format!("Next, with {what}, run:"));

    // Some versions of `echo` would change a backslash.
    vec!["cat <<'NEXT'".to_owned(), format!("{lead} {line}"), "NEXT".to_owned()]
}
