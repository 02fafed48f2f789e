//! Finds mistakes in an INI inventory: syntax errors, conflicting variables and misspelt group names.

use crate::platform::ansible::ini::{InventorySection, parse_header};
use crate::platform::ansible::words::{self, LineSyntax};
use crate::shared::prelude::*;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakeKind};

/// How many undefined group names are checked for typos. Each is compared with all defined groups.
const MAX_UNDEFINED_GROUPS: usize = 16;

/// Returns the first syntax error in the inventory `text`, or else its conflicting variables and misspelt groups.
pub(super) fn find_mistakes(text: &Text) -> Vec<TemplateMistake> {
    let mut checker = Checker::default();
    for line in words::lines(text).map(Slice::trim) {
        if line.as_str().starts_with(['#', ';']) {
            continue;
        }
        if let Err(error) = checker.check_line(line) {
            // Escapes are not supported here, and a placeholder such as `<host ip>` is replaced before Ansible runs.
            let may_be_valid = line.as_str().contains(['\\', '<', '$', '%']);
            return if may_be_valid { Vec::new() } else { vec![error] };
        }
    }

    checker.check_group_references();
    checker.mistakes
}

/// Checks an inventory line by line. Its methods return `Err` for a syntax error, and collect other mistakes in `mistakes`.
#[derive(Default)]
struct Checker<'t> {
    /// The group in the last section header.
    group: &'t str,
    section: InventorySection,
    defined_groups: HashSet<&'t str>,
    /// The groups in `[group:vars]` headers and in lists of children, which must be defined somewhere.
    referenced_groups: Vec<Slice<'t>>,
    /// The last assignment to each variable.
    assignments: HashMap<VariableKey<'t>, Assignment<'t>>,
    mistakes: Vec<TemplateMistake>,
}

/// Identifies a variable of a host or a group. `section` keeps a host apart from a group of the same name.
#[derive(PartialEq, Eq, Hash)]
struct VariableKey<'t> {
    section: InventorySection,
    owner: &'t str,
    name: &'t str,
}

struct Assignment<'t> {
    name: Slice<'t>,
    value: Slice<'t>,
}

impl<'t> Checker<'t> {
    fn check_line(&mut self, line: Slice<'t>) -> Result<(), TemplateMistake> {
        let line_words = words::split(line, LineSyntax::Inventory);
        let Some((&first, rest)) = line_words.split_first() else { return Ok(()) };

        // A host may also start with a bracket, as in `[a:c].example.com` or `[::1]:22`.
        let word = first.as_str();
        let may_be_header = word.starts_with('[') && (word.ends_with(']') || !word.contains(']'));
        if may_be_header {
            return self.check_header(first, rest);
        }

        match self.section {
            InventorySection::Hosts => self.check_host(first, rest),
            InventorySection::Variables => {
                self.check_assignment(self.group, line, "write each variable of a group as key=value")
            }
            InventorySection::Children => {
                if let Some(second) = rest.first() {
                    return Err(syntax_error(*second, "write each child group on a line of its own"));
                }
                self.referenced_groups.push(first);
                Ok(())
            }
        }
    }

    fn check_header(&mut self, word: Slice<'t>, rest: &[Slice<'t>]) -> Result<(), TemplateMistake> {
        let Some(header) = word.as_str().trim_start_matches('[').strip_suffix(']') else {
            return Err(syntax_error(word, "write the name of a group as [name], without spaces"));
        };
        // A line with more words, such as `[::1] id=1`, is a host.
        if !rest.is_empty() {
            return self.check_host(word, rest);
        }

        let (group, Some(section)) = parse_header(header) else {
            return Err(syntax_error(word, "only `vars` or `children` may follow the colon"));
        };
        self.group = group;
        self.section = section;
        if section == InventorySection::Variables {
            self.referenced_groups.push(word.range(1..1 + group.len()));
        } else {
            self.defined_groups.insert(group);
        }
        Ok(())
    }

    fn check_host(&mut self, host: Slice<'t>, assignments: &[Slice<'t>]) -> Result<(), TemplateMistake> {
        let pattern = host.as_str();
        // An IPv6 address may end with `::`.
        if pattern.ends_with(':') && !pattern.ends_with("::") {
            return Err(syntax_error(host, "the name of a host cannot end with a colon"));
        }
        let has_range = pattern.find('[').is_some_and(|start| start > 0);
        if has_range && !pattern.contains(':') {
            return Err(syntax_error(host, "write a range of hosts with a colon, as in [1:3]"));
        }

        for &assignment in assignments {
            if has_unclosed_quote(assignment.as_str()) {
                return Err(syntax_error(assignment, "this quote is never closed"));
            }
            let advice = if assignment.as_str().starts_with(';') {
                "a comment after a host must start with `#`"
            } else {
                "write each variable of a host as key=value, with spaces only inside quotes"
            };
            self.check_assignment(pattern, assignment, advice)?;
        }
        Ok(())
    }

    /// Checks a `name=value` of the host or group `owner`. `advice` is the message to use if there is no `=`.
    fn check_assignment(
        &mut self,
        owner: &'t str,
        assignment: Slice<'t>,
        advice: &'static str,
    ) -> Result<(), TemplateMistake> {
        let Some((name, value)) = assignment.split_once(b'=') else {
            return Err(syntax_error(assignment, advice));
        };
        let name = name.trim();
        let value = words::unquoted(value.trim()).unwrap_or(value.trim());

        // Repeating the same value is fine: a host is often listed with its address in each of its groups.
        let key = VariableKey { section: self.section, owner, name: name.as_str() };
        if let Some(previous) = self.assignments.insert(key, Assignment { name, value })
            && previous.value.as_str() != value.as_str()
        {
            let key = name.as_str().to_owned();
            let kind =
                TemplateMistakeKind::DuplicateKey { key, first: previous.name.span(), has_same_value: false };
            self.mistakes.push(TemplateMistake { span: name.span(), kind });
        }
        Ok(())
    }

    /// Reports each undefined group whose name looks like a typo of a defined one.
    fn check_group_references(&mut self) {
        let undefined =
            self.referenced_groups.iter().filter(|name| !self.defined_groups.contains(name.as_str()));
        for name in undefined.take(MAX_UNDEFINED_GROUPS) {
            let similar =
                self.defined_groups.iter().filter(|defined| spelling::is_host_typo(name.as_str(), defined));
            if let Some(intended) = similar.min() {
                self.mistakes.push(TemplateMistake::misspelt(
                    NameKind::Group,
                    name.span(),
                    name.as_str(),
                    intended,
                ));
            }
        }
    }
}

fn syntax_error(text: Slice<'_>, message: &'static str) -> TemplateMistake {
    TemplateMistake { span: text.span(), kind: TemplateMistakeKind::Ini(message) }
}

fn has_unclosed_quote(word: &str) -> bool {
    let mut open_quote = None;
    for quote in word.matches(['"', '\'']) {
        if open_quote.is_none() {
            open_quote = Some(quote);
        } else if open_quote == Some(quote) {
            open_quote = None;
        }
    }
    open_quote.is_some()
}
