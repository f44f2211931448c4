package org.candour.domain.tenancy;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The id of a partnership (tenant). It is resolved when a request arrives and passed explicitly to
 * every call.
 */
public record PartnershipId(String value) {
  private static final Pattern SLUG = Pattern.compile("[a-z][a-z0-9-]{1,39}");

  public PartnershipId {
    if (!SLUG.matcher(value).matches()) {
      throw new IllegalArgumentException("a partnership id is a short slug");
    }
  }

  /** Returns the id, or empty if the text is not in the form of one. */
  public static Optional<PartnershipId> parse(String text) {
    return SLUG.matcher(text).matches() ? Optional.of(new PartnershipId(text)) : Optional.empty();
  }

  @Override
  public String toString() {
    return value;
  }
}
