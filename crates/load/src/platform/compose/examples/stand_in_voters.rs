//! Finds the variables of an example that only show where the addresses of the voters go.
//!
//! That is the case if all voters get the same address, as with `1@0.0.0.0:9093,2@0.0.0.0:9093`, or if several hosts
//! share one example that was written for a single node.

use super::super::nodes;
use super::example::{EnvValues, ExampleUse};
use super::host_identities::identifying_variables;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::find_compose_references;
use kraftlint_model::LoadedModel;
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue, interpolate};
use kraftlint_reading::text::HOLE;

/// The voter list of a node, as it is written and with the values of an example.
struct VoterList {
    /// The text with its variables: `1@${FIRST}:9093,2@${SECOND}:9093`.
    written: String,
    /// The `host:port` of each voter.
    addresses: Vec<String>,
}

/// Returns the stand-in variables, each with the path of the missing env file.
pub(super) fn find_variables<'u>(loaded: &LoadedModel, uses: &[ExampleUse<'u>]) -> Vec<(&'u str, String)> {
    let sources = &loaded.sources;
    let mut variables = Vec::new();
    let mut single_voters_by_example = Groups::default();
    for example_use @ ExampleUse { env_file, example } in uses {
        for service in &env_file.services {
            let Some(list) = VoterList::of(service, example_use, sources) else { continue };
            if list.repeats_one_address() {
                variables.extend(list.stand_ins(example_use));
            } else if list.addresses.len() == 1 && env_file.may_be_for_one_host() {
                let host = env_file.host_key(sources, service);
                single_voters_by_example.add(&example.values, (host, *service, example_use, list));
            }
        }
    }

    for members in single_voters_by_example.into_values() {
        // One controller may really serve brokers on other hosts, but not through a loopback address.
        let suspects =
            members.iter().filter(|(_, service, _, list)| list.is_loopback() || !is_only_broker(service));
        if distinct(suspects.map(|(host, ..)| *host)).len() > 1 {
            variables
                .extend(members.iter().flat_map(|(_, _, example_use, list)| list.stand_ins(example_use)));
        }
    }
    variables
}

impl VoterList {
    /// Returns the voters or bootstrap servers of `service`, or `None` if the example leaves an address unknown.
    fn of(service: &Process, example_use: &ExampleUse<'_>, sources: &Sources) -> Option<VoterList> {
        let values = &example_use.example.values;
        let is_list = |name: &str| ends_with_any(name, &nodes::VOTER_SUFFIXES);
        let written = match service.environment.iter().find(|variable| is_list(variable.name.as_str())) {
            Some(Variable { value: Some(value), .. }) => sources.text(value.place()).into_owned(),
            // The variable comes from the `env_file`, or `environment: [NAME]` passes it on.
            _ => format!("${}", values.keys().find(|name| is_list(name))?),
        };
        let addresses = addresses_in(&expand(&written, values, service.name.span()));
        addresses.iter().all(|address| !address.contains(HOLE)).then_some(VoterList { written, addresses })
    }

    /// Returns `true` if several voters get one address, unless no other values could tell them apart.
    fn repeats_one_address(&self) -> bool {
        let is_repeated = |addresses: &[String]| addresses.len() > 1 && distinct(addresses).len() == 1;
        is_repeated(&self.addresses) && !is_repeated(&addresses_in(&self.written))
    }

    fn first_host(&self) -> &str {
        self.addresses.first().map_or("", |first| address::host_of(first))
    }

    fn is_loopback(&self) -> bool {
        address::is_loopback(self.first_host())
    }

    /// Returns the variables in the list, and those with which the example gives a node the same host.
    fn stand_ins<'u>(&self, example_use: &ExampleUse<'u>) -> Vec<(&'u str, String)> {
        let mut names = identifying_variables(&self.written);
        if names.is_empty() {
            return Vec::new();
        }
        let host = self.first_host();
        for (name, value) in &example_use.example.values {
            let is_advertised = ends_with_any(name, &nodes::ADVERTISED_SUFFIXES)
                && value.split(',').any(|listener| address::host_of(listener.trim()) == host);
            if value == host || is_advertised {
                names.push(name.clone());
            }
        }
        names.into_iter().map(|name| (example_use.env_file.path.as_str(), name)).collect()
    }
}

/// Returns the entries of a voter list without their ids.
fn addresses_in(list: &str) -> Vec<String> {
    let entries =
        list.split(',').map(|entry| entry.trim_matches(|c: char| c.is_whitespace() || "\"'".contains(c)));
    let addresses = entries.map(|entry| entry.split_once('@').map_or(entry, |(_, address)| address));
    addresses.filter(|address| !address.is_empty()).map(str::to_owned).collect()
}

/// Interpolates `written` with `values`. The result keeps no location, so any `span` will do.
fn expand(written: &str, values: &EnvValues, span: Span) -> String {
    let names = find_compose_references(written).into_iter().map(|(name, _)| name);
    let texts: HashMap<&str, Text> =
        names.filter_map(|name| Some((name, Text::decoded(values.get(name)?, span)))).collect();
    let lookup = |name: &str| texts.get(name).map_or(VariableValue::Unset, VariableValue::Set);
    interpolate(Text::decoded(written, span).slice(), &lookup, UnsetReplacement::Hole).text.to_string()
}

/// Returns `true` if the compose file makes `service` a broker that is no controller.
fn is_only_broker(service: &Process) -> bool {
    service.environment.iter().any(|variable| {
        variable.name.as_str().ends_with("PROCESS_ROLES")
            && variable.value.as_ref().is_some_and(|roles| roles.as_str() == "broker")
    })
}
