//! Decides which host names a TLS certificate is valid for, and recognises the paths of certificates.
//!
//! Host name verification follows RFC 2818 as Java's `HostnameChecker` does, and uses that class's error messages.

use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;
use kraftlint_reading::wildcard;
use std::net::IpAddr;

/// The names in a certificate.
#[derive(Debug, Clone, Default)]
pub struct CertificateNames {
    /// The common name (`CN`) of the certificate's subject.
    pub common_name: Vec<Text>,
    /// The subject alternative names of type `DNS`.
    pub hosts: Vec<Text>,
    /// The subject alternative names of type `IP`.
    pub addresses: Vec<Text>,
}

impl CertificateNames {
    /// Returns the names that clients compare with a host. The common name only applies if there are no `DNS` names.
    pub fn compared_names(&self) -> impl Iterator<Item = &Text> {
        self.host_names().iter().chain(&self.addresses)
    }

    fn host_names(&self) -> &[Text] {
        if self.hosts.is_empty() { &self.common_name } else { &self.hosts }
    }

    /// Returns Java's error message if the certificate is not valid for `host`.
    pub fn verification_error(&self, host: &str) -> Option<String> {
        match host.parse::<IpAddr>() {
            Ok(address) => self.address_error(host, address),
            Err(_) => self.host_name_error(host),
        }
    }

    fn host_name_error(&self, host: &str) -> Option<String> {
        if self.host_names().iter().any(|name| matches_host(name.as_str(), host)) {
            return None;
        }
        if self.hosts.is_empty() {
            return Some(format!("No name matching {host} found"));
        }
        Some(format!("No subject alternative DNS name matching {host} found"))
    }

    fn address_error(&self, host: &str, address: IpAddr) -> Option<String> {
        if self.addresses.iter().any(|name| name.as_str().parse() == Ok(address)) {
            return None;
        }
        if self.hosts.is_empty() && self.addresses.is_empty() {
            return Some("No subject alternative names present".to_owned());
        }
        Some(format!("No subject alternative names matching IP address {host} found"))
    }
}

/// Returns `true` if the certificate's `name` matches `host`, ignoring case. A `*` only matches within one label of the name.
fn matches_host(name: &str, host: &str) -> bool {
    let (name, host) = (name.to_lowercase(), host.to_lowercase());
    let label_matches = |(pattern, part)| wildcard::matches(pattern, '*', part);
    name.split('.').count() == host.split('.').count()
        && name.split('.').zip(host.split('.')).all(label_matches)
}

/// Returns `true` if `place` is the path of a file or folder for certificates. No image looks for settings there.
pub fn is_certificate_path(place: &str) -> bool {
    const FOLDERS: [&str; 8] =
        ["certificates", "certs", "keystore", "pki", "ssl", "stores", "tls", "truststore"];
    const EXTENSIONS: [&str; 6] = [".crt", ".jks", ".key", ".p12", ".pem", ".pfx"];
    let name = path::file_name(place.trim_end_matches('/'));
    FOLDERS.contains(&name) || EXTENSIONS.iter().any(|extension| name.ends_with(extension))
}
