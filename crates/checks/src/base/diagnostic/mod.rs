//! The findings of rules: [`Diagnostic`], its labels and fixes.
//!
//! Rules create diagnostics and know nothing about output. Only this module decides the order of findings.

mod baseline;
mod blamed;
pub mod code;
pub(crate) mod concerned;
pub(crate) mod deletion;
mod fingerprints;
pub mod gap;
pub(crate) mod grades;
mod help;
mod identity;
mod markup;
pub mod mask;
pub mod own_commands;
pub mod party;
pub(crate) mod rule_properties;
mod secrets;
pub mod themes;
pub(crate) mod trace;

use std::borrow::Cow;
use std::cmp::Ordering;

use crate::base::path_base::PathBase;
pub use baseline::Baseline;
pub(crate) use baseline::{PLAIN_START, is_plain_start};
pub(crate) use blamed::BlamedMistakes;
pub use code::{Code, Meta};
use concerned::ConcernedParties;
pub use deletion::{DeletedItem, real_name};
pub(crate) use fingerprints::Fingerprints;
pub use grades::{Effect, RefusedBy, Safety, Severity};
pub use help::{HelpPart, ProgramOption, UnsetVariableUse, paragraphs};
pub(crate) use identity::{AddedStages, BaselineIdentity};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::ClusterRef;
use kraftlint_model::mention::unmarked;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Sources, Span, path};
pub use kraftlint_reading::text::Edit;
use kraftlint_reading::text::Slice;
pub(crate) use markup::DiagnosticMarkup;
pub use rule_properties::RuleTopic;
pub use secrets::Secrets;
pub(crate) use secrets::hide_earlier_remarks;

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
        let (mut known, mut once) = (kraftlint_reading::hash::HashMap::default(), Vec::new());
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
    /// What is wrong, with the values that matter.
    pub message: String,
    /// Why it matters, and what to do.
    pub help: Cow<'static, str>,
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
    /// How to accept it, if it is about something that only the earlier files have.
    pub deletion: Option<Box<DeletedItem>>,
    /// The other findings that follow from the same mistake.
    pub notes: Vec<Diagnostic>,
    /// What would close the gap that the finding reports. With `None`, all of its help text says that.
    pub variable_use: Option<UnsetVariableUse>,
    /// What could not be checked, if the finding is about that.
    pub gap: Option<gap::GapKind>,
    /// Whether the finding had a fix that cannot be written where its file came from.
    pub is_fix_withheld: bool,
    /// The command-line options that the advice mentions.
    pub(crate) mentioned_options: Vec<ProgramOption>,
    /// The spans of the related labels that only show where a value comes from, such as the use of a variable.
    pub(crate) trail: HashSet<Span>,
    /// Like `nodes`, with the name of its workload for each pod, if there are pods. Settings and baselines know these names.
    pub(crate) workloads: Vec<String>,
    /// The last of `nodes`, which only repeat the others in further stages.
    pub(crate) in_other_stages: Vec<String>,
    pub(crate) parties: ConcernedParties,
    /// Whether the change has made this problem worse, so that nothing from before the change hides it.
    pub(crate) is_worsened: bool,
    pub(crate) blamed: Option<Box<BlamedMistakes>>,
    pub(crate) markup: DiagnosticMarkup,
    pub(crate) identity: BaselineIdentity,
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
            message: message.into(),
            help: Cow::Borrowed(""),
            primary: Label { span, message: Cow::Borrowed("") },
            related: Vec::new(),
            cluster: None,
            client: None,
            nodes: Vec::new(),
            compared: Vec::new(),
            keys: Vec::new(),
            policy: None,
            fixes: Vec::new(),
            fingerprint: 0,
            deletion: None,
            notes: Vec::new(),
            variable_use: None,
            gap: None,
            is_fix_withheld: false,
            mentioned_options: Vec::new(),
            trail: HashSet::default(),
            workloads: Vec::new(),
            in_other_stages: Vec::new(),
            parties: ConcernedParties::default(),
            is_worsened: false,
            blamed: None,
            markup: DiagnosticMarkup::default(),
            identity: BaselineIdentity::default(),
        }
    }

    /// A finding at a value. If the value came from a variable, the places where the variable is used become
    /// related labels.
    pub fn at(code: Code, value: Slice<'_>, message: impl Into<String>) -> Diagnostic {
        let mut diagnostic = Diagnostic::new(code, value.span(), message);
        for usage in value.variable_references() {
            diagnostic.push_trail(usage.span, trace::used_through(&usage.name));
        }
        diagnostic
    }

    /// What a change does to one cluster is never merged with what it does to another: each has its own steps.
    pub(crate) fn changed_cluster(&self) -> Option<ClusterRef> {
        if self.code.is_about_change() { self.cluster } else { None }
    }

    /// The place by which baselines and the settings of folders know it.
    pub(crate) fn found_at(&self) -> Span {
        self.identity.found_at.unwrap_or(self.primary.span)
    }

    fn push_related(&mut self, span: Span, message: impl Into<Cow<'static, str>>) -> bool {
        add_label(&self.primary, &mut self.related, Label { span, message: message.into() })
    }

    /// Adds a related label that only shows where a value comes from.
    pub fn push_trail(&mut self, span: Span, message: impl Into<Cow<'static, str>>) {
        if self.push_related(span, message) {
            self.trail.insert(span);
        }
    }

    /// Does `label` only show where a value comes from, and nothing to compare the value with?
    pub fn leads_to_value(&self, label: &Label) -> bool {
        self.trail.contains(&label.span)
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

    /// Sets the severity of this finding.
    #[must_use]
    pub fn severity(mut self, severity: Severity) -> Diagnostic {
        self.severity = severity;
        self
    }

    /// Adds a Kafka key; the first one added is that of the primary label.
    #[must_use]
    pub fn key(mut self, key: impl Into<String>) -> Diagnostic {
        self.keys.push(key.into());
        self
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
        if self.identity.has_no_owner {
            return None;
        }
        self.workloads.first().or(self.nodes.first()).map(|name| path::file_name(name))
    }

    /// Its nodes, without those that only repeat them in further stages.
    pub fn own_nodes(&self) -> &[String] {
        self.nodes.get(..self.nodes.len().saturating_sub(self.in_other_stages.len())).unwrap_or_default()
    }

    /// Whether the change has made this problem or one of its notes worse. The finding is then new, whatever knows it from before.
    pub fn has_become_worse(&self) -> bool {
        self.with_notes().any(|one| one.is_worsened)
    }

    /// The command-line options that are needed to follow the advice.
    pub fn needed_options(&self) -> impl Iterator<Item = ProgramOption> {
        let needs_variables = self.variable_use.is_some();
        self.mentioned_options.iter().copied().chain(needs_variables.then_some(ProgramOption::Env))
    }

    /// Takes over the topics, clients and stages of a finding that is printed as part of this one.
    pub(crate) fn absorb(&mut self, other: &mut Diagnostic) {
        self.parties.absorb(&mut other.parties);
        self.is_worsened |= other.is_worsened;
        self.identity.absorb(&mut other.identity);
    }

    /// Keeps the file of the primary label in the fingerprint, even if that label moves later.
    pub fn pin_fingerprint_file(&mut self) {
        self.identity.fingerprint_file.get_or_insert(self.primary.span.file);
    }

    /// Gives a `new` place to everything that the finding and its notes show. Fixes stay as they are.
    pub fn move_places(&mut self, new: &dyn Fn(Span) -> Span) {
        let labels = [&mut self.primary].into_iter().chain(&mut self.related).map(|label| &mut label.span);
        let causes = self.blamed.iter_mut().flat_map(|blamed| &mut blamed.causes);
        let compared = self.compared.iter_mut().map(|(_, span)| span);
        for span in labels.chain(causes).chain(compared).chain(&mut self.identity.found_at) {
            *span = new(*span);
        }

        self.parties.move_places(new);
        self.trail = self.trail.iter().copied().map(new).collect();
        self.notes.iter_mut().for_each(|note| note.move_places(new));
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
            b.absorb(a);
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
    if diagnostics.iter().any(|d| d.identity.found_at.is_some()) {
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
    let rule = |d: &Diagnostic| (d.code, d.parties.is_split_off);
    key(place(a))
        .cmp(&key(place(b)))
        .then_with(|| rule(a).cmp(&rule(b)))
        .then_with(|| unmarked(&a.message).cmp(&unmarked(&b.message)))
        .then_with(|| b.severity.cmp(&a.severity))
}
