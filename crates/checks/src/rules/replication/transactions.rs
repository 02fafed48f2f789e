//! Signs that a program of a cluster uses transactions.

use crate::rules::OneCluster;
use knowledge::kafka::setting::Setting;
use knowledge::neighbour::KSQLDB;
use knowledge::neighbour::variables::bare;
use model::Client;
use reading::source::{Content, FileId, Span};

/// How code asks for them: a word on the line, and the one to point at.
const IN_LIBRARIES: [(&str, &str); 7] = [
    ("", "transactional.id"),
    ("", "transactional_id"),
    ("", "transactionalId"),
    ("", "TransactionalId"),
    ("", "TRANSACTIONAL_ID_CONFIG"),
    ("", "setTransactionIdPrefix"),
    ("PROCESSING_GUARANTEE_CONFIG", "EXACTLY_ONCE"),
];

/// The place at which a program asks for them.
pub(super) fn user(cx: &OneCluster<'_>) -> Option<Span> {
    let asks = |setting: &&Setting| {
        let key = bare(setting.key());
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
    let neighbours = cx.cluster.neighbours.iter().filter_map(|i| cx.model.neighbours.get(*i));
    // ksqlDB writes its command topic in transactions.
    let ksqldb = neighbours.clone().find(|n| n.program.name == KSQLDB);
    let ksqldb = ksqldb.and_then(|n| n.links().next()).map(|link| link.servers);
    let setting =
        settings.chain(neighbours.map(|n| &n.settings)).flat_map(|all| all.iter()).find(asks).or(ksqldb);
    setting
        .map(|setting| setting.place().span())
        .or_else(|| in_variable(cx))
        .or_else(|| flink_sink(cx))
        .or_else(|| in_code(cx, &IN_LIBRARIES))
}

fn clients<'m>(cx: &OneCluster<'m>) -> impl Iterator<Item = &'m Client> + use<'m> {
    let model = cx.model;
    cx.cluster.clients.iter().filter_map(move |i| model.clients.get(*i))
}

/// A variable of any program, or an option for Java in it: `-Dstreams.processing.guarantee=exactly_once_v2`.
fn in_variable(cx: &OneCluster<'_>) -> Option<Span> {
    let processes = clients(cx).filter_map(|client| cx.model.process(client.process?));
    let mut values = processes.flat_map(|s| &s.environment).filter_map(|v| v.value.as_ref());
    values
        .find(|v| v.as_str().starts_with("exactly_once") || v.as_str().contains("guarantee=exactly_once"))
        .map(|v| v.span())
}

/// A sink of Flink that writes each record exactly once, in SQL or in code.
pub(in crate::rules) fn flink_sink(cx: &OneCluster<'_>) -> Option<Span> {
    const SIGNS: [(&str, &str); 3] = [
        ("'sink.delivery-guarantee'", "'exactly-once'"),
        ("'sink.semantic'", "'exactly-once'"),
        ("Guarantee(", "DeliveryGuarantee.EXACTLY_ONCE"),
    ];
    in_code(cx, &SIGNS)
}

/// The first of these `signs` in the code that names the brokers.
fn in_code(cx: &OneCluster<'_>, signs: &[(&str, &str)]) -> Option<Span> {
    let is_code = |file: &FileId| {
        [".sql", ".java", ".scala", ".kt", ".py", ".go", ".js", ".ts", ".cs"]
            .iter()
            .any(|end| cx.sources.name(*file).ends_with(end))
    };
    let files = clients(cx).flat_map(|client| &client.bootstrap).map(|(_, servers)| servers.file());
    files.filter(is_code).find_map(|file| {
        let Content::Text(text) = cx.sources.file(file).content() else { return None };
        signs.iter().find_map(|(key, value)| {
            let counts = |start: &usize| {
                let line =
                    text.get(..*start).and_then(|before| before.rsplit('\n').next()).unwrap_or_default();
                line.contains(key)
                    && !["--", "//", "#", "*"].iter().any(|mark| line.trim_start().starts_with(mark))
            };
            let start = text.match_indices(value).map(|(start, _)| start).find(counts)?;
            Some(Span::new(file, start..start + value.len()))
        })
    })
}
