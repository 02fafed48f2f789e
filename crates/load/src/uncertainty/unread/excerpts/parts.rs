//! Which settings of a file take effect together. A file has sections, such as services and here-documents,
//! and branches of conditions.
//!
//! Lines in different parts are not compared, except for the size limits of one script. A key that may be set twice is unknown.

use super::tags::{self, STATEMENT, TagEffect, TextWithoutTags};
use super::values::{self, KeyMention};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, BareLine};

/// Every setting is compared with every branch, so a file with more is left alone.
const MOST_SETTINGS: usize = 256;

/// These are meant for topics and producers, so they count for all sections.
const FOR_WHOLE_FILE: [&str; 2] = ["max.message.bytes", "max.request.size"];

pub(super) struct ExcerptPart {
    pub(super) settings: KafkaSettings,
    /// Its section has settings outside of its condition, or in another branch.
    pub(super) is_branch: bool,
    pub(super) is_unconditional: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Branch {
    /// The position of its condition.
    condition: usize,
    number: usize,
}

#[derive(Clone, Default, PartialEq, Eq, Hash)]
struct Place {
    section: usize,
    /// From the outside in.
    branches: Vec<Branch>,
}

impl Place {
    fn take(&mut self, turn: TagEffect, position: usize) {
        match (turn, self.branches.last_mut()) {
            (TagEffect::Open, _) => self.branches.push(Branch { condition: position, number: 0 }),
            (TagEffect::Else, Some(last)) => last.number += 1,
            (TagEffect::Else, None) => self.section += 1,
            (TagEffect::Close, _) => _ = self.branches.pop(),
        }
    }

    fn excludes(&self, other: &Place) -> bool {
        self.branches.iter().zip(&other.branches).any(|(a, b)| a.condition == b.condition && a != b)
    }
}

struct Entry {
    place: Place,
    setting: Setting,
    is_edit: bool,
}

/// One for each branch of each section that has a setting.
pub(super) fn of(file: &Text) -> Vec<ExcerptPart> {
    let entries = entries(file, &tags::cover(file.as_str())).unwrap_or_default();
    let mut seen = HashSet::default();
    let places = entries.iter().map(|entry| &entry.place).filter(|place| seen.insert(*place));
    places.map(|place| part_at(place, &entries)).collect()
}

fn part_at(place: &Place, entries: &[Entry]) -> ExcerptPart {
    let (mut settings, mut is_branch) = (KafkaSettings::default(), false);
    for Entry { place: own, setting, is_edit } in entries {
        let is_here = own.section == place.section || FOR_WHOLE_FILE.contains(&setting.key());
        is_branch |= place.excludes(own) || is_here && !own.branches.starts_with(&place.branches);
        if !(is_here || *is_edit) || place.excludes(own) {
            continue;
        }

        let is_certain =
            is_here && place.branches.starts_with(&own.branches) && settings.get(setting.key()).is_none();
        let value = if is_certain { setting.value.clone() } else { Text::hole(setting.value.span()) };
        settings.set(Setting { value, ..setting.clone() });
    }
    ExcerptPart { settings, is_branch, is_unconditional: place.branches.is_empty() }
}

fn entries(file: &Text, covered: &TextWithoutTags) -> Option<Vec<Entry>> {
    let lines = Vec::from_iter(kafka_signs::lines(covered.text.as_bytes()));
    let mut turns = covered.turns.iter().peekable();
    let (mut place, mut sections, mut found) = (Place::default(), Sections::default(), Vec::new());

    for (number, line) in lines.iter().enumerate() {
        let mention = values::mention(*line, lines.get(number + 1));
        let start = mention.as_ref().map_or(line.place(""), KeyMention::bytes).start;
        while let Some((position, turn)) = turns.next_if(|(position, _)| *position < start) {
            place.take(*turn, *position);
        }
        place.section += usize::from(sections.begins_at(*line, &covered.text, mention.is_some()));

        if let Some(mut mention) = mention {
            let mut inside = turns.clone().take_while(|(position, _)| mention.bytes().contains(position));
            if inside.any(|(_, turn)| *turn == TagEffect::Else) {
                mention.forget_value();
            }
            let setting = mention.setting(file, &covered.text);
            found.push(Entry { place: place.clone(), setting, is_edit: mention.is_edit });
        }
        if let Some(turn) = tags::turn_of_shell(line.text) {
            place.take(turn, start);
        }
        if found.len() > MOST_SETTINGS {
            return None;
        }
    }
    Some(found)
}

/// What the first setting of the current section looks like.
#[derive(Default)]
struct Sections<'t> {
    indentation: Option<usize>,
    /// The file that its command writes to.
    target: &'t str,
}

impl<'t> Sections<'t> {
    fn begins_at(&mut self, line: BareLine<'t>, whole: &str, has_setting: bool) -> bool {
        let before = whole.get(..line.place("").start).unwrap_or_default();
        let indentation = before.len() - before.trim_end_matches([' ', '\t']).len();
        let is_tag = line.text.starts_with([STATEMENT, tags::VALUE]) && !line.text.ends_with(':');
        let is_outside = !is_tag && self.indentation.is_some_and(|first| indentation < first);

        let is_command = contains_any(line.text, &["echo ", "printf ", "sed "]);
        let target = line.text.rsplit(' ').next().filter(|last| is_command && !last.contains('='));
        let target = target.unwrap_or_default();

        let is_border = line.text.starts_with("---")
            || line.text.contains("<<") && !line.text.starts_with("<<:")
            || line.text.bytes().all(|byte| byte.is_ascii_uppercase());
        let begins = is_outside || is_border || has_setting && target != self.target;
        if begins {
            self.indentation = None;
        }
        if has_setting {
            self.indentation.get_or_insert(indentation);
            self.target = target;
        }
        begins
    }
}
