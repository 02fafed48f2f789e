//! [`Finding`], which is what a check reports. A finding stays structured data until the end of the run, when it is turned into a
//! `Diagnostic`.

pub(crate) mod advice;
pub(crate) mod alike;
mod blame;
mod caller;
mod caution;
mod correction;
mod damage;
mod message;
pub(crate) mod newer_release;
pub(crate) mod refusal;
mod severity;
pub(crate) mod task;

use std::borrow::Cow;

use crate::base::diagnostic::concerned::{Kind, Parties, Party, SharedCause};
use crate::base::diagnostic::supply::Supply;
use crate::base::diagnostic::traits::{FoundingCheck, Harm};
use crate::base::diagnostic::{
    Code, Deletion, Effect, Fix, Label, MOST_COMPARED, ProgramOption, RefusedBy, Remedy, Severity, add_label,
    trace,
};
pub(crate) use advice::Advice;
pub(crate) use blame::Blame;
pub(crate) use caller::Caller;
pub(crate) use caution::Caution;
pub(crate) use correction::{Correction, Meant};
pub(crate) use damage::Damage;
use knowledge::kafka::placeholder;
use knowledge::kafka::setting::Setting;
use knowledge::kafka::version::VersionSet;
pub(crate) use message::Message;
use model::connections::audience::Audience;
use model::{ClusterRef, Node, NodeRef};
use reading::hash::HashSet;
use reading::source::{FileId, Span};
use reading::text::{HOLE, Slice, Text};

/// The list to which checks add their findings.
pub(crate) type Sink = Vec<Finding>;

/// One problem that a check has found, with its locations, advice and fixes.
///
/// A check creates it with [`Finding::new`] or [`Finding::at`] and the builder methods. The passes listed in `run/assess.rs` may then
/// change it. Fields without a comment mean the same as in `Diagnostic`.
#[derive(Debug, Clone)]
#[must_use]
pub(crate) struct Finding {
    pub(crate) code: Code,
    /// Read and change this with the methods in `severity.rs`.
    severity: Severity,
    pub(crate) effect: Effect,
    pub(crate) refused_by: Option<RefusedBy>,
    pub(crate) refused_in: VersionSet,
    /// The Kafka releases that have the problem, if the node may also run others.
    pub(crate) only_in: Option<VersionSet>,
    /// Overrides the `harm` on the rule's page.
    pub(crate) own_harm: Option<Damage>,
    /// Overrides the `breaks` on the rule's page.
    pub(crate) own_breaks: Option<&'static [FoundingCheck]>,
    /// The rules of the findings that cause this one. This finding is not reported if one of those rules is selected.
    pub(crate) hidden_by: Vec<Code>,
    /// Whether this finding never hides another one, whatever `hidden-by` on the rule pages says.
    pub(crate) hides_nothing: bool,
    /// For KL903: whether the gap does not matter, or the user cannot close it. The finding then stays a hint with `--strict`.
    pub(crate) is_tolerated: bool,
    /// Whether the finding depends on a guess, and would otherwise be an error or a warning. It leaves open whether the cluster forms.
    pub(crate) is_guessed: bool,
    /// Whether the containers have this problem even without the property files that may be unused.
    pub(crate) is_among_containers: bool,
    /// Whether the problem remains if the nodes that were grouped by a guess are separate clusters.
    pub(crate) holds_without_join: bool,
    /// What the finding assumes although it is an error, as a clause for the verdict: `the nodes share one file system`.
    pub(crate) condition: Option<&'static str>,
    /// The effect of mismatched size limits, as a clause for the verdict.
    pub(crate) size_fault: Option<String>,
    /// Why the finding is not an error, as a clause to follow "because". It is added to the help text if the finding ends up as a
    /// warning.
    pub(crate) why_only_warning: Option<&'static str>,
    /// Whether the finding depends on the number of brokers.
    pub(crate) counts_brokers: bool,
    pub(crate) quiet: bool,
    /// What Kafka misreads because of this problem. Other findings about the misread settings are consequences of this one.
    pub(crate) garbles: Option<Garbled>,
    /// Whether the rule already points at the cause, so that `run/blame/` leaves this finding alone.
    pub(crate) knows_cause: bool,
    /// The wrong values that cause this finding, as `run/blame/` has identified them.
    pub(crate) blame: Option<Box<Blame>>,
    /// The problem in a few words, for the verdict and the results of the six checks.
    pub(crate) summary: Option<String>,
    /// What correcting the line would do, if the rule knows that.
    pub(crate) correction: Option<Correction>,
    pub(crate) message: Message,
    /// The parts of the help text: why the problem matters, then what to do.
    pub(crate) advice: Vec<Advice>,
    /// What to do first if the node has data. With `None`, `existing_data` chooses the rule's usual precaution.
    pub(crate) precaution: Option<Caution>,
    pub(crate) primary: Label,
    pub(crate) related: Vec<Label>,
    /// The spans of the related labels that only show where a value comes from, such as the use of a variable.
    pub(crate) trail: HashSet<Span>,
    /// What would close the gap that the finding reports.
    pub(crate) remedy: Option<Remedy>,
    /// The command-line options that the advice mentions.
    pub(crate) options: Vec<ProgramOption>,
    pub(crate) cluster: Option<ClusterRef>,
    pub(crate) client: Option<usize>,
    pub(crate) nodes: Vec<NodeRef>,
    /// The name that settings and baselines use if the finding has no node: that of a client, or of a node that was removed.
    pub(crate) program: Option<String>,
    /// The topics and clients that the finding is about, so that a baseline can tell it from similar findings.
    pub(crate) parties: Parties,
    /// The clients that the finding is about. They are added to `parties` when the finding is printed.
    pub(crate) callers: Vec<Caller>,
    /// The span of the related label that marks the line to change, if no fix shows that line.
    pub(crate) to_change: Option<Span>,
    pub(crate) compared: Vec<(NodeRef, Span)>,
    pub(crate) keys: Vec<String>,
    pub(crate) policy: Option<String>,
    /// The spans that make up the value, if a variable has brought a placeholder into it.
    pub(crate) unfilled_parts: Vec<Span>,
    pub(crate) fixes: Vec<Fix>,
    pub(crate) fingerprint_file: Option<FileId>,
    /// The name and file of the other side of a disagreement, if older baselines identify the finding by those.
    pub(crate) former_owner: Option<(String, FileId)>,
    /// The nodes at fault that a baseline's entry for the finding does not list.
    pub(crate) not_in_baselines: Vec<NodeRef>,
    /// Further such nodes, for the baselines that record no effects.
    pub(crate) not_in_old_baselines: Vec<NodeRef>,
    /// Whether baselines that record no effects have this finding as a hint, although it may now be a warning.
    pub(crate) is_hint_in_old_baselines: bool,
    /// For a voter list that differs from the others: the ids of the voters in which it differs.
    pub(crate) differing_voters: Vec<i32>,
    /// Whether the change has made this problem, or the verdict on its cluster, worse. See `run/worsened.rs`.
    pub(crate) is_worsened: bool,
    /// Set if the finding is about something that was deleted. Its only label then points into the earlier revision.
    pub(crate) deletion: Option<Box<Deletion>>,
}

/// What a syntax mistake makes unreadable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Garbled {
    /// One wrong character makes the values of the finding's keys invalid.
    Values,
    /// The line at this span is joined to the next, or cut short. That affects the finding's keys, and everything else on the line.
    Line(Span),
}

/// What a label can point at.
pub(crate) trait Place {
    /// Adds a related label here.
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding;
}

impl Place for Span {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related(self, message)
    }
}

impl Place for Slice<'_> {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related_value(self, message)
    }
}

impl Place for &Text {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related_text(self, message)
    }
}

impl Place for &Setting {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related_value(self.place(), message)
    }
}

impl Finding {
    /// A finding of `code` at `span` with the severity and effect of the rule's page.
    pub(crate) fn new(code: Code, span: Span, message: impl Into<String>) -> Finding {
        let meta = code.meta();
        Finding {
            code,
            severity: meta.severity,
            effect: meta.effect,
            refused_by: meta.refused_by,
            refused_in: VersionSet::NONE,
            own_harm: None,
            own_breaks: None,
            hidden_by: Vec::new(),
            hides_nothing: false,
            is_tolerated: false,
            is_guessed: false,
            is_among_containers: false,
            holds_without_join: false,
            condition: None,
            size_fault: None,
            why_only_warning: None,
            counts_brokers: false,
            quiet: false,
            garbles: None,
            knows_cause: false,
            blame: None,
            summary: None,
            correction: None,
            only_in: None,
            message: Message::new(message.into()),
            advice: Vec::new(),
            precaution: None,
            primary: Label { span, message: Cow::Borrowed("") },
            related: Vec::new(),
            trail: HashSet::default(),
            remedy: None,
            options: Vec::new(),
            cluster: None,
            client: None,
            nodes: Vec::new(),
            program: None,
            parties: Parties::default(),
            callers: Vec::new(),
            to_change: None,
            compared: Vec::new(),
            keys: Vec::new(),
            policy: None,
            unfilled_parts: Vec::new(),
            fixes: Vec::new(),
            fingerprint_file: None,
            former_owner: None,
            not_in_baselines: Vec::new(),
            not_in_old_baselines: Vec::new(),
            is_hint_in_old_baselines: false,
            differing_voters: Vec::new(),
            is_worsened: false,
            deletion: None,
        }
    }

    /// A finding at a value. If the value came from a variable, the places where the variable is used become
    /// related labels.
    pub(crate) fn at(code: Code, value: Slice<'_>, message: impl Into<String>) -> Finding {
        let mut finding = Finding::new(code, value.span(), message);
        finding.add_uses(value);
        if value.uses().next().is_some() && placeholder::is_in(value.as_str()) {
            finding.unfilled_parts = value.spans();
        }
        finding
    }

    pub(crate) fn has_key(&self, key: &str) -> bool {
        self.keys.iter().any(|own| own == key)
    }

    /// Sets the file by which baselines identify this finding, if that is not the file of its primary label.
    pub(crate) fn fingerprinted_in(self, file: FileId) -> Finding {
        Finding { fingerprint_file: Some(file), ..self }
    }

    /// Marks a KL903 finding as a gap that stays a hint with `--strict`.
    pub(crate) fn tolerated(self) -> Finding {
        Finding { is_tolerated: true, ..self }
    }

    /// Whether `--strict` turns this finding into an error.
    pub(crate) fn fails_strict(&self) -> bool {
        self.code == Code::KL903 && !self.is_tolerated
    }

    /// The cluster, if the finding is about a change. Such findings are never merged across clusters, because each cluster has its own
    /// steps.
    pub(crate) fn changed_cluster(&self) -> Option<ClusterRef> {
        if self.code.is_about_change() { self.cluster } else { None }
    }

    /// Adds a related label for each variable that `value` came through.
    fn add_uses(&mut self, value: Slice<'_>) {
        for usage in value.uses() {
            let label = Label { span: usage.span, message: trace::used_through(&usage.name).into() };
            if add_label(&self.primary, &mut self.related, label) {
                self.trail.insert(usage.span);
            }
        }
    }

    pub(crate) fn push_related(&mut self, span: Span, message: impl Into<Cow<'static, str>>) {
        add_label(&self.primary, &mut self.related, Label { span, message: message.into() });
    }

    /// Sets the text of the primary label.
    pub(crate) fn label(mut self, message: impl Into<Cow<'static, str>>) -> Finding {
        self.primary.message = message.into();
        self
    }

    /// Starts the help text, replacing any earlier one: why the problem matters, and what to do if that is the same on every platform.
    pub(crate) fn help(mut self, help: impl Into<Advice>) -> Finding {
        self.advice.clear();
        self.advise(help)
    }

    /// Appends advice on what to do to the help text.
    pub(crate) fn advise(mut self, advice: impl Into<Advice>) -> Finding {
        advice.into().add_to(&mut self.advice);
        self
    }

    /// Appends advice on how to close the gap that the finding reports.
    pub(crate) fn closed_by(self, supply: Supply) -> Finding {
        Finding { remedy: Some(Remedy::Advice(supply)), ..self.advise(supply.text()) }
    }

    /// Records that the advice mentions this command-line option.
    pub(crate) fn needs(mut self, option: ProgramOption) -> Finding {
        self.options.push(option);
        self
    }

    /// Ends the help text with what to do first if the node has data, instead of the rule's usual precaution.
    pub(crate) fn precaution(mut self, precaution: impl Into<Caution>) -> Finding {
        self.precaution = Some(precaution.into());
        self
    }

    /// Leaves out the rule's usual precaution, because this advice keeps the data.
    pub(crate) fn keeps_data(self) -> Finding {
        self.precaution("")
    }

    /// Adds evidence at a span.
    pub(crate) fn related(mut self, span: Span, message: impl Into<Cow<'static, str>>) -> Finding {
        self.push_related(span, message);
        self
    }

    /// Adds evidence at a value, with the variables that it came from.
    pub(crate) fn related_value(
        mut self,
        value: Slice<'_>,
        message: impl Into<Cow<'static, str>>,
    ) -> Finding {
        self.push_related(value.span(), message);
        self.add_uses(value);
        self
    }

    /// Adds evidence at a text.
    pub(crate) fn related_text(self, value: &Text, message: impl Into<Cow<'static, str>>) -> Finding {
        self.related_value(value.slice(), message)
    }

    /// Adds evidence at `place`, if there is one.
    pub(crate) fn related_if(
        self,
        place: Option<impl Place>,
        message: impl Into<Cow<'static, str>>,
    ) -> Finding {
        match place {
            Some(place) => place.add_to(self, message.into()),
            None => self,
        }
    }

    /// Sets the effect of this finding, and what rejects the configuration.
    pub(crate) fn effect(mut self, effect: Effect, refused_by: Option<RefusedBy>) -> Finding {
        self.effect = effect;
        self.refused_by = refused_by;
        self
    }

    /// Records what the line was meant to set. If those values are in effect anyway, `run/stakes.rs` turns a warning into a hint.
    pub(crate) fn meant(self, settings: impl IntoIterator<Item = Meant>) -> Finding {
        Finding { correction: Some(Correction::Sets(Vec::from_iter(settings))), ..self }
    }

    /// Records which listeners advertise the wrong address, and for which clients that address still works.
    pub(crate) fn advertised(self, listeners: &[&str], works_for: Audience) -> Finding {
        let listeners = listeners.iter().map(|name| (*name).to_owned()).collect();
        Finding { correction: Some(Correction::Advertises { listeners, works_for }), ..self }
    }

    /// Marks the finding as a typo: one wrong character makes the values of its keys invalid.
    pub(crate) fn typo(self) -> Finding {
        Finding { garbles: Some(Garbled::Values), ..self }
    }

    pub(crate) fn is_typo(&self) -> bool {
        self.garbles == Some(Garbled::Values)
    }

    /// Keeps this finding from hiding others, whatever `hidden-by` on the rule pages says.
    pub(crate) fn hiding_nothing(self) -> Finding {
        Finding { hides_nothing: true, ..self }
    }

    /// Whether the finding only follows from another finding, regardless of which rules the user has selected.
    pub(crate) fn is_consequence(&self) -> bool {
        !self.hidden_by.is_empty()
    }

    /// Keeps `run/blame/` from changing the label and the advice, whatever the other nodes of the cluster have.
    pub(crate) fn knows_cause(self) -> Finding {
        Finding { knows_cause: true, ..self }
    }

    /// Sets a short description of the problem. Secrets are not masked in it, so it may contain names and numbers, but no other values.
    pub(crate) fn summary(self, summary: String) -> Finding {
        Finding { summary: Some(summary), ..self }
    }

    /// The spans of the mistakes that this finding is blamed on.
    pub(crate) fn causes(&self) -> &[Span] {
        self.blame.as_ref().map_or(&[], |blame| &blame.causes)
    }

    /// If `is_idle`, records that nothing in this setup depends on the line, and why. `run/stakes.rs` then turns a warning into a hint.
    pub(crate) fn idle_if(self, is_idle: bool, reason: &'static str) -> Finding {
        if is_idle { Finding { correction: Some(Correction::Idle(reason)), ..self } } else { self }
    }

    /// Sets what the problem does to its cluster, instead of the `harm` on the rule's page.
    pub(crate) fn harm(self, harm: impl Into<Damage>) -> Finding {
        Finding { own_harm: Some(harm.into()), ..self }
    }

    /// Sets which of the six checks the problem breaks, instead of the `breaks` on the rule's page.
    pub(crate) fn breaks(self, checks: &'static [FoundingCheck]) -> Finding {
        Finding { own_breaks: Some(checks), ..self }
    }

    /// Records that `node` cannot open `port`. If that is its controller port, the finding breaks the check of the controller port.
    pub(crate) fn takes_port(self, node: &Node, port: Option<u16>) -> Finding {
        let listeners = node.controller_listeners().filter(|_| node.is_controller() && port.is_some());
        let is_of_quorum = listeners.iter().flatten().any(|listener| listener.port() == port);
        if is_of_quorum { self.breaks(&[FoundingCheck::ControllerPort]) } else { self }
    }

    /// Which of the six checks this finding breaks.
    pub(crate) fn broken_checks(&self) -> &'static [FoundingCheck] {
        self.own_breaks.unwrap_or(self.code.meta().breaks)
    }

    /// Whether the finding breaks one of the six checks.
    pub(crate) fn is_founding(&self) -> bool {
        !self.broken_checks().is_empty()
    }

    /// What the problem does to its cluster. If the finding has another effect than the rule's page, the harm follows from that effect.
    pub(crate) fn damage(&self) -> Damage {
        if let Some(own) = &self.own_harm {
            return own.clone();
        }
        let page = self.code.meta();
        // Mismatched message sizes do not keep a node from joining.
        let is_about_forming = self.broken_checks().iter().any(|check| *check != FoundingCheck::MessageSizes);
        Damage::Like(match self.effect {
            effect if effect == page.effect && page.harm != Harm::None => page.harm,
            Effect::RefusesStart => Harm::StopsNode,
            Effect::CannotJoin => Harm::Unclear,
            _ if is_about_forming => Harm::Unclear,
            _ if page.harm.lets_nodes_run() => page.harm,
            _ => Harm::None,
        })
    }

    /// Adds a Kafka key; the first one added is that of the primary label.
    pub(crate) fn key(mut self, key: impl Into<String>) -> Finding {
        self.keys.push(key.into());
        self
    }

    /// Adds several Kafka keys.
    pub(crate) fn keys<const N: usize>(self, keys: [&str; N]) -> Finding {
        keys.into_iter().fold(self, Finding::key)
    }

    /// Adds a node, unless it is already there.
    pub(crate) fn node(mut self, node: &Node) -> Finding {
        self.add_node(node.at);
        self
    }

    pub(crate) fn add_node(&mut self, node: NodeRef) {
        if !self.nodes.iter().rev().take(MOST_COMPARED).any(|known| *known == node) {
            self.nodes.push(node);
        }
    }

    /// Records the topic that the finding is about, so that a baseline does not confuse it with a finding about another topic.
    pub(crate) fn topic(self, name: &Text) -> Finding {
        let place = self.primary.span;
        self.topics([(name, place)])
    }

    /// Like [`Finding::topic`] for several topics, each with the span of its problem.
    pub(crate) fn topics<'n>(mut self, all: impl IntoIterator<Item = (&'n Text, Span)>) -> Finding {
        for (name, place) in all {
            let party = Party::new(Kind::Topic, name.as_str().replace(HOLE, "*"), Some(place));
            self.parties.all.push(Party { name_parts: name.slice().spans(), ..party });
        }
        self
    }

    /// Like [`Finding::topics`] for topics that a running cluster has listed.
    pub(crate) fn listed_topics<'n>(mut self, all: impl IntoIterator<Item = (&'n str, Span)>) -> Finding {
        for (name, place) in all {
            self.parties.all.push(Party::new(Kind::Topic, name.to_owned(), Some(place)));
        }
        self
    }

    /// Records the client that the finding is about, for baselines. A finding on the client's own line does not need this.
    pub(crate) fn caller(mut self, caller: Caller) -> Finding {
        self.callers.push(caller);
        self
    }

    /// Sets the [`SharedCause`]. The output for people groups the findings that have the same cause.
    pub(crate) fn shared_cause(mut self, message: String, setting: Option<(Span, String)>) -> Finding {
        self.parties.cause = Some(Box::new(SharedCause { message, setting }));
        self
    }

    /// Sets the cluster.
    pub(crate) fn cluster(mut self, cluster: ClusterRef) -> Finding {
        self.cluster = Some(cluster);
        self
    }

    /// Adds a fix.
    pub(crate) fn fix(mut self, fix: Fix) -> Finding {
        self.fixes.push(fix);
        self
    }

    /// Adds a fix, if there is one.
    pub(crate) fn fix_if(mut self, fix: Option<Fix>) -> Finding {
        self.fixes.extend(fix);
        self
    }

    /// Adds an unsafe fix that replaces `old` with `new`, if that text can be edited.
    pub(crate) fn replacing(self, old: Slice<'_>, new: impl std::fmt::Display) -> Finding {
        self.fix_if(Fix::replace(old, new))
    }

    /// Marks the finding as a violation of the user's own rule `name`.
    pub(crate) fn policy(mut self, name: &str) -> Finding {
        self.policy = Some(name.to_owned());
        self
    }

    /// The nodes concerned, without those that are only compared with them.
    pub(crate) fn at_fault(&self) -> impl Iterator<Item = NodeRef> {
        let compared: HashSet<NodeRef> = self.compared.iter().map(|(node, _)| *node).collect();
        self.nodes.iter().copied().filter(move |node| !compared.contains(node))
    }

    /// The nodes that need to be changed: those that the finding is blamed on, or else those at fault.
    pub(crate) fn culprits(&self) -> Vec<NodeRef> {
        self.blame.as_ref().map_or_else(|| self.at_fault().collect(), |blame| blame.nodes.clone())
    }

    /// Whether all of the advice is plain text.
    pub(crate) fn has_only_prose(&self) -> bool {
        self.advice.iter().all(|part| matches!(part, Advice::Text(_)))
    }

    /// The settings that the advice tells the user to set.
    pub(crate) fn new_values(&self) -> impl Iterator<Item = &advice::NewValues> {
        self.advice.iter().filter_map(|part| if let Advice::Set(new) = part { Some(new) } else { None })
    }

    /// Every label, the primary one first, each with whether it is the primary one.
    pub(crate) fn labels(&self) -> impl Iterator<Item = (&Label, bool)> {
        std::iter::once((&self.primary, true)).chain(self.related.iter().map(|label| (label, false)))
    }
}
