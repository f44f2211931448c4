package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.returns.DraftAnswerRow;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/** One saved answer of a draft return. Its number is the version for optimistic locking. */
@Entity
@Table(name = "half_return")
@IdClass(JpaDraftAnswer.Key.class)
@NamedQuery(
    name = "draftAnswer.of",
    query =
        "select r from JpaDraftAnswer r where r.partnership = :p and r.subject = :subject"
            + " and r.review = :review and r.step = :step and r.agency = :agency order by r.field")
@NamedQuery(
    name = "draftAnswer.replace",
    query =
        "update JpaDraftAnswer r set r.number = :number, r.person = :person, r.writtenAt = :at,"
            + " r.content = :content where r.partnership = :p and r.subject = :subject"
            + " and r.review = :review and r.step = :step and r.agency = :agency"
            + " and r.field = :field and r.number = :previous")
@NamedQuery(
    name = "draftAnswer.deleteAll",
    query =
        "delete from JpaDraftAnswer r where r.partnership = :p and r.subject = :subject"
            + " and r.review = :review and r.step = :step and r.agency = :agency")
public class JpaDraftAnswer {
  @Id String partnership;
  @Id String subject;
  @Id String review;
  @Id String step;
  @Id String agency;
  @Id String field;
  int number;
  String person;

  @Column(name = "written_at")
  Instant writtenAt;

  ByteString content;

  @SuppressWarnings("NullAway.Init")
  JpaDraftAnswer() {}

  public JpaDraftAnswer(PartnershipId partnership, ReturnKey key, DraftAnswerRow row) {
    this.partnership = partnership.value();
    this.subject = key.subject();
    this.review = key.review();
    this.step = key.step();
    this.agency = key.agency();
    this.field = row.field();
    this.number = row.number();
    this.person = row.person().value();
    this.writtenAt = row.at();
    this.content = row.content();
  }

  public DraftAnswerRow row() {
    return new DraftAnswerRow(field, number, new PersonId(person), writtenAt, content);
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String subject = "";
    String review = "";
    String step = "";
    String agency = "";
    String field = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, subject, review, step, agency, field);
    }
  }
}
