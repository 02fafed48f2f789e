//! A server's file that a script writes with one here-document, and continues with others.

use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::HereDocument;

/// A text with the settings of a server.
pub(super) struct SettingsPiece {
    pub(super) document: HereDocument,
    pub(super) parsed: Properties,
    /// It is not a template that may give further keys.
    pub(super) has_all_keys: bool,
}

/// The first piece of each file, with the settings that others add to it.
pub(super) fn by_file(pieces: Vec<SettingsPiece>) -> Vec<(SettingsPiece, Vec<Properties>)> {
    // A function that appends may be defined above the one that starts the file.
    let mut starts = HashMap::default();
    for (at, piece) in pieces.iter().enumerate().filter(|(_, piece)| !piece.document.is_appended) {
        starts.entry(target(piece)).or_insert((at, has_id(piece)));
    }

    let mut firsts = Vec::new();
    let mut added: HashMap<usize, Vec<Properties>> = HashMap::default();
    for (at, piece) in pieces.into_iter().enumerate() {
        match starts.get(&target(&piece)) {
            // A second id shows that the variable now has the path of another node's file.
            Some(&(start, is_numbered)) if piece.document.is_appended && !(is_numbered && has_id(&piece)) => {
                added.entry(start).or_default().push(piece.parsed);
            }
            _ => {
                starts.insert(target(&piece), (at, has_id(&piece)));
                firsts.push((at, piece));
            }
        }
    }
    firsts.into_iter().map(|(at, piece)| (piece, added.remove(&at).unwrap_or_default())).collect()
}

/// Gives the node the `added` settings. Several pieces may be alternatives, so their values are unknown.
pub(super) fn append(node: &mut Node, added: &[Properties]) {
    let Some(first) = added.first().and_then(|piece| piece.properties.first()) else { return };
    let value =
        |text: &Text| if added.len() == 1 { placeholder::unknown(text) } else { Text::hole(text.span()) };

    // The script replaces a key on purpose, so that is not a duplicate.
    let pieces = Vec::from_iter(added.iter().map(|piece| standalone::settings(piece, value)));
    let mut all = Vec::from_iter(node.settings.iter().chain(pieces.iter().flat_map(KafkaSettings::iter)));
    let mut keys = HashSet::default();
    all.reverse();
    all.retain(|setting| keys.insert(setting.key()));

    let settings = all.into_iter().rev().cloned().collect();
    node.replace_settings(settings);
    node.incomplete.get_or_insert_with(|| {
        InputGap::new(first.key.span(), GapCause::StartScript, "the script may add these lines to its file")
    });
}

fn has_id(piece: &SettingsPiece) -> bool {
    piece.parsed.properties.iter().any(|line| matches!(line.key.as_str(), "node.id" | "broker.id"))
}

/// The words of its command that say where it goes: the path, and perhaps a host.
fn target(piece: &SettingsPiece) -> Vec<String> {
    const OF_ANY_FILE: [&str; 6] = ["", "cat", "tee", "-a", "sudo", "/dev/null"];
    let command = piece.document.command.replace(['"', '\'', '{', '}'], "");
    let (before, marked) = command.split_once("<<").unwrap_or_default();

    let is_between = |sign: char| sign.is_whitespace() || matches!(sign, '>' | '|');
    let after = marked.trim_start_matches(['-', ' ']).split(is_between).skip(1);
    let words = before.split(is_between).chain(after);
    words.filter(|word| !OF_ANY_FILE.contains(word)).map(str::to_owned).collect()
}
