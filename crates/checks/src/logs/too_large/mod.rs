//! Which side rejected a large message, where the files set that limit, and which key to raise.

mod rejection;

use crate::base::lookups::client_limits::{DEFAULT_BUFFER, DEFAULT_REQUEST, MAX_REQUEST_SIZE};
use crate::base::lookups::size_limits::{
    DEFAULT_LIMIT, DEFAULT_SOCKET_REQUEST, MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES,
};
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::rules::sizes::in_files::{self, BUFFER_MEMORY, LimitLevel, SizeLimit};
use kraftlint_model::LoadedModel;
use kraftlint_reading::source::Sources;
pub(super) use rejection::LoggedRejection;
use rejection::RejectedBy;

/// The message size limits in the user's files. Empty if the files are not available.
#[derive(Default)]
pub struct ConfiguredLimits {
    /// The files that the places of the limits refer to.
    pub sources: Sources,
    all: Vec<SizeLimit>,
}

impl ConfiguredLimits {
    /// Collects the limits of all clusters.
    pub fn of(loaded: LoadedModel, settings: &Settings) -> ConfiguredLimits {
        let cx = Context::new(&loaded, settings);
        let mut all = Vec::new();
        for (at, cluster) in loaded.clusters.entries() {
            all.extend(in_files::limits(&OneCluster::new(&cx, at, cluster)));
        }
        ConfiguredLimits { sources: loaded.sources, all }
    }
}

/// An error in a log about a message that was too large.
pub struct TooLarge(LoggedRejection);

/// What the files add to a [`TooLarge`].
pub struct SizeAdvice {
    /// The limits that matter, each with its place. Those that may have been exceeded come first.
    pub limits: Vec<(Span, String)>,
    /// What to change.
    pub help: String,
}

impl TooLarge {
    /// Reads the error behind a known `line` of `log`, if it is about a size.
    pub fn of(log: &str, line: &super::KnownLine) -> Option<TooLarge> {
        if !line.rules.contains(&Code::KL401) {
            return None;
        }
        LoggedRejection::at(&Vec::from_iter(log.lines()), line.number).map(TooLarge)
    }

    /// Whether the log shows if the producer or a broker rejected the message.
    pub fn shows_side(&self) -> bool {
        !matches!(self.0.side, RejectedBy::Unknown(_))
    }

    /// Who rejected the message, and because of which limit.
    pub fn meaning(&self) -> String {
        let (text, default) = match self.0.side {
            RejectedBy::Producer(key) => (
                format!(
                    "The producer itself rejected this message, so it never reached a broker. The message is \
                     larger than the producer's {key}."
                ),
                (key == MAX_REQUEST_SIZE).then_some(DEFAULT_REQUEST),
            ),
            RejectedBy::Broker => (
                format!(
                    "A broker rejected this message. The limit is the topic's {MAX_MESSAGE_BYTES} or, if the \
                     topic does not set one, the broker's {MESSAGE_MAX_BYTES}."
                ),
                Some(DEFAULT_LIMIT),
            ),
            RejectedBy::Unknown(_) => (
                "A message was too large. This line does not say whether the producer or a broker rejected it."
                    .to_owned(),
                None,
            ),
        };
        let Some(limit) = self.0.limit else { return text };
        let remark = if default == Some(limit) { ", the default" } else { "" };
        format!("{text} That limit is currently {}{remark}.", size(limit))
    }

    /// Compares the error with the `limits` in the files.
    pub fn advice(&self, limits: &ConfiguredLimits) -> SizeAdvice {
        let (shown, help) = match self.0.side {
            RejectedBy::Producer(key) => self.for_producer(key, &limits.all),
            RejectedBy::Broker => self.for_broker(&limits.all),
            RejectedBy::Unknown(key) => {
                let help = format!(
                    "Raise every limit that is below your largest message: the producer's {key}, the broker's \
                     {MESSAGE_MAX_BYTES}, and the topic's {MAX_MESSAGE_BYTES} if it sets one."
                );
                (Vec::from_iter(limits.all.iter().filter(|limit| limit.level != LimitLevel::Buffer)), help)
            }
        };

        let mut rows = Vec::new();
        for limit in shown {
            let row = (limits.sources.origin(limit.place), describe(limit));
            if !rows.contains(&row) {
                rows.push(row);
            }
        }
        SizeAdvice { limits: rows, help }
    }

    fn for_producer<'l>(&self, key: &str, all: &'l [SizeLimit]) -> (Vec<&'l SizeLimit>, String) {
        let is_java = matches!(key, MAX_REQUEST_SIZE | BUFFER_MEMORY);
        let level = if key.starts_with("buffer") { LimitLevel::Buffer } else { LimitLevel::Request };
        let own = all.iter().filter(|limit| limit.level == level && (is_java || limit.is_by_name));
        let (exceeded, mut others): (Vec<_>, Vec<_>) = own.partition(|limit| self.fits(limit, self.0.size));
        others.retain(|limit| !limit.is_default);

        let mut help = vec![self.raise_producer(key, &exceeded)];
        if exceeded.is_empty() && !others.is_empty() {
            help.push("Your files set a different value: either they belong to another producer, or that value has not taken effect.".to_owned());
        }
        if exceeded.is_empty() && others.is_empty() && is_java {
            help.push(format!(
                "In Spring Boot, the key is spring.kafka.producer.properties.{key}; on a Connect worker, it is producer.{key}."
            ));
        }
        if key == MAX_REQUEST_SIZE && self.0.size.is_some_and(|size| size > DEFAULT_BUFFER) {
            help.push(format!(
                "The producer's {BUFFER_MEMORY} (32 MiB by default) must be at least as large."
            ));
        }

        let is_reached = |limit: &&SizeLimit| {
            exceeded.is_empty() || exceeded.iter().any(|own| own.cluster == limit.cluster)
        };
        let accepted = Vec::from_iter(self.accepted(all).into_iter().filter(is_reached));
        help.push(self.after_producer(&accepted));
        ([exceeded, others, accepted].concat(), help.join(" "))
    }

    fn raise_producer(&self, key: &str, exceeded: &[&SizeLimit]) -> String {
        let (target, owners) = (self.target(), distinct(exceeded.iter().map(|limit| &limit.owner)));
        match owners.as_slice() {
            [] => format!("Set {key} to {target} in the producer's own configuration."),
            [owner] => format!("Set {} to {target} for {owner}.", keys(exceeded)),
            _ => format!("Set {} to {target} for the producer that logged this line.", keys(exceeded)),
        }
    }

    /// Whether the brokers and topics will accept the message once the producer sends it.
    fn after_producer(&self, accepted: &[&SizeLimit]) -> String {
        let unknown = format!(
            "The broker's {MESSAGE_MAX_BYTES} (1 MiB by default), or the topic's {MAX_MESSAGE_BYTES} if it sets \
             one, must also allow that size."
        );
        let Some(sent) = self.0.size else { return unknown };

        let is_too_low = |limit: &&SizeLimit| limit.bytes.is_some_and(|bytes| bytes < sent);
        let too_low = Vec::from_iter(accepted.iter().copied().filter(is_too_low));
        if !too_low.is_empty() {
            return format!(
                "Unless compression shrinks the message enough, a broker will reject it next. {}",
                self.raise_accepted(&too_low)
            );
        }

        // `None`, an unknown limit, is the smallest.
        let Some(Some(lowest)) = accepted.iter().map(|limit| limit.bytes).min() else { return unknown };
        let who = if accepted.iter().all(|limit| is_topic(limit)) {
            "topic already accepts"
        } else {
            "brokers already accept"
        };
        let of_brokers =
            accepted.iter().filter(|limit| !is_topic(limit)).filter_map(|limit| limit.bytes).min();
        let text = format!("According to your files, the {who} {}.", size(of_brokers.unwrap_or(lowest)));
        if sent > DEFAULT_SOCKET_REQUEST {
            return format!(
                "{text} Their socket.request.max.bytes (100 MiB by default) must also allow this message."
            );
        }
        text
    }

    fn for_broker<'l>(&self, all: &'l [SizeLimit]) -> (Vec<&'l SizeLimit>, String) {
        // The message has passed its producer, so it is no larger than the highest limit of a producer.
        let producers =
            Vec::from_iter(all.iter().filter(|own| own.level == LimitLevel::Request && !own.is_default));
        let most_sent = producers.iter().map(|limit| limit.bytes.unwrap_or(i64::MAX)).max();
        let sent = self.0.size.or(most_sent.map(|bytes| bytes.max(DEFAULT_REQUEST)));

        let (exceeded, others): (Vec<_>, Vec<_>) =
            self.accepted(all).into_iter().partition(|limit| self.fits(limit, sent));
        let help = if !exceeded.is_empty() {
            let mut help = self.raise_accepted(&exceeded);
            if !exceeded.iter().any(|limit| is_topic(limit)) {
                help += &format!(
                    " If the topic got its own {MAX_MESSAGE_BYTES} outside these files, raise that instead."
                );
            }
            help
        } else if others.is_empty() {
            format!(
                "If the topic sets {MAX_MESSAGE_BYTES}, set it to {}. Otherwise raise {MESSAGE_MAX_BYTES} \
                 (1 MiB by default) on every broker.",
                self.target()
            )
        } else if self.0.size.is_none() && self.0.limit.is_none() {
            format!(
                "The producers in your files stay within these limits. If another producer sent the message, \
                 raise the limit to {}. Otherwise the topic probably got a lower {MAX_MESSAGE_BYTES} elsewhere \
                 (look it up with kafka-configs --describe), or the brokers were not restarted with these files.",
                self.target()
            )
        } else {
            format!(
                "The limits in your files do not explain this error. The topic probably got its own \
                 {MAX_MESSAGE_BYTES} elsewhere: look it up with kafka-configs --describe, and set it to {}. \
                 Otherwise check that the brokers were restarted with the {MESSAGE_MAX_BYTES} in these files.",
                self.target()
            )
        };
        ([exceeded, others, producers].concat(), help)
    }

    /// The advice to raise these limits of topics and brokers.
    fn raise_accepted(&self, limits: &[&SizeLimit]) -> String {
        let (topics, brokers): (Vec<&SizeLimit>, Vec<_>) = limits.iter().partition(|limit| is_topic(limit));
        let names = join_names(&distinct(topics.iter().map(|limit| &limit.owner)));
        let target = self.target();

        let mut help = Vec::new();
        if !topics.is_empty() {
            help.push(format!(
                "For {names}, set {MAX_MESSAGE_BYTES} to {target}; a topic's own limit overrides the broker's. \
                 Apply the change to the existing topic too, for example with kafka-configs --alter."
            ));
        }
        if !brokers.is_empty() {
            let key = keys(&brokers);
            let lead =
                if topics.is_empty() { "On every broker," } else { "For other topics, on every broker," };
            let unset = brokers.iter().filter(|limit| limit.is_default);
            help.push(match unset.filter_map(|limit| limit.ignored_key.as_ref()).min() {
                Some(ignored) => format!(
                    "{lead} rename {ignored}, which brokers ignore, to {key}. Its value must be {target}."
                ),
                None => format!("{lead} set {key} to {target}."),
            });
        }
        help.join(" ")
    }

    /// The limits of brokers and topics that may apply to the topic of the message.
    fn accepted<'l>(&self, all: &'l [SizeLimit]) -> Vec<&'l SizeLimit> {
        let topic = self.0.topic.as_ref();
        let is_own = |limit: &SizeLimit| topic.is_some() && limit.level == LimitLevel::Topic(topic.cloned());
        let has_own = all.iter().any(is_own);
        Vec::from_iter(all.iter().filter(|limit| match &limit.level {
            LimitLevel::Request | LimitLevel::Buffer => false,
            _ if has_own => is_own(limit),
            LimitLevel::Topic(name) => topic.is_none() || name.is_none(),
            LimitLevel::Broker => true,
        }))
    }

    /// Whether `limit` may be the one that rejected a message of at most `sent` bytes.
    fn fits(&self, limit: &SizeLimit, sent: Option<i64>) -> bool {
        let Some(bytes) = limit.bytes else { return true };
        match self.0.limit {
            Some(in_effect) => bytes == in_effect,
            None => sent.is_none_or(|sent| bytes < sent),
        }
    }

    /// The value that a limit needs, as the end of "set it to".
    fn target(&self) -> String {
        match self.0.size {
            Some(bytes) => format!("at least {bytes} bytes"),
            None => "more than the size of your largest message".to_owned(),
        }
    }
}

fn is_topic(limit: &SizeLimit) -> bool {
    matches!(limit.level, LimitLevel::Topic(_))
}

fn keys(limits: &[&SizeLimit]) -> String {
    distinct(limits.iter().map(|limit| limit.key.as_str())).join(" or ")
}

fn describe(limit: &SizeLimit) -> String {
    let SizeLimit { key, owner, .. } = limit;
    match limit.bytes {
        Some(bytes) if limit.is_default => {
            format!("{key} is not set for {owner}; the default is {}", size(bytes))
        }
        Some(bytes) => format!("{key} is {} for {owner}", size(bytes)),
        None => format!("the value of {key} for {owner} is not known"),
    }
}
