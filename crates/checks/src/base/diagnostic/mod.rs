//! The findings of rules: [`Diagnostic`], its labels and fixes.
//!
//! Rules create diagnostics and know nothing about output. Only this module decides the order of findings.

mod baseline;
pub mod code;
pub(crate) mod concerned;
pub(crate) mod deletion;
mod fingerprints;
pub(crate) mod grades;
mod help;
pub mod layout;
pub mod mask;
pub mod own_commands;
pub mod party;
mod secrets;
pub mod supply;
pub mod themes;
pub(crate) mod trace;
pub(crate) mod traits;

use std::borrow::Cow;
use std::cmp::Ordering;

use crate::base::path_base::PathBase;
pub use baseline::{Baseline, files_with_alike, keep_new_topics};
pub(crate) use baseline::{PLAIN_START, is_plain_start};
pub use code::{Code, Meta};
pub use deletion::{Deletion, real_name};
pub(crate) use fingerprints::Fingerprints;
pub use grades::{Effect, RefusedBy, Safety, Severity};
pub(crate) use help::AddedStages;
pub(crate) use help::Blamed;
pub use help::{HelpLayout, HelpPart, ProgramOption, Remedy, paragraphs};
use knowledge::kafka::setting::Setting;
use knowledge::kafka::version::VersionSet;
use model::ClusterRef;
use model::former::IntoRef;
use model::mention::unmarked;
use reading::hash::HashSet;
use reading::sort::Order as _;
use reading::source::{FileId, Sources, Span, path};
pub use reading::text::Edit;
use reading::text::{Slice, Text};
pub(crate) use secrets::hide_earlier_remarks;
pub use secrets::{Secrets, is_part_of_secret, shown_topic_name};

/// The maximum number of labels and nodes to compare with a new one, because a finding may have tens of
/// thousands.
pub(crate) const MOST_COMPARED: usize = 1000;

/// A place, and a note about it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    /// The bytes.
    pub span: Span,
    /// What this value is; short, no full stop.
    pub message: Cow<'static, str>,
}

/// Adds `new` to the `related` labels. Returns false if its place has one already.
pub(crate) fn add_label(primary: &Label, related: &mut Vec<Label>, new: Label) -> bool {
    let is_new = related.iter().rev().take(MOST_COMPARED).chain([primary]).all(|one| one.span != new.span);
    if is_new {
        related.push(new);
    }
    is_new
}

/// A change that fixes a finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fix {
    /// Can it be applied without review?
    pub safety: Safety,
    /// What it does, in the imperative.
    pub message: String,
    /// The changes, which must be applied together.
    pub edits: Vec<Edit>,
}

impl Fix {
    /// Writes `new` in place of `old`. There is none if `old` comes from a variable, or `new` cannot be written there.
    pub(crate) fn replace(old: Slice<'_>, new: impl std::fmt::Display) -> Option<Fix> {
        let new = new.to_string();
        let edit = old.text().edit(old.bounds(), &new)?;
        let message = if new.is_empty() { format!("remove {old}") } else { format!("write {new}") };
        Some(Fix { safety: Safety::Unsafe, message, edits: vec![edit] })
    }

    /// The same for several places, all or none. The message is that of the first.
    pub(crate) fn replace_all<'t>(
        all: impl IntoIterator<Item = (Slice<'t>, impl std::fmt::Display)>,
    ) -> Option<Fix> {
        let fixes: Vec<Fix> =
            all.into_iter().map(|(old, new)| Fix::replace(old, new)).collect::<Option<_>>()?;
        Fix::of(fixes.first()?.message.clone(), fixes.into_iter().flat_map(|fix| fix.edits))
    }

    /// An unsafe fix with each of `edits` once. There is none without edits, or if two differ in the same place.
    pub(crate) fn of(message: String, edits: impl IntoIterator<Item = Edit>) -> Option<Fix> {
        let (mut known, mut once) = (reading::hash::HashMap::default(), Vec::new());
        for edit in edits {
            match known.insert(edit.span, edit.replacement.clone()) {
                None => once.push(edit),
                Some(other) if other != edit.replacement => return None,
                Some(_) => {}
            }
        }
        (!once.is_empty()).then_some(Fix { safety: Safety::Unsafe, message, edits: once })
    }

    /// Proposes it as safe. It only stays so if no effective value of a node or client that starts changes.
    pub(crate) fn safe(self) -> Fix {
        Fix { safety: Safety::Safe, ..self }
    }
}

/// One finding.
#[derive(Debug, Clone)]
pub struct Diagnostic {
    /// The rule.
    pub code: Code,
    /// The severity of this finding; the page only gives the default.
    pub severity: Severity,
    /// The effect of this finding.
    pub effect: Effect,
    /// What rejects the configuration, if anything does.
    pub refused_by: Option<RefusedBy>,
    /// The releases that reject it, if that depends on the release; empty for all releases that the node may
    /// run.
    pub refused_in: VersionSet,
    /// It counts for the verdicts on its nodes but is not shown, because only unlikely releases reject the
    /// configuration.
    pub quiet: bool,
    /// What is wrong, with the values that matter.
    pub message: String,
    /// Why it matters, and what to do.
    pub help: Cow<'static, str>,
    /// For [`Diagnostic::help_parts`].
    pub help_layout: HelpLayout,
    /// The value to change.
    pub primary: Label,
    /// The evidence, in any file.
    pub related: Vec<Label>,
    /// The cluster, if the finding belongs to one.
    pub cluster: Option<ClusterRef>,
    /// Index of the client in the model, if the finding is about one's own configuration.
    pub client: Option<usize>,
    /// Names of the nodes concerned, unique in the report.
    pub nodes: Vec<String>,
    /// The same with the name of its workload for each pod, if there are pods. Settings and baselines know these names.
    pub workloads: Vec<String>,
    /// Those of them that are not at fault, but only compared with the others; each with the place of its value.
    pub compared: Vec<(String, Span)>,
    /// Kafka keys concerned; the first is the one under the primary label.
    pub keys: Vec<String>,
    /// The name of the user's own rule that it breaks (KL904).
    pub policy: Option<String>,
    /// Ways to fix it.
    pub fixes: Vec<Fix>,
    /// A stable identity: a hash of its rule, file, node and key.
    pub fingerprint: u64,
    /// Its fingerprint in older baselines, if these differ in whether its key is part of a secret, or know it
    /// together with another finding.
    pub former_fingerprint: Option<u64>,
    /// The file under which baselines know it, if that may not be the file of its primary label.
    pub fingerprint_file: Option<FileId>,
    /// Baselines know it without its nodes.
    #[doc(hidden)]
    pub has_no_owner: bool,
    /// How to accept it, if it is about something that only the earlier files have.
    pub deletion: Option<Box<Deletion>>,
}

/// What a label can point at.
pub trait Place {
    /// Adds a related label here.
    fn add_to(self, finding: Diagnostic, message: Cow<'static, str>) -> Diagnostic;
}

impl Place for Span {
    fn add_to(self, finding: Diagnostic, message: Cow<'static, str>) -> Diagnostic {
        finding.related(self, message)
    }
}

impl Place for Slice<'_> {
    fn add_to(self, finding: Diagnostic, message: Cow<'static, str>) -> Diagnostic {
        finding.related_value(self, message)
    }
}

impl Place for &Text {
    fn add_to(self, finding: Diagnostic, message: Cow<'static, str>) -> Diagnostic {
        finding.related_text(self, message)
    }
}

impl Place for &Setting {
    fn add_to(self, finding: Diagnostic, message: Cow<'static, str>) -> Diagnostic {
        finding.related_value(self.place(), message)
    }
}

impl Diagnostic {
    /// A finding of `code` at `span` with the severity and effect of the rule's page.
    pub fn new(code: Code, span: Span, message: impl Into<String>) -> Diagnostic {
        let meta = code.meta();
        Diagnostic {
            code,
            severity: meta.severity,
            effect: meta.effect,
            refused_by: meta.refused_by,
            refused_in: VersionSet::NONE,
            quiet: false,
            message: message.into(),
            help: Cow::Borrowed(""),
            help_layout: HelpLayout::default(),
            primary: Label { span, message: Cow::Borrowed("") },
            related: Vec::new(),
            cluster: None,
            client: None,
            nodes: Vec::new(),
            workloads: Vec::new(),
            compared: Vec::new(),
            keys: Vec::new(),
            policy: None,
            fixes: Vec::new(),
            fingerprint: 0,
            former_fingerprint: None,
            fingerprint_file: None,
            has_no_owner: false,
            deletion: None,
        }
    }

    /// A finding at a value. If the value came from a variable, the places where the variable is used become
    /// related labels.
    pub fn at(code: Code, value: Slice<'_>, message: impl Into<String>) -> Diagnostic {
        let mut diagnostic = Diagnostic::new(code, value.span(), message);
        diagnostic.add_uses(value);
        diagnostic
    }

    /// What a change does to one cluster is never merged with what it does to another: each has its own steps.
    pub(crate) fn changed_cluster(&self) -> Option<ClusterRef> {
        if self.code.is_about_change() { self.cluster } else { None }
    }

    /// The place by which baselines and the settings of folders know it.
    pub(crate) fn found_at(&self) -> Span {
        self.help_layout.found_at.unwrap_or(self.primary.span)
    }

    fn add_uses(&mut self, value: Slice<'_>) {
        for usage in value.uses() {
            self.push_trail(usage.span, trace::used_through(&usage.name));
        }
    }

    fn push_related(&mut self, span: Span, message: impl Into<Cow<'static, str>>) -> bool {
        add_label(&self.primary, &mut self.related, Label { span, message: message.into() })
    }

    fn push_trail(&mut self, span: Span, message: impl Into<Cow<'static, str>>) {
        if self.push_related(span, message) {
            self.help_layout.trail.insert(span);
        }
    }

    /// Sets the text of the primary label.
    #[must_use]
    pub fn label(mut self, message: impl Into<Cow<'static, str>>) -> Diagnostic {
        self.primary.message = message.into();
        self
    }

    /// Sets the help text.
    #[must_use]
    pub fn help(mut self, help: impl Into<Cow<'static, str>>) -> Diagnostic {
        self.help = help.into();
        self
    }

    /// Adds evidence at a span.
    #[must_use]
    pub fn related(mut self, span: Span, message: impl Into<Cow<'static, str>>) -> Diagnostic {
        self.push_related(span, message);
        self
    }

    /// Adds evidence at a value, with the variables that it came from.
    #[must_use]
    pub fn related_value(mut self, value: Slice<'_>, message: impl Into<Cow<'static, str>>) -> Diagnostic {
        self.push_related(value.span(), message);
        self.add_uses(value);
        self
    }

    /// Adds evidence at a text.
    pub fn related_text(self, value: &Text, message: impl Into<Cow<'static, str>>) -> Diagnostic {
        self.related_value(value.slice(), message)
    }

    /// Adds evidence at `place`, if there is one.
    pub fn related_if(self, place: Option<impl Place>, message: impl Into<Cow<'static, str>>) -> Diagnostic {
        match place {
            Some(place) => place.add_to(self, message.into()),
            None => self,
        }
    }

    /// Sets the severity of this finding.
    #[must_use]
    pub fn severity(mut self, severity: Severity) -> Diagnostic {
        self.severity = severity;
        self
    }

    /// Sets the effect of this finding, and what rejects the configuration.
    #[must_use]
    pub fn effect(mut self, effect: Effect, refused_by: Option<RefusedBy>) -> Diagnostic {
        self.effect = effect;
        self.refused_by = refused_by;
        self
    }

    /// Adds a Kafka key; the first one added is that of the primary label.
    #[must_use]
    pub fn key(mut self, key: impl Into<String>) -> Diagnostic {
        self.keys.push(key.into());
        self
    }

    /// Adds several Kafka keys.
    pub fn keys<const N: usize>(self, keys: [&str; N]) -> Diagnostic {
        keys.into_iter().fold(self, Diagnostic::key)
    }

    /// Adds a node, unless it is already there.
    #[must_use]
    pub fn node(mut self, name: &str) -> Diagnostic {
        self.add_node(name);
        self
    }

    pub(crate) fn add_node(&mut self, name: &str) {
        if !self.nodes.iter().rev().take(MOST_COMPARED).any(|n| n == name) {
            self.nodes.push(name.to_owned());
        }
    }

    /// Sets the cluster.
    #[must_use]
    pub fn cluster(mut self, cluster: impl IntoRef<ClusterRef>) -> Diagnostic {
        self.cluster = Some(cluster.into_ref());
        self
    }

    /// Adds a fix.
    #[must_use]
    pub fn fix(mut self, fix: Fix) -> Diagnostic {
        self.fixes.push(fix);
        self
    }

    /// Makes it a finding of the user's own rule `name`.
    #[must_use]
    pub fn policy(mut self, name: &str) -> Diagnostic {
        self.policy = Some(name.to_owned());
        self
    }

    /// The name of the rule: `duplicate-node-id`, or that of the user's own rule.
    pub fn rule_name(&self) -> &str {
        self.policy.as_deref().unwrap_or(self.code.name())
    }

    /// What identifies the rule in comments and options: `KL101`, or the name of the user's own rule.
    pub fn rule(&self) -> &str {
        self.policy.as_deref().unwrap_or(self.code.id())
    }

    /// The node or workload under which baselines know it. Only the last part of the name counts: the rest depends on the PATH that was
    /// given.
    fn owner(&self) -> Option<&str> {
        if self.has_no_owner {
            return None;
        }
        self.workloads.first().or(self.nodes.first()).map(|name| path::file_name(name))
    }

    /// The nodes to change: those concerned, without those that are only [compared](Diagnostic::compared) with them.
    pub fn at_fault(&self) -> impl Iterator<Item = &str> {
        let blamed = self.help_layout.blamed.as_ref().map(|blamed| blamed.nodes.iter().map(String::as_str));
        blamed.map_or_else(|| Vec::from_iter(self.not_compared()), Vec::from_iter).into_iter()
    }

    fn not_compared(&self) -> impl Iterator<Item = &str> {
        let compared: HashSet<&str> = self.compared.iter().map(|(name, _)| name.as_str()).collect();
        self.nodes.iter().map(String::as_str).filter(move |name| !compared.contains(name))
    }

    /// The help as prose, lines to paste and steps.
    pub fn help_parts(&self) -> Vec<HelpPart> {
        let mut parts = paragraphs(self.help_layout.advice(&self.help));
        for text in parts.iter_mut().flat_map(HelpPart::texts_mut) {
            *text = unmarked(text).into_owned();
        }
        parts
    }

    /// Every label, the primary one first.
    pub fn labels(&self) -> impl Iterator<Item = (&Label, bool)> {
        std::iter::once((&self.primary, true)).chain(self.related.iter().map(|l| (l, false)))
    }
}

/// Sorts findings into the order that all outputs use (file, place, code, message), removes duplicates, hides
/// secrets in their texts, and sets their fingerprints.
pub fn finish(diagnostics: &mut Vec<Diagnostic>, sources: &Sources, path_base: &PathBase) {
    diagnostics.order_by(|a, b| order(a, b, Diagnostic::found_at, sources));
    // Nodes that share a value (through an anchor or a variable) share the finding about it.
    diagnostics.dedup_by(|a, b| {
        let same = a.rule() == b.rule()
            && a.found_at() == b.found_at()
            && a.changed_cluster() == b.changed_cluster()
            && unmarked(&a.message) == unmarked(&b.message);
        if same {
            b.help_layout.absorb(&mut a.help_layout);
            for node in a.nodes.drain(..) {
                if !b.nodes.contains(&node) {
                    b.nodes.push(node);
                }
            }
        }
        same
    });
    let secrets = Secrets::new(sources);
    let mut fingerprints = Fingerprints::default();
    for d in diagnostics.iter_mut() {
        fingerprints.give(d, &secrets, sources, path_base);
    }
    if diagnostics.iter().any(|d| d.help_layout.found_at.is_some()) {
        diagnostics.order_by(|a, b| order(a, b, |d| d.primary.span, sources));
    }
}

/// By the file and the bytes of a `place`, then by rule and message.
pub(crate) fn order(
    a: &Diagnostic,
    b: &Diagnostic,
    place: fn(&Diagnostic) -> Span,
    sources: &Sources,
) -> Ordering {
    let key = |span: Span| (sources.name(span.file), span.start, span.end);
    let rule = |d: &Diagnostic| (d.code, d.help_layout.parties.is_split_off);
    key(place(a))
        .cmp(&key(place(b)))
        .then_with(|| rule(a).cmp(&rule(b)))
        .then_with(|| unmarked(&a.message).cmp(&unmarked(&b.message)))
        .then_with(|| b.severity.cmp(&a.severity))
}
