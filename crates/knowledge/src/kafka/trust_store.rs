//! Trust stores that Java opens, but in which it finds no certificates.

/// Returns `true` for a PKCS12 trust store, going by its type `kind` or else by its file extension.
///
/// The certificates in such a store are usually encrypted, and Java skips them if there is no password. Nothing is trusted then, and
/// the error is `the trustAnchors parameter must be non-empty`.
pub fn needs_password(location: &str, kind: Option<&str>) -> bool {
    let location = location.trim().to_lowercase();
    match kind {
        Some(kind) => kind.trim().eq_ignore_ascii_case("PKCS12"),
        None => location.ends_with(".p12") || location.ends_with(".pfx"),
    }
}
