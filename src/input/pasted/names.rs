//! Gives each piece the path at which loading expects it.

use super::caption::FILE;
use super::lines::filled;
use super::piece::{PastedPiece, PieceKind};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;

/// One for each piece, all different.
pub(super) fn give(pieces: &[&PastedPiece<'_>]) -> Vec<String> {
    let is_tree = is_one_tree(pieces);
    let choices = Vec::from_iter(pieces.iter().map(|piece| choices(piece, is_tree)));
    let (mut names, mut counts) = (Vec::new(), HashMap::<_, usize>::default());
    for (piece, own) in pieces.iter().zip(&choices) {
        let number = *counts.entry(usual_name(piece)).and_modify(|count| *count += 1).or_insert(1);
        let rivals = Vec::from_iter(choices.iter().filter(|other| other[0] == own[0]).map(|other| &other[1]));
        let unique = match rivals.len() {
            1 => Some(&own[0]),
            count => (HashSet::from_iter(rivals).len() == count).then_some(&own[1]),
        };
        let numbered = match path::file_name(&own[0]) {
            // Manifests are applied together.
            "kafka.yaml" => format!("kafka-{number}.yaml"),
            name if piece.is_meta() => format!("data-{number}/{name}"),
            name => format!("file-{number}/{name}"),
        };
        names.push(unique.cloned().unwrap_or(numbered));
    }

    let mut taken = HashSet::default();
    let mounts = mounts(pieces, &names);
    let mut placed = Vec::new();
    for (at, (piece, name)) in pieces.iter().zip(&names).enumerate() {
        let used = mounted(name, &mounts).or_else(|| beside_user(piece, pieces, &names).filter(|_| !is_tree));
        let spare = format!("piece-{}/{name}", at + 1);
        let free = used.into_iter().chain([name.clone()]).find(|name| taken.insert(name.clone()));
        placed.push(free.unwrap_or(spare));
    }
    placed
}

pub(super) fn usual_name(piece: &PastedPiece<'_>) -> &'static str {
    match piece.kind {
        PieceKind::Properties if piece.is_meta() => "meta.properties",
        PieceKind::Properties if piece.is_client() => "client.properties",
        PieceKind::Properties => "server.properties",
        PieceKind::Compose => "compose.yml",
        PieceKind::Yaml if piece.lines.iter().any(|line| line.key() == "spring") => "application.yaml",
        PieceKind::Yaml if piece.lines.iter().any(|line| line.key() == "apiVersion") => "kafka.yaml",
        PieceKind::Yaml => "values.yaml",
        PieceKind::Variables => ".env",
        PieceKind::Unit => "kafka.service",
        PieceKind::Script => "commands.sh",
        PieceKind::Log => "kafka.log",
    }
}

/// Does the text give each file its own path below one folder?
fn is_one_tree(pieces: &[&PastedPiece<'_>]) -> bool {
    let mut seen = HashSet::default();
    pieces.iter().all(|piece| match (piece.file, &piece.host) {
        (Some(file), host) => {
            !file.starts_with(['/', '~', '$'])
                && host.iter().all(|host| file.contains(host))
                && seen.insert(file)
        }
        (None, host) => piece.kind == PieceKind::Script && host.is_none(),
    })
}

/// Its name on its host, without and with its folders.
fn choices(piece: &PastedPiece<'_>, is_tree: bool) -> [String; 2] {
    // The prose may name the file that it has just shown, or the next one.
    let file = piece.file.filter(|file| file.ends_with("meta.properties") == piece.is_meta());
    let parts = file.unwrap_or(usual_name(piece)).split(['/', '\\']);
    let parts =
        Vec::from_iter(parts.filter(|part| part.contains(char::is_alphanumeric) && !part.starts_with('$')));

    if is_tree && !parts.is_empty() {
        return [parts.join("/"), parts.join("/")];
    }

    let host = piece.host.as_deref().filter(|host| host.contains(char::is_alphanumeric)).unwrap_or_default();
    let name = parts.last().copied().unwrap_or(usual_name(piece));
    let top = if parts.contains(&host) { "" } else { host };
    [path::child(host, name), path::child(top, &parts.join("/"))]
}

/// The files that compose files refer to, by their names.
fn mounts<'t>(pieces: &[&PastedPiece<'t>], names: &[String]) -> HashMap<&'t str, HashSet<String>> {
    let mut mounts: HashMap<_, HashSet<_>> = HashMap::default();
    for (piece, name) in pieces.iter().zip(names).filter(|(piece, _)| piece.kind == PieceKind::Compose) {
        let files = filled(&piece.lines).filter_map(|line| FILE.group(line.text));
        for file in files.filter(|file| !file.starts_with(['/', '$', '~']) && !file.contains("..")) {
            mounts.entry(path::file_name(file)).or_default().insert(path::join(path::parent(name), file));
        }
    }
    mounts
}

fn mounted(name: &str, mounts: &HashMap<&str, HashSet<String>>) -> Option<String> {
    let (all, folder) = (mounts.get(path::file_name(name))?, path::parent(name));
    super::caption::only(all.iter().filter(|mount| mount.contains(folder))).cloned()
}

/// Variables go beside their compose file, and `meta.properties` beside the file of its node.
fn beside_user(piece: &PastedPiece<'_>, pieces: &[&PastedPiece<'_>], names: &[String]) -> Option<String> {
    let all = || pieces.iter().zip(names);
    let (_, user) = match piece.kind {
        PieceKind::Variables => {
            let projects = Vec::from_iter(all().filter(|(other, _)| other.kind == PieceKind::Compose));
            let earlier =
                pieces.iter().filter(|other| other.kind == piece.kind && other.bounds() < piece.bounds());
            let on_host = projects.iter().find(|(other, _)| other.host.is_some() && other.host == piece.host);
            *on_host.or(projects.get(earlier.count()))?
        }
        _ if piece.is_meta() && piece.host.is_none() => {
            all().find(|(other, _)| other.is_server() && other.ids() == piece.ids())?
        }
        _ => return None,
    };
    Some(path::child(path::parent(user), usual_name(piece)))
}
