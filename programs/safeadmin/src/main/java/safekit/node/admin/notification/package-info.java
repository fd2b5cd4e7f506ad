/**
 * safeadmin's share of the notifications. {@link ClusterTargets} and {@link LocalTargets} define
 * the targets, {@link SenderService} passes them to safenotif and keeps it running, and {@link
 * Collector} fills its {@link EventQueue}. {@link NotificationFeature} connects them.
 */
package safekit.node.admin.notification;
