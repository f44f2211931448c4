package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/** The hash of a policy sentence that a partnership has reviewed and left unchanged. */
@Entity
@Table(name = "left_as_is")
@IdClass(JpaReviewedSentence.Key.class)
@NamedQuery(
    name = "reviewedSentence.all",
    query = "select r from JpaReviewedSentence r where r.partnership = :p")
public class JpaReviewedSentence {
  @Id String partnership;
  @Id byte[] sentence;
  String person;

  @Column(name = "left_at")
  Instant leftAt;

  @SuppressWarnings("NullAway.Init")
  JpaReviewedSentence() {}

  public JpaReviewedSentence(
      PartnershipId partnership, ByteString sentence, PersonId person, Instant at) {
    this.partnership = partnership.value();
    this.sentence = sentence.array();
    this.person = person.value();
    this.leftAt = at;
  }

  public ByteString sentence() {
    return ByteString.of(sentence);
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    byte[] sentence = {};

    @Override
    List<Object> parts() {
      return List.of(partnership, ByteString.of(sentence));
    }
  }
}
