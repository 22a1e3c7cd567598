import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';

it.each([
  'scripts/start.sh',
  'scripts/demo/start-demo.ts',
  'deploy/compose/compose.yml',
  'deploy/compose/database.yml',
  'deploy/debian/defaults',
  'deploy/docker/Dockerfile',
  'deploy/kube-prometheus-stack/values.yaml',
  'deploy/kubernetes/base/stateful-set.yaml',
  'deploy/kubernetes/database/deployment.yaml',
  'deploy/systemd/tocsin.service',
])('%s disables the CORS wildcard', (file) => {
  const text = readFileSync(join(import.meta.dirname, '../..', file), 'utf8');
  expect(text.replaceAll(/^\s*#.*/gm, '')).toContain('no-web.cors-wildcard');
});
