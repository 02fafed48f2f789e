//! Managed Kafka services, recognised by the host names and ports of their brokers.
//!
//! Sources: see the pages of KL803 and KL822.

/// The TLS ports of a managed service that use the same kind of authentication.
#[derive(Debug)]
pub struct HostedServicePorts {
    /// The name of the service.
    pub name: &'static str,
    /// The suffix of the brokers' host names.
    domain: &'static str,
    ports: &'static [u16],
    /// The SASL mechanisms at these ports, the usual one first.
    pub mechanisms: &'static [&'static str],
    /// Whether a client may authenticate with a certificate, without SASL.
    pub takes_certificates: bool,
    /// The only replication factor that the service allows for a topic.
    pub replication_factor: Option<u32>,
}

impl HostedServicePorts {
    /// Describes the other ports of this service for which `is_suitable` is true: "port 9096, or 9196 for public access".
    pub fn describe_other_ports(&self, is_suitable: impl Fn(&HostedServicePorts) -> bool) -> Option<String> {
        let other =
            SERVICES.iter().find(|s| s.name == self.name && s.ports != self.ports && is_suitable(s))?;
        let [private, public] = other.ports else { return None };
        Some(format!("port {private}, or {public} for public access"))
    }
}

/// MSK's ports for authentication with a certificate, and the base for its other entries in [`SERVICES`].
const MSK: HostedServicePorts = HostedServicePorts {
    name: "Amazon MSK",
    domain: ".amazonaws.com",
    ports: &[9094, 9194],
    mechanisms: &[],
    takes_certificates: true,
    replication_factor: None,
};

static SERVICES: [HostedServicePorts; 5] = [
    HostedServicePorts {
        name: "Confluent Cloud",
        domain: ".confluent.cloud",
        ports: &[9092],
        mechanisms: &["PLAIN", "OAUTHBEARER"],
        takes_certificates: true,
        replication_factor: Some(3),
    },
    HostedServicePorts {
        name: "Azure Event Hubs",
        domain: ".servicebus.windows.net",
        ports: &[9093],
        mechanisms: &["PLAIN", "OAUTHBEARER"],
        takes_certificates: false,
        replication_factor: None,
    },
    MSK,
    HostedServicePorts {
        ports: &[9096, 9196],
        mechanisms: &["SCRAM-SHA-512"],
        takes_certificates: false,
        ..MSK
    },
    HostedServicePorts {
        ports: &[9098, 9198],
        mechanisms: &["AWS_MSK_IAM", "OAUTHBEARER"],
        takes_certificates: false,
        ..MSK
    },
];

/// Returns the managed service at `address` (`host:port`), if that is one of its TLS ports.
pub fn service_at(address: &str) -> Option<&'static HostedServicePorts> {
    let (host, port) = address.trim().rsplit_once(':')?;
    let port = port.parse().ok()?;
    // Other AWS hosts, such as EC2 instances, may run a self-managed Kafka.
    let is_self_managed =
        host.ends_with(".amazonaws.com") && !host.contains(".kafka.") && !host.contains(".kafka-serverless.");
    if is_self_managed {
        return None;
    }

    SERVICES.iter().find(|s| s.ports.contains(&port) && host.ends_with(s.domain))
}

/// Returns `true` if every address in the comma-separated list `servers` belongs to a managed service.
pub fn is_only_hosted(servers: &str) -> bool {
    servers.split(',').all(|address| service_at(address).is_some())
}
