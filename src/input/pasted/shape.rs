//! What a line looks like. No word of the prose counts, so it may be in any language.

use super::pattern::Pattern;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    Blank,
    Fence,
    /// `==> server.properties <==`
    Banner,
    Ellipsis,
    Shebang,
    Comment,
    Prompt,
    Log,
    /// `node.id=1`
    Setting,
    /// `NODE_ID=1`
    Variable,
    /// Only one that may set up a node.
    Command,
    /// `[Service]`
    Section,
    Yaml,
    /// Any line of one. Only its neighbours show that.
    Diff,
    Prose,
}

/// Its group is the host.
pub(super) static PROMPT: Pattern = Pattern::new(
    r"(?x) ^\s* (?:\([\w.-]+\)\s)? (?:
        \[ [\w.-]+ @ ([\w.-]+) [\s:] [^\]]* \] \s? [$\#%]
      | (?:[A-Za-z][\w.-]*|I\shave\sno\sname!) @ ([\w.-]+) (?: :\s?[~/][^\s$\#]* | \s\S+ )? \s? [$\#%>]
      | (?:PS\s)? [A-Z]:\\ [^>]* >
      | (?: (?:[\w.-]+:)? [~/][\w./-]* \s? | (?:ba)?sh-[\d.]+ ) [$\#] (?:\s|$)
      | [$%❯➜] (?:\s|$)
    ) \s*",
);

static LOG: Pattern = Pattern::new(
    r"(?x) ^[^=]{0,80} \d\d:\d\d:\d\d .* \b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b
      | ^ (?:[\w.-]+\s+\|\s+)? (?: \[?(?:INFO|WARN|ERROR|FATAL)\]?\s | ===>\s | Caused\sby:\s | Exception\sin\sthread
                               | [\w.]+\.\w*(?:Exception|Error)(?::|$) | at\s[\w.$/<>]+\( )",
);

static SETTING: Pattern = Pattern::new(
    r"(?x) ^ (?: [A-Za-z][\w>-]* (?:\.[\w-]+)+ | listeners | clusters | version | acks | retries | port ) \s* =",
);

static COMMAND: Pattern = Pattern::new(
    r#"(?x) ^ (?: (?:sudo|nohup|exec|ssh|su|bash|sh|cd|docker\sexec|\w+=\S*) \s (?:.*[\s"'])? )? (?:
        (?:docker|podman) \s+ (?:container\s+)? (?:run|create|network) \s+ [-\\\w]
      | (?:\S*[/\\])? kafka-(?:storage|server-start|topics|configs|[a-z-]*producer[a-z-]*)
        (?:\.sh|\.bat)? "? \s+ (?:[-\\]|format|\S*\.properties)
      | helm \s+ (?:install|upgrade) \s .* kafka
      | (?:cat|tee) \b .* <<
      | (?:sed|firewall-cmd|iptables) \s+ - | ufw\s | (?:cp|mkdir|chown|chmod) \s .* [/.]\w
      | (?:echo|printf) \s .* (?:>|\btee\b)
      | export \s+ \w+= | \w+= "? (?:\$\(|`)
      | (?:for|while|if|elif) \s .* ;\s*(?:do|then)\b | for\s\w+\sin\s | (?:do|done|then|else|fi) $
    )"#,
);

static SHAPES: [(Shape, &Pattern); 12] = {
    static FENCE: Pattern =
        Pattern::new(r"^(?:```+[^`]*|~~~+\w*|\{(?:code|noformat)[^}]*\}|\[/?code\]|</?pre>)$");
    static BANNER: Pattern = Pattern::new(r"^(?:==> .* <==|:{8,}|\S+ \| \w+ \| rc=0 >>)$");
    static ELLIPSIS: Pattern =
        Pattern::new(r"^(?:#+|//|-)?\s*(?:[\[(<]?(?:\.\.\.|\. \. \.|…|⋮|。。。)|[\[<]snip)");
    static SHEBANG: Pattern = Pattern::new(r"^#! ?/.*sh\b");
    static COMMENT: Pattern = Pattern::new("^#");
    static VARIABLE: Pattern = Pattern::new(r"^[A-Za-z_][\w-]*=");
    static SECTION: Pattern = Pattern::new(r"^\[(?:Unit|Service|Install)\]$");
    static YAML: Pattern = Pattern::new(r#"^(?:["']?[\w<][\w.<-]*["']?:(?:\s|$)|-\s+["']?[\w.-]+[:=]|---$)"#);
    [
        (Shape::Setting, &SETTING),
        (Shape::Ellipsis, &ELLIPSIS),
        (Shape::Shebang, &SHEBANG),
        (Shape::Comment, &COMMENT),
        (Shape::Fence, &FENCE),
        (Shape::Banner, &BANNER),
        (Shape::Prompt, &PROMPT),
        (Shape::Log, &LOG),
        (Shape::Command, &COMMAND),
        (Shape::Variable, &VARIABLE),
        (Shape::Section, &SECTION),
        (Shape::Yaml, &YAML),
    ]
};

impl Shape {
    pub(super) fn of_line(line: &str) -> Shape {
        let line = line.trim();
        if line.is_empty() {
            return Shape::Blank;
        }
        SHAPES.iter().find(|(_, pattern)| pattern.is_match(line)).map_or(Shape::Prose, |(shape, _)| *shape)
    }

    /// No file goes on past such a line.
    pub(super) fn is_border(self) -> bool {
        matches!(self, Shape::Fence | Shape::Banner | Shape::Prompt | Shape::Diff)
    }

    /// Any file may have such a line.
    pub(super) fn is_filler(self) -> bool {
        matches!(self, Shape::Blank | Shape::Comment | Shape::Ellipsis)
    }

    pub(super) fn has_key(self) -> bool {
        matches!(self, Shape::Setting | Shape::Variable | Shape::Yaml)
    }
}
