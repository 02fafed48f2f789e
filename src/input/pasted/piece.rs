//! A part of a text that becomes one file.

use std::collections::BTreeMap;

use super::caption::{Caption, PrintedExtent};
use super::lines::{PastedLine, dedent, filled};
use super::pattern::LazyPattern;
use super::shape::LineShape;
use super::yaml;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::uncertainty::partial_input::{FileCoverage, PartialFile};

static VARIABLE: LazyPattern =
    LazyPattern::new(r#"\bKAFKA_(?:CFG_)?([A-Z_]+)["']?\s*[:=]\s*["']?([^\s"']+)"#);
static SHORTENED: LazyPattern = LazyPattern::new(r#"(?:\.\.\.|…)["']?$|,\s*(?:\.\.\.|…)"#);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum PieceKind {
    Properties,
    Compose,
    /// Any other YAML.
    Yaml,
    Variables,
    Unit,
    Script,
    Log,
}

impl PieceKind {
    pub(super) fn fits(self, file: &str) -> bool {
        matches!(
            (self, file.rsplit('.').next().unwrap_or_default()),
            (PieceKind::Properties, "properties")
                | (PieceKind::Compose | PieceKind::Yaml, "yml" | "yaml")
                | (PieceKind::Variables, "env")
                | (PieceKind::Unit, "service")
                | (PieceKind::Script, "sh")
        )
    }
}

#[derive(Debug, Clone)]
pub(super) struct PastedPiece<'t> {
    pub(super) kind: PieceKind,
    pub(super) lines: Vec<PastedLine<'t>>,
    /// The lines of another piece that count for this one too.
    pub(super) borrowed: Vec<PastedLine<'t>>,
    /// The keys and values that it keeps from Kafka's sample file.
    pub(super) from_sample: Vec<(&'static str, &'static str)>,
    /// Dots stand for lines that are not shown.
    pub(super) has_gaps: bool,
    /// See [`yaml::level`].
    pub(super) level: usize,
    pub(super) host: Option<String>,
    pub(super) file: Option<&'t str>,
    /// It has a fence or a command around it, or is shortened. A plain file has none of that.
    pub(super) is_framed: bool,
    pub(super) is_printed: bool,
    /// It is typed into one of Kafka's samples.
    pub(super) is_for_sample: bool,
    /// A program fills in its variables.
    pub(super) is_template: bool,
    pub(super) caveat: PartialFile,
    /// A first look at its values, by key. A compose file has them for each node.
    pub(super) settings: BTreeMap<String, Vec<&'t str>>,
    /// Why it is not checked.
    pub(super) left_out: Option<String>,
}

impl<'t> PastedPiece<'t> {
    /// `None` if it has nothing to do with Kafka.
    pub(super) fn new(
        kind: PieceKind,
        lines: &[PastedLine<'t>],
        caption: Caption<'t>,
        is_fenced: bool,
    ) -> Option<PastedPiece<'t>> {
        let is_shortened =
            |line: &PastedLine<'_>| line.shape == LineShape::Ellipsis || SHORTENED.is_match(line.value());
        let (elided, mut lines): (Vec<_>, Vec<_>) = lines.iter().partition(|line| is_shortened(line));
        let is_excerpt = !elided.is_empty() || caption.printed == Some(PrintedExtent::Part);
        // A comment in a file may start with dots, and YAML may end with them.
        let is_gap = |line: &PastedLine<'_>| {
            let is_comment = line.text.contains('#') && line.text.contains(char::is_alphanumeric);
            line.shape == LineShape::Ellipsis
                && !is_comment
                && (kind != PieceKind::Yaml || line.text != "...")
        };
        let is_framed = is_fenced
            || elided.iter().any(is_gap)
            || filled(&lines).any(|line| line.has_margin || line.closes_fence);

        let level = if kind == PieceKind::Yaml { yaml::level(&lines) } else { None };
        if level == Some(1) {
            yaml::keep_services(&mut lines);
        }
        if kind == PieceKind::Yaml && is_excerpt {
            yaml::remove_empty_keys(&mut lines);
        }
        let extent = match level {
            _ if is_excerpt => FileCoverage::Excerpt,
            None | Some(0) => FileCoverage::Whole,
            Some(1) => FileCoverage::Services,
            Some(_) => FileCoverage::Excerpt,
        };

        let mut piece = PastedPiece {
            kind: if level.is_some() { PieceKind::Compose } else { kind },
            lines: dedent(&lines),
            borrowed: Vec::new(),
            from_sample: Vec::new(),
            has_gaps: !elided.is_empty(),
            level: level.unwrap_or(0),
            file: caption.files.into_iter().find(|file| kind.fits(file)),
            host: caption.host,
            is_framed,
            is_printed: caption.printed.is_some(),
            is_for_sample: caption.opens_sample,
            is_template: caption.is_template,
            caveat: PartialFile { extent, ..PartialFile::default() },
            settings: BTreeMap::new(),
            left_out: None,
        };
        piece.note_settings(&lines);
        piece.is_about_kafka().then_some(piece)
    }

    /// A compose file that only gives these variables to a container.
    pub(super) fn container(&self) -> PastedPiece<'t> {
        let lines =
            Vec::from_iter(filled(&self.lines).take(1).map(|first| PastedLine { text: "", ..*first }));
        let caveat = PartialFile { extent: FileCoverage::Excerpt, ..PartialFile::default() };
        PastedPiece {
            kind: PieceKind::Compose,
            level: yaml::ONLY_VARIABLES,
            lines,
            caveat,
            file: None,
            ..self.clone()
        }
    }

    pub(super) fn note_settings(&mut self, lines: &[PastedLine<'t>]) {
        for line in filled(lines) {
            if line.shape == LineShape::Setting || self.kind == PieceKind::Properties && line.shape.has_key()
            {
                self.settings.entry(line.key().to_owned()).or_default().push(line.value());
                continue;
            }
            for (_, [name, value]) in VARIABLE.captures_iter(line.text).map(|found| found.extract()) {
                self.settings.entry(name.to_lowercase().replace('_', ".")).or_default().push(value);
            }
        }
    }

    /// Takes the lines of a later `change` in place of its own.
    pub(super) fn apply(&mut self, change: &PastedPiece<'t>) {
        let settings = self.lines.chunk_by(|above, _| above.is_continued());
        let kept = settings.filter(|lines| lines.first().is_none_or(|first| !change.has(first.key())));
        self.lines = kept.flatten().copied().collect();
        self.borrowed.retain(|line| !change.has(line.key()));
        self.borrowed.extend(&change.lines);
        self.settings.extend(change.settings.clone());

        let (own, later) = (places(&[self.bounds()]), places(&[change.bounds()]));
        let guess = format!("kraftlint assumes that the node in {own} is changed by {later}.");
        self.caveat.guesses.push(Doubt::assumed(DoubtedClaim::NodeGetsFiles, guess));
    }

    fn is_about_kafka(&self) -> bool {
        static IN_YAML: LazyPattern = LazyPattern::new(
            r"^\s*(?:apiVersion|bootstrap.?[sS]ervers|listeners|kraft|extraConfig|overrideConfiguration):|\bKAFKA_|process\.roles",
        );
        static IN_SCRIPT: LazyPattern = LazyPattern::new(
            r"kafka-(?:storage|server-start)|max\.|-e\s+.?KAFKA_|--env|^\s*node\.id|/.*kafka(?:-native)?:|ufw|firewall|^helm\s",
        );
        let is_known =
            |key: &String| ConfigScope::ALL.into_iter().any(|scope| catalog::known_in(scope, key) != 0);
        let mut lines = filled(&self.lines);

        match self.kind {
            PieceKind::Properties => {
                self.is_client() || self.has("cluster.id") || self.settings.keys().any(is_known)
            }
            PieceKind::Compose | PieceKind::Unit => {
                lines.any(|line| line.text.to_lowercase().contains("kafka"))
            }
            PieceKind::Yaml => lines.any(|line| IN_YAML.is_match(line.text)),
            PieceKind::Script => {
                lines.any(|line| line.shape != LineShape::Variable && IN_SCRIPT.is_match(line.text))
            }
            PieceKind::Variables => lines.any(|line| !line.key().contains(char::is_lowercase)),
            PieceKind::Log => lines.next().is_some(),
        }
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.settings.contains_key(key)
    }

    /// Has it the value that the `other` gives this key?
    pub(super) fn agrees_on(&self, key: &str, other: &PastedPiece<'_>) -> bool {
        other.values(&[key]).last().is_some_and(|value| self.values(&[key]).contains(value))
    }

    /// Those of the first of these keys that it has.
    pub(super) fn values(&self, keys: &[&str]) -> &[&'t str] {
        keys.iter().find_map(|key| self.settings.get(*key)).map_or(&[], Vec::as_slice)
    }

    pub(super) fn ids(&self) -> &[&'t str] {
        self.values(&["node.id", "broker.id"])
    }

    /// Its voters, bootstrap controllers or ZooKeeper servers.
    pub(super) fn quorum(&self) -> Option<&'t str> {
        let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"];
        self.values(&keys).last().copied()
    }

    pub(super) fn is_meta(&self) -> bool {
        self.has("cluster.id")
            && (self.has("version") || self.file.is_some_and(|file| file.ends_with("meta.properties")))
    }

    /// The file of a topic counts too.
    pub(super) fn is_client(&self) -> bool {
        let is_of_client = |key: &String| {
            key.contains("bootstrap")
                || key.starts_with("spring.")
                || ["max.request.size", "max.message.bytes", "security.protocol", "group.id", "acks"]
                    .contains(&key.as_str())
        };
        self.kind == PieceKind::Properties
            && self.ids().is_empty()
            && self.quorum().is_none()
            && self.settings.keys().any(is_of_client)
    }

    /// Is it from the file of a server?
    pub(super) fn is_server(&self) -> bool {
        self.kind == PieceKind::Properties && !self.is_meta() && !self.is_client()
    }

    /// Is it checked, and does it have enough to make a node?
    pub(super) fn is_node(&self) -> bool {
        let is_enough = !self.ids().is_empty() || self.has("process.roles") && self.quorum().is_some();
        is_enough
            && self.left_out.is_none()
            && !self.is_meta()
            && !matches!(self.kind, PieceKind::Log | PieceKind::Variables)
    }

    pub(super) fn is_excerpt(&self) -> bool {
        self.caveat.extent == FileCoverage::Excerpt
    }

    /// Is it an excerpt that the author has chosen? What grep prints is the state of a real file.
    pub(super) fn is_picked_by_hand(&self) -> bool {
        self.is_excerpt() && !self.is_printed
    }

    /// Its first and its last line.
    pub(super) fn bounds(&self) -> (usize, usize) {
        let mut numbers = filled(&self.lines).map(|line| line.number);
        let first = numbers.next().unwrap_or(0);
        (first, numbers.max().unwrap_or(first))
    }
}

/// `line 4`, or `lines 4-15, 19-30`.
pub(super) fn places(bounds: &[(usize, usize)]) -> String {
    const MOST_NAMED: usize = 8;
    let mut ranges = Vec::new();
    for (first, last) in bounds.iter().take(MOST_NAMED) {
        ranges.push(if first == last { first.to_string() } else { format!("{first}-{last}") });
    }

    let ranges = ranges.join(", ");
    let lines = if ranges.contains(['-', ',']) { "lines" } else { "line" };
    format!("{lines} {ranges}{}", if bounds.len() > MOST_NAMED { ", ..." } else { "" })
}
