package org.candour.domain.tenancy;

/**
 * The id of a partnership (tenant). It is resolved when a request arrives and passed explicitly to
 * every call.
 */
public record PartnershipId(String value) {
  public PartnershipId {
    if (!value.matches("[a-z][a-z0-9-]{1,39}")) {
      throw new IllegalArgumentException("a partnership id is a short slug");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
