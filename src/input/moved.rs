//! Findings that an earlier revision had in another place. A fingerprint has the names of the file and the node, so it does not
//! survive a move, or the repair of one of several nodes.

use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_model::Node;
use kraftlint_model::diff::change::compare;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Sources, Span, path};

/// What a finding is about, in the names of the later revision.
#[derive(PartialEq, Eq, Hash)]
enum Subject<'r> {
    Nodes(Vec<&'r str>),
    File(String),
}

/// The fingerprints of the findings of `now` that `before` had under another one, and that have not become worse.
pub(super) fn findings(before: &Revision, now: &Revision) -> HashSet<u64> {
    let (gone, came) = (only_in(before, now), only_in(now, before));
    if gone.is_empty() || came.is_empty() {
        return HashSet::default();
    }
    let mut moved = left_by_repair(&gone, before, &came, now);
    let changes = compare(before.side(), now.side());
    let pairs: Vec<_> = changes.iter().flat_map(|c| &c.nodes).filter_map(|n| n.before.zip(n.after)).collect();
    let (old_files, new_files) = (&before.report.sources, &now.report.sources);
    let (names, files): (HashMap<&str, &str>, _) = (
        pairs.iter().map(|(old, new)| (old.name.as_str(), new.name.as_str())).collect(),
        Moves::new(&pairs, old_files, new_files),
    );
    let kept: HashSet<&str> = names.values().copied().collect();
    let mut open: HashMap<_, Vec<&Diagnostic>> = HashMap::default();
    for d in gone {
        let subject = nodes(d, |name| names.get(name).copied())
            .unwrap_or_else(|| Subject::File(files.new_name(old_files.name(d.primary.span.file))));
        open.entry((d.rule(), d.keys.first(), d.party_names(), subject)).or_default().push(d);
    }
    for d in came {
        let subject = nodes(d, |name| kept.get(name).copied())
            .unwrap_or_else(|| Subject::File(new_files.name(d.primary.span.file).to_owned()));
        let old = open.get_mut(&(d.rule(), d.keys.first(), d.party_names(), subject)).and_then(Vec::pop);
        if old
            .is_some_and(|old| old.severity >= d.severity && d.keys.iter().all(|key| old.keys.contains(key)))
        {
            moved.insert(d.fingerprint);
        }
    }
    moved
}

/// The fingerprints of the findings that mark an unchanged line, which an earlier finding about more nodes marked too.
fn left_by_repair(
    gone: &[&Diagnostic],
    before: &Revision,
    came: &[&Diagnostic],
    now: &Revision,
) -> HashSet<u64> {
    let marked = |revision: &Revision, span: Span| {
        let sources = &revision.report.sources;
        (sources.name(span.file).to_owned(), sources.text(span).into_owned())
    };
    let mut earlier = HashMap::default();
    for old in gone {
        for (label, _) in old.labels() {
            earlier.insert((old.rule(), &old.keys, old.party_names(), marked(before, label.span)), *old);
        }
    }

    let is_left = |new: &&&Diagnostic| {
        let old = earlier.get(&(new.rule(), &new.keys, new.party_names(), marked(now, new.primary.span)));
        old.is_some_and(|old| {
            old.severity >= new.severity
                && new.nodes.len() < old.nodes.len()
                && new.nodes.iter().all(|node| old.nodes.contains(node))
        })
    };
    came.iter().filter(is_left).map(|new| new.fingerprint).collect()
}

fn only_in<'r>(one: &'r Revision, other: &Revision) -> Vec<&'r Diagnostic> {
    let known: HashSet<_> = other.report.diagnostics.iter().map(|d| (d.stable_id(), &d.nodes)).collect();
    one.report.diagnostics.iter().filter(|d| !known.contains(&(d.stable_id(), &d.nodes))).collect()
}

/// The nodes of a finding, if it has some and all of them are in both revisions.
fn nodes<'r>(d: &Diagnostic, new_name: impl Fn(&str) -> Option<&'r str>) -> Option<Subject<'r>> {
    let mut names: Vec<&str> = d.nodes.iter().map(|name| new_name(name)).collect::<Option<_>>()?;
    names.order();
    (!names.is_empty()).then_some(Subject::Nodes(names))
}

/// Where files and folders went, by their old names.
struct Moves<'r>(HashMap<&'r str, &'r str>);

impl<'r> Moves<'r> {
    /// A file went where its nodes or its bytes are now, and a folder with the files of its nodes.
    fn new(pairs: &[(&Node, &Node)], before: &'r Sources, now: &'r Sources) -> Moves<'r> {
        let mut moves = HashMap::default();
        for (old, new) in pairs {
            let (mut from, mut to) = (before.name(old.anchor.file), now.name(new.anchor.file));
            moves.insert(from, to);
            loop {
                (from, to) = (path::parent(from), path::parent(to));
                moves.entry(from).or_insert(to);
                if from == to || path::file_name(from) != path::file_name(to) || from.len() <= 1 {
                    break;
                }
            }
        }
        let added = now.ids().map(|id| now.file(id)).filter(|file| before.find(file.name()).is_none());
        let added: HashMap<&[u8], &str> = added.map(|file| (file.bytes(), file.name())).collect();
        for file in before.ids().map(|id| before.file(id)) {
            if now.find(file.name()).is_some() {
                moves.insert(file.name(), file.name());
            } else if let Some(name) = added.get(file.bytes()) {
                moves.entry(file.name()).or_insert(name);
            }
        }
        Moves(moves)
    }

    fn new_name(&self, file: &str) -> String {
        let moved = path::upwards(file).find_map(|above| {
            Some(path::join(self.0.get(above)?, file.strip_prefix(above)?.trim_start_matches('/')))
        });
        moved.unwrap_or_else(|| file.to_owned())
    }
}
