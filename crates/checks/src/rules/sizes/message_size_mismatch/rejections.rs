//! The finding for a producer that may send more than any of its topics accepts.

use super::misplaced::IgnoredLimits;
use super::raise;
use crate::base::english::rough_size;
use crate::base::lookups::client_limits::{MAX_REQUEST_SIZE, clients, written};
use crate::base::lookups::size_limits::{DEFAULT_LIMIT, MESSAGE_MAX_BYTES, broker_limits, smallest};
use crate::base::prelude::*;
use crate::rules::sizes::accepted::{AppliedLimit, LimitHolder};
use crate::rules::sizes::comparison::{ClusterLimits, MessageFit, SizeComparison};
use crate::rules::sizes::producers::{LimitBasis, Producer};
use kraftlint_model::clients::size_limits::ProducerReach;

const WHY: &str = "Messages that exceed the lower limit are rejected with a RecordTooLargeException.";

/// The highest limit that someone has given a consumer or the replicas.
fn largest_fetch(cx: &OneCluster<'_>, brokers: &[&Node]) -> i64 {
    let consumers = clients(cx, cx.cluster, ClientKind::Consumer);
    let of_consumers = consumers.filter_map(|consumer| written(&consumer, "max.partition.fetch.bytes"));

    let mut of_replicas = broker_limits(brokers, "replica.fetch.max.bytes");
    of_replicas.retain(|limit| limit.set_by_user().is_some());

    of_consumers.map(|(bytes, _)| bytes).chain(of_replicas.iter().map(|limit| limit.bytes)).fold(0, i64::max)
}

pub(super) struct Rejections<'m> {
    cx: &'m Context<'m>,
    limits: &'m ClusterLimits<'m>,
    misplaced: &'m IgnoredLimits<'m>,
    largest_fetch: i64,
    /// The broker with the lowest limit.
    strictest: Option<&'m Node>,
}

impl<'m> Rejections<'m> {
    pub(super) fn new(
        cx: &'m OneCluster<'_>,
        brokers: &[&'m Node],
        limits: &'m ClusterLimits<'m>,
        misplaced: &'m IgnoredLimits<'m>,
    ) -> Rejections<'m> {
        let strictest = smallest(brokers, MESSAGE_MAX_BYTES).map(|(node, _)| node);
        Rejections { cx, limits, misplaced, largest_fetch: largest_fetch(cx, brokers), strictest }
    }

    pub(super) fn finding(&self, compared: &SizeComparison<'_>) -> Option<Finding> {
        let producer = compared.producer;
        let finding = match compared.fit {
            MessageFit::Nowhere { cap, in_files } => {
                let finding = self.weighed(self.rejected(compared, cap), compared, cap, in_files);
                match self.limits.files.most(&producer.topic_names()) {
                    Some(promised) if in_files.is_none() && !cap.is_from_state() => {
                        finding.related(promised.place(), "this limit is not in the saved state")
                    }
                    _ => finding,
                }
            }
            MessageFit::OnlyInState { own: Some((in_files, real)) } => {
                only_in_files(producer, in_files, real)
            }
            _ => return None,
        };

        // The guess that a producer is for this cluster is only named in a finding about one of its nodes.
        Some(match self.strictest {
            Some(node) if producer.basis == LimitBasis::Name || self.involves_brokers(producer) => {
                finding.node(node)
            }
            _ => finding,
        })
    }

    /// The node is a part of the fingerprint, so the state has no say in it.
    fn involves_brokers(&self, producer: &Producer<'_>) -> bool {
        let cap = self.limits.files.most(&producer.configured_topics());
        !self.limits.files.all_override || cap.is_some_and(|cap| matches!(cap.holder, LimitHolder::File(_)))
    }

    fn weighed(
        &self,
        mut finding: Finding,
        compared: &SizeComparison<'_>,
        cap: AppliedLimit<'_>,
        in_files: Option<AppliedLimit<'_>>,
    ) -> Finding {
        let producer = compared.producer;
        if producer.basis == LimitBasis::Setting {
            finding.impact.why_only_warning = match in_files {
                Some(cap) => self.why_unproven(producer, cap),
                None => Some("the saved state may be out of date"),
            };
            if finding.impact.why_only_warning.is_none() {
                return finding.severity(Severity::Error);
            }
        }
        finding.severity(if compared.may_shrink_to(cap.bytes) { Severity::Info } else { Severity::Warning })
    }

    /// Why the files do not prove that messages are rejected.
    fn why_unproven(&self, producer: &Producer<'_>, cap: AppliedLimit<'_>) -> Option<&'static str> {
        const OTHER_TOPIC: &str = "the large messages may go to another topic";
        if self.limits.files.most(&[]).is_some_and(|other| other.bytes >= producer.bytes) {
            return Some(OTHER_TOPIC);
        }
        if cap.is_dynamic() || cap.is_of_topic_file() {
            return Some("the files do not show that this limit was applied");
        }
        if matches!(cap.holder, LimitHolder::File(node) if node.roles().is_none()) {
            return Some("the files do not show that this node is a broker");
        }

        let of_brokers = self.limits.files.inherited.map_or(0, |cap| cap.bytes);
        if producer.configured_topics().is_empty() && !(cap.bytes..producer.bytes).contains(&of_brokers) {
            return Some(OTHER_TOPIC);
        }

        // A producer's limit only says what it may send. Someone who has also raised that of a broker, a
        // topic, a consumer or the replicas does expect large messages.
        let accepted = cap.bytes.max(of_brokers);
        let are_expected = accepted > DEFAULT_LIMIT || self.largest_fetch > accepted;
        (!are_expected).then_some("the files do not show that such large messages are really sent")
    }

    fn rejected(&self, compared: &SizeComparison<'_>, cap: AppliedLimit<'_>) -> Finding {
        let (producer, all, bytes) = (compared.producer, self.limits.running(), cap.bytes);
        let lower = match producer.value {
            // It may be written in another unit.
            Some(_) if producer.basis == LimitBasis::Name => {
                format!("Lower {} to at most {bytes} bytes.", producer.key)
            }
            Some(_) => format!("Lower the producer's {} to {bytes}.", producer.key),
            None => format!("Set the producer's {MAX_REQUEST_SIZE} to {bytes}."),
        };

        // One topic's limit does not hide that the others are too small as well.
        let inherited = all
            .inherited
            .filter(|own| cap.is_of_topic() && own.bytes < producer.bytes && producer.topics.len() != 1);
        let but = format!(
            "{} only {}{}{}{}",
            all.who_accepts(cap),
            size(bytes),
            compared.condition(bytes),
            if inherited.is_some() { all.for_other_topics(cap) } else { String::new() },
            other_clusters(producer.reach),
        );
        let meant = self.misplaced.meant_for(cap);
        let rename = meant.and_then(|_| self.misplaced.rename(all, producer.bytes));
        let mut finding = match meant {
            Some(meant) => {
                let but = format!("{but}; {meant} has no effect on a broker");
                self.misplaced.show(finding(producer, &but))
            }
            None => finding(producer, &but),
        };
        if let LimitHolder::Topic(name) = cap.holder {
            let named = producer.topics.iter().find(|topic| topic.as_str() == name);
            finding = finding.related_if(named.copied(), "the producer writes to this topic");
        }

        // A higher limit of the brokers does not help if it writes to a topic that has its own.
        let to_raise = if producer.topics.is_empty() { all.highest.unwrap_or(cap) } else { cap };
        let mut finding = cap.show(to_raise.show(finding));
        let who = if cap.is_of_topic() { "a topic" } else { "Kafka" };
        finding.impact.size_fault = Some(format!("{who} rejects messages above {}", rough_size(bytes)));
        if let Some(inherited) = inherited {
            finding = inherited.show(finding);
        }
        if let Some(rename) = rename {
            return finding.help(rename);
        }

        finding = finding.help(WHY).advise(lower);
        let finding = match raise::instead(self.cx, all, to_raise, producer.bytes) {
            Some(raise) if inherited.is_some() => finding.advise(raise).advise(format!(
                "For topics without their own limit, you can raise {MESSAGE_MAX_BYTES} on every broker instead."
            )),
            Some(raise) => finding.advise(raise),
            None => finding,
        };
        if meant.is_some() { self.misplaced.advise_removal(finding) } else { finding }
    }
}

/// The state may be old, so the finding stays as a hint.
fn only_in_files(producer: &Producer<'_>, in_files: AppliedLimit<'_>, real: AppliedLimit<'_>) -> Finding {
    let finding = finding(producer, &format!("the files only allow {}", size(in_files.bytes)));
    real.show(in_files.show(finding)).severity(Severity::Info).label("more than the files allow").help(
        "Add the higher limit from the saved state to the files. The running cluster has it, but a new cluster \
         built from these files would not.",
    )
}

fn other_clusters(reach: &ProducerReach) -> &'static str {
    match reach {
        ProducerReach::SameAddress => "; this is one of several clusters at the producer's address",
        ProducerReach::OrOneOf(_) => {
            "; the other clusters that the producer may reach have too low a limit as well"
        }
        ProducerReach::Likely | ProducerReach::Unsure(_) => "",
    }
}

fn finding(producer: &Producer<'_>, but: &str) -> Finding {
    let message = format!("{}, but {but}", producer.may_send());
    let finding = match producer.value {
        Some(value) => Finding::at(Code::KL401, value, &message).label("the producer's limit"),
        None => Finding::new(Code::KL401, producer.place(), &message)
            .label(format!("uses the default {MAX_REQUEST_SIZE}")),
    };
    finding.summary(message).keys([MAX_REQUEST_SIZE, MESSAGE_MAX_BYTES])
}
