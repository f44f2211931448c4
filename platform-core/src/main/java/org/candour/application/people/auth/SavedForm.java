package org.candour.application.people.auth;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * A form saved for its user.
 *
 * @param address the path it was posted to, or for a draft the URL of its page
 * @param title the title of its page; empty if not given
 * @param fields the values by field name, without the CSRF token
 */
public record SavedForm(
    PartnershipId partnership,
    String id,
    Instant savedAt,
    Instant until,
    String address,
    String title,
    Map<String, List<String>> fields) {

  private static final int REVISION_LENGTH = 12;

  /** Returns a short hash of the values, which changes when they do. */
  public String revision() {
    return ByteString.utf8(new TreeMap<>(fields).toString())
        .sha256()
        .hex()
        .substring(0, REVISION_LENGTH);
  }
}
