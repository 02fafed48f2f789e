//! The filters and tests that Ansible adds or changes, and those that can cope with unknown values.

use minijinja::machinery::ast::BinOpKind;
use regex::{Regex, RegexBuilder};

use super::evaluator::EvaluationPass;
use super::growth;
use super::library::{self, JinjaArguments};
use super::lists;
use super::value::JinjaValue;
use crate::source::Span;

/// The most bytes of a compiled regular expression.
const MAX_REGEX_SIZE: usize = 256 * 1024;

/// It takes about as long to compile one as these steps do.
const STEPS_OF_REGEX: usize = 200;

impl<'t> EvaluationPass<'_, '_, 't> {
    pub(super) fn filter(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let name = name.strip_prefix("ansible.builtin.").unwrap_or(name);
        if !self.evaluator.fits(growth::of_call(name, value, arguments)) {
            return None;
        }

        // `map` calls other filters, which may be `map` again.
        let steps = if matches!(name, "default" | "d") { 1 } else { 1 + value.size() / 4 };
        if !self.evaluator.enter(steps) {
            return None;
        }

        let result = match name {
            "default" | "d" => default(value, arguments, place),
            "mandatory" => Some(value.clone()),
            "ternary" if !matches!(value, JinjaValue::Null) => match value.truth() {
                Some(true) => arguments.get(0, "true_val").cloned(),
                Some(false) => arguments.get(1, "false_val").cloned(),
                None => None,
            },
            "extract" => arguments.listed.split_first().map(|(outer, keys)| {
                let keys = [value].into_iter().chain(keys.iter().flat_map(JinjaValue::listed));
                keys.fold(outer.clone(), |outer, key| self.item(&outer, key))
            }),
            "map" => self.map(value, arguments, place),
            "select" | "reject" | "selectattr" | "rejectattr" => self.select(name, value, arguments, place),
            "regex_replace" | "regex_search" => self.with_regex(name, value, arguments, place),
            _ => self.plain_filter(name, value, arguments, place),
        };
        self.evaluator.leave();
        Some(self.evaluator.admit(result?))
    }

    /// The filters that need nothing but their value and their arguments.
    fn plain_filter(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let size = value.size() + arguments.size();
        // `combine` makes a new dictionary for each one that it adds.
        let rounds =
            if name == "combine" { arguments.listed.iter().flat_map(JinjaValue::listed).count() } else { 0 };
        if !self.evaluator.spend(arguments.size() + size.saturating_mul(rounds) / 4) {
            return None;
        }

        let own =
            scalar(name, value, arguments, place).or_else(|| lists::filter(name, value, arguments, place));
        if own.is_some() || !self.may_call_library(size, 0) {
            return own;
        }
        match name {
            "split" => library::method(name, value, arguments, place),
            _ => library::filter(name, value, arguments, place),
        }
    }

    pub(super) fn test(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<bool> {
        let texts = arguments.listed.iter().chain([value]).map(|one| one.source().len());
        if !self.evaluator.spend(texts.sum::<usize>() / 16) {
            return None;
        }

        match (name.strip_prefix("ansible.builtin.").unwrap_or(name), arguments.listed.as_slice()) {
            ("defined", _) => value.is_defined(),
            ("undefined", _) => value.is_defined().map(|is_defined| !is_defined),
            _ if value.is_defined() != Some(true) || value.is_all_hole() => None,
            ("none", _) => Some(matches!(value, JinjaValue::Null)),
            ("string", _) => Some(matches!(value, JinjaValue::Text(_))),
            ("mapping", _) => Some(matches!(value, JinjaValue::Map(_) | JinjaValue::Host(_))),
            ("sequence" | "iterable", _) => {
                Some(matches!(value, JinjaValue::Text(_) | JinjaValue::List(_) | JinjaValue::Map(_)))
            }
            ("in", [all]) => self.operator(BinOpKind::In, value, all, place)?.truth(),
            ("contains", [part]) => self.operator(BinOpKind::In, part, value, place)?.truth(),
            ("match", [_]) => {
                Some(self.regex(arguments)?.find(value.as_str()?).is_some_and(|found| found.start() == 0))
            }
            ("search" | "regex", [_]) => Some(self.regex(arguments)?.is_match(value.as_str()?)),
            ("version" | "version_compare", [other, op]) if arguments.named.is_empty() => {
                let numbers = |version: &JinjaValue| {
                    let text = version.text(place);
                    let parts = text
                        .as_str()
                        .split('.')
                        .map(|part| Some(JinjaValue::Integer(part.parse().ok()?, place)));
                    parts.collect::<Option<Vec<_>>>().map(JinjaValue::list)
                };
                let other = JinjaArguments { listed: vec![numbers(other)?], named: Vec::new() };
                library::test(op.as_str()?, &numbers(value)?, &other, place)
            }
            // For Python, `true` is a number, too.
            ("number", _) if matches!(value, JinjaValue::Bool(..)) => Some(true),
            (name, _) => {
                if !self.may_call_library(value.size() + arguments.size(), 0) {
                    return None;
                }
                library::test(name, value, arguments, place)
            }
        }
    }

    /// The attribute at a path such as `value.port`.
    fn at_path(&mut self, value: &JinjaValue, path: &JinjaValue, place: Span) -> JinjaValue {
        let Some(path) = path.as_str() else { return self.item(value, path) };
        self.evaluator.spend(path.len() / 16);
        path.split('.').fold(value.clone(), |outer, name| match name.parse() {
            Ok(index) => self.item(&outer, &JinjaValue::Integer(index, place)),
            Err(_) => self.attribute(&outer, name),
        })
    }

    fn map(&mut self, value: &JinjaValue, arguments: &JinjaArguments<'t>, place: Span) -> Option<JinjaValue> {
        let (items, rest) = (value.items()?, arguments.after(1));
        let mut mapped = Vec::new();
        for item in items.iter() {
            if !self.evaluator.spend(1) {
                return None;
            }

            mapped.push(match (arguments.listed.first(), arguments.named("attribute")) {
                (Some(filter), _) => {
                    self.filter(filter.as_str()?, item, &rest, place).unwrap_or(JinjaValue::Unknown)
                }
                (None, path) => match (self.at_path(item, path?, place), arguments.named("default")) {
                    (JinjaValue::Undefined, Some(default)) => default.clone(),
                    (found, _) => found,
                },
            });
        }
        Some(JinjaValue::list(mapped))
    }

    fn select(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let (path, test) = arguments.listed.split_at_checked(usize::from(name.ends_with("attr")))?;
        let (items, rest) = (value.items()?, arguments.after(path.len() + 1));
        let mut kept = Vec::new();
        for item in items.iter() {
            if !self.evaluator.spend(1) {
                return None;
            }

            let subject = path.first().map_or_else(|| item.clone(), |path| self.at_path(item, path, place));
            let passes = match test.first() {
                Some(test) => self.test(test.as_str()?, &subject, &rest, place)?,
                None => subject.truth()?,
            };
            if passes == name.starts_with("select") {
                kept.push(item.clone());
            }
        }
        Some(JinjaValue::list(kept))
    }

    /// The regular expression in the first argument. One with options is unknown.
    fn regex(&mut self, arguments: &JinjaArguments<'t>) -> Option<Regex> {
        if !arguments.named.is_empty() || !self.evaluator.spend(STEPS_OF_REGEX) {
            return None;
        }
        RegexBuilder::new(arguments.listed.first()?.as_str()?).size_limit(MAX_REGEX_SIZE).build().ok()
    }

    fn with_regex(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let (regex, text) = (self.regex(arguments)?, value.text(place));
        // In Python, `$` also matches before a last line end.
        let text = text.known().filter(|text| !text.ends_with('\n'))?;

        match (name, arguments.listed.get(1..)?) {
            ("regex_search", []) => Some(
                regex.find(text).map_or(JinjaValue::Null, |found| JinjaValue::string(found.as_str(), place)),
            ),
            ("regex_search", [group]) => {
                let group: usize = group.as_str()?.strip_prefix('\\')?.parse().ok()?;
                let Some(found) = regex.captures(text) else { return Some(JinjaValue::Null) };
                Some(JinjaValue::list([JinjaValue::string(found.get(group)?.as_str(), place)]))
            }
            ("regex_replace", new @ ([] | [_])) => {
                let new = replacement(new.first().map_or(Some(""), JinjaValue::as_str)?)?;
                // The search for each match may go to the end of the text.
                if !self.evaluator.spend(text.len().saturating_mul(text.len()) / 256) {
                    return None;
                }

                // Python also replaces an empty match right after another match.
                let is_different = regex.find_iter(text).any(|found| {
                    !found.is_empty()
                        && regex.find_at(text, found.end()).is_some_and(|next| next.end() == found.end())
                });
                if is_different || !self.evaluator.fits(text.len().saturating_mul(new.len()) / 16) {
                    return None;
                }
                Some(JinjaValue::string(regex.replace_all(text, new), place))
            }
            _ => None,
        }
    }
}

/// Python's `\1` as `${1}`; `None` for its other escapes.
fn replacement(python: &str) -> Option<String> {
    let escaped = python.replace('$', "$$");
    let mut parts = escaped.split('\\');
    let mut out = parts.next()?.to_owned();
    for part in parts {
        let (group, rest) = match part.strip_prefix("g<") {
            Some(named) => named.split_once('>')?,
            None => part.split_at(part.bytes().take_while(u8::is_ascii_digit).count()),
        };
        if group.is_empty() {
            return None;
        }
        out.extend(["${", group, "}", rest]);
    }
    Some(out)
}

fn default(value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> Option<JinjaValue> {
    let needs_truth = arguments.get(1, "boolean").map_or(Some(false), JinjaValue::truth)?;
    let stays = value.is_defined()? && (!needs_truth || value.truth()?);
    let other =
        || arguments.get(0, "default_value").cloned().unwrap_or_else(|| JinjaValue::string("", place));
    Some(if stays { value.clone() } else { other() })
}

/// The filters that turn a scalar into another scalar and keep its place.
fn scalar(name: &str, value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> Option<JinjaValue> {
    let is_collection = matches!(value, JinjaValue::List(_) | JinjaValue::Map(_));
    if (is_collection || !arguments.is_empty()) && name != "to_json" {
        return None;
    }

    let (own, text) = (value.place().unwrap_or(place), value.text(place));
    Some(match (name, value) {
        ("string", JinjaValue::Undefined) => JinjaValue::Undefined,
        ("string", JinjaValue::Unknown) => JinjaValue::Unknown,
        ("string", _) => text.into_owned().into(),
        ("bool", JinjaValue::Text(_) | JinjaValue::Bool(..) | JinjaValue::Integer(..) | JinjaValue::Null) => {
            JinjaValue::Bool(matches!(&*text.known()?.to_lowercase(), "true" | "yes" | "on" | "1"), own)
        }
        ("int", JinjaValue::Bool(truth, _)) => JinjaValue::Integer(i64::from(*truth), own),
        ("int", JinjaValue::Text(_) | JinjaValue::Integer(..) | JinjaValue::Float(..)) => {
            let text = text.known()?.trim();
            let whole =
                text.split_once('.').filter(|(_, rest)| rest.bytes().all(|byte| byte.is_ascii_digit()));
            let is_word = !text.contains(|c: char| c.is_numeric()) && !matches!(text, "inf" | "nan");
            JinjaValue::Integer(
                whole.map_or(text, |(whole, _)| whole).parse().ok().or(is_word.then_some(0))?,
                own,
            )
        }
        ("lower", JinjaValue::Bool(..)) => JinjaValue::string(text.as_str().to_lowercase(), own),
        ("trim", _) if value.place().is_some() => {
            let start = text.as_str().len() - text.as_str().trim_start().len();
            text.slice(start..start + text.as_str().trim().len()).into()
        }
        ("quote", _) if value.place().is_some() => {
            let is_plain = |c: char| c.is_ascii_alphanumeric() || "@%+=:,./-_".contains(c);
            if text.as_str().is_empty() || !text.as_str().chars().all(is_plain) {
                return None;
            }
            text.into_owned().into()
        }
        ("basename", JinjaValue::Text(_)) => JinjaValue::string(text.known()?.rsplit('/').next()?, own),
        ("dirname", JinjaValue::Text(_)) => {
            let (folder, _) = text.known()?.rsplit_once('/')?;
            if folder.is_empty() || folder.ends_with('/') {
                return None;
            }
            JinjaValue::string(folder, own)
        }
        ("comment", JinjaValue::Text(_)) => {
            let lines = text
                .as_str()
                .split('\n')
                .map(|line| if line.is_empty() { "#\n".to_owned() } else { format!("# {line}\n") });
            JinjaValue::string(format!("#\n{}#", String::from_iter(lines)), place)
        }
        ("to_json", _) if arguments.is_empty() => {
            let json = value.json(place);
            // This also rejects holes, which are not ASCII.
            if !json.as_str().is_ascii() {
                return None;
            }
            json.into()
        }
        _ => return None,
    })
}
