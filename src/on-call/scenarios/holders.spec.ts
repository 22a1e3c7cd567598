// Who holds an alert after a reassignment, and what each way of responding covers.
import { describe, expect, it } from '@jest/globals';
import { AcknowledgementPreviewsController } from '../../api/ext/acknowledgements/acknowledgement-previews.controller.ts';
import { ANONYMOUS, TwoTeams } from '../../app/testing/two-teams.ts';

/** h1 is with db, which has paged dan. h2 has paged alice. */
async function mixed(): Promise<TwoTeams> {
  const teams = await TwoTeams.start();
  await teams.reassign('alice', 'db');
  await teams.fire('h2');
  return teams;
}

async function reassigned(): Promise<TwoTeams> {
  const teams = await TwoTeams.start();
  await teams.reassign('alice', 'db');
  expect(await teams.pagedWithin(0.1)).toEqual(['dan']);
  return teams;
}

const WAYS: Readonly<Record<string, (teams: TwoTeams, person: string) => Promise<unknown>>> = {
  'the API': (teams, person) => teams.acknowledge(person),
  'a link': async (teams, person) => (await teams.openLink(person)).press('seen'),
  'a key press': (teams, person) => teams.pressKey(person),
  'a button': (teams, person) => teams.pressButton(person),
};

describe('a group whose alerts have two holders', () => {
  describe.each(Object.entries(WAYS))('acknowledged by %s', (_way, acknowledge) => {
    it("keeps the target's escalation", async () => {
      const teams = await mixed();
      await acknowledge(teams, 'alice');
      expect(teams.acknowledged).toEqual([expect.stringMatching(/^h2 by alice/)]);
      expect(await teams.pagedWithin(5)).toEqual(['dora']);
    });

    it("keeps the own team's escalation", async () => {
      const teams = await mixed();
      await acknowledge(teams, 'dan');
      expect(teams.acknowledged).toEqual([expect.stringMatching(/^h1 by dan/)]);
      expect(await teams.pagedWithin(31)).toEqual(['bob']);
    });
  });

  it('names the holder in the list, the preview and the response', async () => {
    const teams = await mixed();
    const [row] = (await teams.list()).page;
    expect(row?.reassigned).toMatchObject({ holder: 'db', alerts: 1 });
    expect(row?.alerts.map(({ reassigned: each }) => each?.holder)).toEqual(['db', undefined]);
    const others = [{ holder: 'db', alerts: teams.fingerprints('h1') }];
    const previews = teams.app.get(AcknowledgementPreviewsController);
    const body = { alerts: teams.fingerprints(), by: 'alice' };
    expect(previews.preview(body, ANONYMOUS).others).toEqual(others);
    expect((await teams.acknowledge('alice')).skipped).toEqual(others);
  });

  it('says on the link page that only some of the alerts were reassigned', async () => {
    const page = await (await mixed()).openLink('alice');
    expect(page.html).toContain('1 of the alerts below: Reassigned to db by alice');
  });

  it('is acknowledged whole on request', async () => {
    const teams = await mixed();
    await teams.acknowledge('alice', { includeReassigned: true });
    expect(teams.acknowledged).toEqual(['h1 by alice', 'h2 by alice']);
  });

  it.each([
    ['escalates', undefined],
    ['reassigns', 'bob'],
  ])("%s only the requester's alerts", async (_action, to) => {
    const teams = await mixed();
    expect((await teams.reassign('alice', to)).alerts).toEqual(teams.fingerprints('h2'));
    expect(await teams.pagedWithin(1)).toEqual(['bob']);
  });

  it("does not offer the target's alert with the next button", async () => {
    const teams = await mixed();
    expect(await teams.pressButton('alice')).toBe('alice acknowledged 1 alert (Mix) for 12h.');
  });
});

describe('an alert that is with another team', () => {
  it.each(['pressKey', 'pressButton'] as const)('is not acknowledged by %s', async (press) => {
    const teams = await reassigned();
    expect(await teams[press]('alice')).toBe(
      'Not acknowledged: the alerts are now with db. Their escalation continues.',
    );
    expect(await teams.pagedWithin(5)).toEqual(['dora']);
  });

  it('is not acknowledged by a form that was opened before', async () => {
    const teams = await TwoTeams.start();
    const page = await teams.openLink('alice');
    await teams.reassign('alice', 'db');
    await page.press('seen');
    expect(page.notice).toBe('Not acknowledged: these alerts are now with another team or person.');
    await expect(teams.acknowledge('alice', { includeReassigned: false })).rejects.toMatchObject({
      reason: { type: 'reassigned', name: 'db' },
    });
    expect(teams.acknowledged).toEqual([]);
  });

  it('is a separate choice on the link page, which says what it stops', async () => {
    const teams = await TwoTeams.start();
    const page = await teams.openLink('alice');
    await page.follow('db');
    await page.press('escalate');
    expect(page.notice).toBe('Alerts reassigned.');
    expect(page.html).not.toMatch(/id="acknowledge"|<button class="primary"|All firing alerts/);
    expect(page.html).toMatch(/1 alert with db[^]*<details>[^]*Stops the escalation of db/);
    await page.press('reassigned');
    expect(teams.acknowledged).toEqual(['h1 by alice']);
  });

  it('is acknowledged by a script that names nothing else', async () => {
    const teams = await reassigned();
    await teams.acknowledge('bot');
    expect(teams.acknowledged).toEqual(['h1 by bot']);
  });

  it("does not include its own team's new alerts", async () => {
    const teams = await reassigned();
    expect((await teams.list()).page[0]?.alerts[0]).not.toHaveProperty('inIncident');
    await expect(teams.acknowledge('dan', { includeNew: true })).rejects.toMatchObject({
      reason: { type: 'noIncident' },
    });
  });

  it("is mentioned in the list of that team's alerts", async () => {
    const teams = await mixed();
    const outside = [{ team: 'db', receiver: 'db', alerts: 1 }];
    expect(await teams.list('filter=team="db"')).toMatchObject({
      alerts: 0,
      reassignedOutside: outside,
    });
    expect(await teams.list('receiver=db')).toMatchObject({ alerts: 1 });
    expect(await teams.list('filter=instance="h2"')).not.toHaveProperty('reassignedOutside');
  });
});

describe('a page from before the reassignment', () => {
  it.each(['pressKey', 'pressButton'] as const)(
    'is acknowledged by %s of the person who now holds the alert',
    async (press) => {
      const teams = await reassigned();
      expect(await teams.pagedWithin(5)).toEqual(['dora']);
      const earlier = teams.lastPage('dora');
      await teams.reassign('dan', 'dora');
      await teams[press]('dora', earlier);
      expect(teams.acknowledged).toEqual([expect.stringMatching(/^h1 by dora/)]);
    },
  );

  it("is acknowledged by the holder's button press in a shared chat", async () => {
    const teams = await reassigned();
    await teams.pressButton('dan', teams.lastPage('alice'));
    expect(teams.acknowledged).toEqual([expect.stringMatching(/^h1 by dan/)]);
  });
});

describe('a member of both teams', () => {
  it("keeps the target's escalation while on call only for the own team", async () => {
    const teams = await TwoTeams.start({ db: ['dan', 'dora', 'alice'] });
    await teams.reassign('alice', 'db');
    await teams.fire('h2');
    await teams.acknowledge('alice');
    expect(teams.acknowledged).toEqual(['h2 by alice']);
    expect(await teams.pagedWithin(5)).toEqual(['dora']);
  });

  it('acknowledges both alerts while on call for both', async () => {
    const teams = await TwoTeams.start({ db: ['dan', 'bob'] });
    await teams.reassign('alice', 'db');
    await teams.fire('h2');
    await teams.acknowledge('bob');
    expect(teams.acknowledged).toEqual(['h1 by bob', 'h2 by bob']);
  });
});

it('does not include a new alert that was reassigned while the form was open', async () => {
  const teams = await TwoTeams.start();
  const page = await teams.openLink('alice');
  await teams.fire('h2');
  await teams.reassign('bob', 'db', teams.fingerprints('h2'));
  page.check('include-new');
  await page.press('seen');
  expect(await teams.pagedWithin(6)).toEqual(['dan', 'dora']);
  expect(teams.acknowledged).toEqual(['h1 by alice']);
});

describe('taking an alert back', () => {
  it.each(['platform', 'alice'])('works by choosing %s', async (to) => {
    const teams = await mixed();
    expect(await teams.reassign('alice', to)).toMatchObject({
      alerts: teams.fingerprints('h1'),
      to: { kind: 'team', name: 'platform' },
      isGivenBack: true,
      takenFrom: ['db'],
    });
    expect(await teams.pagedWithin(20)).toEqual(['alice']);
    expect(await teams.pressKey('dan')).toContain('now with platform');
    expect(await teams.pressKey('alice')).toBe('Acknowledged 2 alerts.');
  });
});

it('names the action if the link page lacks a name', async () => {
  const page = await (await TwoTeams.start()).openLink('alice', '');
  await page.follow('db');
  await page.press('escalate');
  expect(page.notice).toBe('Enter your name to reassign.');
});
