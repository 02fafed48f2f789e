//! Collects the commands of a text into one script for each host.

use super::caption::{Caption, FILE, hosts_in};
use super::lines::{PastedLine, dedent};
use super::pattern::LazyPattern;
use super::piece::{PastedPiece, PieceKind};
use super::shape::LineShape;
use kraftlint_reading::hash::{HashMap, HashSet};

static HERE_DOCUMENT: LazyPattern = LazyPattern::new(r#"[^<]<<-?\s*["'\\]?(\w+)"#);
static CLIENT: LazyPattern = LazyPattern::new(r"--(?:bootstrap-\w+|broker-list|zookeeper)\b");
static CONTAINER: LazyPattern = LazyPattern::new(r"(?:docker|podman)\s+(?:container\s+)?(?:run|create)\s");
static NAME: LazyPattern = LazyPattern::new(r"--name[= ]+(\S+)");
static NETWORK: LazyPattern = LazyPattern::new(r"--(?:net|network|link)[= ]+(\S+)");
static ADVERTISED: LazyPattern = LazyPattern::new(r"ADVERTISED_LISTENERS=(\S+)");

pub(super) struct PastedCommand<'t> {
    pub(super) lines: Vec<PastedLine<'t>>,
    /// The number of lines before its here-document.
    head: usize,
    /// It would swallow the next command.
    pub(super) is_cut_off: bool,
}

/// The command that starts with `first`; `None` if it is of no use.
pub(super) fn read<'t>(first: PastedLine<'t>, rest: &[PastedLine<'t>]) -> Option<PastedCommand<'t>> {
    if !matches!(first.shape, LineShape::Command | LineShape::Variable) {
        return None;
    }
    let mut rest = rest.iter().copied().take_while(|line| !line.shape.is_border());
    let (mut lines, mut last, mut quote) = (vec![first], first, open_quote(None, first.text));
    while (last.is_continued() || quote.is_some() || last.shape == LineShape::Ellipsis)
        && !HERE_DOCUMENT.is_match(last.text)
    {
        let Some(next) = rest.next().filter(|next| next.shape != LineShape::Blank || quote.is_none()) else {
            return Some(PastedCommand { head: lines.len(), lines, is_cut_off: true });
        };
        (last, quote) = (next, open_quote(quote, next.text));
        lines.push(next);
    }

    let head = lines.len();
    if let Some(mark) = HERE_DOCUMENT.group(last.text) {
        let mut body = Vec::new();
        for line in rest {
            body.push(line);
            if line.text.trim().trim_end_matches(['"', '\'']) == mark {
                break;
            }
        }
        lines.extend(dedent(&body));
    }
    Some(PastedCommand { lines, head, is_cut_off: false })
}

fn open_quote(mut open: Option<char>, line: &str) -> Option<char> {
    let mut before = ' ';
    for sign in line.chars() {
        match (open, sign) {
            _ if before == '\\' && open != Some('\'') => {}
            (None, '#') if before == ' ' => break,
            (None, '"' | '\'' | '`') => open = Some(sign),
            (Some(quote), _) if quote == sign => open = None,
            _ => {}
        }
        before = sign;
    }
    open
}

impl<'t> PastedCommand<'t> {
    /// The file that its here-document makes. Properties stay in the script, which may fill them in or add to them.
    pub(super) fn written_file(&self) -> Option<(PieceKind, &'t str, &[PastedLine<'t>])> {
        let (head, body) = self.lines.split_at(self.head);
        let file = FILE.group(head.last()?.text)?;
        let kind = [PieceKind::Yaml, PieceKind::Variables, PieceKind::Unit]
            .into_iter()
            .find(|kind| kind.fits(file))?;
        Some((kind, file, body.split_last()?.1))
    }

    fn text(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text, " "]).collect()
    }
}

#[derive(Default)]
pub(super) struct PastedScripts<'t> {
    all: Vec<Script<'t>>,
    /// The script that the next command of each host goes to.
    open: HashMap<Option<String>, usize>,
}

#[derive(Default)]
struct Script<'t> {
    host: Option<String>,
    lines: Vec<PastedLine<'t>>,
    containers: HashSet<String>,
}

impl<'t> PastedScripts<'t> {
    pub(super) fn len(&self) -> usize {
        self.all.len()
    }

    /// Variables may be for a command as well as for a compose file.
    pub(super) fn assign(&mut self, lines: &[PastedLine<'t>], host: Option<String>) {
        let is_plain = |line: &&PastedLine<'_>| {
            line.shape == LineShape::Variable && !line.is_continued() && open_quote(None, line.text).is_none()
        };
        self.append(host, None, &Vec::from_iter(lines.iter().filter(is_plain).copied()));
    }

    /// The host of its prompt is certain. The `named` one may also be a container.
    pub(super) fn add(&mut self, command: &PastedCommand<'t>, prompt: Option<&str>, named: Option<String>) {
        let text = command.text();
        let is_container = CONTAINER.is_match(&text);
        let host = match prompt {
            Some(host) => Some(host.to_owned()),
            None if is_container => machine(&text, named),
            None => named,
        };

        // Only the prose says where a client runs, and that an id is drawn just once.
        let is_client = CLIENT.is_match(&text) && !text.contains("max.") && !text.contains("LISTENERS");
        let draws_id = text.contains("random-uuid") && host.is_none() && !text.contains("format");
        if !is_client && !draws_id {
            self.append(host, NAME.group(&text).filter(|_| is_container), &command.lines);
        }
    }

    /// A second container of the same name is for another host, or a second try.
    fn append(&mut self, host: Option<String>, container: Option<&str>, lines: &[PastedLine<'t>]) {
        let open = self.open.get(&host).and_then(|at| self.all.get(*at));
        if open.is_none_or(|script| container.is_some_and(|name| script.containers.contains(name))) {
            self.open.insert(host.clone(), self.all.len());
            self.all.push(Script { host: host.clone(), ..Script::default() });
        }
        if let Some(script) = self.open.get(&host).and_then(|at| self.all.get_mut(*at)) {
            script.containers.extend(container.map(str::to_owned));
            script.lines.extend(lines);
        }
    }

    pub(super) fn finish(self) -> impl Iterator<Item = PastedPiece<'t>> {
        self.all.into_iter().filter_map(|Script { host, lines, .. }| {
            PastedPiece::new(PieceKind::Script, &lines, Caption { host, ..Caption::default() }, true)
        })
    }
}

/// Containers in a network of Docker share their machine. Others are where they say that they are.
fn machine(command: &str, named: Option<String>) -> Option<String> {
    if NETWORK.group(command).is_some_and(|network| network != "host") {
        return None;
    }
    let advertised = ADVERTISED.group(command).and_then(|listeners| hosts_in(listeners).next());
    advertised.filter(|host| NAME.group(command) != Some(host)).map(str::to_owned).or(named)
}
