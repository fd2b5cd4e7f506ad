# One entry for everything; each target can be run alone. Needs root for what mounts or makes namespaces.
# .mvn/maven.config turns off resumed downloads, which are not safe while several Mavens run.
MVN := mvn -B -q
# Expanded at each use, because packaging/prepare may install the JDK during this run.
JDK25 = $(shell packaging/jdk)
export JAVA_HOME = $(shell packaging/jdk 2>/dev/null)
# Two parts at once, and three test classes of each: most of them wait for something.
SIDE_BY_SIDE = mvn -B -T2 -Dtest.processes=3
PARTS = $(patsubst %/pom.xml,%,$(wildcard libraries/*/pom.xml programs/*/pom.xml tests/*/pom.xml))
PART_DIRECTORY = $(filter %/$(PART),$(PARTS))
PART_TESTS = $(if $(PART_DIRECTORY),$(shell find $(PART_DIRECTORY)/src/test/java -name '*Test.java' \
    -path '*/java/*$(PACKAGE:%=/%/)*' -printf '%P,'))
SIM = $(JDK25)/bin/java -XX:+UseSerialGC -cp libraries/core/target/classes:tests/sim/target/classes safekit.sim.Main

BENCH = $(JDK25)/bin/java --enable-native-access=safekit.lab -p tests/lab/target/classes:tests/bench/target/classes \
    $(if $(BEFORE),-Dsafekit.before=target/before/target/safekit) -m safekit.bench/safekit.bench.run.Main
NPM_RUN := packaging/npm-run
# packaging/prepare puts Maven and Node.js there if the machine has no suitable version.
export PATH := $(CURDIR)/target/maven/bin:$(CURDIR)/target/nodejs/bin:$(PATH)
BUILT := target/safekit/Application_Modules/demo/notes.safe
CORPUS := tests/architecture/src/test/corpus
PARSERS := $(notdir $(wildcard $(CORPUS)/*))
PREVIOUS_RELEASE := 87c1e46d
# Puts the sources of an earlier commit into target/before.
checkout = rm -rf target/before && git clone -q . target/before && git -C target/before checkout -q $(1)
# Java compiles for speed here, as it does in use.
LONG_LAB := mvn -B -pl tests/lab test -Pacceptance -Dlab.java.options= -Dtest.compiler.level=4

.PHONY: help prepare-demo prepare-test prepare-packages part check formatted lint lint-workflows format dist tree \
    test-classes packages old-packages release sbom screenshot site demo bench charts long-unit long-lab fuzz endurance \
    days classes sim clean

help:
	@echo "make demo      shows a failover, a farm and the console; ARGS=--exit ends it"
	@echo "make dist      builds target/safekit, a relocatable installation"
	@echo "make packages  builds a .deb and an .rpm in target/packages"
	@echo "make site      builds the documentation site in target/site"
	@echo "make release   builds signed repositories in target/release: KEY=file"
	@echo
	@echo "make format    formats the sources"
	@echo "make lint      runs the linters and type checkers"
	@echo "make check     format check, lint and quick unit tests: before each commit"
	@echo "make part      the unit tests of a part or package: PART=core PACKAGE=mirror"
	@echo "make test      the quick tests"
	@echo "make routine   unit tests, and the other suites in turn, for about two hours"
	@echo "make test-all  every suite, for hours; ARGS=--resume continues it"
	@echo "tests/run      any suite, area or single test: see tests/run --help"
	@echo
	@echo "make sim       simulates failures: SEEDS=100000, or SEED=7 to replay one"
	@echo "make soak      the random tests at full size; includes days, fuzz, endurance"
	@echo "make bench     measures speed: AREA=replication QUICK=1"
	@echo
	@echo "More options: docs/testing.md, docs/design/benchmarks.md, docs/releasing.md"

include tests/targets.mk

# Installs what is missing on this machine before anything is built.
prepare-demo prepare-test prepare-packages:
	packaging/prepare $(@:prepare-%=%)

# The parts that it depends on are compiled, but their tests are not selected.
part:
	@test -n "$(PART_DIRECTORY)" || { echo "usage: make part PART=NAME [PACKAGE=NAME], with one of: $(notdir $(PARTS))" >&2; exit 2; }
	@test -n "$(PART_TESTS)" || { echo "$(PART) has no tests in a package $(PACKAGE)" >&2; exit 2; }
	@$(SIDE_BY_SIDE) -q -pl $(PART_DIRECTORY) -am test -DexcludedGroups=lab,slow \
	    -Dsurefire.failIfNoSpecifiedTests=false -Dtest=$(PART_TESTS)
	@echo "The tests have passed."

formatted:
	$(MVN) spotless:check
	$(NPM_RUN) formatted

.PHONY: lint-java lint-scripts
lint: lint-scripts lint-java

lint-java:
	$(SIDE_BY_SIDE) -q -Plint test-compile

lint-scripts:
	packaging/prepare lint
	$(NPM_RUN) typecheck
	$(NPM_RUN) lint
	tests/ansible/lint
	for directory in packaging/mkdocs tests/runner; do (cd $$directory && flake8 . && mypy .) || exit; done
	cd tests/runner && flake8 ../shell-rules && mypy ../shell-rules
	tests/shellcheck
	tests/shell-rules
	tests/bench/charts --check

check: formatted lint
	tests/run quick-unit

format:
	$(MVN) spotless:apply
	$(NPM_RUN) format

dist:
	packaging/dist

packages: prepare-packages
	packaging/packages

# The key may come from the standard input, which apt must not read.
release:
	packaging/prepare repositories </dev/null
	packaging/release "$$KEY" "$$PREVIOUS"

sbom: packages
	packaging/prepare sbom
	packaging/sbom target/packages/*.deb target/safekit.cdx.json

# For the prerequisites in tests/suites.ini.
test-classes:
	$(SIDE_BY_SIDE) -q test-compile $(TESTED_PARTS:%=-pl % -am)

tree: $(BUILT)

old-packages: OLD = packages-of/$(shell git rev-parse --short=8 $(or $(BEFORE),$(PREVIOUS_RELEASE)))
old-packages:
	$(MAKE) target/$(OLD)
	ln -sfn $(OLD) target/old-packages

target/trees/%:
	$(call checkout,$*)
	target/before/packaging/dist
	mkdir -p $(@D) && mv target/before/target/safekit $@

target/packages-of/%:
	$(call checkout,$*)
	target/before/packaging/packages
	mkdir -p $(@D) && mv target/before/target/packages $@

lint-workflows:
	packaging/prepare workflows
	target/actionlint/bin/actionlint

screenshot: prepare-test $(BUILT)
	$(MVN) compile -pl tests/lab
	$(NPM_RUN) readme

site:
	packaging/prepare site
	rm -rf target/site
	packaging/site target/site

demo: prepare-demo $(BUILT)
	$(MVN) compile -pl tests/lab
	$(JDK25)/bin/java --enable-native-access=safekit.lab -p tests/lab/target/classes \
	    -m safekit.lab/safekit.lab.demo.Main $(ARGS)

# Only when a source is newer: tests, demo and figures need a tree, not a new one. A directory shows deletions.
SOURCES := $(shell find $(wildcard libraries/*/src/main programs/*/src/main) programs/console \
    templates packaging pom.xml libraries/*/pom.xml programs/*/pom.xml .mvn docs \
    \( -name target -o -path programs/console/node_modules -o -path programs/console/stories \) -prune -o -print)
$(BUILT): $(SOURCES)
	packaging/dist
target/packages/SHA256SUMS: $(SOURCES)
	packaging/packages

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

# For the suites long/* in tests/suites.ini.
long-unit:
	mvn -B $(IN:%=-pl %) -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest.timeout='3 h' \
	    $(REPORTS:%=-Dtest.reports=%) -Dtest='$(TEST)' $(OPTIONS)

long-lab:
	$(LONG_LAB) $(REPORTS:%=-Dtest.reports=%) -Dtest='$(TEST)' $(OPTIONS)

endurance: prepare-test $(BUILT)
	$(LONG_LAB) -Dtest=EnduranceTest -Dendurance.minutes=$(or $(MINUTES),60)

# Processes live for seconds here, so Java compiles as in `make lab`.
days: prepare-test $(BUILT)
	mvn -B -pl tests/lab test -Pacceptance -Dtest=AdministratorTest -Dadmin.length=30 -Dadmin.kind=$(or $(KIND),directory) \
	    -Dadmin.seed=$(or $(SEED),1) -Dadmin.days=$(or $(DAYS),500) -Dadmin.only=$(ONLY) \
	    -Dadmin.pairs=$(or $(PAIRS),5) -Dadmin.attempts=$(or $(ATTEMPTS),60) $(REPLICA:%=-Dadmin.replica=true)

classes:
	$(MVN) compile -pl tests/sim -am

sim: classes
	$(SIM) $(if $(SEED),--seed $(SEED) $(STEPS:%=--steps %),--seeds $(or $(SEEDS),10000)) \
	    $(COMMIT:%=--commit %) $(WITH:%=--%) $(if $(DIGEST),--digest)

clean:
	$(MVN) clean
