//! The rules and their engine.
//!
//! A rule reads the [`Model`] and reports what is wrong; it knows nothing about output. [`CHECKS`] has the function that finds
//! each rule, and a page without one does not compile. `consequences` hides what only follows from another finding, after the
//! verdicts on the nodes are computed.

pub mod log;

mod address;
mod assignments;
mod calls;
mod changes;
mod check;
mod clients;
mod consequences;
mod containers;
mod context;
mod existing_data;
mod files;
mod filled_in;
mod formation;
mod health;
mod identity;
mod image;
mod key_spelling;
mod keys;
mod links;
mod listener_plan;
mod neighbours;
mod new_lines;
mod notation;
mod numbers;
mod outside;
mod passed_secrets;
mod platform;
mod prelude;
mod quorum;
mod refusal;
mod replication;
mod report;
mod revision;
mod routes;
mod samples;
mod security;
mod siblings;
mod sizes;
mod startup;
mod storage;
mod suppression;
mod syntax;
mod tolerance;
mod voter_lists;

pub(crate) use changes::view::OneChange;
pub(crate) use context::{Context, OneCluster, OneDeployment, OneFile, OneNode, WholeRun};
pub use health::Health;
pub use passed_secrets::{hide_passed_secrets, hide_secret_variables, hide_secrets_of};
pub use refusal::refusal;
pub(crate) use refusal::refusal_of_client;
pub use revision::Revision;

use crate::diagnostic::code::{self, Code};
use crate::diagnostic::{self, Diagnostic, Severity, Suppressions, odd_ones, trace};
use crate::report::{Report, Suppressed};
use crate::settings::{Detail, Settings};
use check::Check;
use model::{Loaded, Model};
use reading::hash::HashSet;
use reading::source::Sources;

/// Where rules put their findings.
pub(crate) type Sink = Vec<Diagnostic>;

/// The table of checks, a part for each theme.
const CHECKS: [&[Check]; 21] = [
    syntax::CHECKS,
    files::CHECKS,
    quorum::CHECKS,
    identity::CHECKS,
    address::CHECKS,
    startup::CHECKS,
    security::CHECKS,
    storage::CHECKS,
    replication::CHECKS,
    sizes::CHECKS,
    keys::CHECKS,
    image::CHECKS,
    containers::CHECKS,
    clients::CHECKS,
    neighbours::CHECKS,
    changes::CHECKS,
    platform::docker::CHECKS,
    platform::kubernetes::CHECKS,
    platform::kubernetes::bitnami::CHECKS,
    platform::kubernetes::changes::CHECKS,
    platform::kubernetes::strimzi::CHECKS,
];

/// These run after all others, when it is known which comments were used.
const ABOUT_COMMENTS: &[Code] = &[Code::KL901, Code::KL902];

/// Stops the build if a rule has a page but no check, and names the rule.
#[expect(clippy::indexing_slicing, reason = "runs in the compiler")]
const _: () = {
    const fn has(rules: &[Code], rule: Code) -> bool {
        let mut i = 0;
        while i < rules.len() && rules[i] as usize != rule as usize {
            i += 1;
        }
        i < rules.len()
    }
    let mut rule = 0;
    while rule < code::META.len() {
        let mut is_checked = has(ABOUT_COMMENTS, code::META[rule].code);
        let mut theme = 0;
        while theme < CHECKS.len() {
            let mut check = 0;
            while check < CHECKS[theme].len() {
                is_checked |= has(CHECKS[theme][check].rules, code::META[rule].code);
                check += 1;
            }
            theme += 1;
        }
        if !is_checked {
            panic!("{}", code::META[rule].id); // has no row in the `CHECKS` of its theme
        }
        rule += 1;
    }
};

/// Runs every rule on what was loaded. Gives the report, and the model behind it. No fix is safe here: only `lint` has the files
/// to try them on.
pub fn check(loaded: Loaded, settings: &Settings) -> (Report, Model) {
    let (mut report, model, _) = examine(loaded, settings);
    report
        .diagnostics
        .iter_mut()
        .flat_map(|d| &mut d.fixes)
        .for_each(|fix| fix.safety = diagnostic::Safety::Unsafe);
    (report, model)
}

/// The same with the fixes as the rules propose them.
pub fn examine(loaded: Loaded, settings: &Settings) -> (Report, Model, Health) {
    let Revision { report, model, health, .. } = examine_since(None, loaded, settings);
    (report, model, health)
}

/// The same, also with what the step from an earlier revision does to the clusters.
pub fn examine_since(before: Option<&Revision>, loaded: Loaded, settings: &Settings) -> Revision {
    let mut found = check::search(&CHECKS, &loaded, settings);
    let of_change = before.map(|before| check::search_changes(&CHECKS, before, &loaded, settings));
    let mut clusters = report::clusters(&loaded, &found, settings.detail);
    let Loaded { mut sources, notes, comments, model, clusters: groups } = loaded;
    if !found.is_empty() || before.is_some() || settings.detail >= Detail::Settings {
        hide_passed_secrets(&model, &mut sources);
    }
    refusal::settle(&mut found, &model);
    found.retain(|d| !d.quiet);
    let health = Health::of(&found, &model, &sources);
    consequences::silence(&mut found, &sources);
    filled_in::silence(&mut found, &model, &sources);
    let health = health.with_causes(&found, &sources);
    odd_ones::find(&mut found, &model, &sources);
    if settings.detail >= Detail::Settings {
        for (cluster, formation) in clusters.iter_mut().zip(formation::of(&model, &groups, &found)) {
            cluster.formation = formation;
        }
    }
    existing_data::warn(&mut found);
    samples::explain(&mut found, &model);
    // These say nothing about the files alone, and have their own advice about data.
    if let Some(mut of_change) = of_change {
        platform::kubernetes::changes::leave_to_strimzi(&mut of_change, &model, &groups);
        consequences::silence(&mut of_change, &sources);
        found.append(&mut of_change);
    }
    platform::kubernetes::numbered_ids::advise(&mut found, &model);
    siblings::merge(&mut found, &model, &sources);
    platform::kubernetes::bitnami::advice::name_keys(&mut found, &model);
    trace::to_origins(&mut found, &sources);
    // A rule of the user's own was switched off before.
    found.retain(|d| d.policy.is_some() || settings.wants(d.code));
    found.retain(|d| !ignored_here(d, &sources, settings));
    let mut suppressions = Suppressions::read(&comments, &sources, settings.require_reason);
    if let Some(before) = before {
        suppressions.mark_new(&sources, &before.comments, &before.report.sources);
    }
    let (mut suppressed, mut found): (Sink, Sink) =
        found.into_iter().partition(|d| suppressions.cover(d, &sources));
    suppression::check(&suppressions, &sources, settings, &mut found);
    if let Some(file) = settings.file.as_ref().filter(|f| !f.unknown_rules.is_empty()) {
        let id = sources.add(&file.name, file.text.as_str());
        suppression::unknown_in_settings(id, file, &mut found);
    }
    found.retain(|d| !ignored_here(d, &sources, settings));
    for d in &mut found {
        d.severity = severity(d, settings);
    }
    let is_rendered = |node: &&model::Node| trace::is_rendered(node.anchor, &sources);
    let rendered: HashSet<&str> =
        model.nodes.iter().filter(is_rendered).map(|node| node.name.as_str()).collect();
    for all in [&mut suppressed, &mut found] {
        trace::merge(all, |node| rendered.contains(node));
        diagnostic::finish(all, &sources, &settings.path_base);
    }
    let report = Report {
        sources,
        clusters,
        unread: found.iter().filter(|d| d.code == Code::KL903).cloned().collect(),
        diagnostics: found,
        suppressed: Suppressed { by_comments: suppressed.len(), ..Suppressed::default() },
        files: notes,
        model: None,
    };
    let accepted = suppressed.into_iter().filter(|d| d.code.is_about_change()).collect();
    Revision { report, model, clusters: groups, health, accepted, comments }
}

/// Do the settings ignore this finding for one of its files or nodes?
fn ignored_here(d: &Diagnostic, sources: &Sources, settings: &Settings) -> bool {
    settings.node_ignores.iter().any(|i| d.nodes.iter().chain(&d.workloads).any(|node| i.covers(d, node)))
        || settings.path_ignores.iter().any(|i| {
            d.labels().any(|(l, _)| i.covers(d, &settings.path_base.path(sources.name(l.span.file))))
        })
}

/// The severity from the settings, or else the finding's own.
fn severity(d: &Diagnostic, settings: &Settings) -> Severity {
    if settings.strict && d.code == Code::KL903 {
        return Severity::Error;
    }
    let set = settings.severity.iter().find(|(rules, _)| rules.covers(d));
    set.map_or(d.severity, |(_, severity)| *severity)
}

/// `1 node`, `3 nodes`.
pub(crate) fn count(n: usize, what: &str) -> String {
    if n == 1 { format!("1 {what}") } else { format!("{n} {what}s") }
}

/// `a`, `a and b`, `a, b and c`; long lists are shortened.
pub fn join_names<S: AsRef<str>>(names: &[S]) -> String {
    match names.split_at_checked(5) {
        Some((shown, more @ [_, ..])) => {
            let shown: Vec<&str> = shown.iter().map(AsRef::as_ref).collect();
            format!("{} and {} more", shown.join(", "), more.len())
        }
        _ => join_all(names),
    }
}

/// The same for advice, where every name is needed.
fn join_all<S: AsRef<str>>(names: &[S]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match names.split_last() {
        Some((last, [])) => (*last).to_owned(),
        Some((last, rest)) => format!("{} and {last}", rest.join(", ")),
        None => String::new(),
    }
}
