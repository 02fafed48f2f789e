// The engine gives the same JSON as the program. KRAFTLINT_SEED chooses other cases, and KRAFTLINT_CASES more of them.

import { deepEqual, equal, ok } from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { test } from "node:test";
import { Folder, initSync } from "../generated/kraftlint.js";
import { TOP } from "./browser";

const { KRAFTLINT = "kraftlint", KRAFTLINT_SEED = "1", KRAFTLINT_CASES = "300" } = process.env;
initSync({ module: readFileSync(new URL("../generated/kraftlint_bg.wasm", import.meta.url)) });

/** The program's answer depends on files of this machine, which a page cannot see. */
const ABOUT_THE_MACHINE = /broken\/env-file-(above-root|of-proc)\//;

function filesBelow(folder: string): string[] {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
}

/** The program gets a copy that is like the page's files: outside of git, without links, and all executable. */
function compare(source: string): void {
  const temporary = mkdtempSync(join(tmpdir(), "kraftlint-"));
  const cwd = join(temporary, "playground");
  const folder = new Folder();
  for (const file of filesBelow(source)) {
    const [name, bytes] = [join("cluster", relative(source, file)), readFileSync(file)];
    folder.add(name, bytes);
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), bytes, { mode: 0o755 });
  }
  const program = spawnSync(KRAFTLINT, ["--format=json", "cluster"], { cwd, encoding: "utf8", maxBuffer: 1e9 });
  rmSync(temporary, { recursive: true });

  // The program adds its PATH to the commands that a help names. The page has no command line.
  const expected = program.stdout.replaceAll("`kraftlint changes cluster`", "`kraftlint changes`");
  const json = folder.json();
  if (json === undefined) equal(program.status, 2, source);
  else deepEqual([source, JSON.parse(json)], [source, JSON.parse(expected)]);
}

void test("the examples", () => {
  const examples = readdirSync(join(TOP, "examples"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  ok(examples.length > 0);
  for (const { parentPath, name } of examples) compare(join(parentPath, name));
});

void test(`${KRAFTLINT_CASES} cases, and all that have settings`, () => {
  const files = filesBelow(join(TOP, "testcases")).filter((file) => !ABOUT_THE_MACHINE.test(file));
  const having = (name: string) => files.filter((file) => file.endsWith(`/${name}`)).map(dirname);
  const rank = (folder: string) =>
    createHash("sha1")
      .update(KRAFTLINT_SEED + relative(TOP, folder))
      .digest("hex");
  const cases = having("case.toml").sort((one, other) => (rank(one) < rank(other) ? -1 : 1));
  ok(cases.length >= 300);
  [...cases.slice(0, Number(KRAFTLINT_CASES)), ...having("kraftlint.toml")].forEach(compare);
});
