// Starts the installed program as a language server. Everything else is the server's.
import vscode = require("vscode");
import { LanguageClient } from "vscode-languageclient/node";

/** What may configure Kafka. The server finds out what each file really is. */
const FILES = [
  ...["yaml", "helm", "dockercompose", "properties", "java-properties", "dotenv", "shellscript"].map((language) => ({
    scheme: "file",
    language,
  })),
  ...[
    "**/*.{properties,env,service,container,conf,cfg,json,j2,tpl,tmpl,tftpl,mk,dockerfile}",
    "**/{.env,Dockerfile,Containerfile,user-data,user_data}*",
    "**/{Makefile,makefile,GNUmakefile,kraftlint.toml,.kraftlint.toml}",
    "**/{*.yml,*.ini,*.template,*hosts}",
    "**/{inventory,inventories,group_vars,host_vars}/**",
    "**/*.{py,js,mjs,cjs,ts,go,java,kt,cs,rb,php,rs}",
  ].map((pattern) => ({ scheme: "file", pattern })),
];

let client: LanguageClient | undefined;

export async function activate(context: vscode.ExtensionContext): Promise<void> {
  context.subscriptions.push(
    vscode.commands.registerCommand("kraftlint.restart", restart),
    vscode.workspace.onDidChangeConfiguration(async (change) => {
      if (change.affectsConfiguration("kraftlint")) {
        await restart();
      }
    }),
  );
  await start();
}

export async function deactivate(): Promise<void> {
  const old = client;
  client = undefined;
  // A client that never started has nothing to stop.
  await old?.stop().catch(() => undefined);
}

async function restart(): Promise<void> {
  await deactivate();
  await start();
}

async function start(): Promise<void> {
  const command = vscode.workspace.getConfiguration("kraftlint").get<string>("path") || "kraftlint";
  const render = vscode.workspace.getConfiguration("kraftlint").get<boolean>("render") === true;
  const args = ["lsp", "--stdio", ...(render ? ["--render"] : [])];
  client = new LanguageClient("kraftlint", { command, args }, { documentSelector: FILES });
  try {
    await client.start();
  } catch (error) {
    const settings = "Open Settings";
    const text = `kraftlint: \`${command}\` cannot be started (${String(error)}). Install it, or set kraftlint.path.`;
    if ((await vscode.window.showErrorMessage(text, settings)) === settings) {
      await vscode.commands.executeCommand("workbench.action.openSettings", "kraftlint.path");
    }
  }
}
