<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <!--
    Transactions are begun and ended by the store itself, not by the server (RESOURCE_LOCAL): the same
    code then runs in the server, in tests and in benchmarks, and a lost race is tried again in a new
    transaction. It has this name so that the server does not open it too, on a data source of its own.
    StorePersistenceUnit opens it and is told the connections.
  -->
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
      <!-- what is read in a transaction is read on its connection, and sees what it wrote -->
      <property name="eclipselink.jdbc.exclusive-connection.mode" value="Always"/>
      <!-- rows have no relations and are read without being tracked: nothing to weave -->
      <property name="eclipselink.weaving" value="false"/>
      <property name="eclipselink.persistence-context.flush-mode" value="COMMIT"/>
      <!-- a failure is thrown to the caller, who says so once; a lost race is no news at all -->
      <property name="eclipselink.logging.level" value="SEVERE"/>
      <property name="eclipselink.logging.parameters" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
