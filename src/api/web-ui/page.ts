import type { PageConfig } from '../../config/page.ts';
import type { PageAccess, PageDefaults } from '../../contract/page.ts';

/** Placeholders in `index.html`. */
const NONCE = '__CSP_NONCE__';
const DEFAULTS = '__PAGE_DEFAULTS__';
const ASSETS = '/assets/';

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  ico: 'image/x-icon',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
  webmanifest: 'application/manifest+json',
  woff2: 'font/woff2',
};

/** The built files by relative path, such as `assets/main-1a2b.js`, including precompressed variants. */
export type PageFiles = ReadonlyMap<string, Buffer>;

export interface PageRequest {
  readonly method: string;
  /** Below the route prefix. */
  readonly path: string;
  readonly acceptEncoding: string | undefined;
  /** Undefined without access control. */
  readonly access?: PageAccess | undefined;
}

export interface PageResponse {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

export interface PageOptions {
  /** Returns an unpredictable value. */
  readonly nonce: () => string;
  /** The `page` section of the active configuration. */
  readonly config: () => PageConfig | undefined;
  readonly hasSchedules?: () => boolean;
  readonly now?: () => number;
}

/** Serves the web UI from memory, so no request can reach the file system. */
export class Page {
  readonly #files: PageFiles;
  readonly #index: string | undefined;
  readonly #options: PageOptions;

  constructor(files: PageFiles, options: PageOptions) {
    this.#files = files;
    this.#index = files.get('index.html')?.toString('utf8');
    this.#options = options;
  }

  /** False if the web UI was not built. */
  get exists(): boolean {
    return this.#index !== undefined;
  }

  /** Returns undefined if the path does not belong to the web UI. */
  respond({ method, path, acceptEncoding, access }: PageRequest): PageResponse | undefined {
    if (this.#index === undefined || (method !== 'GET' && method !== 'HEAD')) return undefined;
    if (path === '/') return this.#renderIndex(this.#index, access);
    const name = path.slice(1);
    const extension = /\.([a-z\d]+)$/.exec(name)?.[1] ?? '';
    const type = TYPES[extension];
    const plain = this.#files.get(name);
    if (plain === undefined || type === undefined || name === 'index.html') return undefined;
    const isHashed = path.startsWith(ASSETS);
    return {
      ...this.#encode(name, plain, acceptEncoding ?? '', {
        'content-type': type,
        'cache-control': isHashed ? 'public, max-age=31536000, immutable' : 'public, max-age=86400',
        'x-content-type-options': 'nosniff',
        'cross-origin-resource-policy': 'same-origin',
        vary: 'Accept-Encoding',
      }),
    };
  }

  #encode(
    name: string,
    plain: Buffer,
    accepted: string,
    headers: Readonly<Record<string, string>>,
  ): PageResponse {
    for (const [coding, suffix] of [
      ['br', '.br'],
      ['gzip', '.gz'],
    ] as const) {
      const body = this.#files.get(name + suffix);
      if (body !== undefined && accepts(accepted, coding))
        return { headers: { ...headers, 'content-encoding': coding }, body };
    }
    return { headers, body: plain };
  }

  #renderIndex(index: string, access: PageAccess | undefined): PageResponse {
    const nonce = this.#options.nonce();
    const config = this.#options.config();
    // The page is public, and shared views reveal labels and receivers.
    const visible = access?.canView === false ? { language: config?.language } : config;
    const features = this.#options.hasSchedules?.() === true && { hasSchedules: true };
    const defaults = escapeAttribute(
      JSON.stringify({ ...defaultsOf(visible), ...features, access, nowMs: this.#options.now?.() }),
    );
    return {
      headers: {
        'content-type': 'text/html; charset=utf-8',
        'cache-control': 'no-cache',
        'content-security-policy': policy(nonce),
        'x-content-type-options': 'nosniff',
        'x-frame-options': 'deny',
        'referrer-policy': 'same-origin',
        'cross-origin-opener-policy': 'same-origin',
        'cross-origin-resource-policy': 'same-origin',
      },
      // Replacer functions, because `$` is special in a replacement string.
      body: Buffer.from(index.replaceAll(NONCE, () => nonce).replaceAll(DEFAULTS, () => defaults)),
    };
  }
}

function defaultsOf({ language, views = [], startView }: Partial<PageConfig> = {}): PageDefaults {
  return {
    ...(language === undefined ? {} : { language }),
    ...(startView === undefined ? {} : { startView }),
    views: views.map(({ name, matchers, receiver }) => ({
      name,
      matchers: matchers.map((each) => ({
        name: each.name,
        operator: each.operator,
        value: each.value,
      })),
      ...(receiver === undefined ? {} : { receiver }),
    })),
  };
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '"': '&quot;', '<': '&lt;' };

/** Escapes text for a double-quoted attribute. */
function escapeAttribute(text: string): string {
  return text.replace(/[&"<]/g, (found) => ENTITIES[found] ?? found);
}

/** Content security policy: same origin only, no inline scripts, no framing. */
function policy(nonce: string): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self' data:",
    "font-src 'self'",
    "connect-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}

function accepts(header: string, coding: string): boolean {
  return header.split(',').some((each) => {
    const [name = '', ...parameters] = each
      .trim()
      .toLowerCase()
      .split(/\s*;\s*/);
    return name === coding && !parameters.some((parameter) => /^q=0(\.0*)?$/.test(parameter));
  });
}
