import { Header, mount } from './shell.tsx';
import { InboxView } from './inbox-view.tsx';

mount(
  <>
    <Header
      title="Tocsin inbox"
      subtitle="Receives emails and webhooks locally, and forwards nothing."
    />
    <main>
      <InboxView />
    </main>
  </>,
);
