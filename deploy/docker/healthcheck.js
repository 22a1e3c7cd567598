// Container health check: exits with 0 if the server is healthy, otherwise 1. Set TOCSIN_HEALTH_URL if the server uses
// another port, a route prefix or TLS.
const url = process.env.TOCSIN_HEALTH_URL ?? 'http://127.0.0.1:9093/-/healthy';
/** Below the Dockerfile's timeout, so that the health log has the reason. */
const TIMEOUT_MS = 8000;

try {
  // The check counts against the server's CPU limit, and `fetch` would triple its CPU time.
  const { get } = process.getBuiltinModule(new URL(url).protocol === 'https:' ? 'https' : 'http');
  const options = { agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) };
  const { statusCode } = await new Promise((resolve, reject) => {
    get(url, options, (response) => resolve(response.resume())).on('error', reject);
  });
  if (statusCode !== 200) throw new Error(`status ${statusCode}`);
} catch (error) {
  console.error(`${url}: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}
