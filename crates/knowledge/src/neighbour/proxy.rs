//! Proxies and tunnels, which only forward connections.

/// Returns `true` if the image may forward a port. A part of the name is enough, since a wrong match only suppresses a finding.
pub fn may_be_proxy(image: &str) -> bool {
    PROXIES.iter().chain(&OTHER_NAME_PARTS).any(|name| image.contains(name))
}

/// The image names of well-known proxies and tunnels.
pub const PROXIES: [&str; 9] =
    ["nginx", "haproxy", "envoy", "traefik", "caddy", "toxiproxy", "socat", "ngrok", "cloudflared"];

/// Further words in an image name that suggest a proxy.
const OTHER_NAME_PARTS: [&str; 3] = ["proxy", "gateway", "kroxylicious"];
