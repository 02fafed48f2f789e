// What each control does.

import { addFiles } from "./add";
import { type Listed, chosen, dropped, read } from "./drop";
import { ask } from "./engine";
import { fromText, textOf } from "./files";
import type { Example, Place } from "./protocol";
import { copy, download } from "./save";
import { check, checked, editor, input, jump, showFix, workspace } from "./session";
import { button, field, menu, part, showDialog, tell } from "./view";
import { EMPTY } from "./workspace";

/** The start of a comment, an item of a list, `key=value` or `KAFKA_KEY: value`. */
const SETTING = /^(#|- |[\w.-]+ ?=|(KAFKA_\w+|[a-z_]+):)/;
/** As in `TimeoutException` or `INCONSISTENT_CLUSTER_ID`. */
const ERROR_NAME = /Exception|Error\b|^(?!KAFKA_)[A-Z]+(_[A-Z]+){2,}$/;
/** Three words that are not a list: a log line, a command or a question. */
const SEVERAL_WORDS = /[^,\s]\s+\S*[^,\s]\s+\S/;
/** An exception, or the level of a log line that reports a problem. */
const LOG_LINE = /Exception|\b(WARN|ERROR|FATAL)\b/;

/** Handles an event before the editor sees it, and tells the user if that fails. */
function on<Type extends keyof HTMLElementEventMap>(
  target: HTMLElement,
  type: Type,
  handle: (event: HTMLElementEventMap[Type]) => unknown,
): void {
  const attempt = async (event: HTMLElementEventMap[Type]) => await handle(event);
  target.addEventListener(type, (event) => void attempt(event).catch(tell), { capture: true });
}

function isIn(event: Event, selector: string): boolean {
  return event.target instanceof Element && event.target.closest(selector) !== null;
}

async function addFromDisk(listed: Listed[]): Promise<void> {
  await addFiles(await read(listed), workspace.ownFiles);
}

async function addPasted(text: string): Promise<void> {
  // A log may be about an example that the user chose from the menu. The page itself opens the first example.
  const mayBeAboutExample = menu("example").selectedIndex > 1 && LOG_LINE.test(text);
  await addFiles([fromText("", text)], mayBeAboutExample ? workspace.now.files : workspace.ownFiles);
}

/**
 * People click into the editor before they paste their own files. Only a value, a setting, or a paste over some lines
 * is meant as an edit.
 */
function replacesExample(pasted: DataTransfer): boolean {
  if (!workspace.now.example) return false;
  if (editor.isAllSelected || pasted.files.length > 0) return true;
  if (editor.hasSelectedLine) return false;

  const text = pasted.getData("text/plain").trim();
  if (/[\r\n]/.test(text)) return true;
  return !SETTING.test(text) && (ERROR_NAME.test(text) || SEVERAL_WORDS.test(text));
}

function showExample({ title, files }: Example): void {
  const sources = files.map(([name, text]) => ({ ...fromText(name, text), isFromExample: true }));
  workspace.replace(sources, sources.length - 1, title);
}

async function start(): Promise<void> {
  const { version, releases, examples } = await ask("choices");
  part("version").textContent = version;
  menu("release").append(...releases.map((name) => new Option(name)));
  menu("example").append(...examples.map(({ title }) => new Option(title)));
  on(menu("example"), "change", () => {
    const example = examples.find(({ title }) => title === menu("example").value);
    if (example) showExample(example);
  });
  // On a slow line, the user may have been quicker.
  if (examples[0] && workspace.ownFiles.length === 0) showExample(examples[0]);
}

on(menu("release"), "change", check);
on(button("again"), "click", check);
on(button("undo"), "click", () => workspace.undo());
on(button("redo"), "click", () => workspace.redo());
on(button("remove"), "click", () => workspace.remove());
on(button("copy"), "click", () => copy(textOf(workspace.file).toString(), "the file"));
on(button("markdown"), "click", async () => copy(await ask("markdown", input()), "the report"));
on(button("fix-all"), "click", () => showFix(""));
on(part("tabs"), "change", ({ target }) => workspace.open(Number((target as HTMLInputElement).value)));
on(field("name"), "change", () => {
  const typed = field("name").value;
  field("name").value = workspace.file.name;
  workspace.rename(typed);
});

on(button("download"), "click", async () => {
  // The check gives pasted files their names.
  if (part("answer").ariaBusy === "true") tell("The download starts once kraftlint has checked the files.");
  await checked();
  download(workspace.now.files);
});

on(button("clear"), "click", () => {
  workspace.replace([]);
  editor.focus();
});

on(button("add"), "click", () => {
  const { files, example } = workspace.now;
  workspace.add([EMPTY], files);
  if (example) tell('This adds to the example. To check only your own files, choose "Start empty".');
  editor.focus();
});

for (const kind of ["files", "folder"]) {
  on(button(`open-${kind}`), "click", () => field(kind).click());
  on(field(kind), "change", async () => {
    const listed = chosen(field(kind).files ?? []);
    field(kind).value = "";
    await addFromDisk(listed);
  });
}

const page = document.documentElement;

on(page, "click", async ({ target }) => {
  if (!(target instanceof HTMLButtonElement)) return;
  const { place, rule, fix, close } = target.dataset;
  if (place) jump(JSON.parse(place) as Place);
  if (rule) showDialog("rule", await ask("rule", rule));
  if (fix) await showFix(fix);
  if (close !== undefined) target.closest("dialog")?.close();
});

on(page, "dragover", (event) => event.preventDefault());
on(page, "drop", async (event) => {
  if (!event.dataTransfer?.types.includes("Files")) return;
  event.preventDefault();
  await addFromDisk(await dropped(event.dataTransfer));
});

on(page, "paste", async (event) => {
  const data = event.clipboardData;
  if (!data || isIn(event, "#name, dialog")) return;
  if (isIn(event, "#editor") && !replacesExample(data)) return;
  event.preventDefault();
  event.stopPropagation();
  const text = data.getData("text/plain");
  if (data.files.length > 0) await addFromDisk(await dropped(data));
  else if (text) await addPasted(text);
});

on(page, "keydown", (event) => {
  const key = event.key.toLowerCase();
  const isShortcut = (event.ctrlKey || event.metaKey) && !event.altKey && (key === "z" || key === "y");
  if (!isShortcut || isIn(event, "#name, dialog")) return;
  event.preventDefault();
  if (key === "y" || event.shiftKey) workspace.redo();
  else workspace.undo();
});

// There is no other copy of what the user has typed.
addEventListener("beforeunload", (event) => {
  if (workspace.hasOwnWork) event.preventDefault();
});

start().catch((error: unknown) => {
  part("summary").textContent = "Reload the page to try again";
  tell(error);
});
