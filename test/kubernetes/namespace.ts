import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, type AgentOptions } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { messageOf } from '../../src/base/errors.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { ChildProgram } from '../support/process.ts';

const TIMEOUT_MS = 60_000;
/** Only the pods of Alertmanager and Tocsin have this label. */
export const SERVER_LABEL = 'app.kubernetes.io/name';

export interface Pod {
  readonly metadata: { readonly name: string; readonly uid: string };
  readonly status: { readonly containerStatuses?: readonly { readonly restartCount: number }[] };
}

/** A temporary namespace, reached only through kubectl with an explicit kubeconfig. */
export class Namespace {
  readonly name: string;
  /** The working directory of kubectl. Only this user can reach the proxy's socket in it. */
  readonly directory = mkdtempSync(join(tmpdir(), 'tocsin-kubernetes-'));
  readonly #flags: readonly string[];
  readonly #cleanup = new AsyncDisposableStack();
  readonly #socketPath = join(this.directory, 'proxy');
  /** An agent passes the options of a request on to each connection. */
  readonly #agent = new Agent({ keepAlive: true, socketPath: this.#socketPath } as AgentOptions);

  private constructor(kubeconfig: string, name: string) {
    this.name = name;
    this.#flags = [`--kubeconfig=${resolve(kubeconfig)}`, `--namespace=${name}`];
    this.#cleanup.defer(() => rmSync(this.directory, { recursive: true }));
  }

  static async create(kubeconfig: string, prefix: string): Promise<Namespace> {
    const namespace = new Namespace(kubeconfig, `${prefix}-${randomBytes(3).toString('hex')}`);
    try {
      await namespace.#open();
      return namespace;
    } catch (error) {
      await namespace[Symbol.asyncDispose]();
      throw error;
    }
  }

  async #open(): Promise<void> {
    await this.kubectl('create', 'namespace', this.name);
    this.#cleanup.defer(async () => {
      await this.kubectl('delete', 'namespace', this.name, '--wait=false');
    });
    await this.kubectl('wait', '--for=create', 'serviceaccount/default');
    // One proxy serves the frequent requests, which would otherwise each start a kubectl.
    const args = [...this.#flags, 'proxy', `--unix-socket=${this.#socketPath}`];
    const proxy = new ChildProgram({ name: 'kubectl proxy', command: 'kubectl', args });
    this.#cleanup.defer(async () => {
      await proxy.stop();
    });
    await eventually(() => existsSync(this.#socketPath), 'kubectl proxy starts', TIMEOUT_MS);
  }

  async kubectl(...args: readonly string[]): Promise<string> {
    const options = { cwd: this.directory, timeout: TIMEOUT_MS };
    return (await promisify(execFile)('kubectl', [...this.#flags, ...args], options)).stdout;
  }

  async apply(items: readonly object[]): Promise<void> {
    const list = { apiVersion: 'v1', kind: 'List', items };
    writeFileSync(join(this.directory, 'objects.json'), JSON.stringify(list));
    await this.kubectl('apply', '--filename=objects.json');
  }

  /** Returns the response body for a path in this namespace, such as `pods`. With a `body`, sends a POST. */
  async request(path: string, body?: unknown, api = 'api/v1'): Promise<string> {
    const url = `http://localhost/${api}/namespaces/${this.name}/${path}`;
    const post = body !== undefined && {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    };
    const { status, text } = await httpRequest(url, {
      agent: this.#agent,
      timeoutMs: TIMEOUT_MS,
      ...post,
    });
    if (status !== 200) throw new Error(`${path}: status ${status}: ${text}`);
    return text;
  }

  /** The pods of Alertmanager and Tocsin, including those that are starting or terminating. */
  async servers(): Promise<readonly Pod[]> {
    const list = await this.request(`pods?labelSelector=${SERVER_LABEL}`);
    return (JSON.parse(list) as { readonly items: readonly Pod[] }).items;
  }

  /** Calls a server's API v2. */
  async callApi({ metadata }: Pod, path: string, body?: unknown): Promise<string> {
    return this.request(`pods/${metadata.name}:9093/proxy/api/v2/${path}`, body);
  }

  /** The pods, the warning events and the end of each server's log. Never throws. */
  async diagnostics(): Promise<string> {
    const commands = [
      ['get', 'pods'],
      ['events', '--types=Warning'],
      ['logs', `--selector=${SERVER_LABEL}`, '--prefix', '--tail=15', '--ignore-errors'],
    ];
    const outputs = commands.map((args) => this.kubectl(...args).catch(messageOf));
    return (await Promise.all(outputs)).join('\n');
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#cleanup.disposeAsync();
  }
}
