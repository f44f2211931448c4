package org.candour.casework.callbacks;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.secret.PartnershipKeys;
import org.candour.casework.secret.Seal;
import org.candour.casework.store.changes.CallbackRow;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Encrypts and decrypts a webhook's URL and secrets, so that they cannot be read from the database
 * alone.
 */
record SealedCallback(PartnershipKeys keys, PartnershipId p, String id) {
  private static final String PURPOSE = "callbacks";

  private Seal seal(String what) {
    return Seal.of(keys.of(p, PURPOSE), what + " " + id);
  }

  Octets address(String address) {
    return seal("address").close(Octets.utf8(address));
  }

  Octets secret(CallbackSecret secret) {
    return seal("secret").close(secret.key());
  }

  /**
   * A webhook's decrypted URL and signing secrets.
   *
   * @param secrets the currently valid secrets
   */
  record Opened(URI address, List<CallbackSecret> secrets) {}

  /** Returns empty if the row was encrypted with a key other than the current one. */
  Optional<Opened> open(CallbackRow row, Instant now) {
    List<CallbackSecret> secrets =
        Stream.concat(
                Stream.of(row.secret()),
                row.earlier().filter(its -> now.isBefore(its.until())).stream()
                    .map(CallbackRow.Earlier::secret))
            .flatMap(secret -> seal("secret").open(secret).stream())
            .map(CallbackSecret::new)
            .toList();
    return secrets.isEmpty()
        ? Optional.empty()
        : seal("address")
            .open(row.address())
            .map(address -> new Opened(URI.create(address.utf8()), secrets));
  }
}
