import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../scripts/docs/repository.ts';
import { Inbox } from '../../scripts/inbox/inbox.ts';
import { formatTime, messageText } from '../../scripts/inbox/message-text.ts';
import { eventually } from '../support/eventually.ts';
import { freePort } from '../support/ports.ts';

/** The shell exits at the first failed command or at the end of its input, and then stops its background jobs. */
const SHELL_SETUP = `exec 2>&1; set -eo pipefail; trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT\n`;
/** Printed after each block of commands. */
const PROMPT = '<prompt>';
const TIMEOUT_MS = 60_000;

/** The manual's local environment: a shell in a temporary directory, and the inbox. Free ports replace the default ones. */
export class GuideTerminal {
  readonly inbox: Inbox;
  readonly #serverPort: number;
  readonly #directory = mkdtempSync(join(tmpdir(), 'tocsin-guide-'));
  readonly #shell: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown>;
  #output = '';
  #messagesRead = 0;

  private constructor(inbox: Inbox, serverPort: number) {
    this.inbox = inbox;
    this.#serverPort = serverPort;
    this.#shell = spawn('bash', ['--norc'], {
      cwd: this.#directory,
      env: {
        PATH: `${join(ROOT, 'dist')}:${process.env['PATH']}`,
        TMPDIR: this.#directory,
        TOCSIN_URL: `http://127.0.0.1:${serverPort}`,
        TZ: 'UTC',
      },
    });
    this.#closed = once(this.#shell, 'close');
    this.#shell.stdout.setEncoding('utf8').on('data', (text: string) => (this.#output += text));
    this.#shell.stdin.write(SHELL_SETUP);
  }

  static async open(): Promise<GuideTerminal> {
    return new GuideTerminal(await Inbox.start({ httpPort: 0, smtpPort: 0 }), await freePort());
  }

  save(name: string, text: string): void {
    writeFileSync(join(this.#directory, name), this.#localize(text));
  }

  /** Runs the commands and waits for `messageCount` notifications. Returns their output, followed by that of the inbox. */
  async run(commands: string, messageCount: number): Promise<string> {
    this.#shell.stdin.write(`{\n${this.#localize(commands)}\n} </dev/null; printf '${PROMPT}'\n`);
    const isDone = (): boolean => {
      if (this.#shell.exitCode !== null) throw new Error(`${commands}failed:\n${this.#output}`);
      return (
        this.#output.includes(PROMPT) &&
        this.inbox.messages.length >= this.#messagesRead + messageCount
      );
    };
    await eventually(isDone, `${messageCount} notifications after ${commands}`, TIMEOUT_MS);
    return this.read();
  }

  /** The output since the last read. */
  read(): string {
    const messages = this.inbox.messages.slice(this.#messagesRead);
    const lines = messages.map(
      (each) => `${formatTime(each.receivedAtMs)}  ${messageText(each)}\n`,
    );
    const output = this.#output.replace(PROMPT, '');
    this.#messagesRead += messages.length;
    this.#output = '';
    return output + lines.join('');
  }

  /** Replaces the manual's addresses with those of this environment. */
  #localize(text: string): string {
    return text
      .replaceAll('127.0.0.1:1025', this.inbox.smtpAddress)
      .replaceAll('http://127.0.0.1:9099', this.inbox.url)
      .replaceAll('127.0.0.1:9093', `127.0.0.1:${this.#serverPort}`);
  }

  async close(): Promise<void> {
    this.#shell.stdin.end();
    await this.#closed;
    await this.inbox.close();
    rmSync(this.#directory, { recursive: true });
  }
}
