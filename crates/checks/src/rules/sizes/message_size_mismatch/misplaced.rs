//! The limit of a topic or a producer on a broker. Kafka ignores it there, but it shows what was meant.

use std::fmt;

use crate::base::advice::key_spelling::spelled;
use crate::base::diagnostic::Label;
use crate::base::finding::Blame;
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::{MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES, has_room_for, limit, number};
use crate::base::prelude::*;
use crate::rules::sizes::accepted::{AcceptedSizes, AppliedLimit, LimitHolder};
use crate::rules::sizes::producers::Producer;

const REPLICA_FETCH: &str = "replica.fetch.max.bytes";

/// A limit that the user has written on a broker.
#[derive(Clone, Copy)]
pub(super) struct WrittenLimit<'m> {
    node: &'m Node,
    setting: &'m Setting,
    pub(super) bytes: i64,
}

impl WrittenLimit<'_> {
    /// The name that `key` must have in the place of this setting: a property stays a property, and a variable keeps its prefix.
    fn spell(&self, key: &str) -> String {
        let in_capitals = |key: &str| key.to_uppercase().replace('.', "_");
        let (name, own) = (self.setting.name.as_str(), self.setting.key());
        if let Some(prefix) = name.strip_suffix(own) {
            return format!("{prefix}{key}");
        }
        match name.strip_suffix(&in_capitals(own)) {
            Some(prefix) => format!("{prefix}{}", in_capitals(key)),
            None => spelled(self.node, key),
        }
    }
}

impl fmt::Display for WrittenLimit<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.setting.key(), self.bytes)
    }
}

fn written<'m>(brokers: &[&'m Node], key: &str) -> Vec<WrittenLimit<'m>> {
    let mut all = Vec::new();
    for node in brokers {
        let Some(setting) = node.settings.get(key).filter(|own| own.origin != SettingOrigin::Image) else {
            continue;
        };
        all.extend(setting.value.known_str().and_then(number).map(|bytes| WrittenLimit {
            node,
            setting,
            bytes,
        }));
    }
    all
}

/// The limits that the brokers of one cluster ignore.
pub(super) struct IgnoredLimits<'m> {
    of_topics: Vec<WrittenLimit<'m>>,
    of_producers: Vec<WrittenLimit<'m>>,
}

impl<'m> IgnoredLimits<'m> {
    pub(super) fn on(brokers: &[&'m Node]) -> IgnoredLimits<'m> {
        IgnoredLimits {
            of_topics: written(brokers, MAX_MESSAGE_BYTES),
            of_producers: written(brokers, MAX_REQUEST_SIZE),
        }
    }

    fn all(&self) -> impl Iterator<Item = &WrittenLimit<'m>> {
        self.of_topics.iter().chain(&self.of_producers)
    }

    /// The one that should have changed this limit of a broker.
    pub(super) fn meant_for(&self, cap: AppliedLimit<'_>) -> Option<&WrittenLimit<'m>> {
        self.all().find(|own| matches!(cap.holder, LimitHolder::File(_)) && own.bytes != cap.bytes)
    }

    /// Adds a label for each ignored limit.
    pub(super) fn show(&self, mut finding: Finding) -> Finding {
        for own in self.all() {
            let is_for_topics = own.setting.key() == MAX_MESSAGE_BYTES;
            let label = if is_for_topics { "a topic setting" } else { "a producer setting" };
            finding = finding.related(own.setting.name.span(), label);
        }
        finding
    }

    /// Adds the advice to remove the ignored limits, and names the right key.
    pub(super) fn advise_removal(&self, finding: Finding) -> Finding {
        let kinds = Vec::from_iter(self.of_topics.first().into_iter().chain(self.of_producers.first()));
        let Some(first) = kinds.first() else { return finding };
        let names = join_names(&Vec::from_iter(kinds.iter().map(|own| own.setting.name.as_str())));
        let right = spelled(first.node, MESSAGE_MAX_BYTES);
        finding.advise(format!("Remove {names} from the brokers: a broker's limit is set with {right}."))
    }

    /// The advice to rename the topic's key, if that alone makes every broker accept messages of `bytes`.
    pub(super) fn rename(&self, accepted: &AcceptedSizes<'_>, bytes: i64) -> Option<String> {
        let highest = self.of_topics.iter().map(|own| own.bytes).max()?;
        for (node, cap) in &accepted.brokers {
            let own = self.of_topics.iter().find(|own| own.node == *node)?;
            let has_limit = cap.is_dynamic() || !written(&[node], MESSAGE_MAX_BYTES).is_empty();
            if has_limit || own.bytes < bytes || !has_room_for(node, highest) {
                return None;
            }
        }

        let rename =
            |own: &WrittenLimit<'_>| format!("{} to {}", own.setting.name, own.spell(MESSAGE_MAX_BYTES));
        let mut help =
            format!("Rename {} on each broker", join_names(&distinct(self.of_topics.iter().map(rename))));
        if self.of_topics.iter().any(|own| own.bytes != highest) {
            help += &format!(", and give all brokers the same value, {highest}");
        }
        help += &format!(
            ". Brokers ignore {MAX_MESSAGE_BYTES}, which is a topic setting, so they reject large messages with a RecordTooLargeException."
        );
        if let Some(own) = self.of_producers.first() {
            help += &format!(" Also remove {} from the brokers: it is a producer setting.", own.setting.name);
        }

        let fetches_less = |own: &&WrittenLimit<'_>| {
            limit(own.node, REPLICA_FETCH).is_some_and(|fetch| fetch.bytes < highest)
        };
        if let Some(own) = self.of_topics.iter().find(fetches_less).filter(|_| accepted.brokers.len() > 1) {
            help +=
                &format!(" To keep replication fast, also set {} to {highest}.", own.spell(REPLICA_FETCH));
        }
        Some(help)
    }

    /// The most that producers are meant to send.
    pub(super) fn request(&self) -> Option<&WrittenLimit<'m>> {
        self.of_producers.iter().min_by_key(|own| std::cmp::Reverse(own.bytes))
    }

    /// Compares the limits as they are written.
    pub(super) fn check(
        &self,
        brokers: &[&Node],
        producers: &[&Producer<'_>],
        accepted: &AcceptedSizes<'_>,
    ) -> Option<Finding> {
        let (finding, bytes) =
            among_brokers(brokers, self).or_else(|| below_producer(self, producers, accepted))?;
        let finding = self.advise_removal(self.show(finding)).severity(Severity::Warning);
        Some(finding.advise(what_to_set(brokers, bytes)).keys([MAX_REQUEST_SIZE, MESSAGE_MAX_BYTES]))
    }
}

/// The finding, and how much is meant to be sent.
fn among_brokers(brokers: &[&Node], misplaced: &IgnoredLimits<'_>) -> Option<(Finding, i64)> {
    let sent = misplaced.request()?;
    let real = written(brokers, MESSAGE_MAX_BYTES);
    let accepted = real.iter().chain(&misplaced.of_topics).min_by_key(|own| own.bytes)?;
    if sent.bytes <= accepted.bytes {
        return None;
    }

    let ignored = if accepted.setting.key() == MAX_MESSAGE_BYTES { "both keys" } else { MAX_REQUEST_SIZE };
    let too_high = misplaced.of_producers.iter().filter(|own| own.bytes > accepted.bytes);
    let too_low = real.iter().chain(&misplaced.of_topics).filter(|own| own.bytes < sent.bytes);
    let is_lower_odd = distinct(too_low.map(|own| own.node.node_ref)).len() < too_high.count();

    let message = if is_lower_odd {
        format!("{accepted} on {} is below {sent}, and brokers ignore {ignored}", accepted.node)
    } else {
        format!("{sent} on {} is above {accepted}, and brokers ignore {ignored}", sent.node)
    };
    let mut finding = Finding::at(Code::KL401, sent.setting.place(), &message)
        .summary(message)
        .label("the higher limit")
        .related_value(accepted.setting.place(), "the lower limit")
        .help("max.request.size is a producer setting, so it has no effect on a broker.");
    // Baselines know the finding by the higher limit, so only the blame moves.
    finding.assessment.blame = is_lower_odd.then(|| Box::new(blame_lower(accepted)));
    Some((finding.node(sent.node), sent.bytes))
}

fn blame_lower(lower: &WrittenLimit<'_>) -> Blame {
    let place = lower.setting.place().span();
    let label = Label { span: place, message: "the lower limit".into() };
    Blame { causes: vec![place], nodes: vec![lower.node.node_ref], labels: vec![label] }
}

fn below_producer(
    misplaced: &IgnoredLimits<'_>,
    producers: &[&Producer<'_>],
    accepted: &AcceptedSizes<'_>,
) -> Option<(Finding, i64)> {
    let meant = misplaced.of_topics.iter().min_by_key(|own| own.bytes)?;
    let exceeds = |producer: &&Producer<'_>| {
        let has_own_topic = accepted.most(&producer.topic_names()).is_some_and(|cap| cap.is_of_topic());
        producer.value.is_some() && producer.bytes > meant.bytes && !producer.compresses && !has_own_topic
    };
    let producer = producers.iter().copied().filter(exceeds).max_by_key(|producer| producer.bytes)?;

    let message = format!("{}, but {} sets {meant}, which brokers ignore", producer.may_send(), meant.node);
    let finding = Finding::at(Code::KL401, producer.value?, &message)
        .summary(message)
        .label("the higher limit")
        .help("If the lower limit took effect, the broker would reject the producer's largest messages.");
    Some((finding.node(meant.node), producer.bytes))
}

fn what_to_set(brokers: &[&Node], bytes: i64) -> String {
    // A lower limit would reject messages that pass today.
    let accepts = |node: &&Node| limit(node, MESSAGE_MAX_BYTES).is_some_and(|own| own.bytes >= bytes);
    if brokers.iter().any(accepts) || !brokers.iter().all(|node| has_room_for(node, bytes)) {
        return format!("Keep each producer's {MAX_REQUEST_SIZE} at or below that limit.");
    }
    format!(
        "Set that key to {bytes} on every broker, and set {MAX_REQUEST_SIZE} to {bytes} on each producer."
    )
}
