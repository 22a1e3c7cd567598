import { existsSync, globSync } from 'node:fs';
import { eventually } from '../support/eventually.ts';
import { assertIsolated } from '../support/namespaces.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram, untilReady } from '../support/process.ts';
import { findOnPath } from '../support/servers.ts';

export type Engine = 'firefox' | 'webkit';

/** Generous, because a browser starts slowly on a busy machine. */
const TIMEOUT_MS = 60_000;
/** How long a command waits for the page that it opens. Later commands wait for their elements. */
const PAGE_LOAD_MS = 15_000;
/** The key of an element reference in the W3C WebDriver protocol. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
/** Errors that go away once the page has finished rendering. */
const TRANSIENT =
  /^(no such element|stale element reference|element (not interactable|click intercepted))/;

const DRIVERS = { firefox: 'geckodriver', webkit: 'WebKitWebDriver' } as const;

/** The browser's binary, or undefined if it or its driver is not installed. `TOCSIN_FIREFOX` selects another Firefox. */
export function browserPath(engine: Engine): string | undefined {
  if (findOnPath([DRIVERS[engine]]) === undefined) return undefined;
  if (engine === 'webkit')
    return globSync('/usr/lib/*/webkit2gtk-4.[01]/MiniBrowser').sort().at(-1);
  const path = process.env['TOCSIN_FIREFOX'] ?? '/usr/lib/firefox-esr/firefox-esr';
  return existsSync(path) ? path : undefined;
}

function capabilitiesOf(engine: Engine): object {
  const binary = browserPath(engine);
  return engine === 'webkit'
    ? { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } }
    : {
        'moz:firefoxOptions': {
          binary,
          args: ['-headless'],
          prefs: { 'fission.autostart': false },
        },
      };
}

/** Starts a virtual X server that listens only on an abstract socket, which belongs to the network namespace. */
async function startDisplay(): Promise<string> {
  const args = ['-displayfd', '1', '-nolisten', 'unix', '-screen', '0', '1400x1000x24'];
  const xvfb = new ChildProgram({ name: 'Xvfb', command: 'Xvfb', args });
  const display = (): string | undefined => /^\d+$/m.exec(xvfb.output)?.[0];
  await eventually(() => display() !== undefined || !xvfb.running, 'Xvfb is ready', TIMEOUT_MS);
  if (!xvfb.running) throw new Error(`Xvfb exited\n${xvfb.output}`);
  return `:${display()}`;
}

async function send(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body && { body: JSON.stringify(body) }),
  });
  const { value } = (await response.json()) as { readonly value: unknown };
  if (response.ok) return value;
  const { error, message } = value as { readonly error: string; readonly message: string };
  throw new Error(`${error}: ${message}`);
}

/** WebKitWebDriver can keep waiting for a page that has loaded. */
function ignoreLoadTimeout(error: unknown): void {
  if (!(error instanceof Error && error.message.startsWith('timeout:'))) throw error;
}

/**
 * A W3C WebDriver session with Debian's Firefox or WebKit, which Playwright cannot drive. It works only inside
 * `runIsolated`, so that the browser reaches nothing but loopback, and its processes end with the namespace.
 */
export class WebDriverSession {
  readonly #url: string;

  private constructor(url: string) {
    this.#url = url;
  }

  /** The browser keeps all its files in `home`, and uses UTC and a 12-hour clock. */
  static async start(engine: Engine, home: string): Promise<WebDriverSession> {
    assertIsolated();
    const port = await freePort();
    const driver = new ChildProgram({
      name: DRIVERS[engine],
      command: DRIVERS[engine],
      args: [`--port=${port}`],
      env: {
        HOME: home,
        TMPDIR: home,
        TZ: 'UTC',
        LC_ALL: 'C',
        ...(engine === 'webkit' && {
          DISPLAY: await startDisplay(),
          // Rendering through software OpenGL takes several times the CPU time.
          WEBKIT_DISABLE_COMPOSITING_MODE: '1',
        }),
      },
    });
    const url = `http://127.0.0.1:${port}`;
    await untilReady(driver, `${url}/status`, TIMEOUT_MS);
    const capabilities = {
      alwaysMatch: { ...capabilitiesOf(engine), timeouts: { pageLoad: PAGE_LOAD_MS } },
    };
    const created = await send('POST', `${url}/session`, { capabilities }).catch(
      (cause: unknown) => {
        throw new Error(`${engine} did not start\n${driver.output}`, { cause });
      },
    );
    return new WebDriverSession(`${url}/session/${(created as { sessionId: string }).sessionId}`);
  }

  /** Sends a command of the session, such as `POST window/rect`. */
  command(method: 'GET' | 'POST', path: string, body?: object): Promise<unknown> {
    return send(method, `${this.#url}/${path}`, body);
  }

  async open(url: string): Promise<void> {
    await this.command('POST', 'url', { url }).catch(ignoreLoadTimeout);
  }

  /** Evaluates a JavaScript expression in the page. */
  evaluate(expression: string): Promise<unknown> {
    return this.command('POST', 'execute/sync', { script: `return ${expression}`, args: [] });
  }

  async click(selector: string): Promise<void> {
    await this.#withElement(selector, (path) =>
      this.command('POST', `${path}/click`, {}).catch(ignoreLoadTimeout),
    );
  }

  /** Presses keys in the focused element, as a user does. */
  async press(keys: string): Promise<void> {
    const actions = Array.from(keys).flatMap((value) => [
      { type: 'keyDown', value },
      { type: 'keyUp', value },
    ]);
    await this.command('POST', 'actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** Waits until the first match of `selector` shows `text`. */
  async waitForText(selector: string, text: string): Promise<void> {
    await this.#withElement(selector, async (path) => {
      const shown = (await this.command('GET', `${path}/text`)) as string;
      if (!shown.includes(text)) throw new Error(`no such element: with the text "${text}"`);
    });
  }

  /** Retries until the first match of a CSS selector accepts the action. On timeout, the error has the page's text. */
  async #withElement(selector: string, act: (path: string) => Promise<unknown>): Promise<void> {
    let lastError: unknown;
    const attempt = async (): Promise<boolean> => {
      try {
        const found = await this.command('POST', 'element', {
          using: 'css selector',
          value: selector,
        });
        await act(`element/${(found as Record<string, string>)[ELEMENT]}`);
        return true;
      } catch (error) {
        lastError = error;
        if (error instanceof Error && TRANSIENT.test(error.message)) return false;
        throw error;
      }
    };
    await eventually(attempt, selector, TIMEOUT_MS).catch(async () => {
      const text = String(await this.evaluate('document.body.innerText'));
      throw new Error(`${selector}: ${String(lastError)}\n${text}`);
    });
  }
}
