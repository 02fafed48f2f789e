//! Signs that a program of a cluster uses transactions.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::KSQLDB;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::ClientFeature;

/// The place at which a program asks for them.
pub(crate) fn user(cx: &OneCluster<'_>) -> Option<Span> {
    let asks = |setting: &&Setting| {
        let key = relaxed_name(setting.key());
        let value = setting.value.as_str().trim();
        match () {
            () if key.ends_with("transactionalid") || key.ends_with("transactionidprefix") => {
                !value.is_empty()
            }
            () if key.ends_with("processingguarantee") => value.starts_with("exactly_once"),
            () if key.ends_with("exactlyoncesourcesupport") => value.eq_ignore_ascii_case("enabled"),
            () => false,
        }
    };
    let settings = clients(cx).flat_map(Client::all_settings);
    let neighbours = cx.neighbours();
    // ksqlDB writes its command topic in transactions.
    let ksqldb = neighbours.clone().find(|n| n.program.name == KSQLDB);
    let ksqldb = ksqldb.and_then(|n| n.connections().next()).map(|link| link.servers);
    let setting =
        settings.chain(neighbours.map(|n| &n.settings)).flat_map(|all| all.iter()).find(asks).or(ksqldb);
    setting
        .map(|setting| setting.place().span())
        .or_else(|| in_variable(cx))
        .or_else(|| in_code(cx, ClientFeature::FlinkSink))
        .or_else(|| in_code(cx, ClientFeature::Transactions))
}

fn clients<'m>(cx: &OneCluster<'m>) -> impl Iterator<Item = &'m Client> + use<'m> {
    cx.clients()
}

/// A variable of any program, or an option for Java in it: `-Dstreams.processing.guarantee=exactly_once_v2`.
fn in_variable(cx: &OneCluster<'_>) -> Option<Span> {
    let processes = clients(cx).filter_map(|client| cx.model.process(client.process?));
    let mut values = processes.flat_map(|s| &s.environment).filter_map(|v| v.value.as_ref());
    values
        .find(|v| v.as_str().starts_with("exactly_once") || v.as_str().contains("guarantee=exactly_once"))
        .map(|v| v.span())
}

/// The place at which the code of a program asks for a feature.
pub(crate) fn in_code(cx: &OneCluster<'_>, wanted: ClientFeature) -> Option<Span> {
    let mut all = clients(cx).flat_map(|client| &client.application.features);
    all.find(|(feature, _)| *feature == wanted).map(|(_, place)| *place)
}
