//! How Spring reads keys and values: brackets in keys, lists with an index, and the numbers and switches of YAML 1.1.

use super::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::without_index;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlStyle, YamlTree};

/// With `a.b.c` for `a[b.c]`, and one list `a` for `a[0]` and `a[1]`.
pub(crate) fn keys(entries: Vec<ProgramEntry>) -> Vec<ProgramEntry> {
    let plain = |(key, value): (Text, Text)| {
        if !key.as_str().ends_with(']') {
            return ProgramEntry { key, value };
        }
        let dotted = without_index(key.as_str()).replace(".[", ".").replace('[', ".").replace(']', "");
        ProgramEntry { key: Text::decoded(dotted, key.span()), value }
    };
    lists(entries.into_iter().map(|entry| (entry.key, entry.value))).into_iter().map(plain).collect()
}

/// Joins the values of keys or variables that only differ in their index. The list has the name of its last item.
pub(crate) fn lists(pairs: impl IntoIterator<Item = (Text, Text)>) -> Vec<(Text, Text)> {
    let mut out: Vec<(Text, Text)> = Vec::new();
    let mut places: HashMap<String, usize> = HashMap::default();
    for (name, value) in pairs {
        let list = Some(without_index(name.as_str())).filter(|list| *list != name.as_str());
        let place = list.map(|list| *places.entry(list.to_owned()).or_insert(out.len()));
        match place.and_then(|place| out.get_mut(place)) {
            Some((last, list)) => {
                list.push_decoded(",", value.place());
                list.push(value.slice());
                *last = name;
            }
            None => out.push((name, value)),
        }
    }
    out
}

/// A value in YAML as the application gets it.
pub(crate) fn value(tree: &YamlTree, node: NodeId) -> Option<Text> {
    let text = tree.text(node)?;
    let is_plain = tree.style(node) == Some(YamlStyle::Plain) && tree.tag(node).is_none();
    let read = is_plain.then(|| unquoted(text.as_str())).flatten().filter(|read| read != text.as_str());
    Some(read.map_or_else(|| text.clone(), |read| Text::decoded(read, text.span())))
}

fn unquoted(text: &str) -> Option<String> {
    match text {
        "yes" | "Yes" | "YES" | "on" | "On" | "ON" => Some("true".to_owned()),
        "no" | "No" | "NO" | "off" | "Off" | "OFF" => Some("false".to_owned()),
        "~" | "null" | "Null" | "NULL" => Some(String::new()),
        _ => number(text),
    }
}

fn number(text: &str) -> Option<String> {
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let digits = digits.starts_with(|c: char| c.is_ascii_digit()).then(|| digits.replace('_', ""))?;
    if digits.contains('.') {
        return digits.parse::<f64>().ok().map(|_| text.replace('_', ""));
    }
    let mut bases = [("0x", 16), ("0b", 2), ("0", 8)].into_iter();
    let whole = match bases.find_map(|(start, base)| Some((digits.strip_prefix(start)?, base))) {
        Some((rest, base)) => u64::from_str_radix(rest, base).ok()?,
        // `1:30` is 90.
        None => digits.split(':').try_fold(0_u64, |sum, part| {
            sum.checked_mul(60)?.checked_add(part.parse().ok().filter(|part| sum == 0 || *part < 60)?)
        })?,
    };
    Some((sign * i128::from(whole)).to_string())
}

#[cfg(test)]
mod tests {
    /// The answers of Spring Boot 3.4.1.
    #[test]
    fn reads_values_as_spring_does() {
        let all = "300_000=300000 0x10=16 010=8 0b11=3 1:30=90 +5=5 yes=true Off=false ~= null= 09=09 y=y 0o17=0o17";
        for (text, read) in all.split(' ').filter_map(|pair| pair.split_once('=')) {
            assert_eq!(super::unquoted(text).as_deref().unwrap_or(text), read, "{text}");
        }
    }
}
