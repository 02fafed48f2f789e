//! [`Diagnostic`], a finding in the form in which it is reported, and its labels.
//!
//! A diagnostic is plain data that does not depend on any output format. [`finish`] sorts the diagnostics of a run,
//! masks their secrets and sets their fingerprints, by which a [`Baseline`] recognises them.

mod baseline;
mod blamed;
pub mod code;
pub(crate) mod concerned;
pub(crate) mod deletion;
mod finalize;
mod fingerprints;
mod fix;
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

pub use baseline::Baseline;
pub(crate) use baseline::{PLAIN_START, is_plain_start};
pub(crate) use blamed::BlamedMistakes;
pub use code::{Code, Meta};
use concerned::ConcernedParties;
pub use deletion::{DeletedItem, real_name};
pub(crate) use finalize::compare_findings;
pub use finalize::finish;
pub(crate) use fingerprints::Fingerprints;
pub use fix::Fix;
pub use grades::{Effect, RefusedBy, Safety, Severity};
pub use help::{HelpPart, ProgramOption, UnsetVariableUse, paragraphs};
pub(crate) use identity::{AddedStages, BaselineIdentity};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::ClusterRef;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Span, path};
pub use kraftlint_reading::text::Edit;
use kraftlint_reading::text::Slice;
pub(crate) use markup::DiagnosticMarkup;
pub use rule_properties::RuleTopic;
pub use secrets::Secrets;
pub(crate) use secrets::hide_earlier_remarks;

/// A new label or node is only checked for duplicates among this many of the latest ones. A finding may have tens of
/// thousands, and checking all would take quadratic time.
pub(crate) const DUPLICATE_CHECK_LIMIT: usize = 1000;

/// A location in a file, with a note about it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    /// The marked bytes.
    pub span: Span,
    /// A short phrase without a full stop that says what the marked value is. It may be empty.
    pub message: Cow<'static, str>,
}

/// Adds `new` to the `related` labels and returns `true`, unless the `primary` or a recent label has the same span.
pub(crate) fn add_label(primary: &Label, related: &mut Vec<Label>, new: Label) -> bool {
    let is_new =
        related.iter().rev().take(DUPLICATE_CHECK_LIMIT).chain([primary]).all(|label| label.span != new.span);
    if is_new {
        related.push(new);
    }
    is_new
}

/// One problem that a rule has found.
#[derive(Debug, Clone)]
pub struct Diagnostic {
    /// The rule that reports the problem.
    pub code: Code,
    /// The severity of this finding, which may differ from the default on the rule's page.
    pub severity: Severity,
    /// What happens if the problem is not fixed.
    pub effect: Effect,
    /// What rejects the configuration, if anything does.
    pub refused_by: Option<RefusedBy>,
    /// The Kafka releases that reject the configuration. Empty if that does not depend on the release.
    pub refused_in: VersionSet,
    /// What is wrong, with the values that matter.
    pub message: String,
    /// The help text: what to do, and why.
    pub help: Cow<'static, str>,
    /// The value to change.
    pub primary: Label,
    /// The evidence, in any file.
    pub related: Vec<Label>,
    /// The cluster, if the finding belongs to one.
    pub cluster: Option<ClusterRef>,
    /// The index of the client in the model, if the finding is about the configuration of a client.
    pub client: Option<usize>,
    /// The names of the nodes concerned. Each name is unique in the report.
    pub nodes: Vec<String>,
    /// The `nodes` that are not at fault but only shown for comparison, each with the location of its value.
    pub compared: Vec<(String, Span)>,
    /// The Kafka keys concerned. The first is the key of the primary label.
    pub keys: Vec<String>,
    /// The name of the user-defined rule that is broken, for a finding of KL904.
    pub policy: Option<String>,
    /// The ways to fix the problem automatically.
    pub fixes: Vec<Fix>,
    /// A hash of the rule, file, node and key, which identifies the finding from run to run.
    pub fingerprint: u64,
    /// How to accept the finding, if it is about something that a change has deleted.
    pub deletion: Option<Box<DeletedItem>>,
    /// The other findings that follow from the same mistake.
    pub notes: Vec<Diagnostic>,
    /// What depends on the unset variable, if the finding is about one and the output may advise on setting it.
    pub variable_use: Option<UnsetVariableUse>,
    /// What could not be checked, if the finding is about that.
    pub gap: Option<gap::GapKind>,
    /// Whether the finding had a fix that cannot be written where its file came from.
    pub is_fix_withheld: bool,
    /// Whether the finding needs the values of an example such as `.env.example`, which the report's model lacks.
    #[doc(hidden)]
    pub needs_example: bool,
    /// The command-line options that the advice mentions.
    pub(crate) mentioned_options: Vec<ProgramOption>,
    /// The spans of the related labels that only show where a value comes from, such as the use of a variable.
    pub(crate) origin_spans: HashSet<Span>,
    /// Like `nodes`, but with each pod replaced by its workload, which is the name that settings and baselines use.
    /// Empty if there are no pods.
    pub(crate) workloads: Vec<String>,
    /// The names at the end of `nodes` that only repeat earlier ones in another stage, such as with a Compose overlay.
    pub(crate) in_other_stages: Vec<String>,
    /// The topics and clients that the finding is about.
    pub(crate) parties: ConcernedParties,
    /// Whether the change under review has made an existing problem worse, so that it is reported as new.
    pub(crate) is_worsened: bool,
    /// The mistakes that the finding follows from.
    pub(crate) blamed: Option<Box<BlamedMistakes>>,
    pub(crate) markup: DiagnosticMarkup,
    pub(crate) identity: BaselineIdentity,
}

impl Diagnostic {
    /// Creates a finding of `code` at `span`, with the default severity and effect of that rule.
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
            needs_example: false,
            mentioned_options: Vec::new(),
            origin_spans: HashSet::default(),
            workloads: Vec::new(),
            in_other_stages: Vec::new(),
            parties: ConcernedParties::default(),
            is_worsened: false,
            blamed: None,
            markup: DiagnosticMarkup::default(),
            identity: BaselineIdentity::default(),
        }
    }

    /// Creates a finding at `value`. If the value comes from a variable, each use of the variable gets a related label.
    pub fn at(code: Code, value: Slice<'_>, message: impl Into<String>) -> Diagnostic {
        let mut diagnostic = Diagnostic::new(code, value.span(), message);
        for usage in value.variable_references() {
            diagnostic.push_trail(usage.span, trace::variable_use_label(&usage.name));
        }
        diagnostic
    }

    /// Returns the cluster of a finding about a change, and `None` for other findings.
    ///
    /// Findings that differ in this are never merged, because each cluster needs its own steps.
    pub(crate) fn changed_cluster(&self) -> Option<ClusterRef> {
        if self.code.is_about_change() { self.cluster } else { None }
    }

    /// Returns where the rule put the primary label, even if that label has moved since. Baselines and the settings of
    /// folders use this location.
    pub(crate) fn original_span(&self) -> Span {
        self.identity.original_span.unwrap_or(self.primary.span)
    }

    /// Adds a related label and returns `true`, unless `span` already has a label.
    fn push_related(&mut self, span: Span, message: impl Into<Cow<'static, str>>) -> bool {
        add_label(&self.primary, &mut self.related, Label { span, message: message.into() })
    }

    /// Adds a related label that only shows where a value comes from, unless `span` already has a label.
    pub fn push_trail(&mut self, span: Span, message: impl Into<Cow<'static, str>>) {
        if self.push_related(span, message) {
            self.origin_spans.insert(span);
        }
    }

    /// Returns `true` if `label` only shows where a value comes from, rather than evidence of the problem.
    pub fn leads_to_value(&self, label: &Label) -> bool {
        self.origin_spans.contains(&label.span)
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

    /// Adds a related label, unless `span` already has a label.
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

    /// Adds a Kafka key. The key of the primary label must be added first.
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
        if !self.nodes.iter().rev().take(DUPLICATE_CHECK_LIMIT).any(|node| node == name) {
            self.nodes.push(name.to_owned());
        }
    }

    /// Returns the name of the rule, such as `duplicate-node-id`, or the name of a user-defined rule.
    pub fn rule_name(&self) -> &str {
        self.policy.as_deref().unwrap_or(self.code.name())
    }

    /// Returns what identifies the rule in comments and options: a code such as `KL101`, or a user-defined rule's name.
    pub fn rule(&self) -> &str {
        self.policy.as_deref().unwrap_or(self.code.id())
    }

    /// Returns the node or workload in the finding's fingerprint, or `None` if the fingerprint has none.
    ///
    /// The folders in the name are dropped, because they depend on the path on the command line.
    fn owner(&self) -> Option<&str> {
        if self.identity.has_no_owner {
            return None;
        }
        self.workloads.first().or(self.nodes.first()).map(|name| path::file_name(name))
    }

    /// Returns the names of the nodes, without those that only repeat the same nodes in further stages.
    pub fn own_nodes(&self) -> &[String] {
        self.nodes.get(..self.nodes.len().saturating_sub(self.in_other_stages.len())).unwrap_or_default()
    }

    /// Returns `true` if the change under review has made this problem or one of its notes worse. The finding is then
    /// treated as new, even if it existed before.
    pub fn has_become_worse(&self) -> bool {
        self.with_notes().any(|finding| finding.is_worsened)
    }

    /// Returns the command-line options that are needed to follow the advice.
    pub fn needed_options(&self) -> impl Iterator<Item = ProgramOption> {
        let needs_variables = self.variable_use.is_some();
        self.mentioned_options.iter().copied().chain(needs_variables.then_some(ProgramOption::Env))
    }

    /// Moves the topics, clients and stages of `other` into this finding, which is reported in its place. This finding
    /// is worsened if `other` is.
    pub(crate) fn absorb(&mut self, other: &mut Diagnostic) {
        self.parties.absorb(&mut other.parties);
        self.is_worsened |= other.is_worsened;
        self.identity.absorb(&mut other.identity);
    }

    /// Keeps the file of the primary label in the fingerprint, even if that label moves later.
    pub fn pin_fingerprint_file(&mut self) {
        self.identity.fingerprint_file.get_or_insert(self.primary.span.file);
    }

    /// Replaces each location that the finding and its notes show by the result of `relocate`. Fixes are not changed.
    pub fn move_places(&mut self, relocate: &dyn Fn(Span) -> Span) {
        let labels = [&mut self.primary].into_iter().chain(&mut self.related).map(|label| &mut label.span);
        let causes = self.blamed.iter_mut().flat_map(|blamed| &mut blamed.causes);
        let compared = self.compared.iter_mut().map(|(_, span)| span);
        for span in labels.chain(causes).chain(compared).chain(&mut self.identity.original_span) {
            *span = relocate(*span);
        }

        self.parties.move_places(relocate);
        self.origin_spans = self.origin_spans.iter().copied().map(relocate).collect();
        self.notes.iter_mut().for_each(|note| note.move_places(relocate));
    }

    /// Returns every label, the primary one first, each with whether it is the primary label.
    pub fn labels(&self) -> impl Iterator<Item = (&Label, bool)> {
        std::iter::once((&self.primary, true)).chain(self.related.iter().map(|label| (label, false)))
    }
}
