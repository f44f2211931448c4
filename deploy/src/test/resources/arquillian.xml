<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0"/>
  <!-- ContainerBootstrapListener sets the properties in braces before the first test. -->
  <container qualifier="payara-micro" default="true">
    <configuration>
      <property name="microJar">${candour.test.server}</property>
      <property name="randomHttpPort">true</property>
      <property name="autoBindHttp">true</property>
      <property name="clusterEnabled">false</property>
      <property name="outputToConsole">true</property>
      <property name="startupTimeoutInSeconds">400</property>
      <property name="cmdOptions">@${candour.test.container-home}/server-options</property>
      <property name="extraMicroOptions">--nohazelcast --disablephonehome --unpackdir ${candour.test.container-home}/server/runtime</property>
    </configuration>
  </container>
</arquillian>
