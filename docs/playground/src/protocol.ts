// What the page and the worker say to each other. The answers are written in `src/playground` of the program.

export interface Input {
  files: { name: string; bytes: Uint8Array; guess: string | undefined }[];
  release: string | undefined;
}

/** Both count from 1, and the column counts code points. */
export type Position = [line: number, column: number];

export interface Place {
  file: string;
  start: Position;
  end: Position;
}

export interface Mark {
  place: Place;
  /** `hint` is for the other places of a finding. */
  severity: "error" | "warning" | "info" | "hint";
  message: string;
  source: string;
}

export interface Answer {
  summary: string;
  html: string;
  marks: Mark[];
  /** Of all files, also of those that were pasted without one. */
  names: string[];
  hasFixes: boolean;
}

export interface Fix {
  html: string;
  changes: { index: number; bytes: number[] }[];
}

export interface Example {
  title: string;
  files: [name: string, text: string][];
}

export interface Choices {
  version: string;
  releases: string[];
  examples: Example[];
}

export interface Questions {
  choices: () => Choices;
  check: (input: Input) => Answer;
  markdown: (input: Input) => string;
  /** Without fingerprints, all fixes. */
  fix: (input: Input, fingerprints: string) => Fix;
  rule: (code: string) => string;
}

export interface Request {
  module: WebAssembly.Module;
  question: keyof Questions;
  args: unknown[];
}
