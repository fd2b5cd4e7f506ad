# One entry for everything; each target can be run alone. Needs root for what mounts or makes namespaces.
MVN := mvn -B -q
# Expanded at each use, because packaging/prepare may install the JDK during this run.
JDK25 = $(shell ls -d /usr/lib/jvm/*25* 2>/dev/null | head -n 1)
# Two parts at once, and three test classes of each: most of them wait for something.
SIDE_BY_SIDE = JAVA_HOME=$(JDK25) mvn -B -T2 -Dtest.processes=3
# Only `make test-all` runs all rounds of the random tests. docs/testing.md explains the tags.
FEWER_ROUNDS := -Dsim.seeds=500 -Dsim.farm.seeds=50 -Dfuzz.rules=5000 -Dfuzz.documents=2000 -Dfsx.operations=4000
UNIT_QUICK := -DexcludedGroups=lab,slow,extended $(FEWER_ROUNDS)
PARTS = $(patsubst %/pom.xml,%,$(wildcard libraries/*/pom.xml programs/*/pom.xml tests/*/pom.xml))
PART_DIRECTORY = $(filter %/$(PART),$(PARTS))
PART_TESTS = $(if $(PART_DIRECTORY),$(shell find $(PART_DIRECTORY)/src/test/java -name '*Test.java' \
    -path '*/java/*$(PACKAGE:%=/%/)*' -printf '%P,'))
SIM = $(JDK25)/bin/java -XX:+UseSerialGC -cp libraries/core/target/classes:tests/sim/target/classes safekit.sim.Main

BENCH = $(JDK25)/bin/java --enable-native-access=safekit.lab -p tests/lab/target/classes:tests/bench/target/classes \
    $(if $(BEFORE),-Dsafekit.before=target/before/target/safekit) -m safekit.bench/safekit.bench.run.Main
NPM_RUN := packaging/npm-run
# packaging/prepare puts Node.js there if the machine has no suitable version.
export PATH := $(CURDIR)/target/nodejs/bin:$(PATH)
BUILT := target/safekit/Application_Modules/demo/notes.safe
ROUNDS := 100
CORPUS := tests/architecture/src/test/corpus
PARSERS := $(notdir $(wildcard $(CORPUS)/*))
POWER_OFFS = -Dpostgres.rounds=$(ROUNDS) -Dsqlite.rounds=$(ROUNDS) -Dmariadb.rounds=$(ROUNDS) \
    $(if $(SEED),-Dpower.seed=$(SEED))
FIRST_RELEASE := 8d86165
WITHOUT_ARBITERS := b074fb14
WITHOUT_REPOSITORY := b41a3a7c
# Puts the sources of an earlier commit into target/before.
checkout = rm -rf target/before && git clone -q . target/before && git -C target/before checkout -q $(1)
# Java compiles for speed here, as it does in use.
LONG_LAB := mvn -B -pl tests/lab test -Pacceptance -Dlab.java.options=
# Each runs the script of its name in tests/applications.
FEATURE_TESTS := $(addprefix test-,crashes unreplicated learned-services isolated-drill repair changes mails package-upgrades release)

.PHONY: help test test-extended test-all prepare-demo prepare-test prepare-packages unit part check formatted lint format sim dist packages check-packages test-packages test-rpm test-month test-ansible test-bucket test-templates test-applications $(FEATURE_TESTS) watch-cost test-vms test-selinux test-images try-packages lab stories screenshot site test-site compatibility mixed-versions demo bench charts soak fuzz endurance days classes clean

help:
	@echo "make test     unit tests, a failover of PostgreSQL and the console, then the time of each class"
	@echo "make test-extended  what CI adds: the longer unit tests, the main acceptance tests and stories"
	@echo "make test-all both, and the slow variants and repetitions"
	@echo "make unit     unit and property tests, simulation, file system, network"
	@echo "make part     the unit tests of one part, or of one package in it: PART=core PACKAGE=mirror"
	@echo "make check    format, lint and the unit tests of make test: before each commit"
	@echo "make lint     compiles sources and tests with Error Prone and NullAway; ESLint and tsc for the console; ansible-lint; flake8 and mypy for Python; ShellCheck"
	@echo "make format   formats the sources"
	@echo "make dist     builds target/safekit, a relocatable installation"
	@echo "make packages builds a .deb and an .rpm in target/packages"
	@echo "make release  builds target/release, with signed repositories and the site: KEY=file, PREVIOUS=url"
	@echo "make test-repository  make release, then apt and dnf on hosts with systemd: RELEASE=directory skips the build; upgrades from BEFORE=commit"
	@echo "make lint-workflows  checks the GitHub workflows with actionlint"
	@echo "make check-packages  compares them, lintian, systemd-analyze, starts safeadmin from the .rpm"
	@echo "make test-selinux  a failover on two guests with SELinux enforcing: RELEASES and DEB as for test-vms"
	@echo "make test-images  an image through power-offs and other faults on two guests: options as for test-vms"
	@echo "make test-rpm  rpm installs, upgrades and removes the .rpm on two hosts with systemd"
	@echo "make test-packages  check-packages, a short pass of try-packages, and services under systemd"
	@echo "make test-month  an administrator's first month with Debian's applications on two hosts with systemd"
	@echo "make test-ansible  the Ansible collection on three hosts with systemd: DEB=file, ARGS=sections"
	@echo "make test-bucket  a bucket as arbiter, and backups, with MinIO, restic and PostgreSQL"
	@echo "make test-templates  the templates' scripts against the real programs, without a cluster"
	@echo "make test-applications  each template with its application through failovers: TEMPLATES=redis, DEB=file"
	@echo "make $(FEATURE_TESTS)  one feature each, with real applications: DEB=file, ARGS=sections"
	@echo "make watch-cost  the CPU cost of watching for unreplicated data: DEB=file"
	@echo "make test-vms  PostgreSQL through power-offs and other faults on guests with their own kernel: RELEASES='12 13', SCENARIOS=fencing, VMS_POWER_OFFS=10, DEB=file"
	@echo "make try-packages  installs, upgrades and removes them on two hosts with systemd"
	@echo "make lab      acceptance tests on lab hosts: TEST=MirrorTest for one class, SEED and ACTS for AdministratorTest"
	@echo "make stories  the console in Chromium against lab hosts: STORY=file for one"
	@echo "make screenshot  renews the pictures of the console in the README and the manual"
	@echo "make site     builds the documentation site in target/site; a broken link fails it"
	@echo "make test-site  that site in Chromium: search, diagrams, the API reference, a phone's width, offline use"
	@echo "make compatibility  the acceptance tests of the first release on today's tree: TEST as above"
	@echo "make mixed-versions  a rolling upgrade from the last release without arbiters, which then gets one"
	@echo "make demo     a failover on two hosts, a farm of three, then the web console: ARGS=--exit to end by itself"
	@echo "make bench    figures and their baselines: AREA=bucket, console, failover, farm, footprint, network, outage, replication, resync, sim, web; QUICK=1; for failover ONLY=arbiter,no_arbiter,load,takeover; for replication ONLY=jobs TARGETS=alone,sync BEFORE=commit"
	@echo "make charts   draws the charts of docs/performance.md: AREA='outage network' takes the samples of their last runs"
	@echo "make soak     what CI runs small at its full size, hours: SEEDS=200000 DAYS=500 ROUNDS=100 OPERATIONS=1000000"
	@echo "make fuzz     Jazzer searches for inputs that break a parser: MINUTES=10 for each of PARSERS='$(PARSERS)'"
	@echo "make endurance  memory, descriptors, threads and SAFEVAR under switchovers and web users: MINUTES=60"
	@echo "make days     days of a random administrator, a part of soak: DAYS=500 from SEED=1 on PAIRS=5, or ONLY=7,9; KIND=directory or image"
	@echo "make sim      simulation: SEEDS=100000, or SEED=7 to replay one with its trace, STEPS=3,8 of it; COMMIT=write or sync; WITH=arbiter, bucket or fencing; DIGEST=1 to compare two versions"

test: UNIT_OPTIONS = $(UNIT_QUICK)
test: LAB_OPTIONS = -Dgroups=smoke
test: STORY_OPTIONS = --grep @smoke
test-extended: UNIT_OPTIONS = -Dgroups=extended -DexcludedGroups=lab,slow $(FEWER_ROUNDS)
test-extended: LAB_OPTIONS = -DexcludedGroups=smoke,slow
test-extended: STORY_OPTIONS = --grep @quick
test test-extended test-all: prepare-test
	rm -rf */*/target/surefire-reports
	$(MAKE) unit lab stories UNIT_OPTIONS='$(UNIT_OPTIONS)' LAB_OPTIONS='$(LAB_OPTIONS)' \
	    STORY_OPTIONS='$(STORY_OPTIONS)'
	tests/test-times

# Installs what is missing on this machine before anything is built.
prepare-demo prepare-test prepare-packages:
	packaging/prepare $(@:prepare-%=%)

unit:
	$(NPM_RUN) test
	$(SIDE_BY_SIDE) test $(UNIT_OPTIONS)

# The parts that it depends on are compiled, but their tests are not selected.
part:
	@test -n "$(PART_DIRECTORY)" || { echo "usage: make part PART=NAME [PACKAGE=NAME], with one of: $(notdir $(PARTS))" >&2; exit 2; }
	@test -n "$(PART_TESTS)" || { echo "$(PART) has no tests in a package $(PACKAGE)" >&2; exit 2; }
	@$(SIDE_BY_SIDE) -q -pl $(PART_DIRECTORY) -am test -DexcludedGroups=lab,slow $(FEWER_ROUNDS) \
	    -Dsurefire.failIfNoSpecifiedTests=false -Dtest=$(PART_TESTS)
	@echo "The tests have passed."

# Formatting is checked by a formatter that runs inside Maven, so Maven itself runs on JDK 25 here.
formatted:
	JAVA_HOME=$(JDK25) $(MVN) spotless:check
	$(NPM_RUN) formatted

lint:
	packaging/prepare lint
	$(SIDE_BY_SIDE) -Plint test-compile
	$(NPM_RUN) typecheck
	$(NPM_RUN) lint
	tests/ansible/lint
	cd packaging/mkdocs && flake8 . && mypy .
	shellcheck -x --severity=warning $$(grep -lE -d skip '^#(!/bin/(ba)?sh| shellcheck shell)' \
	    packaging/* packaging/package/* tests/harness/* tests/release/* tests/systemd/*) .ci/run

check: formatted lint
	$(NPM_RUN) test
	$(SIDE_BY_SIDE) -q test $(UNIT_QUICK)

format:
	JAVA_HOME=$(JDK25) $(MVN) spotless:apply
	$(NPM_RUN) format

dist:
	packaging/dist

packages: prepare-packages
	packaging/packages

.PHONY: release test-repository lint-workflows
# The key may come from the standard input, which apt must not read.
release:
	packaging/prepare repositories </dev/null
	packaging/release "$$KEY" "$$PREVIOUS"

test-repository: OLD_PACKAGES = target/packages-of/$(shell git rev-parse --short=8 $(or $(BEFORE),$(WITHOUT_REPOSITORY)))
test-repository:
	for purpose in repositories try-packages; do packaging/prepare $$purpose || exit; done
	$(MAKE) $(OLD_PACKAGES)
	$(if $(RELEASE),,rm -rf target/trial-release && tests/release/run target/trial-release)
	tests/systemd/repository "$(or $(RELEASE),target/trial-release)" $(OLD_PACKAGES)/*.deb

target/packages-of/%:
	$(call checkout,$*)
	target/before/packaging/packages
	mkdir -p $(@D) && mv target/before/target/packages $@

lint-workflows:
	packaging/prepare workflows
	target/actionlint/bin/actionlint

check-packages: packages
	packaging/prepare check-packages
	packaging/check-packages

test-packages: check-packages
	packaging/prepare try-packages
	tests/systemd/packages target/packages/*.deb
	tests/systemd/services target/packages/*.deb

test-rpm: packages
	packaging/prepare try-packages
	tests/systemd/rpm target/packages/*.rpm

test-month: packages
	packaging/prepare try-packages
	tests/systemd/healthcheck target/packages/*.deb
	tests/systemd/month target/packages/*.deb

test-ansible: $(if $(DEB),,packages)
	for purpose in try-packages repositories ansible try-ansible; do packaging/prepare $$purpose || exit; done
	tests/ansible/run $(or $(DEB),target/packages/*.deb) $(ARGS)

test-bucket:
	packaging/prepare bucket
	$(MAKE) lab stories TEST='Bucket*Test,Backup*Test,*BackupTest,RestoreTest' STORY=bucket.story

test-templates:
	for purpose in test templates; do packaging/prepare $$purpose || exit; done
	tests/applications/test-scripts $(TEMPLATES)

test-applications: $(if $(DEB),,packages)
	for purpose in test try-packages applications vms; do packaging/prepare $$purpose || exit; done
	tests/applications/run $(or $(DEB),target/packages/*.deb) $(TEMPLATES)

$(FEATURE_TESTS) watch-cost: $(if $(DEB),,packages)
	for purpose in test try-packages applications; do packaging/prepare $$purpose || exit; done
	tests/applications/$(@:test-%=%) $(or $(DEB),target/packages/*.deb) $(ARGS)

test-vms: $(if $(DEB),,packages)
	packaging/prepare vms
	for release in $(or $(RELEASES),12 13); do \
	    tests/vms/run $(or $(DEB),target/packages/*.deb) $$release $(SCENARIOS) || exit; done

test-selinux test-images: $(if $(DEB),,packages)
	packaging/prepare vms
	for release in $(or $(RELEASES),12 13); do \
	    tests/vms/$(@:test-%=%) $(or $(DEB),target/packages/*.deb) $$release || exit; done

# A second build must give the same bytes. Then it builds the commit BEFORE, and upgrades from it.
try-packages: packages
	cp target/packages/SHA256SUMS target/first-build
	packaging/packages
	cmp target/packages/SHA256SUMS target/first-build
	packaging/prepare try-packages
	$(call checkout,$(or $(BEFORE),HEAD~1))
	target/before/packaging/packages
	tests/systemd/packages target/before/target/packages/*.deb target/packages/*.deb

lab: prepare-test $(BUILT)
	rm -f tests/lab/target/failures.txt
	mvn -B -pl tests/lab test -Pacceptance $(LAB_OPTIONS) $(if $(TEST),-Dtest=$(TEST)) \
	    $(if $(SEED),-Dadmin.seed=$(SEED)) $(if $(ACTS),-Dadmin.acts=$(ACTS)) $(if $(KIND),-Dadmin.kind=$(KIND)) \
	    || { test ! -e tests/lab/target/failures.txt || head -n 31 tests/lab/target/failures.txt; exit 1; }

stories: prepare-test $(BUILT)
	$(MVN) compile -pl tests/lab
	$(NPM_RUN) stories $(STORY_OPTIONS) $(notdir $(STORY))

screenshot: prepare-test $(BUILT)
	$(MVN) compile -pl tests/lab
	$(NPM_RUN) readme

site:
	packaging/prepare site
	rm -rf target/site
	packaging/site target/site

test-site: prepare-test site
	$(NPM_RUN) site

# The first release's own tests drive today's tree, as scripts that were written for it would.
compatibility: prepare-test $(BUILT)
	$(call checkout,$(FIRST_RELEASE))
	git -C target/before apply $(CURDIR)/tests/lab/first-release/*.patch
	cd target/before && mvn -B -pl lab test -Pacceptance $(if $(TEST),-Dtest=$(TEST)) \
	    -Dsafekit.dist=$(CURDIR)/target/safekit

mixed-versions: prepare-test $(BUILT)
	$(call checkout,$(WITHOUT_ARBITERS))
	target/before/packaging/dist
	$(MAKE) lab TEST='ArbiterCommandsTest#mixed*' LAB_OPTIONS=-Dsafekit.older=$(CURDIR)/target/before/target/safekit

demo: prepare-demo $(BUILT)
	$(MVN) compile -pl tests/lab
	$(JDK25)/bin/java --enable-native-access=safekit.lab -p tests/lab/target/classes \
	    -m safekit.lab/safekit.lab.demo.Main $(ARGS)

# Only when a source is newer: tests, demo and figures need a tree, not a new one.
$(BUILT): $(shell find $(wildcard libraries/*/src/main programs/*/src/main) programs/console \
    templates packaging pom.xml docs/manual docs/*.md \
    \( -name target -o -path programs/console/node_modules -o -path programs/console/stories \) -prune -o -type f -print)
	packaging/dist

# An area that cannot be measured is refused before the tree is built.
bench:
	$(MVN) compile -pl tests/bench -am
	$(BENCH) "$(AREA)" --check
	$(MAKE) $(BUILT)
	$(if $(BEFORE),$(call checkout,$(BEFORE)) && target/before/packaging/dist)
	$(BENCH) "$(AREA)" $(if $(QUICK),--quick) $(if $(ONLY),--only=$(ONLY)) $(if $(TARGETS),--targets=$(TARGETS))

charts:
	$(if $(AREA),cp $(AREA:%=target/bench/%.csv) tests/bench/results)
	tests/bench/charts

soak: prepare-test $(BUILT)
	$(MAKE) sim SEEDS=$(or $(SEEDS),200000) COMMIT=write
	$(MAKE) sim SEEDS=$(or $(SEEDS),200000) COMMIT=sync
	$(MAKE) sim SEEDS=$(or $(SEEDS),200000) WITH=arbiter
	$(MAKE) sim SEEDS=$(or $(SEEDS),200000) WITH=bucket
	$(MAKE) sim SEEDS=$(or $(SEEDS),200000) WITH=fencing
	mvn -B -pl tests/sim -am test -Dtest=FarmSeedsTest -Dsurefire.failIfNoSpecifiedTests=false \
	    -Dsim.farm.seeds=10000 -Dsim.farm.nodes=64 -Dtest.timeout='3 h'
	mvn -B -pl libraries/core test -Dtest='RuleFuzzTest,ModulePropertyTest,XmlReaderAgainstWoodstoxTest' \
	    -Dfuzz.rules=1000000 -Dfuzz.documents=1000000 -Dtest.compiler.level=4 -Dtest.timeout='3 h'
	$(MAKE) fuzz MINUTES=$(or $(FUZZ_MINUTES),10)
	mvn -B -pl libraries/replication -am test -Dtest=DifferentialTest -Dsurefire.failIfNoSpecifiedTests=false \
	    -Dfsx.operations=$(or $(OPERATIONS),1000000) -Dtest.timeout='3 h'
	$(LONG_LAB) -Dtest='FaultOn*Test,PostgresTest,SqliteTest,ApplicationsTest' \
	    $(POWER_OFFS) -Dpower.commit=write -Duntar.files=20000
	$(LONG_LAB) -Dtest='PostgresTest,SqliteTest,ApplicationsTest' $(POWER_OFFS) -Dpower.commit=sync
	$(LONG_LAB) -Dtest='FaultOn*Test' -Dfaults.async=second
	$(LONG_LAB) -Dtest=DiskFaultTest -Dfaults.cells='.*'
	$(LONG_LAB) -Dtest=WitnessTest -Dwitness.rounds=50
	$(MAKE) days KIND=directory
	$(MAKE) days KIND=image
	$(LONG_LAB) -Dtest=ManyServersTest -Dfarm.servers=8
	$(LONG_LAB) -Dtest=ManyModulesTest -Dmodules.count=32
	$(LONG_LAB) -Dtest=SteadyTest -Dsteady.minutes=$(or $(MINUTES),45)
	$(MAKE) endurance
	$(MAKE) compatibility
	$(MAKE) mixed-versions
	$(MAKE) try-packages
	$(MAKE) test-month

# New inputs go to target/fuzz, where the next search continues. The corpus is only read.
fuzz:
	$(MVN) -Pfuzz -pl tests/architecture -am test-compile
	for parser in $(PARSERS); do mkdir -p target/fuzz/$$parser && \
	    $(JDK25)/bin/java -ea -Xmx512m -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \
	    -cp tests/architecture/target/test-classes:$$(cat tests/architecture/target/fuzz.classpath) -Dfuzz.parser=$$parser \
	    com.code_intelligence.jazzer.Jazzer --target_class=safekit.fuzz.Fuzz \
	    '--instrumentation_includes=safekit.**' --reproducer_path=target/fuzz \
	    -artifact_prefix=target/fuzz/$$parser- -max_total_time=$$((60 * $(or $(MINUTES),10))) \
	    -timeout=20 -max_len=4096 target/fuzz/$$parser $(CORPUS)/$$parser \
	    $$(test $$parser != xml || echo libraries/core/src/test/resources/config) || exit; done

endurance: prepare-test $(BUILT)
	$(LONG_LAB) -Dtest=EnduranceTest -Dendurance.minutes=$(or $(MINUTES),60)

# Processes live for seconds here, so Java compiles as in `make lab`.
days: prepare-test $(BUILT)
	mvn -B -pl tests/lab test -Pacceptance -Dtest=AdministratorTest -Dadmin.length=30 -Dadmin.kind=$(or $(KIND),directory) \
	    -Dadmin.seed=$(or $(SEED),1) -Dadmin.days=$(or $(DAYS),500) -Dadmin.only=$(ONLY) \
	    -Dadmin.pairs=$(or $(PAIRS),5) -Dadmin.attempts=$(or $(ATTEMPTS),60)

classes:
	$(MVN) compile -pl tests/sim -am

sim: classes
	$(SIM) $(if $(SEED),--seed $(SEED) $(STEPS:%=--steps %),--seeds $(or $(SEEDS),10000)) \
	    $(COMMIT:%=--commit %) $(WITH:%=--%) $(if $(DIGEST),--digest)

clean:
	$(MVN) clean
