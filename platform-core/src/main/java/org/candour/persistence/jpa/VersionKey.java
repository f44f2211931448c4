package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, version). */
class VersionKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  int version;

  @Override
  List<Object> parts() {
    return List.of(partnership, version);
  }
}
