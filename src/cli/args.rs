//! The command line's options. The comments are the help text.

use std::convert::Infallible;
use std::io;

use clap::{Args as ClapArgs, Parser, Subcommand, ValueEnum};

use crate::output::Format;
use engine::diagnostic::Severity;
use reading::source::native;

/// What ruff calls `--format`.
const RUFFS_FORMAT: &str = "output-format";

/// Checks the configuration of Apache Kafka clusters in KRaft mode before you start them.
#[derive(Debug, Parser)]
#[command(
    name = "kraftlint",
    version,
    long_version = crate::VERSION,
    args_conflicts_with_subcommands = true,
    disable_help_subcommand = true,
    max_term_width = 100,
    after_help = "It reads the Compose files, Kubernetes manifests, Helm values, Ansible playbooks, property files \
                  and scripts under each PATH.\n\n\
                  New here? `kraftlint example` writes a small cluster with mistakes to try.\n\n\
                  Exit code: 0 no findings at or above --fail-on, 1 findings, 2 could not check, 3 no Kafka configuration \
                  found."
)]
pub(super) struct Args {
    #[command(subcommand)]
    pub(super) command: Option<Command>,
    #[command(flatten)]
    pub(super) check: Check,
}

#[derive(Debug, Subcommand)]
pub(super) enum Command {
    /// Check files and folders (the default)
    Check(Box<Check>),
    /// Show what a change of the files does to the running clusters, and how to roll it out
    Changes(Box<Changes>),
    /// Show whether each cluster forms and what may fail, then its settings and connections
    Show(Box<Show>),
    /// Print the commands that save the state of a running cluster, for --state
    State(Box<State>),
    /// Draw the clusters and their clients, with the findings marked
    Graph(Box<Graph>),
    /// Record today's findings, so that only new ones are reported
    #[command(subcommand)]
    Baseline(Box<BaselineCommand>),
    /// Write a commented kraftlint.toml for a folder
    Init(Init),
    /// Write an example to try: three hosts with mistakes
    Example(Example),
    /// Explain a rule, a Kafka key or a log
    Explain(Box<Explain>),
    /// Show what a Kafka upgrade would change for these files
    Upgrade(Box<Upgrade>),
    /// Check files while you edit them: the language server, which editors start
    Lsp(Lsp),
    /// List all rules
    Rules(List),
    /// Print a shell completion script
    Completions(Completions),
    /// Print the manual page, in roff
    Man(Man),
    /// Print the help of a command
    Help(Help),
    /// Print the version
    #[command(hide = true)]
    Version,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Check {
    #[command(flatten)]
    pub(super) reading: Reading,
    /// Leave out the files that git neither tracks nor ignores, as a commit does
    #[arg(long, conflicts_with = "add_ignore", help_heading = "Input")]
    pub(super) tracked: bool,
    #[command(flatten)]
    pub(super) state: StateArgs,
    #[command(flatten)]
    pub(super) rules: RuleArgs,

    /// Leave out the findings recorded in FILE; see `kraftlint baseline`
    #[arg(long, value_name = "FILE", value_parser = path, help_heading = "Known findings")]
    pub(super) baseline: Option<String>,
    /// Also report the findings that a baseline hides
    #[arg(long, help_heading = "Known findings")]
    pub(super) no_baseline: bool,
    /// Report only what is new since this git revision, and what the change does to a running cluster
    #[arg(long, value_name = "REV", help_heading = "Known findings")]
    pub(super) since: Option<String>,
    /// The same as --since, with a copy of the earlier files in place of git
    #[arg(long, value_name = "DIR", value_parser = path, conflicts_with = "since", help_heading = "Known findings")]
    pub(super) before: Option<String>,
    /// Ignore each finding from now on: write a comment next to it
    #[arg(
        long,
        value_name = "REASON",
        num_args = 0..=1,
        require_equals = true,
        default_missing_value = "",
        conflicts_with_all = ["fix", "diff"],
        help_heading = "Known findings"
    )]
    pub(super) add_ignore: Option<String>,

    /// Apply safe fixes
    #[arg(long, group = "mending", help_heading = "Fixes")]
    pub(super) fix: bool,
    /// With --fix or --diff: include fixes that may change how the cluster behaves
    #[arg(long, requires = "mending", help_heading = "Fixes")]
    pub(super) unsafe_fixes: bool,
    /// Show what --fix would change, without changing anything
    #[arg(long, group = "mending", help_heading = "Fixes")]
    pub(super) diff: bool,

    /// Output format
    #[arg(long, alias = RUFFS_FORMAT, value_enum, default_value_t = FormatName::Full, help_heading = "Output")]
    pub(super) format: FormatName,
    /// Write the findings to FILE instead of standard output
    #[arg(short = 'o', long, value_name = "FILE", value_parser = path, conflicts_with = "diff", help_heading = "Output")]
    pub(super) output_file: Option<String>,
    /// Also write the findings to FILE, in another format (may be repeated)
    #[arg(long, value_name = "FORMAT=FILE", value_parser = output, conflicts_with = "diff", help_heading = "Output")]
    pub(super) output: Vec<(FormatName, String)>,
    /// Count findings per rule instead of listing them
    #[arg(long, conflicts_with_all = ["diff", "format"], help_heading = "Output")]
    pub(super) statistics: bool,
    /// When to use colours
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN", help_heading = "Output")]
    pub(super) color: Color,
    /// Show hints too, not only errors and warnings
    #[arg(long, help_heading = "Output")]
    pub(super) hints: bool,
    /// Do not print the summary
    #[arg(short, long, help_heading = "Output")]
    pub(super) quiet: bool,
    /// List every file that was looked at and what it was used for
    #[arg(long, help_heading = "Output")]
    pub(super) show_files: bool,
    /// Exit with 0 if there is no Kafka configuration
    #[arg(long, help_heading = "Output")]
    pub(super) allow_empty: bool,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Changes {
    /// Compare with this git revision; `main...` is the merge base with main [default: HEAD]
    #[arg(long, value_name = "REV", overrides_with = "since")]
    pub(super) since: Option<String>,
    /// Compare with this copy of the earlier files, without git
    #[arg(long, value_name = "DIR", value_parser = path, conflicts_with = "since")]
    pub(super) before: Option<String>,
    #[command(flatten)]
    pub(super) reading: Reading,
    /// Leave out the files that git neither tracks nor ignores, as a commit does
    #[arg(long, help_heading = "Input")]
    pub(super) tracked: bool,
    #[command(flatten)]
    pub(super) state: StateArgs,
    #[command(flatten)]
    pub(super) rules: RuleArgs,

    /// Leave out the findings recorded in FILE; see `kraftlint baseline`
    #[arg(long, value_name = "FILE", value_parser = path, help_heading = "Known findings")]
    pub(super) baseline: Option<String>,
    /// Also report the findings that a baseline hides
    #[arg(long, help_heading = "Known findings")]
    pub(super) no_baseline: bool,

    /// Output format; markdown is for a pull request
    #[arg(long, alias = RUFFS_FORMAT, value_enum, default_value_t = ChangesFormat::Text, help_heading = "Output")]
    pub(super) format: ChangesFormat,
    /// When to use colours
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN", help_heading = "Output")]
    pub(super) color: Color,
    /// For hooks: leave out the steps of a harmless restart, only name the findings that `kraftlint check` shows, and print nothing if nothing changes
    #[arg(long, help_heading = "Output")]
    pub(super) brief: bool,
    /// Show new hints too, not only errors and warnings
    #[arg(long, help_heading = "Output")]
    pub(super) hints: bool,
    /// Exit with 0 if there is no Kafka configuration
    #[arg(long, help_heading = "Output")]
    pub(super) allow_empty: bool,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Show {
    #[command(flatten)]
    pub(super) reading: Reading,
    #[command(flatten)]
    pub(super) state: StateArgs,

    /// Output format; properties writes a server.properties with the settings of one node
    #[arg(long, alias = RUFFS_FORMAT, value_enum, default_value_t = ShowFormat::Text, help_heading = "Output")]
    pub(super) format: ShowFormat,
    /// Show only this node: its name, or a pattern as in a .gitignore
    #[arg(long, value_name = "NODE", conflicts_with = "compose", help_heading = "Output")]
    pub(super) node: Option<String>,
    /// Include Kafka's own defaults
    #[arg(long, conflicts_with = "compose", help_heading = "Output")]
    pub(super) all: bool,
    /// Show the project as Compose sees it; PATH is a compose file or its folder
    #[arg(long, help_heading = "Output")]
    pub(super) compose: bool,
    /// When to use colours
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN", help_heading = "Output")]
    pub(super) color: Color,
}

#[derive(Debug, ClapArgs)]
pub(super) struct State {
    #[command(flatten)]
    pub(super) reading: Reading,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Graph {
    #[command(flatten)]
    pub(super) reading: Reading,

    /// Output format: a Mermaid diagram for Markdown, or an SVG file [default: svg if FILE ends with .svg, else mermaid]
    #[arg(long, alias = RUFFS_FORMAT, value_enum, help_heading = "Output")]
    pub(super) format: Option<GraphFormat>,
    /// Write the picture to FILE instead of standard output
    #[arg(short = 'o', long, value_name = "FILE", value_parser = path, help_heading = "Output")]
    pub(super) output_file: Option<String>,
}

#[derive(Debug, Subcommand)]
pub(super) enum BaselineCommand {
    /// Create the baseline from today's findings
    Create(BaselineArgs),
    /// Rewrite it: add new findings, drop fixed ones
    Update(BaselineArgs),
    /// Drop fixed findings
    Prune(BaselineArgs),
}

#[derive(Debug, ClapArgs)]
pub(super) struct BaselineArgs {
    #[command(flatten)]
    pub(super) reading: Reading,
    #[command(flatten)]
    pub(super) state: StateArgs,
    #[command(flatten)]
    pub(super) rules: RuleArgs,

    /// The baseline [default: the one in kraftlint.toml, else kraftlint-baseline.json]
    #[arg(long, value_name = "FILE", value_parser = path, help_heading = "Output")]
    pub(super) baseline: Option<String>,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Completions {
    /// Shell to print the script for
    #[arg(value_enum)]
    pub(super) shell: clap_complete::Shell,
    /// The words of a command line up to the one to complete; for the scripts
    #[arg(last = true, hide = true)]
    pub(super) words: Vec<String>,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Man {
    /// Command to describe, such as `show` or `baseline create` [default: kraftlint itself]
    pub(super) command: Vec<String>,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Help {
    /// Command to describe, such as `show` or `baseline create` [default: kraftlint itself]
    pub(super) command: Vec<String>,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Example {
    /// Folder to create
    #[arg(value_name = "DIR", value_parser = path, default_value = "three-hosts")]
    pub(super) folder: String,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Init {
    /// Folder to write it to
    #[arg(value_name = "PATH", value_parser = path, default_value = ".")]
    pub(super) folder: String,
    /// Run helm and kustomize on the charts and overlays that deploy Kafka
    #[arg(long)]
    pub(super) render: bool,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Explain {
    /// A rule (KL101, duplicate-node-id), a Kafka key (log.dirs, KAFKA_LOG_DIRS), or a log: a file, a line in quotes, or - for
    /// standard input. More log files may follow
    #[arg(value_name = "RULE|KEY|LOG")]
    pub(super) what: String,
    /// For a log: also look for the cause in the change since this git revision
    #[arg(long, value_name = "REV")]
    pub(super) since: Option<String>,
    /// The same with a copy of the earlier files, without git
    #[arg(long, value_name = "DIR", value_parser = path, conflicts_with = "since")]
    pub(super) before: Option<String>,
    #[command(flatten)]
    pub(super) reading: Reading,
    /// When to use colours
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN", help_heading = "Output")]
    pub(super) color: Color,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Upgrade {
    /// Kafka release to upgrade to: 4.0, 4.0.1, latest, or Confluent's 8.0
    #[arg(long, value_name = "V")]
    pub(super) to: String,
    #[command(flatten)]
    pub(super) reading: Reading,

    /// Output format
    #[arg(long, alias = RUFFS_FORMAT, value_enum, default_value_t = TextOrJson::Text, help_heading = "Output")]
    pub(super) format: TextOrJson,
    /// When to use colours
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN", help_heading = "Output")]
    pub(super) color: Color,
}

#[derive(Debug, ClapArgs)]
pub(super) struct Lsp {
    /// Talk to the editor through standard input and output, which is the only way
    #[arg(long)]
    pub(super) stdio: bool,
    /// Run helm and kustomize on the charts and overlays that deploy Kafka
    #[arg(long)]
    pub(super) render: bool,
}

#[derive(Debug, ClapArgs)]
pub(super) struct List {
    /// Output format
    #[arg(long, alias = RUFFS_FORMAT, value_enum, default_value_t = TextOrJson::Text)]
    pub(super) format: TextOrJson,
    /// When to use colours
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN")]
    pub(super) color: Color,
}

/// The clusters that run.
#[derive(Debug, ClapArgs)]
pub(super) struct StateArgs {
    /// Compare with the saved output of Kafka's tools in DIR; see `kraftlint state` (may be repeated)
    #[arg(long = "state", value_name = "[CLUSTER=]DIR", help_heading = "Input")]
    pub(super) folders: Vec<String>,
}

/// Which rules are used, and how strictly.
#[derive(Debug, Default, ClapArgs)]
pub(super) struct RuleArgs {
    /// Use only these rules: codes, names or prefixes (KL1), separated by commas
    #[arg(long, value_name = "RULES", value_delimiter = ',', help_heading = "Rules")]
    pub(super) select: Vec<String>,
    /// Use these rules too
    #[arg(long, value_name = "RULES", value_delimiter = ',', help_heading = "Rules")]
    pub(super) extend_select: Vec<String>,
    /// Do not use these rules
    #[arg(long, value_name = "RULES", value_delimiter = ',', help_heading = "Rules")]
    pub(super) ignore: Vec<String>,
    /// Lowest severity that makes the exit code 1; with error, a change that loses data can pass [default: warning]
    #[arg(long, value_name = "SEVERITY", help_heading = "Rules")]
    pub(super) fail_on: Option<FailOn>,
    /// Fail on missing input that you can supply (KL903); `changes` also fails on an edit that it cannot judge
    #[arg(long, help_heading = "Rules")]
    pub(super) strict: bool,
    /// Require a reason in comments that ignore a finding
    #[arg(long, help_heading = "Rules")]
    pub(super) require_reason: bool,
}

/// What is read, and how.
#[derive(Debug, Default, Clone, ClapArgs)]
pub(super) struct Reading {
    /// Files and folders to read; - is standard input [default: .]
    #[arg(value_name = "PATH", value_parser = path)]
    pub(super) paths: Vec<String>,

    /// Skip files and folders that match PATTERN, as in a .gitignore (may be repeated)
    #[arg(long, value_name = "PATTERN", value_parser = pattern, help_heading = "Input")]
    pub(super) exclude: Vec<String>,
    /// Read standard input in place of this file
    #[arg(long, value_name = "NAME", value_parser = path, help_heading = "Input")]
    pub(super) stdin_filename: Option<String>,
    /// Compose file to read, as with `docker compose -f` (may be repeated; later ones override)
    #[arg(short, long, value_name = "FILE", value_parser = path, help_heading = "Input")]
    pub(super) file: Vec<String>,
    /// Read only services with this Compose profile or with none; * means all (may be repeated)
    #[arg(long, value_name = "NAME", help_heading = "Input")]
    pub(super) compose_profile: Vec<String>,
    /// Read variables from FILE instead of .env (may be repeated)
    #[arg(long, value_name = "FILE", value_parser = path, help_heading = "Input")]
    pub(super) env_file: Vec<String>,
    /// Set a variable, overriding every .env (may be repeated)
    #[arg(long, value_name = "K=V", value_parser = variable, help_heading = "Input")]
    pub(super) env: Vec<(String, String)>,
    /// Run helm and kustomize on the charts and overlays that deploy Kafka; KRAFTLINT_RENDER=1 does the same
    #[arg(long, help_heading = "Input")]
    pub(super) render: bool,
    /// Kafka release of the nodes, whatever their image tags say: 3.9, 4.0.1, 3.7..4.1
    #[arg(long, value_name = "V|V1..V2", help_heading = "Input")]
    pub(super) kafka_version: Option<String>,
    /// Treat all nodes as one complete cluster
    #[arg(long, help_heading = "Input")]
    pub(super) one_cluster: bool,
    /// Purpose of the cluster
    #[arg(long, value_enum, help_heading = "Input")]
    pub(super) deployment: Option<Deployment>,
    /// Settings file [default: kraftlint.toml in the folder of PATH or above it]
    #[arg(long, value_name = "FILE", value_parser = path, help_heading = "Input")]
    pub(super) config: Option<String>,
    /// Ignore settings files
    #[arg(long, conflicts_with = "config", help_heading = "Input")]
    pub(super) isolated: bool,
}

fn output(text: &str) -> Result<(FormatName, String), String> {
    match text.split_once('=') {
        Some((format, file)) if !file.is_empty() => match FormatName::from_str(format, false) {
            Ok(format) => Ok((format, native::from_user(file))),
            Err(_) => {
                let formats = FormatName::value_variants().iter().filter_map(ValueEnum::to_possible_value);
                let names: Vec<String> = formats.map(|f| f.get_name().to_owned()).collect();
                Err(format!("unknown format `{format}`, expected {}", names.join(", ")))
            }
        },
        _ => Err("expected FORMAT=FILE".to_owned()),
    }
}

fn path(text: &str) -> Result<String, Infallible> {
    Ok(native::from_user(text))
}

fn pattern(text: &str) -> Result<String, Infallible> {
    Ok(native::with_slashes(text))
}

fn variable(text: &str) -> Result<(String, String), String> {
    match text.split_once('=') {
        Some((name, value)) if !name.is_empty() => Ok((name.to_owned(), value.to_owned())),
        _ => Err("expected NAME=VALUE".to_owned()),
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum FormatName {
    Full,
    Concise,
    Json,
    Sarif,
    Github,
    Gitlab,
    Junit,
    Checkstyle,
    Rdjson,
    Markdown,
    Html,
}

impl FormatName {
    pub(super) fn format(self) -> Format {
        match self {
            FormatName::Full => Format::Full,
            FormatName::Concise => Format::Concise,
            FormatName::Json => Format::Json,
            FormatName::Sarif => Format::Sarif,
            FormatName::Github => Format::Github,
            FormatName::Gitlab => Format::Gitlab,
            FormatName::Junit => Format::Junit,
            FormatName::Checkstyle => Format::Checkstyle,
            FormatName::Rdjson => Format::Rdjson,
            FormatName::Markdown => Format::Markdown,
            FormatName::Html => Format::Html,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum ChangesFormat {
    #[value(alias = "full")]
    Text,
    Concise,
    Json,
    Markdown,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum ShowFormat {
    Text,
    Json,
    Properties,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum GraphFormat {
    Mermaid,
    Svg,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum TextOrJson {
    Text,
    Json,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum Color {
    Auto,
    Always,
    Never,
}

impl Color {
    /// `auto` depends on standard output, where the colours go.
    pub(super) fn wanted(self) -> bool {
        match self {
            Color::Always => true,
            Color::Never => false,
            Color::Auto => anstream::AutoStream::choice(&io::stdout()) != anstream::ColorChoice::Never,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum FailOn {
    Error,
    Warning,
    #[value(alias = "hint")]
    Info,
    Never,
}

impl FailOn {
    pub(super) fn severity(self) -> Option<Severity> {
        match self {
            FailOn::Error => Some(Severity::Error),
            FailOn::Warning => Some(Severity::Warning),
            FailOn::Info => Some(Severity::Info),
            FailOn::Never => None,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum Deployment {
    Dev,
    Prod,
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;

    #[test]
    fn the_definition_holds() {
        Args::command().debug_assert();
    }

    #[test]
    fn check_is_the_default() {
        let args = Args::try_parse_from(["kraftlint", "a", "./show", "--ignore", "KL1,KL2"]).unwrap();
        assert!(args.command.is_none());
        assert_eq!(args.check.reading.paths, ["a", "./show"]);
        assert_eq!(args.check.rules.ignore, ["KL1", "KL2"]);
        let args = Args::try_parse_from(["kraftlint", "show", "--all", "dir"]).unwrap();
        assert!(matches!(args.command, Some(Command::Show(s)) if s.all && s.reading.paths == ["dir"]));
    }
}
