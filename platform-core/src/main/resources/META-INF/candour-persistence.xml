<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <!-- The store manages transactions, not the server (RESOURCE_LOCAL). The same code then runs in the server, in
       tests and in benchmarks, and a write conflict is retried in a new transaction. The file is not named
       persistence.xml, so that the server does not also deploy it on its own data source. StorePersistenceUnit opens
       it and supplies the data source. -->
  <persistence-unit name="candour" transaction-type="RESOURCE_LOCAL">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <exclude-unlisted-classes>false</exclude-unlisted-classes>
    <shared-cache-mode>NONE</shared-cache-mode>
    <validation-mode>NONE</validation-mode>
    <properties>
      <property name="jakarta.persistence.schema-generation.database.action" value="none"/>
      <property name="eclipselink.target-database" value="org.candour.persistence.ManualCommitMySqlPlatform"/>
      <property name="eclipselink.jdbc.batch-writing" value="JDBC"/>
      <property name="eclipselink.jdbc.batch-writing.size" value="200"/>
      <!-- reads in a transaction use its connection, so they see its uncommitted writes -->
      <property name="eclipselink.jdbc.exclusive-connection.mode" value="Always"/>
      <!-- entities have no relationships and are read without change tracking, so weaving is not needed -->
      <property name="eclipselink.weaving" value="false"/>
      <property name="eclipselink.persistence-context.flush-mode" value="COMMIT"/>
      <!-- failures are thrown to the caller, which logs them once; write conflicts are expected and not logged -->
      <property name="eclipselink.logging.level" value="SEVERE"/>
      <property name="eclipselink.logging.parameters" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
