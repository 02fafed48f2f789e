// Keeps the editor and the answer in step with the files.

import { Editor } from "./editor";
import { ask } from "./engine";
import { type SourceFile, bytesOf, nameOf, requireWithinLimits, sizeOf, textOf } from "./files";
import type { Answer, Input, Place } from "./protocol";
import { button, dialog, field, menu, part, showAnswer, showDialog, showTabs, tell } from "./view";
import { Workspace } from "./workspace";

const NO_ANSWER: Answer = { summary: "Not checked", html: "", marks: [], names: [], hasFixes: false };

export const workspace = new Workspace(update);
export const editor = new Editor(part("editor"), (text) => workspace.type(text));

let shown = workspace.now;
let answer = NO_ANSWER;
let answered: readonly SourceFile[] = [];
let latest = 0;
let checks = Promise.resolve();

function update(): void {
  const { files, open, example } = workspace.now;
  editor.show(textOf(workspace.file), open === shown.open && workspace.file.name === shown.files[open]?.name);
  field("name").value = workspace.file.name;
  menu("example").value = example ?? "";
  button("undo").ariaDisabled = String(workspace.past.length === 0);
  button("redo").ariaDisabled = String(workspace.future.length === 0);
  showMarks();

  if (files !== shown.files) check();
  shown = workspace.now;
}

function showMarks(): void {
  const { files, open } = workspace.now;
  const names = files.map(nameOf);
  showTabs(names, open, answer.marks);
  if (files === answered) editor.mark(names[open] ?? "", answer.marks);
}

export function input(): Input {
  const { files } = workspace.now;
  requireWithinLimits(files.length, sizeOf(files));
  return {
    files: files.map((file) => ({ name: file.name, bytes: bytesOf(file), guess: file.guess })),
    release: menu("release").value || undefined,
  };
}

/** Of the changes that come during a check, only the last one is checked. */
export function check(): void {
  const turn = ++latest;
  tell("");
  part("answer").ariaBusy = "true";
  checks = checks.then(async () => {
    if (turn === latest) await checkNow(turn);
  });
}

async function checkNow(turn: number): Promise<void> {
  let result = NO_ANSWER;
  try {
    result = await ask("check", input());
  } catch (error) {
    tell(error);
  }
  if (turn !== latest) return;

  if (String(result.names) !== String(answer.names)) part("output").scrollTop = 0;
  [answer, answered] = [result, workspace.now.files];
  for (const [index, file] of answered.entries()) file.guess = answer.names[index] ?? file.guess;
  showAnswer(answer.summary, answer.html);
  showMarks();
  button("fix-all").hidden = !answer.hasFixes;
  button("again").hidden = answer !== NO_ANSWER;
  part("answer").ariaBusy = "false";
}

/** Waits until the last change is checked, including changes that come in the meantime. */
export async function checked(): Promise<void> {
  const turn = latest;
  await checks;
  if (turn !== latest) await checked();
}

/** Waits for the answer, and does nothing if the user has moved on by then. */
export async function openFirstFinding(): Promise<void> {
  const { now } = workspace;
  await checked();
  const mark = answer.marks.find(({ severity }) => severity === "error") ?? answer.marks[0];
  const index = mark ? answer.names.indexOf(mark.place.file) : -1;
  if (now === workspace.now && index > now.open) workspace.open(index);
}

export function jump(place: Place): void {
  const index = answer.names.indexOf(place.file);
  // During a check, files may have come or gone.
  if (index < 0 || workspace.now.files[index]?.name !== answered[index]?.name) return;
  workspace.open(index);
  editor.select(place);
}

export async function showFix(fingerprints: string): Promise<void> {
  const { files } = workspace.now;
  const { html, changes } = await ask("fix", input(), fingerprints);
  const fixed = files.map((file, index) => {
    const change = changes.find((one) => one.index === index);
    return change ? { ...file, original: Uint8Array.from(change.bytes), edited: undefined } : file;
  });

  button("apply").textContent = fingerprints ? "Apply the fix" : "Apply these fixes";
  button("apply").hidden = changes.length === 0;
  button("apply").onclick = () => {
    dialog("fix").close();
    if (files !== workspace.now.files) {
      tell("The files have changed since, so the fix was not applied.");
      return;
    }
    workspace.open(changes[0]?.index ?? 0);
    workspace.replace(fixed, workspace.now.open);
    tell("The files are changed here, but not on your disk. Copy or download them, or go back with Undo.");
    editor.focus();
  };
  showDialog("fix", html);
}
