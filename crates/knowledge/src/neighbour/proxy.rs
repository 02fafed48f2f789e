//! Programs that only pass connections on.

/// May this image forward a port? A wrong yes only costs a finding, so a part of the name is enough.
pub fn may_be_proxy(image: &str) -> bool {
    PROXIES.iter().chain(&["proxy", "gateway", "kroxylicious"]).any(|name| image.contains(name))
}

/// Images that pass connections on.
pub const PROXIES: [&str; 9] =
    ["nginx", "haproxy", "envoy", "traefik", "caddy", "toxiproxy", "socat", "ngrok", "cloudflared"];
