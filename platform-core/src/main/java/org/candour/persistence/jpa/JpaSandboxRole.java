package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The person that a user is acting as in a sandbox. */
@Entity
@Table(name = "sandbox_part")
@IdClass(JpaSandboxRole.Key.class)
@NamedQuery(
    name = "sandboxRole.find",
    query =
        "select r.actingAs from JpaSandboxRole r where r.partnership = :p and r.person = :person")
public class JpaSandboxRole {
  @Id String partnership;
  @Id String person;

  @Column(name = "plays")
  String actingAs;

  @SuppressWarnings("NullAway.Init")
  JpaSandboxRole() {}

  public JpaSandboxRole(PartnershipId sandbox, PersonId person, PersonId actingAs) {
    this.partnership = sandbox.value();
    this.person = person.value();
    this.actingAs = actingAs.value();
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String person = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, person);
    }
  }
}
