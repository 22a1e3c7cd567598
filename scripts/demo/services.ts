import type { Inbox } from '../inbox/inbox.ts';
import type { AlertSender } from './alert-sender.ts';
import type { DemoCluster } from './demo-cluster.ts';
import type { Phones } from './phones.ts';
import type { Tour } from './tour.ts';

/** The parts of a running demo that the tour acts on and observes. */
export interface DemoServices {
  readonly cluster: DemoCluster;
  readonly alerts: AlertSender;
  readonly inbox: Inbox;
  readonly phones: Phones;
  /** The text of the configuration files. */
  readonly files: { readonly main: string; readonly extensions: string };
}

export interface Demo extends DemoServices {
  readonly tour: Tour;
}
