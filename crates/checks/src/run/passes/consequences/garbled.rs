//! A typo or a joined line makes settings unreadable. The checks that follow Kafka say how bad that is, but only the
//! advice for the mistake itself ends the matter. So their findings are its consequences, and give it their severity.

use std::cmp::Reverse;

use super::{Owner, Place, owners};
use crate::base::finding::GarbledPart;
use crate::base::prelude::*;
use kraftlint_reading::source::Sources;

/// Marks what follows from typos, and makes each typo as severe as the worst of that.
pub(crate) fn mark_typos(found: &mut [Finding], cx: &Context<'_>) {
    for pair in pairs(found, cx.sources, Finding::is_typo) {
        let Ok([typo, consequence]) = found.get_disjoint_mut(pair) else { continue };
        // A gap stays a gap.
        if consequence.code == Code::KL903 {
            continue;
        }

        let only_follows_typo =
            consequence.assessment.hidden_by.last() == Some(&typo.code) || !cx.is_hidden(consequence);
        if only_follows_typo && consequence.current_severity() > typo.current_severity() {
            take_severity(typo, consequence);
            typo.impact.refused_in = consequence.impact.refused_in;
        }
        consequence.assessment.hidden_by.push(typo.code);
    }
}

/// Marks what follows from joined lines. If that is an error, the cause takes over its rule, so that a log with Kafka's
/// complaint still leads to it. Baselines and comments know it by that rule, too.
pub(crate) fn mark_joined_lines(found: &mut [Finding], sources: &Sources) {
    let pairs = pairs(found, sources, |finding| joined_line(finding).is_some());
    let errors = worst_errors(found, &pairs, sources);
    for cause in found.iter_mut().filter(|one| joined_line(one).is_some() && !one.is_consequence()) {
        let Some(error) = errors.get(&(cause.primary.span, cause.cluster)) else { continue };
        take_severity(cause, error);
        cause.code = error.code;
        cause.keys.retain(|key| !error.keys.contains(key));
        cause.keys.splice(..0, error.keys.iter().cloned());
    }

    for pair in pairs {
        if let Ok([cause, consequence]) = found.get_disjoint_mut(pair) {
            consequence.assessment.hidden_by.push(cause.code);
        }
    }
}

/// The positions of a cause and of a finding about what it garbles. The user's own rules are about what is written.
fn pairs(found: &[Finding], sources: &Sources, is_cause: fn(&Finding) -> bool) -> Vec<[usize; 2]> {
    let mut causes = HashMap::default();
    for (position, cause) in
        found.iter().enumerate().filter(|(_, one)| is_cause(one) && !one.is_consequence())
    {
        let line = joined_line(cause).map(|line| Place::Line(sources.line(line)));
        causes.extend(line.into_iter().chain(settings(cause)).map(|place| (place, position)));
    }
    if causes.is_empty() {
        return Vec::new();
    }

    let mut pairs = Vec::new();
    for (position, finding) in
        found.iter().enumerate().filter(|(_, one)| !is_cause(one) && one.policy.is_none())
    {
        let on_line = causes.get(&Place::Line(sources.line(finding.primary.span)));
        let own = match on_line {
            Some(cause) => vec![cause],
            None => distinct(settings(finding).iter().filter_map(|setting| causes.get(setting))),
        };
        pairs.extend(own.into_iter().map(|cause| [*cause, position]));
    }
    pairs
}

/// The settings that a finding rests on.
fn settings(finding: &Finding) -> Vec<Place> {
    let with_keys = |owner| finding.keys.iter().map(move |key| Place::Key(owner, key.clone()));
    match &finding.assessment.blame {
        Some(blame) => blame.nodes.iter().copied().map(Owner::Node).flat_map(with_keys).collect(),
        None => owners(finding).flat_map(with_keys).collect(),
    }
}

/// The place that joins two lines, for the nodes of one cluster. In a template, it has a finding for each of them.
type Joint = (Span, Option<ClusterRef>);

fn worst_errors(found: &[Finding], pairs: &[[usize; 2]], sources: &Sources) -> HashMap<Joint, Finding> {
    let lines = HashSet::from_iter(found.iter().filter_map(joined_line).map(|line| sources.line(line)));
    let rank = |error: &Finding| {
        let is_on_line = lines.contains(&sources.line(error.primary.span));
        (error.impact.effect == Effect::RefusesStart, is_on_line, Reverse(error.code))
    };

    let mut worst = HashMap::default();
    for pair in pairs {
        let [Some(cause), Some(finding)] = pair.map(|position| found.get(position)) else { continue };
        let joint = (cause.primary.span, cause.cluster);
        let is_worse = worst.get(&joint).is_none_or(|other| rank(finding) > rank(other));
        if finding.is_error() && !finding.is_consequence() && is_worse {
            worst.insert(joint, finding.clone());
        }
    }
    worst
}

fn joined_line(finding: &Finding) -> Option<Span> {
    if let GarbledPart::Line(line) = finding.impact.garbles? { Some(line) } else { None }
}

fn take_severity(cause: &mut Finding, consequence: &Finding) {
    cause.raise(consequence.current_severity());
    cause.impact.effect = consequence.impact.effect;
    cause.impact.refused_by = consequence.impact.refused_by;
}
