//! Certificates that a script makes with Java's keytool.

use super::{Command, Script};
use crate::certificate::CertificateNames;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// A certificate, and the key store that holds it.
#[derive(Debug, Clone)]
pub struct KeytoolCertificate {
    /// The key store's file.
    pub store: Text,
    /// The names and addresses that the certificate is valid for.
    pub names: CertificateNames,
    /// The `openssl` command, if any, that signs the certificate and keeps only its common name.
    pub signed_at: Option<Span>,
}

impl Script {
    /// Returns the certificates that the script generates and whose names are all known.
    ///
    /// If the script involves a certificate authority, only certificates that can be traced to the `openssl x509` that signs them count.
    pub fn certificates(&self) -> Vec<KeytoolCertificate> {
        let generators = self.commands.iter().filter(|command| generates_key_pair(command));
        if !self.commands.iter().any(may_involve_authority) {
            return generators.filter_map(|command| certificate(command, None)).collect();
        }

        let signers: Vec<&Command> = self.commands.iter().filter(|command| signs_request(command)).collect();
        // With any other way of signing, the certificate authority decides which names the certificate has.
        if !signers.iter().all(|command| drops_alternative_names(command)) {
            return Vec::new();
        }
        let signer_by_store = signers_by_key_store(&self.commands, &signers);
        let signed_certificate = |command| {
            let signed_at = *signer_by_store.get(known_option_value(command, "-keystore")?)?;
            certificate(command, Some(signed_at))
        };
        generators.filter_map(signed_certificate).collect()
    }
}

fn generates_key_pair(command: &Command) -> bool {
    command.program() == "keytool" && (command.has_word("-genkeypair") || command.has_word("-genkey"))
}

/// Returns `true` if `command` suggests that the script's certificates are not self-signed.
fn may_involve_authority(command: &Command) -> bool {
    command.program() == "openssl" || command.has_word("-certreq") || command.has_word("-gencert")
}

/// Returns `true` for `keytool -gencert`, `openssl x509 -req` and `openssl ca`.
fn signs_request(command: &Command) -> bool {
    command.has_word("-gencert")
        || (command.program() == "openssl" && (command.has_word("-req") || command.has_word("ca")))
}

/// Maps each key store to the signer of its request, by following `keytool -certreq -file REQUEST` to `openssl x509 -in REQUEST`.
fn signers_by_key_store<'c>(commands: &'c [Command], signers: &[&'c Command]) -> HashMap<&'c str, Span> {
    let signer_by_request: HashMap<&str, Span> = signers
        .iter()
        .filter_map(|&signer| Some((known_option_value(signer, "-in")?, signer.span)))
        .collect();
    commands
        .iter()
        // A request with `-dname` has another subject than its key pair.
        .filter(|command| command.has_word("-certreq") && !command.has_word("-dname"))
        .filter_map(|request| {
            Some((
                known_option_value(request, "-keystore")?,
                *signer_by_request.get(known_option_value(request, "-file")?)?,
            ))
        })
        .collect()
}

/// Returns `true` for an `openssl x509` that certainly omits the alternative names of the request that it signs.
///
/// OpenSSL 3.0 does so unless an option says otherwise.
fn drops_alternative_names(command: &Command) -> bool {
    const OPTIONS_WITH_VALUE: [&str; 8] =
        ["-CA", "-CAkey", "-CAserial", "-days", "-in", "-out", "-passin", "-set_serial"];
    const OPTIONS_THAT_SET_NAMES: [&str; 3] = ["-extfile", "-copy_extensions", "-subj"];
    let words = || command.words.iter().map(|word| &word.text);
    // A completely unknown word may be such an option, unless it is the value of another.
    let may_be_option = |(before, word): (&Text, &Text)| {
        word.slice().is_all_hole() && !OPTIONS_WITH_VALUE.contains(&before.as_str())
    };
    command.has_word("x509")
        && !OPTIONS_THAT_SET_NAMES.iter().any(|option| words().any(|word| word.as_str().starts_with(option)))
        && !words().zip(words().skip(1)).any(may_be_option)
}

/// Returns the certificate that a `keytool -genkeypair` generates, if its key store and names are known.
///
/// `signed_at` is the command that signs the certificate and thereby drops its alternative names.
fn certificate(command: &Command, signed_at: Option<Span>) -> Option<KeytoolCertificate> {
    let store = option_values(command, "-keystore").next()?;
    let alternatives = if signed_at.is_none() { alternative_names(command) } else { Vec::new() };
    let subject = option_values(command, "-dname").flat_map(|name| name.slice().split(b','));
    let names = CertificateNames {
        common_name: values_of_kind(subject, b'=', "cn"),
        hosts: values_of_kind(alternatives.iter().copied(), b':', "dns"),
        addresses: values_of_kind(alternatives.iter().copied(), b':', "ip"),
    };

    // Without -dname, keytool asks for the common name.
    let has_hosts = !names.hosts.is_empty() || !names.common_name.is_empty();
    let is_known = store.known_str().is_some()
        && has_hosts
        && alternatives.iter().all(|entry| entry.known_str().is_some())
        && names.compared_names().all(|name| name.known_str().is_some());
    is_known.then(|| KeytoolCertificate { store: store.clone(), names, signed_at })
}

/// Returns the entries of each `-ext SAN=DNS:kafka,IP:10.0.0.1`.
fn alternative_names(command: &Command) -> Vec<Slice<'_>> {
    let mut entries = Vec::new();
    for extension in option_values(command, "-ext") {
        let Some((kind, names)) = extension.slice().split_once(b'=') else { continue };
        let kind = kind.as_str().to_ascii_lowercase();
        if kind.starts_with("san") || kind.starts_with("subjectalternativename") {
            entries.extend(names.split(b','));
        }
    }
    entries
}

/// Returns the values of the `entries` of one kind, such as `kafka` for `DNS:kafka` or `CN=kafka`.
fn values_of_kind<'t>(entries: impl Iterator<Item = Slice<'t>>, separator: u8, kind: &str) -> Vec<Text> {
    let pairs = entries.filter_map(|entry| entry.split_once(separator));
    pairs
        .filter(|(label, _)| label.as_str().trim().eq_ignore_ascii_case(kind))
        .map(|(_, name)| name.trim().to_text())
        .collect()
}

/// Returns the word after the first `option`, if that word is known.
fn known_option_value<'c>(command: &'c Command, option: &'c str) -> Option<&'c str> {
    option_values(command, option).next()?.known_str()
}

/// Returns the word after each `option`.
fn option_values<'c>(command: &'c Command, option: &'c str) -> impl Iterator<Item = &'c Text> {
    let pairs = command.words.iter().zip(command.words.iter().skip(1));
    pairs.filter(move |(word, _)| word.text.as_str() == option).map(|(_, value)| &value.text)
}
