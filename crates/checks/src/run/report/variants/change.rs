//! What a finding wants to change in the files that a variant makes.

use crate::base::advice::new_lines::{SampleEntry, written};
use crate::base::advice::protocols;
use crate::base::diagnostic::Secrets;
use crate::base::finding::advice::NewValues;
use crate::base::prelude::*;
use crate::base::wording::set_key::KeySpelling;

/// No two nodes can have the same value for these.
const OF_ONE_NODE: [&str; 5] = ["node.id", "broker.id", "broker.rack", "listeners", "advertised.listeners"];

/// One new value.
pub(super) struct ValueChange {
    /// The text to replace. For a new setting, the name of one beside it.
    pub(super) place: Span,
    pub(super) value: String,
    /// `None` if only a fix asks for it.
    pub(super) setting: Option<NewSetting>,
}

/// The key of Kafka that gets the value.
pub(super) struct NewSetting {
    pub(super) node: NodeRef,
    pub(super) key: String,
    pub(super) spelling: KeySpelling,
    /// The files do not have it yet.
    pub(super) is_added: bool,
    /// The value that counts today.
    pub(super) old: Option<String>,
}

impl ValueChange {
    pub(super) fn added(&self) -> Option<&NewSetting> {
        self.setting.as_ref().filter(|setting| setting.is_added)
    }
}

/// The advice and the fix for the user's own files.
pub(super) struct VariantAdvice {
    /// Who else uses the line of the finding.
    pub(super) warning: Option<String>,
    pub(super) pastes: Vec<LinesToPaste>,
    pub(super) fix: Option<Fix>,
}

/// Lines for one file.
pub(super) struct LinesToPaste {
    /// The sentence before them, which starts in lower case.
    pub(super) what: String,
    pub(super) lines: Vec<String>,
}

/// What the advice sets, or else what the fix replaces. Nothing if that is not all there is to do.
pub(super) fn wanted(cx: &Context<'_>, finding: &Finding) -> Vec<ValueChange> {
    let changes = match Vec::from_iter(finding.new_values()).as_slice() {
        [] if finding.has_only_prose() => finding.fixes.first().and_then(|fix| of_fix(cx, fix)),
        [new] => of_advice(cx, new),
        _ => None,
    };
    let changes = changes.unwrap_or_default();

    let secrets = Secrets::new(cx.sources);
    // A patch or a variable repeats the rest of the value.
    let is_secret = |change: &ValueChange| {
        let (file, line) = (cx.sources.file(change.place.file), cx.sources.line(change.place).1);
        let start_of =
            |line: usize| file.lines().get(line).map_or(file.bytes().len(), |start| *start as usize);
        !secrets.touching(change.place.file, start_of(line)..start_of(line + 1)).is_empty()
    };
    if changes.iter().any(is_secret) { Vec::new() } else { changes }
}

fn of_fix(cx: &Context<'_>, fix: &Fix) -> Option<Vec<ValueChange>> {
    let mut changes = Vec::new();
    for edit in &fix.edits {
        // Quotes and line breaks belong to the syntax of the rendered file.
        if edit.replacement.contains(['\n', '"', '\'']) || cx.sources.text(edit.span).is_empty() {
            return None;
        }
        changes.push(ValueChange { place: edit.span, value: edit.replacement.clone(), setting: None });
    }
    Some(changes)
}

fn of_advice(cx: &Context<'_>, new: &NewValues) -> Option<Vec<ValueChange>> {
    let node = cx.model.node(new.node)?;
    let is_for_one_node = new.values.iter().any(|(key, _)| OF_ONE_NODE.contains(&key.as_str()));
    let has_blank = new.has_blank || new.values.iter().any(|(_, value)| value.contains(protocols::UNKNOWN));
    if new.moved_port.is_some() || has_blank || is_for_one_node {
        return None;
    }

    let mut changes = Vec::new();
    for (key, value) in &new.values {
        let own = written(node, key);
        let place = match own {
            Some(setting) => setting.value.slice().trim().span(),
            None => SampleEntry::of_node(cx, node)?.name,
        };
        let setting = NewSetting {
            node: node.node_ref,
            key: key.clone(),
            spelling: KeySpelling::of(cx, node, key),
            is_added: own.is_none(),
            old: node.lookup(key).known().map(str::to_owned),
        };
        changes.push(ValueChange { place, value: value.clone(), setting: Some(setting) });
    }
    Some(changes)
}
