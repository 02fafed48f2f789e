//! Names for texts that are pasted one after the other, as in the playground.

use super::caption::NamedHosts;
use super::piece::PieceKind;
use super::shape::LineShape;
use super::{assemble, blocks, is_one_file, lines, names, read_lines, readable};
use crate::config;
use kraftlint_checks::logs::faults_in;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{FileContent, Role, path, role_of, role_of_text};

const VARIABLES: &str = ".env";

/// Fills in the empty `names` of `texts`. A text that only has comments gets none.
pub(crate) fn name_all(names: &mut [String], texts: &[&[u8]]) {
    let unnamed = names.iter().zip(texts).enumerate().filter(|(_, (name, _))| name.is_empty());
    let usual = unnamed.filter_map(|(at, (_, text))| Some((at, usual_name(text)?)));
    // Variables go beside a compose file, which may have been pasted after them.
    let (variables, others): (Vec<_>, Vec<_>) = usual.partition(|(_, usual)| *usual == VARIABLES);

    for (at, usual) in others.into_iter().chain(variables) {
        let free = free_name(usual, names);
        if let Some(name) = names.get_mut(at) {
            *name = free;
        }
    }
}

fn usual_name(bytes: &[u8]) -> Option<&'static str> {
    let content = FileContent::decode(bytes);
    let text = readable(&content);
    let lines = read_lines(text);
    let first = lines::filled(&lines).next()?.text.trim();
    let pieces = assemble(blocks::find(&NamedHosts::new(text), &lines).pieces);

    Some(match (pieces.first(), role_of_text(text.as_bytes())) {
        (_, Some(Role::Script)) => "commands.sh",
        _ if is_for_kraftlint(first) => config::NAME,
        _ if lines::filled(&lines).all(|line| line.shape == LineShape::Variable) => VARIABLES,
        (Some(_), _) if pieces.iter().all(|piece| piece.kind == PieceKind::Log) => "kafka.log",
        (Some(piece), _) if is_one_file(text, &lines, &pieces) => names::usual_name(piece),
        (None, Some(Role::Properties)) => "server.properties",
        (None, _) if faults_in(text, &Report::default()).is_some() => "kafka.log",
        (None, role) if role.is_some() || first == "---" || first.starts_with("- ") => "kafka.yaml",
        _ => "text.txt",
    })
}

fn is_for_kraftlint(line: &str) -> bool {
    match line.split_once('=') {
        Some((key, _)) => config::is_top_level(key.trim()),
        None => line.starts_with("[[") && line.ends_with("]]") || config::of_text(config::NAME, line).is_ok(),
    }
}

fn free_name(usual: &str, names: &[String]) -> String {
    let is_new = |stem: &String| names.iter().all(|name| name.split(['/', '.']).next() != Some(stem));
    let stem = (1..=names.len()).map(|number| format!("pasted-{number}")).find(is_new).unwrap_or_default();

    let wanted = match usual {
        // As on a host of its own.
        "compose.yml" | "meta.properties" => vec![path::child(&stem, usual)],
        config::NAME => vec![usual.to_owned()],
        VARIABLES => {
            let projects =
                names.iter().filter(|name| role_of(name) == Some(Role::Yaml) && name.contains("compose"));
            projects.map(|name| path::child(path::parent(name), usual)).collect()
        }
        _ => Vec::new(),
    };
    let ending = usual.rsplit('.').next().unwrap_or_default();
    wanted.into_iter().find(|name| !names.contains(name)).unwrap_or_else(|| format!("{stem}.{ending}"))
}
