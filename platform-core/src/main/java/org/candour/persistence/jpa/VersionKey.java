package org.candour.persistence.jpa;

/** The composite key (partnership, version). */
class VersionKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  int version;
}
