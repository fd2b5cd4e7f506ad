package safekit.core.config;

/**
 * The rows of {@link ConfigVocabulary}: path, value, default, live and description. Do not edit
 * them. {@code ManualTest} fails if they differ from the readers and the manual, and regenerates
 * them with {@code -Drewrite=true}.
 */
final class VocabularyTables {
    static final String USERCONFIG =
            """
            safe||||the root element
            safe/macro|||yes|defines `%name%` for use in attribute values. A macro may use earlier macros. Environment variables of `safekit config` can be used in the same way. Whether a change is *live* depends on where the macro is used
            safe/macro@name|text|required|yes|referenced as `%name%`
            safe/macro@value|text|required|yes|may be empty
            safe/service||||the module
            safe/service@automatic_reboot|`on`, `off`|off|yes|reboot the machine instead of performing an automatic `stopstart`
            safe/service@boot|`on`, `off`, `auto`, `ignore`|ignore|yes|whether the module starts at boot. `auto`: only if it was running and had not been stopped. `ignore`: only after `safekit boot on -m AM`. That command overrides this attribute until the next `safekit config` with a value other than `ignore`
            safe/service@boot_delay|time in s or 0|0s|yes|delay of the start at boot
            safe/service@defaultprim|text|alone|no|mirror only: which node is primary once both are running. `alone`: the node that was ALONE; a node name: that node, by an automatic switchover; `lastprim`: the returning node, if it was primary when it stopped
            safe/service@failover|`on`, `off`|on|no|mirror only. `off`: the secondary never takes over automatically. `safekit failover` changes this while the module runs
            safe/service@loop_interval|time in h or 0|24h|yes|period over which they are counted; `0` disables counting
            safe/service@maxloop|0 to 1000000|3|yes|number of automatic actions (`restart`, `stopstart`, `wait`) allowed within `loop_interval`; the next one stops the module on this node. With `recovery="escalate"`, the number of restarts before a failover
            safe/service@mode|`mirror`, `farm`, `light`|required|no|`mirror`: a primary and a secondary; `farm`: all nodes are active; `light`: a single, independent node
            safe/service@recovery|`maxloop`, `escalate`|maxloop|yes|what happens when restarts do not help: the module stops on this node, or fails over and keeps retrying
            safe/service@start_timeout|time in s|300s|yes|with `recovery="escalate"`: how long a starting application may make no progress
            safe/service/heart|||yes|failure detection between the two nodes
            safe/service/heart@port|1 to 65535|8887 + *n*|yes|UDP port of all heartbeats
            safe/service/heart@protection|`expected`, `none`|expected|yes|`none` records that the mirror runs without protection against split brain on purpose, so that status does not warn. It has no effect with a witness, an arbiter or fencing
            safe/service/heart@pulse|time in ms|700ms|yes|interval between heartbeats
            safe/service/heart@timeout|time in ms|30000ms|yes|a heartbeat is down when nothing has been received for this long. When all heartbeats are down, the other node is considered failed. A secondary suspects a failure after three missed pulses (at most a third of the timeout), and takes over one timeout later. A value below three pulses causes a warning
            safe/service/heart/heartbeat|||yes|one for each network between the nodes. `safekit init` writes one for each lan that has both, and gives replication the fastest lan that works, or of equal ones the last
            safe/service/heart/heartbeat@ident|name|that of `name`|yes|names the resource `heartbeat.<ident>`. `flow`: replication uses this network
            safe/service/heart/heartbeat@name|text|required|yes|a lan in cluster.xml
            safe/service/heart/heartbeat@pulse|time in ms|that of `<heart>`|yes|overrides `<heart>` for this network
            safe/service/heart/heartbeat@timeout|time in ms|that of `<heart>`|yes|overrides `<heart>` for this network
            safe/service/heart/heartbeat/server|||yes|syntax before SafeKit 7.2: addresses instead of `name`. A file cannot mix the two forms
            safe/service/heart/heartbeat/server@addr|an IP address or a name|required|yes|address of a cluster node
            safe/service/heart/witness|||yes|machines on the nodes' network segment decide which node may continue alone, which prevents split brain. `safekit init` and `safekit witness add` write this element. It cannot be combined with an arbiter, with fencing, with `syncdelta`, or with a failover rule that sets `rfs.uptodate`
            safe/service/heart/witness@addr|one IP address, or three different ones||yes|the witnesses, separated by spaces. By default, the gateway, and two stable neighbors if there are any
            safe/service/heart/witness@timeout|time in ms|2000ms|yes|the secondary takes over after about this time without a heartbeat. At least 500ms, and at most a third of the heartbeat timeout
            safe/service/heart/arbiter|||yes|a third node or a bucket that decides which node may continue alone, which prevents split brain. `safekit arbiter add` writes this element. It cannot be combined with `syncdelta`, or with a failover rule that sets `rfs.uptodate`
            safe/service/heart/arbiter@bucket|s3://BUCKET/PREFIX of at most 200 letters, digits, dots, dashes and underscores, with the bucket in lower case||yes|in place of `node`. `safekit arbiter add` stores its endpoint and credentials
            safe/service/heart/arbiter@node|text|required|yes|a node in cluster.xml that does not run the module, and has a lan in common with each node that does. Omit it with `bucket`
            safe/service/heart/arbiter@timeout|time in ms|2000ms|yes|the primary asks the arbiter after this time without a heartbeat, and the secondary after twice this time. At least 500ms, and at most a third of the heartbeat timeout
            safe/service/heart/fencing|||yes|a node powers off the other one before it continues without it: see Fencing. Cannot be combined with an arbiter, with `syncdelta`, or with a failover rule that sets `rfs.uptodate`
            safe/service/heart/fencing@delay|time in s|15s|yes|how much longer than the primary the secondary waits before it fences. Must be longer than a power-off takes
            safe/service/heart/fencing@heartbeat_timeout|time in ms|that of `<heart>`|yes|the primary fences after this time without a heartbeat. At least three pulses and 500ms, and at most the heartbeat timeout
            safe/service/heart/fencing@timeout|time in s|depends on the agent|yes|a fence agent that runs longer is killed and has failed. The default is twice its own waits, and at least 60s
            safe/service/heart/fencing/device|||yes|one for each of the two nodes
            safe/service/heart/fencing/device@agent|the name of a fence agent|required|yes|a program in `/usr/sbin` or `/usr/local/sbin`, such as `fence_ipmilan`
            safe/service/heart/fencing/device@node|text|required|yes|the node that this device powers off
            safe/service/heart/fencing/device/param|||yes|a parameter of the agent, with either `value` or `file`
            safe/service/heart/fencing/device/param@file|an absolute path||yes|a file that contains the value and that only root can read
            safe/service/heart/fencing/device/param@name|a parameter of the agent|required|yes|see "STDIN PARAMETERS" in the agent's manual page
            safe/service/heart/fencing/device/param@value|text||yes|not allowed for passwords and tokens
            safe/service/heart/watchdog|||yes|resets a node that cannot stop its application
            safe/service/heart/watchdog@device|the path of a watchdog device|/dev/watchdog|yes|path of the device. Its name must be `watchdog`, with or without a number
            safe/service/heart/watchdog@mode|`reset`, `log`|reset|yes|`log` only reports that the node would have been reset
            safe/service/heart/watchdog@timeout|time in s|60s|yes|how long the application may take to stop after the node has lost its role. The device's own timeout is added to this
            safe/service/farm|||no|failure detection between the nodes; addresses.md describes the effect on clients
            safe/service/farm@mlost_count|1 to 1000000|20|no|number of missed pulses after which the leader is considered failed
            safe/service/farm@port|1 to 65535|4800 + 3*n*|no|UDP port
            safe/service/farm@pulse|time in ms|100ms|no|interval between heartbeats
            safe/service/farm@slost_count|1 to 1000000|10|no|the same for any other node. On a lossy network, set `mlost_count` to 80 and `slost_count` to 40
            safe/service/farm/lan|||no|one for each network; include the network of the virtual IP address
            safe/service/farm/lan@name|text|required|no|a lan in cluster.xml
            safe/service/farm/lan/node|||no|syntax before SafeKit 7.2: addresses instead of the lan's `name`
            safe/service/farm/lan/node@addr|an IP address or a name|required|no|the node's address in the cluster
            safe/service/farm/lan/node@name|text|required|no|the node's name in the cluster
            safe/service/vip|||no|the virtual IP addresses (VIPs) that clients connect to
            safe/service/vip@scriptcontrol|`on`, `off`|off|no|farm only: the scripts enable and disable the traffic
            safe/service/vip@tcpreset|`on`, `off`|on|no|reset the connections to a VIP when it is removed
            safe/service/vip/interface_list|||no|contains the interfaces
            safe/service/vip/interface_list/interface|||no|one for each network
            safe/service/vip/interface_list/interface@arpelapse|time in s or 0|1200s|no|how long the repetitions continue
            safe/service/vip/interface_list/interface@arpinterval|time in s|60s|no|interval between the repetitions
            safe/service/vip/interface_list/interface@arpreroute|`on`, `off`|off|no|repeat the gratuitous ARP
            safe/service/vip/interface_list/interface@check|`on`, `off`|on|no|the module waits while the link is down. Use `off` with bonding or teaming, which monitor their links themselves
            safe/service/vip/interface_list/interface@name|text||no|interface name; by default the interface whose subnet contains the VIP. Required for a VIP outside the subnets of the nodes
            safe/service/vip/interface_list/interface/real_interface|||no|the VIPs of a mirror
            safe/service/vip/interface_list/interface/real_interface/virtual_addr|||no|one for each VIP
            safe/service/vip/interface_list/interface/real_interface/virtual_addr@addr|an IPv4 or IPv6 address or a name|required|no|must be unused, also by the nodes and by other modules
            safe/service/vip/interface_list/interface/real_interface/virtual_addr@check|`on`, `off`|on|no|the module stops and starts if the VIP is missing and cannot be restored
            safe/service/vip/interface_list/interface/real_interface/virtual_addr@connections|`on`, `off`|off|no|no effect in a mirror
            safe/service/vip/interface_list/interface/real_interface/virtual_addr@netmask|an IPv4 netmask, as 255.255.255.0||no|IPv4 only; by default that of the interface, or 255.255.255.255 outside its subnet
            safe/service/vip/interface_list/interface/real_interface/virtual_addr@where|`one_side_alias`, `one_side`, `alias`|required|no|in a mirror, `one_side_alias` or `one_side`. With `one_side`, the primary's outgoing connections use the VIP as their source
            safe/service/vip/interface_list/interface/virtual_interface|||no|the VIPs of a farm
            safe/service/vip/interface_list/interface/virtual_interface@addr|six bytes of a unicast MAC, as 5A:FE:01:02:03:04||no|MAC address for `vmac_invisible`; by default `5a:fe` followed by the first VIP
            safe/service/vip/interface_list/interface/virtual_interface@type|`vmac_directed`, `vmac_invisible`|vmac_directed|no|how packets reach the node that handles them
            safe/service/vip/interface_list/interface/virtual_interface/virtual_addr|||no|one for each VIP
            safe/service/vip/interface_list/interface/virtual_interface/virtual_addr@addr|an IPv4 or IPv6 address or a name|required|no|as in a mirror
            safe/service/vip/interface_list/interface/virtual_interface/virtual_addr@check|`on`, `off`|on|no|as in a mirror
            safe/service/vip/interface_list/interface/virtual_interface/virtual_addr@connections|`on`, `off`|off|no|count the connections in the resource `connections.<addr>`
            safe/service/vip/interface_list/interface/virtual_interface/virtual_addr@netmask|an IPv4 netmask, as 255.255.255.0||no|as in a mirror
            safe/service/vip/interface_list/interface/virtual_interface/virtual_addr@where|`one_side_alias`, `one_side`, `alias`|required|no|in a farm, `alias`
            safe/service/vip/loadbalancing_list|||no|the load balancing rules of a farm
            safe/service/vip/loadbalancing_list/group|||no|rules whose traffic is distributed with the same weights
            safe/service/vip/loadbalancing_list/group@name|name|required|no|names the resource `farm.<name>_0`
            safe/service/vip/loadbalancing_list/group/cluster|||no|the weights; without it, all nodes get an equal share
            safe/service/vip/loadbalancing_list/group/cluster/host|||no|one for each participating node
            safe/service/vip/loadbalancing_list/group/cluster/host@name|text|required|no|a node in cluster.xml
            safe/service/vip/loadbalancing_list/group/cluster/host@power|a whole number of at least 0, or a product such as 64*64|1|no|the node's relative weight; `0`: no traffic
            safe/service/vip/loadbalancing_list/group/rule|||no|traffic that matches no rule is refused
            safe/service/vip/loadbalancing_list/group/rule@filter|`on_addr`, `on_port`, `on_ipid`|required|no|what selects the node: the client's address, the client's port, or the IP identification field (UDP over IPv4)
            safe/service/vip/loadbalancing_list/group/rule@port|1 to 65535|*|no|destination port
            safe/service/vip/loadbalancing_list/group/rule@proto|`tcp`, `udp`, `arp`|required|no|`arp`: selects the node that answers ARP requests for the VIP
            safe/service/vip/loadbalancing_list/group/rule@virtual_addr|an IPv4 or IPv6 address or a name, or *|*|no|destination address
            safe/service/rfs|||no|file replication of a mirror
            safe/service/rfs@acl|`on`, `off`|off|no|ignored, because access control lists are always replicated. It must still be equal on both nodes
            safe/service/rfs@async|`second`, `none`|none|yes|when the secondary acknowledges a write. `second`: on receipt; `none`: after writing it, and a sync waits for both disks
            safe/service/rfs@checkintv|time in s|120s|no|interval between checks of the mounted directory; the disk is checked every 2 s
            safe/service/rfs@checktime|time in ms|220000ms|no|a failover occurs if the primary's disk has completed no write for this long. The module restarts if the mounted directory has not responded for this long
            safe/service/rfs@commit|`write`, `sync`|write|yes|which calls wait for the secondary: with `write` every change, with `sync` only `fsync` and its relatives. `sync` is faster, but a failover can lose recent changes that were not synced
            safe/service/rfs@compression|`on`, `off`|off|no|compresses the replicated data with zstd, for slow links. It takes effect if both nodes have it
            safe/service/rfs@locktimeout|time in s|100s|no|the primary continues alone if the secondary has not acknowledged a change, or the secondary's disk has completed no write, for this long
            safe/service/rfs@namespacepolicy|0, 1, 3 or 4|4|no|`0`: every resync is a full resync. `1` and `3` are treated as `4`
            safe/service/rfs@nbrei|1 to 256|6|yes|number of files that a resync reads in parallel
            safe/service/rfs@nbremconn|1 to 64|1|no|number of TCP connections between the nodes; the secondary's value applies
            safe/service/rfs@packetsize|4096 to 1073741824|8388608|no|maximum number of bytes sent at once. Values above 1 MiB have no further effect
            safe/service/rfs@reiallowedbw|1 or more||no|bandwidth limit of a resync, in KB/s; unlimited by default
            safe/service/rfs@reicommit|0 or more|0|no|during a resync, the secondary syncs a file to disk after this many packets; `0`: only at the end of the file
            safe/service/rfs@reidetail|`on`, `off`|off|yes|list each copied file in the verbose log
            safe/service/rfs@reipacketsize|4096 to 1073741824|8388608|no|maximum size of a resync packet, in bytes; at most `packetsize`. Values above 1 MiB have no further effect
            safe/service/rfs@reitimeout|time in s|150s|yes|a resync is aborted if one of its requests is unanswered for this long
            safe/service/rfs@ruzone_blocksize|4096 to 1073741824|8388608|no|size of the region of a file that one write marks as changed; a multiple of `reipacketsize`. Values above 4 MiB have no further effect
            safe/service/rfs@scripts|`on`, `off`|off|no|run the `_rfs_*` scripts
            safe/service/rfs@sendtimeout|time in s|30s|no|the primary continues alone if a packet cannot be sent for this long
            safe/service/rfs@stalltimeout|time in s or 0|0s|yes|the primary drops a secondary that answers but has held up a change for this long; 0: only `locktimeout` applies. The templates have 6s
            safe/service/rfs@syncat|five fields of a crontab, as '01 0 * * *'||no|the secondary resyncs only at these times
            safe/service/rfs@syncdelta|time in m or 0|0m|no|a node that cannot reach the other node may become primary if the two were in sync within this time, although it may be missing changes. Values up to `1m` disable this
            safe/service/rfs@verify_days|0 to 3650|0|yes|days between two automatic verifications; 0: none
            safe/service/rfs@writeback|`on`, `off`|off|no|the kernel caches writes. This is faster, but a write is safe only after `fsync` or `close`
            safe/service/rfs/flow|||yes|the replication network; by default that of the heartbeat with `ident="flow"`, or else of the first heartbeat
            safe/service/rfs/flow@name|text||yes|a lan in cluster.xml; required unless `<server>` is used
            safe/service/rfs/flow/server|||yes|syntax before SafeKit 7.2: addresses instead of `name`
            safe/service/rfs/flow/server@addr|an IP address or a name|required|yes|address of a cluster node
            safe/service/rfs/replicated|||no|one for each directory; at least one is required
            safe/service/rfs/replicated@commit|`write`, `sync`||no|the commit mode of this directory, if it differs from that of `<rfs>`
            safe/service/rfs/replicated@dir|an absolute path, starting with /|required|no|the same path on both nodes; create it before you apply the configuration
            safe/service/rfs/replicated@dirsync|`on`, `off`|off|no|in an image, creating, renaming or deleting a file returns only when the secondary has that change. Without an image, use `commit="write"` for that
            safe/service/rfs/replicated@image|a size from 64M to 15T, such as 20G||no|stores the files in an ext4 image of this initial size, which is much faster for small files
            safe/service/rfs/replicated@mode|read_only, or no such attribute||no|no effect: the directory is always read-only on the secondary
            safe/service/rfs/replicated@writeback|`on`, `off`||no|whether the kernel caches the writes to this directory, if that differs from `<rfs>`. It has no effect on an image
            safe/service/rfs/replicated/tocheck|||no|the module waits until this path exists, which prevents replicating an empty mount point
            safe/service/rfs/replicated/tocheck@path|text|required|no|relative to the replicated directory
            safe/service/rfs/replicated/notreplicated|||no|excludes files from replication. Takes one of the two attributes
            safe/service/rfs/replicated/notreplicated@path|text||no|a file or directory, relative to the replicated directory
            safe/service/rfs/replicated/notreplicated@regexpath|text||no|extended regular expression, searched for in the path relative to the replicated directory. With a leading `!`, only matching paths are replicated
            safe/service/rfs/local|||yes|declares that each node may have its own version of a path outside the replicated directories
            safe/service/rfs/local@path|an absolute path, starting with /|required|yes|a directory or file that is not reported as unreplicated data
            safe/service/rfs/unencrypted|||yes|lets a node store unencrypted copies of encrypted data
            safe/service/rfs/unencrypted@node|text|required|yes|a node of the mirror, or its replica
            safe/service/user|||yes|enables the scripts; without it, no script runs
            safe/service/user@forcestoptimeout|time in s|300s|yes|the same for its second run, with `force`
            safe/service/user@logging|`userlog`, `none`|userlog|yes|`userlog`: the output of each script run goes to a file `SAFEVAR/modules/AM/userlog_*.ulog`; `none`: it is discarded
            safe/service/user@nicestoptimeout|time in s|300s|yes|a stop script that runs longer is killed
            safe/service/user@userlogsize|1 or more|2048|yes|maximum size of one such file, in KB. When the module starts, the oldest files are deleted until their total size is also within this limit
            safe/service/user/var|||yes|an environment variable for all scripts
            safe/service/user/var@name|letters, digits and _, not starting with a digit|required|yes|the variable's name
            safe/service/user/var@value|text|required|yes|may be empty
            safe/service/vhost|||no|gives the application the same host name on both nodes
            safe/service/vhost/virtualhostname|||no|one for each name
            safe/service/vhost/virtualhostname@envfile|text|required|no|a file that `safekit config` generates for the scripts to source; a relative path refers to the scripts' directory
            safe/service/vhost/virtualhostname@name|text|required|no|the host name that the application sees
            safe/service/vhost/virtualhostname@when|`prim`, `second`, `both`|prim|no|the role in which the name applies
            safe/service/errd|||yes|monitoring of processes and services; requires `<user>`
            safe/service/errd@detection|`poll`, `immediate`|poll|yes|`immediate`: also check as soon as a process exits or a service stops
            safe/service/errd@polltimer|time in s|30s|yes|interval between checks
            safe/service/errd@restart_grace|time in s or 0|10s|yes|with `detection="immediate"`: how long a process or service may be missing while it restarts
            safe/service/errd/proc|||yes|one for each process or service
            safe/service/errd/proc@action|text|stopstart|yes|`stopstart`, `restart`, `stop`, `noaction`, or a repair program
            safe/service/errd/proc@argregex|text||yes|regular expression, searched for in the command line
            safe/service/errd/proc@atleast|-1 to 1000000|1|yes|minimum number of processes; `-1`: no minimum
            safe/service/errd/proc@atmax|-1 to 1000000|-1|yes|maximum number of processes; `-1`: no maximum
            safe/service/errd/proc@class|text|required|yes|when it is monitored: `prim`, `second`, `sec`, `both`, `pre`, or a custom class for `safekit errd enable`
            safe/service/errd/proc@name|text|required|yes|command name (only 15 characters are compared) or service name; names the resource `proc.<name>`
            safe/service/errd/proc@nameregex|text||yes|regular expression, searched for in the command name; `name` is then only a label
            safe/service/errd/proc@pidfile|an absolute path||yes|with `detection="immediate"`: a PID file that the process removes when it shuts down. If the file is left behind, `restart_grace` is skipped
            safe/service/errd/proc@restart_services|text||yes|comma-separated services to restart, with `service="yes"` and `action="restart"`
            safe/service/errd/proc@service|`yes`, `no`|no|yes|`yes`: `name` is a systemd service
            safe/service/errd/proc@start_after|0 to 1000000|0|yes|grace period for slow starters: with a value of *k*, the first *k* - 2 checks trigger no action
            safe/service/errd/services|||yes|short for one `<proc service="yes">` for each listed service that has no `<proc>` of its own
            safe/service/errd/services@action|text|stopstart|yes|as in `<proc>`
            safe/service/errd/services@class|text|required|yes|as in `<proc>`
            safe/service/errd/services@names|text|required|yes|comma-separated systemd services, usually `%SERVICES%`; may be empty
            safe/service/check|||yes|health checks that set a resource to `up` or `down`
            safe/service/check/tcp|||yes|checks that a TCP connection can be opened
            safe/service/check/tcp@action|`stop`, `stopstart`, `restart`, `wait`, `noaction`|restart|yes|triggered when the resource is down. With `when="pre"` the default is `wait`
            safe/service/check/tcp@ident|name|required|yes|names the resource `tcp.<ident>`
            safe/service/check/tcp@when|`pre`, `prim`, `second`, `both`|required|yes|the role in which the checker runs; `pre`: whenever the module is started
            safe/service/check/tcp/to|||yes|the target
            safe/service/check/tcp/to@addr|an IP address or a name|required|yes|the host to connect to
            safe/service/check/tcp/to@interval|time in s|10s|yes|interval between checks
            safe/service/check/tcp/to@port|1 to 65535|required|yes|the application's port
            safe/service/check/tcp/to@timeout|time in s|5s|yes|how long to wait for an answer
            safe/service/check/ping|||yes|checks that a host answers a ping
            safe/service/check/ping@action|`stop`, `stopstart`, `restart`, `wait`, `noaction`|wait|yes|triggered when the resource is down
            safe/service/check/ping@ident|name|required|yes|names the resource `ping.<ident>`
            safe/service/check/ping@when|`pre`, `prim`, `second`, `both`|pre|yes|as in `<tcp>`
            safe/service/check/ping/to|||yes|the target
            safe/service/check/ping/to@addr|an IP address or a name|required|yes|the host to ping
            safe/service/check/ping/to@interval|time in s|10s|yes|interval between checks
            safe/service/check/ping/to@timeout|time in s|5s|yes|how long to wait for an answer
            safe/service/check/intf|||yes|checks that an interface has a link; otherwise the module waits
            safe/service/check/intf@ident|name|required|yes|names the resource `intf.<ident>`
            safe/service/check/intf@when|`pre`|pre|yes|the only allowed value
            safe/service/check/intf/to|||yes|the target
            safe/service/check/intf/to@local_addr|an IP address or a name|required|yes|an address of the interface, or in its subnet
            safe/service/check/ip|||yes|checks that an address is configured on this node; otherwise the module stops and starts
            safe/service/check/ip@ident|name|required|yes|names the resource `ip.<ident>`
            safe/service/check/ip@when|`prim`, `both`|prim|yes|the default is `both` in farm and light modules
            safe/service/check/ip/to|||yes|the target
            safe/service/check/ip/to@addr|an IP address or a name|required|yes|the address to check
            safe/service/check/ip/to@interval|time in s|10s|yes|interval between checks
            safe/service/check/custom|||yes|runs your own program, which sets the resource
            safe/service/check/custom@action|`stop`, `stopstart`, `restart`, `wait`, `noaction`|noaction|yes|triggered when the resource is down
            safe/service/check/custom@arg|text||yes|its arguments, quoted as in a shell
            safe/service/check/custom@exec|text|required|yes|the program; a relative path refers to the scripts' directory
            safe/service/check/custom@ident|name|required|yes|names the resource `custom.<ident>`
            safe/service/check/custom@when|`pre`, `prim`, `second`, `both`|required|yes|as in `<tcp>`
            safe/service/check/module|||yes|checks that another module is ready; otherwise this module waits
            safe/service/check/module@ident|text|*name*_*address*|yes|names the resource `module.<ident>`
            safe/service/check/module@name|text|required|yes|the other module's name
            safe/service/check/module/to|||yes|the target; by default the local node
            safe/service/check/module/to@addr|an IP address or a name|required|yes|the node that runs the other module
            safe/service/check/module/to@interval|time in s|10s|yes|interval between checks
            safe/service/check/module/to@port|1 to 65535|9010|yes|port of that node's web service. With `secure="on"` the default is 9453
            safe/service/check/module/to@secure|`on`, `off`|off|yes|use HTTPS, which needs a SafeKit 8 server or a TLS proxy
            safe/service/check/module/to@timeout|time in s|5s|yes|how long to wait for an answer
            safe/service/check/splitbrain|||yes|mirror only: when all heartbeats are lost, only a node that reaches a witness may be primary
            safe/service/check/splitbrain@arg|addresses or names separated by blanks|required|yes|the witnesses; an answer from one of them is enough
            safe/service/check/splitbrain@exec|`ping`|required|yes|the only allowed value
            safe/service/check/splitbrain@ident|name|required|yes|any name
            safe/service/check/splitbrain@when|`pre`||yes|the only allowed value
            safe/service/check/http|||yes|checks a web application
            safe/service/check/http@action|`stop`, `stopstart`, `restart`, `wait`, `noaction`|restart|yes|action when the check fails; `wait` by default with `when="pre"`
            safe/service/check/http@ident|name|required|yes|name of the checker and of its resource
            safe/service/check/http@when|`pre`, `prim`, `second`, `both`|required|yes|when the checker runs
            safe/service/check/http/to|||yes|the page to request
            safe/service/check/http/to@host|a host name such as www.example.com||yes|name for the Host header and the certificate, if it differs from that in the URL
            safe/service/check/http/to@interval|time in s|10s|yes|time between two checks
            safe/service/check/http/to@status|HTTP status codes such as 200 or 200-299,401|200-399|yes|statuses that count as success
            safe/service/check/http/to@text|text||yes|text that the first MiB of the page must contain
            safe/service/check/http/to@timeout|time in s|5s|yes|time allowed for the whole request
            safe/service/check/http/to@url|a URL without a user or password, such as http://www.example.com/health|required|yes|address of the page, with http or https
            safe/service/check/http/to@verify|`on`, `off`|on|yes|whether the certificate must be valid and issued by one of the system's CAs
            safe/service/failover|||no|contains the rules as text, in a CDATA section
            safe/service/failover@extends|`yes`, `no`|yes|no|`no`: omit the checkers' default rules
            safe/service/failover@handle_time|time in ms or 0|15000ms|no|a rule acts when its condition has been true for this long; a multiple of `period`
            safe/service/failover@period|time in ms|5000ms|no|interval between evaluations of the rules
            safe/service/drill|||yes|starts the application in a sandbox on the secondary, without an outage
            safe/service/drill@probe|text||yes|a shell command that runs as root in the sandbox and must exit with 0
            safe/service/drill@schedule|a time such as 03:30, or the five time fields of a crontab line||yes|when a drill runs, in the time zone of the secondary. Without it, drills run only on demand
            safe/service/drill@timeout|time in s|600s|yes|how long the start, the checkers and the probes may take together
            """;

    static final String CLUSTER =
            """
            cluster||||the root element
            cluster/lans||||the networks, and the timing of the membership messages between the safeadmin daemons
            cluster/lans@mlost_count|1 to 1000000|20||number of missed messages after which the cluster's leader is considered unreachable
            cluster/lans@port|1 to 65535|4800||UDP and TCP port for traffic between the daemons
            cluster/lans@pulse|time in ms|100ms||interval between membership messages
            cluster/lans@slost_count|1 to 1000000|10||the same for any other node
            cluster/lans/lan||||one for each network that connects nodes
            cluster/lans/lan@command|`on`, `off`|off||commands for other nodes try this lan first. Allowed on one lan only, which must list every node
            cluster/lans/lan@name|name|required||the name that modules refer to: `<heartbeat name="default"/>`
            cluster/lans/lan/node||||one for each server; a cluster needs at least one
            cluster/lans/lan/node@access|`full`, `restricted`|||set by `safekit cluster restrict` and `cluster trust`; see restricted nodes
            cluster/lans/lan/node@addr|an IPv4 address, an IPv6 address in brackets or a name|required||the address at which the other nodes reach this node
            cluster/lans/lan/node@laddr|an IPv4 or IPv6 address of a local interface|||the node's local address, if it differs from `addr` (NAT)
            cluster/lans/lan/node@name|name|required||must be the same in every lan
            """;

    private VocabularyTables() {}
}
