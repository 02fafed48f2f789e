//! What a log says about a message that was too large.
//!
//! Sources: `KafkaProducer.ensureValidRecordSize`, `Errors.MESSAGE_TOO_LARGE` and `UnifiedLog` in Kafka, `producer/kafka.py` in
//! kafka-python, and `async_producer.go` in Sarama. A broker sends the same error for its own limit and for that of a topic. franz-go,
//! kafka-go and Sarama 1.38 to 1.41.0 also use the broker's words for their own limit.

use crate::base::diagnostic::Code;
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::logs::entries::{split_name, without_colours};
use crate::rules::sizes::in_files::BUFFER_MEMORY;

/// A terminal may have wrapped the error over this many lines.
const MOST_LINES: usize = 4;

/// Who rejected the message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RejectedBy {
    /// The producer, because of the setting with this name.
    Producer(&'static str),
    Broker,
    /// Either of them. The text names the producer's limit.
    Unknown(&'static str),
}

const OF_ANY_PRODUCER: &str = "max.request.size (message.max.bytes in librdkafka)";
const OF_FRANZ_GO: &str = "ProducerBatchMaxBytes";

/// franz-go 1.22 adds this size to its error, and a second one if a broker has rejected the batch.
const UNCOMPRESSED: &str = "(uncompressed_bytes=";

/// The phrases that show the side, in lower case and without spaces.
const PHRASES: [(&str, RejectedBy); 13] = [
    ("max.request.sizeconfiguration", RejectedBy::Producer(MAX_REQUEST_SIZE)),
    ("buffer.memoryconfiguration", RejectedBy::Producer(BUFFER_MEMORY)),
    ("max_request_sizeconfiguration", RejectedBy::Producer("max_request_size")),
    ("buffer_memoryconfiguration", RejectedBy::Producer("buffer_memory")),
    ("configuredproducer.maxmessagebytes", RejectedBy::Producer("Producer.MaxMessageBytes")),
    ("largerthanthemaxmessagesize", RejectedBy::Broker),
    ("messagewastoolarge,serverrejected", RejectedBy::Unknown("Producer.MaxMessageBytes")),
    ("messagesizetoolarge:theserverhas", RejectedBy::Unknown("BatchBytes")),
    ("message_too_large:therequestincluded", RejectedBy::Unknown(OF_FRANZ_GO)),
    ("message_too_large", RejectedBy::Broker),
    ("whichexceedsthemaximumconfigured", RejectedBy::Broker),
    ("recordbatchsizeintheappendto", RejectedBy::Broker),
    ("messagebatchsizeis", RejectedBy::Broker),
];

/// The names of errors that either side may raise.
const ERRORS: [&str; 3] = ["recordtoolargeexception", "messagesizetoolarge", "msg_size_too_large"];

/// The producer's error up to its limit. People often cut off the rest.
const SERIALIZED: &str = "byteswhenserialized";

/// Old consumers raise the same exception for their own limit.
const OF_CONSUMER: &str = "largerthanthefetchsize";

const BEFORE_SIZE: [&str; 4] = ["themessageis", "batchsizeis", "maxmessagebytes:", UNCOMPRESSED];
const BEFORE_LIMIT: [&str; 4] =
    ["whichislargerthan", "configuredvalueof", "configuredsizeof", "configuredmessagesizeof"];

#[derive(Debug, PartialEq, Eq)]
pub(in crate::logs) struct LoggedRejection {
    pub(super) side: RejectedBy,
    /// The size of the message, in bytes.
    pub(super) size: Option<i64>,
    /// The limit that was in effect, in bytes.
    pub(super) limit: Option<i64>,
    pub(super) topic: Option<String>,
}

impl LoggedRejection {
    /// Reads the error that starts in the line with this `number`. `None` if that error is not about a size.
    pub(in crate::logs) fn at(lines: &[&str], number: usize) -> Option<LoggedRejection> {
        let own = joined(lines.get(number..)?.iter().take(MOST_LINES));
        let text = own.to_ascii_lowercase().replace(char::is_whitespace, "");
        if text.contains(OF_CONSUMER) {
            return None;
        }
        let (side, end) = side_in(&text)?;

        // The numbers of a later error must not be taken for those of this one.
        let text = text.split_at_checked(end).map_or(&*text, |(start, rest)| {
            let next = ERRORS.iter().chain(&[SERIALIZED]).filter_map(|error| rest.find(error)).min();
            next.and_then(|next| text.get(..start.len() + next)).unwrap_or(&text)
        });
        let size = BEFORE_SIZE.iter().find_map(|mark| number_after(text, mark));
        let limit = BEFORE_LIMIT.iter().find_map(|mark| number_after(text, mark));

        let mut rejection = LoggedRejection { side, size, limit, topic: topic_at(lines, number) };
        match side {
            RejectedBy::Producer(_) => {
                rejection.limit = limit.or_else(|| number_after(text, &format!(":{}>", size?)));
            }
            RejectedBy::Broker => rejection.size = size.or_else(|| number_before(text, "byteswhichexceeds")),
            RejectedBy::Unknown(_) => (rejection.size, rejection.limit) = (None, None),
        }
        Some(rejection)
    }

    /// Whether `rule` is about the other side, or about another topic.
    pub(in crate::logs) fn rules_out(&self, rule: Code) -> bool {
        let may_be_offsets = self.topic.as_deref().is_none_or(|topic| topic == "__consumer_offsets");
        match self.side {
            RejectedBy::Producer(_) => matches!(rule, Code::KL613 | Code::KL963),
            RejectedBy::Broker => rule == Code::KL876 || (rule == Code::KL613 && !may_be_offsets),
            RejectedBy::Unknown(_) => false,
        }
    }
}

/// The lines as one text, without colours and the names of containers.
fn joined<'l>(lines: impl Iterator<Item = &'l &'l str>) -> String {
    let mut text = String::new();
    for line in lines {
        let line = without_colours(line);
        text.extend([split_name(&line).map_or(&*line, |(_, rest)| rest), " "]);
    }
    text
}

/// The side that the first phrase in `text` shows, and the position of that phrase.
fn side_in(text: &str) -> Option<(RejectedBy, usize)> {
    let found = PHRASES.iter().filter_map(|(phrase, side)| Some((*side, text.find(phrase)?)));
    match found.min_by_key(|(_, at)| *at) {
        Some((RejectedBy::Unknown(OF_FRANZ_GO), at)) => return Some((side_for_franz_go(text), at)),
        Some(first) => return Some(first),
        None => {}
    }
    if text.contains(SERIALIZED) {
        let key = if text.contains("totalmemorybuffer") { BUFFER_MEMORY } else { MAX_REQUEST_SIZE };
        return Some((RejectedBy::Producer(key), text.len()));
    }
    ERRORS
        .iter()
        .any(|error| text.contains(error))
        .then_some((RejectedBy::Unknown(OF_ANY_PRODUCER), text.len()))
}

fn side_for_franz_go(text: &str) -> RejectedBy {
    let Some((_, sizes)) = text.split_once(UNCOMPRESSED) else { return RejectedBy::Unknown(OF_FRANZ_GO) };
    let has_one_size = sizes.trim_start_matches(|sign: char| sign.is_ascii_digit()).starts_with(')');
    if has_one_size { RejectedBy::Producer(OF_FRANZ_GO) } else { RejectedBy::Broker }
}

fn number_after(text: &str, mark: &str) -> Option<i64> {
    let (_, rest) = text.split_once(mark)?;
    rest.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

fn number_before(text: &str, mark: &str) -> Option<i64> {
    let (start, _) = text.split_once(mark)?;
    start.rsplit(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

/// The topic that a client names before the exception: in the same line, or in an error in the line above.
fn topic_at(lines: &[&str], number: usize) -> Option<String> {
    let line = |number: usize| joined(lines.get(number).into_iter());
    topic_in(&line(number)).or_else(|| {
        let above = line(number.checked_sub(1)?);
        let is_error = ["error", "exception", "fail"].iter().any(|word| above.to_lowercase().contains(word));
        topic_in(&above).filter(|_| is_error)
    })
}

/// The last topic that `text` names, as in `to topic orders` or `on topic-partition orders-0`.
fn topic_in(text: &str) -> Option<String> {
    let mut found = Vec::new();
    for mark in [" to topic ", " on topic-partition ", " append to ", " topartition ", " to partition "] {
        let Some((start, rest)) = text.rsplit_once(mark) else { continue };
        let is_in_name = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, '.' | '_' | '-');
        let word = rest.split(|sign| !is_in_name(sign)).next().unwrap_or_default();
        let name = match word.rsplit_once('-') {
            _ if mark == " to topic " => word,
            Some((name, partition)) if partition.parse::<u32>().is_ok() => name,
            _ => continue,
        };
        found.push((start.len(), name));
    }
    found.into_iter().max().map(|(_, name)| name.to_owned()).filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(log: &str) -> (RejectedBy, Option<i64>, Option<i64>, Option<String>) {
        let LoggedRejection { side, size, limit, topic } =
            LoggedRejection::at(&Vec::from_iter(log.lines()), 0).unwrap();
        (side, size, limit, topic)
    }

    #[test]
    fn a_wrapped_error_is_read_as_a_whole() {
        let log = "app-1 | The message is 900 bytes when serialized which is larger th\n\
                   app-1 | an 800, which is the value of the max.request.size configuration.";
        assert_eq!(read(log), (RejectedBy::Producer(MAX_REQUEST_SIZE), Some(900), Some(800), None));
    }

    #[test]
    fn the_log_of_a_broker_names_the_topic() {
        let log = "The record batch size in the append to raw-scans-12 is 900 bytes which exceeds the maximum configured value of 800).";
        assert_eq!(read(log), (RejectedBy::Broker, Some(900), Some(800), Some("raw-scans".to_owned())));
    }

    #[test]
    fn the_next_error_is_not_mixed_in() {
        let log = "The request included a message larger than the max message size the server will accept.\n\
                   RecordTooLargeException: The message is 900 bytes when serialized which is larger than 800";
        assert_eq!(read(log), (RejectedBy::Broker, None, None, None));
    }
}
