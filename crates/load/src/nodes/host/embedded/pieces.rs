//! Joins the here-documents that write one server property file: the first creates it, and the others append to it.

use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::HereDocument;

/// An embedded text with server settings.
pub(super) struct SettingsPiece {
    pub(super) document: HereDocument,
    pub(super) parsed: Properties,
    /// `false` for a template that may expand to further keys.
    pub(super) has_all_keys: bool,
}

impl SettingsPiece {
    fn sets_node_id(&self) -> bool {
        self.parsed.properties.iter().any(|line| matches!(line.key.as_str(), "node.id" | "broker.id"))
    }
}

/// The pieces that are written to the same file.
pub(super) struct JoinedPieces {
    pub(super) first: SettingsPiece,
    pub(super) appended: Vec<Properties>,
}

/// The piece that begins a file.
#[derive(Clone, Copy)]
struct FileStart {
    index: usize,
    sets_node_id: bool,
}

/// Groups `pieces` by the file that they are written to.
pub(super) fn group_by_file(pieces: Vec<SettingsPiece>) -> Vec<JoinedPieces> {
    // A function that appends to a file may be defined above the function that creates the file.
    let mut starts = HashMap::default();
    for (index, piece) in pieces.iter().enumerate().filter(|(_, piece)| !piece.document.is_appended) {
        let start = FileStart { index, sets_node_id: piece.sets_node_id() };
        starts.entry(destination(&piece.document.command)).or_insert(start);
    }

    let mut first_pieces = Vec::new();
    let mut appended: HashMap<usize, Vec<Properties>> = HashMap::default();
    for (index, piece) in pieces.into_iter().enumerate() {
        let destination = destination(&piece.document.command);
        match starts.get(&destination) {
            // A second node id shows that a variable, as in `>> $CONFIG`, now holds the path of another node's file.
            Some(start) if piece.document.is_appended && !(start.sets_node_id && piece.sets_node_id()) => {
                appended.entry(start.index).or_default().push(piece.parsed);
            }
            _ => {
                starts.insert(destination, FileStart { index, sets_node_id: piece.sets_node_id() });
                first_pieces.push((index, piece));
            }
        }
    }

    first_pieces
        .into_iter()
        .map(|(index, first)| JoinedPieces { first, appended: appended.remove(&index).unwrap_or_default() })
        .collect()
}

/// Adds the `appended` settings to `node`, and marks the node as incomplete.
///
/// Several appended pieces may be alternatives, such as the branches of an `if`, so their values are then unknown.
pub(super) fn append(node: &mut Node, appended: &[Properties]) {
    let Some(first) = appended.first().and_then(|piece| piece.properties.first()) else { return };
    let value = |text: &Text| {
        if appended.len() == 1 { placeholder::replace_with_holes(text) } else { Text::hole(text.span()) }
    };
    let pieces = Vec::from_iter(appended.iter().map(|piece| standalone::to_settings(piece, value)));

    // Keep only the last setting of each key. The script overrides it on purpose, so it must not be reported as a duplicate.
    let mut merged = Vec::from_iter(node.settings.iter().chain(pieces.iter().flat_map(KafkaSettings::iter)));
    let mut keys = HashSet::default();
    merged.reverse();
    merged.retain(|setting| keys.insert(setting.key()));

    let settings = merged.into_iter().rev().cloned().collect();
    node.replace_settings(settings);
    node.settings_gap.get_or_insert_with(|| {
        InputGap::new(first.key.span(), GapCause::StartScript, "the script may add these lines to its file")
    });
}

/// Returns the words of a here-document's `command` that identify its file: the path, and perhaps a host.
fn destination(command: &str) -> Vec<String> {
    const GENERIC_WORDS: [&str; 6] = ["", "cat", "tee", "-a", "sudo", "/dev/null"];
    let command = command.replace(['"', '\'', '{', '}'], "");
    let (before_operator, after_operator) = command.split_once("<<").unwrap_or_default();

    let is_separator = |c: char| c.is_whitespace() || matches!(c, '>' | '|');
    let after_delimiter = after_operator.trim_start_matches(['-', ' ']).split(is_separator).skip(1);
    let words = before_operator.split(is_separator).chain(after_delimiter);
    words.filter(|word| !GENERIC_WORDS.contains(word)).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::destination;

    #[test]
    fn destination_ignores_the_spelling_of_the_command() {
        assert_eq!(destination("cat > $CONFIG <<EOF"), ["$CONFIG"]);
        assert_eq!(destination("cat <<-'END' | sudo tee -a \"${CONFIG}\" > /dev/null"), ["$CONFIG"]);
    }
}
