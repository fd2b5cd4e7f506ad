<!DOCTYPE safe>
<!-- Load balancing of a virtual IP address over several nodes. -->
<safe>
  <!-- Services of the application, separated by commas: start_both starts them in this order. -->
  <macro name="SERVICES" value="service1, service2"/>
  <!-- Those of them that clients do not depend on, such as job runners. They cause no failover. -->
  <macro name="HELPERS" value=""/>
  <!-- Address that clients use; all nodes have it. -->
  <macro name="VIRTUAL_IP" value="10.1.0.126"/>
  <!-- Port of the application; filtering on the source address keeps a client on its server. -->
  <macro name="PORT" value="80"/>
  <service mode="farm" recovery="escalate" boot="on">
    <farm>
      <!-- The lan of the virtual address is among them. -->
      <lan name="default"></lan>
    </farm>
    <vip>
      <interface_list>
        <interface check="on">
          <virtual_interface type="vmac_directed">
            <virtual_addr addr="%VIRTUAL_IP%" where="alias" check="on"/>
          </virtual_interface>
        </interface>
      </interface_list>
      <loadbalancing_list>
        <group name="FarmProto">
          <rule port="%PORT%" proto="tcp" filter="on_addr"/>
          <!-- For /safekit/mosaic.html, the page that shows which node answers. -->
          <rule port="9010" proto="tcp" filter="on_port"/>
        </group>
      </loadbalancing_list>
    </vip>
    <!-- When a service stops, the other nodes take this node's clients until it runs again. -->
    <errd polltimer="5s" detection="immediate">
      <services names="%SERVICES%" class="both" action="stopstart"/>
    </errd>
    <user>
      <var name="HELPERS" value="%HELPERS%"/>
      <var name="SERVICES" value="%SERVICES%"/>
    </user>
  </service>
</safe>
