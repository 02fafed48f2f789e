//! The first line with which a template overrides Ansible's Jinja options, such as `#jinja2:lstrip_blocks: True`.

use minijinja::syntax::SyntaxConfig;

use crate::hash::HashMap;
use crate::text::Slice;

const HEADER_PREFIX: &str = "#jinja2:";

/// The comma-separated options after `#jinja2:`. A template without a header has no options.
#[derive(Clone, Copy, Default)]
pub(super) struct JinjaHeader<'t>(&'t str);

impl<'t> JinjaHeader<'t> {
    /// Splits a template into its header and the text below the header.
    pub(super) fn split_off(template: Slice<'t>) -> (JinjaHeader<'t>, Slice<'t>) {
        if let Some((first_line, body)) = template.split_once(b'\n')
            && let Some(options) = first_line.as_str().strip_prefix(HEADER_PREFIX)
        {
            return (JinjaHeader(options), body);
        }
        (JinjaHeader::default(), template)
    }

    /// Returns the name and the unquoted value of each option.
    pub(super) fn options(self) -> impl Iterator<Item = (&'t str, &'t str)> {
        let options = self.0.split(',').filter_map(|option| option.split_once(':'));
        options.map(|(name, value)| (name.trim(), value.trim().trim_matches(['"', '\''])))
    }

    /// Returns `true` if the header sets `line_statement_prefix` or `line_comment_prefix`.
    pub(super) fn sets_line_prefix(self) -> bool {
        self.0.contains("_prefix")
    }

    /// Returns Ansible's default syntax with the header's options applied, or `None` if an option is unsupported or invalid.
    pub(super) fn syntax(self) -> Option<SyntaxConfig> {
        let mut options: HashMap<&str, &str> = self.options().collect();
        let mut take = |name: &str, default: &str| options.remove(name).unwrap_or(default).to_owned();

        let mut syntax = SyntaxConfig::builder();
        syntax.trim_blocks(take("trim_blocks", "True") == "True");
        syntax.lstrip_blocks(take("lstrip_blocks", "False") == "True");
        syntax.variable_delimiters(take("variable_start_string", "{{"), take("variable_end_string", "}}"));
        syntax.block_delimiters(take("block_start_string", "{%"), take("block_end_string", "%}"));
        syntax.comment_delimiters(take("comment_start_string", "{#"), take("comment_end_string", "#}"));

        // Any remaining option is unsupported.
        if !options.is_empty() {
            return None;
        }
        syntax.build().ok()
    }
}

/// Returns `true` if `template` starts with a header that sets a delimiter, such as `#jinja2:variable_start_string:'[%'`.
pub(super) fn has_custom_delimiters(template: &str) -> bool {
    let options = template.strip_prefix(HEADER_PREFIX).and_then(|rest| rest.lines().next());
    options.is_some_and(|options| options.contains("_string"))
}
