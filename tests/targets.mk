# Make targets that are other names for selections of tests/run.
comma := ,
# The suite $(1), narrowed to $(2) unless that is empty.
only = '$(1)\#$(2)'
guests = $(foreach release,$(or $(RELEASES),12 13),$(call only,guests/$(1)-$(release),$(2)))

suites.test = quick $(ARGS)
suites.routine = routine $(ARGS)
suites.test-all = all $(ARGS)
suites.soak = soak $(ARGS)
suites.test-extended = 'unit/*-extended' safety $(ARGS)
suites.unit = unit $(UNIT_OPTIONS)
suites.lab = $(patsubst %,'lab/%',$(subst $(comma), ,$(or $(TEST),*Test))) $(LAB_OPTIONS) \
    $(SEED:%=-Dadmin.seed=%) $(ACTS:%=-Dadmin.acts=%) $(KIND:%=-Dadmin.kind=%) $(REPLICA:%=-Dadmin.replica=true)
suites.stories = $(or $(foreach name,$(notdir $(STORY)),'stories/$(basename $(basename $(name)))$(if $(suffix $(name)),,*)'),console)
suites.test-site = stories/site
suites.test-bucket = 'lab/Bucket*' backups stories/bucket
suites.compatibility = $(call only,compatibility,$(TEST))
suites.mixed-versions = lab/mixed-versions
suites.check-packages = packages/contents
suites.test-packages = packages/contents packages/deb systemd/services
suites.try-packages = packages/reproducible packages/upgrade
suites.test-rpm = packages/rpm
suites.test-repository = packages/repository
suites.test-month = systemd/healthcheck systemd/month
suites.test-ansible = $(call only,ansible,$(ARGS))
suites.test-templates = $(call only,scripts/templates,$(TEMPLATES))
suites.test-applications = $(if $(TEMPLATES),$(call only,applications/run-servers,$(TEMPLATES)),'applications/run-*' guests/nfs-12)
suites.test-isolated-drill = $(call only,applications/isolated-drill,$(ARGS))
$(foreach name,changes crashes learned-services mails package-upgrades repair unreplicated, \
    $(eval suites.test-$(name) = applications/$(name)))
suites.test-vms = $(call guests,faults,$(SCENARIOS))
suites.test-images = $(call guests,images)
suites.test-selinux = $(call guests,selinux)

TEST_TARGETS := $(patsubst suites.%,%,$(filter suites.%,$(.VARIABLES)))
.PHONY: $(TEST_TARGETS)
$(TEST_TARGETS):
	tests/run $(strip $(suites.$@))
