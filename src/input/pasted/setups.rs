//! A document may offer several whole setups, each under its own heading. Nobody runs two of them at once.
//!
//! A setup is whole if it has a node for each voter. Two are steps instead if the second only corrects one line or adds nodes, if
//! they share one env file, or if the text is about a migration.

use super::caption::Caption;
use super::excerpts;
use super::lines::{PastedLine, filled};
use super::node::PieceIdentity;
use super::pattern::LazyPattern;
use super::piece::{PastedPiece, PieceKind};
use super::shape::LineShape;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;

static HEADING: LazyPattern = LazyPattern::new(r"^(?:#{1,6} +\S|={1,6} +\w|\*\*[^*]+\*\*:?\s*$)");
static UNDERLINE: LazyPattern = LazyPattern::new(r"^(?:={4,}|-{4,})\s*$");
static RUNS_KAFKA: LazyPattern =
    LazyPattern::new(r"(?:run|create)\s.*/(?:kafka(?:-native)?|confluent-local)(?::\S+)?$");
static PUBLISHED: LazyPattern = LazyPattern::new(r"(?:-p|--publish)[ =]*(\d+):");

/// A piece with nodes.
struct Member<'p, 't> {
    piece: &'p PastedPiece<'t>,
    node: PieceIdentity<'t>,
    /// The line of the heading above it.
    heading: usize,
}

/// The lines of each setup. Most texts have only one.
pub(super) fn divide<'l, 't>(
    lines: &'l [PastedLine<'t>],
    pieces: &[PastedPiece<'t>],
) -> Vec<&'l [PastedLine<'t>]> {
    let headings = headings(lines, pieces);
    let heading_above = |line| headings.get(..headings.partition_point(|own| *own < line))?.last().copied();

    let mut pieces = by_section(pieces, heading_above);
    excerpts::measure(&mut pieces);
    let mut members = Vec::new();
    for (at, piece) in pieces.iter().enumerate().filter(|(_, piece)| !piece.is_excerpt()) {
        let member = Member {
            piece,
            node: PieceIdentity::new(at, piece),
            heading: heading_above(piece.bounds().0).unwrap_or(0),
        };
        if piece.is_node() || member.has_only_defaults() {
            members.push(member);
        }
    }

    let starts = starts(&members);
    let reading_env_file = members.iter().filter(|member| member.node.text.contains("${")).count();
    let env_files = pieces.iter().filter(|piece| piece.kind == PieceKind::Variables).count();
    let share_env_file = (1..reading_env_file.min(starts.len() + 1)).contains(&env_files);
    if share_env_file || members.iter().any(|member| member.node.is_migrating) {
        return vec![lines];
    }
    lines.chunk_by(|_, next| starts.binary_search(&next.number).is_err()).collect()
}

/// Their line numbers. Inside a fence or a file, a `#` starts a comment.
fn headings(lines: &[PastedLine<'_>], pieces: &[PastedPiece<'_>]) -> Vec<usize> {
    let files = pieces.iter().filter(|piece| piece.kind != PieceKind::Script).map(PastedPiece::bounds);
    let files = Vec::from_iter(files);
    let (mut found, mut is_fenced) = (Vec::new(), false);
    for (line, next) in lines.iter().zip(lines.iter().skip(1)) {
        is_fenced = line.leaves_fence_open(is_fenced);
        let is_heading = match line.shape {
            _ if is_fenced => false,
            LineShape::Prose if UNDERLINE.is_match(next.text) => true,
            _ => {
                HEADING.is_match(line.text)
                    && (matches!(next.shape, LineShape::Blank | LineShape::Fence) || next.is_sentence())
            }
        };
        if is_heading && !files.iter().any(|(first, last)| (*first..*last).contains(&line.number)) {
            found.push(line.number);
        }
    }
    found
}

/// The same pieces, but with the commands below each heading as a script of their own.
fn by_section<'t>(
    pieces: &[PastedPiece<'t>],
    heading_above: impl Fn(usize) -> Option<usize>,
) -> Vec<PastedPiece<'t>> {
    let mut all = Vec::new();
    for piece in pieces.iter().filter(|piece| piece.left_out.is_none()) {
        if piece.kind != PieceKind::Script {
            all.push(piece.clone());
            continue;
        }
        for lines in piece.lines.chunk_by(|one, next| heading_above(one.number) == heading_above(next.number))
        {
            let caption = Caption { host: piece.host.clone(), ..Caption::default() };
            all.extend(PastedPiece::new(PieceKind::Script, lines, caption, true));
        }
    }
    all.order_by_key(PastedPiece::bounds);
    all.truncate(super::MOST_PIECES);
    all
}

/// The headings at which a further setup starts.
fn starts(members: &[Member<'_, '_>]) -> Vec<usize> {
    let mut groups: Vec<Vec<&Member<'_, '_>>> = Vec::new();
    for member in members {
        match groups.last_mut() {
            Some(group) if !member.starts_over(group) => group.push(member),
            _ => groups.push(vec![member]),
        }
    }

    let pairs = groups.iter().zip(groups.iter().skip(1));
    let apart = pairs.filter(|(earlier, later)| is_whole(later) && !is_next_step(earlier, later));
    apart.filter_map(|(_, later)| Some(later.first()?.heading)).collect()
}

impl Member<'_, '_> {
    /// `docker run apache/kafka` is a cluster of one node.
    fn has_only_defaults(&self) -> bool {
        self.piece.kind == PieceKind::Script
            && self.piece.settings.is_empty()
            && RUNS_KAFKA.is_match(&self.node.text)
    }

    /// Does it take the place of a node in a `group` that needs no more?
    fn starts_over(&self, group: &[&Member<'_, '_>]) -> bool {
        group.last().is_some_and(|last| last.piece.bounds().1 < self.heading)
            && is_whole(group)
            && group.iter().any(|other| self.is_rival_of(other))
    }

    fn is_rival_of(&self, other: &Member<'_, '_>) -> bool {
        let (own, theirs) = (&self.node, &other.node);
        // These are the faults that we look for: a copied id, or a file that was not edited for its host.
        let is_other_host = own.host.is_some() && theirs.host.is_some() && own.host != theirs.host;
        let is_peer = own.ids.len() == 1
            && own.kind == theirs.kind
            && own.voters == theirs.voters
            && (is_other_host || own.is_elsewhere(theirs));
        let is_lone_host = is_other_host && own.voters.len() <= 1 && theirs.voters.len() <= 1;
        let may_be_mounted =
            own.kind != theirs.kind && [own, theirs].iter().any(|node| node.text.contains(".properties"));
        if is_peer || is_lone_host || may_be_mounted {
            return false;
        }

        let port = PUBLISHED.group(&own.text);
        own.ids.iter().any(|id| theirs.ids.contains(id))
            || port.is_some() && port == PUBLISHED.group(&theirs.text)
    }
}

/// Has it a node for each voter?
fn is_whole(group: &[&Member<'_, '_>]) -> bool {
    let with_controllers =
        group.iter().filter(|member| member.node.is_controller || member.node.ids.len() > 1);
    let nodes = with_controllers.map(|member| member.piece.ids().len()).sum();
    match group.iter().map(|member| member.node.voters.len()).max() {
        None | Some(0) => group.iter().all(|member| member.has_only_defaults()),
        Some(voters) => voters <= nodes,
    }
}

/// Does the `later` group only correct one line of the `earlier` one, or add nodes to it?
fn is_next_step<'t>(earlier: &[&Member<'_, 't>], later: &[&Member<'_, 't>]) -> bool {
    let Some((first, again)) = earlier.first().zip(later.first()) else { return false };
    if first.node.kind == PieceKind::Script || first.node.kind != again.node.kind {
        return false;
    }
    let size = |group: &[&Member<'_, '_>]| group.iter().map(|member| member.piece.ids().len()).sum::<usize>();
    let grows = size(earlier) < size(later)
        && first.node.shares_voter(&again.node)
        && !first.node.is_elsewhere(&again.node);

    let [old, new] = [earlier, later].map(|group| {
        HashSet::from_iter(
            group.iter().flat_map(|member| filled(&member.piece.lines)).map(|line| line.text.trim()),
        )
    });
    grows || old.difference(&new).count() <= 1 && new.difference(&old).count() <= 1
}
