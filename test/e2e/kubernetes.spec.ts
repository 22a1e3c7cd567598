import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { describeWithProgram } from '../support/prerequisites.ts';
import { findOnPath } from '../support/servers.ts';
import { KubeApiServer } from './kube-apiserver.ts';

jest.setTimeout(180_000);

const MANIFESTS = join(import.meta.dirname, '../../deploy/kubernetes');
const OVERLAY = 'overlays/production';

describeWithProgram('the manifests', 'kube-apiserver', findOnPath(['kube-apiserver']), () => {
  let server: KubeApiServer;
  let scratch: string;

  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'tocsin-manifests-'));
    server = new KubeApiServer();
    await server.start();
  });
  afterAll(async () => {
    await server.stop();
    rmSync(scratch, { recursive: true });
  });

  /** Applies an edited copy of the example overlay to a new namespace with the restricted Pod Security Standard. */
  async function applyOverlay(
    namespace: string,
    edit: { readonly file: string; readonly from: string; readonly to: string },
  ): Promise<string> {
    const copy = join(scratch, namespace);
    cpSync(MANIFESTS, copy, { recursive: true });
    const replace = (file: string, from: string, to: string): void =>
      writeFileSync(join(copy, file), readFileSync(join(copy, file), 'utf8').replace(from, to));
    writeFileSync(join(copy, OVERLAY, 'smtp-password'), 'password');
    replace(`${OVERLAY}/kustomization.yaml`, 'namespace: monitoring', `namespace: ${namespace}`);
    replace(edit.file, edit.from, edit.to);
    await server.kubectl('create', 'namespace', namespace);
    // `enforce` would only reject pods, which nothing creates here.
    const label = 'pod-security.kubernetes.io/warn=restricted';
    await server.kubectl('label', 'namespace', namespace, label);
    return server.kubectl('apply', '--kustomize', join(copy, OVERLAY));
  }

  it.each([
    ['base', 'statefulset'],
    ['database', 'deployment'],
  ])('are accepted with the overlay on %s, which patches the %s', async (variant, kind) => {
    const edit = { file: `${OVERLAY}/kustomization.yaml`, from: '/base', to: `/${variant}` };
    expect(await applyOverlay(variant, edit)).toContain('networkpolicy.networking.k8s.io/tocsin');
    const args = '--output=jsonpath={.spec.template.spec.containers[0].args}';
    expect(await server.kubectl('get', kind, 'tocsin', '--namespace', variant, args)).toContain(
      '--web.external-url=',
    );
  });

  it.each([
    ['unknown-field', 'runAsNonRoot', 'runAsNotRoot', /unknown field/],
    ['insecure', 'Escalation: false', 'Escalation: true', /violate PodSecurity/],
  ])('are rejected after a deliberate mistake: %s', async (namespace, from, to, error) => {
    const edit = { file: 'base/stateful-set.yaml', from, to };
    await expect(applyOverlay(namespace, edit)).rejects.toThrow(error);
  });
});
