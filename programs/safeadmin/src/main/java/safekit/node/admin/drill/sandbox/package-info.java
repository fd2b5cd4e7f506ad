/**
 * The sandbox of an isolated drill (docs/design/sandbox.md). {@code Sandbox} is safeadmin's handle,
 * {@code SandboxService} the main process of its systemd service, and {@code SandboxRun} the
 * program that tests the application inside.
 */
package safekit.node.admin.drill.sandbox;
