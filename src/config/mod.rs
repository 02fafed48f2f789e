//! Finds, reads and validates `kraftlint.toml`. Paths in that file are relative to the file, and are converted here to be relative to
//! the working directory. Every error names the file and line.

mod extend;
pub(crate) mod find;
pub(crate) mod notes;
mod parse_error;
mod policy;
pub(crate) mod releases;
#[cfg(test)]
mod schema;

use kraftlint_reading::by_name;
use kraftlint_reading::source::{FileContent, Glob, fs, native, path, without_dot_before_slash};
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;

use serde::Deserialize;
use toml::Spanned;

use crate::failure::CommandError;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::diagnostic::code::nearest;
use kraftlint_checks::policy::Policy;
use kraftlint_checks::settings::{Choice, ClusterGroup, Ignore, Pattern, Release, SettingsFile};
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::compose::ProjectFiles;
use kraftlint_reading::sort::StableSort as _;

/// The name of the settings file.
pub(crate) const NAME: &str = "kraftlint.toml";

/// The names under which it is found. If a folder has both files, the first one counts.
pub(crate) const NAMES: [&str; 2] = [NAME, ".kraftlint.toml"];

/// The contents of the settings file, or the defaults.
#[derive(Debug, Default)]
pub(crate) struct SettingsToml {
    pub(crate) kafka_version: Option<VersionSet>,
    pub(crate) one_cluster: bool,
    pub(crate) production: Option<bool>,
    pub(crate) projects: Vec<ProjectFiles>,
    pub(crate) clusters: Vec<ClusterGroup>,
    pub(crate) releases: Vec<Release>,
    pub(crate) images: Vec<(String, Family)>,
    pub(crate) dockerfiles: Vec<(String, String)>,
    pub(crate) policies: Vec<Policy>,
    pub(crate) choice: Choice,
    pub(crate) severity: Vec<(Pattern, Severity)>,
    pub(crate) path_ignores: Vec<Ignore>,
    pub(crate) node_ignores: Vec<Ignore>,
    /// The inner `None` is `never`.
    pub(crate) fail_on: Option<Option<Severity>>,
    pub(crate) strict: Option<bool>,
    pub(crate) require_reason: Option<bool>,
    pub(crate) baseline: Option<String>,
    pub(crate) exclude: Vec<Glob>,
    /// What is left of the files that it extends, the nearest first: their choice of rules, and all that has paths.
    pub(crate) extended: Vec<SettingsToml>,
    /// The file itself; `None` when there is none.
    pub(crate) file: Option<SettingsFile>,
}

/// A string in the file, and its position.
type Word = Spanned<String>;

/// The file as written. The comments become the descriptions in its JSON schema.
#[derive(Deserialize, Default)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
struct Written {
    /// Another settings file to inherit from. Settings in this file take precedence.
    #[cfg_attr(test, schemars(with = "String"))]
    extend: Option<Word>,
    /// The Kafka release or range to check against, overriding image tags: 3.9, 4.0.1, 3.7..4.1
    #[cfg_attr(test, schemars(with = "String"))]
    kafka_version: Option<Word>,
    /// Treat all nodes as one complete cluster.
    one_cluster: bool,
    /// Whether the cluster is for development or production.
    #[cfg_attr(test, schemars(with = "schema::Deployment"))]
    deployment: Option<Word>,
    /// The lowest severity that fails the run.
    #[cfg_attr(test, schemars(with = "schema::FailOn"))]
    fail_on: Option<Word>,
    /// Fail if a check is skipped for lack of a file or value that you can supply (KL903). `kraftlint changes` also fails on edits that need manual review.
    #[cfg_attr(test, schemars(with = "bool"))]
    strict: Option<bool>,
    /// Enable only these rules: codes, names, or prefixes of codes.
    #[cfg_attr(test, schemars(with = "Vec<schema::Rule>"))]
    select: Vec<Word>,
    /// Enable these rules in addition to the selected ones.
    #[cfg_attr(test, schemars(with = "Vec<schema::Rule>"))]
    extend_select: Vec<Word>,
    /// Disable these rules. If two entries match a rule, the more specific one applies.
    #[cfg_attr(test, schemars(with = "Vec<schema::Rule>"))]
    ignore: Vec<Word>,
    /// Require a reason in every ignore comment.
    #[cfg_attr(test, schemars(with = "bool"))]
    require_reason: Option<bool>,
    /// The file of known findings, written by `kraftlint baseline create`.
    #[cfg_attr(test, schemars(with = "String"))]
    baseline: Option<Word>,
    /// Files and folders to skip: patterns as in .gitignore, relative to this file's folder. A file that is named on the command line, or
    /// that another file refers to, is read all the same.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    exclude: Vec<Word>,
    /// The severity of all findings of a rule.
    #[cfg_attr(test, schemars(with = "BTreeMap<schema::Rule, schema::Severity>"))]
    severity: BTreeMap<Word, Word>,
    /// Rules to disable for some files: patterns as in .gitignore, relative to this file's folder.
    #[cfg_attr(test, schemars(with = "BTreeMap<String, Vec<schema::Rule>>"))]
    per_path_ignores: BTreeMap<Word, Vec<Word>>,
    /// Rules to disable for some nodes: patterns for the names in `kraftlint show`.
    #[cfg_attr(test, schemars(with = "BTreeMap<String, Vec<schema::Rule>>"))]
    per_node_ignores: BTreeMap<Word, Vec<Word>>,
    /// Your own images, each with the path of its Dockerfile or the known image that it is based on. Without a tag; the registry host is optional.
    #[cfg_attr(test, schemars(with = "BTreeMap<String, schema::Image>"))]
    images: BTreeMap<Word, Word>,
    /// The files that one `docker compose` call reads.
    project: Vec<WrittenProject>,
    /// A chart with the values that it is installed with. Only used with --render.
    release: Vec<WrittenRelease>,
    /// Nodes that form one complete cluster.
    cluster: Vec<WrittenCluster>,
    /// Your own rules: what a setting of the nodes must be.
    policy: Vec<policy::PolicyTable>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
struct WrittenProject {
    /// The compose files; later ones override.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    files: Vec<Word>,
    /// Files with variables, read instead of .env.
    #[serde(default)]
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    env_files: Vec<Word>,
    /// Read only services with one of these profiles or with none; * means all.
    #[serde(default)]
    profiles: Vec<String>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
struct WrittenCluster {
    /// The name of the cluster.
    name: Option<String>,
    /// The files or folders with its nodes.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    paths: Vec<Word>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
struct WrittenRelease {
    /// The folder with Chart.yaml.
    #[cfg_attr(test, schemars(with = "String"))]
    chart: Word,
    /// Values files that override the chart's own values. Later files take precedence.
    #[serde(default)]
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    values: Vec<Word>,
    /// The release name. Defaults to the name of the chart.
    name: Option<String>,
    /// The namespace of the release.
    namespace: Option<String>,
}

/// Reads the settings file at `name`.
pub(crate) fn read(name: &str) -> Result<SettingsToml, CommandError> {
    let bytes = fs::read(name).map_err(|e| match e.kind() {
        std::io::ErrorKind::NotFound => CommandError(format!("{name}: it does not exist")),
        _ => CommandError(format!("{name}: {e}")),
    })?;
    of_text(name, FileContent::decode(&bytes).body())
}

/// The same for a file that was read already.
pub(crate) fn of_text(name: &str, text: &str) -> Result<SettingsToml, CommandError> {
    parse(name, text, |p| fs::exists(p))
}

/// The patterns for files and nodes in a valid file, as they are written.
pub(crate) fn patterns(file: &SettingsFile) -> Vec<String> {
    let written: Written = toml::from_str(&file.text).unwrap_or_default();
    let of_ignores = written.per_path_ignores.into_keys().chain(written.per_node_ignores.into_keys());
    written.exclude.into_iter().chain(of_ignores).map(Word::into_inner).collect()
}

fn parse(name: &str, text: &str, exists: impl Fn(&str) -> bool) -> Result<SettingsToml, CommandError> {
    parse_extending(name, text, &exists, &[])
}

/// `chain` has the files that extend this one.
fn parse_extending(
    name: &str,
    text: &str,
    exists: &dyn Fn(&str) -> bool,
    chain: &[PathBuf],
) -> Result<SettingsToml, CommandError> {
    let document = Document { name, text };
    let written: Written =
        toml::from_str(text).map_err(|e| document.failure(e.span(), &parse_error::reworded(&e, text)))?;
    let base = written.extend.as_ref().map(|word| extend::read(word, &document, chain)).transpose()?;

    let path_of = |word: &Word| path::join(path::parent(name), &native::with_slashes(word.get_ref()));
    let files = |list: &[Word]| -> Result<Vec<String>, CommandError> {
        list.iter()
            .map(|word| {
                let path = path_of(word);
                let path = if path.is_empty() { ".".to_owned() } else { path };
                if exists(&path) {
                    Ok(path)
                } else {
                    Err(document.wrong(word, &format!("{path} does not exist")))
                }
            })
            .collect()
    };
    let mut unknown_rules = Vec::new();
    let mut rule = |word: &Word| {
        let pattern = Pattern::new(word.get_ref().trim());
        let is_inherited =
            base.iter().flat_map(|base| &base.policies).any(|policy| pattern.names(&policy.name));
        if pattern.codes().is_empty()
            && !is_inherited
            && !written.policy.iter().any(|p| p.is_called(&pattern))
        {
            unknown_rules.push((document.range(word), word.get_ref().clone()));
        }
        pattern
    };
    let mut config = SettingsToml {
        one_cluster: written.one_cluster,
        strict: written.strict,
        require_reason: written.require_reason,
        choice: Choice {
            select: written.select.iter().map(&mut rule).collect(),
            extend_select: written.extend_select.iter().map(&mut rule).collect(),
            ignore: written.ignore.iter().map(&mut rule).collect(),
        },
        baseline: written.baseline.as_ref().map(path_of),
        ..SettingsToml::default()
    };
    if let Some(version) = &written.kafka_version {
        config.kafka_version = Some(releases::versions(&document.at(version), version.get_ref())?);
    }
    if let Some(deployment) = &written.deployment {
        config.production = Some(document.choice(deployment, &[("dev", false), ("prod", true)])?);
    }
    if let Some(least) = &written.fail_on {
        let least = &hint_as_info(least);
        let never = SEVERITIES.map(|(name, s)| (name, Some(s))).into_iter().chain([("never", None)]);
        config.fail_on = Some(document.choice(least, &never.collect::<Vec<_>>())?);
    }
    for (pattern, severity) in &written.severity {
        config.severity.push((rule(pattern), document.choice(&hint_as_info(severity), &SEVERITIES)?));
    }
    // The most specific first: the first match counts.
    config.severity.order_by_key(|(pattern, _)| std::cmp::Reverse(pattern.weight()));
    let glob = |pattern: &Word| {
        Glob::new(without_dot_before_slash(pattern.get_ref()))
            .map_err(|why| document.wrong(pattern, &format!("`{}`: {why}", pattern.get_ref())))
    };
    config.exclude = written.exclude.iter().map(glob).collect::<Result<_, _>>()?;
    for (pattern, rules) in &written.per_path_ignores {
        config
            .path_ignores
            .push(Ignore { glob: glob(pattern)?, rules: rules.iter().map(&mut rule).collect() });
    }
    for (pattern, rules) in &written.per_node_ignores {
        let as_written = glob(pattern)?;
        let glob = at_any_depth(without_dot_before_slash(pattern.get_ref())).unwrap_or(as_written);
        config.node_ignores.push(Ignore { glob, rules: rules.iter().map(&mut rule).collect() });
    }
    for (repository, origin) in &written.images {
        if is_path(origin.get_ref()) {
            let file =
                [path::child(&path_of(origin), kraftlint_reading::by_name::DOCKERFILE), path_of(origin)]
                    .into_iter()
                    .find(|file| exists(file));
            let file = file.ok_or_else(|| {
                document.wrong(origin, &format!("the Dockerfile {} does not exist", path_of(origin)))
            })?;
            if ImageReference::parse(repository.get_ref()).tag.is_some() {
                return Err(document.wrong(repository, "write the name of the image without its tag"));
            }
            config.dockerfiles.push((repository.get_ref().clone(), file));
            continue;
        }
        let families = Family::NAMED.map(|f| (f.name().unwrap_or_default(), f));
        config.images.push((repository.get_ref().clone(), document.choice(origin, &families)?));
    }
    for project in written.project {
        let (files, env_files) = (files(&project.files)?, files(&project.env_files)?);
        config.projects.push(ProjectFiles { files, env_files, profiles: project.profiles });
    }
    for WrittenRelease { chart, values, name, namespace } in written.release {
        if !exists(&path::child(&path_of(&chart), "Chart.yaml")) {
            return Err(document.wrong(&chart, &format!("there is no Chart.yaml in {}", chart.get_ref())));
        }
        config.releases.push(Release { chart: path_of(&chart), values: files(&values)?, name, namespace });
    }
    for cluster in written.cluster {
        config.clusters.push(ClusterGroup { name: cluster.name, paths: files(&cluster.paths)? });
    }
    config.policies = policy::all(&written.policy, &document)?;
    config.file = Some(SettingsFile { name: path::normalise(name), text: text.to_owned(), unknown_rules });
    if let Some(base) = base {
        extend::inherit(&mut config, base);
    }
    Ok(config)
}

/// For a value of `[images]`. The name of a known image has neither a slash nor a dot.
fn is_path(value: &str) -> bool {
    value.contains(['/', '\\', '.']) || by_name::dockerfile_variant(value).is_some()
}

/// The name of a node starts at the PATH, so a pattern may have been written for any folder, unless it begins with `/`.
fn at_any_depth(pattern: &str) -> Option<Glob> {
    if pattern.starts_with('/') {
        return None;
    }
    Glob::new(&format!("**/{pattern}")).ok()
}

/// Is it a setting that belongs above all tables?
pub(crate) fn is_top_level(key: &str) -> bool {
    let is_plain = key.chars().all(|sign| sign.is_ascii_lowercase() || sign == '-');
    is_plain
        && ["''", "['']", "true"]
            .iter()
            .any(|value| toml::from_str::<Written>(&format!("{key} = {value}")).is_ok())
}

const SEVERITIES: [(&str, Severity); 3] =
    [("error", Severity::Error), ("warning", Severity::Warning), ("info", Severity::Info)];

/// The output calls that severity a hint.
fn hint_as_info(word: &Word) -> Word {
    if word.get_ref() == "hint" { Word::new(word.span(), "info".to_owned()) } else { word.clone() }
}

/// The text of the file, for errors that name a line of it.
struct Document<'t> {
    name: &'t str,
    text: &'t str,
}

impl Document<'_> {
    fn place(&self, range: Option<Range<usize>>) -> String {
        let Some(range) = range else { return self.name.to_owned() };
        let before = self.text.get(..range.start.min(self.text.len())).unwrap_or("");
        format!("{}:{}", self.name, before.matches('\n').count() + 1)
    }

    fn at(&self, word: &Word) -> String {
        self.place(Some(word.span()))
    }

    /// The bytes of `word`, without its quotes.
    fn range(&self, word: &Word) -> Range<usize> {
        let whole = word.span();
        let inner = self.text.get(whole.clone()).and_then(|t| t.find(word.get_ref().as_str()));
        inner.map_or(whole.clone(), |at| whole.start + at..whole.start + at + word.get_ref().len())
    }

    fn wrong(&self, word: &Word, why: &str) -> CommandError {
        self.failure(Some(word.span()), why)
    }

    fn failure(&self, range: Option<Range<usize>>, why: &str) -> CommandError {
        let misplaced = range.as_ref().and_then(|range| self.misplaced(range.start));
        CommandError(format!("{}: {}", self.place(range), misplaced.as_deref().unwrap_or(why)))
    }

    /// What to do if the line of this byte is a setting that was appended to a table.
    fn misplaced(&self, byte: usize) -> Option<String> {
        let (above, rest) = self.text.split_at(self.text.get(..byte)?.rfind('\n')? + 1);
        let key = rest.lines().next()?.split_once('=')?.0.trim();
        let header = above.lines().rfind(|line| line.trim_start().starts_with('['))?;
        let table = header.split('#').next()?.trim();

        let is_own_key = key == "deployment" && table.contains("policy");
        if is_own_key || !is_top_level(key) {
            return None;
        }
        Some(format!("this line is part of {table}. Move `{key}` above the first table"))
    }

    /// The value that `word` names.
    fn choice<T: Copy>(&self, word: &Word, choices: &[(&str, T)]) -> Result<T, CommandError> {
        let found = choices.iter().find(|(name, _)| name == word.get_ref());
        found.map(|(_, value)| *value).ok_or_else(|| {
            let names: Vec<&str> = choices.iter().map(|(name, _)| *name).collect();
            let near = nearest(word.get_ref(), names.iter().copied());
            let hint = near.map_or_else(String::new, |near| format!("; did you mean `{near}`?"));
            self.wrong(word, &format!("`{}` must be one of {}{hint}", word.get_ref(), names.join(", ")))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error(text: &str) -> String {
        parse("conf/kraftlint.toml", text, |p| p != "conf/missing.yml").unwrap_err().0
    }

    #[test]
    fn errors_name_the_line() {
        assert_eq!(
            error("\n\n[[project]]\nfils = []\n"),
            "conf/kraftlint.toml:4: unknown key `fils`, did you mean `files`?"
        );
        assert_eq!(
            error("fail-on = 'warn'"),
            "conf/kraftlint.toml:1: `warn` must be one of error, warning, info, never"
        );
        assert_eq!(
            error("[images]\n'corp/kafka' = 'bitnamy'"),
            "conf/kraftlint.toml:2: `bitnamy` must be one of apache, apache-native, confluent, confluent-server, \
             confluent-local, bitnami, wurstmeister, debezium, ubuntu, file-only; did you mean `bitnami`?"
        );
        assert!(error("exclude = ['a/', '']").starts_with("conf/kraftlint.toml:1: ``: "));
        assert!(error("[per-path-ignores]\n'!a' = ['KL1']").starts_with("conf/kraftlint.toml:2: `!a`: "));
        assert_eq!(
            error("[[cluster]]\npaths = ['missing.yml']"),
            "conf/kraftlint.toml:2: conf/missing.yml does not exist"
        );
        assert!(error("one-cluster = 3").starts_with("conf/kraftlint.toml:1: invalid type"));
        assert!(error("kafka-version = '2.8'").contains("is not a Kafka release"));
        assert!(!error("a = [").contains('\n'));
    }

    #[test]
    fn paths_are_seen_from_the_working_directory() {
        let text = "kafka-version = '3.9'\nfail-on = 'never'\nignore = ['KL1']\n\
                    [[project]]\nfiles = ['a.yml', '../b.yml']\nenv_files = ['x.env']\nprofiles = ['p']\n\
                    [[cluster]]\nname = 'one'\npaths = ['.']\n";
        let config = parse("conf/kraftlint.toml", text, |_| true).unwrap();
        let project = config.projects.first().unwrap();
        assert_eq!(project.files, ["conf/a.yml", "b.yml"]);
        assert_eq!(project.env_files, ["conf/x.env"]);
        assert_eq!(config.clusters.first().unwrap().paths, ["conf"]);
        assert_eq!(config.fail_on, Some(None));
        assert_eq!(config.choice.ignore, [Pattern::new("KL1")]);
    }

    #[test]
    fn an_unknown_rule_is_kept_with_its_place() {
        let text = "select = [\n'KL101', 'KX']\n[severity]\nKY = 'error'\n";
        let config = parse("kraftlint.toml", text, |_| true).unwrap();
        let unknown = config.file.unwrap().unknown_rules;
        let places: Vec<_> =
            unknown.iter().map(|(range, name)| (text.get(range.clone()), name.as_str())).collect();
        assert_eq!(places, [(Some("KX"), "KX"), (Some("KY"), "KY")]);
    }

    #[test]
    fn the_most_specific_severity_counts() {
        let text = "[severity]\nKL1 = 'info'\nduplicate-node-id = 'error'\nKL11 = 'warning'\n";
        let config = parse("kraftlint.toml", text, |_| true).unwrap();
        let order: Vec<_> = config.severity.iter().map(|(_, s)| *s).collect();
        assert_eq!(order, [Severity::Error, Severity::Warning, Severity::Info]);
    }
}
