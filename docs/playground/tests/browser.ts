import { context } from "esbuild";
import { join } from "node:path";
import { type Page, chromium } from "playwright-core";

export const TOP = join(import.meta.dirname, "../../..");
export const SITE = join(TOP, "target/book/html");

/** Chromium, and a server for the built page. */
export async function start() {
  const server = await context({});
  const { port } = await server.serve({ servedir: SITE, host: "127.0.0.1", port: 0 });
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
  const stop = () => Promise.all([browser.close(), server.dispose()]);
  return { browser, address: `http://127.0.0.1:${port}/playground/`, stop };
}

export async function answer(page: Page): Promise<string> {
  await page.locator("#answer[aria-busy=false]").waitFor({ state: "attached" });
  return (await page.locator("#output").textContent()) ?? "";
}

export async function paste(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press("ControlOrMeta+v");
}

/** As from a file manager, onto the editor. */
export async function drop(page: Page, path: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await session.send("Input.dispatchDragEvent", { type, x: 200, y: 300, data });
  }
}
