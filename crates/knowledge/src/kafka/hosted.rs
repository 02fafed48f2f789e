//! Services that run Kafka for their customers, by the names of their brokers.
//!
//! Sources: see the pages of KL803 and KL822.

/// The ports of a service that have TLS and the same kind of login.
#[derive(Debug)]
pub struct HostedServicePorts {
    /// What the service is called.
    pub name: &'static str,
    /// How the names of its brokers end.
    domain: &'static str,
    ports: &'static [u16],
    /// The SASL mechanisms at these ports, the usual one first.
    pub mechanisms: &'static [&'static str],
    /// It may also accept a client without SASL.
    pub takes_certificates: bool,
    /// The only replication factor that it allows for a topic.
    pub replicas: Option<u32>,
}

const MSK: HostedServicePorts = HostedServicePorts {
    name: "Amazon MSK",
    domain: ".amazonaws.com",
    ports: &[9094, 9194],
    mechanisms: &[],
    takes_certificates: true,
    replicas: None,
};

static SERVICES: [HostedServicePorts; 5] = [
    HostedServicePorts {
        name: "Confluent Cloud",
        domain: ".confluent.cloud",
        ports: &[9092],
        mechanisms: &["PLAIN", "OAUTHBEARER"],
        takes_certificates: true,
        replicas: Some(3),
    },
    HostedServicePorts {
        name: "Azure Event Hubs",
        domain: ".servicebus.windows.net",
        ports: &[9093],
        mechanisms: &["PLAIN", "OAUTHBEARER"],
        takes_certificates: false,
        replicas: None,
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

impl HostedServicePorts {
    /// Other ports of the same service that fit, in words.
    pub fn sibling(&self, fits: impl Fn(&HostedServicePorts) -> bool) -> Option<String> {
        let other = SERVICES.iter().find(|s| s.name == self.name && s.ports != self.ports && fits(s))?;
        let [private, public] = other.ports else { return None };
        Some(format!("port {private}, or {public} for public access"))
    }
}

/// The service that has this address, `host:port`, and only accepts TLS there.
pub fn service(address: &str) -> Option<&'static HostedServicePorts> {
    let (host, port) = address.trim().rsplit_once(':')?;
    let port = port.parse().ok()?;
    // Amazon's other machines may run a Kafka of their own.
    let is_own =
        host.ends_with(".amazonaws.com") && !host.contains(".kafka.") && !host.contains(".kafka-serverless.");
    if is_own {
        return None;
    }

    SERVICES.iter().find(|s| s.ports.contains(&port) && host.ends_with(s.domain))
}

/// Are all addresses in this list those of such a service?
pub fn is_only_hosted(servers: &str) -> bool {
    servers.split(',').all(|address| service(address).is_some())
}
