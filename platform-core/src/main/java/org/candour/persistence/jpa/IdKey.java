package org.candour.persistence.jpa;

/** The composite key (partnership, id). */
class IdKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String id = "";
}
