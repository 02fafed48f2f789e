//! How findings and fixes are graded: how serious a finding is, what follows from it, and how safe a fix is.

/// How certain and how serious a finding is: an error applies to every release that the node may run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Worth knowing.
    Info,
    /// Probably not what was meant.
    Warning,
    /// Something will fail.
    Error,
}

impl Severity {
    /// `error`, `warning` or `info`.
    pub fn name(self) -> &'static str {
        match self {
            Severity::Error => "error",
            Severity::Warning => "warning",
            Severity::Info => "info",
        }
    }
}

/// What happens if it is not fixed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Effect {
    /// Something stops before or during the start of the node.
    RefusesStart,
    /// It starts, but the cluster does not form or the node stays out.
    CannotJoin,
    /// Data may be lost.
    DataAtRisk,
    /// It works, but not as written.
    Misbehaves,
    /// Tidiness; no effect at run time.
    Hygiene,
}

impl Effect {
    /// All effects, the least harmful first.
    pub(crate) const BY_HARM: [Effect; 5] =
        [Effect::Hygiene, Effect::Misbehaves, Effect::CannotJoin, Effect::RefusesStart, Effect::DataAtRisk];

    pub(crate) fn is_worse_than(self, other: Effect) -> bool {
        let rank = |effect| Effect::BY_HARM.iter().position(|one| *one == effect);
        rank(self) > rank(other)
    }

    /// The name used in JSON and on rule pages.
    pub fn name(self) -> &'static str {
        match self {
            Effect::RefusesStart => "refuses-start",
            Effect::CannotJoin => "cannot-join",
            Effect::DataAtRisk => "data-at-risk",
            Effect::Misbehaves => "misbehaves",
            Effect::Hygiene => "hygiene",
        }
    }
}

/// What rejects the configuration if the effect is [`Effect::RefusesStart`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RefusedBy {
    /// `docker compose`.
    Compose,
    /// The image's entrypoint.
    Image,
    /// Kafka's configuration class.
    Config,
    /// `kafka-storage format`.
    Format,
    /// The starting broker or controller.
    Broker,
    /// A client's constructor.
    Client,
    /// kubectl, Kustomize or the API server of Kubernetes.
    Kubernetes,
}

impl RefusedBy {
    /// The name used in JSON and on rule pages.
    pub fn name(self) -> &'static str {
        match self {
            RefusedBy::Compose => "compose",
            RefusedBy::Image => "image",
            RefusedBy::Config => "config",
            RefusedBy::Format => "format",
            RefusedBy::Broker => "broker",
            RefusedBy::Client => "client",
            RefusedBy::Kubernetes => "kubernetes",
        }
    }
}

/// Can a fix be applied without review?
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Safety {
    /// It changes no effective value of a program that starts. A rule only proposes this; `fixes` in the engine decides.
    Safe,
    /// It may change the behaviour of the cluster.
    Unsafe,
}

impl Safety {
    /// `safe` or `unsafe`.
    pub fn name(self) -> &'static str {
        match self {
            Safety::Safe => "safe",
            Safety::Unsafe => "unsafe",
        }
    }
}
