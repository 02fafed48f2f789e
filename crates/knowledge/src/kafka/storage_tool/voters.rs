//! Parses `--initial-controllers`, a comma-separated list of `id@host:port:directory-id`.
//!
//! Source: `DynamicVoters.parse`, `DynamicVoter.parse` (3.9 and later).

use crate::kafka::cluster_id;
use kraftlint_reading::text::Slice;

/// One of the first voters of a dynamic quorum.
#[derive(Debug, Clone, Copy)]
pub struct InitialController<'t> {
    /// The whole entry.
    pub entry: Slice<'t>,
    /// The node id; `None` if it is unknown.
    pub id: Option<i32>,
    /// The host and port; `None` if a part of them is unknown.
    pub address: Option<(&'t str, u16)>,
    /// The directory id, as written. Empty if an unknown part prevents splitting the entry.
    pub directory: Slice<'t>,
}

/// Parses the value of `--initial-controllers`.
///
/// # Errors
/// The entry that the tool rejects, and why. Unknown parts are never rejected.
pub fn initial_controllers(
    value: Slice<'_>,
) -> Result<Vec<InitialController<'_>>, (Slice<'_>, &'static str)> {
    let mut controllers: Vec<InitialController<'_>> = Vec::new();
    // Consecutive commas are treated as one.
    for entry in value.trim().split(b',').filter(|e| !e.is_empty()).map(Slice::trim) {
        let controller = match parse_entry(entry) {
            Ok(controller) => controller,
            // A variable may supply the missing parts, as in `1@$CONTROLLER`.
            Err(_) if entry.has_hole() => {
                InitialController { entry, id: None, address: None, directory: entry.range(0..0) }
            }
            Err(why) => return Err((entry, why)),
        };
        if controller.id.is_some() && controllers.iter().any(|c| c.id == controller.id) {
            return Err((entry, "its node id is in the list twice"));
        }
        controllers.push(controller);
    }
    if controllers.is_empty() { Err((value, "the list is empty")) } else { Ok(controllers) }
}

fn parse_entry(entry: Slice<'_>) -> Result<InitialController<'_>, &'static str> {
    let (id, rest) = entry.split_once(b'@').ok_or("it has no @ after the node id")?;
    let id = id.known_str().map(parse_node_id).transpose()?;
    if rest.is_empty() {
        return Err("it has no host");
    }

    let text = rest.as_str();
    // An IPv6 address, such as `[::1]`, contains colons.
    let host_end = if text.starts_with('[') {
        text.find(']').ok_or("its `[` is never closed")? + 1
    } else {
        text.find(':').ok_or("it has no port")?
    };
    let after_host = rest.range(host_end..text.len());
    if !after_host.as_str().starts_with(':') {
        return Err("it has no port after the host");
    }
    let (port, directory) = after_host
        .range(1..after_host.as_str().len())
        .split_once(b':')
        .ok_or("it has no directory id after the port")?;

    let port = port.known_str();
    if port.is_some_and(|port| !is_valid_port(port)) {
        return Err("its port is not a number from 0 to 65535");
    }
    if let Some(text) = directory.known_str() {
        cluster_id::canonical(text).map_err(|_| "its directory id is not a base64 UUID of 16 bytes")?;
    }
    let address = rest.range(0..host_end).known_str().zip(port.and_then(|port| port.parse().ok()));
    Ok(InitialController { entry, id, address, directory })
}

/// Returns `true` if `text` is a Java `int` from 0 to 65535.
fn is_valid_port(text: &str) -> bool {
    text.parse::<i32>().is_ok_and(|port| u16::try_from(port).is_ok())
}

fn parse_node_id(text: &str) -> Result<i32, &'static str> {
    match text.parse() {
        Ok(id) if id >= 0 => Ok(id),
        _ => Err("there is no valid node id before the @"),
    }
}
