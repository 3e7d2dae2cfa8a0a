# Every target says what it does behind two hashes; make help prints them.
.DEFAULT_GOAL := help
SHELL := bash
.SHELLFLAGS := -eu -o pipefail -c

TOOLS := $(CURDIR)/.cache/bin
STATICCHECK := $(TOOLS)/staticcheck
GOFUMPT := $(TOOLS)/gofumpt
GREMLINS := $(TOOLS)/gremlins
SOURCE_VET := $(TOOLS)/vet
# Oldest first.
RELEASES := 411b4f3 37c3795 e00f15e a146f21e 326287ca 99358b4a 523dc800 5fdad18d c62bafb2 6701c7f1
RELEASE := $(lastword $(RELEASES))
VERSION ?= $(shell git describe --tags --always --dirty)
PLATFORMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
# Counts, since go test now and then reports the end of a duration as a failure.
FUZZTIME ?= 20000x
# An input of these targets runs whole sessions.
SESSION_TARGETS := FuzzReferenceBroker FuzzReferenceBus FuzzReferenceNodes
SESSION_FUZZTIME := $(if $(filter file,$(origin FUZZTIME)),2000x,$(FUZZTIME))
OUT ?= assay-report
# A suite in a module of its own.
EXAMPLE := docs/examples/resp
# The module for what imports software under test. It also builds the drivers in Go, which the root module only embeds.
THIRD_PARTY := conformance/lab/thirdparty
THIRD_PARTY_PACKAGES := ./... $(addprefix github.com/assay/assay/conformance/drivers/,franz paho)

.PHONY: help
help: ## Print this list
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/^([a-z-]+):.*## /\1\t/' | expand -t 20

.PHONY: build
build: ## Build the command as ./assay
	go build -o assay ./cmd/assay

# Half of the tests' time is spent waiting for deadlines, so six packages, with four tests each, keep two cores busy. lint runs all of vet.
JOBS ?= 6

# The tests share the build cache with go run, so they keep its compiler flags. Only the NATS client, which is large and which the
# command does not import, gets its own. The tests build nats-server themselves.
TEST_ONLY_FLAGS ?= -gcflags='github.com/nats-io/...=-N -l -dwarf=false'
GO_TEST := GOGC=400 go test -timeout 20m -p $(JOBS) -parallel 4 -vet=off $(TEST_ONLY_FLAGS)

# go test compiles a package a second time, with its tests, and without inlining that takes half as long. These flags reach only the
# packages that a command names, so each large package gets a command of its own, and what it imports still comes from the cache.
LARGE_FLAGS ?= -gcflags='-l -dwarf=false'

# Lists the packages that have tests and meet a condition. With ./..., go test would also compile the lab's programs and their libraries.
tested = go list -find -f '{{if and (or .TestGoFiles .XTestGoFiles) ($(1))}}{{.ImportPath}}{{end}}' $(2)

# The packages that end in bench have no tests, and each would link nats-server.
THIRD_PARTY_TESTED := (cd $(THIRD_PARTY) && $(call tested,true,./...)) | grep -v 'bench$$'
THIRD_PARTY_TEST := packages=$$( $(THIRD_PARTY_TESTED) ) && (cd $(THIRD_PARTY) && $(GO_TEST) $$packages)

# impl is never among the large ones: its tests count allocations, which depend on inlining.
LARGE_PACKAGES := $(call tested,ge (len .GoFiles) 20,./cmd/... ./conformance/... ./model/...)

.PHONY: test
test: ## Run the quick tier of every package's tests, JOBS (6) packages at a time; needs nothing but Go; SLOW=1: with the slow tests
ifdef SLOW
	$(GO_TEST) $$($(call tested,true,./...))
	go -C $(EXAMPLE) test -vet=off .
	$(THIRD_PARTY_TEST)
else
	@export ASSAY_SKIP_SLOW=1; status=0; \
	large=$$($(LARGE_PACKAGES)); small=$$($(call tested,true,./...) | grep -vxF "$$large"); \
	$(GO_TEST) $$small || status=1; \
	go -C $(EXAMPLE) test -vet=off . & example=$$!; \
	$(THIRD_PARTY_TEST) & third_party=$$!; \
	xargs -P $(JOBS) -n 1 env $(GO_TEST) $(LARGE_FLAGS) <<<"$$large" || status=1; \
	wait $$example || status=1; \
	wait $$third_party || status=1; \
	exit $$status
endif

# The packages that start goroutines of their own.
CONCURRENT := ./conformance ./conformance/adapter ./conformance/internal/process/child ./conformance/deliverytest ./conformance/partstest ./conformance/stomptest ./conformance/testees/... ./conformance/internal/suite/gotestee ./conformance/internal/suite/testee ./model \
	./conformance/ssetest ./conformance/ssetest/internal/sseproxy ./conformance/ssetest/internal/ssewatch \
	./conformance/internal/connection/transport ./impl/stomp/broker ./impl/stomp/client ./impl/eventbus ./impl/eventbus/sse ./impl/eventbus/daemon ./impl/databus \
	./impl/databus/host ./impl/databus/socket ./impl/substrate ./impl/substrate/link ./impl/substrate/journal \
	./impl/substrate/relay/... ./impl/substrate/store/sqlite

# -race also checks every conversion of an unsafe pointer. SQLite, which is translated from C, would spend half of its time on that.
RACE_FLAGS := -race -gcflags='modernc.org/...=-d=checkptr=0 -dwarf=false'

.PHONY: test-race
test-race: ## Run the tests of concurrent code under the race detector; needs a C compiler
	go test $(RACE_FLAGS) -vet=off $(CONCURRENT)
	go -C $(THIRD_PARTY) test $(RACE_FLAGS) -vet=off ./sse

.PHONY: test-references
test-references: build ## Run every case of every suite on its reference
	printf '%s\n' delivery stomp stomp-client eventbus sse-client sse-server sse-proxy substrate databus parts | \
		xargs -P 2 -I{} ./assay test {} --format terminal --out $(OUT)/{}
	printf '%s\n' stomp sse-server sse-proxy | xargs -P 2 -I{} ./assay test {} --only 'leak/*' --format terminal --out $(OUT)/{}-leak

# The long checks take P, a protocol. eventbus includes SSE, and core is what belongs to no protocol.
PROTOCOLS := stomp eventbus substrate databus delivery core
PARTS.stomp := mutants instructions fuzz-mutants known-bugs fuzz-known-bugs lab-install lab-test
PARTS.eventbus := mutants lab-install lab-test llm-sdks
PARTS.substrate := mutants explore lockstep faults
PARTS.databus := mutants explore lockstep
PARTS.delivery := lab-install lab-test
PARTS.core := lab-install lab-test platforms
ifneq ($(filter-out $(PROTOCOLS),$(P))$(word 2,$(P)),)
$(error P is one of: $(PROTOCOLS))
endif

# A package belongs to a protocol by its path. The package fuzz serves all, and its tests belong to one by their names.
PATHS.stomp := stomp|testees
PATHS.eventbus := eventbus|/sse|/adapters|llm
PATHS.substrate := substrate|storefuzz
PATHS.databus := databus
PATHS.delivery := delivery|/drivers
OF_A_PROTOCOL := $(PATHS.stomp)|$(PATHS.eventbus)|$(PATHS.substrate)|$(PATHS.databus)|$(PATHS.delivery)
OWN_PATHS := $(if $(filter core,$(P)),grep -vE '$(OF_A_PROTOCOL)',grep -E '$(PATHS.$(P))')
OWN_NAMES := $(if $(filter core,$(P)),grep -viE 'stomp|eventbus|substrate|databus',grep -iE '$(P)')
PACKAGES := $$(go list ./... | grep -v '/fuzz$$' | $(OWN_PATHS))
# delivery has none there, which grep reports as 1.
FUZZ_TESTS := "^($$(go test ./fuzz -list . | grep -E '^(Test|Fuzz)' | { $(OWN_NAMES) || [ $$? = 1 ]; } | paste -sd '|'))$$"

.PHONY: test-full
test-full: ## Run the long checks of one protocol, as in P=stomp, or of all, for hours; a part that has passed is not run again until its files change
	@.ci/full $(foreach p,$(or $(P),$(PROTOCOLS)),$(addprefix $(p):,test-long test-long+RACE=1 fuzz-smoke $(PARTS.$(p))))

# For .ci/full: the folders of other protocols' packages that neither P's packages nor their tests import. core depends on everything.
.PHONY: unused-packages
unused-packages:
ifneq ($(P),core)
	@comm -23 <(go list ./... | grep -E '$(OF_A_PROTOCOL)' | sort) <(go list -deps -test $(PACKAGES) | sort) | sed "s|^$$(go list -m)/||"
endif

# The tests of STOMP's broker cases take most of an hour on two slow cores. Most others wait, and two at a time would leave a core idle.
LONG_TEST := ASSAY_FULL=1 GOGC=400 go test -count 1 -timeout 90m $(if $(RACE),,-p 3 -parallel 4)

# Most protocols have no package there, which grep reports as 1.
LONG_THIRD_PARTY_TEST := $(THIRD_PARTY_TESTED) | { $(OWN_PATHS) || [ $$? = 1 ]; } | (cd $(THIRD_PARTY) && xargs -r env $(LONG_TEST) $(if $(RACE),$(RACE_FLAGS)))

# Under the race detector the full tier of these takes hours. It has more seeds and rows than the quick tier, and runs without the detector.
QUICK_UNDER_RACE := /model/|/stomptest/internal/server$$

.PHONY: test-long
test-long: ## Run the full tier of every package's tests, with new seeds; takes P; RACE=1: under the race detector
ifndef RACE
	status=0; \
	$(LONG_TEST) $(PACKAGES) || status=1; \
	$(LONG_TEST) ./fuzz -run $(FUZZ_TESTS) || status=1; \
	$(LONG_THIRD_PARTY_TEST) || status=1; \
	exit $$status
else
	status=0; \
	$(LONG_TEST) $(RACE_FLAGS) $$(printf '%s\n' $(PACKAGES) | grep -vE '$(QUICK_UNDER_RACE)') || status=1; \
	$(LONG_TEST) $(RACE_FLAGS) ./fuzz -run $(FUZZ_TESTS) || status=1; \
	$(LONG_THIRD_PARTY_TEST) || status=1; \
	printf '%s\n' $(PACKAGES) | { grep -E '$(QUICK_UNDER_RACE)' || [ $$? = 1 ]; } | xargs -r go test $(RACE_FLAGS) -timeout 40m || status=1; \
	exit $$status
endif

EXPLORED := $(if $(P),$(filter substrate databus,$(P)),substrate databus)

.PHONY: explore
explore: ## Explore the models of substrate and data bus exhaustively; takes P
	for protocol in $(EXPLORED); do go run ./cmd/assay explore $$protocol; done

.PHONY: lockstep
lockstep: ## Run substrate and data bus in lockstep with their models, at length; takes P
	$(foreach p,$(EXPLORED),go run ./cmd/assay fuzz $(p) --only '**/model/*' --for 3m --out .cache/lockstep/$(p);)

.PHONY: compat
compat: ## Run the examples of the released manual, compare the wording of checks with each release, and open what they stored; SLOW_DONE=1: without the slow tests
	ASSAY_SKIP_SLOW=$(SLOW_DONE) .ci/compat $(RELEASES)

# The binaries are discarded, so they are not optimised.
UNOPTIMISED := -gcflags='all=-N -l -dwarf=false'

.PHONY: cross
cross: $(SOURCE_VET) ## Build and vet for Windows and macOS
	for os in windows darwin; do GOOS=$$os GOGC=200 $(SOURCE_VET) ./...; GOOS=$$os go build $(UNOPTIMISED) -ldflags=-w -o /dev/null ./cmd/assay; done
	cd $(THIRD_PARTY); for os in windows darwin; do GOOS=$$os GOGC=200 $(SOURCE_VET) $(THIRD_PARTY_PACKAGES); done

$(SOURCE_VET): $(wildcard .ci/vet/*)
	go -C .ci/vet build -o $@ .

.PHONY: platforms
platforms: ## Run the Windows build under wine and the arm64 build under qemu; installs both
	.ci/platforms

.PHONY: dist
dist: ## Write static archives, wheels and npm packages of VERSION for PLATFORMS, with checksums, into dist
	.ci/dist $(VERSION) $(PLATFORMS)

.PHONY: fuzz-smoke
fuzz-smoke: ## Run each fuzz target FUZZTIME (20000x; 2000x if it runs sessions): times, or a duration such as 1h; takes P
	@for package in $$(grep -rl --include='*_test.go' --exclude-dir=.cache '^func Fuzz' . | xargs -n1 dirname | sort -u); do \
		if [ $$package = ./fuzz ]; then targets=$(FUZZ_TESTS); elif echo $$package | $(OWN_PATHS) -q; then targets=.; else continue; fi; \
		go -C $$package test -list "$$targets" | sed -n '/^Fuzz/p' | while read -r target; do \
			echo "fuzz $$target in $$package"; \
			case " $(SESSION_TARGETS) " in *" $$target "*) time=$(SESSION_FUZZTIME);; *) time=$(FUZZTIME);; esac; \
			out=$$(go -C $$package test -run '^$$' -fuzz "^$$target$$" -fuzztime $$time -fuzzminimizetime 1x 2>&1) || { echo "$$out"; exit 1; }; \
			echo "$$out" | tail -n 3; \
		done; \
	done

# Go plays a target's seeds before any mutation. The count is below theirs, so that no input is random.
.PHONY: fuzz-seeds
fuzz-seeds: ## Run one target for a moment under go test -fuzz, with its instrumentation and worker processes
	go test ./impl/substrate/wire -vet=off -run '^$$' -fuzz '^FuzzDecode$$' -fuzztime 80x

.PHONY: bench
bench: ## Print the speed ratios of codec, broker, client, event bus, data bus, substrate and explorer beside their peers; fail at the end if a whole confidence interval misses its goal
	@missed=0; \
	measure() { echo "go test $$*"; go test "$$@" -count 1 -timeout 20m || missed=1; }; \
	measure ./impl/stomp/frame -run '^TestRatios$$' -ratios -v; \
	measure ./impl/stomp/broker -run '^$$' -bench . -benchtime 1s; \
	measure ./impl/stomp/client -run '^$$' -bench Ratios -benchtime 25x; \
	measure ./conformance/stomptest/internal/server/stress -run '^$$' -bench . -benchtime 5x; \
	measure ./conformance/stomptest -run '^$$' -bench FuzzBroker -benchtime 5s; \
	measure ./conformance/stomptest -run '^$$' -bench Watch -benchtime 1x; \
	measure ./conformance/ssetest/internal/ssewatch -run '^$$' -bench Watch -benchtime 20000x; \
	measure ./conformance/ssetest/internal/sseserver -run '^$$' -bench SoundFeed -benchtime 1x; \
	measure ./conformance/deliverytest -run '^$$' -bench Memory -benchtime 1x; \
	measure ./conformance/partstest -run '^$$' -bench . -benchtime 1s; \
	measure ./conformance/lab -run '^$$' -bench PartsInStores -benchtime 1x; \
	measure -C $(THIRD_PARTY) ./eventbusbench -run '^$$' -bench Ratios -benchtime 11x; \
	measure -C $(THIRD_PARTY) ./eventbusbench -run '^$$' -bench Heap -benchtime 1x; \
	measure ./impl/databus/growth -run '^$$' -bench Growth -benchtime 1x; \
	measure ./impl/databus/growth -run '^$$' -bench Ratios -benchtime 7x -v; \
	measure -C $(THIRD_PARTY) ./substratebench -run '^$$' -bench Ratios -benchtime 1x -v; \
	measure ./model -run '^$$' -bench . -benchtime 1x; \
	if command -v spin >/dev/null; then measure ./model -run Spin -spin 3 -v; else echo "spin is not installed: the explorer is not measured beside it"; fi; \
	exit $$missed

.PHONY: lint
lint: $(STATICCHECK) $(GOFUMPT) ## Vet, staticcheck, shellcheck, formatting, and the lab's Python and JavaScript
	go vet ./...
	$(STATICCHECK) ./...
	for module in $(EXAMPLE) .ci/vet; do (cd $$module && go vet . && $(STATICCHECK) .); done
	cd $(THIRD_PARTY); go vet $(THIRD_PARTY_PACKAGES); $(STATICCHECK) $(THIRD_PARTY_PACKAGES)
# These modules follow the versions in go.mod, and only the long checks build the second.
	go -C $(THIRD_PARTY) mod tidy -diff
	go -C conformance/lab/parts mod tidy -diff
	shellcheck .ci/run .ci/full .ci/compat .ci/dist .ci/platforms .ci/lab-reports .ci/lint-scripts
	.ci/lint-scripts
	@unformatted=$$($(GOFUMPT) -l .ci cmd conformance corpus docs fuzz impl model spec); if [ -n "$$unformatted" ]; then echo "not formatted:"; echo "$$unformatted"; exit 1; fi

.PHONY: linters
linters: $(STATICCHECK) $(GOFUMPT) $(SOURCE_VET) ## Fetch and build what lint and cross run

$(STATICCHECK):
	GOBIN=$(TOOLS) go install honnef.co/go/tools/cmd/staticcheck@v0.8.2

$(GOFUMPT):
	GOBIN=$(TOOLS) go install mvdan.cc/gofumpt@v0.12.0

.PHONY: mutants
mutants: ## Build the reference with each recorded fault and see it caught; PART=1/4: with every fourth; FRESH=1: only those of which there is no record; P: those of a protocol, and the record stays; SAMPLE=1: every 120th and the new ones; LEFT_OUT=1: 60 of STOMP, without their own cases
ifdef SAMPLE
	go test ./fuzz/mutants -run '^TestEveryMutantIsCaught$$' -part 1/120 -since $(RELEASE) -v -count 1
else ifdef LEFT_OUT
	go test ./fuzz/mutants -run '^TestMutantsAreCaughtWithoutTheirCases$$' -left-out -parallel 2 -v -count 1 -timeout 2h
else
	go test ./fuzz/mutants -run '^Test(EveryMutantIsCaught|ReferenceIsNoMutant)$$/$(P)' $(if $(FRESH),-fresh,$(if $(PART)$(P),-part $(or $(PART),1/1),-all)) -v -count 1 -timeout 4h
endif

.PHONY: fuzz-mutants
fuzz-mutants: ## Fuzz SAMPLE (40) STOMP broker mutants for 30 s each and one at a time, without the fixed cases, and see 80 % found
	go test ./fuzz/mutants -run '^TestFuzzingFindsMutants$$' -results "$$(mktemp -d)" -sample $(or $(SAMPLE),40) -parallel 1 -v -count 1 -timeout 1h

.PHONY: yardstick
yardstick: ## Count the frozen mechanical mutants of the STOMP broker that test and 30 s of fuzz catch; ARGS="-open" takes the others
	go build -o .cache/bin/assay ./cmd/assay
	go run ./fuzz/internal/yardstick $(ARGS) .cache/bin/assay

# Packages with operators to change, and the least share of the changes, in percent, that the package's own tests must notice.
GREMLINS_IN ?= impl/stomp/frame impl/stomp/session impl/stomp/broker/hub impl/stomp/broker impl/eventbus impl/eventbus/sse
EFFICACY := 90

# Subpackages are left out by their slash. The properties draw the same cases each time, and leave no failures behind for
# the next change to fail on.
.PHONY: gremlins
gremlins: $(GREMLINS) ## Change one operator at a time and see the tests notice; GREMLINS_IN=impl/stomp/frame: in that package
	@for package in $(GREMLINS_IN); do \
		echo "gremlins in $$package"; \
		RAPID_SEED=1 RAPID_NOFAILFILE=true RAPID_SHRINKTIME=0s GOFLAGS="-count=1 -vet=off" \
			$(GREMLINS) unleash --workers 1 --timeout-coefficient 10 --exclude-files / --output-statuses lt \
			--threshold-efficacy $(EFFICACY) ./$$package; \
	done

$(GREMLINS):
	GOBIN=$(TOOLS) go install github.com/go-gremlins/gremlins/cmd/gremlins@v0.6.0

.PHONY: instructions
instructions: ## Count the codec's instructions under valgrind and hold them to their limits
	go test ./impl/stomp/frame -run '^TestInstructions$$' -callgrind -v -count 1

# With RabbitMQ, one real target for each suite that has one.
LAB_SAMPLE := stomp.py qwen-bus-0.35.1 eventsource sse-starlette nginx-unbuffered eventsource-replay

.PHONY: lab-install
lab-install: ## Install the third-party brokers, daemons and client libraries of the lab; takes P; SAMPLE=1: those that the gate judges
	conformance/lab/install.sh $(if $(SAMPLE),--strict rabbitmq $(LAB_SAMPLE),$(filter stomp eventbus delivery,$(P)))

LAB_SUITES.stomp := stomp|stomp-client
LAB_SUITES.eventbus := eventbus|sse-.*
LAB_SUITES.delivery := delivery
LAB_TEST := ASSAY_LAB=1 go test -count 1 -timeout 60m -parallel 2 -p 1 -v

.PHONY: lab-test
lab-test: ## Judge all that is installed against its baseline, and test the lab itself, in real processes and a real browser; takes P; SAMPLE=1: one target a suite
ifdef SAMPLE
	$(MAKE) build
	printf '%s\n' rabbitmq:tcp $(LAB_SAMPLE) | xargs -P 2 -n 1 ./assay lab test
else
ifneq ($(P),core)
	$(LAB_TEST) -run '^TestLabKeepsItsBaselines$$/^($(if $(P),$(LAB_SUITES.$(P)),.*))$$' ./cmd/assay
endif
ifeq ($(filter-out stomp,$(P)),)
	$(LAB_TEST) -run '^TestLab' ./conformance/stomptest/internal/application
	$(LAB_TEST) -run '^TestLabAccounting$$' ./conformance/lab
endif
ifeq ($(filter-out core,$(P)),)
	$(LAB_TEST) -run 'Lab|Broker|Browser|Profile|Client|Testee|Qwen|Daemon' -skip 'TestLab(KeepsItsBaselines|Accounting)' ./conformance/lab/... ./conformance/report ./cmd/assay
endif
endif

.PHONY: lab-reports
lab-reports: build ## Rewrite the lab's checked-in reports from the results of lab-test
	.ci/lab-reports ./assay lab-report

.PHONY: llm-sdks
llm-sdks: ## Compare the models of LLM streams with the Python and JavaScript SDKs of OpenAI and Anthropic
	conformance/lab/install.sh --strict llm-sdks
	$(LAB_TEST) ./conformance/lab/internal/llmsdks

.PHONY: soak
soak: ## Judge RabbitMQ and ActiveMQ Classic TIMES (20) and see the same verdict of every case each time
	ASSAY_LAB=1 go test ./cmd/assay -run '^TestLabSoak$$' -soak $(or $(TIMES),20) -count 1 -timeout 3h -v

# Each round has a seed of its own, which it prints: SEED=N runs the round of that seed again, and TIMES rounds from there on if that is given.
KILL_SIZES := -kill-cycles 500 -kill-messages 100000
FAULT_SIZES := -cluster-ops 10000 -cluster-faults 18 -hostile-frames 100000 -clock-rounds 12 -full-points 40
FAULTS := Test(KilledProcesses|ClusterFails|HostilePeer|ClockJumps.*|Full(Disk|File)OfAPeer)
DISKS := Test(DiskFullAtEachPoint|FullDisk|FullFile|ReadOnlyDisk|ReadOnlyFile|DamagedPage|Kill)
.PHONY: faults
faults: ## Kill processes and a cluster, fill disks, set clocks, send hostile frames, TIMES (2) times; SEED=N: that round again
	@first=$(or $(SEED),$$(date +%s)); times=$(or $(TIMES),$(if $(SEED),1,2)); \
	for round in $$(seq $$times); do \
		seed=$$((first + round - 1)); \
		echo "faults of the substrate, round $$round of $$times: make faults SEED=$$seed runs it again"; \
		go test ./impl/substrate/store/sqlite -run '^$(DISKS)$$' -disk-points 120 -v -count 1 -timeout 20m | grep --line-buffered -v '^=== \|^    --- PASS'; \
		ASSAY_FULL=1 go test ./impl/substrate -run '^$(FAULTS)$$' $(KILL_SIZES) -kill-seed $$seed $(FAULT_SIZES) -fault-seed $$seed -v -count 1 -timeout 60m \
			| grep --line-buffered -v '^=== \|^    --- PASS'; \
	done

.PHONY: known-bugs
known-bugs: ## Install old releases of client libraries and find their known bugs again
	conformance/testees/releases/install.sh --strict
	ASSAY_KNOWN_BUGS=1 go test -count 1 -timeout 30m -v -run '^Test(KnownBugsAreRediscovered|WatchFindsKnownBugs)$$' ./conformance/testees/releases

.PHONY: fuzz-known-bugs
fuzz-known-bugs: ## Fuzz the releases with and without each known decoding bug for 3,000 sessions, and see 80 % found
	conformance/testees/releases/install.sh --strict
	ASSAY_KNOWN_BUGS=1 go test -count 1 -timeout 90m -v -run '^TestFuzzingFindsDecodingBugs$$' ./conformance/testees/releases

.PHONY: clean
clean: ## Remove what these targets made
	rm -rf assay assay-report lab-report dist .cache
