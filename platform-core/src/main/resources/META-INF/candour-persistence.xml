<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd"
             version="3.0">
  <!-- The store manages transactions, not the server (RESOURCE_LOCAL). The same code then runs in the server, in
       tests and in benchmarks, and a write conflict is retried in a new transaction. The file is not named
       persistence.xml, so that the server does not also deploy it on its own data source. StorePersistenceUnit opens
       it and supplies the data source. -->
  <persistence-unit name="candour" transaction-type="RESOURCE_LOCAL">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <!-- listed, because searching for them delays every start -->
    <class>org.candour.persistence.jpa.ByteStringConverter</class>
    <class>org.candour.persistence.jpa.InstantConverter</class>
    <class>org.candour.persistence.jpa.JpaAppointment</class>
    <class>org.candour.persistence.jpa.JpaCalendar</class>
    <class>org.candour.persistence.jpa.JpaClosing</class>
    <class>org.candour.persistence.jpa.JpaDraft</class>
    <class>org.candour.persistence.jpa.JpaDraftAnswer</class>
    <class>org.candour.persistence.jpa.JpaDraftRevision</class>
    <class>org.candour.persistence.jpa.JpaFramework</class>
    <class>org.candour.persistence.jpa.JpaFrameworkExamples</class>
    <class>org.candour.persistence.jpa.JpaFrameworkWithdrawal</class>
    <class>org.candour.persistence.jpa.JpaInitialTemplate</class>
    <class>org.candour.persistence.jpa.JpaInvitation</class>
    <class>org.candour.persistence.jpa.JpaLetterhead</class>
    <class>org.candour.persistence.jpa.JpaMinutesAssignment</class>
    <class>org.candour.persistence.jpa.JpaMinutesText</class>
    <class>org.candour.persistence.jpa.JpaNote</class>
    <class>org.candour.persistence.jpa.JpaPartnership</class>
    <class>org.candour.persistence.jpa.JpaReply</class>
    <class>org.candour.persistence.jpa.JpaReturnApproval</class>
    <class>org.candour.persistence.jpa.JpaReviewedSentence</class>
    <class>org.candour.persistence.jpa.JpaSandbox</class>
    <class>org.candour.persistence.jpa.JpaSandboxRole</class>
    <class>org.candour.persistence.jpa.JpaSavedForm</class>
    <class>org.candour.persistence.jpa.JpaSession</class>
    <class>org.candour.persistence.jpa.JpaWebhook</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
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
