// Replaces Alertmanager with Tocsin in a Kubernetes cluster as the guides describe, restarts it, and rolls back.
//
//     npm test -- kubernetes --kubeconfig=FILE --tocsin-image=NAME --alertmanager-image=NAME [--scenario=operator]
//
// Needs kubectl, Kubernetes 1.34, Alertmanager 0.30 or later, and eight persistent volumes of 1 GiB. Each scenario runs
// in a new namespace, which it deletes at the end. `Trial` lists what fails a scenario.
import { parseArgs } from 'node:util';
import { messageOf } from '../../src/base/errors.ts';
import { Namespace } from './namespace.ts';
import { type Scenario, SCENARIOS } from './scenarios.ts';
import { Trial } from './trial.ts';

const { values: options } = parseArgs({
  options: {
    kubeconfig: { type: 'string' },
    'tocsin-image': { type: 'string' },
    'alertmanager-image': { type: 'string' },
    scenario: { type: 'string', multiple: true, default: Object.keys(SCENARIOS) },
  },
});

/** Also rejects an empty value, with which kubectl would use the user's current cluster. */
function required(name: 'kubeconfig' | 'tocsin-image' | 'alertmanager-image'): string {
  const value = options[name];
  if (value === undefined || value === '') throw new Error(`missing required flag --${name}`);
  return value;
}

const kubeconfig = required('kubeconfig');
const images = { tocsin: required('tocsin-image'), alertmanager: required('alertmanager-image') };
const scenarios = options.scenario.map((name) => {
  const scenario = SCENARIOS[name];
  if (scenario === undefined)
    throw new Error(`invalid --scenario: expected one of ${Object.keys(SCENARIOS).join(', ')}`);
  return { name, scenario };
});

async function passes(name: string, scenario: Scenario): Promise<boolean> {
  const log = (message: string): void =>
    console.log(`${process.uptime().toFixed(0).padStart(4)} s  ${name}: ${message}`);
  await using namespace = await Namespace.create(kubeconfig, `tocsin-test-${name}`);
  try {
    using trial = await Trial.start(namespace, images.tocsin, log);
    await scenario({ trial, namespace, images });
    log('passed');
    return true;
  } catch (error) {
    log(`FAILED: ${messageOf(error)}\n${await namespace.diagnostics()}`);
    return false;
  }
}

const results = await Promise.all(scenarios.map(({ name, scenario }) => passes(name, scenario)));
const hasPassed = results.every(Boolean);
console.log(hasPassed ? 'Passed.' : 'FAILED.');
process.exitCode = hasPassed ? 0 : 1;
