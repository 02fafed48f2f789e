//! The client that a finding is about.

use kraftlint_model::network::connections::Connection;
use kraftlint_model::{Client, ProcessRef, Tool};
use kraftlint_reading::source::Span;

/// A client, until printing gives it the name that baselines store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Caller {
    /// `None` if the file of its `anchor` is all that names it.
    pub(crate) name: Option<String>,
    pub(crate) anchor: Span,
    pub(crate) process: Option<ProcessRef>,
    /// Where it has the address.
    pub(crate) place: Option<Span>,
}

impl Caller {
    /// Only the last part of the name counts: the rest depends on the PATH that was given.
    pub(crate) fn named(name: &str, anchor: Span, process: Option<ProcessRef>) -> Caller {
        Caller { name: name.rsplit(['/', ':']).next().map(str::to_owned), anchor, process, place: None }
    }

    pub(crate) fn of_client(client: &Client) -> Caller {
        if client.process.is_none() && client.profile.is_none() {
            return Caller { name: None, anchor: client.anchor, process: None, place: None };
        }
        Caller::named(&client.name, client.anchor, client.process)
    }

    pub(crate) fn of(connection: &Connection<'_>) -> Caller {
        let place = connection.asked.span();
        let caller = connection.client.map_or_else(
            || Caller::named(connection.caller, place, connection.tool.and_then(Tool::process)),
            Caller::of_client,
        );
        Caller { place: Some(place), ..caller }
    }
}
