//! Certificates that a script makes with Java's keytool.

use super::wrapper::program;
use super::{Command, Script};
use crate::certificate::CertificateNames;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// A certificate, and the key store that gets it.
#[derive(Debug, Clone)]
pub struct KeytoolCertificate {
    /// The key store's file.
    pub store: Text,
    /// The names and addresses in it.
    pub names: CertificateNames,
    /// The command that signs it and keeps only its common name.
    pub signed_at: Option<Span>,
}

impl Script {
    /// The certificates whose names are all known.
    pub fn certificates(&self) -> Vec<KeytoolCertificate> {
        let made =
            self.commands.iter().filter(|c| is(c, "keytool") && (has(c, "-genkeypair") || has(c, "-genkey")));
        if !self.commands.iter().any(|c| is(c, "openssl") || has(c, "-certreq") || has(c, "-gencert")) {
            return made.filter_map(|command| certificate(command, None)).collect();
        }
        // Any other authority decides about the names itself.
        let signs = |c: &&Command| has(c, "-gencert") || is(c, "openssl") && (has(c, "-req") || has(c, "ca"));
        let signing: Vec<&Command> = self.commands.iter().filter(signs).collect();
        if !signing.iter().all(|command| drops_names(command)) {
            return Vec::new();
        }
        let by_request: HashMap<&str, Span> =
            signing.iter().filter_map(|c| Some((value(c, "-in")?, c.span))).collect();
        let requests = self.commands.iter().filter(|c| has(c, "-certreq") && !has(c, "-dname"));
        let by_store: HashMap<&str, Span> = requests
            .filter_map(|c| Some((value(c, "-keystore")?, *by_request.get(value(c, "-file")?)?)))
            .collect();
        made.filter_map(|c| certificate(c, Some(*by_store.get(value(c, "-keystore")?)?))).collect()
    }
}

fn is(command: &Command, name: &str) -> bool {
    command.words.first().is_some_and(|word| program(&word.text) == name)
}

fn has(command: &Command, option: &str) -> bool {
    command.has_word(option)
}

/// `openssl x509 -req` leaves out the alternative names of a request, unless an option says otherwise (seen with OpenSSL 3.0).
fn drops_names(command: &Command) -> bool {
    const WITH_VALUE: [&str; 8] =
        ["-CA", "-CAkey", "-CAserial", "-days", "-in", "-out", "-passin", "-set_serial"];
    let words = || command.words.iter().map(|word| &word.text);
    let may_be_option =
        |(before, word): (&Text, &Text)| word.slice().is_all_hole() && !WITH_VALUE.contains(&before.as_str());
    has(command, "x509")
        && !["-extfile", "-copy_extensions", "-subj"]
            .iter()
            .any(|option| words().any(|word| word.as_str().starts_with(option)))
        && !words().zip(words().skip(1)).any(may_be_option)
}

fn certificate(command: &Command, signed_at: Option<Span>) -> Option<KeytoolCertificate> {
    let store = values(command, "-keystore").next()?;
    let mut entries: Vec<Slice<'_>> = Vec::new();
    if signed_at.is_none() {
        for extension in values(command, "-ext") {
            let Some((kind, names)) = extension.slice().split_once(b'=') else { continue };
            let kind = kind.as_str().to_ascii_lowercase();
            if kind.starts_with("san") || kind.starts_with("subjectalternativename") {
                entries.extend(names.split(b','));
            }
        }
    }

    let subject = values(command, "-dname").flat_map(|name| name.slice().split(b','));
    let names = CertificateNames {
        common: of_kind(subject, b'=', "cn"),
        hosts: of_kind(entries.iter().copied(), b':', "dns"),
        addresses: of_kind(entries.iter().copied(), b':', "ip"),
    };

    // Without -dname, keytool asks for the common name.
    let has_hosts = !names.hosts.is_empty() || !names.common.is_empty();
    let is_known = store.known().is_some()
        && has_hosts
        && entries.iter().all(|entry| entry.known().is_some())
        && names.counted().all(|name| name.known().is_some());
    is_known.then(|| KeytoolCertificate { store: store.clone(), names, signed_at })
}

/// The values of entries such as `DNS:kafka` or `CN=kafka`.
fn of_kind<'t>(entries: impl Iterator<Item = Slice<'t>>, sign: u8, kind: &str) -> Vec<Text> {
    let pairs = entries.filter_map(|entry| entry.split_once(sign));
    pairs
        .filter(|(own, _)| own.as_str().trim().eq_ignore_ascii_case(kind))
        .map(|(_, name)| name.trim().to_text())
        .collect()
}

/// The word after `option`, if it is known.
fn value<'c>(command: &'c Command, option: &'c str) -> Option<&'c str> {
    values(command, option).next()?.known()
}

/// The words after each `option`.
fn values<'c>(command: &'c Command, option: &'c str) -> impl Iterator<Item = &'c Text> {
    let pairs = command.words.iter().zip(command.words.iter().skip(1));
    pairs.filter(move |(word, _)| word.text.as_str() == option).map(|(_, value)| &value.text)
}
