/** Keeps the servers of a side-by-side stage in step, so that each gets the same requests at the same moment. */
export class Barrier {
  #parties: number;
  #arrived = 0;
  #round = Promise.withResolvers<undefined>();

  constructor(parties: number) {
    this.#parties = parties;
  }

  /** Resolves once every party has arrived or left. */
  arrive(): Promise<void> {
    const { promise } = this.#round;
    this.#arrived++;
    this.#releaseIfComplete();
    return promise;
  }

  /** Call it when a party has finished or failed. */
  leave(): void {
    this.#parties--;
    this.#releaseIfComplete();
  }

  #releaseIfComplete(): void {
    if (this.#arrived < this.#parties) return;
    this.#round.resolve(undefined);
    this.#round = Promise.withResolvers();
    this.#arrived = 0;
  }
}
