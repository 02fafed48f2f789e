import { defaultKeymap } from "@codemirror/commands";
import { StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { properties } from "@codemirror/legacy-modes/mode/properties";
import { shell } from "@codemirror/legacy-modes/mode/shell";
import { yaml } from "@codemirror/legacy-modes/mode/yaml";
import { lintGutter, lintKeymap, setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState, type Text } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers, placeholder } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import type { Mark, Place, Position } from "./protocol";

const LANGUAGES = [
  { names: /\.ya?ml$/i, language: StreamLanguage.define(yaml) },
  { names: /\.(properties|env|toml|ini|service)$/i, language: StreamLanguage.define(properties) },
  { names: /\.(ba)?sh$/i, language: StreamLanguage.define(shell) },
];

export class Editor {
  private readonly language = new Compartment();
  private readonly extensions = [
    this.language.of([]),
    lineNumbers(),
    lintGutter(),
    highlightSpecialChars(),
    syntaxHighlighting(classHighlighter),
    // Tab is not bound, so that it leaves the editor.
    keymap.of([...defaultKeymap, ...lintKeymap]),
    placeholder("Paste whatever you have: files, a tutorial, a terminal session or a Kafka log. Or drop a folder."),
    EditorView.lineWrapping,
    EditorView.clipboardInputFilter.of(withoutJoiningLines),
    EditorView.contentAttributes.of({ "aria-label": "Text of the file" }),
  ];
  private readonly view: EditorView;

  constructor(parent: Element, onEdit: (text: Text) => void) {
    this.extensions.push(EditorView.updateListener.of((update) => update.docChanged && onEdit(update.state.doc)));
    this.view = new EditorView({ parent, extensions: this.extensions });
  }

  /** For another version of the same file, the cursor goes to the first difference. */
  show(doc: Text, isSameFile: boolean): void {
    if (isSameFile && doc.eq(this.view.state.doc)) return;
    const anchor = isSameFile ? firstDifference(doc.toString(), this.view.state.doc.toString()) : 0;
    this.view.setState(EditorState.create({ doc, extensions: this.extensions, selection: { anchor } }));
    this.view.dispatch({ scrollIntoView: true });
  }

  mark(name: string, marks: Mark[]): void {
    const own = marks.filter(({ place }) => place.file === name);
    const found = own.map(({ place, ...rest }) => ({ ...rest, ...this.range(place) }));
    const language = LANGUAGES.find(({ names }) => names.test(name))?.language ?? [];
    this.view.dispatch(setDiagnostics(this.view.state, found), { effects: this.language.reconfigure(language) });
  }

  select(place: Place): void {
    const { from, to } = this.range(place);
    const effects = EditorView.scrollIntoView(from, { y: "center" });
    this.view.dispatch({ selection: { anchor: from, head: to }, effects });
    this.focus();
  }

  get isAllSelected(): boolean {
    const { state } = this.view;
    const { from, to } = state.selection.main;
    return (state.sliceDoc(0, from) + state.sliceDoc(to)).trim() === "";
  }

  /** True if the selection covers a whole line, apart from its indentation, or a line break. */
  get hasSelectedLine(): boolean {
    const { state } = this.view;
    const { from, to, empty } = state.selection.main;
    const selected = state.sliceDoc(from, to);
    return !empty && (selected.includes("\n") || selected.includes(state.doc.lineAt(from).text.trim()));
  }

  focus(): void {
    this.view.focus();
  }

  private range({ start, end }: Place) {
    return { from: this.offset(start), to: Math.max(this.offset(start), this.offset(end)) };
  }

  private offset([number, column]: Position): number {
    const { doc } = this.view.state;
    const line = doc.line(Math.min(number, doc.lines));
    const before = Array.from(line.text.slice(0, 2 * column)).slice(0, column - 1);
    return line.from + before.join("").length;
  }
}

/** Lines that are pasted at the end of the text start on a new line, unless the last line still lacks its value. */
function withoutJoiningLines(pasted: string, { doc, selection }: EditorState): string {
  const isAfterValue = selection.main.from === doc.length && /[^\s=:]$/.test(doc.line(doc.lines).text);
  return isAfterValue && /^.+[\r\n]+./.test(pasted) ? `\n${pasted}` : pasted;
}

function firstDifference(one: string, other: string): number {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  return at;
}
