"""The program behind tests/run. It starts Surefire, Playwright and scripts, one process a suite."""
