//! Decides which host names a TLS certificate is valid for.
//!
//! Follows RFC 2818 as Java's `HostnameChecker` does, and uses that class's error messages.

use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;
use kraftlint_reading::wildcard;
use std::net::IpAddr;

/// The names in a certificate.
#[derive(Debug, Clone, Default)]
pub struct CertificateNames {
    /// The common name of its subject (`CN`).
    pub common: Vec<Text>,
    /// Its alternative names of type `DNS`.
    pub hosts: Vec<Text>,
    /// Its alternative names of type `IP`.
    pub addresses: Vec<Text>,
}

impl CertificateNames {
    /// The names that clients compare with a host. The common name only counts if there are no other host names.
    pub fn counted(&self) -> impl Iterator<Item = &Text> {
        self.for_hosts().iter().chain(&self.addresses)
    }

    fn for_hosts(&self) -> &[Text] {
        if self.hosts.is_empty() { &self.common } else { &self.hosts }
    }

    /// What Java says if it refuses the certificate for `host`.
    pub fn refusal(&self, host: &str) -> Option<String> {
        let Ok(address) = host.parse::<IpAddr>() else {
            let is_valid = self.for_hosts().iter().any(|name| matches(name.as_str(), host));
            return (!is_valid).then(|| match self.hosts.is_empty() {
                true => format!("No name matching {host} found"),
                false => format!("No subject alternative DNS name matching {host} found"),
            });
        };
        let is_valid = self.addresses.iter().any(|own| own.as_str().parse() == Ok(address));
        (!is_valid).then(|| match self.hosts.is_empty() && self.addresses.is_empty() {
            true => "No subject alternative names present".to_owned(),
            false => format!("No subject alternative names matching IP address {host} found"),
        })
    }
}

/// `*` stands for letters within one part of the name.
fn matches(name: &str, host: &str) -> bool {
    let (name, host) = (name.to_lowercase(), host.to_lowercase());
    let fits = |(pattern, part)| wildcard::matches(pattern, '*', part);
    name.split('.').count() == host.split('.').count() && name.split('.').zip(host.split('.')).all(fits)
}

/// Is this the path of a file or folder for certificates? No image looks for settings there.
pub fn is_store(place: &str) -> bool {
    const FOLDERS: [&str; 8] =
        ["certificates", "certs", "keystore", "pki", "ssl", "stores", "tls", "truststore"];
    const FILES: [&str; 6] = [".crt", ".jks", ".key", ".p12", ".pem", ".pfx"];
    let name = path::file_name(place.trim_end_matches('/'));
    FOLDERS.contains(&name) || FILES.iter().any(|end| name.ends_with(end))
}
