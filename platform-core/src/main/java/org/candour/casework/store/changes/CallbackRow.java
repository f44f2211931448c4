package org.candour.casework.store.changes;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;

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
public record CallbackRow(
    String id,
    PersonId person,
    String server,
    Set<String> kinds,
    Octets address,
    Octets secret,
    Optional<Earlier> earlier,
    Instant setAt,
    Optional<Instant> ended) {
  public CallbackRow {
    kinds = Set.copyOf(kinds);
  }

  /** A previous signing secret, encrypted, which stays valid for a while after rotation. */
  public record Earlier(Octets secret, Instant until) {}

  /** Returns a copy with a new secret. The previous one stays valid until the given instant. */
  public CallbackRow renewed(Octets another, Instant until) {
    return new CallbackRow(
        id,
        person,
        server,
        kinds,
        address,
        another,
        Optional.of(new Earlier(secret, until)),
        setAt,
        ended);
  }

  /** Returns a copy that ends at the given instant. */
  public CallbackRow endedAt(Instant at) {
    return new CallbackRow(
        id, person, server, kinds, address, secret, earlier, setAt, Optional.of(at));
  }
}
