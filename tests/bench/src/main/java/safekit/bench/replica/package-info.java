/** Measures how far a distant replica lags, and what it costs the application when it fails. */
package safekit.bench.replica;
