import { Navigate, type RouteObject } from 'react-router';
import { MonitoringPage } from './monitoring/MonitoringPage';
import { Shell } from './shell/Shell';

/** The pages below /console/LANGUAGE. All but the first are loaded when they are opened. */
export const routes: RouteObject[] = [
  {
    Component: Shell,
    HydrateFallback: () => null,
    children: [
      { index: true, element: <Navigate to="/monitoring" replace /> },
      { path: 'monitoring', Component: MonitoringPage },
      // ROUTES module

      {
        path: 'configuration/cluster',
        lazy: { Component: async () => (await import('./cluster/ClusterPage')).ClusterPage },
      },
      {
        path: 'configuration/cluster/config',
        lazy: { Component: async () => (await import('./cluster/ClusterWizard')).ClusterWizard },
      },
      {
        path: 'configuration/modules',
        lazy: { Component: async () => (await import('./modules/ModulesPage')).ModulesPage },
      },

      // ROUTES wizard

      // ROUTES access, manual
    ],
  },
];
