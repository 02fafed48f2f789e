//! The steps that the `configure` scripts of Apache's and Confluent's images share: deriving the key stores and the listeners.

use super::start::EntrypointRun;
use kraftlint_reading::text::Text;

/// Sets the location and passwords of the key store, and of the trust store if client certificates are requested.
pub(super) fn set_key_stores(run: &mut EntrypointRun<'_>) {
    set_store_location(run, "KAFKA_SSL_KEYSTORE_LOCATION", "KAFKA_SSL_KEYSTORE_FILENAME");
    set_password(run, "KAFKA_SSL_KEY_PASSWORD", "KAFKA_SSL_KEY_CREDENTIALS");
    set_password(run, "KAFKA_SSL_KEYSTORE_PASSWORD", "KAFKA_SSL_KEYSTORE_CREDENTIALS");

    let client_auth = run.non_empty("KAFKA_SSL_CLIENT_AUTH").map_or("", Text::as_str);
    if client_auth.contains("required") || client_auth.contains("requested") {
        set_store_location(run, "KAFKA_SSL_TRUSTSTORE_LOCATION", "KAFKA_SSL_TRUSTSTORE_FILENAME");
        set_password(run, "KAFKA_SSL_TRUSTSTORE_PASSWORD", "KAFKA_SSL_TRUSTSTORE_CREDENTIALS");
    }
}

/// Sets the variable `name` to the path of the file in `/etc/kafka/secrets` that `file_variable` names.
fn set_store_location(run: &mut EntrypointRun<'_>, name: &str, file_variable: &str) {
    let Some(file) = run.non_empty(file_variable) else { return };
    let mut location = Text::empty_at(file.span());
    location.push_decoded("/etc/kafka/secrets/", file.span());
    location.push(file.slice());
    run.set(name, location);
}

/// Sets the variable `name` to an unknown value: the content of the file that `file_variable` names.
fn set_password(run: &mut EntrypointRun<'_>, name: &str, file_variable: &str) {
    if let Some(file) = run.non_empty(file_variable) {
        run.set(name, Text::hole(file.span()));
    }
}

/// Returns the listeners with every host replaced by 0.0.0.0, like `sed -e 's|://[^:]*:|://0.0.0.0:|g'`, which works line by line.
pub(super) fn with_wildcard_hosts(advertised: &Text) -> Text {
    let slice = advertised.slice();
    if slice.has_hole() {
        return Text::hole(advertised.span());
    }
    let string = advertised.as_str();
    // The shell drops newlines at the end of a command's output.
    let end = string.trim_end_matches('\n').len();
    let mut out = Text::empty_at(advertised.span());
    let mut at = 0;
    let find = |from: usize, needle: &str| {
        let found = string.get(from..end)?.find(needle)?;
        Some(from + found)
    };

    while let Some(host) = find(at, "://").map(|i| i + "://".len()) {
        let Some(colon) = find(host, ":") else { break };
        if string.get(host..colon).is_some_and(|h| h.contains('\n')) {
            // The host does not end on this line.
            let next = find(host, "\n").map_or(end, |i| i + 1);
            out.push(slice.range(at..next));
            at = next;
            continue;
        }
        out.push(slice.range(at..host));
        out.push_decoded("0.0.0.0", slice.range(host..colon).span());
        out.push(slice.range(colon..colon + 1));
        at = colon + 1;
    }
    out.push(slice.range(at..end));
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};

    #[test]
    fn replaces_every_host() {
        let text = |s: &str| Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 });
        for (advertised, listeners) in [
            ("A://a:1,B://b.c:2", "A://0.0.0.0:1,B://0.0.0.0:2"),
            ("A://:1", "A://0.0.0.0:1"),
            ("B://[::1]:9", "B://0.0.0.0::1]:9"),
            ("A://a", "A://a"),
            ("A://a\nb:1,C://c:2\n\n", "A://a\nb:1,C://0.0.0.0:2"),
            ("A://aB://x:1", "A://0.0.0.0://x:1"),
        ] {
            assert_eq!(with_wildcard_hosts(&text(advertised)).as_str(), listeners, "{advertised}");
        }
    }
}
