//! A place that names a size limit.

use std::rc::Rc;

use super::clues::OwnerClues;
use super::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{self, LimitName};
use kraftlint_knowledge::neighbour::variables::bare;

pub(super) const KEY: &str = "max.request.size";

#[derive(Clone)]
pub(super) struct LimitMention {
    pub(super) name: LimitName,
    pub(super) place: Span,
    pub(super) owner: LimitOwner,
    pub(super) size: Option<MentionedSize>,
    /// The variable for which `size` is only the default.
    pub(super) default_of: Option<String>,
    /// The limit whose value it only hands on.
    pub(super) refers_to: Option<LimitName>,
    /// Its key together with those above it, as `bare` gives them.
    pub(super) whole_key: String,
    /// The profile in its key, as in Quarkus's `%prod.`.
    pub(super) profile: Option<String>,
    /// Those of its own part of the file, then those that all parts share.
    pub(super) clues: Vec<Rc<OwnerClues>>,
    /// The container that gets it in a variable.
    pub(super) process: Option<ProcessRef>,
    /// The topic that code creates with it.
    pub(super) topic: Option<String>,
    /// Its producer compresses by default, or according to the file to which the limit is handed.
    pub(super) compresses: bool,
}

impl LimitMention {
    pub(super) fn new(name: LimitName, place: Span, owner: LimitOwner) -> LimitMention {
        LimitMention {
            whole_key: bare(&name.written),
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

    /// For a key that is known to mean `max.request.size`.
    pub(super) fn of_producer(key: &str, place: Span) -> Option<LimitMention> {
        let name = LimitName {
            written: key.to_owned(),
            has_prefix: key != KEY,
            ..limit_names::all(KEY.as_bytes()).pop()?
        };
        Some(LimitMention::new(name, place, LimitOwner::Producer))
    }

    /// Does it replace the limit in the files of the brokers, for one topic or for all?
    pub(super) fn overrides_brokers(&self) -> bool {
        let is_of_topic = self.name.stem == "maxmessagebytes" || self.whole_key.contains("topic");
        self.owner == LimitOwner::Cluster
            && (is_of_topic || self.clues.iter().any(|clues| clues.alters_configs))
    }
}

#[derive(Clone)]
pub(super) struct MentionedSize {
    pub(super) bytes: i64,
    pub(super) written: Text,
}

impl MentionedSize {
    /// The value that the model has for a name.
    pub(super) fn of(name: &LimitName, value: &Text) -> Option<MentionedSize> {
        Some(MentionedSize { bytes: value.number::<i64>()?.checked_mul(name.unit?)?, written: value.clone() })
    }
}
