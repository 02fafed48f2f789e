//! The rules' names and metadata, from the pages under `rules/`. `cargo run -p codegen` writes their table.

use super::grades::{Effect, RefusedBy, Safety, Severity};
use super::rule_properties::{ClusterHarm, DataPrecaution, FoundingCheck, OutlierMistake, RuleTopic};

macro_rules! rules {
    ($(
        $code:ident $name:literal $summary:literal $severity:ident $effect:ident ($refused_by:expr) ($fix:expr) $since:literal
        harm $harm:ident precaution $precaution:ident about [$($about:ident)*] breaks [$($check:ident)*]
        follows_from [$($mistake:ident)*] signs $signs:tt
        log $log:tt hidden_by [$($cause:ident $near:ident $why:literal),*] $(fault $fault:literal)?;
    )*) => {
        /// A rule. Codes are public and never change meaning.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Code {
            $(#[doc = $summary] $code,)*
        }

        /// Every rule, by code.
        pub static META: &[Meta] = &[$(Meta {
            code: Code::$code,
            id: stringify!($code),
            name: $name,
            summary: $summary,
            fault: [$($fault,)? $summary][0],
            severity: Severity::$severity,
            effect: Effect::$effect,
            refused_by: $refused_by,
            fix: $fix,
            since: $since,
            log: &$log,
            hidden_by: &[$(HidingRule { code: Code::$cause, near: HidingCondition::$near, why: $why }),*],
            harm: ClusterHarm::$harm,
            precaution: DataPrecaution::$precaution,
            about: &[$(RuleTopic::$about),*],
            breaks: &[$(FoundingCheck::$check),*],
            follows_from: &[$(OutlierMistake::$mistake),*],
            signs: &$signs,
        },)*];
    };
}

include!("code_table.rs");

/// The metadata on a rule's page.
#[derive(Debug)]
pub struct Meta {
    /// The rule.
    pub code: Code,
    /// `KL101`.
    pub id: &'static str,
    /// `duplicate-node-id`.
    pub name: &'static str,
    /// What it finds, in one line.
    pub summary: &'static str,
    /// The same without any explanation, for verdicts and answers.
    pub(crate) fault: &'static str,
    /// The default severity; a finding may have another.
    pub severity: Severity,
    /// The default effect.
    pub effect: Effect,
    /// What refuses to start or to load the file, by default.
    pub refused_by: Option<RefusedBy>,
    /// Does it offer fixes?
    pub fix: Option<Safety>,
    /// The release of kraftlint that introduced the rule.
    pub since: &'static str,
    /// What a log shows, as the page has it; `…` is any text.
    pub(crate) log: &'static [&'static str],
    /// The findings that explain this one, so that it is not reported.
    pub(crate) hidden_by: &'static [HidingRule],
    /// The slips on one node that can lead to its findings.
    pub(crate) follows_from: &'static [OutlierMistake],
    pub(crate) harm: ClusterHarm,
    pub(crate) precaution: DataPrecaution,
    pub(crate) about: &'static [RuleTopic],
    pub(crate) breaks: &'static [FoundingCheck],
    /// The names of the shared log lines that it causes.
    pub(crate) signs: &'static [&'static str],
}

/// A finding that hides another one.
#[derive(Debug)]
pub(crate) struct HidingRule {
    pub(crate) code: Code,
    pub(crate) near: HidingCondition,
    /// `KL105 on the same node: the roles are set, but not valid`
    why: &'static str,
}

/// What it must have in common with the hidden one.
#[derive(Debug, Clone, Copy)]
pub(crate) enum HidingCondition {
    Node,
    /// The first node of the hidden one; it only compares the others with that.
    Subject,
    /// The same key of the same node.
    Key,
    Cluster,
    /// The same line of a file.
    Line,
}

impl Meta {
    /// The findings that hide this one, each with its reason.
    pub fn causes(&self) -> impl Iterator<Item = &'static str> {
        self.hidden_by.iter().map(|cause| cause.why)
    }
}

impl Code {
    /// Does the rule compare two revisions of the files?
    pub fn is_about_change(self) -> bool {
        self >= Code::KL950
    }

    /// Does the rule's page list this subject under `about`?
    pub fn is_about(self, about: RuleTopic) -> bool {
        self.meta().about.contains(&about)
    }

    /// Is the rule an obstacle that stops no node which has come far enough to write a log?
    pub fn lets_nodes_run(self) -> bool {
        self.meta().harm.lets_nodes_run()
    }

    /// The metadata on the rule's page.
    #[expect(clippy::indexing_slicing, reason = "one macro writes the variants and the rows")]
    pub fn meta(self) -> &'static Meta {
        &META[self as usize]
    }

    /// `KL101`.
    pub fn id(self) -> &'static str {
        self.meta().id
    }

    /// `duplicate-node-id`.
    pub fn name(self) -> &'static str {
        self.meta().name
    }

    /// The code or name that is closest to `pattern`, for a suggestion.
    pub fn nearest(pattern: &str) -> Option<&'static str> {
        nearest(pattern, META.iter().flat_map(|m| [m.id, m.name]))
    }

    /// The rules that match `pattern`: a code, a name, or a prefix of codes (`KL1`). Case does not matter.
    pub fn matching(pattern: &str) -> Vec<Code> {
        let upper = pattern.to_ascii_uppercase();
        let wanted = |m: &&Meta| {
            m.name.eq_ignore_ascii_case(pattern)
                || upper.starts_with("KL") && m.id.starts_with(upper.as_str())
        };
        META.iter().filter(wanted).map(|m| m.code).collect()
    }
}

/// A longer name is not a typo, and the search takes time in proportion to its length.
const LONGEST: usize = 64;

/// The one of `names` that is closest to `name`, if `name` may be a typo of it.
pub fn nearest<'a>(name: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    if name.len() > LONGEST {
        return None;
    }
    let lower = name.to_lowercase();
    let distance = |n: &str| strsim::damerau_levenshtein(&lower, &n.to_lowercase());
    let (distance, best) = names.map(|n| (distance(n), n)).min()?;
    (distance <= 1 + name.chars().count() / 4).then_some(best)
}
