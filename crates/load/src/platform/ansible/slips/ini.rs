//! Mistakes in an inventory in the form of INI.

use crate::platform::ansible::words;
use crate::shared::prelude::*;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakeKind};

/// How many unknown groups are compared with all known ones.
const MOST_UNKNOWN: usize = 16;

#[derive(Default)]
struct Lines<'t> {
    group: &'t str,
    /// `hosts`, `vars` or `children`.
    section: &'t str,
    defined: HashSet<&'t str>,
    /// The groups that must be defined somewhere.
    named: Vec<Slice<'t>>,
    /// The name and the value of each variable, by its kind of section, its owner and its name.
    variables: HashMap<[&'t str; 3], [Slice<'t>; 2]>,
    found: Vec<TemplateMistake>,
}

pub(super) fn find(text: &Text) -> Vec<TemplateMistake> {
    let mut lines = Lines { section: "hosts", ..Lines::default() };
    for line in words::lines(text).map(Slice::trim) {
        if line.as_str().starts_with(['#', ';']) {
            continue;
        }
        if let Err(slip) = lines.read(line) {
            // Escapes are not followed, and somebody fills in the placeholders first.
            let is_certain = !line.as_str().contains(['\\', '<', '$', '%']);
            return Vec::from_iter(is_certain.then_some(slip));
        }
    }

    let unknown = lines.named.iter().filter(|name| !lines.defined.contains(name.as_str()));
    for name in unknown.take(MOST_UNKNOWN) {
        if let Some(meant) = lines.defined.iter().filter(|own| spelling::is_slip(name.as_str(), own)).min() {
            lines.found.push(TemplateMistake::misspelt(NameKind::Group, name.span(), name.as_str(), meant));
        }
    }
    lines.found
}

fn refuse(place: Slice<'_>, why: &'static str) -> Result<(), TemplateMistake> {
    Err(TemplateMistake { span: place.span(), mistake: TemplateMistakeKind::Ini(why) })
}

impl<'t> Lines<'t> {
    fn read(&mut self, line: Slice<'t>) -> Result<(), TemplateMistake> {
        let all = words::split(line, false);
        let Some((first, rest)) = all.split_first() else { return Ok(()) };

        // A range or an IPv6 address may start a host, too.
        let word = first.as_str();
        if word.starts_with('[') && (word.ends_with(']') || !word.contains(']')) {
            return self.title(*first, rest);
        }
        match (self.section, rest) {
            ("hosts", _) => self.host(*first, rest),
            ("vars", _) => self.variable(self.group, line, "write each variable of a group as key=value"),
            (_, [second, ..]) => refuse(*second, "write each child group on a line of its own"),
            (_, []) => {
                self.named.push(*first);
                Ok(())
            }
        }
    }

    fn title(&mut self, word: Slice<'t>, rest: &[Slice<'t>]) -> Result<(), TemplateMistake> {
        let Some(title) = word.as_str().trim_start_matches('[').strip_suffix(']') else {
            return refuse(word, "write the name of a group as [name], without spaces");
        };
        if !rest.is_empty() {
            return self.host(word, rest);
        }

        (self.group, self.section) = title.split_once(':').unwrap_or((title, "hosts"));
        match self.section {
            "hosts" | "children" => _ = self.defined.insert(self.group),
            "vars" => self.named.push(word.range(1..1 + self.group.len())),
            _ => return refuse(word, "only `vars` or `children` may follow the colon"),
        }
        Ok(())
    }

    fn host(&mut self, name: Slice<'t>, variables: &[Slice<'t>]) -> Result<(), TemplateMistake> {
        let pattern = name.as_str();
        if pattern.ends_with(':') && !pattern.ends_with("::") {
            return refuse(name, "the name of a host cannot end with a colon");
        }
        if pattern.find('[').is_some_and(|at| at > 0) && !pattern.contains(':') {
            return refuse(name, "write a range of hosts with a colon, as in [1:3]");
        }

        for word in variables {
            if has_open_quote(word.as_str()) {
                return refuse(*word, "this quote is never closed");
            }
            let why = match word.as_str().starts_with(';') {
                true => "a comment after a host must start with `#`",
                false => "write each variable of a host as key=value, with spaces only inside quotes",
            };
            self.variable(pattern, *word, why)?;
        }
        Ok(())
    }

    fn variable(
        &mut self,
        owner: &'t str,
        pair: Slice<'t>,
        why: &'static str,
    ) -> Result<(), TemplateMistake> {
        let Some((name, value)) = pair.split_once(b'=') else { return refuse(pair, why) };
        let (name, value) = (name.trim(), words::unquoted(value.trim()).unwrap_or(value.trim()));

        // People repeat a host with its address in each of its groups.
        if let Some([first, old]) = self.variables.insert([self.section, owner, name.as_str()], [name, value])
            && old.as_str() != value.as_str()
        {
            let key = name.as_str().to_owned();
            let mistake = TemplateMistakeKind::Repeated { key, first: first.span(), is_same: false };
            self.found.push(TemplateMistake { span: name.span(), mistake });
        }
        Ok(())
    }
}

fn has_open_quote(word: &str) -> bool {
    let mut open = None;
    for sign in word.matches(['"', '\'']) {
        open = if open == Some(sign) { None } else { open.or(Some(sign)) };
    }
    open.is_some()
}
