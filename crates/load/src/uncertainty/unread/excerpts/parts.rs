//! Groups the settings of a file into parts that take effect together.
//!
//! A file has sections, such as services and here-documents, and the branches of conditions. Settings in different parts are not
//! compared, except for the size limits of topics and producers. A key that may be set twice has an unknown value.

use super::sections::SectionTracker;
use super::tags::{self, BranchEffect, MaskedText};
use super::values::{self, KeyMention};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// A file with more settings is skipped, because every setting is compared with every branch.
const MAX_SETTINGS: usize = 256;

/// The keys that configure topics and producers, and therefore apply to all sections of a file.
const FILE_WIDE_KEYS: [&str; 2] = ["max.message.bytes", "max.request.size"];

/// The settings that are in effect in one branch of one section.
pub(super) struct ExcerptPart {
    pub(super) settings: KafkaSettings,
    /// Whether the section has settings outside this part's branch, or the file has settings in an alternative branch.
    pub(super) is_branch: bool,
    /// Whether the part is outside all conditions and loops.
    pub(super) is_unconditional: bool,
}

/// Returns a part for each branch of each section that has a setting, or nothing if the file has too many settings.
pub(super) fn split(file: &Text) -> Vec<ExcerptPart> {
    let settings = find_settings(file, &tags::mask(file.as_str())).unwrap_or_default();
    let mut seen_scopes = HashSet::default();
    let scopes = settings.iter().map(|setting| &setting.scope).filter(|scope| seen_scopes.insert(*scope));
    scopes.map(|scope| build_part(scope, &settings)).collect()
}

/// One branch of a condition, or the body of a loop.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Branch {
    /// The byte offset of the statement that opens the condition.
    condition_offset: usize,
    /// 0 for the first branch, and one more for each `else`.
    index: usize,
}

/// The section and the branches that a line is in.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
struct Scope {
    section: usize,
    /// The enclosing branches, outermost first.
    branches: Vec<Branch>,
}

impl Scope {
    /// Moves past the statement at `offset`.
    fn apply(&mut self, effect: BranchEffect, offset: usize) {
        match (effect, self.branches.last_mut()) {
            (BranchEffect::Open, _) => self.branches.push(Branch { condition_offset: offset, index: 0 }),
            (BranchEffect::Else, Some(innermost)) => innermost.index += 1,
            // The start of the condition was not recognised, but the lines after an `else` are still separate from those before it.
            (BranchEffect::Else, None) => self.section += 1,
            (BranchEffect::Close, _) => _ = self.branches.pop(),
        }
    }

    /// Returns `true` if the two scopes are in different branches of the same condition.
    fn excludes(&self, other: &Scope) -> bool {
        self.branches
            .iter()
            .zip(&other.branches)
            .any(|(a, b)| a.condition_offset == b.condition_offset && a != b)
    }

    /// Returns `true` if this scope is inside all the branches that `other` is in.
    fn is_within_branches_of(&self, other: &Scope) -> bool {
        self.branches.starts_with(&other.branches)
    }
}

struct ScopedSetting {
    scope: Scope,
    setting: Setting,
    /// Whether the line changes a file that another section may have written, as `sed` does.
    is_edit: bool,
}

/// Collects the settings that may be in effect in `part_scope`. A setting that is not certain to apply there gets an unknown value.
fn build_part(part_scope: &Scope, all_settings: &[ScopedSetting]) -> ExcerptPart {
    let mut settings = KafkaSettings::default();
    let mut is_branch = false;

    for ScopedSetting { scope, setting, is_edit } in all_settings {
        if part_scope.excludes(scope) {
            is_branch = true;
            continue;
        }

        let applies_to_section =
            scope.section == part_scope.section || FILE_WIDE_KEYS.contains(&setting.key());
        if !applies_to_section && !is_edit {
            continue;
        }
        is_branch |= applies_to_section && !scope.is_within_branches_of(part_scope);

        let is_certain = applies_to_section
            && part_scope.is_within_branches_of(scope)
            && settings.get(setting.key()).is_none();
        let value = if is_certain { setting.value.clone() } else { Text::hole(setting.value.span()) };
        settings.set(Setting { value, ..setting.clone() });
    }
    ExcerptPart { settings, is_branch, is_unconditional: part_scope.branches.is_empty() }
}

/// Returns each setting in `file` with its scope, or `None` if there are more than [`MAX_SETTINGS`].
fn find_settings(file: &Text, masked: &MaskedText) -> Option<Vec<ScopedSetting>> {
    let lines = Vec::from_iter(kafka_signs::lines(masked.text.as_bytes()));
    let mut statements = masked.statements.iter().peekable();
    let mut scope = Scope::default();
    let mut sections = SectionTracker::default();
    let mut settings = Vec::new();

    for (index, line) in lines.iter().enumerate() {
        let mention = values::find_mention(*line, lines.get(index + 1));
        let start = mention.as_ref().map_or(line.range_of(""), KeyMention::range).start;
        while let Some(statement) = statements.next_if(|statement| statement.offset < start) {
            scope.apply(statement.effect, statement.offset);
        }
        if sections.advance(*line, &masked.text, mention.as_ref()) {
            scope.section += 1;
        }

        if let Some(mut mention) = mention {
            // `node.id={% if first %}1{% else %}2{% endif %}` has no single value.
            let mut inner_statements =
                statements.clone().take_while(|statement| mention.range().contains(&statement.offset));
            if inner_statements.any(|statement| statement.effect == BranchEffect::Else) {
                mention.forget_value();
            }
            let setting = mention.to_setting(file, &masked.text);
            settings.push(ScopedSetting { scope: scope.clone(), setting, is_edit: mention.is_edit });
        }

        if let Some(effect) = tags::shell_branch_effect(line.text) {
            scope.apply(effect, start);
        }
        if settings.len() > MAX_SETTINGS {
            return None;
        }
    }
    Some(settings)
}
