import { expect, it, jest } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { UTC } from '../../go/zones/location.ts';
import { Zones } from '../../go/zones/zones.ts';
import { Pairs } from '../../labels/pairs.ts';
import { alertCountOf, DataBuilder } from './notification-data.ts';
import { TimeValues } from './time-values.ts';

it('builds no timestamps until a template reads them', () => {
  const times = new TimeValues(new Zones(() => UTC));
  const buildTime = jest.spyOn(times, 'of');
  const data = new DataBuilder(times, '').ofNotification({
    receiver: 'team',
    groupKey: '{}:{}',
    groupLabels: Pairs.empty,
    routeLabels: Pairs.empty,
    reason: '',
    alerts: [{ alert: new AlertBuilder(0).alert({ labels: { a: 'b' } }), status: 'firing' }],
  });
  expect(alertCountOf(data)).toBe(1);
  expect(buildTime).not.toHaveBeenCalled();
});
