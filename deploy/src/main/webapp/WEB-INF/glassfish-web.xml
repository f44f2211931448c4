<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE glassfish-web-app PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 Servlet 3.0//EN" "http://glassfish.org/dtds/glassfish-web-app_3_0-1.dtd">
<glassfish-web-app>
  <!-- prefer the war's libraries, because the server's Jackson is older -->
  <class-loader delegate="false"/>
  <!-- Only our own JARs hold beans. Searching the other libraries for some delays every start. -->
  <scanning-exclude>*</scanning-exclude>
  <scanning-include>platform-core-*</scanning-include>
  <scanning-include>tenant-config-*</scanning-include>
  <scanning-include>web-*</scanning-include>
  <scanning-include>api-*</scanning-include>
</glassfish-web-app>
