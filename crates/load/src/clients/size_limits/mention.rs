//! A place that names a size limit.

use std::rc::Rc;

use super::clues::Clues;
use super::owner::Owner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{self, Name};
use kraftlint_knowledge::neighbour::variables::bare;

pub(super) const KEY: &str = "max.request.size";

#[derive(Clone)]
pub(super) struct Mention {
    pub(super) name: Name,
    pub(super) place: Span,
    pub(super) owner: Owner,
    pub(super) size: Option<Size>,
    /// The variable for which `size` is only the default.
    pub(super) default_of: Option<String>,
    /// The limit whose value it only hands on.
    pub(super) refers_to: Option<Name>,
    /// Its key together with those above it, as `bare` gives them.
    pub(super) whole_key: String,
    /// The profile in its key, as in Quarkus's `%prod.`.
    pub(super) profile: Option<String>,
    /// Those of its own part of the file, then those that all parts share.
    pub(super) clues: Vec<Rc<Clues>>,
    /// The container that gets it in a variable.
    pub(super) process: Option<ProcessRef>,
    /// The topic that code creates with it.
    pub(super) topic: Option<String>,
    /// Its producer compresses by default, or according to the file to which the limit is handed.
    pub(super) compresses: bool,
}

impl Mention {
    pub(super) fn new(name: Name, place: Span, owner: Owner) -> Mention {
        Mention {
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
    pub(super) fn of_producer(key: &str, place: Span) -> Option<Mention> {
        let name = Name {
            written: key.to_owned(),
            has_prefix: key != KEY,
            ..limit_names::all(KEY.as_bytes()).pop()?
        };
        Some(Mention::new(name, place, Owner::Producer))
    }

    /// Does it replace the limit in the files of the brokers, for one topic or for all?
    pub(super) fn overrides_brokers(&self) -> bool {
        let is_of_topic = self.name.stem == "maxmessagebytes" || self.whole_key.contains("topic");
        self.owner == Owner::Cluster && (is_of_topic || self.clues.iter().any(|clues| clues.alters_configs))
    }
}

#[derive(Clone)]
pub(super) struct Size {
    pub(super) bytes: i64,
    pub(super) written: Text,
}

impl Size {
    /// The value that the model has for a name.
    pub(super) fn of(name: &Name, value: &Text) -> Option<Size> {
        Some(Size { bytes: value.number::<i64>()?.checked_mul(name.unit?)?, written: value.clone() })
    }
}
