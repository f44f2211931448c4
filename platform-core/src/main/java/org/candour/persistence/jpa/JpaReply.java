package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.StoredReply;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

@Entity
@Table(name = "reply")
@IdClass(JpaReply.Key.class)
@NamedQuery(
    name = "reply",
    query =
        "select r from JpaReply r where r.partnership = :p and r.person = :person"
            + " and r.operation = :operation and r.idempotencyKey = :key")
public class JpaReply {
  @Id String partnership;
  @Id String person;
  @Id String operation;

  @Id
  @Column(name = "idempotency_key")
  String idempotencyKey;

  @Column(name = "request_hash")
  ByteString requestHash;

  int status;
  ByteString body;

  @Column(name = "answered_at")
  Instant answeredAt;

  @SuppressWarnings("NullAway.Init")
  JpaReply() {}

  public JpaReply(
      PartnershipId partnership, PersonId person, String operation, String key, StoredReply row) {
    this.partnership = partnership.value();
    this.person = person.value();
    this.operation = operation;
    this.idempotencyKey = key;
    this.requestHash = row.requestHash();
    this.status = row.status();
    this.body = row.body();
    this.answeredAt = row.at();
  }

  public StoredReply row() {
    return new StoredReply(requestHash, status, body, answeredAt);
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String person = "";
    String operation = "";
    String idempotencyKey = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, person, operation, idempotencyKey);
    }
  }
}
