package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import org.candour.domain.tenancy.PartnershipId;

/** The compressed examples that a framework version was approved with. */
@Entity
@Table(name = "framework_examples")
@IdClass(VersionKey.class)
@NamedQuery(
    name = "frameworkExamples.find",
    query =
        "select r from JpaFrameworkExamples r where r.partnership = :p and r.version = :version")
public class JpaFrameworkExamples {
  @Id String partnership;

  @Id
  @Column(name = "framework")
  int version;

  byte[] text;

  @SuppressWarnings("NullAway.Init")
  JpaFrameworkExamples() {}

  public JpaFrameworkExamples(PartnershipId partnership, int version, String text) {
    this.partnership = partnership.value();
    this.version = version;
    this.text = TextCompression.compress(text);
  }

  public String text() {
    return TextCompression.decompress(text);
  }
}
