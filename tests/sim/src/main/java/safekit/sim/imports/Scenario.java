package safekit.sim.imports;

import safekit.core.imports.Import.Place;

/** What is imported. */
public enum Scenario {
    LOCAL_SERVER(Place.LOCAL),
    /** The module fails each time before its start script. */
    LOCAL_SERVER_AND_BROKEN_MODULE(Place.LOCAL),
    /** The directory has the image of an earlier module. */
    LOCAL_SERVER_AND_EARLIER_IMAGE(Place.LOCAL),
    /** The module cannot start while its node has the address as its own. */
    LOCAL_SERVER_AT_ITS_ADDRESS(Place.SHARED_ADDRESS),
    /** The machine can be powered on again at any time. */
    SERVER_OVER_SSH(Place.REMOTE),
    /** The module cannot start while the machine is on, because that has the virtual IP address. */
    SERVER_OVER_SSH_AT_ITS_ADDRESS(Place.REMOTE),
    DOCKER_WITH_VOLUMES(Place.LOCAL),
    DOCKER_WITH_BIND_MOUNTS(Place.SHARED_DIRECTORIES);

    final Place place;

    Scenario(Place place) {
        this.place = place;
    }

    /** The module's configuration gives the engine's units their conditions, and not the hold. */
    boolean isDocker() {
        return this == DOCKER_WITH_VOLUMES || this == DOCKER_WITH_BIND_MOUNTS;
    }
}
