// The files, with one history for typing, fixes and all other changes.

import type { Text } from "@codemirror/state";
import { type SourceFile, fromText, isTaken, nameOf, validName } from "./files";

interface Snapshot {
  readonly files: readonly SourceFile[];
  /** The index of the file in the editor. */
  readonly open: number;
  /** Its title, while it is unchanged. */
  readonly example?: string;
}

/** Typing without such a pause is undone in one step; in milliseconds. */
const PAUSE = 700;

export const EMPTY = fromText("", "");

/** Without an unchanged example and empty slots. */
function ownFiles({ files, example }: Snapshot): SourceFile[] {
  return example ? [] : files.filter((file) => file !== EMPTY);
}

export class Workspace {
  now: Snapshot = { files: [EMPTY], open: 0 };
  readonly past: Snapshot[] = [];
  readonly future: Snapshot[] = [];
  private typedAt = 0;

  constructor(private readonly onChange: () => void) {}

  get file(): SourceFile {
    return this.now.files[this.now.open] ?? EMPTY;
  }

  get ownFiles(): SourceFile[] {
    return ownFiles(this.now);
  }

  get hasOwnWork(): boolean {
    return [this.now, ...this.past].some((snapshot) => ownFiles(snapshot).length > 0);
  }

  open(index: number): void {
    this.show({ ...this.now, open: index });
  }

  replace(files: readonly SourceFile[], open = 0, example?: string): void {
    if (this.now.files.some((file) => file !== EMPTY) || this.past.length > 0) this.past.push(this.now);
    this.future.length = 0;
    this.show({ files: files.length > 0 ? files : [EMPTY], open, example });
  }

  type(edited: Text): void {
    const { open } = this.now;
    const files = this.now.files.with(open, { ...this.file, edited });
    if (Date.now() - this.typedAt < PAUSE) this.show({ files, open });
    else this.replace(files, open);
    this.typedAt = Date.now();
  }

  /** The files of several hosts often have one name. They then get a new folder, which is returned. */
  add(added: SourceFile[], present: readonly SourceFile[]): string {
    const tops = new Set(added.flatMap(({ name }) => (name ? name.split("/", 1) : [])));
    let folder = "";
    for (let n = 2; [...tops].some((top) => isTaken(folder + top, present)); n++) folder = `added-${n}/`;

    const placed = folder ? added.map((file) => ({ ...file, name: folder + file.name })) : added;
    this.replace([...present, ...placed], present.length);
    return folder;
  }

  rename(typed: string): void {
    const { files, open } = this.now;
    const renamed = { ...this.file, name: validName(typed, files.toSpliced(open, 1)) };
    // The names in the file's old folder are guessed again, so that a pasted `.env` follows its compose file.
    const folder = /.*\//.exec(nameOf(this.file))?.[0];
    const released = files.map((file) => (folder && file.guess?.startsWith(folder) ? { ...file, guess: "" } : file));
    this.replace(released.with(open, renamed), open);
  }

  remove(): void {
    const { files, open } = this.now;
    this.replace(files.toSpliced(open, 1), Math.max(0, open - 1));
  }

  undo(): void {
    this.travel(this.past, this.future);
  }

  redo(): void {
    this.travel(this.future, this.past);
  }

  private travel(from: Snapshot[], to: Snapshot[]): void {
    const snapshot = from.pop();
    if (!snapshot) return;
    to.push(this.now);
    this.show(snapshot);
  }

  private show(snapshot: Snapshot): void {
    this.now = snapshot;
    this.typedAt = 0;
    this.onChange();
  }
}
