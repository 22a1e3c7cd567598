import type { PacketConnection } from './packet-connection.ts';

/** Alertmanager's pool size. */
const MAX_CONNECTIONS = 1024;

/** LRU pool of connections by address. */
export class ConnectionPool {
  readonly #connections = new Map<string, PacketConnection>();
  readonly #max: number;

  constructor(max = MAX_CONNECTIONS) {
    this.#max = max;
  }

  /** Returns the connection to an address, calling `open` if there is none. */
  get(address: string, open: (closed: () => void) => PacketConnection): PacketConnection {
    const existing = this.#connections.get(address);
    if (existing !== undefined) {
      this.#connections.delete(address);
      this.#connections.set(address, existing);
      return existing;
    }
    const created = open(() => {
      if (this.#connections.get(address) === created) this.#connections.delete(address);
    });
    this.#connections.set(address, created);
    if (this.#connections.size > this.#max) this.#closeOldest();
    return created;
  }

  close(): void {
    for (const connection of [...this.#connections.values()]) connection.close();
  }

  #closeOldest(): void {
    const [oldest] = this.#connections.values();
    oldest?.close();
  }
}
