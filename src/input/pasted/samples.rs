//! A tutorial often shows only the lines to change in one of Kafka's sample files. The node then has the others from there.
//!
//! It only gets those that make it a node of its quorum. The rest differs between releases, and stays unknown.

use super::caption;
use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::piece::{PastedPiece, places};
use kraftlint_knowledge::image::samples;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_reading::sort::distinct;

static SAMPLE: LazyPattern =
    LazyPattern::new(r"\b(?:config|kraft)[/\\](server|broker|controller)\.properties");
static LISTENER: LazyPattern = LazyPattern::new(r"(\w+)://");

const ROLES: &str = "process.roles";
const NAMES: &str = "controller.listener.names";
const COMBINED: &str = "broker,controller";

/// The samples that a text names: `server`, `broker` or `controller`.
pub(super) struct NamedSamples<'t>(Vec<&'t str>);

impl<'t> NamedSamples<'t> {
    pub(super) fn named_in(lines: &[PastedLine<'t>]) -> NamedSamples<'t> {
        NamedSamples(distinct(lines.iter().flat_map(|line| SAMPLE.groups(line.text))))
    }

    /// The first node often keeps the sample's id. It takes a host or a file of its own to tell that from an illustration.
    pub(super) fn give_ids(&self, pieces: &mut [PastedPiece<'t>]) {
        let servers = pieces.iter().filter(|piece| piece.is_server() || piece.is_node());
        let captions = Vec::from_iter(servers.map(|piece| (piece.host.clone(), piece.file, piece.is_node())));

        for piece in pieces.iter_mut().filter(|piece| piece.ids().is_empty() && piece.quorum().is_some()) {
            let may_be_it = |(host, file, is_node): &&(Option<String>, Option<&str>, bool)| match &piece.host
            {
                Some(own) => host.as_ref().map_or(*is_node, |host| host == own),
                None => {
                    *file == piece.file
                        || file.is_none()
                        || !piece.file.is_some_and(|own| own.contains(char::is_numeric))
                }
            };
            if captions.iter().filter(may_be_it).count() == 1
                && let Some(id) = self.roles(piece).and_then(|roles| samples::sample_value(roles, "node.id"))
            {
                piece.settings.insert("node.id".to_owned(), vec![id]);
                piece.from_sample.push(("node.id", id));
            }
        }
    }

    /// Gives the nodes their roles and listeners, and names the guess.
    pub(super) fn complete(&self, pieces: &mut [PastedPiece<'t>]) {
        for piece in pieces.iter_mut().filter(|piece| piece.is_node()) {
            let Some(roles) = self.roles(piece) else { continue };
            for key in [ROLES, "listeners", NAMES] {
                if !piece.has(key) && can_keep(piece, key) {
                    piece.from_sample.extend(samples::sample_value(roles, key).map(|value| (key, value)));
                }
            }
            // What the text writes out is no guess, so each doubt is about one key.
            for (key, _) in &piece.from_sample {
                let guess = format!(
                    "kraftlint assumes that the node in {} has its other settings from Kafka's sample file.",
                    places(&[piece.bounds()])
                );
                piece
                    .caveat
                    .guesses
                    .push(Doubt::assumed(DoubtedClaim::NodeGetsFiles, guess).with_subject(Some(key)));
            }
        }
    }

    /// Those of the sample that the piece edits, if it edits one.
    fn roles(&self, piece: &PastedPiece<'_>) -> Option<&'static str> {
        let is_for_kraft = piece.quorum().is_some() && !piece.has("zookeeper.connect");
        let is_edit = piece.is_server() && piece.is_picked_by_hand() && !piece.has_gaps;
        if !is_for_kraft || !is_edit || self.0.is_empty() && !piece.is_for_sample {
            return None;
        }

        let own = piece.file.and_then(|file| file.strip_suffix(".properties")?.rsplit(['/', '\\']).next());
        let own = own.filter(|name| ["server", "broker", "controller"].contains(name));
        let written = piece.values(&[ROLES]).last().copied();
        Some(match written.or(own).or_else(|| caption::only(self.0.iter().copied()))? {
            "broker" => "broker",
            "controller" => "controller",
            _ => COMBINED,
        })
    }
}

/// Other names for its listeners show that the author has changed this key too.
fn can_keep(piece: &PastedPiece<'_>, key: &str) -> bool {
    let names = |key| piece.values(&[key]).iter().flat_map(|list| LISTENER.groups(list));
    match key {
        "listeners" => {
            let chosen =
                [NAMES, "inter.broker.listener.name"].into_iter().flat_map(|key| piece.values(&[key]));
            names("advertised.listeners")
                .chain(chosen.copied())
                .all(|name| ["PLAINTEXT", "CONTROLLER"].contains(&name))
        }
        _ => !piece.has("listeners") || names("listeners").any(|name| name == "CONTROLLER"),
    }
}
