package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.application.common.store.webhooks.WebhookRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/** A webhook subscription. Only its secrets and its end can change. */
@Entity
@Table(name = "callback")
@IdClass(IdKey.class)
@NamedQuery(
    name = "webhook.active",
    query =
        "select r from JpaWebhook r where r.partnership = :p and r.endedAt is null order by r.id")
public class JpaWebhook {
  @Id String partnership;
  @Id String id;

  @Column(updatable = false)
  String person;

  @Column(updatable = false)
  String server;

  @Column(updatable = false)
  String kinds;

  @Column(updatable = false)
  ByteString address;

  ByteString secret;
  @Nullable ByteString earlier;

  @Column(name = "earlier_until")
  @Nullable Instant earlierUntil;

  @Column(name = "set_at", updatable = false)
  Instant setAt;

  @Column(name = "ended_at")
  @Nullable Instant endedAt;

  @SuppressWarnings("NullAway.Init")
  JpaWebhook() {}

  public JpaWebhook(PartnershipId partnership, WebhookRow row) {
    this.partnership = partnership.value();
    this.id = row.id();
    this.person = row.person().value();
    this.server = row.server();
    this.kinds = String.join(" ", new TreeSet<>(row.kinds()));
    this.address = row.address();
    this.secret = row.secret();
    this.earlier = row.earlier().map(WebhookRow.Earlier::secret).orElse(null);
    this.earlierUntil = row.earlier().map(WebhookRow.Earlier::until).orElse(null);
    this.setAt = row.setAt();
    this.endedAt = row.ended().orElse(null);
  }

  public WebhookRow row() {
    Optional<WebhookRow.Earlier> earlierSecret =
        earlier == null || earlierUntil == null
            ? Optional.empty()
            : Optional.of(new WebhookRow.Earlier(earlier, earlierUntil));
    return new WebhookRow(
        id,
        new PersonId(person),
        server,
        Set.of(kinds.split(" ", -1)),
        address,
        secret,
        earlierSecret,
        setAt,
        Optional.ofNullable(endedAt));
  }
}
