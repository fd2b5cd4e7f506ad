# For packaging/sbom: one component for each jar in the package, each npm package that Vite has bundled into
# the console, and the Java runtime. Fails if Maven or npm does not know one of them.
def the($what; matches): first(matches) // error("the package contains \($what), which this tree does not build. Run: make packages");

# These jars differ from Maven's: packaging/dist packs ours, and removes native code from the other two.
def is_repacked: test("^(safekit-.*|sqlite-jdbc|zstd-jni)$");

def jar_components:
    $jars | capture("(?<hash>[0-9a-f]{64}) .*/(?<name>.*)\\.jar"; "g") as {$hash, $name}
    | the("\($name).jar"; $maven[0].components[]
        | select(.name == $name and (($name | is_repacked) or any(.hashes[]; .content == $hash))))
    | .hashes = [{alg: "SHA-256", content: $hash}];

def console_components:
    the("a console without libraries"; [$bundled | capture("\n## (?<name>\\S+) - (?<version>\\S+)"; "g")] | select(. != []))[]
    | "\(.name)@\(.version)" as $id
    | the($id; $npm[0].components[] | select(."bom-ref" == $id));

def java_property($name): the("a Java without \($name)"; $java | capture(" \($name) = (?<value>.*)").value);
def java_component: {
    type: "platform",
    "bom-ref": "openjdk",
    name: "openjdk",
    version: java_property("java.runtime.version"),
    supplier: {name: java_property("java.vendor")},
    cpe: "cpe:2.3:a:oracle:openjdk:\(java_property("java.version")):*:*:*:*:*:*:*",
    licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}]
};

# Properties and download addresses can name the build machine's paths and mirrors.
def public: del(.properties, .scope, (.externalReferences[]? | select(.type | IN("website", "vcs") | not)));

([jar_components, console_components, java_component | public] | unique_by(."bom-ref")) as $components
| [$components[]."bom-ref"] as $shipped
| [($maven[0], $npm[0]).dependencies[] | select(.ref | IN($shipped[]))
    | {ref, dependsOn: [.dependsOn[]? | select(IN($shipped[]))] | unique}] | unique_by(.ref)
| {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    serialNumber: "urn:uuid:\($uuid)",
    version: 1,
    metadata: {
        timestamp: (now | todate),
        component: {type: "application", "bom-ref": "safekit", name: "safekit", version: $version, licenses: [{license: {id: "Apache-2.0"}}]}
    },
    components: $components,
    dependencies: ([{ref: "safekit", dependsOn: ($shipped - [.[].dependsOn[]])}] + .)
}
