//! The ways in which people put files into one text.

use std::collections::BTreeMap;

/// In its texts, `PATH` is `HOST/FILE`, and `N` the number of a line.
pub(super) struct Shape {
    pub(super) name: &'static str,
    above: &'static str,
    margin: &'static str,
    below: &'static str,
}

const fn shape(name: &'static str, above: &'static str, margin: &'static str, below: &'static str) -> Shape {
    Shape { name, above, margin, below }
}

pub(super) static SHAPES: [Shape; 13] = [
    shape("fences", "## HOST\n\nEdit `FILE`:\n\n```text\n", "", "```\n\n"),
    shape("prompts", "[ops@HOST ~]$ cat FILE\n", "", "[ops@HOST ~]$ exit\nlogout\n"),
    shape("ssh", "$ ssh HOST cat /etc/kafka/FILE\n", "", ""),
    shape("banners", "==> PATH <==\n", "", "\n"),
    shape("grep", "$ grep -Hnv '^#' PATH\n", "PATH:N:", ""),
    shape("numbers", "ops@HOST:~$ cat -n FILE\n", "    N\t", ""),
    shape("quoted", "> Auf HOST steht:\n>\n", "> ", "\nUnd weiter?\n\n"),
    shape("indented", "1. Sur HOST :\n\n", "    ", "\n"),
    shape("no-break spaces", "On HOST\n", "\u{a0} ", ""),
    shape("here-documents", "# on HOST\ncat > FILE <<'EOF'\n", "", "EOF\n"),
    shape("prose", "下一台的配置：\n", "", "\n"),
    shape("comments", "# PATH\n", "", ""),
    shape("empty lines", "", "", "\n"),
];

#[derive(Default)]
pub(super) struct Written {
    pub(super) text: String,
    /// For each line of each file, its line in the text and the width of its margin.
    pub(super) places: BTreeMap<(String, usize), (usize, usize)>,
}

impl Shape {
    pub(super) fn write(&self, files: &BTreeMap<String, String>, line_end: &str) -> Written {
        let Written { mut text, mut places } = Written::default();
        for (path, content) in files {
            let (host, file) = path.split_once('/').unwrap_or(("box", path));
            let fill = |text: &str| text.replace("PATH", path).replace("HOST", host).replace("FILE", file);

            text += &fill(self.above);
            for (number, line) in (1..).zip(content.lines()) {
                let margin = fill(self.margin).replace('N', &number.to_string());
                places.insert((path.clone(), number), (text.lines().count() + 1, margin.chars().count()));
                text += &format!("{margin}{line}\n");
            }
            text += &fill(self.below);
        }
        Written { text: text.replace('\n', line_end), places }
    }
}
