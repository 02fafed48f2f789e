//! Explains each kind of gap once: what is not known, where, and what to do.

use super::gaps::{GapId, SkippedCheck, SkippedChecks};
use crate::output::{Views, all_of, capital, plain};
use kraftlint_checks::diagnostic::gap::{GapKind, GapSites};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::Span;

/// The heading of the entries.
pub(in crate::output) const NOT_CHECKED: &str = "What could not be checked";

const LONGEST_PLACEHOLDER: usize = 60;

const SAME_ACTION: &str = "The step above also covers this.";

/// What a summary says about all gaps of one kind.
pub(in crate::output) struct GapEntry {
    /// `Unknown image`
    pub(in crate::output) title: String,
    /// `(compose.yml:3 and 2 more): kraftlint does not know how acme/kafka configures Kafka.`
    pub(in crate::output) text: String,
    pub(in crate::output) action: String,
    /// The command or the line that the action ends with.
    pub(in crate::output) line: Option<String>,
}

impl GapEntry {
    /// `help: `, the action, and its line as code.
    pub(in crate::output) fn help(&self) -> String {
        let line = self.line.as_ref().map(|line| format!(" `{line}`")).unwrap_or_default();
        format!("help: {}{line}", self.action)
    }
}

/// Returns an entry for each kind among the gaps with these `ids`.
pub(super) fn of(
    ids: &[GapId],
    gaps: &SkippedChecks<'_>,
    views: &Views<'_>,
    lists_all_places: bool,
) -> Vec<GapEntry> {
    let mut all = Vec::from_iter(ids.iter().filter_map(|id| gaps.get(*id)));
    // The actions that need no running cluster come first.
    all.order_by_key(|gap| gap.kind.needs_running_nodes());
    let of_running = || all.iter().filter(|gap| gap.kind.needs_running_nodes());
    let clusters = distinct(of_running().flat_map(|gap| &gap.clusters).copied());
    let saved = gaps.saved_nodes(clusters.first().copied());
    let (folder, node) = (plain(saved.folder), saved.node.map(plain));
    let shared = GapSites {
        folder: &folder,
        node: node.as_deref(),
        has_more_clusters: clusters.len() > 1,
        has_template: all.iter().any(|gap| gap.kind == GapKind::UnfilledTemplate),
        needs_all_files: of_running().any(|gap| gap.kind != GapKind::ClusterIdElsewhere),
        ..GapSites::default()
    };

    let by_kind = grouped(all, |one, other| one.kind.is_like(&other.kind));
    let entries = by_kind.into_iter().filter_map(|alike| entry(alike, gaps, shared, views, lists_all_places));

    // One action often closes several kinds, which then stand together.
    let mut by_action = grouped(entries, |one, other| one.action == other.action && one.line == other.line);
    for entry in by_action.iter_mut().flat_map(|alike| alike.iter_mut().skip(1)) {
        if entry.action.len() > SAME_ACTION.len() {
            (entry.action, entry.line) = (SAME_ACTION.to_owned(), None);
        }
    }
    by_action.into_iter().flatten().collect()
}

/// Groups the `items` that are alike, in the order of the first of each group.
fn grouped<T>(items: impl IntoIterator<Item = T>, are_alike: fn(&T, &T) -> bool) -> Vec<Vec<T>> {
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        match groups.iter_mut().find(|group| group.first().is_some_and(|first| are_alike(first, &item))) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

fn entry(
    mut alike: Vec<&SkippedCheck>,
    gaps: &SkippedChecks<'_>,
    shared: GapSites<'_>,
    views: &Views<'_>,
    lists_all_places: bool,
) -> Option<GapEntry> {
    alike.order_by_key(|gap| (views.sources.name(gap.place.file), gap.place.start));
    let first = alike.first()?;
    let files = distinct(alike.iter().map(|gap| views.name(gap.place).into_owned()));
    let (names, placeholder) = (names_of(&alike, gaps, views), placeholder_in_line(first.place, views));
    let sites = GapSites { files: &files, names: &names, placeholder: placeholder.as_deref(), ..shared };
    let wording = first.kind.wording(&sites);

    let mut places = Vec::from_iter(alike.iter().map(|gap| views.line(gap.place)));
    places.dedup();
    let places = match places.as_slice() {
        [first, more @ ..] if !lists_all_places && more.len() > 1 => {
            format!("{first} and {} more", more.len())
        }
        all => all_of(all),
    };

    let shown = |text: &str| plain(&views.said_of(text, Some(first.place))).into_owned();
    Some(GapEntry {
        title: capital(wording.title),
        text: format!("({places}): {}", shown(&wording.sentence)),
        action: shown(&wording.action),
        line: wording.line.as_deref().map(shown),
    })
}

/// The variables, files or images that gaps of one kind name, without those that may show a secret.
fn names_of(alike: &[&SkippedCheck], gaps: &SkippedChecks<'_>, views: &Views<'_>) -> Vec<String> {
    let (mut names, mut files) = (Vec::new(), Vec::new());
    for gap in alike {
        let is_harmless = |name: &&String| views.said_of(name, Some(gap.place)) == **name;
        names.extend(gap.kind.names().iter().filter(is_harmless).cloned());
        files.extend(matches!(gap.kind, GapKind::UnsetVariables(_)).then_some(gap.place.file));
    }
    // With only the first variable of a file, the next run would ask for another.
    names.extend(distinct(files).into_iter().flat_map(|file| gaps.variables_in(file)).cloned());
    distinct(names)
}

/// Returns the first placeholder in the line of `place`, if it is only a name in brackets. Anything more, such as a default, may be a
/// secret.
fn placeholder_in_line(place: Span, views: &Views<'_>) -> Option<String> {
    let place = views.sources.origin(place);
    let text = views.sources.file(place.file).as_str();
    let start = text.get(..place.start as usize)?.rfind('\n').map_or(0, |end| end + 1);
    let line = text.get(start..)?.lines().next()?;
    if !views.secrets.touching(place.file, start..start + line.len()).is_empty() {
        return None;
    }
    first_placeholder(line).map(str::to_owned)
}

fn first_placeholder(line: &str) -> Option<&str> {
    [("{{", "}}"), ("${", "}"), ("<", ">")].into_iter().find_map(|(open, close)| {
        let rest = line.get(line.find(open)?..)?;
        let name = rest.get(open.len()..rest.find(close)?)?;
        let is_name = name.trim().chars().all(|sign| sign.is_ascii_alphanumeric() || "_.".contains(sign));
        let is_shown = is_name && (1..=LONGEST_PLACEHOLDER).contains(&name.len());
        rest.get(..open.len() + name.len() + close.len()).filter(|_| is_shown)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_bare_name_is_quoted() {
        assert_eq!(first_placeholder("node.id={{ kafka.node_id }} "), Some("{{ kafka.node_id }}"));
        assert_eq!(first_placeholder("id=${ID}"), Some("${ID}"));
        assert_eq!(first_placeholder("voters=1@<IP>:9093"), Some("<IP>"));
        for line in ["a=${PASS:-hunter2}", "a={{ 'hunter2' }}", "a=ID", "a={{ open"] {
            assert_eq!(first_placeholder(line), None);
        }
    }
}
