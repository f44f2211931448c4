package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/** One section of a meeting's draft minutes. Its number is the version for optimistic locking. */
@Entity
@Table(name = "minutes_text")
@IdClass(JpaMinutesText.Key.class)
@NamedQuery(
    name = "minutesText.of",
    query =
        "select r from JpaMinutesText r where r.partnership = :p and r.body = :body"
            + " and r.meeting = :meeting order by r.part")
@NamedQuery(
    name = "minutesText.number",
    query =
        "select r.number from JpaMinutesText r where r.partnership = :p and r.body = :body"
            + " and r.meeting = :meeting and r.part = :part")
@NamedQuery(
    name = "minutesText.replace",
    query =
        "update JpaMinutesText r set r.number = :number, r.person = :person, r.writtenAt = :at,"
            + " r.content = :content where r.partnership = :p and r.body = :body"
            + " and r.meeting = :meeting and r.part = :part and r.number = :previous")
@NamedQuery(
    name = "minutesText.delete",
    query =
        "delete from JpaMinutesText r where r.partnership = :p and r.body = :body"
            + " and r.meeting = :meeting and r.part = :part")
public class JpaMinutesText {
  @Id String partnership;
  @Id String body;
  @Id String meeting;
  @Id String part;
  int number;
  String person;

  @Column(name = "written_at")
  Instant writtenAt;

  ByteString content;

  @SuppressWarnings("NullAway.Init")
  JpaMinutesText() {}

  public JpaMinutesText(PartnershipId partnership, MinutesTextRow row) {
    this.partnership = partnership.value();
    this.body = row.body();
    this.meeting = row.meeting();
    this.part = row.part();
    this.number = row.number();
    this.person = row.person().value();
    this.writtenAt = row.at();
    this.content = row.content();
  }

  public MinutesTextRow row() {
    return new MinutesTextRow(
        body, meeting, part, number, new PersonId(person), writtenAt, content);
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String body = "";
    String meeting = "";
    String part = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, body, meeting, part);
    }
  }
}
