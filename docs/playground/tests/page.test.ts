import { unzipSync } from "fflate";
import { deepEqual, doesNotMatch, equal, match, ok, rejects } from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import type { Page } from "playwright-core";
import { TOP, answer, drop, paste, start } from "./browser";

const { browser, address, stop } = await start();
const temporary = mkdtempSync(join(tmpdir(), "kraftlint-"));
after(() => stop().finally(() => rmSync(temporary, { recursive: true })));

let page: Page;

/** Each scenario also shows that nothing is sent or stored. */
function scenario(name: string, steps: () => Promise<void>): void {
  void test(name, async (t) => {
    page = await browser.newPage();
    t.after(() => page.close());
    const requests: string[] = [];
    const errors: Error[] = [];
    page.on("request", (request) => request.url().startsWith("blob:") || requests.push(request.url()));
    page.on("pageerror", (error) => errors.push(error));
    await page.goto(address);
    match(await answer(page), /Found 3 errors.*will not form.*✓ controller listener/s);

    await steps();
    const loaded = requests.map((url) => url.replace(address, "").replace(/.*\.wasm.*/, "engine"));
    deepEqual(loaded.sort(), ["", "engine", "main.js", "style.css"]);
    deepEqual(await page.context().storageState({ indexedDB: true }), { cookies: [], origins: [] });
    deepEqual([page.url(), await page.evaluate("sessionStorage.length"), errors], [address, 0, []]);
  });
}

const host = (number: number) => readFileSync(join(TOP, `examples/three-hosts/host${number}/compose.yml`), "utf8");
const click = (name: string) => page.getByRole("button", { name }).first().click();
const tabs = () => page.locator("#tabs span").allTextContents();
const text = (selector: string) => page.locator(selector).innerText();
const notice = (words: RegExp) => page.locator("#notice").getByText(words).waitFor();
const selected = () => page.evaluate("getSelection().toString()");

async function add(pasted: string): Promise<string> {
  await click("Add a file");
  await paste(page, pasted);
  return answer(page);
}

async function rename(name: string): Promise<void> {
  await page.locator("#name").fill(name);
  await page.keyboard.press("Enter");
}

function folder(name: string, files: Record<string, string | Buffer>): string {
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(dirname(join(temporary, name, file)), { recursive: true });
    writeFileSync(join(temporary, name, file), content);
  }
  return join(temporary, name);
}

async function open(name: string, files: Record<string, string | Buffer>): Promise<string> {
  await drop(page, folder(name, files));
  await page.locator("#tabs").getByText(name).first().waitFor();
  return answer(page);
}

scenario("each example breaks its check", async () => {
  for (const check of ["Node ids", "Voters", "Cluster id", "Controller port", "Message sizes", "Controller listener"]) {
    await page.selectOption("#example", check);
    match(await answer(page), new RegExp(`[✗!] ${check.toLowerCase()}`));
    ok(await page.locator("svg.picture:visible").count());
  }
  await page.selectOption("#release", "3.7.0");
  match(await answer(page), /Kafka 3\.7\.0/);
});

scenario("pasted text needs no name", async () => {
  for (const file of ["ID=2\n", host(3).replace("NODE_ID: 2", "NODE_ID: ${ID}"), host(2), host(1)])
    await paste(page, file);
  match(await answer(page), /names of pasted files are guesses.*both have node id 2/s);
  deepEqual(await tabs(), ["pasted-1/.env", "pasted-1/compose.yml", "pasted-2/compose.yml", "pasted-3/compose.yml"]);

  const endings = {
    "process.roles=controller": ".properties",
    "[kafka]\nhost1": ".txt",
    "version=1\ncluster.id=x": "/meta.properties",
    "ID=1\ndocker run apache/kafka:4.0.0": ".txt",
    "apiVersion: v1\nkind: Pod": ".yaml",
    "java.lang.IllegalArgumentException: no": ".log",
  };
  for (const [pasted, ending] of Object.entries(endings)) {
    await add(pasted);
    equal((await tabs()).at(-1), `pasted-4${ending}`);
    await click("Remove");
  }
});

scenario("a label leads to its file, and the answer follows the typing", async () => {
  await click("host2/compose.yml:5:5");
  deepEqual([await page.inputValue("#name"), await selected()], ["host2/compose.yml", "ports"]);
  await click("host3/compose.yml:10:22");
  deepEqual([await page.inputValue("#name"), await selected()], ["host3/compose.yml", "2"]);
  await page.keyboard.type("3");
  match(await answer(page), /✓ node ids/);
  await page.keyboard.press("ControlOrMeta+z");
  match(await answer(page), /✗ node ids/);
});

scenario("a fix warns first, and can be undone", async () => {
  await page.locator("article", { hasText: "duplicate-node-id" }).getByText("Show the fix").click();
  match(
    await text("#fix[open]"),
    /has data does not start.*- +KAFKA_NODE_ID: 2\n\+ +KAFKA_NODE_ID: 3.*already deployed.*KL975/s,
  );
  match(await answer(page), /Found 3 errors/);
  await click("Apply the fix");
  match(await answer(page), /Found 2 errors.*✓ node ids/s);
  await click("Undo");
  match(await answer(page), /Found 3 errors/);
  await click("Redo");
  match(await text("#editor"), /KAFKA_NODE_ID: 3/);
});

scenario("a log leads to its cause, and a rule's page opens in place", async () => {
  await add("ERROR Unable to register broker 2 because the controller returned error DUPLICATE_BROKER_REGISTRATION");
  await page.locator(".log").getByRole("button", { name: "host3/compose.yml:10:22" }).click();
  equal(await selected(), "2");
  await click("KL101");
  match(await text("#rule[open]"), /What it finds.*install kraftlint/s);
});

scenario("settings count, and files can be renamed and removed", async () => {
  match(await add('ignore = ["KL101"]\n'), /Found 2 errors/);
  await page.keyboard.type("stict = true");
  match(await answer(page), /kraftlint.toml:2: unknown key stict/);
  await rename("host1/compose.yml");
  await notice(/is taken/);
  await rename("notes.txt");
  match(await answer(page), /Found 3 errors.*Not used: 1 filenotes.txt/s);
  await click("Start empty");
  match(await answer(page), /No Kafka configuration found/);
  await click("Undo");
  match(await text("#editor"), /stict/);
});

const server = (id: number, name: string) =>
  `process.roles=broker,controller\nnode.id=${id}\ncontroller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\n` +
  `listeners=PLAINTEXT://${name}:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\nlog.dirs=/data\n`;
const terminal = (ids: number[]) =>
  ids.map((id, at) => `ops@k${at + 1}:~$ cat server.properties\n${server(id, `k${at + 1}`)}`).join("") +
  "ops@k3:~$ tail -1 server.log\n[2025-01-01 00:00:00,000] ERROR DUPLICATE_BROKER_REGISTRATION\n";
const clipboard = () => page.evaluate(() => navigator.clipboard.readText());

async function downloaded(): Promise<[name: string, bytes: Buffer]> {
  const [download] = await Promise.all([page.waitForEvent("download"), click("Download")]);
  return [download.suggestedFilename(), readFileSync(await download.path())];
}

async function expectAnswerInSight(picture: string): Promise<void> {
  await page.screenshot({ path: join(TOP, `target/playground/${picture}.png`) });
  deepEqual(page.viewportSize(), { width: 1280, height: 720 });
  for (const selector of [".verdict", "article.error"]) {
    const box = await page.locator(selector).first().boundingBox();
    ok(box && box.y + box.height <= 720, `${selector} of ${picture}`);
  }
}

scenario("a paste over a whole file replaces the example, and can be undone", async () => {
  await page.locator(".cm-content").press("ControlOrMeta+a");
  await paste(page, server(1, "k1"));
  doesNotMatch(await answer(page), /host2|Found \d+ error/);
  deepEqual(await tabs(), ["pasted-1.properties"]);
  await click("Undo");
  match(await answer(page), /Found 3 errors/);

  await click("host3/compose.yml:10:22");
  await paste(page, "3");
  match(await answer(page), /Found 2 errors/);
});

scenario("after a click into the editor, a file or a log line replaces the example", async () => {
  for (const pasted of [
    server(1, "k1"),
    "[2025-01-01 00:00:00,000] ERROR DUPLICATE_BROKER_REGISTRATION\n",
    "No readable meta.properties files found.",
    "kafka.common.InconsistentClusterIdException",
    "INCONSISTENT_CLUSTER_ID",
  ]) {
    await page.click("#editor");
    await paste(page, pasted);
    doesNotMatch(await answer(page), /host2/, pasted);
    equal((await tabs()).length, 1, pasted);
    await click("Undo");
    match(await answer(page), /Found 3 errors/);
  }
});

scenario("a pasted setting edits the example, and so does any paste after that", async () => {
  for (const pasted of ["  KAFKA_HEAP_OPTS: -Xms1g -Xmx1g\n", "log.level = ERROR", "1@a:9093, 2@b:9093, 3@c:9093"]) {
    await page.selectOption("#example", "Three hosts");
    await page.click("#editor");
    await paste(page, pasted);
    await paste(page, "# one\n# two\n");
    await answer(page);
    ok((await text("#editor")).includes(pasted.trim()), pasted);
    equal((await tabs()).length, 3, pasted);
  }
});

const PHONE = { width: 390, height: 800 };

async function expectVerdictOnPhone(picture: string): Promise<void> {
  await answer(page);
  await page.evaluate("scrollTo(0, 0)");
  await page.screenshot({ path: join(TOP, `target/playground/${picture}.png`) });
  const box = await page.locator(".verdict").first().boundingBox();
  ok(box && box.y + box.height <= PHONE.height, picture);
  equal(await page.evaluate("document.documentElement.scrollWidth"), PHONE.width);
}

scenario("on a phone, the verdict needs no scrolling", async () => {
  await page.setViewportSize(PHONE);
  await expectVerdictOnPhone("phone-example");
  await page.click("#editor");
  await paste(page, terminal([1, 2, 2]));
  await expectVerdictOnPhone("phone-pasted");
});

void test("on a phone, the HTML report does not break the names of checks and keys", async (t) => {
  const program = process.env.KRAFTLINT ?? "kraftlint";
  const report = spawnSync(program, ["examples/three-hosts", "--format=html"], { cwd: TOP, encoding: "utf8" });
  page = await browser.newPage({ viewport: PHONE });
  t.after(() => page.close());
  await page.setContent(report.stdout.replaceAll("<details", "<details open"));

  for (const name of ["controller port", "controller.quorum.voters"]) {
    const cell = page.locator("tr > :first-child", { hasText: name }).first();
    const lines = await cell.evaluate((element) => {
      const range = new Range();
      range.selectNode(element.lastChild ?? element);
      return range.getClientRects().length;
    });
    equal(lines, 1, name);
  }
});

scenario("a terminal session is split, and the answer needs no scrolling", async () => {
  await expectAnswerInSight("example");
  await page.click("#editor");
  await paste(page, terminal([1, 2, 2]));
  match(await answer(page), /3 property files \(lines 2-7, 9-14, 16-21\) and a log.*In your files.*node id 2/s);
  await expectAnswerInSight("pasted");
  await click("pasted-1.txt:17:9");
  equal(await selected(), "2");
});

scenario("the report and the fixed text can be taken away", async () => {
  await paste(page, terminal([1, 2, 2]));
  await answer(page);
  await click("Copy as Markdown");
  await notice(/Copied the report/);
  match(await clipboard(), /^### kraftlint: 1 error.*KL101.*pasted-1.txt:17:9/s);

  await click("Apply all fixes");
  await click("Apply these fixes");
  match(await answer(page), /✓ node ids/);
  await click("Copy the file");
  await notice(/Copied the file/);
  equal(await clipboard(), terminal([1, 2, 3]));
  deepEqual((await downloaded()).map(String), ["pasted-1.txt", terminal([1, 2, 3])]);
});

scenario("all fixes warn first, and several files come as an archive", async () => {
  await click("Apply all fixes");
  match(await text("#fix[open]"), /KL101 may change.*KL240 may change/s);
  await page.screenshot({ path: join(TOP, "target/playground/fixes.png") });
  await click("Apply these fixes");
  match(await answer(page), /✓ node ids.*✓ controller port/s);

  const files = unzipSync((await downloaded())[1]);
  deepEqual(Object.keys(files), await tabs());
  match(new TextDecoder().decode(files["host3/compose.yml"]), /KAFKA_NODE_ID: 3/);
});

scenario("a lone service is checked", async () => {
  await paste(page, host(2).replace(/.*services:/s, ""));
  match(await answer(page), /part of a compose file.*KL240/s);
});

scenario("a dropped folder leaves out Kafka's data, but not meta.properties", async () => {
  const partitions = Array.from({ length: 2001 }, (_, n) => [`data/orders-${n}/partition.metadata`, ""] as const);
  await open("node", {
    ...Object.fromEntries(partitions),
    "data/orders-0/00000000000000000000.log": Buffer.alloc(21e6),
    "data/meta.properties": "version=1\nnode.id=1\ncluster.id=Zk3vR8nQTe2yLw5uHb7JcA\n",
    "server.properties": server(1, "k1"),
  });
  deepEqual(await tabs(), ["node/data/meta.properties", "node/server.properties"]);
});

scenario("a dropped folder leaves out .git and node_modules", async () => {
  const foreign = { ".git/pack": Buffer.alloc(21e6), "a/node_modules/compose.yml": host(1) };
  match(await open("shop", { "a/compose.yml": host(2), "b/compose.yml": host(3), ...foreign }), /✗ node ids/);
  deepEqual(await tabs(), ["shop/a/compose.yml", "shop/b/compose.yml"]);
  await notice(/symbolic links/);
  await page.setInputFiles("#folder", join(temporary, "shop"));
  await click("Keep both");
  await notice(/added-2/);
  equal((await tabs()).length, 4);
});

scenario("a backup counts once it is renamed, and a compose file is no log", async () => {
  await rename("compose.log.yml");
  match(await answer(page), /✗ node ids/);
  await page.selectOption("#example", "Node ids");
  await rename("kafka-3/server.properties.bak");
  match(await answer(page), /rename the file and its folders/);
  await rename("kafka-3/server.properties");
  match(await answer(page), /✗ node ids/);
});

scenario("advice says which options the page lacks", async () => {
  const file = host(1).replace("NODE_ID: 1", "NODE_ID: ${ID}${SITE}");
  equal((await open("unset", { "compose.yml": file })).match(/This page has no --env: add a \.env/g)?.length, 1);
  await click("Start empty");
  await drop(page, join(TOP, "examples/helm-chart"));
  await page.getByText("This page has no --render").waitFor();
});

scenario("markup stays text, and secrets stay in the editor", async () => {
  const markup = `"'><img src=x onerror=alert(1)>`;
  const file = `process.roles=${markup}\nssl.key.password=hunter2\nnode.id=1\n`;
  await open("markup", { [`${markup}/server.properties`]: file, [`${markup}.txt`]: "x" });
  await add(`[2025-01-01 00:00:00,000] ERROR ${markup} INCONSISTENT_CLUSTER_ID`);
  await rename(`${markup}.log`);
  doesNotMatch(await answer(page), /hunter2/);
  await click(`${markup}/server.properties:1:15`);
  equal(await selected(), markup);
  equal(await page.locator("img[src]").count(), 0);
});

for (const encoding of ["utf8", "utf16le"] as const) {
  scenario(`a mark after Chinese text is in its place, in ${encoding}`, async () => {
    const environment = "{NOTE: 节点编号𠮷, KAFKA_PROCESS_ROLES: brokr, KAFKA_NODE_ID: 1}";
    const file = `\ufeff# 集群\r\nservices:\r\n  a:\r\n    image: apache/kafka:4.0.0\r\n    environment: ${environment}\r\n`;
    await open(encoding, { "compose.yml": Buffer.from(file, encoding) });
    ok((await page.locator(".cm-lintRange-error").allTextContents()).includes("brokr"));
  });
}

scenario("too much is refused, and the files stay", async () => {
  await drop(page, folder("many", Object.fromEntries(Array.from({ length: 2001 }, (_, n) => [`${n}.yml`, ""]))));
  await notice(/at most 2,000 files.*"kraftlint"/);
  await drop(page, folder("large", { "a.yml": Buffer.alloc(20e6 + 1) }));
  await notice(/at most 20 MB/);
  equal((await tabs()).length, 3);
});

for (const [body, message] of [
  ["for (;;);", /stopped after 10 seconds/],
  ["throw new Error()", /crashed/],
] as const) {
  scenario(`the files outlive a worker: ${message.source}`, async () => {
    await add("# mine");
    await page.workers()[0]?.evaluate(`void (onmessage = () => { ${body} })`);
    await page.keyboard.type("!");
    doesNotMatch(await answer(page), /Found/);
    await notice(message);
    match(await text("#editor"), /# mine!/);
    await click("Check again");
    match(await answer(page), /Found 3 errors/);
  });
}

scenario("neither the page nor its worker can send anything, even to its own server", async () => {
  const request = `fetch("${address}").then(() => true)`;
  await rejects(page.evaluate(request), /Failed to fetch/);
  await rejects(async () => page.workers()[0]?.evaluate(request), /Failed to fetch/);
});

async function copiedReport(): Promise<string> {
  await click("Copy as Markdown");
  await notice(/Copied the report/);
  return clipboard();
}

scenario("the copied report has the explanation of a log, without its secrets", async () => {
  await paste(page, "[2025-01-01 00:00:00,000] ERROR INCONSISTENT_CLUSTER_ID in ```FETCH``` password=hunter2");
  await answer(page);
  match(await text("#summary"), /Checked only the log/);
  const report = await copiedReport();
  match(report, /^````text\n.*INCONSISTENT_CLUSTER_ID.*causes.*KL\d+.*\n````$/ms);
  doesNotMatch(report, /hunter2|no findings|Checked 0 files/);

  await paste(page, terminal([1, 2, 2]));
  await answer(page);
  match(await copiedReport(), /^### kraftlint: 1 error.*INCONSISTENT_CLUSTER_ID.*DUPLICATE_BROKER_REGISTRATION/s);
});

scenario("a large message is explained as on the command line", async () => {
  const line =
    "org.apache.kafka.common.errors.RecordTooLargeException: The request included a message larger than the max " +
    "message size the server will accept.";
  await page.selectOption("#example", "Message sizes");
  await answer(page);
  const files = Object.entries(unzipSync((await downloaded())[1]));
  const cwd = folder("sizes", Object.fromEntries(files.map(([name, bytes]) => [name, Buffer.from(bytes)])));
  const { stdout } = spawnSync(process.env.KRAFTLINT ?? "kraftlint", ["explain", line], { cwd, encoding: "utf8" });
  match(stdout, /Size limits in your files/);

  await paste(page, line);
  await click("Keep both");
  await answer(page);
  const words = (explanation: string) => explanation.replaceAll("`", "").trim().split(/\s+/);
  deepEqual(words(await text(".log")), words(stdout));
});

async function editExample(): Promise<void> {
  await click("host3/compose.yml:10:22");
  await page.keyboard.type("3");
  await answer(page);
}

const HEALTHY = Object.fromEntries([1, 2, 3].map((id) => [`k${id}/server.properties`, server(id, `k${id}`)]));

scenario("the page asks before a folder replaces an edited example", async () => {
  await editExample();
  await drop(page, folder("healthy", HEALTHY));
  await click("Replace");
  doesNotMatch(await answer(page), /will not form|host2/);
  await click("Undo");
  match(await text("#editor"), /KAFKA_NODE_ID: 3/);
});

scenario("the page asks once whether pasted files replace an edited example", async () => {
  await editExample();
  await page.click("h1");
  await paste(page, server(1, "k1"));
  await page.keyboard.press("Escape");
  equal((await tabs()).length, 3);

  for (const [choice, count] of [
    ["Replace", 2],
    ["Keep both", 5],
  ] as const) {
    await paste(page, server(1, "k1"));
    await click(choice);
    await paste(page, server(2, "k2"));
    await answer(page);
    equal((await tabs()).length, count, choice);
    await click("Undo");
    await click("Undo");
  }
});

scenario("a second pasted file is not joined with the first", async () => {
  await page.click("#editor");
  for (const id of [1, 2]) await paste(page, server(id, `k${id}`).trim());
  doesNotMatch(await answer(page), /Found \d+ error/);
  deepEqual(await tabs(), ["pasted-1.properties", "pasted-2.properties"]);

  await click("Start empty");
  for (const id of [1, 2]) await paste(page, server(id, `k${id}`).trim());
  doesNotMatch(await answer(page), /Found \d+ error/);
  equal(String((await downloaded())[1]), server(1, "k1") + server(2, "k2").trim());
});

scenario("a paste over selected lines of the example only changes those lines", async () => {
  const corrected = "      KAFKA_NODE_ID: 3\n      KAFKA_PROCESS_ROLES: broker,controller\n";
  await click("host3/compose.yml:10:22");
  for (const key of ["Home", "Home", "Shift+ArrowDown", "Shift+ArrowDown"]) await page.keyboard.press(key);
  await paste(page, corrected);
  match(await answer(page), /Found 2 errors/);
  const files = unzipSync((await downloaded())[1]);
  equal(new TextDecoder().decode(files["host3/compose.yml"]), host(3).replace("NODE_ID: 2", "NODE_ID: 3"));
});

const openTab = (name: string) => page.locator("#tabs").getByText(name).click();

scenario("a pasted file keeps its guessed name", async () => {
  const compose = (id: number) => host(id).replace(/NODE_ID: \d/, "NODE_ID: ${ID}");
  for (const file of [...[1, 2, 3].map(compose), "ID=1\n", "ID=2\n", "ID=3\n"]) await paste(page, file);
  match(await answer(page), /✓ node ids.*✓ voters/s);

  for (const [name, file] of Object.entries({ "pasted-1/.env": "ID=1\n", "pasted-2/compose.yml": compose(2) })) {
    const others = (await tabs()).filter((other) => other !== name);
    await openTab(name);
    await click("Remove");
    await answer(page);
    deepEqual(await tabs(), others);
    await paste(page, file);
    match(await answer(page), /are guesses.*✓ node ids.*✓ voters/s);
    deepEqual(await tabs(), [...others, name]);
  }

  await rename("host2/compose.yml");
  match(await answer(page), /✓ node ids.*✓ voters/s);
  ok((await tabs()).includes("host2/.env"));
});

scenario("a guessed name gives way to another kind of text, and to a real name", async () => {
  await paste(page, host(1));
  await answer(page);
  await page.locator(".cm-content").press("ControlOrMeta+a");
  await paste(page, server(1, "k1"));
  await answer(page);
  deepEqual(await tabs(), ["pasted-1.properties"]);

  await add(server(2, "k2"));
  await rename("pasted-1.properties");
  await answer(page);
  deepEqual(await tabs(), ["pasted-2.properties", "pasted-1.properties"]);
});

const box = (selector: string) => page.locator(selector).boundingBox();

for (const viewport of [{ width: 1280, height: 720 }, PHONE]) {
  scenario(`a notice neither moves the controls nor covers the editor, at ${viewport.width} px`, async () => {
    await page.setViewportSize(viewport);
    for (const rule of ["KL101", "KL240"]) {
      await page.locator("article", { hasText: rule }).getByText("Show the fix").first().click();
      await click("Apply the fix");
      await answer(page);
    }
    await notice(/not on your disk/);
    await page.screenshot({ path: join(TOP, `target/playground/notice-${viewport.width}.png`) });
    const [message, editor] = [await box("#notice"), await box("#editor")];
    ok(message && editor && message.y >= 0 && message.y + message.height <= viewport.height);
    ok(message.x >= editor.x + editor.width || message.y >= editor.y + editor.height);

    const controls = async () => [await box("#undo"), await box("#download"), await box("#add")];
    const [undo, download, addFile] = await controls();
    ok(undo && download && addFile && addFile.y >= 0);
    // Playwright's own click may scroll the page, and would follow a button that moves.
    for (const errors of [/Found 2 errors/, /Found 3 errors/]) {
      await page.mouse.click(undo.x + 5, undo.y + 5);
      match(await answer(page), errors);
      deepEqual(await controls(), [undo, download, addFile]);
    }

    for (let count = 0; count < 6; count++) await page.mouse.click(addFile.x + 5, addFile.y + 5);
    equal((await tabs()).length, 9);
    deepEqual(await controls(), [undo, download, addFile]);
  });
}

for (const [outcome, name] of [
  ["continue", "pasted-1.properties"],
  ["abort", "text-1.txt"],
] as const) {
  void test(`a download while the engine is loading has the text, as ${name}`, async (t) => {
    page = await browser.newPage();
    t.after(() => page.close());
    const requested = notice(/download starts once/);
    await page.route(/\.wasm/, (route) => requested.then(() => route[outcome]()));
    await page.goto(address);
    await paste(page, server(1, "k1"));
    deepEqual((await downloaded()).map(String), [name, server(1, "k1")]);
  });
}

scenario("the download has a tab with only comments, and keeps the name .env", async () => {
  await add("# to do\n");
  await click("Add a file");
  const files = unzipSync((await downloaded())[1]);
  deepEqual(Object.keys(files).slice(3), ["text-1.txt"]);
  equal(new TextDecoder().decode(files["text-1.txt"]), "# to do\n");

  await click("Start empty");
  await paste(page, "ID=1\n");
  await rename(".env");
  const [name, bytes] = await downloaded();
  equal(name, "kafka-files.zip");
  deepEqual(Object.keys(unzipSync(bytes)), [".env"]);
});

scenario("a folder that is opened again can replace its old copy", async () => {
  match(await open("again", { ...HEALTHY, "k4/server.properties": server(3, "k4") }), /✗ node ids/);
  await add("# mine\n");
  rmSync(join(temporary, "again/k4"), { recursive: true });
  await page.setInputFiles("#folder", join(temporary, "again"));
  await click("Replace");
  match(await answer(page), /✓ node ids/);
  deepEqual(await tabs(), ["new file", ...Object.keys(HEALTHY).map((name) => `again/${name}`)]);
});
