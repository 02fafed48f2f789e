//! Trust stores that Java opens, but in which it finds no certificates.

/// True for a PKCS12 store without a password: Java skips the certificates in it, which usually are encrypted.
/// Then nothing is trusted: `the trustAnchors parameter must be non-empty`.
pub fn needs_password(location: &str, kind: Option<&str>) -> bool {
    let location = location.trim().to_lowercase();
    match kind {
        Some(kind) => kind.trim().eq_ignore_ascii_case("PKCS12"),
        None => location.ends_with(".p12") || location.ends_with(".pfx"),
    }
}
