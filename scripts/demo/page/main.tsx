import type { ReactNode } from 'react';
import { Header, mount, usePolling } from '../../inbox/page/shell.tsx';
import { InboxView } from '../../inbox/page/inbox-view.tsx';
import type { DemoState } from '../state.ts';
import { PhonesView } from './phones-view.tsx';
import { ReplicasView } from './replicas-view.tsx';
import { TourView } from './tour-view.tsx';
import './demo.css';

function DemoPage(): ReactNode {
  const { data, error } = usePolling<DemoState>('/demo/state');
  const { replicas = [], steps = [], phoneMessages = [] } = data ?? {};
  const phones = {
    name: 'Phones',
    count: phoneMessages.length,
    content: <PhonesView messages={phoneMessages} />,
  };
  return (
    <>
      <Header
        title="Tocsin demo"
        subtitle="Three real replicas on this machine. Select one to open its web UI."
      >
        {error === null ? (
          <ReplicasView replicas={replicas} />
        ) : (
          <p className="error">Demo unavailable: {error.message}</p>
        )}
      </Header>
      <main>
        <TourView steps={steps} />
        <InboxView initialTab="Emails" extraTabs={[phones]} />
      </main>
    </>
  );
}

mount(<DemoPage />);
