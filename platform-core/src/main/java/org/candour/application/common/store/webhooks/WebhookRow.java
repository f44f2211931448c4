package org.candour.application.common.store.webhooks;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * A webhook subscription to case changes.
 *
 * @param person the user who registered it; it reports only cases they have access to
 * @param server the host name of its URL
 * @param kinds the codes of the changes it subscribes to
 * @param address the URL, encrypted
 * @param secret the signing secret, encrypted
 * @param earlier the previous secret, while that is still valid
 * @param ended when the subscription ended
 */
public record WebhookRow(
    String id,
    PersonId person,
    String server,
    Set<String> kinds,
    ByteString address,
    ByteString secret,
    Optional<Earlier> earlier,
    Instant setAt,
    Optional<Instant> ended) {
  public WebhookRow {
    kinds = Set.copyOf(kinds);
  }

  /** A previous signing secret, encrypted, which stays valid for a while after rotation. */
  public record Earlier(ByteString secret, Instant until) {}

  /** Returns a copy with a new secret. The previous one stays valid until the given instant. */
  public WebhookRow withRotatedSecret(ByteString newSecret, Instant until) {
    return new WebhookRow(
        id,
        person,
        server,
        kinds,
        address,
        newSecret,
        Optional.of(new Earlier(secret, until)),
        setAt,
        ended);
  }

  /** Returns a copy that ends at the given instant. */
  public WebhookRow endedAt(Instant at) {
    return new WebhookRow(
        id, person, server, kinds, address, secret, earlier, setAt, Optional.of(at));
  }
}
