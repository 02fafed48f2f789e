//! One request of a container, and why it does not arrive: the host, the port or the scheme is wrong.

use super::{JOLOKIA, REGISTRY_URL, Web, services};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_knowledge::spelling::is_host_typo;

/// A request, with the programs that it may be for.
struct Request<'r> {
    cx: &'r WholeRun<'r>,
    here: &'r [&'r Web<'r>],
    /// Who asks.
    at: ProcessRef,
    caller: &'r Process,
    /// The setting that has the URL.
    name: &'r str,
    url: Slice<'r>,
    host: &'r str,
    port: u16,
}

/// A host or port at which the program that is meant does not answer.
pub(super) fn astray(
    cx: &WholeRun<'_>,
    here: &[&Web<'_>],
    at: ProcessRef,
    name: &str,
    url: Slice<'_>,
) -> Option<Finding> {
    let (host, port) = url.known_str()?.rsplit_once(':')?;
    let (caller, port) = (cx.model.process(at)?, port.parse().ok()?);
    let request = Request { cx, here, at, caller, name, url, host, port };
    let found = if address::is_loopback(host) {
        request.for_moved_port().or_else(|| request.for_own_container())
    } else {
        services::astray(cx, here, caller.name.as_str(), url, (host, port)).or_else(|| {
            match here.iter().find(|web| web.process.has_host_name(host)) {
                Some(web) => request.for_wrong_port(web),
                None => request.for_unknown_name(),
            }
        })
    };
    found.map(|finding| finding.key(name))
}

impl Request<'_> {
    /// A tool in the program's own container asks its default port.
    fn for_moved_port(&self) -> Option<Finding> {
        let Self { at, port, .. } = *self;
        let has_moved =
            |web: &&&Web<'_>| web.at == at && web.neighbour.program.web_port == Some(port) && web.lacks(port);
        let own = self.here.iter().find(has_moved)?;
        if self.name != REGISTRY_URL || self.cx.model.shares_localhost(at) {
            return None;
        }

        let (caller, listens) = (self.caller.name.as_str(), *own.ports.first()?);
        let message = format!(
            "a command in {caller} connects to its port {port}, but the container listens on port \
                 {listens}"
        );
        Some(
            self.finding(own, message, "The connection is refused.", listens)
                .label("nothing listens on this port"),
        )
    }

    fn for_own_container(&self) -> Option<Finding> {
        let web = self.meant_by_port().or_else(|| self.meant_registry())?;
        let right = self
            .published(web)
            .or(Some(self.port).filter(|port| web.ports.contains(port)))
            .or(web.ports.first().copied())?;
        let message = format!(
            "{} looks for {} at `{}`, which points to its own container",
            self.caller.name,
            web.neighbour.title(),
            self.url
        );
        let help = "The connection is refused, because `localhost` only works for clients on the host.";
        Some(self.finding(web, message, help, right).label("points to the container itself"))
    }

    /// The other program that has this port, in its container or on the host.
    fn meant_by_port(&self) -> Option<&Web<'_>> {
        let Self { at, port, .. } = *self;
        // The caller may have such a program itself.
        if self.caller.instance.ports.iter().any(|p| p.target.covers(port))
            || self.here.iter().any(|web| web.at == at && web.ports.contains(&port))
        {
            return None;
        }
        // On the host, the port may be that of another service, which is then meant, unless the name says otherwise.
        let processes = &self.cx.model.deployment_of(at)?.processes;
        let is_free = !processes.iter().any(|s| s.instance.ports.iter().any(|p| p.publishes(port)));
        let is_named = |web: &Web<'_>| web.is_like(&self.name.to_ascii_lowercase());
        let fits = |web: &Web<'_>| {
            web.ports.contains(&port) && (is_free || is_named(web)) || self.published(web).is_some()
        };
        self.here.iter().copied().filter(|web| web.at != at && fits(web)).min_by_key(|web| !is_named(web))
    }

    /// A known program that is no registry has none in its container, whatever the port.
    fn meant_registry(&self) -> Option<&Web<'_>> {
        let model = self.cx.model;
        let is_registry = |n: &Neighbour| n.program.name.ends_with("Schema Registry");
        let asks_registry = relaxed_name(self.name).ends_with("schemaregistryurl")
            && model.neighbour_of(self.at).is_some_and(|n| n.is_started_by_image && !is_registry(n))
            && !model.shares_localhost(self.at);
        self.here.iter().copied().find(|web| asks_registry && web.at != self.at && is_registry(web.neighbour))
    }

    fn for_unknown_name(&self) -> Option<Finding> {
        let Self { cx, at, host, port, .. } = *self;
        let is_meant = |web: &Web<'_>| {
            web.is_like(host)
                && web.at != at
                && web.ports.contains(&port)
                && cx.model.cannot_resolve(at, host)
        };
        // A name that ends in a number may be another instance of the same program.
        let is_numbered = host.ends_with(|c: char| matches!(c, '1'..='9'));
        let web = self.here.iter().find(|web| {
            let name = web.process.name.as_str();
            relaxed_name(name) == relaxed_name(host)
                || is_meant(web) && (!is_numbered || is_host_typo(name, host))
        })?;
        let ResolvedHost::Outside(name) = cx.model.resolve_from(Some(at), host) else { return None };
        if !cx.model.is_undefined_host(at.deployment, &name) {
            return None;
        }

        let right = *web.ports.first()?;
        let message = format!(
            "{} connects to `{}`, but the host name of {} is {}",
            self.caller.name, self.url, web.neighbour.program.name, web.process.name
        );
        Some(
            self.finding(web, message, "The host name does not resolve.", right)
                .label("no container has this name"),
        )
    }

    fn for_wrong_port(&self, web: &Web<'_>) -> Option<Finding> {
        let (caller, port) = (self.caller.name.as_str(), self.port);
        if web.ports.contains(&port) || port == JOLOKIA || services::explains(self.cx, web, port) {
            return None;
        }
        let (title, listens) = (web.neighbour.title(), *web.ports.first()?);
        Some(match self.published(web) {
            Some(right) => {
                let message =
                    format!("{caller} connects to {title} on port {port}, which is only its host port");
                let help = format!(
                    "Published ports do not apply between containers, and the container port is {right}."
                );
                self.finding(web, message, &help, right).label("the container does not listen on this port")
            }
            None => {
                let message = format!(
                    "{caller} connects to {title} on port {port}, but that application listens on port \
                         {listens}"
                );
                self.finding(web, message, "The connection is refused.", listens)
                    .label("nothing listens on this port")
            }
        })
    }

    /// The port of the program that is published as the one that is asked.
    fn published(&self, web: &Web<'_>) -> Option<u16> {
        let mut ports = web.process.instance.ports.iter().filter(|p| p.publishes(self.port));
        ports.find_map(|p| p.container_port_for(self.port)).filter(|target| web.ports.contains(target))
    }

    /// `right`: the port to use instead.
    fn finding(&self, web: &Web<'_>, message: String, help: &str, right: u16) -> Finding {
        let (to, right) = services::address(self.cx, web).unwrap_or((web.process.name.as_str(), right));
        Finding::at(Code::KL820, self.url, message)
            .related(web.neighbour.anchor, "the application that it should reach")
            .help(format!("{help} Use {}://{to}:{right}.", web.scheme()))
            .replacing(self.url, format!("{to}:{right}"))
    }
}

/// `https://` for a listener without TLS, or the other way round.
pub(super) fn other_scheme(
    here: &[&Web<'_>],
    caller: &Process,
    scheme: &str,
    url: Slice<'_>,
) -> Option<Finding> {
    let (host, port) = url.known_str()?.rsplit_once(':')?;
    let neighbour = here.iter().find(|web| web.process.has_host_name(host))?.neighbour;
    let setting = neighbour.non_blank_setting("listeners");
    let right = match setting {
        Some(setting) => {
            let listener = setting
                .value
                .known_str()?
                .split(',')
                .map(str::trim)
                .find(|l| l.rsplit(':').next() == Some(port))?;
            ["http://", "https://"].into_iter().find(|scheme| listener.starts_with(scheme))?
        }
        None => (neighbour.is_started_by_image && neighbour.program.parser == PropertiesParser::Java)
            .then_some("http://")?,
    };
    let message = format!(
        "{} connects to {} with {scheme}, but that application expects {right}",
        caller.name,
        neighbour.title()
    );
    let finding = Finding::at(Code::KL820, url, message).label("only one of the two uses TLS").related(
        setting.map_or(neighbour.anchor, |s| s.value.span()),
        "the application that it should reach",
    );
    (scheme != right).then(|| finding.help(format!("Every request fails. Use {right}{host}:{port}.")))
}

/// `http://registry` means port 80. An application may add the port from another variable.
pub(super) fn without_port(
    here: &[&Web<'_>],
    caller: &Process,
    scheme: &str,
    host: Slice<'_>,
) -> Option<Finding> {
    let port = if scheme == "http://" { 80 } else { 443 };
    let web = here.iter().find(|web| web.process.has_host_name(host.as_str()) && web.lacks(port))?;
    let is_known =
        here.iter().any(|other| other.at != web.at && other.process.name.span() == caller.name.span());
    if !is_known {
        return None;
    }

    let right = web.ports.first()?;
    let message = format!(
        "{} connects to {} on port {port}, but that application listens on port {right}",
        caller.name,
        web.neighbour.title()
    );
    let finding = Finding::at(Code::KL820, host, message).label(format!("no port, so the default is {port}"));
    Some(
        finding
            .help(format!("The connection is refused. Use {host}:{right}."))
            .replacing(host, format!("{host}:{right}")),
    )
}
