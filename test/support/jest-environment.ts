import type { Server } from 'node:http';
import { constants, createContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';
import { startAwsSandbox } from './aws-sandbox.ts';

/**
 * Jest's Node environment with a fast global object. Jest's own is a proxy with interceptors, which makes each lookup of
 * a global such as `Math` or `Map` about 30 times slower.
 *
 * The fake timers and mocks of `jest` stay with the other global object; Tocsin's specs use none.
 */
export default class PlainEnvironment extends TestEnvironment {
  #awsSandbox: Server | undefined;

  constructor(...args: ConstructorParameters<typeof TestEnvironment>) {
    super(...args);
    const plain = createContext(constants.DONT_CONTEXTIFY) as typeof this.global;
    // Node's built-in classes create these, so specs must see the same constructors.
    const shared: readonly PropertyKey[] = ['ArrayBuffer', 'Uint8Array'];
    for (const name of Reflect.ownKeys(this.global)) {
      if (name in plain && !shared.includes(name)) continue;
      const property = Reflect.getOwnPropertyDescriptor(this.global, name);
      const isLazy = property?.get !== undefined;
      const passedOn = { get: (): unknown => Reflect.get(globalThis, name), configurable: true };
      Object.defineProperty(plain, name, isLazy ? passedOn : { ...property });
    }
    plain.global = plain;
    // As in Jest: the stack trace must reach the spec's line, however deep the failure is.
    plain.Error.stackTraceLimit = 100;
    this.global = plain;
    this.context = plain;
  }

  override async setup(): Promise<void> {
    await super.setup();
    // Specs see a copy of the environment; child processes inherit the original by default.
    this.#awsSandbox = await startAwsSandbox([process.env, this.global.process.env]);
  }

  override async teardown(): Promise<void> {
    this.#awsSandbox?.close();
    await super.teardown();
  }
}
