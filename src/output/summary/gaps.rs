//! The causes of all that a run could not check. Each is there once, however many checks and clusters it concerns.

use std::collections::BTreeSet;

use crate::members::Members;
use crate::names::{Names, own_name};
use crate::output::{Views, all_of, list, plain};
use engine::cluster::ClusterRef;
use engine::diagnostic::supply::{NodeFiles, Step, Supply, copy_dotenv_example};
use engine::diagnostic::{Code, Diagnostic, HelpPart, Remedy, Severity};
use engine::mention::{Mention, names_in, renamed};
use engine::report::Report;
use engine::rules::join_names;
use reading::hash::{HashMap, HashSet};
use reading::jinja;
use reading::sort::Groups;
use reading::source::{FileId, Span, path};

const MOST_PLACES: usize = 2;
const LONGEST_NAME: usize = 60;

/// What closes a gap.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Advice {
    Supply(Supply),
    /// Values for the variables that the cause names, which may be only this one.
    Values(Option<String>),
    /// The path of an example file that has the values of a missing `.env`.
    Example(String),
    /// Sentences for this gap alone, with their mentions.
    Own(String),
}

impl Advice {
    fn step(&self) -> Option<Step> {
        if let Advice::Supply(supply) = self { supply.first } else { None }
    }
}

pub(super) struct Gap {
    /// `compose.yml:9`
    place: String,
    /// The placeholder that starts there: `{{ node_id }}`.
    placeholder: Option<String>,
    other_places: BTreeSet<String>,
    pub(super) cause: String,
    /// The cause without the name of its node.
    for_any_node: String,
    advice: Advice,
    /// What to try first; empty if there is only the last resort.
    pub(super) remedy: String,
    pub(super) last_resort: Option<NodeFiles>,
    /// Only certain settings are unknown, which does not explain an unknown cluster id.
    is_about_values: bool,
    /// A file that Compose needs does not exist, which is the nearest cause of any unknown variable.
    is_missing_file: bool,
    /// It is about a file or an image, and may hide more than any row says. So it has a note.
    pub(super) is_unread_input: bool,
    /// The file that it is about, if that has no node which was checked.
    pub(super) other_file: Option<FileId>,
    /// The rule of the finding in which the reader sees all this anyway.
    pub(super) printed_as: Option<Code>,
}

impl Gap {
    /// `cause` has its mentions.
    fn new(place: String, cause: &str, advice: Advice, names: &Names<'_>) -> Gap {
        let (remedy, last_resort) = match &advice {
            Advice::Supply(supply) => (supply.first.map(Step::text).unwrap_or_default(), supply.last_resort),
            Advice::Values(only) => {
                let (what, name) = only.as_deref().map_or(("them", "NAME"), |name| ("it", name));
                (format!("Set {what} in .env, or pass --env {name}=VALUE."), None)
            }
            Advice::Example(file) => (copy_dotenv_example(file), None),
            Advice::Own(text) => (text.clone(), None),
        };
        let for_any_node = renamed(cause, |_| Mention::default());
        // A node that is only a file, such as `server`, has no name that its owner would know.
        let is_file = |name: &str| {
            ["server", "configmap"].contains(&own_name(name))
                || path::file_name(&place).starts_with(&format!("{}:", own_name(name)))
        };
        let cause = match Vec::from_iter(names_in(cause)).as_slice() {
            [only] if jinja::is_template(only) => renamed(cause, |_| Mention { name: "each node", id: "" }),
            [only] if is_file(only) => renamed(cause, |_| Mention { name: "this node", id: "" }),
            // A name such as `broker` would be read as a word, and `k8s/bus` as a path.
            [only] if names.get(only).chars().all(char::is_alphabetic) || names.get(only).contains('/') => {
                let quoted = format!("`{}`", own_name(names.get(only)));
                renamed(cause, |_| Mention { name: &quoted, id: "" })
            }
            _ => names.shorten(cause),
        };
        let [cause, remedy] = [cause, names.shorten(&remedy)].map(|text| plain(&text).into_owned());
        Gap {
            place,
            placeholder: None,
            other_places: BTreeSet::new(),
            cause,
            for_any_node,
            advice,
            remedy,
            last_resort,
            is_about_values: false,
            is_missing_file: false,
            is_unread_input: false,
            other_file: None,
            printed_as: None,
        }
    }

    pub(super) fn step(&self) -> Option<Step> {
        self.advice.step()
    }

    /// What was not checked: `the image`, `parts of compose.yml`.
    pub(super) fn subject(&self) -> String {
        if matches!(self.step(), Some(Step::DescribeImage | Step::NameDockerfile)) {
            return "the image".to_owned();
        }
        match self.place.rsplit_once(':') {
            Some((file, line)) if line.parse::<u32>().is_ok() => format!("parts of {file}"),
            _ => self.place.clone(),
        }
    }

    /// Its places and its cause, in sentences.
    pub(super) fn describe(&self) -> String {
        format!("{}: {}.{}", self.first_place(), self.cause, self.further_places())
    }

    /// The same, to go on with a sentence.
    pub(super) fn as_clause(&self, needs_place: bool) -> String {
        let place = if needs_place { format!(" ({})", self.first_place()) } else { String::new() };
        format!("{}{place}.{}", self.cause, self.further_places())
    }

    /// Its kind in a few words, for a verdict that leaves the rest to a row or a note.
    pub(super) fn in_brief(&self) -> Option<&'static str> {
        Some(match (&self.advice, self.step()) {
            (Advice::Values(Some(_)), _) => "a variable has no value",
            (Advice::Values(None), _) | (_, Some(Step::SetVariables)) => "some variables have no value",
            (Advice::Example(_), _) => ".env is missing",
            (_, Some(Step::AddMissingFile)) => "a file is missing",
            (_, Some(Step::PinChartVersion)) => "the Helm chart version is not known",
            (_, Some(Step::FillTemplate | Step::FillText)) => "the settings contain placeholders",
            (_, Some(Step::DescribeImage | Step::NameDockerfile)) => "it does not know the image",
            _ if self.is_missing_file => "a file is missing",
            _ if self.other_file.is_some() => "a related file could not be checked",
            (_, step) if self.is_unread_input || step.is_none() => "some settings are not known",
            _ => return None,
        })
    }

    fn first_place(&self) -> String {
        let marked = self.placeholder.as_ref().filter(|text| !self.cause.contains(*text));
        self.place.clone() + &marked.map(|text| format!(", at `{text}`")).unwrap_or_default()
    }

    fn further_places(&self) -> String {
        let others = Vec::from_iter(self.other_places.iter().filter(|other| **other != self.place).cloned());
        let others = match others.len() {
            0 => return String::new(),
            all if all > MOST_PLACES + 1 => list(others.into_iter(), MOST_PLACES),
            _ => all_of(others),
        };
        format!(" The same applies to {others}.")
    }

    fn of_variables(place: String, names: &[String]) -> Gap {
        let (cause, only) = match names {
            [only] => (format!("the variable {only} has no value"), Some(only.clone())),
            several => (format!("the variables {} have no value", join_names(several)), None),
        };
        Gap::new(place, &cause, Advice::Values(only), &Names::default())
    }

    /// Does its remedy include `supply`?
    fn covers(&self, supply: Supply) -> bool {
        let Supply { first, last_resort: last } = supply;
        let is_for_disk = last == Some(NodeFiles::Meta);
        (first.is_none() || first == self.advice.step())
            && last <= self.last_resort
            && !(is_for_disk && self.is_about_values)
    }
}

/// A gap is known by its position in `all`.
pub(super) struct Gaps<'r> {
    pub(super) all: Vec<Gap>,
    /// True if `--hints` shows each gap that is a finding. A baseline may hide some.
    pub(super) are_hints: bool,
    /// How many of them are findings. These come first.
    pub(super) reported: usize,
    pub(super) has_nodes: bool,
    pub(super) views: Views<'r>,
    by_line: HashMap<(FileId, usize), Vec<usize>>,
    by_cluster: HashMap<ClusterRef, Vec<usize>>,
    /// The example of `.env` that sets a variable in each line.
    examples: HashMap<(FileId, usize), &'r str>,
    by_words: HashMap<(String, Advice, Option<Code>), usize>,
}

impl<'r> Gaps<'r> {
    /// Those that findings report. The reader sees the findings from the severity `printed` on.
    pub(super) fn of(report: &'r Report, printed: Option<Severity>) -> Gaps<'r> {
        let listed = report.diagnostics.iter().filter(|finding| finding.code == Code::KL903);
        let listed = HashSet::from_iter(listed.map(|finding| finding.primary.span));
        let is_listed =
            |finding: &Diagnostic| finding.code != Code::KL903 || listed.contains(&finding.primary.span);
        let is_printed = |finding: &Diagnostic| {
            printed.is_some_and(|least| finding.severity >= least) && is_listed(finding)
        };

        let mut gaps = Gaps {
            all: Vec::new(),
            are_hints: report.unread.iter().all(is_listed),
            reported: 0,
            has_nodes: report.node_count() > 0,
            views: Views::new(&report.sources),
            by_line: HashMap::default(),
            by_cluster: HashMap::default(),
            examples: examples_by_line(report),
            by_words: HashMap::default(),
        };
        let others =
            report.diagnostics.iter().filter(|finding| finding.code != Code::KL903 && is_gap(finding));
        let (of_variables, others): (Vec<_>, Vec<_>) = report
            .unread
            .iter()
            .chain(others)
            .partition(|finding| !is_printed(finding) && !gaps.variables_of(finding).is_empty());
        if of_variables.is_empty() && others.is_empty() {
            return gaps;
        }

        let members = Members::new(report);
        let mut by_file = Groups::default();
        of_variables.into_iter().for_each(|finding| by_file.add(finding.primary.span.file, finding));
        for findings in by_file.into_values() {
            let gap = gaps.add_variables(&findings);
            findings.iter().for_each(|finding| gaps.link(gap, finding, &members.clusters(finding, report)));
        }

        // What a file lacks may be the cause of what its nodes lack, so it comes first.
        let (of_files, of_nodes): (Vec<_>, Vec<_>) =
            others.into_iter().partition(|finding| finding.nodes.is_empty());
        let mut causes = HashMap::default();
        for finding in of_files.into_iter().chain(of_nodes) {
            let (place, advice) = (finding.primary.span, advice(finding));
            let known = match advice.step() {
                Some(Step::SetVariables) => gaps.in_line(place).first(),
                Some(Step::PinChartVersion) if !finding.nodes.is_empty() => causes.get(&advice),
                _ => None,
            };
            let gap = known.copied().unwrap_or_else(|| {
                let (cause, names) = (finding.marked(&finding.message), members.short_names(finding, report));
                let printed_as = is_printed(finding).then_some(finding.code);
                let is_about_values = matches!(finding.remedy, Some(Remedy::ForValues(_)));
                gaps.add(Gap {
                    printed_as,
                    is_about_values,
                    is_missing_file: finding.code == Code::KL009,
                    is_unread_input: true,
                    other_file: (finding.code == Code::KL903 && finding.nodes.is_empty())
                        .then_some(place.file),
                    ..gaps.new_at(place, cause, advice.clone(), names)
                })
            });
            causes.entry(advice).or_insert(gap);
            gaps.link(gap, finding, &members.clusters(finding, report));
        }
        gaps.reported = gaps.all.len();
        gaps
    }

    /// The gaps in the files of a cluster, whether or not a check needs what they hide.
    pub(super) fn of_cluster(&self, at: ClusterRef) -> &[usize] {
        self.by_cluster.get(&at).map_or(&[], Vec::as_slice)
    }

    /// The gap behind `what` a check lacks: one in that line or in that cluster which the same advice closes, or else a new one.
    pub(super) fn behind(
        &mut self,
        at: ClusterRef,
        names: &Names<'_>,
        what: &str,
        place: Span,
        supply: Supply,
    ) -> usize {
        let covers = |gap: &&usize| self.all.get(**gap).is_some_and(|gap| gap.covers(supply));
        let needs_variables = supply.first == Some(Step::SetVariables);
        let fits_any = needs_variables || supply.first.is_none();
        // Advice to check by hand may come with other values for each cluster.
        let supplies = supply.last_resort.is_some();
        let in_line = self
            .in_line(place)
            .iter()
            .find(|gap| fits_any || **gap < self.reported || supplies && covers(gap));
        if let Some(gap) = in_line.or_else(|| self.of_cluster(at).iter().find(covers)) {
            return *gap;
        }

        let is_missing_file = |gap: &&usize| self.all.get(**gap).is_some_and(|gap| gap.is_missing_file);
        if supply.first.is_none()
            && self.views.sources.text(self.views.sources.origin(place)).starts_with('$')
            && let Some(gap) = self.of_cluster(at).iter().find(is_missing_file)
        {
            return *gap;
        }

        let variables = if needs_variables { self.variables_at(place) } else { Vec::new() };
        let gap = self.add(match variables.as_slice() {
            [] => self.new_at(place, what, Advice::Supply(supply), names),
            variables => {
                self.of_example(place).unwrap_or_else(|| Gap::of_variables(self.views.line(place), variables))
            }
        });
        self.by_line.entry(self.views.sources.line(place)).or_default().push(gap);
        gap
    }

    fn new_at(&self, place: Span, cause: &str, advice: Advice, names: &Names<'_>) -> Gap {
        if let Some(gap) = self.of_example(place) {
            return gap;
        }
        let written = self.views.sources.origin(place);
        let text = self.views.sources.text(written);
        let is_harmless = || self.views.secrets.touching(written.file, written.range()).is_empty();
        let placeholder = (is_placeholder(&text) && is_harmless()).then(|| text.into_owned());
        Gap { placeholder, ..Gap::new(self.views.line(place), cause, advice, names) }
    }

    /// The gap in a line whose variable is only set in an example of `.env`.
    fn of_example(&self, place: Span) -> Option<Gap> {
        let advice = Advice::Example((*self.examples.get(&self.views.sources.line(place))?).to_owned());
        let cause = "some variables have no value, because .env is missing";
        Some(Gap::new(self.views.line(place), cause, advice, &Names::default()))
    }

    fn in_line(&self, place: Span) -> &[usize] {
        self.by_line.get(&self.views.sources.line(place)).map_or(&[], Vec::as_slice)
    }

    /// One that only differs from another in its node and its place is the same gap.
    fn add(&mut self, gap: Gap) -> usize {
        let words = (gap.for_any_node.clone(), gap.advice.clone(), gap.printed_as);
        let at = *self.by_words.entry(words).or_insert(self.all.len());
        match self.all.get_mut(at) {
            Some(known) => _ = known.other_places.insert(gap.place),
            None => self.all.push(gap),
        }
        at
    }

    /// The variables of one file are one gap.
    fn add_variables(&mut self, findings: &[&Diagnostic]) -> usize {
        let of_examples =
            Option::from_iter(findings.iter().map(|finding| self.of_example(finding.primary.span)));
        if let Some(gap) = of_examples.and_then(|all: Vec<Gap>| all.into_iter().next()) {
            return self.add(gap);
        }

        let mut seen = HashSet::default();
        let names = findings.iter().flat_map(|finding| self.variables_of(finding));
        let names = Vec::from_iter(names.filter(|name| seen.insert(name.clone())));
        let place = findings.first().map(|first| self.views.line(first.primary.span)).unwrap_or_default();
        self.add(Gap::of_variables(place, &names))
    }

    fn link(&mut self, gap: usize, finding: &Diagnostic, clusters: &BTreeSet<ClusterRef>) {
        for (label, _) in finding.labels() {
            self.by_line.entry(self.views.sources.line(label.span)).or_default().push(gap);
        }
        // Such a variable may as well be for another service in the file.
        if finding.remedy == Some(Remedy::Variable) {
            return;
        }
        for at in clusters {
            let own = self.by_cluster.entry(*at).or_default();
            own.extend((own.last() != Some(&gap)).then_some(gap));
        }
    }

    /// The variables that a finding needs values for; empty if it needs something else.
    fn variables_of(&self, finding: &Diagnostic) -> Vec<String> {
        match finding.remedy {
            Some(Remedy::Variable) => Vec::from_iter(finding.keys.first().cloned()),
            Some(Remedy::ImageVariables) => self.variables_at(finding.primary.span),
            _ => Vec::new(),
        }
    }

    fn variables_at(&self, place: Span) -> Vec<String> {
        variables_in(&self.views.value("image", &self.views.sources.text(place), Some(place)))
    }
}

fn examples_by_line(report: &Report) -> HashMap<(FileId, usize), &str> {
    let all = report
        .clusters
        .iter()
        .flat_map(|cluster| &cluster.forecast)
        .flat_map(|forecast| &forecast.set_in_examples);
    all.map(|(place, file)| (report.sources.line(*place), file.as_str())).collect()
}

/// Does it report something that kraftlint does not know? A file that is missing for certain is a fault.
fn is_gap(finding: &Diagnostic) -> bool {
    let is_missing = finding.code == Code::KL009 || finding.remedy == Some(Remedy::Variable);
    finding.code == Code::KL903 || is_missing && finding.severity == Severity::Info
}

fn advice(gap: &Diagnostic) -> Advice {
    match (gap.remedy, gap.advice().as_slice()) {
        (Some(Remedy::Advice(supply) | Remedy::ForValues(supply)), _) => Advice::Supply(supply),
        // It first says what fails without the file, which may well be there on the user's machine.
        (_, [_, steps @ ..]) if gap.code == Code::KL009 && !steps.is_empty() => {
            Advice::Own(HelpPart::join(steps))
        }
        _ => Advice::Own(gap.marked(&gap.help).to_owned()),
    }
}

/// Is it only the name of a variable in braces? Anything more, such as a default, may be a secret.
fn is_placeholder(text: &str) -> bool {
    let between = |open, close| text.strip_prefix(open)?.strip_suffix(close);
    let name = between("{{", "}}").or(between("${", "}")).unwrap_or_default().trim_matches(' ');
    (1..=LONGEST_NAME).contains(&name.len())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "_.".contains(c))
}

/// The names of variables in `text`: `${NAME}`, `$NAME`.
fn variables_in(text: &str) -> Vec<String> {
    let name = |rest: &str| {
        let rest = rest.trim_start_matches('{');
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        rest.get(..end).filter(|name| !name.is_empty()).map(str::to_owned)
    };
    text.split('$').skip(1).filter_map(name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_bare_name_is_quoted() {
        assert!(is_placeholder("{{ kafka.node_id }}") && is_placeholder("${ID}"));
        assert!(
            !is_placeholder("${PASS:-hunter2}")
                && !is_placeholder("{{ 'hunter2' }}")
                && !is_placeholder("ID")
        );
    }

    #[test]
    fn variables_are_found_in_text() {
        assert_eq!(variables_in("${A}/x:$B_2 $"), ["A", "B_2"]);
    }
}
