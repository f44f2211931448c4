package org.candour.persistence.jpa;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The person who must act next on a meeting's draft minutes. */
@Entity
@Table(name = "minutes_turn")
@IdClass(JpaMinutesAssignment.Key.class)
@NamedQuery(
    name = "minutesAssignment.delete",
    query =
        "delete from JpaMinutesAssignment r where r.partnership = :p and r.body = :body"
            + " and r.meeting = :meeting")
public class JpaMinutesAssignment {
  @Id String partnership;
  @Id String body;
  @Id String meeting;
  String person;

  @SuppressWarnings("NullAway.Init")
  JpaMinutesAssignment() {}

  public JpaMinutesAssignment(
      PartnershipId partnership, String body, String meeting, PersonId person) {
    this.partnership = partnership.value();
    this.body = body;
    this.meeting = meeting;
    this.person = person.value();
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String body = "";
    String meeting = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, body, meeting);
    }
  }
}
