//! KL714: an OAuth address that Kafka 4 does not ask, because a system property does not allow it.
//!
//! Source: `ConfigurationUtils.throwIfURLIsNotAllowed` (4.0 and later); in 3.9 every address is allowed unless the property is set.
//! `DefaultJwtValidator.configure` (4.1.0 to 4.1.2).

use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_knowledge::image;

const PROPERTY: &str = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
const VALIDATOR: &str = "sasl.oauthbearer.jwt.validator.class";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let is_new = !node.versions.is_empty() && node.versions.is_subset_of(VersionSet::since((4, 0, 0)));
    if !is_new {
        return;
    }

    // Without this handler, the broker checks tokens by itself.
    let asks = node
        .settings
        .iter()
        .any(|s| s.value.as_str().trim().ends_with(".OAuthBearerValidatorCallbackHandler"));
    if !asks {
        return;
    }

    let url = node.settings.iter().find(|s| {
        s.key().ends_with("sasl.oauthbearer.jwks.endpoint.url")
            && s.value.known_str().is_some_and(|v| v.trim().starts_with("http"))
    });
    let Some(setting) = url else { return };
    let address = setting.value.as_str().trim();
    // Otherwise, the property may be set where no file shows it.
    let Some(variables) = jvm::all_options(cx) else { return };
    let set = variables.iter().find_map(|value| {
        let options = value.known_str();
        if options.is_none() {
            return Some((value, String::new()));
        }
        let option = jvm::options(value).find_map(|o| jvm::after(o, &format!("-D{PROPERTY}=")));
        option.map(|o| (value, o.as_str().trim_matches(['"', '\'']).to_owned()))
    });
    // An unknown part may allow it.
    if set
        .as_ref()
        .is_some_and(|(_, allowed)| allowed.is_empty() || allowed.split(',').any(|a| a.trim() == address))
    {
        return;
    }

    let is_chosen =
        |s: &Setting| s.key().ends_with(VALIDATOR) && !s.value.as_str().contains(".DefaultJwtValidator");
    let careless = match node.settings.iter().any(is_chosen) {
        true => VersionSet::NONE,
        false => VersionSet::minor(4, 1).and(VersionSet::before((4, 1, 2))),
    };
    let finding = |message: String| {
        Finding::at(Code::KL714, setting.place(), message)
            .label("not an allowed address")
            .related_if(set.as_ref().map(|(value, _)| *value), "allows other addresses")
            .key(setting.key())
    };
    let title = node.title();

    if !node.versions.is_subset_of(careless) {
        let message = format!(
            "{title} cannot fetch the signing keys from {address}, because {PROPERTY} does not allow it"
        );
        let finding = finding(message).help(format!(
            "From 4.0 on, Kafka fails to start unless each OAuth URL is explicitly allowed. Add this option to \
             KAFKA_OPTS: -D{PROPERTY}={address}"
        ));
        return out.extend(refusal(node, node.versions.without(careless), RefusedBy::Broker, finding));
    }

    let finding = finding(format!(
        "{title} starts, but never fetches the signing keys from {address}, so it accepts forged tokens"
    ));
    out.push(finding.severity(Severity::Warning).effect(Effect::DataAtRisk, None).help(format!(
        "Kafka 4.1.0 and 4.1.1 do not check the signatures of tokens by default. First add \
         -D{PROPERTY}={address} to KAFKA_OPTS, then upgrade to 4.1.2 or later."
    )));
}

/// A tool in an image of Kafka 4 that asks for a token.
pub(crate) fn of_tools(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.tools.iter().filter_map(|tool| {
        let setting = tool.file_settings()?.get("sasl.oauthbearer.token.endpoint.url")?;
        let address = setting.value.known_str().map(str::trim).filter(|address| address.starts_with("http"))?;
        let process = cx.model.process(tool.process()?).filter(|s| s.build.is_none() && s.environment_gap.is_none())?;
        let images = &cx.settings_of_process(process).images;
        let image = image::recognise(process.image.as_ref()?, images);
let facts = image.facts;
        let handler = tool.file_settings()?.get("sasl.login.callback.handler.class")?;
        let may_allow = |name: &&str| process.environment.iter().any(|v| v.name.as_str() == *name && v.value.as_ref().and_then(Text::known_str).is_none_or(|options| options.contains(PROPERTY)));
        let is_refused = facts.is_kafka()
            && image.versions.is_subset_of(VersionSet::since((4, 0, 0)))
            && handler.value.as_str().trim().starts_with("org.apache.kafka.")
            && !jvm::VARIABLES.iter().any(may_allow)
            && !cx.model.is_in_doubt(tool.process()?, DoubtAspect::Settings, PROPERTY);
        is_refused.then(|| {
            let message = format!("{} cannot fetch a token from {address}, because {PROPERTY} does not allow it", cx.model.runner_name(tool));
            Finding::at(Code::KL714, setting.place(), message)
                .label("not an allowed address")
                .help(format!("From 4.0 on, Kafka's tools only connect to OAuth URLs that are explicitly allowed. Add this option to KAFKA_OPTS: -D{PROPERTY}={address}"))
                .key(setting.key())
        })
    }));
}
