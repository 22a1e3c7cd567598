import { readFile } from 'node:fs/promises';
import { build } from 'esbuild';
import { fastify, type FastifyInstance, type FastifyRequest } from 'fastify';

const LOOPBACK_HOST = /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/;
const ICON = new URL('../../src/web/icon.svg', import.meta.url);
const PAGE_POLICY = "default-src 'self'; base-uri 'none'; frame-ancestors 'none'";
const PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="/icon.svg">
<link rel="stylesheet" href="/main.css">
<script type="module" src="/main.js"></script>
<div id="root"></div>
</html>`;

/**
 * Creates a server for the React page at `entryPoint`, which is bundled on its first request. The server rejects
 * requests from other websites, and passes every request body to its routes as a string.
 */
export function createHttpServer(entryPoint: string, bodyLimitBytes: number): FastifyInstance {
  const server = fastify({ bodyLimit: bodyLimitBytes, forceCloseConnections: true });
  server.removeAllContentTypeParsers();
  server.addContentTypeParser('*', { parseAs: 'string' }, (_, body, done) => done(null, body));
  server.addHook('onRequest', (request, reply, next) => {
    reply.header('x-content-type-options', 'nosniff');
    if (isSameOrigin(request)) next();
    else reply.code(403).send(`invalid Host or Origin header: use ${server.listeningOrigin}\n`);
  });

  server.get('/', (_, reply) =>
    reply.type('text/html').header('content-security-policy', PAGE_POLICY).send(PAGE),
  );
  server.get('/icon.svg', async (_, reply) =>
    reply.type('image/svg+xml').send(await readFile(ICON)),
  );
  let files: ReturnType<typeof bundle> | undefined;
  for (const [name, type] of Object.entries({
    'main.js': 'text/javascript',
    'main.css': 'text/css',
  }))
    server.get(`/${name}`, async (_, reply) => {
      files ??= bundle(entryPoint);
      return reply.type(type).send((await files).find(({ path }) => path.endsWith(name))?.text);
    });
  return server;
}

/** Browsers send `Origin` with every POST; Tocsin and curl send none. Checking `Host` prevents DNS rebinding. */
function isSameOrigin({ headers: { host = '', origin } }: FastifyRequest): boolean {
  return LOOPBACK_HOST.test(host) && (origin === undefined || origin === `http://${host}`);
}

async function bundle(entryPoint: string): Promise<readonly { path: string; text: string }[]> {
  const { outputFiles } = await build({
    entryPoints: [entryPoint],
    bundle: true,
    minify: true,
    format: 'esm',
    outdir: 'unused',
    write: false,
  });
  return outputFiles;
}
