//! Lays out Markdown for a terminal, as far as the pages under `rules/` use it. Without colours, headings stand out because the text
//! below them is indented, and code keeps its backticks.

use std::io;

use super::wrap::{width, wrap};
use super::{BOLD, DIM, Options, RESET};

const CODE: &str = "\x1b[36m";
const ITALIC: &str = "\x1b[3m";
/// Columns before everything but headings.
const INDENT: usize = 2;

/// Writes `markdown` for the reader that `options` describe.
pub(super) fn write(markdown: &str, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let mut lines = markdown.lines().peekable();
    let page = Page { options };
    let mut is_first = true;
    let mut was_item = false;
    while let Some(line) = lines.next() {
        let block = Block::of(line);
        if block == Block::Blank {
            was_item = false;
            continue;
        }
        let is_item = matches!(block, Block::Item(_));
        // No gap between the items of a list.
        let goes_on = is_item && was_item;
        if !(is_first || goes_on) {
            writeln!(out)?;
        }
        (is_first, was_item) = (false, is_item);
        match block {
            Block::Blank => {}
            Block::Heading => {
                let (on, off) = page.style(BOLD);
                writeln!(out, "{on}{}{off}", line.trim_start_matches('#').trim())?;
            }
            Block::Fence => {
                if let Some((_, file)) = line.split_once("file=") {
                    let (on, off) = page.style(DIM);
                    writeln!(out, "{:INDENT$}{on}{}:{off}", "", file.trim())?;
                }
                for line in lines.by_ref().take_while(|l| Block::of(l) != Block::Fence) {
                    let text = format!("{:INDENT$}  {line}", "");
                    writeln!(out, "{}", text.trim_end())?;
                }
            }
            Block::Row => {
                let mut rows = vec![page.cells(line)];
                // The second line only separates the head from the rest.
                lines.next();
                while let Some(line) = lines.next_if(|l| Block::of(l) == Block::Row) {
                    rows.push(page.cells(line));
                }
                page.table(&rows, out)?;
            }
            Block::Item(mark) | Block::Text(mark) => {
                let (before, text) = line.split_at(mark);
                let mut text = text.to_owned();
                while let Some(line) = lines.next_if(|l| matches!(Block::of(l), Block::Text(_))) {
                    text.push(' ');
                    text.push_str(line.trim());
                }
                let left = INDENT + mark;
                for (i, line) in wrap(&page.inline(&text), page.room(left)).enumerate() {
                    let before = if i == 0 { before } else { "" };
                    writeln!(out, "{:INDENT$}{before:mark$}{line}", "")?;
                }
            }
        }
    }
    Ok(())
}

/// What a line begins, or goes on with.
#[derive(PartialEq)]
enum Block {
    Heading,
    Fence,
    Row,
    /// With the bytes before its text: `- `, `1. `.
    Item(usize),
    /// With its indentation, which counts only in the first line of a paragraph.
    Text(usize),
    Blank,
}

impl Block {
    fn of(line: &str) -> Block {
        let text = line.trim_start();
        let indent = line.len() - text.len();
        let number = text.bytes().take_while(u8::is_ascii_digit).count();
        match text.get(number..) {
            _ if text.is_empty() => Block::Blank,
            _ if text.starts_with('#') => Block::Heading,
            _ if text.starts_with("```") => Block::Fence,
            _ if text.starts_with('|') => Block::Row,
            _ if text.starts_with("- ") => Block::Item(indent + 2),
            Some(rest) if number > 0 && rest.starts_with(". ") => Block::Item(indent + number + 2),
            _ => Block::Text(indent),
        }
    }
}

struct Page<'o> {
    options: &'o Options,
}

impl Page<'_> {
    fn style(&self, on: &'static str) -> (&'static str, &'static str) {
        if self.options.color { (on, RESET) } else { ("", "") }
    }

    fn room(&self, left: usize) -> usize {
        self.options.width.saturating_sub(left).max(24)
    }

    /// The cells of a row of a table.
    fn cells(&self, line: &str) -> Vec<String> {
        let line = line.trim().trim_matches('|').replace("\\|", "\0");
        line.split('|').map(|cell| self.inline(cell.trim()).replace('\0', "|")).collect()
    }

    /// Columns as wide as their cells, or as there is room for.
    fn table(&self, rows: &[Vec<String>], out: &mut dyn io::Write) -> io::Result<()> {
        let count = rows.iter().map(Vec::len).max().unwrap_or(0);
        let widest = |measure: &dyn Fn(&str) -> usize| -> Vec<usize> {
            let cells = |i: usize| rows.iter().filter_map(move |row| row.get(i));
            let column = |i| cells(i).map(|cell| measure(cell)).max().unwrap_or(0);
            (0..count).map(column).collect()
        };
        let wanted = widest(&width);
        let mut widths = widest(&|cell| cell.split(' ').map(width).max().unwrap_or(0));
        let room = self.room(INDENT + 2 * count.saturating_sub(1));
        while widths.iter().sum::<usize>() < room {
            // What lacks most gets the next column.
            let lacking = widths.iter_mut().zip(&wanted).max_by_key(|(has, wanted)| **wanted - **has);
            match lacking {
                Some((has, wanted)) if *has < *wanted => *has += 1,
                _ => break,
            }
        }
        let line = |cells: &[&str]| {
            let cell = |(text, wide): (&&str, &usize)| format!("{text}{}  ", " ".repeat(wide - width(text)));
            let text: String = cells.iter().zip(&widths).map(cell).collect();
            format!("{:INDENT$}{}", "", text.trim_end())
        };
        let rows: Vec<Vec<Vec<_>>> = rows
            .iter()
            .map(|row| row.iter().zip(&widths).map(|(cell, width)| wrap(cell, *width).collect()).collect())
            .collect();
        // Rows of several lines need a gap between them.
        let has_gaps = rows.iter().skip(1).flatten().any(|cell| cell.len() > 1);
        for (i, row) in rows.iter().enumerate() {
            if has_gaps && i > 1 {
                writeln!(out)?;
            }
            for n in 0..row.iter().map(Vec::len).max().unwrap_or(0) {
                let part: Vec<&str> = row.iter().map(|cell| cell.get(n).map_or("", |line| &**line)).collect();
                writeln!(out, "{}", line(&part))?;
            }
            if i == 0 {
                let rules: Vec<String> = widths.iter().map(|w| "-".repeat(*w)).collect();
                writeln!(out, "{}", line(&rules.iter().map(String::as_str).collect::<Vec<_>>()))?;
            }
        }
        Ok(())
    }

    /// `text` without marks. Each word has its style for itself, so that lines can break between them.
    fn inline(&self, text: &str) -> String {
        let mut out = String::new();
        let mut rest = text;
        while let Some(at) = rest.find(['`', '*', '[']) {
            let (before, marked) = rest.split_at(at);
            out.push_str(before);
            let between = |open: &str, close: &str| {
                let inner = marked.strip_prefix(open)?;
                inner.split_once(close).filter(|(inner, _)| !inner.is_empty() && !inner.starts_with(' '))
            };
            // Double backticks mark lines of a log.
            rest = if let Some((code, rest)) = between("``", "``").or_else(|| between("`", "`")) {
                if self.options.color {
                    self.styled(CODE, code, &mut out);
                } else {
                    out.extend(["`", code, "`"]);
                }
                rest
            } else if let Some((strong, rest)) = between("**", "**") {
                self.styled(BOLD, &self.inline(strong), &mut out);
                rest
            } else if let Some((emphasis, rest)) = between("*", "*") {
                self.styled(ITALIC, emphasis, &mut out);
                rest
            } else if let Some((text, (target, rest))) =
                between("[", "](").and_then(|(text, rest)| Some((text, rest.split_once(')')?)))
            {
                out.push_str(&self.inline(text));
                // Another page of this repository is found by its name.
                if target.contains("://") && target != text {
                    out.extend([" (", target, ")"]);
                }
                rest
            } else {
                let next = marked.chars().next().map_or(0, char::len_utf8);
                out.push_str(marked.get(..next).unwrap_or(""));
                marked.get(next..).unwrap_or("")
            };
        }
        out + rest
    }

    fn styled(&self, style: &'static str, text: &str, out: &mut String) {
        let (on, off) = self.style(style);
        for (i, word) in text.split(' ').enumerate() {
            out.extend([if i == 0 { "" } else { " " }, on, word, off]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(markdown: &str, width: usize, color: bool) -> String {
        let mut out = Vec::new();
        write(markdown, &Options { width, color, ..Options::default() }, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    const PAGE: &str = "\
## What it finds

A **very bad** thing in `a.b`, see
[KL101](KL101-x.md), *not* [Kafka](https://kafka.apache.org) or 2 * 3 * 4.

- one ``x*y*z``
  goes on
- two

1. first
2. second

```properties file=a/b.properties
a=**b**

c=1
```

| where | effect |
|---|---|
| any **node** of the whole cluster | `a\\|b` |
| – | x |
";

    #[test]
    fn a_page_without_marks() {
        let expected = "\
What it finds

  A very bad thing in `a.b`, see KL101, not Kafka
  (https://kafka.apache.org) or 2 * 3 * 4.

  - one `x*y*z` goes on
  - two

  1. first
  2. second

  a/b.properties:
    a=**b**

    c=1

  where                          effect
  -----------------------------  ------
  any node of the whole cluster  `a|b`
  –                              x
";
        assert_eq!(shown(PAGE, 50, false), expected);
    }

    #[test]
    fn tables_fit_the_screen() {
        let page = shown(PAGE, 30, false);
        assert!(page.contains("\n  any node of the       `a|b`\n  whole cluster\n\n  –"), "{page}");
    }

    #[test]
    fn styles_end_with_each_word() {
        let text = shown("**a b** `c d`", 40, true);
        assert_eq!(text, "  \x1b[1ma\x1b[0m \x1b[1mb\x1b[0m \x1b[36mc\x1b[0m \x1b[36md\x1b[0m\n");
    }
}
