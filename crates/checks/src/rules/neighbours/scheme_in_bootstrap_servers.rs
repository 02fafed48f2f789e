//! KL817: `PLAINTEXT://kafka:9092` for a program that does not accept a scheme there.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::SchemeHandling;
use kraftlint_model::NeighbourConnection;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        for link in neighbour.connections().filter(|link| link.facts.component.is_none()) {
            let entries = list::non_empty_elements(link.servers.value.slice());
            let found = entries.filter_map(|entry| {
                let end = address::split_scheme(entry.as_str())?.0.len();
                judge(neighbour, &link, entry.range(0..end), entry.range(0..end + 3))
            });
            out.extend(found.take(1));
        }
    }
}

fn judge(
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    scheme: Slice<'_>,
    prefix: Slice<'_>,
) -> Option<Finding> {
    let (name, title) = (scheme.known_str()?, neighbour.title());
    let setting = link.servers.name.as_str();
    let (message, label, help) = match neighbour.program.scheme {
        SchemeHandling::Skipped | SchemeHandling::Unknown => return None,
        SchemeHandling::Invalid => (
            format!("{title} does not accept the scheme {name}:// in {setting}"),
            "only Kafka's own clients accept a scheme".to_owned(),
            "The client treats the scheme as part of the address, so it never connects. Write only host and \
             port, such as `kafka:9092`."
                .to_owned(),
        ),
        SchemeHandling::MustMatch => {
            let credentials = neighbour.credentials_of(link);
            let protocol = credentials.protocol.known()?;
            // One address that it keeps is enough.
            let kept = format!("{}://", protocol.to_ascii_uppercase());
            if list::non_empty_elements(link.servers.value.slice())
                .any(|entry| entry.as_str().to_ascii_uppercase().starts_with(&kept))
            {
                return None;
            }
            (
                format!("{title} ignores the addresses in {setting} with {name}://, because its protocol is {protocol}"),
                format!("must be {protocol}"),
                "It drops each address whose scheme is not its own security protocol. Write only host and port, or set the \
                 protocol that the listener has."
                    .to_owned(),
            )
        }
    };

    let fix = match neighbour.program.scheme {
        SchemeHandling::Invalid => Fix::replace(prefix, ""),
        _ => None,
    };
    Some(Finding::at(Code::KL817, prefix, message).label(label).help(help).key(setting).fix_if(fix))
}
