import { Page } from '@patternfly/react-core';
import { useEffect } from 'react';
import { Outlet } from 'react-router';
import { useStatusUpdates } from '../live/hooks';
import { followEvents } from '../live/stream';

/** The frame around all pages. */
export function Shell() {
  useEffect(followEvents, []);
  useStatusUpdates();
  return (
    <Page sidebar={null}>
      <Outlet />
    </Page>
  );
}
