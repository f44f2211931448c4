package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, id). */
class IdKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String id = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, id);
  }
}
