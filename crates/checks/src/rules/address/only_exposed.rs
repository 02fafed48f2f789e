//! A port that is exposed by someone who meant to publish it.

use crate::base::prelude::*;

/// The option in Compose, in `docker run` and in Ansible.
const OPTIONS: [&str; 4] = ["expose", "--expose", "exposed_ports", "exposed"];

/// The sentence for a help; `None` if the container does not expose the port.
pub(super) fn remark(process: &Process, port: u16) -> Option<String> {
    let mut exposed = process.other_options.iter().filter(|option| OPTIONS.contains(&option.name.as_str()));
    let option = exposed.find(|option| covers(option.value.as_str(), port))?;
    Some(format!("`{}` does not publish a port.", option.name))
}

/// `9093`, `9093/tcp` or `9092-9094`.
fn covers(entry: &str, port: u16) -> bool {
    let range = entry.strip_suffix("/tcp").unwrap_or(entry);
    let (first, last) = range.split_once('-').unwrap_or((range, range));
    let (Ok(first), Ok(last)) = (first.parse::<u16>(), last.parse()) else { return false };
    (first..=last).contains(&port)
}
