package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.returns.ReturnApprovalRow;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/** A request for a manager to approve a draft return. */
@Entity
@Table(name = "return_word")
@IdClass(JpaReturnApproval.Key.class)
@NamedQuery(
    name = "returnApproval.find",
    query =
        "select r from JpaReturnApproval r where r.partnership = :p and r.subject = :subject"
            + " and r.review = :review and r.step = :step and r.agency = :agency")
@NamedQuery(
    name = "returnApproval.involving",
    query =
        "select r from JpaReturnApproval r where r.partnership = :p"
            + " and (r.writer = :person or r.manager = :person)"
            + " order by r.askedAt, r.subject, r.agency")
@NamedQuery(
    name = "returnApproval.delete",
    query =
        "delete from JpaReturnApproval r where r.partnership = :p and r.subject = :subject"
            + " and r.review = :review and r.step = :step and r.agency = :agency")
public class JpaReturnApproval {
  @Id String partnership;
  @Id String subject;
  @Id String review;
  @Id String step;
  @Id String agency;
  String writer;
  String manager;

  @Column(name = "asked_at")
  Instant askedAt;

  @Nullable String answer;

  @Column(name = "handed_back")
  @Nullable ByteString handedBack;

  @SuppressWarnings("NullAway.Init")
  JpaReturnApproval() {}

  public JpaReturnApproval(PartnershipId partnership, ReturnApprovalRow row) {
    this.partnership = partnership.value();
    this.subject = row.of().subject();
    this.review = row.of().review();
    this.step = row.of().step();
    this.agency = row.of().agency();
    this.writer = row.writer().value();
    this.manager = row.manager().value();
    this.askedAt = row.at();
    this.answer = row.answer().orElse(null);
    this.handedBack = row.handedBack().orElse(null);
  }

  public ReturnApprovalRow row() {
    return new ReturnApprovalRow(
        new ReturnKey(subject, review, step, agency),
        new PersonId(writer),
        new PersonId(manager),
        askedAt,
        Optional.ofNullable(answer),
        Optional.ofNullable(handedBack));
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String subject = "";
    String review = "";
    String step = "";
    String agency = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, subject, review, step, agency);
    }
  }
}
