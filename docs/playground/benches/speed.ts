// The download, and the time until an answer is painted: `CHROMIUM=PATH npm run bench`, after a build.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { SITE, start } from "../tests/browser";

const RUNS = 11;
const STOPWATCH = `
  let started = 0;
  addEventListener("keydown", (event) => (started = event.timeStamp), true);
  new MutationObserver(([{ target }]) => {
    if (target.ariaBusy === "false") requestAnimationFrame(() => setTimeout(() => console.log(performance.now() - started)));
  }).observe(document, { subtree: true, attributeFilter: ["aria-busy"] });`;

function report(what: string, times: number[]): void {
  const sorted = times.map(Math.round).sort((one, other) => one - other);
  console.log(`${what}: median ${sorted[sorted.length >> 1] ?? 0} ms, at most ${Math.max(...sorted)} ms`);
}

const folder = join(SITE, "playground");
const size = readdirSync(folder).reduce((sum, name) => sum + gzipSync(readFileSync(join(folder, name))).length, 0);
console.log(`download: ${(size / 1e6).toFixed(2)} MB gzipped`);

const first: number[] = [];
const further: number[] = [];
const { browser, address, stop } = await start();
for (let run = 0; run < RUNS; run++) {
  const page = await browser.newPage();
  await page.addInitScript(STOPWATCH);
  const time = async (act: () => Promise<unknown>) => {
    const [message] = await Promise.all([page.waitForEvent("console"), act()]);
    return Number(message.text());
  };

  first.push(await time(() => page.goto(address)));
  await page.getByRole("button", { name: "host3/compose.yml:10:22" }).click();
  for (const key of "31234") further.push(await time(() => page.keyboard.press(key)));
  await page.close();
}
await stop();
report("first answer", first);
report("further answers", further);
