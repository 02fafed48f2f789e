//! What a check reports. A [`Finding`] stays data until the end of the run, when it is printed as a `Diagnostic`.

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

/// Where checks put their findings.
pub(crate) type Sink = Vec<Finding>;

/// One fault. Fields without a comment mean the same as in `Diagnostic`.
#[derive(Debug, Clone)]
#[must_use]
pub(crate) struct Finding {
    pub(crate) code: Code,
    /// Only the methods in `severity.rs` change it.
    severity: Severity,
    pub(crate) effect: Effect,
    pub(crate) refused_by: Option<RefusedBy>,
    pub(crate) refused_in: VersionSet,
    /// The releases that have the fault, if the node may also run others.
    pub(crate) only_in: Option<VersionSet>,
    /// In place of the `harm` and the `breaks` on its page.
    pub(crate) own_harm: Option<Damage>,
    pub(crate) own_breaks: Option<&'static [FoundingCheck]>,
    /// The rules of the findings that it only follows from. It is not reported if one of them is selected.
    pub(crate) hidden_by: Vec<Code>,
    /// No other finding follows from it, whatever `hidden-by` says about its rule.
    pub(crate) hides_nothing: bool,
    /// For KL903: the gap does not matter, or the owner cannot close it. It stays a hint with `--strict`.
    pub(crate) is_tolerated: bool,
    /// It rests on a guess, and would be an error or a warning without that. Whether the cluster forms is still open.
    pub(crate) is_guessed: bool,
    /// The containers have this fault even without the property files that may be unused.
    pub(crate) is_among_containers: bool,
    /// The fault is also there if the nodes that were joined by a guess are separate clusters.
    pub(crate) holds_without_join: bool,
    /// What it assumes although it is an error, for the verdict: `the nodes share one file system`.
    pub(crate) condition: Option<&'static str>,
    /// What a fault in the size limits means, in a clause for the verdict.
    pub(crate) size_fault: Option<String>,
    /// Why it is not an error, to follow "because". The help says that if it is still a warning in the end.
    pub(crate) why_only_warning: Option<&'static str>,
    /// It rests on the number of brokers.
    pub(crate) counts_brokers: bool,
    pub(crate) quiet: bool,
    /// What Kafka misreads because of this fault. Other findings about that only follow from it.
    pub(crate) garbles: Option<Garbled>,
    /// It is never blamed on an outlier, although other findings of its rule are.
    pub(crate) knows_cause: bool,
    pub(crate) blame: Option<Box<Blame>>,
    /// The fault in a few words, for verdicts and answers.
    pub(crate) summary: Option<String>,
    /// What correcting the line would do, if the rule knows that.
    pub(crate) correction: Option<Correction>,
    pub(crate) message: Message,
    /// Why it matters, then what to do.
    pub(crate) advice: Vec<Advice>,
    /// What to do first if there is data. `None` leaves that to `existing_data`.
    pub(crate) precaution: Option<Caution>,
    pub(crate) primary: Label,
    pub(crate) related: Vec<Label>,
    /// Those of them that only show how a value comes about.
    pub(crate) trail: HashSet<Span>,
    pub(crate) remedy: Option<Remedy>,
    pub(crate) options: Vec<ProgramOption>,
    pub(crate) cluster: Option<ClusterRef>,
    pub(crate) client: Option<usize>,
    pub(crate) nodes: Vec<NodeRef>,
    /// A name that settings and baselines know in place of a node: a client, or a node that was removed.
    pub(crate) program: Option<String>,
    pub(crate) parties: Parties,
    /// They become parties in printing.
    pub(crate) callers: Vec<Caller>,
    /// The related label on the line to change, if no fix shows that.
    pub(crate) to_change: Option<Span>,
    pub(crate) compared: Vec<(NodeRef, Span)>,
    pub(crate) keys: Vec<String>,
    pub(crate) policy: Option<String>,
    /// The places that its value is made of, if a variable has brought a placeholder into it.
    pub(crate) unfilled_parts: Vec<Span>,
    pub(crate) fixes: Vec<Fix>,
    pub(crate) fingerprint_file: Option<FileId>,
    /// The other side of a disagreement, with its file, if baselines know the finding by that.
    pub(crate) former_owner: Option<(String, FileId)>,
    /// With one, a check gives a place in the earlier revision as the only label.
    pub(crate) deletion: Option<Box<Deletion>>,
}

/// What a mistake in the syntax makes unreadable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Garbled {
    /// One wrong character makes the values of its keys invalid.
    Values,
    /// The line at this place is joined to the next, or cut short. That affects its keys, and all else on the line.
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

    /// Sets the file by which baselines know this finding, if that is not the file of its primary label.
    pub(crate) fn fingerprinted_in(self, file: FileId) -> Finding {
        Finding { fingerprint_file: Some(file), ..self }
    }

    pub(crate) fn tolerated(self) -> Finding {
        Finding { is_tolerated: true, ..self }
    }

    pub(crate) fn fails_strict(&self) -> bool {
        self.code == Code::KL903 && !self.is_tolerated
    }

    /// What a change does to one cluster is never merged with what it does to another: each has its own steps.
    pub(crate) fn changed_cluster(&self) -> Option<ClusterRef> {
        if self.code.is_about_change() { self.cluster } else { None }
    }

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

    /// Starts the help: why it matters, and what to do if that is the same on every platform.
    pub(crate) fn help(mut self, help: impl Into<Advice>) -> Finding {
        self.advice.clear();
        self.advise(help)
    }

    /// Adds what to do to the help.
    pub(crate) fn advise(mut self, advice: impl Into<Advice>) -> Finding {
        advice.into().add_to(&mut self.advice);
        self
    }

    /// Adds how to close the gap that it reports.
    pub(crate) fn closed_by(self, supply: Supply) -> Finding {
        Finding { remedy: Some(Remedy::Advice(supply)), ..self.advise(supply.text()) }
    }

    /// Its advice names this part of the command line.
    pub(crate) fn needs(mut self, option: ProgramOption) -> Finding {
        self.options.push(option);
        self
    }

    /// Ends the help with what to do first if there is data, in place of the rule's usual precaution.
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

    /// Says what the line was meant to set.
    pub(crate) fn meant(self, settings: impl IntoIterator<Item = Meant>) -> Finding {
        Finding { correction: Some(Correction::Sets(Vec::from_iter(settings))), ..self }
    }

    /// Says which listeners have the wrong address, and for whom that works nevertheless.
    pub(crate) fn advertised(self, listeners: &[&str], works_for: Audience) -> Finding {
        let listeners = listeners.iter().map(|name| (*name).to_owned()).collect();
        Finding { correction: Some(Correction::Advertises { listeners, works_for }), ..self }
    }

    /// Says that one wrong character makes the values of its keys invalid.
    pub(crate) fn typo(self) -> Finding {
        Finding { garbles: Some(Garbled::Values), ..self }
    }

    pub(crate) fn is_typo(&self) -> bool {
        self.garbles == Some(Garbled::Values)
    }

    pub(crate) fn hiding_nothing(self) -> Finding {
        Finding { hides_nothing: true, ..self }
    }

    /// Does it only follow from another finding? The user's selection of rules does not matter for that.
    pub(crate) fn is_consequence(&self) -> bool {
        !self.hidden_by.is_empty()
    }

    /// Keeps its label and its advice, whatever the peers of its node have.
    pub(crate) fn knows_cause(self) -> Finding {
        Finding { knows_cause: true, ..self }
    }

    /// Says in a few words what is wrong. It is not masked, so it may have names and numbers, but no other values.
    pub(crate) fn summary(self, summary: String) -> Finding {
        Finding { summary: Some(summary), ..self }
    }

    /// The places of the slips that it follows from.
    pub(crate) fn causes(&self) -> &[Span] {
        self.blame.as_ref().map_or(&[], |blame| &blame.causes)
    }

    /// Says why nothing here depends on the line, if that is so.
    pub(crate) fn idle_if(self, is_idle: bool, reason: &'static str) -> Finding {
        if is_idle { Finding { correction: Some(Correction::Idle(reason)), ..self } } else { self }
    }

    /// Says what this finding does to its cluster, if that is not what its page says.
    pub(crate) fn harm(self, harm: impl Into<Damage>) -> Finding {
        Finding { own_harm: Some(harm.into()), ..self }
    }

    /// The same for the founding checks that it breaks.
    pub(crate) fn breaks(self, checks: &'static [FoundingCheck]) -> Finding {
        Finding { own_breaks: Some(checks), ..self }
    }

    /// The node cannot open this port. If it is that of its controller, the check of that port is broken.
    pub(crate) fn takes_port(self, node: &Node, port: Option<u16>) -> Finding {
        let listeners = node.controller_listeners().filter(|_| node.is_controller() && port.is_some());
        let is_of_quorum = listeners.iter().flatten().any(|listener| listener.port() == port);
        if is_of_quorum { self.breaks(&[FoundingCheck::ControllerPort]) } else { self }
    }

    pub(crate) fn broken_checks(&self) -> &'static [FoundingCheck] {
        self.own_breaks.unwrap_or(self.code.meta().breaks)
    }

    /// Does it report a fault that one of the six checks is about?
    pub(crate) fn is_founding(&self) -> bool {
        !self.broken_checks().is_empty()
    }

    /// What it does to its cluster. With another effect than its page has, that effect decides.
    pub(crate) fn damage(&self) -> Damage {
        if let Some(own) = &self.own_harm {
            return own.clone();
        }
        let page = self.code.meta();
        // Message sizes keep no node out.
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

    /// Says that it is about this topic, so that a baseline does not take it for another.
    pub(crate) fn topic(self, name: &Text) -> Finding {
        let place = self.primary.span;
        self.topics([(name, place)])
    }

    /// The same for several, each with the place of its fault.
    pub(crate) fn topics<'n>(mut self, all: impl IntoIterator<Item = (&'n Text, Span)>) -> Finding {
        for (name, place) in all {
            let party = Party::new(Kind::Topic, name.as_str().replace(HOLE, "*"), Some(place));
            self.parties.all.push(Party { name_parts: name.slice().spans(), ..party });
        }
        self
    }

    /// The same for topics that a running cluster has listed.
    pub(crate) fn listed_topics<'n>(mut self, all: impl IntoIterator<Item = (&'n str, Span)>) -> Finding {
        for (name, place) in all {
            self.parties.all.push(Party::new(Kind::Topic, name.to_owned(), Some(place)));
        }
        self
    }

    /// The same for a client. A finding on a client's own line does not need it.
    pub(crate) fn caller(mut self, caller: Caller) -> Finding {
        self.callers.push(caller);
        self
    }

    /// See [`SharedCause`]. People see the findings with the same one together.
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

    /// Adds the unsafe fix that writes `new` in place of `old`, if that is possible.
    pub(crate) fn replacing(self, old: Slice<'_>, new: impl std::fmt::Display) -> Finding {
        self.fix_if(Fix::replace(old, new))
    }

    /// Makes it a finding of the user's own rule `name`.
    pub(crate) fn policy(mut self, name: &str) -> Finding {
        self.policy = Some(name.to_owned());
        self
    }

    /// The nodes concerned, without those that are only compared with them.
    pub(crate) fn at_fault(&self) -> impl Iterator<Item = NodeRef> {
        let compared: HashSet<NodeRef> = self.compared.iter().map(|(node, _)| *node).collect();
        self.nodes.iter().copied().filter(move |node| !compared.contains(node))
    }

    /// The nodes to change.
    pub(crate) fn culprits(&self) -> Vec<NodeRef> {
        self.blame.as_ref().map_or_else(|| self.at_fault().collect(), |blame| blame.nodes.clone())
    }

    /// Is all of its advice plain text?
    pub(crate) fn has_only_prose(&self) -> bool {
        self.advice.iter().all(|part| matches!(part, Advice::Text(_)))
    }

    /// The settings that its advice gives.
    pub(crate) fn new_values(&self) -> impl Iterator<Item = &advice::NewValues> {
        self.advice.iter().filter_map(|part| if let Advice::Set(new) = part { Some(new) } else { None })
    }

    /// Every label, the primary one first.
    pub(crate) fn labels(&self) -> impl Iterator<Item = (&Label, bool)> {
        std::iter::once((&self.primary, true)).chain(self.related.iter().map(|label| (label, false)))
    }
}
