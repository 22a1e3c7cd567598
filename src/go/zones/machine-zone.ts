import { readFileSync } from 'node:fs';
import { UTC } from '../zones/location.ts';
import type { Location } from '../zones/location.ts';
import { readZoneFile } from '../zones/zone-file.ts';
import { databaseZone } from '../zones/zones.ts';

const LOCAL_TIME = '/etc/localtime';
/** System locations of the time zone database. Node bundles its own, so names work without one. */
const DATABASES = /^\/usr\/(?:share|share\/lib|lib\/locale)\/(?:zoneinfo|TZ)\//;

/** Inputs that determine the local time zone. */
export interface ZoneEnvironment {
  /** The `TZ` environment variable. */
  readonly tz: string | undefined;
  readonly readFile: (path: string) => Uint8Array;
}

/**
 * Determines the local time zone as Go does, which differs from Node: `/etc/localtime` is read by
 * content, and `TZ` means UTC if it is empty or neither a path nor a known zone name.
 */
export function machineZone({ tz, readFile } = processZoneEnvironment()): Location {
  if (tz === undefined) return tryLoad(() => readZoneFile('Local', readFile(LOCAL_TIME))) ?? UTC;
  const given = tz.replace(/^:/, '');
  if (!given.startsWith('/')) return tryLoad(() => databaseZone(given)) ?? UTC;
  const name = given === LOCAL_TIME ? 'Local' : given;
  return (
    tryLoad(() => readZoneFile(name, readFile(given))) ??
    tryLoad(() => databaseZone(given.replace(DATABASES, ''))) ??
    UTC
  );
}

function processZoneEnvironment(): ZoneEnvironment {
  return { tz: process.env['TZ'], readFile: readFileSync };
}

function tryLoad(load: () => Location): Location | undefined {
  try {
    return load();
  } catch {
    return undefined;
  }
}
