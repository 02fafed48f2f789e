//! The labels, the advice and the edits that correct one outlier.

use super::wrong_file::WrongFile;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::advice::new_lines::{variable_line, written};
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::diagnostic::{Label, trace};
use crate::base::lookups::outliers::outlier::{IntendedPart, Outlier};
use crate::base::prelude::*;

/// A label quotes no longer value; the help has it.
const LONGEST_IN_LABEL: usize = 30;

pub(super) struct OutlierRepair<'m> {
    pub(super) outlier: &'m Outlier<'m>,
    /// On the text to change.
    pub(super) labels: Vec<Label>,
    edits: Option<Vec<Edit>>,
    action: Action<'m>,
    /// Other nodes need the text as it is.
    is_shared: bool,
}

enum Action<'m> {
    Paste(SettingAssignments<'m>),
    /// A pasted line would replace variables, or change other nodes too. This says what to do instead.
    Say(String),
    /// The values are right for the node whose file this is.
    Pick(WrongFile),
}

impl<'m> OutlierRepair<'m> {
    pub(super) fn new(cx: &Context<'_>, outlier: &'m Outlier<'m>, shared: &SharedLines) -> OutlierRepair<'m> {
        let node = outlier.node;
        let is_shared = outlier.changes.iter().any(|change| shared.has(change));
        let parts: Option<Vec<Slice<'_>>> =
            outlier.changes.iter().map(|change| own_part(node, change)).collect();
        let assignments = assignments(outlier);
        let whole_lines = assignments.as_ref().and_then(|all| all.edits(cx));

        let is_template = cx.model.is_numbered(node) || trace::is_rendered(node.anchor, cx.sources);
        // An image may make a setting of a variable with another name.
        let has_lines = outlier.changes.iter().all(|change| written(node, change.key).is_some());
        let is_missing = outlier.changes.iter().all(|change| change.written.is_none());
        let can_paste = is_missing || has_lines && whole_lines.is_some();
        let action = match assignments {
            Some(all) if !is_shared && !is_template && can_paste => Action::Paste(all),
            _ if is_shared => Action::Say(format!("{} for {node} only", set_all(outlier))),
            _ => Action::Say(in_words(cx, outlier)),
        };

        let edits = match parts {
            _ if is_shared || outlier.changes_voters || is_left_out_of_own_list(outlier) => None,
            Some(parts) => {
                parts.iter().zip(&outlier.changes).map(|(part, change)| edit(*part, change)).collect()
            }
            None => whole_lines.filter(|_| is_missing),
        };
        let labels = outlier.changes.iter().filter_map(|change| label(node, change, is_shared)).collect();
        OutlierRepair { outlier, labels, edits, action, is_shared }
    }

    pub(super) fn of_file(outlier: &'m Outlier<'m>, wrong: WrongFile) -> OutlierRepair<'m> {
        let mut labels = vec![wrong.label.clone()];
        for part in outlier.changes.iter().filter_map(|change| change.written) {
            labels
                .push(Label { span: part.span(), message: format!("not meant for {}", outlier.node).into() });
        }
        let edits = wrong.fix.as_ref().map(|fix| fix.edits.clone());
        OutlierRepair { outlier, labels, edits, action: Action::Pick(wrong), is_shared: false }
    }

    /// The findings with the same cause are one slip.
    pub(super) fn cause(&self) -> Span {
        self.labels.first().map_or(self.outlier.node.anchor, |label| label.span)
    }

    /// In a help for several nodes, each piece of advice `names_node`.
    pub(super) fn advice(&self, names_node: bool) -> Advice {
        let Outlier { node, reasons, changes_voters, .. } = self.outlier;
        let reason = reasons.join(". ");
        let on_node = if names_node && !self.is_shared { format!(" on {node},") } else { String::new() };
        let lead = if *changes_voters && self.outlier.is(OutlierMistake::Id) {
            format!("{reason}. The voter list is built from the ids, so it needs no edit:{on_node} just")
        } else {
            format!("{reason}, so{on_node}")
        };

        let advice = match &self.action {
            Action::Paste(assignments) => assignments.advice_after(lead),
            Action::Pick(wrong) if wrong.is_missing => {
                format!("{reason}. {} {}.", wrong.advice, set_all(self.outlier)).into()
            }
            Action::Pick(wrong) => format!("{reason}. {}", wrong.advice).into(),
            Action::Say(action) => format!("{lead} {action}.").into(),
        };
        if is_left_out_of_own_list(self.outlier) {
            return advice.then("Also add that id to this node's own voter list, where it is missing.");
        }
        advice
    }
}

/// Does a controller get an id that only the lists of others have? With that edit alone, Kafka refuses to start it.
fn is_left_out_of_own_list(outlier: &Outlier<'_>) -> bool {
    let Outlier { node, changes, changes_voters, .. } = outlier;
    if *changes_voters
        || changes.iter().any(|change| change.mistake == OutlierMistake::Voters)
        || !node.is_controller()
    {
        return false;
    }
    let new_id = changes
        .iter()
        .find(|change| change.mistake == OutlierMistake::Id)
        .and_then(|id| id.meant.parse().ok());
    new_id.zip(node.voter_ids()).is_some_and(|(id, listed)| !listed.contains(&id))
}

/// One fix for all `repairs`, because the finding stays without any one of them.
pub(super) fn fix(repairs: &[&OutlierRepair<'_>]) -> Option<Fix> {
    if let [OutlierRepair { action: Action::Pick(wrong), .. }] = repairs {
        return wrong.fix.clone();
    }

    let edits: Vec<Vec<Edit>> = repairs.iter().map(|repair| repair.edits.clone()).collect::<Option<_>>()?;
    let changes = Vec::from_iter(repairs.iter().flat_map(|repair| &repair.outlier.changes));
    let nodes = join_nodes(repairs.iter().map(|repair| repair.outlier.node));

    let message = match changes.as_slice() {
        [only] if only.key == "node.id" => format!("give {nodes} the id {}", only.meant),
        [only] if is_short(only) => format!("use {} in {} of {nodes}", only.meant, only.key),
        _ => format!("correct {} of {nodes}", join_names(&distinct(changes.iter().map(|change| change.key)))),
    };
    Fix::of(message, edits.into_iter().flatten())
}

/// `outlier` without the changes that its first one brings about, as `kafka${ID}` follows from `ID`.
pub(super) fn without_derived<'m>(outlier: &Outlier<'m>) -> Outlier<'m> {
    let mut rest = outlier.clone();
    if let Some(first) = outlier.changes.first() {
        rest.changes.retain(|change| change.mistake == first.mistake || !follows_from(change, first));
    }
    rest
}

fn follows_from(change: &IntendedPart<'_>, first: &IntendedPart<'_>) -> bool {
    let (Some(value), Some(source)) = (change.written, first.written) else { return false };
    let mut then = value.as_str().to_owned();
    for (start, old) in value.as_str().rmatch_indices(source.as_str()) {
        if value.range(start..start + old.len()).span() == source.span() {
            then.replace_range(start..start + old.len(), &first.meant);
        }
    }
    then == change.meant
}

fn is_short(change: &IntendedPart<'_>) -> bool {
    (1..=LONGEST_IN_LABEL).contains(&change.meant.len())
}

/// `None` if the line is missing, or only the image has it.
fn own_part<'m>(node: &Node, change: &IntendedPart<'m>) -> Option<Slice<'m>> {
    change.written.filter(|part| written(node, change.key).is_some() || edit(*part, change).is_some())
}

/// Changes the value where it is written, which may be in an env file or an inventory.
fn edit(part: Slice<'_>, change: &IntendedPart<'_>) -> Option<Edit> {
    part.text().edit_at_source(part.bounds(), &change.meant)
}

fn label(node: &Node, change: &IntendedPart<'_>, is_shared: bool) -> Option<Label> {
    let part = own_part(node, change)?;
    // The variable is right for other nodes, so the slip is to use it here.
    let usage = part.variable_references().next().filter(|_| is_shared);
    let is_inherited = is_shared && usage.is_none() && node.process.is_some() && node.host.is_none();
    if is_inherited && part.span().file == node.anchor.file && part.span().end < node.anchor.start {
        let message = format!("{node} needs its own {}", spelled(node, change.key));
        return Some(Label { span: node.anchor, message: message.into() });
    }

    let meant = &change.meant;
    let message = match change.mistake {
        _ if !is_short(change) => format!("{node} differs from the other nodes here"),
        OutlierMistake::Id => format!("{node} should have id {meant}"),
        OutlierMistake::ListenerHost | OutlierMistake::AdvertisedHost => {
            format!("{node} should have the host {meant}")
        }
        OutlierMistake::ListenerPort | OutlierMistake::AdvertisedPort => {
            format!("this port should be {meant} on {node}")
        }
        _ => format!("{node} should have {meant}"),
    };
    Some(Label { span: usage.map_or(part.span(), |usage| usage.span), message: message.into() })
}

/// The whole new value of each setting. `None` if a part of one is unknown.
fn assignments<'m>(outlier: &Outlier<'m>) -> Option<SettingAssignments<'m>> {
    let mut all = SettingAssignments::of(outlier.node);
    for change in &outlier.changes {
        all.set(change.key, new_value(outlier, change)?);
    }
    Some(all)
}

fn new_value(outlier: &Outlier<'_>, change: &IntendedPart<'_>) -> Option<String> {
    let Some(part) = change.written else { return Some(change.meant.clone()) };
    let same_key = outlier.changes.iter().filter(|other| other.key == change.key);
    let mut pieces =
        Vec::from_iter(same_key.filter_map(|other| Some((other.written?.bounds(), &other.meant))));
    pieces.order_by_key(|(range, _)| range.start);

    let old = part.text().known_str()?;
    let (mut new, mut position) = (String::new(), 0);
    for (range, meant) in pieces {
        new.extend([old.get(position..range.start)?, meant]);
        position = range.end;
    }
    new.push_str(old.get(position..)?);
    Some(new.trim().to_owned())
}

fn set_all(outlier: &Outlier<'_>) -> String {
    let mut settings = Vec::new();
    for change in &outlier.changes {
        let name = spelled(outlier.node, change.key);
        settings.push(match new_value(outlier, change) {
            Some(value) => format!("{name} to {value}"),
            None => format!("{name} to a value that contains {}", change.meant),
        });
    }
    settings.dedup();
    format!("set {}", settings.join(" and "))
}

fn in_words(cx: &Context<'_>, outlier: &Outlier<'_>) -> String {
    let mut steps = Vec::new();
    for change in &outlier.changes {
        let meant = &change.meant;
        let step = match own_part(outlier.node, change).filter(|part| !part.is_empty()) {
            None if change.mistake == OutlierMistake::Id => "give it that id".to_owned(),
            None => format!("set {} to {meant}", spelled(outlier.node, change.key)),
            Some(part) if meant.is_empty() => format!("remove {part}"),
            Some(part) => match variable_line(cx, part, meant) {
                Some(line) => format!("write `{line}`"),
                None if change.mistake == OutlierMistake::Id => "give it that id".to_owned(),
                None if part.as_str().contains([',', HOLE]) => format!("change the list to {meant}"),
                None => format!("change {part} to {meant}"),
            },
        };
        if !steps.contains(&step) {
            steps.push(step);
        }
    }
    steps.join(", and ")
}

/// The lines that are wrong for some nodes, but that other nodes need as they are, or with yet another value.
pub(super) struct SharedLines(HashSet<(&'static str, Span)>);

impl SharedLines {
    pub(super) fn new<'m>(cx: &Context<'m>, cluster: &'m Cluster, outliers: &[Outlier<'m>]) -> SharedLines {
        let mut wishes: HashMap<_, HashMap<Span, HashMap<NodeRef, &str>>> = HashMap::default();
        for outlier in outliers {
            for change in &outlier.changes {
                let Some(span) = change.written.map(Slice::span) else { continue };
                let on_line = wishes.entry((change.key, cx.sources.line(span))).or_default();
                on_line.entry(span).or_default().insert(outlier.node.node_ref, &change.meant);
            }
        }

        let mut shared = HashSet::default();
        for key in distinct(wishes.keys().map(|(key, _)| *key)) {
            for (node, setting) in cx.nodes(cluster).filter_map(|node| Some((node, written(node, key)?))) {
                for used in setting.value.slice().spans() {
                    for (span, wanted) in wishes.get(&(key, cx.sources.line(used))).into_iter().flatten() {
                        let is_used = used.start < span.end && span.start < used.end;
                        if is_used && wanted.get(&node.node_ref) != wanted.values().next() {
                            shared.insert((key, *span));
                        }
                    }
                }
            }
        }
        SharedLines(shared)
    }

    fn has(&self, change: &IntendedPart<'_>) -> bool {
        change.written.map(Slice::span).is_some_and(|span| self.0.contains(&(change.key, span)))
    }
}
