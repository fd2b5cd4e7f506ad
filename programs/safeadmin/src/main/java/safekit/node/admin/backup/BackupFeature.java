package safekit.node.admin.backup;

import static safekit.api.CommandFailed.require;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Comparison;
import safekit.api.Parameter;
import safekit.api.Problem.Code;
import safekit.api.backup.BackupList;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.CompareOperations;
import safekit.core.base.BucketUrl;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.replication.backup.BackupDrill;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.backup.BackupProgress;
import safekit.core.replication.backup.RepositoryState;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.BucketArguments;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.restore.Mirrors;
import safekit.node.admin.restore.PromotedCopies;
import safekit.node.admin.restore.Restore;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.BucketAccess;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** Registers the backup commands, and handles those about the settings. */
public final class BackupFeature implements Feature {
    /** restic retries an unreachable repository for minutes. */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(25);

    private static final BackupStore.Settings NO_SETTINGS =
            new BackupStore.Settings(BackupPlan.DEFAULTS, "", BucketAccess.DEFAULTS);

    private final ProblemBoard board;
    private final Mirrors mirrors;
    private final BackupStore store;
    private final ScheduledBackups scheduled;
    private final RestoreHandlers restore;
    private final BackupDrills drills;
    private final PromotedCopies promoted;

    public BackupFeature(
            Restore restores, ProblemBoard board, SharedEntries entries, PromotedCopies promoted) {
        this.promoted = promoted;
        this.board = board;
        mirrors = restores.mirrors();
        store = new BackupStore(entries);
        entries.shareWithRestricted(SharedTargets.BACKUP, new BackupShare(promoted));
        scheduled = new ScheduledBackups(mirrors, store, promoted);
        restore = new RestoreHandlers(restores, store, promoted);
        drills = new BackupDrills(restore);
    }

    @Override
    public void register(Handlers handlers) {
        var freeze = new FreezeHandlers(mirrors);
        handlers.add(BackupOperations.BEGIN, freeze::begin);
        handlers.addAction(BackupOperations.END, freeze::end);
        handlers.addAction(BackupOperations.SET, this::set);
        handlers.add(CompareOperations.BACKUP, this::compare);
        handlers.addAction(BackupOperations.OFF, this::off);
        handlers.add(BackupOperations.LIST, this::list);
        handlers.addAction(BackupOperations.NOW, scheduled::now);
        handlers.addAction(BackupOperations.RESTORE, restore::restore);
        handlers.addAction(BackupOperations.DRILL, drills::drill);
    }

    @Override
    public void start() {
        board.addSource("the backups", scheduled);
        board.addSource("the backup drills", drills);
        board.addSource("the backup jobs", new SkippingJobs(mirrors.context().modules()));
    }

    /** For the health check. */
    public List<Fact> risks(ModuleHome module, ModuleConfig config) throws IOException {
        return config.directories().isEmpty()
                        || !store.modules().contains(module.name())
                        || store.find(module.name()) == null
                ? List.of()
                : Restic.missing(module.name()).stream().<Fact>map(Fact.Risk::new).toList();
    }

    private synchronized void set(Call call) throws IOException, CommandFailed {
        String module = call.module();
        var local = LocalModule.of(module, mirrors, promoted);
        BackupStore.Settings before = store.find(module);
        BackupStore.Settings next = changed(before != null ? before : NO_SETTINGS, call);
        String repository = next.plan().repository();
        for (String other : store.modules()) {
            require(
                    other.equals(module)
                            || !store.required(other).plan().repository().equals(repository),
                    "%s is the repository of %s, and their backups would lock each other out: choose another path"
                            .formatted(repository, other));
        }
        requireBucket(next);
        boolean isNew = local.restic(next, store.progress(module), call).openOrCreate();
        boolean isOther = before == null || !before.plan().repository().equals(repository);
        require(
                isNew
                        || !isOther
                        || Stream.of(
                                        BackupOperations.KEEP_DAILY,
                                        BackupOperations.KEEP_WEEKLY,
                                        BackupOperations.KEEP_MONTHLY)
                                .allMatch(call::has),
                repository
                        + " exists, and the next backup will remove old ones from it: say how many to keep with --keep-daily, --keep-weekly and --keep-monthly");
        call.step(
                isNew
                        ? "Created the repository %s. Keep its password outside this site: without it, no backup can be restored"
                                .formatted(repository)
                        : "Using the existing repository " + repository);
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        if (isOther) {
            store.record(module, BackupProgress.setUpAt(now.toEpochSecond()));
            store.record(module, RepositoryState.UNVERIFIED);
            store.record(module, BackupDrill.noneUntil(now.toEpochSecond()));
        } else if (call.has(BackupOperations.VERIFY_DAYS)) {
            store.record(module, store.repositoryState(module).withVerifiedDay(0));
        }
        store.put(module, next);
        announce(local, next.plan(), call);
    }

    private Comparison compare(Call call) throws IOException, CommandFailed {
        BackupStore.Settings before =
                Objects.requireNonNullElse(
                        store.find(mirrors.home(call.module()).name()), NO_SETTINGS);
        return Comparison.of(
                Json.members(before),
                Json.members(changed(before, call)),
                Set.of("password", "access.accessKey", "access.secretKey"));
    }

    private void announce(LocalModule local, BackupPlan plan, Call call) throws IOException {
        String module = local.name();
        store.entries().distribute(call);
        try {
            if (!local.isPromoted()) {
                String _ = mirrors.askPeer(BackupOperations.LIST, call);
            }
        } catch (CommandFailed failed) {
            call.warnWithLabel("the other node cannot use the repository: " + failed.sentence());
        }
        call.step(
                "The next backup is due at %s. To take one now: safekit backup now -m %s"
                        .formatted(due(module, plan), module));
    }

    /** restic would create a misspelled bucket, and takes minutes to report an unreachable one. */
    private static void requireBucket(BackupStore.Settings settings) throws CommandFailed {
        BucketUrl url = BucketUrl.parse(settings.plan().repository());
        if (url == null) {
            return;
        }
        try (var bucket = new Bucket(url, settings.access(), Duration.ofSeconds(10))) {
            var _ = bucket.get("config");
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, url + " cannot be read")
                    .because(String.valueOf(e.getMessage()));
        }
    }

    private static BackupStore.Settings changed(BackupStore.Settings before, Call call)
            throws CommandFailed {
        BackupPlan old = before.plan();
        String repository = given(call, BackupOperations.REPOSITORY, old.repository()).strip();
        boolean isBucket = BucketUrl.isMeant(repository);
        require(
                isBucket || repository.matches("(/|sftp:)\\P{Cntrl}+"),
                "the repository must be " + BackupOperations.REPOSITORY.description());
        var plan =
                new BackupPlan(
                        isBucket ? BucketArguments.url(repository).toString() : repository,
                        given(call, BackupOperations.SCHEDULE, old.schedule()).strip(),
                        given(call, BackupOperations.KEEP_DAILY, old.keepDaily()),
                        given(call, BackupOperations.KEEP_WEEKLY, old.keepWeekly()),
                        given(call, BackupOperations.KEEP_MONTHLY, old.keepMonthly()),
                        FreezeHandlers.limit(call, BackupOperations.SPOOL, old.spoolMib()),
                        FreezeHandlers.limit(call, BackupOperations.SECONDS, old.seconds()),
                        FreezeHandlers.limit(call, BackupOperations.VERIFY_DAYS, old.verifyDays()),
                        given(call, BackupOperations.DRILL_SCHEDULE, old.drill())
                                .strip()
                                .replaceFirst("(?i)^off$", ""));
        String drill = plan.drill().isEmpty() ? null : new Schedule(plan.drill()).problem();
        require(
                drill == null,
                "--drill must be off, a time such as 04:30, or five crontab fields: " + drill);
        require(
                plan.verifyDays() <= BackupPlan.MAX_VERIFY_DAYS,
                "--verify-days must be at most " + BackupPlan.MAX_VERIFY_DAYS);
        String problem = plan.scheduleProblem();
        require(
                problem == null,
                "the schedule must be a time such as 02:30, or five crontab fields such as '0 */6 * * *': "
                        + problem);
        String password = given(call, BackupOperations.PASSWORD, before.password());
        require(
                !password.isBlank(),
                "the repository needs a password: run the command on a terminal, or export RESTIC_PASSWORD");
        require(
                password.matches("\\P{Cntrl}+") && password.equals(password.strip()),
                "the password has a control character, or a space at one end");
        if (!isBucket) {
            BucketArguments.warnIgnored(call);
        }
        return new BackupStore.Settings(
                plan,
                password,
                isBucket ? BucketArguments.access(call, before.access()) : BucketAccess.DEFAULTS);
    }

    private static <T> T given(Call call, Parameter<T> parameter, T stored) {
        T value = call.find(parameter);
        return value == null || value.toString().isEmpty() ? stored : value;
    }

    /** Also works for a module that was uninstalled. */
    private synchronized void off(Call call) throws IOException, CommandFailed {
        BackupStore.Settings settings = store.find(call.module());
        if (settings == null) {
            call.step(mirrors.home(call.module()).name() + " has no scheduled backups");
            return;
        }
        store.put(call.module(), null);
        store.entries().distribute(call);
        call.step(
                "%s is no longer backed up. Its backups stay in %s"
                        .formatted(call.module(), settings.plan().repository()));
    }

    private BackupList list(Call call) throws IOException, CommandFailed {
        var local = LocalModule.of(call.module(), mirrors, promoted);
        String module = local.name();
        BackupStore.Settings settings = store.find(module);
        if (settings == null) {
            return new BackupList(module, null, null, null, null, List.of(), null);
        }
        List<BackupList.Backup> backups = List.of();
        String error = null;
        try {
            Restic.Listing listing =
                    local.restic(settings, store.progress(module), call).list(LIST_TIMEOUT);
            backups = listing.backups().stream().map(Snapshot::describe).toList();
            if (!listing.unreadable().isEmpty()) {
                error = "the list lacks backups that cannot be read: " + listing.unreadable();
            }
        } catch (CommandFailed failed) {
            error = failed.sentence();
        }
        return new BackupList(
                module,
                settings.plan(),
                store.progress(module),
                due(module, settings.plan()),
                store.drill(module),
                backups,
                error);
    }

    private String due(String module, BackupPlan plan) throws IOException {
        return store.progress(module)
                .due(plan, ZonedDateTime.now(ZoneId.systemDefault()))
                .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    }
}
