package safekit.lab.acceptance;

import java.util.Map;

/** The farm of the acceptance tests. It balances port 9010, where each node serves its name. */
final class FarmModule {
    static final String NAME = "farm";

    /** The scripts do nothing, because clients ask for the product's own test page. */
    private static final String SCRIPT = "#!/bin/sh\nexit 0\n";

    private static final String CONFIG =
            """
            <!DOCTYPE safe>
            <safe>
             <service mode="farm" boot="on">
              <farm><lan name="default"/></farm>
              <vip><interface_list><interface check="off"><virtual_interface type="vmac_directed">
               <virtual_addr addr="ADDRESS" where="alias" check="on"/>
              </virtual_interface></interface></interface_list>
              <loadbalancing_list><group name="FarmProto">
               <rule port="9010" proto="tcp" filter="on_port"/>
              </group></loadbalancing_list></vip>
              <user nicestoptimeout="10s" forcestoptimeout="10s"/>
              <failover period="500ms" handle_time="1000ms"/>
             </service>
            </safe>
            """;

    private FarmModule() {}

    static String config(String virtualAddress) {
        return CONFIG.replace("ADDRESS", virtualAddress);
    }

    static Map<String, String> scripts() {
        return Map.of("start_both", SCRIPT, "stop_both", SCRIPT);
    }
}
