package org.candour.persistence.jpa;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import org.candour.domain.tenancy.PartnershipId;

/** The bundled framework that a partnership started from. */
@Entity
@Table(name = "begun_with")
@NamedQuery(
    name = "initialTemplate.find",
    query = "select r.template from JpaInitialTemplate r where r.partnership = :p")
public class JpaInitialTemplate {
  @Id String partnership;
  String template;

  @SuppressWarnings("NullAway.Init")
  JpaInitialTemplate() {}

  public JpaInitialTemplate(PartnershipId partnership, String template) {
    this.partnership = partnership.value();
    this.template = template;
  }
}
