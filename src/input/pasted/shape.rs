//! What a line looks like. No word of the prose counts, so it may be in any language.

use super::pattern::LazyPattern;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LineShape {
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
pub(super) static PROMPT: LazyPattern = LazyPattern::new(
    r"(?x) ^\s* (?:\([\w.-]+\)\s)? (?:
        \[ [\w.-]+ @ ([\w.-]+) [\s:] [^\]]* \] \s? [$\#%]
      | (?:[A-Za-z][\w.-]*|I\shave\sno\sname!) @ ([\w.-]+) (?: :\s?[~/][^\s$\#]* | \s\S+ )? \s? [$\#%>]
      | (?:PS\s)? [A-Z]:\\ [^>]* >
      | (?: (?:[\w.-]+:)? [~/][\w./-]* \s? | (?:ba)?sh-[\d.]+ ) [$\#] (?:\s|$)
      | [$%❯➜] (?:\s|$)
    ) \s*",
);

static LOG: LazyPattern = LazyPattern::new(
    r"(?x) ^[^=]{0,80} \d\d:\d\d:\d\d .* \b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b
      | ^ (?:[\w.-]+\s+\|\s+)? (?: \[?(?:INFO|WARN|ERROR|FATAL)\]?\s | ===>\s | Caused\sby:\s | Exception\sin\sthread
                               | [\w.]+\.\w*(?:Exception|Error)(?::|$) | at\s[\w.$/<>]+\( )",
);

static SETTING: LazyPattern = LazyPattern::new(
    r"(?x) ^ (?: [A-Za-z][\w>-]* (?:\.[\w-]+)+ | listeners | clusters | version | acks | retries | port ) \s* =",
);

static COMMAND: LazyPattern = LazyPattern::new(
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

static SHAPES: [(LineShape, &LazyPattern); 12] = {
    static FENCE: LazyPattern =
        LazyPattern::new(r"^(?:```+[^`]*|~~~+\w*|\{(?:code|noformat)[^}]*\}|\[/?code\]|</?pre>)$");
    static BANNER: LazyPattern = LazyPattern::new(r"^(?:==> .* <==|:{8,}|\S+ \| \w+ \| rc=0 >>)$");
    static ELLIPSIS: LazyPattern =
        LazyPattern::new(r"^(?:#+|//|-)?\s*(?:[\[(<]?(?:\.\.\.|\. \. \.|…|⋮|。。。)|[\[<]snip)");
    static SHEBANG: LazyPattern = LazyPattern::new(r"^#! ?/.*sh\b");
    static COMMENT: LazyPattern = LazyPattern::new("^#");
    static VARIABLE: LazyPattern = LazyPattern::new(r"^[A-Za-z_][\w-]*=");
    static SECTION: LazyPattern = LazyPattern::new(r"^\[(?:Unit|Service|Install)\]$");
    static YAML: LazyPattern =
        LazyPattern::new(r#"^(?:["']?[\w<][\w.<-]*["']?:(?:\s|$)|-\s+["']?[\w.-]+[:=]|---$)"#);
    [
        (LineShape::Setting, &SETTING),
        (LineShape::Ellipsis, &ELLIPSIS),
        (LineShape::Shebang, &SHEBANG),
        (LineShape::Comment, &COMMENT),
        (LineShape::Fence, &FENCE),
        (LineShape::Banner, &BANNER),
        (LineShape::Prompt, &PROMPT),
        (LineShape::Log, &LOG),
        (LineShape::Command, &COMMAND),
        (LineShape::Variable, &VARIABLE),
        (LineShape::Section, &SECTION),
        (LineShape::Yaml, &YAML),
    ]
};

impl LineShape {
    pub(super) fn of_line(line: &str) -> LineShape {
        let line = line.trim();
        if line.is_empty() {
            return LineShape::Blank;
        }
        SHAPES
            .iter()
            .find(|(_, pattern)| pattern.is_match(line))
            .map_or(LineShape::Prose, |(shape, _)| *shape)
    }

    /// No file goes on past such a line.
    pub(super) fn is_border(self) -> bool {
        matches!(self, LineShape::Fence | LineShape::Banner | LineShape::Prompt | LineShape::Diff)
    }

    /// Any file may have such a line.
    pub(super) fn is_filler(self) -> bool {
        matches!(self, LineShape::Blank | LineShape::Comment | LineShape::Ellipsis)
    }

    pub(super) fn has_key(self) -> bool {
        matches!(self, LineShape::Setting | LineShape::Variable | LineShape::Yaml)
    }
}
