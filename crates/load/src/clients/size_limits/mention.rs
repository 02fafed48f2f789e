//! A place in a file that names a message size limit, and the size that it sets.

use std::rc::Rc;

use super::clues::OwnerClues;
use super::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{self, LimitName};
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::UnattributedSizeLimit;

/// The size limit of Kafka's Java producer.
pub(super) const MAX_REQUEST_SIZE: &str = "max.request.size";

/// A key, variable or identifier that names a size limit, with what the surrounding text says about the limit.
#[derive(Clone)]
pub(super) struct LimitMention {
    pub(super) name: LimitName,
    pub(super) place: Span,
    pub(super) owner: LimitOwner,
    /// The size, if the value is known.
    pub(super) size: Option<MentionedSize>,
    /// The variable for which `size` is only the default, such as `SIZE` in `${SIZE:-1000}`.
    pub(super) default_of: Option<String>,
    /// The limit that supplies the value, such as `MAX_REQUEST_SIZE` in `max_request_size=MAX_REQUEST_SIZE`. A name that is only read
    /// refers to itself.
    pub(super) refers_to: Option<LimitName>,
    /// The keys of the enclosing blocks and the name, joined and normalized by [`relaxed_name`], such as `outputkafkamaxmessagebytes`.
    pub(super) full_key: String,
    /// The profile or stage in the key or in an enclosing block, as in Quarkus's `%prod.`.
    pub(super) profile: Option<String>,
    /// The clues about the limit's program, nearest first: from its container, its part of the file, and the file as a whole.
    pub(super) clues: Vec<Rc<OwnerClues>>,
    /// The container that gets the limit in a variable.
    pub(super) process: Option<ProcessRef>,
    /// The topic that code creates with the limit.
    pub(super) topic: Option<String>,
    /// Whether the producer compresses by default, or according to the file to which the limit is passed.
    pub(super) compresses: bool,
}

impl LimitMention {
    /// Creates a mention without a size or clues.
    pub(super) fn new(name: LimitName, place: Span, owner: LimitOwner) -> LimitMention {
        LimitMention {
            full_key: relaxed_name(&name.written),
            name,
            place,
            owner,
            size: None,
            default_of: None,
            refers_to: None,
            profile: None,
            clues: Vec::new(),
            process: None,
            topic: None,
            compresses: false,
        }
    }

    /// Creates a mention for a `key` that is known to mean the producer's `max.request.size`.
    pub(super) fn for_producer(key: &str, place: Span) -> Option<LimitMention> {
        let name = LimitName {
            written: key.to_owned(),
            has_prefix: key != MAX_REQUEST_SIZE,
            ..limit_names::find_all(MAX_REQUEST_SIZE.as_bytes()).pop()?
        };
        Some(LimitMention::new(name, place, LimitOwner::Producer))
    }

    /// Returns `true` if the limit overrides the one in the brokers' files, either as a topic's limit or as a dynamic setting.
    pub(super) fn overrides_brokers(&self) -> bool {
        let is_topic_limit = self.name.stem == "maxmessagebytes" || self.full_key.contains("topic");
        self.owner == LimitOwner::Cluster
            && (is_topic_limit || self.clues.iter().any(|clues| clues.alters_configs))
    }

    /// Returns the place of the size, or the place of the mention if the size is unknown.
    pub(super) fn value_place(&self) -> Span {
        self.size.as_ref().map_or(self.place, |size| size.written.span())
    }

    pub(super) fn to_unattributed_limit(&self) -> UnattributedSizeLimit {
        UnattributedSizeLimit { place: self.place, bytes: self.size.as_ref().map(|size| size.bytes) }
    }
}

/// The value of a limit, in bytes and as it is written.
#[derive(Clone)]
pub(super) struct MentionedSize {
    pub(super) bytes: i64,
    pub(super) written: Text,
}

impl MentionedSize {
    /// Parses a plain number in the unit of `name`, so that `MAX_REQUEST_SIZE_MB=2` is 2 MiB.
    pub(super) fn parse(name: &LimitName, value: &Text) -> Option<MentionedSize> {
        let bytes = value.number::<i64>()?.checked_mul(name.unit?)?;
        Some(MentionedSize { bytes, written: value.clone() })
    }
}
